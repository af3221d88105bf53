// SPDX-License-Identifier: GPL-3.0-or-later
//
// What one failure costs, against its time: as a screen, JSON and CSV.
// charts/crash_curve.h has the chart.
#ifndef RECOUP_EXPERIMENT_RUN_CRASH_CURVE_H
#define RECOUP_EXPERIMENT_RUN_CRASH_CURVE_H

#include "experiment/run/many.h"
#include "loader/failure.h"

struct run_crash_curve {                         // tools/curve/runs.h fills it, and owns its arrays
    const struct scenario *scenario;             // with its own faults
    struct scenario_failure failure;             // without a time
    int64_t faultless_ns;                        // makespan without faults
    int64_t span_ns;                             // that the crashes cover: with the other faults
    int64_t *at_ns;                              // moments of the crashes, ascending
    const struct run_record **records;           // a run per crash, NULL where there is none
    uint32_t n;                                  // crashes that were made
    uint32_t asked;                              // more than `n` after an interruption
    struct run_summary summary;                  // of `records`
    const char *version;
    const char *command; // that repeats one crash, but for its --set faults=...
};

// The failure without an article: "JobManager crash".
const char *run_crash_curve_noun(const struct run_crash_curve *curve);
// A cost of a run of the curve; 0 if the run has no such value.
int64_t run_crash_curve_cost(const struct run_record *record, enum run_cost cost);
// The cause of most of a run's lost work; MODEL_CAUSE_COUNT if it has lost none.
enum model_cause run_crash_curve_main_cause(const struct run_record *record);

// Append the curve as a screen, as one JSON object and as CSV.
void run_crash_curve_report(const struct run_crash_curve *curve, const struct util_style *style,
                            struct util_text *text);
void run_crash_curve_json(const struct run_crash_curve *curve, struct util_text *text);
void run_crash_curve_csv(const struct run_crash_curve *curve, struct util_text *text);

#endif
