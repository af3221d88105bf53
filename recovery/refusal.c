// SPDX-License-Identifier: Apache-2.0
//
// Why a step refuses an event, in a sentence. A refused event has changed nothing, so the state
// still tells; the steps themselves carry no texts. A test asks before every step of the other
// tests, and compares.
#include "recovery/job.h"

#define NOT_REFUSED                                                                                \
    "this event is valid now; a step also fails if memory runs out (repeat the event), or if "     \
    "now_ns is negative or decreases (D1)"

static const char *refused_by_phase(const struct recoup_job *job, enum recoup_event_type type)
{
    bool any_time = type == RECOUP_EVENT_STOP || type == RECOUP_EVENT_LEADERSHIP_LOST;
    bool recovering = type == RECOUP_EVENT_TIMER || type == RECOUP_EVENT_IO ||
                      type == RECOUP_EVENT_WORKER_REPORT || type == RECOUP_EVENT_WORKER_LOST ||
                      type == RECOUP_EVENT_PARTITION_LOST;
    RECOUP_ASSERT(job->phase <= RECOUP_PHASE_STOPPED);
    RECOUP_ASSERT(!any_time || !recovering);
    if (type == RECOUP_EVENT_START) {
        return job->phase == RECOUP_PHASE_CREATED
                   ? NULL
                   : "START can be sent only once; each master needs its own job object (D7)";
    }
    if (job->phase == RECOUP_PHASE_STOPPED ||
        (job->phase == RECOUP_PHASE_STOPPING && type != RECOUP_EVENT_TIMER &&
         type != RECOUP_EVENT_IO && type != RECOUP_EVENT_LEADERSHIP_LOST)) {
        return "the job has stopped or lost its leadership; it can only be destroyed (D12)";
    }
    if (job->phase == RECOUP_PHASE_CREATED) {
        return any_time ? NULL : "START must be the first event (D7)";
    }
    if (job->phase < RECOUP_PHASE_RUNNING && !any_time && !recovering) {
        return "the job is still being recovered: wait for RECOVERED (D6)";
    }
    return NULL;
}

static const char *refused_stage(const struct recoup_job *job, uint32_t stage)
{
    RECOUP_ASSERT(job->phase != RECOUP_PHASE_CREATED);
    RECOUP_ASSERT(job->graph.n_stages <= RECOUP_STAGES_MAX);
    if (stage >= job->graph.n_stages) {
        return "the graph has no such stage; stages are numbered from 0";
    }
    return recoup__state_initialized(&job->state, stage)
               ? NULL
               : "the stage is not initialized; send STAGE_INITIALIZED first, even if the graph "
                 "has its parallelism";
}

static const char *refused_initialization(const struct recoup_job *job,
                                          const struct recoup_event *event)
{
    uint32_t stage = event->stage_initialized.stage;
    RECOUP_ASSERT(event->type == RECOUP_EVENT_STAGE_INITIALIZED);
    RECOUP_ASSERT(job->phase == RECOUP_PHASE_RUNNING);
    if (stage >= job->graph.n_stages) {
        return refused_stage(job, stage);
    }
    if (recoup__state_check_parallelism(&job->state, stage, event->stage_initialized.parallelism) !=
        0) {
        return "the parallelism is 0, exceeds parallelism_max, or differs from the graph's";
    }
    if (recoup__state_initialized(&job->state, stage)) {
        return "the stage is already initialized, perhaps by the recovery; check recoup_stage() "
               "first";
    }
    return recoup__state_initializable(&job->state, stage)
               ? NULL
               : "an input stage is not initialized; initialize stages in topological order";
}

static const char *refused_finish(const struct recoup_job *job, const struct recoup_event *event)
{
    uint32_t stage = event->subtask_finished.stage;
    uint32_t subtask = event->subtask_finished.subtask;
    const char *why = refused_stage(job, stage);
    RECOUP_ASSERT(event->type == RECOUP_EVENT_SUBTASK_FINISHED);
    if (why != NULL) {
        return why;
    }
    if (!recoup__state_has(&job->state, stage, subtask)) {
        return "the stage has no such subtask; subtasks are numbered from 0";
    }
    if (event->subtask_finished.payload_bytes > RECOUP_PAYLOAD_MAX) {
        return "the payload exceeds RECOUP_PAYLOAD_MAX; store it elsewhere and pass its location";
    }
    if (event->subtask_finished.payload_bytes > 0 && event->subtask_finished.payload == NULL) {
        return "payload is NULL, but payload_bytes is not 0";
    }
    const struct recoup__subtask *known = recoup__state_subtask(&job->state, stage, subtask);
    RECOUP_ASSERT(known != NULL);
    if ((known->flags & RECOUP__RESETTING) != 0) {
        return "the subtask is being reset; drop this event and start the next attempt after "
               "RESETS_DONE (D11, D13)";
    }
    return (known->flags & RECOUP__FINISHED) != 0
               ? "the subtask has already finished; report only its first finished attempt and "
                 "cancel the others"
               : NULL;
}

