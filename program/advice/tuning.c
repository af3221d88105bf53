// SPDX-License-Identifier: GPL-3.0-or-later
//
// The tuned settings: the best point of a sweep whose points have all proposed fixes.
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "advice/advice.h"
#include "hazards/check.h"
#include "hazards/keys.h"
#include "hazards/print.h"
#include "tuning/default_sweep.h"
#include "tuning/text/text.h"
#include "util/names.h"

// Returns false if the path is no option that can be pasted.
static bool add_option(struct hazard_overrides *options, const char *path, const char *stored)
{
    const char *key = ranking_option_of(path, stored);
    char value[HAZARD_VALUE_SIZE];

    if (key != NULL) {
        ranking_option_value(key, stored, value);
        hazard_overrides_add(options, "%s", key);
        hazard_overrides_add(options, "%s", value);
    }
    return key != NULL;
}

static bool add_setting(struct hazard_overrides *options, const struct grid_axis *axis,
                        const struct grid_setting *setting, const struct grid_setting *before)
{
    bool is_option = add_option(options, axis->path, setting->text);

    for (uint32_t i = 0; is_option && i < setting->n_with; i++) {
        if (before == NULL || i >= before->n_with ||
            strcmp(before->with[i].text, setting->with[i].text) != 0) {
            is_option = add_option(options, setting->with[i].path, setting->with[i].text);
        }
    }
    return is_option;
}

// Returns false, and leaves no options, if some value of the point cannot be pasted.
static bool read_point(const struct grid *grid, uint32_t index, struct advice_tuning *tuning)
{
    const struct grid_point *point = &grid->points[index];
    const struct grid_point *fixed = grid->fixed != GRID_NONE ? &grid->points[grid->fixed] : NULL;
    struct util_text text = {0};
    bool can_paste = true;

    for (uint32_t a = 0; can_paste && a < grid->n_axes; a++) {
        if (!ranking_is_given(&grid->axes[a]) && point->values[a] != GRID_NONE &&
            (fixed != NULL ? fixed->values[a] != point->values[a]
                           : !point->settings[a].is_current)) {
            can_paste = add_setting(&tuning->options, &grid->axes[a], &point->settings[a],
                                    fixed != NULL ? &fixed->settings[a] : NULL);
        }
    }
    if (!can_paste) {
        hazard_overrides_release(&tuning->options);
    }
    ranking_describe_values(grid, point, fixed, " to ", &text);
    (void)snprintf(tuning->values, sizeof(tuning->values), "%s", util_text_string(&text));
    tuning->point = index;
    util_text_release(&text);
    return can_paste;
}

void advice_select_tuning(struct advice *advice, uint32_t index)
{
    advice->tuning = index;
    memcpy(advice->tuned_values, advice->tunings[index].values, sizeof(advice->tuned_values));
}

static bool has_log_option(const struct advice_tuning *tuning)
{
    for (uint32_t i = 0; i < tuning->options.n_sets; i += 2) {
        const char *key = tuning->options.sets[i];

        if (strcmp(key, KEY_MIN_PAUSE) == 0 || strcmp(key, KEY_FLUSH_INTERVAL) == 0 ||
            strcmp(key, KEY_BUFFER_SIZE) == 0) {
            return true;
        }
    }
    return false;
}

static bool has_restart_option(const struct advice_tuning *tuning)
{
    for (uint32_t i = 0; i < tuning->options.n_sets; i += 2) {
        if (util_starts_with(tuning->options.sets[i], "restart-strategy.")) {
            return true;
        }
    }
    return false;
}

// No run can then show what a setting of the event log risks, so the least I/O would always win.
static bool tunes_unused_log(const struct advice *advice, const struct advice_tuning *tuning)
{
    const struct hazard_context context = proposal_context(&advice->proposal);

    return has_log_option(tuning) &&
           hazard_ha(&(struct hazard_check){.context = &context}) == MODEL_HA_NONE;
}

// The sweep had all fixes, and its values need those that this plan lacks.
bool advice_can_tune(const struct advice *advice, const struct hazard_report *plan)
{
    const struct advice_tuning *tuning = &advice->tunings[advice->tuning];
    const struct hazard_context swept = proposal_context(&advice->proposal);
    struct hazard_context own = advice->job.context;
    struct hazard_check with_all = {.context = &swept};
    struct hazard_check with_plan = {.context = &own};

    own.applied = plan;
    const bool loses_log = (hazard_recovers(&with_all) && !hazard_recovers(&with_plan)) ||
                           hazard_ha(&with_plan) == MODEL_HA_NONE;
    const bool loses_restarts =
        hazard_report_find(swept.applied, hazard_find("NO-RESTART")) != NULL &&
        hazard_report_find(plan, hazard_find("NO-RESTART")) == NULL;

    return !(loses_log && has_log_option(tuning)) &&
           !(loses_restarts && has_restart_option(tuning));
}

