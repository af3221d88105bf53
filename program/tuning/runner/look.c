// SPDX-License-Identifier: GPL-3.0-or-later
//
// `--dry-run`: what a sweep would do, with time and disk measured by a few trial runs.
#define _XOPEN_SOURCE 700
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "database/definition.h"
#include "database/parts.h"
#include "database/query.h"
#include "models/version.h"
#include "tuning/runner/parts.h"
#include "util/units.h"

#define LOOK_TRIALS 24u
#define LOOK_TRIAL_NS INT64_C(2000000000) // no new trial is begun after this
#define LOOK_COPIES 40u                   // of each trial's record, to measure what one takes
#define LOOK_POINTS 6u                    // shown from the front
#define LOOK_REASONS 3u                   // of excluded points

struct sweep_trials {
    uint64_t wanted; // runs to choose from
    uint64_t begun;
    uint64_t ended;
    int64_t wall_ns;
    int64_t until_ns;
    struct run_record records[LOOK_TRIALS];
    uint32_t n_records;
};

struct estimate {
    double wall_ns; // of one run
    double bytes;   // of one run in the database
    double point_bytes;
    double base_bytes;
    uint64_t from; // how many runs it rests on
    bool tried;    // they were made for it
};

// --- trial runs ----------------------------------------------------------------------------------

static bool next_trial(void *context, uint64_t *item)
{
    struct sweep_runner *runner = context;
    struct sweep_trials *t = runner->trials;
    uint64_t most = t->wanted < LOOK_TRIALS ? t->wanted : LOOK_TRIALS;

    if (t->begun >= most || pool_clock_ns() >= t->until_ns) {
        return false;
    }
    *item = runner->order[t->begun * t->wanted / most];
    t->begun++;
    return true;
}

static bool keep_trial(void *context, uint64_t item, struct experiment_run *run)
{
    struct sweep_runner *runner = context;
    struct sweep_trials *t = runner->trials;

    (void)item;
    t->ended++;
    t->wall_ns += run->wall_ns;
    if (run->ended) {
        t->records[t->n_records++] = run->record;
        return true;
    }
    if (strstr(run->failure, ": assertion failed: ") != NULL) {
        (void)sweep_fail(runner, run->failure);
    }
    experiment_run_release(run);
    return !runner->outcome->failed;
}

static bool try_runs(struct sweep_runner *runner)
{
    struct experiment_executor *executor = &runner->executor;

    sweep_prepare_executor(runner, 1);
    executor->pool.ahead = 1;
    executor->next = next_trial;
    executor->keep = keep_trial;
    return experiment_execute(executor) == POOL_OUTSIDE ? sweep_fail(runner, executor->message)
                                                        : !runner->outcome->failed;
}

static void write_copies(struct database *database, const struct sweep_trials *t)
{
    static const struct database_execution execution = {"2025-01-31T12:34:56Z", 1, 1};
    struct database_writer writer;

    (void)database_writer_init(&writer, database, "");
    for (uint32_t i = 0; i < t->n_records * LOOK_COPIES; i++) {
        char key[DATABASE_KEY_SIZE];
        struct database_place place = {key, 1, i, i};

        (void)snprintf(key, sizeof(key), "%032" PRIu32, i * UINT32_C(2654435761));
        (void)database_writer_add(&writer, &t->records[i % t->n_records], &place, &execution);
    }
    (void)database_writer_release(&writer);
}

// What runs and points take in the database: copies of the trial runs, written into one in memory.
static bool measure_bytes(struct sweep_runner *runner, struct estimate *estimate)
{
    static const char before_sql[] =
        "BEGIN; INSERT INTO sweep(id, sweep_key, kind, name, about, definition, model)"
        " VALUES(1, '', 'sweep', '', '', '', 1);"
        "INSERT INTO point(id, point_key, sweep_id, label, profile, scenario)"
        " VALUES(1, '', 1, '', '', '')";
    static const char plan_sql[] =
        "INSERT INTO plan(run_key, point_id, replication, seed, state)"
        " SELECT run_key, point_id, replication, seed, 'planned' FROM run";
    static const char size_sql[] = "SELECT page_count * page_size FROM pragma_page_count(),"
                                   " pragma_page_size()";
    const struct sweep_trials *t = runner->trials;
    struct database memory;
    bool ok = database_open(&memory, ":memory:", 0);

    if (ok) {
        database_script(&memory, before_sql);
        const int64_t before = DATABASE_QUERY(&memory, size_sql);

        write_copies(&memory, t);
        database_script(&memory, plan_sql);
        const int64_t after = DATABASE_QUERY(&memory, size_sql);

        (void)database_summarize(&memory, 1);
        estimate->point_bytes = (double)(DATABASE_QUERY(&memory, size_sql) - after);
        estimate->bytes = (double)(after - before) / (double)(t->n_records * LOOK_COPIES);
        estimate->base_bytes = (double)before;
        ok = database_commit(&memory);
    }
    ok = ok || sweep_fail(runner, util_text_string(&memory.message));
    database_close(&memory);
    return ok;
}

