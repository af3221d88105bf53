// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/unrestored.h"

#include "models/duration.h"
#include "models/wide.h"
#include "models/world.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

// --- forward groups ------------------------------------------------------------------------------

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

static bool is_needed(const struct model_world *w, const struct recoup_partition *partition)
{
    const struct model_world_stage *stage = &w->stages[partition->stage];

    for (uint32_t e = 0; e < stage->n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->out_edges[e]];
        struct recoup_subtask consumer = {0};

        if (partition->subtask < w->stages[edge->consumer].parallelism) {
            recoup_subtask(w->master.job, edge->consumer, partition->subtask, &consumer);
        }
        if (shuffle_is_forward(w, stage->out_edges[e]) && !consumer.finished) {
            return true;
        }
    }
    return false;
}

// The JobManager expects a size for each subpartition, and a sound partition has only one.
static bool is_rejected(const struct model_world *w, const struct recoup_partition *partition)
{
    struct recoup_subtask producer;

    if (!has_extra_subpartitions(w, partition->stage) ||
        partition->subtask >= w->stages[partition->stage].parallelism) {
        return false;
    }
    recoup_subtask(w->master.job, partition->stage, partition->subtask, &producer);
    return producer.finished && producer.attempt == partition->attempt &&
           !world_attempt(w, (uint32_t)partition->attempt)->spreads && is_needed(w, partition);
}

// The same check rejects a late input's partition from before the replay.
static bool is_too_narrow(const struct model_world *w, const struct recoup_partition *partition)
{
    const struct model_world_stage *stage = &w->stages[partition->stage];
    struct recoup_subtask producer;

    if (!w->config->stages[partition->stage].is_late_input ||
        partition->subtask >= stage->parallelism) {
        return false;
    }
    recoup_subtask(w->master.job, partition->stage, partition->subtask, &producer);
    if (!producer.finished || producer.attempt != partition->attempt ||
        world_attempt(w, (uint32_t)partition->attempt)->overshoots) {
        return false;
    }
    for (uint32_t e = 0; e < stage->n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->out_edges[e]];
        struct recoup_stage consumer;

        recoup_stage(w->master.job, edge->consumer, &consumer);
        if (overshoots(w, edge) && consumer.finished < consumer.parallelism) {
            return true;
        }
    }
    return false;
}

void unrestored_report_arrives(struct model_world *w, const struct recoup_event *report)
{
    struct model_master_state *m = &w->master;

    // No recovery with a tier has failed in this way, and one that did would hide SHUFFLE-TIER.
    if (m->job == NULL || recoup_phase(m->job) != RECOUP_PHASE_WAITING ||
        w->config->has_shuffle_tier) {
        return;
    }
    for (uint32_t i = 0; i < report->worker_report.n_partitions; i++) {
        const struct recoup_partition *partition = &report->worker_report.partitions[i];

        if (is_rejected(w, partition) || is_too_narrow(w, partition)) {
            m->report_bug = MODEL_ROOT_FORWARD_EDGE;
            recoup__job_corrupt_reports(m->job, false, true);
            return;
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
