// SPDX-License-Identifier: GPL-3.0-or-later
//
// More runs for a statistical baseline, in memory only. They are simulated with the settings that
// the baseline records, and count only if those settings reproduce every recorded run.
#ifndef RECOUP_CAMPAIGNS_REGRESSION_EXTENSION_H
#define RECOUP_CAMPAIGNS_REGRESSION_EXTENSION_H

#include "campaigns/regression/check.h"
#include "campaigns/regression/sample.h"

struct campaign_extension {
    struct scenario_baseline baseline; // borrows from the item's, and must not be released
    struct scenario_baseline_crash *rows;
    const char *causes[MODEL_ROOT_COUNT]; // of wrong output
};

// Gives the item's baseline at least as many runs as `sample`, which has the current settings.
// Returns a code and appends to `problems` like campaign_sample_run. The extension must be
// released in every case.
uint32_t campaign_extension_make(struct campaign_extension *extension,
                                 const struct campaign_check_item *item,
                                 const struct campaign_sample *sample,
                                 struct results_text *problems);
// Frees the runs. Accepts a zeroed extension.
void campaign_extension_release(struct campaign_extension *extension);
// Whether the baseline can be extended to `runs`. This may repeat its recorded runs.
bool campaign_extension_is_possible(const struct campaign_check_item *item,
                                    const struct campaign_sample *sample, uint32_t runs);
// Returns the number of runs to try after `runs` left a comparison unclear; `runs` at the limit.
uint32_t campaign_extension_advised_runs(const struct scenario_baseline *baseline, uint32_t runs);

#endif
