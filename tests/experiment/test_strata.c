// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stratified crash times, and the coverage of their confidence intervals in simulated jobs.
// An argument sets the number of trials: campaigns_test_strata 1000
#include "check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "experiment/statistics/compare.h"
#include "experiment/table.h"
#include "models/strata.h"

#define TRIALS_DEFAULT 60u
#define JOB                                                                                        \
    "version: 1\nname: job\nprofile: flink-1.20\nstorage: hdfs\nha: {detect: 10 s}\n"              \
    "config: {execution.batch.job-recovery.enabled: true,\n"                                       \
    "  cluster.registration.initial-timeout: 10 s, taskmanager.registration.timeout: 1 d}\n"       \
    "cluster: {workers: 2, slots: 2}\njob:\n  stages:\n"                                           \
    "  - {name: a, parallelism: 16, duration: {lognormal: {median: 1 min, sigma: 0.3}}}\n"         \
    "  - {name: b, parallelism: 16, duration: {lognormal: {median: 2 min, sigma: 0.3}},\n"         \
    "     inputs: [{from: a}]}\n"                                                                  \
    "faults: [{at: {uniform: {from: 0%, to: 100%}}, kill: master}]\n"

static void simulate(struct experiment_table *many, uint32_t cases, uint32_t runs)
{
    static const char *const sets[] = {"execution.batch.job-recovery.snapshot.min-pause=3min",
                                       "execution.batch.job-recovery.snapshot.min-pause=20s"};
    const struct pool_events events = {0};
    experiment_init(many, cases, 5, runs);
    experiment_stratify(many, 5);
    many->version = "test";
    for (uint32_t i = 0; i < cases; i++) {
        const struct scenario_overrides overrides = {.sets = &sets[i], .n_sets = 1};
        assert_int_equal(
            scenario_parse(&many->cases[i].scenario, "job.yaml", JOB, strlen(JOB), &overrides),
            SCENARIO_OK);
    }
    assert_int_equal(experiment_fill(many, 2, &events), EXPERIMENT_COMPLETE);
}

static void each_block_has_one_crash_in_each_stratum(void **state)
{
    struct experiment_table many;
    uint32_t crashes[2][MODEL_STRATA] = {{0}};
    (void)state;
    simulate(&many, 1, 2 * MODEL_STRATA);
    for (uint32_t r = 0; r < many.n_seeds; r++) {
        const struct run_record *record = &many.runs[r].record;
        int64_t duration_ns = 0;
        assert_true(run_record_cost(record, RUN_COST_FAULTLESS, &duration_ns));
        assert_int_equal(record->facts.n_failovers, 1);
        crashes[r / MODEL_STRATA][record->failovers[0].at_ns * MODEL_STRATA / duration_ns]++;
    }
    for (uint32_t i = 0; i < 2 * MODEL_STRATA; i++) {
        assert_int_equal(crashes[i / MODEL_STRATA][i % MODEL_STRATA], 1);
    }
    experiment_release(&many);
}

static void a_single_replication_is_uniform(void **state)
{
    uint32_t early = 0;
    (void)state;
    for (uint64_t seed = 0; seed < 4000; seed++) {
        early += model_crash_position(model_stratified_seed(seed, 0)) < UINT32_MAX / 4 ? 1 : 0;
    }
    assert_in_range(early, 900, 1100);
}

static uint32_t covers(double low, double high, double truth)
{
    return low <= truth && truth <= high ? 1 : 0;
}

// The mean over all trials stands for the true mean.
static void intervals_cover_the_mean(void **state)
{
    static const enum run_cost costs[] = {RUN_COST_LOST_WORK, RUN_COST_EFFECTIVE_DELAY};
    uint32_t trials = *(const uint32_t *)*state;
    size_t n = (size_t)trials * MODEL_STRATA;
    const struct run_record **records = calloc(2 * n, sizeof(const struct run_record *));
    struct run_observation *runs = calloc(2 * n, sizeof(*runs));
    struct experiment_table many;
    struct stats_comparison truth;
    assert_non_null(records);
    assert_non_null(runs);
    simulate(&many, 2, (uint32_t)n);
    for (size_t i = 0; i < 2 * n; i++) {
        records[i] = &many.runs[i].record;
        runs[i] = run_observe(records[i], i % n);
    }
    stats_compare_runs(runs, n, runs + n, n, &truth);
    for (size_t c = 0; c < sizeof(costs) / sizeof(costs[0]); c++) {
        const struct stats_difference *whole = &truth.costs[costs[c]];
        uint32_t means = 0;
        uint32_t differences = 0;
        double narrowing = 0;
        for (size_t at = 0; at < n; at += MODEL_STRATA) {
            struct run_summary summary;
            struct stats_comparison change;
            stats_summarize(records + at, MODEL_STRATA, &summary);
            stats_compare_runs(runs + at, MODEL_STRATA, runs + n + at, MODEL_STRATA, &change);
            const struct run_spread *one = &summary.costs[costs[c]];
            const struct stats_interval *paired = &change.costs[costs[c]].interval;
            means += covers(one->low_95, one->high_95, whole->baseline_mean);
            differences += covers(paired->low, paired->high, whole->mean);
            narrowing += (one->high_95 - one->mean) /
                         stats_t_half_width(one->sd, MODEL_STRATA, STATS_CONFIDENCE) / trials;
        }
        printf("%s: %u of %u means and %u differences covered; width %.2f of Student's\n",
               run_cost_label(costs[c]), means, trials, differences, narrowing);
        // Few trials leave room for sampling error.
        uint32_t wanted = trials * (trials >= 1000 ? 93 : 88) / 100;
        assert_true(means >= wanted && differences >= wanted);
        assert_true(costs[c] != RUN_COST_LOST_WORK || narrowing < 0.95);
    }
    free(runs);
    free((void *)records);
    experiment_release(&many);
}

int main(int argc, char **argv)
{
    uint32_t trials = argc > 1 ? (uint32_t)strtoul(argv[1], NULL, 10) : TRIALS_DEFAULT;
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_block_has_one_crash_in_each_stratum),
        cmocka_unit_test(a_single_replication_is_uniform),
        cmocka_unit_test_prestate(intervals_cover_the_mean, &trials),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
