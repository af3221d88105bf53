// SPDX-License-Identifier: GPL-3.0-or-later
//
// Why a run reached its limit (L1, L4). A known issue explains a hang only if the job is stuck on
// the very thing that its last recovery left undone.
#include "models/checks/internal.h"
#include "sim/banned.h"

#define FLUSH_INTERVAL_DEFAULT_NS INT64_C(1000000000)

// --- what the recovery leaves undone -------------------------------------------------------------

void invariants_stage_initialized(struct model_world *w, uint32_t stage, uint32_t incarnation,
                                  uint64_t event)
{
    if (w->invariants.on) {
        w->invariants.own->stage_starts[stage] = (struct invariant_stage_start){
            .incarnation = incarnation, .event = event, .at_ns = w->now_ns};
    }
}

// Why a stage counts as finished although no JobManager acted on its last finish.
static enum model_root_cause late_completion_root(struct model_world *w, uint32_t stage)
{
    struct invariant_taint taint = invariant_stage_taint(w, stage);

    if (taint.blame.hazard != NULL) {
        return taint.blame.root;
    }
    for (uint32_t i = 0; i < w->stages[stage].parallelism; i++) {
        uint32_t held = invariant_held(w, w->stages[stage].gid_first + i);

        if (held != MODEL_NONE && (world_attempt(w, held)->checks & INVARIANT_LATE) != 0) {
            return MODEL_ROOT_MASTER_WAKES;
        }
    }
    return MODEL_ROOT_FIRST_SECOND;
}

static enum model_root_cause unrecorded_root(struct model_world *w, uint32_t stage)
{
    enum model_root_cause root = MODEL_ROOT_FIRST_SECOND;

    for (uint32_t e = 0; e < w->stages[stage].n_in_edges && root == MODEL_ROOT_FIRST_SECOND; e++) {
        root = late_completion_root(w, w->edges[w->stages[stage].in_edges[e]].producer);
    }
    return root;
}

// Why the record of a stage's start was still in its writer's memory when that stopped.
static enum model_root_cause unflushed_root(struct model_world *w, uint32_t stage)
{
    const struct invariant_stage_start *start = &w->invariants.own->stage_starts[stage];
    const struct invariant_incarnation *writer = invariant_incarnation_of(w, start->incarnation);

    if (writer->lost) {
        return writer->lost_root;
    }
    if (writer->stopped_ns < start->at_ns) {
        return MODEL_ROOT_MASTER_WAKES;
    }
    if (w->config->storage.durable_at == RECOUP_DURABLE_AT_CLOSE &&
        w->config->stages[stage].parallelism == 0) {
        return MODEL_ROOT_STORE_HANG;
    }
    if (writer->unflushed_event >= start->event) {
        return MODEL_ROOT_NOT_FLUSHED;
    }
    return writer->stopped_ns - start->at_ns > FLUSH_INTERVAL_DEFAULT_NS &&
                   w->config->options.flush_interval_ns > FLUSH_INTERVAL_DEFAULT_NS
               ? MODEL_ROOT_FLUSH_LONG
               : MODEL_ROOT_FIRST_SECOND;
}

// Why the log lacks the start of a stage. Unknown if the record is there, and was not replayed.
static enum model_root_cause missing_start_root(struct model_world *w, uint32_t stage)
{
    const struct invariant_stage_start *start = &w->invariants.own->stage_starts[stage];

    if (reference_has_stage(w, stage)) {
        return MODEL_ROOT_UNKNOWN;
    }
    if (w->stages[stage].is_unlogged) {
        return MODEL_ROOT_NEXT_RECOVERY;
    }
    if (start->incarnation == 0) {
        return unrecorded_root(w, stage);
    }
    if (start->event != 0) {
        struct invariant_blame blame =
            invariant_records_blame(w, start->incarnation, start->event, start->event);

        if (blame.hazard != NULL) {
            return blame.root;
        }
    }
    return unflushed_root(w, stage);
}

static void note_omission(struct model_world *w, const char *hazard, struct model_diagnosis why)
{
    struct invariant_omission *omission = &w->invariants.own->omission;

    // Each of the policies removes some of the hangs, and the liveness checks remove all.
    if (why.root == MODEL_ROOT_UNKNOWN || !invariants_hazard_active(w, "H24")) {
        return;
    }
    omission->blame =
        invariant_blame_as(w, invariants_hazard_active(w, hazard) ? hazard : "H24", why.root);
    omission->diagnosis = why;
}

