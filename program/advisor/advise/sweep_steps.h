// SPDX-License-Identifier: GPL-3.0-or-later
//
// What every sweep does after its runs: find the known issues and their fixes, choose, and test the
// choice for harm. A file with `fixes: advised` finds its fixes before the runs.
#ifndef RECOUP_ADVISOR_ADVISE_SWEEP_STEPS_H
#define RECOUP_ADVISOR_ADVISE_SWEEP_STEPS_H

#include "advisor/advise/advice.h"
#include "results/recommend/choice/study.h"

struct advice_sweep_job { // the job of a sweep file; must not be moved
    struct hazard_overrides sets, axes;
    struct results_text imported;
    struct scenario_overrides overrides;
    char *path;
    struct advice advice;
};

// Chooses the fixes for a sweep file as for --vary with its axes. `job` must be zeroed, and is to
// be released. `input` supplies the means to make runs. Errors go to the status of the advice's
// job.
void advice_plan_sweep(struct advice_sweep_job *job, const struct scenario_sweep *sweep,
                       struct advise_input input);
// The advice whose fixes the points of a sweep have, or NULL if they run as written. Accepts a
// zeroed job.
struct advice *advice_of_sweep(struct advice_sweep_job *job, const struct scenario_sweep *sweep);
// Frees such a job. Accepts a zeroed one.
void advice_sweep_job_release(struct advice_sweep_job *job);

struct advice_sweep {
    const struct scenario_sweep *sweep;
    struct advice *advice;     // whose plan the points have; NULL if they run as written
    struct advise_input input; // supplies the means to make runs
    const char *command;       // that repeats the sweep, without --db
    enum advise_status status; // of the runs that the steps have made
};

// Stores the known issues that hit each point, and decides `study` again. `advice` has a plan for
// the job, or is NULL. Returns a SQLite code.
int advice_store_issues(const struct advice_sweep *steps, const struct advice *advice,
                        struct survey *survey, struct study *study);
// Takes all steps, stores their findings, and decides `study` again. If the scenario is not valid
// without the axes, nothing is tested. Returns a SQLite code.
int advice_conclude_sweep(struct advice_sweep *steps, struct survey *survey, struct study *study);

#endif
