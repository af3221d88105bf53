// SPDX-License-Identifier: GPL-3.0-or-later
//
// The runs of one scenario under one kind of failure, counted for the judge. They can come from a
// simulation, from records or from a database.
#ifndef RECOUP_EXPERIMENT_RUN_TALLY_H
#define RECOUP_EXPERIMENT_RUN_TALLY_H

#include "experiment/run/bounds.h"
#include "experiment/run/diagnosis.h"
#include "experiment/run/observation.h"

struct run_tally { // starts zeroed; pointers are borrowed
    // Ends a sentence about these runs, such as "after a node drain". May be NULL.
    const char *occasion;
    // The runs have the faults that `expect` was written for. Others need only the right output.
    bool tests_expect;

    uint32_t runs;
    uint32_t missing;    // further runs, which have no result
    uint32_t finished;   // with any output
    uint32_t limited;    // stopped at the event limit, so they neither meet nor miss anything
    uint32_t cut_off;    // stopped at any limit
    uint32_t unmet;      // miss `expect`
    uint32_t unfinished; // of those, because they failed or hung
    uint32_t left_rows;  // failed or hung after they had written rows
    uint32_t left_by_master; // of those: lost their only JobManager
    uint64_t unmet_seed; // of the first such run
    // The runs that finished with wrong output, by scenario_output_cause, and their first seeds.
    struct run_causes wrong;
    uint64_t wrong_seeds[MODEL_ROOT_COUNT];
    struct run_causes wrong_spared; // those of them in which only the spared run has that cause

    // The remaining members matter only with `tests_expect`.
    bool has_bug;          // an invariant was violated without a known cause
    bool lacks_heap_model; // so bounds on its metrics were not tested
    uint64_t heap_bytes;   // the most that a run needed
    bool has_no_faults;    // not even one that stayed away
    bool lacks_injection;  // there are faults, but none was injected
    const char *absent;    // a fault that stayed away although it had its chance; or NULL
    struct run_hits hits;
    bool keeps_starts;              // a baseline decides their kind, and not the scenario
    const struct run_bound *bounds; // the statistical ones of the scenario; NULL for one run
    const struct scenario_verdict *verdict; // of a single run; otherwise NULL
    // Why such a run leaves those bounds untested; NULL if another tally tests them.
    const char *no_statistic;
};

// Counts a run, together with its spared run.
void run_tally_add(struct run_tally *tally, const struct run_observation *run);
// Counts a run with the scenario's own faults. Only a written `expect` needs the `record`, which
// may otherwise be NULL.
void run_tally_add_own(struct run_tally *tally, const struct run_observation *run,
                       const struct run_record *record);
// Counts a recorded run. NULL stands for one without a result.
void run_tally_add_record(struct run_tally *tally, const struct run_record *record, uint64_t seed);
// Notes which faults were injected, after all runs have been counted.
void run_tally_note_faults(struct run_tally *tally, const struct run_fault_counts *faults);
// Returns the tally of a single run with the scenario's own faults.
struct run_tally run_tally_of_run(const struct run_view *run);

#endif
