// SPDX-License-Identifier: GPL-3.0-or-later
//
// Settings of a command: -Dkey=value among other words, as a shell would split them, or alone on
// lines as key=value. The target (-t kubernetes-application) is a setting, too, and so is what a
// script or an .env file hands to a container in FLINK_PROPERTIES. Terraform has "key" = "value".
#include <string.h>

#include "scenarios/config/parts.h"

#define WORD_BYTES 4096u

struct words {
    const struct config_text *text;
    size_t at;
    uint32_t line; // of the word last read
    uint32_t column;
    uint32_t lines; // line feeds so far
    size_t line_start;
    char word[WORD_BYTES];
    size_t size;
    bool comment; // the rest of its line is one
};

static bool is_space(char c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

static void skip_spaces(struct words *words)
{
    const struct config_text *text = words->text;
    for (; words->at < text->size; words->at++) {
        char c = text->text[words->at];
        bool joined = c == '\\' && words->at + 1 < text->size &&
                      (text->text[words->at + 1] == '\n' || text->text[words->at + 1] == '\r');
        words->comment = words->comment ? c != '\n' : c == '#';
        if (c == '\n') {
            words->lines++;
            words->line_start = words->at + 1;
        } else if (!is_space(c) && !joined && !words->comment) {
            return;
        }
    }
}

// The next word, without its quotes; false at the end.
static bool word_next(struct words *words)
{
    const struct config_text *text = words->text;
    char quote = '\0';
    skip_spaces(words);
    words->line = text->line + (text->exact ? words->lines : 0);
    words->column = text->exact ? text->indent + (uint32_t)(words->at - words->line_start) + 1 : 1;
    words->size = 0;
    for (; words->at < text->size; words->at++) {
        char c = text->text[words->at];
        if (quote == '\0' && is_space(c)) {
            break;
        }
        if (quote == '\0' && (c == '"' || c == '\'')) {
            quote = c;
        } else if (quote != '\0' && c == quote) {
            quote = '\0';
        } else if (words->size + 1 < WORD_BYTES) {
            words->word[words->size++] = c;
        }
    }
    words->word[words->size] = '\0';
    return words->size > 0 || words->at < text->size;
}

// What follows "-D" or "-yD" in a word; NULL if it is no such word.
static const char *dynamic_part(const char *word)
{
    return config_starts_with(word, "-D")    ? word + 2
           : config_starts_with(word, "-yD") ? word + 3
                                             : NULL;
}

static void put(struct config_reader *reader, uint32_t cluster, uint32_t block,
                const struct words *words, const char *key, size_t key_size, const char *value)
{
    struct config_setting setting = {scenario_copy(reader->memory, key, key_size),
                                     scenario_copy_text(reader->memory, value),
                                     words->line,
                                     words->column,
                                     block,
                                     false,
                                     0,
                                     NULL,
                                     0};
    config_setting_add(reader, cluster, &setting);
}

// Takes blanks and, where it stands in them, quotes away from a part of a text.
static void trim(const char *text, size_t *from, size_t *to)
{
    while (*from < *to && is_space(text[*from])) {
        (*from)++;
    }
    if (*from < *to && text[*from] == '"') {
        const char *end = memchr(text + *from + 1, '"', *to - *from - 1);
        (*from)++;
        *to = end != NULL ? (size_t)(end - text) : *to;
        return;
    }
    while (*to > *from && is_space(text[*to - 1])) {
        (*to)--;
    }
}

// A whole line "key = value", the value to its end. A word that is no key of Flink's and has no dot
// is a variable of the script.
static bool line_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                      struct words *words)
{
    const char *from = words->text->text + words->at;
    const char *feed = memchr(from, '\n', words->text->size - words->at);
    size_t size = feed != NULL ? (size_t)(feed - from) : words->text->size - words->at;
    const char *equals = memchr(from, '=', size);
    size_t key = 0;
    size_t key_end = equals != NULL ? (size_t)(equals - from) : 0;
    size_t value = key_end + 1;
    size_t value_end = size;
    trim(from, &key, &key_end);
    trim(from, &value, &value_end);
    if (key >= key_end || memchr(from + key, ' ', key_end - key) != NULL || from[0] == '-' ||
        value >= value_end) {
        return false;
    }
    const char *name = scenario_copy(reader->memory, from + key, key_end - key);
    if (strchr(name, '.') == NULL && !config_key_is_flink(name)) {
        return false;
    }
    words->line = words->text->line + (words->text->exact ? words->lines : 0);
    words->column = words->text->indent + (uint32_t)(words->at - words->line_start) + 1;
    put(reader, cluster, block, words, name, strlen(name),
        scenario_copy(reader->memory, from + value, value_end - value));
    words->at += size;
    return true;
}

