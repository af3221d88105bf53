// SPDX-License-Identifier: GPL-3.0-or-later
#include "advice/store.h"

#include <stdlib.h>

#include "advice/text/text.h"
#include "database/advice.h"
#include "util/allocate.h"

// --- the point of the sweep ----------------------------------------------------------------------

// -Xrs and the restart delay have no effect on a crash, so a point of such a sweep may differ in
// them.
static bool has_fixes_of_points(const struct advice *advice, const struct ranking *t)
{
    if (t->setup.failure == SCENARIO_FAILURE_KILLED && advice->chosen == ADVICE_NO_XRS) {
        return true;
    }
    return (t->setup.failure == SCENARIO_FAILURE_KILLED ||
            !advice->proposal.choice.delays_restarts) &&
           (advice_rows_agree(advice, advice->chosen, ADVICE_TUNED) ||
            advice_rows_agree(advice, advice->chosen, ADVICE_ALL_FIXES));
}

static bool is_tuned_by(const struct advice *advice, const struct ranking *t)
{
    return advice_has_tuning(advice) && !t->grid->is_hardened;
}

// The point that has the options of the chosen row, or GRID_NONE.
static uint32_t find_point(const struct advice *advice, const struct ranking *t, bool has_fixes)
{
    if (t->grid->is_hardened) {
        return GRID_NONE;
    }
    if (advice_rows_agree(advice, advice->chosen, ADVICE_AS_WRITTEN) &&
        t->grid->current != GRID_NONE) {
        return t->grid->current;
    }
    const bool needs_no_fixes = !t->grid->has_fixes && advice->proposal.plan.n_findings == 0;

    if ((!has_fixes && !needs_no_fixes) || !has_fixes_of_points(advice, t)) {
        return GRID_NONE;
    }
    if (is_tuned_by(advice, t)) {
        return advice->tunings[advice->tuning].point;
    }
    return advice->is_tuned && advice->n_tunings == 0 ? t->best : t->grid->fixed;
}

static uint32_t find_similar_point(const struct advice *advice, const struct ranking *t)
{
    if (is_tuned_by(advice, t)) {
        return advice->tunings[advice->tuning].point;
    }
    return t->grid->fixed != GRID_NONE ? t->grid->fixed : t->center;
}

// --- the choices ---------------------------------------------------------------------------------

// Returns their number.
static uint32_t list_choices(const struct advice *advice,
                             struct database_choice choices[ADVICE_ROWS])
{
    uint32_t n = 0;

    for (enum advice_row_id id = 0; id < ADVICE_ROWS; id++) {
        const struct advise_cells *cells = &advice->rows[id].cells;

        if (!advice_lists_row(advice, id)) {
            continue;
        }
        choices[n] = (struct database_choice){.name = advice_row_name(id),
                                              .verdict = advice_row_verdict(advice, id),
                                              .options = cells->of[SCENARIO_FAILURE_NONE]->options};
        for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
            choices[n].cells[type] = advise_cell_runs(cells->of[type], 0);
        }
        n++;
    }
    return n;
}

static struct hazard_report copy_report(const struct hazard_report *report)
{
    struct hazard_report copy = {0};

    for (uint32_t i = 0; i < report->n_findings; i++) {
        hazard_report_add(&copy, &report->findings[i]);
    }
    return copy;
}

// The screen that follows still needs the user's own JVM options.
static void describe_without_secrets(struct advice *advice, struct sweep_advice *answer)
{
    const struct hazard_report plan = advice->plan;
    const struct hazard_report changes = advice->changes;
    const char *database = advice->job.input.database;

    advice->plan = copy_report(&plan);
    advice->changes = copy_report(&changes);
    advice_hide_jvm_options(advice);
    advice->job.input.database = NULL; // the file can be moved
    answer->n_leading = advice_add_summary(advice, &answer->screen);
    advice_sweep_json(advice, &answer->json);
    hazard_report_release(&advice->plan);
    hazard_report_release(&advice->changes);
    advice->plan = plan;
    advice->changes = changes;
    advice->job.input.database = database;
}

int advice_store(struct advice *advice, const struct run_judgement *judgement,
                 const struct selection *selection, bool has_fixes)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    const struct grid *grid = selection->grid;
    const uint32_t point = find_point(advice, t, has_fixes);
    const bool has_failure =
        t->setup.failure < SCENARIO_FAILURE_COUNT && advice_has_type(advice, t->setup.failure);
    struct database_choice choices[ADVICE_ROWS];
    struct sweep_advice answer = {0};
    struct util_text content = {0};

    describe_without_secrets(advice, &answer);
    run_judgement_add(&answer.judgement, judgement);
    sweep_advice_serialize(&answer, &content);
    const struct database_advice stored = {
        .runs = grid->n_runs,
        .status = ranking_status_name(advice_status(advice)),
        .point = point != GRID_NONE ? t->grid->points[point].stored_label : NULL,
        .similar_point = t->grid->points[find_similar_point(advice, t)].stored_label,
        .failure =
            scenario_failure_info(has_failure ? t->setup.failure : SCENARIO_FAILURE_KILLED)->word,
        .choices = choices,
        .n_choices = list_choices(advice, choices),
        .answer = util_text_string(&content)};

    database_advice_write(grid->queries, grid->key, &stored);
    util_text_release(&content);
    sweep_advice_release(&answer);
    return grid->queries->code;
}
