// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "campaigns/scenario_files.h"
#include "scenarios/config/config.h"
#include "scenarios/loader/outline.h"
#include "util/array.h"
#include "util/input/held.h"
#include "util/input/input.h"
#include "util/shell.h"
#include "util/shown.h"
#include "util/sort.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#define LEVELS_MAX 16u

static char *print_path(const char *folder, const char *between, const char *name)
{
    size_t size = strlen(folder) + strlen(between) + strlen(name) + 1;
    char *path = malloc(size);

    if (path != NULL) {
        (void)snprintf(path, size, "%s%s%s", folder, between, name);
    }
    return path;
}

static bool fail(struct campaign_files *files, const char *path, const char *why)
{
    (void)snprintf(files->message, sizeof(files->message), "%s: %s", path, why);
    return false;
}

// --- one file ------------------------------------------------------------------------------------

enum campaign_kind campaign_kind_of(const char *path)
{
    struct stat status;
    struct scenario_outline outline;

    // A pipe is read once, by whoever wants what is in it.
    if (util_input_stat(path, &status) != 0 || !S_ISREG(status.st_mode)) {
        return CAMPAIGN_KIND_OTHER;
    }
    scenario_outline_read(&outline, path);
    enum scenario_file_kind kind = outline.kind;
    scenario_outline_release(&outline);
    return kind == SCENARIO_FILE_SCENARIO ? CAMPAIGN_KIND_SCENARIO
           : kind == SCENARIO_FILE_SWEEP  ? CAMPAIGN_KIND_SWEEP
                                          : CAMPAIGN_KIND_OTHER;
}

bool campaign_describe_misplaced(const char *path, const char *command, struct results_text *text)
{
    struct config_file file;
    struct stat status;

    if (util_input_stat(path, &status) != 0 || !S_ISREG(status.st_mode)) {
        return false;
    }
    // What has a job is a scenario with an error.
    bool is_config = config_read(&file, path) == CONFIG_OK && strstr(file.text, "\njob:") == NULL;
    bool is_known = is_config || file.is_log;

    if (is_known) {
        results_shown(text, path);
        results_text_format(text, " is %s, not a scenario; use: recoup %s ",
                            is_config ? "a Flink configuration" : "a log",
                            is_config ? command : "postmortem");
        results_shell_file(text, path);
        results_text_char(text, '\n');
    }
    config_release(&file);
    return is_known;
}

// The path that a file names, seen from where that file is; NULL: none (or no memory).
static char *named_path(const char *path, const char *named)
{
    const char *slash = strrchr(path, '/');
    char *folder = named == NULL                     ? NULL
                   : slash != NULL && named[0] != '/' ? strndup(path, (size_t)(slash - path) + 1)
                                                      : strdup("");
    char *joined = folder != NULL ? print_path(folder, "", named) : NULL;

    free(folder);
    return joined;
}

// Takes over `path`.
static bool add(struct campaign_files *files, char *path, bool named,
                const struct scenario_outline *p)
{
    struct campaign_file *file;

    if (files->count >= CAMPAIGN_FILES_MAX ||
        !UTIL_ARRAY_RESERVE(files->list, files->capacity, files->count + 1)) {
        fail(files, path,
             files->count < CAMPAIGN_FILES_MAX ? "out of memory" : "more than 100000 scenarios");
        free(path);
        return false;
    }
    file = &files->list[files->count++];
    *file = (struct campaign_file){
        .path = path, .named = named, .has_about = p->has_about, .readable = p->is_readable};
    file->base = named_path(path, p->base);
    return true;
}

// The scenario of a sweep, if it lies in a folder below the sweep's own. NULL: it does not.
static char *job_of_sweep(const char *path, const char *named)
{
    bool below = named != NULL && named[0] != '/' && named[0] != '.' && strchr(named, '/') != NULL;

    return below ? named_path(path, named) : NULL;
}

static bool add_job(struct campaign_files *files, char *job)
{
    if (!UTIL_ARRAY_RESERVE(files->jobs, files->jobs_capacity, files->n_jobs + 1)) {
        return fail(files, job, "out of memory");
    }
    files->jobs[files->n_jobs++] = job;
    return true;
}

// Takes over `path`.
static bool add_other(struct campaign_files *files, char *path)
{
    bool ok = !files->lists_others ||
              UTIL_ARRAY_RESERVE(files->others, files->others_capacity, files->n_others + 1) ||
              fail(files, path, "out of memory");

    if (ok && files->lists_others) {
        files->others[files->n_others++] = path;
    } else {
        free(path);
    }
    return ok;
}

static bool consider(struct campaign_files *files, char *path, bool named)
{
    struct scenario_outline outline;
    bool ok = true;

    scenario_outline_read(&outline, path);
    // What cannot be read may be a scenario: loading it will say why it fails.
    if (named || !outline.is_readable || outline.kind == SCENARIO_FILE_SCENARIO) {
        ok = add(files, path, named, &outline);
    } else {
        char *job =
            outline.kind == SCENARIO_FILE_SWEEP ? job_of_sweep(path, outline.scenario) : NULL;

        ok = job == NULL || add_job(files, job);
        free(ok ? NULL : job);
        files->n_other++;
        ok = add_other(files, path) && ok;
    }
    scenario_outline_release(&outline);
    return ok;
}

