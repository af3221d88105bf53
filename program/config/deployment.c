// SPDX-License-Identifier: GPL-3.0-or-later
//
// Manifests of the Kubernetes operator. A deployment with a job is a cluster for this job alone.
#include <ctype.h>
#include <string.h>

#include "config/parts.h"

#define QUANTITY_DIGITS_MAX 19 // they fit into 64 bits

static struct config_workload operator_workload(const struct config_document *document,
                                                uint32_t map, uint32_t spec)
{
    // A session job names its cluster. A blue-green deployment has two clusters and so no name.
    bool own = strcmp(config_node_text(document, map, "kind"), "FlinkDeployment") == 0;
    return (struct config_workload){
        .kind = CONFIG_WORKLOAD_OPERATOR,
        .name = own ? config_metadata_text(document, map, "name")
                    : config_node_text(document, spec, "deploymentName"),
        .namespace_name = config_metadata_text(document, map, "namespace")};
}

// The cluster that a session job is sent to, where the file describes it.
static uint32_t session_of(const struct config_reader *reader, const char *name)
{
    for (uint32_t i = 0; i < reader->n_clusters; i++) {
        if (name[0] != '\0' && strcmp(reader->clusters[i].config.name, name) == 0) {
            return i;
        }
    }
    return UINT32_MAX;
}

static void settings_read(struct config_reader *reader, uint32_t cluster,
                          const struct config_document *document, uint32_t spec, const char *path,
                          bool of_job)
{
    uint32_t settings = config_node_value(document, spec, "flinkConfiguration");
    const struct config_node *node = &document->nodes[settings != UINT32_MAX ? settings : spec];
    struct config_block block = {.wrapper = CONFIG_WRAPPER_DEPLOYMENT,
                                 .style = config_manifest_style(reader),
                                 .path = path,
                                 .line = config_node_key_line(document, spec, "flinkConfiguration"),
                                 .indent = node->column - 1,
                                 .writable = true,
                                 .of_job = of_job};
    if (settings == UINT32_MAX || (node->kind == CONFIG_NODE_SCALAR && node->size == 0)) {
        block.indent = document->nodes[spec].column + 1;
        block.layout = settings == UINT32_MAX ? CONFIG_LAYOUT_ABSENT : CONFIG_LAYOUT_LINES;
    } else if (node->kind == CONFIG_NODE_SCALAR) {
        config_embedded_read(reader, cluster, &block, "flink-conf.yaml", node);
        return;
    }
    uint32_t index = config_block_add(reader, cluster, &block);
    if (settings != UINT32_MAX && node->kind == CONFIG_NODE_MAP) {
        config_map_read(reader, cluster, index, document, settings, false);
    }
}

// The operator lays jobManager.podTemplate over the podTemplate of all pods.
static void process_namespace_read(struct config_reader *reader, struct config *config,
                                   const struct config_document *document, uint32_t spec)
{
    static const char key[] = "shareProcessNamespace";
    const uint32_t owners[] = {spec, config_node_value(document, spec, "jobManager")};
    for (size_t i = 0; i < sizeof(owners) / sizeof(owners[0]); i++) {
        uint32_t pod = config_node_field(document, owners[i], "podTemplate", "spec");
        const char *text = config_node_text(document, pod, key);
        if (text[0] != '\0') {
            config->process_namespace = config_namespace_of(text, CONFIG_NAMESPACE_UNSET);
            config->namespace_place =
                (struct config_place){reader->file->path, config_node_key_line(document, pod, key)};
        }
    }
}

struct config_grace config_grace_of(const char *text, bool is_for_all_pods,
                                    struct config_place place)
{
    const uint32_t seconds = config_count(text, UINT32_MAX);
    if (seconds == UINT32_MAX) {
        return (struct config_grace){0};
    }
    return (struct config_grace){
        is_for_all_pods ? CONFIG_GRACE_OF_ALL_PODS : CONFIG_GRACE_OF_JOBMANAGER, seconds, place};
}

void config_grace_merge(struct config_grace *under, struct config_grace over)
{
    if (over.scope >= under->scope) {
        *under = over;
    }
}

