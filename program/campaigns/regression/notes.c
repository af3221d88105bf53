// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "campaigns/regression/notes.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "util/allocate.h"
#include "util/input/input.h"
#include "util/names.h"
#include "util/shown.h"

#define SCENARIO_LABEL "# Scenario file, relative to this folder: "
#define OUTCOME_LABEL "# Outcome of the scenario's own run: "
#define OPTIONS_LABEL "# Options that are not simulated; recoup check reads this list:"
#define OPTION_INDENT "#   "

// Returns the text after a label, from malloc, or NULL.
static char *read_note(const char *baseline_path, const char *label)
{
    struct util_input input;
    char *line;
    size_t size;
    char *value = NULL;
    bool is_open = util_input_open(&input, baseline_path);

    while (is_open && util_input_line(&input, &line, &size)) {
        // The last one counts, because bless keeps the comments at the top of the file.
        if (util_starts_with(line, label)) {
            free(value);
            value = util_strndup(line + strlen(label), strcspn(line + strlen(label), "\r"));
        }
    }
    util_input_close(&input);
    return value;
}

// --- the scenario file ---------------------------------------------------------------------------

// Returns the recorded path from malloc, or NULL. A baseline that did not load has no version.
static char *read_scenario(const struct scenario_baseline *baseline, const char *baseline_path)
{
    if (baseline->version <= SCENARIO_BASELINE_VERSION_COMMENTS) {
        return read_note(baseline_path, SCENARIO_LABEL);
    }
    bool has_file = baseline->scenario_file != NULL && baseline->scenario_file[0] != '\0';

    return has_file ? util_strdup(baseline->scenario_file) : NULL;
}

char *campaign_notes_scenario(const char *baseline_path)
{
    struct scenario_baseline baseline;
    int folder_size = (int)(util_base_name(baseline_path) - baseline_path);

    (void)scenario_or_exit(scenario_baseline_load(&baseline, baseline_path));
    char *relative = read_scenario(&baseline, baseline_path);
    char *path =
        relative != NULL ? util_format("%.*s%s", folder_size, baseline_path, relative) : NULL;

    scenario_baseline_release(&baseline);
    free(relative);
    return path;
}

// Returns the path to record, from malloc. A link to the recorded file does not replace it, or the
// baseline would lose its owner with the link.
static char *owner_path(const struct campaign_check_item *item)
{
    struct stat facts;
    bool is_link = lstat(item->file->path, &facts) == 0 && S_ISLNK(facts.st_mode);
    char *recorded =
        is_link && item->has_baseline ? campaign_notes_scenario(item->baseline_path) : NULL;

    if (recorded != NULL && util_is_same_file(recorded, item->file->path)) {
        return recorded;
    }
    free(recorded);
    return util_strdup(item->file->path);
}

bool campaign_notes_put_scenario(const struct campaign_check *check,
                                 const struct campaign_check_item *item, struct results_text *text)
{
    if (check->options.overrides.text != NULL || !util_is_file(item->file->path)) {
        return false;
    }
    char *folder = util_folder_of(item->baseline_path);
    char *owner = owner_path(item);
    char *relative = util_relative_path(folder, owner);
    bool has_path = relative != NULL;

    if (has_path) {
        results_shown(text, relative); // a line break or invalid UTF-8 would corrupt the YAML
    }
    free(relative);
    free(owner);
    free(folder);
    return has_path;
}

bool campaign_notes_lack_scenario(const struct campaign_check *check,
                                  const struct campaign_check_item *item)
{
    struct results_text path = {0};
    char *recorded = read_scenario(&item->baseline, item->baseline_path);
    bool is_lacking = campaign_notes_put_scenario(check, item, &path) &&
                      (recorded == NULL || strcmp(recorded, results_text_string(&path)) != 0);

    free(recorded);
    results_text_release(&path);
    return is_lacking;
}

// --- the rest ------------------------------------------------------------------------------------

enum model_outcome campaign_notes_outcome(const struct scenario_baseline *baseline)
{
    if (baseline->version > SCENARIO_BASELINE_VERSION_COMMENTS) {
        return baseline->own_outcome;
    }
    char *name = read_note(baseline->path, OUTCOME_LABEL);
    enum model_outcome outcome = name != NULL ? MODEL_OUTCOME_FINISHED : MODEL_OUTCOME_COUNT;

    while (outcome < MODEL_OUTCOME_COUNT && strcmp(name, model_outcome_name(outcome)) != 0) {
        outcome++;
    }
    free(name);
    return outcome;
}

bool campaign_notes_unsimulated(const struct scenario_baseline *baseline,
                                void (*add)(void *context, const char *option), void *context)
{
    if (baseline->version > SCENARIO_BASELINE_VERSION_COMMENTS) {
        for (uint32_t i = 0; i < baseline->unsimulated.count; i++) {
            add(context, baseline->unsimulated.items[i]);
        }
        return true;
    }
    struct util_input input;
    char *line;
    size_t size;
    bool has_list = false;
    bool is_open = util_input_open(&input, baseline->path);

    while (is_open && util_input_line(&input, &line, &size)) {
        has_list = has_list || util_starts_with(line, OPTIONS_LABEL);
        if (has_list && util_starts_with(line, OPTION_INDENT)) {
            add(context, line + strlen(OPTION_INDENT));
        }
    }
    util_input_close(&input);
    return has_list;
}
