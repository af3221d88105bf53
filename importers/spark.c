// SPDX-License-Identifier: GPL-3.0-or-later
//
// Spark's event logs: a JSON object a line. Only events of stages, tasks and jobs are read, so that
// plans, which hold SQL, are not even parsed.
//
// A job's list of stages names again, under new ids, those of earlier jobs whose shuffle files it
// uses, and then skips them. Two stages that compute the same RDD are the same stage.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "importers/read.h"

struct spark {
    struct import_job *job;
    json_t *rdds;    // of each stage id: the RDD that it computes
    json_t *ran;     // of each RDD: the id of the stage that did so
    json_t *parents; // of each stage id that completed: the list of its parents
    json_t *open;    // stages that were submitted and have not completed
};

#define KEY_SIZE 24u

static const char *key_of(char key[KEY_SIZE], int64_t id)
{
    (void)snprintf(key, KEY_SIZE, "%" PRId64, id);
    return key;
}

static void put(struct spark *s, json_t *map, int64_t id, json_t *value)
{
    char key[KEY_SIZE];

    s->job->failed = json_object_set_new(map, key_of(key, id), value) != 0 || s->job->failed;
}

static int64_t rdd_of(const json_t *info)
{
    return import_integer(json_array_get(json_object_get(info, "RDD Info"), 0), "RDD ID", -1);
}

static void read_job_start(struct spark *s, const json_t *event)
{
    const json_t *info;
    size_t i;

    json_array_foreach(json_object_get(event, "Stage Infos"), i, info) {
        put(s, s->rdds, import_integer(info, "Stage ID", -1), json_integer(rdd_of(info)));
    }
}

static void read_submitted(struct spark *s, const json_t *event)
{
    const json_t *info = json_object_get(event, "Stage Info");

    put(s, s->open, import_integer(info, "Stage ID", -1), json_true());
}

static void read_completed(struct spark *s, const json_t *event)
{
    const json_t *info = json_object_get(event, "Stage Info");
    int64_t id = import_integer(info, "Stage ID", -1);
    int64_t tasks = import_integer(info, "Number of Tasks", 0);
    char key[KEY_SIZE];
    uint32_t index;

    if (json_object_get(info, "Failure Reason") != NULL) {
        s->job->restarted = true;
        return;
    }
    index = import_job_stage(s->job, key_of(key, id));
    if (index == UINT32_MAX) {
        return;
    }
    s->job->restarted =
        s->job->restarted || import_integer(info, "Stage Attempt ID", 0) > 0;
    s->job->stages[index].start_ns = import_time(info, "Submission Time");
    s->job->stages[index].end_ns = import_time(info, "Completion Time");
    s->job->stages[index].parallelism =
        tasks > 0 && tasks < IMPORT_TASKS_MAX ? (uint32_t)tasks : 0;
    (void)snprintf(s->job->stages[index].name, IMPORT_NAME_SIZE, "stage-%" PRId64, id);
    put(s, s->rdds, id, json_integer(rdd_of(info)));
    put(s, s->ran, rdd_of(info), json_integer(id));
    put(s, s->parents, id, json_incref(json_object_get(info, "Parent IDs")));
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
    int64_t index =
        import_integer(info, "Partition ID", import_integer(info, "Index", -1));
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
    task.index = (uint32_t)index;
    task.stage = import_job_stage(s->job, key_of(key, import_integer(event, "Stage ID", -1)));
    task.worker = import_job_worker(s->job, import_string(info, "Executor ID"));
    if (task.stage != UINT32_MAX) {
        s->job->stages[task.stage].reads_files =
            s->job->stages[task.stage].reads_files || import_integer(input, "Bytes Read", 0) > 0;
        import_job_add_task(s->job, &task);
    }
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

            if (from != UINT32_MAX && from != to) {
                import_job_add_edge(s->job, from, to, false);
            }
        }
    }
}

struct handler {
    const char *event;
    void (*read)(struct spark *s, const json_t *event);
};

static const struct handler *handler_of(const char *line)
{
    static const struct handler handlers[] = {
        {"{\"Event\":\"SparkListenerTaskEnd\"", read_task_end},
        {"{\"Event\":\"SparkListenerStageCompleted\"", read_completed},
        {"{\"Event\":\"SparkListenerStageSubmitted\"", read_submitted},
        {"{\"Event\":\"SparkListenerJobStart\"", read_job_start},
    };

    for (size_t i = 0; i < sizeof handlers / sizeof handlers[0]; i++) {
        if (strncmp(line, handlers[i].event, strlen(handlers[i].event)) == 0) {
            return &handlers[i];
        }
    }
    return NULL;
}

// False after a message.
static bool read_lines(struct spark *s, struct util_input *input, const char *path,
                       struct results_text *errors)
{
    char *line;
    size_t size;

    while (!s->job->failed && util_input_line(input, &line, &size)) {
        const struct handler *handler = handler_of(line);
        json_error_t error;
        json_t *event = handler == NULL ? NULL : json_loadb(line, size, 0, &error);

        if (event != NULL) {
            handler->read(s, event);
            json_decref(event);
        } else if (handler != NULL) {
            struct import_place place = {path, input->line,
                                         error.column > 0 ? (uint64_t)error.column : 1};

            import_complain(errors, &place, "no valid JSON: %s%s", error.text,
                            input->ended ? "; the log ends here" : "");
            return false;
        }
    }
    if (input->problem != NULL || input->torn) {
        import_complain(errors, &(struct import_place){path, 0, 0}, "%s after line %" PRIu64,
                        input->problem != NULL ? input->problem : "the zstd data ends",
                        input->line);
        return false;
    }
    return true;
}

bool import_read_spark(struct import_job *job, const char *path, struct results_text *errors)
{
    struct spark s = {job, json_object(), json_object(), json_object(), json_object()};
    struct util_input input;
    bool good = s.rdds != NULL && s.ran != NULL && s.parents != NULL && s.open != NULL;

    job->failed = job->failed || !good;
    job->edges_known = true;
    job->splits_known = true;
    job->driven = true;
    if (util_input_open(&input, path)) {
        input.has_long_lines = true;
        good = good && read_lines(&s, &input, path, errors);
    } else {
        import_complain(errors, &(struct import_place){path, 0, 0}, "%s", input.problem);
        good = false;
    }
    if (good) {
        read_edges(&s);
        job->unfinished = json_object_size(s.open) > 0;
    }
    util_input_close(&input);
    json_decref(s.rdds);
    json_decref(s.ran);
    json_decref(s.parents);
    json_decref(s.open);
    return good && !job->failed;
}
