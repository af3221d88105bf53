// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lineage (T10, T4) and the presence of inputs (T3).
//
// Each stage keeps the sum, modulo 2^64, of a mix of the attempts held as finished: it does not
// depend on their order and changes in O(1). An attempt's lineage is a mix, input by input, of what
// it consumes: of the producer stage's sum (all-to-all), or of the sum over its own producers
// (point-wise). At the end each held attempt's lineage is computed anew from the attempts finally
// held: if it consumed exactly these, the two agree.
#include "models/checks/internal.h"
#include "sim/banned.h"

static uint64_t mix64(uint64_t x)
{
    x ^= x >> 30;
    x *= UINT64_C(0xbf58476d1ce4e5b9);
    x ^= x >> 27;
    x *= UINT64_C(0x94d049bb133111eb);
    return x ^ x >> 31;
}

uint64_t invariant_mix(uint32_t gid, uint32_t attempt)
{
    SIM_DEBUG_ASSERT((attempt & INVARIANT_TAKEN) == 0);
    return mix64(((uint64_t)gid << 32 | attempt) + UINT64_C(0x9e3779b97f4a7c15));
}

// The sum over the producers of one consumer on a point-wise edge.
static uint64_t pointwise_sum(struct model_world *w, const struct recoup_edge_spec *edge,
                              uint32_t consumer)
{
    const struct model_world_stage *producer = &w->stages[edge->producer];
    uint64_t sum = 0;
    uint32_t first;
    uint32_t count;

    SIM_ASSERT(producer->parallelism > 0);
    recoup_pointwise_producers(producer->parallelism, w->stages[edge->consumer].parallelism,
                               consumer, &first, &count);
    SIM_ASSERT(first + count <= producer->parallelism);
    for (uint32_t i = first; i < first + count; i++) {
        uint32_t gid = producer->gid_first + i;
        uint32_t held = invariant_held(w, gid);

        sum += held != MODEL_NONE ? invariant_mix(gid, held) : 0;
    }
    return sum;
}

uint64_t invariant_inputs_lineage_anew(struct model_world *w, uint32_t index, uint32_t gid)
{
    struct model_world_stage *stage = &w->stages[index];
    uint64_t lineage = 0;
    bool same_for_all = true;

    SIM_ASSERT(gid >= stage->gid_first);
    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        bool all = edge->exchange == RECOUP_ALL_TO_ALL;
        uint64_t sum = all ? w->stages[edge->producer].lineage_sum
                           : pointwise_sum(w, edge, gid - stage->gid_first);

        SIM_ASSERT(edge->producer < w->config->n_stages);
        lineage += mix64(sum + (uint64_t)(stage->in_edges[e] + 1) * UINT64_C(0x9e3779b97f4a7c15));
        same_for_all = same_for_all && all;
    }
    stage->lineage = lineage;
    stage->lineage_known = same_for_all;
    return lineage;
}

void invariant_add_to_sum(struct model_world *w, uint32_t stage, uint64_t difference)
{
    struct model_world_stage *producer = &w->stages[stage];

    SIM_DEBUG_ASSERT(stage < w->config->n_stages);
    producer->lineage_sum += difference;
    for (uint32_t e = 0; e < producer->n_out_edges; e++) {
        w->stages[w->edges[producer->out_edges[e]].consumer].lineage_known = false;
    }
}

// --- T3 ------------------------------------------------------------------------------------------

static void check_input(struct model_world *w, uint32_t attempt, uint32_t producer)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    uint32_t held = invariant_held(w, producer);

    SIM_DEBUG_ASSERT(producer < w->n_subtasks);
    if (held == MODEL_NONE) {
        invariants_report(w, "T3", NULL, "%s[%u] starts (attempt %u) before %s[%u] is finished",
                          invariant_stage_name(w, a->gid), invariant_index(w, a->gid), attempt,
                          invariant_stage_name(w, producer), invariant_index(w, producer));
    } else if (world_attempt(w, held)->partition != MODEL_PARTITION_HELD) {
        invariants_report(w, "T3", NULL,
                          "%s[%u] starts (attempt %u) although the partition of %s[%u] is gone",
                          invariant_stage_name(w, a->gid), invariant_index(w, a->gid), attempt,
                          invariant_stage_name(w, producer), invariant_index(w, producer));
    }
    SIM_DEBUG_ASSERT(SIM_ERGO(held != MODEL_NONE, held < w->n_attempts));
}

