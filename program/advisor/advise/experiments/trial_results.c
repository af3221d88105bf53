// SPDX-License-Identifier: GPL-3.0-or-later
//
// Summaries and comparisons of trials.
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/experiments/trial.h"
#include "results/recommend/choice/prefer.h"
#include "util/allocate.h"

// Comparisons take integers, so a weighted share of outcomes is passed in millionths.
#define SHARE_SCALE 1e6

static struct results_summary summarize(struct advise_job *job,
                                        const struct results_observation *runs, size_t n)
{
    struct results_summary summary;
    results_summarize_runs(runs, n, job->input.deadline_ns, &summary);
    return summary;
}

struct results_summary advise_summarize_job(struct advise_job *job,
                                            const struct advise_trial *trial, uint32_t index)
{
    const struct advise_runs *runs = advise_trial_runs(trial, index);
    return summarize(job, runs->runs, runs->n);
}

struct results_summary advise_summarize(struct advise_job *job, const struct advise_trial *trial)
{
    size_t n = 0;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        n += advise_trial_runs(trial, i)->n;
    }
    struct results_observation *all = util_calloc(n, sizeof(*all));
    n = 0;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        const struct advise_runs *runs = advise_trial_runs(trial, i);
        for (uint64_t r = 0; r < runs->n; r++) {
            all[n++] = runs->runs[r];
        }
    }
    struct results_summary summary = summarize(job, all, n);
    free(all);
    return summary;
}

struct results_comparison advise_compare_job(const struct advise_trial *baseline,
                                             const struct advise_trial *candidate, uint32_t index)
{
    const struct advise_runs *before = advise_trial_runs(baseline, index);
    const struct advise_runs *after = advise_trial_runs(candidate, index);
    struct results_comparison comparison;
    results_compare_runs(before->runs, before->n, after->runs, after->n, &comparison);
    return comparison;
}

// --- many jobs -----------------------------------------------------------------------------------

// Jobs share their seeds and are therefore not independent. Each seed gives one weighted pair.
struct weighting {
    struct advise_job *job;
    const struct advise_trial *trials[2]; // the baseline and the candidate
    int64_t *values[2];
    uint32_t *positions;
    uint32_t n_seeds;
};

// A cost, or with `least` above FINISHED the outcomes that are at least as severe.
struct measure {
    enum results_cost cost;
    enum model_outcome least;
};

static bool value_of(const struct results_observation *run, struct measure measure, double *value)
{
    if (measure.least != MODEL_OUTCOME_FINISHED) {
        *value = run->outcome >= measure.least ? SHARE_SCALE : 0;
        return true;
    }
    *value = (double)run->costs[measure.cost];
    return run->has_cost[measure.cost];
}

// Writes the pair of one seed at `index`. Returns false if no job has the measure in both runs.
static bool weigh_seed(const struct weighting *w, struct measure measure, uint32_t seed,
                       size_t index)
{
    double total = 0;
    double means[2] = {0, 0};
    for (uint32_t i = 0; i < w->job->fleet.n_jobs; i++) {
        const struct advise_runs *before = advise_trial_runs(w->trials[0], i);
        const struct advise_runs *after = advise_trial_runs(w->trials[1], i);
        double values[2];
        if (seed >= before->n || seed >= after->n ||
            !value_of(&before->runs[seed], measure, &values[0]) ||
            !value_of(&after->runs[seed], measure, &values[1])) {
            continue;
        }
        double weight = fmax(1, (double)before->runs[seed].costs[RESULTS_COST_FAULTLESS]);
        total += weight;
        means[0] += weight / total * (values[0] - means[0]);
        means[1] += weight / total * (values[1] - means[1]);
        w->positions[index] = before->runs[seed].position;
    }
    w->values[0][index] = llround(means[0]);
    w->values[1][index] = llround(means[1]);
    return total > 0;
}

static struct results_difference weigh(const struct weighting *w, struct measure measure)
{
    struct results_difference difference = {0};
    size_t n = 0;
    for (uint32_t seed = 0; seed < w->n_seeds; seed++) {
        n += weigh_seed(w, measure, seed, n);
    }
    results_difference_of(w->values[0], w->values[1], w->positions, n,
                          measure.least != MODEL_OUTCOME_FINISHED ? RESULTS_STUDENT
                                                                  : RESULTS_SATTERTHWAITE,
                          &difference);
    return difference;
}

static struct results_shift weigh_outcomes(const struct weighting *w, enum model_outcome least)
{
    struct results_shift shift = {.share = weigh(w, (struct measure){.least = least})};
    struct results_difference *share = &shift.share;
    share->baseline_mean /= SHARE_SCALE;
    share->mean /= SHARE_SCALE;
    share->sd /= SHARE_SCALE;
    share->interval.low /= SHARE_SCALE;
    share->interval.high /= SHARE_SCALE;
    return shift;
}

static void add_counts(struct results_shift *sum, const struct results_shift *shift)
{
    sum->before += shift->before;
    sum->after += shift->after;
    sum->added += shift->added;
    sum->removed += shift->removed;
}

static uint32_t count_jobs(const struct advise_job *job, const struct advise_trial *trial,
                           uint32_t *last)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        if (advise_trial_runs(trial, i)->n > 0) {
            *last = i;
            n++;
        }
    }
    return n;
}

struct results_comparison advise_compare(struct advise_job *job,
                                         const struct advise_trial *baseline,
                                         const struct advise_trial *candidate)
{
    uint32_t only = 0;
    if (count_jobs(job, baseline, &only) <= 1) {
        return advise_compare_job(baseline, candidate, only);
    }
    const uint32_t n = (uint32_t)advise_trial_runs(baseline, only)->n;
    int64_t *values = util_calloc(2 * (size_t)n, sizeof(*values));
    uint32_t *positions = util_calloc(n, sizeof(*positions));
    struct results_comparison comparison = {.pairs = n, .is_paired = true};
    const struct weighting w = {job, {baseline, candidate}, {values, values + n}, positions, n};
    comparison.bad = weigh_outcomes(&w, MODEL_OUTCOME_FAILED);
    comparison.hung = weigh_outcomes(&w, MODEL_OUTCOME_HUNG);
    comparison.wrong = weigh_outcomes(&w, MODEL_OUTCOME_WRONG_OUTPUT);
    for (enum results_cost cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        comparison.costs[cost] = weigh(&w, (struct measure){.cost = cost});
    }
    // The counts are not weighted, so that a bad outcome of a short job cannot be rounded away.
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        struct results_comparison one = advise_compare_job(baseline, candidate, i);
        add_counts(&comparison.bad, &one.bad);
        add_counts(&comparison.hung, &one.hung);
        add_counts(&comparison.wrong, &one.wrong);
    }
    free(values);
    free(positions);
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
