// SPDX-License-Identifier: GPL-3.0-or-later
//
// Group commit keeps the log ahead of a slow storage, and compaction bounds it within a stage.
#include "recovery/job.h"
#include "tests/check.h"
#include "tests/recovery/support_world.h"

enum { FINISHES = 600, COMMIT_S = 3, RECORD_BYTES = 4 << 20, FILES_LIMIT = 16 };

// A stage that does not end, on a storage whose operations take whole seconds.
struct load {
    struct world *world;
    int64_t commit_s;   // of the operation that makes records durable
    size_t bytes_per_s; // 0: no limit
    uint32_t operation; // under way
    int64_t ends_ns;
    // The greatest so far:
    int64_t lag_s;
    unsigned files;
    size_t stored_bytes;
};

static struct load create_load(int durable_at, int64_t pause_s)
{
    struct world *w = world_create();

    w->stages[0].parallelism = FINISHES + 1;
    w->master.graph.n_stages = 1;
    w->master.graph.n_edges = 0;
    w->master.storage.durable_at = (enum recoup_durable_at)durable_at;
    w->master.storage.can_sync = true;
    w->master.options.snapshot_min_pause_ns = pause_s * SECOND;
    w->has_small_shuffle = true;
    w->record_bytes = RECORD_BYTES; // which lowers the limit of files to FILES_LIMIT
    return (struct load){.world = w, .commit_s = COMMIT_S};
}

static int64_t duration_s(const struct load *load)
{
    static const enum recoup_action_type commits[] = {
        [RECOUP_DURABLE_AT_FLUSH] = RECOUP_ACTION_FLUSH,
        [RECOUP_DURABLE_AT_SYNC] = RECOUP_ACTION_SYNC,
        [RECOUP_DURABLE_AT_CLOSE] = RECOUP_ACTION_CLOSE};
    const struct master *m = &load->world->master;

    if (m->io.type == RECOUP_ACTION_APPEND && load->bytes_per_s > 0) {
        return (int64_t)(m->io.io.size / load->bytes_per_s);
    }
    return m->io.type == commits[m->storage.durable_at] ? load->commit_s : 0;
}

static void pass_second(struct load *load)
{
    struct world *w = load->world;
    struct master *m = &w->master;
    struct recoup_stats stats;

    world_pass(w, 1);
    while (m->busy) {
        if (load->operation != m->io.io.operation) {
            load->operation = m->io.io.operation;
            load->ends_ns = m->now_ns + duration_s(load) * SECOND;
        }
        if (load->ends_ns > m->now_ns) {
            break;
        }
        master_io(m);
    }
    recoup_stats(m->job, &stats);
    if ((m->now_ns - stats.oldest_not_durable_ns) / SECOND > load->lag_s) {
        load->lag_s = (m->now_ns - stats.oldest_not_durable_ns) / SECOND;
    }
    if (w->disk.n > load->files) {
        load->files = w->disk.n;
    }
    if (disk_bytes(&w->disk) > load->stored_bytes) {
        load->stored_bytes = disk_bytes(&w->disk);
    }
}

// Finishes one subtask per second.
static void run(struct load *load, uint32_t n_finishes)
{
    struct master *m = &load->world->master;

    world_start(load->world);
    m->hold_io = true;
    for (uint32_t i = 0; i < n_finishes; i++) {
        assert_int_equal(master_finish(m, 0, i), 0);
        pass_second(load);
    }
    assert_int_equal(m->n_lost, 0);
}

static uint64_t kept_after_crash(struct load *load)
{
    load->world->master.hold_io = false;
    return world_kept_after_crash(load->world);
}

static void lag_does_not_grow(void **state)
{
    static const uint64_t buffers_bytes[] = {1, 64, 300, 1 << 20};

    (void)state;
    for (int durable_at = 1; durable_at <= RECOUP_DURABLE_AT_FLUSH; durable_at++) {
        for (size_t i = 0; i < sizeof buffers_bytes / sizeof *buffers_bytes; i++) {
            struct load load = create_load(durable_at, 0);

            load.world->master.options.write_buffer_bytes = buffers_bytes[i];
            run(&load, FINISHES);
            assert_in_range(load.lag_s, COMMIT_S, 1 + 4 * COMMIT_S);
            assert_in_range(kept_after_crash(&load), FINISHES - 4 * COMMIT_S, FINISHES);
        }
    }
}

static void ticks_share_a_flush_except_with_the_framing_of_flink(void **state)
{
    struct load hardened = create_load(RECOUP_DURABLE_AT_FLUSH, 180);
    struct load flink = create_load(RECOUP_DURABLE_AT_FLUSH, 180);

    (void)state;
    run(&hardened, FINISHES);
    assert_in_range(hardened.lag_s, COMMIT_S, 2 * COMMIT_S);
    assert_int_equal(kept_after_crash(&hardened), 541);

    flink.world->master.options.policy[RECOUP_POLICY_FRAMING] = 0;
    flink.world->master.options.policy[RECOUP_POLICY_GRAPH_CHECK] = 0;
    run(&flink, FINISHES);
    assert_in_range(flink.lag_s, 390, 410);
    assert_int_equal(kept_after_crash(&flink), 181);
}

