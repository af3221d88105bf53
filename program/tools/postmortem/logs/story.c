// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tools/postmortem/logs/story.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "import/import.h"
#include "loader/scenario.h"
#include "tools/postmortem/logs/copies.h"
#include "tools/postmortem/logs/duplicates.h"
#include "tools/postmortem/logs/graphs.h"
#include "tools/postmortem/logs/lines.h"
#include "tools/postmortem/logs/missing_rows.h"
#include "tools/postmortem/logs/rolled.h"
#include "tools/postmortem/logs/runs.h"
#include "tools/postmortem/logs/subtasks.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/shown.h"
#include "util/sort.h"

#define CONNECTION_SLACK_MS 2000 // a worker may notice before the last line of a log is written
#define AFTERMATH_MS 120000      // workers may notice a loss this long after the last line
#define SILENCE_MS 2000          // shorter than any session or lease

// --- reading -------------------------------------------------------------------------------------

static struct story_process *add_process(struct story *story, const char *file,
                                         const char *source)
{
    struct story_process *process;

    UTIL_ARRAY_RESERVE(story->processes, story->processes_capacity, story->n_processes + 1);
    process = &story->processes[story->n_processes++];
    memset(process, 0, sizeof *process);
    process->file = file;
    (void)snprintf(process->source, sizeof process->source, "%s", source);
    util_text_init(&process->settings);
    return process;
}

// The process that a line belongs to: the last of its container in this file, whose processes begin
// with `first`.
static struct story_process *process_of(struct story *story, uint32_t first, const char *file,
                                        const char *source, const struct sign_line *line)
{
    uint32_t i = story->n_processes;

    while (i > first && strcmp(story->processes[i - 1].source, source) != 0) {
        i--;
    }
    if (i == first || (line->sign == SIGN_PROCESS && story->processes[i - 1].told)) {
        return add_process(story, file, source);
    }
    return &story->processes[i - 1];
}

static void add_event(struct story *story, uint32_t process, const struct sign_line *line,
                      uint64_t number)
{
    struct story_event *event;
    bool of_subtask = line->sign == SIGN_SUBTASK_STATE || line->sign == SIGN_DEPLOYS;

    UTIL_ARRAY_RESERVE(story->events, story->events_capacity, story->n_events + 1);
    event = &story->events[story->n_events++];
    *event = (struct story_event){.sign = line->sign,
                                  .at_ms = story->processes[process].last_ms,
                                  .process = process,
                                  .file = process,
                                  .line = number,
                                  .vertex = {line->vertex[0], line->vertex[1]},
                                  .graph = line->graph,
                                  .subtask = line->subtask,
                                  .attempt = line->attempt,
                                  .count = line->count,
                                  .reserves = line->reserves,
                                  .roles = line->roles,
                                  .has_subtask = line->has_subtask,
                                  .of_worker = line->of_worker};
    memcpy(event->state, line->state, sizeof event->state);
    event->text = of_subtask && line->text[0] == '\0' ? NULL : util_strdup(line->text);
    event->job = line->job[0] == '\0' ? NULL : util_strdup(line->job);
    event->name = line->name[0] == '\0' ? NULL : util_strdup(line->name);
}

void story_event_release(struct story_event *event)
{
    free(event->text);
    free(event->job);
    free(event->name);
    free(event->trace);
}

// "1.20.1" of "Starting StandaloneSessionClusterEntrypoint (Version: 1.20.1, Scala: ...".
static void note_version(struct story_process *process, const char *text)
{
    const char *at = strstr(text, "(Version: ");
    size_t size = at == NULL ? 0 : strcspn(at + 10, ",) ");

    size = size < sizeof process->version ? size : sizeof process->version - 1;
    process->is_worker =
        strstr(text, "TaskManager") != NULL || strstr(text, "TaskExecutor") != NULL;
    process->is_jobmanager = strstr(text, "ClusterEntry") != NULL;
    process->is_application =
        strstr(text, "ApplicationCluster") != NULL || strstr(text, "JobCluster") != NULL;
    process->on_kubernetes = strstr(text, " Starting Kubernetes") != NULL;
    process->on_yarn = strstr(text, " Starting Yarn") != NULL;
    memcpy(process->version, at == NULL ? "" : at + 10, size);
    process->version[size] = '\0';
}

