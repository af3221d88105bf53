// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one writer of a sweep's database: results and states, many in one transaction that is
// committed several times a second.
#define _XOPEN_SOURCE 700
#include <string.h>
#include <time.h>

#include "campaigns/sweep/parts.h"
#include "results/database/parts.h"
#include "results/database/query.h"
#include "sim/fingerprint.h"
#include "sim/time_units.h"
#include "util/allocate.h"
#include "util/date.h"

// At first often, so that there is something to see. Then the longer the sweep has run, the longer
// it waits: each commit writes the pages of all keys that it added, which lie everywhere, and what
// a kill costs stays a twentieth of the time spent, and at most this.
#define RECORD_COMMIT_FIRST_NS (100 * NS_PER_MS)
#define RECORD_COMMIT_LAST_NS (10 * NS_PER_S)
#define RECORD_COMMIT_SHARE 20

bool sweep_fail(struct sweep_campaign *campaign, const char *message)
{
    campaign->outcome->failed = true;
    if (campaign->outcome->message.size == 0) {
        results_text_add(&campaign->outcome->message, message);
    }
    return false;
}

bool sweep_check(struct sweep_campaign *campaign)
{
    struct results_database *database = &campaign->database;

    if (database->code != SQLITE_OK) {
        results_database_fail(database, database->code);
        return sweep_fail(campaign, results_text_string(&database->message));
    }
    return !campaign->outcome->failed;
}

// --- transactions --------------------------------------------------------------------------------

void sweep_record_prepare(struct sweep_campaign *campaign)
{
    struct results_database *database = &campaign->database;

    if (campaign->prepared) {
        return;
    }
    campaign->prepared = true;
    campaign->mark_running = RESULTS_PREPARE(
        database, "UPDATE plan SET state = 'running', attempts = attempts + 1 WHERE id = ?");
    campaign->mark_ended = RESULTS_PREPARE(
        database, "UPDATE plan SET state = ?2, signal = nullif(?3, 0), message = ?4 WHERE id = ?1");
    campaign->mark_repeated =
        RESULTS_PREPARE(database, "UPDATE plan SET repeated = 1 WHERE id = ?");
    campaign->fingerprint =
        RESULTS_PREPARE(database, "SELECT fingerprint FROM run WHERE run_key = ?");
    (void)results_writer_init(&campaign->writer, database, campaign->options->version);
}

void sweep_record_release(struct sweep_campaign *campaign)
{
    (void)results_statement_release(&campaign->mark_running);
    (void)results_statement_release(&campaign->mark_ended);
    (void)results_statement_release(&campaign->mark_repeated);
    (void)results_statement_release(&campaign->fingerprint);
    (void)results_writer_release(&campaign->writer);
}

static void begin(struct sweep_campaign *campaign)
{
    if (!campaign->in_transaction) {
        results_script(&campaign->database, "BEGIN IMMEDIATE");
        campaign->in_transaction = true;
        campaign->began_ns = campaign_clock_ns();
    }
}

void sweep_record_commit(struct sweep_campaign *campaign)
{
    if (campaign->in_transaction && !campaign->outcome->failed) {
        results_script(&campaign->database, "COMMIT");
        campaign->in_transaction = false;
    }
}

void sweep_record_commit_due(struct sweep_campaign *campaign)
{
    int64_t interval_ns = (campaign->began_ns - campaign->started_ns) / RECORD_COMMIT_SHARE;

    interval_ns = interval_ns > RECORD_COMMIT_FIRST_NS ? interval_ns : RECORD_COMMIT_FIRST_NS;
    interval_ns = interval_ns < RECORD_COMMIT_LAST_NS ? interval_ns : RECORD_COMMIT_LAST_NS;
    if (campaign_clock_ns() - campaign->began_ns >= interval_ns) {
        sweep_record_commit(campaign);
    }
}

// --- states --------------------------------------------------------------------------------------

static struct sweep_run *run_of(struct sweep_campaign *campaign, uint64_t item)
{
    return &campaign->points[campaign_item_cell(item)].runs[campaign_item_replication(item)];
}

static void set_state(struct sweep_campaign *campaign, struct sweep_run *run,
                      enum results_plan_state state)
{
    campaign->outcome->states[run->state]--;
    campaign->outcome->states[state]++;
    run->state = (uint8_t)state;
}

void sweep_record_running(struct sweep_campaign *campaign, uint64_t item)
{
    struct sweep_run *run = run_of(campaign, item);

    if ((item & CAMPAIGN_REPEAT) == 0) {
        begin(campaign);
        RESULTS_EXECUTE(&campaign->mark_running, run->row);
        set_state(campaign, run, RESULTS_PLAN_RUNNING);
    }
}

static void mark_ended(struct sweep_campaign *campaign, uint64_t item,
                       enum results_plan_state state, int signal, const char *message)
{
    struct sweep_run *run = run_of(campaign, item);

    set_state(campaign, run, state);
    RESULTS_EXECUTE(&campaign->mark_ended, run->row, results_plan_state_name(state), signal,
                    message);
}

