// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of the trade-off chart share. figures.h has its entry points.
#ifndef RECOUP_CHARTS_PARETO_H
#define RECOUP_CHARTS_PARETO_H

#include "charts/broken_scale.h"
#include "charts/figures.h"
#include "charts/labels.h"

#define PARETO_REASONS_MAX                                                                         \
    (DRAWING_SERIES - 2) // other markers are for permitted points and the rest

enum pareto_kind { PARETO_EXCLUDED, PARETO_OTHER, PARETO_FRONT, PARETO_KINDS }; // in drawing order

struct pareto_line { // points that differ only in one setting
    uint32_t axis;
    uint32_t points[GRID_GROUPS_MAX]; // in the order of their values
    uint32_t n_points;
};

struct pareto_lines {
    struct pareto_line lines[FIGURE_LINES_MAX];
    uint32_t n, n_all;
    // The setting that has a line for each value; GRID_NONE if each line varies another one.
    uint32_t across;
    bool are_conditions; // instead, there is a line along one setting for each condition
    uint32_t first;      // the line that is drawn on top and labelled first
};

struct pareto {
    struct drawing *drawing;
    const struct figure_focus *focus;
    const struct grid *grid;
    struct pareto_lines lines;
    enum grid_metric loss; // lost work, or the delay if only that differs
    struct broken_scale y;
    bool has_kind[PARETO_KINDS];             // in any panel
    const char *reasons[PARETO_REASONS_MAX]; // for which points are excluded
    uint32_t n_reasons;
    bool has_more_reasons;
};

struct pareto_panel {
    enum grid_metric io;
    struct broken_scale x;
    struct label_box area;
};

// Chooses the lines. A sample has none (pareto_lines.c).
void pareto_lines_init(struct pareto_lines *lines, const struct figure_focus *focus);
// The line on which a point lies, or GRID_NONE.
uint32_t pareto_line_of(const struct pareto_lines *lines, uint32_t point);
// Whether each part of a line ends at a point that is ruled out.
bool pareto_line_is_ruled_out(const struct grid *grid, const struct pareto_line *line);
// Whether there are lines, and all vary the same setting.
bool pareto_lines_share_axis(const struct pareto_lines *lines);

// Whether a panel shows a point (pareto_panel.c).
bool pareto_shows(const struct pareto *chart, uint32_t point, enum grid_metric io);
// How it shows the point.
enum pareto_kind pareto_kind_of(const struct pareto *chart, uint32_t point, enum grid_metric io);
// Whether a mark is the first one of its point.
bool pareto_is_first_mark(const struct figure_focus *focus, uint32_t mark);
// Draws the lines, points and labels of a panel whose scales have their coordinates.
void pareto_draw_panel(const struct pareto *chart, const struct pareto_panel *panel);

// Notes the kinds of points in a panel, and why they are excluded (pareto_legend.c).
void pareto_collect_legend(struct pareto *chart, enum grid_metric io);
// The series whose marker stands for a reason.
uint32_t pareto_marker_of(const struct pareto *chart, const char *reason);
// Draws the legend at the top of `drawing`, and returns its height.
double pareto_draw_legend(const struct pareto *chart, struct drawing *drawing);
// Appends lines of text on the marked settings and on the lines.
void pareto_explain(const struct pareto *chart, struct util_text *note);

#endif
