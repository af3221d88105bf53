// SPDX-License-Identifier: GPL-3.0-or-later
//
// Judging changes. All intervals of one metric hold together (Bonferroni): of a hundred changes
// without effect, five would seem to have one at 95 % each.
#include "results/recommend/what_if.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

const char *results_owner_words(enum results_owner owner)
{
    static const char *const words[] = {"Flink", "only hardened", "cluster"};

    return words[owner];
}

static bool is_finished(const struct results_record *record)
{
    return record->facts.state == MODEL_JOB_FINISHED;
}

// Of two runs with the same seed; a job that fails is late, too.
static bool metric_of(const struct results_record *record, enum results_cost metric, int64_t *value)
{
    return metric == RESULTS_COST_DELAY
               ? results_record_cost(record, RESULTS_COST_EFFECTIVE_DELAY, value)
               : results_record_cost(record, metric, value);
}

static bool compare(const struct results_what_if *w, const struct results_change *change,
                    enum results_cost metric, struct results_difference *difference,
                    int64_t *values)
{
    struct results_pairs pairs;
    struct results_moments moments;
    uint32_t n = 0;

    memset(difference, 0, sizeof(*difference));
    difference->interval = (struct results_interval){RESULTS_UNKNOWN, RESULTS_UNKNOWN};
    for (uint32_t i = 0; i < w->n_seeds; i++) {
        int64_t *a = &values[n];
        int64_t *b = &values[w->n_seeds + n];

        if (w->base[i] != NULL && change->records[i] != NULL &&
            metric_of(change->records[i], metric, a) && metric_of(w->base[i], metric, b)) {
            difference->any = difference->any || *a != *b;
            n++;
        }
    }
    if (!results_pairs_init(&pairs, values, values + w->n_seeds, n)) {
        results_pairs_release(&pairs);
        return false;
    }
    difference->n = n;
    results_sample_moments(&pairs.differences, &moments);
    difference->mean = moments.mean;
    if (n > 1) {
        results_sample_mean_interval(&pairs.differences, w->confidence_one, &difference->interval);
        difference->clear = difference->interval.low > 0 || difference->interval.high < 0;
    } else {
        difference->clear = difference->any;
    }
    results_pairs_release(&pairs);
    return true;
}

static enum results_effect effect_of(const struct results_what_if *w,
                                     const struct results_outcome *outcome)
{
    const struct results_difference *delay = &outcome->differences[RESULTS_COST_DELAY];
    bool any = false;

    if (w->changes[outcome->change].refused != NULL) {
        return RESULTS_EFFECT_REFUSED;
    }
    if (outcome->unfinished > 0) {
        return RESULTS_EFFECT_UNFINISHED;
    }
    if (w->made < w->asked && outcome->pairs < 2 && outcome->pairs < w->n_seeds) {
        return RESULTS_EFFECT_NOT_RUN;
    }
    for (uint32_t m = 0; m < RESULTS_COST_COUNT; m++) {
        any = any || outcome->differences[m].any;
    }
    if (!any) {
        return RESULTS_EFFECT_NONE;
    }
    if (delay->n == 0 || !delay->clear || fabs(delay->mean) < (double)RESULTS_CLEAR_NS) {
        return RESULTS_EFFECT_UNCLEAR;
    }
    return delay->mean < 0 ? RESULTS_EFFECT_SOONER : RESULTS_EFFECT_LATER;
}

