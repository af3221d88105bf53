// SPDX-License-Identifier: GPL-3.0-or-later
//
// Reads the logs that the user names: files, and folders with their subfolders.
#ifndef RECOUP_ADVISOR_POSTMORTEM_LOG_FILES_H
#define RECOUP_ADVISOR_POSTMORTEM_LOG_FILES_H

#include "flink/logs/story.h"

// The paths found in folders, which the story borrows. Starts zeroed.
struct log_files {
    char **paths;
    uint32_t n_paths, capacity;
};

// Reads a file, or the files below a folder except hidden ones and links to folders. Returns false
// after a message. Sets `story->failed` when out of memory.
bool log_files_read(struct log_files *files, struct story *story, const char *path,
                    struct results_text *errors);
// Frees the paths.
void log_files_release(struct log_files *files);

#endif
