// SPDX-License-Identifier: GPL-3.0-or-later
//
// What surrounds the runs of a survey: axes, causes, phases, crashes, findings, builds, and what
// was planned without a result.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_sort.h>

#include "flink/hazards/timeouts.h"
#include "results/database/definition.h"
#include "results/survey/parts.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "sim/assert.h"
#include "util/allocate.h"
#include "util/hash_table.h"
#include "util/label.h"

// --- axes ----------------------------------------------------------------------------------------

struct axis_value {
    uint32_t point;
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

static int load_axis_names(struct survey *survey)
{
    struct results_statement s;

    survey->axes = SURVEY_NEW(survey, struct survey_axis, SURVEY_AXES_MAX);
    survey_statement(survey, &s,
                     "SELECT id, name, path, kind, unit, role = 'condition' FROM axis"
                     " WHERE sweep_id IN (SELECT point.sweep_id FROM point WHERE %s)"
                     " ORDER BY n, id");
    while (results_statement_row(&s)) {
        struct survey_axis *axis = &survey->axes[survey->n_axes];

        if (survey->n_axes == SURVEY_AXES_MAX) {
            s.code = SQLITE_TOOBIG;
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
    return results_statement_release(&s);
}

struct axis_entry { // its key is the text of a value
    uint32_t index; // in the axis' list
    UT_hash_handle hh;
};

// The index of the text in the axis' list. A new text is added, and takes the next of `entries`.
static uint32_t axis_add(struct survey_axis *axis, double *numbers, struct axis_entry **table,
                         struct axis_entry *entries, const struct axis_value *value)
{
    const unsigned size = (unsigned)strlen(value->text);
    struct axis_entry *entry;

    HASH_FIND(hh, *table, value->text, size, entry);
    if (entry == NULL) {
        entry = &entries[axis->n_values];
        entry->index = axis->n_values++;
        axis->texts[entry->index] = value->text;
        numbers[entry->index] = value->number;
        HASH_ADD_KEYPTR(hh, *table, value->text, size, entry);
    }
    return entry->index;
}

// Puts the values of an axis of numbers in order. rank[i] is where the i-th value stands then.
static void axis_sort(struct survey_axis *axis, double *numbers, uint32_t *rank)
{
    uint32_t n = axis->n_values;
    size_t *order = util_malloc(((size_t)n + 1) * sizeof(*order));
    const char **texts = util_malloc(((size_t)n + 1) * sizeof(*texts));
    double *sorted = util_malloc(((size_t)n + 1) * sizeof(*sorted));

    gsl_sort_index(order, numbers, 1, n);
    for (uint32_t i = 0; i < n; i++) {
        rank[order[i]] = i;
        texts[i] = axis->texts[order[i]];
        sorted[i] = numbers[order[i]];
    }
    memcpy(axis->texts, texts, n * sizeof(*texts));
    memcpy(numbers, sorted, n * sizeof(*sorted));
    free(order);
    free(texts);
    free(sorted);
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
    struct results_text label;
    const char *copy;

    if (found == NULL || is_plain_label(found, size, value->text)) {
        return value->text;
    }
    if (axis->quantity == RESULTS_QUANTITY_DURATION && isfinite(value->number)) {
        scenario_units_measured_text(llround(value->number), exact);
    }
    if (is_plain_label(found, size, exact)) {
        return survey_copy(survey, exact);
    }
    results_text_init(&label);
    results_text_bytes(&label, found, size);
    copy = survey_copy(survey, results_text_string(&label));
    results_text_release(&label);
    return copy;
}

static int read_axis_values(struct survey *survey, const struct survey_axis *axis,
                            struct axis_value *values, uint32_t *n)
{
    struct results_statement s;

    survey_statement(survey, &s,
                     "SELECT point_id, text, value FROM axis_value JOIN point ON"
                     " point.id = point_id WHERE %s AND axis_id = ?"
                     " ORDER BY " SURVEY_POINT_ORDER);
    results_statement_i64(&s, axis->id);
    while (*n < survey->n_points && results_statement_row(&s)) {
        struct axis_value *value = &values[*n];
        bool null = sqlite3_column_type(s.statement, 2) == SQLITE_NULL;

        value->point = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));
        value->text = survey_column(survey, &s, 1);
        value->number = null ? (double)NAN : sqlite3_column_double(s.statement, 2);
        // Decimal numbers are stored in 1e-9; other quantities know their unit.
        value->number /= axis->quantity == RESULTS_QUANTITY_PLAIN ? 1e9 : 1;
        if (value->point != SURVEY_NONE) {
            survey->points[value->point].settings[axis - survey->axes] = (struct survey_setting){
                .text = value->text, .number = sqlite3_column_int64(s.statement, 2)};
            value->text = value_label(survey, axis, survey->points[value->point].label, value);
            *n += 1;
        }
    }
    return results_statement_release(&s);
}

// Fills the list of the axis' values, and for each point the index of its own.
static void index_values(struct survey_axis *axis, double *numbers, const struct axis_value *values,
                         uint32_t n, uint32_t index, uint32_t *const *point_values)
{
    struct axis_entry *table = NULL;
    struct axis_entry *entries = util_calloc((size_t)n + 1, sizeof(*entries));
    uint32_t *rank = util_malloc(((size_t)n + 1) * sizeof(*rank));

    for (uint32_t i = 0; i < n; i++) {
        point_values[values[i].point][index] = axis_add(axis, numbers, &table, entries, &values[i]);
    }
    if (axis->numeric) {
        axis_sort(axis, numbers, rank);
        for (uint32_t i = 0; i < n; i++) {
            uint32_t *value = &point_values[values[i].point][index];

            *value = rank[*value];
        }
    }
    HASH_CLEAR(hh, table);
    free(entries);
    free(rank);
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

static int load_axis(struct survey *survey, uint32_t index, uint32_t *const *point_values)
{
    struct survey_axis *axis = &survey->axes[index];
    struct axis_value *values = util_malloc(((size_t)survey->n_points + 1) * sizeof(*values));
    double *numbers = SURVEY_NEW(survey, double, (uint64_t)survey->n_points + 1);
    uint32_t n = 0;

    axis->texts = SURVEY_NEW(survey, const char *, (uint64_t)survey->n_points + 1);
    axis->numbers = numbers;
    axis->numeric = true;
    int code = read_axis_values(survey, axis, values, &n);
    for (uint32_t i = 0; code == SQLITE_OK && i < n; i++) {
        axis->numeric = axis->numeric && isfinite(values[i].number);
    }
    if (code == SQLITE_OK) {
        index_values(axis, numbers, values, n, index, point_values);
        survey_group_values(survey, axis);
    }
    free(values);
    return code;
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

int survey_load_axes(struct survey *survey)
{
    uint32_t **values;
    int code;

    code = load_axis_names(survey);
    values = SURVEY_NEW(survey, uint32_t *, (uint64_t)survey->n_points + 1);
    if (code != SQLITE_OK) {
        return code;
    }
    for (uint32_t i = 0; i < survey->n_points; i++) {
        values[i] = SURVEY_NEW(survey, uint32_t, (uint64_t)survey->n_axes + 1);
        survey->points[i].settings =
            SURVEY_NEW(survey, struct survey_setting, (uint64_t)survey->n_axes + 1);
        for (uint32_t a = 0; a < survey->n_axes; a++) {
            values[i][a] = SURVEY_NONE;
        }
        survey->points[i].values = values[i];
    }
    for (uint32_t a = 0; code == SQLITE_OK && a < survey->n_axes; a++) {
        code = load_axis(survey, a, values);
    }
    for (uint32_t i = 0; code == SQLITE_OK && i < survey->n_points; i++) {
        survey_label_point(survey, &survey->points[i]);
    }
    return code;
}

// --- causes, phases, crashes, findings -----------------------------------------------------------

static int load_causes(struct survey *survey)
{
    struct results_statement s;

    survey_statement(survey, &s,
                     "SELECT run.point_id, cause, total(ns) FROM lost_work"
                     " JOIN run ON run.id = run_id JOIN point ON"
                     " point.id = run.point_id WHERE %s"
                     " GROUP BY run.point_id, cause");
    while (results_statement_row(&s)) {
        uint32_t index = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));
        const char *cause = results_column_text(s.statement, 1);

        for (uint32_t c = 0; index != SURVEY_NONE && c < MODEL_CAUSE_COUNT; c++) {
            if (strcmp(cause, model_cause_name((enum model_cause)c)) == 0) {
                struct survey_point *point = &survey->points[index];

                point->causes[c] = sqlite3_column_double(s.statement, 2) / point->n_runs;
            }
        }
    }
    return results_statement_release(&s);
}

#define MEANS(phase) "avg(" phase "), avg(" phase ") FILTER (WHERE run.state = 'FINISHED'), "

static int load_phases(struct survey *survey)
{
    struct results_statement s;

    _Static_assert(MODEL_PHASE_COUNT == 7, "the statement names every phase");
    // clang-format off
    survey_statement(survey, &s,
                     "SELECT run.point_id, " MEANS("detect_ns") MEANS("elect_ns") MEANS("start_ns")
                     MEANS("replay_ns") MEANS("wait_workers_ns") MEANS("reconcile_ns")
                     MEANS("redeploy_ns") "count(*) FROM failover JOIN run ON run.id = run_id"
                     " JOIN point ON point.id = run.point_id WHERE %s GROUP BY run.point_id");
    // clang-format on
    while (results_statement_row(&s)) {
        uint32_t index = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));
        int column = 1;

