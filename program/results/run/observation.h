// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one type that holds a run for summaries, comparisons and verdicts. A run can come from a
// record, from a database or from a baseline.
#ifndef RECOUP_RESULTS_RUN_OBSERVATION_H
#define RECOUP_RESULTS_RUN_OBSERVATION_H

#include "results/run/cost.h"

struct results_observation {
    int64_t id; // of its row in the table `run`; 0 if it was not read from there
    uint64_t seed;
    uint32_t replication; // likewise
    uint32_t position;    // model_crash_position in a stratified set of runs; otherwise 0
    enum model_outcome outcome;
    enum model_root_cause cause; // of a bad outcome
    bool is_cut_early;           // see results_is_cut_early
    bool has_wrong_output;       // also of a failed or hung run; see model_has_wrong_output
    bool lacks_rows;             // otherwise wrong output consists of duplicates
    bool is_hit;                 // by a failure of a history
    bool has_failover;
    bool misses_expect;
    uint32_t damaged; // the subtasks or splits whose rows are wrong
    int64_t busy_ns;  // the slot time of all attempts
    bool has_cost[RESULTS_OBSERVED_COSTS];
    int64_t costs[RESULTS_OBSERVED_COSTS];
};

// Flags that select runs. 0 selects all.
enum results_filter { RESULTS_WITH_FAILOVER = 1, RESULTS_HIT = 2, RESULTS_NOT_HUNG = 4 };

// Returns the observation of a recorded run.
struct results_observation results_observe(const struct results_record *record, uint64_t seed);
// Takes the duration and the outage from a run that failed or hung.
void results_censor(struct results_observation *run);
// Whether a run finished, with any output.
bool results_has_finished(const struct results_observation *run);
// Whether a filter selects a run, and the run has a value for the cost.
bool results_has_cost(const struct results_observation *run, enum results_cost cost,
                      unsigned filter);
// Whether a run ends late or never. `deadline_ns` may be 0, which no run misses.
bool results_misses_deadline(const struct results_observation *run, int64_t deadline_ns);

#endif
