// SPDX-License-Identifier: GPL-3.0-or-later
//
// Passes the steps of the leading master to the checks of watch.h.
#include <string.h>

#include "models/checks/internal.h"
#include "recovery/imitation.h"
#include "sim/banned.h"

#define SNAPSHOTS_CHUNK_SHIFT 6u

void watch_init(struct model_world *w)
{
    struct invariant_watch *watch = &w->invariants.own->watch;
    uint32_t n_stages = w->config->n_stages;

    sim_chunks_init(&watch->restores.snapshots, w->arena, sizeof(struct watch_snapshot),
                    SNAPSHOTS_CHUNK_SHIFT);
    watch->restores.restored = world_alloc(w, w->coordinators.count + 1, sizeof(uint64_t));
    watch->closure.edge_seen = world_alloc(w, w->n_edges + 1, sizeof(uint64_t));
    sim_chunks_init(&watch->points.list, w->arena, sizeof(struct watch_point),
                    SNAPSHOTS_CHUNK_SHIFT);
    watch->points.components =
        world_alloc(w, w->coordinators.count + 1, sizeof(*watch->points.components));
    watch_audit_init(w);
    if (w->config->options.recovery_enabled &&
        w->config->options.policy[RECOUP_POLICY_RELEASE_AFTER] != 0) {
        watch->points.needed = world_alloc(w, w->n_subtasks, sizeof(*watch->points.needed));
        watch->points.stages = world_alloc(w, n_stages, sizeof(*watch->points.stages));
    }
}

// The master starts, or discards all that it had restored.
static void start_over(struct model_world *w)
{
    struct invariant_watch *watch = &w->invariants.own->watch;

    memset(watch->restores.restored, 0, w->coordinators.count * sizeof(uint64_t));
    watch->restores.failed_event = 0;
    watch->loss_reports = 0;
    watch->budget = (struct watch_budget){.is_forced = true};
}

static void watch_action(struct model_world *w, const struct recoup_action *action)
{
    struct invariant_watch *watch = &w->invariants.own->watch;

    watch_writer_action(w, action);
    if (action->type == RECOUP_ACTION_REMOVE) {
        watch_check_removal(w, action);
    } else if (action->type == RECOUP_ACTION_RESTORE_COORDINATOR) {
        watch_snapshot_restored(w, action);
    } else if (action->type == RECOUP_ACTION_RECORDS_LOST) {
        watch->loss_reports++;
        watch->loss_epoch = action->records_lost.epoch;
        watch->loss_event = action->records_lost.event;
    } else if (action->type == RECOUP_ACTION_ADOPT_SUBTASKS) {
        watch_check_counts(w, w->master.job);
        watch->budget.is_forced = true;
        for (uint32_t i = 0; i < action->adopt_subtasks.n_ranges; i++) {
            watch_points_finished(w, action->adopt_subtasks.ranges[i]);
            watch_check_restored_subtasks(w, &action->adopt_subtasks.ranges[i]);
        }
    } else if (action->type == RECOUP_ACTION_RESET_SUBTASKS) {
        watch->budget.retries = 0; // the finishes that lacked a snapshot may be gone
    } else if (action->type == RECOUP_ACTION_MARK_FINISHED) {
        watch_check_restored_subtasks(w, &action->mark_finished);
    } else if (action->type == RECOUP_ACTION_PROTECTION_LOST) {
        watch->points.has_missed = true;
    } else if (action->type == RECOUP_ACTION_RECOVERY_FAILED) {
        start_over(w);
    }
}

static void watch_event(struct model_world *w, const struct recoup_event *event)
{
    struct invariant_watch *watch = &w->invariants.own->watch;

    watch_check_deadlines(w);
    if (event->type == RECOUP_EVENT_SUBTASK_FINISHED) {
        watch_points_finished(w, (struct recoup_range){event->subtask_finished.stage,
                                                       event->subtask_finished.subtask, 1});
    } else if (event->type == RECOUP_EVENT_TIMER) {
        watch_points_timer(w);
    } else if (event->type == RECOUP_EVENT_GLOBAL_FAILURE) {
        watch->writer.has_global_failure = true;
    } else if (event->type == RECOUP_EVENT_START) {
        start_over(w);
        watch_points_start(w);
        watch->writer = (struct watch_writer){.started_ns = w->now_ns};
    } else if (event->type == RECOUP_EVENT_SNAPSHOT) {
        watch_snapshot_delivered(w, event);
        watch_point_answered(w, event);
        watch_budget_answer(w, event);
    }
    if (!watch->writer.has_waited && recoup_phase(w->master.job) >= RECOUP_PHASE_WAITING) {
        watch->writer.has_waited = true;
        watch->writer.waiting_ns = w->now_ns;
        watch_check_counts(w, w->master.job);
    }
}

void watch_step(struct model_world *w, const struct recoup_event *event,
                const struct recoup_update *update)
{
    struct invariant_watch *watch = &w->invariants.own->watch;
    enum watch_request request = WATCH_REQUEST_NONE;

    if (w->master.running &&
        watch->closure.takings_seen < sim_chunks_count(&w->invariants.own->takings)) {
        watch_check_closure(w);
    }
    watch_event(w, event);
    watch_writer_event(w, event, update);
    for (uint32_t i = 0; i < update->n_actions; i++) {
        if (update->actions[i].type == RECOUP_ACTION_TAKE_SNAPSHOT) {
            bool is_retry = watch_component_asked(w, &update->actions[i]) &&
                            event->type == RECOUP_EVENT_TIMER && request != WATCH_REQUEST_POINT;

            request = is_retry ? WATCH_REQUEST_RETRY : WATCH_REQUEST_POINT;
            watch_point_requested(w, update->actions[i].take_snapshot.snapshot, update->event,
                                  is_retry);
            watch_snapshot_requested(w, event, update, &update->actions[i]);
        } else {
            watch_action(w, &update->actions[i]);
        }
    }
    if (event->type == RECOUP_EVENT_SUBTASK_FINISHED || request != WATCH_REQUEST_NONE) {
        watch_check_budget(w, event, request);
    }
    // A checkpoint saves late snapshots, or makes them unusable. They are then taken again at once.
    if (watch->points.has_missed && watch_fills_checkpoint(w)) {
        watch->budget.is_forced = true;
        watch->budget.retries = 0;
    }
    if (watch->restores.failed_event != 0) {
        watch_check_failed_snapshot(w);
    }
    if (watch->audit.is_on) {
        watch_audit_step(w, event, update);
        watch_audit_wait(w, event);
    }
}

void watch_recovered(struct model_world *w, bool is_comparable)
{
    if (is_comparable && !w->invariants.reference->failed) {
        watch_check_replay_totals(w);
        watch_check_restored_snapshots(w);
    }
    watch_check_restored_splits(w);
    watch_check_counts(w, w->master.job);
}
