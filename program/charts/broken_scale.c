// SPDX-License-Identifier: GPL-3.0-or-later
#include "charts/broken_scale.h"

#include <gsl/gsl_sort.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

#include "sim/assert.h"

#define GAP_RATIO_MIN 4.0     // between the values on the two sides of a break
#define EXTREME_RATIO_MAX 1.5 // among the extreme values, which share one coordinate

void broken_scale_init(struct broken_scale *scale, double *values, uint32_t n)
{
    SIM_ASSERT(n > 0);
    gsl_sort(values, 1, n);
    *scale = (struct broken_scale){.low = values[0],
                                   .high = values[n - 1],
                                   .extreme_low = (double)INFINITY,
                                   .extreme_high = (double)INFINITY};
    uint32_t first = n - 1;
    while (first > 0 && EXTREME_RATIO_MAX * values[first - 1] >= values[n - 1]) {
        first--;
    }
    if (first <= n / 2 || values[first - 1] <= 0) {
        return;
    }
    // A logarithmic scale serves well enough if the gap would take less than half of it.
    double gap = values[first] / values[first - 1];
    if (gap >= GAP_RATIO_MIN && (values[0] <= 0 || gap > values[first - 1] / values[0])) {
        scale->high = values[first - 1];
        scale->extreme_low = values[first];
        scale->extreme_high = values[n - 1];
    }
}

bool broken_scale_has_break(const struct broken_scale *scale)
{
    return isfinite(scale->extreme_low);
}

void broken_scale_span(struct broken_scale *scale, double from, double to, double room)
{
    double taken = broken_scale_has_break(scale) ? copysign(room, to - from) : 0;
    util_scale_span(&scale->main, from, to - taken);
    scale->break_at = to - 0.75 * taken;
    scale->extreme_at = to - 0.3 * taken;
}

double broken_scale_place(const struct broken_scale *scale, double value)
{
    return value >= scale->extreme_low ? scale->extreme_at : util_scale_place(&scale->main, value);
}

static void draw_extreme_label(struct drawing *drawing, const struct broken_scale *scale, double x,
                               double y, enum drawing_anchor anchor)
{
    char low[UTIL_UNITS_SIZE];
    char high[UTIL_UNITS_SIZE];
    char label[UTIL_UNITS_SIZE + 4];
    (void)util_quantity(low, scale->main.quantity, scale->extreme_low);
    (void)util_quantity(high, scale->main.quantity, scale->extreme_high);
    (void)snprintf(label, sizeof(label), "%s%s", strcmp(low, high) != 0 ? "\xe2\x89\xa5" : "", low);
    drawing_text(drawing, "tick", x, y, anchor, label);
}

void broken_scale_draw_x(struct drawing *drawing, const struct broken_scale *scale, double top,
                         double bottom)
{
    if (!broken_scale_has_break(scale)) {
        return;
    }
    const double at = scale->break_at;
    drawing_line(drawing, "grid", scale->extreme_at, top, scale->extreme_at, bottom);
    drawing_line(drawing, "axis", scale->main.to, bottom, at - 3, bottom);
    drawing_line(drawing, "axis", at + 3, bottom, scale->extreme_at + 20, bottom);
    drawing_line(drawing, "axis break", at - 6, bottom + 5, at, bottom - 5);
    drawing_line(drawing, "axis break", at, bottom + 5, at + 6, bottom - 5);
    draw_extreme_label(drawing, scale, scale->extreme_at, bottom + 16, DRAWING_MIDDLE);
}

void broken_scale_draw_y(struct drawing *drawing, const struct broken_scale *scale, double left,
                         double right, bool has_labels)
{
    const struct util_scale *y = &scale->main;
    for (uint32_t i = 0; i < y->n_ticks; i++) {
        char label[UTIL_UNITS_SIZE];
        double place = util_scale_place(y, y->ticks[i]);
        drawing_line(drawing, "grid", left, place, right, place);
        if (has_labels) {
            drawing_text(drawing, "tick", left - 6, place + 4, DRAWING_END,
                         util_quantity(label, y->quantity, y->ticks[i]));
        }
    }
    if (!broken_scale_has_break(scale)) {
        drawing_line(drawing, "axis", left, y->from, left, y->to);
        return;
    }
    const double at = scale->break_at;
    drawing_line(drawing, "grid", left, scale->extreme_at, right, scale->extreme_at);
    drawing_line(drawing, "axis", left, y->from, left, at + 3);
    drawing_line(drawing, "axis", left, at - 3, left, scale->extreme_at - 10);
    drawing_line(drawing, "axis break", left - 5, at + 6, left + 5, at);
    drawing_line(drawing, "axis break", left - 5, at, left + 5, at - 6);
    if (has_labels) {
        draw_extreme_label(drawing, scale, left - 6, scale->extreme_at + 4, DRAWING_END);
    }
}
