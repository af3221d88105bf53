// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup advise --jobs`: a folder of jobs and one configuration.
#ifndef RECOUP_CLI_FLEET_H
#define RECOUP_CLI_FLEET_H

#include "advisor/advise/experiments/trial.h"
#include "cli/many.h"

// `input` has the configuration, and no job. Returns the exit code.
int cli_fleet(struct cli_many *shared, const struct advise_input *input);

#endif
