// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/advice.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "advisor/advise/tuning.h"

// --- the plan ------------------------------------------------------------------------------------

bool advice_is_worthwhile(const struct results_comparison *change)
{
    enum results_preference preference = results_prefer(change, RESULTS_COST_EFFECTIVE_DELAY);
    if (preference == RESULTS_NO_CLEAR_DIFFERENCE) {
        preference = results_prefer(change, RESULTS_COST_LOST_WORK);
    }
    return preference == RESULTS_CLEARLY_BETTER;
}

static void make_plan(struct advice *advice, const struct hazard_context *context,
                      const struct hazard *skipped)
{
    hazard_report_release(&advice->plan);
    (void)advise_job_check(&advice->job, hazard_plan(context, skipped, &advice->plan));
}

enum advice_candidate advice_choose_plan(struct advice *advice, const struct advice_judge *judge)
{
    const struct hazard *recovery = hazard_find("RECOVERY-OFF");
    struct hazard_context context = advice->job.context;
    make_plan(advice, &context, NULL);
    if (hazard_report_find(&advice->plan, recovery) == NULL) {
        return ADVICE_ALL_FIXES;
    }
    make_plan(advice, &context, recovery);
    (void)judge->simulate(judge->context, ADVICE_WITHOUT_RECOVERY);
    make_plan(advice, &context, NULL);
    if (judge->simulate(judge->context, ADVICE_ALL_FIXES)) {
        context.job.min_duration_ns = 0; // asks for the flush interval that short jobs get
        make_plan(advice, &context, NULL);
        (void)judge->simulate(judge->context, ADVICE_ALL_FIXES);
    }
    struct results_comparison change = judge->compare(judge->context);
    if (advice_is_worthwhile(&change) || advice->job.status != ADVISE_OK) {
        return ADVICE_ALL_FIXES;
    }
    make_plan(advice, &context, recovery);
    return ADVICE_WITHOUT_RECOVERY;
}

struct candidates {
    struct advice *advice;
    struct advise_trial trials[ADVICE_CANDIDATES];
};

static bool simulate_candidate(void *context, enum advice_candidate candidate)
{
    struct candidates *c = context;
    struct advise_trial *trial = &c->trials[candidate];
    advise_trial_release(trial);
    advise_trial_run(&c->advice->job, &(struct advise_variant){.plan = &c->advice->plan}, trial);
    return trial->summary.outcomes.counts[MODEL_OUTCOME_HUNG] > 0;
}

static struct results_comparison compare_candidates(void *context)
{
    struct candidates *c = context;
    return advise_trial_compare(&c->advice->job, &c->trials[ADVICE_WITHOUT_RECOVERY],
                                &c->trials[ADVICE_ALL_FIXES]);
}

static void choose_plan(struct advice *advice)
{
    struct candidates c = {.advice = advice};
    const struct advice_judge judge = {&c, simulate_candidate, compare_candidates};
    (void)advice_choose_plan(advice, &judge);
    for (int i = 0; i < ADVICE_CANDIDATES; i++) {
        advise_trial_release(&c.trials[i]);
    }
    advice_tune(advice);
}

// --- what remains --------------------------------------------------------------------------------

static struct hazard_context context_after_plan(const struct advice *advice)
{
    struct hazard_context context = advice->job.context;
    context.applied = &advice->plan;
    return context;
}

static void append(struct advice *advice, struct hazard_report *report,
                   const struct hazard_finding *finding)
{
    (void)advise_job_check(&advice->job, hazard_report_add(report, finding));
}

void advice_review_plan(struct advice *advice)
{
    const struct hazard_context context = context_after_plan(advice);
    struct hazard_report left;
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        append(advice, &advice->changes, &advice->plan.findings[i]);
    }
    (void)advise_job_check(&advice->job, hazard_lint(&context, &left));
    for (uint32_t i = 0; i < left.n_findings; i++) {
        struct hazard_finding *finding = &left.findings[i];
        bool needs_suppression = finding->exemption != NULL && finding->accepted == NULL &&
                                 finding->severity == HAZARD_ERROR;
        if (finding->hazard == hazard_find("RECOVERY-OFF") && finding->fix.n_options > 0) {
            (void)snprintf(finding->message, sizeof(finding->message),
                           "Job recovery stays disabled, because it was not clearly better in the "
                           "simulation.");
        }
        if (needs_suppression) {
            append(advice, &advice->changes, finding);
        }
        if (needs_suppression || hazard_finding_is_open(finding) ||
            (!context.job.is_known && finding->accepted == NULL)) {
            append(advice, &advice->risks, finding);
        }
    }
    hazard_report_release(&left);
    // STOP remains if the JVM options cannot be repeated in a fix. lint does not report it.
    struct hazard_finding stop;
    hazard_remedy(&context, hazard_find("STOP"), &stop);
    if (stop.message[0] != '\0' && hazard_finding_is_open(&stop)) {
        append(advice, &advice->risks, &stop);
    }
}

