// SPDX-License-Identifier: GPL-3.0-or-later
//
// What surrounds the runs of a survey: axes, causes, phases, crashes, findings, builds, and what
// was planned without a result.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/timeouts.h"
#include "results/database/definition.h"
#include "results/survey/parts.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "sim/assert.h"
#include "util/allocate.h"
#include "util/hash_table.h"
#include "util/label.h"
#include "util/sort.h"

// --- axes ----------------------------------------------------------------------------------------

struct axis_value {
    uint32_t *index; // of the point, into the values of the axis
    double number;
    const char *text;
};

static void read_kind(const char *name, struct survey_axis *axis)
{
    static const enum results_quantity quantities[] = {
        [SCENARIO_AXIS_TEXT] = RESULTS_QUANTITY_PLAIN,
        [SCENARIO_AXIS_NS] = RESULTS_QUANTITY_DURATION,
        [SCENARIO_AXIS_BYTES] = RESULTS_QUANTITY_SIZE,
        [SCENARIO_AXIS_COUNT] = RESULTS_QUANTITY_COUNT,
        [SCENARIO_AXIS_NANO] = RESULTS_QUANTITY_PLAIN};

    for (enum scenario_axis_kind kind = 0; kind <= SCENARIO_AXIS_NANO; kind++) {
        axis->kind = strcmp(results_axis_kind_name(kind), name) == 0 ? kind : axis->kind;
    }
    axis->quantity = quantities[axis->kind];
}

static void load_axis_names(struct survey *survey)
{
    struct results_statement s = survey_statement(
        survey, "SELECT id, name, path, kind, unit, role = 'condition' FROM axis"
                " WHERE sweep_id IN (SELECT point.sweep_id FROM point WHERE %s) ORDER BY n, id");

    survey->axes = SURVEY_NEW(survey, struct survey_axis, SURVEY_AXES_MAX);
    while (results_statement_row(&s)) {
        struct survey_axis *axis = &survey->axes[survey->n_axes];

        if (survey->n_axes == SURVEY_AXES_MAX) {
            results_database_check(survey->queries, SQLITE_TOOBIG);
            break;
        }
        axis->id = sqlite3_column_int64(s.statement, 0);
        axis->name = survey_column(survey, &s, 1);
        axis->path = survey_column(survey, &s, 2);
        axis->key = scenario_flink_key_of_path(axis->path);
        read_kind(results_column_text(s.statement, 3), axis);
        axis->is_log_setting = hazard_is_log_setting(axis->key);
        axis->is_timeout = hazard_is_timeout(axis->key, axis->kind == SCENARIO_AXIS_NS);
        axis->is_condition = sqlite3_column_int(s.statement, 5) != 0;
        axis->unit = survey_column(survey, &s, 4);
        survey->n_axes++;
    }
    results_statement_release(&s);
}

// Whether `label` is `text` without blanks, as a value is called when nobody gave it a label.
static bool is_plain_label(const char *label, size_t size, const char *text)
{
    size_t n = 0;

    for (; *text != '\0'; text++) {
        if (*text != ' ') {
            if (n == size || label[n] != *text) {
                return false;
            }
            n++;
        }
    }
    return n == size;
}

// What people see of a value: the label that the sweep file gives it, which stands in the point's
// own; else the value, a duration as "7.11 s" where Flink's option needs "7110 ms".
static const char *value_label(struct survey *survey, const struct survey_axis *axis,
                               const char *point_label, const struct axis_value *value)
{
    char exact[SCENARIO_UNITS_TEXT] = "";
    size_t size;
    const char *found = results_label_value(point_label, axis->name, &size);

    if (found == NULL || is_plain_label(found, size, value->text)) {
        return value->text;
    }
    if (axis->quantity == RESULTS_QUANTITY_DURATION && isfinite(value->number)) {
        scenario_units_measured_text(llround(value->number), exact);
    }
    if (is_plain_label(found, size, exact)) {
        return survey_copy(survey, exact);
    }
    return memcpy(SURVEY_NEW(survey, char, size + 1), found, size);
}

// Returns the number of values. `indices` has a row for each point, with a column for each axis.
static uint32_t read_axis_values(struct survey *survey, uint32_t a, uint32_t *indices,
                                 struct axis_value *values)
{
    const struct survey_axis *axis = &survey->axes[a];
    struct results_statement s = survey_statement(
        survey, "SELECT point_id, text, value FROM axis_value JOIN point ON point.id = point_id"
                " WHERE %s AND axis_id = ? ORDER BY " SURVEY_POINT_ORDER);
    struct survey_point *point;
    uint32_t n = 0;

