// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/unrestored.h"

#include "models/duration.h"
#include "models/wide.h"
#include "models/world.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

static bool was_recovered(const struct model_world *w, uint32_t gid)
{
    const struct model_subtask *subtask = &w->subtasks[gid];

    return subtask->state == MODEL_SUBTASK_FINISHED &&
           world_attempt(w, subtask->attempt)->incarnation < w->master.incarnation;
}

// --- forward groups ------------------------------------------------------------------------------

// Flink does not derive a stage's parallelism from a forward producer whose start it has replayed.
bool unrestored_knows_parallelism(const struct model_world *w, uint32_t index)
{
    const struct model_world_stage *stage = &w->stages[index];
    const bool is_decided =
        w->config->profile == RECOUP_PROFILE_FLINK_1_20 && w->config->auto_parallelism.enabled;

    for (uint32_t e = 0; is_decided && e < stage->n_in_edges; e++) {
        if (shuffle_is_forward(w, stage->in_edges[e]) &&
            w->stages[w->edges[stage->in_edges[e]].producer].replayed_by == w->master.incarnation) {
            return false;
        }
    }
    return w->config->stages[index].parallelism != 0;
}

// A producer whose consumer has no parallelism yet prepares for the consumer's maximum
// (IntermediateResultPartition). A forward consumer reads only the first subpartition.
static uint32_t count_subpartitions(const struct model_world *w, uint32_t stage)
{
    uint32_t parallelism = w->stages[stage].parallelism;

    SIM_ASSERT(parallelism > 0);
    return (w->config->stages[stage].forward_max_parallelism + parallelism - 1) / parallelism;
}

static bool has_extra_subpartitions(const struct model_world *w, uint32_t stage)
{
    return w->config->stages[stage].forward_max_parallelism != 0 &&
           w->config->forgets_forward_groups && w->config->auto_parallelism.enabled &&
           w->stages[stage].replayed_by == w->master.incarnation &&
           w->stages[stage].parallelism > 0 && count_subpartitions(w, stage) > 1;
}

// Whether a forward producer had already decided the consumer's parallelism at that time.
static bool was_decided_before(const struct model_world *w, uint32_t consumer, int64_t at_ns)
{
    const struct model_stage *spec = &w->config->stages[consumer];

    for (uint32_t k = 0; k < spec->n_inputs; k++) {
        const struct model_input *input = &spec->inputs[k];

        if ((input->exchange == RECOUP_POINTWISE || input->is_also_pointwise) &&
            w->config->stages[input->stage].forward_max_parallelism != 0 &&
            w->stages[input->stage].decided_ns < at_ns) {
            return true;
        }
    }
    return false;
}

// AdaptiveBatchScheduler does not log when it fixes the parallelism of a forward consumer. A later
// input had one subpartition for each of its subtasks, but gets the maximum in a replay. The
// consumer still reads the logged ranges.
static bool overshoots(const struct model_world *w, const struct recoup_edge_spec *edge)
{
    const struct model_world_stage *consumer = &w->stages[edge->consumer];

    return w->config->stages[edge->consumer].late_input_max_parallelism > consumer->parallelism &&
           edge->exchange == RECOUP_ALL_TO_ALL && consumer->replayed_by == w->master.incarnation &&
           w->config->profile == RECOUP_PROFILE_FLINK_1_20 && w->config->auto_parallelism.enabled &&
           was_decided_before(w, edge->consumer, w->stages[edge->producer].decided_ns);
}

static bool has_overshooting_edge(const struct model_world *w, uint32_t stage)
{
    for (uint32_t e = 0; e < w->stages[stage].n_out_edges; e++) {
        if (overshoots(w, &w->edges[w->stages[stage].out_edges[e]])) {
            return true;
        }
    }
    return false;
}

bool unrestored_can_lose_rows(const struct model_world *w, uint32_t stage)
{
    return w->config->stages[stage].forwards_rows || w->config->stages[stage].is_late_input;
}

// StreamTask replaces the forward partitioner by a rebalancing one, unless the number of
// subpartitions happens to equal the producer's parallelism.
bool unrestored_loses_rows(const struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);

    if (attempt->overshoots) {
        return true;
    }
    return attempt->spreads && w->config->stages[attempt->stage].forwards_rows &&
           count_subpartitions(w, attempt->stage) != w->stages[attempt->stage].parallelism;
}

// --- partitions that fail a recovery -------------------------------------------------------------

// The JobManager expects a size for each subpartition, and a sound partition has only one.
static bool is_rejected_forward(const struct model_world *w, uint32_t edge, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    const uint32_t subtask = attempt->gid - w->stages[attempt->stage].gid_first;
    struct recoup_subtask consumer = {0};

    if (!shuffle_is_forward(w, edge) || !has_extra_subpartitions(w, attempt->stage)) {
        return false;
    }
    if (subtask < w->stages[w->edges[edge].consumer].parallelism) {
        recoup_subtask(w->master.job, w->edges[edge].consumer, subtask, &consumer);
    }
    return !attempt->spreads && !consumer.finished;
}

