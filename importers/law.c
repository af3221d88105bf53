// SPDX-License-Identifier: GPL-3.0-or-later
#include "importers/law.h"

#include <inttypes.h>
#include <math.h>

#define POINTS 9u
#define SHIFTS 20u

// Durations in the largest of these units that holds all values of a law exactly.
static int64_t unit_of(const struct import_ranked *values, uint32_t count)
{
    int64_t unit_ns = 1000000;

    for (uint32_t i = 0; i < count && unit_ns > 1; i++) {
        while (unit_ns > 1 && values[i].key % unit_ns != 0) {
            unit_ns /= 1000;
        }
    }
    return unit_ns;
}

static void put(struct results_text *text, int64_t value, int64_t unit_ns, enum import_unit unit)
{
    const char *name = unit == IMPORT_BYTES   ? "b"
                       : unit_ns == 1000000 ? "ms"
                       : unit_ns == 1000    ? "us"
                                            : "ns";

    results_text_format(text, "%" PRId64 " %s", value, name);
}

// One duration as people write it; seconds and minutes only where they are whole.
static void put_single(struct results_text *text, int64_t value, int64_t unit_ns,
                       enum import_unit unit)
{
    int64_t whole_s = unit == IMPORT_NS && unit_ns == 1000000 ? value / 1000 : 0;

    if (whole_s > 0 && whole_s % 60 == 0 && value % 1000 == 0) {
        results_text_format(text, "%" PRId64 " min", whole_s / 60);
    } else if (whole_s > 0 && value % 1000 == 0) {
        results_text_format(text, "%" PRId64 " s", whole_s);
    } else {
        put(text, value, unit_ns, unit);
    }
}

static double quantile(const struct import_ranked *values, uint32_t count, int64_t unit_ns,
                       double p)
{
    double place = p * (double)(count - 1);
    uint32_t low = (uint32_t)place;
    uint32_t high = low + 1 < count ? low + 1 : count - 1;
    int64_t from_units = values[low].key / unit_ns; // exact, by the choice of the unit
    int64_t to_units = values[high].key / unit_ns;
    double from = (double)from_units;
    double to = (double)to_units;

    return from + (to - from) * (place - (double)low);
}

static double clamp(double value, double least, double most)
{
    return value < least ? least : value > most ? most : value;
}

// Shifts the inner points together until the law's mean is that of the sample, as far as their
// order and the ends allow.
static void keep_mean(const double p[POINTS], double at[POINTS], double wanted)
{
    double weights[POINTS - 1];
    double inner = 0;

    for (uint32_t i = 0; i + 1 < POINTS; i++) {
        weights[i] = (p[i + 1] - p[i]) / 2;
    }
    for (uint32_t i = 1; i + 1 < POINTS; i++) {
        inner += weights[i - 1] + weights[i];
    }
    for (uint32_t n = 0; n < SHIFTS; n++) {
        double mean = 0;

        for (uint32_t i = 0; i + 1 < POINTS; i++) {
            mean += weights[i] * (at[i] + at[i + 1]);
        }
        for (uint32_t i = 1; i + 1 < POINTS; i++) {
            at[i] = clamp(at[i] + (wanted - mean) / inner, at[i - 1], at[POINTS - 1]);
        }
    }
}

void import_law(struct results_text *text, struct import_ranked *values, uint32_t count,
                enum import_unit unit)
{
    static const double p[POINTS] = {0, 0.05, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 1};
    int64_t unit_ns = unit == IMPORT_BYTES ? 1 : unit_of(values, count);
    double at[POINTS];
    double sum = 0;

    import_sort(values, count);
    if (values[0].key == values[count - 1].key) {
        put_single(text, values[0].key / unit_ns, unit_ns, unit);
        return;
    }
    for (uint32_t i = 0; i < count; i++) {
        int64_t units = values[i].key / unit_ns;

        sum += (double)units;
    }
    for (uint32_t i = 0; i < POINTS; i++) {
        at[i] = quantile(values, count, unit_ns, p[i]);
    }
    keep_mean(p, at, sum / (double)count);
    results_text_add(text, "{quantiles: [");
    for (uint32_t i = 0; i < POINTS; i++) {
        results_text_format(text, "%s[%g, ", i > 0 ? ", " : "", p[i]);
        put(text, (int64_t)rint(at[i]), unit_ns, unit);
        results_text_char(text, ']');
    }
    results_text_add(text, "]}");
}
