// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/observe.h"

#include <string.h>

#include "models/world.h"
#include "recovery/memory.h"
#include "sim/banned.h"

struct kind_row {
    const char *name;
    const char *meaning;
    enum model_entity entity;
};

#define ATTEMPT MODEL_ENTITY_ATTEMPT
#define WORKER MODEL_ENTITY_WORKER
#define OTHER MODEL_ENTITY_OTHER

static const struct kind_row kinds[MODEL_EVENT_KINDS] = {
    [MODEL_EVENT_FAULT] = {"FAULT", "a fault is injected", OTHER},
    [MODEL_EVENT_GRACE_END] = {"GRACE_END", "the grace period of a terminated process ends", OTHER},
    [MODEL_EVENT_ATTEMPT_START] = {"ATTEMPT_START", "the attempt starts on its TaskManager",
                                   ATTEMPT},
    [MODEL_EVENT_ATTEMPT_END] = {"ATTEMPT_END", "the attempt finishes on its TaskManager", ATTEMPT},
    [MODEL_EVENT_FAILURE_REPORT] = {"FAILURE_REPORT",
                                    "the JobManager learns that the attempt "
                                    "failed",
                                    ATTEMPT},
    [MODEL_EVENT_FINISH_REPORT] = {"FINISH_REPORT",
                                   "the JobManager learns that the attempt "
                                   "finished",
                                   ATTEMPT},
    [MODEL_EVENT_IO_DONE] = {"IO_DONE", "a storage operation completes", OTHER},
    [MODEL_EVENT_MASTER_TIMER] = {"MASTER_TIMER", "a timer of the recovery code expires", OTHER},
    [MODEL_EVENT_SNAPSHOT_DONE] = {"SNAPSHOT_DONE", "a coordinator delivers its snapshot", OTHER},
    [MODEL_EVENT_CANCELED] = {"CANCELED", "every attempt of a reset is cancelled", OTHER},
    [MODEL_EVENT_PUBLISHED] = {"PUBLISHED", "the job's output is published", OTHER},
    [MODEL_EVENT_RESTART_DELAY] = {"RESTART_DELAY", "the restart delay ends", OTHER},
    [MODEL_EVENT_LEADERSHIP_LOST] = {"LEADERSHIP_LOST", "the old leader's lease or session expires",
                                     OTHER},
    [MODEL_EVENT_WORKERS_TOLD] = {"WORKERS_TOLD", "the TaskManagers learn that there is no leader",
                                  OTHER},
    [MODEL_EVENT_LEADERSHIP_GRANTED] = {"LEADERSHIP_GRANTED", "a contender becomes the leader",
                                        OTHER},
    [MODEL_EVENT_MASTER_START] = {"MASTER_START", "the new JobManager has loaded the job", OTHER},
    [MODEL_EVENT_WORKER_REGISTER] = {"WORKER_REGISTER", "a registration reaches the JobManager",
                                     WORKER},
    [MODEL_EVENT_WORKER_ASKED] = {"WORKER_ASKED", "the TaskManager is asked for its partitions",
                                  WORKER},
    [MODEL_EVENT_WORKER_REPORT] = {"WORKER_REPORT",
                                   "the TaskManager's report reaches the "
                                   "JobManager",
                                   WORKER},
    [MODEL_EVENT_WORKER_NOTICE] = {"WORKER_NOTICE",
                                   "the TaskManager notices that its JobManager "
                                   "is lost",
                                   WORKER},
    [MODEL_EVENT_WORKER_SLOTS_READY] = {"WORKER_SLOTS_READY", "newly requested slots are offered",
                                        WORKER},
    [MODEL_EVENT_WORKER_RETENTION] = {"WORKER_RETENTION",
                                      "the TaskManager releases orphaned "
                                      "partitions",
                                      WORKER},
    [MODEL_EVENT_WORKER_CANCEL] = {"WORKER_CANCEL", "the TaskManager is told to cancel the attempt",
                                   ATTEMPT},
    [MODEL_EVENT_MASTER_GOODBYE] = {"MASTER_GOODBYE",
                                    "the JobManager's disconnect reaches the "
                                    "TaskManager",
                                    WORKER},
    [MODEL_EVENT_WORKER_GOODBYE] = {"WORKER_GOODBYE",
                                    "a TaskManager's disconnect reaches the "
                                    "JobManager",
                                    WORKER},
    [MODEL_EVENT_WORKER_BACK] = {"WORKER_BACK", "a killed TaskManager is replaced", WORKER},
    [MODEL_EVENT_WORKER_DEAD_NOTICED] = {"WORKER_DEAD_NOTICED",
                                         "the JobManager notices a lost "
                                         "TaskManager",
                                         WORKER},
    [MODEL_EVENT_STOP_AT] = {"STOP_AT", "the run reaches its time limit", OTHER},
    [MODEL_EVENT_ZOMBIE_TIMER] = {"ZOMBIE_TIMER", "a timer of a deposed JobManager expires", OTHER},
    [MODEL_EVENT_ZOMBIE_END] = {"ZOMBIE_END", "a JobManager notices that it has lost leadership",
                                OTHER},
    [MODEL_EVENT_SPLIT_REQUEST] = {"SPLIT_REQUEST", "the attempt requests its next split", ATTEMPT},
    [MODEL_EVENT_THAW] = {"THAW", "a frozen TaskManager resumes", WORKER},
    [MODEL_EVENT_MASTER_SILENT] = {"MASTER_SILENT", "a TaskManager gives up a frozen JobManager",
                                   WORKER},
    [MODEL_EVENT_STEPS_DOWN] = {"STEPS_DOWN",
                                "a JobManager that cannot renew its leadership resigns", OTHER},
    [MODEL_EVENT_ASK_TIMEOUT] = {"SPLIT_TIMEOUT", "a call to the JobManager times out", ATTEMPT},
    [MODEL_EVENT_MASTER_WAKES] = {"MASTER_WAKES", "a deposed JobManager resumes after a freeze",
                                  OTHER},
    [MODEL_EVENT_RESULT_RETRY] = {"RESULT_RETRY", "the job's result is written again", OTHER},
    [MODEL_EVENT_SUSPECT] = {"SUSPECT", "the attempt will soon count as slow", ATTEMPT},
    [MODEL_EVENT_SLOW_CHECK] = {"SLOW_CHECK", "the JobManager looks for slow attempts", OTHER},
    [MODEL_EVENT_BLOCK_END] = {"BLOCK_END", "the block of a slow node may expire", OTHER},
    [MODEL_EVENT_SLOT_TIMEOUT] = {"SLOT_TIMEOUT", "the job's slot requests time out", OTHER},
    [MODEL_EVENT_SAVE] = {"SAVE", "the simulation state is saved", OTHER},
    [MODEL_EVENT_INPUT_MISSING] = {"INPUT_MISSING", "the attempt's request for an input times out",
                                   ATTEMPT},
};

