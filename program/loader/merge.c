// SPDX-License-Identifier: GPL-3.0-or-later
//
// One tree out of several files. `config` is flattened to Flink's dotted keys, `config-file` is
// laid under it, `base` under everything. Maps of settings merge; lists, laws and values are
// replaced.
#include <stdio.h>
#include <string.h>

#include "loader/loader.h"

// --- config --------------------------------------------------------------------------------------

static void flat_put(struct scenario_loader *loader, struct scenario_node *flat,
                     struct scenario_node *node, const char *key)
{
    const struct scenario_node *first = scenario_node_find(flat, key);
    if (first != NULL) {
        scenario_error(loader, node->key_place, "duplicate key '%s'; it first appears at line %u, "
                                                "column %u",
                       scenario_quote(loader, key), (unsigned)first->key_place.line,
                       (unsigned)first->key_place.column);
        return;
    }
    if (flat->count >= SCENARIO_MAP_KEYS_MAX) {
        scenario_error(loader, node->key_place, "more than %u keys in config",
                       SCENARIO_MAP_KEYS_MAX);
        return;
    }
    node->outer += (uint32_t)(strlen(key) - strlen(node->key));
    node->key = key;
    if (scenario_key_is_secret(key)) {
        scenario_secret_add(loader, node);
    }
    scenario_node_append(flat, node);
}

// Nested maps to dotted keys, in the order of the file.
static struct scenario_node *flatten(struct scenario_loader *loader, struct scenario_node *config)
{
    struct {
        struct scenario_node *next;
        const char *prefix;
    } stack[SCENARIO_DEPTH_MAX + 1];
    uint32_t depth = 1;
    struct scenario_node *flat =
        scenario_node_new(loader, SCENARIO_NODE_MAP, config->origin, config->place);
    flat->key = config->key;
    flat->key_place = config->key_place;
    stack[0].next = config->first;
    stack[0].prefix = "";
    while (depth > 0 && loader->n_errors < SCENARIO_ERRORS_MAX) {
        struct scenario_node *node = stack[depth - 1].next;
        if (node == NULL) {
            depth--;
            continue;
        }
        stack[depth - 1].next = node->next;
        const char *prefix = stack[depth - 1].prefix;
        const char *key = scenario_print(&loader->memory, "%s%s%s", prefix,
                                         prefix[0] == '\0' ? "" : ".", node->key);
        if (node->kind == SCENARIO_NODE_MAP && node->count > 0 && depth <= SCENARIO_DEPTH_MAX) {
            stack[depth].next = node->first;
            stack[depth].prefix = key;
            depth++;
        } else {
            flat_put(loader, flat, node, key);
        }
    }
    return flat;
}

// Whether every key in a child of the root is Flink's, nested or not.
static bool is_flink_child(struct scenario_loader *loader, const struct scenario_node *child)
{
    if (scenario_options_find(SCENARIO_SECTION_ROOT, child->key) != NULL) {
        return false;
    }
    if (child->kind != SCENARIO_NODE_MAP || child->count == 0) {
        return config_key_is_flink(child->key);
    }
    struct scenario_node *map =
        scenario_node_new(loader, SCENARIO_NODE_MAP, child->origin, child->place);
    scenario_node_append(map, scenario_node_copy(loader, child, NULL, NULL));
    const struct scenario_node *leaf = flatten(loader, map)->first;
    while (leaf != NULL && config_key_is_flink(leaf->key)) {
        leaf = leaf->next;
    }
    return leaf == NULL;
}

// Flink's keys at the top of a scenario belong below `config`, and are taken so.
static void adopt_flink_keys(struct scenario_loader *loader, struct scenario_node *root)
{
    struct scenario_node *config = scenario_node_find(root, "config");
    struct scenario_node *next;
    struct scenario_node *child = root->first;
    root->first = root->last = NULL;
    root->count = 0;
    for (; child != NULL; child = next) {
        next = child->next;
        if (!is_flink_child(loader, child)) {
            scenario_node_append(root, child);
            continue;
        }
        if (config == NULL) {
            config = scenario_node_new(loader, SCENARIO_NODE_MAP, child->origin, child->key_place);
            config->key = "config";
            config->key_place = child->key_place;
            scenario_node_append(root, config);
        }
        scenario_warning(loader, child->key_place,
                         "'%s' is a Flink option and is treated as part of 'config'",
                         scenario_quote(loader, child->key));
        scenario_node_append(config, child);
    }
}

static void normalise_config(struct scenario_loader *loader, struct scenario_node *root,
                             enum scenario_origin origin)
{
    const struct scenario_node *given = scenario_node_find(root, "config");
    if (given == NULL || given->kind == SCENARIO_NODE_MAP) {
        adopt_flink_keys(loader, root);
    }
    struct scenario_node *config = scenario_node_find(root, "config");
    struct scenario_node *named = scenario_node_find(root, "config-file");
    bool map = config != NULL && config->kind == SCENARIO_NODE_MAP;
    if (map) {
        scenario_node_put(root, flatten(loader, config));
    }
    if (named != NULL && scenario_config_file_is_valid(named) && (config == NULL || map)) {
        scenario_config_file_lay(loader, root, named,
                                 origin == SCENARIO_BASE ? SCENARIO_BASE : SCENARIO_CONFIG);
    }
}

// --- base ----------------------------------------------------------------------------------------

