// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/survey/harm_tests.h"

#include <string.h>

#include "results/database/definition.h"
#include "results/survey/parts.h"
#include "sim/assert.h"

#define PPM 1e6
#define PPM_PER_PERCENT 1e4

// The last two were stored by 0.10.0, in a sweep without the current values.
static const struct {
    const char *name;
    enum survey_test_result result;
} results[] = {{"passed", SURVEY_TEST_PASSED},
               {"harmful", SURVEY_TEST_HARMFUL},
               {"gave-up", SURVEY_TEST_GAVE_UP},
               {"withheld", SURVEY_TEST_HARMFUL},
               {"no-gain", SURVEY_TEST_PASSED}};

static const struct {
    enum survey_metric metric;
    enum results_cost cost;
    const char *name;
} measures[] = {{SURVEY_LOST_WORK, RESULTS_COST_LOST_WORK, "lost_work_ns"},
                {SURVEY_DELAY, RESULTS_COST_EFFECTIVE_DELAY, "effective_delay_ns"},
                {SURVEY_MAKESPAN, RESULTS_COST_FAULTLESS, "faultless_makespan_ns"},
                {SURVEY_BYTES, RESULTS_COST_BYTES, "bytes"},
                {SURVEY_REQUESTS, RESULTS_COST_REQUESTS, "requests"}};

#define MEASURES (sizeof(measures) / sizeof(measures[0]))

struct survey_effect survey_effect_of(const struct results_comparison *comparison, bool is_harm)
{
    struct survey_effect effect = {.runs = comparison->pairs,
                                   .is_harm = is_harm,
                                   .bad_before = comparison->bad.before,
                                   .bad_after = comparison->bad.after,
                                   .outcomes = claim_of_outcomes(comparison)};
    for (size_t i = 0; i < MEASURES; i++) {
        const struct results_difference *difference = &comparison->costs[measures[i].cost];
        effect.claims[measures[i].metric] = claim_of_cost(difference);
        effect.before[measures[i].metric] = difference->baseline_mean;
        effect.after[measures[i].metric] = difference->baseline_mean + difference->mean;
    }
    return effect;
}

// --- queries -------------------------------------------------------------------------------------

bool survey_has_tests(const struct survey *survey)
{
    return survey->tests != NULL && survey->tests->command[0] != '\0';
}

bool survey_test_covers(const struct survey_test *test, const struct survey *survey,
                        const struct survey_point *point)
{
    uint32_t n_equal = 0;
    for (uint32_t i = 0; i < test->n_values; i++) {
        for (uint32_t a = 0; a < survey->n_axes; a++) {
            const char *text = point->settings[a].text;
            n_equal += text != NULL && strcmp(survey->axes[a].path, test->values[i].path) == 0 &&
                       strcmp(text, test->values[i].text) == 0;
        }
    }
    return n_equal == test->n_values;
}

bool survey_test_ran_under(const struct survey_test *test, const struct survey_point *point)
{
    return point->condition_label != NULL &&
           strcmp(test->condition_label, point->condition_label) == 0;
}

uint64_t survey_test_axes(const struct survey_test *test, const struct survey *survey)
{
    uint64_t axes = 0;
    for (uint32_t i = 0; i < test->n_values; i++) {
        for (uint32_t a = 0; a < survey->n_axes; a++) {
            axes |= strcmp(test->values[i].path, survey->axes[a].path) == 0 ? SURVEY_AXIS(a) : 0;
        }
    }
    return axes;
}

const struct survey_test *survey_find_test(const struct survey *survey,
                                           const struct survey_point *point,
                                           enum survey_test_result result)
{
    for (uint32_t i = 0; survey->tests != NULL && i < survey->tests->count; i++) {
        const struct survey_test *test = &survey->tests->list[i];
        if (test->result == result && (point == NULL || survey_test_covers(test, survey, point))) {
            return test;
        }
    }
    return NULL;
}

// --- writing -------------------------------------------------------------------------------------

static void put_change(struct results_json *json, const char *key, const struct claim *claim,
                       double before, double after)
{
    results_json_put_object(json, key);
    results_json_put_string(json, "state", claim_state_name(claim->state));
    results_json_put_rounded(json, "before", before);
    results_json_put_rounded(json, "after", after);
    results_json_put_rounded(json, "change_ppm", PPM_PER_PERCENT * claim->change.value);
    results_json_put_rounded(json, "low_ppm", PPM_PER_PERCENT * claim->change.interval.low);
    results_json_put_rounded(json, "high_ppm", PPM_PER_PERCENT * claim->change.interval.high);
    results_json_put_bool(json, "is_identical", claim->is_identical);
    results_json_end_object(json);
}