// "configuration property: heartbeat.timeout, 10 s" as a line of a configuration file.
static void note_setting(struct story_process *process, const char *text)
{
    const char *key = text + strlen("configuration property: ");
    const char *value = strstr(key, ", ");

    if (value != NULL) {
        util_text_bytes(&process->settings, key, (size_t)(value - key));
        util_text_format(&process->settings, ": %s\n", value + 2);
    }
}

static void add_silence(struct story *story, const struct story_process *process, int64_t to_ms)
{
    UTIL_ARRAY_RESERVE(story->silences, story->silences_capacity, story->n_silences + 1);
    story->silences[story->n_silences++] =
        (struct story_silence){(uint32_t)(process - story->processes), process->last_ms, to_ms};
}

// Times that name their zone are told in the first such zone, and others taken to be of that.
static void note_time(struct story *story, struct story_process *process,
                      const struct log_time *time)
{
    int64_t at_ms = time->at_ms;

    process->stamped = process->stamped || time->collected;
    if (process->stamped && !time->collected) {
        return; // of a stack trace: the collector's time may be in another zone than Flink's
    }
    if (time->zoned) {
        story->zone_ms = story->zoned ? story->zone_ms : time->zone_ms;
        story->zoned = true;
        at_ms += story->zone_ms - time->zone_ms;
    }
    if (process->first_ms != 0 && at_ms - process->last_ms >= SILENCE_MS) {
        add_silence(story, process, at_ms);
    }
    if (process->first_ms != 0) {
        process->steps += at_ms > process->last_ms ? 1 : at_ms < process->last_ms ? -1 : 0;
    }
    process->first_ms = process->first_ms == 0 ? at_ms : process->first_ms;
    process->last_ms = at_ms;
}

// A job that is deployed by a process that never started it: the log begins in its midst.
static void note_leader(struct story *story, struct story_process *process,
                        const struct sign_line *line, uint64_t number)
{
    bool deploys =
        line->sign == SIGN_DEPLOYS ||
        (line->sign == SIGN_JOB_STATE && process->version[0] == '\0' && !process->creates) ||
        (line->sign == SIGN_SUBTASK_STATE && line->has_subtask && !line->of_worker);

    process->creates = process->creates || line->sign == SIGN_JOB_CREATED;
    process->cut = process->cut || (!process->leads && deploys);
    if (!process->leads && process->cut) {
        struct sign_line start = {.sign = SIGN_JOB_STARTS};

        add_event(story, (uint32_t)(process - story->processes), &start, number);
    }
    process->leads = process->leads || process->cut || line->sign == SIGN_JOB_STARTS;
}

static bool may_have_trace(const struct sign_line *line)
{
    return line->sign == SIGN_FATAL || line->sign == SIGN_GLOBAL_FAILURE ||
           line->sign == SIGN_WORKER_ENDED ||
           (strncmp(line->state, "FAIL", strlen("FAIL")) == 0 && !line->of_worker);
}

static void take_line(struct story *story, struct story_process *process,
                      const struct sign_line *line, uint64_t number)
{
    if (line->timed && !line->rule) { // else the last process of the file would seem to live on
        note_time(story, process, &line->time);
    }
    process->told = process->told || (line->sign != SIGN_NONE && line->sign != SIGN_SETTING);
    if (line->sign == SIGN_PROCESS) {
        note_version(process, line->text);
    } else if (line->sign == SIGN_SETTING) {
        note_setting(process, line->text);
    } else if (line->sign != SIGN_NONE) {
        note_leader(story, process, line, number);
        add_event(story, (uint32_t)(process - story->processes), line, number);
    }
    if (may_have_trace(line)) {
        process->traced = story->n_events;
    }
}

