// SPDX-License-Identifier: GPL-3.0-or-later
//
// The legend of the trade-off chart, and the notes below it.
#include <string.h>

#include "charts/pareto.h"

static uint32_t find_reason(const struct pareto *chart, const char *reason)
{
    uint32_t i = 0;
    while (i < chart->n_reasons && strcmp(chart->reasons[i], reason) != 0) {
        i++;
    }
    return i;
}

uint32_t pareto_marker_of(const struct pareto *chart, const char *reason)
{
    return 1 + find_reason(chart, reason);
}

void pareto_collect_legend(struct pareto *chart, enum grid_metric io)
{
    for (uint32_t i = 0; i < chart->grid->n_points; i++) {
        const char *reason = chart->grid->points[i].exclusion;
        if (!pareto_shows(chart, i, io)) {
            continue;
        }
        chart->has_kind[pareto_kind_of(chart, i, io)] = true;
        if (reason == NULL || find_reason(chart, reason) < chart->n_reasons) {
            continue;
        }
        if (chart->n_reasons < PARETO_REASONS_MAX) {
            chart->reasons[chart->n_reasons++] = reason;
        } else {
            chart->has_more_reasons = true;
        }
    }
}

static void name_value(const struct grid *grid, uint32_t point, uint32_t axis,
                       struct util_text *text)
{
    char value[UTIL_UNITS_SIZE];
    util_text_format(text, "%s=%s", grid->axes[axis].name,
                     grid_value(&grid->axes[axis], grid->points[point].values[axis], value));
}

double pareto_draw_legend(const struct pareto *chart, struct drawing *drawing)
{
    const struct pareto_lines *lines = &chart->lines;
    const bool has_alternatives = chart->focus->has_alternatives;
    struct drawing_legend legend;
    struct util_text word = {0};
    drawing_legend_begin(&legend, 0, 12);
    for (uint32_t i = 0; i < lines->n; i++) {
        char class[DRAWING_CLASS_SIZE];
        util_text_clear(&word);
        if (lines->are_conditions) {
            const uint32_t condition = chart->grid->points[lines->lines[i].points[0]].condition;
            util_text_add(&word, chart->grid->conditions[condition].label);
        } else if (lines->across != GRID_NONE) {
            name_value(chart->grid, lines->lines[i].points[0], lines->across, &word);
        } else {
            util_text_add(&word, chart->grid->axes[lines->lines[i].axis].name);
        }
        drawing_legend_add(drawing, &legend, i,
                           pareto_line_is_ruled_out(chart->grid, &lines->lines[i])
                               ? "flat line dashed"
                               : drawing_class(class, i, "line"),
                           util_text_string(&word));
    }
    if (lines->n > 1) {
        legend.x = drawing->width; // the markers begin a new row
    }
    if (chart->has_kind[PARETO_FRONT]) {
        drawing_legend_add(drawing, &legend, 0, "optimal", "Pareto front");
    }
    if (chart->has_kind[PARETO_OTHER]) {
        drawing_legend_add(drawing, &legend, 0, "dim",
                           !has_alternatives               ? "conditions"
                           : chart->has_kind[PARETO_FRONT] ? "other settings"
                                                           : "settings");
    }
    for (uint32_t i = 0; i < chart->n_reasons + (chart->has_more_reasons ? 1 : 0); i++) {
        util_text_clear(&word);
        util_text_format(&word, "%s%s", has_alternatives ? "ruled out: " : "",
                         i < chart->n_reasons ? chart->reasons[i] : "other reasons");
        drawing_legend_add(drawing, &legend, 1 + i, "hollow excluded", util_text_string(&word));
    }
    util_text_release(&word);
    return legend.y + 6;
}

// Appends `lead` and a point's settings that have an effect, except those on two axes. It appends
// nothing if there are none.
static void name_settings(const struct figure_focus *focus, uint32_t point, uint32_t axis,
                          uint32_t other, const char *lead, struct util_text *text)
{
    const struct grid *grid = focus->grid;
    const size_t start = text->size;
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        if (a != axis && a != other && focus->is_shown[a] && !figure_is_condition(grid, a) &&
            grid->points[point].values[a] != GRID_NONE) {
            util_text_add(text, text->size > start ? ", " : lead);
            name_value(grid, point, a, text);
        }
    }
}

static void explain_marks(const struct figure_focus *focus, struct util_text *note)
{
    for (uint32_t m = 0; m < focus->n_marks; m++) {
        const uint32_t point = focus->marks[m].point;
        if (!pareto_is_first_mark(focus, m)) {
            continue;
        }
        figure_name_point(focus, point, note);
        const size_t size = note->size;
        name_settings(focus, point, GRID_NONE, GRID_NONE, ": ", note);
        if (note->size == size) {
            util_text_format(note, ": %s", focus->grid->points[point].label);
        }
        util_text_add(note, ".\n");
    }
}

void pareto_explain(const struct pareto *chart, struct util_text *note)
{
    const struct pareto_lines *lines = &chart->lines;
    if (chart->focus->moment != NULL && chart->focus->has_alternatives) {
        util_text_format(note, "Every run has its failure %s. Other times may differ.\n",
                         chart->focus->moment);
    }
    if (chart->loss == GRID_DELAY) {
        util_text_add(note, "The settings lose about the same work, so this shows the delay.\n");
    } else if (chart->focus->n_marks > 0 && chart->y.high <= chart->y.low &&
               !broken_scale_has_break(&chart->y)) {
        util_text_add(note, "All settings lose the same work, so their markers may coincide.\n");
    }
    if (pareto_lines_share_axis(lines)) {
        const struct pareto_line *line = &lines->lines[0];
        util_text_format(note, "%s joins the values of %s", lines->n > 1 ? "Each line" : "The line",
                         chart->grid->axes[line->axis].name);
        if (!lines->are_conditions) {
            name_settings(chart->focus, line->points[0], line->axis, lines->across, ", with ",
                          note);
        }
        util_text_add(note, ".\n");
    } else if (lines->n > 0) {
        util_text_add(note, "Each line joins the values of one setting.\n");
    }
    if (lines->n < lines->n_all) {
        util_text_format(note, "%u of %u lines are drawn.\n", lines->n, lines->n_all);
    }
    if (chart->has_kind[PARETO_EXCLUDED] && chart->focus->has_alternatives) {
        util_text_add(note, "Ruled-out markers that would touch a permitted one are omitted.\n");
    }
    if (chart->focus->has_few_conditions && chart->focus->n_marks > 0) {
        const uint32_t condition = chart->grid->points[chart->focus->center].condition;
        util_text_format(note, "Each condition has its own front. The rings are those of %s.\n",
                         chart->grid->conditions[condition].label);
    }
    explain_marks(chart->focus, note);
}
