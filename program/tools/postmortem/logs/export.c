// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/export.h"

#include <string.h>

#include "util/input/limits.h"

static bool is_blank(char c)
{
    return c == ' ' || c == '\t' || c == '\r' || c == '\n';
}

// Whether the text ends with the key of a list of entries.
static bool ends_with_list_key(const char *text, size_t size)
{
    static const char *const keys[] = {
        "\"events\":", "\"logEvents\":", "\"entries\":", "\"hits\":"};

    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        size_t n = strlen(keys[i]);

        if (size >= n && memcmp(text + size - n, keys[i], n) == 0) {
            return true;
        }
    }
    return false;
}

bool log_export_matches(const char *head, size_t size)
{
    size_t first = 0;
    bool is_broken = false;

    while (first < size && is_blank(head[first])) {
        first++;
    }
    size_t next = first + 1;
    for (; next < size && is_blank(head[next]); next++) {
        is_broken = is_broken || head[next] == '\n';
    }
    if (next >= size || head[first] != '{' || head[next] != '"') {
        return next < size && head[first] == '[' && head[next] == '{';
    }
    for (size_t i = next; !is_broken && i < size && head[i] != '\n'; i++) {
        is_broken = ends_with_list_key(head, i);
    }
    return is_broken;
}

static void open_value(struct log_export *e, char c)
{
    bool is_list = c == '[' && e->list_depth == 0 &&
                   (e->depth == 0 || ends_with_list_key(e->entry.data, e->entry.size));

    if (is_list || (c == '{' && e->depth == e->list_depth)) {
        util_text_clear(&e->entry);
        e->in_entry = !is_list;
        e->line = e->line_feeds + 1;
    }
    e->depth++;
    e->list_depth = is_list ? e->depth : e->list_depth;
}

// Returns whether the byte completes an entry.
static bool take_byte(struct log_export *e, char c)
{
    bool is_complete = false;

    e->line_feeds += c == '\n' ? 1 : 0;
    if (e->in_string) {
        e->in_string = e->is_escaped || c != '"';
        e->is_escaped = !e->is_escaped && c == '\\';
    } else if (is_blank(c)) {
        return false;
    } else if (c == '"') {
        e->in_string = true;
    } else if (c == '{' || c == '[') {
        open_value(e, c);
    } else if ((c == '}' || c == ']') && e->depth > 0) {
        e->depth--;
        is_complete = e->in_entry && e->depth == e->list_depth;
        e->list_depth = e->depth < e->list_depth ? 0 : e->list_depth;
    }
    if (e->in_entry) {
        util_text_char(&e->entry, c);
    }
    e->in_entry = e->in_entry && !is_complete;
    return is_complete;
}

bool log_export_next(struct log_export *export, struct util_input *input)
{
    while (export->entry.size <= LIMIT_MIB(LIMIT_LINE_MIB)) {
        if (export->at == export->size) {
            export->at = 0;
            export->size = util_input_read(input, export->block, sizeof export->block);
        }
        if (export->size == 0) {
            export->problem = input->problem != NULL ? input->problem
                              : export->depth > 0    ? "the JSON ends early"
                                                     : NULL;
            return false;
        }
        if (take_byte(export, export->block[export->at++])) {
            return true;
        }
    }
    export->problem = "an entry is longer than the limit of " LIMIT_TEXT(LIMIT_LINE_MIB) " MiB";
    return false;
}
