// SPDX-License-Identifier: GPL-3.0-or-later
//
// Failover within one master: cancelling, back-off, and what a reset takes back.
#include "models/master.h"

#include <string.h>

#include "models/world.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

// How long a deployment takes to fail in the master. With no time at all, exponential-delay would
// count that failure as part of the previous restart, and simulated time would never advance.
#define REJECTION_NS INT64_C(10000)
// A rejected deployment fails again after every restart. Once both counts are reached, the model
// assumes that the restart strategy has no limit, and simulates no further restarts.
#define REJECTIONS_OF_SUBTASK_MAX 128u
#define REJECTIONS_MAX 2048u

// --- what a reset takes back --------------------------------------------------------------------

static enum model_cause cause_of(struct model_world *w, uint32_t attempt,
                                 enum recoup_reset_reason reason)
{
    SIM_ASSERT(attempt < w->n_attempts);
    switch (reason) {
    case RECOUP_RESET_COORDINATOR_UNSUPPORTED:
        return MODEL_CAUSE_COORDINATOR_UNSUPPORTED;
    case RECOUP_RESET_PARTITION_MISSING:
        return ledger_missing_cause(w, attempt);
    case RECOUP_RESET_GLOBAL:
    case RECOUP_RESET_FAILED:
    case RECOUP_RESET_UNFINISHED:
    case RECOUP_RESET_DOWNSTREAM:
        break;
    }
    return MODEL_CAUSE_DOWNSTREAM_OF_RESET;
}

void failover_take_back(struct model_world *w, uint32_t gid, enum recoup_reset_reason reason)
{
    struct model_subtask *subtask = &w->subtasks[gid];
    uint32_t attempt = subtask->attempt;
    struct model_world_stage *stage = &w->stages[world_stage_of(w, gid)];

    SIM_ASSERT(subtask->state == MODEL_SUBTASK_FINISHED);
    SIM_ASSERT(w->master.finished > 0);
    invariants_attempt_reset(w, attempt);
    ledger_lose_finished(w, attempt, cause_of(w, attempt, reason));
    uint64_t bytes = schedule_output_bytes(w, world_attempt(w, attempt));
    stage->output_bytes -= bytes <= stage->output_bytes ? bytes : stage->output_bytes;
    subtask->taken_back = true;
    subtask->is_reset_late = w->master.steps_down_ns > w->now_ns;
    subtask->attempt = MODEL_NONE;
    subtask->state = MODEL_SUBTASK_WAITING;
    w->master.finished--;
    w->schedule.has_taken_back = true;
    if (w->config->speculation.enabled)
        speculation_stage_changed(w, world_stage_of(w, gid));
}

static bool ended(const struct model_attempt *attempt)
{
    return attempt->state == MODEL_ATTEMPT_ENDED;
}

int64_t failover_cancel(struct model_world *w, uint32_t gid)
{
    struct model_subtask *subtask = &w->subtasks[gid];
    const struct model_attempt *attempt = world_attempt(w, subtask->attempt);
    int64_t there_ns = 0, back_ns = 0;

    SIM_ASSERT(subtask->state == MODEL_SUBTASK_ACTIVE);
    if (w->config->speculation.enabled)
        copies_cancel(w, gid, MODEL_CAUSE_DOWNSTREAM_OF_RESET);
    subtask->state = MODEL_SUBTASK_CANCELING;
    if (ended(attempt)) {
        worker_vacate(w,
                      subtask->attempt); // for all that the master knows of a worker that is gone
    } else {
        there_ns = worker_latency_to_worker(w, attempt->worker);
        back_ns = worker_latency_to_master(w, attempt->worker);
        world_push(w, w->now_ns + there_ns, MODEL_EVENT_WORKER_CANCEL, subtask->attempt, 0);
    }
    if (w->steps != NULL)
        steps_write(w, "cancel attempt=%" PRIu32 " confirmed=%" PRId64, subtask->attempt,
                    w->now_ns + there_ns + back_ns);
    return w->now_ns + there_ns + back_ns;
}

