// SPDX-License-Identifier: GPL-3.0-or-later
//
// The removal of the log after the job (S14). The master stops with `clear`. Operations fail and
// masters crash at random, and each successor opens what is left and continues. No result depends
// on any of this, so it runs after the simulation, with a clock of its own and without latencies.
#include "models/checks/internal.h"
#include "sim/banned.h"

#define FAILING_MASTERS 4u // the next one meets no failure, so it must succeed
#define IDLE_STEPS_MAX 1000000u

struct clean_up {
    struct model_world *w;
    int64_t failures_nano;
    bool has_removed; // a file of the log is gone
    // Of the present master:
    struct recoup_action operation;
    bool is_busy, is_stopped, has_ended, has_failure;
    int error; // of STOPPED
};

static void note_action(struct clean_up *c, const struct recoup_action *action)
{
    struct model_world *w = c->w;

    if (action->type <= RECOUP_ACTION_REMOVE) {
        c->operation = *action;
        c->is_busy = true;
    } else if (action->type == RECOUP_ACTION_STOPPED) {
        c->is_stopped = true;
        c->error = action->stopped.error;
    } else if (action->type == RECOUP_ACTION_RECOVERY_FAILED) {
        c->has_failure = true;
    } else if (action->type == RECOUP_ACTION_MARK_FINISHED && c->has_removed &&
               w->config->options.policy[RECOUP_POLICY_FENCING] != 0) {
        invariants_report(w, "S14", NULL, "JobManager %u recovers from a partly removed log",
                          w->master.incarnation);
    }
}

static void step(struct clean_up *c, struct recoup_event event)
{
    struct recoup_update update;

    if (!engine_step(c->w, c->w->master.job, &event, &update)) {
        return;
    }
    for (uint32_t i = 0; i < update.n_actions; i++) {
        note_action(c, &update.actions[i]);
    }
}

// Completes the pending operation. Returns false if the master crashes instead.
static bool perform(struct clean_up *c)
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

// Runs the present master until it stops or crashes. Returns whether the clean-up is over.
static bool run_master(struct clean_up *c)
{
    struct model_world *w = c->w;
    struct recoup_job *job = w->master.job;

    for (uint32_t idle = 0; recoup_phase(job) != RECOUP_PHASE_STOPPED && w->error == 0;) {
        enum recoup_phase phase = recoup_phase(job);

        if (phase >= RECOUP_PHASE_WAITING && phase <= RECOUP_PHASE_RUNNING) {
            step(c, (struct recoup_event){.type = RECOUP_EVENT_STOP, .stop.clear = true});
        } else if (c->is_busy) {
            if (!perform(c)) {
                return false;
            }
        } else if (recoup_deadline(job) != RECOUP_NEVER && idle++ < IDLE_STEPS_MAX) {
            w->now_ns = recoup_deadline(job);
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

static void start_successor(struct clean_up *c)
{
    struct model_world *w = c->w;
    struct model_master_state *m = &w->master;

    storage_client_died(w, m->incarnation);
    recoup_destroy(m->job);
    m->incarnation++;
    *c = (struct clean_up){
        .w = w, .failures_nano = c->failures_nano, .has_removed = c->has_removed};
    if (engine_create(w, m->incarnation, &m->job) != 0 || master_pad(w) != 0 ||
        !invariants_reserve(w)) {
        w->error = SIM_ENOMEM;
        return;
    }
    step(c, (struct recoup_event){.type = RECOUP_EVENT_START, .start.epoch = m->incarnation});
}

void invariants_check_clean_up(struct model_world *w)
{
    const struct watch_writer *writer = &w->invariants.own->watch.writer;
    const struct invariant_incarnation *master = invariant_incarnation_of(w, w->master.incarnation);
    struct clean_up c = {.w = w,
                         .failures_nano = w->config->engine.clean_up_failures_nano,
                         .operation = writer->operation,
                         .is_busy = writer->is_busy,
                         .has_failure = master->failed || writer->is_fenced};
    int64_t end_ns = w->now_ns;
    uint64_t draws = w->draws.counts[MODEL_STREAM_ENGINE];

    w->storage.operation.busy = false;
    w->now_ns = writer->step_ns > end_ns ? writer->step_ns : end_ns;
    // Under Flink's profile the last master has closed its log, so a successor removes it.
    for (uint32_t n = 1; w->error == 0 && !run_master(&c) && n <= FAILING_MASTERS; n++) {
        c.failures_nano = n < FAILING_MASTERS ? c.failures_nano : 0;
        start_successor(&c);
    }
    // The fingerprint is the same with and without invariants.
    w->draws.counts[MODEL_STREAM_ENGINE] = draws;
    w->now_ns = end_ns;
}
