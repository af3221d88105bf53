// SPDX-License-Identifier: GPL-3.0-or-later
//
// Who reads which split of a source. Readers of Flink's file and sequence sources ask for the next
// split when they have none left, until the enumerator has none (IteratorSourceReaderBase,
// FileSource), so that the first wave of subtasks reads everything and later ones finish empty.
// Sources that assign by partition give each subtask its share (assignment: fixed).
#include "models/coordinator.h"

#include "models/duration.h"
#include "models/wide.h"
#include "models/world.h"

#include "sim/banned.h"

static struct model_coordinator_state *coordinator_of(struct model_world *w, uint32_t stage)
{
    SIM_ASSERT(w->stages[stage].coordinator < w->coordinators.count);
    return &w->coordinators.list[w->stages[stage].coordinator];
}

const struct model_split *splits_at(const struct model_world *w, uint32_t index)
{
    SIM_DEBUG_ASSERT(index < sim_chunks_count(&w->coordinators.given));
    return sim_chunks_at(&w->coordinators.given, index);
}

static uint32_t count_splits(const struct model_world *w, const struct model_attempt *attempt)
{
    uint32_t count = 0;

    for (uint32_t at = attempt->splits; at != MODEL_NONE; at = splits_at(w, at)->older)
        count++;
    SIM_DEBUG_ASSERT(count <= sim_chunks_count(&w->coordinators.given));
    return count;
}

// Gives a split of the pool to an attempt. False when out of memory.
static bool give(struct model_world *w, struct model_coordinator_state *c,
                 struct model_attempt *attempt, uint32_t number)
{
    uint64_t index = sim_chunks_count(&w->coordinators.given);
    struct model_split *split = index < MODEL_NONE ? sim_chunks_push(&w->coordinators.given) : NULL;

    SIM_ASSERT(c->owner[number] == MODEL_NONE);
    if (split == NULL) {
        w->error = SIM_ENOMEM;
        return false;
    }
    *split = (struct model_split){number, attempt->splits};
    attempt->splits = (uint32_t)index;
    c->owner[number] = attempt->gid - w->stages[c->stage].gid_first;
    bitset_remove(&c->pool, number);
    return true;
}

// --- assignment: fixed ---------------------------------------------------------------------------

static void earmark_quota(struct model_world *w, struct model_coordinator_state *c,
                          struct model_attempt *attempt)
{
    const struct model_world_stage *stage = &w->stages[c->stage];
    uint32_t subtask = attempt->gid - stage->gid_first;
    uint32_t left = c->splits / stage->parallelism + (subtask < c->splits % stage->parallelism);

    SIM_ASSERT(subtask < stage->parallelism);
    SIM_ASSERT(attempt->splits == MODEL_NONE);
    for (uint32_t split = bitset_first(&c->pool); left > 0 && split != MODEL_BITSET_END; left--) {
        if (!give(w, c, attempt, split))
            return;
        split = bitset_next(&c->pool, split + 1);
    }
}

uint32_t splits_held_back(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    int64_t run = attempt->end_ns - attempt->start_ns, since = w->now_ns - attempt->start_ns;

    SIM_ASSERT(attempt->state == MODEL_ATTEMPT_RUNNING);
    SIM_ASSERT(since >= 0);
    if (since >= run || w->config->stages[attempt->stage].source.assignment !=
                            MODEL_ASSIGNMENT_FIXED)
        return 0;
    uint32_t count = count_splits(w, attempt);
    return count > 0 ? count - 1 - (uint32_t)wide_muldiv((uint64_t)since, count, (uint64_t)run) : 0;
}

// --- assignment: pull ----------------------------------------------------------------------------

// A split takes the time of a subtask with an even share, over the splits in that share. It is
// drawn by the split's number, so that a new reader takes as long as the last one.
static int64_t reading_ns(struct model_world *w, const struct model_coordinator_state *c,
                          const struct model_attempt *attempt, uint32_t split)
{
    int64_t share_ns =
        duration_sample_ns(w, attempt, MODEL_STREAM_SPLIT, (uint64_t)c->stage << 32 | split, split);

    SIM_ASSERT(share_ns >= 0 && c->splits > 0);
    return (int64_t)wide_muldiv((uint64_t)share_ns, w->stages[c->stage].parallelism, c->splits);
}