// The trace of the process's last failure.
static struct log_trace *open_trace(struct story *story, const struct story_process *process)
{
    struct story_event *event = &story->events[process->traced - 1];

    event->trace = event->trace != NULL ? event->trace : util_calloc(1, sizeof *event->trace);
    return event->trace;
}

// Adds a line to the stack trace of the last failure, or ends that trace.
static void take_trace(struct story *story, struct story_process *process,
                       const struct log_line *line, struct sign_line *found)
{
    const struct log_trace *last =
        process->traced != 0 ? story->events[process->traced - 1].trace : NULL;

    found->timed = found->timed && !log_trace_is_header(line->text) &&
                   (last == NULL || !log_trace_continues(last, line->text));
    if (found->timed && (found->time.collected || !process->stamped) &&
        !log_trace_is_stamped(line->text)) {
        process->traced = 0;
    }
    if (process->traced != 0) {
        log_trace_add(open_trace(story, process), line->text, line->number);
    }
}

static bool complain(struct util_text *errors, const char *path, const char *what)
{
    struct scenario_message message = {.file = path, .text = what};

    run_print_message(errors, &message, NULL);
    return false;
}

static bool read_lines(struct story *story, const char *path, struct log_lines *lines,
                       struct bare_reader *bare)
{
    uint32_t first = story->n_processes;
    struct log_line line;
    bool timed = false;

    while (log_lines_next(lines, &line)) {
        struct sign_line found;
        bool tells = sign_read(&found, line.text, line.size);
        struct story_process *process = process_of(story, first, path, lines->source, &found);

        bare_add(bare, &story->bare, line.text, line.number, found.timed);
        take_trace(story, process, &line, &found);
        if (tells) {
            timed = timed || found.timed;
            take_line(story, process, &found, line.number);
        }
        if (found.sign == SIGN_WORKER_ENDED) {
            log_trace_add_report(open_trace(story, process), strstr(line.text, "Worker "),
                                 line.number);
        }
    }
    return timed;
}

// Drops what was read since there were so many processes, events and silences.
static void forget(struct story *story, uint32_t processes, uint32_t events, uint32_t silences)
{
    for (uint32_t i = processes; i < story->n_processes; i++) {
        util_text_release(&story->processes[i].settings);
    }
    for (uint32_t i = events; i < story->n_events; i++) {
        story_event_release(&story->events[i]);
    }
    story->n_processes = processes;
    story->n_events = events;
    story->n_silences = silences;
}

// Reads the lines, and returns whether they tell something. Where not, `*problem` says why.
static bool take_lines(struct story *story, const char *path, struct log_lines *lines,
                       const char **problem)
{
    uint32_t processes = story->n_processes;
    uint32_t events = story->n_events;
    uint32_t silences = story->n_silences;
    struct bare_reader bare = {.file = path, .first = story->bare.count};
    bool timed = read_lines(story, path, lines, &bare);
    bool is_bare = bare_finish(&bare, &story->bare);
    int64_t steps = 0;

    for (uint32_t i = processes; i < story->n_processes; i++) {
        steps += story->processes[i].steps;
    }
    *problem = lines->problem != NULL ? lines->problem
               : lines->number == 0
                   ? "it is empty"
               : timed ? "its newest line comes first; save it oldest first, or reverse it with tac"
                       : "no line has a date and time; use a format such as 2026-12-18 "
                         "13:05:12,345";
    if (is_bare || !timed || steps < 0) {
        forget(story, processes, events, silences);
    }
    return is_bare || (timed && steps >= 0);
}

