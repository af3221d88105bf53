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
// reads them.
void survey_read_expectations(const struct survey *survey, const struct survey_point *point,
                              struct scenario *scenario)
{
    static const char job[] = "version: 1\nname: bounds\ncluster: {workers: 1, slots: 1}\n"
                              "job: {stages: [{name: work, parallelism: 1, duration: 1 s}]}\n";
    struct results_text canonical = {0};
    struct hazard_overrides sets = {0};

    survey_read_scenario(survey, point, &canonical);
    const char *lines = results_text_string(&canonical);
    for (struct stored_line line; stored_next(&lines, "expect.", &line);) {
        hazard_overrides_add(&sets, "%.*s=%.*s", line.path_size, line.path, line.value_size,
                             line.value);
    }
    const struct scenario_overrides overrides = {.sets = sets.sets, .n_sets = sets.n_sets};

    // A zeroed scenario has no `expect`, and most sweeps need no more than that.
    *scenario = (struct scenario){0};
    if (sets.n_sets > 0 &&
        scenario_or_exit(scenario_parse(scenario, "the scenario", job, strlen(job), &overrides)) !=
            SCENARIO_OK) {
        results_database_check(survey->queries, SQLITE_CORRUPT);
    }
    hazard_overrides_release(&sets);
    results_text_release(&canonical);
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
static struct results_bound test(const struct survey *survey, const struct survey_point *point,
                                 const struct scenario_expectation *expectation)
{
    const struct model_metric *metric = scenario_metric_find(expectation->metric);
    const struct survey own = {.queries = survey->queries};
    struct results_value *values = util_calloc(2 * (size_t)point->n_runs, sizeof(*values));
    struct results_value *wholes = values + point->n_runs;
    const bool lacks_results = point->n_broken[SURVEY_CRASHED] + point->n_broken[SURVEY_CUT] > 0;
    const struct results_bound_runs runs = {
        .n = point->n_runs,
        .obstacle = !has_own_faults(survey, point) ? RESULTS_BOUND_OTHER_FAULTS
                    : lacks_results                ? "some runs have no result"
                                                   : NULL,
        .lacks_heap_model = point->lacks_heap_model,
        .has_cut_off = results_cut_off_count(&point->outcomes) > 0,
        .faults = point->faults};

    survey_read_metric(&own, point, metric, values);
    if (expectation->is_share) {
        survey_read_metric(&own, point, scenario_metric_find(scenario_metric_whole(metric)),
                           wholes);
    }
    for (uint32_t i = 0; i < point->n_runs; i++) {
        values[i] = results_bound_value(metric, point->runs[i].outcome, values[i]);
    }
    const struct results_bound bound = results_bound_test(expectation, values, wholes, &runs);

    free(values);
    return bound;
}

static void test_point(struct survey *survey, struct survey_point *point)
{
    struct scenario scenario;

    survey_read_expectations(survey, point, &scenario);
    point->bounds =
        SURVEY_NEW(survey, struct results_bound, (uint64_t)scenario.n_statistical_bounds + 1);
    for (uint32_t i = 0; survey->queries->code == SQLITE_OK && i < scenario.n_statistical_bounds;
         i++) {
        point->bounds[point->n_bounds++] = test(survey, point, &scenario.statistical_bounds[i]);
    }
    scenario_release(&scenario);
}

void survey_load_bounds(struct survey *survey)
{
    struct results_statement s = survey_statement(
        survey, "SELECT id FROM point WHERE %s AND instr(scenario, '.statistic = ')");

    for (struct survey_point *point; (point = survey_next_point(survey, &s)) != NULL;) {
        // A sensitivity sweep has failures of its own.
        if (!survey->is_sensitivity && point->n_runs > 0) {
            test_point(survey, point);
        }
    }
}

bool survey_misses_bound(const struct survey_point *point)
{
    return results_bounds_have(point->bounds, point->n_bounds, RESULTS_BOUND_MISSED);
}
