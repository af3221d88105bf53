// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "campaigns/what_if.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "results/run/rules.h"
#include "scenarios/loader/options.h"
#include "sim/assert.h"
#include "util/allocate.h"

#define CONFIG "config."
#define POLICY "recoup."

// --- thinking of changes -------------------------------------------------------------------------

static void add(struct campaign_what_if *w, enum results_owner owner, const char *path,
                const char *from, const char *to)
{
    struct campaign_change *change = &w->changes[w->n_changes];
    const char *name = strncmp(path, CONFIG, strlen(CONFIG)) == 0 ? path + strlen(CONFIG) : path;

    if (w->n_changes == CAMPAIGN_CHANGES_MAX) {
        return; // there are fewer keys than that
    }
    change->owner = owner;
    hazard_overrides_add(&change->overrides, "%s=%s", path, to);
    change->what = util_format("%s: %s -> %s", name, from, to);
    change->key = util_strdup(name);
    change->to = util_strdup(to);
    w->n_changes++;
}

static const char *value_of(const struct scenario *scenario, const char *path)
{
    const struct scenario_value *value = scenario_find_value(scenario, path);
    return value != NULL ? value->value : NULL;
}

// Each word of a choice but the one that holds.
static void add_choices(struct campaign_what_if *w, enum results_owner owner, const char *path,
                        const char *from, const char *choices)
{
    char word[64];

    for (const char *p = choices; *p != '\0';) {
        size_t size = strcspn(p, "|");

        (void)snprintf(word, sizeof(word), "%.*s", (int)size, p);
        // Nobody has a storage that costs no time.
        if (strcmp(word, from) != 0 && strcmp(word, "ideal") != 0) {
            add(w, owner, path, from, word);
        }
        p += size + (p[size] == '|' ? 1 : 0);
    }
}

static void add_number(struct campaign_what_if *w, const char *path, const char *value)
{
    char text[SCENARIO_VALUE_TEXT];

    if (scenario_value_scale(value, 1, 2, text)) {
        add(w, RESULTS_OWNER_FLINK, path, value, text);
    }
    if (scenario_value_scale(value, 2, 1, text)) {
        add(w, RESULTS_OWNER_FLINK, path, value, text);
    }
}

static void add_option(struct campaign_what_if *w, const struct scenario_value *value)
{
    const char *key = value->path + strlen(CONFIG);
    const struct scenario_option *row = scenario_options_find(SCENARIO_SECTION_CONFIG, key);

    if (row == NULL || (row->flags & (SCENARIO_NOT_MODELLED | SCENARIO_NO_EFFECT)) != 0 ||
        strncmp(key, POLICY, strlen(POLICY)) == 0) {
        return;
    }
    if (row->type == SCENARIO_BOOLEAN) {
        add(w, RESULTS_OWNER_FLINK, value->path, value->value,
            strcmp(value->value, "true") == 0 ? "false" : "true");
    } else if (row->type != SCENARIO_CHOICE && row->type != SCENARIO_TEXT) {
        add_number(w, value->path, value->value);
    }
}

// Every policy that the other profile has otherwise.
static void add_policies(struct campaign_what_if *w, const struct scenario *base,
                         const struct scenario *other, enum results_owner owner)
{
    for (uint32_t i = 0; i < base->n_values; i++) {
        const struct scenario_value *value = &base->values[i];
        const char *to = value_of(other, value->path);

        if (strncmp(value->path, CONFIG POLICY, strlen(CONFIG POLICY)) == 0 && to != NULL &&
            strcmp(to, value->value) != 0) {
            add(w, owner, value->path, value->value, to);
        }
    }
}

static void add_profile(struct campaign_what_if *w, const struct scenario *base, const char *path,
                        const struct scenario_overrides *overrides)
{
    bool flink = base->config.profile == RECOUP_PROFILE_FLINK_1_20;
    const char *from = results_scenario_profile(base);
    const char *to =
        results_profile_name(flink ? RECOUP_PROFILE_HARDENED : RECOUP_PROFILE_FLINK_1_20);
    enum results_owner owner = flink ? RESULTS_OWNER_HARDENED : RESULTS_OWNER_FLINK;
    struct scenario other;
    char set[64];
    const char *const sets[] = {set};

    (void)snprintf(set, sizeof(set), "profile=%s", to);
    add(w, owner, "profile", from, to);
    if (scenario_or_exit(scenario_load_with(&other, path, overrides, sets, 1)) == SCENARIO_OK) {
        add_policies(w, base, &other, owner);
    }
    scenario_release(&other);
}

// The plan is one change: with few seeds, a part of it can look sufficient when it is not.
static void add_fixes(struct campaign_what_if *w)
{
    struct campaign_change change = {.owner = RESULTS_OWNER_FLINK, .is_plan = true};
    struct results_text names = {0};

    for (uint32_t i = 0; i < w->plan.n_findings; i++) {
        const struct hazard_finding *finding = &w->plan.findings[i];

        hazard_overrides_add_fix(&change.overrides, &w->context, &finding->fix);
        results_text_format(&names, "%s%s", i > 0 ? " + " : "", finding->hazard->name);
    }
    if (change.overrides.n_sets == 0) { // the model has none of its options
        hazard_overrides_release(&change.overrides);
    } else {
        change.what = util_format("The fix for %s", results_text_string(&names));
        change.key = util_strdup("fixes");
        change.to = util_strdup(results_text_string(&names));
        SIM_ALWAYS(w->n_changes < CAMPAIGN_CHANGES_MAX);
        w->changes[w->n_changes++] = change;
    }
    results_text_release(&names);
}