static void grace_read(struct config_reader *reader, struct config *config,
                       const struct config_document *document, uint32_t owner, bool is_for_all_pods)
{
    const uint32_t pod = config_node_field(document, owner, "podTemplate", "spec");
    const char *text = config_node_text(document, pod, CONFIG_GRACE_KEY);
    if (text[0] != '\0') {
        const struct config_place place = {reader->file->path,
                                           config_node_key_line(document, pod, CONFIG_GRACE_KEY)};
        config_grace_merge(&config->grace, config_grace_of(text, is_for_all_pods, place));
    }
}

static void image_read(struct config_reader *reader, struct config *config,
                       const struct config_document *document, uint32_t map, const char *origin)
{
    const char *image = config_node_text(document, map, "image");
    if (image[0] != '\0') {
        config_release_add(reader, config, config_release_of_image(reader, image, origin),
                           config_node_key_line(document, map, "image"));
    }
}

static void pod_template_read(struct config_reader *reader, struct config *config,
                              const struct config_document *document, uint32_t owner,
                              const char *origin)
{
    const uint32_t pod = config_node_field(document, owner, "podTemplate", "spec");
    const uint32_t list = config_node_value(document, pod, "containers");
    const struct config_node *containers = list != UINT32_MAX ? &document->nodes[list] : NULL;
    for (uint32_t i = 0;
         containers != NULL && containers->kind == CONFIG_NODE_LIST && i < containers->n; i++) {
        const char *name = config_node_text(document, containers->items[i], "name");
        if (strcmp(name, CONFIG_MAIN_CONTAINER) == 0) {
            image_read(reader, config, document, containers->items[i], origin);
        }
    }
}

static void releases_read(struct config_reader *reader, struct config *config,
                          const struct config_document *document, uint32_t spec)
{
    const char *version = config_node_text(document, spec, CONFIG_VERSION_ORIGIN);
    const uint32_t job = config_node_value(document, spec, "job");
    const char *jar = config_node_text(document, job, "jarURI");
    if (version[0] != '\0') {
        config_release_add(reader, config, config_release_of_version(reader, version),
                           config_node_key_line(document, spec, CONFIG_VERSION_ORIGIN));
    }
    if (jar[0] != '\0') {
        config_release_add(reader, config, config_release_of_jar(reader, "jarURI", jar),
                           config_node_key_line(document, job, "jarURI"));
    }
    image_read(reader, config, document, spec, CONFIG_IMAGE_ORIGIN);
    pod_template_read(reader, config, document, spec, "podTemplate");
    pod_template_read(reader, config, document, config_node_value(document, spec, "jobManager"),
                      "jobManager.podTemplate");
    pod_template_read(reader, config, document, config_node_value(document, spec, "taskManager"),
                      "taskManager.podTemplate");
}

void config_replicas_read(struct config_reader *reader, struct config *config,
                          const struct config_document *document, uint32_t spec)
{
    const uint32_t masters = config_node_field(document, spec, "jobManager", "replicas");
    const uint32_t workers = config_node_field(document, spec, "taskManager", "replicas");
    if (masters != UINT32_MAX) {
        config->masters = config_count(document->nodes[masters].text, config->masters);
        config->masters_place =
            (struct config_place){reader->file->path, document->nodes[masters].line};
        config->has_default_masters = false;
    }
    if (workers != UINT32_MAX) {
        config->workers = config_count(document->nodes[workers].text, 0);
        config->workers_place =
            (struct config_place){reader->file->path, document->nodes[workers].line};
    }
}

static void field_add(struct config_reader *reader, uint32_t cluster, uint32_t block,
                      const struct config_document *document, uint32_t section,
                      struct config_setting setting)
{
    const struct config_node *node = config_node_key(document, section, setting.field);
    setting.line = node->line;
    setting.column = node->column;
    setting.block = block;
    config_setting_add(reader, cluster, &setting);
}

