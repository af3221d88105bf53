// SPDX-License-Identifier: GPL-3.0-or-later
//
// The choice among some points of a sweep, by the rule at the top of tradeoff.h. Internal to
// results/recommend/.
#ifndef RECOUP_RESULTS_RECOMMEND_SELECTION_H
#define RECOUP_RESULTS_RECOMMEND_SELECTION_H

#include "results/recommend/tradeoff.h"

#define SELECTION_ALL_RUNS UINT32_MAX

struct selection_score { // means over the selecting runs
    double bad, lost_ns, bytes, requests;
    bool is_candidate;
};

struct selection {
    const struct survey *survey;
    uint32_t runs; // the replications below this number select
    // The standard errors by which a good point may exceed the margin of lost work.
    double allowance;
    struct selection_score *scores;
    const struct survey_point *fixed;  // may be NULL
    const struct survey_point *anchor; // has the values of the given axes
};

struct selection_choice { // both are SURVEY_NONE without a candidate
    uint32_t best;        // the point with which the others are compared
    uint32_t chosen;
    double bad_max; // the share of bad outcomes that a good point may have
};

// Scores all points. A candidate has run in full and is comparable with the current setting.
void selection_init(struct selection *s, const struct survey *survey);
// Frees the scores.
void selection_release(struct selection *s);
// Whether a rule rejects a value of the point, or its need for heap.
bool selection_is_flagged(const struct selection *s, const struct survey_point *point);
// Compares two points over the selecting runs.
struct results_comparison selection_compare(const struct selection *s, uint32_t baseline,
                                            uint32_t candidate);
// The number of axes in which a point differs from the current values.
uint32_t selection_count_changes(const struct selection *s, uint32_t point);
// Orders by bad outcomes, lost work, bytes and changes. `b` may be SURVEY_NONE.
bool selection_ranks_before(const struct selection *s, uint32_t a, uint32_t b);
// The first candidate in that order, or SURVEY_NONE.
uint32_t selection_find_least(const struct selection *s);

// Chooses among n points. `kept` is the one of them that stays if it is good enough, or
// SURVEY_NONE. Flagged points cease to be candidates. Returns a SQLite code.
int selection_choose(struct selection *s, const uint32_t *points, uint32_t n, uint32_t kept,
                     struct selection_choice *choice);
// Whether a point is as good as the best one of a choice.
bool selection_is_good(const struct selection *s, const struct selection_choice *choice,
                       uint32_t point);
// Lists the points with runs that differ from `center` at most in one axis. Returns their number.
uint32_t selection_list_row(const struct survey *survey, uint32_t center, uint32_t axis,
                            uint32_t *points);

// Sets the points and the verdict of a complete tuning sweep of Recoup 0.4.0 or earlier, as that
// release did. Returns a SQLite code.
int selection_repeat_version_1(struct selection *s, struct tradeoff *t);

#endif