bool story_read(struct story *story, const char *path, struct util_text *errors)
{
    struct log_lines lines;
    bool opened = log_lines_open(&lines, path);
    const char *problem = lines.problem;
    bool told = opened && take_lines(story, path, &lines, &problem);
    const char *other = told || lines.problem != NULL ? NULL : import_what(path);
    char text[512];

    if (told && (lines.problem != NULL || lines.input.torn)) {
        (void)snprintf(text, sizeof text, "%s; only the part before that is used",
                       lines.problem != NULL ? lines.problem : "the compressed data ends early");
        (void)complain(errors, path, text);
    } else if (other != NULL) {
        (void)snprintf(text, sizeof text, "skipped: it is %s; read it with recoup import", other);
        (void)complain(errors, path, text);
    } else if (!told) {
        (void)snprintf(text, sizeof text, "%s%s", opened || lines.foreign ? "skipped: " : "",
                       problem);
        (void)complain(errors, path, text);
    }
    log_lines_close(&lines);
    story->n_logs += told ? 1 : 0;
    return opened || lines.foreign;
}

void story_release(struct story *story)
{
    forget(story, 0, 0, 0);
    free(story->processes);
    free(story->events);
    free(story->failovers);
    free(story->runs);
    free(story->silences);
    free(story->graphs);
    free(story->incidents);
    free(story->bare.items);
    memset(story, 0, sizeof *story);
}

// --- telling -------------------------------------------------------------------------------------

// Whether a log that begins in the midst of a job is the next part of a rolled one.
static bool is_continued(const struct story_event *start)
{
    return start->job == NULL && start->file != start->process;
}

// A log that begins in the midst of a job may never name it: it is then the one that the next
// JobManager started.
static void name_starts(struct story *story, const uint32_t *starts, uint32_t n)
{
    for (uint32_t i = n; i > 0; i--) {
        struct story_event *event = &story->events[starts[i - 1]];

        if (event->job == NULL && i < n && story->events[starts[i]].job != NULL &&
            story->events[starts[i]].process != event->process) {
            event->job = util_strdup(story->events[starts[i]].job);
        }
    }
}

bool story_event_before(const void *left, const void *right, const void *context)
{
    const struct story_event *events = context;
    uint32_t a = *(const uint32_t *)left;
    uint32_t b = *(const uint32_t *)right;

    return events[a].at_ms != events[b].at_ms ? events[a].at_ms < events[b].at_ms : a < b;
}

static const char *first_id(const struct story_event *start)
{
    return start->first_job != NULL ? start->first_job : start->job != NULL ? start->job : "";
}

static int compare_jobs(const struct story_event *a, const struct story_event *b)
{
    return strcmp(first_id(a), first_id(b));
}

static bool job_before(const void *left, const void *right, const void *context)
{
    const struct story_event *events = context;
    int order = compare_jobs(&events[*(const uint32_t *)left], &events[*(const uint32_t *)right]);

    return order != 0 ? order < 0 : story_event_before(left, right, context);
}

// The starts of jobs, by their time. Returns their number.
static uint32_t find_starts(struct story *story, uint32_t **starts)
{
    uint32_t n = 0;

    *starts = util_calloc((size_t)story->n_events + 1, sizeof **starts);
    for (uint32_t i = 0; i < story->n_events; i++) {
        if (story->events[i].sign == SIGN_JOB_STARTS && !is_continued(&story->events[i])) {
            (*starts)[n++] = i;
        }
    }
    util_sort(*starts, n, sizeof **starts, story_event_before, story->events);
    name_starts(story, *starts, n);
    story_link_restarts(story, *starts, n);
    return n;
}

// The silence of the old JobManager in which the new one was elected. NULL: there is none.
static const struct story_silence *find_hang(const struct story *story,
                                             const struct story_failover *f)
{
    const struct story_event *after = &story->events[f->after];
    uint32_t before = story->events[f->before].process;
    int64_t elected_ms = 0;

    for (uint32_t i = 0; i < story->n_events; i++) {
        const struct story_event *e = &story->events[i];

        if (e->process == after->process && e->sign == SIGN_LEADS && e->at_ms <= after->at_ms &&
            e->at_ms > elected_ms) {
            elected_ms = e->at_ms;
        }
    }
    for (uint32_t i = 0; i < story->n_silences && before != after->process; i++) {
        const struct story_silence *s = &story->silences[i];

        if (s->process == before && s->from_ms <= elected_ms && s->to_ms >= elected_ms) {
            return s;
        }
    }
    return NULL;
}

