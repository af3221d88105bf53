// SPDX-License-Identifier: GPL-3.0-or-later
#include "tuning/judgement.h"

#include <sqlite3.h>
#include <stdlib.h>
#include <string.h>

#include "database/parts.h"
#include "experiment/run/assumptions.h"
#include "fixes/own_faults.h"
#include "hazards/check.h"
#include "loader/flink_keys.h"
#include "tuning/choice/result.h"
#include "tuning/job.h"
#include "tuning/stored/findings.h"
#include "util/allocate.h"
#include "util/sort.h"

// --- a written `expect` --------------------------------------------------------------------------

static bool compares_files(const struct scenario_sweep *sweep)
{
    for (const struct scenario_axis *a = sweep->axes; a < sweep->axes + sweep->n_axes; a++) {
        if (!a->is_condition && strcmp(a->path, SCENARIO_SWEEP_CONFIG_AXIS) == 0) {
            return true;
        }
    }
    return false;
}

// Whether a value on the axis of failures has the scenario's own faults, and so tests `expect`.
static bool runs_own_faults(const struct scenario_sweep *sweep)
{
    const char *own = scenario_failure_info(SCENARIO_FAILURE_SCENARIO)->word;

    for (const struct scenario_axis *a = sweep->axes; a < sweep->axes + sweep->n_axes; a++) {
        for (uint32_t v = 0; strcmp(a->path, SCENARIO_SWEEP_FAILURE_AXIS) == 0 && v < a->n_values;
             v++) {
            if (strcmp(a->values[v].text, own) == 0) {
                return true;
            }
        }
    }
    return false;
}

// Any other file runs as it is written, so its `expect` is for the sweep's failure.
static bool replaces_expected_faults(const struct scenario_sweep *sweep,
                                     const struct scenario_point *point,
                                     const struct scenario *scenario)
{
    return scenario->expects && (sweep->is_advised || compares_files(sweep)) &&
           sweep->changes_faults && point->failure_set != NULL;
}

static uint32_t count_runs(const struct advise_job *job)
{
    return hazard_can_duplicate(&job->context.job) ? advise_many_runs(job) : advise_few_runs(job);
}

static struct advise_job *open_point(const struct sweep_judge *judge,
                                     const struct scenario_point *point, struct sweep_job *source)
{
    struct advise_input input = sweep_job_of_point(source, judge->sweep, point, judge->input);
    struct advise_job *job = util_malloc(sizeof(*job));

    input.keeps_profile = true;
    (void)advise_job_open(job, &input); // a job that is not valid makes no runs
    return job;
}

static void close_point(struct advise_job *job, struct sweep_job *source)
{
    advise_job_release(job);
    free(job);
    sweep_job_release(source);
}

// Returns whether all runs were made.
static bool test_expect(struct sweep_judge *judge, const struct scenario_point *point,
                        struct run_judgement *judgement)
{
    struct sweep_job source = {0};
    struct advise_job *job = open_point(judge, point, &source);
    struct run_tally tallies[SCENARIO_FAILURE_COUNT] = {{0}};

    advise_judge_own_faults(job, (struct advise_variant){.runs = count_runs(job)}, false, tallies,
                            judgement);
    judge->status = job->status;
    close_point(job, &source);
    return judge->status == ADVISE_OK;
}

uint64_t sweep_count_expect_runs(const struct sweep_judge *judge)
{
    const struct scenario_sweep *sweep = judge->sweep;
    struct scenario scenario = {0};
    uint64_t runs = 0;

    if (judge->shards == 1 && sweep->n_points > 0 && !runs_own_faults(sweep) &&
        scenario_or_exit(scenario_point_load(sweep, sweep->points, sweep->seed, &scenario)) ==
            SCENARIO_OK &&
        replaces_expected_faults(sweep, sweep->points, &scenario)) {
        struct sweep_job source = {0};
        struct advise_job *job = open_point(judge, sweep->points, &source);

        runs = (uint64_t)count_runs(job) * sweep->n_conditions;
        close_point(job, &source);
    }
    scenario_release(&scenario);
    return runs;
}

// --- the judged points ---------------------------------------------------------------------------

static void find_assumptions(const struct scenario *scenario, struct sweep_findings *findings)
{
    const struct hazard_context context = hazard_context_of_scenario(scenario);
    const char *storage = hazard_assumed_storage(&context, scenario);

    run_print_assumed_splits(scenario, &findings->assumed_splits);
    util_text_add(&findings->assumed_storage, storage != NULL ? storage : "");
    findings->limits_duplicates = hazard_find_limit(&context) != NULL;
    for (enum model_root_cause cause = 0; cause < MODEL_ROOT_COUNT; cause++) {
        const struct hazard *rule = hazard_of_root(cause);

        if (rule != NULL && hazard_is_suppressed(&context, rule)) {
            findings->allowed_causes |= UINT64_C(1) << cause;
        }
    }
}

static const char *shown_value(const struct scenario *scenario, const char *key)
{
    for (uint32_t i = 0; i < scenario->n_tried_values; i++) {
        if (strcmp(scenario->tried_values[i].key, key) == 0) {
            return scenario->tried_values[i].shown;
        }
    }
    return "";
}

