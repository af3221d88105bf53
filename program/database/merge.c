// SPDX-License-Identifier: GPL-3.0-or-later
#include "database/merge.h"

#include "database/definition.h"
#include "database/parts.h"
#include "database/query.h"
#include "database/schema.h"

// Rows are matched by their keys; row numbers are given anew. `point_map`, `run_map`: row of the
// source, row here.
static const char *const copy_origin[] = {
    "INSERT INTO sweep(sweep_key, kind, name, about, definition, model, selection, source_digest,"
    " arguments)"
    " SELECT sweep_key, kind, name, about, definition, model, selection, source_digest, arguments"
    " FROM source.sweep WHERE true"
    " ON CONFLICT DO UPDATE SET source_digest = excluded.source_digest WHERE source_digest IS NULL",
    "INSERT INTO point(point_key, sweep_id, label, profile, scenario, n, command)"
    " SELECT p.point_key, main.sweep.id, p.label, p.profile, p.scenario, p.n, p.command"
    " FROM source.point AS p JOIN source.sweep AS s ON s.id = p.sweep_id"
    " JOIN main.sweep ON main.sweep.sweep_key = s.sweep_key WHERE true ON CONFLICT DO NOTHING",
    "CREATE TEMP TABLE point_map AS SELECT p.id AS here, o.id AS there FROM main.point AS p"
    " JOIN source.point AS o ON o.point_key = p.point_key",
    "CREATE UNIQUE INDEX temp.point_map_there ON point_map(there)",
    "INSERT INTO axis(sweep_id, n, name, path, kind, unit, role)"
    " SELECT main.sweep.id, a.n, a.name, a.path, a.kind, a.unit, a.role FROM source.axis AS a"
    " JOIN source.sweep AS s ON s.id = a.sweep_id"
    " JOIN main.sweep ON main.sweep.sweep_key = s.sweep_key WHERE true ON CONFLICT DO NOTHING",
    "INSERT INTO axis_value SELECT m.here, h.id, v.text, v.value FROM source.axis_value AS v"
    " JOIN source.axis AS a ON a.id = v.axis_id JOIN source.sweep AS s ON s.id = a.sweep_id"
    " JOIN main.sweep ON main.sweep.sweep_key = s.sweep_key"
    " JOIN main.axis AS h ON h.sweep_id = main.sweep.id AND h.n = a.n"
    " JOIN point_map AS m ON m.there = v.point_id WHERE true ON CONFLICT DO NOTHING",
    "INSERT INTO build(build_key, recoup, compiler, target, optimized, sqlite, xxhash, gsl,"
    " source_digest)"
    " SELECT build_key, recoup, compiler, target, optimized, sqlite, xxhash, gsl, source_digest"
    " FROM source.build WHERE true ON CONFLICT DO NOTHING"};

static const char *const copy_conditions[] = {
    "INSERT INTO point_origin SELECT m.here, o.is_current, o.is_fixed, o.is_own_condition,"
    " o.condition_label, o.current_axes, o.job_arguments FROM source.point_origin AS o"
    " JOIN point_map AS m ON m.there = o.point_id WHERE true ON CONFLICT DO NOTHING",
    "INSERT INTO axis_with SELECT m.here, h.id, w.n, w.path, w.text FROM source.axis_with AS w"
    " JOIN source.axis AS a ON a.id = w.axis_id JOIN point_map AS m ON m.there = w.point_id"
    " JOIN main.point AS p ON p.id = m.here"
    " JOIN main.axis AS h ON h.sweep_id = p.sweep_id AND h.n = a.n WHERE true"
    " ON CONFLICT DO NOTHING"};

#define RANK_SQL(file)                                                                             \
    "SELECT sweep_key, runs, content FROM " file ".advice JOIN " file ".sweep_advice"              \
    " USING (sweep_key) WHERE kind = 'answer'"
#define REPLACE_SQL(table)                                                                         \
    "DELETE FROM main." table " WHERE sweep_key IN advised;"                                       \
    "INSERT INTO main." table " SELECT * FROM source." table " WHERE sweep_key IN advised"

