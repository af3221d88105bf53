// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "util/allocate.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

void util_exit_memory(const char *message)
{
    char line[128];

    (void)snprintf(line, sizeof(line), "recoup: %s\n", message);
    (void)!write(STDERR_FILENO, line, strlen(line));
    // exit() would flush half of a result, and in a forked process the buffers of its parent.
    _exit(UTIL_EXIT_MEMORY);
}

void util_out_of_memory(void)
{
    util_exit_memory("out of memory");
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
