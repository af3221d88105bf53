// SPDX-License-Identifier: GPL-3.0-or-later
//
// expect: the job's outcome and final state, findings, and bounds of metrics.
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "loader/loader.h"
#include "loader/metrics.h"
#include "models/invariants.h"

// Scenarios may also list M1 to M9 and A1 to A4, which no run reports.
static bool is_invariant(const char *id)
{
    bool is_reserved = strlen(id) == 2 && id[1] >= '1' &&
                       ((id[0] == 'M' && id[1] <= '9') || (id[0] == 'A' && id[1] <= '4'));
    return is_reserved || model_invariant_find(id) != NULL;
}

static void bind_state(struct scenario_loader *loader, const struct scenario_node *node)
{
    static const enum model_job_state states[] = {MODEL_JOB_FINISHED, MODEL_JOB_FAILED,
                                                  MODEL_JOB_SUSPENDED, MODEL_JOB_TIMEOUT};
    int64_t choice = 0;
    const char *canonical = "";
    if (scenario_bind_scalar(loader, scenario_options_find(SCENARIO_SECTION_EXPECT, "state"), node,
                             &choice, &canonical)) {
        loader->scenario->expects_state = true;
        loader->scenario->expected_state = states[choice];
        scenario_record(loader, "expect.state", canonical, node);
    }
}

static void bind_outcome(struct scenario_loader *loader, const struct scenario_node *node)
{
    int64_t choice = 0; // the choices are in the order of the enum
    const char *canonical = "";
    if (scenario_bind_scalar(loader, scenario_options_find(SCENARIO_SECTION_EXPECT, "outcome"),
                             node, &choice, &canonical)) {
        loader->scenario->expects_outcome = true;
        loader->scenario->names_outcome = true;
        loader->scenario->expected_outcome = (enum model_outcome)choice;
        scenario_record(loader, "expect.outcome", canonical, node);
    }
}

// One of the two may come from a base, and no run could meet both.
static void check_state_fits(struct scenario_loader *loader, const struct scenario_node *map)
{
    const struct scenario *scenario = loader->scenario;
    bool is_wrong = scenario->expected_outcome == MODEL_OUTCOME_WRONG_OUTPUT;
    enum model_outcome outcome = model_outcome_of(scenario->expected_state, is_wrong);
    if (scenario->expects_state && scenario->expects_outcome &&
        outcome != scenario->expected_outcome) {
        scenario_error(loader, scenario_node_find(map, "state")->place,
                       "state %s contradicts outcome %s; remove one, or set outcome: %s",
                       model_job_state_name(scenario->expected_state),
                       model_outcome_name(scenario->expected_outcome), model_outcome_name(outcome));
    }
}

static void bind_findings(struct scenario_loader *loader, const struct scenario_node *list)
{
    if (list->kind != SCENARIO_NODE_LIST) {
        scenario_error(loader, list->place, "findings must be a list such as [R2], found %s",
                       scenario_node_kind_text(list));
        return;
    }
    const char **ids = scenario_allocate_array(&loader->memory, list->count + 1, sizeof(*ids));
    struct scenario_buffer text = {0};
    uint32_t n = 0;
    scenario_buffer_append(&loader->memory, &text, "[", 1);
    for (const struct scenario_node *item = list->first; item != NULL; item = item->next) {
        if (item->kind != SCENARIO_NODE_SCALAR || !is_invariant(item->text)) {
            scenario_error(loader, item->place,
                           "'%s' is not an invariant; see `recoup list invariants`",
                           scenario_quote(loader, item->text));
            continue;
        }
        ids[n++] = item->text;
        scenario_buffer_print(&loader->memory, &text, "%s%s", n == 1 ? "" : ", ", item->text);
    }
    scenario_buffer_append(&loader->memory, &text, "]", 1);
    loader->scenario->expected_findings = ids;
    loader->scenario->n_expected_findings = n;
    scenario_record(loader, "expect.findings", text.text, list);
}

static bool is_named(const char *name, const char *known, struct scenario_nearest *nearest)
{
    scenario_nearest_offer(nearest, known);
    return strcmp(name, known) == 0;
}

// Returns false for an unknown name, whose most similar one is then in `nearest`.
static bool allow(struct scenario *scenario, const char *name, struct scenario_nearest *nearest)
{
    _Static_assert(MODEL_ROOT_COUNT <= 64, "allowed_roots has a bit for each");
    for (enum model_outcome outcome = 0; outcome < MODEL_OUTCOME_COUNT; outcome++) {
        if (is_named(name, model_outcome_name(outcome), nearest)) {
            scenario->allowed_outcomes |= UINT32_C(1) << outcome;
            return true;
        }
    }
    for (enum model_job_state state = MODEL_JOB_FINISHED; state <= MODEL_JOB_TIMEOUT; state++) {
        if (is_named(name, model_job_state_name(state), nearest)) {
            scenario->allowed_states |= UINT32_C(1) << state;
            return true;
        }
    }
    for (enum model_root_cause root = 0; root < MODEL_ROOT_COUNT; root++) {
        if (model_root_cause_is_rule(root) &&
            is_named(name, model_root_cause_name(root), nearest)) {
            scenario->allowed_roots |= UINT64_C(1) << root;
            return true;
        }
    }
    if (!is_named(name, "known-issues", nearest)) {
        return false;
    }
    scenario->allowed_roots = UINT64_MAX;
    return true;
}

