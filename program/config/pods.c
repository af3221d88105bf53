// SPDX-License-Identifier: GPL-3.0-or-later
//
// Processes: pods of Kubernetes and services of a compose file. Their FLINK_PROPERTIES and -D go on
// top of the image's or the ConfigMap's file, and their command says who is the master.
#include <string.h>

#include "config/command.h"
#include "util/names.h"

struct process {
    enum config_namespace process_namespace; // of its pod
    struct config_grace grace;
    struct config_workload workload;
    const char *object_kind; // "" for a service
    const char *name; // of the service or container
    const char *path; // of the place, for people
    enum config_role role;
    bool application; // it runs one job
    uint32_t replicas;
    bool has_default_replicas;
    struct config_place place; // of its service or object
    bool kubernetes;
    bool has_read_only_config; // it cannot write to its configuration directory
    bool has_unread_options;
    bool has_command;
    bool has_profiles;   // so Compose starts it only on request
    bool has_properties; // its environment sets FLINK_PROPERTIES
    uint32_t pod;        // its pod's node, for Kubernetes
    struct config_restart restart;
    struct config_command command; // Flink's, or else the last one
};

static bool has(const char *text, const char *word)
{
    return strstr(text, word) != NULL;
}

static enum config_role role_of_word(const char *word)
{
    if (has(word, "sql-client") || has(word, "sql-gateway")) {
        return CONFIG_CLIENT;
    }
    if (has(word, "standalone-job") || has(word, "jobmanager") || has(word, "job-manager")) {
        return CONFIG_MASTER;
    }
    return has(word, "taskmanager") || has(word, "task-manager") ? CONFIG_WORKERS : CONFIG_ALL;
}

// The words of the entrypoint, the command and the arguments, each of which is a scalar or a list.
static struct config_words command_words(struct config_reader *reader,
                                         const struct config_document *document, uint32_t map)
{
    static const char *const keys[] = {"entrypoint", "command", "args"};
    struct config_words words = {0};
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        uint32_t value = config_node_value(document, map, keys[i]);
        if (value == UINT32_MAX) {
            continue;
        }
        const struct config_node *node = &document->nodes[value];
        struct config_text text = config_inner_text(reader, node);
        if (words.n > 0) {
            words.items[words.n - 1].end_line = 0; // the next part continues this command
        }
        reader->visits += node->n + (uint32_t)(text.size / 64);
        config_shell_split(reader, &text, &words);
        for (uint32_t k = 0; node->kind == CONFIG_NODE_LIST && k < node->n; k++) {
            const struct config_node *item = &document->nodes[node->items[k]];
            reader->visits += (uint32_t)(item->size / 64);
            config_words_add(
                reader, &words,
                (struct config_word){item->text, item->line, item->column, item->line, 0, false});
        }
    }
    return config_shell_unwrap(reader, &words);
}

// A container that submits an application is its client, and passes its options to all processes.
static bool deploys_cluster(const struct process *process)
{
    return config_command_submits(&process->command) && !process->command.joins_cluster;
}

