// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/master.h"

#include <string.h>

#include "models/world.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

// How long a master that had hung for too long goes on until it learns that it leads no more: on
// Flink 1.20.1 long enough to deal with all that had reached it.
#define NOTICES_NS INT64_C(50000000)

// --- creation and death of an incarnation --------------------------------------------------------

static void fill_graph(struct model_world *w, struct recoup_stage_spec *stages,
                       struct recoup_coordinator_spec *coordinators)
{
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        SIM_ASSERT(w->stages[i].capacity > 0);
        stages[i].parallelism = w->config->stages[i].parallelism;
        stages[i].parallelism_max = w->stages[i].capacity;
    }
    for (uint32_t i = 0; i < w->coordinators.count; i++) {
        const struct model_stage *spec = &w->config->stages[w->coordinators.list[i].stage];
        coordinators[i].stage = w->coordinators.list[i].stage;
        coordinators[i].batch_snapshot = spec->coordinator.batch_snapshot;
    }
}

// Creates the library's job of the present incarnation. False when out of memory.
static bool create_job(struct model_world *w)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(m->job == NULL);
    int error = engine_create(w, m->incarnation, &m->job);
    if (error == 0 && w->config->profile == RECOUP_PROFILE_FLINK_1_20 &&
        w->config->master.uptime_ns > 0)
        recoup__job_up_since(m->job, -w->config->master.uptime_ns);
    if (error == 0 && w->config->profile == RECOUP_PROFILE_FLINK_1_20) {
        recoup__job_outputs_apart(m->job, w->config->release_partitions, w->shuffle.outputs);
        recoup__job_also_pointwise(m->job, w->shuffle.is_also_pointwise);
        recoup__job_keeps_stages(m->job);
        // Only Flink's stream does so. Another framing would repeat its file header.
        if (w->config->options.policy[RECOUP_POLICY_FRAMING] == 0)
            recoup__job_flushes_again(m->job);
    }
    if (error == 0 && regions_apply(w))
        recoup__job_resets_as_told(m->job);
    if (error == 0 && !w->config->release_partitions)
        recoup__job_keeps_partitions(m->job);
    if (error == 0) {
        recoup__job_snapshot_heads(m->job, COORDINATOR_HEAD_BYTES);
        error = master_pad(w);
    }
    if (error == 0)
        return true;
    w->error = error == RECOUP_ENOMEM ? SIM_ENOMEM : SIM_EINVAL;
    recoup_destroy(m->job);
    m->job = NULL;
    return false;
}

static void start(struct model_world *w)
{
    struct model_master_state *m = &w->master;
    struct recoup_event event = {.type = RECOUP_EVENT_START};

    SIM_ASSERT(m->alive && !m->started);
    if (!create_job(w))
        return;
    m->started = true;
    m->started_ns = w->now_ns;
    event.start.epoch = m->incarnation;
    event.start.first = m->incarnation == 1 && !w->config->engine.omits_first;
    master_step(w, &event);
}

int master_init(struct model_world *w)
{
    struct model_master_state *m = &w->master;

    memory_init(&m->memory, w->arena);
    restart_init(w);
    engine_init(w);
    m->stage_specs = world_alloc(w, w->config->n_stages, sizeof(*m->stage_specs));
    m->coordinator_specs = world_alloc(w, w->coordinators.count + 1, sizeof(*m->coordinator_specs));
    if (w->error != 0 || heap_init(w) != 0)
        return SIM_ENOMEM;
    fill_graph(w, m->stage_specs, m->coordinator_specs);
    if (shuffle_init(w) != 0)
        return SIM_ENOMEM;
    if (w->options->steps != NULL)
        steps_begin(w);
    m->incarnation = 1;
    m->alive = true;
    m->deadline_ns = RECOUP_NEVER;
    m->settled = true;
    m->answering = true;
    m->granted_ns = w->now_ns;
    w->election.incarnation = 1;
    w->election.leading = true;
    protection_leader_started(w);
    for (uint32_t i = 0; i < w->config->cluster.workers; i++)
        schedule_worker_usable(w, i);
    if (w->config->rejection != MODEL_ROOT_UNKNOWN) {
        world_end_badly(w, MODEL_JOB_FAILED,
                        incident_now(w, MODEL_INCIDENT_SUBMISSION_REJECTED, w->config->rejection));
        return w->error;
    }
    faults_master_alive(w);
    start(w);
    SIM_ASSERT(SIM_ERGO(w->error == 0, m->started));
    return w->error;
}

