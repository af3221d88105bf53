// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of a whole sweep: one trade-off for each condition, and what they have in common.
// A sweep decides once and stores the decision. `recommend`, `report` and v_setting read it.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_STUDY_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_STUDY_H

#include "results/recommend/choice/tradeoff.h"

struct study_objective { // the answer to a user's objective; the arrays are by point
    uint32_t point;
    bool is_recommended;
    const enum tradeoff_grade *grades;
    const char *name;         // of the objective if the tables need a column for it; or NULL
    const char *const *cells; // of that column; NULL for a point that is no candidate
};

struct study {
    const struct survey *survey; // borrowed
    // By condition. Their points are indices in the condition's survey. One without runs has the
    // verdict TRADEOFF_INCOMPLETE and no points, and must be skipped.
    struct tradeoff *tradeoffs;
    uint32_t n_with_runs;
    uint32_t shown;  // the scenario's own condition if it has runs, or else the first that has
    bool has_choice; // false if only conditions are varied, so that nothing is recommended
    bool agrees;     // all conditions that recommend a setting recommend the same one
    const struct study_objective *objective; // borrowed; NULL if the sweep's own rule chooses
    // If the conditions do not agree: the survey that is pooled over them, and its choice.
    struct survey *pooled;
    uint32_t common;           // SURVEY_NONE if there is none
    struct tradeoff_row *rows; // of all trade-offs
};

// Decides on a survey with runs, by its rule or by an objective. With an objective, only the
// condition of its point recommends something. Returns a SQLite code. To be released in all cases.
int study_decide(struct study *study, const struct survey *survey,
                 const struct study_objective *objective);
// Repeats the decision of a sweep, after something was added to its survey.
int study_decide_again(struct study *study);
// Reads the stored decision instead, unless the survey is a selection or has other runs.
int study_read(struct study *study, const struct survey *survey);
// Frees a study. Accepts a zeroed one.
void study_release(struct study *study);

// The row of a point of the whole survey.
struct tradeoff_row study_row(const struct study *study, uint32_t point);
// The survey in which a condition's points are compared with the current values. Without a
// setting, that is the whole one.
const struct survey *study_compared_in(const struct study *study, uint32_t condition);
// Whether a setting has several values in a survey.
bool study_varies_a_setting(const struct survey *survey);
// Whether a condition has runs, and so a trade-off.
bool study_has_runs(const struct study *study, uint32_t condition);
// Whether runs are missing, so that nothing is recommended.
bool study_is_incomplete(const struct study *study);
// A trade-off whose runs all fail at the same moment, preferably the shown one; or NULL.
const struct tradeoff *study_find_one_moment(const struct study *study);
// Whether the shown condition's options may be pasted: it is the scenario's own, or all agree.
bool study_has_options(const struct study *study);
// A condition for which options are printed that have passed no test under it; or SURVEY_NONE.
uint32_t study_find_untested(const struct study *study);
// The status of the whole answer: that of the shown condition, unless that speaks for no other.
enum recommendation_status study_status(const struct study *study);
// The label of the value from which a sensitivity sweep starts.
const char *study_sensitivity_label(const struct study *study);
// The row of a point of such a sweep. `study` is NULL if the main sweep has no runs.
struct tradeoff_row study_sensitivity_row(const struct study *study, const struct survey *survey,
                                          uint32_t point);

// --- the stored decision (load.c) ----------------------------------------------------------------

// Replaces the decision of a study that study_read has begun by the stored one. Sets `is_complete`
// if that covers the very runs of the survey. `common` receives a point of the common choice, or
// SURVEY_NONE. Returns a SQLite code.
int study_load(struct study *study, bool *is_complete, uint32_t *common);

#endif
