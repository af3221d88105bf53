// SPDX-License-Identifier: GPL-3.0-or-later
//
// The known issues that a statistical baseline records, so that a check can name a removed fix even
// if no simulated run depends on it.
#ifndef RECOUP_COMMANDS_CHECK_KNOWN_ISSUES_H
#define RECOUP_COMMANDS_CHECK_KNOWN_ISSUES_H

#include "hazards/catalogue.h"
#include "loader/baseline.h"

#define CHECK_KNOWN_ISSUE_SIZE 160u
#define CHECK_UNSIMULATED_DAMAGE "damage that is not simulated" // an entry without a rule

// A rule that applies, or one option that its fix asks for. Options are listed separately, because
// a rule can apply both before and after a part of its fix is removed.
struct check_known_issue {
    const struct hazard *hazard;
    bool is_severe;                     // it needs no runs to fail a check
    char id[CHECK_KNOWN_ISSUE_SIZE];    // "RULE" or "RULE key"; never a value
};

struct check_known_issues {
    struct check_known_issue *list;
    uint32_t count, capacity;
};

// Collects the errors and warnings of `recoup lint` and the fixes of `recoup advise`. The list must
// be released.
void check_known_issues_collect(struct check_known_issues *issues, const struct scenario *scenario);
// Frees the list. Accepts a zeroed one.
void check_known_issues_release(struct check_known_issues *issues);
// Whether the list has an entry for this rule that the baseline lacks.
bool check_known_issue_is_new(const struct check_known_issues *issues,
                              const struct scenario_baseline *baseline,
                              const struct hazard *hazard);
// Whether this rule is severe, and the baseline lacks it.
bool check_known_issue_is_new_and_severe(const struct check_known_issues *issues,
                                         const struct scenario_baseline *baseline,
                                         const struct hazard *hazard);
// Whether the baseline has exactly these entries.
bool check_known_issues_match(const struct check_known_issues *issues,
                              const struct scenario_baseline *baseline);

#endif
