// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "campaigns/sweep/sweep.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "campaigns/sweep/parts.h"
#include "models/version.h"
#include "results/database/parts.h"
#include "results/recommend/choice/study.h"
#include "results/recommend/store_decision.h"
#include "util/allocate.h"

// --- what the pool asks for ----------------------------------------------------------------------

static bool next_item(void *context, uint64_t *item)
{
    struct sweep_campaign *campaign = context;

    return !campaign->outcome->failed && sweep_queue_next(campaign, item) &&
           sweep_record_running(campaign, *item);
}

static bool end_item(void *context, uint64_t item, const struct campaign_outcome *outcome)
{
    struct sweep_campaign *campaign = context;

    return !campaign->outcome->failed && sweep_record_end(campaign, item, outcome);
}

static void tick(void *context, int64_t now_ns)
{
    struct sweep_campaign *campaign = context;

    // What has ended is not kept waiting by a run that takes long. An error here is met again.
    (void)(campaign->outcome->failed || sweep_record_commit_due(campaign));
    sweep_progress_say(campaign, now_ns, false);
}

static bool drain(void *context)
{
    const struct sweep_campaign *campaign = context;

    return campaign->outcome->failed ||
           (campaign->options->interrupted != NULL &&
            campaign->options->interrupted(campaign->options->context));
}

static void said(void *context, uint64_t process, const char *text)
{
    sweep_remark(context, "process %" PRIu64 " printed: %s", process, text);
}

static bool work_off(struct sweep_campaign *campaign)
{
    struct campaign_pool_options options = {.item_wall_ns = campaign->sweep->wall_time_ns,
                                            .chain_bit = SWEEP_CONTINUED};
    struct campaign_tasks tasks = {.context = campaign,
                                   .start = sweep_work_start,
                                   .work = sweep_work_run,
                                   .end = sweep_work_end,
                                   .next = next_item,
                                   .done = end_item,
                                   .tick = tick,
                                   .drain = drain,
                                   .said = said};
    char message[512];
    enum campaign_result result;

    sweep_work_workers(campaign, campaign->options->workers);
    options.workers = campaign->workers;
    result = campaign_pool_run(&options, &tasks, message, sizeof(message));
    if (result == CAMPAIGN_OUTSIDE) {
        campaign->outcome->failed = true;
        results_text_add(&campaign->outcome->message, message);
    } else if (message[0] != '\0') {
        sweep_remark(campaign, "%s", message);
    }
    campaign->outcome->drained = campaign->outcome->drained || result == CAMPAIGN_DRAINED;
    return !campaign->outcome->failed && sweep_record_commit(campaign);
}

static bool work_off_all(struct sweep_campaign *campaign)
{
    if (campaign->exhausted > 0) {
        sweep_remark(campaign,
                     "skipped runs: %" PRIu64 ", because they were already tried %u "
                     "times",
                     campaign->exhausted, CAMPAIGN_ATTEMPTS_MAX);
    }
    campaign->started_ns = campaign->said_ns = campaign_clock_ns();
    bool ok = work_off(campaign);

    if (campaign->ended > 0) {
        sweep_progress_say(campaign, campaign_clock_ns(), true);
    }
    return ok;
}

// --- before and after ----------------------------------------------------------------------------

static bool execute(struct sweep_campaign *campaign, const char *sql)
{
    int code = results_database_execute(&campaign->database, sql);

    return code == SQLITE_OK ? true : sweep_failed(campaign, code);
}

static bool open_database(struct sweep_campaign *campaign)
{
    const char *path = campaign->options->database;

    if (path != NULL && !sweep_lock(campaign)) {
        campaign->outcome->failed = true;
        return false;
    }
    if (!results_database_open(&campaign->database,
                               path != NULL ? path : ":memory:", RESULTS_DATABASE_WAIT_MS)) {
        campaign->outcome->refused = campaign->database.refused;
        (void)sweep_failed_with(campaign, results_text_string(&campaign->database.message));
        return false;
    }
    // Write-ahead logging needs memory shared between processes, which a network does not give.
    return execute(campaign, campaign->network
                                 ? "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = TRUNCATE"
                                 : "PRAGMA journal_mode = WAL") &&
           execute(campaign, "PRAGMA synchronous = NORMAL; PRAGMA cache_size = -65536;"
                             "PRAGMA wal_autocheckpoint = 16000");
}

