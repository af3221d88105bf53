// SPDX-License-Identifier: GPL-3.0-or-later
//
// The standard experiment of tuning and of statistical baselines: one JobManager process crash per
// run, at a uniformly distributed time.
#ifndef RECOUP_SCENARIOS_LOADER_CRASH_H
#define RECOUP_SCENARIOS_LOADER_CRASH_H

#include "scenarios/loader/scenario.h"

// Appends a value for the path `faults`: that crash, followed by the scenario's faults that do not
// target the JobManager. These include the faults of `--fault`, which must not be applied again.
void scenario_crash_faults(const struct scenario *scenario, struct results_text *faults);

#endif
