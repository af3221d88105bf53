// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the library does with the store, and says about it (R4, R6, R10, S1, S2, S8 to S13, S15,
// S16).
#include <string.h>

#include "models/checks/internal.h"
#include "recovery/imitation.h"
#include "sim/banned.h"

// --- DURABLE -------------------------------------------------------------------------------------

void invariants_durable(struct model_world *w, uint32_t incarnation, uint64_t event)
{
    struct invariant_incarnation *own;
    uint64_t kept;

    if (!w->invariants.on || !invariants_reserve(w)) {
        return;
    }
    own = invariant_incarnation_of(w, incarnation);
    kept = storage_durable_event(w, incarnation);
    SIM_ASSERT(incarnation == w->master.incarnation);
    // After a checkpoint that replaced them the watermark covers events that never came to be
    // written.
    if (event > kept && !own->replaced) {
        bool cached = w->config->storage.durable_at == RECOUP_DURABLE_AT_SYNC;

        invariants_report(w, "S1", cached ? "H5" : NULL,
                          "JobManager %u treats event %llu as durable, but the storage has events "
                          "only up to %llu",
                          incarnation, (unsigned long long)event, (unsigned long long)kept);
    }
    if (event < own->acked) {
        invariants_report(w, "S10", NULL,
                          "JobManager %u: the last durable event decreases from %llu to %llu",
                          incarnation,
                          (unsigned long long)own->acked, (unsigned long long)event);
    }
    if (own->lost && event > own->lost_at) {
        invariants_report(w, "S11", NULL,
                          "JobManager %u: event %llu is durable although logging stopped at event "
                          "%llu",
                          incarnation, (unsigned long long)event, (unsigned long long)own->lost_at);
    }
    // The record of a late snapshot does not cover the finishes between it and its request.
    if (w->config->options.policy[RECOUP_POLICY_RELEASE_AFTER] != 0 && !w->ended &&
        !w->invariants.own->watch.points.has_missed) {
        struct recoup_stats stats;

        recoup_stats(w->master.job, &stats);
        own->sealed =
            stats.recovery_point_event <= event ? stats.recovery_point_event : own->sealed;
    }
    own->acked = event > own->acked ? event : own->acked;
    own->accepted = event > own->accepted ? event : own->accepted;
    SIM_ASSERT(own->accepted >= own->acked);
}

// --- actions -------------------------------------------------------------------------------------

// S11: recording stops for good, and Flink leaves a line in its log.
static void protection_ends(struct model_world *w, const struct recoup_action *action)
{
    struct invariant_incarnation *own = invariant_incarnation_of(w, w->master.incarnation);
    // A scenario's limit of the queue is one more error after which Flink's policy gives up.
    bool is_full = (w->config->engine.queue_bytes > 0 || w->config->engine.record_bytes > 0) &&
                   recoup__job_overflows(w->master.job) > 0;
    const char *hazard = own->has_io_error || own->failed || is_full ? "H1"
                         : own->has_failed_snapshot                  ? "H4"
                                                                     : NULL;
    enum model_root_cause bug = failover_failure_root(w, action->protection_lost.error);
    enum model_root_cause root = hazard == NULL              ? MODEL_ROOT_UNKNOWN
                                 : w->heap.has_writer_failed ? MODEL_ROOT_HEAP
                                 : bug != MODEL_ROOT_UNKNOWN ? bug
                                                             : MODEL_ROOT_WRITE_ERROR;

    SIM_ASSERT(action->type == RECOUP_ACTION_PROTECTION_LOST);
    own->lost = true;
    own->lost_root = root;
    own->lost_at = own->accepted;
    if (w->config->options.policy[RECOUP_POLICY_ON_ERROR] == 0) {
        own->lost_blame = invariant_blame_as(w, hazard, root);
        invariants_report_blamed(w, "S11", own->lost_blame,
                                 "JobManager %u silently stops logging after event %llu (%s)",
                                 w->master.incarnation, (unsigned long long)own->lost_at,
                                 recoup_error_name(action->protection_lost.error));
    }
    SIM_ASSERT(own->lost_at == own->accepted);
}

static void protection_returns(struct model_world *w)
{
    struct invariant_incarnation *own = invariant_incarnation_of(w, w->master.incarnation);

    SIM_ASSERT(w->master.alive);
    own->lost = false;
    own->replaced = true;
    SIM_ASSERT(!own->lost);
}

