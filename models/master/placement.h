// SPDX-License-Identifier: GPL-3.0-or-later
//
// The job's slot pool, and the choice of a slot for an attempt.
#ifndef RECOUP_MODELS_MASTER_PLACEMENT_H
#define RECOUP_MODELS_MASTER_PLACEMENT_H

#include <stdbool.h>
#include <stdint.h>

struct model_world;

struct model_slot {
    uint32_t worker;
    uint32_t slot; // MODEL_NONE: any free one of that worker
};

// Its arrays have an entry for each worker * slots + slot.
struct model_slot_pool {
    int64_t *kept_until_ns; // how long the job keeps a slot that it has freed
    uint32_t *listed;       // the kept slots, while attempts are being placed
    uint32_t n_listed;
    bool is_listed;
};

// Returns 0 or SIM_ENOMEM.
[[nodiscard]] int placement_init(struct model_world *w);
// The job has freed this slot, and keeps it for a while.
void placement_keep(struct model_world *w, uint32_t worker, uint32_t slot);
// The job no longer has any slot of these workers.
void placement_release(struct model_world *w, uint32_t first_worker, uint32_t n_workers);
// Begins a series of choices, during which no slot may become free.
void placement_begin(struct model_world *w);
// Returns a free slot for the subtask, which has left the set of ready ones. There must be one.
struct model_slot placement_choose(struct model_world *w, uint32_t gid);

#endif