static void parts_of_a_late_recovery_point_share_a_close(void **state)
{
    struct load load = create_load(RECOUP_DURABLE_AT_CLOSE, 5);

    (void)state;
    load.world->record_bytes = 0;
    load.world->snapshot_ns = 12 * SECOND;
    load.world->shuffle_ns = 16 * SECOND;
    run(&load, FINISHES / 2);
    assert_in_range(load.lag_s, 10, 30);
    assert_in_range(kept_after_crash(&load), FINISHES / 2 - 40, FINISHES / 2);
}

// The storage takes a third of the bytes. One commit for the whole backlog would keep far less.
static void backlog_of_bytes_becomes_durable_step_by_step(void **state)
{
    (void)state;
    for (uint32_t n_finishes = 90; n_finishes <= 270; n_finishes += 60) {
        struct load load = create_load(RECOUP_DURABLE_AT_SYNC, 0);

        load.commit_s = 0;
        load.bytes_per_s = 1000;
        load.world->snapshot_bytes = 3000;
        load.world->master.options.write_buffer_bytes = 2000;
        run(&load, n_finishes);
        assert_in_range(kept_after_crash(&load), n_finishes / 3 - 3, n_finishes / 3);
    }
}

static void files_of_a_stage_are_bounded(void **state)
{
    (void)state;
    for (int64_t commit_s = 0; commit_s <= COMMIT_S; commit_s++) {
        struct load load = create_load(RECOUP_DURABLE_AT_CLOSE, 0);

        load.commit_s = commit_s; // above 0, the storage is never idle
        run(&load, FINISHES);
        assert_in_range(load.files, FILES_LIMIT, 2 * FILES_LIMIT);
        assert_in_range(kept_after_crash(&load), FINISHES - 4 * COMMIT_S, FINISHES);
    }
}

static void bytes_of_a_stage_are_bounded(void **state)
{
    enum { SNAPSHOT_BYTES = 100000, LIMIT_BYTES = RECORD_BYTES / 2 };
    struct load load = create_load(RECOUP_DURABLE_AT_FLUSH, 5);

    (void)state;
    load.commit_s = 0;
    load.world->snapshot_bytes = SNAPSHOT_BYTES;
    run(&load, FINISHES);
    assert_in_range(load.stored_bytes, LIMIT_BYTES, LIMIT_BYTES + 5 * SNAPSHOT_BYTES);
    assert_in_range(kept_after_crash(&load), FINISHES - 5, FINISHES);
}

static void backlog_does_not_suspend_recovery_points(void **state)
{
    struct load load = create_load(RECOUP_DURABLE_AT_FLUSH, 0);

    (void)state;
    load.commit_s = 0;
    load.bytes_per_s = 10000;
    load.world->snapshot_bytes = 30000;
    load.world->master.options.write_buffer_bytes = 2000;
    run(&load, FINISHES);
    assert_true(load.stored_bytes > RECORD_BYTES);
    assert_int_equal(load.world->n_points, FINISHES);
    assert_in_range(kept_after_crash(&load), FINISHES / 3 - 3, FINISHES / 3);
}

static void useless_compaction_is_skipped(void **state)
{
    (void)state;
    for (int has_stale_listings = 0; has_stale_listings <= 1; has_stale_listings++) {
        // Either no file may be removed, or the log has nothing but the state.
        struct load load = create_load(RECOUP_DURABLE_AT_FLUSH, has_stale_listings ? 0 : 3600);
        struct recoup_stats stats;

        load.commit_s = 0;
        load.world->record_bytes = 8192;
        load.world->snapshot_bytes = 1000;
        load.world->master.storage.list_consistent = !has_stale_listings;
        run(&load, FINISHES);
        recoup_stats(load.world->master.job, &stats);
        assert_true(stats.bytes_appended > load.world->record_bytes);
        assert_int_equal(stats.files, 1);
        assert_int_equal(kept_after_crash(&load), has_stale_listings ? FINISHES : 1);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lag_does_not_grow),
        cmocka_unit_test(ticks_share_a_flush_except_with_the_framing_of_flink),
        cmocka_unit_test(parts_of_a_late_recovery_point_share_a_close),
        cmocka_unit_test(backlog_of_bytes_becomes_durable_step_by_step),
        cmocka_unit_test(files_of_a_stage_are_bounded),
        cmocka_unit_test(bytes_of_a_stage_are_bounded),
        cmocka_unit_test(backlog_does_not_suspend_recovery_points),
        cmocka_unit_test(useless_compaction_is_skipped),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
