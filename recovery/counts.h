// SPDX-License-Identifier: Apache-2.0
//
// For tests and simulations: recounts what a job keeps running totals of. A wrong total can stay
// without effect for a long time. The library itself does not use this file.
#ifndef RECOUP_RECOVERY_COUNTS_H
#define RECOUP_RECOVERY_COUNTS_H

#include "recovery/recoup.h"

// Names a count that differs from the job's entries, or returns NULL. It visits every subtask.
const char *recoup__job_wrong_count(const struct recoup_job *job);

#endif
