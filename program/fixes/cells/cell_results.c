// SPDX-License-Identifier: GPL-3.0-or-later
//
// Summaries and comparisons of cells.
#include <math.h>
#include <stdlib.h>

#include "fixes/cells/cell.h"
#include "loader/metrics.h"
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

// Each run counts with the span over which the model spreads a failure; see model_span_of.
int64_t advise_job_duration_ns(const struct advise_cell *usual, uint32_t index)
{
    const struct stats_cell sample = cell_of(usual, index);
    double sum_ns = 0;
    size_t n = 0;

    for (const struct run_observation *run = sample.runs; run < sample.runs + sample.n; run++) {
        if (run->has_cost[RUN_COST_FAULTLESS]) {
            const bool is_longer = run->outcome != MODEL_OUTCOME_HUNG &&
                                   run->costs[RUN_COST_MAKESPAN] > run->costs[RUN_COST_FAULTLESS];

            sum_ns += (double)run->costs[is_longer ? RUN_COST_MAKESPAN : RUN_COST_FAULTLESS];
            n++;
        }
    }
    return n > 0 ? (int64_t)(sum_ns / (double)n) : 0;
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

struct rating_cell advise_cell_sample(const struct advise_job *job, const struct advise_cell *cell,
                                      uint32_t index)
{
    const struct database_runs *runs = advise_cell_runs(cell, index);
    const bool is_own = cell != NULL && cell->type == SCENARIO_FAILURE_SCENARIO;

    return (struct rating_cell){runs->runs, runs->n, is_own && advise_job_has_history(job, index)};
}

uint64_t advise_accepted_causes(const struct advise_job *job)
{
    return rating_with_duplicates(hazard_accepted_causes(&job->scenario),
                                  job->input.accepts_duplicates ||
                                      scenario_accepts_duplicates(&job->scenario));
}

struct rating advise_rate(const struct advise_job *job, const struct advise_cell *baseline,
                          const struct advise_cell *candidate, struct rating_terms terms)
{
    const uint32_t n = job->fleet.n_jobs;
    struct rating_cell *cells = util_calloc(2 * (size_t)n + 1, sizeof(*cells));

    for (uint32_t i = 0; i < n; i++) {
        cells[i] = advise_cell_sample(job, baseline, i);
        cells[n + i] = advise_cell_sample(job, candidate, i);
    }
    const struct rating rating = rating_of_change(cells, cells + n, n, terms);

    free(cells);
    return rating;
}

enum scenario_failure_type advise_find_harm(const struct advise_job *job,
                                            const struct advise_cells *baseline,
                                            const struct advise_cells *candidate,
                                            bool compares_durations)
{
    const struct rating_terms terms = {advise_accepted_causes(job), compares_durations,
                                       RATING_WITHOUT_IO};

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct rating rating =
            advise_rate(job, baseline->of[type], candidate->of[type], terms);

        if (type != SCENARIO_FAILURE_NONE && rating_only_costs(&rating)) {
            return type;
        }
    }
    return SCENARIO_FAILURE_COUNT;
}

// The share of the runs that would miss the deadline even without a failure.
static double late_share(const struct advise_job *job, const struct database_runs *runs)
{
    const int64_t deadline_ns = job->input.deadline_ns;
    uint32_t n_late = 0;

    for (const struct run_observation *run = runs->runs; run < runs->runs + runs->n; run++) {
        n_late += deadline_ns > 0 && run->has_cost[RUN_COST_FAULTLESS] &&
                  run->costs[RUN_COST_FAULTLESS] > deadline_ns;
    }
    return runs->n > 0 ? (double)n_late / (double)runs->n : 0;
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
        if (late_share(job, advise_cell_runs(candidate, i)) >
            late_share(job, advise_cell_runs(baseline, i)) + STATS_CLEAR_SHARE) {
            return HUGE_VAL;
        }
        largest = fmax(largest, stats_slowdown(&change));
    }
    return largest;
}
