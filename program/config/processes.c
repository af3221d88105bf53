// SPDX-License-Identifier: GPL-3.0-or-later
//
// The processes of one role that a file configures separately, such as two Compose services.
#include <string.h>
#include <xxhash.h>

#include "config/parts.h"

bool config_is_same_process(const struct config_process *a, const struct config_process *b)
{
    return strcmp(a->name, b->name) == 0 && strcmp(a->object_kind, b->object_kind) == 0 &&
           config_namespaces_meet(a->namespace_name, b->namespace_name);
}

uint32_t config_process_number(const struct config *config, enum config_role role,
                               const struct config_process *process, bool *is_new)
{
    uint32_t last = 0;
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        const struct config_process *known = &config->blocks[i].process;
        if (known->number != 0 && config->blocks[i].role == role && known->name != NULL &&
            config_is_same_process(known, process)) {
            *is_new = false;
            return known->number;
        }
        last = known->number > last ? known->number : last;
    }
    *is_new = true;
    return last + 1;
}

static const struct config_block *process_after(const struct config *config, enum config_role role,
                                                uint32_t number, bool skips_equal)
{
    const struct config_block *found = NULL;
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        const struct config_block *block = &config->blocks[i];
        if (block->role == role && block->process.kind != CONFIG_PROCESS_HELPER &&
            block->process.number > number && !(skips_equal && block->process.has_later_equal) &&
            (found == NULL || block->process.number < found->process.number)) {
            found = block;
        }
    }
    return found;
}

static bool has_several(const struct config *config, enum config_role role)
{
    if (config->viewed != NULL && config->viewed->role == role) {
        return false;
    }
    const struct config_block *first = process_after(config, role, 0, false);
    return first != NULL && process_after(config, role, first->process.number, false) != NULL;
}

const struct config_block *config_next_process(const struct config *config, enum config_role role,
                                               const struct config_block *previous)
{
    if (previous == NULL && !has_several(config, role)) {
        return NULL;
    }
    return process_after(config, role, previous != NULL ? previous->process.number : 0, false);
}

const struct config_block *config_next_variant(const struct config *config, enum config_role role,
                                               const struct config_block *previous)
{
    if (previous == NULL && !has_several(config, role)) {
        return NULL;
    }
    return process_after(config, role, previous != NULL ? previous->process.number : 0, true);
}

// Of everything by which a lookup can tell two processes of a role apart.
static uint64_t digest_options(const struct config *config, const struct config_block *process)
{
    uint64_t digest = process->role;
    for (uint32_t i = 0; i < config->n_settings; i++) {
        const struct config_setting *setting = &config->settings[i];
        const struct config_block *block = &config->blocks[setting->block];
        if ((block->role == process->role || block->role == CONFIG_ALL) &&
            config_blocks_meet(process, block)) {
            digest =
                XXH3_64bits_withSeed(setting->key, strlen(setting->key), digest + block->of_job);
            digest = XXH3_64bits_withSeed(setting->value, strlen(setting->value), digest);
        }
    }
    return digest;
}

void config_mark_equal_processes(struct scenario_memory *memory, const struct config *config,
                                 struct config_block *blocks)
{
    uint64_t *digests =
        scenario_allocate_array(memory, (size_t)config->n_blocks + 1, sizeof(*digests));
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        digests[i] = blocks[i].process.number != 0 ? digest_options(config, &blocks[i]) : 0;
    }
    for (uint32_t i = 0; i < config->n_blocks; i++) {
        struct config_process *process = &blocks[i].process;
        process->has_later_equal = false;
        for (uint32_t k = 0;
             process->number != 0 && !process->has_later_equal && k < config->n_blocks; k++) {
            process->has_later_equal = blocks[k].process.number > process->number &&
                                       blocks[k].process.kind != CONFIG_PROCESS_HELPER &&
                                       digests[k] == digests[i];
        }
    }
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
