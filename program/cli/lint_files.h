// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds the files that `recoup lint` checks, and detects their types.
#ifndef RECOUP_CLI_LINT_FILES_H
#define RECOUP_CLI_LINT_FILES_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "experiment/run/lint.h"

enum cli_lint_type {
    CLI_LINT_SCENARIO, // also a pipe and a file that cannot be read
    CLI_LINT_SWEEP,
    CLI_LINT_CONFIG, // a Flink configuration, valid or not
    CLI_LINT_OTHER
};

struct cli_lint_file {
    char *path;
    enum cli_lint_type type;
    bool is_named; // on the command line, rather than found in a folder
};

struct cli_lint_files { // starts zeroed, except for is_strict
    struct cli_lint_file *list;
    uint32_t count, capacity;
    uint32_t counts[CLI_LINT_OTHER + 1]; // by type; those of other types in folders are not listed
    bool has_folder;
    bool is_strict; // warnings fail too
    struct run_printed printed; // the messages about these files so far
};

// Adds a file, or the files below a folder. With `is_config`, a file is taken for a configuration,
// and only those are taken from a folder. Returns an exit code, after a message if it is not 0.
int cli_lint_files_add(struct cli_lint_files *files, const char *path, bool is_config);
// Like cli_complain_input, but skips the messages that have been printed for another file.
void cli_lint_complain(struct cli_lint_files *files, const struct scenario_message *messages,
                       uint32_t n_messages, const char *severity);
// Frees the list.
void cli_lint_files_release(struct cli_lint_files *files);

// The length of the path in FILE#NAME, or of all of `given` if it selects no configuration.
size_t cli_lint_path_size(const char *given);

// Returns the path of a scenario whose `base` is the given file, from malloc; NULL if none is
// found. Searches `paths`, then the folder of the base, then the working directory.
char *cli_lint_find_user(const char *base, const char *const *paths, uint32_t n_paths);

#endif
