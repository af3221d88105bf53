// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every short name, label and unit that is printed also works in --set, `expect` and `recommend`.
#include "check.h"

#include <math.h>
#include <stdio.h>

#include "commands/recommend/objective/recommend.h"
#include "database/grid/grid.h"
#include "experiment/run/cost.h"
#include "loader/loader.h"
#include "loader/metrics.h"
#include "loader/vocabulary.h"

#define JOB                                                                                        \
    "version: 1\nname: a\nprofile: flink-1.20\ncluster: {workers: 1, slots: 1}\n"                  \
    "job: {stages: [{name: a, parallelism: 1, duration: 1 s}]}\n"
#define HOUR_NS INT64_C(3600000000000)

static int load(struct scenario *scenario, const char *more, const char *set)
{
    struct util_text text = {0};
    util_text_format(&text, JOB "%s\n", more);
    const struct scenario_overrides overrides = {.sets = &set, .n_sets = set != NULL ? 1 : 0};
    int status = scenario_parse(scenario, "a.yaml", text.data, text.size, &overrides);
    util_text_release(&text);
    return status;
}

static void assert_loads(struct scenario *scenario, const char *more, const char *set)
{
    if (load(scenario, more, set) != SCENARIO_OK) {
        fail_msg("%s %s: %s", more, set != NULL ? set : "", scenario->errors[0].text);
    }
}

static void assert_same(const char *more, const char *set, const char *full, const char *full_set)
{
    struct scenario a;
    struct scenario b;
    assert_loads(&a, more, set);
    assert_loads(&b, full, full_set);
    assert_string_equal(a.canonical, b.canonical);
    scenario_release(&a);
    scenario_release(&b);
}

static void assert_error(const char *more, const char *set, uint32_t column, const char *message)
{
    struct scenario scenario;
    assert_int_equal(load(&scenario, more, set), SCENARIO_INVALID);
    assert_string_equal(scenario.errors[0].text, message);
    assert_int_equal(scenario.errors[0].column, column);
    scenario_release(&scenario);
}

static int64_t limit_of(const char *name, const char *value)
{
    char text[200];
    struct scenario scenario;
    (void)snprintf(text, sizeof(text), "expect: {%s: {at-most: '%s'}}", name, value);
    assert_loads(&scenario, text, NULL);
    assert_string_equal(scenario.expectations[0].metric, scenario_metric_find(name)->name);
    int64_t limit = scenario.expectations[0].a;
    scenario_release(&scenario);
    return limit;
}

// The name works in a file, in both forms of --set and in a bound of `recommend`.
static void assert_metric_name(const char *name, const struct model_metric *metric)
{
    char value[UTIL_UNITS_SIZE];
    char old[200];
    char wanted[200];
    char text[200];
    struct recommend_bound bound;
    struct util_text message = {0};
    assert_ptr_equal(scenario_metric_find(name), metric);
    (void)snprintf(old, sizeof(old), "expect: {%s: {at-most: %s}}", name,
                   util_quantity(value, metric->quantity, 0));
    (void)util_quantity(value, metric->quantity,
                        metric->quantity == MODEL_QUANTITY_COUNT ? 7 : 72e11);
    if (metric->quantity == MODEL_QUANTITY_PRICE) {
        (void)util_price(value, 2310000);
    }
    (void)snprintf(wanted, sizeof(wanted), "expect: {%s: {at-most: %s}}", metric->name, value);
    (void)snprintf(text, sizeof(text), "expect.%s.at-most=%s", name, value);
    assert_same(old, text, wanted, NULL);
    (void)snprintf(text, sizeof(text), "expect={%s: {at-most: %s}}", name, value);
    assert_same("", text, wanted, NULL);
    (void)snprintf(text, sizeof(text), "%s max %s", name, value);
    if (strcmp(metric->better, "higher") != 0 && strchr(name, ' ') == NULL) {
        assert_true(recommend_parse_bound(text, &bound, &message));
        assert_i64(bound.limit, limit_of(name, value));
    }
}

