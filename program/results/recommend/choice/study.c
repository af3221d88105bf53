// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/choice/study.h"

#include <stdlib.h>
#include <string.h>

#include "results/recommend/choice/front.h"
#include "util/allocate.h"

bool study_has_runs(const struct study *study, uint32_t condition)
{
    return study->survey->conditions[condition].survey->n_runs > 0;
}

static bool varies_a_setting(const struct survey *survey)
{
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if (tradeoff_is_varied(&survey->axes[a])) {
            return true;
        }
    }
    return false;
}

static struct tradeoff undecided(const struct survey *survey, struct tradeoff_row *rows)
{
    struct tradeoff t = {.survey = survey,
                         .rows = rows,
                         .gap = TRADEOFF_INCOMPLETE,
                         .best = SURVEY_NONE,
                         .recommended = SURVEY_NONE,
                         .center = survey->least_lost_work};

    for (uint32_t a = 0; a < SURVEY_AXES_MAX; a++) {
        t.centers[a] = SURVEY_NONE;
    }
    return t;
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

        study->tradeoffs[c] = undecided(condition->survey, study->rows + n);
        if (study_has_runs(study, c)) {
            study->n_with_runs++;
            study->shown = study->shown == SURVEY_NONE || condition->is_own ? c : study->shown;
            study->has_choice = study->has_choice || varies_a_setting(condition->survey);
        }
    }
    SIM_ASSERT(study->shown != SURVEY_NONE);
}

// --- each condition ------------------------------------------------------------------------------

// The stored row is shown as the choice of its time. It recommends nothing today.
static void adopt_earlier_choice(struct tradeoff *t)
{
    const struct survey *survey = t->survey;

    for (uint32_t i = 0; !survey->is_selection && i < survey->n_points; i++) {
        const struct survey_verdict *verdict = &survey->points[i].earlier;
        const bool is_best =
            verdict->name != NULL && strcmp(verdict->name, "best") == 0 &&
            (t->best == SURVEY_NONE || !survey->points[t->best].earlier.is_recommended);

        if (survey->points[i].n_runs > 0 && (verdict->is_recommended || is_best)) {
            t->best = i;
        }
    }
    if (t->best != SURVEY_NONE) {
        t->rows[t->best].step = CHOICE_CHOSEN;
    }
    t->gap = TRADEOFF_EARLIER_RULE;
}

static void adopt_objective(struct study *study, uint32_t c)
{
    const struct survey_condition *condition = &study->survey->conditions[c];
    struct tradeoff *t = &study->tradeoffs[c];

    for (uint32_t i = 0; i < condition->n_points; i++) {
        t->rows[i] = study->objective->rows[condition->points[i]];
        if (condition->points[i] == study->objective->point) {
            study->shown = c;
            t->best = i;
        }
    }
    t->gap = tradeoff_is_incomplete(study->survey) ? TRADEOFF_INCOMPLETE : TRADEOFF_NO_GAP;
}

static void decide_condition(struct study *study, uint32_t c)
{
    struct tradeoff *t = &study->tradeoffs[c];

    if (study->objective != NULL) {
        adopt_objective(study, c);
    } else if (study->survey->has_earlier_rule) {
        adopt_earlier_choice(t);
    } else if (study->has_choice) {
        tradeoff_decide(t);
        return;
    } else {
        t->gap = tradeoff_is_incomplete(t->survey) ? TRADEOFF_INCOMPLETE : TRADEOFF_NO_SETTINGS;
    }
    tradeoff_conclude(t);
}

// --- all conditions ------------------------------------------------------------------------------

// The best point of a condition, with the values of the whole survey's axes.
static const uint32_t *best_values(const struct study *study, uint32_t condition)
{
    const struct survey *survey = study->survey;

    return survey->points[survey->conditions[condition].points[study->tradeoffs[condition].best]]
        .values;
}

static bool all_agree(const struct study *study)
{
    const uint32_t *first = NULL;

    for (uint32_t c = 0; c < study->survey->n_conditions; c++) {
        if (study->tradeoffs[c].best == SURVEY_NONE) {
            continue;
        }
        first = first != NULL ? first : best_values(study, c);
        for (uint32_t axis = 0; axis < study->survey->n_axes; axis++) {
            if (!tradeoff_is_given(&study->survey->axes[axis]) &&
                best_values(study, c)[axis] != first[axis]) {
                return false;
            }
        }
    }
    return true;
}

