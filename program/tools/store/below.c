// SPDX-License-Identifier: GPL-3.0-or-later
//
// Looks for a log below a folder that holds none: the configuration names the storage, and Flink's
// logs are in STORAGE/CLUSTER/JOB/job-events.
#include <sys/stat.h>

#include "tools/store/files.h"

#define PLACES_MAX 64u // folders that are looked into, the nearest first
#define PLACES_DEEP 3u

struct place {
    struct util_text path;
    uint32_t depth; // below the folder that was named
};

// Adds the folders in this place, which holds no log. Returns how many there are then.
static uint32_t add_places(struct place places[PLACES_MAX], uint32_t n, uint32_t at,
                           const struct store_files *files)
{
    for (uint32_t i = 0; i < files->n_strangers && i < STORE_STRANGERS_MAX && n < PLACES_MAX &&
                         places[at].depth < PLACES_DEEP;
         i++) {
        struct stat entry;

        util_text_clear(&places[n].path);
        util_text_format(&places[n].path, "%s/%s", util_text_string(&places[at].path),
                         files->strangers[i]);
        if (stat(util_text_string(&places[n].path), &entry) == 0 && S_ISDIR(entry.st_mode)) {
            places[n].depth = places[at].depth + 1;
            n++;
        }
    }
    return n;
}

bool store_files_below(const char *directory, struct util_text *path)
{
    struct place places[PLACES_MAX];
    uint32_t n = 1;
    bool found = false;

    for (uint32_t i = 0; i < PLACES_MAX; i++) {
        util_text_init(&places[i].path);
    }
    util_text_add(&places[0].path, directory);
    places[0].depth = 0;
    for (uint32_t i = 0; i < n && !found; i++) {
        struct store_files files;
        struct util_text ignored;

        util_text_init(&ignored);
        if (store_files_open(&files, util_text_string(&places[i].path), STORE_AUTO, &ignored) ==
            0) {
            found = files.n_files > 0;
            n = found ? n : add_places(places, n, i, &files);
        }
        if (found) {
            util_text_add(path, util_text_string(&places[i].path));
        }
        store_files_release(&files);
        util_text_release(&ignored);
    }
    for (uint32_t i = 0; i < PLACES_MAX; i++) {
        util_text_release(&places[i].path);
    }
    return found;
}
