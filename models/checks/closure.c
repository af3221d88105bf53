// SPDX-License-Identifier: GPL-3.0-or-later
//
// No finished subtask outlives the reset of an input (T2). T4 and T10 see such a subtask only if
// it is still running, or if the job finishes.
#include "models/checks/internal.h"
#include "sim/banned.h"

// The first finished consumer of `producer` on an edge, or MODEL_NONE.
static uint32_t finished_consumer(const struct model_world *w, const struct recoup_edge_spec *edge,
                                  uint32_t producer)
{
    const struct model_world_stage *from = &w->stages[edge->producer];
    const struct model_world_stage *to = &w->stages[edge->consumer];
    uint32_t index = producer - from->gid_first;
    uint32_t first = 0;
    uint32_t count = to->parallelism;

    if (edge->exchange == RECOUP_POINTWISE && count > 0 && index < from->parallelism) {
        recoup_pointwise_consumers(from->parallelism, to->parallelism, index, &first, &count);
    }
    for (uint32_t gid = to->gid_first + first; gid < to->gid_first + first + count; gid++) {
        // A later failure may have taken over the consumer's reset.
        if (invariant_held(w, gid) != MODEL_NONE && regions_restart_ns(w, gid) < 0) {
            return gid;
        }
    }
    return MODEL_NONE;
}

static void report(struct model_world *w, uint32_t producer, uint32_t consumer)
{
    struct invariant_blame blame = invariant_mixing_blame(w, invariant_held(w, consumer));

    // Any other known issue has restored the wrong subtasks, which is already reported.
    if (blame.hazard == NULL || blame.hazard == invariant_blame(w, "H29").hazard) {
        invariants_report_blamed(w, "T2", blame,
                                 "%s[%u] stays finished although its input %s[%u] was reset",
                                 invariant_stage_name(w, consumer), invariant_index(w, consumer),
                                 invariant_stage_name(w, producer), invariant_index(w, producer));
    }
}

// Returns false after a violation. All producers on an all-to-all edge have the same consumers, so
// that edge is checked once for the `end` takings.
static bool check_producer(struct model_world *w, const struct model_attempt *producer,
                           uint64_t end)
{
    const struct model_world_stage *stage = &w->stages[producer->stage];

    for (uint32_t e = 0; e < stage->n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->out_edges[e]];
        uint64_t *seen = &w->invariants.own->watch.closure.edge_seen[stage->out_edges[e]];

        if (*seen == end && edge->exchange == RECOUP_ALL_TO_ALL) {
            continue;
        }
        *seen = end;
        uint32_t consumer = finished_consumer(w, edge, producer->gid);
        if (consumer != MODEL_NONE) {
            report(w, producer->gid, consumer);
            return false;
        }
    }
    return true;
}

void watch_check_closure(struct model_world *w)
{
    struct model_invariant_private *own = w->invariants.own;
    uint64_t end = sim_chunks_count(&own->takings);

    for (uint64_t i = own->watch.closure.takings_seen; i < end; i++) {
        const struct invariant_taking *taking = sim_chunks_at(&own->takings, i);
        const struct model_attempt *producer = world_attempt(w, taking->attempt);

        if (invariant_held(w, producer->gid) == MODEL_NONE && !check_producer(w, producer, end)) {
            break;
        }
    }
    own->watch.closure.takings_seen = end;
}
