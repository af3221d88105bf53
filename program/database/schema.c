// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/schema.h"

#include "database/advice.h"
#include "database/cells.h"
#include "database/database.h"
#include "experiment/run/columns.h"
#include "models/outcome.h"

static void schema_origin(struct util_text *sql)
{
    util_text_add(sql, "CREATE TABLE sweep("
                       "  id INTEGER PRIMARY KEY, sweep_key TEXT NOT NULL UNIQUE,"
                       "  kind TEXT NOT NULL CHECK(kind IN ('run', 'sweep')),"
                       "  name TEXT NOT NULL, about TEXT NOT NULL, definition TEXT NOT NULL,"
                       "  model INTEGER, resume_command TEXT) STRICT;\n"
                       "CREATE TABLE point("
                       "  id INTEGER PRIMARY KEY, point_key TEXT NOT NULL UNIQUE,"
                       "  sweep_id INTEGER NOT NULL REFERENCES sweep(id),"
                       "  label TEXT NOT NULL, profile TEXT NOT NULL, scenario TEXT NOT NULL,"
                       "  n INTEGER NOT NULL DEFAULT 0, command TEXT NOT NULL DEFAULT '') STRICT;\n"
                       "CREATE INDEX point_sweep ON point(sweep_id);\n"
                       "CREATE TABLE build("
                       "  id INTEGER PRIMARY KEY, build_key TEXT NOT NULL UNIQUE,"
                       "  recoup TEXT NOT NULL, compiler TEXT NOT NULL, target TEXT NOT NULL,"
                       "  optimized INTEGER NOT NULL, sqlite TEXT NOT NULL, xxhash TEXT NOT NULL,"
                       "  gsl TEXT NOT NULL) STRICT;\n");
}

// Rows that each run adds are checked by comparing: for an IN of more than two values, SQLite
// refills a table of its own with every row.
void database_schema_sweep(struct util_text *sql)
{
    util_text_add(sql,
                  "CREATE TABLE info(schema INTEGER NOT NULL, recoup TEXT NOT NULL,"
                  "  about TEXT NOT NULL) STRICT;\n"
                  "CREATE TABLE axis("
                  "  id INTEGER PRIMARY KEY, sweep_id INTEGER NOT NULL REFERENCES sweep(id),"
                  "  n INTEGER NOT NULL, name TEXT NOT NULL, path TEXT NOT NULL,"
                  "  kind TEXT NOT NULL CHECK(kind IN ('text', 'ns', 'bytes', 'count', 'nano')),"
                  "  unit TEXT NOT NULL, UNIQUE(sweep_id, n)) STRICT;\n"
                  "CREATE TABLE axis_value("
                  "  point_id INTEGER NOT NULL REFERENCES point(id),"
                  "  axis_id INTEGER NOT NULL REFERENCES axis(id),"
                  "  text TEXT NOT NULL, value INTEGER, PRIMARY KEY(point_id, axis_id))"
                  "  STRICT, WITHOUT ROWID;\n"
                  "CREATE TABLE plan("
                  "  id INTEGER PRIMARY KEY, run_key TEXT NOT NULL UNIQUE,"
                  "  point_id INTEGER NOT NULL REFERENCES point(id),"
                  "  replication INTEGER NOT NULL CHECK(replication >= 0),"
                  "  seed INTEGER NOT NULL CHECK(seed >= 0),"
                  "  state TEXT NOT NULL CHECK(state = 'done' OR state = 'running'"
                  "    OR state = 'planned' OR state = 'finding' OR state = 'crashed'"
                  "    OR state = 'timeout' OR state = 'skipped' OR state = 'differs'),"
                  "  attempts INTEGER NOT NULL DEFAULT 0, signal INTEGER,"
                  "  repeated INTEGER NOT NULL DEFAULT 0 CHECK(repeated IN (0, 1)),"
                  "  message TEXT NOT NULL DEFAULT '', UNIQUE(point_id, replication)) STRICT;\n");
    util_text_format(sql,
                     "INSERT INTO info VALUES(%d, '" RECOUP_VERSION
                     "', 'Results of Recoup. docs/sql.md describes the tables.');\n",
                     DATABASE_VERSION);
}

