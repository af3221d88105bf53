// SPDX-License-Identifier: GPL-3.0-or-later
//
// Each condition of a sweep has the points, and the current values, of a sweep of it alone.
#include "tests/loader/support.h"

#include "loader/sweep/sweep.h"

#define SWEEPS TESTS_FOLDER "sweeps/"
#define NONE SCENARIO_SWEEP_NO_POINT
#define JOB "scenario: pause-20s.yaml\n"
#define FIXES "tune: true\nfixes: {flush-interval: 100 ms}\n"
#define PAUSES "{path: min-pause, values: [10 s, 1 min]}"

static int try_parse(struct scenario_sweep *sweep, const char *more)
{
    char text[2048];
    int size = snprintf(text, sizeof(text), "version: 1\nname: s\n%s\n", more);
    assert_true(size > 0 && (size_t)size < sizeof(text));
    return scenario_sweep_parse(sweep, SWEEPS "text.yaml", text, (size_t)size);
}

static void parse(struct scenario_sweep *sweep, const char *more)
{
    if (try_parse(sweep, more) != SCENARIO_OK) {
        fail_msg("%s", sweep->errors[0].text);
    }
}

static const char *key_of(const struct scenario_sweep *sweep, uint32_t point)
{
    return point != NONE ? sweep->points[point].key : "";
}

static void assert_is_alone(const struct scenario_sweep *sweep, uint32_t condition,
                            const char *text)
{
    struct scenario_sweep alone;
    uint32_t n = 0;
    parse(&alone, text);
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        if (sweep->points[p].condition == condition) {
            assert_true(n < alone.n_points);
            assert_text(sweep->points[p].key, alone.points[n].key);
            n++;
        }
    }
    assert_u64(n, alone.n_points);
    assert_text(key_of(sweep, sweep->conditions[condition].current_point),
                key_of(&alone, alone.current_point));
    assert_text(key_of(sweep, sweep->conditions[condition].fixed_point),
                key_of(&alone, alone.fixed_point));
    scenario_sweep_release(&alone);
}

static void OptionsAndPoliciesAreSettings(void **state)
{
    (void)state;
    assert_true(scenario_path_is_setting("min-pause"));
    assert_true(scenario_path_is_setting("heartbeat.timeout"));
    assert_true(scenario_path_is_setting("cluster.io-pool.size"));
    assert_true(scenario_path_is_setting("config.env.java.opts.jobmanager"));
    assert_true(scenario_path_is_setting("config.recoup.worker.retention"));
    assert_true(scenario_path_is_setting("fixes"));
    assert_false(scenario_path_is_setting("cluster.workers"));
    assert_false(scenario_path_is_setting("faults.0.at"));
    assert_false(scenario_path_is_setting("profile"));
    assert_false(scenario_path_is_setting("scenario"));
    assert_false(scenario_path_is_setting("failure"));
    assert_false(scenario_path_is_setting("config"));
    assert_false(scenario_path_is_setting("config-file"));
}

static void RoleOverridesTheDefault(void **state)
{
    struct scenario_sweep s;
    (void)state;
    parse(&s, JOB "axes: [{path: cluster.workers, role: setting, values: [2, 3]}]");
    assert_false(s.axes[0].is_condition);
    assert_u64(s.n_conditions, 1);
    assert_u64(s.own_condition, 0);
    assert_u64(s.conditions[0].current_point, s.current_point);
    scenario_sweep_release(&s);
    parse(&s, JOB "sobol: {points: 4, axes: [{path: min-pause, role: condition, from: 1 s, "
                  "to: 9 s}]}");
    assert_u64(s.n_conditions, 4);
    assert_u64(s.own_condition, NONE);
    assert_u64(s.conditions[3].current_point, 3);
    scenario_sweep_release(&s);
    assert_i64(try_parse(&s, JOB "axes: [{path: profile, role: given, values: [hardened]}]"),
               SCENARIO_INVALID);
    assert_u64(s.errors[0].line, 4);
    scenario_sweep_release(&s);
}

static void TheOwnConditionNeedsNoCurrentPoint(void **state)
{
    struct scenario_sweep s;
    (void)state;
    parse(&s, JOB "axes: [" PAUSES ", {path: cluster.workers, values: [3, 2]}]");
    assert_u64(s.n_conditions, 2);
    assert_u64(s.points[2].condition, 0);
    assert_u64(s.own_condition, 1);
    assert_u64(s.current_point, NONE);
    assert_u64(s.conditions[1].current_point, NONE);
    scenario_sweep_release(&s);
}

static void ExcludedConditionsDoNotCount(void **state)
{
    struct scenario_sweep s;
    (void)state;
    parse(&s, JOB FIXES "where: workers > 2\n"
                        "axes: [{path: cluster.workers, values: [2, 3]}, " PAUSES "]");
    assert_u64(s.n_conditions, 1);
    assert_u64(s.own_condition, NONE);
    assert_is_alone(&s, 0, JOB FIXES "set: {cluster.workers: 3}\naxes: [" PAUSES "]");
    scenario_sweep_release(&s);
}

