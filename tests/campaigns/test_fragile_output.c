// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advice shortens a test for the jobs whose output a node drain cannot damage. Generated jobs
// check that claim, with a JobManager that sees its TaskManagers leave and is then killed.
#include "check.h"

#include "campaigns/fuzz/generate.h"
#include "models/outcome.h"
#include "models/run.h"
#include "scenarios/loader/scenario.h"

#define JOBS 300u
#define SEEDS 10u

static void load(uint64_t number, struct scenario *scenario)
{
    struct results_text text = {0};
    struct fuzz_draw draw;
    fuzz_draw_scenario(2, number, "flink-1.20", &draw, &text);
    assert_int_equal(scenario_parse(scenario, "generated.yaml", text.data, text.size,
                                    &(struct scenario_overrides){0}),
                     SCENARIO_OK);
    results_text_release(&text);
}

static void only_fragile_output_is_damaged_by_a_drain(void **state)
{
    const struct model_run_options options = {.invariants = MODEL_INVARIANTS_OFF};
    const struct model_fault drain = {.kind = MODEL_FAULT_TERMINATE,
                                      .grace_ns = 30 * SIM_LAW_NANO,
                                      .drains_node = true,
                                      .node_workers = 1,
                                      .trigger = MODEL_TRIGGER_AT_SHARE,
                                      .law = {.kind = SIM_LAW_UNIFORM, .b = SIM_LAW_NANO}};
    uint32_t finished[2] = {0, 0};
    uint32_t wrong[2] = {0, 0};
    struct sim_arena arena;
    (void)state;
    sim_arena_init(&arena, 0);
    for (uint64_t number = 0; number < JOBS; number++) {
        struct scenario scenario;
        load(number, &scenario);
        struct model_config config = scenario.config;
        const bool is_fragile = model_has_fragile_output(&config);
        config.faults = &drain;
        config.n_faults = 1;
        config.engine = (struct model_engine){0};
        config.master.dies_on_sigterm = true;
        config.master.is_pid_1 = number % 3 > 0;
        for (config.seed = number * SEEDS; config.seed < (number + 1) * SEEDS; config.seed++) {
            struct model_result result = {0};
            assert_int_equal(model_run_pair(&config, &options, &arena, &result, NULL), 0);
            finished[is_fragile] += result.state == MODEL_JOB_FINISHED && result.n_failovers > 0;
            wrong[is_fragile] += model_result_outcome(&result) == MODEL_OUTCOME_WRONG_OUTPUT;
            model_result_release(&result);
        }
        scenario_release(&scenario);
    }
    sim_arena_release(&arena);
    print_message("wrong output in %u of %u recoveries, and in %u of %u of fragile jobs\n",
                  wrong[false], finished[false], wrong[true], finished[true]);
    assert_int_equal(wrong[false], 0);
    assert_in_range(finished[false], JOBS, JOBS * SEEDS);
    assert_in_range(wrong[true], 1, finished[true]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_fragile_output_is_damaged_by_a_drain)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
