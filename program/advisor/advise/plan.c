// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the options of the advice are chosen: propose, veto, tune.
//
// PROPOSE. The catalogue (flink/hazards/) derives fixes from the job, the configuration and the
// rates, until no rule asks for another one. A rule needs no run that shows its problem, because a
// few dozen runs miss rare failures. Four inputs are measured instead of estimated: the heap and
// the duration of the run without a failure, the restarts that the scenario's own faults use, and
// which timeouts a pause of the stated length exceeds (timeouts.h).
//
// VETO. A catalogue entry names the harm that its fix can do. Each is tested where it would be:
//
//   Harm           Failures                       The fix is withheld if
//   slower         none                           every run takes over 5% longer
//   delay          crashes at any time            it adds 5% to the delay, or gains nothing
//   early hang     aimed at the first 2 s         0.3% more of all such failures end badly
//   wrong output   the entry's type, before any   0.3% more of them give wrong output
//                  commit
//   failures       the entry's type, at any time  5% more of them fail or hang
//
// The first commit is measured in the runs without a failure (experiments/window.h). An aimed run
// counts with the share of the job that its window takes. A test adds blocks of 40
// paired runs until its confidence interval excludes the limit, so "not seen" does not count as
// safe. After 320 runs the mean decides.
//
// Job recovery that is already enabled is tested too, and disabled if it adds wrong output or is
// clearly worse (recovery.c). If the snapshot pause hides its gain, one with which it helps joins
// the fixes before either test. Tuning then chooses the value.
//
// If a sink can write rows twice, the remaining fixes must not add wrong output (withhold.c). That
// is a trade and not a defect, so these fixes are "held", and the user sees both sides
// (duplicates.c).
//
// TUNE. The default sweep then chooses the snapshot pause, the flush interval and the buffer size
// for the remaining fixes (tuning.c, results/recommend/choice/tradeoff.h).
//
// All three stages have their own seeds and number of runs, so --seed and --runs change only the
// reported figures. Other such seeds (--choice-seed) can change a fix only for a job that is close
// to one of the limits above.
#include "advisor/advise/plan.h"

#include "advisor/advise/recovery.h"
#include "advisor/advise/timeouts.h"
#include "advisor/advise/withhold.h"
#include "flink/hazards/check.h"
#include "flink/hazards/heap.h"

#define NONE SCENARIO_FAILURE_NONE
#define NO_TYPE SCENARIO_FAILURE_COUNT

struct chooser {
    struct advice *advice;
    struct advice_choice choice;
    // What a fix must not make worse. Anything is better than a job that Flink rejects, so such a
    // job is measured with only that error fixed.
    struct advise_variant current;
    struct hazard_finding rejection;
};

static const struct advise_trial *try_usual(struct chooser *c, const struct advice_choice *choice)
{
    return advice_try(c->advice, choice, ADVISE_ONLY(NONE)).of[NONE];
}

static double slowdown_of(struct chooser *c, const struct advice_choice *choice)
{
    struct advise_job *job = &c->advice->job;
    const struct advise_trial *before =
        advise_simulate(job, &c->current, ADVISE_ONLY(NONE)).of[NONE];
    return advise_slowdown(job, before, try_usual(c, choice));
}

// --- propose -------------------------------------------------------------------------------------

// The catalogue only estimates the heap, and knows nothing of snapshots that wait for the storage.
// What the runs need corrects the estimate, until the plan fits or no longer changes.
static void fit_heap(struct chooser *c)
{
    struct advise_job *job = &c->advice->job;
    struct hazard_report plan = {0};
    struct hazard_context context = job->context;
    context.applied = &plan;
    for (uint32_t round = 0; round < HAZARD_PAUSES; round++) {
        struct results_spread heap =
            advise_summarize(job, try_usual(c, &c->choice)).costs[RESULTS_COST_HEAP];
        advice_build_plan(c->advice, &c->choice, &plan);
        int64_t pause_ns = hazard_lookup(&context, CONFIG_MASTER, KEY_MIN_PAUSE).number;
        if (heap.n == 0 || (uint64_t)heap.max <= hazard_heap_limit_bytes(&context) ||
            (uint64_t)heap.max <= hazard_job_heap_bytes(&job->context.job, pause_ns)) {
            break;
        }
        hazard_job_observe_heap(&job->context.job, pause_ns, (uint64_t)heap.max);
    }
    hazard_report_release(&plan);
}

