// SPDX-License-Identifier: GPL-3.0-or-later
//
// The mean of a run is a mixture: of the run without a failure, and for each type, of the runs
// whose first failure has that type. All cells have the same seeds, so each seed gives one value
// of that mixture, and these values are a stratified sample.
#include "advice/monthly.h"

#include <stdlib.h>

#include "experiment/run/history.h"
#include "fixes/cells/sequence.h"
#include "sim/det_math.h"
#include "util/allocate.h"

// Every run pays for added time, so one that is due to chance would outweigh all failures. This
// many margins of 95% make that about as rare as 1 in 1,000.
#define CLEAR_MARGINS 1.7

int64_t advise_whole(double value)
{
    return value < -9e18 ? -INT64_MAX : value < 9e18 ? (int64_t)value : INT64_MAX;
}

struct estimation {
    struct advise_job *job;
    const struct advise_schedule *schedule;
    const struct advise_rates *rates;
    struct advise_cells current, single, sequences;
    bool lacks_faults; // of the variant
};

struct seed_totals { // of one scheduled run
    double of[ADVISE_TOTALS];
};

static double cost_of(const struct run_observation *run, enum run_cost cost)
{
    return run->has_cost[cost] ? (double)run->costs[cost] : 0;
}

static void add_part(const struct estimation *e, struct seed_totals *sum, double weight,
                     const struct run_observation *run)
{
    bool is_late = run_misses_deadline(run, e->job->input.deadline_ns);
    sum->of[ADVISE_TOTAL_UNFINISHED] += run_has_finished(run) ? 0 : weight;
    sum->of[ADVISE_TOTAL_WRONG_OUTPUT] += run->has_wrong_output ? weight : 0;
    sum->of[ADVISE_TOTAL_DEADLINE_MISSED] += is_late ? weight : 0;
    sum->of[ADVISE_TOTAL_LOST_NS] += weight * cost_of(run, RUN_COST_LOST_WORK);
    sum->of[ADVISE_TOTAL_DELAY_NS] += weight * cost_of(run, RUN_COST_EFFECTIVE_DELAY);
    sum->of[ADVISE_TOTAL_LOG_NANOUSD] += weight * cost_of(run, RUN_COST_PRICE);
}

static void add_run(const struct estimation *e, struct seed_totals *sum, double weight,
                    const struct run_observation *run)
{
    const struct run_observation spared = run_spared(run);

    add_part(e, sum, weight * (1 - run->spared.share), run);
    add_part(e, sum, weight * run->spared.share, &spared);
}

// Adds the runs whose first failure has one type to n seeds. Returns false if some are missing.
static bool add_type(const struct estimation *e, uint32_t index,
                     const struct advise_exposure *exposure, enum scenario_failure_type type,
                     struct seed_totals *seeds, uint64_t n)
{
    const struct database_runs *singles = advise_cell_runs(e->single.of[type], index);
    const struct database_runs *sequences = advise_cell_runs(e->sequences.of[type], index);
    double share = exposure->of[type] / exposure->total;
    if (singles->n != n || (advise_needs_sequences(exposure) && sequences->n == 0)) {
        return false;
    }
    for (uint64_t i = 0; i < n; i++) {
        struct advise_weights weights = advise_weigh_run(exposure, &singles->runs[i]);
        add_run(e, &seeds[i], share * weights.single, &singles->runs[i]);
        for (uint64_t k = i; k < sequences->n; k += n) {
            add_run(e, &seeds[i], share * weights.sequence * (double)n / (double)sequences->n,
                    &sequences->runs[k]);
        }
    }
    return true;
}

static double mean_of(const struct seed_totals *seeds, uint64_t n, enum advise_total total)
{
    double sum = 0;
    for (uint64_t i = 0; i < n; i++) {
        sum += seeds[i].of[total];
    }
    return sum / (double)n;
}

