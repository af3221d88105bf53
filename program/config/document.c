// SPDX-License-Identifier: GPL-3.0-or-later
//
// YAML and JSON as platforms write them: anchors, tags, several documents. The library composes
// each document; its nodes are copied, one for one, so that an alias costs nothing.
#include <string.h>
#include <yaml.h>

#include "config/parts.h"
#include "util/decode.h"
#include "util/secrets.h"

struct composer {
    yaml_parser_t parser;
    yaml_document_t document;
    bool document_live;
};

static void composer_cleanup(void *context)
{
    struct composer *composer = context;
    if (composer->document_live) {
        yaml_document_delete(&composer->document);
        composer->document_live = false;
    }
    yaml_parser_delete(&composer->parser);
}

static void place(const struct config_text *text, yaml_mark_t mark, uint32_t *line,
                  uint32_t *column)
{
    *line = text->exact ? text->line + (uint32_t)mark.line : text->line;
    *column = text->exact ? text->indent + (uint32_t)mark.column + 1 : 1;
}

static const uint32_t *copy_items(struct scenario_memory *memory, const yaml_node_t *from,
                                  uint32_t *n)
{
    bool map = from->type == YAML_MAPPING_NODE;
    size_t count = map ? (size_t)(from->data.mapping.pairs.top - from->data.mapping.pairs.start) * 2
                       : (size_t)(from->data.sequence.items.top - from->data.sequence.items.start);
    uint32_t *items = scenario_allocate_array(memory, count + 1, sizeof(*items));
    for (size_t i = 0; i < count; i++) {
        // The library counts nodes from 1.
        int id = !map         ? from->data.sequence.items.start[i]
                 : i % 2 == 0 ? from->data.mapping.pairs.start[i / 2].key
                              : from->data.mapping.pairs.start[i / 2].value;
        items[i] = (uint32_t)id - 1;
    }
    *n = (uint32_t)count;
    return items;
}

static void mask_node(struct scenario_memory *memory, struct config_node *node)
{
    const char *masked = scenario_mask_joined(memory, node->text, SCENARIO_JOINED_ANY);
    if (masked != node->text) {
        node->unmasked = node->unmasked != NULL ? node->unmasked : node->text;
        node->text = masked;
        node->size = strlen(masked);
    }
}

// Whether outputs show the value of a manifest's field, or the values in it.
static bool is_shown_field(const char *key)
{
    static const char *const fields[] = {
        "name",  "namespace",    "labels",        "deploymentName", "container_name", "kind",
        "image", "flinkVersion", "restartPolicy", "restart",        "env_file",       "mountPath"};
    for (size_t i = 0; i < sizeof(fields) / sizeof(fields[0]); i++) {
        if (strcmp(key, fields[i]) == 0) {
            return true;
        }
    }
    return false;
}

// Masks the keys and shown fields of a map. Another value may be a whole command or file, whose
// options config_setting_add masks one by one.
static void mask_map(struct scenario_memory *memory, struct config_node *nodes,
                     const struct config_node *map)
{
    for (uint32_t i = 0; i + 1 < map->n; i += 2) {
        struct config_node *key = &nodes[map->items[i]];
        struct config_node *value = &nodes[map->items[i + 1]];
        mask_node(memory, key);
        if (is_shown_field(key->text)) {
            mask_node(memory, value);
            for (uint32_t k = 0; k < value->n; k++) {
                mask_node(memory, &nodes[value->items[k]]);
            }
        }
    }
}

