// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/study.h"

#include <sqlite3.h>
#include <stdlib.h>

#include "sim/assert.h"
#include "util/allocate.h"

bool study_has_runs(const struct study *study, uint32_t condition)
{
    return study->survey->conditions[condition].survey->n_runs > 0;
}

bool study_varies_a_setting(const struct survey *survey)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (!tradeoff_is_given(&survey->axes[a]) && survey->axes[a].n_values > 1) {
            return true;
        }
    }
    return false;
}

static void begin(struct study *study, const struct survey *survey)
{
    *study =
        (struct study){.survey = survey,
                       .tradeoffs = util_calloc(survey->n_conditions, sizeof(*study->tradeoffs)),
                       .shown = SURVEY_NONE,
                       // Single runs differ without having axes.
                       .has_choice = survey->conditions[0].label[0] == '\0',
                       .agrees = true};
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        const struct survey_condition *condition = &survey->conditions[c];
        study->tradeoffs[c] = (struct tradeoff){.survey = condition->survey,
                                                .least = condition->survey->best,
                                                .balanced = condition->survey->best,
                                                .verdict = TRADEOFF_INCOMPLETE};
        if (study_has_runs(study, c)) {
            study->n_with_runs++;
            study->shown = study->shown == SURVEY_NONE || condition->is_own ? c : study->shown;
            study->has_choice = study->has_choice || study_varies_a_setting(condition->survey);
        }
    }
    SIM_ASSERT(study->shown != SURVEY_NONE);
}

// The balanced point of a condition, with the values of the whole survey's axes.
static const uint32_t *balanced_values(const struct study *study, uint32_t condition)
{
    const struct survey *survey = study->survey;
    return survey
        ->points[survey->conditions[condition].points[study->tradeoffs[condition].balanced]]
        .values;
}

static bool recommend_the_same(const struct study *study, uint32_t a, uint32_t b)
{
    for (uint32_t axis = 0; axis < study->survey->n_axes; axis++) {
        if (!tradeoff_is_given(&study->survey->axes[axis]) &&
            balanced_values(study, a)[axis] != balanced_values(study, b)[axis]) {
            return false;
        }
    }
    return true;
}

// Without a setting to choose, a condition's point only stands for it in the table.
static void withhold_choice(struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    t->verdict = tradeoff_is_incomplete(survey) ? TRADEOFF_INCOMPLETE : TRADEOFF_NO_CHOICE;
    t->balanced = t->least = survey->fixed != SURVEY_NONE ? survey->fixed : survey->best;
}

int study_init(struct study *study, const struct survey *survey)
{
    uint32_t first = SURVEY_NONE;
    int code = SQLITE_OK;
    begin(study, survey);
    for (uint32_t c = 0; code == SQLITE_OK && c < survey->n_conditions; c++) {
        struct tradeoff *t = &study->tradeoffs[c];
        if (study_has_runs(study, c) && study->has_choice) {
            code = tradeoff_find(t, t->survey);
        } else if (study_has_runs(study, c)) {
            withhold_choice(t);
        }
        if (code == SQLITE_OK && tradeoff_is_conclusive(t)) {
            first = first != SURVEY_NONE ? first : c;
            study->agrees = study->agrees && recommend_the_same(study, first, c);
        }
    }
    return code;
}

int study_init_chosen(struct study *study, const struct survey *survey, uint32_t point)
{
    begin(study, survey);
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        if (study_has_runs(study, c)) {
            withhold_choice(&study->tradeoffs[c]);
        }
    }
    study->shown = survey->points[point].condition;
    struct tradeoff *t = &study->tradeoffs[study->shown];
    t->balanced = t->least = survey_point_index(t->survey, survey->points[point].id);
    t->verdict = TRADEOFF_CHOSEN;
    study->is_chosen = true;
    int code = SQLITE_OK;
    for (uint32_t c = 0; code == SQLITE_OK && survey->is_stepwise && c < survey->n_conditions;
         c++) {
        code = tradeoff_follow_path(study->tradeoffs[c].survey, &study->tradeoffs[c].path);
    }
    return code;
}

void study_release(struct study *study)
{
    free(study->tradeoffs);
    study->tradeoffs = NULL;
}

bool study_is_incomplete(const struct study *study)
{
    return study->tradeoffs[study->shown].verdict == TRADEOFF_INCOMPLETE;
}

bool study_has_options(const struct study *study)
{
    if (study->survey->conditions[study->shown].is_own || study->is_chosen) {
        return true;
    }
    // A condition in which every value is rejected has not agreed to anything.
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        enum tradeoff_verdict verdict = study->tradeoffs[c].verdict;
        if (study_has_runs(study, c) &&
            (verdict == TRADEOFF_ALL_FLAGGED || verdict == TRADEOFF_HARMFUL)) {
            return false;
        }
    }
    return study->agrees;
}

int study_changes_init(struct tradeoff_changes *changes, const struct study *study,
                       const struct hazard_context *known, const char *today)
{
    struct tradeoff shown = study->tradeoffs[study->shown];
    shown.verdict = study_has_options(study) ? shown.verdict : TRADEOFF_NO_CHOICE;
    return tradeoff_changes_init(changes, &shown, known, today);
}
