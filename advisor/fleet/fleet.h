// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup advise --jobs`: tries one configuration with every job of a folder, by several processes,
// and keeps in a database what was found. The same call goes on where an earlier one ended,
// however that was.
#ifndef RECOUP_ADVISOR_FLEET_FLEET_H
#define RECOUP_ADVISOR_FLEET_FLEET_H

#include "advisor/advise/advise.h"
#include "advisor/fleet/answer.h"

#define CAMPAIGN_FLEET_FILES_MAX 100000u

struct campaign_fleet_options { // everything here is borrowed
    const char *folder;
    const char *database;
    struct campaign_advise *advise; // initialised without a job; loses lines that cannot be tried
    uint32_t runs;
    uint32_t workers;
    struct campaign_many_events events; // counts jobs
};

struct campaign_fleet {
    struct campaign_fleet_options options;
    struct fleet_job *jobs;
    uint32_t n_jobs;
    uint32_t left;     // not tried, after an interruption
    bool refused;      // after a failure: the input is wrong, not the machine
    char message[512]; // after a failure, or a warning
};

// Tries what is not known yet. The caller has filled in what `answer` was asked; it gets the jobs
// and the lines. False: `message`. To be released in any case.
bool campaign_fleet_run(struct campaign_fleet *fleet, const struct campaign_fleet_options *options,
                        struct fleet_answer *answer);
void campaign_fleet_release(struct campaign_fleet *fleet);

#endif
