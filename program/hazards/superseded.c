// SPDX-License-Identifier: GPL-3.0-or-later
#include "hazards/superseded.h"

#include <string.h>

#include "hazards/check.h"
#include "loader/options.h"

// The values of restart-strategy.type with which Flink reads `key`; NULL for other options.
static const char *strategy_names(const char *key)
{
    static const struct {
        const char *prefix, *names;
    } strategies[] = {
        {"restart-strategy.fixed-delay.", "fixed-delay|fixeddelay"},
        {"restart-strategy.failure-rate.", "failure-rate|failurerate"},
        {"restart-strategy.exponential-delay.", "exponential-delay|exponentialdelay"},
    };
    for (size_t i = 0; i < sizeof(strategies) / sizeof(strategies[0]); i++) {
        if (strncmp(key, strategies[i].prefix, strlen(strategies[i].prefix)) == 0) {
            return strategies[i].names;
        }
    }
    return NULL;
}

// Another process or job of the file may still select the strategy, and inherit its options.
static bool is_selected_elsewhere(const struct config *config, uint32_t block, const char *names)
{
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *type = &config->settings[i];
        if (type->block != block && !type->overridden && !config->blocks[block].of_job &&
            strcmp(scenario_flink_name(type->key), KEY_RESTART) == 0 &&
            scenario_choice_index(names, type->value, true) >= 0) {
            return true;
        }
    }
    return false;
}

static bool supersedes(const struct config *config, const struct hazard_option *option,
                       const struct config_setting *setting)
{
    if (option->block != &config->blocks[setting->block] || !option->block->writable ||
        setting == option->replaces || setting->field != NULL || setting->line == 0) {
        return false;
    }
    if (strcmp(scenario_flink_name(setting->key), scenario_flink_name(option->key)) == 0) {
        // An option that a manifest's field overrides applies again when the field is removed.
        return option->replaces != NULL && option->replaces->field == NULL;
    }
    const char *names = strategy_names(setting->key);
    return names != NULL && hazard_option_is(option, KEY_RESTART) &&
           scenario_choice_index(names, option->value, true) < 0 &&
           !is_selected_elsewhere(config, setting->block, names);
}

const struct config_setting *hazard_next_superseded(const struct hazard_context *context,
                                                    const struct hazard_finding *finding,
                                                    const struct config_setting *previous)
{
    // An option's block is in the user's file, or in the scenario that extends it.
    const struct config *file = hazard_file(context);
    const struct config *configs[] = {file, context->config != file ? context->config : NULL};
    bool is_past = previous == NULL;
    for (size_t c = 0; c < 2 && finding->exemption == NULL; c++) {
        for (uint32_t i = 0; configs[c] != NULL && i < configs[c]->n_settings; i++) {
            const struct config_setting *setting = &configs[c]->settings[i];
            for (uint32_t k = 0; is_past && k < finding->fix.n_options; k++) {
                if (supersedes(configs[c], &finding->fix.options[k], setting)) {
                    return setting;
                }
            }
            is_past = is_past || setting == previous;
        }
    }
    return NULL;
}

const struct config_block *hazard_superseded_block(const struct hazard_context *context,
                                                   const struct config_setting *setting)
{
    // The scenario's configuration begins with copies of the file's blocks.
    return &context->config->blocks[setting->block];
}
