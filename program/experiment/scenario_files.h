// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which files below a path are scenarios, and where their baselines are.
//
// A file that is named itself is always taken for a scenario. Below a folder, YAML and JSON files
// are recognised as loader/outline.h describes, in the order of their names. Hidden
// entries and symbolic links to folders are skipped. A file that cannot be read counts as a
// scenario, so that it fails. A scenario is not run for itself if it has no `about` and is the
// `base` of another, or if it is the `scenario` of a sweep in a folder above it. A check
// still runs such a file if it has a baseline.
//
// The baseline of a scenario is NAME.yaml, NAME being the scenario's, in the folder given, or else
// in the nearest of the folders `baselines` and `results/baselines`, seen from the scenario's own
// folder upwards to the one that holds `.git`, at most 16 levels.
#ifndef RECOUP_EXPERIMENT_SCENARIO_FILES_H
#define RECOUP_EXPERIMENT_SCENARIO_FILES_H

#include <stdbool.h>
#include <stdint.h>

#include "util/text.h"

#define EXPERIMENT_FILES_MAX 100000u // scenarios of one experiment
#define EXPERIMENT_DEPTH_MAX 32u     // folders in one another

// What a file is, by its top-level keys.
enum experiment_kind { EXPERIMENT_KIND_OTHER, EXPERIMENT_KIND_SCENARIO, EXPERIMENT_KIND_SWEEP };
enum experiment_kind experiment_kind_of(const char *path); // OTHER also for what cannot be read
// If a file that is no scenario is a Flink configuration, a log or a database, appends a line with
// the command that takes it, and returns true. `command` is that for a configuration, such as
// "lint --config".
bool experiment_describe_misplaced(const char *path, const char *command, struct util_text *text);

struct experiment_file {
    char *path; // as given, or below what was given
    bool named; // itself on the command line
    bool readable;
    bool has_about;
    char *base;  // path of its base; NULL: none
    bool serves; // others as a base, or a sweep as its job: it is not run for itself
};

struct experiment_files {
    struct experiment_file *list;
    uint32_t count, capacity;
    char **jobs; // scenarios of sweeps, in folders below these
    uint32_t n_jobs, jobs_capacity;
    char **others; // the files below folders that are no scenarios, if they were asked for
    uint32_t n_others, others_capacity;
    bool lists_others;
    uint32_t n_other;   // YAML and JSON files that are no scenarios
    char message[512];  // after a failure
};

// Collects. False: `message` says what failed (a path that does not exist, a folder that cannot be
// read, too many files). To be released in any case.
bool experiment_files_find(struct experiment_files *files, const char *const *paths,
                           uint32_t n_paths);
// The same, and lists `others` too.
bool experiment_files_find_all(struct experiment_files *files, const char *const *paths,
                               uint32_t n_paths);
void experiment_files_release(struct experiment_files *files);

// The folder of the scenario's baselines, from malloc. `*exists` says whether it is there; if not,
// it is where they would be made: `baselines` beside the scenario.
char *experiment_baselines_folder(const char *scenario_path, bool *exists);

#endif
