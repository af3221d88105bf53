// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/lines.h"

#include <string.h>

#define WRAPPERS_MAX 3 // JSON in JSON: a layout, the container's runtime, and a collector

// --- the file ------------------------------------------------------------------------------------

// What people have instead of a log, by its bytes.
static const char *refused(const char *head, size_t size)
{
    static const struct util_input_format formats[] = {
        {"\xac\xed\0\5", 8, 4,
         "it is part of Flink's event log; read its folder with recoup store verify"},
        {"\xac\xed\0\5", 12, 4,
         "it is part of Flink's event log; read its folder with recoup store verify"},
    };
    const char *found =
        util_input_match(formats, sizeof formats / sizeof formats[0], head, size);

    return found != NULL ? found : util_input_foreign(head, size);
}

bool log_lines_open(struct log_lines *lines, const char *path)
{
    size_t size;
    const char *head;

    memset(lines, 0, sizeof *lines);
    util_text_init(&lines->unwrapped);
    if (!util_input_open(&lines->input, path)) {
        lines->problem = lines->input.problem;
        lines->foreign = lines->input.error == UTIL_INPUT_FOLDER;
        return false;
    }
    head = util_input_peek(&lines->input, UTIL_INPUT_HEAD, &size);
    lines->problem = refused(head, size);
    lines->is_export = log_export_matches(head, size);
    lines->foreign = lines->problem != NULL;
    return !lines->foreign;
}

void log_lines_close(struct log_lines *lines)
{
    util_input_close(&lines->input);
    util_text_release(&lines->unwrapped);
    util_text_release(&lines->export.entry);
}

// --- what stands in front ------------------------------------------------------------------------

static void note_source(struct log_lines *lines, const char *name, size_t size)
{
    size = size < sizeof lines->source ? size : sizeof lines->source - 1;
    memcpy(lines->source, name, size);
    lines->source[size] = '\0';
}

// The size of `count` words as Kubernetes names things, and the blanks behind them; 0: others stand
// there. The first but one is a pod's, which has dashes.
static size_t names_before(const char *line, size_t count)
{
    size_t size = 0;

    for (size_t i = 0; i < count; i++) {
        size_t name = strspn(line + size, "abcdefghijklmnopqrstuvwxyz0123456789-.");

        if (name == 0 || line[size + name] != ' ' ||
            (i + 2 == count && memchr(line + size, '-', name) == NULL)) {
            return 0;
        }
        size += name + 1;
    }
    return size;
}

// "jobmanager-0 flink-main-container " of stern, or the same behind a namespace. The first line
// that goes on with a time or with JSON shows that a file is so.
static size_t take_stern(struct log_lines *lines, const char *line)
{
    size_t size;

    for (size_t words = 2; words < 4 && lines->words == 0; words++) {
        size = names_before(line, words);
        lines->words = size > 0 && line[size] != '\0' && strchr("123[{", line[size]) != NULL
                           ? words
                           : 0;
    }
    size = lines->words == 0 ? 0 : names_before(line, lines->words);
    if (size > 0) {
        note_source(lines, line, size - 1);
    }
    return size;
}

// "jobmanager-1  | " of docker compose, "[pod/jobmanager-0/flink] " of kubectl logs --prefix.
// Returns its size, and notes the name.
static size_t take_source(struct log_lines *lines, const char *line)
{
    size_t colour = line[0] == '\x1b' && strchr(line, 'm') != NULL ? strcspn(line, "m") + 1 : 0;
    size_t name = strcspn(line + colour, " \t{\"");
    size_t gap = strspn(line + colour + name, " ");
    size_t end = colour + name + gap;
    bool compose = name > 0 && gap > 0 && strncmp(line + end, "| ", 2) == 0;
    bool pod = strncmp(line, "[pod/", 5) == 0 && gap > 0 && line[name - 1] == ']';

    if (!compose && !pod) {
        return take_stern(lines, line);
    }
    note_source(lines, line + colour, name);
    return end + (compose ? 2 : 0);
}

// Unwraps the JSON object that begins the line, or stands behind a collector's time.
static bool unwrap(struct log_lines *lines, const char *line, size_t size)
{
    const char *brace = memchr(line, '{', size < 64 ? size : 64);
    struct util_text inner;
    bool found = false;

    util_text_clear(&lines->unwrapped);
    lines->at = 0;
    if (brace == NULL || (brace != line && brace[-1] != ' ' && brace[-1] != '\t') ||
        !log_entry_read(&lines->unwrapped, lines->source, brace, size - (size_t)(brace - line))) {
        return false;
    }
    util_text_init(&inner);
    for (uint32_t i = 1; i < WRAPPERS_MAX; i++) {
        const char *text = util_text_string(&lines->unwrapped);

        brace = strstr(text, " {\"");
        found = brace != NULL && strcspn(text, " ") == (size_t)(brace - text) &&
                log_entry_read(&inner, lines->source, brace + 1, strlen(brace + 1));
        if (!found) {
            break;
        }
        util_text_clear(&lines->unwrapped);
        util_text_bytes(&lines->unwrapped, inner.data, inner.size);
        util_text_clear(&inner);
    }
    util_text_release(&inner);
    return true;
}

// Reads a line of the file, or an entry of an export.
static bool read_next(struct log_lines *lines, struct log_line *line)
{
    bool found = lines->is_export ? log_export_next(&lines->export, &lines->input)
                                  : util_input_line(&lines->input, &line->text, &line->size);

    lines->number = lines->is_export ? lines->export.line : lines->input.line;
    if (!found) {
        lines->problem = lines->is_export ? lines->export.problem : lines->input.problem;
    } else if (lines->is_export) {
        (void)util_text_string(&lines->export.entry); // ends it with a zero
        line->text = lines->export.entry.data;
        line->size = lines->export.entry.size;
    }
    return found;
}

bool log_lines_next(struct log_lines *lines, struct log_line *line)
{
    size_t prefix;

    if (lines->at < lines->unwrapped.size) {
        line->text = lines->unwrapped.data + lines->at;
    } else {
        if (!read_next(lines, line)) {
            return false;
        }
        prefix = take_source(lines, line->text);
        line->text += prefix;
        line->size -= prefix;
        line->number = lines->number;
        if (!unwrap(lines, line->text, line->size)) {
            return true;
        }
        (void)util_text_string(&lines->unwrapped); // ends it with a zero
        line->text = lines->unwrapped.data;
    }
    line->number = lines->number;
    line->size = strcspn(line->text, "\n");
    lines->at += line->size + 1;
    line->text[line->size] = '\0';
    return true;
}
