// SPDX-License-Identifier: GPL-3.0-or-later
//
// When events become durable. The storage's completed operations say what is durable (S1), and the
// policies say by when it must be (S17). These deadlines count only while the master leaves the
// storage idle. latency.c has the bound for a busy one.
#include "models/checks/internal.h"
#include "recovery/imitation.h"
#include "sim/time_units.h"

#include "sim/banned.h"

// These repeat what the manual promises, so that a change of the library's constants is noticed.
#define ROLL_AGE_NS (60 * NS_PER_S)
#define BACKOFF_MAX_NS (10 * NS_PER_S)

static int64_t latest(int64_t a_ns, int64_t b_ns)
{
    return a_ns > b_ns ? a_ns : b_ns;
}

// A file that was closed without a sync never counts as durable, nor does any later one.
static bool omits_syncs(const struct model_config *config)
{
    return config->storage.durable_at == RECOUP_DURABLE_AT_SYNC &&
           config->options.policy[RECOUP_POLICY_SYNC] == 0;
}

// What the master should have done by now, or NULL.
static const char *omission(const struct model_world *w, const struct invariant_incarnation *master)
{
    const struct watch_writer *writer = &w->invariants.own->watch.writer;
    const struct recoup_options *options = &w->config->options;
    enum recoup_durable_at durable_at = w->config->storage.durable_at;

    if (master->lost) {
        int64_t since_ns = latest(latest(writer->idle_ns, writer->blocked_ns),
                                  latest(writer->counted.protection_since_ns, w->master.thaws_ns));
        // A checkpoint waits for late snapshots for twice their timeout.
        bool is_due = (w->now_ns - since_ns - BACKOFF_MAX_NS) / 2 >
                      options->policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT];

        return is_due && options->policy[RECOUP_POLICY_ON_ERROR] != 0 && !writer->is_fenced &&
                       !master->failed
                   ? "resume logging after an error"
                   : NULL;
    }
    if (omits_syncs(w->config)) {
        return NULL;
    }
    if (writer->urgent > master->acked) {
        return "persist a recovery point or a stage boundary";
    }
    if (writer->oldest.number <= master->acked) {
        return NULL;
    }
    // S9 reports the records that Flink's framing leaves unflushed.
    if (durable_at == RECOUP_DURABLE_AT_FLUSH &&
        w->now_ns - writer->oldest.at_ns > options->flush_interval_ns &&
        (options->policy[RECOUP_POLICY_FRAMING] != 0 || master->unflushed_event == 0)) {
        return "flush an event within the flush interval";
    }
    return durable_at == RECOUP_DURABLE_AT_CLOSE && options->policy[RECOUP_POLICY_ROLL] != 0 &&
                   w->now_ns - latest(writer->created_ns, writer->oldest.at_ns) > ROLL_AGE_NS
               ? "close its file within a minute"
               : NULL;
}

void watch_check_deadlines(struct model_world *w)
{
    const struct watch_points *points = &w->invariants.own->watch.points;
    struct watch_writer *writer = &w->invariants.own->watch.writer;

    if (points->incomplete > 0 && w->now_ns > writer->step_ns) {
        int64_t timeout_ns = w->config->options.policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT];
        bool is_late = timeout_ns > 0 && w->now_ns - points->requested_ns > timeout_ns;

        writer->blocked_ns = is_late ? points->requested_ns + timeout_ns : w->now_ns;
    }
    if (w->config->engine.timer_delay_ns > 0 && writer->deadline_ns < w->now_ns) {
        writer->blocked_ns = w->now_ns; // the library asked for a timer in time
        writer->late_ns += w->now_ns - writer->deadline_ns;
    }
    if (writer->is_busy || writer->is_overdue || !w->master.running || w->ended ||
        w->now_ns <= writer->step_ns || w->now_ns <= writer->blocked_ns ||
        w->now_ns <= w->master.thaws_ns) {
        return;
    }
    const struct invariant_incarnation *master = invariant_incarnation_of(w, w->master.incarnation);
    const char *what = omission(w, master);

    if (writer->is_throttled) {
        writer->is_overdue = true;
        invariants_report(w, "L6", NULL, "JobManager %u keeps THROTTLE on with an idle storage",
                          w->master.incarnation);
    } else if (what != NULL) {
        writer->is_overdue = true;
        invariants_report(w, "S17", NULL,
                          "JobManager %u does not %s, although the storage is idle; the last "
                          "durable event is %llu",
                          w->master.incarnation, what, (unsigned long long)master->acked);
    }
}

static bool makes_durable(enum recoup_durable_at durable_at, enum recoup_action_type type)
{
    return (type == RECOUP_ACTION_FLUSH && durable_at == RECOUP_DURABLE_AT_FLUSH) ||
           (type == RECOUP_ACTION_SYNC && durable_at != RECOUP_DURABLE_AT_CLOSE) ||
           (type == RECOUP_ACTION_CLOSE && durable_at != RECOUP_DURABLE_AT_SYNC);
}

