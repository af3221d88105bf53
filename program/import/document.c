// SPDX-License-Identifier: GPL-3.0-or-later
#include "import/document.h"

#include "util/input/limits.h"

// What Jansson allocates, including the overhead of malloc.
#define OBJECT_BYTES 192u
#define ARRAY_BYTES 96u
#define MEMBER_BYTES 64u
#define VALUE_BYTES 48u
#define QUOTE_BYTES 12u

struct source {
    struct import_json *json;
    struct util_input *input;
};

static void count_byte(struct import_json *json, char c)
{
    if (json->in_string) {
        json->in_string = json->is_escaped || c != '"';
        json->is_escaped = !json->is_escaped && c == '\\';
        json->memory_bytes += json->in_string ? 1 : QUOTE_BYTES;
    } else if (c == '"') {
        json->in_string = true;
    } else if (c == ',' || c == ':') {
        json->memory_bytes += c == ',' ? VALUE_BYTES : MEMBER_BYTES;
    } else if (c == '{' || c == '[') {
        json->memory_bytes += c == '{' ? OBJECT_BYTES : ARRAY_BYTES;
        if (++json->depth > LIMIT_JSON_DEPTH) {
            json->problem = "the JSON is nested deeper than the limit of " LIMIT_TEXT(
                LIMIT_JSON_DEPTH) " levels";
        }
    } else if ((c == '}' || c == ']') && json->depth > 0) {
        json->depth--;
    }
}

// Whether the document is still within the limits after these bytes.
static bool admit(struct import_json *json, const char *text, size_t size)
{
    for (size_t i = 0; i < size && json->problem == NULL; i++) {
        count_byte(json, text[i]);
    }
    json->text_bytes += size;
    if (json->memory_bytes >> 20 >= LIMIT_JSON_MIB) {
        json->problem =
            "the JSON needs more than the limit of " LIMIT_TEXT(LIMIT_JSON_MIB) " MiB of memory";
    } else if (json->memory_bytes >
               LIMIT_MIB(LIMIT_JSON_FREE_MIB) + LIMIT_JSON_RATIO * json->text_bytes) {
        json->problem = "the JSON has too many values; the memory limit is " LIMIT_TEXT(
            LIMIT_JSON_FREE_MIB) " MiB plus " LIMIT_TEXT(LIMIT_JSON_RATIO) " times its size";
    }
    return json->problem == NULL;
}

static void explain(struct import_json *json, const json_error_t *error)
{
    enum json_error_code code = json_error_code(error);
    json->line = error->line > 0 ? (uint64_t)error->line : 0;
    json->column = error->column > 0 ? (uint64_t)error->column : 1;
    json->problem = code == json_error_premature_end_of_input ? "invalid JSON: the text ends early"
                    : code == json_error_end_of_input_expected
                        ? "invalid JSON: text follows the document"
                    : code == json_error_invalid_utf8     ? "invalid JSON: the text is not UTF-8"
                    : code == json_error_numeric_overflow ? "invalid JSON: a number is too large"
                                                          : "invalid JSON: syntax error";
}

static size_t give(void *into, size_t capacity, void *context)
{
    struct source *source = context;
    size_t size = util_input_read(source->input, into, capacity);

    return admit(source->json, into, size) ? size : 0;
}

json_t *import_json_read(struct import_json *json, struct util_input *input)
{
    struct source source = {json, input};
    json_error_t error;

    json_t *document = json_load_callback(give, &source, JSON_ALLOW_NUL, &error);
    if (input->problem != NULL) {
        json->problem = input->problem;
    } else if (document == NULL && json->problem == NULL) {
        explain(json, &error);
    }
    if (json->problem != NULL) {
        json_decref(document);
        return NULL;
    }
    return document;
}

json_t *import_json_parse(struct import_json *json, const char *text, size_t size, size_t flags)
{
    json_error_t error;

    if (!admit(json, text, size)) {
        return NULL;
    }
    json_t *document = json_loadb(text, size, flags | JSON_ALLOW_NUL, &error);
    if (document == NULL) {
        explain(json, &error);
    }
    return document;
}
