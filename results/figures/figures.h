// SPDX-License-Identifier: GPL-3.0-or-later
//
// The figures of a report, each a drawing of its own. A figure that has nothing to show appends
// nothing and returns false.
#ifndef RECOUP_RESULTS_FIGURES_FIGURES_H
#define RECOUP_RESULTS_FIGURES_FIGURES_H

#include "results/figures/drawing.h"
#include "results/survey/survey.h"

#define FIGURE_BARS_MAX 40u   // points of a figure of bars; more are cut, and the figure says so
#define FIGURE_VALUES_MAX 12u // of an axis that is drawn by its values; more: by its numbers

#define FIGURE_MARKS_MAX 4u

struct figure_focus { // what the figures emphasize; points are indices
    const struct survey *survey;
    struct {
        const char *label; // "Current"
        uint32_t point;
        bool names_fixes; // the label says that the point has the fixes
    } marks[FIGURE_MARKS_MAX];
    uint32_t n_marks;
    uint32_t least;                 // the setting with the least lost work
    uint32_t center;                // the recommended setting
    uint32_t contrast;              // the setting to compare it with; may be the same
    bool is_shown[SURVEY_AXES_MAX]; // by axis: it is varied and may have an effect
    // By axis, in a tuning sweep: the point whose values the other axes have in its curve.
    uint32_t anchors[SURVEY_AXES_MAX];
};

struct figure_cell { // a group of values on each of two axes; `other` may be SURVEY_NONE
    uint32_t axis, group, other, other_group;
    uint32_t anchor;   // the point whose values the remaining axes have in a tuning sweep
    bool with_stopped; // includes the points that stopped early
};

struct figure_scatter {
    const double *x, *y; // coordinates by point; NAN if the point is not drawn
    double left, right, top, bottom;
};

// Whether charts show a point. One that stopped early has too few failure times to be comparable.
bool figure_is_drawn(const struct survey_point *point);
// In a tuning sweep, anchors each axis at the line of points that has most of its values, and hides
// the axes without such a line. `center` and `is_shown` must be set.
void figure_choose_lines(struct figure_focus *focus);
// Whether the sweep has a line along `axis` for each value of `other`.
bool figure_is_crossed(const struct figure_focus *focus, uint32_t axis, uint32_t other);
// The anchor of a figure over two axes: of those with the most cells, the nearest to `center`.
uint32_t figure_plane_anchor(const struct figure_focus *focus, uint32_t axis, uint32_t other);
// Appends the values of an anchor that differ from the recommended ones, except on the two axes.
void figure_name_held(const struct figure_focus *focus, uint32_t anchor, uint32_t axis,
                      uint32_t other, struct results_text *text);
// Averages the points of a cell. `points` is scratch space for all points' indices.
void figure_average(const struct figure_focus *focus, const struct figure_cell *cell,
                    enum survey_metric metric, uint32_t *points, struct survey_estimate *estimate);
// Appends the labels of a point's marks, or its number if it has none.
void figure_name_marks(const struct figure_focus *focus, uint32_t point, struct results_text *text);
// Returns "with fixes" or "without fixes"; NULL if the sweep has none or the point's label says it.
const char *figure_fixes_phrase(const struct figure_focus *focus, uint32_t point);
// Appends both.
void figure_name_point(const struct figure_focus *focus, uint32_t point, struct results_text *text);
// Returns whether a point has a mark.
bool figure_is_marked(const struct figure_focus *focus, uint32_t point);
// Circles and labels the marked points of a scatter plot.
void figure_callouts(struct drawing *drawing, const struct figure_focus *focus,
                     const struct figure_scatter *plot);

// Lost work against I/O, with the Pareto front and the marked settings.
bool figure_pareto(struct drawing *drawing, const struct figure_focus *focus,
                   enum survey_metric io);
// A metric against the values of an axis, with one line per value of `series` (an axis, or
// SURVEY_NONE).
bool figure_axis(struct drawing *drawing, const struct figure_focus *focus, uint32_t axis,
                 uint32_t series, enum survey_metric metric);
// The paired difference in lost work between each point and `least`, with intervals.
bool figure_difference(struct drawing *drawing, const struct figure_focus *focus);
// A metric over two axes. A note explains the cells that are empty or stopped early.
bool figure_heat(struct drawing *drawing, const struct figure_focus *focus, uint32_t across,
                 uint32_t down, enum survey_metric metric);
// Mean lost work per run by cause, and mean outage per failover by phase, a bar per point.
bool figure_causes(struct drawing *drawing, const struct survey *survey);
bool figure_outage(struct drawing *drawing, const struct survey *survey);
// How the runs lie at the points whose means mislead (skewed, or with a heavy tail).
bool figure_spread(struct drawing *drawing, const struct survey *survey, enum survey_metric metric);
bool figure_is_spread(const struct survey_point *point);
// Lost work or delay against the moment of the crash.
bool figure_curve(struct drawing *drawing, const struct figure_focus *focus,
                  enum survey_metric metric);

// Gets the smallest and the largest mean among the values of an axis. Returns their difference.
double figure_axis_range(const struct figure_focus *focus, uint32_t axis, enum survey_metric metric,
                         double *low, double *high);
// The two axes that move the mean of a metric most (the second may be SURVEY_NONE). The axis of the
// fixes comes last.
void figure_axes(const struct figure_focus *focus, enum survey_metric metric, uint32_t *first,
                 uint32_t *second);
// The other axis with the largest effect on lost work, if it has few values; or SURVEY_NONE.
uint32_t figure_series(const struct figure_focus *focus, uint32_t axis);
// "job delay, where it was computed, else makespan".
enum survey_metric figure_time_metric(const struct survey *survey);

#endif