        if (index == SURVEY_NONE) {
            continue;
        }
        struct survey_point *point = &survey->points[index];
        for (uint32_t p = 0; p < MODEL_PHASE_COUNT; p++) {
            point->phases[p] = sqlite3_column_double(s.statement, column++);
            point->finished_phases[p] = sqlite3_column_double(s.statement, column++);
        }
        point->total_failovers = (uint64_t)sqlite3_column_int64(s.statement, column);
    }
    return results_statement_release(&s);
}

// Where a run has several failovers, its loss cannot be told apart by crash.
static int load_crashes(struct survey *survey)
{
    struct results_statement s;
    uint64_t room = 0;

    for (uint32_t i = 0; i < survey->n_points; i++) {
        room += survey->points[i].n_failover;
    }
    survey->crashes = SURVEY_NEW(survey, struct survey_crash, room + 1);
    survey_statement(survey, &s,
                     "SELECT run.point_id, failover.at_ns, effective_delay_ns,"
                     " run.job_lost_work_ns, run.job_failovers FROM failover"
                     " JOIN run ON run.id = run_id JOIN point ON"
                     " point.id = run.point_id WHERE %s AND failover.n = 0"
                     " ORDER BY run.point_id, run.seed, run.id");
    while (survey->n_crashes < room && results_statement_row(&s)) {
        struct survey_crash *crash = &survey->crashes[survey->n_crashes];
        bool known = sqlite3_column_type(s.statement, 2) != SQLITE_NULL;

        if (sqlite3_column_int64(s.statement, 4) != 1) {
            continue;
        }
        crash->point = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));
        crash->at_ns = sqlite3_column_double(s.statement, 1);
        crash->delay_ns = known ? sqlite3_column_double(s.statement, 2) : (double)NAN;
        crash->lost_ns = sqlite3_column_double(s.statement, 3);
        survey->n_crashes += crash->point != SURVEY_NONE ? 1 : 0;
    }
    return results_statement_release(&s);
}

