// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "tuning/runner/sweep.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "database/parts.h"
#include "database/query.h"
#include "models/version.h"
#include "tuning/choice/result.h"
#include "tuning/runner/parts.h"
#include "tuning/store_decision.h"
#include "util/allocate.h"

// --- what the executor asks for ------------------------------------------------------------------

static bool next_item(void *context, uint64_t *item)
{
    struct sweep_runner *runner = context;

    if (runner->outcome->failed || !sweep_queue_next(runner, item)) {
        return false;
    }
    sweep_record_running(runner, *item);
    return sweep_check(runner);
}

static bool keep(void *context, uint64_t item, struct experiment_run *run)
{
    struct sweep_runner *runner = context;

    if (!runner->outcome->failed) {
        sweep_record_end(runner, item, run);
    }
    experiment_run_release(run);
    return sweep_check(runner);
}

static void tick(void *context, int64_t now_ns)
{
    struct sweep_runner *runner = context;

    (void)now_ns;
    // A run that takes long must not keep those that have ended from the file.
    sweep_record_commit_due(runner);
    (void)sweep_check(runner);
    sweep_progress_report(runner);
}

static bool drain(void *context)
{
    const struct sweep_runner *runner = context;
    const struct pool_events *events = &runner->options->events;

    return runner->outcome->failed || (events->drain != NULL && events->drain(events->context));
}

static void said(void *context, uint64_t process, const char *text)
{
    sweep_remark(context, "process %" PRIu64 " printed: %s", process, text);
}

static bool make_runs(struct sweep_runner *runner)
{
    struct experiment_executor *executor = &runner->executor;

    if (runner->exhausted > 0) {
        sweep_remark(runner, "skipped runs: %" PRIu64 ", because they were already tried %u times",
                     runner->exhausted, SWEEP_ATTEMPTS_MAX);
    }
    runner->started_ns = pool_clock_ns();
    sweep_prepare_executor(runner, runner->options->workers);
    executor->next = next_item;
    executor->keep = keep;
    executor->tick = tick;
    executor->drain = drain;
    executor->said = said;
    const enum pool_result result = experiment_execute(executor);

    if (result == POOL_OUTSIDE) {
        (void)sweep_fail(runner, executor->message);
    } else if (executor->message[0] != '\0') {
        sweep_remark(runner, "%s", executor->message);
    }
    runner->outcome->drained |= result == POOL_DRAINED;
    sweep_record_commit(runner);
    return sweep_check(runner);
}

// --- before and after ----------------------------------------------------------------------------

static bool open_database(struct sweep_runner *runner)
{
    const char *path = runner->options->database;
    struct database *database = &runner->database;

    if (path != NULL && !sweep_lock(runner)) {
        runner->outcome->failed = true;
        return false;
    }
    if (!database_open(database, path != NULL ? path : ":memory:", DATABASE_WAIT_MS)) {
        runner->outcome->refused = database->refused;
        return sweep_fail(runner, util_text_string(&database->message));
    }
    // Write-ahead logging needs memory shared between processes, which a network does not give.
    database_script(database,
                    runner->network
                        ? "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = TRUNCATE"
                        : "PRAGMA journal_mode = WAL");
    database_script(database, "PRAGMA synchronous = NORMAL; PRAGMA cache_size = -65536;"
                              "PRAGMA wal_autocheckpoint = 16000");
    return sweep_check(runner);
}

// `runs` is as for sweep_run_one.
static bool write_plan(struct sweep_runner *runner, const struct scenario_sweep *sweep,
                       const uint32_t *runs)
{
    const struct sweep_options *given = runner->options;
    const bool is_main = sweep == given->sweep;
    struct database_plan_options options = {.model = MODEL_VERSION,
                                            .shard = given->shard,
                                            .shards = given->shards,
                                            .runs = runs,
                                            .command = is_main ? given->command : NULL,
                                            .arguments = is_main ? given->arguments : NULL};

    sweep_queue_release(runner);
    database_plan_release(&runner->plan);
    runner->sweep = sweep;
    bool is_written = database_plan_write(&runner->plan, &runner->database, sweep, &options);

    runner->plan.options.runs = NULL;
    if (is_written) {
        return true;
    }
    runner->outcome->refused = runner->plan.refused;
    runner->outcome->failed = !runner->plan.refused;
    util_text_add(&runner->outcome->message, util_text_string(&runner->database.message));
    return false;
}

