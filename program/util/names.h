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
// Whether a path names a regular file, or a link to one.
bool util_is_file(const char *path);
// Whether both paths exist and name the same file.
bool util_is_same_file(const char *path, const char *other);
// Returns the folder of a path, from malloc: "a/" for "a/b", and "." for "b".
char *util_folder_of(const char *path);
// Returns the way from `folder` to `path`, from malloc; NULL with errno if either folder cannot be
// resolved. The file itself need not exist. A link to it stays a link, since its target may change.
char *util_relative_path(const char *folder, const char *path);

#endif
