// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/stored.h"

#include <string.h>

#define SEPARATOR " = "

// The offset of `part` in the first `size` bytes, or `size`.
static size_t offset_of(const char *text, size_t size, const char *part)
{
    size_t length = strlen(part);

    for (size_t i = 0; i + length <= size; i++) {
        if (memcmp(text + i, part, length) == 0) {
            return i;
        }
    }
    return size;
}

static bool next_line(const char **cursor, const char *prefix, size_t prefix_size,
                      struct stored_line *line)
{
    while (**cursor != '\0') {
        const char *start = *cursor;
        size_t size = strcspn(start, "\n");

        *cursor += size + (start[size] == '\n' ? 1 : 0);
        if (size > 0 && size >= prefix_size && memcmp(start, prefix, prefix_size) == 0) {
            size_t path_size = offset_of(start, size, SEPARATOR);
            size_t value_at = path_size < size ? path_size + strlen(SEPARATOR) : size;

            *line = (struct stored_line){.path = start,
                                         .value = start + value_at,
                                         .path_size = (int)path_size,
                                         .value_size = (int)(size - value_at),
                                         .size = (int)size};
            return true;
        }
    }
    return false;
}

bool stored_next(const char **cursor, const char *prefix, struct stored_line *line)
{
    return next_line(cursor, prefix, strlen(prefix), line);
}

bool stored_find_same_path(const char *text, const struct stored_line *other,
                           struct stored_line *line)
{
    while (next_line(&text, other->path, (size_t)other->path_size, line)) {
        if (line->path_size == other->path_size) {
            return true;
        }
    }
    return false;
}

bool stored_find(const char *text, const char *path, struct stored_line *line)
{
    const struct stored_line wanted = {.path = path, .path_size = (int)strlen(path)};

    return stored_find_same_path(text, &wanted, line);
}

bool stored_is(const char *text, const char *path, const char *value)
{
    struct stored_line line;

    return stored_find(text, path, &line) && stored_value_is(&line, value);
}

bool stored_path_is(const struct stored_line *line, const char *path)
{
    return (size_t)line->path_size == strlen(path) && stored_path_ends_with(line, path);
}

bool stored_path_ends_with(const struct stored_line *line, const char *suffix)
{
    size_t length = strlen(suffix);

    return (size_t)line->path_size >= length &&
           memcmp(line->path + line->path_size - length, suffix, length) == 0;
}

bool stored_value_is(const struct stored_line *line, const char *value)
{
    const struct stored_line wanted = {.value = value, .value_size = (int)strlen(value)};

    return stored_values_equal(line, &wanted);
}

bool stored_values_equal(const struct stored_line *a, const struct stored_line *b)
{
    return a->value_size == b->value_size && memcmp(a->value, b->value, (size_t)a->value_size) == 0;
}

bool stored_value_contains(const struct stored_line *line, const char *part)
{
    return offset_of(line->value, (size_t)line->value_size, part) < (size_t)line->value_size;
}
