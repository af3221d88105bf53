// SPDX-License-Identifier: GPL-3.0-or-later
//
// A snapshot's content is a header of little-endian numbers: its nominal size (8 bytes), and for a
// source a stretch of the enumerator's history (4 and 4) and the time (8). The log carries as many
// bytes as the scenario says. Where the library pads records, padding.c asks for them; otherwise
// zeros follow.
#include "models/coordinator.h"

#include "models/duration.h"
#include "models/master.h"
#include "models/world.h"

#include "sim/banned.h"

#define NOMINAL_BYTES 8u
#define START_AT 8u
#define END_AT 12u
#define TIME_AT 16u
#define SOURCE_BYTES COORDINATOR_HEAD_BYTES
#define SNAPSHOTS_SHIFT 4 // log2 of the snapshots in a chunk

static int init_one(struct model_world *w, uint32_t index, uint32_t stage)
{
    struct model_coordinator_state *c = &w->coordinators.list[index];
    const struct model_stage *spec = &w->config->stages[stage];

    SIM_ASSERT(spec->coordinator.present || spec->source.present);
    c->stage = stage;
    c->splits = spec->source.present ? spec->source.splits : 0;
    c->snapshot_bytes =
        spec->coordinator.state_bytes + (uint64_t)c->splits * spec->source.split_state_bytes;
    w->stages[stage].coordinator = index;
    if (!coordinator_has_splits(c))
        return 0;
    c->mean_ns = duration_mean_ns(w, stage);
    return enumerator_init(w, c);
}

// The extra coordinators follow all others, so those of one stage are not adjacent.
static uint32_t add_extras(struct model_world *w, uint32_t at)
{
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        uint64_t bytes = w->config->stages[i].coordinator.state_bytes;

        for (uint32_t k = 1; k < model_snapshot_coordinators(w->config, i); k++) {
            // The whole header identifies each snapshot.
            w->coordinators.list[at++] = (struct model_coordinator_state){
                .stage = i, .snapshot_bytes = bytes > SOURCE_BYTES ? bytes : SOURCE_BYTES};
        }
    }
    return at;
}

int coordinators_init(struct model_world *w)
{
    struct model_coordinators *all = &w->coordinators;
    uint32_t n = 0, at = 0;

    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        const struct model_stage *stage = &w->config->stages[i];

        n += stage->coordinator.present || stage->source.present ? 1u : 0u;
        n += stage->coordinator.batch_snapshot ? w->config->engine.extra_coordinators : 0u;
        w->stages[i].coordinator = MODEL_NONE;
    }
    all->list = world_alloc(w, n == 0 ? 1 : n, sizeof(*all->list));
    if (all->list == NULL)
        return SIM_ENOMEM;
    all->count = n;
    all->round_trip_ns = 2 * sim_law_mean_approximate(&w->config->network_latency);
    all->worker_died_ns = -1;
    sim_chunks_init(&all->snapshots, w->arena, sizeof(struct model_snapshot), SNAPSHOTS_SHIFT);
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        if (!w->config->stages[i].coordinator.present && !w->config->stages[i].source.present)
            continue;
        int error = init_one(w, at++, i);
        if (error != 0)
            return error;
    }
    at = add_extras(w, at);
    SIM_ASSERT(at == n);
    coordinators_fresh(w);
    return 0;
}

void coordinators_fresh(struct model_world *w)
{
    for (uint32_t i = 0; i < w->coordinators.count; i++) {
        struct model_coordinator_state *c = &w->coordinators.list[i];
        if (coordinator_has_splits(c))
            enumerator_clear(w, c);
    }
}

// --- snapshots ----------------------------------------------------------------------------------

// True when a split may be on its way to a worker that died less than a round trip ago: its
// acknowledgement never comes. Readers ask for splits, so a worker that has been dead for longer
// was sent none.
static bool awaits_dead_worker(const struct model_world *w, const struct model_coordinator_state *c)
{
    const struct model_coordinators *all = &w->coordinators;
    const struct model_world_stage *stage = &w->stages[c->stage];

    if (all->worker_died_ns < 0 || w->now_ns - all->worker_died_ns >= all->round_trip_ns)
        return false;
    for (uint32_t i = 0; i < stage->parallelism; i++) {
        const struct model_subtask *subtask = &w->subtasks[stage->gid_first + i];
        if (subtask->state != MODEL_SUBTASK_ACTIVE)
            continue;
        const struct model_attempt *attempt = world_attempt(w, subtask->attempt);
        if (attempt->state == MODEL_ATTEMPT_ENDED && attempt->splits != MODEL_NONE &&
            !w->workers.list[attempt->worker].alive &&
            w->now_ns - attempt->end_ns < all->round_trip_ns)
            return true;
    }
    return false;
}

