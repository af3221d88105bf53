// SPDX-License-Identifier: GPL-3.0-or-later
//
// The other side of a timeout in the settings chart. A sweep file has one failure type, under which
// a harmful value looks good. Its tests for harm have stored the means under the other types.
#include <string.h>

#include "results/report/settings_builder.h"

// The place of the only value that a test has changed, if that is one of this column.
static uint32_t find_tested(const struct survey *survey, const struct settings_column *column,
                            const struct survey_test *test)
{
    if (survey_test_axes(test, survey) != SURVEY_AXIS(column->axis - survey->axes)) {
        return SURVEY_NONE;
    }
    for (uint32_t place = 0; place < column->n_values; place++) {
        const struct survey_point *point = column->lines[0].cells[place].point;
        if (point != NULL && survey_test_covers(test, survey, point) &&
            survey_test_ran_under(test, point)) {
            return place;
        }
    }
    return SURVEY_NONE;
}

// The line of a failure type, which is added if there is room; or NULL.
static struct settings_line *find_line(struct settings_builder *b, struct settings_column *column,
                                       const struct survey_test *test,
                                       enum scenario_failure_type type)
{
    struct results_text text = {0};
    char pause[RESULTS_UNITS_SIZE];
    results_text_add(&text, scenario_failure_row_label(type));
    if (type == SCENARIO_FAILURE_PAUSED) {
        results_text_format(&text, " of %s", results_duration(pause, test->pause_ns));
    }
    const char *name = settings_keep(b, &text);
    for (uint32_t i = 1; i < column->n_lines; i++) {
        if (strcmp(column->lines[i].name, name) == 0) {
            return &column->lines[i];
        }
    }
    if (column->n_lines == SETTINGS_LINES_MAX) {
        return NULL;
    }
    struct settings_line *first = column->lines;
    const char *swept = scenario_failure_info(test->swept)->label;
    first->series = settings_series_of(b, swept);
    first->name = swept;
    column->has_legend = true;
    column->lines[column->n_lines] = (struct settings_line){.name = name,
                                                            .series = settings_series_of(b, name),
                                                            .current = first->current,
                                                            .recommended = first->recommended};
    return &column->lines[column->n_lines++];
}

// A cell with the values of another one, but with the results of a test and without runs.
static struct settings_cell make_cell(struct settings_builder *b, struct settings_cell like,
                                      const char *failure, const double *means,
                                      struct results_outcomes outcomes)
{
    static const enum survey_metric metrics[] = {SURVEY_LOST_WORK, SURVEY_DELAY};
    struct survey_point *point = settings_allocate(b, sizeof(*point));
    struct results_text label = {0};
    results_text_format(&label, "%s, tested for harm: %s", like.point->label, failure);
    *point = (struct survey_point){.short_name = like.point->short_name,
                                   .label = settings_keep(b, &label),
                                   .n_runs = outcomes.runs,
                                   .outcomes = outcomes};
    for (size_t i = 0; i < sizeof(metrics) / sizeof(metrics[0]); i++) {
        point->all[metrics[i]] =
            (struct survey_estimate){.n = outcomes.runs, .mean = means[metrics[i]]};
    }
    return (struct settings_cell){.point = point, .objection = like.objection};
}

static void add_test(struct settings_builder *b, struct settings_column *column,
                     const struct survey_test *test, uint32_t place)
{
    const struct settings_line *first = column->lines;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct survey_effect *effect = &test->effects[type];
        const bool is_wanted = effect->runs > 0 && effect->is_harm && type != test->swept &&
                               type != SCENARIO_FAILURE_NONE;
        struct settings_line *line = is_wanted ? find_line(b, column, test, type) : NULL;
        if (line == NULL) {
            continue;
        }
        line->cells[first->current] =
            make_cell(b, first->cells[first->current], line->name, effect->before,
                      (struct results_outcomes){.runs = effect->runs, .bad = effect->bad_before});
        line->cells[place] =
            make_cell(b, first->cells[place], line->name, effect->after,
                      (struct results_outcomes){.runs = effect->runs, .bad = effect->bad_after});
    }
}

void settings_add_harm(struct settings_builder *builder, struct settings_column *column)
{
    const struct survey *survey = builder->study->survey;
    const struct settings_line *first = column->lines;
    // A test starts from the current values, so it belongs only to a line through them.
    if (survey->tests == NULL || survey->n_conditions > 1 || !column->axis->is_timeout ||
        first->current == SURVEY_NONE || !first->cells[first->current].point->is_fixed) {
        return;
    }
    for (uint32_t i = 0; i < survey->tests->count; i++) {
        const struct survey_test *test = &survey->tests->list[i];
        const uint32_t place = find_tested(survey, column, test);
        if (place != SURVEY_NONE && place != first->current) {
            add_test(builder, column, test, place);
        }
    }
}

// --- failures without a line ---------------------------------------------------------------------

// The scenario's own faults may be of any type.
static bool may_show(const struct settings_builder *b, const struct settings_column *column,
                     enum scenario_failure_type type)
{
    const char *label = scenario_failure_info(type)->label;
    for (uint32_t i = 0; i < column->n_lines; i++) {
        const char *name = column->lines[i].name;
        if (column->has_legend && name != NULL) {
            if (strncmp(name, label, strlen(label)) == 0) {
                return true;
            }
            continue;
        }
        const uint32_t condition = column->has_legend ? b->study->shown : b->conditions[i];
        const enum scenario_failure_type own = b->study->tradeoffs[condition].setup.failure;
        if (own == type || own >= SCENARIO_FAILURE_SCENARIO) {
            return true;
        }
    }
    return false;
}

// The database has the reason against a value only as text.
static bool names_other_failure(const struct settings_builder *b,
                                const struct settings_column *column, const char *objection)
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_SCENARIO; type++) {
        if (type != SCENARIO_FAILURE_NONE && !may_show(b, column, type) &&
            strstr(objection, scenario_failure_info(type)->phrase) != NULL) {
            return true;
        }
    }
    return false;
}

void settings_qualify_objections(struct settings_builder *builder, struct settings_column *column)
{
    for (uint32_t i = 0; i < column->n_lines * column->n_values; i++) {
        struct settings_cell *cell =
            &column->lines[i / column->n_values].cells[i % column->n_values];
        if (cell->objection != NULL && names_other_failure(builder, column, cell->objection)) {
            struct results_text text = {0};
            results_text_format(&text, "%s. These runs do not include that failure",
                                cell->objection);
            cell->objection = settings_keep(builder, &text);
        }
    }
}
