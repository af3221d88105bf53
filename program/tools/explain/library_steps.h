// SPDX-License-Identifier: GPL-3.0-or-later
//
// The last events and actions of librecoup in a simulated run, as `recoup store replay` prints
// them. Both functions repeat the run, so that other runs need not keep any steps.
#ifndef RECOUP_TOOLS_EXPLAIN_LIBRARY_STEPS_H
#define RECOUP_TOOLS_EXPLAIN_LIBRARY_STEPS_H

#include "models/run.h"
#include "util/text.h"

// Appends the last steps up to the end of simulation event `number`. Returns 0 or a SIM_E code.
int explain_steps_until_event(const struct model_config *config,
                              const struct model_run_options *options, struct sim_arena *arena,
                              uint64_t number, struct util_text *text);

// Runs the scenario in a child process. If an assertion fails there, appends the last steps and the
// assertion's message, and returns true.
bool explain_steps_until_assertion(const struct model_config *config, struct sim_arena *arena,
                                   struct util_text *text);

#endif
