// SPDX-License-Identifier: GPL-3.0-or-later
//
// A count that is shared with the processes which are forked after it was created.
#ifndef RECOUP_EXPERIMENT_COUNTER_H
#define RECOUP_EXPERIMENT_COUNTER_H

#include <stdint.h>

struct experiment_counter;

// Returns a count of 0, or NULL if the system refuses.
struct experiment_counter *experiment_counter_create(void);
// Releases the counter in this process. Accepts NULL.
void experiment_counter_destroy(struct experiment_counter *counter);
// Adds 1. Accepts NULL.
void experiment_counter_increment(struct experiment_counter *counter);
// Returns the count.
uint64_t experiment_counter_read(const struct experiment_counter *counter);

#endif
