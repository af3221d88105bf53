// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stores what the verdict on a sweep needs besides its runs: what the rules find in the files of a
// configuration, and the result of an `expect` that was written for other faults.
#ifndef RECOUP_TUNING_JUDGEMENT_H
#define RECOUP_TUNING_JUDGEMENT_H

#include "fixes/cells/job.h"
#include "tuning/choice/selection.h"

struct sweep_judge {
    const struct scenario_sweep *sweep;
    struct advise_input input; // supplies the means to make runs
    uint32_t shard, shards;    // 1 of 1: all
    enum advise_status status; // of those runs
};

// Stores them for the points that selection_judge reads. No shard knows the best point, so each
// stores the findings of its share of all points, and tests no `expect`. Returns a SQLite code.
int sweep_prepare_verdict(struct sweep_judge *judge, struct grid *grid,
                          const struct selection *selection);
// If a sweep compares files, stores the findings of all its points, because they decide which file
// is best. Returns a SQLite code.
int sweep_prepare_comparison(const struct scenario_sweep *sweep, struct grid *grid);
// The runs that such a test of the best point takes in each condition; 0 if there is none.
uint64_t sweep_count_expect_runs(const struct sweep_judge *judge);

#endif
