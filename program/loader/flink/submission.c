// SPDX-License-Identifier: GPL-3.0-or-later
//
// What Flink decides before a job runs: whether it accepts the job, and how many slots the job
// gets.
#include <inttypes.h>
#include <string.h>

#include "loader/loader.h"

static const char *text_of(const struct scenario_node *node)
{
    return node != NULL && node->kind == SCENARIO_NODE_SCALAR ? node->text : "";
}

static bool is_one_of(const char *text, const char *choices)
{
    return scenario_choice_index(choices, text, true) >= 0;
}

// --- rejection -----------------------------------------------------------------------------------

bool scenario_flink_rejects_exchanges(const struct scenario_flink_exchanges *exchanges)
{
    if (exchanges->version == FLINK_1_16) {
        return false; // its batch jobs get the Default scheduler
    }
    // The shuffle mode does not apply to DataSet jobs.
    bool is_by_mode =
        !exchanges->is_dataset && is_one_of(exchanges->shuffle_mode, "ALL_EXCHANGES_PIPELINED");
    // A job that is known to run with pipelined exchanges selects the Default scheduler itself,
    // unless the configuration names another. Adaptive means AdaptiveBatch for a batch job.
    return exchanges->scheduler[0] == '\0'
               ? is_by_mode && !exchanges->is_pipelined
               : (is_by_mode || exchanges->is_pipelined) &&
                     is_one_of(exchanges->scheduler, "Adaptive|AdaptiveBatch");
}

// Arguments and statements are laid over a config.yaml that Recoup has not seen.
bool scenario_shows_all_options(const struct config *cluster)
{
    return cluster != NULL && cluster->n_blocks > 0 && config_missing(cluster) == NULL &&
           cluster->blocks[0].wrapper != CONFIG_WRAPPER_DYNAMIC;
}

static bool lacks_storage(const struct scenario_loader *loader, const struct scenario_node *config)
{
    const struct scenario_draft *draft = &loader->draft;
    if (config == NULL || !scenario_shows_all_options(config->cluster) ||
        draft->storage_dir != NULL ||
        scenario_flink_is_later(config->cluster, "high-availability.storageDir") ||
        scenario_flink_ha_is_managed(
            text_of(scenario_config_node(config, "high-availability.type")))) {
        return false;
    }
    return draft->ha_type > MODEL_HA_NONE ||
           (draft->config.options.recovery_enabled && loader->no_recovery == NULL);
}

void scenario_bind_submission(struct scenario_loader *loader, const struct scenario_node *config)
{
    const struct scenario_node *job = scenario_node_find(loader->root, "job");
    const struct scenario_flink_exchanges exchanges = {
        .version = loader->flink,
        .scheduler = text_of(scenario_config_node(config, "jobmanager.scheduler")),
        .shuffle_mode = text_of(scenario_config_node(config, "execution.batch-shuffle-mode")),
        .is_dataset = is_one_of(text_of(scenario_node_find(job, "dataset")), "true"),
        .is_pipelined = is_one_of(text_of(scenario_node_find(job, "pipelined")), "true")};
    struct model_config *model = &loader->draft.config;
    if (model->profile != RECOUP_PROFILE_FLINK_1_20) {
        return;
    }
    const bool exits_at_start =
        model->has_shuffle_tier && model->options.recovery_enabled && loader->flink >= FLINK_2_0;
    model->rejection = lacks_storage(loader, config)                  ? MODEL_ROOT_STORAGE_DIR
                       : exits_at_start                               ? MODEL_ROOT_SHUFFLE_TIER
                       : scenario_flink_rejects_exchanges(&exchanges) ? MODEL_ROOT_SHUFFLE
                                                                      : MODEL_ROOT_UNKNOWN;
    // Other options of the file decide it too, so the scenario's identity must include it.
    if (model->rejection == MODEL_ROOT_STORAGE_DIR) {
        scenario_buffer_print(&loader->memory, &loader->canonical, "rejected = STORAGE-DIR\n");
    }
}

// --- slots ---------------------------------------------------------------------------------------

void scenario_flink_bind_slot_limit(struct scenario_loader *loader,
                                    const struct scenario_option *row,
                                    const struct scenario_node *node)
{
    int64_t limit = 0;
    if (!scenario_flink_read(scenario_flink_keys_find(row->key), text_of(node), &limit)) {
        scenario_error(loader, node->place,
                       "Flink rejects this %s; write a number of slots",
                       row->key);
        return;
    }
    loader->draft.slot_limit = (uint32_t)limit;
    scenario_record(loader, "config." SCENARIO_SLOT_LIMIT_KEY,
                    scenario_print(&loader->memory, "%" PRId64, limit), node);
}

void scenario_limit_slots(struct scenario_loader *loader)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct scenario_node *stated = scenario_node_find(config, SCENARIO_SLOTS_KEY);
    struct model_cluster *cluster = &loader->draft.config.cluster;
    uint64_t wanted = (uint64_t)cluster->workers * cluster->slots;
    uint32_t limit = loader->draft.slot_limit;
    int64_t slots = 0;
    bool is_stated = scenario_units_integer(text_of(stated), &slots) == SCENARIO_UNITS_OK &&
                     slots > 0 && slots <= MODEL_SLOTS_MAX;
    if (limit == 0 || limit >= wanted) {
        return;
    }
    struct scenario_place place = scenario_node_find(config, SCENARIO_SLOT_LIMIT_KEY)->place;
    if (is_stated && slots > limit) {
        scenario_error(
            loader, place,
            "Flink can start no TaskManager, because this limit is below " SCENARIO_SLOTS_KEY
            " (%" PRId64 "); raise it",
            slots);
        return;
    }
    loader->draft.workers_before_limit = cluster->workers;
    // Flink starts only whole TaskManagers, of the size that its own configuration states.
    cluster->slots = is_stated ? (uint32_t)slots : cluster->slots < limit ? cluster->slots : limit;
    cluster->workers = limit / cluster->slots;
    cluster->workers = cluster->workers < MODEL_WORKERS_MAX ? cluster->workers : MODEL_WORKERS_MAX;
    if (is_stated) {
        scenario_record(loader, "config." SCENARIO_SLOTS_KEY,
                        scenario_print(&loader->memory, "%" PRId64, slots), stated);
    }
    scenario_warning(loader, place,
                     SCENARIO_SLOT_LIMIT_KEY " reduces the scenario's %" PRIu64 " slots to %" PRIu32
                                             " (TaskManagers: %" PRIu32 ")",
                     wanted, cluster->workers * cluster->slots, cluster->workers);
}
