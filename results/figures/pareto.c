// SPDX-License-Identifier: GPL-3.0-or-later
//
// The trade-off chart: lost work against I/O, with the Pareto front and the marked settings.
#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "results/figures/figures.h"
#include "util/allocate.h"

#define MARKERS_MAX 300u    // with more points, only the front and the marks have tooltips
#define LOG_RATIO_MIN 2.0   // of the largest to the smallest value, for a logarithmic axis
#define LOG_RATIO_MAX 300.0 // up to which that axis has several ticks per decade

enum kind { KIND_OTHER, KIND_FAILS, KIND_FRONT, KINDS }; // in drawing order

static const struct {
    uint32_t series;
    const char *class;
    const char *dots; // the class where there are too many points
    const char *name;
} kinds[KINDS] = {{0, "dim", "dots", "other settings"},
                  {1, "lost mark", "dots hang", "some runs fail"},
                  {0, "s0 mark", "dots", "Pareto front"}};

struct pareto {
    struct drawing *drawing;
    const struct figure_focus *focus;
    const struct survey *survey;
    enum survey_metric io;
    struct results_scale x, y;
    double *cost, *lost_ns;  // by point; NAN if unknown
    double *at_x, *at_y;     // their coordinates
    double *path_x, *path_y; // scratch space for twice as many
    uint32_t counts[KINDS];
};

static enum kind kind_of(const struct pareto *p, const struct survey_point *point)
{
    if (point->outcomes.bad > 0) {
        return KIND_FAILS;
    }
    return p->focus->has_alternatives && point->front[p->io] ? KIND_FRONT : KIND_OTHER;
}

static const char *name_of(const struct pareto *p, enum kind kind)
{
    return kind == KIND_OTHER && !p->focus->has_alternatives ? "conditions" : kinds[kind].name;
}

// results_scale_init needs a wider range.
bool figure_scale_logarithmic(struct results_scale *scale, enum results_quantity quantity,
                              double low, double high)
{
    static const double steps[] = {1, 2, 5, 10, 20, 50, 100, 200, 500};
    static const double time_steps[] = {1, 2, 5, 10, 20};
    bool is_time = quantity == RESULTS_QUANTITY_DURATION;
    size_t n_steps =
        is_time ? sizeof(time_steps) / sizeof(*time_steps) : sizeof(steps) / sizeof(*steps);
    double microhour_ns = 3.6e6;
    double unit = is_time ? 1e9 : quantity == RESULTS_QUANTITY_SLOT_TIME ? microhour_ns : 1;
    if (low < unit || high < LOG_RATIO_MIN * low || high > LOG_RATIO_MAX * low) {
        return false;
    }
    *scale = (struct results_scale){
        .quantity = quantity, .low = low / 1.3, .high = high * 1.3, .logarithmic = true};
    for (uint32_t power = 0; power < 7; power++) {
        for (size_t i = 0; i < n_steps; i++) {
            double tick = unit * (is_time ? time_steps[i] : steps[i]);
            if (tick >= scale->low && tick <= scale->high &&
                scale->n_ticks < RESULTS_SCALE_TICKS_MAX) {
                scale->ticks[scale->n_ticks++] = tick;
            }
        }
        unit *= is_time ? (power < 2 ? 60 : 50) : quantity == RESULTS_QUANTITY_SIZE ? 1024 : 1000;
    }
    return true;
}

// Returns false if no point has both values.
static bool measure(struct pareto *p)
{
    double low = (double)INFINITY;
    double high = 0;
    double bottom = (double)INFINITY;
    double top = 0;
    for (uint32_t i = 0; i < p->survey->n_points; i++) {
        const struct survey_point *point = &p->survey->points[i];
        struct survey_estimate io = point->all[p->io];
        struct survey_estimate lost = point->all[SURVEY_LOST_WORK];
        p->cost[i] = p->lost_ns[i] = (double)NAN;
        if (figure_is_compared(p->focus, i) && io.n > 0 && lost.n > 0) {
            p->cost[i] = io.mean;
            p->lost_ns[i] = lost.mean;
            low = fmin(low, io.mean);
            high = fmax(high, io.mean);
            top = fmax(top, figure_is_marked(p->focus, i) ? fmax(lost.high, lost.mean) : lost.mean);
            bottom =
                fmin(bottom, figure_is_marked(p->focus, i) ? fmin(lost.low, lost.mean) : lost.mean);
            p->counts[kind_of(p, point)]++;
        }
    }
    enum results_quantity quantity = survey_metric_fact(p->io)->quantity;
    if (!figure_scale_logarithmic(&p->x, quantity, low, high)) {
        results_scale_init(&p->x, quantity, low * 0.97, high * 1.03, true,
                           p->drawing->width > 500 ? 7 : 4);
    }
    if (top < 3 * LOG_RATIO_MIN * bottom ||
        !figure_scale_logarithmic(&p->y, RESULTS_QUANTITY_SLOT_TIME, bottom / 1.2, top)) {
        results_scale_init(&p->y, RESULTS_QUANTITY_SLOT_TIME, 0, top, false, 6);
    }
    return isfinite(low);
}

