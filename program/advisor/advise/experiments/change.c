// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/experiments/change.h"

#include <stdlib.h>
#include <string.h>

#include "advisor/advise/experiments/output.h"
#include "util/array.h"

// `check` tolerates this rise of a mean by default, so a smaller one needs no further runs.
#define TOLERATED_SHARE 0.10
// Above this length, each JobManager pause is a twentieth longer than the last one, and not 1 s.
#define EVERY_SECOND_MAX_S 60
// Of the screening of each length: its pairs, and the rise of a mean that calls for the full test.
#define SCREEN_RUNS 10u
#define SCREEN_SHARE 0.01
#define PAUSED SCENARIO_FAILURE_PAUSED

struct sample { // the runs of one side and one type, over the blocks so far
    struct results_observation *runs;
    uint32_t count, capacity;
};

enum finding { NO_HARM, OPEN, HARM }; // the last one that applies counts

static void add_runs(struct sample *sample, const struct advise_trial *trial)
{
    const struct advise_runs *block = advise_trial_runs(trial, 0);
    UTIL_ARRAY_RESERVE(sample->runs, sample->capacity, sample->count + (uint32_t)block->n + 1);
    memcpy(sample->runs + sample->count, block->runs, block->n * sizeof(*block->runs));
    sample->count += (uint32_t)block->n;
}

// Every look at the runs is a chance of a false alarm. Before the last one, the whole interval must
// therefore be above the share that counts as clear.
static enum finding judge_cost(const struct results_difference *difference, double tolerated,
                               bool is_last)
{
    const double clear = RESULTS_CLEAR_SHARE * fabs(difference->baseline_mean);
    if (claim_of_cost(difference).state == CLAIM_WORSE &&
        (is_last || difference->interval.low > clear)) {
        return HARM;
    }
    const bool is_tolerated =
        !(difference->interval.high > tolerated * fabs(difference->baseline_mean));
    return is_last || is_tolerated ? NO_HARM : OPEN;
}

static enum finding judge(const struct advise_change *change,
                          const struct results_comparison *comparison,
                          enum scenario_failure_type type, bool is_last)
{
    static const enum results_cost costs[] = {RESULTS_COST_EFFECTIVE_DELAY, RESULTS_COST_LOST_WORK};
    const size_t n_costs = change->may_lose_work ? 1 : 2;
    if (results_judge_outcomes(comparison) == RESULTS_CLEARLY_WORSE ||
        (type == SCENARIO_FAILURE_NONE && results_slowdown(comparison) > RESULTS_SLOWDOWN_MAX)) {
        return HARM;
    }
    const bool has_more_bad = comparison->bad.added > comparison->bad.removed ||
                              comparison->hung.added > comparison->hung.removed;
    // The harm of a timeout grows slowly with the pause, so small rises are common there.
    const double tolerated = type == PAUSED ? RESULTS_CLEAR_SHARE : TOLERATED_SHARE;
    enum finding finding = has_more_bad && !is_last ? OPEN : NO_HARM;
    for (size_t i = 0; i < n_costs; i++) {
        const enum finding own = judge_cost(&comparison->costs[costs[i]], tolerated, is_last);
        finding = own > finding ? own : finding;
    }
    return finding;
}

unsigned advise_harmed_types(const struct survey_effect *effects)
{
    unsigned types = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        types |= effects[type].is_harm ? ADVISE_ONLY(type) : 0;
    }
    return types;
}

unsigned advise_types_with_outcomes(const struct survey_effect *effects, enum claim_state state)
{
    unsigned types = 0;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        types |= effects[type].outcomes.state == state ? ADVISE_ONLY(type) : 0;
    }
    return types;
}

// A harm settles the matter, unless prevented failures can justify it.
static bool is_settled(const struct advise_change *change, const struct survey_effect *effects)
{
    return advise_harmed_types(effects) != 0 && !change->needs_all_costs &&
           advise_types_with_outcomes(effects, CLAIM_BETTER) == 0;
}