// A log may lack the line that names its process.
static bool may_be_worker(const struct story_process *process)
{
    return !process->leads && !process->is_jobmanager;
}

// When the old JobManager died, and how that is known.
static void find_death(const struct story *story, struct story_failover *f)
{
    const struct story_event *before = &story->events[f->before];
    const struct story_event *after = &story->events[f->after];
    const struct story_silence *hang = find_hang(story, f);
    int64_t silent_ms = story->processes[before->process].last_ms;
    bool same = before->process == after->process;
    bool has_exited = false;
    bool is_signalled = false;

    if (hang != NULL) {
        f->how = STORY_DEATH_HUNG;
        f->death_ms = hang->from_ms;
        f->back_ms = hang->to_ms;
        return;
    }
    f->how = STORY_DEATH_SILENT;
    f->death_ms = same || silent_ms > after->at_ms ? after->at_ms : silent_ms;
    for (uint32_t i = 0; i < story->n_events; i++) {
        const struct story_event *e = &story->events[i];
        bool own = e->process == before->process;

        if (e->at_ms < before->at_ms || e->at_ms > after->at_ms ||
            story_is_foreign(story, e, before->job)) {
            continue;
        }
        has_exited = has_exited || (own && e->sign == SIGN_FATAL && silent_ms < after->at_ms);
        is_signalled = is_signalled || (own && e->sign == SIGN_SIGTERM);
        f->resigned = f->resigned || (own && e->sign == SIGN_REVOKED && !is_signalled);
        if (own && (e->sign == SIGN_SIGTERM || e->sign == SIGN_STEPS_DOWN) &&
            (f->how != STORY_DEATH_STOPPED || e->at_ms < f->death_ms)) {
            f->how = STORY_DEATH_STOPPED;
            f->death_ms = e->at_ms;
        } else if (e->sign == SIGN_CONNECTION_LOST && f->how != STORY_DEATH_STOPPED &&
                   may_be_worker(&story->processes[e->process]) &&
                   e->at_ms > silent_ms - CONNECTION_SLACK_MS &&
                   (f->how == STORY_DEATH_SILENT || e->at_ms < f->death_ms)) {
            f->how = STORY_DEATH_CONNECTION;
            f->death_ms = e->at_ms;
        }
    }
    f->how = has_exited && f->how == STORY_DEATH_SILENT ? STORY_DEATH_FATAL : f->how;
    f->resigned = f->resigned && f->how == STORY_DEATH_STOPPED;
}

bool story_is_scheduled(const struct story_event *event)
{
    static const char *const states[] = {"SCHEDULED", "DEPLOYING", "INITIALIZING", "RUNNING"};

    for (size_t i = 0; i < sizeof states / sizeof states[0]; i++) {
        if (event->sign == SIGN_SUBTASK_STATE && !event->of_worker &&
            strcmp(event->state, states[i]) == 0) {
            return true;
        }
    }
    return event->sign == SIGN_DEPLOYS;
}

static void note_first(int64_t *ms, int64_t at_ms)
{
    *ms = *ms == 0 || at_ms < *ms ? at_ms : *ms;
}

// Whether the job lost a TaskManager here. That explains the partitions that are missing later.
static bool loses_worker(const struct story_event *e)
{
    return e->sign == SIGN_WORKER_ENDED ||
           (e->trace != NULL && log_failure_loses_worker(e->trace->kind));
}

// The time from which no line is about this failover, because its job or its JobManager has ended.
static int64_t find_horizon(const struct story *story, const struct story_failover *f)
{
    const struct story_event *start = &story->events[f->after];

    for (uint32_t i = f->after; i < story->n_events && story->events[i].process == start->process;
         i++) {
        const struct story_event *e = &story->events[i];

        if (e->sign == SIGN_JOB_STATE && story_is_terminal(e) &&
            !story_is_foreign(story, e, start->job)) {
            return e->at_ms + CONNECTION_SLACK_MS;
        }
    }
    return story->processes[start->process].last_ms + AFTERMATH_MS;
}

