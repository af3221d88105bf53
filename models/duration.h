// SPDX-License-Identifier: GPL-3.0-or-later
//
// How long a subtask or a split takes.
#ifndef RECOUP_MODELS_DURATION_H
#define RECOUP_MODELS_DURATION_H

#include "models/world.h"

// Draws what subtasks share in this run: the factors of the job and of each stage, and the
// scheduling delay. The world must have its stages.
void duration_init(struct model_world *w);

// Samples the duration of the attempt's stage as world_sample does, and applies the variation of
// the stage and of the run.
int64_t duration_sample_ns(struct model_world *w, const struct model_attempt *attempt,
                           enum model_stream stream, uint64_t entity, uint64_t row);

// The mean of these durations in this run; -1 if their variance is infinite, so that an average
// cannot be drawn as below.
int64_t duration_mean_ns(struct model_world *w, uint32_t stage);

// The average of the durations of `count` rows from `row` on, at the cost of one draw. `mean_ns` is
// that of duration_mean_ns.
int64_t duration_sample_rows_ns(struct model_world *w, const struct model_attempt *attempt,
                                enum model_stream stream, uint64_t entity, uint64_t row,
                                uint32_t count, int64_t mean_ns);

// Turns one draw into the average of `count` independent draws, with the right mean and variance.
int64_t duration_average_ns(int64_t draw_ns, int64_t mean_ns, uint32_t count);

#endif