static void stop_attempt_of_dead_master(struct model_world *w, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    enum model_attempt_state state = (enum model_attempt_state)attempt->state;

    SIM_ASSERT(state != MODEL_ATTEMPT_ORPHANED);
    if (state == MODEL_ATTEMPT_RUNNING) {
        attempt->state = MODEL_ATTEMPT_ORPHANED;
        ledger_stopped(w, index);
        ledger_lose_unfinished(w, index, MODEL_CAUSE_RUNNING_AT_CRASH);
        if (w->master.is_paused_out)
            ledger_runs_on(w, index);
    } else if (state == MODEL_ATTEMPT_DEPLOYING) {
        attempt->state = MODEL_ATTEMPT_ENDED; // the order to deploy dies with its master
        ledger_recalled(w, index);
        worker_vacate(w, index);
    } else if (state == MODEL_ATTEMPT_ENDED) {
        worker_vacate(w, index); // its failure is not reported yet
    } else if (state == MODEL_ATTEMPT_REPORTING) {
        attempt->state = MODEL_ATTEMPT_ENDED;
        ledger_lose_unfinished(w, index, attempt->worker_died ? MODEL_CAUSE_WORKER_FAILURE
                                                              : MODEL_CAUSE_RUNNING_AT_CRASH);
        worker_vacate(w, index);
    }
}

static void abandon_copies(struct model_world *w, uint32_t gid)
{
    for (uint32_t copy = copies_take(w, gid); copy != MODEL_NONE; copy = copies_take(w, gid))
        stop_attempt_of_dead_master(w, copy);
    speculation_forget(w, w->subtasks[gid].attempt);
}

// What the dead master was running is lost; what it held as finished is decided by its successor.
static void abandon_subtasks(struct model_world *w)
{
    for (uint32_t gid = 0; gid < w->n_subtasks; gid++) {
        struct model_subtask *subtask = &w->subtasks[gid];
        subtask->marked = MODEL_NONE; // by a recovery that was never concluded
        subtask->lacks_size = false;
        if (subtask->state == MODEL_SUBTASK_FINISHED)
            continue;
        bool active =
            subtask->state == MODEL_SUBTASK_ACTIVE || subtask->state == MODEL_SUBTASK_CANCELING;
        if (subtask->state == MODEL_SUBTASK_ACTIVE && w->config->speculation.enabled)
            abandon_copies(w, gid);
        if (active && subtask->attempt != MODEL_NONE)
            stop_attempt_of_dead_master(w, subtask->attempt);
        subtask->state = MODEL_SUBTASK_WAITING;
        subtask->attempt = MODEL_NONE;
    }
    schedule_clear(w);
    SIM_ASSERT(w->schedule.ready.count == 0);
}

// Forgets what belongs to a job that is gone.
static void forget_job(struct model_world *w)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(m->job == NULL);
    SIM_ASSERT(!m->stepping);
    sim_queue_cancel(&w->queue, m->timer);
    m->timer = SIM_NO_HANDLE;
    m->deadline_ns = RECOUP_NEVER;
    m->n_resets = 0;
}

// The library's memory is gone with its process.
static void drop_job(struct model_world *w)
{
    struct model_master_state *m = &w->master;

    if (m->job == NULL)
        return;
    SIM_ASSERT(!m->stepping);
    master_collect_stats(w);
    coordinators_master_gone(w);
    recoup_destroy(m->job);
    m->job = NULL;
    SIM_ASSERT(m->memory.live_bytes == 0 || w->zombies.alive > 0);
    forget_job(w);
}

