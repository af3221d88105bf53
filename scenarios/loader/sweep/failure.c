// SPDX-License-Identifier: GPL-3.0-or-later
//
// The key `failure`. Its faults depend on the cluster and on the scenario's other faults, so each
// point gets its own, after all other changes.
#include <string.h>

#include "scenarios/loader/sweep/parts.h"

#define FAULTS "faults"

void sweep_read_failure(struct sweep_reader *reader)
{
    struct scenario_loader *loader = &reader->loader;
    const struct scenario_node *pause = scenario_node_find(reader->root, "longest-pause");
    const char *word = sweep_text(reader, reader->root, "failure");
    enum scenario_failure_type written =
        word != NULL ? scenario_failure_find(word) : SCENARIO_FAILURE_COUNT;
    struct scenario_failure *failure = &reader->failure;
    if (word != NULL && written == SCENARIO_FAILURE_COUNT) {
        scenario_error(loader, scenario_node_find(reader->root, "failure")->place,
                       "unknown failure '%s'; expected " SCENARIO_FAILURE_WORDS " or none",
                       scenario_quote(loader, word));
    }
    failure->type = reader->given.type != SCENARIO_FAILURE_COUNT ? reader->given.type : written;
    (void)sweep_scalar(reader, SWEEP_ROOT, reader->root, "longest-pause", &failure->pause_ns);
    if (pause != NULL && written != SCENARIO_FAILURE_PAUSED &&
        failure->type != SCENARIO_FAILURE_PAUSED) {
        scenario_error(loader, pause->key_place, "'longest-pause' needs 'failure: pause'");
    }
    if (reader->given.pause_ns > 0 && failure->type != SCENARIO_FAILURE_PAUSED) {
        scenario_error(loader, scenario_file_place(reader->file),
                       "--longest-pause needs --failure pause, or 'failure: pause' in this file");
    }
    failure->pause_ns = reader->given.pause_ns > 0 ? reader->given.pause_ns : failure->pause_ns;
}

bool sweep_adds_failure(const struct sweep_reader *reader)
{
    return reader->failure.type != SCENARIO_FAILURE_COUNT &&
           reader->failure.type != SCENARIO_FAILURE_NONE;
}

// Whether `path` sets a fault of the scenario, or one of its keys, that the failure replaces.
static bool is_replaced(struct sweep_reader *reader, const struct scenario *scenario,
                        const char *path)
{
    bool is_list = strcmp(path, FAULTS) == 0;
    if (!is_list && strncmp(path, FAULTS ".", strlen(FAULTS ".")) != 0) {
        return false;
    }
    const char *rest = is_list ? "" : path + strlen(FAULTS ".");
    const char *item = scenario_copy(&reader->loader.memory, rest, strcspn(rest, "."));
    int64_t index = -1;
    if (scenario_units_integer(item, &index) != SCENARIO_UNITS_OK) {
        index = -1;
    }
    for (uint32_t i = 0; i < scenario->config.n_faults; i++) {
        const struct model_fault *fault = &scenario->config.faults[i];
        if ((is_list || index == i || strcmp(fault->name, item) == 0) &&
            scenario_failure_replaces(fault)) {
            return true;
        }
    }
    return false;
}

static void check_change(struct sweep_reader *reader, const struct scenario *scenario,
                         const struct scenario_change *change)
{
    if (reader->has_contradiction || !is_replaced(reader, scenario, change->path)) {
        return;
    }
    reader->has_contradiction = true;
    scenario_error(&reader->loader, change->place,
                   "'%s %s' replaces the JobManager faults that this path sets; remove one of the "
                   "two",
                   reader->given.type != SCENARIO_FAILURE_COUNT ? "--failure" : "failure:",
                   scenario_failure_info(reader->failure.type)->word);
}

// --failure overrides the faults of `set`, as it overrides those of the scenario.
static void check_changes(struct sweep_reader *reader, const struct scenario *scenario,
                          const uint32_t *values)
{
    for (uint32_t i = 0; reader->given.type == SCENARIO_FAILURE_COUNT && i < reader->settings.count;
         i++) {
        check_change(reader, scenario, reader->settings.changes[i]);
    }
    for (uint32_t i = 0; i < reader->fixes.count; i++) {
        check_change(reader, scenario, reader->fixes.changes[i]);
    }
    for (uint32_t a = 0; a < reader->n_axes; a++) {
        const struct sweep_axis *axis = &reader->axes[a];
        for (uint32_t i = 0; i < sweep_axis_changes(axis); i++) {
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
    struct results_text set;
};

static void release_faults(void *context)
{
    struct faults_memory *held = context;
    scenario_release(&held->scenario);
    results_text_release(&held->set);
}

const char *sweep_failure_set(struct sweep_reader *reader, struct sweep_selection selection)
{
    struct scenario_memory *memory = &reader->loader.memory;
    struct faults_memory held = {0};
    const struct scenario *scenario = &held.scenario;
    const char *set = NULL;
    if (reader->failure.type == SCENARIO_FAILURE_COUNT ||
        (selection.values != NULL && has_own_failures(reader))) {
        return NULL;
    }
    int status = sweep_load(reader, selection, NULL, NULL, &held.scenario);
    if (status == SCENARIO_ENOMEM) {
        scenario_out_of_memory(memory);
    }
    memory->cleanup = release_faults;
    memory->cleanup_context = &held;
    if (status == SCENARIO_OK && selection.values != NULL && !selection.only_conditions) {
        check_changes(reader, scenario, selection.values);
    }
    // A `failure: none` that removes nothing leaves the sweep as it is, so that it can be resumed.
    if (status == SCENARIO_OK &&
        (sweep_adds_failure(reader) ||
         scenario_count_kept_faults(scenario) < scenario->config.n_faults)) {
        results_text_add(&held.set, FAULTS "=");
        scenario_failure_faults(scenario, &reader->failure, &held.set);
        set = scenario_copy_text(memory, results_text_string(&held.set));
    }
    memory->cleanup = NULL;
    release_faults(&held);
    return set;
}

void sweep_warn_of_no_failure(struct sweep_reader *reader)
{
    if (reader->failure.type == SCENARIO_FAILURE_COUNT) {
        scenario_warning(&reader->loader, scenario_file_place(reader->file),
                         "this sweep injects no failure, so it says nothing about recovery; add "
                         "'failure: crash' to the file, or 'failure: none' to measure only I/O");
    }
}