// What the new JobManager says, and what its workers do, until `until_ms`.
static void find_phases(const struct story *story, struct story_failover *f, int64_t until_ms)
{
    uint32_t master = story->events[f->after].process;
    int64_t horizon_ms = find_horizon(story, f);

    for (uint32_t i = 0; i < story->n_events; i++) {
        const struct story_event *e = &story->events[i];
        bool own = e->process == master;
        bool is_third_master = !own && story->processes[e->process].leads &&
                               e->process != story->events[f->before].process;

        if (e->at_ms < f->death_ms || e->at_ms >= until_ms || e->at_ms >= horizon_ms ||
            is_third_master || story_is_foreign(story, e, story->events[f->after].job)) {
            continue;
        }
        if (f->evidence[e->sign] == STORY_NONE ||
            e->at_ms < story->events[f->evidence[e->sign]].at_ms) {
            f->evidence[e->sign] = i;
        }
        if (own && e->sign == SIGN_LEADS) {
            note_first(&f->leads_ms, e->at_ms);
        } else if (e->sign == SIGN_LEADS && e->at_ms > f->death_ms) {
            note_first(&f->other_leads_ms, e->at_ms);
        } else if (own && e->sign == SIGN_RECOVERS) {
            note_first(&f->recovers_ms, e->at_ms);
        } else if (own && (e->sign == SIGN_REPLAYED || e->sign == SIGN_REPLAY_FAILED)) {
            note_first(&f->replayed_ms, e->at_ms);
        } else if (own && e->sign == SIGN_JOB_STATE) {
            f->end = i;
            if (strcmp(e->state, "RUNNING") == 0) {
                note_first(&f->running_ms, e->at_ms);
            }
        } else if (own && e->sign == SIGN_PARTITIONS) {
            f->missing = e->count;
        } else if (own && story_is_scheduled(e)) {
            note_first(&f->works_ms, e->at_ms);
            // A scheduled subtask may wait minutes for a new TaskManager.
            if (strcmp(e->state, "SCHEDULED") != 0) {
                note_first(&f->deploys_ms, e->at_ms);
            }
        } else if (own && f->running_ms != 0 && loses_worker(e)) {
            note_first(&f->worker_lost_ms, e->at_ms);
        }
    }
}

// Follows the subtasks under one JobManager, and counts the finished ones that it did not keep.
static void follow(struct story *story, struct subtasks *finished, struct duplicates *duplicates,
                   struct missing_rows *missing, uint32_t start, int64_t until_ms,
                   struct story_failover *f)
{
    const struct story_event *begin = &story->events[start];
    struct subtasks confirmed = {.slots = NULL}; // recovered or finished under this JobManager
    // A filtered log may lack the lines about recovered subtasks.
    bool shows_recovered = f->works_ms == 0 || f->recovers_ms == 0;
    bool has_scheduled = false;

