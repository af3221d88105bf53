// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/steps/steps.h"

#include "models/world.h"
#include "recovery/log/record.h"

#include "sim/banned.h"

#define STEPS_VERSION 1

// What the text has said so far about a stage.
struct told_stage {
    uint32_t parallelism;
    uint32_t pool;
};

struct model_steps {
    struct told_stage *stages;
    uint8_t *states;      // by gid: enum model_subtask_state
    bool *wants_copy;     // by gid
    uint32_t incarnation; // the last master that has opened or read its log
    const char *phase;    // of the last check
    bool has_news;        // since that check
    enum recoup_action_type operation; // the last one that the master has issued
    uint64_t record_bytes;             // of the record that librecoup is accepting
};

__attribute__((format(printf, 2, 3))) static void print(const struct model_world *w,
                                                        const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    w->options->steps->print(w->options->steps->context, format, arguments);
    va_end(arguments);
}

void steps_write(struct model_world *w, const char *format, ...)
{
    va_list arguments;

    SIM_ASSERT(w->steps != NULL);
    print(w, "%" PRId64 " ", w->now_ns);
    va_start(arguments, format);
    w->options->steps->print(w->options->steps->context, format, arguments);
    va_end(arguments);
    print(w, "\n");
    w->steps->has_news = true;
}

// --- the job -------------------------------------------------------------------------------------

static bool has_own_policy(const struct model_config *config)
{
    for (enum recoup_policy i = 0; i < RECOUP_POLICY_COUNT; i++) {
        if (config->options.policy[i] != recoup_policy_info(i)->flink) {
            return true;
        }
    }
    return config->profile != RECOUP_PROFILE_FLINK_1_20;
}

static bool has_own_engine(const struct model_engine *engine)
{
    return engine->timer_delay_ns > 0 || engine->unanswered_snapshots_nano > 0 ||
           engine->extra_coordinators > 0 || engine->payload_bytes > 0 ||
           engine->record_bytes > 0 || engine->queue_bytes > 0 || engine->takes_early_reports ||
           engine->batches_failures || engine->changes_plan || engine->obeys_throttle;
}

// Names the part of the scenario that the replay has no counterpart for, or returns NULL.
static const char *find_obstacle(const struct model_config *config)
{
    if (has_own_policy(config)) {
        return "policies";
    }
    if (has_own_engine(&config->engine)) {
        return "engine";
    }
    if (config->has_remote_shuffle || config->hybrid_hangs) {
        return "shuffle";
    }
    return config->is_dataset || config->is_pipelined ? "scheduler" : NULL;
}

static void describe_options(struct model_world *w)
{
    static const char *const strategies[] = {[MODEL_RESTART_NONE] = "none",
                                             [MODEL_RESTART_FIXED_DELAY] = "fixed-delay",
                                             [MODEL_RESTART_FAILURE_RATE] = "failure-rate",
                                             [MODEL_RESTART_EXPONENTIAL_DELAY] =
                                                 "exponential-delay"};
    const struct recoup_options *library = &w->library_options;
    const struct model_auto_parallelism *rule = &w->config->auto_parallelism;
    // world_option would count these options as used by the run.
    const int64_t *tracked = w->tracked.values;

    steps_write(w,
                "recovery enabled=%d pause=%" PRId64 " timeout=%" PRId64 " flush=%" PRId64
                " buffer=%" PRIu64 " uptime=%" PRId64 " release=%d",
                library->recovery_enabled, library->snapshot_min_pause_ns,
                library->worker_recovery_timeout_ns, library->flush_interval_ns,
                library->write_buffer_bytes, w->config->master.uptime_ns,
                w->config->release_partitions);
    steps_write(w,
                "restart-strategy type=%s attempts=%" PRId64 " delay=%" PRId64 " interval=%" PRId64
                " max-delay=%" PRId64 " multiplier=%" PRId64 " reset=%" PRId64,
                strategies[tracked[MODEL_OPTION_RESTART_KIND]],
                tracked[MODEL_OPTION_RESTART_ATTEMPTS], tracked[MODEL_OPTION_RESTART_DELAY],
                tracked[MODEL_OPTION_RESTART_INTERVAL], tracked[MODEL_OPTION_RESTART_DELAY_MAX],
                tracked[MODEL_OPTION_RESTART_MULTIPLIER], tracked[MODEL_OPTION_RESTART_RESET]);
    steps_write(w,
                "auto-parallelism min=%" PRIu32 " max=%" PRIu32 " volume=%" PRIu64
                " sources=%" PRIu32 " late=%d",
                rule->min, rule->max, rule->bytes_per_subtask, rule->default_source_parallelism,
                w->config->creates_stages_late);
    steps_write(w, "names host=%" PRIu32 " id=%" PRIu32 " per-node=%" PRIu32,
                w->config->cluster.host_name_bytes, w->config->cluster.worker_id_bytes,
                w->config->cluster.workers_per_node);
}

