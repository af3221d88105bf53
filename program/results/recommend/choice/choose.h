// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one decision behind all advice: which row of a table to take. It reads only its arguments.
// docs/reference/advice.md states the rule. A change to it raises RESULTS_SELECTION_VERSION.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_CHOOSE_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_CHOOSE_H

#include <stdbool.h>
#include <stdint.h>

#include "models/outcome.h"

#define CHOICE_NONE UINT32_MAX

struct choice_cell { // one row under one failure type, or under one condition
    uint32_t runs;
    uint32_t failed;  // or hung
    uint32_t wrong;   // output, whether or not the run has finished
    uint32_t bad;     // either of them
    bool only_guards; // it counts in the first step alone
};

enum choice_step { // what became of a row
    CHOICE_NOT_COMPARED,
    // The caller has excluded the row.
    CHOICE_REJECTED,      // by a rule
    CHOICE_EXCEEDS_BOUND, // of the user
    CHOICE_HARMFUL_TUNING,
    // The first step, against the current row.
    CHOICE_ADDS_WRONG_OUTPUT,
    CHOICE_ADDS_BAD_RUNS,
    CHOICE_SLOWS_JOB,
    CHOICE_LESS_SAFE, // the second step
    CHOICE_COSTS_MORE,
    CHOICE_EQUALLY_GOOD,
    CHOICE_CHOSEN,
    CHOICE_STEPS
};

struct choice_row {
    const struct choice_cell *cells;
    double slowdown; // of the run without a failure, as a share of that of the current row
    double cost;     // positive; the caller decides what it measures
    bool is_candidate;

    // The result. A row that is no candidate keeps what the caller has set.
    enum choice_step step;
    uint32_t cell; // that has decided in the first step
};

// Counts a run. Wrong output that lacks no rows does not count if the user accepts duplicates.
void choice_count(struct choice_cell *cell, enum model_outcome outcome, bool has_wrong_output,
                  bool lacks_rows, bool accepts_duplicates);
// The share of a cell's runs that a count of it makes up; 0 without runs.
double choice_share(const struct choice_cell *cell, uint32_t count);
// Whether a row does harm by the first step. If so, its `step` and `cell` say which.
bool choice_is_harmful(struct choice_row *row, const struct choice_row *current, uint32_t n_cells);
// Returns the row to take, or CHOICE_NONE if no candidate passes the first step. The rows are in
// the order of preference, and have `n_cells` each. `current` may be CHOICE_NONE.
uint32_t choose(struct choice_row *rows, uint32_t n_rows, uint32_t n_cells, uint32_t current);

// Whether a step says that a row must not be used.
bool choice_rules_out(enum choice_step step);
// The name of a step in JSON and SQL.
const char *choice_step_name(enum choice_step step);
// What a step says of a row, as a clause.
const char *choice_step_reason(enum choice_step step);

#endif
