// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/statistics/compare.h"

#include <stdlib.h>
#include <string.h>

#include <gsl/gsl_sort.h>

#include "results/run/many.h"
#include "util/allocate.h"
#include "util/sort.h"

void results_sample_spread(const struct results_sample *sample, struct results_spread *spread)
{
    struct results_moments moments;
    struct results_interval interval;

    results_sample_moments(sample, &moments);
    results_sample_mean_interval(sample, RESULTS_CONFIDENCE, &interval);
    *spread = (struct results_spread){.n = sample->n,
                                      .min = sample->min,
                                      .max = sample->max,
                                      .mean = moments.mean,
                                      .sd = moments.sd,
                                      .low_95 = interval.low,
                                      .high_95 = interval.high,
                                      .p5 = results_sample_quantile(sample, 0.05),
                                      .p50 = results_sample_quantile(sample, 0.5),
                                      .p95 = results_sample_quantile(sample, 0.95),
                                      .p99 = results_sample_quantile(sample, 0.99)};
}

// Runs without a position are not stratified.
static const uint32_t *if_stratified(const uint32_t *positions)
{
    return positions != NULL && positions[0] != 0 ? positions : NULL;
}

struct results_spread results_spread_of_means(double *means, uint32_t *positions, size_t n)
{
    struct results_sample sample = {.above = means, .sorted = util_calloc(n + 1, sizeof(double))};
    struct results_spread spread;

    for (size_t i = 0; i < n; i++) {
        if (positions != NULL) {
            positions[sample.n] = positions[i];
        }
        if (isfinite(means[i])) {
            sample.sorted[sample.n] = means[i];
            means[sample.n++] = means[i];
        }
    }
    gsl_sort(sample.sorted, 1, sample.n);
    sample.min = llround(floor(sample.sorted[0]));
    sample.max = sample.n > 0 ? llround(ceil(sample.sorted[sample.n - 1])) : 0;
    sample.positions = if_stratified(positions);
    results_sample_spread(&sample, &spread);
    spread.mean = sample.n > 0 ? spread.mean : 0;
    free(sample.sorted);
    return spread;
}

// --- one set of runs -----------------------------------------------------------------------------

struct results_spread results_summarize_cost(const struct results_observation *runs, size_t n,
                                             enum results_cost cost, unsigned filter)
{
    int64_t *values = util_calloc(n + 1, sizeof(*values));
    uint32_t *positions = util_calloc(n + 1, sizeof(*positions));
    struct results_sample sample;
    struct results_spread spread;
    size_t known = 0;

    for (size_t i = 0; i < n; i++) {
        if (results_has_cost(&runs[i], cost, filter)) {
            values[known] = runs[i].costs[cost];
            positions[known++] = runs[i].position;
        }
    }
    results_sample_init(&sample, values, known);
    sample.positions = if_stratified(positions);
    results_sample_spread(&sample, &spread);
    results_sample_release(&sample);
    free(positions);
    free(values);
    return spread;
}

struct results_outcomes results_summarize_outcomes(const struct results_observation *runs, size_t n)
{
    struct results_outcomes outcomes = {0};

    for (size_t i = 0; i < n; i++) {
        results_outcomes_add(&outcomes, runs[i].outcome, runs[i].cause);
        outcomes.has_early_cut |= runs[i].is_cut_early;
        outcomes.left_rows += runs[i].has_wrong_output && !results_has_finished(&runs[i]);
    }
    return outcomes;
}

void results_summarize_runs(const struct results_observation *runs, size_t n, int64_t deadline_ns,
                            struct results_summary *summary)
{
    *summary = (struct results_summary){.outcomes = results_summarize_outcomes(runs, n),
                                        .deadline_ns = deadline_ns};
    for (size_t i = 0; i < n; i++) {
        summary->deadline_missed += results_misses_deadline(&runs[i], deadline_ns);
    }
    for (enum results_cost cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        summary->costs[cost] = results_summarize_cost(runs, n, cost, 0);
    }
}

// Skips the records that are NULL, and leaves the number of the others in `n`.
static struct results_observation *observe_all(const struct results_record *const *records,
                                               size_t *n)
{
    struct results_observation *runs = util_calloc(*n + 1, sizeof(*runs));
    size_t known = 0;

    for (size_t i = 0; i < *n; i++) {
        if (records[i] != NULL) {
            runs[known++] = results_observe(records[i], i);
        }
    }
    *n = known;
    return runs;
}