static void schema_run(struct util_text *sql)
{
    util_text_add(
        sql, "CREATE TABLE run("
             "  id INTEGER PRIMARY KEY, run_key TEXT NOT NULL UNIQUE,"
             "  point_id INTEGER NOT NULL REFERENCES point(id),"
             "  replication INTEGER NOT NULL CHECK(replication >= 0),"
             "  seed INTEGER NOT NULL CHECK(seed >= 0),"
             "  state TEXT NOT NULL CHECK(state = 'FINISHED' OR state = 'FAILED'"
             "    OR state = 'SUSPENDED' OR state = 'TIMEOUT'),"
             "  fingerprint TEXT NOT NULL,"
             "  schema INTEGER NOT NULL, recoup TEXT NOT NULL, model INTEGER NOT NULL DEFAULT 1,"
             "  scenario TEXT NOT NULL,"
             "  profile TEXT NOT NULL, invariants INTEGER NOT NULL CHECK(invariants IN (0, 1)),"
             "  expectations_met INTEGER NOT NULL CHECK(expectations_met IN (0, 1)),"
             "  findings_total INTEGER NOT NULL");
    for (int layer = 1; layer <= 6; layer++) {
        util_text_format(sql, ", fingerprint_layers_F%d TEXT NOT NULL", layer);
    }
    for (uint32_t i = 0; i < RUN_COLUMN_COUNT; i++) {
        const struct run_column *column = run_column(i);

        util_text_format(sql, ", %s INTEGER%s", column->name,
                         run_column_is_nullable(column) ? "" : " NOT NULL");
    }
    util_text_add(sql, ", job_state TEXT GENERATED ALWAYS AS (state) VIRTUAL) STRICT;\n"
                       "CREATE INDEX run_point ON run(point_id);\n");
}

void database_schema_outcomes(struct util_text *sql)
{
    static const char *const delays[] = {[MODEL_DELAY_EXTRA] = "job_delay_ns",
                                         [MODEL_DELAY_ELAPSED] = "job_makespan_ns",
                                         [MODEL_DELAY_FAULTLESS] = "job_faultless_makespan_ns"};

    util_text_add(sql, "ALTER TABLE run ADD COLUMN job_outcome TEXT AS (CASE");
    util_text_format(sql, " WHEN job_tasks_duplicated > 0 OR job_splits_missing > 0 THEN '%s'",
                     model_outcome_name(MODEL_OUTCOME_WRONG_OUTPUT));
    for (enum model_job_state state = MODEL_JOB_FINISHED; state <= MODEL_JOB_TIMEOUT; state++) {
        util_text_format(sql, " WHEN state = '%s' THEN '%s'", model_job_state_name(state),
                         model_outcome_name(model_outcome_of(state, false)));
    }
    util_text_add(sql, " END) VIRTUAL;\n"
                       "ALTER TABLE run ADD COLUMN effective_delay_ns INTEGER AS"
                       " (CASE WHEN job_delay_ns IS NULL THEN NULL");
    for (enum model_outcome outcome = 0; outcome < MODEL_OUTCOME_COUNT; outcome++) {
        util_text_format(sql, " WHEN job_outcome = '%s' THEN %s", model_outcome_name(outcome),
                         delays[model_outcome_delay_rule(outcome)]);
    }
    // The second name follows the rule that a column is named after its path in the JSON.
    util_text_add(sql, " END) VIRTUAL;\n"
                       "ALTER TABLE run ADD COLUMN job_effective_delay_ns INTEGER AS"
                       " (effective_delay_ns) VIRTUAL;\n");
}

void database_schema_causes(struct util_text *sql)
{
    util_text_add(sql, "ALTER TABLE run ADD COLUMN job_cause_name TEXT;"
                       "ALTER TABLE run ADD COLUMN job_cause_event TEXT;"
                       "ALTER TABLE run ADD COLUMN job_cause_at_ns INTEGER;"
                       "ALTER TABLE finding ADD COLUMN rule TEXT;\n");
}

