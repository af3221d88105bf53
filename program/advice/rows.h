// SPDX-License-Identifier: GPL-3.0-or-later
//
// Measures the rows of the advice: fixed sets of options, each under every failure type on the same
// seeds. table.c chooses among them.
#ifndef RECOUP_ADVICE_ROWS_H
#define RECOUP_ADVICE_ROWS_H

#include "advice/advice.h"

// Sets `runs`, from the job and from the runs of the first row.
void advice_count_runs(struct advice *advice);
// Tests the chosen row with more runs, such as those of `bless`, and raises `runs` for the types
// under which they show a bad outcome that its own runs lack, or if the choice may
// rest on chance. Returns whether it has raised any.
bool advice_add_runs(struct advice *advice);
// Simulates options as often as a row, and fills the figures of `row`.
void advice_fill_row(struct advice *advice, struct advise_variant variant, struct advice_row *row);
// Replaces `plan` by that of a recipe. Returns the recipe without a tuning that cannot act.
struct advice_recipe advice_build_plan(const struct advice *advice, struct advice_recipe recipe,
                                       struct hazard_report *plan);
// Builds the plan of a row and simulates it. The row ADVICE_CURRENT must come first. The rows from
// the search and ADVICE_ACCEPTING must have their recipes.
void advice_measure_row(struct advice *advice, enum advice_row_id id);
// Simulates other options as often as a row, under those of its failure types that are in a set.
struct advise_cells advice_simulate_row(struct advice *advice, struct advise_variant variant,
                                        unsigned types);
// Counts the runs of a single job by which the rule judges a row.
void advice_count_for_choice(const struct advice *advice, const struct advise_cells *cells,
                             struct choice_cell counts[SCENARIO_FAILURE_COUNT]);
// Whether Flink would start the job with a part of the proposed fixes.
bool advice_can_start(struct advice *advice, const struct hazard_report *part);
// Gives the types under which the chosen row is clearly worse than the job as written enough runs
// to say by how much. Only the rows that the screen compares get them.
void advice_confirm_harm(struct advice *advice);

// table.c: the comment that suppresses RECOVERY-OFF and so holds fixes back, or NULL.
const struct config_allowance *advice_find_holding_comment(const struct advice *advice);

// output.c: the runs of some options, and of the job with its indispensable fixes.
struct advice_output_test {
    const struct hazard_report *current_plan, *plan;
    const struct advise_cells *current, *cells;
    uint32_t most_runs; // of a failure type whose cells leave a doubt
};

// Returns failure types under which the options add wrong output to one job. It can make runs.
unsigned advice_test_output(struct advice *advice, const struct advice_output_test *test,
                            uint32_t job);
// The same for the row ADVICE_CURRENT, and for any job.
unsigned advice_find_added_output(struct advice *advice, const struct hazard_report *plan,
                                  const struct advise_cells *cells);
// Whether a plan adds wrong output to that row, by a rule or by its runs.
bool advice_adds_output(struct advice *advice, const struct hazard_report *plan,
                        const struct advise_cells *cells);

// search.c: returns the recipe with those fixes of `start` that add no wrong output.
struct advice_recipe advice_search(struct advice *advice, struct advice_recipe start);

#endif
