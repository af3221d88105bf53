// SPDX-License-Identifier: GPL-3.0-or-later
//
// The scenarios among the files of `recoup lint` that use its configurations and SQL scripts.
#ifndef RECOUP_CLI_LINT_USERS_H
#define RECOUP_CLI_LINT_USERS_H

#include "cli/lint_files.h"
#include "config/config.h"

struct cli_lint_users { // starts zeroed
    struct cli_lint_use *uses;
    uint32_t n_uses, uses_capacity;
    struct scenario *scenarios;
    uint32_t n_scenarios;
    struct cli_lint_copy *copies; // a list of the configurations that have been given comments
};

// Loads the valid scenarios among `files` that have a config-file.
void cli_lint_users_find(struct cli_lint_users *users, const struct cli_lint_files *files);
// Whether one of them has the file at `path` as a SQL script, and so judges it.
bool cli_lint_users_judge_script(const struct cli_lint_users *users, const char *path);
// Returns one configuration of a file with the comments added by which all its users suppress a
// rule. The result is valid until `users` is released.
const struct config *cli_lint_users_add_comments(struct cli_lint_users *users,
                                                 const struct config_file *file,
                                                 const struct config *config, const char *today);
// Frees the scenarios.
void cli_lint_users_release(struct cli_lint_users *users);

#endif
