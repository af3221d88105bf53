// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/advise/fleet/fleet.h"

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advice/text/text.h"
#include "commands/advise/fleet/parts.h"
#include "database/parts.h"
#include "fixes/cells/sequence.h"
#include "util/allocate.h"
#include "util/names.h"
#include "util/sort.h"

// --- the plan ------------------------------------------------------------------------------------

static bool is_decided(const struct fleet_job *job)
{
    return job->facts.state == FLEET_JOB && job->decision != NULL;
}

// No job of a session cluster can opt out.
static bool shares_options(const struct fleet *fleet, const struct fleet_job *job)
{
    return is_decided(job) && (job->takes_shared || fleet->mode == CONFIG_MODE_SESSION);
}

struct group { // of jobs whose decisions agree
    const struct fleet_job *job; // one of them
    uint32_t n_jobs;
};

// Of equally common decisions, that with the fewest fixes: an overlooked exception then does no
// harm.
static bool is_preferred(const void *left, const void *right, const void *context)
{
    const struct group *a = left;
    const struct group *b = right;

    (void)context;
    return a->n_jobs != b->n_jobs
               ? a->n_jobs > b->n_jobs
               : fleet_decision_is_more_cautious(a->job->decision, b->job->decision);
}

// Returns the groups, the most common first, and then an empty one. The caller frees them.
static struct group *list_groups(const struct fleet *fleet)
{
    struct group *groups = util_calloc((size_t)fleet->n_jobs + 1, sizeof(*groups));
    uint32_t n = 0;

    for (const struct fleet_job *job = fleet->jobs; job < fleet->jobs + fleet->n_jobs; job++) {
        struct group *own = groups;

        if (!is_decided(job)) {
            continue;
        }
        while (own->n_jobs > 0 && !fleet_decisions_agree(own->job->decision, job->decision)) {
            own++;
        }
        n += own->n_jobs == 0;
        *own = (struct group){job, own->n_jobs + 1};
    }
    util_sort(groups, n, sizeof(*groups), is_preferred, NULL);
    return groups;
}

static void share_decision(struct fleet *fleet, const struct fleet_decision *decision)
{
    fleet->shared = decision;
    for (struct fleet_job *job = fleet->jobs; job < fleet->jobs + fleet->n_jobs; job++) {
        job->takes_shared = is_decided(job) && fleet_decisions_agree(job->decision, decision);
    }
}

static enum config_mode find_mode(const struct fleet *fleet)
{
    enum config_mode mode = CONFIG_MODE_APPLICATION;

    for (const struct fleet_job *job = fleet->jobs; job < fleet->jobs + fleet->n_jobs; job++) {
        if (is_decided(job) && mode != CONFIG_MODE_SESSION &&
            job->facts.mode != CONFIG_MODE_APPLICATION) {
            mode = job->facts.mode;
        }
    }
    return mode;
}

static bool recovers_with_own_advice(const struct fleet_job *job)
{
    const uint32_t kind = job->decision->kind;

    return kind == FLEET_NO_FIXES ? job->facts.recovers
                                  : kind != FLEET_NO_RECOVERY && kind != FLEET_SAFE_NO_RECOVERY;
}

// A rule can forbid job recovery although no run shows the damage.
static bool must_lack_recovery(const struct fleet *fleet)
{
    for (const struct fleet_job *job = fleet->jobs; job < fleet->jobs + fleet->n_jobs; job++) {
        if (is_decided(job) && job->facts.risks_output && !recovers_with_own_advice(job)) {
            return true;
        }
    }
    return false;
}

// The rules see the script of only one job. That must be a script that can damage the output.
// Otherwise none is best, because its options would seem to be those of all jobs.
static bool is_better_example(const struct fleet_job *job, const struct fleet_job *best)
{
    if (job->facts.has_risky_script != best->facts.has_risky_script) {
        return job->facts.has_risky_script;
    }
    if (job->facts.has_script != best->facts.has_script) {
        return !job->facts.has_script;
    }
    if (job->own_options.n != best->own_options.n) {
        return job->own_options.n < best->own_options.n;
    }
    return job->facts.properties.max_duration_ns > best->facts.properties.max_duration_ns;
}

