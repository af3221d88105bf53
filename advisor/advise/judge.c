// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the runs of an advice say. Two configurations are compared run by run: both have the same
// seeds, and so the same job and the same moment of death.
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/parts.h"
#include "results/run/many.h"
#include "results/statistics/statistics.h"

#define NEWS_NS INT64_C(1000000000) // a delay that differs by less is none
#define MOSTLY 2                    // what loses more than 1 / this of all

static const struct campaign_many_run *runs_of(const struct campaign_advise *a, uint32_t one)
{
    return &a->many.runs[(size_t)one * a->many.n_seeds];
}

static bool is_finished(const struct campaign_many_run *run)
{
    return run->ended && run->record.facts.state == MODEL_JOB_FINISHED;
}

static int64_t value_of(const struct campaign_many_run *run, enum results_cost metric)
{
    int64_t value = 0;

    (void)results_record_cost(&run->record, metric, &value);
    return value;
}

// Whether so many pairs of runs on one side and so few on the other are no chance (McNemar, 95 %).
static bool is_clearly_more(uint32_t many, uint32_t few)
{
    uint64_t apart = many > few ? many - few : 0;

    return apart * apart > 4 * ((uint64_t)many + few);
}

// How much longer jobs take in case `one` than in `other`, and whether that is clear. False when
// out of memory.
static bool compare(const struct campaign_advise *a, uint32_t one, uint32_t other,
                    struct advise_saving *saving)
{
    const struct campaign_many_run *x = runs_of(a, one);
    const struct campaign_many_run *y = runs_of(a, other);
    int64_t *values = calloc(2 * (size_t)a->many.n_seeds + 1, sizeof(*values));
    struct results_pairs pairs;
    struct results_moments moments;
    struct results_interval interval;
    uint32_t lost = 0;
    uint32_t kept = 0;
    uint32_t n = 0;
    bool done;

    memset(saving, 0, sizeof(*saving));
    if (values == NULL) {
        return false;
    }
    for (uint32_t i = 0; i < a->many.n_seeds; i++) {
        lost += x[i].ended && !is_finished(&x[i]) && is_finished(&y[i]) ? 1 : 0;
        kept += y[i].ended && !is_finished(&y[i]) && is_finished(&x[i]) ? 1 : 0;
        if (x[i].ended && y[i].ended &&
            results_record_cost(&x[i].record, RESULTS_COST_EFFECTIVE_DELAY, &values[n]) &&
            results_record_cost(&y[i].record, RESULTS_COST_EFFECTIVE_DELAY,
                                &values[a->many.n_seeds + n])) {
            n++;
        }
    }
    done = results_pairs_init(&pairs, values, values + a->many.n_seeds, n);
    if (done && n > 1) {
        results_sample_moments(&pairs.differences, &moments);
        results_sample_mean_interval(&pairs.differences, RESULTS_CONFIDENCE, &interval);
        saving->mean_ns = (int64_t)moments.mean;
        saving->low_ns = (int64_t)interval.low;
        saving->high_ns = (int64_t)interval.high;
    }
    saving->clear = lost > kept || (saving->low_ns > 0 && saving->mean_ns > NEWS_NS &&
                                    !is_clearly_more(kept, lost));
    results_pairs_release(&pairs);
    free(values);
    return done;
}

bool advise_is_worse(const struct campaign_advise *a, uint32_t one, uint32_t other)
{
    struct advise_saving saving;

    return !compare(a, one, other, &saving) || saving.clear; // what cannot be judged is kept
}

static int64_t median_of(const int64_t *values, uint32_t n, bool *failed)
{
    struct results_sample sample;
    int64_t median = 0;

    if (!results_sample_init(&sample, values, n)) {
        *failed = true;
    } else if (n > 0) {
        median = (int64_t)results_sample_quantile(&sample, 0.5);
    }
    results_sample_release(&sample);
    return median;
}

