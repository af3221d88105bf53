// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of a fleet share. Internal to advisor/fleet/.
#ifndef RECOUP_ADVISOR_FLEET_PARTS_H
#define RECOUP_ADVISOR_FLEET_PARTS_H

#include "advisor/fleet/fleet.h"
#include "advisor/fleet/store.h"
#include "campaigns/pool/pool.h"

// files.c: all files below the folder but hidden ones, in the order of their names. False with a
// message.
bool fleet_files_find(struct campaign_fleet *fleet);

// The costs of one run, as in struct fleet_case.
enum fleet_cost {
    FLEET_BAD,
    FLEET_HUNG,
    FLEET_WRONG,
    FLEET_FAULTLESS,
    FLEET_DELAY,
    FLEET_LOST,
    FLEET_COSTS
};

// The runs of one job with one variant. Plain data.
struct fleet_runs {
    char message[FLEET_MESSAGE_SIZE]; // why the job cannot be simulated, or ""
    int64_t values[];                 // [cost * number of runs + run]
};

// The runs of all jobs with one variant.
struct fleet_trial {
    struct advise_variant variant;
    char key[RESULTS_KEY_SIZE]; // in the cache
    struct fleet_runs **jobs;   // NULL entries: not simulated
};

// work.c, for worker processes. Replies with the struct fleet_facts of a file, followed by the
// imported scenario as a string, which may be empty.
void fleet_work_read(const struct campaign_fleet *fleet, const struct fleet_job *job,
                     struct campaign_reply *reply);
// Replies with the struct fleet_runs of a job.
void fleet_work_simulate(const struct campaign_fleet *fleet, const struct fleet_job *job,
                         const struct advise_variant *variant, struct campaign_reply *reply);
// The size of a struct fleet_runs with its values.
size_t fleet_runs_size(const struct campaign_fleet *fleet);
// Opens a job with the fleet's configuration. `path` starts zeroed and must outlive `opened`.
enum advise_status fleet_job_open(const struct campaign_fleet *fleet, const struct fleet_job *job,
                                  struct results_text *path, struct advise_job *opened);

// pass.c: distributes jobs among workers. Errors go to the status of the advice's
// job, and nothing is done unless that is ADVISE_OK. Reads all files.
void fleet_pass_read(struct campaign_fleet *fleet, struct fleet_store *store);
// Simulates all jobs in trials that are zeroed except for their variants.
void fleet_pass_simulate(struct campaign_fleet *fleet, struct fleet_store *store,
                         struct fleet_trial *trials, uint32_t n_trials);
// Frees and zeroes a trial.
void fleet_trial_release(const struct campaign_fleet *fleet, struct fleet_trial *trial);

#endif
