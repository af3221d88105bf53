// SPDX-License-Identifier: GPL-3.0-or-later
//
// How much finished work a successor keeps when snapshots are slow, fail or are never answered, and
// when partitions are released.
#include "recovery/job.h"
#include "tests/check.h"
#include "tests/recovery/support_world.h"

enum { SNAPSHOT_BYTES_MAX = 30000 };

// With trim: all, the store waits for late snapshots instead of the job.
static void slow_snapshots_count_when_they_arrive(void **state)
{
    (void)state;
    for (int trim = 0; trim < 2; trim++) {
        struct world *w = world_create();

        w->master.options.policy[RECOUP_POLICY_TRIM] = trim;
        w->snapshot_ns = 100 * SECOND;
        world_start(w);
        world_finish(w, 0, 2 * WIDTH);
        assert_int_equal(recoup_uncovered_finishes(w->master.job), 2 * WIDTH);
        assert_int_equal(w->master.n_released, 0);
        world_pass(w, 102);
        assert_int_equal(recoup_uncovered_finishes(w->master.job), 0);
        assert_int_equal(w->master.n_released, WIDTH);
        assert_int_equal(world_kept_after_crash(w), 2 * WIDTH);
    }
}

static void late_snapshot_counts_after_a_compaction(void **state)
{
    struct world *w = world_create();

    (void)state;
    w->master.options.snapshot_min_pause_ns = 0;
    w->snapshot_bytes = SNAPSHOT_BYTES_MAX;
    world_start(w);
    world_finish(w, 0, WIDTH - 1);
    w->snapshot_ns = 400 * SECOND;
    world_finish(w, WIDTH - 1, 1);
    w->snapshot_ns = RECOUP_NEVER;
    world_pass(w, 302);
    assert_true(w->master.job->repair.boundary_event > 0);
    world_pass(w, 100);
    assert_int_equal(world_kept_after_crash(w), WIDTH);
}

// The late snapshot covers only some of the finishes of stage 1, which a boundary would merge.
static void compaction_waits_for_a_late_snapshot(void **state)
{
    struct world *w = world_create();

    (void)state;
    w->coordinators[0].stage = 1;
    w->master.options.snapshot_min_pause_ns = 0;
    w->snapshot_bytes = SNAPSHOT_BYTES_MAX;
    world_start(w);
    world_finish(w, 0, WIDTH - 1);
    w->snapshot_ns = 40 * SECOND;
    world_finish(w, WIDTH, 3);
    world_finish(w, WIDTH - 1, 1);
    w->snapshot_ns = RECOUP_NEVER;
    world_finish(w, WIDTH + 3, 1);
    world_pass(w, 40);
    assert_int_equal(world_kept_after_crash(w), WIDTH + 3);
}

static void failed_snapshot_is_retried_with_backoff(void **state)
{
    struct world *w = world_create();

    (void)state;
    world_start(w);
    world_finish(w, 0, WIDTH - 1);
    w->failures = 5;
    world_finish(w, WIDTH - 1, 1);
    world_pass(w, 10 + 20 + 40 + 80 + 80 - 3);
    assert_int_equal(w->n_asked[0], 6);
    assert_int_equal(recoup_uncovered_finishes(w->master.job), WIDTH - 1);
    world_pass(w, 4);
    assert_int_equal(w->n_asked[0], 7);
    assert_int_equal(w->n_points, 3); // the shuffle master is asked again only after the pause
    assert_true(recoup_deadline(w->master.job) == RECOUP_NEVER);
    assert_int_equal(world_kept_after_crash(w), WIDTH);
}

static void timer_covers_finishes_except_in_flink(void **state)
{
    (void)state;
    for (int is_flink = 0; is_flink < 2; is_flink++) {
        struct world *w = world_create();

        recoup_options_init(&w->master.options,
                            is_flink ? RECOUP_PROFILE_FLINK_1_20 : RECOUP_PROFILE_HARDENED);
        w->master.options.snapshot_min_pause_ns = INT64_C(180000000000);
        w->master.options.recovery_enabled = true;
        world_start(w);
        world_finish(w, 0, 5);
        world_pass(w, 179);
        assert_int_equal(recoup_uncovered_finishes(w->master.job), 4);
        world_pass(w, 4);
        assert_int_equal(world_kept_after_crash(w), is_flink ? 1 : 5);
    }
}

static void silent_shuffle_master_does_not_throttle(void **state)
{
    (void)state;
    for (int trim = 0; trim < 2; trim++) {
        struct world *w = world_create();

        w->master.options.policy[RECOUP_POLICY_TRIM] = trim;
        w->master.options.snapshot_min_pause_ns = 0;
        w->master.limits.waiting_bytes = 10000;
        w->snapshot_bytes = 1000;
        w->shuffle_ns = RECOUP_NEVER;
        world_start(w);
        world_finish(w, 0, WIDTH);
        world_pass(w, 12);
        assert_false(w->is_throttled);
        assert_int_equal(world_kept_after_crash(w), trim ? WIDTH : 0);
    }
}

static void late_snapshot_of_a_replaced_finish_is_no_point(void **state)
{
    struct world *w = world_create();

    (void)state;
    w->master.options.policy[RECOUP_POLICY_TRIM] = 0;
    world_start(w);
    world_finish(w, 0, 3);
    world_pass(w, 180);
    w->snapshot_ns = 40 * SECOND;
    world_finish(w, 3, 1);
    assert_int_equal(master_fail(&w->master, 0, 3, 1), 0);
    world_finish(w, 3, 1);
    world_pass(w, 60);
    assert_int_equal(world_kept_after_crash(w), 1);
}

