// SPDX-License-Identifier: GPL-3.0-or-later
#include "config/symbols.h"

// Only config_symbols_add allocates, and the region frees everything.
#define uthash_malloc(size) scenario_allocate(memory, size)
#define uthash_free(pointer, size) (void)(pointer)
#define uthash_fatal(message) (void)0 // scenario_allocate never returns NULL
#include <uthash.h>

struct config_symbols {
    void *value;
    UT_hash_handle hh;
};

void *config_symbols_find(const struct config_symbols *table, const char *name)
{
    struct config_symbols *entry = NULL;
    HASH_FIND_STR(table, name, entry);
    return entry != NULL ? entry->value : NULL;
}

void config_symbols_add(struct scenario_memory *memory, struct config_symbols **table,
                        const char *name, void *value)
{
    struct config_symbols *entry = scenario_allocate(memory, sizeof(*entry));
    entry->value = value;
    HASH_ADD_KEYPTR(hh, *table, name, (unsigned)strlen(name), entry);
}
