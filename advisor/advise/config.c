// SPDX-License-Identifier: GPL-3.0-or-later
//
// Today's configuration, and what the doctor's rules want to have written into it.
#define _POSIX_C_SOURCE 200809L
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/parts.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/storage_profiles.h"
#include "util/text.h"

#define CONFIG "config."
#define ROUNDS_MAX 4u // a rule may only apply once another one's lines are written

// --- the scenario's own --------------------------------------------------------------------------

static void put_line(struct results_text *text, const char *key, const char *value)
{
    char line[1024];

    (void)config_line(NULL, key, value, line, sizeof(line));
    results_text_format(text, "%s\n", line);
}

static const char *election_of(const struct scenario *scenario)
{
    return scenario->config.ha.kind == MODEL_HA_KUBERNETES  ? "kubernetes"
           : scenario->config.ha.kind == MODEL_HA_ZOOKEEPER ? "zookeeper"
                                                            : "NONE";
}

static const char *directory_of(const struct scenario *scenario)
{
    return scenario->config.storage.kind == MODEL_STORAGE_S3    ? "s3://bucket/flink"
           : scenario->config.storage.kind == MODEL_STORAGE_GCS ? "gs://bucket/flink"
                                                                : "hdfs:///flink";
}

// The keys that somebody wrote, and those that a preset stands for.
static void write_own(const struct scenario *scenario, struct results_text *text)
{
    static const char type[] = "high-availability.type";
    static const char directory[] = "high-availability.storageDir";
    static const char quorum[] = "high-availability.zookeeper.quorum";
    bool has_type = false;
    bool has_directory = false;
    bool has_quorum = scenario->config.ha.kind != MODEL_HA_ZOOKEEPER;

    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        const char *key = value->path + strlen(CONFIG);

        if (strncmp(value->path, CONFIG, strlen(CONFIG)) == 0 &&
            strncmp(key, "recoup.", strlen("recoup.")) != 0 && value->origin != SCENARIO_DEFAULT &&
            value->origin != SCENARIO_PRESET) {
            put_line(text, key, value->value);
            has_type = has_type || strcmp(key, type) == 0;
            has_directory = has_directory || strcmp(key, directory) == 0;
            has_quorum = has_quorum || strcmp(key, quorum) == 0;
        }
    }
    if (!has_type) {
        put_line(text, type, election_of(scenario));
    }
    if (!has_directory) {
        put_line(text, directory, directory_of(scenario));
    }
    if (!has_quorum) {
        put_line(text, quorum, "zookeeper:2181");
    }
}

static bool read_own(struct campaign_advise *a)
{
    struct results_text text;
    int error = campaign_many_load(&a->scenario, a->options.path, a->options.overrides, NULL, 0);

    if (error != SCENARIO_OK) {
        a->failed = error == SCENARIO_ENOMEM;
        return false;
    }
    results_text_init(&text);
    write_own(&a->scenario, &text);
    error = text.failed
                ? CONFIG_ENOMEM
                : config_parse(&a->own, a->options.path, results_text_string(&text), text.size);
    results_text_release(&text);
    a->failed = error == CONFIG_ENOMEM;
    if (error == CONFIG_INVALID) {
        (void)snprintf(a->message, sizeof(a->message), "%s: %s", a->options.path,
                       a->own.n_problems > 0 ? a->own.problems[0].text
                                             : "its configuration cannot be read");
    }
    if (error == CONFIG_OK) {
        a->config = a->own.configs[0];
        a->config.kubernetes = strncmp(a->scenario.preset, "kubernetes", 10) == 0;
        a->config.version = scenario_flink_version_text(
            scenario_flink_version_read(a->scenario.profile)); // static, unlike the scenario's
    }
    scenario_release(&a->scenario);
    return error == CONFIG_OK;
}

bool advise_read_config(struct campaign_advise *a)
{
    if (a->options.file == NULL) {
        return read_own(a);
    }
    a->config = *a->options.config;
    return true;
}

// The scenario's storage, where it says one itself; NULL where a preset or a default speaks.
static const char *storage_of(const struct scenario *scenario)
{
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];

        if (strcmp(value->path, "storage.profile") == 0 && value->origin != SCENARIO_DEFAULT &&
            value->origin != SCENARIO_PRESET) {
            return value->value;
        }
    }
    return NULL;
}

bool advise_note_storage(struct campaign_advise *a)
{
    const char *used = scenario_storage_profile(a->scenario.config.storage.kind)->name;
    const char *said;
    struct scenario job;
    int error;

    if (a->options.file == NULL) {
        return true;
    }
    error = campaign_many_load(&job, a->options.path, a->options.overrides, NULL, 0);
    said = error == SCENARIO_OK ? storage_of(&job) : NULL;
    if (said != NULL && strcmp(said, used) != 0) {
        (void)snprintf(a->note, sizeof(a->note),
                       "storage %s, as the configuration has it; the job's file says %.40s", used,
                       said);
    }
    if (scenario_flink_recovers_nothing(a->config.version)) {
        (void)snprintf(a->note, sizeof(a->note),
                       "Flink %.10s recovers no batch job; 1.20 is the first that does",
                       a->config.version);
    }
    scenario_release(&job);
    a->failed = a->failed || error == SCENARIO_ENOMEM;
    return !a->failed;
}

// --- remedies ------------------------------------------------------------------------------------

