// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/choice/result.h"

#include <stdlib.h>

#include "database/query.h"
#include "tuning/stored/findings.h"
#include "util/allocate.h"

static bool has_advice(const struct selection *selection, uint32_t condition)
{
    return condition == selection->shown && selection->advice.screen.n_blocks > 0;
}

bool selection_judges(const struct selection *selection, uint32_t condition, uint32_t point)
{
    const struct ranking *t = &selection->rankings[condition];

    if (!selection_has_runs(selection, condition) || has_advice(selection, condition)) {
        return false;
    }
    return t->best == GRID_NONE ? ranking_is_in_grid(t->grid, point) : point == t->best;
}

// If `expect` was tested apart, these runs need only end as it `allows`.
static struct run_tally tally_point(const struct grid_point *point, const struct scenario *allows)
{
    struct run_tally tally = {.tests_expect = true,
                              .missing = point->n_broken[GRID_CRASHED] + point->n_broken[GRID_CUT],
                              .has_bug = point->n_bugs > 0,
                              .lacks_heap_model = point->lacks_heap_model,
                              .heap_bytes = point->heap_needed_bytes,
                              .bounds = point->bounds};

    for (uint32_t i = 0; i < point->n_runs; i++) {
        struct run_observation run = point->runs[i];

        if (allows != NULL) {
            run.misses_expect &= run.outcome != MODEL_OUTCOME_FINISHED &&
                                 (allows->allowed_outcomes & 1u << run.outcome) == 0;
        }
        run_tally_add(&tally, &run);
    }
    run_tally_note_faults(&tally, &point->faults);
    return tally;
}

static void judge_point(struct selection *selection, const struct grid_point *point,
                        struct run_judgement *judgement)
{
    struct sweep_findings findings;
    struct scenario expected = {0};

    selection->is_judged = sweep_findings_read(&findings, selection->grid, point->stored_label);
    if (selection->is_judged) {
        grid_read_expectations(selection->grid, point, &expected);
        struct run_tally tally = tally_point(point, findings.has_expect ? &expected : NULL);
        char *occasion = util_format("with %s", point->label);

        // A failure type tests the recovery, whether or not the runs meet the history too.
        if (!grid_has_own_faults(selection->grid, point) &&
            (findings.has_expect || !expected.expects)) {
            tally.hits = (struct run_hits){0};
        }
        run_judgement_add(judgement, &findings.expect);
        tally.occasion = occasion;
        if (selection->grid->queries->code == SQLITE_OK) {
            run_judge(findings.has_expect ? &(struct scenario){0} : &expected, &findings.of_files,
                      &tally, 1, judgement);
        }
        free(occasion);
    }
    scenario_release(&expected);
    sweep_findings_release(&findings);
}

// One row that fails settles the verdict, and a screen has no room for the reasons of all. But
// every condition's best row is judged, because it is recommended only if it does not fail.
static void judge_condition(struct selection *selection, uint32_t condition)
{
    struct ranking *t = &selection->rankings[condition];

    for (uint32_t i = 0; selection->is_judged && i < t->grid->n_points; i++) {
        const bool is_settled = run_judgement_verdict(&selection->result) == UTIL_FAIL;
        struct run_judgement judgement = {0};

        if (selection_judges(selection, condition, i) && (!is_settled || i == t->best)) {
            judge_point(selection, &t->grid->points[i], &judgement);
        }
        if (i == t->best && run_judgement_verdict(&judgement) == UTIL_FAIL) {
            t->fails_sweep = true;
            t->recommended = GRID_NONE;
            t->status = RANKING_NONE;
        }
        if (!is_settled) {
            run_judgement_add(&selection->result, &judgement);
        }
        run_judgement_release(&judgement);
    }
}

static void judge_sweep(struct selection *selection)
{
    const struct grid *grid = selection->grid;

    run_judgement_release(&selection->result);
    // An earlier release may have stored no findings, or an advice without a verdict.
    selection->is_judged =
        grid->is_sweep && !grid->is_sensitivity && selection->objective == NULL &&
        !(grid->has_earlier_rule && selection_is_incomplete(selection)) &&
        (!has_advice(selection, selection->shown) || selection->advice.is_judged);
    if (!selection->is_judged) {
        return;
    }
    if (grid->has_changed_job) {
        run_judgement_note(&selection->result, RUN_ENTRY_INCOMPLETE, SELECTION_CHANGED_JOB);
        return;
    }
    if (selection_is_incomplete(selection)) {
        run_judgement_note(&selection->result, RUN_ENTRY_INCOMPLETE, "runs are missing");
        return;
    }
    if (has_advice(selection, selection->shown)) {
        run_judgement_add(&selection->result, &selection->advice.judgement);
    }
    for (uint32_t c = 0; c < grid->n_conditions; c++) {
        judge_condition(selection, c);
    }
}

int selection_judge(struct selection *selection)
{
    judge_sweep(selection);
    // A selection says nothing of the whole sweep, but recommends no failing row either.
    if (selection->grid->is_selection) {
        run_judgement_release(&selection->result);
        selection->is_judged = false;
    }
    return selection->grid->queries->code;
}

const struct grid_point *selection_unfixed_point(const struct selection *selection)
{
    const struct grid *part = selection->rankings[selection->shown].grid;

    return part->has_fixes && part->current != GRID_NONE ? &part->points[part->current] : NULL;
}
