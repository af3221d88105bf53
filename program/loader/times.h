// SPDX-License-Identifier: GPL-3.0-or-later
//
// The times of a failure history: durations from any origin, Unix times and dates. A date is held
// as the duration since 1970.
#ifndef RECOUP_LOADER_TIMES_H
#define RECOUP_LOADER_TIMES_H

#include <stdbool.h>
#include <stdint.h>

#define SCENARIO_TIMES_AS_LENGTHS                                                                  \
    "this list holds points in time, but 'for' needs lengths; subtract each failure's start from " \
    "its end"

struct scenario_time_text {
    char text[40];
};

// Whether a time is so large that it can only be a date.
bool scenario_time_is_date(int64_t time_ns);
// A time as `history-start` reads it, without rounding. The text lasts until the end of the full
// expression.
struct scenario_time_text scenario_time_text(int64_t time_ns);

#endif
