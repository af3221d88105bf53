// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's keys in a configuration that no scenario has read: what counts, and what is wrong.
#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "loader/flink_memory.h"
#include "loader/loader.h"

#define RESTART_PREFIX "restart-strategy."

// Whether the file describes a client whose own value of `key` shapes the job graph.
static bool is_decided_by_client(const struct config *config, const char *key)
{
    if (!config_has_role(config, CONFIG_CLIENT)) {
        return false;
    }
    if (strcmp(key, "jobmanager.scheduler") == 0) {
        const struct config_setting *setting = config_find(config, CONFIG_CLIENT, key);
        return setting != NULL && scenario_choice_index("Default|Ng", setting->value, true) >= 0;
    }
    return scenario_choice_index(
               "execution.batch.adaptive.auto-parallelism.enabled|"
               "execution.batch-shuffle-mode|parallelism.default|" SCENARIO_SQL_PARALLELISM_KEY,
               key, false) >= 0;
}

enum config_role scenario_flink_reader(const struct config *config, const char *key)
{
    // Both roles have the timeouts. A call uses the caller's, and the calls that fail a job during
    // a JobManager pause come from the TaskManagers.
    static const char *const prefixes[] = {
        "taskmanager.",     "cluster.registration.", "heartbeat.timeout", "pekko.ask.timeout",
        "akka.ask.timeout", SCENARIO_FRAME_KEY,      "akka.framesize"};
    for (size_t i = 0; i < sizeof(prefixes) / sizeof(prefixes[0]); i++) {
        if (strncmp(key, prefixes[i], strlen(prefixes[i])) == 0 &&
            config_has_role(config, CONFIG_WORKERS)) {
            return CONFIG_WORKERS;
        }
    }
    return is_decided_by_client(config, key) ? CONFIG_CLIENT : CONFIG_MASTER;
}

bool scenario_flink_starts_workers(const struct config *config)
{
    return config_is_for_yarn(config) || config_is_native_kubernetes(config) ||
           (config->jobmanager.kind == CONFIG_WORKLOAD_OPERATOR && !config->is_standalone) ||
           config_find(config, CONFIG_MASTER, "kubernetes.internal.jobmanager.entrypoint.class") !=
               NULL;
}

// The second letter tells the restart strategies apart, however the type is spelled.
static bool starts_alike(const char *type, const char *strategy)
{
    return type[0] != '\0' && tolower((unsigned char)type[1]) == strategy[1];
}

// Flink takes the restart strategy and all its values from one side: the job if that sets the type,
// and otherwise the cluster. An application's job starts with the options of its cluster.
static bool has_other_source(const struct config *config, const struct config_setting *setting)
{
    const struct config_block *block = &config->blocks[setting->block];
    bool is_restart = strncmp(setting->key, RESTART_PREFIX, strlen(RESTART_PREFIX)) == 0;
    const char *strategy = is_restart ? setting->key + strlen(RESTART_PREFIX) : "";
    if (strchr(strategy, '.') == NULL || block->wrapper == CONFIG_WRAPPER_SCENARIO ||
        config->mode == CONFIG_MODE_APPLICATION) {
        return false;
    }
    const struct config_setting *type =
        scenario_flink_value(config, CONFIG_MASTER, RESTART_PREFIX "type").setting;
    return type != NULL && config->blocks[type->block].wrapper != CONFIG_WRAPPER_SCENARIO &&
           config->blocks[type->block].of_job != block->of_job &&
           starts_alike(type->value, strategy);
}

bool scenario_flink_ignores(const struct config *config, const struct config_setting *setting,
                            char *clause, size_t size)
{
    const struct config_block *block = &config->blocks[setting->block];
    // A scenario's own options always have their present names.
    if (block->wrapper != CONFIG_WRAPPER_SCENARIO &&
        scenario_flink_lacks(setting->key, config->version, clause, size)) {
        return true;
    }
    if (!has_other_source(config, setting)) {
        return false;
    }
    (void)snprintf(clause, size, "the %s sets restart-strategy.type, so Flink ignores the %s's %s",
                   block->of_job ? "cluster" : "job", block->of_job ? "job" : "cluster",
                   scenario_flink_keys_find(setting->key) != NULL ? setting->key : "options");
    return true;
}

// The last setting of a name that Flink does not ignore.
static const struct config_setting *find_effective(const struct config *config,
                                                   enum config_role role, const char *name)
{
    const struct config_setting *setting = config_find(config, role, name);
    char clause[SCENARIO_CLAUSE_SIZE];
    while (setting != NULL && scenario_flink_ignores(config, setting, clause, sizeof(clause))) {
        struct config earlier = *config;
        earlier.n_settings = (uint32_t)(setting - config->settings);
        setting = config_find(&earlier, role, name);
    }
    return setting;
}