// Appends a line for each option that `one` sets, no run reads, and `other` has otherwise.
static void list_unmodelled(const struct scenario *one, const struct scenario *other,
                            const char *label, struct util_text *lines)
{
    for (uint32_t i = 0; i < one->n_not_modelled; i++) {
        const char *key = one->not_modelled[i];

        if (strcmp(scenario_flink_value(one->flink, CONFIG_MASTER, key).text,
                   scenario_flink_value(other->flink, CONFIG_MASTER, key).text) != 0) {
            util_text_format(lines, "%s changes %s, which affects recovery but is not simulated\n",
                             label, key);
        }
    }
}

// `check` cannot tell after such a change either. The base stands for its baseline.
static void find_ignored_changes(const struct scenario *base, const struct scenario *file,
                                 struct util_text *lines)
{
    const char *name = file->n_config_paths > 0 ? file->config_paths[0] : "the configuration";

    for (uint32_t i = 0; i < file->n_tried_values; i++) {
        const struct scenario_tried_value *value = &file->tried_values[i];

        if (scenario_hides_change(value, shown_value(base, value->key))) {
            util_text_format(lines,
                             "the runs ignore a change in %s, because the scenario sets %s to %s; "
                             "remove that key, or give it the file's value\n",
                             name, value->key, value->stated);
        }
    }
    list_unmodelled(file, base, name, lines);
    list_unmodelled(base, file, name, lines);
}

// The job as written, or else the first file of the same condition.
static const struct scenario_point *base_of(const struct scenario_sweep *sweep,
                                            const struct scenario_point *point)
{
    const uint32_t current = sweep->conditions[point->condition].current_point;
    const struct scenario_point *first = sweep->points;

    while (first->condition != point->condition) {
        first++;
    }
    return current != SCENARIO_SWEEP_NO_POINT ? &sweep->points[current] : first;
}

static void compare_with_base(const struct scenario_sweep *sweep,
                              const struct scenario_point *point, const struct scenario *file,
                              struct sweep_findings *findings)
{
    const struct scenario_point *other = base_of(sweep, point);
    struct scenario base = {0};

    if (other != point &&
        scenario_or_exit(scenario_point_load(sweep, other, sweep->seed, &base)) == SCENARIO_OK) {
        find_ignored_changes(&base, file, &findings->of_files.obstacle);
        findings->rejecting_rule = ranking_rule_against_file(&base, file);
        if (sweep->conditions[point->condition].current_point != SCENARIO_SWEEP_NO_POINT) {
            findings->new_issue = ranking_find_new_issue(&base, file, sweep->accepts_duplicates);
        }
    }
    scenario_release(&base);
}

// A point whose files have changed since its runs gets no findings, and so stays unjudged.
static int prepare_point(struct sweep_judge *judge, const struct scenario_point *point,
                         const struct grid *grid, bool is_judged)
{
    const struct scenario_sweep *sweep = judge->sweep;
    struct sweep_findings findings = {0};
    struct scenario scenario;
    bool is_complete =
        scenario_or_exit(scenario_point_load(sweep, point, sweep->seed, &scenario)) == SCENARIO_OK;
    int code = SQLITE_OK;

    if (is_complete && is_judged && replaces_expected_faults(sweep, point, &scenario)) {
        findings.has_expect = true;
        is_complete = runs_own_faults(sweep) ||
                      (judge->shards == 1 && !grid->is_interrupted && judge->status == ADVISE_OK &&
                       test_expect(judge, point, &findings.expect));
    }
    if (is_complete) {
        run_findings_of(&scenario, &findings.of_files);
        find_assumptions(&scenario, &findings);
        if (compares_files(sweep)) {
            compare_with_base(sweep, point, &scenario, &findings);
        }
        code = sweep_findings_store(&findings, grid, point->label);
    }
    sweep_findings_release(&findings);
    scenario_release(&scenario);
    return code;
}

int sweep_prepare_comparison(const struct scenario_sweep *sweep, struct grid *grid)
{
    struct sweep_judge judge = {.sweep = sweep};

    if (!compares_files(sweep)) {
        return SQLITE_OK;
    }
    int code = database_execute(&grid->database, "SAVEPOINT findings");

    for (uint32_t p = 0; code == SQLITE_OK && p < sweep->n_points; p++) {
        code = prepare_point(&judge, &sweep->points[p], grid, false);
    }
    return code == SQLITE_OK ? database_execute(&grid->database, "RELEASE findings") : code;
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

int sweep_prepare_verdict(struct sweep_judge *judge, struct grid *grid,
                          const struct selection *selection)
{
    const struct scenario_sweep *sweep = judge->sweep;
    const char **labels = util_calloc((size_t)grid->n_points + 1, sizeof(*labels));
    const size_t n_labels = list_judged_labels(selection, labels);
    int code = database_execute(&grid->database, "SAVEPOINT findings");

    for (uint32_t p = judge->shard - 1; code == SQLITE_OK && p < sweep->n_points;
         p += judge->shards) {
        const struct scenario_point *point = &sweep->points[p];
        const bool is_judged = judge->shards > 1 || has_label(labels, n_labels, point->label);

        // The screen and the verdict also read the findings of the job without and with the fixes.
        if (is_judged || p == sweep->conditions[point->condition].current_point ||
            p == sweep->conditions[point->condition].fixed_point) {
            code = prepare_point(judge, point, grid, is_judged);
        }
    }
    free((void *)labels);
    return code == SQLITE_OK ? database_execute(&grid->database, "RELEASE findings") : code;
}
