// SPDX-License-Identifier: GPL-3.0-or-later
//
// In how many runs each fault took effect. A fault that stays away makes a scenario look harmless.
#ifndef RECOUP_RESULTS_RUN_FAULT_COUNTS_H
#define RECOUP_RESULTS_RUN_FAULT_COUNTS_H

#include "results/run/history.h"
#include "results/run/record.h"
#include "util/json.h"

// The two ways in which a fault can be idle in a run.
enum results_idleness { RESULTS_NOT_INJECTED, RESULTS_NO_OPERATION, RESULTS_IDLENESS_COUNT };

struct results_fault_count {
    char name[MODEL_NAME_MAX];
    bool is_storage;
    bool has_random_start; // as in struct results_record_fault
    uint32_t runs;
    uint32_t idle[RESULTS_IDLENESS_COUNT]; // runs
    uint64_t injections, skipped;          // in all runs; 0 if the runs come from a database
};

struct results_fault_counts {
    struct results_fault_count *list; // in the order of the scenario
    uint32_t n;
    struct results_hits hits;
};

// Adds a run. All runs must have the same faults. `counts` starts zeroed.
void results_fault_counts_add(struct results_fault_counts *counts,
                              const struct results_record *record);
// Frees the counts and zeroes them.
void results_fault_counts_release(struct results_fault_counts *counts);
// Whether the runs say too little, because few met a failure of the history, and no other fault was
// injected in most of them.
bool results_fault_counts_lack_hits(const struct results_fault_counts *counts);
// Whether the runs have faults, and none was injected in any run.
bool results_fault_counts_are_zero(const struct results_fault_counts *counts);
// Returns the first fault that was injected in no run, or NULL.
const struct results_fault_count *
results_fault_counts_find_absent(const struct results_fault_counts *counts);
// Whether a fault was idle in some run, and the hits of a history do not already account for that.
bool results_fault_is_idle(const struct results_fault_counts *counts, uint32_t fault,
                           enum results_idleness idleness);
// Appends "'down' was injected in 0 of 30 runs" or "'down' met no storage operation in 30 of 30
// runs".
void results_fault_count_describe(const struct results_fault_count *count,
                                  enum results_idleness idleness, struct results_text *text);
// Appends such sentences for the first few faults that were idle in some run.
void results_fault_counts_describe(const struct results_fault_counts *counts,
                                   struct results_text *text);
// Writes the member "faults", and "history" for runs with random starts.
void results_fault_counts_json(const struct results_fault_counts *counts,
                               struct results_json *json);

#endif
