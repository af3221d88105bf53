// SPDX-License-Identifier: GPL-3.0-or-later
//
// Quantities for people: three significant digits, no nanoseconds. Integer arithmetic throughout,
// so the same value reads the same on every machine. Sizes are in powers of 1024, in units that
// scenario files take as well. Constants such as NS_PER_S are in sim/time_units.h.
#ifndef RECOUP_UTIL_UNITS_H
#define RECOUP_UTIL_UNITS_H

#include "util/text.h"

#define UTIL_UNITS_SIZE 32u // room for any of these, with the final zero

// "0 s", "<1 us", "850 ms", "12.3 s", "1 min 35 s", "2 h 6 min", "76 h", "41 d 20 h"; "-" before a
// negative one.
const char *util_duration(char buffer[UTIL_UNITS_SIZE], int64_t ns);
// Slot time: "4.21 slot-hours", or "12.5 slot-seconds" below 0.01 slot-hours.
const char *util_slot_time(char buffer[UTIL_UNITS_SIZE], int64_t ns);
// "0 B", "1.23 MiB".
const char *util_size(char buffer[UTIL_UNITS_SIZE], uint64_t bytes);
// "0 b", "1.23 mb", as in scenario files.
const char *util_size_as_input(char buffer[UTIL_UNITS_SIZE], uint64_t bytes);
// "312", "12,345", "123 k", "1.23 million".
const char *util_count(char buffer[UTIL_UNITS_SIZE], uint64_t count);
// "0 USD", "0.00231 USD".
const char *util_price(char buffer[UTIL_UNITS_SIZE], uint64_t nanousd);
// "12.3%" of part / whole; "-" when whole is 0. Three digits.
const char *util_percent(char buffer[UTIL_UNITS_SIZE], uint64_t part, uint64_t whole);

#endif
