// SPDX-License-Identifier: GPL-3.0-or-later
#include "advisor/advise/sweep_steps.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "advisor/advise/guard.h"
#include "advisor/advise/plan.h"
#include "advisor/advise/recovery.h"
#include "advisor/advise/sweep_file.h"
#include "advisor/advise/sweep_notes.h"
#include "flink/hazards/check.h"
#include "importers/import.h"
#include "results/database/definition.h"
#include "results/database/query.h"
#include "util/allocate.h"
#include "util/json.h"

// --- the job of a condition ----------------------------------------------------------------------

static const struct scenario_point *find_point(const struct scenario_sweep *sweep,
                                               struct survey *survey,
                                               const struct survey_point *point)
{
    const int64_t n =
        RESULTS_QUERY(&survey->database, "SELECT n FROM point WHERE id = ?", point->id);
    SIM_ALWAYS(n >= 0 && n < sweep->n_points);
    return &sweep->points[n];
}

// Adds an axis as --vary would give it. One to which no option can be tied gets no values.
static void add_axis(const struct scenario_axis *axis, struct hazard_overrides *axes)
{
    struct results_text values = {0};
    for (uint32_t v = 0; axis->is_plain && !axis->is_condition && v < axis->n_values; v++) {
        results_text_add(&values, v > 0 ? ", {label: " : "{label: ");
        util_yaml_scalar(&values, axis->values[v].label);
        results_text_format(&values, ", value: %s}", axis->values[v].text);
    }
    hazard_overrides_add(axes, "%s=%s", axis->path, results_text_string(&values));
    for (uint32_t i = 0; !axis->with_needs_fixes && i < axis->n_with; i++) {
        hazard_overrides_add(axes, "%s=", axis->with_paths[i]);
    }
    results_text_release(&values);
}

// Opens a scenario with the job's `sets`.
static bool open_scenario(struct advice_sweep_job *job, const struct scenario_sweep *sweep,
                          const char *path, struct advise_input input)
{
    struct results_text errors = {0};
    for (uint32_t a = 0; a < sweep->n_axes; a++) {
        add_axis(&sweep->axes[a], &job->axes);
    }
    results_import_scenario(path, &job->imported, &errors);
    results_text_release(&errors);
    job->overrides =
        (struct scenario_overrides){.sets = job->sets.sets,
                                    .n_sets = job->sets.n_sets,
                                    .text = job->imported.size > 0 ? &job->imported : NULL,
                                    .held = input.overrides->held};
    input.path = job->path = util_strdup(path);
    input.overrides = &job->overrides;
    input.config = NULL;
    input.vary = job->axes.sets;
    input.n_vary = job->axes.n_sets;
    input.failure = (struct scenario_failure){.pause_ns = sweep->pause_ns};
    input.chooses_failure = false;
    input.keeps_profile = input.needs_only_plan = true;
    return advise_job_open(&job->advice.job, &input) == ADVISE_OK;
}

void advice_plan_sweep(struct advice_sweep_job *job, const struct scenario_sweep *sweep,
                       struct advise_input input)
{
    for (uint32_t i = 0; i < sweep->n_own_sets; i++) {
        hazard_overrides_add(&job->sets, "%s", sweep->sets[i]);
    }
    if (open_scenario(job, sweep, sweep->scenario, input)) {
        advice_choose_plan(&job->advice);
    }
}

struct advice *advice_of_sweep(struct advice_sweep_job *job, const struct scenario_sweep *sweep)
{
    // Fixes would hide how varied configurations differ.
    for (uint32_t a = 0; a < sweep->n_axes; a++) {
        if (strcmp(sweep->axes[a].path, SCENARIO_SWEEP_CONFIG_AXIS) == 0) {
            return NULL;
        }
    }
    return job->advice.job.input.path != NULL ? &job->advice : NULL;
}

