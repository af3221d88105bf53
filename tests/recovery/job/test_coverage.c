// SPDX-License-Identifier: GPL-3.0-or-later
//
// How much finished work a successor keeps when snapshots are slow, fail or are never answered, and
// when partitions are released.
#include "recovery/job.h"
#include "tests/check.h"
#include "tests/recovery/support_job.h"

enum { WIDTH = 10, STAGES = 4, REQUESTS_MAX = 2048, SNAPSHOT_BYTES_MAX = 30000 };

struct request {
    struct asked asked;
    uint32_t attempts; // the content of the snapshot: how many finishes preceded the request
    int64_t due_ns;
    bool fails;
};

// Stages 0, 1 and 2 form a chain. Stage 3 joins 0 and 2.
struct world {
    struct recoup_stage_spec stages[STAGES];
    struct recoup_edge_spec edges[STAGES];
    struct recoup_coordinator_spec coordinators[3];
    struct disk disk;
    struct master master;

    int64_t snapshot_ns, shuffle_ns;
    size_t snapshot_bytes;
    unsigned failures; // of the next snapshots of coordinators
    uint64_t random;   // if not 0, it decides the times and failures instead
    struct request requests[REQUESTS_MAX];
    unsigned n_requests, n_points;
    uint32_t restored[3];
    bool is_throttled;
};

static uint32_t draw(struct world *w, uint32_t bound)
{
    w->random = w->random * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (uint32_t)(w->random >> 33) % bound;
}

static void note_request(struct world *w, struct asked asked)
{
    static const int64_t times_s[] = {0, 0, 3, 15, 40, 300};
    bool is_shuffle = asked.coordinator == RECOUP_SHUFFLE;
    int64_t time_ns = is_shuffle ? w->shuffle_ns : w->snapshot_ns;
    bool fails = !is_shuffle && w->failures > 0;

    w->failures -= fails ? 1 : 0;
    w->n_points += is_shuffle ? 1 : 0;
    if (w->random != 0) {
        time_ns = times_s[draw(w, 6)] * SECOND;
        fails = draw(w, 8) == 0;
    }
    assert_true(w->n_requests < REQUESTS_MAX);
    w->requests[w->n_requests++] = (struct request){
        asked, w->master.attempts, recoup__later(w->master.now_ns, time_ns), fails};
}

static int observe(struct master *m, const struct recoup_event *event, struct recoup_update *update)
{
    struct world *w = m->context;
    int rc = recoup_step(m->job, m->now_ns, event, update);

    for (uint32_t i = 0; i < update->n_actions; i++) {
        const struct recoup_action *a = &update->actions[i];

        if (a->type == RECOUP_ACTION_TAKE_SNAPSHOT) {
            note_request(w,
                         (struct asked){a->take_snapshot.snapshot, a->take_snapshot.coordinator});
        } else if (a->type == RECOUP_ACTION_THROTTLE) {
            w->is_throttled = a->throttle.on;
        } else if (a->type == RECOUP_ACTION_RESTORE_COORDINATOR &&
                   a->restore_coordinator.coordinator != RECOUP_SHUFFLE) {
            memcpy(&w->restored[a->restore_coordinator.coordinator], a->restore_coordinator.data,
                   sizeof(uint32_t));
        }
    }
    return rc;
}

static struct world *create(void)
{
    struct world *w = calloc(1, sizeof *w);
    struct recoup_graph graph = {{1}, 3, w->stages, 2, w->edges, 1, w->coordinators};

    for (uint32_t s = 0; s < STAGES; s++) {
        w->stages[s].parallelism = WIDTH;
        w->edges[s] = (struct recoup_edge_spec){s, s + 1, RECOUP_POINTWISE};
    }
    w->edges[3] = (struct recoup_edge_spec){0, 3, RECOUP_POINTWISE};
    w->coordinators[0] = (struct recoup_coordinator_spec){0, true};
    w->snapshot_bytes = sizeof(uint32_t);
    disk_init(&w->disk);
    master_init(&w->master, &w->disk, &graph, RECOUP_PROFILE_HARDENED);
    w->master.options.snapshot_min_pause_ns = 180 * SECOND;
    w->master.hold_snapshots = true;
    w->master.step = observe;
    w->master.context = w;
    return w;
}

static void pass(struct world *w, unsigned seconds)
{
    uint8_t bytes[SNAPSHOT_BYTES_MAX] = {0};

    for (unsigned second = 0; second < seconds; second++) {
        for (unsigned i = 0; i < w->n_requests;) {
            struct request request = w->requests[i];

            if (request.due_ns > w->master.now_ns) {
                i++;
                continue;
            }
            w->requests[i] = w->requests[--w->n_requests];
            memcpy(bytes, &request.attempts, sizeof request.attempts);
            assert_int_equal(master_snapshot(&w->master, request.asked.snapshot,
                                             request.asked.coordinator, request.fails, bytes,
                                             w->snapshot_bytes),
                             0);
        }
        master_settle(&w->master);
        master_advance(&w->master, w->master.now_ns + SECOND);
        master_clear_trace(&w->master);
    }
}

