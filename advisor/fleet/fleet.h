// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup advise --jobs`: finds one plan for all jobs of a folder and simulates each job with it.
// Results are cached in a database, so a repeated command resumes.
#ifndef RECOUP_ADVISOR_FLEET_FLEET_H
#define RECOUP_ADVISOR_FLEET_FLEET_H

#include "advisor/fleet/answer.h"

#define CAMPAIGN_FLEET_FILES_MAX 100000u

struct campaign_fleet_options { // everything here is borrowed
    const char *folder;
    const char *database;
    struct advise_input input; // with a configuration and without a job
    uint32_t workers;
    struct campaign_many_events events; // counts the steps of the current pass
};

struct campaign_fleet {
    struct campaign_fleet_options options;
    struct fleet_job *jobs;
    uint32_t n_jobs;
    struct advice advice; // its job is the longest one, with the merged properties of all
    struct results_text longest_path;
    bool refused;      // after a failure: the input is wrong, not the machine
    char message[512]; // after a failure, or a warning
};

// Sets `jobs`, `advice` and `interrupted` in the answer. Returns false with a `message`. The fleet
// must be released in both cases.
bool campaign_fleet_run(struct campaign_fleet *fleet, const struct campaign_fleet_options *options,
                        struct fleet_answer *answer);
// Frees the fleet. Accepts a zeroed one.
void campaign_fleet_release(struct campaign_fleet *fleet);

#endif
