// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/check/settings.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "commands/check/unsimulated.h"
#include "database/identity.h"
#include "loader/flink_keys.h"
#include "loader/options.h"
#include "loader/vocabulary.h"
#include "util/allocate.h"
#include "util/names.h"
#include "util/shown.h"

#define CONFIG_PREFIX "config."
#define DIGEST_PREFIX "digest "
#define CHANGES_SHOWN 10u

static bool is_set(const struct scenario_value *value)
{
    return value->origin != SCENARIO_DEFAULT && value->origin != SCENARIO_PRESET;
}

static void put_digest(char out[CHECK_SETTING_SIZE], const char *text)
{
    char key[DATABASE_KEY_SIZE];

    database_key(&text, 1, key);
    (void)snprintf(out, CHECK_SETTING_SIZE, DIGEST_PREFIX "%.16s", key);
}

static void put_value(char out[CHECK_SETTING_SIZE], const char *value)
{
    // Any later part of a URL may hold a token, and only the scheme affects a simulation.
    const char *scheme_end = strstr(value, ":/");
    size_t size = scheme_end != NULL ? (size_t)(scheme_end - value) : strlen(value);
    bool is_plain = size + sizeof("://...") <= CHECK_SETTING_SIZE;

    for (size_t i = 0; is_plain && i < size; i++) {
        is_plain = value[i] >= ' ' && value[i] <= '~';
    }
    if (is_plain) {
        (void)snprintf(out, CHECK_SETTING_SIZE, "%.*s%s", (int)size, value,
                       scheme_end != NULL ? "://..." : "");
    } else {
        put_digest(out, value);
    }
}

static const struct check_setting *find_setting(const struct check_settings *settings,
                                                const char *path)
{
    for (uint32_t i = 0; i < settings->count; i++) {
        if (strcmp(settings->list[i].path, path) == 0) {
            return &settings->list[i];
        }
    }
    return NULL;
}

// A manifest can decide these through its image, replicas or pod. They are always recorded, so that
// a baseline that lacks one is known to be older.
static bool is_implied(const char *path)
{
    return strcmp(path, "profile") == 0 || strcmp(path, "master.standby") == 0 ||
           strcmp(path, "master.pid-1") == 0 || strcmp(path, "master.restart") == 0 ||
           strcmp(path, "master.replace") == 0;
}

static void add_value(struct check_settings *settings, const struct scenario_value *value)
{
    if ((is_set(value) || is_implied(value->path)) && !scenario_path_is_secret(value->path) &&
        find_setting(settings, value->path) == NULL) {
        settings->list[settings->count].path = value->path;
        settings->list[settings->count].source = value;
        put_value(settings->list[settings->count++].value, value->value);
    }
}

// Whether a value describes the simulated cluster and does not merely follow from a Flink option.
static bool is_environment(const struct scenario_value *value)
{
    static const char *const others[] = {CONFIG_PREFIX, "job.", "faults.",
                                         "expect.",     "name", "version",
                                         "about",       "seed", "history-sampling"};

    for (size_t i = 0; i < sizeof(others) / sizeof(others[0]); i++) {
        if (util_starts_with(value->path, others[i])) {
            return false;
        }
    }
    return value->origin != SCENARIO_CONFIG || is_implied(value->path);
}

static void add_section(struct check_settings *settings, const char *section)
{
    struct check_setting *setting = &settings->list[settings->count++];
    struct util_text text = {0};

    for (uint32_t i = 0; i < settings->scenario->n_values; i++) {
        const struct scenario_value *value = &settings->scenario->values[i];

        if (is_set(value) && util_starts_with(value->path, section)) {
            util_text_format(&text, "%s = %s\n", value->path, value->value);
        }
    }
    setting->path = section;
    put_digest(setting->value, util_text_string(&text));
    util_text_release(&text);
}

void check_settings_collect(struct check_settings *settings, const struct scenario *scenario)
{
    *settings = (struct check_settings){
        .scenario = scenario,
        .list = util_calloc((size_t)scenario->n_values + 2, sizeof(*settings->list))};
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        if (util_starts_with(scenario->values[i].path, CONFIG_PREFIX)) {
            add_value(settings, &scenario->values[i]);
        }
    }
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        if (is_environment(&scenario->values[i])) {
            add_value(settings, &scenario->values[i]);
        }
    }
    add_section(settings, "job");
    add_section(settings, "faults");
}

