// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tables in CSV: one with a row per task, and an optional one with a row per stage.
#define _XOPEN_SOURCE 700
#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "importers/read.h"
#include "scenarios/loader/loader.h"
#include "util/allocate.h"
#include "util/input/csv.h"
#include "util/input/limits.h"

#define COLUMNS_MAX 8u // that are read
#define CELL_SIZE 1024u

struct table {
    const char *path;
    struct util_input input;
    const char *const *columns; // that are read
    uint32_t n_columns;
    uint32_t places[COLUMNS_MAX];       // of each in a row; UINT32_MAX: the table has none
    char cells[COLUMNS_MAX][CELL_SIZE]; // of the row last read; "" where there is none
    size_t starts[COLUMNS_MAX];         // bytes before each of them in its row
    uint32_t n_cells;                   // of the first row
    struct results_text row;
    uint64_t line; // on which the row begins
    char separator;
    struct results_text *errors;
};

static bool complain(const struct table *t, uint32_t column, const char *what)
{
    struct import_place place = {t->path, t->line, t->starts[column] + 1};

    import_complain(t->errors, &place, "%s %s", t->columns[column], what);
    return false;
}

// The separator with which a header has this column; '\0' if there is none.
static char find_separator(const char *header, const char *column)
{
    char cell[CELL_SIZE];
    bool is_truncated;

    for (const char *separator = UTIL_CSV_SEPARATORS; *separator != '\0'; separator++) {
        struct util_csv_row row = {
            .text = header, .size = strcspn(header, "\r\n"), .separator = *separator};

        while (util_csv_next(&row, cell, sizeof cell, &is_truncated)) {
            if (util_csv_same_name(cell, column)) {
                return *separator;
            }
        }
    }
    return '\0';
}

// The size of what precedes a header: empty rows, and Excel's "sep=;".
static size_t preamble_size(const char *text)
{
    size_t size = strncmp(text, "sep=", 4) == 0 ? 4 : 0;

    return size + strspn(text + size, " \r\n" UTIL_CSV_SEPARATORS);
}

enum import_kind import_table_kind(const char *head)
{
    head += preamble_size(head);
    return find_separator(head, "stage") == '\0'       ? IMPORT_OTHER
           : find_separator(head, "launch_ms") != '\0' ? IMPORT_TASKS_TABLE
           : find_separator(head, "parents") != '\0'   ? IMPORT_STAGES_TABLE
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
    char cell[CELL_SIZE];
    bool is_truncated;
    uint32_t most = 0;

