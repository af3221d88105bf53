// SPDX-License-Identifier: GPL-3.0-or-later
#include "hazards/check.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "loader/options.h"
#include "loader/storage_profiles.h"
#include "loader/units.h"
#include "sim/assert.h"

_Static_assert(SCENARIO_VALUE_TEXT >= SCENARIO_UNITS_TEXT, "room for a duration");

struct hazard_context hazard_context_of_config(const struct config *config)
{
    static const struct config defaults = {.path = "", .name = "", .version = ""};
    config = config != NULL ? config : &defaults;
    return (struct hazard_context){.config = config, .config_path = config->path};
}

struct hazard_context hazard_context_of_scenario(const struct scenario *scenario)
{
    struct hazard_context context = hazard_context_of_config(scenario->flink);
    context.scenario = scenario;
    context.job = hazard_job_describe(scenario);
    if (scenario->cluster == NULL) {
        context.config_path = scenario->path;
    }
    return context;
}

const struct config *hazard_file(const struct hazard_context *context)
{
    return context->scenario != NULL ? context->scenario->cluster : context->config;
}

const struct config_script *hazard_script(const struct hazard_context *context)
{
    static const struct config_script none = {0};
    const struct config *file = hazard_file(context);
    return file != NULL ? &file->script : &none;
}

bool hazard_has_sink(const struct hazard_context *context, const char *name)
{
    const struct scenario_connector *connector = scenario_connectors_find(name);
    SIM_ALWAYS(connector != NULL);
    for (const struct config_sink *at = hazard_script(context)->sinks; at != NULL; at = at->next) {
        if (config_sink_connector(context->config, at) == connector) {
            return true;
        }
    }
    return hazard_job_has_sink(&context->job, connector);
}

void hazard_doubt_remedy(struct hazard_check *check, struct config_place place, const char *remedy)
{
    struct hazard_finding *finding = check->finding;
    finding->severity = HAZARD_NOTE;
    finding->doubts_remedy = true;
    finding->path = place.path;
    finding->line = place.line;
    finding->remedy = remedy;
}

void hazard_doubt_rows(struct hazard_check *check, const char *risk, const char *remedy)
{
    struct hazard_finding *finding = check->finding;
    const size_t size = strlen(finding->message);
    char comment[HAZARD_VALUE_SIZE];

    (void)snprintf(
        comment, sizeof(comment),
        "rule that out, and add the comment `# recoup: allow %s until YYYY-MM-DD, REASON`",
        finding->hazard->name);
    remedy = remedy != NULL ? remedy : comment;
    (void)snprintf(finding->row_doubt, sizeof(finding->row_doubt), "%s; %s", risk, remedy);
    (void)snprintf(finding->message + size, sizeof(finding->message) - size,
                   " Recoup cannot tell until you %s.", remedy);
}

const char *hazard_path(const struct hazard_context *context, const struct config_block *block)
{
    bool is_inline = block != NULL && block->wrapper == CONFIG_WRAPPER_SCENARIO;
    if (block != NULL && block->file != NULL) {
        return block->file;
    }
    return is_inline ? context->scenario->path : context->config_path;
}

unsigned hazard_process_of(enum config_role role)
{
    return role == CONFIG_WORKERS  ? HAZARD_TASKMANAGER
           : role == CONFIG_CLIENT ? HAZARD_CLIENT
                                   : HAZARD_JOBMANAGER;
}

struct hazard_duration hazard_duration(int64_t ns)
{
    struct hazard_duration duration;
    scenario_units_duration_text(ns, duration.text);
    return duration;
}

// --- values --------------------------------------------------------------------------------------

bool hazard_option_is(const struct hazard_option *option, const char *key)
{
    return strcmp(option->key, key) == 0 || strcmp(scenario_flink_name(option->key), key) == 0;
}

static bool reaches(const struct hazard_option *option, enum config_role role)
{
    return (option->processes & hazard_process_of(role)) != 0 || option->block == NULL ||
           option->block->role == CONFIG_ALL || option->block->role == role;
}

struct scenario_flink_value hazard_lookup(const struct hazard_context *context,
                                          enum config_role role, const char *key)
{
    for (uint32_t i = context->applied != NULL ? context->applied->n_findings : 0; i > 0; i--) {
        const struct hazard_fix *fix = &context->applied->findings[i - 1].fix;
        for (uint32_t k = 0; k < fix->n_options; k++) {
            if (hazard_option_is(&fix->options[k], key) && reaches(&fix->options[k], role)) {
                return scenario_flink_value_parse(key, fix->options[k].value);
            }
        }
    }
    return scenario_flink_value(context->config, role, key);
}

