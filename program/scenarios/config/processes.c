// SPDX-License-Identifier: GPL-3.0-or-later
//
// The processes of one role that a file configures separately, such as two Compose services.
#include <string.h>

#include "scenarios/config/parts.h"

uint32_t config_process_number(const struct config *config, enum config_role role, const char *name,
                               bool *is_new)
{
    uint32_t last = 0;
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        const struct config_process *known = &config->blocks[i].process;
        if (known->number != 0 && config->blocks[i].role == role &&
            strcmp(known->name, name) == 0) {
            *is_new = false;
            return known->number;
        }
        last = known->number > last ? known->number : last;
    }
    *is_new = true;
    return last + 1;
}

static const struct config_block *process_after(const struct config *config, enum config_role role,
                                                uint32_t number)
{
    const struct config_block *found = NULL;
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        const struct config_block *block = &config->blocks[i];
        if (block->role == role && block->process.kind != CONFIG_PROCESS_HELPER &&
            block->process.number > number &&
            (found == NULL || block->process.number < found->process.number)) {
            found = block;
        }
    }
    return found;
}

const struct config_block *config_next_process(const struct config *config, enum config_role role,
                                               const struct config_block *previous)
{
    if (previous != NULL) {
        return process_after(config, role, previous->process.number);
    }
    if (config->viewed != NULL && config->viewed->role == role) {
        return NULL;
    }
    const struct config_block *first = process_after(config, role, 0);
    return first != NULL && process_after(config, role, first->process.number) != NULL ? first
                                                                                       : NULL;
}

struct config config_view(const struct config *config, const struct config_block *process)
{
    struct config view = *config;
    view.viewed = process != NULL ? process : config->viewed;
    return view;
}

bool config_blocks_meet(const struct config_block *a, const struct config_block *b)
{
    return a->role != b->role || a->process.number == 0 || b->process.number == 0 ||
           a->process.number == b->process.number;
}

bool config_shows(const struct config *config, const struct config_block *block)
{
    return config->viewed == NULL || config_blocks_meet(config->viewed, block);
}
