// SPDX-License-Identifier: GPL-3.0-or-later
//
// Options inside other languages: the properties of a Dataproc command, and JSON inside a command
// or a Terraform file.
#include <string.h>

#include "config/parts.h"
#include "util/names.h"

#define BLANKS CONFIG_BLANKS

// --- Dataproc ------------------------------------------------------------------------------------

// Reads the list after --properties, whose separator is a comma unless it begins with "^X^".
static const char *read_properties(struct config_reader *reader, struct config_position *position,
                                   const char *at)
{
    at += strspn(at, "=\\" BLANKS);
    bool is_quoted = *at == '"' || *at == '\'';
    const char *ends = !is_quoted ? BLANKS : *at == '"' ? "\"" : "'";
    char separator = ',';
    at += is_quoted ? 1 : 0;
    if (at[0] == '^' && at[1] != '\0' && at[2] == '^') {
        separator = at[1];
        at += 3;
    }
    for (bool more = true; more; at += more ? 1 : 0) {
        at += *at == '\\' ? strspn(at, "\\" BLANKS) : 0;
        const char *item = at;
        while (*at != separator && strchr(ends, *at) == NULL) {
            at++;
        }
        const char *equals = memchr(item, '=', (size_t)(at - item));
        if (equals != NULL && util_starts_with(item, CONFIG_DATAPROC_PREFIX)) {
            config_position_advance(position, item);
            if (reader->n_clusters == 0) {
                struct config_block block = {.wrapper = CONFIG_WRAPPER_DYNAMIC,
                                             .style = CONFIG_STYLE_EQUALS,
                                             .path = "--properties",
                                             .line = position->line,
                                             .writable = true};
                (void)config_block_add(reader, config_cluster_add(reader, "", 1), &block);
            }
            config_setting_add_at(
                reader, 0, 0, position,
                scenario_copy(reader->memory, item, (size_t)(equals - item)),
                scenario_copy(reader->memory, equals + 1, (size_t)(at - equals) - 1));
        }
        more = *at == separator;
    }
    return at;
}

bool config_dataproc_read(struct config_reader *reader)
{
    static const char option[] = "--properties";
    struct config_position position = config_position_start(reader);
    for (const char *at = reader->file->text; *at != '\0';) {
        if (*at == '#') {
            at += strcspn(at, "\n");
        } else if (util_starts_with(at, option)) {
            at = read_properties(reader, &position, at + strlen(option));
        } else {
            at += strcspn(at, BLANKS);
        }
        at += strspn(at, BLANKS);
    }
    return reader->n_clusters > 0;
}

// --- JSON ----------------------------------------------------------------------------------------

// Copies the JSON object or array that begins at *at and moves behind it. Inside a double-quoted
// string of the outer language, its quotes and backslashes are escaped.
static struct scenario_buffer take_json(struct scenario_memory *memory, const char **at,
                                        bool is_escaped)
{
    struct scenario_buffer json = {0};
    bool in_string = false;
    bool after_backslash = false;
    size_t depth = 0;
    do {
        *at += is_escaped && **at == '\\' && ((*at)[1] == '"' || (*at)[1] == '\\') ? 1 : 0;
        char c = *(*at)++;
        scenario_buffer_append(memory, &json, &c, 1);
        in_string = in_string != (c == '"' && !after_backslash);
        after_backslash = c == '\\' && !after_backslash;
        depth += !in_string && (c == '{' || c == '[') ? 1 : 0;
        depth -= !in_string && (c == '}' || c == ']') ? 1 : 0;
    } while (depth > 0 && **at != '\0');
    return json;
}

static void read_json(struct config_reader *reader, const struct config_text *text, bool is_escaped)
{
    const char *fault = NULL;
    uint32_t line = 0;
    uint32_t column = 0;
    struct config_document *document =
        config_documents(reader->memory, text, &fault, &line, &column);
    if (document != NULL) {
        uint32_t first = reader->n_clusters;
        config_objects_read(reader, document);
        for (uint32_t i = first; is_escaped && i < reader->n_clusters; i++) {
            for (uint32_t k = 0; k < reader->clusters[i].config.n_blocks; k++) {
                reader->clusters[i].blocks[k].is_unprinted = true;
            }
        }
    } else if (strstr(text->text, "flink-conf") != NULL) {
        config_complain(reader, true, line, column, "this is not valid JSON: %s", fault);
    }
}

bool config_inner_json_read(struct config_reader *reader)
{
    struct config_position position = config_position_start(reader);
    reader->is_json = true;
    for (const char *at = reader->file->text; *at != '\0';) {
        const char *object = *at == '[' ? at + 1 + strspn(at + 1, BLANKS) : at;
        const char *name = *object == '{' ? object + 1 + strspn(object + 1, BLANKS) : "";
        bool is_escaped = name[0] == '\\';
        name += is_escaped ? 1 : 0;
        const char *end = name[0] == '"' ? strchr(name + 1, '"') : NULL;
        if (end == NULL || end[1 + strspn(end + 1, BLANKS)] != ':') {
            bool is_comment = *at == '#' && (at == reader->file->text || strchr(BLANKS, at[-1]));
            at += is_comment ? strcspn(at, "\n") : 1;
            continue;
        }
        config_position_advance(&position, at);
        const char *json = take_json(reader->memory, &at, is_escaped).text;
        struct config_text text = {json, strlen(json), position.line, 0, true};
        read_json(reader, &text, is_escaped);
    }
    reader->is_json = false;
    return reader->n_clusters > 0 || reader->n_errors > 0;
}
