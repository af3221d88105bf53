// SPDX-License-Identifier: GPL-3.0-or-later
//
// The values of a recovery setting that are equally good, in words.
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/keys.h"
#include "results/recommend/selection.h"
#include "util/allocate.h"
#include "util/shown.h"

bool tradeoff_is_log_setting(const struct survey_axis *axis)
{
    return axis->key != NULL &&
           (strcmp(axis->key, KEY_MIN_PAUSE) == 0 || strcmp(axis->key, KEY_FLUSH_INTERVAL) == 0 ||
            strcmp(axis->key, KEY_BUFFER_SIZE) == 0);
}

enum grade { UNTRIED, POOR, GOOD };

// Grades each value of an axis by the points of its table.
static int grade_values(const struct tradeoff *t, uint32_t axis, enum grade *grades)
{
    const struct survey *survey = t->survey;
    uint32_t *row = util_calloc((size_t)survey->n_points + 1, sizeof(*row));
    struct tradeoff_path path;
    struct selection_choice choice;
    struct selection s;
    int code = survey->is_stepwise ? tradeoff_follow_path(survey, &path) : SQLITE_OK;
    uint32_t center = survey->is_stepwise ? path.centers[axis] : t->balanced;
    uint32_t n = code == SQLITE_OK ? selection_list_row(survey, center, axis, row) : 0;
    uint32_t kept = SURVEY_NONE;
    selection_init(&s, survey);
    for (uint32_t i = 0; code == SQLITE_OK && i < n; i++) {
        const struct survey_point *point = &survey->points[row[i]];
        kept = s.fixed != NULL && point->values[axis] == s.fixed->values[axis] ? row[i] : kept;
        code = survey_flag_point(survey, point);
    }
    code = code == SQLITE_OK ? selection_choose(&s, row, n, kept, &choice) : code;
    for (uint32_t i = 0; code == SQLITE_OK && i < n; i++) {
        uint32_t value = survey->points[row[i]].values[axis];
        if (value != SURVEY_NONE) {
            grades[value] = selection_is_good(&s, &choice, row[i]) ? GOOD : POOR;
        }
    }
    selection_release(&s);
    free(row);
    return code;
}

uint32_t tradeoff_describe_range(const struct tradeoff *tradeoff, uint32_t axis,
                                 struct results_text *text)
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_axis *values = &survey->axes[axis];
    uint32_t n_good = 0;
    // An older sweep was judged by another rule, and an objective has its own.
    if (!tradeoff_is_log_setting(values) || !values->numeric || survey->selection == 1 ||
        !tradeoff_is_conclusive(tradeoff) || tradeoff->verdict == TRADEOFF_CHOSEN ||
        values->n_values > SURVEY_GROUPS_MAX || survey->is_sensitivity) {
        return 0;
    }
    enum grade *grades = util_calloc((size_t)values->n_values + 1, sizeof(*grades));
    int code = grade_values(tradeoff, axis, grades);
    if (code != SQLITE_OK) {
        util_fatal(sqlite3_errstr(code));
    }
    for (uint32_t first = 0, end = 0; first < values->n_values; first = end + 1) {
        uint32_t last = first;
        end = first;
        if (grades[first] != GOOD) {
            continue;
        }
        results_text_add(text, n_good > 0 ? ", " : "");
        for (; end < values->n_values && grades[end] != POOR; end++) {
            last = grades[end] == GOOD ? end : last;
            n_good += grades[end] == GOOD ? 1 : 0;
        }
        results_shown(text, values->texts[first]);
        if (last > first) {
            results_text_add(text, " to ");
            results_shown(text, values->texts[last]);
        }
    }
    free(grades);
    return n_good;
}
