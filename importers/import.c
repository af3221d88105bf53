// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which files make a job, and what becomes of it.
#define _XOPEN_SOURCE 700
#include "importers/import.h"

#include <errno.h>
#include <glob.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "importers/config_path.h"
#include "importers/read.h"
#include "importers/report.h"
#include "importers/write.h"
#include "util/replace_file.h"

// A file that is part of a job: an answer of the REST API, or a table.
struct part {
    const char *path;
    enum import_kind kind;
    json_t *document; // NULL: a table
    bool used;
};

struct importing {
    const struct results_import_request *request;
    struct results_text *page, *errors;
    struct part *parts;
    uint32_t n_parts;
    struct results_text config_file; // as the scenarios name it
    bool is_brief; // one line per job
    enum results_imported outcome;
};

static void worsen(struct importing *m, enum results_imported outcome)
{
    m->outcome = outcome > m->outcome ? outcome : m->outcome;
}

static void complain(struct importing *m, const char *path, const char *text)
{
    import_complain(m->errors, &(struct import_place){path, 0, 0}, "%s", text);
    worsen(m, RESULTS_IMPORT_INVALID);
}

// --- writing -------------------------------------------------------------------------------------

// What stands in the file already is this text.
static bool holds(const char *path, const struct results_text *text)
{
    struct util_input input;
    size_t size = 0;
    bool same = util_input_open(&input, path) && input.codec == NULL;

    if (same) {
        const char *there = util_input_peek(&input, text->size + 1, &size);

        same = size == text->size && memcmp(there, text->data, size) == 0;
    }
    util_input_close(&input);
    return same;
}

static bool write_file(struct importing *m, const char *path, const struct results_text *text)
{
    struct stat status;
    int error;

    if (stat(path, &status) == 0 && S_ISREG(status.st_mode) && status.st_size > 0) {
        if (holds(path, text)) {
            return true;
        }
        complain(m, path, "is there already, with something else in it; name another folder with "
                          "-o, or move it away");
        return false;
    }
    error = results_replace_file(path, text, m->request->unique);
    if (error != 0) {
        import_complain(m->errors, &(struct import_place){path, 0, 0}, "cannot be written: %s",
                        strerror(error));
        worsen(m, RESULTS_IMPORT_UNWRITTEN);
    }
    return error == 0;
}

// The size of a name without one ending that says of which kind the file is; the same where there
// is none: "etl.2026-12-18" is a whole name.
static size_t without_ending(const char *name, size_t size)
{
    static const char *const endings[] = {".gz", ".zst", ".zstd", ".json", ".csv", ".log", ".txt"};

    for (size_t i = 0; i < sizeof endings / sizeof endings[0]; i++) {
        size_t end = strlen(endings[i]);

        if (size >= end && memcmp(name + size - end, endings[i], end) == 0) {
            return size - end;
        }
    }
    return size;
}

void import_name(struct results_text *name, const char *path)
{
    const char *from = strrchr(path, '/') != NULL ? strrchr(path, '/') + 1 : path;
    size_t size = strlen(from);
    bool digits = true;

    while (without_ending(from, size) < size) {
        size = without_ending(from, size);
    }
    size = size > 6 && strncmp(from + size - 6, "_tasks", 6) == 0 ? size - 6 : size;
    size = size < 48 ? size : 48;
    digits = strspn(from, "0123456789") >= size;
    results_text_add(name, digits ? "job-" : "");
    for (size_t i = 0; i < size; i++) {
        bool legal = (from[i] >= 'a' && from[i] <= 'z') || (from[i] >= 'A' && from[i] <= 'Z') ||
                     (from[i] >= '0' && from[i] <= '9') || from[i] == '-' || from[i] == '_';

        results_text_bytes(name, legal ? &from[i] : "-", 1);
    }
}

static bool make_folder(struct importing *m)
{
    if (mkdir(m->request->folder, 0777) == 0 || errno == EEXIST) {
        return true;
    }
    import_complain(m->errors, &(struct import_place){m->request->folder, 0, 0},
                    "the folder cannot be made: %s", strerror(errno));
    worsen(m, RESULTS_IMPORT_UNWRITTEN);
    return false;
}

