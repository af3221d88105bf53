// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of the sensitivity sweeps, which show a timeout under two types of failure.
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "results/recommend/decision.h"
#include "results/recommend/text/parts.h"
#include "util/shown.h"

// Names a side by its failure type, or else by its value.
static void name_side(struct table_builder *b, const struct survey *survey,
                      const struct survey_point *point, char *name, size_t size)
{
    struct survey_setup c;
    int code = survey_read_setup(survey, point, &c);
    b->code = b->code == SQLITE_OK ? code : b->code;
    bool is_typed =
        c.failure != SCENARIO_FAILURE_COUNT && (strcmp(survey->axes[1].path, "faults") == 0 ||
                                                strcmp(survey->axes[1].path, "failure") == 0);
    bool is_pause = is_typed && c.failure == SCENARIO_FAILURE_PAUSED;
    (void)snprintf(name, size, "%.24s%s%.16s",
                   is_typed ? scenario_failure_info(c.failure)->label
                            : survey->axes[1].texts[point->values[1]],
                   is_pause ? " of " : "", is_pause ? c.pause : "");
}

// Selects the points with a value of the first axis and, unless `side` is SURVEY_NONE, of the
// second.
static struct row select_side(const struct table_builder *b, const struct survey *survey,
                              uint32_t value, uint32_t side)
{
    struct row row = {survey, b->selected, 0};
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        if (point->n_runs > 0 && point->values[0] == value &&
            (side == SURVEY_NONE || point->values[1] == side)) {
            b->selected[row.n++] = i;
        }
    }
    return row;
}

// The point with the recommended value under the same failure, or NULL.
static const struct survey_point *find_recommended(const struct survey *survey,
                                                   const struct survey_point *point)
{
    for (uint32_t i = 0; i < survey->n_points; i++) {
        const struct survey_point *own = &survey->points[i];
        if (tradeoff_sensitivity_row(survey, i).grade == TRADEOFF_RECOMMENDED &&
            survey_distance(survey, own, point) == 1 && own->n_runs > 0) {
            return own;
        }
    }
    return NULL;
}

// Whether a point has fewer failures than another, or less lost work or delay by this share.
static bool has_advantage(const struct survey_point *point, const struct survey_point *other,
                          double share)
{
    return point->outcomes.bad < other->outcomes.bad ||
           point->all[SURVEY_LOST_WORK].mean < (1 - share) * other->all[SURVEY_LOST_WORK].mean ||
           point->all[SURVEY_DELAY].mean < (1 - share) * other->all[SURVEY_DELAY].mean;
}

// A reader wonders why a value was not chosen if it has a large advantage over the recommended one,
// or a small one without any drawback.
static bool looks_better(struct row row)
{
    bool has_large = false;
    bool has_small = false;
    bool has_drawback = false;
    for (uint32_t i = 0; i < row.n; i++) {
        const struct survey_point *point = &row.survey->points[row.points[i]];
        const struct survey_point *own = find_recommended(row.survey, point);
        if (own != NULL) {
            has_large |= has_advantage(point, own, RESULTS_CLEAR_SHARE);
            has_small |= has_advantage(point, own, DECISION_UNSEEN_SHARE);
            has_drawback |= has_advantage(own, point, RESULTS_CLEAR_SHARE);
        }
    }
    return has_large || (has_small && !has_drawback);
}

static void note_reason(const struct table_builder *b, struct row row, const char *value,
                        struct results_text *text)
{
    const struct tradeoff_row verdict = tradeoff_sensitivity_row(row.survey, row.points[0]);
    bool is_shown = b->style->verbose || looks_better(row);
    if (is_shown && verdict.grade == TRADEOFF_NOT_ADVISED) {
        table_begin_sentence(text);
        results_shown(text, value);
        results_text_add(text, " was not chosen: ");
        tradeoff_describe_reason(row.survey, row.points[0], verdict, text);
        results_text_char(text, '.');
    }
}