static void draw_point(const struct pareto *p, uint32_t index)
{
    const struct survey_point *point = &p->survey->points[index];
    const struct survey_metric_fact *fact = survey_metric_fact(p->io);
    const struct survey_estimate *all = &point->all[SURVEY_LOST_WORK];
    enum kind kind = kind_of(p, point);
    struct results_text title = {0};
    char lost[RESULTS_UNITS_SIZE];
    char io[RESULTS_UNITS_SIZE];
    results_text_format(&title, "%s %s: lost work %s, %s %s; ", point->short_name, point->label,
                        results_slot_time(lost, llround(p->lost_ns[index])), fact->title,
                        results_quantity(io, fact->quantity, p->cost[index]));
    results_outcomes_describe(&point->outcomes, &title);
    if (figure_is_marked(p->focus, index) && isfinite(all->low)) {
        drawing_interval(p->drawing, "error plain", p->at_x[index],
                         results_scale_place(&p->y, survey_shown_low(all)),
                         results_scale_place(&p->y, all->high));
    }
    drawing_marker(p->drawing, kinds[kind].series, kinds[kind].class, p->at_x[index],
                   p->at_y[index], 9, results_text_string(&title));
    results_text_release(&title);
}

static void draw_kind(const struct pareto *p, enum kind kind)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < p->survey->n_points; i++) {
        if (!isfinite(p->cost[i]) || kind_of(p, &p->survey->points[i]) != kind) {
            continue;
        }
        if (p->survey->n_points <= MARKERS_MAX || kind == KIND_FRONT ||
            figure_is_marked(p->focus, i)) {
            draw_point(p, i);
        } else {
            p->path_x[n] = p->at_x[i];
            p->path_y[n++] = p->at_y[i];
        }
    }
    drawing_dots(p->drawing, kinds[kind].dots, p->path_x, p->path_y, n);
}

// Draws the front as steps: the least lost work for at most that much I/O.
static void draw_front(const struct pareto *p)
{
    double passed = -1;
    uint32_t n = 0;
    for (;;) {
        uint32_t next = SURVEY_NONE;
        for (uint32_t i = 0; i < p->survey->n_points; i++) {
            if (kind_of(p, &p->survey->points[i]) == KIND_FRONT && p->cost[i] > passed &&
                (next == SURVEY_NONE || p->cost[i] < p->cost[next])) {
                next = i;
            }
        }
        if (next == SURVEY_NONE) {
            break;
        }
        passed = p->cost[next];
        p->path_x[n] = p->path_x[n + 1] = p->at_x[next];
        p->path_y[n] = n > 0 ? p->path_y[n - 1] : p->at_y[next];
        p->path_y[n + 1] = p->at_y[next];
        n += 2;
    }
    drawing_path(p->drawing, "front", p->path_x, p->path_y, n);
}

static void draw_legend(const struct pareto *p)
{
    struct drawing_legend legend;
    drawing_legend_begin(&legend, 0, 12);
    for (uint32_t k = KINDS; k-- > 0;) {
        if (p->counts[k] > 0) {
            drawing_legend_add(p->drawing, &legend, kinds[k].series,
                               k == KIND_FRONT ? NULL : kinds[k].class, name_of(p, k));
        }
    }
}

static void draw(struct pareto *p)
{
    struct drawing *drawing = p->drawing;
    const char *title = survey_metric_fact(p->io)->title;
    const char *names[KINDS];
    uint32_t n_names = 0;
    char label[160];
    for (uint32_t k = KINDS; k-- > 0;) {
        names[n_names] = name_of(p, k);
        n_names += p->counts[k] > 0 ? 1 : 0;
    }
    struct figure_scatter plot = {.x = p->at_x,
                                  .y = p->at_y,
                                  .left = 74,
                                  .right = drawing->width - 10,
                                  .top =
                                      32 + drawing_legend_height(drawing->width, names, n_names)};
    plot.bottom = plot.top + (drawing->width > 500 ? 310 : 260);
    results_scale_span(&p->x, plot.left, plot.right);
    results_scale_span(&p->y, plot.bottom, plot.top);
    for (uint32_t i = 0; i < p->survey->n_points; i++) {
        bool is_known = isfinite(p->cost[i]);
        p->at_x[i] = is_known ? results_scale_place(&p->x, p->cost[i]) : (double)NAN;
        p->at_y[i] = is_known ? results_scale_place(&p->y, p->lost_ns[i]) : (double)NAN;
    }
    (void)snprintf(label, sizeof(label), "Mean lost work against %s, one marker per setting",
                   title);
    drawing_begin(drawing, plot.bottom + 44, label);
    draw_legend(p);
    (void)snprintf(label, sizeof(label), "%s per run%s", title,
                   p->x.logarithmic ? " (log scale)" : "");
    drawing_axis_x(drawing, &p->x, plot.top, plot.bottom, label);
    drawing_axis_y(drawing, &p->y, plot.left, plot.right,
                   p->y.logarithmic ? "lost work per run (slot time, log scale)"
                                    : "lost work per run (slot time)");
    draw_front(p);
    for (enum kind kind = 0; kind < KINDS; kind++) {
        draw_kind(p, kind);
    }
    figure_callouts(drawing, p->focus, &plot);
    drawing_end(drawing);
}

bool figure_pareto(struct drawing *drawing, const struct figure_focus *focus, enum survey_metric io)
{
    size_t n = (size_t)focus->survey->n_points + 1;
    double *memory = util_calloc(8 * n, sizeof(*memory));
    struct pareto p = {.drawing = drawing,
                       .focus = focus,
                       .survey = focus->survey,
                       .io = io,
                       .cost = memory,
                       .lost_ns = memory + n,
                       .at_x = memory + 2 * n,
                       .at_y = memory + 3 * n,
                       .path_x = memory + 4 * n,
                       .path_y = memory + 6 * n};
    bool has_points = measure(&p);
    if (has_points) {
        draw(&p);
    }
    free(memory);
    return has_points;
}
