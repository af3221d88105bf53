// SPDX-License-Identifier: GPL-3.0-or-later
//
// A set of subtasks, by the stage's id and their number.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_SUBTASKS_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_SUBTASKS_H

#include <stdbool.h>
#include <stdint.h>

#include "util/hash_table.h"

struct subtask_slot {
    uint64_t vertex[2]; // this and the next are the key
    uint32_t subtask;
    bool in;
    int64_t value; // for the caller; 0 at first
    UT_hash_handle hh;
};

struct subtasks {
    struct subtask_slot *slots; // walk them through hh.next
    uint32_t count;             // that are in the set
};

// Puts a subtask in or takes it out; returns whether it was in.
bool subtasks_set(struct subtasks *set, const uint64_t vertex[2], uint32_t subtask, bool in);
// The slot of a subtask, valid until the set is released.
struct subtask_slot *subtasks_slot(struct subtasks *set, const uint64_t vertex[2],
                                   uint32_t subtask);
// Whether a subtask is in the set.
bool subtasks_contains(const struct subtasks *set, const uint64_t vertex[2], uint32_t subtask);
// Removes the subtasks that are not in `other`, and returns their number.
uint32_t subtasks_retain(struct subtasks *set, const struct subtasks *other);
void subtasks_release(struct subtasks *set); // accepts a zeroed one

#endif
