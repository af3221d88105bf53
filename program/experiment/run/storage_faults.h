// SPDX-License-Identifier: GPL-3.0-or-later
//
// Storage faults and their effects in words, for `run`, `explain` and `play`.
#ifndef RECOUP_EXPERIMENT_RUN_STORAGE_FAULTS_H
#define RECOUP_EXPERIMENT_RUN_STORAGE_FAULTS_H

#include "hazards/catalogue.h"
#include "models/result.h"
#include "util/text.h"

// Appends a phrase such as "a storage freeze of 1 min" or "a storage error (EIO for 30 s on read)".
void run_storage_fault(const struct model_fault *fault, struct util_text *text);

// One kind of operation that one fault, or the capacity, failed or delayed.
struct run_storage_effect {
    const struct model_fault *fault; // NULL: the capacity
    enum model_storage_use use;
    const struct model_storage_hits *hits;
    const struct hazard *rule; // that describes the consequence; NULL: none
    enum model_incident outcome; // of the run
};

// Finds the effect with the lowest index from `*index` on, and sets `*index` to it. Returns false
// if there is none.
bool run_storage_effect_find(const struct model_config *config, const struct model_result *result,
                             uint32_t *index, struct run_storage_effect *effect);
// Appends a sentence without its full stop: "The event log's flush waits ('stall')".
void run_storage_effect(const struct model_config *config, const struct run_storage_effect *effect,
                        struct util_text *text);

#endif
