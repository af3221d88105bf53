// SPDX-License-Identifier: GPL-3.0-or-later
//
// Finds, lists and copies the files that are bundled with a build or an installation.
// The name tpcds/q72-defaults stands for share/recoup/scenarios/tpcds/q72-defaults.yaml.
#ifndef RECOUP_CLI_SHIPPED_H
#define RECOUP_CLI_SHIPPED_H

#include "cli/command.h"

#define CLI_PATH_SIZE 4096u // of a path that the system gives, terminated (PATH_MAX of Linux)

// Puts the path of the shipped file or folder in the place of each word that names one, unless the
// word names something from the working directory, too. The paths live as long as `arguments`.
void cli_shipped_resolve(struct cli_arguments *arguments);

// The path of share/recoup/NAME. False if it does not exist.
bool cli_shipped_path(const char *name, char path[CLI_PATH_SIZE]);
// The folder of the bundled scenarios, with a final slash. False if it does not exist.
bool cli_shipped_folder(char path[CLI_PATH_SIZE]);
// `recoup list scenarios`: name and question of each, as text or as JSON. Returns an exit code.
int cli_shipped_list(bool json);

#endif
