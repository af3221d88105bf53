// SPDX-License-Identifier: GPL-3.0-or-later
//
// The scales and the layout of the trade-off chart: lost work against I/O, in one or two panels.
#include "charts/pareto.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "util/allocate.h"

#define PANELS_MAX 2u
#define LOG_RATIO_MIN 6.0 // of the largest to the smallest value, for a logarithmic axis
#define MARGIN_SHARE 0.1  // of the most lost work, above and below the points
#define LEFT 80.0
#define PANEL_GAP 34.0
#define TITLE_HEIGHT 28.0 // above a panel
#define AXIS_HEIGHT 44.0  // below it

// --- scales --------------------------------------------------------------------------------------

// Finds the range of a metric among the points of a panel. Returns false if there are none.
static bool measure(const struct pareto *chart, enum grid_metric io, enum grid_metric metric,
                    struct broken_scale *scale)
{
    double *values = util_calloc((size_t)chart->grid->n_points + 1, sizeof(*values));
    uint32_t n = 0;
    for (uint32_t i = 0; i < chart->grid->n_points; i++) {
        if (pareto_shows(chart, i, io)) {
            values[n++] = chart->grid->points[i].all[metric].mean;
        }
    }
    if (n > 0) {
        broken_scale_init(scale, values, n);
    }
    free(values);
    return n > 0;
}

static bool try_logarithmic(struct util_scale *scale, enum model_quantity quantity, double low,
                            double high)
{
    return low > 0 && high >= LOG_RATIO_MIN * low &&
           figure_scale_logarithmic(scale, quantity, low, high, 5);
}

// A linear axis begins at zero, so that a small difference in I/O looks small.
static void scale_io(struct pareto_panel *panel)
{
    const enum model_quantity quantity = grid_metric_fact(panel->io)->quantity;
    struct broken_scale *x = &panel->x;
    if (!try_logarithmic(&x->main, quantity, x->low, x->high)) {
        figure_scale_linear(&x->main, quantity, 0, x->high * 1.1, 5);
    }
}

static void scale_loss(struct broken_scale *y, enum model_quantity quantity)
{
    if (!try_logarithmic(&y->main, quantity, y->low, y->high)) {
        const double margin = MARGIN_SHARE * y->high;
        figure_scale_linear(&y->main, quantity, fmax(0, y->low - margin), y->high + margin, 8);
    }
}

static bool is_flat(const struct figure_focus *focus, enum grid_metric metric)
{
    double low = (double)INFINITY;
    double high = 0;
    for (uint32_t i = 0; i < focus->grid->n_points; i++) {
        const struct run_spread *e = &focus->grid->points[i].all[metric];
        if (figure_is_plotted(focus, i) && e->n > 0) {
            low = fmin(low, e->mean);
            high = fmax(high, e->mean);
        }
    }
    return high - low <= FIGURE_FLAT_SHARE * high;
}

// What the trade-off chart plots against I/O: lost work, or the delay if only that differs.
// A timeout may change only the delay, and would then be one dot.
static enum grid_metric figure_pareto_loss(const struct figure_focus *focus)
{
    return is_flat(focus, GRID_LOST_WORK) && !is_flat(focus, GRID_DELAY) ? GRID_DELAY
                                                                         : GRID_LOST_WORK;
}

// --- layout --------------------------------------------------------------------------------------

// Puts the panels side by side or, on a phone, one below the other. Returns the chart's height.
static double lay_out(const struct pareto *chart, struct pareto_panel *panels, uint32_t n)
{
    const double width = chart->drawing->width;
    struct util_text discarded = {0};
    const double top =
        pareto_draw_legend(chart, &(struct drawing){.text = &discarded, .width = width}) +
        TITLE_HEIGHT;
    util_text_release(&discarded);
    const uint32_t columns = width > DRAWING_NARROW ? n : 1;
    struct label_box area = {LEFT, top, (width - LEFT - 10 + PANEL_GAP) / columns - PANEL_GAP,
                             width < DRAWING_WIDE ? 250 : 340};
    for (uint32_t i = 0; i < n; i++) {
        panels[i].area = area;
        if (columns > 1) {
            area.x += area.width + PANEL_GAP;
        } else {
            area.y += area.height + AXIS_HEIGHT + TITLE_HEIGHT;
        }
    }
    return panels[n - 1].area.y + area.height + AXIS_HEIGHT;
}