// Remembers which subtasks count as held at this death, and returns their number. A master that
// dies before it has said what it recovered leaves those of the one before it.
static uint64_t note_held(struct model_world *w)
{
    uint64_t held = w->master.finished;

    SIM_ASSERT(!w->master.alive);
    if (w->outage.open && !w->outage.settled)
        return held;
    for (uint32_t gid = 0; gid < w->n_subtasks; gid++) {
        struct model_subtask *subtask = &w->subtasks[gid];
        bool is_finished = subtask->state == MODEL_SUBTASK_FINISHED;
        subtask->held_at_death = is_finished || subtask->is_reset_late;
        held += subtask->held_at_death && !is_finished ? 1 : 0;
        subtask->is_reset_late = false;
    }
    SIM_ASSERT(held <= w->n_subtasks);
    return held;
}

enum death { DEATH_KILLED, DEATH_IN_ORDER, DEATH_EXITS, DEATH_CUT_OFF, DEATH_HANGS };

static void die(struct model_world *w, enum death how)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(m->alive);
    sim_trace_span(w->options->trace, MODEL_TRACK_MASTER, m->incarnation, "master", m->granted_ns,
                   w->now_ns);
    if (m->started && !w->fingerprint.stopped) {
        uint8_t hash[16];
        recoup_state_hash(m->job, hash);
        sim_fingerprint_bytes(&w->fingerprint, SIM_LAYER_STATE, hash, sizeof(hash));
    }
    if (w->steps != NULL)
        steps_write(w, "crash");
    backlog_judge(w);
    shuffle_master_dies(w);
    regions_abandon(w);
    m->alive = false;
    invariants_master_died(w, m->incarnation);
    ledger_recovery_ends(w);
    // First the file system: half of an append under way may be kept, and its bytes are the job's.
    if (how == DEATH_CUT_OFF || how == DEATH_HANGS) {
        zombie_begin(w, m->unaware_ns, how == DEATH_HANGS ? m->thaws_ns : 0);
        if (w->error != 0)
            return;
        forget_job(w);
    } else {
        storage_client_died(w, m->incarnation);
        drop_job(w);
    }
    m->thaws_ns = m->frozen_ns = m->steps_down_ns = m->silent_ns = 0;
    m->stall = (struct model_diagnosis){0};
    m->rejections = 0;
    m->has_met_unknown_size = false;
    abandon_subtasks(w);
    uint64_t held = note_held(w);
    if (m->started)
        protection_leader_ended(w);
    m->started = m->running = m->terminating = m->asking = m->answering = m->failed = false;
    w->storage.result.busy = false;
    m->publishing = m->awaits_result = m->todo.adopted = m->is_paused_out = false;
    engine_throttle(w, false);
    m->todo.adoption = 0;
    outage_begin(w, held);
    faults_master_dead(w);
    if (how == DEATH_IN_ORDER)
        workers_master_disconnects(w);
    else
        workers_master_killed(w);
    // A leader that has only stepped down, or hangs, keeps its process.
    if (how == DEATH_KILLED || how == DEATH_EXITS)
        election_process_ended(w, true);
    else if (how == DEATH_CUT_OFF || w->election.stops_workers || w->election.got_sigterm)
        election_process_ended(w, false);
    election_leader_gone(w, how == DEATH_IN_ORDER || how == DEATH_EXITS);
}

void master_kill(struct model_world *w)
{
    if (!w->master.alive || w->ended)
        return;
    SIM_ASSERT(SIM_ERGO(w->master.started, w->master.job != NULL));
    if (w->master.stepping)
        w->master.kill_pending = true; // it dies when its step's effects have been issued
    else
        die(w, DEATH_KILLED);
}

void master_exits(struct model_world *w)
{
    SIM_ASSERT(w->master.alive && !w->master.stepping);
    w->election.exits++;
    // On Flink 1.20.5, the shutdown hook released the leadership only if no job had been started.
    die(w, w->master.started ? DEATH_KILLED : DEATH_EXITS);
}

void master_cut_off(struct model_world *w, int64_t unaware_ns)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(unaware_ns >= 0);
    if (!m->alive || w->ended)
        return;
    m->unaware_ns = unaware_ns;
    if (m->stepping)
        m->cut_pending = true;
    else if (m->job != NULL && !m->terminating)
        die(w, DEATH_CUT_OFF);
    else
        die(w, DEATH_KILLED);
    SIM_ASSERT(SIM_ERGO(m->alive, m->cut_pending || w->error != 0));
}

