// SPDX-License-Identifier: GPL-3.0-or-later
//
// New lines for a configuration, in the wrapper that it came in.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "config/parts.h"
#include "util/names.h"

static bool takes_options(const struct config_block *block)
{
    return block->writable && !block->is_unprinted;
}

static bool serves(const struct config_block *block, enum config_role role)
{
    return takes_options(block) && !block->of_job &&
           (block->role == role || (role != CONFIG_ALL && block->role == CONFIG_ALL));
}

const struct config_block *config_target(const struct config *config, enum config_role role)
{
    const struct config_block *found = NULL;
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        const struct config_block *block = &config->blocks[i];
        // The last place takes precedence, but a container's arguments are awkward to extend.
        bool is_arguments = block->wrapper == CONFIG_WRAPPER_DYNAMIC && block->role != CONFIG_ALL;
        if (serves(block, role) && config_shows(config, block) &&
            (found == NULL || !is_arguments)) {
            found = block;
        }
    }
    for (uint32_t i = 0; found == NULL && i < config->n_blocks; i++) {
        const struct config_block *block = &config->blocks[i];
        bool is_for_cluster = !block->of_job && block->role != CONFIG_CLIENT;
        found =
            takes_options(block) && is_for_cluster && config_shows(config, block) ? block : NULL;
    }
    return found;
}

const struct config_block *config_job_target(const struct config *config)
{
    const struct config_block *found = NULL;
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        const struct config_block *block = &config->blocks[i];
        found = takes_options(block) && block->of_job ? block : found;
    }
    return found;
}

bool config_block_is_command(const struct config_block *block)
{
    return block->style == CONFIG_STYLE_DYNAMIC || block->style == CONFIG_STYLE_SPACED ||
           block->style == CONFIG_STYLE_YARN;
}

bool config_block_has_comments(const struct config_block *block)
{
    // The entrypoint of Flink's image reads every line of FLINK_PROPERTIES as an option.
    return block == NULL || (!block->is_included && block->wrapper != CONFIG_WRAPPER_PROPERTIES &&
                             !config_block_is_command(block) && block->style != CONFIG_STYLE_JSON &&
                             block->layout != CONFIG_LAYOUT_FLOW &&
                             block->style != CONFIG_STYLE_SQL && !block->is_unprinted);
}

bool config_keeps_spaces(const struct config_block *block)
{
    // The entrypoint of Flink's image removes white space from FLINK_PROPERTIES.
    return block->wrapper != CONFIG_WRAPPER_PROPERTIES && !config_block_is_command(block) &&
           !block->is_unprinted;
}

bool config_ignores_jvm_option(const struct config_block *block, const char *key)
{
    // The script builds the JVM's command line from config.yaml. A client instead puts its
    // arguments into the configuration of the cluster that it deploys.
    return config_block_is_command(block) && util_starts_with(key, "env.java.") &&
           (block->role == CONFIG_MASTER || block->role == CONFIG_WORKERS);
}

// Whether YAML would take a value for a number or a boolean, which a manifest refuses.
static bool needs_quotes(const char *value)
{
    return strcmp(value, "true") == 0 || strcmp(value, "false") == 0 ||
           (value[0] != '\0' && value[strspn(value, "0123456789.-+eE")] == '\0');
}

// "75 s" as "75s": a word of a command has no blanks, and Flink reads both.
static void without_blanks(const char *value, char *text, size_t size)
{
    size_t at = 0;
    for (; *value != '\0' && at + 1 < size; value++) {
        text[at] = *value;
        at += *value != ' ' ? 1 : 0;
    }
    text[at] = '\0';
}

size_t config_line(const struct config_block *block, const char *key, const char *value, char *line,
                   size_t size)
{
    char word[256];
    int wanted = 0;
    without_blanks(value, word, sizeof(word));
    if (block != NULL && block->is_unprinted) {
        value = word; // so that it needs no quotes in any syntax
        block = NULL;
    }
    switch (block != NULL ? block->style : CONFIG_STYLE_YAML) {
    case CONFIG_STYLE_STRINGS:
        wanted = snprintf(line, size, needs_quotes(value) ? "%s: \"%s\"" : "%s: %s", key, value);
        break;
    case CONFIG_STYLE_YAML:
    case CONFIG_STYLE_LINES:
    case CONFIG_STYLE_PATCH: // unprinted
        wanted = snprintf(line, size, "%s: %s", key, value);
        break;
    case CONFIG_STYLE_EQUALS:
        wanted = snprintf(line, size, "%s=%s", key, value);
        break;
    case CONFIG_STYLE_SQL:
        wanted = snprintf(line, size, "SET '%s' = '%s';", key, value);
        break;
    case CONFIG_STYLE_DYNAMIC:
        wanted = snprintf(line, size, "-D%s=%s", key, word);
        break;
    case CONFIG_STYLE_SPACED:
        wanted = snprintf(line, size, "-D %s=%s", key, word);
        break;
    case CONFIG_STYLE_YARN:
        wanted = snprintf(line, size, "-yD %s=%s", key, word);
        break;
    case CONFIG_STYLE_JSON:
        wanted = snprintf(line, size, "\"%s\": \"%s\",", key, value);
        break;
    case CONFIG_STYLE_HCL:
        wanted = snprintf(line, size, "\"%s\" = \"%s\"", key, value);
        break;
    }
    return wanted > 0 ? (size_t)wanted : 0;
}

uint32_t config_line_in_place(const struct config_block *block, const struct config_setting *old,
                              const char *key, const char *value, char *line, size_t size)
{
    // A deprecated name inside other maps cannot be edited into `key`, which overrides it anyway.
    bool placed =
        old != NULL && block != NULL && block->writable && strncmp(key, old->key, old->outer) == 0;
    char units[24];
    if (placed && old->field_unit > 0) {
        uint64_t count = (config_count(value, 1) + old->field_unit - 1) / old->field_unit;
        (void)snprintf(units, sizeof(units), "%" PRIu64, count);
        value = units;
    }
    if (placed && old->field != NULL && config_block_is_command(block)) {
        without_blanks(value, units, sizeof(units));
        (void)snprintf(line, size, "%s %s", old->field, units);
        return old->line;
    }
    if (placed && old->field != NULL) {
        size_t digits = strspn(value, "0123456789");
        // In the resources of a pod, m means a thousandth.
        if (digits > 0 && strcmp(value + digits, "m") == 0) {
            (void)snprintf(units, sizeof(units), "%.*sMi", (int)digits, value);
            value = units;
        }
        (void)snprintf(line, size,
                       block->style != CONFIG_STYLE_JSON ? "%s: %s"
                       : value[digits] == '\0'           ? "\"%s\": %s,"
                                                         : "\"%s\": \"%s\",",
                       old->field, value);
        return old->line;
    }
    (void)config_line(block, key + (placed && !block->is_unprinted ? old->outer : 0), value, line,
                      size);
    return placed ? old->line : 0;
}
