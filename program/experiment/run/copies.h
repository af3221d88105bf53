// SPDX-License-Identifier: GPL-3.0-or-later
//
// The speculative copies of one run, counted from its trace.
#ifndef RECOUP_EXPERIMENT_RUN_COPIES_H
#define RECOUP_EXPERIMENT_RUN_COPIES_H

#include "sim/trace.h"
#include "util/text.h"

struct run_stage_copies {
    char *name;
    uint32_t n_won, n_lost;
    int64_t lost_ns;     // the slot time of the copies that lost
    int64_t replaced_ns; // that of the first attempts that a copy has overtaken
};

struct run_copies {                  // empty if zeroed
    struct run_stage_copies *stages; // that have a copy, in the order of their first ones
    uint32_t n_stages;
};

// Whether a record is an attempt that was started as a copy.
bool run_is_copy(const struct sim_trace_record *record);
// Counts a record, which may be of any kind.
void run_copies_count(struct run_copies *copies, const struct sim_trace_record *record);
// Appends a sentence about a stage.
void run_copies_describe(const struct run_stage_copies *stage, struct util_text *text);
// Leaves `copies` empty.
void run_copies_release(struct run_copies *copies);

#endif
