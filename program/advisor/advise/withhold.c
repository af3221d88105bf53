// SPDX-License-Identifier: GPL-3.0-or-later
//
// Almost any fix can add wrong output, by letting a run continue that would have failed. One test
// therefore compares options with the job as written. If all fixes together fail it, they are added
// one at a time, and each stays if the test passes. Disabling job recovery counts as a fix.
//
// A fix can need another one, so the rejected ones are tried again until none is added. Each
// withheld fix thus does harm on top of exactly the options that are pasted.
#include "advisor/advise/withhold.h"

#include <stdlib.h>

#include "advisor/advise/experiments/output.h"
#include "advisor/advise/recovery.h"
#include "sim/assert.h"
#include "util/allocate.h"

#define NO_TYPE SCENARIO_FAILURE_COUNT

struct search {
    struct advice *advice;
    struct advice_choice wanted;   // has all fixes
    struct advice_choice kept;     // has passed the screening
    struct hazard_report required; // the plan from which the harm is measured
    // A harmless fix needs hundreds of runs for each type. So each fix is only screened with the
    // types and the blocks of runs that have shown a harm, and the result gets the whole test.
    // Most fixes are for a crash, so that type is among them from the start.
    unsigned types;
    uint32_t n_blocks[SCENARIO_FAILURE_COUNT];
    // What the last round has rejected, by the index of the hazard. Disabling job recovery is last.
    struct advice_withheld *rejected;
};

// Anything is better than a job that Flink rejects, or one that loses rows.
static bool is_required(const struct advice *advice, const struct hazard *hazard)
{
    return hazard->loses_rows || hazard->prevents_start ||
           hazard == hazard_of_root(advice->job.scenario.config.rejection);
}

void advice_keep_required_fixes(struct advice *advice, struct advice_choice *choice)
{
    choice->disables_recovery = ADVICE_KEEPS_RECOVERY;
    for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
        const struct hazard *hazard = hazard_at(i);
        const bool has_fix = hazard->benefit != NULL || hazard == hazard_find("SNAPSHOT-PAUSE");
        if (has_fix && !is_required(advice, hazard)) {
            *choice = advice_choice_without(*choice, hazard);
        }
    }
}

// A fix that only another one makes necessary comes with that one, as the lease comes with job
// recovery. It is tested by itself if its entry names a harm to the runs after a failure.
static struct advice_choice find_start(struct search *s)
{
    struct advice_choice required = s->wanted;
    advice_keep_required_fixes(s->advice, &required);
    struct advice_choice start = required;
    for (uint32_t i = 0; required.skipped[i] != NULL; i++) {
        const struct hazard *hazard = required.skipped[i];
        const struct advice_choice alone = advice_choice_with(required, hazard);
        struct hazard_finding finding;
        if (!advice_choice_skips(&s->wanted, hazard) &&
            (hazard->harms & ~(unsigned)HAZARD_HARM_SLOWER) == 0 &&
            !advice_find_fix(s->advice, &alone, hazard, &finding)) {
            start = advice_choice_with(start, hazard);
        }
    }
    return start;
}

struct harm {
    struct advice_withheld reason; // its `failure` is NO_TYPE if there is no harm
    uint32_t n_blocks;             // of the test for wrong output that have shown it
};

static struct harm find_harm(struct search *s, const struct advice_choice *choice,
                             bool is_screening)
{
    struct advise_job *job = &s->advice->job;
    struct hazard_report plan = {0};
    advice_build_plan(s->advice, choice, &plan);
    const struct advise_output_test output = {
        .baseline.plan = &s->required,
        .candidate.plan = &plan,
        .types = is_screening ? s->types : advise_tested_types(job),
        .screening_blocks = is_screening ? s->n_blocks : NULL};
    const struct advise_output_harm wrong = advise_test_output(job, &output);
    struct harm harm = {.reason = {.harm = ADVISE_HARM_SECOND_COMMIT,
                                   .failure = wrong.type,
                                   .is_held = true,
                                   .wrong_before = wrong.share_before,
                                   .wrong_after = wrong.share_after},
                        .n_blocks = wrong.n_blocks};
    // A fix may be harmless only together with one that is withheld, such as a restart strategy.
    if (wrong.type == NO_TYPE) {
        const struct advise_test failures = {.baseline = output.baseline,
                                             .candidate = output.candidate,
                                             .harm = ADVISE_HARM_FAILURES,
                                             .is_strict = true,
                                             .types = output.types};
        harm.reason.harm = ADVISE_HARM_FAILURES;
        harm.reason.failure = advise_test_harm(job, &failures);
    }
    hazard_report_release(&plan);
    return harm;
}

// Returns whether the candidate is kept.
static bool try_candidate(struct search *s, const struct advice_choice *candidate,
                          const struct hazard_finding *finding, struct advice_withheld *rejected)
{
    const struct advice_withheld harm = find_harm(s, candidate, true).reason;
    if (harm.failure == NO_TYPE) {
        s->kept = *candidate;
        return true;
    }
    *rejected = harm;
    rejected->finding = *finding;
    return false;
}