// From runs that the database holds, if they are many enough.
static bool estimate_from_rows(struct sweep_runner *runner, struct estimate *estimate)
{
    struct database_statement s;

    if (runner->database.connection == NULL) {
        return false;
    }
    database_statement_init(&s, runner->database.connection,
                            "SELECT count(*), avg(wall_ns), (SELECT page_count * page_size FROM"
                            " pragma_page_count(), pragma_page_size()) * 1.0 /"
                            " (SELECT count(*) FROM plan) FROM execution"
                            " JOIN run ON run.id = run_id JOIN point ON point.id = point_id"
                            " JOIN sweep ON sweep.id = sweep_id WHERE sweep.name = ?");
    database_statement_text(&s, runner->sweep->name);
    if (database_statement_row(&s)) {
        estimate->from = (uint64_t)sqlite3_column_int64(s.statement, 0);
        estimate->wall_ns = sqlite3_column_double(s.statement, 1);
        estimate->bytes = sqlite3_column_double(s.statement, 2);
    }
    (void)database_statement_release(&s);
    return estimate->from >= LOOK_TRIALS;
}

static bool estimate_runs(struct sweep_runner *runner, struct estimate *estimate)
{
    struct sweep_trials *t = runner->trials;
    bool ok;

    memset(estimate, 0, sizeof(*estimate));
    if (runner->total == 0 || estimate_from_rows(runner, estimate)) {
        return true;
    }
    t->wanted = runner->total;
    t->until_ns = pool_clock_ns() + LOOK_TRIAL_NS;
    ok = try_runs(runner);
    estimate->tried = true;
    estimate->from = t->ended;
    if (ok && t->n_records > 0) {
        estimate->wall_ns = (double)t->wall_ns / (double)t->ended;
        ok = measure_bytes(runner, estimate);
    }
    return ok;
}

// --- the text ------------------------------------------------------------------------------------

static void say_points(const struct sweep_runner *runner, struct util_text *text)
{
    const struct scenario_sweep *sweep = runner->sweep;
    uint32_t selected = 0;
    uint32_t shown = 0;

    for (uint32_t p = 0; p < sweep->n_points; p++) {
        selected += runner->points[p].selected ? 1 : 0;
    }
    util_text_format(text, "\n%" PRIu32 " configurations", database_sweep_count_points(sweep));
    if (selected < database_sweep_count_points(sweep)) {
        util_text_format(text, ", %" PRIu32 " selected by --where", selected);
    }
    util_text_add(text, sweep->replications.is_stepwise
                            ? ", one axis at a time; they depend on the values it chooses:\n"
                            : ":\n");
    for (uint32_t p = 0; p < sweep->n_points; p++) {
        if (!runner->points[p].selected) {
            continue;
        }
        shown++;
        if (shown <= LOOK_POINTS || shown == selected) {
            util_text_format(text, "  %s\n", sweep->points[p].label);
        } else if (shown == LOOK_POINTS + 1) {
            util_text_format(text, "  ... %" PRIu32 " more ...\n", selected - LOOK_POINTS - 1);
        }
    }
}

static void say_excluded(const struct scenario_sweep *sweep, struct util_text *text)
{
    if (sweep->n_excluded == 0) {
        return;
    }
    util_text_format(text, "%" PRIu32 " combinations excluded by `where: %s`:\n", sweep->n_excluded,
                     sweep->where_text);
    for (uint32_t i = 0; i < sweep->n_excluded && i < LOOK_REASONS; i++) {
        char reason[512];

        (void)scenario_point_excluded_text(sweep, &sweep->excluded[i], reason, sizeof(reason));
        util_text_format(text, "  %s: %s\n", sweep->excluded[i].label, reason);
    }
    if (sweep->n_excluded > LOOK_REASONS) {
        util_text_add(text, "  ...\n");
    }
}

