// SPDX-License-Identifier: GPL-3.0-or-later
//
// The labelled lines after the options: what can still go wrong, what is left, and what was
// assumed. Whatever can fail the job or harm its output is named without --verbose.
#include <inttypes.h>
#include <string.h>

#include "advice/text/text.h"
#include "experiment/run/assumptions.h"
#include "experiment/statistics/claim.h"
#include "hazards/check.h"
#include "hazards/keys.h"
#include "hazards/print.h"
#include "hazards/verdict.h"
#include "loader/storage_profiles.h"
#include "util/names.h"
#include "util/shown.h"
#include "util/units.h"

#define DELAY RUN_COST_EFFECTIVE_DELAY

static void add_note(struct document *document, enum document_level level, const char *label,
                     struct util_text *text)
{
    document_add(document, DOCUMENT_NOTE, level, label, text);
}

static bool is_omitted(const struct advice *advice, const struct hazard *hazard)
{
    enum scenario_failure_type failure;

    return advice_find_omission(advice, hazard, &failure) != CHOICE_NOT_COMPARED;
}

// The answer and the choices have the figures of these.
static bool is_measured(const struct advice *advice, const struct hazard *hazard)
{
    return hazard == hazard_find("SINK-TWICE") ||
           (hazard->enables_recovery && !is_omitted(advice, hazard) &&
            hazard_report_find(&advice->proposal.findings, hazard) == NULL);
}

bool advice_is_blocking(const struct advice *advice, const struct hazard_finding *risk)
{
    // A violated precondition harms every run, although it is only a warning for lint.
    bool is_severe = risk->severity == HAZARD_ERROR || risk->held_by != NULL ||
                     risk->hazard->rules_out_recovery || risk->run_doubt != NULL ||
                     (risk->hazard->doubt != NULL && !risk->only_warns);
    return is_severe && hazard_finding_is_open(risk) && !is_omitted(advice, risk->hazard) &&
           !is_measured(advice, risk->hazard);
}

static void describe_exemption(const struct advice *advice, const struct hazard_finding *risk,
                               struct util_text *text)
{
    char comment[HAZARD_TEXT_SIZE];
    util_text_format(text, "%s applies unless %s.", risk->hazard->name, risk->exemption);
    if (advice->job.scenario.cluster != NULL &&
        hazard_suppression_text(&advice->job.context, risk, comment) == NULL) {
        util_text_add(text, " lint still reports it, because this file cannot hold a comment.");
    }
}

// The scenario states what this exemption asks for.
static bool is_settled(const struct advice *advice, const struct hazard_finding *risk)
{
    return risk->hazard == hazard_find("STORE-HANG") &&
           advice->job.scenario.config.has_fixed_parallelism;
}

// The decision has the figures of such a fix, and the comments that decline it name its rule.
static bool is_part_of_decision(const struct advice *advice, const struct hazard *rule)
{
    return advice_asks_to_decide(advice) && advice_comments_on(advice, rule) &&
           hazard_report_find(&advice->rows[advice->with_duplicates].plan, rule) != NULL;
}

// A fix that is left out matters if its rule can fail the job or harm its output. Users expect job
// recovery, so its absence needs a reason unless a decision is about it.
static bool is_warning(const struct advice *advice, const struct hazard_finding *risk)
{
    const struct hazard *rule = risk->hazard;
    enum scenario_failure_type failure;
    const enum choice_step omission = advice_find_omission(advice, rule, &failure);

    return risk->severity != HAZARD_NOTE && !is_measured(advice, rule) &&
           (omission == CHOICE_NOT_COMPARED || omission == CHOICE_SLOWS_JOB ||
            (omission == CHOICE_ADDS_WRONG_OUTPUT && rule->enables_recovery &&
             !advice_asks_to_decide(advice)) ||
            (rule->impact <= HAZARD_FAILED_JOB && !is_part_of_decision(advice, rule)));
}

