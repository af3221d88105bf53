// SPDX-License-Identifier: GPL-3.0-or-later
//
// Facts that a baseline has beside its runs. Versions 1 to 5 keep them in comments, which are read
// only here:
//
//     # Scenario file, relative to this folder: ../ci/job.yaml
//     # Outcome of the scenario's own run: finished
//     # Options that are not simulated; recoup check reads this list:
//     #   taskmanager.memory.process.size = 8g
#ifndef RECOUP_CAMPAIGNS_REGRESSION_NOTES_H
#define RECOUP_CAMPAIGNS_REGRESSION_NOTES_H

#include "campaigns/regression/check.h"

// Returns the path of the scenario file that a baseline was recorded for, from malloc. The file
// need not exist. NULL: the baseline does not have that path.
char *campaign_notes_scenario(const char *baseline_path);
// Whether the loaded baseline of an item lacks the path of the item's file, or has another path.
bool campaign_notes_lack_scenario(const struct campaign_check *check,
                                  const struct campaign_check_item *item);
// Appends the path of the item's file from the folder of its baseline, which must exist. Returns
// false, and appends nothing, if no check of a folder would run this file.
bool campaign_notes_put_scenario(const struct campaign_check *check,
                                 const struct campaign_check_item *item, struct results_text *text);

// Returns the outcome of the scenario's own run in a statistical baseline; MODEL_OUTCOME_COUNT if
// the baseline does not have it.
enum model_outcome campaign_notes_outcome(const struct scenario_baseline *baseline);

// Passes each "KEY = VALUE" of the options that are not simulated to `add`. Returns false if the
// baseline does not have that list.
bool campaign_notes_unsimulated(const struct scenario_baseline *baseline,
                                void (*add)(void *context, const char *option), void *context);

#endif