// The known issue that has damaged or hidden a part of the log, or NULL.
static const char *harming_hazard(struct model_world *w)
{
    // After a failed write, Flink flushes its buffer again, which may begin inside a record.
    for (uint32_t i = 1; i < w->master.incarnation; i++) {
        const struct invariant_incarnation *writer = invariant_incarnation_of(w, i);

        if (writer->has_io_error && writer->lost_blame.hazard != NULL) {
            return writer->lost_blame.hazard;
        }
    }
    // Flink removes a log before it reports the failed recovery, so that removal is no evidence.
    return invariant_incarnation_of(w, w->master.incarnation)->wipes_sound_log
               ? NULL
               : invariant_log_blame(w).hazard;
}

// A log that has lost a file or a record can be refused for the gap, for the damage itself, or for
// later records that depend on what replay has skipped. If the policies rule that out, what harmed
// the log remains.
static const char *refusal_hazard(struct model_world *w, int error)
{
    const char *reason = error == RECOUP_EGAP ? "H5" : error == RECOUP_ECORRUPT ? "H11" : "H9";
    const char *harm = harming_hazard(w);
    bool has_lost_power = w->invariants.own->has_lost_power;

    if (harm == NULL && failover_has_read_two_writers(w)) {
        return "H16";
    }
    if ((harm != NULL || has_lost_power) && invariants_hazard_active(w, reason)) {
        return reason;
    }
    const char *power = has_lost_power ? invariant_power_blame(w).hazard : NULL;
    return power != NULL ? power : harm;
}

// R6: one recovery, one outcome, and failure never after success.
static void recovery_fails(struct model_world *w, const struct recoup_action *action)
{
    struct invariant_incarnation *own = invariant_incarnation_of(w, w->master.incarnation);

    SIM_ASSERT(w->master.incarnation > 0);
    if (own->failed || own->recovered) {
        invariants_report(w, "R6", NULL, "JobManager %u reports a failed recovery after it had %s",
                          w->master.incarnation, own->recovered ? "recovered" : "failed already");
    }
    // S7: only an operation that fails can make a log unreadable, or a power loss under policies
    // that do not prepare for it. A storage that takes too long says nothing about the log.
    // A file that was abandoned after an error is not synced, and its loss can leave a real gap.
    bool is_real_gap = action->recovery_failed.error == RECOUP_EGAP &&
                       (w->invariants.own->has_lost_abandoned_file ||
                        w->invariants.own->has_skipped_name) &&
                       w->invariants.reference->failed;
    bool is_other_plan =
        action->recovery_failed.error == RECOUP_EFOREIGN && w->config->engine.changes_plan;
    bool is_full =
        action->recovery_failed.error == RECOUP_ELIMIT && recoup__job_overflows(w->master.job) > 0;
    // W8 has reported a race, which says nothing about the log either.
    enum model_root_cause bug = failover_failure_root(w, action->recovery_failed.error);
    w->invariants.own->begins_new_log = bug == MODEL_ROOT_REPORT_RACE ||
                                        bug == MODEL_ROOT_FORWARD_EDGE ||
                                        bug == MODEL_ROOT_SHARED_OUTPUT;
    if (bug == MODEL_ROOT_FORWARD_EDGE) {
        invariants_report(w, "R16", invariants_hazard_of_root(bug),
                          "JobManager %u rejects the recovered partitions of a forward edge",
                          w->master.incarnation);
    } else if (bug == MODEL_ROOT_SHARED_OUTPUT) {
        invariants_report(w, "R16", invariants_hazard_of_root(bug),
                          "JobManager %u cannot describe a shared output", w->master.incarnation);
    } else if (bug == MODEL_ROOT_NEXT_RECOVERY) {
        invariants_report(w, "S7", invariants_hazard_of_root(bug),
                          "JobManager %u rejects the log, which has lacked the start of a stage "
                          "since the last failed recovery",
                          w->master.incarnation);
    } else if (bug == MODEL_ROOT_UNKNOWN && action->recovery_failed.error != RECOUP_ETIMEDOUT &&
               !own->has_io_error && !is_real_gap && !is_other_plan && !is_full) {
        invariants_report(w, "S7", refusal_hazard(w, action->recovery_failed.error),
                          "JobManager %u rejects the log of its predecessors (%s)",
                          w->master.incarnation, recoup_error_name(action->recovery_failed.error));
    }
    own->failed = true;
}