// The join keeps its other input too. Both go once the stage is complete.
static void inputs_stay_while_a_stage_would_restart(void **state)
{
    (void)state;
    for (int completes = 0; completes < 2; completes++) {
        struct world *w = world_create();

        w->master.graph.n_stages = w->master.graph.n_edges = STAGES;
        w->coordinators[0] = (struct recoup_coordinator_spec){2, false};
        world_start(w);
        world_finish(w, 0, 2 * WIDTH + 5);
        world_finish(w, 3 * WIDTH, 3);
        world_pass(w, 200);
        assert_int_equal(w->master.n_released, 3); // of stage 2, which would restart anyway
        assert_int_equal(recoup_uncovered_finishes(w->master.job), 5 + 3);
        if (completes) {
            world_finish(w, 2 * WIDTH + 5, 5);
            assert_int_equal(w->master.n_released, 3 + WIDTH + 3);
        }
        assert_int_equal(world_kept_after_crash(w), completes ? 3 * WIDTH + 3 : 2 * WIDTH);
    }
}

static void partitions_are_released_once_logging_has_ended(void **state)
{
    enum { AT_START, LATER, FENCED, CASES };

    (void)state;
    for (int when = 0; when < CASES; when++) {
        struct world *w = world_create();

        w->master.options.policy[RECOUP_POLICY_ON_ERROR] = when != LATER;
        w->master.fail_error = when == FENCED ? RECOUP_EFENCED : RECOUP_EIO;
        w->master.fail_from = 0;
        w->master.fail_to = when == AT_START ? UINT32_MAX : 0;
        world_start(w);
        assert_int_equal(w->master.recovery_error, when == AT_START ? RECOUP_EIO : 0);
        world_finish(w, 0, WIDTH + 3);
        w->master.fail_to = UINT32_MAX;
        world_finish(w, WIDTH + 3, 2);
        assert_int_equal(w->master.n_released, when == FENCED ? 0 : 5);
        assert_int_equal(recoup_uncovered_finishes(w->master.job), when == FENCED ? 2 : WIDTH + 5);
        master_put_away(&w->master);
        free(w);
    }
}

static void failed_recovery_releases_nothing_before_a_restart(void **state)
{
    struct world *w = world_create();

    (void)state;
    world_start(w);
    world_finish(w, 0, WIDTH);
    w->master.fail_error = RECOUP_EIO;
    w->master.fail_from = 0;
    w->master.fail_to = UINT32_MAX;
    master_restart(&w->master, 2);
    world_pass(w, 60);
    assert_int_equal(w->master.recovery_error, RECOUP_EIO);
    master_report_held(&w->master);
    assert_int_equal(w->master.n_released, 0);
    assert_int_equal(master_initialize(&w->master, 0, WIDTH), 0);
    assert_true(w->master.asking);
    master_report_held(&w->master);
    assert_int_equal(w->master.n_released, WIDTH);
    master_put_away(&w->master);
    free(w);
}

// The first stage has two coordinators.
static void random_snapshots_cover_what_is_kept(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 1000; seed++) {
        struct world *w = world_create();
        uint32_t next[3] = {0};

        w->random = seed;
        w->master.graph.n_coordinators = 3;
        w->coordinators[1] = w->coordinators[0];
        w->coordinators[2] = (struct recoup_coordinator_spec){1, true};
        w->snapshot_bytes = world_draw(w, 2) == 0 ? 4000 : sizeof(uint32_t);
        w->master.options.snapshot_min_pause_ns = world_draw(w, 3) * 15 * SECOND;
        world_start(w);
        w->master.fail_error = RECOUP_EIO;
        w->master.fail_from = w->master.operations + world_draw(w, 100);
        w->master.fail_to = w->master.fail_from + world_draw(w, 3);
        for (uint32_t steps = world_draw(w, 60); steps > 0; steps--) {
            uint32_t s = world_draw(w, 3);

            if (next[s] < (s == 0 ? WIDTH : next[s - 1])) {
                world_finish(w, s * WIDTH + next[s]++, 1);
            }
            world_pass(w, world_draw(w, 12));
        }
        if (seed % 2 == 0) {
            w->random = 0;
            w->master.fail_to = 0;
            world_pass(w, 30 + 80 + 3);
            assert_int_equal(recoup_uncovered_finishes(w->master.job), 0);
        }
        (void)world_kept_after_crash(w);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(slow_snapshots_count_when_they_arrive),
        cmocka_unit_test(late_snapshot_counts_after_a_compaction),
        cmocka_unit_test(compaction_waits_for_a_late_snapshot),
        cmocka_unit_test(failed_snapshot_is_retried_with_backoff),
        cmocka_unit_test(timer_covers_finishes_except_in_flink),
        cmocka_unit_test(silent_shuffle_master_does_not_throttle),
        cmocka_unit_test(late_snapshot_of_a_replaced_finish_is_no_point),
        cmocka_unit_test(inputs_stay_while_a_stage_would_restart),
        cmocka_unit_test(partitions_are_released_once_logging_has_ended),
        cmocka_unit_test(failed_recovery_releases_nothing_before_a_restart),
        cmocka_unit_test(random_snapshots_cover_what_is_kept),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
