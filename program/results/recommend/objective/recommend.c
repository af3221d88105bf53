// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/objective/recommend.h"

#include "results/database/parts.h"
#include "results/database/statement.h"
#include "results/recommend/choice/result.h"
#include "results/recommend/objective/parts.h"

static int apply_objective(struct recommendation *r)
{
    int code = recommend_measure(r);

    if (code != SQLITE_OK || r->n_candidates == 0 || r->missing != NULL) {
        return code;
    }
    recommend_find_effects(r);
    recommend_make_column(r);
    r->is_incomplete = tradeoff_is_incomplete(&r->opened);
    code = recommend_judge(r);
    return code == SQLITE_OK ? study_decide(&r->study, r->survey, &r->objective) : code;
}

static int apply_rule(struct recommendation *r)
{
    const int code = study_decide(&r->study, r->survey, NULL);

    r->is_incomplete = code == SQLITE_OK && study_is_incomplete(&r->study);
    return code == SQLITE_OK ? study_judge(&r->study) : code;
}

// Returns false with a message if the sweep lacks what the question needs.
static bool check_answerable(struct recommendation *r)
{
    struct results_database *database = &r->opened.database;

    if (r->n_candidates == 0) {
        results_text_format(&database->message, "%s: the sweep '%s' has no runs", database->path,
                            r->survey->name);
        return false;
    }
    if (r->missing != NULL) {
        results_text_format(
            &database->message,
            "%s: %s was not computed for the runs of '%s'; %srun the sweep again "
            "into another database",
            database->path, r->missing->name, r->survey->name,
            r->missing->known == MODEL_KNOWN_HEAP_MODEL
                ? "select points with job recovery and a Flink profile by --where, or "
                : "");
        return false;
    }
    const struct survey_point *answer = &r->survey->points[r->answer];
    const struct results_fault_counts *faults =
        answer->n_members > 0 ? &answer->members[0]->faults : &answer->faults;

    if (results_fault_counts_lack_hits(faults)) {
        results_text_format(&database->message, "%s: no point can be judged, because ",
                            database->path);
        results_hits_describe_lack(faults->hits, &database->message);
    }
    return !results_fault_counts_lack_hits(faults);
}

enum recommend_status recommend(struct recommendation *r, const char *path,
                                const struct recommend_question *question)
{
    const bool has_objective = question->goal.n_terms > 0;

    *r = (struct recommendation){.survey = &r->opened, .question = question};
    sim_arena_init(&r->arena, 0);
    enum survey_status status = survey_read_one(&r->opened, path, question->sweep);

    if (status == SURVEY_OK && question->where != NULL) {
        status = survey_where(&r->opened, question->where, &r->where);
    }
    if (status == SURVEY_OK && question->across != NULL) {
        status = survey_pool_named(&r->pooled, &r->opened, question->across);
        r->survey = &r->pooled;
    }
    if (status != SURVEY_OK) {
        return status == SURVEY_USAGE ? RECOMMEND_USAGE : RECOMMEND_OUTSIDE;
    }
    const int code = has_objective ? apply_objective(r) : apply_rule(r);

    if (code != SQLITE_OK) {
        results_database_fail(&r->opened.database, code);
        return RECOMMEND_OUTSIDE;
    }
    if (has_objective && !check_answerable(r)) {
        return RECOMMEND_USAGE;
    }
    return has_objective && r->objective.point == SURVEY_NONE ? RECOMMEND_NO_POINT
                                                              : RECOMMEND_FOUND;
}

void recommendation_release(struct recommendation *r)
{
    study_release(&r->study);
    scenario_where_release(&r->where);
    survey_release(&r->pooled);
    survey_release(&r->opened);
    sim_arena_release(&r->arena);
}
