// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the runs of a point lie, where their mean alone misleads: a box for the middle half, a line
// for nine of ten runs, and each run beyond as a dot.
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include <gsl/gsl_sort.h>
#include <gsl/gsl_statistics.h>

#include "results/figures/figures.h"
#include "util/allocate.h"

#define ROW 24.0
#define WARNED (RESULTS_WARNING_SKEWED | RESULTS_WARNING_HEAVY_TAIL)

struct spread {
    struct drawing *drawing;
    const struct survey *survey;
    enum survey_metric metric;
    struct results_scale x;
    double *values; // room for the runs of the largest point
    double left;
};

bool figure_is_spread(const struct survey_point *point)
{
    return !point->is_stopped && (point->warnings & WARNED) != 0 &&
           point->all[SURVEY_LOST_WORK].n > 1;
}

// The known values of the runs, ascending.
static uint32_t sorted(const struct spread *s, const struct survey_point *point)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < point->n_runs; i++) {
        if (isfinite(point->runs[i].values[s->metric])) {
            s->values[n++] = point->runs[i].values[s->metric];
        }
    }
    gsl_sort(s->values, 1, n);
    return n;
}

static double place(const struct spread *s, uint32_t n, double share)
{
    return results_scale_place(&s->x, gsl_stats_quantile_from_sorted_data(s->values, 1, n, share));
}

static void explain(const struct spread *s, const struct survey_point *point, uint32_t n,
                    struct results_text *title)
{
    static const double shares[] = {0.05, 0.25, 0.5, 0.75, 0.95};
    enum results_quantity quantity = survey_metric_fact(s->metric)->quantity;
    char words[RESULTS_UNITS_SIZE];

    results_text_format(title, "%s %s, %u runs:", point->short_name, point->label, n);
    for (size_t i = 0; i < sizeof(shares) / sizeof(shares[0]); i++) {
        double value = gsl_stats_quantile_from_sorted_data(s->values, 1, n, shares[i]);

        results_text_format(title, " %g %% up to %s,", 100 * shares[i],
                            results_quantity(words, quantity, value));
    }
    results_text_format(title, " the mean is %s",
                        results_quantity(words, quantity, point->all[s->metric].mean));
}

static void draw_point(const struct spread *s, const struct survey_point *point, double y)
{
    uint32_t n = sorted(s, point);
    double low = n > 0 ? place(s, n, 0.05) : 0;
    double high = n > 0 ? place(s, n, 0.95) : 0;
    double from = n > 0 ? place(s, n, 0.25) : 0;
    struct results_text title;

    if (n == 0) {
        return;
    }
    results_text_init(&title);
    explain(s, point, n, &title);
    drawing_line(s->drawing, "error s0", low, y, high, y);
    drawing_box(s->drawing, "s0 box", from, y - 6, fmax(place(s, n, 0.75) - from, 1), 12,
                results_text_string(&title));
    drawing_line(s->drawing, "axis", place(s, n, 0.5), y - 8, place(s, n, 0.5), y + 8);
    for (uint32_t i = 0; i < n; i++) {
        double x = results_scale_place(&s->x, s->values[i]);

        if (x < low || x > high) {
            drawing_marker(s->drawing, 0, "s0 dot", x, y, 4, NULL);
        }
    }
    drawing_marker(s->drawing, 3, "s1 hollow",
                   results_scale_place(&s->x, point->all[s->metric].mean), y, 9, NULL);
    results_text_release(&title);
}

static void draw_legend(const struct spread *s)
{
    struct drawing_legend legend;

    drawing_legend_begin(&legend, 0, 12);
    drawing_legend_add(s->drawing, &legend, 0, "s0 box", "quartiles and median");
    drawing_legend_add(s->drawing, &legend, 0, NULL, "outside p5 to p95");
    drawing_legend_add(s->drawing, &legend, 3, "s1 hollow", "mean");
}

static void draw(struct spread *s, const uint32_t *points, uint32_t n)
{
    const struct survey_metric_fact *fact = survey_metric_fact(s->metric);
    bool narrow = s->drawing->width < 500;
    double row = ROW + 14;
    double top = narrow ? 66 : 44;
    double bottom = top + n * row;
    char about[160];

    s->left = 2;
    results_scale_span(&s->x, s->left, s->drawing->width - 30);
    (void)snprintf(about, sizeof(about), "Distribution of %s, one row per setting", fact->title);
    drawing_begin(s->drawing, bottom + 46, about);
    draw_legend(s);
    drawing_axis_x(s->drawing, &s->x, top, bottom, fact->axis);
    for (uint32_t i = 0; i < n; i++) {
        const struct survey_point *point = &s->survey->points[points[i]];
        double y = top + (i + 1) * row - ROW / 2;
        struct results_text label;

        results_text_init(&label);
        results_text_format(&label, "%s %s", point->short_name, point->label);
        drawing_text_cut(s->drawing, "tick", 0, y - 12, DRAWING_START, results_text_string(&label),
                         (uint32_t)(s->drawing->width / 6.2));
        results_text_release(&label);
        draw_point(s, point, y);
    }
    drawing_end(s->drawing);
}

bool figure_spread(struct drawing *drawing, const struct survey *survey, enum survey_metric metric)
{
    struct spread s = {.drawing = drawing, .survey = survey, .metric = metric};
    uint32_t points[FIGURE_BARS_MAX];
    uint32_t n = 0;
    uint32_t largest = 0;
    double high = 0;

    for (uint32_t i = 0; i < survey->n_points && n < FIGURE_BARS_MAX; i++) {
        const struct survey_point *point = &survey->points[i];

        if (figure_is_spread(point) && point->all[metric].n > 1) {
            points[n++] = i;
            largest = point->n_runs > largest ? point->n_runs : largest;
            high = fmax(high, point->all[metric].max);
        }
    }
    s.values = util_malloc(((size_t)largest + 1) * sizeof(*s.values));
    if (n == 0) {
        free(s.values);
        return false;
    }
    results_scale_init(&s.x, survey_metric_fact(metric)->quantity, 0, high, false,
                       drawing->width > 500 ? 6 : 4);
    draw(&s, points, n);
    free(s.values);
    return true;
}
