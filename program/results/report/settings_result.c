// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the settings chart states outside its columns: the sweep's answer, its gain, and the
// settings without an effect. The chart is often shared without the screen that has them.
#include "results/recommend/text/losses.h"
#include "results/recommend/text/answer.h"
#include "results/recommend/text/text.h"
#include "results/report/settings_builder.h"

// --- the answer ----------------------------------------------------------------------------------

static void add_bars(struct settings_chart *chart, const struct tradeoff *t)
{
    if (t->overall.baseline == NULL) {
        return;
    }
    const struct survey_point *fixed = &t->survey->points[t->survey->fixed];
    chart->bars[chart->n_bars++] = (struct settings_bar){"Current", t->overall.baseline};
    chart->bars[chart->n_bars++] = (struct settings_bar){"With the fixes", fixed};
    if (t->overall.candidate != fixed) {
        chart->bars[chart->n_bars++] = (struct settings_bar){"Also tuned", t->overall.candidate};
    }
}

void settings_state_result(struct settings_builder *builder, const struct tradeoff_changes *changes)
{
    const struct study *study = builder->study;
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const enum recommendation_status status = study_status(study);
    struct results_text title = {0};
    sweep_describe_action(study, changes, &title);
    builder->chart->title = settings_keep(builder, &title);

    struct results_text findings = {0};
    study_describe_gain(study, "Result: ", &findings);
    results_text_add(&findings, findings.size > 0 ? "\n" : "");
    if (status == RECOMMENDATION_CHANGE || status == RECOMMENDATION_UNTESTED) {
        add_bars(builder->chart, t);
    }
    losses_describe_flat(t, &changes->context, &findings);

    struct results_text subtitle = {0};
    if (study->survey->n_conditions > 1 && (findings.size > 0 || builder->chart->n_bars > 0)) {
        results_text_format(&subtitle, "Condition: %s. ",
                            study->survey->conditions[study->shown].label);
    }
    results_text_add(&subtitle, results_text_string(&findings));
    results_text_release(&findings);
    builder->chart->subtitle = settings_keep(builder, &subtitle);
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
