// SPDX-License-Identifier: GPL-3.0-or-later
//
// The path of its scenario file that a baseline records, relative to its own folder.
#ifndef RECOUP_COMMANDS_CHECK_NOTES_H
#define RECOUP_COMMANDS_CHECK_NOTES_H

#include "commands/check/check.h"

// Returns the path of the scenario file that a baseline was recorded for, from malloc. The file
// need not exist. NULL: the baseline does not have that path.
char *check_notes_scenario(const char *baseline_path);
// Whether the loaded baseline of an item lacks the path of the item's file, or has another path.
bool check_notes_lack_scenario(const struct check *check, const struct check_item *item);
// Appends the path of the item's file from the folder of its baseline, which must exist. Returns
// false, and appends nothing, if no check of a folder would run this file.
bool check_notes_put_scenario(const struct check *check, const struct check_item *item,
                              struct util_text *text);

#endif
