// SPDX-License-Identifier: GPL-3.0-or-later
//
// The choice among the points of one condition of a sweep. Each point is a row for choose.h, and
// its cost trades lost work against I/O. selection.h puts the conditions together. Errors of the
// database stay in the `queries` of the grid.
#ifndef RECOUP_TUNING_CHOICE_RANKING_H
#define RECOUP_TUNING_CHOICE_RANKING_H

#include "database/grid/grid.h"
#include "experiment/choose.h"
#include "experiment/statistics/claim.h"
#include "tuning/stored/advice.h"

enum ranking_gap { // why the runs of a condition recommend no point
    RANKING_NO_GAP,
    RANKING_EARLIER_RULE, // it decided the sweep, and no code repeats it
    RANKING_INCOMPLETE,
    RANKING_NO_SETTINGS, // the sweep varies only conditions
    RANKING_FEW_HITS,    // too few runs met a failure of the history
    RANKING_NO_FAILURE,
    RANKING_NO_LOG, // the sweep varies only settings of an event log that nothing reads
    RANKING_ALL_DROPPED,
    RANKING_NO_BEST_FILE, // each compared file is clearly worse than another in some condition
    // In these cases, there is a best point.
    RANKING_ONE_MOMENT,     // a snapshot just before it can make the worst pause look best
    RANKING_FEW_RUNS,       // fewer than `runs_needed`
    RANKING_UNTESTED_FIXES, // its options would include fixes that can add duplicate rows
    RANKING_CHANGED_JOB     // its options were tested with other files
};

struct ranking_row {
    enum choice_step step;
    // That rejects the point. In a large sweep, only points that would be chosen are checked.
    const struct hazard *rule;
    bool needs_runs; // it could still win a race, or is compared with those that can
};

struct ranking {
    const struct grid *grid;  // borrowed; points are indices in it
    struct ranking_row *rows; // by point; in a stepwise sweep, from the last step that had it
    // By which its points are compared. Whole durations are, if a setting other than those of the
    // event log changes the duration without a failure, or belongs to speculative execution.
    struct rating_terms terms;
    enum ranking_status status;
    enum ranking_gap gap;
    uint32_t runs_needed;              // by each point, for a recommendation
    uint32_t best;                     // that the rule has chosen; or GRID_NONE
    uint32_t recommended;              // has exactly the advised values; or GRID_NONE
    bool fails_sweep;                  // the best point does, so none is recommended
    uint32_t center;                   // the best point, or else one that stands for the condition
    uint32_t centers[GRID_AXES_MAX];   // by axis: the point around which it was varied
    uint32_t winners[GRID_AXES_MAX];   // by axis: the point that its step chose; or GRID_NONE
    struct grid_setup setup;           // of `center`
};

// Returns an undecided ranking of a grid. `rows` has a zeroed entry for each point, and is
// borrowed.
struct ranking ranking_begin(const struct grid *grid, struct ranking_row *rows);
// Chooses the point of a condition that has runs.
void ranking_decide(struct ranking *ranking);
// Completes a trade-off whose `best` and `gap` the caller has set.
// Without a best point, the tables vary around `nearest`, unless that is GRID_NONE.
void ranking_conclude(struct ranking *ranking, uint32_t nearest);
// Makes the first choices of a stepwise sweep with the points that have runs, and sets only `rows`,
// `centers`, `winners` and `best`. It has a step for each axis. Returns a SQLite code.
int ranking_follow_steps(struct ranking *ranking, uint32_t n_steps);
// The same for a sweep without steps. It sets only `rows` and `best`.
int ranking_choose_among_all(struct ranking *ranking);
// Lists the best point, and then each that would be best without the changes of those before it, as
// long as they are better than the grid's `fixed` point. Returns their number.
uint32_t ranking_rank(const struct ranking *ranking, uint32_t *points, uint32_t n_max);
// Chooses among some points by the caller's costs. `costs` and `rows` are by point, and a point
// whose cost is NAN keeps its row. `best` may become GRID_NONE. Returns a SQLite code.
int ranking_choose(const struct grid *grid, uint32_t current, const double *costs,
                   struct ranking_row *rows, uint32_t *best);

