// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/fleet/fleet.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/fleet/parts.h"

// Comparisons take integers, so a weighted share of bad outcomes is passed in millionths.
#define SHARE_SCALE 1e6

static const int64_t *costs_of(const struct campaign_fleet *fleet, const struct fleet_runs *runs,
                               enum fleet_cost cost)
{
    return &runs->values[(size_t)cost * fleet->options.input.seeds];
}

static bool has_runs(const struct campaign_fleet *fleet, const struct fleet_trial *trials,
                     uint32_t n_trials, uint32_t job)
{
    for (uint32_t i = 0; i < n_trials; i++) {
        if (trials[i].jobs == NULL || trials[i].jobs[job] == NULL) {
            return false;
        }
    }
    return fleet->jobs[job].facts.state == FLEET_JOB;
}

static int64_t mean_of(struct campaign_fleet *fleet, const struct fleet_runs *runs,
                       enum fleet_cost cost)
{
    struct results_spread spread = {0};
    (void)advise_job_check(
        &fleet->advice.job,
        results_spread_of(costs_of(fleet, runs, cost), NULL, fleet->options.input.seeds,
                          &spread));
    return fleet_whole(spread.mean);
}

static uint32_t count_of(const struct campaign_fleet *fleet, const struct fleet_runs *runs,
                         enum fleet_cost cost)
{
    uint32_t count = 0;
    for (uint32_t r = 0; r < fleet->options.input.seeds; r++) {
        count += costs_of(fleet, runs, cost)[r] != 0;
    }
    return count;
}

// --- the plan ------------------------------------------------------------------------------------

struct candidates {
    struct campaign_fleet *fleet;
    struct fleet_store *store;
    struct fleet_trial trials[ADVICE_CANDIDATES];
};

static bool simulate_candidate(void *context, enum advice_candidate candidate)
{
    struct candidates *c = context;
    struct fleet_trial *trial = &c->trials[candidate];
    fleet_trial_release(c->fleet, trial);
    trial->variant.plan = &c->fleet->advice.plan;
    fleet_pass_simulate(c->fleet, c->store, trial, 1);
    for (uint32_t job = 0; job < c->fleet->n_jobs; job++) {
        if (has_runs(c->fleet, trial, 1, job) &&
            count_of(c->fleet, trial->jobs[job], FLEET_HUNG) > 0) {
            return true;
        }
    }
    return false;
}

// The cost of one seed over all jobs, each weighted by its duration, as its chance of a crash is.
static double weighted_cost(const struct candidates *c, enum advice_candidate candidate,
                            enum fleet_cost cost, uint32_t run)
{
    double total_weight = 0;
    double mean = 0;
    for (uint32_t job = 0; job < c->fleet->n_jobs; job++) {
        if (!has_runs(c->fleet, c->trials, ADVICE_CANDIDATES, job)) {
            continue;
        }
        const struct fleet_runs *baseline = c->trials[ADVICE_WITHOUT_RECOVERY].jobs[job];
        double weight = fmax(1, (double)costs_of(c->fleet, baseline, FLEET_FAULTLESS)[run]);
        double value = (double)costs_of(c->fleet, c->trials[candidate].jobs[job], cost)[run];
        total_weight += weight;
        mean += weight / total_weight * (value - mean);
    }
    return mean;
}

// Jobs share their seeds and are therefore not independent. Each seed gives one pair.
static struct results_difference compare_cost(const struct candidates *c, enum fleet_cost cost,
                                              double scale)
{
    uint32_t n = c->fleet->options.input.seeds;
    int64_t *values = calloc(2 * (size_t)n, sizeof(*values));
    struct results_difference difference = {0};
    for (uint32_t r = 0; values != NULL && r < n; r++) {
        values[r] = fleet_whole(scale * weighted_cost(c, ADVICE_WITHOUT_RECOVERY, cost, r));
        values[n + r] = fleet_whole(scale * weighted_cost(c, ADVICE_ALL_FIXES, cost, r));
    }
    (void)advise_job_check(&c->fleet->advice.job,
                           values != NULL &&
                               results_difference_of(values, values + n, NULL, n, &difference));
    free(values);
    difference.baseline_mean /= scale;
    difference.mean /= scale;
    difference.sd /= scale;
    difference.interval.low /= scale;
    difference.interval.high /= scale;
    return difference;
}

