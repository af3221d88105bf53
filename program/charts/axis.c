// SPDX-License-Identifier: GPL-3.0-or-later
//
// A metric against the values of an axis: the lines that lines.c has chosen.
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "charts/figures.h"
#include "loader/sweep/sweep.h"
#include "util/allocate.h"

#define NAME_ROWS_MAX 4u // below the axis
#define NAME_ROW 14.0
#define EXTREME_RATIO_MIN 10.0 // of the most to the fewest bytes, for a logarithmic axis
#define LOG_RATIO_MIN 8.0 // between conditions, from which a linear scale flattens the lowest line

struct curve {
    struct drawing *drawing;
    const struct figure_lines *lines;
    const struct grid *grid;
    uint32_t axis;
    enum grid_metric metric;
    uint32_t n_series;
    struct run_spread *estimates; // [series * n_values + value]
    uint32_t *selected;
    struct util_scale y;
    struct util_scale x; // for an axis with many values
    double left;
    double top;
    double bottom;
};

void figure_line_range(const struct grid *grid, const struct figure_cell *line,
                       enum grid_metric metric, double *low, double *high)
{
    uint32_t *points = util_malloc(((size_t)grid->n_points + 1) * sizeof(*points));
    struct figure_cell cell = *line;

    *low = (double)INFINITY;
    *high = -(double)INFINITY;
    for (cell.group = 0; cell.group < grid->axes[cell.axis].n_groups; cell.group++) {
        struct run_spread e;

        figure_average(grid, &cell, metric, points, &e);
        if (e.n > 0) {
            *low = fmin(*low, e.mean);
            *high = fmax(*high, e.mean);
        }
    }
    free(points);
}

double figure_axis_range(const struct figure_focus *focus, uint32_t axis, enum grid_metric metric)
{
    struct figure_cell line = {
        .axis = axis, .other = GRID_NONE, .anchor = focus->anchors[axis], .like = GRID_NONE};
    double low;
    double high;

    figure_line_range(focus->grid, &line, metric, &low, &high);
    return high >= low ? high - low : 0;
}

// Only one point of a condition lacks the fixes, so their axis makes no grid.
static uint32_t rank_of(const struct grid *grid, uint32_t axis)
{
    if (strcmp(grid->axes[axis].path, SCENARIO_SWEEP_FIXES_AXIS) == 0) {
        return 2;
    }
    return figure_is_condition(grid, axis) ? 1 : 0;
}

void figure_axes(const struct figure_focus *focus, enum grid_metric metric, uint32_t *first,
                 uint32_t *second)
{
    const struct grid *grid = focus->grid;
    uint32_t *chosen[] = {first, second};
    double ranges[GRID_AXES_MAX]; // negative if the axis cannot be drawn, or is chosen

    for (uint32_t a = 0; a < grid->n_axes; a++) {
        uint32_t n = grid->axes[a].n_groups;

        ranges[a] = n > 1 && n <= 2 * FIGURE_VALUES_MAX ? figure_axis_range(focus, a, metric) : -1;
    }
    for (size_t i = 0; i < 2; i++) {
        uint32_t best = GRID_NONE;

        for (uint32_t a = 0; a < grid->n_axes; a++) {
            if (ranges[a] >= 0 &&
                (best == GRID_NONE || rank_of(grid, a) < rank_of(grid, best) ||
                 (rank_of(grid, a) == rank_of(grid, best) && ranges[a] > ranges[best]))) {
                best = a;
            }
        }
        *chosen[i] = best;
        if (best != GRID_NONE) {
            ranges[best] = -1;
        }
    }
}

// `low` and `high` include zero and the intervals.
static void scale_y(struct curve *c, double low, double high)
{
    enum model_quantity quantity = grid_metric_fact(c->metric)->quantity;
    uint32_t n_groups = c->grid->axes[c->axis].n_groups;
    double least = (double)INFINITY;
    double lowest_top = (double)INFINITY;
    double highest_top = 0;

    for (uint32_t s = 0; s < c->n_series; s++) {
        double top = 0;

        for (uint32_t i = s * n_groups; i < (s + 1) * n_groups; i++) {
            least = c->estimates[i].n > 0 ? fmin(least, c->estimates[i].mean) : least;
            top = c->estimates[i].n > 0 ? fmax(top, c->estimates[i].mean) : top;
        }
        lowest_top = top > 0 ? fmin(lowest_top, top) : lowest_top;
        highest_top = fmax(highest_top, top);
    }
    bool are_far_apart = c->lines->are_conditions && highest_top >= LOG_RATIO_MIN * lowest_top;
    // The bytes of a snapshot pause of 0 s would flatten those of all other values.
    bool has_extreme = c->metric == GRID_BYTES && highest_top >= EXTREME_RATIO_MIN * least;

    if (least <= 0 || !(are_far_apart || has_extreme) ||
        !figure_scale_logarithmic(&c->y, quantity, least, high, 6)) {
        figure_scale_linear(&c->y, quantity, low, high, 6);
    }
}

