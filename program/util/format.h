// SPDX-License-Identifier: GPL-3.0-or-later
//
// snprintf for hot paths. Loading one scenario formats hundreds of short texts, for which the C
// library spends more time on its setup than on the text.
#ifndef RECOUP_UTIL_FORMAT_H
#define RECOUP_UTIL_FORMAT_H

#include <stdarg.h>
#include <stddef.h>

// The same as vsnprintf, but faster if every conversion is %s, %d, %u, %ld or %lu.
int util_vsnprintf(char *buffer, size_t capacity, const char *format, va_list arguments)
    __attribute__((format(printf, 3, 0)));
// The same for snprintf.
int util_snprintf(char *buffer, size_t capacity, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#endif
