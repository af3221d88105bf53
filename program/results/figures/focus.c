// SPDX-License-Identifier: GPL-3.0-or-later
//
// Which points the figures show, and at which values. A mean over the other axes is a value that
// no setting has, so the figures hold those axes fixed. Only a sample leaves no choice.
#include <stdlib.h>
#include <string.h>

#include "results/figures/figures.h"
#include "scenarios/loader/sweep/sweep.h"
#include "util/allocate.h"

static bool is_in_group(const struct survey *survey, const struct survey_point *point,
                        uint32_t axis, uint32_t group)
{
    return axis == SURVEY_NONE || (point->values[axis] != SURVEY_NONE &&
                                   survey->axes[axis].group_of[point->values[axis]] == group);
}

bool figure_is_drawn(const struct survey_point *point)
{
    return point->n_runs > 0;
}

bool figure_is_compared(const struct figure_focus *focus, uint32_t point)
{
    const struct survey_point *points = focus->survey->points;
    return figure_is_drawn(&points[point]) &&
           (!focus->has_alternatives || points[point].condition == points[focus->center].condition);
}

bool figure_is_plotted(const struct figure_focus *focus, uint32_t point)
{
    return focus->has_few_conditions ? figure_is_drawn(&focus->survey->points[point])
                                     : figure_is_compared(focus, point);
}

// The number of settings, except `axis` and `other`, in which two points differ.
static uint32_t count_differences(const struct survey *survey, uint32_t a, uint32_t b,
                                  uint32_t axis, uint32_t other)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < survey->n_axes; i++) {
        n += i != axis && i != other && !figure_is_condition(survey, i) &&
             survey->points[a].values[i] != survey->points[b].values[i];
    }
    return n;
}

// The number of points along `axis`, or in its plane with `other`, through a point.
static uint32_t count_through(const struct survey *survey, uint32_t through, uint32_t axis,
                              uint32_t other)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        n += figure_is_drawn(&survey->points[i]) &&
             figure_is_alike(survey, i, through, axis, other) &&
             count_differences(survey, i, through, axis, other) == 0;
    }
    return n;
}

uint32_t figure_anchor(const struct survey *survey, uint32_t center, uint32_t axis, uint32_t other)
{
    if (survey->tuning == 0) {
        return center;
    }
    uint32_t anchor = center;
    uint32_t most = count_through(survey, anchor, axis, other);
    uint32_t nearest = 0;
    bool is_complete = most >= (uint64_t)survey->axes[axis].n_values *
                                   (other != SURVEY_NONE ? survey->axes[other].n_values : 1);
    for (uint32_t i = 0; !is_complete && i < survey->n_points; i++) {
        bool is_candidate = figure_is_drawn(&survey->points[i]) &&
                            survey->points[i].condition == survey->points[center].condition;
        uint32_t n = is_candidate ? count_through(survey, i, axis, other) : 0;
        uint32_t distance = count_differences(survey, i, center, axis, other);
        if (n > most || (n == most && distance < nearest)) {
            anchor = i;
            most = n;
            nearest = distance;
        }
    }
    return anchor;
}

uint32_t figure_hold(const struct survey *survey, uint32_t center, uint32_t axis, uint32_t other)
{
    const bool is_sample = survey->tuning == 0 && count_through(survey, center, axis, other) < 2;
    return is_sample ? SURVEY_NONE : figure_anchor(survey, center, axis, other);
}

void figure_choose_lines(struct figure_focus *focus)
{
    const struct survey *survey = focus->survey;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        focus->anchors[a] = figure_hold(survey, focus->center, a, SURVEY_NONE);
        if (survey->tuning > 0 && count_through(survey, focus->anchors[a], a, SURVEY_NONE) < 2) {
            focus->is_shown[a] = false;
        }
    }
}

struct figure_cell figure_plane(const struct figure_focus *focus, uint32_t across, uint32_t down)
{
    return (struct figure_cell){.axis = across,
                                .other = down,
                                .anchor = figure_hold(focus->survey, focus->center, across, down),
                                .like = figure_must_pool(focus, across, down) ? SURVEY_NONE
                                                                              : focus->center};
}

