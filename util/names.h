// SPDX-License-Identifier: GPL-3.0-or-later
//
// Tests on strings and paths.
#ifndef RECOUP_UTIL_NAMES_H
#define RECOUP_UTIL_NAMES_H

#include <stdbool.h>
#include <string.h>

// Whether `text` begins with `start`. Inline, because log readers call it for every line.
static inline bool util_starts_with(const char *text, const char *start)
{
    return strncmp(text, start, strlen(start)) == 0;
}

// Whether `text` ends with `end`.
bool util_ends_with(const char *text, const char *end);
// The part of a path after its last slash.
const char *util_base_name(const char *path);
// Whether a path names a folder, or a link to one.
bool util_is_folder(const char *path);
// Whether both paths exist and name the same file.
bool util_is_same_file(const char *path, const char *other);

#endif
