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

// The time from just before the earliest commit in these fault-free runs to the job's end.
struct advise_window advise_commit_window(const struct advise_job *job,
                                          const struct advise_trial *usual);
// The time before that window.
struct advise_window advise_work_window(const struct advise_job *job,
                                        const struct advise_trial *usual);
// The first seconds of a job.
struct advise_window advise_start_window(const struct hazard_job *job);
// The whole job.
struct advise_window advise_whole_window(void);
// Whether a failure before the window has caused wrong output in a trial that was not aimed.
bool advise_window_misses(const struct advise_job *job, const struct advise_window *window,
                          const struct advise_trial *trial);

#endif
