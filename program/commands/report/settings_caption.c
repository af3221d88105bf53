// SPDX-License-Identifier: GPL-3.0-or-later
//
// The sentences of the settings chart: what was simulated, the values that a column does not vary,
// and why a value is ruled out.
#include <string.h>

#include "commands/report/settings_builder.h"
#include "tuning/text/text.h"

// --- objections ----------------------------------------------------------------------------------

void settings_describe_objection(const struct selection *selection, uint32_t point,
                                 struct util_text *text)
{
    const struct ranking_row row = selection_row(selection, point);
    const struct grid_point *own = &selection->grid->points[point];
    const struct ranking *t = &selection->rankings[own->condition];

    if (ranking_says_avoid(t, &t->grid->points[grid_point_index(t->grid, own->id)], row)) {
        util_text_add(text, row.rule != NULL ? row.rule->title : choice_step_reason(row.step));
    }
}

// --- the caption ---------------------------------------------------------------------------------

static void describe_runs(const struct settings_builder *b, struct util_text *text)
{
    const struct settings_chart *chart = b->chart;
    const struct grid *grid = b->selection->grid;
    const struct grid_setup *setup = &b->selection->rankings[b->selection->shown].setup;
    uint32_t fewest = UINT32_MAX;
    uint32_t most = 0;
    bool has_others = false;
    for (const struct settings_column *c = chart->columns; c < chart->columns + chart->n_columns;
         c++) {
        has_others = has_others || c->has_legend;
        for (uint32_t i = 0; i < c->n_lines * c->n_values; i++) {
            const struct grid_point *point = c->lines[i / c->n_values].cells[i % c->n_values].point;
            fewest = point != NULL && point->n_runs < fewest ? point->n_runs : fewest;
            most = point != NULL && point->n_runs > most ? point->n_runs : most;
        }
    }
    bool has_one_type =
        setup->failure < SCENARIO_FAILURE_SCENARIO && (setup->n_faults == 1 || setup->adds_failure);
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const char *path = grid->axes[a].path;
        has_one_type = has_one_type && strcmp(path, "failure") != 0 &&
                       strncmp(path, "faults", strlen("faults")) != 0;
    }
    util_text_format(text, "Means of %u", fewest);
    if (most > fewest) {
        util_text_format(text, " to %u", most);
    }
    util_text_add(text, most == 1 ? " run" : " runs");
    util_text_add(text, " with ");
    if (!grid_describe_history(grid, text)) {
        util_text_add(text, has_one_type ? scenario_failure_info(setup->failure)->phrase
                                         : "the simulated faults");
    }
    util_text_add(text, grid->first != NULL && most > fewest ? ", scaled to the same seeds" : "");
    util_text_add(text, has_others ? ", or with the failure that a column names" : "");
    util_text_add(text, grid->has_usual_io ? ". I/O is that of a run without a failure." : ".");
    if (setup->moment[0] != '\0') {
        util_text_format(text, " Every run has its failure %s.", setup->moment);
    }
    util_text_char(text, '\n');
}

// Appends the varied settings of a point, but for one axis and for those that `like` has too. In a
// sweep without settings, it appends the conditions.
static void name_values(const struct settings_builder *b, const struct grid_point *point,
                        uint32_t except, const struct grid_point *like, struct util_text *text)
{
    const struct grid *grid = b->selection->grid;
    const size_t start = text->size;
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const struct grid_axis *axis = &grid->axes[a];
        char value[UTIL_UNITS_SIZE];
        if (a != except && axis->n_values > 1 && point->values[a] != GRID_NONE &&
            (b->selection->has_choice ? !ranking_is_given(axis) : axis->is_condition) &&
            (like == NULL || like->values[a] != point->values[a])) {
            util_text_format(text, "%s%s=%s", text->size > start ? ", " : "", grid_axis_title(axis),
                             grid_value(axis, point->values[a], value));
        }
    }
}

static void name_line(const struct settings_builder *b, uint32_t line, struct util_text *text)
{
    if (b->n_conditions > 1) {
        util_text_format(text, " for %s",
                         b->selection->grid->conditions[b->conditions[line]].label);
    }
}