// What any part has found holds for the whole, in whichever order the parts come. Of two advices,
// that which rests on more runs is kept.
static const char *const copy_advice[] = {
    "CREATE TEMP TABLE advised AS SELECT sweep_key FROM (" RANK_SQL("source") ") AS o"
    " LEFT JOIN (" RANK_SQL("main") ") AS h USING (sweep_key)"
    " WHERE h.runs IS NULL OR (o.runs, o.content) > (h.runs, h.content)",
    REPLACE_SQL("advice"),
    REPLACE_SQL("advice_choice"),
    REPLACE_SQL("advice_cell"),
    ("INSERT INTO main.sweep_advice SELECT * FROM source.sweep_advice WHERE true"
     " ON CONFLICT DO UPDATE SET content = excluded.content"
     " WHERE iif(kind = 'answer', sweep_key IN advised, excluded.content > content)"),
    "DROP TABLE temp.advised",
    ("INSERT INTO main.cell SELECT * FROM source.cell WHERE true"
     " ON CONFLICT DO UPDATE SET runs = max(runs, excluded.runs)"),
    "INSERT OR IGNORE INTO main.cell_fault SELECT * FROM source.cell_fault",
    "INSERT OR IGNORE INTO main.cell_run SELECT * FROM source.cell_run"};

static const char *const copy_earlier_findings[] = {
    "INSERT INTO main.harm_test SELECT * FROM source.harm_test WHERE true"
    " ON CONFLICT DO UPDATE SET n = min(n, excluded.n)",
    "INSERT INTO main.known_issue SELECT here, rule, is_withheld FROM source.known_issue"
    " JOIN point_map ON there = point_id WHERE true"
    " ON CONFLICT DO UPDATE SET is_withheld = max(is_withheld, excluded.is_withheld)"};

// The runs on which the decision of the sweep `s` in a file rests.
#define EVIDENCE_SQL(file, s)                                                                      \
    "(SELECT total(coalesce(judged_runs, 1)) FROM " file ".point_role JOIN " file                  \
    ".point ON id = point_id WHERE sweep_id = " s ".id)"
#define THEIR_EVIDENCE_SQL EVIDENCE_SQL("source", "o")
#define OWN_EVIDENCE_SQL EVIDENCE_SQL("main", "h")
#define HERE_SQL(column) "(SELECT here FROM point_map WHERE there = " column ")"
#define LEAST_SQL HERE_SQL("least_point_id")
#define RECOMMENDED_SQL HERE_SQL("recommended_point_id")
#define CENTER_SQL HERE_SQL("center_point_id")

// A sweep of an earlier release keeps its decision, which today's rule need not repeat.
static const char *const copy_decisions[] = {
    "CREATE TEMP TABLE decided AS WITH better AS MATERIALIZED (SELECT o.id FROM source.sweep AS o"
    "  JOIN main.sweep AS h USING (sweep_key) WHERE " THEIR_EVIDENCE_SQL " > " OWN_EVIDENCE_SQL ")"
    " SELECT here, there FROM point_map JOIN source.point ON id = there WHERE sweep_id IN better",
    "DELETE FROM main.decision WHERE point_id IN (SELECT here FROM decided)",
    "DELETE FROM main.step WHERE point_id IN (SELECT here FROM decided)",
    "CREATE TEMP TABLE role AS SELECT point_role.* FROM source.point_role"
    " JOIN decided ON there = point_id",
    "UPDATE role SET point_id = " HERE_SQL("point_id"),
    "INSERT OR REPLACE INTO main.point_role SELECT * FROM role",
    "DROP TABLE temp.role",
    "INSERT INTO main.decision SELECT here, " LEAST_SQL
    ", verdict, new_seeds, status, " RECOMMENDED_SQL ", changed_axes, blocker"
    " FROM source.decision JOIN decided ON there = point_id"
    " WHERE least_point_id IN (SELECT there FROM decided)",
    "INSERT INTO main.step SELECT here, axis_n, " CENTER_SQL ", runs"
    " FROM source.step JOIN decided ON there = point_id"
    " WHERE center_point_id IN (SELECT there FROM decided)",
    "DROP TABLE temp.decided"};

#define FAMILY_SQL "coalesce(" DATABASE_SWEEP_PARENT_SQL ", name)"

