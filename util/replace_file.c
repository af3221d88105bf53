// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "util/replace_file.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/xattr.h>
#endif

// Writes and closes a file that open returned.
static int write_and_close(int fd, const struct results_text *text, bool is_durable)
{
    int error;

    if (fd < 0) {
        return errno;
    }
    error = results_text_write(text, fd);
    if (error == 0 && is_durable && fsync(fd) != 0) {
        error = errno;
    }
    if (close(fd) != 0 && error == 0) {
        error = errno;
    }
    return error;
}

// Whether `name` is TARGET.PID.tmp, and that process has ended.
static bool is_abandoned(const char *name, const char *target)
{
    size_t size = strlen(target);
    char *end;

    if (strncmp(name, target, size) != 0 || name[size] != '.' || name[size + 1] < '1' ||
        name[size + 1] > '9') {
        return false;
    }
    long long pid = strtoll(name + size + 1, &end, 10);
    return strcmp(end, ".tmp") == 0 && pid <= INT32_MAX && kill((pid_t)pid, 0) != 0 &&
           errno == ESRCH;
}

// Removes what killed writers of this file left behind. A failure to do so harms nothing.
static void remove_abandoned(const char *target)
{
    const char *slash = strrchr(target, '/');
    char *path = slash != NULL ? strndup(target, (size_t)(slash - target) + 1) : strdup(".");
    DIR *folder = path != NULL ? opendir(path) : NULL;

    free(path);
    if (folder == NULL) {
        return;
    }
    for (const struct dirent *entry = readdir(folder); entry != NULL; entry = readdir(folder)) {
        if (is_abandoned(entry->d_name, slash != NULL ? slash + 1 : target)) {
            (void)unlinkat(dirfd(folder), entry->d_name, 0);
        }
    }
    (void)closedir(folder);
}

// With an access control list, the mode alone would give the file's group too many rights.
static int copy_access_list(const char *from, int fd)
{
#ifdef __linux__
    static const char name[] = "system.posix_acl_access";
    char list[4096];
    ssize_t size = getxattr(from, name, list, sizeof(list));

    if (size >= 0) {
        return fsetxattr(fd, name, list, (size_t)size, 0) == 0 ? 0 : errno;
    }
    if (errno == ERANGE) {
        return errno;
    }
    (void)fremovexattr(fd, name); // the folder may have passed one on
#else
    (void)from;
    (void)fd;
#endif
    return 0;
}

static int write_temporary(struct util_staged_file *staged, const struct results_text *text,
                           const struct stat *old)
{
    // The old file may be private, so nobody else may open the new one before it has its mode.
    (void)unlink(staged->temporary);
    int fd = open(staged->temporary, O_WRONLY | O_CLOEXEC | O_CREAT | O_EXCL,
                  old != NULL ? 0600 : 0666);
    if (fd >= 0 && old != NULL) {
        staged->changes_owner = fchown(fd, old->st_uid, old->st_gid) != 0;
        int error = copy_access_list(staged->target, fd);
        error = error == 0 && fchmod(fd, old->st_mode & 0777) != 0 ? errno : error;
        if (error != 0) {
            (void)close(fd);
            return error;
        }
    }
    return write_and_close(fd, text, true);
}

int util_staged_write(struct util_staged_file *staged, const char *path,
                      const struct results_text *text, uint64_t unique)
{
    struct stat status;
    bool exists = stat(path, &status) == 0;

    *staged = (struct util_staged_file){0};
    if (!exists && errno != ENOENT) {
        return errno;
    }
    // A symbolic link keeps pointing to the file, which is replaced where it really is.
    staged->target = exists ? realpath(path, NULL) : strdup(path);
    if (staged->target == NULL) {
        return errno;
    }
    size_t size = strlen(staged->target) + sizeof(".18446744073709551615.tmp");
    staged->temporary = malloc(size);
    if (staged->temporary == NULL) {
        return ENOMEM;
    }
    remove_abandoned(staged->target);
    (void)snprintf(staged->temporary, size, "%s.%" PRIu64 ".tmp", staged->target, unique);
    return write_temporary(staged, text, exists ? &status : NULL);
}

int util_staged_commit(struct util_staged_file *staged)
{
    if (staged->temporary == NULL || staged->target == NULL) {
        return EINVAL;
    }
    if (rename(staged->temporary, staged->target) != 0) {
        return errno;
    }
    free(staged->temporary);
    staged->temporary = NULL;
    return 0;
}

void util_staged_release(struct util_staged_file *staged)
{
    if (staged->temporary != NULL) {
        (void)unlink(staged->temporary);
    }
    free(staged->temporary);
    free(staged->target);
    *staged = (struct util_staged_file){0};
}

int results_replace_file(const char *path, const struct results_text *text, uint64_t unique)
{
    struct util_staged_file staged;
    struct stat status;
    int error;

    if (stat(path, &status) == 0 && !S_ISREG(status.st_mode)) {
        return write_and_close(open(path, O_WRONLY | O_CLOEXEC), text, false);
    }
    error = util_staged_write(&staged, path, text, unique);
    error = error == 0 ? util_staged_commit(&staged) : error;
    util_staged_release(&staged);
    return error;
}
