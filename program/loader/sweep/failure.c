// SPDX-License-Identifier: GPL-3.0-or-later
//
// The key `failure`. Its faults depend on the cluster and on the scenario's other faults, so each
// point gets its own, after all other changes.
#include <string.h>

#include "loader/sweep/parts.h"

#define FAULTS "faults"

const char *sweep_failure_word(struct sweep_reader *reader, const struct scenario_node *node)
{
    struct scenario_loader *loader = &reader->loader;
    const char *word =
        node->kind == SCENARIO_NODE_SCALAR ? node->text : scenario_node_text(loader, node);
    enum scenario_failure_type type = scenario_failure_find(word);
    if (type == SCENARIO_FAILURE_COUNT) {
        scenario_error(loader, node->place,
                       "unknown failure '%s'; expected " SCENARIO_FAILURE_WORDS
                       ", scenario or none",
                       scenario_quote(loader, word));
        return "";
    }
    return scenario_failure_info(type)->word;
}

// NULL if the sweep has none, or if its axes have not been read yet.
static const struct sweep_axis *failure_axis(const struct sweep_reader *reader)
{
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        if (reader->axes[a].failures) {
            return &reader->axes[a];
        }
    }
    return NULL;
}

void sweep_read_failure(struct sweep_reader *reader)
{
    struct scenario_failure *failure = &reader->failure;
    bool has_axis = sweep_lists_axis(reader, SCENARIO_SWEEP_FAILURE_AXIS);
    failure->type = has_axis ? SCENARIO_FAILURE_KILLED : SCENARIO_FAILURE_COUNT;
    const char *word = sweep_text(reader, reader->root, "failure");
    failure->is_all = word != NULL && strcmp(word, SCENARIO_FAILURE_ALL) == 0;
    if (failure->is_all) {
        failure->type = SCENARIO_FAILURE_KILLED;
    } else if (word != NULL) {
        failure->type = scenario_failure_find(
            sweep_failure_word(reader, scenario_node_find(reader->root, "failure")));
    }
    if (reader->given.type != SCENARIO_FAILURE_COUNT) {
        failure->type = reader->given.type;
        failure->is_all = reader->given.is_all;
    }
    (void)sweep_scalar(reader, SWEEP_ROOT, reader->root, "longest-pause", &failure->pause_ns);
    failure->pause_ns = reader->given.pause_ns > 0 ? reader->given.pause_ns : failure->pause_ns;
}

// Faults that equal a failure type would only repeat its runs.
static bool has_other_faults(struct sweep_reader *reader)
{
    struct scenario scenario = {0};
    const int status = reader->n_trees > 0
                           ? sweep_load(reader, (struct sweep_selection){0}, NULL, NULL, &scenario)
                           : SCENARIO_INVALID;
    bool has_faults = status == SCENARIO_OK && scenario.config.n_faults > 0;
    for (enum scenario_failure_type type = 0; has_faults && type < SCENARIO_FAILURE_COUNT; type++) {
        const struct scenario_failure failure = {.type = type,
                                                 .pause_ns = reader->failure.pause_ns};
        has_faults = scenario_failure_info(type)->action == NULL ||
                     scenario_failure_changes(&scenario, &failure);
    }
    scenario_release(&scenario);
    if (status == SCENARIO_ENOMEM) {
        scenario_out_of_memory(&reader->loader.memory);
    }
    return has_faults;
}

void sweep_add_failure_axis(struct sweep_reader *reader)
{
    struct scenario_loader *loader = &reader->loader;
    const struct scenario_node *key = scenario_node_find(reader->root, "failure");
    const struct scenario_place place = key != NULL ? key->place : reader->root->place;
    if (failure_axis(reader) != NULL || scenario_node_find(reader->root, "points") != NULL) {
        scenario_error(loader, place,
                       "the failure 'all' adds an axis of failure types, so it cannot be combined "
                       "with %s; remove one of the two",
                       failure_axis(reader) != NULL ? "another such axis" : "'points'");
        return;
    }
    const bool has_own = has_other_faults(reader);
    struct sweep_axis *axis = sweep_axis_append(reader, place);
    if (axis == NULL) {
        return;
    }
    *axis = (struct sweep_axis){
        .map = scenario_node_new(loader, SCENARIO_NODE_MAP, SCENARIO_OVERRIDE, place),
        .name = SCENARIO_SWEEP_FAILURE_AXIS,
        .path = SCENARIO_SWEEP_FAILURE_AXIS,
        .name_place = place,
        .path_place = place,
        .failures = true,
        .is_condition = true};
    for (enum scenario_failure_type type = 0; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct scenario_failure_info *info = scenario_failure_info(type);
        if (info->action != NULL || (type == SCENARIO_FAILURE_SCENARIO && has_own)) {
            (void)sweep_value_add(reader, axis, sweep_value_node(reader, axis, info->word), NULL);
        }
    }
    axis->n_listed = axis->n_values;
}

bool sweep_adds_failure(const struct sweep_reader *reader)
{
    return sweep_lists_axis(reader, SCENARIO_SWEEP_FAILURE_AXIS) ||
           (reader->failure.type != SCENARIO_FAILURE_COUNT &&
            reader->failure.type != SCENARIO_FAILURE_NONE);
}