// The operator overwrites parallelism.default with the slots of taskManager.replicas, or else with
// job.parallelism.
static void parallelism_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                             const struct config_document *document, uint32_t spec)
{
    uint32_t replicas = config_node_field(document, spec, "taskManager", "replicas");
    uint32_t node = config_node_field(document, spec, "job", "parallelism");
    struct config_setting setting = {.key = "parallelism.default", .field = "parallelism"};
    uint64_t slots = 1;
    if (replicas != UINT32_MAX && config_node_value(document, spec, "job") != UINT32_MAX) {
        const struct config_setting *given = config_find(
            &reader->clusters[cluster].config, CONFIG_ALL, "taskmanager.numberOfTaskSlots");
        slots = given != NULL ? config_count(given->value, 1) : 1;
        node = replicas;
        setting.field = "replicas";
        setting.field_unit = slots;
    }
    uint64_t count = node != UINT32_MAX ? slots * config_count(document->nodes[node].text, 0) : 0;
    if (count != 0) {
        setting.value = scenario_print(reader->memory, "%llu", (unsigned long long)count);
        const char *section = node == replicas ? "taskManager" : "job";
        field_add(reader, cluster, block, document, config_node_value(document, spec, section),
                  setting);
    }
}

// In standalone mode, the operator starts taskManager.replicas TaskManagers and no more.
static void slot_limit_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                            const struct config_document *document, uint32_t spec)
{
    struct config *config = &reader->clusters[cluster].config;
    struct config_setting setting = {.key = "slotmanager.number-of-slots.max", .field = "replicas"};
    const struct config_setting *slots =
        config_find(config, CONFIG_ALL, "taskmanager.numberOfTaskSlots");
    const struct config_setting *limit = config_find(config, CONFIG_ALL, setting.key);
    uint32_t replicas = config_node_field(document, spec, "taskManager", "replicas");
    if (strcmp(config_node_text(document, spec, "mode"), "standalone") != 0) {
        return;
    }
    config->is_standalone = true;
    // Without the number of slots, which the operator's defaults may set, the limit is unknown.
    setting.field_unit = slots != NULL ? config_count(slots->value, 0) : 0;
    uint64_t count = replicas != UINT32_MAX
                         ? setting.field_unit * config_count(document->nodes[replicas].text, 0)
                         : 0;
    if (count != 0 && count < (limit != NULL ? config_count(limit->value, 0) : INT32_MAX)) {
        setting.value = scenario_print(reader->memory, "%llu", (unsigned long long)count);
        field_add(reader, cluster, block, document,
                  config_node_value(document, spec, "taskManager"), setting);
    }
}

// The operator accepts Flink's sizes, and otherwise quantities of Kubernetes such as 2Gi or 1.5G.
// Returns those in bytes, and any other text as it is.
static const char *memory_text(struct config_reader *reader, const char *text)
{
    static const char units[] = "kmgt";
    uint64_t digits = 0;
    uint64_t divisor = 1;
    bool has_point = false;
    const char *at = text;
    for (; at - text < QUANTITY_DIGITS_MAX && (isdigit((unsigned char)*at) || *at == '.'); at++) {
        divisor *= has_point ? 10 : 1;
        has_point = has_point || *at == '.';
        digits = *at == '.' ? digits : digits * 10 + (uint64_t)(*at - '0');
    }
    at += strspn(at, " ");
    const char *unit = *at != '\0' ? strchr(units, tolower((unsigned char)*at)) : NULL;
    bool is_binary = unit != NULL && tolower((unsigned char)at[1]) == 'i';
    const char *rest = unit != NULL ? at + (is_binary ? 2 : 1) : "?";
    rest += tolower((unsigned char)*rest) == 'b' ? 1 : 0;
    if (digits == 0 || *rest != '\0' || (!is_binary && !has_point)) {
        return text;
    }
    for (const char *power = units; power <= unit; power++) {
        if (digits > UINT64_MAX / 1024) {
            return text;
        }
        digits *= is_binary ? 1024 : 1000;
    }
    return scenario_print(reader->memory, "%llub", (unsigned long long)(digits / divisor));
}

