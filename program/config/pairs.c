// SPDX-License-Identifier: GPL-3.0-or-later
//
// Options written as pairs: key=value on lines of their own, and "key" = "value" in Terraform.
#include <string.h>

#include "config/parts.h"
#include "util/names.h"

#define BLANKS " \t\r"

struct pair {
    struct config_setting setting;
    const char *resource; // the Terraform resource that contains it, or NULL
    uint32_t resource_line;
};

struct pairs {
    struct config_reader *reader;
    struct pair *items;
    uint32_t n, capacity;
    const char *line_start;
    uint32_t line;
    const char *resource;
    uint32_t resource_line;
};

static void add_pair(struct pairs *pairs, const char *at, const char *key, const char *value)
{
    // A name without a dot is a variable or an attribute.
    if (strchr(key, '.') == NULL && !config_key_is_flink(key)) {
        return;
    }
    pairs->items = config_grow(pairs->reader->memory, pairs->items, pairs->n, &pairs->capacity,
                               sizeof(*pairs->items));
    pairs->items[pairs->n++] = (struct pair){{.key = key,
                                              .value = value,
                                              .line = pairs->line,
                                              .column = (uint32_t)(at - pairs->line_start) + 1},
                                             pairs->resource,
                                             pairs->resource_line};
}

// Copies the string that begins at *at, and moves behind it.
static const char *take_string(struct scenario_memory *memory, const char **at)
{
    const char *from = ++*at;
    while (**at != '"' && **at != '\n' && **at != '\0') {
        *at += **at == '\\' && (*at)[1] == '"' ? 2 : 1;
    }
    const char *text = scenario_copy(memory, from, (size_t)(*at - from));
    *at += **at == '"' ? 1 : 0;
    return text;
}

// A string, or the text up to one of `stops` without trailing blanks.
static const char *take_operand(struct scenario_memory *memory, const char **at, const char *stops)
{
    if (**at == '"') {
        return take_string(memory, at);
    }
    const char *from = *at;
    size_t size = strcspn(from, stops);
    *at += size;
    while (size > 0 && strchr(BLANKS, from[size - 1]) != NULL) {
        size--;
    }
    return scenario_copy(memory, from, size);
}

static void read_property(struct pairs *pairs, const char *at)
{
    struct scenario_memory *memory = pairs->reader->memory;
    const char *start = at += strspn(at, BLANKS);
    const char *key = take_operand(memory, &at, "=\n");
    at += strspn(at, BLANKS);
    if (*at == '=' && strchr("-#!", *start) == NULL && strpbrk(key, " $/") == NULL) {
        at += 1 + strspn(at + 1, BLANKS);
        const char *value = take_operand(memory, &at, "\n");
        if (value[0] != '\0') {
            add_pair(pairs, start, key, value);
        }
    }
}

// Anything but a string, a number or a boolean is an expression that Terraform evaluates.
static const char *take_expression(struct scenario_memory *memory, const char **at)
{
    bool is_string = **at == '"';
    const char *value = take_operand(memory, at, ",}#\n");
    bool is_literal = is_string || config_is_one_of(value, "true false") ||
                      value[strspn(value, "0123456789.-")] == '\0';
    return is_literal ? value : scenario_print(memory, "${%s}", value);
}

// Returns whether the line ends inside a /* comment */.
static bool read_terraform(struct pairs *pairs, const char *at, bool is_in_comment)
{
    struct scenario_memory *memory = pairs->reader->memory;
    bool names_resource = !is_in_comment && util_starts_with(at, "resource ");
    if (!is_in_comment && *at >= 'a' && *at <= 'z') { // a new top-level block
        pairs->resource = NULL;
        pairs->resource_line = pairs->line;
    }
    while (*at != '\0' && *at != '\n') {
        const char *start = at;
        if (util_starts_with(at, is_in_comment ? "*/" : "/*")) {
            is_in_comment = !is_in_comment;
            at += 2;
        } else if (!is_in_comment && (*at == '#' || util_starts_with(at, "//"))) {
            break;
        } else if (is_in_comment || *at != '"') {
            names_resource = names_resource && *at != '{';
            at++;
        } else {
            const char *key = take_string(memory, &at);
            pairs->resource = names_resource ? key : pairs->resource;
            at += strspn(at, BLANKS);
            if (*at == '=' || *at == ':') {
                at += 1 + strspn(at + 1, BLANKS);
                if (strchr("{[", *at) == NULL) {
                    add_pair(pairs, start, key, take_expression(memory, &at));
                }
            }
        }
    }
    return is_in_comment;
}

// Resources are separate clusters, unless they may share options from elsewhere in the file.
static bool has_separate_resources(const struct pairs *pairs)
{
    const char *first = NULL;
    bool differs = false;
    for (uint32_t i = 0; i < pairs->n; i++) {
        const struct pair *pair = &pairs->items[i];
        if (config_key_is_flink(pair->setting.key)) {
            if (pair->resource == NULL) {
                return false;
            }
            first = first != NULL ? first : pair->resource;
            differs = differs || pair->resource != first;
        }
    }
    return differs;
}

bool config_pairs_read(struct config_reader *reader)
{
    struct pairs pairs = {.reader = reader, .line = 1};
    bool is_terraform =
        util_ends_with(reader->file->path, ".tf") || util_ends_with(reader->file->path, ".tfvars");
    bool is_in_comment = false;
    for (const char *at = reader->file->text; *at != '\0'; pairs.line++) {
        pairs.line_start = at;
        if (is_terraform) {
            is_in_comment = read_terraform(&pairs, at, is_in_comment);
        } else {
            read_property(&pairs, at);
        }
        at += strcspn(at, "\n");
        at += *at == '\n' ? 1 : 0;
    }
    bool separates = reader->n_clusters == 0 && has_separate_resources(&pairs);
    const struct pair *first = NULL;
    uint32_t cluster = 0;
    uint32_t block = 0;
    for (uint32_t i = 0; i < pairs.n && reader->visits < reader->visits_max; i++) {
        struct pair *pair = &pairs.items[i];
        bool is_next = first == NULL || (separates && pair->resource != first->resource);
        if (is_next && separates && !config_key_is_flink(pair->setting.key)) {
            continue;
        }
        if (is_next) {
            first = pair;
            cluster = separates ? config_cluster_add(reader, pair->resource, pair->resource_line)
                      : reader->n_clusters == 1 ? 0
                                                : config_cluster_add(reader, "", 1);
            block =
                config_block_add(reader, cluster,
                                 &(struct config_block){.wrapper = CONFIG_WRAPPER_DYNAMIC,
                                                        .style = is_terraform ? CONFIG_STYLE_HCL
                                                                              : CONFIG_STYLE_EQUALS,
                                                        .path = "",
                                                        .line = pair->setting.line,
                                                        .writable = true});
        }
        pair->setting.block = block;
        config_setting_add(reader, cluster, &pair->setting);
    }
    return first != NULL;
}
