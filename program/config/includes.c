// SPDX-License-Identifier: GPL-3.0-or-later
//
// The files from which a Compose service takes its options: its env_file and a mounted config.yaml.
#include <string.h>

#include "config/parts.h"
#include "util/input/input.h"
#include "util/names.h"

static const char properties_name[] = "FLINK_PROPERTIES=";

// Paths start in the folder of the file that names them. Returns NULL if there is no such file.
static const struct config_include *load(struct config_reader *reader, const char *written)
{
    struct config_file *file = reader->file;
    struct util_input_status status;
    written += util_starts_with(written, "./") ? 2 : 0;
    int folder = written[0] == '/' ? 0 : (int)(util_base_name(file->path) - file->path);
    const char *path = scenario_print(reader->memory, "%.*s%s", folder, file->path, written);
    for (const struct config_include *known = file->includes; known != NULL; known = known->next) {
        reader->visits++;
        if (strcmp(known->path, path) == 0) {
            return known;
        }
    }
    if (strcmp(file->path, "-") == 0 || !util_is_file(path)) {
        return NULL;
    }
    struct config_include *include = scenario_allocate(reader->memory, sizeof(*include));
    include->text =
        util_input_load(reader->memory, path, CONFIG_FILE_BYTES_MAX, &include->size, &status);
    if (include->text == NULL || strlen(include->text) != include->size) {
        return NULL;
    }
    include->path = path;
    include->next = file->includes;
    file->includes = include;
    return include;
}

// The last assignment of FLINK_PROPERTIES in an env file. Returns false if there is none.
static bool find_properties(struct scenario_memory *memory, const char *text,
                            struct config_text *value)
{
    const char *found = NULL;
    for (uint32_t line = 1; *text != '\0'; line++) {
        text += strspn(text, " \t");
        text += util_starts_with(text, "export ") ? strlen("export ") : 0;
        if (util_starts_with(text, properties_name)) {
            found = text + sizeof(properties_name) - 1;
            *value = (struct config_text){.line = line, .exact = true};
        }
        text += strcspn(text, "\n");
        text += *text == '\n' ? 1 : 0;
    }
    if (found == NULL) {
        return false;
    }
    char end = *found == '"' || *found == '\'' ? *found++ : '\n';
    char *copy = scenario_allocate(memory, strlen(found) + 1);
    for (; *found != end && *found != '\0'; found++) {
        bool escapes = end == '"' && *found == '\\' && found[1] != '\0';
        bool breaks = escapes && found[1] == 'n';
        found += escapes ? 1 : 0;
        copy[value->size++] = breaks ? '\n' : *found;
        value->exact = value->exact && !breaks;
    }
    value->text = copy;
    return true;
}

void config_properties_read(struct config_reader *reader, uint32_t cluster, enum config_role role,
                            const struct config_text *value)
{
    struct config_block block = {.wrapper = CONFIG_WRAPPER_PROPERTIES,
                                 .style = CONFIG_STYLE_LINES,
                                 .role = role,
                                 .path = "FLINK_PROPERTIES",
                                 .line = value->line,
                                 .writable = true,
                                 .file = reader->include,
                                 .is_included = reader->include != NULL};
    config_lines_read(reader, cluster, config_block_add(reader, cluster, &block), value);
}

bool config_env_read(struct config_reader *reader)
{
    struct config_text value;
    bool found = find_properties(reader->memory, reader->file->text, &value);
    if (found) {
        config_properties_read(reader, config_cluster_add(reader, "", 1), CONFIG_ALL, &value);
    }
    return found;
}

bool config_env_files_read(struct config_reader *reader, uint32_t cluster, enum config_role role,
                           const struct config_document *document, uint32_t service)
{
    uint32_t files = config_node_value(document, service, "env_file");
    bool is_list = files != UINT32_MAX && document->nodes[files].kind == CONFIG_NODE_LIST;
    // The last file that sets the variable wins.
    for (uint32_t i = is_list ? document->nodes[files].n : files != UINT32_MAX; i > 0; i--) {
        uint32_t item = is_list ? document->nodes[files].items[i - 1] : files;
        const struct config_node *node = &document->nodes[item];
        const char *path =
            node->kind == CONFIG_NODE_MAP ? config_node_text(document, item, "path") : node->text;
        const struct config_include *include = load(reader, path);
        struct config_text value;
        if (include == NULL) {
            config_unread(reader, cluster, node->line, node->column, "the env_file %.100s", path);
            return false;
        }
        reader->visits += (uint32_t)(include->size / 64);
        if (find_properties(reader->memory, include->text, &value)) {
            reader->include = include->path;
            reader->visits += (uint32_t)(value.size / 64);
            config_properties_read(reader, cluster, role, &value);
            reader->include = NULL;
            break;
        }
    }
    return true;
}

static void read_mounted(struct config_reader *reader, uint32_t cluster, enum config_role role,
                         const struct config_include *include, bool is_yaml)
{
    struct config_text text = {include->text, include->size, 1, 0, true};
    struct config_block block = {.wrapper = is_yaml ? CONFIG_WRAPPER_YAML : CONFIG_WRAPPER_LINES,
                                 .style = is_yaml ? CONFIG_STYLE_YAML : CONFIG_STYLE_LINES,
                                 .role = role,
                                 .path = "",
                                 .line = 1,
                                 .writable = true,
                                 .file = include->path,
                                 .is_included = true};
    reader->visits += (uint32_t)(include->size / 64);
    reader->include = include->path;
    config_text_read(reader, cluster, config_block_add(reader, cluster, &block),
                     is_yaml ? "config.yaml" : "flink-conf.yaml", &text);
    reader->include = NULL;
}

bool config_mount_read(struct config_reader *reader, uint32_t cluster, enum config_role role,
                       const struct config_node *node, const char *source, const char *target)
{
    bool is_yaml = !util_ends_with(target, "flink-conf.yaml");
    bool is_named_volume = source[0] != '.' && source[0] != '/';
    const struct config_include *include = NULL;
    if (!is_named_volume && util_ends_with(target, ".yaml")) {
        include = load(reader, source);
    } else if (!is_named_volume) {
        const char *slash = util_ends_with(source, "/") ? "" : "/";
        // Flink 1.x prefers the old file.
        include =
            load(reader, scenario_print(reader->memory, "%s%sflink-conf.yaml", source, slash));
        is_yaml = include == NULL;
        if (is_yaml) {
            include =
                load(reader, scenario_print(reader->memory, "%s%sconfig.yaml", source, slash));
        }
    }
    if (include == NULL) {
        config_unread(reader, cluster, node->line, node->column,
                      "the configuration that is mounted from %.100s", source);
        return false;
    }
    read_mounted(reader, cluster, role, include, is_yaml);
    return true;
}