void database_schema_weights(struct util_text *sql)
{
    util_text_add(sql, "ALTER TABLE run ADD COLUMN spared TEXT;"
                       "ALTER TABLE run ADD COLUMN weight REAL AS"
                       " (coalesce(history_weight_nano / 1e9, 1.0)) VIRTUAL;\n");
}

static void schema_details(struct util_text *sql)
{
    util_text_add(
        sql,
        "CREATE TABLE lost_work("
        "  run_id INTEGER NOT NULL REFERENCES run(id),"
        "  stage TEXT NOT NULL, cause TEXT NOT NULL, ns INTEGER NOT NULL,"
        "  attempts INTEGER NOT NULL, PRIMARY KEY(run_id, stage, cause)) STRICT, WITHOUT ROWID;\n"
        "CREATE TABLE failover("
        "  run_id INTEGER NOT NULL REFERENCES run(id), n INTEGER NOT NULL,"
        "  at_ns INTEGER NOT NULL, outage_ns INTEGER NOT NULL");
    for (uint32_t p = 0; p < MODEL_PHASE_COUNT; p++) {
        util_text_format(sql, ", %s_ns INTEGER NOT NULL", model_phase_name((enum model_phase)p));
    }
    util_text_add(
        sql,
        ", result TEXT NOT NULL CHECK(result = 'recovered' OR result = 'restarted'"
        "    OR result = 'failed'),"
        "  events_replayed INTEGER NOT NULL, finished_recovered INTEGER NOT NULL,"
        "  finished_forgotten INTEGER NOT NULL, PRIMARY KEY(run_id, n)) STRICT, WITHOUT ROWID;\n"
        "CREATE TABLE finding("
        "  run_id INTEGER NOT NULL REFERENCES run(id), n INTEGER NOT NULL,"
        "  invariant TEXT NOT NULL, hazard TEXT, at_ns INTEGER NOT NULL,"
        "  event INTEGER NOT NULL, message TEXT NOT NULL, PRIMARY KEY(run_id, n))"
        "  STRICT, WITHOUT ROWID;\n"
        "CREATE TABLE execution("
        "  run_id INTEGER PRIMARY KEY REFERENCES run(id),"
        "  build_id INTEGER NOT NULL REFERENCES build(id),"
        "  started_at TEXT NOT NULL, wall_ns INTEGER NOT NULL, process INTEGER NOT NULL,"
        "  memory_bytes INTEGER NOT NULL, system_allocations INTEGER NOT NULL) STRICT;\n");
}

static void schema_metrics(struct util_text *sql)
{
    util_text_add(sql, "CREATE TABLE metric("
                       "  name TEXT PRIMARY KEY, column_name TEXT, unit TEXT NOT NULL,"
                       "  better TEXT NOT NULL CHECK(better IN ('lower', 'higher', '')),"
                       "  definition TEXT NOT NULL) STRICT, WITHOUT ROWID;\n");
}

// Derived from the runs, so that a migration drops and recomputes it.
void database_schema_summary(struct util_text *sql)
{
    util_text_add(
        sql,
        "CREATE TABLE summary("
        "  point_id INTEGER NOT NULL REFERENCES point(id),"
        "  metric TEXT NOT NULL REFERENCES metric(name),"
        "  given TEXT NOT NULL CHECK(given IN ('all', 'failover')), n INTEGER NOT NULL,"
        "  kind TEXT NOT NULL CHECK(kind IN ('finite', 'censored')),"
        "  mean REAL NOT NULL, sd REAL, low_95 REAL, high_95 REAL, p50 REAL NOT NULL,"
        "  p95 REAL NOT NULL, p99 REAL NOT NULL, min INTEGER NOT NULL, max INTEGER NOT NULL,"
        "  warnings TEXT NOT NULL, PRIMARY KEY(point_id, metric, given)) STRICT, WITHOUT ROWID;\n");
}