static void add_plan(struct campaign_what_if *w, const struct scenario *base,
                     const struct campaign_what_if_input *input)
{
    const struct hazard_context own = hazard_context_of_scenario(base);
    hazard_lint(&own, &w->lint);

    w->context = input->plan != NULL ? *input->context : own;
    if (input->plan == NULL) {
        hazard_plan(&own, NULL, &w->plan);
    }
    for (uint32_t i = 0; input->plan != NULL && i < input->plan->n_findings; i++) {
        hazard_report_add(&w->plan, &input->plan->findings[i]);
    }
    add_fixes(w);
    hazard_plan_add_exempt(&w->context, &w->plan);
}

static void think(struct campaign_what_if *w, const struct scenario *base, const char *path,
                  const struct scenario_overrides *overrides)
{
    const char *storage = value_of(base, "storage.profile");
    const char *standby = value_of(base, "master.standby");

    for (uint32_t i = 0; i < base->n_values; i++) {
        if (strncmp(base->values[i].path, CONFIG, strlen(CONFIG)) == 0) {
            add_option(w, &base->values[i]);
        }
    }
    if (storage != NULL) {
        add_choices(w, RESULTS_OWNER_CLUSTER, "storage", storage,
                    scenario_options_find(SCENARIO_SECTION_STORAGE, "profile")->choices);
    }
    if (standby != NULL) {
        add_choices(w, RESULTS_OWNER_CLUSTER, "master.standby", standby, "false|true");
    }
    add_profile(w, base, path, overrides);
}

// --- making them scenarios -----------------------------------------------------------------------

static void release(struct campaign_change *change)
{
    hazard_overrides_release(&change->overrides);
    free(change->what);
    free(change->key);
    free(change->to);
    free(change->refused);
}

static void drop(struct campaign_what_if *w, uint32_t index)
{
    release(&w->changes[index]);
    w->n_changes--;
    memmove(&w->changes[index], &w->changes[index + 1],
            (w->n_changes - index) * sizeof(w->changes[0]));
    memset(&w->changes[w->n_changes], 0, sizeof(w->changes[0]));
}

// Flags a change whose value a rule rejects, or that causes a finding. The plan is never flagged.
static void flag(const struct campaign_what_if *w, struct campaign_change *change,
                 const struct scenario *changed)
{
    struct hazard_context context = hazard_context_of_scenario(changed);
    const struct hazard_finding *finding;
    struct hazard_report report;

    if (change->is_plan) {
        return;
    }
    // The rule's condition needs a path, which a storage class does not have.
    if (strcmp(change->key, "storage") == 0 &&
        changed->config.storage.kind == MODEL_STORAGE_POSIX) {
        change->flagged = "LOCAL-DISK";
        return;
    }
    hazard_lint(&context, &report);
    finding = results_rule_rejecting(&report, change->key);
    for (uint32_t i = 0; finding == NULL && i < report.n_findings; i++) {
        finding = results_rule_is_new(&report.findings[i], &w->lint) ? &report.findings[i] : NULL;
    }
    change->flagged = finding != NULL ? finding->hazard->name : NULL;
    hazard_report_release(&report);
}

// A change that makes no other scenario goes; one that is refused says why.
static void load(struct campaign_what_if *w, uint32_t index, const char *path,
                 const struct scenario_overrides *overrides, uint32_t *n_cases, bool *dropped)
{
    struct campaign_change *change = &w->changes[index];
    struct scenario *scenario = &w->many.cases[*n_cases].scenario;
    int error = scenario_or_exit(scenario_load_with(
        scenario, path, overrides, change->overrides.sets, change->overrides.n_sets));

    *dropped = false;
    if (error == SCENARIO_OK &&
        strcmp(scenario->canonical, w->many.cases[0].scenario.canonical) != 0) {
        change->one = (*n_cases)++;
        flag(w, change, scenario);
        return;
    }
    if (error == SCENARIO_OK) {
        *dropped = true;
        drop(w, index);
    } else {
        change->refused =
            util_strdup(scenario->n_errors > 0 ? scenario->errors[0].text : "refused");
    }
    scenario_release(scenario);
}

void campaign_what_if_init(struct campaign_what_if *w, struct scenario *base,
                           const struct campaign_what_if_input *input)
{
    uint32_t n_cases = 1;
    bool dropped;

    memset(w, 0, sizeof(*w));
    add_plan(w, base, input);
    think(w, base, input->path, input->overrides);
    campaign_many_init(&w->many, w->n_changes + 1, base->config.seed, input->runs);
    if (input->overrides->failure != NULL || base->config.history.is_random) {
        campaign_many_stratify(&w->many, base->config.seed);
    }
    w->many.cases[0].scenario = *base;
    memset(base, 0, sizeof(*base));
    if (input->plan == NULL) { // the scenario has moved
        w->context = hazard_context_of_scenario(&w->many.cases[0].scenario);
    }
    for (uint32_t i = 0; i < w->n_changes; i += dropped ? 0 : 1) {
        load(w, i, input->path, input->overrides, &n_cases, &dropped);
    }
    w->many.n_cases = n_cases;
}

void campaign_what_if_release(struct campaign_what_if *w)
{
    for (uint32_t i = 0; i < w->n_changes; i++) {
        release(&w->changes[i]);
    }
    hazard_report_release(&w->lint);
    hazard_report_release(&w->plan);
    campaign_many_release(&w->many);
    memset(w, 0, sizeof(*w));
}
