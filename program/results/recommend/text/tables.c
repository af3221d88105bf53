// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/text/tables.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "results/recommend/text/parts.h"
#include "results/run/cut_off.h"
#include "util/allocate.h"
#include "util/shown.h"

#define CONDITION_LINES_MAX 60u // of the tables of all conditions, unless the style is verbose
#define TABLE_EXTRA_LINES 4u    // an empty one, the caption, the headings and a note

struct util_unit sweep_find_unit(const struct survey *survey, enum survey_metric metric)
{
    double largest = 0;
    for (uint32_t k = 0; k <= survey->n_sensitivities; k++) {
        const struct survey *one = k > 0 ? &survey->sensitivities[k - 1] : survey;
        for (uint32_t i = 0; i < one->n_points; i++) {
            const struct survey_estimate *e = &one->points[i].all[metric];
            largest = e->n > 0 ? fmax(largest, e->mean) : largest;
        }
    }
    return metric == SURVEY_DELAY ? util_time_unit(largest) : util_slot_time_unit(largest);
}

bool table_answers_all_conditions(const struct study *study)
{
    return study->has_choice && study->objective == NULL &&
           study->n_with_runs <= SWEEP_FEW_CONDITIONS;
}

bool table_is_short(const struct table_builder *b)
{
    return b->is_brief && b->survey->is_stepwise && b->study->objective == NULL;
}

static void enter_condition(struct table_builder *b, uint32_t condition, bool is_one_of_several)
{
    b->tradeoff = &b->study->tradeoffs[condition];
    b->survey = b->tradeoff->survey;
    b->center = &b->survey->points[b->tradeoff->balanced];
    b->condition = is_one_of_several ? condition : SURVEY_NONE;
    memset(b->is_accounted, 0, b->survey->n_points * sizeof(*b->is_accounted));
    memset(b->is_omitted, 0, sizeof(b->is_omitted));
    b->last_reason = NULL;
    b->setup = b->tradeoff->setup;
}

static bool shows_all_conditions(const struct table_builder *b)
{
    const struct survey *survey = b->study->survey;
    return b->style->verbose ||
           survey->n_points + TABLE_EXTRA_LINES * b->study->n_with_runs <= CONDITION_LINES_MAX;
}

// The table of the answer names the failure. It does not show that the sweep of a job has chosen
// among the scenario's faults, nor what limits the figures.
static bool must_describe_runs(const struct table_builder *b)
{
    const struct survey *survey = b->survey;
    const bool has_chosen_faults =
        survey->tuning > 0 &&
        (survey->n_replaced_faults > 0 || b->setup.failure == SCENARIO_FAILURE_SCENARIO ||
         b->setup.moment[0] != '\0');
    return !b->is_brief || has_chosen_faults || b->setup.has_random_start ||
           (b->setup.adds_failure && b->setup.n_faults > 1) || survey->current == SURVEY_NONE ||
           survey->source != NULL || !survey->has_usual_io || b->setup.has_lower_bounds ||
           study_is_incomplete(b->study);
}

static void add_condition(struct table_builder *b, uint32_t condition)
{
    const struct survey_condition *named = &b->study->survey->conditions[condition];
    uint32_t first = b->out->n;
    enter_condition(b, condition, b->study->n_with_runs > 1);
    table_add_settings(b);
    struct sweep_table *table = &b->out->tables[first];
    // Otherwise the table of all conditions has explained the runs.
    if (first == 0 && must_describe_runs(b)) {
        table_describe_conditions(b, table->kind, &table->caption);
    }
    table_describe_columns(b, first == 0 ? table->kind : SWEEP_TABLE_COSTS, &table->caption);
    if (b->condition != SURVEY_NONE) {
        table_begin_sentence(&table->caption);
        results_shown(&table->caption, named->label);
        results_text_add(&table->caption, named->is_own ? ", as in the scenario:" : ":");
    }
}

