// SPDX-License-Identifier: GPL-3.0-or-later
//
// The test of a change, on runs that are written down. Nothing is simulated.
#include "check.h"

#include "experiment/rating.h"

#define RUNS 200u
#define MINUTE_NS INT64_C(60000000000)

struct sample {
    struct run_observation runs[RUNS];
};

static struct sample before, after;

// Every run finishes with the right rows, and its delay depends a little on its seed.
static void fill(struct sample *sample, int64_t delay_ns, uint64_t first_seed)
{
    for (uint32_t i = 0; i < RUNS; i++) {
        struct run_observation *run = &sample->runs[i];

        *run = (struct run_observation){.seed = first_seed + i, .has_failover = true};
        run->has_cost[RUN_COST_EFFECTIVE_DELAY] = run->has_cost[RUN_COST_FAULTLESS] = true;
        run->costs[RUN_COST_EFFECTIVE_DELAY] = delay_ns + delay_ns / 100 * (i % 7);
        run->costs[RUN_COST_FAULTLESS] = 60 * MINUTE_NS;
    }
}

static void spoil(struct sample *sample, uint32_t first, uint32_t n, enum model_outcome outcome)
{
    for (struct run_observation *run = sample->runs + first; run < sample->runs + first + n;
         run++) {
        run->outcome = outcome;
        run->has_wrong_output = outcome == MODEL_OUTCOME_WRONG_OUTPUT;
        run->cause = MODEL_ROOT_SINK_TWICE;
    }
}

static void begin(int64_t before_ns, int64_t after_ns)
{
    fill(&before, before_ns, 0);
    fill(&after, after_ns, 0);
}

static struct rating rate_with(struct rating_terms terms, bool replays_history)
{
    return rating_of_change(&(struct rating_cell){before.runs, RUNS, replays_history},
                            &(struct rating_cell){after.runs, RUNS, replays_history}, 1, terms);
}

static struct rating rate(void)
{
    return rate_with((struct rating_terms){0}, false);
}

static void seven_added_runs_are_clear_and_six_are_not(void **state)
{
    (void)state;
    for (enum rating_measure m = RATING_FAILED; m <= RATING_WRONG; m++) {
        const enum model_outcome outcome =
            m == RATING_FAILED ? MODEL_OUTCOME_HUNG : MODEL_OUTCOME_WRONG_OUTPUT;

        begin(MINUTE_NS, MINUTE_NS);
        assert_int_equal(rate().of[m].state, CLAIM_SAME);
        spoil(&after, 0, 6, outcome);
        assert_int_equal(rate().of[m].state, CLAIM_UNCLEAR);
        spoil(&after, 0, 7, outcome);
        assert_int_equal(rate().of[m].state, CLAIM_WORSE);
        spoil(&before, 0, 14, outcome);
        assert_int_equal(rate().of[m].state, CLAIM_BETTER);
    }
}

static void over_five_points_more_wrong_output_need_no_test(void **state)
{
    (void)state;
    begin(MINUTE_NS, MINUTE_NS);
    spoil(&before, 0, 60, MODEL_OUTCOME_WRONG_OUTPUT);
    spoil(&after, 100, 70, MODEL_OUTCOME_WRONG_OUTPUT);
    assert_int_equal(rate().of[RATING_WRONG].state, CLAIM_UNCLEAR);
    spoil(&after, 100, 71, MODEL_OUTCOME_WRONG_OUTPUT);
    assert_int_equal(rate().of[RATING_WRONG].state, CLAIM_WORSE);
}

static void an_unclear_rise_is_in_doubt_if_it_may_be_over_five_points(void **state)
{
    (void)state;
    begin(MINUTE_NS, MINUTE_NS);
    spoil(&after, 0, 4, MODEL_OUTCOME_WRONG_OUTPUT);
    assert_false(rate().of[RATING_WRONG].may_rise_far);
    spoil(&after, 0, 5, MODEL_OUTCOME_WRONG_OUTPUT);
    assert_true(rate().of[RATING_WRONG].may_rise_far);
    // If many runs change in both directions, the smallest rise is in doubt.
    spoil(&before, 100, 20, MODEL_OUTCOME_WRONG_OUTPUT);
    spoil(&after, 0, 20, MODEL_OUTCOME_WRONG_OUTPUT);
    assert_false(rate().of[RATING_WRONG].may_rise_far);
    spoil(&after, 0, 21, MODEL_OUTCOME_WRONG_OUTPUT);
    assert_true(rate().of[RATING_WRONG].may_rise_far);
}