    RESULTS_BIND(&s, axis->id);
    while (n < survey->n_points && (point = survey_next_point(survey, &s)) != NULL) {
        struct axis_value *value = &values[n++];
        bool null = sqlite3_column_type(s.statement, 2) == SQLITE_NULL;

        value->index = &indices[(size_t)(point - survey->points) * survey->n_axes + a];
        value->text = survey_column(survey, &s, 1);
        value->number = null ? (double)NAN : sqlite3_column_double(s.statement, 2);
        // Decimal numbers are stored in 1e-9; other quantities know their unit.
        value->number /= axis->quantity == RESULTS_QUANTITY_PLAIN ? 1e9 : 1;
        point->settings[a] = (struct survey_setting){
            .text = value->text, .number = sqlite3_column_int64(s.statement, 2)};
        value->text = value_label(survey, axis, point->label, value);
    }
    results_statement_release(&s);
    return n;
}

static bool is_smaller(const void *a, const void *b, const void *context)
{
    (void)context;
    return ((const struct axis_value *)a)->number < ((const struct axis_value *)b)->number;
}

struct axis_entry { // its key is the text of a value
    UT_hash_handle hh;
};

// Lists the distinct texts of the values in their order, and gives each point the index of its own.
static void index_values(struct survey_axis *axis, double *numbers, const struct axis_value *values,
                         uint32_t n)
{
    struct axis_entry *table = NULL;
    struct axis_entry *entries = util_calloc((size_t)n + 1, sizeof(*entries));

    for (const struct axis_value *value = values; value < values + n; value++) {
        const unsigned size = (unsigned)strlen(value->text);
        struct axis_entry *entry;

        HASH_FIND(hh, table, value->text, size, entry);
        if (entry == NULL) {
            axis->texts[axis->n_values] = value->text;
            numbers[axis->n_values] = value->number;
            entry = &entries[axis->n_values++];
            HASH_ADD_KEYPTR(hh, table, value->text, size, entry);
        }
        *value->index = (uint32_t)(entry - entries);
    }
    HASH_CLEAR(hh, table);
    free(entries);
}

const char *survey_value(const struct survey_axis *axis, uint32_t value,
                         char buffer[RESULTS_UNITS_SIZE])
{
    return axis->numeric && axis->n_values > SURVEY_GROUPS_MAX
               ? results_quantity(buffer, axis->quantity, axis->numbers[value])
               : axis->texts[value];
}

const char *survey_stored_value(const struct survey *survey, uint32_t axis, uint32_t value)
{
    uint32_t i = 0;

    while (survey->points[i].values[axis] != value) {
        i++;
        SIM_ASSERT(i < survey->n_points);
    }
    return survey->points[i].settings[axis].text;
}

void survey_group_values(struct survey *survey, struct survey_axis *axis)
{
    uint32_t n = axis->n_values;
    uint32_t groups = n <= SURVEY_GROUPS_MAX ? n : axis->numeric ? SURVEY_GROUPS : 0;
    uint32_t *of = SURVEY_NEW(survey, uint32_t, (uint64_t)n + 1);
    const char **texts = SURVEY_NEW(survey, const char *, (uint64_t)groups + 1);
    double *numbers = SURVEY_NEW(survey, double, (uint64_t)groups + 1);

    axis->group_of = of;
    axis->group_texts = texts;
    axis->group_numbers = numbers;
    axis->n_groups = groups;
    for (uint32_t g = 0; g < groups; g++) {
        uint32_t from = (uint32_t)((uint64_t)n * g / groups);
        uint32_t to = (uint32_t)((uint64_t)n * (g + 1) / groups);
        struct results_text text;
        char first[RESULTS_UNITS_SIZE];
        char last[RESULTS_UNITS_SIZE];

        for (uint32_t v = from; v < to; v++) {
            of[v] = g;
        }
        results_text_init(&text);
        results_text_format(&text, to - from > 1 ? "%s to %s" : "%s",
                            survey_value(axis, from, first), survey_value(axis, to - 1, last));
        texts[g] = survey_copy(survey, results_text_string(&text));
        results_text_release(&text);
        numbers[g] = axis->numbers[from + (to - from) / 2];
    }
}

