// SPDX-License-Identifier: GPL-3.0-or-later
//
// The runs of a crash curve: one JobManager failure per run, spread evenly over the job.
#ifndef RECOUP_TOOLS_CURVE_RUNS_H
#define RECOUP_TOOLS_CURVE_RUNS_H

#include "experiment/run/crash_curve.h"
#include "experiment/table.h"

struct curve {
    struct run_crash_curve result;   // the caller sets scenario, failure, faultless_ns and asked
    struct experiment_table crashes; // one case per point, for experiment_fill
};

// Loads the scenario at `path` once per point, with that point's crash as its only fault. Returns
// the first case that is invalid, or NULL. Release the curve in either case.
const struct scenario *curve_prepare(struct curve *curve, const char *path,
                                     const struct scenario_overrides *overrides);
// Completes `result` after execution. Points that an interruption skipped are omitted.
void curve_collect(struct curve *curve);
// Releases the runs. Accepts a zeroed curve.
void curve_release(struct curve *curve);

#endif
