// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/recovery/support_world.h"

#include "recovery/imitation.h"
#include "recovery/job.h"
#include "tests/check.h"

uint32_t world_draw(struct world *w, uint32_t bound)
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
    if (!is_shuffle) {
        w->n_asked[asked.coordinator]++;
    }
    if (asked.coordinator == 0 && w->defect == DEFECT_SILENT) {
        return;
    }
    fails = fails || (asked.coordinator == 0 && w->defect == DEFECT_FAILS);
    if (w->random != 0) {
        time_ns = times_s[world_draw(w, 6)] * SECOND;
        fails = world_draw(w, 8) == 0;
    }
    assert_true(w->n_requests < REQUESTS_MAX);
    w->requests[w->n_requests++] = (struct request){
        asked, w->master.attempts, recoup__later(w->master.now_ns, time_ns), fails};
}

static int observe(struct master *m, const struct recoup_event *event, struct recoup_update *update)
{
    struct world *w = m->context;
    struct recoup_event changed = *event;

    if (event->type == RECOUP_EVENT_START && w->record_bytes > 0) {
        recoup__job_limit_records(m->job, w->record_bytes);
    }
    if (event->type == RECOUP_EVENT_IO && m->io.type == RECOUP_ACTION_SYNC && w->fails_syncs) {
        changed.io.error = RECOUP_EIO;
    }
    int rc = recoup_step(m->job, m->now_ns, &changed, update);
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

struct world *world_create(void)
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

static void answer(struct world *w, const struct request *request)
{
    uint32_t coordinator = request->asked.coordinator;
    bool is_oversize = coordinator == 0 && w->defect == DEFECT_OVERSIZE;
    bool is_small = coordinator == RECOUP_SHUFFLE && w->has_small_shuffle;
    size_t size = is_oversize ? w->record_bytes : is_small ? sizeof(uint32_t) : w->snapshot_bytes;
    uint8_t *bytes = calloc(1, size);

    memcpy(bytes, &request->attempts, sizeof request->attempts);
    assert_int_equal(master_snapshot(&w->master, request->asked.snapshot, coordinator,
                                     request->fails, bytes, size),
                     0);
    free(bytes);
}

void world_pass(struct world *w, unsigned seconds)
{
    for (unsigned second = 0; second < seconds; second++) {
        for (unsigned i = 0; i < w->n_requests;) {
            struct request request = w->requests[i];

            if (request.due_ns > w->master.now_ns) {
                i++;
                continue;
            }
            w->requests[i] = w->requests[--w->n_requests];
            answer(w, &request);
        }
        master_settle(&w->master);
        master_advance(&w->master, w->master.now_ns + SECOND);
        master_clear_trace(&w->master);
    }
}

void world_start(struct world *w)
{
    assert_int_equal(master_start(&w->master, 1), 0);
    world_pass(w, 60);
    for (uint32_t s = 0; s < w->master.graph.n_stages; s++) {
        assert_int_equal(master_initialize(&w->master, s, w->stages[0].parallelism), 0);
    }
}

void world_finish(struct world *w, uint32_t first, uint32_t count)
{
    for (uint32_t i = first; i < first + count; i++) {
        assert_int_equal(
            master_finish(&w->master, i / w->stages[0].parallelism, i % w->stages[0].parallelism),
            0);
        world_pass(w, 2);
    }
}

uint64_t world_kept_after_crash(struct world *w)
{
    struct master *m = &w->master;
    uint64_t promised = m->job->state.finished - recoup_uncovered_finishes(m->job);

    m->fail_to = 0;
    master_restart(m, m->epoch + 1);
    master_report_held(m);
    assert_true(m->recovered); // without a wait, so no partition is missing
    for (uint32_t c = 0; c < m->graph.n_coordinators; c++) {
        for (uint32_t i = 0; w->coordinators[c].batch_snapshot && i < w->stages[0].parallelism;
             i++) {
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
