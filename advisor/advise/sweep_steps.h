// SPDX-License-Identifier: GPL-3.0-or-later
//
// What every sweep does after its runs: find the known issues and their fixes, choose, and test the
// choice for harm.
#ifndef RECOUP_ADVISOR_ADVISE_SWEEP_STEPS_H
#define RECOUP_ADVISOR_ADVISE_SWEEP_STEPS_H

#include "advisor/advise/advice.h"
#include "results/recommend/study.h"

struct advice_sweep {
    const struct scenario_sweep *sweep;
    struct advice *advice;     // whose plan the points have; NULL if they run as written
    struct advise_input input; // supplies the means to make runs
    const char *command;       // that repeats the sweep, without --db
    enum advise_status status; // of the runs that the steps have made
};

// Takes the steps, stores their findings, and decides `study` again. If the scenario is not valid
// without the axes, nothing is tested. Returns a SQLite code.
int advice_conclude_sweep(struct advice_sweep *steps, struct survey *survey, struct study *study);

#endif
