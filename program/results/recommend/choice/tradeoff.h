// SPDX-License-Identifier: GPL-3.0-or-later
//
// The trade-off between lost work and I/O under one condition of a sweep: the current setting, the
// one with the least lost work, and the balanced one, which decision.c chooses. study.h puts the
// conditions together.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_TRADEOFF_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_TRADEOFF_H

#include "results/recommend/choice/claims.h"
#include "results/recommend/choice/recommendation.h"
#include "results/survey/harm_tests.h"
#include "results/survey/known_issues.h"
#include "results/survey/review.h"

enum tradeoff_verdict {
    TRADEOFF_KEEP,        // the balanced setting is the survey's `fixed` point
    TRADEOFF_UNCLEAR,     // it stays only because the gain of the best guess is not clear
    TRADEOFF_CONFIRMED,   // it is better with seeds that did not select it
    TRADEOFF_UNCONFIRMED, // it has no such seeds, they were inconclusive, or no point is current
    TRADEOFF_REFUTED,     // the selected point proved worse, so `balanced` is the fixed point
    TRADEOFF_CHOSEN,      // `balanced` is the answer to an objective of the user
    TRADEOFF_ONE_MOMENT,  // `balanced` is best only for the moment at which all runs fail
    TRADEOFF_KNOWN_ISSUE, // `balanced` is best, but a known issue spoils its runs
    // In the following cases, no change is recommended.
    TRADEOFF_INCOMPLETE, // runs are missing
    TRADEOFF_NO_FAILOVER,
    TRADEOFF_FEW_HITS, // too few runs met a failure of the history
    TRADEOFF_ALL_FLAGGED,
    TRADEOFF_HARMFUL,  // every point that could be chosen ends badly too often
    TRADEOFF_NO_CHOICE // the sweep varies only conditions, or an objective chose another one
};

enum tradeoff_grade { // the verdict on one point
    TRADEOFF_NOT_COMPARED,
    TRADEOFF_RECOMMENDED,
    TRADEOFF_EQUALLY_GOOD,
    TRADEOFF_MORE_FAILURES,
    TRADEOFF_FLAGGED,
    TRADEOFF_SLOWS_JOB,
    TRADEOFF_WRONG_OUTPUT,
    TRADEOFF_MORE_DELAY,
    TRADEOFF_MORE_LOST_WORK,
    TRADEOFF_OVERRULED,     // it was selected, but a later test went against it
    TRADEOFF_EXCEEDS_BOUND, // of the user's objective, like the next
    TRADEOFF_NOT_BEST,
    TRADEOFF_NOT_ADVISED, // a value of a sensitivity sweep that has its own reason
    TRADEOFF_BEST_GUESS,  // it would be recommended if its gain were clear
    TRADEOFF_BEST_AT_MOMENT,
    TRADEOFF_BEST, // it was chosen, but the answer is not to use its values
    TRADEOFF_MORE_IO,
    TRADEOFF_GRADES
};

struct tradeoff_row {
    enum tradeoff_grade grade;
    // The rule that rejects the point. In a large sweep, only the points that are shown or equally
    // good are checked.
    const struct hazard *rule;
};

struct tradeoff_path { // of a stepwise sweep; SURVEY_NONE while the current values have no runs
    uint32_t centers[SURVEY_AXES_MAX]; // by axis: the point around which it is varied
    uint32_t runs[SURVEY_AXES_MAX];    // by axis: the runs that made its choice
    uint32_t end;                      // the choice of the last step
};

struct tradeoff {
    const struct survey *survey; // borrowed; `current` and `fixed` are its members
    uint32_t least, balanced;    // indices of points
    enum tradeoff_verdict verdict;
    uint32_t n_new_seeds;      // that tested the choice
    struct tradeoff_path path; // of a stepwise sweep with a `fixed` point
    struct tradeoff_row *rows; // by point; in a stepwise sweep, from the last step that had it
    struct sweep_recommendation recommendation;
    // The members above are the decision, which is stored. The others describe it.
    struct survey_setup setup; // of the balanced point
    struct claims change;      // from the fixed point to the balanced one, if they differ
    // The same from the user's own values on the changed axes, where a fix has set other ones.
    struct claims tuning;
    struct claims overall; // from the current point to the pasted one, if that has fixes
    // If the values stay: from them to their nearest rival, which is clearly better in lost work or
    // delay.
    struct claims forgone;
    // By axis: no value clearly changes bad outcomes, lost work, delay or bytes.
    bool has_no_effect[SURVEY_AXES_MAX];
};

