// SPDX-License-Identifier: GPL-3.0-or-later
//
// Options inside other languages: SET statements of Flink SQL, the properties of a Dataproc
// command, and JSON inside a command or a Terraform file.
#include <ctype.h>
#include <string.h>

#include "scenarios/config/parts.h"
#include "util/names.h"

#define BLANKS " \t\r\n"

// Follows a position that only moves forwards.
struct position {
    const char *at, *line_start;
    uint32_t line;
};

static struct position start_of(const struct config_reader *reader)
{
    return (struct position){reader->file->text, reader->file->text, 1};
}

static void advance(struct position *position, const char *to)
{
    for (; position->at < to; position->at++) {
        if (*position->at == '\n') {
            position->line++;
            position->line_start = position->at + 1;
        }
    }
}

static void add(struct config_reader *reader, uint32_t cluster, uint32_t block,
                const struct position *position, const char *key, const char *value)
{
    struct config_setting setting = {.key = key,
                                     .value = value,
                                     .line = position->line,
                                     .column = (uint32_t)(position->at - position->line_start) + 1,
                                     .block = block};
    config_setting_add(reader, cluster, &setting);
}

// --- SQL -----------------------------------------------------------------------------------------

static const char *skip_comments(const char *at)
{
    for (at += strspn(at, BLANKS);; at += strspn(at, BLANKS)) {
        if (util_starts_with(at, "--")) {
            at += strcspn(at, "\n");
        } else if (util_starts_with(at, "/*")) {
            const char *end = strstr(at + 2, "*/");
            at = end != NULL ? end + 2 : at + strlen(at);
        } else {
            return at;
        }
    }
}

static const char *next_statement(const char *at)
{
    for (at = skip_comments(at); *at != '\0' && *at != ';'; at = skip_comments(at)) {
        const char *end = strchr("'\"`", *at) != NULL ? strchr(at + 1, *at) : at;
        at = end != NULL ? end + 1 : at + strlen(at);
    }
    return skip_comments(at + (*at == ';' ? 1 : 0));
}

// A string literal, or bare text up to one of `stops`. Returns NULL if it is not terminated.
static const char *operand(struct scenario_memory *memory, const char **at, const char *stops)
{
    const char *from = skip_comments(*at);
    if (*from != '\'') {
        size_t size = strcspn(from, stops);
        *at = from + size;
        while (size > 0 && isspace((unsigned char)from[size - 1]) != 0) {
            size--;
        }
        return scenario_copy(memory, from, size);
    }
    const char *end = strchr(from + 1, '\'');
    while (end != NULL && end[1] == '\'') {
        end = strchr(end + 2, '\'');
    }
    if (end == NULL) {
        return NULL;
    }
    *at = end + 1;
    return scenario_copy(memory, from + 1, (size_t)(end - from) - 1);
}

// The end of `word` if a statement begins with it, in any case; otherwise NULL.
static const char *keyword(const char *at, const char *word)
{
    for (; *word != '\0'; at++, word++) {
        if (toupper((unsigned char)*at) != *word) {
            return NULL;
        }
    }
    return *at != '\0' && strchr(BLANKS "';", *at) != NULL ? at : NULL;
}

static bool read_set(struct scenario_memory *memory, const char *statement, const char **key,
                     const char **value)
{
    const char *at = keyword(statement, "SET");
    *key = at != NULL ? operand(memory, &at, "=;" BLANKS) : NULL;
    if (*key == NULL) {
        return false;
    }
    at = skip_comments(at);
    if (*at++ != '=') {
        return false;
    }
    *value = operand(memory, &at, ";\n");
    return *value != NULL && strchr(*key, '.') != NULL;
}

static void reset(struct config_reader *reader, uint32_t cluster, const char *at)
{
    struct config_cluster *to = &reader->clusters[cluster];
    const char *key = operand(reader->memory, &at, ";" BLANKS);
    uint32_t n = 0;
    for (uint32_t i = 0; i < to->config.n_settings; i++) {
        if (key == NULL || (key[0] != '\0' && strcmp(to->settings[i].key, key) != 0)) {
            to->settings[n++] = to->settings[i];
        }
    }
    to->config.n_settings = n;
}

static bool submits_job(const char *statement)
{
    static const char *const words[] = {"INSERT", "EXECUTE", "SELECT", "WITH",
                                        "UPDATE", "DELETE",  "REPLACE"};
    for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++) {
        if (keyword(statement, words[i]) != NULL) {
            return true;
        }
    }
    // CREATE TABLE ... AS SELECT
    const char *end = keyword(statement, "CREATE") != NULL ? next_statement(statement) : statement;
    const char *kind = statement < end ? skip_comments(keyword(statement, "CREATE")) : "";
    bool is_table = keyword(kind, "TABLE") != NULL || keyword(kind, "OR") != NULL;
    for (const char *at = statement; is_table && at < end; at++) {
        if (keyword(at, "SELECT") != NULL && strchr(BLANKS "(", at[-1]) != NULL) {
            return true;
        }
    }
    return false;
}

