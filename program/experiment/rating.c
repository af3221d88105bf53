// SPDX-License-Identifier: GPL-3.0-or-later
#include "experiment/rating.h"

#include <gsl/gsl_cdf.h>
#include <math.h>
#include <stdlib.h>

#include "experiment/design.h"
#include "util/allocate.h"
#include "util/sort.h"

#define SIGN_TEST_LEVEL 0.01  // one-sided, so 7 added runs and no removed one are enough
#define CLEAR_RISE_ONE_IN 20u // a larger rise of wrong output needs no test

uint64_t rating_with_duplicates(uint64_t accepted_causes, bool accepts_duplicates)
{
    const uint64_t bit = UINT64_C(1) << MODEL_ROOT_SINK_TWICE;

    return accepts_duplicates ? accepted_causes | bit : accepted_causes & ~bit;
}

// Missing rows hide the duplicates of the same run, so they always count. The cause of a failed run
// is that of its failure, and the rows that it has left come from its sink.
bool rating_is_wrong(const struct run_observation *run, uint64_t accepted_causes)
{
    const enum model_root_cause cause = run_has_finished(run) ? run->cause : MODEL_ROOT_SINK_TWICE;

    return run->has_wrong_output && (run->lacks_rows || (accepted_causes >> cause & 1) == 0);
}

// --- shares of the runs --------------------------------------------------------------------------

enum side { BEFORE, AFTER, SIDES };

struct tally {
    enum rating_measure measure;
    uint64_t accepted_causes;
    uint32_t runs[SIDES], bad[SIDES];
    uint32_t only[SIDES]; // the pairs in which only that side is bad
    bool lacks_pairs;     // the sides of some job share no seed
};

static bool is_bad(const struct tally *tally, const struct run_observation *run)
{
    return tally->measure == RATING_FAILED
               ? !run_has_finished(run)
               : run_has_finished(run) && rating_is_wrong(run, tally->accepted_causes);
}

// A weighted run stands for two, and a run of a history that meets no failure for none.
static void count_pair(struct tally *tally, const struct run_observation *const runs[SIDES],
                       bool replays_history)
{
    uint32_t bad[SIDES] = {0, 0};
    uint32_t n_counted = 0;

    for (enum side side = BEFORE; side < SIDES; side++) {
        struct run_observation counted[2];
        const uint32_t n =
            runs[side] != NULL ? experiment_counted_runs(runs[side], replays_history, counted) : 0;

        for (uint32_t i = 0; i < n; i++) {
            bad[side] += is_bad(tally, &counted[i]);
        }
        n_counted = n > n_counted ? n : n_counted;
    }
    for (enum side side = BEFORE; side < SIDES; side++) {
        tally->runs[side] += runs[side] != NULL ? n_counted : 0;
        tally->bad[side] += bad[side];
        tally->only[side] += bad[side] > bad[1 - side] ? bad[side] - bad[1 - side] : 0;
    }
}

static bool has_smaller_seed(const void *a, const void *b, const void *context)
{
    (void)context;
    return (*(const struct run_observation *const *)a)->seed <
           (*(const struct run_observation *const *)b)->seed;
}

// The caller frees the array.
static const struct run_observation **sort_by_seed(const struct rating_cell *cell)
{
    const struct run_observation **runs = util_calloc(cell->n + 1, sizeof(void *));

    for (size_t i = 0; i < cell->n; i++) {
        runs[i] = &cell->runs[i];
    }
    util_sort((void *)runs, cell->n, sizeof(void *), has_smaller_seed, NULL);
    return runs;
}

static void count_job(struct tally *tally, const struct rating_cell *before,
                      const struct rating_cell *after)
{
    const struct run_observation **a = sort_by_seed(before);
    const struct run_observation **b = sort_by_seed(after);
    bool has_pairs = before->n == 0 || after->n == 0;

    for (size_t i = 0, k = 0; i < before->n && k < after->n;) {
        if (a[i]->seed == b[k]->seed) {
            count_pair(tally, (const struct run_observation *[]){a[i++], b[k++]},
                       before->replays_history);
            has_pairs = true;
        } else if (a[i]->seed < b[k]->seed) {
            i++;
        } else {
            k++;
        }
    }
    for (size_t i = 0; !has_pairs && i < before->n; i++) {
        count_pair(tally, (const struct run_observation *[]){a[i], NULL}, before->replays_history);
    }
    for (size_t i = 0; !has_pairs && i < after->n; i++) {
        count_pair(tally, (const struct run_observation *[]){NULL, b[i]}, after->replays_history);
    }
    tally->lacks_pairs |= !has_pairs;
    free((void *)a);
    free((void *)b);
}

