// SPDX-License-Identifier: GPL-3.0-or-later
//
// Each value of the axis gets the plan that the advice would have with that value. The options in
// which these plans differ move with the axis.
#include "advisor/advise/dependents.h"

#include <stdlib.h>
#include <string.h>

#include "advisor/advise/choice.h"
#include "flink/hazards/check.h"
#include "scenarios/loader/flink_keys.h"
#include "scenarios/loader/loader.h"
#include "scenarios/loader/redact.h"
#include "util/allocate.h"
#include "util/array.h"
#include "util/json.h"
#include "util/names.h"

// The timeouts that depend on each other. If several are varied, the first of them moves the rest,
// because the later ones must fit the earlier ones.
static const char *const coupled_keys[] = {KEY_LEASE,
                                           KEY_RENEW_DEADLINE,
                                           KEY_LEASE_RETRY,
                                           KEY_HEARTBEAT_TIMEOUT,
                                           KEY_HEARTBEAT_INTERVAL,
                                           KEY_SESSION_TIMEOUT};
#define COUPLED_KEYS (sizeof(coupled_keys) / sizeof(coupled_keys[0]))

// --- the axes of the input -----------------------------------------------------------------------

struct durations {
    int64_t *ns;
    uint32_t count, capacity;
};

// The Flink option of an axis such as "min-pause=10s,1min", or NULL.
static const char *key_of(const char *axis)
{
    char *path = util_format("%.*s", (int)strcspn(axis, "="), axis);
    const char *key = scenario_flink_key_of_path(path);
    free(path);
    return key;
}

static const char *values_of(const char *axis)
{
    return strchr(axis, '=') + 1;
}

// Returns the first axis that varies an option, or NULL.
static const char *find_axis(const struct advise_input *input, const char *key)
{
    for (uint32_t i = 0; i < input->n_vary; i++) {
        const char *varied = key_of(input->vary[i]);
        if (varied != NULL && strcmp(varied, key) == 0) {
            return input->vary[i];
        }
    }
    return NULL;
}

static void add_duration(struct durations *list, int64_t ns)
{
    UTIL_ARRAY_RESERVE(list->ns, list->capacity, list->count + 1);
    list->ns[list->count++] = ns;
}

// Reads values such as "20s, {label: long, value: 2 min}". Returns false unless all of them are
// positive durations. The loader of the sweep reports an invalid one.
static bool read_durations(const char *values, struct durations *list)
{
    bool is_valid = true;
    for (const char *at = values; is_valid && *at != '\0'; at += strspn(at, ",{} ")) {
        at += strspn(at, "{ ");
        const char *end = at + strcspn(at, ",}");
        const char *start = util_starts_with(at, "value:") ? at + strlen("value:") : at;
        start += strspn(start, " '\"");
        char *text = util_format("%.*s", (int)strcspn(start, ",}'\""), start);
        int64_t ns = 0;
        if (!util_starts_with(at, "label:")) {
            is_valid = scenario_units_flink_duration(text, &ns) == SCENARIO_UNITS_OK && ns > 0;
            add_duration(list, ns);
        }
        free(text);
        at = end;
    }
    return is_valid && list->count > 0;
}

bool advice_has_unlisted_timeout(const struct advise_input *input)
{
    bool has_unlisted = false;
    for (size_t i = 0; i < COUPLED_KEYS; i++) {
        const char *axis = find_axis(input, coupled_keys[i]);
        struct durations list = {0};
        has_unlisted = has_unlisted || (axis != NULL && !read_durations(values_of(axis), &list));
        free(list.ns);
    }
    return has_unlisted;
}

static bool moves_other_timeouts(const struct advise_job *job, const char *key)
{
    size_t i = 0;
    while (i < COUPLED_KEYS && find_axis(&job->input, coupled_keys[i]) == NULL) {
        i++;
    }
    return i < COUPLED_KEYS && strcmp(coupled_keys[i], key) == 0 &&
           !advice_has_unlisted_timeout(&job->input) &&
           !advice_timeouts_have_template(&job->context);
}

// --- the plan of each value ----------------------------------------------------------------------

