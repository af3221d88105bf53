// SPDX-License-Identifier: GPL-3.0-or-later
//
// Starts a program that does not outlive this one.
#ifndef RECOUP_CLI_INPUTS_SPAWN_H
#define RECOUP_CLI_INPUTS_SPAWN_H

#include <sys/types.h>

// Starts argv[0] from the PATH, with `streams` as its descriptors 0 to 2. On Linux, it is killed
// when this process ends in any way. Returns 0 or an errno value; after 0, wait for `*child`.
int cli_spawn(pid_t *child, char *const argv[], const int streams[3]);

#endif
