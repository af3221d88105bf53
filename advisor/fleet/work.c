// SPDX-License-Identifier: GPL-3.0-or-later
//
// The work of a worker process: reading one file, or simulating one job with one set of options.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/fleet/parts.h"
#include "campaigns/scenario_files.h"
#include "importers/import.h"
#include "models/run.h"
#include "models/strata.h"
#include "results/database/identity.h"
#include "scenarios/loader/sweep/sweep.h"
#include "sim/error.h"
#include "util/memory_limit.h"

size_t fleet_runs_size(const struct campaign_fleet *fleet)
{
    return sizeof(struct fleet_runs) + sizeof(int64_t) * FLEET_COSTS * fleet->options.input.seeds;
}

enum advise_status fleet_job_open(const struct campaign_fleet *fleet, const struct fleet_job *job,
                                  struct results_text *path, struct advise_job *opened)
{
    struct advise_input input = fleet->options.input;
    results_text_format(path, "%s/%s", fleet->options.folder, job->name);
    input.path = results_text_string(path);
    input.text = job->scenario;
    *opened = (struct advise_job){.status = ADVISE_NO_MEMORY};
    return path->failed ? opened->status : advise_job_open(opened, &input);
}

static void find_content_key(const struct advise_job *job, char key[RESULTS_KEY_SIZE])
{
    const char *canonical = job->scenario.canonical;
    results_key(&canonical, 1, key);
}

static bool has_changed(const struct advise_job *opened, const struct fleet_job *job)
{
    char key[RESULTS_KEY_SIZE];
    find_content_key(opened, key);
    return strcmp(key, job->facts.content_key) != 0;
}

// Reports a job that could not be loaded.
static void explain(const struct advise_job *job, char message[FLEET_MESSAGE_SIZE],
                    struct campaign_reply *reply)
{
    reply->failed = reply->failed || job->status == ADVISE_NO_MEMORY;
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
    return campaign_kind_of(scenario) == CAMPAIGN_KIND_SCENARIO;
}

static void read_recording(const char *path, struct results_import_job *recorded,
                           struct fleet_facts *facts)
{
    struct results_text errors = {0};
    enum results_import_found found = results_import_job(recorded, path, &errors);
    if (found == RESULTS_IMPORT_PART || is_table_of_scenario(path)) {
        facts->state = FLEET_PART;
    } else if (found == RESULTS_IMPORT_OTHER) {
        facts->state = FLEET_OTHER;
    } else if (found == RESULTS_IMPORT_NONE) {
        const char *text = errors.failed ? "out of memory" : results_text_string(&errors);
        size_t size = strlen(path);
        // The message is printed on one line after the name of the file.
        text += strncmp(text, path, size) == 0 ? size + strspn(text + size, ": ") : 0;
        facts->state = FLEET_OUT;
        (void)snprintf(facts->message, sizeof(facts->message), "%.*s", (int)strcspn(text, "\n"),
                       text);
    } else {
        facts->is_inexact = recorded->is_inexact;
        facts->stages = recorded->stages;
        facts->subtasks = recorded->subtasks;
        facts->slots = recorded->slots;
        facts->start_ns = recorded->start_ns;
        facts->end_ns = recorded->end_ns;
        facts->makespan_ns = recorded->makespan_ns;
    }
    results_text_release(&errors);
}

static void describe(const struct campaign_fleet *fleet, struct fleet_job *job,
                     struct campaign_reply *reply)
{
    struct fleet_facts *facts = &job->facts;
    struct results_text path = {0};
    struct advise_job opened;
    if (fleet_job_open(fleet, job, &path, &opened) != ADVISE_OK) {
        facts->state = FLEET_OUT;
        explain(&opened, facts->message, reply);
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
        find_content_key(&opened, facts->content_key);
    }
    facts->properties = opened.context.job;
    advise_job_release(&opened);
    results_text_release(&path);
}

