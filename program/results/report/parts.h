// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the forms of the report share. Internal to results/.
#ifndef RECOUP_RESULTS_REPORT_PARTS_H
#define RECOUP_RESULTS_REPORT_PARTS_H

#include "results/report/overview.h"

enum overview_markup { OVERVIEW_HTML, OVERVIEW_MARKDOWN };

// Gets the points and marks of a point's condition, without its axes. One without runs has no
// marks.
void overview_focus(const struct overview *overview, uint32_t point, struct figure_focus *focus);
// The note that names the condition of a figure which shows only one; or NULL.
const char *overview_figure_note(const struct overview *overview, enum overview_figure figure);
// "front", "near" or "": a point's place among the settings of its condition.
const char *overview_front_tag(const struct overview *overview, uint32_t point);

// Appends each of the lines, escaped, between `before` and `after`. Empties `lines`.
void overview_lines(enum overview_markup markup, const char *before, const char *after,
                    struct results_text *lines, struct results_text *text);
// Appends a block of code.
void overview_code(enum overview_markup markup, const char *code, size_t size,
                   struct results_text *text);
// Appends the failures, the result and the alerts.
void overview_headline(const struct overview *overview, enum overview_markup markup,
                       struct results_text *text);
// Appends a table with its caption and notes.
void overview_table(const struct sweep_table *table, enum overview_markup markup,
                    struct results_text *text);
// Appends the options to paste, if there are any.
void overview_changes(const struct overview *overview, enum overview_markup markup,
                      struct results_text *text);

// Appends one line for each reason to distrust the result, such as missing runs.
void overview_alerts(const struct overview *overview, struct results_text *text);
// Appends one line for each known issue and statistical warning.
void overview_diagnostics(const struct overview *overview, struct results_text *text);
// The command that repeats the first run of a point.
void overview_command(const struct survey *survey, const struct survey_point *point,
                      const char *program, struct results_text *text);
// The query that gives the numbers of a figure in the plain sqlite3 shell. It is empty if
// the sweep lacks the axes for that figure.
void overview_query(const struct overview *overview, enum overview_figure figure,
                    struct results_text *text);
// The same for the table of points.
void overview_query_points(const struct survey *survey, struct results_text *text);

// Data for the interactive plots, as JSON that is safe within a script element.
void overview_plot_pareto(const struct figure_focus *focus, enum survey_metric io,
                          struct results_text *text);
void overview_plot_curve(const struct figure_focus *focus, enum survey_metric metric,
                         struct results_text *text);

// Appends the table of all settings.
void overview_html_table(const struct overview *overview, struct results_text *text);

#endif