static const char properties_name[] = "FLINK_PROPERTIES=";

// FLINK_PROPERTIES="...": lines of flink-conf.yaml within the quotes. One variable that repeats
// another ("$FLINK_PROPERTIES") says nothing new.
static bool properties_read(struct config_reader *reader, uint32_t cluster,
                            const struct words *words)
{
    const char *value = words->word + sizeof(properties_name) - 1;
    if (!config_starts_with(words->word, properties_name) || !words->text->exact) {
        return false;
    }
    if (*value != '$') {
        struct config_text lines = {scenario_copy_text(reader->memory, value), strlen(value),
                                    words->line, 0, true};
        struct config_block block = {.wrapper = CONFIG_WRAPPER_PROPERTIES,
                                     .style = CONFIG_STYLE_LINES,
                                     .path = "FLINK_PROPERTIES",
                                     .line = words->line,
                                     .writable = true};
        config_lines_read(reader, cluster, config_block_add(reader, cluster, &block), &lines);
    }
    return true;
}

void config_dynamic_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                         const struct config_text *text)
{
    struct words *words = scenario_allocate(reader->memory, sizeof(*words));
    enum { NOTHING, PROPERTY, TARGET } wanted = NOTHING;
    words->text = text;
    for (skip_spaces(words); words->at < text->size; skip_spaces(words)) {
        if (wanted == NOTHING && text->exact &&
            !config_starts_with(text->text + words->at, properties_name) &&
            line_read(reader, cluster, block, words)) {
            continue;
        }
        if (!word_next(words)) {
            break;
        }
        const char *part = wanted == PROPERTY ? words->word : dynamic_part(words->word);
        const char *equals = part != NULL ? strchr(part, '=') : NULL;
        if (wanted == TARGET) {
            put(reader, cluster, block, words, "execution.target", strlen("execution.target"),
                words->word);
        } else if (equals != NULL && equals > part) {
            put(reader, cluster, block, words, part, (size_t)(equals - part), equals + 1);
        } else {
            (void)properties_read(reader, cluster, words);
        }
        bool target = strcmp(words->word, "-t") == 0 || strcmp(words->word, "--target") == 0;
        wanted = part != NULL && *part == '\0' ? PROPERTY : target ? TARGET : NOTHING;
    }
}

bool config_dynamic_is_job(struct scenario_memory *memory, const struct config_text *text)
{
    struct words *words = scenario_allocate(memory, sizeof(*words));
    bool target = false;
    bool sent = false;
    words->text = text;
    while (word_next(words)) {
        bool session = config_ends_with(words->word, "-session") ||
                       strcmp(words->word, "remote") == 0;
        if ((target && !session) || config_ends_with(words->word, "-session.sh")) {
            return false;
        }
        sent = sent || target;
        target = strcmp(words->word, "-t") == 0 || strcmp(words->word, "--target") == 0;
    }
    return sent;
}

bool config_dynamic_properties(const struct config_text *text)
{
    const char *at = text->text;
    while ((at = strstr(at, properties_name)) != NULL) {
        at += sizeof(properties_name) - 1;
        if (*at == '"' || *at == '\'') {
            return true;
        }
    }
    return false;
}

bool config_dynamic_is_env(const struct config_text *text)
{
    for (const char *line = text->text; line != NULL; line = strchr(line, '\n')) {
        line += *line == '\n' ? 1 : 0;
        line += config_starts_with(line, "export ") ? strlen("export ") : 0;
        if (config_starts_with(line, properties_name)) {
            return true;
        }
    }
    return false;
}

uint32_t config_dynamic_known(const struct config_text *text)
{
    uint32_t known = 0;
    for (size_t at = 0; at < text->size; at++) {
        // Where a word begins: behind a blank, "-D" or a quote.
        const char *from = text->text + at;
        bool begins =
            at == 0 || is_space(from[-1]) || from[-1] == 'D' || from[-1] == '\'' || from[-1] == '"';
        size_t left = text->size - at;
        const char *equals = begins ? memchr(from, '=', left < 128 ? left : 128) : NULL;
        char key[128];
        size_t size = equals != NULL ? (size_t)(equals - from) : 0;
        while (size > 0 && (is_space(from[size - 1]) || from[size - 1] == '"')) {
            size--;
        }
        if (size == 0 || size >= sizeof(key)) {
            continue;
        }
        memcpy(key, from, size);
        key[size] = '\0';
        const char *bare =
            config_starts_with(key, CONFIG_DATAPROC_PREFIX) ? strchr(key, ':') + 1 : key;
        known += bare[strcspn(bare, " \t\r\n\"'{}:,")] == '\0' && config_key_is_flink(bare) ? 1 : 0;
    }
    return known;
}
