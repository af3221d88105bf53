// SPDX-License-Identifier: GPL-3.0-or-later
//
// The paired comparison of two stored points.
#include <math.h>
#include <stdlib.h>
#include <string.h>

#include "results/statistics/compare.h"
#include "results/survey/survey.h"

struct pair {
    const struct survey_run *before, *after;
};

struct pairing {
    struct pair *pairs;
    uint32_t n;
    int64_t *before, *after; // one metric of these pairs
    uint32_t *positions;
};

static void add_pair(struct pairing *p, const struct survey_run *before,
                     const struct survey_run *after, uint32_t from, uint32_t to)
{
    if (before->replication >= from && before->replication < to) {
        p->pairs[p->n++] = (struct pair){before, after};
    }
}

static void find_pairs(struct pairing *p, const struct survey_point *a,
                       const struct survey_point *b, uint32_t from, uint32_t to)
{
    bool has_common_seed = false;
    for (uint32_t i = 0, j = 0; i < a->n_runs && j < b->n_runs;) {
        if (a->runs[i].seed == b->runs[j].seed) {
            has_common_seed = true;
            add_pair(p, &a->runs[i++], &b->runs[j++], from, to);
        } else if (a->runs[i].seed < b->runs[j].seed) {
            i++;
        } else {
            j++;
        }
    }
    // Any pairing of independent runs gives a valid interval.
    for (uint32_t i = 0; !has_common_seed && i < a->n_runs && i < b->n_runs; i++) {
        add_pair(p, &a->runs[i], &b->runs[i], from, to);
    }
}

// SURVEY_METRICS stands for the bad outcomes.
static double value_of(const struct survey_run *run, enum survey_metric metric)
{
    if (metric == SURVEY_METRICS) {
        return run->outcome != MODEL_OUTCOME_FINISHED ? 1 : 0;
    }
    return run->values[metric];
}

static bool compare_metric(struct pairing *p, enum survey_metric metric,
                           struct results_difference *difference)
{
    size_t known = 0;
    for (uint32_t i = 0; i < p->n; i++) {
        double before = value_of(p->pairs[i].before, metric);
        double after = value_of(p->pairs[i].after, metric);
        if (isfinite(before) && isfinite(after)) {
            p->before[known] = llround(before);
            p->after[known] = llround(after);
            p->positions[known++] = p->pairs[i].after->position;
        }
    }
    return results_difference_of(p->before, p->after, p->positions[0] != 0 ? p->positions : NULL,
                                 known, difference);
}

bool survey_compare(const struct survey_point *baseline, const struct survey_point *candidate,
                    uint32_t from, uint32_t to, struct results_comparison *comparison)
{
    size_t room = (size_t)baseline->n_runs + 1;
    struct pairing p = {.pairs = calloc(room, sizeof(*p.pairs)),
                        .before = calloc(room, sizeof(*p.before)),
                        .after = calloc(room, sizeof(*p.after)),
                        .positions = calloc(room, sizeof(*p.positions))};
    struct results_difference *costs = comparison->costs;
    bool ok = p.pairs != NULL && p.before != NULL && p.after != NULL && p.positions != NULL;
    memset(comparison, 0, sizeof(*comparison));
    if (ok) {
        find_pairs(&p, baseline, candidate, from, to);
        ok = compare_metric(&p, SURVEY_METRICS, &comparison->bad);
    }
    for (uint32_t i = 0; ok && i < p.n; i++) {
        comparison->rescued += p.after[i] < p.before[i] ? 1 : 0;
        comparison->broken += p.after[i] > p.before[i] ? 1 : 0;
    }
    comparison->pairs = p.n;
    ok = ok && compare_metric(&p, SURVEY_DELAY, &costs[RESULTS_COST_EFFECTIVE_DELAY]) &&
         compare_metric(&p, SURVEY_LOST_WORK, &costs[RESULTS_COST_LOST_WORK]) &&
         compare_metric(&p, SURVEY_BYTES, &costs[RESULTS_COST_BYTES]) &&
         compare_metric(&p, SURVEY_REQUESTS, &costs[RESULTS_COST_REQUESTS]);
    free(p.pairs);
    free(p.before);
    free(p.after);
    free(p.positions);
    return ok;
}