static struct config_document *copy_document(struct scenario_memory *memory,
                                             const struct config_text *text, yaml_document_t *from)
{
    struct config_document *document = scenario_allocate(memory, sizeof(*document));
    size_t n = (size_t)(from->nodes.top - from->nodes.start);
    struct config_node *nodes = scenario_allocate_array(memory, n + 1, sizeof(*nodes));
    uint32_t column;
    place(text, from->start_mark, &document->line, &column);
    for (size_t i = 0; i < n; i++) {
        const yaml_node_t *node = &from->nodes.start[i];
        struct config_node *copy = &nodes[i];
        place(text, node->start_mark, &copy->line, &copy->column);
        copy->text = "";
        copy->is_reset = node->tag != NULL && strcmp((const char *)node->tag, "!reset") == 0;
        if (node->type == YAML_SCALAR_NODE) {
            copy->kind = CONFIG_NODE_SCALAR;
            copy->size = node->data.scalar.length;
            copy->text = scenario_copy(memory, (const char *)node->data.scalar.value, copy->size);
            copy->plain = node->data.scalar.style == YAML_PLAIN_SCALAR_STYLE;
            copy->literal = node->data.scalar.style == YAML_LITERAL_SCALAR_STYLE;
        } else {
            copy->kind = node->type == YAML_MAPPING_NODE ? CONFIG_NODE_MAP : CONFIG_NODE_LIST;
            copy->flow = node->type == YAML_MAPPING_NODE &&
                         node->data.mapping.style == YAML_FLOW_MAPPING_STYLE;
            copy->items = copy_items(memory, node, &copy->n);
        }
    }
    for (size_t i = 0; i < n; i++) {
        if (nodes[i].kind == CONFIG_NODE_MAP) {
            mask_map(memory, nodes, &nodes[i]);
        }
    }
    document->nodes = nodes;
    document->n_nodes = (uint32_t)n;
    return document;
}

// Whether a tab stands among the blanks before a line (from 0).
static bool is_indented_by_tab(const struct config_text *text, size_t line)
{
    const char *at = text->text;
    const char *end = text->text + text->size;
    for (; line > 0 && at != NULL; line--) {
        at = memchr(at, '\n', (size_t)(end - at));
        at = at != NULL ? at + 1 : NULL;
    }
    while (at != NULL && at < end && *at == ' ') {
        at++;
    }
    return at != NULL && at < end && *at == '\t';
}

static void explain(struct scenario_memory *memory, const struct composer *composer,
                    const struct config_text *text, const char **fault, uint32_t *line,
                    uint32_t *column)
{
    const yaml_parser_t *parser = &composer->parser;
    place(text, parser->problem_mark, line, column);
    if (parser->error == YAML_READER_ERROR) {
        *fault = "it is not UTF-8; save it as UTF-8";
        return;
    }
    if (is_indented_by_tab(text, parser->problem_mark.line)) {
        *fault = "a tab instead of spaces";
        return;
    }
    if (strstr(text->text, "{{") != NULL) {
        *fault = "it is a template; use the rendered file (helm template)";
        return;
    }
    if (text->size > 3 && strncmp(text->text, "```", 3) == 0) {
        *fault = "``` starts a Markdown code block; remove the block's first and last line";
        return;
    }
    uint32_t blank_line = 0;
    uint32_t blank_column = 0;
    if (text->exact && scenario_strange_blank(text->text, text->size, &blank_line, &blank_column)) {
        *line = text->line + blank_line - 1;
        *column = text->indent + blank_column;
        *fault = "YAML treats a no-break space as a letter; use an ordinary space";
        return;
    }
    *fault = scenario_print(
        memory, "%s%s%s", parser->problem != NULL ? parser->problem : "this is not valid YAML",
        parser->context != NULL ? ", " : "", parser->context != NULL ? parser->context : "");
}

struct extent {
    uint32_t depth, nodes, document_nodes, anchors, aliases;
};

// Counts an event. Returns the limit that it exceeds, or NULL.
static const char *count_event(struct extent *extent, const yaml_event_t *event)
{
    yaml_event_type_t type = event->type;
    const yaml_char_t *anchor = type == YAML_SCALAR_EVENT ? event->data.scalar.anchor : NULL;
    if (type == YAML_DOCUMENT_START_EVENT) {
        extent->document_nodes = extent->anchors = 0;
    } else if (type == YAML_MAPPING_START_EVENT || type == YAML_SEQUENCE_START_EVENT) {
        anchor = type == YAML_MAPPING_START_EVENT ? event->data.mapping_start.anchor
                                                  : event->data.sequence_start.anchor;
        extent->depth++;
    } else if (type == YAML_MAPPING_END_EVENT || type == YAML_SEQUENCE_END_EVENT) {
        extent->depth--;
        return NULL;
    }
    extent->anchors += anchor != NULL ? 1 : 0;
    extent->aliases += type == YAML_ALIAS_EVENT ? 1 : 0;
    if (extent->depth > CONFIG_DEPTH_MAX) {
        return "it is nested more than " LIMIT_TEXT(LIMIT_CONFIG_DEPTH) " levels deep";
    }
    if (extent->anchors > CONFIG_ANCHORS_MAX || extent->aliases > CONFIG_ALIASES_MAX) {
        return "it has too many anchors or aliases; expand them";
    }
    return ++extent->nodes > CONFIG_NODES_MAX ||
                   ++extent->document_nodes > CONFIG_DOCUMENT_NODES_MAX
               ? "it has too many values; split the file"
               : NULL;
}

