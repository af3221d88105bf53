// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of a job at which failures are aimed, so that few runs can show a rare harm.
#ifndef RECOUP_ADVISOR_ADVISE_EXPERIMENTS_WINDOW_H
#define RECOUP_ADVISOR_ADVISE_EXPERIMENTS_WINDOW_H

#include "advisor/advise/experiments/trial.h"

#define ADVISE_WINDOW_SIZE 64u

// Zeroed, it is the whole job.
struct advise_window {
    char at[ADVISE_WINDOW_SIZE]; // as in struct scenario_failure
    double share;                // of the job's duration, if `at` is given
    double from;                 // the same for its start
};

// The part of the job in which a failure can give wrong output: from just before the earliest
// commit in the fault-free runs `usual` to the job's end. It is the whole job without a committer,
// or if `ordinary`, a trial that was not aimed, shows wrong output before that time.
struct advise_window advise_wrong_output_window(const struct advise_job *job,
                                                const struct advise_trial *usual,
                                                const struct advise_trial *ordinary);
// The time before the commits.
struct advise_window advise_work_window(const struct advise_job *job,
                                        const struct advise_trial *usual);
// The first seconds of a job.
struct advise_window advise_start_window(const struct hazard_job *job);

#endif
