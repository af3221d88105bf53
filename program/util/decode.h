// SPDX-License-Identifier: GPL-3.0-or-later
//
// Bytes as people's programs save them, to UTF-8: the one place where a file's encoding is decided.
// Only what a file marks itself is decoded: a byte-order mark, or the zero bytes that UTF-16 has
// between Latin letters. A code page is never guessed: its bytes stay, and are reported.
#ifndef RECOUP_UTIL_DECODE_H
#define RECOUP_UTIL_DECODE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "util/region.h"
#include "util/text.h"

// The code point at `p` (size > 0), and its size; 0 for bytes that are no UTF-8.
size_t scenario_utf8_read(const unsigned char *p, size_t size, uint32_t *out);
// The size of the first character of a zero-terminated string; 0 if it is not UTF-8.
size_t util_utf8_size(const unsigned char *string);

enum util_encoding { UTIL_ENCODING_UNKNOWN, UTIL_UTF8, UTIL_UTF16_LITTLE, UTIL_UTF16_BIG };

struct util_decoder { // starts zeroed
    enum util_encoding encoding;
    bool has_mark; // a byte-order mark
    bool returns_end_lines;
    bool has_byte; // `byte` is the first half of a UTF-16 code unit
    unsigned char byte;
    uint32_t high_surrogate;
};

#define UTIL_DECODED_MAX(size) ((size) / 2 * 3 + 8)

// Converts the next chunk of a file into `out`, which has room for UTIL_DECODED_MAX(size) bytes,
// and returns the size of the result. The first chunk decides the encoding and the line ends.
size_t util_decode(struct util_decoder *decoder, const char *bytes, size_t size, char *out);
// The reverse: appends a whole text with the encoding, mark and line ends that `decoder` has found.
void util_encode(const struct util_decoder *decoder, const char *text, size_t size,
                 struct results_text *out);

// The text of `size` bytes as UTF-8 without a byte-order mark, zero-terminated. Half a surrogate
// pair becomes bytes that are no UTF-8, so that whoever checks the text finds it.
const char *scenario_decode(struct scenario_memory *memory, const char *bytes, size_t size,
                            size_t *text_size);

// JSON writes some characters as two \u escapes, which the YAML library rejects. Returns the text
// with YAML's escapes for them, of the same size. Other text than JSON is returned as it is.
const char *util_json_as_yaml(struct scenario_memory *memory, const char *text, size_t size);

// Blanks that YAML takes for letters, as they come along from wikis and mails: with a no-break
// space "name: x" is no key. Finds the first one where a blank would mean something (both from 1,
// in characters); false if there is none.
bool scenario_strange_blank(const char *text, size_t size, uint32_t *line, uint32_t *column);

#endif
