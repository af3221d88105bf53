// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/experiments/trial.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/experiments/sequence.h"
#include "util/allocate.h"

unsigned advise_tested_types(const struct advise_job *job)
{
    bool has_own = job->input.failure.type == SCENARIO_FAILURE_SCENARIO ||
                   job->fleet.has_own_faults ||
                   scenario_needs_own_failure(&job->scenario, job->input.failure.pause_ns);

    return (ADVISE_ONLY(SCENARIO_FAILURE_SCENARIO) - 1) |
           (has_own ? ADVISE_ONLY(SCENARIO_FAILURE_SCENARIO) : 0);
}

const struct results_runs *advise_trial_runs(const struct advise_trial *trial, uint32_t index)
{
    static const struct results_runs none = {0};
    return trial != NULL && trial->jobs[index] != NULL ? trial->jobs[index] : &none;
}

static void add_fix_key(const struct hazard_fix *fix, struct results_text *key)
{
    for (uint32_t i = 0; i < fix->n_options; i++) {
        const struct hazard_option *option = &fix->options[i];
        results_text_format(key, "\n%u %s: %s", option->processes, option->key, option->value);
    }
}

char *advise_variant_key(const struct advise_job *job, const struct advise_variant *variant)
{
    struct results_text key = {0};

    results_text_format(&key, "%d %d %d %d %" PRId64 " %" PRIu32 " %s", variant->compacts,
                        variant->lacks_faults, variant->needs_records, variant->checks_invariants,
                        job->input.failure.pause_ns, variant->slots,
                        variant->set != NULL ? variant->set : "");
    // Sequences depend on the number of runs that they continue.
    for (int type = 0; variant->durations_ns != NULL && type < SCENARIO_FAILURE_COUNT; type++) {
        results_text_format(&key, " %a %" PRIu32,
                            advise_variant_rates(job, variant)->per_month[type],
                            advise_variant_runs(job, variant));
    }
    for (uint32_t i = 0; variant->plan != NULL && i < variant->plan->n_findings; i++) {
        if (variant->plan->findings[i].hazard != variant->omitted) {
            add_fix_key(&variant->plan->findings[i].fix, &key);
        }
    }
    if (variant->extra != NULL) {
        add_fix_key(variant->extra, &key);
    }
    (void)results_text_string(&key);
    return key.data;
}

const char *advise_trial_failure(const struct advise_trial *trial)
{
    return trial->is_sequence ? "several" : scenario_failure_info(trial->type)->word;
}

// --- simulating ----------------------------------------------------------------------------------

// Takes over the records of a case, in the order of the trial's runs.
static void keep_records(struct campaign_many *campaign, uint32_t index, struct advise_trial *trial)
{
    trial->records = util_calloc(campaign->n_seeds, sizeof(*trial->records));
    trial->durable_at = campaign->cases[index].scenario.config.storage.durable_at;
    for (uint32_t i = 0, n = 0; i < campaign->n_seeds; i++) {
        struct campaign_many_run *run = &campaign->runs[(uint64_t)index * campaign->n_seeds + i];
        if (run->ended) {
            trial->records[n++] = run->record;
            run->record = (struct results_record){0};
        }
    }
}

static int64_t find_cell_id(const struct campaign_many *campaign, uint32_t index,
                            const struct advise_trial *trial)
{
    return results_cell_id(campaign->cases[index].scenario.canonical,
                           campaign->invariants_on ? "checked" : "", advise_trial_failure(trial));
}

// The cases of a campaign share most of their work, so either all of them are restored or none.
static bool restore_runs(struct advise_job *job, const struct campaign_many *campaign,
                         struct advise_trial *const *trials)
{
    bool is_complete = job->input.stored != NULL;

    for (uint32_t i = 0; is_complete && i < campaign->n_cases; i++) {
        trials[i]->jobs[0] = results_cell_store_find(
            job->input.stored, find_cell_id(campaign, i, trials[i]), campaign->n_seeds);
        is_complete = trials[i]->jobs[0] != NULL;
    }
    return is_complete;
}

static void make_runs(struct advise_job *job, const struct advise_variant *variant,
                      struct campaign_many *campaign, struct advise_trial *const *trials)
{
    if (variant->usual != NULL) {
        campaign_experiment_reuse(campaign, variant->usual->runs, variant->usual->n);
    }
    advise_job_execute(job, campaign);
    for (uint32_t i = 0; i < campaign->n_cases; i++) {
        struct advise_trial *trial = trials[i];
        struct results_runs *runs = util_calloc(1, results_runs_size(campaign->n_seeds));

        free(trial->jobs[0]);
        trial->jobs[0] = runs;
        runs->cell = find_cell_id(campaign, i, trial);
        runs->n = campaign_experiment_observe(campaign, i, runs->runs);
        if (job->input.stored != NULL && runs->n == campaign->n_seeds) {
            results_cell_store_add(job->input.stored,
                                   &(struct results_cell_entry){job->scenario.name,
                                                          advise_trial_failure(trial),
                                                          trial->options, runs});
        }
        // The advice reads the lost work of crashes, and the injections of the job's own faults.
        if (variant->needs_records || trial->type == SCENARIO_FAILURE_KILLED ||
            trial->type == SCENARIO_FAILURE_SCENARIO) {
            keep_records(campaign, i, trial);
        }
    }
}