// Two failure types go side by side. Rows average over any other axes.
static void add_sensitivity(struct table_builder *b, const struct survey *survey)
{
    bool has_sides = survey->n_axes == 2 && survey->axes[1].n_values == 2;
    struct sweep_table *table =
        table_begin(b, 1, has_sides ? SWEEP_TABLE_SIDES : SWEEP_TABLE_COSTS);
    const struct survey_point *own = NULL;
    struct results_text failures = {0};
    table_add_label(&table->cells, survey_axis_title(&survey->axes[0]), NULL);
    for (uint32_t side = 0; has_sides && side < 2; side++) {
        table_add_heading(table, table_outcome_heading(b), NULL);
        table_add_heading(table, "Lost", b->work_unit.name);
        table_add_heading(table, "Delay", b->delay_unit.name);
    }
    if (!has_sides) {
        table_add_cost_headings(b, table);
    }
    for (uint32_t v = 0; v < survey->axes[0].n_values; v++) {
        struct row row = select_side(b, survey, v, SURVEY_NONE);
        struct results_text marks = {0};
        if (row.n == 0) {
            continue;
        }
        const char *stored = survey->points[row.points[0]].settings[0].text;
        bool is_own = tradeoff_sensitivity_row(survey, row.points[0]).grade == TRADEOFF_RECOMMENDED;
        own = is_own ? &survey->points[row.points[0]] : own;
        table_describe_marks(strcmp(stored, survey->current_value) == 0,
                             is_own ? "recommended" : NULL, &marks);
        note_reason(b, row, survey->axes[0].texts[v], &table->notes);
        table_add_label(&table->cells, survey->axes[0].texts[v], &marks);
        if (!has_sides) {
            table_add_costs(b, row, table);
        }
        for (uint32_t side = 0; has_sides && side < 2; side++) {
            row = select_side(b, survey, v, side);
            if (row.n > 0) {
                name_side(b, survey, &survey->points[row.points[0]], table->sides[side],
                          sizeof(table->sides[side]));
            }
            table_note_slow_failures(b, row, survey->axes[0].texts[v], &failures);
            table_add_losses(b, row, table);
        }
    }
    table_note_late_reports(survey, &table->notes);
    table_note_with(b, survey, 0, own, &table->notes);
    const char *const more[] = {results_text_string(&failures), survey->about};
    for (size_t i = 0; i < sizeof(more) / sizeof(more[0]); i++) {
        results_text_add(&table->notes, table->notes.size > 0 && more[i][0] != '\0' ? " " : "");
        results_shown(&table->notes, more[i]);
    }
    results_text_release(&failures);
}

void table_add_sensitivities(struct table_builder *b)
{
    const struct survey *whole = b->study->survey;
    uint32_t first = b->out->n;
    for (uint32_t i = 0; !whole->hides_sensitivities && i < whole->n_sensitivities; i++) {
        if (whole->sensitivities[i].n_axes > 0) {
            add_sensitivity(b, &whole->sensitivities[i]);
        }
    }
    if (b->out->n > first) {
        bool has_fixes = b->survey->fixed != b->survey->current;
        bool has_margins = !b->omits_margins[b->out->tables[first].kind];
        results_text_format(&b->out->tables[first].caption,
                            "The following tables start from %s%s%s.%s",
                            has_fixes ? "the fixes" : "your settings",
                            b->tradeoff->balanced != b->survey->fixed ? ", before tuning" : "",
                            whole->n_conditions > 1 ? ", under the scenario's own conditions" : "",
                            has_margins ? " Means with 95% CI." : "");
    }
    if (b->out->n > first && b->survey->fixed != SURVEY_NONE) {
        table_describe_other_settings(b->survey, &b->survey->points[b->survey->fixed], SURVEY_NONE,
                                      &b->out->tables[first].others);
    }
}
