// SPDX-License-Identifier: GPL-3.0-or-later
//
// The table of a sweep's answer: a row for each cost, with its current and its recommended mean.
#include <inttypes.h>
#include <string.h>

#include "results/recommend/text/losses.h"
#include "results/recommend/text/answer.h"
#include "results/recommend/text/parts.h"
#include "util/allocate.h"
#include "util/shown.h"

struct column {
    const char *heading;
    const struct survey_point *point; // NULL for the runs of a test, which have no causes
    uint32_t runs, bad;
    bool is_lower_bound;          // the delay, because runs were cut off
    double means[SURVEY_METRICS]; // NAN: not computed
};

struct comparison {
    struct column columns[2];
    uint32_t n_columns;
    struct claims claims; // if there are two
};

static void add_point(struct comparison *c, const char *heading, const struct survey_point *point)
{
    struct column *column = &c->columns[c->n_columns++];
    *column = (struct column){.heading = heading,
                              .point = point,
                              .runs = point->outcomes.runs,
                              .bad = point->outcomes.bad,
                              .is_lower_bound = table_has_lower_bound(&point->outcomes)};
    for (enum survey_metric metric = 0; metric < SURVEY_METRICS; metric++) {
        column->means[metric] = point->all[metric].n > 0 ? point->all[metric].mean : (double)NAN;
    }
}

// If the sweep lacks the current values, only its test for harm has compared them, and with the
// fixes.
static struct comparison compare_by_test(const struct survey_test *test, const char *baseline)
{
    const struct survey_effect *swept = &test->effects[test->swept];
    struct comparison c = {
        .columns = {{baseline, NULL, swept->runs, swept->bad_before, false, {0}},
                    {"Recommended", NULL, swept->runs, swept->bad_after, false, {0}}},
        .n_columns = 2,
        .claims = claims_of_test(test)};
    for (enum survey_metric metric = 0; metric < SURVEY_METRICS; metric++) {
        const struct survey_effect *effect =
            metric >= SURVEY_BYTES ? &test->effects[SCENARIO_FAILURE_NONE] : swept;
        c.columns[0].means[metric] = effect->before[metric];
        c.columns[1].means[metric] = effect->after[metric];
    }
    return c;
}

static struct comparison compare(const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    const uint32_t pasted = tradeoff_pasted_point(t);
    const enum recommendation_status status = t->recommendation.status;
    const bool has_change = pasted != survey->current &&
                            (status == RECOMMENDATION_CHANGE || status == RECOMMENDATION_UNTESTED);
    struct comparison c = {0};
    if (has_change && survey->current == SURVEY_NONE && t->recommendation.test != NULL) {
        return compare_by_test(t->recommendation.test,
                               survey->has_fixes ? "Fixes alone" : "Current");
    }
    if (survey->current != SURVEY_NONE && survey->points[survey->current].n_runs > 0) {
        add_point(&c, "Current", &survey->points[survey->current]);
    }
    if (has_change) {
        add_point(&c,
                  status == RECOMMENDATION_UNTESTED ? "Untested"
                  : t->verdict == TRADEOFF_HARMFUL  ? "With fixes"
                                                    : "Recommended",
                  &survey->points[pasted]);
    }
    if (c.n_columns == 2) {
        c.claims = claims_compare(&survey->points[survey->current], &survey->points[pasted], NULL);
    }
    return c;
}

static const char *name_scope(const struct tradeoff *t)
{
    const struct survey_point *point = &t->survey->points[t->balanced];
    const enum scenario_failure_type type = claims_find_scope(point, &t->setup);
    return point->n_members > 0                ? "All conditions"
           : t->setup.n_faults == 0            ? "No failure"
           : type != SCENARIO_FAILURE_SCENARIO ? scenario_failure_info(type)->label
           : t->setup.has_random_start         ? "Failure history"
                                               : "Simulated faults";
}

static bool has_hits(const struct comparison *c)
{
    const struct survey_point *point = c->columns[0].point;
    return point != NULL && point->n_members == 0 && point->faults.hits.runs > 0;
}