static bool estimate_all(struct curve *c)
{
    const struct grid_axis *axis = &c->grid->axes[c->axis];
    double high = -(double)INFINITY;
    double low = 0;

    c->estimates = util_calloc((size_t)c->n_series * axis->n_groups + 1, sizeof(*c->estimates));
    c->selected = util_malloc(((size_t)c->grid->n_points + 1) * sizeof(*c->selected));
    for (uint32_t i = 0; i < c->n_series * axis->n_groups; i++) {
        struct run_spread *e = &c->estimates[i];
        struct figure_cell cell = c->lines->cells[i / axis->n_groups];

        cell.group = i % axis->n_groups;
        figure_average(c->grid, &cell, c->metric, c->selected, e);
        if (e->n > 0) {
            bool below = e->mean < 0;

            high = fmax(high, isfinite(e->high_95) ? e->high_95 : e->mean);
            low = fmin(low, isfinite(e->low_95) && below ? e->low_95 : e->mean);
        }
    }
    scale_y(c, low, fmax(high, 0));
    return isfinite(high);
}

static bool has_legend(const struct curve *c)
{
    return c->lines->are_conditions;
}

static bool by_number(const struct curve *c)
{
    const struct grid_axis *axis = &c->grid->axes[c->axis];

    return axis->numeric && (axis->n_groups > FIGURE_VALUES_MAX || axis->n_groups < axis->n_values);
}

static double place_x(const struct curve *c, uint32_t value)
{
    const struct grid_axis *axis = &c->grid->axes[c->axis];
    double room = c->drawing->width - 18 - c->left;

    if (by_number(c)) {
        return util_scale_place(&c->x, axis->group_numbers[value]);
    }
    return c->left + room * (value + 0.5) / axis->n_groups;
}

// Pixels that a value's label wants; longer ones are cut.
static double label_room(const struct grid_axis *axis)
{
    double room = 24;

    for (uint32_t v = 0; v < axis->n_groups; v++) {
        double width = (double)strlen(axis->group_texts[v]) * DRAWING_CHARACTER + 8;

        room = width > room ? width : room;
    }
    return room < 52 ? room : 52;
}

// A number can be guessed from its neighbours, but a name cannot. So names alternate between rows.
static uint32_t count_name_rows(const struct curve *c)
{
    const struct grid_axis *axis = &c->grid->axes[c->axis];
    double step = (c->drawing->width - 18 - c->left) / axis->n_groups;
    uint32_t rows = 1;

    for (uint32_t v = 0; !axis->numeric && v < axis->n_groups; v++) {
        double width = (double)(strlen(axis->group_texts[v]) + 1) * DRAWING_CHARACTER;

        while (rows * step < width && rows < NAME_ROWS_MAX && rows < axis->n_groups) {
            rows++;
        }
    }
    return rows;
}

// `room` is the distance to the next label in its row.
static void draw_value(struct curve *c, uint32_t value, uint32_t row, double room)
{
    const char *text = c->grid->axes[c->axis].group_texts[value];
    uint32_t columns = (uint32_t)(room / DRAWING_CHARACTER);
    double half = fmin((double)strlen(text), columns) * DRAWING_CHARACTER / 2;
    double x = fmax(fmin(place_x(c, value), c->drawing->width - half), half);

    drawing_text_cut(c->drawing, "tick", x, c->bottom + 16 + row * NAME_ROW, DRAWING_MIDDLE, text,
                     columns);
}

static void draw_values(struct curve *c)
{
    const struct grid_axis *axis = &c->grid->axes[c->axis];
    double right = c->drawing->width - 18;
    double step = (right - c->left) / axis->n_groups;
    uint32_t rows = count_name_rows(c);
    uint32_t every = 1;

    if (by_number(c)) {
        util_scale_init(&c->x, axis->quantity, axis->group_numbers[0],
                        axis->group_numbers[axis->n_groups - 1], true,
                        c->drawing->width > 500 ? 7 : 4);
        util_scale_span(&c->x, c->left, right);
        drawing_axis_x(c->drawing, &c->x, c->top, c->bottom, grid_axis_title(axis));
        return;
    }
    while (step * every * rows < label_room(axis) && every < axis->n_groups) {
        every++;
    }
    for (uint32_t v = 0; v < axis->n_groups; v++) {
        drawing_line(c->drawing, "grid", place_x(c, v), c->top, place_x(c, v), c->bottom);
        if (v % every == 0) {
            draw_value(c, v, v / every % rows, step * every * rows);
        }
    }
    drawing_line(c->drawing, "axis", c->left, c->bottom, right, c->bottom);
    drawing_text_cut(c->drawing, "name", (c->left + right) / 2,
                     c->bottom + 36 + (rows - 1) * NAME_ROW, DRAWING_MIDDLE, grid_axis_title(axis),
                     (uint32_t)((right - c->left) / DRAWING_CHARACTER));
}

