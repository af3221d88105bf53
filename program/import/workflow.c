// SPDX-License-Identifier: GPL-3.0-or-later
//
// WfCommons' WfFormat from version 1.5 on: programs that wait for each other's files. Programs that
// wait for the same ones, and that the same ones wait for, are the subtasks of a stage: then each
// stage reads all of another one or nothing of it, and no edge is added or lost.
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "import/read.h"
#include "models/config.h"
#include "util/allocate.h"

struct workflow {
    struct import_job *job;
    const char *path;
    const json_t *tasks;     // as specified, with parents and files
    const json_t *ran;       // the same as executed, with times
    json_t *indices;         // of tasks by their ids
    json_t *sizes;           // of files by their ids
    struct import_ranked *parents;  // key: task << 32 | parent
    struct import_ranked *children; // key: task << 32 | child
    uint32_t n_edges;
    struct util_text *errors;
};

static bool complain(const struct workflow *w, const char *what, const char *id)
{
    import_complain(w->errors, &(struct import_place){w->path, 0, 0}, "%s '%.100s'", what, id);
    return false;
}

static bool index_tasks(struct workflow *w)
{
    const json_t *task;
    size_t i;

    json_array_foreach(w->tasks, i, task) {
        const char *id = import_string(task, "id");

        if (json_object_get(w->indices, id) != NULL) {
            return complain(w, "duplicate task id", id);
        }
        w->n_edges += (uint32_t)json_array_size(json_object_get(task, "parents"));
        (void)json_object_set_new(w->indices, id, json_integer((json_int_t)i));
    }
    return true;
}

static bool collect_edges(struct workflow *w)
{
    const json_t *task;
    const json_t *parent;
    uint32_t n = 0;
    size_t i;
    size_t k;

    w->parents = util_calloc((size_t)w->n_edges + 1, sizeof *w->parents);
    w->children = util_calloc((size_t)w->n_edges + 1, sizeof *w->children);
    json_array_foreach(w->tasks, i, task) {
        json_array_foreach(json_object_get(task, "parents"), k, parent) {
            const char *id = json_is_string(parent) ? json_string_value(parent) : "";
            const json_t *index = json_object_get(w->indices, id);
            int64_t p = json_integer_value(index);

            if (index == NULL || p == (int64_t)i) {
                return complain(w, "a task depends on an unknown task:", id);
            }
            w->parents[n] = (struct import_ranked){(int64_t)i << 32 | p, n};
            w->children[n] = (struct import_ranked){p << 32 | (int64_t)i, n};
            n++;
        }
    }
    import_sort(w->parents, n);
    import_sort(w->children, n);
    return true;
}

// Appends the other ends of all edges of `task`, from `*at` on.
static void put_neighbours(struct util_text *key, const struct import_ranked *edges,
                           uint32_t n_edges, uint32_t *at, uint32_t task)
{
    for (; *at < n_edges && edges[*at].key >> 32 == task; (*at)++) {
        util_text_format(key, "%" PRId64 ",", edges[*at].key & UINT32_MAX);
    }
    util_text_char(key, ';');
}

static int64_t bytes_written(const struct workflow *w, const json_t *task, const json_t *ran)
{
    const json_t *file;
    int64_t bytes = 0;
    size_t i;

    json_array_foreach(json_object_get(task, "outputFiles"), i, file) {
        const json_t *size =
            json_is_string(file) ? json_object_get(w->sizes, json_string_value(file)) : NULL;

        if (json_integer_value(size) > 0 && bytes < INT64_MAX / 2) {
            bytes += json_integer_value(size) < INT64_MAX / 2 ? json_integer_value(size) : 0;
        }
    }
    return bytes > 0 ? bytes : import_integer(ran, "writtenBytes", 0);
}

static bool put_task(struct workflow *w, uint32_t stage, uint32_t index, const json_t *task)
{
    const char *id = import_string(task, "id");
    const json_t *ran = json_object_get(w->ran, id);
    double seconds = json_number_value(json_object_get(ran, "runtimeInSeconds"));
    struct import_task put = {.stage = stage,
                              .index = index,
                              .worker = UINT32_MAX,
                              .start_ns = IMPORT_TIME_UNKNOWN};

    if (ran == NULL) {
        return complain(w, "the execution has no entry for the task", id);
    }
    if (!(seconds >= 0 && seconds < 3e9)) {
        return complain(w, "runtimeInSeconds must be between 0 and 3e9 for the task", id);
    }
    put.duration_ns = (int64_t)(seconds * 1e9 + 0.5);
    put.output_bytes = bytes_written(w, task, ran);
    import_job_add_task(w->job, &put);
    return !w->job->failed;
}

