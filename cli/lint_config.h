// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup lint --config FILE`: the doctor's findings about configurations of Flink.
#ifndef RECOUP_CLI_LINT_CONFIG_H
#define RECOUP_CLI_LINT_CONFIG_H

#include "cli/command.h"
#include "scenarios/config/config.h"

// Examines every FILE of --config and each of `paths`. Returns the exit code.
int cli_lint_config(const struct cli_arguments *arguments, const char *const *paths,
                    uint32_t n_paths);

// config_read, for which "-" is standard input.
int cli_read_config(struct config_file *file, const char *path);

// Tells what is wrong with a file that was read, with its lines.
void cli_complain_config(const struct config_file *file);

// Writes the UTC date as "2026-12-18" and returns it; NULL if the clock is invalid.
#define CLI_DATE_SIZE 16u
const char *cli_today(char text[CLI_DATE_SIZE]);

#endif
