// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/sweep_steps.h"

#include <sqlite3.h>

#include "advisor/advise/guard.h"
#include "advisor/advise/plan.h"
#include "importers/import.h"
#include "results/database/query.h"

// --- the job of a condition ----------------------------------------------------------------------

struct condition_job { // must not be moved
    struct hazard_overrides sets, axes;
    struct results_text imported;
    struct scenario_overrides overrides;
    struct advice advice;
};

static const struct scenario_point *find_point(const struct scenario_sweep *sweep,
                                               struct survey *survey,
                                               const struct survey_point *point)
{
    const int64_t n =
        RESULTS_QUERY(&survey->database, "SELECT n FROM point WHERE id = ?", point->id);
    SIM_ALWAYS(n >= 0 && n < sweep->n_points);
    return &sweep->points[n];
}

// Opens the job with the current settings, under the condition that the answer is about.
static bool open_job(struct condition_job *job, const struct advice_sweep *steps,
                     struct survey *survey, const struct study *study)
{
    const struct scenario_sweep *sweep = steps->sweep;
    const struct tradeoff *shown = &study->tradeoffs[study->shown];
    const struct survey_point *center = &shown->survey->points[shown->balanced];
    const struct scenario_point *point = find_point(sweep, survey, center);
    struct advise_input input = steps->input;
    struct results_text errors = {0};
    // A scenario without a profile would otherwise be simulated as Flink.
    hazard_overrides_add(&job->sets, "profile=%s", center->profile);
    for (uint32_t i = 0; i < sweep->conditions[point->condition].n_sets; i++) {
        hazard_overrides_add(&job->sets, "%s", sweep->conditions[point->condition].sets[i]);
    }
    for (uint32_t a = 0; a < sweep->n_axes; a++) {
        hazard_overrides_add(&job->axes, "%s=", sweep->axes[a].path);
    }
    results_import_scenario(point->scenario, &job->imported, &errors);
    results_text_release(&errors);
    job->overrides =
        (struct scenario_overrides){.sets = job->sets.sets,
                                    .n_sets = job->sets.n_sets,
                                    .text = job->imported.size > 0 ? &job->imported : NULL,
                                    .held = input.overrides->held};
    input.path = point->scenario;
    input.overrides = &job->overrides;
    input.config = NULL;
    input.vary = job->axes.sets;
    input.n_vary = job->axes.n_sets;
    input.failure = (struct scenario_failure){.pause_ns = sweep->pause_ns};
    input.chooses_failure = false;
    input.keeps_profile = input.needs_only_plan = true;
    return advise_job_open(&job->advice.job, &input) == ADVISE_OK;
}

static void close_job(struct condition_job *job, struct advice_sweep *steps)
{
    // The sweep's own points are valid, so that is no error. The screen says that no test ran.
    if (job->advice.job.status != ADVISE_INVALID) {
        steps->status = job->advice.job.status;
    }
    advice_release(&job->advice);
    hazard_overrides_release(&job->sets);
    hazard_overrides_release(&job->axes);
    results_text_release(&job->imported);
}

// --- known issues --------------------------------------------------------------------------------

// The advice withholds the fix of an issue that remains with its plan. Under another condition than
// its own, an issue can also be one that it has never seen.
static void mark_withheld(const struct advice *advice, struct hazard_context context,
                          bool has_same_condition, struct survey_issues *issues)
{
    struct survey_issues remaining = *issues;
    context = has_same_condition ? context : advice->job.context;
    context.applied = &advice->plan;
    survey_keep_open_issues(&remaining, &context);
    for (uint32_t i = 0; i < issues->count; i++) {
        const struct hazard *rule = issues->list[i].rule;
        issues->list[i].is_withheld = survey_find_issue(&remaining, rule) != NULL ||
                                      advice_find_withheld(advice, rule) != NULL;
    }
}

