// SPDX-License-Identifier: GPL-3.0-or-later
//
// Turns the balanced setting and the fixes of its sweep into options, placed in the user's files.
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "flink/hazards/check.h"
#include "results/database/statement.h"
#include "results/recommend/stored/original.h"
#include "results/recommend/stored/plan.h"
#include "results/recommend/choice/study.h"
#include "results/recommend/choice/tradeoff.h"
#include "results/recommend/text/text.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/redact.h"
#include "scenarios/loader/sweep/sweep.h"
#include "util/allocate.h"
#include "util/names.h"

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
static void add_option(const struct hazard_context *context, struct hazard_report *plan,
                       const struct hazard *rule, const struct hazard_option *option,
                       const char *cost)
{
    struct hazard_finding added = {.hazard = rule, .severity = rule->severity};
    struct hazard_finding *last =
        plan->n_findings > 0 ? &plan->findings[plan->n_findings - 1] : NULL;
    bool extends = last != NULL && last->hazard == rule &&
                   last->fix.n_options + PLACES_MAX <= HAZARD_OPTIONS_MAX;
    struct hazard_fix *fix = extends ? &last->fix : &added.fix;
    recommend_place_option(context, fix, option);
    (void)snprintf(fix->cost, sizeof(fix->cost), "%s", cost);
    if (!extends && fix->n_options > 0) {
        hazard_report_add(plan, &added);
    }
}

// Adds the options without which the changed values would cause a known issue.
static int add_companions(const struct tradeoff *t, uint64_t axes,
                          const struct hazard_context *context, struct hazard_report *plan)
{
    const struct survey *survey = t->survey;
    struct hazard_report needed = {0};
    struct survey_review review;
    int code = survey_review_init(&review, survey, &survey->points[t->balanced]);
    for (uint32_t a = 0; code == SQLITE_OK && a < survey->n_axes; a++) {
        const struct hazard *flagged = NULL;
        if ((axes >> a & 1) != 0 && tradeoff_changes_axis(t, a) &&
            survey->points[t->balanced].settings[a].flagged == NULL) {
            code = survey_review_value(&review, survey->axes[a].path, &flagged, &needed);
        }
    }
    for (uint32_t i = 0; code == SQLITE_OK && i < needed.n_findings; i++) {
        const struct hazard_finding *finding = &needed.findings[i];
        for (uint32_t k = 0; k < finding->fix.n_options; k++) {
            const struct hazard_option *option = &finding->fix.options[k];
            if (hazard_plan_option(plan, option->key) == NULL) {
                add_option(context, plan, finding->hazard, option, finding->fix.cost);
            }
        }
    }
    hazard_report_release(&needed);
    survey_review_release(&review);
    return code;
}

struct tuned_value {
    const char *path, *text;
    const char *current; // without the fixes; NULL if it is not known
    bool is_sampled;
};

static void add_tuned(const struct hazard_context *context, const struct tuned_value *value,
                      const char *cost, struct hazard_report *plan)
{
    const char *key = tradeoff_option_of(value->path, value->text);
    if (key == NULL) {
        return;
    }
    struct hazard_option option = {.key = key, .processes = hazard_processes_of(key)};
    remove_option(plan, key);
    recommend_flink_value(key, value->text, value->is_sampled, option.value);
    if (value->current == NULL || strcmp(value->current, value->text) != 0) {
        add_option(context, plan, hazard_find("TUNING"), &option, cost);
    }
}

// The row was simulated with the values of `with`, so they belong to its option.
static void add_axis(const struct tradeoff *t, uint32_t a, const struct hazard_context *context,
                     const char *cost, struct hazard_report *plan)
{
    const struct survey *survey = t->survey;
    const struct survey_setting *chosen = &survey->points[t->balanced].settings[a];
    const struct survey_setting *current =
        survey->current != SURVEY_NONE ? &survey->points[survey->current].settings[a] : NULL;
    struct tuned_value value = {survey->axes[a].path, chosen->text,
                                current != NULL ? current->text : NULL,
                                survey->axes[a].n_values > SURVEY_GROUPS_MAX};
    add_tuned(context, &value, cost, plan);
    const struct survey_setting *fixed =
        survey->fixed != SURVEY_NONE ? &survey->points[survey->fixed].settings[a] : NULL;
    for (uint32_t i = 0; i < chosen->n_with; i++) {
        // The plan already gives the option this value.
        if (fixed != NULL && i < fixed->n_with &&
            strcmp(fixed->with[i].text, chosen->with[i].text) == 0) {
            continue;
        }
        bool has_current = current != NULL && i < current->n_with;
        value = (struct tuned_value){chosen->with[i].path, chosen->with[i].text,
                                     has_current ? current->with[i].text : NULL, false};
        add_tuned(context, &value, cost, plan);
    }
}

