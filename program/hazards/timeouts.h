// SPDX-License-Identifier: GPL-3.0-or-later
//
// The two sides of each timeout: one type of failure wants it short, and another wants it long.
#ifndef RECOUP_HAZARDS_TIMEOUTS_H
#define RECOUP_HAZARDS_TIMEOUTS_H

#include "loader/failure.h"

struct hazard_timeout_sides { // SCENARIO_FAILURE_NONE: no type
    enum scenario_failure_type harmed_if_longer, harmed_if_shorter;
};

// Whether a Flink option is the snapshot pause, the flush interval or the buffer size. These trade
// lost work for I/O. `key` may be NULL.
bool hazard_is_log_setting(const char *key);
// Whether its purpose is a shorter delay. Any other duration trades the delay after one failure for
// that after another.
bool hazard_acts_on_delay(const char *key, bool is_duration);
// The sides of a Flink option. `key` may be NULL or any other option, which has none.
struct hazard_timeout_sides hazard_timeout_sides(const char *key);

#endif
