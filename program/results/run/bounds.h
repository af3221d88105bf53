// SPDX-License-Identifier: GPL-3.0-or-later
//
// The result of a bound on a statistic of many runs, as text and as JSON.
// results/statistics/bounds.h computes it.
#ifndef RECOUP_RESULTS_RUN_BOUNDS_H
#define RECOUP_RESULTS_RUN_BOUNDS_H

#include "results/run/fault_counts.h"
#include "scenarios/loader/metrics.h"
#include "util/json.h"

enum results_bound_state { RESULTS_BOUND_MET, RESULTS_BOUND_MISSED, RESULTS_BOUND_UNTESTED };

struct results_bound { // it outlives its scenario
    const struct model_metric *metric;
    char name[SCENARIO_EXPECTATION_NAME_SIZE]; // "lost-work p95 at most 2 slot-h"
    enum results_bound_state state;
    uint32_t runs;
    bool has_value;  // false if it is untested, or if it is the duration of a job that did not end
    int64_t value;   // of the statistic, rounded; a percentage is in 1e-9
    char detail[128]; // that value as text, or why the bound is untested
};

// Why a bound is untested in runs whose faults a failure type has changed.
#define RESULTS_BOUND_OTHER_FAULTS                                                                 \
    "--failure replaced the scenario's faults; omit it, and give a fault " RESULTS_RANDOM_TIME
// How a scenario gives a fault a random time.
#define RESULTS_RANDOM_TIME "`at: {uniform: {from: 0%, to: 100%}}`"
// Why a bound is untested by `recoup run` without --runs.
#define RESULTS_BOUND_ONE_RUN "a single run has no statistic; use --runs 200"
// Why a bound is untested in runs that all stayed free of faults.
#define RESULTS_BOUND_NO_FAULT "no fault was injected"

// Returns an untested bound. `reason` is a clause.
struct results_bound results_bound_untested(const struct scenario_expectation *expectation,
                                            const char *reason);
// Corrects the result of a bound whose metric the runs do not measure: it is untested.
void results_bound_set_unmeasured(struct results_bound *bound);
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
