// SPDX-License-Identifier: GPL-3.0-or-later
//
// Spark's event logs: a JSON object a line. Only events of stages, tasks and jobs are read, so that
// plans, which hold SQL, are not even parsed.
//
// A job's list of stages names again, under new ids, those of earlier jobs whose shuffle files it
// uses, and then skips them. Two stages that compute the same RDD are the same stage.
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "import/folder.h"
#include "import/read.h"
#include "util/allocate.h"
#include "util/names.h"

struct spark {
    struct import_job *job;
    json_t *rdds;    // of each stage id: the RDD that it computes
    json_t *ran;     // of each RDD: the id of the stage that did so
    json_t *parents; // of each stage id that completed: the list of its parents
    json_t *open;    // stages that were submitted and have not completed
    int64_t next_rollover;   // the number that Databricks gives to the next part
    uint64_t n_events;       // lines that look like one
    bool has_start, has_end; // the first and the last event of Spark's own logs
};

#define KEY_SIZE 24u
#define UNPLACED IMPORT_TASKS_MAX // as an index: the task's partition is not recorded

static const char *key_of(char key[KEY_SIZE], int64_t id)
{
    (void)snprintf(key, KEY_SIZE, "%" PRId64, id);
    return key;
}

static void put(json_t *map, int64_t id, json_t *value)
{
    char key[KEY_SIZE];

    (void)json_object_set_new(map, key_of(key, id), value);
}

static int64_t rdd_of(const json_t *info)
{
    return import_integer(json_array_get(json_object_get(info, "RDD Info"), 0), "RDD ID", -1);
}

static void read_job_start(struct spark *s, const json_t *event)
{
    const json_t *properties = json_object_get(event, "Properties");
    const json_t *info;
    size_t i;

    if (json_object_get(properties, "sql.streaming.queryId") != NULL ||
        json_object_get(properties, "spark.streaming.internal.batchTime") != NULL) {
        import_job_refuse_streaming(s->job);
    }
    json_array_foreach(json_object_get(event, "Stage Infos"), i, info) {
        put(s->rdds, import_integer(info, "Stage ID", -1), json_integer(rdd_of(info)));
    }
}

static void read_submitted(struct spark *s, const json_t *event)
{
    const json_t *info = json_object_get(event, "Stage Info");

    put(s->open, import_integer(info, "Stage ID", -1), json_true());
}

static void read_completed(struct spark *s, const json_t *event)
{
    const json_t *info = json_object_get(event, "Stage Info");
    int64_t id = import_integer(info, "Stage ID", -1);
    int64_t tasks = import_integer(info, "Number of Tasks", 0);
    json_t *parents = json_object_get(info, "Parent IDs");
    char key[KEY_SIZE];
    uint32_t index = import_job_stage(s->job, key_of(key, id));

    if (index == UINT32_MAX) {
        return;
    }
    struct import_stage *stage = &s->job->stages[index];
    s->job->restarted = s->job->restarted || import_integer(info, "Stage Attempt ID", 0) > 0;
    // A later attempt has only the tasks that are missing.
    if (tasks > stage->parallelism && tasks < IMPORT_TASKS_MAX) {
        stage->parallelism = (uint32_t)tasks;
    }
    if (stage->start_ns == IMPORT_TIME_UNKNOWN) {
        stage->start_ns = import_time(info, "Submission Time");
    }
    if (json_is_string(json_object_get(info, "Failure Reason"))) {
        return;
    }
    if (stage->end_ns == IMPORT_TIME_UNKNOWN) {
        stage->end_ns = import_time(info, "Completion Time");
    }
    (void)snprintf(s->job->stages[index].name, IMPORT_NAME_SIZE, "stage-%" PRId64, id);
    put(s->rdds, id, json_integer(rdd_of(info)));
    put(s->ran, rdd_of(info), json_integer(id));
    put(s->parents, id, parents != NULL ? json_incref(parents) : json_array());
    (void)json_object_del(s->open, key);
}