// `key` is the row of `written`, or NULL.
static const struct config_setting *setting_of(const struct config *config, enum config_role role,
                                               const struct scenario_flink_key *key,
                                               const char *written)
{
    if (key == NULL) {
        return config_find(config, role, written);
    }
    const struct config_setting *setting = find_effective(config, role, key->option.key);
    for (const char *old = key->old; setting == NULL && old != NULL && *old != '\0';) {
        char name[128];
        size_t size = strcspn(old, "|");
        (void)snprintf(name, sizeof(name), "%.*s", (int)size, old);
        setting = find_effective(config, role, name);
        old += size + (old[size] == '|' ? 1 : 0);
    }
    return setting;
}

bool scenario_flink_is_later(const struct config *config, const char *key)
{
    for (uint32_t i = 0; i < config->n_later_keys; i++) {
        if (strcmp(scenario_flink_name(config->later_keys[i]), key) == 0) {
            return true;
        }
    }
    return false;
}

const char *scenario_flink_find_template(const struct config *config)
{
    for (uint32_t i = 0; i < config->n_later_keys; i++) {
        const struct scenario_flink_key *row = scenario_flink_keys_find(config->later_keys[i]);
        if (row != NULL && (row->option.flags & SCENARIO_NO_EFFECT) == 0 &&
            !scenario_flink_is_address(row->option.key)) {
            return row->option.key;
        }
    }
    return NULL;
}

bool scenario_flink_read(const struct scenario_flink_key *key, const char *text, int64_t *number)
{
    const struct scenario_option *row = &key->option;
    *number = 0;
    if (key->read != NULL) {
        return key->read(text, number);
    }
    if (key->words != NULL) {
        *number = scenario_choice_index(key->words, text, true);
        return *number >= 0;
    }
    if (row->type == SCENARIO_TEXT || row->type == SCENARIO_SPECIAL) {
        return true;
    }
    // A scenario also accepts units such as MiB, with a warning.
    return scenario_scalar_read(row, text, number) &&
           (row->type != SCENARIO_SIZE || !scenario_units_flink_refuses(text));
}

struct scenario_flink_value scenario_flink_value_parse(const char *key, const char *text)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);
    struct scenario_flink_value value = {.text = text, .is_set = true};
    value.is_wrong =
        row != NULL && text[0] != '\0' && !scenario_flink_read(row, text, &value.number);
    return value;
}

struct scenario_flink_value scenario_flink_value(const struct config *config, enum config_role role,
                                                 const char *key)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);
    struct scenario_flink_value value = {.text = ""};
    const struct config_setting *setting = setting_of(config, role, row, key);
    if (setting != NULL && config_next_process(config, role, NULL) != NULL) {
        const struct config worst = scenario_flink_worst_view(config, role, key);
        setting = setting_of(&worst, role, row, key);
    }
    const char *fallback =
        row != NULL ? scenario_flink_default(row, scenario_flink_release(config->version)) : NULL;
    if (setting != NULL || fallback != NULL) {
        value = scenario_flink_value_parse(key, setting != NULL ? setting->value : fallback);
    }
    value.setting = setting;
    value.is_set = setting != NULL;
    return value;
}

bool scenario_flink_setting_check(const struct config_setting *setting, char *text, size_t size)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(setting->key);
    int64_t number;
    if (row != NULL && !scenario_flink_read(row, setting->value, &number)) {
        (void)snprintf(text, size, "'%.60s' is not a valid value of %s.", setting->value,
                       setting->key);
        return true;
    }
    if (row != NULL) {
        return false;
    }
    const bool expected = scenario_config_key_is_modelled_prefix(setting->key);
    const size_t length = strlen(setting->key);
    struct scenario_nearest nearest;
    scenario_nearest_init(&nearest, setting->key);
    for (uint32_t i = 0; i < scenario_flink_keys_count(); i++) {
        const char *known = scenario_flink_keys_at(i)->option.key;

        // A cluster has hundreds of other options, and their distances take time.
        if (expected || labs((long)strlen(known) - (long)length) <= SCENARIO_SLIP_LETTERS_MAX) {
            scenario_nearest_offer(&nearest, known);
        }
    }
    if (!expected && !scenario_config_key_is_slip(&nearest)) {
        return false;
    }
    (void)snprintf(text, size, "Flink has no option %.100s.%s%s%s", setting->key,
                   nearest.best != NULL ? " Did you mean " : "",
                   nearest.best != NULL ? nearest.best : "", nearest.best != NULL ? "?" : "");
    return true;
}
