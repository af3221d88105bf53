// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "commands/check/orphans.h"

#include <errno.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "commands/check/notes.h"
#include "import/import.h"
#include "import/write.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/input/input.h"
#include "util/names.h"
#include "util/shown.h"
#include "util/sort.h"
#include "util/walk.h"

#define ENDING ".yaml"
#define HEAD_LINES_MAX 1000u // of a baseline, before its key `baseline`

static bool fail(struct check_orphans *orphans, const char *path, const char *why)
{
    (void)snprintf(orphans->message, sizeof(orphans->message), "%s: %s", path, why);
    return false;
}

static struct check_orphan *find(struct check_orphans *orphans, const char *path)
{
    struct stat status;
    bool exists = stat(path, &status) == 0;

    for (uint32_t i = 0; exists && i < orphans->count; i++) {
        if (orphans->list[i].device == status.st_dev && orphans->list[i].inode == status.st_ino) {
            return &orphans->list[i];
        }
    }
    return NULL;
}

// --- all baselines -------------------------------------------------------------------------------

static bool is_baseline(const char *path)
{
    struct util_input input;
    char *line;
    size_t size;
    bool is_open = util_input_open(&input, path);
    bool found = false;

    while (is_open && !found && input.line < HEAD_LINES_MAX &&
           util_input_line(&input, &line, &size)) {
        found = strncmp(line, "baseline:", strlen("baseline:")) == 0;
    }
    util_input_close(&input);
    return found;
}

static void add_baseline(struct check_orphans *orphans, const char *path)
{
    const char *name = util_base_name(path);
    struct stat status;

    if (name[0] == '.' || !util_ends_with(name, ENDING) || stat(path, &status) != 0 ||
        !S_ISREG(status.st_mode) || find(orphans, path) != NULL || !is_baseline(path)) {
        return;
    }
    UTIL_ARRAY_RESERVE(orphans->list, orphans->capacity, orphans->count + 1);
    struct check_orphan *added = &orphans->list[orphans->count++];

    *added = (struct check_orphan){.path = util_strdup(path),
                                   .report.name = util_strndup(name, strlen(name) - strlen(ENDING)),
                                   .device = status.st_dev,
                                   .inode = status.st_ino};
}

static bool add_folder(struct check_orphans *orphans, const char *folder)
{
    struct util_walk walk = {0};
    bool ok = util_walk_enter(&walk, folder) || fail(orphans, folder, strerror(errno));

    while (ok && util_walk_next(&walk)) {
        add_baseline(orphans, walk.path);
    }
    util_walk_release(&walk);
    return ok;
}

// The baselines below the checked folders. A link to a folder is listed like a file.
static bool add_below(struct check_orphans *orphans, const struct experiment_files *files)
{
    bool ok = true;

    for (uint32_t i = 0; ok && i < files->n_others; i++) {
        const char *path = files->others[i];
        char *folder = util_strndup(path, (size_t)(util_base_name(path) - path));

        if (util_ends_with(folder, "/baselines/") || strcmp(folder, "baselines/") == 0) {
            add_baseline(orphans, path);
        } else if (util_ends_with(path, "/baselines") && util_is_folder(path)) {
            ok = add_folder(orphans, path);
        }
        free(folder);
    }
    return ok;
}

// --- their owners --------------------------------------------------------------------------------

// The baseline that a file would have under this name; NULL if it is not listed.
static struct check_orphan *baseline_of(struct check_orphans *orphans, const struct check *check,
                                        const char *path, const char *name)
{
    struct check_orphan *found = NULL;
    struct util_text baseline = {0};
    bool exists = true;

    for (uint32_t i = 0; found == NULL && i < orphans->count; i++) {
        found = strcmp(orphans->list[i].report.name, name) == 0 ? &orphans->list[i] : NULL;
    }
    if (found == NULL || check->options.baselines != NULL) {
        return found;
    }
    char *folder = experiment_baselines_folder(path, &exists);

    util_text_format(&baseline, "%s/%s" ENDING, folder != NULL ? folder : "", name);
    found = find(orphans, util_text_string(&baseline));
    util_text_release(&baseline);
    free(folder);
    return found;
}

// The same for the name of the file, which is usually that of its scenario.
static struct check_orphan *namesake_of(struct check_orphans *orphans, const struct check *check,
                                        const char *path)
{
    char name[MODEL_NAME_MAX + 1];
    const char *file = util_base_name(path);
    const char *dot = strrchr(file, '.');

    (void)snprintf(name, sizeof(name), "%.*s", dot != NULL ? (int)(dot - file) : -1, file);
    return baseline_of(orphans, check, path, name);
}