static int load_findings(struct survey *survey)
{
    struct results_statement s;

    survey_statement(survey, &s,
                     "SELECT run.point_id, count(*), count(DISTINCT CASE WHEN"
                     " hazard IS NULL THEN run_id END) FROM finding"
                     " JOIN run ON run.id = run_id JOIN point ON"
                     " point.id = run.point_id WHERE %s GROUP BY run.point_id");
    while (results_statement_row(&s)) {
        uint32_t index = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));

        if (index != SURVEY_NONE) {
            survey->points[index].n_bugs = (uint32_t)sqlite3_column_int64(s.statement, 2);
            survey->n_findings += (uint64_t)sqlite3_column_int64(s.statement, 1);
            survey->n_bugs += survey->points[index].n_bugs;
        }
    }
    return results_statement_release(&s);
}

// One text of several rows.
static int join_rows(struct survey *survey, const char *sql, const char *separator,
                     const char **joined)
{
    struct results_statement s;
    struct results_text list;

    results_text_init(&list);
    survey_statement(survey, &s, sql);
    while (results_statement_row(&s)) {
        const char *row = results_column_text(s.statement, 0);

        results_text_format(&list, "%s%s", list.size > 0 ? separator : "", row != NULL ? row : "");
    }
    *joined = survey_copy(survey, results_text_string(&list));
    results_text_release(&list);
    return results_statement_release(&s);
}

