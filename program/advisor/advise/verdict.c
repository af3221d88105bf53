// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/verdict.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "results/run/judge.h"
#include "results/statistics/bounds.h"
#include "scenarios/loader/metrics.h"
#include "util/allocate.h"
#include "util/shown.h"

struct judgement {
    enum util_verdict verdict;
    struct results_text *reason; // of the first finding with that verdict
};

// Returns whether the caller is to give the reason.
static bool worsen(struct judgement *j, enum util_verdict verdict)
{
    if (util_verdict_worse(j->verdict, verdict) == j->verdict) {
        return false;
    }
    j->verdict = verdict;
    results_text_clear(j->reason);
    return true;
}

// --- stored rows ---------------------------------------------------------------------------------

static void judge_point(struct judgement *j, const struct survey_point *point)
{
    const struct results_fault_count *absent = results_fault_counts_find_absent(&point->faults);
    bool is_untested = point->has_unmeasured_expectation;

    for (uint32_t i = 0; i < point->n_bounds; i++) {
        is_untested |= point->bounds[i].state == RESULTS_BOUND_UNTESTED;
    }
    if (point->n_unmet > 0 && worsen(j, UTIL_FAIL)) {
        results_text_format(j->reason, "%" PRIu32 " of %" PRIu32 " runs %s with ", point->n_unmet,
                            point->n_runs,
                            point->states_expectations ? "miss the scenario's `expect`"
                                                       : "fail or have wrong output");
    } else if (survey_misses_bound(point) && worsen(j, UTIL_FAIL)) {
        results_text_add(j->reason, "a bound of the scenario is missed with ");
    } else if (point->states_expectations && absent != NULL &&
               point->outcomes.counts[MODEL_OUTCOME_FINISHED] > 0 && worsen(j, UTIL_CANNOT_TELL)) {
        results_text_format(j->reason, "'%s' was never injected with ", absent->name);
    } else if (is_untested && worsen(j, UTIL_CANNOT_TELL)) {
        results_text_add(j->reason, "the runs cannot test the scenario's `expect` with ");
    } else {
        return;
    }
    results_shown(j->reason, point->label);
}

static void judge_sample(struct judgement *j, const struct tradeoff *t)
{
    if (t->gap == TRADEOFF_NO_FAILURE && t->setup.n_faults > 0 && worsen(j, UTIL_CANNOT_TELL)) {
        results_text_add(j->reason, "no run met a failure");
    }
    if (t->gap == TRADEOFF_FEW_HITS && worsen(j, UTIL_CANNOT_TELL)) {
        results_text_add(j->reason, "too few runs met a failure of the history");
    }
}

static void judge_condition(struct judgement *j, const struct tradeoff *t)
{
    for (uint32_t i = 0; i < t->survey->n_points; i++) {
        if (t->best == SURVEY_NONE ? tradeoff_is_in_grid(t->survey, i) : i == t->best) {
            judge_point(j, &t->survey->points[i]);
        }
    }
}

// --- the advised options -------------------------------------------------------------------------

static void judge_output(struct judgement *j, const struct advice *advice)
{
    const bool accepts = scenario_accepts_duplicates(&advice->job.scenario);

    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct advise_runs *runs =
            advise_trial_runs(advice->rows[advice->chosen].trials.of[type], 0);

        for (const struct results_observation *run = runs->runs; run < runs->runs + runs->n;
             run++) {
            if (run->has_wrong_output && (run->lacks_rows || !accepts) && worsen(j, UTIL_FAIL)) {
                results_text_add(j->reason, run->lacks_rows
                                                ? "rows can be missing"
                                                : "rows can be duplicated, and no file accepts it");
            }
        }
    }
}

static void judge_campaign(struct judgement *j, const struct campaign_many *campaign)
{
    const struct results_record **records = util_calloc(campaign->n_seeds, sizeof(void *));
    struct results_many many = {.scenario = &campaign->cases[0].scenario,
                                .seeds = campaign->seeds,
                                .records = records,
                                .faults.hits.needed =
                                    results_history_runs(&campaign->cases[0].scenario),
                                .asked = campaign->n_seeds};
    struct results_many_summary summary;
    struct results_text doubts = {0};

    for (uint32_t i = 0; i < campaign->n_seeds; i++) {
        if (campaign->runs[i].ended) {
            records[many.n++] = &campaign->runs[i].record;
            results_fault_counts_add(&many.faults, &campaign->runs[i].record);
        }
    }
    struct results_bound *bounds = results_bounds_test(many.scenario, records, many.n);

    many.bounds = bounds;
    results_many_summarize(&many, &summary);
    if (worsen(j, results_many_judge(&many, &summary, &doubts))) {
        const char *first = j->verdict == UTIL_FAIL ? "runs with these options miss its `expect`"
                                                    : results_text_string(&doubts);

        results_text_format(j->reason, "under the scenario's own faults, %.*s",
                            (int)strcspn(first, "\n"), first);
    }
    results_text_release(&doubts);
    results_fault_counts_release(&many.faults);
    free(bounds);
    free((void *)records);
}

// The expectations were written for the scenario's faults, which the other runs have replaced.
static void judge_own_faults(struct judgement *j, struct advice *advice)
{
    struct advise_job *job = &advice->job;
    const struct scenario_failure failure = {.type = SCENARIO_FAILURE_SCENARIO};
    const struct advise_variant variant = {
        .plan = &advice->plan, .runs = advise_runs_for_history(job, advise_few_runs(job))};
    const struct advise_request request = {
        .failures = &failure, .n_failures = 1, .checks_invariants = true};
    struct campaign_many campaign;

    if (!job->scenario.expects) {
        return;
    }
    if (advise_job_run(job, &variant, &request, &campaign) && job->status == ADVISE_OK) {
        judge_campaign(j, &campaign);
    }
    campaign_many_release(&campaign);
}

enum util_verdict advice_judge_sweep(struct advice *advice, const struct study *study,
                                     struct results_text *reason)
{
    struct judgement j = {UTIL_PASS, reason};

    if (study_is_incomplete(study)) {
        results_text_add(reason, "runs are missing");
        return UTIL_CANNOT_TELL;
    }
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        if (c == study->shown && study->advice.screen.n_blocks > 0) {
            judge_output(&j, advice);
            judge_own_faults(&j, advice);
        } else if (study_has_runs(study, c)) {
            judge_condition(&j, &study->tradeoffs[c]);
        }
        if (study_has_runs(study, c)) {
            judge_sample(&j, &study->tradeoffs[c]);
        }
    }
    return j.verdict;
}
