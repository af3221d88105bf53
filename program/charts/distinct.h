// SPDX-License-Identifier: GPL-3.0-or-later
//
// Merges the equal rows of a figure that has a row for each point.
#ifndef RECOUP_CHARTS_DISTINCT_H
#define RECOUP_CHARTS_DISTINCT_H

#include "database/grid/grid.h"

#define DISTINCT_VALUES_MAX 16u

struct distinct_row {
    uint32_t point;
    uint32_t n_equal;                   // further points for which it stands
    double rank;                        // equal for equal values, such as their sum
    double values[DISTINCT_VALUES_MAX]; // all that the row shows
};

// Keeps, by ascending rank, one of each set of rows that are equal within the three digits that
// are shown. Returns their number.
uint32_t distinct_merge(struct distinct_row *rows, uint32_t n);
// Appends the number and the label of a row's point, and for how many others it stands.
void distinct_name(const struct grid *grid, const struct distinct_row *row, struct util_text *text);

#endif