static void load_axis(struct survey *survey, uint32_t a, uint32_t *indices)
{
    struct survey_axis *axis = &survey->axes[a];
    struct axis_value *values = util_malloc(((size_t)survey->n_points + 1) * sizeof(*values));
    double *numbers = SURVEY_NEW(survey, double, (uint64_t)survey->n_points + 1);
    const uint32_t n = read_axis_values(survey, a, indices, values);

    axis->texts = SURVEY_NEW(survey, const char *, (uint64_t)survey->n_points + 1);
    axis->numbers = numbers;
    axis->numeric = true;
    for (uint32_t i = 0; i < n; i++) {
        axis->numeric = axis->numeric && isfinite(values[i].number);
    }
    if (axis->numeric) {
        util_sort(values, n, sizeof(*values), is_smaller, NULL);
    }
    index_values(axis, numbers, values, n);
    survey_group_values(survey, axis);
    free(values);
}

void survey_label_point(struct survey *survey, struct survey_point *point)
{
    struct results_text label;

    results_text_init(&label);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];

        if (point->values[a] != SURVEY_NONE && axis->n_values > 1) {
            char words[RESULTS_UNITS_SIZE];
            const char *text = survey_value(axis, point->values[a], words);

            results_text_format(&label, "%s%s=%s", label.size > 0 ? ", " : "",
                                survey_axis_title(axis), text);
        }
    }
    if (label.size > 0) {
        point->label = survey_copy(survey, results_text_string(&label));
    }
    results_text_release(&label);
}

void survey_load_axes(struct survey *survey)
{
    load_axis_names(survey);
    const uint64_t n_indices = (uint64_t)survey->n_points * survey->n_axes;
    uint32_t *indices = SURVEY_NEW(survey, uint32_t, n_indices + 1);

    for (uint64_t i = 0; i < n_indices; i++) {
        indices[i] = SURVEY_NONE;
    }
    for (uint32_t i = 0; i < survey->n_points; i++) {
        survey->points[i].values = &indices[(size_t)i * survey->n_axes];
        survey->points[i].settings =
            SURVEY_NEW(survey, struct survey_setting, (uint64_t)survey->n_axes + 1);
    }
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        load_axis(survey, a, indices);
    }
    for (uint32_t i = 0; i < survey->n_points; i++) {
        survey_label_point(survey, &survey->points[i]);
    }
}

// --- causes, phases, crashes, findings -----------------------------------------------------------

static void load_causes(struct survey *survey)
{
    struct results_statement s = survey_statement(
        survey, "SELECT run.point_id, cause, total(ns) FROM lost_work" SURVEY_OF_RUNS_SQL
                " GROUP BY run.point_id, cause");

    for (struct survey_point *point; (point = survey_next_point(survey, &s)) != NULL;) {
        for (enum model_cause c = 0; c < MODEL_CAUSE_COUNT; c++) {
            if (strcmp(results_column_text(s.statement, 1), model_cause_name(c)) == 0) {
                point->causes[c] = sqlite3_column_double(s.statement, 2) / point->n_runs;
            }
        }
    }
}

static void load_phases(struct survey *survey)
{
    _Static_assert(MODEL_PHASE_COUNT == 7, "the statement names every phase");
    struct results_statement s = survey_statement(
        survey, "SELECT run.point_id, avg(detect_ns), avg(elect_ns), avg(start_ns), avg(replay_ns),"
                " avg(wait_workers_ns), avg(reconcile_ns), avg(redeploy_ns) FROM "
                "failover" SURVEY_OF_RUNS_SQL " AND run.state = 'FINISHED' GROUP BY run.point_id");

    for (struct survey_point *point; (point = survey_next_point(survey, &s)) != NULL;) {
        for (int p = 0; p < MODEL_PHASE_COUNT; p++) {
            point->finished_phases[p] = sqlite3_column_double(s.statement, 1 + p);
        }
    }
}

// Where a run has several failovers, its loss cannot be told apart by crash.
static void load_crashes(struct survey *survey)
{
    struct results_statement s = survey_statement(
        survey, "SELECT run.point_id, failover.at_ns, effective_delay_ns, run.job_lost_work_ns"
                " FROM failover" SURVEY_OF_RUNS_SQL " AND failover.n = 0 AND job_failovers = 1"
                " ORDER BY run.point_id, run.seed, run.id");
    const struct survey_point *point;
    uint64_t room = 0;

    for (uint32_t i = 0; i < survey->n_points; i++) {
        room += survey->points[i].n_failover;
    }
    survey->crashes = SURVEY_NEW(survey, struct survey_crash, room + 1);
    while (survey->n_crashes < room && (point = survey_next_point(survey, &s)) != NULL) {
        const bool known = sqlite3_column_type(s.statement, 2) != SQLITE_NULL;

        survey->crashes[survey->n_crashes++] = (struct survey_crash){
            .point = (uint32_t)(point - survey->points),
            .at_ns = sqlite3_column_double(s.statement, 1),
            .delay_ns = known ? sqlite3_column_double(s.statement, 2) : (double)NAN,
            .lost_ns = sqlite3_column_double(s.statement, 3)};
    }
    results_statement_release(&s);
}

