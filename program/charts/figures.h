// SPDX-License-Identifier: GPL-3.0-or-later
//
// The figures of a report, each a drawing of its own. A figure that has nothing to show appends
// nothing and returns false.
#ifndef RECOUP_CHARTS_FIGURES_H
#define RECOUP_CHARTS_FIGURES_H

#include "charts/drawing.h"
#include "database/grid/grid.h"

#define FIGURE_BARS_MAX 40u   // points of a figure of bars; more are cut, and the figure says so
#define FIGURE_VALUES_MAX 12u // of an axis that is drawn by its values; more: by its numbers

#define FIGURE_MARKS_MAX 4u
#define FIGURE_LINES_MAX 6u      // more are hard to tell apart
#define FIGURE_FLAT_SHARE 0.05   // of its maximum, by which a cost may change and count as flat
#define FIGURE_IO_CHANGE_MIN 0.1 // share of its maximum by which I/O must change to be an effect
#define FIGURE_CONDITIONS_MAX 4u // that the trade-off chart shows together
#define FIGURE_PARETO_CAPTION "Lower left is better."

// As in the tables.
enum figure_verdict { FIGURE_PERMITTED, FIGURE_RECOMMENDED, FIGURE_RULED_OUT };

// What the figures emphasize. Points are indices in the whole grid, and all but `centers` and
// `verdicts` belong to one condition.
struct figure_focus {
    const struct grid *grid;
    const uint32_t *centers;             // by condition: its `center`; GRID_NONE if it has no runs
    const enum figure_verdict *verdicts; // by point
    bool has_few_conditions;             // the trade-off chart shows them all
    bool has_alternatives;   // the condition has settings to choose from, or is the only one
    uint32_t current, fixed; // as in the condition's grid
    struct {
        const char *label; // "Current"
        uint32_t point;
        bool names_fixes; // the label says that the point has the fixes
    } marks[FIGURE_MARKS_MAX];
    uint32_t n_marks;
    uint32_t least;                 // the setting with the least lost work
    uint32_t center;                // the setting around which the tables are built
    bool recommends;                // that setting
    const char *moment;             // as in struct grid_setup; NULL if failure times vary
    uint32_t contrast;              // the setting to compare it with; may be the same
    bool is_shown[GRID_AXES_MAX];   // by axis: it is varied and may have an effect
    // By axis: the `anchor` of its curve, as in struct figure_cell.
    uint32_t anchors[GRID_AXES_MAX];
};

struct figure_cell { // a group of values on each of two axes; `other` may be GRID_NONE
    uint32_t axis, group, other, other_group;
    uint32_t anchor; // the point whose values the remaining settings have; GRID_NONE: all
    uint32_t like;   // the same for the remaining conditions
};

struct figure_lines { // of a chart along one axis
    const struct figure_focus *focus;
    const struct grid *grid;
    uint32_t axis;
    struct figure_cell cells[FIGURE_LINES_MAX]; // by line, without their `group`
    uint32_t n, n_all;
    bool are_conditions; // otherwise there is one line
    bool is_pooled;      // the conditions come from a sample, and the lines average over them
};

// Whether charts show a point. One that stopped early has too few failure times to be comparable.
bool figure_is_drawn(const struct grid_point *point);
// Whether a point is drawn, and may be compared with the focused ones: it has their condition.
// Without alternatives, the figures show all conditions and prefer none.
bool figure_is_compared(const struct figure_focus *focus, uint32_t point);
// Whether the trade-off chart shows a point: it is compared, or belongs to one of a few conditions.
bool figure_is_plotted(const struct figure_focus *focus, uint32_t point);
// Anchors each axis and, in a tuning sweep, hides those without a line of points. `center` and
// `is_shown` must be set.
void figure_choose_lines(struct figure_focus *focus);
// Whether the sweep has a line along `axis` for each value of `other`.
bool figure_is_crossed(const struct figure_focus *focus, uint32_t axis, uint32_t other);
// The anchor of a figure over one or two axes. In a tuning sweep, it is the point nearest to
// `center` among those of its condition that give the most cells. Otherwise it is `center`.
uint32_t figure_anchor(const struct grid *grid, uint32_t center, uint32_t axis, uint32_t other);
// The same, or GRID_NONE for a sample, in which no other point has the remaining settings.
uint32_t figure_hold(const struct grid *grid, uint32_t center, uint32_t axis, uint32_t other);
// Appends a line of text on the settings that a cell holds fixed or averages over, if it has any.
// `condition` names the one to which that applies, and may be NULL.
void figure_explain_held(const struct figure_focus *focus, const struct figure_cell *cell,
                         const char *condition, struct util_text *text);
