// SPDX-License-Identifier: GPL-3.0-or-later
//
// The effective delay, the meaning of "clearly", and the order of rankings.
#include "check.h"

#include "results/statistics/compare.h"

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
static struct results_difference difference(int64_t from, int64_t to, size_t changed)
{
    int64_t baseline[PAIRS];
    int64_t candidate[PAIRS];
    struct results_difference result;

    for (size_t i = 0; i < PAIRS; i++) {
        baseline[i] = from;
        candidate[i] = i < changed ? to : from;
    }
    assert_true(results_difference_of(baseline, candidate, NULL, PAIRS, &result));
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

static void bad_outcomes_come_first(void **state)
{
    struct results_difference rescues = difference(1, 0, 5);
    struct results_difference breaks_one = difference(0, 1, 1);
    struct results_difference same = difference(0, 0, 0);
    struct results_difference slower = difference(100, 200, PAIRS);
    struct results_difference faster = difference(100, 50, PAIRS);

    (void)state;
    assert_int_equal(results_prefer(&rescues, &slower), RESULTS_CLEARLY_BETTER);
    assert_int_equal(results_prefer(&breaks_one, &faster), RESULTS_NO_CLEAR_DIFFERENCE);
    assert_int_equal(results_prefer(&same, &faster), RESULTS_CLEARLY_BETTER);
    assert_int_equal(results_prefer(&same, &slower), RESULTS_CLEARLY_WORSE);
    assert_true(results_rank(0.1, 900, 0.2, 1) < 0);
    assert_true(results_rank(0.1, 900, 0.1, 1) > 0);
    assert_true(results_rank(0.1, 900, 0.1, RESULTS_UNKNOWN) < 0);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(effective_delay_follows_the_outcome),
        cmocka_unit_test(clear_needs_size_and_confidence),
        cmocka_unit_test(bad_outcomes_come_first),
    };

    return check_main(argc, argv, "results_compare", tests);
}