static void operation_ended(struct model_world *w, int error)
{
    struct watch_writer *writer = &w->invariants.own->watch.writer;
    enum recoup_action_type type = writer->operation.type;

    writer->is_busy = false;
    writer->idle_ns = w->now_ns;
    if (error != 0) {
        // The failure of a checkpoint that resumes logging is not reported, but drops its events.
        if (invariant_incarnation_of(w, w->master.incarnation)->lost) {
            writer->interrupted_event = writer->newest.number;
        }
        writer->has_failure = true;
        return;
    }
    writer->counted.flushes += type == RECOUP_ACTION_FLUSH ? 1 : 0;
    writer->counted.syncs += type == RECOUP_ACTION_SYNC ? 1 : 0;
    if (type == RECOUP_ACTION_CREATE) {
        writer->created_ns = w->now_ns;
    } else if (type == RECOUP_ACTION_APPEND) {
        writer->appended = writer->operation.io.event_last;
        writer->counted.appends++;
        writer->counted.bytes_appended += writer->operation.io.size;
    } else if (makes_durable(w->config->storage.durable_at, type)) {
        writer->stored = writer->appended;
        watch_points_stored(w);
    }
}

// Whether the step is one that a protected job must log.
static bool needs_record(const struct model_world *w, const struct recoup_event *event,
                         const struct recoup_update *update)
{
    bool is_early = w->config->options.policy[RECOUP_POLICY_RESET_EARLY] != 0;
    bool is_failure = event->type == RECOUP_EVENT_SUBTASKS_FAILED ||
                      event->type == RECOUP_EVENT_PARTITION_LOST ||
                      event->type == RECOUP_EVENT_GLOBAL_FAILURE;
    bool needs = event->type == RECOUP_EVENT_SUBTASK_FINISHED ||
                 (event->type == RECOUP_EVENT_STAGE_INITIALIZED &&
                  !w->stages[event->stage_initialized.stage].is_unlogged) ||
                 (event->type == RECOUP_EVENT_RESETS_DONE && !is_early);

    for (uint32_t i = 0; (needs || is_failure) && i < update->n_actions; i++) {
        if (update->actions[i].type == RECOUP_ACTION_PROTECTION_LOST) {
            return false;
        }
        needs = needs || (is_early && update->actions[i].type == RECOUP_ACTION_RESET_SUBTASKS);
    }
    return needs && w->config->options.recovery_enabled;
}

void watch_writer_event(struct model_world *w, const struct recoup_event *event,
                        const struct recoup_update *update)
{
    struct watch_writer *writer = &w->invariants.own->watch.writer;
    const int64_t *policy = w->config->options.policy;

    writer->step_ns = w->now_ns;
    if (w->config->engine.timer_delay_ns > 0) {
        writer->deadline_ns = recoup_deadline(w->master.job);
    }
    if (update->event != 0) {
        writer->newest = (struct watch_event){update->event, w->now_ns};
        writer->oldest = writer->oldest.number == 0 ? writer->newest : writer->oldest;
        if (event->type == RECOUP_EVENT_STAGE_INITIALIZED && policy[RECOUP_POLICY_BOUNDARY] != 0 &&
            !w->stages[event->stage_initialized.stage].is_unlogged) {
            writer->urgent = update->event;
        }
    } else if (event->type == RECOUP_EVENT_IO) {
        operation_ended(w, event->io.error);
    } else if (event->type == RECOUP_EVENT_WORKER_LOST) {
        writer->has_lost_worker = true;
    } else if (event->type == RECOUP_EVENT_SNAPSHOT) {
        writer->has_failed_snapshot = writer->has_failed_snapshot || event->snapshot.failed;
    } else if (needs_record(w, event, update) &&
               !invariant_incarnation_of(w, w->master.incarnation)->lost) {
        invariants_report(w, "S10", NULL,
                          "JobManager %u does not log an event, although logging has not stopped",
                          w->master.incarnation);
    }
}

static void check_durable(struct model_world *w, uint64_t event)
{
    struct watch_writer *writer = &w->invariants.own->watch.writer;

    if (event > writer->stored) {
        invariants_report(w, "S1", NULL,
                          "JobManager %u reports event %llu as durable before the operation that "
                          "makes it durable has ended",
                          w->master.incarnation, (unsigned long long)event);
    }
    // The events in between are not remembered, which only makes the deadline later.
    if (event >= writer->oldest.number) {
        writer->oldest = event < writer->newest.number ? writer->newest : (struct watch_event){0};
    }
}

