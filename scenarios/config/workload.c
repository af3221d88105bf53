// SPDX-License-Identifier: GPL-3.0-or-later
//
// Records which Kubernetes object or Compose service runs the JobManager and the TaskManagers.
#include <string.h>

#include "scenarios/config/parts.h"

#define LABELS_MAX 64u // further labels could only narrow the selector

static uint32_t child(const struct config_document *document, uint32_t map, const char *key)
{
    return map != UINT32_MAX ? config_node_value(document, map, key) : UINT32_MAX;
}

const char *config_metadata_text(const struct config_document *document, uint32_t object,
                                 const char *key)
{
    uint32_t value = child(document, child(document, object, "metadata"), key);

    return value != UINT32_MAX ? document->nodes[value].text : "";
}

static const char *pod_labels(struct scenario_memory *memory,
                              const struct config_document *document, uint32_t object)
{
    static const char *const templates[] = {"jobTemplate", "template"};
    const struct config_node *map;
    const char *labels = "";

    for (size_t i = 0; i < sizeof(templates) / sizeof(templates[0]); i++) {
        uint32_t inner = child(document, child(document, object, "spec"), templates[i]);

        object = inner != UINT32_MAX ? inner : object;
    }
    object = child(document, child(document, object, "metadata"), "labels");
    if (object == UINT32_MAX || document->nodes[object].kind != CONFIG_NODE_MAP) {
        return labels;
    }
    map = &document->nodes[object];
    for (uint32_t i = 0; i + 1 < map->n && i < 2 * LABELS_MAX; i += 2) {
        // Kubernetes allows 317 bytes for a key and 63 for a value; a longer one stays invalid.
        labels = scenario_print(memory, "%s%s%.318s=%.64s", labels, i > 0 ? "," : "",
                                document->nodes[map->items[i]].text,
                                document->nodes[map->items[i + 1]].text);
    }
    return labels;
}

struct config_workload config_workload_of(struct scenario_memory *memory,
                                          const struct config_document *document, uint32_t object)
{
    const char *kind = config_node_text(document, object, "kind");
    struct config_workload workload = {
        .kind = CONFIG_WORKLOAD_PODS,
        .name = config_metadata_text(document, object, "name"),
        .namespace_name = config_metadata_text(document, object, "namespace"),
        .labels = pod_labels(memory, document, object),
        .pod_suffixes = strcmp(kind, "Pod") == 0 ? 0 : 1,
    };

    if (strcmp(kind, "Deployment") == 0 || strcmp(kind, "CronJob") == 0) {
        workload.pod_suffixes = 2;
    }
    return workload;
}

enum config_namespace config_namespace_of(const char *text, enum config_namespace otherwise)
{
    if (text[0] == '\0') {
        return otherwise;
    }
    return strcmp(text, "true") == 0 ? CONFIG_NAMESPACE_SHARED : CONFIG_NAMESPACE_OWN;
}

void config_workload_add(struct config_workload *known, const struct config_workload *found,
                         bool flink_image)
{
    if (known->kind == CONFIG_WORKLOAD_NONE) {
        *known = *found;
    } else if (known->kind == CONFIG_WORKLOAD_OPERATOR) {
        return;
    } else if (strcmp(known->name, found->name) != 0 ||
               strcmp(known->namespace_name, found->namespace_name) != 0) {
        *known = (struct config_workload){.kind = known->kind, .name = "", .namespace_name = ""};
    } else if (flink_image) {
        known->container = found->container; // the earlier container was a sidecar
    }
}