void results_summarize(const struct results_record *const *records, size_t n,
                       struct results_summary *summary)
{
    struct results_observation *runs = observe_all(records, &n);

    results_summarize_runs(runs, n, 0, summary);
    free(runs);
}

void results_many_summarize(const struct results_many *many, struct results_many_summary *summary)
{
    size_t n = many->n;
    struct results_observation *runs = observe_all(many->records, &n);

    results_many_count(many, summary);
    results_summarize_runs(runs, n, many->deadline_ns, &summary->overall);
    if (many->scenario->config.history.is_random) {
        summary->hit_delay =
            results_summarize_cost(runs, n, RESULTS_COST_EFFECTIVE_DELAY, RESULTS_HIT);
    }
    free(runs);
}

// --- two sets of values --------------------------------------------------------------------------

bool results_is_clear(double difference, struct results_interval interval, double baseline_mean)
{
    return (interval.low > 0.0 || interval.high < 0.0) &&
           fabs(difference) >= RESULTS_CLEAR_SHARE * fabs(baseline_mean);
}

static struct results_spread spread_of_pairs(const int64_t *baseline, const int64_t *candidate,
                                             const uint32_t *positions, size_t n,
                                             enum results_method method)
{
    struct results_sample differences;
    struct results_spread spread;

    results_differences_init(&differences, candidate, baseline, n);
    differences.positions = positions;
    differences.method = method;
    results_sample_spread(&differences, &spread);
    results_sample_release(&differences);
    return spread;
}

void results_difference_of(const int64_t *baseline, const int64_t *candidate,
                           const uint32_t *positions, size_t n, enum results_method method,
                           struct results_difference *difference)
{
    const struct results_spread change = spread_of_pairs(baseline, candidate, positions, n, method);
    struct results_sample before;
    struct results_moments base;

    results_sample_init(&before, baseline, n);
    results_sample_moments(&before, &base);
    results_sample_release(&before);
    *difference = (struct results_difference){.n = n,
                                              .baseline_mean = base.mean,
                                              .mean = change.mean,
                                              .sd = change.sd,
                                              .interval = {change.low_95, change.high_95},
                                              .any = change.min != 0 || change.max != 0};
    difference->percent = results_change_of_pairs(baseline, candidate, positions, n);
    difference->clear = results_is_clear(change.mean, difference->interval, base.mean);
}

void results_difference_of_samples(const int64_t *baseline, size_t n_baseline,
                                   const int64_t *candidate, size_t n_candidate,
                                   struct results_difference *difference)
{
    struct results_sample before;
    struct results_sample after;
    struct results_moments moments;
    results_sample_init(&before, baseline, n_baseline);
    results_sample_init(&after, candidate, n_candidate);

    results_sample_moments(&before, &moments);
    *difference =
        (struct results_difference){.n = n_baseline < n_candidate ? n_baseline : n_candidate,
                                    .baseline_mean = moments.mean,
                                    .sd = RESULTS_UNKNOWN};
    results_difference_interval(&after, &before, RESULTS_CONFIDENCE, &difference->mean,
                                &difference->interval);
    difference->percent = results_change_of_samples(&before, &after);
    difference->any = fabs(difference->mean) > 0;
    difference->clear = results_is_clear(difference->mean, difference->interval, moments.mean);
    results_sample_release(&before);
    results_sample_release(&after);
}

// --- two sets of runs ----------------------------------------------------------------------------

enum side { BASELINE, CANDIDATE, SIDES };

// A cost, or with `least` above FINISHED the outcomes that are at least as severe.
struct measure {
    enum results_cost cost;
    unsigned filter;
    enum model_outcome least;
    bool counts_leftovers; // the wrong output of a failed run counts too
};

static bool has_value(const struct results_observation *run, struct measure measure)
{
    return measure.least != MODEL_OUTCOME_FINISHED ||
           results_has_cost(run, measure.cost, measure.filter);
}

static int64_t value_of(const struct results_observation *run, struct measure measure)
{
    if (measure.least == MODEL_OUTCOME_FINISHED) {
        return run->costs[measure.cost];
    }
    return run->outcome >= measure.least || (measure.counts_leftovers && run->has_wrong_output);
}

struct pairing {
    bool is_paired; // runs with the same index then have the same seed
    const struct results_observation **runs[SIDES];
    size_t n[SIDES];
    int64_t *values[SIDES]; // of one measure
    size_t n_values[SIDES];
    uint32_t *positions;
};

