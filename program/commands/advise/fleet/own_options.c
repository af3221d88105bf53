// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/advise/fleet/own_options.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "hazards/check.h"
#include "loader/flink_keys.h"
#include "util/allocate.h"
#include "util/array.h"

// The layers of the shared configuration come first.
static bool is_own_block(const struct advise_job *job, const struct config_block *block)
{
    const struct config *file = job->scenario.cluster;

    if (block->wrapper == CONFIG_WRAPPER_SCENARIO) {
        return job->keeps_own_options;
    }
    for (uint32_t i = job->input.config->n_overlays; i < file->n_overlays; i++) {
        if (block->file != NULL && strcmp(block->file, file->overlays[i]) == 0) {
            return true;
        }
    }
    return false;
}

void fleet_own_options_write(const struct advise_job *job, struct pool_reply *reply)
{
    const struct config *config = job->context.config;

    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        const struct config_block *block = &config->blocks[setting->block];
        const char *key = scenario_flink_name(setting->key);

        if (!is_own_block(job, block) ||
            scenario_flink_value(config, scenario_flink_reader(config, key), key).setting !=
                setting) {
            continue;
        }
        const char *path = hazard_path(&job->context, block);
        char *place = setting->line != 0 ? util_format("%s:%" PRIu32, path, setting->line)
                                         : util_strdup(path);

        pool_reply_text(reply, key);
        pool_reply_text(reply, place);
        free(place);
    }
}

void fleet_own_options_read(struct pool_reader *reader, struct fleet_own_options *options)
{
    uint32_t capacity = 0;

    while (!reader->failed && reader->next < reader->size) {
        UTIL_ARRAY_RESERVE(options->items, capacity, options->n + 1);
        options->items[options->n].key = pool_reader_text(reader);
        options->items[options->n++].place = pool_reader_text(reader);
    }
}

const char *fleet_own_options_find(const struct fleet_own_options *options, const char *key)
{
    for (uint32_t i = 0; i < options->n; i++) {
        if (strcmp(options->items[i].key, scenario_flink_name(key)) == 0) {
            return options->items[i].place;
        }
    }
    return NULL;
}

void fleet_own_options_release(struct fleet_own_options *options)
{
    for (uint32_t i = 0; i < options->n; i++) {
        free(options->items[i].key);
        free(options->items[i].place);
    }
    free(options->items);
    *options = (struct fleet_own_options){0};
}

void fleet_share_places(struct advise_job *job, struct config *config,
                        struct fleet_shared_places *places)
{
    const struct config *whole = job->scenario.cluster;
    struct config *file = &places->file;

    *file = *whole;
    file->blocks = places->blocks = util_calloc(whole->n_blocks + 1, sizeof(*whole->blocks));
    for (uint32_t i = 0; i < whole->n_blocks; i++) {
        places->blocks[i] = whole->blocks[i];
        places->blocks[i].writable &= !is_own_block(job, &whole->blocks[i]);
    }
    file->settings = places->file_settings =
        util_calloc(whole->n_settings + 1, sizeof(*whole->settings));
    file->n_settings = 0;
    for (uint32_t i = 0; i < whole->n_settings; i++) {
        if (!is_own_block(job, &whole->blocks[whole->settings[i].block])) {
            places->file_settings[file->n_settings++] = whole->settings[i];
        }
    }
    // A fix also replaces a scenario's own option, unless that has no line.
    places->settings = util_calloc(config->n_settings + 1, sizeof(*config->settings));
    for (uint32_t i = 0; i < config->n_settings; i++) {
        places->settings[i] = config->settings[i];
        if (is_own_block(job, &config->blocks[config->settings[i].block])) {
            places->settings[i].line = 0;
        }
    }
    config->settings = places->settings;
    job->scenario.cluster = file;
}

void fleet_shared_places_release(struct fleet_shared_places *places)
{
    free(places->blocks);
    free(places->file_settings);
    free(places->settings);
    *places = (struct fleet_shared_places){0};
}