// The answers are stored again after all files, and that can fail. Until then, a sweep that has
// gained runs or plans must not show its earlier one. The parameter is today's rule.
static const char withdraw_answers[] =
    "WITH grown AS (SELECT point_id FROM main.run WHERE id IN (SELECT here FROM run_map)"
    "  UNION SELECT here FROM source.plan JOIN point_map ON there = point_id"
    "  WHERE run_key NOT IN (SELECT run_key FROM main.plan))"
    " UPDATE main.point_role SET is_recommended = 0, status = NULL WHERE point_id IN"
    " (SELECT point.id FROM main.point JOIN main.sweep ON sweep.id = sweep_id WHERE " FAMILY_SQL
    "  IN (SELECT " FAMILY_SQL " FROM main.sweep JOIN main.point ON sweep_id = sweep.id"
    "   WHERE kind = 'sweep' AND selection = ? AND point.id IN grown))";

static const char *const copy_details[] = {
    "CREATE UNIQUE INDEX temp.run_map_there ON run_map(there)",
    "INSERT INTO lost_work SELECT m.here, d.stage, d.cause, d.ns, d.attempts"
    " FROM run_map AS m JOIN source.lost_work AS d ON d.run_id = m.there",
    "INSERT INTO failover SELECT m.here, d.n, d.at_ns, d.outage_ns, d.detect_ns, d.elect_ns,"
    " d.start_ns, d.replay_ns, d.wait_workers_ns, d.reconcile_ns, d.redeploy_ns, d.result,"
    " d.events_replayed, d.finished_recovered, d.finished_forgotten"
    " FROM run_map AS m JOIN source.failover AS d ON d.run_id = m.there",
    "INSERT INTO finding SELECT m.here, d.n, d.invariant, d.hazard, d.at_ns, d.event, d.message,"
    " d.rule FROM run_map AS m JOIN source.finding AS d ON d.run_id = m.there",
    "INSERT INTO fault SELECT m.here, d.n, d.name, d.injections, d.at_ns, d.operations"
    " FROM run_map AS m JOIN source.fault AS d ON d.run_id = m.there",
    "INSERT INTO execution SELECT m.here, h.id, e.started_at, e.wall_ns, e.process,"
    " e.memory_bytes, e.system_allocations FROM run_map AS m"
    " JOIN source.execution AS e ON e.run_id = m.there JOIN source.build AS b ON b.id = e.build_id"
    " JOIN main.build AS h ON h.build_key = b.build_key",
    // Of two states the one that says more; what runs elsewhere is only planned here.
    "CREATE TEMP TABLE state_rank(state TEXT PRIMARY KEY, rank INTEGER) WITHOUT ROWID",
    "INSERT INTO state_rank VALUES('skipped', 0), ('planned', 1), ('running', 1), ('timeout', 2),"
    " ('crashed', 3), ('done', 4), ('finding', 4), ('differs', 5)",
    "INSERT INTO plan(run_key, point_id, replication, seed, state, attempts, signal, repeated,"
    " message) SELECT p.run_key, m.here, p.replication, p.seed,"
    " CASE p.state WHEN 'running' THEN 'planned' ELSE p.state END, p.attempts, p.signal,"
    " p.repeated, p.message FROM source.plan AS p JOIN point_map AS m ON m.there = p.point_id"
    " WHERE true ON CONFLICT(run_key) DO UPDATE SET state = excluded.state,"
    " signal = excluded.signal, message = excluded.message,"
    " attempts = max(attempts, excluded.attempts), repeated = max(repeated, excluded.repeated)"
    " WHERE (SELECT rank FROM state_rank WHERE state = excluded.state)"
    " > (SELECT rank FROM state_rank WHERE state = plan.state)",
    "DROP TABLE temp.state_rank", "DROP TABLE temp.run_map", "DROP TABLE temp.point_map"};

static void execute_all(struct database *database, const char *const *sql, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        database_script(database, sql[i]);
    }
}

static void copy_runs(struct database *database, struct database_merge_counts *counts)
{
    struct util_text columns;
    struct util_text sql;

    util_text_init(&columns);
    util_text_init(&sql);
    struct database_statement s = DATABASE_PREPARE(
        database, "SELECT name FROM pragma_table_info('run') WHERE name NOT IN ('id',"
                  " 'point_id') ORDER BY cid");
    while (database_statement_row(&s)) {
        util_text_format(&columns, ", \"%s\"", database_column_text(s.statement, 0));
    }
    database_statement_release(&s);
    util_text_format(&sql,
                     "CREATE TEMP TABLE run_map AS SELECT 0 AS here, id AS there, run_key"
                     " FROM source.run WHERE run_key NOT IN (SELECT run_key FROM main.run);"
                     "INSERT INTO run(point_id%s) SELECT m.here%s FROM source.run AS r"
                     " JOIN point_map AS m ON m.there = r.point_id"
                     " WHERE r.id IN (SELECT there FROM run_map) ORDER BY r.run_key;"
                     "UPDATE run_map SET here = (SELECT id FROM main.run"
                     " WHERE main.run.run_key = run_map.run_key);",
                     util_text_string(&columns), util_text_string(&columns));
    util_text_release(&columns);
    int64_t present = DATABASE_QUERY(database, "SELECT count(*) FROM source.run");
    database_script_text(database, &sql);
    counts->runs_added = DATABASE_QUERY(database, "SELECT count(*) FROM run_map");
    counts->runs_present = present - counts->runs_added;
}

