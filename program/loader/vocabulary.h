// SPDX-License-Identifier: GPL-3.0-or-later
//
// The short names of scenario paths and of metrics. Every input that takes a path or a metric
// looks it up here, so a name that a screen prints works in all of them.
#ifndef RECOUP_LOADER_VOCABULARY_H
#define RECOUP_LOADER_VOCABULARY_H

#include <stdbool.h>
#include <stdint.h>

enum scenario_name_kind { SCENARIO_NAMES_PATH, SCENARIO_NAMES_METRIC };

struct scenario_short_name {
    enum scenario_name_kind kind;
    bool is_preferred; // output shows it instead of `full`
    const char *name;  // "min-pause", "bytes"
    const char *full;  // a path as for --set, or a metric's name
};

// Returns a row of the table, or NULL after the last one.
const struct scenario_short_name *scenario_short_name_at(uint32_t index);
// Returns the row of a name as scenario_name_matches compares it, or NULL.
const struct scenario_short_name *scenario_short_name_find(enum scenario_name_kind kind,
                                                           const char *written);
// Returns what a short name stands for, and any other text as it is.
const char *scenario_full_name(enum scenario_name_kind kind, const char *written);
// Returns the preferred name of the Flink option at a path, or NULL if it has none.
const char *scenario_option_short_name(const char *path);
// Compares without regard to case, and with '-', '_' and ' ' as the same character, because a
// screen prints lost-work as "Lost work" and SQL has it as lost_work.
bool scenario_name_matches(const char *written, const char *name);

#endif
