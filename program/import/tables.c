// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tables in CSV: one with a row per task, and an optional one with a row per stage.
#define _XOPEN_SOURCE 700
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "import/read.h"
#include "loader/vocabulary.h"
#include "util/allocate.h"
#include "util/input/limits.h"
#include "util/input/table.h"

struct table {
    const char *path;
    struct util_input input;
    struct util_input_table rows;
    struct util_text *errors;
};

static const char *cell_of(const struct table *t, uint32_t column)
{
    return t->rows.cells[column].text;
}

static bool complain(const struct table *t, uint32_t column, const char *what)
{
    struct import_place place = {t->path, t->rows.line, t->rows.cells[column].offset + 1};

    import_complain(t->errors, &place, "%s %s", t->rows.names[column], what);
    return false;
}

// --- recognition ---------------------------------------------------------------------------------

static const char *const known_columns[] = {"stage", "index", "launch_ms", "finish_ms", "parents"};
#define KNOWN_COLUMNS (uint32_t)(sizeof(known_columns) / sizeof(known_columns[0]))

enum import_kind import_table_kind(const char *head)
{
    static const char *const names[] = {"stage", "launch_ms", "parents"};
    struct util_input_table table = {.names = names, .n_names = 3};

    return util_table_read_header(&table, head, strlen(head)) == 0 ? IMPORT_OTHER
           : table.columns[1] != UTIL_NO_COLUMN                    ? IMPORT_TASKS_TABLE
           : table.columns[2] != UTIL_NO_COLUMN                    ? IMPORT_STAGES_TABLE
                                                                   : IMPORT_OTHER;
}

static const char *next_line(const char *text)
{
    text += strcspn(text, "\n");
    return text + (*text == '\n' ? 1 : 0);
}

// The cells of the first line, with the separator that gives the most.
static uint32_t count_cells(const char *text)
{
    char cell[UTIL_CELL_SIZE];
    bool is_truncated;
    uint32_t most = 0;

    for (const char *separator = UTIL_CSV_SEPARATORS; *separator != '\0'; separator++) {
        struct util_csv_row row = {.text = text, .size = strlen(text), .separator = *separator};
        uint32_t n = 0;

        while (util_csv_next(&row, cell, sizeof cell, &is_truncated)) {
            n++;
        }
        most = n > most ? n : most;
    }
    return most;
}

// Whether two rows have equally many cells, and the first is no option or line of a log.
static bool starts_with_rows(const char *text)
{
    uint32_t n = count_cells(text);

    return n >= 3 && n == count_cells(next_line(text)) &&
           strcspn(text, ":=#{[") >= strcspn(text, "\n");
}

// Reports a header that has some of the known columns, of which the one at `first` is the first.
static bool complain_of_header(const char *path, const char *head, uint32_t first,
                               struct util_text *errors)
{
    struct util_input_table table = {.names = known_columns + first,
                                     .n_names = KNOWN_COLUMNS - first};
    const bool is_found = util_table_read_header(&table, head, strlen(head)) != 0;
    const bool has_parents = table.columns[table.n_names - 1] != UTIL_NO_COLUMN;
    const char *missing = first > 0 ? known_columns[0] : NULL;
    uint32_t found = 0;

    for (uint32_t i = 0; is_found && i + 1 < table.n_names; i++) {
        found += table.columns[i] != UTIL_NO_COLUMN ? 1 : 0;
        missing = missing == NULL && table.columns[i] == UTIL_NO_COLUMN ? table.names[i] : missing;
    }
    if (table.row.text == NULL || table.row.text[0] == '#' ||
        (is_found && (table.n_columns < 2 || (found < 2 && !has_parents)))) {
        return false;
    }
    const struct import_place place = {path, table.line, 1};

    if (!is_found) {
        import_complain(errors, &place, "the table %s", table.problem);
    } else if (missing != NULL) {
        import_complain(errors, &place,
                        "the table has no column '%s'; add it, or correct its name in the header",
                        missing);
    }
    return true;
}

