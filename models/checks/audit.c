// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares the status that librecoup reports with what a successor would recover (S18). A real
// failover shows that for one moment only. A probe shows it after every checkpoint, too.
//
// The independent reader (S3) finds a log that is read wrongly. This finds one that was written
// wrongly, because it compares the replay with the state of the writer.
#include <string.h>

#include "models/checks/internal.h"
#include "models/checks/probe.h"
#include "sim/banned.h"

static struct watch_audit *audit_of(const struct model_world *w)
{
    return &w->invariants.own->watch.audit;
}

void watch_audit_init(struct model_world *w)
{
    struct watch_audit *audit = audit_of(w);

    audit->is_on = w->config->engine.is_audited && model_can_audit(w->config);
    if (audit->is_on) {
        audit->subtasks = world_alloc(w, w->n_subtasks, sizeof(*audit->subtasks));
        audit->stages = world_alloc(w, w->config->n_stages, sizeof(*audit->stages));
        audit->promises = world_alloc(w, w->config->n_stages, sizeof(*audit->promises));
    }
}

// --- what the successor recovers -----------------------------------------------------------------

static bool has_same_details(const struct recoup_subtask *a, const struct recoup_subtask *b)
{
    return a->bytes == b->bytes && a->worker == b->worker && a->payload_bytes == b->payload_bytes &&
           (a->payload_bytes == 0 || memcmp(a->payload, b->payload, a->payload_bytes) == 0);
}

static void note_finished(struct probe *probe, const struct recoup_range *range)
{
    struct model_world *w = probe->w;
    struct audit_subtask *subtasks = audit_of(w)->subtasks + w->stages[range->stage].gid_first;

    for (uint32_t i = range->first; i < range->first + range->count; i++) {
        struct recoup_subtask restored, held;

        recoup_subtask(probe->job, range->stage, i, &restored);
        recoup_subtask(w->master.job, range->stage, i, &held);
        subtasks[i].is_restored = true;
        // The same step may have reset it again, which keeps only the attempt.
        subtasks[i].is_same = held.finished && restored.attempt == held.attempt &&
                              (!restored.finished || has_same_details(&restored, &held));
    }
}

// The oldest snapshot of a stage's coordinators decides what is covered.
static void note_restored(struct model_world *w, const struct recoup_action *action)
{
    uint32_t index = w->coordinators.list[action->restore_coordinator.coordinator].stage;
    struct audit_stage *stage = &audit_of(w)->stages[index];
    struct watch_origin origin = watch_snapshot_origin(w, action);

    if (stage->n_restored++ == 0) {
        stage->origin = origin;
    }
    stage->origin.first = origin.first < stage->origin.first ? origin.first : stage->origin.first;
    stage->origin.last = origin.last < stage->origin.last ? origin.last : stage->origin.last;
}

static void note_action(struct probe *probe, const struct recoup_action *action)
{
    struct model_world *w = probe->w;
    struct audit_stage *stages = audit_of(w)->stages;

    if (action->type == RECOUP_ACTION_INITIALIZE_STAGE) {
        stages[action->initialize_stage.stage].parallelism = action->initialize_stage.parallelism;
    } else if (action->type == RECOUP_ACTION_MARK_FINISHED) {
        note_finished(probe, &action->mark_finished);
    } else if (action->type == RECOUP_ACTION_RESTORE_COORDINATOR &&
               action->restore_coordinator.coordinator != RECOUP_SHUFFLE) {
        note_restored(w, action);
    }
}

static void note_end(struct probe *probe)
{
    struct model_world *w = probe->w;

    watch_check_inputs_kept(w, probe->job);
    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        for (uint32_t i = 0; i < w->stages[s].parallelism; i++) {
            struct recoup_subtask kept, held;

            recoup_subtask(probe->job, s, i, &kept);
            recoup_subtask(w->master.job, s, i, &held);
            if (held.finished && !(kept.finished && kept.attempt == held.attempt)) {
                audit_of(w)->stages[s].n_lost++;
            }
        }
    }
}

