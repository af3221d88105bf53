// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the lines "PATH = VALUE" in which a resolved scenario is stored. Nothing is allocated.
#ifndef RECOUP_UTIL_STORED_H
#define RECOUP_UTIL_STORED_H

#include <stdbool.h>
#include <stddef.h>

// The pointers lead into the text, and the sizes suit "%.*s".
struct stored_line {
    const char *path; // also the start of the line
    const char *value;
    int path_size, value_size;
    int size; // without the line feed; equal to path_size if the line lacks " = "
};

// Reads the next line that begins with `prefix`, and moves the cursor behind it. Empty lines
// are skipped. Returns false at the end of the text.
bool stored_next(const char **cursor, const char *prefix, struct stored_line *line);
// Finds the line of a path. Returns false if there is none.
bool stored_find(const char *text, const char *path, struct stored_line *line);
// The same for the path of a line of another text.
bool stored_find_same_path(const char *text, const struct stored_line *other,
                           struct stored_line *line);
// Whether the text gives a path this value.
bool stored_is(const char *text, const char *path, const char *value);

// Whether a line has this path.
bool stored_path_is(const struct stored_line *line, const char *path);
// Whether the path of a line ends with `suffix`.
bool stored_path_ends_with(const struct stored_line *line, const char *suffix);
// Whether a line has this value.
bool stored_value_is(const struct stored_line *line, const char *value);
// Whether two lines have the same value.
bool stored_values_equal(const struct stored_line *a, const struct stored_line *b);
// Whether the value of a line contains `part`.
bool stored_value_contains(const struct stored_line *line, const char *part);

#endif