static void EachFileHasItsOwnCurrentValues(void **state)
{
    struct scenario_sweep s;
    (void)state;
    parse(&s,
          FIXES "one-at-a-time: true\n"
                "axes: [" PAUSES ", {path: scenario, values: [pause-20s.yaml, pause-40s.yaml]}]");
    assert_u64(s.n_conditions, 2);
    assert_u64(s.own_condition, NONE);
    assert_text(s.points[s.conditions[1].current_point].label,
                "min-pause=40s, scenario=pause-40s, fixes=none");
    assert_is_alone(&s, 0, JOB FIXES "axes: [" PAUSES "]");
    assert_is_alone(&s, 1, "scenario: pause-40s.yaml\n" FIXES "axes: [" PAUSES "]");
    scenario_sweep_release(&s);
}

static void ASinglePointGetsTheStartsOfItsCondition(void **state)
{
    struct scenario_sweep s;
    (void)state;
    parse(&s, JOB FIXES "axes: [{path: cluster.workers, values: [3]}, " PAUSES "]\n"
                        "points: [{workers: 5, min-pause: 1 s}]");
    assert_u64(s.n_conditions, 3);
    assert_u64(s.own_condition, 1);
    assert_u64(s.conditions[1].current_point, s.current_point);
    assert_is_alone(
        &s, 2, JOB FIXES "set: {cluster.workers: 5}\naxes: [{path: min-pause, values: [1 s]}]");
    scenario_sweep_release(&s);
}

static void RepeatedSamplesAreOneCondition(void **state)
{
    struct scenario_sweep s;
    (void)state;
    parse(&s, JOB "sobol: {points: 16, axes: [{path: cluster.workers, from: 2, to: 3},\n"
                  "  {path: min-pause, from: 1 s, to: 9 s}]}");
    assert_u64(s.n_conditions, 2);
    scenario_sweep_release(&s);
}

static void WithHasCanonicalValues(void **state)
{
    struct scenario_sweep s;
    (void)state;
    parse(&s, JOB "axes: [{path: min-pause, values: [1 s, 2 s],\n"
                  "  with: [{path: flush-interval, values: [1000ms, 60 s]}]}]");
    assert_u64(s.axes[0].n_with, 1);
    assert_text(s.axes[0].with_paths[0], "config.job-event.store.write-buffer.flush-interval");
    assert_text(s.axes[0].values[1].with_texts[0], "1 min");
    scenario_sweep_release(&s);
}

static void WhereNeedsOnlyAxes(void **state)
{
    static const struct scenario_axis_value shares[] = {
        {.text = "10%", .label = "10%", .number = 100000000},
        {.text = "50%", .label = "50%", .number = 500000000}};
    static const struct scenario_axis_value stores[] = {{.text = "hdfs", .label = "near"}};
    static const struct scenario_axis axes[] = {
        {.name = "at",
         .path = "faults.0.at",
         .kind = SCENARIO_AXIS_NANO,
         .unit = "%",
         .values = shares,
         .n_values = 2},
        {.name = "store", .path = "storage", .unit = "", .values = stores, .n_values = 1}};
    struct scenario_where where;
    (void)state;
    assert_i64(scenario_where_parse_axes(&where, axes, 2, "--where", "at > 20% and store == near"),
               SCENARIO_OK);
    assert_false(
        scenario_where_holds(&where, &(struct scenario_point){.values = (uint32_t[]){0, 0}}));
    assert_true(
        scenario_where_holds(&where, &(struct scenario_point){.values = (uint32_t[]){1, 0}}));
    scenario_where_release(&where);
    assert_i64(scenario_where_parse_axes(&where, axes, 2, "--where", "at > 2 s"), SCENARIO_INVALID);
    assert_text(where.errors[0].text,
                "'2 s' is a duration and cannot be compared with at, a percentage");
    scenario_where_release(&where);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(OptionsAndPoliciesAreSettings),
        cmocka_unit_test(RoleOverridesTheDefault),
        cmocka_unit_test(TheOwnConditionNeedsNoCurrentPoint),
        cmocka_unit_test(ExcludedConditionsDoNotCount),
        cmocka_unit_test(EachFileHasItsOwnCurrentValues),
        cmocka_unit_test(ASinglePointGetsTheStartsOfItsCondition),
        cmocka_unit_test(RepeatedSamplesAreOneCondition),
        cmocka_unit_test(WithHasCanonicalValues),
        cmocka_unit_test(WhereNeedsOnlyAxes),
    };
    return check_main(argc, argv, "scenarios_sweep_conditions", tests);
}
