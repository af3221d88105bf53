// SPDX-License-Identifier: GPL-3.0-or-later
//
// The path of its scenario file that a baseline records, relative to its own folder.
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

#endif
