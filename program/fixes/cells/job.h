// SPDX-License-Identifier: GPL-3.0-or-later
//
// The job that the advisor examines, and its variants.
#ifndef RECOUP_FIXES_CELLS_JOB_H
#define RECOUP_FIXES_CELLS_JOB_H

#include "database/cell_store.h"
#include "database/grid/grid.h"
#include "experiment/design.h"
#include "fixes/cells/rates.h"
#include "hazards/catalogue.h"
#include "loader/sweep/sweep.h"

#define ADVISE_RUNS 40u       // of a cell, unless the user asks for more
#define ADVISE_MANY_RUNS 200u // where rare outcomes decide
#define ADVISE_MOST_RUNS 1000u // where those leave a doubt
#define ADVISE_FLEET_RUNS 20u // the fewest for each of several jobs

enum advise_status {
    ADVISE_OK,
    ADVISE_INTERRUPTED, // the runs made so far are valid
    ADVISE_INVALID,     // the scenario `rejected` has the errors
    ADVISE_ABORTED      // `execute` failed and has reported why
};

struct advise_job;
struct advise_cells;
struct selection;

struct advise_input { // everything is borrowed
    const char *path; // of the job's scenario; NULL: there is no job
    const struct scenario_overrides *overrides;
    const struct config *config;     // replaces the scenario's configuration; may be NULL
    const char *config_path;         // how a scenario refers to it: "FILE" or "FILE#NAME"
    const char *today;               // as in struct hazard_context
    uint32_t seeds;                  // the runs of each row of a sweep, and the fewest of a cell
    bool has_given_seeds;            // the user has chosen that number
    struct scenario_failure failure; // that the sweep tunes for; its pause applies to all cells
    bool chooses_failure;            // it becomes SCENARIO if that suits the job better
    int64_t deadline_ns;             // of the job's duration; 0: none
    struct advise_rates rates;
    const char *const *vary; // the axes of the sweep, as KEY=V1,V2; none: the default axes
    uint32_t n_vary;
    bool tunes;
    bool is_in_fleet;
    bool wants_details;            // the causes of the remaining risks
    bool wants_gains;              // of each fix
    const char *command;           // that repeats the advice, for a screen to add options to
    const char *database;          // that the command was given, or NULL
    bool accepts_duplicates; // as in struct hazard_context; an open job that limits them lacks it
    bool keeps_profile;            // a hardened scenario is not replaced by Flink
    struct database_cell_store *stored; // cells to reuse and to add to; may be NULL
    const char *version;
    // Makes all runs of a table.
    enum advise_status (*execute)(void *context, struct experiment_table *table);
    // Runs a sweep in memory and passes its results to `finished`, as in sweep_options.
    // It takes the runs that `job` has kept, and reports the sweep's errors if it is invalid.
    // NULL: nothing is tuned.
    enum advise_status (*sweep)(void *context, const struct advise_job *job,
                                const struct scenario_sweep *sweep,
                                int (*finished)(void *context, struct grid *grid,
                                                struct selection *selection),
                                void *finished_context);
    void *execute_context; // of both
};

// What distinguishes the configuration of a cell. Zeroed, it is the current one.
struct advise_variant {
    const struct hazard_report *plan; // fixes to apply; may be NULL
    const struct hazard *omitted;     // except this one; may be NULL
    const struct hazard_fix *extra;   // and this one; may be NULL
    uint32_t slots;                   // per TaskManager, with the same total; 0: unchanged
    bool lacks_faults;                // the scenario's own are removed
    bool compacts;                    // each FileSink's committer waits for all its writers
    uint32_t runs;                    // 0: advise_few_runs
    const char *set;                  // a last override; may be NULL
    bool needs_records;               // with their findings, so stored runs cannot serve
    const struct advise_rates *rates; // replace those of the input; may be NULL
    // By job, or NULL. Further failures then follow the first one, at the rates, for a job of this
    // duration.
    const int64_t *durations_ns;
    const struct advise_cells *singles; // with `durations_ns`: the runs that those continue
    uint32_t job_index;                 // in both, if another process keeps the cells
    // Its runs without a failure, if another process keeps the cells. May be NULL or empty.
    const struct database_runs *usual;
};

struct advise_cell;

struct advise_history { // of one job of a fleet
    bool is_random;      // the job starts at random or on a schedule in it
    int64_t every_ns;    // the period of that schedule, or 0
    double failures;     // in a mean run
};

