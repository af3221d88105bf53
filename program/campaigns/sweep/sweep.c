// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "campaigns/sweep/sweep.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "campaigns/sweep/parts.h"
#include "models/version.h"
#include "results/database/parts.h"
#include "results/database/query.h"
#include "results/recommend/choice/study.h"
#include "results/recommend/store_decision.h"
#include "util/allocate.h"

// --- what the executor asks for ------------------------------------------------------------------

static bool next_item(void *context, uint64_t *item)
{
    struct sweep_campaign *campaign = context;

    if (campaign->outcome->failed || !sweep_queue_next(campaign, item)) {
        return false;
    }
    sweep_record_running(campaign, *item);
    return sweep_check(campaign);
}

static bool keep(void *context, uint64_t item, struct campaign_many_run *run)
{
    struct sweep_campaign *campaign = context;

    if (!campaign->outcome->failed) {
        sweep_record_end(campaign, item, run);
    }
    campaign_run_release(run);
    return sweep_check(campaign);
}

static void tick(void *context, int64_t now_ns)
{
    struct sweep_campaign *campaign = context;

    // A run that takes long must not keep those that have ended from the file.
    sweep_record_commit_due(campaign);
    (void)sweep_check(campaign);
    sweep_progress_say(campaign, now_ns, false);
}

static bool drain(void *context)
{
    const struct sweep_campaign *campaign = context;
    const struct campaign_many_events *events = &campaign->options->events;

    return campaign->outcome->failed || (events->drain != NULL && events->drain(events->context));
}

static void said(void *context, uint64_t process, const char *text)
{
    sweep_remark(context, "process %" PRIu64 " printed: %s", process, text);
}

static bool make_runs(struct sweep_campaign *campaign)
{
    struct campaign_executor *executor = &campaign->executor;

    if (campaign->exhausted > 0) {
        sweep_remark(campaign,
                     "skipped runs: %" PRIu64 ", because they were already tried %u times",
                     campaign->exhausted, CAMPAIGN_ATTEMPTS_MAX);
    }
    campaign->started_ns = campaign->said_ns = campaign_clock_ns();
    sweep_prepare_executor(campaign, campaign->options->workers);
    executor->next = next_item;
    executor->keep = keep;
    executor->tick = tick;
    executor->drain = drain;
    executor->said = said;
    const enum campaign_result result = campaign_execute(executor);

    if (result == CAMPAIGN_OUTSIDE) {
        (void)sweep_fail(campaign, executor->message);
    } else if (executor->message[0] != '\0') {
        sweep_remark(campaign, "%s", executor->message);
    }
    campaign->outcome->drained |= result == CAMPAIGN_DRAINED;
    sweep_record_commit(campaign);
    if (campaign->ended > 0) {
        sweep_progress_say(campaign, campaign_clock_ns(), true);
    }
    return sweep_check(campaign);
}

// --- before and after ----------------------------------------------------------------------------

static bool open_database(struct sweep_campaign *campaign)
{
    const char *path = campaign->options->database;
    struct results_database *database = &campaign->database;

    if (path != NULL && !sweep_lock(campaign)) {
        campaign->outcome->failed = true;
        return false;
    }
    if (!results_database_open(database,
                               path != NULL ? path : ":memory:", RESULTS_DATABASE_WAIT_MS)) {
        campaign->outcome->refused = database->refused;
        return sweep_fail(campaign, results_text_string(&database->message));
    }
    // Write-ahead logging needs memory shared between processes, which a network does not give.
    results_script(database, campaign->network
                                 ? "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = TRUNCATE"
                                 : "PRAGMA journal_mode = WAL");
    results_script(database, "PRAGMA synchronous = NORMAL; PRAGMA cache_size = -65536;"
                             "PRAGMA wal_autocheckpoint = 16000");
    return sweep_check(campaign);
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

// An earlier invocation can have ended between the last run of a point and the decision on more.
static void decide_all(struct sweep_campaign *campaign)
{
    results_script(&campaign->database, "BEGIN IMMEDIATE");
    for (uint32_t p = 0; p < campaign->sweep->n_points; p++) {
        if (campaign->points[p].selected && campaign->points[p].wanted == 0) {
            sweep_stop_decide(campaign, p);
        }
    }
    results_script(&campaign->database, "COMMIT");
}

// Statistics of the points that have more runs than their statistics know of.
static void summarize(struct sweep_campaign *campaign)
{
    struct results_statement s =
        RESULTS_PREPARE(&campaign->database,
                        "SELECT point_id FROM run JOIN point ON point.id = point_id"
                        " WHERE sweep_id = ? GROUP BY point_id HAVING count(*) <> coalesce("
                        "(SELECT max(summary.n) FROM summary WHERE summary.point_id ="
                        " run.point_id AND metric = 'makespan'), 0)",
                        campaign->plan.sweep_id);

    while (results_statement_row(&s)) {
        (void)results_database_summarize(&campaign->database, sqlite3_column_int64(s.statement, 0));
    }
    (void)results_statement_release(&s);
}

static void count_bad_runs(struct sweep_campaign *campaign)
{
    struct campaign_sweep_outcome *outcome = campaign->outcome;

    outcome->bugs += (uint64_t)RESULTS_QUERY(
        &campaign->database,
        "SELECT count(DISTINCT run_id) FROM finding JOIN run ON run.id = run_id"
        " JOIN point ON point.id = point_id WHERE hazard IS NULL AND sweep_id = ?",
        campaign->plan.sweep_id);
    for (uint32_t p = 0; p < campaign->sweep->n_points; p++) {
        if (campaign->points[p].selected) {
            outcome->wrong += (uint64_t)RESULTS_QUERY(
                &campaign->database,
                "SELECT count(*) FROM plan JOIN run USING (run_key) WHERE plan.point_id = ? AND"
                " plan.state = 'done' AND job_outcome = 'wrong-output'",
                campaign->plan.point_ids[p]);
        }
    }
}

// After a drain, what was handed out and not begun is planned again.
static bool finish(struct sweep_campaign *campaign)
{
    uint64_t *states = campaign->outcome->states;

    results_script(&campaign->database,
                   "BEGIN IMMEDIATE; UPDATE plan SET state = 'planned' WHERE state = 'running'");
    states[RESULTS_PLAN_PLANNED] += states[RESULTS_PLAN_RUNNING];
    states[RESULTS_PLAN_RUNNING] = 0;
    summarize(campaign);
    results_script(&campaign->database, "COMMIT");
    count_bad_runs(campaign);
    return sweep_check(campaign);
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
    results_database_check(&campaign->database, code);
    return sweep_check(campaign);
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
    if (!write_plan(campaign, sweep, runs)) {
        return false;
    }
    sweep_queue_load(campaign);
    // Runs in memory have no fingerprint that a repetition could be compared with.
    if (campaign->options->database != NULL) {
        sweep_queue_samples(campaign);
    }
    sweep_record_prepare(campaign);
    if (sweep->replications.until) {
        decide_all(campaign);
    }
    return sweep_check(campaign) && make_runs(campaign) && finish(campaign);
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
    results_database_check(database, code);
    results_script(database, "ROLLBACK");
    return matches && sweep_check(campaign);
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