static void explain(struct check_orphan *orphan, const char *path, const char *reason)
{
    if (orphan != NULL && orphan->report.details.size == 0) {
        util_shown(&orphan->report.details, path);
        util_text_format(&orphan->report.details, " %s\n", reason);
    }
}

// A scenario with an error keeps its baseline, because its own check fails.
static void visit_scenario(struct check_orphans *orphans, const struct check *check,
                           const struct experiment_file *file)
{
    struct scenario scenario;
    bool is_valid = scenario_or_exit(scenario_load(&scenario, file->path,
                                                   &check->options.overrides)) == SCENARIO_OK;
    bool has_name = scenario.name != NULL && scenario.name[0] != '\0';
    struct check_orphan *namesake = namesake_of(orphans, check, file->path);
    struct check_orphan *own =
        has_name ? baseline_of(orphans, check, file->path, scenario.name) : namesake;

    if (file->serves && !is_valid) {
        explain(own, file->path, "is skipped as a base, because it is not valid by itself");
    } else if (own != NULL) {
        own->is_owned = true;
    }
    if (is_valid && namesake != own) {
        explain(namesake, file->path, "now has another 'name'");
    }
    scenario_release(&scenario);
}

// A recorded job has a baseline too, although the check of a folder does not run it.
static void visit_other(struct check_orphans *orphans, const struct check *check, const char *path)
{
    struct util_text name = {0};

    if (find(orphans, path) != NULL) {
        return;
    }
    import_name(&name, path);
    struct check_orphan *own = baseline_of(orphans, check, path, util_text_string(&name));

    if (own != NULL && !own->is_owned && import_what(path) != NULL) {
        own->is_owned = true;
    } else if (util_ends_with(path, ENDING) || util_ends_with(path, ".yml") ||
               util_ends_with(path, ".json")) {
        explain(namesake_of(orphans, check, path), path, "is empty, incomplete or not a scenario");
    }
    util_text_release(&name);
}

static bool has_orphan(const struct check_orphans *orphans)
{
    for (uint32_t i = 0; i < orphans->count; i++) {
        if (!orphans->list[i].is_owned) {
            return true;
        }
    }
    return false;
}

static void visit(struct check_orphans *orphans, const struct check *check,
                  const struct experiment_files *files)
{
    for (uint32_t i = 0; i < files->count && has_orphan(orphans); i++) {
        visit_scenario(orphans, check, &files->list[i]);
    }
    for (uint32_t i = 0; i < files->n_others && has_orphan(orphans); i++) {
        visit_other(orphans, check, files->others[i]);
    }
}

static void visit_items(struct check_orphans *orphans, const struct check *check)
{
    for (uint32_t i = 0; i < check->count; i++) {
        const char *path = check->items[i].baseline_path;
        struct check_orphan *own = path != NULL ? find(orphans, path) : NULL;

        if (own != NULL) {
            own->is_owned = true;
        }
    }
}

// Adds the baselines that a scenario in `folder` would use, and searches the tree that they serve.
static bool add_nearest(struct check_orphans *orphans, const struct check *check,
                        const char *folder)
{
    struct util_text inside = {0};
    struct experiment_files files = {0};
    bool exists = false;

    util_text_format(&inside, "%s%s", folder, util_ends_with(folder, "/") ? "" : "/");
    char *tree = experiment_baselines_folder(util_text_string(&inside), &exists);
    bool ok = !exists || add_folder(orphans, tree);

    visit_items(orphans, check);
    if (ok && exists && has_orphan(orphans)) {
        const char *ending =
            util_ends_with(tree, "/results/baselines") ? "results/baselines" : "baselines";

        tree[strlen(tree) - strlen(ending)] = '\0';
        ok = experiment_files_find_all(&files, (const char *const[]){tree}, 1);
        (void)snprintf(orphans->message, sizeof(orphans->message), "%s", files.message);
        visit(orphans, check, &files);
    }
    experiment_files_release(&files);
    util_text_release(&inside);
    free(tree);
    return ok;
}

