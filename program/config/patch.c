// SPDX-License-Identifier: GPL-3.0-or-later
//
// A JSON patch, as Kustomize takes them: what a manifest that stands elsewhere gets on top.
#include <string.h>

#include "config/parts.h"
#include "util/names.h"

#define PLACE "/flinkConfiguration"

// A key within a path: '/' and '~' are written as ~1 and ~0.
static const char *unescaped(struct config_reader *reader, const char *text)
{
    char *key = scenario_copy_text(reader->memory, text);
    char *to = key;
    for (const char *from = key; *from != '\0'; from++) {
        bool escape = from[0] == '~' && (from[1] == '0' || from[1] == '1');
        *to++ = escape ? (from[1] == '0' ? '~' : '/') : *from;
        from += escape ? 1 : 0;
    }
    *to = '\0';
    return key;
}

// Reads a change outside the options.
static void field_read(struct config_reader *reader, struct config *config, const char *path,
                       const char *value, uint32_t line)
{
    const struct config_place place = {reader->file->path, line};
    const char *origin = util_ends_with(path, "/image") ? config_image_origin(reader, path) : NULL;
    if (util_ends_with(path, "/" CONFIG_VERSION_ORIGIN)) {
        config_release_add(reader, config, config_release_of_version(reader, value), line);
    } else if (origin != NULL) {
        origin = util_starts_with(origin, "containers.") ? CONFIG_CONTAINER_ORIGIN : origin;
        config_release_add(reader, config, config_release_of_image(reader, value, origin), line);
    } else if (util_ends_with(path, "/jobManager/replicas")) {
        config->masters = config_count(value, 0);
        config->masters_place = place;
    } else if (util_ends_with(path, "/taskManager/replicas")) {
        config->workers = config_count(value, 0);
        config->workers_place = place;
    } else if (util_ends_with(path, "/podTemplate/spec/shareProcessNamespace") &&
               strstr(path, "/taskManager/") == NULL) {
        config->process_namespace = config_namespace_of(value, CONFIG_NAMESPACE_OWN);
        config->namespace_place = place;
    } else if (util_ends_with(path, "/podTemplate/spec/" CONFIG_GRACE_KEY) &&
               strstr(path, "/taskManager/") == NULL) {
        // A patch that removes the field restores the default of Kubernetes.
        config_grace_merge(&config->grace,
                           config_grace_of(value[0] != '\0' ? value : "30",
                                           strstr(path, "/jobManager/") == NULL, place));
    }
}

static void change_read(struct config_reader *reader, const struct config_document *document,
                        uint32_t change, uint32_t cluster, uint32_t block)
{
    const char *path = config_node_text(document, change, "path");
    const char *place = strstr(path, PLACE);
    uint32_t value = config_node_value(document, change, "value");
    const char *operation = config_node_text(document, change, "op");
    struct config_cluster *to = &reader->clusters[cluster];
    if (strcmp(operation, "test") == 0) {
        return;
    }
    field_read(reader, &to->config, path, config_node_text(document, change, "value"),
               document->nodes[change].line);
    if (place == NULL) {
        return;
    }
    const char *key = place + strlen(PLACE);
    to->blocks[block].is_whole = to->blocks[block].is_whole || *key == '\0';
    if (*key == '/' && strcmp(operation, "remove") == 0) {
        config_key_remove(reader, cluster, unescaped(reader, key + 1));
    }
    if (value == UINT32_MAX) {
        return;
    }
    const struct config_node *node = &document->nodes[value];
    if (*key == '\0' && node->kind == CONFIG_NODE_MAP) {
        config_map_read(reader, cluster, block, document, value, false);
    } else if (*key == '/' && node->kind == CONFIG_NODE_SCALAR) {
        struct config_setting setting = {.key = unescaped(reader, key + 1),
                                         .value = node->text,
                                         .line = node->line,
                                         .column = node->column,
                                         .block = block};
        config_setting_add(reader, cluster, &setting);
    }
}

bool config_patch_read(struct config_reader *reader, const struct config_document *document,
                       uint32_t list)
{
    const struct config_node *node = &document->nodes[list];
    if (node->n == 0 || config_node_text(document, node->items[0], "op")[0] == '\0' ||
        config_node_text(document, node->items[0], "path")[0] != '/') {
        return false;
    }
    uint32_t cluster = config_cluster_add(reader, "", node->line);
    struct config_block block = {.wrapper = CONFIG_WRAPPER_DEPLOYMENT,
                                 .style = CONFIG_STYLE_PATCH,
                                 .path = "",
                                 .line = node->line,
                                 .indent = node->column - 1,
                                 .writable = true,
                                 .is_unprinted = true};
    reader->clusters[cluster].config.kubernetes_hint = CONFIG_HINT_MANIFEST;
    reader->clusters[cluster].config.is_fragment = true;
    uint32_t index = config_block_add(reader, cluster, &block);
    for (uint32_t i = 0; i < node->n; i++) {
        change_read(reader, document, node->items[i], cluster, index);
    }
    config_patch_warn(reader, node);
    return true;
}

void config_patch_warn(struct config_reader *reader, const struct config_node *node)
{
    if (!reader->has_patch && !reader->is_layer) {
        config_complain(reader, false, node->line, node->column,
                        "this is a patch, so options in the manifest that it modifies appear to be "
                        "missing; pass that manifest, and this file as --overlay");
    }
    reader->has_patch = true;
}
