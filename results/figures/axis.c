// SPDX-License-Identifier: GPL-3.0-or-later
//
// A metric against the values of an axis: one line, or one per value of a second axis.
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "results/figures/figures.h"
#include "scenarios/loader/sweep/sweep.h"
#include "util/allocate.h"

#define SERIES_MAX 4u // more lines are hard to tell apart

struct curve {
    struct drawing *drawing;
    const struct figure_focus *focus;
    const struct survey *survey;
    uint32_t axis;
    uint32_t series;
    enum survey_metric metric;
    uint32_t n_series;
    struct survey_estimate *estimates; // [series * n_values + value]
    uint32_t *selected;
    struct results_scale y;
    struct results_scale x; // for an axis with many values
    double left;
    double top;
    double bottom;
};

enum survey_metric figure_time_metric(const struct survey *survey)
{
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (survey->points[i].all[SURVEY_DELAY].n > 0) {
            return SURVEY_DELAY;
        }
    }
    return SURVEY_MAKESPAN;
}

double figure_axis_range(const struct figure_focus *focus, uint32_t axis, enum survey_metric metric,
                         double *low, double *high)
{
    uint32_t *points = util_malloc(((size_t)focus->survey->n_points + 1) * sizeof(*points));

    *low = (double)INFINITY;
    *high = -(double)INFINITY;
    for (uint32_t v = 0; v < focus->survey->axes[axis].n_groups; v++) {
        struct figure_cell cell = {axis, v, SURVEY_NONE, 0, focus->anchors[axis], false};
        struct survey_estimate e;

        figure_average(focus, &cell, metric, points, &e);
        if (e.n > 0) {
            *low = fmin(*low, e.mean);
            *high = fmax(*high, e.mean);
        }
    }
    free(points);
    return *high >= *low ? *high - *low : 0;
}

void figure_axes(const struct figure_focus *focus, enum survey_metric metric, uint32_t *first,
                 uint32_t *second)
{
    const struct survey *survey = focus->survey;
    double low;
    double high;
    double most = -2;
    double next = -2;

    *first = SURVEY_NONE;
    *second = SURVEY_NONE;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        uint32_t n = survey->axes[a].n_groups;
        if (n < 2 || n > 2 * FIGURE_VALUES_MAX) {
            continue;
        }
        // Only one point lacks the fixes, so their axis makes no grid.
        double range = strcmp(survey->axes[a].path, SCENARIO_SWEEP_FIXES_AXIS) == 0
                           ? -1
                           : figure_axis_range(focus, a, metric, &low, &high);

        if (range > most) {
            next = most;
            *second = *first;
            most = range;
            *first = a;
        } else if (range > next) {
            next = range;
            *second = a;
        }
    }
}

uint32_t figure_series(const struct figure_focus *focus, uint32_t axis)
{
    uint32_t best = SURVEY_NONE;
    double most = -1;

    for (uint32_t a = 0; a < focus->survey->n_axes; a++) {
        uint32_t n = focus->survey->axes[a].n_groups;
        double low;
        double high;
        bool is_series = a != axis && focus->is_shown[a] && n > 1 && n <= SERIES_MAX &&
                         figure_is_crossed(focus, axis, a);
        double range = is_series ? figure_axis_range(focus, a, SURVEY_LOST_WORK, &low, &high) : -1;

        if (range > most) {
            best = a;
            most = range;
        }
    }
    return best;
}

static bool estimate_all(struct curve *c)
{
    const struct survey_axis *axis = &c->survey->axes[c->axis];
    double high = -(double)INFINITY;
    double low = 0;

    c->n_series = c->series == SURVEY_NONE ? 1 : c->survey->axes[c->series].n_groups;
    c->estimates = util_calloc((size_t)c->n_series * axis->n_groups + 1, sizeof(*c->estimates));
    c->selected = util_malloc(((size_t)c->survey->n_points + 1) * sizeof(*c->selected));
    for (uint32_t i = 0; i < c->n_series * axis->n_groups; i++) {
        struct survey_estimate *e = &c->estimates[i];
        struct figure_cell cell = {c->axis, i % axis->n_groups, c->series, i / axis->n_groups,
                                   c->focus->anchors[c->axis], false};

        figure_average(c->focus, &cell, c->metric, c->selected, e);
        if (e->n > 0) {
            bool below = e->mean < 0;

            high = fmax(high, isfinite(e->high) ? e->high : e->mean);
            low = fmin(low, isfinite(e->low) && below ? e->low : e->mean);
        }
    }
    results_scale_init(&c->y, survey_metric_fact(c->metric)->quantity, low, fmax(high, 0), false,
                       6);
    return isfinite(high);
}

