// SPDX-License-Identifier: GPL-3.0-or-later
#include "flink/logs/subtasks.h"

#include <stdlib.h>
#include <string.h>

#include "util/allocate.h"

// The slot of a subtask, or the free one where it belongs.
static struct subtask_slot *find(struct subtask_slot *slots, uint32_t capacity,
                                 const uint64_t vertex[2], uint32_t subtask)
{
    uint64_t hash = (vertex[0] ^ vertex[1] * UINT64_C(0x9e3779b97f4a7c15)) + subtask;
    uint32_t at;

    hash = (hash ^ hash >> 32) * UINT64_C(0xd6e8feb86659fd93);
    at = (uint32_t)(hash >> 32) & (capacity - 1);
    while (slots[at].used &&
           (slots[at].vertex[0] != vertex[0] || slots[at].vertex[1] != vertex[1] ||
            slots[at].subtask != subtask)) {
        at = (at + 1) & (capacity - 1);
    }
    return &slots[at];
}

static void grow(struct subtasks *set)
{
    uint32_t capacity = set->capacity == 0 ? 256 : 2 * set->capacity;
    struct subtask_slot *slots = util_calloc(capacity, sizeof *slots);

    for (uint32_t i = 0; i < set->capacity; i++) {
        if (set->slots[i].used) {
            *find(slots, capacity, set->slots[i].vertex, set->slots[i].subtask) = set->slots[i];
        }
    }
    free(set->slots);
    set->slots = slots;
    set->capacity = capacity;
}

struct subtask_slot *subtasks_slot(struct subtasks *set, const uint64_t vertex[2], uint32_t subtask)
{
    if (2 * set->used >= set->capacity) {
        grow(set);
    }
    struct subtask_slot *slot = find(set->slots, set->capacity, vertex, subtask);
    if (!slot->used) {
        *slot = (struct subtask_slot){{vertex[0], vertex[1]}, subtask, true, false, 0};
        set->used++;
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
    return set->capacity > 0 && find(set->slots, set->capacity, vertex, subtask)->in;
}

uint32_t subtasks_retain(struct subtasks *set, const struct subtasks *other)
{
    uint32_t before = set->count;

    for (uint32_t i = 0; i < set->capacity; i++) {
        struct subtask_slot *slot = &set->slots[i];

        if (slot->in && !subtasks_contains(other, slot->vertex, slot->subtask)) {
            slot->in = false;
            set->count--;
        }
    }
    return before - set->count;
}

void subtasks_release(struct subtasks *set)
{
    free(set->slots);
    memset(set, 0, sizeof *set);
}
