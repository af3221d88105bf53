// SPDX-License-Identifier: GPL-3.0-or-later
//
// A trial is one variant of the configuration with one failure type, for the advisor's job or for
// all jobs of its fleet. Each trial is simulated once and then kept with the job.
//
// A trial that is NULL, or that an error or an interruption left empty, counts as having no runs.
#ifndef RECOUP_ADVISOR_ADVISE_EXPERIMENTS_TRIAL_H
#define RECOUP_ADVISOR_ADVISE_EXPERIMENTS_TRIAL_H

#include "advisor/advise/experiments/job.h"

// Sets of failure types.
#define ADVISE_ONLY(type) (1u << (type))
// Those of the advice's table: every type, the run without a failure, and the scenario's own faults
// unless a type covers them.
unsigned advise_tested_types(const struct advise_job *job);

struct advise_trial {
    char *key;     // identifies the variant
    char *options; // as in struct results_cell_entry
    uint32_t runs; // that were asked for
    bool is_sequence;
    enum scenario_failure_type type;
    struct results_runs **jobs;       // NULL entries: not simulated
    const struct advise_trial *usual; // the variant's earlier trial without a failure, or NULL
    // The record of each run of a single job, or NULL. Simulated crashes always have them.
    struct results_record *records;
    enum recoup_durable_at durable_at; // of its storage; with the records
    struct advise_trial *next;
};

struct advise_trials {
    const struct advise_trial *of[SCENARIO_FAILURE_COUNT]; // NULL for types that were not requested
};

// Returns the trials of a variant for a set of types, and simulates those that are missing.
struct advise_trials advise_simulate(struct advise_job *job, const struct advise_variant *variant,
                                     unsigned types);
// Frees the trials of a job.
void advise_trials_release(struct advise_job *job);
// Returns a text that identifies a variant among those of its job. The caller frees it.
char *advise_variant_key(const struct advise_job *job, const struct advise_variant *variant);
// The failure of a trial, as the table `cell` names it.
const char *advise_trial_failure(const struct advise_trial *trial);
// The runs of one job of a trial; there may be none.
const struct results_runs *advise_trial_runs(const struct advise_trial *trial, uint32_t index);

// Summarizes the runs of one job.
struct results_summary advise_summarize_job(struct advise_job *job,
                                            const struct advise_trial *trial, uint32_t index);
// Summarizes the runs of all jobs together.
struct results_summary advise_summarize(struct advise_job *job, const struct advise_trial *trial);
// Compares two trials for one job.
struct results_comparison advise_compare_job(const struct advise_trial *baseline,
                                             const struct advise_trial *candidate, uint32_t index);
// Compares two trials. Each job counts in proportion to its duration, as its chance of a failure
// does.
struct results_comparison advise_compare(struct advise_job *job,
                                         const struct advise_trial *baseline,
                                         const struct advise_trial *candidate);

// Returns the first failure type under which the candidate clearly adds delay or lost work without
// being clearly safer, or SCENARIO_FAILURE_COUNT.
enum scenario_failure_type advise_find_harm(struct advise_job *job,
                                            const struct advise_trials *baseline,
                                            const struct advise_trials *candidate);
// The largest share by which a trial without a failure is slower than another for any job. It is
// infinite if runs no longer end.
double advise_slowdown(struct advise_job *job, const struct advise_trial *baseline,
                       const struct advise_trial *candidate);

#endif
