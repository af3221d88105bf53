// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a report shows: the study of results/recommend/choice/study.h, and the points that its
// figures emphasize under each condition.
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "results/recommend/choice/result.h"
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

static void add_mark(const struct survey_condition *condition, uint32_t point, const char *label,
                     struct figure_focus *focus)
{
    if (point != SURVEY_NONE && condition->survey->points[point].n_runs > 0) {
        focus->marks[focus->n_marks].label = label;
        focus->marks[focus->n_marks].names_fixes =
            point == condition->survey->fixed && strcmp(label, "With the fixes") == 0;
        focus->marks[focus->n_marks++].point = condition->points[point];
    }
}

static void add_marks(const struct survey_condition *condition, const struct tradeoff *t,
                      struct figure_focus *focus)
{
    const struct survey *survey = condition->survey;

    focus->recommends = t->recommended == t->center;
    add_mark(condition, survey->current, "Current", focus);
    if (survey->fixed != survey->current && survey->fixed != t->recommended) {
        add_mark(condition, survey->fixed, "With the fixes", focus);
    }
    add_mark(condition, t->best != t->recommended ? t->best : SURVEY_NONE, "Best", focus);
    add_mark(condition, t->recommended, "Recommended", focus);
}

static void find_focus(const struct overview *overview, uint32_t point, struct figure_focus *focus)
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
    focus->moment = tradeoff->setup.moment[0] != '\0' ? tradeoff->setup.moment : NULL;
    focus->least = whole_index(condition, condition->survey->least_lost_work);
    focus->current = whole_index(condition, condition->survey->current);
    focus->fixed = whole_index(condition, condition->survey->fixed);
    focus->contrast = focus->current != SURVEY_NONE && focus->current != focus->center
                          ? focus->current
                          : whole_index(condition, condition->survey->worst);
    if (focus->has_alternatives && condition->n_points > 1) {
        add_marks(condition, tradeoff, focus);
    }
}

static bool has_effect(const struct figure_focus *focus, uint32_t axis)
{
    struct figure_lines lines;

    figure_lines_init(&lines, focus, axis);
    return figure_lines_change(&lines, SURVEY_LOST_WORK) >= RESULTS_CLEAR_SHARE ||
           figure_lines_change(&lines, SURVEY_BYTES) >= FIGURE_IO_CHANGE_MIN ||
           figure_lines_change(&lines, SURVEY_REQUESTS) >= FIGURE_IO_CHANGE_MIN;
}

// The trade-off chart shows an axis if it has an effect under any condition.
static void choose_axes(struct figure_focus *focus)
{
    const struct survey *survey = focus->survey;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        focus->is_shown[a] = survey->axes[a].n_values > 1 &&
                             strcmp(survey->axes[a].path, SCENARIO_SWEEP_FIXES_AXIS) != 0;
    }
    figure_choose_lines(focus);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        focus->is_shown[a] = focus->is_shown[a] && has_effect(focus, a);
    }
}

static void find_verdicts(struct overview *overview)
{
    const struct survey *survey = overview->survey;
    const struct study *study = &overview->study;
    overview->verdicts = util_calloc((size_t)survey->n_points + 1, sizeof(*overview->verdicts));
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (study_recommends(study, i) && has_alternatives(overview, survey->points[i].condition)) {
            overview->verdicts[i] = FIGURE_RECOMMENDED;
        } else if (survey->points[i].exclusion != NULL &&
                   study_row(study, i).step != CHOICE_NOT_COMPARED) {
            overview->verdicts[i] = FIGURE_RULED_OUT;
        }
    }
}

// The chart follows the answer, its warnings and the choices.
static void make_screen(struct overview *overview)
{
    struct document *screen = &overview->screen;
    struct results_text stale = {0};

    study_describe_staleness(overview->survey, &stale);
    document_add(screen, DOCUMENT_WARNING, DOCUMENT_SHORTEST, NULL, &stale);
    overview->n_leading = screen->n_blocks;
    if (!study_opens_with_rows(&overview->study)) {
        overview->n_leading += overview->study.advice.n_leading;
    }
    study_document(&overview->study, screen);
    while (overview->n_leading < screen->n_blocks &&
           (screen->blocks[overview->n_leading].kind == DOCUMENT_ANSWER ||
            screen->blocks[overview->n_leading].kind == DOCUMENT_WARNING)) {
        overview->n_leading++;
    }
}

const char *overview_figure_name(enum overview_figure figure)
{
    static const char *const names[OVERVIEW_FIGURES] = {
        "pareto", "difference", "axis",     "heat",  "causes",  "outage",
        "curve",  "timeline",   "requests", "price", "settings"};

    SIM_ASSERT(figure < OVERVIEW_FIGURES);
    return names[figure];
}

int overview_init(struct overview *overview, const struct survey *survey, const char *program)
{
    struct study *study = &overview->study;
    *overview = (struct overview){.survey = survey, .program = program};
    int code = study_decide(study, survey, NULL);
    code = code == SQLITE_OK ? study_judge(study) : code;
    if (code != SQLITE_OK) {
        return code;
    }
    overview->centers = util_calloc(survey->n_conditions, sizeof(*overview->centers));
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        overview->centers[c] = study_has_runs(study, c)
                                   ? whole_index(&survey->conditions[c], study->tradeoffs[c].center)
                                   : SURVEY_NONE;
    }
    find_verdicts(overview);
    find_focus(overview, overview->centers[study->shown], &overview->focus);
    choose_axes(&overview->focus);
    if (survey->n_conditions > 1) {
        results_text_format(&overview->texts, "Condition: %s.",
                            survey->conditions[study->shown].label);
        overview->condition_note = results_text_string(&overview->texts);
    }
    make_screen(overview);
    return settings_chart_init(&overview->chart, study);
}

void overview_release(struct overview *overview)
{
    document_release(&overview->screen);
    settings_chart_release(&overview->chart);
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
