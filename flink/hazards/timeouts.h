// SPDX-License-Identifier: GPL-3.0-or-later
//
// The two sides of each timeout: one type of failure wants it short, and another wants it long.
#ifndef RECOUP_FLINK_HAZARDS_TIMEOUTS_H
#define RECOUP_FLINK_HAZARDS_TIMEOUTS_H

#include "scenarios/loader/failure.h"

struct hazard_timeout_sides { // SCENARIO_FAILURE_NONE: no type
    enum scenario_failure_type harmed_if_longer, harmed_if_shorter;
};

// The sides of a Flink option. `key` may be NULL or any other option, which has none.
struct hazard_timeout_sides hazard_timeout_sides(const char *key);

#endif