// W5: what is adopted is the output of the attempt that is held.
static void check_track(struct model_world *w, const struct recoup_partition *partition)
{
    uint32_t gid = w->stages[partition->stage].gid_first + partition->subtask;
    uint32_t held;

    SIM_ASSERT(partition->stage < w->config->n_stages);
    SIM_ASSERT(gid < w->n_subtasks);
    if (!w->master.settled) {
        return; // what this master holds is told later in this very update
    }
    held = invariant_held(w, gid);
    if (held == MODEL_NONE && w->invariants.own->adopting) {
        return; // it is held as soon as this update is carried out
    }
    if (held != (uint32_t)partition->attempt) {
        invariants_report(w, "W5", NULL,
                          "JobManager %u adopts attempt %u of %s[%u], which is not the finished "
                          "attempt",
                          w->master.incarnation, (uint32_t)partition->attempt,
                          invariant_stage_name(w, gid), partition->subtask);
    }
}

// W2, W5: a recovered partition is on the worker that produced and reported it.
static void check_location(struct model_world *w, const struct recoup_partition *partition)
{
    uint32_t attempt = (uint32_t)partition->attempt;
    const struct model_attempt *a = world_attempt(w, attempt);
    const struct model_invariant_private *own = w->invariants.own;
    // A late report can also arrive while the master reconciles, before it runs.
    bool is_reported_now = own->late_report_event == w->events && own->late_reporter == a->worker;
    bool is_reported = w->master.running || is_reported_now ||
                       invariant_shadow_of(w, attempt)->reported == w->master.incarnation;

    if (partition->worker != a->worker || !is_reported) {
        invariants_report(w, "W5", NULL,
                          "JobManager %u tracks attempt %u of %s[%u] on TaskManager %u, which has "
                          "not reported it",
                          w->master.incarnation, attempt, invariant_stage_name(w, a->gid),
                          partition->subtask, partition->worker);
    } else if (invariant_shadow_of(w, attempt)->lost_by == w->master.incarnation) {
        invariants_report(w, "W2", NULL, "JobManager %u tracks the lost partition of %s[%u]",
                          w->master.incarnation, invariant_stage_name(w, a->gid),
                          partition->subtask);
    } else if (w->invariants.own->workers[a->worker].lost_by == w->master.incarnation) {
        invariants_report(w, "W2", NULL, "JobManager %u tracks attempt %u of %s[%u] on the lost "
                                         "TaskManager %u",
                          w->master.incarnation, attempt, invariant_stage_name(w, a->gid),
                          partition->subtask, a->worker);
    }
}

static void note_tracked(struct model_world *w, uint32_t attempt)
{
    struct invariant_shadow *shadow = invariant_shadow_change(w, attempt);

    if (shadow != NULL) {
        shadow->tracked = w->master.incarnation;
        shadow->is_tracked_late = w->master.running;
    }
}

static void check_partitions(struct model_world *w, const struct recoup_action *action)
{
    struct invariant_consumed consumed = {.stage = MODEL_NONE};

    SIM_ASSERT(action->type == RECOUP_ACTION_TRACK || action->type == RECOUP_ACTION_RELEASE);
    for (uint32_t i = 0; i < action->partitions.n_partitions; i++) {
        const struct recoup_partition *partition = &action->partitions.partitions[i];

        if ((uint32_t)partition->attempt >= w->n_attempts) {
            invariants_report(w, "W5", NULL, "an action refers to attempt %u, which does not exist",
                              (uint32_t)partition->attempt);
        } else if (action->type == RECOUP_ACTION_TRACK) {
            check_track(w, partition);
            check_location(w, partition);
            note_tracked(w, (uint32_t)partition->attempt);
        } else {
            invariants_check_release(w, partition, &consumed);
        }
    }
    SIM_ASSERT(w->master.alive);
}

void invariants_stage_restarts(struct model_world *w, uint32_t stage)
{
    for (uint32_t i = 0; w->invariants.on && i < w->stages[stage].parallelism; i++) {
        invariant_taint(w, w->stages[stage].gid_first + i, invariant_blame(w, "H29"));
    }
}