void advice_sweep_job_release(struct advice_sweep_job *job)
{
    advice_release(&job->advice);
    hazard_overrides_release(&job->sets);
    hazard_overrides_release(&job->axes);
    results_text_release(&job->imported);
    free(job->path);
}

// Opens the job with the current settings, under the condition of a trade-off.
static bool open_job(struct advice_sweep_job *job, const struct advice_sweep *steps,
                     struct survey *survey, const struct tradeoff *tradeoff)
{
    const struct survey_point *center = &tradeoff->survey->points[tradeoff->balanced];
    const struct scenario_point *point = find_point(steps->sweep, survey, center);
    const struct scenario_condition *condition = &steps->sweep->conditions[point->condition];
    // A scenario without a profile would otherwise be simulated as Flink.
    hazard_overrides_add(&job->sets, "profile=%s", center->profile);
    for (uint32_t i = 0; i < condition->n_sets; i++) {
        hazard_overrides_add(&job->sets, "%s", condition->sets[i]);
    }
    return open_scenario(job, steps->sweep, point->scenario, steps->input);
}

static void close_job(struct advice_sweep_job *job, struct advice_sweep *steps)
{
    // The sweep's own points are valid, so that is no error. The screen says that no test ran.
    if (job->advice.job.status != ADVISE_INVALID) {
        steps->status = job->advice.job.status;
    }
    advice_sweep_job_release(job);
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

int advice_store_issues(const struct advice_sweep *steps, const struct advice *advice,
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

// The plan passes through a sweep file, as it does when it is applied. That removes its secrets.
static void store_plan(struct advice *advice, struct survey *survey, const struct study *study)
{
    struct results_text text = {0};
    struct scenario_sweep fixed = {0};
    advice_write_fixed_job(advice, &text);
    const int status = scenario_or_exit(scenario_sweep_import(&fixed, ADVICE_SWEEP_NAME, &text,
                                                              results_import_scenario,
                                                              advice->job.input.overrides->held));
    results_text_release(&text);
    // Otherwise the answer names each issue with its own fix.
    if (status == SCENARIO_OK) {
        results_sweep_definition(&fixed, &text);
        advice_store_note(survey, study, "fixes", &text);
    }
    scenario_sweep_release(&fixed);
}

// A sweep must not ask for a fix that the advice withholds. A shard has no answer yet, but the
// merge cannot make these runs.
static int find_fixes(struct advice_sweep *steps, struct survey *survey, struct study *study)
{
    struct survey_issues issues = {0};
    int code = advice_store_issues(steps, steps->advice, survey, study);
    for (uint32_t c = 0; code == SQLITE_OK && issues.count == 0 && c < survey->n_conditions; c++) {
        const struct tradeoff *t = &study->tradeoffs[c];
        code =
            study_has_runs(study, c) ? tradeoff_read_issues(t->survey, t->balanced, &issues) : code;
    }
    if (code != SQLITE_OK || steps->advice != NULL || !study->has_choice ||
        survey->is_interrupted) {
        return code;
    }
    struct advice_sweep_job job = {0};
    const struct advise_job *own = &job.advice.job;
    const bool needs_plan =
        open_job(&job, steps, survey, &study->tradeoffs[study->shown]) &&
        (issues.count > 0 || hazard_job_has(&own->context.job, JOB_UNSTATED_EXCHANGE));
    if (needs_plan) {
        advice_choose_plan(&job.advice);
    }
    if (needs_plan && own->status == ADVISE_OK) {
        store_plan(&job.advice, survey, study);
        code = advice_store_issues(steps, &job.advice, survey, study);
        code = code == SQLITE_OK ? advice_store_sink_choice(&job.advice, survey, study) : code;
    }
    close_job(&job, steps);
    return code;
}

// --- the whole -----------------------------------------------------------------------------------

static int test_for_harm(struct advice_sweep *steps, struct survey *survey, struct study *study)
{
    int code = SQLITE_OK;
    bool is_open = true;
    // A harm under one condition changes the choice under all, so a condition can come up again.
    while (code == SQLITE_OK && steps->status == ADVISE_OK && is_open &&
           advice_find_unguarded(study) != SURVEY_NONE) {
        const uint32_t condition = advice_find_unguarded(study);
        // That job already has some of the runs.
        if (steps->advice != NULL && survey->conditions[condition].is_own) {
            code = advice_guard_choice(steps->advice, survey, study);
            steps->status = steps->advice->job.status;
            continue;
        }
        struct advice_sweep_job job = {0};
        is_open = open_job(&job, steps, survey, &study->tradeoffs[condition]);
        job.advice.has_recovery_axis = steps->advice != NULL && steps->advice->has_recovery_axis;
        code = is_open ? advice_guard_choice(&job.advice, survey, study) : SQLITE_OK;
        is_open = job.advice.job.status == ADVISE_OK;
        close_job(&job, steps);
    }
    return code;
}

static bool keeps_swept_pause(const struct survey *survey, const struct study *study)
{
    bool is_swept = false;
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        is_swept |= axis->is_log_setting && strcmp(axis->key, KEY_MIN_PAUSE) == 0;
    }
    return is_swept && study_status(study) == RECOMMENDATION_KEEP;
}

// Tuning judges lost work, but on slow storage the advice also changes a snapshot pause for the
// delay of its replay. A sweep without the advised fixes would keep that value without a word.
static void review_kept_pause(struct advice_sweep *steps, struct survey *survey,
                              const struct study *study)
{
    struct advice_sweep_job job = {0};
    const bool is_open = open_job(&job, steps, survey, &study->tradeoffs[study->shown]);
    job.advice.job.is_choosing = true;
    if (is_open && advice_recovery_loses(&job.advice, &job.advice.plan) &&
        job.advice.job.status == ADVISE_OK) {
        struct results_text text = {0};
        results_text_add(&text, "With these values, a crash costs more than without job recovery. "
                                "Run `recoup advise`, which also judges the delay.");
        advice_store_note(survey, study, "warning", &text);
    }
    close_job(&job, steps);
}

// Every invocation tests again, because it can have other runs or another JobManager pause.
int advice_conclude_sweep(struct advice_sweep *steps, struct survey *survey, struct study *study)
{
    const bool had_findings =
        survey->tests->count > 0 || study_status(study) == RECOMMENDATION_FIX_FIRST;
    RESULTS_QUERY(&survey->database, "DELETE FROM sweep_advice WHERE sweep_key = ?", survey->key);
    int code = survey_begin_tests(survey, steps->command);
    code = code == SQLITE_OK && had_findings ? study_decide_again(study) : code;
    code = code == SQLITE_OK ? find_fixes(steps, survey, study) : code;
    code = code == SQLITE_OK ? test_for_harm(steps, survey, study) : code;
    if (code == SQLITE_OK && steps->status == ADVISE_OK && steps->advice != NULL) {
        code = advice_store_sink_choice(steps->advice, survey, study);
        steps->status = steps->advice->job.status;
    }
    if (code == SQLITE_OK && steps->status == ADVISE_OK && steps->advice != NULL &&
        survey->conditions[study->shown].is_own) {
        advice_find_sweep_notes(steps->advice, survey, study);
        steps->status = steps->advice->job.status;
        code = survey->database.code;
    }
    if (code == SQLITE_OK && steps->status == ADVISE_OK && steps->advice == NULL &&
        keeps_swept_pause(survey, study)) {
        review_kept_pause(steps, survey, study);
        code = survey->database.code;
    }
    // Options whose test was cut short must not be printed.
    if (code == SQLITE_OK &&
        (steps->status == ADVISE_INTERRUPTED || steps->status == ADVISE_ABORTED)) {
        survey_set_interrupted(survey, true);
        code = study_decide_again(study);
    }
    return code;
}
