// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "commands/run/store_export.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "util/text.h"

// Looks at what is in the directory; files of a log go if `clear`. Returns 0, ENOTEMPTY if
// something is there that stays, or an errno value.
static int look_through(int directory, bool clear)
{
    int copy = openat(directory, ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    DIR *stream = copy < 0 ? NULL : fdopendir(copy);
    struct dirent *entry = NULL;
    int error = 0;

    if (stream == NULL) {
        error = errno;
        if (copy >= 0) {
            (void)close(copy);
        }
        return error;
    }
    do {
        errno = 0;
        entry = readdir(stream);
        error = entry == NULL ? errno : 0;
        if (entry != NULL && strcmp(entry->d_name, ".") != 0 && strcmp(entry->d_name, "..") != 0 &&
            (!clear || strncmp(entry->d_name, "events.", 7) != 0 ||
             unlinkat(directory, entry->d_name, 0) != 0)) {
            error = ENOTEMPTY;
        }
    } while (entry != NULL && error == 0);
    (void)closedir(stream);
    return error;
}

int run_store_export_open(struct run_store_export *out, const char *directory)
{
    out->directory = -1;
    out->fd = -1;
    out->error = 0;
    if (mkdir(directory, 0777) != 0 && errno != EEXIST) {
        return errno;
    }
    out->directory = open(directory, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (out->directory < 0) {
        return errno;
    }
    return look_through(out->directory, false);
}

static void close_file(struct run_store_export *out)
{
    if (out->fd >= 0 && close(out->fd) != 0 && out->error == 0) {
        out->error = errno;
    }
    out->fd = -1;
}

void run_store_export_piece(void *context, const char *name, uint64_t offset, const void *bytes,
                            size_t size)
{
    struct run_store_export *out = context;

    if (out->error != 0) {
        return;
    }
    if (offset == 0) {
        close_file(out);
        out->fd = openat(out->directory, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
        if (out->fd < 0) {
            out->error = errno;
            return;
        }
    }
    if (size > 0 && out->error == 0) {
        out->error = util_write_bytes(out->fd, bytes, size);
    }
}

int run_store_export_close(struct run_store_export *out)
{
    close_file(out);
    if (out->directory >= 0) {
        if (out->error != 0) {
            (void)look_through(out->directory, true); // half a log is taken for a whole one
        }
        (void)close(out->directory);
    }
    out->directory = -1;
    return out->error;
}
