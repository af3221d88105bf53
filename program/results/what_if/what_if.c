// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares each change with the unchanged scenario and ranks the changes.
#include "results/what_if/what_if.h"
#include "sim/time_units.h"
#include "util/allocate.h"
#include "util/sort.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

// A smaller difference in time is negligible, however certain it is.

const char *results_owner_words(enum results_owner owner)
{
    static const char *const words[] = {"Flink", "only hardened", "cluster"};

    return words[owner];
}

enum results_effect results_what_if_delay_effect(const struct results_comparison *comparison)
{
    const struct results_difference *delay = &comparison->costs[RESULTS_COST_EFFECTIVE_DELAY];
    bool any =
        comparison->bad.share.any || comparison->hung.share.any || comparison->wrong.share.any;

    if (delay->clear) {
        return delay->mean < 0 ? RESULTS_EFFECT_SOONER : RESULTS_EFFECT_LATER;
    }
    for (uint32_t m = 0; m < RESULTS_COST_COUNT; m++) {
        any = any || comparison->costs[m].any;
    }
    return any ? RESULTS_EFFECT_UNCLEAR : RESULTS_EFFECT_NONE;
}

static enum results_effect effect_of(const struct results_what_if *w,
                                     const struct results_comparison *comparison)
{
    enum results_preference outcomes = results_judge_outcomes(comparison);

    if (w->made < w->asked && comparison->pairs < 2 && comparison->pairs < w->n_seeds) {
        return RESULTS_EFFECT_NOT_RUN;
    }
    if (outcomes != RESULTS_NO_CLEAR_DIFFERENCE) {
        return outcomes == RESULTS_CLEARLY_BETTER ? RESULTS_EFFECT_RESCUES
                                                  : RESULTS_EFFECT_UNFINISHED;
    }
    enum results_effect effect = results_what_if_delay_effect(comparison);

    // A job that fails early seems to end sooner.
    return effect == RESULTS_EFFECT_SOONER &&
                   results_prefer(comparison, RESULTS_COST_EFFECTIVE_DELAY) !=
                       RESULTS_CLEARLY_BETTER
               ? RESULTS_EFFECT_UNCLEAR
               : effect;
}

// Returns the main cause of the bad outcomes if the changed scenario still has the conditions of
// all causes. The change then only moves the failures to other times.
static const char *remaining_cause(const struct results_what_if *w, const struct scenario *changed)
{
    enum model_root_cause roots[MODEL_ROOT_COUNT];
    uint32_t n = results_causes_sort(&w->summary.outcomes.causes, roots);

    for (uint32_t i = 0; i < n; i++) {
        const struct hazard *rule = hazard_of_root(roots[i]);

        if (rule == NULL) {
            return NULL;
        }
        const struct hazard_context context = hazard_context_of_scenario(changed);

        if (!hazard_applies(&context, rule)) {
            return NULL;
        }
    }
    return n > 0 ? hazard_of_root(roots[0])->name : NULL;
}

static void judge_one(struct results_what_if *w, uint32_t index)
{
    struct results_outcome *outcome = &w->outcomes[index];
    const struct results_change *change = &w->changes[index];

    outcome->change = index;
    if (change->refused != NULL) {
        outcome->effect = RESULTS_EFFECT_REFUSED;
        return;
    }
    for (uint32_t i = 0; i < w->n_seeds; i++) {
        w->bug = w->bug || (change->records[i] != NULL && change->records[i]->facts.unexplained);
    }
    results_outcomes_add_records(&outcome->runs, change->records, w->n_seeds);
    results_compare(w->base, change->records, w->n_seeds, &outcome->comparison);
    outcome->effect = effect_of(w, &outcome->comparison);
    if (!change->is_plan && outcome->comparison.bad.removed > outcome->comparison.bad.added) {
        outcome->remaining = remaining_cause(w, change->scenario);
    }
}

// From the counts, so that equal shares compare equal.
static double added_bad_share(const struct results_comparison *c)
{
    return c->pairs > 0 ? ((double)c->bad.added - (double)c->bad.removed) / c->pairs : 0.0;
}

bool results_change_is_in_flink(const struct results_change *change)
{
    return change->owner != RESULTS_OWNER_HARDENED && strcmp(change->key, "profile") != 0 &&
           strncmp(change->key, "recoup.", strlen("recoup.")) != 0;
}

