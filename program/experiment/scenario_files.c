// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "config/config.h"
#include "experiment/scenario_files.h"
#include "loader/outline.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/input/held.h"
#include "util/input/input.h"
#include "util/names.h"
#include "util/output_file.h"
#include "util/shell.h"
#include "util/shown.h"
#include "util/walk.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#define LEVELS_MAX 16u

static bool fail(struct experiment_files *files, const char *path, const char *why)
{
    (void)snprintf(files->message, sizeof(files->message), "%s: %s", path, why);
    return false;
}

// --- one file ------------------------------------------------------------------------------------

enum experiment_kind experiment_kind_of(const char *path)
{
    struct stat status;
    struct scenario_outline outline;

    // A pipe is read once, by whoever wants what is in it.
    if (util_input_stat(path, &status) != 0 || !S_ISREG(status.st_mode)) {
        return EXPERIMENT_KIND_OTHER;
    }
    scenario_outline_read(&outline, path);
    enum scenario_file_kind kind = outline.kind;
    scenario_outline_release(&outline);
    return kind == SCENARIO_FILE_SCENARIO ? EXPERIMENT_KIND_SCENARIO
           : kind == SCENARIO_FILE_SWEEP  ? EXPERIMENT_KIND_SWEEP
                                          : EXPERIMENT_KIND_OTHER;
}

bool experiment_describe_misplaced(const char *path, const char *command, struct util_text *text)
{
    struct config_file file;
    struct stat status;

    if (util_input_stat(path, &status) != 0 || !S_ISREG(status.st_mode)) {
        return false;
    }
    if (util_output_is(path, UTIL_OUTPUT_DATABASE)) {
        util_shown(text, path);
        util_text_add(text, " is a database, not a scenario; use: recoup recommend ");
        util_shell_file(text, path);
        util_text_char(text, '\n');
        return true;
    }
    // What has a job is a scenario with an error.
    bool is_config = config_read(&file, path) == CONFIG_OK && strstr(file.text, "\njob:") == NULL;
    bool is_known = is_config || file.is_log;

    if (is_known) {
        util_shown(text, path);
        util_text_format(text, " is %s, not a scenario; use: recoup %s ",
                         is_config ? "a Flink configuration" : "a log",
                         is_config ? command : "postmortem");
        util_shell_file(text, path);
        util_text_char(text, '\n');
    }
    config_release(&file);
    return is_known;
}

// The path that a file names, seen from where that file is; NULL: none.
static char *named_path(const char *path, const char *named)
{
    const char *slash = strrchr(path, '/');
    int length = slash != NULL && named != NULL && named[0] != '/' ? (int)(slash - path) + 1 : 0;

    return named != NULL ? util_format("%.*s%s", length, path, named) : NULL;
}

static bool add(struct experiment_files *files, const char *path, bool named,
                const struct scenario_outline *p)
{
    if (files->count >= EXPERIMENT_FILES_MAX) {
        return fail(files, path, "more than 100000 scenarios");
    }
    UTIL_ARRAY_RESERVE(files->list, files->capacity, files->count + 1);
    files->list[files->count++] = (struct experiment_file){.path = util_strdup(path),
                                                           .named = named,
                                                           .has_about = p->has_about,
                                                           .readable = p->is_readable,
                                                           .base = named_path(path, p->base)};
    return true;
}

// The scenario of a sweep, if it lies in a folder below the sweep's own. NULL: it does not.
static char *job_of_sweep(const char *path, const char *named)
{
    bool below = named != NULL && named[0] != '/' && named[0] != '.' && strchr(named, '/') != NULL;

    return below ? named_path(path, named) : NULL;
}

static void add_other(struct experiment_files *files, const char *path)
{
    if (files->lists_others) {
        UTIL_ARRAY_RESERVE(files->others, files->others_capacity, files->n_others + 1);
        files->others[files->n_others++] = util_strdup(path);
    }
}

static bool consider(struct experiment_files *files, const char *path, bool named)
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

        if (job != NULL) {
            UTIL_ARRAY_RESERVE(files->jobs, files->jobs_capacity, files->n_jobs + 1);
            files->jobs[files->n_jobs++] = job;
        }
        files->n_other++;
        add_other(files, path);
    }
    scenario_outline_release(&outline);
    return ok;
}

// --- folders -------------------------------------------------------------------------------------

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

static uint32_t depth_of(const char *relative)
{
    uint32_t depth = 1;

    for (; *relative != '\0'; relative++) {
        depth += *relative == '/';
    }
    return depth;
}

static bool enter(struct experiment_files *files, struct util_walk *walk, const char *folder)
{
    return util_walk_enter(walk, folder) || fail(files, folder, strerror(errno));
}

