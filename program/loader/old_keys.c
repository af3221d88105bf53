// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/old_keys.h"

#include <string.h>

static const struct old_key {
    enum scenario_tree_kind kind;
    const char *section; // the top-level map, or list of maps, with the key; NULL: the top level
    const char *key;
    const char *successor; // in the same map; NULL: the key has no effect
} old_keys[] = {
    {SCENARIO_TREE_FILE, "storage", "open", "create"},
    {SCENARIO_TREE_SWEEP, NULL, "measure", NULL},
    {SCENARIO_TREE_SWEEP, NULL, "stop-early", NULL},
    {SCENARIO_TREE_SWEEP, NULL, "reasons", NULL},
    {SCENARIO_TREE_SWEEP, "sensitivity", "reasons", NULL},
};
#define N_OLD_KEYS (sizeof(old_keys) / sizeof(old_keys[0]))

static void warn(struct scenario_loader *loader, const struct old_key *old,
                 struct scenario_place place)
{
    if (old->successor == NULL) {
        scenario_warning(loader, place, "'%s' has no effect any more; remove it", old->key);
    } else {
        scenario_warning(loader, place, "'%s' is now called '%s'; rename it", old->key,
                         old->successor);
    }
}

static void upgrade(struct scenario_loader *loader, struct scenario_node *map,
                    const struct old_key *old)
{
    struct scenario_node *node = scenario_node_find(map, old->key);
    if (node == NULL) {
        return;
    }
    if (old->successor != NULL && scenario_node_find(map, old->successor) != NULL) {
        scenario_error(loader, node->key_place, "'%s' is the old name of '%s'; remove one of them",
                       old->key, old->successor);
        return;
    }
    warn(loader, old, node->key_place);
    if (old->successor != NULL) {
        node->key = old->successor;
    } else {
        scenario_node_remove(map, old->key);
    }
}

void scenario_upgrade_keys(struct scenario_loader *loader, struct scenario_node *root,
                           enum scenario_tree_kind kind)
{
    for (const struct old_key *old = old_keys; old < old_keys + N_OLD_KEYS; old++) {
        struct scenario_node *map =
            old->section != NULL ? scenario_node_find(root, old->section) : root;
        if (old->kind != kind || map == NULL) {
            continue;
        }
        if (map->kind == SCENARIO_NODE_MAP) {
            upgrade(loader, map, old);
        }
        for (struct scenario_node *item = map->kind == SCENARIO_NODE_LIST ? map->first : NULL;
             item != NULL; item = item->next) {
            upgrade(loader, item, old);
        }
    }
}

static const char *path_of(struct scenario_loader *loader, const char *section, const char *key)
{
    return section != NULL ? scenario_print(&loader->memory, "%s.%s", section, key) : key;
}

const char *scenario_upgrade_path(struct scenario_loader *loader, const char *path,
                                  struct scenario_place place)
{
    for (const struct old_key *old = old_keys; old < old_keys + N_OLD_KEYS; old++) {
        if (old->kind == SCENARIO_TREE_FILE && old->successor != NULL &&
            strcmp(path, path_of(loader, old->section, old->key)) == 0) {
            warn(loader, old, place);
            return path_of(loader, old->section, old->successor);
        }
    }
    return path;
}
