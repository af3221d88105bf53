// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tables of the sensitivity sweeps, which show a timeout under two types of failure.
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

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
            survey_distance(survey, own, point) == (own->values[0] != point->values[0] ? 1 : 0) &&
            own->n_runs > 0) {
            return own;
        }
    }
    return NULL;
}

static void note_reason(struct row row, const char *value, struct results_text *text)
{
    const struct tradeoff_row verdict = tradeoff_sensitivity_row(row.survey, row.points[0]);
    if (verdict.grade == TRADEOFF_NOT_ADVISED) {
        table_begin_sentence(text);
        results_shown(text, value);
        results_text_add(text, " was not chosen: ");
        tradeoff_describe_reason(row.survey, row.points[0], verdict, text);
        results_text_char(text, '.');
    }
}

// "Current" is the job as written.
static const char *name_own_value(const struct table_builder *b, const struct survey *survey)
{
    if (b->survey->fixed == b->survey->current) {
        return "current";
    }
    return strcmp(survey->current_value, survey->fixed_value) == 0 ? "unchanged"
                                                                   : "with the other fixes";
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
        table_describe_marks(strcmp(stored, survey->current_value) == 0 ? name_own_value(b, survey)
                                                                        : NULL,
                             is_own ? study_sensitivity_label(b->study) : NULL, &marks);
        note_reason(row, survey->axes[0].texts[v], &table->notes);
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

// --- one row for each timeout --------------------------------------------------------------------

static enum scenario_failure_type failure_of(const struct survey *survey,
                                             const struct survey_point *point)
{
    return scenario_failure_find(survey->axes[1].texts[point->values[1]]);
}

static bool fits_one_row(const struct table_builder *b, const struct survey *survey)
{
    bool fits = b->is_brief && !survey->lacks_runs && survey->n_axes == 2 &&
                survey->axes[0].is_timeout && survey->axes[0].numeric;
    for (uint32_t i = 0; fits && i < survey->n_points; i++) {
        const struct survey_point *point = &survey->points[i];
        fits = find_recommended(survey, point) != NULL &&
               failure_of(survey, point) != SCENARIO_FAILURE_COUNT;
    }
    return fits;
}

static const char *abbreviate(enum scenario_failure_type type)
{
    static const char *const names[SCENARIO_FAILURE_COUNT] = {
        [SCENARIO_FAILURE_PAUSED] = "JM pause",
        [SCENARIO_FAILURE_NODE_LOST] = "node loss",
        [SCENARIO_FAILURE_WORKER_LOST] = "TM loss",
        [SCENARIO_FAILURE_WORKER_NODE_LOST] = "TM node loss"};
    return names[type] != NULL ? names[type] : scenario_failure_info(type)->word;
}

// Harm matters most, and "about the same" must hold for every failure.
static int rank(const struct claim *claim)
{
    static const int ranks[] = {
        [CLAIM_WORSE] = 4, [CLAIM_BETTER] = 3, [CLAIM_UNKNOWN] = 2, [CLAIM_UNCLEAR] = 1};
    return ranks[claim->state];
}

// Adds the failure under which a value fails more runs. Otherwise adds its change in delay, under
// the failure with the most harm, or else with the largest gain.
static void add_cost(struct row row, const char *value, struct sweep_table *table)
{
    static const char *const words[] = {[CLAIM_UNKNOWN] = "too few runs",
                                        [CLAIM_SAME] = "within 5%",
                                        [CLAIM_UNCLEAR] = "no clear change"};
    const char *failure = NULL;
    const char *fatal = NULL;
    struct claim worst = claim_unknown();
    struct results_text cost = {0};
    for (uint32_t i = 0; i < row.n; i++) {
        const struct survey_point *point = &row.survey->points[row.points[i]];
        const struct claims claims =
            claims_compare(find_recommended(row.survey, point), point, NULL);
        const struct claim *delay = &claims.of[CLAIM_DELAY];
        const char *name = abbreviate(failure_of(row.survey, point));
        fatal = claims.of[CLAIM_OUTCOMES].state == CLAIM_WORSE ? name : fatal;
        if (i == 0 || results_rank(rank(delay), fabs(delay->change.value), rank(&worst),
                                   fabs(worst.change.value)) > 0) {
            worst = *delay;
            failure = name;
        }
    }
    if (fatal != NULL) {
        results_text_format(&cost, ": fails (%s)", fatal);
    } else if (!claim_is_clear(&worst)) {
        results_text_format(&cost, ": %s", words[worst.state]);
    } else if (worst.state == CLAIM_BETTER) {
        results_text_format(&cost, ": %+.0f%%, not chosen", worst.change.value);
    } else if (isfinite(worst.change.interval.high)) {
        results_text_format(&cost, ": %+.0f%% (%s)", worst.change.value, failure);
    } else {
        results_text_format(&cost, ": more (%s)", failure);
    }
    table_add_label(&table->cells, value, &cost);
}

static void add_timeout_row(const struct table_builder *b, const struct survey *survey,
                            struct sweep_table *table, struct survey_effect *effects)
{
    const struct survey_axis *axis = &survey->axes[0];
    const uint32_t own = find_recommended(survey, &survey->points[0])->values[0];
    const uint32_t ends[] = {0, axis->n_values - 1};
    table_add_label(&table->cells, survey_axis_title(axis), NULL);
    table_add_label(&table->cells, axis->texts[own], NULL);
    for (size_t i = 0; i < 2; i++) {
        if (ends[i] != own) {
            add_cost(select_side(b, survey, ends[i], SURVEY_NONE), axis->texts[ends[i]], table);
        } else {
            util_table_add(&table->cells, "not run");
        }
    }
    for (const struct survey_point *p = survey->points; p < survey->points + survey->n_points;
         p++) {
        if (p->values[0] == own) {
            effects[failure_of(survey, p)] =
                (struct survey_effect){.runs = p->outcomes.runs, .bad_after = p->outcomes.bad};
        }
    }
}

static void add_timeout_rows(struct table_builder *b)
{
    const bool is_final = recommendation_is_final(&b->tradeoff->recommendation);
    const char *const headings[] = {"Timeout", is_final ? "Use" : "Value", "Delay if shorter",
                                    "Delay if longer"};
    const uint32_t n_columns = sizeof(headings) / sizeof(headings[0]);
    const struct survey *whole = b->study->survey;
    struct sweep_table *table = table_begin_with(b, n_columns, 0, SWEEP_TABLE_TIMEOUTS);
    struct survey_effect effects[SCENARIO_FAILURE_COUNT] = {{0}};
    bool has_row = false;
    for (uint32_t c = 0; c < n_columns; c++) {
        util_table_add(&table->cells, headings[c]);
    }
    for (uint32_t i = 0; !whole->hides_sensitivities && i < whole->n_sensitivities; i++) {
        if (fits_one_row(b, &whole->sensitivities[i])) {
            add_timeout_row(b, &whole->sensitivities[i], table, effects);
            has_row = true;
        }
    }
    // The notes of a final answer have the runs that still end badly, and so has a sink's table.
    if (!is_final && b->tradeoff->recommendation.blocker != hazard_find("SINK-TWICE")) {
        tradeoff_describe_remaining(b->tradeoff, effects, false, &table->notes);
        table_begin_sentence(&table->notes);
    }
    results_text_add(
        &table->notes,
        "JM: JobManager. TM: TaskManager. For the reasons and all rows, add --verbose.");
    if (!has_row) {
        table_discard(b->out);
    }
}

// --- all tables ----------------------------------------------------------------------------------

void table_add_sensitivities(struct table_builder *b)
{
    const struct survey *whole = b->study->survey;
    uint32_t first = b->out->n;
    for (uint32_t i = 0; !whole->hides_sensitivities && i < whole->n_sensitivities; i++) {
        if (whole->sensitivities[i].n_axes > 0 && !fits_one_row(b, &whole->sensitivities[i])) {
            add_sensitivity(b, &whole->sensitivities[i]);
        }
    }
    const bool has_means = b->out->n > first;
    struct sweep_table *table = &b->out->tables[first];
    add_timeout_rows(b);
    if (has_means || (b->out->n > first && whole->n_conditions > 1)) {
        results_text_format(
            &table->caption, "The following runs start from %s%s%s.%s",
            b->survey->fixed != b->survey->current ? "the fixes" : "your settings",
            b->tradeoff->balanced != b->survey->fixed ? ", before tuning" : "",
            whole->n_conditions > 1 ? ", under the scenario's own conditions" : "",
            has_means && !b->omits_margins[table->kind] ? " Means with 95% CI." : "");
    }
    if (has_means && b->survey->fixed != SURVEY_NONE) {
        table_describe_other_settings(b, &b->survey->points[b->survey->fixed], SURVEY_NONE,
                                      &table->others);
    }
}
