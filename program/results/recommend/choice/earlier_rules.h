// SPDX-License-Identifier: GPL-3.0-or-later
//
// The rules by which 0.7.0 and earlier releases chose a setting, which are in earlier/. Internal to
// results/recommend/.
#ifndef RECOUP_RESULTS_RECOMMEND_CHOICE_EARLIER_RULES_H
#define RECOUP_RESULTS_RECOMMEND_CHOICE_EARLIER_RULES_H

#include "results/recommend/choice/tradeoff.h"

struct selection;

// What the rules of the releases differ in. A stored sweep keeps the rule that made it.
struct selection_rule {
    double shift;         // as in struct selection
    double negligible_ns; // lost work may exceed the best by what the job does in this time
    uint32_t step_factor; // by which a close step can increase its runs
    bool has_safeguards;  // against wrong output, many bytes, close choices and harmful changes
    bool weighs_delay;    // of timeouts
    bool has_ties;        // nothing is recommended if all values have the same results
    bool checks_output;   // new seeds or further runs must not show wrong output either
    bool needs_all_runs;  // a shard recommends nothing
    bool has_stopped;     // only the finalists have all runs, and no values are equally good
    // Replaces selection_confirm, or is NULL. Returns a SQLite code.
    int (*conclude)(struct selection *s, struct tradeoff *t);
};

// Whether a sweep was made with one of these rules.
bool selection_is_earlier(const struct survey *survey);
// The rule of a survey. A later sweep has the flags of the last one.
const struct selection_rule *selection_rule_of(const struct survey *survey);
// As choice_make, for such a sweep.
int selection_decide(struct tradeoff *t);
// As tradeoff_follow_path, for such a sweep.
int selection_follow_path(const struct survey *survey, struct tradeoff_path *path);
// The known issue that rejects a point's value of an axis in a sweep up to 0.8.0, or NULL.
const struct hazard *selection_rule_against_value(const struct survey *survey,
                                                  const struct survey_point *point, uint32_t axis);
// Whether a sweep up to 0.10.0 lacks the current values, and found a tie or no gain.
bool selection_has_no_best(const struct tradeoff *t);
// Which of a set of axes such a sweep pastes. Clears `is_exact` if its test left one out.
uint64_t selection_find_pasted_axes(const struct tradeoff *t, uint64_t axes, bool *is_exact);
// Whether two points differ, and only in timeouts.
bool selection_differ_in_timeouts(const struct survey *survey, uint32_t a, uint32_t b);

#endif
