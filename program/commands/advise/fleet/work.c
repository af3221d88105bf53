// SPDX-License-Identifier: GPL-3.0-or-later
//
// The work of a worker process: reading one file, advising one job, or simulating it with one set
// of options.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "commands/advise/fleet/parts.h"
#include "database/job_identity.h"
#include "experiment/run/findings.h"
#include "experiment/scenario_files.h"
#include "hazards/check.h"
#include "import/import.h"
#include "loader/metrics.h"
#include "sim/assert.h"
#include "util/memory_limit.h"

// A worker is one of several processes already, so it makes its runs itself.
static enum advise_status execute_here(void *context, struct experiment_table *table)
{
    struct fleet_source *source = context;
    table->memory_bytes = source->memory_bytes;
    (void)experiment_fill(table, 0, &(struct pool_events){0});
    for (uint64_t i = 0; i < (uint64_t)table->n_cases * table->n_seeds; i++) {
        const struct experiment_run *run = &table->runs[i];
        if (run->error == EXPERIMENT_RUN_LACKS_MEMORY) {
            util_out_of_memory(); // the pool reports it for this job alone
        }
        if (!run->ended) {
            (void)snprintf(source->failure, sizeof(source->failure), "%s", run->failure);
            return ADVISE_ABORTED;
        }
    }
    return ADVISE_OK;
}

static struct advise_input input_of(const struct fleet *fleet, const struct fleet_job *job,
                                    struct fleet_source *source)
{
    struct advise_input input = fleet->options.input;
    util_text_format(&source->path, "%s/%s", fleet->options.folder, job->name);
    source->overrides = *input.overrides;
    source->memory_bytes = util_memory_share(fleet->options.workers);
    if (job->scenario != NULL) {
        util_text_add(&source->text, job->scenario);
        source->overrides.text = &source->text;
    }
    input.path = util_text_string(&source->path);
    input.overrides = &source->overrides;
    input.chooses_failure = false; // the options for several jobs are not tuned
    input.execute = execute_here;
    input.execute_context = source;
    return input;
}

enum advise_status fleet_job_open(const struct fleet *fleet, const struct fleet_job *job,
                                  struct fleet_source *source, struct advise_job *opened)
{
    const struct advise_input input = input_of(fleet, job, source);
    return advise_job_open(opened, &input);
}

void fleet_source_release(struct fleet_source *source)
{
    util_text_release(&source->path);
    util_text_release(&source->text);
}

static bool has_changed(const struct advise_job *opened, const struct fleet_job *job)
{
    char key[DATABASE_KEY_SIZE];
    database_job_identity(&opened->scenario, key);
    return strcmp(key, job->facts.identity) != 0;
}

// Reports a job that could not be loaded.
static void explain(const struct advise_job *job, char message[FLEET_MESSAGE_SIZE])
{
    (void)snprintf(message, FLEET_MESSAGE_SIZE, "%s",
                   job->rejected.n_errors > 0 ? job->rejected.errors[0].text : "not a scenario");
}

// --- reading -------------------------------------------------------------------------------------

// A table of exact times, which the scenario of the same name reads.
static bool is_table_of_scenario(const char *path)
{
    size_t size = strlen(path);
    char scenario[4096];

    if (size < 5 || size >= sizeof(scenario) - 1 || strcmp(path + size - 4, ".csv") != 0) {
        return false;
    }
    (void)snprintf(scenario, sizeof(scenario), "%.*s.yaml", (int)size - 4, path);
    return experiment_kind_of(scenario) == EXPERIMENT_KIND_SCENARIO;
}

void fleet_take_message(char message[FLEET_MESSAGE_SIZE], const char *path,
                        struct util_text *errors)
{
    const char *text = util_text_string(errors);
    size_t size = strlen(path);
    // The message is printed on one line after the name of the file.
    text += strncmp(text, path, size) == 0 ? size + strspn(text + size, ": ") : 0;
    (void)snprintf(message, FLEET_MESSAGE_SIZE, "%.*s", (int)strcspn(text, "\n"), text);
}

static void take_recording(const struct import_recording *recorded, struct fleet_facts *facts)
{
    facts->is_inexact = recorded->is_inexact;
    facts->is_incomplete = recorded->is_incomplete;
    facts->stages = recorded->stages;
    facts->subtasks = recorded->subtasks;
    facts->slots = recorded->slots;
    facts->start_ns = recorded->start_ns;
    facts->end_ns = recorded->end_ns;
    facts->makespan_ns = recorded->makespan_ns;
}

static void read_fetched(const struct fleet_fetched *fetched, struct util_text *scenario,
                         struct fleet_facts *facts)
{
    if (fetched->problem[0] != '\0') {
        facts->state = FLEET_OUT;
        memcpy(facts->message, fetched->problem, sizeof(facts->message));
        return;
    }
    util_text_bytes(scenario, fetched->job.scenario.data, fetched->job.scenario.size);
    take_recording(&fetched->job, facts);
}

