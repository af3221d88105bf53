// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/choice/result.h"

#include <stdlib.h>

#include "results/database/query.h"
#include "results/recommend/stored/findings.h"
#include "util/allocate.h"

static bool has_advice(const struct study *study, uint32_t condition)
{
    return condition == study->shown && study->advice.screen.n_blocks > 0;
}

bool study_judges(const struct study *study, uint32_t condition, uint32_t point)
{
    const struct tradeoff *t = &study->tradeoffs[condition];

    if (!study_has_runs(study, condition) || has_advice(study, condition)) {
        return false;
    }
    return t->best == SURVEY_NONE ? tradeoff_is_in_grid(t->survey, point) : point == t->best;
}

static struct results_tally tally_point(const struct survey_point *point)
{
    struct results_tally tally = {.tests_expect = true,
                                  .missing =
                                      point->n_broken[SURVEY_CRASHED] + point->n_broken[SURVEY_CUT],
                                  .has_bug = point->n_bugs > 0,
                                  .lacks_heap_model = point->lacks_heap_model,
                                  .heap_bytes = point->heap_needed_bytes,
                                  .bounds = point->bounds};

    for (uint32_t i = 0; i < point->n_runs; i++) {
        results_tally_add(&tally, &point->runs[i]);
    }
    results_tally_note_faults(&tally, &point->faults);
    return tally;
}

static void judge_point(struct study *study, const struct survey_point *point,
                        struct results_judgement *judgement)
{
    struct results_findings findings;
    struct scenario expected = {0};

    study->is_judged = sweep_findings_read(&findings, study->survey, point->stored_label);
    if (study->is_judged) {
        struct results_tally tally = tally_point(point);
        char *occasion = util_format("with %s", point->label);

        survey_read_expectations(study->survey, point, &expected);
        tally.occasion = occasion;
        if (study->survey->queries->code == SQLITE_OK) {
            results_judge(&expected, &findings, &tally, 1, judgement);
        }
        free(occasion);
    }
    scenario_release(&expected);
    results_findings_release(&findings);
}

// One row that fails settles the verdict, and a screen has no room for the reasons of all. But
// every condition's best row is judged, because it is recommended only if it does not fail.
static void judge_condition(struct study *study, uint32_t condition)
{
    struct tradeoff *t = &study->tradeoffs[condition];

    for (uint32_t i = 0; study->is_judged && i < t->survey->n_points; i++) {
        const bool is_settled = study->result.reasons.size > 0;
        struct results_judgement judgement = {0};

        if (study_judges(study, condition, i) && (!is_settled || i == t->best)) {
            judge_point(study, &t->survey->points[i], &judgement);
        }
        if (i == t->best && judgement.reasons.size > 0) {
            t->fails_sweep = true;
            t->recommended = SURVEY_NONE;
            t->status = TRADEOFF_NONE;
        }
        if (!is_settled) {
            results_judgement_add(&study->result, &judgement);
        }
        results_judgement_release(&judgement);
    }
}

static void judge_sweep(struct study *study)
{
    const struct survey *survey = study->survey;

    results_judgement_release(&study->result);
    study->is_judged = survey->is_sweep && !survey->is_sensitivity && !survey->has_earlier_rule &&
                       study->objective == NULL;
    if (!study->is_judged) {
        return;
    }
    if (study_is_incomplete(study)) {
        results_text_add(&study->result.doubts, "runs are missing\n");
        return;
    }
    // The advice has runs of its own, which only the sweep's command can make.
    study->is_judged = !study_can_be_advised(study) || has_advice(study, study->shown);
    if (has_advice(study, study->shown)) {
        results_judgement_add(&study->result, &study->advice.judgement);
    }
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        judge_condition(study, c);
    }
}

int study_judge(struct study *study)
{
    judge_sweep(study);
    // A selection says nothing of the whole sweep, but recommends no failing row either.
    if (study->survey->is_selection) {
        results_judgement_release(&study->result);
        study->is_judged = false;
    }
    return study->survey->queries->code;
}