// A change was chosen for its costs on the first blocks, which would flatter it.
static struct advise_trials simulate(struct advise_job *job, const struct hazard_report *plan,
                                     uint32_t block, unsigned types)
{
    return advise_simulate_block(job, (struct advise_variant){.plan = plan},
                                 ADVISE_BLOCKS_MAX + block, types);
}

// Returns the types in which a run with the change has wrong output.
static unsigned compare_types(struct advise_job *job, const struct advise_change *change,
                              struct survey_effect effects[SCENARIO_FAILURE_COUNT])
{
    struct sample samples[SCENARIO_FAILURE_COUNT][2] = {{{0}}};
    unsigned open = change->types;
    unsigned wrong_types = 0;
    memset(effects, 0, SCENARIO_FAILURE_COUNT * sizeof(*effects));
    for (uint32_t block = 0; open != 0 && !is_settled(change, effects); block++) {
        const struct advise_trials after = simulate(job, change->after, block, open);
        const struct advise_trials before = simulate(job, change->before, block, open);
        open = job->status == ADVISE_OK ? open : 0;
        for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
            if ((open & ADVISE_ONLY(type)) == 0) {
                continue;
            }
            struct sample *pair = samples[type];
            struct results_comparison comparison;
            add_runs(&pair[0], before.of[type]);
            add_runs(&pair[1], after.of[type]);
            results_compare_runs(pair[0].runs, pair[0].count, pair[1].runs, pair[1].count,
                                 &comparison);
            const enum finding finding =
                judge(change, &comparison, type, block + 1 == ADVISE_BLOCKS_MAX);
            wrong_types |= comparison.wrong.after > 0 ? ADVISE_ONLY(type) : 0;
            effects[type] = survey_effect_of(&comparison, finding == HARM);
            const struct claim *lost = &effects[type].claims[SURVEY_LOST_WORK];
            const bool may_gain = (change->gain_types & ADVISE_ONLY(type)) != 0 &&
                                  lost->state == CLAIM_UNCLEAR && block + 1 < ADVISE_BLOCKS_MAX &&
                                  lost->change.interval.low < -100 * TOLERATED_SHARE;
            open &= finding == OPEN || (finding == NO_HARM && may_gain) ? ~0u : ~ADVISE_ONLY(type);
        }
    }
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        free(samples[type][0].runs);
        free(samples[type][1].runs);
    }
    return wrong_types;
}

// Halves a pause until no timeout expires with the change. None expires in a shorter one either.
static int64_t find_tolerated_pause_s(struct advise_job *job, const struct advise_change *change,
                                      int64_t pause_s)
{
    for (; pause_s > 0; pause_s /= 2) {
        job->input.failure.pause_ns = pause_s * NS_PER_S;
        const struct results_summary after =
            advise_summarize(job, simulate(job, change->after, 0, ADVISE_ONLY(PAUSED)).of[PAUSED]);
        if (after.outcomes.bad == 0 && !(after.costs[RESULTS_COST_LOST_WORK].mean > 0)) {
            break;
        }
    }
    return pause_s;
}

// Failures that are prevented at one length of the pause do not excuse a harm at another.
static bool is_plain_harm(const struct survey_effect *effect)
{
    return effect->is_harm && effect->outcomes.state != CLAIM_BETTER;
}