static bool fails(struct model_world *w, uint32_t coordinator)
{
    const struct model_coordinator_state *c = &w->coordinators.list[coordinator];

    if (w->stages[c->stage].coordinator != coordinator)
        return false; // an extra one
    return engine_happens(w, ENGINE_DRAW_SNAPSHOT_FAILURE,
                          w->config->stages[c->stage].coordinator.failures_nano) ||
           awaits_dead_worker(w, c);
}

static void put_u32(uint8_t *at, uint32_t value)
{
    for (uint32_t i = 0; i < 4; i++)
        at[i] = (uint8_t)(value >> (8 * i));
}

static uint32_t get_u32(const uint8_t *at)
{
    return (uint32_t)at[0] | (uint32_t)at[1] << 8 | (uint32_t)at[2] << 16 | (uint32_t)at[3] << 24;
}

static void put_u64(uint8_t *at, uint64_t value)
{
    put_u32(at, (uint32_t)value);
    put_u32(at + 4, (uint32_t)(value >> 32));
}

static uint64_t get_u64(const uint8_t *at)
{
    return get_u32(at) | (uint64_t)get_u32(at + 4) << 32;
}

uint64_t coordinator_nominal_bytes(const uint8_t *data, size_t size)
{
    SIM_ASSERT(size == 0 || size >= NOMINAL_BYTES);
    return size == 0 ? 0 : get_u64(data);
}

// What Flink adds to a snapshot: for each subtask that was given splits, and for each of those.
static uint64_t flink_bytes(const struct model_coordinator_state *c)
{
    return 28 + 8 * (uint64_t)c->holders + 4 * (uint64_t)(c->splits - c->pool.count);
}

struct model_snapshot coordinator_state(const struct model_world *w, uint32_t coordinator)
{
    SIM_ASSERT(coordinator < w->coordinators.count);
    const struct model_coordinator_state *c = &w->coordinators.list[coordinator];
    struct model_snapshot snapshot = {
        .bytes = c->snapshot_bytes, .at_ns = INT64_MAX, .coordinator = coordinator};

    if (coordinator_has_splits(c)) {
        snapshot.bytes += master_pads(w) ? flink_bytes(c) : 0;
        snapshot.history_start = c->history_start;
        snapshot.history_end = (uint32_t)sim_chunks_count(&c->history);
    }
    return snapshot;
}

void coordinator_snapshot(struct model_world *w, uint32_t id, uint32_t coordinator)
{
    if (engine_happens(w, ENGINE_DRAW_NO_ANSWER, w->config->engine.unanswered_snapshots_nano))
        return;

    struct model_coordinators *all = &w->coordinators;
    uint64_t slot = sim_chunks_count(&all->snapshots);
    struct model_snapshot *snapshot = slot < MODEL_NONE ? sim_chunks_push(&all->snapshots) : NULL;

    if (snapshot == NULL) {
        w->error = SIM_ENOMEM;
        return;
    }
    if (coordinator != RECOUP_SHUFFLE) {
        *snapshot = coordinator_state(w, coordinator);
        snapshot->failed = fails(w, coordinator);
    }
    if (engine_happens(w, ENGINE_DRAW_SNAPSHOT_FAILURE, w->config->engine.snapshot_failures_nano))
        snapshot->failed = true;
    snapshot->at_ns = w->now_ns;
    snapshot->id = id;
    snapshot->coordinator = coordinator;
    snapshot->used = true;
    all->snapshots_pending++;
    if (!snapshot->failed)
        log_lag_snapshot(w, coordinator, snapshot->bytes);
    world_push(w, w->now_ns + engine_snapshot_ns(w), MODEL_EVENT_SNAPSHOT_DONE, (uint32_t)slot,
               w->master.incarnation);
}