static void check_reset(struct model_world *w, const struct recoup_action *action)
{
    uint32_t restarted = MODEL_NONE; // the stage that was last seen to restart as a whole

    SIM_ASSERT(action->type == RECOUP_ACTION_RESET_SUBTASKS);
    for (uint32_t i = 0; i < action->reset_subtasks.n_ranges; i++) {
        const struct recoup_reset_range *range = &action->reset_subtasks.ranges[i];
        bool is_stage_only = w->master.running && range->range.stage != restarted &&
                             range->reason == RECOUP_RESET_COORDINATOR_UNSUPPORTED;

        restarted = is_stage_only ? range->range.stage : restarted;
        if (is_stage_only) {
            invariants_stage_restarts(w, range->range.stage);
        }
        if (w->master.running || !w->master.settled) {
            continue;
        }
        if (range->reason == RECOUP_RESET_PARTITION_MISSING) {
            invariants_check_missing(w, &range->range);
        }
    }
    SIM_ASSERT(w->master.alive);
}

static void check_action(struct model_world *w, const struct recoup_action *action)
{
    SIM_ASSERT(action->type <= RECOUP_ACTION_RECORDS_LOST);
    if (action->type == RECOUP_ACTION_RECORDS_LOST) {
        invariant_incarnation_of(w, w->master.incarnation)->told = true;
    } else if (action->type == RECOUP_ACTION_PROTECTION_LOST) {
        protection_ends(w, action);
    } else if (action->type == RECOUP_ACTION_PROTECTION_RESTORED) {
        protection_returns(w);
    } else if (action->type == RECOUP_ACTION_RECOVERY_FAILED) {
        recovery_fails(w, action);
    } else if (action->type == RECOUP_ACTION_TRACK || action->type == RECOUP_ACTION_RELEASE) {
        check_partitions(w, action);
    } else if (action->type == RECOUP_ACTION_RESET_SUBTASKS) {
        check_reset(w, action);
    } else if (action->type == RECOUP_ACTION_ADOPT_SUBTASKS) {
        w->invariants.own->adopting = true;
    }
    SIM_ASSERT(w->master.job != NULL);
}

// --- S8, S9: what waits --------------------------------------------------------------------------

// A checkpoint queues the snapshots of all coordinators at once.
static uint64_t checkpoint_bytes(const struct model_world *w)
{
    uint64_t bytes = 0;

    for (uint32_t i = 0; i < w->coordinators.count; i++) {
        bytes += w->coordinators.list[i].snapshot_bytes;
    }
    return bytes;
}

// S8: the queue, a record that exceeds its limit, the write buffer, and what a checkpoint or a
// repair adds.
static uint64_t waiting_bytes_max(const struct model_world *w)
{
    const struct model_config *config = w->config;
    uint64_t record_bytes = model_record_bytes_max(config);
    uint64_t queue_bytes =
        config->engine.queue_bytes > 0 ? config->engine.queue_bytes : record_bytes;
    uint64_t finishes_bytes = (config->n_stages + UINT64_C(1)) * config->engine.payload_bytes;

    return queue_bytes + queue_bytes / 2 + record_bytes + config->options.write_buffer_bytes +
           checkpoint_bytes(w) + finishes_bytes;
}

// S9: an event waits at most until the next tick of the flush timer, if the store is idle then.
static void check_age(struct model_world *w)
{
    struct model_invariant_private *own = w->invariants.own;
    const struct invariant_incarnation *master = invariant_incarnation_of(w, w->master.incarnation);
    const struct recoup_options *options = &w->config->options;
    struct recoup_stats stats;
    int64_t due_ns;

    recoup_stats(w->master.job, &stats);
    SIM_ASSERT(stats.oldest_not_durable_ns >= 0);
    if (w->config->profile != RECOUP_PROFILE_FLINK_1_20 &&
        stats.bytes_waiting > model_record_bytes_max(w->config) &&
        stats.bytes_waiting > waiting_bytes_max(w)) {
        invariants_report(w, "S8", NULL, "JobManager %u has %llu bytes waiting to be written",
                          w->master.incarnation, (unsigned long long)stats.bytes_waiting);
    }
    if (w->config->storage.durable_at != RECOUP_DURABLE_AT_FLUSH || !stats.protected_now ||
        stats.oldest_not_durable_ns == RECOUP_NEVER || own->idle_since_ns < 0) {
        return;
    }
    // The interval starts again after the log has waited for a snapshot.
    due_ns = own->watch.writer.blocked_ns > stats.oldest_not_durable_ns
                 ? own->watch.writer.blocked_ns
                 : stats.oldest_not_durable_ns;
    due_ns = due_ns > RECOUP_NEVER - options->flush_interval_ns
                 ? RECOUP_NEVER
                 : due_ns + options->flush_interval_ns;
    // A frozen master cannot keep a deadline.
    due_ns = w->master.thaws_ns > due_ns ? w->master.thaws_ns : due_ns;
    if (w->now_ns > due_ns && own->idle_since_ns <= due_ns && !master->has_io_error) {
        invariants_report(w, "S9", master->unflushed_event != 0 ? "H14" : NULL,
                          "JobManager %u: an event accepted at %lld ns is not durable at %lld ns, "
                          "although the storage has been idle since %lld ns",
                          w->master.incarnation, (long long)stats.oldest_not_durable_ns,
                          (long long)w->now_ns, (long long)own->idle_since_ns);
    }
}

