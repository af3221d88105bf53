// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/recovery.h"

#include "advisor/advise/choice.h"
#include "flink/hazards/check.h"
#include "flink/hazards/heap.h"

#define CRASH SCENARIO_FAILURE_KILLED

struct recovery_trials {
    const struct advise_trial *without, *with; // NULL if the plan has no job recovery
};

struct hazard_finding advice_recovery_removal(const struct hazard_context *context)
{
    struct hazard_finding removal = {.hazard = hazard_find("TUNING"), .severity = HAZARD_NOTE};
    hazard_disable_recovery(&(struct hazard_check){.context = context, .finding = &removal});
    hazard_cost(&removal.fix,
                "After a crash, this job ends sooner or more reliably if it starts over.");
    return removal;
}

static bool recovers(const struct advice *advice, const struct hazard_report *plan)
{
    struct hazard_context context = advice->job.context;
    context.applied = plan;
    return hazard_recovers(&(struct hazard_check){.context = &context});
}

static struct hazard_finding find_removal(const struct advice *advice,
                                          const struct hazard_report *plan)
{
    struct hazard_context context = advice->job.context;
    context.applied = plan;
    return advice_recovery_removal(&context);
}

// All other options are the same, so that their gains do not count as those of job recovery.
static struct recovery_trials simulate(struct advice *advice, const struct hazard_report *plan)
{
    struct recovery_trials trials = {0};
    if (!recovers(advice, plan)) {
        return trials;
    }
    const struct hazard_finding removal = find_removal(advice, plan);
    struct advise_variant variant = {.plan = plan};
    trials.with = advise_simulate(&advice->job, &variant, ADVISE_ONLY(CRASH)).of[CRASH];
    variant.extra = &removal.fix;
    trials.without = advise_simulate(&advice->job, &variant, ADVISE_ONLY(CRASH)).of[CRASH];
    return trials;
}

static bool leaves_heap_to_spare(struct advice *advice, const struct advice_choice *current,
                                 const struct advice_choice *candidate)
{
    const enum scenario_failure_type none = SCENARIO_FAILURE_NONE;
    const struct advice_choice *choices[] = {current, candidate};
    uint64_t needed_bytes[2];
    for (size_t i = 0; i < 2; i++) {
        const struct results_summary usual = advise_summarize(
            &advice->job, advice_try(advice, choices[i], ADVISE_ONLY(none)).of[none]);
        needed_bytes[i] = (uint64_t)usual.costs[RESULTS_COST_HEAP].max;
    }
    return hazard_heap_has_spare(needed_bytes[0], needed_bytes[1],
                                 hazard_heap_stated_bytes(&advice->job.context));
}

// A shorter snapshot pause writes more, so it must be clearly better than the longer ones.
static struct advice_choice find_best_pause(struct advice *advice,
                                            const struct advice_choice *current)
{
    static const int64_t pauses_s[] = {600, 180, 60, 30, 10, 2};
    struct advice_choice best = *current;
    for (size_t i = 0; i < sizeof(pauses_s) / sizeof(pauses_s[0]); i++) {
        struct advice_choice candidate = best;
        candidate.snapshot_pause_ns = pauses_s[i] * NS_PER_S;
        const struct advise_trials before = advice_try(advice, &best, ADVISE_ONLY(CRASH));
        const struct advise_trials after = advice_try(advice, &candidate, ADVISE_ONLY(CRASH));
        const struct results_comparison change =
            advise_compare(&advice->job, before.of[CRASH], after.of[CRASH]);
        if (advise_is_worthwhile(&change) && leaves_heap_to_spare(advice, current, &candidate)) {
            best = candidate;
        }
    }
    return best;
}

// As for a fix, the user can accept duplicate rows.
static bool adds_wrong_output(struct advice *advice, struct advise_variant baseline,
                              struct advise_variant candidate)
{
    struct advise_job *job = &advice->job;
    return hazard_forbids_duplicates(&job->context) &&
           advise_find_wrong_output(job, baseline, candidate, ADVISE_ONLY(CRASH)).type == CRASH;
}

