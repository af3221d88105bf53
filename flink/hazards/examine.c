// SPDX-License-Identifier: GPL-3.0-or-later
#include <stdio.h>
#include <string.h>

#include "flink/hazards/rules.h"
#include "models/config.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/storage_profiles.h"

static struct doctor_patient patient_of(const struct config *config)
{
    struct doctor_patient patient = {.config = config};
    const struct scenario_flink_value type = scenario_flink_value(config, CONFIG_MASTER, HA_TYPE);
    const struct scenario_flink_value enabled =
        scenario_flink_value(config, CONFIG_MASTER, RECOVERY_ENABLED);
    const struct scenario_flink_value directory =
        scenario_flink_value(config, CONFIG_MASTER, STORAGE_DIR);
    const struct scenario_storage_scheme *scheme =
        directory.is_set ? scenario_storage_scheme_of(directory.text) : NULL;
    const struct config_setting *mode =
        config_find(config, CONFIG_MASTER, "execution.runtime-mode");
    bool batch = mode != NULL && scenario_choice_index("batch", mode->value, true) == 0;
    bool streaming = mode != NULL && scenario_choice_index("streaming", mode->value, true) == 0;
    patient.ha = scenario_flink_ha_type(type.text);
    patient.is_old = scenario_flink_recovers_nothing(config->version);
    patient.recovers = patient.ha != MODEL_HA_NONE && enabled.number != 0 && !patient.is_old;
    patient.streams =
        !batch && enabled.number == 0 &&
        (streaming || config->streams ||
         config_find(config, CONFIG_MASTER, "execution.checkpointing.interval") != NULL);
    patient.local = scheme != NULL && scheme->kind == MODEL_STORAGE_POSIX;
    patient.closes = scheme != NULL && scenario_storage_profile(scheme->kind)->storage.durable_at ==
                                           RECOUP_DURABLE_AT_CLOSE;
    patient.version = scenario_flink_version_read(config->version);
    return patient;
}

// A comment that accepts a rule counts with a date that is not over and a reason.
static void accept(const struct config *config, const char *today, struct doctor_finding *finding)
{
    for (uint32_t i = 0; i < config->n_allowances; i++) {
        const struct config_allowance *allowance = &config->allowances[i];
        if (scenario_choice_index(finding->rule->id, allowance->rule, true) != 0) {
            continue;
        }
        bool holds = allowance->until[0] != '\0' && allowance->reason[0] != '\0' &&
                     strcmp(allowance->until, today) >= 0;
        finding->accepted = holds ? allowance : finding->accepted;
        finding->expired = holds ? finding->expired : allowance;
    }
}

static void keep(struct doctor_report *report, const struct config *config, const char *today,
                 struct doctor_finding *finding)
{
    accept(config, today, finding);
    if (report->n_findings == DOCTOR_FINDINGS_MAX) {
        return; // of one kind: a file of slips
    }
    report->findings[report->n_findings++] = *finding;
    if (finding->accepted != NULL) {
        report->n_accepted++;
    } else if (finding->rule->severity == DOCTOR_ERROR) {
        report->n_errors++;
    } else if (finding->rule->severity == DOCTOR_WARNING) {
        report->n_warnings++;
    } else {
        report->n_notes++;
    }
}

// Every setting on its own: values that Flink refuses, or keys that it does not know.
static void examine_settings(struct doctor_report *report, const struct config *config,
                             const char *today, const struct doctor_rule *rule)
{
    bool values = rule->severity == DOCTOR_ERROR;
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        struct doctor_finding finding = {.rule = rule, .line = setting->line};
        bool known = scenario_flink_keys_find(setting->key) != NULL;
        if (!setting->overridden && known == values &&
            scenario_flink_setting_check(setting, finding.sentence, sizeof(finding.sentence))) {
            keep(report, config, today, &finding);
        }
    }
    struct doctor_finding crossing = {.rule = rule};
    if (values && doctor_heartbeats_cross(config, &crossing)) {
        keep(report, config, today, &crossing);
    }
    if (values && config->empty_key != NULL) {
        struct doctor_finding finding = {.rule = rule, .line = config->empty_line};
        (void)snprintf(finding.sentence, sizeof(finding.sentence),
                       "%.100s has no value; Flink refuses a config.yaml with such a key",
                       config->empty_key);
        keep(report, config, today, &finding);
    }
}

// What a comment accepts comes last, everything else keeps the order of the rules.
static void sort(struct doctor_report *report)
{
    for (uint32_t i = 1; i < report->n_findings; i++) {
        struct doctor_finding finding = report->findings[i];
        uint32_t at = i;
        for (; at > 0 && finding.accepted == NULL && report->findings[at - 1].accepted != NULL;
             at--) {
            report->findings[at] = report->findings[at - 1];
        }
        report->findings[at] = finding;
    }
}

void doctor_examine(struct doctor_report *report, const struct config *config, const char *today)
{
    struct doctor_patient patient = patient_of(config);
    memset(report, 0, sizeof(*report));
    for (uint32_t i = 0; i < doctor_entries_count; i++) {
        const struct doctor_entry *entry = &doctor_entries[i];
        struct doctor_finding finding = {.rule = &entry->rule};
        uint32_t before = report->n_findings;
        bool unsure = false;
        patient.unsure = &unsure;
        if (entry->check == NULL) {
            examine_settings(report, config, today, &entry->rule);
        } else if (entry->check(&patient, &finding) && !unsure) {
            keep(report, config, today, &finding);
        }
        report->n_unknown += unsure ? 1 : 0;
        report->n_passed += report->n_findings == before && !unsure ? 1 : 0;
    }
    sort(report);
}

uint32_t doctor_rules_count(void)
{
    return doctor_entries_count;
}

const struct doctor_rule *doctor_rules_at(uint32_t index)
{
    return &doctor_entries[index].rule;
}

const struct doctor_rule *doctor_rule_find(const char *id)
{
    for (uint32_t i = 0; i < doctor_entries_count; i++) {
        if (scenario_choice_index(doctor_entries[i].rule.id, id, true) == 0) {
            return &doctor_entries[i].rule;
        }
    }
    return NULL;
}
