// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which free slot an attempt gets. Flink makes two choices. The job's slot pool keeps a freed slot
// for a while, and hands out any of those (DefaultLocationPreferenceSlotSelectionStrategy). Only if
// it has none does the slot manager allocate another, and that fills one TaskManager after the
// other (AnyMatchingResourceMatchingStrategy).
#include "models/master/placement.h"

#include <string.h>

#include "models/world.h"

#include "sim/banned.h"

int placement_init(struct model_world *w)
{
    const size_t slots = (size_t)w->config->cluster.workers * w->config->cluster.slots;

    w->schedule.pool.kept_until_ns = world_alloc(w, slots, sizeof(int64_t));
    w->schedule.pool.listed = world_alloc_uncleared(w, slots, sizeof(uint32_t));
    return w->error;
}

void placement_keep(struct model_world *w, uint32_t worker, uint32_t slot)
{
    SIM_DEBUG_ASSERT(slot < w->config->cluster.slots);
    w->schedule.pool.kept_until_ns[(size_t)worker * w->config->cluster.slots + slot] =
        w->now_ns + w->config->timeouts.slot_idle_ns;
}

void placement_release(struct model_world *w, uint32_t first_worker, uint32_t n_workers)
{
    const size_t slots = w->config->cluster.slots;

    SIM_ASSERT(first_worker + n_workers <= w->config->cluster.workers);
    memset(&w->schedule.pool.kept_until_ns[first_worker * slots], 0,
           n_workers * slots * sizeof(int64_t));
}

void placement_begin(struct model_world *w)
{
    w->schedule.pool.is_listed = false;
}

// Lists the pool's free slots in descending order, so that the last one is the lowest.
static void list_pool(struct model_world *w)
{
    struct model_slot_pool *pool = &w->schedule.pool;
    const struct model_bitset *free_workers = &w->schedule.free_workers;
    const uint32_t slots = w->config->cluster.slots;

    SIM_ASSERT(!pool->is_listed);
    pool->is_listed = true;
    pool->n_listed = 0;
    for (uint32_t worker = bitset_first(free_workers); worker != MODEL_BITSET_END;
         worker = bitset_next(free_workers, worker + 1)) {
        for (uint32_t slot = 0; slot < slots; slot++) {
            if (pool->kept_until_ns[(size_t)worker * slots + slot] > w->now_ns &&
                schedule_is_slot_free(w, worker, slot)) {
                pool->listed[pool->n_listed++] = worker * slots + slot;
            }
        }
    }
    for (uint32_t low = 0, high = pool->n_listed; low + 1 < high; low++) {
        const uint32_t lower = pool->listed[low];

        pool->listed[low] = pool->listed[--high];
        pool->listed[high] = lower;
    }
}

// If the ready subtasks take all slots of the pool, and one is like the other, any order gives the
// same distribution of results.
static bool order_matters(const struct model_world *w, uint32_t stage)
{
    return w->schedule.ready.count + 1 < w->schedule.pool.n_listed ||
           w->config->stages[stage].duration.kind == SIM_LAW_TRACE;
}

static bool take_from_pool(struct model_world *w, uint32_t stage, struct model_slot *chosen)
{
    struct model_slot_pool *pool = &w->schedule.pool;
    const uint32_t slots = w->config->cluster.slots;

    if (!pool->is_listed) {
        list_pool(w);
    }
    // A subtask that prefers its producer's worker may have taken a listed slot.
    for (uint32_t n = 0; pool->n_listed > 0; n++) {
        const struct sim_law any = {.kind = SIM_LAW_UNIFORM, .b = pool->n_listed - 1};
        const uint32_t at =
            pool->n_listed > 1 && order_matters(w, stage)
                ? (uint32_t)world_sample(w, &any, MODEL_STREAM_PLACEMENT, w->n_attempts, n, 0)
                : pool->n_listed - 1;

        SIM_ASSERT(at < pool->n_listed);
        *chosen = (struct model_slot){pool->listed[at] / slots, pool->listed[at] % slots};
        pool->listed[at] = pool->listed[--pool->n_listed];
        if (schedule_is_slot_free(w, chosen->worker, chosen->slot)) {
            return true;
        }
    }
    return false;
}

// Flink prefers a slot on the worker of a pointwise producer (DefaultPreferredLocationsRetriever).
static uint32_t find_producer_worker(const struct model_world *w, uint32_t index, uint32_t gid)
{
    const struct model_world_stage *stage = &w->stages[index];

    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        const struct model_world_stage *producer = &w->stages[edge->producer];
        uint32_t first, count;

        if (edge->exchange != RECOUP_POINTWISE) {
            continue;
        }
        recoup_pointwise_producers(producer->parallelism, stage->parallelism,
                                   gid - stage->gid_first, &first, &count);
        for (uint32_t i = first; i < first + count; i++) {
            const uint32_t attempt = w->subtasks[producer->gid_first + i].attempt;

            if (attempt != MODEL_NONE &&
                bitset_has(&w->schedule.free_workers, world_attempt(w, attempt)->worker)) {
                return world_attempt(w, attempt)->worker;
            }
        }
    }
    return MODEL_NONE;
}

struct model_slot placement_choose(struct model_world *w, uint32_t gid)
{
    const uint32_t stage = world_stage_of(w, gid);
    struct model_slot chosen = {MODEL_NONE, MODEL_NONE};

    SIM_ASSERT(w->schedule.free_workers.count > 0);
    if (w->schedule.free_workers.count > 1) {
        chosen.worker = find_producer_worker(w, stage, gid);
        if (chosen.worker != MODEL_NONE || take_from_pool(w, stage, &chosen)) {
            return chosen;
        }
    }
    return (struct model_slot){bitset_first(&w->schedule.free_workers), MODEL_NONE};
}