// The same check rejects a late input's partition from before the replay.
static bool is_too_narrow(const struct model_world *w, uint32_t edge, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    struct recoup_stage consumer;

    if (!w->config->stages[attempt->stage].is_late_input || attempt->overshoots) {
        return false;
    }
    recoup_stage(w->master.job, w->edges[edge].consumer, &consumer);
    return overshoots(w, &w->edges[edge]) && consumer.finished < consumer.parallelism;
}

// The JobManager describes each partition that it keeps, as it does for a deployment.
static bool is_shared_unevenly(const struct model_world *w, uint32_t edge, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);

    return shuffle_rejects_edge(w, edge) &&
           !shuffle_is_given_up(w, edge, attempt->gid - w->stages[attempt->stage].gid_first,
                                w->edges[edge].exchange == RECOUP_POINTWISE);
}

static bool is_recovered(const struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    const uint32_t subtask = attempt->gid - w->stages[attempt->stage].gid_first;
    struct recoup_subtask producer = {0};

    if (subtask < w->stages[attempt->stage].parallelism) {
        recoup_subtask(w->master.job, attempt->stage, subtask, &producer);
    }
    return producer.finished && (uint32_t)producer.attempt == index;
}

void unrestored_partition_arrives(struct model_world *w, uint32_t index)
{
    const struct model_world_stage *stage = &w->stages[world_attempt(w, index)->stage];

    // No recovery with a tier has failed in this way, and one that did would hide SHUFFLE-TIER.
    for (uint32_t e = 0; !w->config->has_shuffle_tier && e < stage->n_out_edges; e++) {
        const uint32_t edge = stage->out_edges[e];
        const bool is_shared = w->config->rejects_shared_outputs && is_recovered(w, index) &&
                               is_shared_unevenly(w, edge, index);

        if ((is_shared || is_rejected_forward(w, edge, index) || is_too_narrow(w, edge, index)) &&
            is_recovered(w, index) && shuffle_has_output(w, edge, index)) {
            w->master.report_bug = is_shared ? MODEL_ROOT_SHARED_OUTPUT : MODEL_ROOT_FORWARD_EDGE;
            recoup__job_corrupt_reports(w->master.job, false, true);
            return;
        }
    }
}

void unrestored_report_arrives(struct model_world *w, const struct recoup_event *report)
{
    if (w->master.job == NULL || recoup_phase(w->master.job) != RECOUP_PHASE_WAITING) {
        return;
    }
    for (uint32_t i = 0; i < report->worker_report.n_partitions; i++) {
        unrestored_partition_arrives(w, (uint32_t)report->worker_report.partitions[i].attempt);
    }
}

// --- the rest of a stage that restarts as a whole ------------------------------------------------

// Whether a subtask reads pointwise from a recovered one. With `given_up`, only from one whose
// output the recovery has not kept. It has not kept the size of that output either.
static bool reads_recovered(const struct model_world *w, uint32_t gid, bool given_up)
{
    const struct model_world_stage *stage = &w->stages[world_stage_of(w, gid)];

    for (uint32_t e = 0; e < stage->n_in_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->in_edges[e]];
        const struct model_world_stage *producer = &w->stages[edge->producer];
        uint32_t first = 0, count = 0;

        if (edge->exchange == RECOUP_POINTWISE) {
            recoup_pointwise_producers(producer->parallelism, stage->parallelism,
                                       gid - stage->gid_first, &first, &count);
        }
        for (uint32_t i = first; i < first + count; i++) {
            if (was_recovered(w, producer->gid_first + i) &&
                (!given_up || shuffle_is_given_up(w, stage->in_edges[e], i, true))) {
                return true;
            }
        }
    }
    return false;
}

void unrestored_stage_restarts(struct model_world *w, uint32_t index)
{
    const struct model_world_stage *stage = &w->stages[index];

    for (uint32_t gid = stage->gid_first; gid < stage->gid_first + stage->parallelism; gid++) {
        w->subtasks[gid].lacks_size = reads_recovered(w, gid, true);
    }
}

void unrestored_subtask_is_ready(struct model_world *w, uint32_t gid)
{
    w->subtasks[gid].lacks_size = false;
    if (reads_recovered(w, gid, false)) {
        w->master.has_met_unknown_size = true;
        invariants_report(w, "T2", "H29", "%s restarts without its producer",
                          w->config->stages[world_stage_of(w, gid)].name);
    }
}

// DefaultScheduler treats any exception of a restart as fatal.
void unrestored_tasks_restart(struct model_world *w)
{
    if (w->master.has_met_unknown_size) {
        if (w->steps != NULL) {
            steps_write(w, "fatal");
        }
        master_kill(w);
    }
}

