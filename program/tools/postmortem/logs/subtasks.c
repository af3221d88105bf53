// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/subtasks.h"

#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"

#define KEY_SIZE (offsetof(struct subtask_slot, subtask) + sizeof(uint32_t))

static struct subtask_slot *find(const struct subtasks *set, const uint64_t vertex[2],
                                 uint32_t subtask)
{
    const struct subtask_slot key = {.vertex = {vertex[0], vertex[1]}, .subtask = subtask};
    struct subtask_slot *slot = NULL;

    // NOLINTNEXTLINE(clang-analyzer-core.UndefinedBinaryOperatorResult): it hashes the key's bytes
    HASH_FIND(hh, set->slots, &key, KEY_SIZE, slot);
    return slot;
}

// NOLINTNEXTLINE(readability-function-size): uthash's macro has the statements
struct subtask_slot *subtasks_slot(struct subtasks *set, const uint64_t vertex[2], uint32_t subtask)
{
    struct subtask_slot *slot = find(set, vertex, subtask);

    if (slot == NULL) {
        slot = util_malloc(sizeof *slot);
        *slot = (struct subtask_slot){.vertex = {vertex[0], vertex[1]}, .subtask = subtask};
        HASH_ADD_KEYPTR(hh, set->slots, slot, KEY_SIZE, slot);
    }
    return slot;
}

bool subtasks_set(struct subtasks *set, const uint64_t vertex[2], uint32_t subtask, bool in)
{
    struct subtask_slot *slot = subtasks_slot(set, vertex, subtask);

    bool was = slot->in;
    set->count += (in ? 1U : 0U) - (was ? 1U : 0U);
    slot->in = in;
    return was;
}

bool subtasks_contains(const struct subtasks *set, const uint64_t vertex[2], uint32_t subtask)
{
    const struct subtask_slot *slot = find(set, vertex, subtask);

    return slot != NULL && slot->in;
}

uint32_t subtasks_retain(struct subtasks *set, const struct subtasks *other)
{
    uint32_t before = set->count;

    for (struct subtask_slot *slot = set->slots; slot != NULL; slot = slot->hh.next) {
        if (slot->in && !subtasks_contains(other, slot->vertex, slot->subtask)) {
            slot->in = false;
            set->count--;
        }
    }
    return before - set->count;
}

void subtasks_release(struct subtasks *set)
{
    struct subtask_slot *slot = set->slots;

    HASH_CLEAR(hh, set->slots);
    while (slot != NULL) {
        struct subtask_slot *next = slot->hh.next;

        free(slot);
        slot = next;
    }
    memset(set, 0, sizeof *set);
}