// A job that fails or hangs is submitted again, and that run meets the same failures. The counts
// of unfinished runs and missed deadlines remain those of the first submissions.
static void add_resubmissions(struct seed_totals *seeds, uint64_t n)
{
    static const enum advise_total repeated[] = {ADVISE_TOTAL_WRONG_OUTPUT, ADVISE_TOTAL_LOST_NS,
                                                 ADVISE_TOTAL_DELAY_NS, ADVISE_TOTAL_LOG_NANOUSD};
    double share = mean_of(seeds, n, ADVISE_TOTAL_UNFINISHED);
    double submissions = 1, slope = 0; // 1 + share + share^2 + ..., and its derivative
    for (int i = 1; i < ADVISE_SUBMISSIONS_MAX; i++) {
        slope = submissions + fmin(1, share) * slope;
        submissions = 1 + fmin(1, share) * submissions;
    }
    for (size_t r = 0; r < sizeof(repeated) / sizeof(repeated[0]); r++) {
        double mean = mean_of(seeds, n, repeated[r]);
        // The second term has a mean of 0. It carries the error of `share` (the delta method).
        for (uint64_t i = 0; i < n; i++) {
            seeds[i].of[repeated[r]] =
                submissions * seeds[i].of[repeated[r]] +
                slope * mean * (seeds[i].of[ADVISE_TOTAL_UNFINISHED] - share);
        }
    }
}

// `strata` has a run of each seed, and gives its position.
static double margin_of(const struct seed_totals *seeds, const struct database_runs *strata,
                        enum advise_total total)
{
    double *values = util_calloc(strata->n, sizeof(*values));
    uint32_t *positions = util_calloc(strata->n, sizeof(*positions));
    for (uint64_t i = 0; i < strata->n; i++) {
        values[i] = seeds[i].of[total];
        positions[i] = strata->runs[i].position;
    }
    double margin = stats_stratified_half_width(values, positions, strata->n, STATS_CONFIDENCE);
    free(values);
    free(positions);
    return margin;
}

// Adds the time by which the options clearly lengthen a run without a failure. A speed-up is not
// credited, because the model divides work among more subtasks without overhead.
static void add_slowdown(const struct estimation *e, uint32_t index, struct seed_totals *seeds)
{
    const struct advise_cell *before = e->current.of[SCENARIO_FAILURE_NONE];
    const struct advise_cell *after = e->single.of[SCENARIO_FAILURE_NONE];
    const struct database_runs *current = advise_cell_runs(before, index);
    const struct database_runs *changed = advise_cell_runs(after, index);
    const struct stats_difference added =
        advise_compare_job(before, after, index).costs[RUN_COST_FAULTLESS];

    if (!(added.mean > CLEAR_MARGINS * (added.interval.high - added.mean))) {
        return;
    }
    for (uint64_t i = 0; i < changed->n; i++) {
        const bool is_paired = i < current->n && current->runs[i].has_cost[RUN_COST_FAULTLESS] &&
                               changed->runs[i].has_cost[RUN_COST_FAULTLESS];
        const double added_ns = is_paired ? cost_of(&changed->runs[i], RUN_COST_FAULTLESS) -
                                                cost_of(&current->runs[i], RUN_COST_FAULTLESS)
                                          : added.mean;

        seeds[i].of[ADVISE_TOTAL_DELAY_NS] += added_ns;
        seeds[i].of[ADVISE_TOTAL_ADDED_SLOT_NS] = added_ns * (double)e->schedule->slots[index];
    }
}

// The price of each seed, so that its margin has the errors of all its parts.
static void add_prices(const struct advise_rates *rates, struct seed_totals *seeds, uint64_t n)
{
    for (struct seed_totals *seed = seeds; seed < seeds + n; seed++) {
        const double slot_ns =
            seed->of[ADVISE_TOTAL_LOST_NS] + seed->of[ADVISE_TOTAL_ADDED_SLOT_NS];

        seed->of[ADVISE_TOTAL_NANOUSD] =
            slot_ns / (double)NS_PER_HOUR * rates->slot_hour_usd * 1e9 +
            seed->of[ADVISE_TOTAL_LOG_NANOUSD];
    }
}

static struct advise_exposure exposure_of(const struct estimation *e, uint32_t index)
{
    return advise_exposure_of(e->rates, e->schedule->durations_ns[index],
                              e->schedule->workers[index]);
}

// The runs with the scenario's faults are then those without a failure at a rate.
static bool counts_history(const struct estimation *e, uint32_t index)
{
    return advise_job_has_history(e->job, index) && !e->lacks_faults;
}

static struct advise_history history_of(const struct estimation *e, uint32_t index)
{
    if (e->job->fleet.histories != NULL) {
        return e->job->fleet.histories[index];
    }
    // The period of a single job's schedule is already that of the estimate.
    return (struct advise_history){.is_random = true,
                                   .failures = run_history_failures_per_run(
                                       &e->job->scenario.config, e->schedule->durations_ns[index])};
}

