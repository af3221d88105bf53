// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every kind of 95% interval that a screen prints covers the true value in simulated jobs. All runs
// together stand for the truth, and each block of them is one independent repetition.
// Arguments set the repetitions and the seed: campaigns_test_coverage 500 7
#include "check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "experiment/statistics/compare.h"
#include "experiment/table.h"
#include "models/strata.h"

#define REPETITIONS_DEFAULT 500u
#define COVERED_PERCENT_MIN 92u
#define RUNS MODEL_STRATA // of one repetition, as in a row of the default sweep
#define PAUSE "execution.batch.job-recovery.snapshot.min-pause="
#define JOB                                                                                        \
    "version: 1\nname: job\nprofile: flink-1.20\nstorage: hdfs\nha: {detect: 10 s}\n"              \
    "config: {execution.batch.job-recovery.enabled: true,\n"                                       \
    "  cluster.registration.initial-timeout: 10 s, taskmanager.registration.timeout: 1 d}\n"       \
    "cluster: {workers: 2, slots: 1}\njob:\n  stages:\n"                                           \
    "  - {name: a, parallelism: 12, duration: {lognormal: {median: 1 min, sigma: 0.3}}}\n"         \
    "  - {name: b, parallelism: 24, duration: {lognormal: {median: 2 min, sigma: 0.3}},\n"         \
    "     inputs: [{from: a}]}\n"                                                                  \
    "faults: [{at: {uniform: {from: 0%, to: 100%}}, kill: master}]\n"

enum { SHORT, SIMILAR, LONG, LONGEST, CONFIGURATIONS };
enum design { STRATIFIED, COMMON, INDEPENDENT };
enum kind { MEAN, MEDIAN, P95, DIFFERENCE, CHANGE, KINDS };

struct options {
    uint32_t repetitions;
    uint64_t seed;
};

struct population {
    uint32_t repetitions;
    struct run_observation *runs[CONFIGURATIONS];
};

static void simulate(const struct options *options, bool is_stratified, struct population *p)
{
    static const char *const sets[CONFIGURATIONS] = {PAUSE "30s", PAUSE "40s", PAUSE "22min",
                                                     PAUSE "2h"};
    const struct pool_events events = {0};
    struct experiment_table many;
    uint32_t n = options->repetitions * RUNS;
    experiment_init(&many, CONFIGURATIONS, options->seed, n);
    if (is_stratified) {
        experiment_stratify(&many, options->seed);
    }
    many.version = "test";
    many.omits_fingerprints = true;
    for (uint32_t c = 0; c < CONFIGURATIONS; c++) {
        const struct scenario_overrides overrides = {.sets = &sets[c], .n_sets = 1};
        assert_int_equal(
            scenario_parse(&many.cases[c].scenario, "job.yaml", JOB, strlen(JOB), &overrides),
            SCENARIO_OK);
    }
    assert_int_equal(experiment_fill(&many, 2, &events), EXPERIMENT_COMPLETE);
    p->repetitions = options->repetitions;
    for (uint32_t c = 0; c < CONFIGURATIONS; c++) {
        p->runs[c] = calloc(n, sizeof(*p->runs[c]));
        assert_non_null(p->runs[c]);
        for (uint32_t i = 0; i < n; i++) {
            p->runs[c][i] = run_observe(&many.runs[(size_t)c * n + i].record, i);
        }
    }
    experiment_release(&many);
}

struct estimates {
    double values[KINDS];
    struct stats_interval intervals[KINDS];
};

