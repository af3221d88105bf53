// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns the balanced setting and the fixes of its sweep into options, placed in the user's files.
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "flink/hazards/check.h"
#include "importers/import.h"
#include "results/database/statement.h"
#include "results/recommend/parts.h"
#include "results/recommend/tradeoff.h"
#include "scenarios/loader/sweep/sweep.h"

#define PLACES_MAX 6u // that hazard_fix_set adds for one option

static void remove_option(struct hazard_report *plan, const char *key)
{
    uint32_t findings = 0;
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        struct hazard_fix *fix = &plan->findings[i].fix;
        uint32_t options = 0;
        for (uint32_t k = 0; k < fix->n_options; k++) {
            if (strcmp(fix->options[k].key, key) != 0) {
                fix->options[options++] = fix->options[k];
            }
        }
        fix->n_options = options;
        if (options > 0) {
            plan->findings[findings++] = plan->findings[i];
        }
    }
    plan->n_findings = findings;
}

// Adds an option to the plan's last finding if that has this rule, and otherwise to a new one.
static bool add_option(const struct hazard_context *context, struct hazard_report *plan,
                       const struct hazard *rule, const struct hazard_option *option,
                       const char *cost)
{
    struct hazard_finding added = {.hazard = rule, .severity = rule->severity};
    struct hazard_finding *last =
        plan->n_findings > 0 ? &plan->findings[plan->n_findings - 1] : NULL;
    bool extends = last != NULL && last->hazard == rule &&
                   last->fix.n_options + PLACES_MAX <= HAZARD_OPTIONS_MAX;
    struct hazard_fix *fix = extends ? &last->fix : &added.fix;
    hazard_fix_set(context, fix, option->processes, option->key, option->value);
    (void)snprintf(fix->cost, sizeof(fix->cost), "%s", cost);
    if (!extends && fix->n_options > 0) {
        hazard_report_add(plan, &added);
    }
    return true;
}

// Adds the options without which the changed values would cause a known issue.
static int add_companions(const struct tradeoff *t, const struct hazard_context *context,
                          struct hazard_report *plan)
{
    const struct survey *survey = t->survey;
    struct hazard_report needed = {0};
    struct survey_review review;
    int code = survey_review_init(&review, survey, &survey->points[t->balanced]);
    for (uint32_t a = 0; code == SQLITE_OK && a < survey->n_axes; a++) {
        const struct hazard *flagged = NULL;
        if (tradeoff_changes_axis(t, a) &&
            survey->points[t->balanced].settings[a].flagged == NULL) {
            code = survey_review_value(&review, survey->axes[a].path, &flagged, &needed);
        }
    }
    for (uint32_t i = 0; code == SQLITE_OK && i < needed.n_findings; i++) {
        const struct hazard_finding *finding = &needed.findings[i];
        for (uint32_t k = 0; code == SQLITE_OK && k < finding->fix.n_options; k++) {
            const struct hazard_option *option = &finding->fix.options[k];
            if (hazard_plan_option(plan, option->key) == NULL &&
                !add_option(context, plan, finding->hazard, option, finding->fix.cost)) {
                code = SQLITE_NOMEM;
            }
        }
    }
    hazard_report_release(&needed);
    survey_review_release(&review);
    return code;
}

int tradeoff_add_options(const struct tradeoff *tradeoff, const struct hazard_context *context,
                         struct hazard_report *plan)
{
    const struct survey *survey = tradeoff->survey;
    const struct survey_point *balanced = &survey->points[tradeoff->balanced];
    struct results_text cost = {0};
    bool ok = true;
    tradeoff_describe_cost(tradeoff, &cost);
    for (uint32_t a = 0; ok && a < survey->n_axes; a++) {
        const struct survey_axis *axis = &survey->axes[a];
        if (axis->key == NULL || !tradeoff_changes_axis(tradeoff, a) ||
            (tradeoff->verdict == TRADEOFF_CHOSEN &&
             (balanced->settings[a].flagged != NULL || survey_exceeds_heap(balanced)))) {
            continue;
        }
        struct hazard_option option = {.key = axis->key,
                                       .processes = hazard_processes_of(axis->key)};
        remove_option(plan, axis->key);
        recommend_flink_value(axis->key, balanced->settings[a].text,
                              axis->n_values > SURVEY_GROUPS_MAX, option.value);
        if (survey->current == SURVEY_NONE ||
            survey->points[survey->current].values[a] != balanced->values[a]) {
            ok = add_option(context, plan, hazard_find("TUNING"), &option,
                            results_text_string(&cost));
        }
    }
    results_text_release(&cost);
    return ok ? add_companions(tradeoff, context, plan) : SQLITE_NOMEM;
}

