// SPDX-License-Identifier: GPL-3.0-or-later
//
// Against published tables, against values computed by hand, and by what may be asked of nothing,
// of one run, of runs that are all equal and of runs as long as 64 bits allow.
#include "check.h"

#include <math.h>

#include "experiment/statistics/statistics.h"
#include "sim/random.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

// Student's sleep data (Biometrika 6, 1908) in tenths of an hour; R's t.test prints the paired
// interval as 0.7001142 to 2.4598858.
static const int64_t sleep_1[] = {7, -16, -2, -12, -1, 34, 37, 8, 0, 20};
static const int64_t sleep_2[] = {19, 8, 11, 1, -1, 44, 55, 16, 46, 34};

static void moments_of(const int64_t *values, size_t n, struct stats_moments *moments)
{
    struct stats_sample sample;

    stats_sample_init(&sample, values, n);
    stats_sample_moments(&sample, moments);
    stats_sample_release(&sample);
}

static void moments_are_those_of_the_textbook(void **state)
{
    static const int64_t values[] = {2, 4, 4, 4, 5, 5, 7, 9};
    struct stats_moments moments;

    (void)state;
    moments_of(values, COUNT(values), &moments);
    assert_near(moments.mean, 5.0, 1e-12);
    assert_near(moments.sd, sqrt(32.0 / 7.0), 1e-12);
    assert_near(moments.skewness, (42.0 / 8.0) / pow(32.0 / 7.0, 1.5), 1e-12);
}

static void few_or_equal_values_have_no_spread_that_is_made_up(void **state)
{
    static const int64_t one[] = {42};
    static const int64_t equal[] = {7, 7, 7, 7};
    struct stats_moments moments;
    struct stats_sample sample;
    struct stats_interval interval;

    (void)state;
    moments_of(one, 0, &moments);
    assert_true(isnan(moments.mean) && isnan(moments.sd));
    moments_of(one, 1, &moments);
    assert_near(moments.mean, 42.0, 0.0);
    assert_true(isnan(moments.sd) && isnan(moments.skewness));
    stats_sample_init(&sample, one, 1);
    stats_sample_mean_interval(&sample, 0.95, &interval);
    assert_true(isnan(interval.low) && isnan(interval.high));
    stats_sample_release(&sample);
    stats_sample_init(&sample, equal, COUNT(equal));
    stats_sample_mean_interval(&sample, 0.95, &interval);
    assert_near(interval.low, 7.0, 0.0);
    assert_near(interval.high, 7.0, 0.0);
    stats_sample_moments(&sample, &moments);
    assert_near(moments.skewness, 0.0, 0.0);
    stats_sample_release(&sample);
}

// As doubles these would all be one number: they differ below the last bit.
static void small_differences_of_huge_values_are_kept(void **state)
{
    static const int64_t huge[] = {INT64_C(4000000000000000001), INT64_C(4000000000000000003),
                                   INT64_C(4000000000000000005)};
    static const int64_t extreme[] = {INT64_MIN, INT64_MAX};
    struct stats_moments moments;

    (void)state;
    moments_of(huge, COUNT(huge), &moments);
    assert_near(moments.mean, 4e18, 1024.0);
    assert_near(moments.sd, 2.0, 1e-12);
    moments_of(extreme, COUNT(extreme), &moments);
    assert_near(moments.mean, 0.0, 1024.0);
    assert_near(moments.sd / 1.3043817825332783e19, 1.0, 1e-9);
}

static void the_t_interval_is_that_of_students_paper(void **state)
{
    struct stats_sample differences;
    struct stats_interval interval;

    (void)state;
    stats_differences_init(&differences, sleep_2, sleep_1, COUNT(sleep_1));
    stats_sample_mean_interval(&differences, 0.95, &interval);
    assert_near(interval.low, 7.001142, 1e-6);
    assert_near(interval.high, 24.598858, 1e-6);
    stats_sample_release(&differences);
}

// R's t.test of the sleep data as two groups: t = 1.8608, df = 17.776, -0.2054832 to 3.3654832.
static void without_pairs_it_is_welchs_interval(void **state)
{
    struct stats_sample a;
    struct stats_sample b;
    struct stats_interval interval;
    double difference;

    (void)state;
    stats_sample_init(&a, sleep_2, COUNT(sleep_2));
    stats_sample_init(&b, sleep_1, COUNT(sleep_1));
    stats_difference_interval(&a, &b, 0.95, &difference, &interval);
    assert_near(difference, 15.8, 1e-9);
    assert_near(interval.low, -2.054832, 1e-5);
    assert_near(interval.high, 33.654832, 1e-5);
    stats_sample_release(&b);
    stats_sample_init(&b, sleep_1, 1);
    stats_difference_interval(&a, &b, 0.95, &difference, &interval);
    assert_true(isnan(interval.low));
    stats_sample_release(&a);
    stats_sample_release(&b);
}

static void a_difference_beyond_64_bits_is_cut(void **state)
{
    static const int64_t a[] = {INT64_MAX, INT64_MIN};
    static const int64_t b[] = {-1, 1};
    struct stats_sample differences;

    (void)state;
    stats_differences_init(&differences, a, b, COUNT(a));
    assert_i64(differences.max, INT64_MAX);
    assert_i64(differences.min, INT64_MIN);
    stats_sample_release(&differences);
}