static bool has_earlier_findings(struct database *database)
{
    return DATABASE_QUERY(database,
                          "SELECT 1 FROM source.sqlite_master WHERE name = 'harm_test'") &&
           DATABASE_QUERY(database, "SELECT EXISTS (SELECT 1 FROM source.harm_test) OR"
                                    " EXISTS (SELECT 1 FROM source.known_issue)");
}

static void copy_all(struct database *database, struct database_merge_counts *counts)
{
    execute_all(database, copy_origin, sizeof(copy_origin) / sizeof(copy_origin[0]));
    execute_all(database, copy_conditions, sizeof(copy_conditions) / sizeof(copy_conditions[0]));
    execute_all(database, copy_decisions, sizeof(copy_decisions) / sizeof(copy_decisions[0]));
    execute_all(database, copy_advice, sizeof(copy_advice) / sizeof(copy_advice[0]));
    if (has_earlier_findings(database)) {
        struct util_text sql = {0};

        database_schema_earlier_findings(&sql);
        database_script_text(database, &sql);
        execute_all(database, copy_earlier_findings,
                    sizeof(copy_earlier_findings) / sizeof(copy_earlier_findings[0]));
    }
    copy_runs(database, counts);
    DATABASE_QUERY(database, withdraw_answers, DATABASE_SELECTION_VERSION);
    execute_all(database, copy_details, sizeof(copy_details) / sizeof(copy_details[0]));
}

// The sweeps of the same name: `h` is here, and `o` is in the other file.
#define BOTH_SQL " FROM source.sweep AS o JOIN main.sweep AS h USING (sweep_key)"
#define NAMED_SQL "SELECT 'sweep ''' || min(o.name) || '''', count(*)" BOTH_SQL
// Parts that differ only in these have the same runs, such as those started in another folder.
#define IGNORED_SQL "'$.origin.scenario', '$.origin.jobs', '$.origin.tests', '$.origin.command'"
#define DIFFERENT_SCENARIOS                                                                        \
    "with different scenarios, because the scenario or its Flink configuration changed; the "      \
    "second was not merged. " DATABASE_COMPARE_HINT

// Why two sweeps of one name cannot be merged. The first reason that applies is reported.
static const struct {
    const char *sql, *sentence;
} conflicts[] = {
    {"SELECT 'sweep ''' || min(o.name) || ''' of model ' || min(h.model) || ' and ' ||"
     " min(o.model), count(*)" BOTH_SQL " WHERE h.model <> o.model",
     "of Recoup, which give different results; keep them in separate files; the second was not "
     "merged"},
    {"SELECT 'sweep ''' || min(o.name) || ''' of source digests ' || h.source_digest || ' and ' ||"
     " o.source_digest, count(*)" BOTH_SQL " WHERE h.source_digest <> o.source_digest",
     "of Recoup, which can give different results; run all shards with one build; the second was "
     "not merged"},
    {NAMED_SQL " WHERE o.kind = 'sweep'"
               " AND json_extract(h.definition, '$.origin.key') <>"
               " json_extract(o.definition, '$.origin.key')",
     DIFFERENT_SCENARIOS},
    {NAMED_SQL " WHERE o.kind = 'sweep'"
               " AND json_extract(h.definition, '$.origin.identity') <>"
               " json_extract(o.definition, '$.origin.identity')",
     DIFFERENT_SCENARIOS},
    // The definitions of earlier releases do not cover the files that an axis names.
    {NAMED_SQL " JOIN source.point AS p ON p.sweep_id = o.id JOIN main.point AS q"
               " ON q.sweep_id = h.id AND q.n = p.n AND q.label = p.label"
               " WHERE o.kind = 'sweep' AND q.scenario <> p.scenario",
     DIFFERENT_SCENARIOS},
    {NAMED_SQL " WHERE o.kind = 'sweep' AND h.selection <> o.selection",
     "of releases that decide by different rules; run all shards with one release; "
     "the second was not merged"},
    {NAMED_SQL " WHERE o.kind = 'sweep' AND json_remove(h.definition, " IGNORED_SQL ") <>"
               " json_remove(o.definition, " IGNORED_SQL ")",
     "with different definitions, because their sweep files or options differ; the second was "
     "not merged"},
    {NAMED_SQL " JOIN source.axis AS a ON a.sweep_id = o.id JOIN main.axis AS b"
               " ON b.sweep_id = h.id AND b.n = a.n"
               " WHERE a.role <> b.role",
     "with different roles of an axis, because their sweep files differ; the second was not "
     "merged"},
};

