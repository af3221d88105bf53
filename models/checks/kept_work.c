// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks that enough work is kept. The other invariants accept a successor that keeps nothing.
//
//   R17  While only masters have failed, a successor needs no partition that was released.
//   L7   Every finish becomes recoverable, without a further finish.
//   W10  A partition that no successor can need is released.
//
// coverage.c applies the time limits of L7 and W10 during the run.
#include "models/checks/internal.h"
#include "recovery/imitation.h"
#include "sim/time_units.h"

#include "sim/banned.h"

// This repeats what the manual promises, so that a change of the library's constant is noticed.
#define SAVE_INTERVAL_NS NS_PER_S

static struct watch_audit *audit_of(const struct model_world *w)
{
    return &w->invariants.own->watch.audit;
}

// Whether `job` has finished all consumers of a subtask.
static bool is_consumed(const struct model_world *w, const struct recoup_job *job, uint32_t stage,
                        uint32_t subtask)
{
    struct recoup_stage producer, consumer;

    recoup_stage(job, stage, &producer);
    for (uint32_t e = 0; e < w->stages[stage].n_out_edges; e++) {
        const struct recoup_edge_spec *edge = &w->edges[w->stages[stage].out_edges[e]];
        uint32_t first, count;

        recoup_stage(job, edge->consumer, &consumer);
        if (consumer.initialized && consumer.finished == consumer.parallelism) {
            continue;
        }
        if (!consumer.initialized || edge->exchange == RECOUP_ALL_TO_ALL) {
            return false;
        }
        recoup_pointwise_consumers(producer.parallelism, consumer.parallelism, subtask, &first,
                                   &count);
        for (uint32_t i = first; i < first + count; i++) {
            struct recoup_subtask reader;

            recoup_subtask(job, edge->consumer, i, &reader);
            if (!reader.finished) {
                return false;
            }
        }
    }
    return true;
}

// --- R17 -----------------------------------------------------------------------------------------

// A master that fails before its own first record is durable does not exclude the later records of
// a deposed one. It could not know that the partitions of those finishes would be needed.
static bool was_released(const struct model_world *w, uint32_t attempt)
{
    return (world_attempt(w, attempt)->checks & (INVARIANT_RELEASED | INVARIANT_UNKNOWN)) ==
           INVARIANT_RELEASED;
}

void watch_check_inputs_kept(struct model_world *w, const struct recoup_job *successor)
{
    if (w->invariants.own->watch.has_other_loss ||
        recoup_phase(successor) != RECOUP_PHASE_WAITING) {
        return;
    }
    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        for (uint32_t i = 0; w->stages[s].n_out_edges > 0 && i < w->stages[s].capacity; i++) {
            struct recoup_subtask kept;

            recoup_subtask(successor, s, i, &kept);
            if (kept.finished && was_released(w, (uint32_t)kept.attempt) &&
                !is_consumed(w, successor, s, i)) {
                w->invariants.own->watch.has_other_loss = true; // report it once
                invariants_report(w, "R17", NULL,
                                  "a recovery needs the partition of %s[%u], which a JobManager "
                                  "has released",
                                  w->config->stages[s].name, i);
                return;
            }
        }
    }
}

// After these, a consumer runs again for a reason that no master could foresee.
static bool is_other_loss(const struct recoup_action *action)
{
    if (action->type != RECOUP_ACTION_RESET_SUBTASKS) {
        return action->type == RECOUP_ACTION_RECOVERY_FAILED;
    }
    for (uint32_t i = 0; i < action->reset_subtasks.n_ranges; i++) {
        if (action->reset_subtasks.ranges[i].reason == RECOUP_RESET_PARTITION_MISSING) {
            return true;
        }
    }
    return action->reset_subtasks.confirm;
}

// --- L7 ------------------------------------------------------------------------------------------

// Once the log has caught up, the next probe must find the last complete snapshots, however late
// they were. A checkpoint that began in the meantime can make them unusable.
static void promise_late_point(struct model_world *w, const struct recoup_stats *stats)
{
    struct watch_points *points = &w->invariants.own->watch.points;
    struct watch_audit *audit = audit_of(w);

    if (points->answered > points->promised && points->answered > audit->checkpoint_point &&
        audit->durable == stats->events_accepted &&
        w->now_ns - points->answered_ns > SAVE_INTERVAL_NS &&
        recoup_deadline(w->master.job) > w->now_ns && recoup__job_overflows(w->master.job) == 0) {
        points->promised = points->answered;
        points->promised_event = audit->durable;
        watch_audit_sample(audit, &audit->late_points);
    }
}

void watch_kept_work_step(struct model_world *w, const struct recoup_update *update,
                          const struct recoup_stats *stats)
{
    struct invariant_watch *watch = &w->invariants.own->watch;
    struct watch_audit *audit = &watch->audit;
    enum recoup_phase phase = recoup_phase(w->master.job);

    if (phase == RECOUP_PHASE_WAITING && !audit->has_checked_inputs) {
        audit->has_checked_inputs = true;
        watch_check_inputs_kept(w, w->master.job);
    }
    for (uint32_t i = 0; i < update->n_actions; i++) {
        watch->has_other_loss = watch->has_other_loss || is_other_loss(&update->actions[i]);
        if (update->actions[i].type == RECOUP_ACTION_RELEASE && !watch->has_other_loss) {
            watch_audit_sample(audit, &audit->releases);
        }
    }
    if (!stats->protected_now || recoup__job_in_checkpoint(w->master.job)) {
        audit->checkpoint_point = watch->points.count;
    } else if (phase == RECOUP_PHASE_RUNNING && !w->ended && !audit->has_violation) {
        promise_late_point(w, stats);
    }
}

