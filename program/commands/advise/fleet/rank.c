// SPDX-License-Identifier: GPL-3.0-or-later
//
// Ranks the jobs of a fleet, and finds those that need other options or that a fix delays.
#include <stdlib.h>

#include "commands/advise/fleet/answer.h"
#include "util/allocate.h"
#include "util/sort.h"

#define HARM_MIN_NS 1e9

// Whole days, because the jobs of a night run again every night.
int64_t fleet_recorded_period_ns(const struct fleet_job *jobs, uint32_t n_jobs)
{
    int64_t first_ns = INT64_MAX;
    int64_t last_ns = 0;

    for (uint32_t i = 0; i < n_jobs; i++) {
        const struct fleet_facts *facts = &jobs[i].facts;

        if (facts->state == FLEET_JOB && facts->start_ns != FLEET_NO_TIME) {
            first_ns = facts->start_ns < first_ns ? facts->start_ns : first_ns;
            last_ns = facts->end_ns > last_ns ? facts->end_ns : last_ns;
        }
    }
    if (last_ns <= first_ns) {
        return NS_PER_DAY;
    }
    return ((last_ns - first_ns - 1) / NS_PER_DAY + 1) * NS_PER_DAY;
}

struct impact {
    double bad, delay_ns, lost_ns;
};

// Without rates, jobs are ranked by process crashes, whose rate does not affect the order.
static struct impact impact_of(const struct fleet_answer *a, uint32_t index)
{
    const struct fleet_case *today = &a->jobs[index].cases[FLEET_TODAY];
    const double *month = today->month.totals;
    double exposure = (double)a->jobs[index].facts.makespan_ns;
    if (a->advice->job.input.rates.types != 0) {
        return (struct impact){month[ADVISE_TOTAL_UNFINISHED] + month[ADVISE_TOTAL_WRONG_OUTPUT],
                               month[ADVISE_TOTAL_DELAY_NS], month[ADVISE_TOTAL_LOST_NS]};
    }
    return (struct impact){exposure * (today->unfinished + today->wrong_output),
                           exposure * (double)today->delay_ns, exposure * (double)today->lost_ns};
}

static bool is_more_affected(const void *left, const void *right, const void *context)
{
    struct impact x = impact_of(context, *(const uint32_t *)left);
    struct impact y = impact_of(context, *(const uint32_t *)right);
    int order = run_rank(x.bad, x.delay_ns, y.bad, y.delay_ns);
    return order != 0 ? order > 0 : x.lost_ns > y.lost_ns;
}

static void add_to_totals(struct fleet_answer *a, const struct fleet_job *job)
{
    for (uint32_t c = 0; c < FLEET_WITHOUT + a->advice->plan.n_findings; c++) {
        advise_monthly_add(&a->total[c], &job->cases[c].month);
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
    double margin_ns = stats_t_half_width((double)without->later_sd_ns, without->runs,
                                          1 - (1 - STATS_CONFIDENCE) / comparisons);
    double unseen_ns = 3.0 / without->runs * (double)without->faultless_ns;
    struct stats_interval interval = {later_ns - margin_ns, later_ns + margin_ns};
    return later_ns > fmax(HARM_MIN_NS, unseen_ns) &&
           stats_is_clear(later_ns, interval, (double)without->delay_ns);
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

// Without shared fixes, no run has tested a part of a job's own advice by itself.
static void mark_startup_options(const struct fleet_answer *a, struct fleet_exception *one)
{
    bool has_any = false;

    for (uint32_t i = 0; i < one->n_differences; i++) {
        one->differences[i].needs_own_cluster = fleet_is_startup_option(one->differences[i].key);
        has_any |= one->differences[i].needs_own_cluster;
    }
    for (uint32_t i = 0; a->advice->plan.n_findings == 0 && i < one->n_differences; i++) {
        one->differences[i].needs_own_cluster = has_any;
    }
}

static void find_exceptions(struct fleet_answer *a)
{
    const bool is_session = a->mode == CONFIG_MODE_SESSION;

    a->exceptions = util_calloc((size_t)a->n_order + 1, sizeof(*a->exceptions));
    for (uint32_t i = 0; i < a->n_order; i++) {
        struct fleet_exception one = {.job = a->order[i]};

        one.differences = fleet_decision_compare(
            a->jobs[one.job].decision, &a->jobs[one.job].own_options, &a->advice->plan,
            is_session || a->jobs[one.job].takes_shared, &one.n_differences);
        if (is_session) {
            mark_startup_options(a, &one);
        }
        if (one.n_differences > 0) {
            a->exceptions[a->n_exceptions++] = one;
        } else {
            free(one.differences);
        }
    }
}

void fleet_answer_find(struct fleet_answer *a)
{
    size_t n_fixes = a->advice->plan.n_findings;
    a->order = util_calloc((size_t)a->n_jobs + 1, sizeof(*a->order));
    a->harms = util_calloc(a->n_jobs * n_fixes + 1, sizeof(*a->harms));
    a->total = util_calloc(FLEET_WITHOUT + n_fixes, sizeof(*a->total));
    for (uint32_t i = 0; i < a->n_jobs; i++) {
        if (a->jobs[i].cases != NULL) {
            a->order[a->n_order++] = i;
            add_to_totals(a, &a->jobs[i]);
        }
    }
    util_sort(a->order, a->n_order, sizeof(*a->order), is_more_affected, a);
    find_exceptions(a);
    find_harms(a);
}

void fleet_answer_release(struct fleet_answer *a)
{
    for (uint32_t i = 0; i < a->n_exceptions; i++) {
        free(a->exceptions[i].differences);
    }
    free(a->exceptions);
    a->exceptions = NULL;
    a->n_exceptions = 0;
    free(a->order);
    free(a->harms);
    free(a->total);
    a->order = NULL;
    a->harms = NULL;
    a->total = NULL;
}
