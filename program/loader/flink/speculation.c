// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the job's files decide about speculative execution. A stored scenario lacks those files, so
// each such fact becomes one of its values.
#include <string.h>

#include "loader/flink/facts.h"
#include "loader/flink/tables.h"
#include "util/names.h"

#define ICEBERG_COPIES_VERSION 110u

// The sentence must last as long as the scenario.
static void record_shown(struct scenario_loader *loader, const char *path, const char *text,
                         const char *source)
{
    struct scenario_note *note = scenario_allocate(&loader->memory, sizeof(*note));

    *note = (struct scenario_note){.source = source, .is_from_script = true};
    scenario_record(loader, path, text,
                    scenario_node_default(loader, text, SCENARIO_DEFAULT, note));
}

static bool has_source(const struct model_config *config, const char *name)
{
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const char *connector = config->stages[i].source.connector;

        if (connector != NULL && strcmp(connector, name) == 0) {
            return true;
        }
    }
    return false;
}

static void bind_source_events(struct scenario_loader *loader)
{
    struct model_config *config = &loader->draft.config;
    const struct scenario_node *stated =
        scenario_node_find(scenario_node_find(loader->root, "job"), "forbids-speculation");
    struct scenario_evidence shown = {.rank = scenario_rank_of_files(loader),
                                      .agrees = config->forbids_speculation};
    const char *source = config_find_unattributed_source(
        scenario_config_so_far(loader), has_source(config, "paimon"), &shown.place);

    if (source != NULL) {
        shown.value = "true";
        shown.clause = scenario_print(&loader->memory, "the job reads with %s", source);
    }
    if (scenario_merge_fact(loader, SCENARIO_FACT_SOURCE_EVENTS, stated, &shown)) {
        config->forbids_speculation = true;
        record_shown(loader, "job.forbids-speculation", "true", shown.clause);
    }
    config->forbids_speculation = config->forbids_speculation || has_source(config, "hybrid");
}

// Iceberg's Sink V2 allows concurrent attempts only from Iceberg 1.10 on.
static void follow_iceberg(struct scenario_loader *loader, struct model_stage *stages)
{
    const unsigned iceberg = config_iceberg_version(scenario_config_so_far(loader));
    bool is_affected = false;

    for (uint32_t i = 0; i < loader->draft.config.n_stages; i++) {
        const struct model_stage *sink = &stages[i];
        const struct model_stage *collector =
            sink->collector != MODEL_NO_STAGE ? &stages[sink->collector] : NULL;

        if (!sink->commits_by_job_id || iceberg == 0 || iceberg >= ICEBERG_COPIES_VERSION) {
            continue;
        }
        is_affected = stages[i].forbids_copies = true;
        for (uint32_t k = 0; collector != NULL && k < collector->n_inputs; k++) {
            stages[collector->inputs[k].stage].forbids_copies = true;
        }
    }
    if (is_affected) {
        record_shown(loader, "config.pipeline.jars",
                     scenario_print(&loader->memory, "iceberg-flink-runtime-1.20-%u.%u.0.jar",
                                    iceberg / 100, iceberg % 100),
                     "stands for the version of Iceberg that the files name");
    }
}

void scenario_bind_speculation(struct scenario_loader *loader, struct model_stage *stages)
{
    struct model_config *config = &loader->draft.config;

    bind_source_events(loader);
    if (!config->speculation.enabled) {
        return;
    }
    follow_iceberg(loader, stages);
    config->speculation.is_in_session = config_is_session(scenario_config_so_far(loader));
    if (config->speculation.is_in_session) {
        record_shown(loader, "config." CONFIG_TARGET, "remote", "the files show a session cluster");
    }
    if (config->forbids_speculation && config->rejection == MODEL_ROOT_UNKNOWN) {
        config->rejection = MODEL_ROOT_SPECULATION_SOURCE;
    }
}

bool scenario_flink_is_of_speculation(const char *key)
{
    return key != NULL && (util_starts_with(key, "execution.batch.speculative.") ||
                           util_starts_with(key, "slow-task-detector."));
}

bool scenario_flink_needs_speculation(const char *key)
{
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);

    return row != NULL && strcmp(row->option.key, SCENARIO_SPECULATION_KEY) != 0 &&
           scenario_flink_is_of_speculation(row->option.key);
}
