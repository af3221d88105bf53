// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the settings chart states outside its columns: the sweep's answer, the effect of the fixes,
// and the settings without an effect. The chart is often shared without the screen that has them.
#include "commands/report/settings_builder.h"
#include "tuning/text/text.h"

// --- the answer ----------------------------------------------------------------------------------

static void add_bars(struct settings_chart *chart, const struct selection *selection)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const uint32_t tuned = selection_has_advice(selection) ? t->recommended : t->best;
    const struct grid *grid = t->grid;

    if (grid->current == GRID_NONE || grid->fixed == GRID_NONE || grid->current == grid->fixed ||
        grid->points[grid->current].n_runs == 0 || grid->points[grid->fixed].n_runs == 0) {
        return;
    }
    chart->bars[chart->n_bars++] =
        (struct settings_bar){"As written", &grid->points[grid->current]};
    chart->bars[chart->n_bars++] =
        (struct settings_bar){"With the fixes", &grid->points[grid->fixed]};
    if (tuned != GRID_NONE && tuned != grid->fixed && tuned != grid->current) {
        chart->bars[chart->n_bars++] = (struct settings_bar){"Also tuned", &grid->points[tuned]};
    }
}

static void describe_storage(const struct selection *selection, struct util_text *text)
{
    struct util_text storage = {0};

    ranking_describe_object_store(&selection->rankings[selection->shown], &storage);
    util_text_format(text, "%s%s", text->size > 0 && storage.size > 0 ? "\n" : "",
                     util_text_string(&storage));
    util_text_release(&storage);
}

void settings_state_result(struct settings_builder *builder)
{
    const struct selection *selection = builder->selection;
    struct util_text text = {0};

    selection_describe_answer(selection, &text);
    builder->chart->title = settings_keep(builder, &text);
    if (selection_departs_from_rows(selection)) {
        util_text_add(&text, "No configuration below has the advised options.");
    } else {
        add_bars(builder->chart, selection);
    }
    if (selection->grid->n_conditions > 1 && builder->chart->n_bars > 0) {
        util_text_format(&text, "Condition: %s.",
                         selection->grid->conditions[selection->shown].label);
    }
    describe_storage(selection, &text);
    builder->chart->subtitle = settings_keep(builder, &text);
}

// --- settings without an effect ------------------------------------------------------------------

// A value that the answer changes keeps its column, which marks the old and the new value.
static bool is_idle(const struct settings_column *column)
{
    for (uint32_t i = 0; i < column->n_lines; i++) {
        const struct settings_line *line = &column->lines[i];
        if (line->recommended != GRID_NONE && line->recommended != line->current) {
            return false;
        }
    }
    return column->axis->numeric && !settings_has_effect(column);
}

// Without its objections, the sentence would invite a harmful value.
static void describe_idle(const struct settings_column *column, struct util_text *text)
{
    char first[UTIL_UNITS_SIZE];
    char last[UTIL_UNITS_SIZE];
    util_text_format(text, "%s changes no cost by more than 5%% from %s to %s.",
                     grid_axis_title(column->axis),
                     grid_value(column->axis, column->values[0], first),
                     grid_value(column->axis, column->values[column->n_values - 1], last));
    settings_list_objections(column, " ", text);
    util_text_char(text, '\n');
}

void settings_replace_idle_columns(struct settings_builder *builder)
{
    struct settings_chart *chart = builder->chart;
    struct util_text sentences = {0};
    bool are_all_idle = true;
    for (uint32_t i = 0; i < chart->n_columns; i++) {
        are_all_idle = are_all_idle && is_idle(&chart->columns[i]);
    }
    uint32_t n_kept = 0;
    for (uint32_t i = 0; i < chart->n_columns; i++) {
        const struct settings_column *column = &chart->columns[i];
        if (!is_idle(column) || (are_all_idle && i == 0)) {
            chart->columns[n_kept++] = *column;
            continue;
        }
        describe_idle(column, &sentences);
        if (!column->is_sensitivity) {
            builder->anchors[column->axis - builder->selection->grid->axes][0] = NULL;
        }
    }
    chart->n_columns = n_kept;
    chart->idle = settings_keep(builder, &sentences);
}