static void bind_allow(struct scenario_loader *loader, const struct scenario_node *list)
{
    if (list->kind != SCENARIO_NODE_LIST) {
        scenario_error(loader, list->place, "allow must be a list such as [FAILED], found %s",
                       scenario_node_kind_text(list));
        return;
    }
    struct scenario_buffer text = {0};
    scenario_buffer_append(&loader->memory, &text, "[", 1);
    for (const struct scenario_node *item = list->first; item != NULL; item = item->next) {
        struct scenario_nearest nearest;
        scenario_nearest_init(&nearest, item->kind == SCENARIO_NODE_SCALAR ? item->text : "");
        if (item->kind != SCENARIO_NODE_SCALAR || !allow(loader->scenario, item->text, &nearest)) {
            scenario_error(loader, item->place,
                           "allow takes outcomes (finished, failed, hung, wrong-output), final "
                           "states, known-issues, and rules that a run reports, such as "
                           "REG-TWICE%s",
                           scenario_nearest_text(loader, &nearest));
            continue;
        }
        scenario_buffer_print(&loader->memory, &text, "%s%s", item == list->first ? "" : ", ",
                              item->text);
    }
    scenario_buffer_append(&loader->memory, &text, "]", 1);
    scenario_record(loader, "expect.allow", text.text, list);
}

// --- bounds --------------------------------------------------------------------------------------

static bool bound_value(struct scenario_loader *loader, const struct model_metric *metric,
                        const struct scenario_node *node, int64_t *value, bool *is_share)
{
    bool is_scalar = node->kind == SCENARIO_NODE_SCALAR;
    *is_share = is_scalar && scenario_metric_whole(metric) != NULL &&
                scenario_units_share(node->text, value) == SCENARIO_UNITS_OK;
    if (*is_share) {
        return true;
    }
    if (is_scalar &&
        scenario_units_quantity(node->text, metric->quantity, value) == SCENARIO_UNITS_OK) {
        return true;
    }
    scenario_error(loader, node->place, "%s is not a valid limit for %s; expected %s%s",
                   is_scalar
                       ? scenario_print(&loader->memory, "'%s'", scenario_quote(loader, node->text))
                       : scenario_node_kind_text(node),
                   metric->name, scenario_units_example(metric->quantity),
                   is_scalar && strchr(node->text, ',') != NULL ? ", without a comma" : "");
    return false;
}

static bool bound_pair(struct scenario_loader *loader, const struct model_metric *metric,
                       const struct scenario_node *node, struct scenario_expectation *out)
{
    if (node->kind != SCENARIO_NODE_LIST || node->count != 2) {
        scenario_error(loader, node->place, "between takes a pair [a, b], found %s",
                       scenario_node_kind_text(node));
        return false;
    }
    bool is_last_share = false;
    if (!bound_value(loader, metric, node->first, &out->a, &out->is_share) ||
        !bound_value(loader, metric, node->last, &out->b, &is_last_share)) {
        return false;
    }
    if (out->is_share != is_last_share) {
        scenario_error(loader, node->place, "between takes two percentages, or none");
        return false;
    }
    if (out->a > out->b) {
        scenario_error(loader, node->place, "between takes the smaller value first");
        return false;
    }
    out->text = scenario_print(&loader->memory, "[%s, %s]", node->first->text, node->last->text);
    return true;
}

struct bounds {
    struct scenario_expectation *list;
    uint32_t n;
};

// `like` has the statistic.
static void bind_bound(struct scenario_loader *loader, const struct model_metric *metric,
                       const struct scenario_node *node, const struct scenario_expectation *like,
                       struct bounds *bounds)
{
    struct scenario_expectation *out = &bounds->list[bounds->n];
    int bound = scenario_choice_index("at-least|at-most|equals|between", node->key, false);
    if (bound < 0) {
        return; // the statistic, or reported as an unknown key
    }
    *out = *like;
    out->metric = metric->name;
    out->bound = (enum scenario_bound)bound;
    out->text = node->text;
    bool good = out->bound == SCENARIO_BETWEEN
                    ? bound_pair(loader, metric, node, out)
                    : bound_value(loader, metric, node, &out->a, &out->is_share);
    if (good) {
        scenario_record(loader,
                        scenario_print(&loader->memory, "expect.%s.%s", metric->name, node->key),
                        out->text, node);
        bounds->n++;
    }
}

