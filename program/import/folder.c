// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "import/folder.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "import/import.h"
#include "import/read.h"
#include "util/allocate.h"
#include "util/names.h"
#include "util/sort.h"

#define ARCHIVE_DEPTH 5u // CLUSTER/applications/ID/jobs/ID

static bool matches(const char *path, const char *pattern)
{
    return fnmatch(pattern, util_base_name(path), 0) == 0;
}

bool import_glob(const char *folder, const char *pattern, glob_t *found)
{
    struct util_text whole = {0};

    for (const char *at = folder; *at != '\0'; at++) {
        util_text_add(&whole, strchr("*?[\\", *at) != NULL ? "\\" : "");
        util_text_char(&whole, *at);
    }
    util_text_add(&whole, pattern);
    memset(found, 0, sizeof *found);
    int error = folder[0] != '\0' ? glob(util_text_string(&whole), 0, NULL, found) : GLOB_NOMATCH;
    if (error == GLOB_NOSPACE) {
        util_out_of_memory();
    }
    util_text_release(&whole);
    return error == 0;
}

static bool is_numbered(const char *path)
{
    return matches(path, "events_[0-9]*_*");
}

// Databricks writes to "eventlog" and renames it to "eventlog-2026-12-18--13-00.gz".
static bool is_dated(const char *path)
{
    return matches(path, "eventlog-[0-9][0-9][0-9][0-9]-[0-9][0-9]-[0-9][0-9]--[0-9]*");
}

// An earlier import may have written its results beside the parts, and named them after one.
static bool is_import_result(const char *path)
{
    return matches(path, "*.yaml") || matches(path, "event*.csv");
}

static bool is_part(const char *path)
{
    return (is_numbered(path) || is_dated(path) || matches(path, "eventlog")) &&
           !is_import_result(path) && !matches(path, "*.crc") && !util_is_folder(path);
}

// Files that Spark and download tools leave beside the parts.
static bool is_marker(const char *path)
{
    return matches(path, "appstatus_*") || matches(path, "*.crc") || matches(path, "_*");
}

static uint64_t number_of(const char *path)
{
    return is_numbered(path) ? strtoull(util_base_name(path) + strlen("events_"), NULL, 10)
           : is_dated(path)  ? 0
                             : UINT64_MAX;
}

static bool is_before(const void *left, const void *right, const void *context)
{
    const char *a = *(const char *const *)left;
    const char *b = *(const char *const *)right;

    (void)context;
    return number_of(a) != number_of(b) ? number_of(a) < number_of(b) : strcmp(a, b) < 0;
}

static bool is_same_application(const char *a, const char *b)
{
    if (!is_numbered(a) || !is_numbered(b)) {
        return is_numbered(a) == is_numbered(b);
    }
    a = strchr(util_base_name(a) + strlen("events_"), '_');
    b = strchr(util_base_name(b) + strlen("events_"), '_');
    return strcspn(a, ".") == strcspn(b, ".") && strncmp(a, b, strcspn(a, ".")) == 0;
}

// A compacted part replaces those up to its number. Of a part and its unpacked copy, one is read.
static void select_parts(struct import_parts *parts)
{
    size_t n = 0;

    for (size_t i = 0; i < parts->count; i++) {
        const char *path = parts->paths[i];
        uint64_t previous = n > 0 ? number_of(parts->paths[n - 1]) : 0;

        if (matches(path, "*.compact")) {
            parts->is_partial = true;
            n = 0;
        } else if (n > 0 && (is_numbered(path) ? number_of(path) == previous
                                               : strncmp(path, parts->paths[n - 1],
                                                         strlen(parts->paths[n - 1])) == 0)) {
            continue;
        } else if (is_numbered(path) && number_of(path) > previous + 1) {
            parts->is_partial = true;
        }
        parts->paths[n++] = path;
    }
    parts->count = n;
}

// Lists the parts of the log that has `member`. If that is NULL, the folder must have only one log.
static bool list_parts(struct import_parts *parts, const char *folder, const char *member)
{
    if (!import_glob(folder, "/*", &parts->files)) {
        return false;
    }
    parts->paths = (const char **)util_calloc(parts->files.gl_pathc, sizeof *parts->paths);
    for (size_t i = 0; i < parts->files.gl_pathc; i++) {
        const char *path = parts->files.gl_pathv[i];
        const char *first = parts->count > 0 ? parts->paths[0] : path;

        if (!is_part(path)) {
            parts->has_other_files |= !is_marker(path) && !is_import_result(path);
        } else if (is_same_application(member != NULL ? member : first, path)) {
            parts->paths[parts->count++] = path;
        } else if (member == NULL) {
            return false;
        }
    }
    if (parts->count == 0) {
        return false;
    }
    util_sort((void *)parts->paths, parts->count, sizeof *parts->paths, is_before, NULL);
    select_parts(parts);
    parts->needs_end = !matches(parts->paths[parts->count - 1], "eventlog");
    return true;
}

