// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bounds on time, bytes, partitions and memory hold while a job is busy and while a fault
// lasts.
#include "recovery/coverage.h"
#include "recovery/job.h"
#include "tests/check.h"
#include "tests/recovery/support_world.h"

enum { WIDE = 200, STATE_BYTES = 20000, PAUSE_S = 180 };

// Three independent stages of WIDE subtasks. The first two have a coordinator.
static struct world *create_wide(void)
{
    struct world *w = world_create();

    for (uint32_t s = 0; s < STAGES; s++) {
        w->stages[s].parallelism = WIDE;
    }
    w->master.graph.n_edges = 0;
    w->master.graph.n_coordinators = 2;
    w->coordinators[1] = (struct recoup_coordinator_spec){1, true};
    w->snapshot_bytes = STATE_BYTES;
    w->has_small_shuffle = true;
    return w;
}

static struct recoup_stats stats_of(const struct world *w)
{
    struct recoup_stats stats;

    recoup_stats(w->master.job, &stats);
    return stats;
}

// With such a pause, some record always waits for its snapshots.
static void late_snapshots_are_saved_while_subtasks_finish(void **state)
{
    static const struct {
        int64_t pause_s, snapshot_s, shuffle_s;
        uint64_t queue_bytes;
    } cases[] = {
        {5, 15, 0, 2 * STATE_BYTES - 1000}, // one snapshot exceeds half of the queue
        {5, 15, 0, STATE_BYTES},
        {0, 0, 15, 8 * STATE_BYTES}, // the waiting records hold more than that half
    };

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct world *w = create_wide();

        w->master.options.snapshot_min_pause_ns = cases[i].pause_s * SECOND;
        w->master.limits.waiting_bytes = cases[i].queue_bytes;
        w->snapshot_ns = cases[i].snapshot_s * SECOND;
        w->shuffle_ns = cases[i].shuffle_s * SECOND;
        world_start(w);
        world_finish(w, 0, WIDE / 2);
        assert_int_equal(w->master.n_lost, 0);
        assert_in_range(world_kept_after_crash(w), WIDE / 2 - 20, WIDE / 2);
    }
}

// A successor would discard the whole pipeline, so its partitions are of no use.
static void source_without_snapshots_holds_no_consumed_partition(void **state)
{
    struct world *w = create_wide();

    (void)state;
    w->master.graph.n_edges = 2;
    w->master.graph.n_coordinators = 1;
    w->coordinators[0].batch_snapshot = false;
    world_start(w);
    for (uint32_t i = 0; i < 3 * (WIDE - 1); i++) {
        world_finish(w, i % 3 * WIDE + i / 3, 1);
        assert_true(w->master.n_held <= PAUSE_S / 2);
    }
    assert_int_equal(world_kept_after_crash(w), 0);
}

// Stage 2 has a cause of its own, which remains when the source is complete.
static void input_stays_for_a_second_cause(void **state)
{
    struct world *w = world_create();

    (void)state;
    w->master.graph.n_coordinators = 2;
    w->coordinators[0].batch_snapshot = false;
    w->coordinators[1] = (struct recoup_coordinator_spec){2, false};
    world_start(w);
    for (uint32_t s = 0; s < 3; s++) {
        world_finish(w, s * WIDTH, 5);
    }
    world_pass(w, 200);
    assert_int_equal(w->master.n_released, 5);
    world_finish(w, 5, 5);
    assert_int_equal(world_kept_after_crash(w), WIDTH + 5);
}

// Each stage reads the two before it, so most causes reach it on many paths.
static void every_cause_counts_once(void **state)
{
    enum { LENGTH = 150 };
    struct recoup_stage_spec stages[LENGTH] = {0};
    struct recoup_edge_spec edges[2 * LENGTH];
    struct recoup_coordinator_spec coordinators[LENGTH];
    struct recoup_graph graph = {{1}, LENGTH, stages, 0, edges, LENGTH, coordinators};
    struct world *w = world_create();

    (void)state;
    for (uint32_t s = 0; s < LENGTH; s++) {
        stages[s].parallelism = 1;
        coordinators[s] = (struct recoup_coordinator_spec){s, false};
        for (uint32_t back = 1; back <= 2 && back <= s; back++) {
            edges[graph.n_edges++] = (struct recoup_edge_spec){s - back, s, RECOUP_POINTWISE};
        }
    }
    w->master.graph = graph;
    assert_int_equal(master_create(&w->master), 0);
    recoup__coverage_count_discard_causes(&w->master.job->state, 0);
    for (uint32_t s = 0; s < LENGTH; s++) {
        assert_int_equal(w->master.job->state.stages[s].n_discard_causes, s + 1);
    }
    master_put_away(&w->master);
    free(w);
}

