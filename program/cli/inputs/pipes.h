// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a shell hands over as a pipe, `recoup run <(envsubst < job.yaml)`, can be read once.
// Commands read their files as often as they like, so it is kept in a file that has no name.
#ifndef RECOUP_CLI_INPUTS_PIPES_H
#define RECOUP_CLI_INPUTS_PIPES_H

#include "cli/command.h"

// Puts a file in the place of each pipe that a word or an option names as /dev/fd/N and that can be
// read, and in the place of standard input if a job is "-". Returns an exit code, after a message
// if that is not CLI_DONE.
int cli_pipes_keep(const struct cli_arguments *arguments);

// True for a pipe with a name of its own (mkfifo), which stays one: it can be read once.
bool cli_pipes_is(const char *path);

#endif