static void put_path(struct results_text *path, const struct importing *m, const char *name,
                     const char *ending)
{
    if (strcmp(m->request->folder, ".") != 0) {
        results_text_format(path, "%s/", m->request->folder);
    }
    results_text_format(path, "%s%s", name, ending);
}

struct outputs {
    struct results_text name, path, table_path, text, table;
};

static void outputs_release(struct outputs *o)
{
    results_text_release(&o->name);
    results_text_release(&o->path);
    results_text_release(&o->table_path);
    results_text_release(&o->text);
    results_text_release(&o->table);
}

// Writes the scenario once to try it, and once more with what the trial has shown.
static bool write_job(struct importing *m, const struct import_job *job,
                      const struct import_shape *shape, struct outputs *o,
                      struct import_report *report)
{
    const char *name = results_text_string(&o->name);
    const char *path = results_text_string(&o->path);

    import_write_table(&o->table, job, shape);
    if (!import_write_scenario(&o->text, job, shape, name, &report->simulated, report->assumed) ||
        o->table.failed || !make_folder(m) ||
        (o->table.size > 0 && !write_file(m, results_text_string(&o->table_path), &o->table))) {
        return false;
    }
    if (!import_weigh(job, shape, path, &o->text, &report->simulated, report->assumed,
                      m->errors)) {
        worsen(m, RESULTS_IMPORT_INVALID);
        return false;
    }
    results_text_clear(&o->text);
    if (!import_write_scenario(&o->text, job, shape, name, &report->simulated, report->assumed)) {
        return false;
    }
    results_text_add(&o->text, IMPORT_FAULTS); // the trial was without them
    return !o->text.failed && write_file(m, path, &o->text);
}

// What was read, as a scenario. Releases the job.
static void finish_job(struct importing *m, struct import_job *job, const char *path, bool good)
{
    struct import_shape shape = {.order = NULL};
    struct import_report report = {.job = job, .shape = &shape};
    struct outputs o = {.name = {.data = NULL}};

    job->exact = job->exact || m->request->exact;
    job->splits = m->request->splits;
    job->config_file = m->config_file.size > 0 ? results_text_string(&m->config_file) : NULL;
    good = good && import_shape_find(&shape, job, path, m->errors);
    if (good) {
        import_name(&o.name, path);
        put_path(&o.path, m, results_text_string(&o.name), ".yaml");
        put_path(&o.table_path, m, results_text_string(&o.name), ".csv");
        good = write_job(m, job, &shape, &o, &report);
    }
    if (job->failed || o.text.failed || o.path.failed || o.table_path.failed) {
        complain(m, path, job->limit != NULL ? job->limit : "out of memory");
    }
    if (good) {
        report.path = results_text_string(&o.path);
        import_report(m->page, &report, m->is_brief);
    } else {
        worsen(m, RESULTS_IMPORT_INVALID);
    }
    outputs_release(&o);
    import_shape_release(&shape);
    import_job_release(job);
}

// --- which files make a job ----------------------------------------------------------------------

static void import_archive(struct importing *m, const char *path, const json_t *archive)
{
    struct import_job job;
    json_t **documents = NULL;
    uint32_t count = 0;
    bool good;

    import_job_init(&job, IMPORT_FLINK_ARCHIVE);
    good = import_open_archive(path, archive, &documents, &count, m->errors) &&
           import_read_flink(&job, documents, count);
    for (uint32_t i = 0; i < count; i++) {
        json_decref(documents[i]);
    }
    free(documents);
    finish_job(m, &job, path, good);
}

// Whether a vertex belongs to this job; without a job all belong together.
static bool belongs(const json_t *job, const json_t *vertex)
{
    const json_t *other;
    size_t i;

    json_array_foreach(json_object_get(job, "vertices"), i, other) {
        if (strcmp(import_string(other, "id"), import_string(vertex, "id")) == 0) {
            return true;
        }
    }
    return job == NULL;
}

