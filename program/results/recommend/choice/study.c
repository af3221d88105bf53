// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/choice/study.h"

#include <sqlite3.h>
#include <stdlib.h>

#include "results/recommend/choice/front.h"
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
                       .rows = util_calloc(survey->n_points, sizeof(*study->rows)),
                       .shown = SURVEY_NONE,
                       .common = SURVEY_NONE,
                       // Single runs differ without having axes.
                       .has_choice = survey->conditions[0].label[0] == '\0',
                       .agrees = true};
    for (uint32_t c = 0, n = 0; c < survey->n_conditions; n += survey->conditions[c++].n_points) {
        const struct survey_condition *condition = &survey->conditions[c];
        study->tradeoffs[c] =
            (struct tradeoff){.survey = condition->survey,
                              .least = condition->survey->best,
                              .balanced = condition->survey->best,
                              .verdict = TRADEOFF_INCOMPLETE,
                              .rows = study->rows + n,
                              .recommendation = {.best = SURVEY_NONE, .point = SURVEY_NONE}};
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

static int adopt_objective(struct study *study, uint32_t c)
{
    const struct survey_condition *condition = &study->survey->conditions[c];
    const struct study_objective *objective = study->objective;
    struct tradeoff *t = &study->tradeoffs[c];
    int code = t->survey->is_stepwise ? tradeoff_follow_path(t->survey, &t->path) : SQLITE_OK;
    for (uint32_t i = 0; i < condition->n_points; i++) {
        t->rows[i].grade = objective->grades[condition->points[i]];
        if (condition->points[i] == objective->point) {
            study->shown = c;
            t->balanced = t->least = i;
            t->verdict = objective->is_recommended               ? TRADEOFF_CHOSEN
                         : tradeoff_is_incomplete(study->survey) ? TRADEOFF_INCOMPLETE
                                                                 : TRADEOFF_ALL_FLAGGED;
        }
    }
    return code == SQLITE_OK ? tradeoff_grade_rows(t) : code;
}

// One configuration may have to serve all conditions. It is chosen by the same rule, from their
// means. `stored` is as `common` of study_load, or NULL to decide.
static int find_common(struct study *study, const uint32_t *stored)
{
    // Pooling in two steps would hide the single conditions from the rule.
    const struct survey *survey = survey_unpooled(study->survey);
    bool is_pooled[SURVEY_AXES_MAX];
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        is_pooled[a] = survey->axes[a].is_condition;
    }
    struct survey *pooled = study->pooled = util_calloc(1, sizeof(*pooled));
    int code = survey_pool(pooled, survey, is_pooled);
    if (code == SQLITE_OK && stored != NULL && *stored != SURVEY_NONE) {
        study->common = survey_point_index(pooled, survey->points[*stored].id);
    } else if (code == SQLITE_OK && stored == NULL && pooled->n_points > 0) {
        struct tradeoff t = {.survey = pooled,
                             .rows = util_calloc(pooled->n_points, sizeof(*t.rows))};
        code = tradeoff_decide(&t);
        code = code == SQLITE_OK ? tradeoff_recommend(&t, false) : code;
        const bool is_spoiled = t.recommendation.blocker != NULL && !survey_predates_status(survey);
        study->common = is_spoiled ? SURVEY_NONE : t.recommendation.best;
        free(t.rows);
    }
    return code;
}

static int conclude(struct study *study, const uint32_t *stored_common)
{
    int code = SQLITE_OK;
    for (uint32_t c = 0; code == SQLITE_OK && c < study->survey->n_conditions; c++) {
        if (study_has_runs(study, c)) {
            code = tradeoff_recommend(&study->tradeoffs[c],
                                      study->objective != NULL && c == study->shown);
        }
    }
    code = code == SQLITE_OK ? front_mark(study, stored_common != NULL) : code;
    if (code != SQLITE_OK) {
        return code;
    }
    uint32_t first = SURVEY_NONE;
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        tradeoff_measure(&study->tradeoffs[c]);
        if (study->tradeoffs[c].recommendation.best != SURVEY_NONE) {
            first = first != SURVEY_NONE ? first : c;
            study->agrees = study->agrees && recommend_the_same(study, first, c);
        }
    }
    return study->agrees || survey_has_gaps(study->survey) ? SQLITE_OK
                                                           : find_common(study, stored_common);
}