void splits_requested(struct model_world *w, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    const struct model_subtask *subtask = &w->subtasks[attempt->gid];

    if (attempt->state == MODEL_ATTEMPT_RUNNING && attempt->end_ns > w->now_ns) {
        world_push(w, attempt->end_ns, MODEL_EVENT_SPLIT_REQUEST, index,
                   0); // its worker was frozen
        return;
    }
    if (attempt->state != MODEL_ATTEMPT_RUNNING || !w->master.running ||
        subtask->state != MODEL_SUBTASK_ACTIVE)
        return; // its master is gone or stopping, or is taking it back: nobody answers
    SIM_ASSERT(subtask->attempt == index && attempt->incarnation == w->master.incarnation);
    struct model_coordinator_state *c = coordinator_of(w, attempt->stage);
    uint32_t split = bitset_first(&c->pool);
    int64_t answered_ns = w->now_ns + worker_latency_to_worker(w, attempt->worker);
    attempt->end_ns = answered_ns;
    if (split == MODEL_BITSET_END) {
        world_push(w, answered_ns, MODEL_EVENT_ATTEMPT_END, index, 0);
    } else if (give(w, c, attempt, split)) {
        c->pulled_by[split] = 1 + c->owner[split];
        attempt->end_ns += reading_ns(w, c, attempt, split);
        attempt->end_ns += worker_latency_to_master(w, attempt->worker);
        world_push(w, attempt->end_ns, MODEL_EVENT_SPLIT_REQUEST, index, 0);
    }
}

bool splits_attempt_started(struct model_world *w, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    struct model_coordinator_state *c = coordinator_of(w, attempt->stage);

    SIM_ASSERT(attempt->state == MODEL_ATTEMPT_RUNNING);
    if (!coordinator_has_splits(c))
        return false;
    if (w->config->stages[c->stage].source.assignment == MODEL_ASSIGNMENT_FIXED) {
        earmark_quota(w, c, attempt);
        return false;
    }
    attempt->end_ns = w->now_ns + worker_latency_to_master(w, attempt->worker);
    world_push(w, attempt->end_ns, MODEL_EVENT_SPLIT_REQUEST, index, 0);
    return true;
}

uint64_t splits_output_bytes(struct model_world *w, const struct model_attempt *attempt,
                             uint64_t drawn)
{
    uint32_t s = attempt->stage;
    const struct model_source *source = &w->config->stages[s].source;
    const struct model_world_stage *stage = &w->stages[s];

    if (!source->present || source->splits == 0 || source->assignment == MODEL_ASSIGNMENT_FIXED)
        return drawn;
    // A master that has not replayed the stage yet knows only how many subtasks it may have.
    uint64_t parallelism = stage->parallelism != 0 ? stage->parallelism : stage->capacity;
    SIM_ASSERT(parallelism > 0);
    return wide_muldiv(drawn, count_splits(w, attempt) * parallelism, source->splits);
}

// --- back to the pool ----------------------------------------------------------------------------

void splits_subtasks_reset(struct model_world *w, uint32_t stage, uint32_t first, uint32_t count)
{
    uint32_t index = w->stages[stage].coordinator;

    SIM_ASSERT(first + count <= w->stages[stage].capacity);
    if (index == MODEL_NONE || !coordinator_has_splits(&w->coordinators.list[index]))
        return;
    struct model_coordinator_state *c = &w->coordinators.list[index];
    for (uint32_t k = 0; k < c->splits; k++) {
        if (c->owner[k] == MODEL_NONE || c->owner[k] < first || c->owner[k] - first >= count)
            continue;
        c->owner[k] = MODEL_NONE;
        bitset_add(&c->pool, k);
    }
    SIM_ASSERT(c->pool.count <= c->splits);
}

bool splits_may_retake(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    uint32_t stage = attempt->stage;

    SIM_ASSERT(attempt->gid >= w->stages[stage].gid_first);
    SIM_ASSERT(attempt->splits == MODEL_NONE || w->stages[stage].coordinator != MODEL_NONE);
    for (uint32_t at = attempt->splits; at != MODEL_NONE; at = splits_at(w, at)->older) {
        uint32_t owner = coordinator_of(w, stage)->owner[splits_at(w, at)->number];
        if (owner != MODEL_NONE && owner != attempt->gid - w->stages[stage].gid_first)
            return false;
    }
    return true;
}

bool splits_would_strand(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    uint32_t reader = 1 + attempt->gid - w->stages[attempt->stage].gid_first;
    uint32_t others = 0;

    if (w->stages[attempt->stage].coordinator == MODEL_NONE ||
        !coordinator_has_splits(coordinator_of(w, attempt->stage)))
        return false;
    const struct model_coordinator_state *c = coordinator_of(w, attempt->stage);
    for (uint32_t k = 0; k < c->splits; k++)
        others += c->pulled_by[k] == reader ? 1 : 0;
    for (uint32_t at = attempt->splits; at != MODEL_NONE; at = splits_at(w, at)->older)
        others -= c->pulled_by[splits_at(w, at)->number] == reader ? 1 : 0;
    SIM_ASSERT(others <= c->splits);
    return others > 0;
}

void splits_retake(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    uint32_t stage = attempt->stage;

    SIM_ASSERT(attempt->gid >= w->stages[stage].gid_first);
    SIM_ASSERT(splits_may_retake(w, index));
    for (uint32_t at = attempt->splits; at != MODEL_NONE; at = splits_at(w, at)->older) {
        struct model_coordinator_state *c = coordinator_of(w, stage);
        uint32_t split = splits_at(w, at)->number;
        c->owner[split] = attempt->gid - w->stages[stage].gid_first;
        bitset_remove(&c->pool, split);
    }
}