static void describe_speculation(struct model_world *w)
{
    const struct model_speculation *rule = &w->config->speculation;

    steps_write(w,
                "speculation attempts=%" PRIu32 " block=%" PRId64 " interval=%" PRId64
                " lower-bound=%" PRId64 " ratio=%" PRId64 " multiplier=%" PRId64,
                rule->attempts_max, rule->block_ns, rule->check_interval_ns, rule->lower_bound_ns,
                rule->ratio_nano, rule->multiplier_nano);
}

// Whether the stage's parallelism depends on more than the bytes that its inputs report.
static bool has_given_parallelism(const struct model_config *config,
                                  const struct model_stage *stage)
{
    for (uint32_t k = 0; k < stage->n_inputs; k++) {
        if (config->stages[stage->inputs[k].stage].records > 0 ||
            stage->inputs[k].is_also_pointwise) {
            return true;
        }
    }
    return stage->recorded_parallelism != 0;
}

static void describe_stage(struct model_world *w, uint32_t index)
{
    const struct model_stage *stage = &w->config->stages[index];
    const bool is_auto = stage->is_auto && w->config->auto_parallelism.enabled;

    steps_write(w,
                "stage name=%s parallelism=%" PRIu32 " auto=%d given=%d capacity=%" PRIu32
                " coordinator=%d snapshots=%d state=%" PRIu64 " splits=%" PRIu32
                " split-state=%" PRIu64 " copies=%d",
                stage->name, stage->parallelism, is_auto, has_given_parallelism(w->config, stage),
                w->stages[index].capacity, w->stages[index].coordinator != MODEL_NONE,
                stage->coordinator.batch_snapshot, stage->coordinator.state_bytes,
                stage->source.present ? stage->source.splits : 0, stage->source.split_state_bytes,
                !stage->forbids_copies);
    for (uint32_t k = 0; k < stage->n_inputs; k++) {
        const struct model_input *input = &stage->inputs[k];
        const bool is_forward = is_auto && shuffle_is_forward(w, w->stages[index].in_edges[k]);

        steps_write(w,
                    "input stage=%" PRIu32 " from=%" PRIu32 " pointwise=%d also-pointwise=%d"
                    " forward-max=%" PRIu32 " output=%" PRIu32,
                    index, input->stage, input->exchange == RECOUP_POINTWISE,
                    input->is_also_pointwise,
                    is_forward ? w->config->stages[input->stage].forward_max_parallelism : 0,
                    w->shuffle.outputs[w->stages[index].in_edges[k]]);
    }
}

void steps_begin(struct model_world *w)
{
    struct model_steps *steps = world_alloc(w, 1, sizeof(*steps));
    struct told_stage *stages = world_alloc(w, w->config->n_stages, sizeof(*stages));
    uint8_t *states = world_alloc(w, w->n_subtasks, sizeof(*states));
    bool *wants_copy = world_alloc(w, w->n_subtasks, sizeof(*wants_copy));
    const char *obstacle = find_obstacle(w->config);

    if (w->error != 0) {
        return;
    }
    *steps = (struct model_steps){.stages = stages, .states = states, .wants_copy = wants_copy};
    w->steps = steps;
    print(w, "recoup-steps %d\n", STEPS_VERSION);
    if (obstacle != NULL) {
        steps_write(w, "unsupported what=%s", obstacle);
    }
    describe_options(w);
    if (w->config->speculation.enabled) {
        describe_speculation(w);
    }
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        describe_stage(w, i);
    }
}