struct scenario_flink_value hazard_value_for(struct hazard_check *check, enum config_role role,
                                             const char *key)
{
    if (scenario_flink_is_later(check->context->config, key)) {
        check->is_unknown = true;
    }
    struct scenario_flink_value value = hazard_lookup(check->context, role, key);
    if (value.is_wrong) {
        // BAD-VALUE reports it. Other rules must not compute with a number that is out of range.
        value.number =
            scenario_flink_value(hazard_context_of_config(NULL).config, role, key).number;
    }
    return value;
}

struct scenario_flink_value hazard_value(struct hazard_check *check, const char *key)
{
    return hazard_value_for(check, scenario_flink_reader(check->context->config, key), key);
}

bool hazard_value_is(struct hazard_check *check, const char *key, const char *choices)
{
    return scenario_choice_index(choices, hazard_value(check, key).text, true) >= 0;
}

// --- derived facts -------------------------------------------------------------------------------

int hazard_ha(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    struct scenario_flink_value type = hazard_value(check, KEY_HA_TYPE);
    const struct scenario_value *own =
        scenario != NULL && type.setting != NULL ? scenario_find_value(scenario, "ha") : NULL;
    if (own != NULL && own->origin == SCENARIO_OVERRIDE) {
        return (int)scenario->config.ha.kind;
    }
    if (type.is_set || scenario == NULL) {
        return scenario_flink_ha_type(type.text);
    }
    // The loader models the restart of an application without HA as a fixed detection time.
    bool restarts = scenario->cluster != NULL && scenario->config.ha.kind == MODEL_HA_FIXED &&
                    scenario->cluster->mode == CONFIG_MODE_APPLICATION;
    return restarts ? MODEL_HA_NONE : (int)scenario->config.ha.kind;
}

unsigned hazard_version(const struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    const char *text = check->context->config->version;
    if (text[0] == '\0' && scenario != NULL && scenario->profile != NULL) {
        text = scenario->profile;
    }
    return config_version_number(text);
}

bool hazard_is_hybrid(struct hazard_check *check)
{
    return hazard_value_is(check, KEY_SHUFFLE_MODE,
                           "ALL_EXCHANGES_HYBRID_FULL|ALL_EXCHANGES_HYBRID_SELECTIVE");
}

const char *hazard_remote_shuffle_key(struct hazard_check *check)
{
    struct scenario_flink_value factory = hazard_value(check, KEY_SHUFFLE_SERVICE);
    if (factory.is_set && !scenario_flink_is_builtin_shuffle(factory.text)) {
        return KEY_SHUFFLE_SERVICE;
    }
    return hazard_value(check, SCENARIO_REMOTE_TIER_KEY).is_set && hazard_is_hybrid(check)
               ? SCENARIO_REMOTE_TIER_KEY
               : NULL;
}

bool hazard_has_dataset_scheduler(struct hazard_check *check)
{
    return check->context->job.is_dataset &&
           !hazard_value_is(check, KEY_SCHEDULER, "Adaptive|AdaptiveBatch");
}

bool hazard_supports_recovery(struct hazard_check *check)
{
    return hazard_remote_shuffle_key(check) == NULL && !check->context->job.is_pipelined &&
           !hazard_has_dataset_scheduler(check);
}

bool hazard_recovers(struct hazard_check *check)
{
    return !scenario_flink_recovers_nothing(check->context->config->version) &&
           hazard_value(check, KEY_RECOVERY).number != 0 && hazard_ha(check) != MODEL_HA_NONE &&
           hazard_supports_recovery(check);
}

bool hazard_recovery_was_off(const struct hazard_check *check)
{
    return scenario_flink_value(check->context->config, CONFIG_MASTER, KEY_RECOVERY).number == 0;
}

bool hazard_is_object_store(struct hazard_check *check)
{
    const struct scenario *scenario = check->context->scenario;
    struct scenario_flink_value directory = hazard_value(check, KEY_STORAGE_DIR);
    bool is_from_fix = directory.is_set && directory.setting == NULL;
    if (scenario != NULL && !is_from_fix) {
        return scenario->config.storage.durable_at == RECOUP_DURABLE_AT_CLOSE;
    }
    const struct scenario_storage_scheme *scheme =
        directory.is_set ? scenario_storage_scheme_of(directory.text) : NULL;
    return scheme != NULL &&
           scenario_storage_profile(scheme->kind)->storage.durable_at == RECOUP_DURABLE_AT_CLOSE;
}