static void check_change(struct sweep_reader *reader, const struct scenario *scenario,
                         const struct scenario_change *change)
{
    if (reader->has_contradiction || !scenario_failure_replaces_path(scenario, change->path)) {
        return;
    }
    reader->has_contradiction = true;
    if (failure_axis(reader) != NULL) {
        scenario_error(&reader->loader, change->place,
                       "the axis '%s' replaces the JobManager faults that this path sets; remove "
                       "one of the two",
                       failure_axis(reader)->name);
        return;
    }
    scenario_error(&reader->loader, change->place,
                   "'%s %s' replaces the JobManager faults that this path sets; remove one of the "
                   "two",
                   reader->given.type != SCENARIO_FAILURE_COUNT ? "--failure" : "failure:",
                   scenario_failure_info(reader->failure.type)->word);
}

// The failure overrides the faults of `set`, as it overrides those of the scenario. Another point
// may keep them, so that is reported at the end.
static void check_changes(struct sweep_reader *reader, const struct scenario *scenario,
                          const uint32_t *values)
{
    for (uint32_t i = 0; i < reader->settings.count; i++) {
        if (scenario_failure_replaces_path(scenario, reader->settings.changes[i]->path)) {
            reader->replaced_set = reader->settings.changes[i];
        }
    }
    for (uint32_t i = 0; i < reader->fixes.count; i++) {
        check_change(reader, scenario, reader->fixes.changes[i]);
    }
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        for (uint32_t i = 0;
             axis->values[values[a]].changes != NULL && i < sweep_axis_changes(axis); i++) {
            check_change(reader, scenario, axis->values[values[a]].changes[i]);
        }
    }
}

// A sensitivity sweep can list its own failures on an axis.
static bool has_own_failures(const struct sweep_reader *reader)
{
    for (uint32_t a = 0; reader->sensitivity_index > 0 && a < reader->n_axes; a++) {
        if (strcmp(reader->axes[a].path, FAULTS) == 0) {
            return true;
        }
    }
    return false;
}

struct faults_memory {
    struct scenario scenario;
    struct util_text set;
};

static void release_faults(void *context)
{
    struct faults_memory *held = context;
    scenario_release(&held->scenario);
    util_text_release(&held->set);
}

static struct scenario_failure selected_failure(const struct sweep_reader *reader,
                                                struct sweep_selection selection)
{
    struct scenario_failure failure = reader->failure;
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        if (axis->failures && sweep_selects(reader, selection, a)) {
            failure.type = scenario_failure_find(axis->values[selection.values[a]].text);
        }
    }
    return failure;
}

static void note_replaced(struct sweep_reader *reader, const struct scenario *scenario,
                          const struct scenario_failure *failure)
{
    struct scenario_sweep *sweep = reader->sweep;
    uint32_t n = scenario->config.n_faults - scenario_count_kept_faults(scenario);
    if (scenario_failure_changes(scenario, failure)) {
        sweep->changes_faults = true;
        sweep->n_replaced_faults = n > sweep->n_replaced_faults ? n : sweep->n_replaced_faults;
    }
}

const char *sweep_failure_set(struct sweep_reader *reader, struct sweep_selection selection)
{
    struct scenario_memory *memory = &reader->loader.memory;
    struct faults_memory held = {0};
    const struct scenario *scenario = &held.scenario;
    const struct scenario_failure failure = selected_failure(reader, selection);
    const char *set = NULL;
    bool is_point = selection.values != NULL && !selection.only_conditions;
    if (failure.type == SCENARIO_FAILURE_COUNT || failure.type == SCENARIO_FAILURE_SCENARIO ||
        (selection.values != NULL && has_own_failures(reader))) {
        reader->keeps_faults = reader->keeps_faults || is_point;
        return NULL;
    }
    int status = sweep_load(reader, selection, NULL, NULL, &held.scenario);
    if (status == SCENARIO_ENOMEM) {
        scenario_out_of_memory(memory);
    }
    memory->cleanup = release_faults;
    memory->cleanup_context = &held;
    if (status == SCENARIO_OK && is_point) {
        check_changes(reader, scenario, selection.values);
        note_replaced(reader, scenario, &failure);
    }
    reader->has_plain_starts = status == SCENARIO_OK && scenario_failure_has_plain_starts(scenario);
    // A `failure: none` that removes nothing leaves the sweep as it is, so that it can be resumed.
    if (status == SCENARIO_OK &&
        (failure.type != SCENARIO_FAILURE_NONE || reader->has_plain_starts ||
         scenario_count_kept_faults(scenario) < scenario->config.n_faults)) {
        util_text_add(&held.set, FAULTS "=");
        scenario_failure_faults(scenario, &failure, &held.set);
        set = scenario_copy_text(memory, util_text_string(&held.set));
    }
    memory->cleanup = NULL;
    release_faults(&held);
    return set;
}

void sweep_warn_of_failure(struct sweep_reader *reader, bool has_faults)
{
    if (reader->replaced_set != NULL && !reader->keeps_faults && reader->sweep->changes_faults) {
        scenario_warning(&reader->loader, reader->replaced_set->place,
                         "%s is not used, because the failure replaces the JobManager faults; "
                         "the failure 'scenario' keeps them",
                         scenario_quote(&reader->loader, reader->replaced_set->path));
    }
    if (!has_faults && reader->failure.type == SCENARIO_FAILURE_SCENARIO) {
        scenario_warning(&reader->loader, scenario_file_place(reader->file),
                         "the scenario has no faults, so this sweep says nothing about recovery; "
                         "add a fault, or use the failure 'crash'");
    }
    if (!has_faults && reader->failure.type == SCENARIO_FAILURE_COUNT) {
        scenario_warning(&reader->loader, scenario_file_place(reader->file),
                         "this sweep injects no failure, so it says nothing about recovery; add "
                         "'failure: crash' to the file, or 'failure: none' to measure only I/O");
    }
}