// Applies one range; returns when the last of its attempts is known to have ended.
static int64_t apply_range(struct model_world *w, const struct recoup_reset_range *reset,
                           bool confirm)
{
    const struct model_world_stage *stage = &w->stages[reset->range.stage];
    int64_t done_ns = w->now_ns;

    SIM_ASSERT(reset->range.first + reset->range.count <= stage->capacity);
    for (uint32_t i = 0; i < reset->range.count; i++) {
        uint32_t gid = stage->gid_first + reset->range.first + i;
        struct model_subtask *subtask = &w->subtasks[gid];
        if (subtask->state == MODEL_SUBTASK_FINISHED)
            failover_take_back(w, gid, reset->reason);
        if (subtask->state == MODEL_SUBTASK_ACTIVE) {
            int64_t at_ns = failover_cancel(w, gid);
            done_ns = at_ns > done_ns ? at_ns : done_ns;
        } else if (confirm && subtask->state != MODEL_SUBTASK_CANCELING) {
            if (subtask->state == MODEL_SUBTASK_READY)
                bitset_remove(&w->schedule.ready, gid);
            subtask->state = MODEL_SUBTASK_CANCELING;
        }
    }
    splits_subtasks_reset(w, reset->range.stage, reset->range.first, reset->range.count);
    return done_ns;
}

static void forget_reset(struct model_master_state *m, uint32_t i)
{
    SIM_ASSERT(i < m->n_resets);
    memmove(&m->resets[i], &m->resets[i + 1], (m->n_resets - i - 1) * sizeof(m->resets[0]));
    m->n_resets--;
}

void failover_await(struct model_world *w, int64_t canceled_ns)
{
    const struct model_master_state *m = &w->master;

    world_push(w, canceled_ns, MODEL_EVENT_CANCELED, 0, m->incarnation);
    world_push(w, w->now_ns + m->restart_delay_ns, MODEL_EVENT_RESTART_DELAY,
               MODEL_RESTART_OF_TASKS, m->incarnation);
}

// A failure joins restarts that are due and concern the same tasks, and puts them off.
static void await_restart(struct model_world *w, uint32_t id, int64_t canceled_ns)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(canceled_ns >= w->now_ns);
    if (m->n_resets > 0 && recoup__job_join_resets(m->job, MODEL_RESETS_MAX) != 0)
        w->error = SIM_ENOMEM;
    for (uint32_t i = m->n_resets; i-- > 0;) {
        if (recoup__job_awaits_reset(m->job, m->resets[i].id))
            continue;
        if (m->resets[i].canceled_ns > canceled_ns)
            canceled_ns = m->resets[i].canceled_ns;
        forget_reset(m, i);
    }
    SIM_ASSERT(m->n_resets <= MODEL_RESETS_MAX);
    m->resets[m->n_resets++] = (struct model_reset){
        .id = id, .canceled_ns = canceled_ns, .due_ns = w->now_ns + m->restart_delay_ns};
    failover_await(w, canceled_ns);
}

// A job stays FAILING until its running tasks confirm their cancellation. Losing the leadership
// meanwhile suspends it, and the log is kept (DefaultExecutionGraph.failJob and suspend). After a
// heartbeat timeout, no task is left to wait for.
static bool is_suspended_first(struct model_world *w)
{
    const struct model_master_state *m = &w->master;

    return m->steps_down_ns > w->now_ns && m->silent_ns <= m->froze_ns && !race_fails_first(w);
}

bool failover_may_restart(struct model_world *w)
{
    struct model_master_state *m = &w->master;

    if (is_suspended_first(w)) {
        m->restart_delay_ns = m->steps_down_ns - w->now_ns + 1; // the successor restarts them
        if (w->steps != NULL)
            steps_write(w, "suspended-first");
    } else if (!restart_allowed(w, w->incidents.failure.incident)) {
        regions_abandon(w);
        incident_fails_job(w, w->incidents.failure);
        return false;
    }
    return true;
}

