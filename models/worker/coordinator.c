// SPDX-License-Identifier: GPL-3.0-or-later
//
// A snapshot's bytes: the owners of the splits as runs of {subtask + 1 or 0 for the pool, number of
// splits}, two little-endian uint32 each. The log carries as many bytes as the scenario says
// (state, and split-state for each split): where the library pads records, a snapshot begins with
// its nominal size, a little-endian uint64, and padding.c asks for the rest; else zeros follow,
// after a run of no splits.
#include "models/coordinator.h"

#include <string.h>

#include "models/master.h"
#include "models/world.h"

#include "sim/banned.h"

#define RUN_BYTES 8u
#define NOMINAL_BYTES 8u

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
    c->owner = world_alloc(w, c->splits, sizeof(uint32_t));
    c->handed = world_alloc(w, c->splits, sizeof(uint32_t));
    c->pulled_by = world_alloc(w, c->splits, sizeof(uint32_t));
    if (c->owner == NULL || c->handed == NULL || c->pulled_by == NULL)
        return SIM_ENOMEM;
    return bitset_init(&c->pool, w->arena, c->splits);
}

int coordinators_init(struct model_world *w)
{
    struct model_coordinators *all = &w->coordinators;
    uint32_t n = 0, at = 0;

    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        n += w->config->stages[i].coordinator.present || w->config->stages[i].source.present ? 1u
                                                                                             : 0u;
        w->stages[i].coordinator = MODEL_NONE;
    }
    all->list = world_alloc(w, n == 0 ? 1 : n, sizeof(*all->list));
    all->snapshots = world_alloc_uncleared(w, MODEL_SNAPSHOTS_MAX, sizeof(*all->snapshots));
    if (all->list == NULL || all->snapshots == NULL)
        return SIM_ENOMEM;
    all->count = n;
    sim_chunks_init(&all->given, w->arena, sizeof(struct model_split), 12);
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        if (!w->config->stages[i].coordinator.present && !w->config->stages[i].source.present)
            continue;
        int error = init_one(w, at++, i);
        if (error != 0)
            return error;
    }
    SIM_ASSERT(at == n);
    coordinators_fresh(w);
    return 0;
}

void coordinators_fresh(struct model_world *w)
{
    for (uint32_t i = 0; i < w->coordinators.count; i++) {
        struct model_coordinator_state *c = &w->coordinators.list[i];
        SIM_ASSERT(w->stages[c->stage].coordinator == i);
        if (!coordinator_has_splits(c))
            continue;
        for (uint32_t k = 0; k < c->splits; k++) {
            c->owner[k] = MODEL_NONE;
            bitset_add(&c->pool, k);
        }
        SIM_ASSERT(c->pool.count == c->splits);
    }
}

// --- snapshots ----------------------------------------------------------------------------------

