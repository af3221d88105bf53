// SPDX-License-Identifier: GPL-3.0-or-later
//
// The known issues that hit the runs of a point and have a fix. Whether one is open depends on the
// user's files, so a sweep stores that in the table known_issue.
#ifndef RECOUP_RESULTS_SURVEY_KNOWN_ISSUES_H
#define RECOUP_RESULTS_SURVEY_KNOWN_ISSUES_H

#include "results/survey/survey.h"

struct survey_issue {
    const struct hazard *rule;
    uint32_t runs;
    bool spoils_runs; // it causes bad outcomes, or job recovery is off
    bool is_withheld; // the advice has weighed its fix, and does not recommend it
};

struct survey_issues { // the most frequent first
    struct survey_issue list[MODEL_ROOT_COUNT + 1];
    uint32_t count;
};

// Lists the issues that hit a point, whether they are open or not.
struct survey_issues survey_find_hits(const struct survey_point *point);
// Keeps the issues that are open in a context, and have a fix there.
void survey_keep_open_issues(struct survey_issues *issues, const struct hazard_context *context);
// The issue of a rule, or NULL.
const struct survey_issue *survey_find_issue(const struct survey_issues *issues,
                                             const struct hazard *rule);
// Replaces the stored issues of a point. The survey's database keeps any error.
void survey_store_issues(struct survey *survey, const struct survey_point *point,
                         const struct survey_issues *issues);
// Keeps the issues that are stored for a point, or for any of its members. Returns a SQLite code.
int survey_keep_stored_issues(struct survey_issues *issues, const struct survey *survey,
                              const struct survey_point *point);

#endif
