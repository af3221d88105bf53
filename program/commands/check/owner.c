// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/owner.h"

#include <stdlib.h>
#include <string.h>

#include "commands/check/notes.h"
#include "util/allocate.h"
#include "util/names.h"

// A file with an error may be in the middle of an edit, so it keeps its baseline.
static bool has_other_name(const struct check *check, const char *path, const char *name)
{
    struct scenario_overrides overrides = check->options.overrides;
    struct scenario scenario;

    overrides.text = NULL;
    bool differs = scenario_or_exit(scenario_load(&scenario, path, &overrides)) == SCENARIO_OK &&
                   strcmp(scenario.name, name) != 0;

    scenario_release(&scenario);
    return differs;
}

// A baseline that was copied to another folder can still point at the original's scenario.
static bool has_other_baseline(const char *path, const char *baseline_path)
{
    bool exists = false;
    char *folder = experiment_baselines_folder(path, &exists);
    char *own = util_format("%s/%s", folder, util_base_name(baseline_path));
    bool differs = util_is_file(own) && !util_is_same_file(own, baseline_path);

    free(own);
    free(folder);
    return differs;
}

char *check_other_owner(const struct check *check, const struct check_item *item)
{
    char *path = item->has_baseline ? check_notes_scenario(item->baseline_path) : NULL;

    if (path == NULL || !util_is_file(path) || util_is_same_file(path, item->file->path)) {
        free(path);
        return NULL;
    }
    char *relative = util_relative_path(".", path);

    if (relative != NULL) {
        free(path);
        path = relative;
    }
    if (has_other_name(check, path, item->scenario.name) ||
        (check->options.baselines == NULL && has_other_baseline(path, item->baseline_path))) {
        free(path);
        return NULL;
    }
    return path;
}
