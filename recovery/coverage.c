// SPDX-License-Identifier: Apache-2.0
#include "recovery/coverage.h"

#include <string.h>

bool recoup__coverage_keeps_stage(const struct recoup__graph *graph, uint32_t stage,
                                  bool is_complete)
{
    RECOUP_ASSERT(stage < graph->n_stages);
    return is_complete || graph->nodes[stage].supporting == graph->nodes[stage].coordinator_count;
}

// Follows the next 64 causes from stage `first` on, with one bit each, so that a cause counts once
// however many paths lead from it. Returns the stage after the last of them.
static uint32_t count_some_causes(struct recoup__state *state, uint32_t covered_take,
                                  uint32_t first)
{
    const struct recoup__graph *graph = state->graph;
    uint32_t next = graph->n_stages;
    uint64_t bit = 1;

    for (uint32_t s = first; s < graph->n_stages; s++) {
        struct recoup__stage *stage = &state->stages[s];
        bool is_complete = recoup__state_stage_done(state, s) && stage->last_take <= covered_take;

        stage->discard_causes = 0;
        if (bit != 0 && !recoup__coverage_keeps_stage(graph, s, is_complete)) {
            stage->discard_causes = bit;
            bit <<= 1;
            next = bit == 0 ? s + 1 : next;
        }
        // Every subtask reads from each input stage, so a discarded input affects them all.
        for (uint32_t e = 0; e < graph->nodes[s].in_count; e++) {
            uint32_t producer = recoup__graph_in(graph, s, e)->producer;

            stage->discard_causes |= producer >= first ? state->stages[producer].discard_causes : 0;
        }
        for (uint64_t rest = stage->discard_causes; rest != 0; rest &= rest - 1) {
            stage->n_discard_causes++;
        }
    }
    return next;
}

void recoup__coverage_count_discard_causes(struct recoup__state *state, uint32_t covered_take)
{
    for (uint32_t s = 0; s < state->graph->n_stages; s++) {
        state->stages[s].n_discard_causes = 0;
    }
    for (uint32_t first = 0; first < state->graph->n_stages;) {
        first = count_some_causes(state, covered_take, first);
    }
}

// --- counting: a mark means that the successor would run the subtask -----------------------------

static bool has_mark(const struct recoup__stage *stage, uint32_t first, uint32_t count)
{
    for (uint32_t i = first; i < first + count; i++) {
        if (stage->marks[i] != 0) {
            return true;
        }
    }
    return false;
}

static void mark_consumers(const struct recoup__state *state, const struct recoup_edge_spec *edge)
{
    const struct recoup__stage *producer = &state->stages[edge->producer];
    const struct recoup__stage *consumer = &state->stages[edge->consumer];

    if (edge->exchange == RECOUP_ALL_TO_ALL) {
        if (has_mark(producer, 0, producer->parallelism)) {
            memset(consumer->marks, 1, consumer->parallelism);
        }
        return;
    }
    for (uint32_t i = 0; i < consumer->parallelism; i++) {
        uint32_t first, count;

        recoup_pointwise_producers(producer->parallelism, consumer->parallelism, i, &first, &count);
        if (has_mark(producer, first, count)) {
            consumer->marks[i] = 1;
        }
    }
}

static void mark_stage(const struct recoup__state *state, uint32_t s, struct recoup__stamp limit)
{
    const struct recoup__stage *stage = &state->stages[s];

    for (uint32_t i = 0; i < stage->parallelism; i++) {
        bool is_logged = (stage->subtasks[i].flags & RECOUP__FINISHED) != 0 &&
                         stage->stamps[i].event <= limit.event &&
                         stage->stamps[i].take <= limit.take;

        RECOUP_ASSERT(stage->marks[i] == 0);
        stage->marks[i] = is_logged ? 0 : 1;
    }
    for (uint32_t e = 0; e < state->graph->nodes[s].in_count; e++) {
        mark_consumers(state, recoup__graph_in(state->graph, s, e));
    }
    if (!recoup__coverage_keeps_stage(state->graph, s, !has_mark(stage, 0, stage->parallelism))) {
        memset(stage->marks, 1, stage->parallelism);
    }
}

uint64_t recoup__coverage_count_dropped(const struct recoup__state *state,
                                        recoup__coverage_limit *limit_of, const void *context)
{
    uint64_t count = 0;

    // Stages are in topological order, so the inputs of each are marked before it.
    for (uint32_t s = 0; s < state->graph->n_stages; s++) {
        if (recoup__state_initialized(state, s)) {
            mark_stage(state, s, limit_of(context, s));
        }
    }
    for (uint32_t s = 0; s < state->graph->n_stages; s++) {
        const struct recoup__stage *stage = &state->stages[s];

        for (uint32_t i = 0; i < stage->parallelism; i++) {
            count += (stage->subtasks[i].flags & RECOUP__FINISHED) != 0 ? stage->marks[i] : 0u;
            stage->marks[i] = 0;
        }
    }
    return count;
}
