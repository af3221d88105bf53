// SPDX-License-Identifier: GPL-3.0-or-later
//
// A cell is one variant of the configuration with one failure type, for the advisor's job or for
// all jobs of its fleet. Each cell is simulated once and then kept with the job.
//
// A cell that is NULL, or that an error or an interruption left empty, counts as having no runs.
#ifndef RECOUP_FIXES_CELLS_CELL_H
#define RECOUP_FIXES_CELLS_CELL_H

#include "experiment/choose.h"
#include "fixes/cells/job.h"

// Sets of failure types.
#define ADVISE_ONLY(type) (1u << (type))
// Those of the advice's table: every type, the run without a failure, and the scenario's own faults
// unless a type covers them.
unsigned advise_tested_types(const struct advise_job *job);

struct advise_cell {
    char *key;     // identifies the variant
    char *options; // as in struct database_cell_entry
    uint32_t runs; // that were asked for
    bool is_sequence;
    enum scenario_failure_type type;
    struct database_runs **jobs;     // NULL entries: not simulated
    const struct advise_cell *usual; // the variant's earlier cell without a failure, or NULL
    struct run_fault_counts faults;  // of a single job with its own faults; otherwise empty
    // The record of each run of a single job, or NULL. Simulated crashes always have them.
    struct run_record *records;
    enum recoup_durable_at durable_at; // of its storage; with the records
    struct advise_cell *next;
};

struct advise_cells {
    const struct advise_cell *of[SCENARIO_FAILURE_COUNT]; // NULL for types that were not requested
};

// Returns the cells of a variant for a set of types, and simulates those that are missing.
struct advise_cells advise_simulate(struct advise_job *job, const struct advise_variant *variant,
                                    unsigned types);
// Frees the cells of a job.
void advise_cells_release(struct advise_job *job);
// Returns a text that identifies a variant among those of its job. The caller frees it.
char *advise_variant_key(const struct advise_job *job, const struct advise_variant *variant);
// The failure of a cell, as the table `cell` names it.
const char *advise_cell_failure(const struct advise_cell *cell);
// The runs of one job of a cell; there may be none.
const struct database_runs *advise_cell_runs(const struct advise_cell *cell, uint32_t index);

// Summarizes the runs of one job.
struct run_summary advise_summarize_job(struct advise_job *job, const struct advise_cell *cell,
                                        uint32_t index);
// Summarizes the runs of all jobs together.
struct run_summary advise_summarize(struct advise_job *job, const struct advise_cell *cell);
// The mean time in which a failure can meet one job, from its cell without a failure. That is its
// duration with the faults that a failure does not replace, or 0 if the job cannot finish.
int64_t advise_job_duration_ns(const struct advise_cell *usual, uint32_t index);
// Compares two cells for one job.
struct stats_comparison advise_compare_job(const struct advise_cell *baseline,
                                           const struct advise_cell *candidate, uint32_t index);
// Compares two cells. Each job counts in proportion to its duration, as its chance of a failure
// does.
struct stats_comparison advise_compare(struct advise_job *job, const struct advise_cell *baseline,
                                       const struct advise_cell *candidate);

// The runs of one job of a cell, as they are rated.
struct rating_cell advise_cell_sample(const struct advise_job *job, const struct advise_cell *cell,
                                      uint32_t index);
// The causes of wrong output that the job's files or the command accept.
uint64_t advise_accepted_causes(const struct advise_job *job);
// Rates the change from one cell to another, for all jobs.
struct rating advise_rate(const struct advise_job *job, const struct advise_cell *baseline,
                          const struct advise_cell *candidate, struct rating_terms terms);
// Returns the first failure type under which the candidate clearly adds a cost without being
// clearly safer, or SCENARIO_FAILURE_COUNT.
enum scenario_failure_type advise_find_harm(const struct advise_job *job,
                                            const struct advise_cells *baseline,
                                            const struct advise_cells *candidate,
                                            bool compares_durations);
// The largest share by which a cell without a failure is slower than another for any job. It is
// infinite if runs no longer end, or if clearly more of them miss the deadline.
double advise_slowdown(struct advise_job *job, const struct advise_cell *baseline,
                       const struct advise_cell *candidate);

#endif
