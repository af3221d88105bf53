// SPDX-License-Identifier: GPL-3.0-or-later
//
// What crashes cost a month, job by job, from what one of them costs.
#include <stdlib.h>

#include "advisor/fleet/answer.h"
#include "results/statistics/statistics.h"

#define NEWS_NS INT64_C(1000000000) // a difference of less is none

// From the first start to the last end that were recorded, in whole days: jobs of a night come back
// every night.
static int64_t recorded_period(const struct fleet_answer *a)
{
    int64_t first_ns = INT64_MAX;
    int64_t last_ns = 0;

    for (uint32_t i = 0; i < a->n_jobs; i++) {
        const struct fleet_facts *facts = &a->jobs[i].facts;

        if (facts->state == FLEET_TRIED && facts->start_ns != FLEET_NO_TIME) {
            first_ns = facts->start_ns < first_ns ? facts->start_ns : first_ns;
            last_ns = facts->end_ns > last_ns ? facts->end_ns : last_ns;
        }
    }
    if (last_ns <= first_ns) {
        return FLEET_NS_PER_DAY;
    }
    return ((last_ns - first_ns - 1) / FLEET_NS_PER_DAY + 1) * FLEET_NS_PER_DAY;
}

struct fleet_monthly fleet_monthly_of(const struct fleet_answer *a, const struct fleet_job *job,
                                      uint32_t configuration)
{
    const struct fleet_case *one = &job->facts.cases[configuration];
    const struct fleet_case *today = &job->facts.cases[FLEET_TODAY];
    double runs = (double)FLEET_NS_PER_MONTH / (double)a->period_ns;
    double share = runs * (double)job->facts.makespan_ns / (double)FLEET_NS_PER_MONTH;
    struct fleet_monthly m = {.crashes = a->crashes_a_month * share};

    if (one->runs > 0) {
        m.unfinished = m.crashes * one->unfinished / one->runs;
        m.lost_ns = m.crashes * (double)one->lost_ns;
        // Lines may slow a job down that never crashes.
        m.delay_ns = m.crashes * (double)one->delay_ns +
                     runs * (double)(one->undisturbed_ns - today->undisturbed_ns);
    }
    return m;
}

// Indices of the largest values first. NULL when out of memory; from malloc.
static uint32_t *sort_down(int64_t *values, uint32_t n)
{
    uint32_t *order = calloc((size_t)n + 1, sizeof *order);
    struct results_sample sample;
    bool good;

    for (uint32_t i = 0; i < n; i++) {
        values[i] = -values[i];
    }
    good = results_sample_init(&sample, values, n) && order != NULL &&
           results_sample_order(&sample, order);
    results_sample_release(&sample);
    if (!good) {
        free(order);
        return NULL;
    }
    return order;
}

static bool rank(struct fleet_answer *a)
{
    int64_t *values = calloc((size_t)a->n_jobs + 1, sizeof *values);
    uint32_t *jobs = calloc((size_t)a->n_jobs + 1, sizeof *jobs);
    bool good = values != NULL && jobs != NULL;

    for (uint32_t i = 0; good && i < a->n_jobs; i++) {
        if (a->jobs[i].facts.state == FLEET_TRIED) {
            double lost_ns = fleet_monthly_of(a, &a->jobs[i], FLEET_TODAY).lost_ns;

            values[a->n_order] = lost_ns < 9e18 ? (int64_t)lost_ns : INT64_MAX;
            jobs[a->n_order++] = i;
        }
    }
    a->order = good ? sort_down(values, a->n_order) : NULL;
    for (uint32_t i = 0; a->order != NULL && i < a->n_order; i++) {
        a->order[i] = jobs[a->order[i]];
    }
    free(values);
    free(jobs);
    return a->order != NULL;
}

static void add_up(struct fleet_answer *a)
{
    for (uint32_t i = 0; i < a->n_order; i++) {
        const struct fleet_job *job = &a->jobs[a->order[i]];

        for (uint32_t c = 0; c < job->facts.n_cases; c++) {
            struct fleet_monthly m = fleet_monthly_of(a, job, c);

            a->total[c].crashes += m.crashes;
            a->total[c].unfinished += m.unfinished;
            a->total[c].lost_ns += m.lost_ns;
            a->total[c].delay_ns += m.delay_ns;
        }
    }
}

// How much later the job ends after a crash with the lines of a remedy than without them; 0 unless
// that is clear among all the comparisons that are made (Bonferroni), and more than the remedy may
// save in crashes of a kind that is too rare to be among the simulated ones: what n did not show
// can still be 3 of n, and one may cost the whole job.
static int64_t harm_of(const struct fleet_answer *a, const struct fleet_job *job, uint32_t remedy)
{
    const struct fleet_case *without = &job->facts.cases[FLEET_WITHOUT + remedy];
    double comparisons = (double)a->n_order * a->advice.n_remedies;
    double later_ns = -(double)without->later_ns;
    double doubt_ns = without->runs < 2 ? later_ns
                                        : results_t_half_width((double)without->later_sd_ns,
                                                               without->runs,
                                                               1 - 0.05 / comparisons);
    double unseen_ns = 3.0 / without->runs * (double)without->undisturbed_ns;

    return later_ns > (double)NEWS_NS && later_ns > doubt_ns && later_ns > unseen_ns
               ? (int64_t)later_ns
               : 0;
}

static bool find_harms(struct fleet_answer *a)
{
    size_t most = (size_t)a->n_order * a->advice.n_remedies;
    struct fleet_harm *found = calloc(most + 1, sizeof *found);
    int64_t *values = calloc(most + 1, sizeof *values);
    uint32_t *order = NULL;

    a->harms = calloc(most + 1, sizeof *a->harms);
    for (size_t i = 0; found != NULL && values != NULL && i < most; i++) {
        struct fleet_harm harm = {a->order[i / a->advice.n_remedies],
                                  (uint32_t)(i % a->advice.n_remedies), 0};

        harm.later_ns = harm_of(a, &a->jobs[harm.job], harm.remedy);
        if (harm.later_ns > 0) {
            values[a->n_harms] = harm.later_ns;
            found[a->n_harms++] = harm;
        }
    }
    if (found != NULL && values != NULL && a->harms != NULL) {
        order = sort_down(values, a->n_harms);
    }
    for (uint32_t i = 0; order != NULL && i < a->n_harms; i++) {
        a->harms[i] = found[order[i]];
    }
    free(found);
    free(values);
    free(order);
    return order != NULL;
}

bool fleet_answer_find(struct fleet_answer *a)
{
    a->period_found = a->period_ns == 0;
    a->period_ns = a->period_found ? recorded_period(a) : a->period_ns;
    if (!rank(a)) {
        return false;
    }
    add_up(a);
    return find_harms(a);
}

void fleet_answer_release(struct fleet_answer *a)
{
    free(a->order);
    free(a->harms);
    a->order = NULL;
    a->harms = NULL;
}