// Follows when the store is idle, and checks the age of what waits when it begins to work.
static void check_waiting(struct model_world *w, const struct recoup_update *update)
{
    struct model_invariant_private *own = w->invariants.own;
    bool io = false;

    for (uint32_t i = 0; i < update->n_actions; i++) {
        io = io || update->actions[i].type <= RECOUP_ACTION_REMOVE;
    }
    if (io) {
        check_age(w);
        own->idle_since_ns = -1;
    } else if (!w->storage.operation.busy && own->idle_since_ns < 0) {
        own->idle_since_ns = w->now_ns;
    }
    SIM_ASSERT(own->idle_since_ns <= w->now_ns);
}

static void note_finish(struct model_world *w, uint32_t stage, uint64_t event)
{
    struct recoup_stage state;

    recoup_stage(w->master.job, stage, &state);
    if (state.finished == state.parallelism) {
        w->invariants.own->finished_ns = w->now_ns;
        w->invariants.own->watch.writer.urgent = event;
    }
}

// Only the partitions of an adoption are lost without a reset. A report that was on its way can
// bring one back.
static void note_partitions(struct model_world *w, const struct recoup_partition *partitions,
                            uint32_t n, uint32_t lost_by)
{
    for (uint32_t i = 0; w->config->engine.adoption_losses_nano > 0 && i < n; i++) {
        struct invariant_shadow *shadow =
            invariant_shadow_change(w, (uint32_t)partitions[i].attempt);

        if (shadow != NULL) {
            shadow->lost_by = lost_by;
        }
    }
}

void invariants_event(struct model_world *w, const struct recoup_event *event,
                      const struct recoup_update *update)
{
    if (!w->invariants.on || !invariants_reserve(w)) {
        return;
    }
    watch_step(w, event, update);
    if (event->type == RECOUP_EVENT_SUBTASK_FINISHED) {
        invariants_check_snapshot(w, event->subtask_finished.stage, update);
        note_finish(w, event->subtask_finished.stage, update->event);
    } else if (event->type == RECOUP_EVENT_STAGE_INITIALIZED) {
        invariants_stage_initialized(w, event->stage_initialized.stage, w->master.incarnation,
                                     update->event);
    } else if (event->type == RECOUP_EVENT_SNAPSHOT && event->snapshot.failed) {
        invariant_incarnation_of(w, w->master.incarnation)->has_failed_snapshot = true;
    } else if (event->type == RECOUP_EVENT_WORKER_LOST) {
        SIM_ASSERT(event->worker_lost.worker < w->config->cluster.workers);
        w->invariants.own->workers[event->worker_lost.worker].lost_by = w->master.incarnation;
        w->invariants.own->workers[event->worker_lost.worker].heard_by = w->master.incarnation;
    } else if (event->type == RECOUP_EVENT_PARTITION_LOST) {
        note_partitions(w, &event->partition_lost, 1, w->master.incarnation);
    } else if (event->type == RECOUP_EVENT_WORKER_REPORT) {
        note_partitions(w, event->worker_report.partitions, event->worker_report.n_partitions, 0);
        SIM_ASSERT(event->worker_report.worker < w->config->cluster.workers);
        w->invariants.own->workers[event->worker_report.worker].lost_by = 0;
        w->invariants.own->workers[event->worker_report.worker].heard_by = w->master.incarnation;
    }
}

void invariants_update(struct model_world *w, const struct recoup_update *update)
{
    struct invariant_incarnation *own;

    if (!w->invariants.on || !invariants_reserve(w)) {
        return;
    }
    own = invariant_incarnation_of(w, w->master.incarnation);
    SIM_ASSERT(update->n_actions == 0 || update->actions != NULL);
    if (update->event != 0 && update->event <= own->accepted) {
        invariants_report(w, "S2", NULL, "JobManager %u assigns event number %llu after %llu",
                          w->master.incarnation, (unsigned long long)update->event,
                          (unsigned long long)own->accepted);
    } else if (update->event != 0) {
        own->accepted = update->event;
    }
    invariants_check_instant(w);
    check_waiting(w, update);
    w->invariants.own->adopting = false;
    for (uint32_t i = 0; i < update->n_actions; i++) {
        check_action(w, &update->actions[i]);
    }
    SIM_ASSERT(own->accepted >= update->event);
}

