// SPDX-License-Identifier: GPL-3.0-or-later
//
// A resolved scenario for people and programs, and the known issues that affect it.
#ifndef RECOUP_RESULTS_RUN_LINT_H
#define RECOUP_RESULTS_RUN_LINT_H

#include "scenarios/loader/scenario.h"
#include "util/page.h"
#include "util/verdict.h"

// The messages that lint has printed. Scenarios share configurations and bases, whose messages must
// appear once. Starts zeroed.
struct results_printed {
    char **keys;
    uint32_t count, capacity;
};

struct hazard_case;

// Frees the list.
void results_printed_release(struct results_printed *printed);
// Notes the findings of a configuration as printed.
void results_printed_add_case(struct results_printed *printed, const struct hazard_case *item);
// Notes a message as printed. Returns false if it already was, under any path of its file.
bool results_printed_add(struct results_printed *printed, const struct scenario_message *message);
// Prints the errors and warnings of the hazard catalogue that affect the job of a valid scenario,
// unless they have been printed. `today` is as in struct hazard_context. `n_issues` receives the
// number of all. With `is_strict`, warnings fail.
enum util_verdict results_lint_hazards(const struct scenario *scenario, const char *today,
                                       bool is_strict, struct results_printed *printed,
                                       struct results_page *page, uint32_t *n_issues);

// Which values are shown: without a choice all, with both those of either.
struct results_lint_choice {
    bool given;   // what the user wrote: in the scenario, its config, its base, the command line
    bool assumed; // what is assumed
};

// Every chosen value: path, value, origin, source, aligned within `width` columns (brought within
// the bounds of util/page.h). What does not fit its column goes on a line of its own,
// wrapped; nothing is cut, so a single word that is longer than a line sticks out.
void results_lint_text(const struct scenario *scenario, const struct results_lint_choice *choice,
                       uint32_t width, struct results_text *text);
// The chosen values as one object, errors of an invalid scenario included.
void results_lint_json(const struct scenario *scenario, const struct results_lint_choice *choice,
                       const char *today, bool is_strict, struct results_text *text);

#endif
