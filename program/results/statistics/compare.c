// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/statistics/compare.h"

#include <stdlib.h>
#include <string.h>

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

void results_spread_of(const int64_t *values, const uint32_t *positions, size_t n,
                       struct results_spread *spread)
{
    struct results_sample sample;
    results_sample_init(&sample, values, n);

    sample.positions = positions;
    results_sample_spread(&sample, spread);
    results_sample_release(&sample);
}

bool results_misses_deadline(const struct results_observation *run, int64_t deadline_ns)
{
    return deadline_ns > 0 && (!run->has_cost[RESULTS_COST_MAKESPAN] ||
                               run->costs[RESULTS_COST_MAKESPAN] > deadline_ns);
}

// Runs without a position are not stratified.
static const uint32_t *if_stratified(const uint32_t *positions)
{
    return positions[0] != 0 ? positions : NULL;
}

void results_summarize_runs(const struct results_observation *runs, size_t n, int64_t deadline_ns,
                            struct results_summary *summary)
{
    int64_t *values = util_calloc(n + 1, sizeof(*values));
    uint32_t *positions = util_calloc(n + 1, sizeof(*positions));

    memset(summary, 0, sizeof(*summary));
    summary->deadline_ns = deadline_ns;
    for (size_t i = 0; i < n; i++) {
        results_outcomes_add(&summary->outcomes, runs[i].outcome, runs[i].cause);
        summary->outcomes.has_early_cut |= runs[i].is_cut_early;
        summary->outcomes.left_rows +=
            runs[i].has_wrong_output && runs[i].outcome != MODEL_OUTCOME_WRONG_OUTPUT;
        summary->deadline_missed += results_misses_deadline(&runs[i], deadline_ns);
    }
    for (uint32_t cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        size_t known = 0;

        for (size_t i = 0; i < n; i++) {
            if (runs[i].has_cost[cost]) {
                values[known] = runs[i].costs[cost];
                positions[known++] = runs[i].position;
            }
        }
        results_spread_of(values, if_stratified(positions), known, &summary->costs[cost]);
    }
    free(positions);
    free(values);
}

static void summarize_records(const struct results_record *const *records, size_t n,
                              int64_t deadline_ns, struct results_summary *summary)
{
    struct results_observation *runs = util_calloc(n + 1, sizeof(*runs));
    size_t known = 0;

    memset(summary, 0, sizeof(*summary));
    for (size_t i = 0; i < n; i++) {
        if (records[i] != NULL) {
            runs[known++] = results_observe(records[i], i);
        }
    }
    results_summarize_runs(runs, known, deadline_ns, summary);

    free(runs);
}

void results_summarize(const struct results_record *const *records, size_t n,
                       struct results_summary *summary)
{
    summarize_records(records, n, 0, summary);
}

static void summarize_hit_delay(const struct results_many *many, struct results_spread *spread)
{
    int64_t *delays_ns = util_calloc((size_t)many->n + 1, sizeof(*delays_ns));
    size_t n = 0;

    for (uint32_t i = 0; many->scenario->config.history.is_random && i < many->n; i++) {
        const struct results_record *record = many->records[i];

        n += record != NULL && record->facts.values[RESULTS_COLUMN_history_failures].value > 0 &&
             results_record_cost(record, RESULTS_COST_EFFECTIVE_DELAY, &delays_ns[n]);
    }
    results_spread_of(delays_ns, NULL, n, spread);
    free(delays_ns);
}

void results_many_summarize(const struct results_many *many, struct results_many_summary *summary)
{
    results_many_count(many, summary);
    summarize_records(many->records, many->n, many->deadline_ns, &summary->overall);
    summarize_hit_delay(many, &summary->hit_delay);
}

bool results_is_clear(double difference, struct results_interval interval, double baseline_mean)
{
    return (interval.low > 0.0 || interval.high < 0.0) &&
           fabs(difference) >= RESULTS_CLEAR_SHARE * fabs(baseline_mean);
}

void results_difference_of(const int64_t *baseline, const int64_t *candidate,
                           const uint32_t *positions, size_t n, enum results_method method,
                           struct results_difference *difference)
{
    struct results_sample differences;
    struct results_spread base;
    struct results_spread change;
    results_differences_init(&differences, candidate, baseline, n);
    results_spread_of(baseline, NULL, n, &base);

    differences.positions = positions;
    differences.method = method;
    results_sample_spread(&differences, &change);
    *difference = (struct results_difference){.n = n,
                                              .baseline_mean = base.mean,
                                              .mean = change.mean,
                                              .sd = change.sd,
                                              .median = change.p50,
                                              .interval = {change.low_95, change.high_95},
                                              .any = change.min != 0 || change.max != 0};
    difference->percent = results_change_of_pairs(baseline, candidate, positions, n);
    difference->clear = results_is_clear(change.mean, difference->interval, base.mean);
    results_sample_release(&differences);
}

// --- two sets of runs ----------------------------------------------------------------------------

enum side { BASELINE, CANDIDATE, SIDES };

