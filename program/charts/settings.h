// SPDX-License-Identifier: GPL-3.0-or-later
//
// The main chart of a sweep: a column for each setting, and a row for each cost. Every marker is a
// simulated point. commands/report/settings_chart.c chooses them.
#ifndef RECOUP_CHARTS_SETTINGS_H
#define RECOUP_CHARTS_SETTINGS_H

#include "charts/figures.h"
#include "util/estimate.h"

#define SETTINGS_LINES_MAX 4u
#define SETTINGS_VALUES_MAX 16u // of a column
#define SETTINGS_MARKS_MAX (2 * SETTINGS_LINES_MAX)
#define SETTINGS_BARS_MAX 3u

struct settings_cell {
    const struct grid_point *point;   // NULL if it was not simulated; it may lack its runs
    const char *objection;            // why it is ruled out, as a clause; or NULL
    double running_ns;                // the lost work that was still running; 0 if not drawn
};

struct settings_line { // a condition, or a failure type
    const char *name;  // NULL if it needs none
    uint32_t series;
    uint32_t current, recommended; // places among the column's values; or GRID_NONE
    struct settings_cell cells[SETTINGS_VALUES_MAX];
};

struct settings_mark { // words below a value, such as "recommended"
    uint32_t place;
    const char *text;
};

struct settings_column {
    const struct grid_axis *axis;
    bool has_legend;                      // its lines are failure types that only it has
    bool is_sensitivity;                  // none is the sweep's own, so it has other scales
    uint32_t values[SETTINGS_VALUES_MAX]; // ascending indices in the axis
    uint32_t n_values;
    struct settings_line lines[SETTINGS_LINES_MAX];
    uint32_t n_lines;
    struct settings_mark marks[SETTINGS_MARKS_MAX];
    uint32_t n_marks;
};

struct settings_bar { // the lost work before or after the fixes, which no column varies
    const char *name;
    const struct grid_point *point;
};

struct settings_chart {
    const char *title, *subtitle; // the latter has lines, and may be NULL
    struct settings_bar bars[SETTINGS_BARS_MAX];
    uint32_t n_bars;
    const char *idle; // a line for each setting that has no column for lack of an effect; or NULL
    struct settings_column *columns; // those of sensitivity sweeps come last
    uint32_t n_columns;
    struct util_unit work_unit, delay_unit, duration_unit; // those of the tables
    bool has_durations;                                    // in place of the delays
    struct util_text caption;               // lines
    struct sim_arena arena;                 // owns all other texts
};

// Whether any cost changes by more than FIGURE_FLAT_SHARE along any line of a column.
bool settings_has_effect(const struct settings_column *column);
// Appends sentences on the values of a column that are ruled out, each after `separator`.
void settings_list_objections(const struct settings_column *column, const char *separator,
                              struct util_text *text);
// Draws the chart. Columns that do not fit the width continue below. Returns false without columns.
bool figure_settings(struct drawing *drawing, const struct settings_chart *chart);

#endif