static void read_task_end(struct spark *s, const json_t *event)
{
    const json_t *info = json_object_get(event, "Task Info");
    const json_t *metrics = json_object_get(event, "Task Metrics");
    const json_t *written = json_object_get(metrics, "Shuffle Write Metrics");
    const json_t *input = json_object_get(metrics, "Input Metrics");
    int64_t start_ns = import_time(info, "Launch Time");
    int64_t end_ns = import_time(info, "Finish Time");
    // In a stage's second attempt the index counts only what is made again.
    int64_t partition = import_integer(info, "Partition ID", -1);
    int64_t index = partition >= 0 ? partition : import_integer(info, "Index", -1);
    char key[KEY_SIZE];
    struct import_task task = {
        .repeated = import_integer(info, "Attempt", 0) > 0 ||
                    import_integer(event, "Stage Attempt ID", 0) > 0,
        .start_ns = start_ns,
        .output_bytes = import_integer(written, "Shuffle Bytes Written", 0)};

    if (strcmp(import_string(json_object_get(event, "Task End Reason"), "Reason"), "Success") !=
            0 ||
        start_ns == IMPORT_TIME_UNKNOWN || end_ns < start_ns || index < 0 ||
        index >= IMPORT_TASKS_MAX) {
        return; // an attempt that failed or was killed; the one that counts comes later
    }
    task.duration_ns = end_ns - start_ns;
    bool is_retry = import_integer(event, "Stage Attempt ID", 0) > 0;
    task.index = is_retry && partition < 0 ? UNPLACED : (uint32_t)index;
    task.stage = import_job_stage(s->job, key_of(key, import_integer(event, "Stage ID", -1)));
    task.worker = import_job_worker(s->job, import_string(info, "Executor ID"));
    if (task.stage != UINT32_MAX) {
        s->job->stages[task.stage].reads_files =
            s->job->stages[task.stage].reads_files || import_integer(input, "Bytes Read", 0) > 0;
        import_job_add_task(s->job, &task);
    }
}

// Where no stage completed, the finished tasks are all there is to import.
static void keep_started_stages(struct import_job *job)
{
    const char *key;
    json_t *value;

    json_object_foreach(job->stage_keys, key, value) {
        struct import_stage *stage = &job->stages[json_integer_value(value)];

        (void)snprintf(stage->name, IMPORT_NAME_SIZE, "stage-%s", key);
        stage->parallelism = 0;
    }
    job->unfinished = true;
}

// Removes the stages that did not complete or have no tasks, and the tasks of these.
static void keep_complete_stages(struct spark *s)
{
    struct import_job *job = s->job;
    uint32_t *numbers = util_calloc((size_t)job->n_stages + 1, sizeof *numbers);
    uint32_t n = 0;
    const char *key;
    json_t *value;

    for (uint32_t i = 0; i < job->n_tasks; i++) {
        numbers[job->tasks[i].stage]++;
    }
    for (uint32_t i = 0; i < job->n_stages; i++) {
        bool has_completed = job->stages[i].name[0] != '\0';

        if (has_completed && numbers[i] < job->stages[i].parallelism) {
            job->is_partial = true; // Spark drops events when its queue is full
            job->stages[i].parallelism = numbers[i];
        }
        job->omitted_stages += has_completed ? 0 : 1;
        job->stages[n] = job->stages[i];
        numbers[i] = has_completed && numbers[i] > 0 ? n++ : UINT32_MAX;
    }
    job->n_stages = n;
    json_object_foreach(job->stage_keys, key, value) {
        (void)json_integer_set(value, numbers[json_integer_value(value)]);
    }
    n = 0;
    for (uint32_t i = 0; i < job->n_tasks; i++) {
        job->tasks[n] = job->tasks[i];
        job->tasks[n].stage = numbers[job->tasks[i].stage];
        n += job->tasks[n].stage != UINT32_MAX ? 1 : 0;
    }
    job->n_tasks = n;
    free(numbers);
}

