// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/sweep_steps.h"

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/text/text.h"
#include "importers/import.h"
#include "util/allocate.h"

// --- before the runs -----------------------------------------------------------------------------

void advice_plan_sweep(struct advice_sweep_job *job, const struct scenario_sweep *sweep,
                       struct advise_input input)
{
    struct results_text errors = {0};

    for (uint32_t i = 0; i < sweep->n_own_sets; i++) {
        hazard_overrides_add(&job->sets, "%s", sweep->sets[i]);
    }
    results_import_scenario(sweep->scenario, &job->imported, &errors);
    results_text_release(&errors);
    job->overrides =
        (struct scenario_overrides){.sets = job->sets.sets,
                                    .n_sets = job->sets.n_sets,
                                    .text = job->imported.size > 0 ? &job->imported : NULL,
                                    .seed_given = true,
                                    .seed = sweep->seed,

                                    .held = input.overrides->held};
    memcpy(job->overrides.today, input.overrides->today, sizeof(job->overrides.today));
    input.path = job->path = util_strdup(sweep->scenario);
    input.overrides = &job->overrides;
    input.config = NULL;
    input.failure = (struct scenario_failure){.pause_ns = sweep->pause_ns};
    input.chooses_failure = false;
    input.keeps_profile = true;
    if (advise_job_open(&job->advice.job, &input) == ADVISE_OK) {
        advice_propose(&job->advice, sweep);
    }
}

void advice_sweep_job_release(struct advice_sweep_job *job)
{
    advice_release(&job->advice);
    hazard_overrides_release(&job->sets);
    hazard_overrides_release(&job->vary);
    results_text_release(&job->imported);
    free(job->path);
}

// --- after them ----------------------------------------------------------------------------------

// The point of the sweep that has the options of the chosen row, or SURVEY_NONE. A sweep of
// crashes may also have -Xrs, which has no effect on them.
static uint32_t find_point(const struct advice *advice, const struct tradeoff *t)
{
    if (advice_rows_agree(advice, advice->chosen, ADVICE_AS_WRITTEN) &&
        t->survey->current != SURVEY_NONE) {
        return t->survey->current;
    }
    const bool lacks_only_xrs =
        advice->chosen == ADVICE_LEVEL_3 && t->setup.failure == SCENARIO_FAILURE_KILLED;

    if (!lacks_only_xrs && !advice_rows_agree(advice, advice->chosen, ADVICE_TUNED) &&
        !advice_rows_agree(advice, advice->chosen, ADVICE_ALL_FIXES)) {
        return SURVEY_NONE;
    }
    return advice_has_tuning(advice) || (advice->is_tuned && advice->tuning.n_sets == 0)
               ? t->best
               : t->survey->fixed;
}

static void describe(const struct advice *advice, const struct tradeoff *t,
                     struct sweep_advice *answer)
{
    const uint32_t point = find_point(advice, t);

    *answer = (struct sweep_advice){
        .status = advice_status(advice),
        .point = point != SURVEY_NONE ? util_strdup(t->survey->points[point].stored_label) : NULL};
    answer->n_leading = advice_add_summary(advice, &answer->screen);
    advice_sweep_json(advice, &answer->json);
}

int advice_conclude_sweep(struct advice *advice, struct survey *survey, struct study *study)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    struct sweep_advice shown = {0};
    struct sweep_advice stored = {0};

    if (!study_can_be_advised(study)) {
        return SQLITE_OK;
    }
    advice_take_tuning(advice, study);
    advice_decide(advice);
    if (advice->job.status != ADVISE_OK) {
        survey_set_interrupted(survey, true);
        study_release(study);
        return study_decide(study, survey, NULL);
    }
    advice_review_plan(advice);
    describe(advice, t, &shown);
    advice_hide_jvm_options(advice);
    describe(advice, t, &stored);
    const int code = sweep_advice_store(&stored, survey);

    sweep_advice_release(&stored);
    study_adopt(study, &shown);
    return code;
}
