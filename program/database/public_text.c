// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/public_text.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "loader/options.h"
#include "util/allocate.h"
#include "util/names.h"
#include "util/secrets.h"

#define SPACES " \t\r\n"
#define NAME_SIZE 128u
#define OWN_COMMENT "recoup:"
#define OWN_SECTIONS "about|tags|config"
// Users choose the names below these keys of a manifest, so a secret may have any name.
#define MANIFEST_SECTIONS "env|environment|data|stringData"

// Appends the first `shown` bytes of a part, without the credentials and the query of its URLs.
// These are found in the whole part, because a cut can remove the '@' after a password.
static void add_beginning(const char *part, size_t size, size_t shown, struct util_text *out)
{
    char *copy = util_strndup(part, size);

    scenario_mask_urls(copy, size);
    // The number of stars is the length of a secret.
    for (size_t i = 0; i < shown; i++) {
        if (copy[i] != '*') {
            util_text_char(out, copy[i]);
        }
    }
    free(copy);
}

static void add_own_comment(const char *comment, size_t size, struct util_text *out)
{
    char *copy = util_strndup(comment, size);
    const char *own = strstr(copy, OWN_COMMENT);

    if (own != NULL) {
        const size_t own_size = strcspn(own, "\r\n");

        add_beginning(own, own_size, own_size, out);
        util_text_char(out, '\n');
    }
    free(copy);
}

static bool is_name_part(char c)
{
    return isalnum((unsigned char)c) != 0 || c == '.' || c == '_' || c == '-';
}

// Returns where the value of the first name begins that hints at a secret or is one of `sections`.
// That is `size` if it begins on the next line, and SIZE_MAX if there is no such name.
static size_t find_named_value(const char *line, size_t size, const char *sections)
{
    for (size_t from = 0, end = 0; from < size; from = ++end) {
        char name[NAME_SIZE] = {0};

        while (end < size && is_name_part(line[end])) {
            end++;
        }
        const size_t sign = end + (end < size && (line[end] == '"' || line[end] == '\''));

        if (end == from || sign >= size || (line[sign] != ':' && line[sign] != '=')) {
            continue;
        }
        memcpy(name, line + from, end - from < NAME_SIZE ? end - from : NAME_SIZE - 1);
        if (scenario_hints_at_secret(name) || scenario_choice_index(sections, name, false) >= 0) {
            return sign + 1;
        }
    }
    return SIZE_MAX;
}

// Returns where the first value that may be a secret begins, or SIZE_MAX.
static size_t find_value(const char *line, size_t size, const char *sections)
{
    const size_t named = find_named_value(line, size, sections);
    const size_t joined = scenario_joined_value(line, size, SCENARIO_JOINED_ANY);

    return joined < size && joined < named ? joined : named;
}

// --- files of lines ------------------------------------------------------------------------------

struct lines {
    const char *sections;    // the keys whose values are omitted
    const uint32_t *columns; // by line, from 1: where its first option begins, or 0; may be NULL
    size_t value_indent;     // lines with a deeper indentation continue an omitted value
    struct util_text *out;
};

static size_t find_comment(const char *line, size_t size)
{
    size_t at = 0;

    // The first line of a shell script is no comment.
    while (at < size && (line[at] != '#' || (at == 0 && line[1] == '!') ||
                         (at > 0 && isspace((unsigned char)line[at - 1]) == 0))) {
        at++;
    }
    return at;
}

static void add_line(struct lines *lines, const char *line, size_t line_size, uint32_t number)
{
    const size_t comment = find_comment(line, line_size);
    const uint32_t column = lines->columns != NULL ? lines->columns[number] : 0;
    size_t size = comment;

    add_own_comment(line + comment, line_size - comment, lines->out);
    while (size > 0 && isspace((unsigned char)line[size - 1]) != 0) {
        size--;
    }
    const size_t indent = scenario_indentation(line, size);

    if (size == 0 || indent > lines->value_indent) {
        return;
    }
    size_t value = find_value(line, size, lines->sections);

    value = column > 0 && column - 1 < value ? column - 1 : value;
    lines->value_indent = value != SIZE_MAX ? indent : SIZE_MAX;
    add_beginning(line, size, value < size ? value : size, lines->out);
    util_text_char(lines->out, '\n');
}

