// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of a bound on a statistic of many runs, as text and as JSON.
// results/statistics/bounds.h computes it.
#ifndef RECOUP_RESULTS_RUN_BOUNDS_H
#define RECOUP_RESULTS_RUN_BOUNDS_H

#include "results/run/history.h"
#include "scenarios/loader/metrics.h"
#include "util/json.h"

enum results_bound_state { RESULTS_BOUND_MET, RESULTS_BOUND_MISSED, RESULTS_BOUND_UNTESTED };

struct results_bound { // it outlives its scenario
    const struct model_metric *metric;
    char name[SCENARIO_EXPECTATION_NAME_SIZE]; // "lost-work p95 at most 2 slot-h"
    enum results_bound_state state;
    bool only_warns; // it is untested, but does not fail a strict check
    uint32_t runs;
    bool has_value;  // false if it is untested, or if it is the duration of a job that did not end
    int64_t value;   // of the statistic, rounded; a percentage is in 1e-9
    char detail[112]; // that value as text, or why the bound is untested
};

// Why a bound is untested in runs whose faults a failure type has changed.
#define RESULTS_BOUND_OTHER_FAULTS "these runs lack the scenario's faults; use --failure scenario"

// Returns an untested bound. `reason` is a clause.
struct results_bound results_bound_untested(const struct scenario_expectation *expectation,
                                            const char *reason);
// Returns a bound as a single run leaves it.
struct results_bound results_bound_of_one_run(const struct scenario_expectation *expectation);
// Corrects the result of a bound whose metric the runs do not measure. Earlier releases tested a
// stored 0, and that still decides the exit code.
void results_bound_set_unmeasured(struct results_bound *bound);
// Corrects the result of a bound if some runs were cut off: an upper limit that their incomplete
// values meet is untested. The exit code stays.
void results_bound_set_cut_off(struct results_bound *bound,
                               const struct scenario_expectation *expectation);
// Corrects the result of a bound if too few runs met a failure of a history: it is then not met,
// but untested.
void results_bound_set_hits(struct results_bound *bound, struct results_hits hits);
// Appends "lost-work p95 at most 2 slot-h: missed, with 2.4 slot-h in 200 runs".
void results_bound_describe(const struct results_bound *bound, struct results_text *text);
// Writes one object.
void results_bound_json(const struct results_bound *bound, struct results_json *json);
// Writes the member "statistical_bounds" if n is not 0.
void results_bounds_json(const struct results_bound *bounds, uint32_t n, struct results_json *json);
// Whether one of n bounds has this state.
bool results_bounds_have(const struct results_bound *bounds, uint32_t n,
                         enum results_bound_state state);

#endif
