// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tools/postmortem/logs/runs.h"

#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "tools/postmortem/logs/graphs.h"
#include "tools/postmortem/logs/slot_time.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/sort.h"

// A later start is taken for the next scheduled run, not for a restart.
#define RESTART_WITHIN_MS INT64_C(21600000)
#define BACKOFF_MAX_MS                                                                             \
    INT64_C(360000) // Kubernetes waits up to 5 min before it restarts a container
#define PROMPT_RESTART_MS INT64_C(60000)
#define STALL_MIN_MS 10000   // a reader that fails sooner did not delay the restart
#define STALL_MAX_MS 1200000 // by default, Linux gives up on a connection after about 16 min

static bool is_state(const struct story_event *event, const char *state)
{
    return strcmp(event->state, state) == 0;
}

static bool is_job_state(const struct story_event *event)
{
    return (event->sign == SIGN_JOB_STATE || event->sign == SIGN_JOB_ENDS) && event->job != NULL;
}

bool story_is_terminal(const struct story_event *event)
{
    return is_state(event, "FINISHED") || is_state(event, "FAILED") || is_state(event, "CANCELED");
}

static bool is_ending(const struct story_event *event)
{
    return story_is_terminal(event) || is_state(event, "FAILING") || is_state(event, "CANCELLING");
}

static bool has_event(const struct story *story, uint32_t index, uint32_t process)
{
    return index < story->n_events && story->events[index].process == process;
}

// Adds a job's ID to a set. Returns whether it was new.
static bool add_id(json_t *ids, const char *job)
{
    bool is_new = json_object_get(ids, job) == NULL;

    (void)json_object_set_new(ids, job, json_true());
    return is_new;
}

// --- starts --------------------------------------------------------------------------------------

bool story_is_cut_start(const struct story_event *event)
{
    return event->sign == SIGN_JOB_STARTS && event->text != NULL && event->text[0] == '\0' &&
           event->file == event->process;
}

// Names a cut start after the first job whose state changes without a start. Its `count` becomes
// the number of such jobs.
static void name_cut_start(struct story *story, uint32_t index)
{
    struct story_event *start = &story->events[index];
    json_t *ids = json_object();

    for (uint32_t i = index + 1; has_event(story, i, start->process); i++) {
        const struct story_event *e = &story->events[i];
        bool begins = e->sign == SIGN_JOB_STARTS || e->sign == SIGN_JOB_CREATED;

        if (e->job == NULL || !(begins || e->sign == SIGN_JOB_STATE) || !add_id(ids, e->job) ||
            begins || start->count++ > 0) {
            continue;
        }
        start->job = util_strdup(e->job);
    }
    json_decref(ids);
}

void story_name_cut_starts(struct story *story)
{
    for (uint32_t i = 0; i < story->n_events; i++) {
        if (story_is_cut_start(&story->events[i])) {
            name_cut_start(story, i);
        }
    }
}

static bool is_interrupted(const struct story *story, uint32_t start)
{
    const struct story_event *begin = &story->events[start];

    for (uint32_t i = start; has_event(story, i, begin->process); i++) {
        const struct story_event *e = &story->events[i];

        if (is_job_state(e) && is_ending(e) && strcmp(e->job, begin->job) == 0) {
            return false;
        }
    }
    return true;
}

// Whether `next` is in an application that started after the JobManager of `start` had gone.
static bool follows(const struct story *story, const struct story_event *start,
                    const struct story_event *next)
{
    const struct story_process *before = &story->processes[start->process];
    const struct story_process *after = &story->processes[next->process];

    return after != before && after->is_application && after->first_ms >= before->last_ms &&
           after->first_ms - before->last_ms <= RESTART_WITHIN_MS;
}

