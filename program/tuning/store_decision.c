// SPDX-License-Identifier: GPL-3.0-or-later
//
// Writes the decision of a sweep into the tables point_role, decision and step, for queries.
#include "tuning/store_decision.h"

#include <math.h>
#include <string.h>

#include "database/definition.h"
#include "database/parts.h"
#include "database/query.h"
#include "loader/units.h"
#include "tuning/choice/result.h"
#include "tuning/text/text.h"

#define OF_SWEEP_SQL                                                                               \
    " point_id IN (SELECT point.id FROM point JOIN sweep ON sweep.id = sweep_id WHERE sweep_key "  \
    "= ?)"

static bool has_value(const struct grid *grid, uint32_t point, const char *text)
{
    const char *value = grid->n_axes > 0 ? grid->points[point].settings[0].text : NULL;

    return value != NULL && strcmp(value, text) == 0;
}

struct role {
    struct ranking_row row;
    bool is_recommended;
    enum ranking_status status;
    enum claim_state change; // overall, against the point with the current values
};

static double scaled_mean(const struct grid_point *point, enum grid_metric metric)
{
    return point->has_fewer_runs && point->n_runs > 0 ? point->all[metric].mean : STATS_UNKNOWN;
}

static enum claim_state rate_change(const struct ranking *t, const struct grid *grid,
                                    uint32_t index)
{
    if (grid->fixed == GRID_NONE) {
        return CLAIM_UNKNOWN;
    }
    return ranking_rate(t, &grid->points[grid->fixed], &grid->points[index], RATING_WITHOUT_IO)
        .overall;
}

// `grid` is the one in which the point is compared. SQLite stores NAN as NULL.
static void store_row(struct database_statement *s, const struct grid *grid, uint32_t index,
                      struct role role)
{
    const struct grid_point *point = &grid->points[index];
    const struct claim lost = ranking_lost_change(grid, index);
    const struct stats_interval *interval = &lost.change.interval;
    struct util_text reason = {0};
    struct grid_setup setup;

    grid_read_setup(grid, point, &setup);
    ranking_describe_reason(point, role.row, &reason);
    DATABASE_BIND(
        s, point->id,
        setup.failure != SCENARIO_FAILURE_COUNT ? scenario_failure_info(setup.failure)->word
                                                : "other",
        grid->is_sensitivity ? has_value(grid, index, grid->current_value) : index == grid->current,
        role.is_recommended);
    DATABASE_BIND(s, lost.change.value, interval->low,
                  isfinite(interval->high) ? interval->high : STATS_UNKNOWN,
                  claim_state_name(lost.state));
    DATABASE_BIND(s, scaled_mean(point, GRID_LOST_WORK), scaled_mean(point, GRID_DELAY),
                  scaled_mean(point, GRID_BYTES), scaled_mean(point, GRID_REQUESTS),
                  claim_state_name(role.change));
    DATABASE_EXECUTE(s, ranking_verdict_name(role.row, role.is_recommended),
                     role.row.rule != NULL ? role.row.rule->name : "", util_text_string(&reason),
                     point->n_runs, point->front[GRID_BYTES] && !grid->is_sensitivity,
                     ranking_status_name(role.status));
    util_text_release(&reason);
}

// The advice can add a restart delay, which the fixes of the sweep lack.
static bool has_advised_value(const struct selection *selection, const struct grid *grid,
                              uint32_t point)
{
    struct database_statement s = DATABASE_PREPARE(
        grid->queries,
        "SELECT value FROM advice_choice, json_each(iif(json_valid(options), options, '{}'))"
        " WHERE sweep_key = ? AND verdict = 'recommended' AND key = ?",
        selection->grid->key, grid->n_axes > 0 ? grid->axes[0].path : "");
    int64_t advised_ns = 0;
    const bool has_own = selection_has_advice(selection) && database_statement_row(&s) &&
                         scenario_units_flink_duration(database_column_text(s.statement, 0),
                                                       &advised_ns) == SCENARIO_UNITS_OK;

    database_statement_release(&s);
    return has_own ? grid->points[point].settings[0].number == advised_ns
                   : has_value(grid, point, grid->fixed_value);
}

// A sensitivity sweep starts from the point with the fixes, and chooses nothing. Its row with that
// point's value has the advised value only if the advice has those fixes.
static struct role dependent_role(const struct selection *selection, const struct grid *grid,
                                  uint32_t point)
{
    const struct ranking *t = selection != NULL ? &selection->rankings[selection->shown] : NULL;

    return (struct role){
        .is_recommended =
            t != NULL && t->recommended != GRID_NONE &&
            (t->recommended == t->grid->current && t->status != RANKING_CHANGE
                 ? has_value(grid, point, grid->current_value)
                 : has_advised_value(selection, grid, point)),
        .status = t != NULL ? t->status : RANKING_NONE};
}