// `runs` is as for sweep_run_one.
static bool write_plan(struct sweep_campaign *campaign, const struct scenario_sweep *sweep,
                       const uint32_t *runs)
{
    const struct campaign_sweep_options *given = campaign->options;
    bool *wanted = runs != NULL ? util_calloc((size_t)sweep->n_points + 1, sizeof(*wanted)) : NULL;
    struct results_plan_options options = {MODEL_VERSION, given->shard, given->shards, wanted,
                                           sweep == given->sweep ? given->command : NULL};

    for (uint32_t p = 0; runs != NULL && p < sweep->n_points; p++) {
        wanted[p] = runs[p] > 0;
    }
    sweep_queue_release(campaign);
    results_plan_release(&campaign->plan);
    campaign->sweep = sweep;
    bool is_written = results_plan_write(&campaign->plan, &campaign->database, sweep, &options);

    campaign->plan.options.wanted = NULL;
    free(wanted);
    if (is_written) {
        return true;
    }
    campaign->outcome->refused = campaign->plan.refused;
    campaign->outcome->failed = !campaign->plan.refused;
    results_text_add(&campaign->outcome->message, results_text_string(&campaign->database.message));
    return false;
}

// Points whose runs have all ended before, but not so that a decision about more was written down.
static bool decide_all(struct sweep_campaign *campaign)
{
    if (!campaign->sweep->replications.until) {
        return true;
    }
    if (!execute(campaign, "BEGIN IMMEDIATE")) {
        return false;
    }
    for (uint32_t p = 0; p < campaign->sweep->n_points; p++) {
        if (campaign->points[p].selected && campaign->points[p].wanted == 0 &&
            campaign->points[p].n > 0 && !sweep_stop_decide(campaign, p)) {
            return false;
        }
    }
    return execute(campaign, "COMMIT");
}

// Statistics of the points that have more runs than their statistics know of.
static bool summarize(struct sweep_campaign *campaign)
{
    struct results_statement s;
    int code = SQLITE_OK;
    int released;

    results_statement_init(&s, campaign->database.connection,
                           "SELECT point_id FROM run JOIN point ON point.id = point_id"
                           " WHERE sweep_id = ? GROUP BY point_id HAVING count(*) <> coalesce("
                           "(SELECT max(summary.n) FROM summary WHERE summary.point_id ="
                           " run.point_id AND metric = 'makespan'), 0)");
    results_statement_i64(&s, campaign->plan.sweep_id);
    while (code == SQLITE_OK && results_statement_row(&s)) {
        code =
            results_database_summarize(&campaign->database, sqlite3_column_int64(s.statement, 0));
    }
    released = results_statement_release(&s);
    code = code != SQLITE_OK ? code : released;
    return code == SQLITE_OK ? true : sweep_failed(campaign, code);
}

static bool count_bugs(struct sweep_campaign *campaign)
{
    struct results_statement s;
    int code;

    results_statement_init(&s, campaign->database.connection,
                           "SELECT count(DISTINCT run_id) FROM finding JOIN run ON run.id = run_id"
                           " JOIN point ON point.id = point_id WHERE hazard IS NULL AND"
                           " sweep_id = ?");
    results_statement_i64(&s, campaign->plan.sweep_id);
    if (results_statement_row(&s)) {
        campaign->outcome->bugs += (uint64_t)sqlite3_column_int64(s.statement, 0);
    }
    code = results_statement_release(&s);
    return code == SQLITE_OK ? true : sweep_failed(campaign, code);
}

