// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/experiments/output.h"

#include <string.h>

#define NONE SCENARIO_FAILURE_NONE
#define NO_TYPE SCENARIO_FAILURE_COUNT

// The sizes of the blocks, in ordinary trials. The failure times of one block are spread evenly, so
// a few large blocks miss a short commit less often than many small ones.
static const uint32_t block_factors[] = {1, 7, 8, 16, 32};
#define BLOCKS_MAX ((uint32_t)(sizeof(block_factors) / sizeof(block_factors[0])))
#define USUAL_BLOCKS 2u

struct tally { // of one type, over the blocks so far
    struct advise_window window;
    bool is_open;
    bool has_effect; // the outcome or the lost work of some pair differs
    double runs, wrong;
    double added, removed; // wrong runs
    double turned;         // of the added ones, those that had failed or hung
};

// --- the runs ------------------------------------------------------------------------------------

static bool has_effect(const struct results_comparison *change)
{
    const struct results_difference *lost = &change->costs[RESULTS_COST_LOST_WORK];
    return change->bad.added + change->bad.removed + change->wrong.added + change->wrong.removed >
               0 ||
           lost->sd > 0;
}

// Job recovery can move the commits, so the window covers those of both variants.
static struct tally begin_tally(struct advise_job *job, const struct advise_trials *before,
                                const struct advise_trials *after, enum scenario_failure_type type)
{
    const struct advise_window windows[] = {
        advise_wrong_output_window(job, before->of[NONE], after->of[type]),
        advise_wrong_output_window(job, after->of[NONE], after->of[type])};
    const struct advise_window window = windows[windows[0].from < windows[1].from ? 0 : 1];
    const struct results_comparison change = advise_compare(job, before->of[type], after->of[type]);
    // A short window cannot hold enough harm, even if every failure in it ends badly.
    return (struct tally){.window = window,
                          .is_open = window.share > ADVISE_SILENT_TOLERANCE,
                          .has_effect = has_effect(&change)};
}

static void add_pairs(struct tally *tally, const struct results_comparison *change)
{
    tally->has_effect = tally->has_effect || has_effect(change);
    tally->runs += change->pairs;
    tally->wrong += change->wrong.after;
    tally->added += change->wrong.added;
    tally->removed += change->wrong.removed;
    tally->turned += fmax(0, (double)change->wrong.added - change->bad.added);
}

// Makes one block for the open types that are aimed, or for the others. Types that run together
// share the beginnings of their runs.
static void add_block(struct advise_job *job, struct advise_output_test test, uint32_t block,
                      bool is_aimed, struct tally *tallies)
{
    unsigned types = 0;
    unsigned suspects = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (tallies[type].is_open && (tallies[type].window.at[0] != '\0') == is_aimed) {
            types |= ADVISE_ONLY(type);
            test.candidate.at = is_aimed ? tallies[type].window.at : NULL;
        }
    }
    test.candidate.sample = advise_variant_sample(job, &test.candidate);
    test.candidate.sample.runs *= block_factors[block];
    test.baseline.at = test.candidate.at;
    test.baseline.sample = test.candidate.sample;
    const struct advise_trials after = advise_simulate_block(job, test.candidate, block, types);
    // Without wrong output in the candidate's runs, those of the baseline cannot show a rise.
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_outcomes outcomes = advise_summarize(job, after.of[type]).outcomes;
        suspects |= outcomes.counts[MODEL_OUTCOME_WRONG_OUTPUT] > 0 ? ADVISE_ONLY(type) : 0;
    }
    const struct advise_trials before = advise_simulate_block(job, test.baseline, block, suspects);
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (after.of[type] != NULL) {
            const struct results_comparison change = advise_compare(
                job, before.of[type] != NULL ? before.of[type] : after.of[type], after.of[type]);
            add_pairs(&tallies[type], &change);
        }
    }
}

// --- the verdict ---------------------------------------------------------------------------------