static void report(struct sweep_campaign *campaign, uint64_t item, const char *problem,
                   const char *message)
{
    struct results_text command = {0};

    sweep_command(campaign, item, &command);
    sweep_remark(campaign, "%s: %s; %s", problem, message, results_text_string(&command));
    results_text_release(&command);
}

// --- results -------------------------------------------------------------------------------------

static const char *utc_now(struct sweep_campaign *campaign, int64_t wall_ns)
{
    time_t started = time(NULL) - (time_t)(wall_ns / NS_PER_S);

    if ((int64_t)started != campaign->started_at_s) {
        util_date_text((int64_t)started * NS_PER_S, campaign->started_at);
    }
    campaign->started_at_s = (int64_t)started;
    return campaign->started_at;
}

// A run is stored already if it is repeated as a check, or by --retry differs. Returns whether it
// is new or has the stored fingerprint.
static bool store_run(struct sweep_campaign *campaign, uint64_t item,
                      const struct campaign_many_run *result)
{
    const uint32_t point = campaign_item_cell(item);
    const uint32_t replication = campaign_item_replication(item);
    const uint64_t seed =
        scenario_replication_seed(campaign->sweep, &campaign->sweep->points[point], replication);
    const struct results_record_facts *facts = &result->record.facts;
    struct results_statement *s = &campaign->fingerprint;
    char key[RESULTS_KEY_SIZE];
    char now[RESULTS_KEY_SIZE];
    char *difference = NULL;

    results_plan_run_key(&campaign->plan, point, replication, seed, key);
    sim_fingerprint_hex(facts->fingerprint, now);
    RESULTS_BIND(s, key);
    if (!results_statement_row(s)) {
        const struct results_place place = {key, campaign->plan.point_ids[point], replication,
                                            seed};
        const struct results_execution execution = {utc_now(campaign, result->wall_ns),
                                                    result->wall_ns, result->process};

        (void)results_writer_add(&campaign->writer, &result->record, &place, &execution);
    } else if (strcmp(results_column_text(s->statement, 0), now) != 0) {
        difference = util_format("fingerprint %s at first, %s when repeated",
                                 results_column_text(s->statement, 0), now);
    }
    results_statement_again(s);
    if (difference == NULL) {
        return true;
    }
    report(campaign, item, "not deterministic", difference);
    mark_ended(campaign, item, RESULTS_PLAN_DIFFERS, 0, difference);
    free(difference);
    return false;
}

static void end_with_record(struct sweep_campaign *campaign, uint64_t item,
                            const struct campaign_many_run *result)
{
    const struct results_record_facts *facts = &result->record.facts;
    const bool is_sound = store_run(campaign, item, result);

    if ((item & CAMPAIGN_REPEAT) != 0) {
        run_of(campaign, item)->repeated = true;
        campaign->outcome->repeated++;
        RESULTS_EXECUTE(&campaign->mark_repeated, run_of(campaign, item)->row);
    } else if (is_sound) {
        mark_ended(campaign, item,
                   facts->expectations_met && !facts->unexplained ? RESULTS_PLAN_DONE
                                                                  : RESULTS_PLAN_FINDING,
                   0, "");
    }
}

static void end_with_error(struct sweep_campaign *campaign, uint64_t item,
                           const struct campaign_many_run *result)
{
    const bool is_too_long = result->error == CAMPAIGN_RUN_TOO_LONG;
    enum results_plan_state state = is_too_long ? RESULTS_PLAN_TIMEOUT : RESULTS_PLAN_CRASHED;

    report(campaign, item, is_too_long ? "too long" : "crashed", result->failure);
    // A slow repetition says nothing against the first run, whereas a crash does.
    if ((item & CAMPAIGN_REPEAT) != 0) {
        state = is_too_long ? (enum results_plan_state)run_of(campaign, item)->state
                            : RESULTS_PLAN_DIFFERS;
    }
    mark_ended(campaign, item, state, result->signal, result->failure);
}

static void count_ended(struct sweep_campaign *campaign, uint64_t item, int64_t wall_ns)
{
    const uint32_t index = campaign_item_cell(item);
    struct sweep_point_runs *point = &campaign->points[index];
    struct sweep_run *run = run_of(campaign, item);

    campaign->ended++;
    point->ended++;
    point->wall_ns += wall_ns;
    campaign->outcome->ran++;
    run->wanted = false;
    point->wanted--;
    if (run->sample && !run->repeated &&
        (run->state == RESULTS_PLAN_DONE || run->state == RESULTS_PLAN_FINDING)) {
        sweep_queue_repeat(campaign, item);
    }
    if (point->wanted == 0) {
        sweep_stop_decide(campaign, index);
    }
    // A point that has all its runs shows its statistics while the sweep goes on.
    if (point->wanted == 0) {
        (void)results_database_summarize(&campaign->database, campaign->plan.point_ids[index]);
    }
}

void sweep_record_end(struct sweep_campaign *campaign, uint64_t item,
                      const struct campaign_many_run *result)
{
    begin(campaign);
    (result->ended ? end_with_record : end_with_error)(campaign, item, result);
    if ((item & CAMPAIGN_REPEAT) == 0) {
        count_ended(campaign, item, result->wall_ns);
    }
    sweep_record_commit_due(campaign);
}