static bool judge_one(struct results_what_if *w, uint32_t index, int64_t *values)
{
    struct results_outcome *outcome = &w->outcomes[index];
    const struct results_change *change = &w->changes[index];

    outcome->change = index;
    for (uint32_t i = 0; change->refused == NULL && i < w->n_seeds; i++) {
        const struct results_record *record = change->records[i];

        outcome->pairs += record != NULL && w->base[i] != NULL ? 1 : 0;
        w->bug = w->bug || (record != NULL && record->facts.unexplained);
        if (record != NULL && w->base[i] != NULL &&
            is_finished(record) != is_finished(w->base[i])) {
            outcome->rescued += is_finished(record) ? 1 : 0;
            outcome->unfinished += is_finished(record) ? 0 : 1;
        }
    }
    for (uint32_t m = 0; change->refused == NULL && m < RESULTS_COST_COUNT; m++) {
        if (!compare(w, change, (enum results_cost)m, &outcome->differences[m], values)) {
            return false;
        }
    }
    outcome->effect = effect_of(w, outcome);
    return true;
}

static double mean_of(const struct results_outcome *outcome, enum results_cost metric)
{
    const struct results_difference *difference = &outcome->differences[metric];

    return difference->n > 0 ? difference->mean : 0;
}

static bool is_of_user(const struct results_what_if *w, const struct results_outcome *outcome)
{
    return w->changes[outcome->change].owner != RESULTS_OWNER_HARDENED;
}

// What the user can change first, then the best: less delay, less lost work, fewer bytes, then the
// order of the changes.
static bool before(const struct results_what_if *w, const struct results_outcome *a,
                   const struct results_outcome *b)
{
    static const enum results_cost metrics[] = {RESULTS_COST_DELAY, RESULTS_COST_LOST_WORK,
                                                RESULTS_COST_BYTES};

    if (a->effect != b->effect) {
        return a->effect < b->effect;
    }
    if (is_of_user(w, a) != is_of_user(w, b)) {
        return is_of_user(w, a);
    }
    for (size_t i = 0; i < sizeof(metrics) / sizeof(metrics[0]); i++) {
        double x = mean_of(a, metrics[i]);
        double y = mean_of(b, metrics[i]);

        if (x < y || x > y) {
            return x < y;
        }
    }
    return a->change < b->change;
}

static void sort(struct results_what_if *w)
{
    for (uint32_t i = 1; i < w->n_changes; i++) {
        struct results_outcome moved = w->outcomes[i];
        uint32_t place = i;

        while (place > 0 && before(w, &moved, &w->outcomes[place - 1])) {
            w->outcomes[place] = w->outcomes[place - 1];
            place--;
        }
        w->outcomes[place] = moved;
    }
}

bool results_what_if_judge(struct results_what_if *w)
{
    int64_t *values = malloc((2 * (size_t)w->n_seeds + 1) * sizeof(*values));
    uint32_t compared = 0;
    bool done = true;

    w->outcomes = calloc((size_t)w->n_changes + 1, sizeof(*w->outcomes));
    if (values == NULL || w->outcomes == NULL) {
        free(values);
        return false;
    }
    for (uint32_t i = 0; i < w->n_changes; i++) {
        compared += w->changes[i].refused == NULL ? 1 : 0;
    }
    w->confidence = RESULTS_CONFIDENCE;
    w->confidence_one = 1 - (1 - RESULTS_CONFIDENCE) / (compared > 0 ? compared : 1);
    for (uint32_t i = 0; i < w->n_seeds; i++) {
        w->bug = w->bug || (w->base[i] != NULL && w->base[i]->facts.unexplained);
    }
    for (uint32_t i = 0; done && i < w->n_changes; i++) {
        done = judge_one(w, i, values);
    }
    sort(w);
    free(values);
    return done;
}

const struct results_outcome *results_what_if_best(const struct results_what_if *w)
{
    static const char recovery_off[] = "config.execution.batch.job-recovery.enabled=false";

    for (uint32_t i = 0; i < w->n_changes; i++) {
        const struct results_outcome *outcome = &w->outcomes[i];

        if (outcome->effect == RESULTS_EFFECT_SOONER && is_of_user(w, outcome) &&
            strcmp(w->changes[outcome->change].set, recovery_off) != 0) {
            return outcome;
        }
    }
    return NULL;
}

void results_what_if_release(struct results_what_if *w)
{
    free(w->outcomes);
    w->outcomes = NULL;
}