// --- what librecoup is told, and what it answers -------------------------------------------------

static uint32_t count_actions(const struct recoup_update *update, enum recoup_action_type type)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < update->n_actions; i++) {
        n += update->actions[i].type == type ? 1 : 0;
    }
    return n;
}

// Flink reads its log in one call, so its master starts when Recoup's has read or given up the log.
static void tell_start(struct model_world *w, const struct recoup_update *update)
{
    struct model_steps *steps = w->steps;
    const enum recoup_phase phase = recoup_phase(w->master.job);

    if (steps->incarnation == w->master.incarnation || phase >= RECOUP_PHASE_STOPPING ||
        (phase <= RECOUP_PHASE_REPLAYING && count_actions(update, RECOUP_ACTION_REMOVE) == 0)) {
        return;
    }
    steps->incarnation = w->master.incarnation;
    for (uint32_t i = 0; i < storage_file_count(w); i++) {
        steps_write(w, "file name=%s bytes=%" PRIu64 " master=%" PRIu32, storage_file_name(w, i),
                    storage_file_size(w, i), storage_file_writer(w, i));
    }
    steps_write(w, "start master=%" PRIu32, w->master.incarnation);
    for (uint32_t gid = 0; gid < w->n_subtasks; gid++) {
        steps->states[gid] = MODEL_SUBTASK_WAITING;
        steps->wants_copy[gid] = false;
    }
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        steps->stages[i] = (struct told_stage){.pool = MODEL_NONE};
    }
}

static bool is_write(enum recoup_action_type type)
{
    return type >= RECOUP_ACTION_CREATE && type <= RECOUP_ACTION_CLOSE;
}

static void tell_storage_result(struct model_world *w, int error)
{
    const enum recoup_action_type operation = w->steps->operation;

    if (is_write(operation)) {
        steps_write(w, "written failed=%d", error != 0);
    } else if (error != 0) {
        steps_write(w, "unsupported what=read-error");
    } else if (operation == RECOUP_ACTION_LIST) {
        steps_write(w, "log-open");
    }
}

static void tell_event(struct model_world *w, const struct recoup_event *event)
{
    if (event->type == RECOUP_EVENT_IO) {
        tell_storage_result(w, event->io.error);
    } else if (event->type == RECOUP_EVENT_TIMER) {
        steps_write(w, "timer");
    } else if (event->type == RECOUP_EVENT_SUBTASK_FINISHED) {
        steps_write(w, "finish attempt=%" PRIu32 " bytes=%" PRIu64,
                    (uint32_t)event->subtask_finished.attempt, event->subtask_finished.bytes);
    } else if (event->type == RECOUP_EVENT_WORKER_REPORT) {
        steps_write(w, "report worker=%" PRIu32, event->worker_report.worker);
    } else if (event->type == RECOUP_EVENT_WORKER_LOST) {
        steps_write(w, "worker-lost worker=%" PRIu32, event->worker_lost.worker);
    } else if (event->type == RECOUP_EVENT_STOP) {
        steps_write(w, "stop");
    } else if (event->type == RECOUP_EVENT_SNAPSHOT && event->snapshot.failed) {
        steps_write(w, "unsupported what=snapshot-failure");
    }
}

static void tell_record(struct model_world *w, const struct recoup_event *event,
                        const struct recoup_update *update)
{
    const char *kind = "reset";

    if (event->type == RECOUP_EVENT_SUBTASK_FINISHED) {
        kind = "finished";
    } else if (event->type == RECOUP_EVENT_STAGE_INITIALIZED &&
               !w->stages[event->stage_initialized.stage].is_unlogged) {
        kind = "initialized";
    }
    steps_write(w, "event number=%" PRIu64 " kind=%s snapshots=%" PRIu32 " bytes=%" PRIu64,
                update->event, kind, count_actions(update, RECOUP_ACTION_TAKE_SNAPSHOT),
                w->steps->record_bytes);
}

