// SPDX-License-Identifier: GPL-3.0-or-later
//
// The trade-off between lost work and I/O in a sweep: the current setting, the one with the least
// lost work, and the balanced one. `sweep`, `recommend`, `report` and `advise` all take it from
// here.
//
// Settings are equally good if they add no bad outcome and lose at most 10% more work than the best
// one, plus one standard error of that difference. The current values stay if they are among them.
// Otherwise the balanced setting is the equally good one with the fewest changes, and then with the
// least I/O. Values that lint flags are never selected, nor are settings that need more heap than
// the JobManager has.
//
// A grid is judged as a whole. A stepwise sweep applies the rule to one axis after the other, from
// the last to the first. With `tune`, new seeds must then confirm that the choice is better.
#ifndef RECOUP_RESULTS_RECOMMEND_TRADEOFF_H
#define RECOUP_RESULTS_RECOMMEND_TRADEOFF_H

#include "results/statistics/compare.h"
#include "results/survey/review.h"
#include "util/page.h"

#define TRADEOFF_LOST_WORK_MARGIN 0.10

enum tradeoff_verdict {
    TRADEOFF_KEEP,        // the balanced setting is the survey's `fixed` point
    TRADEOFF_UNCLEAR,     // the fixed point stays only because no other is clearly better
    TRADEOFF_CONFIRMED,   // it is better with seeds that did not select it
    TRADEOFF_UNCONFIRMED, // the sweep has no such seeds, or no current point
    TRADEOFF_REFUTED,     // the selected point was not confirmed, so `balanced` is the fixed point
    TRADEOFF_CHOSEN,      // `balanced` is the answer to an objective of the user
    // In the following cases, no change is recommended.
    TRADEOFF_INCOMPLETE, // runs are missing
    TRADEOFF_NO_FAILOVER,
    TRADEOFF_ALL_FLAGGED
};

struct tradeoff {
    const struct survey *survey; // borrowed; `current` and `fixed` are its members
    uint32_t least, balanced;    // indices of points
    enum tradeoff_verdict verdict;
    bool is_rejected; // it is TRADEOFF_REFUTED because of the survey's `rejected` point
    // From the fixed point to the selected one. `pairs` is 0 if nothing was compared.
    struct results_comparison change;
    uint32_t n_new_seeds;              // that tested the choice
    struct results_comparison overall; // the same from the current point
    // By axis: no value clearly changes bad outcomes, lost work, delay or bytes.
    bool has_no_effect[SURVEY_AXES_MAX];
};

// Selects the settings of a survey that has runs. Returns a SQLite code.
int tradeoff_find(struct tradeoff *tradeoff, const struct survey *survey);
// Whether the verdict allows a recommendation.
bool tradeoff_is_conclusive(const struct tradeoff *tradeoff);
// Whether the balanced setting needs the user to change the value of this axis.
bool tradeoff_changes_axis(const struct tradeoff *tradeoff, uint32_t axis);
// Whether an axis describes the circumstances, such as the faults, and is not the user's choice.
// Settings are compared at one of its values.
bool tradeoff_is_given(const struct survey_axis *axis);

// Whether runs are missing without which nothing may be recommended.
bool tradeoff_is_incomplete(const struct survey *survey);

struct tradeoff_path { // of a stepwise sweep; SURVEY_NONE while the current values have no runs
    uint32_t centers[SURVEY_AXES_MAX]; // by axis: the point around which it is varied
    uint32_t end;                      // the choice of the last step
};

// Repeats the choices of a stepwise sweep, with the points that it has. Returns a SQLite code.
int tradeoff_follow_path(const struct survey *survey, struct tradeoff_path *path);
// Whether the choice of a stepwise sweep changes within the confidence intervals of its runs.
// Returns a SQLite code.
int tradeoff_is_close(const struct survey *survey, bool *is_close);

// --- the equally good values (range.c) -----------------------------------------------------------

// Whether an axis is the snapshot pause, the flush interval or the buffer size.
bool tradeoff_is_log_setting(const struct survey_axis *axis);
// Appends the equally good values of such an axis, as in "0 s to 1 min", and returns their number.
// It is 0 for any other axis, and without a recommendation.
uint32_t tradeoff_describe_range(const struct tradeoff *tradeoff, uint32_t axis,
                                 struct results_text *text);

// --- the options to paste (tradeoff_changes.c) ---------------------------------------------------

// Adds the changed Flink options to a plan, under the rule TUNING, and removes the plan's own
// values for them. Returns a SQLite code.
int tradeoff_add_options(const struct tradeoff *tradeoff, const struct hazard_context *context,
                         struct hazard_report *plan);

struct tradeoff_changes {        // must not be moved
    struct scenario original;    // from the user's files, if these have not changed since the sweep
    struct survey_review stored; // otherwise from the database
    struct sim_arena arena;      // owns keys of the plan
    struct hazard_context context;
    struct hazard_report plan; // the sweep's fixes, the tuned options, then exempt errors
};

// Finds the options to paste. `known` is the context of the job that was swept, or NULL to look for
// its files. `today` is as in that struct. Returns a SQLite code. To be released in all cases.
int tradeoff_changes_init(struct tradeoff_changes *changes, const struct tradeoff *tradeoff,
                          const struct hazard_context *known, const char *today);
// Frees the changes. Accepts zeroed ones.
void tradeoff_changes_release(struct tradeoff_changes *changes);

// --- the roles of the points (roles.c) -----------------------------------------------------------

// Writes the table point_role for a survey and its sensitivity sweeps. Returns a SQLite code.
int tradeoff_store_roles(const struct survey *survey);
// The same for every sweep of a database or, with `is_missing_only`, for those that lack roles. It
// does nothing in a file of an earlier version.
int tradeoff_store_all_roles(struct results_database *database, bool is_missing_only);

// --- output (tradeoff_text.c, tradeoff_json.c) ---------------------------------------------------

#define TRADEOFF_COLUMNS_MAX 4u

struct tradeoff_column {
    const char *name;  // in JSON
    const char *label; // in text
    const struct survey_point *point;
};

// Lists the settings to show, in order. Returns their number.
uint32_t tradeoff_columns(const struct tradeoff *tradeoff,
                          struct tradeoff_column columns[TRADEOFF_COLUMNS_MAX]);
// Appends sentences on the bad outcomes of the current and the balanced setting, if there are any.
void tradeoff_describe_failures(const struct tradeoff *tradeoff, struct results_text *text);
// Appends a sentence on the gain of the fixes, if it is clear, and then the result.
void tradeoff_describe_headline(const struct tradeoff *tradeoff, struct results_text *text);
// Appends a sentence if the sweep lacks runs.
void tradeoff_describe_gaps(const struct survey *survey, struct results_text *text);
// Appends the command that resumes an interrupted sweep, if it is known, on a line of its own.
void tradeoff_print_resume(const struct survey *survey, struct results_page *page);
// Appends the cost of the tuned options, with a short first sentence.
void tradeoff_describe_cost(const struct tradeoff *tradeoff, struct results_text *text);
// Appends sentences on what the tables do not show: flagged values, and axes that are no options.
void tradeoff_describe_notes(const struct tradeoff *tradeoff, struct results_text *text);
// Appends the whole screen.
void tradeoff_print(const struct tradeoff *tradeoff, const struct tradeoff_changes *changes,
                    struct results_page *page);
// Appends the same as one JSON object; see docs/results.md.
void tradeoff_json(const struct tradeoff *tradeoff, const struct tradeoff_changes *changes,
                   struct results_text *text);

#endif
