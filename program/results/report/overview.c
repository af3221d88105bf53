// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a report shows: the study of results/recommend/choice/study.h, and the points that its
// figures emphasize under each condition.
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "results/recommend/choice/decision.h"
#include "results/recommend/text/text.h"
#include "results/report/parts.h"
#include "scenarios/loader/sweep/sweep.h"
#include "util/allocate.h"

// The index in the whole survey of a condition's point, which may be SURVEY_NONE.
static uint32_t whole_index(const struct survey_condition *condition, uint32_t point)
{
    return point != SURVEY_NONE ? condition->points[point] : SURVEY_NONE;
}

static bool has_alternatives(const struct overview *overview, uint32_t condition)
{
    const struct survey *survey = overview->survey;
    return overview->study.has_choice &&
           (survey->n_conditions == 1 || survey->conditions[condition].n_points > 1);
}

// The rule passes over excluded points, but a chart shows them, and would contradict the label.
static bool loses_least(const struct survey *survey, const struct survey_point *point)
{
    const double lost_ns = point->all[SURVEY_LOST_WORK].mean;
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *other = &survey->points[i];
        if (figure_is_drawn(other) &&
            (1 + DECISION_UNSEEN_SHARE) * other->all[SURVEY_LOST_WORK].mean < lost_ns) {
            return false;
        }
    }
    return point->exclusion == NULL;
}

// The verdict on the point of a recommendation.
static enum figure_verdict find_verdict(const struct sweep_recommendation *r)
{
    if (r->point != SURVEY_NONE && r->status == RECOMMENDATION_UNTESTED) {
        return FIGURE_UNTESTED;
    }
    return r->point != SURVEY_NONE && recommendation_is_final(r) ? FIGURE_RECOMMENDED
                                                                 : FIGURE_PERMITTED;
}

// Lists the columns whose labels are true without further words. Returns their number.
static uint32_t list_marked_columns(const struct tradeoff *tradeoff,
                                    struct tradeoff_column columns[TRADEOFF_COLUMNS_MAX])
{
    static const char *const labels[] = {
        [FIGURE_RECOMMENDED] = "Recommended", [FIGURE_UNTESTED] = "Best, untested"};
    const uint32_t n_all = tradeoff_columns(tradeoff, columns);
    uint32_t n = 0;
    for (uint32_t c = 0; c < n_all; c++) {
        struct tradeoff_column column = columns[c];
        if (column.label == NULL) {
            column.label = labels[find_verdict(&tradeoff->recommendation)];
        }
        if (column.label == NULL) {
            continue;
        }
        if (strcmp(column.name, "least_lost_work") != 0 ||
            loses_least(tradeoff->survey, column.point)) {
            columns[n++] = column;
        }
    }
    return n;
}

static void add_marks(const struct survey_condition *condition, const struct tradeoff *tradeoff,
                      struct figure_focus *focus)
{
    struct tradeoff_column columns[TRADEOFF_COLUMNS_MAX];
    _Static_assert(TRADEOFF_COLUMNS_MAX <= FIGURE_MARKS_MAX, "every column can be marked");
    uint32_t n = list_marked_columns(tradeoff, columns);
    focus->recommends = find_verdict(&tradeoff->recommendation) == FIGURE_RECOMMENDED;
    for (uint32_t c = 0; c < n; c++) {
        // A label has room for two names. The first and the last column say the most.
        if (c > 0 && c + 1 < n &&
            (columns[c].point == columns[n - 1].point || columns[c].point == columns[0].point)) {
            continue;
        }
        focus->marks[focus->n_marks].label = columns[c].label;
        focus->marks[focus->n_marks].names_fixes = strcmp(columns[c].name, "fixed") == 0;
        focus->marks[focus->n_marks++].point =
            condition->points[columns[c].point - condition->survey->points];
    }
}

void overview_focus(const struct overview *overview, uint32_t point, struct figure_focus *focus)
{
    uint32_t c = overview->survey->points[point].condition;
    const struct survey_condition *condition = &overview->survey->conditions[c];
    const struct tradeoff *tradeoff = &overview->study.tradeoffs[c];
    *focus = (struct figure_focus){.survey = overview->survey,
                                   .centers = overview->centers,
                                   .verdicts = overview->verdicts,
                                   .has_alternatives = has_alternatives(overview, c),
                                   .center = overview->centers[c]};
    if (focus->center == SURVEY_NONE) {
        return;
    }
    focus->has_few_conditions = focus->has_alternatives && overview->study.n_with_runs > 1 &&
                                overview->study.n_with_runs <= FIGURE_CONDITIONS_MAX;
    focus->moment = tradeoff_is_for_one_moment(tradeoff) ? tradeoff->setup.moment : NULL;
    focus->least = whole_index(condition, tradeoff->least);
    focus->current = whole_index(condition, condition->survey->current);
    focus->fixed = whole_index(condition, condition->survey->fixed);
    focus->contrast = focus->current != SURVEY_NONE && focus->current != focus->center
                          ? focus->current
                          : whole_index(condition, condition->survey->worst);
    if (focus->has_alternatives && condition->n_points > 1) {
        add_marks(condition, tradeoff, focus);
    }
}

