// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of a whole sweep: one trade-off for each condition, what they have in common, and the
// advice that the sweep has stored.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_STUDY_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_STUDY_H

#include "results/recommend/choice/tradeoff.h"
#include "results/recommend/stored/advice.h"

struct study_objective { // the answer to a user's objective; the arrays are by point
    uint32_t point;      // or SURVEY_NONE
    const struct tradeoff_row *rows;
    const char *name;         // of the objective if the tables need a column for it; or NULL
    const char *const *cells; // of that column; NULL for a point that is no candidate
};

struct study {
    const struct survey *survey; // borrowed
    // By condition. Their points are indices in the condition's survey. One without runs has no
    // points, and must be skipped.
    struct tradeoff *tradeoffs;
    uint32_t n_with_runs;
    uint32_t shown;  // the scenario's own condition if it has runs, or else the first that has
    bool has_choice; // false if only conditions are varied, so that nothing is recommended
    bool agrees;     // all conditions that have a best setting have the same one
    const struct study_objective *objective; // borrowed; NULL if the sweep's own rule chooses
    // If the conditions do not agree: the survey that is pooled over them, and its choice.
    struct survey *pooled;
    uint32_t common;            // SURVEY_NONE if there is none
    struct tradeoff_row *rows;  // of all trade-offs
    struct sweep_advice advice; // for the shown condition; its screen is empty if there is none
    bool is_judged;             // by study_judge
    struct results_judgement result;
};

// Decides on a survey with runs, by its rule or by an objective, and reads its stored advice. With
// an objective, only the condition of its point recommends something. Returns a SQLite code. To be
// released in all cases.
int study_decide(struct study *study, const struct survey *survey,
                 const struct study_objective *objective);
// Frees a study. Accepts a zeroed one.
void study_release(struct study *study);

// Whether the advice can follow the runs of a study: it has complete runs with the advised fixes,
// under the scenario's own condition.
bool study_can_be_advised(const struct study *study);
// Takes over the advice, which then decides the status and the recommended point of that condition.
void study_adopt(struct study *study, struct sweep_advice *advice);

// Whether the advice has other options than the rows of the tables, such as fewer fixes.
bool study_departs_from_rows(const struct study *study);

// The row of a point of the whole survey.
struct tradeoff_row study_row(const struct study *study, uint32_t point);
// What an earlier rule has stored about such a point; NULL unless that rule has decided the study.
const struct survey_verdict *study_earlier_verdict(const struct study *study, uint32_t point);
// Whether such a point is the recommended one of its condition.
bool study_recommends(const struct study *study, uint32_t point);
// The survey in which a condition's points are compared with the current values. Without a
// setting, that is the whole one.
const struct survey *study_compared_in(const struct study *study, uint32_t condition);
// Whether a condition has runs, and so a trade-off.
bool study_has_runs(const struct study *study, uint32_t condition);
// Whether runs are missing, so that nothing is recommended.
bool study_is_incomplete(const struct study *study);
// The status of the whole answer, which is that of the shown condition.
enum tradeoff_status study_status(const struct study *study);

#endif
