// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/choice/selection.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "tuning/choice/front.h"
#include "util/allocate.h"

bool selection_has_runs(const struct selection *selection, uint32_t condition)
{
    return selection->grid->conditions[condition].grid->n_runs > 0;
}

static bool varies_a_setting(const struct grid *grid)
{
    for (uint32_t a = 0; a < grid->n_axes; a++) {
        if (ranking_is_varied(&grid->axes[a])) {
            return true;
        }
    }
    return false;
}

static void begin(struct selection *selection, const struct grid *grid)
{
    *selection = (struct selection){
        .grid = grid,
        .rankings = util_calloc(grid->n_conditions, sizeof(*selection->rankings)),
        .rows = util_calloc(grid->n_points, sizeof(*selection->rows)),
        .shown = GRID_NONE,
        .common = GRID_NONE,
        // Single runs differ without having axes.
        .has_choice = grid->conditions[0].label[0] == '\0',
        .agrees = true};
    for (uint32_t c = 0, n = 0; c < grid->n_conditions; n += grid->conditions[c++].n_points) {
        const struct grid_condition *condition = &grid->conditions[c];

        selection->rankings[c] = ranking_begin(condition->grid, selection->rows + n);
        if (selection_has_runs(selection, c)) {
            selection->n_with_runs++;
            selection->shown =
                selection->shown == GRID_NONE || condition->is_own ? c : selection->shown;
            selection->has_choice = selection->has_choice || varies_a_setting(condition->grid);
        }
    }
    SIM_ASSERT(selection->shown != GRID_NONE);
}

// --- each condition ------------------------------------------------------------------------------

// The stored row is shown as the choice of its time. It recommends nothing today.
static void adopt_earlier_choice(struct ranking *t)
{
    const struct grid *grid = t->grid;

    for (uint32_t i = 0; !grid->is_selection && i < grid->n_points; i++) {
        const struct grid_verdict *verdict = &grid->points[i].earlier;
        const bool is_best =
            verdict->name != NULL && strcmp(verdict->name, "best") == 0 &&
            (t->best == GRID_NONE || !grid->points[t->best].earlier.is_recommended);

        if (grid->points[i].n_runs > 0 && (verdict->is_recommended || is_best)) {
            t->best = i;
        }
        if (verdict->name != NULL) {
            t->rows[i].step = choice_step_named(verdict->name);
            t->rows[i].rule = verdict->rule[0] != '\0' ? hazard_find(verdict->rule) : NULL;
        }
    }
    if (t->best != GRID_NONE) {
        t->rows[t->best].step = CHOICE_CHOSEN;
    }
    t->gap = RANKING_EARLIER_RULE;
}

// Returns the point that the answer names if the condition has it, or else GRID_NONE.
static uint32_t adopt_objective(struct selection *selection, uint32_t c)
{
    uint32_t nearest = GRID_NONE;
    const struct grid_condition *condition = &selection->grid->conditions[c];
    struct ranking *t = &selection->rankings[c];

    for (uint32_t i = 0; i < condition->n_points; i++) {
        t->rows[i] = selection->objective->rows[condition->points[i]];
        if (condition->points[i] == selection->objective->nearest) {
            selection->shown = c;
            nearest = i;
        }
    }
    t->best = selection->objective->point != GRID_NONE ? nearest : GRID_NONE;
    t->gap = selection->grid->has_earlier_rule         ? RANKING_EARLIER_RULE
             : ranking_is_incomplete(selection->grid) ? RANKING_INCOMPLETE
                                                      : RANKING_NO_GAP;
    if (selection->objective->runs_needed > t->runs_needed) {
        t->runs_needed = selection->objective->runs_needed;
    }
    return nearest;
}

static void decide_condition(struct selection *selection, uint32_t c)
{
    struct ranking *t = &selection->rankings[c];
    uint32_t nearest = GRID_NONE;

    if (selection->objective != NULL) {
        nearest = adopt_objective(selection, c);
    } else if (selection->grid->has_earlier_rule) {
        adopt_earlier_choice(t);
    } else if (selection->has_choice) {
        ranking_decide(t);
        return;
    } else {
        t->gap = ranking_is_incomplete(t->grid) ? RANKING_INCOMPLETE : RANKING_NO_SETTINGS;
    }
    ranking_conclude(t, nearest);
}

// --- all conditions ------------------------------------------------------------------------------

