// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares stored points with each other.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "results/statistics/compare.h"
#include "results/survey/survey.h"
#include "util/allocate.h"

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
    double faultless_ns = run->values[SURVEY_MAKESPAN] - run->values[SURVEY_DELAY];
    if (isfinite(faultless_ns)) {
        observation.has_cost[RESULTS_COST_FAULTLESS] = true;
        observation.costs[RESULTS_COST_FAULTLESS] = llround(faultless_ns);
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

void survey_compare(const struct survey_point *baseline, const struct survey_point *candidate,
                    uint32_t from, uint32_t to, struct results_comparison *comparison)
{
    struct results_observation *runs =
        util_calloc((size_t)baseline->n_runs + candidate->n_runs + 1, sizeof(*runs));
    size_t n_before = observe_point(baseline, from, to, runs);
    size_t n_after = observe_point(candidate, from, to, runs + n_before);
    results_compare_runs(runs, n_before, runs + n_before, n_after, comparison);
    free(runs);
}

uint32_t survey_distance(const struct survey *survey, const struct survey_point *a,
                         const struct survey_point *b)
{
    uint32_t n = 0;
    for (uint32_t axis = 0; axis < survey->n_axes; axis++) {
        n += a->values[axis] != b->values[axis] ? 1 : 0;
    }
    return n;
}

// The most similar point that has the fixes and was not stopped, or NULL.
static const struct survey_point *find_reference(const struct survey *survey,
                                                 const struct survey_point *point)
{
    const struct survey_point *nearest = NULL;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *other = &survey->points[i];
        if (other->n_runs > 0 && !other->is_stopped &&
            (i != survey->current || i == survey->fixed) &&
            (nearest == NULL ||
             survey_distance(survey, point, other) < survey_distance(survey, point, nearest))) {
            nearest = other;
        }
    }
    return nearest;
}

struct survey_estimate survey_point_estimate(const struct survey *survey,
                                             const struct survey_point *point,
                                             enum survey_metric metric)
{
    if (!point->is_stopped) {
        return point->all[metric];
    }
    const struct survey_point *reference = find_reference(survey, point);
    struct survey_estimate difference = {0};
    if (reference != NULL) {
        survey_difference_runs(point, reference, metric, 0, &difference);
    }
    struct survey_estimate estimate = {.n = difference.n, .low = (double)NAN, .high = (double)NAN};
    if (difference.n > 0) {
        // A ratio keeps the estimate positive. It needs a baseline above the rounding error.
        double paired_mean = point->all[metric].mean - difference.mean;
        double full_mean = reference->all[metric].mean;
        estimate.mean =
            full_mean + difference.mean *
                            (paired_mean >= 1 && difference.mean < 0 ? full_mean / paired_mean : 1);
    }
    return estimate;
}