// The section that a map below `section` is; SCENARIO_SECTION_COUNT where a map is a law or a
// choice.
static enum scenario_section section_below(enum scenario_section section, const char *key)
{
    static const struct {
        const char *key;
        enum scenario_section section;
    } roots[] = {
        {"job", SCENARIO_SECTION_JOB},         {"cluster", SCENARIO_SECTION_CLUSTER},
        {"master", SCENARIO_SECTION_MASTER},   {"storage", SCENARIO_SECTION_STORAGE},
        {"network", SCENARIO_SECTION_NETWORK}, {"expect", SCENARIO_SECTION_EXPECT},
        {"config", SCENARIO_SECTION_CONFIG},   {"estimates", SCENARIO_SECTION_ESTIMATES},
        {"engine", SCENARIO_SECTION_ENGINE},
    };
    for (size_t i = 0; section == SCENARIO_SECTION_ROOT && i < sizeof(roots) / sizeof(roots[0]);
         i++) {
        if (strcmp(roots[i].key, key) == 0) {
            return roots[i].section;
        }
    }
    if (section == SCENARIO_SECTION_STORAGE && strcmp(key, "price") == 0) {
        return SCENARIO_SECTION_PRICE;
    }
    return section == SCENARIO_SECTION_EXPECT ? SCENARIO_SECTION_BOUND : SCENARIO_SECTION_COUNT;
}

// `storage: hdfs` below `storage: {durable-at: sync}` is `storage: {profile: hdfs}`.
static void promote_storage(struct scenario_loader *loader, struct scenario_node *root,
                            const struct scenario_node *over)
{
    struct scenario_node *storage = scenario_node_find(root, "storage");
    const struct scenario_node *other = scenario_node_find(over, "storage");
    if (storage == NULL || storage->kind != SCENARIO_NODE_SCALAR || other == NULL
        || other->kind != SCENARIO_NODE_MAP) {
        return;
    }
    struct scenario_node *map =
        scenario_node_new(loader, SCENARIO_NODE_MAP, storage->origin, storage->place);
    map->key = storage->key;
    map->key_place = storage->key_place;
    scenario_node_put(root, map);
    storage->key = "profile";
    scenario_node_append(map, storage);
}

// Lays `over` over `under`, section by section; at most as deep as sections are.
static void merge(struct scenario_loader *loader, struct scenario_node *under,
                  struct scenario_node *over)
{
    struct {
        enum scenario_section section;
        struct scenario_node *under;
        struct scenario_node *next;
    } stack[4];
    uint32_t depth = 1;
    promote_storage(loader, under, over);
    stack[0].section = SCENARIO_SECTION_ROOT;
    stack[0].under = under;
    stack[0].next = over->first;
    while (depth > 0) {
        struct scenario_node *child = stack[depth - 1].next;
        if (child == NULL) {
            depth--;
            continue;
        }
        stack[depth - 1].next = child->next;
        struct scenario_node *old = scenario_node_find(stack[depth - 1].under, child->key);
        enum scenario_section below = section_below(stack[depth - 1].section, child->key);
        if (old != NULL && old->kind == SCENARIO_NODE_MAP && child->kind == SCENARIO_NODE_MAP
            && below != SCENARIO_SECTION_COUNT && depth < 4) {
            if (child->cluster != NULL) {
                scenario_file_keys_drop(old);
                old->cluster = child->cluster;
            }
            old->key_place = child->key_place;
            old->place = child->place;
            stack[depth].section = below;
            stack[depth].under = old;
            stack[depth].next = child->first;
            depth++;
        } else {
            scenario_node_put(stack[depth - 1].under, child);
        }
    }
    under->place = over->place;
}

static struct scenario_node *base_read(struct scenario_loader *loader, struct scenario_node *named)
{
    if (named->kind != SCENARIO_NODE_SCALAR) {
        scenario_error(loader, named->place, "expected the path of a scenario file, found %s",
                       scenario_node_kind_text(named));
        return NULL;
    }
    const char *path = scenario_path_join(loader, named->place.file, named->text);
    const struct scenario_file *file =
        scenario_file_read(loader, path, named->text, SCENARIO_FILE_BYTES_MAX, named->place);
    struct scenario_node *root =
        file != NULL ? scenario_tree_parse(loader, file, SCENARIO_BASE, SCENARIO_TREE_FILE) : NULL;
    if (root == NULL) {
        return NULL;
    }
    const struct scenario_node *again = scenario_node_find(root, "base");
    if (again != NULL) {
        scenario_error(loader, again->key_place, "a base cannot have a base of its own");
        return NULL;
    }
    named->named_file = file;
    normalise_config(loader, root, SCENARIO_BASE);
    scenario_expect_normalise(loader, scenario_node_find(root, "expect"));
    return root;
}

struct scenario_node *scenario_read(struct scenario_loader *loader,
                                    const struct scenario_file *file)
{
    struct scenario_node *root =
        scenario_tree_parse(loader, file, SCENARIO_GIVEN, SCENARIO_TREE_FILE);
    if (root == NULL) {
        return NULL;
    }
    normalise_config(loader, root, SCENARIO_GIVEN);
    scenario_expect_normalise(loader, scenario_node_find(root, "expect"));
    struct scenario_node *named = scenario_node_find(root, "base");
    if (named == NULL) {
        return root;
    }
    struct scenario_node *base = base_read(loader, named);
    if (base == NULL) {
        return NULL;
    }
    merge(loader, base, root);
    return base;
}