// Before Spark 3.3, tasks do not name their partition. Those of a stage's later attempts fill the
// gaps that the first attempt left. The others repeat work that is already counted.
static void place_retries(struct import_job *job)
{
    struct import_ranked *ranked = util_calloc((size_t)job->n_tasks + 1, sizeof *ranked);
    bool *is_taken = util_calloc((size_t)job->n_tasks + 1, sizeof *is_taken);
    uint32_t n = 0;

    for (uint32_t i = 0; !job->failed && i < job->n_tasks; i++) {
        ranked[i] =
            (struct import_ranked){(int64_t)job->tasks[i].stage << 32 | job->tasks[i].index, i};
    }
    import_sort(ranked, job->failed ? 0 : job->n_tasks);
    for (uint32_t i = 0, first = 0, gap = 0; !job->failed && i < job->n_tasks; i++) {
        struct import_task *task = &job->tasks[ranked[i].order];
        uint32_t width = job->stages[task->stage].parallelism; // at most the stage's tasks

        if (ranked[i].key >> 32 != ranked[first].key >> 32) {
            first = i;
            gap = 0;
        }
        while (task->index == UNPLACED && gap < width) {
            task->index = is_taken[first + gap] ? UNPLACED : gap;
            gap++;
        }
        if (task->index < width) {
            is_taken[first + task->index] = true;
        }
    }
    for (uint32_t i = 0; i < job->n_tasks; i++) {
        job->tasks[n] = job->tasks[i];
        n += job->tasks[i].index != UNPLACED ? 1 : 0;
    }
    job->repeated += job->n_tasks - n;
    job->n_tasks = n;
    free(ranked);
    free(is_taken);
}

// The stage that ran in the place of `parent`; UINT32_MAX where none did.
static uint32_t stage_that_ran(const struct spark *s, int64_t parent)
{
    char key[KEY_SIZE];
    const json_t *rdd;
    const json_t *id;

    if (json_object_get(s->parents, key_of(key, parent)) != NULL) {
        return import_job_find_stage(s->job, key);
    }
    rdd = json_object_get(s->rdds, key);
    id = json_object_get(s->ran, key_of(key, rdd == NULL ? -1 : json_integer_value(rdd)));
    return id == NULL ? UINT32_MAX
                      : import_job_find_stage(s->job, key_of(key, json_integer_value(id)));
}

static void read_edges(struct spark *s)
{
    const char *key;
    json_t *parents;
    json_t *parent;
    size_t i;

    json_object_foreach(s->parents, key, parents) {
        uint32_t to = import_job_find_stage(s->job, key);

        json_array_foreach(parents, i, parent) {
            uint32_t from = stage_that_ran(s, json_integer_value(parent));

            if (from != UINT32_MAX && to != UINT32_MAX && from != to) {
                import_job_add_edge(s->job, from, to, false);
            }
        }
    }
}

static void read_query(struct spark *s, const json_t *event)
{
    (void)event;
    import_job_refuse_streaming(s->job);
}

// Databricks begins each part with its number, which counts from 0.
static void read_rollover(struct spark *s, const json_t *event)
{
    s->job->is_partial |=
        import_integer(event, "Rollover Number", s->next_rollover) != s->next_rollover;
    s->next_rollover++;
}

static void read_log_start(struct spark *s, const json_t *event)
{
    (void)event;
    s->has_start = true;
}

static void read_application_end(struct spark *s, const json_t *event)
{
    (void)event;
    s->has_end = true;
}

struct handler {
    const char *event; // the start of its name
    void (*read)(struct spark *s, const json_t *event);
};

static const struct handler *handler_of(const char *line)
{
    static const struct handler handlers[] = {
        {"\"SparkListenerTaskEnd\"", read_task_end},
        {"\"SparkListenerStageCompleted\"", read_completed},
        {"\"SparkListenerStageSubmitted\"", read_submitted},
        {"\"SparkListenerJobStart\"", read_job_start},
        {"\"DBCEventLoggingListenerMetadata\"", read_rollover},
        {"\"SparkListenerLogStart\"", read_log_start},
        {"\"SparkListenerApplicationEnd\"", read_application_end},
        {"\"org.apache.spark.sql.streaming.StreamingQueryListener$", read_query},
    };
    const char *name = strstr(line, "\"Event\"");

    if (name == NULL) {
        return NULL;
    }
    name += strlen("\"Event\"");
    name += strspn(name, ": \t");
    for (size_t i = 0; i < sizeof handlers / sizeof handlers[0]; i++) {
        if (strncmp(name, handlers[i].event, strlen(handlers[i].event)) == 0) {
            return &handlers[i];
        }
    }
    return NULL;
}