static void every_name_of_the_tables_works(void **state)
{
    const struct scenario_short_name *row;
    (void)state;
    for (uint32_t i = 0; i < MODEL_METRIC_NAMED_COUNT; i++) {
        const struct model_metric *metric = model_metric(i);
        assert_metric_name(metric->name, metric);
        assert_ptr_equal(metric->column != NULL ? scenario_metric_find(metric->column) : metric,
                         metric);
    }
    for (uint32_t i = 0; (row = scenario_short_name_at(i)) != NULL; i++) {
        assert_ptr_equal(scenario_short_name_find(row->kind, row->name), row);
        assert_null(scenario_options_find(SCENARIO_SECTION_ROOT, row->name));
        assert_null(scenario_options_find(SCENARIO_SECTION_EXPECT, row->name));
        if (row->kind == SCENARIO_NAMES_METRIC) {
            assert_metric_name(row->name, scenario_metric_find(row->full));
            continue;
        }
        const char *value = strncmp(row->full, "cluster.", 8) == 0 ? "3"
                            : strstr(row->name, "size") != NULL    ? "64 kb"
                                                                   : "77 s";
        char set[200];
        char full[200];
        (void)snprintf(set, sizeof(set), "%s=%s", row->name, value);
        (void)snprintf(full, sizeof(full), "%s=%s", row->full, value);
        assert_same("", set, "", full);
    }
}

// Screens print three digits.
static void assert_reads(const char *name, const char *text, double value)
{
    if (fabs((double)limit_of(name, text) - value) > value * 0.005) {
        fail_msg("%s: '%s' is not %g", name, text, value);
    }
}

static void every_label_and_unit_of_a_screen_works(void **state)
{
    // 2.3 times these reach every unit. A thousands separator is an error, see below.
    static const double sizes[] = {1e2, 1e5, 1e6, 1e8, 1e9, 1e11, 1e12, 1e13, 1e14};
    char text[UTIL_PAGE_WIDTH_MIN];
    (void)state;
    for (int c = 0; c < RUN_COST_COUNT; c++) {
        enum run_cost cost = (enum run_cost)c;
        if (cost == RUN_COST_KEPT || cost == RUN_COST_DELAY) {
            continue; // no metric counts recovered subtasks, or finished runs alone
        }
        const char *label = run_cost_label(cost);
        const struct model_metric *metric = scenario_metric_find(label);
        assert_non_null(metric);
        assert_metric_name(label, metric);
        // Screens round times to microseconds, and counts end in the millions.
        bool is_time = strcmp(metric->unit, "ns") == 0;
        size_t n = metric->quantity == MODEL_QUANTITY_COUNT ? 4 : sizeof(sizes) / sizeof(*sizes);
        for (size_t i = is_time ? 4 : 0; i < n; i++) {
            double value = 2.3 * sizes[i];
            struct util_unit unit = run_cost_unit(cost, value);
            if (strchr(util_quantity(text, metric->quantity, value), ',') == NULL) {
                assert_reads(label, text, value);
            }
            (void)snprintf(text, sizeof(text), "2%s%s", unit.name[0] != '\0' ? " " : "", unit.name);
            assert_reads(label, text, 2 * unit.size);
        }
    }
    assert_reads("lost", util_slot_time(text, 12500000000), 12.5e9);
    assert_reads("lost", util_slot_time(text, 13 * HOUR_NS), 13.0 * (double)HOUR_NS);
    for (int m = 0; m < GRID_METRICS; m++) {
        const struct grid_metric_fact *fact = grid_metric_fact((enum grid_metric)m);
        assert_metric_name(fact->title, model_metric(fact->id));
        assert_int_equal(model_metric(fact->id)->quantity, fact->quantity);
    }
}

static void limits_are_exact(void **state)
{
    (void)state;
    assert_i64(limit_of("Lost slot-h", "2 slot-h"), 2 * HOUR_NS);
    assert_i64(limit_of("lost_slot_hours", "2 h"), 2 * HOUR_NS);
    assert_i64(limit_of("lost-work.not-recorded", "0.201 slot-hours"), 723600000000);
    assert_i64(limit_of("Written", "3.9 MiB"), 4089446);
    assert_i64(limit_of("price", "0.00231 USD"), 2310000);
    assert_i64(limit_of("requests", "1.23 million"), 1230000);
    assert_i64(limit_of("events", "0x10"), 16);
    assert_same("", "storage.price.append=5 micro-USD", "", "storage.price.append=5000 nano-usd");
}