// Marks the splits that are not handed out yet as the pool's, in c->handed. False when one may be
// on its way to a worker that died less than a round trip ago: its acknowledgement never comes.
// (Readers ask for splits, so a worker that has been dead for longer was sent none.)
static bool capture(struct model_world *w, struct model_coordinator_state *c)
{
    struct model_world_stage *stage = &w->stages[c->stage];
    int64_t round_trip_ns = 2 * sim_law_mean_approximate(&w->config->network_latency);
    bool acknowledged = true;

    memcpy(c->handed, c->owner, (size_t)c->splits * sizeof(uint32_t));
    for (uint32_t i = 0; i < stage->parallelism; i++) {
        const struct model_subtask *subtask = &w->subtasks[stage->gid_first + i];
        if (subtask->state != MODEL_SUBTASK_ACTIVE)
            continue;
        const struct model_attempt *attempt = world_attempt(w, subtask->attempt);
        if (attempt->state == MODEL_ATTEMPT_ENDED && attempt->splits != MODEL_NONE &&
            !w->workers.list[attempt->worker].alive)
            acknowledged = acknowledged && w->now_ns - attempt->end_ns >= round_trip_ns;
        if (attempt->state != MODEL_ATTEMPT_RUNNING)
            continue;
        uint32_t held_back = splits_held_back(w, subtask->attempt);
        for (uint32_t at = attempt->splits; held_back > 0; held_back--) {
            const struct model_split *split = splits_at(w, at);
            c->handed[split->number] = MODEL_NONE;
            at = split->older;
        }
    }
    SIM_ASSERT(stage->parallelism <= stage->capacity);
    return acknowledged;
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

uint64_t coordinator_nominal_bytes(const uint8_t *data, size_t size)
{
    SIM_ASSERT(size == 0 || size >= NOMINAL_BYTES);
    return size == 0 ? 0 : get_u32(data) | (uint64_t)get_u32(data + 4) << 32;
}

static uint32_t count_runs(const struct model_coordinator_state *c)
{
    uint32_t runs = 0;

    for (uint32_t k = 0; k < c->splits; k++)
        runs += k == 0 || c->handed[k] != c->handed[k - 1] ? 1u : 0u;
    SIM_ASSERT(runs <= c->splits);
    return runs;
}

static void encode_runs(const struct model_coordinator_state *c, uint8_t *out)
{
    for (uint32_t k = 0; k < c->splits;) {
        uint32_t end = k + 1;
        while (end < c->splits && c->handed[end] == c->handed[k])
            end++;
        put_u32(out, c->handed[k] + 1); // MODEL_NONE becomes 0
        put_u32(out + 4, end - k);
        out += RUN_BYTES;
        k = end;
    }
}

// What Flink adds to a snapshot: for each subtask that was given splits, and for each of those.
static uint64_t flink_bytes(struct model_world *w, const struct model_coordinator_state *c)
{
    const struct model_world_stage *stage = &w->stages[c->stage];
    uint64_t bytes = 28;

    SIM_ASSERT(coordinator_has_splits(c));
    for (uint32_t k = 0; k < c->splits; k++)
        bytes += c->handed[k] != MODEL_NONE ? 4 : 0;
    for (uint32_t i = 0; i < stage->parallelism; i++) {
        uint8_t state = w->subtasks[stage->gid_first + i].state;
        bytes += state == MODEL_SUBTASK_ACTIVE || state == MODEL_SUBTASK_FINISHED ? 8 : 0;
    }
    return bytes;
}

static bool encode(struct model_world *w, struct model_coordinator_state *c,
                   struct model_snapshot *snapshot)
{
    uint32_t runs = coordinator_has_splits(c) ? count_runs(c) : 0;
    uint64_t content = coordinator_has_splits(c) ? (uint64_t)(runs + 1) * RUN_BYTES : 0;
    bool padded = master_pads(w);
    uint64_t nominal =
        c->snapshot_bytes + (coordinator_has_splits(c) && padded ? flink_bytes(w, c) : 0);
    uint64_t said = content > nominal ? content : nominal;
    uint64_t size = padded && said > 0 ? content + NOMINAL_BYTES : said;

    if (size == 0)
        return true;
    SIM_ASSERT(size <= RECOUP_EVENT_SIZE_MAX);
    snapshot->data = memory_allocate(&w->master.memory, (size_t)size);
    if (snapshot->data == NULL)
        return false;
    memset(snapshot->data, 0, (size_t)size);
    snapshot->size = (size_t)size;
    if (padded) {
        put_u64(snapshot->data, said);
        snapshot->unsaid = said > size ? said - size : 0;
    }
    if (coordinator_has_splits(c))
        encode_runs(c, snapshot->data + (padded ? NOMINAL_BYTES : 0));
    return true;
}

static uint32_t free_snapshot(const struct model_coordinators *all)
{
    uint32_t slot = 0;

    while (slot < all->snapshots_used && all->snapshots[slot].used)
        slot++;
    SIM_ALWAYS(slot < MODEL_SNAPSHOTS_MAX);
    return slot;
}

void coordinator_snapshot(struct model_world *w, uint32_t id, uint32_t coordinator)
{
    struct model_coordinators *all = &w->coordinators;
    uint32_t slot = free_snapshot(all);
    struct model_snapshot *snapshot = &all->snapshots[slot];

    SIM_ASSERT(coordinator == RECOUP_SHUFFLE || coordinator < all->count);
    if (slot == all->snapshots_used)
        all->snapshots_used++;
    *snapshot = (struct model_snapshot){.id = id, .coordinator = coordinator, .used = true};
    if (coordinator != RECOUP_SHUFFLE) {
        struct model_coordinator_state *c = &all->list[coordinator];
        snapshot->failed = coordinator_has_splits(c) && !capture(w, c);
        if (!snapshot->failed && !encode(w, c, snapshot))
            w->error = SIM_ENOMEM;
    }
    world_push(w, w->now_ns, MODEL_EVENT_SNAPSHOT_DONE, slot, w->master.incarnation);
}

struct model_snapshot coordinator_state(struct model_world *w, uint32_t coordinator)
{
    struct model_coordinator_state *c = &w->coordinators.list[coordinator];
    struct model_snapshot snapshot = {.coordinator = coordinator};

    SIM_ASSERT(coordinator < w->coordinators.count);
    if (coordinator_has_splits(c))
        memcpy(c->handed, c->owner, (size_t)c->splits * sizeof(uint32_t));
    if (!encode(w, c, &snapshot))
        w->error = SIM_ENOMEM;
    return snapshot;
}

struct recoup_event coordinator_snapshot_event(const struct model_snapshot *snapshot)
{
    struct recoup_event event = {.type = RECOUP_EVENT_SNAPSHOT};

    SIM_ASSERT(SIM_ERGO(snapshot->data == NULL, snapshot->size == 0));
    event.snapshot.snapshot = snapshot->id;
    event.snapshot.coordinator = snapshot->coordinator;
    event.snapshot.failed = snapshot->failed;
    event.snapshot.data = snapshot->data;
    event.snapshot.size = snapshot->size;
    return event;
}

struct sim_arena_idle coordinators_idle(const struct model_coordinators *all)
{
    SIM_ASSERT(all->snapshots_used <= MODEL_SNAPSHOTS_MAX);
    return (struct sim_arena_idle){all->snapshots + all->snapshots_used,
                                   (MODEL_SNAPSHOTS_MAX - all->snapshots_used) *
                                       sizeof(*all->snapshots)};
}

bool coordinators_busy(const struct model_world *w)
{
    const struct model_coordinators *all = &w->coordinators;

    for (uint32_t slot = 0; slot < all->snapshots_used; slot++)
        if (all->snapshots[slot].used)
            return true;
    SIM_ASSERT(all->snapshots_used <= MODEL_SNAPSHOTS_MAX);
    return false;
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
    struct model_snapshot *snapshot = &w->coordinators.snapshots[slot];

    SIM_ASSERT(slot < MODEL_SNAPSHOTS_MAX);
    if (!snapshot->used)
        return;  // its master died since
    SIM_ASSERT(slot < w->coordinators.snapshots_used);
    struct model_snapshot taken = *snapshot;
    struct recoup_event event = coordinator_snapshot_event(&taken);
    snapshot->used = false;
    if (!w->master.terminating) { // a master that stops takes no snapshot any more
        uint64_t before = snapshots_taken(w->master.job);
        master_step(w, &event);
        if (w->master.job != NULL && snapshots_taken(w->master.job) > before)
            w->io.snapshot_bytes += taken.unsaid;
    }
    memory_release(&w->master.memory, taken.data, taken.size);
}

void coordinators_master_gone(struct model_world *w)
{
    for (uint32_t i = 0; i < w->coordinators.snapshots_used; i++) {
        struct model_snapshot *snapshot = &w->coordinators.snapshots[i];
        if (snapshot->used)
            memory_release(&w->master.memory, snapshot->data, snapshot->size);
        snapshot->used = false;
    }
    w->coordinators.snapshots_used = 0;
    SIM_ASSERT(free_snapshot(&w->coordinators) == 0);
}

void coordinator_restore(struct model_world *w, uint32_t coordinator, const void *data, size_t size)
{
    if (coordinator == RECOUP_SHUFFLE)
        return; // the modelled shuffle master's snapshot is a marker without content
    SIM_ASSERT(coordinator < w->coordinators.count);
    struct model_coordinator_state *c = &w->coordinators.list[coordinator];
    const uint8_t *at = data;
    uint32_t split = 0;
    if (!coordinator_has_splits(c))
        return;
    if (master_pads(w)) {
        SIM_ALWAYS(size >= NOMINAL_BYTES);
        at += NOMINAL_BYTES;
        size -= NOMINAL_BYTES;
    }
    for (size_t used = 0; used + RUN_BYTES <= size && split < c->splits;
         used += RUN_BYTES, at += RUN_BYTES) {
        uint32_t owner = get_u32(at) - 1, count = get_u32(at + 4);
        SIM_ALWAYS(count > 0 && count <= c->splits - split);
        for (uint32_t k = 0; k < count; k++, split++) {
            c->owner[split] = owner;
            if (owner == MODEL_NONE)
                bitset_add(&c->pool, split);
            else
                bitset_remove(&c->pool, split);
        }
    }
    SIM_ALWAYS(split == c->splits);
}