    for (uint32_t i = start; i < story->n_events && story->events[i].process == begin->process;
         i++) {
        const struct story_event *e = &story->events[i];

        if (e->at_ms >= until_ms || story_is_foreign(story, e, begin->job)) {
            continue;
        }
        if (e->sign == SIGN_RECOVERY_FAILED) {
            subtasks_release(finished); // the job starts over
        }
        missing_rows_observe(missing, story, i, f);
        if (!e->has_subtask) {
            continue;
        }
        duplicates_observe(duplicates, e, f);
        if (story_is_scheduled(e)) {
            bool again = subtasks_set(finished, e->vertex, e->subtask, false);

            has_scheduled = true;
            f->rerun += again ? 1 : 0;
            f->taken_back += again && f->troubled_ms == 0 ? 1 : 0;
        } else if (strcmp(e->state, "FINISHED") == 0) {
            bool was_known = subtasks_set(finished, e->vertex, e->subtask, true);

            // A recovered subtask had finished, even if the old log has lost that line.
            f->finished += !was_known && !has_scheduled ? 1 : 0;
            f->replayed += !has_scheduled ? 1 : 0;
            (void)subtasks_set(&confirmed, e->vertex, e->subtask, true);
            shows_recovered = shows_recovered || e->at_ms <= f->works_ms;
        }
        if (strcmp(e->state, "FAILED") == 0) {
            note_first(&f->troubled_ms, e->at_ms);
        }
    }
    // A job that hangs or fails never schedules some of the subtasks that it has lost.
    if (shows_recovered && story_is_settled(f) &&
        (f->end == STORY_NONE || strcmp(story->events[f->end].state, "FINISHED") != 0)) {
        uint32_t lost = subtasks_retain(finished, &confirmed);

        f->rerun += lost;
        f->taken_back += lost;
    }
    if (f->evidence[SIGN_RECOVERY_FAILED] != STORY_NONE) {
        // Flink then discards what it has replayed, although it still logs a success.
        f->rerun = f->finished;
        f->taken_back = f->finished;
        subtasks_release(&duplicates->kept_input);
    }
    duplicates_conclude(duplicates, f);
    missing_rows_conclude(missing, f);
    subtasks_release(&confirmed);
}

bool story_has_worker_logs(const struct story *story)
{
    for (uint32_t i = 0; i < story->n_processes; i++) {
        const struct story_process *process = &story->processes[i];

        if (may_be_worker(process) && (process->is_worker || process->told)) {
            return true;
        }
    }
    return false;
}

bool story_is_settled(const struct story_failover *failover)
{
    return failover->running_ms != 0 || failover->works_ms != 0;
}

// Whether the JobManager recovered the job that it started there. Flink does not say whose recovery
// it is, so that the last job before it counts.
static bool is_recovered(const struct story *story, uint32_t start)
{
    uint32_t process = story->events[start].process;

    for (uint32_t i = start + 1; i < story->n_events && story->events[i].process == process &&
                                 story->events[i].sign != SIGN_JOB_STARTS;
         i++) {
        if (story->events[i].sign == SIGN_RECOVERS) {
            return true;
        }
    }
    return false;
}

// The failovers of one run of a job, whose starts these are. The next run starts at `end_ms`.
static void tell_run(struct story *story, const uint32_t *starts, uint32_t n, int64_t end_ms)
{
    struct subtasks finished = {.slots = NULL};
    struct duplicates duplicates = {0};
    struct missing_rows missing = {0};
    struct story_failover first = {.evidence[SIGN_RECOVERY_FAILED] = STORY_NONE}; // not reported
    uint32_t first_failover = story->n_failovers;

    if (story->orphan == STORY_NONE && is_recovered(story, starts[0])) {
        story->orphan = starts[0]; // the log of the JobManager before is missing
    }
    for (uint32_t i = 0; n > 1 && i < n; i++) {
        int64_t until_ms = i + 1 < n ? story->events[starts[i + 1]].at_ms : end_ms;
        struct story_failover *f = &story->failovers[story->n_failovers];

        if (i > 0) {
            *f = (struct story_failover){.before = starts[i - 1],
                                         .after = starts[i],
                                         .finished = finished.count,
                                         .end = STORY_NONE};
            for (int sign = 0; sign < SIGNS; sign++) {
                f->evidence[sign] = STORY_NONE;
            }
            f->begins_late = story->events[starts[0]].text[0] == '\0'; // note_leader;
            find_death(story, f);
            find_phases(story, f, until_ms);
            f->stopped = (f->how == STORY_DEATH_STOPPED && !f->resigned) ||
                         (i > 1 && f[-1].stopped && !story_is_settled(&f[-1]));
            story->n_failovers++;
        }
        follow(story, &finished, &duplicates, &missing, starts[i], until_ms, i > 0 ? f : &first);
    }
    story_add_run(story, starts[0], first_failover, end_ms);
    story->runs[story->n_runs - 1].begins_late |= is_recovered(story, starts[0]);
    duplicates_release(&duplicates);
    missing_rows_release(&missing);
    subtasks_release(&finished);
}