const char *model_event_name(uint32_t kind)
{
    SIM_ASSERT(kinds[MODEL_EVENT_STOP_AT].name != NULL);
    if (kind >= MODEL_EVENT_KINDS)
        return "UNKNOWN";
    SIM_ASSERT(kinds[kind].name != NULL);
    return kinds[kind].name;
}

const char *model_event_meaning(uint32_t kind)
{
    SIM_ASSERT(kinds[MODEL_EVENT_STOP_AT].meaning != NULL);
    if (kind >= MODEL_EVENT_KINDS)
        return "an unknown type of event";
    SIM_ASSERT(kinds[kind].meaning != NULL);
    return kinds[kind].meaning;
}

uint32_t model_event_kind_named(const char *name)
{
    SIM_ASSERT(name != NULL);
    for (uint32_t kind = 0; kind < MODEL_EVENT_KINDS; kind++) {
        SIM_ASSERT(kinds[kind].name != NULL);
        if (strcmp(kinds[kind].name, name) == 0)
            return kind;
    }
    return UINT32_MAX;
}

const char *model_stream_name(uint32_t stream)
{
    static const char *const names[] = {
        [MODEL_STREAM_DURATION] = "duration",
        [MODEL_STREAM_OUTPUT] = "output",
        [MODEL_STREAM_DEPLOY] = "deploy",
        [MODEL_STREAM_WORKER_RESTART] = "worker-restart",
        [MODEL_STREAM_RECONNECT] = "reconnect",
        [MODEL_STREAM_MASTER_START] = "master-start",
        [MODEL_STREAM_MASTER_RESTART] = "master-restart",
        [MODEL_STREAM_DETECT] = "detect",
        [MODEL_STREAM_ELECTION_RENEW] = "election-renew",
        [MODEL_STREAM_ELECTION_POLL] = "election-poll",
        [MODEL_STREAM_LATENCY_TO_MASTER] = "latency-to-master",
        [MODEL_STREAM_LATENCY_TO_WORKER] = "latency-to-worker",
        [MODEL_STREAM_LATENCY_HA] = "latency-ha",
        [MODEL_STREAM_STORAGE] = "storage",
        [MODEL_STREAM_FAULT] = "fault",
        [MODEL_STREAM_FAULT_TARGET] = "fault-target",
        [MODEL_STREAM_HEARTBEAT] = "heartbeat",
        [MODEL_STREAM_SPLIT] = "split",
        [MODEL_STREAM_LOAD] = "load",
        [MODEL_STREAM_ENTRY] = "entry",
        [MODEL_STREAM_RECORDS] = "records",
        [MODEL_STREAM_TICK] = "tick",
        [MODEL_STREAM_ADDRESS] = "address",
        [MODEL_STREAM_EXIT_NOTICE] = "exit-notice",
        [MODEL_STREAM_REPORT_RACE] = "report-race",
        [MODEL_STREAM_ENGINE] = "engine",
        [MODEL_STREAM_RACE] = "race",
        [MODEL_STREAM_PLACEMENT] = "placement",
    };

    _Static_assert(sizeof(names) / sizeof(names[0]) == MODEL_STREAMS, "one name a stream");
    SIM_ASSERT(names[MODEL_STREAM_DURATION] != NULL);
    SIM_ASSERT(names[0] == NULL);
    return stream > 0 && stream < MODEL_STREAMS ? names[stream] : "";
}

