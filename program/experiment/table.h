// SPDX-License-Identifier: GPL-3.0-or-later
//
// Some scenarios, each with the same seeds, by several processes: `recoup run --runs`, the advice
// and `recoup curve` are made of it. What comes out does not depend on how many processes there
// are or which of them is the first to end.
#ifndef RECOUP_EXPERIMENT_TABLE_H
#define RECOUP_EXPERIMENT_TABLE_H

#include <stdbool.h>
#include <stdint.h>

#include "experiment/executor.h"
#include "loader/failure.h"

#define EXPERIMENT_RUNS_MAX UINT32_C(100000)
#define EXPERIMENT_WORKERS_MAX 1024u

struct experiment_cell {
    struct scenario scenario; // loaded by the caller; belongs to the experiment
    // From the previous case, as loader/failure.h defines a failure. Such cases share
    // their fault-free run.
    bool differs_only_in_failure;
    // Or NULL. With these, `scenario` is a copy of the experiment's lender that has other faults
    // and a seed of its own. Its texts are still those of the lender.
    struct model_fault *faults;
    bool has_own_faults; // a cell of an experiment that has those of its scenario
    bool is_usual_run;   // a cell of an experiment that has no failure
};

struct experiment_table {
    struct experiment_cell *cases;
    uint32_t n_cases;
    struct scenario lender; // see `faults`; may be zeroed
    uint64_t *seeds;
    uint32_t n_seeds;
    bool is_stratified;
    bool invariants_on;
    uint64_t memory_bytes;   // that a run may take; 0: its share of the machine's
    bool omits_fingerprints; // they are then 0, and the runs are faster
    // The cases differ in when their faults strike, and in nothing else; there is one seed, and the
    // twin is known.
    bool branches;
    const char *version;
    // Of the runs of other experiments; may be NULL. Usual runs then have no fingerprints.
    struct experiment_cache *cache;
    struct experiment_counter *simulations; // may be NULL
    struct experiment_run *runs;            // case * n_seeds + seed
    uint64_t ended;                       // runs that have ended, well or not
    char message[EXPERIMENT_MESSAGE_SIZE]; // after OUTSIDE: what to do
};

enum experiment_status {
    EXPERIMENT_COMPLETE,
    EXPERIMENT_DRAINED, // not all runs have been made
    EXPERIMENT_OUTSIDE  // a process could not be started, or out of memory: `message`
};

// Room for `n_cases` (their scenarios zeroed) and the seeds of `n_seeds` runs: the first is `seed`
// itself, run r's is scenario_seed_common(seed, r).
void experiment_init(struct experiment_table *many, uint32_t n_cases, uint64_t seed,
                     uint32_t n_seeds);
// Replaces the seeds by model_stratified_seed(seed, r), which spread the first fault evenly if its
// time is uniformly distributed. Summaries and comparisons of the records then use the strata.
void experiment_stratify(struct experiment_table *many, uint64_t seed);
void experiment_release(struct experiment_table *many); // accepts a zeroed one

// Makes all runs, with this many processes. With 0, the calling process makes them.
enum experiment_status experiment_fill(struct experiment_table *many, uint32_t workers,
                                       const struct pool_events *events);

#endif
