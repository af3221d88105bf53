// SPDX-License-Identifier: GPL-3.0-or-later
//
// A trial simulates one job with one set of fixes and one type of JobManager failure. All trials of
// a job use the same seeds, so they can be compared run by run.
#ifndef RECOUP_ADVISOR_ADVISE_TRIAL_H
#define RECOUP_ADVISOR_ADVISE_TRIAL_H

#include "campaigns/many.h"
#include "flink/hazards/catalogue.h"
#include "results/statistics/compare.h"
#include "results/survey/survey.h"
#include "scenarios/loader/sweep/sweep.h"

enum advise_failure { ADVISE_CRASH, ADVISE_SHUTDOWN, ADVISE_NODE_LOSS, ADVISE_FAILURES };

struct advise_failure_info {
    const char *name;  // in JSON
    const char *label; // in text
    const char *fault; // its keys in a scenario's fault
};
// Describes a type of failure.
const struct advise_failure_info *advise_failure_info(enum advise_failure failure);

enum advise_status {
    ADVISE_OK,
    ADVISE_INTERRUPTED, // the runs made so far are valid
    ADVISE_INVALID,     // the scenario `rejected` has the errors
    ADVISE_NO_MEMORY,
    ADVISE_ABORTED // `execute` failed and has reported why
};

struct advise_input { // everything is borrowed
    const char *path; // of the job's scenario; NULL: there is no job
    const char *text; // the scenario itself; NULL: it is read from `path`
    const struct scenario_overrides *overrides;
    const struct config *config; // replaces the scenario's configuration; may be NULL
    const char *config_path;     // how a scenario refers to it: "FILE" or "FILE#NAME"
    const char *today;           // as in struct hazard_context
    uint32_t seeds;
    bool keeps_profile; // a hardened scenario is not replaced by Flink
    const char *version;
    // Makes all runs of a campaign.
    enum advise_status (*execute)(void *context, struct campaign_many *campaign);
    // Runs a sweep in memory and passes its results to `finished`, as in campaign_sweep_options.
    // Reports the sweep's errors if it is invalid. NULL: nothing is tuned.
    enum advise_status (*sweep)(void *context, const struct scenario_sweep *sweep,
                                int (*finished)(void *context, const struct survey *survey),
                                void *finished_context);
    void *execute_context; // of both
};

// A job with its current configuration. The first status other than ADVISE_OK is kept, and later
// trials then stay empty. It must not be moved, because `context` points into it.
struct advise_job {
    struct advise_input input;
    struct hazard_overrides base; // put the configuration into the scenario
    struct scenario scenario;     // with a crash at a random time
    struct hazard_context context;
    char note[160]; // where the configuration contradicts the scenario, or ""
    enum advise_status status;
    struct scenario rejected;
};

// Appends the overrides that put a configuration into a scenario, with the profile of its Flink
// version and the preset of its platform. `path` is as advise_input's config_path.
void advise_config_overrides(const struct config *config, const char *path,
                             struct hazard_overrides *overrides);

// Loads the job, or only makes the context if there is none. It must be released in any case.
enum advise_status advise_job_open(struct advise_job *job, const struct advise_input *input);
// Frees the job. Accepts a zeroed one.
void advise_job_release(struct advise_job *job);
// How many TaskManagers fail with the JobManager's node: one, unless none would be left for good.
unsigned advise_node_workers(const struct advise_job *job);
// Records a lack of memory unless `succeeded`, which it returns.
bool advise_job_check(struct advise_job *job, bool succeeded);

// What distinguishes a trial. Zeroed, it is a crash at a random time with the current options.
struct advise_variant {
    enum advise_failure failure;
    const struct hazard_report *plan; // fixes to apply; may be NULL
    const struct hazard *omitted;     // except this one; may be NULL
    const struct hazard_fix *extra;   // and this one; may be NULL
    const char *set;                  // a last override; may be NULL
    bool checks_invariants;
    bool keeps_faults; // the scenario's own, instead of `failure`
};

// Loads a variant of the job. Returns false and leaves `scenario` zeroed unless the job's status is
// then ADVISE_OK.
bool advise_job_load(struct advise_job *job, const struct advise_variant *variant,
                     struct scenario *scenario);

struct advise_trial {
    struct campaign_many campaign;
    const struct results_record **records; // by seed; NULL entries after an interruption
    uint32_t n_records;
    struct results_summary summary;
};

// Simulates a variant. The trial must be released in any case.
void advise_trial_run(struct advise_job *job, const struct advise_variant *variant,
                      struct advise_trial *trial);
// Compares two trials of the job.
struct results_comparison advise_trial_compare(struct advise_job *job,
                                               const struct advise_trial *baseline,
                                               const struct advise_trial *candidate);
// Frees the runs, but keeps the summary. Accepts a zeroed trial.
void advise_trial_release(struct advise_trial *trial);

#endif
