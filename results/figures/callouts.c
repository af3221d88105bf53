// SPDX-License-Identifier: GPL-3.0-or-later
//
// Labels the marked points of a scatter plot with their names and options.
#include <math.h>
#include <string.h>

#include "results/figures/figures.h"

#define LINE_HEIGHT 14.0
#define OPTIONS_MAX 3u // lines in a label; the last one counts any further options
#define COLUMNS_MAX 30u
#define TEXT_WIDTH 6.8 // of a character
#define BOLD_WIDTH 7.8 // in the first line

struct box {
    double x, y, width, height;
};

struct callout {
    struct results_text lines[2 + OPTIONS_MAX]; // with the name and the fixes
    uint32_t n_lines;
    struct box box;
};

static bool differs_among_marks(const struct figure_focus *focus, uint32_t axis)
{
    const struct survey_point *points = focus->survey->points;
    for (uint32_t m = 1; m < focus->n_marks; m++) {
        if (points[focus->marks[m].point].values[axis] !=
            points[focus->marks[0].point].values[axis]) {
            return true;
        }
    }
    return false;
}

// Lists the options that tell the marks apart or, if there are none, those with an effect.
static void write_lines(const struct figure_focus *focus, uint32_t index, struct callout *callout)
{
    const struct survey *survey = focus->survey;
    const struct survey_point *point = &survey->points[index];
    const char *fixes = figure_fixes_phrase(focus, index);
    uint32_t n = 0;
    figure_name_marks(focus, index, &callout->lines[0]);
    for (uint32_t pass = 0; pass < 2 && n == 0; pass++) {
        for (uint32_t a = 0; a < survey->n_axes; a++) {
            const struct survey_axis *axis = &survey->axes[a];
            char value[RESULTS_UNITS_SIZE];
            if (!focus->is_shown[a] || figure_is_condition(survey, a) ||
                point->values[a] == SURVEY_NONE || (pass == 0 && !differs_among_marks(focus, a))) {
                continue;
            }
            if (++n > OPTIONS_MAX) {
                results_text_clear(&callout->lines[OPTIONS_MAX]);
                results_text_format(&callout->lines[OPTIONS_MAX], "and %u more options",
                                    n + 1 - OPTIONS_MAX);
            } else {
                results_text_format(&callout->lines[n], "%s=%s", axis->name,
                                    survey_value(axis, point->values[a], value));
            }
        }
    }
    if (survey->n_axes == 0) {
        results_text_add(&callout->lines[++n], point->label);
    }
    callout->n_lines = 1 + (n < OPTIONS_MAX ? n : OPTIONS_MAX);
    if (fixes != NULL) {
        results_text_add(&callout->lines[callout->n_lines++], fixes);
    }
    callout->box.height = callout->n_lines * LINE_HEIGHT;
    for (uint32_t i = 0; i < callout->n_lines; i++) {
        double columns = fmin((double)callout->lines[i].size, COLUMNS_MAX);
        callout->box.width = fmax(callout->box.width, columns * (i == 0 ? BOLD_WIDTH : TEXT_WIDTH));
    }
}

static bool overlap(struct box a, struct box b, double gap)
{
    return a.x < b.x + b.width + gap && b.x < a.x + a.width + gap && a.y < b.y + b.height + gap &&
           b.y < a.y + a.height + gap;
}

static double clamp(double value, double low, double high)
{
    return fmax(low, fmin(value, high));
}

// The cost of a position, in pixels of distance from the point.
static double cost_of(const struct figure_focus *focus, const struct figure_scatter *plot,
                      uint32_t point, const struct callout *placed, uint32_t n, struct box box)
{
    double x = plot->x[point];
    double y = plot->y[point];
    double cost =
        hypot(x - clamp(x, box.x, box.x + box.width), y - clamp(y, box.y, box.y + box.height)) +
        0.1 * hypot(x - box.x - box.width / 2, y - box.y - box.height / 2);
    double covered = 0;
    // The point's interval and the Pareto front run through it vertically and horizontally.
    cost += x > box.x - 4 && x < box.x + box.width + 4 ? 15 : 0;
    cost += y > box.y - 2 && y < box.y + box.height + 2 ? 25 : 0;
    for (uint32_t i = 0; i < n; i++) {
        cost += overlap(box, placed[i].box, 6) ? 10000 : 0;
    }
    for (uint32_t i = 0; i < focus->survey->n_points; i++) {
        struct box dot = {plot->x[i], plot->y[i], 0, 0};
        if (overlap(box, dot, 12)) {
            cost += figure_is_marked(focus, i) ? 5000 : 0;
            covered += overlap(box, dot, 6) ? 1 : 0;
        }
    }
    return cost + 80 * sqrt(covered);
}

static void place(const struct figure_focus *focus, const struct figure_scatter *plot,
                  uint32_t point, struct callout *callouts, uint32_t n)
{
    const uint32_t steps = 30;
    struct box box = callouts[n].box;
    double least = (double)INFINITY;
    for (uint32_t row = 0; row <= steps; row++) {
        for (uint32_t column = 0; column <= steps; column++) {
            box.x = plot->left + 4 + (plot->right - plot->left - 4 - box.width) * column / steps;
            box.y = plot->top + (plot->bottom - plot->top - 4 - box.height) * row / steps;
            double cost = cost_of(focus, plot, point, callouts, n, box);
            if (cost < least) {
                least = cost;
                callouts[n].box = box;
            }
        }
    }
}

void figure_callouts(struct drawing *drawing, const struct figure_focus *focus,
                     const struct figure_scatter *plot)
{
    struct callout callouts[FIGURE_MARKS_MAX] = {0};
    uint32_t points[FIGURE_MARKS_MAX];
    uint32_t n = 0;
    for (uint32_t m = 0; m < focus->n_marks; m++) {
        uint32_t point = focus->marks[m].point;
        bool is_new = isfinite(plot->x[point]);
        for (uint32_t k = 0; k < n; k++) {
            is_new = is_new && points[k] != point;
        }
        if (is_new) {
            write_lines(focus, point, &callouts[n]);
            place(focus, plot, point, callouts, n);
            points[n++] = point;
        }
    }
    for (uint32_t k = 0; k < n; k++) {
        struct box box = callouts[k].box;
        double x = plot->x[points[k]];
        double y = plot->y[points[k]];
        drawing_line(drawing, "leader", x, y, clamp(x, box.x - 2, box.x + box.width - 8),
                     clamp(y, box.y, box.y + box.height));
        drawing_marker(drawing, 0, points[k] == focus->center ? "ring chosen" : "ring", x, y, 17,
                       NULL);
        for (uint32_t i = 0; i < callouts[k].n_lines; i++) {
            struct results_text *line = &callouts[k].lines[i];
            drawing_text_cut(drawing, i == 0 ? "callout strong" : "callout", box.x,
                             box.y + 11 + i * LINE_HEIGHT, DRAWING_START, results_text_string(line),
                             COLUMNS_MAX);
            results_text_release(line);
        }
    }
}