static void judge_command(const struct config_words *words, struct process *process)
{
    struct config_command *command = &process->command;
    for (uint32_t at = 0; at < words->n && command->program <= CONFIG_PROGRAM_ARGUMENTS;) {
        struct config_command next = config_command_at(words, at, (struct config_client){0});
        if (next.program != CONFIG_PROGRAM_OTHER || next.has_options) {
            *command = next;
        }
        at += next.n;
    }
    process->role = command->joins_cluster ? CONFIG_CLIENT : config_command_role(command);
    process->application = command->program == CONFIG_PROGRAM_STANDALONE_JOB;
    if (deploys_cluster(process)) {
        return;
    }
    for (uint32_t i = 0; i < words->n && process->role == CONFIG_ALL; i++) {
        process->role = role_of_word(words->items[i].text);
        process->application =
            process->role == CONFIG_MASTER && has(words->items[i].text, "standalone-job");
    }
    if (process->role == CONFIG_ALL) {
        process->role = role_of_word(process->name);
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

static void unread(struct config_reader *reader, uint32_t cluster, struct process *process,
                   const struct config_node *node, const char *what, const char *name)
{
    config_unread(reader, cluster, node->line, node->column, "%s%.100s", what, name);
    process->has_unread_options = true;
}

static void properties_read(struct config_reader *reader, uint32_t cluster, struct process *process,
                            const struct config_node *node, size_t skip)
{
    process->has_properties = true;
    if (process->has_read_only_config) {
        config_complain(reader, false, node->line, node->column,
                        "FLINK_PROPERTIES is ignored, because the container cannot write to the "
                        "mounted %s; move these options there",
                        process->kubernetes ? "ConfigMap" : "configuration");
        return;
    }
    if (node->kind != CONFIG_NODE_SCALAR || config_node_is_null(node) || skip > node->size ||
        (node->text[skip] == '$' && strchr(node->text, '\n') == NULL)) {
        unread(reader, cluster, process, node, "the value of FLINK_PROPERTIES", "");
        return;
    }
    struct config_text text = config_inner_text(reader, node);
    struct config_block block = {
        .wrapper = CONFIG_WRAPPER_PROPERTIES,
        .style = CONFIG_STYLE_LINES,
        .role = process->role,
        .path = scenario_print(reader->memory, "%s.FLINK_PROPERTIES", process->path),
        .line = node->line,
        .indent = node->literal ? text.indent : node->column - 1,
        .writable = true,
        .layout = node->literal ? CONFIG_LAYOUT_LINES : CONFIG_LAYOUT_VARIABLE,
        .is_whole = true};
    text.text += skip;
    text.size -= skip;
    config_lines_read(reader, cluster, config_block_add(reader, cluster, &block), &text);
}

// Whether a ConfigMap with Flink's options is in this file.
static bool has_config_map(const struct config *config)
{
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        if (config->blocks[i].wrapper == CONFIG_WRAPPER_CONFIG_MAP) {
            return true;
        }
    }
    return false;
}

// FLINK_PROPERTIES of an environment: a map, a list of NAME=value, or a list of {name, value}.
static void environment_read(struct config_reader *reader, uint32_t cluster,
                             const struct config_document *document, uint32_t map,
                             struct process *process)
{
    static const char name[] = "FLINK_PROPERTIES";
    const char *key = process->kubernetes ? "env" : "environment";
    bool is_in_file = has_config_map(&reader->clusters[cluster].config);
    uint32_t value = config_node_field(document, map, key, name);
    const uint32_t *items = NULL;
    if (value != UINT32_MAX) {
        properties_read(reader, cluster, process, &document->nodes[value], 0);
    }
    for (uint32_t i = 0, n = items_of(document, map, key, &items); i < n; i++) {
        const struct config_node *item = &document->nodes[items[i]];
        if (util_starts_with(item->text, name) && strchr("=", item->text[sizeof(name) - 1])) {
            properties_read(reader, cluster, process, item, sizeof(name));
        } else if (strcmp(config_node_text(document, items[i], "name"), name) == 0) {
            value = config_node_value(document, items[i], "value");
            if (value != UINT32_MAX || !is_in_file) {
                properties_read(reader, cluster, process,
                                value != UINT32_MAX ? &document->nodes[value] : item, 0);
            }
        }
    }
    if (process->has_properties || process->has_read_only_config) {
        return;
    }
    if (!config_env_files_read(reader, cluster, process->role, document, map)) {
        process->has_unread_options = true;
    }
    if (config_node_value(document, map, "envFrom") != UINT32_MAX && !is_in_file) {
        unread(reader, cluster, process, config_node_key(document, map, "envFrom"),
               "the variables of envFrom", "");
    }
    if (config_node_value(document, map, "extends") != UINT32_MAX) {
        unread(reader, cluster, process, config_node_key(document, map, "extends"),
               "the service that is extended by ", process->name);
    }
}

static void command_read(struct config_reader *reader, uint32_t cluster,
                         const struct process *process)
{
    const struct config_command *command = &process->command;
    const struct config_word *first = NULL;
    for (uint32_t i = command->n; i > command->start; i--) {
        const struct config_word *word = &command->words[i - 1];
        if (util_starts_with(word->text, "-D") || util_starts_with(word->text, "-yD") ||
            word->text[0] == '$' || deploys_cluster(process)) {
            first = word;
        }
    }
    if (first != NULL) {
        config_command_read(reader, cluster, command,
                            (struct config_block){
                                .role = process->role,
                                .path = scenario_print(reader->memory, "%s.command", process->path),
                                .line = first->line,
                                .indent = first->column - 1,
                                .writable = true,
                                .is_unprinted = true,
                                .is_whole = true});
    }
}

static bool is_config_path(const char *path)
{
    return util_ends_with(path, "flink/conf") || util_ends_with(path, "flink/conf/") ||
           util_ends_with(path, "flink/conf/config.yaml") ||
           util_ends_with(path, "flink/conf/flink-conf.yaml");
}

// The file behind such an item is declared elsewhere, and may be external.
static void configs_read(struct config_reader *reader, uint32_t cluster,
                         const struct config_document *document, uint32_t service,
                         struct process *process)
{
    static const char *const keys[] = {"configs", "secrets"};
    for (size_t k = 0; k < sizeof(keys) / sizeof(keys[0]); k++) {
        const uint32_t *items = NULL;
        for (uint32_t i = 0, n = items_of(document, service, keys[k], &items); i < n; i++) {
            reader->visits++;
            if (is_config_path(config_node_text(document, items[i], "target"))) {
                unread(reader, cluster, process, &document->nodes[items[i]],
                       "the configuration that is mounted from ",
                       config_node_text(document, items[i], "source"));
            }
        }
    }
}

// A volume of a Compose service is "SOURCE:TARGET[:MODE]" or a map.
static void volumes_read(struct config_reader *reader, uint32_t cluster,
                         const struct config_document *document, uint32_t service,
                         struct process *process)
{
    const uint32_t *items = NULL;
    configs_read(reader, cluster, document, service, process);
    for (uint32_t i = 0, n = items_of(document, service, "volumes", &items); i < n; i++) {
        const struct config_node *node = &document->nodes[items[i]];
        const char *source = config_node_text(document, items[i], "source");
        const char *target = config_node_text(document, items[i], "target");
        bool is_read_only = strcmp(config_node_text(document, items[i], "read_only"), "true") == 0;
        const char *colon = strstr(node->text, ":/");
        reader->visits++;
        if (colon != NULL) {
            size_t size = strcspn(colon + 1, ":");
            source = scenario_copy(reader->memory, node->text, (size_t)(colon - node->text));
            target = scenario_copy(reader->memory, colon + 1, size);
            is_read_only = util_starts_with(colon + 1 + size, ":ro");
        }
        if (is_config_path(target)) {
            process->has_read_only_config = is_read_only;
            if (!config_mount_read(reader, cluster, process->role, node, source, target)) {
                process->has_unread_options = true;
            }
        }
    }
}

static void mounts_read(struct config_reader *reader, uint32_t cluster,
                        const struct config_document *document, uint32_t container,
                        struct process *process)
{
    const uint32_t *items = NULL;
    const char *volume = NULL;
    for (uint32_t i = items_of(document, container, "volumeMounts", &items); i > 0; i--) {
        if (is_config_path(config_node_text(document, items[i - 1], "mountPath"))) {
            volume = config_node_text(document, items[i - 1], "name");
        }
    }
    for (uint32_t i = items_of(document, process->pod, "volumes", &items); volume != NULL && i > 0;
         i--) {
        if (strcmp(config_node_text(document, items[i - 1], "name"), volume) != 0) {
            continue;
        }
        process->has_read_only_config =
            config_node_value(document, items[i - 1], "configMap") != UINT32_MAX;
        if (!has_config_map(&reader->clusters[cluster].config) && !reader->is_layer) {
            unread(reader, cluster, process, &document->nodes[items[i - 1]],
                   "the configuration in the volume ", volume);
        }
    }
}

// Whether a document refers to a ConfigMap under `key`. A template may stand for any name.
static bool refers_to(const struct config_document *document, const char *key, const char *name)
{
    for (uint32_t i = 0; i < document->n_nodes; i++) {
        uint32_t reference = config_node_value(document, i, key);
        const char *own =
            reference != UINT32_MAX ? config_node_text(document, reference, "name") : NULL;
        if (own != NULL &&
            (strcmp(own, name) == 0 || own[0] == '\0' || strpbrk(own, "${") != NULL)) {
            return true;
        }
    }
    return false;
}

// Without a reference to the file's ConfigMap, Flink reads the configuration of the image. Another
// layer may add that reference.
static void check_mounted(struct config_reader *reader, uint32_t cluster,
                          const struct config_document *document, uint32_t container,
                          const struct process *process)
{
    struct config *config = &reader->clusters[cluster].config;
    const struct config_node *node = &document->nodes[container];
    bool is_flink = has(config_node_text(document, container, "image"), "flink") ||
                    config_command_role(&process->command) == process->role;
    if ((process->role != CONFIG_MASTER && process->role != CONFIG_WORKERS) || !is_flink ||
        reader->is_layer || !has_config_map(config) || config->name[0] == '\0') {
        return;
    }
    reader->visits += document->n_nodes / 64;
    if ((config_node_value(document, container, "volumeMounts") != UINT32_MAX &&
         refers_to(document, "configMap", config->name)) ||
        refers_to(document, "configMapRef", config->name) ||
        refers_to(document, "configMapKeyRef", config->name)) {
        return;
    }
    const char *reason = scenario_print(reader->memory,
                                        "the pods of '%.100s' do not mount the ConfigMap '%.100s', "
                                        "so Flink does not read it; mount it at /opt/flink/conf",
                                        process->workload.name, config->name);
    config_complain(reader, false, node->line, node->column, "%s", reason);
    config->unmounted = config->unmounted != NULL ? config->unmounted : reason;
    if (config->unread == NULL) {
        config->unread = "the configuration of the pods that do not mount the ConfigMap";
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
        shared = shared || (to->blocks[i].role == CONFIG_ALL && to->blocks[i].writable &&
                            !to->blocks[i].is_unprinted);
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

// The cluster of the only ConfigMap in the pod's namespace that the document refers to; or
// UINT32_MAX.
static uint32_t find_mounted(struct config_reader *reader, const struct config_document *document,
                             const struct process *process)
{
    uint32_t found = UINT32_MAX;
    uint32_t n_found = 0;
    for (uint32_t i = 0; i < reader->n_clusters && reader->visits < reader->visits_max; i++) {
        const struct config_cluster *cluster = &reader->clusters[i];
        reader->visits += document->n_nodes / 64;
        if (cluster->namespace_name != NULL &&
            config_namespaces_meet(cluster->namespace_name, process->workload.namespace_name) &&
            refers_to(document, "configMap", cluster->config.name)) {
            found = i;
            n_found++;
        }
    }
    return n_found == 1 ? found : UINT32_MAX;
}

// The cluster that the next process is read into; UINT32_MAX if there is none.
static uint32_t cluster_of(struct config_reader *reader, const struct config_document *document,
                           uint32_t map, const struct process *process)
{
    const struct config_node *node = &document->nodes[map];
    struct config_members *members = &reader->members;
    if (members->n_clusters > 1) {
        const uint32_t cluster = reader->n_clusters - 1;
        const uint32_t own = members->list[members->next++].cluster;
        return own == cluster || own == CONFIG_EVERY_CLUSTER ? cluster : UINT32_MAX;
    }
    if (reader->n_clusters > 1) {
        const uint32_t mounted = find_mounted(reader, document, process);
        if (mounted != UINT32_MAX) {
            return mounted;
        }
        config_complain(reader, true, node->line, node->column,
                        "the file has %u configurations and does not show which one this process "
                        "uses; put them in separate files",
                        (unsigned)reader->n_clusters);
        return UINT32_MAX;
    }
    return reader->n_clusters == 1 ? 0 : config_cluster_add(reader, "", node->line);
}

static void follow_master(struct config *config, const struct process *process)
{
    bool is_another = config->jobmanager.kind != CONFIG_WORKLOAD_NONE &&
                      strcmp(config->jobmanager.name, process->workload.name) != 0;
    bool is_certain = config_command_role(&process->command) == CONFIG_MASTER;
    if (config->restart.kind != CONFIG_RESTART_UNKNOWN && !is_certain) {
        return; // a sidecar or a helper with "jobmanager" in its name
    }
    config->mode = process->application ? CONFIG_MODE_APPLICATION : CONFIG_MODE_SESSION;
    config->masters = process->replicas + (is_another ? config->masters : 0);
    config->masters_place = config->namespace_place = process->place;
    config->process_namespace = process->process_namespace;
    config->grace = process->grace;
    if (process->has_profiles) {
        config->optional_master = process->place;
    } else {
        config->certain_masters = process->replicas + (is_another ? config->certain_masters : 0);
    }
    if (!process->has_profiles || config->certain_masters == 0) {
        config->restart = process->restart;
    }
}

static void follow_workers(struct config *config, const struct process *process)
{
    const bool is_another = config->taskmanager.kind != CONFIG_WORKLOAD_NONE &&
                            strcmp(config->taskmanager.name, process->workload.name) != 0;
    if (config->workers == 0 || config_command_role(&process->command) == CONFIG_WORKERS) {
        config->workers = process->replicas + (is_another ? config->workers : 0);
        config->has_default_workers = process->has_default_replicas;
        config->workers_place = process->place;
        // A batch job can finish on any TaskManager that comes back.
        if (!is_another || config->worker_restart.kind == CONFIG_RESTART_NEVER ||
            (config->worker_restart.doubt != NULL &&
             process->restart.kind != CONFIG_RESTART_NEVER)) {
            config->worker_restart = process->restart;
        }
    }
}

// Without a file to run, the client waits for a user, whose jobs are not those of this file.
static void follow_client(struct config_reader *reader, struct config *config,
                          const struct config_command *command)
{
    for (uint32_t i = command->start; i + 1 < command->n; i++) {
        if (config_is_one_of(command->words[i].text, "-f --file")) {
            config_note_sql_argument(reader, config, command->words[i + 1].text,
                                     command->words[i + 1].line);
        }
    }
}

static void image_read(struct config_reader *reader, struct config *config,
                       const struct config_document *document, uint32_t map,
                       const struct process *process)
{
    const char *image = config_node_text(document, map, "image");
    struct config_release release = config_release_of_image(
        reader, image, scenario_print(reader->memory, CONFIG_CONTAINER_ORIGIN "%s", process->name));
    // An overlay need not repeat the command that shows the role.
    if (process->role == CONFIG_CLIENT || (process->role == CONFIG_ALL && !reader->is_layer) ||
        (process->role == CONFIG_ALL && process->has_command)) {
        release.weight = CONFIG_RELEASE_CLIENT;
    }
    if (image[0] != '\0') {
        config_release_add(reader, config, release, config_node_key_line(document, map, "image"));
    }
    if (process->role == CONFIG_MASTER && release.text[0] == '\0' &&
        config_node_value(document, map, "build") != UINT32_MAX) {
        config_complain(reader, false, config_node_key_line(document, map, "build"), 1,
                        CONFIG_DOCKERFILE_UNREAD);
    }
}

// `has_options` tells that the process has a file or a variable of its own.
static enum config_process_kind kind_of(const struct process *process, const char *image,
                                        bool has_options)
{
    if (config_command_role(&process->command) == process->role) {
        return CONFIG_PROCESS_STARTED;
    }
    bool is_flink = has_options || (!process->has_command && has(image, "flink"));
    return is_flink && role_of_word(process->name) == process->role ? CONFIG_PROCESS_NAMED
                                                                    : CONFIG_PROCESS_HELPER;
}

// The containers of one pod count as one process, so that a sidecar is not a second one.
static void options_read(struct config_reader *reader, uint32_t cluster,
                         const struct config_document *document, uint32_t map,
                         struct process *process)
{
    struct config_cluster *to = &reader->clusters[cluster];
    const uint32_t first = to->config.n_blocks;
    struct config_process own = {.name = process->workload.name,
                                 .namespace_name = process->workload.namespace_name,
                                 .object_kind = process->object_kind};
    if (process->role == CONFIG_MASTER || process->role == CONFIG_WORKERS) {
        bool is_new = false;
        own.number = config_process_number(&to->config, process->role, &own, &is_new);
        reader->process = own;
    }
    (process->kubernetes ? mounts_read : volumes_read)(reader, cluster, document, map, process);
    if (process->kubernetes) {
        check_mounted(reader, cluster, document, map, process);
    }
    environment_read(reader, cluster, document, map, process);
    bool has_options = to->config.n_blocks > first;
    if (!has_options && process->role != CONFIG_ALL && !process->has_unread_options) {
        silent_process(reader, cluster, process, &document->nodes[map]);
    }
    command_read(reader, cluster, process);
    own.kind = kind_of(process, config_node_text(document, map, "image"), has_options);
    for (uint32_t i = first; own.number != 0 && i < to->config.n_blocks; i++) {
        to->blocks[i].process.kind = own.kind;
    }
    reader->process = (struct config_process){0};
    struct config_members *members = &reader->members;
    if (members->n_clusters <= 1) {
        members->list = config_grow(reader->memory, members->list, members->n, &members->capacity,
                                    sizeof(*members->list));
        members->list[members->n++] =
            (struct config_member){.role = process->role,
                                   .process = own,
                                   .line = document->nodes[map].line,
                                   .first_block = first,
                                   .n_blocks = to->config.n_blocks - first};
    }
}

// A service without an image only overrides that of another file, which alone shows its role.
static void check_override(struct config_reader *reader, const struct config_document *document,
                           uint32_t map, const struct process *process)
{
    const uint32_t *items = NULL;
    bool has_properties =
        config_node_field(document, map, "environment", "FLINK_PROPERTIES") != UINT32_MAX;
    for (uint32_t i = items_of(document, map, "environment", &items); i > 0; i--) {
        has_properties |= util_starts_with(document->nodes[items[i - 1]].text, "FLINK_PROPERTIES");
    }
    if (has_properties && reader->is_layer && !process->has_command &&
        config_node_value(document, map, "image") == UINT32_MAX &&
        config_node_value(document, map, "build") == UINT32_MAX) {
        config_complain(reader, false, document->nodes[map].line, document->nodes[map].column,
                        "the options of '%.100s' are ignored, because this file does not show its "
                        "role; repeat its command here",
                        process->name);
    }
}

static void process_read(struct config_reader *reader, const struct config_document *document,
                         uint32_t map, struct process *process)
{
    struct config_words words = command_words(reader, document, map);
    const char *image = config_node_text(document, map, "image");
    judge_command(&words, process);
    process->has_command = words.n > 0;
    if (process->role == CONFIG_ALL && !has(image, "flink") && !deploys_cluster(process)) {
        check_override(reader, document, map, process);
        // Its image can replace one of Flink in the file below.
        if (reader->is_layer && reader->n_clusters <= 1 && reader->members.n_clusters <= 1 &&
            image[0] != '\0' && !process->has_command) {
            const uint32_t cluster = cluster_of(reader, document, map, process);
            image_read(reader, &reader->clusters[cluster].config, document, map, process);
        }
        return;
    }
    uint32_t cluster = cluster_of(reader, document, map, process);
    if (cluster == UINT32_MAX) {
        return;
    }
    struct config *config = &reader->clusters[cluster].config;
    if (process->kubernetes) {
        config->kubernetes_hint = CONFIG_HINT_MANIFEST;
    }
    if (process->role == CONFIG_MASTER) {
        follow_master(config, process);
        for (uint32_t i = 0; config->mode == CONFIG_MODE_APPLICATION && i < words.n; i++) {
            config_note_sql_argument(reader, config, words.items[i].text, words.items[i].line);
        }
    } else if (process->role == CONFIG_WORKERS) {
        follow_workers(config, process);
    } else if (process->command.program == CONFIG_PROGRAM_SQL_CLIENT) {
        follow_client(reader, config, &process->command);
    }
    if (process->role == CONFIG_MASTER || process->role == CONFIG_WORKERS) {
        config_workload_add(process->role == CONFIG_MASTER ? &config->jobmanager
                                                           : &config->taskmanager,
                            &process->workload, has(image, "flink"));
    }
    image_read(reader, config, document, map, process);
    options_read(reader, cluster, document, map, process);
}

static void services_read(struct config_reader *reader, const struct config_document *document,
                          uint32_t services)
{
    const struct config_node *map = &document->nodes[services];
    for (uint32_t i = 0; i + 1 < map->n; i += 2) {
        const char *name = document->nodes[map->items[i]].text;
        const uint32_t line = document->nodes[map->items[i]].line;
        uint32_t deploy = config_node_value(document, map->items[i + 1], "deploy");
        const char *scale = config_node_text(document, map->items[i + 1], "scale");
        if (scale[0] == '\0') {
            scale = config_node_text(document, deploy, "replicas");
        }
        struct process process = {.name = name,
                                  .object_kind = "",
                                  .path = scenario_print(reader->memory, "services.%s", name),
                                  .replicas = config_count(scale, 1),
                                  .has_default_replicas = scale[0] == '\0',
                                  .place = {reader->file->path, line},
                                  .restart =
                                      config_restart_of_service(document, map->items[i + 1])};
        const uint32_t *profiles = NULL;
        process.has_profiles = items_of(document, map->items[i + 1], "profiles", &profiles) > 0;
        process.workload = (struct config_workload){
            .kind = CONFIG_WORKLOAD_SERVICE, .name = name, .namespace_name = ""};
        if (document->nodes[map->items[i + 1]].kind == CONFIG_NODE_MAP) {
            process_read(reader, document, map->items[i + 1], &process);
        }
    }
}

static void containers_read(struct config_reader *reader, const struct config_document *document,
                            uint32_t object, uint32_t pod)
{
    struct config_workload owner = config_workload_of(reader->memory, document, object);
    uint32_t spec = config_node_value(document, object, "spec");
    bool is_job = strcmp(config_node_text(document, object, "kind"), "Job") == 0;
    const char *replicas = config_node_text(document, spec, is_job ? "parallelism" : "replicas");
    const uint32_t *items = NULL;
    for (uint32_t i = 0, n = items_of(document, pod, "containers", &items); i < n; i++) {
        const char *name = config_node_text(document, items[i], "name");
        owner.container = name;
        struct process process = {.name = scenario_print(reader->memory, "%s/%s", owner.name, name),
                                  .workload = owner,
                                  .object_kind = config_node_text(document, object, "kind"),
                                  .path = scenario_print(reader->memory, "containers.%s", name),
                                  .replicas = config_count(replicas, 1),
                                  .has_default_replicas = replicas[0] == '\0',
                                  .place = {reader->file->path, document->nodes[object].line},
                                  .kubernetes = true,
                                  .pod = pod,
                                  .restart = config_restart_of_pod(document, object)};
        process.process_namespace = config_namespace_of(
            config_node_text(document, pod, "shareProcessNamespace"), CONFIG_NAMESPACE_UNSET);
        process.grace = config_grace_of(config_node_text(document, pod, CONFIG_GRACE_KEY), false,
                                        process.place);
        process_read(reader, document, items[i], &process);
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
    return config_node_value(document, spec, "containers") != UINT32_MAX ? spec : UINT32_MAX;
}

void config_pods_read(struct config_reader *reader, const struct config_document *document,
                      uint32_t map)
{
    uint32_t services = config_node_value(document, map, "services");
    uint32_t pod = config_pod_of(document, map);
    if (services != UINT32_MAX && document->nodes[services].kind == CONFIG_NODE_MAP) {
        services_read(reader, document, services);
    } else if (pod != UINT32_MAX) {
        containers_read(reader, document, map, pod);
    }
}
