// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/estimate.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

#include "sim/time_units.h"

#define DECIMALS_MAX 3

struct util_unit util_time_unit(double largest_ns)
{
    if (!(largest_ns >= 3.0 * (double)NS_PER_MIN)) {
        return (struct util_unit){(double)NS_PER_S, "s"};
    }
    return largest_ns < 10.0 * (double)NS_PER_HOUR ? (struct util_unit){(double)NS_PER_MIN, "min"}
                                                   : (struct util_unit){(double)NS_PER_HOUR, "h"};
}

struct util_unit util_slot_time_unit(double largest_ns)
{
    return largest_ns >= 0.25 * (double)NS_PER_HOUR
               ? (struct util_unit){(double)NS_PER_HOUR, "slot-h"}
               : (struct util_unit){(double)NS_PER_S, "slot-s"};
}

// The decimals with which a value is rounded to at least `least`.
static int decimals_for(double value, double least)
{
    int decimals = 0;
    while (decimals < DECIMALS_MAX && value + 0.5 * (least < 100 ? 0.1 : 1) < least) {
        value *= 10;
        decimals++;
    }
    return decimals;
}

static bool is_zero(const char *number)
{
    return number[strspn(number, "-0.")] == '\0';
}

struct util_estimate util_estimate(const struct util_style *style, struct util_unit unit,
                                   double mean, double margin)
{
    struct util_estimate estimate = {"-"};
    char value[24];
    char error[24] = "0";
    if (!isfinite(mean)) {
        return estimate;
    }
    int decimals = decimals_for(fabs(mean) / unit.size, 100);
    if (isfinite(margin) && margin > 0) {
        int supported = decimals_for(margin / unit.size, 1);
        // A wide margin must not round different means to the same digit, or to 0.
        int two_digits = fabs(mean) > 0 ? decimals_for(fabs(mean) / unit.size, 10) : 0;
        supported = supported < two_digits ? two_digits : supported;
        decimals = supported < decimals ? supported : decimals;
        (void)snprintf(error, sizeof(error), "%.*f", decimals, margin / unit.size);
    }
    (void)snprintf(value, sizeof(value), "%.*f", decimals, mean / unit.size);
    const char *shown = is_zero(value) ? "0" : value;
    if (is_zero(error)) {
        (void)snprintf(estimate.text, sizeof(estimate.text), "%s", shown);
    } else {
        (void)snprintf(estimate.text, sizeof(estimate.text), "%s %s %s", shown,
                       style->utf8 ? "\xc2\xb1" : "+/-", error);
    }
    return estimate;
}

struct util_estimate util_estimate_in(const struct util_style *style, struct util_unit unit,
                                      double mean, double margin)
{
    struct util_estimate estimate = util_estimate(style, unit, mean, margin);
    size_t used = strlen(estimate.text);
    if (isfinite(mean)) {
        (void)snprintf(estimate.text + used, sizeof(estimate.text) - used, " %s", unit.name);
    }
    return estimate;
}