void story_link_restarts(struct story *story, const uint32_t *starts, uint32_t n)
{
    json_t *last_by_name = json_object();

    for (uint32_t i = 0; i < n; i++) {
        struct story_event *next = &story->events[starts[i]];

        if (next->job == NULL || next->name == NULL) {
            continue;
        }
        const json_t *found = json_object_get(last_by_name, next->name);
        uint32_t index = (uint32_t)json_integer_value(found);
        const struct story_event *start = &story->events[index];

        if (found != NULL && (strcmp(start->job, next->job) == 0 ||
                              (follows(story, start, next) && is_interrupted(story, index)))) {
            next->first_job = start->first_job != NULL ? start->first_job : start->job;
        }
        (void)json_object_set_new_nocheck(last_by_name, next->name, json_integer(starts[i]));
    }
    json_decref(last_by_name);
}

// --- one run -------------------------------------------------------------------------------------

static bool have_same_class(const struct log_trace *a, const struct log_trace *b)
{
    size_t size = a != NULL ? strcspn(a->exception, ":") : 0;

    return a == NULL || b == NULL ||
           (size == strcspn(b->exception, ":") && memcmp(a->exception, b->exception, size) == 0);
}

static void count_failure(const struct story *story, struct story_run *run, uint32_t index)
{
    const struct log_trace *trace = story->events[index].trace;
    struct story_failures *same = &run->failures[trace != NULL ? trace->kind : LOG_FAILURE_UNKNOWN];

    same->differ = same->differ ||
                   (same->count > 0 && !have_same_class(story->events[same->last].trace, trace));
    same->first = same->count++ == 0 ? index : same->first;
    same->last = index;
}

// `last_failure` is the latest failure of a subtask, or a global one, which names no job: it
// belongs to the job whose state changes next.
static void take_state(const struct story *story, struct story_run *run, uint32_t index,
                       uint32_t *last_failure)
{
    const struct story_event *e = &story->events[index];
    bool fails = is_state(e, "FAILING") || is_state(e, "FAILED");
    bool is_global =
        *last_failure != STORY_NONE && story->events[*last_failure].sign == SIGN_GLOBAL_FAILURE;

    if (is_global && (fails || is_state(e, "RESTARTING"))) {
        count_failure(story, run, *last_failure);
    }
    if (fails && run->failing == STORY_NONE) {
        run->failing = index;
        run->culprit = *last_failure;
    } else if (fails && story->events[run->failing].trace == NULL && e->trace != NULL) {
        run->failing = index;
    }
    *last_failure = STORY_NONE;
    run->name = run->name != NULL ? run->name : e->name;
    run->has_ended = is_ending(e);
    run->end = index;
}

// Whether two heartbeat timeouts are those of one TaskManager, which Flink logs several times.
static bool have_same_worker(const struct story_event *a, const struct story_event *b)
{
    size_t start = strlen("Heartbeat of TaskManager with id ");
    size_t size = strlen(a->text) > start ? strcspn(a->text + start, " (") : 0;

    return size > 0 && strlen(b->text) > start && size == strcspn(b->text + start, " (") &&
           memcmp(a->text + start, b->text + start, size) == 0;
}

// A stall lasts from a heartbeat timeout until the first reader's connection times out.
// `heartbeat` is the event of the last such timeout, or STORY_NONE.
static void observe_stall(const struct story *story, struct story_stalls *stalls, uint32_t index,
                          uint32_t *heartbeat)
{
    const struct story_event *e = &story->events[index];
    const struct story_event *lost = &story->events[*heartbeat != STORY_NONE ? *heartbeat : index];
    int64_t ms = *heartbeat != STORY_NONE ? e->at_ms - lost->at_ms : INT64_MAX;

    if (e->sign == SIGN_WORKER_SILENT && (ms > STALL_MAX_MS || !have_same_worker(lost, e))) {
        *heartbeat = index;
    } else if (e->has_subtask && e->trace != NULL && e->trace->has_timeout &&
               e->trace->kind == LOG_FAILURE_WORKER_LOST) {
        if (ms >= STALL_MIN_MS && ms <= STALL_MAX_MS) {
            *stalls =
                (struct story_stalls){stalls->count + 1, stalls->total_ms + ms, *heartbeat, index};
        }
        *heartbeat = STORY_NONE;
    }
}

