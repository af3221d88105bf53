// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "advisor/postmortem/log_files.h"

#include <dirent.h>
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "scenarios/loader/scenario.h"
#include "util/array.h"
#include "util/sort.h"

static bool complain(struct results_text *errors, const char *path, const char *text)
{
    struct scenario_message message = {.file = path, .text = text};

    results_message(errors, &message, NULL);
    return false;
}

static bool add_path(struct log_files *files, const char *folder, const char *name)
{
    struct results_text path = {0};

    results_text_format(&path, "%s%s%s", folder, folder[strlen(folder) - 1] == '/' ? "" : "/",
                        name);
    results_text_char(&path, '\0');
    if (path.failed || !UTIL_ARRAY_RESERVE(files->paths, files->capacity, files->n_paths + 1)) {
        results_text_release(&path);
        return false;
    }
    files->paths[files->n_paths++] = path.data;
    return true;
}

static bool path_before(const void *left, const void *right, const void *context)
{
    (void)context;
    return strcmp(*(char *const *)left, *(char *const *)right) < 0;
}

// Appends the entries of a folder in the order of their names.
static bool list_folder(struct log_files *files, struct story *story, const char *path,
                        struct results_text *errors)
{
    DIR *folder = opendir(path);
    uint32_t first = files->n_paths;

    if (folder == NULL) {
        return complain(errors, path, strerror(errno));
    }
    const struct dirent *entry;
    for (errno = 0; !story->failed && (entry = readdir(folder)) != NULL; errno = 0) {
        story->failed = entry->d_name[0] != '.' && !add_path(files, path, entry->d_name);
    }
    int error = errno;
    (void)closedir(folder);
    if (files->n_paths > first) {
        util_sort(files->paths + first, files->n_paths - first, sizeof *files->paths, path_before,
                  NULL);
    }
    return error == 0 || complain(errors, path, strerror(error));
}

// A folder has other files too. They get a message only if their name is that of a log.
static bool read_found(struct story *story, const char *path, struct results_text *errors)
{
    struct results_text messages = {0};
    uint32_t n_logs = story->n_logs;
    bool is_read = story_read(story, path, &messages);
    bool matters = story->n_logs > n_logs || strstr(strrchr(path, '/'), ".log") != NULL;

    if (matters) {
        results_text_add(errors, results_text_string(&messages));
    }
    story->failed = story->failed || messages.failed;
    results_text_release(&messages);
    return is_read || !matters;
}

bool log_files_read(struct log_files *files, struct story *story, const char *path,
                    struct results_text *errors)
{
    struct stat status;

    if (stat(path, &status) != 0 || !S_ISDIR(status.st_mode)) {
        return story_read(story, path, errors);
    }
    uint32_t n_logs = story->n_logs;
    uint32_t next = files->n_paths;
    bool is_read = list_folder(files, story, path, errors);

    for (; next < files->n_paths && !story->failed; next++) {
        const char *found = files->paths[next];

        if (lstat(found, &status) == 0 && S_ISDIR(status.st_mode)) {
            is_read = list_folder(files, story, found, errors) && is_read;
        } else if (stat(found, &status) == 0 && S_ISREG(status.st_mode) && status.st_size > 0) {
            is_read = read_found(story, found, errors) && is_read;
        }
    }
    if (is_read && story->n_logs == n_logs) {
        (void)complain(errors, path, "skipped: no file in this folder is a log with timestamps");
    }
    return is_read;
}

void log_files_release(struct log_files *files)
{
    for (uint32_t i = 0; i < files->n_paths; i++) {
        free(files->paths[i]);
    }
    free((void *)files->paths);
    memset(files, 0, sizeof *files);
}