static void add_conditions(struct table_builder *b)
{
    const struct study *study = b->study;
    bool shows_all = shows_all_conditions(b);
    // The answer has the rows of a few conditions.
    if (!study->has_choice ||
        (study->objective == NULL && !(shows_all && table_answers_all_conditions(study)))) {
        struct sweep_table *table = table_add_conditions(b);
        table_describe_conditions(b, table->kind, &table->caption);
        table_describe_columns(b, table->kind, &table->caption);
        if (study->has_choice) {
            results_text_add(&table->caption, " Best in each condition:");
        }
        if (study->has_choice && !shows_all) {
            table_begin_sentence(&table->notes);
            results_text_add(&table->notes, "For all values of a condition, add --where to `recoup "
                                            "recommend`, or use `recoup report`.");
        }
    }
    for (uint32_t c = 0; study->has_choice && c < study->survey->n_conditions; c++) {
        bool is_named =
            c == study->shown && (study->survey->conditions[c].is_own || study->objective != NULL);
        if (study_has_runs(study, c) && (shows_all || is_named)) {
            add_condition(b, c);
        }
    }
}

// "Same" is explained only where it first appears.
static void explain_cells(struct sweep_tables *tables)
{
    bool is_explained = false;
    for (struct sweep_table *table = tables->tables; table < tables->tables + tables->n; table++) {
        if (table->has_same && !is_explained) {
            table_begin_sentence(&table->notes);
            results_text_add(&table->notes, "Same: no run differed in its lost work.");
            is_explained = true;
        }
        results_cut_off_describe(&table->outcomes, NULL, &table->notes);
    }
}

static bool build(struct table_builder *b)
{
    const struct study *study = b->study;
    const struct survey *survey = study->survey;
    // A condition has a table for each axis, and one for failing points. A grid
    // has at least two axes, and up to five tables.
    size_t most = ((size_t)survey->n_axes + 4) *
                      (study->has_choice && shows_all_conditions(b) ? study->n_with_runs : 1) +
                  survey->n_sensitivities + 2;
    *b->out = (struct sweep_tables){.tables = util_calloc(most, sizeof(*b->out->tables))};
    enter_condition(b, study->shown, false);
    if (study->n_with_runs == 1 && study->has_choice) {
        add_condition(b, study->shown);
    } else {
        add_conditions(b);
    }
    // They answer no objective of the user.
    if (study->objective == NULL) {
        enter_condition(b, study->shown, false);
        table_add_sensitivities(b);
    }
    explain_cells(b->out);
    return b->code == SQLITE_OK;
}

static bool init(struct sweep_tables *tables, const struct study *study,
                 const struct results_style *style, bool is_brief)
{
    const struct survey *survey = study->survey;
    size_t points = (size_t)survey->n_points + 1;
    for (uint32_t i = 0; i < survey->n_sensitivities; i++) {
        points += survey->sensitivities[i].n_points;
    }
    struct table_builder b = {
        .study = study,
        .style = style,
        .is_brief = is_brief,
        .delay_unit = sweep_find_unit(survey, SURVEY_DELAY),
        .work_unit = sweep_find_unit(survey, SURVEY_LOST_WORK),
        // The change is more precise than the means that it compares.
        .omits_margins = {[SWEEP_TABLE_CHANGES] = true, [SWEEP_TABLE_GRID] = true},
        .out = tables,
        .selected = util_calloc(points, sizeof(*b.selected)),
        .is_accounted = util_calloc(points, sizeof(*b.is_accounted))};
    bool ok = build(&b);
    if (ok && style->width > 0 && sweep_tables_find_wide(tables, style, b.omits_margins)) {
        sweep_tables_release(tables);
        ok = build(&b);
    }
    free(b.selected);
    free(b.is_accounted);
    return ok;
}

bool sweep_tables_init(struct sweep_tables *tables, const struct study *study,
                       const struct results_style *style)
{
    return init(tables, study, style, false);
}

bool sweep_tables_init_screen(struct sweep_tables *tables, const struct study *study,
                              const struct results_style *style)
{
    return init(tables, study, style, !style->verbose);
}

void table_discard(struct sweep_tables *tables)
{
    struct sweep_table *table = &tables->tables[--tables->n];
    results_text_release(&table->caption);
    results_text_release(&table->others);
    results_text_release(&table->cells.cells);
    results_text_release(&table->notes);
    results_text_release(&table->lines);
    *table = (struct sweep_table){0};
}

void sweep_tables_release(struct sweep_tables *tables)
{
    while (tables->n > 0) {
        table_discard(tables);
    }
    results_text_release(&tables->warnings);
    free(tables->tables);
    *tables = (struct sweep_tables){0};
}