static struct model_subject subject_of_attempt(const struct model_world *w, uint32_t attempt)
{
    struct model_subject subject = {MODEL_NONE, MODEL_NONE, MODEL_NONE, MODEL_NONE};

    if (attempt < w->n_attempts) {
        const struct model_attempt *a = sim_chunks_at(&w->attempts, attempt);

        subject.stage = a->stage;
        subject.subtask = a->gid - w->stages[subject.stage].gid_first;
        subject.attempt = a->number;
        subject.worker = a->worker;
        SIM_ASSERT(subject.stage < w->config->n_stages);
        SIM_ASSERT(subject.subtask < w->stages[subject.stage].capacity);
    }
    return subject;
}

static struct model_subject subject_of(const struct model_world *w, const struct sim_event *event)
{
    struct model_subject subject = {MODEL_NONE, MODEL_NONE, MODEL_NONE, MODEL_NONE};

    SIM_ASSERT(event->kind < MODEL_EVENT_KINDS);
    SIM_ASSERT(event->time_ns >= w->now_ns);
    if (kinds[event->kind].entity == ATTEMPT)
        return subject_of_attempt(w, event->entity);
    if (kinds[event->kind].entity == WORKER)
        subject.worker = event->entity;
    return subject;
}

void observe_begin(const struct model_observer *observer, uint64_t events)
{
    if (observer != NULL && observer->begin != NULL)
        observer->begin(observer->context, events);
}

void observe_dispatch(struct model_world *w, const struct sim_event *event)
{
    const struct model_observer *observer = w->observer;
    struct model_step step = {.number = w->events + 1,
                              .event = *event,
                              .subject = subject_of(w, event),
                              .fingerprint = &w->fingerprint,
                              .draws = w->last_draws};

    SIM_ASSERT(observer != NULL && observer->step != NULL);
    step.scheduled_before = w->queue.sequence >> SIM_ORDER_SEQUENCE_SHIFT;
    world_dispatch(w, event);
    step.scheduled = w->queue.sequence >> SIM_ORDER_SEQUENCE_SHIFT;
    SIM_ASSERT(step.number == w->events);
    SIM_ASSERT(step.scheduled >= step.scheduled_before);
    observer->step(observer->context, &step);
}