static bool exhausts_restarts(struct chooser *c)
{
    struct advise_job *job = &c->advice->job;
    struct hazard_report plan = {0};
    bool is_exhausted = false;
    advice_build_plan(c->advice, &c->choice, &plan);
    for (uint32_t block = 0; !is_exhausted && block < ADVISE_BLOCKS_MAX; block++) {
        const struct advise_trials trials = advise_simulate_block(
            job, (struct advise_variant){.plan = &plan}, block, ADVISE_ONLY(NONE));
        is_exhausted =
            advise_summarize(job, trials.of[NONE]).outcomes.causes.runs[MODEL_ROOT_NO_RESTART] > 0;
    }
    hazard_report_release(&plan);
    return is_exhausted;
}

// Every trial keeps the scenario's faults of TaskManagers, and these can use up the restart limit.
static void fit_restart_limit(struct chooser *c)
{
    static const int64_t limits[] = {HAZARD_RESTART_LIMITS};
    struct advise_job *job = &c->advice->job;
    if (scenario_count_kept_faults(&job->scenario) == 0) {
        return;
    }
    for (size_t i = 0; i < sizeof(limits) / sizeof(limits[0]) && exhausts_restarts(c); i++) {
        job->context.job.needed_restarts = limits[i];
    }
}

static void propose(struct chooser *c)
{
    struct advise_job *job = &c->advice->job;
    const struct advise_exposure hour =
        advise_exposure_of(&job->input.rates, NS_PER_HOUR, job->context.job.workers);
    job->context.job.losses_per_hour =
        hour.total - hour.of[SCENARIO_FAILURE_KILLED] - hour.of[SCENARIO_FAILURE_STOPPED];
    fit_restart_limit(c);
    fit_heap(c);
    c->choice.raises_parallelism = slowdown_of(c, &c->choice) > RESULTS_SLOWDOWN_MAX;
    advice_choose_timeouts(c->advice, &c->choice);
}

// --- veto ----------------------------------------------------------------------------------------

// Fills in the harm that the finding of `veto` does. Its `failure` is NO_TYPE if there is none.
static void test_fix(struct chooser *c, enum hazard_harm harm, struct advice_withheld *veto)
{
    const struct hazard *hazard = veto->finding.hazard;
    // Missing rows are no alternative to a fix, but leaving job recovery disabled is. If it is
    // already enabled, both choices are the same, and the fix stays.
    const struct advice_choice without =
        advice_choice_without(c->choice, hazard->loses_rows ? hazard_find("RECOVERY-OFF") : hazard);
    struct advise_test test = {.harm = ADVISE_HARM_FAILURES, .types = ADVISE_ONLY(hazard->failure)};
    if (harm == HAZARD_HARM_SLOWER) {
        veto->harm = ADVISE_HARM_SLOWER;
        veto->slowdown = slowdown_of(c, &c->choice);
        bool is_cause = veto->slowdown > RESULTS_SLOWDOWN_MAX &&
                        slowdown_of(c, &without) < fmax(RESULTS_SLOWDOWN_MAX, veto->slowdown / 2);
        veto->failure = is_cause ? NONE : NO_TYPE;
        return;
    }
    if (harm == HAZARD_HARM_DELAY) {
        test.harm = ADVISE_HARM_DELAY;
        test.needs_gain = true;
    } else if (harm == HAZARD_HARM_EARLY_HANG) {
        test.window = advise_start_window(&c->advice->job.context.job);
    } else {
        test.types = ADVISE_ONLY(hazard->harmed_failure);
    }
    if (harm == HAZARD_HARM_WRONG_OUTPUT) {
        test.harm = ADVISE_HARM_WRONG_OUTPUT;
        test.window = advise_work_window(&c->advice->job, try_usual(c, &c->choice));
    }
    veto->harm = test.harm;
    veto->failure = advice_test(c->advice, &without, &c->choice, test);
}

static void veto_fixes(struct chooser *c, enum hazard_harm harm)
{
    struct advice *advice = c->advice;
    const struct hazard *recovery = hazard_find("RECOVERY-OFF");
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        struct advice_withheld veto = {0};
        if ((hazard->harms & harm) == 0 ||
            !advice_find_fix(advice, &c->choice, hazard, &veto.finding)) {
            continue;
        }
        test_fix(c, harm, &veto);
        if (veto.failure == NO_TYPE || advice->job.status != ADVISE_OK) {
            continue;
        }
        advice_withhold(advice, &veto);
        // Job recovery is not enabled without the fix of an error that it brings in.
        const struct advice_choice disabled = advice_choice_without(c->choice, recovery);
        bool needs_recovery = veto.finding.severity == HAZARD_ERROR &&
                              !advice_find_fix(advice, &disabled, hazard, &veto.finding);
        c->choice = advice_choice_without(needs_recovery ? disabled : c->choice, hazard);
    }
}