// Reads the events under one JobManager, up to the end of the job.
static void follow(struct story *story, struct story_run *run, struct slot_time *time,
                   uint32_t start, int64_t until_ms)
{
    const struct story_event *begin = &story->events[start];
    uint32_t end = begin->end != 0 ? begin->end : story->n_events;
    uint32_t last_failure = STORY_NONE;
    uint32_t heartbeat = STORY_NONE;

    run->last = start;
    run->job = begin->job;
    run->end = STORY_NONE;
    run->failing = STORY_NONE;
    run->has_ended = false;
    run->end_ms = story->processes[begin->process].last_ms;
    for (uint32_t i = start; i < end && has_event(story, i, begin->process); i++) {
        const struct story_event *e = &story->events[i];
        bool is_global =
            last_failure != STORY_NONE && story->events[last_failure].sign == SIGN_GLOBAL_FAILURE;

        if (e->at_ms >= until_ms || story_is_foreign(story, e, begin->job) ||
            (begin->job == NULL && e->job != NULL)) {
            last_failure = is_global && is_job_state(e) ? STORY_NONE : last_failure;
            continue;
        }
        run->is_streaming = run->is_streaming || e->sign == SIGN_CHECKPOINT;
        if (e->has_subtask && is_state(e, "FAILED") && !e->of_worker) {
            count_failure(story, run, i);
            last_failure = i;
        } else if (e->sign == SIGN_GLOBAL_FAILURE) {
            last_failure = i;
        } else if (is_job_state(e)) {
            take_state(story, run, i, &last_failure);
        }
        slot_time_observe(time, e, run);
        observe_stall(story, &run->stalls, i, &heartbeat);
        if (is_job_state(e) && (story_is_terminal(e) || is_state(e, "SUSPENDED"))) {
            run->end_ms = e->at_ms;
            break;
        }
    }
}

void story_add_run(struct story *story, uint32_t start, uint32_t first_failover, int64_t until_ms)
{
    const struct story_event *begin = &story->events[start];
    struct slot_time time = {0};
    struct story_run run = {.name = begin->name,
                            .first = start,
                            .first_failover = first_failover,
                            .n_failovers = story->n_failovers - first_failover,
                            .begins_late = story_is_cut_start(begin),
                            .shares_subtasks = story_is_cut_start(begin) && begin->count > 1,
                            .repeats = STORY_NONE,
                            .unsaved = STORY_NONE,
                            .culprit = STORY_NONE};

    for (uint32_t i = first_failover; i < story->n_failovers; i++) {
        const struct story_failover *f = &story->failovers[i];

        follow(story, &run, &time, f->before, story->events[f->after].at_ms);
        slot_time_interrupt(&time, f->death_ms, &run);
        start = f->after;
        run.name = run.name != NULL ? run.name : story->events[start].name;
    }
    follow(story, &run, &time, start, until_ms);
    slot_time_finish(&time, run.end_ms, &run);
    UTIL_ARRAY_RESERVE(story->runs, story->runs_capacity, story->n_runs + 1);
    story->runs[story->n_runs++] = run;
    slot_time_release(&time);
}

// --- all runs ------------------------------------------------------------------------------------

// A job that failed during its initialization, or one of several whose start is not in the logs.
// `submitted` is the event of its submission, or NULL.
static void add_run_without_start(struct story *story, uint32_t index, const json_t *submitted)
{
    uint32_t created = submitted != NULL ? (uint32_t)json_integer_value(submitted) : STORY_NONE;

    story_add_run(story, created != STORY_NONE ? created : index, story->n_failovers, INT64_MAX);
    story->runs[story->n_runs - 1].begins_late = created == STORY_NONE;
    story->runs[story->n_runs - 1].shares_subtasks = created == STORY_NONE;
}