static struct scenario_flink_value value_with(const struct advice *advice,
                                              const struct hazard_report *plan, const char *key)
{
    struct hazard_context context = advice->job.context;
    context.applied = plan;
    return hazard_value(&(struct hazard_check){.context = &context}, key);
}

static void add_option(const struct advice *advice, struct hazard_report *plan, const char *key,
                       int64_t ns)
{
    struct hazard_context context = advice->job.context;
    struct hazard_finding finding = {.hazard = hazard_find("TIMEOUTS")};
    context.applied = plan;
    hazard_fix_set(&context, &finding.fix, HAZARD_JOBMANAGER, key, hazard_duration(ns).text);
    hazard_report_add(plan, &finding);
}

static void build_timeout_plan(struct advice *advice, const char *key, int64_t ns,
                               struct hazard_report *plan)
{
    const struct hazard_context planned = advice_context_with_plan(advice);
    const bool is_backoff = strcmp(key, KEY_INITIAL_BACKOFF) == 0;
    struct advice_choice choice = advice->choice;
    if (!is_backoff && ns != value_with(advice, &advice->plan, key).number) {
        choice = advice_choice_with(choice, hazard_find("TIMEOUTS"));
        choice.timeouts = advice_tolerances_for_value(&planned, choice.timeouts, key, ns);
    }
    advice_build_plan(advice, &choice, plan);
    // Flink rejects a first backoff above the longest one, and a renew-deadline above the lease.
    if (is_backoff && value_with(advice, plan, KEY_MAX_BACKOFF).number < ns) {
        add_option(advice, plan, KEY_MAX_BACKOFF, ns);
    }
    if (strcmp(key, KEY_LEASE) == 0 && value_with(advice, plan, KEY_RENEW_DEADLINE).number > ns) {
        add_option(advice, plan, KEY_RENEW_DEADLINE, ns);
    }
}

// --- the options that move -----------------------------------------------------------------------

struct rows {
    struct advice *advice;
    const char *key; // of the axis
    struct hazard_report *plans;
    uint32_t n_plans;
};

static bool is_same(struct scenario_flink_value a, struct scenario_flink_value b)
{
    return a.number == b.number && (a.number != 0 || strcmp(a.text, b.text) == 0);
}

// Every row needs a value for the option, and the row of the plan must not change the scenario.
static bool can_move(const struct rows *rows, const char *key)
{
    const struct advice *advice = rows->advice;
    const struct scenario_flink_value planned = value_with(advice, &advice->plan, key);
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);
    bool differs = false;
    for (uint32_t i = 0; i < rows->n_plans; i++) {
        differs = differs || !is_same(value_with(advice, &rows->plans[i], key), planned);
    }
    return differs && row->implied_default == NULL && row->option.type != SCENARIO_SPECIAL &&
           planned.text[0] != '\0' && strcmp(key, rows->key) != 0 &&
           find_axis(&advice->job.input, key) == NULL;
}

static void write_moving_options(const struct rows *rows, struct results_text *text)
{
    const char *heading = "    with-fixes:\n";
    for (uint32_t k = 0; k < scenario_flink_keys_count(); k++) {
        const char *key = scenario_flink_keys_at(k)->option.key;
        bool is_set = hazard_plan_option(&rows->advice->plan, key) != NULL;
        for (uint32_t i = 0; i < rows->n_plans; i++) {
            is_set = is_set || hazard_plan_option(&rows->plans[i], key) != NULL;
        }
        if (!is_set || !can_move(rows, key)) {
            continue;
        }
        results_text_format(text, "%s      - {path: config.%s, values: [", heading, key);
        for (uint32_t i = 0; i < rows->n_plans; i++) {
            results_text_add(text, i > 0 ? ", " : "");
            results_text_add(text, value_with(rows->advice, &rows->plans[i], key).text);
        }
        results_text_add(text, "]}\n");
        heading = "";
    }
}

static void release_rows(struct rows *rows)
{
    for (uint32_t i = 0; i < rows->n_plans; i++) {
        hazard_report_release(&rows->plans[i]);
    }
    free(rows->plans);
}

// The sweep cannot add the scenario's own value to such an axis.
static void add_own_value(struct durations *list, int64_t ns)
{
    uint32_t i = 0;
    while (i < list->count && list->ns[i] != ns) {
        i++;
    }
    if (i == list->count) {
        add_duration(list, ns);
    }
}

