// SPDX-License-Identifier: GPL-3.0-or-later
//
// The mean of a run is a mixture: of the run without a failure, and for each type, of the runs
// whose first failure has that type.
#include "advisor/advise/experiments/monthly.h"

#include <string.h>

#include "advisor/advise/experiments/sequence.h"
#include "sim/det_math.h"

#define NORMAL_95 1.96

double advise_monthly_margin(const struct advise_monthly *month, enum advise_total total)
{
    return NORMAL_95 * sqrt(month->variances[total]);
}

int64_t advise_whole(double value)
{
    return value < -9e18 ? -INT64_MAX : value < 9e18 ? (int64_t)value : INT64_MAX;
}

static void add_mean(struct advise_monthly *month, enum advise_total total, double runs,
                     double mean, double variance_of_mean)
{
    month->totals[total] += runs * mean;
    month->variances[total] += runs * runs * variance_of_mean;
}

static void add_share(struct advise_monthly *month, enum advise_total total, double runs,
                      uint32_t count, uint32_t n)
{
    double share = (double)count / n;
    add_mean(month, total, runs, share, share * (1 - share) / n);
}

static void add_cost(struct advise_monthly *month, enum advise_total total, double runs,
                     const struct results_spread *cost)
{
    if (cost->n > 0) {
        add_mean(month, total, runs, cost->mean,
                 cost->n > 1 ? cost->sd * cost->sd / (double)cost->n : 0);
    }
}

// Adds `runs` runs per month that are like those of a summary. Returns false if it is empty.
static bool add_runs(struct advise_monthly *month, double runs, const struct results_summary *like)
{
    const struct results_outcomes *outcomes = &like->outcomes;
    uint32_t wrong = outcomes->counts[MODEL_OUTCOME_WRONG_OUTPUT];
    if (outcomes->runs == 0) {
        return false;
    }
    add_share(month, ADVISE_TOTAL_UNFINISHED, runs, outcomes->bad - wrong, outcomes->runs);
    add_share(month, ADVISE_TOTAL_WRONG_OUTPUT, runs, wrong, outcomes->runs);
    add_share(month, ADVISE_TOTAL_DEADLINE_MISSED, runs, like->deadline_missed, outcomes->runs);
    add_cost(month, ADVISE_TOTAL_LOST_NS, runs, &like->costs[RESULTS_COST_LOST_WORK]);
    add_cost(month, ADVISE_TOTAL_DELAY_NS, runs, &like->costs[RESULTS_COST_EFFECTIVE_DELAY]);
    add_cost(month, ADVISE_TOTAL_LOG_NANOUSD, runs, &like->costs[RESULTS_COST_PRICE]);
    return true;
}

// A job that fails or hangs is submitted again, and that run meets the same failures. The counts
// of unfinished runs and missed deadlines remain those of the first submissions.
static void add_resubmissions(struct advise_monthly *month)
{
    static const enum advise_total repeated[] = {ADVISE_TOTAL_WRONG_OUTPUT, ADVISE_TOTAL_LOST_NS,
                                                 ADVISE_TOTAL_DELAY_NS, ADVISE_TOTAL_LOG_NANOUSD};
    double share = fmin(1, month->totals[ADVISE_TOTAL_UNFINISHED] / month->runs);
    double share_sd = sqrt(month->variances[ADVISE_TOTAL_UNFINISHED]) / month->runs;
    double submissions = 1, slope = 0; // 1 + share + share^2 + ..., and its derivative
    for (int i = 1; i < ADVISE_SUBMISSIONS_MAX; i++) {
        slope = submissions + share * slope;
        submissions = 1 + share * submissions;
    }
    for (size_t i = 0; i < sizeof(repeated) / sizeof(repeated[0]); i++) {
        double *total = &month->totals[repeated[i]];
        // The same runs give both estimates, so their errors are taken to add up in full.
        double sd =
            submissions * sqrt(month->variances[repeated[i]]) + slope * share_sd * fabs(*total);
        month->variances[repeated[i]] = sd * sd;
        *total *= submissions;
    }
}

struct estimation {
    struct advise_job *job;
    const struct advise_schedule *schedule;
    const struct advise_rates *rates;
    struct advise_trials current, single, sequences;
};