static bool run_before(const void *left, const void *right, const void *context)
{
    const struct story_event *events = context;

    return events[((const struct story_run *)left)->first].at_ms <
           events[((const struct story_run *)right)->first].at_ms;
}

// Each run looks for its cause among these events, which are few even in a log of many jobs.
static void index_incidents(struct story *story)
{
    for (uint32_t i = 0; i < story->n_events; i++) {
        enum sign sign = story->events[i].sign;

        if (sign != SIGN_FATAL && sign != SIGN_SIGTERM && sign != SIGN_WORKER_ENDED &&
            sign != SIGN_RECORDING_ENDS && sign != SIGN_ZOOKEEPER_LOST &&
            sign != SIGN_LEADER_MISSED && sign != SIGN_LEADER_LOST &&
            sign != SIGN_CONNECTION_LOST && sign != SIGN_PING_MISSED &&
            sign != SIGN_SHUTDOWN_REQUEST) {
            continue;
        }
        UTIL_ARRAY_RESERVE(story->incidents, story->incidents_capacity, story->n_incidents + 1);
        story->incidents[story->n_incidents++] = i;
    }
}

// The run that an exit concerns most: the one that it names, the last one if a successor still has
// to take that over, or else the nearest in time. NULL: there is no run.
static struct story_run *run_of_exit(struct story *story, uint32_t index)
{
    const struct story_event *e = &story->events[index];
    struct story_run *before = NULL;
    struct story_run *after = NULL;

    for (uint32_t i = story->n_runs; i-- > 0;) {
        struct story_run *run = &story->runs[i];

        if (story->events[run->first].at_ms > e->at_ms) {
            after = run;
        } else if (e->trace != NULL && run->job != NULL &&
                   strcmp(e->trace->unsaved_job, run->job) == 0) {
            run->unsaved = index;
            return run;
        } else if (before == NULL || run->end_ms > before->end_ms) {
            before = run;
        }
    }
    if (before == NULL || after == NULL) {
        return before != NULL ? before : after;
    }
    int64_t ms = e->at_ms - before->end_ms;
    bool waits = before->unsaved != STORY_NONE || (!before->has_ended && ms <= RESTART_WITHIN_MS);
    return waits || ms <= story->events[after->first].at_ms - e->at_ms ? before : after;
}

static void assign_exit(struct story *story, uint32_t index)
{
    const struct story_event *e = &story->events[index];
    const struct story_run *owner = run_of_exit(story, index);
    enum log_storage kind = log_storage_of(e->trace);

    if (owner == NULL) {
        story->exits[kind] = (struct story_exits){story->exits[kind].count + 1, index};
        return;
    }
    for (uint32_t i = 0; i < story->n_runs; i++) {
        struct story_run *run = &story->runs[i];
        uint32_t process = story->events[run->last].process;
        // The other jobs of a session depend on the same JobManager.
        bool is_affected = story->events[run->first].at_ms <= e->at_ms &&
                           (e->at_ms <= run->end_ms ||
                            (!run->has_ended && process == story->events[owner->last].process));

        if (run == owner || is_affected) {
            run->exits[kind] = (struct story_exits){run->exits[kind].count + 1, index};
            run->latest_exits = run->exits[kind];
            run->n_failed_successors += e->process != process && e->at_ms > run->end_ms ? 1 : 0;
        }
    }
}

static bool is_jobmanager_exit(const struct story *story, const struct story_event *e)
{
    const struct story_process *process = &story->processes[e->process];

    if (e->sign != SIGN_FATAL || process->is_worker || strstr(e->text, "TaskM") != NULL ||
        strstr(e->text, "TaskE") != NULL) {
        return false;
    }
    // Any process can log the end of a thread. Next to a job's log, it is probably a TaskManager.
    return process->leads || process->is_jobmanager || story->n_runs == 0 ||
           strstr(e->text, "FATAL: Thread") == NULL;
}

