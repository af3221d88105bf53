// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the logs that the user names: files, and folders with their subfolders.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOG_FILES_H
#define RECOUP_TOOLS_POSTMORTEM_LOG_FILES_H

#include "tools/postmortem/logs/story.h"
#include "util/walk.h"

// Reads a file, or the files below a folder except hidden ones and links to folders. Returns false
// after a message. The story borrows the paths of `walk`.
bool log_files_read(struct util_walk *walk, struct story *story, const char *path,
                    struct util_text *errors);

#endif
