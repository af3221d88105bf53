// SPDX-License-Identifier: GPL-3.0-or-later
//
// The effective delay, the meaning of "clearly", and the order of rankings.
#include "check.h"

#include "experiment/statistics/compare.h"

#include <string.h>

#define PAIRS 6u

static void effective_delay_follows_the_outcome(void **state)
{
    (void)state;
    assert_i64(model_effective_delay_ns(model_outcome_of(MODEL_JOB_FINISHED, false), 130, 100), 30);
    assert_i64(model_effective_delay_ns(model_outcome_of(MODEL_JOB_FAILED, false), 70, 100), 70);
    assert_i64(model_effective_delay_ns(model_outcome_of(MODEL_JOB_SUSPENDED, false), 70, 100), 70);
    assert_i64(model_effective_delay_ns(model_outcome_of(MODEL_JOB_TIMEOUT, false), 9000, 100),
               100);
}

// Compares pairs of which the first `changed` go from `from` to `to`, and the rest stay at `from`.
static struct stats_difference difference(int64_t from, int64_t to, size_t changed)
{
    int64_t baseline[PAIRS];
    int64_t candidate[PAIRS];
    struct stats_difference result;

    for (size_t i = 0; i < PAIRS; i++) {
        baseline[i] = from;
        candidate[i] = i < changed ? to : from;
    }
    stats_difference_of(baseline, candidate, NULL, PAIRS, STATS_STUDENT, &result);
    return result;
}

static void clear_needs_size_and_confidence(void **state)
{
    (void)state;
    assert_true(difference(1000, 950, PAIRS).clear);
    assert_false(difference(1000, 951, PAIRS).clear);
    assert_false(difference(1000, 0, 1).clear);
    assert_false(difference(0, 0, PAIRS).clear);
}

// Runs with the seeds from `seed` on and one delay. Each letter is an outcome: '.' finished,
// 'f' failed, 'h' hung, 'w' wrong output.
static size_t observe(const char *outcomes, uint64_t seed, int64_t delay_ns,
                      struct run_observation *runs)
{
    static const char letters[] = ".fhw";

    for (size_t i = 0; outcomes[i] != '\0'; i++) {
        runs[i] = (struct run_observation){
            .seed = seed + i,
            .outcome = (enum model_outcome)(strchr(letters, outcomes[i]) - letters)};
        runs[i].has_cost[RUN_COST_EFFECTIVE_DELAY] = true;
        runs[i].costs[RUN_COST_EFFECTIVE_DELAY] = delay_ns + (int64_t)(i % 2);
    }
    return strlen(outcomes);
}

static struct stats_comparison compare(const char *before, const char *after, uint64_t seed,
                                       int64_t delay_ns)
{
    struct run_observation baseline[16];
    struct run_observation candidate[16];
    struct stats_comparison comparison;
    size_t n_baseline = observe(before, 0, 100, baseline);
    size_t n_candidate = observe(after, seed, delay_ns, candidate);

    stats_compare_runs(baseline, n_baseline, candidate, n_candidate, &comparison);
    return comparison;
}

static void bad_outcomes_come_first(void **state)
{
    (void)state;
    assert_true(run_rank(0.1, 900, 0.2, 1) < 0);
    assert_true(run_rank(0.1, 900, 0.1, 1) > 0);
    assert_true(run_rank(0.1, 900, 0.1, STATS_UNKNOWN) < 0);
}

static void runs_are_paired_by_seed(void **state)
{
    struct stats_comparison shifted = compare("..ffff", "ff..ww", 2, 100);

    (void)state;
    assert_true(shifted.is_paired);
    assert_u64(shifted.pairs, 4);
    assert_u64(shifted.bad.n_before, 4);
    assert_u64(shifted.bad.removed, 2);
    assert_u64(shifted.bad.added, 0);
    assert_u64(shifted.wrong.after, 0);
}

static void independent_runs_get_welchs_interval(void **state)
{
    struct stats_comparison independent = compare("ffffffff", "....", 100, 200);
    const struct stats_difference *delay = &independent.costs[RUN_COST_EFFECTIVE_DELAY];

    (void)state;
    assert_false(independent.is_paired);
    assert_u64(independent.bad.n_before, 8);
    assert_u64(independent.bad.n_after, 4);
    assert_true(independent.bad.share.clear && independent.bad.share.mean < 0);
    // Pairs by index would all differ by exactly 100, which leaves an interval without width.
    assert_true(delay->interval.low < 99.5 && delay->interval.high > 100.5 && delay->clear);
}

static void a_job_counts_in_proportion_to_its_duration(void **state)
{
    struct run_observation runs[4][2];
    struct stats_cell cells[4];
    struct stats_comparison comparison;

    (void)state;
    cells[0] = (struct stats_cell){runs[0], observe("..", 0, 100, runs[0])};
    cells[1] = (struct stats_cell){runs[1], observe("..", 0, 100, runs[1])};
    cells[2] = (struct stats_cell){runs[2], observe("ff", 0, 500, runs[2])};
    cells[3] = (struct stats_cell){runs[3], observe("..", 0, 100, runs[3])};
    for (size_t seed = 0; seed < 2; seed++) {
        runs[0][seed].costs[RUN_COST_FAULTLESS] = 1000;
        runs[1][seed].costs[RUN_COST_FAULTLESS] = 3000;
    }
    stats_compare_jobs(cells, cells + 2, 2, &comparison);
    assert_true(fabs(comparison.costs[RUN_COST_EFFECTIVE_DELAY].mean - 100) < 1e-9);
    assert_true(fabs(comparison.bad.share.mean - 0.25) < 1e-9);
    assert_u64(comparison.bad.added, 2);
}

static void a_filter_must_select_both_runs_of_a_pair(void **state)
{
    struct run_observation before[4];
    struct run_observation after[4];
    const enum run_cost cost = RUN_COST_EFFECTIVE_DELAY;
    const size_t n = observe("h...", 0, 100, before);

    (void)state;
    assert_u64(observe(".h.f", 0, 150, after), n);
    assert_u64(stats_summarize_cost(after, n, cost, RUN_NOT_HUNG).n, 3);
    const struct run_spread pairs = stats_summarize_pairs(before, n, after, n, cost, RUN_NOT_HUNG);
    assert_u64(pairs.n, 2);
    assert_int_equal(pairs.max, 50);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(effective_delay_follows_the_outcome),
        cmocka_unit_test(clear_needs_size_and_confidence),
        cmocka_unit_test(bad_outcomes_come_first),
        cmocka_unit_test(runs_are_paired_by_seed),
        cmocka_unit_test(independent_runs_get_welchs_interval),
        cmocka_unit_test(a_job_counts_in_proportion_to_its_duration),
        cmocka_unit_test(a_filter_must_select_both_runs_of_a_pair),
    };

    return check_main(argc, argv, "compare", tests);
}
