// SPDX-License-Identifier: GPL-3.0-or-later
//
// How much the runs of a job differ: estimated from several records of it, or else assumed.
//
// A run has one factor for the whole job, and one more for each stage. The second kind moves the
// ends of the stages against each other, and so decides which stage a failure meets.
#ifndef RECOUP_IMPORT_VARIATION_H
#define RECOUP_IMPORT_VARIATION_H

#include "import/job.h"

struct import_stage_variation {
    double scale;     // from the record's durations to the mean of all records
    uint32_t percent; // the stage's run-variation
};

struct import_variation {
    uint32_t percent;                      // the scenario's job.variation; 0: the job is exact
    uint32_t records;                      // that it is estimated from; 1: it is assumed
    struct import_stage_variation *stages; // by stage; NULL if the job is exact
};

// Adds a job's name to its identity. Digits do not count, because names often contain a date.
void import_job_identify(struct import_job *job, const char *name);
// The variation of jobs[index], from the runs of the same job among the `n`. Their tasks must be in
// order (shape.h). To be released.
struct import_variation import_variation_of(const struct import_job *const *jobs, uint32_t n,
                                            uint32_t index);
// Centres the job's durations on the mean of the records, and gives each stage its variation.
void import_variation_apply(const struct import_variation *variation, struct import_job *job);
// Frees the stages. Accepts a zeroed variation.
void import_variation_release(struct import_variation *variation);

#endif
