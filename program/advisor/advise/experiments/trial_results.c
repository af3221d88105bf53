// SPDX-License-Identifier: GPL-3.0-or-later
//
// Summaries and comparisons of trials.
#include <stdlib.h>

#include "advisor/advise/experiments/trial.h"
#include "results/recommend/choice/prefer.h"
#include "util/allocate.h"

static struct results_cell cell_of(const struct advise_trial *trial, uint32_t index)
{
    return (struct results_cell){advise_trial_runs(trial, index)->runs,
                                 advise_trial_runs(trial, index)->n};
}

struct results_summary advise_summarize_job(struct advise_job *job,
                                            const struct advise_trial *trial, uint32_t index)
{
    const struct results_cell cell = cell_of(trial, index);
    struct results_summary summary;
    results_summarize_runs(cell.runs, cell.n, job->input.deadline_ns, &summary);
    return summary;
}

struct results_summary advise_summarize(struct advise_job *job, const struct advise_trial *trial)
{
    struct results_summary summary;
    size_t n = 0;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        n += cell_of(trial, i).n;
    }
    struct results_observation *all = util_calloc(n, sizeof(*all));
    n = 0;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        const struct results_cell cell = cell_of(trial, i);
        for (size_t r = 0; r < cell.n; r++) {
            all[n++] = cell.runs[r];
        }
    }
    results_summarize_runs(all, n, job->input.deadline_ns, &summary);
    free(all);
    return summary;
}

struct results_comparison advise_compare_job(const struct advise_trial *baseline,
                                             const struct advise_trial *candidate, uint32_t index)
{
    const struct results_cell before = cell_of(baseline, index);
    const struct results_cell after = cell_of(candidate, index);
    struct results_comparison comparison;
    results_compare_runs(before.runs, before.n, after.runs, after.n, &comparison);
    return comparison;
}

struct results_comparison advise_compare(struct advise_job *job,
                                         const struct advise_trial *baseline,
                                         const struct advise_trial *candidate)
{
    const uint32_t n = job->fleet.n_jobs;
    struct results_cell *cells = util_calloc(2 * (size_t)n + 1, sizeof(*cells));
    struct results_comparison comparison;
    for (uint32_t i = 0; i < n; i++) {
        cells[i] = cell_of(baseline, i);
        cells[n + i] = cell_of(candidate, i);
    }
    results_compare_jobs(cells, cells + n, n, &comparison);
    free(cells);
    return comparison;
}

// A run that fails early seems cheap, so a change that prevents failures may cost more.
static bool clearly_rises(const struct results_comparison *change, enum results_cost cost)
{
    return change->costs[cost].clear &&
           change->costs[cost].mean >
               results_negligible_ns(change->costs[RESULTS_COST_FAULTLESS].baseline_mean) &&
           results_prefer(change, cost) == RESULTS_CLEARLY_WORSE;
}

enum scenario_failure_type advise_find_harm(struct advise_job *job,
                                            const struct advise_trials *baseline,
                                            const struct advise_trials *candidate)
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_comparison change =
            advise_compare(job, baseline->of[type], candidate->of[type]);

        if (type != SCENARIO_FAILURE_NONE &&
            (clearly_rises(&change, RESULTS_COST_LOST_WORK) ||
             clearly_rises(&change, RESULTS_COST_EFFECTIVE_DELAY))) {
            return type;
        }
    }
    return SCENARIO_FAILURE_COUNT;
}

double advise_slowdown(struct advise_job *job, const struct advise_trial *baseline,
                       const struct advise_trial *candidate)
{
    double largest = 0;

    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        struct results_comparison change = advise_compare_job(baseline, candidate, i);
        // A run that reaches the time limit has no duration. A skipped job has no runs at all.
        struct results_summary before = advise_summarize_job(job, baseline, i);
        struct results_summary after = advise_summarize_job(job, candidate, i);

        if (after.outcomes.runs == before.outcomes.runs &&
            after.costs[RESULTS_COST_FAULTLESS].n < before.costs[RESULTS_COST_FAULTLESS].n) {
            return HUGE_VAL;
        }
        largest = fmax(largest, results_slowdown(&change));
    }
    return largest;
}
