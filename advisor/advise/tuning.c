// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/tuning.h"

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "advisor/advise/sweep_file.h"
#include "flink/hazards/check.h"
#include "importers/import.h"
#include "results/recommend/study.h"

// The sweep has only one type of failure, so its choice is tested under the others. Returns one
// of `types` that it harms, or SCENARIO_FAILURE_COUNT.
static enum scenario_failure_type find_harm(struct advice *advice,
                                            const struct hazard_report *tuned,
                                            enum advise_harm harm, unsigned types)
{
    struct advise_job *job = &advice->job;
    bool was_choosing = job->is_choosing;
    job->is_choosing = true;
    struct advise_trials after =
        advise_simulate(job, &(struct advise_variant){.plan = tuned}, types);
    struct advise_trials before =
        advise_simulate(job, &(struct advise_variant){.plan = &advice->plan},
                        advise_find_suspects(job, &after, harm));
    enum scenario_failure_type harmed = advise_find_harm(job, harm, &before, &after);
    job->is_choosing = was_choosing;
    return harmed;
}

// As in the advice, a timeout must also survive a pause that the user has stated.
static struct advice_withheld test_tuning(struct advice *advice, const struct tradeoff *tradeoff,
                                          const struct hazard_report *tuned)
{
    struct advice_withheld test = {*hazard_report_find(tuned, hazard_find("TUNING")),
                                   ADVISE_HARM_FAILURES, SCENARIO_FAILURE_COUNT, 0};
    test.failure = find_harm(advice, tuned, test.harm, advise_usual_types(&advice->job));
    if (test.failure == SCENARIO_FAILURE_COUNT && advice->job.input.failure.pause_ns > 0 &&
        tradeoff_changes_timeout(tradeoff)) {
        test.harm = ADVISE_HARM_DELAY;
        test.failure = find_harm(advice, tuned, test.harm, ADVISE_ONLY(SCENARIO_FAILURE_PAUSED));
    }
    return test;
}

static void note_good_pauses(struct advice *advice, const struct tradeoff *tradeoff)
{
    if (tradeoff->verdict != TRADEOFF_KEEP) {
        return; // the comment on the changed option has the range
    }
    for (uint32_t a = 0; a < tradeoff->survey->n_axes; a++) {
        const char *key = tradeoff->survey->axes[a].key;
        struct results_text range = {0};
        if (key != NULL && strcmp(key, KEY_MIN_PAUSE) == 0 &&
            tradeoff_describe_range(tradeoff, a, &range) > 1) {
            (void)snprintf(advice->good_pauses, sizeof(advice->good_pauses), "%s",
                           results_text_string(&range));
        }
        results_text_release(&range);
    }
}

static void note_best_guess(struct advice *advice, const struct tradeoff *tradeoff)
{
    struct results_text text = {0};
    tradeoff_describe_moment(tradeoff, &text);
    tradeoff_describe_guesses(tradeoff, &text);
    (void)snprintf(advice->best_guess, sizeof(advice->best_guess), "%s",
                   results_text_string(&text));
    results_text_release(&text);
}

static int adopt_choice(struct advice *advice, struct survey *survey,
                        const struct tradeoff *tradeoff)
{
    struct hazard_report tuned = {0};
    advice->is_tuned = tradeoff_is_conclusive(tradeoff) && !tradeoff_is_for_one_moment(tradeoff);
    if (tradeoff_is_conclusive(tradeoff)) {
        note_good_pauses(advice, tradeoff);
        note_best_guess(advice, tradeoff);
    }
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        hazard_report_add(&tuned, &advice->plan.findings[i]);
    }
    int code = tradeoff_add_options(tradeoff, &advice->job.context, &tuned);
    struct advice_withheld test = {.failure = SCENARIO_FAILURE_COUNT};
    if (code == SQLITE_OK && hazard_report_find(&tuned, hazard_find("TUNING")) != NULL) {
        test = test_tuning(advice, tradeoff, &tuned);
    }
    if (test.failure != SCENARIO_FAILURE_COUNT && advice->job.status == ADVISE_OK) {
        advice_withhold(advice, &test);
        code = survey_reject(
            survey, survey_point_index(survey, tradeoff->survey->points[tradeoff->balanced].id),
            test.failure);
    } else if (code == SQLITE_OK && advice->job.status == ADVISE_OK) {
        struct hazard_report untuned = advice->plan;
        advice->plan = tuned;
        tuned = untuned;
    }
    hazard_report_release(&tuned);
    return code;
}

static int adopt_or_decide_again(struct advice *advice, struct survey *survey, struct study *study)
{
    uint32_t n_withheld = advice->n_withheld;
    int code = study_has_options(study)
                   ? adopt_choice(advice, survey, &study->tradeoffs[study->shown])
                   : SQLITE_OK;
    if (code != SQLITE_OK ||
        (advice->n_withheld == n_withheld && advice->job.status == ADVISE_OK)) {
        return code;
    }
    // Options that were not tested for harm must not be printed.
    survey_set_interrupted(survey, survey->is_interrupted || advice->job.status != ADVISE_OK);
    study_release(study);
    return study_decide(study, survey, NULL);
}

int advice_adopt_tuning(struct advice *advice, struct survey *survey, struct study *study)
{
    const uint32_t n_withheld = advice->n_withheld;
    int code = adopt_or_decide_again(advice, survey, study);
    // A rejected choice can leave a smaller one, without its timeouts. That needs the same test.
    if (code == SQLITE_OK && advice->n_withheld > n_withheld &&
        study->tradeoffs[study->shown].verdict == TRADEOFF_UNCONFIRMED) {
        code = adopt_or_decide_again(advice, survey, study);
    }
    return code;
}

static int adopt(void *advice, struct survey *survey, struct study *study)
{
    return advice_adopt_tuning(advice, survey, study);
}

void advice_tune(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    const struct hazard_context context = advice_context_with_plan(advice);
    struct scenario_sweep sweep = {0};
    struct results_text text = {0};
    if (!job->input.tunes || job->input.sweep == NULL || job->status != ADVISE_OK ||
        !hazard_recovers(&(struct hazard_check){.context = &context})) {
        return;
    }
    job->is_choosing = true;
    advice_write_sweep(advice, job->input.path, false, &text);
    if (job->status == ADVISE_OK) {
        (void)scenario_or_exit(scenario_sweep_import(
            &sweep, ADVICE_SWEEP_NAME, &text, results_import_scenario, job->input.overrides->held));
        enum advise_status status =
            job->input.sweep(job->input.execute_context, job, &sweep, adopt, advice);
        // The test for harm can have failed in the meantime.
        job->status = status > job->status ? status : job->status;
    }
    job->is_choosing = false;
    scenario_sweep_release(&sweep);
    results_text_release(&text);
}