// Without a sink that can duplicate rows, wrong output takes two JobManager failures in one run. A
// history adds those to the failure of each type.
static bool needs_output_test(const struct advise_job *job)
{
    const struct model_config *config = &job->scenario.config;
    bool has_recorded_failover = false;
    for (uint32_t i = 0; i < config->n_faults; i++) {
        has_recorded_failover |=
            config->faults[i].is_recorded && config->faults[i].process == MODEL_PROCESS_MASTER;
    }
    return hazard_can_duplicate(&job->context.job) ? hazard_forbids_duplicates(&job->context)
                                                   : has_recorded_failover;
}

// These are the steps whose result depends on whether the user accepts duplicate rows.
static void veto(struct chooser *c)
{
    advice_choose_snapshot_pause(c->advice, &c->choice);
    for (unsigned harm = HAZARD_HARM_DELAY; harm < HAZARD_HARM_SECOND_COMMIT; harm <<= 1) {
        veto_fixes(c, (enum hazard_harm)harm);
    }
    const enum advice_recovery_removal reason = advice_review_recovery(c->advice, &c->choice);
    if (reason != ADVICE_KEEPS_RECOVERY) {
        c->choice = advice_choice_without_recovery(c->choice, reason);
    }
    if (needs_output_test(&c->advice->job)) {
        advice_keep_harmless_fixes(c->advice, &c->choice);
    }
}

static bool awaits_decision(const struct advice *advice, const struct advice_choice *choice)
{
    bool awaits = choice->disables_recovery == ADVICE_RECOVERY_DUPLICATES_ROWS;
    for (uint32_t i = 0; i < advice->n_withheld; i++) {
        awaits = awaits || advice->withheld[i].is_held;
    }
    return awaits;
}

// `proposed` is the chooser before its veto. Most of the trials have been made by then.
static void find_accepted_plan(struct chooser *proposed)
{
    struct advice *advice = proposed->advice;
    const uint32_t n_withheld = advice->n_withheld;
    advice->job.context.accepts_duplicates = true;
    veto(proposed);
    advice_build_plan(advice, &proposed->choice, &advice->accepted_plan);
    advice->has_accepted_plan = advice->job.status == ADVISE_OK;
    advice->job.context.accepts_duplicates = false;
    advice->n_withheld = n_withheld;
}

static void choose(struct chooser *c)
{
    // No run can show what a fix does to the rows of such a job.
    if (hazard_job_has(&c->advice->job.context.job, JOB_UNSTATED_EXCHANGE)) {
        advice_keep_required_fixes(c->advice, &c->choice);
        return;
    }
    propose(c);
    veto_fixes(c, HAZARD_HARM_SLOWER);
    struct chooser proposed = *c;
    veto(c);
    if (awaits_decision(c->advice, &c->choice)) {
        find_accepted_plan(&proposed);
    }
}

// --- the whole -----------------------------------------------------------------------------------

// Whether a drain gives wrong output with -Xrs depends on the snapshot pause. An object store keeps
// only the snapshots of finished stages, whatever the pause.
static void note_limit_of_veto(const struct hazard_context *context, struct hazard_report *plan)
{
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        if (plan->findings[i].hazard == hazard_find("STOP") &&
            !hazard_is_object_store(&(struct hazard_check){.context = context})) {
            hazard_cost(&plan->findings[i].fix, HAZARD_STOP_LIMIT);
        }
    }
}

void advice_choose_plan(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    const struct hazard *rejection = hazard_of_root(job->scenario.config.rejection);
    struct chooser c = {.advice = advice};
    if (rejection != NULL) {
        hazard_remedy(&job->context, rejection, &c.rejection);
        c.current.extra = &c.rejection.fix;
    }
    // Together, the types share their fault-free runs. An interruption then leaves a result, too.
    if (!job->input.needs_only_plan) {
        (void)advise_simulate(job, &(struct advise_variant){0}, advise_usual_types(job));
    }
    job->is_choosing = true;
    choose(&c);
    job->is_choosing = false;
    // Options that were not tested for harm must not be printed.
    if (job->status == ADVISE_OK) {
        advice->choice = c.choice;
        advice_build_plan(advice, &c.choice, &advice->plan);
        note_limit_of_veto(&job->context, &advice->plan);
    }
}
