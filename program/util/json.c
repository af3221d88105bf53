// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/json.h"

#include <math.h>
#include <string.h>

#include "sim/assert.h"
#include "util/decode.h"

void util_json_init(struct util_json *json, struct util_text *text)
{
    memset(json, 0, sizeof(*json));
    json->text = text;
}

// The comma before a value or key, where one is due.
static void json_separate(struct util_json *json)
{
    uint32_t bit = UINT32_C(1) << json->depth;

    if (json->after_key) {
        json->after_key = false;
        return;
    }
    if ((json->started & bit) != 0) {
        util_text_char(json->text, ',');
    }
    json->started |= bit;
}

static void json_open(struct util_json *json, char bracket)
{
    SIM_ASSERT(json->depth + 1 < UTIL_JSON_DEPTH_MAX);
    json_separate(json);
    util_text_char(json->text, bracket);
    json->depth++;
    json->started &= ~(UINT32_C(1) << json->depth);
}

static void json_close(struct util_json *json, char bracket)
{
    SIM_ASSERT(json->depth > 0);
    SIM_ASSERT(!json->after_key);
    json->depth--;
    util_text_char(json->text, bracket);
}

void util_json_object(struct util_json *json)
{
    json_open(json, '{');
}

void util_json_array(struct util_json *json)
{
    json_open(json, '[');
}

void util_json_end_object(struct util_json *json)
{
    json_close(json, '}');
}

void util_json_end_array(struct util_json *json)
{
    json_close(json, ']');
}

void util_json_begin(struct util_json *json, struct util_text *text)
{
    util_json_init(json, text);
    util_json_object(json);
}

void util_json_end(struct util_json *json)
{
    util_json_end_object(json);
    util_text_char(json->text, '\n');
}

static void json_escape(struct util_text *text, unsigned char c)
{
    switch (c) {
    case '"':
        util_text_add(text, "\\\"");
        break;
    case '\\':
        util_text_add(text, "\\\\");
        break;
    case '\n':
        util_text_add(text, "\\n");
        break;
    case '\t':
        util_text_add(text, "\\t");
        break;
    case '\r':
        util_text_add(text, "\\r");
        break;
    default:
        util_text_format(text, "\\u%04x", (unsigned)c);
        break;
    }
}

// "##[NAME]" and "##vso[" are commands to CI runners wherever they stand in a log.
static bool is_runner_command(const unsigned char *s)
{
    return s[0] == '#' && s[1] == '#' &&
           (s[2] == '[' || (s[2] >= 'a' && s[2] <= 'z') || (s[2] >= 'A' && s[2] <= 'Z'));
}

void util_json_quote(struct util_text *text, const char *value)
{
    const unsigned char *s = (const unsigned char *)value;

    util_text_char(text, '"');
    while (*s != 0) {
        size_t n = 0;

        while (s[n] >= 0x20 && s[n] < 0x7f && s[n] != '"' && s[n] != '\\' &&
               !is_runner_command(s + n)) {
            n++;
        }
        util_text_bytes(text, (const char *)s, n);
        s += n;
        if (*s == 0) {
            break;
        }
        n = *s < 0x80 ? 0 : util_utf8_size(s);
        if (n > 0) {
            util_text_bytes(text, (const char *)s, n);
            s += n;
        } else if (*s < 0x80) {
            json_escape(text, *s++);
        } else {
            util_text_add(text, "\\ufffd");
            s++;
        }
    }
    util_text_char(text, '"');
}

void util_json_key(struct util_json *json, const char *key)
{
    SIM_ASSERT(!json->after_key);
    json_separate(json);
    util_json_quote(json->text, key);
    util_text_char(json->text, ':');
    json->after_key = true;
}

void util_json_string(struct util_json *json, const char *value)
{
    if (value == NULL) {
        util_json_null(json);
        return;
    }
    json_separate(json);
    util_json_quote(json->text, value);
}

void util_json_i64(struct util_json *json, int64_t value)
{
    json_separate(json);
    util_text_i64(json->text, value);
}

void util_json_u64(struct util_json *json, uint64_t value)
{
    util_json_i64(json, value > INT64_MAX ? INT64_MAX : (int64_t)value);
}

void util_json_bool(struct util_json *json, bool value)
{
    json_separate(json);
    util_text_add(json->text, value ? "true" : "false");
}

void util_json_null(struct util_json *json)
{
    json_separate(json);
    util_text_add(json->text, "null");
}

void util_json_put_hex(struct util_json *json, const char *key, const uint8_t *bytes, size_t size)
{
    util_json_key(json, key);
    json_separate(json);
    util_text_char(json->text, '"');
    util_text_hex(json->text, bytes, size);
    util_text_char(json->text, '"');
}

void util_json_put_string(struct util_json *json, const char *key, const char *value)
{
    util_json_key(json, key);
    util_json_string(json, value);
}

void util_json_put_i64(struct util_json *json, const char *key, int64_t value)
{
    util_json_key(json, key);
    util_json_i64(json, value);
}

void util_json_put_u64(struct util_json *json, const char *key, uint64_t value)
{
    util_json_key(json, key);
    util_json_u64(json, value);
}

void util_json_put_bool(struct util_json *json, const char *key, bool value)
{
    util_json_key(json, key);
    util_json_bool(json, value);
}

void util_json_put_optional(struct util_json *json, const char *key, bool is_known, int64_t value)
{
    util_json_key(json, key);
    if (is_known) {
        util_json_i64(json, value);
    } else {
        util_json_null(json);
    }
}

void util_json_put_rounded(struct util_json *json, const char *key, double value)
{
    bool fits = value > -9.2e18 && value < 9.2e18; // false for NaN

    util_json_put_optional(json, key, fits, fits ? llround(value) : 0);
}

void util_json_put_object(struct util_json *json, const char *key)
{
    util_json_key(json, key);
    util_json_object(json);
}

void util_json_put_array(struct util_json *json, const char *key)
{
    util_json_key(json, key);
    util_json_array(json);
}

void util_json_put_strings(struct util_json *json, const char *key, const char *const *strings,
                           size_t n)
{
    util_json_put_array(json, key);
    for (size_t i = 0; i < n; i++) {
        util_json_string(json, strings[i]);
    }
    util_json_end_array(json);
}

void util_yaml_scalar(struct util_text *text, const char *value)
{
    static const char safe[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./-";

    if (value[0] != '\0' && value[0] != '-' && value[strspn(value, safe)] == '\0') {
        util_text_add(text, value);
        return;
    }
    util_json_quote(text, value);
}