void failover_reset(struct model_world *w, const struct recoup_action *action)
{
    struct model_master_state *m = &w->master;
    int64_t done_ns = w->now_ns;

    SIM_ASSERT(action->type == RECOUP_ACTION_RESET_SUBTASKS);
    if (w->regions.is_resetting) {
        regions_reset(w, action);
        return;
    }
    for (uint32_t i = 0; i < action->reset_subtasks.n_ranges; i++) {
        int64_t at_ns =
            apply_range(w, &action->reset_subtasks.ranges[i], action->reset_subtasks.confirm);
        done_ns = at_ns > done_ns ? at_ns : done_ns;
    }
    if (!action->reset_subtasks.confirm || !failover_may_restart(w))
        return;
    m->recompute = true;
    await_restart(w, action->reset_subtasks.reset, done_ns);
}

// --- and gives free again -----------------------------------------------------------------------

// The subtasks of a confirmed reset may run again.
static void resume_subtasks(struct model_world *w)
{
    SIM_ASSERT(w->master.job != NULL);
    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        const struct model_world_stage *stage = &w->stages[s];
        for (uint32_t i = 0; i < stage->parallelism; i++) {
            struct model_subtask *subtask = &w->subtasks[stage->gid_first + i];
            struct recoup_subtask state;
            if (subtask->state != MODEL_SUBTASK_CANCELING ||
                regions_restart_ns(w, stage->gid_first + i) >= 0)
                continue;
            recoup_subtask(w->master.job, s, i, &state);
            if (state.resetting)
                continue;
            SIM_ASSERT(!state.finished);
            subtask->state = MODEL_SUBTASK_WAITING;
            subtask->attempt = MODEL_NONE;
        }
    }
    schedule_recompute(w, false);
}

static void resets_done(struct model_world *w)
{
    struct model_master_state *m = &w->master;
    bool any = false;

    SIM_ASSERT(m->n_resets <= MODEL_RESETS_MAX + 1);
    for (uint32_t i = 0; m->alive && m->running && i < m->n_resets;) {
        struct recoup_event event = {.type = RECOUP_EVENT_RESETS_DONE};
        if (!m->resets[i].canceled || !m->resets[i].delayed) {
            i++;
            continue;
        }
        event.resets_done.reset = m->resets[i].id;
        forget_reset(m, i);
        master_step(w, &event);
        any = true;
    }
    if (!any || !m->alive || !m->running)
        return;
    resume_subtasks(w);
    master_initialize_possible(w);
    schedule_deploy(w);
}

// True if the event of that incarnation reaches a master that can restart subtasks.
static bool may_restart_now(const struct model_world *w, uint64_t incarnation)
{
    SIM_ASSERT(incarnation <= w->master.incarnation);
    return incarnation == w->master.incarnation && w->master.running;
}

void master_canceled(struct model_world *w, uint64_t incarnation)
{
    if (!may_restart_now(w, incarnation))
        return;
    if (w->steps != NULL)
        steps_write(w, "cancels-confirmed");
    regions_canceled(w);
    for (uint32_t i = 0; i < w->master.n_resets; i++) // others have been put off
        w->master.resets[i].canceled |= w->now_ns >= w->master.resets[i].canceled_ns;
    resets_done(w);
}

void master_restart_delay(struct model_world *w, uint32_t what, uint64_t incarnation)
{
    SIM_ASSERT(what <= MODEL_RESTART_OF_ALL);
    if (w->steps != NULL && incarnation == w->master.incarnation && !w->master.terminating)
        steps_write(w, "restart-timer");
    if (what == MODEL_RESTART_OF_ALL) {
        if (incarnation == w->master.incarnation && w->master.failed && !w->master.running)
            master_restart_over(w);
        return;
    }
    if (!may_restart_now(w, incarnation))
        return;
    regions_delay_over(w);
    for (uint32_t i = 0; i < w->master.n_resets; i++)
        w->master.resets[i].delayed |= w->now_ns >= w->master.resets[i].due_ns;
    resets_done(w);
}

// --- failures -----------------------------------------------------------------------------------

// Readiness after a step that took something back.
static void after_failure(struct model_world *w)
{
    if (w->master.alive && w->master.running && w->master.recompute) {
        w->master.recompute = false;
        schedule_recompute(w, true);
    }
    schedule_deploy(w); // a cancelled attempt may have left its slot
    SIM_ASSERT(SIM_ERGO(w->master.running, w->master.job != NULL));
}