// Derived from the runs, like the summary.
void database_schema_roles(struct util_text *sql)
{
    util_text_add(sql, "CREATE TABLE point_role("
                       "  point_id INTEGER PRIMARY KEY REFERENCES point(id), failure TEXT,"
                       "  is_current INTEGER NOT NULL, is_recommended INTEGER NOT NULL,"
                       "  is_stopped INTEGER NOT NULL) STRICT;\n");
}

void database_schema_changes(struct util_text *sql)
{
    util_text_add(sql, "ALTER TABLE point_role ADD COLUMN lost_change_percent REAL;"
                       "ALTER TABLE point_role ADD COLUMN lost_change_margin_percent REAL;\n");
}

void database_schema_conditions(struct util_text *sql)
{
    util_text_add(sql,
                  "ALTER TABLE sweep ADD COLUMN selection INTEGER;"
                  "ALTER TABLE axis ADD COLUMN role TEXT CHECK(role IN ('setting', 'condition'));\n"
                  "CREATE TABLE point_origin("
                  "  point_id INTEGER PRIMARY KEY REFERENCES point(id),"
                  "  is_current INTEGER NOT NULL CHECK(is_current IN (0, 1)),"
                  "  is_fixed INTEGER NOT NULL CHECK(is_fixed IN (0, 1)),"
                  "  is_own_condition INTEGER NOT NULL CHECK(is_own_condition IN (0, 1))) STRICT;\n"
                  "CREATE TABLE axis_with("
                  "  point_id INTEGER NOT NULL REFERENCES point(id),"
                  "  axis_id INTEGER NOT NULL REFERENCES axis(id), n INTEGER NOT NULL,"
                  "  path TEXT NOT NULL, text TEXT NOT NULL, PRIMARY KEY(point_id, axis_id, n))"
                  "  STRICT, WITHOUT ROWID;\n");
}

void database_schema_faults(struct util_text *sql)
{
    util_text_add(sql, "CREATE TABLE fault("
                       "  run_id INTEGER NOT NULL REFERENCES run(id), n INTEGER NOT NULL,"
                       "  name TEXT NOT NULL, injections INTEGER NOT NULL, at_ns INTEGER,"
                       "  operations INTEGER, PRIMARY KEY(run_id, n)) STRICT, WITHOUT ROWID;\n"
                       // A script that deletes runs may be older than this table.
                       "CREATE TRIGGER run_deleted AFTER DELETE ON run"
                       "  BEGIN DELETE FROM fault WHERE run_id = old.id; END;\n");
}

// What was concluded from the runs. A decision is identified by the point that it shows.
void database_schema_decisions(struct util_text *sql)
{
    util_text_add(sql, "ALTER TABLE point_origin ADD COLUMN condition_label TEXT;"
                       "ALTER TABLE point_role ADD COLUMN lost_change_low_percent REAL;"
                       "ALTER TABLE point_role ADD COLUMN lost_change_high_percent REAL;"
                       "ALTER TABLE point_role ADD COLUMN verdict TEXT;"
                       "ALTER TABLE point_role ADD COLUMN rule TEXT;"
                       "ALTER TABLE point_role ADD COLUMN reason TEXT;"
                       "ALTER TABLE point_role ADD COLUMN is_common INTEGER;"
                       "ALTER TABLE point_role ADD COLUMN judged_runs INTEGER;\n"
                       "CREATE TABLE decision("
                       "  point_id INTEGER PRIMARY KEY, least_point_id INTEGER NOT NULL,"
                       "  verdict TEXT NOT NULL, new_seeds INTEGER NOT NULL DEFAULT 0) STRICT;\n"
                       "CREATE TABLE step("
                       "  point_id INTEGER NOT NULL, axis_n INTEGER NOT NULL,"
                       "  center_point_id INTEGER NOT NULL, runs INTEGER NOT NULL,"
                       "  PRIMARY KEY(point_id, axis_n)) STRICT, WITHOUT ROWID;\n");
}

void database_schema_digests(struct util_text *sql)
{
    util_text_add(sql, "ALTER TABLE sweep ADD COLUMN source_digest TEXT;"
                       "ALTER TABLE run ADD COLUMN source_digest TEXT;"
                       "ALTER TABLE build ADD COLUMN source_digest TEXT;\n");
}

