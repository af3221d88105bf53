// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "commands/check/notes.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "util/allocate.h"
#include "util/names.h"
#include "util/shown.h"

char *check_notes_scenario(const char *baseline_path)
{
    struct scenario_baseline baseline;
    int folder_size = (int)(util_base_name(baseline_path) - baseline_path);

    (void)scenario_or_exit(scenario_baseline_load(&baseline, baseline_path));
    char *path = baseline.scenario_file[0] != '\0'
                     ? util_format("%.*s%s", folder_size, baseline_path, baseline.scenario_file)
                     : NULL;

    scenario_baseline_release(&baseline);
    return path;
}

// Returns the path to record, from malloc. A link to the recorded file does not replace it, or the
// baseline would lose its owner with the link.
static char *owner_path(const struct check_item *item)
{
    struct stat facts;
    bool is_link = lstat(item->file->path, &facts) == 0 && S_ISLNK(facts.st_mode);
    char *recorded =
        is_link && item->has_baseline ? check_notes_scenario(item->baseline_path) : NULL;

    if (recorded != NULL && util_is_same_file(recorded, item->file->path)) {
        return recorded;
    }
    free(recorded);
    return util_strdup(item->file->path);
}

bool check_notes_put_scenario(const struct check *check, const struct check_item *item,
                              struct util_text *text)
{
    if (check->options.overrides.text != NULL || !util_is_file(item->file->path)) {
        return false;
    }
    char *folder = util_folder_of(item->baseline_path);
    char *owner = owner_path(item);
    char *relative = util_relative_path(folder, owner);
    bool has_path = relative != NULL;

    if (has_path) {
        util_shown(text, relative); // a line break or invalid UTF-8 would corrupt the YAML
    }
    free(relative);
    free(owner);
    free(folder);
    return has_path;
}

bool check_notes_lack_scenario(const struct check *check, const struct check_item *item)
{
    struct util_text path = {0};
    bool is_lacking = check_notes_put_scenario(check, item, &path) &&
                      strcmp(item->baseline.scenario_file, util_text_string(&path)) != 0;

    util_text_release(&path);
    return is_lacking;
}
