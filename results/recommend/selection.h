// SPDX-License-Identifier: GPL-3.0-or-later
//
// The choice among the points of one condition, by the rule at the top of selection.c. Internal to
// results/recommend/.
#ifndef RECOUP_RESULTS_RECOMMEND_SELECTION_H
#define RECOUP_RESULTS_RECOMMEND_SELECTION_H

#include "results/recommend/tradeoff.h"

#define SELECTION_ALL_RUNS UINT32_MAX

struct selection_score { // means over the selecting runs
    double bad, lost_ns, bytes, requests;
    bool is_candidate;
    double wrong; // the share of runs with wrong output
};

struct selection {
    const struct survey *survey;
    uint32_t runs; // the replications below this number select
    double shift;  // standard errors by which the margin of lost work is moved; normally 0
    struct selection_score *scores;
    const struct survey_point *fixed;  // may be NULL
    const struct survey_point *anchor; // has the values of the given axes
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

// Sets `least`, `balanced` and the path. If every point is flagged, both are the best of these, and
// the verdict says so. Returns a SQLite code.
int selection_choose(struct selection *s, struct tradeoff *t);
// Tests the choice, and sets the verdict and `change`.
void selection_confirm(const struct selection *s, struct tradeoff *t);

enum selection_grade { SELECTION_UNTRIED, SELECTION_POOR, SELECTION_GOOD };

// Grades each value of an axis by the point that has it in the axis's table. Returns a SQLite code.
int selection_grade_values(const struct tradeoff *t, uint32_t axis, enum selection_grade *grades);

// --- earlier rules, which stored sweeps keep (selection_v1.c, selection_v2.c) --------------------

#define SELECTION_VERSION_2_SHIFT 1.0

// Sets the points and the verdict of a complete tuning sweep of Recoup 0.4.0 or earlier, as that
// release did. Returns a SQLite code.
int selection_repeat_version_1(struct selection *s, struct tradeoff *t);
// Returns to the current values where Recoup 0.5.0 did, given the test of its choice.
void selection_fall_back_version_2(const struct results_comparison *test, struct tradeoff *t);

#endif
