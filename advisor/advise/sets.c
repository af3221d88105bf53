// SPDX-License-Identifier: GPL-3.0-or-later
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/parts.h"
#include "scenarios/loader/flink_keys.h"

// The moment is a law, so that each seed has one, and the same in every configuration.
static const char *death_set(enum advise_death death)
{
    return death == ADVISE_KILLED
               ? "faults=[{name: death, at: {uniform: {from: 0%, to: 100%}}, kill: master}]"
               : "faults=[{name: death, at: {uniform: {from: 0%, to: 100%}}, terminate: master, "
                 "grace: 30 s}]";
}

static void add(struct advise_sets *sets, const char *path, const char *value)
{
    (void)snprintf(sets->texts[sets->n], sizeof(sets->texts[0]), "%s=%s", path, value);
    sets->list[sets->n] = sets->texts[sets->n];
    sets->n++;
}

void advise_sets_begin(struct advise_sets *sets, const struct config *config,
                       const char *config_path, enum advise_death death)
{
    enum scenario_flink_version version = scenario_flink_version_read(config->version);
    char profile[32];

    sets->n = 0;
    // What only the hardened profile has is no help to a user of Flink.
    (void)snprintf(profile, sizeof(profile), "flink-%s",
                   scenario_flink_version_text(version == FLINK_OLDER ? FLINK_1_20 : version));
    add(sets, "profile", profile);
    if (config_path != NULL) {
        (void)snprintf(sets->config, sizeof(sets->config), "config-file=%s", config_path);
        sets->list[sets->n++] = sets->config;
        if (config_is_for_yarn(config)) {
            add(sets, "preset", "yarn-zookeeper");
        }
    }
    if (scenario_flink_recovers_nothing(config->version)) {
        add(sets, "config.execution.batch.job-recovery.enabled", "false");
    }
    sets->list[sets->n++] = death_set(death);
}

void advise_sets_add(struct advise_sets *sets, const struct advise_remedy *remedy)
{
    static const char enabled[] = "execution.batch.job-recovery.enabled";

    for (uint32_t i = 0; i < remedy->finding.n_lines; i++) {
        const struct doctor_line *line = &remedy->finding.lines[i];
        bool workers = line->block != NULL && line->block->role == CONFIG_WORKERS;
        char path[sizeof(sets->texts[0]) / 2];

        // The one key that counts in both, and that a scenario has twice.
        (void)snprintf(path, sizeof(path), "config.%s",
                       workers && strcmp(line->key, enabled) == 0 ? "recoup.worker.recovery-enabled"
                                                                  : line->key);
        add(sets, path, line->value);
    }
}

// STORE-HANG is about stages whose parallelism Flink decides at run time.
bool advise_is_of_job(const struct advise_remedy *remedy, const struct model_config *job)
{
    if (strcmp(remedy->finding.rule->id, "STORE-HANG") != 0) {
        return true;
    }
    for (uint32_t i = 0; i < job->n_stages; i++) {
        if (job->stages[i].parallelism == 0) {
            return true;
        }
    }
    return false;
}

int campaign_advise_load(const struct campaign_advise_options *options, uint32_t percent,
                         struct scenario *scenario)
{
    struct advise_sets *sets = calloc(1, sizeof(*sets));
    char crash[64];
    int status = SCENARIO_ENOMEM;

    if (sets != NULL) {
        advise_sets_begin(sets, options->config, options->config_path, ADVISE_KILLED);
        (void)snprintf(crash, sizeof(crash), "faults=[{at: %u%%, kill: master}]", percent);
        sets->list[sets->n++] = crash; // in the place of the one at any time
        status = campaign_many_load(scenario, options->path, options->overrides, sets->list,
                                    sets->n);
    }
    free(sets);
    return status;
}
