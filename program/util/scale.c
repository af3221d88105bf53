// SPDX-License-Identifier: GPL-3.0-or-later
#include "util/scale.h"

#include <math.h>
#include <stdio.h>

#include "sim/assert.h"
#include "sim/time_units.h"

#define SPREAD_MIN 30.0 // high over low from which a logarithmic scale shows more
#define STEPS_MAX 400   // round values looked at, at most

static const double duration_steps[] = {
    1,      2,      5,      10,      20,      50,      100,    200,   500,    1e3,    2e3,
    5e3,    1e4,    2e4,    5e4,     1e5,     2e5,     5e5,    1e6,   2e6,    5e6,    1e7,
    2e7,    5e7,    1e8,    2e8,     5e8,     1e9,     2e9,    5e9,   10e9,   15e9,   30e9,
    60e9,   120e9,  300e9,  600e9,   900e9,   1800e9,  3600e9, 72e11, 216e11, 432e11, 864e11,
    180e12, 360e12, 720e12, 1800e12, 8640e12, 8640e13, 8640e14};

// The smallest round step that is at least `least`.
static double round_step(enum model_quantity quantity, double least)
{
    double step = 1;

    if (quantity == MODEL_QUANTITY_SLOT_TIME) {
        double hour = (double)NS_PER_HOUR;

        return round_step(MODEL_QUANTITY_PLAIN, least / hour) * hour;
    }
    if (quantity == MODEL_QUANTITY_DURATION) {
        for (size_t i = 0; i < sizeof(duration_steps) / sizeof(duration_steps[0]); i++) {
            if (duration_steps[i] >= least) {
                return duration_steps[i];
            }
        }
    }
    if (quantity == MODEL_QUANTITY_SIZE && least > 512) {
        double unit = pow(1024, floor(log2(least) / 10));
        double share = round_step(MODEL_QUANTITY_COUNT, least / unit);

        return share >= 1000 ? unit * 1024 : share * unit;
    }
    step = pow(10, floor(log10(least)));
    if ((quantity == MODEL_QUANTITY_COUNT || quantity == MODEL_QUANTITY_SIZE) && step < 1) {
        return 1;
    }
    return step >= least       ? step
           : 2 * step >= least ? 2 * step
           : 5 * step >= least ? 5 * step
                               : 10 * step;
}

// Sizes are shown in units of 1,024, so their steps are round in the unit of the largest. If ticks
// fall below that unit, only a power of two is round in both: 0.6 MiB would be shown as 614 KiB.
static double linear_step(const struct util_scale *scale, uint32_t wanted)
{
    double least = (scale->high - scale->low) / wanted;
    double largest = fmax(fabs(scale->low), fabs(scale->high));

    if (scale->quantity == MODEL_QUANTITY_SIZE && largest + least >= 1024) {
        double unit = pow(1024, floor(log2(largest + least) / 10)); // the last tick is beyond it

        if (least < unit && scale->low < unit && scale->high > -unit) {
            return fmax(1, exp2(ceil(log2(least))));
        }
        return unit * round_step(MODEL_QUANTITY_PLAIN, least / unit);
    }
    return round_step(scale->quantity, least);
}

static void linear(struct util_scale *scale, uint32_t wanted)
{
    double step = linear_step(scale, wanted);
    double first = floor(scale->low / step + 1e-9);
    double last = ceil(scale->high / step - 1e-9);

    scale->low = first * step;
    scale->high = last * step;
    for (double k = first; k <= last && scale->n_ticks < UTIL_SCALE_TICKS_MAX; k += 1) {
        scale->ticks[scale->n_ticks++] = k * step;
    }
}

// Round values of a logarithmic scale: every `keep`-th of the steps 1, 2, 5 (durations: their own).
static uint32_t log_ticks(struct util_scale *scale, uint32_t keep, uint32_t limit)
{
    double value = round_step(scale->quantity, scale->low);
    uint32_t n = 0;

    for (uint32_t k = 0; k < STEPS_MAX && value <= scale->high * (1 + 1e-9); k++) {
        if (k % keep == 0) {
            if (n < limit) {
                scale->ticks[n] = value;
            }
            n++;
        }
        value = round_step(scale->quantity, value * 1.01);
    }
    return n;
}