static void estimate(const struct run_observation *baseline,
                     const struct run_observation *candidate, size_t n, struct estimates *e)
{
    int64_t *values = calloc(n, sizeof(*values));
    struct run_summary summary;
    struct stats_comparison comparison;
    struct stats_sample sample;
    assert_non_null(values);
    stats_summarize_runs(candidate, n, 0, &summary);
    stats_compare_runs(baseline, n, candidate, n, &comparison);
    const struct run_spread *mean = &summary.costs[RUN_COST_LOST_WORK];
    const struct stats_difference *change = &comparison.costs[RUN_COST_LOST_WORK];
    *e = (struct estimates){{mean->mean, mean->p50, mean->p95, change->mean, change->percent.value},
                            {[MEAN] = {mean->low_95, mean->high_95},
                             [DIFFERENCE] = change->interval,
                             [CHANGE] = change->percent.interval}};
    for (size_t i = 0; i < n; i++) {
        values[i] = candidate[i].costs[RUN_COST_LOST_WORK];
    }
    stats_sample_init(&sample, values, n);
    stats_sample_quantile_interval(&sample, 0.5, STATS_CONFIDENCE, &e->intervals[MEDIAN]);
    stats_sample_quantile_interval(&sample, 0.95, STATS_CONFIDENCE, &e->intervals[P95]);
    stats_sample_release(&sample);
    free(values);
}

// Returns the least number of repetitions that an interval covered. `low` and `high` bound the true
// change, so that a change of the model cannot turn this into a test of small changes.
static uint32_t count_covered(const struct population *p, enum design design, uint32_t baseline,
                              uint32_t candidate, double low, double high)
{
    static const char *const designs[] = {"stratified", "common", "independent"};
    static const char *const kinds[KINDS] = {"mean", "p50", "p95", "difference", "change"};
    uint32_t covered[KINDS] = {0};
    uint32_t least = UINT32_MAX;
    struct estimates truth;
    estimate(p->runs[baseline], p->runs[candidate], (size_t)p->repetitions * RUNS, &truth);
    assert_true(truth.values[CHANGE] > low && truth.values[CHANGE] < high);
    for (size_t r = 0; r < p->repetitions; r++) {
        size_t other = design == INDEPENDENT ? (r + 1) % p->repetitions : r;
        struct estimates e;
        estimate(p->runs[baseline] + other * RUNS, p->runs[candidate] + r * RUNS, RUNS, &e);
        assert_true(e.intervals[CHANGE].low >= -100);
        for (int k = 0; k < KINDS; k++) {
            covered[k] +=
                e.intervals[k].low <= truth.values[k] && truth.values[k] <= e.intervals[k].high;
        }
    }
    printf("%s, %+.0f%%:", designs[design], truth.values[CHANGE]);
    for (int k = 0; k < KINDS; k++) {
        printf(" %s %.1f%%", kinds[k], 100.0 * covered[k] / p->repetitions);
        least = covered[k] < least ? covered[k] : least;
    }
    printf("\n");
    return least;
}

static void assert_coverage(const struct options *options, enum design first, enum design last)
{
    static const struct {
        uint32_t baseline, candidate;
        double low, high;
    } changes[] = {{LONGEST, SHORT, -95, -80}, {SHORT, SIMILAR, -10, 10}, {SHORT, LONG, 400, 600}};
    struct population p;
    bool holds = true;
    simulate(options, first == STRATIFIED, &p);
    for (enum design design = first; design <= last; design++) {
        for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++) {
            uint32_t covered = count_covered(&p, design, changes[i].baseline, changes[i].candidate,
                                             changes[i].low, changes[i].high);
            holds = holds && 100 * covered >= COVERED_PERCENT_MIN * p.repetitions;
        }
    }
    for (uint32_t c = 0; c < CONFIGURATIONS; c++) {
        free(p.runs[c]);
    }
    assert_true(holds);
}

static void intervals_of_stratified_runs_cover(void **state)
{
    assert_coverage(*state, STRATIFIED, STRATIFIED);
}

static void intervals_of_plain_runs_cover(void **state)
{
    assert_coverage(*state, COMMON, INDEPENDENT);
}

int main(int argc, char **argv)
{
    struct options options = {argc > 1 ? (uint32_t)strtoul(argv[1], NULL, 10) : REPETITIONS_DEFAULT,
                              argc > 2 ? strtoull(argv[2], NULL, 10) : 1};
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_prestate(intervals_of_stratified_runs_cover, &options),
        cmocka_unit_test_prestate(intervals_of_plain_runs_cover, &options),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