// What the successor does wrong with a subtask whose last change is durable, or NULL.
static const char *mistake(struct model_world *w, uint32_t stage, uint32_t index, uint64_t durable)
{
    const struct watch_points *points = &w->invariants.own->watch.points;
    uint32_t gid = w->stages[stage].gid_first + index;
    const struct audit_subtask *subtask = &audit_of(w)->subtasks[gid];
    const struct audit_stage *probed = &audit_of(w)->stages[stage];
    bool has_snapshots = probed->n_restored == model_snapshot_coordinators(w->config, stage);
    struct watch_origin origin = has_snapshots ? probed->origin : (struct watch_origin){0};
    uint32_t needed = w->config->stages[stage].coordinator.batch_snapshot ? points->needed[gid] : 0;
    struct recoup_subtask held;

    if (subtask->is_restored && !subtask->is_same) {
        return "restores a wrong finish of";
    }
    if (subtask->is_restored) {
        return needed > origin.last ? "keeps, with an older snapshot, the finish of" : NULL;
    }
    recoup_subtask(w->master.job, stage, index, &held);
    bool is_covered =
        needed <= origin.first || (needed <= points->promised && points->promised_event <= durable);
    return held.finished && is_covered ? "loses the finish of" : NULL;
}

// Returns whether the successor has the right state of the stage.
static bool check_stage(struct model_world *w, uint32_t stage, uint64_t durable, const char *status)
{
    const struct watch_audit *audit = audit_of(w);
    const char *name = w->config->stages[stage].name;
    struct recoup_stage held;

    recoup_stage(w->master.job, stage, &held);
    if (audit->stages[stage].changed <= durable &&
        audit->stages[stage].parallelism != held.parallelism) {
        invariants_report(w, "S18", NULL,
                          "JobManager %u %s, but a successor has parallelism %u in %s",
                          w->master.incarnation, status, audit->stages[stage].parallelism, name);
        return false;
    }
    for (uint32_t i = 0; i < held.parallelism; i++) {
        bool is_durable = audit->subtasks[w->stages[stage].gid_first + i].changed <= durable;
        const char *what = is_durable ? mistake(w, stage, i, durable) : NULL;

        if (what != NULL) {
            invariants_report(w, "S18", NULL, "JobManager %u %s, but a successor %s %s[%u]",
                              w->master.incarnation, status, what, name, i);
            return false;
        }
    }
    return true;
}

bool watch_audit_probe(struct model_world *w, uint64_t durable)
{
    struct watch_audit *audit = audit_of(w);
    struct probe probe = {.w = w, .on_action = note_action, .on_end = note_end};
    const char *status = durable == UINT64_MAX ? "stops without an error" : "reports protection";

    // A master that has not recovered a log, or begun its own, promises nothing.
    if (!audit->has_state || audit->has_violation) {
        return false;
    }
    for (uint32_t gid = 0; gid < w->n_subtasks; gid++) {
        audit->subtasks[gid].is_restored = false;
    }
    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        audit->stages[s] = (struct audit_stage){.changed = audit->stages[s].changed};
    }
    probe_run(&probe, PROBE_SUCCESSOR);
    if (probe.error != 0 || probe.is_stalled) {
        audit->has_violation = true;
        invariants_report(w, "S18", NULL, "JobManager %u %s, but a successor cannot recover (%s)",
                          w->master.incarnation, status,
                          probe.is_stalled ? "it hangs" : recoup_error_name(probe.error));
    }
    for (uint32_t s = 0; s < w->config->n_stages && !audit->has_violation && w->error == 0; s++) {
        audit->has_violation = !check_stage(w, s, durable, status);
    }
    if (!audit->has_violation && w->error == 0) {
        watch_check_uncovered(w, false);
    }
    return !audit->has_violation && w->error == 0;
}

void watch_audit_sample(struct watch_audit *audit, uint64_t *occasions)
{
    *occasions += 1;
    audit->is_due = audit->is_due || (*occasions & (*occasions - 1)) == 0;
}

// --- masters that must be rejected ---------------------------------------------------------------

static void check_rejected(struct model_world *w, enum probe_kind kind, int expected)
{
    struct probe probe = {.w = w};

    probe_run(&probe, kind);
    if (probe.error != expected) {
        invariants_report(w, "R15", NULL, "a JobManager that must get %s gets %s",
                          recoup_error_name(expected), recoup_error_name(probe.error));
    } else if (probe.has_changed_log || probe.claim[0] != '\0') {
        invariants_report(w, "R15", NULL, "a JobManager gets %s, but changes the log's directory",
                          recoup_error_name(expected));
    }
}

