// SPDX-License-Identifier: GPL-3.0-or-later
//
// Processes: pods of Kubernetes and services of a compose file. Their FLINK_PROPERTIES and -D go on
// top of the image's or the ConfigMap's file, and their command says who is the master.
#include <string.h>

#include "scenarios/config/parts.h"

#define WORDS_MAX 64u // of a command that are looked at

struct process {
    enum config_namespace process_namespace; // of its pod
    struct config_workload workload;
    const char *name; // of the service or container
    const char *path; // of the place, for people
    enum config_role role;
    bool application; // it runs one job
    uint32_t replicas;
    bool kubernetes;
    bool has_read_only_config; // a ConfigMap is mounted as its configuration directory
};

static bool has(const char *text, const char *word)
{
    return strstr(text, word) != NULL;
}

static enum config_role role_of_word(const char *word, bool *application)
{
    *application = false;
    if (has(word, "sql-client") || has(word, "sql-gateway") || has(word, "flink run ")) {
        return CONFIG_CLIENT;
    }
    *application = has(word, "standalone-job") || has(word, "run-application");
    if (*application || has(word, "jobmanager") || has(word, "job-manager")) {
        return CONFIG_MASTER;
    }
    return has(word, "taskmanager") || has(word, "task-manager") ? CONFIG_WORKERS : CONFIG_ALL;
}

// What a command, a scalar or a list, says about its process.
static void judge_command(const struct config_document *document, uint32_t command,
                          struct process *process)
{
    const struct config_node *node = command != UINT32_MAX ? &document->nodes[command] : NULL;
    uint32_t n = node == NULL ? 0 : node->kind == CONFIG_NODE_LIST ? node->n : 1;
    for (uint32_t i = 0; i < n && i < WORDS_MAX && process->role == CONFIG_ALL; i++) {
        const char *word =
            node->kind == CONFIG_NODE_LIST ? document->nodes[node->items[i]].text : node->text;
        process->role = role_of_word(word, &process->application);
    }
}

static uint32_t block_of(struct config_reader *reader, uint32_t cluster,
                         const struct process *process, enum config_wrapper wrapper,
                         enum config_style style, const char *place, const struct config_node *node)
{
    struct config_text text = config_inner_text(reader, node);
    bool has_lines = node->literal || style == CONFIG_STYLE_DYNAMIC;
    struct config_block block = {
        .wrapper = wrapper,
        .style = style,
        .role = process->role,
        .path = scenario_print(reader->memory, "%s.%s", process->path, place),
        .line = node->line,
        .indent = node->literal ? text.indent : node->column - 1,
        .writable = true,
        .layout = has_lines ? CONFIG_LAYOUT_LINES : CONFIG_LAYOUT_VARIABLE,
        .is_whole = true};
    return config_block_add(reader, cluster, &block);
}

static void properties_read(struct config_reader *reader, uint32_t cluster,
                            const struct process *process, const struct config_node *node,
                            size_t skip)
{
    if (process->has_read_only_config) {
        config_complain(reader, false, node->line, node->column,
                        "FLINK_PROPERTIES is ignored, because the container cannot write to the "
                        "mounted ConfigMap; move these options to the ConfigMap");
        return;
    }
    struct config_text text = config_inner_text(reader, node);
    uint32_t block = block_of(reader, cluster, process, CONFIG_WRAPPER_PROPERTIES,
                              CONFIG_STYLE_LINES, "FLINK_PROPERTIES", node);
    text.text += skip;
    text.size -= skip;
    config_lines_read(reader, cluster, block, &text);
}

// FLINK_PROPERTIES of an environment: a map, a list of NAME=value, or a list of {name, value}.
static void environment_read(struct config_reader *reader, uint32_t cluster,
                             const struct config_document *document, uint32_t environment,
                             const struct process *process)
{
    static const char name[] = "FLINK_PROPERTIES";
    const struct config_node *list =
        environment != UINT32_MAX ? &document->nodes[environment] : NULL;
    uint32_t value = list != NULL ? config_node_value(document, environment, name) : UINT32_MAX;
    if (value != UINT32_MAX) {
        properties_read(reader, cluster, process, &document->nodes[value], 0);
    }
    for (uint32_t i = 0; list != NULL && list->kind == CONFIG_NODE_LIST && i < list->n; i++) {
        const struct config_node *item = &document->nodes[list->items[i]];
        if (item->kind == CONFIG_NODE_SCALAR && config_starts_with(item->text, name) &&
            item->text[sizeof(name) - 1] == '=') {
            properties_read(reader, cluster, process, item, sizeof(name));
        } else if (item->kind == CONFIG_NODE_MAP &&
                   strcmp(config_node_text(document, list->items[i], "name"), name) == 0) {
            value = config_node_value(document, list->items[i], "value");
            if (value != UINT32_MAX) {
                properties_read(reader, cluster, process, &document->nodes[value], 0);
            }
        }
    }
}

