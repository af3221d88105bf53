// SPDX-License-Identifier: GPL-3.0-or-later
//
// What one failure costs, against its time: as a page, JSON and CSV; as
// a figure by results/figures/crash_curve.h.
#ifndef RECOUP_RESULTS_RUN_CRASH_CURVE_H
#define RECOUP_RESULTS_RUN_CRASH_CURVE_H

#include "results/run/many.h"
#include "scenarios/loader/failure.h"

struct results_crash_curve { // everything here is borrowed
    const struct scenario *scenario;             // with its own faults
    struct scenario_failure failure;             // without a time
    int64_t faultless_ns;                        // makespan without faults
    const int64_t *at_ns;                        // moments of the crashes, ascending
    const struct results_record *const *records; // a run per crash, NULL where there is none
    uint32_t n;                                  // crashes that were made
    uint32_t asked;                              // more than `n` after an interruption
    struct results_summary summary;              // of `records`
    const char *version;
    const char *command; // that repeats one crash, but for its --set faults=...
};

// Appends the override "faults=[...]" for the failure at this time.
void results_crash_curve_set(const struct results_crash_curve *curve, int64_t at_ns,
                             struct results_text *set);
// The failure without an article: "JobManager crash".
const char *results_crash_curve_noun(const struct results_crash_curve *curve);

void results_crash_curve_report(const struct results_crash_curve *curve,
                                const struct results_style *style, struct results_text *text);
void results_crash_curve_json(const struct results_crash_curve *curve, struct results_text *text);
void results_crash_curve_csv(const struct results_crash_curve *curve, struct results_text *text);

// Whether the job finishes with crash i.
bool results_crash_curve_finishes(const struct results_crash_curve *curve, uint32_t i);
// Causes that occur, the largest sum first; their number.
uint32_t results_crash_curve_causes(const struct results_crash_curve *curve,
                                    uint32_t causes[MODEL_CAUSE_COUNT]);

#endif
