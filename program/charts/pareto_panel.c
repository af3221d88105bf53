// SPDX-License-Identifier: GPL-3.0-or-later
//
// The contents of one panel of the trade-off chart: lines, points and labels.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "charts/pareto.h"
#include "util/allocate.h"

#define MARKERS_MAX 300u           // with more points, only the front and the marks have tooltips
#define EXCLUDED_MARKERS_MAX 1000u // with more points, all reasons for exclusion look the same
#define MARKER_REACH 11.0          // between the centres of two markers that touch
#define RING_REACH 16.0
#define COVERED_MAX 2u // further points that one tooltip names

struct plot {
    const struct pareto *chart;
    enum grid_metric io;
    double *x, *y;           // coordinates by point; NAN if it is not shown
    double *path_x, *path_y; // scratch space for twice as many
    uint32_t n_shown;
};

bool pareto_shows(const struct pareto *chart, uint32_t point, enum grid_metric io)
{
    const struct run_spread *all = chart->grid->points[point].all;
    return figure_is_plotted(chart->focus, point) && all[io].n > 0 && all[chart->loss].n > 0;
}

enum pareto_kind pareto_kind_of(const struct pareto *chart, uint32_t point, enum grid_metric io)
{
    const struct grid_point *own = &chart->grid->points[point];
    if (own->exclusion != NULL) {
        return PARETO_EXCLUDED;
    }
    // The front is that of lost work.
    const bool has_front = chart->focus->has_alternatives && chart->loss == GRID_LOST_WORK;
    return has_front && own->front[io] ? PARETO_FRONT : PARETO_OTHER;
}

bool pareto_is_first_mark(const struct figure_focus *focus, uint32_t mark)
{
    for (uint32_t m = 0; m < mark; m++) {
        if (focus->marks[m].point == focus->marks[mark].point) {
            return false;
        }
    }
    return true;
}

// --- points --------------------------------------------------------------------------------------

static void describe_point(const struct grid_point *point, enum grid_metric loss,
                           enum grid_metric io, struct util_text *title)
{
    const struct grid_metric_fact *fact = grid_metric_fact(io);
    const int64_t lost_ns = llround(point->all[loss].mean);
    char lost[UTIL_UNITS_SIZE];
    char cost[UTIL_UNITS_SIZE];
    util_text_format(title, "%s %s: %s %s, %s %s; ", point->short_name, point->label,
                     grid_metric_fact(loss)->title,
                     loss == GRID_DELAY ? util_duration(lost, lost_ns)
                                        : util_slot_time(lost, lost_ns),
                     fact->title, util_quantity(cost, fact->quantity, point->all[io].mean));
    run_outcomes_describe(&point->outcomes, title);
}

static void draw_point(const struct plot *plot, uint32_t index, bool is_small)
{
    static const char *const classes[PARETO_KINDS] = {"hollow excluded", "dim", "optimal"};
    const struct pareto *chart = plot->chart;
    const struct grid_point *point = &chart->grid->points[index];
    const enum pareto_kind kind = pareto_kind_of(chart, index, plot->io);
    const uint32_t shape = kind == PARETO_EXCLUDED ? pareto_marker_of(chart, point->exclusion) : 0;
    const double size = kind == PARETO_EXCLUDED ? 11 : 8;
    struct util_text title = {0};
    uint32_t n_covered = 0;
    describe_point(point, chart->loss, plot->io, &title);
    // Only the uppermost of coinciding markers can show its tooltip.
    for (uint32_t i = 0; plot->n_shown <= MARKERS_MAX && i < chart->grid->n_points; i++) {
        const struct grid_point *other = &chart->grid->points[i];

        if (i == index ||
            !(hypot(plot->x[i] - plot->x[index], plot->y[i] - plot->y[index]) <= size / 2)) {
            continue;
        }
        if (++n_covered <= COVERED_MAX) {
            util_text_format(&title, "%s%s %s", n_covered == 1 ? ". Also here: " : "; ",
                             other->short_name, other->label);
        }
    }
    if (n_covered > COVERED_MAX) {
        util_text_format(&title, "; and %u more", n_covered - COVERED_MAX);
    }
    drawing_marker(chart->drawing, shape, classes[kind], plot->x[index], plot->y[index],
                   is_small ? 4 : size, is_small ? NULL : util_text_string(&title));
    util_text_release(&title);
}

