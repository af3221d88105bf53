// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/format.h"

#include <limits.h>
#include <stdbool.h>
#include <stdio.h>
#include <string.h>

struct output {
    char *at;
    size_t room; // includes the terminating zero
};

static bool add_bytes(struct output *output, const char *bytes, size_t size)
{
    if (size >= output->room) {
        return false;
    }
    memcpy(output->at, bytes, size);
    output->at += size;
    output->room -= size;
    return true;
}

static bool add_number(struct output *output, unsigned long value)
{
    char digits[3 * sizeof(value)];
    size_t first = sizeof(digits);
    do {
        digits[--first] = (char)('0' + value % 10);
        value /= 10;
    } while (value > 0);
    return add_bytes(output, digits + first, sizeof(digits) - first);
}

// Returns false if the text does not fit, or needs a conversion that is left to the C library.
static bool format_plain(struct output *output, const char *format, va_list arguments)
{
    bool is_ok = true;
    for (const char *at = format; is_ok && *at != '\0'; at++) {
        if (*at != '%') {
            is_ok = add_bytes(output, at, 1);
            continue;
        }
        bool is_long = at[1] == 'l';
        at += is_long ? 2 : 1;
        if (*at == 's' && !is_long) {
            const char *text = va_arg(arguments, const char *);
            is_ok = text != NULL && add_bytes(output, text, strlen(text));
        } else if (*at == 'u') {
            is_ok = add_number(output, is_long ? va_arg(arguments, unsigned long)
                                               : va_arg(arguments, unsigned));
        } else if (*at == 'd') {
            long value = is_long ? va_arg(arguments, long) : va_arg(arguments, int);
            is_ok = value >= 0 && add_number(output, (unsigned long)value);
        } else {
            return false;
        }
    }
    return is_ok;
}

int util_vsnprintf(char *buffer, size_t capacity, const char *format, va_list arguments)
{
    struct output output = {buffer, capacity};
    va_list copy;
    va_copy(copy, arguments);
    bool is_done = capacity > 0 && capacity <= INT_MAX && format_plain(&output, format, copy);
    va_end(copy);
    if (!is_done) {
        return vsnprintf(buffer, capacity, format, arguments);
    }
    *output.at = '\0';
    return (int)(output.at - buffer);
}

int util_snprintf(char *buffer, size_t capacity, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int size = util_vsnprintf(buffer, capacity, format, arguments);
    va_end(arguments);
    return size;
}
