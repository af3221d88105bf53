// SPDX-License-Identifier: GPL-3.0-or-later
//
// Scales of a figure: from quantities to coordinates, with ticks at round values of their unit.
#ifndef RECOUP_UTIL_SCALE_H
#define RECOUP_UTIL_SCALE_H

#include <stdbool.h>
#include <stdint.h>

#include "sim/quantity.h"
#include "util/units.h"

#define UTIL_SCALE_TICKS_MAX 16u

struct util_scale {
    enum model_quantity quantity;
    double low; // of the values shown
    double high;
    double from; // coordinates of low and high; from may be the larger
    double to;
    bool logarithmic;
    uint32_t n_ticks;
    double ticks[UTIL_SCALE_TICKS_MAX]; // ascending, within low and high
};

// A scale for values from `low` to `high` (swapped if need be, widened when equal) between two
// coordinates, with about `wanted` ticks (2 to UTIL_SCALE_TICKS_MAX). Linear ones are widened to
// ticks. `spread`: logarithmic when low is positive and high at least 30 times it.
void util_scale_init(struct util_scale *scale, enum model_quantity quantity, double low,
                     double high, bool spread, uint32_t wanted);
// Sets the coordinates.
void util_scale_span(struct util_scale *scale, double from, double to);
// The coordinate of a value; values outside are at the ends.
double util_scale_place(const struct util_scale *scale, double value);

// A quantity in words: "12.3 s", "49 kb", "1,200", "0.0023 USD"; a negative one with a minus.
const char *util_quantity(char buffer[UTIL_UNITS_SIZE], enum model_quantity quantity, double value);

#endif
