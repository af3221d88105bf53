// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes JSON in the order in which it is called, on one line. Integers only: a number that does
// not fit int64 is no number here. Strings are escaped; bytes that are not UTF-8 become U+FFFD.
#ifndef RECOUP_UTIL_JSON_H
#define RECOUP_UTIL_JSON_H

#include "util/text.h"

#define UTIL_JSON_DEPTH_MAX 32u

struct util_json {
    struct util_text *text; // borrowed
    uint32_t depth;
    uint32_t started; // bit d: a value stands already in the container at depth d
    bool after_key;   // a key waits for its value
};

void util_json_init(struct util_json *json, struct util_text *text);
// Initializes the writer and opens the object of a whole document.
void util_json_begin(struct util_json *json, struct util_text *text);
// Closes that object and ends the line.
void util_json_end(struct util_json *json);

void util_json_object(struct util_json *json); // {
void util_json_array(struct util_json *json);  // [
void util_json_end_object(struct util_json *json);
void util_json_end_array(struct util_json *json);
void util_json_key(struct util_json *json, const char *key);

void util_json_string(struct util_json *json, const char *value); // NULL: null
void util_json_i64(struct util_json *json, int64_t value);
void util_json_u64(struct util_json *json, uint64_t value); // clamped to INT64_MAX
void util_json_bool(struct util_json *json, bool value);
void util_json_null(struct util_json *json);

// A key with its value.
void util_json_put_string(struct util_json *json, const char *key, const char *value);
void util_json_put_i64(struct util_json *json, const char *key, int64_t value);
void util_json_put_u64(struct util_json *json, const char *key, uint64_t value);
void util_json_put_bool(struct util_json *json, const char *key, bool value);
void util_json_put_hex(struct util_json *json, const char *key, const uint8_t *bytes, size_t size);
// The value, or null unless `is_known`.
void util_json_put_optional(struct util_json *json, const char *key, bool is_known, int64_t value);
// The nearest integer, or null if the value is not finite or does not fit.
void util_json_put_rounded(struct util_json *json, const char *key, double value);
// An array of `n` strings.
void util_json_put_strings(struct util_json *json, const char *key, const char *const *strings,
                           size_t n);
// A key with an object or array, which the caller fills and ends.
void util_json_put_object(struct util_json *json, const char *key);
void util_json_put_array(struct util_json *json, const char *key);

// Appends a text as a JSON string, outside a document.
void util_json_quote(struct util_text *text, const char *value);
// Appends a text as a YAML scalar: as it is if that is safe, and otherwise as a JSON string.
void util_yaml_scalar(struct util_text *text, const char *value);

#endif