// A speed-up is not credited, because the model divides work among more subtasks without overhead.
static void add_slowdown(const struct estimation *e, uint32_t index, struct advise_monthly *month)
{
    struct results_difference duration =
        advise_compare_job(e->current.of[SCENARIO_FAILURE_NONE],
                           e->single.of[SCENARIO_FAILURE_NONE], index)
            .costs[RESULTS_COST_FAULTLESS];
    double added_ns = duration.n > 0 ? month->runs * fmax(0, duration.mean) : 0;
    month->totals[ADVISE_TOTAL_DELAY_NS] += added_ns;
    month->added_slot_ns = added_ns * (double)e->schedule->slots[index];
}

static struct advise_exposure exposure_of(const struct estimation *e, uint32_t index)
{
    return advise_exposure_of(e->rates, e->schedule->durations_ns[index],
                              e->schedule->workers[index]);
}

static struct advise_monthly estimate_job(const struct estimation *e, uint32_t index)
{
    struct advise_exposure exposure = exposure_of(e, index);
    bool has_sequences = advise_needs_sequences(&exposure);
    // Without sequences, a second failure in a run counts like the first one of another run.
    double hit = has_sequences ? 1 - det_exp(-exposure.total) : exposure.total;
    struct advise_monthly month = {.runs = (double)ADVISE_NS_PER_MONTH /
                                           (double)e->schedule->period_ns};
    struct results_summary summary =
        advise_summarize_job(e->job, e->single.of[SCENARIO_FAILURE_NONE], index);
    bool is_complete = exposure.total <= ADVISE_SEQUENCE_EXPOSURE_MAX &&
                       add_runs(&month, month.runs * (1 - hit), &summary);
    for (int type = 0; is_complete && type < SCENARIO_FAILURE_COUNT; type++) {
        if (exposure.of[type] > 0) {
            summary = advise_summarize_job(
                e->job, (has_sequences ? &e->sequences : &e->single)->of[type], index);
            is_complete =
                add_runs(&month, month.runs * hit * exposure.of[type] / exposure.total, &summary);
        }
    }
    month.failures = month.runs * exposure.total;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        month.failures_of[type] = month.runs * exposure.of[type];
    }
    add_resubmissions(&month);
    add_slowdown(e, index, &month);
    return is_complete ? month : (struct advise_monthly){.runs = 0};
}

void advise_monthly_estimate(struct advise_job *job, const struct advise_variant *variant,
                             const struct advise_schedule *schedule, struct advise_monthly *by_job)
{
    const unsigned none = ADVISE_ONLY(SCENARIO_FAILURE_NONE);
    struct estimation e = {
        .job = job, .schedule = schedule, .rates = advise_variant_rates(job, variant)};
    struct advise_variant sequences = *variant;
    bool has_sequences = false;
    bool has_single_failures = false;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        struct advise_exposure exposure = exposure_of(&e, i);
        has_sequences = has_sequences || advise_needs_sequences(&exposure);
        has_single_failures = has_single_failures || !advise_needs_sequences(&exposure);
    }
    sequences.durations_ns = schedule->durations_ns;
    e.current = advise_simulate(job, &(struct advise_variant){0}, none);
    e.single =
        advise_simulate(job, variant, (has_single_failures ? job->input.rates.types : 0) | none);
    e.sequences = advise_simulate(job, &sequences, has_sequences ? job->input.rates.types : 0);
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        by_job[i] = estimate_job(&e, i);
    }
}

void advise_monthly_add(struct advise_monthly *sum, const struct advise_monthly *month)
{
    sum->runs += month->runs;
    sum->failures += month->failures;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        sum->failures_of[type] += month->failures_of[type];
    }
    sum->added_slot_ns += month->added_slot_ns;
    for (int i = 0; i < ADVISE_TOTALS; i++) {
        // Jobs share their seeds, so their errors are taken to add up in full.
        double sd = sqrt(sum->variances[i]) + sqrt(month->variances[i]);
        sum->totals[i] += month->totals[i];
        sum->variances[i] = sd * sd;
    }
}

double advise_monthly_usd(const struct advise_monthly *month, const struct advise_rates *rates)
{
    return (month->totals[ADVISE_TOTAL_LOST_NS] + month->added_slot_ns) / (double)NS_PER_HOUR *
               rates->slot_hour_usd +
           month->totals[ADVISE_TOTAL_LOG_NANOUSD] / 1e9;
}
