// SPDX-License-Identifier: GPL-3.0-or-later
#include "charts/crash_curve.h"

#include <math.h>
#include <stdlib.h>

#include "database/grid/grid.h"
#include "util/allocate.h"

#define LEFT 74.0
#define RIGHT 18.0
#define TITLE_HEIGHT 24.0
#define PLOT_HEIGHT 200.0
#define ABOVE_PLOT 34.0 // for the title of its axis
#define BELOW_PLOT 46.0 // for the time axis
#define BINS_MAX 24u
#define DOTS_PER_BIN 4u   // on average, at least
#define DOTS_MAX 600u     // of a sample that are drawn one by one
#define MARKERS_MAX 80u   // of one seed that have the full size
#define STAGE_ENDS_MAX 8u // that are marked in the plots

struct panel {
    struct drawing *drawing;
    const struct crash_chart *chart;
    const struct crash_plot *plot;
    struct util_scale x, y;
};

static void draw_dots(const struct panel *p, const char *kind, double size)
{
    char class[DRAWING_CLASS_SIZE];

    for (const struct crash_dot *d = p->plot->dots; d < p->plot->dots + p->plot->n_dots; d++) {
        drawing_marker(p->drawing, d->series, drawing_class(class, d->series, kind),
                       util_scale_place(&p->x, d->at_ns), util_scale_place(&p->y, d->value), size,
                       NULL);
    }
}

static void connect_dots(const struct panel *p)
{
    const uint32_t n = p->plot->n_dots;
    double *x = util_calloc(2 * (size_t)n + 1, sizeof(*x));
    double *y = x + n;

    for (uint32_t i = 0; i < n; i++) {
        x[i] = util_scale_place(&p->x, p->plot->dots[i].at_ns);
        y[i] = util_scale_place(&p->y, p->plot->dots[i].value);
    }
    if (n > 0) {
        drawing_path(p->drawing, "s0 line", x, y, n);
    }
    free(x);
}

// The caller frees the text.
static char *describe_mean(const struct crash_plot *plot, uint32_t series, double at_ns,
                           const struct run_spread *bin)
{
    struct util_text text = {0};
    char words[2][UTIL_UNITS_SIZE];

    util_text_format(&text, "%s: mean of %s for failures near %s", plot->names[series],
                     util_quantity(words[0], plot->quantity, bin->mean),
                     util_quantity(words[1], MODEL_QUANTITY_DURATION, at_ns));
    if (isfinite(bin->low_95)) {
        util_text_format(&text, " (95%% CI %s to %s)",
                         util_quantity(words[0], plot->quantity, grid_shown_low(bin)),
                         util_quantity(words[1], plot->quantity, bin->high_95));
    }
    (void)util_text_string(&text);
    return text.data;
}

// Draws the means of a series over equal stretches of time, with their intervals.
static void draw_means(const struct panel *p, uint32_t series)
{
    const struct crash_plot *plot = p->plot;
    const double span_ns = p->chart->to_ns - p->chart->from_ns;
    const uint32_t n_bins =
        (uint32_t)fmin(BINS_MAX, (double)plot->n_dots / plot->n_series / DOTS_PER_BIN);
    double *values = util_calloc((size_t)plot->n_dots + 1, sizeof(*values));
    double x[BINS_MAX];
    double y[BINS_MAX];
    char class[DRAWING_CLASS_SIZE];
    uint32_t n = 0;

    for (uint32_t b = 0; span_ns > 0 && b < n_bins; b++) {
        uint32_t found = 0;
        double sum_ns = 0;

        for (const struct crash_dot *d = plot->dots; d < plot->dots + plot->n_dots; d++) {
            const double place = (d->at_ns - p->chart->from_ns) / span_ns * n_bins;

            if (d->series == series && (uint32_t)fmin(place, n_bins - 1) == b) {
                values[found++] = d->value;
                sum_ns += d->at_ns;
            }
        }
        if (found == 0) {
            continue;
        }
        const struct run_spread bin = stats_spread_of_means(values, NULL, found);

        x[n] = util_scale_place(&p->x, sum_ns / found);
        y[n] = util_scale_place(&p->y, bin.mean);
        if (isfinite(bin.low_95)) {
            drawing_interval(p->drawing, drawing_class(class, series, "error"), x[n],
                             util_scale_place(&p->y, grid_shown_low(&bin)),
                             util_scale_place(&p->y, bin.high_95));
        }
        char *title = describe_mean(plot, series, sum_ns / found, &bin);

        drawing_marker(p->drawing, series, drawing_class(class, series, "mark"), x[n], y[n], 8,
                       title);
        free(title);
        n++;
    }
    drawing_path(p->drawing, drawing_class(class, series, "line"), x, y, n);
    free(values);
}

