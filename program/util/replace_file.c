// SPDX-License-Identifier: GPL-3.0-or-later
#define _DEFAULT_SOURCE // mkstemps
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

#include "util/allocate.h"
#include "util/names.h"

#define SUFFIX_FORMAT UTIL_TEMPORARY_MARK "%" PRIu64 ".tmp"

// Whether `name` is that of a temporary file for `target`, and its process has ended.
static bool is_abandoned(const char *name, const char *target)
{
    char *end;

    if (!util_starts_with(name, target) ||
        !util_starts_with(name + strlen(target), UTIL_TEMPORARY_MARK)) {
        return false;
    }
    const char *digits = name + strlen(target) + strlen(UTIL_TEMPORARY_MARK);
    if (digits[0] < '1' || digits[0] > '9') {
        return false;
    }
    long long pid = strtoll(digits, &end, 10);
    return strcmp(end, ".tmp") == 0 && pid <= INT32_MAX && kill((pid_t)pid, 0) != 0 &&
           errno == ESRCH;
}

// Removes what killed writers of this file left behind. A failure to do so harms nothing.
static void remove_abandoned(const char *target)
{
    const char *slash = strrchr(target, '/');
    char *path =
        slash != NULL ? util_strndup(target, (size_t)(slash - target) + 1) : util_strdup(".");
    DIR *folder = opendir(path);

    free(path);
    if (folder == NULL) {
        return;
    }
    const int descriptor = dirfd(folder);

    for (const struct dirent *entry = readdir(folder); entry != NULL; entry = readdir(folder)) {
        if (descriptor >= 0 && is_abandoned(entry->d_name, slash != NULL ? slash + 1 : target)) {
            (void)unlinkat(descriptor, entry->d_name, 0);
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

static int create_temporary(struct util_staged_file *staged, const struct stat *old)
{
    // The old file may be private, so nobody else may open the new one before it has its mode.
    (void)unlink(staged->temporary);
    staged->fd =
        open(staged->temporary, O_WRONLY | O_CLOEXEC | O_CREAT | O_EXCL, old != NULL ? 0600 : 0666);
    staged->is_open = staged->fd >= 0;
    if (!staged->is_open || old == NULL) {
        return staged->is_open ? 0 : errno;
    }
    staged->changes_owner = fchown(staged->fd, old->st_uid, old->st_gid) != 0;
    int error = copy_access_list(staged->target, staged->fd);
    return error == 0 && fchmod(staged->fd, old->st_mode & 0777) != 0 ? errno : error;
}

int util_staged_open(struct util_staged_file *staged, const char *path, uint64_t unique)
{
    struct stat status;
    bool exists = stat(path, &status) == 0;

    *staged = (struct util_staged_file){0};
    if (!exists && errno != ENOENT) {
        return errno;
    }
    // A pipe or a device cannot be replaced, and has no content that could be lost.
    if (exists && !S_ISREG(status.st_mode)) {
        staged->fd = open(path, O_WRONLY | O_CLOEXEC);
        staged->is_open = staged->fd >= 0;
        return staged->is_open ? 0 : errno;
    }
    // A symbolic link keeps pointing to the file, which is replaced where it really is.
    staged->target = exists ? realpath(path, NULL) : util_strdup(path);
    if (staged->target == NULL) {
        return errno;
    }
    remove_abandoned(staged->target);
    staged->temporary = util_format("%s" SUFFIX_FORMAT, staged->target, unique);
    return create_temporary(staged, exists ? &status : NULL);
}

int util_staged_write(struct util_staged_file *staged, const char *path,
                      const struct util_text *text, uint64_t unique)
{
    int error = util_staged_open(staged, path, unique);

    error = error == 0 ? util_text_write(text, staged->fd) : error;
    return error == 0 && staged->temporary != NULL && fsync(staged->fd) != 0 ? errno : error;
}

int util_staged_commit(struct util_staged_file *staged)
{
    if (!staged->is_open) {
        return EINVAL;
    }
    staged->is_open = false;
    if (close(staged->fd) != 0 ||
        (staged->temporary != NULL && rename(staged->temporary, staged->target) != 0)) {
        return errno;
    }
    free(staged->temporary);
    staged->temporary = NULL;
    return 0;
}

void util_staged_release(struct util_staged_file *staged)
{
    if (staged->is_open) {
        (void)close(staged->fd);
    }
    if (staged->temporary != NULL) {
        (void)unlink(staged->temporary);
    }
    free(staged->temporary);
    free(staged->target);
    *staged = (struct util_staged_file){0};
}

int util_temporary_open(const char *folder, const char *stem, uint64_t unique, char **path)
{
    int length = snprintf(NULL, 0, SUFFIX_FORMAT, unique);

    *path = util_format("%s/%s-XXXXXX" SUFFIX_FORMAT,
                        folder != NULL && folder[0] != '\0' ? folder : "/tmp", stem, unique);
    return mkstemps(*path, length);
}

int util_replace_file(const char *path, const struct util_text *text, uint64_t unique)
{
    struct util_staged_file staged;
    int error = util_staged_write(&staged, path, text, unique);

    error = error == 0 ? util_staged_commit(&staged) : error;
    util_staged_release(&staged);
    return error;
}