// Whether a file is below a checked folder, or was before it or its own folder was deleted.
static bool is_below_checked(const struct check_options *options, const char *file)
{
    char *path = util_strdup(file);
    bool is_below = false;

    for (uint32_t i = 0; i < options->n_paths && !is_below; i++) {
        if (!util_is_folder(options->paths[i])) {
            continue;
        }
        char *relative;
        while ((relative = util_relative_path(options->paths[i], path)) == NULL &&
               strchr(path, '/') != NULL) {
            *strrchr(path, '/') = '\0';
        }
        is_below = relative != NULL && !util_starts_with(relative, "../");
        free(relative);
    }
    free(path);
    return is_below;
}

// Decides whether a baseline in the folder of --baselines belongs to this check or to another.
static void locate(struct check_orphan *orphan, const struct check_options *options)
{
    char *scenario = check_notes_scenario(orphan->path);

    if (scenario == NULL) {
        orphan->may_be_in_use = true;
        util_text_add(&orphan->report.details, "recoup bless of that scenario records its path, so "
                                               "that check can tell\n");
    } else {
        orphan->may_be_in_use = !is_below_checked(options, scenario);
        orphan->is_owned = orphan->may_be_in_use && util_is_file(scenario);
        if (!util_is_file(scenario)) {
            explain(orphan, scenario, "does not exist; if it has moved, bless it there");
        }
    }
    free(scenario);
}

// --- the whole -----------------------------------------------------------------------------------

static void release_one(struct check_orphan *orphan)
{
    free(orphan->path);
    free(orphan->report.name);
    util_text_release(&orphan->report.details);
}

static bool path_before(const void *left, const void *right, const void *context)
{
    const struct check_orphan *a = left;
    const struct check_orphan *b = right;

    (void)context;
    return strcmp(a->path, b->path) < 0;
}

// Keeps the baselines that are selected and have no owner, and completes their details.
static void conclude(struct check_orphans *orphans, const struct check_options *options,
                     bool is_complete)
{
    uint32_t kept = 0;

    for (uint32_t i = 0; i < orphans->count; i++) {
        struct check_orphan orphan = orphans->list[i];
        struct util_text details = {0};

        if (options->baselines != NULL && !orphan.is_owned) {
            locate(&orphan, options);
        }
        if (!is_complete || orphan.is_owned ||
            (options->name != NULL && fnmatch(options->name, orphan.report.name, 0) != 0)) {
            release_one(&orphan);
            continue;
        }
        const char *advice = orphan.may_be_in_use
                                 ? "keep this baseline if another folder has that scenario"
                                 : "restore the scenario, or delete the baseline";

        util_text_add(&details, orphan.may_be_in_use ? "no checked scenario is named '"
                                                     : "this baseline has lost its scenario '");
        util_shown(&details, orphan.report.name);
        util_text_format(&details, "'; %s\n%s", advice, util_text_string(&orphan.report.details));
        util_text_release(&orphan.report.details);
        orphan.report.details = details;
        orphans->list[kept++] = orphan;
    }
    orphans->count = kept;
    if (kept > 0) {
        util_sort(orphans->list, kept, sizeof(*orphans->list), path_before, NULL);
    }
}

bool check_orphans_find(struct check_orphans *orphans, const struct check *check)
{
    const struct check_options *options = &check->options;
    bool ok = true;

    *orphans = (struct check_orphans){0};
    if (options->overrides.text != NULL) { // a recorded job, which can be a folder
        return true;
    }
    ok = options->baselines != NULL || add_below(orphans, &check->files);
    for (uint32_t i = 0; ok && i < options->n_paths; i++) {
        if (util_is_folder(options->paths[i])) {
            ok = options->baselines != NULL ? add_folder(orphans, options->baselines)
                                            : add_nearest(orphans, check, options->paths[i]);
        }
    }
    if (ok) {
        visit_items(orphans, check);
        visit(orphans, check, &check->files);
    }
    conclude(orphans, options, ok);
    return ok;
}

struct check_report *check_orphan_report(struct check_orphan *orphan)
{
    struct check_report *report = &orphan->report;

    report->path = orphan->path;
    report->is_orphan = true;
    report->status = orphan->may_be_in_use ? CHECK_SKIPPED : CHECK_JUDGED;
    report->verdict = orphan->may_be_in_use ? UTIL_PASS : UTIL_CANNOT_TELL;
    report->code = (uint32_t)util_verdict_exit_code(report->verdict);
    return report;
}

void check_orphans_release(struct check_orphans *orphans)
{
    for (uint32_t i = 0; i < orphans->count; i++) {
        release_one(&orphans->list[i]);
    }
    free(orphans->list);
    *orphans = (struct check_orphans){0};
}
