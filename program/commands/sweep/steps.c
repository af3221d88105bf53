// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/sweep/steps.h"

#include <sqlite3.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "commands/advise/text/text.h"
#include "commands/advise/verdict.h"
#include "commands/recommend/choice/result.h"
#include "commands/recommend/stored/findings.h"
#include "database/parts.h"
#include "import/import.h"
#include "util/allocate.h"
#include "util/sort.h"

// --- before the runs -----------------------------------------------------------------------------

void advice_plan_sweep(struct advice_sweep_job *job, const struct scenario_sweep *sweep,
                       struct advise_input input)
{
    struct util_text errors = {0};

    for (uint32_t i = 0; i < sweep->n_own_sets; i++) {
        hazard_overrides_add(&job->sets, "%s", sweep->sets[i]);
    }
    import_scenario(sweep->scenario, &job->imported, &errors);
    util_text_release(&errors);
    job->overrides =
        (struct scenario_overrides){.sets = job->sets.sets,
                                    .n_sets = job->sets.n_sets,
                                    .text = job->imported.size > 0 ? &job->imported : NULL,
                                    .seed_given = true,
                                    .seed = sweep->seed,

                                    .held = input.overrides->held};
    memcpy(job->overrides.today, input.overrides->today, sizeof(job->overrides.today));
    input.path = job->path = util_strdup(sweep->scenario);
    input.overrides = &job->overrides;
    input.config = NULL;
    input.failure = (struct scenario_failure){.pause_ns = sweep->pause_ns};
    input.chooses_failure = false;
    input.keeps_profile = true;
    if (advise_job_open(&job->advice.job, &input) == ADVISE_OK) {
        advice_propose(&job->advice, sweep);
    }
}

void advice_sweep_job_release(struct advice_sweep_job *job)
{
    advice_release(&job->advice);
    hazard_overrides_release(&job->sets);
    hazard_overrides_release(&job->vary);
    util_text_release(&job->imported);
    free(job->path);
}

// --- after them ----------------------------------------------------------------------------------

// The point of the sweep that has the options of the chosen row, or GRID_NONE. A sweep of
// crashes may also have -Xrs, which has no effect on them.
static uint32_t find_point(const struct advice *advice, const struct ranking *t)
{
    if (advice_rows_agree(advice, advice->chosen, ADVICE_AS_WRITTEN) &&
        t->grid->current != GRID_NONE) {
        return t->grid->current;
    }
    const bool lacks_only_xrs =
        advice->chosen == ADVICE_NO_XRS && t->setup.failure == SCENARIO_FAILURE_KILLED;

    if (!lacks_only_xrs && !advice_rows_agree(advice, advice->chosen, ADVICE_TUNED) &&
        !advice_rows_agree(advice, advice->chosen, ADVICE_ALL_FIXES)) {
        return GRID_NONE;
    }
    if (advice_has_tuning(advice)) {
        return advice->tunings[advice->tuning].point;
    }
    return advice->is_tuned && advice->n_tunings == 0 ? t->best : t->grid->fixed;
}

static uint32_t find_similar_point(const struct advice *advice, const struct ranking *t)
{
    if (advice_has_tuning(advice)) {
        return advice->tunings[advice->tuning].point;
    }
    return t->grid->fixed != GRID_NONE ? t->grid->fixed : t->center;
}

static void list_cells(const struct advice *advice, struct util_text *text)
{
    struct util_json json;

    util_json_begin(&json, text);
    for (enum advice_row_id id = 0; id < ADVICE_ROWS; id++) {
        util_json_put_array(&json, advice_row_name(id));
        for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
            const struct database_runs *runs = advise_cell_runs(advice->rows[id].cells.of[type], 0);

            if (runs->n > 0) {
                util_json_object(&json);
                util_json_put_i64(&json, "id", runs->cell);
                util_json_put_u64(&json, "runs", runs->n);
                util_json_end_object(&json);
            }
        }
        util_json_end_array(&json);
    }
    util_json_end(&json);
}

static void describe(const struct advice *advice, const struct ranking *t,
                     struct sweep_advice *answer)
{
    const uint32_t point = find_point(advice, t);
    const bool has_failure =
        t->setup.failure < SCENARIO_FAILURE_COUNT && advice_has_type(advice, t->setup.failure);