struct pairing {
    bool is_paired; // runs with the same index then have the same seed
    const struct results_observation **runs[SIDES];
    size_t n[SIDES];
    int64_t *values[SIDES]; // of one measure
    uint32_t *positions;
    enum results_method method;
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

// Compares the first n[side] values.
static void compare_values(const struct pairing *p, const size_t n[SIDES],
                           enum results_method method, struct results_difference *difference)
{
    if (!p->is_paired) {
        results_difference_of_samples(p->values[BASELINE], n[BASELINE], p->values[CANDIDATE],
                                      n[CANDIDATE], difference);
    } else {
        results_difference_of(p->values[BASELINE], p->values[CANDIDATE],
                              if_stratified(p->positions), n[BASELINE], method, difference);
    }
}

static void compare_cost(const struct pairing *p, uint32_t cost,
                         struct results_difference *difference)
{
    size_t n[SIDES] = {0, 0};

    for (int side = 0; side < SIDES; side++) {
        for (size_t i = 0; i < p->n[side]; i++) {
            const struct results_observation *run = p->runs[side][i];

            if (run->has_cost[cost] && (!p->is_paired || p->runs[1 - side][i]->has_cost[cost])) {
                p->positions[n[side]] = run->position;
                p->values[side][n[side]++] = run->costs[cost];
            }
        }
    }
    compare_values(p, n, p->method, difference);
}

static void compare_outcomes(const struct pairing *p, enum model_outcome least,
                             bool counts_leftovers, struct results_shift *shift)
{
    uint32_t counts[SIDES] = {0, 0};

    for (int side = 0; side < SIDES; side++) {
        for (size_t i = 0; i < p->n[side]; i++) {
            const struct results_observation *run = p->runs[side][i];
            const bool is_counted =
                run->outcome >= least || (counts_leftovers && run->has_wrong_output);

            p->values[side][i] = is_counted;
            p->positions[i] = run->position;
            counts[side] += is_counted;
        }
    }
    *shift = (struct results_shift){.before = counts[BASELINE],
                                    .after = counts[CANDIDATE],
                                    .n_before = (uint32_t)p->n[BASELINE],
                                    .n_after = (uint32_t)p->n[CANDIDATE]};
    // This interval is only a test against zero, and such a test needs no correction.
    compare_values(p, p->n, RESULTS_STUDENT, &shift->share);
    for (size_t i = 0; p->is_paired && i < p->n[BASELINE]; i++) {
        shift->added += p->values[CANDIDATE][i] > p->values[BASELINE][i];
        shift->removed += p->values[CANDIDATE][i] < p->values[BASELINE][i];
    }
    if (!p->is_paired && shift->share.any) {
        *(shift->share.mean > 0 ? &shift->added : &shift->removed) =
            (uint32_t)llround(fabs(shift->share.mean) * (double)shift->share.n);
    }
}

static void compare_pairing(struct pairing *p, unsigned parts,
                            struct results_comparison *comparison)
{
    _Static_assert(MODEL_OUTCOME_FINISHED < MODEL_OUTCOME_FAILED &&
                       MODEL_OUTCOME_FAILED < MODEL_OUTCOME_HUNG &&
                       MODEL_OUTCOME_HUNG < MODEL_OUTCOME_WRONG_OUTPUT,
                   "outcomes are ordered by severity");
    pair_by_seed(p);
    comparison->is_paired = p->is_paired;
    comparison->pairs = (uint32_t)p->n[p->n[BASELINE] < p->n[CANDIDATE] ? BASELINE : CANDIDATE];
    if ((parts & RESULTS_COMPARE_OUTCOMES) != 0) {
        compare_outcomes(p, MODEL_OUTCOME_FAILED, false, &comparison->bad);
        compare_outcomes(p, MODEL_OUTCOME_HUNG, false, &comparison->hung);
        compare_outcomes(p, MODEL_OUTCOME_WRONG_OUTPUT, false, &comparison->wrong);
        compare_outcomes(p, MODEL_OUTCOME_WRONG_OUTPUT, true, &comparison->any_wrong);
    }

    for (uint32_t cost = 0; cost < RESULTS_COST_COUNT; cost++) {
        if ((parts & RESULTS_COMPARE_COST(cost)) != 0) {
            compare_cost(p, cost, &comparison->costs[cost]);
        }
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
    const struct results_observation *const sets[SIDES] = {baseline, candidate};
    size_t room = (n_baseline > n_candidate ? n_baseline : n_candidate) + 1;
    struct pairing p = {.n = {n_baseline, n_candidate},
                        .method = method,
                        .positions = util_calloc(room, sizeof(*p.positions))};

    memset(comparison, 0, sizeof(*comparison));
    for (int side = 0; side < SIDES; side++) {
        p.runs[side] = util_calloc(room, sizeof(const struct results_observation *));
        p.values[side] = util_calloc(room, sizeof(*p.values[side]));
        for (size_t i = 0; i < p.n[side]; i++) {
            p.runs[side][i] = &sets[side][i];
        }
    }
    compare_pairing(&p, parts, comparison);
    for (int side = 0; side < SIDES; side++) {
        free((void *)p.runs[side]);
        free(p.values[side]);
    }
    free(p.positions);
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
