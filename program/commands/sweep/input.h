// SPDX-License-Identifier: GPL-3.0-or-later
//
// The argument of `recoup sweep`: a sweep file, or a job that gets the default sweep.
#ifndef RECOUP_COMMANDS_SWEEP_INPUT_H
#define RECOUP_COMMANDS_SWEEP_INPUT_H

#include "commands/advise/advisor.h"
#include "commands/sweep/steps.h"

// Loads the sweep, and prints its file for --print-sweep. Returns an exit code, after a message if
// that is not CLI_DONE. `sweep` must be zeroed, and released afterwards.
// For a job, or a file with advised fixes, `advised` receives the plan; otherwise it stays zeroed.
int cli_sweep_load(struct cli_advisor *advisor, struct advice_sweep_job *advised,
                   struct scenario_sweep *sweep);

#endif
