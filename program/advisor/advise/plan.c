// SPDX-License-Identifier: GPL-3.0-or-later
//
// How the options of the advice are chosen: propose, veto, tune.
//
// PROPOSE. The catalogue (flink/hazards/) derives fixes from the job, the configuration and the
// rates, until no rule asks for another one. A rule needs no run that shows its problem, because a
// few dozen runs miss rare failures. Three inputs are measured instead of estimated, since luck
// hardly changes them: the heap and the duration of the run without a failure, and which timeouts
// a pause of the stated length exceeds (timeouts.h).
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
//   second commit  every type, aimed at the time  0.3% of all failures of one type duplicate rows
//                  from the first commit on       instead of failing, unless the user accepts it
//
// The first commit is measured in the runs without a failure (experiments/window.h). An aimed run
// counts with the share of the job that its window takes. A test adds blocks of 40
// paired runs until its confidence interval excludes the limit, so "not seen" does not count as
// safe. After 320 runs the mean decides.
//
// Job recovery that is already enabled is tested too, and disabled if it adds second commits or is
// clearly worse (recovery.c). If the snapshot pause hides its gain, one with which it helps joins
// the fixes before either test. Tuning then chooses the value.
//
// A second commit differs from the other harms in two ways. Almost any fix can cause it, by letting
// a run continue that would have failed. So the entries that name it go first, and all others if
// that is not enough. And it is a trade and not a defect, so these fixes are "held", and the user
// sees both sides (duplicates.c). A fix that causes failures without the held ones is held too.
//
// If the restart strategy is held and the remaining fixes fail 1% more runs after a pause, the
// timeouts that prevent this join them.
//
// TUNE. The default sweep then chooses the snapshot pause, the flush interval and the buffer size
// for the remaining fixes (tuning.c, results/recommend/tradeoff.h).
//
// All three stages have their own seeds and number of runs, so --seed and --runs change only the
// reported figures. Other such seeds (--choice-seed) can change a fix only for a job that is close
// to one of the limits above.
#include "advisor/advise/plan.h"

#include "advisor/advise/recovery.h"
#include "advisor/advise/timeouts.h"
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

// Returns whether a choice has the fix of a hazard, and copies it.
static bool find_fix(struct chooser *c, const struct advice_choice *choice,
                     const struct hazard *hazard, struct hazard_finding *finding)
{
    struct hazard_report plan = {0};
    advice_build_plan(c->advice, choice, &plan);
    const struct hazard_finding *found = hazard_report_find(&plan, hazard);
    if (found != NULL) {
        *finding = *found;
    }
    hazard_report_release(&plan);
    return found != NULL;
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

static void propose(struct chooser *c)
{
    struct advise_job *job = &c->advice->job;
    const struct advise_exposure hour =
        advise_exposure_of(&job->input.rates, NS_PER_HOUR, job->context.job.workers);
    job->context.job.losses_per_hour =
        hour.total - hour.of[SCENARIO_FAILURE_KILLED] - hour.of[SCENARIO_FAILURE_STOPPED];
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

// A fix that `is_held` is skipped without a reason of its own, and shown with the held ones.
static void veto_fixes(struct chooser *c, enum hazard_harm harm, bool is_held)
{
    const struct hazard *recovery = hazard_find("RECOVERY-OFF");
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        struct advice_withheld veto = {0};
        if ((hazard->harms & harm) == 0 || !find_fix(c, &c->choice, hazard, &veto.finding)) {
            continue;
        }
        test_fix(c, harm, &veto);
        if (veto.failure == NO_TYPE || c->advice->job.status != ADVISE_OK) {
            continue;
        }
        if (!is_held) {
            advice_withhold(c->advice, &veto);
        }
        // Job recovery is not enabled without the fix of an error that it brings in.
        const struct advice_choice disabled = advice_choice_without(c->choice, recovery);
        bool needs_recovery =
            veto.finding.severity == HAZARD_ERROR && !find_fix(c, &disabled, hazard, &veto.finding);
        c->choice = advice_choice_without(needs_recovery ? disabled : c->choice, hazard);
    }
}

// Skips the next fix that names a second commit as its harm, or else all fixes but those without
// which the job does not start or loses rows. Disabling job recovery goes last, because that alone
// often prevents duplicates. Returns whether it skipped any.
static bool hold_more(struct chooser *c)
{
    struct hazard_finding finding;
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        if ((hazard_at(i)->harms & HAZARD_HARM_SECOND_COMMIT) != 0 &&
            find_fix(c, &c->choice, hazard_at(i), &finding)) {
            c->choice = advice_choice_without(c->choice, hazard_at(i));
            return true;
        }
    }
    bool has_skipped = c->choice.snapshot_pause_ns > 0;
    c->choice.snapshot_pause_ns = 0;
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        if (hazard->benefit != NULL && !hazard->prevents_start && !hazard->loses_rows &&
            !hazard->rules_out_recovery && hazard != c->rejection.hazard) {
            // A choice that disables job recovery keeps that fix although its rule is skipped.
            has_skipped = has_skipped || (!advice_choice_skips(&c->choice, hazard) &&
                                          find_fix(c, &c->choice, hazard, &finding));
            c->choice = advice_choice_without(c->choice, hazard);
        }
    }
    if (!has_skipped && c->choice.disables_recovery) {
        c->choice.disables_recovery = false;
        return true;
    }
    return has_skipped;
}