static struct advise_monthly estimate_job(const struct estimation *e, uint32_t index)
{
    const struct advise_history history =
        counts_history(e, index) ? history_of(e, index) : (struct advise_history){0};
    const int64_t period_ns = history.every_ns > 0 ? history.every_ns : e->schedule->period_ns;
    struct advise_exposure exposure = exposure_of(e, index);
    const struct database_runs *usual =
        advise_cell_runs(e->single.of[SCENARIO_FAILURE_NONE], index);
    double spared =
        advise_needs_sequences(&exposure) ? det_exp(-exposure.total) : 1 - exposure.total;
    struct advise_monthly month = {.runs = (double)ADVISE_NS_PER_MONTH / (double)period_ns};
    struct seed_totals *seeds = util_calloc(usual->n + 1, sizeof(*seeds));
    bool is_complete = exposure.total <= ADVISE_SEQUENCE_EXPOSURE_MAX && usual->n > 0 &&
                       (advise_job_has_history(e->job, index) || e->job->input.rates.types != 0);
    for (uint64_t i = 0; i < usual->n; i++) {
        add_run(e, &seeds[i], history.is_random ? spared - 1 : spared, &usual->runs[i]);
    }
    const struct database_runs *own =
        advise_cell_runs(e->single.of[SCENARIO_FAILURE_SCENARIO], index);

    is_complete = is_complete && (!history.is_random || own->n == usual->n);
    for (uint64_t i = 0; is_complete && history.is_random && i < own->n; i++) {
        add_run(e, &seeds[i], 1, &own->runs[i]);
    }
    for (enum scenario_failure_type type = 0; is_complete && type < SCENARIO_FAILURE_COUNT;
         type++) {
        is_complete =
            exposure.of[type] <= 0 || add_type(e, index, &exposure, type, seeds, usual->n);
    }
    if (is_complete) {
        add_resubmissions(seeds, usual->n);
        add_slowdown(e, index, seeds);
        add_prices(e->rates, seeds, usual->n);
    }
    // With a history, the usual runs have plain starts, and so no positions.
    const struct database_runs *strata = history.is_random ? own : usual;

    for (enum advise_total total = 0; is_complete && total < ADVISE_TOTALS; total++) {
        month.totals[total] = month.runs * mean_of(seeds, usual->n, total);
        month.margins[total] = month.runs * margin_of(seeds, strata, total);
    }
    free(seeds);
    month.failures = month.runs * exposure.total;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        month.failures_of[type] = month.runs * exposure.of[type];
    }
    month.failures_of[SCENARIO_FAILURE_SCENARIO] = month.runs * history.failures;
    month.failures += month.runs * history.failures;
    return is_complete ? month : (struct advise_monthly){.runs = 0};
}

void advise_monthly_estimate(struct advise_job *job, const struct advise_variant *variant,
                             const struct advise_schedule *schedule, struct advise_monthly *by_job)
{
    const unsigned none = ADVISE_ONLY(SCENARIO_FAILURE_NONE);
    struct estimation e = {.job = job,
                           .schedule = schedule,
                           .rates = advise_variant_rates(job, variant),
                           .lacks_faults = variant->lacks_faults};
    struct advise_variant sequences = *variant;
    bool has_sequences = false;
    bool has_history = false;
    for (uint32_t i = 0; i < job->fleet.n_jobs; i++) {
        struct advise_exposure exposure = exposure_of(&e, i);
        has_sequences = has_sequences || advise_needs_sequences(&exposure);
        has_history = has_history || counts_history(&e, i);
    }
    sequences.durations_ns = schedule->durations_ns;
    sequences.singles = &e.single;
    e.current = advise_simulate(
        job, &(struct advise_variant){.runs = variant->runs, .lacks_faults = variant->lacks_faults},
        none);
    e.single = advise_simulate(job, variant,
                               job->input.rates.types | none |
                                   (has_history ? ADVISE_ONLY(SCENARIO_FAILURE_SCENARIO) : 0));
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
    for (int i = 0; i < ADVISE_TOTALS; i++) {
        // Jobs share their seeds, so their errors are taken to add up in full.
        sum->totals[i] += month->totals[i];
        sum->margins[i] += month->margins[i];
    }
}
