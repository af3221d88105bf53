// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/run/assumptions.h"

#include <stdio.h>
#include <string.h>

#include "loader/storage_profiles.h"

static const struct scenario_value *find_assumed(const struct scenario *scenario,
                                                 const struct model_stage *stage, const char *key)
{
    const struct scenario_value *value = scenario_find_stage_value(scenario, stage, key);
    return value != NULL && value->assumed ? value : NULL;
}

void run_describe_assumed_reading(const struct scenario *scenario, struct util_text *text)
{
    const struct model_config *config = &scenario->config;
    bool reads_to_end = false, reads_at_once = false;
    for (uint32_t i = 0; !config->has_remote_shuffle && i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        bool *kind = stage->reading_share_nano > 0 ? &reads_to_end : &reads_at_once;
        *kind = *kind || find_assumed(scenario, stage, "reading") != NULL;
    }
    if (reads_to_end || reads_at_once) {
        util_text_format(text, "%sSubtasks read their inputs %s (reading).",
                         text->size > 0 ? " " : "",
                         !reads_at_once ? "until they end"
                         : reads_to_end ? "until they end, and small ones within 10 s"
                                        : "within 10 s, because these are small");
    }
}

static bool has_origin(const struct scenario *scenario, const char *path,
                       enum scenario_origin origin)
{
    const struct scenario_value *value = scenario_find_value(scenario, path);
    return value != NULL && value->origin == origin;
}

void run_describe_assumed_storage(const struct scenario *scenario, struct util_text *text)
{
    const struct model_storage *storage = &scenario->config.storage;
    if (!scenario->config.options.recovery_enabled || storage->kind == MODEL_STORAGE_IDEAL ||
        !has_origin(scenario, "storage.profile", SCENARIO_PRESET)) {
        return;
    }
    util_text_format(text, "%sThe event log is on %s (storage.profile).", text->size > 0 ? " " : "",
                     scenario_storage_profile(storage->kind)->title);
    if (storage->durable_at == RECOUP_DURABLE_AT_CLOSE &&
        !has_origin(scenario, "storage.flush", SCENARIO_DEFAULT)) {
        util_text_add(text, " A flush persists nothing there.");
    }
}

static bool is_given(const struct scenario *scenario, const struct model_stage *stage)
{
    const struct scenario_value *value =
        scenario_find_stage_value(scenario, stage, "source.assignment");
    return value != NULL && value->origin != SCENARIO_DEFAULT;
}

void run_describe_assumed_assignment(const struct scenario *scenario, struct util_text *text)
{
    const struct model_config *config = &scenario->config;
    uint64_t slots = (uint64_t)config->cluster.workers * config->cluster.slots;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        // With less than two waves, the subtasks run for most of the stage in any case.
        if (stage->source.present && stage->source.assignment == MODEL_ASSIGNMENT_PULL &&
            stage->parallelism >= 2 * slots && stage->source.splits > slots &&
            !is_given(scenario, stage)) {
            util_text_format(text, "%s" RUN_PULLED_SPLITS ".", text->size > 0 ? " " : "",
                             stage->name);
            return;
        }
    }
}

void run_print_assumed_splits(const struct scenario *scenario, struct util_text *text)
{
    const struct model_config *config = &scenario->config;
    bool assumes_number = false, assumes_size = false;
    for (uint32_t i = 0; config->options.recovery_enabled && i < config->n_stages; i++) {
        const struct model_stage *stage = &config->stages[i];
        if (stage->source.present && stage->coordinator.batch_snapshot) {
            assumes_number = assumes_number || find_assumed(scenario, stage, "source.splits");
            assumes_size = assumes_size || find_assumed(scenario, stage, "source.split-state");
        }
    }
    if (assumes_number && assumes_size) {
        util_text_add(
            text,
            "Bytes are estimates: set splits and split-state (import --splits, --split-path).");
    } else if (assumes_number) {
        util_text_add(text,
                      "Bytes rest on one split per subtask: set source.splits (import --splits).");
    } else if (assumes_size) {
        util_text_add(
            text, "Bytes rest on an assumed split size: set split-state (import --split-path).");
    }
}
