// SPDX-License-Identifier: GPL-3.0-or-later
//
// Places labels beside the points of a scatter plot, clear of the points and of each other.
#ifndef RECOUP_CHARTS_LABELS_H
#define RECOUP_CHARTS_LABELS_H

#include "charts/drawing.h"

#define LABELS_MAX 64u        // further ones are omitted
#define LABELS_LINES_MAX 160u // further ones are ignored
#define LABELS_CALLOUT_COLUMNS_MAX 30u

struct label_box {
    double x, y, width, height;
};

struct labels { // the caller sets the members up to `n_points`, and zeroes the others
    struct drawing *drawing;
    struct label_box area;
    const double *x, *y; // coordinates by point; NAN if the point is not drawn
    uint32_t n_points;
    struct label_box boxes[LABELS_MAX];
    uint32_t points[LABELS_MAX]; // to which the boxes belong
    uint32_t n;
    struct label_box lines[LABELS_LINES_MAX]; // their bounding boxes
    uint32_t n_lines;
};

// Whether two boxes share any area.
bool labels_overlap(struct label_box a, struct label_box b);
// Notes a line between two points, which later labels avoid if they can.
void labels_avoid_line(struct labels *labels, uint32_t from, uint32_t to);
// Draws a bold label at the nearest free place, with a line to its point.
void labels_add_callout(struct labels *labels, uint32_t point, const char *text);
// Draws a label right beside its point, unless there is no room or that place has a label already.
void labels_add_value(struct labels *labels, uint32_t point, const char *class, const char *text);

#endif