// --- following the master ------------------------------------------------------------------------

static void note_changed(struct model_world *w, struct recoup_range range, uint64_t event)
{
    for (uint32_t i = range.first; i < range.first + range.count; i++) {
        audit_of(w)->subtasks[w->stages[range.stage].gid_first + i].changed = event;
    }
}

// `newest` is the last event so far. A change that was not logged is durable with the next
// checkpoint, and the status says nothing until then.
static void note_event(struct model_world *w, const struct recoup_event *event, uint64_t newest)
{
    struct watch_audit *audit = audit_of(w);

    if (event->type == RECOUP_EVENT_START) {
        memset(audit->subtasks, 0, w->n_subtasks * sizeof(*audit->subtasks));
        memset(audit->stages, 0, w->config->n_stages * sizeof(*audit->stages));
        *audit = (struct watch_audit){.is_on = true,
                                      .subtasks = audit->subtasks,
                                      .stages = audit->stages,
                                      .promises = audit->promises};
    } else if (event->type == RECOUP_EVENT_STAGE_INITIALIZED) {
        audit->stages[event->stage_initialized.stage].changed = newest;
        audit->has_state = true;
    } else if (event->type == RECOUP_EVENT_SUBTASK_FINISHED) {
        struct recoup_range range = {event->subtask_finished.stage, event->subtask_finished.subtask,
                                     1};

        note_changed(w, range, newest);
    }
}

static void note_command(struct model_world *w, const struct recoup_action *action, uint64_t newest)
{
    struct watch_audit *audit = audit_of(w);

    if (action->type == RECOUP_ACTION_RESET_SUBTASKS) {
        for (uint32_t i = 0; i < action->reset_subtasks.n_ranges; i++) {
            note_changed(w, action->reset_subtasks.ranges[i].range, newest);
        }
    } else if (action->type == RECOUP_ACTION_ADOPT_SUBTASKS) {
        for (uint32_t i = 0; i < action->adopt_subtasks.n_ranges; i++) {
            note_changed(w, action->adopt_subtasks.ranges[i], newest);
        }
    } else if (action->type == RECOUP_ACTION_DURABLE) {
        audit->durable = action->durable.event;
        watch_audit_sample(audit, &audit->acknowledgements);
    } else if (action->type == RECOUP_ACTION_RECOVERED) {
        audit->has_state = action->recovered.kind == RECOUP_RECOVERED_LOG;
        audit->is_due = true;
    } else if (action->type == RECOUP_ACTION_PROTECTION_RESTORED ||
               action->type == RECOUP_ACTION_REMOVE) {
        audit->is_due = true;
    } else if (action->type == RECOUP_ACTION_STOPPED && action->stopped.error == 0) {
        (void)watch_audit_probe(w, UINT64_MAX);
    }
}

void watch_audit_step(struct model_world *w, const struct recoup_event *event,
                      const struct recoup_update *update)
{
    struct watch_audit *audit = audit_of(w);
    struct recoup_stats stats;
    bool is_removing = false;

    recoup_stats(w->master.job, &stats);
    note_event(w, event, stats.events_accepted);
    for (uint32_t i = 0; i < update->n_actions; i++) {
        note_command(w, &update->actions[i], stats.events_accepted);
        is_removing = is_removing || update->actions[i].type == RECOUP_ACTION_REMOVE;
    }
    watch_kept_work_step(w, update, &stats);
    if (!w->ended) {
        watch_coverage_step(w, update, &stats);
        watch_log_budget_step(w, event, update, &stats);
        watch_latency_step(w, event, &stats);
    }
    // A checkpoint replaces the older files only when they are gone.
    if (!audit->is_due || event->type != RECOUP_EVENT_IO || is_removing || !stats.protected_now ||
        audit->durable == 0 || recoup_phase(w->master.job) != RECOUP_PHASE_RUNNING) {
        return;
    }
    audit->is_due = false;
    (void)watch_audit_probe(w, audit->durable);
    if (!audit->has_tried_rejections) {
        audit->has_tried_rejections = true;
        check_rejected(w, PROBE_OTHER_JOB, RECOUP_EFOREIGN);
        check_rejected(w, PROBE_OLD_EPOCH, RECOUP_EFENCED);
    }
}
