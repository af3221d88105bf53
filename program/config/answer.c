// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a running JobManager says: GET /jobmanager/config answers [{"key": "...", "value": "..."}].
#include "config/parts.h"

bool config_answer_read(struct config_reader *reader, const struct config_document *document,
                        uint32_t list)
{
    const struct config_node *node = &document->nodes[list];
    if (node->kind != CONFIG_NODE_LIST || node->n == 0) {
        return false;
    }
    const char *version = config_node_text(document, node->items[0], CONFIG_VERSION_ENTRY);
    uint32_t first = version[0] != '\0' ? 1 : 0;
    if (first == node->n || config_node_value(document, node->items[first], "key") == UINT32_MAX ||
        config_node_value(document, node->items[first], "value") == UINT32_MAX) {
        return false;
    }
    uint32_t cluster = config_cluster_add(reader, "", node->line);
    config_release_add(reader, &reader->clusters[cluster].config,
                       (struct config_release){.text = version,
                                               .origin = CONFIG_VERSION_ENTRY,
                                               .weight = CONFIG_RELEASE_RUNNING},
                       node->line);
    struct config_block block = {.wrapper = CONFIG_WRAPPER_ANSWER,
                                 .style = CONFIG_STYLE_YAML,
                                 .path = "",
                                 .line = node->line};
    uint32_t index = config_block_add(reader, cluster, &block);
    for (uint32_t i = first; i < node->n; i++) {
        uint32_t key = config_node_value(document, node->items[i], "key");
        uint32_t value = config_node_value(document, node->items[i], "value");
        if (key == UINT32_MAX || value == UINT32_MAX) {
            config_complain(reader, false, document->nodes[node->items[i]].line, 1,
                            "this entry has no key or no value and is skipped");
            continue;
        }
        const struct config_node *at = &document->nodes[key];
        struct config_setting setting = {.key = at->text,
                                         .value = document->nodes[value].text,
                                         .line = at->line,
                                         .column = at->column,
                                         .block = index};
        config_setting_add(reader, cluster, &setting);
    }
    return true;
}