void figure_explain_held(const struct figure_focus *focus, const struct figure_cell *cell,
                         const char *condition, struct results_text *text)
{
    const struct survey *survey = focus->survey;
    const bool is_held = cell->anchor != SURVEY_NONE;
    const struct survey_point *anchor = &survey->points[is_held ? cell->anchor : focus->center];
    const uint32_t center = focus->centers[anchor->condition];
    bool is_recommended = focus->verdicts[center] == FIGURE_RECOMMENDED;
    struct results_text names = {0};
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        char words[RESULTS_UNITS_SIZE];
        if (a == cell->axis || a == cell->other || figure_is_condition(survey, a) ||
            axis->n_values < 2 || anchor->values[a] == SURVEY_NONE) {
            continue;
        }
        results_text_format(&names, "%s%s%s%s", names.size > 0 ? ", " : "", survey_axis_title(axis),
                            is_held ? "=" : "",
                            is_held ? survey_value(axis, anchor->values[a], words) : "");
        is_recommended = is_recommended && anchor->values[a] == survey->points[center].values[a];
    }
    if (names.size > 0) {
        results_text_format(
            text, "%s %s%s%s%s.\n", is_held ? "Simulated with" : "Averaged over all values of",
            results_text_string(&names), is_held && is_recommended ? ", as recommended" : "",
            condition != NULL ? " for " : "", condition != NULL ? condition : "");
    }
    results_text_release(&names);
}

uint32_t figure_select(const struct survey *survey, const struct figure_cell *cell,
                       uint32_t *points)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (figure_is_drawn(point) && is_in_group(survey, point, cell->axis, cell->group) &&
            is_in_group(survey, point, cell->other, cell->other_group) &&
            (cell->like == SURVEY_NONE ||
             figure_is_alike(survey, i, cell->like, cell->axis, cell->other)) &&
            (cell->anchor == SURVEY_NONE ||
             count_differences(survey, i, cell->anchor, cell->axis, cell->other) == 0)) {
            points[n++] = i;
        }
    }
    return n;
}

void figure_average(const struct survey *survey, const struct figure_cell *cell,
                    enum survey_metric metric, uint32_t *points, struct results_spread *estimate)
{
    survey_average(survey, points, figure_select(survey, cell, points), metric, estimate);
}

bool figure_is_crossed(const struct figure_focus *focus, uint32_t axis, uint32_t other)
{
    const struct survey *survey = focus->survey;
    if (survey->tuning == 0) {
        return true;
    }
    uint32_t *points = util_malloc(((size_t)survey->n_points + 1) * sizeof(*points));
    bool is_crossed = true;
    for (uint32_t line = 0; is_crossed && line < survey->axes[other].n_groups; line++) {
        uint32_t n = 0;
        for (uint32_t group = 0; group < survey->axes[axis].n_groups; group++) {
            struct figure_cell cell = {axis,         group, other, line, focus->anchors[axis],
                                       focus->center};
            struct results_spread e;
            figure_average(survey, &cell, SURVEY_LOST_WORK, points, &e);
            n += e.n > 0;
        }
        is_crossed = n > 1;
    }
    free(points);
    return is_crossed;
}

// Returns "with fixes" or "without fixes"; NULL if the sweep has none or the point's label says it.
static const char *figure_fixes_phrase(const struct figure_focus *focus, uint32_t point)
{
    const struct survey *survey = focus->survey;
    if (focus->current == SURVEY_NONE || focus->fixed == SURVEY_NONE) {
        return NULL;
    }
    for (uint32_t m = 0; m < focus->n_marks; m++) {
        if (focus->marks[m].point == point && focus->marks[m].names_fixes) {
            return NULL;
        }
    }
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        uint32_t applied = survey->points[focus->fixed].values[a];
        if (strcmp(survey->axes[a].path, SCENARIO_SWEEP_FIXES_AXIS) == 0 &&
            survey->points[focus->current].values[a] != applied) {
            return survey->points[point].values[a] == applied ? "with fixes" : "without fixes";
        }
    }
    return NULL;
}

void figure_name_marks(const struct figure_focus *focus, uint32_t point, struct results_text *text)
{
    size_t start = text->size;
    for (uint32_t m = 0; m < focus->n_marks; m++) {
        if (focus->marks[m].point == point) {
            results_text_format(text, "%s%s", text->size > start ? " = " : "",
                                focus->marks[m].label);
        }
    }
    if (text->size == start) {
        results_text_add(text, focus->survey->points[point].short_name);
    }
}

void figure_name_point(const struct figure_focus *focus, uint32_t point, struct results_text *text)
{
    const char *fixes = figure_fixes_phrase(focus, point);
    figure_name_marks(focus, point, text);
    if (fixes != NULL) {
        results_text_format(text, ", %s", fixes);
    }
}

bool figure_is_marked(const struct figure_focus *focus, uint32_t point)
{
    for (uint32_t m = 0; m < focus->n_marks; m++) {
        if (focus->marks[m].point == point) {
            return true;
        }
    }
    return false;
}

const char *figure_metric_title(const struct survey *survey, enum survey_metric metric)
{
    static const char *const usual[SURVEY_METRICS] = {
        [SURVEY_BYTES] = "bytes written without a failure",
        [SURVEY_REQUESTS] = "storage requests without a failure",
        [SURVEY_COST] = "price of the requests without a failure"};
    return survey->has_usual_io && usual[metric] != NULL ? usual[metric]
                                                         : survey_metric_fact(metric)->axis;
}
