// SPDX-License-Identifier: GPL-3.0-or-later
//
// What happens to the log after the run. No result depends on it, so it has a clock of its own and
// no latencies.
//
// Progress (L6). Without further faults, events or answers, the last master must catch up.
// Coverage (L7, W10). Its snapshots are then answered, so it must cover every finish, and stop.
// Clean-up (S14). It stops with `clear`. Operations fail and masters crash at random, and each
// successor continues with what is left.
#include "models/checks/internal.h"
#include "recovery/imitation.h"
#include "sim/time_units.h"

#include "sim/banned.h"

#define FAILING_MASTERS 4u // the next one meets no failure, so it must succeed
#define STEPS_MAX 1000000u
#define CATCH_UP_NS (70 * NS_PER_S) // the longest retry interval, and the age of an open file

struct shutdown {
    struct model_world *w;
    int64_t failures_nano;
    bool has_removed; // a file of the log is gone
    // Of the present master:
    struct recoup_action operation;
    bool is_busy, is_stopped, has_ended, has_failure;
    bool is_throttled, is_audited;
    bool answers_snapshots;
    uint64_t next_request; // the first in watch_restores.snapshots that awaits its answer
    uint32_t open_point;   // whose snapshots were requested and not answered; 0: none
    bool asks_shuffle;     // for that point
    uint64_t durable;
    bool clears_at_once; // without waiting for the replay
    int error;           // of STOPPED
};

static void note_action(struct shutdown *c, const struct recoup_action *action)
{
    struct model_world *w = c->w;

    if (action->type <= RECOUP_ACTION_REMOVE) {
        c->operation = *action;
        c->is_busy = true;
    } else if (action->type == RECOUP_ACTION_STOPPED) {
        c->is_stopped = true;
        c->error = action->stopped.error;
    } else if (action->type == RECOUP_ACTION_DURABLE) {
        c->durable = action->durable.event;
    } else if (action->type == RECOUP_ACTION_THROTTLE) {
        c->is_throttled = action->throttle.on;
    } else if (action->type == RECOUP_ACTION_RECOVERY_FAILED) {
        c->has_failure = true;
    } else if (action->type == RECOUP_ACTION_MARK_FINISHED && c->has_removed &&
               w->config->options.policy[RECOUP_POLICY_FENCING] != 0) {
        invariants_report(w, "S14", NULL, "JobManager %u recovers from a partly removed log",
                          w->master.incarnation);
    }
}

static void step(struct shutdown *c, struct recoup_event event)
{
    struct recoup_update update;

    if (!engine_step(c->w, c->w->master.job, &event, &update)) {
        return;
    }
    for (uint32_t i = 0; i < update.n_actions; i++) {
        note_action(c, &update.actions[i]);
        if (update.actions[i].type == RECOUP_ACTION_TAKE_SNAPSHOT && c->answers_snapshots) {
            watch_snapshot_requested(c->w, &event, &update, &update.actions[i]);
            c->open_point = update.actions[i].take_snapshot.snapshot;
            c->asks_shuffle = update.actions[i].take_snapshot.coordinator == RECOUP_SHUFFLE;
        }
    }
    if (c->is_audited) {
        watch_audit_step(c->w, &event, &update);
    }
}

// Completes the pending operation. Returns false if the master crashes instead.
static bool perform(struct shutdown *c)
{
    struct model_world *w = c->w;
    bool fails = engine_happens(w, ENGINE_DRAW_CLEAN_UP, c->failures_nano);
    uint32_t files = storage_file_count(w);

    if (fails && engine_happens(w, ENGINE_DRAW_CLEAN_UP, SIM_LAW_NANO / 2)) {
        return false;
    }
    struct recoup_event event =
        storage_perform(w, &c->operation, w->master.incarnation, fails ? RECOUP_EIO : 0);

    // An operation from before STOP can belong to a compaction.
    c->has_removed = c->has_removed || (c->has_ended && storage_file_count(w) < files);
    c->has_ended = recoup_phase(w->master.job) == RECOUP_PHASE_STOPPING;
    c->has_failure = c->has_failure || event.io.error != 0;
    c->is_busy = false;
    step(c, event);
    return true;
}

// --- progress ------------------------------------------------------------------------------------

