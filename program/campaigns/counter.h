// SPDX-License-Identifier: GPL-3.0-or-later
//
// A count that is shared with the processes which are forked after it was created.
#ifndef RECOUP_CAMPAIGNS_COUNTER_H
#define RECOUP_CAMPAIGNS_COUNTER_H

#include <stdint.h>

struct campaign_counter;

// Returns a count of 0, or NULL if the system refuses.
struct campaign_counter *campaign_counter_create(void);
// Releases the counter in this process. Accepts NULL.
void campaign_counter_destroy(struct campaign_counter *counter);
// Adds 1. Accepts NULL.
void campaign_counter_increment(struct campaign_counter *counter);
// Returns the count.
uint64_t campaign_counter_read(const struct campaign_counter *counter);

#endif