static bool has_smaller_seed(const void *a, const void *b, const void *context)
{
    (void)context;
    return (*(const struct results_observation *const *)a)->seed <
           (*(const struct results_observation *const *)b)->seed;
}

// Keeps only the runs with common seeds, unless there are none.
static void pair_by_seed(struct pairing *p)
{
    const struct results_observation **a = p->runs[BASELINE];
    const struct results_observation **b = p->runs[CANDIDATE];
    size_t n = 0;

    for (int side = 0; side < SIDES; side++) {
        util_sort((void *)p->runs[side], p->n[side], sizeof(const struct results_observation *),
                  has_smaller_seed, NULL);
    }
    for (size_t i = 0, k = 0; i < p->n[BASELINE] && k < p->n[CANDIDATE];) {
        if (a[i]->seed == b[k]->seed) {
            a[n] = a[i++];
            b[n++] = b[k++];
        } else if (a[i]->seed < b[k]->seed) {
            i++;
        } else {
            k++;
        }
    }
    p->is_paired = n > 0 || p->n[BASELINE] == 0 || p->n[CANDIDATE] == 0;
    if (p->is_paired) {
        p->n[BASELINE] = p->n[CANDIDATE] = n;
    }
}

static struct pairing pair(const struct results_observation *baseline, size_t n_baseline,
                           const struct results_observation *candidate, size_t n_candidate)
{
    const struct results_observation *const sets[SIDES] = {baseline, candidate};
    const size_t room = (n_baseline > n_candidate ? n_baseline : n_candidate) + 1;
    struct pairing p = {.n = {n_baseline, n_candidate},
                        .positions = util_calloc(room, sizeof(*p.positions))};

    for (int side = 0; side < SIDES; side++) {
        p.runs[side] = util_calloc(room, sizeof(const struct results_observation *));
        p.values[side] = util_calloc(room, sizeof(*p.values[side]));
        for (size_t i = 0; i < p.n[side]; i++) {
            p.runs[side][i] = &sets[side][i];
        }
    }
    pair_by_seed(&p);
    return p;
}

static void release_pairing(struct pairing *p)
{
    for (int side = 0; side < SIDES; side++) {
        free((void *)p->runs[side]);
        free(p->values[side]);
    }
    free(p->positions);
}

static struct results_difference compare_values(const struct pairing *p, enum results_method method)
{
    struct results_difference difference;

    if (p->is_paired) {
        results_difference_of(p->values[BASELINE], p->values[CANDIDATE],
                              if_stratified(p->positions), p->n_values[BASELINE], method,
                              &difference);
    } else {
        results_difference_of_samples(p->values[BASELINE], p->n_values[BASELINE],
                                      p->values[CANDIDATE], p->n_values[CANDIDATE], &difference);
    }
    return difference;
}

// A pair counts only if both runs have a value.
static void take_values(struct pairing *p, struct measure measure)
{
    for (int side = 0; side < SIDES; side++) {
        p->n_values[side] = 0;
        for (size_t i = 0; i < p->n[side]; i++) {
            const struct results_observation *run = p->runs[side][i];

            if (has_value(run, measure) &&
                (!p->is_paired || has_value(p->runs[1 - side][i], measure))) {
                p->positions[p->n_values[side]] = run->position;
                p->values[side][p->n_values[side]++] = value_of(run, measure);
            }
        }
    }
}

static void compare_outcomes(struct pairing *p, enum model_outcome least, bool counts_leftovers,
                             struct results_shift *shift)
{
    take_values(p, (struct measure){.least = least, .counts_leftovers = counts_leftovers});
    shift->n_before = (uint32_t)p->n[BASELINE];
    shift->n_after = (uint32_t)p->n[CANDIDATE];
    for (int side = 0; side < SIDES; side++) {
        for (size_t i = 0; i < p->n[side]; i++) {
            *(side == BASELINE ? &shift->before : &shift->after) += (uint32_t)p->values[side][i];
        }
    }
    // This interval is only a test against zero, and such a test needs no correction.
    shift->share = compare_values(p, RESULTS_STUDENT);
    for (size_t i = 0; p->is_paired && i < p->n[BASELINE]; i++) {
        shift->added += p->values[CANDIDATE][i] > p->values[BASELINE][i];
        shift->removed += p->values[CANDIDATE][i] < p->values[BASELINE][i];
    }
    if (!p->is_paired && shift->share.any) {
        *(shift->share.mean > 0 ? &shift->added : &shift->removed) =
            (uint32_t)llround(fabs(shift->share.mean) * (double)shift->share.n);
    }
}

