// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tables in CSV (RFC 4180, without line feeds in cells): one row a task, and beside it, if there is
// one, one row a stage.
#define _XOPEN_SOURCE 700
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "importers/read.h"
#include "scenarios/loader/loader.h"

#define CELLS_MAX 256u

struct table {
    const char *path;
    struct util_input input;
    const char *const *columns; // that are read
    uint32_t n_columns;
    uint32_t places[16];        // of each in a row; UINT32_MAX: the table has none
    const char *cells[16];      // of the row last read; "" where there is none
    uint32_t starts[16];        // bytes before each of them in its line
    uint32_t n_cells;           // of the first row
    struct results_text *errors;
};

static bool complain(const struct table *t, uint32_t column, const char *what, const char *found)
{
    struct import_place place = {t->path, t->input.line, t->starts[column] + 1};

    import_complain(t->errors, &place, "%s, found '%.60s'", what, found);
    return false;
}

// Cuts a line into cells, in place. Returns their number; CELLS_MAX + 1 for more.
static uint32_t split(char *line, char *cells[CELLS_MAX])
{
    uint32_t n = 0;
    char *from = line;

    for (;;) {
        char *to = from;
        bool quoted = false;
        char end;

        if (n == CELLS_MAX) {
            return CELLS_MAX + 1;
        }
        cells[n++] = from;
        for (; *from != '\0' && (quoted || *from != ','); from++) {
            if (*from == '"' && quoted && from[1] == '"') {
                *to++ = *from++;
            } else if (*from == '"') {
                quoted = !quoted;
            } else if (*from != '\r') {
                *to++ = *from;
            }
        }
        end = *from;
        *to = '\0';
        if (end == '\0') {
            return n;
        }
        from++;
    }
}

static bool read_head(struct table *t)
{
    char *cells[CELLS_MAX];
    char *line;
    size_t size;

    if (!util_input_line(&t->input, &line, &size)) {
        import_complain(t->errors, &(struct import_place){t->path, 0, 0}, "%s",
                        t->input.problem != NULL ? t->input.problem : "the table is empty");
        return false;
    }
    t->n_cells = split(line, cells);
    for (uint32_t c = 0; c < t->n_columns; c++) {
        t->places[c] = UINT32_MAX;
        for (uint32_t i = 0; i < t->n_cells && i < CELLS_MAX; i++) {
            t->places[c] = strcmp(cells[i], t->columns[c]) == 0 ? i : t->places[c];
        }
    }
    return true;
}

// False at the end, or after a message, when `*good` is false.
static bool read_row(struct table *t, bool *good)
{
    char *cells[CELLS_MAX];
    char *line = NULL;
    size_t size = 0;
    uint32_t n;

    do {
        if (!util_input_line(&t->input, &line, &size)) {
            if (t->input.problem != NULL) {
                import_complain(t->errors, &(struct import_place){t->path, 0, 0}, "%s",
                                t->input.problem);
                *good = false;
            }
            return false;
        }
    } while (line[strspn(line, " \r")] == '\0');
    n = split(line, cells);
    if (n != t->n_cells) {
        import_complain(t->errors, &(struct import_place){t->path, t->input.line, 1},
                        "this row has %u cells, the first row %u", n, t->n_cells);
        *good = false;
        return false;
    }
    for (uint32_t c = 0; c < t->n_columns; c++) {
        bool there = t->places[c] < n;

        t->cells[c] = there ? cells[t->places[c]] : "";
        t->starts[c] = there ? (uint32_t)(cells[t->places[c]] - line) : 0;
    }
    return true;
}

// A whole number from `least` to `most`; an empty cell is `least` or 0, whichever is more.
static bool number(const struct table *t, uint32_t column, int64_t least, int64_t most,
                   int64_t *value)
{
    const char *cell = t->cells[column];
    char what[96];
    char *end;

    errno = 0;
    *value = cell[0] == '\0' ? 0 : strtoll(cell, &end, 10);
    if (cell[0] == '\0' ? least <= 0 : errno == 0 && *end == '\0' && *value >= least &&
                                           *value <= most) {
        return true;
    }
    (void)snprintf(what, sizeof what, "%s must be a whole number from %" PRId64 " to %" PRId64,
                   t->columns[column], least, most);
    return complain(t, column, what, cell);
}

// A key that a scenario can hold as a name is one. Any other is somebody's text, and kept out.
static void name_stage(struct import_job *job, uint32_t stage, const char *key)
{
    struct import_stage *named = &job->stages[stage];
    size_t digits = strspn(key, "0123456789");

    if (named->name[0] != '\0') {
        return;
    }
    named->named = scenario_name_is_legal(key);
    if (named->named) {
        (void)snprintf(named->name, IMPORT_NAME_SIZE, "%s", key);
    } else if (digits > 0 && digits < 20 && key[digits] == '\0') {
        (void)snprintf(named->name, IMPORT_NAME_SIZE, "stage-%s", key);
    } else {
        (void)snprintf(named->name, IMPORT_NAME_SIZE, "part");
    }
}

enum task_column { STAGE, INDEX, ATTEMPT, EXECUTOR, LAUNCH, FINISH, WRITTEN, INPUT, TASK_COLUMNS };

// Times may count from anywhere, also from before the first task.
#define MS_MAX (INT64_MAX / 4000000)