// An earlier invocation can have ended between the last run of a point and the decision on more.
static void decide_all(struct sweep_runner *runner)
{
    database_script(&runner->database, "BEGIN IMMEDIATE");
    for (uint32_t p = 0; p < runner->sweep->n_points; p++) {
        if (runner->points[p].selected && runner->points[p].wanted == 0) {
            sweep_stop_decide(runner, p);
        }
    }
    database_script(&runner->database, "COMMIT");
}

// Statistics of the points that have more runs than their statistics know of.
static void summarize(struct sweep_runner *runner)
{
    struct database_statement s =
        DATABASE_PREPARE(&runner->database,
                         "SELECT point_id FROM run JOIN point ON point.id = point_id"
                         " WHERE sweep_id = ? GROUP BY point_id HAVING count(*) <> coalesce("
                         "(SELECT max(summary.n) FROM summary WHERE summary.point_id ="
                         " run.point_id AND metric = 'makespan'), 0)",
                         runner->plan.sweep_id);

    while (database_statement_row(&s)) {
        (void)database_summarize(&runner->database, sqlite3_column_int64(s.statement, 0));
    }
    (void)database_statement_release(&s);
}

static void count_bad_runs(struct sweep_runner *runner)
{
    struct sweep_outcome *outcome = runner->outcome;

    outcome->bugs += (uint64_t)DATABASE_QUERY(
        &runner->database,
        "SELECT count(DISTINCT run_id) FROM finding JOIN run ON run.id = run_id"
        " JOIN point ON point.id = point_id WHERE hazard IS NULL AND sweep_id = ?",
        runner->plan.sweep_id);
    for (uint32_t p = 0; p < runner->sweep->n_points; p++) {
        if (runner->points[p].selected) {
            outcome->wrong += (uint64_t)DATABASE_QUERY(
                &runner->database,
                "SELECT count(*) FROM plan JOIN run USING (run_key) WHERE plan.point_id = ? AND"
                " plan.state = 'done' AND job_outcome = 'wrong-output'",
                runner->plan.point_ids[p]);
        }
    }
}

// After a drain, what was handed out and not begun is planned again.
static bool finish(struct sweep_runner *runner)
{
    uint64_t *states = runner->outcome->states;

    database_script(&runner->database,
                    "BEGIN IMMEDIATE; UPDATE plan SET state = 'planned' WHERE state = 'running'");
    states[DATABASE_PLAN_PLANNED] += states[DATABASE_PLAN_RUNNING];
    states[DATABASE_PLAN_RUNNING] = 0;
    summarize(runner);
    database_script(&runner->database, "COMMIT");
    count_bad_runs(runner);
    return sweep_check(runner);
}

static int store_results(struct sweep_runner *runner, const struct grid *grid,
                         const struct selection *selection, int64_t sweep_id)
{
    struct database *database = &runner->database;
    int code = database_execute(database, "BEGIN IMMEDIATE");

    // First, because a sweep that is read again must not seem interrupted.
    if (code == SQLITE_OK && !grid->is_interrupted) {
        code = database_plan_set_resume_command(database, sweep_id, "");
    }
    code = code == SQLITE_OK ? selection_store(grid, grid->n_runs > 0 ? selection : NULL) : code;
    code = code == SQLITE_OK ? selection_store_all(database, true) : code;
    return code == SQLITE_OK ? database_execute(database, "COMMIT") : code;
}

// `finished` can add the advice, so the sweep is complete and is stored only after it.
static bool deliver(struct sweep_runner *runner, int64_t sweep_id)
{
    struct grid grid;
    struct selection selection = {0};
    int code = grid_read_open(&grid, &runner->database, sweep_id);

    grid_set_interrupted(&grid, runner->outcome->drained);
    if (code == SQLITE_OK && grid.n_runs > 0 && runner->options->prepare != NULL) {
        code = runner->options->prepare(runner->sweep, &grid);
    }
    code = code == SQLITE_OK && grid.n_runs > 0 ? selection_rank(&selection, &grid) : code;
    if (code == SQLITE_OK && grid.n_runs > 0 && runner->options->finished != NULL) {
        code = runner->options->finished(runner->options->context, &grid, &selection);
    }
    if (code == SQLITE_OK && grid.n_runs > 0 && selection_read_advice(&selection)) {
        code = selection_judge(&selection);
    }
    if (code == SQLITE_OK && runner->options->database != NULL) {
        code = store_results(runner, &grid, &selection, sweep_id);
    }
    selection_release(&selection);
    grid_release(&grid);
    database_check(&runner->database, code);
    return sweep_check(runner);
}

