// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "advisor/fleet/parts.h"
#include "importers/import.h"
#include "util/array.h"
#include "util/sort.h"

struct walk {
    struct campaign_fleet *fleet;
    struct stat database; // is no job, where it lies in the folder
    uint32_t capacity;
    char **folders; // below the first one, that are still to be read
    uint32_t n_folders, folders_capacity;
};

static bool fail(struct walk *walk, const char *path, const char *why)
{
    (void)snprintf(walk->fleet->message, sizeof(walk->fleet->message), "%s: %s", path, why);
    return false;
}

// "FOLDER/NAME", or NAME where the folder is "". NULL when out of memory.
static char *join(const char *folder, const char *name)
{
    size_t size = strlen(folder) + strlen(name) + 2;
    char *path = malloc(size);

    if (path != NULL) {
        (void)snprintf(path, size, "%s%s%s", folder, folder[0] != '\0' ? "/" : "", name);
    }
    return path;
}

static bool add_file(struct walk *walk, char *name, const struct stat *status)
{
    struct campaign_fleet *fleet = walk->fleet;
    void *list = fleet->jobs;
    bool room =
        fleet->n_jobs < CAMPAIGN_FLEET_FILES_MAX &&
        util_array_reserve_u32(&list, &walk->capacity, fleet->n_jobs + 1, sizeof(*fleet->jobs));

    fleet->jobs = list;
    if (!room) {
        free(name);
        return fail(walk, fleet->options.folder,
                    fleet->n_jobs < CAMPAIGN_FLEET_FILES_MAX ? "out of memory"
                                                             : "the folder has more than 100000 "
                                                               "files; process its subfolders "
                                                               "separately");
    }
    memset(&fleet->jobs[fleet->n_jobs], 0, sizeof(*fleet->jobs));
    fleet->jobs[fleet->n_jobs++] = (struct fleet_job){
        .name = name,
        .size = (uint64_t)status->st_size,
        .modified_ns = (int64_t)status->st_mtim.tv_sec * 1000000000 + status->st_mtim.tv_nsec};
    return true;
}

static bool add_folder(struct walk *walk, char *name)
{
    void *list = walk->folders;
    bool room = util_array_reserve_u32(&list, &walk->folders_capacity, walk->n_folders + 1,
                                       sizeof(*walk->folders));

    walk->folders = list;
    if (!room) {
        free(name);
        return fail(walk, walk->fleet->options.folder, "out of memory");
    }
    walk->folders[walk->n_folders++] = name;
    return true;
}

// A link to a file counts as that; one to a folder could lead round in a circle.
static bool add_entry(struct walk *walk, const char *below, const char *entry)
{
    char *name = join(below, entry);
    char *path = name != NULL ? join(walk->fleet->options.folder, name) : NULL;
    struct stat link, status;
    bool there = path != NULL && lstat(path, &link) == 0 && stat(path, &status) == 0;

    if (path == NULL) {
        free(name);
        return fail(walk, walk->fleet->options.folder, "out of memory");
    }
    bool is_job = there && S_ISDIR(status.st_mode) && results_import_is_job_folder(path);

    free(path);
    if (there && (S_ISREG(status.st_mode) || is_job) &&
        (status.st_ino != walk->database.st_ino || status.st_dev != walk->database.st_dev)) {
        return add_file(walk, name, &status);
    }
    if (there && S_ISDIR(link.st_mode)) {
        return add_folder(walk, name);
    }
    free(name); // gone by now, a pipe, a device
    return true;
}

// After errno: the folder itself must be readable; one below it is told of, and the rest goes on.
static bool leave_out(struct walk *walk, const char *below)
{
    const char *why = strerror(errno);
    char *name = strdup(below);
    struct fleet_facts *facts;
    struct stat none;

    if (below[0] == '\0' || name == NULL) {
        free(name);
        return fail(walk, walk->fleet->options.folder, why);
    }
    memset(&none, 0, sizeof(none));
    if (!add_file(walk, name, &none)) {
        return false;
    }
    facts = &walk->fleet->jobs[walk->fleet->n_jobs - 1].facts;
    facts->state = FLEET_OUT;
    (void)snprintf(facts->message, sizeof(facts->message), "the folder cannot be read: %s", why);
    return true;
}

static bool read_folder(struct walk *walk, const char *below)
{
    char *path = below[0] != '\0' ? join(walk->fleet->options.folder, below)
                                  : strdup(walk->fleet->options.folder);
    DIR *folder = path != NULL ? opendir(path) : NULL;
    const struct dirent *entry;
    bool ok = folder != NULL || leave_out(walk, below);

    while (ok && folder != NULL && (entry = readdir(folder)) != NULL) {
        ok = entry->d_name[0] == '.' || add_entry(walk, below, entry->d_name);
    }
    if (folder != NULL) {
        (void)closedir(folder);
    }
    free(path);
    return ok;
}

static bool name_before(const void *left, const void *right, const void *context)
{
    const struct fleet_job *a = left;
    const struct fleet_job *b = right;

    (void)context;
    return strcmp(a->name, b->name) < 0;
}

static bool add_fetched(struct walk *walk, const struct fleet_server *server)
{
    const struct stat none = {0};
    bool ok = true;

    for (uint32_t i = 0; ok && i < server->n_jobs; i++) {
        char *name = strdup(server->jobs[i].id);

        ok = name != NULL ? add_file(walk, name, &none)
                          : fail(walk, walk->fleet->options.folder, "out of memory");
    }
    return ok;
}

bool fleet_files_find(struct campaign_fleet *fleet)
{
    struct walk walk = {.fleet = fleet};
    bool ok;

    if (fleet->options.server != NULL) {
        return add_fetched(&walk, fleet->options.server);
    }
    if (stat(fleet->options.database, &walk.database) != 0) {
        memset(&walk.database, 0, sizeof(walk.database));
    }
    ok = read_folder(&walk, "");
    while (ok && walk.n_folders > 0) {
        char *below = walk.folders[--walk.n_folders];

        ok = read_folder(&walk, below);
        free(below);
    }
    for (uint32_t i = 0; i < walk.n_folders; i++) {
        free(walk.folders[i]);
    }
    free(walk.folders);
    if (ok && fleet->n_jobs > 0) {
        util_sort(fleet->jobs, fleet->n_jobs, sizeof(*fleet->jobs), name_before, NULL);
    }
    return ok;
}
