// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/decode.h"

#include <stdio.h>
#include <string.h>

size_t scenario_utf8_read(const unsigned char *p, size_t size, uint32_t *out)
{
    static const uint32_t least[5] = {0, 0, 0x80, 0x800, 0x10000};
    size_t n = p[0] < 0x80             ? 1
               : (p[0] & 0xe0) == 0xc0 ? 2
               : (p[0] & 0xf0) == 0xe0 ? 3
               : (p[0] & 0xf8) == 0xf0 ? 4
                                       : 0;
    if (n == 0 || n > size) {
        return 0;
    }
    uint32_t code = n == 1 ? p[0] : p[0] & (0xffu >> (n + 1));
    for (size_t i = 1; i < n; i++) {
        if ((p[i] & 0xc0) != 0x80) {
            return 0;
        }
        code = code << 6 | (p[i] & 0x3f);
    }
    if (code < least[n] || (code >= 0xd800 && code <= 0xdfff) || code > 0x10ffff) {
        return 0;
    }
    *out = code;
    return n;
}

size_t util_utf8_size(const unsigned char *string)
{
    uint32_t code;

    // Decoding stops at the terminator, which is not a continuation byte.
    return scenario_utf8_read(string, SIZE_MAX, &code);
}

#define MARK "\xef\xbb\xbf"
#define MARK_SIZE (sizeof(MARK) - 1)

size_t util_decode(struct util_decoder *decoder, const char *bytes, size_t size, char *out)
{
    if (size == 0) {
        return 0;
    }
    if (!decoder->has_begun) {
        decoder->has_begun = true;
        decoder->has_mark = size >= MARK_SIZE && memcmp(bytes, MARK, MARK_SIZE) == 0;
        // Old programs for the Mac end lines with a carriage return alone.
        decoder->returns_end_lines =
            memchr(bytes, '\n', size) == NULL && memchr(bytes, '\r', size - 1) != NULL;
        bytes += decoder->has_mark ? MARK_SIZE : 0;
        size -= decoder->has_mark ? MARK_SIZE : 0;
    }
    memcpy(out, bytes, size);
    for (size_t i = 0; decoder->returns_end_lines && i < size; i++) {
        out[i] = out[i] == '\r' ? '\n' : out[i];
    }
    return size;
}

void util_encode(const struct util_decoder *decoder, const char *text, size_t size,
                 struct util_text *out)
{
    util_text_add(out, decoder->has_mark ? MARK : "");
    for (size_t i = 0; i < size; i++) {
        util_text_char(out, text[i] == '\n' && decoder->returns_end_lines ? '\r' : text[i]);
    }
}

const char *scenario_decode(struct scenario_memory *memory, const char *bytes, size_t size,
                            size_t *text_size)
{
    struct util_decoder decoder = {0};
    char *text = scenario_allocate(memory, size + 1);
    *text_size = util_decode(&decoder, bytes, size, text);
    return text;
}

bool scenario_strange_blank(const char *text, size_t size, uint32_t *line, uint32_t *column)
{
    bool start = true; // nothing but blanks on this line so far
    *line = *column = 1;
    for (size_t i = 0; i < size; i++) {
        char c = text[i];
        bool strange = c == '\xc2' && i + 1 < size && text[i + 1] == '\xa0';
        if (strange && (start || strchr(":-,", text[i - 1]) != NULL)) {
            return true;
        }
        start = c == '\n' || (start && c == ' ');
        *line += c == '\n' ? 1 : 0;
        *column = c == '\n' ? 1 : *column + (((unsigned char)c & 0xc0) != 0x80 ? 1 : 0);
    }
    return false;
}

// The code unit of an escape such as \ud83c at `at`; 0 if there is none.
static uint32_t escaped_unit(const char *at, const char *end)
{
    static const char digits[] = "0123456789abcdef";
    uint32_t unit = 0;
    if (end - at < 6 || at[0] != '\\' || at[1] != 'u') {
        return 0;
    }
    for (int i = 2; i < 6; i++) {
        const char *digit = strchr(digits, at[i] | 0x20);
        if (digit == NULL) {
            return 0;
        }
        unit = unit * 16 + (uint32_t)(digit - digits);
    }
    return unit;
}

const char *util_json_as_yaml(struct scenario_memory *memory, const char *text, size_t size)
{
    char first = text[strspn(text, " \t\r\n")];
    if ((first != '{' && first != '[') || strstr(text, "\\u") == NULL) {
        return text;
    }
    char *copy = scenario_allocate(memory, size + 1);
    size_t n = 0;
    for (size_t at = 0; at < size;) {
        uint32_t high = escaped_unit(text + at, text + size);
        bool is_surrogate = high >> 11 == 0xd800 >> 11;
        uint32_t low = is_surrogate ? escaped_unit(text + at + 6, text + size) : 0;
        if (high >> 10 == 0xd800 >> 10 && low >> 10 == 0xdc00 >> 10) {
            uint32_t point = 0x10000 + ((high & 0x3ff) << 10) + (low & 0x3ff);
            n += (size_t)snprintf(copy + n, size + 1 - n, "\\U%08x", (unsigned)point);
            at += 12;
        } else if (is_surrogate) {
            n += (size_t)snprintf(copy + n, size + 1 - n, "\\ufffd");
            at += 6;
        } else if (text[at] == '\\' && at + 1 < size) {
            copy[n++] = text[at++];
            copy[n++] = text[at++];
        } else {
            copy[n++] = text[at++];
            // Spaces after the string keep the positions of everything that follows.
            while (text[at - 1] == '"' && n < at) {
                copy[n++] = ' ';
            }
        }
    }
    memset(copy + n, ' ', size - n);
    return copy;
}
