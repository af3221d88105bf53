// SPDX-License-Identifier: GPL-3.0-or-later
//
// The JobManager's heap in conditions, fixes and advice: what it has, and what a pause needs.
#ifndef RECOUP_HAZARDS_HEAP_H
#define RECOUP_HAZARDS_HEAP_H

#include "hazards/catalogue.h"

// The heap that the options state, with the applied fixes; 0 if they state none.
uint64_t hazard_heap_stated_bytes(const struct hazard_context *context);
// The heap that advice must fit: the stated one, or else that of Flink's distribution.
uint64_t hazard_heap_limit_bytes(const struct hazard_context *context);
// Whether the job fits that limit with this snapshot pause.
bool hazard_heap_fits(const struct hazard_context *context, int64_t pause_ns);

// A phrase. It lasts until the end of the full expression.
struct hazard_heap_words {
    char text[128];
};
// "1.8 GiB of JobManager heap (1 GiB available)". `stated_bytes` may be 0.
struct hazard_heap_words hazard_heap_words(uint64_t needed_bytes, uint64_t stated_bytes);
// The same for the estimate of the job's need with this snapshot pause.
struct hazard_heap_words hazard_heap_words_for(const struct hazard_context *context,
                                               int64_t pause_ns);

// Adds the memory options to a fix that give the JobManager at least this heap.
void hazard_heap_raise(const struct hazard_context *context, struct hazard_fix *fix,
                       uint64_t heap_bytes);

#endif