void invariants_note_omission(struct model_world *w)
{
    struct model_invariant_private *own = w->invariants.own;
    enum model_root_cause root = MODEL_ROOT_FIRST_SECOND;
    uint32_t n_stages = w->config->n_stages;
    bool is_complete = w->master.finished == w->master.subtasks_total;

    own->omission = (struct invariant_omission){.stage = MODEL_NONE};
    if (w->master.todo.nothing_there) {
        for (uint32_t s = 0; s < n_stages; s++) {
            own->stage_starts[s] = (struct invariant_stage_start){0};
        }
        return;
    }
    for (uint32_t s = 0; s < n_stages; s++) {
        if (master_may_initialize(w, w->master.job, s)) {
            const char *hazard = w->master.subtasks_total == 0 ? "H18" : "H7";

            own->omission.stage = s;
            note_omission(
                w, w->stages[s].is_unlogged ? "H44" : hazard,
                incident_now(w, MODEL_INCIDENT_STAGE_NOT_INITIALIZED, missing_start_root(w, s)));
            return;
        }
    }
    for (uint32_t s = 0; is_complete && s < n_stages && root == MODEL_ROOT_FIRST_SECOND; s++) {
        root = late_completion_root(w, s);
    }
    if (is_complete) {
        // If the job had already ended, no setting of the event log prevents this.
        root = w->storage.result.use == MODEL_USE_JOB_RESULT ? MODEL_ROOT_STORAGE_DOWN : root;
        note_omission(w, "H24", incident_now(w, MODEL_INCIDENT_COMPLETION_MISSED, root));
    }
}

// --- the end -------------------------------------------------------------------------------------

// True if nothing runs, nothing is being reset, and the JobManager waits for nothing.
static bool is_idle(const struct model_world *w)
{
    const struct model_master_state *master = &w->master;
    bool has_worker = false;

    if (!master->alive || !master->running || master->publishing || master->n_resets > 0 ||
        w->regions.n_pending > 0 ||
        master->awaits_result ||
        (w->schedule.ready.count > 0 && w->schedule.free_workers.count == 0)) {
        return false;
    }
    for (uint32_t gid = 0; gid < w->n_subtasks; gid++) {
        if (w->subtasks[gid].state == MODEL_SUBTASK_ACTIVE ||
            w->subtasks[gid].state == MODEL_SUBTASK_CANCELING) {
            return false;
        }
    }
    for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
        has_worker = has_worker || (w->workers.list[i].alive &&
                                    w->workers.list[i].registered == master->incarnation);
    }
    return has_worker;
}

// H40: an unfinished subtask reads a stage of which the JobManager has recovered a subtask.
static bool awaits_recovered_producer(const struct model_world *w)
{
    for (uint32_t e = 0; w->config->hybrid_hangs && e < w->n_edges; e++) {
        const struct model_world_stage *producer = &w->stages[w->edges[e].producer];
        struct recoup_stage consumer;

        recoup_stage(w->master.job, w->edges[e].consumer, &consumer);
        if (consumer.finished < consumer.parallelism &&
            schedule_unscheduled_producers(w, producer->gid_first, producer->parallelism) > 0) {
            return true;
        }
    }
    return false;
}

static struct invariant_blame blame_idle_job(struct model_world *w)
{
    const struct invariant_omission *omission = &w->invariants.own->omission;

    if (w->schedule.ready.count > 0) {
        return (struct invariant_blame){0};
    }
    if (awaits_recovered_producer(w)) {
        w->incidents.outcome.incident = MODEL_INCIDENT_CONSUMER_NOT_SCHEDULED;
        w->incidents.outcome.at_ns = w->invariants.own->recovered_ns;
        return invariant_blame(w, "H40");
    }
    // Any finish that completes a stage makes the JobManager catch up on what it has omitted.
    if (omission->blame.hazard == NULL || w->master.finished < w->master.subtasks_total ||
        w->invariants.own->finished_ns > omission->diagnosis.at_ns ||
        (omission->stage != MODEL_NONE && w->stages[omission->stage].parallelism != 0)) {
        return (struct invariant_blame){0};
    }
    w->incidents.outcome = omission->diagnosis;
    return omission->blame;
}

