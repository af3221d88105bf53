// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the commands that read stored results find out that these are out of date.
#ifndef RECOUP_CLI_SWEEPS_STALE_H
#define RECOUP_CLI_SWEEPS_STALE_H

#include "database/grid/grid.h"

// Reads a sweep as grid_read does, or as grid_read_one with `is_one`, and compares its jobs with
// their files.
enum grid_status cli_read_sweep(struct grid *grid, const char *path, const char *sweep,
                                bool is_one);
// Warns if the results come from another model or build, or from files that have changed. It uses
// standard error, because JSON, data and single figures have no place for a warning.
void cli_warn_if_stale(const struct grid *grid);

#endif
