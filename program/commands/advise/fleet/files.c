// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include <errno.h>
#include <stdio.h>
#include <string.h>

#include "commands/advise/fleet/parts.h"
#include "import/import.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/sort.h"
#include "util/walk.h"

struct search {
    struct fleet *fleet;
    struct util_walk walk;
    struct stat database; // is no job, where it lies in the folder
    uint32_t capacity;
};

static bool fail(struct fleet *fleet, const char *why)
{
    (void)snprintf(fleet->message, sizeof(fleet->message), "%s: %s", fleet->options.folder, why);
    return false;
}

static bool add_file(struct search *search, const char *name, const struct stat *status)
{
    struct fleet *fleet = search->fleet;

    if (fleet->n_jobs == FLEET_FILES_MAX) {
        return fail(fleet,
                    "the folder has more than 100000 files; process its subfolders separately");
    }
    UTIL_ARRAY_RESERVE(fleet->jobs, search->capacity, fleet->n_jobs + 1);
    memset(&fleet->jobs[fleet->n_jobs], 0, sizeof(*fleet->jobs));
    fleet->jobs[fleet->n_jobs++] = (struct fleet_job){
        .name = util_strdup(name),
        .size = (uint64_t)status->st_size,
        .modified_ns = (int64_t)status->st_mtim.tv_sec * 1000000000 + status->st_mtim.tv_nsec};
    return true;
}

// An unreadable subfolder is listed as skipped, so that it does not hold up the other jobs.
static bool leave_out(struct search *search, const char *name, const char *why)
{
    if (!add_file(search, name, &(const struct stat){0})) {
        return false;
    }
    struct fleet_facts *facts = &search->fleet->jobs[search->fleet->n_jobs - 1].facts;
    facts->state = FLEET_OUT;
    (void)snprintf(facts->message, sizeof(facts->message), "the folder cannot be read: %s", why);
    return true;
}

static bool visit(struct search *search)
{
    struct util_walk *walk = &search->walk;
    const struct stat *status = &walk->status;
    const char *name = walk->path + strlen(search->fleet->options.folder);

    name += name[0] == '/' ? 1 : 0;
    if (!walk->exists ||
        (status->st_ino == search->database.st_ino && status->st_dev == search->database.st_dev)) {
        return true;
    }
    // Some recorded jobs are folders, whose files are no jobs by themselves.
    if (S_ISREG(status->st_mode) ||
        (S_ISDIR(status->st_mode) && import_is_job_folder(walk->path))) {
        return add_file(search, name, status);
    }
    // Reading a pipe or a device could block, so they are skipped.
    return !walk->is_folder || util_walk_enter(walk, walk->path) ||
           leave_out(search, name, strerror(errno));
}

static bool name_before(const void *left, const void *right, const void *context)
{
    const struct fleet_job *a = left;
    const struct fleet_job *b = right;

    (void)context;
    return strcmp(a->name, b->name) < 0;
}

bool fleet_files_find(struct fleet *fleet)
{
    const struct fleet_server *server = fleet->options.server;
    struct search search = {.fleet = fleet};
    bool ok = true;

    if (server != NULL) {
        for (uint32_t i = 0; ok && i < server->n_jobs; i++) {
            ok = add_file(&search, server->jobs[i].id, &(const struct stat){0});
        }
        return ok;
    }
    if (stat(fleet->options.database, &search.database) != 0) {
        memset(&search.database, 0, sizeof(search.database));
    }
    ok = util_walk_enter(&search.walk, fleet->options.folder) || fail(fleet, strerror(errno));
    while (ok && util_walk_next(&search.walk)) {
        ok = visit(&search);
    }
    util_walk_release(&search.walk);
    util_sort(fleet->jobs, fleet->n_jobs, sizeof(*fleet->jobs), name_before, NULL);
    return ok;
}