bool import_table_complain(const char *path, const char *head, struct util_text *errors)
{
    for (uint32_t first = 0; first < KNOWN_COLUMNS; first++) {
        if (complain_of_header(path, head, first, errors)) {
            return true;
        }
    }
    const uint64_t line = starts_with_rows(head) ? 1 : starts_with_rows(next_line(head)) ? 2 : 0;

    if (line > 0) {
        import_complain(errors, &(struct import_place){path, line, 1},
                        "this table has no header with the columns stage, index, launch_ms and "
                        "finish_ms; `recoup import --help` lists the supported formats");
    }
    return line > 0;
}

// --- rows ----------------------------------------------------------------------------------------

// Opens the table and reads its header, which must have the `needed` columns.
static bool open_table(struct table *t, const uint32_t *needed, size_t n_needed)
{
    size_t size = 0;
    const char *head = util_input_open(&t->input, t->path)
                           ? util_input_peek(&t->input, UTIL_TABLE_HEAD_BYTES, &size)
                           : "";
    const size_t used = util_table_read_header(&t->rows, head, size);
    const struct import_place place = {t->path, t->rows.line, 1};

    if (used == 0 && t->input.problem != NULL) {
        import_complain_input(t->errors, t->path, &t->input);
    } else if (used == 0) {
        import_complain(t->errors, &place, "the table %s", t->rows.problem);
    }
    for (size_t i = 0; used > 0 && i < n_needed; i++) {
        if (t->rows.columns[needed[i]] == UTIL_NO_COLUMN) {
            import_complain(t->errors, &place, "the table has no column '%s'",
                            t->rows.names[needed[i]]);
            return false;
        }
    }
    util_input_skip(&t->input, used);
    return used > 0;
}

// Skips empty rows. Returns false at the end, or after a message with `*good` false.
static bool read_row(struct table *t, bool *good)
{
    enum util_row row = UTIL_ROW_EMPTY;
    const char *problem = "";

    for (size_t wanted = 1; row != UTIL_ROW_READ && problem[0] == '\0';) {
        size_t size;
        size_t used = 0;
        const char *text = util_input_peek(&t->input, wanted, &size);

        if (size < wanted && t->input.problem != NULL) {
            import_complain_input(t->errors, t->path, &t->input);
            return *good = false;
        }
        if (size == 0 && !t->input.torn) {
            return false;
        }
        row = util_table_read_row(&t->rows, text, size, size < wanted, &used);
        problem = size < wanted && t->input.torn ? "the compressed data ends early"
                  : row == UTIL_ROW_WRONG        ? t->rows.problem
                  : row == UTIL_ROW_PARTIAL && size > LIMIT_MIB(LIMIT_LINE_MIB)
                      ? "a row is longer than " LIMIT_TEXT(LIMIT_LINE_MIB) " MiB"
                      : "";
        wanted = row == UTIL_ROW_PARTIAL ? 2 * size : 1;
        util_input_skip(&t->input, used);
    }
    if (problem[0] != '\0') {
        const struct import_place place = {t->path, t->rows.line, t->rows.problem_offset + 1};

        import_complain(t->errors, &place, "%s", problem);
    }
    return *good = problem[0] == '\0';
}

static bool is_filled(const struct table *t, uint32_t column)
{
    return cell_of(t, column)[0] != '\0' ||
           complain(t, column, "is empty; fill it in or delete the row");
}