void check_settings_release(struct check_settings *settings)
{
    free(settings->list);
    *settings = (struct check_settings){0};
}

// --- differences ---------------------------------------------------------------------------------

struct change {
    const char *path;
    const char *key;                      // a Flink option has no prefix
    const char *before;                   // NULL: it was added
    const char *after;                    // NULL: it was removed
    char fallback[CHECK_SETTING_SIZE];    // the default that replaces a removed value, or ""
    const char *reason;                   // the part of a manifest that implies it, or NULL
};

static const char *key_of(const char *path)
{
    return util_starts_with(path, CONFIG_PREFIX) ? path + strlen(CONFIG_PREFIX) : path;
}

static bool is_removed(const struct check_settings *settings,
                       const struct scenario_baseline_setting *old, struct change *change)
{
    if (find_setting(settings, old->path) != NULL) {
        return false;
    }
    *change = (struct change){.path = old->path, .key = key_of(old->path), .before = old->value};
    for (uint32_t i = 0; i < settings->scenario->n_values; i++) {
        if (strcmp(settings->scenario->values[i].path, old->path) == 0) {
            put_value(change->fallback, settings->scenario->values[i].value);
        }
    }
    return strcmp(change->fallback, old->value) != 0;
}

static bool is_added_or_changed(const struct scenario_baseline *baseline,
                                const struct check_setting *setting, struct change *change)
{
    *change = (struct change){
        .path = setting->path, .key = key_of(setting->path), .after = setting->value};
    for (uint32_t i = 0; i < baseline->n_settings; i++) {
        if (strcmp(baseline->settings[i].path, setting->path) == 0) {
            change->before = baseline->settings[i].value;
        }
    }
    if (is_implied(setting->path)) {
        bool is_from_file = setting->source->origin == SCENARIO_CONFIG;

        change->reason = is_from_file ? setting->source->origin_detail : NULL;
        if (change->before == NULL) {
            return is_set(setting->source) && !is_from_file;
        }
    }
    return change->before == NULL || strcmp(change->before, change->after) != 0;
}

// Gets the next difference, removals first. `cursor` starts at 0. Returns false at the end.
static bool next_change(const struct check_settings *settings,
                        const struct scenario_baseline *baseline, uint32_t *cursor,
                        struct change *change)
{
    while (*cursor < baseline->n_settings + settings->count) {
        uint32_t i = (*cursor)++;

        if (i < baseline->n_settings
                ? is_removed(settings, &baseline->settings[i], change)
                : is_added_or_changed(baseline, &settings->list[i - baseline->n_settings],
                                      change)) {
            return true;
        }
    }
    return false;
}

static const char *name_change(const struct check_settings *settings,
                               const struct scenario_baseline *baseline,
                               const struct change *change)
{
    if (change->after == NULL) {
        return "removed";
    }
    if (change->before != NULL) {
        return "changed";
    }
    return check_was_unsimulated(settings->scenario, baseline, change->key) ? "now simulated"
                                                                            : "added";
}

static void put_change(const char *kind, const struct change *change, struct util_text *text)
{
    util_text_format(text, "%s: ", kind);
    // Of the JVM's options, only this flag is simulated and recorded.
    if (scenario_choice_index(SCENARIO_JVM_KEYS, change->key, false) >= 0) {
        util_text_add(text, change->after == NULL ? "-Xrs from " : "-Xrs to ");
        util_shown(text, change->key);
        util_text_char(text, '\n');
        return;
    }
    util_shown(text, change->key);
    if (change->after != NULL && !util_starts_with(change->after, DIGEST_PREFIX)) {
        util_text_add(text, ": ");
        util_shown(text, change->after);
    }
    if (change->before != NULL && !util_starts_with(change->before, DIGEST_PREFIX)) {
        util_text_add(text, " (was ");
        util_shown(text, change->before);
        util_text_add(text, change->fallback[0] != '\0' ? ", default " : "");
        util_shown(text, change->fallback);
        util_text_char(text, ')');
    }
    if (change->reason != NULL) {
        util_text_add(text, ", from ");
        util_shown(text, change->reason);
    }
    util_text_char(text, '\n');
}

