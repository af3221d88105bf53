// SPDX-License-Identifier: GPL-3.0-or-later
//
// The generator of `recoup fuzz` draws valid scenarios with every kind of fault.
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "loader/options.h"
#include "loader/scenario.h"
#include "models/run.h"
#include "tools/fuzz/generate.h"

#define RUNS 300u
#define HARDENED_RUNS 1000u

// A new key of `faults` fails this test until the generator draws it.
static void assert_every_key_is_drawn(const char *faults)
{
    for (uint32_t i = 0; i < scenario_options_count(); i++) {
        const struct scenario_option *row = scenario_options_at(i);
        char first[64];
        char later[64];
        // A name has no effect.
        if (row->section != SCENARIO_SECTION_FAULT || strcmp(row->key, "name") == 0) {
            continue;
        }
        (void)snprintf(first, sizeof(first), "{%s: ", row->key);
        (void)snprintf(later, sizeof(later), " %s: ", row->key);
        if (strstr(faults, first) == NULL && strstr(faults, later) == NULL) {
            fail_msg("no fault has the key '%s'", row->key);
        }
    }
}

static void every_kind_is_drawn(void **state)
{
    struct util_text faults = {0};
    bool is_drawn[FUZZ_KINDS] = {false};
    uint32_t triggers = 0;
    (void)state;
    for (uint32_t run = 0; run < RUNS; run++) {
        struct util_text text = {0};
        struct scenario scenario;
        struct fuzz_draw draw;
        fuzz_draw_scenario(1, run, "flink-1.20", &draw, &text);
        assert_int_equal(scenario_parse(&scenario, "a.yaml", text.data, text.size, NULL), 0);
        assert_int_equal(scenario.config.n_faults, draw.n_faults);
        for (uint32_t i = 0; i < draw.n_faults; i++) {
            const struct model_fault *fault = &scenario.config.faults[i];
            assert_int_equal(fault->kind, fuzz_kind_at(draw.kinds[i])->kind);
            assert_true(fault->count > 0); // the faults stop
            triggers |= 1u << fault->trigger;
            is_drawn[draw.kinds[i]] = true;
        }
        util_text_add(&faults, strstr(util_text_string(&text), "faults:"));
        scenario_release(&scenario);
        util_text_release(&text);
    }
    for (uint32_t k = 0; k < FUZZ_KINDS; k++) {
        if (!is_drawn[k]) {
            fail_msg("'%s' is never drawn", fuzz_kind_at(k)->name);
        }
    }
    assert_int_equal(triggers, (2u << MODEL_TRIGGER_ON) - 1);
    assert_every_key_is_drawn(util_text_string(&faults));
    util_text_release(&faults);
}

enum situation {
    ONLY_CRASHES,
    SLOW_SNAPSHOTS,
    FAILING_SNAPSHOTS,
    POINTWISE_WITHOUT_SNAPSHOT,
    STORAGE_DOWN_AT_START,
    SITUATION_COUNT
};

static bool has_only_crashes(const struct fuzz_draw *draw)
{
    for (uint32_t i = 0; i < draw->n_faults; i++) {
        if (strcmp(fuzz_kind_at(draw->kinds[i])->name, "kill master") != 0) {
            return false;
        }
    }
    return true;
}

static bool has_pointwise_without_snapshot(const struct model_config *config)
{
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        if (stage->n_inputs > 0 && stage->inputs[0].exchange == RECOUP_POINTWISE &&
            stage->coordinator.present && !stage->coordinator.batch_snapshot) {
            return true;
        }
    }
    return false;
}

static bool starts_without_storage(const struct model_config *config, const struct fuzz_draw *draw,
                                   const struct model_result *result)
{
    for (uint32_t i = 0; result->n_failovers > 0 && i < result->n_fired; i++) {
        const struct model_failover *failover = &result->failovers[0];
        const struct model_fired *fired = &result->fired[i];
        const char *kind = fuzz_kind_at(draw->kinds[fired->fault])->name;
        bool is_outage = strcmp(kind, "fail storage") == 0 || strcmp(kind, "freeze storage") == 0;
        int64_t start_ns = failover->at_ns + failover->phase_ns[MODEL_PHASE_DETECT] +
                           failover->phase_ns[MODEL_PHASE_ELECT];
        if (is_outage && fired->fired && fired->at_ns <= start_ns &&
            start_ns < fired->at_ns + config->faults[fired->fault].lasts_ns) {
            return true;
        }
    }
    return false;
}

static void count_situations(const struct model_config *config, const struct fuzz_draw *draw,
                             uint32_t *counts)
{
    if (has_only_crashes(draw)) {
        counts[ONLY_CRASHES]++;
        counts[SLOW_SNAPSHOTS] +=
            config->engine.snapshot_time.kind == SIM_LAW_CONSTANT &&
            config->engine.snapshot_time.a > config->options.policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT];
        counts[FAILING_SNAPSHOTS] += config->engine.snapshot_failures_nano > 0;
        counts[POINTWISE_WITHOUT_SNAPSHOT] += has_pointwise_without_snapshot(config);
        return;
    }
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_OFF};
    struct model_result result = {0};
    struct sim_arena arena;
    sim_arena_init(&arena, UINT64_C(1) << 30);
    assert_int_equal(model_run_pair(config, &options, &arena, &result, NULL), 0);
    counts[STORAGE_DOWN_AT_START] += starts_without_storage(config, draw, &result);
    model_result_release(&result);
    sim_arena_release(&arena);
}

// The checks of kept work apply only in these situations.
static void each_situation_is_in_two_percent_of_hardened_runs(void **state)
{
    uint32_t counts[SITUATION_COUNT] = {0};
    (void)state;
    for (uint32_t run = 0; run < HARDENED_RUNS; run++) {
        struct util_text text = {0};
        struct scenario scenario;
        struct fuzz_draw draw;
        fuzz_draw_scenario(1, run, "hardened", &draw, &text);
        assert_int_equal(scenario_parse(&scenario, "a.yaml", text.data, text.size, NULL), 0);
        count_situations(&scenario.config, &draw, counts);
        scenario_release(&scenario);
        util_text_release(&text);
    }
    for (int i = 0; i < SITUATION_COUNT; i++) {
        print_message("situation %d: %u of %u runs\n", i, counts[i], HARDENED_RUNS);
        assert_true(counts[i] >= HARDENED_RUNS / 50);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_kind_is_drawn),
        cmocka_unit_test(each_situation_is_in_two_percent_of_hardened_runs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