// The sign test of the pairs. Without pairs, it is Fisher's exact test.
static bool has_clearly_more(const struct tally *tally, enum side side)
{
    const uint32_t own = tally->only[side];
    const uint32_t other = tally->only[1 - side];

    if (tally->lacks_pairs) {
        return own > 0 &&
               gsl_cdf_hypergeometric_Q(own - 1, tally->runs[side], tally->runs[1 - side],
                                        own + other) <= SIGN_TEST_LEVEL;
    }
    return own > other && gsl_cdf_binomial_P(other, 0.5, own + other) <= SIGN_TEST_LEVEL;
}

// The upper confidence limit of the rise, at the level of the sign test.
static double largest_rise_of(const struct tally *tally, double rise)
{
    const double error = sqrt(tally->only[BEFORE] + tally->only[AFTER]) / tally->runs[AFTER];

    return rise + gsl_cdf_ugaussian_Qinv(SIGN_TEST_LEVEL) * error;
}

static struct rating_change rate_share(const struct tally *tally)
{
    const uint64_t n_before = tally->runs[BEFORE];
    const uint64_t n_after = tally->runs[AFTER];

    if (n_before == 0 || n_after == 0) {
        return (struct rating_change){0};
    }
    const bool rises_far =
        tally->measure == RATING_WRONG &&
        CLEAR_RISE_ONE_IN * (tally->bad[AFTER] * n_before) >
            CLEAR_RISE_ONE_IN * (tally->bad[BEFORE] * n_after) + n_before * n_after;
    struct rating_change change = {.state = CLAIM_UNCLEAR,
                                   .before = tally->bad[BEFORE] / (double)n_before,
                                   .after = tally->bad[AFTER] / (double)n_after};

    if (rises_far || has_clearly_more(tally, AFTER)) {
        change.state = CLAIM_WORSE;
    } else if (has_clearly_more(tally, BEFORE)) {
        change.state = CLAIM_BETTER;
    } else if (tally->only[BEFORE] + tally->only[AFTER] == 0) {
        change.state = CLAIM_SAME;
    } else if (change.after > change.before) {
        change.may_rise_far =
            CLEAR_RISE_ONE_IN * largest_rise_of(tally, change.after - change.before) > 1;
    }
    return change;
}

// --- means ---------------------------------------------------------------------------------------

static const enum run_cost costs[RATING_MEASURES] = {[RATING_LOST_WORK] = RUN_COST_LOST_WORK,
                                                     [RATING_DELAY] = RUN_COST_EFFECTIVE_DELAY,
                                                     [RATING_DURATION] = RUN_COST_MAKESPAN,
                                                     [RATING_BYTES] = RUN_COST_BYTES,
                                                     [RATING_REQUESTS] = RUN_COST_REQUESTS};

static struct stats_comparison compare_costs(const struct rating_cell *before,
                                             const struct rating_cell *after, uint32_t n_jobs,
                                             unsigned measures)
{
    struct stats_comparison comparison;
    unsigned parts = STATS_COMPARE_COST(RUN_COST_FAULTLESS);

    for (enum rating_measure m = RATING_LOST_WORK; m < RATING_MEASURES; m++) {
        parts |= (measures & RATING_ONLY(m)) != 0 ? STATS_COMPARE_COST(costs[m]) : 0;
    }
    if (n_jobs == 1) {
        stats_compare_runs_with(before->runs, before->n, after->runs, after->n, STATS_SATTERTHWAITE,
                                parts, &comparison);
        return comparison;
    }
    struct stats_cell *cells = util_calloc(2 * (size_t)n_jobs + 1, sizeof(*cells));

    for (uint32_t i = 0; i < n_jobs; i++) {
        cells[i] = (struct stats_cell){before[i].runs, before[i].n};
        cells[n_jobs + i] = (struct stats_cell){after[i].runs, after[i].n};
    }
    stats_compare_jobs(cells, cells + n_jobs, n_jobs, &comparison);
    free(cells);
    return comparison;
}