static void tell_operation(struct model_world *w, const struct recoup_action *action)
{
    static const char *const names[] = {[RECOUP_ACTION_CREATE] = "create",
                                        [RECOUP_ACTION_APPEND] = "append",
                                        [RECOUP_ACTION_FLUSH] = "flush",
                                        [RECOUP_ACTION_SYNC] = "sync",
                                        [RECOUP_ACTION_CLOSE] = "close"};

    w->steps->operation = action->type;
    if (is_write(action->type)) {
        steps_write(w, "write operation=%s file=%s bytes=%zu", names[action->type], action->io.file,
                    action->type == RECOUP_ACTION_APPEND ? action->io.size : 0);
    }
}

void steps_library(struct model_world *w, const struct recoup_event *event,
                   const struct recoup_update *update)
{
    tell_event(w, event);
    tell_start(w, update);
    if (update->event != 0) {
        tell_record(w, event, update);
    }
    for (uint32_t i = 0; i < update->n_actions; i++) {
        if (update->actions[i].type <= RECOUP_ACTION_REMOVE) {
            tell_operation(w, &update->actions[i]);
        } else if (update->actions[i].type == RECOUP_ACTION_PROTECTION_LOST) {
            steps_write(w, "log-stopped");
        }
    }
}

void steps_record(struct model_world *w, const struct recoup__record *record, uint64_t bytes)
{
    // A record with snapshots gets its length only when they have arrived.
    if (record->type == RECOUP__RECORD_FINISHED && record->finished.n_snapshots > 0) {
        const struct model_attempt *attempt = world_attempt(w, (uint32_t)record->finished.attempt);

        if (w->master.alive && attempt->incarnation == w->master.incarnation) {
            steps_write(w, "event-length number=%" PRIu32 " bytes=%" PRIu64, attempt->event, bytes);
        }
    } else {
        w->steps->record_bytes = bytes;
    }
}

void steps_slot(struct model_world *w, uint32_t attempt, bool is_rejected)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    const struct model_contender *contender =
        w->config->speculation.enabled ? speculation_contender(w, attempt) : NULL;

    steps_write(w,
                "slot attempt=%" PRIu32 " stage=%" PRIu32 " subtask=%" PRIu32 " worker=%" PRIu32
                " rejected=%d copy=%d weight=%" PRId64,
                attempt, (uint32_t)a->stage, a->gid - w->stages[a->stage].gid_first, a->worker,
                is_rejected, contender != NULL && contender->is_speculative,
                contender != NULL ? contender->weight : 0);
}

void steps_failure(struct model_world *w, uint32_t attempt, uint64_t missing)
{
    if (missing == MODEL_INPUTS_THERE) {
        steps_write(w, "fail attempt=%" PRIu32, attempt);
    } else {
        steps_write(w, "miss attempt=%" PRIu32 " stage=%" PRIu32 " subtask=%" PRIu32, attempt,
                    (uint32_t)(missing >> 32), (uint32_t)missing);
    }
}

void steps_splits(struct model_world *w, const struct model_assignment_change *range)
{
    steps_write(w,
                "splits attempt=%" PRIu32 " first=%" PRIu32 " count=%" PRIu32 " from=%" PRId64
                " until=%" PRId64,
                range->attempt, range->first, range->count, range->from_ns, range->until_ns);
}

// --- the state -----------------------------------------------------------------------------------