void fleet_work_read(const struct campaign_fleet *fleet, const struct fleet_job *job,
                     struct campaign_reply *reply)
{
    struct fleet_job found = {
        .name = job->name,
        .facts = {.state = FLEET_JOB, .start_ns = FLEET_NO_TIME, .end_ns = FLEET_NO_TIME}};
    struct results_import_job recorded = {0};
    struct results_text path = {0};
    results_text_format(&path, "%s/%s", fleet->options.folder, job->name);
    if (campaign_kind_of(results_text_string(&path)) != CAMPAIGN_KIND_SCENARIO) {
        read_recording(results_text_string(&path), &recorded, &found.facts);
    }
    const char *scenario = results_text_string(&recorded.scenario);
    if (found.facts.state == FLEET_JOB) {
        found.scenario = scenario[0] != '\0' ? recorded.scenario.data : NULL;
        describe(fleet, &found, reply);
    }
    campaign_reply_add(reply, &found.facts, sizeof(found.facts));
    campaign_reply_add(reply, scenario, strlen(scenario) + 1);
    reply->failed = reply->failed || path.failed || recorded.scenario.failed;
    results_import_job_release(&recorded);
    results_text_release(&path);
}

// --- simulating ----------------------------------------------------------------------------------

static int run_once(const struct scenario *scenario, struct sim_arena *arena,
                    int64_t costs[FLEET_COSTS])
{
    const struct model_run_options options = {.invariants = MODEL_INVARIANTS_OFF};
    struct model_result result = {0};
    costs[FLEET_FAULTLESS] = MODEL_MAKESPAN_UNKNOWN;
    int error =
        model_run_pair(&scenario->config, &options, arena, &result, &costs[FLEET_FAULTLESS]);
    if (error == 0 && costs[FLEET_FAULTLESS] >= 0) {
        enum model_outcome outcome = model_result_outcome(&result);
        costs[FLEET_BAD] = outcome != MODEL_OUTCOME_FINISHED;
        costs[FLEET_WRONG] = outcome == MODEL_OUTCOME_WRONG_OUTPUT;
        costs[FLEET_HUNG] = outcome == MODEL_OUTCOME_HUNG;
        costs[FLEET_DELAY] =
            model_effective_delay_ns(outcome, result.makespan_ns, costs[FLEET_FAULTLESS]);
        costs[FLEET_LOST] = result.lost_ns;
    }
    model_result_release(&result);
    return error;
}

// Uses the seeds of `recoup advise`. Returns false when out of memory.
static bool run_all(const struct campaign_fleet *fleet, struct scenario *scenario,
                    struct fleet_runs *runs)
{
    uint32_t n = fleet->options.input.seeds;
    uint64_t seed = scenario->config.seed;
    struct sim_arena arena;
    int error = 0;
    sim_arena_init(&arena, results_memory_share(fleet->options.workers));
    for (uint32_t r = 0; r < n; r++) {
        int64_t costs[FLEET_COSTS] = {0};
        int loaded = scenario_reseed(scenario, model_stratified_seed(seed, r));
        error = loaded == SCENARIO_OK ? run_once(scenario, &arena, costs) : SIM_ENOMEM;
        if (error != 0 || costs[FLEET_FAULTLESS] < 0) {
            (void)snprintf(runs->message, sizeof(runs->message), "%s",
                           error != 0 ? sim_strerror(error)
                                      : "the job does not finish, even without a crash");
            break;
        }
        for (size_t cost = 0; cost < FLEET_COSTS; cost++) {
            runs->values[cost * n + r] = costs[cost];
        }
    }
    sim_arena_release(&arena);
    return error != SIM_ENOMEM;
}

void fleet_work_simulate(const struct campaign_fleet *fleet, const struct fleet_job *job,
                         const struct advise_variant *variant, struct campaign_reply *reply)
{
    struct fleet_runs *runs = calloc(1, fleet_runs_size(fleet));
    struct results_text path = {0};
    struct scenario scenario = {0};
    struct advise_job opened;
    if (runs == NULL) {
        reply->failed = true;
        return;
    }
    if (fleet_job_open(fleet, job, &path, &opened) != ADVISE_OK ||
        !advise_job_load(&opened, variant, &scenario)) {
        explain(&opened, runs->message, reply);
    } else if (has_changed(&opened, job)) {
        (void)snprintf(runs->message, sizeof(runs->message), "it changed during the simulation");
    } else if (!run_all(fleet, &scenario, runs)) {
        reply->failed = true;
    }
    campaign_reply_add(reply, runs, fleet_runs_size(fleet));
    scenario_release(&scenario);
    advise_job_release(&opened);
    results_text_release(&path);
    free(runs);
}
