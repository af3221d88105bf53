// SPDX-License-Identifier: GPL-3.0-or-later
//
// Some scenarios, each with the same seeds, by several processes: `recoup run --runs`, the advice
// and `recoup curve` are made of it. What comes out does not depend on how many processes there
// are or which of them is the first to end.
#ifndef RECOUP_CAMPAIGNS_MANY_H
#define RECOUP_CAMPAIGNS_MANY_H

#include <stdbool.h>
#include <stdint.h>

#include "campaigns/pool/pool.h"
#include "campaigns/trunk.h"
#include "scenarios/loader/failure.h"

#define CAMPAIGN_MANY_RUNS_MAX UINT32_C(100000)
#define CAMPAIGN_MANY_WORKERS_MAX 1024u

struct campaign_many_run {
    bool ended;                   // `record` holds what it left
    struct results_record record; // belongs to the campaign
    char *failure;                // why there is none; NULL: it has not been made
    bool outside;                 // the failure is the machine's (memory, a killed process)
    int64_t wall_ns;
    uint64_t process;
    // The caller may set it for the first of the cases that share it, to spare its simulation.
    struct campaign_twin twin;
};

struct campaign_many_case {
    struct scenario scenario; // loaded by the caller; belongs to the campaign
    // From the previous case, as scenarios/loader/failure.h defines a failure. Such cases share
    // their fault-free run, and all of their runs for a seed are lost if the process dies.
    bool differs_only_in_failure;
    // Or NULL. With these, `scenario` is a copy of the campaign's lender that has other faults and
    // a seed of its own. Its texts are still those of the lender.
    struct model_fault *faults;
    bool has_own_faults; // a trial of an experiment that has those of its scenario
    bool is_usual_run;   // a trial of an experiment that has no failure
};

struct campaign_many {
    struct campaign_many_case *cases;
    uint32_t n_cases;
    struct scenario lender; // see `faults`; may be zeroed
    uint64_t *seeds;
    uint32_t n_seeds;
    bool is_stratified;
    bool invariants_on;
    bool omits_fingerprints; // they are then 0, and the runs are faster
    // The cases differ in when their faults strike, and in nothing else; there is one seed, and the
    // twin is known.
    bool branches;
    const char *version;
    // Of the runs of other campaigns; may be NULL. Usual runs then have no fingerprints.
    struct campaign_cache *cache;
    struct campaign_counter *simulations; // may be NULL
    struct campaign_many_run *runs;       // case * n_seeds + seed
    uint64_t ended;                       // runs that have ended, well or not
    char message[256];                    // after OUTSIDE: what to do
};

enum campaign_many_result {
    CAMPAIGN_MANY_COMPLETE,
    CAMPAIGN_MANY_DRAINED, // not all runs have been made
    CAMPAIGN_MANY_OUTSIDE  // a process could not be started, or out of memory: `message`
};

// Room for `n_cases` (their scenarios zeroed) and the seeds of `n_seeds` runs: the first is `seed`
// itself, run r's is scenario_seed_common(seed, r).
void campaign_many_init(struct campaign_many *many, uint32_t n_cases, uint64_t seed,
                        uint32_t n_seeds);
// Replaces the seeds by model_stratified_seed(seed, r), which spread the first fault evenly if its
// time is uniformly distributed. Summaries and comparisons of the records then use the strata.
void campaign_many_stratify(struct campaign_many *many, uint64_t seed);
void campaign_many_release(struct campaign_many *many); // accepts a zeroed one

// Makes all runs of the cases from `first` on.
enum campaign_many_result campaign_many_execute(struct campaign_many *many, uint32_t first,
                                                uint32_t workers,
                                                const struct campaign_many_events *events);
// Makes all runs in the calling process, each within `memory_bytes` (0: no limit). Returns false
// when out of memory. Otherwise every run has a record or a failure.
bool campaign_many_execute_here(struct campaign_many *many, uint64_t memory_bytes);

#endif