void watch_check_uncovered(struct model_world *w, bool is_exact)
{
    uint64_t reported = recoup_uncovered_finishes(w->master.job);
    uint64_t lost = 0;

    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        lost += audit_of(w)->stages[s].n_lost;
    }
    if (reported < lost || (is_exact && reported > lost)) {
        audit_of(w)->has_violation = true;
        invariants_report(
            w, "S18", NULL,
            "JobManager %u counts %llu finishes as uncovered, but a successor loses %llu",
            w->master.incarnation, (unsigned long long)reported, (unsigned long long)lost);
    }
}

// --- W10 -----------------------------------------------------------------------------------------

bool watch_stage_restarts(const struct model_world *w, uint32_t stage, int64_t point)
{
    struct recoup_stage held;

    if (w->stages[stage].coordinator == MODEL_NONE ||
        w->config->stages[stage].coordinator.batch_snapshot) {
        return false;
    }
    recoup_stage(w->master.job, stage, &held);
    return !held.initialized || held.finished < held.parallelism ||
           w->invariants.own->watch.points.stages[stage].needed > point;
}

// Sets `restarts` of all that follows `cause`, and `is_held` of their other inputs.
static void spread_restart(struct model_world *w, uint32_t cause)
{
    struct audit_promise *stages = audit_of(w)->promises;

    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        const struct model_world_stage *stage = &w->stages[s];

        stages[s].restarts = s == cause;
        for (uint32_t e = 0; e < stage->n_in_edges; e++) {
            stages[s].restarts |= stages[w->edges[stage->in_edges[e]].producer].restarts;
        }
        for (uint32_t e = 0; stages[s].restarts && e < stage->n_in_edges; e++) {
            struct audit_promise *input = &stages[w->edges[stage->in_edges[e]].producer];

            input->is_held |= !input->restarts;
        }
    }
}

static bool must_be_released(const struct model_world *w, uint32_t stage, uint32_t subtask,
                             uint32_t point)
{
    struct recoup_subtask held;

    recoup_subtask(w->master.job, stage, subtask, &held);
    if (!held.available || !is_consumed(w, w->master.job, stage, subtask)) {
        return false;
    }
    for (uint32_t e = 0; e < w->stages[stage].n_out_edges; e++) {
        if (watch_points_needed_on(w, &w->edges[w->stages[stage].out_edges[e]], subtask) > point) {
            return false;
        }
    }
    // The time of a partition that was reported late begins with its report.
    return w->ended || !invariant_shadow_of(w, (uint32_t)held.attempt)->is_tracked_late;
}

void watch_check_released(struct model_world *w, uint32_t point)
{
    struct watch_audit *audit = audit_of(w);
    bool is_logging = !invariant_incarnation_of(w, w->master.incarnation)->failed;

    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        audit->promises[s].is_held = !w->config->release_partitions;
    }
    for (uint32_t s = 0; is_logging && s < w->config->n_stages; s++) {
        if (watch_stage_restarts(w, s, point)) {
            spread_restart(w, s);
        }
    }
    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        for (uint32_t i = 0; !audit->promises[s].is_held && i < w->stages[s].parallelism; i++) {
            if (must_be_released(w, s, i, point)) {
                audit->has_violation = true;
                invariants_report(w, "W10", NULL,
                                  "JobManager %u keeps the partition of %s[%u], which no successor "
                                  "can need",
                                  w->master.incarnation, w->config->stages[s].name, i);
                return;
            }
        }
    }
}

// --- when the master has caught up ---------------------------------------------------------------

void watch_check_caught_up(struct model_world *w, bool is_logging)
{
    struct watch_audit *audit = audit_of(w);
    bool is_probed = is_logging && watch_audit_probe(w, audit->durable);

    if (is_probed) {
        watch_check_uncovered(w, true);
    }
    // The documented exception: an incomplete stage whose coordinator has no snapshots, and all
    // that follows it.
    for (uint32_t s = 0; is_probed && s < w->config->n_stages; s++) {
        bool *restarts = &audit->promises[s].restarts;

        *restarts = watch_stage_restarts(w, s, UINT32_MAX);
        for (uint32_t e = 0; e < w->stages[s].n_in_edges; e++) {
            *restarts |= audit->promises[w->edges[w->stages[s].in_edges[e]].producer].restarts;
        }
        if (audit->stages[s].n_lost > 0 && !*restarts) {
            invariants_report(w, "L7", NULL,
                              "after the last fault, JobManager %u leaves %u of the finishes in %s "
                              "unrecoverable",
                              w->master.incarnation, audit->stages[s].n_lost,
                              w->config->stages[s].name);
            return;
        }
    }
    watch_check_released(w, UINT32_MAX);
}
