// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs that start within a failure history. Most random starts meet no failure, so only the runs
// that do say anything about its cost.
#ifndef RECOUP_EXPERIMENT_RUN_HISTORY_H
#define RECOUP_EXPERIMENT_RUN_HISTORY_H

#include "loader/scenario.h"
#include "models/config.h"
#include "util/text.h"

// With fewer runs that meet a failure, the interval of a mean is too often wrong.
#define RUN_HITS_MIN 20u

struct run_hits {
    uint32_t runs;   // with a random start
    uint32_t hit;    // that met a failure of the history
    uint32_t needed; // the `runs` of run_history_odds; 0 if unknown
};

// Whether there are runs with random starts, and too few of them met a failure.
bool run_hits_are_few(struct run_hits hits);

// What the lists of a history say about a job that starts anywhere in it. No seed changes that.
struct run_history_odds {
    double share;            // of the starts that meet a failure or an outage
    double failures_per_run; // the mean number of listed failures during the fault-free job
    uint32_t runs;           // that very probably have enough hits
};
// The scenario must have `history-start: random`. `duration_ns` is the fault-free duration.
struct run_history_odds run_history_odds(const struct scenario *scenario, int64_t duration_ns);
// The runs that a scenario needs for its history, by the shortest duration that its job can have.
// It is 0 without random starts.
uint32_t run_history_runs(const struct scenario *scenario);

// Appends "26 of 400 runs (6.5%) met a failure of the history".
void run_hits_describe(struct run_hits hits, struct util_text *text);
// Appends "only 5 of 100 runs met a failure of the history; about 600 runs are needed".
void run_hits_describe_lack(struct run_hits hits, struct util_text *text);

// Appends where the run with the config's seed starts, and whether it passes the history's end.
// It appends nothing without `history-start`.
void run_describe_start(const struct model_config *config, int64_t duration_ns,
                        struct util_text *text);
// The same for many runs, the longest of which has this duration.
void run_describe_starts(const struct model_config *config, int64_t duration_ns,
                         struct util_text *text);

#endif