// Whether a remedy is written into a configuration that has all but `left_out`.
static bool is_in(const struct campaign_advise *a, uint32_t remedy, uint32_t left_out)
{
    return remedy != left_out && a->remedies[remedy].sure != ADVISE_UNNEEDED;
}

// Whether a remedy sets `key` in `block`: master and workers may each need it in their own place.
static bool is_written(const struct campaign_advise *a, uint32_t left_out, const char *key,
                       const struct config_block *block)
{
    for (uint32_t i = 0; i < a->n_remedies; i++) {
        for (uint32_t k = 0; is_in(a, i, left_out) && k < a->remedies[i].finding.n_lines; k++) {
            const struct doctor_line *line = &a->remedies[i].finding.lines[k];

            if (line->block == block && strcmp(line->key, key) == 0) {
                return true;
            }
        }
    }
    return false;
}

// A finding of a rule that was not there before, with lines to write.
static bool add_remedy(struct campaign_advise *a, const struct doctor_finding *finding)
{
    struct advise_remedy *remedy = &a->remedies[a->n_remedies];

    if (finding->n_lines == 0 || finding->accepted != NULL ||
        a->n_remedies == ADVISE_REMEDIES_MAX) {
        return false;
    }
    for (uint32_t i = 0; i < finding->n_lines; i++) {
        if (is_written(a, a->n_remedies, finding->lines[i].key, finding->lines[i].block)) {
            return false;
        }
    }
    remedy->finding = *finding;
    // What was seen to help is kept where the model shows no difference.
    remedy->sure = finding->rule->helped ? ADVISE_SEEN : ADVISE_SIMULATED;
    a->n_remedies++;
    return true;
}

// The configuration with the lines of all remedies but `left_out` written into it. `settings` has
// room for them.
static void treat(const struct campaign_advise *a, uint32_t left_out, struct config *treated,
                  struct config_setting *settings)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < a->config.n_settings; i++) {
        settings[n] = a->config.settings[i];
        settings[n].overridden =
            settings[n].overridden ||
            is_written(a, left_out, settings[n].key, &a->config.blocks[settings[n].block]);
        n++;
    }
    for (uint32_t i = 0; i < a->n_remedies; i++) {
        const struct doctor_finding *finding = &a->remedies[i].finding;

        for (uint32_t k = 0; is_in(a, i, left_out) && k < finding->n_lines; k++) {
            const struct config_block *block = finding->lines[k].block;

            settings[n++] = (struct config_setting){
                .key = finding->lines[k].key,
                .value = finding->lines[k].value,
                .line = finding->line,
                .block = block != NULL ? (uint32_t)(block - a->config.blocks) : 0};
        }
    }
    *treated = a->config;
    treated->settings = settings;
    treated->n_settings = n;
}

// What a line replaces is a setting of today's configuration, not of the copy that was examined.
static void point_to_today(struct campaign_advise *a, const struct config_setting *copies)
{
    for (uint32_t i = 0; i < a->n_remedies; i++) {
        struct doctor_finding *finding = &a->remedies[i].finding;

        for (uint32_t k = 0; k < finding->n_lines; k++) {
            const struct config_setting *old = finding->lines[k].replaces;
            bool copied = old >= copies && old < copies + a->config.n_settings;

            finding->lines[k].replaces = copied ? &a->config.settings[old - copies] : old;
        }
    }
}

void advise_find_remedies(struct campaign_advise *a)
{
    const size_t room = a->config.n_settings + ADVISE_REMEDIES_MAX * DOCTOR_LINES_MAX;
    struct config_setting *settings = calloc(room + 1, sizeof(*settings));
    struct doctor_report *report = malloc(sizeof(*report));
    bool more = true;

    a->failed = a->failed || settings == NULL || report == NULL;
    if (!a->failed) {
        doctor_examine(&a->report, &a->config, a->options.today);
        *report = a->report;
    }
    for (uint32_t round = 0; !a->failed && more && round < ROUNDS_MAX; round++) {
        struct config treated;

        more = false;
        for (uint32_t i = 0; i < report->n_findings; i++) {
            more = add_remedy(a, &report->findings[i]) || more;
        }
        treat(a, a->n_remedies, &treated, settings);
        doctor_examine(report, &treated, a->options.today);
    }
    if (settings != NULL) {
        point_to_today(a, settings);
    }
    free(settings);
    free(report);
}

static bool has_finding(const struct doctor_report *report, const struct doctor_rule *rule)
{
    for (uint32_t i = 0; i < report->n_findings; i++) {
        if (report->findings[i].rule == rule) {
            return true;
        }
    }
    return false;
}

void advise_drop_moot(struct campaign_advise *a)
{
    const size_t room = a->config.n_settings + ADVISE_REMEDIES_MAX * DOCTOR_LINES_MAX;
    struct config_setting *settings = calloc(room + 1, sizeof(*settings));
    struct doctor_report *report = malloc(sizeof(*report));

    a->failed = a->failed || settings == NULL || report == NULL;
    for (uint32_t i = 0; !a->failed && i < a->n_remedies; i++) {
        struct config treated;

        treat(a, i, &treated, settings);
        doctor_examine(report, &treated, a->options.today);
        if (a->remedies[i].sure != ADVISE_UNNEEDED &&
            !has_finding(report, a->remedies[i].finding.rule)) {
            a->remedies[i].sure = ADVISE_UNNEEDED;
            a->changed = true;
        }
    }
    free(settings);
    free(report);
}
