// SPDX-License-Identifier: GPL-3.0-or-later
//
// Files that are replaced whole or not at all: the text goes to a temporary file beside the target,
// which is made durable and renamed.
#ifndef RECOUP_UTIL_REPLACE_FILE_H
#define RECOUP_UTIL_REPLACE_FILE_H

#include "util/text.h"

// A temporary file's name ends with this mark, a process ID and ".tmp". Recoup deletes such files,
// so the mark must be one that nobody would choose for a copy of their own.
#define UTIL_TEMPORARY_MARK ".recoup-partial-"

// Returns 0 or an errno value; then what was there before is untouched. `unique` makes the
// temporary name one's own (a process id). A path that is no regular file (a pipe, a device) is
// written directly. Temporary files of this path whose process has ended are removed.
int util_replace_file(const char *path, const struct util_text *text, uint64_t unique);

// The same in steps, for a long output or for files that should be replaced together. The file
// stays open until the end, so that util_fatal finds and deletes it.
struct util_staged_file {
    char *target, *temporary; // NULL for a pipe or a device
    int fd;
    bool is_open;
    bool changes_owner; // this user may not give the new file the old one's owner and group
};
// Creates the temporary file, with the permissions of the regular file at `path` if there is one.
// Returns 0 or an errno value. To be released in both cases.
int util_staged_open(struct util_staged_file *staged, const char *path, uint64_t unique);
// The same, and writes the text durably.
int util_staged_write(struct util_staged_file *staged, const char *path,
                      const struct util_text *text, uint64_t unique);
// Closes it and renames it to the target. Returns 0 or an errno value.
int util_staged_commit(struct util_staged_file *staged);
// Deletes the temporary file unless it was committed. Accepts a zeroed one.
void util_staged_release(struct util_staged_file *staged);

// Creates and opens a private file in `folder`, or in /tmp if that is NULL or empty. Returns the
// descriptor, or -1 with errno. The caller deletes the file, and frees `*path` in both cases.
int util_temporary_open(const char *folder, const char *stem, uint64_t unique, char **path);

#endif
