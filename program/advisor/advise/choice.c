// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/choice.h"

#include <string.h>

#include "advisor/advise/recovery.h"
#include "flink/hazards/check.h"
#include "flink/hazards/heap.h"
#include "sim/assert.h"

bool advice_choice_skips(const struct advice_choice *choice, const struct hazard *hazard)
{
    uint32_t i = 0;
    while (choice->skipped[i] != NULL && choice->skipped[i] != hazard) {
        i++;
    }
    return choice->skipped[i] != NULL;
}

struct advice_choice advice_choice_without(struct advice_choice choice, const struct hazard *hazard)
{
    uint32_t n = 0;
    while (choice.skipped[n] != NULL && choice.skipped[n] != hazard) {
        n++;
    }
    SIM_ALWAYS(n < ADVICE_SKIPPED_MAX);
    choice.skipped[n] = hazard;
    return choice;
}

struct advice_choice advice_choice_with(struct advice_choice choice, const struct hazard *hazard)
{
    uint32_t n = 0;
    for (uint32_t i = 0; choice.skipped[i] != NULL; i++) {
        if (choice.skipped[i] != hazard) {
            choice.skipped[n++] = choice.skipped[i];
        }
    }
    choice.skipped[n] = NULL;
    return choice;
}

struct advice_choice advice_choice_without_recovery(struct advice_choice choice,
                                                    enum advice_recovery_removal reason)
{
    choice.disables_recovery = reason;
    return advice_choice_without(choice, hazard_find("RECOVERY-OFF"));
}

static void build_fixes(const struct hazard_context *context, const struct advice_choice *choice,
                        struct hazard_report *plan)
{
    const struct hazard *restart = hazard_find("NO-RESTART");
    // First, because it makes the fixes of a recovery unnecessary.
    if (choice->disables_recovery) {
        SIM_ASSERT(advice_choice_skips(choice, hazard_find("RECOVERY-OFF")));
        const struct hazard_finding removal =
            advice_recovery_removal(context, choice->disables_recovery);
        hazard_report_add(plan, &removal);
    }
    if (!advice_choice_skips(choice, restart) && hazard_restart_limit_is_low(context)) {
        struct hazard_finding finding;
        hazard_remedy(context, restart, &finding);
        if (hazard_finding_is_open(&finding) && finding.fix.n_options > 0) {
            hazard_report_add(plan, &finding);
        }
    }
    hazard_plan_extend(context, choice->skipped, plan);
}

// The timeouts come first, because other fixes follow from them. They are then moved to the end.
static void build_with_timeouts(const struct hazard_context *context,
                                const struct advice_choice *choice, struct hazard_report *plan)
{
    struct hazard_finding timeouts;
    advice_timeouts_fix(context, plan, &choice->timeouts, &timeouts);
    if (timeouts.fix.n_options == 0 || advice_choice_skips(choice, timeouts.hazard)) {
        return;
    }
    hazard_report_release(plan);
    hazard_report_add(plan, &timeouts);
    build_fixes(context, choice, plan);
    advice_timeouts_complete(context, plan, &timeouts);
    memmove(plan->findings, plan->findings + 1, (plan->n_findings - 1) * sizeof(*plan->findings));
    plan->findings[plan->n_findings - 1] = timeouts;
}

// It comes last, because it depends on the restart strategy and on the heartbeats. It was tested
// only with the strategy that NO-RESTART leaves.
static void add_restart_delay(const struct hazard_context *context,
                              const struct advice_choice *choice, struct hazard_report *plan)
{
    const struct hazard *delay = hazard_find("RESTART-DELAY");
    struct hazard_context fixed = *context;
    struct hazard_finding finding;
    if (!choice->delays_restart || advice_choice_skips(choice, delay) ||
        advice_choice_skips(choice, hazard_find("NO-RESTART"))) {
        return;
    }
    fixed.applied = plan;
    hazard_remedy(&fixed, delay, &finding);
    if (finding.accepted == NULL && finding.fix.n_options > 0) {
        hazard_report_add(plan, &finding);
    }
}

