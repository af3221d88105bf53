// SPDX-License-Identifier: GPL-3.0-or-later
//
// Applies a `where` expression to stored points.
#include <stdlib.h>
#include <string.h>

#include "results/survey/parts.h"
#include "util/allocate.h"

// Describes an axis as the sweep loader does.
static void restore_axis(struct survey *survey, uint32_t a, struct scenario_axis *restored)
{
    const struct survey_axis *axis = &survey->axes[a];
    struct scenario_axis_value *values =
        SURVEY_NEW(survey, struct scenario_axis_value, (uint64_t)axis->n_values + 1);
    *restored = (struct scenario_axis){.name = axis->name,
                                       .path = axis->path,
                                       .kind = axis->kind,
                                       .unit = axis->unit,
                                       .values = values,
                                       .n_values = axis->n_values};
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->values[a] != SURVEY_NONE) {
            values[point->values[a]] =
                (struct scenario_axis_value){.text = point->settings[a].text,
                                             .label = axis->texts[point->values[a]],
                                             .number = point->settings[a].number};
        }
    }
}

static bool holds(const struct scenario_where *where, const struct survey *survey,
                  const struct survey_point *point)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (point->values[a] == SURVEY_NONE) {
            return false;
        }
    }
    return scenario_where_holds(where, &(struct scenario_point){.values = point->values});
}

enum survey_status survey_where(struct survey *survey, const char *text,
                                struct scenario_where *where)
{
    struct scenario_axis *axes =
        SURVEY_NEW(survey, struct scenario_axis, (uint64_t)survey->n_axes + 1);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        restore_axis(survey, a, &axes[a]);
    }
    int status = scenario_where_parse_axes(where, axes, survey->n_axes, "--where", text);
    if (scenario_or_exit(status) != SCENARIO_OK) {
        return SURVEY_USAGE;
    }
    bool *is_selected = util_calloc((size_t)survey->n_points + 1, sizeof(*is_selected));
    bool has_runs = false;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        is_selected[i] = holds(where, survey, &survey->points[i]);
        has_runs = has_runs || (is_selected[i] && survey->points[i].n_runs > 0);
    }
    if (has_runs) {
        survey_select(survey, is_selected);
    } else {
        results_text_format(&survey->database.message,
                            "--where matches no point of '%s' that has runs; the view v_setting "
                            "lists the points",
                            survey->name);
    }
    free(is_selected);
    return has_runs ? survey_report_error(survey) : SURVEY_USAGE;
}
