// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup advise --jobs`: advises each job of a folder alone, and finds one plan for the jobs of
// the most common kind. On a session cluster, that plan must be safe for all jobs.
// Results are cached in a database, so a repeated command resumes.
#ifndef RECOUP_COMMANDS_ADVISE_FLEET_FLEET_H
#define RECOUP_COMMANDS_ADVISE_FLEET_FLEET_H

#include "commands/advise/fleet/answer.h"
#include "commands/advise/fleet/server.h"
#include "commands/advise/fleet/store.h"

#define FLEET_FILES_MAX 100000u

struct fleet_options {          // everything here is borrowed
    const char *folder;         // of a server: BASE/jobs
    const struct fleet_server *server; // NULL: the jobs are the files in the folder
    const char *database;
    struct advise_input input; // with a configuration and without a job
    bool has_given_seeds;      // otherwise each of several jobs gets fewer runs than a single one
    uint32_t workers;
    struct pool_events events; // counts the steps of the current pass
};

// What the input of an opened job points to.
struct fleet_source {
    struct util_text path, text;
    struct scenario_overrides overrides;
    uint64_t memory_bytes;            // that a run may take
    char failure[FLEET_MESSAGE_SIZE]; // of a run
};

struct fleet {
    struct fleet_options options;
    struct fleet_store store;
    struct fleet_job *jobs;
    uint32_t n_jobs;
    struct advise_history *histories; // by job
    const struct fleet_decision *shared; // borrowed from one of the jobs that take it
    enum config_mode mode;               // of their cluster
    struct advice advice;   // its job is one of those, with their merged properties
    struct fleet_source example;
    struct config config; // that job's, with the comments that count for all
    struct config_allowance *comments;
    struct fleet_shared_places places;
    struct util_text probe_text; // a trivial job, with which the configuration is checked
    struct scenario_overrides probe;
    // For the progress: cells of single jobs, and those that the common advice has asked for.
    uint64_t cells_done, cells_expected, shared_cells;
    bool lacks_memory; // a job was skipped for that reason
    bool refused;      // after a failure: the input is wrong, not the machine
    char message[512]; // after a failure, or a warning
};

// Sets the members of the answer that fleet_answer_find needs. Returns false with a
// `message`. The fleet must be released in both cases.
bool fleet_run(struct fleet *fleet, const struct fleet_options *options,
               struct fleet_answer *answer);
// Frees the fleet. Accepts a zeroed one.
void fleet_release(struct fleet *fleet);

#endif