// No fix removes it, so every job with job recovery has it.
static bool is_common(const struct hazard_finding *risk)
{
    const struct hazard *rule = risk->hazard;

    return risk->severity == HAZARD_NOTE && rule->residual != NULL &&
           rule->impact <= HAZARD_FAILED_JOB && strcmp(risk->message, rule->residual) == 0;
}

static void add_common_risks(const struct advice *advice, struct document *document)
{
    struct util_text text = {0};

    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        const struct hazard_finding *risk = &advice->risks.findings[i];

        if (is_common(risk)) {
            util_text_begin_sentence(&text);
            util_text_format(&text, "%.*s (%s).", (int)strlen(risk->message) - 1, risk->message,
                             risk->hazard->name);
        }
    }
    add_note(document, DOCUMENT_ALWAYS, "Risk", &text);
}

// Whatever can fail the job or harm its output, and has no figure above, needs no --verbose.
static void add_risks(const struct advice *advice, struct document *document)
{
    // The verdict on a sink that can duplicate rows says nothing of what else is unknown.
    const bool has_verdict = hazard_plan_needs_verdict(&advice->job.context, &advice->changes) &&
                             !hazard_can_duplicate(&advice->job.context.job);
    struct util_text text = {0};

    for (uint32_t i = 0; i < advice->risks.n_findings; i++) {
        const struct hazard_finding *risk = &advice->risks.findings[i];
        const struct hazard *rule = risk->hazard;
        const bool is_note = risk->severity == HAZARD_NOTE;
        const bool is_in_verdict = is_note && (rule->loses_rows || rule->rules_out_recovery) &&
                                   !risk->doubts_remedy && has_verdict;
        const bool is_check =
            is_note && !is_in_verdict && (rule->is_silent || hazard_finding_is_always_shown(risk));

        if (risk->exemption != NULL && !is_in_verdict) {
            describe_exemption(advice, risk, &text);
            add_note(document, is_settled(advice, risk) ? DOCUMENT_VERBOSE : DOCUMENT_ALWAYS,
                     "Check", &text);
        } else if (!advice_is_blocking(advice, risk) && !is_common(risk)) {
            util_text_format(&text, "%s (%s)", risk->message, rule->name);
            const bool is_grave = rule->residual != NULL && rule->impact <= HAZARD_FAILED_JOB;

            add_note(document,
                     is_check || is_grave || is_warning(advice, risk) ? DOCUMENT_ALWAYS
                                                                      : DOCUMENT_VERBOSE,
                     is_check  ? "Check"
                     : is_note ? "Risk"
                               : "Warning",
                     &text);
        }
    }
    add_common_risks(advice, document);
}

// What the changes do to every run, which no row of the table shows.
static void add_usual_run(const struct advice *advice, struct document *document)
{
    // The scenario's kept faults, such as a slow TaskManager, are not part of these figures.
    const bool keeps_faults = scenario_count_kept_faults(&advice->job.scenario) > 0;
    const char *lead = keeps_faults ? "A run without faults" : "A run without a failure";
    const struct advice_effect *usual = &advice->effects[SCENARIO_FAILURE_NONE];
    const struct run_spread *before = usual->current.costs;
    const struct run_spread *after = usual->recommended.costs;
    struct util_text text = {0};
    char size[UTIL_UNITS_SIZE];
    if (fabs(stats_slowdown(&usual->change)) > STATS_SAME_DURATION) {
        const enum run_cost cost = RUN_COST_FAULTLESS;
        util_text_format(&text, "%s takes %s instead of %s", lead,
                         run_mean(NULL, cost, &after[cost]).text,
                         run_mean(NULL, cost, &before[cost]).text);
    }
    if (rating_is_clear(&usual->rating, RATING_BYTES)) {
        util_text_format(&text, "%s logs %s", text.size > 0 ? ", and" : lead,
                         util_size(size, (uint64_t)after[RUN_COST_BYTES].mean));
        util_text_format(&text, " instead of %s",
                         util_size(size, (uint64_t)before[RUN_COST_BYTES].mean));
    }
    util_text_add(&text, text.size > 0 ? "." : "");
    add_note(document, DOCUMENT_ALWAYS, "Effect", &text);
}