// Puts each task into the stage of those with the same neighbours.
static bool make_stages(struct workflow *w, uint32_t *stage_of)
{
    uint32_t parent = 0;
    uint32_t child = 0;
    struct util_text key;
    bool good = true;

    util_text_init(&key);
    for (uint32_t i = 0; good && i < json_array_size(w->tasks); i++) {
        uint32_t stage;

        util_text_clear(&key);
        put_neighbours(&key, w->parents, w->n_edges, &parent, i);
        put_neighbours(&key, w->children, w->n_edges, &child, i);
        stage = import_job_stage(w->job, util_text_string(&key));
        stage_of[i] = stage;
        good = stage != UINT32_MAX &&
               put_task(w, stage, w->job->stages[stage].parallelism++, json_array_get(w->tasks, i));
    }
    util_text_release(&key);
    return good;
}

static void name_stages(struct import_job *job)
{
    for (uint32_t i = 0; i < job->n_stages; i++) {
        (void)snprintf(job->stages[i].name, IMPORT_NAME_SIZE, "tasks-%" PRIu32, i + 1);
    }
}

static bool make_graph(struct workflow *w)
{
    uint32_t n = (uint32_t)json_array_size(w->tasks);
    uint32_t *stage_of = util_calloc((size_t)n + 1, sizeof *stage_of);
    uint32_t *first_of = util_calloc((size_t)n + 1, sizeof *first_of);
    bool good = make_stages(w, stage_of);

    for (uint32_t i = n; good && i > 0; i--) {
        first_of[stage_of[i - 1]] = i - 1;
    }
    for (uint32_t i = 0; good && i < w->n_edges; i++) {
        uint32_t task = (uint32_t)(w->parents[i].key >> 32);

        if (first_of[stage_of[task]] == task) { // the others of its stage have the same parents
            import_job_add_edge(w->job, stage_of[w->parents[i].key & UINT32_MAX], stage_of[task],
                                false);
        }
    }
    name_stages(w->job);
    free(stage_of);
    free(first_of);
    return good && !w->job->failed;
}

static void read_machines(struct import_job *job, const json_t *execution)
{
    const json_t *machines = json_object_get(execution, "machines");
    const json_t *machine;
    int64_t cores = 0;
    size_t i;

    json_array_foreach(machines, i, machine) {
        int64_t some = import_integer(json_object_get(machine, "cpu"), "coreCount", 1);

        cores += some > 0 && some < MODEL_SLOTS_MAX ? some : 1;
    }
    job->workers = (uint32_t)json_array_size(machines);
    job->slots = job->workers > 0 ? (uint32_t)(cores / job->workers) : 0;
}

// A list of objects as a map from their ids.
static json_t *map_of(const json_t *list, const char *value)
{
    json_t *map = json_object();
    const json_t *item;
    size_t i;

    json_array_foreach(list, i, item) {
        json_t *kept = value == NULL ? json_incref((json_t *)(uintptr_t)item)
                                     : json_incref(json_object_get(item, value));

        if (kept != NULL) {
            (void)json_object_set_new(map, import_string(item, "id"), kept);
        }
    }
    return map;
}

bool import_read_workflow(struct import_job *job, const char *path, const json_t *document,
                          struct util_text *errors)
{
    const json_t *workflow = json_object_get(document, "workflow");
    const json_t *specification = json_object_get(workflow, "specification");
    const json_t *execution = json_object_get(workflow, "execution");
    struct workflow w = {.job = job,
                         .path = path,
                         .tasks = json_object_get(specification, "tasks"),
                         .indices = json_object(),
                         .errors = errors};
    json_t *ran = map_of(json_object_get(execution, "tasks"), NULL);
    double seconds = json_number_value(json_object_get(execution, "makespanInSeconds"));
    bool good = json_array_size(w.tasks) > 0 && json_array_size(w.tasks) < IMPORT_TASKS_MAX;

    w.ran = ran;
    w.sizes = map_of(json_object_get(specification, "files"), "sizeInBytes");
    job->edges_known = true;
    job->splits_known = true;
    job->exact = true;
    job->makespan_ns = seconds > 0 && seconds < 3e9 ? (int64_t)(seconds * 1e9 + 0.5) : 0;
    read_machines(job, execution);
    if (!good) {
        import_complain(errors, &(struct import_place){path, 0, 0},
                        "the workflow has no specification.tasks; convert it to WfFormat 1.5");
    }
    good = good && index_tasks(&w) && collect_edges(&w) && make_graph(&w);
    free(w.parents);
    free(w.children);
    json_decref(w.indices);
    json_decref(w.sizes);
    json_decref(ran);
    return good;
}
