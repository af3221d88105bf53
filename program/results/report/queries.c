// SPDX-License-Identifier: GPL-3.0-or-later
//
// The SQL that gives the numbers of the report's figures.
#include <inttypes.h>
#include <stdlib.h>

#include "results/database/definition.h"
#include "results/report/parts.h"
#include "sim/assert.h"
#include "util/allocate.h"

static void append_query(const struct survey *survey, const char *head, const char *tail,
                         struct results_text *text)
{
    results_text_format(text, "%s%s%s;", head, survey->where, tail);
}

void overview_query_points(const struct survey *survey, struct results_text *text)
{
    append_query(survey,
                 "SELECT point, metric, n, mean, low_95, high_95, p95 FROM v_summary\n"
                 " WHERE point_id IN (SELECT id FROM point WHERE ",
                 ")\n ORDER BY point_id, metric", text);
}

#define CONDITION_SQL(id) "(SELECT condition_label FROM point_origin WHERE point_id = " id ")"

// Appends a last column `condition`, if the sweep has several.
static void query_condition_column(const struct survey *survey, struct results_text *text)
{
    results_text_add(
        text, survey->n_conditions > 1 ? ",\n    " CONDITION_SQL("point.id") " AS condition" : "");
}

// SQL cannot repeat the rule, and a selection has no stored verdicts, so the points are listed.
static void query_permitted(const struct survey *survey, struct results_text *text)
{
    uint32_t n = 0;

    if (!survey_has_unified_rule(survey)) {
        results_text_add(text, "min(job_outcome = 'finished')");
        return;
    }
    results_text_add(text, "point_id NOT IN (/* ruled out */");
    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (survey->points[i].exclusion != NULL) {
            results_text_format(text, "%s %" PRId64, n++ > 0 ? "," : "", survey->points[i].id);
        }
    }
    results_text_char(text, ')');
}

// The front of bytes, for each condition.
static void query_front(const struct survey *survey, struct results_text *text)
{
    bool has_conditions = survey->n_conditions > 1;
    uint32_t stopped_runs = 0; // the most of a point that stopped early
    uint32_t front_runs = 0;   // the fewest of a point on the front

    for (uint32_t i = 0; i < survey->n_points; i++) {
        if (survey->points[i].is_stopped && survey->points[i].n_runs > stopped_runs) {
            stopped_runs = survey->points[i].n_runs;
        }
        if (survey->points[i].front[SURVEY_BYTES] &&
            (front_runs == 0 || survey->points[i].n_runs < front_runs)) {
            front_runs = survey->points[i].n_runs;
        }
    }
    // After a close choice, the page ranks only the points with the most runs.
    uint32_t too_few_runs = survey->has_close_runs ? front_runs / 2 : stopped_runs;

    results_text_format(text,
                        "WITH mean AS (SELECT point_id, avg(job_lost_work_ns) AS lost_work_ns,\n"
                        "    avg(%s) AS cost",
                        survey_metric_expression(survey, SURVEY_BYTES));
    query_condition_column(survey, text);
    results_text_format(text,
                        "\n  FROM run JOIN point ON point.id = point_id WHERE %s\n"
                        "  GROUP BY point_id HAVING ",
                        survey->where);
    query_permitted(survey, text);
    results_text_format(text,
                        " AND count(*) > %u)\n"
                        "SELECT * FROM mean AS a WHERE NOT EXISTS (SELECT 1 FROM mean AS b\n"
                        "    WHERE %sb.lost_work_ns <= a.lost_work_ns AND b.cost <= a.cost\n"
                        "      AND (b.lost_work_ns < a.lost_work_ns OR b.cost < a.cost))\n"
                        "  ORDER BY %scost;",
                        too_few_runs, has_conditions ? "b.condition = a.condition AND " : "",
                        has_conditions ? "condition, " : "");
}

static void query_differences(const struct survey *survey, struct results_text *text)
{
    results_text_format(
        text,
        "SELECT a.point_id, b.point_id, avg(a.job_lost_work_ns - b.job_lost_work_ns)\n"
        "  FROM run a JOIN run b ON b.seed = a.seed AND b.point_id != a.point_id\n"
        "  JOIN point ON point.id = a.point_id WHERE %s\n"
        "   AND b.point_id IN (SELECT id FROM point p WHERE p.sweep_id = point.sweep_id)",
        survey->where);
    if (survey->n_conditions > 1) {
        results_text_add(
            text, "\n   AND " CONDITION_SQL("a.point_id") " =\n    " CONDITION_SQL("b.point_id"));
    }
    results_text_add(text, "\n GROUP BY a.point_id, b.point_id;");
}

// The means of the points of the settings chart. Those of a test for harm have no stored runs.
static void query_settings(const struct overview *overview, struct results_text *text)
{
    const struct settings_chart *chart = &overview->chart;
    const char *separator = "";

    results_text_format(
        text,
        "SELECT point.id, point.label, count(*) AS runs, sum(job_outcome != 'finished') AS "
        "failed,\n"
        "    avg(job_lost_work_ns) AS lost_work_ns, avg(effective_delay_ns) AS delay_ns,\n"
        "    avg(%s) AS bytes,\n    avg(%s) AS requests\n"
        "  FROM run JOIN point ON point.id = run.point_id\n  WHERE point.id IN (",
        survey_metric_expression(overview->survey, SURVEY_BYTES),
        survey_metric_expression(overview->survey, SURVEY_REQUESTS));
    for (const struct settings_column *c = chart->columns; c < chart->columns + chart->n_columns;
         c++) {
        for (uint32_t i = 0; i < c->n_lines * c->n_values; i++) {
            const struct survey_point *point =
                c->lines[i / c->n_values].cells[i % c->n_values].point;

            if (point != NULL && point->runs != NULL) {
                results_text_format(text, "%s%" PRId64, separator, point->id);
                separator = ", ";
            }
        }
    }
    results_text_add(text, ")\n GROUP BY point.id;");
}

