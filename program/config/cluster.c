// SPDX-License-Identifier: GPL-3.0-or-later
//
// Clusters, blocks and settings while a file is being read, and the messages about it.
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "config/parts.h"
#include "util/digits.h"
#include "util/names.h"
#include "util/secrets.h"

#define PROBLEMS_MAX 1000u
#define PROBLEM_BYTES 512u

void *config_grow(struct scenario_memory *memory, void *items, uint32_t count, uint32_t *capacity,
                  size_t size)
{
    if (count < *capacity) {
        return items;
    }
    *capacity = *capacity == 0 ? 16 : *capacity * 2;
    void *grown = scenario_allocate_array(memory, *capacity, size);
    if (count != 0) {
        memcpy(grown, items, count * size);
    }
    return grown;
}

bool config_is_one_of(const char *word, const char *choices)
{
    size_t size = strlen(word);
    for (const char *at = choices; *at != '\0'; at += strspn(at, " ")) {
        size_t length = strcspn(at, " ");
        if (length == size && memcmp(at, word, size) == 0) {
            return true;
        }
        at += length;
    }
    return false;
}

bool config_mentions(const char *text, size_t size, const char *marks)
{
    for (const char *mark = marks; *mark != '\0'; mark += strspn(mark, "|")) {
        size_t length = strcspn(mark, "|");
        for (size_t at = 0; at + length <= size; at++) {
            if (text[at] == mark[0] && memcmp(text + at, mark, length) == 0) {
                return true;
            }
        }
        mark += length;
    }
    return false;
}

bool config_is_template(const char *text)
{
    return config_mentions(text, strlen(text), "$|{{");
}

enum config_style config_manifest_style(const struct config_reader *reader)
{
    const char *text = reader->file->text + strspn(reader->file->text, " \t\r\n");
    bool is_json = reader->is_json || *text == '{' || *text == '[';
    return is_json ? CONFIG_STYLE_JSON : CONFIG_STYLE_STRINGS;
}

uint32_t config_count(const char *text, uint32_t fallback)
{
    uint64_t count;
    const size_t size = util_read_digits(text, SIZE_MAX, &count);
    return size > 0 && text[size] == '\0' && count < 10000000 ? (uint32_t)count : fallback;
}

void config_complain(struct config_reader *reader, bool is_error, uint32_t line, uint32_t column,
                     const char *format, ...)
{
    char text[PROBLEM_BYTES];
    va_list arguments;
    reader->n_errors += is_error ? 1 : 0;
    if (reader->file->n_problems == PROBLEMS_MAX) {
        return; // whoever shows them stops long before
    }
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    // Several submissions or services may share the text that has the problem.
    for (uint32_t i = 0; i < reader->file->n_problems; i++) {
        const struct config_problem *known = &reader->problems[i];
        if (known->line == line && known->column == column && known->file == reader->include &&
            strcmp(known->text, text) == 0) {
            return;
        }
    }
    reader->problems = config_grow(reader->memory, reader->problems, reader->file->n_problems,
                                   &reader->problems_capacity, sizeof(*reader->problems));
    reader->problems[reader->file->n_problems++] = (struct config_problem){
        is_error, line, column, scenario_copy_text(reader->memory, text), reader->include};
    reader->file->problems = reader->problems;
}

void config_unread(struct config_reader *reader, uint32_t cluster, uint32_t line, uint32_t column,
                   const char *format, ...)
{
    struct config *config = &reader->clusters[cluster].config;
    char text[PROBLEM_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof(text), format, arguments);
    va_end(arguments);
    if (config->unread == NULL) {
        config->unread = scenario_copy_text(reader->memory, text);
    }
    config_complain(reader, false, line, column,
                    "Recoup cannot see %.300s, so this configuration is incomplete; to read the "
                    "running cluster, use --config URL",
                    text);
}

uint32_t config_cluster_add(struct config_reader *reader, const char *name, uint32_t line)
{
    if (reader->n_clusters == CONFIG_CLUSTERS_MAX) {
        config_complain(reader, true, line, 1, "more than %u clusters in one file; split it",
                        CONFIG_CLUSTERS_MAX);
        reader->visits_max = 0;
    }
    reader->clusters = config_grow(reader->memory, reader->clusters, reader->n_clusters,
                                   &reader->clusters_capacity, sizeof(*reader->clusters));
    struct config_cluster *cluster = &reader->clusters[reader->n_clusters];
    memset(cluster, 0, sizeof(*cluster));
    cluster->config.name = name;
    cluster->config.version = "";
    cluster->config.line = line;
    return reader->n_clusters++;
}