// --- operations ----------------------------------------------------------------------------------

static bool writes(enum recoup_action_type type)
{
    SIM_ASSERT(type <= RECOUP_ACTION_REMOVE);
    return type == RECOUP_ACTION_CREATE || type == RECOUP_ACTION_APPEND ||
           type == RECOUP_ACTION_FLUSH || type == RECOUP_ACTION_SYNC ||
           type == RECOUP_ACTION_CLOSE || type == RECOUP_ACTION_REMOVE;
}

// A new file: its number is greater than that of every file that this master created, except that
// a name whose creation (or close, where it appears by that) failed is used again (S13).
static void check_create(struct model_world *w, const char *name, uint32_t incarnation)
{
    struct model_invariant_private *own = w->invariants.own;
    uint64_t epoch = 0;
    uint64_t index = 0;
    bool known = reference_file_name(w, name, &epoch, &index);

    if (!known || (w->config->options.policy[RECOUP_POLICY_FENCING] != 0 && epoch != incarnation)) {
        invariants_report(w, "S15", NULL,
                          "JobManager %u creates file %s, which is not a valid log "
                          "file name",
                          incarnation, name);
    }
    if (known && own->file[0] != '\0' && own->file_incarnation == incarnation &&
        !own->begins_new_log &&
        (index < own->file_index || (index == own->file_index && !own->file_failed))) {
        invariants_report(w, "S13", NULL, "JobManager %u creates file %s after file %s",
                          incarnation, name, own->file);
    }
    SIM_ASSERT(strlen(name) < sizeof(own->file));
    memcpy(own->file, name, strlen(name) + 1);
    own->file_open = true;
    own->file_failed = false;
    own->begins_new_log = false;
    own->file_incarnation = incarnation;
    own->file_index = index;
}

// S15, R4: only the file that this master created last, and has not closed since, is written.
static void check_write(struct model_world *w, const struct recoup_action *action,
                        uint32_t incarnation)
{
    struct model_invariant_private *own = w->invariants.own;
    bool own_file = own->file_incarnation == incarnation && strcmp(own->file, action->io.file) == 0;

    SIM_ASSERT(action->type != RECOUP_ACTION_CREATE);
    SIM_ASSERT(action->type != RECOUP_ACTION_REMOVE);
    if (!own_file) {
        invariants_report(w, "R4", NULL, "JobManager %u writes to file %s, which is not its open "
                                         "file",
                          incarnation, action->io.file);
    } else if (!own->file_open) {
        invariants_report(w, "S15", NULL, "JobManager %u writes to file %s after closing it",
                          incarnation, action->io.file);
    }
    // H14: Flink's flush timer looks only at the buffer, which a larger record bypasses.
    struct invariant_incarnation *writer = invariant_incarnation_of(w, incarnation);
    if (action->type == RECOUP_ACTION_APPEND) {
        own->appended += action->io.size;
        if (action->io.size >= w->config->options.write_buffer_bytes) {
            writer->unflushed_event = action->io.event_last > 0 ? action->io.event_last : 1;
        }
    } else {
        writer->unflushed_event = 0;
    }
    if (action->type == RECOUP_ACTION_CLOSE) {
        own->file_open = false;
    }
}

void invariants_io(struct model_world *w, const struct recoup_action *action, uint32_t incarnation)
{
    if (!w->invariants.on || !invariants_reserve(w)) {
        return;
    }
    SIM_ASSERT(action->type <= RECOUP_ACTION_REMOVE);
    SIM_ASSERT(incarnation > 0);
    if (w->storage.operation.busy) {
        invariants_report(w, "S15", NULL,
                          "JobManager %u starts a second operation while one is pending",
                          incarnation);
    }
    if (writes(action->type) && (!w->master.alive || incarnation != w->master.incarnation ||
                                 incarnation != w->election.incarnation)) {
        invariants_report(w, "R10", NULL,
                          "JobManager %u writes to the log while JobManager %u "
                          "leads",
                          incarnation, w->election.incarnation);
    }
    if (action->type == RECOUP_ACTION_SYNC && w->config->storage.traits.is_object_store) {
        invariants_report(w, "S15", NULL, "JobManager %u syncs file %s on an object store",
                                          incarnation,
                          action->io.file);
    }
    invariants_check_fencing(w, action, incarnation, w->master.job);
    if (action->type == RECOUP_ACTION_CREATE) {
        check_create(w, action->io.file, incarnation);
    } else if (writes(action->type) && action->type != RECOUP_ACTION_REMOVE) {
        check_write(w, action, incarnation);
    }
}

