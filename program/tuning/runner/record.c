// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one writer of a sweep's database: results and states, many in one transaction that is
// committed several times a second.
#define _XOPEN_SOURCE 700
#include <string.h>
#include <time.h>

#include "database/parts.h"
#include "database/query.h"
#include "sim/fingerprint.h"
#include "sim/time_units.h"
#include "tuning/runner/parts.h"
#include "util/allocate.h"
#include "util/date.h"

// At first often, so that there is something to see. Then the longer the sweep has run, the longer
// it waits: each commit writes the pages of all keys that it added, which lie everywhere, and what
// a kill costs stays a twentieth of the time spent, and at most this.
#define RECORD_COMMIT_FIRST_NS (100 * NS_PER_MS)
#define RECORD_COMMIT_LAST_NS (10 * NS_PER_S)
#define RECORD_COMMIT_SHARE 20

bool sweep_fail(struct sweep_runner *runner, const char *message)
{
    runner->outcome->failed = true;
    if (runner->outcome->message.size == 0) {
        util_text_add(&runner->outcome->message, message);
    }
    return false;
}

bool sweep_check(struct sweep_runner *runner)
{
    struct database *database = &runner->database;

    if (database->code != SQLITE_OK) {
        database_fail(database, database->code);
        return sweep_fail(runner, util_text_string(&database->message));
    }
    return !runner->outcome->failed;
}

// --- transactions --------------------------------------------------------------------------------

void sweep_record_prepare(struct sweep_runner *runner)
{
    struct database *database = &runner->database;

    if (runner->prepared) {
        return;
    }
    runner->prepared = true;
    runner->mark_running = DATABASE_PREPARE(
        database, "UPDATE plan SET state = 'running', attempts = attempts + 1 WHERE id = ?");
    runner->mark_ended = DATABASE_PREPARE(
        database, "UPDATE plan SET state = ?2, signal = nullif(?3, 0), message = ?4 WHERE id = ?1");
    runner->mark_repeated = DATABASE_PREPARE(database, "UPDATE plan SET repeated = 1 WHERE id = ?");
    runner->fingerprint =
        DATABASE_PREPARE(database, "SELECT fingerprint FROM run WHERE run_key = ?");
    (void)database_writer_init(&runner->writer, database, runner->options->version);
}

void sweep_record_release(struct sweep_runner *runner)
{
    (void)database_statement_release(&runner->mark_running);
    (void)database_statement_release(&runner->mark_ended);
    (void)database_statement_release(&runner->mark_repeated);
    (void)database_statement_release(&runner->fingerprint);
    (void)database_writer_release(&runner->writer);
}

static void begin(struct sweep_runner *runner)
{
    if (!runner->in_transaction) {
        database_script(&runner->database, "BEGIN IMMEDIATE");
        runner->in_transaction = true;
        runner->began_ns = pool_clock_ns();
    }
}

void sweep_record_commit(struct sweep_runner *runner)
{
    if (runner->in_transaction && !runner->outcome->failed) {
        database_script(&runner->database, "COMMIT");
        runner->in_transaction = false;
    }
}

void sweep_record_commit_due(struct sweep_runner *runner)
{
    int64_t interval_ns = (runner->began_ns - runner->started_ns) / RECORD_COMMIT_SHARE;

    interval_ns = interval_ns > RECORD_COMMIT_FIRST_NS ? interval_ns : RECORD_COMMIT_FIRST_NS;
    interval_ns = interval_ns < RECORD_COMMIT_LAST_NS ? interval_ns : RECORD_COMMIT_LAST_NS;
    if (pool_clock_ns() - runner->began_ns >= interval_ns) {
        sweep_record_commit(runner);
    }
}

// --- states --------------------------------------------------------------------------------------

static struct sweep_run *run_of(struct sweep_runner *runner, uint64_t item)
{
    return &runner->points[experiment_item_cell(item)].runs[experiment_item_replication(item)];
}

static void set_state(struct sweep_runner *runner, struct sweep_run *run,
                      enum database_plan_state state)
{
    runner->outcome->states[run->state]--;
    runner->outcome->states[state]++;
    run->state = (uint8_t)state;
}

void sweep_record_running(struct sweep_runner *runner, uint64_t item)
{
    struct sweep_run *run = run_of(runner, item);

    if ((item & EXPERIMENT_REPEAT) == 0) {
        begin(runner);
        DATABASE_EXECUTE(&runner->mark_running, run->row);
        set_state(runner, run, DATABASE_PLAN_RUNNING);
    }
}

static void mark_ended(struct sweep_runner *runner, uint64_t item, enum database_plan_state state,
                       int signal, const char *message)
{
    struct sweep_run *run = run_of(runner, item);

    set_state(runner, run, state);
    DATABASE_EXECUTE(&runner->mark_ended, run->row, database_plan_state_name(state), signal,
                     message);
}

