// SPDX-License-Identifier: GPL-3.0-or-later
//
// What each advised fix gains: the runs with all other options, compared with the advised ones.
#ifndef RECOUP_ADVICE_GAINS_H
#define RECOUP_ADVICE_GAINS_H

#include "fixes/cells/cell.h"

#define ADVICE_GAINS_MAX 24u

enum advice_gain_measure { // from the least to the most important
    ADVICE_GAIN_NOT_SIMULATED,
    ADVICE_GAIN_NONE,
    ADVICE_GAIN_DELAY,
    ADVICE_GAIN_LOST_WORK,
    ADVICE_GAIN_WRONG_OUTPUT,
    ADVICE_GAIN_FAILED
};

struct advice_gain { // the most important one of a fix
    const struct hazard *hazard;
    enum advice_gain_measure measure;
    enum scenario_failure_type failure;
    double with, without; // shares of the runs, or means in ns
};

struct advice_gains {
    struct advice_gain list[ADVICE_GAINS_MAX];
    uint32_t count;
    uint32_t runs; // of each failure type
};

// The measure of a rating that shows a gain, from ADVICE_GAIN_DELAY on.
enum rating_measure advice_gain_rated_by(enum advice_gain_measure measure);
// Simulates a plan without each of its fixes. Errors go to the job's status.
void advice_measure_gains(struct advise_job *job, const struct hazard_report *plan,
                          struct advice_gains *gains);

#endif
