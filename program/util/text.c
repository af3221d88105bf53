// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/text.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "util/allocate.h"
#include "util/array.h"

void util_text_init(struct util_text *text)
{
    memset(text, 0, sizeof(*text));
}

void util_text_release(struct util_text *text)
{
    free(text->data);
    util_text_init(text);
}

void util_text_clear(struct util_text *text)
{
    text->size = 0;
}

void util_text_reserve(struct util_text *text, size_t more)
{
    if (more >= UTIL_TEXT_MAX - text->size) {
        util_fatal("an output exceeds the size limit of 1 GiB");
    }
    UTIL_ARRAY_RESERVE(text->data, text->capacity, text->size + more + 1);
}

void util_text_bytes(struct util_text *text, const char *bytes, size_t size)
{
    if (size > 0) {
        util_text_reserve(text, size);
        memcpy(text->data + text->size, bytes, size);
        text->size += size;
    }
}

void util_text_add(struct util_text *text, const char *string)
{
    util_text_bytes(text, string, strlen(string));
}

void util_text_char(struct util_text *text, char c)
{
    util_text_bytes(text, &c, 1);
}

void util_text_begin_sentence(struct util_text *text)
{
    util_text_add(text, text->size > 0 ? " " : "");
}

void util_text_repeat(struct util_text *text, const char *string, size_t times)
{
    for (size_t i = 0; i < times; i++) {
        util_text_add(text, string);
    }
}

void util_text_u64(struct util_text *text, uint64_t value)
{
    char digits[20];
    size_t n = 0;

    do {
        digits[sizeof(digits) - ++n] = (char)('0' + value % 10);
        value /= 10;
    } while (value > 0);
    util_text_bytes(text, digits + sizeof(digits) - n, n);
}

void util_text_i64(struct util_text *text, int64_t value)
{
    if (value < 0) {
        util_text_char(text, '-');
        util_text_u64(text, 0 - (uint64_t)value);
    } else {
        util_text_u64(text, (uint64_t)value);
    }
}

void util_text_hex(struct util_text *text, const uint8_t *bytes, size_t size)
{
    static const char digits[] = "0123456789abcdef";

    for (size_t i = 0; i < size; i++) {
        util_text_char(text, digits[bytes[i] >> 4]);
        util_text_char(text, digits[bytes[i] & 15]);
    }
}

void util_text_format(struct util_text *text, const char *format, ...)
{
    va_list arguments;

    va_start(arguments, format);
    util_text_arguments(text, format, arguments);
    va_end(arguments);
}

void util_text_arguments(struct util_text *text, const char *format, va_list arguments)
{
    char small[256];
    va_list again;
    int wanted;

    va_copy(again, arguments);
    wanted = vsnprintf(small, sizeof(small), format, arguments);
    // A negative result means more than INT_MAX bytes, or no memory for the conversion.
    util_text_reserve(text, wanted < 0 ? SIZE_MAX : (size_t)wanted);
    if ((size_t)wanted < sizeof(small)) {
        memcpy(text->data + text->size, small, (size_t)wanted + 1);
    } else {
        (void)vsnprintf(text->data + text->size, (size_t)wanted + 1, format, again);
    }
    text->size += (size_t)wanted;
    va_end(again);
}

const char *util_text_string(struct util_text *text)
{
    util_text_reserve(text, 0);
    text->data[text->size] = '\0';
    return text->data;
}

int util_write_bytes(int fd, const char *bytes, size_t size)
{
    size_t done = 0;

    while (done < size) {
        ssize_t n = write(fd, bytes + done, size - done);

        if (n > 0) {
            done += (size_t)n;
        } else if (n == 0) {
            return EIO;
        } else if (errno != EINTR) {
            return errno;
        }
    }
    return 0;
}

int util_text_write(const struct util_text *text, int fd)
{
    return util_write_bytes(fd, text->data, text->size);
}
