// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "importers/folder.h"

#include <fnmatch.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "importers/import.h"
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
    struct results_text whole = {0};

    for (const char *at = folder; *at != '\0'; at++) {
        results_text_add(&whole, strchr("*?[\\", *at) != NULL ? "\\" : "");
        results_text_char(&whole, *at);
    }
    results_text_add(&whole, pattern);
    memset(found, 0, sizeof *found);
    int error =
        folder[0] != '\0' ? glob(results_text_string(&whole), 0, NULL, found) : GLOB_NOMATCH;
    if (error == GLOB_NOSPACE) {
        util_out_of_memory();
    }
    results_text_release(&whole);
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

static bool is_part(const char *path)
{
    return is_numbered(path) || is_dated(path) || matches(path, "eventlog");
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

bool import_parts_find(struct import_parts *parts, const char *folder)
{
    bool has_others = false;

    memset(parts, 0, sizeof *parts);
    if (!import_glob(folder, "/*", &parts->files)) {
        return false;
    }
    parts->paths = (const char **)util_calloc(parts->files.gl_pathc, sizeof *parts->paths);
    for (size_t i = 0; parts->paths != NULL && i < parts->files.gl_pathc; i++) {
        const char *path = parts->files.gl_pathv[i];

        if (is_marker(path)) {
            continue;
        }
        if (!is_part(path) || util_is_folder(path)) {
            // An earlier import may have written its results here.
            has_others = has_others || !(matches(path, "*.yaml") || matches(path, "event*.csv"));
        } else if (parts->count > 0 && !is_same_application(parts->paths[0], path)) {
            return false;
        } else {
            parts->paths[parts->count++] = path;
        }
    }
    if (parts->count == 0 || (has_others && strstr(folder, "eventlog_v2_") == NULL)) {
        return false;
    }
    util_sort((void *)parts->paths, parts->count, sizeof *parts->paths, is_before, NULL);
    select_parts(parts);
    return true;
}

void import_parts_release(struct import_parts *parts)
{
    free((void *)parts->paths);
    globfree(&parts->files);
}

// Descends while a folder has one entry. Returns whether that ends at a job's archive.
static bool find_only_archive(const char *folder, struct results_text *path)
{
    bool is_only = true;

    results_text_add(path, folder);
    for (uint32_t i = 0; is_only && i < ARCHIVE_DEPTH && util_is_folder(results_text_string(path));
         i++) {
        glob_t found;
        size_t n = 0;

        is_only = import_glob(results_text_string(path), "/*", &found);
        results_text_clear(path);
        for (size_t k = 0; is_only && k < found.gl_pathc; k++) {
            if (!matches(found.gl_pathv[k], "application-summary")) {
                results_text_add(path, found.gl_pathv[k]);
                is_only = ++n == 1;
            }
        }
        globfree(&found);
    }
    const char *file = results_text_string(path);
    return is_only && fnmatch("*/jobs/*", file, 0) == 0 && !util_is_folder(file) &&
           strspn(util_base_name(file), "0123456789abcdef") == 32;
}

// Whether the file is one of several that make up the event log in its folder.
static bool find_log_folder(const char *file, struct results_text *folder)
{
    struct import_parts parts;

    results_text_bytes(folder, file, (size_t)(util_base_name(file) - file));
    results_text_add(folder, ".");
    char *real = realpath(results_text_string(folder), NULL);
    bool found = import_parts_find(&parts, real != NULL ? real : "") &&
                 (parts.count > 1 || is_numbered(parts.paths[0]));

    results_text_clear(folder);
    results_text_add(folder, found ? real : "");
    import_parts_release(&parts);
    free(real);
    return found;
}

const char *import_resolve(const char *path, struct results_text *room)
{
    struct stat status;
    bool found = stat(path, &status) == 0 &&
                 (S_ISDIR(status.st_mode) ? find_only_archive(path, room)
                                          : (is_part(path) || matches(path, "appstatus_*")) &&
                                                find_log_folder(path, room));

    return found ? results_text_string(room) : path;
}

bool results_import_is_job_folder(const char *path)
{
    struct results_text room = {0};
    struct import_parts parts;
    bool is_job =
        import_parts_find(&parts, path) || (util_is_folder(path) && find_only_archive(path, &room));

    import_parts_release(&parts);
    results_text_release(&room);
    return is_job;
}
