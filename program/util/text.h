// SPDX-License-Identifier: GPL-3.0-or-later
//
// A growing text in memory. Everything that `recoup` prints is built here first and written at
// once, so that an output is either complete or an error that somebody sees. The process exits if
// memory runs out (util/allocate.h).
#ifndef RECOUP_UTIL_TEXT_H
#define RECOUP_UTIL_TEXT_H

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define RESULTS_TEXT_MAX ((size_t)1 << 30) // bytes; the process exits if a text would grow beyond

struct results_text {
    char *data; // not terminated; see results_text_string
    size_t size;
    size_t capacity;
};

void results_text_init(struct results_text *text);    // empty; takes no memory
void results_text_release(struct results_text *text); // accepts a zeroed text
void results_text_clear(struct results_text *text);   // drops the content and keeps the memory
// Makes room for `more` bytes and a final zero, so that adding them allocates nothing.
void results_text_reserve(struct results_text *text, size_t more);

void results_text_bytes(struct results_text *text, const char *bytes, size_t size);
void results_text_add(struct results_text *text, const char *string);
void results_text_char(struct results_text *text, char c);
void results_text_begin_sentence(struct results_text *text); // a space, unless it is empty
void results_text_repeat(struct results_text *text, const char *string, size_t times);
void results_text_u64(struct results_text *text, uint64_t value);
void results_text_i64(struct results_text *text, int64_t value);
void results_text_hex(struct results_text *text, const uint8_t *bytes, size_t size); // lower case
void results_text_format(struct results_text *text, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
void results_text_arguments(struct results_text *text, const char *format, va_list arguments)
    __attribute__((format(printf, 2, 0)));

// The content, terminated by a zero. Valid until the next call.
const char *results_text_string(struct results_text *text);

// Writes all of it to the file descriptor, however many write calls that takes. Returns 0 or an
// errno value.
int results_text_write(const struct results_text *text, int fd);
// The same for any bytes.
int results_write_bytes(int fd, const char *bytes, size_t size);

#endif
