// SPDX-License-Identifier: GPL-3.0-or-later
//
// What a report shows: the selection of tuning/choice/selection.h, and the points that
// its figures emphasize under each condition.
#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "commands/report/parts.h"
#include "loader/sweep/sweep.h"
#include "tuning/choice/result.h"
#include "tuning/text/text.h"
#include "util/allocate.h"

// The index in the whole grid of a condition's point, which may be GRID_NONE.
static uint32_t whole_index(const struct grid_condition *condition, uint32_t point)
{
    return point != GRID_NONE ? condition->points[point] : GRID_NONE;
}

static bool has_alternatives(const struct overview *overview, uint32_t condition)
{
    const struct grid *grid = overview->grid;
    return overview->selection.has_choice &&
           (grid->n_conditions == 1 || grid->conditions[condition].n_points > 1);
}

static void add_mark(const struct grid_condition *condition, uint32_t point, const char *label,
                     struct figure_focus *focus)
{
    if (point != GRID_NONE && condition->grid->points[point].n_runs > 0) {
        focus->marks[focus->n_marks].label = label;
        focus->marks[focus->n_marks].names_fixes =
            strcmp(label, "With the fixes") == 0 || strcmp(label, "As written") == 0;
        focus->marks[focus->n_marks++].point = condition->points[point];
    }
}

static void add_marks(const struct grid_condition *condition, const struct ranking *t,
                      struct figure_focus *focus)
{
    const struct grid *grid = condition->grid;

    focus->recommends = t->recommended == t->center;
    add_mark(condition, grid->current, grid->current != grid->fixed ? "As written" : "Current",
             focus);
    if (grid->fixed != grid->current && grid->fixed != t->recommended) {
        add_mark(condition, grid->fixed, "With the fixes", focus);
    }
    add_mark(condition, t->best != t->recommended ? t->best : GRID_NONE, "Best", focus);
    add_mark(condition, t->recommended, "Recommended", focus);
}

static void find_focus(const struct overview *overview, uint32_t point, struct figure_focus *focus)
{
    uint32_t c = overview->grid->points[point].condition;
    const struct grid_condition *condition = &overview->grid->conditions[c];
    const struct ranking *ranking = &overview->selection.rankings[c];
    *focus = (struct figure_focus){.grid = overview->grid,
                                   .centers = overview->centers,
                                   .verdicts = overview->verdicts,
                                   .has_alternatives = has_alternatives(overview, c),
                                   .center = overview->centers[c]};
    if (focus->center == GRID_NONE) {
        return;
    }
    focus->has_few_conditions = focus->has_alternatives && overview->selection.n_with_runs > 1 &&
                                overview->selection.n_with_runs <= FIGURE_CONDITIONS_MAX;
    focus->moment = ranking->setup.moment[0] != '\0' ? ranking->setup.moment : NULL;
    focus->least = whole_index(condition, condition->grid->least_lost_work);
    focus->current = whole_index(condition, condition->grid->current);
    focus->fixed = whole_index(condition, condition->grid->fixed);
    focus->contrast = focus->current != GRID_NONE && focus->current != focus->center
                          ? focus->current
                          : whole_index(condition, condition->grid->worst);
    if (focus->has_alternatives && condition->n_points > 1) {
        add_marks(condition, ranking, focus);
    }
}

static bool has_effect(const struct figure_focus *focus, uint32_t axis)
{
    struct figure_lines lines;

    figure_lines_init(&lines, focus, axis);
    return figure_lines_change(&lines, GRID_LOST_WORK) >= STATS_CLEAR_SHARE ||
           figure_lines_change(&lines, GRID_BYTES) >= FIGURE_IO_CHANGE_MIN ||
           figure_lines_change(&lines, GRID_REQUESTS) >= FIGURE_IO_CHANGE_MIN;
}

// The trade-off chart shows an axis if it has an effect under any condition.
static void choose_axes(struct figure_focus *focus)
{
    const struct grid *grid = focus->grid;
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        focus->is_shown[a] = grid->axes[a].n_values > 1 &&
                             strcmp(grid->axes[a].path, SCENARIO_SWEEP_FIXES_AXIS) != 0;
    }
    figure_choose_lines(focus);
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        focus->is_shown[a] = focus->is_shown[a] && has_effect(focus, a);
    }
}

static void find_verdicts(struct overview *overview)
{
    const struct grid *grid = overview->grid;
    const struct selection *selection = &overview->selection;
    overview->verdicts = util_calloc((size_t)grid->n_points + 1, sizeof(*overview->verdicts));
    for (uint32_t i = 0; i < grid->n_points; i++) {
        if (selection_recommends(selection, i) &&
            has_alternatives(overview, grid->points[i].condition)) {
            overview->verdicts[i] = FIGURE_RECOMMENDED;
        } else if (grid->points[i].exclusion != NULL &&
                   selection_row(selection, i).step != CHOICE_NOT_COMPARED) {
            overview->verdicts[i] = FIGURE_RULED_OUT;
        }
    }
}

static void make_screen(struct overview *overview)
{
    struct document *screen = &overview->screen;
    struct util_text stale = {0};

    selection_describe_staleness(overview->grid, &stale);
    document_add(screen, DOCUMENT_WARNING, DOCUMENT_ALWAYS, NULL, &stale);
    overview->n_leading = selection_report_document(&overview->selection, screen);
}

const char *overview_figure_name(enum overview_figure figure)
{
    static const char *const names[OVERVIEW_FIGURES] = {
        "pareto", "difference", "axis",     "heat",  "causes",  "outage",
        "curve",  "timeline",   "requests", "price", "settings"};

    SIM_ASSERT(figure < OVERVIEW_FIGURES);
    return names[figure];
}

int overview_init(struct overview *overview, const struct grid *grid, const char *program)
{
    struct selection *selection = &overview->selection;
    *overview = (struct overview){.grid = grid, .program = program};
    int code = selection_decide(selection, grid, NULL);
    code = code == SQLITE_OK ? selection_judge(selection) : code;
    if (code != SQLITE_OK) {
        return code;
    }
    overview->centers = util_calloc(grid->n_conditions, sizeof(*overview->centers));
    for (uint32_t c = 0; c < grid->n_conditions; c++) {
        overview->centers[c] =
            selection_has_runs(selection, c)
                ? whole_index(&grid->conditions[c], selection->rankings[c].center)
                : GRID_NONE;
    }
    find_verdicts(overview);
    find_focus(overview, overview->centers[selection->shown], &overview->focus);
    choose_axes(&overview->focus);
    if (grid->n_conditions > 1) {
        util_text_format(&overview->texts, "Condition: %s.",
                         grid->conditions[selection->shown].label);
        overview->condition_note = util_text_string(&overview->texts);
    }
    make_screen(overview);
    return settings_chart_init(&overview->chart, selection);
}

void overview_release(struct overview *overview)
{
    document_release(&overview->screen);
    settings_chart_release(&overview->chart);
    selection_release(&overview->selection);
    util_text_release(&overview->texts);
    free(overview->centers);
    free(overview->verdicts);
}

const char *overview_figure_note(const struct overview *overview, enum overview_figure figure)
{
    bool is_ranking =
        figure == OVERVIEW_PARETO || figure == OVERVIEW_REQUESTS || figure == OVERVIEW_PRICE;
    bool compares =
        figure == OVERVIEW_DIFFERENCE || (is_ranking && !overview->focus.has_few_conditions);
    bool has_one = figure == OVERVIEW_CURVE || figure == OVERVIEW_TIMELINE ||
                   (compares && overview->focus.has_alternatives);
    return has_one ? overview->condition_note : NULL;
}