static struct results_comparison compare_candidates(void *context)
{
    const struct candidates *c = context;
    struct results_comparison change = {.pairs = c->fleet->options.input.seeds};
    change.bad.share = compare_cost(c, FLEET_BAD, SHARE_SCALE);
    change.costs[RESULTS_COST_EFFECTIVE_DELAY] = compare_cost(c, FLEET_DELAY, 1);
    change.costs[RESULTS_COST_LOST_WORK] = compare_cost(c, FLEET_LOST, 1);
    change.costs[RESULTS_COST_FAULTLESS] = compare_cost(c, FLEET_FAULTLESS, 1);
    return change;
}

// Gives the advice the merged properties of all jobs. The longest job supplies what the
// configuration leaves open, such as the storage. Returns false without a job or after an error.
static bool open_jobs(struct campaign_fleet *fleet)
{
    const struct fleet_job *longest = NULL;
    struct hazard_job all = {0};
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        const struct fleet_facts *facts = &fleet->jobs[i].facts;
        if (facts->state != FLEET_JOB) {
            continue;
        }
        if (longest == NULL || facts->properties.max_duration_ns > all.max_duration_ns) {
            longest = &fleet->jobs[i];
        }
        hazard_job_merge(&all, &facts->properties);
    }
    if (longest == NULL || fleet->advice.job.status != ADVISE_OK) {
        return false;
    }
    advise_job_release(&fleet->advice.job);
    enum advise_status status =
        fleet_job_open(fleet, longest, &fleet->longest_path, &fleet->advice.job);
    fleet->advice.job.context.job = all;
    return status == ADVISE_OK;
}

// Returns false and leaves no plan if the choice could not be completed.
static bool choose_plan(struct campaign_fleet *fleet, struct fleet_store *store)
{
    struct candidates c = {.fleet = fleet, .store = store};
    (void)advice_choose_plan(&fleet->advice,
                             &(struct advice_judge){&c, simulate_candidate, compare_candidates});
    for (int i = 0; i < ADVICE_CANDIDATES; i++) {
        fleet_trial_release(fleet, &c.trials[i]);
    }
    if (fleet->advice.job.status != ADVISE_OK) {
        hazard_report_release(&fleet->advice.plan);
        return false;
    }
    advice_review_plan(&fleet->advice);
    return true;
}

// --- its effect ----------------------------------------------------------------------------------

static struct fleet_case summarize(struct campaign_fleet *fleet, const struct fleet_runs *runs,
                                   const struct fleet_runs *recommended)
{
    uint32_t n = fleet->options.input.seeds;
    struct results_difference later = {0};
    (void)advise_job_check(&fleet->advice.job,
                           results_difference_of(costs_of(fleet, recommended, FLEET_DELAY),
                                                 costs_of(fleet, runs, FLEET_DELAY), NULL, n,
                                                 &later));
    return (struct fleet_case){.runs = n,
                               .unfinished = count_of(fleet, runs, FLEET_BAD) -
                                             count_of(fleet, runs, FLEET_WRONG),
                               .wrong_output = count_of(fleet, runs, FLEET_WRONG),
                               .faultless_ns = mean_of(fleet, runs, FLEET_FAULTLESS),
                               .delay_ns = mean_of(fleet, runs, FLEET_DELAY),
                               .lost_ns = mean_of(fleet, runs, FLEET_LOST),
                               .later_ns = fleet_whole(later.mean),
                               .later_sd_ns = n > 1 ? fleet_whole(later.sd) : 0};
}

static void summarize_job(struct campaign_fleet *fleet, const struct fleet_trial *trials,
                          uint32_t n_trials, uint32_t index)
{
    struct fleet_job *job = &fleet->jobs[index];
    job->cases = calloc(n_trials, sizeof(*job->cases));
    if (job->cases == NULL) {
        fleet->advice.job.status = ADVISE_NO_MEMORY;
        return;
    }
    for (uint32_t i = 0; i < n_trials; i++) {
        job->cases[i] = summarize(fleet, trials[i].jobs[index], trials[FLEET_LINES].jobs[index]);
    }
    if (job->facts.makespan_ns <= 0) {
        job->facts.makespan_ns = job->cases[FLEET_TODAY].faultless_ns;
    }
}