static void start(struct world *w)
{
    assert_int_equal(master_start(&w->master, 1), 0);
    pass(w, 60);
    for (uint32_t s = 0; s < w->master.graph.n_stages; s++) {
        assert_int_equal(master_initialize(&w->master, s, WIDTH), 0);
    }
}

// Subtasks are numbered through all stages.
static void finish(struct world *w, uint32_t first, uint32_t count)
{
    for (uint32_t i = first; i < first + count; i++) {
        assert_int_equal(master_finish(&w->master, i / WIDTH, i % WIDTH), 0);
        pass(w, 2);
    }
}

// Crashes the master and ends the test. Returns the number of finishes that its successor keeps.
static uint64_t kept_after_crash(struct world *w)
{
    struct master *m = &w->master;
    uint64_t promised = m->job->state.finished - recoup_uncovered_finishes(m->job);

    m->fail_to = 0;
    master_restart(m, 2);
    master_report_held(m);
    assert_true(m->recovered); // without a wait, so no partition is missing
    for (uint32_t c = 0; c < m->graph.n_coordinators; c++) {
        for (uint32_t i = 0; w->coordinators[c].batch_snapshot && i < WIDTH; i++) {
            uint32_t stage = w->coordinators[c].stage;

            assert_true(!master_finished(m, stage, i) ||
                        (uint32_t)master_attempt(m, stage, i) <= w->restored[c]);
        }
    }
    uint64_t kept = m->job->state.finished;
    assert_true(kept >= promised);
    master_put_away(m);
    free(w);
    return kept;
}

// With trim: all, the store waits for late snapshots instead of the job.
static void slow_snapshots_count_when_they_arrive(void **state)
{
    (void)state;
    for (int trim = 0; trim < 2; trim++) {
        struct world *w = create();

        w->master.options.policy[RECOUP_POLICY_TRIM] = trim;
        w->snapshot_ns = 100 * SECOND;
        start(w);
        finish(w, 0, 2 * WIDTH);
        assert_int_equal(recoup_uncovered_finishes(w->master.job), 2 * WIDTH);
        assert_int_equal(w->master.n_released, 0);
        pass(w, 102);
        assert_int_equal(recoup_uncovered_finishes(w->master.job), 0);
        assert_int_equal(w->master.n_released, WIDTH);
        assert_int_equal(kept_after_crash(w), 2 * WIDTH);
    }
}

static void late_snapshot_counts_after_a_compaction(void **state)
{
    struct world *w = create();

    (void)state;
    w->master.options.snapshot_min_pause_ns = 0;
    w->snapshot_bytes = SNAPSHOT_BYTES_MAX;
    start(w);
    finish(w, 0, WIDTH - 1);
    w->snapshot_ns = 400 * SECOND;
    finish(w, WIDTH - 1, 1);
    w->snapshot_ns = RECOUP_NEVER;
    pass(w, 302);
    assert_true(w->master.job->repair.boundary_event > 0);
    pass(w, 100);
    assert_int_equal(kept_after_crash(w), WIDTH);
}

// The late snapshot covers only some of the finishes of stage 1, which a boundary would merge.
static void compaction_waits_for_a_late_snapshot(void **state)
{
    struct world *w = create();

    (void)state;
    w->coordinators[0].stage = 1;
    w->master.options.snapshot_min_pause_ns = 0;
    w->snapshot_bytes = SNAPSHOT_BYTES_MAX;
    start(w);
    finish(w, 0, WIDTH - 1);
    w->snapshot_ns = 40 * SECOND;
    finish(w, WIDTH, 3);
    finish(w, WIDTH - 1, 1);
    w->snapshot_ns = RECOUP_NEVER;
    finish(w, WIDTH + 3, 1);
    pass(w, 40);
    assert_int_equal(kept_after_crash(w), WIDTH + 3);
}

static void failed_snapshot_is_retried_with_backoff(void **state)
{
    struct world *w = create();

    (void)state;
    start(w);
    finish(w, 0, WIDTH - 1);
    w->failures = 5;
    finish(w, WIDTH - 1, 1);
    pass(w, 10 + 20 + 40 + 80 + 80 - 3);
    assert_int_equal(w->n_points, 6);
    assert_int_equal(recoup_uncovered_finishes(w->master.job), WIDTH - 1);
    pass(w, 4);
    assert_int_equal(w->n_points, 7);
    assert_true(recoup_deadline(w->master.job) == RECOUP_NEVER);
    assert_int_equal(kept_after_crash(w), WIDTH);
}

static void timer_covers_finishes_except_in_flink(void **state)
{
    (void)state;
    for (int is_flink = 0; is_flink < 2; is_flink++) {
        struct world *w = create();

        recoup_options_init(&w->master.options,
                            is_flink ? RECOUP_PROFILE_FLINK_1_20 : RECOUP_PROFILE_HARDENED);
        w->master.options.recovery_enabled = true;
        start(w);
        finish(w, 0, 5);
        pass(w, 179);
        assert_int_equal(recoup_uncovered_finishes(w->master.job), 4);
        pass(w, 4);
        assert_int_equal(kept_after_crash(w), is_flink ? 1 : 5);
    }
}