// `advice` has a plan for the job, or is NULL.
static int store_issues(const struct advice_sweep *steps, const struct advice *advice,
                        struct survey *survey, struct study *study)
{
    bool has_hits = false;
    results_script(&survey->database, "BEGIN IMMEDIATE");
    for (const struct survey_point *point = survey->points;
         point < survey->points + survey->n_points; point++) {
        struct survey_issues issues = survey_find_hits(point);
        struct scenario scenario;
        if (issues.count == 0) {
            continue;
        }
        // If a file has changed since the runs, nothing shows that an issue is suppressed.
        if (scenario_or_exit(scenario_point_load(steps->sweep,
                                                 find_point(steps->sweep, survey, point), 0,
                                                 &scenario)) == SCENARIO_OK) {
            struct hazard_context context = hazard_context_of_scenario(&scenario);
            context.today = steps->input.today;
            survey_keep_open_issues(&issues, &context);
            if (advice != NULL) {
                mark_withheld(advice, context, point->condition == study->shown, &issues);
            }
        }
        survey_store_issues(survey, point, &issues);
        scenario_release(&scenario);
        has_hits = true;
    }
    results_script(&survey->database, "COMMIT");
    return survey->database.code == SQLITE_OK && has_hits ? study_decide_again(study)
                                                          : survey->database.code;
}

// A sweep must not ask for a fix that the advice withholds. A shard has no answer yet, but the
// merge cannot make these runs.
static int find_fixes(struct advice_sweep *steps, struct survey *survey, struct study *study)
{
    struct survey_issues issues = {0};
    int code = store_issues(steps, steps->advice, survey, study);
    for (uint32_t c = 0; code == SQLITE_OK && issues.count == 0 && c < survey->n_conditions; c++) {
        const struct tradeoff *t = &study->tradeoffs[c];
        code =
            study_has_runs(study, c) ? tradeoff_read_issues(t->survey, t->balanced, &issues) : code;
    }
    if (issues.count == 0 || steps->advice != NULL || !study->has_choice ||
        survey->is_interrupted) {
        return code;
    }
    struct condition_job job = {0};
    if (open_job(&job, steps, survey, study)) {
        advice_choose_plan(&job.advice);
    }
    if (code == SQLITE_OK && job.advice.job.status == ADVISE_OK) {
        code = store_issues(steps, &job.advice, survey, study);
    }
    close_job(&job, steps);
    return code;
}

// --- the whole -----------------------------------------------------------------------------------

static int test_for_harm(struct advice_sweep *steps, struct survey *survey, struct study *study)
{
    // That job already has some of the runs.
    if (steps->advice != NULL && survey->conditions[study->shown].is_own) {
        int code = advice_guard_choice(steps->advice, survey, study);
        steps->status = steps->advice->job.status;
        return code;
    }
    struct condition_job job = {0};
    int code = open_job(&job, steps, survey, study)
                   ? advice_guard_choice(&job.advice, survey, study)
                   : SQLITE_OK;
    close_job(&job, steps);
    return code;
}

// Every invocation tests again, because it can have other runs or another JobManager pause.
int advice_conclude_sweep(struct advice_sweep *steps, struct survey *survey, struct study *study)
{
    const bool had_tests = survey->tests->count > 0;
    int code = survey_begin_tests(survey, steps->command);
    code = code == SQLITE_OK && had_tests ? study_decide_again(study) : code;
    code = code == SQLITE_OK ? find_fixes(steps, survey, study) : code;
    if (code == SQLITE_OK && steps->advice != NULL && steps->advice->with_held.n_findings > 0) {
        code = survey_note_held_fixes(survey);
    }
    if (code == SQLITE_OK && steps->status == ADVISE_OK && advice_must_guard(study)) {
        code = test_for_harm(steps, survey, study);
    }
    // Options whose test was cut short must not be printed.
    if (code == SQLITE_OK &&
        (steps->status == ADVISE_INTERRUPTED || steps->status == ADVISE_ABORTED)) {
        survey_set_interrupted(survey, true);
        code = study_decide_again(study);
    }
    return code;
}
