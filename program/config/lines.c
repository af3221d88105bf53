// SPDX-License-Identifier: GPL-3.0-or-later
//
// flink-conf.yaml is no YAML, whatever its name says. Flink cuts each line at the first '#', then
// at the first ": ", trims both halves, leaves out what has only one, and lets the last one of a
// key count. So a value may hold colons and stars, and quotes are part of it.
#include <string.h>

#include "config/parts.h"

struct line {
    const char *text; // of the whole line
    size_t size;
    size_t key, key_end;
    size_t value, value_end;
    bool blank; // nothing but a comment
    bool split; // it has ": "
};

// What Java's trim() takes away.
static bool is_blank(char c)
{
    return (unsigned char)c <= ' ';
}

static void trim(const char *text, size_t *from, size_t *to)
{
    while (*from < *to && is_blank(text[*from])) {
        (*from)++;
    }
    while (*to > *from && is_blank(text[*to - 1])) {
        (*to)--;
    }
}

static struct line line_split(const char *text, size_t size)
{
    struct line line = {.text = text, .size = size};
    const char *comment = memchr(text, '#', size);
    size_t end = comment != NULL ? (size_t)(comment - text) : size;
    size_t from = 0;
    trim(text, &from, &end);
    line.blank = from == end;
    line.key = from;
    line.key_end = end;
    line.value = line.value_end = end;
    for (size_t i = from; i + 1 < end && !line.split; i++) {
        if (text[i] == ':' && text[i + 1] == ' ') {
            line.split = true;
            line.key_end = i;
            line.value = i + 2;
        }
    }
    trim(text, &line.key, &line.key_end);
    trim(text, &line.value, &line.value_end);
    return line;
}

// The entrypoint of Flink's image splits a line of FLINK_PROPERTIES at its first colon, and a '#'
// after the key is part of the value.
static void property_split(struct line *line, size_t size)
{
    const char *colon = memchr(line->text, ':', size);
    if (!line->blank && colon != NULL) {
        line->split = true;
        line->key_end = (size_t)(colon - line->text);
        line->value = line->key_end + 1;
        line->value_end = size;
        trim(line->text, &line->key, &line->key_end);
        trim(line->text, &line->value, &line->value_end);
    }
}

// The next line of a text from *at on; false at its end.
static bool line_next(const struct config_text *text, size_t *at, struct line *line)
{
    if (*at >= text->size) {
        return false;
    }
    const char *from = text->text + *at;
    const char *feed = memchr(from, '\n', text->size - *at);
    size_t size = feed != NULL ? (size_t)(feed - from) : text->size - *at;
    *line = line_split(from, size);
    *at += size + 1;
    return true;
}

static void complain_half(struct config_reader *reader, const struct line *line, uint32_t number,
                          uint32_t column)
{
    const char *from = line->text + line->key;
    size_t size = line->key_end - line->key;
    bool no_break = !line->split && size > 0 && memchr(from, 0xc2, size) != NULL;
    const char *colon = !line->split && size > 0 ? memchr(from, ':', size) : NULL;
    const char *why = no_break ? " (a no-break space does not count as a space)"
                      : colon != NULL && colon + 1 < from + size
                          ? " (Flink needs a space after the colon)"
                          : "";
    config_complain(reader, false, number, column,
                    "this line is not 'key: value' and is skipped, as in Flink%s", why);
}

void config_lines_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                       const struct config_text *text)
{
    struct line line;
    uint32_t number = text->line;
    for (size_t at = 0; line_next(text, &at, &line); number += text->exact ? 1 : 0) {
        uint32_t column = text->exact ? text->indent + (uint32_t)line.key + 1 : 1;
        if (line.blank) {
            continue;
        }
        if (!line.split && line.text[line.key] == '$') {
            config_unread(reader, cluster, number, column, "the value of %.*s",
                          (int)strcspn(line.text + line.key, " \r\n"), line.text + line.key);
            continue;
        }
        if (reader->clusters[cluster].blocks[block].wrapper == CONFIG_WRAPPER_PROPERTIES) {
            property_split(&line, line.size);
        }
        if (!line.split || line.key == line.key_end || line.value == line.value_end) {
            complain_half(reader, &line, number, column);
            continue;
        }
        struct config_setting setting = {
            .key = scenario_copy(reader->memory, line.text + line.key, line.key_end - line.key),
            .value =
                scenario_copy(reader->memory, line.text + line.value, line.value_end - line.value),
            .line = number,
            .column = column,
            .block = block};
        const struct config *config = &reader->clusters[cluster].config;
        for (uint32_t i = 0; i < config->n_settings; i++) {
            if (config->settings[i].block == block && !config->settings[i].overridden &&
                strcmp(config->settings[i].key, setting.key) == 0) {
                config_complain(reader, false, number, column,
                                "duplicate key '%s' (see line %u); the last value wins, as in "
                                "Flink",
                                setting.key, (unsigned)config->settings[i].line);
            }
        }
        config_setting_add(reader, cluster, &setting);
    }
}

void config_lines_known(const struct config_text *text, uint32_t *known, uint32_t *other)
{
    struct line line;
    *known = *other = 0;
    for (size_t at = 0; line_next(text, &at, &line);) {
        char key[128];
        size_t size = line.key_end - line.key;
        bool fits = line.split && size > 0 && size < sizeof(key);
        memcpy(key, line.text + line.key, fits ? size : 0);
        key[fits ? size : 0] = '\0';
        if (fits && config_key_is_flink(key)) {
            (*known)++;
        } else if (!line.blank) {
            (*other)++;
        }
    }
}