static void say_replications(const struct scenario_replications *r, struct util_text *text)
{
    char width[UTIL_UNITS_SIZE];

    if (r->is_raced) {
        util_text_format(text,
                         "Runs per configuration: %" PRIu32 ", and %" PRIu32
                         " for the current ones and those that could win\n",
                         r->at_least, r->at_most);
        return;
    }
    if (!r->until) {
        util_text_format(text, "Runs per configuration: %" PRIu32 "\n", r->at_least);
        return;
    }
    if (r->relative) {
        (void)snprintf(width, sizeof(width), "%g%%", (double)r->half_width / 1e7);
    } else {
        (void)snprintf(width, sizeof(width), "%" PRId64 " %s", r->half_width, r->metric->unit);
    }
    util_text_format(
        text,
        "%" PRIu32 " to %" PRIu32 " runs per configuration, until the mean of %s is known "
        "to within %s (%g%% confidence)\n",
        r->at_least, r->at_most, r->metric->name, width, (double)r->confidence_nano / 1e7);
}

static bool is_decided(struct sweep_runner *runner)
{
    return runner->total == 0 && runner->database.connection != NULL &&
           DATABASE_QUERY(&runner->database,
                          "SELECT 1 FROM decision JOIN point ON point.id = point_id JOIN sweep"
                          " ON sweep.id = sweep_id WHERE name = ? AND verdict <> 'incomplete'",
                          runner->sweep->name) != 0;
}

// The runs to do in the main sweep, if every point gets as many as it can.
static uint64_t count_most_runs(struct sweep_runner *runner)
{
    const struct scenario_replications *r = &runner->sweep->replications;
    uint64_t most = runner->total;

    if (!r->is_raced) {
        return most * r->at_most / r->at_least;
    }
    if ((runner->options->shards > 1 && !r->is_stepwise) || is_decided(runner)) {
        return most;
    }
    for (uint32_t p = 0; p < runner->sweep->n_points; p++) {
        const struct sweep_point_runs *point = &runner->points[p];

        most += point->selected && point->n < r->at_most ? r->at_most - point->n : 0;
    }
    return most;
}

static void say_runs(const struct sweep_runner *runner, uint64_t most, struct util_text *text)
{
    static const enum database_plan_state states[] = {DATABASE_PLAN_CRASHED, DATABASE_PLAN_TIMEOUT,
                                                      DATABASE_PLAN_DIFFERS};
    const uint64_t *n = runner->outcome->states;

    util_text_format(text, "Runs: %" PRIu64, runner->total);
    if (most > runner->total) {
        util_text_format(text, " to %" PRIu64, most);
    }
    util_text_format(text, " to do, %" PRIu64 " done\n",
                     n[DATABASE_PLAN_DONE] + n[DATABASE_PLAN_FINDING]);
    for (size_t i = 0; i < sizeof(states) / sizeof(states[0]); i++) {
        if (n[states[i]] > 0 && runner->options->retry != states[i]) {
            util_text_format(text, "%" PRIu64 " ended as %s; to run them again, add --retry %s\n",
                             n[states[i]], database_plan_state_name(states[i]),
                             database_plan_state_name(states[i]));
        }
    }
    if (runner->options->shards > 1) {
        util_text_format(text, "(shard %" PRIu32 " of %" PRIu32 ")\n", runner->options->shard,
                         runner->options->shards);
    }
}

static void say_estimate(const struct sweep_runner *runner, const struct estimate *estimate,
                         uint64_t most_runs, struct util_text *text)
{
    uint32_t workers = runner->options->workers;
    double runs = (double)runner->total;
    double most = (double)most_runs;
    char time[UTIL_UNITS_SIZE];
    char size[UTIL_UNITS_SIZE];

    if (runner->total == 0) {
        return;
    }
    if (estimate->wall_ns <= 0) {
        util_text_add(text, "No estimate, because no trial run produced a result\n");
        return;
    }
    workers = workers != 0 ? workers : pool_default_workers();
    util_text_format(text, "Estimate: %s",
                     util_duration(time, (int64_t)(runs * estimate->wall_ns / workers)));
    if (most > runs) {
        util_text_format(text, " to %s",
                         util_duration(time, (int64_t)(most * estimate->wall_ns / workers)));
    }
    util_text_format(text, " with -j %" PRIu32 ", and %s", workers,
                     util_size(size, (uint64_t)(most * estimate->bytes + estimate->base_bytes +
                                                estimate->point_bytes *
                                                    database_sweep_count_points(runner->sweep))));
    util_text_format(text, " of disk space (from %" PRIu64 " %s runs)\n", estimate->from,
                     estimate->tried ? "trial" : "earlier");
}