    for (const char *separator = UTIL_CSV_SEPARATORS; *separator != '\0'; separator++) {
        struct util_csv_row row = {
            .text = text, .size = strcspn(text, "\r\n"), .separator = *separator};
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

bool import_table_complain(const char *path, const char *head, struct results_text *errors)
{
    static const char *const needed[] = {"stage", "index", "launch_ms", "finish_ms"};
    struct import_place place = {path, 1, 1};
    uint64_t first_row = 0;

    for (const char *at = head; *at != '\0'; at = next_line(at), place.line++) {
        bool has_parents = find_separator(at, "parents") != '\0';
        const char *missing = NULL;
        uint32_t found = has_parents ? 2 : 0;

        for (size_t i = 0; i < (has_parents ? 1 : sizeof needed / sizeof needed[0]); i++) {
            bool has = find_separator(at, needed[i]) != '\0';

            found += has ? 1 : 0;
            missing = missing == NULL && !has ? needed[i] : missing;
        }
        if (found >= 2 && count_cells(at) >= 2 && at[0] != '#') {
            if (missing != NULL) {
                import_complain(errors, &place,
                                "the table has no column '%s'; add it, or correct "
                                "its name in the header",
                                missing);
            } else {
                import_complain(errors, &place,
                                "the header must be the first row; delete the rows above it");
            }
            return true;
        }
        first_row =
            first_row == 0 && place.line <= 2 && starts_with_rows(at) ? place.line : first_row;
    }
    if (first_row > 0) {
        import_complain(errors, &(struct import_place){path, first_row, 1},
                        "this table has no header with the columns stage, index, launch_ms and "
                        "finish_ms; `recoup import --help` lists the supported formats");
    }
    return first_row > 0;
}

// Reads the lines of one row. Returns false at the end, or after a message with `*good` false.
static bool read_text(struct table *t, bool *good)
{
    bool in_quotes = false;
    char *line;
    size_t size;

    results_text_clear(&t->row);
    t->line = t->input.line + 1;
    while (t->row.size <= LIMIT_MIB(LIMIT_LINE_MIB) && util_input_line(&t->input, &line, &size)) {
        results_text_bytes(&t->row, line, size > 0 && line[size - 1] == '\r' ? size - 1 : size);
        in_quotes = util_csv_ends_in_quotes(line, size, in_quotes);
        if (!in_quotes || !*good) {
            return *good;
        }
        results_text_char(&t->row, '\n');
    }
    if (t->input.problem != NULL) {
        import_complain_input(t->errors, t->path, &t->input);
    } else if (in_quotes || t->input.torn) {
        import_complain(t->errors, &(struct import_place){t->path, t->line, 1}, "%s",
                        in_quotes ? "a quote in this row is not closed"
                                  : "the compressed data ends early");
    }
    *good = t->input.problem == NULL && !in_quotes && !t->input.torn;
    return false;
}

static struct util_csv_row cells_of(struct table *t)
{
    return (struct util_csv_row){
        .text = results_text_string(&t->row), .size = t->row.size, .separator = t->separator};
}

static bool read_head(struct table *t)
{
    char cell[CELL_SIZE];
    bool is_truncated;
    bool good = true;

    memset(t->places, 0xff, sizeof t->places);
    do {
        if (!read_text(t, &good)) {
            if (good) {
                import_complain(t->errors, &(struct import_place){t->path, 0, 0},
                                "the table is empty");
            }
            return false;
        }
    } while (preamble_size(results_text_string(&t->row)) == t->row.size);
    t->separator = find_separator(results_text_string(&t->row), "stage");
    for (struct util_csv_row row = cells_of(t);
         util_csv_next(&row, cell, sizeof cell, &is_truncated); t->n_cells++) {
        for (uint32_t c = 0; c < t->n_columns; c++) {
            t->places[c] = util_csv_same_name(cell, t->columns[c]) ? t->n_cells : t->places[c];
        }
    }
    return true;
}

// Skips empty rows. Returns false at the end, or after a message with `*good` false.
static bool read_row(struct table *t, bool *good)
{
    char cell[CELL_SIZE];
    bool is_truncated;
    bool is_empty = true;
    uint32_t n = 0;

    while (is_empty && read_text(t, good)) {
        struct util_csv_row row = cells_of(t);

        for (n = 0; util_csv_next(&row, cell, sizeof cell, &is_truncated); n++) {
            is_empty = is_empty && cell[0] == '\0';
            for (uint32_t c = 0; c < t->n_columns; c++) {
                if (t->places[c] == n) {
                    memcpy(t->cells[c], cell, strlen(cell) + 1);
                    t->starts[c] = row.from;
                    *good = *good && (!is_truncated || complain(t, c, "is over 1,023 bytes long"));
                }
            }
        }
    }
    if (!is_empty && n != t->n_cells) {
        import_complain(t->errors, &(struct import_place){t->path, t->line, 1},
                        "this row has %u cells, but the header has %u", n, t->n_cells);
        *good = false;
    }
    return *good && !is_empty;
}

static bool is_filled(const struct table *t, uint32_t column)
{
    return t->cells[column][0] != '\0' ||
           complain(t, column, "is empty; fill it in or delete the row");
}

// Reads a number from `least` to `most`, and rounds it. An empty cell is 0. Exponents are refused,
// because a spreadsheet that writes 1.79E+12 has dropped the digits that matter.
static bool number(const struct table *t, uint32_t column, int64_t least, int64_t most,
                   int64_t *value)
{
    bool is_negative = t->cells[column][0] == '-';
    const char *cell = t->cells[column] + (is_negative ? 1 : 0);
    char digits[CELL_SIZE];
    char what[128];
    char *end;

    *value = 0;
    if (t->cells[column][0] == '\0') {
        return true;
    }
    if (util_csv_is_ambiguous(cell, t->separator, '\0')) {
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
    struct import_task task = {.worker = import_job_worker(job, t->cells[EXECUTOR])};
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
        import_complain_input(errors, path, &t.input);
    }
    good = good && read_head(&t) && has_columns(&t, needed, 4);
    while (good && read_row(&t, &good)) {
        good = read_task(job, &t);
    }
    job->splits_known = t.places[INPUT] != UINT32_MAX;
    results_text_release(&t.row);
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
        char *key = util_strndup(at, size);
        uint32_t from = import_job_find_stage(job, key);

        good = from != UINT32_MAX && from != stage;
        if (good) {
            import_job_add_edge(job, from, stage, false);
        } else {
            (void)complain(t, PARENTS, "must list stages from the table of tasks, separated by "
                                       "spaces");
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
        import_complain_input(errors, path, &t.input);
    }
    for (uint32_t i = 0; i < job->n_stages; i++) {
        job->stages[i].is_unlisted = true;
    }
    good = good && read_head(&t) && has_columns(&t, needed, 2);
    while (good && read_row(&t, &good)) {
        good = read_stage(job, &t);
    }
    results_text_release(&t.row);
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