// --- folders -------------------------------------------------------------------------------------

struct names {
    char **list;
    size_t count, capacity;
};

static void names_release(struct names *names)
{
    for (size_t i = 0; i < names->count; i++) {
        free(names->list[i]);
    }
    free(names->list);
    memset(names, 0, sizeof(*names));
}

static bool names_add(struct names *names, const char *name)
{
    if (!UTIL_ARRAY_RESERVE(names->list, names->capacity, names->count + 1)) {
        return false;
    }
    names->list[names->count] = print_path(name, "", "");
    return names->list[names->count] != NULL && names->count++ < SIZE_MAX;
}

static bool name_before(const void *left, const void *right, const void *context)
{
    char *const *a = left;
    char *const *b = right;

    (void)context;
    return strcmp(*a, *b) < 0;
}

static bool read_folder(struct campaign_files *files, const char *path, struct names *names)
{
    DIR *folder = opendir(path);
    const struct dirent *entry;
    bool ok = true;
    int error;

    if (folder == NULL) {
        return fail(files, path, strerror(errno));
    }
    errno = 0;
    while (ok && (entry = readdir(folder)) != NULL) {
        ok = entry->d_name[0] == '.' || names_add(names, entry->d_name);
        errno = ok ? 0 : ENOMEM;
    }
    error = errno;
    (void)closedir(folder);
    if (error != 0) {
        return fail(files, path, strerror(error));
    }
    util_sort(names->list, names->count, sizeof(*names->list), name_before, NULL);
    return true;
}

static bool may_be_scenario(const char *name)
{
    static const char *const endings[] = {".yaml", ".yml", ".json"};
    static const char *const codecs[] = {"", ".gz", ".zst", ".lz4"};

    for (const char *dot = strchr(name, '.'); dot != NULL; dot = strchr(dot + 1, '.')) {
        for (size_t i = 0; i < sizeof(endings) / sizeof(endings[0]); i++) {
            size_t size = strlen(endings[i]);

            for (size_t k = 0; k < sizeof(codecs) / sizeof(codecs[0]); k++) {
                if (strncasecmp(dot, endings[i], size) == 0 && strcmp(dot + size, codecs[k]) == 0) {
                    return true;
                }
            }
        }
    }
    return false;
}

struct level {
    struct names names;
    size_t next;
    char *path;
};

static bool level_open(struct campaign_files *files, struct level *level, char *path)
{
    memset(level, 0, sizeof(*level));
    level->path = path;
    return path != NULL ? read_folder(files, path, &level->names)
                        : fail(files, "a folder", "out of memory");
}

static void level_close(struct level *level)
{
    names_release(&level->names);
    free(level->path);
}

// The next entry of the deepest folder: a file is looked at, a folder becomes the deepest.
static bool visit(struct campaign_files *files, struct level *levels, uint32_t *depth)
{
    struct level *level = &levels[*depth - 1];
    const char *name = level->names.list[level->next++];
    size_t size = strlen(level->path);
    char *path = print_path(level->path, size > 0 && level->path[size - 1] == '/' ? "" : "/", name);
    struct stat status;

    if (path == NULL) {
        return fail(files, name, "out of memory");
    }
    if (lstat(path, &status) == 0 && S_ISDIR(status.st_mode)) {
        if (*depth == CAMPAIGN_DEPTH_MAX) {
            bool failed = fail(files, path, "folders are nested more than 32 levels deep");

            free(path);
            return failed;
        }
        return level_open(files, &levels[(*depth)++], path);
    }
    if (may_be_scenario(name) && (stat(path, &status) != 0 || S_ISREG(status.st_mode))) {
        return consider(files, path, false);
    }
    return add_other(files, path);
}

static bool walk(struct campaign_files *files, const char *path)
{
    struct level levels[CAMPAIGN_DEPTH_MAX];
    uint32_t depth = 1;
    bool ok = level_open(files, &levels[0], print_path(path, "", ""));

    while (ok && depth > 0) {
        if (levels[depth - 1].next == levels[depth - 1].names.count) {
            level_close(&levels[--depth]);
        } else {
            ok = visit(files, levels, &depth);
        }
    }
    while (depth > 0) {
        level_close(&levels[--depth]);
    }
    return ok;
}

// --- all -----------------------------------------------------------------------------------------

static bool same_file(const char *a, const char *b)
{
    struct stat x;
    struct stat y;

    return stat(a, &x) == 0 && stat(b, &y) == 0 && x.st_dev == y.st_dev && x.st_ino == y.st_ino;
}

static bool is_base_of_another(const struct campaign_files *files, uint32_t index)
{
    for (uint32_t i = 0; i < files->count; i++) {
        if (i != index && files->list[i].base != NULL &&
            same_file(files->list[i].base, files->list[index].path)) {
            return true;
        }
    }
    return false;
}