static void explain(const struct curve *c, uint32_t series, uint32_t value, struct util_text *title)
{
    const struct grid_axis *axis = &c->grid->axes[c->axis];
    const struct run_spread *e = &c->estimates[series * axis->n_groups + value];
    enum model_quantity quantity = grid_metric_fact(c->metric)->quantity;
    char mean[UTIL_UNITS_SIZE];
    char low[UTIL_UNITS_SIZE];
    char high[UTIL_UNITS_SIZE];

    util_text_format(title, "%s=%s", grid_axis_title(axis), axis->group_texts[value]);
    util_text_add(title, has_legend(c) ? ", " : "");
    figure_name_line(c->lines, series, title);
    util_text_format(title, ": %s", util_quantity(mean, quantity, e->mean));
    if (isfinite(e->low_95)) {
        util_text_format(title, " (95%% CI %s to %s)",
                         util_quantity(low, quantity, grid_shown_low(e)),
                         util_quantity(high, quantity, e->high_95));
    }
}

// Lines of several series stand a little apart, so that their intervals do not hide each other.
static double shift(const struct curve *c, uint32_t series)
{
    return by_number(c) ? 0 : ((double)series - (c->n_series - 1) / 2.0) * 4;
}

static void draw_series(struct curve *c, uint32_t series)
{
    const struct grid_axis *axis = &c->grid->axes[c->axis];
    double *x = util_malloc(((size_t)axis->n_groups + 1) * sizeof(*x));
    double *y = util_malloc(((size_t)axis->n_groups + 1) * sizeof(*y));
    char class[DRAWING_CLASS_SIZE];
    uint32_t n = 0;

    for (uint32_t v = 0; v < axis->n_groups; v++) {
        const struct run_spread *e = &c->estimates[series * axis->n_groups + v];

        if (e->n > 0) {
            x[n] = place_x(c, v) + shift(c, series);
            y[n++] = util_scale_place(&c->y, e->mean);
        }
    }
    if (axis->numeric && !by_number(c)) {
        drawing_path(c->drawing, drawing_class(class, series, "line"), x, y, n);
    }
    for (uint32_t v = 0; v < axis->n_groups; v++) {
        const struct run_spread *e = &c->estimates[series * axis->n_groups + v];
        double at = place_x(c, v) + shift(c, series);
        struct util_text title;

        if (e->n == 0) {
            continue;
        }
        util_text_init(&title);
        explain(c, series, v, &title);
        if (isfinite(e->low_95)) {
            drawing_interval(c->drawing, drawing_class(class, series, "error"), at,
                             util_scale_place(&c->y, grid_shown_low(e)),
                             util_scale_place(&c->y, e->high_95));
        }
        drawing_marker(c->drawing, series, drawing_class(class, series, "mark"), at,
                       util_scale_place(&c->y, e->mean), 9, util_text_string(&title));
        util_text_release(&title);
    }
    free(x);
    free(y);
}

// Returns the height of the legend.
static double draw_legend(const struct curve *c, struct drawing *drawing)
{
    struct drawing_legend legend = {0, 12};

    for (uint32_t s = 0; has_legend(c) && s < c->n_series; s++) {
        struct util_text word = {0};

        figure_name_line(c->lines, s, &word);
        drawing_legend_add(drawing, &legend, s, NULL, util_text_string(&word));
        util_text_release(&word);
    }
    return has_legend(c) ? legend.y + 6 : 0;
}

static void draw(struct curve *c)
{
    const struct grid_metric_fact *fact = grid_metric_fact(c->metric);
    struct util_text legend = {0};
    const double legend_height =
        draw_legend(c, &(struct drawing){.text = &legend, .width = c->drawing->width});
    double height = (c->drawing->width > 500 ? 300 : 230) + legend_height;
    char label[200];

    c->left = 74;
    c->top = 36 + legend_height;
    c->bottom = height - 46;
    util_scale_span(&c->y, c->bottom, c->top);
    (void)snprintf(label, sizeof(label), "Mean %s against %.60s", fact->title,
                   grid_axis_title(&c->grid->axes[c->axis]));
    drawing_begin(c->drawing, height + (count_name_rows(c) - 1) * NAME_ROW, label);
    util_text_add(c->drawing->text, util_text_string(&legend));
    util_text_release(&legend);
    (void)snprintf(label, sizeof(label), "%s%s", figure_metric_title(c->lines->grid, c->metric),
                   c->y.logarithmic ? ", log scale" : "");
    drawing_axis_y(c->drawing, &c->y, c->left, c->drawing->width - 18, label);
    draw_values(c);
    for (uint32_t s = 0; s < c->n_series; s++) {
        draw_series(c, s);
    }
    drawing_end(c->drawing);
}

bool figure_axis(struct drawing *drawing, const struct figure_lines *lines, enum grid_metric metric)
{
    struct drawing noted = *drawing;
    struct util_text note = {0};
    struct curve c = {.drawing = &noted,
                      .lines = lines,
                      .grid = lines->grid,
                      .axis = lines->axis,
                      .metric = metric,
                      .n_series = lines->n};
    bool drawn = c.grid->axes[c.axis].n_groups > 0 && estimate_all(&c);

    if (drawn) {
        figure_explain_lines(lines, &note);
        noted.note = util_text_string(&note);
        draw(&c);
    }
    util_text_release(&note);
    free(c.estimates);
    free(c.selected);
    return drawn;
}