static void step_failed_ranges(struct model_world *w, const struct recoup_range *ranges, uint32_t n)
{
    struct recoup_event event = {.type = RECOUP_EVENT_SUBTASKS_FAILED};

    event.subtasks_failed.ranges = ranges;
    event.subtasks_failed.n_ranges = n;
    master_step(w, &event);
}

static void fail_subtask(struct model_world *w, uint32_t gid, uint64_t missing)
{
    const uint32_t stage = world_stage_of(w, gid);
    const uint32_t subtask = gid - w->stages[stage].gid_first;

    SIM_ASSERT(subtask < w->stages[stage].parallelism);
    if (regions_apply(w))
        regions_fail(w, gid, missing);
    else
        step_failed_ranges(w, &(struct recoup_range){stage, subtask, 1}, 1);
}

uint32_t failover_add_range(struct recoup_range *ranges, uint32_t n, uint32_t stage,
                            uint32_t subtask)
{
    struct recoup_range *last = n > 0 ? &ranges[n - 1] : NULL;

    if (last != NULL && last->stage == stage && last->first + last->count == subtask) {
        last->count++;
        return n;
    }
    ranges[n] = (struct recoup_range){stage, subtask, 1};
    return n + 1;
}

bool failover_can_restart_all(const struct model_world *w)
{
    const struct model_master_state *m = &w->master;

    return m->running && !m->publishing && !m->awaits_result && m->thaws_ns <= w->now_ns;
}

void failover_restart_all(struct model_world *w, enum model_root_cause root)
{
    SIM_ASSERT(failover_can_restart_all(w));
    w->incidents.failure = incident_now(w, MODEL_INCIDENT_GLOBAL_FAILURE, root);
    for (uint32_t i = 0; i < w->config->n_stages; i++)
        w->stages[i].restored_by = 0;
    if (w->steps != NULL)
        steps_write(w, "global-failure");
    if (regions_apply(w))
        regions_fail_all(w);
    else
        master_step(w, &(struct recoup_event){.type = RECOUP_EVENT_GLOBAL_FAILURE});
    after_failure(w);
}

void master_attempt_failed(struct model_world *w, uint32_t index, uint64_t missing)
{
    struct model_attempt *attempt = world_attempt(w, index);

    SIM_ASSERT(attempt->state == MODEL_ATTEMPT_RUNNING);
    ledger_stopped(w, index);
    ledger_lose_unfinished(w, index, MODEL_CAUSE_TASK_FAILURE);
    attempt->state = MODEL_ATTEMPT_ENDED; // its slot is free once the master knows
    world_push(w, w->now_ns + worker_latency_to_master(w, attempt->worker),
               MODEL_EVENT_FAILURE_REPORT, index, missing);
    worker_task_ended(w, attempt->worker);
}

void master_call_waits(struct model_world *w, uint32_t index, int64_t asked_ns,
                       enum model_incident incident)
{
    int64_t timeout_ns = asked_ns + world_option(w, MODEL_OPTION_ASK_TIMEOUT);

    if (timeout_ns < w->master.thaws_ns)
        world_push(w, timeout_ns > w->now_ns ? timeout_ns : w->now_ns, MODEL_EVENT_ASK_TIMEOUT,
                   index, incident);
}

void master_deployment_waits(struct model_world *w, uint32_t index)
{
    int64_t timeout_ns = w->now_ns + workers_ask_timeout_ns(w);

    if (timeout_ns < w->workers.list[world_attempt(w, index)->worker].thaws_ns)
        world_push(w, timeout_ns, MODEL_EVENT_ASK_TIMEOUT, index,
                   MODEL_INCIDENT_DEPLOYMENT_TIMED_OUT);
}

void master_call_timed_out(struct model_world *w, uint32_t index, enum model_incident incident)
{
    struct model_attempt *attempt = world_attempt(w, index);

    if (incident == MODEL_INCIDENT_DEPLOYMENT_TIMED_OUT) {
        if (attempt->state != MODEL_ATTEMPT_DEPLOYING)
            return;
        attempt->state = MODEL_ATTEMPT_ENDED;
        incident_mark(w, index, incident_now(w, incident, MODEL_ROOT_GC_PAUSE));
        world_push(w, w->now_ns, MODEL_EVENT_FAILURE_REPORT, index, MODEL_INPUTS_THERE);
        return;
    }
    if (attempt->state != MODEL_ATTEMPT_RUNNING || w->workers.list[attempt->worker].frozen)
        return;
    SIM_ASSERT(w->master.alive && w->master.thaws_ns > w->now_ns);
    incident_mark(w, index, incident_now(w, incident, MODEL_ROOT_GC_PAUSE));
    master_attempt_failed(w, index, MODEL_INPUTS_THERE);
}