static void command_read(struct config_reader *reader, uint32_t cluster,
                         const struct config_document *document, uint32_t command,
                         const struct process *process)
{
    const struct config_node *node = command != UINT32_MAX ? &document->nodes[command] : NULL;
    uint32_t n = node == NULL ? 0 : node->kind == CONFIG_NODE_LIST ? node->n : 1;
    uint32_t block = UINT32_MAX;
    for (uint32_t i = 0; i < n; i++) {
        const struct config_node *word =
            node->kind == CONFIG_NODE_LIST ? &document->nodes[node->items[i]] : node;
        struct config_text text = config_inner_text(reader, word);
        // "-D", "key=value" as two items
        bool split = i > 0 && node->kind == CONFIG_NODE_LIST &&
                     strcmp(document->nodes[node->items[i - 1]].text, "-D") == 0;
        if (!has(word->text, "-D") && !split) {
            continue;
        }
        block = block != UINT32_MAX ? block
                                    : block_of(reader, cluster, process, CONFIG_WRAPPER_DYNAMIC,
                                               CONFIG_STYLE_DYNAMIC, "command", word);
        text.text = split ? scenario_print(reader->memory, "-D%s", text.text) : text.text;
        text.size = strlen(text.text);
        text.exact = false;
        config_dynamic_read(reader, cluster, block, &text);
    }
}

// A process without settings of its own has those of the file that all share, or Flink's defaults.
// Its place says that it is there.
static void silent_process(struct config_reader *reader, uint32_t cluster,
                           const struct process *process, const struct config_node *node)
{
    const struct config_cluster *to = &reader->clusters[cluster];
    bool shared = false;
    for (uint32_t i = 0; i < to->config.n_blocks; i++) {
        shared = shared || (to->blocks[i].role == CONFIG_ALL && to->blocks[i].writable);
    }
    struct config_block block = {
        .wrapper = CONFIG_WRAPPER_PROPERTIES,
        .style = CONFIG_STYLE_LINES,
        .role = process->role,
        .path = scenario_print(reader->memory, "%s.FLINK_PROPERTIES", process->path),
        .line = node->line,
        .indent = node->column - 1,
        .layout = CONFIG_LAYOUT_VARIABLE,
        .writable = !shared && !process->has_read_only_config};
    (void)config_block_add(reader, cluster, &block);
}

// The cluster that the processes of this file belong to; UINT32_MAX where that cannot be told.
static uint32_t cluster_of(struct config_reader *reader, const struct config_node *node)
{
    if (reader->n_clusters > 1) {
        config_complain(reader, true, node->line, node->column,
                        "the file has %u configurations and does not show which one this process "
                        "uses; put them in separate files",
                        (unsigned)reader->n_clusters);
        return UINT32_MAX;
    }
    return reader->n_clusters == 1 ? 0 : config_cluster_add(reader, "", node->line);
}

static void version_from_image(struct config_reader *reader, struct config *config,
                               const char *image)
{
    const char *tag = strstr(image, "flink:");
    if (tag != NULL && config->version[0] == '\0') {
        tag += strlen("flink:");
        config->version = scenario_copy(reader->memory, tag, strspn(tag, "0123456789."));
    }
}

static void process_read(struct config_reader *reader, const struct config_document *document,
                         uint32_t map, struct process *process)
{
    static const char *const commands[] = {"entrypoint", "command", "args"};
    uint32_t environment = config_node_value(document, map, "environment");
    bool application = false;
    environment = environment != UINT32_MAX ? environment : config_node_value(document, map, "env");
    for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
        judge_command(document, config_node_value(document, map, commands[i]), process);
    }
    if (process->role == CONFIG_ALL) {
        process->role = role_of_word(process->name, &application);
    }
    const char *image = config_node_text(document, map, "image");
    if (process->role == CONFIG_ALL && !has(image, "flink")) {
        return;
    }
    uint32_t cluster = cluster_of(reader, &document->nodes[map]);
    if (cluster == UINT32_MAX) {
        return;
    }
    struct config *config = &reader->clusters[cluster].config;
    config->kubernetes = config->kubernetes || process->kubernetes;
    if (process->role == CONFIG_MASTER) {
        config->mode = process->application ? CONFIG_MODE_APPLICATION : CONFIG_MODE_SESSION;
        config->masters = process->replicas;
        config->process_namespace = process->process_namespace;
    }
    if (process->role == CONFIG_MASTER || process->role == CONFIG_WORKERS) {
        config_workload_add(process->role == CONFIG_MASTER ? &config->jobmanager
                                                           : &config->taskmanager,
                            &process->workload, has(image, "flink"));
    }
    version_from_image(reader, config, image);
    uint32_t blocks = config->n_blocks;
    environment_read(reader, cluster, document, environment, process);
    for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
        command_read(reader, cluster, document, config_node_value(document, map, commands[i]),
                     process);
    }
    if (reader->clusters[cluster].config.n_blocks == blocks && process->role != CONFIG_ALL) {
        silent_process(reader, cluster, process, &document->nodes[map]);
    }
}

