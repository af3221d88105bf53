// SPDX-License-Identifier: GPL-3.0-or-later
//
// The scenario that a baseline belongs to. A copy of a scenario keeps its name, and so finds the
// baseline of the original.
#ifndef RECOUP_COMMANDS_CHECK_OWNER_H
#define RECOUP_COMMANDS_CHECK_OWNER_H

#include "commands/check/check.h"

// Returns the path of another file that the loaded item's baseline was recorded for and still
// guards, from malloc. NULL: there is none, or the baseline records no path.
char *check_other_owner(const struct check *check, const struct check_item *item);

#endif