void master_deployment_fails(struct model_world *w, uint32_t index)
{
    struct model_master_state *m = &w->master;
    struct model_attempt *attempt = world_attempt(w, index);

    SIM_ASSERT(attempt->state == MODEL_ATTEMPT_DEPLOYING);
    attempt->state = MODEL_ATTEMPT_ENDED;
    if (++m->rejections > REJECTIONS_MAX && attempt->number > REJECTIONS_OF_SUBTASK_MAX) {
        m->stall = incident_now(w, MODEL_INCIDENT_RESTARTED_ENDLESSLY, MODEL_ROOT_SHARED_OUTPUT);
        if (w->config->speculation.enabled)
            speculation_forget(w, index);
        return;
    }
    incident_mark(w, index,
                  incident_now(w, MODEL_INCIDENT_OUTPUT_REJECTED, MODEL_ROOT_SHARED_OUTPUT));
    world_push(w, w->now_ns + REJECTION_NS, MODEL_EVENT_FAILURE_REPORT, index, MODEL_INPUTS_THERE);
}

// A dead worker's slots look free until its death is noticed, so that subtasks are deployed there
// again and again. Each time the call is refused, which is one more failure of a task.
void master_attempt_refused(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);

    SIM_ASSERT(attempt->state == MODEL_ATTEMPT_ENDED);
    SIM_ASSERT(attempt->incarnation == w->master.incarnation);
    struct model_diagnosis why = w->workers.list[attempt->worker].disruption;
    // A host that has vanished refuses nothing, so the call times out.
    int64_t after_ns = why.incident == MODEL_INCIDENT_TASKMANAGER_VANISHED
                           ? workers_ask_timeout_ns(w)
                           : w->config->cluster.refused_ns;
    incident_mark(w, index, why);
    world_push(w, w->now_ns + after_ns, MODEL_EVENT_FAILURE_REPORT, index, MODEL_INPUTS_THERE);
}

// Tells the library that the output which the master believes to be there is not.
static void step_partition_lost(struct model_world *w, uint32_t stage, uint32_t subtask)
{
    struct recoup_event event = {.type = RECOUP_EVENT_PARTITION_LOST};
    struct recoup_subtask state;

    recoup_subtask(w->master.job, stage, subtask, &state);
    if (!state.finished)
        return; // it was taken back meanwhile
    SIM_ASSERT(state.attempt != 0);
    event.partition_lost.stage = stage;
    event.partition_lost.subtask = subtask;
    event.partition_lost.attempt = state.attempt;
    event.partition_lost.worker = state.worker;
    master_step(w, &event);
    // The consumer may have missed the output of an earlier attempt. Flink goes by the subtask, and
    // releases the present one.
    worker_release(w, (uint32_t)state.attempt, (struct model_diagnosis){0});
}

// Whether the subtask goes on with another attempt. The restart strategy still counts the failure.
static bool fails_alone(struct model_world *w, uint32_t index)
{
    if (!w->config->speculation.enabled || !copies_survive(w, index))
        return false;
    if (w->steps != NULL)
        steps_write(w, "fail-alone attempt=%" PRIu32, index);
    if (!is_suspended_first(w) && !restart_allowed(w, w->incidents.failure.incident))
        incident_fails_job(w, w->incidents.failure);
    return true;
}

