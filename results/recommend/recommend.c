// SPDX-License-Identifier: GPL-3.0-or-later
#include "results/recommend/recommend.h"

#include <string.h>

#include "results/database/parts.h"
#include "results/database/statement.h"
#include "results/recommend/parts.h"

static void begin(struct recommendation *r, const struct survey *survey,
                  const struct recommend_question *question)
{
    *r = (struct recommendation){.survey = survey, .question = question};
    sim_arena_init(&r->arena, 0);
}

static int find_settings(struct recommendation *r)
{
    int code = recommend_select(r);

    if (code != SQLITE_OK || r->n_points == 0 || r->missing != NULL) {
        return code;
    }
    return recommend_judge(r) && recommend_find_neighbours(r) && recommend_find_lines(r)
               ? SQLITE_OK
               : SQLITE_NOMEM;
}

int recommend_settings(struct recommendation *r, const struct survey *survey,
                       const struct recommend_question *question)
{
    begin(r, survey, question);
    return find_settings(r);
}

// Returns false with a message if the sweep lacks what the question needs.
static bool check_answerable(struct recommendation *r)
{
    struct results_database *database = &r->opened.database;

    if (r->n_points == 0) {
        results_text_format(&database->message,
                            "%s: the sweep '%s' has no runs of the profile %s yet", database->path,
                            r->sweep, r->question->profile);
        return false;
    }
    if (r->missing != NULL) {
        results_text_format(&database->message,
                            "%s: %s was not computed for the runs of '%s'; add `measure: [delay]` "
                            "to the sweep and run it again",
                            database->path, r->missing->name, r->sweep);
    }
    return r->missing == NULL;
}

enum recommend_status recommend(struct recommendation *r, const char *path,
                                const struct recommend_question *question)
{
    enum survey_status status;
    int code;

    begin(r, &r->opened, question);
    status = survey_read_one(&r->opened, path, question->sweep);
    if (status != SURVEY_OK) {
        return status == SURVEY_USAGE ? RECOMMEND_USAGE : RECOMMEND_OUTSIDE;
    }
    code = find_settings(r);
    if (code == SQLITE_OK && !check_answerable(r)) {
        return RECOMMEND_USAGE;
    }
    if (code == SQLITE_OK) {
        code = recommend_resample(r) && recommend_find_effects(r)
                   ? recommend_read_point(r, recommend_answer(r))
                   : SQLITE_NOMEM;
    }
    if (code != SQLITE_OK) {
        results_database_fail(&r->opened.database, code);
        return RECOMMEND_OUTSIDE;
    }
    return r->best == RECOMMEND_NONE ? RECOMMEND_NO_POINT : RECOMMEND_FOUND;
}

void recommendation_release(struct recommendation *r)
{
    survey_release(&r->opened);
    sim_arena_release(&r->arena);
}

const char *recommend_remedy(enum model_cause cause)
{
    static const char *const remedies[] = {
        [MODEL_CAUSE_SPECULATION] = "it is the price of speculative execution",
        [MODEL_CAUSE_TASK_FAILURE] = "subtasks fail by themselves; shorter ones lose less",
        [MODEL_CAUSE_WORKER_FAILURE] = "workers die; smaller subtasks lose less of their work",
        [MODEL_CAUSE_RUNNING_AT_CRASH] =
            "what runs at a crash is lost in any case; shorter subtasks lose less",
        [MODEL_CAUSE_RECOVERY_DISABLED] =
            "switch recovery on: execution.batch.job-recovery.enabled: true",
        [MODEL_CAUSE_RECOVERY_FAILED] =
            "replay failed and the job started over; look at the findings of these runs",
        [MODEL_CAUSE_RECORDING_STOPPED] =
            "the event store gave up after an error; use a more reliable HA storage",
        [MODEL_CAUSE_NOT_RECORDED] =
            "change the HA storage (one where a flush makes data durable), or flush more often",
        [MODEL_CAUSE_LOG_DAMAGED] = "the event store cannot be read back; change the HA storage",
        [MODEL_CAUSE_NOT_SNAPSHOTTED] =
            "lower execution.batch.job-recovery.snapshot.min-pause, so that less lies behind the "
            "last recovery point",
        [MODEL_CAUSE_COORDINATOR_UNSUPPORTED] =
            "the source's enumerator cannot be restored; use a connector that supports batch "
            "snapshots",
        [MODEL_CAUSE_WORKER_LATE] = "workers come back too late; raise "
                                    "execution.batch.job-recovery.previous-worker.recovery.timeout",
        [MODEL_CAUSE_PARTITION_RELEASED] =
            "workers drop their partitions when the master goes; see the notices of the leader "
            "election and the retention on the workers",
        [MODEL_CAUSE_PARTITION_LOST] =
            "workers take their partitions along; a remote shuffle service would keep them",
        [MODEL_CAUSE_DOWNSTREAM_OF_RESET] = "it follows from what else was lost",
        [MODEL_CAUSE_JOB_FAILED] = "the job did not finish; look at the states of these runs",
    };

    return (size_t)cause < sizeof(remedies) / sizeof(remedies[0]) && remedies[cause] != NULL
               ? remedies[cause]
               : "";
}