// Draws the legend from `top` downwards, and the plot below it. Returns where the next one begins.
static double draw_plot(struct panel *p, double top, bool is_last)
{
    const struct crash_plot *plot = p->plot;
    const struct stage_band *stages = p->chart->stages;
    struct drawing_legend legend;
    double least = 0;
    double most = 0;

    drawing_legend_begin(&legend, 0, top + 12);
    for (uint32_t s = 0; s < plot->n_series; s++) {
        drawing_legend_add(p->drawing, &legend, s, NULL, plot->names[s]);
    }
    top += drawing_legend_height(p->drawing->width, plot->names, plot->n_series) + ABOVE_PLOT;
    for (uint32_t i = 0; i < plot->n_dots; i++) {
        least = fmin(least, plot->dots[i].value);
        most = fmax(most, plot->dots[i].value);
    }
    util_scale_init(&p->y, plot->quantity, least, most, false, 6);
    util_scale_span(&p->y, top + PLOT_HEIGHT, top);
    drawing_axis_x(p->drawing, &p->x, top, top + PLOT_HEIGHT, is_last ? "time of the failure" : "");
    drawing_axis_y(p->drawing, &p->y, LEFT, p->drawing->width - RIGHT, plot->title);
    // The end of a stage is where the cost of a failure drops.
    for (uint32_t i = 0; stages != NULL && i < stages->n_bars && i < STAGE_ENDS_MAX; i++) {
        const double x = util_scale_place(&p->x, (double)stages->bars[i].to_ns);

        drawing_line(p->drawing, "axis", x, top, x, top + PLOT_HEIGHT);
    }
    if (p->chart->has_one_seed) {
        connect_dots(p);
        draw_dots(p, "mark", plot->n_dots <= MARKERS_MAX ? 8 : 4);
    } else if (plot->n_dots <= DOTS_MAX) {
        draw_dots(p, "dot", 5);
    }
    for (uint32_t s = 0; !p->chart->has_one_seed && s < plot->n_series; s++) {
        draw_means(p, s);
    }
    return top + PLOT_HEIGHT + BELOW_PLOT;
}

static double head_height(const struct crash_chart *chart)
{
    return (chart->title != NULL ? TITLE_HEIGHT : 0) +
           (chart->stages != NULL ? stage_band_height(chart->stages) + 12 : 0);
}

double crash_chart_height(const struct crash_chart *chart, double width)
{
    double height = head_height(chart);

    for (const struct crash_plot *plot = chart->plots; plot < chart->plots + chart->n_plots;
         plot++) {
        height += drawing_legend_height(width, plot->names, plot->n_series) + ABOVE_PLOT +
                  PLOT_HEIGHT + BELOW_PLOT;
    }
    return height;
}

void crash_chart_draw(const struct crash_chart *chart, struct drawing *drawing)
{
    struct panel panel = {.drawing = drawing, .chart = chart};
    double top = head_height(chart);

    util_scale_init(&panel.x, MODEL_QUANTITY_DURATION, chart->from_ns, chart->to_ns, false,
                    drawing->width < DRAWING_WIDE ? 4 : 8);
    util_scale_span(&panel.x, LEFT, drawing->width - RIGHT);
    if (chart->title != NULL) {
        drawing_text_cut(drawing, "strong", 0, 12, DRAWING_START, chart->title,
                         (uint32_t)(drawing->width / DRAWING_CHARACTER));
    }
    if (chart->stages != NULL) {
        stage_band_draw(chart->stages, drawing, &panel.x, TITLE_HEIGHT);
    }
    for (uint32_t i = 0; i < chart->n_plots; i++) {
        panel.plot = &chart->plots[i];
        top = draw_plot(&panel, top, i + 1 == chart->n_plots);
    }
}