static void report_hang(struct model_world *w, struct invariant_blame blame)
{
    uint32_t initialized = 0;
    uint64_t unfinished = 0;

    for (uint32_t s = 0; s < w->config->n_stages; s++) {
        initialized += w->stages[s].parallelism > 0 ? 1u : 0u;
        for (uint32_t i = 0; i < w->stages[s].parallelism; i++) {
            unfinished += w->subtasks[w->stages[s].gid_first + i].state != MODEL_SUBTASK_FINISHED;
        }
    }
    w->incidents.outcome.root = blame.root;
    invariants_report_blamed(
        w, sim_queue_count(&w->queue) == 0 ? "L4" : "L1", blame,
        "the job hangs with %u of %u stages initialized and %llu unfinished subtask%s", initialized,
        w->config->n_stages, (unsigned long long)unfinished, unfinished == 1 ? "" : "s");
}

// Why the copies of one check never get all their slots.
static enum model_root_cause stalled_copies_root(const struct model_world *w)
{
    int64_t at_ns;

    if (copies_find_batch(w, &at_ns) >
        (uint64_t)w->config->cluster.workers * w->config->cluster.slots) {
        return MODEL_ROOT_SPECULATION_SLOTS;
    }
    return w->speculation.has_lost_timer ? MODEL_ROOT_SPECULATION_HANG : MODEL_ROOT_WORKER_RESTART;
}

void invariants_check_hang(struct model_world *w)
{
    struct model_diagnosis *outcome = &w->incidents.outcome;

    SIM_ASSERT(w->state == MODEL_JOB_TIMEOUT);
    bool idles = is_idle(w);
    if (w->limited) {
        *outcome = incident_now(w, MODEL_INCIDENT_LIMIT_REACHED, MODEL_ROOT_EVENTS_MAX);
    } else if (election_is_stranded(w)) {
        *outcome = (struct model_diagnosis){MODEL_INCIDENT_NOT_REELECTED, MODEL_ROOT_LEADER_LATCH,
                                            w->election.back_ns};
    } else if (w->master.stall.incident != MODEL_INCIDENT_NONE) {
        *outcome = w->master.stall;
        if (w->invariants.on && !w->master.running) {
            const char *hazard = outcome->root == MODEL_ROOT_WRITE_ERROR ? "H2"
                                 : outcome->root == MODEL_ROOT_LOG_DAMAGE
                                     ? "H16"
                                     : invariant_failed_recovery_hazard(w);

            report_hang(w, invariant_blame(w, hazard));
        }
    } else if (w->config->speculation.enabled && blocks_stall_job(w)) {
        *outcome = (struct model_diagnosis){MODEL_INCIDENT_NODES_BLOCKED,
                                            MODEL_ROOT_SPECULATION_HANG, w->speculation.blocked_ns};
        if (w->invariants.on) {
            report_hang(w, invariant_blame(w, "H54"));
        }
    } else if (idles && w->config->speculation.enabled && copies_have_heir(w)) {
        *outcome = incident_now(w, MODEL_INCIDENT_COPIES_STALLED, stalled_copies_root(w));
    } else if (!idles && (w->incidents.failure.root == MODEL_ROOT_SHUFFLE_TIER ||
                          w->incidents.failure.root == MODEL_ROOT_SHARED_OUTPUT)) {
        *outcome = incident_now(w, MODEL_INCIDENT_RESTARTED_ENDLESSLY, w->incidents.failure.root);
    } else if (w->workers.n_alive == 0 && w->config->cluster.restart_never) {
        *outcome = incident_now(w, MODEL_INCIDENT_NO_TASKMANAGER, MODEL_ROOT_WORKER_RESTART);
    } else if (!idles && storage_blocks_job(w)) {
        *outcome = incident_now(w, MODEL_INCIDENT_STORAGE_UNAVAILABLE, MODEL_ROOT_STORAGE_DOWN);
    } else if (!idles && !w->is_exhausted) {
        *outcome = incident_now(w, MODEL_INCIDENT_LIMIT_REACHED, MODEL_ROOT_STOP_AT);
    } else {
        *outcome = incident_now(w, MODEL_INCIDENT_STALLED, MODEL_ROOT_UNKNOWN);
        if (w->invariants.on) {
            report_hang(w, idles ? blame_idle_job(w) : (struct invariant_blame){0});
        }
    }
}
