// SPDX-License-Identifier: GPL-3.0-or-later
//
// A map of settings, nested or with dots in its keys, or both: config.yaml, flinkConfiguration,
// Helm values. Flink joins the keys by dots and the items of a list by semicolons.
#include <string.h>

#include "config/parts.h"
#include "util/secrets.h"

struct walk {
    const struct config_document *document;
    struct {
        uint32_t map;
        uint32_t next; // index into its items
        const char *prefix;
    } stack[CONFIG_DEPTH_MAX];
    uint32_t depth;
};

static void walk_start(struct walk *walk, const struct config_document *document, uint32_t map)
{
    walk->document = document;
    walk->depth = 1;
    walk->stack[0].map = map;
    walk->stack[0].next = 0;
    walk->stack[0].prefix = "";
}

// YAML reads the unquoted template {{ name }} as a map whose only key is a map.
static bool is_template(const struct config_document *document, const struct config_node *node)
{
    return node->flow && node->n == 2 && document->nodes[node->items[0]].flow;
}

// The next value that is no map of its own; false at the end. *key is the dotted one.
static bool walk_next(struct config_reader *reader, struct walk *walk, const char **key,
                      const struct config_node **key_node, const struct config_node **value)
{
    while (walk->depth > 0 && reader->visits < reader->visits_max) {
        const struct config_node *map = &walk->document->nodes[walk->stack[walk->depth - 1].map];
        uint32_t at = walk->stack[walk->depth - 1].next;
        if (at + 1 >= map->n) {
            walk->depth--;
            continue;
        }
        reader->visits++;
        walk->stack[walk->depth - 1].next += 2;
        const char *prefix = walk->stack[walk->depth - 1].prefix;
        *key_node = &walk->document->nodes[map->items[at]];
        *value = &walk->document->nodes[map->items[at + 1]];
        *key = prefix[0] == '\0'
                   ? (*key_node)->text
                   : scenario_print(reader->memory, "%s.%s", prefix, (*key_node)->text);
        if ((*value)->kind != CONFIG_NODE_MAP || (*value)->n == 0 ||
            walk->depth == CONFIG_DEPTH_MAX || is_template(walk->document, *value)) {
            return true;
        }
        walk->stack[walk->depth].map = map->items[at + 1];
        walk->stack[walk->depth].next = 0;
        walk->stack[walk->depth].prefix = *key;
        walk->depth++;
    }
    return false;
}

// YAML reads a secret that ends in a colon as a key without a value, so only Flink's options are
// named. `last` is the part of the dotted key that is on the line itself.
static const char *empty_key_name(struct config_reader *reader, const char *key, const char *last)
{
    bool is_below_secret = scenario_secret_end(key, strlen(key) - strlen(last)) != NULL;
    // It can also be a group of options, such as jobmanager.memory.
    bool is_flink = config_key_is_flink(key) ||
                    config_key_is_flink(scenario_print(reader->memory, "%s.member", key));
    return is_flink && !is_below_secret ? key : "***";
}

static const char *item_text(const struct config_document *document, const struct config_node *item,
                             bool is_unmasked)
{
    if (is_template(document, item)) {
        return "{{ }}";
    }
    return is_unmasked && item->unmasked != NULL ? item->unmasked : item->text;
}

static const char *value_text(struct config_reader *reader, const struct config_document *document,
                              const struct config_node *value, bool is_unmasked)
{
    struct scenario_buffer text = {0};
    if (value->kind != CONFIG_NODE_LIST) {
        return item_text(document, value, is_unmasked);
    }
    for (uint32_t i = 0; i < value->n; i++) {
        const char *part = item_text(document, &document->nodes[value->items[i]], is_unmasked);
        scenario_buffer_append(reader->memory, &text, ";", i == 0 ? 0 : 1);
        scenario_buffer_append(reader->memory, &text, part, strlen(part));
    }
    return text.text != NULL ? text.text : "";
}