static int load_provenance(struct survey *survey)
{
    static const char from[] = " FROM run JOIN point ON point.id = run.point_id"
                               " LEFT JOIN execution ON execution.run_id = run.id"
                               " LEFT JOIN build ON build.id = execution.build_id WHERE %s";
    static const struct {
        const char *what;
        const char *rest;
    } queries[] = {
        {"SELECT DISTINCT run.recoup", " ORDER BY 1"},
        {"SELECT DISTINCT build.compiler || ', ' || build.target || ', SQLite ' || build.sqlite ||"
         " ', GSL ' || build.gsl",
         " AND build.id IS NOT NULL ORDER BY 1"},
        {"SELECT coalesce(min(execution.started_at), '')", ""},
        {"SELECT coalesce(max(execution.started_at), '')", ""},
    };
    const char **texts[] = {&survey->versions, &survey->builds, &survey->started, &survey->ended};
    int code = SQLITE_OK;

    for (size_t i = 0; code == SQLITE_OK && i < sizeof(queries) / sizeof(queries[0]); i++) {
        struct results_text sql;

        results_text_init(&sql);
        results_text_format(&sql, "%s%s%s", queries[i].what, from, queries[i].rest);
        code = join_rows(survey, results_text_string(&sql),
                         texts[i] == &survey->builds ? "; " : ", ", texts[i]);
        results_text_release(&sql);
    }
    return code;
}

int survey_load_details(struct survey *survey)
{
    int code = load_causes(survey);

    if (code == SQLITE_OK) {
        code = load_phases(survey);
    }
    if (code == SQLITE_OK) {
        code = load_crashes(survey);
    }
    if (code == SQLITE_OK) {
        code = load_findings(survey);
    }
    return code == SQLITE_OK ? load_provenance(survey) : code;
}

static enum survey_broken broken_of(const char *state)
{
    static const struct {
        const char *state;
        enum survey_broken broken;
    } states[] = {{"planned", SURVEY_PLANNED}, {"running", SURVEY_PLANNED},
                  {"crashed", SURVEY_CRASHED}, {"timeout", SURVEY_CUT},
                  {"skipped", SURVEY_SKIPPED}, {"differs", SURVEY_DIFFERS}};

    for (size_t i = 0; state != NULL && i < sizeof(states) / sizeof(states[0]); i++) {
        if (strcmp(states[i].state, state) == 0) {
            return states[i].broken;
        }
    }
    return SURVEY_BROKEN;
}

int survey_load_plan(struct survey *survey)
{
    struct results_statement s;

    survey_statement(survey, &s,
                     "SELECT plan.point_id, plan.state, count(*) FROM plan JOIN point"
                     " ON point.id = plan.point_id WHERE %s GROUP BY 1, 2");
    while (results_statement_row(&s)) {
        uint32_t index = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));
        enum survey_broken broken = broken_of(results_column_text(s.statement, 1));

        if (index != SURVEY_NONE && broken < SURVEY_BROKEN) {
            survey->points[index].n_broken[broken] +=
                (uint32_t)sqlite3_column_int64(s.statement, 2);
            survey->n_broken[broken] += (uint64_t)sqlite3_column_int64(s.statement, 2);
        }
    }
    return results_statement_release(&s);
}

int survey_load_warnings(struct survey *survey)
{
    struct results_statement s;

    survey_statement(survey, &s,
                     "SELECT point_id, warnings FROM summary JOIN point ON"
                     " point.id = point_id WHERE %s AND given = 'all' AND"
                     " metric IN ('lost-work', 'effective-delay')");
    while (results_statement_row(&s)) {
        uint32_t index = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));
        const char *names = results_column_text(s.statement, 1);

        for (uint32_t w = 0; index != SURVEY_NONE && names != NULL && w < RESULTS_WARNING_COUNT;
             w++) {
            if (strstr(names, results_warning_name((enum results_warning_id)w)) != NULL) {
                survey->points[index].warnings |= 1u << w;
            }
        }
    }
    return results_statement_release(&s);
}
