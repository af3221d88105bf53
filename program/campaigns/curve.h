// SPDX-License-Identifier: GPL-3.0-or-later
//
// The runs of a crash curve: one JobManager failure per run, spread evenly over the job.
#ifndef RECOUP_CAMPAIGNS_CURVE_H
#define RECOUP_CAMPAIGNS_CURVE_H

#include "campaigns/many.h"
#include "results/run/crash_curve.h"

struct campaign_curve {
    struct results_crash_curve result; // the caller sets scenario, failure, faultless_ns and asked
    struct campaign_many crashes;      // one case per point, for campaign_many_execute
};

// Loads the scenario at `path` once per point, with that point's crash as its only fault. Returns
// the first case that is invalid, or NULL. Release the curve in either case.
const struct scenario *campaign_curve_prepare(struct campaign_curve *curve, const char *path,
                                              const struct scenario_overrides *overrides);
// Completes `result` after execution. Points that an interruption skipped are omitted.
void campaign_curve_collect(struct campaign_curve *curve);
// Releases the runs. Accepts a zeroed curve.
void campaign_curve_release(struct campaign_curve *curve);

#endif
