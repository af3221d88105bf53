// SPDX-License-Identifier: GPL-3.0-or-later
//
// Each value of the axis gets the plan that the advice would have with that value. The options in
// which these plans differ move with the axis.
#include "fixes/dependents.h"

#include <stdlib.h>
#include <string.h>

#include "hazards/check.h"
#include "loader/flink_keys.h"
#include "loader/redact.h"
#include "loader/units.h"
#include "util/allocate.h"
#include "util/array.h"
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

// --- the axes of the sweep -----------------------------------------------------------------------

static bool is_path_of(const char *path, const char *key)
{
    const char *own = scenario_flink_key_of_path(path);

    return own != NULL && strcmp(own, key) == 0;
}

// Returns the first axis that sets an option, by itself or by its key `with`; or NULL.
static const struct scenario_axis *find_axis(const struct scenario_sweep *sweep, const char *key)
{
    for (uint32_t a = 0; sweep != NULL && a < sweep->n_axes; a++) {
        const struct scenario_axis *axis = &sweep->axes[a];
        bool sets_key = is_path_of(axis->path, key);

        for (uint32_t i = 0; i < axis->n_with; i++) {
            sets_key |= is_path_of(axis->with_paths[i], key);
        }
        if (sets_key) {
            return axis;
        }
    }
    return NULL;
}

static bool lists_durations(const struct scenario_axis *axis)
{
    bool is_listed = axis->is_plain && !axis->is_condition && axis->kind == SCENARIO_AXIS_NS;

    for (uint32_t v = 0; is_listed && v < axis->n_values; v++) {
        is_listed = axis->values[v].number > 0;
    }
    return is_listed;
}

bool advise_has_unlisted_timeout(const struct scenario_sweep *sweep)
{
    for (size_t i = 0; i < COUPLED_KEYS; i++) {
        const struct scenario_axis *axis = find_axis(sweep, coupled_keys[i]);

        if (axis != NULL && !lists_durations(axis)) {
            return true;
        }
    }
    return false;
}

bool advise_varies_restart_strategy(const struct hazard_context *context,
                                    const struct scenario_sweep *sweep)
{
    const char *delay = hazard_restart_delay_key(&(struct hazard_check){.context = context});

    // The fixes replace every strategy but this one.
    if (sweep == NULL || delay == NULL || strcmp(delay, KEY_INITIAL_BACKOFF) == 0) {
        return false;
    }
    const size_t length = (size_t)(strrchr(delay, '.') - delay) + 1;

    for (uint32_t a = 0; a < sweep->n_axes; a++) {
        const char *key = scenario_flink_key_of_path(sweep->axes[a].path);

        if (key != NULL && strncmp(key, delay, length) == 0) {
            return true;
        }
    }
    return false;
}

static bool moves_other_timeouts(const struct proposal *proposal,
                                 const struct scenario_sweep *sweep, const char *key)
{
    const struct hazard_context planned = proposal_context(proposal);
    const char *delay = hazard_restart_delay_key(&(struct hazard_check){.context = &planned});
    size_t i = 0;

    while (i < COUPLED_KEYS && find_axis(sweep, coupled_keys[i]) == NULL) {
        i++;
    }
    if (strcmp(key, KEY_INITIAL_BACKOFF) == 0) {
        return delay != NULL && strcmp(delay, key) == 0;
    }
    return i < COUPLED_KEYS && strcmp(coupled_keys[i], key) == 0 &&
           !advise_has_unlisted_timeout(sweep) &&
           !advise_timeouts_have_template(&proposal->job->context);
}

// --- the plan of each value ----------------------------------------------------------------------

static struct scenario_flink_value value_with(const struct proposal *proposal,
                                              const struct hazard_report *plan, const char *key)
{
    struct hazard_context context = proposal->job->context;
    context.applied = plan;
    return hazard_value(&(struct hazard_check){.context = &context}, key);
}

static void add_option(const struct proposal *proposal, struct hazard_report *plan, const char *key,
                       const char *value)
{
    struct hazard_context context = proposal->job->context;
    struct hazard_finding finding = {.hazard = hazard_find("TIMEOUTS")};
    context.applied = plan;
    hazard_fix_set(&context, &finding.fix, HAZARD_JOBMANAGER, key, value);
    hazard_report_add(plan, &finding);
}

