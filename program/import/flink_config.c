// SPDX-License-Identifier: GPL-3.0-or-later
//
// The configuration in an archive, reduced to the options that Recoup simulates or warns about.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config/config.h"
#include "import/flink_setup.h"
#include "import/read.h"
#include "loader/flink_keys.h"
#include "loader/options.h"
#include "loader/run_once.h"
#include "loader/storage_profiles.h"
#include "loader/units.h"
#include "models/config.h"
#include "util/allocate.h"

#define VALUE_SIZE 64u
#define AUTO_PARALLELISM "execution.batch.adaptive.auto-parallelism."

// The value of an option, by its current name or else an older one. NULL: not set.
static const char *find_value(const json_t *entries, const char *key)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);
    const char *value = NULL;
    for (size_t i = 0; i < json_array_size(entries); i++) {
        const json_t *entry = json_array_get(entries, i);
        const char *name = import_string(entry, "key");
        if (strcmp(name, key) == 0) {
            return import_string(entry, "value");
        }
        if (row != NULL && row->old != NULL && scenario_choice_index(row->old, name, false) >= 0) {
            value = import_string(entry, "value");
        }
    }
    return value;
}

// 0: not set, or not a number up to `max`.
static uint32_t find_count(const json_t *entries, const char *key, uint32_t max)
{
    const char *text = find_value(entries, key);
    int64_t count = 0;
    bool is_valid = text != NULL && scenario_units_integer(text, &count) == SCENARIO_UNITS_OK;
    return is_valid && count > 0 && count <= max ? (uint32_t)count : 0;
}

static bool is_set_to(const json_t *entries, const char *key, const char *choices)
{
    const char *text = find_value(entries, key);
    return text != NULL && scenario_choice_index(choices, text, true) >= 0;
}

// An option that Recoup only warns about has no type, so this accepts nothing that could be a name.
static bool is_quantity_or_choice(const char *value)
{
    int64_t number = 0;
    return scenario_units_flink_duration(value, &number) == SCENARIO_UNITS_OK ||
           value[strspn(value, "-0123456789.")] == '\0' ||
           scenario_choice_index("true|false|full|region|none|slots|tasks|min_resources", value,
                                 true) >= 0;
}

// Replaces paths and class names with neutral values that have the same effect. NULL: the value
// cannot be copied.
static const char *anonymise(const struct scenario_option *option, const char *value,
                             char buffer[VALUE_SIZE])
{
    static const char *const ha_types[] = {"NONE", "zookeeper", "kubernetes"};
    static const char plain[] =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789 ._-";
    if (strcmp(value, CONFIG_MASKED) == 0) {
        return NULL;
    }
    if (strcmp(option->key, "high-availability.type") == 0) {
        int type = scenario_flink_ha_type(value);
        return type >= 0 ? ha_types[type] : NULL;
    }
    if (strcmp(option->key, "high-availability.storageDir") == 0) {
        const struct scenario_storage_scheme *scheme = scenario_storage_scheme_of(value);
        if (scheme == NULL) {
            return NULL;
        }
        (void)snprintf(buffer, VALUE_SIZE, "%s://%sredacted", scheme->scheme,
                       strcmp(scheme->scheme, "file") == 0 ? "/" : "");
        return buffer;
    }
    if (strcmp(option->key, "shuffle-service-factory.class") == 0) {
        return scenario_flink_is_builtin_shuffle(value)
                   ? "org.apache.flink.runtime.io.network.NettyShuffleServiceFactory"
                   : "redacted.ShuffleServiceFactory";
    }
    if (strcmp(option->key, SCENARIO_REMOTE_TIER_KEY) == 0) {
        return "redacted.TierFactory";
    }
    bool is_plain = value[0] != '\0' && value[strspn(value, plain)] == '\0';
    if ((option->flags & (SCENARIO_NOT_MODELLED | SCENARIO_NO_EFFECT)) != 0) {
        return is_plain && is_quantity_or_choice(value) ? value : "redacted";
    }
    return is_plain && option->type != SCENARIO_TEXT &&
                   !scenario_flink_value_parse(option->key, value).is_wrong
               ? value
               : NULL;
}

static void copy_option(struct import_flink *flink, const json_t *entries,
                        const struct scenario_option *option)
{
    char buffer[VALUE_SIZE];
    const char *value = find_value(entries, option->key);
    if (value == NULL && strcmp(option->key, "execution.batch.job-recovery.enabled") == 0) {
        value = "false";
    }
    if (value == NULL && strcmp(option->key, "high-availability.type") == 0) {
        value = "NONE";
    }
    if (value == NULL) {
        return;
    }
    value = anonymise(option, value, buffer);
    if (value == NULL) {
        util_text_format(&flink->options, "  # %s: omitted, unsupported value\n", option->key);
        flink->omitted_options++;
        return;
    }
    util_text_format(&flink->options, "  %s: %s\n", option->key, value);
}

