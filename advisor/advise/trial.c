// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/trial.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/keys.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/storage_profiles.h"
#include "util/json.h"

const struct advise_failure_info *advise_failure_info(enum advise_failure failure)
{
    static const struct advise_failure_info failures[ADVISE_FAILURES] = {
        [ADVISE_CRASH] = {"killed", "Process crash", "kill: master"},
        [ADVISE_SHUTDOWN] = {"stopped", "Graceful shutdown", "terminate: master, grace: 30 s"},
        [ADVISE_NODE_LOSS] = {"node-lost", "Node loss", "node-loss: master"},
    };
    return &failures[failure];
}

bool advise_job_check(struct advise_job *job, bool succeeded)
{
    if (!succeeded && job->status <= ADVISE_INTERRUPTED) {
        job->status = ADVISE_NO_MEMORY;
    }
    return succeeded;
}

// --- loading -------------------------------------------------------------------------------------

static int load(const struct advise_input *input, const struct hazard_overrides *more,
                struct scenario *scenario)
{
    struct scenario_overrides overrides = *input->overrides;
    struct hazard_overrides all = {.failed = more->failed};
    int error = SCENARIO_ENOMEM;
    memset(scenario, 0, sizeof(*scenario));
    for (uint32_t i = 0; i < overrides.n_sets; i++) {
        hazard_overrides_add(&all, "%s", overrides.sets[i]);
    }
    for (uint32_t i = 0; i < more->n_sets; i++) {
        hazard_overrides_add(&all, "%s", more->sets[i]);
    }
    overrides.sets = all.sets;
    overrides.n_sets = all.n_sets;
    if (!all.failed) {
        error = input->text != NULL ? scenario_parse(scenario, input->path, input->text,
                                                     strlen(input->text), &overrides)
                                    : scenario_load(scenario, input->path, &overrides);
    }
    hazard_overrides_release(&all);
    return error;
}

// FLINK_OLDER if the text names no version that recovers batch jobs.
static enum scenario_flink_version version_of(const char *text)
{
    enum scenario_flink_version version = scenario_flink_version_read(text);
    bool is_later = version == FLINK_OLDER && strtol(text, NULL, 10) >= 2; // than Recoup knows
    return is_later ? FLINK_VERSIONS - 1 : version;
}

static void follow_version(const char *stated, struct hazard_overrides *overrides)
{
    if (version_of(stated) != FLINK_OLDER) {
        hazard_overrides_add(overrides, "profile=flink-%s",
                             scenario_flink_version_text(version_of(stated)));
    }
    if (scenario_flink_recovers_nothing(stated)) {
        hazard_overrides_add(overrides, "config." KEY_RECOVERY "=false");
    }
}

void advise_config_overrides(const struct config *config, const char *path,
                             struct hazard_overrides *overrides)
{
    struct results_text quoted = {0};
    if (config->n_overlays == 0) {
        util_yaml_scalar(&quoted, path);
    } else {
        struct results_json json;
        results_json_init(&json, &quoted);
        results_json_array(&json);
        for (uint32_t i = 0; i <= config->n_overlays; i++) {
            results_json_string(&json, i == 0 ? path : config->overlays[i - 1]);
        }
        results_json_end_array(&json);
    }
    hazard_overrides_add(overrides, "config-file=%s", results_text_string(&quoted));
    overrides->failed = overrides->failed || quoted.failed;
    results_text_release(&quoted);
    if (config_is_for_yarn(config)) {
        hazard_overrides_add(overrides, "preset=yarn-zookeeper");
    }
    follow_version(config->version, overrides);
}

// `original` is the job's scenario as written, or zeroed if that is invalid on its own.
static void find_base(struct advise_job *job, const struct scenario *original)
{
    const struct config *config = job->input.config != NULL ? job->input.config : original->cluster;
    const char *stated = config != NULL ? config->version : "";
    bool is_hardened =
        original->profile_given && original->config.profile == RECOUP_PROFILE_HARDENED;
    if (is_hardened || !original->profile_given) { // the advice is for Flink
        hazard_overrides_add(&job->base, "profile=flink-1.20");
    }
    if (job->input.config != NULL) {
        advise_config_overrides(config, job->input.config_path, &job->base);
    } else {
        follow_version(stated, &job->base);
    }
    if (is_hardened && job->input.keeps_profile) {
        hazard_overrides_add(&job->base, "profile=hardened");
    }
    if (scenario_flink_recovers_nothing(stated)) {
        (void)snprintf(job->note, sizeof(job->note), "Flink %.10s has no batch job recovery.",
                                                     stated);
    }
}

static void note_storage(struct advise_job *job, const struct scenario *original)
{
    const char *used = scenario_storage_profile(job->scenario.config.storage.kind)->name;
    for (uint32_t i = 0; job->note[0] == '\0' && i < original->n_values; i++) {
        const struct scenario_value *value = &original->values[i];
        if (strcmp(value->path, "storage.profile") == 0 && value->origin != SCENARIO_DEFAULT &&
            value->origin != SCENARIO_PRESET && strcmp(value->value, used) != 0) {
            (void)snprintf(
                job->note, sizeof(job->note),
                "The storage is %s, as in the configuration. The scenario specifies %.40s.", used,
                value->value);
        }
    }
}

