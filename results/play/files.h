// SPDX-License-Identifier: GPL-3.0-or-later
//
// The files that a scenario was read from, as a page may hold them: it simulates from them, so that
// an override means in it what it means to `recoup run`, and it is given away.
#ifndef RECOUP_RESULTS_PLAY_FILES_H
#define RECOUP_RESULTS_PLAY_FILES_H

#include "scenarios/loader/scenario.h"
#include "util/json.h"
#include "util/text.h"

#define RESULTS_PLAY_FILES_MAX 64u
#define RESULTS_PLAY_CONFIG "config-file.yaml" // what --set config-file=FILE means in the page

struct results_play_files {
    char paths[RESULTS_PLAY_FILES_MAX][1024]; // first the scenario
    uint32_t n;
    uint32_t config; // index of Flink's configuration; UINT32_MAX where no file holds it
    size_t common;   // bytes of the folder that all lie in, which the page does not tell
};

// False when there are too many, or a path is too long.
bool results_play_files_find(struct results_play_files *files, const struct scenario *scenario);

// Puts the member "files": the text of each by its path. Secrets are overwritten, and of Flink's
// configuration only what the scenario takes from it is there. False, with one line in `why`, when
// a file cannot be read. `imported` is the scenario of a recorded job, or NULL.
bool results_play_files_put(struct results_json *json, const struct results_play_files *files,
                            const struct scenario *scenario, const struct results_text *imported,
                            struct results_text *why);

#endif