uint32_t config_block_add(struct config_reader *reader, uint32_t cluster,
                          const struct config_block *block)
{
    struct config_cluster *to = &reader->clusters[cluster];
    to->blocks = config_grow(reader->memory, to->blocks, to->config.n_blocks, &to->blocks_capacity,
                             sizeof(*to->blocks));
    to->blocks[to->config.n_blocks] = *block;
    to->blocks[to->config.n_blocks].process = reader->process;
    to->config.blocks = to->blocks;
    return to->config.n_blocks++;
}

static bool roles_meet(enum config_role a, enum config_role b)
{
    return a == CONFIG_ALL || b == CONFIG_ALL || a == b;
}

bool config_overrides(const struct config_block *block, const struct config_setting *setting,
                      const struct config_block *old_block, const struct config_setting *old)
{
    return block->role == CONFIG_ALL ||
           (block->role == old_block->role &&
            (config_blocks_meet(block, old_block) || strcmp(setting->value, old->value) == 0));
}

static void override(struct config_reader *reader, struct config_cluster *cluster,
                     const struct config_setting *setting)
{
    enum config_role role = cluster->blocks[setting->block].role;
    for (uint32_t i = 0; i < cluster->config.n_settings; i++) {
        struct config_setting *old = &cluster->settings[i];
        const struct config_block *block = &cluster->blocks[old->block];
        if (old->overridden || strcmp(old->key, setting->key) != 0 ||
            !roles_meet(role, block->role)) {
            continue;
        }
        if (block->wrapper == CONFIG_WRAPPER_VALUES && old->block != setting->block &&
            role == block->role && setting->field == NULL &&
            strcmp(old->value, setting->value) != 0) {
            config_complain(reader, true, setting->line, setting->column,
                            "'%s' is set here and at line %u, and the chart decides which applies; "
                            "keep one, or use the output of helm template",
                            setting->key, (unsigned)old->line);
        }
        old->overridden = config_overrides(&cluster->blocks[setting->block], setting, block, old);
    }
}

// Of the storage, and of any directory in a script, only the scheme matters. The path often
// contains a variable.
static bool is_template(const struct config_block *block, const struct config_setting *setting)
{
    const char *value = setting->value;
    const char *scheme_end = value + strcspn(value, ":${");
    const bool has_scheme = util_starts_with(scheme_end, "://");

    if (has_scheme && util_ends_with(setting->key, ".storageDir")) {
        return false;
    }
    return strstr(value, "{{") != NULL ||
           (strstr(value, "${") != NULL && !(has_scheme && config_block_is_command(block)));
}

// Whether the value is only a placeholder. Warns if it may matter.
static bool is_unknown(struct config_reader *reader, const struct config_block *block,
                       const struct config_setting *setting)
{
    if (strcmp(setting->value, CONFIG_MASKED) == 0) {
        if (!scenario_key_is_secret(setting->key) && config_key_is_flink(setting->key)) {
            config_complain(reader, false, setting->line, setting->column,
                            "Flink masks the value of '%s', so it is skipped; supply it with "
                            "--overlay FILE",
                            setting->key);
        }
        return true;
    }
    // A running cluster has no templates left.
    if (block->wrapper == CONFIG_WRAPPER_ANSWER || !is_template(block, setting)) {
        return false;
    }
    config_complain(reader, false, setting->line, setting->column,
                    "the value of '%s' is a template and is skipped; %s", setting->key,
                    config_block_is_command(block)
                        ? "set its variable in this file"
                        : "use the rendered file (helm template, docker compose config)");
    return true;
}

// JVM options consist of other options, and -Xrs may follow a secret. No output shows them unless
// each is known to be harmless.
static const char *without_joined(struct config_reader *reader,
                                  const struct config_setting *setting)
{
    if (util_starts_with(setting->key, "env.java.")) {
        return setting->value;
    }
    return scenario_mask_joined(reader->memory, setting->value, SCENARIO_JOINED_ANY);
}