unsigned advise_node_workers(const struct advise_job *job)
{
    const struct model_cluster *cluster = &job->scenario.config.cluster;
    return cluster->workers > 1 || !cluster->restart_never ? 1 : 0;
}

bool advise_job_load(struct advise_job *job, const struct advise_variant *variant,
                     struct scenario *scenario)
{
    struct hazard_overrides all = {.failed = job->base.failed};
    memset(scenario, 0, sizeof(*scenario));
    if (job->status != ADVISE_OK) {
        return false;
    }
    for (uint32_t i = 0; i < job->base.n_sets; i++) {
        hazard_overrides_add(&all, "%s", job->base.sets[i]);
    }
    if (!variant->keeps_faults) {
        hazard_overrides_add(&all,
                             "faults=[{name: death, at: {uniform: {from: 0%%, to: 100%%}}, %s}]",
                             advise_failure_info(variant->failure)->fault);
    }
    if (variant->failure == ADVISE_NODE_LOSS) {
        hazard_overrides_add(&all, "faults.death.workers=%u", advise_node_workers(job));
    }
    for (uint32_t i = 0; variant->plan != NULL && i < variant->plan->n_findings; i++) {
        if (variant->plan->findings[i].hazard != variant->omitted) {
            hazard_overrides_add_fix(&all, &job->context, &variant->plan->findings[i].fix);
        }
    }
    if (variant->extra != NULL) {
        hazard_overrides_add_fix(&all, &job->context, variant->extra);
    }
    if (variant->set != NULL) {
        hazard_overrides_add(&all, "%s", variant->set);
    }
    int error = load(&job->input, &all, scenario);
    hazard_overrides_release(&all);
    if (error != SCENARIO_OK) {
        job->status = error == SCENARIO_INVALID ? ADVISE_INVALID : ADVISE_NO_MEMORY;
        job->rejected = *scenario;
        memset(scenario, 0, sizeof(*scenario));
    }
    return error == SCENARIO_OK;
}

enum advise_status advise_job_open(struct advise_job *job, const struct advise_input *input)
{
    *job = (struct advise_job){.input = *input, .context = hazard_context_of_config(input->config)};
    if (input->path != NULL) {
        struct scenario original;
        int error = load(input, &job->base, &original);
        (void)advise_job_check(job, error != SCENARIO_ENOMEM);
        if (error != SCENARIO_OK) {
            scenario_release(&original); // errors that matter come up again in the next load
        }
        find_base(job, &original);
        if (advise_job_load(job, &(struct advise_variant){0}, &job->scenario)) {
            job->context = hazard_context_of_scenario(&job->scenario);
            note_storage(job, &original);
        }
        scenario_release(&original);
    }
    job->context.today = input->today;
    if (input->config != NULL) {
        job->context.config_path = input->config->path;
    }
    return job->status;
}

void advise_job_release(struct advise_job *job)
{
    hazard_overrides_release(&job->base);
    scenario_release(&job->scenario);
    scenario_release(&job->rejected);
}

// --- trials --------------------------------------------------------------------------------------

void advise_trial_run(struct advise_job *job, const struct advise_variant *variant,
                      struct advise_trial *trial)
{
    struct campaign_many *campaign = &trial->campaign;
    uint32_t seeds = job->input.seeds;
    memset(trial, 0, sizeof(*trial));
    trial->records = calloc(seeds, sizeof(const struct results_record *));
    if (!advise_job_check(job,
                          trial->records != NULL &&
                              campaign_many_init(campaign, 1, job->scenario.config.seed, seeds))) {
        return;
    }
    campaign_many_stratify(campaign, job->scenario.config.seed);
    trial->n_records = seeds;
    campaign->invariants_on = variant->checks_invariants;
    campaign->version = job->input.version;
    if (advise_job_load(job, variant, &campaign->cases[0].scenario)) {
        job->status = job->input.execute(job->input.execute_context, campaign);
    }
    for (uint32_t i = 0; i < seeds; i++) {
        trial->records[i] = campaign->runs[i].ended ? &campaign->runs[i].record : NULL;
    }
    (void)advise_job_check(job, results_summarize(trial->records, seeds, &trial->summary));
}

struct results_comparison advise_trial_compare(struct advise_job *job,
                                               const struct advise_trial *baseline,
                                               const struct advise_trial *candidate)
{
    struct results_comparison comparison = {0};
    uint32_t n =
        baseline->n_records < candidate->n_records ? baseline->n_records : candidate->n_records;
    (void)advise_job_check(job,
                           results_compare(baseline->records, candidate->records, n, &comparison));
    return comparison;
}

void advise_trial_release(struct advise_trial *trial)
{
    campaign_many_release(&trial->campaign);
    free((void *)trial->records);
    trial->records = NULL;
    trial->n_records = 0;
}
