// SPDX-License-Identifier: GPL-3.0-or-later
//
// Invariants that only a comparison of several runs can show.
#include "check.h"
#include "models/support_oracle.h"

#define CRASHES 15u

// Four subtasks finish one by one, so that the log has a recovery point for each.
static void describe(struct oracle *o, enum recoup_profile profile)
{
    memset(o, 0, sizeof(*o));
    oracle_two_stages(o, profile);
    o->test.config.cluster.workers = 1;
    o->test.stages[0].parallelism = 4;
    o->test.config.options.flush_interval_ns = 100 * MILLI;
    o->test.config.master.start = constant(100 * MILLI);
}

// The finished subtasks as a bit set, after a recovery from the first `bytes` of the log. Sets
// `size` to the length of the whole log.
static uint32_t restored_from(enum recoup_profile profile, uint64_t bytes, uint64_t *size)
{
    struct oracle o;
    uint32_t restored = 0;

    describe(&o, profile);
    kill_master_at(&o.test, 3500 * MILLI);
    oracle_begin(&o);
    oracle_until(&o, 3550 * MILLI);
    assert_u64(o.w->storage.n_files, 1);
    struct model_file *file = o.w->storage.files[0];
    *size = file->kept;
    file->kept = bytes < *size ? bytes : *size;
    oracle_until(&o, 3900 * MILLI);
    assert_true(o.w->master.running);
    assert_u64(o.w->master.incarnation, 2);
    for (uint32_t gid = 0; gid < o.w->n_subtasks; gid++) {
        restored |= invariant_held(o.w, gid) != MODEL_NONE ? 1u << gid : 0;
    }
    // Each cut is also a torn tail that the replay must report and ignore.
    assert_u64(oracle_found(&o, "S3") + oracle_found(&o, "S4") + oracle_found(&o, "S6"), 0);
    oracle_end(&o);
    return restored;
}

static void R8_a_longer_log_restores_no_less(void **state)
{
    static const enum recoup_profile profiles[] = {RECOUP_PROFILE_HARDENED,
                                                   RECOUP_PROFILE_FLINK_1_20};

    (void)state;
    for (size_t i = 0; i < sizeof(profiles) / sizeof(profiles[0]); i++) {
        uint64_t size = 0;
        uint32_t longer = restored_from(profiles[i], UINT64_MAX, &size);

        assert_u64(longer, 7);
        // Flink's records have kilobytes of padding, in which one cut is like another.
        uint64_t step = profiles[i] == RECOUP_PROFILE_HARDENED ? 1 : 37;
        for (uint64_t cut = step; cut <= size; cut += step) {
            uint32_t shorter = restored_from(profiles[i], size - cut, &size);

            assert_u64(shorter & ~longer, 0);
            longer = shorter;
        }
        assert_u64(longer, 0);
    }
}

// Returns the time from the last of `crashes` to the end of the job. No JobManager but the first
// and the last lives until a subtask finishes.
static int64_t time_after(uint32_t crashes, int64_t lifetime_ns)
{
    struct oracle o;
    int64_t at_ns = 3500 * MILLI - lifetime_ns;

    describe(&o, RECOUP_PROFILE_HARDENED);
    for (uint32_t i = 0; i < crashes; i++) {
        at_ns += lifetime_ns;
        kill_master_at(&o.test, at_ns);
    }
    oracle_begin(&o);
    oracle_until(&o, 100 * SECOND);
    assert_int_equal(o.w->state, MODEL_JOB_FINISHED);
    assert_u64(o.w->master.incarnation, crashes + 1);
    assert_u64(o.w->invariants.total, 0);
    int64_t remaining_ns = o.w->now_ns - at_ns;
    oracle_end(&o);
    return remaining_ns;
}

// When the crashes stop, the job needs no longer than after a single one.
static void L3_crashes_without_progress_leave_nothing_behind(void **state)
{
    (void)state;
    assert_time_ns(time_after(CRASHES, 50 * MILLI), time_after(1, 0));  // while it starts
    assert_time_ns(time_after(CRASHES, 500 * MILLI), time_after(1, 0)); // after its recovery
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(R8_a_longer_log_restores_no_less),
    cmocka_unit_test(L3_crashes_without_progress_leave_nothing_behind),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "models_across_runs", tests);
}