// VertexwiseSchedulingStrategy knows only the subtasks that its own master has scheduled.
// Returns the attempt of a consumer that it would therefore schedule again, or MODEL_NONE.
static uint32_t find_recovered_consumer(const struct model_world *w,
                                        const struct recoup_edge_spec *edge, uint32_t index)
{
    const struct model_world_stage *consumer = &w->stages[edge->consumer];
    uint32_t first = 0;
    uint32_t count = consumer->blocked_inputs == 0 ? consumer->parallelism : 0;

    if (edge->exchange == RECOUP_POINTWISE && count > 0) {
        recoup_pointwise_consumers(w->stages[edge->producer].parallelism, count, index, &first,
                                   &count);
    }
    for (uint32_t i = first; i < first + count; i++) {
        if (was_recovered(w, consumer->gid_first + i) &&
            w->subtasks[consumer->gid_first + i].waiting_for == 0) {
            return w->subtasks[consumer->gid_first + i].attempt;
        }
    }
    return MODEL_NONE;
}

static void fail_job(struct model_world *w, enum model_incident incident,
                     enum model_root_cause root)
{
    if (w->steps != NULL) {
        steps_write(w, "restart allowed=0 delay=0");
    }
    regions_abandon(w);
    world_end_badly(w, MODEL_JOB_FAILED, incident_now(w, incident, root));
}

void unrestored_subtask_finishes(struct model_world *w, uint32_t gid)
{
    const uint32_t index = world_stage_of(w, gid);
    const struct model_world_stage *stage = &w->stages[index];

    if (w->master.has_met_unknown_size) {
        fail_job(w, MODEL_INCIDENT_SIZE_UNKNOWN, MODEL_ROOT_TWICE);
    }
    for (uint32_t e = 0; regions_apply(w) && e < stage->n_out_edges && !w->ended; e++) {
        const uint32_t consumer =
            find_recovered_consumer(w, &w->edges[stage->out_edges[e]], gid - stage->gid_first);

        if (consumer != MODEL_NONE) {
            fail_job(w, MODEL_INCIDENT_CONSUMER_FINISHED, invariants_stale_consumer(w, consumer));
        }
    }
}

// --- dynamic filters -----------------------------------------------------------------------------

// The collector of a filter has one subtask, so the narrowest input stands for it. Its filter is
// lost if an earlier master received it.
static bool lacks_filter(const struct model_world *w, uint32_t stage)
{
    const struct model_world_stage *scan = &w->stages[stage];
    const struct model_world_stage *collector = NULL;

    for (uint32_t e = 0; e < scan->n_in_edges; e++) {
        const struct model_world_stage *input = &w->stages[w->edges[scan->in_edges[e]].producer];

        if (collector == NULL || input->parallelism < collector->parallelism) {
            collector = input;
        }
    }
    uint32_t attempt = collector != NULL ? w->subtasks[collector->gid_first].attempt : MODEL_NONE;
    return attempt != MODEL_NONE && world_attempt(w, attempt)->incarnation < w->master.incarnation;
}

static void update_pruning(struct model_world *w, uint32_t stage)
{
    const struct model_stage *spec = &w->config->stages[stage];
    struct model_world_stage *scan = &w->stages[stage];

    if (scan->is_unpruned == lacks_filter(w, stage)) {
        return;
    }
    scan->is_unpruned = !scan->is_unpruned;
    scan->duration_factor_nano = scan->drawn_factor_nano;
    if (scan->is_unpruned && spec->source.kept_nano > 0) {
        scan->duration_factor_nano = (int64_t)wide_muldiv(
            (uint64_t)scan->drawn_factor_nano, SIM_LAW_NANO, (uint64_t)spec->source.kept_nano);
    }
    if (scan->coordinator != MODEL_NONE) {
        w->coordinators.list[scan->coordinator].mean_ns = duration_mean_ns(w, stage);
    }
    if (scan->is_unpruned) {
        invariants_report(w, "R16", "H48", "%s reads its whole table, because its filter is lost",
                          spec->name);
    }
}

void unrestored_attempt_starts(struct model_world *w, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);

    attempt->spreads = has_extra_subpartitions(w, attempt->stage);
    attempt->overshoots =
        w->config->stages[attempt->stage].is_late_input && has_overshooting_edge(w, attempt->stage);
    if (w->config->stages[attempt->stage].source.is_pruned) {
        update_pruning(w, attempt->stage);
    }
}

// --- HybridSource --------------------------------------------------------------------------------

// A snapshot follows a finished reader, so its enumerator has reached the last source. It cannot
// assign the splits of earlier sources that the other readers have returned.
void unrestored_reader_registers(struct model_world *w, uint32_t stage)
{
    const struct model_stage *spec = &w->config->stages[stage];

    if (spec->source.is_hybrid && w->stages[stage].restored_by == w->master.incarnation &&
        failover_can_restart_all(w)) {
        invariants_report(w, "R16", "H49", "the restored enumerator of %s fails the whole job",
                          spec->name);
        w->incidents.loss_roots[MODEL_CAUSE_DOWNSTREAM_OF_RESET] = MODEL_ROOT_HYBRID_SOURCE;
        failover_restart_all(w, MODEL_ROOT_HYBRID_SOURCE);
    }
}
