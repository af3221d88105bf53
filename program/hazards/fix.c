// SPDX-License-Identifier: GPL-3.0-or-later
//
// Builds a fix: finds the place of each option, and translates options into scenario overrides.
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "hazards/check.h"
#include "loader/storage_profiles.h"
#include "sim/assert.h"
#include "util/array.h"
#include "util/json.h"
#include "util/names.h"

// Several processes may read the same included file, and those of one role the same YAML anchor.
static bool is_same_place(const struct config_block *a, const struct config_block *b)
{
    if (a == NULL || b == NULL || a == b) {
        return a == b;
    }
    bool is_anchor = a->role == b->role && a->process.number != b->process.number &&
                     a->wrapper == b->wrapper && a->indent == b->indent;
    return a->file == b->file && a->line == b->line &&
           ((a->is_included && b->is_included) || is_anchor);
}

// Marks the option that stands for the further processes, if the fix has no room for them.
static bool is_unlisted(struct hazard_fix *fix, const struct hazard_option *option)
{
    for (uint32_t i = 0; fix->n_options >= HAZARD_FURTHER_PLACES_MAX && i < fix->n_options; i++) {
        struct hazard_option *first = &fix->options[i];
        if ((first->processes & option->processes) != 0 && strcmp(first->key, option->key) == 0) {
            first->unlisted |= option->processes;
            return true;
        }
    }
    return false;
}

static void add_option(struct hazard_fix *fix, const struct hazard_option *option)
{
    for (uint32_t i = 0; i < fix->n_options; i++) {
        struct hazard_option *same = &fix->options[i];
        if (is_same_place(same->block, option->block) && strcmp(same->key, option->key) == 0) {
            memcpy(same->value, option->value, sizeof(same->value));
            same->processes |= option->processes;
            same->elsewhere |= option->elsewhere;
            // Findings name the last of the processes that share a place, so the fix does too.
            if (same->block != option->block && same->block->role == option->block->role) {
                same->block = option->block;
                same->replaces = option->replaces;
            }
            return;
        }
    }
    if (!is_unlisted(fix, option)) {
        SIM_ALWAYS(fix->n_options < HAZARD_OPTIONS_MAX + HAZARD_FURTHER_PLACES_MAX);
        fix->options[fix->n_options++] = *option;
    }
}

// Whether a process is certain to read a block. In application mode the JobManager is the client.
static bool reads(const struct config *config, enum config_role role,
                  const struct config_block *block)
{
    if (role == CONFIG_CLIENT) {
        return config->mode == CONFIG_MODE_APPLICATION ||
               (block != NULL && (block->role == CONFIG_CLIENT || block->of_job));
    }
    return block == NULL || block->role == CONFIG_ALL || block->role == role;
}

// Adds an option where `role` reads it in `config`.
static void place(const struct config *config, enum config_role role, struct hazard_option option,
                  struct hazard_fix *fix)
{
    // A process that the file does not describe is assumed to share the JobManager's options.
    enum config_role reader = config_has_role(config, role) ? role : CONFIG_MASTER;
    option.replaces = scenario_flink_value(config, reader, option.key).setting;
    option.block = option.replaces != NULL ? &config->blocks[option.replaces->block]
                                           : config_target(config, reader);
    // A recorded job's options came from the cluster, and Flink may not read an unknown place.
    if (option.block != NULL && !option.block->writable &&
        option.block->wrapper != CONFIG_WRAPPER_ANSWER) {
        option.replaces = NULL;
        option.block = config_target(config, reader);
    }
    if (option.block != NULL && config_ignores_jvm_option(option.block, option.key)) {
        option.block = NULL;
    }
    option.processes = hazard_process_of(role);
    option.elsewhere = reads(config, role, option.block) ? 0 : option.processes;
    add_option(fix, &option);
}

// Whether an option changes how every job on the cluster runs, although a job can set it itself.
static bool is_job_option(const char *key)
{
    enum config_scope scope = config_key_scope(key);
    return scope == CONFIG_FOR_PLAN || scope == CONFIG_FOR_JOB;
}