// Whether a job had ended before it was started again, and was not recovered: in an application's
// cluster each run of it has the same name, night after night.
static bool is_next_run(const struct story *story, uint32_t before, uint32_t start)
{
    const struct story_event *first = &story->events[before];
    bool ended = false;

    for (uint32_t i = before;
         !ended && i < story->n_events && story->events[i].process == first->process; i++) {
        const struct story_event *e = &story->events[i];

        ended = ended || (e->sign == SIGN_JOB_STATE && e->at_ms <= story->events[start].at_ms &&
                          e->job != NULL && first->job != NULL && strcmp(e->job, first->job) == 0 &&
                          story_is_terminal(e));
    }
    return ended && !is_recovered(story, start);
}

static void tell_job(struct story *story, const uint32_t *starts, uint32_t n)
{
    uint32_t end;

    for (uint32_t begin = 0; begin < n; begin = end) {
        end = begin + 1;
        while (end < n && !is_next_run(story, starts[end - 1], starts[end])) {
            end++;
        }
        tell_run(story, &starts[begin], end - begin,
                 end < n ? story->events[starts[end]].at_ms : INT64_MAX);
    }
}

// How many jobs the JobManager of this failover took over while it did this one, itself included.
static uint32_t count_together(const struct story *story, const struct story_failover *failover)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < story->n_failovers; i++) {
        const struct story_failover *f = &story->failovers[i];
        const struct story_event *start = &story->events[f->after];

        n += start->process == story->events[failover->after].process &&
                     (failover->works_ms == 0 || start->at_ms <= failover->works_ms) &&
                     (f->works_ms == 0 || f->works_ms >= story->events[failover->after].at_ms)
                 ? 1
                 : 0;
    }
    return n;
}

// Tells the jobs in the order of their first starts. `by_job` is a copy of `starts`.
static void tell_jobs(struct story *story, const uint32_t *starts, uint32_t *by_job, uint32_t n)
{
    const struct story_event *events = story->events;

    util_sort(by_job, n, sizeof *by_job, job_before, events);
    for (uint32_t i = 0; i < n; i++) {
        const struct story_event *start = &events[starts[i]];
        uint32_t first = 0;

        for (uint32_t high = n; first < high;) {
            uint32_t middle = first + (high - first) / 2;

            if (compare_jobs(&events[by_job[middle]], start) < 0) {
                first = middle + 1;
            } else {
                high = middle;
            }
        }
        if (start->job == NULL) {
            story_add_run(story, starts[i], story->n_failovers, INT64_MAX);
        }
        if (start->job == NULL || by_job[first] != starts[i]) {
            continue;
        }
        uint32_t end = first + 1;
        while (end < n && compare_jobs(&events[by_job[end]], start) == 0) {
            end++;
        }
        tell_job(story, &by_job[first], end - first);
    }
}

void story_tell(struct story *story)
{
    uint32_t *starts;
    story_drop_copies(story);
    story_join_rolled(story);
    story_name_cut_starts(story);
    story_find_graphs(story);
    story_find_last_events(story);
    uint32_t n = find_starts(story, &starts);
    uint32_t *own = util_calloc((size_t)n + 1, sizeof *own);

    story->orphan = STORY_NONE;
    story->failovers = util_calloc((size_t)n + 1, sizeof *story->failovers);
    memcpy(own, starts, n * sizeof *own);
    tell_jobs(story, starts, own, n);
    story_complete_runs(story);
    for (uint32_t i = 0; i < story->n_failovers; i++) {
        uint32_t n_together = count_together(story, &story->failovers[i]);

        story->n_together = n_together > story->n_together ? n_together : story->n_together;
    }
    free(starts);
    free(own);
}