static void load_violations(struct survey *survey)
{
    struct results_statement s = survey_statement(
        survey, "SELECT run.point_id, invariant, hazard, count(DISTINCT run_id), min(seed), rule,"
                " count(*) OVER (PARTITION BY run.point_id) FROM finding" SURVEY_OF_RUNS_SQL
                " GROUP BY 1, 2, 3, 6 ORDER BY 1, 4 DESC, 2, 3, 6");

    for (struct survey_point *point; (point = survey_next_point(survey, &s)) != NULL;) {
        if (point->violations == NULL) {
            point->violations = SURVEY_NEW(survey, struct results_violation,
                                           (uint64_t)sqlite3_column_int64(s.statement, 6));
        }
        point->violations[point->n_violations++] = (struct results_violation){
            .invariant = survey_column(survey, &s, 1),
            .hazard = survey_column(survey, &s, 2),
            .runs = (uint32_t)sqlite3_column_int64(s.statement, 3),
            .seed = (uint64_t)sqlite3_column_int64(s.statement, 4),
            .root = model_root_cause_named(results_column_text(s.statement, 5))};
    }
}

static void load_bugs(struct survey *survey)
{
    struct results_statement s = survey_statement(
        survey, "SELECT run.point_id, count(DISTINCT run_id) FROM finding" SURVEY_OF_RUNS_SQL
                " AND hazard IS NULL GROUP BY run.point_id");

    for (struct survey_point *point; (point = survey_next_point(survey, &s)) != NULL;) {
        point->n_bugs = (uint32_t)sqlite3_column_int64(s.statement, 1);
    }
}

// One text of several rows.
static const char *join_rows(struct survey *survey, const char *sql, const char *separator)
{
    struct results_statement s = survey_statement(survey, sql);
    struct results_text list = {0};

    while (results_statement_row(&s)) {
        results_text_format(&list, "%s%s", list.size > 0 ? separator : "",
                            results_column_text(s.statement, 0));
    }
    const char *joined = survey_copy(survey, results_text_string(&list));

    results_text_release(&list);
    results_statement_release(&s);
    return joined;
}

static void load_provenance(struct survey *survey)
{
    survey->versions =
        join_rows(survey, "SELECT DISTINCT run.recoup FROM" SURVEY_RUNS_SQL " ORDER BY 1", ", ");
    survey->builds = join_rows(
        survey,
        "SELECT DISTINCT compiler || ', ' || target || ', SQLite ' || sqlite || ', GSL ' || gsl"
        " FROM build WHERE id IN (SELECT build_id FROM execution" SURVEY_OF_RUNS_SQL ") ORDER BY 1",
        "; ");
    survey->started =
        join_rows(survey, "SELECT min(execution.started_at) FROM execution" SURVEY_OF_RUNS_SQL, "");
    survey->ended =
        join_rows(survey, "SELECT max(execution.started_at) FROM execution" SURVEY_OF_RUNS_SQL, "");
}

static void load_plan(struct survey *survey)
{
    _Static_assert(SURVEY_BROKEN == 5, "the statement counts every state, in their order");
    struct results_statement s = survey_statement(
        survey, "SELECT point_id, sum(state IN ('planned', 'running')), sum(state = 'crashed'),"
                " sum(state = 'timeout'), sum(state = 'skipped'), sum(state = 'differs')"
                " FROM plan JOIN point ON point.id = point_id WHERE %s GROUP BY 1");

    for (struct survey_point *point; (point = survey_next_point(survey, &s)) != NULL;) {
        for (int state = 0; state < SURVEY_BROKEN; state++) {
            point->n_broken[state] = (uint32_t)sqlite3_column_int64(s.statement, 1 + state);
        }
    }
}

void survey_load_details(struct survey *survey)
{
    load_causes(survey);
    load_phases(survey);
    load_crashes(survey);
    load_violations(survey);
    load_bugs(survey);
    load_provenance(survey);
    load_plan(survey);
}