static void put_effects(struct results_json *json, const struct survey_effect *effects)
{
    results_json_put_object(json, "effects");
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct survey_effect *effect = &effects[type];
        if (effect->runs == 0) {
            continue;
        }
        results_json_put_object(json, scenario_failure_info(type)->word);
        results_json_put_u64(json, "runs", effect->runs);
        results_json_put_bool(json, "is_harm", effect->is_harm);
        if (effect->added_wrong_share > 0) {
            results_json_put_rounded(json, "added_wrong_output_ppm",
                                     PPM * effect->added_wrong_share);
        }
        put_change(json, "bad_runs", &effect->outcomes, effect->bad_before, effect->bad_after);
        for (size_t i = 0; i < MEASURES; i++) {
            const enum survey_metric metric = measures[i].metric;
            put_change(json, measures[i].name, &effect->claims[metric], effect->before[metric],
                       effect->after[metric]);
        }
        results_json_end_object(json);
    }
    results_json_end_object(json);
}

static void put_test(struct results_json *json, const struct survey_test *test)
{
    results_json_object(json);
    results_json_put_string(json, "result",
                            test->stored_result != NULL ? test->stored_result
                                                        : results[test->result].name);
    results_json_put_string(json, "condition", test->condition_label);
    results_json_put_object(json, "values");
    for (uint32_t k = 0; k < test->n_values; k++) {
        results_json_put_string(json, test->values[k].path, test->values[k].text);
    }
    results_json_end_object(json);
    results_json_put_string(json, "swept", scenario_failure_info(test->swept)->word);
    results_json_put_i64(json, "pause_ns", test->pause_ns);
    put_effects(json, test->effects);
    results_json_end_object(json);
}

void survey_tests_json(const struct survey_tests *tests, struct results_json *json)
{
    results_json_array(json);
    for (uint32_t i = 0; tests != NULL && i < tests->count; i++) {
        put_test(json, &tests->list[i]);
    }
    results_json_end_array(json);
}

// The list is full whenever its length is a power of two.
static void append(struct survey *survey, const struct survey_test *test)
{
    struct survey_tests *tests = survey->tests;
    if ((tests->count & (tests->count - 1)) == 0) {
        struct survey_test *list =
            SURVEY_NEW(survey, struct survey_test, 2 * (uint64_t)tests->count + 1);
        for (uint32_t i = 0; i < tests->count; i++) {
            list[i] = tests->list[i];
        }
        tests->list = list;
    }
    tests->list[tests->count++] = *test;
}

int survey_begin_tests(struct survey *survey, const char *command)
{
    struct results_database *database = &survey->database;
    *survey->tests = (struct survey_tests){.command = survey_copy(survey, command)};
    RESULTS_QUERY(database, "DELETE FROM harm_test WHERE sweep_key = ?", survey->key);
    RESULTS_QUERY(database,
                  "UPDATE sweep SET definition = json_set(definition, '$.origin.command', ?)"
                  " WHERE sweep_key = ?",
                  command, survey->key);
    return database->code;
}

int survey_add_test(struct survey *survey, const struct survey_test *test)
{
    struct results_text text = {0};
    struct results_json json;
    results_json_init(&json, &text);
    put_test(&json, test);
    RESULTS_QUERY(&survey->database,
                  "INSERT INTO harm_test VALUES(?1, ?2, json_extract(?3, '$.values'), ?4,"
                  " json_extract(?3, '$.result'), json_extract(?3, '$.swept'),"
                  " json_extract(?3, '$.effects'), ?5) ON CONFLICT DO NOTHING",
                  survey->key, test->condition_label, results_text_string(&text), test->pause_ns,
                  survey->tests->count);
    results_text_release(&text);
    append(survey, test);
    return survey->database.code;
}

// --- reading -------------------------------------------------------------------------------------

static double column_or(sqlite3_stmt *row, int column, double otherwise)
{
    return sqlite3_column_type(row, column) == SQLITE_NULL ? otherwise
                                                           : sqlite3_column_double(row, column);
}

static struct claim read_claim(sqlite3_stmt *row, int first)
{
    struct claim claim = {.is_identical = sqlite3_column_int(row, first + 1) != 0};
    for (enum claim_state state = CLAIM_UNKNOWN; state <= CLAIM_WORSE; state++) {
        bool matches = strcmp(claim_state_name(state), results_column_text(row, first)) == 0;
        claim.state = matches ? state : claim.state;
    }
    claim.change.value = column_or(row, first + 2, RESULTS_UNKNOWN) / PPM_PER_PERCENT;
    claim.change.interval.low = column_or(row, first + 3, RESULTS_UNKNOWN) / PPM_PER_PERCENT;
    claim.change.interval.high = column_or(row, first + 4, (double)INFINITY) / PPM_PER_PERCENT;
    return claim;
}