static bool cost_of(const struct campaign_advise *a, uint32_t one, struct advise_cost *cost)
{
    const struct campaign_many_run *runs = runs_of(a, one);
    int64_t *delays = calloc(2 * (size_t)a->many.n_seeds + 1, sizeof(*delays));
    int64_t *outages = delays != NULL ? delays + a->many.n_seeds : NULL;
    uint32_t finished = 0;
    bool failed = delays == NULL;

    memset(cost, 0, sizeof(*cost));
    for (uint32_t i = 0; !failed && i < a->many.n_seeds; i++) {
        if (!runs[i].ended) {
            continue;
        }
        outages[cost->runs++] = value_of(&runs[i], RESULTS_COST_OUTAGE);
        if (is_finished(&runs[i])) {
            int64_t delay = value_of(&runs[i], RESULTS_COST_DELAY);

            cost->worst_ns = finished == 0 || delay > cost->worst_ns ? delay : cost->worst_ns;
            delays[finished++] = delay;
        } else {
            cost->hung += runs[i].record.facts.state != MODEL_JOB_FAILED ? 1 : 0;
        }
    }
    cost->unfinished = cost->runs - finished;
    if (!failed) {
        cost->median_ns = median_of(delays, finished, &failed);
        cost->outage_ns = median_of(outages, cost->runs, &failed);
    }
    free(delays);
    return !failed;
}

// What most of the work that crashes cost even with the lines has in common: one stage in which it
// was unfinished, or a log that did not hold it yet.
static void find_left(const struct campaign_advise *a, struct advise_left *left)
{
    const struct campaign_many_run *runs = runs_of(a, a->cases[ADVISE_KILLED][ADVISE_LINES]);
    const struct scenario *job = &a->many.cases[a->cases[ADVISE_KILLED][ADVISE_LINES]].scenario;
    double all = 0;
    double most = 0;
    double unrecorded = 0;

    memset(left, 0, sizeof(*left));
    for (uint32_t s = 0; s < job->config.n_stages; s++) {
        const struct model_stage *stage = &job->config.stages[s];
        double lost = 0;

        for (uint32_t i = 0; i < a->many.n_seeds; i++) {
            for (uint32_t k = 0; runs[i].ended && k < runs[i].record.facts.n_lost; k++) {
                const struct results_record_lost *row = &runs[i].record.lost[k];

                if (strcmp(row->stage, stage->name) == 0) {
                    all += (double)row->ns;
                    lost += row->cause == MODEL_CAUSE_RUNNING_AT_CRASH ? (double)row->ns : 0;
                    unrecorded += row->cause == MODEL_CAUSE_NOT_RECORDED ? (double)row->ns : 0;
                }
            }
        }
        if (lost > most) {
            most = lost;
            left->stage = stage->name;
            left->subtask_ns = sim_law_mean_approximate(&stage->duration);
        }
    }
    if (most * MOSTLY <= all) {
        left->stage = NULL;
    }
    left->log_closes = unrecorded * MOSTLY > all &&
                       job->config.storage.durable_at == RECOUP_DURABLE_AT_CLOSE;
}

// The median time that the job takes without any death.
static int64_t undisturbed(const struct campaign_advise *a, bool *failed)
{
    const struct campaign_many_run *runs = runs_of(a, a->cases[ADVISE_KILLED][ADVISE_TODAY]);
    int64_t *values = calloc((size_t)a->many.n_seeds + 1, sizeof(*values));
    int64_t median = 0;
    uint32_t n = 0;

    *failed = *failed || values == NULL;
    for (uint32_t i = 0; values != NULL && i < a->many.n_seeds; i++) {
        const struct results_value *value =
            &runs[i].record.facts.values[RESULTS_COLUMN_job_faultless_makespan_ns];

        if (runs[i].ended && !value->null) {
            values[n++] = value->value;
        }
    }
    if (values != NULL) {
        median = median_of(values, n, failed);
    }
    free(values);
    return median;
}

bool campaign_advise_answer(const struct campaign_advise *a, struct advise_answer *answer)
{
    bool failed = false;

    answer->file = a->options.file;
    answer->config = &a->config;
    answer->report = &a->report;
    answer->remedies = a->remedies;
    answer->n_remedies = a->n_remedies;
    answer->version = a->options.version;
    if (a->options.path == NULL) {
        return true;
    }
    answer->job = &a->many.cases[0].scenario;
    answer->job_path = a->options.path;
    answer->note = a->note;
    answer->seeds = a->many.n_seeds;
    answer->undisturbed_ns = undisturbed(a, &failed);
    for (uint32_t d = 0; d < ADVISE_DEATHS; d++) {
        uint32_t today = a->cases[d][ADVISE_TODAY];
        uint32_t lines = a->cases[d][ADVISE_LINES];

        failed = !cost_of(a, today, &answer->costs[d][ADVISE_TODAY]) || failed;
        failed = !cost_of(a, lines, &answer->costs[d][ADVISE_LINES]) || failed;
        failed = !compare(a, today, lines, &answer->savings[d]) || failed;
    }
    find_left(a, &answer->left);
    return !failed;
}