static const char *refused_ranges(const struct recoup_job *job, const struct recoup_range *ranges,
                                  uint32_t n)
{
    RECOUP_ASSERT(job->phase == RECOUP_PHASE_RUNNING);
    if (n > 0 && ranges == NULL) {
        return "ranges is NULL, but n_ranges is not 0";
    }
    for (uint32_t i = 0; i < n; i++) {
        const char *why = refused_stage(job, ranges[i].stage);
        if (why != NULL) {
            return why;
        }
        uint32_t parallelism = job->state.stages[ranges[i].stage].parallelism;
        RECOUP_ASSERT(parallelism > 0);
        if (ranges[i].count == 0 || ranges[i].first >= parallelism ||
            ranges[i].count > parallelism - ranges[i].first) {
            return "a range is empty, or goes beyond the last subtask of its stage";
        }
    }
    return NULL;
}

static const char *refused_snapshot(const struct recoup_job *job, const struct recoup_event *event)
{
    RECOUP_ASSERT(event->type == RECOUP_EVENT_SNAPSHOT);
    RECOUP_ASSERT(job->phase == RECOUP_PHASE_RUNNING);
    if (!recoup__snapshots_known(&job->snapshots, event->snapshot.snapshot,
                                 event->snapshot.coordinator)) {
        return "this snapshot was not requested; return the IDs from TAKE_SNAPSHOT";
    }
    return !event->snapshot.failed && event->snapshot.size > 0 && event->snapshot.data == NULL
               ? "data is NULL, but size is not 0"
               : NULL;
}

static const char *refused_reset(const struct recoup_job *job, uint32_t reset)
{
    RECOUP_ASSERT(job->phase == RECOUP_PHASE_RUNNING);
    RECOUP_ASSERT(RECOUP_ERGO(job->n_resets > 0, job->resets != NULL));
    for (uint32_t i = 0; i < job->n_resets; i++) {
        if (job->resets[i].id == reset) {
            return NULL;
        }
    }
    return "no reset with this ID awaits confirmation; confirm each reset with `confirm` once "
           "(D11)";
}

static const char *refused_io(const struct recoup_job *job, const struct recoup_event *event)
{
    RECOUP_ASSERT(event->type == RECOUP_EVENT_IO);
    RECOUP_ASSERT(job->phase != RECOUP_PHASE_CREATED);
    if (job->store == NULL || !recoup__store_expects(job->store, event->io.operation)) {
        return "no operation with this ID is pending; complete each operation once (D3)";
    }
    return recoup__job_answer_ok(event)
               ? NULL
               : "error is not a RECOUP_E... code (is it an errno?), or a listed name is NULL";
}

static const char *refused_by_content(const struct recoup_job *job,
                                      const struct recoup_event *event)
{
    const struct recoup_partition *lost = &event->partition_lost;
    RECOUP_ASSERT(job != NULL);
    RECOUP_ASSERT(event != NULL);
    switch ((unsigned)event->type) {
    case RECOUP_EVENT_START:
        return event->start.epoch == UINT64_MAX
                   ? "the epoch must be less than UINT64_MAX (D7)"
                   : NULL;
    case RECOUP_EVENT_IO:
        return refused_io(job, event);
    case RECOUP_EVENT_STAGE_INITIALIZED:
        return refused_initialization(job, event);
    case RECOUP_EVENT_SUBTASK_FINISHED:
        return refused_finish(job, event);
    case RECOUP_EVENT_SUBTASKS_FAILED:
        return event->subtasks_failed.n_ranges == 0
                   ? "no subtask is named: n_ranges is 0"
                   : refused_ranges(job, event->subtasks_failed.ranges,
                                    event->subtasks_failed.n_ranges);
    case RECOUP_EVENT_RESETS_DONE:
        return refused_reset(job, event->resets_done.reset);
    case RECOUP_EVENT_SNAPSHOT:
        return refused_snapshot(job, event);
    case RECOUP_EVENT_WORKER_REPORT:
        return event->worker_report.n_partitions > 0 && event->worker_report.partitions == NULL
                   ? "partitions is NULL, but n_partitions is not 0"
                   : NULL;
    case RECOUP_EVENT_PARTITION_LOST:
        return job->phase == RECOUP_PHASE_RUNNING &&
                       !recoup__state_has(&job->state, lost->stage, lost->subtask)
                   ? "the partition belongs to a subtask that does not exist"
                   : NULL;
    case RECOUP_EVENT_ADOPTION:
        return event->adoption.adoption == 0 || event->adoption.adoption > job->adoption
                   ? "this adoption was not requested; return the ID from ASK_ADOPTION (D14)"
                   : refused_ranges(job, event->adoption.ranges, event->adoption.n_ranges);
    default:
        return NULL;
    }
}

const char *recoup_refusal(const struct recoup_job *job, const struct recoup_event *event)
{
    if (job == NULL || event == NULL) {
        return "the job, the event or the update is NULL";
    }
    if ((unsigned)event->type > RECOUP_EVENT_ADOPTION) {
        return "unknown event type; set `type` to a value of enum recoup_event_type";
    }
    const char *why = refused_by_phase(job, event->type);
    why = why == NULL ? refused_by_content(job, event) : why;
    RECOUP_ASSERT(why == NULL || why[0] != '\0');
    return why == NULL ? NOT_REFUSED : why;
}
