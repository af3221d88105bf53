// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares stored points with each other.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "results/statistics/compare.h"
#include "results/survey/survey.h"
#include "sim/assert.h"
#include "util/allocate.h"

static enum results_cost cost_of(enum survey_metric metric)
{
    static const enum results_cost costs[SURVEY_METRICS] = {
        [SURVEY_LOST_WORK] = RESULTS_COST_LOST_WORK, [SURVEY_DELAY] = RESULTS_COST_EFFECTIVE_DELAY,
        [SURVEY_MAKESPAN] = RESULTS_COST_MAKESPAN,   [SURVEY_OUTAGE] = RESULTS_COST_OUTAGE,
        [SURVEY_BYTES] = RESULTS_COST_BYTES,         [SURVEY_REQUESTS] = RESULTS_COST_REQUESTS,
        [SURVEY_COST] = RESULTS_COST_PRICE};
    SIM_ASSERT(metric != SURVEY_LOG_LAG);
    return costs[metric];
}

static struct results_observation observe(const struct survey_run *run)
{
    struct results_observation observation = {
        .seed = (uint64_t)run->seed, .position = run->position, .outcome = run->outcome};
    for (enum survey_metric metric = 0; metric < SURVEY_METRICS; metric++) {
        if (metric != SURVEY_LOG_LAG && isfinite(run->values[metric])) {
            observation.has_cost[cost_of(metric)] = true;
            observation.costs[cost_of(metric)] = llround(run->values[metric]);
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

// A pooled run has only the worst outcome of its members, which would hide the failures of one
// condition behind those of another. So the outcomes of all members are compared.
static void compare_member_outcomes(const struct survey_point *const points[2], uint32_t from,
                                    uint32_t to, struct results_comparison *comparison)
{
    struct results_observation *runs =
        util_calloc((size_t)points[0]->outcomes.runs + points[1]->outcomes.runs + 1, sizeof(*runs));
    struct results_comparison all;
    size_t ends[2];
    for (size_t side = 0, n = 0; side < 2; ends[side++] = n) {
        for (uint32_t m = 0; m < points[side]->n_members; m++) {
            const struct survey_point *member = points[side]->members[m];
            for (uint32_t i = 0; i < member->n_runs; i++) {
                const struct survey_run *run = &member->runs[i];
                if (run->replication >= from && run->replication < to) {
                    runs[n++] = (struct results_observation){
                        .seed = (uint64_t)m << 32 | run->replication, .outcome = run->outcome};
                }
            }
        }
    }
    results_compare_runs(runs, ends[0], runs + ends[0], ends[1] - ends[0], &all);
    comparison->bad = all.bad;
    comparison->hung = all.hung;
    comparison->wrong = all.wrong;
    free(runs);
}

static void compare(const struct survey_point *baseline, const struct survey_point *candidate,
                    uint32_t from, uint32_t to, unsigned parts,
                    struct results_comparison *comparison)
{
    struct results_observation *runs =
        util_calloc((size_t)baseline->n_runs + candidate->n_runs + 1, sizeof(*runs));
    size_t n_before = observe_point(baseline, from, to, runs);
    size_t n_after = observe_point(candidate, from, to, runs + n_before);
    results_compare_runs_with(runs, n_before, runs + n_before, n_after, RESULTS_SATTERTHWAITE,
                              parts, comparison);
    free(runs);
    if (baseline->n_members > 0 && (parts & RESULTS_COMPARE_OUTCOMES) != 0) {
        compare_member_outcomes((const struct survey_point *const[]){baseline, candidate}, from, to,
                                comparison);
    }
}

struct results_difference survey_compare_metric(const struct survey_point *baseline,
                                                const struct survey_point *candidate,
                                                enum survey_metric metric)
{
    struct results_comparison comparison;
    compare(baseline, candidate, 0, UINT32_MAX, RESULTS_COMPARE_COST(cost_of(metric)), &comparison);
    return comparison.costs[cost_of(metric)];
}

double survey_slowdown(const struct survey_point *baseline, const struct survey_point *candidate)
{
    struct results_comparison comparison;
    compare(baseline, candidate, 0, UINT32_MAX, RESULTS_COMPARE_COST(RESULTS_COST_FAULTLESS),
            &comparison);
    return results_slowdown(&comparison);
}

uint32_t survey_count_ended(const struct survey_point *point)
{
    return point->n_runs + point->n_broken[SURVEY_CRASHED] + point->n_broken[SURVEY_CUT];
}

bool survey_has_gaps(const struct survey *survey)
{
    for (uint32_t i = 0; survey->lacks_runs && i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        for (uint32_t k = 0; k < point->n_runs; k++) {
            if (point->runs[k].replication >= survey_count_ended(point)) {
                return true;
            }
        }
    }
    return false;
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

uint32_t survey_count_changes(const struct survey *survey, const struct survey_point *point)
{
    return survey->fixed != SURVEY_NONE
               ? survey_distance(survey, point, &survey->points[survey->fixed])
               : 0;
}