static void broken_coordinator_does_not_affect_other_stages(void **state)
{
    (void)state;
    for (int durable_at = 1; durable_at <= RECOUP_DURABLE_AT_FLUSH; durable_at++) {
        for (int defect = DEFECT_FAILS; defect <= DEFECT_SILENT; defect++) {
            struct world *w = create_wide();
            unsigned pauses = 2 * WIDE / PAUSE_S + 2;

            w->master.storage.durable_at = (enum recoup_durable_at)durable_at;
            w->master.storage.can_sync = true;
            w->master.options.flush_interval_ns = 3600 * SECOND;
            w->defect = (enum defect)defect;
            world_start(w);
            world_finish(w, 0, 1);
            world_finish(w, WIDE, WIDE - 1);
            world_finish(w, 2 * WIDE, WIDE / 2);
            world_pass(w, PAUSE_S + 82);
            assert_in_range(w->n_asked[1], 2, pauses);
            assert_true(stats_of(w).bytes_appended < (pauses + 1) * STATE_BYTES);
            assert_int_equal(world_kept_after_crash(w), WIDE - 1 + WIDE / 2);
        }
    }
}

static void failing_storage_receives_the_state_only_once(void **state)
{
    struct world *w = create_wide();

    (void)state;
    w->master.storage.durable_at = RECOUP_DURABLE_AT_SYNC;
    w->master.storage.can_sync = true;
    w->snapshot_bytes = 10 * STATE_BYTES;
    world_start(w);
    world_finish(w, 0, 3);
    w->fails_syncs = true;
    world_pass(w, 900);
    assert_int_equal(w->master.n_lost, 1);
    assert_in_range(disk_bytes(&w->disk), 30 * STATE_BYTES, 33 * STATE_BYTES);
    w->fails_syncs = false;
    world_pass(w, 10);
    assert_true(stats_of(w).protected_now);
    assert_true(disk_bytes(&w->disk) < 11 * STATE_BYTES);
    assert_int_equal(world_kept_after_crash(w), 3);
}

static void oversize_snapshot_is_reported_once(void **state)
{
    struct world *w = create_wide();

    (void)state;
    w->record_bytes = 2 * STATE_BYTES;
    w->defect = DEFECT_OVERSIZE;
    world_start(w);
    world_finish(w, WIDE, 3);
    world_finish(w, 0, WIDE / 2);
    world_pass(w, 600);
    uint64_t bytes = stats_of(w).bytes_appended;
    world_pass(w, 3600);
    assert_int_equal(stats_of(w).bytes_appended, bytes);
    assert_int_equal(w->master.n_lost, 1);
    assert_int_equal(w->master.protection_error, RECOUP_ELIMIT);

    // After one that fits, the next is news again.
    w->defect = DEFECT_NONE;
    world_pass(w, PAUSE_S + 82);
    assert_int_equal(recoup_uncovered_finishes(w->master.job), 0);
    w->defect = DEFECT_OVERSIZE;
    world_finish(w, WIDE / 2, 1);
    world_pass(w, PAUSE_S + 82);
    assert_int_equal(w->master.n_lost, 2);
    assert_int_equal(world_kept_after_crash(w), 3 + WIDE / 2);
}

static void idle_master_holds_one_copy_of_a_snapshot(void **state)
{
    enum { LARGE_BYTES = 8 << 20, OTHER_BYTES = 2 << 20 };
    struct world *w = world_create();

    (void)state;
    w->master.options.snapshot_min_pause_ns = 0;
    w->snapshot_bytes = LARGE_BYTES;
    w->has_small_shuffle = true;
    world_start(w);
    for (uint32_t i = 0; i < WIDTH; i++) {
        if (i == 3) {
            master_restart(&w->master, 2);
            master_report_held(&w->master);
            assert_in_range(w->master.bytes, LARGE_BYTES, LARGE_BYTES + OTHER_BYTES);
        }
        // It grows, and later shrinks.
        w->snapshot_bytes = i < 4 || i == WIDTH - 1 ? LARGE_BYTES + i : sizeof(uint32_t);
        world_finish(w, i, 1);
        assert_in_range(w->master.bytes, w->snapshot_bytes, w->snapshot_bytes + OTHER_BYTES);
    }
    assert_int_equal(world_kept_after_crash(w), WIDTH);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(late_snapshots_are_saved_while_subtasks_finish),
        cmocka_unit_test(source_without_snapshots_holds_no_consumed_partition),
        cmocka_unit_test(input_stays_for_a_second_cause),
        cmocka_unit_test(every_cause_counts_once),
        cmocka_unit_test(broken_coordinator_does_not_affect_other_stages),
        cmocka_unit_test(failing_storage_receives_the_state_only_once),
        cmocka_unit_test(oversize_snapshot_is_reported_once),
        cmocka_unit_test(idle_master_holds_one_copy_of_a_snapshot),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
