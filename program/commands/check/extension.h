// SPDX-License-Identifier: GPL-3.0-or-later
//
// More runs for a statistical baseline, in memory only. They are simulated with the settings that
// the baseline records, and count only if those settings reproduce every recorded run.
#ifndef RECOUP_COMMANDS_CHECK_EXTENSION_H
#define RECOUP_COMMANDS_CHECK_EXTENSION_H

#include "commands/check/check.h"
#include "commands/check/sample.h"

struct check_extension {
    struct scenario_baseline baseline; // borrows from the item's, and must not be released
    struct scenario_baseline_crash *rows;
    const char *causes[MODEL_ROOT_COUNT]; // of wrong output
};

// Gives the item's baseline at least as many runs as `sample`, which has the current settings.
// Returns a code and appends to `problems` like check_sample_run. The extension must be
// released in every case.
uint32_t check_extension_make(struct check_extension *extension, const struct check_item *item,
                              const struct check_sample *sample, struct util_text *problems);
// Frees the runs. Accepts a zeroed extension.
void check_extension_release(struct check_extension *extension);
// Whether the baseline can be extended to `runs`. This may repeat its recorded runs.
bool check_extension_is_possible(const struct check_item *item, const struct check_sample *sample,
                                 uint32_t runs);
// Returns the number of runs to try after `runs` left a comparison unclear; `runs` at the limit.
uint32_t check_extension_advised_runs(const struct scenario_baseline *baseline, uint32_t runs);

#endif
