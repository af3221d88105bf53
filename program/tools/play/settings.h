// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which settings matter for a scenario: those that a user of Flink can change, and that change what
// its crash costs when they are a quarter, or four times, of what they are. So do the tuned ones.
#ifndef RECOUP_TOOLS_PLAY_SETTINGS_H
#define RECOUP_TOOLS_PLAY_SETTINGS_H

#include <stdbool.h>
#include <stdint.h>

#include "hazards/catalogue.h"
#include "loader/scenario.h"

#define PLAY_SETTINGS_MAX 6u
#define PLAY_STEPS 7u // from an eighth to eight times

struct play_setting {
    const char *path; // "config.heartbeat.timeout"; belongs to the scenario
    // In rising order, with room for the advised value.
    char steps[PLAY_STEPS + 1][SCENARIO_VALUE_TEXT];
    uint32_t n_steps;
    uint32_t now;     // the step that holds
    uint32_t advised; // the same as `now` if the advice keeps the value
    int64_t moves_ns; // by how much it moves the job's end, at most
};

// Makes two runs for each candidate with the scenario's own seed. `path` and `overrides` are those
// that `scenario` was loaded with. Returns the number of settings. Those that `plan` tunes come
// first, and then those that move most, up to PLAY_SETTINGS_MAX.
uint32_t play_settings(const struct scenario *scenario, const char *path,
                       const struct scenario_overrides *overrides, const struct hazard_report *plan,
                       struct play_setting settings[PLAY_SETTINGS_MAX]);
// Marks the advised step of a setting, and adds it if it is missing. Call it at most once for each.
void play_add_advised(struct play_setting *setting, const char *value);

#endif
