// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/recovery.h"

#include "advisor/advise/choice.h"
#include "flink/hazards/check.h"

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

// All other options are the same, so that their gains do not count as those of job recovery.
static struct recovery_trials simulate(struct advice *advice, const struct hazard_report *plan)
{
    struct recovery_trials trials = {0};
    struct hazard_context context = advice->job.context;
    if (!recovers(advice, plan)) {
        return trials;
    }
    context.applied = plan;
    const struct hazard_finding removal = advice_recovery_removal(&context);
    struct advise_variant variant = {.plan = plan};
    trials.with = advise_simulate(&advice->job, &variant, ADVISE_ONLY(CRASH)).of[CRASH];
    variant.extra = &removal.fix;
    trials.without = advise_simulate(&advice->job, &variant, ADVISE_ONLY(CRASH)).of[CRASH];
    return trials;
}

// A shorter snapshot pause writes more, so it must be clearly better than the longer ones.
static struct advice_choice find_best_pause(struct advice *advice, struct advice_choice best)
{
    static const int64_t pauses_s[] = {600, 180, 60, 30, 10, 2};
    for (size_t i = 0; i < sizeof(pauses_s) / sizeof(pauses_s[0]); i++) {
        struct advice_choice candidate = best;
        candidate.snapshot_pause_ns = pauses_s[i] * NS_PER_S;
        const struct advise_trials before = advice_try(advice, &best, ADVISE_ONLY(CRASH));
        const struct advise_trials after = advice_try(advice, &candidate, ADVISE_ONLY(CRASH));
        const struct results_comparison change =
            advise_compare(&advice->job, before.of[CRASH], after.of[CRASH]);
        best = advise_is_worthwhile(&change) ? candidate : best;
    }
    return best;
}

// Job recovery needs a gain to be enabled, but it must do harm to be disabled.
bool advice_recovery_loses(struct advice *advice, const struct hazard_report *plan)
{
    const struct recovery_trials trials = simulate(advice, plan);
    if (recovers(advice, NULL)) {
        return advise_does_harm(&advice->job, ADVISE_HARM_DELAY, trials.without, trials.with);
    }
    const struct results_comparison change =
        advise_compare(&advice->job, trials.without, trials.with);
    return trials.with != NULL && !advise_is_worthwhile(&change);
}

static bool loses(struct advice *advice, const struct advice_choice *choice)
{
    struct hazard_report plan = {0};
    advice_build_plan(advice, choice, &plan);
    const bool is_worse = advice_recovery_loses(advice, &plan);
    hazard_report_release(&plan);
    return is_worse;
}

// The sweep would come too late, because job recovery is judged before it.
void advice_choose_snapshot_pause(struct advice *advice, struct advice_choice *choice)
{
    const struct advise_job *job = &advice->job;
    if (!job->input.tunes || !loses(advice, choice)) {
        return;
    }
    const struct advice_choice best = find_best_pause(advice, *choice);
    const struct advise_change change = {.types = advise_usual_types(job),
                                         .cost_types = ADVISE_ONLY(SCENARIO_FAILURE_NONE)};
    if (best.snapshot_pause_ns > 0 &&
        advice_test_change(advice, choice, &best, change) == SCENARIO_FAILURE_COUNT) {
        *choice = best;
    }
}

void advice_review_recovery(struct advice *advice, struct advice_choice *choice)
{
    // Whoever varies settings asks about those, and most have no effect without job recovery.
    if (recovers(advice, NULL) && advice->job.input.n_vary == 0 && loses(advice, choice)) {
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
