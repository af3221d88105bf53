// SPDX-License-Identifier: GPL-3.0-or-later
//
// The choice among the points of one condition of a sweep. Each point is a row for choose.h, and
// its cost trades lost work against I/O. study.h puts the conditions together. Errors of the
// database stay in the `queries` of the survey.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_TRADEOFF_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_TRADEOFF_H

#include "results/recommend/choice/choose.h"
#include "results/recommend/stored/advice.h"
#include "results/statistics/claim.h"
#include "results/survey/survey.h"

enum tradeoff_gap { // why the runs of a condition recommend no point
    TRADEOFF_NO_GAP,
    TRADEOFF_EARLIER_RULE, // it decided the sweep, and no code repeats it
    TRADEOFF_INCOMPLETE,
    TRADEOFF_NO_SETTINGS, // the sweep varies only conditions
    TRADEOFF_FEW_HITS,    // too few runs met a failure of the history
    TRADEOFF_NO_FAILURE,
    TRADEOFF_ALL_DROPPED,
    // In these cases, there is a best point.
    TRADEOFF_ONE_MOMENT, // a snapshot just before it can make the worst pause look best
    TRADEOFF_UNMEASURED  // the sweep has advised fixes, but lacks the table of the advice
};

struct tradeoff_row {
    enum choice_step step;
    // That rejects the point. In a large sweep, only points that would be chosen are checked.
    const struct hazard *rule;
};

struct tradeoff {
    const struct survey *survey; // borrowed; points are indices in it
    struct tradeoff_row *rows;   // by point; in a stepwise sweep, from the last step that had it
    enum tradeoff_status status;
    enum tradeoff_gap gap;
    uint32_t best;                     // that the rule has chosen; or SURVEY_NONE
    uint32_t recommended;              // has exactly the advised values; or SURVEY_NONE
    bool fails_sweep;                  // the best point does, so none is recommended
    uint32_t center;                   // the best point, or else one that stands for the condition
    uint32_t centers[SURVEY_AXES_MAX]; // by axis: the point around which it was varied
    struct survey_setup setup;         // of `center`
};

// Chooses the point of a condition that has runs. The caller has set `survey` and `rows`.
void tradeoff_decide(struct tradeoff *tradeoff);
// Completes a trade-off whose `best` and `gap` the caller has set.
void tradeoff_conclude(struct tradeoff *tradeoff);
// Makes the first choices of a stepwise sweep with the points that have runs, and sets only `rows`,
// `centers` and `best`. It has a step for each axis. Returns a SQLite code.
int tradeoff_follow_steps(struct tradeoff *tradeoff, uint32_t n_steps);
// Lists the best point, and then each that would be best without the changes of those before it, as
// long as they are better than the survey's `fixed` point. Returns their number.
uint32_t tradeoff_rank(const struct tradeoff *tradeoff, uint32_t *points, uint32_t n_max);
// Chooses among some points by the caller's costs. `costs` and `rows` are by point, and a point
// whose cost is NAN keeps its row. `best` may become SURVEY_NONE. Returns a SQLite code.
int tradeoff_choose(const struct survey *survey, uint32_t current, const double *costs,
                    struct tradeoff_row *rows, uint32_t *best);

// Whether runs are missing without which nothing may be recommended.
bool tradeoff_is_incomplete(const struct survey *survey);
// The point whose runs show how often a history is met.
const struct survey_point *tradeoff_sampled_point(const struct tradeoff *tradeoff);
// Whether a point has runs, and is not the extra one without the sweep's fixes.
bool tradeoff_is_in_grid(const struct survey *survey, uint32_t point);
// Whether a point has runs, and differs from the center of an axis at most in that axis.
bool tradeoff_is_in_table(const struct tradeoff *tradeoff, uint32_t axis, uint32_t point);
// Whether a run of a point fails, hangs, or has wrong output that the user does not accept.
bool tradeoff_has_bad_runs(const struct survey *survey, const struct survey_point *point);
// Counts the failed runs and the wrong output of a point, whatever the user accepts.
struct choice_cell tradeoff_count(const struct survey_point *point);
// The change of a metric from one point to another.
struct claim tradeoff_compare(const struct survey_point *baseline,
                              const struct survey_point *candidate, enum survey_metric metric);
// Judges a difference that the caller has computed from the runs of two points.
struct claim tradeoff_judge(const struct survey_point *baseline,
                            const struct survey_point *candidate,
                            const struct results_difference *difference);
// The change in lost work from the survey's `fixed` point. It is unknown without such a point.
struct claim tradeoff_lost_change(const struct survey *survey, uint32_t point);
// The Flink option or policy that a path sets, whether Recoup models it or not. NULL if it is none,
// or if the value is too long for a plan.
const char *tradeoff_option_of(const char *path, const char *value);
// Writes a stored value of such an option as Flink reads it.
void tradeoff_option_value(const char *key, const char *text, char value[HAZARD_VALUE_SIZE]);
// The name in JSON and SQL. That of TRADEOFF_NO_GAP is NULL.
const char *tradeoff_gap_name(enum tradeoff_gap gap);

// --- what rules a point out (eligibility.c) ------------------------------------------------------

// Whether an axis is not the user's choice: a condition, or the fixes.
bool tradeoff_is_given(const struct survey_axis *axis);
// Whether an axis is a setting with several values.
bool tradeoff_is_varied(const struct survey_axis *axis);
// Whether a point's value on an axis is a choice: a setting that is varied, or is not the current.
bool tradeoff_is_set(const struct survey *survey, const struct survey_point *point, uint32_t axis);
// Whether two points have the same values on all given axes.
bool tradeoff_are_comparable(const struct survey *survey, const struct survey_point *a,
                             const struct survey_point *b);
// Checks those points of a large sweep on which the next function depends for all others.
void tradeoff_flag_current(const struct survey *survey);
// The rule that rejects a value of the point, or its need for heap; or NULL.
const struct hazard *tradeoff_rejecting_rule(const struct survey *survey,
                                             const struct survey_point *point);

#endif