void database_schema_claims(struct util_text *sql)
{
    util_text_add(sql, "ALTER TABLE point_role ADD COLUMN lost_change_state TEXT;"
                       "ALTER TABLE point_role ADD COLUMN is_on_front INTEGER;\n");
}

// This table has no foreign keys, because a script that deletes a sweep may be older than it.
void database_schema_recommendations(struct util_text *sql)
{
    util_text_add(sql, "CREATE TABLE sweep_advice("
                       "  sweep_key TEXT NOT NULL, condition_label TEXT NOT NULL,"
                       "  kind TEXT NOT NULL, content TEXT NOT NULL,"
                       "  PRIMARY KEY(sweep_key, condition_label, kind)) STRICT;\n"
                       "ALTER TABLE point_origin ADD COLUMN current_axes INTEGER;"
                       "ALTER TABLE point_origin ADD COLUMN job_arguments TEXT;"
                       "ALTER TABLE point_role ADD COLUMN status TEXT;"
                       "ALTER TABLE decision ADD COLUMN status TEXT;"
                       "ALTER TABLE decision ADD COLUMN recommended_point_id INTEGER;"
                       "ALTER TABLE decision ADD COLUMN changed_axes INTEGER;"
                       "ALTER TABLE decision ADD COLUMN blocker TEXT;\n");
}

void database_schema_arguments(struct util_text *sql)
{
    util_text_add(sql, "ALTER TABLE sweep ADD COLUMN arguments TEXT;\n");
}

void database_schema_races(struct util_text *sql)
{
    util_text_add(sql, "ALTER TABLE point_role ADD COLUMN scaled_lost_work_ns REAL;"
                       "ALTER TABLE point_role ADD COLUMN scaled_delay_ns REAL;"
                       "ALTER TABLE point_role ADD COLUMN scaled_bytes REAL;"
                       "ALTER TABLE point_role ADD COLUMN scaled_requests REAL;"
                       "ALTER TABLE point_role ADD COLUMN change_state TEXT;\n");
}

void database_schema_earlier_findings(struct util_text *sql)
{
    util_text_add(sql, "CREATE TABLE IF NOT EXISTS main.harm_test("
                       "  sweep_key TEXT NOT NULL, condition_label TEXT NOT NULL,"
                       "  tested_values TEXT NOT NULL, pause_ns INTEGER NOT NULL,"
                       "  result TEXT NOT NULL, swept TEXT NOT NULL, effects TEXT NOT NULL,"
                       "  n INTEGER NOT NULL,"
                       "  PRIMARY KEY(sweep_key, condition_label, tested_values, pause_ns,"
                       "    result, effects)) STRICT;\n"
                       "CREATE TABLE IF NOT EXISTS main.known_issue("
                       "  point_id INTEGER NOT NULL, rule TEXT NOT NULL,"
                       "  is_withheld INTEGER NOT NULL, PRIMARY KEY(point_id, rule))"
                       "  STRICT, WITHOUT ROWID;\n");
}

void database_schema(struct util_text *sql)
{
    util_text_format(sql, "PRAGMA application_id = %d;\nPRAGMA user_version = %d;\n",
                     DATABASE_APPLICATION_ID, DATABASE_VERSION);
    schema_origin(sql);
    database_schema_sweep(sql);
    schema_run(sql);
    database_schema_outcomes(sql);
    schema_details(sql);
    database_schema_causes(sql);
    schema_metrics(sql);
    database_schema_summary(sql);
    database_schema_roles(sql);
    database_schema_changes(sql);
    database_schema_conditions(sql);
    database_schema_faults(sql);
    database_schema_decisions(sql);
    database_schema_digests(sql);
    database_schema_claims(sql);
    database_schema_recommendations(sql);
    database_schema_weights(sql);
    database_cells_schema(sql);
    database_schema_arguments(sql);
    database_advice_schema(sql);
    database_schema_races(sql);
}