static void report(struct sweep_runner *runner, uint64_t item, const char *problem,
                   const char *message)
{
    struct util_text command = {0};

    sweep_command(runner, item, &command);
    sweep_remark(runner, "%s: %s; %s", problem, message, util_text_string(&command));
    util_text_release(&command);
}

// --- results -------------------------------------------------------------------------------------

static const char *utc_now(struct sweep_runner *runner, int64_t wall_ns)
{
    time_t started = time(NULL) - (time_t)(wall_ns / NS_PER_S);

    if ((int64_t)started != runner->started_at_s) {
        util_date_text((int64_t)started * NS_PER_S, runner->started_at);
    }
    runner->started_at_s = (int64_t)started;
    return runner->started_at;
}

// A run is stored already if it is repeated as a check, or by --retry differs. Returns whether it
// is new or has the stored fingerprint.
static bool store_run(struct sweep_runner *runner, uint64_t item,
                      const struct experiment_run *result)
{
    const uint32_t point = experiment_item_cell(item);
    const uint32_t replication = experiment_item_replication(item);
    const uint64_t seed =
        scenario_replication_seed(runner->sweep, &runner->sweep->points[point], replication);
    const struct run_record_facts *facts = &result->record.facts;
    struct database_statement *s = &runner->fingerprint;
    char key[DATABASE_KEY_SIZE];
    char now[DATABASE_KEY_SIZE];
    char *difference = NULL;

    database_plan_run_key(&runner->plan, point, replication, seed, key);
    sim_fingerprint_hex(facts->fingerprint, now);
    DATABASE_BIND(s, key);
    if (!database_statement_row(s)) {
        const struct database_place place = {key, runner->plan.point_ids[point], replication, seed};
        const struct database_execution execution = {utc_now(runner, result->wall_ns),
                                                     result->wall_ns, result->process};

        (void)database_writer_add(&runner->writer, &result->record, &place, &execution);
    } else if (strcmp(database_column_text(s->statement, 0), now) != 0) {
        difference = util_format("fingerprint %s at first, %s when repeated",
                                 database_column_text(s->statement, 0), now);
    }
    database_statement_again(s);
    if (difference == NULL) {
        return true;
    }
    report(runner, item, "not deterministic", difference);
    mark_ended(runner, item, DATABASE_PLAN_DIFFERS, 0, difference);
    free(difference);
    return false;
}

static void end_with_record(struct sweep_runner *runner, uint64_t item,
                            const struct experiment_run *result)
{
    const struct run_record_facts *facts = &result->record.facts;
    const bool is_sound = store_run(runner, item, result);

    if ((item & EXPERIMENT_REPEAT) != 0) {
        run_of(runner, item)->repeated = true;
        runner->outcome->repeated++;
        DATABASE_EXECUTE(&runner->mark_repeated, run_of(runner, item)->row);
    } else if (is_sound) {
        mark_ended(runner, item,
                   facts->expectations_met && !facts->unexplained ? DATABASE_PLAN_DONE
                                                                  : DATABASE_PLAN_FINDING,
                   0, "");
    }
}

static void end_with_error(struct sweep_runner *runner, uint64_t item,
                           const struct experiment_run *result)
{
    const bool is_too_long = result->error == EXPERIMENT_RUN_TOO_LONG;
    enum database_plan_state state = is_too_long ? DATABASE_PLAN_TIMEOUT : DATABASE_PLAN_CRASHED;

    report(runner, item, is_too_long ? "too long" : "crashed", result->failure);
    // A slow repetition says nothing against the first run, whereas a crash does.
    if ((item & EXPERIMENT_REPEAT) != 0) {
        state = is_too_long ? (enum database_plan_state)run_of(runner, item)->state
                            : DATABASE_PLAN_DIFFERS;
    }
    mark_ended(runner, item, state, result->signal, result->failure);
}

static void count_ended(struct sweep_runner *runner, uint64_t item)
{
    const uint32_t index = experiment_item_cell(item);
    struct sweep_point_runs *point = &runner->points[index];
    struct sweep_run *run = run_of(runner, item);

    runner->ended++;
    runner->outcome->ran++;
    run->wanted = false;
    point->wanted--;
    if (run->sample && !run->repeated &&
        (run->state == DATABASE_PLAN_DONE || run->state == DATABASE_PLAN_FINDING)) {
        sweep_queue_repeat(runner, item);
    }
    if (point->wanted == 0) {
        sweep_stop_decide(runner, index);
    }
    // A point that has all its runs shows its statistics while the sweep goes on.
    if (point->wanted == 0) {
        (void)database_summarize(&runner->database, runner->plan.point_ids[index]);
    }
}

void sweep_record_end(struct sweep_runner *runner, uint64_t item,
                      const struct experiment_run *result)
{
    begin(runner);
    (result->ended ? end_with_record : end_with_error)(runner, item, result);
    if ((item & EXPERIMENT_REPEAT) == 0) {
        count_ended(runner, item);
    }
    sweep_record_commit_due(runner);
}
