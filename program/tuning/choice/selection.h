// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of a whole sweep: one trade-off for each condition, what they have in common, and the
// advice that the sweep has stored.
#ifndef RECOUP_TUNING_CHOICE_SELECTION_H
#define RECOUP_TUNING_CHOICE_SELECTION_H

#include "tuning/choice/comparison.h"
#include "tuning/choice/ranking.h"
#include "tuning/stored/advice.h"

#define SELECTION_CHANGED_JOB "the job has changed since this sweep"

struct selection_objective { // the answer to a user's objective; the arrays are by point
    uint32_t point;          // or GRID_NONE
    uint32_t nearest;        // the point that the answer names: `point`, or else the closest
    uint32_t runs_needed;    // for its percentiles; or 0
    const struct ranking_row *rows;
    const char *name;         // of the objective if the tables need a column for it; or NULL
    const char *const *cells; // of that column; NULL for a point that is no candidate
};

struct selection {
    const struct grid *grid; // borrowed
    // By condition. Their points are indices in the condition's grid. One without runs has no
    // points, and must be skipped.
    struct ranking *rankings;
    uint32_t n_with_runs;
    uint32_t shown;  // the scenario's own condition if it has runs, or else the first that has
    bool has_choice; // false if only conditions are varied, so that nothing is recommended
    bool agrees;     // all conditions that have a best setting have the same one
    const struct selection_objective *objective; // borrowed; NULL if the sweep's own rule chooses
    // If the conditions do not agree: the grid that is pooled over them, and its choice.
    struct grid *pooled;
    uint32_t common;            // GRID_NONE if there is none
    struct comparison comparison; // of files; it has no grid in any other sweep
    struct ranking_row *rows;   // of all trade-offs
    struct sweep_advice advice; // for the shown condition; its screen is empty if there is none
    bool is_judged;             // by selection_judge
    struct run_judgement result;
    bool blames_fixes; // the best point fails only because of the advised fixes, so that is a risk
};

// Decides on a grid with runs, by its rule or by an objective, and reads its stored advice. With
// an objective, only the condition of its point recommends something. Returns a SQLite code. To be
// released in all cases.
int selection_decide(struct selection *selection, const struct grid *grid,
                     const struct selection_objective *objective);
// The same by its rule alone, as if it had no stored advice.
int selection_rank(struct selection *selection, const struct grid *grid);
// Frees a selection. Accepts a zeroed one.
void selection_release(struct selection *selection);

// Whether an advice can belong to a selection: it is a whole sweep with all its runs, and its job
// has not changed.
bool selection_can_be_advised(const struct selection *selection);
// Reads the stored advice, which then decides the status and the recommended point of the shown
// condition. Returns whether there is any.
bool selection_read_advice(struct selection *selection);
// Whether it has done so. The advice of an earlier rule has only figures, and does not count.
bool selection_has_advice(const struct selection *selection);

// Whether the advice has other options than the rows of the tables, such as fewer fixes.
bool selection_departs_from_rows(const struct selection *selection);

// The row of a point of the whole grid.
struct ranking_row selection_row(const struct selection *selection, uint32_t point);
// What an earlier rule has stored about such a point; NULL unless that rule has decided the
// selection.
const struct grid_verdict *selection_earlier_verdict(const struct selection *selection,
                                                     uint32_t point);
// Whether such a point is the recommended one of its condition.
bool selection_recommends(const struct selection *selection, uint32_t point);
// The grid in which a condition's points are compared with the current values. Without a
// setting, that is the whole one.
const struct grid *selection_compared_in(const struct selection *selection, uint32_t condition);
// Whether a condition has runs, and so a trade-off.
bool selection_has_runs(const struct selection *selection, uint32_t condition);
// The condition whose best row has the most silently wrong runs, and then the most bad ones. In a
// tie, that is the shown one.
uint32_t selection_worst_condition(const struct selection *selection);
// Whether runs are missing, so that nothing is recommended.
bool selection_is_incomplete(const struct selection *selection);
// The status of the whole answer, which is that of the shown condition.
enum ranking_status selection_status(const struct selection *selection);

#endif