static void read_change(struct survey_effect *effect, sqlite3_stmt *row)
{
    const char *name = results_column_text(row, 3);
    effect->runs = (uint32_t)sqlite3_column_int(row, 1);
    effect->is_harm = sqlite3_column_int(row, 2) != 0;
    effect->added_wrong_share = column_or(row, 11, 0) / PPM;
    if (strcmp(name, "bad_runs") == 0) {
        effect->bad_before = (uint32_t)sqlite3_column_int(row, 4);
        effect->bad_after = (uint32_t)sqlite3_column_int(row, 5);
        effect->outcomes = read_claim(row, 6);
    }
    for (size_t i = 0; i < MEASURES; i++) {
        if (strcmp(name, measures[i].name) == 0) {
            effect->before[measures[i].metric] = column_or(row, 4, RESULTS_UNKNOWN);
            effect->after[measures[i].metric] = column_or(row, 5, RESULTS_UNKNOWN);
            effect->claims[measures[i].metric] = read_claim(row, 6);
        }
    }
}

static int read_effects(struct survey *survey, const char *json, struct survey_test *test)
{
    struct results_statement s;
    results_statement_init(
        &s, survey->database.connection,
        "SELECT e.key,"
        " json_extract(e.value, '$.runs'),"
        " json_extract(e.value, '$.is_harm'), m.key,"
        " json_extract(m.value, '$.before'),"
        " json_extract(m.value, '$.after'),"
        " json_extract(m.value, '$.state'),"
        " json_extract(m.value, '$.is_identical'),"
        " json_extract(m.value, '$.change_ppm'),"
        " json_extract(m.value, '$.low_ppm'),"
        " json_extract(m.value, '$.high_ppm'),"
        " json_extract(e.value, '$.added_wrong_output_ppm')"
        " FROM json_each(?) AS e, json_each(iif(e.type = 'object', e.value, '{}')) AS m"
        " WHERE m.type = 'object'");
    results_statement_text(&s, json);
    while (results_statement_row(&s)) {
        const enum scenario_failure_type type =
            scenario_failure_find(results_column_text(s.statement, 0));
        if (type != SCENARIO_FAILURE_COUNT) {
            read_change(&test->effects[type], s.statement);
        }
    }
    return results_statement_release(&s);
}

static int read_values(struct survey *survey, const char *json, struct survey_test *test)
{
    struct results_statement s;
    results_statement_init(&s, survey->database.connection, "SELECT key, value FROM json_each(?)");
    results_statement_text(&s, json);
    while (test->n_values < SCENARIO_SWEEP_AXES_MAX && results_statement_row(&s)) {
        test->values[test->n_values].path = survey_column(survey, &s, 0);
        test->values[test->n_values++].text = survey_column(survey, &s, 1);
    }
    return results_statement_release(&s);
}

static int read_test(struct survey *survey, sqlite3_stmt *row)
{
    struct survey_test test = {.swept = scenario_failure_find(results_column_text(row, 3)),
                               .pause_ns = sqlite3_column_int64(row, 4),
                               .condition_label = survey_copy(survey, results_column_text(row, 5))};
    for (size_t i = 0; i < sizeof(results) / sizeof(results[0]); i++) {
        if (strcmp(results[i].name, results_column_text(row, 2)) == 0) {
            test.result = results[i].result;
            test.stored_result = results[i].name;
        }
    }
    if (test.stored_result == NULL || test.swept == SCENARIO_FAILURE_COUNT) {
        return SQLITE_CORRUPT;
    }
    int code = read_values(survey, results_column_text(row, 1), &test);
    code = code == SQLITE_OK ? read_effects(survey, results_column_text(row, 6), &test) : code;
    append(survey, &test);
    return code;
}

int survey_load_tests(struct survey *survey)
{
    struct results_statement s;
    // A sensitivity sweep recommends nothing.
    if (!survey->is_sweep || survey->is_sensitivity) {
        return SQLITE_OK;
    }
    survey->tests = SURVEY_NEW(survey, struct survey_tests, 1);
    survey->tests->command = "";
    results_statement_init(
        &s, survey->database.connection,
        "SELECT json_extract(" RESULTS_SWEEP_DEFINITION_SQL ", '$.origin.command'),"
        " tested_values, result, swept, pause_ns, condition_label, effects"
        " FROM sweep LEFT JOIN harm_test USING (sweep_key) WHERE sweep_key = ?"
        " ORDER BY n, tested_values, pause_ns, result, condition_label, effects");
    results_statement_text(&s, survey->key);
    while (results_statement_row(&s)) {
        survey->tests->command = survey_column(survey, &s, 0);
        if (sqlite3_column_type(s.statement, 1) != SQLITE_NULL) {
            s.code = read_test(survey, s.statement);
        }
    }
    return results_statement_release(&s);
}
