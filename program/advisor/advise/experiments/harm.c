// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/experiments/harm.h"

#include "sim/random.h"

// The added share of all failures that may end as a failed job.
#define TOLERANCE 0.05
#define STRICT_TOLERANCE 0.01
#define COST_TOLERANCE 0.05 // of the delay and the lost work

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

bool advise_does_harm(struct advise_job *job, enum advise_harm harm,
                      const struct advise_trial *baseline, const struct advise_trial *candidate)
{
    if (harm == ADVISE_HARM_SLOWER) {
        return advise_slowdown(job, baseline, candidate) > RESULTS_SLOWDOWN_MAX;
    }
    struct results_comparison change = advise_compare(job, baseline, candidate);
    if (harm == ADVISE_HARM_ANY_BAD_RUN) {
        return change.bad.after > change.bad.before || change.wrong.after > change.wrong.before;
    }
    return (harm == ADVISE_HARM_FAILURES ? results_judge_outcomes(&change) : judge(&change)) ==
           RESULTS_CLEARLY_WORSE;
}

// --- tests that end when they are decided --------------------------------------------------------

struct tally { // of one type, over the blocks so far
    double runs;
    double added, removed;                         // bad runs, summed over the jobs
    double baselines[2], changes[2], variances[2]; // the sums of the means of delay and lost work
};

static void add_block(struct tally *tally, const struct results_comparison *change,
                      enum advise_harm harm)
{
    static const enum results_cost costs[] = {RESULTS_COST_EFFECTIVE_DELAY, RESULTS_COST_LOST_WORK};
    const struct results_shift *shift =
        harm == ADVISE_HARM_WRONG_OUTPUT ? &change->wrong : &change->bad;
    tally->runs += change->pairs;
    if (harm == ADVISE_HARM_FAILURES) { // wrong output has its own tests
        double more =
            (double)shift->after - shift->before - change->wrong.after + change->wrong.before;
        *(more > 0 ? &tally->added : &tally->removed) += fabs(more);
    } else {
        tally->added += shift->added;
        tally->removed += shift->removed;
    }
    for (size_t i = 0; i < 2; i++) {
        const struct results_difference *cost = &change->costs[costs[i]];
        double margin = (cost->interval.high - cost->interval.low) / 2;
        if (cost->n > 1) {
            tally->baselines[i] += cost->baseline_mean;
            tally->changes[i] += cost->mean;
            tally->variances[i] += margin * margin;
        }
    }
}

// A change must prevent failures, or else add neither failures nor delay. If it needs a gain, it
// must then also save delay or work.
static double excess_cost(const struct tally *tally, bool needs_gain, double margins)
{
    double more_bad =
        (tally->added - tally->removed + margins * 2 * sqrt(tally->added + tally->removed)) /
        fmax(1, tally->runs);
    double shares[2];
    for (size_t i = 0; i < 2; i++) {
        shares[i] = (tally->changes[i] + margins * sqrt(tally->variances[i])) /
                    fmax(1, tally->baselines[i]);
    }
    double worse = fmax(more_bad - TOLERANCE, shares[0] - COST_TOLERANCE);
    return fmin(more_bad + TOLERANCE,
                needs_gain ? fmax(worse, fmin(shares[0], shares[1]) + COST_TOLERANCE) : worse);
}

static double excess_runs(const struct tally *tally, const struct advise_test *test, double margins)
{
    bool is_aimed = test->window.at[0] != '\0';
    double error = sqrt(tally->added + tally->removed);
    double more = tally->added - tally->removed + margins * 2 * error;
    // What no run has shown can still occur in three of that many (the rule of three).
    more += margins > 0 ? 3 : 0;
    const bool is_silent = is_aimed || test->harm == ADVISE_HARM_WRONG_OUTPUT;
    double tolerance = is_silent         ? ADVISE_SILENT_TOLERANCE
                       : test->is_strict ? STRICT_TOLERANCE
                                         : TOLERANCE;
    return (is_aimed ? test->window.share : 1) * more / fmax(1, tally->runs) - tolerance;
}

// The harm beyond its tolerance: its mean, or with `margins` of -1 and 1, its confidence interval.
static double excess_of(const struct tally *tally, const struct advise_test *test, double margins)
{
    return test->harm == ADVISE_HARM_DELAY ? excess_cost(tally, test->needs_gain, margins)
                                           : excess_runs(tally, test, margins);
}

// A strict test needs its many runs only once it has seen a rise.
static bool is_ruled_out(const struct tally *tally, const struct advise_test *test)
{
    struct advise_test needed = *test;
    needed.is_strict = test->is_strict && tally->added > tally->removed;
    return excess_of(tally, &needed, 1) < 0;
}

struct advise_trials advise_simulate_block(struct advise_job *job, struct advise_variant variant,
                                           uint32_t block, unsigned types)
{
    variant.sample = advise_variant_sample(job, &variant);
    if (block > 0) {
        sim_seed_derive(variant.sample.seed, block, &variant.sample.seed);
    }
    return advise_simulate(job, &variant, types);
}

// The types whose runs have such a harm at all. The others need no baseline.
static unsigned find_suspects(struct advise_job *job, const struct advise_trials *trials,
                              enum advise_harm harm)
{
    unsigned types = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        struct results_outcomes outcomes = advise_summarize(job, trials->of[type]).outcomes;
        const uint32_t wrong = outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT];
        uint32_t n = harm == ADVISE_HARM_DELAY          ? outcomes.runs
                     : harm == ADVISE_HARM_WRONG_OUTPUT ? wrong
                                                        : outcomes.bad;
        types |= n > 0 ? ADVISE_ONLY(type) : 0;
    }
    return types;
}

// A test of wrong output takes all its blocks even if the first ones show none. It cannot be
// skipped by connector: one drain can make even a source with snapshots read splits twice.
enum scenario_failure_type advise_test_harm(struct advise_job *job, const struct advise_test *test)
{
    struct tally tallies[SCENARIO_FAILURE_COUNT] = {{0}};
    enum scenario_failure_type harmed = SCENARIO_FAILURE_COUNT;
    // A short window cannot hold enough harm, even if every failure in it ends badly.
    unsigned open = test->window.at[0] == '\0' || test->window.share > ADVISE_SILENT_TOLERANCE
                        ? test->types
                        : 0;
    double largest = 0;
    struct advise_variant baseline = test->baseline;
    struct advise_variant candidate = test->candidate;
    baseline.at = candidate.at = test->window.at[0] != '\0' ? test->window.at : NULL;
    for (uint32_t block = 0; open != 0 && largest <= 0 && job->status == ADVISE_OK; block++) {
        struct advise_trials after = advise_simulate_block(job, candidate, block, open);
        unsigned suspect = find_suspects(job, &after, test->harm);
        struct advise_trials before = advise_simulate_block(job, baseline, block, suspect);
        bool is_last = block + 1 == ADVISE_BLOCKS_MAX;
        for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
            if ((open & ADVISE_ONLY(type)) == 0) {
                continue;
            }
            struct results_comparison change = advise_compare(
                job, before.of[type] != NULL ? before.of[type] : after.of[type], after.of[type]);
            add_block(&tallies[type], &change, test->harm);
            double excess = excess_of(&tallies[type], test, 0);
            if ((is_last || excess_of(&tallies[type], test, -1) > 0) && excess > largest) {
                largest = excess;
                harmed = type;
            }
            open &= is_last || is_ruled_out(&tallies[type], test) ? ~ADVISE_ONLY(type) : ~0u;
        }
    }
    return job->status == ADVISE_OK ? harmed : SCENARIO_FAILURE_COUNT;
}