// A value that a rule or a template sets stays.
static void add_snapshot_pause(const struct hazard_context *context,
                               const struct advice_choice *choice, struct hazard_report *plan)
{
    const int64_t pause_ns = choice->snapshot_pause_ns;
    struct hazard_finding finding = {.hazard = hazard_find("SNAPSHOT-PAUSE"),
                                     .severity = HAZARD_NOTE};
    struct hazard_context fixed = *context;
    struct hazard_check check = {.context = &fixed, .finding = &finding};
    fixed.applied = plan;
    if (pause_ns == 0 || advice_choice_skips(choice, finding.hazard) || !hazard_recovers(&check) ||
        !hazard_heap_fits(&fixed, pause_ns) || hazard_plan_option(plan, KEY_MIN_PAUSE) != NULL ||
        scenario_flink_is_later(context->config, KEY_MIN_PAUSE)) {
        return;
    }
    hazard_set(&check, HAZARD_JOBMANAGER, KEY_MIN_PAUSE, hazard_duration(pause_ns).text);
    hazard_cost(&finding.fix, "With the previous value, job recovery does not help this job.");
    hazard_report_add(plan, &finding);
    hazard_plan_extend(context, choice->skipped, plan); // a rule may need the previous value
}

void advice_build_plan(struct advice *advice, const struct advice_choice *choice,
                       struct hazard_report *plan)
{
    struct hazard_context context = advice->job.context;
    struct advice_choice completed = *choice;
    context.job.needs_parallelism = choice->raises_parallelism;
    if (choice->pause_needs_restart && advice_choice_skips(choice, hazard_find("NO-RESTART"))) {
        completed.timeouts.split_wait_ns = scenario_failure_pause_ns(&advice->job.input.failure);
    }
    hazard_report_release(plan);
    build_fixes(&context, choice, plan);
    build_with_timeouts(&context, &completed, plan);
    add_snapshot_pause(&context, choice, plan);
    add_restart_delay(&context, choice, plan);
}

bool advice_find_fix(struct advice *advice, const struct advice_choice *choice,
                     const struct hazard *hazard, struct hazard_finding *finding)
{
    struct hazard_report plan = {0};
    advice_build_plan(advice, choice, &plan);
    const struct hazard_finding *found = hazard_report_find(&plan, hazard);
    if (found != NULL) {
        *finding = *found;
    }
    hazard_report_release(&plan);
    return found != NULL;
}

struct advise_trials advice_try(struct advice *advice, const struct advice_choice *choice,
                                unsigned types)
{
    struct hazard_report plan = {0};
    advice_build_plan(advice, choice, &plan);
    struct advise_trials trials =
        advise_simulate(&advice->job, &(struct advise_variant){.plan = &plan}, types);
    hazard_report_release(&plan);
    return trials;
}

enum scenario_failure_type advice_test(struct advice *advice, const struct advice_choice *baseline,
                                       const struct advice_choice *choice, struct advise_test test)
{
    struct hazard_report before = {0};
    struct hazard_report after = {0};
    advice_build_plan(advice, baseline, &before);
    advice_build_plan(advice, choice, &after);
    test.baseline.plan = &before;
    test.candidate.plan = &after;
    enum scenario_failure_type harmed =
        after.n_findings > 0 ? advise_test_harm(&advice->job, &test) : SCENARIO_FAILURE_COUNT;
    hazard_report_release(&before);
    hazard_report_release(&after);
    return harmed;
}

enum scenario_failure_type advice_test_change(struct advice *advice,
                                              const struct advice_choice *baseline,
                                              const struct advice_choice *choice,
                                              struct advise_change change)
{
    struct hazard_report before = {0};
    struct hazard_report after = {0};
    struct survey_effect effects[SCENARIO_FAILURE_COUNT];
    advice_build_plan(advice, baseline, &before);
    advice_build_plan(advice, choice, &after);
    change.before = &before;
    change.after = &after;
    (void)advise_compare_change(&advice->job, &change, effects);
    hazard_report_release(&before);
    hazard_report_release(&after);
    const unsigned harmed = advise_harmed_types(effects);
    return harmed != 0 ? (enum scenario_failure_type)__builtin_ctz(harmed) : SCENARIO_FAILURE_COUNT;
}