// The setting of the same key in the same block; 0 if there is none, else its line.
static uint32_t line_before(const struct config_cluster *cluster, uint32_t block, const char *key)
{
    for (uint32_t i = 0; i < cluster->config.n_settings; i++) {
        const struct config_setting *setting = &cluster->settings[i];
        if (setting->block == block && strcmp(setting->key, key) == 0) {
            return setting->line;
        }
    }
    return 0;
}

#define COMPARED_MAX UINT64_C(20000000) // pairs of keys; a file of more has other faults

// Two equal keys in one map, anywhere in a document, make Flink refuse it. True if there are any.
static bool refuse_twins(struct config_reader *reader, const struct config_document *document)
{
    uint64_t compared = 0;
    bool found = false;
    for (uint32_t i = 0; i < document->n_nodes; i++) {
        const struct config_node *map = &document->nodes[i];
        for (uint32_t k = 2; map->kind == CONFIG_NODE_MAP && k + 1 < map->n; k += 2) {
            const struct config_node *key = &document->nodes[map->items[k]];
            compared += k / 2;
            if (compared > COMPARED_MAX) {
                return found;
            }
            for (uint32_t m = 0; m < k; m += 2) {
                const struct config_node *before = &document->nodes[map->items[m]];
                if (strcmp(before->text, key->text) == 0) {
                    config_complain(reader, true, key->line, key->column,
                                    "duplicate key '%s' (see line %u); Flink rejects such a file",
                                    key->text, (unsigned)before->line);
                    found = true;
                    break;
                }
            }
        }
    }
    return found;
}

void config_map_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                     const struct config_document *document, uint32_t map, bool strict)
{
    struct config_block *place = &reader->clusters[cluster].blocks[block];
    if (document->nodes[map].flow && place->style <= CONFIG_STYLE_STRINGS) {
        place->layout = CONFIG_LAYOUT_FLOW;
    }
    struct walk walk;
    const char *key;
    const struct config_node *key_node;
    const struct config_node *value;
    if (strict && refuse_twins(reader, document)) {
        return;
    }
    walk_start(&walk, document, map);
    while (walk_next(reader, &walk, &key, &key_node, &value)) {
        uint32_t line = line_before(&reader->clusters[cluster], block, key);
        if (config_node_is_null(value) && reader->is_layer && !strict) {
            config_key_remove(reader, cluster, key);
            continue;
        }
        if (config_node_is_null(value)) {
            struct config *config = &reader->clusters[cluster].config;
            const char *name = empty_key_name(reader, key, key_node->text);
            config_complain(reader, false, key_node->line, key_node->column,
                            "key '%s' has no value and is skipped%s", name,
                            strict ? "; Flink rejects such a file" : "");
            if (strict && config->empty_key == NULL) {
                config->empty_key = name;
                config->empty_line = key_node->line;
            }
            continue;
        }
        if (line != 0) {
            config_complain(reader, false, key_node->line, key_node->column,
                            "duplicate key '%s' (see line %u); the last value wins", key,
                            (unsigned)line);
        }
        struct config_setting setting = {
            .key = key,
            .value = value_text(reader, document, value, false),
            .line = key_node->line,
            .column = key_node->column,
            .block = block,
            .outer = (uint32_t)(strlen(key) - strlen(key_node->text))};
        const char *written = value_text(reader, document, value, true);
        setting.unmasked = strcmp(written, setting.value) != 0 ? written : NULL;
        config_setting_add(reader, cluster, &setting);
    }
}

uint32_t config_map_known(struct config_reader *reader, const struct config_document *document,
                          uint32_t map)
{
    struct walk walk;
    const char *key;
    const struct config_node *key_node;
    const struct config_node *value;
    uint32_t dotted = 0;
    uint32_t nested = 0;
    uint32_t all = 0;
    walk_start(&walk, document, map);
    while (walk_next(reader, &walk, &key, &key_node, &value)) {
        bool known = config_key_is_flink(key);
        dotted += known && strcmp(key, key_node->text) == 0 ? 1 : 0;
        nested += known && strcmp(key, key_node->text) != 0 ? 1 : 0;
        all++;
    }
    // A chart's own "rest: {port: 80}" looks like Flink's rest.port; many such keys do not.
    return dotted + (nested * 2 >= all ? nested : 0);
}