// Answers the next request. The shuffle master is asked last, if at all.
static void answer_snapshot(struct shutdown *c)
{
    const struct sim_chunks *requests = &c->w->invariants.own->watch.restores.snapshots;
    // No coordinator is restored from it, so it only needs to be unique.
    const uint64_t content[] = {UINT64_MAX, c->open_point, c->next_request};
    struct recoup_event event = {.type = RECOUP_EVENT_SNAPSHOT,
                                 .snapshot = {.snapshot = c->open_point,
                                              .coordinator = RECOUP_SHUFFLE,
                                              .data = content,
                                              .size = sizeof(content)}};

    if (c->next_request < sim_chunks_count(requests)) {
        const struct watch_snapshot *request = sim_chunks_at(requests, c->next_request++);

        event.snapshot.coordinator = request->coordinator;
    } else {
        c->asks_shuffle = false;
    }
    if (c->next_request == sim_chunks_count(requests) && !c->asks_shuffle) {
        c->open_point = 0;
    }
    watch_snapshot_delivered(c->w, &event);
    step(c, event);
}

static int64_t later(int64_t time_ns, int64_t by_ns)
{
    return by_ns < RECOUP_NEVER - time_ns ? time_ns + by_ns : RECOUP_NEVER - 1;
}

// Completes operations and fires timers up to `end_ns`. Returns false if that never ends.
static bool run_until(struct shutdown *c, int64_t end_ns)
{
    struct model_world *w = c->w;

    for (uint32_t steps = 0; steps < STEPS_MAX && w->error == 0; steps++) {
        int64_t deadline_ns = recoup_deadline(w->master.job);

        if (c->is_busy && !c->is_stopped) {
            (void)perform(c);
        } else if (c->open_point != 0) {
            answer_snapshot(c);
        } else if (deadline_ns <= end_ns) {
            w->now_ns = deadline_ns > w->now_ns ? deadline_ns : w->now_ns;
            step(c, (struct recoup_event){.type = RECOUP_EVENT_TIMER});
        } else {
            return true;
        }
    }
    return false;
}

// What the master fails to do in the time that the manual states, or NULL.
static const char *catch_up(struct shutdown *c)
{
    struct model_world *w = c->w;
    const struct recoup_options *options = &w->config->options;
    int64_t timeout_ns = options->policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT];
    const int64_t waits_ns[] = {CATCH_UP_NS, options->flush_interval_ns, timeout_ns, timeout_ns};
    int64_t end_ns = w->now_ns;
    struct recoup_stats stats;

    for (size_t i = 0; i < sizeof(waits_ns) / sizeof(waits_ns[0]); i++) {
        end_ns = later(end_ns, waits_ns[i]);
    }
    if (!run_until(c, end_ns)) {
        return "become idle";
    }
    if (c->is_throttled) {
        return "turn THROTTLE off";
    }
    recoup_stats(w->master.job, &stats);
    if (!stats.protected_now) {
        return c->has_failure ? NULL : "resume logging";
    }
    // Such a storage is synced only at the next recovery point, or by STOP.
    bool awaits_sync = w->config->storage.durable_at == RECOUP_DURABLE_AT_SYNC;
    // A compaction that waited for late snapshots may have just added records of its own.
    bool is_compacting = recoup__job_in_checkpoint(w->master.job);
    uint64_t due =
        is_compacting ? w->invariants.own->watch.writer.newest.number : stats.events_accepted;

    if ((stats.bytes_waiting > 0 && !is_compacting) || (!awaits_sync && c->durable < due)) {
        return "make its events durable";
    }
    return NULL;
}

static const char *cover_finishes(struct shutdown *c)
{
    struct model_world *w = c->w;
    const struct invariant_watch *watch = &w->invariants.own->watch;
    struct recoup_stats stats;

    c->answers_snapshots = true;
    c->next_request = sim_chunks_count(&watch->restores.snapshots);
    if (!run_until(c, later(w->now_ns, watch_coverage_delay_ns(w)))) {
        return "stop taking snapshots";
    }
    recoup_stats(w->master.job, &stats);
    // A fenced master must leave everything to its successor.
    if (stats.protected_now || invariant_incarnation_of(w, w->master.incarnation)->failed) {
        watch_check_caught_up(w, stats.protected_now);
    }
    return NULL;
}

static const char *stop_and_keep(struct shutdown *c)
{
    struct recoup_stats stats;

    recoup_stats(c->w->master.job, &stats);
    step(c, (struct recoup_event){.type = RECOUP_EVENT_STOP});
    if (!run_until(c, c->w->now_ns) || !c->is_stopped) {
        return "complete STOP";
    }
    return c->error != 0 && stats.protected_now ? "stop without an error" : NULL;
}

static void check_progress(struct shutdown *c)
{
    c->is_audited = true;
    const char *omission = catch_up(c);

    omission = omission != NULL ? omission : cover_finishes(c);
    omission = omission != NULL ? omission : stop_and_keep(c);
    if (omission != NULL) {
        invariants_report(c->w, "L6", NULL, "after the last fault, JobManager %u does not %s",
                          c->w->master.incarnation, omission);
    }
}

// --- clean-up ------------------------------------------------------------------------------------

