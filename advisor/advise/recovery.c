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

void advice_review_recovery(struct advice *advice, struct advice_choice *choice)
{
    struct advise_job *job = &advice->job;
    struct hazard_report plan = {0};
    // Whoever varies settings asks about those, and most have no effect without job recovery.
    if (!recovers(advice, NULL) || job->input.n_vary > 0) {
        return;
    }
    advice_build_plan(advice, choice, &plan);
    const struct recovery_trials trials = simulate(advice, &plan);
    if (advise_does_harm(job, ADVISE_HARM_DELAY, trials.without, trials.with)) {
        *choice = advice_choice_without(*choice, hazard_find("RECOVERY-OFF"));
        choice->disables_recovery = true;
    }
    hazard_report_release(&plan);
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
