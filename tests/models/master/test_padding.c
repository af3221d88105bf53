// SPDX-License-Identifier: GPL-3.0-or-later
//
// The simulated log has the bytes of Flink's: of each record 8, and the payload seen on 1.20.5.
#include "models/support_model.h"

#include "check.h"

#define FRAME 8u

static void padded(struct model_test *t)
{
    world_of(t, 1, 2);
    t->config.cluster.host_name_bytes = 9;
    t->config.cluster.worker_id_bytes = 36;
    t->config.options.snapshot_min_pause_ns = 600 * SECOND;
}

// One stage of two subtasks: it is initialized, and two finish, the first and the last as recovery
// points. They are written after the job's end.
static void RecordsAreAsLongAsFlinks(void **state)
{
    struct model_test t;

    (void)state;
    padded(&t);
    stage(&t, "only", 2, constant(10 * SECOND));
    run(&t);
    assert_int_equal(t.result.state, MODEL_JOB_FINISHED);
    assert_time_ns(t.result.makespan_ns, 10 * SECOND);
    assert_u64(t.result.io.events, 3);
    assert_u64(t.result.io.bytes, FRAME + 498 + 2 * (FRAME + 3249 + 80));
    no_findings(&t);
    world_drop(&t);
}

// A consumer's initialization lists what each of its subtasks reads.
static void AnInitializationGrowsWithItsInputs(void **state)
{
    struct model_test t;

    (void)state;
    padded(&t);
    uint32_t scan = stage(&t, "scan", 2, constant(10 * SECOND));
    reads(&t, stage(&t, "join", 2, constant(10 * SECOND)), scan, RECOUP_ALL_TO_ALL);
    t.config.forgets_forward_groups = true; // as Flink 1.20
    run(&t);
    assert_u64(t.result.io.bytes, 2 * FRAME + 498 + 1057 + 29 * 2 + 4 * (FRAME + 3249) + 3 * 80);
    t.config.forgets_forward_groups = false;
    run(&t);
    assert_u64(t.result.io.bytes, 2 * FRAME + 498 + 1057 + 35 * 2 + 4 * (FRAME + 3249) + 3 * 80);
    world_drop(&t);
}

// Names of other lengths stand in each finish: the host's four times, the worker's twice.
static void LongerNamesMakeLongerRecords(void **state)
{
    struct model_test t;

    (void)state;
    padded(&t);
    stage(&t, "only", 2, constant(10 * SECOND));
    run(&t);
    uint64_t before = t.result.io.bytes;
    t.config.cluster.host_name_bytes += 10;
    t.config.cluster.worker_id_bytes += 5;
    run(&t);
    assert_u64(t.result.io.bytes - before, 2 * (4 * 10 + 2 * 5));
    world_drop(&t);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(RecordsAreAsLongAsFlinks),
        cmocka_unit_test(AnInitializationGrowsWithItsInputs),
        cmocka_unit_test(LongerNamesMakeLongerRecords),
    };

    return check_main(argc, argv, "models_padding", tests);
}