int observe_library_step(struct model_world *w, struct recoup_job *job,
                         const struct recoup_event *event, struct recoup_update *update)
{
    const struct model_observer *observer = w->observer;

    if (observer == NULL || observer->library == NULL)
        return recoup_step(job, w->now_ns, event, update);

    struct model_library_step step = {
        .job = job, .is_deposed = job != w->master.job, .now_ns = w->now_ns, .event = event};
    observer->library(observer->context, &step);
    step.code = recoup_step(job, w->now_ns, event, update);
    step.update = update;
    observer->library(observer->context, &step);
    return step.code;
}

// A weak reference pulls no object from an archive, so this is in a file that every run needs.
void recoup__report_assertion(const char *condition, const char *file, int line)
{
    sim_assert_fail(condition, file, line, SIM_TIME_UNKNOWN);
}

void observe_draw(struct model_world *w, uint32_t stream, uint64_t entity, uint64_t n,
                  int64_t value)
{
    SIM_ASSERT(stream < MODEL_STREAMS);
    SIM_ASSERT(w->last_draws != NULL);
    w->last_draws[stream].count++;
    w->last_draws[stream].entity = entity;
    w->last_draws[stream].n = n;
    w->last_draws[stream].value = value;
}

static struct model_loss loss_of(struct model_world *w, uint32_t attempt, enum model_cause cause)
{
    const struct model_attempt *a = world_attempt(w, attempt);

    return (struct model_loss){.number = w->events,
                               .time_ns = w->now_ns,
                               .subject = subject_of_attempt(w, attempt),
                               .cause = cause,
                               .attempt = attempt,
                               .start_ns = a->start_ns,
                               .ns = a->end_ns - a->start_ns};
}

void observe_missing(struct model_world *w, uint32_t attempt)
{
    const struct model_loss loss = loss_of(w, attempt, MODEL_CAUSE_PARTITION_LOST);

    SIM_ASSERT(w->observer != NULL);
    if (w->observer->missed != NULL)
        w->observer->missed(w->observer->context, &loss);
}

void observe_loss(struct model_world *w, uint32_t attempt, enum model_cause cause, bool regained)
{
    const struct model_observer *observer = w->observer;
    struct model_loss loss = loss_of(w, attempt, cause);

    loss.regained = regained;
    SIM_ASSERT(observer != NULL);
    SIM_ASSERT(cause < MODEL_CAUSE_COUNT);
    if (observer->lost != NULL)
        observer->lost(observer->context, &loss);
}

void observe_drop(struct model_world *w, uint32_t attempt, enum model_drop_reason reason,
                  enum model_root_cause root)
{
    const struct model_observer *observer = w->observer;
    struct model_drop drop = {.number = w->events,
                              .time_ns = w->now_ns,
                              .attempt = attempt,
                              .reason = reason,
                              .root = root};

    SIM_ASSERT(observer != NULL);
    SIM_ASSERT(reason < MODEL_DROP_REASONS);
    if (observer->dropped != NULL)
        observer->dropped(observer->context, &drop);
}

void observe_strike(struct model_world *w, uint32_t fault, uint32_t worker)
{
    const struct model_observer *observer = w->observer;
    struct model_strike strike = {
        .number = w->events, .time_ns = w->now_ns, .fault = fault, .worker = worker};

    SIM_ASSERT(observer != NULL);
    SIM_ASSERT(fault < w->config->n_faults);
    if (observer->struck != NULL)
        observer->struck(observer->context, &strike);
}

void observe_stall(struct model_world *w, uint32_t attempt)
{
    const struct model_subject reader = subject_of_attempt(w, attempt);

    SIM_ASSERT(w->observer != NULL);
    if (w->observer->stalled != NULL)
        w->observer->stalled(w->observer->context, &reader);
}

void observe_restart(struct model_world *w, enum model_incident incident, bool is_allowed)
{
    const struct model_observer *observer = w->observer;
    struct model_restart_decision decision = {.number = w->events,
                                              .time_ns = w->now_ns,
                                              .due_ns = w->now_ns + w->master.restart_delay_ns,
                                              .incident = incident,
                                              .attempts = w->master.restarts,
                                              .is_allowed = is_allowed};

    SIM_ASSERT(observer != NULL);
    if (observer->decided != NULL)
        observer->decided(observer->context, &decision);
}