// The library composes without limits, in time that is quadratic in depth and anchors. Syntax
// errors are left for that pass to report.
static const char *exceeded_limit(struct scenario_memory *memory, const struct config_text *text,
                                  uint32_t *line, uint32_t *column)
{
    yaml_parser_t parser;
    yaml_event_t event;
    struct extent extent = {0};
    const char *limit = NULL;
    if (!yaml_parser_initialize(&parser)) {
        scenario_out_of_memory(memory);
    }
    yaml_parser_set_encoding(&parser, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&parser, (const unsigned char *)text->text, text->size);
    for (bool more = true; more && yaml_parser_parse(&parser, &event);) {
        limit = count_event(&extent, &event);
        more = limit == NULL && event.type != YAML_STREAM_END_EVENT;
        place(text, event.start_mark, line, column);
        yaml_event_delete(&event);
    }
    yaml_parser_delete(&parser);
    return limit;
}

struct config_document *config_documents(struct scenario_memory *memory,
                                         const struct config_text *written, const char **fault,
                                         uint32_t *line, uint32_t *column)
{
    struct config_text converted = *written;
    const struct config_text *text = &converted;
    converted.text = util_json_as_yaml(memory, written->text, written->size);
    struct config_document *first = NULL;
    struct config_document **last = &first;
    *fault = exceeded_limit(memory, text, line, column);
    if (*fault != NULL) {
        return NULL;
    }
    struct composer *composer = scenario_allocate(memory, sizeof(*composer));
    if (!yaml_parser_initialize(&composer->parser)) {
        scenario_out_of_memory(memory);
    }
    memory->cleanup = composer_cleanup;
    memory->cleanup_context = composer;
    yaml_parser_set_encoding(&composer->parser, YAML_UTF8_ENCODING);
    yaml_parser_set_input_string(&composer->parser, (const unsigned char *)text->text, text->size);
    for (bool more = true; more;) {
        if (!yaml_parser_load(&composer->parser, &composer->document)) {
            if (composer->parser.error == YAML_MEMORY_ERROR) {
                scenario_out_of_memory(memory);
            }
            explain(memory, composer, text, fault, line, column);
            first = NULL;
            break;
        }
        composer->document_live = true;
        more = yaml_document_get_root_node(&composer->document) != NULL;
        if (more) {
            *last = copy_document(memory, text, &composer->document);
            last = &(*last)->next;
        }
        composer->document_live = false;
        yaml_document_delete(&composer->document);
    }
    memory->cleanup = NULL;
    composer_cleanup(composer);
    return first;
}

uint32_t config_node_value(const struct config_document *document, uint32_t map, const char *key)
{
    if (map == UINT32_MAX) {
        return UINT32_MAX;
    }
    const struct config_node *node = &document->nodes[map];
    for (uint32_t i = node->n; node->kind == CONFIG_NODE_MAP && i >= 2; i -= 2) {
        if (strcmp(document->nodes[node->items[i - 2]].text, key) == 0) {
            return node->items[i - 1]; // the last one of a key counts
        }
    }
    return UINT32_MAX;
}

uint32_t config_node_field(const struct config_document *document, uint32_t map,
                           const char *section, const char *key)
{
    return config_node_value(document, config_node_value(document, map, section), key);
}

const struct config_node *config_node_key(const struct config_document *document, uint32_t map,
                                          const char *key)
{
    const struct config_node *node = &document->nodes[map];
    for (uint32_t i = 0; node->kind == CONFIG_NODE_MAP && i + 1 < node->n; i += 2) {
        if (strcmp(document->nodes[node->items[i]].text, key) == 0) {
            return &document->nodes[node->items[i]];
        }
    }
    return node;
}

uint32_t config_node_key_line(const struct config_document *document, uint32_t map, const char *key)
{
    return config_node_key(document, map, key)->line;
}

const char *config_node_text(const struct config_document *document, uint32_t map, const char *key)
{
    uint32_t value = config_node_value(document, map, key);
    return value != UINT32_MAX ? document->nodes[value].text : "";
}

bool config_node_is_null(const struct config_node *node)
{
    return node->plain &&
           (node->text[0] == '\0' || config_is_one_of(node->text, "~ null Null NULL"));
}
