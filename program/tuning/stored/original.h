// SPDX-License-Identifier: GPL-3.0-or-later
//
// The files from which a stored sweep was made, as they are today.
#ifndef RECOUP_TUNING_STORED_ORIGINAL_H
#define RECOUP_TUNING_STORED_ORIGINAL_H

#include "database/grid/grid.h"

// Appends the warning for a grid that `has_changed_job`, which names a newer database if it can.
void original_describe_change(const struct grid *grid, struct util_text *text);
// Appends the command `recoup NAME` for the job of one condition, with its overrides and with what
// the sweep accepted.
void original_command(const struct grid *grid, const char *name, struct util_text *text);
// The same for the job without any condition, unless an axis names its file.
void original_plain_command(const struct grid *grid, const char *name, struct util_text *text);
// Appends the overrides under the sweep's key `fixes`. Returns a SQLite code.
int original_read_fixes(const struct grid *grid, struct hazard_overrides *fixes);

#endif
