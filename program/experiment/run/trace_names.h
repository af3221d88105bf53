// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the tracks, lanes and events of the models' trace are called for people.
#ifndef RECOUP_EXPERIMENT_RUN_TRACE_NAMES_H
#define RECOUP_EXPERIMENT_RUN_TRACE_NAMES_H

#include "models/config.h"
#include "sim/trace.h"

#define RUN_TRACE_NAME_SIZE 96u

void run_trace_track_name(const struct model_config *config, uint32_t track,
                          char name[RUN_TRACE_NAME_SIZE]);
void run_trace_lane_name(const struct model_config *config, uint32_t track, uint32_t lane,
                         char name[RUN_TRACE_NAME_SIZE]);

#endif