static struct rating_change rate_cost(const struct stats_comparison *comparison,
                                      enum rating_measure measure)
{
    const struct stats_difference *difference = &comparison->costs[costs[measure]];
    const struct claim claim = claim_of_cost(difference);
    const double negligible_ns = stats_negligible_ns(
        comparison->costs[RUN_COST_FAULTLESS].baseline_mean, comparison->spared_share);
    const bool is_negligible = measure < RATING_BYTES && fabs(difference->mean) <= negligible_ns;

    if (difference->n == 0) {
        return (struct rating_change){0};
    }
    return (struct rating_change){.state = claim_is_clear(&claim) && is_negligible ? CLAIM_SAME
                                                                                   : claim.state,
                                  .before = difference->baseline_mean,
                                  .after = difference->baseline_mean + difference->mean};
}

// --- the whole change ----------------------------------------------------------------------------

// Returns whether one of the measures has this state.
static bool settle(struct rating *rating, unsigned measures, enum claim_state state)
{
    for (enum rating_measure m = 0; m < RATING_MEASURES; m++) {
        if ((measures & RATING_ONLY(m)) != 0 && rating->of[m].state == state) {
            rating->overall = state;
            rating->deciding = m;
            return true;
        }
    }
    return false;
}

static void conclude(struct rating *rating, bool compares_durations)
{
    const unsigned of_costs = compares_durations
                                  ? RATING_ONLY(RATING_DURATION)
                                  : RATING_ONLY(RATING_LOST_WORK) | RATING_ONLY(RATING_DELAY);
    const struct {
        unsigned measures;
        enum claim_state state;
    } order[] = {{RATING_OUTCOMES, CLAIM_WORSE},
                 {RATING_OUTCOMES, CLAIM_BETTER},
                 {of_costs, CLAIM_WORSE},
                 {of_costs, CLAIM_BETTER},
                 {RATING_OUTCOMES | of_costs, CLAIM_UNCLEAR},
                 {RATING_OUTCOMES | of_costs, CLAIM_SAME}};

    for (size_t i = 0; i < sizeof(order) / sizeof(order[0]); i++) {
        if (settle(rating, order[i].measures, order[i].state)) {
            return;
        }
    }
}

struct rating rating_of_change(const struct rating_cell *before, const struct rating_cell *after,
                               uint32_t n_jobs, struct rating_terms terms)
{
    const unsigned measures = terms.measures != 0 ? terms.measures : ~0u;
    struct rating rating = {0};

    for (enum rating_measure m = RATING_FAILED; m <= RATING_WRONG; m++) {
        struct tally tally = {.measure = m, .accepted_causes = terms.accepted_causes};

        for (uint32_t job = 0; (measures & RATING_ONLY(m)) != 0 && job < n_jobs; job++) {
            count_job(&tally, &before[job], &after[job]);
        }
        rating.of[m] = rate_share(&tally);
    }
    if ((measures & ~RATING_OUTCOMES) != 0) {
        const struct stats_comparison comparison = compare_costs(before, after, n_jobs, measures);

        for (enum rating_measure m = RATING_LOST_WORK; m < RATING_MEASURES; m++) {
            if ((measures & RATING_ONLY(m)) != 0) {
                rating.of[m] = rate_cost(&comparison, m);
            }
        }
    }
    conclude(&rating, terms.compares_durations);
    return rating;
}

bool rating_is_clear(const struct rating *rating, enum rating_measure measure)
{
    return rating->of[measure].state == CLAIM_BETTER || rating->of[measure].state == CLAIM_WORSE;
}

bool rating_only_costs(const struct rating *rating)
{
    return rating->overall == CLAIM_WORSE && rating->deciding >= RATING_LOST_WORK;
}
