// SPDX-License-Identifier: GPL-3.0-or-later
//
// The keys that scenarios and sweeps once had. No other part of the loader knows them.
#ifndef RECOUP_LOADER_OLD_KEYS_H
#define RECOUP_LOADER_OLD_KEYS_H

#include "loader/loader.h"

// Renames or removes the old keys of a file that has just been parsed, each with a warning.
void scenario_upgrade_keys(struct scenario_loader *loader, struct scenario_node *root,
                           enum scenario_tree_kind kind);
// Returns today's path for a path into a scenario, after a warning if that is another one.
const char *scenario_upgrade_path(struct scenario_loader *loader, const char *path,
                                  struct scenario_place place);

#endif