static bool try_fix(struct search *s, uint32_t index)
{
    const struct hazard *hazard = hazard_at(index);
    const struct advice_choice candidate = advice_choice_with(s->kept, hazard);
    struct hazard_finding finding;
    s->rejected[index].is_held = false;
    if (hazard->enables_recovery && s->kept.disables_recovery != ADVICE_KEEPS_RECOVERY) {
        return false;
    }
    return advice_choice_skips(&s->kept, hazard) && !advice_choice_skips(&s->wanted, hazard) &&
           advice_find_fix(s->advice, &candidate, hazard, &finding) &&
           try_candidate(s, &candidate, &finding, &s->rejected[index]);
}

static bool try_without_recovery(struct search *s, enum advice_recovery_removal reason)
{
    struct advice_withheld *rejected = &s->rejected[hazard_count()];
    rejected->is_held = false;
    if (reason == ADVICE_KEEPS_RECOVERY || s->kept.disables_recovery != ADVICE_KEEPS_RECOVERY) {
        return false;
    }
    const struct advice_choice candidate = advice_choice_without_recovery(s->kept, reason);
    // Its rule is TUNING for any reason, because SINK-TWICE has a fix of its own.
    const struct hazard_finding removal =
        advice_recovery_removal(&s->advice->job.context, ADVICE_RECOVERY_COSTS_MORE);
    return try_candidate(s, &candidate, &removal, rejected);
}

// Job recovery is judged again at the end, because it may have helped only with a withheld fix.
static void add_fixes(struct search *s)
{
    for (bool has_added = true; has_added && s->advice->job.status == ADVISE_OK;) {
        has_added = false;
        for (uint32_t i = 0, n = hazard_count(); i < n; i++) {
            has_added |= try_fix(s, i);
        }
        has_added =
            has_added || try_without_recovery(s, advice_review_recovery(s->advice, &s->kept));
    }
}

// A job that starts over meets more of its own faults, so disabling job recovery can add failed
// runs that other fixes prevent. Those fixes in turn may add wrong output only with job recovery.
static void search_from(struct search *s, const struct advice_choice *start)
{
    const enum advice_recovery_removal reason = s->wanted.disables_recovery;
    if (reason != ADVICE_KEEPS_RECOVERY) {
        s->kept = advice_choice_without_recovery(*start, reason);
        const struct advice_withheld harm = find_harm(s, &s->kept, true).reason;
        if (harm.failure == NO_TYPE || harm.harm == ADVISE_HARM_FAILURES) {
            add_fixes(s);
        }
        if (find_harm(s, &s->kept, true).reason.failure == NO_TYPE) {
            return;
        }
    }
    s->kept = *start;
    add_fixes(s);
}

// A JobManager that survives a pause lets requests for splits expire, and each fails a subtask.
static bool does_pause_need_restart(struct advice *advice, const struct advice_choice *wanted)
{
    const enum scenario_failure_type type = SCENARIO_FAILURE_PAUSED;
    struct advice_choice choice = advice_choice_without(*wanted, hazard_find("NO-RESTART"));
    const struct advise_trial *before = advice_try(advice, &choice, ADVISE_ONLY(type)).of[type];
    choice.pause_needs_restart = true;
    const struct advise_trial *after = advice_try(advice, &choice, ADVISE_ONLY(type)).of[type];
    const struct results_comparison change = advise_compare(&advice->job, before, after);
    return change.bad.after < change.bad.before;
}

void advice_keep_harmless_fixes(struct advice *advice, struct advice_choice *choice)
{
    choice->pause_needs_restart = does_pause_need_restart(advice, choice);
    struct search s = {.advice = advice,
                       .wanted = *choice,
                       .kept = *choice,
                       .types = ADVISE_ONLY(SCENARIO_FAILURE_KILLED),
                       .rejected = util_calloc((size_t)hazard_count() + 1, sizeof(*s.rejected))};
    const struct advice_choice start = find_start(&s);
    advice_build_plan(advice, &start, &s.required);
    for (bool is_screened = false;; is_screened = true) {
        const struct harm harm = find_harm(&s, &s.kept, false);
        const enum scenario_failure_type type = harm.reason.failure;
        if (type == NO_TYPE) {
            break;
        }
        // The screening has missed this harm, so each round widens it, and the search ends.
        SIM_ALWAYS(!is_screened || (s.types & ADVISE_ONLY(type)) == 0 ||
                   harm.n_blocks > s.n_blocks[type]);
        s.types |= ADVISE_ONLY(type);
        s.n_blocks[type] = harm.n_blocks;
        search_from(&s, &start);
    }
    for (uint32_t i = 0; i <= hazard_count(); i++) {
        struct advice_withheld *rejected = &s.rejected[i];
        if (!rejected->is_held) {
            continue;
        }
        // Only the risk of a sink is the user's to accept.
        rejected->is_held = hazard_can_duplicate(&advice->job.context.job);
        if (!rejected->is_held && rejected->harm == ADVISE_HARM_SECOND_COMMIT) {
            rejected->harm = ADVISE_HARM_WRONG_OUTPUT;
        }
        advice_withhold(advice, rejected);
    }
    *choice = s.kept;
    hazard_report_release(&s.required);
    free(s.rejected);
}