// Repeats the crashes with invariant checks, which name the causes of the bad outcomes.
static void add_observed_risks(struct advice *advice)
{
    const struct hazard_context context = context_after_plan(advice);
    struct advise_trial trial;
    advise_trial_run(&advice->job,
                     &(struct advise_variant){.plan = &advice->plan, .checks_invariants = true},
                     &trial);
    for (uint32_t h = 0, n = hazard_count(); h < n; h++) {
        const struct hazard *hazard = hazard_at(h);
        uint32_t runs = 0;
        for (uint32_t i = 0; i < trial.n_records; i++) {
            const struct results_record *record = trial.records[i];
            runs += record != NULL && results_record_outcome(record) != MODEL_OUTCOME_FINISHED &&
                    results_record_shows(&context, record, hazard);
        }
        if (runs > 0 && hazard_report_find(&advice->risks, hazard) == NULL) {
            struct hazard_finding finding;
            hazard_remedy(&context, hazard, &finding);
            finding.severity = HAZARD_WARNING;
            (void)snprintf(finding.message, sizeof(finding.message),
                           "Occurred in %" PRIu32 " of the runs with a bad outcome: %s.", runs,
                           hazard->title);
            append(advice, &advice->risks, &finding);
        }
    }
    advise_trial_release(&trial);
}

// The work that all runs lost in a stage (NULL: any) to a cause.
static double lost_ns(const struct advise_trial *trial, const char *stage, enum model_cause cause)
{
    double sum = 0;
    for (uint32_t i = 0; i < trial->n_records; i++) {
        for (uint32_t k = 0; trial->records[i] != NULL && k < trial->records[i]->facts.n_lost;
             k++) {
            const struct results_record_lost *row = &trial->records[i]->lost[k];
            if (row->cause == cause && (stage == NULL || strcmp(row->stage, stage) == 0)) {
                sum += (double)row->ns;
            }
        }
    }
    return sum;
}

static void find_loss(struct advice *advice, const struct advise_trial *trial)
{
    const struct model_config *config = &advice->job.scenario.config;
    const struct results_spread *lost = &trial->summary.costs[RESULTS_COST_LOST_WORK];
    if (lost->n == 0) {
        return;
    }
    double half_ns = lost->mean * (double)lost->n / 2;
    for (uint32_t i = 0; i < config->n_stages; i++) {
        if (lost_ns(trial, config->stages[i].name, MODEL_CAUSE_RUNNING_AT_CRASH) > half_ns) {
            advice->loss.stage = &config->stages[i];
        }
    }
    advice->loss.is_in_open_file =
        trial->campaign.cases[0].scenario.config.storage.durable_at == RECOUP_DURABLE_AT_CLOSE &&
        lost_ns(trial, NULL, MODEL_CAUSE_NOT_RECORDED) > half_ns;
}

// --- the whole -----------------------------------------------------------------------------------

// Leaves the trial with the plan in `recommended`.
static void measure(struct advice *advice, enum advise_failure failure,
                    struct advise_trial *recommended)
{
    struct advice_effect *effect = &advice->effects[failure];
    struct advise_trial current;
    advise_trial_run(&advice->job, &(struct advise_variant){.failure = failure}, &current);
    if (failure == ADVISE_CRASH) {
        choose_plan(advice); // only now, so that an interruption leaves a result
    }
    bool is_unchanged = advice->plan.n_findings == 0;
    if (is_unchanged) {
        *recommended = current;
    } else {
        advise_trial_run(&advice->job,
                         &(struct advise_variant){.failure = failure, .plan = &advice->plan},
                         recommended);
    }
    effect->current = current.summary;
    effect->recommended = recommended->summary;
    effect->change = advise_trial_compare(&advice->job, &current, recommended);
    if (!is_unchanged) {
        advise_trial_release(&current);
    }
}

static void simulate(struct advice *advice)
{
    struct advise_trial recommended[ADVISE_FAILURES] = {0};
    for (int failure = 0; failure < ADVISE_FAILURES; failure++) {
        measure(advice, (enum advise_failure)failure, &recommended[failure]);
    }
    advice_review_plan(advice);
    if (recommended[ADVISE_CRASH].summary.outcomes.bad > 0) {
        add_observed_risks(advice);
    }
    find_loss(advice, &recommended[ADVISE_CRASH]);
    advice_find_alternatives(advice, recommended);
    for (int failure = 0; failure < ADVISE_FAILURES; failure++) {
        advise_trial_release(&recommended[failure]);
    }
}

enum advise_status advice_find(struct advice *advice, const struct advise_input *input)
{
    struct advise_job *job = &advice->job;
    memset(advice, 0, sizeof(*advice));
    if (advise_job_open(job, input) != ADVISE_OK) {
        return job->status;
    }
    (void)advise_job_check(job, hazard_lint(&job->context, &advice->findings));
    make_plan(advice, &job->context, NULL);
    if (input->path != NULL) {
        simulate(advice);
    } else {
        advice_review_plan(advice);
    }
    return job->status;
}

enum advise_status advice_find_plan(struct advice *advice, const struct advise_input *input)
{
    memset(advice, 0, sizeof(*advice));
    if (advise_job_open(&advice->job, input) == ADVISE_OK) {
        choose_plan(advice);
    }
    return advice->job.status;
}

void advice_release(struct advice *advice)
{
    hazard_report_release(&advice->findings);
    hazard_report_release(&advice->plan);
    hazard_report_release(&advice->changes);
    hazard_report_release(&advice->risks);
    advise_job_release(&advice->job);
}

uint32_t advice_count_options(const struct advice *advice)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        n += advice->plan.findings[i].fix.n_options;
    }
    return n;
}
