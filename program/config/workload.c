// SPDX-License-Identifier: GPL-3.0-or-later
//
// Records which Kubernetes object or Compose service runs the JobManager and the TaskManagers.
#include <string.h>

#include "config/parts.h"

#define LABELS_MAX 64u // further labels could only narrow the selector

const char *config_metadata_text(const struct config_document *document, uint32_t object,
                                 const char *key)
{
    return config_node_text(document, config_node_value(document, object, "metadata"), key);
}

static const char *pod_labels(struct scenario_memory *memory,
                              const struct config_document *document, uint32_t object)
{
    static const char *const templates[] = {"jobTemplate", "template"};
    const struct config_node *map;
    const char *labels = "";

    for (size_t i = 0; i < sizeof(templates) / sizeof(templates[0]); i++) {
        uint32_t inner = config_node_field(document, object, "spec", templates[i]);

        object = inner != UINT32_MAX ? inner : object;
    }
    object = config_node_field(document, object, "metadata", "labels");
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

struct config_restart config_restart_in_doubt(uint32_t line, const char *doubt)
{
    return (struct config_restart){.kind = CONFIG_RESTART_ALWAYS, .line = line, .doubt = doubt};
}

uint32_t config_restart_limit(const char *policy)
{
    const char *colon = strchr(policy, ':');
    return colon != NULL ? config_count(colon + 1, 0) : 0;
}

// YAML reads Helm's {{ .Values.policy }} as a map.
static bool is_open(const struct config_document *document, uint32_t map, const char *key)
{
    const uint32_t value = config_node_value(document, map, key);
    return value != UINT32_MAX && !document->nodes[value].is_reset &&
           (document->nodes[value].flow || config_is_template(document->nodes[value].text));
}

struct config_restart config_restart_of_pod(const struct config_document *document, uint32_t object)
{
    const char *kind = config_node_text(document, object, "kind");
    uint32_t spec = config_node_value(document, object, "spec");
    uint32_t job = config_node_field(document, spec, "jobTemplate", "spec");
    job = job != UINT32_MAX ? job : spec;
    if (config_is_one_of(kind, "Job CronJob") &&
        strcmp(config_node_text(document, job, "backoffLimit"), "0") == 0) {
        return (struct config_restart){.kind = CONFIG_RESTART_NEVER,
                                       .line = config_node_key_line(document, job, "backoffLimit"),
                                       .reason = "The Job has backoffLimit 0",
                                       .remedy = "Raise backoffLimit, or remove it."};
    }
    const char *key = strcmp(kind, "Pod") == 0 ? "restartPolicy" : "backoffLimit";
    if (is_open(document, job, key)) {
        return config_restart_in_doubt(config_node_key_line(document, job, key),
                                       CONFIG_RESTART_TEMPLATE);
    }
    if (strcmp(kind, "Pod") != 0) {
        bool repeats = config_is_one_of(kind, "Deployment StatefulSet ReplicaSet DaemonSet");
        return (struct config_restart){
            .kind = CONFIG_RESTART_ALWAYS,
            .line = config_node_key_line(document, object, "kind"),
            .limit = config_count(config_node_text(document, job, "backoffLimit"), 0),
            .repeats = repeats ? "This object replaces every container that exits" : NULL,
            .is_default = config_node_value(document, job, "backoffLimit") == UINT32_MAX};
    }
    const char *policy = config_node_text(document, spec, "restartPolicy");
    bool is_never = strcmp(policy, "Never") == 0;
    return (struct config_restart){
        .kind = is_never ? CONFIG_RESTART_NEVER : CONFIG_RESTART_SAME_NODE,
        .line = config_node_key_line(document, spec, "restartPolicy"),
        .reason = is_never ? "The Pod has restartPolicy Never" : "The Pod has no controller",
        .remedy = "Run an application's JobManager in a Job, and a session's in a Deployment.",
        .repeats = policy[0] == '\0' || strcmp(policy, "Always") == 0
                       ? "The Pod's restartPolicy is Always"
                       : NULL,
        .is_default = policy[0] == '\0'};
}

static bool is_reset(const struct config_document *document, uint32_t map, const char *key)
{
    const uint32_t value = config_node_value(document, map, key);
    return value != UINT32_MAX && document->nodes[value].is_reset;
}

struct config_restart config_restart_of_service(const struct config_document *document,
                                                uint32_t service)
{
    uint32_t deploy = config_node_value(document, service, "deploy");
    const bool drops_policy = is_reset(document, deploy, "restart_policy");
    uint32_t policy =
        drops_policy ? UINT32_MAX : config_node_value(document, deploy, "restart_policy");
    uint32_t owner = policy != UINT32_MAX ? policy : service;
    const char *key = policy != UINT32_MAX ? "condition" : "restart";
    const char *value =
        is_reset(document, service, key) ? "no" : config_node_text(document, owner, key);
    const uint32_t line = config_node_key_line(document, owner, key);
    bool is_default = policy == UINT32_MAX && value[0] == '\0';
    if (is_default && drops_policy) {
        return config_restart_in_doubt(line, "An override removes its restart_policy");
    }
    if (is_default && config_node_value(document, service, "extends") != UINT32_MAX) {
        struct config_restart inherited =
            config_restart_in_doubt(config_node_key_line(document, service, "extends"),
                                    "The service extends another, which Recoup does not read");
        inherited.is_default = true;
        return inherited;
    }
    if (is_open(document, owner, key)) {
        return config_restart_in_doubt(line, CONFIG_RESTART_TEMPLATE);
    }
    if (!is_default && !config_is_one_of(value, "no none false")) {
        bool repeats = value[0] == '\0' || config_is_one_of(value, "always unless-stopped any");
        return (struct config_restart){
            .kind = CONFIG_RESTART_ALWAYS,
            .line = line,
            .limit = policy != UINT32_MAX
                         ? config_count(config_node_text(document, policy, "max_attempts"), 0)
                         : config_restart_limit(value),
            .repeats = repeats ? "The service is restarted after every exit" : NULL};
    }
    return (struct config_restart){
        .kind = CONFIG_RESTART_NEVER,
        .line = line,
        .reason = is_default ? "The service has no restart policy"
                             : "The service's restart policy forbids a restart",
        .remedy = policy != UINT32_MAX ? "Set `condition: on-failure`."
                                       : "Set `restart: on-failure` on the service.",
        .is_default = is_default};
}