// --- the origin of the sweep ---------------------------------------------------------------------

// Reading a pipe or a terminal again could block.
static bool is_regular_file(const char *path)
{
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode);
}

// Leaves `scenario` zeroed unless the files still describe the job that was swept.
static int load_original(const struct survey *survey, struct scenario *scenario)
{
    struct hazard_overrides names = {0}; // the scenario's path and key
    struct hazard_overrides sets = {0};
    struct results_text imported = {0};
    struct results_text errors = {0};
    char key[SCENARIO_SWEEP_KEY_SIZE] = "";
    int code = recommend_read_origin(survey, "$.origin.scenario", &names);
    code = code == SQLITE_OK ? recommend_read_origin(survey, "$.origin.key", &names) : code;
    code = code == SQLITE_OK ? recommend_read_origin(survey, "$.origin.set", &sets) : code;
    if (code == SQLITE_OK && names.n_sets == 2 && is_regular_file(names.sets[0])) {
        results_import_scenario(names.sets[0], &imported, &errors);
        const struct scenario_overrides overrides = {
            .sets = sets.sets, .n_sets = sets.n_sets, .text = imported.size > 0 ? &imported : NULL};
        int status = scenario_load(scenario, names.sets[0], &overrides);
        code = status == SCENARIO_ENOMEM ? SQLITE_NOMEM : code;
        if (status == SCENARIO_OK) {
            scenario_point_key(scenario->canonical, key);
        }
        if (status != SCENARIO_OK || strcmp(key, names.sets[1]) != 0) {
            scenario_release(scenario);
        }
    }
    hazard_overrides_release(&names);
    hazard_overrides_release(&sets);
    results_text_release(&imported);
    results_text_release(&errors);
    return code;
}

static bool has_fixes(const struct tradeoff *tradeoff)
{
    const struct survey *survey = tradeoff->survey;
    return tradeoff->balanced != survey->current || survey->current == survey->fixed;
}

// The lines of a scenario that was restored from the database mean nothing to the user.
static void forget_places(struct hazard_report *plan)
{
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        for (uint32_t k = 0; k < plan->findings[i].fix.n_options; k++) {
            plan->findings[i].fix.options[k].block = NULL;
            plan->findings[i].fix.options[k].replaces = NULL;
        }
    }
}

int tradeoff_changes_init(struct tradeoff_changes *changes, const struct tradeoff *tradeoff,
                          const struct hazard_context *known, const char *today)
{
    const struct survey *survey = tradeoff->survey;
    *changes = (struct tradeoff_changes){.context = hazard_context_of_config(NULL)};
    sim_arena_init(&changes->arena, 0);
    int code = known == NULL ? load_original(survey, &changes->original) : SQLITE_OK;
    bool has_files = known != NULL || changes->original.canonical != NULL;
    if (has_files) {
        changes->context = known != NULL ? *known : hazard_context_of_scenario(&changes->original);
    } else if (code == SQLITE_OK && survey->current != SURVEY_NONE) {
        code = survey_review_init(&changes->stored, survey, &survey->points[survey->current]);
        changes->context = changes->stored.restored ? changes->stored.context : changes->context;
    }
    changes->context.today = today;
    if (code == SQLITE_OK && tradeoff_is_conclusive(tradeoff) && has_fixes(tradeoff)) {
        code = recommend_read_plan(survey, has_files ? &changes->context : NULL, &changes->arena,
                                   &changes->plan);
    }
    if (code == SQLITE_OK) {
        code = tradeoff_add_options(tradeoff, &changes->context, &changes->plan);
    }
    if (code == SQLITE_OK && has_files && survey->tuning > 0 && tradeoff_is_conclusive(tradeoff)) {
        hazard_plan_add_exempt(&changes->context, &changes->plan);
    }
    if (!has_files) {
        forget_places(&changes->plan);
    }
    return code;
}

void tradeoff_changes_release(struct tradeoff_changes *changes)
{
    hazard_report_release(&changes->plan);
    survey_review_release(&changes->stored);
    scenario_release(&changes->original);
    sim_arena_release(&changes->arena);
}