void config_setting_add(struct config_reader *reader, uint32_t cluster,
                        const struct config_setting *setting)
{
    struct config_cluster *to = &reader->clusters[cluster];
    if (to->config.n_settings + to->config.n_later_keys >= CONFIG_SETTINGS_MAX) {
        if (!to->is_full) {
            config_complain(reader, true, setting->line, setting->column,
                            "more than %u keys in one cluster", CONFIG_SETTINGS_MAX);
        }
        to->is_full = true;
        return;
    }
    struct config_setting bare = *setting;
    if (util_starts_with(setting->key, CONFIG_DATAPROC_PREFIX)) {
        to->blocks[setting->block].is_prefixed = true;
        to->blocks[setting->block].is_unprinted = true;
        bare.key += strlen(CONFIG_DATAPROC_PREFIX);
        bare.outer = 0;
    }
    bare.key = scenario_mask_joined(reader->memory, bare.key, SCENARIO_JOINED_ANY);
    setting = &bare;
    struct config_block block = to->blocks[setting->block];
    if (block.of_job && strcmp(setting->key, "execution.batch.job-recovery.enabled") == 0) {
        config_complain(reader, false, setting->line, setting->column,
                        "here '%s' reaches only the client, which needs it from Flink 2.0 on; the "
                        "cluster must have the same value",
                        setting->key);
        block.role = CONFIG_CLIENT;
        bare.block = config_block_add(reader, cluster, &block);
    } else if (block.of_job && config_key_scope(setting->key) >= CONFIG_FOR_JOBMANAGER) {
        config_complain(reader, false, setting->line, setting->column,
                        "'%s' has no effect here, because the JobManager is already running; set "
                        "it in the cluster's configuration",
                        setting->key);
        return;
    }
    if (is_unknown(reader, &to->blocks[setting->block], setting)) {
        to->later_keys = config_grow(reader->memory, to->later_keys, to->config.n_later_keys,
                                     &to->later_capacity, sizeof(*to->later_keys));
        to->later_keys[to->config.n_later_keys++] = setting->key;
        to->config.later_keys = to->later_keys;
        return;
    }
    const char *masked = without_joined(reader, setting);
    bare.unmasked = bare.unmasked == NULL && masked != bare.value ? bare.value : bare.unmasked;
    bare.value = masked;
    override(reader, to, setting);
    to->settings = config_grow(reader->memory, to->settings, to->config.n_settings,
                               &to->settings_capacity, sizeof(*to->settings));
    to->settings[to->config.n_settings++] = *setting;
    to->config.settings = to->settings;
}

void config_key_remove(struct config_reader *reader, uint32_t cluster, const char *key)
{
    struct config_cluster *to = &reader->clusters[cluster];
    to->removed_keys = config_grow(reader->memory, to->removed_keys, to->config.n_removed_keys,
                                   &to->removed_capacity, sizeof(*to->removed_keys));
    to->removed_keys[to->config.n_removed_keys++] = key;
    to->config.removed_keys = to->removed_keys;
}

const struct config_setting *config_find(const struct config *config, enum config_role role,
                                         const char *key)
{
    for (uint32_t i = config->n_settings; i > 0; i--) {
        const struct config_setting *setting = &config->settings[i - 1];
        if (strcmp(setting->key, key) == 0 &&
            roles_meet(config->blocks[setting->block].role, role) &&
            config_shows(config, &config->blocks[setting->block])) {
            return setting;
        }
    }
    return NULL;
}

const struct config_setting *config_find_above(const struct config *config, const char *key)
{
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        if (util_starts_with(key, setting->key) && key[strlen(setting->key)] == '.') {
            return setting;
        }
    }
    return NULL;
}

bool config_has_role(const struct config *config, enum config_role role)
{
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        if (config->blocks[i].role == role) {
            return true;
        }
    }
    return false;
}

const struct config *config_named(const struct config_file *file, const char *name)
{
    if (name == NULL) {
        return file->n_configs == 1 ? &file->configs[0] : NULL;
    }
    for (uint32_t i = 0; i < file->n_configs; i++) {
        if (strcmp(file->configs[i].name, name) == 0) {
            return &file->configs[i];
        }
    }
    uint32_t number = config_count(name, 0);
    return number > 0 && number <= file->n_configs ? &file->configs[number - 1] : NULL;
}

const char *config_missing(const struct config *config)
{
    if (config->unread != NULL || !config->is_fragment) {
        return config->unread;
    }
    return config->n_blocks > 0 && config->blocks[0].of_job
               ? "the options of the running cluster"
               : "the rest of the cluster's configuration";
}

struct config_position config_position_start(const struct config_reader *reader)
{
    return (struct config_position){reader->file->text, reader->file->text, 1};
}

void config_position_advance(struct config_position *position, const char *to)
{
    for (; position->at < to; position->at++) {
        if (*position->at == '\n') {
            position->line++;
            position->line_start = position->at + 1;
        }
    }
}

void config_setting_add_at(struct config_reader *reader, uint32_t cluster, uint32_t block,
                           const struct config_position *position, const char *key,
                           const char *value)
{
    struct config_setting setting = {.key = key,
                                     .value = value,
                                     .line = position->line,
                                     .column = (uint32_t)(position->at - position->line_start) + 1,
                                     .block = block};
    config_setting_add(reader, cluster, &setting);
}
