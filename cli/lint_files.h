// SPDX-License-Identifier: GPL-3.0-or-later
//
// Detects the type of the files that `recoup lint` is given.
#ifndef RECOUP_CLI_LINT_FILES_H
#define RECOUP_CLI_LINT_FILES_H

#include <stdint.h>

enum cli_lint_type {
    CLI_LINT_SCENARIO, // also a folder, a pipe and a file that cannot be read
    CLI_LINT_SWEEP,
    CLI_LINT_CONFIG, // a Flink configuration, valid or not
    CLI_LINT_OTHER
};

// Returns the type of a file, judged by its content.
enum cli_lint_type cli_lint_type_of(const char *path);

// Returns the path of a scenario whose `base` is the given file, from malloc; NULL if none is
// found. Searches `paths`, then the folder of the base, then the working directory.
char *cli_lint_find_user(const char *base, const char *const *paths, uint32_t n_paths);

#endif