static void describe_centers(const struct settings_builder *b, struct util_text *text)
{
    const struct selection *selection = b->selection;
    const struct grid *grid = selection->grid;
    uint32_t n_varied = 0;
    bool are_recommended = true;
    bool are_equal = true;
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        const struct grid_axis *axis = &grid->axes[a];
        const bool is_varied =
            axis->n_values > 1 &&
            (selection->has_choice ? !ranking_is_given(axis) : axis->is_condition);
        n_varied += is_varied ? 1 : 0;
        for (uint32_t i = 0; is_varied && i < b->n_conditions; i++) {
            const struct ranking *ranking = &selection->rankings[b->conditions[i]];
            are_recommended &= ranking->recommended == ranking->center;
            are_equal &= settings_center(selection, b->conditions[i])->values[a] ==
                         settings_center(selection, selection->shown)->values[a];
        }
    }
    if (n_varied < 2) {
        return;
    }
    util_text_format(text, "Each column varies one %s. The others have %s values: ",
                     selection->has_choice ? "setting" : "condition",
                     are_recommended ? "their recommended" : "these");
    for (uint32_t i = 0; i < (are_equal ? 1 : b->n_conditions); i++) {
        util_text_add(text, i > 0 ? "; " : "");
        name_values(b, settings_center(selection, b->conditions[i]), GRID_NONE, NULL, text);
        if (!are_equal) {
            name_line(b, i, text);
        }
    }
    util_text_add(text, ".\n");
}

// A stepwise sweep varies a setting before it has chosen the later ones.
static void describe_exceptions(const struct settings_builder *b, struct util_text *text)
{
    const struct grid *grid = b->selection->grid;
    struct util_text values = {0};
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        for (uint32_t i = 0; b->anchors[a][0] != NULL && i < b->n_conditions; i++) {
            util_text_clear(&values);
            name_values(b, b->anchors[a][i], a, settings_center(b->selection, b->conditions[i]),
                        &values);
            if (values.size > 0) {
                util_text_format(text, "The column %s has %s", grid_axis_title(&grid->axes[a]),
                                 util_text_string(&values));
                name_line(b, i, text);
                util_text_add(text, " instead.\n");
            }
        }
    }
    util_text_release(&values);
}

static void describe_start(const struct settings_builder *b, struct util_text *text)
{
    const struct grid *grid = b->selection->grid;
    const struct grid_condition *shown = &grid->conditions[b->selection->shown];
    const uint32_t fixed = shown->grid->fixed;
    struct util_text values = {0};
    if (grid->has_fixes) {
        util_text_add(text, "All configurations have the fixes. ");
    }
    if (!b->chart->columns[b->chart->n_columns - 1].is_sensitivity) {
        return;
    }
    if (fixed != GRID_NONE) {
        name_values(b, &grid->points[shown->points[fixed]], GRID_NONE,
                    settings_center(b->selection, b->selection->shown), &values);
    }
    util_text_format(
        text, "The columns with failure types start from the values before tuning%s%s%s%s. ",
        values.size > 0 ? " (" : "", util_text_string(&values), values.size > 0 ? ")" : "",
        grid->n_conditions > 1 ? ", under the scenario's own conditions" : "");
    util_text_release(&values);
}

// A crowded panel has no room for the label of this line.
static void describe_running(const struct settings_column *column, struct util_text *text)
{
    for (uint32_t i = 0; i < column->n_lines * column->n_values; i++) {
        if (column->lines[i / column->n_values].cells[i % column->n_values].running_ns > 0) {
            util_text_add(text, "Lost work below the dashed line was still running. ");
            return;
        }
    }
}

void settings_write_caption(const struct settings_builder *builder)
{
    struct util_text *text = &builder->chart->caption;
    describe_runs(builder, text);
    describe_centers(builder, text);
    describe_exceptions(builder, text);
    describe_start(builder, text);
    describe_running(builder->chart->columns, text);
    util_text_bytes(text, builder->omissions.data, builder->omissions.size);
}