// Whether every job that the rule at `index` can concern suppresses it, and at least one does.
static bool is_suppressed_by_all(const struct fleet *fleet, uint32_t index)
{
    const bool is_for_sinks = hazard_at(index) == hazard_of_root(MODEL_ROOT_SINK_TWICE);
    // A job that keeps its recovery cannot have such a rule without suppressing it.
    const bool is_settled =
        hazard_at(index)->rules_out_recovery &&
        (fleet->shared->kind < FLEET_NO_RECOVERY || fleet->shared->kind == FLEET_SAFE);
    bool is_suppressed = false;
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        const struct fleet_facts *facts = &fleet->jobs[i].facts;
        if (!shares_options(fleet, &fleet->jobs[i]) ||
            (is_for_sinks && !hazard_can_duplicate(&facts->properties))) {
            continue;
        }
        if (!facts->suppresses[index] && !is_settled) {
            return false;
        }
        is_suppressed |= facts->suppresses[index];
    }
    return is_suppressed;
}

static bool is_limited_by_any(const struct fleet *fleet)
{
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        if (shares_options(fleet, &fleet->jobs[i]) && fleet->jobs[i].facts.limits_duplicates) {
            return true;
        }
    }
    return false;
}

// One job's comments must not accept a risk for the others.
static void share_comments(struct fleet *fleet)
{
    const struct config *shared = fleet->options.input.config;
    struct advise_job *job = &fleet->advice.job;
    struct hazard_context of_shared = job->context;
    uint32_t n = 0;
    of_shared.config = shared;
    fleet->comments =
        util_calloc((size_t)shared->n_allowances + hazard_count(), sizeof(*fleet->comments));
    for (; n < shared->n_allowances; n++) {
        fleet->comments[n] = shared->allowances[n];
    }
    for (uint32_t i = 0; i < hazard_count(); i++) {
        if (is_suppressed_by_all(fleet, i) && !hazard_is_suppressed(&of_shared, hazard_at(i))) {
            const struct config_allowance *own =
                hazard_find_suppression(&job->context, hazard_at(i));
            const struct config_allowance others = {.rule = hazard_at(i)->name,
                                                    .until = "9999-12-31",
                                                    .reason = "the jobs accept it",
                                                    .path = fleet->options.folder};
            fleet->comments[n] = own != NULL ? *own : others;
            fleet->comments[n++].is_limit =
                hazard_at(i) == hazard_of_root(MODEL_ROOT_SINK_TWICE) && is_limited_by_any(fleet);
        }
    }
    fleet->config = *job->scenario.flink;
    fleet->config.allowances = fleet->comments;
    fleet->config.n_allowances = n;
    job->context.config = job->scenario.flink = &fleet->config;
}

static const char *name_job(void *context, uint32_t index)
{
    return ((const struct fleet *)context)->jobs[index].name;
}

static void release_advice(struct fleet *fleet)
{
    advice_release(&fleet->advice);
    memset(&fleet->advice, 0, sizeof(fleet->advice));
    fleet_source_release(&fleet->example);
    fleet_shared_places_release(&fleet->places);
    free(fleet->comments);
    free(fleet->histories);
    fleet->comments = NULL;
    fleet->histories = NULL;
}

// Of the jobs that take the shared options; the larger one in a tie. Returns 0 if none sets one.
static uint32_t find_common_parallelism(const struct fleet *fleet)
{
    struct count {
        uint32_t parallelism, n_jobs;
    } *counts = util_calloc(fleet->n_jobs, sizeof(*counts)), best = {0};

    for (const struct fleet_job *job = fleet->jobs; job < fleet->jobs + fleet->n_jobs; job++) {
        const uint32_t own = job->takes_shared ? fleet_decision_parallelism(job->decision) : 0;
        struct count *count = counts;

        if (own == 0) {
            continue;
        }
        while (count->n_jobs > 0 && count->parallelism != own) {
            count++;
        }
        *count = (struct count){own, count->n_jobs + 1};
        if (count->n_jobs != best.n_jobs ? count->n_jobs > best.n_jobs : own > best.parallelism) {
            best = *count;
        }
    }
    free(counts);
    return best.parallelism;
}

