// SPDX-License-Identifier: GPL-3.0-or-later
//
// The chart of a comparison of files: a panel for each measure, with a group of bars for each
// failure type and a bar for each file.
#ifndef RECOUP_CHARTS_COMPARISON_H
#define RECOUP_CHARTS_COMPARISON_H

#include "charts/drawing.h"

#define COMPARISON_PANELS_MAX 4u
#define COMPARISON_GROUPS_MAX 12u

struct comparison_bar {
    double size;
    struct util_text text; // beside it
};

struct comparison_panel {
    struct util_text title;
    struct comparison_bar bars[COMPARISON_GROUPS_MAX][DRAWING_SERIES];
};

struct comparison_chart { // starts zeroed
    struct util_text title, caption;
    struct util_text files[DRAWING_SERIES], groups[COMPARISON_GROUPS_MAX];
    struct comparison_panel panels[COMPARISON_PANELS_MAX];
    uint32_t n_files, n_groups, n_panels;
};

// Draws the chart, which must have a panel. On a narrow page, the panels are below each other.
void figure_comparison(struct drawing *drawing, struct comparison_chart *chart);
// Frees the texts of a chart.
void comparison_chart_release(struct comparison_chart *chart);

#endif
