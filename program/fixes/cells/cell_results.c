// SPDX-License-Identifier: GPL-3.0-or-later
//
// Summaries and comparisons of cells.
#include <math.h>
#include <stdlib.h>

#include "experiment/prefer.h"
#include "fixes/cells/cell.h"
#include "util/allocate.h"

static struct stats_cell cell_of(const struct advise_cell *cell, uint32_t index)
{
    return (struct stats_cell){advise_cell_runs(cell, index)->runs,
                               advise_cell_runs(cell, index)->n};
}

struct run_summary advise_summarize_job(struct advise_job *job, const struct advise_cell *cell,
                                        uint32_t index)
{
    const struct stats_cell sample = cell_of(cell, index);
    struct run_summary summary;
    stats_summarize_runs(sample.runs, sample.n, job->input.deadline_ns, &summary);
    return summary;
}

struct run_summary advise_summarize(struct advise_job *job, const struct advise_cell *cell)
{
    struct run_summary summary;
    size_t n = 0;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        n += cell_of(cell, i).n;
    }
    struct run_observation *all = util_calloc(n, sizeof(*all));
    n = 0;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        const struct stats_cell sample = cell_of(cell, i);
        for (size_t r = 0; r < sample.n; r++) {
            all[n++] = sample.runs[r];
        }
    }
    stats_summarize_runs(all, n, job->input.deadline_ns, &summary);
    free(all);
    return summary;
}

struct stats_comparison advise_compare_job(const struct advise_cell *baseline,
                                           const struct advise_cell *candidate, uint32_t index)
{
    const struct stats_cell before = cell_of(baseline, index);
    const struct stats_cell after = cell_of(candidate, index);
    struct stats_comparison comparison;
    stats_compare_runs(before.runs, before.n, after.runs, after.n, &comparison);
    return comparison;
}

struct stats_comparison advise_compare(struct advise_job *job, const struct advise_cell *baseline,
                                       const struct advise_cell *candidate)
{
    const uint32_t n = job->fleet.n_jobs;
    struct stats_cell *cells = util_calloc(2 * (size_t)n + 1, sizeof(*cells));
    struct stats_comparison comparison;
    for (uint32_t i = 0; i < n; i++) {
        cells[i] = cell_of(baseline, i);
        cells[n + i] = cell_of(candidate, i);
    }
    stats_compare_jobs(cells, cells + n, n, &comparison);
    free(cells);
    return comparison;
}

// A run that fails early seems cheap, so a change that prevents failures may cost more.
static bool clearly_rises(const struct stats_comparison *change, enum run_cost cost)
{
    return change->costs[cost].clear &&
           change->costs[cost].mean >
               stats_negligible_ns(change->costs[RUN_COST_FAULTLESS].baseline_mean,
                                   change->spared_share) &&
           choice_prefer(change, cost) == STATS_CLEARLY_WORSE;
}

static bool costs_more(const struct stats_comparison *change, bool compares_durations)
{
    if (compares_durations) {
        return clearly_rises(change, RUN_COST_MAKESPAN);
    }
    return clearly_rises(change, RUN_COST_LOST_WORK) ||
           clearly_rises(change, RUN_COST_EFFECTIVE_DELAY);
}

enum scenario_failure_type advise_find_harm(struct advise_job *job,
                                            const struct advise_cells *baseline,
                                            const struct advise_cells *candidate,
                                            bool compares_durations)
{
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct stats_comparison change =
            advise_compare(job, baseline->of[type], candidate->of[type]);

        if (type != SCENARIO_FAILURE_NONE && costs_more(&change, compares_durations)) {
            return type;
        }
    }
    return SCENARIO_FAILURE_COUNT;
}

double advise_slowdown(struct advise_job *job, const struct advise_cell *baseline,
                       const struct advise_cell *candidate)
{
    double largest = 0;

    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        struct stats_comparison change = advise_compare_job(baseline, candidate, i);
        // A run that reaches the time limit has no duration. A skipped job has no runs at all.
        struct run_summary before = advise_summarize_job(job, baseline, i);
        struct run_summary after = advise_summarize_job(job, candidate, i);

        if (after.outcomes.runs == before.outcomes.runs &&
            after.costs[RUN_COST_FAULTLESS].n < before.costs[RUN_COST_FAULTLESS].n) {
            return HUGE_VAL;
        }
        largest = fmax(largest, stats_slowdown(&change));
    }
    return largest;
}
