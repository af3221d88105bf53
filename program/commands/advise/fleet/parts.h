// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of a fleet share. Internal to commands/advise/fleet/.
#ifndef RECOUP_COMMANDS_ADVISE_FLEET_PARTS_H
#define RECOUP_COMMANDS_ADVISE_FLEET_PARTS_H

#include "commands/advise/fleet/fleet.h"
#include "experiment/pool/pool.h"

#define FLEET_CHANGED "it changed during the simulation" // why a job is skipped

// files.c: all files below the folder but hidden ones, or the server's jobs, in the order of their
// names. False with a message.
bool fleet_files_find(struct fleet *fleet);

// The cells of a variant that one pass simulates.
struct fleet_request {
    const struct advise_variant *variant;
    struct advise_cell *const *cells;
    uint32_t n_cells;
};

// work.c, for worker processes. Replies with the struct fleet_facts of a file. For a job, the
// imported scenario follows as a text, which may be empty, and then its own options.
void fleet_work_read(const struct fleet *fleet, const struct fleet_job *job,
                     struct pool_reply *reply);
// Replies with a text that says why the job cannot be simulated. If that is "", the size and the
// bytes of its struct fleet_decision follow, and then all its cells until the end. A cell is its
// failure, its options, and the size and the bytes of its struct database_runs.
void fleet_work_decide(const struct fleet *fleet, const struct fleet_job *job,
                       struct pool_reply *reply);
// The same with an empty decision.
void fleet_work_simulate(const struct fleet *fleet, uint32_t index,
                         const struct fleet_request *request, struct pool_reply *reply);

// A job that does not take the shared options gets those of its own advice, in place of the
// fixes of a variant. Returns the id of that advice, and takes the fixes out; otherwise 0. On a
// session cluster the fixes stay, and the job only adds those that it can set for itself.
// Fixes that stay are copied into `plan` with the job's own default parallelism. That starts
// zeroed, must outlive the variant, and is to be released.
int64_t fleet_adapt_variant(const struct fleet *fleet, const struct fleet_job *job,
                            struct advise_variant *variant, struct hazard_report *plan);

// Copies the first of the errors about the job at `path`, without that path.
void fleet_take_message(char message[FLEET_MESSAGE_SIZE], const char *path,
                        struct util_text *errors);

// Opens a job. `source` starts zeroed, must outlive `opened`, and is to be released.
enum advise_status fleet_job_open(const struct fleet *fleet, const struct fleet_job *job,
                                  struct fleet_source *source, struct advise_job *opened);
// Frees a source.
void fleet_source_release(struct fleet_source *source);

// pass.c: distributes jobs among workers. Errors go to the status of the advice's
// job, and nothing is done unless that is ADVISE_OK. Reads all files.
void fleet_pass_read(struct fleet *fleet);
// Advises each job alone.
void fleet_pass_decide(struct fleet *fleet);
// Simulates all jobs in some cells, as struct advise_fleet asks. `context` is the fleet.
void fleet_pass_simulate(void *context, const struct advise_variant *variant,
                         struct advise_cell *const *cells, uint32_t n);

#endif