// Lists the points of a cell, and returns their number. `points` has room for all.
uint32_t figure_select(const struct grid *grid, const struct figure_cell *cell, uint32_t *points);
// Averages the points of a cell. `points` is scratch space for all points' indices.
void figure_average(const struct grid *grid, const struct figure_cell *cell,
                    enum grid_metric metric, uint32_t *points, struct run_spread *estimate);
// Appends the labels of a point's marks, or its number if it has none.
void figure_name_marks(const struct figure_focus *focus, uint32_t point, struct util_text *text);
// Appends both.
void figure_name_point(const struct figure_focus *focus, uint32_t point, struct util_text *text);
// Returns whether a point has a mark.
bool figure_is_marked(const struct figure_focus *focus, uint32_t point);
// The title of an axis that shows a metric. It says if I/O is that without a failure.
const char *figure_metric_title(const struct grid *grid, enum grid_metric metric);

// Whether an axis, which may be GRID_NONE, divides the grid into conditions.
bool figure_is_condition(const struct grid *grid, uint32_t axis);
// Whether two points have the same conditions, except on two axes that may be GRID_NONE.
bool figure_is_alike(const struct grid *grid, uint32_t a, uint32_t b, uint32_t axis,
                     uint32_t other);
// Whether the conditions on all other axes come from a sample, so that a figure over these two axes
// can only average over them.
bool figure_must_pool(const struct figure_focus *focus, uint32_t axis, uint32_t other);
// Appends a point's conditions on all other axes: "size=240, store=s3", or "240, s3" without names.
// For GRID_NONE, it appends only the names.
void figure_name_conditions(const struct grid *grid, uint32_t axis, uint32_t other, uint32_t point,
                            bool with_names, struct util_text *text);
// Chooses the lines along an axis: one for each condition.
void figure_lines_init(struct figure_lines *lines, const struct figure_focus *focus, uint32_t axis);
// Appends the label of a line. It is empty if the chart needs no legend.
void figure_name_line(const struct figure_lines *lines, uint32_t line, struct util_text *text);
// Appends lines of text on the other settings, and on conditions that are omitted or averaged.
void figure_explain_lines(const struct figure_lines *lines, struct util_text *text);
// The largest change of a metric along any line, as a share of that line's maximum.
double figure_lines_change(const struct figure_lines *lines, enum grid_metric metric);

// Makes a linear scale with about this many ticks, which are round even if all values are 0.
void figure_scale_linear(struct util_scale *scale, enum model_quantity quantity, double low,
                         double high, uint32_t n_ticks);
// Makes a logarithmic scale for positive values. Returns false if they are too close for one.
bool figure_scale_logarithmic(struct util_scale *scale, enum model_quantity quantity, double low,
                              double high, uint32_t n_ticks);

// Lost work against I/O, with the Pareto front and the marked settings.
bool figure_pareto(struct drawing *drawing, const struct figure_focus *focus, enum grid_metric io);
// The same against bytes and against requests, in two panels.
bool figure_ranking(struct drawing *drawing, const struct figure_focus *focus);
// A metric against the values of an axis.
bool figure_axis(struct drawing *drawing, const struct figure_lines *lines,
                 enum grid_metric metric);
// The paired difference in lost work between each point and `least`, with intervals.
bool figure_difference(struct drawing *drawing, const struct figure_focus *focus);
// The cell of a figure over two axes, without its groups.
struct figure_cell figure_plane(const struct figure_focus *focus, uint32_t across, uint32_t down);
// A metric over two axes. Notes name the values of the others, and explain the marks of the cells.
bool figure_heat(struct drawing *drawing, const struct figure_focus *focus, uint32_t across,
                 uint32_t down, enum grid_metric metric);
// Mean lost work per run by cause, and mean outage per failover by phase, a bar per point.
bool figure_causes(struct drawing *drawing, const struct figure_focus *focus);
bool figure_outage(struct drawing *drawing, const struct figure_focus *focus);
// Lost work or delay against the moment of the crash.
bool figure_curve(struct drawing *drawing, const struct figure_focus *focus,
                  enum grid_metric metric);

// Gets the smallest and the largest mean along a line. `low` exceeds `high` if it has none.
void figure_line_range(const struct grid *grid, const struct figure_cell *line,
                       enum grid_metric metric, double *low, double *high);
// How far an axis moves the mean of a metric over all conditions, for ranking the axes.
double figure_axis_range(const struct figure_focus *focus, uint32_t axis, enum grid_metric metric);
// The two axes that move the mean of a metric most (the second may be GRID_NONE). Settings come
// before conditions, and the axis of the fixes is the last.
void figure_axes(const struct figure_focus *focus, enum grid_metric metric, uint32_t *first,
                 uint32_t *second);

#endif
