// SPDX-License-Identifier: GPL-3.0-or-later
//
// Visits the entries of folders in the order of their names, except hidden ones. The caller
// decides which subfolders to enter, and what an unreadable folder means.
#ifndef RECOUP_UTIL_WALK_H
#define RECOUP_UTIL_WALK_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/stat.h>

// Starts zeroed, except for `is_depth_first`.
struct util_walk {
    bool is_depth_first; // a folder's entries come next, instead of after all that are known

    // The current entry.
    const char *path;   // FOLDER/NAME, valid until the walk is released
    bool is_folder;     // and no link to one, which could lead round in a circle
    bool exists;        // false for a broken link, or if it has just been deleted
    struct stat status; // if it exists; of a link's target

    char **paths;
    uint32_t n_paths, capacity, next;
};

// Adds the entries of a folder. Returns false with errno set if it cannot be read.
bool util_walk_enter(struct util_walk *walk, const char *folder);
// Moves to the next entry. Returns false at the end.
bool util_walk_next(struct util_walk *walk);
// Frees all paths.
void util_walk_release(struct util_walk *walk);

#endif