// The answers of one job: `lead` is that of /jobs/ID, or NULL.
static void import_answers(struct importing *m, struct part *lead, const char *path)
{
    json_t **documents = calloc((size_t)m->n_parts + 1, sizeof(json_t *));
    struct import_job job;
    uint32_t count = 0;
    bool good;

    import_job_init(&job, lead != NULL ? IMPORT_FLINK_JOB : IMPORT_FLINK_VERTEX);
    if (lead != NULL && documents != NULL) {
        documents[count++] = lead->document;
        lead->used = true;
    }
    for (uint32_t i = 0; documents != NULL && i < m->n_parts; i++) {
        struct part *part = &m->parts[i];

        if (part->kind == IMPORT_FLINK_VERTEX && !part->used &&
            belongs(lead != NULL ? lead->document : NULL, part->document)) {
            documents[count++] = part->document;
            part->used = true;
        }
    }
    good = documents != NULL && import_read_flink(&job, documents, count);
    free(documents);
    finish_job(m, &job, path, good);
}

// Whether two tables have names that differ by "stages" in the place of "tasks" alone.
static bool are_pair(const char *tasks, const char *stages)
{
    const char *at = strstr(stages, "stages");

    for (; at != NULL; at = strstr(at + 1, "stages")) {
        size_t before = (size_t)(at - stages);

        if (strncmp(tasks, stages, before) == 0 && strncmp(tasks + before, "tasks", 5) == 0 &&
            strcmp(tasks + before + 5, at + 6) == 0) {
            return true;
        }
    }
    return false;
}

static uint32_t count_parts(const struct importing *m, enum import_kind kind)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < m->n_parts; i++) {
        n += m->parts[i].kind == kind ? 1 : 0;
    }
    return n;
}

static void import_table(struct importing *m, const char *tasks)
{
    bool single = count_parts(m, IMPORT_TASKS_TABLE) == 1 &&
                  count_parts(m, IMPORT_STAGES_TABLE) == 1;
    const char *stages = NULL;
    struct import_job job;

    for (uint32_t i = 0; i < m->n_parts && stages == NULL; i++) {
        struct part *part = &m->parts[i];

        if (part->kind == IMPORT_STAGES_TABLE && (single || are_pair(tasks, part->path))) {
            stages = part->path;
            part->used = true;
        }
    }
    import_job_init(&job, IMPORT_TASKS_TABLE);
    finish_job(m, &job, tasks, import_read_tables(&job, tasks, stages, m->errors));
}

static void import_parts(struct importing *m)
{
    for (uint32_t i = 0; i < m->n_parts; i++) {
        if (m->parts[i].kind == IMPORT_FLINK_JOB) {
            import_answers(m, &m->parts[i], m->parts[i].path);
        } else if (m->parts[i].kind == IMPORT_TASKS_TABLE) {
            import_table(m, m->parts[i].path);
        }
    }
    for (uint32_t i = 0; i < m->n_parts; i++) {
        struct part *part = &m->parts[i];

        if (part->kind == IMPORT_STAGES_TABLE && !part->used) {
            complain(m, part->path, "a table of stages needs that of their tasks beside it");
        } else if (part->kind == IMPORT_FLINK_VERTEX && !part->used) {
            if (count_parts(m, IMPORT_FLINK_JOB) == 0) {
                import_answers(m, NULL, part->path);
            } else {
                complain(m, part->path, "this vertex belongs to no job among the files");
            }
        }
    }
}

static const char *family_of(enum import_kind kind)
{
    return kind == IMPORT_SPARK       ? "spark"
           : kind == IMPORT_WFCOMMONS ? "wfcommons"
           : kind == IMPORT_TASKS_TABLE || kind == IMPORT_STAGES_TABLE ? "csv"
                                                                       : "flink";
}