// --- all of it -----------------------------------------------------------------------------------

// The plan as it would be: rows of the database where there are some, else planned.
static bool imagine_plan(struct sweep_runner *runner)
{
    const struct scenario_sweep *sweep = runner->sweep;
    struct database_plan_options options = {
        .model = MODEL_VERSION, .shard = runner->options->shard, .shards = runner->options->shards};

    int code = SQLITE_OK;

    database_plan_keys(&runner->plan, sweep, &options);
    if (runner->database.connection != NULL &&
        !database_plan_match(&runner->plan, &runner->database, &code)) {
        runner->outcome->refused = true;
        util_text_add(&runner->outcome->message, util_text_string(&runner->database.message));
        return false;
    }
    database_check(&runner->database, code);
    sweep_queue_imagine(runner);
    return sweep_check(runner);
}

static bool open_if_there(struct sweep_runner *runner)
{
    const char *path = runner->options->database;

    if (path == NULL || access(path, F_OK) != 0) {
        return true;
    }
    if (database_open_reading(&runner->database, path) != DATABASE_READING) {
        // A sweep would fill an empty file as it makes an absent one.
        if (runner->database.empty) {
            database_close(&runner->database);
            return true;
        }
        runner->outcome->refused = runner->database.refused;
        return sweep_fail(runner, util_text_string(&runner->database.message));
    }
    return true;
}

// Lists the sensitivity sweeps, and counts the runs that they need.
static bool look_at_sensitivities(const struct sweep_runner *runner, uint64_t *runs,
                                  struct util_text *text)
{
    bool ok = true;

    for (uint32_t i = 0; ok && i < sweep_count_sensitivities(runner->options); i++) {
        struct sweep_runner one = {
            .options = runner->options,
            .sweep = &runner->sweep->sensitivities[i],
            .outcome = runner->outcome,
            .database = {.connection = runner->database.connection, .path = runner->database.path}};

        ok = imagine_plan(&one);
        *runs += one.total;
        util_text_format(text, "Also %s: %" PRIu32 " configurations with %" PRIu32 " runs each\n",
                         one.sweep->name, one.sweep->n_points, one.sweep->replications.at_most);
        sweep_queue_release(&one);
        database_plan_release(&one.plan);
        util_text_release(&one.database.message);
    }
    return ok;
}

bool sweep_look(const struct sweep_options *options, struct sweep_outcome *outcome,
                struct util_text *text)
{
    struct sweep_trials trials = {.wanted = 0};
    struct sweep_runner runner = {.options = options,
                                  .sweep = options->sweep,
                                  .outcome = outcome,
                                  .lock = -1,
                                  .trials = &trials};
    struct estimate estimate;
    uint64_t further = 0;
    bool ok;

    memset(outcome, 0, sizeof(*outcome));
    util_text_format(text, "%s: %s\n", options->sweep->name, options->sweep->about);
    ok = open_if_there(&runner) && imagine_plan(&runner);
    if (ok) {
        scenario_sweep_print_axes(runner.sweep, text);
    }
    ok = ok && estimate_runs(&runner, &estimate);
    if (ok) {
        say_points(&runner, text);
        say_excluded(options->sweep, text);
        say_replications(&options->sweep->replications, text);
        ok = look_at_sensitivities(&runner, &further, text);
        if (options->further_runs > 0) {
            util_text_format(text, "Also %" PRIu64 " runs for the fixes and for `expect`\n",
                             options->further_runs);
        }
        further += options->further_runs;
        const uint64_t most = count_most_runs(&runner) + further;

        runner.total += further;
        say_runs(&runner, most, text);
        say_estimate(&runner, &estimate, most, text);
    }
    for (uint32_t i = 0; i < trials.n_records; i++) {
        run_record_release(&trials.records[i]);
    }
    sweep_queue_release(&runner);
    database_plan_release(&runner.plan);
    database_close(&runner.database);
    return ok;
}