static void read_recording(const char *path, struct import_recording *recorded,
                           struct fleet_facts *facts)
{
    struct util_text errors = {0};
    enum import_found found = import_recording(recorded, path, &errors);
    if (found == IMPORT_FOUND_PART || is_table_of_scenario(path)) {
        facts->state = FLEET_PART;
    } else if (found == IMPORT_FOUND_OTHER) {
        facts->state = FLEET_OTHER;
    } else if (found == IMPORT_FOUND_NONE) {
        facts->state = FLEET_OUT;
        fleet_take_message(facts->message, path, &errors);
    } else {
        take_recording(recorded, facts);
    }
    util_text_release(&errors);
}

static bool concerns_output(const struct hazard_finding *finding)
{
    const struct hazard *rule = finding->held_by != NULL ? finding->held_by : finding->hazard;
    return finding->accepted == NULL && finding->severity != HAZARD_NOTE && !rule->is_manual &&
           (rule->impact == HAZARD_WRONG_OUTPUT || rule->rules_out_recovery);
}

// What the job's own files add to the configuration that all jobs share.
static void describe_files(const struct advise_job *job, struct fleet_facts *facts)
{
    struct hazard_report report = {0};
    struct hazard_finding unused = {0};
    SIM_ALWAYS(hazard_count() <= FLEET_RULES_MAX);
    for (uint32_t i = 0; i < hazard_count(); i++) {
        facts->suppresses[i] = hazard_is_suppressed(&job->context, hazard_at(i));
    }
    facts->accepts_duplicates =
        job->input.accepts_duplicates || scenario_accepts_duplicates(&job->scenario);
    facts->limits_duplicates = hazard_find_limit(&job->context) != NULL;
    facts->has_script = job->scenario.cluster->script.text != NULL;
    facts->recovers =
        hazard_recovers(&(struct hazard_check){.context = &job->context, .finding = &unused});
    facts->mode = config_is_session(job->context.config) || hazard_is_shared(&job->context)
                      ? CONFIG_MODE_SESSION
                      : job->context.config->mode;
    hazard_lint(&job->context, &report);
    for (uint32_t i = 0; i < report.n_findings; i++) {
        facts->risks_output |= concerns_output(&report.findings[i]);
    }
    facts->has_risky_script = facts->has_script && facts->risks_output;
    facts->risks_output |= hazard_can_duplicate(&job->context.job) && !facts->accepts_duplicates;
    hazard_report_release(&report);
}

// The advice itself fixes a rule that keeps the job from starting.
static void describe_doubt(const struct advise_job *job, struct fleet_facts *facts)
{
    struct run_findings findings;

    // Its own options may have been replaced, and cannot be compared with the given ones.
    if (job->needs_config) {
        (void)snprintf(facts->doubt, sizeof(facts->doubt),
                       "it is invalid without --config, which replaces its own options; "
                       "`recoup lint JOB` shows the error");
        return;
    }
    run_findings_of(&job->scenario, &findings);
    const bool has_obstacle = findings.obstacle.size > 0 && findings.blocking_rule == NULL;

    fleet_take_message(facts->doubt, "", has_obstacle ? &findings.obstacle : &findings.row_doubts);
    run_findings_release(&findings);
}

// Completes the facts of a job, and replies with them.
static void describe(const struct fleet *fleet, struct fleet_job *job, struct pool_reply *reply)
{
    struct fleet_facts *facts = &job->facts;
    struct fleet_source source = {0};
    struct advise_job opened;
    if (fleet_job_open(fleet, job, &source, &opened) != ADVISE_OK) {
        facts->state = FLEET_OUT;
        explain(&opened, facts->message);
    } else if (job->scenario == NULL) {
        const struct model_config *config = &opened.scenario.config;
        facts->stages = config->n_stages;
        facts->slots = (uint64_t)config->cluster.workers * config->cluster.slots;
        for (uint32_t i = 0; i < config->n_stages; i++) {
            const struct model_stage *stage = &config->stages[i];
            facts->subtasks +=
                stage->parallelism != 0 ? stage->parallelism : stage->recorded_parallelism;
        }
    }
    if (facts->state == FLEET_JOB) {
        database_job_identity(&opened.scenario, facts->identity);
        describe_files(&opened, facts);
        describe_doubt(&opened, facts);
        facts->keeps_own_options = opened.keeps_own_options;
        facts->replacement = opened.replacement;
    }
    facts->properties = opened.context.job;
    facts->has_own_faults =
        scenario_needs_own_failure(&opened.scenario, opened.input.failure.pause_ns);
    facts->has_history = advise_has_history(&opened);
    facts->workers = opened.scenario.config.cluster.workers;
    pool_reply_add(reply, facts, sizeof(*facts));
    if (facts->state == FLEET_JOB) {
        pool_reply_text(reply, job->scenario != NULL ? job->scenario : "");
        fleet_own_options_write(&opened, reply);
    }
    advise_job_release(&opened);
    fleet_source_release(&source);
}

