// SPDX-License-Identifier: GPL-3.0-or-later
//
// The runs of `recoup explore`, which start from saved state, equal separate runs of the faults
// that it prints.
#include "check.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "models/run.h"
#include "tools/fuzz/explore.h"

#define JOB                                                                                        \
    "version: 1\nname: job\nprofile: %s\nstorage: %s\ncluster: {workers: 2, slots: 1}\n"           \
    "config: {execution.batch.job-recovery.enabled: true,\n"                                       \
    "  execution.batch.job-recovery.snapshot.min-pause: 0 s}\njob:\n  stages:\n"                   \
    "  - {name: a, parallelism: 3, duration: {uniform: {from: 1 s, to: 9 s}}, \n"                  \
    "     source: {batch-snapshot: true}}\n"                                                       \
    "  - {name: b, parallelism: 2, duration: 5 s, inputs: [{from: a}]}\n"

static void load(struct scenario *scenario, const char *text, const char *const *sets, uint32_t n)
{
    struct scenario_overrides overrides = {.sets = sets, .n_sets = n};
    assert_int_equal(scenario_parse(scenario, "job.yaml", text, strlen(text), &overrides), 0);
}

// State is saved by a timed crash, which takes an event number and a draw that a crash at an
// operation does not. That changes the fingerprint, but not the order of events.
static bool is_same(const struct model_result *a, const struct model_result *b, bool is_timed)
{
    return a->state == b->state && a->makespan_ns == b->makespan_ns && a->events == b->events &&
           a->busy_ns == b->busy_ns && a->lost_ns == b->lost_ns && a->outage_ns == b->outage_ns &&
           a->findings_total == b->findings_total && a->fired[0].fired == b->fired[0].fired &&
           a->fired[0].at_ns == b->fired[0].at_ns && memcmp(&a->io, &b->io, sizeof(a->io)) == 0 &&
           (!is_timed || memcmp(a->fingerprint, b->fingerprint, sizeof(a->fingerprint)) == 0);
}

static void assert_same_run(struct explore *explore, const char *text, uint64_t run)
{
    struct util_text faults = {0};
    struct model_run_options options = {0};
    struct model_result saved = {0};
    struct model_result separate = {0};
    struct scenario scenario;
    struct sim_arena arena;
    char stop_at[32];
    explore_faults(explore, run, &faults);
    (void)snprintf(stop_at, sizeof(stop_at), "stop-at=%" PRId64 "h",
                   fuzz_stop_at_hours(explore->duration_ns));
    const char *sets[] = {util_text_string(&faults), stop_at};
    load(&scenario, text, sets, 2);
    sim_arena_init(&arena, 0);
    assert_int_equal(model_run(&scenario.config, &options, &arena, &separate), 0);
    assert_int_equal(explore_simulate(explore, run, &saved), 0);
    if (!is_same(&saved, &separate, explore->points[run / FUZZ_PHASES].nth == 0)) {
        fail_msg("the runs differ with %s", sets[0]);
    }
    model_result_release(&saved);
    model_result_release(&separate);
    sim_arena_release(&arena);
    scenario_release(&scenario);
    util_text_release(&faults);
}

static void assert_same_runs(const char *profile, const char *storage, uint32_t variant)
{
    static const char *const sets[] = {EXPLORE_FAULTS};
    struct scenario scenario;
    struct explore explore = {.scenario = &scenario, .workers = 1};
    char text[1024];
    uint32_t n_saved = 0;
    (void)snprintf(text, sizeof(text), JOB, profile, storage);
    load(&scenario, text, sets, 1);
    assert_int_equal(explore_plan(&explore), EXPLORE_OK);
    assert_true(explore.n_operations > 5);
    for (size_t i = 0; i < explore.n_points; i++) {
        explore.points[i].second_ns[1] = explore.points[i].at_ns + INT64_C(20000000000);
        assert_same_run(&explore, text, i * FUZZ_PHASES + variant);
        n_saved += explore.points[i].nth != 0 && explore.trunk.world != NULL ? 1 : 0;
    }
    assert_true(n_saved > 0);
    explore_release(&explore);
    scenario_release(&scenario);
}

static void saved_state_changes_no_run(void **state)
{
    (void)state;
    assert_same_runs("flink-1.20", "hdfs", 0);
    assert_same_runs("flink-1.20", "ideal", 1);
    assert_same_runs("hardened", "s3", 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(saved_state_changes_no_run)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
