// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup advise`: looks for the fewest lines of configuration that make the end of a JobManager
// cheap. Candidates are what the doctor's rules ask for, applied until no rule asks for more. All
// of them together are compared with today's configuration, on the same seeds and the same moments
// of death; then those are given up, one after another, without which the job does as well. Lines
// that were seen to matter on real Flink stay, also where the model shows no difference.
//
//     if (campaign_advise_init(&advise, &options)) {
//         while (campaign_advise_next(&advise, &first)) {
//             campaign_many_execute(&advise.many, first, ...);
//         }
//         campaign_advise_answer(&advise, &answer);
//     }
//     campaign_advise_release(&advise);
#ifndef RECOUP_ADVISOR_ADVISE_ADVISE_H
#define RECOUP_ADVISOR_ADVISE_ADVISE_H

#include "advisor/advise/answer.h"
#include "campaigns/many.h"

// Today's and the treated configuration for both deaths, one without each remedy, and the stops of
// what is left.
#define CAMPAIGN_ADVISE_CASES (5u + ADVISE_REMEDIES_MAX)

struct campaign_advise_options { // everything here is borrowed
    const char *path;            // of the job's scenario; NULL: there is none
    const struct scenario_overrides *overrides;
    const struct config_file *file; // NULL: the scenario's own configuration
    const char *config_path;        // of `file` as a scenario names it: "FILE" or "FILE#NAME"
    const struct config *config;    // one of `file`
    const char *today;              // "2026-12-18", for comments that accept a finding
    uint32_t seeds;
    const char *version;
};

enum campaign_advise_step {
    CAMPAIGN_ADVISE_COMPARE, // today's configuration with the treated one
    CAMPAIGN_ADVISE_REDUCE,  // without one remedy
    CAMPAIGN_ADVISE_STOPS,   // the stops of what is left
    CAMPAIGN_ADVISE_DONE
};

struct campaign_advise {
    struct campaign_advise_options options;
    struct config_file own; // the scenario's configuration as a file, where `options.file` is NULL
    struct config config;   // today's
    struct doctor_report report;
    struct advise_remedy remedies[ADVISE_REMEDIES_MAX];
    uint32_t n_remedies;
    char note[160]; // what the configuration decided against the scenario; "" where nothing
    struct campaign_many many;
    uint32_t cases[ADVISE_DEATHS][ADVISE_WITHS]; // indices; what is known so far
    enum campaign_advise_step step;
    uint32_t reducing;        // the remedy that is left out of the newest case
    bool changed;             // since the stops were run, a remedy has gone
    bool failed;              // out of memory
    char message[512];        // why there is no answer; "" after a failure that the scenario tells
    struct scenario scenario; // with its errors, after a failure
};

// Reads the rules, finds the candidates and loads the first scenarios. False: `message`, or the
// errors of `scenario`, or `failed`. To be released in any case.
bool campaign_advise_init(struct campaign_advise *advise,
                          const struct campaign_advise_options *options);
void campaign_advise_release(struct campaign_advise *advise);

// What is to be run next: the cases of `many` from *first on. False when there is nothing more.
bool campaign_advise_next(struct campaign_advise *advise, uint32_t *first);

// Loads the job with the configuration, killed once when so many percent of it are over; as
// campaign_many_load.
int campaign_advise_load(const struct campaign_advise_options *options, uint32_t percent,
                         struct scenario *scenario);

// Fills in what the runs say; the caller adds names and interruption. False when out of memory.
bool campaign_advise_answer(const struct campaign_advise *advise, struct advise_answer *answer);

#endif
