// SPDX-License-Identifier: GPL-3.0-or-later
//
// Folders that contain one recorded job: Spark's rolling event logs, Databricks' rolled event logs,
// and Flink 2.3's archive directories.
#ifndef RECOUP_IMPORT_FOLDER_H
#define RECOUP_IMPORT_FOLDER_H

#include <glob.h>

#include "util/text.h"

struct import_parts {
    glob_t files;       // all that are not hidden
    const char **paths; // the parts of the log, oldest first
    size_t count;
    bool is_partial; // parts are missing or were compacted
    bool needs_end;  // the names do not show that the last part is there, so its events must
    bool has_other_files;
};

// Finds the paths that match `pattern` below a folder, whose name is taken literally. Release
// `found` with globfree in any case.
bool import_glob(const char *folder, const char *pattern, glob_t *found);
// Returns whether the folder is one Spark event log. Release `parts` in any case.
bool import_parts_find(struct import_parts *parts, const char *folder);
// Returns whether the file is named like a part of a Spark event log, and finds all parts of that
// log in its folder. Release `parts` in any case.
bool import_parts_find_beside(struct import_parts *parts, const char *file);
// Whether the file is a part of a Spark event log that begins in another file.
bool import_is_later_part(const char *file);
// Releases the list.
void import_parts_release(struct import_parts *parts);
// Returns the path by which the job at `path` is read: the archive, for a Flink 2.3 directory with
// one job; for a part of a Spark event log, its folder, or its first part if the folder has other
// jobs; otherwise `path`. It may point into `room`.
const char *import_resolve(const char *path, struct util_text *room);

#endif