// Wrong output outweighs everything else, on either side. Apart from that, job recovery needs a
// gain to be enabled, but it must do harm to be disabled.
bool advice_recovery_loses(struct advice *advice, const struct hazard_report *plan)
{
    const struct recovery_trials trials = simulate(advice, plan);
    if (trials.with == NULL) {
        return false;
    }
    const struct hazard_finding removal = find_removal(advice, plan);
    const struct advise_variant with = {.plan = plan};
    const struct advise_variant without = {.plan = plan, .extra = &removal.fix};
    if (adds_wrong_output(advice, without, with)) {
        return true;
    }
    if (recovers(advice, NULL)) {
        return advise_does_harm(&advice->job, ADVISE_HARM_DELAY, trials.without, trials.with) &&
               !adds_wrong_output(advice, with, without);
    }
    const struct results_comparison change =
        advise_compare(&advice->job, trials.without, trials.with);
    return !advise_is_worthwhile(&change);
}

static bool loses(struct advice *advice, const struct advice_choice *choice)
{
    struct hazard_report plan = {0};
    advice_build_plan(advice, choice, &plan);
    const bool is_worse = advice_recovery_loses(advice, &plan);
    hazard_report_release(&plan);
    return is_worse;
}

// The sweep would come too late, because job recovery is judged before it. This value only shows
// that job recovery can help, and stays if tuning finds none with which it does.
void advice_choose_snapshot_pause(struct advice *advice, struct advice_choice *choice)
{
    const struct advise_job *job = &advice->job;
    if (!job->input.tunes || !loses(advice, choice)) {
        return;
    }
    const struct advice_choice best = find_best_pause(advice, choice);
    const struct advise_change change = {
        .types = advise_tested_types(job), .may_lose_work = true, .tests_output = true};
    if (best.snapshot_pause_ns > 0 && !loses(advice, &best) &&
        advice_test_change(advice, choice, &best, change) == SCENARIO_FAILURE_COUNT) {
        *choice = best;
    }
}

void advice_review_recovery(struct advice *advice, struct advice_choice *choice)
{
    if (recovers(advice, NULL) && loses(advice, choice)) {
        *choice = advice_choice_without(*choice, hazard_find("RECOVERY-OFF"));
        choice->disables_recovery = true;
    }
}

// The same choice, but with job recovery unless a known issue rules that out.
static struct advice_choice allow_recovery(const struct advice_choice *choice)
{
    struct advice_choice allowing = *choice;
    uint32_t n = 0;
    for (uint32_t i = 0; choice->skipped[i] != NULL; i++) {
        if (choice->skipped[i] != hazard_find("RECOVERY-OFF")) {
            allowing.skipped[n++] = choice->skipped[i];
        }
    }
    allowing.skipped[n] = NULL;
    allowing.disables_recovery = false;
    return allowing;
}

void advice_measure_recovery(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    const struct hazard *recovery = hazard_find("RECOVERY-OFF");
    struct recovery_trials trials = simulate(advice, &advice->plan);
    // If the runs have decided against job recovery, the comparison shows why.
    if (advice->choice.disables_recovery ||
        (advice_find_withheld(advice, recovery) != NULL && !advice_holds(advice, recovery))) {
        const struct advice_choice allowing = allow_recovery(&advice->choice);
        trials.with = advice_try(advice, &allowing, ADVISE_ONLY(CRASH)).of[CRASH];
        trials.without = advice_try(advice, &advice->choice, ADVISE_ONLY(CRASH)).of[CRASH];
    }
    if (trials.with != NULL && job->status == ADVISE_OK) {
        advice->recovery =
            (struct advice_recovery){.is_known = true,
                                     .without = advise_summarize(job, trials.without),
                                     .with = advise_summarize(job, trials.with)};
    }
}