// Runs the present master until it stops or crashes. Returns whether the clean-up is over.
static bool run_master(struct shutdown *c)
{
    struct model_world *w = c->w;
    struct recoup_job *job = w->master.job;

    for (uint32_t idle = 0; recoup_phase(job) != RECOUP_PHASE_STOPPED && w->error == 0;) {
        enum recoup_phase phase = recoup_phase(job);

        if ((phase >= RECOUP_PHASE_WAITING || c->clears_at_once) && phase <= RECOUP_PHASE_RUNNING) {
            step(c, (struct recoup_event){.type = RECOUP_EVENT_STOP, .stop.clear = true});
        } else if (c->is_busy) {
            if (!perform(c)) {
                return false;
            }
        } else if (recoup_deadline(job) != RECOUP_NEVER && idle++ < STEPS_MAX) {
            w->now_ns = recoup_deadline(job) > w->now_ns ? recoup_deadline(job) : w->now_ns;
            step(c, (struct recoup_event){.type = RECOUP_EVENT_TIMER});
        } else {
            invariants_report(w, "S14", NULL, "JobManager %u hangs in the clean-up",
                              w->master.incarnation);
            return true;
        }
    }
    if (c->is_stopped && c->error == 0 && storage_file_count(w) > 0) {
        invariants_report(w, "S14", NULL, "JobManager %u reports a clean-up, but leaves file %s",
                          w->master.incarnation, storage_file_name(w, 0));
    } else if (c->is_stopped && c->error != 0 && !c->has_failure) {
        invariants_report(w, "S14", NULL,
                          "the clean-up of JobManager %u fails without a cause (%s)",
                          w->master.incarnation, recoup_error_name(c->error));
    }
    return c->is_stopped && c->error == 0;
}

static void start_successor(struct shutdown *c)
{
    struct model_world *w = c->w;
    struct model_master_state *m = &w->master;

    storage_client_died(w, m->incarnation);
    recoup_destroy(m->job);
    m->incarnation++;
    *c =
        (struct shutdown){.w = w, .failures_nano = c->failures_nano, .has_removed = c->has_removed};
    c->clears_at_once = engine_happens(w, ENGINE_DRAW_CLEAN_UP, SIM_LAW_NANO / 2);
    if (engine_create(w, m->incarnation, &m->job) != 0 || master_pad(w) != 0 ||
        !invariants_reserve(w)) {
        w->error = SIM_ENOMEM;
        return;
    }
    step(c, (struct recoup_event){.type = RECOUP_EVENT_START, .start.epoch = m->incarnation});
}

static void check_clean_up(struct shutdown *c)
{
    c->failures_nano = c->w->config->engine.clean_up_failures_nano;
    // If the last master has closed its log or given up on its backlog, a successor removes it.
    if (c->is_audited || recoup_phase(c->w->master.job) == RECOUP_PHASE_STOPPING) {
        c->has_removed = false;
        start_successor(c);
    }
    for (uint32_t n = 1; c->w->error == 0 && !run_master(c) && n <= FAILING_MASTERS; n++) {
        c->failures_nano = n < FAILING_MASTERS ? c->failures_nano : 0;
        start_successor(c);
    }
}

void invariants_check_shutdown(struct model_world *w)
{
    const struct invariant_watch *watch = &w->invariants.own->watch;
    const struct watch_writer *writer = &watch->writer;
    bool cleans_up = w->state == MODEL_JOB_FINISHED && w->config->engine.cleans_up;
    bool is_audited = watch->audit.is_on && recoup_phase(w->master.job) == RECOUP_PHASE_RUNNING;

    if (!cleans_up && !is_audited) {
        return;
    }
    const struct invariant_incarnation *master = invariant_incarnation_of(w, w->master.incarnation);
    struct shutdown c = {.w = w,
                         .operation = writer->operation,
                         .is_busy = writer->is_busy,
                         .is_throttled = writer->is_throttled,
                         .durable = watch->audit.durable,
                         .has_failure = master->failed || writer->is_fenced};
    int64_t end_ns = w->now_ns;
    uint64_t draws = w->draws.counts[MODEL_STREAM_ENGINE];

    w->storage.operation.busy = false;
    w->now_ns = writer->step_ns > end_ns ? writer->step_ns : end_ns;
    // Some clean-ups must begin while the master is still writing.
    bool may_interrupt = cleans_up && !master->failed;
    if (is_audited &&
        !(may_interrupt && engine_happens(w, ENGINE_DRAW_CLEAN_UP, SIM_LAW_NANO / 3))) {
        check_progress(&c);
    }
    if (cleans_up) {
        check_clean_up(&c);
    }
    // The fingerprint is the same with and without invariants.
    w->draws.counts[MODEL_STREAM_ENGINE] = draws;
    w->now_ns = end_ns;
}