// Adds an option to what the file submits with the job, or to the options for the job alone.
static void place_for_job(const struct config *file, struct hazard_option option,
                          struct hazard_fix *fix)
{
    const struct config_block *block = config_job_target(file);
    const struct config_setting *current =
        scenario_flink_value(file, CONFIG_CLIENT, option.key).setting;
    option.processes = HAZARD_CLIENT;
    if (block != NULL) {
        option.replaces = current != NULL && file->blocks[current->block].of_job ? current : NULL;
        option.block = option.replaces != NULL ? &file->blocks[current->block] : block;
    } else {
        option.is_for_job = true;
        option.elsewhere = HAZARD_CLIENT;
    }
    add_option(fix, &option);
}

// Flink would ignore a policy, so its only place is the scenario's own `config`.
static void place_policy(const struct hazard_context *context, enum config_role role,
                         struct hazard_option option, struct hazard_fix *fix)
{
    const struct config *config = context->config;
    const struct config_setting *current = config_find(config, role, option.key);
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        if (config->blocks[i].wrapper == CONFIG_WRAPPER_SCENARIO && config->blocks[i].writable) {
            option.block = &config->blocks[i];
            option.replaces = current != NULL && current->block == i ? current : NULL;
        }
    }
    option.processes = hazard_process_of(role);
    add_option(fix, &option);
}

unsigned hazard_processes_of(const char *key)
{
    enum config_scope scope = config_key_scope(key);
    if (scope == CONFIG_FOR_JOB || scope == CONFIG_FOR_JOBMANAGER) {
        return HAZARD_JOBMANAGER;
    }
    return scope == CONFIG_FOR_PLAN ? HAZARD_CLIENT : HAZARD_CLUSTER;
}

static bool has_value(const struct hazard_context *context, enum config_role role,
                      const struct hazard_option *option)
{
    enum config_role reader = config_has_role(context->config, role) ? role : CONFIG_MASTER;
    struct scenario_flink_value current = hazard_lookup(context, reader, option->key);
    // A job that sets its own restart strategy inherits none of the cluster's values for it.
    bool is_inherited =
        current.setting != NULL && hazard_is_shared(context) &&
        util_starts_with(option->key, "restart-strategy") &&
        !context->config->blocks[current.setting->block].of_job &&
        context->config->blocks[current.setting->block].wrapper != CONFIG_WRAPPER_SCENARIO;
    return current.is_set && !is_inherited && strcmp(current.text, option->value) == 0;
}

static void write_value(enum scenario_flink_version version, const char *value,
                        struct hazard_option *option)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(option->key);
    int64_t ns = 0;
    SIM_ASSERT(strlen(value) < sizeof(option->value));
    if (row != NULL && scenario_flink_needs_ms(row, version) &&
        scenario_flink_read(row, value, &ns) && ns > 0) {
        (void)snprintf(option->value, sizeof(option->value), "%" PRId64, ns / NS_PER_MS);
    } else {
        (void)snprintf(option->value, sizeof(option->value), "%s", value);
    }
}

// Whether the process of `own` can keep its value, although the worst one of its role cannot.
static bool is_only_for_others(const struct hazard_context *all, const struct hazard_context *own,
                               enum config_role role, const struct hazard_option *option)
{
    const char *key = scenario_flink_name(option->key);
    struct scenario_flink_value worst = hazard_lookup(all, role, key);
    struct scenario_flink_value current = hazard_lookup(own, role, key);
    int64_t wanted = scenario_flink_value_parse(key, option->value).number;
    if (scenario_flink_is_address(key)) {
        return current.is_set && !worst.is_set;
    }
    return current.is_set && current.number == wanted && worst.number != wanted;
}

// Adds an option for one process of a role, or for all of them if `process` is NULL.
static void set_for_process(const struct hazard_context *context, enum config_role role,
                            const struct config_block *process, const struct hazard_option *option,
                            struct hazard_fix *fix)
{
    const struct config *file = hazard_file(context);
    const struct config view = config_view(context->config, process);
    const struct config file_view = file != NULL ? config_view(file, process) : view;
    const char *key = scenario_flink_name(option->key);
    struct hazard_context own = *context;
    own.config = &view;
    if (has_value(&own, role, option) || is_only_for_others(context, &own, role, option)) {
        return;
    }
    if (scenario_key_is_policy(key)) {
        place_policy(context, role, *option, fix);
        return;
    }
    if (is_job_option(key) && hazard_is_shared(context)) {
        place_for_job(file, *option, fix);
    } else {
        place(&file_view, role, *option, fix);
    }
    // A scenario that overrides its config-file would hide the fix from later simulations.
    const struct config_setting *last = scenario_flink_value(&view, role, key).setting;
    if (last != NULL && last->line != 0 &&
        view.blocks[last->block].wrapper == CONFIG_WRAPPER_SCENARIO) {
        place(&view, role, *option, fix);
    }
}