// Selects the settings of one condition that has runs. The caller has set `survey` and `rows`.
// Returns a SQLite code.
int tradeoff_decide(struct tradeoff *tradeoff);
// Completes the rows once the verdict is known. Returns a SQLite code.
int tradeoff_grade_rows(struct tradeoff *tradeoff);
// Builds the recommendation from the choice; see recommendation_build. Returns a SQLite code.
int tradeoff_recommend(struct tradeoff *tradeoff, bool has_objective);
// Fills in the comparisons that describe it.
void tradeoff_measure(struct tradeoff *tradeoff);
// The point whose runs show how often a history is met.
const struct survey_point *tradeoff_sampled_point(const struct tradeoff *t);
// Whether the verdict allows a recommendation.
bool tradeoff_is_conclusive(const struct tradeoff *tradeoff);
// Whether no tuning may be printed to paste, because all runs fail at the same moment. A snapshot
// just before that moment can make the worst value look best.
bool tradeoff_is_for_one_moment(const struct tradeoff *tradeoff);
// The point that results from pasting the printed options.
uint32_t tradeoff_pasted_point(const struct tradeoff *tradeoff);
// The point around which the table of an axis varies it.
uint32_t tradeoff_center(const struct tradeoff *tradeoff, uint32_t axis);
// Whether a point has runs, and is not the extra one without the sweep's fixes. There is no such
// point if the fixes change only what the axes set.
bool tradeoff_is_in_grid(const struct survey *survey, uint32_t point);
// Whether the sweep has fixes, and every point of the grid has them. That is not so if the axes
// override the fixes, because the current settings are then a point of the grid.
bool tradeoff_grid_has_fixes(const struct survey *survey);
// Whether a point has runs, and differs from that center at most in the axis.
bool tradeoff_is_in_table(const struct tradeoff *tradeoff, uint32_t axis, uint32_t point);
// Whether a point is in that table, and a rule rejects it for its value on the axis.
bool tradeoff_rejects_value(const struct tradeoff *tradeoff, uint32_t axis, uint32_t point);
// The row of a point of a sensitivity sweep, on which the sweep file has decided.
struct tradeoff_row tradeoff_sensitivity_row(const struct survey *survey, uint32_t point);
// Whether the balanced setting needs the user to change the value of this axis.
bool tradeoff_changes_axis(const struct tradeoff *tradeoff, uint32_t axis);
// Those of a set of axes whose balanced value is an option that can be pasted.
uint64_t tradeoff_option_axes(const struct tradeoff *tradeoff, uint64_t axes);
// The test that has found the answer to an objective harmful, or NULL.
const struct survey_test *tradeoff_failed_test(const struct tradeoff *tradeoff);
// The swept options whose balanced value comes from a fix, as a set of axes.
uint64_t tradeoff_fixed_axes(const struct tradeoff *tradeoff);
// Whether the balanced setting changes any timeout.
bool tradeoff_changes_timeout(const struct tradeoff *tradeoff);

// The Flink option or policy that a path sets, whether Recoup models it or not. NULL if it is none,
// or if the value is too long for a plan.
const char *tradeoff_option_of(const char *path, const char *value);
// The name of a verdict or a grade in JSON and SQL.
const char *tradeoff_verdict_name(enum tradeoff_verdict verdict);
const char *tradeoff_grade_name(enum tradeoff_grade grade);
// Lists the open issues of a point (open_issues.c). Returns a SQLite code.
int tradeoff_read_issues(const struct survey *survey, uint32_t index, struct survey_issues *issues);

// Whether the fixes of a sweep change any result.
bool tradeoff_fixes_matter(const struct survey *survey);
// Whether runs are missing without which nothing may be recommended.
bool tradeoff_is_incomplete(const struct survey *survey);
// Replaces the verdict if runs are missing, or if none has a failure.
void tradeoff_check_runs(struct tradeoff *tradeoff);

// Makes the choices of a stepwise sweep, with the points that it has. Returns a SQLite code.
int tradeoff_follow_path(const struct survey *survey, struct tradeoff_path *path);

// --- what rules a point out (eligibility.c) ------------------------------------------------------

// Whether an axis is not the user's choice: a condition, or the fixes.
bool tradeoff_is_given(const struct survey_axis *axis);
// Whether two points have the same values on all such axes.
bool tradeoff_are_comparable(const struct survey *survey, const struct survey_point *a,
                             const struct survey_point *b);
// The axis of the snapshot pause if the fix SNAPSHOT-PAUSE has changed that; or SURVEY_NONE.
uint32_t tradeoff_find_searched_pause(const struct survey *survey);
// Checks those points of a large sweep on which the next function depends for all others. Returns
// a SQLite code.
int tradeoff_flag_current(const struct survey *survey);
// The rule that rejects a value of the point, or its need for heap; or NULL.
const struct hazard *tradeoff_rejecting_rule(const struct survey *survey,
                                             const struct survey_point *point);
// Whether a point prolongs the run without a failure by too much.
bool tradeoff_slows_job(const struct survey *survey, const struct survey_point *point);
// Whether a point is ruled out because most of its runs end badly.
bool tradeoff_mostly_fails(const struct survey *survey, const struct survey_point *point);
// The safest of the comparable points that clearly end badly less often, or SURVEY_NONE.
uint32_t tradeoff_find_safer(const struct survey *survey, uint32_t point);

// --- ranges of values (range.c) ------------------------------------------------------------------

// Whether an axis is a setting of the event log, and has a recommended value.
bool tradeoff_has_range(const struct tradeoff *tradeoff, uint32_t axis);
// Marks the equally good values of such an axis, and returns their number.
uint32_t tradeoff_find_good_values(const struct tradeoff *tradeoff, uint32_t axis,
                                   bool is_good[SURVEY_GROUPS_MAX]);
// Appends those values, as in "0 s to 1 min", and returns their number.
uint32_t tradeoff_describe_range(const struct tradeoff *tradeoff, uint32_t axis,
                                 struct results_text *text);
// Finds the lowest and the highest value of such a setting that more runs could choose. Returns
// false for any other axis, without a recommendation, and for a sweep of an earlier release.
bool tradeoff_find_possible_choices(const struct tradeoff *tradeoff, uint32_t axis, uint32_t *low,
                                    uint32_t *high);

#endif
