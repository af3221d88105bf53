// SPDX-License-Identifier: GPL-3.0-or-later
//
// Plain whole numbers. Unlike strtoull, this takes no space or sign, and ignores the locale.
#ifndef RECOUP_UTIL_DIGITS_H
#define RECOUP_UTIL_DIGITS_H

#include <stddef.h>
#include <stdint.h>

// Reads the decimal digits at the start of `text`, but at most `count_max`, and returns their
// count. `value` receives their number, UINT64_MAX if it is larger, or 0 if there is none.
static inline size_t util_read_digits(const char *text, size_t count_max, uint64_t *value)
{
    size_t count = 0;

    for (*value = 0; count < count_max && text[count] >= '0' && text[count] <= '9'; count++) {
        const uint64_t digit = (uint64_t)(text[count] - '0');

        *value = *value > (UINT64_MAX - digit) / 10 ? UINT64_MAX : 10 * *value + digit;
    }
    return count;
}

#endif
