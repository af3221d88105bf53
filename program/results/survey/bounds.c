// SPDX-License-Identifier: GPL-3.0-or-later
//
// The statistical bounds of each point's scenario, tested on its runs.
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/catalogue.h"
#include "results/run/cut_off.h"
#include "results/statistics/bounds.h"
#include "results/survey/parts.h"
#include "util/allocate.h"
#include "util/stored.h"

// Gives a trivial job the lines "expect.PATH = VALUE" of a stored scenario, so that the loader
// reads them. Returns the loader's status.
static int load_expectations(const char *canonical, struct scenario *scenario)
{
    static const char job[] = "version: 1\nname: bounds\ncluster: {workers: 1, slots: 1}\n"
                              "job: {stages: [{name: work, parallelism: 1, duration: 1 s}]}\n";
    struct hazard_overrides sets = {0};
    for (struct stored_line line; stored_next(&canonical, "expect.", &line);) {
        hazard_overrides_add(&sets, "%.*s=%.*s", line.path_size, line.path, line.value_size,
                             line.value);
    }
    const struct scenario_overrides overrides = {.sets = sets.sets, .n_sets = sets.n_sets};
    int status = scenario_parse(scenario, "the scenario", job, strlen(job), &overrides);
    hazard_overrides_release(&sets);
    return status;
}

static bool has_own_faults(const struct survey *survey, const struct survey_point *point)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (strcmp(survey->axes[a].path, SCENARIO_SWEEP_FAILURE_AXIS) == 0 &&
            point->values[a] != SURVEY_NONE &&
            scenario_failure_find(point->settings[a].text) == SCENARIO_FAILURE_SCENARIO) {
            return true;
        }
    }
    return !survey->changes_faults;
}

// The bounds are for runs with faults, so their I/O is not that of the fault-free runs.
static int test(const struct survey *survey, const struct survey_point *point,
                const struct scenario_expectation *expectation, struct results_bound *bound)
{
    const struct model_metric *metric = scenario_metric_find(expectation->metric);
    const struct survey own = {.database = survey->database};
    struct results_value *values = util_calloc(2 * (size_t)point->n_runs, sizeof(*values));
    struct results_value *wholes = values + point->n_runs;
    int code = survey_read_metric(&own, point, metric, values);
    if (code == SQLITE_OK && expectation->is_share) {
        code = survey_read_metric(&own, point, scenario_metric_find(scenario_metric_whole(metric)),
                                  wholes);
    }
    for (uint32_t i = 0; i < point->n_runs; i++) {
        values[i] = results_bound_value(metric, point->runs[i].outcome, values[i]);
    }
    if (!has_own_faults(survey, point)) {
        *bound = results_bound_untested(expectation, RESULTS_BOUND_OTHER_FAULTS);
    } else if (point->n_broken[SURVEY_CRASHED] + point->n_broken[SURVEY_CUT] > 0) {
        *bound = results_bound_untested(expectation, "some runs have no result");
    } else {
        *bound = results_bound_test(expectation, values, wholes, point->n_runs);
    }
    if (!survey_measures(point, metric)) {
        results_bound_set_unmeasured(bound);
    }
    if (results_cut_off_count(&point->outcomes) > 0) {
        results_bound_set_cut_off(bound, expectation);
    }
    results_bound_set_faults(bound, &point->faults);
    free(values);
    return code;
}

static int test_point(struct survey *survey, struct survey_point *point, const char *canonical)
{
    struct scenario scenario;
    int status = scenario_or_exit(load_expectations(canonical, &scenario));
    struct results_bound *bounds =
        SURVEY_NEW(survey, struct results_bound, (uint64_t)scenario.n_statistical_bounds + 1);
    int code = status != SCENARIO_OK ? SQLITE_CORRUPT : SQLITE_OK;
    point->bounds = bounds;
    for (uint32_t i = 0; code == SQLITE_OK && i < scenario.n_statistical_bounds; i++) {
        code = test(survey, point, &scenario.statistical_bounds[i], &bounds[point->n_bounds++]);
    }
    scenario_release(&scenario);
    return code;
}

int survey_load_bounds(struct survey *survey)
{
    struct results_statement s;
    int code = SQLITE_OK;
    survey_statement(survey, &s,
                     "SELECT id, scenario FROM point"
                     " WHERE %s AND instr(scenario, '.statistic = ')");
    // A sensitivity sweep has failures of its own.
    while (!survey->is_sensitivity && code == SQLITE_OK && results_statement_row(&s)) {
        uint32_t index = survey_point_index(survey, sqlite3_column_int64(s.statement, 0));
        if (index != SURVEY_NONE && survey->points[index].n_runs > 0) {
            code = test_point(survey, &survey->points[index], results_column_text(s.statement, 1));
        }
    }
    int released = results_statement_release(&s);
    return code != SQLITE_OK ? code : released;
}

int survey_read_expectations(const struct survey *survey, const struct survey_point *point,
                             struct scenario *scenario)
{
    struct results_text canonical = {0};
    int code = survey_read_scenario(survey, point, &canonical);
    *scenario = (struct scenario){0};
    // A zeroed scenario has no `expect`, and most sweeps need no more than that.
    if (code == SQLITE_OK && strstr(results_text_string(&canonical), "\nexpect.") != NULL &&
        scenario_or_exit(load_expectations(canonical.data, scenario)) != SCENARIO_OK) {
        code = SQLITE_CORRUPT;
    }
    results_text_release(&canonical);
    return code;
}

bool survey_misses_bound(const struct survey_point *point)
{
    return results_bounds_have(point->bounds, point->n_bounds, RESULTS_BOUND_MISSED);
}
