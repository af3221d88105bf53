// SPDX-License-Identifier: GPL-3.0-or-later
//
// The checks of watch.h each fire on a planted fault, in a run that was correct up to there.
#include "check.h"
#include "models/support_oracle.h"

#define CRASH_NS (2500 * MILLI)

static void describe(struct oracle *o, enum recoup_profile profile)
{
    memset(o, 0, sizeof(*o));
    oracle_two_stages(o, profile);
}

static void run_until(struct oracle *o, int64_t at_ns)
{
    oracle_begin(o);
    oracle_until(o, at_ns);
    assert_u64(o->w->invariants.total, 0);
}

// The second JobManager has recovered both subtasks of the source "a".
static void begin_recovered(struct oracle *o, enum recoup_profile profile)
{
    describe(o, profile);
    kill_master_at(&o->test, CRASH_NS);
    run_until(o, 3 * SECOND);
    assert_true(o->w->master.running);
    assert_u64(o->w->master.incarnation, 2);
    assert_u64(o->w->master.finished, 2);
}

// The only finding is an unexplained one of `invariant` that contains `words`.
static void found(struct oracle *o, const char *invariant, const char *words)
{
    assert_u64(oracle_found(o, invariant), 1);
    assert_u64(o->w->invariants.total, 1);
    assert_null(oracle_hazard(o, invariant));
    assert_non_null(strstr(o->w->invariants.findings[0].message, words));
    oracle_forget(o);
}

// Shows the checks a step that the library did not make.
static void plant(struct oracle *o, const struct recoup_event *event, struct recoup_action action)
{
    const struct recoup_event timer = {.type = RECOUP_EVENT_TIMER};
    bool is_logged = event != NULL && event->type == RECOUP_EVENT_SUBTASK_FINISHED;
    const struct recoup_update update = {.actions = &action, .n_actions = 1, .event = is_logged};

    invariants_event(o->w, event != NULL ? event : &timer, &update);
}

static void plant_nothing(struct oracle *o, const struct recoup_event *event)
{
    plant(o, event, (struct recoup_action){.type = RECOUP_ACTION_THROTTLE});
}

static void S4_a_torn_tail_is_not_reported_once(void **state)
{
    const struct recoup_action report = {.type = RECOUP_ACTION_RECORDS_LOST};
    struct oracle o;

    (void)state;
    begin_recovered(&o, RECOUP_PROFILE_HARDENED);
    o.w->invariants.reference->ends_torn = true;
    watch_recovered(o.w, true);
    found(&o, "S4", "0 times");
    plant(&o, NULL, report);
    watch_recovered(o.w, true);
    found(&o, "S4", "does not count");
    plant(&o, NULL, report);
    watch_recovered(o.w, true);
    found(&o, "S4", "2 times");
    oracle_end(&o);
}

static void S6_replay_consumes_more_or_less_than_the_log(void **state)
{
    struct oracle o;

    (void)state;
    begin_recovered(&o, RECOUP_PROFILE_FLINK_1_20);
    struct model_reference *reference = o.w->invariants.reference;
    reference->bytes++;
    watch_recovered(o.w, true);
    found(&o, "S6", "replays");
    reference->bytes -= 2;
    watch_recovered(o.w, true);
    found(&o, "S6", "replays");
    reference->bytes++;
    reference->records++;
    watch_recovered(o.w, true);
    found(&o, "S6", "replays");
    oracle_end(&o);
}

static void plant_removal(struct oracle *o, const char *name)
{
    struct recoup_action action = {.type = RECOUP_ACTION_REMOVE};

    assert_true(strlen(name) < sizeof(action.io.file));
    memcpy(action.io.file, name, strlen(name) + 1);
    plant(o, NULL, action);
}