static bool count_wrong_output(struct sweep_campaign *campaign)
{
    struct results_statement s;
    int code = SQLITE_OK;

    for (uint32_t p = 0; code == SQLITE_OK && p < campaign->sweep->n_points; p++) {
        if (!campaign->points[p].selected) {
            continue;
        }
        results_statement_init(&s, campaign->database.connection,
                               "SELECT count(*) FROM plan JOIN run USING (run_key) WHERE"
                               " plan.point_id = ? AND plan.state = 'done' AND"
                               " job_outcome = 'wrong-output'");
        results_statement_i64(&s, campaign->plan.point_ids[p]);
        if (results_statement_row(&s)) {
            campaign->outcome->wrong += (uint64_t)sqlite3_column_int64(s.statement, 0);
        }
        code = results_statement_release(&s);
    }
    return code == SQLITE_OK ? true : sweep_failed(campaign, code);
}

// After a drain: what was handed out and not begun is planned again.
static bool finish(struct sweep_campaign *campaign)
{
    bool ok = sweep_record_commit(campaign) && execute(campaign, "BEGIN IMMEDIATE") &&
              execute(campaign, "UPDATE plan SET state = 'planned' WHERE state = 'running'");

    campaign->outcome->states[RESULTS_PLAN_PLANNED] +=
        campaign->outcome->states[RESULTS_PLAN_RUNNING];
    campaign->outcome->states[RESULTS_PLAN_RUNNING] = 0;
    return ok && summarize(campaign) && execute(campaign, "COMMIT") && count_bugs(campaign) &&
           count_wrong_output(campaign);
}

static int store_results(struct sweep_campaign *campaign, const struct survey *survey,
                         const struct study *study, int64_t sweep_id)
{
    struct results_database *database = &campaign->database;
    int code = results_database_execute(database, "BEGIN IMMEDIATE");

    // First, because a sweep that is read again must not seem interrupted.
    if (code == SQLITE_OK && !survey->is_interrupted) {
        code = results_plan_set_resume_command(database, sweep_id, "");
    }
    code = code == SQLITE_OK ? study_store(survey, survey->n_runs > 0 ? study : NULL) : code;
    code = code == SQLITE_OK ? study_store_all(database, true) : code;
    return code == SQLITE_OK ? results_database_execute(database, "COMMIT") : code;
}

// `finished` can add the advice, so the sweep is complete and is stored only after it.
static bool deliver(struct sweep_campaign *campaign, int64_t sweep_id)
{
    struct survey survey;
    struct study study = {0};
    int code = survey_read_open(&survey, &campaign->database, sweep_id);

    survey_set_interrupted(&survey, campaign->outcome->drained);
    // Every invocation advises again, because it can have other runs or another JobManager pause.
    code = code == SQLITE_OK ? sweep_advice_store(NULL, &survey) : code;
    code = code == SQLITE_OK && survey.n_runs > 0 ? study_decide(&study, &survey, NULL) : code;
    if (code == SQLITE_OK && survey.n_runs > 0 && campaign->options->finished != NULL) {
        code = campaign->options->finished(campaign->options->context, &survey, &study);
    }
    if (code == SQLITE_OK && campaign->options->database != NULL) {
        code = store_results(campaign, &survey, &study, sweep_id);
    }
    study_release(&study);
    survey_release(&survey);
    return code == SQLITE_OK || sweep_failed(campaign, code);
}

static void close_all(struct sweep_campaign *campaign)
{
    sweep_record_release(campaign);
    if (campaign->database.connection != NULL) {
        (void)results_database_execute(&campaign->database, "ROLLBACK");
        // One file again, which may be copied and read anywhere. Somebody who reads it just now
        // prevents that; the next sweep will do it.
        (void)results_database_execute(&campaign->database,
                                       "PRAGMA busy_timeout = 0; PRAGMA journal_mode = DELETE");
    }
    results_database_close(&campaign->database);
    sweep_unlock(campaign);
    sweep_queue_release(campaign);
    results_plan_release(&campaign->plan);
}

bool sweep_run_one(struct sweep_campaign *campaign, const struct scenario_sweep *sweep,
                   const uint32_t *runs)
{
    if (!write_plan(campaign, sweep, runs) || !sweep_queue_load(campaign)) {
        return false;
    }
    // Runs in memory have no fingerprint that a repetition could be compared with.
    if (campaign->options->database != NULL) {
        sweep_queue_samples(campaign);
    }
    return (campaign->prepared || sweep_record_prepare(campaign)) && decide_all(campaign) &&
           work_off_all(campaign) && finish(campaign);
}

