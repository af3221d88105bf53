// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/unsimulated.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "loader/flink_keys.h"
#include "loader/options.h"
#include "loader/redact.h"
#include "util/array.h"
#include "util/input/input.h"
#include "util/names.h"
#include "util/shown.h"

#define CHANGES_SHOWN 10u

// --- what is recorded ----------------------------------------------------------------------------

static bool is_simulated(const char *key)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);

    return row != NULL
               ? (row->option.flags & (SCENARIO_NOT_MODELLED | SCENARIO_NO_EFFECT)) == 0
               : util_starts_with(key, "recoup.") || strcmp(key, SCENARIO_REPLICAS_KEY) == 0;
}

static bool is_listed(const char *key)
{
    return !is_simulated(key) && !database_option_is_omitted(key);
}

static bool is_quantity(const char *value)
{
    return strlen(value) < DATABASE_OPTION_VALUE_SIZE && scenario_is_quantity(value);
}

static const struct check_option *find(const struct check_arguments *options, const char *key)
{
    for (uint32_t i = 0; i < options->count; i++) {
        if (strcmp(options->list[i].key, key) == 0) {
            return &options->list[i];
        }
    }
    return NULL;
}

static void add(struct check_arguments *options, const struct check_option *option)
{
    if (find(options, option->key) != NULL) {
        return;
    }
    UTIL_ARRAY_RESERVE(options->list, options->capacity, options->count + 1);
    options->list[options->count++] = *option;
}

static void add_option(struct check_arguments *options, const struct config *config,
                       const char *key)
{
    struct check_option option = {0};

    // What follows an unusual character may be a misplaced value.
    for (size_t i = 0; i + 1 < sizeof(option.key) && key[i] != '\0' &&
                       (isalnum((unsigned char)key[i]) || strchr("._-", key[i]) != NULL);
         i++) {
        option.key[i] = key[i];
    }
    database_option_value(config, key, option.value);
    bool is_empty = option.key[0] == '\0' || option.value[0] == '\0';
    if (!is_empty && is_listed(option.key)) {
        add(options, &option);
    }
}

// --- the list in a baseline ----------------------------------------------------------------------

// Returns whether the line is valid.
static bool read_recorded(const char *line, struct check_option *option)
{
    const char *equals = strstr(line, CHECK_OPTION_EQUALS);

    if (equals == NULL) {
        return false;
    }
    (void)snprintf(option->key, sizeof(option->key), "%.*s", (int)(equals - line), line);
    (void)snprintf(option->value, sizeof(option->value), "%s",
                   equals + strlen(CHECK_OPTION_EQUALS));
    return true;
}

static void add_recorded(struct check_arguments *options, const char *line)
{
    struct check_option option;

    // A later release may simulate the option.
    if (options->count <= LIMIT_CONFIG_SETTINGS && read_recorded(line, &option) &&
        is_listed(option.key)) {
        add(options, &option);
    }
}

bool check_was_unsimulated(const struct scenario *scenario,
                           const struct scenario_baseline *baseline, const char *key)
{
    for (uint32_t i = 0; scenario->flink != NULL && i < baseline->unsimulated.count; i++) {
        struct check_option old;
        char value[DATABASE_OPTION_VALUE_SIZE];

        if (read_recorded(baseline->unsimulated.items[i], &old) && strcmp(old.key, key) == 0) {
            database_option_value(scenario->flink, key, value);
            return strcmp(old.value, value) == 0;
        }
    }
    return false;
}

// --- changes -------------------------------------------------------------------------------------

struct change {
    const char *key;
    const char *kind;           // "added", "removed" or "changed"
    const char *before, *after; // NULL: not set, or the value is not recorded
};

static const char *shown_value(const struct check_option *option)
{
    return option != NULL && is_quantity(option->value) ? option->value : NULL;
}

