// SPDX-License-Identifier: GPL-3.0-or-later
//
// A scale with a break, beyond which a few extreme values are drawn without squeezing the others.
#ifndef RECOUP_CHARTS_BROKEN_SCALE_H
#define RECOUP_CHARTS_BROKEN_SCALE_H

#include "charts/drawing.h"

struct broken_scale {
    struct util_scale main;           // the caller makes it for the values from `low` to `high`
    double low, high;                 // of the values before the break
    double extreme_low, extreme_high; // of those beyond it; INFINITY if there is no break
    double break_at, extreme_at;      // coordinates
};

// Finds the extreme ones among n > 0 values, which it sorts.
void broken_scale_init(struct broken_scale *scale, double *values, uint32_t n);
// Whether there are any.
bool broken_scale_has_break(const struct broken_scale *scale);
// Sets the coordinates. Extreme values take `room` at the end.
void broken_scale_span(struct broken_scale *scale, double from, double to, double room);
// The coordinate of a value.
double broken_scale_place(const struct broken_scale *scale, double value);
// Draws the break of a horizontal scale and the tick beyond it, if it has one.
void broken_scale_draw_x(struct drawing *drawing, const struct broken_scale *scale, double top,
                         double bottom);
// Draws the grid of a vertical scale, with its break. Panels side by side share the labels.
void broken_scale_draw_y(struct drawing *drawing, const struct broken_scale *scale, double left,
                         double right, bool has_labels);

#endif