bool advice_write_dependents(struct advice *advice, uint32_t index, const char *key,
                             struct results_text *text)
{
    const char *values = values_of(advice->job.input.vary[index]);
    const int64_t current_ns = value_with(advice, NULL, key).number;
    struct durations list = {0};
    if ((strcmp(key, KEY_INITIAL_BACKOFF) != 0 && !moves_other_timeouts(&advice->job, key)) ||
        current_ns <= 0 || !read_durations(values, &list)) {
        free(list.ns);
        return false;
    }
    const uint32_t n_given = list.count;
    struct results_text moving = {0};
    add_own_value(&list, value_with(advice, &advice->plan, key).number);
    add_own_value(&list, current_ns);
    struct rows rows = {advice, key, util_calloc(list.count, sizeof(*rows.plans)), list.count};
    for (uint32_t i = 0; i < list.count; i++) {
        build_timeout_plan(advice, key, list.ns[i], &rows.plans[i]);
    }
    write_moving_options(&rows, &moving);
    const bool has_dependents = moving.size > 0;
    if (has_dependents) {
        results_text_add(text, "    values: [");
        scenario_list_redact(text, values);
        for (uint32_t i = n_given; i < list.count; i++) {
            char own[SCENARIO_UNITS_TEXT];
            scenario_units_duration_text(list.ns[i], own);
            results_text_format(text, ", %s", own);
        }
        results_text_format(text, "]\n%s", results_text_string(&moving));
    }
    results_text_release(&moving);
    release_rows(&rows);
    free(list.ns);
    return has_dependents;
}

// --- job recovery --------------------------------------------------------------------------------

bool advice_needs_recovery_axis(const struct advice *advice)
{
    static const char *const keys[] = {KEY_MIN_PAUSE, KEY_FLUSH_INTERVAL, KEY_BUFFER_SIZE};
    const struct advise_input *input = &advice->job.input;
    bool is_varied = false;
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        const char *axis = find_axis(input, keys[i]);
        is_varied = is_varied || (axis != NULL && values_of(axis)[0] != '\0');
    }
    // Without high availability, no JobManager would recover the job.
    const struct hazard_context planned = advice_context_with_plan(advice);
    return is_varied && hazard_ha(&(struct hazard_check){.context = &planned}) != MODEL_HA_NONE &&
           find_axis(input, KEY_RECOVERY) == NULL &&
           !advise_job_varies(&advice->job, SCENARIO_SWEEP_CONFIG_AXIS) &&
           value_with(advice, &advice->plan, KEY_RECOVERY).number == 0;
}

// The plan, then job recovery, then the fixes that only job recovery needs.
static void build_recovery_plan(struct advice *advice, struct hazard_report *plan)
{
    const struct hazard_context planned = advice_context_with_plan(advice);
    const struct hazard **skipped = util_calloc((size_t)hazard_count() + 1, sizeof(void *));
    struct hazard_finding enabling = {.hazard = hazard_find("RECOVERY-OFF")};
    for (uint32_t i = 0, n = 0; i < hazard_count(); i++) {
        if (hazard_at(i)->rules_out_recovery || hazard_applies(&planned, hazard_at(i))) {
            skipped[n++] = hazard_at(i);
        }
    }
    for (uint32_t i = 0; i < advice->plan.n_findings; i++) {
        hazard_report_add(plan, &advice->plan.findings[i]);
    }
    hazard_fix_set(&planned, &enabling.fix, HAZARD_CLUSTER, KEY_RECOVERY, "true");
    hazard_report_add(plan, &enabling);
    hazard_plan_extend(&advice->job.context, skipped, plan);
    free((void *)skipped);
}

void advice_write_recovery_axis(struct advice *advice, struct results_text *text)
{
    struct rows rows = {advice, KEY_RECOVERY, util_calloc(2, sizeof(*rows.plans)), 2};
    build_recovery_plan(advice, &rows.plans[0]);
    advice_build_plan(advice, &advice->choice, &rows.plans[1]);
    results_text_add(text, "  - path: config." KEY_RECOVERY "\n    values: [true, false]\n");
    write_moving_options(&rows, text);
    release_rows(&rows);
    advice->has_recovery_axis = true;
}
