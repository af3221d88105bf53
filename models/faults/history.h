// SPDX-License-Identifier: GPL-3.0-or-later
//
// A failure history: the listed times of all recorded faults, on one clock that is not the job's.
//
// The lists do not tell when their recording began and ended. For random starts, the history
// therefore repeats one mean gap after its last time. Every recorded failure is then equally likely
// to be met, however long the job takes, and a start does not depend on any setting.
#ifndef RECOUP_MODELS_FAULTS_HISTORY_H
#define RECOUP_MODELS_FAULTS_HISTORY_H

#include "models/config.h"

// Sets the first and last time and the mean gap. There must be a recorded fault.
void model_history_measure(struct model_config *config);
// The time after which a history with random starts repeats.
int64_t model_history_period_ns(const struct model_history *history);
// Where in the history the run with the config's seed starts.
int64_t model_history_start_ns(const struct model_config *config);
// When its last failure is over.
int64_t model_history_end_ns(const struct model_config *config);
// The part of the period in which the start of a job of this duration leads to a failure, or falls
// into an outage.
int64_t model_history_exposure_ns(const struct model_config *config, int64_t duration_ns);
// The first row of a recorded fault that is not before a time, or the number of its rows.
uint32_t model_history_find_row(const struct model_fault *fault, int64_t time_ns);

#endif