// Imports a file that is a whole job, and keeps one that is a part if the user named it.
static void take_file(struct importing *m, const char *path, bool is_named)
{
    json_t *document;
    enum import_kind kind = import_recognise(path, &document, m->errors);
    struct import_job job;

    if (kind <= IMPORT_OTHER) {
        worsen(m, RESULTS_IMPORT_INVALID);
        return;
    }
    if (m->request->kind != NULL && strcmp(m->request->kind, family_of(kind)) != 0) {
        import_complain(m->errors, &(struct import_place){path, 0, 0}, "this is %s, of the kind %s",
                        import_kind_text(kind), family_of(kind));
        worsen(m, RESULTS_IMPORT_INVALID);
    } else if (kind == IMPORT_FLINK_ARCHIVE) {
        import_archive(m, path, document);
    } else if (kind == IMPORT_SPARK) {
        import_job_init(&job, kind);
        finish_job(m, &job, path, import_read_spark(&job, path, m->errors));
    } else if (kind == IMPORT_WFCOMMONS) {
        import_job_init(&job, kind);
        finish_job(m, &job, path, import_read_workflow(&job, path, document, m->errors));
    } else if (!is_named) {
        complain(m, path, "this is not an archive; name the file itself to import it");
    } else {
        m->parts[m->n_parts++] = (struct part){path, kind, json_incref(document), false};
    }
    json_decref(document);
}

// Flink 2.3 stores archives as CLUSTER/applications/ID/jobs/ID. False: `path` is no directory of
// that layout, nor the one above it.
static bool find_archives(const char *path, glob_t *found)
{
    static const char *const layouts[] = {"/*/applications/*/jobs/*", "/applications/*/jobs/*",
                                          "/*/jobs/*", "/jobs/*"};

    for (size_t i = 0; path[0] != '\0' && i < sizeof layouts / sizeof layouts[0]; i++) {
        struct results_text pattern = {0};

        for (const char *at = path; *at != '\0'; at++) {
            results_text_add(&pattern, strchr("*?[\\", *at) != NULL ? "\\" : "");
            results_text_char(&pattern, *at);
        }
        results_text_add(&pattern, layouts[i]);
        int code = glob(pattern.failed ? "" : results_text_string(&pattern), 0, NULL, found);
        results_text_release(&pattern);
        if (code == 0) {
            return true;
        }
        globfree(found);
    }
    return false;
}

static void take_path(struct importing *m, const char *path)
{
    glob_t found = {0};

    if (!find_archives(path, &found)) {
        take_file(m, path, true);
        return;
    }
    m->is_brief = m->is_brief || found.gl_pathc > IMPORT_REPORT_WHOLE_MAX;
    for (size_t i = 0; i < found.gl_pathc; i++) {
        take_file(m, found.gl_pathv[i], false);
    }
    globfree(&found);
}

// Finds the path by which the scenarios refer to --config. False after a message.
static bool locate_config(struct importing *m)
{
    const char *config = m->request->config;

    if (config == NULL) {
        return true;
    }
    if (!import_config_is_valid(config, m->errors) ||
        (make_folder(m) &&
         !import_config_path(config, m->request->folder, &m->config_file, m->errors))) {
        worsen(m, RESULTS_IMPORT_INVALID);
    }
    return m->outcome == RESULTS_IMPORTED;
}

enum results_imported results_import(const struct results_import_request *request,
                                     struct results_text *page, struct results_text *errors)
{
    struct importing m = {.request = request, .page = page, .errors = errors};

    m.is_brief = request->n_files > IMPORT_REPORT_WHOLE_MAX;
    m.parts = calloc((size_t)request->n_files + 1, sizeof *m.parts);
    if (m.parts == NULL) {
        results_text_add(errors, "out of memory\n");
        return RESULTS_IMPORT_UNWRITTEN;
    }
    bool is_ready = locate_config(&m);
    for (uint32_t i = 0; is_ready && i < request->n_files; i++) {
        take_path(&m, request->files[i]);
    }
    import_parts(&m);
    for (uint32_t i = 0; i < m.n_parts; i++) {
        json_decref(m.parts[i].document);
    }
    free(m.parts);
    results_text_release(&m.config_file);
    return m.outcome;
}