static bool read_task(struct import_job *job, const struct table *t)
{
    struct import_task task = {.worker = import_job_worker(job, t->cells[EXECUTOR])};
    int64_t index = 0;
    int64_t attempt = 0;
    int64_t launch_ms = 0;
    int64_t finish_ms = 0;
    int64_t input = 0;

    if (!number(t, INDEX, 0, IMPORT_TASKS_MAX - 1, &index) ||
        !number(t, ATTEMPT, 0, INT32_MAX, &attempt) ||
        !number(t, LAUNCH, -MS_MAX, MS_MAX, &launch_ms) ||
        !number(t, FINISH, launch_ms, MS_MAX, &finish_ms) ||
        !number(t, WRITTEN, 0, INT64_MAX, &task.output_bytes) ||
        !number(t, INPUT, 0, INT64_MAX, &input)) {
        return false;
    }
    task.stage = import_job_stage(job, t->cells[STAGE]);
    if (task.stage == UINT32_MAX) {
        return false;
    }
    name_stage(job, task.stage, t->cells[STAGE]);
    task.index = (uint32_t)index;
    task.repeated = attempt > 0;
    task.start_ns = launch_ms * 1000000;
    task.duration_ns = (finish_ms - launch_ms) * 1000000;
    job->stages[task.stage].reads_files = job->stages[task.stage].reads_files || input > 0;
    import_job_add_task(job, &task);
    return !job->failed;
}

static bool has_columns(const struct table *t, const uint32_t *needed, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        if (t->places[needed[i]] == UINT32_MAX) {
            import_complain(t->errors, &(struct import_place){t->path, 1, 1},
                            "the table has no column '%s'", t->columns[needed[i]]);
            return false;
        }
    }
    return true;
}

static bool read_tasks(struct import_job *job, const char *path, struct results_text *errors)
{
    static const char *const columns[TASK_COLUMNS] = {
        "stage",     "index",     "attempt",             "executor",
        "launch_ms", "finish_ms", "shuffle_write_bytes", "input_bytes"};
    static const uint32_t needed[] = {STAGE, INDEX, LAUNCH, FINISH};
    struct table t = {.path = path, .columns = columns, .n_columns = TASK_COLUMNS,
                      .errors = errors};
    bool good = util_input_open(&t.input, path);

    if (!good) {
        import_complain(errors, &(struct import_place){path, 0, 0}, "%s", t.input.problem);
    }
    good = good && read_head(&t) && has_columns(&t, needed, 4);
    while (good && read_row(&t, &good)) {
        good = read_task(job, &t);
    }
    job->splits_known = t.places[INPUT] != UINT32_MAX;
    util_input_close(&t.input);
    return good;
}

enum stage_column { ID, TASKS, PARENTS, SUBMIT, COMPLETE, STAGE_COLUMNS };

static bool read_parents(struct import_job *job, const struct table *t, uint32_t stage)
{
    const char *at = t->cells[PARENTS] + strspn(t->cells[PARENTS], " ");
    uint32_t only = *at == '\0' ? UINT32_MAX : import_job_find_stage(job, t->cells[PARENTS]);
    bool good = true;

    if (only != UINT32_MAX && only != stage) { // whose name may have blanks
        import_job_add_edge(job, only, stage, false);
        return true;
    }
    while (*at != '\0' && good) {
        size_t size = strcspn(at, " ");
        char *key = strndup(at, size);
        uint32_t from = key == NULL ? UINT32_MAX : import_job_find_stage(job, key);

        job->failed = job->failed || key == NULL;
        good = from != UINT32_MAX && from != stage;
        if (good) {
            import_job_add_edge(job, from, stage, false);
        } else if (key != NULL) {
            (void)complain(t, PARENTS, "parents must be stages of the table of tasks, with blanks "
                                       "between them", key);
        }
        free(key);
        at += size + strspn(at + size, " ");
    }
    return good;
}

static bool read_stage(struct import_job *job, const struct table *t)
{
    uint32_t stage = import_job_find_stage(job, t->cells[ID]);
    int64_t tasks = 0;
    int64_t submit_ms = 0;
    int64_t complete_ms = 0;

    if (stage == UINT32_MAX || job->stages[stage].listed) {
        return complain(t, ID, "stage must be one of the table of tasks, and in one row",
                        t->cells[ID]);
    }
    job->stages[stage].listed = true;
    if (!number(t, TASKS, 0, IMPORT_TASKS_MAX, &tasks) ||
        !number(t, SUBMIT, -MS_MAX, MS_MAX, &submit_ms) ||
        !number(t, COMPLETE, submit_ms, MS_MAX, &complete_ms)) {
        return false;
    }
    job->stages[stage].parallelism = (uint32_t)tasks;
    if (t->cells[SUBMIT][0] != '\0' && t->cells[COMPLETE][0] != '\0') {
        job->stages[stage].start_ns = submit_ms * 1000000;
        job->stages[stage].end_ns = complete_ms * 1000000;
    }
    return read_parents(job, t, stage);
}

static bool read_stages(struct import_job *job, const char *path, struct results_text *errors)
{
    static const char *const columns[STAGE_COLUMNS] = {"stage", "tasks", "parents", "submit_ms",
                                                       "complete_ms"};
    static const uint32_t needed[] = {ID, PARENTS};
    struct table t = {.path = path, .columns = columns, .n_columns = STAGE_COLUMNS,
                      .errors = errors};
    bool good = util_input_open(&t.input, path);

    if (!good) {
        import_complain(errors, &(struct import_place){path, 0, 0}, "%s", t.input.problem);
    }
    good = good && read_head(&t) && has_columns(&t, needed, 2);
    while (good && read_row(&t, &good)) {
        good = read_stage(job, &t);
    }
    util_input_close(&t.input);
    return good;
}

bool import_read_tables(struct import_job *job, const char *tasks, const char *stages,
                        struct results_text *errors)
{
    job->edges_known = stages != NULL;
    job->driven = true;
    return read_tasks(job, tasks, errors) &&
           (stages == NULL || read_stages(job, stages, errors)) && !job->failed;
}