static void services_read(struct config_reader *reader, const struct config_document *document,
                          uint32_t services)
{
    const struct config_node *map = &document->nodes[services];
    for (uint32_t i = 0; i + 1 < map->n; i += 2) {
        const char *name = document->nodes[map->items[i]].text;
        const char *scale = config_node_text(document, map->items[i + 1], "scale");
        struct process process = {.name = name,
                                  .path = scenario_print(reader->memory, "services.%s", name),
                                  .replicas = config_count(scale, 1)};
        process.workload = (struct config_workload){
            .kind = CONFIG_WORKLOAD_SERVICE, .name = name, .namespace_name = ""};
        if (document->nodes[map->items[i + 1]].kind == CONFIG_NODE_MAP) {
            process_read(reader, document, map->items[i + 1], &process);
        }
    }
}

// The items of the list `key` of a map; returns their number.
static uint32_t items_of(const struct config_document *document, uint32_t map, const char *key,
                         const uint32_t **items)
{
    uint32_t list = config_node_value(document, map, key);
    if (list == UINT32_MAX || document->nodes[list].kind != CONFIG_NODE_LIST) {
        return 0;
    }
    *items = document->nodes[list].items;
    return document->nodes[list].n;
}

static bool is_config_path(const char *path)
{
    return config_ends_with(path, "flink/conf") || config_ends_with(path, "flink/conf/") ||
           config_ends_with(path, "flink/conf/config.yaml") ||
           config_ends_with(path, "flink/conf/flink-conf.yaml");
}

static bool mounts_config_map(const struct config_document *document, uint32_t pod,
                              uint32_t container)
{
    const uint32_t *items = NULL;
    const char *volume = NULL;
    for (uint32_t i = items_of(document, container, "volumeMounts", &items); i > 0; i--) {
        if (is_config_path(config_node_text(document, items[i - 1], "mountPath"))) {
            volume = config_node_text(document, items[i - 1], "name");
        }
    }
    for (uint32_t i = items_of(document, pod, "volumes", &items); volume != NULL && i > 0; i--) {
        if (strcmp(config_node_text(document, items[i - 1], "name"), volume) == 0) {
            return config_node_value(document, items[i - 1], "configMap") != UINT32_MAX;
        }
    }
    return false;
}

static void containers_read(struct config_reader *reader, const struct config_document *document,
                            uint32_t pod, struct config_workload owner, const char *replicas)
{
    uint32_t containers = config_node_value(document, pod, "containers");
    const struct config_node *list = containers != UINT32_MAX ? &document->nodes[containers] : NULL;
    for (uint32_t i = 0; list != NULL && list->kind == CONFIG_NODE_LIST && i < list->n; i++) {
        const char *name = config_node_text(document, list->items[i], "name");
        owner.container = name;
        struct process process = {.name = scenario_print(reader->memory, "%s/%s", owner.name, name),
                                  .workload = owner,
                                  .path = scenario_print(reader->memory, "containers.%s", name),
                                  .replicas = config_count(replicas, 1),
                                  .kubernetes = true};
        process.has_read_only_config = mounts_config_map(document, pod, list->items[i]);
        process.process_namespace = config_namespace_of(
            config_node_text(document, pod, "shareProcessNamespace"), CONFIG_NAMESPACE_UNSET);
        process_read(reader, document, list->items[i], &process);
    }
}

uint32_t config_pod_of(const struct config_document *document, uint32_t object)
{
    // A CronJob has a job, a job a template, a template a pod.
    static const char *const below[] = {"jobTemplate", "spec", "template", "spec"};
    uint32_t spec = config_node_value(document, object, "spec");
    for (size_t i = 0; spec != UINT32_MAX && i < sizeof(below) / sizeof(below[0]); i++) {
        uint32_t inner = config_node_value(document, spec, below[i]);
        spec = inner != UINT32_MAX ? inner : spec;
    }
    bool has_containers =
        spec != UINT32_MAX && config_node_value(document, spec, "containers") != UINT32_MAX;
    return has_containers ? spec : UINT32_MAX;
}

bool config_pods_read(struct config_reader *reader, const struct config_document *document,
                      uint32_t map)
{
    uint32_t services = config_node_value(document, map, "services");
    if (services != UINT32_MAX && document->nodes[services].kind == CONFIG_NODE_MAP) {
        services_read(reader, document, services);
        return true;
    }
    uint32_t pod = config_pod_of(document, map);
    if (pod == UINT32_MAX) {
        return false;
    }
    uint32_t spec = config_node_value(document, map, "spec");
    containers_read(reader, document, pod, config_workload_of(reader->memory, document, map),
                    config_node_text(document, spec, "replicas"));
    return true;
}
