// SPDX-License-Identifier: GPL-3.0-or-later
//
// Files that are replaced whole or not at all: the text goes to a temporary file beside the target,
// which is made durable and renamed.
#ifndef RECOUP_UTIL_REPLACE_FILE_H
#define RECOUP_UTIL_REPLACE_FILE_H

#include "util/text.h"

// Returns 0 or an errno value; then what was there before is untouched. `unique` makes the
// temporary name one's own (a process id). A path that is no regular file (a pipe, a device) is
// written directly. Temporary files of this path whose process has ended are removed.
int results_replace_file(const char *path, const struct results_text *text, uint64_t unique);

// The same in two steps, for several files that should be replaced together.
struct util_staged_file {
    char *target, *temporary;
    bool changes_owner; // this user may not give the new file the old one's owner and group
};
// Writes the temporary file, with the permissions of the regular file at `path` if there is one.
// Returns 0 or an errno value. To be released in both cases. It returns ENOMEM and does not exit,
// so that the caller can delete the files that it has already staged.
int util_staged_write(struct util_staged_file *staged, const char *path,
                      const struct results_text *text, uint64_t unique);
// Renames it to the target. Returns 0 or an errno value.
int util_staged_commit(struct util_staged_file *staged);
// Deletes the temporary file unless it was committed. Accepts a zeroed one.
void util_staged_release(struct util_staged_file *staged);

#endif