static void logarithmic(struct util_scale *scale, uint32_t wanted)
{
    uint32_t keep = 1;

    scale->logarithmic = true;
    while (keep < STEPS_MAX && log_ticks(scale, keep, 0) > wanted) {
        keep++;
    }
    scale->n_ticks = log_ticks(scale, keep, UTIL_SCALE_TICKS_MAX);
    SIM_ASSERT(scale->n_ticks <= UTIL_SCALE_TICKS_MAX);
}

void util_scale_init(struct util_scale *scale, enum model_quantity quantity, double low,
                     double high, bool spread, uint32_t wanted)
{
    SIM_ASSERT(wanted >= 2 && wanted <= UTIL_SCALE_TICKS_MAX);
    low = isfinite(low) ? low : 0;
    high = isfinite(high) ? high : low;
    *scale = (struct util_scale){.quantity = quantity,
                                 .low = low < high ? low : high,
                                 .high = low < high ? high : low,
                                 .to = 1};
    if (spread && scale->low > 0 && scale->high >= SPREAD_MIN * scale->low) {
        logarithmic(scale, wanted);
    }
    if (scale->n_ticks < 2) {
        scale->logarithmic = false;
        scale->n_ticks = 0;
        // A single value stands above an axis from zero, not on a scale of its rounding errors.
        if (scale->high - scale->low <= 1e-9 * fabs(scale->high)) {
            scale->low = scale->low < 0 ? scale->low : 0;
            scale->high = scale->high > 0 ? scale->high : scale->low + 1;
        }
        linear(scale, wanted);
    }
}

void util_scale_span(struct util_scale *scale, double from, double to)
{
    scale->from = from;
    scale->to = to;
}

double util_scale_place(const struct util_scale *scale, double value)
{
    double share;

    value = value > scale->low ? value : scale->low; // also what is no number
    value = value < scale->high ? value : scale->high;
    if (scale->logarithmic) {
        share = log(value / scale->low) / log(scale->high / scale->low);
    } else {
        share = (value - scale->low) / (scale->high - scale->low);
    }
    return scale->from + share * (scale->to - scale->from);
}

const char *util_quantity(char buffer[UTIL_UNITS_SIZE], enum model_quantity quantity, double value)
{
    char positive[UTIL_UNITS_SIZE];
    double size = fabs(value);
    uint64_t whole = size < 9e18 ? (uint64_t)llround(size) : (uint64_t)9e18;

    if (!isfinite(value)) {
        (void)snprintf(buffer, UTIL_UNITS_SIZE, "unknown");
        return buffer;
    }
    if (quantity == MODEL_QUANTITY_DURATION) {
        return util_duration(buffer, value < 0 ? -(int64_t)whole : (int64_t)whole);
    }
    if (quantity == MODEL_QUANTITY_SIZE) {
        (void)util_size(positive, whole);
    } else if (quantity == MODEL_QUANTITY_SLOT_TIME && size > 0 &&
               size < 1e-4 * (double)NS_PER_HOUR) { // hours would need an exponent
        (void)snprintf(positive, sizeof(positive), size < 1e6 ? "<0.001 slot-s" : "%.3g slot-s",
                       size / (double)NS_PER_S);
    } else if (quantity == MODEL_QUANTITY_SLOT_TIME) {
        double hours = size / (double)NS_PER_HOUR;

        (void)snprintf(positive, sizeof(positive), hours < 100 ? "%.3g slot-h" : "%.0f slot-h",
                       hours);
    } else if (quantity == MODEL_QUANTITY_PRICE) {
        (void)util_price(positive, whole);
    } else if (quantity == MODEL_QUANTITY_COUNT && size >= 100) {
        (void)util_count(positive, whole);
    } else {
        (void)snprintf(positive, sizeof(positive), "%.3g", size);
    }
    (void)snprintf(buffer, UTIL_UNITS_SIZE, "%s%.30s", value < 0 ? "-" : "", positive);
    return buffer;
}