static void add_lines(const char *text, const char *sections, const uint32_t *columns,
                      struct util_text *out)
{
    struct lines lines = {sections, columns, SIZE_MAX, out};

    for (uint32_t number = 1; *text != '\0'; number++) {
        const size_t size = strcspn(text, "\n");

        add_line(&lines, text, size, number);
        text += size + (text[size] == '\n' ? 1 : 0);
    }
}

void database_public_scenario(const char *text, struct util_text *out)
{
    add_lines(text, OWN_SECTIONS, NULL, out);
}

// Returns the `columns` of struct lines, from malloc. The main file is the last of the texts.
static uint32_t *find_options(const struct config *config, const struct config_include *file)
{
    size_t n_lines = 1;

    for (const char *at = file->text; (at = strchr(at, '\n')) != NULL; at++) {
        n_lines++;
    }
    uint32_t *columns = util_calloc(n_lines + 1, sizeof(*columns));

    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        const char *path = config->blocks[setting->block].file;
        const bool is_here = path != NULL ? strcmp(path, file->path) == 0 : file->next == NULL;
        const uint32_t column = setting->column > 0 ? setting->column : 1;

        // A field of a manifest is no secret, and can share its line with other fields.
        if (is_here && setting->field == NULL && setting->line <= n_lines &&
            (columns[setting->line] == 0 || column < columns[setting->line])) {
            columns[setting->line] = column;
        }
    }
    return columns;
}

// --- SQL scripts ---------------------------------------------------------------------------------

struct script {
    bool is_at_start;    // of a statement
    bool is_in_set;      // the statement is SET
    bool follows_secret; // the last token hints at a secret
    bool is_in_value;    // the next token is omitted, or in SET all further ones
    struct util_text *out;
};

static size_t size_up_to(const char *at, size_t skipped, const char *end)
{
    const char *found = strstr(at + skipped, end);

    return found != NULL ? (size_t)(found - at) + strlen(end) : strlen(at);
}

// Within a literal, two quotes stand for one.
static size_t token_size(const char *at)
{
    size_t size = 0;

    if (*at == '\'' || *at == '`' || *at == '"') {
        while (at[size] == *at) {
            size += size_up_to(at + size, 1, (const char[]){*at, '\0'});
        }
        return size;
    }
    while (isalnum((unsigned char)at[size]) != 0 || at[size] == '_') {
        size++;
    }
    return size > 0 ? size : 1;
}

static void add_token(struct script *script, const char *at, size_t size)
{
    const bool is_end = *at == ';';
    const bool is_quoted = *at == '\'' || *at == '"';

    if (is_end || !script->is_in_value) {
        const size_t value = is_quoted ? find_value(at, size, "") : size;

        add_beginning(at, size, value < size ? value : size, script->out);
        util_text_char(script->out, ' ');
    }
    char *token = util_strndup(at, size);

    script->is_in_set =
        !is_end && (script->is_in_set || (script->is_at_start && strcasecmp(token, "SET") == 0));
    script->is_in_value = (script->is_in_set && script->is_in_value) ||
                          (*at == '=' && (script->is_in_set || script->follows_secret));
    script->follows_secret = is_quoted && scenario_hints_at_secret(token);
    script->is_at_start = is_end;
    free(token);
}

static void add_script(const char *at, struct util_text *out)
{
    struct script script = {.is_at_start = true, .out = out};

    for (size_t size = 0; *(at += strspn(at, SPACES)) != '\0'; at += size) {
        // A hint gives a table options, so it is read like a statement.
        if (util_starts_with(at, "--") || (util_starts_with(at, "/*") && at[2] != '+')) {
            size = size_up_to(at, 2, *at == '-' ? "\n" : "*/");
            add_own_comment(at, size, out);
        } else {
            size = token_size(at);
            add_token(&script, at, size);
        }
    }
}

static bool is_script(const struct config *config, const struct config_include *file)
{
    for (const struct config_script *at = &config->script; at != NULL; at = at->previous) {
        if (at->text != NULL && strcmp(at->text, file->text) == 0) {
            return true;
        }
    }
    return false;
}

void database_public_config(const struct config *config, const struct config_include *file,
                            struct util_text *out)
{
    if (is_script(config, file)) {
        add_script(file->text, out);
        return;
    }
    uint32_t *columns = find_options(config, file);

    add_lines(file->text, MANIFEST_SECTIONS, columns, out);
    free(columns);
}