void master_failure_report(struct model_world *w, uint32_t index, uint64_t missing)
{
    struct model_master_state *m = &w->master;
    const struct model_attempt *attempt = world_attempt(w, index);

    SIM_ASSERT(attempt->state == MODEL_ATTEMPT_ENDED);
    if (!m->running || attempt->incarnation != m->incarnation ||
        (w->subtasks[attempt->gid].attempt != index && !copies_is_live(w, index)))
        return;
    worker_vacate(w, index);
    schedule_deploy(w); // Flink gives the slot to the next task before it sees what follows
    w->incidents.failure = incident_of(w, index);
    if (missing == MODEL_INPUTS_THERE && fails_alone(w, index))
        return;
    if (missing != MODEL_INPUTS_THERE && !regions_apply(w))
        step_partition_lost(w, (uint32_t)(missing >> 32), (uint32_t)missing);
    if (m->alive && m->running && w->subtasks[attempt->gid].state == MODEL_SUBTASK_ACTIVE &&
        !w->ended) {
        if (w->steps != NULL)
            steps_failure(w, index, missing);
        fail_subtask(w, attempt->gid, missing);
    }
    after_failure(w);
}

void master_worker_registered(struct model_world *w, uint32_t worker)
{
    SIM_ASSERT(w->workers.list[worker].alive);
    SIM_ASSERT(w->workers.list[worker].registered == w->master.incarnation);
}

// The first subtask from `gid` on that is active on the worker, or the number of subtasks.
static uint32_t next_active_on(struct model_world *w, uint32_t worker, uint32_t gid)
{
    for (; gid < w->n_subtasks; gid++) {
        const struct model_subtask *subtask = &w->subtasks[gid];
        if (subtask->state == MODEL_SUBTASK_ACTIVE &&
            world_attempt(w, subtask->attempt)->worker == worker)
            break;
    }
    return gid;
}

// Fails the attempts on a worker that is gone, as far as their subtasks have another one.
static void fail_copies_of(struct model_world *w, uint32_t worker)
{
    for (uint32_t gid = 0; gid < w->n_subtasks && w->master.running && !w->ended; gid++) {
        uint32_t at =
            w->subtasks[gid].state == MODEL_SUBTASK_ACTIVE ? w->subtasks[gid].attempt : MODEL_NONE;

        while (at != MODEL_NONE && !w->ended) {
            const struct model_attempt *attempt = world_attempt(w, at);
            const bool is_lost = attempt->worker == worker && ended(attempt);

            at = is_lost && fails_alone(w, at) ? w->subtasks[gid].attempt
                                               : speculation_contender(w, at)->next;
        }
    }
}

// Fails what ran on a worker that is gone. Flink fails each subtask by itself.
static void fail_subtasks_of(struct model_world *w, uint32_t worker)
{
    struct model_master_state *m = &w->master;
    uint32_t n_batched = 0;

    SIM_ASSERT(worker < w->config->cluster.workers);
    for (uint32_t gid = next_active_on(w, worker, 0);
         gid < w->n_subtasks && m->running && m->alive && !w->ended;
         gid = next_active_on(w, worker, gid + 1)) {
        if (!ended(world_attempt(w, w->subtasks[gid].attempt)))
            continue; // of a newer registration of the same worker
        uint32_t stage = world_stage_of(w, gid);
        uint32_t index = gid - w->stages[stage].gid_first;
        if (w->steps != NULL)
            steps_write(w, "slot-lost attempt=%" PRIu32, w->subtasks[gid].attempt);
        if (w->config->engine.batches_failures)
            n_batched = failover_add_range(w->engine.failed, n_batched, stage, index);
        else
            fail_subtask(w, gid, MODEL_INPUTS_THERE);
    }
    if (n_batched > 0)
        step_failed_ranges(w, w->engine.failed, n_batched);
}

// During its wait for the workers, Flink keeps the report of one that is lost. It then tracks those
// partitions, until a reader misses them (JobMaster.fetchedPartitionsWithMetrics).
static bool keeps_report(const struct model_world *w)
{
    return regions_apply(w) && w->config->options.policy[RECOUP_POLICY_WAIT] == 0 &&
           recoup_phase(w->master.job) == RECOUP_PHASE_WAITING;
}

