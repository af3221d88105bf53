// SPDX-License-Identifier: GPL-3.0-or-later
//
// Parses JSON from users' files within limits on nesting and memory. Messages never quote the text,
// which may contain SQL and secrets.
#ifndef RECOUP_IMPORT_DOCUMENT_H
#define RECOUP_IMPORT_DOCUMENT_H

#include <jansson.h>

#include "util/input/input.h"
#include "util/input/limits.h"

// Zero it before use. Documents that are parsed with the same one share the limit on memory.
struct import_json {
    const char *problem;   // NULL without an error
    uint64_t line, column; // of the problem; 0: unknown

    uint64_t text_bytes, memory_bytes;
    uint32_t depth;
    bool in_string, is_escaped;
};

// Parses the rest of the input. Returns NULL after an error.
json_t *import_json_read(struct import_json *json, struct util_input *input);
// Parses a text with Jansson's `flags`. Returns NULL after an error.
json_t *import_json_parse(struct import_json *json, const char *text, size_t size, size_t flags);

#endif
