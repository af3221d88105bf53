// SPDX-License-Identifier: GPL-3.0-or-later
//
// REPORT-RACE: Flink's remote threads put the workers' partition reports into a map that is not
// thread-safe. validation/flink/races.md has the measurements.
#ifndef RECOUP_MODELS_REPORT_RACE_H
#define RECOUP_MODELS_REPORT_RACE_H

#include "models/config.h"

// Fitted: up to this many partitions, the race was too rare to give it a rate.
#define MODEL_RACE_PARTITIONS_MIN 100u

struct model_world;

struct model_report_race { // of one master
    uint32_t workers;      // that have reported partitions during its wait
    uint64_t partitions;
    int64_t threshold_nano; // the probability from which the race occurs; 0: not drawn yet
    bool has_occurred;
};

// The probability, in 1e-9, that the race occurs if `workers` report `partitions` in total to a
// JobManager with several remote threads.
int64_t model_race_probability_nano(const struct model_estimates *estimates, uint32_t workers,
                                    uint64_t partitions);

// Counts a worker's first report to the present master, before librecoup sees it. Returns whether
// the race loses that report.
bool report_race_loses(struct model_world *w, const struct recoup_event *report);

#endif