// The file that is best in one condition can be clearly worse in another.
static void adopt_comparison(struct selection *selection)
{
    const struct comparison *comparison = &selection->comparison;

    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        struct ranking *t = &selection->rankings[c];

        if (t->gap == RANKING_INCOMPLETE || t->gap == RANKING_FEW_HITS) {
            continue;
        }
        t->best = comparison->best != GRID_NONE ? comparison_index(comparison, c, comparison->best)
                                                : GRID_NONE;
        t->gap = t->best != GRID_NONE ? RANKING_NO_GAP : RANKING_NO_BEST_FILE;
        for (uint32_t file = 0; file < comparison->n_files; file++) {
            t->rows[comparison_index(comparison, c, file)].rule =
                comparison_rejecting_rule(comparison, file);
        }
        for (uint32_t i = 0; i < t->grid->n_points; i++) {
            t->rows[i].step = i == t->best              ? CHOICE_CHOSEN
                              : t->rows[i].rule != NULL ? CHOICE_REJECTED
                                                        : CHOICE_NOT_COMPARED;
        }
        ranking_conclude(t, GRID_NONE);
    }
}

// The best point of a condition, with the values of the whole grid's axes.
static const uint32_t *best_values(const struct selection *selection, uint32_t condition)
{
    const struct grid *grid = selection->grid;

    return grid->points[grid->conditions[condition].points[selection->rankings[condition].best]]
        .values;
}

static bool all_agree(const struct selection *selection)
{
    const uint32_t *first = NULL;

    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        if (selection->rankings[c].best == GRID_NONE) {
            continue;
        }
        first = first != NULL ? first : best_values(selection, c);
        for (uint32_t axis = 0; axis < selection->grid->n_axes; axis++) {
            if (!ranking_is_given(&selection->grid->axes[axis]) &&
                best_values(selection, c)[axis] != first[axis]) {
                return false;
            }
        }
    }
    return true;
}

// One configuration may have to serve all conditions. It is chosen by the same rule, with a cell
// for each condition.
static void find_common(struct selection *selection)
{
    // Pooling in two steps would hide the single conditions from the rule.
    const struct grid *grid = grid_unpooled(selection->grid);
    bool is_pooled[GRID_AXES_MAX];

    for (uint32_t a = 0; a < grid->n_axes; a++) {
        is_pooled[a] = grid->axes[a].is_condition;
    }
    struct grid *pooled = selection->pooled = util_calloc(1, sizeof(*pooled));

    grid_pool(pooled, grid, is_pooled);
    for (uint32_t i = 0; grid->has_earlier_rule && i < pooled->n_points; i++) {
        selection->common = pooled->points[i].members[0]->earlier.is_common ? i : selection->common;
    }
    if (pooled->n_points > 0 && !grid->has_earlier_rule) {
        struct ranking t = ranking_begin(pooled, util_calloc(pooled->n_points, sizeof(*t.rows)));

        ranking_decide(&t);
        selection->common = t.recommended;
        free(t.rows);
    }
}

bool selection_can_be_advised(const struct selection *selection)
{
    const struct grid *grid = selection->grid;

    return grid->is_sweep && !grid->is_sensitivity && !grid->is_selection &&
           !grid->has_changed_job && selection->objective == NULL &&
           !selection_is_incomplete(selection);
}

bool selection_has_advice(const struct selection *selection)
{
    return selection->advice.screen.n_blocks > 0 && !selection->grid->has_earlier_rule;
}

// The advice has made runs of its own, so those of the sweep need not suffice.
static void adopt_advice(struct ranking *t, const struct sweep_advice *advice)
{
    t->gap = t->gap == RANKING_FEW_RUNS ? RANKING_NO_GAP : t->gap;
    // A sweep that chooses no value has not tested the advice's point against its others.
    const bool has_point =
        advice->point != NULL && advice->status != RANKING_NONE && t->gap == RANKING_NO_GAP;

    t->status = advice->status;
    t->recommended = GRID_NONE;
    t->fails_sweep = false;
    for (uint32_t i = 0; has_point && i < t->grid->n_points; i++) {
        if (strcmp(t->grid->points[i].stored_label, advice->point) == 0) {
            t->recommended = i;
        }
    }
}

bool selection_read_advice(struct selection *selection)
{
    sweep_advice_release(&selection->advice);
    if (selection_can_be_advised(selection)) {
        sweep_advice_read(&selection->advice, selection->grid);
    }
    if (selection_has_advice(selection)) {
        adopt_advice(&selection->rankings[selection->shown], &selection->advice);
    }
    return selection->advice.screen.n_blocks > 0;
}

// The runs say nothing of a row without its fixes, so it is recommended with them or not at all.
static int withhold_unsafe_fixes(struct ranking *t)
{
    const struct grid *grid = t->grid;
    bool are_safe = true;

    if (!grid->has_fixes || t->recommended == GRID_NONE || t->recommended == grid->current) {
        return SQLITE_OK;
    }
    const int code = ranking_check_fixes(grid, &grid->points[t->recommended], &are_safe);

    if (!are_safe) {
        t->recommended = GRID_NONE;
        t->status = RANKING_NONE;
        t->gap = RANKING_UNTESTED_FIXES;
    }
    return code;
}