// Gives the advice the merged properties of the jobs that share its options. One of them supplies
// what the configuration leaves open, such as the storage, and is returned. Returns NULL without a
// job or after an error.
static const struct fleet_job *open_jobs(struct fleet *fleet)
{
    const struct fleet_job *example = NULL;
    struct hazard_job all = {0};
    bool has_own_faults = false;
    for (const struct fleet_job *job = fleet->jobs; job < fleet->jobs + fleet->n_jobs; job++) {
        has_own_faults |= job->facts.state == FLEET_JOB && job->facts.has_own_faults;
        if (!shares_options(fleet, job)) {
            continue;
        }
        if (job->takes_shared && (example == NULL || is_better_example(job, example))) {
            example = job;
        }
        hazard_job_merge(&all, &job->facts.properties);
    }
    if (example == NULL || fleet->advice.job.status != ADVISE_OK) {
        return NULL;
    }
    // Each job keeps its own parallelism, so the most common one leaves the fewest exceptions.
    const uint32_t parallelism = find_common_parallelism(fleet);
    if (all.auto_parallelism > 0 && parallelism > 0) {
        all.auto_parallelism = parallelism;
    }
    release_advice(fleet);
    enum advise_status status = fleet_job_open(fleet, example, &fleet->example, &fleet->advice.job);
    fleet->advice.job.context.job = all;
    if (status == ADVISE_OK) {
        share_comments(fleet);
        fleet_share_places(&fleet->advice.job, &fleet->config, &fleet->places);
    }
    fleet->histories = util_calloc(fleet->n_jobs, sizeof(*fleet->histories));
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        fleet->histories[i].is_random = fleet->jobs[i].facts.has_history;
    }
    fleet->advice.job.fleet = (struct advise_fleet){
        fleet->n_jobs, has_own_faults, fleet_pass_simulate, fleet, fleet->histories, name_job};
    return status == ADVISE_OK ? example : NULL;
}

// The plan for many jobs can lack a fix that one of them gets alone. No rule has judged that plan
// with the fix added, so the job keeps all options of its own advice.
static void exempt_unserved_jobs(struct fleet *fleet, const struct advice_outcome *outcome)
{
    struct hazard_report plan = {0};
    bool has_exempted = false;

    advice_build_outcome_plan(&fleet->advice, outcome, &plan);
    for (struct fleet_job *job = fleet->jobs; job < fleet->jobs + fleet->n_jobs; job++) {
        if (job->takes_shared && !fleet_decision_fits_plan(job->decision, &plan)) {
            job->takes_shared = false;
            has_exempted = true;
        }
    }
    if (has_exempted) {
        advise_cells_release(&fleet->advice.job);
    }
    hazard_report_release(&plan);
}

// The shared options have the timeouts of the longest job, and the fixes that any job needs. A job
// to which that adds wrong output keeps the options of its own advice. Returns whether there is
// one.
static bool exempt_harmed_jobs(struct fleet *fleet, const struct fleet_job *example)
{
    struct advice *advice = &fleet->advice;
    bool *accepts = util_calloc(2 * (size_t)fleet->n_jobs, sizeof(*accepts));
    bool *adds = accepts + fleet->n_jobs;
    bool has_exempted = false;
    bool has_risk = false;

    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        const struct fleet_job *job = &fleet->jobs[i];

        accepts[i] = job->facts.accepts_duplicates;
        has_risk |= shares_options(fleet, job) &&
                    (job->takes_shared ? hazard_can_duplicate(&job->facts.properties) && !accepts[i]
                                       : job->facts.risks_output);
    }
    if (has_risk) {
        advice_test_outcome(advice, &example->decision->outcome, accepts, adds);
    }
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        has_exempted |= shares_options(fleet, &fleet->jobs[i]) && adds[i];
        fleet->jobs[i].takes_shared &= !adds[i];
    }
    // The cells have the runs of those jobs with the shared options.
    if (has_exempted) {
        advise_cells_release(&advice->job);
    }
    free(accepts);
    return has_exempted;
}