// A few pairs show whether a length needs the full test. Neighbouring lengths take turns with their
// seeds, so that a harm which extends over several lengths meets as many seeds as the full test.
static bool may_do_harm(struct advise_job *job, const struct advise_change *change, uint32_t turn)
{
    static const enum results_cost costs[] = {RESULTS_COST_EFFECTIVE_DELAY, RESULTS_COST_LOST_WORK};
    const uint32_t block = 2 * ADVISE_BLOCKS_MAX + turn % (ADVISE_RUNS / SCREEN_RUNS);
    const struct advise_sample sample = {SCREEN_RUNS, job->input.choice_seed};
    const struct advise_variant before = {.plan = change->before, .sample = sample};
    const struct advise_variant after = {.plan = change->after, .sample = sample};
    const struct advise_trials without =
        advise_simulate_block(job, before, block, ADVISE_ONLY(PAUSED));
    const struct advise_trials with = advise_simulate_block(job, after, block, ADVISE_ONLY(PAUSED));
    const struct results_comparison seen = advise_compare(job, without.of[PAUSED], with.of[PAUSED]);
    bool is_suspect = seen.bad.added > 0 || seen.hung.added > 0 || seen.wrong.added > 0;
    for (size_t i = 0; i < sizeof(costs) / sizeof(costs[0]); i++) {
        const struct results_difference *cost = &seen.costs[costs[i]];
        is_suspect |= cost->mean > SCREEN_SHARE * fabs(cost->baseline_mean);
    }
    return is_suspect;
}

// Returns the shortest harmful pause, with its effect, or else the longest pause. Bisection would
// miss it: a heartbeat timeout of 30 s can add lost work from 22 to 26 s, and save some at 30 s.
static int64_t find_harmful_pause_ns(struct advise_job *job, struct advise_change change,
                                     int64_t longest_ns, struct survey_effect *effect)
{
    uint32_t turn = 0;
    change.types = ADVISE_ONLY(PAUSED);
    for (int64_t pause_s = find_tolerated_pause_s(job, &change, longest_ns / NS_PER_S) + 1;
         pause_s <= (longest_ns - 1) / NS_PER_S;
         pause_s += pause_s < EVERY_SECOND_MAX_S ? 1 : pause_s / 20) {
        struct survey_effect effects[SCENARIO_FAILURE_COUNT];
        job->input.failure.pause_ns = pause_s * NS_PER_S;
        if (!may_do_harm(job, &change, turn++)) {
            continue;
        }
        (void)compare_types(job, &change, effects);
        if (is_plain_harm(&effects[PAUSED])) {
            *effect = effects[PAUSED];
            return pause_s * NS_PER_S;
        }
    }
    return longest_ns;
}

// The commits can be too short for ordinary runs to meet them. Any other job needs the test only
// where its runs have shown wrong output.
static void test_output(struct advise_job *job, const struct advise_change *change,
                        unsigned wrong_types, struct survey_effect *effects)
{
    const unsigned types =
        hazard_job_has(&job->context.job, JOB_COMMITTER) ? change->types : wrong_types;
    if (types == 0) {
        return;
    }
    const struct advise_output_test test = {
        .baseline.plan = change->before, .candidate.plan = change->after, .types = types};
    const struct advise_output_harm found = advise_test_output(job, &test);
    if (found.type != SCENARIO_FAILURE_COUNT) {
        effects[found.type].is_harm = true;
        effects[found.type].outcomes.state = CLAIM_WORSE;
        effects[found.type].added_wrong_share = found.share_after - found.share_before;
    }
}

int64_t advise_compare_change(struct advise_job *job, const struct advise_change *change,
                              struct survey_effect effects[SCENARIO_FAILURE_COUNT])
{
    const struct scenario_failure given = job->input.failure;
    int64_t pause_ns = scenario_failure_pause_ns(&given);
    const unsigned wrong_types = compare_types(job, change, effects);
    if (change->tests_output && !is_settled(change, effects)) {
        test_output(job, change, wrong_types, effects);
    }
    if (change->has_timeout && (change->types & ADVISE_ONLY(PAUSED)) != 0 &&
        !is_plain_harm(&effects[PAUSED]) && !is_settled(change, effects)) {
        pause_ns = find_harmful_pause_ns(job, *change, pause_ns, &effects[PAUSED]);
        job->input.failure = given;
    }
    return pause_ns;
}