static void silent_shuffle_master_does_not_throttle(void **state)
{
    (void)state;
    for (int trim = 0; trim < 2; trim++) {
        struct world *w = create();

        w->master.options.policy[RECOUP_POLICY_TRIM] = trim;
        w->master.options.snapshot_min_pause_ns = 0;
        w->master.limits.waiting_bytes = 10000;
        w->snapshot_bytes = 1000;
        w->shuffle_ns = RECOUP_NEVER;
        start(w);
        finish(w, 0, WIDTH);
        pass(w, 12);
        assert_false(w->is_throttled);
        assert_int_equal(kept_after_crash(w), trim ? WIDTH : 0);
    }
}

static void late_snapshot_of_a_replaced_finish_is_no_point(void **state)
{
    struct world *w = create();

    (void)state;
    w->master.options.policy[RECOUP_POLICY_TRIM] = 0;
    start(w);
    finish(w, 0, 3);
    pass(w, 180);
    w->snapshot_ns = 40 * SECOND;
    finish(w, 3, 1);
    assert_int_equal(master_fail(&w->master, 0, 3, 1), 0);
    finish(w, 3, 1);
    pass(w, 60);
    assert_int_equal(kept_after_crash(w), 1);
}

// The join keeps its other input too. Both go once the stage is complete.
static void inputs_stay_while_a_stage_would_restart(void **state)
{
    (void)state;
    for (int completes = 0; completes < 2; completes++) {
        struct world *w = create();

        w->master.graph.n_stages = w->master.graph.n_edges = STAGES;
        w->coordinators[0] = (struct recoup_coordinator_spec){2, false};
        start(w);
        finish(w, 0, 2 * WIDTH + 5);
        finish(w, 3 * WIDTH, 3);
        pass(w, 200);
        assert_int_equal(w->master.n_released, 0);
        assert_int_equal(recoup_uncovered_finishes(w->master.job), 5 + 3);
        if (completes) {
            finish(w, 2 * WIDTH + 5, 5);
            assert_int_equal(w->master.n_released, 3 + WIDTH + 3);
        }
        assert_int_equal(kept_after_crash(w), completes ? 3 * WIDTH + 3 : 2 * WIDTH);
    }
}

static void partitions_are_released_once_logging_has_ended(void **state)
{
    enum { AT_START, LATER, FENCED, CASES };

    (void)state;
    for (int when = 0; when < CASES; when++) {
        struct world *w = create();

        w->master.options.policy[RECOUP_POLICY_ON_ERROR] = when != LATER;
        w->master.fail_error = when == FENCED ? RECOUP_EFENCED : RECOUP_EIO;
        w->master.fail_from = 0;
        w->master.fail_to = when == AT_START ? UINT32_MAX : 0;
        start(w);
        assert_int_equal(w->master.recovery_error, when == AT_START ? RECOUP_EIO : 0);
        finish(w, 0, WIDTH + 3);
        w->master.fail_to = UINT32_MAX;
        finish(w, WIDTH + 3, 2);
        assert_int_equal(w->master.n_released, when == FENCED ? 0 : 5);
        assert_int_equal(recoup_uncovered_finishes(w->master.job), when == FENCED ? 2 : WIDTH + 5);
        master_put_away(&w->master);
        free(w);
    }
}

static void failed_recovery_releases_nothing_before_a_restart(void **state)
{
    struct world *w = create();

    (void)state;
    start(w);
    finish(w, 0, WIDTH);
    w->master.fail_error = RECOUP_EIO;
    w->master.fail_from = 0;
    w->master.fail_to = UINT32_MAX;
    master_restart(&w->master, 2);
    pass(w, 60);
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

// The simulator has only one coordinator per stage. Here the first stage has two.
static void random_snapshots_cover_what_is_kept(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 1000; seed++) {
        struct world *w = create();
        uint32_t next[3] = {0};

        w->random = seed;
        w->master.graph.n_coordinators = 3;
        w->coordinators[1] = w->coordinators[0];
        w->coordinators[2] = (struct recoup_coordinator_spec){1, true};
        w->snapshot_bytes = draw(w, 2) == 0 ? 4000 : sizeof(uint32_t);
        w->master.options.snapshot_min_pause_ns = draw(w, 3) * 15 * SECOND;
        start(w);
        w->master.fail_error = RECOUP_EIO;
        w->master.fail_from = w->master.operations + draw(w, 100);
        w->master.fail_to = w->master.fail_from + draw(w, 3);
        for (uint32_t steps = draw(w, 60); steps > 0; steps--) {
            uint32_t s = draw(w, 3);

            if (next[s] < (s == 0 ? WIDTH : next[s - 1])) {
                finish(w, s * WIDTH + next[s]++, 1);
            }
            pass(w, draw(w, 12));
        }
        if (seed % 2 == 0) {
            w->random = 0;
            w->master.fail_to = 0;
            pass(w, 30 + 80 + 3);
            assert_int_equal(recoup_uncovered_finishes(w->master.job), 0);
        }
        (void)kept_after_crash(w);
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