static void bind_statistic(struct scenario_loader *loader, const struct scenario_node *map,
                           const char *path, struct scenario_expectation *out)
{
    const struct scenario_node *node = scenario_node_find(map, "statistic");
    if (node == NULL) {
        return;
    }
    if (node->kind != SCENARIO_NODE_SCALAR || strlen(node->text) > 16 ||
        !scenario_statistic_parse(node->text, &out->statistic)) {
        scenario_error(loader, node->place,
                       "statistic must be mean, max, or a percentile such as p95");
    } else if (map->count == 1) {
        scenario_error(loader, node->key_place,
                       "this statistic has no bound; add at-most, at-least, equals or between");
    } else {
        out->statistic_name = node->text;
        scenario_record(loader, scenario_key_path(loader, path, "statistic"), node->text, node);
    }
}

static void bind_metric(struct scenario_loader *loader, const struct scenario_node *node,
                        struct bounds *plain, struct bounds *statistical)
{
    const struct model_metric *metric = scenario_metric_find(node->key);
    if (metric == NULL) {
        char message[SCENARIO_METRIC_MESSAGE_SIZE];
        struct scenario_nearest nearest;
        scenario_nearest_init(&nearest, node->key);
        scenario_nearest_offer(&nearest, "outcome");
        scenario_nearest_offer(&nearest, "state");
        scenario_nearest_offer(&nearest, "findings");
        scenario_nearest_offer(&nearest, "allow");
        scenario_error(
            loader, node->key_place, "%s",
            scenario_metric_unknown(&nearest, scenario_quote(loader, node->key), message));
        return;
    }
    const char *path = scenario_print(&loader->memory, "expect.%s", metric->name);
    if (node->kind != SCENARIO_NODE_MAP || node->count == 0) {
        scenario_error(loader, node->place, "%s takes bounds such as {at-most: ...}", path);
        return;
    }
    if (scenario_bind_keys(loader, SCENARIO_SECTION_BOUND, node, path)) {
        struct scenario_expectation like = {0};
        bind_statistic(loader, node, path, &like);
        for (const struct scenario_node *child = node->first; child != NULL; child = child->next) {
            bind_bound(loader, metric, child, &like,
                       like.statistic_name != NULL ? statistical : plain);
        }
    }
}

void scenario_expect_normalise(struct scenario_loader *loader, struct scenario_node *map)
{
    bool is_map = map != NULL && map->kind == SCENARIO_NODE_MAP;
    for (struct scenario_node *node = is_map ? map->first : NULL; node != NULL; node = node->next) {
        const struct model_metric *metric = scenario_metric_find(node->key);
        const struct scenario_node *same =
            metric != NULL ? scenario_node_find(map, metric->name) : NULL;
        if (same != NULL && same != node) {
            scenario_error(loader, node->key_place,
                           "'%s' is the metric %s, which is also at line %u, column %u; put the "
                           "bounds under one name",
                           scenario_quote(loader, node->key), metric->name,
                           (unsigned)same->key_place.line, (unsigned)same->key_place.column);
        } else if (metric != NULL) {
            node->key = metric->name;
        }
    }
}

void scenario_bind_expect(struct scenario_loader *loader, const struct scenario_node *map)
{
    if (map == NULL) {
        return;
    }
    if (map->kind != SCENARIO_NODE_MAP) {
        scenario_error(loader, map->place, "expect must be a map of metrics and bounds, found %s",
                       scenario_node_kind_text(map));
        return;
    }
    loader->scenario->expects = true;
    size_t most = (size_t)map->count * 4 + 1;
    struct bounds plain = {scenario_allocate_array(&loader->memory, 2 * most, sizeof(*plain.list)),
                           0};
    struct bounds statistical = {plain.list + most, 0};
    for (const struct scenario_node *node = map->first; node != NULL; node = node->next) {
        if (strcmp(node->key, "state") == 0) {
            bind_state(loader, node);
        } else if (strcmp(node->key, "outcome") == 0) {
            bind_outcome(loader, node);
        } else if (strcmp(node->key, "findings") == 0) {
            bind_findings(loader, node);
        } else if (strcmp(node->key, "allow") == 0) {
            bind_allow(loader, node);
        } else {
            bind_metric(loader, node, &plain, &statistical);
        }
    }
    check_state_fits(loader, map);
    loader->scenario->expects_outcome |=
        loader->scenario->allowed_outcomes != 0 && !loader->scenario->expects_state;
    loader->scenario->expectations = plain.list;
    loader->scenario->n_expectations = plain.n;
    loader->scenario->statistical_bounds = statistical.list;
    loader->scenario->n_statistical_bounds = statistical.n;
}
