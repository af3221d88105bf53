// SPDX-License-Identifier: GPL-3.0-or-later
//
// The chart of what a failure costs, against its time. `curve` and `report` both draw it.
#ifndef RECOUP_CHARTS_CRASH_CURVE_H
#define RECOUP_CHARTS_CRASH_CURVE_H

#include "charts/stage_band.h"
#include "experiment/run/crash_curve.h"

struct crash_dot { // one run
    double at_ns, value;
    uint32_t series;
};

struct crash_plot {
    enum model_quantity quantity;
    const char *title;
    struct crash_dot *dots;
    uint32_t n_dots;
    const char *names[DRAWING_SERIES]; // by series
    uint32_t n_series;
};

struct crash_chart {                 // everything is borrowed
    const char *title;               // may be NULL
    const struct stage_band *stages; // likewise
    double from_ns, to_ns;
    // The runs differ only in the time, so a line connects them. Otherwise lines connect means.
    bool has_one_seed;
    struct crash_plot plots[2]; // over the same time
    uint32_t n_plots;
};

// The height of the chart in a drawing of this width.
double crash_chart_height(const struct crash_chart *chart, double width);
// Draws the chart into a drawing that the caller has begun with that height.
void crash_chart_draw(const struct crash_chart *chart, struct drawing *drawing);

// Appends the chart of a curve as an SVG file of its own, with the stages of the job.
void chart_crash_curve_svg(const struct run_crash_curve *curve, const struct stage_band *stages,
                           struct util_text *text);

#endif
