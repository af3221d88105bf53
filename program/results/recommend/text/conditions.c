// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table with one row for each condition: its recommended setting or, if the sweep has no
// settings, its only point with and without the fixes.
#include <inttypes.h>
#include <string.h>

#include "results/recommend/text/parts.h"

#define ROWS_MAX 64u // unless the style is verbose

struct columns {
    uint32_t axes[SCENARIO_SWEEP_AXES_MAX]; // the conditions, and then the settings
    uint32_t n, n_conditions;
};

static struct columns list_columns(const struct study *study)
{
    const struct survey *survey = study->survey;
    struct columns columns = {0};
    for (int pass = 0; pass < 2; pass++) {
        for (uint32_t a = 0; a < survey->n_axes && columns.n < SCENARIO_SWEEP_AXES_MAX; a++) {
            const struct survey_axis *axis = &survey->axes[a];
            bool is_listed = pass == 0 ? axis->is_condition : !tradeoff_is_given(axis);
            if (is_listed && axis->is_varied) {
                columns.axes[columns.n++] = a;
            }
        }
        // Without another column, a condition with one value names the row.
        for (uint32_t a = 0; columns.n == 0 && a < survey->n_axes; a++) {
            columns.axes[0] = a;
            columns.n = survey->axes[a].is_condition ? 1 : 0;
        }
        columns.n_conditions = pass == 0 ? columns.n : columns.n_conditions;
    }
    return columns;
}

static const char *explain_no_choice(const struct tradeoff *t)
{
    return t->verdict == TRADEOFF_NO_FAILOVER   ? "no loss"
           : t->verdict == TRADEOFF_FEW_HITS    ? "few runs"
           : t->verdict == TRADEOFF_KEEP        ? "any"
           : t->verdict == TRADEOFF_ALL_FLAGGED ? "avoid all"
           : t->verdict == TRADEOFF_HARMFUL     ? "avoid all"
                                                : "incomplete";
}

static void describe_marks(const struct table_builder *b, const struct tradeoff *t, uint32_t point,
                           struct results_text *text)
{
    const struct survey *survey = t->survey;
    bool has_both = survey->fixed != survey->current && survey->current != SURVEY_NONE &&
                    survey->fixed != SURVEY_NONE;
    const char *origin = point == survey->current ? "current" : NULL;
    if (b->study->has_choice) {
        const struct sweep_recommendation *r = &t->recommendation;
        const char *reservation = r->blocker != NULL                     ? r->blocker->name
                                  : r->status == RECOMMENDATION_UNTESTED ? "untested"
                                                                         : NULL;
        table_describe_marks(tradeoff_is_conclusive(t) ? origin : NULL, reservation, text);
        return;
    }
    table_describe_marks(survey->points[point].has_own_condition ? origin : NULL,
                         recommendation_label(&t->recommendation, point), text);
    results_text_add(text, has_both && origin == NULL ? ", with fixes" : "");
}

static void add_row(const struct table_builder *b, const struct columns *columns,
                    uint32_t condition, uint32_t point, struct sweep_table *table)
{
    const struct survey *whole = b->study->survey;
    const struct tradeoff *t = &b->study->tradeoffs[condition];
    const uint32_t *values = whole->points[whole->conditions[condition].points[point]].values;
    bool has_none = b->study->has_choice && t->recommendation.best == SURVEY_NONE;
    for (uint32_t c = 0; c < columns->n; c++) {
        uint32_t a = columns->axes[c];
        struct results_text marks = {0};
        char words[RESULTS_UNITS_SIZE];
        const char *value =
            values[a] != SURVEY_NONE ? survey_value(&whole->axes[a], values[a], words) : "-";
        if (has_none && c >= columns->n_conditions) {
            value = c + 1 == columns->n ? explain_no_choice(t) : "-";
        } else if (c + 1 == columns->n) {
            describe_marks(b, t, point, &marks);
        }
        table_add_label(&table->cells, value, &marks);
    }
    if (has_none) {
        for (size_t c = columns->n; table->alignment[c] != '\0'; c++) {
            util_table_add(&table->cells, "-");
        }
    } else {
        const struct survey *survey = study_compared_in(b->study, condition);
        point = survey_point_index(survey, t->survey->points[point].id);
        table_add_costs(b, (struct row){survey, &point, 1}, table);
    }
}

static void add_rows(const struct table_builder *b, const struct columns *columns,
                     uint32_t condition, struct sweep_table *table)
{
    const struct tradeoff *t = &b->study->tradeoffs[condition];
    if (b->study->has_choice) {
        add_row(b, columns, condition, t->balanced, table);
        return;
    }
    // The point without the fixes is the last one, but is read first.
    for (uint32_t i = t->survey->n_points; i-- > 0;) {
        if (t->survey->points[i].n_runs > 0) {
            add_row(b, columns, condition, i, table);
        }
    }
}

struct sweep_table *table_add_conditions(struct table_builder *b)
{
    const struct study *study = b->study;
    const struct survey *whole = study->survey;
    const struct columns columns = list_columns(study);
    enum sweep_table_kind kind = SWEEP_TABLE_COSTS;
    bool is_cut = study->n_with_runs > ROWS_MAX && !b->style->verbose;
    for (uint32_t c = 0; kind == SWEEP_TABLE_COSTS && c < whole->n_conditions; c++) {
        kind = table_kind_of(b, study_compared_in(study, c));
    }
    struct sweep_table *table = table_begin(b, columns.n, kind);
    for (uint32_t c = 0; c < columns.n; c++) {
        table_add_label(&table->cells, survey_axis_title(&whole->axes[columns.axes[c]]), NULL);
    }
    table_add_cost_headings(b, table);
    for (uint32_t c = 0; c < whole->n_conditions; c++) {
        if (study_has_runs(study, c) && (!is_cut || c == study->shown)) {
            add_rows(b, &columns, c, table);
        }
    }
    for (uint32_t c = 0; !is_cut && c < columns.n; c++) {
        table_note_with(b, whole, columns.axes[c], table_own_point(whole), &table->notes);
    }
    if (is_cut) {
        table_begin_sentence(&table->notes);
        results_text_format(&table->notes,
                            "This is one of %" PRIu32 " conditions. `recoup report`, --verbose and "
                            "the view v_setting have them all.",
                            study->n_with_runs);
    }
    return table;
}