static void tell_stage(struct model_world *w, uint32_t index)
{
    static const char *const names[] = {[MODEL_SUBTASK_WAITING] = "waiting",
                                        [MODEL_SUBTASK_READY] = "ready",
                                        [MODEL_SUBTASK_ACTIVE] = "active",
                                        [MODEL_SUBTASK_FINISHED] = "finished",
                                        [MODEL_SUBTASK_CANCELING] = "restarting"};
    const struct model_world_stage *stage = &w->stages[index];
    struct told_stage *told = &w->steps->stages[index];

    if (told->parallelism != stage->parallelism) {
        told->parallelism = stage->parallelism;
        steps_write(w, "parallelism stage=%" PRIu32 " subtasks=%" PRIu32, index, told->parallelism);
    }
    for (uint32_t i = 0; i < stage->parallelism; i++) {
        const uint32_t gid = stage->gid_first + i;
        const bool is_pending = w->regions.n_pending > 0 && regions_restart_ns(w, gid) >= 0;
        const uint8_t state = is_pending ? MODEL_SUBTASK_CANCELING : w->subtasks[gid].state;

        if (w->steps->states[gid] != state) {
            w->steps->states[gid] = state;
            steps_write(w, "state stage=%" PRIu32 " subtask=%" PRIu32 " is=%s", index, i,
                        names[state]);
        }
        if (w->config->speculation.enabled &&
            w->steps->wants_copy[gid] != bitset_has(&w->speculation.wanted, gid)) {
            w->steps->wants_copy[gid] = !w->steps->wants_copy[gid];
            steps_write(w, "copy stage=%" PRIu32 " subtask=%" PRIu32 " waits=%d", index, i,
                        w->steps->wants_copy[gid]);
        }
    }
    if (stage->coordinator != MODEL_NONE &&
        told->pool != w->coordinators.list[stage->coordinator].pool.count) {
        told->pool = w->coordinators.list[stage->coordinator].pool.count;
        steps_write(w, "pool stage=%" PRIu32 " splits=%" PRIu32, index, told->pool);
    }
}

// Returns NULL while the master is in the midst of something that Flink does in one call.
static const char *find_phase(const struct model_world *w)
{
    const struct model_master_state *m = &w->master;

    if (!m->alive || m->job == NULL || w->steps->incarnation != m->incarnation || m->terminating ||
        m->publishing) {
        return NULL;
    }
    if (w->ended && w->state == MODEL_JOB_FAILED) {
        return "failed";
    }
    if (m->running) {
        return "running";
    }
    if (m->failed) {
        return "starting-over";
    }
    return recoup_phase(m->job) == RECOUP_PHASE_WAITING ? "recovering" : NULL;
}

void steps_check(struct model_world *w)
{
    const char *phase = find_phase(w);

    if (phase == NULL) {
        return;
    }
    for (uint32_t i = 0; w->master.running && i < w->config->n_stages; i++) {
        tell_stage(w, i);
    }
    if (w->steps->has_news || phase != w->steps->phase) {
        steps_write(w, "check phase=%s", phase);
    }
    w->steps->phase = phase;
    w->steps->has_news = false;
}

void steps_recovered(struct model_world *w)
{
    for (const struct model_world_stage *stage = w->stages; stage < w->stages + w->config->n_stages;
         stage++) {
        for (uint32_t gid = stage->gid_first; gid < stage->gid_first + stage->parallelism; gid++) {
            if (w->subtasks[gid].state == MODEL_SUBTASK_FINISHED &&
                (stage->blocked_inputs > 0 || w->subtasks[gid].waiting_for > 0)) {
                steps_write(w, "stale-consumer");
                return;
            }
        }
    }
}

static uint32_t finished_attempt(const struct model_world *w, uint32_t gid)
{
    return w->subtasks[gid].attempt;
}

void steps_end(struct model_world *w)
{
    for (uint32_t i = 0; w->state == MODEL_JOB_FINISHED && i < w->config->n_stages; i++) {
        const struct model_split_census census = splits_census(w, i, finished_attempt);

        steps_write(w, "output stage=%" PRIu32 " missing=%" PRIu32 " repeated=%" PRIu32, i,
                    census.missing, census.repeated);
    }
    steps_write(w, "end state=%s complete=%d", model_job_state_name(w->state),
                w->state == MODEL_JOB_FINISHED || w->master.awaits_result);
}
