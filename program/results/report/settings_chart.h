// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the settings chart of results/figures/settings.h shows of a study.
#ifndef RECOUP_RESULTS_REPORT_SETTINGS_CHART_H
#define RECOUP_RESULTS_REPORT_SETTINGS_CHART_H

#include "results/figures/settings.h"
#include "results/recommend/choice/study.h"

// Chooses the points, which stay the survey's, and writes the texts. A sweep in which no two
// points differ in just one setting gets no columns. Returns a SQLite code. To be released in all
// cases.
int settings_chart_init(struct settings_chart *chart, const struct study *study);
// Frees a chart. Accepts a zeroed one.
void settings_chart_release(struct settings_chart *chart);

#endif
