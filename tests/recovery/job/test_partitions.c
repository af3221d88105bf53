// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which partitions are tracked and released, in jobs that outgrow the first size of every table.
#include "tests/check.h"
#include "tests/recovery/support_job.h"

enum { WIDTH = 300 };

static const struct recoup_stage_spec stages[] = {{WIDTH, 0}, {WIDTH, 0}, {WIDTH, 0}};

// Stage 0 is read pointwise by stage 1 and, with two edges, by stage 2.
static void start(struct master *master, struct disk *disk, enum recoup_profile profile,
                  uint32_t n_edges)
{
    static const struct recoup_edge_spec edges[] = {{0, 1, RECOUP_POINTWISE},
                                                    {0, 2, RECOUP_POINTWISE}};
    struct recoup_graph graph = {
        .n_stages = 1 + n_edges, .stages = stages, .n_edges = n_edges, .edges = edges};

    disk_init(disk);
    master_init(master, disk, &graph, profile);
    master->options.snapshot_min_pause_ns = 0;
    assert_int_equal(master_start(master, 1), 0);
    for (uint32_t s = 0; s < graph.n_stages; s++) {
        assert_int_equal(master_initialize(master, s, WIDTH), 0);
    }
}

// No two consecutive subtasks are neighbours, so their releases cannot share a range.
static uint32_t scattered(uint32_t i)
{
    return i * 7 % WIDTH;
}

static void releases_wait_for_a_stalled_storage_and_keep_their_order(void **state)
{
    struct master *master = *state;
    struct disk disk;

    start(master, &disk, RECOUP_PROFILE_HARDENED, 1);
    master_finish_range(master, 0, 0, WIDTH);
    for (uint32_t i = 0; i < WIDTH; i++) {
        if (i == 10) {
            master_advance(master, 10 * SECOND);
            master->hold_io = true;
        }
        assert_int_equal(master_finish(master, 1, scattered(i)), 0);
    }
    assert_int_equal(master->n_released, 10);
    master->hold_io = false;
    master_settle(master);
    master_advance(master, 20 * SECOND);
    assert_int_equal(master->n_released, WIDTH);
    for (uint32_t i = 0; i < WIDTH; i++) {
        assert_int_equal(master->released[i].subtask, scattered(i));
    }
    master_put_away(master);
}

static void the_wait_is_extended_until_the_last_worker_reports(void **state)
{
    struct master *master = *state;
    struct disk disk;

    start(master, &disk, RECOUP_PROFILE_HARDENED, 1);
    for (uint32_t i = 0; i < WIDTH; i++) { // ids that collide in a table
        assert_int_equal(master_finish_on(master, 0, i, i * 64, true), 0);
    }
    master_advance(master, 10 * SECOND);
    master->options.worker_recovery_timeout_ns = SECOND;
    master->options.worker_detection_ns = 100 * SECOND;
    master_restart(master, 2);
    master_advance(master, 20 * SECOND);
    for (uint32_t i = 0; i < WIDTH; i++) {
        assert_false(master->recovered);
        // The first worker has lost its partition, so only the count of reports ends the wait.
        assert_int_equal(master_report(master, i * 64, master->held, i > 0 ? master->n_held : 0),
                         0);
        master_advance(master, master->now_ns + 1);
    }
    assert_true(master->recovered);
    assert_int_equal(master->n_tracked, WIDTH - 1);
    master_put_away(master);
}

static void flink_keeps_the_partitions_of_recovered_consumers(void **state)
{
    struct master *master = *state;
    struct disk disk;

    start(master, &disk, RECOUP_PROFILE_FLINK_1_20, 2);
    master_finish_range(master, 0, 0, WIDTH);
    master_finish_range(master, 1, 0, 100);
    master_advance(master, 10 * SECOND);
    master_restart(master, 2);
    master_report_held(master);
    assert_true(master->recovered);
    master_finish_range(master, 1, 100, WIDTH - 100);
    master_finish_range(master, 2, 0, WIDTH);
    assert_int_equal(master->n_released, WIDTH - 100);
    assert_int_equal(master->released[0].subtask, 100);
    master_put_away(master);
}

static void a_lost_worker_that_returns_has_its_needed_partitions_tracked(void **state)
{
    struct master *master = *state;
    struct recoup_partition partition;
    struct disk disk;

    start(master, &disk, RECOUP_PROFILE_HARDENED, 1);
    assert_int_equal(master_finish_on(master, 0, 5, 3, true), 0);
    partition = master->held[0];
    assert_int_equal(master_lose_worker(master, 3), 0);
    master_clear_trace(master);
    assert_int_equal(master_report(master, 3, &partition, 1), 0);
    assert_text(master->trace, "track 0.5@3\n");
    master_put_away(master);
}

int main(int argc, char **argv)
{
    static struct master master; // too large for the stack
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_prestate(releases_wait_for_a_stalled_storage_and_keep_their_order,
                                  &master),
        cmocka_unit_test_prestate(the_wait_is_extended_until_the_last_worker_reports, &master),
        cmocka_unit_test_prestate(flink_keeps_the_partitions_of_recovered_consumers, &master),
        cmocka_unit_test_prestate(a_lost_worker_that_returns_has_its_needed_partitions_tracked,
                                  &master),
    };

    return check_main(argc, argv, "partitions", tests);
}