void hazard_fix_set(const struct hazard_context *context, struct hazard_fix *fix,
                    unsigned processes, const char *key, const char *value)
{
    static const enum config_role roles[] = {CONFIG_MASTER, CONFIG_WORKERS, CONFIG_CLIENT};
    const struct config *config = context->config;
    enum scenario_flink_version version = scenario_flink_release(config->version);
    struct hazard_option option = {.key = scenario_flink_name_in(key, version)};
    // A template sets a later key, so a second line would be a duplicate.
    if (option.key == NULL || scenario_flink_is_later(config, key)) {
        return;
    }
    write_value(version, value, &option);
    for (size_t i = 0; i < sizeof(roles) / sizeof(roles[0]); i++) {
        if ((processes & hazard_process_of(roles[i])) == 0) {
            continue;
        }
        enum config_role reader = config_has_role(config, roles[i]) ? roles[i] : CONFIG_MASTER;
        const struct config_block *process = config_next_process(config, reader, NULL);
        do {
            set_for_process(context, roles[i], process, &option, fix);
            process = process != NULL ? config_next_process(config, reader, process) : NULL;
        } while (process != NULL);
    }
}

void hazard_set(struct hazard_check *check, unsigned processes, const char *key, const char *value)
{
    hazard_fix_set(check->context, &check->finding->fix, processes, key, value);
}

void hazard_raise(struct hazard_check *check, unsigned processes, const char *key, int64_t ns)
{
    if (hazard_value(check, key).number < ns) {
        hazard_set(check, processes, key, hazard_duration(ns).text);
    }
}

void hazard_cost(struct hazard_fix *fix, const char *format, ...)
{
    size_t used = strlen(fix->cost);
    va_list arguments;
    if (used > 0 && used + 1 < sizeof(fix->cost)) {
        fix->cost[used++] = ' ';
    }
    va_start(arguments, format);
    int length = vsnprintf(fix->cost + used, sizeof(fix->cost) - used, format, arguments);
    va_end(arguments);
    SIM_ALWAYS(used + (size_t)length < sizeof(fix->cost));
}

bool hazard_can_flush_often(const struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;

    return !job->has_backlog && job->flush_ns < HAZARD_SHORT_FLUSH_NS;
}

void hazard_limit_early_hangs(struct hazard_check *check)
{
    const struct hazard_job *job = &check->context->job;
    // The job's start is one such second, and so is each decision on a stage's parallelism.
    int64_t exposed_ns = (1 + (int64_t)job->adaptive_stages) * NS_PER_S;
    if (!job->is_known || job->min_duration_ns >= HAZARD_CRASHES_PER_HANG * exposed_ns ||
        hazard_value(check, KEY_FLUSH_INTERVAL).number <= HAZARD_SHORT_FLUSH_NS ||
        hazard_is_object_store(check)) {
        return;
    }
    if (hazard_can_flush_often(check)) {
        hazard_set(check, HAZARD_JOBMANAGER, KEY_FLUSH_INTERVAL,
                   hazard_duration(HAZARD_SHORT_FLUSH_NS).text);
        hazard_cost(&check->finding->fix, HAZARD_SHORT_FLUSH_COST);
    } else {
        hazard_cost(&check->finding->fix, "On slow storage, early failures can hang the job.");
    }
}

// --- overrides -----------------------------------------------------------------------------------

void hazard_overrides_add(struct hazard_overrides *overrides, const char *format, ...)
{
    struct util_text text = {0};
    va_list arguments;
    va_start(arguments, format);
    util_text_arguments(&text, format, arguments);
    va_end(arguments);
    util_text_char(&text, '\0');
    UTIL_ARRAY_RESERVE(overrides->sets, overrides->capacity, overrides->n_sets + 1);
    overrides->sets[overrides->n_sets++] = text.data;
}

