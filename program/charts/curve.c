// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns the runs of a sweep, or those of `recoup curve`, into the chart of crash_curve.h.
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "charts/crash_curve.h"
#include "charts/figures.h"
#include "experiment/run/loss_causes.h"
#include "util/allocate.h"

#define SERIES_CRASHES 16u // of a point that is drawn as a line of its own

// The name selects the series. The last series that a drawing has takes all further names.
static void add_dot(struct crash_plot *plot, const char *name, double at_ns, double value)
{
    uint32_t series = 0;

    while (series < plot->n_series && series + 1 < DRAWING_SERIES &&
           strcmp(plot->names[series], name) != 0) {
        series++;
    }
    if (series == plot->n_series) {
        plot->names[plot->n_series++] = series + 1 < DRAWING_SERIES ? name : "others";
    }
    plot->dots[plot->n_dots++] = (struct crash_dot){at_ns, value, series};
}

// --- a sweep -------------------------------------------------------------------------------------

static uint32_t crashes_of(const struct grid *grid, uint32_t point)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < grid->n_crashes; i++) {
        n += grid->crashes[i].point == point ? 1 : 0;
    }
    return n;
}

// Adds the crashes of a point or, for GRID_NONE, of the focused condition. `name` must outlive
// the chart.
static void add_series(struct crash_chart *chart, const struct figure_focus *focus, uint32_t point,
                       enum grid_metric metric, struct util_text *name)
{
    const struct grid *grid = focus->grid;

    if (point == GRID_NONE) {
        util_text_add(name, grid->n_points > 1 ? "all settings" : grid->points[0].label);
    } else {
        figure_name_point(focus, point, name);
    }
    for (const struct grid_crash *c = grid->crashes; c < grid->crashes + grid->n_crashes; c++) {
        const double value = metric == GRID_DELAY ? c->delay_ns : c->lost_ns;

        if ((point == GRID_NONE || point == c->point) && isfinite(value) &&
            grid->points[c->point].condition == grid->points[focus->center].condition) {
            add_dot(&chart->plots[0], util_text_string(name), c->at_ns, value);
            chart->from_ns = fmin(chart->from_ns, c->at_ns);
            chart->to_ns = fmax(chart->to_ns, c->at_ns);
        }
    }
}

bool figure_curve(struct drawing *drawing, const struct figure_focus *focus,
                  enum grid_metric metric)
{
    const struct grid *grid = focus->grid;
    struct crash_chart chart = {
        .from_ns = HUGE_VAL,
        .plots = {{grid_metric_fact(metric)->quantity, grid_metric_fact(metric)->axis,
                   .dots = util_calloc((size_t)grid->n_crashes + 1, sizeof(struct crash_dot))}},
        .n_plots = 1};
    // The two compared settings get a series each if both have enough crashes.
    const bool compares = focus->center != focus->contrast &&
                          crashes_of(grid, focus->center) >= SERIES_CRASHES &&
                          crashes_of(grid, focus->contrast) >= SERIES_CRASHES;
    const bool has_center = compares || grid->adds_current || !focus->has_alternatives;
    struct util_text names[2] = {{0}};
    char label[160];

    add_series(&chart, focus, has_center ? focus->center : GRID_NONE, metric, &names[0]);
    if (compares) {
        add_series(&chart, focus, focus->contrast, metric, &names[1]);
    }
    const bool has_times = chart.to_ns > chart.from_ns;

    if (has_times) {
        (void)snprintf(label, sizeof(label), "%s against the time of the crash, %u crashes",
                       metric == GRID_DELAY ? "Effective delay" : "Lost work",
                       chart.plots[0].n_dots);
        drawing_begin(drawing, crash_chart_height(&chart, drawing->width), label);
        crash_chart_draw(&chart, drawing);
        drawing_end(drawing);
    }
    util_text_release(&names[0]);
    util_text_release(&names[1]);
    free(chart.plots[0].dots);
    return has_times;
}

// --- `recoup curve` ------------------------------------------------------------------------------

// The outcome marks the delay, and the main cause marks the lost work.
static void add_run(struct crash_chart *chart, const struct run_record *record, double at_ns)
{
    const enum model_outcome outcome = run_record_outcome(record);
    const enum model_cause cause = run_crash_curve_main_cause(record);

    add_dot(&chart->plots[0],
            outcome == MODEL_OUTCOME_FINISHED       ? "the job finishes"
            : outcome == MODEL_OUTCOME_WRONG_OUTPUT ? "the output is wrong"
                                                    : "the job does not finish",
            at_ns, (double)run_crash_curve_cost(record, RUN_COST_EFFECTIVE_DELAY));
    add_dot(&chart->plots[1], cause < MODEL_CAUSE_COUNT ? run_loss_label(cause) : "no loss", at_ns,
            (double)run_crash_curve_cost(record, RUN_COST_LOST_WORK));
}

void chart_crash_curve_svg(const struct run_crash_curve *curve, const struct stage_band *stages,
                           struct util_text *text)
{
    char *title = util_format("%s (%s): one %s", curve->scenario->name,
                              run_scenario_profile(curve->scenario), run_crash_curve_noun(curve));
    struct crash_dot *dots = util_calloc(2 * (size_t)curve->n + 1, sizeof(*dots));
    struct crash_chart chart = {
        .title = title,
        .stages = stages,
        .to_ns = (double)curve->span_ns,
        .has_one_seed = true,
        .plots = {{MODEL_QUANTITY_DURATION, "effective delay", .dots = dots},
                  {MODEL_QUANTITY_SLOT_TIME, "lost work (slot time), with its main cause",
                   .dots = dots + curve->n}},
        .n_plots = 2};
    const double widths[] = {DRAWING_WIDE, DRAWING_NARROW};
    struct drawing drawing = {text, DRAWING_WIDE, true, NULL};

    for (uint32_t i = 0; i < curve->n; i++) {
        if (curve->records[i] != NULL) {
            add_run(&chart, curve->records[i], (double)curve->at_ns[i]);
        }
    }
    drawing_begin_variants(&drawing, crash_chart_height(&chart, DRAWING_WIDE), title);
    for (size_t i = 0; i < sizeof(widths) / sizeof(widths[0]); i++) {
        drawing.width = widths[i];
        drawing_begin_variant(&drawing, crash_chart_height(&chart, drawing.width));
        crash_chart_draw(&chart, &drawing);
        drawing_end(&drawing);
    }
    drawing_end(&drawing);
    free(dots);
    free(title);
}