// Lets one plan serve many jobs: their cells replace those of the advisor's own job.
struct advise_fleet {
    uint32_t n_jobs;
    bool has_own_faults; // some job needs the failure type SCENARIO
    // Fills the `jobs` of n cells of a variant. Errors go to the status of the advisor's job.
    void (*simulate)(void *context, const struct advise_variant *variant,
                     struct advise_cell *const *cells, uint32_t n);
    void *context;
    const struct advise_history *histories;             // by job; NULL for a single job
    const char *(*name)(void *context, uint32_t index); // of a job; likewise
};

struct advise_changes {
    uint32_t n_options; // simulated ones
    char first[96];     // of those
    char release[24];   // the job's own release of Flink if that changes; otherwise ""
};

// What the given configuration changes in a job. Plain data: it is copied between processes.
struct advise_replacement {
    struct advise_changes changes;
    bool loses_own;  // the first changed option is from its overlays or its `config`
    char file[1024]; // the main file that it replaces, or ""
};

// A job with its current configuration. The first status other than ADVISE_OK is kept, and later
// cells then stay empty. It must not be moved, because `context` points into it.
struct advise_job {
    struct advise_input input;
    struct hazard_overrides base; // put the configuration into the scenario
    uint32_t n_common;            // the first of those, before a fleet adds the job's own options
    struct scenario scenario;     // with its own faults
    struct hazard_context context;
    char note[160]; // where the configuration contradicts the scenario, or ""
    // In a fleet: its files extend the given configuration, so it runs as written.
    bool keeps_own_options;
    bool needs_config; // the scenario is invalid as written
    struct advise_replacement replacement; // in a fleet; zeroed if it runs as written
    bool replaces_profile; // the scenario states `hardened`, but the runs are of Flink
    // An axis changes a key of the failure itself, as "faults.0.at" does in a job without faults.
    bool varies_failure;
    enum advise_status status;
    struct scenario rejected;
    struct advise_fleet fleet;    // n_jobs is 1 and `simulate` is NULL for a single job
    struct advise_cell *cells;    // all that were made, as a list
    struct experiment_cache *cache; // of their runs; may be NULL
};

// Loads the job, or only makes the context if there is none. It must be released in any case.
enum advise_status advise_job_open(struct advise_job *job, const struct advise_input *input);
// Sets the failure that the sweep of an opened job tunes for, and `varies_failure`. A schedule in a
// history may need a cell for that. Returns the job's status.
enum advise_status advise_job_settle_failure(struct advise_job *job);
// Whether the input has an axis with this path.
bool advise_job_varies(const struct advise_job *job, const char *path);
// Frees the job. Accepts a zeroed one.
void advise_job_release(struct advise_job *job);

// Loads a variant with a failure. Returns whether that has succeeded. The scenario must be released
// in any case.
bool advise_job_load(struct advise_job *job, const struct advise_variant *variant,
                     enum scenario_failure_type type, struct scenario *scenario);
// Loads the cells of a variant. `experiment` has their failures or sequences, and gets the rest
// from the job. Returns as above, and the table must be released in any case.
bool advise_job_plan(struct advise_job *job, const struct advise_variant *variant,
                     struct experiment_design experiment, struct experiment_table *table);
// Makes the runs of such a table. Errors go to the job's status.
void advise_job_execute(struct advise_job *job, struct experiment_table *table);
// The runs of a cell, and those of one in which rare outcomes decide.
uint32_t advise_few_runs(const struct advise_job *job);
uint32_t advise_many_runs(const struct advise_job *job);
// Those of a cell whose result is still too close to a limit.
uint32_t advise_most_runs(const struct advise_job *job);
// The runs of a variant's cells.
uint32_t advise_variant_runs(const struct advise_job *job, const struct advise_variant *variant);
// Whether a single job starts at random or on a schedule in a history, which then counts as a rate.
bool advise_has_history(const struct advise_job *job);
// The same for the single job, or for the job of a fleet with this index.
bool advise_job_has_history(const struct advise_job *job, uint32_t index);
// Whether the job has rates or such a history, so that the advice estimates the cost of a month.
bool advise_has_month(const struct advise_job *job);
// The rates of failures that apply to a variant.
const struct advise_rates *advise_variant_rates(const struct advise_job *job,
                                                const struct advise_variant *variant);
// Whether `compacts` changes this input of a stage.
bool advise_can_compact(const struct model_stage *stage, uint32_t input);
// Appends the overrides with which it does.
void advise_add_compaction(const struct model_config *config, struct hazard_overrides *overrides);
// Appends the overrides of a variant, which follow those of the input.
void advise_variant_overrides(const struct advise_job *job, const struct advise_variant *variant,
                              struct hazard_overrides *overrides);
// Returns those that the variant itself adds, as in struct database_cell_entry. The caller frees
// the text.
char *advise_variant_options(const struct advise_job *job, const struct advise_variant *variant);

#endif
