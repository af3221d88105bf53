// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/json.h"

#include <math.h>
#include <string.h>

#include "sim/assert.h"
#include "util/decode.h"

void results_json_init(struct results_json *json, struct results_text *text)
{
    memset(json, 0, sizeof(*json));
    json->text = text;
}

// The comma before a value or key, where one is due.
static void json_separate(struct results_json *json)
{
    uint32_t bit = UINT32_C(1) << json->depth;

    if (json->after_key) {
        json->after_key = false;
        return;
    }
    if ((json->started & bit) != 0) {
        results_text_char(json->text, ',');
    }
    json->started |= bit;
}

static void json_open(struct results_json *json, char bracket)
{
    SIM_ASSERT(json->depth + 1 < RESULTS_JSON_DEPTH_MAX);
    json_separate(json);
    results_text_char(json->text, bracket);
    json->depth++;
    json->started &= ~(UINT32_C(1) << json->depth);
}

static void json_close(struct results_json *json, char bracket)
{
    SIM_ASSERT(json->depth > 0);
    SIM_ASSERT(!json->after_key);
    json->depth--;
    results_text_char(json->text, bracket);
}

void results_json_object(struct results_json *json)
{
    json_open(json, '{');
}

void results_json_array(struct results_json *json)
{
    json_open(json, '[');
}

void results_json_end_object(struct results_json *json)
{
    json_close(json, '}');
}

void results_json_end_array(struct results_json *json)
{
    json_close(json, ']');
}

void results_json_begin(struct results_json *json, struct results_text *text)
{
    results_json_init(json, text);
    results_json_object(json);
}

void results_json_end(struct results_json *json)
{
    results_json_end_object(json);
    results_text_char(json->text, '\n');
}

static void json_escape(struct results_text *text, unsigned char c)
{
    switch (c) {
    case '"':
        results_text_add(text, "\\\"");
        break;
    case '\\':
        results_text_add(text, "\\\\");
        break;
    case '\n':
        results_text_add(text, "\\n");
        break;
    case '\t':
        results_text_add(text, "\\t");
        break;
    case '\r':
        results_text_add(text, "\\r");
        break;
    default:
        results_text_format(text, "\\u%04x", (unsigned)c);
        break;
    }
}

// "##[NAME]" and "##vso[" are commands to CI runners wherever they stand in a log.
static bool is_runner_command(const unsigned char *s)
{
    return s[0] == '#' && s[1] == '#' &&
           (s[2] == '[' || (s[2] >= 'a' && s[2] <= 'z') || (s[2] >= 'A' && s[2] <= 'Z'));
}

void util_json_quote(struct results_text *text, const char *value)
{
    const unsigned char *s = (const unsigned char *)value;

    results_text_char(text, '"');
    while (*s != 0) {
        size_t n = 0;

        while (s[n] >= 0x20 && s[n] < 0x7f && s[n] != '"' && s[n] != '\\' &&
               !is_runner_command(s + n)) {
            n++;
        }
        results_text_bytes(text, (const char *)s, n);
        s += n;
        if (*s == 0) {
            break;
        }
        n = *s < 0x80 ? 0 : util_utf8_size(s);
        if (n > 0) {
            results_text_bytes(text, (const char *)s, n);
            s += n;
        } else if (*s < 0x80) {
            json_escape(text, *s++);
        } else {
            results_text_add(text, "\\ufffd");
            s++;
        }
    }
    results_text_char(text, '"');
}

void results_json_key(struct results_json *json, const char *key)
{
    SIM_ASSERT(!json->after_key);
    json_separate(json);
    util_json_quote(json->text, key);
    results_text_char(json->text, ':');
    json->after_key = true;
}

void results_json_string(struct results_json *json, const char *value)
{
    if (value == NULL) {
        results_json_null(json);
        return;
    }
    json_separate(json);
    util_json_quote(json->text, value);
}

void results_json_i64(struct results_json *json, int64_t value)
{
    json_separate(json);
    results_text_i64(json->text, value);
}

void results_json_u64(struct results_json *json, uint64_t value)
{
    results_json_i64(json, value > INT64_MAX ? INT64_MAX : (int64_t)value);
}

void results_json_bool(struct results_json *json, bool value)
{
    json_separate(json);
    results_text_add(json->text, value ? "true" : "false");
}

void results_json_null(struct results_json *json)
{
    json_separate(json);
    results_text_add(json->text, "null");
}

void results_json_put_hex(struct results_json *json, const char *key, const uint8_t *bytes,
                          size_t size)
{
    results_json_key(json, key);
    json_separate(json);
    results_text_char(json->text, '"');
    results_text_hex(json->text, bytes, size);
    results_text_char(json->text, '"');
}

void results_json_put_string(struct results_json *json, const char *key, const char *value)
{
    results_json_key(json, key);
    results_json_string(json, value);
}

void results_json_put_i64(struct results_json *json, const char *key, int64_t value)
{
    results_json_key(json, key);
    results_json_i64(json, value);
}

void results_json_put_u64(struct results_json *json, const char *key, uint64_t value)
{
    results_json_key(json, key);
    results_json_u64(json, value);
}

void results_json_put_bool(struct results_json *json, const char *key, bool value)
{
    results_json_key(json, key);
    results_json_bool(json, value);
}

void results_json_put_optional(struct results_json *json, const char *key, bool is_known,
                               int64_t value)
{
    results_json_key(json, key);
    if (is_known) {
        results_json_i64(json, value);
    } else {
        results_json_null(json);
    }
}

void results_json_put_rounded(struct results_json *json, const char *key, double value)
{
    bool fits = value > -9.2e18 && value < 9.2e18; // false for NaN

    results_json_put_optional(json, key, fits, fits ? llround(value) : 0);
}

void results_json_put_object(struct results_json *json, const char *key)
{
    results_json_key(json, key);
    results_json_object(json);
}

void results_json_put_array(struct results_json *json, const char *key)
{
    results_json_key(json, key);
    results_json_array(json);
}

void results_json_put_strings(struct results_json *json, const char *key,
                              const char *const *strings, size_t n)
{
    results_json_put_array(json, key);
    for (size_t i = 0; i < n; i++) {
        results_json_string(json, strings[i]);
    }
    results_json_end_array(json);
}

void util_yaml_scalar(struct results_text *text, const char *value)
{
    static const char safe[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_./-";

    if (value[0] != '\0' && value[0] != '-' && value[strspn(value, safe)] == '\0') {
        results_text_add(text, value);
        return;
    }
    util_json_quote(text, value);
}