// Gets the next change. `cursor` starts at 0. Returns false at the end.
static bool next_change(const struct check_unsimulated *options, uint32_t *cursor,
                        struct change *change)
{
    while (options->is_recorded && *cursor < options->before.count + options->after.count) {
        uint32_t i = (*cursor)++;
        bool is_old = i < options->before.count;
        const char *key = is_old ? options->before.list[i].key
                                 : options->after.list[i - options->before.count].key;
        const struct check_option *before = find(&options->before, key);
        const struct check_option *after = find(&options->after, key);

        if (before == NULL ||
            (is_old && (after == NULL || strcmp(before->value, after->value) != 0))) {
            const char *kind = before == NULL ? "added" : after == NULL ? "removed" : "changed";

            *change = (struct change){key, kind, shown_value(before), shown_value(after)};
            return true;
        }
    }
    return false;
}

static bool affects_recovery(const char *key)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);

    return row != NULL && (row->option.flags & SCENARIO_NOT_MODELLED) != 0;
}

// The runs are always those of a batch job, and Flink's default is streaming.
static bool leaves_batch_mode(const struct config *config, const char *key)
{
    if (strcmp(key, "execution.runtime-mode") != 0) {
        return false;
    }
    const struct config_setting *mode =
        config != NULL ? config_find(config, CONFIG_ALL, key) : NULL;

    return mode == NULL || scenario_choice_index("batch", mode->value, true) != 0;
}

// Whether the scenario gives an option that affects recovery another value than Flink's default.
static bool is_not_modelled(const struct scenario *scenario, const char *key)
{
    const struct scenario_baseline_list keys = {scenario->not_modelled, scenario->n_not_modelled};

    return scenario_baseline_lists(&keys, key);
}

void check_unsimulated_compare(struct check_unsimulated *options, const struct scenario *scenario,
                               const struct scenario_baseline *baseline)
{
    const struct config *config = scenario->flink;
    struct change change;

    *options = (struct check_unsimulated){0};
    options->is_recorded = baseline != NULL && baseline->lists_unsimulated;
    for (uint32_t i = 0; options->is_recorded && i < baseline->unsimulated.count; i++) {
        add_recorded(&options->before, baseline->unsimulated.items[i]);
    }
    for (uint32_t i = 0; config != NULL && i < config->n_settings; i++) {
        if (is_listed(config->settings[i].key)) {
            add_option(&options->after, config, config->settings[i].key);
        }
    }
    for (uint32_t cursor = 0; next_change(options, &cursor, &change);) {
        options->n_changes++;
        options->may_affect_recovery |= leaves_batch_mode(config, change.key);
        options->may_affect_recovery |=
            affects_recovery(change.key) &&
            (find(&options->before, change.key) != NULL || is_not_modelled(scenario, change.key));
    }
    options->may_affect_recovery |= !options->is_recorded && scenario->n_not_modelled > 0;
}

void check_unsimulated_release(struct check_unsimulated *options)
{
    free(options->before.list);
    free(options->after.list);
    *options = (struct check_unsimulated){0};
}

void check_unsimulated_text(const struct check_unsimulated *options, const char *head,
                            struct util_text *text)
{
    struct change change;

    for (uint32_t cursor = 0, n = 0; n < CHANGES_SHOWN && next_change(options, &cursor, &change);
         n++) {
        util_text_format(text, "%s%s, but not simulated: ", head, change.kind);
        util_shown(text, change.key);
        if (change.after != NULL) {
            util_text_format(text, ": %s", change.after);
        }
        if (change.before != NULL) {
            util_text_format(text, " (was %s)", change.before);
        }
        util_text_char(text, '\n');
    }
    if (options->n_changes > CHANGES_SHOWN) {
        util_text_format(text, "%sand %" PRIu32 " more; check --format json lists all changes\n",
                         head, options->n_changes - CHANGES_SHOWN);
    }
}

void check_unsimulated_json(const struct check_unsimulated *options, struct util_json *json)
{
    struct change change;

    if (!options->is_recorded) {
        util_json_null(json);
        return;
    }
    util_json_array(json);
    for (uint32_t cursor = 0; next_change(options, &cursor, &change);) {
        util_json_object(json);
        util_json_put_string(json, "key", change.key);
        util_json_put_string(json, "change", change.kind);
        util_json_put_string(json, "before", change.before);
        util_json_put_string(json, "after", change.after);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}