int tradeoff_add_options(const struct tradeoff *tradeoff, uint64_t axes,
                         const struct hazard_context *context, struct hazard_report *plan)
{
    const struct survey *survey = tradeoff->survey;
    struct results_text cost = {0};
    tradeoff_describe_cost(tradeoff, &cost);
    for (uint32_t a = 0; a < survey->n_axes; a++) {
        if ((axes >> a & 1) != 0 && tradeoff_changes_axis(tradeoff, a)) {
            add_axis(tradeoff, a, context, results_text_string(&cost), plan);
        }
    }
    results_text_release(&cost);
    return add_companions(tradeoff, axes, context, plan);
}

// --- the origin of the sweep ---------------------------------------------------------------------

// The user's files give the options their places. Without them, their outline serves all else. The
// stored scenario, which serves only the notes, is the last resort.
static int find_context(struct tradeoff_changes *changes, const struct tradeoff *t)
{
    const struct survey *survey = t->survey;
    bool has_other_config = false;
    for (uint32_t a = 0; !survey->points[0].has_own_condition && a < survey->n_axes; a++) {
        has_other_config |= strcmp(survey->axes[a].path, SCENARIO_SWEEP_CONFIG_AXIS) == 0;
    }
    int code = has_other_config ? SQLITE_OK : original_load(survey, &changes->original);
    if (changes->original.canonical != NULL) {
        changes->context = hazard_context_of_scenario(&changes->original);
        changes->has_files = true;
        return code;
    }
    if (code == SQLITE_OK && !has_other_config) {
        code = outline_read(&changes->outline, survey, &changes->arena);
    }
    if (changes->outline.context.scenario != NULL) {
        changes->context = changes->outline.context;
    } else if (code == SQLITE_OK && survey->current != SURVEY_NONE) {
        code = survey_review_init(&changes->stored, survey, &survey->points[survey->current]);
        changes->context = changes->stored.restored ? changes->stored.context : changes->context;
    }
    return code;
}

// A fix can derive its value from one that the outline omits, such as a folder. The plan has it.
static void fill_placeholders(struct hazard_fix *fix, const struct hazard_report *plan)
{
    for (uint32_t i = 0; i < fix->n_options; i++) {
        struct hazard_option *option = &fix->options[i];
        const struct hazard_option *planned = hazard_plan_option(plan, option->key);
        if (planned != NULL && strstr(option->value, "YOUR-") != NULL) {
            memcpy(option->value, planned->value, sizeof(option->value));
        }
    }
}

static void detach_from_outline(struct tradeoff_changes *changes)
{
    for (uint32_t i = 0; i < changes->plan.n_findings; i++) {
        outline_remove_places(&changes->plan.findings[i].fix);
    }
    for (uint32_t i = 0; i < changes->n_issues; i++) {
        outline_remove_places(&changes->issues[i].finding.fix);
        fill_placeholders(&changes->issues[i].finding.fix, &changes->plan);
    }
}

int study_changes_init(struct tradeoff_changes *changes, const struct study *study,
                       const struct hazard_context *known, const char *today)
{
    const struct tradeoff *t = &study->tradeoffs[study->shown];
    const bool has_fixes = study_has_options(study) && t->recommendation.has_fixes;
    *changes = (struct tradeoff_changes){.context = known != NULL ? *known
                                                                  : hazard_context_of_config(NULL)};
    sim_arena_init(&changes->arena, 0);
    changes->has_files = known != NULL;
    int code = known == NULL ? find_context(changes, t) : SQLITE_OK;
    const bool has_outline = changes->outline.context.scenario != NULL;
    const struct hazard_context *files =
        changes->has_files || has_outline ? &changes->context : NULL;
    changes->context.today = today;
    if (code == SQLITE_OK && has_fixes) {
        code = recommend_read_plan(t->survey, files, &changes->arena, &changes->plan);
    }
    if (code == SQLITE_OK && study_status(study) == RECOMMENDATION_FIX_FIRST &&
        study->objective == NULL) {
        const uint32_t n_simulated = changes->plan.n_findings;
        code = recommend_read_advised(t->survey, files, &changes->arena, &changes->plan);
        changes->has_advised = changes->plan.n_findings > n_simulated;
    }
    if (code == SQLITE_OK && study_has_options(study)) {
        code = tradeoff_add_options(t, TRADEOFF_ALL_AXES, files, &changes->plan);
    }
    if (code == SQLITE_OK && has_fixes && files != NULL && t->survey->adds_current) {
        hazard_plan_add_exempt(files, &changes->plan);
    }
    code = code == SQLITE_OK ? tradeoff_find_issues(changes, t) : code;
    code = code == SQLITE_OK ? sink_choice_read(t->survey, &changes->sink) : code;
    if (has_outline) {
        detach_from_outline(changes);
    }
    return code;
}

void tradeoff_changes_release(struct tradeoff_changes *changes)
{
    hazard_report_release(&changes->plan);
    free(changes->issues);
    sink_choice_release(&changes->sink);
    outline_release(&changes->outline);
    survey_review_release(&changes->stored);
    scenario_release(&changes->original);
    sim_arena_release(&changes->arena);
}