// On YARN, these errors follow a shutdown request or a lost leadership, which is the real cause.
static bool is_consequence(const struct story *story, const struct story_event *e)
{
    return story->processes[e->process].leads && e->trace != NULL &&
           (strstr(e->trace->exception, "Received shutdown request") != NULL ||
            strstr(e->trace->exception, "termination of ResourceManagerService") != NULL);
}

// Only the first fatal error of a process counts, because the others follow from it.
static void assign_exits(struct story *story)
{
    uint32_t *exits = util_calloc((size_t)story->n_incidents + 1, sizeof *exits);
    uint32_t n = 0;

    for (uint32_t k = 0; k < story->n_incidents; k++) {
        const struct story_event *e = &story->events[story->incidents[k]];

        if (is_jobmanager_exit(story, e) &&
            (n == 0 || story->events[exits[n - 1]].process != e->process)) {
            exits[n++] = story->incidents[k];
        }
    }
    util_sort(exits, n, sizeof *exits, story_event_before, story->events);
    for (uint32_t i = 0; i < n; i++) {
        if (!is_consequence(story, &story->events[exits[i]])) {
            assign_exit(story, exits[i]);
        }
    }
    free(exits);
}

// Whether `next` began because the application of `run` was restarted after its job had finished.
// A scheduler can start the same application again at once, so another job ID must follow sooner.
static bool is_repetition(const struct story *story, const struct story_run *run,
                          const struct story_run *next)
{
    const struct story_event *start = &story->events[run->last];
    const struct story_event *again = &story->events[next->first];
    if (run->end == STORY_NONE || !is_state(&story->events[run->end], "FINISHED") ||
        run->job == NULL || again->job == NULL) {
        return false;
    }
    if (run->unsaved != STORY_NONE && strcmp(run->job, again->job) == 0) {
        return true; // also in a session, and however long the repair took
    }
    if (!follows(story, start, again)) {
        return false;
    }
    int64_t begun_ms = story->processes[again->process].first_ms;
    return strcmp(run->job, again->job) == 0
               ? begun_ms - story->processes[start->process].last_ms <= BACKOFF_MAX_MS
               : begun_ms - run->end_ms <= PROMPT_RESTART_MS;
}

static void link_repetitions(struct story *story)
{
    json_t *last_by_name = json_object();

    for (uint32_t i = 0; i < story->n_runs; i++) {
        struct story_run *run = &story->runs[i];

        if (run->name == NULL) {
            continue;
        }
        const json_t *found = json_object_get(last_by_name, run->name);
        uint32_t index = (uint32_t)json_integer_value(found);

        if (found != NULL && is_repetition(story, &story->runs[index], run)) {
            run->repeats = index;
        }
        (void)json_object_set_new_nocheck(last_by_name, run->name, json_integer(i));
    }
    json_decref(last_by_name);
}

void story_complete_runs(struct story *story)
{
    json_t *ids = json_object();

    index_incidents(story);
    for (uint32_t i = 0; i < story->n_events; i++) {
        if (story->events[i].sign == SIGN_JOB_STARTS && story->events[i].job != NULL) {
            (void)add_id(ids, story->events[i].job);
        }
    }
    json_t *submissions = json_object();
    for (uint32_t i = 0; i < story->n_events; i++) {
        const struct story_event *e = &story->events[i];

        if (e->sign == SIGN_JOB_CREATED && e->job != NULL) {
            (void)json_object_set_new(submissions, e->job, json_integer(i));
        } else if (is_job_state(e) && add_id(ids, e->job)) {
            add_run_without_start(story, i, json_object_get(submissions, e->job));
        }
    }
    json_decref(submissions);
    json_decref(ids);
    util_sort(story->runs, story->n_runs, sizeof *story->runs, run_before, story->events);
    assign_exits(story);
    link_repetitions(story);
}
