// SPDX-License-Identifier: GPL-3.0-or-later
//
// The advice around a sweep with advised fixes. They are proposed before its runs. Afterwards its
// best point is the tuning, and the table of the advice decides.
#ifndef RECOUP_COMMANDS_SWEEP_STEPS_H
#define RECOUP_COMMANDS_SWEEP_STEPS_H

#include "commands/advise/advice.h"
#include "commands/recommend/choice/selection.h"

struct advice_sweep_job { // the job of a sweep; must not be moved
    struct hazard_overrides sets, vary;
    struct util_text imported;
    struct scenario_overrides overrides;
    char *path;
    struct advice advice;
};

// Opens the job of a sweep file, and proposes its fixes. `job` must be zeroed, and is to be
// released. `input` supplies the means to make runs. Errors go to the status of the advice's job.
void advice_plan_sweep(struct advice_sweep_job *job, const struct scenario_sweep *sweep,
                       struct advise_input input);
// Frees such a job. Accepts a zeroed one.
void advice_sweep_job_release(struct advice_sweep_job *job);
// Decides after the runs, if selection_can_be_advised. The advice is stored, and the selection
// adopts it. Returns a SQLite code.
int advice_conclude_sweep(struct advice *advice, struct grid *grid, struct selection *selection);
// Stores the findings that selection_judge needs. No shard knows the best point, so each stores its
// share of all points. `shard` counts from 1. Returns a SQLite code.
int advice_store_findings(const struct scenario_sweep *sweep, struct grid *grid,
                          const struct selection *selection, uint32_t shard, uint32_t shards);

#endif
