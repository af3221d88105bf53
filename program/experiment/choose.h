// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one decision behind all advice: which row of a table to take. It reads only its arguments.
// docs/reference/advice.md states the rule. A change to it raises DATABASE_SELECTION_VERSION.
#ifndef RECOUP_EXPERIMENT_CHOOSE_H
#define RECOUP_EXPERIMENT_CHOOSE_H

#include <stdbool.h>
#include <stdint.h>

#include "experiment/rating.h"

#define CHOICE_NONE UINT32_MAX
#define CHOICE_SAME_COST_PERCENT 5 // a row within this share of the lowest cost is as good

// One row under one failure type, or under one condition. A cell without runs does not count.
struct choice_cell {
    uint32_t runs;
    uint32_t failed; // or hung
    uint32_t wrong;  // output, which includes what a failed run has left
    uint32_t silent; // those of them that have finished, so that nothing alerts the owner
    uint32_t bad;    // failed or wrong
    // The runs themselves, which the rule compares in pairs, and what their counts omit.
    struct rating_cell sample;
    uint64_t accepted_causes;
};

struct choice_shares { // means over the cells
    double failed, wrong, silent;
};

enum choice_step { // what became of a row
    CHOICE_NOT_COMPARED,
    // The caller has excluded the row.
    CHOICE_REJECTED,      // by a rule
    CHOICE_EXCEEDS_BOUND, // of the user
    CHOICE_HARMFUL_TUNING,
    // The first step, against the current row.
    CHOICE_SLOWS_JOB,
    CHOICE_ADDS_WRONG_OUTPUT, // in finished runs
    // The second and the third, against the other rows.
    CHOICE_MORE_WRONG_OUTPUT,
    CHOICE_MORE_FAILURES,
    CHOICE_RARE_WRONG_OUTPUT,
    // The fourth.
    CHOICE_COSTS_MORE,
    CHOICE_EQUALLY_GOOD,
    CHOICE_CHOSEN,
    CHOICE_STEPS
};

struct choice_row {
    const struct choice_cell *cells;
    double slowdown; // of the run without a failure, as a share of that of the current row
    double cost;     // positive; the caller decides what it measures
    double delay;    // decides between equal costs and failures; 0: the row's place does
    // Unlike the current row, it can finish with wrong output by a rule, whatever its runs show.
    bool risks_output;
    bool is_candidate;

    // The result. A row that is no candidate keeps what the caller has set.
    enum choice_step step;
    uint32_t cell; // that counts most against a row which its runs rule out
};

// Counts a run, without the wrong output of the cell's accepted causes.
void choice_count(struct choice_cell *cell, const struct run_observation *run);
// Returns the cell with which the rule judges some runs. It counts those that met a failure.
struct choice_cell choice_cell_of(struct rating_cell sample, uint64_t accepted_causes);
// Returns the index of the cell in which a row adds the most wrong output to the current one, or
// CHOICE_NONE if it adds none. That is a clear rise of the silent runs, or the job's first such run
// with another cause than its sink.
uint32_t choice_find_added_output(const struct choice_cell *current, const struct choice_cell *row,
                                  uint32_t n_cells);
// Whether the row adds wrong output in the cell with this index.
bool choice_adds_output_in(const struct choice_cell *current, const struct choice_cell *row,
                           uint32_t n_cells, uint32_t cell);
// The share of a cell's runs that a count of it makes up; 0 without runs.
double choice_share(const struct choice_cell *cell, uint32_t count);
// The shares of a row's cells; 0 without runs.
struct choice_shares choice_mean(const struct choice_cell *cells, uint32_t n_cells);
// Returns the row to take, or CHOICE_NONE if no candidate passes the first step. The rows are in
// the order of preference, and have `n_cells` each. `current` may be CHOICE_NONE.
uint32_t choose(struct choice_row *rows, uint32_t n_rows, uint32_t n_cells, uint32_t current);
// The same for cells that are conditions, all of which the row must serve. A row that the runs of
// one cell rule out is dropped, however small its mean is.
uint32_t choose_for_all(struct choice_row *rows, uint32_t n_rows, uint32_t n_cells,
                        uint32_t current);
// Whether the choice with accepted duplicates gains so much that the owner must decide.
bool choice_needs_owner(const struct choice_row *chosen, const struct choice_row *accepting,
                        uint32_t n_cells);

// Whether a step says that a row must not be used.
bool choice_rules_out(enum choice_step step);
// The name of a step in JSON and SQL.
const char *choice_step_name(enum choice_step step);
// The step with this name; CHOICE_NOT_COMPARED if there is none.
enum choice_step choice_step_named(const char *name);
// What a step says of a row, as a clause.
const char *choice_step_reason(enum choice_step step);

#endif