static void add_largest_delay(const struct advice *advice, struct document *document)
{
    const enum scenario_failure_type largest = advice_costliest_type(advice);
    struct util_text text = {0};

    if (largest == SCENARIO_FAILURE_NONE || advice->n_remedies > 0) {
        return;
    }
    util_text_format(&text, "%s of delay remain %s",
                     run_mean(NULL, DELAY, &advice->effects[largest].recommended.costs[DELAY]).text,
                     scenario_failure_occasion(largest).text);
    if (scenario_failure_is_of_workers(largest)) {
        util_text_format(&text, ": %s. `recoup advise --rate` compares the remedies",
                         advice_explain_worker_loss(advice));
    }
    util_text_char(&text, '.');
    add_note(document, DOCUMENT_VERBOSE, "Slowest", &text);
}

static bool is_suspended_by_pause(const struct advice *advice)
{
    const struct run_summary *paused = &advice->effects[SCENARIO_FAILURE_PAUSED].recommended;
    const struct hazard_context context = advice_context_with_plan(advice);

    return hazard_ha(&(struct hazard_check){.context = &context}) == MODEL_HA_ZOOKEEPER &&
           paused->costs[RUN_COST_OUTAGE].mean > 0;
}

static void describe_kept_faults(const struct scenario *scenario, struct util_text *text)
{
    uint32_t n_kept = scenario_count_kept_faults(scenario);
    const char *name = NULL;
    for (uint32_t i = 0; i < scenario->config.n_faults; i++) {
        const struct model_fault *fault = &scenario->config.faults[i];
        name = scenario_failure_replaces(fault) ? name : fault->name;
    }
    // A fault without a name is called "fault-0", which tells the user nothing.
    if (n_kept == 1 && name != NULL && !util_starts_with(name, "fault-")) {
        util_text_format(text, " Every run also includes the fault %s.", name);
    } else if (n_kept > 0) {
        util_text_format(text,
                         " Every run also includes %" PRIu32 " other fault%s of the scenario.",
                         n_kept, n_kept == 1 ? "" : "s");
    }
}

static void describe_assumed_storage(const struct advice *advice, struct util_text *text)
{
    const struct hazard_context context = advice_context_with_plan(advice);
    const char *name = hazard_assumed_storage(&context, &advice->job.scenario);

    if (name != NULL) {
        util_text_format(text, " The event log is on %s (--set storage=NAME).", name);
    }
}

// Names the estimates on which a share of failed runs in the table rests.
static void describe_estimates(const struct advice *advice, struct util_text *text)
{
    struct run_outcomes all = {0};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        run_outcomes_merge(&all, &advice->effects[type].current.outcomes);
        run_outcomes_merge(&all, &advice->effects[type].recommended.outcomes);
    }
    for (enum model_root_cause root = 0; root < MODEL_ROOT_COUNT; root++) {
        if (all.causes.runs[root] > 0 && hazard_of_root(root) != NULL) {
            hazard_print_estimate(&advice->job.scenario, hazard_of_root(root), text);
        }
    }
}

