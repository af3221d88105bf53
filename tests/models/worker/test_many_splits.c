// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sources with many splits, which readers request in ranges, and their large snapshots.
#include <math.h>

#include "models/support_model.h"

#include "check.h"

#define MIB (UINT64_C(1) << 20)

static void files(struct model_test *t, uint32_t n, uint32_t splits, struct sim_law duration)
{
    source(t, stage(t, "files", n, duration), splits, true);
    t->stages[0].source.assignment = MODEL_ASSIGNMENT_PULL;
}

static void flink_records(struct model_test *t)
{
    t->config.cluster.host_name_bytes = 9;
    t->config.cluster.worker_id_bytes = 36;
}

// Each of 8 readers takes 125,000 splits of 1 ms and as many round trips of 2 ms. Then it learns
// that none is left, and reports its end.
static void AMillionSplitsTakeFewEvents(void **state)
{
    struct model_test t;

    (void)state;
    world_of(&t, 2, 4);
    flink_records(&t);
    files(&t, 8, 1000000, constant(125 * SECOND));
    t.config.network_latency = constant(MILLI);
    run(&t);
    assert_time_ns(t.result.makespan_ns, 375 * SECOND + 3 * MILLI);
    assert_true(t.result.events < 1000);
    no_findings(&t);
    world_drop(&t);
}

struct moments {
    double mean, deviation;
};

static struct moments moments_of(const double *values, unsigned n)
{
    double sum = 0, squares = 0;

    for (unsigned i = 0; i < n; i++) {
        sum += values[i];
        squares += values[i] * values[i];
    }
    return (struct moments){sum / n, sqrt(squares / n - sum / n * sum / n)};
}

// The duration of the stage when 8 readers request 1,600 exponential splits one by one.
static double one_by_one_s(uint64_t *random)
{
    double ends_s[8] = {0}, last_s = 0;

    for (unsigned split = 0; split < 1600; split++) {
        unsigned reader = 0;

        for (unsigned i = 1; i < 8; i++)
            reader = ends_s[i] < ends_s[reader] ? i : reader;
        *random = *random * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
        ends_s[reader] -= log(((double)(*random >> 11) + 1) / 0x1p53);
        last_s = fmax(last_s, ends_s[reader]);
    }
    return last_s;
}

// The duration is about 202 s with a deviation of 5 s, so the means have a standard error of 0.2 s.
static void RangesTakeAsLongAsSingleRequests(void **state)
{
    enum { RUNS = 1000 };
    double ranged_s[RUNS], single_s[RUNS];
    uint64_t random = 1;
    struct model_test t;

    (void)state;
    world_of(&t, 2, 4);
    files(&t, 8, 1600, exponential(200 * SECOND));
    t.config.options.recovery_enabled = false;
    for (unsigned i = 0; i < RUNS; i++) {
        run_seed(&t, i + 1);
        ranged_s[i] = (double)t.result.makespan_ns / 1e9;
        single_s[i] = one_by_one_s(&random);
    }
    struct moments ranged = moments_of(ranged_s, RUNS), single = moments_of(single_s, RUNS);
    assert_true(fabs(ranged.mean - single.mean) < 0.8);
    assert_true(fabs(ranged.deviation / single.deviation - 1) < 0.12);
    world_drop(&t);
}

// Rows 0 to 998 take 1 s, and row 999 takes 1,001 s. One reader reads each row twice.
static void RangesOfATraceAddUpItsRows(void **state)
{
    struct sim_law_point rows[1000];
    struct model_test t;

    (void)state;
    for (unsigned i = 0; i < 1000; i++)
        rows[i] = (struct sim_law_point){0, (i < 999 ? 1 : 1001) * 2000 * SECOND};
    world_of(&t, 1, 1);
    files(&t, 1, 2000, (struct sim_law){.kind = SIM_LAW_TRACE, .count = 1000, .points = rows});
    run(&t);
    assert_in_range(t.result.makespan_ns, 4000 * SECOND - MILLI, 4000 * SECOND);
    world_drop(&t);
}

// 4 readers of 1,000 splits of 1 s each. One dies after 900 s, and the other three share all that
// it had read: they end after 4,000 / 3 s.
static void TheSplitsOfALostReaderAreSharedEvenly(void **state)
{
    struct model_test t;

    (void)state;
    world_of(&t, 4, 1);
    files(&t, 4, 4000, constant(1000 * SECOND));
    t.config.cluster.restart_never = true;
    t.config.timeouts.heartbeat_interval_ns = 0;
    t.config.restart = (struct model_restart){.kind = MODEL_RESTART_FIXED_DELAY, .attempts = 9};
    kill_worker_at(&t, 3, 900 * SECOND + 500 * MILLI);
    run(&t);
    assert_time_ns(t.result.makespan_ns, 1334 * SECOND);
    no_findings(&t);
    world_drop(&t);
}

// The readers finish their splits of 1 s at 11 s, and get the next ones at 40.5 s.
static void APausedMasterStallsItsReaders(void **state)
{
    struct model_test t;

    (void)state;
    world_of(&t, 4, 1);
    files(&t, 4, 4000, constant(1000 * SECOND));
    t.config.ha.detect = constant(60 * SECOND);
    t.config.timeouts.heartbeat_timeout_ns = t.config.timeouts.ask_timeout_ns = 100 * SECOND;
    struct model_fault *pause = kill_master_at(&t, 10 * SECOND + 500 * MILLI);
    pause->kind = MODEL_FAULT_FREEZE;
    pause->lasts_ns = 30 * SECOND;
    run(&t);
    assert_u64(t.result.n_failovers, 0);
    assert_time_ns(t.result.makespan_ns, 1029 * SECOND + 500 * MILLI);
    world_drop(&t);
}

// 5,000 snapshots of 100 MB are taken at one instant, and a slow storage writes them one by one.
// Flink has no limit on their number or on its queue.
static void ABacklogOfLargeSnapshotsIsWrittenAndReplayed(void **state)
{
    struct model_test t;

    (void)state;
    world_of(&t, 50, 100);
    flink_records(&t);
    files(&t, 5000, 1000000, constant(100 * SECOND));
    reads(&t, stage(&t, "join", 2, constant(1000 * SECOND)), 0, RECOUP_ALL_TO_ALL);
    t.config.storage.bandwidth = 1000 * MIB;
    t.config.options.worker_recovery_timeout_ns = 3600 * SECOND;
    t.config.timeouts.worker_registration_timeout_ns = 7200 * SECOND;
    kill_master_at(&t, 900 * SECOND);
    run(&t);
    assert_int_equal(t.result.state, MODEL_JOB_FINISHED);
    assert_u64(t.result.tasks_rerun, 0);
    assert_true(t.result.io.replay_bytes > UINT64_C(5000) * 104000000);
    assert_true(t.result.io.replay_reads > t.result.io.replay_bytes / MIB);
    assert_true(t.result.events < 300000);
    assert_true(t.result.memory_bytes < 64 * MIB);
    world_drop(&t);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(AMillionSplitsTakeFewEvents),
        cmocka_unit_test(RangesTakeAsLongAsSingleRequests),
        cmocka_unit_test(RangesOfATraceAddUpItsRows),
        cmocka_unit_test(TheSplitsOfALostReaderAreSharedEvenly),
        cmocka_unit_test(APausedMasterStallsItsReaders),
        cmocka_unit_test(ABacklogOfLargeSnapshotsIsWrittenAndReplayed),
    };

    return cmocka_run_group_tests(tests, NULL, NULL);
}
