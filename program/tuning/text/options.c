// SPDX-License-Identifier: GPL-3.0-or-later
//
// The options of a row that the user's own question has selected, by an objective or by --across.
// No stored advice has them.
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "config/config.h"
#include "tuning/stored/original.h"
#include "tuning/text/text.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/shown.h"

struct row_option {
    char key[HAZARD_VALUE_SIZE], value[HAZARD_VALUE_SIZE];
};

struct row_options { // starts zeroed
    struct row_option *list;
    uint32_t count, capacity;
};

bool selection_has_own_options(const struct selection *selection)
{
    const struct ranking *t = &selection->rankings[selection->shown];

    // The fixes of an earlier release can be harmful.
    return (selection->objective != NULL || selection->grid->source != NULL) &&
           !selection->grid->has_earlier_rule && t->recommended != GRID_NONE &&
           t->recommended != t->grid->current;
}

// A later value replaces an earlier one.
static void put(struct row_options *options, const char *path, const char *text)
{
    const char *key = text != NULL ? ranking_option_of(path, text) : NULL;
    uint32_t i = 0;

    if (key == NULL || strlen(key) >= HAZARD_VALUE_SIZE) {
        return;
    }
    while (i < options->count && strcmp(options->list[i].key, key) != 0) {
        i++;
    }
    UTIL_ARRAY_RESERVE(options->list, options->capacity, i + 1);
    options->count += i == options->count;
    memcpy(options->list[i].key, key, strlen(key) + 1);
    ranking_option_value(key, text, options->list[i].value);
}

// -Xrs is left to the advice too, which tries it under node drains and knows the JVM's options.
static void put_fixes(struct row_options *options, const struct grid *grid)
{
    struct hazard_overrides fixes = {0};
    const int code = original_read_fixes(grid, &fixes);

    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    for (uint32_t i = 0; i < fixes.n_sets; i++) {
        const char *equals = strchr(fixes.sets[i], '=');

        if (equals != NULL && strstr(fixes.sets[i], "java.opts") == NULL) {
            char *path = util_format("%.*s", (int)(equals - fixes.sets[i]), fixes.sets[i]);

            put(options, path, equals + 1);
            free(path);
        }
    }
    hazard_overrides_release(&fixes);
}

static struct row_options list_options(const struct selection *selection)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const struct grid *grid = t->grid;
    struct row_options options = {0};

    if (!selection_has_own_options(selection)) {
        return options;
    }
    const struct grid_point *point = &grid->points[t->recommended];

    if (grid->has_fixes) {
        put_fixes(&options, grid);
    }
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const struct grid_setting *setting = &point->settings[a];

        if (!ranking_is_set(grid, point, a)) {
            continue;
        }
        put(&options, grid->axes[a].path, setting->text);
        for (uint32_t k = 0; k < setting->n_with; k++) {
            put(&options, setting->with[k].path, setting->with[k].text);
        }
    }
    return options;
}

static void describe_option(const struct row_option *option, struct util_text *text)
{
    char line[HAZARD_TEXT_SIZE];

    (void)config_line(NULL, option->key, option->value, line, sizeof(line));
    util_shown(text, line);
}

void selection_add_own_options(const struct selection *selection, struct document *document)
{
    struct row_options options = list_options(selection);
    struct util_text code = {0};

    for (uint32_t i = 0; i < options.count; i++) {
        describe_option(&options.list[i], &code);
        util_text_char(&code, '\n');
    }
    if (options.count > 0) {
        document_format(document, DOCUMENT_LEAD, DOCUMENT_ALWAYS, "Set these options:");
    }
    document_add(document, DOCUMENT_CODE, DOCUMENT_ALWAYS, NULL, &code);
    free(options.list);
}

void selection_own_options_json(const struct selection *selection, struct util_json *json)
{
    struct row_options options = list_options(selection);

    util_json_put_array(json, "lines");
    for (uint32_t i = 0; i < options.count; i++) {
        struct util_text line = {0};

        describe_option(&options.list[i], &line);
        util_json_object(json);
        util_json_put_string(json, "key", options.list[i].key);
        util_json_put_string(json, "value", options.list[i].value);
        util_json_put_string(json, "text", util_text_string(&line));
        util_json_end_object(json);
        util_text_release(&line);
    }
    util_json_end_array(json);
    free(options.list);
}