// The operator overwrites the process size with the JobManager's resources.
static void memory_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                        const struct config_document *document, uint32_t spec)
{
    uint32_t master = config_node_value(document, spec, "jobManager");
    const uint32_t sections[] = {config_node_field(document, master, "resources", "requests"),
                                 config_node_field(document, master, "resources", "limits"),
                                 config_node_value(document, master, "resource")};
    for (size_t i = 0; i < sizeof(sections) / sizeof(sections[0]); i++) {
        const char *text = config_node_text(document, sections[i], "memory");
        if (text[0] != '\0') {
            field_add(reader, cluster, block, document, sections[i],
                      (struct config_setting){.key = "jobmanager.memory.process.size",
                                              .value = memory_text(reader, text),
                                              .field = "memory"});
            return;
        }
    }
}

// The operator of Amazon EMR on EKS has its own fields for Kubernetes HA.
static void emr_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                     const struct config_document *document, uint32_t spec)
{
    uint32_t section = config_node_value(document, spec, "jobManager");
    uint32_t enabled = config_node_field(document, spec, "jobManager", "highAvailabilityEnabled");
    uint32_t directory = config_node_field(document, spec, "jobManager", "storageDir");
    if (enabled != UINT32_MAX && strcmp(document->nodes[enabled].text, "true") == 0) {
        field_add(reader, cluster, block, document, section,
                  (struct config_setting){.key = "high-availability.type",
                                          .value = "kubernetes",
                                          .field = "highAvailabilityEnabled"});
    } else if (enabled != UINT32_MAX) {
        config_key_remove(reader, cluster, "high-availability.type");
    }
    if (directory != UINT32_MAX && document->nodes[directory].size != 0) {
        field_add(reader, cluster, block, document, section,
                  (struct config_setting){.key = "high-availability.storageDir",
                                          .value = document->nodes[directory].text,
                                          .field = "storageDir"});
    }
}

static void arguments_read(struct config_reader *reader, struct config *config,
                           const struct config_document *document, uint32_t spec)
{
    static const char *const keys[] = {"args", "jarURI", "entryClass"};
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        const uint32_t value = config_node_field(document, spec, "job", keys[i]);
        if (value == UINT32_MAX) {
            continue;
        }
        const struct config_node *node = &document->nodes[value];
        config_note_sql_argument(reader, config, node->text, node->line);
        for (uint32_t k = 0;
             node->kind == CONFIG_NODE_LIST && k < node->n && reader->visits++ < reader->visits_max;
             k++) {
            const struct config_node *item = &document->nodes[node->items[k]];
            config_note_sql_argument(reader, config, item->text, item->line);
        }
    }
}

void config_fields_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                        const struct config_document *document, uint32_t spec)
{
    parallelism_read(reader, cluster, block, document, spec);
    slot_limit_read(reader, cluster, block, document, spec);
    memory_read(reader, cluster, block, document, spec);
    emr_read(reader, cluster, block, document, spec);
    struct config *config = &reader->clusters[cluster].config;
    arguments_read(reader, config, document, spec);
    grace_read(reader, config, document, spec, true);
    grace_read(reader, config, document, config_node_value(document, spec, "jobManager"), false);
}