// The rows keep their figures, but nothing shows that their options are safe for today's job.
static void withhold_for_changed_job(struct ranking *t)
{
    t->recommended = GRID_NONE;
    t->status = RANKING_NONE;
    if (t->gap == RANKING_NO_GAP || t->gap >= RANKING_ONE_MOMENT) {
        t->gap = RANKING_CHANGED_JOB;
    }
}

static void rank(struct selection *selection, const struct grid *grid,
                 const struct selection_objective *objective)
{
    begin(selection, grid);
    selection->objective = objective;
    for (uint32_t c = 0; c < grid->n_conditions; c++) {
        if (selection_has_runs(selection, c)) {
            decide_condition(selection, c);
        }
    }
    if (objective == NULL) {
        selection->comparison = comparison_of(grid, selection->rankings);
    }
    if (selection->comparison.grid != NULL) {
        adopt_comparison(selection);
    }
    for (uint32_t c = 0; grid->has_changed_job && c < grid->n_conditions; c++) {
        withhold_for_changed_job(&selection->rankings[c]);
    }
    front_mark(selection);
    selection->agrees = all_agree(selection);
    if (!selection->agrees && !grid->has_changed_job && !grid_has_gaps(grid)) {
        find_common(selection);
    }
}

int selection_rank(struct selection *selection, const struct grid *grid)
{
    rank(selection, grid, NULL);
    return grid->queries->code;
}

int selection_decide(struct selection *selection, const struct grid *grid,
                     const struct selection_objective *objective)
{
    int code = SQLITE_OK;

    rank(selection, grid, objective);
    (void)selection_read_advice(selection); // a sweep need not have any
    if (objective != NULL || grid->source != NULL) {
        code = withhold_unsafe_fixes(&selection->rankings[selection->shown]);
    }
    return code != SQLITE_OK ? code : grid->queries->code;
}

void selection_release(struct selection *selection)
{
    if (selection->pooled != NULL) {
        grid_release(selection->pooled);
    }
    sweep_advice_release(&selection->advice);
    run_judgement_release(&selection->result);
    free(selection->pooled);
    free(selection->rankings);
    free(selection->rows);
    *selection = (struct selection){0};
}

bool selection_departs_from_rows(const struct selection *selection)
{
    const struct ranking *t = &selection->rankings[selection->shown];

    return selection_has_advice(selection) &&
           (t->recommended == GRID_NONE || !ranking_is_in_grid(t->grid, t->recommended));
}

struct ranking_row selection_row(const struct selection *selection, uint32_t point)
{
    const struct grid_point *own = &selection->grid->points[point];
    const struct ranking *t = &selection->rankings[own->condition];

    return t->rows[grid_point_index(t->grid, own->id)];
}

const struct grid_verdict *selection_earlier_verdict(const struct selection *selection,
                                                     uint32_t point)
{
    const struct grid_verdict *verdict = &selection->grid->points[point].earlier;

    return verdict->name != NULL && !selection->grid->is_selection && selection->objective == NULL
               ? verdict
               : NULL;
}

bool selection_recommends(const struct selection *selection, uint32_t point)
{
    const struct grid_point *own = &selection->grid->points[point];
    const struct ranking *t = &selection->rankings[own->condition];

    return t->recommended == grid_point_index(t->grid, own->id);
}

const struct grid *selection_compared_in(const struct selection *selection, uint32_t condition)
{
    return selection->has_choice ? selection->rankings[condition].grid : selection->grid;
}

static bool ends_worse(const struct ranking *a, const struct ranking *b)
{
    const struct choice_cell own = ranking_count(&a->grid->points[a->center]);
    const struct choice_cell other = ranking_count(&b->grid->points[b->center]);
    const double more_silent = choice_share(&own, own.silent) - choice_share(&other, other.silent);

    return more_silent > 0 ||
           (more_silent >= 0 && choice_share(&own, own.bad) > choice_share(&other, other.bad));
}

uint32_t selection_worst_condition(const struct selection *selection)
{
    uint32_t worst = selection->shown;

    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        if (selection_has_runs(selection, c) &&
            ends_worse(&selection->rankings[c], &selection->rankings[worst])) {
            worst = c;
        }
    }
    return worst;
}

bool selection_is_incomplete(const struct selection *selection)
{
    const struct ranking *t = &selection->rankings[selection->shown];

    return ranking_is_incomplete(t->grid) || t->gap == RANKING_INCOMPLETE;
}

enum ranking_status selection_status(const struct selection *selection)
{
    return selection->rankings[selection->shown].status;
}
