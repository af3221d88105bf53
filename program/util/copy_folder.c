// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "util/copy_folder.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

// Skips "." and "..". Returns NULL at the end, with errno set after an error.
static const char *next_name(DIR *folder)
{
    const struct dirent *entry;

    do {
        errno = 0;
        entry = readdir(folder);
    } while (entry != NULL &&
             (strcmp(entry->d_name, ".") == 0 || strcmp(entry->d_name, "..") == 0));
    return entry != NULL ? entry->d_name : NULL;
}

static int make_empty_folder(const char *path, bool *is_new)
{
    *is_new = mkdir(path, 0777) == 0;
    if (*is_new) {
        return 0;
    }
    DIR *folder = errno == EEXIST ? opendir(path) : NULL;
    if (folder == NULL) {
        return errno;
    }
    int error = next_name(folder) != NULL ? ENOTEMPTY : errno;
    (void)closedir(folder);
    return error;
}

static int copy_file(const char *from, const char *to)
{
    FILE *source = fopen(from, "rb");
    FILE *target = source != NULL ? fopen(to, "wbx") : NULL;
    int error = target == NULL ? errno : 0;
    char buffer[BUFSIZ];

    while (error == 0 && !feof(source)) {
        size_t size = fread(buffer, 1, sizeof(buffer), source);
        if (ferror(source) || fwrite(buffer, 1, size, target) != size) {
            error = errno;
        }
    }
    if (target != NULL && fclose(target) != 0 && error == 0) {
        error = errno;
    }
    if (source != NULL) {
        (void)fclose(source);
    }
    return error;
}

static bool join(char path[PATH_MAX], const char *folder, const char *name)
{
    return snprintf(path, PATH_MAX, "%s/%s", folder, name) < PATH_MAX;
}

static int copy_entry(const char *from, const char *to, const char *name)
{
    char source[PATH_MAX], target[PATH_MAX];
    struct stat status;

    if (!join(source, from, name) || !join(target, to, name)) {
        return ENAMETOOLONG;
    }
    if (lstat(source, &status) != 0) {
        return errno;
    }
    return S_ISDIR(status.st_mode) ? util_copy_folder(source, target) : copy_file(source, target);
}

// Removes from `to` what a copy of `from` has put there, and nothing else.
// NOLINTNEXTLINE(misc-no-recursion): PATH_MAX limits the depth
static void remove_copy(const char *from, const char *to)
{
    DIR *folder = opendir(from);
    char source[PATH_MAX], target[PATH_MAX];

    for (const char *name; folder != NULL && (name = next_name(folder)) != NULL;) {
        if (join(source, from, name) && join(target, to, name) && unlink(target) != 0 &&
            errno != ENOENT) {
            remove_copy(source, target);
            (void)rmdir(target);
        }
    }
    if (folder != NULL) {
        (void)closedir(folder);
    }
}

int util_copy_folder(const char *from, const char *to)
{
    DIR *folder = opendir(from);
    bool is_new = false;

    if (folder == NULL) {
        return errno;
    }
    int error = make_empty_folder(to, &is_new);
    bool was_empty = error == 0;
    while (error == 0) {
        const char *name = next_name(folder);
        if (name == NULL) {
            error = errno;
            break;
        }
        error = copy_entry(from, to, name);
    }
    (void)closedir(folder);
    if (error != 0 && was_empty) {
        remove_copy(from, to);
    }
    if (error != 0 && is_new) {
        (void)rmdir(to);
    }
    return error;
}