static void add_share(uint32_t n, uint32_t runs, struct util_table *cells)
{
    const double percent = 100.0 * n / runs;
    if (n == 0) {
        util_table_add(cells, "0");
    } else {
        util_table_format(cells, "%" PRIu32 " (%.*f%%)", n, percent < 10 ? 1 : 0, percent);
    }
}

// A percentile of all runs would be 0 for a history that is rarely met.
static void add_hit_delay(const struct comparison *c, struct util_unit unit,
                          struct util_table *cells)
{
    util_table_add(cells, "  p95 if hit by the history");
    for (uint32_t i = 0; i < c->n_columns; i++) {
        struct survey_estimate delay;
        survey_estimate_runs(c->columns[i].point, SURVEY_DELAY, SURVEY_HIT, &delay);
        util_table_add(cells,
                       delay.n > 0 ? util_estimate(NULL, unit, delay.p95, (double)NAN).text : "-");
    }
    util_table_end_row(cells);
}

static void add_outcomes(const struct tradeoff *t, const struct comparison *c,
                         struct util_table *cells)
{
    const uint32_t runs = c->columns[0].runs;
    // Shards and sweeps of early releases have points with different runs.
    const bool has_same_runs = runs == c->columns[c->n_columns - 1].runs;
    if (has_same_runs) {
        util_table_format(cells, "%s, %" PRIu32 " run%s", name_scope(t), runs, runs > 1 ? "s" : "");
    } else {
        util_table_add(cells, name_scope(t));
    }
    for (uint32_t i = 0; i < c->n_columns; i++) {
        util_table_add(cells, c->columns[i].heading);
    }
    if (c->n_columns == 2) {
        util_table_add(cells, runs > 1 ? "Change (95% CI)" : "Change");
    }
    if (has_hits(c)) {
        util_table_add(cells, "Runs hit by the history");
        for (uint32_t i = 0; i < c->n_columns; i++) {
            add_share(c->columns[i].point->faults.hits.hit, c->columns[i].runs, cells);
        }
        util_table_end_row(cells);
    }
    util_table_add(cells, "Failed or wrong runs");
    for (uint32_t i = 0; i < c->n_columns; i++) {
        if (has_hits(c)) {
            add_share(c->columns[i].bad, c->columns[i].runs, cells);
        } else if (has_same_runs) {
            util_table_format(cells, "%" PRIu32, c->columns[i].bad);
        } else {
            util_table_format(cells, "%" PRIu32 "/%" PRIu32, c->columns[i].bad, c->columns[i].runs);
        }
    }
    util_table_end_row(cells);
}

// A group has the decimals of its total, and is empty if it rounds to zero.
static void add_loss_groups(const struct comparison *c, struct util_unit unit,
                            struct util_table *cells)
{
    for (enum loss_group group = 0; c->columns[0].point != NULL && group < LOSS_GROUPS; group++) {
        double values[2];
        int decimals[2];
        bool is_empty = true;
        for (uint32_t i = 0; i < c->n_columns; i++) {
            const struct util_estimate total =
                util_estimate(NULL, unit, c->columns[i].means[SURVEY_LOST_WORK], (double)NAN);
            const char *point = strchr(total.text, '.');
            values[i] = loss_group_ns(c->columns[i].point, group) / unit.size;
            decimals[i] = point != NULL ? (int)strlen(point + 1) : 0;
            const bool is_zero = values[i] * pow(10, decimals[i]) < 0.5;
            decimals[i] = is_zero ? 0 : decimals[i];
            is_empty &= is_zero;
        }
        if (is_empty) {
            continue;
        }
        util_table_format(cells, "  %s", loss_group_name(group));
        for (uint32_t i = 0; i < c->n_columns; i++) {
            util_table_format(cells, "%.*f", decimals[i], values[i]);
        }
        util_table_end_row(cells);
    }
}

