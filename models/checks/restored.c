// SPDX-License-Identifier: GPL-3.0-or-later
//
// The details of a recovery that the set of finished subtasks does not show: what comes back with
// each subtask (R14), and whether a partition was given up too early (R5).
#include <string.h>

#include "models/checks/internal.h"
#include "sim/banned.h"

// The first detail of a restored subtask that differs from its finish, or NULL.
static const char *difference(struct model_world *w, const struct recoup_subtask *restored)
{
    uint32_t attempt = (uint32_t)restored->attempt;

    if (attempt >= w->n_attempts) {
        return "attempt";
    }
    if (restored->worker != world_attempt(w, attempt)->worker) {
        return "TaskManager";
    }
    if (restored->payload_bytes != w->config->engine.payload_bytes ||
        (restored->payload_bytes > 0 &&
         memcmp(restored->payload, engine_payload(w, attempt), restored->payload_bytes) != 0)) {
        return "payload";
    }
    const struct model_attempt *a = world_attempt(w, attempt);
    // The size of a source's output depends on its parallelism, which this master may not know yet.
    bool is_known =
        w->stages[a->stage].has_consumers && !w->config->stages[a->stage].source.present;

    return is_known && restored->bytes != schedule_stored_bytes(w, a) ? "size" : NULL;
}

void watch_check_restored_subtasks(struct model_world *w, const struct recoup_range *range)
{
    const int64_t *policy = w->config->options.policy;
    const char *stage = w->config->stages[range->stage].name;

    if (w->config->engine.changes_plan && policy[RECOUP_POLICY_GRAPH_CHECK] != 0 &&
        policy[RECOUP_POLICY_FRAMING] != 0) {
        invariants_report(w, "R14", NULL, "JobManager %u restores %s from the log of another plan",
                          w->master.incarnation, stage);
    }
    for (uint32_t i = range->first; i < range->first + range->count; i++) {
        struct recoup_subtask restored;

        recoup_subtask(w->master.job, range->stage, i, &restored);
        // The same step may have reset it again.
        const char *what = restored.finished ? difference(w, &restored) : NULL;
        if (what != NULL) {
            // A deposed master can replace a file between two reads of one record.
            bool is_spliced = w->zombies.removed && policy[RECOUP_POLICY_CHECKSUM] == 0;

            invariants_report(w, "R14", is_spliced ? "H16" : NULL,
                              "JobManager %u restores %s[%u] with the wrong %s",
                              w->master.incarnation, stage, i, what);
            return;
        }
    }
}

// Whether the replay left a consumer of the attempt unfinished. The library's state is of no use
// here, because it already has the resets that follow from the missing partitions.
static bool is_needed(const struct model_world *w, const struct model_attempt *a)
{
    const struct model_world_stage *stage = &w->stages[a->stage];

    for (uint32_t e = 0; e < stage->n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[stage->out_edges[e]];
        const struct model_world_stage *consumer = &w->stages[edge->consumer];
        uint32_t first = 0, count = consumer->parallelism;

        if (count == 0) {
            return true;
        }
        if (edge->exchange == RECOUP_POINTWISE) {
            recoup_pointwise_consumers(stage->parallelism, count, a->gid - stage->gid_first, &first,
                                       &count);
        }
        // Only the last one is examined, so that the cost is constant. It usually finishes last.
        if (invariant_held(w, consumer->gid_first + first + count - 1) == MODEL_NONE) {
            return true;
        }
    }
    return false;
}

void watch_check_waited(struct model_world *w, uint32_t attempt)
{
    const struct watch_writer *writer = &w->invariants.own->watch.writer;
    const struct recoup_options *options = &w->config->options;
    const struct model_attempt *a = world_attempt(w, attempt);
    bool is_silent = w->invariants.own->workers[a->worker].heard_by != w->master.incarnation;
    bool is_early =
        w->now_ns - writer->waiting_ns < world_option(w, MODEL_OPTION_WORKER_WAIT) ||
        (options->policy[RECOUP_POLICY_WAIT] != 0 &&
         w->now_ns - writer->started_ns < world_option(w, MODEL_OPTION_WORKER_DETECTION));

    if (is_silent && is_early && is_needed(w, a)) {
        invariants_report(w, "R5", NULL,
                          "JobManager %u stops waiting for TaskManager %u, which has the partition "
                          "of %s[%u], after only %lld ns",
                          w->master.incarnation, a->worker, invariant_stage_name(w, a->gid),
                          invariant_index(w, a->gid), (long long)(w->now_ns - writer->waiting_ns));
    }
}
