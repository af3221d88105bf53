// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "util/walk.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>

#include "util/allocate.h"
#include "util/array.h"

static int is_visible(const struct dirent *entry)
{
    return entry->d_name[0] != '.';
}

// Names in a folder differ, so the order does not depend on the C library's sort.
static int compare_names(const struct dirent **a, const struct dirent **b)
{
    return strcmp((*a)->d_name, (*b)->d_name);
}

bool util_walk_enter(struct util_walk *walk, const char *folder)
{
    struct dirent **entries;
    int count = scandir(folder, &entries, is_visible, compare_names);

    if (count < 0) {
        // The folder must not be reported as unreadable, and then skipped, for lack of memory.
        if (errno == ENOMEM) {
            util_out_of_memory();
        }
        return false;
    }
    const char *separator = folder[strlen(folder) - 1] == '/' ? "" : "/";
    uint32_t at = walk->is_depth_first ? walk->next : walk->n_paths;

    UTIL_ARRAY_RESERVE(walk->paths, walk->capacity, (uint64_t)walk->n_paths + (uint32_t)count + 1);
    memmove((void *)(walk->paths + at + count), (void *)(walk->paths + at),
            (walk->n_paths - at) * sizeof(*walk->paths));
    walk->n_paths += (uint32_t)count;
    for (int i = 0; i < count; i++) {
        walk->paths[at++] = util_format("%s%s%s", folder, separator, entries[i]->d_name);
        free(entries[i]);
    }
    free((void *)entries);
    return true;
}

bool util_walk_next(struct util_walk *walk)
{
    if (walk->next == walk->n_paths) {
        return false;
    }
    walk->path = walk->paths[walk->next++];
    walk->is_folder = lstat(walk->path, &walk->status) == 0 && S_ISDIR(walk->status.st_mode);
    walk->exists = stat(walk->path, &walk->status) == 0;
    return true;
}

void util_walk_release(struct util_walk *walk)
{
    for (uint32_t i = 0; i < walk->n_paths; i++) {
        free(walk->paths[i]);
    }
    free((void *)walk->paths);
    *walk = (struct util_walk){0};
}