// A session cluster exempts no job, so it gets the most common decision that harms none. Without
// one, it stays as it is. Returns false without a job or after an error.
static bool find_outcome(struct fleet *fleet, struct advice_outcome *outcome)
{
    struct group *groups = list_groups(fleet);
    const bool is_session = fleet->mode == CONFIG_MODE_SESSION;
    const bool forbids_recovery = is_session && must_lack_recovery(fleet);
    const struct fleet_job *example = NULL;
    bool is_settled = false;

    for (const struct group *group = groups; !is_settled && group->n_jobs > 0; group++) {
        if (forbids_recovery && recovers_with_own_advice(group->job)) {
            continue;
        }
        share_decision(fleet, group->job->decision);
        example = open_jobs(fleet);
        if (example == NULL) {
            break;
        }
        advice_propose(&fleet->advice);
        *outcome = example->decision->outcome;
        exempt_unserved_jobs(fleet, outcome);
        is_settled = !exempt_harmed_jobs(fleet, example) || !is_session;
    }
    if (!is_settled) {
        outcome->chosen = outcome->with_duplicates = ADVICE_CURRENT;
        outcome->asks_to_decide = outcome->prefers_held_back = false;
    }
    free(groups);
    return example != NULL;
}

// A job with options of its own has them in every row, so the pooled runs lack what it would gain.
// The gain of a few jobs can also vanish in the mean of many.
static bool shows_decision(const struct fleet *fleet)
{
    for (const struct fleet_job *job = fleet->jobs; job < fleet->jobs + fleet->n_jobs; job++) {
        if (is_decided(job) && job->decision->outcome.asks_to_decide &&
            !shares_options(fleet, job)) {
            return false;
        }
    }
    return advice_shows_gain(&fleet->advice);
}

// The pooled runs only describe the choice, because they would let many jobs outvote the harm to
// one. Returns false and leaves no plan if the runs could not be completed.
static bool adopt_plan(struct fleet *fleet)
{
    struct advice *advice = &fleet->advice;
    struct advice_outcome outcome = {0};

    if (!find_outcome(fleet, &outcome)) {
        return false;
    }
    advice_adopt_outcome(advice, &outcome);
    // The screen still names the jobs whose own advice has a decision.
    if (advice->job.status == ADVISE_OK && advice->asks_to_decide && !shows_decision(fleet)) {
        advice->asks_to_decide = false;
        advice->with_duplicates = advice->chosen;
    }
    if (advice->job.status == ADVISE_OK) {
        advice_review_plan(advice);
        advice_find_steps(advice);
    }
    return advice->job.status == ADVISE_OK;
}

// --- its effect on each job ----------------------------------------------------------------------

static struct advise_variant variant_of(const struct advice *advice, uint32_t configuration)
{
    const struct hazard_report *plan = &advice->plan;
    return (struct advise_variant){.plan = configuration != FLEET_TODAY ? plan : NULL,
                                   .omitted =
                                       configuration >= FLEET_WITHOUT
                                           ? plan->findings[configuration - FLEET_WITHOUT].hazard
                                           : NULL};
}

static const struct advise_cell *cell_of(struct advice *advice, uint32_t configuration,
                                         enum scenario_failure_type type)
{
    const struct advise_variant variant = variant_of(advice, configuration);
    return advise_simulate(&advice->job, &variant, ADVISE_ONLY(type)).of[type];
}

// Flink can reject the job without one of its fixes, and it then has no duration and no delay.
static int64_t mean_of(const struct run_summary *summary, enum run_cost cost)
{
    return summary->costs[cost].n > 0 ? advise_whole(summary->costs[cost].mean) : 0;
}

