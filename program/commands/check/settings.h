// SPDX-License-Identifier: GPL-3.0-or-later
//
// The settings that a statistical baseline records, so that a check can name what changed.
#ifndef RECOUP_COMMANDS_CHECK_SETTINGS_H
#define RECOUP_COMMANDS_CHECK_SETTINGS_H

#include "hazards/catalogue.h"
#include "loader/baseline.h"
#include "util/json.h"

#define CHECK_SETTING_SIZE 80u

struct check_setting {
    const char *path; // borrowed from the scenario
    const struct scenario_value *source; // NULL for the digest of a section
    char value[CHECK_SETTING_SIZE];
};

struct check_settings {
    const struct scenario *scenario; // borrowed
    struct check_setting *list;      // Flink's options first
    uint32_t count;
};

// Collects the simulated values that the user has set. Secrets are omitted, and a URL is reduced to
// its scheme. The job, the faults and long values are reduced to digests. The settings must be
// released.
void check_settings_collect(struct check_settings *settings, const struct scenario *scenario);
// Frees the list. Accepts zeroed settings.
void check_settings_release(struct check_settings *settings);

// Appends a line for each of the first differences from the baseline, and counts the others.
void check_settings_text(const struct check_settings *settings,
                         const struct scenario_baseline *baseline, struct util_text *text);
// Writes an array of all differences.
void check_settings_json(const struct check_settings *settings,
                         const struct scenario_baseline *baseline, struct util_json *json);
// Whether a known issue applies to the scenario with the baseline's Flink options instead of its
// own. Changes of the job and the cluster are not undone.
bool check_settings_had_issue(const struct check_settings *settings,
                              const struct scenario_baseline *baseline,
                              const struct hazard *hazard);
// Whether a comment limits duplicate rows, and the options that changed since the baseline can add
// some that no run shows.
bool check_settings_may_exceed_limit(const struct check_settings *settings,
                                     const struct scenario_baseline *baseline);

struct check_undo {
    char **sets; // "PATH=VALUE"
    uint32_t count;
};

// Lists the overrides that restore the baseline's settings. Returns false if an old value is not
// known, as for a changed job. The list must be released in both cases.
bool check_settings_undo(const struct check_settings *settings,
                         const struct scenario_baseline *baseline, struct check_undo *undo);
// Frees the list.
void check_undo_release(struct check_undo *undo);

#endif