// What an earlier rule has stored is data, and stays as it is.
static int store_rows(const struct grid *grid, const struct selection *selection)
{
    struct util_text sql = {0};

    util_text_format(
        &sql,
        "INSERT OR %s INTO point_role(point_id, failure, is_current, is_recommended,"
        " lost_change_percent, lost_change_low_percent, lost_change_high_percent,"
        " lost_change_state, scaled_lost_work_ns, scaled_delay_ns, scaled_bytes, scaled_requests,"
        " change_state, verdict, rule, reason, judged_runs, is_on_front, status, is_common,"
        " is_stopped) VALUES(?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, nullif(?, ''), ?, ?, ?, ?,"
        " 0, 0)",
        grid->has_earlier_rule ? "IGNORE" : "REPLACE");
    struct database_statement s = DATABASE_PREPARE(grid->queries, util_text_string(&sql));
    util_text_release(&sql);
    for (uint32_t i = 0; i < grid->n_points; i++) {
        const struct grid_point *point = &grid->points[i];

        if (selection != NULL && grid == selection->grid) {
            const struct grid *part = selection_compared_in(selection, point->condition);
            const struct ranking *t = &selection->rankings[point->condition];
            const uint32_t index = grid_point_index(part, point->id);

            store_row(&s, part, index,
                      (struct role){selection_row(selection, i), selection_recommends(selection, i),
                                    t->status, rate_change(t, part, index)});
        } else {
            store_row(&s, grid, i, dependent_role(selection, grid, i));
        }
    }
    return database_statement_release(&s);
}

static void store_ranking(const struct ranking *t)
{
    const struct grid *grid = t->grid;
    const struct grid_point *points = grid->points;
    const bool has_point = t->recommended != GRID_NONE;

    DATABASE_QUERY(grid->queries,
                   "INSERT INTO decision(point_id, least_point_id, verdict, status,"
                   " recommended_point_id) VALUES(?, ?, ?, ?, ?)",
                   points[t->center].id, points[grid->least_lost_work].id,
                   t->gap != RANKING_NO_GAP ? ranking_gap_name(t->gap) : "chosen",
                   ranking_status_name(t->status),
                   database_optional(has_point, has_point ? points[t->recommended].id : 0));
    for (uint32_t a = 0; grid->is_stepwise && a < grid->n_axes; a++) {
        for (uint32_t i = 0; i < grid->n_points; i++) {
            if (ranking_is_in_table(t, a, i)) {
                DATABASE_QUERY(grid->queries, "INSERT INTO step VALUES(?, ?, ?, ?)", points[i].id,
                               a, points[t->centers[a]].id, points[i].n_runs);
            }
        }
    }
}

static void store_decisions(const struct selection *selection)
{
    const struct grid *grid = selection->grid;
    const struct grid_point *common =
        selection->common != GRID_NONE ? &selection->pooled->points[selection->common] : NULL;

    for (uint32_t c = 0; selection->has_choice && c < grid->n_conditions; c++) {
        if (selection_has_runs(selection, c)) {
            store_ranking(&selection->rankings[c]);
        }
    }
    for (uint32_t m = 0; common != NULL && m < common->n_members; m++) {
        DATABASE_QUERY(grid->queries, "UPDATE point_role SET is_common = 1 WHERE point_id = ?",
                       common->members[m]->id);
    }
}

int selection_store(const struct grid *grid, const struct selection *selection)
{
    int code = store_rows(grid, selection);

    for (uint32_t i = 0; code == SQLITE_OK && i < grid->n_sensitivities; i++) {
        code = store_rows(&grid->sensitivities[i], selection);
    }
    if (code != SQLITE_OK || grid->has_earlier_rule) {
        return code;
    }
    DATABASE_QUERY(grid->queries, "DELETE FROM decision WHERE" OF_SWEEP_SQL, grid->key);
    DATABASE_QUERY(grid->queries, "DELETE FROM step WHERE" OF_SWEEP_SQL, grid->key);
    if (selection != NULL) {
        store_decisions(selection);
    }
    return grid->queries->code;
}

int selection_store_all(struct database *database, bool is_missing_only)
{
    struct database_statement s;

    if (!database_is_current(database)) {
        return database->code;
    }
    database_statement_init(&s, database->connection,
                            "SELECT sweep.id FROM sweep JOIN point ON sweep_id = sweep.id"
                            " LEFT JOIN point_role ON point_id = point.id WHERE kind = 'sweep'"
                            " AND " DATABASE_SWEEP_PARENT_SQL " IS NULL GROUP BY sweep.id"
                            " HAVING NOT ? OR count(point_id) = 0");
    database_statement_i64(&s, is_missing_only);
    while (database_statement_row(&s)) {
        struct grid grid;
        struct selection selection = {0};
        int code = grid_read_open(&grid, database, sqlite3_column_int64(s.statement, 0));

        code =
            code == SQLITE_OK && grid.n_runs > 0 ? selection_decide(&selection, &grid, NULL) : code;
        code = code == SQLITE_OK && grid.n_runs > 0 ? selection_judge(&selection) : code;
        s.code =
            code == SQLITE_OK ? selection_store(&grid, grid.n_runs > 0 ? &selection : NULL) : code;
        selection_release(&selection);
        grid_release(&grid);
    }
    return database_statement_release(&s);
}