#define CONFLICTS_COUNT (sizeof(conflicts) / sizeof(conflicts[0]))

// Returns true with a message on a conflict. `sql` yields one text and how many there are.
static bool find_conflict(struct database *database, const char *sql, const char *path,
                          const char *sentence)
{
    struct database_statement s = DATABASE_PREPARE(database, sql);
    bool found = database_statement_row(&s) && sqlite3_column_int64(s.statement, 1) > 0;
    if (found) {
        util_text_format(&database->message, "%s and %s contain %s %s", database->path, path,
                         database_column_text(s.statement, 0), sentence);
    }
    database_statement_release(&s);
    return found;
}

// Returns DATABASE_MERGE_DONE unless the files conflict.
static enum database_merge_status check_conflicts(struct database *database, const char *path)
{
    if (find_conflict(database,
                      "SELECT 'run ' || min(o.run_key), count(*) FROM source.run AS o"
                      " JOIN main.run AS h ON h.run_key = o.run_key"
                      " WHERE h.fingerprint <> o.fingerprint",
                      path,
                      "with different fingerprints, so they come from different builds or the "
                      "simulation is not deterministic; the second was not merged")) {
        return DATABASE_MERGE_DIFFERS;
    }
    for (size_t i = 0; i < CONFLICTS_COUNT; i++) {
        if (find_conflict(database, conflicts[i].sql, path, conflicts[i].sentence)) {
            return DATABASE_MERGE_REFUSED;
        }
    }
    return DATABASE_MERGE_DONE;
}

// Puts what stands in the file at `path` beside the database, as `source`. A copy, since the file
// may be of an earlier version, half-written or on a medium that cannot be written; it stays as it
// is.
static enum database_merge_status attach(struct database *database, const char *path)
{
    struct database source;
    enum database_reading reading = database_open_reading(&source, path);

    if (reading == DATABASE_READING && !database_has_its_log(&source)) {
        reading = DATABASE_READING_REFUSED;
    }
    if (reading == DATABASE_READING) {
        database_script(database, "ATTACH DATABASE '' AS source");
        database_copy(database, "source", source.connection);
    } else {
        util_text_add(&database->message, util_text_string(&source.message));
    }
    database_close(&source);
    return reading == DATABASE_READING           ? DATABASE_MERGE_DONE
           : reading == DATABASE_READING_REFUSED ? DATABASE_MERGE_REFUSED
                                                 : DATABASE_MERGE_FAILED;
}

enum database_merge_status database_merge(struct database *database, const char *path,
                                          struct database_merge_counts *counts)
{
    util_text_clear(&database->message);
    enum database_merge_status status = attach(database, path);

    if (status != DATABASE_MERGE_DONE) {
        return status;
    }
    database_begin(database);
    status = check_conflicts(database, path);
    if (status == DATABASE_MERGE_DONE) {
        copy_all(database, counts);
        status = database_commit(database) ? status : DATABASE_MERGE_FAILED;
    } else {
        (void)database_execute(database, "ROLLBACK");
    }
    (void)database_execute(database, "DETACH DATABASE source");
    return status;
}

bool database_merge_finish(struct database *database)
{
    database_script(database, "BEGIN IMMEDIATE");
    // If the file still has an earlier version, nothing was merged into it, and it stays as it is.
    if (database_is_current(database)) {
        database_views(database);
        database_summarize_all(database);
    }
    return database_commit(database);
}