static struct fleet_case summarize(struct advise_job *job, const struct advise_cell *cell,
                                   const struct advise_cell *recommended, uint32_t index)
{
    struct run_summary summary = advise_summarize_job(job, cell, index);
    struct stats_difference later =
        advise_compare_job(recommended, cell, index).costs[RUN_COST_EFFECTIVE_DELAY];
    uint32_t wrong = summary.outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
    return (struct fleet_case){.runs = summary.outcomes.runs,
                               .unfinished = summary.outcomes.bad - wrong,
                               .wrong_output = wrong,
                               .faultless_ns = mean_of(&summary, RUN_COST_FAULTLESS),
                               .delay_ns = mean_of(&summary, RUN_COST_EFFECTIVE_DELAY),
                               .lost_ns = mean_of(&summary, RUN_COST_LOST_WORK),
                               .later_ns = later.n > 0 ? advise_whole(later.mean) : 0,
                               .later_sd_ns = later.n > 1 ? advise_whole(later.sd) : 0};
}

// A job that Flink rejects today still meets failures once it is fixed.
static int64_t simulated_duration_ns(struct advice *advice, uint32_t index)
{
    const int64_t today_ns =
        advise_job_duration_ns(cell_of(advice, FLEET_TODAY, SCENARIO_FAILURE_NONE), index);

    return today_ns > 0
               ? today_ns
               : advise_job_duration_ns(cell_of(advice, FLEET_LINES, SCENARIO_FAILURE_NONE), index);
}

static void measure_crashes(struct fleet *fleet, uint32_t n_cases)
{
    struct advice *advice = &fleet->advice;
    const struct advise_cell *recommended = cell_of(advice, FLEET_LINES, SCENARIO_FAILURE_KILLED);
    for (uint32_t c = 0; c < n_cases; c++) {
        const struct advise_cell *cell = cell_of(advice, c, SCENARIO_FAILURE_KILLED);
        for (uint32_t i = 0; i < fleet->n_jobs; i++) {
            struct fleet_job *job = &fleet->jobs[i];
            if (c == 0 && job->facts.state == FLEET_JOB) {
                job->cases = util_calloc(n_cases, sizeof(*job->cases));
            }
            if (job->cases == NULL) {
                continue;
            }
            job->cases[c] = summarize(&advice->job, cell, recommended, i);
            if (job->facts.makespan_ns <= 0) {
                job->facts.makespan_ns = simulated_duration_ns(advice, i);
            }
        }
    }
}

static void skip_if_too_exposed(struct fleet_job *job, const struct advise_rates *rates)
{
    if (job->cases != NULL &&
        advise_exposure_of(rates, job->facts.makespan_ns, job->facts.workers).total >
            ADVISE_SEQUENCE_EXPOSURE_MAX) {
        job->facts.state = FLEET_OUT;
        (void)snprintf(
            job->facts.message, sizeof(job->facts.message),
            "the rates give it over %.0f failures in each run; a rate is per process and "
            "month",
            ADVISE_SEQUENCE_EXPOSURE_MAX);
    }
}

// How often a history meets a job depends on the job's duration, which the crashes have shown.
static void measure_history(struct fleet *fleet, uint32_t index)
{
    struct fleet_job *job = &fleet->jobs[index];
    struct advise_history *history = &fleet->histories[index];
    struct fleet_source source = {0};
    struct advise_job opened;

    if (fleet_job_open(fleet, job, &source, &opened) == ADVISE_OK && advise_has_history(&opened)) {
        history->every_ns = opened.input.rates.period_ns;
        history->failures =
            run_history_failures_per_run(&opened.scenario.config, job->facts.makespan_ns);
    } else {
        job->facts.state = FLEET_OUT;
        (void)snprintf(job->facts.message, sizeof(job->facts.message), FLEET_CHANGED);
    }
    advise_job_release(&opened);
    fleet_source_release(&source);
}