// It hangs for longer than it leads, and wakes up beside its successor (zombie.h).
static void hang(struct model_world *w, int64_t lasts_ns)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(m->alive && lasts_ns > 0);
    world_push(w, w->now_ns + lasts_ns, MODEL_EVENT_MASTER_WAKES, m->incarnation, 0);
    if (m->stepping || !m->running) {
        master_kill(w);
        if (!m->alive && !w->ended)
            election_hangs(w, w->now_ns + lasts_ns);
        return;
    }
    m->thaws_ns = w->now_ns + lasts_ns;
    m->unaware_ns = NOTICES_NS;
    election_hangs(w, m->thaws_ns);
    enum model_waking waking = race_decide_waking(w);
    die(w, DEATH_HANGS);
    if (w->error == 0)
        zombie_of(w, m->incarnation)->waking = waking;
}

void master_freeze(struct model_world *w, int64_t lasts_ns)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(lasts_ns >= 0);
    if (!m->alive || w->ended)
        return;
    if (election_claim_left_ns(w) <= lasts_ns && !election_waits_for_leader(w)) {
        m->is_paused_out = true;
        if (w->config->profile == RECOUP_PROFILE_FLINK_1_20 &&
            (w->config->ha.kind == MODEL_HA_ZOOKEEPER || w->config->ha.kind == MODEL_HA_KUBERNETES))
            hang(w, lasts_ns);
        else
            master_kill(w); // it wakes up to find that it leads no more, and ends
        return;
    }
    if (w->now_ns + lasts_ns <= m->thaws_ns)
        return;
    if (m->thaws_ns <= w->now_ns)
        m->froze_ns = w->now_ns;
    int64_t added_ns = m->thaws_ns > w->now_ns ? w->now_ns + lasts_ns - m->thaws_ns : lasts_ns;
    m->frozen_ns += added_ns;
    m->thaws_ns = w->now_ns + lasts_ns;
    if (w->steps != NULL)
        steps_write(w, "pause until=%" PRId64, m->thaws_ns);
    splits_master_frozen(w, added_ns);
    workers_master_frozen(w);
    if (election_misses_renewal(w, m->thaws_ns - m->froze_ns)) {
        m->steps_down_ns = m->thaws_ns + NOTICES_NS;
        world_push(w, m->steps_down_ns, MODEL_EVENT_STEPS_DOWN, m->incarnation, 1);
    }
    SIM_ASSERT(m->thaws_ns >= w->now_ns);
}

bool master_puts_off(struct model_world *w, const struct sim_event *event)
{
    struct model_master_state *m = &w->master;
    bool its_own =
        event->kind == MODEL_EVENT_FINISH_REPORT || event->kind == MODEL_EVENT_FAILURE_REPORT ||
        event->kind == MODEL_EVENT_IO_DONE || event->kind == MODEL_EVENT_SNAPSHOT_DONE ||
        event->kind == MODEL_EVENT_CANCELED || event->kind == MODEL_EVENT_RESTART_DELAY ||
        (event->kind == MODEL_EVENT_GRACE_END && event->entity != MODEL_GRACE_IGNORED) ||
        (event->kind == MODEL_EVENT_STEPS_DOWN && event->arg == 1) ||
        event->kind == MODEL_EVENT_SLOW_CHECK || event->kind == MODEL_EVENT_BLOCK_END ||
        event->kind == MODEL_EVENT_SLOT_TIMEOUT || event->kind == MODEL_EVENT_MASTER_START ||
        event->kind == MODEL_EVENT_RESULT_RETRY || event->kind == MODEL_EVENT_SPLIT_REQUEST ||
        event->kind == MODEL_EVENT_WORKER_REGISTER || event->kind == MODEL_EVENT_WORKER_REPORT ||
        event->kind == MODEL_EVENT_WORKER_GOODBYE ||
        event->kind == MODEL_EVENT_WORKER_DEAD_NOTICED || event->kind == MODEL_EVENT_PUBLISHED;

    SIM_ASSERT(m->alive);
    if (event->kind == MODEL_EVENT_MASTER_TIMER && event->entity == m->incarnation) {
        m->timer = world_push_cancellable(w, m->thaws_ns, MODEL_EVENT_MASTER_TIMER, m->incarnation,
                                          0);
        return true;
    }
    if (event->kind == MODEL_EVENT_SPLIT_REQUEST)
        splits_request_delayed(w, event->entity);
    if (event->kind == MODEL_EVENT_WORKER_REGISTER)
        world_push(w, worker_finds_master_ns(w, event->entity, m->thaws_ns),
                   MODEL_EVENT_WORKER_REGISTER, event->entity, event->arg);
    else if (its_own)
        world_push(w, m->thaws_ns, (enum model_event_kind)event->kind, event->entity, event->arg);
    return its_own;
}

