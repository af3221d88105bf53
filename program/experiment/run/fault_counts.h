// SPDX-License-Identifier: GPL-3.0-or-later
//
// In how many runs each fault took effect. A fault that stays away makes a scenario look harmless.
#ifndef RECOUP_EXPERIMENT_RUN_FAULT_COUNTS_H
#define RECOUP_EXPERIMENT_RUN_FAULT_COUNTS_H

#include "experiment/run/history.h"
#include "experiment/run/record.h"
#include "util/json.h"

// The two ways in which a fault can be idle in a run.
enum run_idleness { RUN_NOT_INJECTED, RUN_NO_OPERATION, RUN_IDLENESS_COUNT };

struct run_fault_count {
    char name[MODEL_NAME_MAX];
    bool is_storage;
    bool has_random_start; // as in struct run_record_fault
    uint32_t runs;
    uint32_t idle[RUN_IDLENESS_COUNT];     // runs
    uint64_t injections, skipped;          // in all runs; 0 if the runs come from a database
};

struct run_fault_counts {
    struct run_fault_count *list; // in the order of the scenario
    uint32_t n;
    struct run_hits hits;
};

// Adds a run. All runs must have the same faults. `counts` starts zeroed.
void run_fault_counts_add(struct run_fault_counts *counts, const struct run_record *record);
// Counts only the start of a run, if a fault of the list belongs to a history with random starts.
void run_fault_counts_add_start(struct run_fault_counts *counts, bool is_hit, bool is_weighted);
// Returns a copy, to be released.
struct run_fault_counts run_fault_counts_copy(const struct run_fault_counts *counts);
// Frees the counts and zeroes them.
void run_fault_counts_release(struct run_fault_counts *counts);
// Whether the runs say too little, because few met a failure of the history, and no other fault was
// injected in most of them.
bool run_fault_counts_lack_hits(const struct run_fault_counts *counts);
// Whether the runs have faults, and none was injected in any run.
bool run_fault_counts_are_zero(const struct run_fault_counts *counts);
// Returns the first fault that was injected in no run, or NULL.
const struct run_fault_count *run_fault_counts_find_absent(const struct run_fault_counts *counts);
// Whether a fault was idle in some run, and the hits of a history do not already account for that.
bool run_fault_is_idle(const struct run_fault_counts *counts, uint32_t fault,
                       enum run_idleness idleness);
// Appends "'down' was injected in 0 of 30 runs" or "'down' met no storage operation in 30 of 30
// runs".
void run_fault_count_describe(const struct run_fault_count *count, enum run_idleness idleness,
                              struct util_text *text);
// Appends such sentences for the first few faults that were idle in some run.
void run_fault_counts_describe(const struct run_fault_counts *counts, struct util_text *text);
// Writes the member "faults", and "history" for runs with random starts.
void run_fault_counts_json(const struct run_fault_counts *counts, struct util_json *json);

#endif