void fleet_work_read(const struct fleet *fleet, const struct fleet_job *job,
                     struct pool_reply *reply)
{
    struct fleet_job found = {
        .name = job->name,
        .facts = {.state = FLEET_JOB, .start_ns = FLEET_NO_TIME, .end_ns = FLEET_NO_TIME}};
    struct import_recording recorded = {0};
    struct util_text path = {0};
    util_text_format(&path, "%s/%s", fleet->options.folder, job->name);
    if (fleet->options.server != NULL) {
        read_fetched(&fleet->options.server->jobs[job - fleet->jobs], &recorded.scenario,
                     &found.facts);
    } else if (experiment_kind_of(util_text_string(&path)) != EXPERIMENT_KIND_SCENARIO) {
        read_recording(util_text_string(&path), &recorded, &found.facts);
    }
    const char *scenario = util_text_string(&recorded.scenario);
    if (found.facts.state == FLEET_JOB) {
        found.scenario = scenario[0] != '\0' ? recorded.scenario.data : NULL;
        describe(fleet, &found, reply);
    } else {
        pool_reply_add(reply, &found.facts, sizeof(found.facts));
    }
    import_recording_release(&recorded);
    util_text_release(&path);
}

// --- simulating ----------------------------------------------------------------------------------

static void add_bytes(struct pool_reply *reply, const void *bytes, size_t size)
{
    pool_reply_u32(reply, (uint32_t)size);
    pool_reply_add(reply, bytes, size);
}

// Starts a reply, and returns whether the job has no error.
static bool add_status(const struct advise_job *opened, const struct fleet_job *job,
                       struct fleet_source *source, struct pool_reply *reply)
{
    if (opened->status == ADVISE_OK && has_changed(opened, job)) {
        (void)snprintf(source->failure, sizeof(source->failure), FLEET_CHANGED);
    } else if (opened->status != ADVISE_OK && opened->status != ADVISE_ABORTED) {
        explain(opened, source->failure);
    }
    pool_reply_text(reply, source->failure);
    return source->failure[0] == '\0';
}

static void add_cells(const struct fleet *fleet, const struct fleet_job *job, int64_t decision_id,
                      const struct advise_job *opened, struct pool_reply *reply)
{
    for (const struct advise_cell *cell = opened->cells; cell != NULL; cell = cell->next) {
        const struct database_runs *made = advise_cell_runs(cell, 0);
        struct database_runs *runs = database_runs_copy(made, made->n);

        runs->cell = fleet_store_cell_id(&fleet->store, job, decision_id, cell);
        pool_reply_text(reply, advise_cell_failure(cell));
        pool_reply_text(reply, cell->options);
        add_bytes(reply, runs, database_runs_size(runs->n));
        free(runs);
    }
}

void fleet_work_decide(const struct fleet *fleet, const struct fleet_job *job,
                       struct pool_reply *reply)
{
    struct fleet_source source = {0};
    const struct advise_input input = input_of(fleet, job, &source);
    struct advice *advice = util_malloc(sizeof(*advice));
    struct util_text bytes = {0};

    (void)advice_find_plan(advice, &input);
    if (add_status(&advice->job, job, &source, reply)) {
        advice_hide_jvm_options(advice);
        fleet_decision_write(advice, &bytes);
        add_bytes(reply, bytes.data, bytes.size);
        add_cells(fleet, job, 0, &advice->job, reply);
    }
    util_text_release(&bytes);
    advice_release(advice);
    free(advice);
    fleet_source_release(&source);
}

int64_t fleet_adapt_variant(const struct fleet *fleet, const struct fleet_job *job,
                            struct advise_variant *variant, struct hazard_report *plan)
{
    if (variant->plan == NULL || variant->plan->n_findings == 0) {
        return 0;
    }
    if (job->takes_shared || fleet->mode == CONFIG_MODE_SESSION) {
        fleet_decision_adapt_plan(job->decision, &job->own_options, variant->plan, plan);
        variant->plan = plan;
    } else {
        variant->plan = NULL;
        variant->omitted = NULL;
    }
    return job->takes_shared ? 0
                             : fleet_store_decision_id(&fleet->store, &fleet->options.input, job);
}

void fleet_work_simulate(const struct fleet *fleet, uint32_t index,
                         const struct fleet_request *request, struct pool_reply *reply)
{
    const struct fleet_job *job = &fleet->jobs[index];
    struct advise_variant variant = *request->variant;
    struct hazard_report plan = {0};
    const int64_t decision_id = fleet_adapt_variant(fleet, job, &variant, &plan);
    struct fleet_source source = {0};
    struct advise_job opened;
    unsigned types = 0;

    for (uint32_t i = 0; i < request->n_cells; i++) {
        types |= ADVISE_ONLY(request->cells[i]->type);
    }
    variant.job_index = index;
    variant.usual = advise_cell_runs(request->cells[0]->usual, index);
    (void)fleet_job_open(fleet, job, &source, &opened);
    if (decision_id != 0) {
        fleet_decision_overrides(job->decision, fleet->mode == CONFIG_MODE_SESSION, &opened.base);
    }
    (void)advise_simulate(&opened, &variant, types);
    if (add_status(&opened, job, &source, reply)) {
        pool_reply_u32(reply, 0);
        add_cells(fleet, job, decision_id, &opened, reply);
    }
    advise_job_release(&opened);
    hazard_report_release(&plan);
    fleet_source_release(&source);
}
