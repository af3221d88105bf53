// SPDX-License-Identifier: GPL-3.0-or-later
//
// The runs of a sample that have the scenario's own faults: whether they meet its bounds, and
// whether its faults were injected. No baseline accepts the miss of a statistical bound.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_BOUNDS_H
#define RECOUP_CAMPAIGNS_REGRESSION_BOUNDS_H

#include "campaigns/regression/sample.h"
#include "util/json.h"

struct campaign_bounds {
    struct results_text misses;   // lines: the statistical bounds that fail the check
    struct results_text warnings; // lines
    bool has_untested;            // a bound, a fault or the history
};

// Judges the runs. `json` receives the members "faults" and "statistical_bounds", and may be NULL.
// `own` must be released.
void campaign_bounds_judge(struct campaign_bounds *own, const struct campaign_sample *sample,
                           struct results_json *json);
// Frees the texts.
void campaign_bounds_release(struct campaign_bounds *own);

#endif