static void measure(struct campaign_fleet *fleet, struct fleet_store *store)
{
    const struct hazard_report *plan = &fleet->advice.plan;
    uint32_t n = FLEET_WITHOUT + plan->n_findings;
    struct fleet_trial *trials = calloc(n, sizeof(*trials));
    if (trials == NULL) {
        fleet->advice.job.status = ADVISE_NO_MEMORY;
        return;
    }
    for (uint32_t i = FLEET_LINES; i < n; i++) {
        trials[i].variant.plan = plan;
        trials[i].variant.omitted =
            i >= FLEET_WITHOUT ? plan->findings[i - FLEET_WITHOUT].hazard : NULL;
    }
    fleet_pass_simulate(fleet, store, trials, n);
    for (uint32_t job = 0; job < fleet->n_jobs; job++) {
        if (has_runs(fleet, trials, n, job)) {
            summarize_job(fleet, trials, n, job);
        }
    }
    for (uint32_t i = 0; i < n; i++) {
        fleet_trial_release(fleet, &trials[i]);
    }
    free(trials);
}

// --- the whole -----------------------------------------------------------------------------------

// Loads the configuration with a trivial job, so that its errors are reported only once.
static bool check_configuration(struct campaign_fleet *fleet)
{
    static const struct scenario_overrides none = {0};
    struct advise_input input = fleet->options.input;
    input.overrides = &none;
    input.path = "probe";
    input.text = "version: 1\nname: probe\ncluster: {workers: 1, slots: 1}\n"
                 "job: {stages: [{name: work, parallelism: 1, duration: 1 s}]}\n";
    return advise_job_open(&fleet->advice.job, &input) == ADVISE_OK;
}

// Returns whether there is an answer, and sets the message otherwise.
static bool conclude(struct campaign_fleet *fleet, struct fleet_store *store)
{
    const struct advise_job *job = &fleet->advice.job;
    const char *message = "out of memory";
    if (store->failed) {
        message = results_text_string(&store->database.message);
        fleet->refused = store->database.refused;
    } else if (job->status == ADVISE_INVALID) {
        message =
            job->rejected.n_errors > 0 ? job->rejected.errors[0].text : "invalid configuration";
        fleet->refused = true;
    } else if (job->status != ADVISE_NO_MEMORY) {
        return job->status != ADVISE_ABORTED;
    }
    (void)snprintf(fleet->message, sizeof(fleet->message), "%s", message);
    return false;
}

bool campaign_fleet_run(struct campaign_fleet *fleet, const struct campaign_fleet_options *options,
                        struct fleet_answer *answer)
{
    struct fleet_store store = {0};
    memset(fleet, 0, sizeof(*fleet));
    fleet->options = *options;
    if (!check_configuration(fleet)) {
        return conclude(fleet, &store);
    }
    if (!fleet_files_find(fleet)) {
        fleet->refused = true;
        return false;
    }
    answer->jobs = fleet->jobs;
    answer->n_jobs = fleet->n_jobs;
    answer->advice = &fleet->advice;
    if (fleet_store_open(&store, options->database, &options->input)) {
        fleet_pass_read(fleet, &store);
        if (open_jobs(fleet) && choose_plan(fleet, &store)) {
            measure(fleet, &store);
        }
    }
    answer->interrupted = fleet->advice.job.status == ADVISE_INTERRUPTED;
    if (fleet->advice.job.status == ADVISE_OK || answer->interrupted) {
        fleet_store_write(&store, answer);
    }
    bool ok = conclude(fleet, &store);
    results_database_close(&store.database);
    return ok;
}

void campaign_fleet_release(struct campaign_fleet *fleet)
{
    advice_release(&fleet->advice);
    results_text_release(&fleet->longest_path);
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        free(fleet->jobs[i].name);
        free(fleet->jobs[i].scenario);
        free(fleet->jobs[i].cases);
    }
    free(fleet->jobs);
    memset(fleet, 0, sizeof(*fleet));
}