// A scenario may state its election, storage and registrations itself. They must not contradict the
// new options.
static void follow_option(struct hazard_overrides *overrides, const struct scenario *scenario,
                          const struct hazard_option *option, const char *key)
{
    if (strcmp(key, KEY_HA_TYPE) == 0) {
        const bool keeps_map = scenario != NULL && scenario->has_election_parameters;
        hazard_overrides_add(overrides, keeps_map ? "ha.type=%s" : "ha=%s", option->value);
    }
    if (strcmp(key, KEY_INITIAL_TIMEOUT) == 0 && scenario != NULL &&
        scenario->config.cluster.asked == MODEL_ASKED_TWICE) {
        hazard_overrides_add(overrides, "cluster.asked=by-time");
    }
    const struct scenario_storage_scheme *scheme =
        strcmp(key, KEY_STORAGE_DIR) == 0 ? scenario_storage_scheme_of(option->value) : NULL;
    // An earlier fix can have replaced the scenario's storage.
    bool may_differ = scenario == NULL;
    if (scenario != NULL && scheme != NULL) {
        const enum model_storage_kind kind = scenario->config.storage.kind;

        may_differ = hazard_names_storage(scenario) ? scenario_storage_contradicts(kind, scheme)
                                                    : kind != scheme->kind;
    }
    for (uint32_t i = 0; i < overrides->n_sets; i++) {
        may_differ |= strncmp(overrides->sets[i], "storage=", strlen("storage=")) == 0;
    }
    if (scheme != NULL && may_differ) {
        hazard_overrides_add(overrides, "storage=%s", scheme->written);
    }
}

// An override of pekko.ask.timeout applies to both roles, but a fix can raise only one of them.
static void follow_ask_timeout(struct hazard_overrides *overrides,
                               const struct hazard_context *context, const struct hazard_fix *fix)
{
    const char *masters = hazard_lookup(context, CONFIG_MASTER, KEY_ASK_TIMEOUT).text;
    unsigned processes = 0;
    for (const struct hazard_option *at = fix->options; at < fix->options + fix->n_options; at++) {
        if (hazard_option_is(at, KEY_ASK_TIMEOUT)) {
            processes |= at->processes;
            masters = (at->processes & HAZARD_JOBMANAGER) != 0 ? at->value : masters;
        }
    }
    if (processes == HAZARD_JOBMANAGER || processes == HAZARD_TASKMANAGER) {
        hazard_overrides_add(overrides, "master.ask-timeout=%s", masters);
    }
}

void hazard_overrides_add_fix(struct hazard_overrides *overrides,
                              const struct hazard_context *context, const struct hazard_fix *fix)
{
    for (uint32_t i = 0; i < fix->n_options; i++) {
        const struct hazard_option *option = &fix->options[i];
        const char *key = scenario_flink_name(option->key);
        enum config_role role = option->block != NULL ? option->block->role : CONFIG_ALL;
        if (strcmp(key, KEY_RECOVERY) == 0 && (option->processes & HAZARD_TASKMANAGER) != 0 &&
            config_has_role(context->config, CONFIG_WORKERS)) {
            hazard_overrides_add(overrides, "config.%s=%s", KEY_WORKER_RECOVERY, option->value);
        }
        // The model has one value for each other option: that of the process on which it acts.
        enum config_role reader = scenario_flink_reader(context->config, key);
        bool is_shared = role != CONFIG_ALL && option->block->is_included &&
                         (option->processes & hazard_process_of(reader)) != 0;
        if (role == CONFIG_ALL || role == reader || is_shared ||
            (option->elsewhere & HAZARD_JOBMANAGER) != 0 || is_job_option(key)) {
            hazard_overrides_add(overrides, "config.%s=%s", key, option->value);
            follow_option(overrides, context->scenario, option, key);
        }
    }
    follow_ask_timeout(overrides, context, fix);
}

void hazard_overrides_add_config(const struct config *config, const char *path,
                                 struct hazard_overrides *overrides)
{
    struct util_text quoted = {0};
    if (config->n_overlays == 0) {
        util_yaml_scalar(&quoted, path);
    } else {
        struct util_json json;
        util_json_init(&json, &quoted);
        util_json_array(&json);
        for (uint32_t i = 0; i <= config->n_overlays; i++) {
            util_json_string(&json, i == 0 ? path : config->overlays[i - 1]);
        }
        util_json_end_array(&json);
    }
    hazard_overrides_add(overrides, "config-file=%s", util_text_string(&quoted));
    util_text_release(&quoted);
}

void hazard_overrides_release(struct hazard_overrides *overrides)
{
    for (uint32_t i = 0; i < overrides->n_sets; i++) {
        free((void *)overrides->sets[i]);
    }
    free((void *)overrides->sets);
    memset(overrides, 0, sizeof(*overrides));
}
