// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/play/warnings.h"

#include <stdlib.h>
#include <string.h>

#include "hazards/check.h"
#include "hazards/heap.h"
#include "hazards/print.h"
#include "util/allocate.h"

enum { SOUND = HAZARD_NOTE + 1 }; // as a severity: the rule does not apply

struct trial {
    const struct play_slider *slider;
    bool is_advised; // the plans have the fixes of `plan`
    enum play_plan plan;
    struct hazard_report plans[PLAY_STEPS_MAX];
    struct hazard_context contexts[PLAY_STEPS_MAX]; // of each step, with its plan
    struct hazard_finding findings[PLAY_STEPS_MAX]; // of the rule that is being tested
};

static void set_option(struct trial *trial, uint32_t step, const char *key, const char *value)
{
    struct hazard_finding finding = {.hazard = hazard_find("TUNING")};

    hazard_fix_set(&trial->contexts[step], &finding.fix, hazard_processes_of(key), key, value);
    hazard_report_add(&trial->plans[step], &finding);
}

static void set_dependents(struct trial *trial, uint32_t step, const struct hazard_overrides *sets)
{
    for (uint32_t i = 0; i < sets->n_sets; i++) {
        char *path = util_strdup(sets->sets[i]);
        char *value = strchr(path, '=');

        *value++ = '\0';
        set_option(trial, step, scenario_flink_key_of_path(path), value);
        free(path);
    }
}

static void prepare(struct trial *trial, const struct play_page *page)
{
    for (uint32_t s = 0; s < trial->slider->n_steps; s++) {
        const struct play_step *step = &trial->slider->steps[s];

        trial->contexts[s] = *page->context;
        trial->contexts[s].applied = &trial->plans[s];
        for (uint32_t i = 0; trial->is_advised && i < page->plans[trial->plan]->n_findings; i++) {
            hazard_report_add(&trial->plans[s], &page->plans[trial->plan]->findings[i]);
        }
        set_dependents(trial, s,
                       trial->is_advised ? &step->advised_dependents[trial->plan]
                                         : &step->dependents);
        set_option(trial, s, trial->slider->key, step->text);
    }
}

static void put_warning(struct util_json *json, uint32_t step, const struct hazard *rule,
                        enum hazard_severity severity, const char *message, bool is_rechecked)
{
    util_json_object(json);
    util_json_put_u64(json, "step", step);
    util_json_put_string(json, "rule", rule->name);
    util_json_put_string(json, "severity", hazard_severity_name(severity));
    util_json_put_string(json, "title", rule->title);
    util_json_put_string(json, "message", message);
    util_json_put_bool(json, "isRechecked", is_rechecked);
    util_json_end_object(json);
}

// A rule rejects a value if another value fares better. `lint` omits most notes, so those count
// only if the recommended value fares better.
static void test_rule(struct trial *trial, const struct hazard *rule, struct util_json *json)
{
    int severities[PLAY_STEPS_MAX] = {};
    int mildest = HAZARD_ERROR;

    for (uint32_t s = 0; s < trial->slider->n_steps; s++) {
        struct hazard_finding *finding = &trial->findings[s];
        const bool applies =
            hazard_test(&trial->contexts[s], rule, finding) && finding->accepted == NULL;

        severities[s] = applies ? (int)finding->severity : SOUND;
        mildest = severities[s] > mildest ? severities[s] : mildest;
    }
    for (uint32_t s = 0; s < trial->slider->n_steps; s++) {
        const struct hazard_finding *finding = &trial->findings[s];

        if (severities[s] == mildest) {
            continue;
        }
        const bool is_open = hazard_finding_is_open(finding);

        if (is_open || hazard_finding_is_always_shown(finding) ||
            severities[s] < severities[trial->slider->advised[trial->plan]]) {
            put_warning(json, s, rule, finding->severity, finding->message,
                        is_open && !rule->is_advice_only && hazard_is_simulated(rule));
        }
    }
}

static int64_t value_at(const struct trial *trial, uint32_t step, const char *key)
{
    return hazard_value(&(struct hazard_check){.context = &trial->contexts[step]}, key).number;
}

static bool is_shortened_by_fix(const struct play_page *page, const struct trial *trial)
{
    const struct play_slider *slider = trial->slider;
    const struct hazard_finding *tuning =
        hazard_report_find(page->plans[trial->plan], hazard_find("TUNING"));

    for (uint32_t i = 0; tuning != NULL && i < tuning->fix.n_options; i++) {
        if (hazard_option_is(&tuning->fix.options[i], slider->key)) {
            return false;
        }
    }
    return slider->current > slider->advised[trial->plan];
}

// The change from the recommended value of a slider to that of a step.
static struct hazard_change describe_change(const struct play_page *page, const struct trial *trial,
                                            uint32_t step)
{
    const struct play_slider *slider = trial->slider;
    const struct hazard_context *context = &trial->contexts[step];
    const uint32_t advised = slider->advised[trial->plan];
    const bool is_fixed = trial->is_advised && is_shortened_by_fix(page, trial);
    const int64_t pause_ns = value_at(trial, step, KEY_MIN_PAUSE);
    struct hazard_change change = {
        .key = slider->key,
        .before = value_at(trial, advised, slider->key),
        .after = value_at(trial, step, slider->key),
        .unfixed = value_at(trial, is_fixed ? slider->current : advised, slider->key),
        .is_from_advice = true};

    // A heap that is too small has a warning already.
    if (hazard_heap_fits(context, pause_ns) &&
        hazard_recovers(&(struct hazard_check){.context = context})) {
        change.heap_before_bytes =
            hazard_job_heap_bytes(&context->job, value_at(trial, advised, KEY_MIN_PAUSE));
        change.heap_after_bytes = hazard_job_heap_bytes(&context->job, pause_ns);
        change.heap_stated_bytes = hazard_heap_stated_bytes(context);
    }
    return change;
}

// A sweep avoids the values that get this warning.
static void test_change(const struct play_page *page, const struct trial *trial, uint32_t step,
                        struct util_json *json)
{
    const struct hazard_change change = describe_change(page, trial, step);
    struct util_text reason = {0};
    const struct hazard *rule = hazard_rejecting(&change, &reason);

    if (rule != NULL && !hazard_is_suppressed(&trial->contexts[step], rule)) {
        put_warning(json, step, rule, HAZARD_NOTE, util_text_string(&reason), false);
    }
    util_text_release(&reason);
}

void play_warnings(const struct play_page *page, const struct play_slider *slider,
                   const enum play_plan *plan, struct util_json *json)
{
    const bool is_advised = plan != NULL;
    struct trial *trial = util_calloc(1, sizeof(*trial));

    trial->slider = slider;
    trial->is_advised = is_advised;
    trial->plan = is_advised ? *plan : PLAY_ADVISED;
    prepare(trial, page);
    util_json_put_array(json, is_advised ? "advisedWarnings" : "warnings");
    for (uint32_t i = 0, count = hazard_count(); i < count; i++) {
        test_rule(trial, hazard_at(i), json);
    }
    for (uint32_t s = 0; s < slider->n_steps; s++) {
        if (is_advised || s != slider->current) {
            test_change(page, trial, s, json);
        }
    }
    util_json_end_array(json);
    for (uint32_t s = 0; s < slider->n_steps; s++) {
        hazard_report_release(&trial->plans[s]);
    }
    free(trial);
}