// Reads a number from `least` to `most`, and rounds it. An empty cell is 0. Exponents are refused,
// because a spreadsheet that writes 1.79E+12 has dropped the digits that matter.
static bool number(const struct table *t, uint32_t column, int64_t least, int64_t most,
                   int64_t *value)
{
    bool is_negative = cell_of(t, column)[0] == '-';
    const char *cell = cell_of(t, column) + (is_negative ? 1 : 0);
    char digits[UTIL_CELL_SIZE];
    char what[128];
    char *end;

    *value = 0;
    if (cell_of(t, column)[0] == '\0') {
        return true;
    }
    if (util_csv_is_ambiguous(cell, t->rows.separator, '\0')) {
        return complain(t, column, "is ambiguous; save it without thousands separators");
    }
    memcpy(digits, cell, strlen(cell) + 1);
    util_csv_normalize_number(digits, util_csv_decimal_mark(cell));
    errno = 0;
    *value = strtoll(digits, &end, 10);
    bool is_number = errno == 0 && end != digits && *value >= 0;
    if (is_number && *end == '.') {
        *value += end[1] >= '5' && *value < INT64_MAX ? 1 : 0;
        end += 1 + strspn(end + 1, "0123456789");
    }
    *value = is_number && is_negative ? -*value : *value;
    if (is_number && *end == '\0' && *value >= least && *value <= most) {
        return true;
    }
    (void)snprintf(what, sizeof what,
                   "must be a whole number from %" PRId64 " to %" PRId64 ", with all its digits",
                   least, most);
    return complain(t, column, what);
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
        (void)snprintf(named->name, IMPORT_NAME_SIZE, "%.*s", (int)IMPORT_NAME_SIZE - 1, key);
    } else if (digits > 0 && digits < 20 && key[digits] == '\0') {
        (void)snprintf(named->name, IMPORT_NAME_SIZE, "stage-%.19s", key);
    } else {
        (void)snprintf(named->name, IMPORT_NAME_SIZE, "part");
    }
}

enum task_column { STAGE, INDEX, ATTEMPT, EXECUTOR, LAUNCH, FINISH, WRITTEN, INPUT, TASK_COLUMNS };

// Times may count from anywhere, also from before the first task.
#define MS_MAX (INT64_MAX / 4000000)

static bool read_task(struct import_job *job, const struct table *t)
{
    struct import_task task = {.worker = import_job_worker(job, cell_of(t, EXECUTOR))};
    int64_t index = 0;
    int64_t attempt = 0;
    int64_t launch_ms = 0;
    int64_t finish_ms = 0;
    int64_t input = 0;

    if (!is_filled(t, STAGE) || !is_filled(t, INDEX) || !is_filled(t, LAUNCH) ||
        !is_filled(t, FINISH) || !number(t, INDEX, 0, IMPORT_TASKS_MAX - 1, &index) ||
        !number(t, ATTEMPT, 0, INT32_MAX, &attempt) ||
        !number(t, LAUNCH, -MS_MAX, MS_MAX, &launch_ms) ||
        !number(t, FINISH, launch_ms, MS_MAX, &finish_ms) ||
        !number(t, WRITTEN, 0, INT64_MAX, &task.output_bytes) ||
        !number(t, INPUT, 0, INT64_MAX, &input)) {
        return false;
    }
    task.stage = import_job_stage(job, cell_of(t, STAGE));
    if (task.stage == UINT32_MAX) {
        return false;
    }
    name_stage(job, task.stage, cell_of(t, STAGE));
    task.index = (uint32_t)index;
    task.repeated = attempt > 0;
    task.start_ns = launch_ms * 1000000;
    task.duration_ns = (finish_ms - launch_ms) * 1000000;
    job->stages[task.stage].reads_files = job->stages[task.stage].reads_files || input > 0;
    import_job_add_task(job, &task);
    return !job->failed;
}