// One configuration may have to serve all conditions. It is chosen by the same rule, with a cell
// for each condition.
static void find_common(struct study *study)
{
    // Pooling in two steps would hide the single conditions from the rule.
    const struct survey *survey = survey_unpooled(study->survey);
    bool is_pooled[SURVEY_AXES_MAX];

    for (uint32_t a = 0; a < survey->n_axes; a++) {
        is_pooled[a] = survey->axes[a].is_condition;
    }
    struct survey *pooled = study->pooled = util_calloc(1, sizeof(*pooled));

    survey_pool(pooled, survey, is_pooled);
    if (pooled->n_points > 0) {
        struct tradeoff t = undecided(pooled, util_calloc(pooled->n_points, sizeof(*t.rows)));

        tradeoff_decide(&t);
        study->common = t.recommended;
        free(t.rows);
    }
}

bool study_can_be_advised(const struct study *study)
{
    const struct survey *survey = study->survey;

    return survey->is_advised && !survey->has_earlier_rule && !survey->is_selection &&
           study->objective == NULL && study->has_choice &&
           survey->conditions[study->shown].is_own && !study_is_incomplete(study);
}

void study_adopt(struct study *study, struct sweep_advice *advice)
{
    struct tradeoff *t = &study->tradeoffs[study->shown];

    sweep_advice_release(&study->advice);
    study->advice = *advice;
    *advice = (struct sweep_advice){0};
    t->status = study->advice.status;
    t->recommended = SURVEY_NONE;
    for (uint32_t i = 0; study->advice.point != NULL && i < t->survey->n_points; i++) {
        if (strcmp(t->survey->points[i].stored_label, study->advice.point) == 0) {
            t->recommended = i;
        }
    }
    if (study->advice.screen.n_blocks == 0 && t->gap == TRADEOFF_NO_GAP) {
        t->gap = TRADEOFF_UNMEASURED;
    } else if (study->advice.screen.n_blocks > 0 && t->gap == TRADEOFF_UNMEASURED) {
        t->gap = TRADEOFF_NO_GAP;
    }
}

int study_decide(struct study *study, const struct survey *survey,
                 const struct study_objective *objective)
{

    begin(study, survey);
    study->objective = objective;
    for (uint32_t c = 0; c < survey->n_conditions; c++) {
        if (study_has_runs(study, c)) {
            decide_condition(study, c);
        }
    }
    front_mark(study);
    study->agrees = all_agree(study);
    if (!study->agrees && !survey->has_earlier_rule && !survey_has_gaps(survey)) {
        find_common(study);
    }
    if (study_can_be_advised(study)) {
        struct sweep_advice advice = {0};

        sweep_advice_read(&advice, survey);
        study_adopt(study, &advice);
    }
    return survey->queries->code;
}

void study_release(struct study *study)
{
    if (study->pooled != NULL) {
        survey_release(study->pooled);
    }
    sweep_advice_release(&study->advice);
    results_judgement_release(&study->result);
    free(study->pooled);
    free(study->tradeoffs);
    free(study->rows);
    *study = (struct study){0};
}

bool study_departs_from_rows(const struct study *study)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];

    return study->advice.screen.n_blocks > 0 &&
           (t->recommended == SURVEY_NONE || !tradeoff_is_in_grid(t->survey, t->recommended));
}

struct tradeoff_row study_row(const struct study *study, uint32_t point)
{
    const struct survey_point *own = &study->survey->points[point];
    const struct tradeoff *t = &study->tradeoffs[own->condition];

    return t->rows[survey_point_index(t->survey, own->id)];
}

const struct survey_verdict *study_earlier_verdict(const struct study *study, uint32_t point)
{
    const struct survey_verdict *verdict = &study->survey->points[point].earlier;

    return verdict->name != NULL && !study->survey->is_selection && study->objective == NULL
               ? verdict
               : NULL;
}

bool study_recommends(const struct study *study, uint32_t point)
{
    const struct survey_point *own = &study->survey->points[point];
    const struct tradeoff *t = &study->tradeoffs[own->condition];

    return t->recommended == survey_point_index(t->survey, own->id);
}

const struct survey *study_compared_in(const struct study *study, uint32_t condition)
{
    return study->has_choice ? study->tradeoffs[condition].survey : study->survey;
}

bool study_is_incomplete(const struct study *study)
{
    return tradeoff_is_incomplete(study->tradeoffs[study->shown].survey);
}

enum tradeoff_status study_status(const struct study *study)
{
    return study->tradeoffs[study->shown].status;
}