static void measure_months(struct fleet *fleet, uint32_t n_cases, int64_t period_ns)
{
    struct advise_job *job = &fleet->advice.job;
    size_t n = (size_t)fleet->n_jobs + 1;
    int64_t *durations_ns = util_calloc(n, sizeof(*durations_ns));
    uint32_t *workers = util_calloc(n, sizeof(*workers));
    uint64_t *slots = util_calloc(n, sizeof(*slots));
    struct advise_monthly *months = util_calloc(n, sizeof(*months));
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        const struct fleet_facts *facts = &fleet->jobs[i].facts;
        skip_if_too_exposed(&fleet->jobs[i], &job->input.rates);
        if (facts->state == FLEET_JOB && facts->has_history) {
            measure_history(fleet, i);
        }
        durations_ns[i] = facts->state == FLEET_JOB ? facts->makespan_ns : 0;
        workers[i] = facts->workers;
        slots[i] = facts->slots;
    }
    for (uint32_t c = 0; c < n_cases; c++) {
        const struct advise_variant variant = variant_of(&fleet->advice, c);
        advise_monthly_estimate(job, &variant,
                                &(struct advise_schedule){period_ns, durations_ns, workers, slots},
                                months);
        for (uint32_t i = 0; i < fleet->n_jobs; i++) {
            if (fleet->jobs[i].cases != NULL) {
                fleet->jobs[i].cases[c].month = months[i];
            }
        }
    }
    free(durations_ns);
    free(workers);
    free(slots);
    free(months);
}

// Leaves `cases` only to the jobs that have all of them.
static void measure(struct fleet *fleet, int64_t period_ns)
{
    uint32_t n_cases = FLEET_WITHOUT + fleet->advice.plan.n_findings;
    bool has_rates = fleet->options.input.rates.types != 0;
    bool has_month = has_rates;
    measure_crashes(fleet, n_cases);
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        has_month = has_month || fleet->jobs[i].facts.has_history;
    }
    if (has_month) {
        measure_months(fleet, n_cases, period_ns);
    }
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        struct fleet_job *job = &fleet->jobs[i];
        for (uint32_t c = 0; job->cases != NULL && c < n_cases; c++) {
            if (job->facts.state != FLEET_JOB || job->cases[c].runs == 0 ||
                ((has_rates || job->facts.has_history) && job->cases[c].month.runs <= 0)) {
                free(job->cases);
                job->cases = NULL;
            }
        }
    }
}

// --- what the configuration replaces -------------------------------------------------------------

// Whether it replaces the same main file in several jobs, and no job has another one.
static bool replaces_shared_file(const struct fleet *fleet)
{
    const char *first = NULL;
    uint32_t n = 0;

    for (const struct fleet_job *job = fleet->jobs; job < fleet->jobs + fleet->n_jobs; job++) {
        const char *file = job->facts.replacement.file;

        if (job->facts.state != FLEET_JOB || (file[0] == '\0' && !job->facts.keeps_own_options)) {
            continue;
        }
        first = first != NULL ? first : file;
        if (job->facts.keeps_own_options || !util_is_same_file(first, file)) {
            return false;
        }
        n++;
    }
    return n > 1;
}

static void doubt_changes(const struct advise_changes *changes, struct fleet_facts *facts)
{
    struct util_text text = {0};

    fleet_describe_changes(changes, &text);
    if (text.size > 0) {
        (void)snprintf(facts->doubt, sizeof(facts->doubt),
                       "--config replaces options of this job, which changes %s; to keep them, "
                       "begin its config-file with that file, and set them in an overlay",
                       util_text_string(&text));
    }
    util_text_release(&text);
}

// A changed copy of the file that all jobs share is a normal use, and puts no figures in doubt.
static void note_replacements(struct fleet *fleet, struct fleet_answer *answer)
{
    const bool is_shared = replaces_shared_file(fleet);

    for (struct fleet_job *job = fleet->jobs; job < fleet->jobs + fleet->n_jobs; job++) {
        const struct advise_replacement *found = &job->facts.replacement;

        if (job->facts.state != FLEET_JOB) {
            continue;
        }
        if (!is_shared || found->loses_own) {
            doubt_changes(&found->changes, &job->facts);
        } else if (found->file[0] != '\0' &&
                   found->changes.n_options >= answer->shared_changes.n_options) {
            answer->shared_changes = found->changes;
        }
    }
}

