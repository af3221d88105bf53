// SPDX-License-Identifier: GPL-3.0-or-later
//
// "<<: *other" takes over the keys of another map, or of a list of maps. Kubernetes, Helm and
// compose do so; Flink's own config.yaml does not, and reads a key called "<<".
#include <string.h>

#include "config/parts.h"

#define STEPS_MAX 64u                   // maps that one map takes over, all told
#define COMPARED_MAX UINT64_C(20000000) // pairs of keys in one document

static uint32_t merge_at(const struct config_document *document, const struct config_node *map)
{
    for (uint32_t i = 0; i + 1 < map->n; i += 2) {
        const struct config_node *key = &document->nodes[map->items[i]];
        if (key->plain && strcmp(key->text, "<<") == 0) {
            return i;
        }
    }
    return UINT32_MAX;
}

// The keys of `from` that the map does not have yet go in front of its own, which count.
static void take_over(struct scenario_memory *memory, const struct config_document *document,
                      struct config_node *map, const struct config_node *from)
{
    uint32_t *items =
        scenario_allocate_array(memory, (size_t)map->n + from->n + 1, sizeof(*items));
    uint32_t n = 0;
    for (uint32_t i = 0; i + 1 < from->n; i += 2) {
        const char *key = document->nodes[from->items[i]].text;
        if (config_node_value(document, (uint32_t)(map - document->nodes), key) == UINT32_MAX) {
            items[n++] = from->items[i];
            items[n++] = from->items[i + 1];
        }
    }
    memcpy(items + n, map->items, map->n * sizeof(*items));
    map->items = items;
    map->n += n;
}

static void drop_pair(struct scenario_memory *memory, struct config_node *map, uint32_t at)
{
    uint32_t *items = scenario_allocate_array(memory, map->n + 1, sizeof(*items));
    memcpy(items, map->items, at * sizeof(*items));
    memcpy(items + at, map->items + at + 2, (map->n - at - 2) * sizeof(*items));
    map->items = items;
    map->n -= 2;
}

void config_document_merge(struct config_reader *reader, struct config_document *document)
{
    uint64_t compared = 0;
    for (uint32_t i = 0; i < document->n_nodes; i++) {
        struct config_node *map = &document->nodes[i];
        uint32_t at = map->kind == CONFIG_NODE_MAP ? merge_at(document, map) : UINT32_MAX;
        for (uint32_t step = 0; at != UINT32_MAX; at = merge_at(document, map)) {
            const struct config_node *value = &document->nodes[map->items[at + 1]];
            uint32_t n = value->kind == CONFIG_NODE_LIST ? value->n : 1;
            const uint32_t first = map->items[at + 1];
            drop_pair(reader->memory, map, at);
            for (uint32_t k = 0; k < n; k++, step++) {
                const struct config_node *from =
                    &document->nodes[value->kind == CONFIG_NODE_LIST ? value->items[k] : first];
                compared += ((uint64_t)from->n + 1) * ((uint64_t)map->n + 1);
                if (step == STEPS_MAX || compared > COMPARED_MAX) {
                    config_complain(reader, true, map->line, map->column,
                                    "this map inherits too many values through '<<'");
                    return;
                }
                if (from->kind == CONFIG_NODE_MAP) {
                    take_over(reader->memory, document, map, from);
                }
            }
        }
    }
}