    *answer = (struct sweep_advice){
        .status = advice_status(advice),
        .point = point != GRID_NONE ? util_strdup(t->grid->points[point].stored_label) : NULL,
        .similar_point = t->grid->points[find_similar_point(advice, t)].stored_label,
        .failure =
            scenario_failure_info(has_failure ? t->setup.failure : SCENARIO_FAILURE_KILLED)->word};
    list_cells(advice, &answer->cells);
    answer->n_leading = advice_add_summary(advice, &answer->screen);
    advice_sweep_json(advice, &answer->json);
}

int advice_conclude_sweep(struct advice *advice, struct grid *grid, struct selection *selection)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    struct sweep_advice shown = {0};
    struct sweep_advice stored = {0};
    struct run_judgement judgement = {0};

    if (!selection_can_be_advised(selection)) {
        return SQLITE_OK;
    }
    advice_take_tuning(advice, selection);
    advice_decide(advice);
    if (advice->job.status == ADVISE_OK) {
        advice_judge(advice, &judgement);
    }
    if (advice->job.status != ADVISE_OK) {
        grid_set_interrupted(grid, true);
        selection_release(selection);
        return selection_decide(selection, grid, NULL);
    }
    advice_review_plan(advice);
    describe(advice, t, &shown);
    advice_hide_jvm_options(advice);
    describe(advice, t, &stored);
    run_judgement_add(&stored.judgement, &judgement);
    shown.judgement = judgement;
    const int code = sweep_advice_store(&stored, grid);

    sweep_advice_release(&stored);
    selection_adopt(selection, &shown);
    return code;
}

// --- the result ----------------------------------------------------------------------------------

// A point whose files have changed since its runs gets no findings, and so stays unjudged.
static int store_findings(const struct scenario_sweep *sweep, const struct scenario_point *point,
                          const struct grid *grid)
{
    struct scenario scenario;
    int code = SQLITE_OK;

    if (scenario_or_exit(scenario_point_load(sweep, point, sweep->seed, &scenario)) ==
        SCENARIO_OK) {
        struct run_findings findings;

        run_findings_of(&scenario, &findings);
        code = sweep_findings_store(&findings, grid, point->label);
        run_findings_release(&findings);
    }
    scenario_release(&scenario);
    return code;
}

static bool is_before(const void *left, const void *right, const void *context)
{
    (void)context;
    return strcmp(*(const char *const *)left, *(const char *const *)right) < 0;
}

// Returns their number, and sorts them.
static size_t list_judged_labels(const struct selection *selection, const char **labels)
{
    size_t n = 0;

    for (uint32_t c = 0; c < selection->grid->n_conditions; c++) {
        const struct grid *part = selection->rankings[c].grid;

        for (uint32_t i = 0; i < part->n_points; i++) {
            if (selection_judges(selection, c, i)) {
                labels[n++] = part->points[i].stored_label;
            }
        }
    }
    util_sort((void *)labels, n, sizeof(*labels), is_before, NULL);
    return n;
}

static bool has_label(const char *const *sorted, size_t n, const char *label)
{
    size_t from = 0;

    for (size_t to = n; from < to;) {
        const size_t middle = from + (to - from) / 2;

        if (strcmp(sorted[middle], label) < 0) {
            from = middle + 1;
        } else {
            to = middle;
        }
    }
    return from < n && strcmp(sorted[from], label) == 0;
}

int advice_store_findings(const struct scenario_sweep *sweep, struct grid *grid,
                          const struct selection *selection, uint32_t shard, uint32_t shards)
{
    const char **labels = util_calloc((size_t)grid->n_points + 1, sizeof(*labels));
    const size_t n_labels = list_judged_labels(selection, labels);
    int code = database_execute(&grid->database, "SAVEPOINT findings");

    for (uint32_t p = shard - 1; code == SQLITE_OK && p < sweep->n_points; p += shards) {
        const struct scenario_point *point = &sweep->points[p];

        if (shards > 1 || has_label(labels, n_labels, point->label)) {
            code = store_findings(sweep, point, grid);
        }
    }
    free((void *)labels);
    return code == SQLITE_OK ? database_execute(&grid->database, "RELEASE findings") : code;
}
