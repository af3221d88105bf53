// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/experiments/harm.h"

static enum results_preference judge(const struct results_comparison *change)
{
    enum results_preference preference = results_prefer(change, RESULTS_COST_EFFECTIVE_DELAY);
    return preference != RESULTS_NO_CLEAR_DIFFERENCE
               ? preference
               : results_prefer(change, RESULTS_COST_LOST_WORK);
}

bool advise_is_worthwhile(const struct results_comparison *change)
{
    return judge(change) == RESULTS_CLEARLY_BETTER;
}

double advise_slowdown(struct advise_job *job, const struct advise_trial *baseline,
                       const struct advise_trial *candidate)
{
    double largest = 0;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        struct results_comparison change = advise_compare_job(baseline, candidate, i);
        largest = fmax(largest, results_slowdown(&change));
        // A run that reaches the time limit has no duration. A skipped job has no runs at all.
        struct results_summary before = advise_summarize_job(job, baseline, i);
        struct results_summary after = advise_summarize_job(job, candidate, i);
        if (after.outcomes.runs == before.outcomes.runs &&
            after.costs[RESULTS_COST_FAULTLESS].n < before.costs[RESULTS_COST_FAULTLESS].n) {
            return HUGE_VAL;
        }
    }
    return largest;
}

// Each job counts by itself, however short it is.
static bool adds_wrong_output(struct advise_job *job, const struct advise_trial *baseline,
                              const struct advise_trial *candidate)
{
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        struct results_shift wrong = advise_compare_job(baseline, candidate, i).wrong;
        if (wrong.after > wrong.before && (wrong.before == 0 || wrong.share.clear)) {
            return true;
        }
    }
    return false;
}

bool advise_does_harm(struct advise_job *job, enum advise_harm harm,
                      const struct advise_trial *baseline, const struct advise_trial *candidate)
{
    if (harm == ADVISE_HARM_SLOWER) {
        return advise_slowdown(job, baseline, candidate) > RESULTS_SLOWDOWN_MAX;
    }
    if (harm == ADVISE_HARM_WRONG_OUTPUT) {
        return adds_wrong_output(job, baseline, candidate);
    }
    struct results_comparison change = advise_compare(job, baseline, candidate);
    if (harm == ADVISE_HARM_ANY_BAD_RUN) {
        return change.bad.after > change.bad.before || change.wrong.after > change.wrong.before;
    }
    return (harm == ADVISE_HARM_FAILURES ? results_judge_outcomes(&change) : judge(&change)) ==
           RESULTS_CLEARLY_WORSE;
}

enum scenario_failure_type advise_find_harm(struct advise_job *job, enum advise_harm harm,
                                            const struct advise_trials *baseline,
                                            const struct advise_trials *candidate)
{
    enum scenario_failure_type type = 0;
    while (type < SCENARIO_FAILURE_COUNT &&
           !advise_does_harm(job, harm, baseline->of[type], candidate->of[type])) {
        type++;
    }
    return type;
}