static void S14_a_running_job_removes_what_it_must_keep(void **state)
{
    struct oracle o;

    (void)state;
    begin_recovered(&o, RECOUP_PROFILE_HARDENED);
    plant_removal(&o, "checkpoint-7");
    found(&o, "S14", "not a file of the log");
    plant_removal(&o, "");
    found(&o, "S14", "has not ended");
    plant_removal(&o, o.w->invariants.own->file);
    found(&o, "S14", "no later file");
    plant_removal(&o, "events.0000000000000001.000000"); // a compaction
    assert_u64(o.w->invariants.total, 0);
    oracle_end(&o);

    begin_recovered(&o, RECOUP_PROFILE_FLINK_1_20);
    plant_removal(&o, "events.0");
    found(&o, "S14", "has not ended");
    oracle_end(&o);
}

static void N2_a_snapshot_is_restored_without_its_event(void **state)
{
    struct recoup_action restore = {.type = RECOUP_ACTION_RESTORE_COORDINATOR};
    struct oracle o;

    (void)state;
    begin_recovered(&o, RECOUP_PROFILE_HARDENED);
    struct model_reference *reference = o.w->invariants.reference;
    memset(reference->attempt_bits, 0, reference->n_attempts);
    watch_recovered(o.w, true);
    found(&o, "N2", "not in the log");

    restore.restore_coordinator.data = "increment";
    restore.restore_coordinator.size = strlen("increment");
    plant(&o, NULL, restore);
    watch_recovered(o.w, true);
    found(&o, "N2", "never delivered");
    oracle_end(&o);
}

static void N3_the_enumerator_contradicts_the_finished_subtasks(void **state)
{
    struct oracle o;

    (void)state;
    begin_recovered(&o, RECOUP_PROFILE_HARDENED);
    enumerator_release(o.w, &o.w->coordinators.list[0], 1); // as in an older snapshot
    watch_recovered(o.w, true);
    found(&o, "N3", "other splits than those read by a[1]");

    o.w->invariants.own->held[0] = MODEL_NONE; // as with a newer snapshot
    watch_recovered(o.w, true);
    found(&o, "N3", "unfinished subtask a[0]");

    invariant_taint(o.w, 1, (struct invariant_blame){"H19", MODEL_ROOT_TWICE});
    watch_recovered(o.w, true);
    assert_u64(oracle_found(&o, "N3"), 0);
    oracle_end(&o);
}

// The library has made the last finish a recovery point. The checks learn that its snapshot failed.
static void N5_a_failed_snapshot_becomes_a_recovery_point(void **state)
{
    struct recoup_event failure = {.type = RECOUP_EVENT_SNAPSHOT};
    struct oracle o;

    (void)state;
    describe(&o, RECOUP_PROFILE_HARDENED);
    run_until(&o, CRASH_NS);
    const struct sim_chunks *snapshots = &o.w->invariants.own->watch.restores.snapshots;
    const struct watch_snapshot *last = sim_chunks_at(snapshots, sim_chunks_count(snapshots) - 1);
    failure.snapshot.snapshot = last->id;
    failure.snapshot.failed = true;
    watch_point_requested(o.w, last->id, last->event, false); // so that an answer is due again
    plant_nothing(&o, &failure);
    found(&o, "N5", "recovery point");
    oracle_end(&o);
}

// A TaskManager dies while a split is on its way, so the snapshot of the next finish really fails.
static void N5_a_failed_snapshot_is_no_violation(void **state)
{
    static const enum recoup_profile profiles[] = {RECOUP_PROFILE_HARDENED,
                                                   RECOUP_PROFILE_FLINK_1_20};

    (void)state;
    for (size_t i = 0; i < sizeof(profiles) / sizeof(profiles[0]); i++) {
        struct oracle o;
        bool has_failed = false;

        for (int64_t at_ns = SECOND; at_ns < 2 * SECOND && !has_failed; at_ns += 10 * MILLI) {
            describe(&o, profiles[i]);
            o.test.config.network_latency = constant(50 * MILLI);
            kill_worker_at(&o.test, 1, at_ns);
            oracle_begin(&o);
            oracle_until(&o, 3 * SECOND);
            has_failed = o.w->invariants.own->watch.restores.failed_event != 0;
            assert_u64(oracle_found(&o, "N5"), 0);
            oracle_end(&o);
        }
        assert_true(has_failed);
    }
}

