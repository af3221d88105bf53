// SPDX-License-Identifier: GPL-3.0-or-later
//
// Units of time. Every duration in the simulator is a signed 64-bit number of nanoseconds.
#ifndef RECOUP_SIM_TIME_UNITS_H
#define RECOUP_SIM_TIME_UNITS_H

#include <stdint.h>

#define NS_PER_US INT64_C(1000)
#define NS_PER_MS INT64_C(1000000)
#define NS_PER_S INT64_C(1000000000)
#define NS_PER_MIN (60 * NS_PER_S)
#define NS_PER_HOUR (60 * NS_PER_MIN)
#define NS_PER_DAY (24 * NS_PER_HOUR)

#endif