// Returns false after a message. A driver that dies leaves an incomplete last line, which is not
// an error.
static bool read_lines(struct spark *s, struct util_input *input, const char *path,
                       struct util_text *errors)
{
    char *line;
    size_t size;

    while (!s->job->failed && util_input_line(input, &line, &size)) {
        const struct handler *handler = handler_of(line);
        struct import_json json = {0};
        json_t *event = handler == NULL ? NULL : import_json_parse(&json, line, size, 0);

        s->n_events += line[strspn(line, " \t")] == '{' || handler != NULL;
        if (event != NULL) {
            handler->read(s, event);
            json_decref(event);
        } else if (handler != NULL) {
            struct import_place place = {path, input->line, json.column > 0 ? json.column : 1};

            if (json.line == 0 || json.depth == 0 || util_input_line(input, &line, &size)) {
                import_complain_json(errors, &place, &json);
                return false;
            }
            s->job->unfinished = true;
        }
    }
    s->job->unfinished = s->job->unfinished || (input->torn && input->ended);
    return true;
}

static bool read_file(struct spark *s, const char *path, struct util_text *errors)
{
    struct util_input input;
    bool good = util_input_open(&input, path);
    size_t size = 0;
    const char *head = good ? util_input_peek(&input, UTIL_INPUT_HEAD, &size) : "";
    const char *foreign = util_input_foreign(head, size);

    input.has_long_lines = true;
    if (foreign != NULL) {
        import_complain(errors, &(struct import_place){path, 0, 0}, "%s", foreign);
    }
    good = good && foreign == NULL && read_lines(s, &input, path, errors);
    if (input.problem != NULL) {
        import_complain_input(errors, path, &input);
        good = false;
    }
    util_input_close(&input);
    return good && !s->job->failed;
}

// A renamed part of Spark's own rolling has no number. A log that was filtered for its stages and
// tasks lacks the first event too, but it has stage 0.
static void check_both_ends(struct spark *s)
{
    bool has_first_stage =
        json_object_get(s->rdds, "0") != NULL || json_object_get(s->job->stage_keys, "0") != NULL;

    if (s->next_rollover == 0) {
        s->job->is_partial |= !s->has_start && !has_first_stage;
        s->job->unfinished |= s->has_start && !s->has_end;
    }
}

static bool read_log(struct spark *s, const char *path, struct util_text *errors)
{
    struct import_parts parts;
    bool is_rolled = util_is_folder(path) ? import_parts_find(&parts, path)
                                          : import_parts_find_beside(&parts, path);
    bool good = is_rolled || read_file(s, path, errors);

    for (size_t i = 0; good && i < parts.count; i++) {
        uint64_t n_before = s->n_events;

        good = read_file(s, parts.paths[i], errors);
        // Only the part that Spark has just begun can be empty.
        s->job->is_partial |= s->n_events == n_before && i + 1 < parts.count;
    }
    s->job->is_partial |= parts.is_partial || (parts.needs_end && !s->has_end);
    check_both_ends(s);
    import_parts_release(&parts);
    return good;
}

bool import_read_spark(struct import_job *job, const char *path, struct util_text *errors)
{
    struct spark s = {.job = job,
                      .rdds = json_object(),
                      .ran = json_object(),
                      .parents = json_object(),
                      .open = json_object()};

    job->edges_known = true;
    job->splits_known = true;
    job->driven = true;
    bool good = read_log(&s, path, errors);
    if (good && json_object_size(s.parents) == 0) {
        keep_started_stages(job);
    }
    if (good) {
        keep_complete_stages(&s);
        place_retries(job);
        read_edges(&s);
        job->unfinished = job->unfinished || json_object_size(s.open) > 0;
    }
    json_decref(s.rdds);
    json_decref(s.ran);
    json_decref(s.parents);
    json_decref(s.open);
    return good && !job->failed;
}
