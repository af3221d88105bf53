// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns off one hardened policy at a time in librecoup, while the checks assume that it is on. A
// generated or bundled scenario must then fail. The test links with --wrap=recoup_create.
#include "check.h"

#include <stdio.h>
#include <string.h>

#include "loader/scenario.h"
#include "models/run.h"
#include "tools/fuzz/generate.h"

#define SEED 86
#define RUNS_MAX 1500

int __real_recoup_create(const struct recoup_config *config, struct recoup_job **job);
int __wrap_recoup_create(const struct recoup_config *config, struct recoup_job **job);

static enum recoup_policy disabled = RECOUP_POLICY_COUNT;

int __wrap_recoup_create(const struct recoup_config *config, struct recoup_job **job)
{
    struct recoup_config changed = *config;
    struct recoup_options options = *config->options;

    if (disabled != RECOUP_POLICY_COUNT) {
        options.policy[disabled] = recoup_policy_info(disabled)->flink;
    }
    changed.options = &options;
    return __real_recoup_create(&changed, job);
}

struct outcome {
    bool is_violated; // the invariant in question, without a known issue
    uint64_t bytes;
};

static struct outcome run_without(const struct scenario *scenario, enum recoup_policy policy,
                                  const char *invariant)
{
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_ON};
    struct model_result result = {0};
    struct sim_arena arena;

    disabled = policy;
    sim_arena_init(&arena, 0);
    assert_int_equal(model_run_pair(&scenario->config, &options, &arena, &result, NULL), 0);
    struct outcome outcome = {.bytes = result.io.bytes};
    for (uint32_t i = 0; i < result.n_findings; i++) {
        outcome.is_violated |= result.findings[i].hazard == NULL &&
                               strcmp(result.findings[i].invariant, invariant) == 0;
    }
    model_result_release(&result);
    sim_arena_release(&arena);
    return outcome;
}

static const struct guard {
    enum recoup_policy policy;
    const char *invariant; // "": the policy is about a cost, so the bytes must change
    const char *scenario;  // in scenarios/library/; NULL: generated ones
} guards[] = {
    {RECOUP_POLICY_ON_ERROR, "S17", NULL},
    {RECOUP_POLICY_SYNC, "S17", NULL},
    {RECOUP_POLICY_ROLL, "S17", NULL},
    {RECOUP_POLICY_BOUNDARY, "S17", NULL},
    {RECOUP_POLICY_CHECKSUM, "S6", NULL},
    {RECOUP_POLICY_FRAMING, "S6", NULL},
    {RECOUP_POLICY_COMPACTION, "", "compaction"},
    {RECOUP_POLICY_FENCING, "S15", NULL},
    {RECOUP_POLICY_RESET_EARLY, "S10", NULL},
    {RECOUP_POLICY_SNAPSHOT_TIMEOUT, "S17", NULL},
    {RECOUP_POLICY_SNAPSHOT_FAILURE, "S11", NULL},
    {RECOUP_POLICY_HOLES, "S7", "unsynced-files"},
    {RECOUP_POLICY_ON_DAMAGE, "S14", NULL},
    {RECOUP_POLICY_ON_GAP, "S3", "unsynced-files"},
    {RECOUP_POLICY_EMPTY, "S3", NULL},
    {RECOUP_POLICY_ORDER, "S3", "snapshot-of-reset-subtask"},
    {RECOUP_POLICY_GRAPH_CHECK, "R14", NULL},
    {RECOUP_POLICY_LOG_RESETS, "R2", NULL},
    {RECOUP_POLICY_TRIM, "S3", NULL},
    {RECOUP_POLICY_LIVENESS_CHECKS, "L4", NULL},
    {RECOUP_POLICY_CLOSURE, "T2", "coordinator-restart"},
    {RECOUP_POLICY_LATE_REPORT, "W3", NULL},
    {RECOUP_POLICY_LATE_WORKER, "W4", NULL},
    {RECOUP_POLICY_WAIT, "R5", NULL},
    {RECOUP_POLICY_OPTIONAL, "W3", NULL},
    {RECOUP_POLICY_RELEASE_AFTER, "W9", NULL},
    {RECOUP_POLICY_RELEASE_RECOVERED, "W4", NULL},
};

// Releases the scenario.
static bool notices(const struct guard *guard, struct scenario *scenario)
{
    struct outcome off = run_without(scenario, guard->policy, guard->invariant);
    struct outcome on = run_without(scenario, RECOUP_POLICY_COUNT, guard->invariant);

    scenario_release(scenario);
    assert_false(on.is_violated);
    return guard->invariant[0] != '\0' ? off.is_violated : off.bytes != on.bytes;
}

static bool is_guarded(const struct guard *guard)
{
    struct scenario scenario;

    if (guard->scenario != NULL) {
        char path[4096];

        (void)snprintf(path, sizeof(path), "%s/scenarios/library/%s.yaml", RECOUP_SOURCE_DIR,
                       guard->scenario);
        assert_int_equal(scenario_load(&scenario, path, NULL), 0);
        return notices(guard, &scenario);
    }
    for (uint32_t run = 0; run < RUNS_MAX; run++) {
        struct util_text text = {0};
        struct fuzz_draw draw;

        fuzz_draw_scenario(SEED, run, "hardened", &draw, &text);
        assert_int_equal(scenario_parse(&scenario, "fuzz.yaml", text.data, text.size, NULL), 0);
        bool is_noticed = notices(guard, &scenario);
        util_text_release(&text);
        if (is_noticed) {
            return true;
        }
    }
    return false;
}

static void every_policy_is_guarded(void **state)
{
    (void)state;
    for (uint32_t policy = 0, row = 0; policy < RECOUP_POLICY_COUNT; policy++) {
        const struct recoup_policy_info *info = recoup_policy_info((enum recoup_policy)policy);

        if (info->flink == info->hardened) {
            continue;
        }
        if (row == sizeof(guards) / sizeof(guards[0]) || guards[row].policy != policy ||
            !is_guarded(&guards[row++])) {
            fail_msg("nothing notices that %s is off", info->key);
        }
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_policy_is_guarded),
    };

    return check_main(argc, argv, "policies_off", tests);
}
