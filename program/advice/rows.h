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
// under which they show a bad outcome that its own runs lack. Returns whether there is one.
bool advice_add_runs(struct advice *advice);
// Simulates options as often as a row, and fills the figures of `row`.
void advice_fill_row(struct advice *advice, struct advise_variant variant, struct advice_row *row);
// Builds the plan of a row and simulates it. The row ADVICE_CURRENT must come first.
void advice_measure_row(struct advice *advice, enum advice_row_id id);
// Simulates other options as often as a row.
struct advise_cells advice_simulate_row(struct advice *advice, struct advise_variant variant);
// Counts the runs by which the rule judges a row: those that met a failure.
void advice_count_for_choice(const struct advice *advice, const struct advise_cells *cells,
                             bool accepts_duplicates,
                             struct choice_cell counts[SCENARIO_FAILURE_COUNT]);
// Whether a plan with these runs lets a job continue whose sink can then repeat rows, or brings in
// an error of `lint` that damages the output. The row ADVICE_CURRENT must have been measured.
bool advice_risks_output(const struct advice *advice, const struct hazard_report *plan,
                         const struct choice_cell counts[SCENARIO_FAILURE_COUNT],
                         bool accepts_duplicates);

#endif
