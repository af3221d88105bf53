// SPDX-License-Identifier: Apache-2.0
//
// For simulations alone, which copy a job's memory to go on from the same state twice: what of it
// holds nothing now and need not be copied. A write buffer is a megabyte, and mostly empty.
#ifndef RECOUP_RECOVERY_IDLE_H
#define RECOUP_RECOVERY_IDLE_H

#include "recovery/log/idle.h"
#include "recovery/recoup.h"

// Returns how many there are, at most RECOUP__IDLE_MAX.
uint32_t recoup__job_idle(const struct recoup_job *job, struct recoup__idle *idle);
// Takes the two timeouts of the wait for the workers from `options`, for a copy that continues with
// another configuration.
void recoup__job_retime_wait(struct recoup_job *job, const struct recoup_options *options);

#endif