void master_terminate(struct model_world *w, int64_t grace_ns)
{
    struct model_master_state *m = &w->master;
    struct recoup_event event = {.type = RECOUP_EVENT_STOP};

    SIM_ASSERT(grace_ns >= 0);
    if (!m->alive || w->ended || m->terminating)
        return;
    if (!m->started) {
        die(w, DEATH_IN_ORDER);
        return;
    }
    m->terminating = true;
    m->running = false;
    int64_t store_stop_ns = w->config->timeouts.store_stop_ns;
    // While Flink's main thread reads the log, it cannot stop the store.
    if (w->config->profile == RECOUP_PROFILE_FLINK_1_20 && m->answering && grace_ns > store_stop_ns)
        world_push(w, w->now_ns + store_stop_ns, MODEL_EVENT_GRACE_END, MODEL_GRACE_STORE,
                   m->incarnation);
    else
        world_push(w, w->now_ns + grace_ns, MODEL_EVENT_GRACE_END, MODEL_GRACE_SHUTDOWN,
                   m->incarnation);
    event.stop.clear = false;
    if (m->stepping)
        m->stop_pending = true;
    else
        master_step(w, &event);
}

// A successor that is being terminated, too, has a grace of its own.
void master_grace_end(struct model_world *w, uint32_t incarnation)
{
    SIM_ASSERT(incarnation <= w->master.incarnation);
    if (incarnation != w->master.incarnation)
        return;
    if (w->master.alive && w->master.terminating)
        master_kill(w);
    SIM_ASSERT(
        SIM_ERGO(w->master.alive, !w->master.terminating || w->master.kill_pending || w->ended));
}

void master_store_times_out(struct model_world *w, uint32_t incarnation)
{
    if (incarnation == w->master.incarnation && w->master.terminating)
        master_stopped(w);
}

void master_granted(struct model_world *w)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(!m->alive && m->job == NULL);
    m->incarnation++;
    m->alive = true;
    m->settled = false;
    m->granted_ns = w->now_ns;
    faults_master_alive(w);
}

void master_start(struct model_world *w)
{
    struct model_master_state *m = &w->master;

    SIM_ASSERT(m->alive && !m->started);
    SIM_ASSERT(m->incarnation == w->election.incarnation);
    outage_enter(w, MODEL_PHASE_REPLAY);
    protection_leader_started(w);
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        w->stages[i].parallelism = 0;
        w->stages[i].blocked_inputs = 0;
        w->stages[i].output_bytes = 0;
        w->stages[i].snapshots_end_ns = 0;
        w->stages[i].has_completed = false;
        w->stages[i].damage++; // which attempts count is settled anew
    }
    m->subtasks_total = 0;
    m->race = (struct model_report_race){0};
    m->report_bug = MODEL_ROOT_UNKNOWN;
    restart_begin(w);
    heap_master_starts(w);
    coordinators_fresh(w);
    if (w->config->options.recovery_enabled) {
        ledger_recovery_begins(w);
        w->zombies.removed = false;
        reference_read(w);
    }
    start(w);
}

void master_stopped(struct model_world *w)
{
    SIM_ASSERT(w->master.terminating);
    if (w->master.alive)
        die(w, DEATH_IN_ORDER);
    SIM_ASSERT(!w->master.alive);
}
