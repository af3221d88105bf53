// SPDX-License-Identifier: GPL-3.0-or-later
//
// A resolved scenario for people and programs, and the known issues that affect it.
#ifndef RECOUP_EXPERIMENT_RUN_LINT_H
#define RECOUP_EXPERIMENT_RUN_LINT_H

#include "loader/scenario.h"
#include "util/page.h"
#include "util/verdict.h"

// The messages that lint has printed. Scenarios share configurations and bases, whose messages must
// appear once. Starts zeroed.
struct run_printed {
    char **keys;
    uint32_t count, capacity;
};

struct hazard_case;

// Frees the list.
void run_printed_release(struct run_printed *printed);
// Notes the findings of a configuration as printed.
void run_printed_add_case(struct run_printed *printed, const struct hazard_case *item);
// Notes a message as printed. Returns false if it already was, under any path of its file.
bool run_printed_add(struct run_printed *printed, const struct scenario_message *message);
// Prints the errors and warnings of the hazard catalogue that affect the job of a valid scenario,
// unless they have been printed. `today` is as in struct hazard_context. `n_issues` receives the
// number of all. With `is_strict`, warnings fail.
enum util_verdict run_lint_hazards(const struct scenario *scenario, const char *today,
                                   bool is_strict, struct run_printed *printed,
                                   struct util_page *page, uint32_t *n_issues);

// Which values are shown: without a choice all, with both those of either.
struct run_lint_choice {
    bool given;   // what the user wrote: in the scenario, its config, its base, the command line
    bool assumed; // what is assumed
};

// Every chosen value: path, value, origin, source, aligned within `width` columns (brought within
// the bounds of util/page.h). What does not fit its column goes on a line of its own,
// wrapped; nothing is cut, so a single word that is longer than a line sticks out.
void run_lint_text(const struct scenario *scenario, const struct run_lint_choice *choice,
                   uint32_t width, struct util_text *text);
// The chosen values as one object, errors of an invalid scenario included.
void run_lint_json(const struct scenario *scenario, const struct run_lint_choice *choice,
                   const char *today, bool is_strict, struct util_text *text);

#endif