// S11: logging stops only for a reason that the policies accept.
static void check_interruption(struct model_world *w, int error)
{
    struct watch_writer *writer = &w->invariants.own->watch.writer;
    bool is_of_snapshot = w->config->options.policy[RECOUP_POLICY_SNAPSHOT_FAILURE] == 0 &&
                          (writer->has_failed_snapshot || recoup__job_overflows(w->master.job) > 0);
    bool is_justified = writer->has_failure || is_of_snapshot || error == RECOUP_ELIMIT ||
                        (error == RECOUP_EFENCED && w->zombies.newest > 0);

    if (!is_justified ||
        (error == RECOUP_EINTERNAL && w->master.report_bug == MODEL_ROOT_UNKNOWN)) {
        invariants_report(w, "S11", NULL, "JobManager %u stops logging without a cause (%s)",
                          w->master.incarnation, recoup_error_name(error));
    }
    writer->is_fenced = error == RECOUP_EFENCED;
    writer->interrupted_event = writer->newest.number;
    writer->counted.protection_since_ns = w->now_ns;
    writer->counted.interruptions++;
}

// S10: a stop without an error, and a recovery that logs its resets, leave no event waiting.
static void check_drained(struct model_world *w, const char *occasion)
{
    const struct watch_writer *writer = &w->invariants.own->watch.writer;
    struct recoup_stats stats;

    recoup_stats(w->master.job, &stats);
    if (writer->counted.interruptions == 0 && !writer->has_failure && !omits_syncs(w->config) &&
        stats.events_accepted > writer->stored) {
        invariants_report(w, "S10", NULL, "JobManager %u %s before event %llu is durable",
                          w->master.incarnation, occasion,
                          (unsigned long long)stats.events_accepted);
    }
}

void watch_writer_action(struct model_world *w, const struct recoup_action *action)
{
    struct watch_writer *writer = &w->invariants.own->watch.writer;

    if (action->type <= RECOUP_ACTION_REMOVE) {
        writer->operation = *action;
        writer->is_busy = true;
    } else if (action->type == RECOUP_ACTION_DURABLE) {
        check_durable(w, action->durable.event);
    } else if (action->type == RECOUP_ACTION_STOPPED && action->stopped.error == 0) {
        check_drained(w, "stops");
    } else if (action->type == RECOUP_ACTION_RECOVERED &&
               action->recovered.kind == RECOUP_RECOVERED_LOG && !writer->has_lost_worker &&
               w->config->options.policy[RECOUP_POLICY_LOG_RESETS] != 0) {
        check_drained(w, "ends its recovery");
    } else if (action->type == RECOUP_ACTION_THROTTLE) {
        writer->is_throttled = action->throttle.on;
    } else if (action->type == RECOUP_ACTION_RECOVERY_FAILED) {
        writer->has_failure = true;
    } else if (action->type == RECOUP_ACTION_PROTECTION_LOST) {
        check_interruption(w, action->protection_lost.error);
    } else if (action->type == RECOUP_ACTION_PROTECTION_RESTORED) {
        watch_points_restored(w);
        writer->has_failure = false;
        writer->counted.unprotected_ns += w->now_ns - writer->counted.protection_since_ns;
    }
}

void watch_check_counters(struct model_world *w)
{
    const struct watch_writer *writer = &w->invariants.own->watch.writer;
    const struct invariant_incarnation *master = invariant_incarnation_of(w, w->master.incarnation);
    const struct recoup_stats *seen = &writer->counted;
    struct recoup_stats stats;

    // A store that was given up ignores the end of its last operation.
    if (master->failed) {
        return;
    }
    recoup_stats(w->master.job, &stats);
    // A lost leadership is reported even during an interruption.
    bool is_plain = !writer->is_fenced;
    const struct {
        const char *name;
        bool applies;
        uint64_t reported, seen;
    } rows[] = {
        {"appends", true, stats.appends, seen->appends},
        {"bytes_appended", true, stats.bytes_appended, seen->bytes_appended},
        {"flushes", true, stats.flushes, seen->flushes},
        {"syncs", true, stats.syncs, seen->syncs},
        {"interruptions", is_plain, stats.interruptions, seen->interruptions},
        {"unprotected_ns", is_plain && !master->lost, (uint64_t)stats.unprotected_ns,
         (uint64_t)seen->unprotected_ns},
        {"protected_now", recoup_phase(w->master.job) == RECOUP_PHASE_RUNNING, stats.protected_now,
         w->config->options.recovery_enabled && !master->lost},
    };
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        if (rows[i].applies && rows[i].reported != rows[i].seen) {
            invariants_report(w, "S10", NULL, "JobManager %u reports %s as %llu instead of %llu",
                              w->master.incarnation, rows[i].name,
                              (unsigned long long)rows[i].reported,
                              (unsigned long long)rows[i].seen);
        }
    }
}
