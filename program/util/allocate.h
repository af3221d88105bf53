// SPDX-License-Identifier: GPL-3.0-or-later
//
// Heap memory for the tools. These functions never return NULL: a tool cannot finish its work
// without the memory, so it exits here instead of passing the failure up through every caller.
// librecoup, the simulator and the loader return errors instead. Release everything with free.
#ifndef RECOUP_UTIL_ALLOCATE_H
#define RECOUP_UTIL_ALLOCATE_H

#include <stdlib.h>

#define UTIL_EXIT_FATAL 7 // the exit code of a system error

// Prints "recoup: " and `message` to standard error, and exits with UTIL_EXIT_FATAL. The only
// cleanup is to delete the open temporary files of util/replace_file.h.
_Noreturn void util_fatal(const char *message);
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

// Returns a string formatted as by printf.
char *util_format(const char *format, ...) __attribute__((format(printf, 1, 2), returns_nonnull));

#endif
