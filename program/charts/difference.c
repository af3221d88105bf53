// SPDX-License-Identifier: GPL-3.0-or-later
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "charts/distinct.h"
#include "charts/figures.h"
#include "util/allocate.h"

enum { MEAN, LOW, HIGH }; // the values of a row

struct differences {
    struct drawing *drawing;
    const struct figure_focus *focus;
    const struct grid *grid;
    uint32_t least;
    uint32_t n;
    struct distinct_row *rows; // least difference first
    uint32_t n_all;
    struct util_scale x;
    double left;
};

// The distinct differences, least first; of too many FIGURE_BARS_MAX, from the closest to the
// farthest.
static bool collect(struct differences *d)
{
    d->rows = util_calloc((size_t)d->grid->n_points + 1, sizeof(*d->rows));
    for (uint32_t i = 0; i < d->grid->n_points; i++) {
        struct run_spread e;

        if (i == d->least || !figure_is_compared(d->focus, i)) {
            continue;
        }
        e = grid_difference(&d->grid->points[i], &d->grid->points[d->least], GRID_LOST_WORK, 0);
        if (e.n > 1) {
            d->rows[d->n_all++] = (struct distinct_row){
                .point = i, .rank = e.mean, .values = {e.mean, e.low_95, e.high_95}};
        }
    }
    d->n_all = distinct_merge(d->focus, d->rows, d->n_all);
    d->n = d->n_all < FIGURE_BARS_MAX ? d->n_all : FIGURE_BARS_MAX;
    for (uint32_t i = 1; i < d->n; i++) {
        d->rows[i] = d->rows[(size_t)i * (d->n_all - 1) / (d->n - 1)];
    }
    return d->n > 0;
}

static void measure(struct differences *d)
{
    double low = 0;
    double high = 0;

    for (uint32_t i = 0; i < d->n; i++) {
        low = fmin(low, d->rows[i].values[LOW]);
        high = fmax(high, d->rows[i].values[HIGH]);
    }
    figure_scale_linear(&d->x, MODEL_QUANTITY_SLOT_TIME, low, high,
                        d->drawing->width > 500 ? 6 : 4);
}

static double draw_label(const struct differences *d, const char *class, uint32_t i, double top)
{
    return distinct_label(d->drawing, class, d->grid, &d->rows[i], d->least, d->left + 6, top);
}

static void draw_interval(const struct differences *d, uint32_t i, double middle)
{
    const double *values = d->rows[i].values;
    bool sure = grid_clearly_less(d->grid, d->least, d->rows[i].point, GRID_LOST_WORK);
    double low = util_scale_place(&d->x, values[LOW]);
    double high = util_scale_place(&d->x, values[HIGH]);
    char words[3][UTIL_UNITS_SIZE];
    struct util_text label;

    util_text_init(&label);
    util_text_format(&label, "%s ", d->grid->points[d->rows[i].point].short_name);
    distinct_name(d->grid, &d->rows[i], d->least, &label);
    drawing_line(d->drawing, sure ? "s0 error" : "s1 error", low, middle, high, middle);
    util_text_format(&label, ": %s (95%% CI %s to %s)",
                     util_quantity(words[0], MODEL_QUANTITY_SLOT_TIME, values[MEAN]),
                     util_quantity(words[1], MODEL_QUANTITY_SLOT_TIME, values[LOW]),
                     util_quantity(words[2], MODEL_QUANTITY_SLOT_TIME, values[HIGH]));
    drawing_marker(d->drawing, sure ? 0 : 3, sure ? "s0 mark" : "s1 hollow",
                   util_scale_place(&d->x, values[MEAN]), middle, 8, util_text_string(&label));
    util_text_release(&label);
}

static void draw(struct differences *d)
{
    const double interval = 16; // its height
    double top = 34;
    double bottom = top;
    double zero;
    struct drawing_legend legend;
    char text[128];

    d->left = 8;
    for (uint32_t i = 0; i < d->n; i++) {
        bottom += draw_label(d, NULL, i, 0) + interval;
    }
    util_scale_span(&d->x, d->left, d->drawing->width - 30);
    zero = util_scale_place(&d->x, 0);
    (void)snprintf(text, sizeof(text), "Paired difference in lost work from setting #%u",
                   d->least + 1);
    drawing_begin(d->drawing, bottom + 46 + (d->n < d->n_all ? 18 : 0), text);
    drawing_legend_begin(&legend, 0, 12);
    drawing_legend_add(d->drawing, &legend, 0, NULL, "clearly more");
    drawing_legend_add(d->drawing, &legend, 3, "s1 hollow", "not clearly more");
    (void)snprintf(text, sizeof(text), "extra lost work compared with #%u", d->least + 1);
    drawing_axis_x(d->drawing, &d->x, top, bottom, text);
    drawing_line(d->drawing, "axis", zero, top - 6, zero, bottom);
    for (uint32_t i = 0; i < d->n; i++) {
        top += draw_label(d, "tick", i, top) + interval;
        draw_interval(d, i, top - 10);
    }
    if (d->n < d->n_all) {
        (void)snprintf(text, sizeof(text), "%u of %u distinct results, evenly spaced by rank", d->n,
                       d->n_all);
        drawing_text(d->drawing, "note", 0, bottom + 54, DRAWING_START, text);
    }
    drawing_end(d->drawing);
}

bool figure_difference(struct drawing *drawing, const struct figure_focus *focus)
{
    const struct grid_point *least = &focus->grid->points[focus->least];
    struct drawing noted = *drawing;
    struct util_text note = {0};
    struct differences d = {
        .drawing = &noted, .focus = focus, .grid = focus->grid, .least = focus->least};
    bool drawn = collect(&d);

    if (drawn) {
        util_text_format(&note,
                         "%s%s%s is %s. It loses the least work among the most reliable settings. "
                         "Labels show what differs from it.",
                         drawing->note != NULL ? drawing->note : "",
                         drawing->note != NULL ? "\n" : "", least->short_name, least->label);
        noted.note = util_text_string(&note);
        measure(&d);
        draw(&d);
    }
    util_text_release(&note);
    free(d.rows);
    return drawn;
}