// The bytes of a snapshot that the library receives. The rest of a padded one is only a length.
static size_t content_size(const struct model_world *w, const struct model_snapshot *snapshot)
{
    if (snapshot->failed || snapshot->coordinator == RECOUP_SHUFFLE)
        return 0;
    bool is_source = coordinator_has_splits(&w->coordinators.list[snapshot->coordinator]);
    if (is_source && (master_pads(w) || snapshot->bytes < SOURCE_BYTES))
        return SOURCE_BYTES;
    if (master_pads(w))
        return snapshot->bytes > 0 ? NOMINAL_BYTES : 0;
    SIM_ASSERT(snapshot->bytes <= RECOUP_EVENT_SIZE_MAX);
    return (size_t)snapshot->bytes;
}

struct recoup_event coordinator_snapshot_event(struct model_world *w,
                                               const struct model_snapshot *snapshot)
{
    struct model_coordinators *all = &w->coordinators;
    struct recoup_event event = {.type = RECOUP_EVENT_SNAPSHOT};
    size_t size = content_size(w, snapshot);

    if (size > all->content_size) {
        all->content = world_alloc(w, size + SOURCE_BYTES, 1);
        all->content_size = all->content != NULL ? size : 0;
    }
    event.snapshot.snapshot = snapshot->id;
    event.snapshot.coordinator = snapshot->coordinator;
    event.snapshot.failed = snapshot->failed || size > all->content_size;
    if (size > 0 && !event.snapshot.failed) {
        put_u64(all->content, snapshot->bytes);
        put_u32(all->content + START_AT, snapshot->history_start);
        put_u32(all->content + END_AT, snapshot->history_end);
        put_u64(all->content + TIME_AT, (uint64_t)snapshot->at_ns);
        event.snapshot.data = all->content;
        event.snapshot.size = size;
    }
    return event;
}

bool coordinator_snapshot_take(struct model_world *w, uint32_t slot, struct model_snapshot *taken)
{
    struct model_coordinators *all = &w->coordinators;
    struct model_snapshot *snapshot =
        slot < sim_chunks_count(&all->snapshots) ? sim_chunks_at(&all->snapshots, slot) : NULL;

    if (snapshot == NULL || !snapshot->used)
        return false;
    *taken = *snapshot;
    snapshot->used = false;
    if (--all->snapshots_pending == 0)
        sim_chunks_truncate(&all->snapshots, 0);
    return true;
}

bool coordinators_busy(const struct model_world *w)
{
    return w->coordinators.snapshots_pending > 0;
}

static uint64_t snapshots_taken(const struct recoup_job *job)
{
    struct recoup_stats stats;

    SIM_ASSERT(job != NULL);
    recoup_stats(job, &stats);
    return stats.snapshots;
}

void coordinator_snapshot_deliver(struct model_world *w, uint32_t slot)
{
    struct model_snapshot taken;

    // A master that stops takes no snapshot any more.
    if (!coordinator_snapshot_take(w, slot, &taken) || w->master.terminating)
        return;
    struct recoup_event event = coordinator_snapshot_event(w, &taken);
    uint64_t before = snapshots_taken(w->master.job);
    master_step(w, &event);
    backlog_snapshot_arrived(w, taken.at_ns);
    if (w->master.job != NULL && snapshots_taken(w->master.job) > before &&
        taken.bytes > event.snapshot.size)
        w->io.snapshot_bytes += taken.bytes - event.snapshot.size;
}

void coordinators_master_gone(struct model_world *w)
{
    sim_chunks_truncate(&w->coordinators.snapshots, 0);
    w->coordinators.snapshots_pending = 0;
}

void coordinator_restore(struct model_world *w, uint32_t coordinator, const void *data, size_t size)
{
    if (coordinator == RECOUP_SHUFFLE)
        return; // the modelled shuffle master's snapshot is a marker without content
    SIM_ASSERT(coordinator < w->coordinators.count);
    struct model_coordinator_state *c = &w->coordinators.list[coordinator];
    const uint8_t *bytes = data;
    w->stages[c->stage].restored_by = w->master.incarnation;
    if (!coordinator_has_splits(c))
        return;
    SIM_ALWAYS(size >= SOURCE_BYTES);
    enumerator_restore(w, c, get_u32(bytes + START_AT), get_u32(bytes + END_AT),
                       (int64_t)get_u64(bytes + TIME_AT));
}