// One producer of each input, in turn, so that it costs O(1) a start: with as many consumers as
// producers each is looked at once.
void invariants_check_inputs(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    const struct model_world_stage *stage = &w->stages[a->stage];
    uint32_t gid = a->gid;

    SIM_DEBUG_ASSERT(stage->parallelism > 0);
    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        const struct model_world_stage *producer = &w->stages[edge->producer];
        uint32_t *cursor = &w->invariants.own->cursor[stage->in_edges[e]];
        uint32_t first = 0;
        uint32_t count = producer->parallelism;

        if (count == 0) {
            invariants_report(w, "T3", NULL, "%s[%u] starts before stage %s is initialized",
                              invariant_stage_name(w, gid), invariant_index(w, gid),
                              w->config->stages[edge->producer].name);
            continue;
        }
        if (edge->exchange == RECOUP_POINTWISE) {
            recoup_pointwise_producers(producer->parallelism, stage->parallelism,
                                       gid - stage->gid_first, &first, &count);
        }
        SIM_DEBUG_ASSERT(count > 0);
        uint32_t at = *cursor < count ? *cursor : 0;
        *cursor = at + 1;
        check_input(w, attempt, producer->gid_first + first + at);
    }
}

// --- T10 -----------------------------------------------------------------------------------------

// The shadow state is not trusted at the end: the sums are made anew from what the world holds.
static void recompute_sums(struct model_world *w)
{
    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        const struct model_world_stage *stage = &w->stages[s];
        uint64_t sum = 0;

        for (uint32_t gid = stage->gid_first; gid < stage->gid_first + stage->capacity; gid++) {
            const struct model_subtask *subtask = &w->subtasks[gid];
            bool held = subtask->state == MODEL_SUBTASK_FINISHED;

            w->invariants.own->held[gid] = held ? subtask->attempt : MODEL_NONE;
            sum += held ? invariant_mix(gid, subtask->attempt) : 0;
        }
        invariant_add_to_sum(w, s, sum - stage->lineage_sum);
        SIM_ASSERT(stage->parallelism <= stage->capacity);
    }
    SIM_ASSERT(w->invariants.on);
}

// Every subtask holds one attempt, and that consumed what is held.
static void check_stage(struct model_world *w, uint32_t s)
{
    const struct model_world_stage *stage = &w->stages[s];
    struct invariant_tally mixed = {0};
    uint32_t missing = 0;

    SIM_ASSERT(s < w->config->n_stages);
    for (uint32_t gid = stage->gid_first; gid < stage->gid_first + stage->parallelism; gid++) {
        uint32_t held = invariant_held(w, gid);

        if (held == MODEL_NONE) {
            missing++;
        } else if (*invariant_lineage(w, held) != invariant_inputs_lineage(w, s, gid)) {
            invariant_tally_add(&mixed, invariant_mixing_blame(w, held), gid, held);
        }
    }
    if (missing > 0 || stage->parallelism == 0) {
        invariants_report(w, "T10", NULL,
                          "the job is finished, but %u of %u subtasks of stage %s are not", missing,
                          stage->parallelism, w->config->stages[s].name);
    }
    for (const struct invariant_tally_row *row = mixed.rows; row < mixed.rows + mixed.n_rows;
         row++) {
        invariants_report_blamed(w, "T10", row->blame,
                                 "%u subtask%s of stage %s read inputs that were later replaced; "
                                 "the first is %s[%u], attempt %u",
                                 row->n, row->n == 1 ? "" : "s", w->config->stages[s].name,
                                 w->config->stages[s].name, row->gid - stage->gid_first,
                                 row->attempt);
    }
}

enum model_root_cause invariants_stale_consumer(struct model_world *w, uint32_t attempt)
{
    const uint32_t gid = world_attempt(w, attempt)->gid;

    if (!w->invariants.on) {
        return MODEL_ROOT_UNKNOWN;
    }
    const struct invariant_blame blame = invariant_mixing_blame(w, attempt);
    invariants_report_blamed(w, "T10", blame,
                             "%s[%u] counts as finished, although its input was replaced",
                             invariant_stage_name(w, gid), invariant_index(w, gid));
    return blame.root;
}

// Every split of a source was read by exactly one held attempt.
static void check_splits(struct model_world *w, const struct model_coordinator_state *coordinator)
{
    struct model_split_census census = splits_census(w, coordinator->stage, invariant_held);
    struct invariant_blame blame = invariant_stage_taint(w, coordinator->stage).blame;

    if (census.missing > 0) {
        invariants_report_blamed(
            w, "T10", blame,
            "%u of %u splits of source %s are missing from the result; the first is "
            "split %u",
            census.missing, coordinator->splits, w->config->stages[coordinator->stage].name,
            census.first_missing);
    }
    if (census.repeated > 0) {
        invariants_report_blamed(
            w, "T10", blame,
            "%u of %u splits of source %s are in the result more than once; the "
            "first is split %u",
            census.repeated, coordinator->splits, w->config->stages[coordinator->stage].name,
            census.first_repeated);
    }
}

void invariants_check_lineage(struct model_world *w)
{
    SIM_ASSERT(w->state == MODEL_JOB_FINISHED);
    SIM_ASSERT(w->ended);
    recompute_sums(w);
    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        check_stage(w, s);
    }
    for (uint32_t i = 0; i < w->coordinators.count; i++) {
        if (w->coordinators.list[i].splits > 0) {
            check_splits(w, &w->coordinators.list[i]);
        }
    }
}