static bool has_effect(const struct study *study, uint32_t axis)
{
    const struct survey *survey = study->survey;
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        // With only one of its values, a condition says nothing about the effect.
        if (study_has_runs(study, c) && (!study->tradeoffs[c].has_no_effect[axis] ||
                                         survey->conditions[c].survey->axes[axis].n_values < 2)) {
            return true;
        }
    }
    return false;
}

// The trade-offs do not count requests as an effect, but they are all that some settings change.
static bool changes_requests(const struct figure_focus *focus, uint32_t axis)
{
    struct figure_lines lines;
    figure_lines_init(&lines, focus, axis);
    return figure_lines_change(&lines, SURVEY_REQUESTS) >= FIGURE_IO_CHANGE_MIN;
}

// The trade-off chart shows an axis if it has an effect under any condition.
static void choose_axes(struct figure_focus *focus, const struct study *study)
{
    const struct survey *survey = focus->survey;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        focus->is_shown[a] = survey->axes[a].n_values > 1 &&
                             strcmp(survey->axes[a].path, SCENARIO_SWEEP_FIXES_AXIS) != 0;
    }
    figure_choose_lines(focus);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        focus->is_shown[a] =
            focus->is_shown[a] && (has_effect(study, a) || changes_requests(focus, a));
    }
}

static void find_verdicts(struct overview *overview)
{
    const struct survey *survey = overview->survey;
    const struct study *study = &overview->study;
    overview->verdicts = util_calloc((size_t)survey->n_points + 1, sizeof(*overview->verdicts));
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const uint32_t condition = survey->points[i].condition;
        const struct sweep_recommendation *r = &study->tradeoffs[condition].recommendation;
        if (i == whole_index(&survey->conditions[condition], r->point) &&
            has_alternatives(overview, condition)) {
            overview->verdicts[i] = find_verdict(r);
        } else if (survey->points[i].exclusion != NULL &&
                   study_row(study, i).grade != TRADEOFF_NOT_COMPARED) {
            overview->verdicts[i] = FIGURE_RULED_OUT;
        }
    }
}

int overview_init(struct overview *overview, const struct survey *survey, const char *program,
                  const char *today)
{
    struct study *study = &overview->study;
    *overview = (struct overview){.survey = survey, .program = program};
    int code = study_read(study, survey);
    if (code != SQLITE_OK) {
        return code;
    }
    overview->centers = util_calloc(survey->n_conditions, sizeof(*overview->centers));
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        overview->centers[c] = study_has_runs(study, c) ? whole_index(&survey->conditions[c],
                                                                      study->tradeoffs[c].balanced)
                                                        : SURVEY_NONE;
    }
    find_verdicts(overview);
    overview_focus(overview, overview->centers[study->shown], &overview->focus);
    choose_axes(&overview->focus, study);
    if (survey->n_conditions > 1) {
        results_text_format(&overview->texts, "Condition: %s.",
                            survey->conditions[study->shown].label);
        overview->condition_note = results_text_string(&overview->texts);
    }
    // The terminal's width decides how many digits a table has, and both must show the same.
    const struct results_style style = {.utf8 = true, .width = 80};
    if (!sweep_tables_init(&overview->tables, study, &style)) {
        return SQLITE_NOMEM;
    }
    code = study_changes_init(&overview->changes, study, NULL, today);
    if (code != SQLITE_OK) {
        return code;
    }
    return settings_chart_init(&overview->chart, study, &overview->changes);
}

void overview_release(struct overview *overview)
{
    sweep_tables_release(&overview->tables);
    settings_chart_release(&overview->chart);
    tradeoff_changes_release(&overview->changes);
    study_release(&overview->study);
    results_text_release(&overview->texts);
    free(overview->centers);
    free(overview->verdicts);
}

const char *overview_figure_note(const struct overview *overview, enum overview_figure figure)
{
    bool is_tradeoff =
        figure == OVERVIEW_PARETO || figure == OVERVIEW_REQUESTS || figure == OVERVIEW_PRICE;
    bool compares =
        figure == OVERVIEW_DIFFERENCE || (is_tradeoff && !overview->focus.has_few_conditions);
    bool has_one = figure == OVERVIEW_CURVE || figure == OVERVIEW_TIMELINE ||
                   (compares && overview->focus.has_alternatives);
    return has_one ? overview->condition_note : NULL;
}

const char *overview_front_tag(const struct overview *overview, uint32_t index)
{
    const struct survey_point *point = &overview->survey->points[index];
    if (!has_alternatives(overview, point->condition)) {
        return "";
    }
    return point->front[SURVEY_BYTES] ? "front" : point->is_near_front ? "near" : "";
}