// A ruled-out marker that touches a permitted one, or its ring, would seem to rule that out too.
static bool is_omitted(const struct plot *plot, uint32_t point)
{
    const struct pareto *chart = plot->chart;
    if (chart->grid->points[point].exclusion == NULL || plot->n_shown > MARKERS_MAX) {
        return false;
    }
    for (uint32_t i = 0; chart->focus->has_alternatives && i < chart->grid->n_points; i++) {
        const double distance = hypot(plot->x[i] - plot->x[point], plot->y[i] - plot->y[point]);
        if (chart->grid->points[i].exclusion == NULL &&
            distance < (figure_is_marked(chart->focus, i) ? RING_REACH : MARKER_REACH)) {
            return true;
        }
    }
    return false;
}

static void draw_kind(const struct plot *plot, enum pareto_kind kind)
{
    const struct pareto *chart = plot->chart;
    uint32_t n = 0;
    for (uint32_t i = 0; i < chart->grid->n_points; i++) {
        if (!isfinite(plot->x[i]) || pareto_kind_of(chart, i, plot->io) != kind) {
            continue;
        }
        if (is_omitted(plot, i)) {
            continue;
        }
        if (plot->n_shown <= MARKERS_MAX || kind == PARETO_FRONT ||
            figure_is_marked(chart->focus, i)) {
            draw_point(plot, i, false);
        } else if (kind == PARETO_EXCLUDED && plot->n_shown <= EXCLUDED_MARKERS_MAX) {
            draw_point(plot, i, true);
        } else {
            plot->path_x[n] = plot->x[i];
            plot->path_y[n++] = plot->y[i];
        }
    }
    drawing_dots(chart->drawing, kind == PARETO_EXCLUDED ? "dots hang" : "dots", plot->path_x,
                 plot->path_y, n);
}

// --- lines ---------------------------------------------------------------------------------------

// Draws the front as steps: the least lost work for at most that much I/O.
static void draw_front(const struct plot *plot)
{
    double passed = -1;
    uint32_t n = 0;
    for (;;) {
        uint32_t next = GRID_NONE;
        for (uint32_t i = 0; i < plot->chart->grid->n_points; i++) {
            if (pareto_kind_of(plot->chart, i, plot->io) == PARETO_FRONT && plot->x[i] > passed &&
                (next == GRID_NONE || plot->x[i] < plot->x[next])) {
                next = i;
            }
        }
        if (next == GRID_NONE) {
            break;
        }
        passed = plot->x[next];
        plot->path_x[n] = plot->path_x[n + 1] = passed;
        plot->path_y[n] = n > 0 ? plot->path_y[n - 1] : plot->y[next];
        plot->path_y[n + 1] = plot->y[next];
        n += 2;
    }
    drawing_path(plot->chart->drawing, "front", plot->path_x, plot->path_y, n);
}

static void draw_line(const struct plot *plot, uint32_t series, struct labels *labels)
{
    const struct pareto_line *line = &plot->chart->lines.lines[series];
    const struct grid_point *points = plot->chart->grid->points;
    for (uint32_t i = 1; i < line->n_points; i++) {
        const uint32_t from = line->points[i - 1];
        const uint32_t to = line->points[i];
        bool is_permitted = points[from].exclusion == NULL && points[to].exclusion == NULL;
        char class[DRAWING_CLASS_SIZE];
        if (hypot(plot->x[to] - plot->x[from], plot->y[to] - plot->y[from]) >= 1) {
            labels_avoid_line(labels, from, to);
            drawing_line(plot->chart->drawing,
                         is_permitted ? drawing_class(class, series, "line") : "flat line dashed",
                         plot->x[from], plot->y[from], plot->x[to], plot->y[to]);
        }
    }
}

// --- labels --------------------------------------------------------------------------------------

static const char *value_of(const struct grid *grid, uint32_t point, uint32_t axis,
                            char buffer[UTIL_UNITS_SIZE])
{
    return grid_value(&grid->axes[axis], grid->points[point].values[axis], buffer);
}

