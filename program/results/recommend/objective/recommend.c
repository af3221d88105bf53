// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/objective/recommend.h"

#include "results/run/loss_causes.h"
#include <stdio.h>
#include <string.h>

#include "results/database/parts.h"
#include "results/database/statement.h"
#include "results/recommend/objective/parts.h"
#include "scenarios/loader/loader.h"

// The tables have the means of lost work, delay and I/O. Any other objective gets a column.
static bool needs_column(const struct recommend_goal *goal)
{
    const char *shown = "lost-work|delay|effective-delay|io-event-store-bytes|io-server-requests";

    return goal->priced || goal->statistic.kind != SCENARIO_MEAN ||
           scenario_choice_index(shown, goal->terms[0].metric->name, false) < 0;
}

// Passes the verdict on each point to the study, from which the tables are made.
static int decide(struct recommendation *r)
{
    const char **cells = recommend_alloc(r, r->survey->n_points, sizeof(*cells));

    recommend_goal_cells(r, cells);
    r->objective = (struct study_objective){
        r->best != RECOMMEND_NONE ? (uint32_t)(r->points[r->best].source - r->survey->points)
                                  : SURVEY_NONE,
        r->rows, needs_column(&r->question->goal) ? r->question->goal.text : NULL, cells};
    return study_decide(&r->study, r->survey, &r->objective);
}

static int find_settings(struct recommendation *r)
{
    int code = recommend_select(r);

    if (code != SQLITE_OK || r->n_points == 0 || r->missing != NULL) {
        return code;
    }
    code = recommend_judge(r);
    if (code != SQLITE_OK || !recommend_find_neighbours(r)) {
        return code != SQLITE_OK ? code : SQLITE_NOMEM;
    }
    const struct survey_point *answer = r->points[recommend_answer(r)].source;

    code = survey_review_init(&r->review, r->survey, answer);
    return code == SQLITE_OK ? decide(r) : code;
}

// Returns false with a message if the sweep lacks what the question needs.
static bool check_answerable(struct recommendation *r)
{
    struct results_database *database = &r->opened.database;

    if (r->n_points == 0) {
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
    const struct survey_point *answer = r->points[recommend_answer(r)].source;
    const struct results_fault_counts *faults =
        answer->n_members > 0 ? &answer->members[0]->faults : &answer->faults;

    if (results_fault_counts_lack_hits(faults)) {
        results_text_format(&database->message, "%s: no point can be judged, because ",
                            database->path);
        results_hits_describe_lack(faults->hits, &database->message);
    }
    return !results_fault_counts_lack_hits(faults);
}

enum recommend_status recommend_open(struct recommendation *r, const char *path,
                                     const struct recommend_question *question)
{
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
    return status == SURVEY_OK      ? RECOMMEND_FOUND
           : status == SURVEY_USAGE ? RECOMMEND_USAGE
                                    : RECOMMEND_OUTSIDE;
}

enum recommend_status recommend(struct recommendation *r, const char *path,
                                const struct recommend_question *question)
{
    enum recommend_status status = recommend_open(r, path, question);

    if (status != RECOMMEND_FOUND) {
        return status;
    }
    int code = find_settings(r);

    if (code == SQLITE_OK && !check_answerable(r)) {
        return RECOMMEND_USAGE;
    }
    if (code == SQLITE_OK) {
        recommend_find_effects(r);
        code = recommend_read_point(r, recommend_answer(r));
    }
    if (code != SQLITE_OK) {
        results_database_fail(&r->opened.database, code);
        return RECOMMEND_OUTSIDE;
    }
    return r->best == RECOMMEND_NONE ? RECOMMEND_NO_POINT : RECOMMEND_FOUND;
}

void recommendation_release(struct recommendation *r)
{
    survey_review_release(&r->review);
    study_release(&r->study);
    scenario_where_release(&r->where);
    survey_release(&r->pooled);
    survey_release(&r->opened);
    sim_arena_release(&r->arena);
}

const char *recommend_remedy(char text[HAZARD_TEXT_SIZE], const struct recommendation *r,
                             enum model_cause cause)
{
    static const char *const rules[MODEL_CAUSE_COUNT] = {
        [MODEL_CAUSE_WORKER_FAILURE] = "WORKER-LOST",
        [MODEL_CAUSE_RECOVERY_DISABLED] = "RECOVERY-OFF",
        [MODEL_CAUSE_RECORDING_STOPPED] = "WRITE-ERROR",
        [MODEL_CAUSE_NOT_RECORDED] = "NOT-FLUSHED",
        [MODEL_CAUSE_LOG_DAMAGED] = "LOG-DAMAGE",
        [MODEL_CAUSE_NOT_SNAPSHOTTED] = "SNAPSHOT-PAUSE",
        [MODEL_CAUSE_COORDINATOR_UNSUPPORTED] = "SOURCE-RESTART",
        [MODEL_CAUSE_WORKER_LATE] = "WAIT-SHORT",
        [MODEL_CAUSE_PARTITION_LOST] = "WORKER-LOST",
    };
    const struct hazard *rule = rules[cause] != NULL ? hazard_find(rules[cause]) : NULL;
    const struct results_backlog *backlog = &r->points[recommend_answer(r)].source->backlog;

    if (cause == MODEL_CAUSE_NOT_RECORDED && results_backlog_matters(backlog)) {
        struct results_text words = {0};

        results_backlog_describe(backlog, "", &words);
        (void)snprintf(text, HAZARD_TEXT_SIZE, "%s", results_text_string(&words));
        results_text_release(&words);
    } else if (rule != NULL) {
        (void)snprintf(text, HAZARD_TEXT_SIZE, "%s: %s; for remedies, run recoup help %s",
                       rule->name, rule->title, rule->name);
    } else {
        (void)snprintf(text, HAZARD_TEXT_SIZE,
                       "This work was %s. To test changes, use recoup advise",
                       results_loss_phrase(cause));
    }
    return text;
}