bool hazard_states_storage(const struct scenario *scenario)
{
    for (uint32_t i = 0; scenario != NULL && i < scenario->n_values; i++) {
        if (strcmp(scenario->values[i].path, "storage.profile") == 0) {
            return scenario->values[i].origin != SCENARIO_CONFIG;
        }
    }
    return false;
}

bool hazard_states(const struct scenario *scenario, const char *path)
{
    const struct scenario_value *value =
        scenario != NULL ? scenario_find_value(scenario, path) : NULL;

    return value != NULL && (value->origin == SCENARIO_GIVEN || value->origin == SCENARIO_BASE ||
                             value->origin == SCENARIO_OVERRIDE);
}

bool hazard_names_storage(const struct scenario *scenario)
{
    return hazard_states(scenario, "storage.profile");
}

const char *hazard_assumed_storage(const struct hazard_context *context,
                                   const struct scenario *scenario)
{
    const struct scenario_flink_value directory =
        hazard_lookup(context, CONFIG_MASTER, KEY_STORAGE_DIR);
    const struct scenario_storage_scheme *scheme =
        directory.is_set ? scenario_storage_scheme_of(directory.text) : NULL;

    if (hazard_names_storage(scenario) ||
        (directory.is_set && strstr(directory.text, HAZARD_PLACEHOLDER) == NULL) ||
        !hazard_recovers(&(struct hazard_check){.context = context})) {
        return NULL;
    }
    return scenario_storage_profile(scheme != NULL ? scheme->kind : scenario->config.storage.kind)
        ->title;
}

bool hazard_is_streaming(struct hazard_check *check)
{
    if (check->context->job.is_known || hazard_value_is(check, "execution.runtime-mode", "batch") ||
        hazard_value(check, KEY_RECOVERY).number != 0) {
        return false;
    }
    return check->context->config->streams ||
           hazard_value_is(check, "execution.runtime-mode", "streaming") ||
           hazard_value_is(check, "scheduler-mode", "reactive") ||
           hazard_value(check, "execution.checkpointing.interval").is_set;
}

enum config_mode hazard_main_mode(const struct hazard_context *context)
{
    const struct config *config = context->config;
    const struct config_setting *setting = config_find(config, CONFIG_CLIENT, CONFIG_TARGET);
    const bool is_per_job = setting != NULL && strcmp(setting->value, "yarn-per-job") == 0;
    return config_is_session(config) || is_per_job ? CONFIG_MODE_SESSION : config->mode;
}

bool hazard_is_shared(const struct hazard_context *context)
{
    const struct config *file = hazard_file(context);
    if (file == NULL || file->mode != CONFIG_MODE_UNKNOWN) {
        return file != NULL && file->mode == CONFIG_MODE_SESSION;
    }
    return scenario_flink_value(file, CONFIG_MASTER, "execution.checkpointing.interval").is_set ||
           scenario_flink_value(file, CONFIG_MASTER, "scheduler-mode").is_set;
}

bool hazard_lacks_worker_options(const struct hazard_context *context)
{
    const struct config *file = hazard_file(context);
    return file != NULL && file->n_blocks > 0 && file->blocks[0].wrapper == CONFIG_WRAPPER_ANSWER &&
           !config_has_role(file, CONFIG_WORKERS) && !scenario_flink_starts_workers(file);
}

bool hazard_has_restart_strategy(struct hazard_check *check)
{
    return !hazard_value_is(check, KEY_RESTART, "none|off|disable");
}

// --- the finding ---------------------------------------------------------------------------------

void hazard_locate(struct hazard_check *check, enum config_role role, const char *key)
{
    const struct config *config = check->context->config;
    SIM_ALWAYS(config != NULL);
    const struct config *file = hazard_file(check->context);
    const struct config_setting *setting = scenario_flink_value(config, role, key).setting;
    const struct config worst = scenario_flink_worst_view(file != NULL ? file : config, role, key);
    const struct config_block *block = config_target(&worst, role);
    check->finding->line = block != NULL ? block->line : config->line;
    if (setting != NULL && setting->line != 0) {
        block = &config->blocks[setting->block];
        check->finding->line = setting->line;
    }
    check->finding->path = hazard_path(check->context, block);
}

void hazard_describe(struct hazard_check *check, const char *key, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(check->finding->message, sizeof(check->finding->message), format, arguments);
    va_end(arguments);
    hazard_locate(check, scenario_flink_reader(check->context->config, key), key);
}
