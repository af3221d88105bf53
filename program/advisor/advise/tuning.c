// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/tuning.h"

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "advisor/advise/experiments/change.h"
#include "advisor/advise/guard.h"
#include "advisor/advise/sweep_file.h"
#include "advisor/advise/sweep_steps.h"
#include "flink/hazards/check.h"
#include "importers/import.h"
#include "results/recommend/choice/study.h"
#include "results/recommend/text/text.h"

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

static void note_few_hits(struct advice *advice, const struct tradeoff *tradeoff)
{
    struct results_text text = {0};
    tradeoff_describe_few_hits(tradeoff, &text);
    (void)snprintf(advice->best_guess, sizeof(advice->best_guess),
                   "The event log is not tuned, because %s.", results_text_string(&text));
    results_text_release(&text);
}

// The advice names the first setting that did harm, which was the best one under the swept failure.
static void note_withheld(struct advice *advice, const struct survey *survey,
                          const struct hazard_report *first_choice)
{
    const struct survey_test *test = survey_find_test(survey, NULL, SURVEY_TEST_HARMFUL);
    const struct hazard_finding *finding = hazard_report_find(first_choice, hazard_find("TUNING"));
    if (test != NULL && finding != NULL) {
        const unsigned failing = advise_types_with_outcomes(test->effects, CLAIM_WORSE);
        const unsigned harmed = failing != 0 ? failing : advise_harmed_types(test->effects);
        const enum scenario_failure_type type = (enum scenario_failure_type)__builtin_ctz(harmed);
        const enum advise_harm harm = test->effects[type].added_wrong_share > 0
                                          ? ADVISE_HARM_WRONG_OUTPUT
                                      : failing != 0 ? ADVISE_HARM_FAILURES
                                                     : ADVISE_HARM_DELAY;
        advice_withhold(
            advice, &(struct advice_withheld){.finding = *finding, .harm = harm, .failure = type});
    }
}

static int add_choice(const struct advice *advice, const struct study *study,
                      struct hazard_report *plan)
{
    return study_has_options(study)
               ? tradeoff_add_options(&study->tradeoffs[study->shown], TRADEOFF_ALL_AXES,
                                      &advice->job.context, plan)
               : SQLITE_OK;
}

// Adds the choice of the sweep to the plan, once it has passed the test for harm.
static int adopt(void *context, struct survey *survey, struct study *study)
{
    const struct advice_sweep *steps = context;
    struct advice *advice = steps->advice;
    struct hazard_report first_choice = {0};
    int code = advice_store_issues(steps, advice, survey, study);
    code = code == SQLITE_OK ? add_choice(advice, study, &first_choice) : code;
    code = code == SQLITE_OK ? advice_guard_choice(advice, survey, study) : code;
    if (code == SQLITE_OK && advice->job.status == ADVISE_OK && study_has_options(study)) {
        const struct tradeoff *tradeoff = &study->tradeoffs[study->shown];
        const bool has_choice =
            tradeoff_is_conclusive(tradeoff) && tradeoff->recommendation.blocker == NULL;
        advice->is_tuned = has_choice && !tradeoff_is_for_one_moment(tradeoff);
        if (has_choice) {
            note_good_pauses(advice, tradeoff);
            note_best_guess(advice, tradeoff);
        }
        if (tradeoff->verdict == TRADEOFF_FEW_HITS) {
            note_few_hits(advice, tradeoff);
        }
        note_withheld(advice, survey, &first_choice);
        code = add_choice(advice, study, &advice->plan);
    }
    hazard_report_release(&first_choice);
    return code;
}

void advice_tune(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    const struct hazard_context context = advice_context_with_plan(advice);
    struct scenario_sweep sweep = {0};
    struct results_text text = {0};
    if (!job->input.tunes || job->input.sweep == NULL || job->status != ADVISE_OK ||
        hazard_job_has(&context.job, JOB_UNSTATED_EXCHANGE) ||
        !hazard_recovers(&(struct hazard_check){.context = &context})) {
        return;
    }
    job->is_choosing = true;
    advice_write_sweep(advice, job->input.path, false, &text);
    if (job->status == ADVISE_OK) {
        (void)scenario_or_exit(scenario_sweep_import(
            &sweep, ADVICE_SWEEP_NAME, &text, results_import_scenario, job->input.overrides->held));
        struct advice_sweep steps = {.sweep = &sweep, .advice = advice, .input = job->input};
        enum advise_status status =
            job->input.sweep(job->input.execute_context, job, &sweep, adopt, &steps);
        // The test for harm can have failed in the meantime.
        job->status = status > job->status ? status : job->status;
    }
    job->is_choosing = false;
    scenario_sweep_release(&sweep);
    results_text_release(&text);
}
