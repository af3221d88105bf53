// SPDX-License-Identifier: GPL-3.0-or-later
//
// The worker's side of a fleet: reads one job and simulates the ends of its JobManager, with each
// configuration the same ones.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/parts.h"
#include "advisor/fleet/parts.h"
#include "campaigns/scenario_files.h"
#include "importers/import.h"
#include "models/run.h"
#include "results/statistics/statistics.h"
#include "scenarios/loader/sweep/sweep.h"
#include "sim/error.h"
#include "util/memory_limit.h"

struct worker {
    struct sim_arena arena;
    struct advise_sets sets;
    int64_t *delays; // of the crashes with all lines, and behind them with another configuration
};

struct job {
    const struct campaign_fleet *fleet;
    struct worker *worker;
    const char *path;
    struct results_import_job recorded; // an empty scenario: the file is one itself
    struct fleet_facts *facts;
    bool lacks_memory; // nothing is known of the job: another try may have more
};

bool fleet_work_start(const struct campaign_fleet *fleet, void **out)
{
    struct worker *worker = calloc(1, sizeof(*worker));

    *out = worker;
    if (worker == NULL) {
        return false;
    }
    sim_arena_init(&worker->arena, results_memory_share(fleet->options.workers));
    worker->delays = calloc(2 * (size_t)fleet->options.runs, sizeof(*worker->delays));
    return worker->delays != NULL;
}

void fleet_work_end(const struct campaign_fleet *fleet, void *out)
{
    struct worker *worker = out;

    (void)fleet;
    sim_arena_release(&worker->arena);
    free(worker->delays);
    free(worker);
}

static bool lack(struct job *job)
{
    job->lacks_memory = true;
    return false;
}

static bool leave_out(struct fleet_facts *facts, const char *why)
{
    facts->state = FLEET_OUT;
    (void)snprintf(facts->message, sizeof(facts->message), "%s", why);
    return false;
}

// --- one configuration ---------------------------------------------------------------------------

static int load(struct job *job, struct scenario *scenario)
{
    const struct campaign_fleet_options *options = &job->fleet->options;
    const struct scenario_overrides *given = options->advise->options.overrides;
    const struct results_text *text = &job->recorded.scenario;
    struct scenario_overrides all = *given;
    const char **joined = calloc((size_t)given->n_sets + job->worker->sets.n + 1, sizeof(*joined));
    int status = SCENARIO_ENOMEM;

    memset(scenario, 0, sizeof(*scenario));
    if (joined == NULL) {
        return status;
    }
    for (uint32_t i = 0; i < given->n_sets; i++) {
        joined[i] = given->sets[i];
    }
    for (uint32_t i = 0; i < job->worker->sets.n; i++) {
        joined[given->n_sets + i] = job->worker->sets.list[i];
    }
    all.sets = joined;
    all.n_sets += job->worker->sets.n;
    status = text->size > 0 ? scenario_parse(scenario, job->path, text->data, text->size, &all)
                            : scenario_load(scenario, job->path, &all);
    free(joined);
    return status;
}

// One crash. A job that fails is run again at once, one that hangs when it should have ended.
static int crash(struct job *job, const struct scenario *scenario, struct fleet_case *sum,
                 int64_t *delay_ns)
{
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_OFF};
    struct model_result result;
    int64_t undisturbed_ns = MODEL_MAKESPAN_UNKNOWN;
    int error;

    memset(&result, 0, sizeof(result));
    error = model_run_pair(&scenario->config, &options, &job->worker->arena, &result,
                           &undisturbed_ns);
    if (error == 0 && undisturbed_ns >= 0) {
        bool finished = result.state == MODEL_JOB_FINISHED;

        *delay_ns = finished                           ? result.makespan_ns - undisturbed_ns
                    : result.state == MODEL_JOB_FAILED ? result.makespan_ns
                                                       : undisturbed_ns;
        sum->runs++;
        sum->unfinished += finished ? 0 : 1;
        sum->undisturbed_ns += undisturbed_ns / job->fleet->options.runs;
        sum->delay_ns += *delay_ns / job->fleet->options.runs;
        sum->lost_ns += (finished ? result.lost_ns : result.busy_ns) / job->fleet->options.runs;
    }
    model_result_release(&result);
    return error;
}

static bool compare(struct job *job, const int64_t *delays, struct fleet_case *one)
{
    const int64_t *with_lines = job->worker->delays;
    uint32_t runs = job->fleet->options.runs;
    int64_t *later = calloc((size_t)runs + 1, sizeof(*later));
    struct results_sample sample;
    struct results_moments moments;
    bool good;

    for (uint32_t r = 0; later != NULL && r < runs; r++) {
        later[r] = delays[r] - with_lines[r];
    }
    good = later != NULL && results_sample_init(&sample, later, runs);
    if (good) {
        results_sample_moments(&sample, &moments);
        one->later_ns = (int64_t)moments.mean;
        one->later_sd_ns = runs > 1 ? (int64_t)moments.sd : 0;
        results_sample_release(&sample);
    }
    free(later);
    return good || lack(job);
}

