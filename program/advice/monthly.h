// SPDX-License-Identifier: GPL-3.0-or-later
//
// What failures cost in a month, from the user's rates and the simulated cost of each type.
#ifndef RECOUP_ADVICE_MONTHLY_H
#define RECOUP_ADVICE_MONTHLY_H

#include "fixes/cells/cell.h"

#define ADVISE_SUBMISSIONS_MAX 10 // of one scheduled run, if it keeps failing

// Expected totals in 30 days, with one configuration.
enum advise_total {
    ADVISE_TOTAL_UNFINISHED, // runs that fail or hang
    ADVISE_TOTAL_WRONG_OUTPUT,
    ADVISE_TOTAL_DEADLINE_MISSED,
    ADVISE_TOTAL_LOST_NS,
    ADVISE_TOTAL_DELAY_NS, // effective delay, and the time that the options add to every run
    ADVISE_TOTAL_LOG_NANOUSD,
    ADVISE_TOTAL_ADDED_SLOT_NS, // that the options cost in runs without a failure
    ADVISE_TOTAL_NANOUSD,       // of lost work, added slot time and the event log
    ADVISE_TOTALS
};

struct advise_monthly {
    double runs;
    double failures, failures_of[SCENARIO_FAILURE_COUNT]; // of all types, and by type
    double totals[ADVISE_TOTALS];
    double margins[ADVISE_TOTALS]; // half the widths of their 95% confidence intervals
};

// What the estimate needs to know about each job of the advisor's fleet.
struct advise_schedule {
    int64_t period_ns;           // in which each job runs once
    const int64_t *durations_ns; // 0: the job is skipped
    const uint32_t *workers;
    const uint64_t *slots;
};

// Simulates what the rates need for a variant, and writes the estimate of each job. A job whose
// runs are incomplete gets 0 runs per month.
void advise_monthly_estimate(struct advise_job *job, const struct advise_variant *variant,
                             const struct advise_schedule *schedule, struct advise_monthly *by_job);
// Adds the estimate of one job to a sum.
void advise_monthly_add(struct advise_monthly *sum, const struct advise_monthly *month);
// Converts an estimate to an integer, saturating at the limits.
int64_t advise_whole(double value);

#endif