static bool is_job(const struct campaign_files *files, uint32_t index)
{
    for (uint32_t i = 0; i < files->n_jobs; i++) {
        if (same_file(files->jobs[i], files->list[index].path)) {
            return true;
        }
    }
    return false;
}

static void mark_serving(struct campaign_files *files)
{
    for (uint32_t i = 0; i < files->count; i++) {
        struct campaign_file *file = &files->list[i];

        bool base = !file->has_about && file->base == NULL && is_base_of_another(files, i);

        file->serves = !file->named && (base || is_job(files, i));
        files->n_serving += file->serves ? 1 : 0;
    }
}

// A file that was found twice (named, and below a folder) runs once.
static void drop_twins(struct campaign_files *files)
{
    uint32_t kept = 0;

    for (uint32_t i = 0; i < files->count; i++) {
        bool twin = false;

        for (uint32_t k = 0; k < kept && !twin; k++) {
            twin = strcmp(files->list[k].path, files->list[i].path) == 0;
            files->list[k].named = files->list[k].named || (twin && files->list[i].named);
        }
        if (twin) {
            free(files->list[i].path);
            free(files->list[i].base);
        } else {
            files->list[kept++] = files->list[i];
        }
    }
    files->count = kept;
}

static bool find(struct campaign_files *files, const char *const *paths, uint32_t n_paths)
{
    bool ok = true;

    for (uint32_t i = 0; ok && i < n_paths; i++) {
        struct stat status;

        if (util_input_stat(paths[i], &status) != 0) {
            ok = fail(files, paths[i], strerror(errno));
        } else if (S_ISDIR(status.st_mode)) {
            ok = walk(files, paths[i]);
        } else {
            char *path = print_path(paths[i], "", "");

            ok = path != NULL ? consider(files, path, true)
                              : fail(files, paths[i], "out of memory");
        }
    }
    drop_twins(files);
    mark_serving(files);
    return ok;
}

bool campaign_files_find(struct campaign_files *files, const char *const *paths, uint32_t n_paths)
{
    *files = (struct campaign_files){0};
    return find(files, paths, n_paths);
}

bool campaign_files_find_all(struct campaign_files *files, const char *const *paths,
                             uint32_t n_paths)
{
    *files = (struct campaign_files){.lists_others = true};
    return find(files, paths, n_paths);
}

void campaign_files_release(struct campaign_files *files)
{
    for (uint32_t i = 0; i < files->n_others; i++) {
        free(files->others[i]);
    }
    free(files->others);
    for (uint32_t i = 0; i < files->count; i++) {
        free(files->list[i].path);
        free(files->list[i].base);
    }
    for (uint32_t i = 0; i < files->n_jobs; i++) {
        free(files->jobs[i]);
    }
    free(files->jobs);
    free(files->list);
    memset(files, 0, sizeof(*files));
}

// --- baselines -----------------------------------------------------------------------------------

static bool is_folder(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 && S_ISDIR(status.st_mode);
}

// Looks in one folder for `baselines` and `results/baselines`. NULL: none (or no memory).
static char *baselines_in(const char *folder)
{
    static const char *const names[] = {"/baselines", "/results/baselines"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        char *path = print_path(folder, names[i], "");

        if (path == NULL || is_folder(path)) {
            return path;
        }
        free(path);
    }
    return NULL;
}

static bool is_top(const char *folder)
{
    char *git = print_path(folder, "/.git", "");
    struct stat status;
    bool top = git == NULL || stat(git, &status) == 0;

    free(git);
    return top || same_file(folder, "/");
}

// The folder that holds this one, by its text: "a/b" is in "a", "a" in ".", "." in "..".
static char *folder_above(const char *folder)
{
    const char *slash = strrchr(folder, '/');
    const char *last = slash != NULL ? slash + 1 : folder;

    if (strcmp(last, "..") == 0 || (strcmp(last, ".") == 0 && slash != NULL)) {
        return print_path(folder, "/..", "");
    }
    if (slash == NULL) {
        return print_path(strcmp(folder, ".") == 0 ? ".." : ".", "", "");
    }
    return slash == folder ? print_path("/", "", "") : strndup(folder, (size_t)(slash - folder));
}

char *campaign_baselines_folder(const char *scenario_path, bool *exists)
{
    const char *slash = util_is_url(scenario_path) ? NULL : strrchr(scenario_path, '/');
    char *own = slash == NULL            ? print_path(".", "", "")
                : slash == scenario_path ? print_path("/", "", "")
                                         : strndup(scenario_path, (size_t)(slash - scenario_path));
    char *folder = own != NULL ? print_path(own, "", "") : NULL;
    char *found = NULL;

    *exists = false;
    for (uint32_t i = 0; folder != NULL && i < LEVELS_MAX; i++) {
        char *above;

        found = baselines_in(folder);
        if (found != NULL || is_top(folder)) {
            break;
        }
        above = folder_above(folder);
        free(folder);
        folder = above;
    }
    *exists = found != NULL;
    if (found == NULL && own != NULL) {
        found = print_path(own, "/baselines", "");
    }
    free(folder);
    free(own);
    return found;
}
