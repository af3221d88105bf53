// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "loader/outline.h"

#include <stdlib.h>
#include <string.h>
#include <yaml.h>

#include "util/allocate.h"
#include "util/input/input.h"
#include "util/input/limits.h"

enum key {
    KEY_VERSION,
    KEY_JOB,
    KEY_BASE,
    KEY_ABOUT,
    KEY_AXES,
    KEY_SCENARIO,
    KEY_EXPECT,
    KEY_FAULTS,
    KEY_STAGES, // below `job`
    // The following keys belong to large files of other kinds, which need not be read to the end.
    KEY_FOREIGN,
    KEY_NONE = 16
};

struct reader {
    struct scenario_outline *outline;
    struct util_input input;
    size_t bytes;
    bool has[KEY_NONE + 1];
    unsigned depth;
    bool is_map;       // the document is one
    unsigned nodes[3]; // completed at depths 1 and 2; in a map, keys are at even positions
    enum key key;      // the current top-level key
};

static enum key find_key(const char *text, size_t size)
{
    static const char *const names[] = {
        "version", "job",     "base",  "about", "axes",       "scenario", "expect",       "faults",
        "stages",  "archive", "Event", "jid",   "apiVersion", "schema",   "schemaVersion"};
    for (unsigned i = 0; i < sizeof(names) / sizeof(names[0]); i++) {
        if (strlen(names[i]) == size && memcmp(names[i], text, size) == 0) {
            return i < KEY_FOREIGN ? (enum key)i : KEY_FOREIGN;
        }
    }
    return KEY_NONE;
}

static void keep_value(struct reader *r, const char *text, size_t size)
{
    char **value = r->key == KEY_BASE       ? &r->outline->base
                   : r->key == KEY_SCENARIO ? &r->outline->scenario
                                            : NULL;
    if (value != NULL && *value == NULL) {
        *value = util_strndup(text, size);
    }
}

static int give_text(void *context, unsigned char *into, size_t size, size_t *given)
{
    struct reader *r = context;
    *given = util_input_read(&r->input, (char *)into, size);
    r->bytes += *given;
    return r->input.error == UTIL_INPUT_OK && r->bytes <= LIMIT_MIB(LIMIT_SCENARIO_MIB);
}

static void take_scalar(struct reader *r, const char *text, size_t size)
{
    bool is_key = r->is_map && r->depth <= 2 && r->nodes[r->depth] % 2 == 0;
    if (is_key && r->depth == 1) {
        r->key = find_key(text, size);
        r->has[r->key] = r->key != KEY_STAGES || r->has[KEY_STAGES];
    } else if (is_key && r->key == KEY_JOB && find_key(text, size) == KEY_STAGES) {
        r->has[KEY_STAGES] = true;
    } else if (r->is_map && r->depth == 1) {
        keep_value(r, text, size);
    }
}

static void take_event(struct reader *r, const yaml_event_t *event)
{
    yaml_event_type_t type = event->type;
    if (type == YAML_MAPPING_START_EVENT || type == YAML_SEQUENCE_START_EVENT) {
        r->is_map = r->depth == 0 ? type == YAML_MAPPING_START_EVENT : r->is_map;
        if (++r->depth <= 2) {
            r->nodes[r->depth] = 0;
        }
        return;
    }
    if (type == YAML_MAPPING_END_EVENT || type == YAML_SEQUENCE_END_EVENT) {
        r->depth--;
    } else if (type == YAML_SCALAR_EVENT && r->depth > 0) {
        take_scalar(r, (const char *)event->data.scalar.value, event->data.scalar.length);
    }
    if (r->depth == 1 || r->depth == 2) {
        r->nodes[r->depth]++;
    }
}

static bool is_foreign(const struct reader *r)
{
    return r->has[KEY_FOREIGN] && !r->has[KEY_VERSION];
}

// Returns false after a syntax error.
static bool parse(struct reader *r)
{
    yaml_parser_t parser;
    yaml_event_t event;
    bool is_done = false;
    if (yaml_parser_initialize(&parser) == 0) {
        util_out_of_memory();
    }
    yaml_parser_set_input(&parser, give_text, r);
    while (!is_done && r->depth <= LIMIT_SCENARIO_DEPTH &&
           yaml_parser_parse(&parser, &event) != 0) {
        take_event(r, &event);
        is_done = event.type == YAML_STREAM_END_EVENT || is_foreign(r);
        yaml_event_delete(&event);
    }
    if (parser.error == YAML_MEMORY_ERROR) {
        util_out_of_memory();
    }
    yaml_parser_delete(&parser);
    return is_done;
}

// Takes a key at the start of a line, and quoted keys anywhere.
static void scan_line(struct reader *r, const char *line)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz";
    for (const char *at = line; at != NULL; at = at[0] != '\0' ? strchr(at + 1, '"') : NULL) {
        size_t quote = at[0] == '"' || at[0] == '\'' ? 1 : 0;
        size_t size = strspn(at + quote, letters);
        const char *rest = at + quote + size;
        rest += quote == 1 && rest[0] == at[0] ? 1 : 0;
        r->key = rest[strspn(rest, " ")] == ':' ? find_key(at + quote, size) : KEY_NONE;
        r->has[r->key] = r->key < KEY_STAGES || r->has[r->key];
        rest += strspn(rest, " :\"'");
        keep_value(r, rest, strcspn(rest, " \"',\r"));
    }
}

// Finds the keys that follow a syntax error.
static void scan(struct reader *r, const char *path)
{
    char *line;
    size_t size;
    util_input_close(&r->input);
    r->bytes = 0;
    bool is_open = util_input_open(&r->input, path);
    while (is_open && r->bytes <= LIMIT_MIB(LIMIT_SCENARIO_MIB) &&
           util_input_line(&r->input, &line, &size)) {
        r->bytes += size + 1;
        scan_line(r, line);
    }
}

static enum scenario_file_kind classify(const struct reader *r)
{
    const bool *has = r->has;
    bool has_job = has[KEY_JOB] || has[KEY_BASE];
    if (is_foreign(r)) {
        return SCENARIO_FILE_OTHER;
    }
    if (has[KEY_VERSION] && has[KEY_AXES] && !has_job) {
        return SCENARIO_FILE_SWEEP;
    }
    // Any two of these three suffice, so that one mistyped key does not hide a scenario.
    int signs = has[KEY_VERSION] + has_job + (has[KEY_EXPECT] || has[KEY_FAULTS]);
    return signs >= 2 || has[KEY_STAGES] ? SCENARIO_FILE_SCENARIO : SCENARIO_FILE_OTHER;
}

void scenario_outline_read(struct scenario_outline *outline, const char *path)
{
    struct reader r = {.outline = outline, .key = KEY_NONE};
    *outline = (struct scenario_outline){.is_readable = util_input_open(&r.input, path)};
    if (outline->is_readable && !parse(&r)) {
        scan(&r, path);
    }
    outline->is_readable = outline->is_readable && (r.input.error == UTIL_INPUT_OK ||
                                                    r.input.error == UTIL_INPUT_TOO_LARGE);
    outline->kind = classify(&r);
    outline->has_about = r.has[KEY_ABOUT];
    util_input_close(&r.input);
}

void scenario_outline_release(struct scenario_outline *outline)
{
    free(outline->base);
    free(outline->scenario);
    *outline = (struct scenario_outline){0};
}
