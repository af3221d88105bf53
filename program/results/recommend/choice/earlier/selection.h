// SPDX-License-Identifier: GPL-3.0-or-later
//
// The choice among the points of one condition, as 0.7.0 and earlier releases made it. Internal to
// this folder.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_EARLIER_SELECTION_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_EARLIER_SELECTION_H

#include "results/recommend/choice/earlier_rules.h"

#define SELECTION_ALL_RUNS UINT32_MAX

struct selection_score { // means over the selecting runs
    double bad, wrong;   // the shares of runs with a bad outcome, and with wrong output
    double lost_ns, delay_ns, bytes, requests;
    bool is_candidate;
    bool slows_job; // without a failure
    bool is_slower; // other timeouts alone clearly shorten the delay
};

struct selection {
    const struct survey *survey;
    const struct selection_rule *rule;
    uint32_t runs; // the replications below this number select
    double shift;  // standard errors by which the margin of lost work is moved; normally 0
    struct selection_score *scores;
    const struct survey_point *fixed;  // may be NULL
    const struct survey_point *anchor; // has the values of the given axes
    struct tradeoff_row *rows;         // receive the grades; may be NULL
    uint32_t best_of_steps;
    bool lacks_runs; // a close step does not have all its further runs
};

// Scores all points. A candidate has run in full and is comparable with the current setting.
void selection_init(struct selection *s, const struct survey *survey);
// Frees the scores.
void selection_release(struct selection *s);
// Compares two points over the selecting runs.
struct results_comparison selection_compare(const struct selection *s, uint32_t baseline,
                                            uint32_t candidate);
// The number of axes in which a point differs from the current values.
uint32_t selection_count_changes(const struct selection *s, uint32_t point);
// Orders by bad outcomes, lost work, bytes and changes. `b` may be SURVEY_NONE.
bool selection_ranks_before(const struct selection *s, uint32_t a, uint32_t b);

// Sets `least`, `balanced`, the path and the grades. If every point is flagged, both are the best
// of these, and the verdict says so. Returns a SQLite code.
int selection_choose(struct selection *s, struct tradeoff *t);
// Tests the choice, and sets the verdict. `test` receives the comparison with the current values.
// Returns whether that was inconclusive, although the current values could stay.
bool selection_confirm(const struct selection *s, struct tradeoff *t,
                       struct results_comparison *test);

#endif