static void N6_a_snapshot_ignores_the_pause(void **state)
{
    struct recoup_action take = {.type = RECOUP_ACTION_TAKE_SNAPSHOT};
    struct recoup_event finish = {.type = RECOUP_EVENT_SUBTASK_FINISHED};
    struct oracle o;

    (void)state;
    describe(&o, RECOUP_PROFILE_HARDENED);
    o.test.config.options.snapshot_min_pause_ns = 60 * SECOND;
    run_until(&o, CRASH_NS);
    take.take_snapshot.coordinator = RECOUP_SHUFFLE;
    plant(&o, &finish, take); // the end of stage "a" forces it
    assert_u64(o.w->invariants.total, 0);
    finish.subtask_finished.stage = 1;
    plant(&o, &finish, take);
    found(&o, "N6", "snapshot pause");
    oracle_end(&o);
}

// Both subtasks of "b" have finished, and a third stage runs.
static void begin_consumed(struct oracle *o, enum recoup_profile profile,
                           enum recoup_exchange exchange)
{
    describe(o, profile);
    o->test.inputs[0].exchange = exchange;
    reads(&o->test, stage(&o->test, "c", 1, constant(9 * SECOND)), 1, RECOUP_ALL_TO_ALL);
    run_until(o, 6 * SECOND);
    assert_u64(o->w->master.finished, 4);
}

static void reset(struct oracle *o, uint32_t gid)
{
    invariants_attempt_reset(o->w, invariant_held(o->w, gid));
}

static void T2_a_consumer_outlives_the_reset_of_its_input(void **state)
{
    struct oracle o;

    (void)state;
    begin_consumed(&o, RECOUP_PROFILE_HARDENED, RECOUP_ALL_TO_ALL);
    reset(&o, 0);
    reset(&o, 2);
    plant_nothing(&o, NULL);
    found(&o, "T2", "b[1] stays finished although its input a[0]");
    oracle_end(&o);

    begin_consumed(&o, RECOUP_PROFILE_FLINK_1_20, RECOUP_POINTWISE);
    reset(&o, 0);
    reset(&o, 2);
    plant_nothing(&o, NULL);
    assert_u64(o.w->invariants.total, 0);
    reset(&o, 1);
    plant_nothing(&o, NULL);
    found(&o, "T2", "b[1] stays finished although its input a[1]");
    oracle_end(&o);
}

static void T2_H29_explains_only_the_stage_that_restarted(void **state)
{
    (void)state;
    for (uint32_t restarted = 0; restarted < 2; restarted++) {
        const struct recoup_reset_range range = {{restarted, 0, 2},
                                                 RECOUP_RESET_COORDINATOR_UNSUPPORTED};
        struct recoup_action action = {.type = RECOUP_ACTION_RESET_SUBTASKS};
        struct oracle o;

        begin_consumed(&o, RECOUP_PROFILE_FLINK_1_20, RECOUP_POINTWISE);
        action.reset_subtasks.ranges = &range;
        action.reset_subtasks.n_ranges = 1;
        invariants_update(o.w, &(struct recoup_update){.actions = &action, .n_actions = 1});
        reset(&o, 0);
        plant_nothing(&o, NULL);
        assert_u64(oracle_found(&o, "T2"), 1);
        assert_true((oracle_hazard(&o, "T2") != NULL) == (restarted == 0));
        oracle_end(&o);
    }
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(S4_a_torn_tail_is_not_reported_once),
    cmocka_unit_test(S6_replay_consumes_more_or_less_than_the_log),
    cmocka_unit_test(S14_a_running_job_removes_what_it_must_keep),
    cmocka_unit_test(N2_a_snapshot_is_restored_without_its_event),
    cmocka_unit_test(N3_the_enumerator_contradicts_the_finished_subtasks),
    cmocka_unit_test(N5_a_failed_snapshot_becomes_a_recovery_point),
    cmocka_unit_test(N5_a_failed_snapshot_is_no_violation),
    cmocka_unit_test(N6_a_snapshot_ignores_the_pause),
    cmocka_unit_test(T2_a_consumer_outlives_the_reset_of_its_input),
    cmocka_unit_test(T2_H29_explains_only_the_stage_that_restarted),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "models_watch", tests);
}
