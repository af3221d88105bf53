// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tables of values by name, in the memory of a region. They are for look-ups, and never walked.
#ifndef RECOUP_CONFIG_SYMBOLS_H
#define RECOUP_CONFIG_SYMBOLS_H

#include "util/region.h"

struct config_symbols; // NULL is an empty table

// Returns the value of a name, or NULL.
void *config_symbols_find(const struct config_symbols *table, const char *name);
// Adds a name that the table does not have. `name` must last as long as the table.
void config_symbols_add(struct scenario_memory *memory, struct config_symbols **table,
                        const char *name, void *value);

#endif