static void note_untuned(struct advice *advice, const struct selection *selection)
{
    struct util_text text = {0};

    selection_describe_untuned(selection, &text);
    (void)snprintf(advice->untuned, sizeof(advice->untuned), "%s", util_text_string(&text));
    util_text_release(&text);
}

void advice_take_tuning(struct advice *advice, const struct selection *selection)
{
    const struct ranking *t = &selection->rankings[selection->shown];
    uint32_t points[ADVICE_TUNINGS_MAX];

    advice->is_tuned = t->best != GRID_NONE && t->gap != RANKING_ONE_MOMENT &&
                       t->gap != RANKING_FEW_RUNS;
    const uint32_t n = advice->is_tuned ? ranking_rank(t, points, ADVICE_TUNINGS_MAX) : 0;
    const char *obstacle = NULL;

    advice->compares_durations = t->terms.compares_durations;
    for (uint32_t i = 0; i < n; i++) {
        if (!read_point(t->grid, points[i], &advice->tunings[i])) {
            obstacle = "some are not Flink's";
        } else if (tunes_unused_log(advice, &advice->tunings[i])) {
            obstacle = "nothing is recovered without high availability";
            hazard_overrides_release(&advice->tunings[i].options);
        }
        if (obstacle != NULL) {
            advice->is_tuned = i > 0;
            break;
        }
        if (advice->tunings[i].options.n_sets == 0) {
            break;
        }
        advice->n_tunings++;
    }
    if (n > 0 && !advice->is_tuned) {
        (void)snprintf(advice->untuned, sizeof(advice->untuned),
                       "The options omit the best values, because %s.", obstacle);
    } else if (!advice->is_tuned) {
        note_untuned(advice, selection);
    }
    advice_select_tuning(advice, 0);
}

static void remove_option(struct hazard_report *plan, const char *key)
{
    uint32_t n_findings = 0;

    for (uint32_t i = 0; i < plan->n_findings; i++) {
        struct hazard_fix *fix = &plan->findings[i].fix;
        const uint32_t n_before = fix->n_options;

        fix->n_options = 0;
        for (uint32_t k = 0; k < n_before; k++) {
            if (!hazard_option_is(&fix->options[k], key)) {
                fix->options[fix->n_options++] = fix->options[k];
            }
        }
        if (fix->n_options > 0 || n_before == 0) {
            plan->findings[n_findings++] = plan->findings[i];
        }
    }
    plan->n_findings = n_findings;
}

// A tuned value replaces that of a fix. If the files already have it, neither is left.
void advice_add_tuning(const struct advice *advice, struct hazard_report *plan)
{
    struct hazard_finding finding = {.hazard = hazard_find("TUNING"), .severity = HAZARD_NOTE};
    const struct hazard_overrides *options = &advice->tunings[advice->tuning].options;

    for (uint32_t i = 0; i < options->n_sets; i += 2) {
        const char *key = options->sets[i];

        remove_option(plan, key);
        hazard_fix_set(&advice->job.context, &finding.fix, hazard_processes_of(key), key,
                       options->sets[i + 1]);
    }
    hazard_cost(&finding.fix, "The best balance of failures, lost work and I/O in a sweep.");
    if (finding.fix.n_options > 0) {
        hazard_report_add(plan, &finding);
    }
}

// --- the default sweep, in memory ----------------------------------------------------------------

static int take(void *context, struct grid *grid, struct selection *selection)
{
    (void)grid;
    advice_take_tuning(context, selection);
    return SQLITE_OK;
}

void advice_tune(struct advice *advice)
{
    struct advise_job *job = &advice->job;
    const struct hazard_context context = proposal_context(&advice->proposal);
    struct scenario_sweep sweep = {0};

    if (!job->input.tunes || job->input.sweep == NULL || job->status != ADVISE_OK ||
        !hazard_recovers(&(struct hazard_check){.context = &context})) {
        return;
    }
    (void)tuning_load_sweep(&advice->proposal, job->input.path, NULL, false, &sweep);
    job->status = job->input.sweep(job->input.execute_context, job, &sweep, take, advice);
    scenario_sweep_release(&sweep);
}