static bool walk(struct experiment_files *files, const char *folder)
{
    struct util_walk walk = {.is_depth_first = true};
    bool ok = enter(files, &walk, folder);

    while (ok && util_walk_next(&walk)) {
        if (walk.is_folder) {
            ok = depth_of(walk.path + strlen(folder) + 1) < EXPERIMENT_DEPTH_MAX
                     ? enter(files, &walk, walk.path)
                     : fail(files, walk.path, "folders are nested more than 32 levels deep");
        } else if (may_be_scenario(strrchr(walk.path, '/')) &&
                   (!walk.exists || S_ISREG(walk.status.st_mode))) {
            // A broken link may have been a scenario, so it must fail and not be skipped.
            ok = consider(files, walk.path, false);
        } else {
            add_other(files, walk.path);
        }
    }
    util_walk_release(&walk);
    return ok;
}

// --- all -----------------------------------------------------------------------------------------

static bool is_base_of_another(const struct experiment_files *files, uint32_t index)
{
    for (uint32_t i = 0; i < files->count; i++) {
        if (i != index && files->list[i].base != NULL &&
            util_is_same_file(files->list[i].base, files->list[index].path)) {
            return true;
        }
    }
    return false;
}

static bool is_job(const struct experiment_files *files, uint32_t index)
{
    for (uint32_t i = 0; i < files->n_jobs; i++) {
        if (util_is_same_file(files->jobs[i], files->list[index].path)) {
            return true;
        }
    }
    return false;
}

static void mark_serving(struct experiment_files *files)
{
    for (uint32_t i = 0; i < files->count; i++) {
        struct experiment_file *file = &files->list[i];

        bool base = !file->has_about && file->base == NULL && is_base_of_another(files, i);

        file->serves = !file->named && (base || is_job(files, i));
    }
}

// A file that was found twice (named, and below a folder) runs once.
static void drop_twins(struct experiment_files *files)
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

static bool find(struct experiment_files *files, const char *const *paths, uint32_t n_paths)
{
    bool ok = true;

    for (uint32_t i = 0; ok && i < n_paths; i++) {
        struct stat status;

        if (util_input_stat(paths[i], &status) != 0) {
            ok = fail(files, paths[i], strerror(errno));
        } else if (S_ISDIR(status.st_mode)) {
            ok = walk(files, paths[i]);
        } else {
            ok = consider(files, paths[i], true);
        }
    }
    drop_twins(files);
    mark_serving(files);
    return ok;
}

bool experiment_files_find(struct experiment_files *files, const char *const *paths,
                           uint32_t n_paths)
{
    *files = (struct experiment_files){0};
    return find(files, paths, n_paths);
}

bool experiment_files_find_all(struct experiment_files *files, const char *const *paths,
                               uint32_t n_paths)
{
    *files = (struct experiment_files){.lists_others = true};
    return find(files, paths, n_paths);
}

void experiment_files_release(struct experiment_files *files)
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

// Looks in one folder for `baselines` and `results/baselines`. NULL: none.
static char *baselines_in(const char *folder)
{
    static const char *const names[] = {"/baselines", "/results/baselines"};

    for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        char *path = util_format("%s%s", folder, names[i]);

        if (util_is_folder(path)) {
            return path;
        }
        free(path);
    }
    return NULL;
}

static bool is_top(const char *folder)
{
    char *git = util_format("%s/.git", folder);
    struct stat status;
    bool top = stat(git, &status) == 0;

    free(git);
    return top || util_is_same_file(folder, "/");
}

// The folder that holds this one, by its text: "a/b" is in "a", "a" in ".", "." in "..".
static char *folder_above(const char *folder)
{
    const char *slash = strrchr(folder, '/');
    const char *last = slash != NULL ? slash + 1 : folder;

    if (strcmp(last, "..") == 0 || (strcmp(last, ".") == 0 && slash != NULL)) {
        return util_format("%s/..", folder);
    }
    if (slash == NULL) {
        return util_strdup(strcmp(folder, ".") == 0 ? ".." : ".");
    }
    return util_strndup(folder, slash == folder ? 1 : (size_t)(slash - folder));
}

char *experiment_baselines_folder(const char *scenario_path, bool *exists)
{
    const char *slash = util_is_url(scenario_path) ? NULL : strrchr(scenario_path, '/');
    char *own = slash == NULL
                    ? util_strdup(".")
                    : util_strndup(scenario_path,
                                   slash == scenario_path ? 1 : (size_t)(slash - scenario_path));
    char *folder = util_strdup(own);
    char *found = NULL;

    *exists = false;
    for (uint32_t i = 0; i < LEVELS_MAX; i++) {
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
    if (found == NULL) {
        found = util_format("%s/baselines", own);
    }
    free(folder);
    free(own);
    return found;
}