// Flink fails the tasks first and forgets the outputs then (JobMaster.disconnectTaskManager), so
// that a task which starts again finds its lost inputs missing: one more failure.
void master_worker_lost(struct model_world *w, uint32_t worker)
{
    struct model_master_state *m = &w->master;
    struct recoup_event event = {.type = RECOUP_EVENT_WORKER_LOST};

    SIM_ASSERT(worker < w->config->cluster.workers);
    schedule_worker_gone(w, worker);
    if (m->job == NULL || m->terminating)
        return;
    w->incidents.failure = w->workers.list[worker].disruption;
    if (w->config->speculation.enabled)
        fail_copies_of(w, worker);
    fail_subtasks_of(w, worker);
    event.worker_lost.worker = worker;
    if (m->alive && !w->ended && !w->config->has_remote_shuffle && !keeps_report(w))
        master_step(w, &event);
    after_failure(w);
}

// RECOVERY_FAILED after the replay was accounted for: what this master holds, it never held.
void failover_void(struct model_world *w)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(m->settled && !m->running);
    invariants_recovery_void(w);
    for (uint32_t gid = 0; gid < w->n_subtasks; gid++) {
        struct model_subtask *subtask = &w->subtasks[gid];
        uint32_t attempt = subtask->attempt;
        SIM_ASSERT(subtask->state == MODEL_SUBTASK_WAITING ||
                   subtask->state == MODEL_SUBTASK_FINISHED);
        subtask->state = MODEL_SUBTASK_WAITING;
        subtask->attempt = MODEL_NONE;
        // Held all along, or regained by the replay: then that is taken back with the rest.
        if (attempt != MODEL_NONE && world_attempt(w, attempt)->cause == MODEL_CAUSE_COUNT)
            ledger_lose_finished(w, attempt, MODEL_CAUSE_RECOVERY_FAILED);
    }
    m->finished = 0;
    ledger_recovery_void(w);
}

enum model_root_cause failover_failure_root(const struct model_world *w, int error)
{
    if (error == RECOUP_EINTERNAL)
        return w->master.report_bug;
    for (uint32_t i = 0; error == RECOUP_EFOREIGN && i < w->config->n_stages; i++) {
        if (w->stages[i].is_unlogged)
            return MODEL_ROOT_NEXT_RECOVERY;
    }
    return MODEL_ROOT_UNKNOWN;
}

bool failover_has_read_two_writers(const struct model_world *w)
{
    return recoup__job_has_read_repeat(w->master.job) && w->zombies.newest > 0 &&
           invariants_hazard_active(w, "H16");
}

// Flink fails a recovery twice if it fails after the replay (startRecovering goes on to
// recoverFinished), and the restart strategy sees both failures.
static bool may_start_over(struct model_world *w)
{
    bool is_allowed = restart_allowed(w, MODEL_INCIDENT_RECOVERY_FAILED);

    if (is_allowed && w->master.report_bug != MODEL_ROOT_UNKNOWN)
        is_allowed = restart_allowed(w, MODEL_INCIDENT_RECOVERY_FAILED);
    return is_allowed;
}

// RECOVERY_FAILED: the log is given up. Flink fails the job globally, and the restart strategy
// decides.
void failover_global(struct model_world *w)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(m->failed);
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        w->stages[i].parallelism = 0;
        w->stages[i].output_bytes = 0;
        w->stages[i].restored_by = 0;
    }
    m->subtasks_total = 0;
    coordinators_fresh(w);
    if (m->stall.incident != MODEL_INCIDENT_NONE)
        return;
    if (!may_start_over(w)) {
        enum model_root_cause root = m->failure_root;
        // Only Flink's policy gives up a log that a second try could read.
        if (root == MODEL_ROOT_UNKNOWN)
            root =
                invariants_hazard_active(w, "H11") ? MODEL_ROOT_LOG_DAMAGE : MODEL_ROOT_NO_RESTART;
        incident_fails_job(w, incident_now(w, MODEL_INCIDENT_RECOVERY_FAILED, root));
        return;
    }
    // That replay fails before it tells the scheduler of any stage, so the restart has no subtasks.
    if (regions_apply(w) && recoup__job_has_read_repeat(m->job)) {
        m->stall = incident_now(w, MODEL_INCIDENT_START_REPEATED,
                                failover_has_read_two_writers(w) ? MODEL_ROOT_LOG_DAMAGE
                                                                 : MODEL_ROOT_WRITE_ERROR);
        return;
    }
    m->todo.recovered = true;
    m->todo.nothing_there = true;
}
