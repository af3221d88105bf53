// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of the settings chart share. settings.h has its entry point.
#ifndef RECOUP_CHARTS_SETTINGS_PARTS_H
#define RECOUP_CHARTS_SETTINGS_PARTS_H

#include "charts/labels.h"
#include "charts/settings.h"

#define SETTINGS_TEXT_ROW 14.0 // the distance between two rows of text

enum settings_cost {
    SETTINGS_FAILED, // or hung
    SETTINGS_WRONG_OUTPUT,
    SETTINGS_LOST_WORK,
    SETTINGS_DELAY,
    SETTINGS_DURATION, // in place of the delay, if the sweep compares whole durations
    SETTINGS_BYTES,
    SETTINGS_REQUESTS,
    SETTINGS_COSTS
};

struct settings_row {
    enum settings_cost cost;
    const char *title;
    struct util_unit unit; // its name may be empty
    double high;           // the end of the scale; an extreme value lies beyond it
    bool is_shown;
};

struct settings_panel {
    const struct settings_column *column;
    const struct settings_row *row;
    struct label_box area;
};

// --- the numbers (settings_rows.c) ---------------------------------------------------------------

// Chooses the unit and the scale that n columns share in a row.
struct settings_row settings_row_of(const struct settings_chart *chart,
                                    const struct settings_column *columns, uint32_t n,
                                    enum settings_cost cost);
// Whether a cost counts runs.
bool settings_counts_runs(enum settings_cost cost);
// The metric of any other cost.
enum grid_metric settings_metric(enum settings_cost cost);
// The mean cost of a cell, or its share of bad runs. NAN if it is not known.
double settings_value(const struct settings_cell *cell, enum settings_cost cost);
// That value as the tables print it, without the unit.
struct util_estimate settings_format(const struct settings_row *row,
                                     const struct settings_cell *cell);
// Whether a line changes by at most FIGURE_FLAT_SHARE.
bool settings_is_flat(const struct settings_line *line, enum settings_cost cost);

// --- one panel (settings_panel.c) ----------------------------------------------------------------

// The coordinate of a place among the values of a column that spans `area`.
double settings_place_x(const struct settings_column *column, struct label_box area,
                        uint32_t place);
// The coordinate of a value in a row that spans `area`.
double settings_place_y(const struct settings_row *row, struct label_box area, double value);
// Whether a value is ruled out on every line that has it.
bool settings_is_ruled_out(const struct settings_column *column, uint32_t place);
// Draws a panel. Returns whether it has a confidence interval.
bool settings_draw_panel(struct drawing *drawing, const struct settings_panel *panel);

// --- the words around a column (settings_words.c) ------------------------------------------------

// Draws the chart's title and subtitle at the top. Returns their end.
double settings_draw_title(struct drawing *drawing, const struct settings_chart *chart);
// Draws lines of sentences across the chart, from `y`. Returns their end.
double settings_draw_sentences(struct drawing *drawing, const char *class, double y,
                               const char *lines);
// Draws the name of a column, and its failure types, from the top of `area`. Returns their end.
double settings_draw_heading(struct drawing *drawing, const struct settings_column *column,
                             struct label_box area);
// The same for its values, their marks, and the reasons against some.
double settings_draw_footing(struct drawing *drawing, const struct settings_column *column,
                             struct label_box area);

#endif