static void close_all(struct sweep_runner *runner)
{
    sweep_record_release(runner);
    if (runner->database.connection != NULL) {
        (void)database_execute(&runner->database, "ROLLBACK");
        // One file again, which may be copied and read anywhere. Somebody who reads it just now
        // prevents that; the next sweep will do it.
        (void)database_execute(&runner->database,
                               "PRAGMA busy_timeout = 0; PRAGMA journal_mode = DELETE");
    }
    database_close(&runner->database);
    sweep_unlock(runner);
    sweep_queue_release(runner);
    database_plan_release(&runner->plan);
}

bool sweep_run_one(struct sweep_runner *runner, const struct scenario_sweep *sweep,
                   const uint32_t *runs)
{
    if (!write_plan(runner, sweep, runs)) {
        return false;
    }
    sweep_queue_load(runner);
    // Runs in memory have no fingerprint that a repetition could be compared with.
    if (runner->options->database != NULL) {
        sweep_queue_samples(runner);
    }
    sweep_record_prepare(runner);
    if (sweep->replications.until) {
        decide_all(runner);
    }
    return sweep_check(runner) && make_runs(runner) && finish(runner);
}

// A database that holds other sensitivity sweeps must be refused before the main sweep changes it.
static bool match_sensitivities(struct sweep_runner *runner)
{
    const struct sweep_options *given = runner->options;
    const struct database_plan_options options = {.model = MODEL_VERSION, .shard = 1, .shards = 1};
    struct database *database = &runner->database;
    int code = database_begin(database);
    bool matches = true;

    // The main sweep comes first, because its message says the most.
    for (uint32_t i = 0; code == SQLITE_OK && matches && i <= sweep_count_sensitivities(given);
         i++) {
        struct database_plan plan;

        database_plan_keys(&plan, i > 0 ? &given->sweep->sensitivities[i - 1] : given->sweep,
                           &options);
        matches = database_plan_match(&plan, database, &code);
        database_plan_release(&plan);
    }
    if (!matches) {
        runner->outcome->refused = true;
        util_text_add(&runner->outcome->message, util_text_string(&database->message));
    }
    database_check(database, code);
    database_script(database, "ROLLBACK");
    return matches && sweep_check(runner);
}

// Plans the sweep and its sensitivity sweeps before any run, so that a reader knows what is missing
// however the process ends.
static bool plan_all(struct sweep_runner *runner, int64_t *sweep_id)
{
    const struct scenario_sweep *sweep = runner->options->sweep;
    uint32_t *runs = NULL;

    if (sweep->replications.is_stepwise) {
        runs = util_calloc((size_t)sweep->n_points + 1, sizeof(*runs));
        sweep_search_mark_start(sweep, runs);
    }
    bool ok = match_sensitivities(runner) && write_plan(runner, sweep, runs);

    free(runs);
    *sweep_id = runner->plan.sweep_id;
    for (uint32_t i = 0; ok && i < sweep_count_sensitivities(runner->options); i++) {
        ok = write_plan(runner, &sweep->sensitivities[i], NULL);
    }
    return ok;
}

bool sweep_run_all(const struct sweep_options *options, struct sweep_outcome *outcome)
{
    const struct scenario_sweep *sweep = options->sweep;
    struct sweep_runner runner = {
        .options = options, .sweep = sweep, .outcome = outcome, .lock = -1};
    bool is_planned_first = sweep->replications.is_stepwise || sweep->n_sensitivities > 0;
    int64_t sweep_id = 0;

    memset(outcome, 0, sizeof(*outcome));
    bool ok = open_database(&runner) && (!is_planned_first || plan_all(&runner, &sweep_id));

    if (ok) {
        sweep_progress_estimate(&runner);
        ok = sweep_search(&runner);
    }
    sweep_id = is_planned_first ? sweep_id : runner.plan.sweep_id;
    // After an interruption, this only counts the runs that are left.
    for (uint32_t i = 0; ok && i < sweep_count_sensitivities(options); i++) {
        ok = sweep_run_one(&runner, &sweep->sensitivities[i], NULL);
    }
    ok = ok && deliver(&runner, sweep_id);
    util_text_add(&outcome->reason, util_text_string(&runner.database.reason));
    close_all(&runner);
    return ok;
}

void sweep_outcome_release(struct sweep_outcome *outcome)
{
    util_text_release(&outcome->message);
    util_text_release(&outcome->reason);
}