// Returns a type after which the choice commits rows twice, or NO_TYPE.
static enum scenario_failure_type find_second_commit(struct chooser *c, unsigned types)
{
    struct advise_job *job = &c->advice->job;
    // That fix is never held, so the duplicates that it adds must not count against the others.
    const struct hazard *forward_edge = hazard_find("FORWARD-EDGE");
    struct advise_variant baseline = c->current;
    struct hazard_finding required;
    if (baseline.extra == NULL && hazard_applies(&job->context, forward_edge) &&
        find_fix(c, &c->choice, forward_edge, &required)) {
        baseline.extra = &required.fix;
    }
    struct hazard_report plan = {0};
    advice_build_plan(c->advice, &c->choice, &plan);
    const struct advise_variant candidate = {.plan = &plan};
    const enum scenario_failure_type type =
        plan.n_findings > 0 ? advise_find_wrong_output(job, baseline, candidate, types).type
                            : NO_TYPE;
    hazard_report_release(&plan);
    return type;
}

// Records the fixes that the choice has just lost, with the type that they are held for.
static void record_held(struct chooser *c, enum scenario_failure_type harmed)
{
    struct advice *advice = c->advice;
    struct advice_withheld veto = {.harm = ADVISE_HARM_SECOND_COMMIT, .failure = harmed};
    for (uint32_t i = 0; i < advice->with_held.n_findings; i++) {
        struct hazard_finding kept;
        veto.finding = advice->with_held.findings[i];
        if (!advice_holds(advice, veto.finding.hazard) &&
            !find_fix(c, &c->choice, veto.finding.hazard, &kept)) {
            advice_withhold(advice, &veto);
        }
    }
}

static void veto_second_commits(struct chooser *c)
{
    struct advice *advice = c->advice;
    const unsigned types = advise_tested_types(&advice->job);
    enum scenario_failure_type harmed = find_second_commit(c, types);
    const uint32_t n_withheld = advice->n_withheld;
    if (harmed == NO_TYPE) {
        return;
    }
    advice->held_for = harmed;
    advice_build_plan(advice, &c->choice, &advice->with_held);
    while (harmed != NO_TYPE && hold_more(c)) {
        // A fix may have been harmless only together with a restart strategy that is now held.
        veto_fixes(c, HAZARD_HARM_FAILURES, true);
        record_held(c, harmed);
        harmed = find_second_commit(c, types);
    }
    // A fix for missing rows is never held, so the user may have nothing to decide.
    if (advice->n_withheld == n_withheld) {
        hazard_report_release(&advice->with_held);
    }
}

// The timeouts were chosen together with a restart strategy, which made a failed subtask harmless.
static void complete_timeouts(struct chooser *c)
{
    struct advice *advice = c->advice;
    const struct advice_choice before = c->choice;
    if (!advice_choice_skips(&c->choice, hazard_find("NO-RESTART")) ||
        !advice_prevent_pause_failures(advice, &c->current, &c->choice)) {
        return;
    }
    if (hazard_forbids_duplicates(&advice->job.context) &&
        find_second_commit(c, ADVISE_ONLY(SCENARIO_FAILURE_PAUSED)) != NO_TYPE) {
        c->choice = before;
        advice->candidates[advice->n_candidates - 1].is_chosen = false;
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
    propose(&c);
    veto_fixes(&c, HAZARD_HARM_SLOWER, false);
    advice_choose_snapshot_pause(advice, &c.choice);
    for (unsigned harm = HAZARD_HARM_DELAY; harm < HAZARD_HARM_SECOND_COMMIT; harm <<= 1) {
        veto_fixes(&c, (enum hazard_harm)harm, false);
    }
    advice_review_recovery(advice, &c.choice);
    if (hazard_forbids_duplicates(&job->context)) {
        veto_second_commits(&c);
    }
    complete_timeouts(&c);
    job->is_choosing = false;
    // Options that were not tested for harm must not be printed.
    if (job->status == ADVISE_OK) {
        advice->choice = c.choice;
        advice_build_plan(advice, &c.choice, &advice->plan);
        note_limit_of_veto(&job->context, &advice->plan);
    }
}