static bool simulate(struct job *job, struct scenario *scenario, uint32_t index)
{
    struct fleet_case *one = &job->facts->cases[index];
    uint32_t runs = job->fleet->options.runs;
    int64_t *delays = job->worker->delays + (index == FLEET_LINES ? 0 : runs);
    uint64_t seed = scenario->config.seed;

    for (uint32_t r = 0; r < runs; r++) {
        int error = scenario_reseed(scenario, r == 0 ? seed : scenario_seed_common(seed, r)) ==
                            SCENARIO_OK
                        ? crash(job, scenario, one, &delays[r])
                        : SIM_ENOMEM;

        if (error != 0) {
            return error == SIM_ENOMEM ? lack(job) : leave_out(job->facts, sim_strerror(error));
        }
        if (one->runs != r + 1) {
            return leave_out(job->facts, "it does not end, even without a crash");
        }
    }
    return compare(job, delays, one);
}

static bool try_configuration(struct job *job, uint32_t index)
{
    const struct campaign_advise *advise = job->fleet->options.advise;
    struct scenario scenario;
    int error;
    bool good;

    advise_sets_begin(&job->worker->sets, &advise->config, advise->options.config_path,
                          ADVISE_KILLED);
    for (uint32_t i = 0; index != FLEET_TODAY && i < advise->n_remedies; i++) {
        if (index != FLEET_WITHOUT + i) {
            advise_sets_add(&job->worker->sets, &advise->remedies[i]);
        }
    }
    error = load(job, &scenario);
    good = error == SCENARIO_OK;
    if (error == SCENARIO_ENOMEM) {
        (void)lack(job);
    } else if (!good) {
        (void)leave_out(job->facts,
                        scenario.n_errors > 0 ? scenario.errors[0].text : "no scenario");
    }
    if (good && index == FLEET_LINES && job->recorded.scenario.size == 0) {
        job->facts->stages = scenario.config.n_stages;
        job->facts->slots = (uint64_t)scenario.config.cluster.workers *
                            scenario.config.cluster.slots;
        for (uint32_t i = 0; i < scenario.config.n_stages; i++) {
            job->facts->subtasks += scenario.config.stages[i].parallelism;
        }
    }
    if (good && index >= FLEET_WITHOUT &&
        !advise_is_of_job(&advise->remedies[index - FLEET_WITHOUT], &scenario.config)) {
        job->facts->cases[index] = job->facts->cases[FLEET_LINES];
    } else {
        good = good && simulate(job, &scenario, index);
    }
    scenario_release(&scenario);
    return good;
}

// --- one job -------------------------------------------------------------------------------------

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

// Reads a recorded job. False: `facts` says what the file is.
static bool read_recorded(struct job *job)
{
    struct fleet_facts *facts = job->facts;
    struct results_text errors;
    enum results_import_found found;

    results_text_init(&errors);
    found = results_import_job(&job->recorded, job->path, &errors);
    if (found == RESULTS_IMPORT_PART || is_table_of_scenario(job->path)) {
        facts->state = FLEET_PART;
    } else if (found == RESULTS_IMPORT_OTHER) {
        facts->state = FLEET_OTHER;
    } else if (found == RESULTS_IMPORT_NONE) {
        const char *text = results_text_string(&errors);
        size_t path = strlen(job->path);

        // The path is told with the job, and a message is one line.
        text += strncmp(text, job->path, path) == 0 ? path + strspn(text + path, ": ") : 0;
        (void)leave_out(facts, text);
        facts->message[strcspn(facts->message, "\n")] = '\0';
    } else {
        facts->stages = job->recorded.stages;
        facts->subtasks = job->recorded.subtasks;
        facts->slots = job->recorded.slots;
        facts->start_ns = job->recorded.start_ns;
        facts->end_ns = job->recorded.end_ns;
        facts->makespan_ns = job->recorded.makespan_ns;
    }
    results_text_release(&errors);
    return facts->state == FLEET_TRIED;
}

void fleet_work_do(const struct campaign_fleet *fleet, void *out, uint64_t item,
                   struct campaign_reply *reply)
{
    struct fleet_facts facts = {
        .state = FLEET_TRIED, .start_ns = FLEET_NO_TIME, .end_ns = FLEET_NO_TIME};
    struct job job = {.fleet = fleet, .worker = out, .facts = &facts};
    struct results_text path;
    bool good;

    results_text_init(&path);
    results_text_format(&path, "%s/%s", fleet->options.folder, fleet->jobs[item].name);
    job.path = results_text_string(&path);
    good = campaign_kind_of(job.path) == CAMPAIGN_KIND_SCENARIO || read_recorded(&job);
    // With all lines first: the others are compared with it.
    good = good && try_configuration(&job, FLEET_LINES) && try_configuration(&job, FLEET_TODAY);
    for (uint32_t i = 0; good && i < fleet->options.advise->n_remedies; i++) {
        good = try_configuration(&job, FLEET_WITHOUT + i);
    }
    if (good) {
        facts.n_cases = FLEET_WITHOUT + fleet->options.advise->n_remedies;
        facts.makespan_ns = facts.makespan_ns > 0 ? facts.makespan_ns
                                                  : facts.cases[FLEET_TODAY].undisturbed_ns;
    }
    campaign_reply_add(reply, &facts, sizeof(facts));
    reply->failed = reply->failed || job.lacks_memory || path.failed;
    results_import_job_release(&job.recorded);
    results_text_release(&path);
}