// Reading a pipe could block, so only regular files are opened.
static bool may_be_job(const char *path)
{
    struct stat status;

    return stat(path, &status) != 0 || !S_ISREG(status.st_mode) || matches(path, "*.y*ml") ||
           import_begins_as_record(path) || import_what(path) != NULL;
}

bool import_parts_find(struct import_parts *parts, const char *folder)
{
    memset(parts, 0, sizeof *parts);
    if (!list_parts(parts, folder, NULL)) {
        return false;
    }
    // Spark gives that name only to the folder of one log.
    parts->has_other_files &= strstr(folder, "eventlog_v2_") == NULL;
    for (size_t i = 0; parts->has_other_files && i < parts->files.gl_pathc; i++) {
        const char *path = parts->files.gl_pathv[i];

        if (!is_part(path) && !is_marker(path) && may_be_job(path)) {
            return false;
        }
    }
    return true;
}

// The absolute path of a file's folder, or "". The caller frees it.
static char *folder_of(const char *file)
{
    char *folder = util_format("%.*s.", (int)(util_base_name(file) - file), file);
    char *real = realpath(folder, NULL);

    free(folder);
    return real != NULL ? real : util_strdup("");
}

bool import_parts_find_beside(struct import_parts *parts, const char *file)
{
    char *folder = folder_of(file);

    memset(parts, 0, sizeof *parts);
    bool found = is_part(file) && list_parts(parts, folder, file);
    free(folder);
    return found;
}

bool import_is_later_part(const char *file)
{
    struct import_parts parts;
    bool is_later = import_parts_find_beside(&parts, file) &&
                    strcmp(util_base_name(file), util_base_name(parts.paths[0])) != 0;

    import_parts_release(&parts);
    return is_later;
}

void import_parts_release(struct import_parts *parts)
{
    free((void *)parts->paths);
    globfree(&parts->files);
}

// Descends while a folder has one entry. Returns whether that ends at a job's archive.
static bool find_only_archive(const char *folder, struct util_text *path)
{
    bool is_only = true;

    util_text_add(path, folder);
    for (uint32_t i = 0; is_only && i < ARCHIVE_DEPTH && util_is_folder(util_text_string(path));
         i++) {
        glob_t found;
        size_t n = 0;

        is_only = import_glob(util_text_string(path), "/*", &found);
        util_text_clear(path);
        for (size_t k = 0; is_only && k < found.gl_pathc; k++) {
            if (!matches(found.gl_pathv[k], "application-summary")) {
                util_text_add(path, found.gl_pathv[k]);
                is_only = ++n == 1;
            }
        }
        globfree(&found);
    }
    const char *file = util_text_string(path);
    return is_only && fnmatch("*/jobs/*", file, 0) == 0 && !util_is_folder(file) &&
           strspn(util_base_name(file), "0123456789abcdef") == 32;
}

// Whether the file is one of several that make up an event log, and if so the path of that log.
static bool find_log(const char *file, struct util_text *log)
{
    struct import_parts all, own;
    char *folder = folder_of(file);
    bool is_whole_folder = import_parts_find(&all, folder) &&
                           (all.count > 1 || (is_numbered(all.paths[0]) && !all.has_other_files));
    bool has_siblings = import_parts_find_beside(&own, file) && own.count > 1;

    if (is_whole_folder || has_siblings) {
        util_text_add(log, is_whole_folder ? folder : own.paths[0]);
    }
    import_parts_release(&all);
    import_parts_release(&own);
    free(folder);
    return is_whole_folder || has_siblings;
}

const char *import_resolve(const char *path, struct util_text *room)
{
    struct stat status;
    bool found = stat(path, &status) == 0 &&
                 (S_ISDIR(status.st_mode)
                      ? find_only_archive(path, room)
                      : (is_part(path) || matches(path, "appstatus_*")) && find_log(path, room));

    return found ? util_text_string(room) : path;
}

bool import_is_job_folder(const char *path)
{
    struct util_text room = {0};
    struct import_parts parts;
    bool is_job =
        import_parts_find(&parts, path) || (util_is_folder(path) && find_only_archive(path, &room));

    import_parts_release(&parts);
    util_text_release(&room);
    return is_job;
}