static void a_history_counts_the_runs_that_meet_a_failure(void **state)
{
    (void)state;
    begin(MINUTE_NS, MINUTE_NS);
    for (uint32_t i = 20; i < RUNS; i++) {
        before.runs[i].has_failover = after.runs[i].has_failover = false;
    }
    spoil(&after, 0, 2, MODEL_OUTCOME_WRONG_OUTPUT);
    assert_int_equal(rate().of[RATING_WRONG].state, CLAIM_UNCLEAR);
    assert_int_equal(rate_with((struct rating_terms){0}, true).of[RATING_WRONG].state, CLAIM_WORSE);
}

static void outcomes_come_before_costs(void **state)
{
    (void)state;
    begin(MINUTE_NS, 2 * MINUTE_NS);
    struct rating rating = rate();

    assert_true(rating_only_costs(&rating));
    assert_int_equal(rating.deciding, RATING_DELAY);
    spoil(&before, 0, 50, MODEL_OUTCOME_FAILED);
    assert_int_equal(rate().overall, CLAIM_BETTER);
    // Wrong output is never a rescue, unless it is accepted.
    spoil(&after, 0, 20, MODEL_OUTCOME_WRONG_OUTPUT);
    assert_int_equal(rate().overall, CLAIM_WORSE);
    rating =
        rate_with((struct rating_terms){.accepted_causes = rating_with_duplicates(0, true)}, false);
    assert_int_equal(rating.overall, CLAIM_BETTER);
}

static void a_few_seconds_of_an_hour_are_the_same(void **state)
{
    (void)state;
    begin(MINUTE_NS / 60, MINUTE_NS / 20);
    assert_int_equal(rate().overall, CLAIM_SAME);
    begin(MINUTE_NS / 10, MINUTE_NS / 60);
    assert_int_equal(rate().overall, CLAIM_BETTER);
}

static void a_faster_job_may_have_a_longer_delay(void **state)
{
    (void)state;
    begin(MINUTE_NS, 2 * MINUTE_NS);
    for (uint32_t i = 0; i < RUNS; i++) {
        before.runs[i].has_cost[RUN_COST_MAKESPAN] = after.runs[i].has_cost[RUN_COST_MAKESPAN] =
            true;
        before.runs[i].costs[RUN_COST_MAKESPAN] = 60 * MINUTE_NS + i;
        after.runs[i].costs[RUN_COST_MAKESPAN] = 40 * MINUTE_NS;
    }
    assert_int_equal(rate().overall, CLAIM_WORSE);
    assert_int_equal(rate_with((struct rating_terms){.compares_durations = true}, false).overall,
                     CLAIM_BETTER);
}

static void runs_without_common_seeds_are_compared_by_their_counts(void **state)
{
    (void)state;
    fill(&before, MINUTE_NS, 0);
    fill(&after, MINUTE_NS, RUNS);
    spoil(&before, 0, 50, MODEL_OUTCOME_FAILED);
    spoil(&after, 0, 60, MODEL_OUTCOME_FAILED);
    assert_int_equal(rate().of[RATING_FAILED].state, CLAIM_UNCLEAR);
    spoil(&after, 0, 80, MODEL_OUTCOME_FAILED);
    assert_int_equal(rate().of[RATING_FAILED].state, CLAIM_WORSE);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(seven_added_runs_are_clear_and_six_are_not),
        cmocka_unit_test(over_five_points_more_wrong_output_need_no_test),
        cmocka_unit_test(an_unclear_rise_is_in_doubt_if_it_may_be_over_five_points),
        cmocka_unit_test(a_history_counts_the_runs_that_meet_a_failure),
        cmocka_unit_test(outcomes_come_before_costs),
        cmocka_unit_test(a_few_seconds_of_an_hour_are_the_same),
        cmocka_unit_test(a_faster_job_may_have_a_longer_delay),
        cmocka_unit_test(runs_without_common_seeds_are_compared_by_their_counts),
    };

    return check_main(argc, argv, "rating", tests);
}