void results_compare_runs(const struct results_observation *baseline, size_t n_baseline,
                          const struct results_observation *candidate, size_t n_candidate,
                          struct results_comparison *comparison)
{
    results_compare_runs_with(baseline, n_baseline, candidate, n_candidate, RESULTS_SATTERTHWAITE,
                              RESULTS_COMPARE_ALL, comparison);
}

void results_compare_runs_with(const struct results_observation *baseline, size_t n_baseline,
                               const struct results_observation *candidate, size_t n_candidate,
                               enum results_method method, unsigned parts,
                               struct results_comparison *comparison)
{
    _Static_assert(MODEL_OUTCOME_FINISHED < MODEL_OUTCOME_FAILED &&
                       MODEL_OUTCOME_FAILED < MODEL_OUTCOME_HUNG &&
                       MODEL_OUTCOME_HUNG < MODEL_OUTCOME_WRONG_OUTPUT,
                   "outcomes are ordered by severity");
    struct pairing p = pair(baseline, n_baseline, candidate, n_candidate);

    *comparison = (struct results_comparison){
        .is_paired = p.is_paired,
        .pairs = (uint32_t)p.n[p.n[BASELINE] < p.n[CANDIDATE] ? BASELINE : CANDIDATE]};
    if ((parts & RESULTS_COMPARE_OUTCOMES) != 0) {
        compare_outcomes(&p, MODEL_OUTCOME_FAILED, false, &comparison->bad);
        compare_outcomes(&p, MODEL_OUTCOME_HUNG, false, &comparison->hung);
        compare_outcomes(&p, MODEL_OUTCOME_WRONG_OUTPUT, false, &comparison->wrong);
        compare_outcomes(&p, MODEL_OUTCOME_WRONG_OUTPUT, true, &comparison->any_wrong);
    }
    for (enum results_cost cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        if ((parts & RESULTS_COMPARE_COST(cost)) != 0) {
            take_values(&p, (struct measure){.cost = cost});
            comparison->costs[cost] = compare_values(&p, method);
        }
    }
    release_pairing(&p);
}

struct results_spread results_summarize_pairs(const struct results_observation *baseline,
                                              size_t n_baseline,
                                              const struct results_observation *candidate,
                                              size_t n_candidate, enum results_cost cost,
                                              unsigned filter)
{
    struct pairing p = pair(baseline, n_baseline, candidate, n_candidate);

    take_values(&p, (struct measure){.cost = cost, .filter = filter});
    const struct results_spread spread =
        spread_of_pairs(p.values[BASELINE], p.values[CANDIDATE], if_stratified(p.positions),
                        p.is_paired ? p.n_values[BASELINE] : 0, RESULTS_SATTERTHWAITE);
    release_pairing(&p);
    return spread;
}

// --- many jobs -----------------------------------------------------------------------------------

// Comparisons take integers, so a weighted share of outcomes is passed in millionths.
#define SHARE_SCALE 1e6

// Jobs share their seeds and are therefore not independent. Each seed gives one weighted pair.
struct jobs {
    const struct results_cell *baseline, *candidate;
    uint32_t n;
    size_t n_seeds;
};

static struct results_difference weigh(const struct jobs *jobs, struct measure measure)
{
    const bool is_share = measure.least != MODEL_OUTCOME_FINISHED;
    const double scale = is_share ? SHARE_SCALE : 1;
    int64_t *before = util_calloc(2 * jobs->n_seeds + 1, sizeof(*before));
    int64_t *after = before + jobs->n_seeds;
    uint32_t *positions = util_calloc(jobs->n_seeds + 1, sizeof(*positions));
    struct results_difference difference;
    size_t n = 0;

