// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/decode.h"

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

static size_t utf8_write(uint32_t code, char out[4])
{
    if (code < 0x80) {
        out[0] = (char)code;
        return 1;
    }
    size_t n = code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
    static const uint32_t marks[5] = {0, 0, 0xc0, 0xe0, 0xf0};
    for (size_t i = n - 1; i > 0; i--) {
        out[i] = (char)(0x80 | (code & 0x3f));
        code >>= 6;
    }
    out[0] = (char)(marks[n] | code);
    return n;
}

enum encoding { UTF8, UTF16_LITTLE, UTF16_BIG };

// What the first bytes say; *skip receives the size of a byte-order mark.
static enum encoding encoding_of(const unsigned char *p, size_t size, size_t *skip)
{
    *skip = size >= 2 && ((p[0] == 0xff && p[1] == 0xfe) || (p[0] == 0xfe && p[1] == 0xff)) ? 2 : 0;
    if (*skip != 0) {
        return p[0] == 0xff ? UTF16_LITTLE : UTF16_BIG;
    }
    *skip = size >= 3 && memcmp(p, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
    bool even = *skip == 0 && size >= 4 && size % 2 == 0;
    if (even && p[0] != 0 && p[1] == 0 && p[2] != 0 && p[3] == 0) {
        return UTF16_LITTLE;
    }
    return even && p[0] == 0 && p[1] != 0 && p[2] == 0 && p[3] != 0 ? UTF16_BIG : UTF8;
}

static uint32_t unit_at(const unsigned char *p, enum encoding encoding)
{
    return encoding == UTF16_LITTLE ? (uint32_t)(p[0] | p[1] << 8) : (uint32_t)(p[0] << 8 | p[1]);
}

// Old programs for the Mac end lines with a carriage return alone. Where a text has no other line
// end, that is what they are.
static const char *with_line_feeds(char *text, size_t size)
{
    if (memchr(text, '\n', size) != NULL) {
        return text;
    }
    for (char *p = memchr(text, '\r', size); p != NULL;
         p = memchr(p, '\r', size - (size_t)(p - text))) {
        *p = '\n';
    }
    return text;
}

const char *scenario_decode(struct scenario_memory *memory, const char *bytes, size_t size,
                            size_t *text_size)
{
    const unsigned char *p = (const unsigned char *)bytes;
    size_t skip = 0;
    enum encoding encoding = encoding_of(p, size, &skip);
    if (encoding == UTF8) {
        *text_size = size - skip;
        return with_line_feeds(scenario_copy(memory, size > skip ? bytes + skip : "", size - skip),
                               size - skip);
    }
    // A unit of two bytes takes at most three in UTF-8.
    char *text = scenario_allocate(memory, size / 2 * 3 + 4);
    size_t at = 0;
    for (size_t i = skip; i + 1 < size; i += 2) {
        uint32_t code = unit_at(p + i, encoding);
        uint32_t low = i + 3 < size ? unit_at(p + i + 2, encoding) : 0;
        if (code >= 0xd800 && code < 0xdc00 && low >= 0xdc00 && low < 0xe000) {
            code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
            i += 2;
        }
        at += utf8_write(code, text + at);
    }
    *text_size = at;
    return with_line_feeds(text, at);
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