// R10: without fencing a master writes beside its successor, which may read it or not. With it the
// files that it writes bear its own epoch, so that its successors know them (S12).
void invariants_zombie_io(struct model_world *w, const struct recoup_action *action,
                          struct model_zombie *zombie)
{
    bool fencing = w->config->options.policy[RECOUP_POLICY_FENCING] != 0;
    uint64_t epoch = 0;
    uint64_t index = 0;

    SIM_ASSERT(action->type <= RECOUP_ACTION_REMOVE);
    SIM_ASSERT(zombie->incarnation < w->master.incarnation || !w->master.alive);
    if (!w->invariants.on || !writes(action->type)) {
        return;
    }
    if (action->type == RECOUP_ACTION_APPEND) {
        w->invariants.own->appended += action->io.size;
    }
    if (fencing && action->type != RECOUP_ACTION_REMOVE &&
        (!reference_file_name(w, action->io.file, &epoch, &index) ||
         epoch != zombie->incarnation)) {
        invariants_report(w, "S12", NULL,
                          "JobManager %u writes to file %s, which has another epoch",
                          zombie->incarnation, action->io.file);
    }
    invariants_check_fencing(w, action, zombie->incarnation, zombie->job);
    if (recoup_phase(zombie->job) == RECOUP_PHASE_STOPPED) {
        invariants_report(w, "R10", NULL, "JobManager %u writes to file %s after it has stopped",
                          zombie->incarnation, action->io.file);
    }
    if (fencing && zombie->saw_successor &&
        !invariant_withdraws_claim(w, action, zombie->incarnation, zombie->job) &&
        (action->type == RECOUP_ACTION_CREATE || action->type == RECOUP_ACTION_REMOVE)) {
        invariants_report(w, "R10", NULL,
                          "JobManager %u creates or removes file %s after listing a successor's "
                          "file",
                          zombie->incarnation, action->io.file);
    }
    if (!fencing && w->master.started && !zombie->told) {
        zombie->told = true;
        w->invariants.own->has_two_writers = true;
        invariants_report(w, "R10", "H16",
                          "JobManager %u writes to file %s while JobManager %u leads",
                          zombie->incarnation, action->io.file, w->master.incarnation);
    }
}

void invariants_zombie_io_done(struct model_world *w, const struct recoup_event *event,
                               struct model_zombie *zombie)
{
    for (uint32_t i = 0; w->invariants.on && event->io.error == 0 && i < event->io.n_names; i++) {
        uint64_t epoch = 0;
        uint64_t index = 0;

        if (reference_file_name(w, event->io.names[i], &epoch, &index) &&
            epoch > zombie->incarnation) {
            zombie->saw_successor = true;
        }
    }
}

void invariants_zombie_reset(struct model_world *w, const struct recoup_action *action,
                             uint32_t incarnation)
{
    SIM_ASSERT(action->type == RECOUP_ACTION_RESET_SUBTASKS);
    if (!w->invariants.on || !invariants_reserve(w) ||
        invariant_incarnation_of(w, incarnation)->fenced) {
        return;
    }
    for (uint32_t r = 0; r < action->reset_subtasks.n_ranges; r++) {
        const struct recoup_range *range = &action->reset_subtasks.ranges[r].range;
        uint32_t first = w->stages[range->stage].gid_first + range->first;

        for (uint32_t gid = first; gid < first + range->count; gid++) {
            uint32_t held = invariant_held(w, gid);

            if (held == MODEL_NONE || world_attempt(w, held)->incarnation > incarnation) {
                continue;
            }
            struct invariant_shadow *shadow = invariant_shadow_change(w, held);
            if (shadow == NULL) {
                return;
            }
            shadow->zombie_reset = incarnation;
        }
    }
}

void invariants_zombie_finished(struct model_world *w, uint32_t attempt)
{
    SIM_ASSERT(world_attempt(w, attempt)->state == MODEL_ATTEMPT_ENDED);
    if (w->invariants.on) {
        world_attempt(w, attempt)->checks |= INVARIANT_FINISHED | INVARIANT_LATE;
    }
}

