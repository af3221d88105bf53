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

// Returns the size of the byte-order mark.
static size_t detect_encoding(struct util_decoder *decoder, const unsigned char *p, size_t size)
{
    decoder->encoding = UTIL_UTF8;
    if (size >= 2 && ((p[0] == 0xff && p[1] == 0xfe) || (p[0] == 0xfe && p[1] == 0xff))) {
        decoder->encoding = p[0] == 0xff ? UTIL_UTF16_LITTLE : UTIL_UTF16_BIG;
        return 2;
    }
    if (size >= 3 && memcmp(p, "\xef\xbb\xbf", 3) == 0) {
        return 3;
    }
    bool even = size >= 4 && size % 2 == 0;
    if (even && p[0] != 0 && p[1] == 0 && p[2] != 0 && p[3] == 0) {
        decoder->encoding = UTIL_UTF16_LITTLE;
    } else if (even && p[0] == 0 && p[1] != 0 && p[2] == 0 && p[3] != 0) {
        decoder->encoding = UTIL_UTF16_BIG;
    }
    return 0;
}

static size_t decode_utf16(struct util_decoder *d, const unsigned char *p, size_t size, char *out)
{
    size_t at = 0;
    for (size_t i = 0; i < size; i++) {
        d->has_byte = !d->has_byte;
        if (d->has_byte) {
            d->byte = p[i];
            continue;
        }
        uint32_t code = d->encoding == UTIL_UTF16_LITTLE ? (uint32_t)(d->byte | p[i] << 8)
                                                         : (uint32_t)(d->byte << 8 | p[i]);
        if (d->high_surrogate != 0 && code >= 0xdc00 && code < 0xe000) {
            code = 0x10000 + ((d->high_surrogate - 0xd800) << 10) + (code - 0xdc00);
        } else if (d->high_surrogate != 0) {
            at += utf8_write(d->high_surrogate, out + at);
        }
        d->high_surrogate = code >= 0xd800 && code < 0xdc00 ? code : 0;
        at += d->high_surrogate == 0 ? utf8_write(code, out + at) : 0;
    }
    return at;
}

size_t util_decode(struct util_decoder *decoder, const char *bytes, size_t size, char *out)
{
    const unsigned char *p = (const unsigned char *)bytes;
    bool is_first = decoder->encoding == UTIL_ENCODING_UNKNOWN;
    if (size == 0) {
        return 0;
    }
    size_t skip = is_first ? detect_encoding(decoder, p, size) : 0;
    size -= skip;
    decoder->has_mark = decoder->has_mark || skip > 0;
    if (decoder->encoding == UTIL_UTF8) {
        memcpy(out, p + skip, size);
    } else {
        size = decode_utf16(decoder, p + skip, size, out);
    }
    // Old programs for the Mac end lines with a carriage return alone.
    if (is_first) {
        decoder->returns_end_lines = memchr(out, '\n', size) == NULL && size > 0 &&
                                     memchr(out, '\r', size - 1) != NULL;
    }
    for (size_t i = 0; decoder->returns_end_lines && i < size; i++) {
        out[i] = out[i] == '\r' ? '\n' : out[i];
    }
    return size;
}

static void encode_unit(const struct util_decoder *decoder, uint32_t unit, struct results_text *out)
{
    bool is_little = decoder->encoding == UTIL_UTF16_LITTLE;
    results_text_char(out, (char)(is_little ? unit & 0xff : unit >> 8));
    results_text_char(out, (char)(is_little ? unit >> 8 : unit & 0xff));
}

void util_encode(const struct util_decoder *decoder, const char *text, size_t size,
                 struct results_text *out)
{
    bool is_utf8 = decoder->encoding == UTIL_UTF8;
    if (decoder->has_mark && is_utf8) {
        results_text_add(out, "\xef\xbb\xbf");
    } else if (decoder->has_mark) {
        encode_unit(decoder, 0xfeff, out);
    }
    for (size_t at = 0; at < size;) {
        const unsigned char *p = (const unsigned char *)text + at;
        uint32_t code = *p;
        size_t n = is_utf8 ? 1 : scenario_utf8_read(p, size - at, &code);
        at += n > 0 ? n : 1;
        code = code == '\n' && decoder->returns_end_lines ? '\r' : code;
        if (is_utf8) {
            results_text_char(out, (char)code);
        } else if (code < 0x10000) {
            encode_unit(decoder, code, out);
        } else {
            encode_unit(decoder, 0xd800 + ((code - 0x10000) >> 10), out);
            encode_unit(decoder, 0xdc00 + (code & 0x3ff), out);
        }
    }
}

const char *scenario_decode(struct scenario_memory *memory, const char *bytes, size_t size,
                            size_t *text_size)
{
    struct util_decoder decoder = {0};
    char *text = scenario_allocate(memory, UTIL_DECODED_MAX(size) + 1);
    *text_size = util_decode(&decoder, bytes, size, text);
    if (decoder.high_surrogate != 0) {
        *text_size += utf8_write(decoder.high_surrogate, text + *text_size);
    }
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