static bool read_tasks(struct import_job *job, const char *path, struct util_text *errors)
{
    static const char *const columns[TASK_COLUMNS] = {"stage",
                                                      "index",
                                                      "attempt",
                                                      "executor",
                                                      "launch_ms",
                                                      "finish_ms",
                                                      "shuffle_write_bytes",
                                                      "input_bytes"};
    static const uint32_t needed[] = {STAGE, INDEX, LAUNCH, FINISH};
    struct table t = {
        .path = path, .rows = {.names = columns, .n_names = TASK_COLUMNS}, .errors = errors};
    bool good = open_table(&t, needed, sizeof needed / sizeof needed[0]);

    while (good && read_row(&t, &good)) {
        good = read_task(job, &t);
    }
    job->splits_known = t.rows.columns[INPUT] != UTIL_NO_COLUMN;
    util_input_close(&t.input);
    return good;
}

enum stage_column { ID, TASKS, PARENTS, SUBMIT, COMPLETE, STAGE_COLUMNS };

static bool read_parents(struct import_job *job, const struct table *t, uint32_t stage)
{
    const char *at = cell_of(t, PARENTS) + strspn(cell_of(t, PARENTS), " ");
    uint32_t only = *at == '\0' ? UINT32_MAX : import_job_find_stage(job, cell_of(t, PARENTS));
    bool good = true;

    if (only != UINT32_MAX && only != stage) { // whose name may have blanks
        import_job_add_edge(job, only, stage, false);
        return true;
    }
    while (*at != '\0' && good) {
        size_t size = strcspn(at, " ");
        char *key = util_strndup(at, size);
        uint32_t from = import_job_find_stage(job, key);

        good = from != UINT32_MAX && from != stage;
        if (good) {
            import_job_add_edge(job, from, stage, false);
        } else {
            (void)complain(t, PARENTS,
                           "must list stages from the table of tasks, separated by "
                           "spaces");
        }
        free(key);
        at += size + strspn(at + size, " ");
    }
    return good;
}

static bool read_stage(struct import_job *job, const struct table *t)
{
    uint32_t stage = import_job_find_stage(job, cell_of(t, ID));
    int64_t tasks = 0;
    int64_t submit_ms = 0;
    int64_t complete_ms = 0;

    if (!is_filled(t, ID)) {
        return false;
    }
    if (stage == UINT32_MAX || !job->stages[stage].is_unlisted) {
        return complain(t, ID, "must be a stage from the table of tasks, and appear only once");
    }
    job->stages[stage].is_unlisted = false;
    if (!number(t, TASKS, 0, IMPORT_TASKS_MAX, &tasks) ||
        !number(t, SUBMIT, -MS_MAX, MS_MAX, &submit_ms) ||
        !number(t, COMPLETE, submit_ms, MS_MAX, &complete_ms)) {
        return false;
    }
    job->stages[stage].parallelism = (uint32_t)tasks;
    if (cell_of(t, SUBMIT)[0] != '\0' && cell_of(t, COMPLETE)[0] != '\0') {
        job->stages[stage].start_ns = submit_ms * 1000000;
        job->stages[stage].end_ns = complete_ms * 1000000;
    }
    return read_parents(job, t, stage);
}

static bool read_stages(struct import_job *job, const char *path, struct util_text *errors)
{
    static const char *const columns[STAGE_COLUMNS] = {"stage", "tasks", "parents", "submit_ms",
                                                       "complete_ms"};
    static const uint32_t needed[] = {ID, PARENTS};
    struct table t = {
        .path = path, .rows = {.names = columns, .n_names = STAGE_COLUMNS}, .errors = errors};
    bool good = open_table(&t, needed, sizeof needed / sizeof needed[0]);

    for (uint32_t i = 0; i < job->n_stages; i++) {
        job->stages[i].is_unlisted = true;
    }
    while (good && read_row(&t, &good)) {
        good = read_stage(job, &t);
    }
    util_input_close(&t.input);
    return good;
}

bool import_read_tables(struct import_job *job, const char *tasks, const char *stages,
                        struct util_text *errors)
{
    job->edges_known = stages != NULL;
    job->driven = true;
    return read_tasks(job, tasks, errors) && (stages == NULL || read_stages(job, stages, errors)) &&
           !job->failed;
}