static double share_of(const struct tally *tally, double runs)
{
    return tally->window.share * runs / fmax(1, tally->runs);
}

// The rise beyond its tolerance: its mean or, with `margins` of -1 and 1, its confidence interval.
// A change can also shift which runs commit twice, so a rise that comes from no failed run counts
// only as far as it is clear.
static double excess_of(const struct tally *tally, double margins)
{
    const double net = tally->added - tally->removed;
    const double error = sqrt(tally->added + tally->removed);
    const double turned =
        fmin(net + margins * 2 * error, tally->turned + margins * 2 * sqrt(tally->turned));
    // What no run has shown can still occur in three of that many (the rule of three).
    const double unseen = margins > 0 ? 3 : 0;
    return share_of(tally, fmax(turned, net - 3 * error) + unseen) - ADVISE_SILENT_TOLERANCE;
}

// Whether more runs could find a harm: there is a rise, and shifted runs alone do not explain it.
static bool has_rise(const struct tally *tally)
{
    const double net = tally->added - tally->removed;
    return net > 0 && (tally->turned > 0 || net >= sqrt(tally->added + tally->removed));
}

// Some known issues are too rare for the first block. They matter after a crash, which most of them
// follow, and wherever runs give wrong output, because a run that a fix saves can then do so too.
static uint32_t count_needed_blocks(const struct advise_job *job,
                                    const struct advise_output_test *test,
                                    const struct tally *tally, enum scenario_failure_type type)
{
    if (has_rise(tally)) {
        // Each seed of a fleet has a run of every job.
        return job->fleet.n_jobs == 1 ? BLOCKS_MAX : USUAL_BLOCKS;
    }
    if (test->screening_blocks != NULL) {
        return test->screening_blocks[type];
    }
    const bool is_suspect =
        tally->has_effect || tally->wrong > 0 || type == SCENARIO_FAILURE_KILLED;
    return is_suspect ? USUAL_BLOCKS : 1;
}

// Closes the types that are decided after n blocks, and returns the largest harm among them.
static struct advise_output_harm judge(const struct advise_job *job,
                                       const struct advise_output_test *test, struct tally *tallies,
                                       uint32_t n_blocks)
{
    struct advise_output_harm harm = {.type = NO_TYPE};
    double largest = 0;
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        struct tally *tally = &tallies[type];
        if (!tally->is_open) {
            continue;
        }
        const bool is_last = n_blocks >= count_needed_blocks(job, test, tally, type);
        const double excess = excess_of(tally, 0);
        if ((is_last || excess_of(tally, -1) > 0) && excess > largest) {
            largest = excess;
            harm = (struct advise_output_harm){
                .type = type,
                .share_before = share_of(tally, tally->wrong - tally->added + tally->removed),
                .share_after = share_of(tally, tally->wrong),
                .n_blocks = n_blocks};
        }
        tally->is_open = !is_last && excess_of(tally, 1) >= 0;
    }
    return harm;
}

struct advise_output_harm advise_test_output(struct advise_job *job,
                                             const struct advise_output_test *test)
{
    const unsigned types = test->types | ADVISE_ONLY(NONE);
    const struct advise_trials before = advise_simulate(job, &test->baseline, types);
    const struct advise_trials after = advise_simulate(job, &test->candidate, types);
    struct advise_output_harm harm = {.type = NO_TYPE};
    struct tally tallies[SCENARIO_FAILURE_COUNT];
    memset(tallies, 0, sizeof(tallies));
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        if (type != NONE && (types & ADVISE_ONLY(type)) != 0) {
            tallies[type] = begin_tally(job, &before, &after, type);
        }
    }
    for (uint32_t block = 0; block < BLOCKS_MAX && harm.type == NO_TYPE; block++) {
        add_block(job, *test, block, false, tallies);
        add_block(job, *test, block, true, tallies);
        harm = judge(job, test, tallies, block + 1);
    }
    harm.type = job->status == ADVISE_OK ? harm.type : NO_TYPE;
    return harm;
}
