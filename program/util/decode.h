// SPDX-License-Identifier: GPL-3.0-or-later
//
// UTF-8 as people's programs save it: with or without a byte-order mark, and with any line ends.
// No encoding is guessed. Bytes that are not UTF-8 stay, and are reported.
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

struct util_decoder { // starts zeroed
    bool has_begun;
    bool has_mark; // a byte-order mark
    bool returns_end_lines;
};

// Copies the next chunk of a file into `out`, without its mark and with line feeds, and returns the
// size of the result, which is at most `size`. The first chunk decides the line ends.
size_t util_decode(struct util_decoder *decoder, const char *bytes, size_t size, char *out);
// The reverse: appends a whole text with the mark and line ends that `decoder` has found.
void util_encode(const struct util_decoder *decoder, const char *text, size_t size,
                 struct util_text *out);

// A zero-terminated copy of a whole text, as util_decode makes it.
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
