// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/recommend/objective/recommend.h"

#include "cli/sweeps/stale.h"
#include "commands/recommend/objective/parts.h"
#include "database/parts.h"
#include "database/statement.h"
#include "experiment/statistics/bounds.h"
#include "tuning/choice/result.h"

static uint32_t count_runs_needed(const struct recommend_question *question)
{
    uint32_t most = stats_count_runs_needed(&question->goal.statistic);

    for (uint32_t b = 0; b < question->n_bounds; b++) {
        const uint32_t runs = stats_count_runs_needed(&question->bounds[b].statistic);

        most = runs > most ? runs : most;
    }
    return most;
}

static int apply_objective(struct recommendation *r)
{
    int code = recommend_measure(r);

    if (code != SQLITE_OK || r->n_candidates == 0 || r->missing != NULL) {
        return code;
    }
    recommend_find_effects(r);
    recommend_make_column(r);
    r->is_incomplete = ranking_is_incomplete(&r->opened);
    code = recommend_judge(r);
    r->objective.nearest = r->answer;
    r->objective.runs_needed = count_runs_needed(r->question);
    return code == SQLITE_OK ? selection_decide(&r->selection, r->grid, &r->objective) : code;
}

static int apply_rule(struct recommendation *r)
{
    const int code = selection_decide(&r->selection, r->grid, NULL);

    r->is_incomplete = code == SQLITE_OK && selection_is_incomplete(&r->selection);
    return code == SQLITE_OK ? selection_judge(&r->selection) : code;
}

// Returns false with a message if the sweep lacks what the question needs.
static bool check_answerable(struct recommendation *r)
{
    struct database *database = &r->opened.database;

    if (r->n_candidates == 0) {
        util_text_format(&database->message, "%s: the sweep '%s' has no runs", database->path,
                         r->grid->name);
        return false;
    }
    if (r->missing != NULL) {
        util_text_format(
            &database->message,
            "%s: %s was not computed for the runs of '%s'; %srun the sweep again "
            "into another database",
            database->path, r->missing->name, r->grid->name,
            r->missing->known == MODEL_KNOWN_HEAP_MODEL
                ? "select configurations with job recovery and a Flink profile by --where, or "
                : "");
        return false;
    }
    const struct grid_point *answer = &r->grid->points[r->answer];
    const struct run_fault_counts *faults =
        answer->n_members > 0 ? &answer->members[0]->faults : &answer->faults;

    if (run_fault_counts_lack_hits(faults)) {
        util_text_format(&database->message, "%s: no configuration can be judged, because ",
                         database->path);
        run_hits_describe_lack(faults->hits, &database->message);
        util_text_add(&database->message, "; " RUN_HITS_REMEDY);
    }
    return !run_fault_counts_lack_hits(faults);
}

enum recommend_status recommend(struct recommendation *r, const char *path,
                                const struct recommend_question *question)
{
    const bool has_objective = question->goal.n_terms > 0;

    *r = (struct recommendation){.grid = &r->opened, .question = question};
    sim_arena_init(&r->arena, 0);
    enum grid_status status = cli_read_sweep(&r->opened, path, question->sweep, true);

    // A race has given its further runs to the values that suit another cost.
    if (status == GRID_OK && has_objective) {
        grid_keep_first_runs(&r->opened);
    }
    if (status == GRID_OK && question->where != NULL) {
        status = grid_where(&r->opened, question->where, &r->where);
    }
    if (status == GRID_OK && question->across != NULL) {
        status = grid_pool_named(&r->pooled, &r->opened, question->across);
        r->grid = &r->pooled;
    }
    if (status != GRID_OK) {
        return status == GRID_USAGE ? RECOMMEND_USAGE : RECOMMEND_OUTSIDE;
    }
    const int code = has_objective ? apply_objective(r) : apply_rule(r);

    if (code != SQLITE_OK) {
        database_fail(&r->opened.database, code);
        return RECOMMEND_OUTSIDE;
    }
    if (has_objective && !check_answerable(r)) {
        return RECOMMEND_USAGE;
    }
    return has_objective && r->objective.point == GRID_NONE ? RECOMMEND_NO_POINT : RECOMMEND_FOUND;
}

void recommendation_release(struct recommendation *r)
{
    selection_release(&r->selection);
    scenario_where_release(&r->where);
    grid_release(&r->pooled);
    grid_release(&r->opened);
    sim_arena_release(&r->arena);
}