static void simulate_job(struct advise_job *job, const struct advise_variant *variant,
                         struct advise_trial *const *trials, uint32_t n)
{
    struct scenario_failure failures[SCENARIO_FAILURE_COUNT];
    const struct campaign_experiment experiment = {.failures = failures, .n_failures = n};
    struct campaign_many campaign;

    for (uint32_t i = 0; i < n; i++) {
        failures[i] = (struct scenario_failure){.type = trials[i]->type,
                                                .pause_ns = job->input.failure.pause_ns};
    }
    if (advise_job_plan(job, variant, experiment, &campaign) &&
        (variant->needs_records || !restore_runs(job, &campaign, trials))) {
        make_runs(job, variant, &campaign, trials);
    }
    campaign_many_release(&campaign);
}

static struct advise_trial *find_trial(const struct advise_job *job, const char *key, uint32_t runs,
                                       enum scenario_failure_type type)
{
    struct advise_trial *trial = job->trials;

    while (trial != NULL &&
           (trial->type != type || trial->runs != runs || strcmp(trial->key, key) != 0)) {
        trial = trial->next;
    }
    return trial;
}

static struct advise_trial *add_trial(struct advise_job *job, const struct advise_variant *variant,
                                      enum scenario_failure_type type)
{
    struct advise_trial *trial = util_malloc(sizeof(*trial));

    *trial =
        (struct advise_trial){.key = advise_variant_key(job, variant),
                              .options = advise_variant_options(job, variant),
                              .runs = advise_variant_runs(job, variant),
                              .is_sequence = variant->durations_ns != NULL,
                              .type = type,
                              .jobs = util_calloc(job->fleet.n_jobs, sizeof(struct results_runs *)),
                              .next = job->trials};
    job->trials = trial;
    return trial;
}

// The runs without a failure come with the twins of the first trial, and later ones reuse them.
// That does not work if every run also has faults of the scenario.
static bool adds_usual_runs(const struct advise_job *job, const struct advise_variant *variant)
{
    return variant->durations_ns == NULL && variant->usual == NULL && !variant->needs_records &&
           scenario_count_kept_faults(&job->scenario) == 0;
}

struct advise_trials advise_simulate(struct advise_job *job, const struct advise_variant *variant,
                                     unsigned types)
{
    struct advise_trials trials = {{NULL}};
    struct advise_trial *missing[SCENARIO_FAILURE_COUNT];
    char *key = advise_variant_key(job, variant);
    const uint32_t runs = advise_variant_runs(job, variant);
    uint32_t n = 0;
    const struct advise_trial *usual = find_trial(job, key, runs, SCENARIO_FAILURE_NONE);
    unsigned needed = types != 0 && adds_usual_runs(job, variant)
                          ? types | ADVISE_ONLY(SCENARIO_FAILURE_NONE)
                          : types;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        struct advise_trial *trial = find_trial(job, key, runs, type);
        if (trial == NULL && (needed & ADVISE_ONLY(type)) != 0 && job->status == ADVISE_OK) {
            trial = missing[n++] = add_trial(job, variant, type);
            trial->usual = usual;
        }
        trials.of[type] = (types & ADVISE_ONLY(type)) != 0 ? trial : NULL;
    }
    free(key);
    if (n > 0 && job->fleet.simulate != NULL) {
        struct advise_variant resolved = *variant; // each job of the fleet is opened separately
        resolved.runs = runs;
        job->fleet.simulate(job->fleet.context, &resolved, missing, n);
    } else if (n > 0 && variant->durations_ns == NULL) {
        simulate_job(job, variant, missing, n);
    } else {
        for (uint32_t i = 0; i < n; i++) {
            missing[i]->jobs[0] = advise_simulate_sequences(job, variant, missing[i]->type);
        }
    }
    return trials;
}

void advise_trials_release(struct advise_job *job)
{
    while (job->trials != NULL) {
        struct advise_trial *trial = job->trials;
        job->trials = trial->next;
        for (uint64_t i = 0; trial->records != NULL && i < trial->jobs[0]->n; i++) {
            results_record_release(&trial->records[i]);
        }
        free(trial->records);
        for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
            free(trial->jobs[i]);
        }
        free((void *)trial->jobs);
        free(trial->key);
        free(trial->options);
        free(trial);
    }
}
