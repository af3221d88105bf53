// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/recovery.h"

#include "advisor/advise/choice.h"
#include "advisor/advise/experiments/output.h"
#include "flink/hazards/check.h"
#include "flink/hazards/heap.h"

#define CRASH SCENARIO_FAILURE_KILLED

struct recovery_trials {
    const struct advise_trial *without, *with; // NULL if the plan has no job recovery
};

struct hazard_finding advice_recovery_removal(const struct hazard_context *context,
                                              enum advice_recovery_removal reason)
{
    const bool is_for_rows = reason == ADVICE_RECOVERY_DUPLICATES_ROWS;
    struct hazard_finding removal = {.hazard = hazard_find(is_for_rows ? "SINK-TWICE" : "TUNING"),
                                     .severity = HAZARD_NOTE};
    hazard_disable_recovery(&(struct hazard_check){.context = context, .finding = &removal});
    hazard_cost(&removal.fix,
                is_for_rows
                    ? "A crash restarts the job, because a recovery can give wrong output."
                    : "After a crash, this job ends sooner or more reliably if it starts over.");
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
    return advice_recovery_removal(&context, ADVICE_RECOVERY_COSTS_MORE);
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

// Wrong output outweighs everything else, unless the user accepts it. Apart from that, job recovery
// needs a gain to be enabled, but it must do harm to be disabled.
static enum advice_recovery_removal judge(struct advice *advice, const struct hazard_report *plan)
{
    struct advise_job *job = &advice->job;
    const struct recovery_trials trials = simulate(advice, plan);
    if (trials.with == NULL) {
        return ADVICE_KEEPS_RECOVERY;
    }
    const struct hazard_finding removal = find_removal(advice, plan);
    const struct advise_output_test output = {.baseline = {.plan = plan, .extra = &removal.fix},
                                              .candidate.plan = plan,
                                              .types = ADVISE_ONLY(CRASH)};
    if (hazard_forbids_duplicates(&job->context)) {
        const struct advise_output_harm harm = advise_test_output(job, &output);
        if (harm.type == CRASH) {
            advice->recovery_harm = harm;
            return ADVICE_RECOVERY_DUPLICATES_ROWS;
        }
    }
    const struct results_comparison change = advise_compare(job, trials.without, trials.with);
    const bool is_worse = recovers(advice, NULL) ? advise_does_harm(job, ADVISE_HARM_DELAY,
                                                                    trials.without, trials.with)
                                                 : !advise_is_worthwhile(&change);
    return is_worse ? ADVICE_RECOVERY_COSTS_MORE : ADVICE_KEEPS_RECOVERY;
}

bool advice_recovery_loses(struct advice *advice, const struct hazard_report *plan)
{
    return judge(advice, plan) != ADVICE_KEEPS_RECOVERY;
}

static enum advice_recovery_removal loses(struct advice *advice, const struct advice_choice *choice)
{
    struct hazard_report plan = {0};
    advice_build_plan(advice, choice, &plan);
    const enum advice_recovery_removal reason = judge(advice, &plan);
    hazard_report_release(&plan);
    return reason;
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

enum advice_recovery_removal advice_review_recovery(struct advice *advice,
                                                    const struct advice_choice *choice)
{
    return recovers(advice, NULL) ? loses(advice, choice) : ADVICE_KEEPS_RECOVERY;
}

void advice_measure_recovery(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    const struct hazard *recovery = hazard_find("RECOVERY-OFF");
    struct recovery_trials trials = simulate(advice, &advice->plan);
    // If the runs have decided against job recovery, the comparison shows why.
    if (advice->choice.disables_recovery ||
        (advice_find_withheld(advice, recovery) != NULL && !advice_holds(advice, recovery))) {
        struct advice_choice allowing = advice_choice_with(advice->choice, recovery);
        allowing.disables_recovery = ADVICE_KEEPS_RECOVERY;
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
