// SPDX-License-Identifier: GPL-3.0-or-later
#include "commands/advise/swept.h"

#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "advice/store.h"
#include "advice/verdict.h"
#include "cli/inputs/pipes.h"
#include "cli/output.h"
#include "experiment/scenario_files.h"
#include "tuning/choice/result.h"
#include "util/shown.h"

struct swept {
    struct cli_sweeper *sweeper;
    struct advice *advice;
    bool is_decided;
};

bool cli_has_sweep(const struct cli_many *many)
{
    static const char *const options[] = {"vary", "fixes", "where", "failure", "db"};
    const struct cli_job *job = &many->overrides.job;

    for (size_t i = 0; i < sizeof(options) / sizeof(options[0]); i++) {
        if (cli_arguments_value(many->arguments, options[i]) != NULL) {
            return true;
        }
    }
    // To look into a pipe would take its content.
    return job->path != NULL && job->imported.size == 0 && !cli_pipes_is(job->path) &&
           experiment_kind_of(job->path) == EXPERIMENT_KIND_SWEEP;
}

// --- the job -------------------------------------------------------------------------------------

static const struct scenario_point *find_point(const struct scenario_sweep *sweep,
                                               const struct grid *grid)
{
    for (uint32_t i = 0; i < grid->n_points; i++) {
        for (uint32_t p = 0; p < sweep->n_points; p++) {
            if (strcmp(sweep->points[p].label, grid->points[i].stored_label) == 0) {
                return &sweep->points[p];
            }
        }
    }
    return sweep->points;
}

// The sweep has no fixes for this job, so the table of the advice is their only test together with
// its best values.
static void open_condition(struct cli_sweeper *sweeper, struct advice *advice,
                           const struct grid *grid)
{
    proposal_release(&advice->proposal);
    advise_job_release(&advice->job);
    const struct advise_input input = sweep_job_of_condition(
        &sweeper->source, &sweeper->sweep, find_point(&sweeper->sweep, grid), sweeper->input);

    if (advise_job_open(&advice->job, &input) == ADVISE_OK) {
        proposal_make(&advice->proposal, &sweeper->sweep);
    }
}

static void name_condition(struct advise_job *job, const char *label)
{
    struct util_text text = {0};

    util_text_add(&text, "The advice is for ");
    util_shown(&text, label);
    util_text_format(&text, ".%s%s", job->note[0] != '\0' ? " " : "", job->note);
    if (text.size < sizeof(job->note)) {
        (void)snprintf(job->note, sizeof(job->note), "%s", util_text_string(&text));
    } else {
        cli_complain("%s", util_text_string(&text));
    }
    util_text_release(&text);
}

// --- after the sweep's runs ----------------------------------------------------------------------

// Returns whether the points have the fixes that were proposed for the advice's job.
static bool decide(struct swept *s, const struct selection *selection)
{
    const struct grid *grid = selection->grid;
    const struct grid_condition *shown = &grid->conditions[selection->shown];
    const bool has_fixes = grid->is_advised && shown->is_own;
    struct advice *advice = s->advice;

    if (!has_fixes) {
        open_condition(s->sweeper, advice, shown->grid);
    }
    s->is_decided = true;
    if (advice->job.status != ADVISE_OK) {
        return has_fixes;
    }
    if (shown->label[0] != '\0') {
        name_condition(&advice->job, shown->label);
    }
    // The best values of another profile say nothing about Flink.
    grid->is_hardened ? advice_tune(advice) : advice_take_tuning(advice, selection);
    advice_conclude(advice);
    return has_fixes;
}

static bool lacks_results(const struct sweep_outcome *outcome)
{
    return outcome->states[DATABASE_PLAN_CRASHED] + outcome->states[DATABASE_PLAN_TIMEOUT] +
               outcome->states[DATABASE_PLAN_DIFFERS] >
           0;
}

static int conclude(void *context, struct grid *grid, struct selection *selection)
{
    struct swept *s = context;
    struct cli_sweeper *sweeper = s->sweeper;
    const bool is_stored = sweeper->options.database != NULL;
    struct sweep_judge judge = cli_sweeper_judge(sweeper);
    struct run_judgement judgement = {0};
    int code = SQLITE_OK;

    if (grid->is_interrupted || lacks_results(&sweeper->outcome)) {
        return code;
    }
    sweeper->cells.database = is_stored ? &grid->database : NULL;
    const bool has_fixes = decide(s, selection);

    if (is_stored && s->advice->job.status == ADVISE_OK) {
        advice_judge(s->advice, false, &judgement);
    }
    database_cell_store_save(&sweeper->cells);
    // Later runs only add figures to the screen, and are not stored themselves.
    sweeper->cells.database = NULL;
    sweeper->advisor->cells = NULL;
    if (s->advice->job.status == ADVISE_OK) {
        advice_find_costs(s->advice);
    }
    if (is_stored && s->advice->job.status == ADVISE_OK && selection_can_be_advised(selection)) {
        code = advice_store(s->advice, &judgement, selection, has_fixes);
        (void)selection_read_advice(selection);
    }
    if (code == SQLITE_OK && is_stored) {
        code = sweep_prepare_verdict(&judge, grid, selection);
        code = code == SQLITE_OK ? selection_judge(selection) : code;
    }
    run_judgement_release(&judgement);
    return code != SQLITE_OK ? code : grid->database.code;
}

// The file is unchanged then, but its points differ from the stored ones in the profile.
static bool meets_hardened_sweep(const struct swept *s)
{
    const char *path = s->sweeper->options.database;
    struct grid grid = {0};
    const bool is_met = s->advice->job.replaces_profile && path != NULL &&
                        grid_read_one(&grid, path, s->sweeper->sweep.name) == GRID_OK &&
                        grid.is_hardened;

    grid_release(&grid);
    return is_met;
}

static int complain_of_sweep(const struct swept *s)
{
    if (!meets_hardened_sweep(s)) {
        return cli_many_complain_of_sweep(&s->sweeper->outcome);
    }
    cli_complain("%s: its runs have the profile hardened, but advise simulates Flink, so it cannot "
                 "continue them; use another --db, or none",
                 s->sweeper->options.database);
    return CLI_USAGE;
}

int cli_advise_sweep(struct cli_advisor *advisor, const struct advise_input *input,
                     struct cli_sweeper *sweeper, struct advice *advice)
{
    struct swept s = {sweeper, advice, false};

    advice->proposal.job = &advice->job;
    *sweeper = (struct cli_sweeper){
        .advisor = advisor,
        .input = *input,
        .proposal = &advice->proposal,
        .only_continues = true,
        .is_shown = cli_arguments_value(advisor->shared.arguments, "db") != NULL};
    int code = cli_sweeper_init(sweeper);

    code = code == CLI_DONE ? cli_sweeper_load(sweeper) : code;
    if (code != CLI_DONE) {
        return code;
    }
    sweeper->options.finished = conclude;
    sweeper->options.context = &s;
    if (!cli_sweeper_run(sweeper)) {
        return complain_of_sweep(&s);
    }
    code = cli_sweeper_check_runs(sweeper);
    if (code != CLI_DONE && !sweeper->outcome.drained) {
        cli_complain("some runs of the sweep have no valid result, so there is no advice; "
                     "recoup sweep with the same arguments counts them, and takes --retry");
    }
    if (!s.is_decided && code == CLI_DONE) {
        cli_complain("the sweep has no runs, so there is no advice");
        return CLI_INCOMPLETE;
    }
    if (code == CLI_DONE && advice->job.status == ADVISE_OK) {
        advice_find_details(advice);
    }
    return code;
}