// Appends the values and the points of each marker on a line, or of each cell of a plane, as rows.
static void list_cells(const struct survey *survey, struct figure_cell cell, uint32_t *n_rows,
                       struct results_text *text)
{
    const uint32_t n_groups = survey->axes[cell.axis].n_groups;
    const uint32_t n_others = cell.other != SURVEY_NONE ? survey->axes[cell.other].n_groups : 1;
    uint32_t *points = util_calloc((size_t)survey->n_points + 1, sizeof(*points));

    for (uint32_t i = 0; i < n_groups * n_others; i++) {
        cell.group = i % n_groups;
        cell.other_group = i / n_groups;
        cell.with_stopped = false;
        uint32_t n = figure_select(survey, &cell, points);

        if (n == 0 && cell.other != SURVEY_NONE) { // a heat map shows points that stopped early
            cell.with_stopped = true;
            n = figure_select(survey, &cell, points);
        }
        *n_rows += n > 0 ? 1 : 0;
        for (uint32_t k = 0; k < n; k++) {
            results_text_format(text, "%s(%u, %" PRId64 ")", *n_rows + k > 1 ? ", " : "", *n_rows,
                                survey->points[points[k]].id);
        }
    }
    free(points);
}

// The means of the axis chart or the heat map without --axis. The rule chooses the values of the
// other axes, so the points are listed.
static void query_cells(const struct figure_focus *focus, bool is_heat, struct results_text *text)
{
    struct figure_lines lines = {.n = 1};
    struct results_text rows = {0};
    uint32_t n_rows = 0;
    uint32_t first;
    uint32_t second;

    figure_axes(focus, SURVEY_LOST_WORK, &first, &second);
    if (first == SURVEY_NONE || (is_heat && second == SURVEY_NONE)) {
        return;
    }
    if (is_heat) {
        lines.cells[0] = figure_plane(focus, first, second);
    } else {
        figure_lines_init(&lines, focus, first);
    }
    for (uint32_t i = 0; i < lines.n; i++) {
        list_cells(focus->survey, lines.cells[i], &n_rows, &rows);
    }
    if (n_rows > 0) {
        results_text_format(
            text,
            "WITH drawn(cell, point_id) AS (VALUES %s)\n"
            "SELECT min(point.label) AS label, count(DISTINCT point.id) AS points,\n"
            "    avg(job_lost_work_ns) AS lost_work_ns, avg(effective_delay_ns) AS delay_ns\n"
            "  FROM drawn JOIN run USING (point_id) JOIN point ON point.id = run.point_id\n"
            " GROUP BY cell;",
            results_text_string(&rows));
    }
    results_text_release(&rows);
}

void overview_query(const struct overview *overview, enum overview_figure figure,
                    struct results_text *text)
{
    const struct survey *survey = overview->survey;
    static const struct {
        const char *head;
        const char *tail;
    } queries[OVERVIEW_FIGURES] = {
        [OVERVIEW_CAUSES] = {"SELECT run.point_id, cause, sum(ns) FROM lost_work\n"
                             "  JOIN run ON run.id = run_id JOIN point ON point.id = run.point_id\n"
                             "  WHERE ",
                             "\n GROUP BY run.point_id, cause"},
        {"SELECT run.point_id, avg(detect_ns), avg(elect_ns), avg(start_ns), avg(replay_ns),\n"
         "       avg(wait_workers_ns), avg(reconcile_ns), avg(redeploy_ns) FROM failover\n"
         "  JOIN run ON run.id = run_id JOIN point ON point.id = run.point_id\n"
         "  WHERE run.state = 'FINISHED' AND ",
         "\n GROUP BY run.point_id"},
        {"SELECT run.point_id, failover.at_ns, job_lost_work_ns,\n"
         "       effective_delay_ns FROM failover\n"
         "  JOIN run ON run.id = run_id JOIN point ON point.id = run.point_id\n"
         "  WHERE job_failovers = 1 AND ",
         "\n ORDER BY failover.at_ns"},
        {"SELECT run_key, seed, fingerprint, point.scenario FROM run JOIN point ON\n"
         "  point.id = run.point_id WHERE ",
         "\n ORDER BY run.point_id, seed"},
    };

    SIM_ASSERT(figure <= OVERVIEW_TIMELINE || figure == OVERVIEW_SETTINGS);
    if (survey->n_conditions > 1 && survey->selection < RESULTS_SELECTION_VERSION_0_7 &&
        figure <= OVERVIEW_DIFFERENCE) {
        results_text_add(text, "-- For a file of 0.6.0 or earlier, run `recoup merge` first.\n");
    }
    if (figure == OVERVIEW_PARETO) {
        query_front(survey, text);
    } else if (figure == OVERVIEW_DIFFERENCE) {
        query_differences(survey, text);
    } else if (figure == OVERVIEW_AXIS || figure == OVERVIEW_HEAT) {
        query_cells(&overview->focus, figure == OVERVIEW_HEAT, text);
    } else if (figure == OVERVIEW_SETTINGS) {
        query_settings(overview, text);
    } else {
        append_query(survey, queries[figure].head, queries[figure].tail, text);
    }
}