static bool by_number(const struct curve *c)
{
    const struct survey_axis *axis = &c->survey->axes[c->axis];

    return axis->numeric && (axis->n_groups > FIGURE_VALUES_MAX || axis->n_groups < axis->n_values);
}

static double place_x(const struct curve *c, uint32_t value)
{
    const struct survey_axis *axis = &c->survey->axes[c->axis];
    double room = c->drawing->width - 18 - c->left;

    if (by_number(c)) {
        return results_scale_place(&c->x, axis->group_numbers[value]);
    }
    return c->left + room * (value + 0.5) / axis->n_groups;
}

// Pixels that a value's label wants; longer ones are cut.
static double label_room(const struct survey_axis *axis)
{
    double room = 24;

    for (uint32_t v = 0; v < axis->n_groups; v++) {
        double width = (double)strlen(axis->group_texts[v]) * DRAWING_CHARACTER + 8;

        room = width > room ? width : room;
    }
    return room < 52 ? room : 52;
}

static void draw_values(struct curve *c)
{
    const struct survey_axis *axis = &c->survey->axes[c->axis];
    double right = c->drawing->width - 18;
    double step = (right - c->left) / axis->n_groups;
    uint32_t every = 1;

    if (by_number(c)) {
        results_scale_init(&c->x, axis->quantity, axis->group_numbers[0],
                           axis->group_numbers[axis->n_groups - 1], true,
                           c->drawing->width > 500 ? 7 : 4);
        results_scale_span(&c->x, c->left, right);
        drawing_axis_x(c->drawing, &c->x, c->top, c->bottom, survey_axis_title(axis));
        return;
    }
    while (step * every < label_room(axis) && every < axis->n_groups) {
        every++;
    }
    for (uint32_t v = 0; v < axis->n_groups; v++) {
        drawing_line(c->drawing, "grid", place_x(c, v), c->top, place_x(c, v), c->bottom);
        if (v % every == 0) {
            drawing_text_cut(c->drawing, "tick", place_x(c, v), c->bottom + 16, DRAWING_MIDDLE,
                             axis->group_texts[v], (uint32_t)(step * every / DRAWING_CHARACTER));
        }
    }
    drawing_line(c->drawing, "axis", c->left, c->bottom, right, c->bottom);
    drawing_text_cut(c->drawing, "name", (c->left + right) / 2, c->bottom + 36, DRAWING_MIDDLE,
                     survey_axis_title(axis), (uint32_t)((right - c->left) / DRAWING_CHARACTER));
}

static void explain(const struct curve *c, uint32_t series, uint32_t value,
                    struct results_text *title)
{
    const struct survey_axis *axis = &c->survey->axes[c->axis];
    const struct survey_estimate *e = &c->estimates[series * axis->n_groups + value];
    enum results_quantity quantity = survey_metric_fact(c->metric)->quantity;
    char mean[RESULTS_UNITS_SIZE];
    char low[RESULTS_UNITS_SIZE];
    char high[RESULTS_UNITS_SIZE];

    results_text_format(title, "%s = %s", survey_axis_title(axis), axis->group_texts[value]);
    if (c->series != SURVEY_NONE) {
        results_text_format(title, ", %s = %s", survey_axis_title(&c->survey->axes[c->series]),
                            c->survey->axes[c->series].group_texts[series]);
    }
    results_text_format(title, ": %s", results_quantity(mean, quantity, e->mean));
    if (isfinite(e->low)) {
        results_text_format(title, " (95%% CI %s to %s)",
                            results_quantity(low, quantity, survey_shown_low(e)),
                            results_quantity(high, quantity, e->high));
    }
}

// Lines of several series stand a little apart, so that their intervals do not hide each other.
static double shift(const struct curve *c, uint32_t series)
{
    return by_number(c) ? 0 : ((double)series - (c->n_series - 1) / 2.0) * 4;
}