void invariants_name_taken(struct model_world *w, uint32_t incarnation,
                           const struct model_file *taken)
{
    SIM_ASSERT(incarnation > 0);
    if (!w->invariants.on || taken == NULL || taken->incarnation == incarnation ||
        (taken->incarnation > w->zombies.newest && incarnation > w->zombies.newest)) {
        return;
    }
    SIM_ASSERT(taken->name[0] != '\0');
    invariants_report(w, "S12", "H16", "JobManagers %u and %u both use the file name %s",
                                       taken->incarnation,
                      incarnation, taken->name);
}

// A failed write damages the log of a deposed master as it does that of a leader, but
// protection_ends sees only the leader's actions.
static void blame_deposed_write(struct model_world *w, const struct recoup_action *action,
                                uint32_t incarnation)
{
    bool is_deposed = incarnation != w->master.incarnation || !w->master.alive;
    bool is_write = action->type == RECOUP_ACTION_APPEND || action->type == RECOUP_ACTION_FLUSH;

    if (is_deposed && is_write) {
        invariant_incarnation_of(w, incarnation)->lost_blame = invariant_blame(w, "H1");
    }
}

void invariants_io_failed(struct model_world *w, const struct recoup_action *action,
                          uint32_t incarnation)
{
    struct model_invariant_private *own = w->invariants.own;

    // Where a file is visible only once it is closed, one whose close failed may never have been.
    bool closes = action->type == RECOUP_ACTION_CLOSE &&
                  w->config->storage.durable_at == RECOUP_DURABLE_AT_CLOSE;

    SIM_ASSERT(incarnation > 0);
    if (w->invariants.on && invariants_reserve(w)) {
        invariant_incarnation_of(w, incarnation)->has_io_error = true;
        blame_deposed_write(w, action, incarnation);
        own->has_skipped_name =
            own->has_skipped_name || (w->config->engine.distrusts_storage &&
                                      (closes || action->type == RECOUP_ACTION_CREATE));
    }
    // (A file that its master creates after it has lost the leadership was never noted.)
    if (w->invariants.on && (closes || action->type == RECOUP_ACTION_CREATE) &&
        own->file_incarnation == incarnation && strcmp(own->file, action->io.file) == 0) {
        SIM_ASSERT(own->file[0] != '\0');
        own->file_open = false;
        own->file_failed = true;
    }
}

// --- the ends of masters and of the run ---------------------------------------------------------

void invariants_master_died(struct model_world *w, uint32_t incarnation)
{
    struct invariant_incarnation *own;
    struct recoup_stats stats;

    if (!w->invariants.on || !invariants_reserve(w)) {
        return;
    }
    own = invariant_incarnation_of(w, incarnation);
    SIM_ASSERT(incarnation == w->master.incarnation);
    own->stopped_ns =
        w->master.thaws_ns > w->now_ns && w->master.frozen_ns > 0 ? w->master.froze_ns : w->now_ns;
    w->invariants.own->idle_since_ns = -1;
    if (w->master.job == NULL) {
        return;
    }
    watch_check_deadlines(w);
    watch_check_counters(w);
    recoup_stats(w->master.job, &stats);
    if (stats.events_durable > stats.events_accepted || stats.events_durable > own->acked) {
        invariants_report(
            w, "S10", NULL,
            "JobManager %u counts %llu durable events of %llu accepted, but reported %llu",
            incarnation,
            (unsigned long long)stats.events_durable, (unsigned long long)stats.events_accepted,
            (unsigned long long)own->acked);
    }
    SIM_ASSERT(own->accepted >= own->acked);
}

// S16: bytes written are held, lost or removed.
void invariants_check_store(struct model_world *w)
{
    uint64_t appended = storage_bytes_appended(w);
    uint64_t rest = storage_bytes_held(w) + storage_bytes_lost(w) + storage_bytes_removed(w);

    SIM_ASSERT(w->ended);
    if (appended != rest) {
        invariants_report(w, "S16", NULL,
                          "%llu bytes were appended, but %llu are stored, lost or removed",
                          (unsigned long long)appended, (unsigned long long)rest);
    }
    if (appended > w->invariants.own->appended) {
        invariants_report(w, "S16", NULL, "the storage received %llu bytes, but %llu were written",
                          (unsigned long long)appended,
                          (unsigned long long)w->invariants.own->appended);
    }
    SIM_ASSERT(w->invariants.on);
}
