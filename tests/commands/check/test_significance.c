// SPDX-License-Identifier: GPL-3.0-or-later
//
// The corrected significance levels of `recoup check`.
#include "check.h"

#include <gsl/gsl_randist.h>

#include "commands/check/significance.h"

#define TYPES 7u

static bool raises_alarm(const struct stats_comparison types[TYPES])
{
    const struct stats_comparison *comparisons[TYPES];
    bool alarm = false;
    for (uint32_t i = 0; i < TYPES; i++) {
        comparisons[i] = &types[i];
    }
    struct check_levels levels = check_levels_correct(comparisons, TYPES, 0);
    for (uint32_t i = 0; i < TYPES; i++) {
        alarm = alarm || check_levels_confirm_rise(&levels, &types[i].bad) ||
                check_levels_confirm_rise(&levels, &types[i].hung) ||
                check_levels_confirm_rise(&levels, &types[i].wrong);
    }
    return alarm;
}

static void unchanged_failure_types_cost_no_power(void **state)
{
    struct stats_comparison types[TYPES] = {{.bad = {.added = 6}}};
    (void)state;
    assert_false(raises_alarm(types));
    types[0].bad.added = 7;
    assert_true(raises_alarm(types));
    types[1].bad = (struct stats_shift){.added = 20, .removed = 20};
    assert_false(raises_alarm(types));
    for (uint32_t i = 0; i < TYPES; i++) {
        types[i].bad = types[i].hung = types[i].wrong = types[1].bad;
    }
    types[0] = (struct stats_comparison){.bad = {.added = 10}};
    assert_true(raises_alarm(types));
}

// The worst case: all outcomes of all types change at random, and independently of each other.
static void chance_raises_at_most_one_alarm_in_a_hundred(void **state)
{
    gsl_rng *random = gsl_rng_alloc(gsl_rng_mt19937);
    uint32_t alarms = 0;
    (void)state;
    assert_non_null(random);
    for (uint32_t trial = 0; trial < 5000; trial++) {
        struct stats_comparison types[TYPES] = {{0}};
        for (uint32_t i = 0; i < 3 * TYPES; i++) {
            struct stats_comparison *type = &types[i / 3];
            struct stats_shift *shifts[] = {&type->bad, &type->hung, &type->wrong};
            shifts[i % 3]->added = gsl_ran_poisson(random, 30);
            shifts[i % 3]->removed = gsl_ran_poisson(random, 30);
        }
        alarms += raises_alarm(types);
    }
    gsl_rng_free(random);
    assert_in_range(alarms, 1, 50);
}

static void more_costs_widen_the_interval(void **state)
{
    const struct stats_difference cost = {.n = 200, .mean = 10, .interval = {8, 12}};
    const struct check_levels uncorrected = {0};
    const struct check_levels one = check_levels_correct(NULL, 0, 1);
    const struct check_levels many = check_levels_correct(NULL, 0, 17);
    (void)state;
    assert_float_equal(check_levels_lower_limit(&uncorrected, &cost), 8, 1e-6);
    assert_float_equal(check_levels_lower_limit(&one, &cost), 7.05, 0.02);
    assert_float_equal(check_levels_lower_limit(&many, &cost), 6.2, 0.02);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(unchanged_failure_types_cost_no_power),
        cmocka_unit_test(chance_raises_at_most_one_alarm_in_a_hundred),
        cmocka_unit_test(more_costs_widen_the_interval),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
