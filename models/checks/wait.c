// SPDX-License-Identifier: GPL-3.0-or-later
//
// The wait for workers, recomputed from the reports after every step (R5, W2, W3). That visits all
// subtasks each time, so only an audit does it.
#include "models/checks/internal.h"
#include "sim/banned.h"

static void note_report(struct model_world *w, const struct recoup_event *event)
{
    w->invariants.own->workers[event->worker_report.worker].excused_by = w->master.incarnation;
    for (uint32_t i = 0; i < event->worker_report.n_partitions; i++) {
        uint32_t attempt = (uint32_t)event->worker_report.partitions[i].attempt;
        struct invariant_shadow *shadow = invariant_shadow_change(w, attempt);

        if (shadow != NULL) {
            shadow->announced = w->master.incarnation;
        }
    }
}

// A worker that is lost before the wait is forgotten, and may be waited for like any other.
static void note_loss(struct model_world *w, uint32_t worker, bool is_waiting)
{
    w->invariants.own->workers[worker].excused_by = is_waiting ? w->master.incarnation : 0;
    for (uint32_t attempt = 0; attempt < w->n_attempts; attempt++) {
        if (world_attempt(w, attempt)->worker == worker &&
            invariant_shadow_of(w, attempt)->announced != 0) {
            invariant_shadow_change(w, attempt)->announced = 0;
        }
    }
}

static bool has_unfinished_consumer(const struct model_world *w, uint32_t stage, uint32_t index)
{
    struct recoup_stage producer, consumer;
    struct recoup_subtask subtask;

    recoup_stage(w->master.job, stage, &producer);
    for (uint32_t e = 0; e < w->stages[stage].n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[w->stages[stage].out_edges[e]];
        uint32_t first = 0, count = 0;

        recoup_stage(w->master.job, edge->consumer, &consumer);
        if (consumer.initialized && edge->exchange == RECOUP_POINTWISE) {
            recoup_pointwise_consumers(producer.parallelism, consumer.parallelism, index, &first,
                                       &count);
        } else if (!consumer.initialized || consumer.finished < consumer.parallelism) {
            return true;
        }
        for (uint32_t i = first; i < first + count; i++) {
            recoup_subtask(w->master.job, edge->consumer, i, &subtask);
            if (!subtask.finished) {
                return true;
            }
        }
    }
    return false;
}

static bool is_announced(const struct model_world *w, uint32_t attempt)
{
    return invariant_shadow_of(w, attempt)->announced == w->master.incarnation;
}

// Finds the needed partitions. Each is available exactly if it was reported, and when the recovery
// is over, all of them are.
static void check_needed(struct model_world *w, bool is_over)
{
    struct watch_audit *audit = &w->invariants.own->watch.audit;

    for (uint32_t gid = 0; gid < w->n_subtasks; gid++) {
        uint32_t stage = world_stage_of(w, gid), index = invariant_index(w, gid);
        struct recoup_subtask subtask;

        recoup_subtask(w->master.job, stage, index, &subtask);
        bool is_needed = subtask.finished && has_unfinished_consumer(w, stage, index);
        audit->subtasks[gid].awaited = is_needed ? (uint32_t)subtask.attempt : MODEL_NONE;
        if (!is_needed || audit->has_violation) {
            continue;
        }
        bool is_there = is_announced(w, (uint32_t)subtask.attempt);
        if (subtask.available != is_there || (is_over && !is_there)) {
            audit->has_violation = true;
            invariants_report(w, is_there ? "W3" : "W2", NULL,
                              "JobManager %u %s partition of %s[%u]", w->master.incarnation,
                              is_there ? "ignores the reported"
                                       : "relies on the unreported or lost",
                              w->config->stages[stage].name, index);
        }
    }
}

// Whether a master may still wait at `at_ns`.
static bool may_wait(const struct model_world *w, int64_t at_ns)
{
    const struct model_invariant_private *own = w->invariants.own;
    bool is_missing = false, is_silent = false;

    for (uint32_t gid = 0; gid < w->n_subtasks; gid++) {
        uint32_t attempt = own->watch.audit.subtasks[gid].awaited;

        if (attempt != MODEL_NONE && !is_announced(w, attempt)) {
            uint32_t worker = world_attempt(w, attempt)->worker;

            is_missing = true;
            is_silent = is_silent || own->workers[worker].excused_by != w->master.incarnation;
        }
    }
    return (is_missing &&
            at_ns - own->watch.writer.waiting_ns < world_option(w, MODEL_OPTION_WORKER_WAIT)) ||
           (is_silent &&
            at_ns - own->watch.writer.started_ns < world_option(w, MODEL_OPTION_WORKER_DETECTION));
}

void watch_audit_wait(struct model_world *w, const struct recoup_event *event)
{
    struct watch_audit *audit = &w->invariants.own->watch.audit;
    enum recoup_phase phase = recoup_phase(w->master.job);
    int64_t deadline_ns = recoup_deadline(w->master.job);
    bool was_waiting = audit->is_waiting;

    if (audit->has_concluded || phase > RECOUP_PHASE_RUNNING) {
        return;
    }
    if (event->type == RECOUP_EVENT_WORKER_REPORT) {
        note_report(w, event);
    } else if (event->type == RECOUP_EVENT_WORKER_LOST) {
        note_loss(w, event->worker_lost.worker, was_waiting);
    }
    audit->is_waiting = phase == RECOUP_PHASE_WAITING;
    if (was_waiting && !audit->is_waiting && may_wait(w, w->now_ns)) {
        invariants_report(w, "R5", NULL, "JobManager %u stops waiting for TaskManagers too early",
                          w->master.incarnation);
    }
    if (phase >= RECOUP_PHASE_WAITING) {
        audit->has_concluded = phase == RECOUP_PHASE_RUNNING;
        // Without memory, the resets for the last losses are left to a timer.
        check_needed(w, audit->has_concluded && deadline_ns > w->now_ns);
    }
    if (audit->is_waiting && deadline_ns > w->now_ns && !may_wait(w, deadline_ns - 1)) {
        invariants_report(w, "R5", NULL, "JobManager %u waits too long for TaskManagers",
                          w->master.incarnation);
    }
}