// Flink rejects a first backoff above the longest one, and a renew-deadline above the lease.
static void add_required_options(const struct proposal *proposal, const char *key, int64_t ns,
                                 struct hazard_report *plan)
{
    if (strcmp(key, KEY_INITIAL_BACKOFF) == 0 &&
        value_with(proposal, plan, KEY_MAX_BACKOFF).number < ns) {
        add_option(proposal, plan, KEY_MAX_BACKOFF, hazard_duration(ns).text);
    }
    if (strcmp(key, KEY_LEASE) == 0 && value_with(proposal, plan, KEY_RENEW_DEADLINE).number > ns) {
        add_option(proposal, plan, KEY_RENEW_DEADLINE, hazard_duration(ns).text);
    }
}

static void build_timeout_plan(const struct proposal *proposal, const char *key, int64_t ns,
                               struct hazard_report *plan)
{
    const struct hazard_context planned = proposal_context(proposal);
    const bool is_backoff = strcmp(key, KEY_INITIAL_BACKOFF) == 0;
    struct proposal_choice choice = proposal->choice;
    if (!is_backoff && ns != value_with(proposal, &proposal->plan, key).number) {
        choice.timeouts = advise_tolerances_for_value(&planned, choice.timeouts, key, ns);
    }
    proposal_build_plan(proposal, &choice, plan);
    add_required_options(proposal, key, ns, plan);
}

static void copy_plan(const struct hazard_report *plan, struct hazard_report *copy)
{
    for (uint32_t i = 0; i < plan->n_findings; i++) {
        hazard_report_add(copy, &plan->findings[i]);
    }
}

// A value that turns speculative execution or its blocks on needs a fix that the job did not.
static void build_speculation_plan(const struct proposal *proposal, const char *key,
                                   const char *value, struct hazard_report *plan)
{
    struct hazard_context context = proposal->job->context;
    struct hazard_finding finding;

    copy_plan(&proposal->plan, plan);
    add_option(proposal, plan, key, value);
    context.applied = plan;
    if (hazard_test(&context, hazard_of_root(MODEL_ROOT_SPECULATION_HANG), &finding) &&
        hazard_finding_is_open(&finding)) {
        hazard_report_add(plan, &finding);
    }
}

// --- the options that move -----------------------------------------------------------------------

struct rows {
    const struct proposal *proposal;
    const struct scenario_sweep *sweep; // may be NULL
    const struct hazard_report *base;   // the plan from which the rows depart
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
    const struct proposal *proposal = rows->proposal;
    bool is_set = hazard_plan_option(rows->base, key) != NULL;
    for (uint32_t i = 0; i < rows->n_plans; i++) {
        is_set = is_set || hazard_plan_option(&rows->plans[i], key) != NULL;
    }
    if (!is_set) {
        return false;
    }
    const struct scenario_flink_value planned = value_with(proposal, rows->base, key);
    const struct scenario_flink_key *row = scenario_flink_keys_find(key);
    bool differs = false;
    for (uint32_t i = 0; i < rows->n_plans; i++) {
        differs = differs || !is_same(value_with(proposal, &rows->plans[i], key), planned);
    }
    return differs && row->implied_default == NULL && row->option.type != SCENARIO_SPECIAL &&
           planned.text[0] != '\0' && strcmp(key, rows->key) != 0 &&
           find_axis(rows->sweep, key) == NULL;
}

static void draft_moving_options(const struct rows *rows, struct scenario_sweep_draft *with)
{
    for (uint32_t k = 0; k < scenario_flink_keys_count(); k++) {
        const char *key = scenario_flink_keys_at(k)->option.key;
        if (!can_move(rows, key)) {
            continue;
        }
        struct scenario_sweep_draft *values = scenario_draft_axis(with, NULL, key, NULL);
        for (uint32_t i = 0; i < rows->n_plans; i++) {
            scenario_draft_text(values, NULL, "%s",
                                value_with(rows->proposal, &rows->plans[i], key).text);
        }
    }
}

static void release_rows(struct rows *rows)
{
    for (uint32_t i = 0; i < rows->n_plans; i++) {
        hazard_report_release(&rows->plans[i]);
    }
    free(rows->plans);
}

