// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the settings chart states outside its columns: the sweep's answer, the effect of the fixes,
// and the settings without an effect. The chart is often shared without the screen that has them.
#include "results/recommend/text/text.h"
#include "results/report/settings_builder.h"

// --- the answer ----------------------------------------------------------------------------------

static void add_bars(struct settings_chart *chart, const struct study *study)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const uint32_t tuned = study->advice.screen.n_blocks > 0 ? t->recommended : t->best;
    const struct survey *survey = t->survey;

    if (survey->current == SURVEY_NONE || survey->fixed == SURVEY_NONE ||
        survey->current == survey->fixed || survey->points[survey->current].n_runs == 0 ||
        survey->points[survey->fixed].n_runs == 0) {
        return;
    }
    chart->bars[chart->n_bars++] =
        (struct settings_bar){"Current", &survey->points[survey->current]};
    chart->bars[chart->n_bars++] =
        (struct settings_bar){"With the fixes", &survey->points[survey->fixed]};
    if (tuned != SURVEY_NONE && tuned != survey->fixed && tuned != survey->current) {
        chart->bars[chart->n_bars++] = (struct settings_bar){"Also tuned", &survey->points[tuned]};
    }
}

void settings_state_result(struct settings_builder *builder)
{
    const struct study *study = builder->study;
    struct results_text text = {0};

    study_describe_answer(study, &text);
    builder->chart->title = settings_keep(builder, &text);
    if (study_departs_from_rows(study)) {
        study_describe_advised_effect(study, &text);
        results_text_add(&text, "No point below has the advised options.");
    } else {
        add_bars(builder->chart, study);
    }
    if (study->survey->n_conditions > 1 && builder->chart->n_bars > 0) {
        results_text_format(&text, "Condition: %s.", study->survey->conditions[study->shown].label);
    }
    builder->chart->subtitle = settings_keep(builder, &text);
}

// --- settings without an effect ------------------------------------------------------------------

// A value that the answer changes keeps its column, which marks the old and the new value.
static bool is_idle(const struct settings_column *column)
{
    for (uint32_t i = 0; i < column->n_lines; i++) {
        const struct settings_line *line = &column->lines[i];
        if (line->recommended != SURVEY_NONE && line->recommended != line->current) {
            return false;
        }
    }
    return column->axis->numeric && !settings_has_effect(column);
}

// Without its objections, the sentence would invite a harmful value.
static void describe_idle(const struct settings_column *column, struct results_text *text)
{
    char first[RESULTS_UNITS_SIZE];
    char last[RESULTS_UNITS_SIZE];
    results_text_format(text, "%s changes no cost by more than 5%% from %s to %s.",
                        survey_axis_title(column->axis),
                        survey_value(column->axis, column->values[0], first),
                        survey_value(column->axis, column->values[column->n_values - 1], last));
    settings_list_objections(column, " ", text);
    results_text_char(text, '\n');
}

void settings_replace_idle_columns(struct settings_builder *builder)
{
    struct settings_chart *chart = builder->chart;
    struct results_text sentences = {0};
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
            builder->anchors[column->axis - builder->study->survey->axes][0] = NULL;
        }
    }
    chart->n_columns = n_kept;
    chart->idle = settings_keep(builder, &sentences);
}