int study_decide(struct study *study, const struct survey *survey,
                 const struct study_objective *objective)
{
    int code = SQLITE_OK;
    begin(study, survey);
    study->objective = objective;
    for (uint32_t c = 0; code == SQLITE_OK && c < survey->n_conditions; c++) {
        if (study_has_runs(study, c) && study->has_choice && objective == NULL) {
            code = tradeoff_decide(&study->tradeoffs[c]);
        } else if (study_has_runs(study, c)) {
            withhold_choice(&study->tradeoffs[c]);
            code = objective != NULL ? adopt_objective(study, c) : code;
        }
    }
    return code == SQLITE_OK ? conclude(study, NULL) : code;
}

int study_read(struct study *study, const struct survey *survey)
{
    bool is_stored = false;
    uint32_t common = SURVEY_NONE;
    begin(study, survey);
    bool may_be_stored = study->has_choice && !survey->is_selection && !survey->lacks_runs &&
                         !tradeoff_is_incomplete(survey);
    int code = may_be_stored ? study_load(study, &is_stored, &common) : SQLITE_OK;
    if (code != SQLITE_OK || is_stored) {
        return code == SQLITE_OK ? conclude(study, &common) : code;
    }
    return study_decide_again(study);
}

int study_decide_again(struct study *study)
{
    const struct survey *survey = study->survey;
    study_release(study);
    return study_decide(study, survey, NULL);
}

void study_release(struct study *study)
{
    if (study->pooled != NULL) {
        survey_release(study->pooled);
    }
    free(study->pooled);
    free(study->tradeoffs);
    free(study->rows);
    *study = (struct study){0};
}

struct tradeoff_row study_row(const struct study *study, uint32_t point)
{
    const struct survey_point *own = &study->survey->points[point];
    const struct tradeoff *t = &study->tradeoffs[own->condition];
    return t->rows[survey_point_index(t->survey, own->id)];
}

const struct survey *study_compared_in(const struct study *study, uint32_t condition)
{
    return study->has_choice ? study->tradeoffs[condition].survey : study->survey;
}

bool study_is_incomplete(const struct study *study)
{
    return study->tradeoffs[study->shown].verdict == TRADEOFF_INCOMPLETE;
}

const struct tradeoff *study_find_one_moment(const struct study *study)
{
    const struct tradeoff *found = NULL;
    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        const struct tradeoff *t = &study->tradeoffs[c];
        if (t->recommendation.best != SURVEY_NONE && t->setup.moment[0] != '\0' &&
            (found == NULL || c == study->shown)) {
            found = t;
        }
    }
    return found;
}

bool study_has_options(const struct study *study)
{
    if (study->survey->conditions[study->shown].is_own || study->objective != NULL) {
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

uint32_t study_find_untested(const struct study *study)
{
    const enum recommendation_status status = study->tradeoffs[study->shown].recommendation.status;
    if (!study_has_options(study) || status == RECOMMENDATION_UNTESTED) {
        return study_has_options(study) ? study->shown : SURVEY_NONE;
    }
    // Without the scenario's own condition, the options are printed for all.
    const bool is_for_all = status == RECOMMENDATION_CHANGE && study->objective == NULL &&
                            !study->survey->conditions[study->shown].is_own;
    for (uint32_t c = 0; is_for_all && c < study->survey->n_conditions; c++) {
        if (study->tradeoffs[c].recommendation.status == RECOMMENDATION_UNTESTED) {
            return c;
        }
    }
    return SURVEY_NONE;
}

enum recommendation_status study_status(const struct study *study)
{
    const enum recommendation_status status = study->tradeoffs[study->shown].recommendation.status;
    if (study_find_untested(study) != SURVEY_NONE) {
        return RECOMMENDATION_UNTESTED;
    }
    return study_has_options(study) || status == RECOMMENDATION_FIX_FIRST ? status
                                                                          : RECOMMENDATION_NONE;
}

const char *study_sensitivity_label(const struct study *study)
{
    return recommendation_is_blocked(&study->tradeoffs[study->shown].recommendation)
               ? "baseline"
               : "recommended";
}

struct tradeoff_row study_sensitivity_row(const struct study *study, const struct survey *survey,
                                          uint32_t point)
{
    const bool is_spoiled =
        study != NULL && !survey_predates_status(survey) &&
        recommendation_is_blocked(&study->tradeoffs[study->shown].recommendation);
    return survey->is_sensitivity && !is_spoiled ? tradeoff_sensitivity_row(survey, point)
                                                 : (struct tradeoff_row){0};
}