// A database that holds other sensitivity sweeps must be refused before the main sweep changes it.
static bool match_sensitivities(struct sweep_campaign *campaign)
{
    const struct campaign_sweep_options *given = campaign->options;
    const struct results_plan_options options = {.model = MODEL_VERSION, .shard = 1, .shards = 1};
    struct results_database *database = &campaign->database;
    int code = results_database_begin(database);
    bool matches = true;

    // The main sweep comes first, because its message says the most.
    for (uint32_t i = 0; code == SQLITE_OK && matches && i <= sweep_count_sensitivities(given);
         i++) {
        struct results_plan plan;

        results_plan_keys(&plan, i > 0 ? &given->sweep->sensitivities[i - 1] : given->sweep,
                          &options);
        matches = results_plan_match(&plan, database, &code);
        results_plan_release(&plan);
    }
    if (!matches) {
        campaign->outcome->refused = true;
        results_text_add(&campaign->outcome->message, results_text_string(&database->message));
    }
    return matches &&
           (code == SQLITE_OK ? execute(campaign, "ROLLBACK") : sweep_failed(campaign, code));
}

// Plans the sweep and its sensitivity sweeps before any run, so that a reader knows what is missing
// however the process ends.
static bool plan_all(struct sweep_campaign *campaign, int64_t *sweep_id)
{
    const struct scenario_sweep *sweep = campaign->options->sweep;
    uint32_t *runs = NULL;

    if (sweep->replications.is_stepwise) {
        runs = util_calloc((size_t)sweep->n_points + 1, sizeof(*runs));
        sweep_search_mark_start(sweep, runs);
    }
    bool ok = match_sensitivities(campaign) && write_plan(campaign, sweep, runs);

    free(runs);
    *sweep_id = campaign->plan.sweep_id;
    for (uint32_t i = 0; ok && i < sweep_count_sensitivities(campaign->options); i++) {
        ok = write_plan(campaign, &sweep->sensitivities[i], NULL);
    }
    return ok;
}

bool campaign_sweep_run(const struct campaign_sweep_options *options,
                        struct campaign_sweep_outcome *outcome)
{
    const struct scenario_sweep *sweep = options->sweep;
    struct sweep_campaign campaign = {
        .options = options, .sweep = sweep, .outcome = outcome, .lock = -1};
    bool is_planned_first = sweep->replications.is_stepwise || sweep->n_sensitivities > 0;
    int64_t sweep_id = 0;

    memset(outcome, 0, sizeof(*outcome));
    campaign.step.total = sweep_count_sensitivities(options) +
                          (sweep->replications.is_stepwise ? sweep_search_count_steps(sweep) : 1);
    if (!sweep->replications.is_stepwise) {
        sweep_progress_begin_step(&campaign, "settings");
    }
    bool ok = open_database(&campaign) && (!is_planned_first || plan_all(&campaign, &sweep_id)) &&
              (sweep->replications.is_stepwise ? sweep_search(&campaign)
                                               : sweep_run_one(&campaign, sweep, NULL));

    sweep_id = is_planned_first ? sweep_id : campaign.plan.sweep_id;
    // After an interruption, this only counts the runs that are left.
    for (uint32_t i = 0; ok && i < sweep_count_sensitivities(options); i++) {
        sweep_progress_begin_step(&campaign,
                                  sweep->sensitivities[i].name + strlen(sweep->name) + 1);
        ok = sweep_run_one(&campaign, &sweep->sensitivities[i], NULL);
    }
    ok = ok && deliver(&campaign, sweep_id);
    results_text_add(&outcome->reason, results_text_string(&campaign.database.reason));
    close_all(&campaign);
    return ok;
}

void campaign_sweep_outcome_release(struct campaign_sweep_outcome *outcome)
{
    results_text_release(&outcome->message);
    results_text_release(&outcome->reason);
}