static void draw_series(struct curve *c, uint32_t series)
{
    const struct survey_axis *axis = &c->survey->axes[c->axis];
    double *x = util_malloc(((size_t)axis->n_groups + 1) * sizeof(*x));
    double *y = util_malloc(((size_t)axis->n_groups + 1) * sizeof(*y));
    char class[DRAWING_CLASS_SIZE];
    uint32_t n = 0;

    for (uint32_t v = 0; v < axis->n_groups; v++) {
        const struct survey_estimate *e = &c->estimates[series * axis->n_groups + v];

        if (e->n > 0) {
            x[n] = place_x(c, v) + shift(c, series);
            y[n++] = results_scale_place(&c->y, e->mean);
        }
    }
    if (axis->numeric && !by_number(c)) {
        drawing_path(c->drawing, drawing_class(class, series, "line"), x, y, n);
    }
    for (uint32_t v = 0; v < axis->n_groups; v++) {
        const struct survey_estimate *e = &c->estimates[series * axis->n_groups + v];
        double at = place_x(c, v) + shift(c, series);
        struct results_text title;

        if (e->n == 0) {
            continue;
        }
        results_text_init(&title);
        explain(c, series, v, &title);
        if (isfinite(e->low)) {
            drawing_interval(c->drawing, drawing_class(class, series, "error"), at,
                             results_scale_place(&c->y, survey_shown_low(e)),
                             results_scale_place(&c->y, e->high));
        }
        drawing_marker(c->drawing, series, drawing_class(class, series, "mark"), at,
                       results_scale_place(&c->y, e->mean), 9, results_text_string(&title));
        results_text_release(&title);
    }
    free(x);
    free(y);
}

static void label_series(const struct curve *c, uint32_t series, struct results_text *word)
{
    const struct survey_axis *axis = &c->survey->axes[c->series];

    results_text_clear(word);
    results_text_format(word, "%s = %s", survey_axis_title(axis), axis->group_texts[series]);
}

static double legend_height(const struct curve *c)
{
    double height = 18;
    double x = 0;
    struct results_text word;

    results_text_init(&word);
    for (uint32_t s = 0; c->series != SURVEY_NONE && s < c->n_series; s++) {
        const char *string;
        double width;

        label_series(c, s, &word);
        string = results_text_string(&word);
        width = drawing_word_width(string);
        if (x > 0 && x + width > c->drawing->width) {
            x = 0;
            height += 18;
        }
        x += width;
    }
    results_text_release(&word);
    return c->series == SURVEY_NONE ? 0 : height;
}

static void draw_legend(const struct curve *c)
{
    struct drawing_legend legend;
    struct results_text word;

    results_text_init(&word);
    drawing_legend_begin(&legend, 0, 12);
    for (uint32_t s = 0; c->series != SURVEY_NONE && s < c->n_series; s++) {
        label_series(c, s, &word);
        drawing_legend_add(c->drawing, &legend, s, NULL, results_text_string(&word));
    }
    results_text_release(&word);
}

static void draw(struct curve *c)
{
    const struct survey_metric_fact *fact = survey_metric_fact(c->metric);
    double height = (c->drawing->width > 500 ? 300 : 230) + legend_height(c);
    char label[200];

    c->left = 74;
    c->top = 36 + legend_height(c);
    c->bottom = height - 46;
    results_scale_span(&c->y, c->bottom, c->top);
    (void)snprintf(label, sizeof(label), "Mean %s against %.60s", fact->title,
                   survey_axis_title(&c->survey->axes[c->axis]));
    drawing_begin(c->drawing, height, label);
    draw_legend(c);
    drawing_axis_y(c->drawing, &c->y, c->left, c->drawing->width - 18, fact->axis);
    draw_values(c);
    for (uint32_t s = 0; s < c->n_series; s++) {
        draw_series(c, s);
    }
    drawing_end(c->drawing);
}

bool figure_axis(struct drawing *drawing, const struct figure_focus *focus, uint32_t axis,
                 uint32_t series, enum survey_metric metric)
{
    const struct survey *survey = focus->survey;
    struct curve c = {.drawing = drawing,
                      .survey = survey,
                      .axis = axis,
                      .series = series,
                      .metric = metric,
                      .focus = focus};
    bool drawn = survey->axes[axis].n_groups > 0 && estimate_all(&c);

    if (drawn) {
        draw(&c);
    }
    free(c.estimates);
    free(c.selected);
    return drawn;
}