static void label_mark(const struct pareto *chart, uint32_t point, struct labels *labels)
{
    const struct figure_focus *focus = chart->focus;
    struct util_text text = {0};
    char value[UTIL_UNITS_SIZE];
    figure_name_marks(focus, point, &text);
    if (pareto_lines_share_axis(&chart->lines) &&
        pareto_line_of(&chart->lines, point) != GRID_NONE) {
        const char *words = value_of(chart->grid, point, chart->lines.lines[0].axis, value);
        // The notes have the value too, and a part of it would mislead.
        if (text.size + 2 + strlen(words) <= LABELS_CALLOUT_COLUMNS_MAX) {
            util_text_format(&text, ": %s", words);
        }
    }
    drawing_marker(chart->drawing, 0,
                   focus->recommends && point == focus->center ? "ring chosen" : "ring",
                   labels->x[point], labels->y[point], 17, NULL);
    labels_add_callout(labels, point, util_text_string(&text));
    util_text_release(&text);
}

// Where the lines of a grid nearly coincide, the labels of the first one serve for all.
static bool repeats_label(const struct plot *plot, uint32_t point)
{
    const struct pareto_lines *lines = &plot->chart->lines;
    const struct pareto_line *first = &lines->lines[lines->first];
    const struct grid_point *points = plot->chart->grid->points;
    for (uint32_t i = 0; lines->across != GRID_NONE && i < first->n_points; i++) {
        const uint32_t other = first->points[i];
        if (other != point &&
            points[other].values[first->axis] == points[point].values[first->axis]) {
            return hypot(plot->x[other] - plot->x[point], plot->y[other] - plot->y[point]) < 24;
        }
    }
    return false;
}

static void label_line(const struct plot *plot, uint32_t series, struct labels *labels)
{
    const struct pareto_line *line = &plot->chart->lines.lines[series];
    for (uint32_t i = 0; i < line->n_points; i++) {
        const uint32_t point = line->points[i];
        char value[UTIL_UNITS_SIZE];
        char class[DRAWING_CLASS_SIZE];
        if (isfinite(plot->x[point]) && !repeats_label(plot, point) && !is_omitted(plot, point)) {
            const bool is_permitted = plot->chart->grid->points[point].exclusion == NULL;
            labels_add_value(labels, point,
                             is_permitted ? drawing_class(class, series, "callout value")
                                          : "flat callout value",
                             value_of(plot->chart->grid, point, line->axis, value));
        }
    }
}

static void draw_labels(const struct plot *plot, struct labels *labels)
{
    const struct pareto *chart = plot->chart;
    for (uint32_t m = 0; m < chart->focus->n_marks; m++) {
        const uint32_t point = chart->focus->marks[m].point;
        if (isfinite(plot->x[point]) && pareto_is_first_mark(chart->focus, m)) {
            label_mark(chart, point, labels);
        }
    }
    for (uint32_t i = 0; i < chart->lines.n; i++) {
        label_line(plot, (chart->lines.first + i) % chart->lines.n, labels);
    }
}

// --- the panel -----------------------------------------------------------------------------------

void pareto_draw_panel(const struct pareto *chart, const struct pareto_panel *panel)
{
    const size_t n = (size_t)chart->grid->n_points + 1;
    double *memory = util_calloc(6 * n, sizeof(*memory));
    struct plot plot = {.chart = chart,
                        .io = panel->io,
                        .x = memory,
                        .y = memory + n,
                        .path_x = memory + 2 * n,
                        .path_y = memory + 4 * n};
    for (uint32_t i = 0; i < chart->grid->n_points; i++) {
        const struct run_spread *all = chart->grid->points[i].all;
        plot.x[i] = plot.y[i] = (double)NAN;
        if (pareto_shows(chart, i, panel->io)) {
            plot.x[i] = broken_scale_place(&panel->x, all[panel->io].mean);
            plot.y[i] = broken_scale_place(&chart->y, all[chart->loss].mean);
            plot.n_shown++;
        }
    }
    struct labels labels = {.drawing = chart->drawing,
                            .area = panel->area,
                            .x = plot.x,
                            .y = plot.y,
                            .n_points = chart->grid->n_points};
    // Among the lines of the settings, the steps would look like another one.
    if (chart->lines.n == 0 && !chart->focus->has_few_conditions) {
        draw_front(&plot);
    }
    for (uint32_t i = 0; i < chart->lines.n; i++) {
        draw_line(&plot, (chart->lines.first + 1 + i) % chart->lines.n, &labels);
    }
    for (enum pareto_kind kind = 0; kind < PARETO_KINDS; kind++) {
        draw_kind(&plot, kind);
    }
    draw_labels(&plot, &labels);
    free(memory);
}
