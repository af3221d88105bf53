// SPDX-License-Identifier: GPL-3.0-or-later
//
// What crashes cost a month, job by job, from what one of them costs.
#include <stdlib.h>

#include "advisor/fleet/answer.h"
#include "util/sort.h"

#define HARM_MIN_NS 1e9

int64_t fleet_whole(double value)
{
    return value < -9e18 ? -INT64_MAX : value < 9e18 ? (int64_t)value : INT64_MAX;
}

// From the first start to the last end that were recorded, in whole days: jobs of a night come back
// every night.
static int64_t recorded_period(const struct fleet_answer *a)
{
    int64_t first_ns = INT64_MAX;
    int64_t last_ns = 0;

    for (uint32_t i = 0; i < a->n_jobs; i++) {
        const struct fleet_facts *facts = &a->jobs[i].facts;

        if (facts->state == FLEET_JOB && facts->start_ns != FLEET_NO_TIME) {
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
    const struct fleet_case *one = &job->cases[configuration];
    const struct fleet_case *today = &job->cases[FLEET_TODAY];
    double runs = (double)FLEET_NS_PER_MONTH / (double)a->period_ns;
    double share = runs * (double)job->facts.makespan_ns / (double)FLEET_NS_PER_MONTH;
    struct fleet_monthly m = {.crashes = a->crashes_a_month * share};

    if (one->runs > 0) {
        m.unfinished = m.crashes * one->unfinished / one->runs;
        m.wrong_output = m.crashes * one->wrong_output / one->runs;
        m.lost_ns = m.crashes * (double)one->lost_ns;
        // An option may slow a job down that never crashes. A speed-up is not credited, because
        // the model divides work among more subtasks without any overhead.
        m.delay_ns = m.crashes * (double)one->delay_ns +
                     runs * fmax(0, (double)(one->faultless_ns - today->faultless_ns));
    }
    return m;
}

static bool is_more_affected(const void *left, const void *right, const void *context)
{
    const struct fleet_answer *a = context;
    struct fleet_monthly x = fleet_monthly_of(a, &a->jobs[*(const uint32_t *)left], FLEET_TODAY);
    struct fleet_monthly y = fleet_monthly_of(a, &a->jobs[*(const uint32_t *)right], FLEET_TODAY);
    int order = results_rank(x.unfinished + x.wrong_output, x.delay_ns,
                             y.unfinished + y.wrong_output, y.delay_ns);
    return order != 0 ? order > 0 : x.lost_ns > y.lost_ns;
}

static void add_to_totals(struct fleet_answer *a, const struct fleet_job *job)
{
    for (uint32_t c = 0; c < FLEET_WITHOUT + a->advice->plan.n_findings; c++) {
        struct fleet_monthly m = fleet_monthly_of(a, job, c);
        a->total[c].crashes += m.crashes;
        a->total[c].unfinished += m.unfinished;
        a->total[c].wrong_output += m.wrong_output;
        a->total[c].lost_ns += m.lost_ns;
        a->total[c].delay_ns += m.delay_ns;
    }
}

// Whether a fix clearly delays a job and rescues none of its runs. The interval is widened for the
// number of comparisons (Bonferroni). The delay must also exceed what the fix could save in rare
// crashes: an event that n runs did not show may have a probability of 3/n and cost the whole job.
static bool is_harmful(const struct fleet_answer *a, const struct fleet_job *job, uint32_t fix)
{
    const struct fleet_case *without = &job->cases[FLEET_WITHOUT + fix];
    if (without->runs < 2 || without->unfinished > job->cases[FLEET_LINES].unfinished ||
        without->wrong_output > job->cases[FLEET_LINES].wrong_output) {
        return false;
    }
    double comparisons = (double)a->n_order * a->advice->plan.n_findings;
    double later_ns = -(double)without->later_ns;
    double margin_ns = results_t_half_width((double)without->later_sd_ns, without->runs,
                                            1 - (1 - RESULTS_CONFIDENCE) / comparisons);
    double unseen_ns = 3.0 / without->runs * (double)without->faultless_ns;
    struct results_interval interval = {later_ns - margin_ns, later_ns + margin_ns};
    return later_ns > fmax(HARM_MIN_NS, unseen_ns) &&
           results_is_clear(later_ns, interval, (double)without->delay_ns);
}

static bool is_more_harmful(const void *left, const void *right, const void *context)
{
    (void)context;
    return ((const struct fleet_harm *)left)->later_ns >
           ((const struct fleet_harm *)right)->later_ns;
}

static void find_harms(struct fleet_answer *a)
{
    for (uint32_t i = 0; i < a->n_order; i++) {
        const struct fleet_job *job = &a->jobs[a->order[i]];
        for (uint32_t fix = 0; fix < a->advice->plan.n_findings; fix++) {
            if (is_harmful(a, job, fix)) {
                a->harms[a->n_harms++] = (struct fleet_harm){
                    a->order[i], fix, -job->cases[FLEET_WITHOUT + fix].later_ns};
            }
        }
    }
    util_sort(a->harms, a->n_harms, sizeof(*a->harms), is_more_harmful, NULL);
}

bool fleet_answer_find(struct fleet_answer *a)
{
    size_t n_fixes = a->advice->plan.n_findings;
    a->period_found = a->period_ns == 0;
    a->period_ns = a->period_found ? recorded_period(a) : a->period_ns;
    a->order = calloc((size_t)a->n_jobs + 1, sizeof(*a->order));
    a->harms = calloc(a->n_jobs * n_fixes + 1, sizeof(*a->harms));
    a->total = calloc(FLEET_WITHOUT + n_fixes, sizeof(*a->total));
    if (a->order == NULL || a->harms == NULL || a->total == NULL) {
        return false;
    }
    for (uint32_t i = 0; i < a->n_jobs; i++) {
        if (a->jobs[i].cases != NULL) {
            a->order[a->n_order++] = i;
            add_to_totals(a, &a->jobs[i]);
        }
    }
    util_sort(a->order, a->n_order, sizeof(*a->order), is_more_affected, a);
    find_harms(a);
    return true;
}

void fleet_answer_release(struct fleet_answer *a)
{
    free(a->order);
    free(a->harms);
    free(a->total);
    a->order = NULL;
    a->harms = NULL;
    a->total = NULL;
}