static void ascending(int64_t *values, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        values[i] = (int64_t)i + 1; // so that the value is the rank
    }
}

static void assert_ranks(size_t n, double share, double low, double high)
{
    int64_t values[512];
    struct stats_sample sample;
    struct stats_interval interval;

    ascending(values, n);
    stats_sample_init(&sample, values, n);
    stats_sample_quantile_interval(&sample, share, 0.95, &interval);
    if (isinf(low)) {
        assert_true(isinf(interval.low) && interval.low < 0.0);
    } else {
        assert_near(interval.low, low, 0.0);
    }
    if (isinf(high)) {
        assert_true(isinf(interval.high) && interval.high > 0.0);
    } else {
        assert_near(interval.high, high, 0.0);
    }
    stats_sample_release(&sample);
}

// Ranks for the median as in every table of the sign test; the others from exact binomial sums.
static void quantile_intervals_take_the_ranks_of_the_tables(void **state)
{
    (void)state;
    assert_ranks(5, 0.5, -HUGE_VAL, HUGE_VAL);
    assert_ranks(6, 0.5, 1, 6);
    assert_ranks(10, 0.5, 2, 9);
    assert_ranks(20, 0.5, 6, 15);
    assert_ranks(71, 0.95, 63, HUGE_VAL);
    assert_ranks(72, 0.95, 64, 72);
    assert_ranks(100, 0.95, 90, 100);
    assert_ranks(200, 0.95, 184, 197);
    assert_u64(stats_quantile_runs_needed(0.5, 0.95), 6);
    assert_u64(stats_quantile_runs_needed(0.95, 0.95), 72);
    assert_u64(stats_quantile_runs_needed(0.05, 0.95), 72);
    assert_u64(stats_quantile_runs_needed(0.99, 0.95), 368);
}

static void quantiles_lie_between_order_statistics(void **state)
{
    static const int64_t values[] = {40, 10, 30, 20};
    struct stats_sample sample;

    (void)state;
    stats_sample_init(&sample, values, COUNT(values));
    assert_near(stats_sample_quantile(&sample, 0.0), 10.0, 0.0);
    assert_near(stats_sample_quantile(&sample, 0.5), 25.0, 1e-12);
    assert_near(stats_sample_quantile(&sample, 0.95), 38.5, 1e-12);
    assert_near(stats_sample_quantile(&sample, 1.0), 40.0, 0.0);
    stats_sample_release(&sample);
    stats_sample_init(&sample, values, 0);
    assert_true(isnan(stats_sample_quantile(&sample, 0.5)));
    stats_sample_release(&sample);
    stats_sample_init(&sample, values, 1);
    assert_near(stats_sample_quantile(&sample, 0.99), 40.0, 0.0);
    stats_sample_release(&sample);
}

#define WORLDS 4000u
#define RUNS 20u

// Of 4,000 samples of 20 exponential values each, the intervals of the median cover it as often as
// the binomial law says: 95.9 %; those of the mean, whose law is skewed, less often than 95 %, as
// documented, but not below 90 %.
static void intervals_cover_as_often_as_they_say(void **state)
{
    struct sim_arena arena;
    struct sim_random random;
    uint32_t median = 0;
    uint32_t mean = 0;

    (void)state;
    sim_arena_init(&arena, 0);
    assert_int_equal(sim_random_init(&random, &arena, 4), 0);
    for (uint32_t world = 0; world < WORLDS; world++) {
        int64_t values[RUNS];
        struct stats_sample sample;
        struct stats_interval interval;

        for (uint32_t i = 0; i < RUNS; i++) {
            uint64_t draw;

            sim_random_draw(&random, 0, world, i, &draw);
            values[i] = (int64_t)(-1e12 * log(((double)(draw >> 12) + 0.5) * 0x1p-52));
        }
        stats_sample_init(&sample, values, RUNS);
        stats_sample_quantile_interval(&sample, 0.5, 0.95, &interval);
        median += interval.low <= 1e12 * log(2.0) && 1e12 * log(2.0) <= interval.high;
        stats_sample_mean_interval(&sample, 0.95, &interval);
        mean += interval.low <= 1e12 && 1e12 <= interval.high;
        stats_sample_release(&sample);
    }
    sim_arena_release(&arena);
    assert_near((double)median / WORLDS, 0.9586, 0.010);
    assert_near((double)mean / WORLDS, 0.92, 0.015);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(moments_are_those_of_the_textbook),
        cmocka_unit_test(few_or_equal_values_have_no_spread_that_is_made_up),
        cmocka_unit_test(small_differences_of_huge_values_are_kept),
        cmocka_unit_test(the_t_interval_is_that_of_students_paper),
        cmocka_unit_test(without_pairs_it_is_welchs_interval),
        cmocka_unit_test(a_difference_beyond_64_bits_is_cut),
        cmocka_unit_test(quantile_intervals_take_the_ranks_of_the_tables),
        cmocka_unit_test(quantiles_lie_between_order_statistics),
        cmocka_unit_test(intervals_cover_as_often_as_they_say),
    };

    return check_main(argc, argv, "statistics", tests);
}