// Whether a setting of the event log has several values.
bool ranking_varies_log(const struct grid *grid);
// Whether runs are missing without which nothing may be recommended.
bool ranking_is_incomplete(const struct grid *grid);
// The point whose runs show how often a history is met.
const struct grid_point *ranking_sampled_point(const struct ranking *ranking);
// Whether a point has runs, and is not the extra one without the sweep's fixes.
bool ranking_is_in_grid(const struct grid *grid, uint32_t point);
// Whether a point has runs, and differs from the center of an axis at most in that axis.
bool ranking_is_in_table(const struct ranking *ranking, uint32_t axis, uint32_t point);
// Whether a run of a point fails, hangs, or has wrong output that the user does not accept.
bool ranking_has_bad_runs(const struct grid *grid, const struct grid_point *point);
// Counts the failed runs and the wrong output of a point, whatever the user accepts.
struct choice_cell ranking_count(const struct grid_point *point);
// The runs of a point, as they are rated.
struct rating_cell ranking_sample(const struct grid *grid, const struct grid_point *point);
// Rates some measures of the change from one point to another, by the terms of a ranking.
struct rating ranking_rate(const struct ranking *ranking, const struct grid_point *baseline,
                           const struct grid_point *candidate, unsigned measures);
// The size of the change in a metric, with its interval.
struct claim ranking_compare(const struct grid_point *baseline, const struct grid_point *candidate,
                             enum grid_metric metric);
// Judges a difference that the caller has computed from the runs of two points.
struct claim ranking_judge(const struct grid_point *baseline, const struct grid_point *candidate,
                           const struct stats_difference *difference);
// The change in lost work from the grid's `fixed` point. It is unknown without such a point.
struct claim ranking_lost_change(const struct grid *grid, uint32_t point);
// The Flink option or policy that a path sets, whether Recoup models it or not. NULL if it is none,
// or if the value is too long for a plan.
const char *ranking_option_of(const char *path, const char *value);
// Writes a stored value of such an option as Flink reads it.
void ranking_option_value(const char *key, const char *text, char value[HAZARD_VALUE_SIZE]);
// The name in JSON and SQL. That of RANKING_NO_GAP is NULL.
const char *ranking_gap_name(enum ranking_gap gap);

// --- what rules a point out (eligibility.c) ------------------------------------------------------

// Whether an axis is not the user's choice: a condition, or the fixes.
bool ranking_is_given(const struct grid_axis *axis);
// Whether an axis is a setting with several values.
bool ranking_is_varied(const struct grid_axis *axis);
// Whether a point's value on an axis is a choice: a setting that is varied, or is not the current.
bool ranking_is_set(const struct grid *grid, const struct grid_point *point, uint32_t axis);
// Whether two points have the same values on all given axes.
bool ranking_are_comparable(const struct grid *grid, const struct grid_point *a,
                            const struct grid_point *b);
// Checks those points of a large sweep on which the next function depends for all others.
void ranking_flag_current(const struct grid *grid);
// The rule that rejects a value of the point, or its need for heap; or NULL.
const struct hazard *ranking_rejecting_rule(const struct grid *grid,
                                            const struct grid_point *point);
// The rule that rejects a Flink option in which a compared file differs from the base, as if an
// axis varied that option; or NULL. A comment in the file can accept the rule.
const struct hazard *ranking_rule_against_file(const struct scenario *base,
                                               const struct scenario *file);
// The first severe issue that a compared file brings in, for which `check` fails it; or NULL.
const struct hazard *ranking_find_new_issue(const struct scenario *base,
                                            const struct scenario *file, bool accepts_duplicates);
// Whether a point clearly has more finished runs with duplicates than the job as written, which a
// limit forbids. `accepted_causes` are those of the point's files.
bool ranking_exceeds_limit(const struct grid *grid, const struct grid_point *point,
                           uint64_t accepted_causes);
// Finds whether the sweep's fixes can be given for a point without the advice's test of the output.
// Returns a SQLite code.
int ranking_check_fixes(const struct grid *grid, const struct grid_point *point, bool *are_safe);

#endif
