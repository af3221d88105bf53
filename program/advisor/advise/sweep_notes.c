// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/sweep_notes.h"

#include <sqlite3.h>

#include "advisor/advise/duplicates.h"
#include "results/database/query.h"
#include "results/recommend/text/losses.h"
#include "results/recommend/stored/original.h"
#include "results/recommend/text/tables.h"
#include "results/recommend/text/text.h"

void advice_store_note(struct survey *survey, const struct study *study, const char *kind,
                       struct results_text *content)
{
    RESULTS_QUERY(&survey->database, "INSERT INTO sweep_advice VALUES(?, ?, ?, ?)", survey->key,
                  study->tradeoffs[study->shown].survey->points[0].condition_label, kind,
                  results_text_string(content));
    results_text_release(content);
}

// The sweep has one type of failure, and the fixes need not prevent the bad runs of the others.
static void count_remaining_failures(struct advice *advice, struct survey *survey,
                                     const struct study *study)
{
    struct advise_job *job = &advice->job;
    const struct advise_variant fixed = {.plan = &advice->plan};
    struct survey_effect effects[SCENARIO_FAILURE_COUNT] = {{0}};
    struct results_text text = {0};
    job->is_choosing = true;
    const struct advise_trials trials = advise_simulate(job, &fixed, advise_usual_types(job));
    job->is_choosing = false;
    for (int type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct results_outcomes outcomes = advise_summarize(job, trials.of[type]).outcomes;
        effects[type] = (struct survey_effect){.runs = outcomes.runs, .bad_after = outcomes.bad};
    }
    tradeoff_describe_remaining(&study->tradeoffs[study->shown], effects, false, &text);
    advice_store_note(survey, study, "remaining", &text);
    tradeoff_describe_remaining(&study->tradeoffs[study->shown], effects, true, &text);
    advice_store_note(survey, study, "rare", &text);
}

// On an object store, no setting of the event log saves work, but another storage can.
static void find_alternative(struct advice *advice, struct survey *survey,
                             const struct study *study)
{
    struct results_text text = {0};
    const struct advice_alternative *hdfs = &advice->alternatives[0];
    const struct results_difference *lost = &hdfs->change.costs[RESULTS_COST_LOST_WORK];
    const struct util_unit unit = sweep_find_unit(survey, SURVEY_LOST_WORK);
    advice_try_hdfs(advice);
    if (advice->n_alternatives == 0 || claim_of_cost(lost).state != CLAIM_BETTER) {
        return;
    }
    advice_describe_hdfs(
        hdfs, util_estimate_in(NULL, unit, lost->baseline_mean + lost->mean, RESULTS_UNKNOWN).text,
        util_estimate(NULL, unit, lost->baseline_mean, RESULTS_UNKNOWN).text, &text);
    results_text_format(&text, " (%zu runs).", lost->n);
    advice_store_note(survey, study, "alternative", &text);
}

void advice_find_sweep_notes(struct advice *advice, struct survey *survey,
                             const struct study *study)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const struct sweep_recommendation *r = &t->recommendation;
    if (losses_are_flat(t)) {
        find_alternative(advice, survey, study);
    }
    // The test for harm has counted them if there are tuned values.
    if (recommendation_is_final(r) && r->test == NULL) {
        count_remaining_failures(advice, survey, study);
    }
}

int advice_store_sink_choice(struct advice *advice, struct survey *survey, struct study *study)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    struct hazard_report pasted = {0};
    struct results_text command = {0};
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        hazard_report_add(&pasted, &advice->plan.findings[i]);
    }
    // Values that were chosen for another condition would not suit the advice's job.
    const uint64_t axes = survey->conditions[study->shown].is_own ? TRADEOFF_ALL_AXES : 0;
    int code = tradeoff_add_options(t, axes, &advice->job.context, &pasted);
    original_command(t->survey, "advise", &command);
    advice_weigh_duplicates(advice, &pasted, results_text_string(&command));
    if (code == SQLITE_OK && advice->duplicates.choice.status != SINK_NO_CHOICE) {
        sink_choice_store(survey, &advice->duplicates.choice);
        code =
            survey->database.code == SQLITE_OK ? study_decide_again(study) : survey->database.code;
    }
    results_text_release(&command);
    hazard_report_release(&pasted);
    return code;
}
