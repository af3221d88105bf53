// SPDX-License-Identifier: GPL-3.0-or-later
//
// Means with their uncertainty, as every screen prints them: "17 ± 5".
#ifndef RECOUP_UTIL_ESTIMATE_H
#define RECOUP_UTIL_ESTIMATE_H

#include "util/page.h"

// A unit for a column or a sentence. Values are divided by `size`.
struct util_unit {
    double size;
    const char *name;
};

// "s", "min" or "h", for durations up to `largest_ns`.
struct util_unit util_time_unit(double largest_ns);
// "slot-s" or "slot-h", for slot times up to `largest_ns`.
struct util_unit util_slot_time_unit(double largest_ns);

// The text lasts until the end of the full expression.
struct util_estimate {
    char text[64];
};

// Formats a mean and half the width of its confidence interval, both divided by unit.size. The
// mean ends at the margin's first significant digit, but has two or three such digits, and at most
// three decimals. The margin ends at the same place; a smaller one, or NAN, is omitted. A mean of
// NAN gives "-". `style` is used only for a margin.
struct util_estimate util_estimate(const struct util_style *style, struct util_unit unit,
                                   double mean, double margin);
// The same, followed by the name of the unit: "17 ± 5 min".
struct util_estimate util_estimate_in(const struct util_style *style, struct util_unit unit,
                                      double mean, double margin);

#endif