bool config_deployment_read(struct config_reader *reader, const struct config_document *document,
                            uint32_t map)
{
    const char *kind = config_node_text(document, map, "kind");
    bool session_job = strcmp(kind, "FlinkSessionJob") == 0;
    bool blue_green = strcmp(kind, "FlinkBlueGreenDeployment") == 0;
    if (!session_job && !blue_green && strcmp(kind, "FlinkDeployment") != 0) {
        return false;
    }
    uint32_t spec = config_node_value(document, map, "spec");
    const char *path = "spec.flinkConfiguration";
    if (blue_green) {
        spec = config_node_field(document, spec, "template", "spec");
        path = "spec.template.spec.flinkConfiguration";
    }
    if (spec == UINT32_MAX || document->nodes[spec].kind != CONFIG_NODE_MAP) {
        config_complain(reader, true, document->nodes[map].line, document->nodes[map].column,
                        "this %s has no spec", kind);
        return true;
    }
    uint32_t cluster = session_job
                           ? session_of(reader, config_node_text(document, spec, "deploymentName"))
                           : UINT32_MAX;
    if (cluster == UINT32_MAX) {
        cluster = config_cluster_add(reader, config_metadata_text(document, map, "name"),
                                     document->nodes[map].line);
        struct config *config = &reader->clusters[cluster].config;
        config->kubernetes_hint = CONFIG_HINT_MANIFEST;
        config->jobmanager = config->taskmanager = operator_workload(document, map, spec);
        const uint32_t job = config_node_value(document, spec, "job");
        releases_read(reader, config, document, spec);
        config->masters = 1;
        config->masters_place = (struct config_place){reader->file->path, config->line};
        config->has_default_masters = true;
        config_replicas_read(reader, config, document, spec);
        config->is_fragment = session_job;
        config->session = session_job ? config_node_text(document, spec, "deploymentName") : NULL;
        const char *upgrade = config_node_text(document, job, "upgradeMode");
        config->streams = strcmp(upgrade, "savepoint") == 0 || strcmp(upgrade, "last-state") == 0;
        config->mode =
            !session_job && job != UINT32_MAX ? CONFIG_MODE_APPLICATION : CONFIG_MODE_SESSION;
        if (session_job && !reader->is_layer) {
            config_complain(reader, false, document->nodes[map].line, document->nodes[map].column,
                            "this job's session cluster '%s' is not in this file, so its options "
                            "are unknown; specify both files",
                            config_node_text(document, spec, "deploymentName"));
        }
    }
    if (session_job && config_node_value(document, spec, "flinkConfiguration") != UINT32_MAX &&
        reader->clusters[cluster].session_jobs++ == 1) {
        config_complain(reader, false, document->nodes[map].line, document->nodes[map].column,
                        "the options of all jobs of session '%s' are merged, and the last value "
                        "wins; to check a job alone, put it in a file with the session",
                        reader->clusters[cluster].config.name);
    }
    if (!session_job) {
        process_namespace_read(reader, &reader->clusters[cluster].config, document, spec);
    }
    uint32_t block = reader->clusters[cluster].config.n_blocks;
    settings_read(reader, cluster, document, spec, path, session_job);
    config_fields_read(reader, cluster, block, document, spec);
    return true;
}

// --- ConfigMap -----------------------------------------------------------------------------------

bool config_config_map_read(struct config_reader *reader, const struct config_document *document,
                            uint32_t map)
{
    if (strcmp(config_node_text(document, map, "kind"), "ConfigMap") != 0) {
        return false;
    }
    uint32_t data = config_node_value(document, map, "data");
    const struct config_node *files = data != UINT32_MAX ? &document->nodes[data] : NULL;
    uint32_t cluster = UINT32_MAX;
    for (uint32_t i = 0; files != NULL && files->kind == CONFIG_NODE_MAP && i + 1 < files->n;
         i += 2) {
        const char *name = document->nodes[files->items[i]].text;
        const struct config_node *text = &document->nodes[files->items[i + 1]];
        uint32_t known = 0;
        uint32_t other = 0;
        struct config_text inner = config_inner_text(reader, text);
        config_lines_known(&inner, &known, &other);
        if (strcmp(name, "config.yaml") != 0 && strcmp(name, "flink-conf.yaml") != 0 &&
            known <= other) {
            continue;
        }
        if (strcmp(name, "config.yaml") == 0 &&
            config_node_value(document, data, "flink-conf.yaml") != UINT32_MAX) {
            config_complain(reader, false, text->line, text->column,
                            "config.yaml is ignored, as Flink 1.x does when flink-conf.yaml "
                            "exists; Flink 2.x reads only config.yaml, so keep one of the two");
            continue;
        }
        if (cluster == UINT32_MAX) {
            cluster = config_cluster_add(reader, config_metadata_text(document, map, "name"),
                                         document->nodes[map].line);
            reader->clusters[cluster].config.kubernetes_hint = CONFIG_HINT_MANIFEST;
            reader->clusters[cluster].namespace_name =
                config_metadata_text(document, map, "namespace");
        }
        struct config_block block = {.wrapper = CONFIG_WRAPPER_CONFIG_MAP,
                                     .path = scenario_print(reader->memory, "data.%s", name),
                                     .writable = true};
        config_embedded_read(reader, cluster, &block, name, text);
    }
    return true;
}
