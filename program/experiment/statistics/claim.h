// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a comparison allows one to say about a metric. Text, tables, JSON and SQL read this record
// instead of testing means and intervals themselves.
#ifndef RECOUP_EXPERIMENT_STATISTICS_CLAIM_H
#define RECOUP_EXPERIMENT_STATISTICS_CLAIM_H

#include "experiment/statistics/compare.h"

enum claim_state {
    CLAIM_UNKNOWN, // there are too few runs for an interval
    CLAIM_SAME,    // no run differs, or the interval is within STATS_CLEAR_SHARE of the baseline
    CLAIM_UNCLEAR,
    CLAIM_BETTER, // the change is at least that share, and its interval excludes zero
    CLAIM_WORSE
};

struct claim {
    enum claim_state state;
    bool is_identical; // no run differs
    struct stats_change_percent change;
};

// A claim without any figure.
struct claim claim_unknown(void);
// Judges the difference in a cost, of which less is better.
struct claim claim_of_cost(const struct stats_difference *difference);
// Whether the state is better or worse.
bool claim_is_clear(const struct claim *claim);
// The name of a state in JSON and SQL.
const char *claim_state_name(enum claim_state state);

#endif