static bool is_advisable(const struct results_change *changes,
                         const struct results_outcome *outcome)
{
    const struct results_change *change = &changes[outcome->change];

    return change->is_plan ||
           (results_change_is_in_flink(change) && change->flagged == NULL &&
            outcome->remaining == NULL &&
            strcmp(change->set, "config.execution.batch.job-recovery.enabled=false") != 0);
}

bool results_what_if_matters(const struct results_what_if *w, const struct results_outcome *outcome,
                             enum results_cost cost)
{
    const struct results_difference *difference = &outcome->comparison.costs[cost];
    const struct model_cluster *cluster = &w->scenario->config.cluster;
    double slots = cost == RESULTS_COST_LOST_WORK ? (double)cluster->workers * cluster->slots : 1;
    double least_ns = results_negligible_ns(w->summary.costs[RESULTS_COST_FAULTLESS].mean);

    // A job that only fails sooner has gained nothing.
    if (cost == RESULTS_COST_EFFECTIVE_DELAY && difference->mean < 0 &&
        outcome->comparison.bad.after > 0 && outcome->comparison.bad.removed == 0 &&
        !(outcome->comparison.costs[RESULTS_COST_MAKESPAN].mean <= -least_ns)) {
        return false;
    }
    return difference->clear && fabs(difference->mean) >= slots * least_ns;
}

static bool before(const void *left, const void *right, const void *context)
{
    static const enum results_cost costs[] = {RESULTS_COST_EFFECTIVE_DELAY, RESULTS_COST_LOST_WORK,
                                              RESULTS_COST_BYTES};
    const struct results_change *changes = context;
    const struct results_outcome *a = left;
    const struct results_outcome *b = right;
    int order = 0;

    if (a->effect != b->effect) {
        return a->effect < b->effect;
    }
    if (a->effect != RESULTS_EFFECT_NONE && is_advisable(changes, a) != is_advisable(changes, b)) {
        return is_advisable(changes, a);
    }
    for (size_t i = 0; order == 0 && i < sizeof(costs) / sizeof(costs[0]); i++) {
        order = results_rank(added_bad_share(&a->comparison), a->comparison.costs[costs[i]].mean,
                             added_bad_share(&b->comparison), b->comparison.costs[costs[i]].mean);
    }
    return order < 0;
}

void results_what_if_judge(struct results_what_if *w)
{
    uint32_t compared = 0;

    w->outcomes = util_calloc((size_t)w->n_changes + 1, sizeof(*w->outcomes));
    results_summarize(w->base, w->n_seeds, &w->summary);
    for (uint32_t i = 0; i < w->n_changes; i++) {
        compared += w->changes[i].refused == NULL ? 1 : 0;
    }
    w->confidence = RESULTS_CONFIDENCE;
    w->confidence_one = 1 - (1 - RESULTS_CONFIDENCE) / (compared > 0 ? compared : 1);
    for (uint32_t i = 0; i < w->n_seeds; i++) {
        w->bug = w->bug || (w->base[i] != NULL && w->base[i]->facts.unexplained);
    }
    for (uint32_t i = 0; i < w->n_changes; i++) {
        judge_one(w, i);
    }
    util_sort(w->outcomes, w->n_changes, sizeof(*w->outcomes), before, w->changes);
}

const struct results_outcome *results_what_if_best(const struct results_what_if *w)
{
    const struct results_outcome *best = NULL;

    for (uint32_t i = 0; i < w->n_changes; i++) {
        const struct results_outcome *outcome = &w->outcomes[i];
        const struct results_comparison *c = &outcome->comparison;
        bool helps = outcome->effect == RESULTS_EFFECT_RESCUES ||
                     (outcome->effect == RESULTS_EFFECT_SOONER &&
                      results_what_if_matters(w, outcome, RESULTS_COST_EFFECTIVE_DELAY));

        // With few runs, one option can look as good as the complete fix for a known issue.
        if (helps && is_advisable(w->changes, outcome) &&
            (best == NULL || (w->changes[outcome->change].is_plan && c->bad.removed > 0))) {
            best = outcome;
        }
    }
    return best;
}

void results_what_if_release(struct results_what_if *w)
{
    free(w->outcomes);
    w->outcomes = NULL;
}