static void draw_axes(struct pareto *chart, struct pareto_panel *panel)
{
    struct drawing *drawing = chart->drawing;
    const struct label_box area = panel->area;
    const double right = area.x + area.width;
    const double bottom = area.y + area.height;
    const bool is_leftmost = area.x <= LEFT;
    char title[96];
    broken_scale_span(&panel->x, area.x, right, 76);
    broken_scale_span(&chart->y, bottom, area.y, 48);
    broken_scale_draw_y(drawing, &chart->y, area.x, right, is_leftmost);
    if (is_leftmost) {
        const bool is_delay = chart->loss == GRID_DELAY;
        const char *plain = is_delay ? "delay per run" : "lost work per run (slot time)";
        const char *logarithmic =
            is_delay ? "delay per run (log scale)" : "lost work per run (slot time, log scale)";
        drawing_text(drawing, "name", 0, area.y - 12, DRAWING_START,
                     chart->y.main.logarithmic ? logarithmic : plain);
    }
    // The title may need the room beyond the break too.
    drawing_axis_x(drawing, &panel->x.main, area.y, bottom, "");
    broken_scale_draw_x(drawing, &panel->x, area.y, bottom);
    (void)snprintf(title, sizeof(title), "%s %s%s", grid_metric_fact(panel->io)->title,
                   chart->grid->has_usual_io ? "without a failure" : "per run",
                   panel->x.main.logarithmic ? " (log scale)" : "");
    drawing_text(drawing, "name", area.x + area.width / 2, bottom + 36, DRAWING_MIDDLE, title);
}

static void begin(const struct pareto *chart, struct pareto_panel *panels, uint32_t n)
{
    struct drawing noted = *chart->drawing;
    struct util_text note = {0};
    char label[128];
    if (noted.note != NULL) {
        util_text_format(&note, "%s\n", noted.note);
    }
    pareto_explain(chart, &note);
    if (noted.alone && chart->focus->n_marks > 0) {
        util_text_add(&note, FIGURE_PARETO_CAPTION);
    }
    noted.note = util_text_string(&note);
    (void)snprintf(label, sizeof(label), "Mean %s against %s%s%s, one marker per setting",
                   grid_metric_fact(chart->loss)->title, grid_metric_fact(panels[0].io)->title,
                   n > 1 ? " and " : "", n > 1 ? grid_metric_fact(panels[1].io)->title : "");
    drawing_begin(&noted, lay_out(chart, panels, n), label);
    util_text_release(&note);
}

static bool draw(struct drawing *drawing, const struct figure_focus *focus,
                 const enum grid_metric *metrics, uint32_t n_metrics)
{
    struct pareto chart = {
        .drawing = drawing, .focus = focus, .grid = focus->grid, .loss = figure_pareto_loss(focus)};
    struct pareto_panel panels[PANELS_MAX] = {0};
    uint32_t n = 0;
    for (uint32_t i = 0; i < n_metrics; i++) {
        if (measure(&chart, metrics[i], metrics[i], &panels[n].x)) {
            panels[n].io = metrics[i];
            scale_io(&panels[n++]);
            pareto_collect_legend(&chart, metrics[i]);
        }
    }
    if (n == 0 || !measure(&chart, panels[0].io, chart.loss, &chart.y)) {
        return false;
    }
    scale_loss(&chart.y, grid_metric_fact(chart.loss)->quantity);
    pareto_lines_init(&chart.lines, focus);
    begin(&chart, panels, n);
    (void)pareto_draw_legend(&chart, drawing);
    for (uint32_t i = 0; i < n; i++) {
        draw_axes(&chart, &panels[i]);
        pareto_draw_panel(&chart, &panels[i]);
    }
    drawing_end(drawing);
    return true;
}

bool figure_pareto(struct drawing *drawing, const struct figure_focus *focus, enum grid_metric io)
{
    return draw(drawing, focus, &io, 1);
}

bool figure_ranking(struct drawing *drawing, const struct figure_focus *focus)
{
    static const enum grid_metric metrics[PANELS_MAX] = {GRID_BYTES, GRID_REQUESTS};
    return draw(drawing, focus, metrics, PANELS_MAX);
}