// --- the whole -----------------------------------------------------------------------------------

// Loads the configuration with a trivial job, so that its errors are reported only once.
static bool check_configuration(struct fleet *fleet)
{
    struct advise_input input = fleet->options.input;
    util_text_add(&fleet->probe_text,
                  "version: 1\nname: probe\ncluster: {workers: 1, slots: 1}\n"
                  "job: {stages: [{name: work, parallelism: 1, duration: 1 s}]}\n");
    fleet->probe =
        (struct scenario_overrides){.text = &fleet->probe_text, .held = input.overrides->held};
    input.overrides = &fleet->probe;
    input.path = "probe";
    return advise_job_open(&fleet->advice.job, &input) == ADVISE_OK;
}

// Returns whether there is an answer, and sets the message otherwise.
static bool conclude(struct fleet *fleet)
{
    const struct advise_job *job = &fleet->advice.job;
    struct database *database = &fleet->store.database;
    const char *message;
    if (database->code != SQLITE_OK) {
        database_fail(database, database->code);
    }
    if (database->message.size > 0) {
        message = util_text_string(&database->message);
        fleet->refused = database->refused;
    } else if (job->status == ADVISE_INVALID) {
        message =
            job->rejected.n_errors > 0 ? job->rejected.errors[0].text : "invalid configuration";
        fleet->refused = true;
    } else {
        return job->status != ADVISE_ABORTED;
    }
    (void)snprintf(fleet->message, sizeof(fleet->message), "%s", message);
    return false;
}

bool fleet_run(struct fleet *fleet, const struct fleet_options *options,
               struct fleet_answer *answer)
{
    memset(fleet, 0, sizeof(*fleet));
    fleet->options = *options;
    if (!check_configuration(fleet)) {
        return conclude(fleet);
    }
    if (!fleet_files_find(fleet)) {
        fleet->refused = true;
        return false;
    }
    fleet->advice.job.fleet.n_jobs = fleet->n_jobs;
    fleet->options.input.seeds = advise_few_runs(&fleet->advice.job);
    fleet->advice.job.fleet.n_jobs = 1;
    answer->runs = fleet->options.input.seeds;
    answer->jobs = fleet->jobs;
    answer->n_jobs = fleet->n_jobs;
    answer->advice = &fleet->advice;
    const bool is_open = fleet_store_open(&fleet->store, options->database, &fleet->options.input);
    if (is_open) {
        fleet_pass_read(fleet);
        note_replacements(fleet, answer);
        answer->period_ns = options->input.rates.period_ns > 0
                                ? options->input.rates.period_ns
                                : fleet_recorded_period_ns(fleet->jobs, fleet->n_jobs);
        fleet_pass_decide(fleet);
        answer->mode = fleet->mode = find_mode(fleet);
        if (adopt_plan(fleet)) {
            measure(fleet, answer->period_ns);
        }
    }
    answer->interrupted = fleet->advice.job.status == ADVISE_INTERRUPTED;
    if (is_open && (fleet->advice.job.status == ADVISE_OK || answer->interrupted)) {
        fleet_store_write(&fleet->store, answer);
    }
    bool ok = conclude(fleet);
    database_close(&fleet->store.database);
    return ok;
}

void fleet_release(struct fleet *fleet)
{
    release_advice(fleet);
    util_text_release(&fleet->probe_text);
    for (uint32_t i = 0; i < fleet->n_jobs; i++) {
        free(fleet->jobs[i].name);
        free(fleet->jobs[i].scenario);
        fleet_own_options_release(&fleet->jobs[i].own_options);
        free(fleet->jobs[i].decision);
        free(fleet->jobs[i].cases);
    }
    free(fleet->jobs);
    memset(fleet, 0, sizeof(*fleet));
}
