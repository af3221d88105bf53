// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "util/names.h"

#include <stdlib.h>
#include <sys/stat.h>

#include "util/allocate.h"
#include "util/text.h"

bool util_ends_with(const char *text, const char *end)
{
    size_t size = strlen(text);

    return size >= strlen(end) && strcmp(text + size - strlen(end), end) == 0;
}

const char *util_base_name(const char *path)
{
    const char *slash = strrchr(path, '/');

    return slash != NULL ? slash + 1 : path;
}

bool util_is_folder(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 && S_ISDIR(status.st_mode);
}

bool util_is_file(const char *path)
{
    struct stat status;

    return stat(path, &status) == 0 && S_ISREG(status.st_mode);
}

bool util_is_same_file(const char *path, const char *other)
{
    struct stat a;
    struct stat b;

    return stat(path, &a) == 0 && stat(other, &b) == 0 && a.st_dev == b.st_dev &&
           a.st_ino == b.st_ino;
}

char *util_folder_of(const char *path)
{
    size_t size = (size_t)(util_base_name(path) - path);

    return size > 0 ? util_strndup(path, size) : util_strdup(".");
}

// Appends the way from one directory to another, with a final slash unless it is empty.
static void put_relative(const char *from, const char *to, struct util_text *path)
{
    for (;;) {
        from += strspn(from, "/");
        to += strspn(to, "/");
        size_t size = strcspn(from, "/");
        if (size == 0 || size != strcspn(to, "/") || strncmp(from, to, size) != 0) {
            break;
        }
        from += size;
        to += size;
    }
    for (; *from != '\0'; from += strspn(from, "/")) {
        util_text_add(path, "../");
        from += strcspn(from, "/");
    }
    util_text_format(path, "%s%s", to, *to != '\0' ? "/" : "");
}

char *util_relative_path(const char *folder, const char *path)
{
    struct util_text way = {0};
    char *directory = util_folder_of(path);
    char *to = realpath(directory, NULL);
    char *from = to != NULL ? realpath(folder, NULL) : NULL;
    char *relative = NULL;

    if (from != NULL) {
        put_relative(from, to, &way);
        relative = util_format("%s%s", util_text_string(&way), util_base_name(path));
    }
    util_text_release(&way);
    free(from);
    free(to);
    free(directory);
    return relative;
}