// Copies the options that still apply after the previous job.
static void inherit(struct config_reader *reader, uint32_t cluster, uint32_t block)
{
    const struct config_cluster *previous = &reader->clusters[cluster - 1];
    struct config_cluster *to = &reader->clusters[cluster];
    reader->visits += previous->config.n_settings + previous->config.n_later_keys;
    for (uint32_t i = 0; i < previous->config.n_later_keys; i++) {
        to->later_keys = config_grow(reader->memory, to->later_keys, i, &to->later_capacity,
                                     sizeof(*to->later_keys));
        to->later_keys[to->config.n_later_keys++] = previous->later_keys[i];
        to->config.later_keys = to->later_keys;
    }
    for (uint32_t i = 0; i < previous->config.n_settings; i++) {
        struct config_setting setting = previous->settings[i];
        if (!setting.overridden) {
            setting.block = block;
            config_setting_add(reader, cluster, &setting);
        }
    }
}

// A cluster with the previous one's options, as changed by the statements from `position` to `end`.
static void read_options(struct config_reader *reader, struct position position, const char *end,
                         const struct config_block *block, uint32_t line)
{
    uint32_t cluster = config_cluster_add(reader, "", line);
    uint32_t index = config_block_add(reader, cluster, block);
    const char *key = NULL;
    const char *value = NULL;
    reader->clusters[cluster].config.is_fragment = true;
    if (cluster > 0) {
        inherit(reader, cluster, index);
    }
    for (const char *at = position.at; at < end; at = next_statement(at)) {
        advance(&position, at);
        if (read_set(reader->memory, at, &key, &value)) {
            if (strchr(value, ' ') != NULL && strcspn(at, "'") > strcspn(at, ";")) {
                config_complain(reader, false, position.line, 1,
                                "Flink's SQL client rejects a value with spaces but no quotes; "
                                "write SET 'key' = 'value'");
            }
            add(reader, cluster, index, &position, key, value);
        } else if (keyword(at, "RESET") != NULL) {
            reset(reader, cluster, keyword(at, "RESET"));
        }
    }
}

// A job gets the options that are set when its statement runs. Jobs with the same ones share a
// cluster.
static void read_submissions(struct config_reader *reader, const char *first,
                             struct config_block *block)
{
    struct position position = start_of(reader);
    uint32_t changed_line = 1; // of the first change that no job has used; 0: none
    const char *at = first;
    advance(&position, first);
    struct position unread = position;
    block->position = "before the job's statement";
    for (; *at != '\0' && reader->visits < reader->visits_max; at = next_statement(at)) {
        advance(&position, at);
        if (keyword(at, "SET") != NULL || keyword(at, "RESET") != NULL) {
            changed_line = changed_line != 0 ? changed_line : position.line;
        } else if (changed_line != 0 && submits_job(at)) {
            block->line = position.line;
            read_options(reader, unread, at, block, changed_line);
            unread = position;
            changed_line = 0;
        }
    }
    if (reader->n_clusters == 0) { // an initialization file
        block->position = NULL;
        read_options(reader, unread, at, block, 1);
    } else if (changed_line != 0) {
        config_complain(reader, false, changed_line, 1,
                        "options that are set after the last job have no effect and are skipped");
    }
}

bool config_sql_read(struct config_reader *reader)
{
    const char *first = skip_comments(reader->file->text);
    const char *key = NULL;
    const char *value = NULL;
    bool found = false;
    struct config_block block = {.wrapper = CONFIG_WRAPPER_DYNAMIC,
                                 .style = CONFIG_STYLE_SQL,
                                 .path = "",
                                 .line = 1,
                                 .writable = true};
    const char *target = reader->client.target != NULL ? reader->client.target : "";
    // YAML and shell scripts may contain SQL, but do not begin with it.
    size_t word = strcspn(first, BLANKS);
    bool is_sql = util_ends_with(reader->file->path, ".sql") ||
                  (isalpha((unsigned char)*first) != 0 && strcspn(first, ":=") >= word);
    for (const char *at = first; is_sql && *at != '\0'; at = next_statement(at)) {
        if (read_set(reader->memory, at, &key, &value)) {
            found = found || config_key_is_flink(key);
            target = strcmp(key, CONFIG_TARGET) == 0 ? value : target;
        }
    }
    if (!found) {
        return false;
    }
    block.of_job = strstr(target, "application") == NULL && strstr(target, "per-job") == NULL;
    reader->file->has_client = true;
    read_submissions(reader, first, &block);
    return true;
}

// --- Dataproc ------------------------------------------------------------------------------------

// Reads the list after --properties, whose separator is a comma unless it begins with "^X^".
static const char *read_properties(struct config_reader *reader, struct position *position,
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
            advance(position, item);
            if (reader->n_clusters == 0) {
                struct config_block block = {.wrapper = CONFIG_WRAPPER_DYNAMIC,
                                             .style = CONFIG_STYLE_EQUALS,
                                             .path = "--properties",
                                             .line = position->line,
                                             .writable = true};
                (void)config_block_add(reader, config_cluster_add(reader, "", 1), &block);
            }
            add(reader, 0, 0, position,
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
    struct position position = start_of(reader);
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
    struct position position = start_of(reader);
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
        advance(&position, at);
        const char *json = take_json(reader->memory, &at, is_escaped).text;
        struct config_text text = {json, strlen(json), position.line, 0, true};
        read_json(reader, &text, is_escaped);
    }
    reader->is_json = false;
    return reader->n_clusters > 0 || reader->n_errors > 0;
}