static void add_row(struct rows *rows, struct scenario_flink_value value)
{
    struct hazard_report *plan = &rows->plans[rows->n_plans++];

    if (scenario_flink_is_of_speculation(rows->key)) {
        build_speculation_plan(rows->proposal, rows->key, value.text, plan);
    } else {
        build_timeout_plan(rows->proposal, rows->key, value.number, plan);
    }
}

static bool moves_other_options(const struct proposal *proposal, const struct scenario_sweep *sweep,
                                const struct scenario_axis *axis, const char *key)
{
    if (scenario_flink_is_of_speculation(key)) {
        return axis->is_plain && !axis->is_condition;
    }
    return lists_durations(axis) && moves_other_timeouts(proposal, sweep, key) &&
           value_with(proposal, NULL, key).number > 0;
}

void advise_draft_dependents(const struct proposal *proposal, const struct scenario_sweep *sweep,
                             const struct scenario_axis *axis, struct scenario_sweep_draft *axes)
{
    const char *key = scenario_flink_key_of_path(axis->path);

    if (key == NULL || !moves_other_options(proposal, sweep, axis, key)) {
        return;
    }
    // The sweep cannot add the scenario's own values to such an axis, so they follow the others.
    const struct scenario_flink_value own[] = {value_with(proposal, &proposal->plan, key),
                                               value_with(proposal, NULL, key)};
    bool is_listed[] = {false, is_same(own[0], own[1])};
    struct rows rows = {proposal,
                        sweep,
                        &proposal->plan,
                        key,
                        util_calloc((size_t)axis->n_values + 2, sizeof(*rows.plans)),
                        0};
    struct scenario_sweep_draft values = {0};
    struct scenario_sweep_draft with = {0};
    struct scenario_sweep_draft *item;

    for (const struct scenario_axis_value *v = axis->values; v < axis->values + axis->n_values;
         v++) {
        struct scenario_flink_value value = scenario_flink_value_parse(key, v->text);
        struct scenario_sweep_draft *entry = scenario_draft_map(&values, NULL);

        value.number = axis->kind == SCENARIO_AXIS_NS ? v->number : value.number;
        scenario_draft_text(entry, "label", "%s", v->label);
        scenario_draft_text(entry, "value", "%s", v->text);
        add_row(&rows, value);
        is_listed[0] |= is_same(value, own[0]);
        is_listed[1] |= is_same(value, own[1]);
    }
    for (size_t i = 0; i < 2; i++) {
        if (!is_listed[i]) {
            scenario_draft_text(&values, NULL, "%s", own[i].text);
            add_row(&rows, own[i]);
        }
    }
    draft_moving_options(&rows, &with);
    if (with.first != NULL) {
        scenario_draft_axis(axes, NULL, key, &item)->first = values.first;
        scenario_draft_list(item, "with-fixes")->first = with.first;
    }
    release_rows(&rows);
}

// --- one value -----------------------------------------------------------------------------------

bool advise_links_timeout(const struct proposal *proposal, const struct hazard_report *plan,
                          const char *key)
{
    bool is_coupled = false;

    for (size_t i = 0; i < COUPLED_KEYS; i++) {
        if (!is_same(value_with(proposal, plan, coupled_keys[i]),
                     value_with(proposal, &proposal->plan, coupled_keys[i]))) {
            return false;
        }
        is_coupled = is_coupled || strcmp(coupled_keys[i], key) == 0;
    }
    return is_coupled && plan->n_findings > 0 &&
           !advise_timeouts_have_template(&proposal->job->context);
}

void advise_list_dependents(const struct proposal *proposal, const struct hazard_report *plan,
                            const char *key, int64_t ns, struct hazard_overrides *sets)
{
    struct hazard_report changed = {0};
    struct rows rows = {proposal, NULL, plan, key, &changed, 1};

    if (advise_links_timeout(proposal, plan, key)) {
        rows.base = &proposal->plan;
        build_timeout_plan(proposal, key, ns, &changed);
    } else {
        copy_plan(plan, &changed);
        add_required_options(proposal, key, ns, &changed);
    }
    for (uint32_t k = 0; k < scenario_flink_keys_count(); k++) {
        const char *other = scenario_flink_keys_at(k)->option.key;

        if (can_move(&rows, other)) {
            hazard_overrides_add(sets, "config.%s=%s", other,
                                 value_with(proposal, &changed, other).text);
        }
    }
    hazard_report_release(&changed);
}