// Options that decide how a JobManager ends and is replaced.
static void copy_jobmanager_options(struct import_flink *flink, const json_t *entries)
{
    static const char replicas_key[] = "kubernetes.jobmanager.replicas";
    uint32_t replicas = find_count(entries, replicas_key, INT32_MAX);
    if (replicas > 1) {
        util_text_format(&flink->options, "  %s: %u\n", replicas_key, (unsigned)replicas);
    }
    for (size_t i = 0; i < json_array_size(entries); i++) {
        const json_t *entry = json_array_get(entries, i);
        if (scenario_choice_index(SCENARIO_JVM_KEYS, import_string(entry, "key"), false) >= 0 &&
            scenario_flink_has_xrs(import_string(entry, "value"))) {
            util_text_add(&flink->options, "  env.java.opts.jobmanager: -Xrs\n");
            return;
        }
    }
}

// Options can be valid alone and contradict each other, if the job overrode one of them.
static bool can_be_simulated(const struct util_text *options)
{
    struct util_text text = {0};
    struct util_text errors = {0};
    struct model_result result = {.state = MODEL_JOB_FAILED};
    struct sim_arena arena;
    struct scenario_run_once trial = {.path = "archive", .text = &text, .arena = &arena};
    sim_arena_init(&arena, 0);
    util_text_add(&text, "version: 1\nname: probe\nprofile: flink-1.20\n"
                         "cluster: {workers: 1, slots: 1}\n"
                         "job: {stages: [{name: a, parallelism: 1, duration: 1 s}]}\nconfig:\n");
    util_text_bytes(&text, options->data, options->size);
    bool is_valid = scenario_run_once(&trial, &result, NULL, &errors);
    sim_arena_release(&arena);
    model_result_release(&result);
    util_text_release(&errors);
    util_text_release(&text);
    return is_valid;
}

static void find_preset(struct import_job *job, const json_t *entries)
{
    static const char *const presets[CONFIG_PLATFORMS] = {
        [CONFIG_PLATFORM_YARN] = "yarn-zookeeper", [CONFIG_PLATFORM_KUBERNETES] = "kubernetes"};
    struct config_setting *settings = util_calloc(json_array_size(entries), sizeof(*settings));
    struct config config = {.settings = settings};
    for (; config.n_settings < json_array_size(entries); config.n_settings++) {
        const json_t *entry = json_array_get(entries, config.n_settings);
        settings[config.n_settings] = (struct config_setting){
            .key = import_string(entry, "key"), .value = import_string(entry, "value")};
    }
    job->flink.preset = presets[config_platform(&config)];
    free(settings);
}

void import_flink_config(struct import_job *job, const json_t *entries)
{
    struct import_flink *flink = &job->flink;
    if (json_array_size(entries) == 0 || flink->options.size > 0) {
        return;
    }
    for (uint32_t i = 0; i < scenario_flink_keys_count(); i++) {
        const struct scenario_flink_key *key = scenario_flink_keys_at(i);
        if ((key->option.flags & SCENARIO_NO_EFFECT) == 0 || key->is_advised) {
            copy_option(flink, entries, &key->option);
        }
    }
    find_preset(job, entries);
    copy_jobmanager_options(flink, entries);
    flink->slots = find_count(entries, "taskmanager.numberOfTaskSlots", MODEL_SLOTS_MAX);
    flink->max_parallelism =
        find_count(entries, AUTO_PARALLELISM "max-parallelism", RECOUP_PARALLELISM_MAX);
    flink->has_fixed_parallelism = is_set_to(entries, AUTO_PARALLELISM "enabled", "false") ||
                                   is_set_to(entries, "jobmanager.scheduler", "Default|Ng");
    flink->is_application = is_set_to(entries, "execution.target", "embedded");
    flink->is_rejected = !can_be_simulated(&flink->options);
}

void import_flink_use_cluster(struct import_job *job, const json_t *entries)
{
    // Slots and parallelism stay those of the recorded run.
    struct import_job cluster = {0};
    import_flink_config(&cluster, entries);
    import_flink_version(&job->flink,
                         import_string(json_array_get(entries, 0), CONFIG_VERSION_ENTRY));
    util_text_release(&job->flink.options);
    job->flink.options = cluster.flink.options;
    job->flink.preset = cluster.flink.preset != NULL ? cluster.flink.preset : job->flink.preset;
    job->flink.omitted_options = cluster.flink.omitted_options;
    job->flink.is_rejected = cluster.flink.is_rejected;
    job->flink.is_from_url = true;
}