    for (size_t seed = 0; seed < jobs->n_seeds; seed++) {
        double total = 0;
        double means[SIDES] = {0, 0};

        for (uint32_t job = 0; job < jobs->n; job++) {
            const struct results_cell *a = &jobs->baseline[job];
            const struct results_cell *b = &jobs->candidate[job];

            if (seed < a->n && seed < b->n && has_value(&a->runs[seed], measure) &&
                has_value(&b->runs[seed], measure)) {
                const double weight = fmax(1, (double)a->runs[seed].costs[RESULTS_COST_FAULTLESS]);

                total += weight;
                means[BASELINE] +=
                    weight / total *
                    (scale * (double)value_of(&a->runs[seed], measure) - means[BASELINE]);
                means[CANDIDATE] +=
                    weight / total *
                    (scale * (double)value_of(&b->runs[seed], measure) - means[CANDIDATE]);
                positions[n] = a->runs[seed].position;
            }
        }
        before[n] = llround(means[BASELINE]);
        after[n] = llround(means[CANDIDATE]);
        n += total > 0;
    }
    results_difference_of(before, after, positions, n,
                          is_share ? RESULTS_STUDENT : RESULTS_SATTERTHWAITE, &difference);
    difference.baseline_mean /= scale;
    difference.mean /= scale;
    difference.sd /= scale;
    difference.interval.low /= scale;
    difference.interval.high /= scale;
    free(before);
    free(positions);
    return difference;
}

static struct results_shift weigh_outcomes(const struct jobs *jobs, enum model_outcome least)
{
    struct results_shift sum = {.share = weigh(jobs, (struct measure){.least = least})};

    for (uint32_t job = 0; job < jobs->n; job++) {
        struct pairing p = pair(jobs->baseline[job].runs, jobs->baseline[job].n,
                                jobs->candidate[job].runs, jobs->candidate[job].n);
        struct results_shift shift = {0};

        compare_outcomes(&p, least, false, &shift);
        sum.before += shift.before;
        sum.after += shift.after;
        sum.added += shift.added;
        sum.removed += shift.removed;
        release_pairing(&p);
    }
    return sum;
}

void results_compare_jobs(const struct results_cell *baseline, const struct results_cell *candidate,
                          uint32_t n, struct results_comparison *comparison)
{
    struct jobs jobs = {baseline, candidate, n, 0};
    uint32_t n_with_runs = 0;
    uint32_t last = 0;

    for (uint32_t job = 0; job < n; job++) {
        n_with_runs += baseline[job].n > 0;
        last = baseline[job].n > 0 ? job : last;
    }
    if (n_with_runs <= 1) {
        results_compare_runs(baseline[last].runs, baseline[last].n, candidate[last].runs,
                             candidate[last].n, comparison);
        return;
    }
    jobs.n_seeds = baseline[last].n;
    *comparison =
        (struct results_comparison){.pairs = (uint32_t)jobs.n_seeds,
                                    .is_paired = true,
                                    .bad = weigh_outcomes(&jobs, MODEL_OUTCOME_FAILED),
                                    .hung = weigh_outcomes(&jobs, MODEL_OUTCOME_HUNG),
                                    .wrong = weigh_outcomes(&jobs, MODEL_OUTCOME_WRONG_OUTPUT)};
    for (enum results_cost cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        comparison->costs[cost] = weigh(&jobs, (struct measure){.cost = cost});
    }
}

// --- verdicts ------------------------------------------------------------------------------------

static bool rises(const struct results_shift *shift)
{
    return shift->added > shift->removed;
}

enum results_preference results_judge_outcomes_by(const struct results_comparison *comparison,
                                                  results_shift_test *test, const void *context)
{
    enum results_preference wrong = test(&comparison->wrong, context);
    enum results_preference bad = test(&comparison->bad, context);

    if (wrong == RESULTS_CLEARLY_WORSE || bad == RESULTS_CLEARLY_WORSE) {
        return RESULTS_CLEARLY_WORSE;
    }
    if (bad == RESULTS_CLEARLY_BETTER || wrong == RESULTS_CLEARLY_BETTER) {
        return rises(&comparison->wrong) ? RESULTS_NO_CLEAR_DIFFERENCE : RESULTS_CLEARLY_BETTER;
    }
    return test(&comparison->hung, context) == RESULTS_CLEARLY_WORSE ? RESULTS_CLEARLY_WORSE
                                                                     : RESULTS_NO_CLEAR_DIFFERENCE;
}

double results_slowdown(const struct results_comparison *comparison)
{
    const struct results_difference *duration = &comparison->costs[RESULTS_COST_FAULTLESS];
    return duration->n > 0 && duration->baseline_mean > 0 ? duration->mean / duration->baseline_mean
                                                          : 0;
}

double results_negligible_ns(double duration_ns)
{
    return fmax(1e9, duration_ns / 1000); // a second, or a thousandth of the job
}
