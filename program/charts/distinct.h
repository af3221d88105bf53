// SPDX-License-Identifier: GPL-3.0-or-later
//
// Merges the equal rows of a figure that has a row for each point.
#ifndef RECOUP_CHARTS_DISTINCT_H
#define RECOUP_CHARTS_DISTINCT_H

#include "charts/drawing.h"
#include "charts/figures.h"

#define DISTINCT_VALUES_MAX 16u

struct distinct_row {
    uint32_t point;
    uint32_t n_equal;                   // further points for which it stands
    double rank;                        // equal for equal values, such as their sum
    double values[DISTINCT_VALUES_MAX]; // all that the row shows
};

// Keeps, by ascending rank, one of each set of rows that are equal within the three digits that
// are shown. It gets the permitted point that is nearest to the center. Returns their number.
uint32_t distinct_merge(const struct figure_focus *focus, struct distinct_row *rows, uint32_t n);
// Appends the values in which a row's point differs from the point `reference`, and for how many
// others it stands. The reference itself gets its whole label.
void distinct_name(const struct grid *grid, const struct distinct_row *row, uint32_t reference,
                   struct util_text *text);
// Appends a line with the values of `reference`, if such names can omit any.
void distinct_explain_names(const struct grid *grid, uint32_t reference, struct util_text *note);
// Draws or measures that name as drawing_rows does, and returns its height.
double distinct_label(struct drawing *drawing, const char *class, const struct grid *grid,
                      const struct distinct_row *row, uint32_t reference, double x, double top);

#endif