void check_settings_text(const struct check_settings *settings,
                         const struct scenario_baseline *baseline, struct util_text *text)
{
    struct change change;
    uint32_t count = 0;

    for (uint32_t cursor = 0; next_change(settings, baseline, &cursor, &change);) {
        if (count++ < CHANGES_SHOWN) {
            put_change(name_change(settings, baseline, &change), &change, text);
        }
    }
    if (count > CHANGES_SHOWN) {
        util_text_format(text, "and %" PRIu32 " more; check --format json lists all changes\n",
                         count - CHANGES_SHOWN);
    }
}

void check_settings_json(const struct check_settings *settings,
                         const struct scenario_baseline *baseline, struct util_json *json)
{
    struct change change;

    util_json_array(json);
    for (uint32_t cursor = 0; next_change(settings, baseline, &cursor, &change);) {
        util_json_object(json);
        util_json_put_string(json, "key", change.key);
        util_json_put_string(json, "before", change.before);
        util_json_put_string(json, "after", change.after);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

// Returns the recorded value, or the default of an added Flink option; NULL if neither is known.
static const char *old_value(const struct change *change)
{
    const struct config *defaults = hazard_context_of_config(NULL).config;

    if (change->before != NULL) {
        return util_starts_with(change->before, DIGEST_PREFIX) ? NULL : change->before;
    }
    return scenario_flink_keys_find(change->key) != NULL
               ? scenario_flink_value(defaults, CONFIG_ALL, change->key).text
               : NULL;
}

bool check_settings_undo(const struct check_settings *settings,
                         const struct scenario_baseline *baseline, struct check_undo *undo)
{
    struct change change;

    *undo = (struct check_undo){
        .sets = util_calloc((size_t)baseline->n_settings + settings->count, sizeof(*undo->sets))};
    for (uint32_t cursor = 0; next_change(settings, baseline, &cursor, &change);) {
        const char *before = old_value(&change);

        if (before == NULL) {
            return false;
        }
        undo->sets[undo->count++] = util_format("%s=%s", change.path, before);
    }
    return true;
}

void check_undo_release(struct check_undo *undo)
{
    for (uint32_t i = 0; i < undo->count; i++) {
        free(undo->sets[i]);
    }
    free(undo->sets);
    *undo = (struct check_undo){0};
}

// Returns the scenario's context with the baseline's Flink options, which `undone` receives.
static struct hazard_context recall_options(const struct check_settings *settings,
                                            const struct scenario_baseline *baseline,
                                            const struct hazard *hazard,
                                            struct hazard_report *undone)
{
    struct hazard_context context = hazard_context_of_scenario(settings->scenario);
    struct change change;

    for (uint32_t cursor = 0; next_change(settings, baseline, &cursor, &change);) {
        struct hazard_finding finding = {.hazard = hazard};

        if (scenario_flink_keys_find(change.key) == NULL) {
            continue;
        }
        const char *before = old_value(&change);

        if (before != NULL) {
            hazard_fix_set(&context, &finding.fix, hazard_processes_of(change.key), change.key,
                           before);
            hazard_report_add(undone, &finding);
        }
    }
    context.applied = undone;
    return context;
}

bool check_settings_had_issue(const struct check_settings *settings,
                              const struct scenario_baseline *baseline, const struct hazard *hazard)
{
    struct hazard_report undone = {0};
    const struct hazard_context before = recall_options(settings, baseline, hazard, &undone);
    const bool applies = hazard_applies(&before, hazard);

    hazard_report_release(&undone);
    return applies;
}

bool check_settings_may_exceed_limit(const struct check_settings *settings,
                                     const struct scenario_baseline *baseline)
{
    const struct hazard_context after = hazard_context_of_scenario(settings->scenario);
    struct hazard_report undone = {0};
    const struct hazard_context before =
        recall_options(settings, baseline, hazard_of_root(MODEL_ROOT_SINK_TWICE), &undone);
    const bool may_exceed =
        hazard_find_limit(&after) != NULL && hazard_retries_unknown_sink(&before, &after);

    hazard_report_release(&undone);
    return may_exceed;
}
