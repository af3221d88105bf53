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

// Collects known names, then finds the nearest to `name`: at most a third of its letters differ.
struct scenario_nearest {
    const char *written;
    const char *name; // the same, in our words
    const char *best;
    uint32_t distance;
};
void scenario_nearest_init(struct scenario_nearest *nearest, const char *name);
void scenario_nearest_offer(struct scenario_nearest *nearest, const char *known);
// Whether a text may name a scenario, a stage or a sweep.
bool scenario_name_is_legal(const char *name);

// Whether the first segment of a path is a key of the scenario, such as "cluster".
bool scenario_path_starts_with_key(const char *path);
// The key in `config` that a path names, with or without "config."; NULL for a key of the scenario.
// For example, cluster.io-pool.size is an option of Flink, and cluster.workers is not.
const char *scenario_path_option(const char *path);
// Whether a path names a secret option. Names of one's own (a stage "tokenize") are no secrets.
bool scenario_path_is_secret(const char *path);
// Why no file may hold this code point, or NULL if one may.
const char *scenario_character_fault(uint32_t code, bool before_newline);

#endif
