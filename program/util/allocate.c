// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "util/allocate.h"

#include <fcntl.h>
#include <limits.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "util/replace_file.h"
#include "util/text.h"

#define DESCRIPTORS_MAX 1024

// The open files stand in for a global list of temporary ones. Without /proc they remain until the
// same output is written again.
static void delete_temporary_files(void)
{
    char suffix[48];
    char link[32];
    char path[PATH_MAX];
    int length = snprintf(suffix, sizeof(suffix), UTIL_TEMPORARY_MARK "%ld.tmp", (long)getpid());

    for (int fd = STDERR_FILENO + 1; fd < DESCRIPTORS_MAX; fd++) {
        (void)snprintf(link, sizeof(link), "/proc/self/fd/%d", fd);
        ssize_t size = readlink(link, path, sizeof(path) - 1);
        path[size > 0 ? size : 0] = '\0';
        if (size > length && strcmp(path + size - length, suffix) == 0 &&
            (fcntl(fd, F_GETFL) & O_ACCMODE) != O_RDONLY) {
            (void)unlink(path);
        }
    }
}

void util_fatal(const char *message)
{
    char line[128];

    (void)snprintf(line, sizeof(line), "recoup: %s\n", message);
    (void)!write(STDERR_FILENO, line, strlen(line));
    delete_temporary_files();
    // exit() would flush half of a result, and in a forked process the buffers of its parent.
    _exit(UTIL_EXIT_FATAL);
}

void util_out_of_memory(void)
{
    util_fatal("out of memory");
}

void *util_allocated(void *pointer)
{
    if (pointer == NULL) {
        util_out_of_memory();
    }
    return pointer;
}

void *util_malloc(size_t size)
{
    return util_realloc(NULL, size);
}

void *util_calloc(size_t count, size_t size)
{
    return util_allocated(calloc(count > 0 ? count : 1, size));
}

void *util_realloc(void *pointer, size_t size)
{
    return util_allocated(realloc(pointer, size > 0 ? size : 1));
}

char *util_strdup(const char *string)
{
    return util_allocated(strdup(string));
}

char *util_strndup(const char *string, size_t size)
{
    return util_allocated(strndup(string, size));
}

char *util_format(const char *format, ...)
{
    struct util_text text = {0};
    va_list arguments;

    va_start(arguments, format);
    util_text_arguments(&text, format, arguments);
    va_end(arguments);
    return text.data;
}