static void add_assumptions(const struct advice *advice, struct document *document)
{
    const struct advise_job *job = &advice->job;
    struct util_text text = {0};
    char time[UTIL_UNITS_SIZE];
    util_text_format(&text, "%s JobManager pause of %s%s",
                     job->scenario.is_preset_assumed ? "Kubernetes (--set preset=NAME); a" : "A",
                     util_duration(time, scenario_failure_pause_ns(&job->input.failure)),
                     job->input.failure.pause_ns > 0 ? "" : " (--longest-pause)");
    if (advice->rows[ADVICE_AS_WRITTEN].month.runs > 0) {
        util_text_format(&text, "; one run in %s%s", util_duration(time, advice_period_ns(advice)),
                         job->input.rates.period_ns > 0 ? "" : " (--period)");
    }
    util_text_char(&text, '.');
    describe_assumed_storage(advice, &text);
    describe_estimates(advice, &text);
    if (job->note[0] != '\0') {
        util_text_format(&text, " %s", job->note);
    }
    if (job->input.failure.type != SCENARIO_FAILURE_SCENARIO &&
        (advice->is_tuned || job->input.n_vary > 0) &&
        advice_has_type(advice, SCENARIO_FAILURE_SCENARIO)) {
        scenario_describe_random_times(&job->scenario, " The sweep has failures", &text);
    }
    // The job of a fleet's advice is only one of its jobs, so its faults are not named.
    if (job->fleet.simulate == NULL) {
        describe_kept_faults(&job->scenario, &text);
    }
    if (hazard_lacks_worker_options(&job->context)) {
        util_text_add(&text, " The TaskManagers have the JobManager's options.");
    }
    struct util_text brief = {0};

    util_text_add(&brief, util_text_string(&text));
    add_note(document, DOCUMENT_BRIEF, "Assumed", &brief);
    if (job->fleet.simulate == NULL && !advice_has_type(advice, SCENARIO_FAILURE_SCENARIO)) {
        scenario_describe_random_times(&job->scenario, " Failures occur", &text);
    }
    if (is_suspended_by_pause(advice)) {
        util_text_format(&text, " ZooKeeper's maxSessionTimeout is %s (ha.session-granted-max).",
                         util_duration(time, job->context.job.session_granted_max_ns));
    }
    if (advice->is_tuned) {
        struct util_text bytes = {0};

        run_print_assumed_splits(&job->scenario, &bytes);
        util_text_format(&text, "%s%s", bytes.size > 0 ? " " : "", util_text_string(&bytes));
        util_text_release(&bytes);
    }
    run_describe_assumed_reading(&job->scenario, &text);
    run_describe_assumed_assignment(&job->scenario, &text);
    add_note(document, DOCUMENT_VERBOSE, "Assumed", &text);
}

static void describe_hits(struct run_hits hits, struct util_text *text)
{
    if (run_hits_are_few(hits)) {
        util_text_add(text, "The sample is too small to show what the history costs: ");
        run_hits_describe_lack(hits, text);
        util_text_add(text, "; " RUN_HITS_REMEDY ". ");
    } else if (hits.runs > 0 && !hits.is_weighted) {
        run_hits_describe(hits, text);
        util_text_add(text, ". ");
    }
}

void advice_add_notes(const struct advice *advice, struct document *document)
{
    const struct advice_row *tuned = &advice->rows[ADVICE_TUNED];
    struct util_text text = {0};

    describe_hits(advice->faults.hits, &text);
    run_fault_counts_describe(&advice->faults, &text);
    add_note(document, DOCUMENT_ALWAYS, "Faults", &text);
    add_risks(advice, document);
    if (advice->effects[SCENARIO_FAILURE_KILLED].current.outcomes.runs == 0) {
        return;
    }
    util_text_add(&text, advice->untuned);
    // The tuning is not to blame if the same fixes are dropped without it too.
    if (advice_blames_tuning(advice) && choice_rules_out(tuned->step)) {
        util_text_format(&text, "Setting %s is not advised: %s %s.", advice->tuned_values,
                         choice_step_reason(tuned->step),
                         scenario_failure_occasion(tuned->failure).text);
    }
    add_note(document, DOCUMENT_ALWAYS, "Tuning", &text);
    util_text_add(&text, advice->proposal.ruled_out);
    add_note(document, DOCUMENT_VERBOSE, "Omitted", &text);
    add_usual_run(advice, document);
    add_largest_delay(advice, document);
    add_assumptions(advice, document);
}
