// SPDX-License-Identifier: GPL-3.0-or-later
//
// Passes the runs of two stored points to the shared comparison.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "results/statistics/compare.h"
#include "results/survey/survey.h"

static struct results_observation observe(const struct survey_run *run)
{
    static const enum results_cost costs[SURVEY_METRICS] = {
        [SURVEY_LOST_WORK] = RESULTS_COST_LOST_WORK, [SURVEY_DELAY] = RESULTS_COST_EFFECTIVE_DELAY,
        [SURVEY_MAKESPAN] = RESULTS_COST_MAKESPAN,   [SURVEY_OUTAGE] = RESULTS_COST_OUTAGE,
        [SURVEY_BYTES] = RESULTS_COST_BYTES,         [SURVEY_REQUESTS] = RESULTS_COST_REQUESTS,
        [SURVEY_COST] = RESULTS_COST_PRICE};
    struct results_observation observation = {
        .seed = (uint64_t)run->seed, .position = run->position, .outcome = run->outcome};
    for (int metric = 0; metric < SURVEY_METRICS; metric++) {
        if (isfinite(run->values[metric])) {
            observation.has_cost[costs[metric]] = true;
            observation.costs[costs[metric]] = llround(run->values[metric]);
        }
    }
    return observation;
}

static size_t observe_point(const struct survey_point *point, uint32_t from, uint32_t to,
                            struct results_observation *runs)
{
    size_t n = 0;
    for (uint32_t i = 0; i < point->n_runs; i++) {
        if (point->runs[i].replication >= from && point->runs[i].replication < to) {
            runs[n++] = observe(&point->runs[i]);
        }
    }
    return n;
}

bool survey_compare(const struct survey_point *baseline, const struct survey_point *candidate,
                    uint32_t from, uint32_t to, struct results_comparison *comparison)
{
    struct results_observation *runs =
        calloc((size_t)baseline->n_runs + candidate->n_runs + 1, sizeof(*runs));
    memset(comparison, 0, sizeof(*comparison));
    if (runs == NULL) {
        return false;
    }
    size_t n_before = observe_point(baseline, from, to, runs);
    size_t n_after = observe_point(candidate, from, to, runs + n_before);
    bool ok = results_compare_runs(runs, n_before, runs + n_before, n_after, comparison);
    free(runs);
    return ok;
}
