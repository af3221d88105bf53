// SPDX-License-Identifier: GPL-3.0-or-later
//
// Heap memory for the tools. These functions never return NULL: a tool cannot finish its work
// without the memory, so it exits here instead of passing the failure up through every caller.
// librecoup, the simulator and the loader return errors instead. Release everything with free.
#ifndef RECOUP_UTIL_ALLOCATE_H
#define RECOUP_UTIL_ALLOCATE_H

#include <stdlib.h>

#define UTIL_EXIT_MEMORY 7 // the exit code of a system error

// Prints "recoup: " and `message` to standard error, and exits with UTIL_EXIT_MEMORY. No cleanup
// runs, so do not allocate while a temporary file has a name.
_Noreturn void util_exit_memory(const char *message);
// The same with the message "out of memory".
_Noreturn void util_out_of_memory(void);
// Returns `pointer`, the result of another library's allocation, or exits if it is NULL.
void *util_allocated(void *pointer) __attribute__((returns_nonnull));

// As malloc. The size may be 0.
void *util_malloc(size_t size) __attribute__((malloc, returns_nonnull));
// As calloc. The count may be 0.
void *util_calloc(size_t count, size_t size) __attribute__((malloc, returns_nonnull));
// As realloc. The size may be 0.
void *util_realloc(void *pointer, size_t size) __attribute__((returns_nonnull));
// As strdup.
char *util_strdup(const char *string) __attribute__((malloc, returns_nonnull));
// As strndup.
char *util_strndup(const char *string, size_t size) __attribute__((malloc, returns_nonnull));

#endif