static void percentages_are_those_of_the_run_screen(void **state)
{
    const struct model_result result = {
        .state = MODEL_JOB_FINISHED, .makespan_ns = 1300, .busy_ns = 5000, .lost_ns = 1000};
    struct scenario scenario;
    struct scenario_verdict verdict;
    (void)state;
    assert_loads(&scenario, "expect: {delay: {at-most: 25%}, lost: {between: [10%, 20%]}}", NULL);
    assert_int_equal(scenario_evaluate(&scenario, &result, 1000, 0, &verdict), 0);
    const struct scenario_outcome *delay = &verdict.outcomes[verdict.n_outcomes - 2];
    const struct scenario_outcome *lost = delay + 1;
    assert_false(delay->ok);
    assert_i64(delay->expectation->a, 250);
    assert_string_equal(delay->text, "delay is 30%, expected at most 25%");
    assert_true(lost->ok);
    assert_i64(lost->expectation->b, 1000);
    scenario_verdict_release(&verdict);
    scenario_release(&scenario);
    assert_error("expect: {lost: {between: [1%, 2 h]}}", NULL, 26,
                 "between takes two percentages, or none");
    assert_error("expect: {bytes: {at-most: 5%}}", NULL, 27,
                 "'5%' is not a valid limit for io-event-store-bytes; expected a size such as "
                 "'64 MiB'");
}

static void errors_give_the_fix(void **state)
{
    (void)state;
    assert_error("expect: {delay: {at-most: 2 slot-h}}", NULL, 27,
                 "'2 slot-h' is not a valid limit for delay; expected a duration such as '5 min'");
    assert_error("expect: {lost: {at-most: 2}}", NULL, 26,
                 "'2' is not a valid limit for lost-work; expected slot time such as "
                 "'2 slot-hours'");
    assert_error("expect: {requests: {at-most: '1,200'}}", NULL, 30,
                 "'1,200' is not a valid limit for io-server-requests; expected an integer, "
                 "without a comma");
    assert_error("expect: {lost: {at-least: 0 s}, lost_work: {at-most: 1 h}}", NULL, 33,
                 "'lost_work' is the metric lost-work, which is also at line 6, column 10; put "
                 "the bounds under one name");
    assert_error("expect: {writen: {at-most: 1 mb}}", NULL, 10,
                 "unknown metric 'writen'; did you mean 'written'?");
    assert_error("expect: {recovered: {at-least: 1}}", NULL, 10,
                 "unknown metric 'recovered'; did you mean 'subtasks-lost'?");
    assert_error("", "min_pause_s=10", 1, "unknown path 'min_pause_s'; did you mean 'min-pause'?");
    assert_error("", "failure=crash", 1,
                 "'failure' is not a path; use --failure TYPE, or the top-level key 'failure' of "
                 "a sweep file");
}

static void doubtful_uses_warn(void **state)
{
    static const char *const cases[][2] = {
        {"min-pause=10",
         "as in Flink, a number without a unit is in milliseconds; add a unit such as s"},
        {"config.min-pause=10 s",
         "'min-pause' has no effect in config, because Flink has no short "
         "names; set config.execution.batch.job-recovery.snapshot.min-pause"}};
    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        struct scenario scenario;
        assert_loads(&scenario, "", cases[i][0]);
        assert_true(scenario.n_warnings > 0);
        assert_string_equal(scenario.warnings[0].text, cases[i][1]);
        scenario_release(&scenario);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_name_of_the_tables_works),
        cmocka_unit_test(every_label_and_unit_of_a_screen_works),
        cmocka_unit_test(limits_are_exact),
        cmocka_unit_test(percentages_are_those_of_the_run_screen),
        cmocka_unit_test(errors_give_the_fix),
        cmocka_unit_test(doubtful_uses_warn),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
