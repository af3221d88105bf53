// SPDX-License-Identifier: GPL-3.0-or-later
//
// What had no effect on the runs of a survey: faults that stayed away, and options that the cluster
// does not use.
#include <stdio.h>

#include "results/survey/parts.h"
#include "scenarios/loader/flink_keys.h"

// Conditions on a point's resolved scenario. A path has a fault's name, or else its index.
#define IS_RANDOM_SQL "instr(point.scenario, char(10) || 'history-start = random')"
#define LISTS_SQL(fault) "point.scenario GLOB '*faults.' || " fault " || '.at = {[tv]*'"
#define STARTS_RANDOMLY_SQL IS_RANDOM_SQL " AND (" LISTS_SQL("f.name") " OR " LISTS_SQL("f.n") ")"

static void load_faults(struct survey *survey)
{
    // The scenario is joined last, so that the grouping does not copy it for every run.
    struct results_statement s = survey_statement(
        survey,
        "SELECT point_id, f.name, is_storage, runs, missed, idle,"
        " count(*) OVER (PARTITION BY point_id), hits, " STARTS_RANDOMLY_SQL
        " FROM (SELECT point_id, fault.n, fault.name, count(operations) > 0 AS is_storage,"
        "  count(*) AS runs, sum(injections = 0) AS missed,"
        "  total(injections > 0 AND operations = 0) AS idle, total(history_failures > 0) AS hits"
        "  FROM fault" SURVEY_OF_RUNS_SQL
        "  GROUP BY point_id, fault.n) AS f JOIN point ON point.id = point_id"
        " ORDER BY point_id, f.n");
    for (struct survey_point *point; (point = survey_next_point(survey, &s)) != NULL;) {
        struct results_fault_counts *counts = &point->faults;
        if (counts->list == NULL) {
            counts->list = SURVEY_NEW(survey, struct results_fault_count,
                                      (uint64_t)sqlite3_column_int64(s.statement, 6));
        }
        struct results_fault_count *count = &counts->list[counts->n++];
        (void)snprintf(count->name, sizeof(count->name), "%s", results_column_text(s.statement, 1));
        count->is_storage = sqlite3_column_int(s.statement, 2) != 0;
        count->runs = (uint32_t)sqlite3_column_int64(s.statement, 3);
        count->idle[RESULTS_NOT_INJECTED] = (uint32_t)sqlite3_column_int64(s.statement, 4);
        count->idle[RESULTS_NO_OPERATION] = (uint32_t)sqlite3_column_int64(s.statement, 5);
        count->has_random_start = sqlite3_column_int(s.statement, 8) != 0;
        if (count->has_random_start) {
            counts->hits =
                (struct results_hits){.runs = count->runs,
                                      .hit = (uint32_t)sqlite3_column_int64(s.statement, 7),
                                      .needed = survey->history_runs};
        }
    }
}

static void find_unused(struct survey *survey, struct survey_axis *axis)
{
    struct results_text text = {0};
    struct scenario_unused unused;
    bool is_unused = axis->key != NULL && survey->n_points > 0;
    for (uint32_t i = 0; is_unused && i < survey->n_points; i++) {
        results_text_clear(&text);
        is_unused = survey_read_scenario(survey, &survey->points[i], &text) == SQLITE_OK &&
                    scenario_flink_find_unused(results_text_string(&text), axis->key, &unused);
    }
    if (is_unused) {
        results_text_clear(&text);
        results_text_format(&text, "%s does not use %s; vary %s.", unused.user, unused.name,
                            unused.instead);
        axis->unused = survey_copy(survey, results_text_string(&text));
    }
    results_text_release(&text);
}

void survey_load_idle(struct survey *survey)
{
    load_faults(survey);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        find_unused(survey, &survey->axes[a]);
    }
}