static void add_costs(const struct survey *whole, const struct comparison *c,
                      struct util_table *cells)
{
    static const struct {
        const char *title;
        enum survey_metric metric;
        enum claim_metric claim;
    } rows[] = {{"Lost work", SURVEY_LOST_WORK, CLAIM_LOST_WORK},
                {"Delay", SURVEY_DELAY, CLAIM_DELAY},
                {"Written", SURVEY_BYTES, CLAIM_BYTES},
                {"Requests", SURVEY_REQUESTS, CLAIM_REQUESTS}};
    for (size_t r = 0; r < sizeof(rows) / sizeof(rows[0]); r++) {
        const enum survey_metric metric = rows[r].metric;
        const struct util_unit unit = sweep_find_unit(whole, metric);
        if (metric < SURVEY_BYTES) {
            util_table_format(cells, "%s (%s)", rows[r].title, unit.name);
        } else {
            util_table_format(cells, "%s%s", rows[r].title,
                              whole->has_usual_io ? " without a failure" : "");
        }
        for (uint32_t i = 0; i < c->n_columns; i++) {
            const struct column *column = &c->columns[i];
            if (metric < SURVEY_BYTES) {
                util_table_format(
                    cells, "%s%s", metric == SURVEY_DELAY && column->is_lower_bound ? ">" : "",
                    util_estimate(NULL, unit, column->means[metric], (double)NAN).text);
            } else {
                table_add_io(cells, metric, column->means[metric]);
            }
        }
        if (c->n_columns == 2) {
            table_add_change(cells, &c->claims.of[rows[r].claim]);
        }
        if (metric == SURVEY_LOST_WORK) {
            add_loss_groups(c, unit, cells);
        }
        if (metric == SURVEY_DELAY && has_hits(c)) {
            add_hit_delay(c, unit, cells);
        }
    }
}

static void name_condition(const struct study *study, uint32_t index, struct results_text *caption)
{
    const struct survey_condition *condition = &study->survey->conditions[index];
    const struct tradeoff *t = &study->tradeoffs[index];
    results_shown(caption, condition->label);
    results_text_add(caption, condition->is_own ? ", as in the scenario" : "");
    if (!study->agrees && t->recommendation.blocker == NULL &&
        t->recommendation.changed_axes != 0) {
        results_text_add(caption, "; the choice is ");
        tradeoff_describe_values(t->survey, t->balanced, caption);
    }
    results_text_char(caption, ':');
}

void sweep_tables_init_sink(struct sweep_tables *tables, const struct sink_choice *choice)
{
    *tables = (struct sweep_tables){.tables = util_calloc(1, sizeof(*tables->tables))};
    struct table_builder b = {.out = tables, .condition = SURVEY_NONE};
    if (choice->status != SINK_NO_CHOICE) {
        struct sweep_table *table =
            table_begin_with(&b, 1, SINK_CHOICE_FIGURES, SWEEP_TABLE_ANSWER);
        results_text_add(&table->caption, choice->reason);
        sink_choice_add_cells(choice, &table->cells);
        results_text_format(&table->lines, "%s\n", choice->next);
    }
}

void sweep_comparison_init(struct sweep_tables *tables, const struct study *study)
{
    *tables =
        (struct sweep_tables){.tables = util_calloc(SWEEP_FEW_CONDITIONS, sizeof(*tables->tables))};
    struct table_builder b = {.out = tables, .condition = SURVEY_NONE};
    const uint32_t n_conditions = study->has_choice ? study->survey->n_conditions : 0;
    // The action is about the shown condition, so that comes first.
    for (uint32_t i = 0; i < n_conditions && !study_is_incomplete(study); i++) {
        const uint32_t index = i == 0 ? study->shown : i - (i <= study->shown);
        if (!study_has_runs(study, index) || (i > 0 && !table_answers_all_conditions(study))) {
            continue;
        }
        const struct tradeoff *t = &study->tradeoffs[index];
        const struct comparison c = compare(t);
        if (c.n_columns == 0) {
            continue;
        }
        struct sweep_table *table =
            table_begin_with(&b, 1, 2 * c.n_columns - 1, SWEEP_TABLE_ANSWER);
        if (study->survey->conditions[index].label[0] != '\0') {
            name_condition(study, index, &table->caption);
        }
        add_outcomes(t, &c, &table->cells);
        add_costs(study->survey, &c, &table->cells);
    }
}
