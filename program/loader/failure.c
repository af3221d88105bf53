// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/failure.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "loader/loader.h"
#include "loader/vocabulary.h"
#include "sim/assert.h"

static const struct scenario_failure_info types[SCENARIO_FAILURE_COUNT] = {
    [SCENARIO_FAILURE_KILLED] = {"killed", "crash", "JobManager crash", "a JobManager crash",
                                 "kill", "master"},
    [SCENARIO_FAILURE_STOPPED] = {"stopped", "shutdown", "Graceful shutdown", "a graceful shutdown",
                                  "terminate", "master"},
    [SCENARIO_FAILURE_NODE_LOST] = {"node-lost", "node-loss", "Node loss", "a node loss",
                                    "node-loss", "master"},
    [SCENARIO_FAILURE_DRAINED] = {"drained", "drain", "Node drain", "a node drain", "drain",
                                  "master"},
    [SCENARIO_FAILURE_WORKER_LOST] = {"worker-lost", "taskmanager-loss", "TaskManager loss",
                                      "a TaskManager loss", "kill", "worker"},
    [SCENARIO_FAILURE_PAUSED] = {"paused", "pause", "JobManager pause", "a JobManager pause",
                                 "freeze", "master"},
    [SCENARIO_FAILURE_NONE] = {"none", "none", "No failure", "no failure", NULL, NULL},
    [SCENARIO_FAILURE_WORKER_NODE_LOST] = {"worker-node-lost", "taskmanager-node-loss",
                                           "TaskManager node loss", "a TaskManager node loss",
                                           "node-loss", "worker"},
    [SCENARIO_FAILURE_SCENARIO] = {"scenario", "scenario", "Scenario's faults",
                                   "the scenario's faults", NULL, NULL},
};

const struct scenario_failure_info *scenario_failure_info(enum scenario_failure_type type)
{
    return &types[type];
}

enum scenario_failure_type scenario_failure_find(const char *name)
{
    int type = 0;
    for (; type < SCENARIO_FAILURE_COUNT; type++) {
        const struct scenario_failure_info *info = &types[type];
        if (scenario_name_matches(info->word, name) || scenario_name_matches(info->label, name) ||
            scenario_name_matches(info->name, name)) {
            break;
        }
    }
    return (enum scenario_failure_type)type;
}

const char *scenario_failure_row_label(enum scenario_failure_type type)
{
    return type == SCENARIO_FAILURE_NONE ? "No added failure" : types[type].label;
}

struct scenario_failure_occasion scenario_failure_occasion(enum scenario_failure_type type)
{
    struct scenario_failure_occasion occasion = {"without an added failure"};
    if (type != SCENARIO_FAILURE_NONE) {
        (void)snprintf(occasion.text, sizeof(occasion.text), "after %s", types[type].phrase);
    }
    return occasion;
}

int64_t scenario_failure_pause_ns(const struct scenario_failure *failure)
{
    return failure->pause_ns > 0 ? failure->pause_ns : SCENARIO_ASSUMED_PAUSE_NS;
}

bool scenario_failure_replaces(const struct model_fault *fault)
{
    // Without one of its lists, a history would span another time and have other starts.
    return fault->process == MODEL_PROCESS_MASTER && fault->kind != MODEL_FAULT_RESTART &&
           fault->kind != MODEL_FAULT_GLOBAL && !fault->is_recorded;
}

struct scenario_failure scenario_failure_of(const struct scenario *scenario)
{
    for (uint32_t i = 0; i < scenario->config.n_faults; i++) {
        const struct model_fault *fault = &scenario->config.faults[i];
        if (fault->process == MODEL_PROCESS_MASTER && fault->kind == MODEL_FAULT_TERMINATE) {
            return (struct scenario_failure){.type = fault->drains_node ? SCENARIO_FAILURE_DRAINED
                                                                        : SCENARIO_FAILURE_STOPPED,
                                             .has_grace = true,
                                             .grace_ns = fault->grace_ns};
        }
        if (fault->process == MODEL_PROCESS_MASTER && fault->kind == MODEL_FAULT_KILL) {
            break;
        }
    }
    return (struct scenario_failure){.type = SCENARIO_FAILURE_KILLED};
}

uint32_t scenario_count_kept_faults(const struct scenario *scenario)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < scenario->config.n_faults; i++) {
        n += scenario_failure_replaces(&scenario->config.faults[i]) ? 0 : 1;
    }
    return n;
}

bool scenario_failure_has_plain_starts(const struct scenario *scenario)
{
    return scenario_needs_plain_starts(((const struct scenario_loader *)scenario->memory)->root);
}

bool scenario_failure_is_of_workers(enum scenario_failure_type type)
{
    return type == SCENARIO_FAILURE_WORKER_LOST || type == SCENARIO_FAILURE_WORKER_NODE_LOST;
}

unsigned scenario_node_workers(const struct model_config *config)
{
    const struct model_cluster *cluster = &config->cluster;
    if (cluster->workers > cluster->workers_per_node) {
        return cluster->workers_per_node;
    }
    return cluster->restart_never ? 0 : cluster->workers;
}

// --- the scenario's own faults -------------------------------------------------------------------

bool scenario_failure_replaces_path(const struct scenario *scenario, const char *path)
{
    static const char prefix[] = "faults.";
    char item[MODEL_NAME_MAX + 1] = "";
    int64_t index = -1;
    bool is_list = strcmp(path, "faults") == 0;
    if (strncmp(path, prefix, strlen(prefix)) == 0) {
        path += strlen(prefix);
        (void)snprintf(item, sizeof(item), "%.*s", (int)strcspn(path, "."), path);
    }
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

bool scenario_failure_replaces_override(const struct scenario *scenario)
{
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        if (scenario->values[i].origin == SCENARIO_OVERRIDE &&
            scenario_failure_replaces_path(scenario, scenario->values[i].path)) {
            return true;
        }
    }
    return false;
}

// The type that has the scenario's first fault, apart from its time; COUNT if there is none.
static enum scenario_failure_type type_of(const struct scenario *scenario, int64_t pause_ns)
{
    const struct model_fault *fault = scenario->config.faults;
    bool is_master = fault->process == MODEL_PROCESS_MASTER;
    bool is_timed = fault->trigger == MODEL_TRIGGER_AT || fault->trigger == MODEL_TRIGGER_AT_SHARE;
    if (!is_timed || fault->target != MODEL_TARGET_RANDOM || fault->loses_power ||
        ((fault->loses_node || fault->drains_node) && !fault->stays_on_node)) {
        return SCENARIO_FAILURE_COUNT;
    }
    if (fault->kind == MODEL_FAULT_KILL && fault->loses_node) {
        return is_master ? SCENARIO_FAILURE_NODE_LOST : SCENARIO_FAILURE_WORKER_NODE_LOST;
    }
    if (fault->kind == MODEL_FAULT_KILL) {
        return is_master ? SCENARIO_FAILURE_KILLED : SCENARIO_FAILURE_WORKER_LOST;
    }
    if (is_master && fault->kind == MODEL_FAULT_TERMINATE &&
        fault->grace_ns == scenario->grace_ns) {
        return fault->drains_node ? SCENARIO_FAILURE_DRAINED : SCENARIO_FAILURE_STOPPED;
    }
    pause_ns = pause_ns > 0 ? pause_ns : SCENARIO_ASSUMED_PAUSE_NS;
    return is_master && fault->kind == MODEL_FAULT_FREEZE &&
                   fault->length.kind == SIM_LAW_CONSTANT && fault->lasts_ns == pause_ns
               ? SCENARIO_FAILURE_PAUSED
               : SCENARIO_FAILURE_COUNT;
}

bool scenario_failure_changes(const struct scenario *scenario,
                              const struct scenario_failure *failure)
{
    const struct model_fault *first = scenario->config.faults;
    uint32_t n_replaced = scenario->config.n_faults - scenario_count_kept_faults(scenario);
    if (failure->type == SCENARIO_FAILURE_SCENARIO || failure->type == SCENARIO_FAILURE_NONE) {
        return failure->type == SCENARIO_FAILURE_NONE && n_replaced > 0;
    }
    return n_replaced != 1 || !scenario_failure_replaces(first) || failure->at != NULL ||
           failure->next != NULL || failure->has_grace ||
           type_of(scenario, failure->pause_ns) != failure->type ||
           first->trigger != MODEL_TRIGGER_AT_SHARE || first->law.kind != SIM_LAW_UNIFORM ||
           first->law.a != 0 || first->law.b != SIM_LAW_NANO;
}

bool scenario_needs_own_failure(const struct scenario *scenario, int64_t pause_ns)
{
    const struct model_config *config = &scenario->config;
    return config->n_faults > 1 ||
           (config->n_faults == 1 && type_of(scenario, pause_ns) == SCENARIO_FAILURE_COUNT);
}

bool scenario_has_many_failures(const struct scenario *scenario)
{
    uint32_t n = 0;
    for (uint32_t i = 0; i < scenario->config.n_faults; i++) {
        const struct model_fault *fault = &scenario->config.faults[i];
        if (scenario_failure_replaces(fault)) {
            n += model_fault_repeats(fault) ? 2 : 1;
        }
    }
    return n > 1;
}

void scenario_describe_replaced(uint32_t n, struct util_text *text)
{
    if (n == 1) {
        util_text_add(text, " in place of the scenario's JobManager fault");
    } else if (n > 1) {
        util_text_format(text, " in place of the scenario's %" PRIu32 " JobManager faults", n);
    }
}

void scenario_describe_random_times(const struct scenario *scenario, const char *lead,
                                    struct util_text *text)
{
    uint32_t n = scenario->config.n_faults - scenario_count_kept_faults(scenario);
    if (n > 0 && scenario_failure_changes(scenario, &(struct scenario_failure){0})) {
        util_text_format(text, "%s at random times,", lead);
        scenario_describe_replaced(n, text);
        util_text_char(text, '.');
    }
}

// --- the list of faults --------------------------------------------------------------------------

// Users read and paste these faults, so the processes have Flink's names.
static const char *flink_process_name(const char *process)
{
    return strcmp(process, "master") == 0   ? "jobmanager"
           : strcmp(process, "worker") == 0 ? "taskmanager"
                                            : process;
}

// Appends the resolved values directly below `prefix` as members of a map. Returns their number.
static uint32_t append_members(const struct scenario *scenario, const char *prefix,
                               struct util_text *text)
{
    size_t length = strlen(prefix);
    uint32_t n = 0;
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        if (strncmp(value->path, prefix, length) == 0 &&
            strchr(value->path + length, '.') == NULL) {
            const char *key = value->path + length;
            // A fault or a stage can be called "worker" too.
            const bool is_name = strcmp(key, "name") == 0 || strcmp(key, "stage") == 0;
            const char *loadable = value->loadable != NULL ? value->loadable : value->value;
            util_text_format(text, "%s%s: %s", n++ > 0 ? ", " : "", key,
                             is_name ? loadable : flink_process_name(loadable));
        }
    }
    return n;
}

static void append_fault(const struct scenario *scenario, uint32_t index, struct util_text *text)
{
    const struct model_fault *fault = &scenario->config.faults[index];
    char prefix[MODEL_NAME_MAX + 16];
    util_text_char(text, '{');
    (void)snprintf(prefix, sizeof(prefix), "faults.%s.", fault->name);
    if (append_members(scenario, prefix, text) == 0) { // the paths of an unnamed fault
        (void)snprintf(prefix, sizeof(prefix), "faults.%" PRIu32 ".", index);
        (void)append_members(scenario, prefix, text);
    }
    if (fault->trigger == MODEL_TRIGGER_WHEN) {
        size_t length = strlen(prefix);
        (void)snprintf(prefix + length, sizeof(prefix) - length, "when.");
        util_text_add(text, ", when: {");
        (void)append_members(scenario, prefix, text);
        util_text_char(text, '}');
    }
    util_text_char(text, '}');
}

void scenario_failure_append(const struct scenario *scenario,
                             const struct scenario_failure *failure, struct util_text *text)
{
    char time[SCENARIO_UNITS_TEXT];
    util_text_format(text, "{at: %s, %s: %s",
                     failure->at != NULL ? failure->at : SCENARIO_FAILURE_RANDOM_TIME,
                     types[failure->type].action, flink_process_name(types[failure->type].process));
    if (failure->type == SCENARIO_FAILURE_STOPPED || failure->type == SCENARIO_FAILURE_DRAINED) {
        scenario_units_duration_text(failure->has_grace ? failure->grace_ns : scenario->grace_ns,
                                     time);
        util_text_format(text, ", grace: %s", time);
    }
    if (failure->type == SCENARIO_FAILURE_NODE_LOST || failure->type == SCENARIO_FAILURE_DRAINED) {
        // Without the key, the fault takes the TaskManagers of one node.
        if (scenario_node_workers(&scenario->config) <= 1) {
            util_text_format(text, ", workers: %u", scenario_node_workers(&scenario->config));
        }
    } else if (failure->type == SCENARIO_FAILURE_PAUSED) {
        scenario_units_duration_text(scenario_failure_pause_ns(failure), time);
        util_text_format(text, ", for: %s", time);
    }
    util_text_char(text, '}');
}

void scenario_failure_faults(const struct scenario *scenario,
                             const struct scenario_failure *failure, struct util_text *faults)
{
    const char *separator = "";
    util_text_char(faults, '[');
    for (; failure != NULL && failure->type != SCENARIO_FAILURE_NONE; failure = failure->next) {
        SIM_ASSERT(failure->type != SCENARIO_FAILURE_SCENARIO);
        util_text_add(faults, separator);
        scenario_failure_append(scenario, failure, faults);
        separator = ", ";
    }
    for (uint32_t i = 0; i < scenario->config.n_faults; i++) {
        if (!scenario_failure_replaces(&scenario->config.faults[i])) {
            util_text_add(faults, separator);
            append_fault(scenario, i, faults);
            separator = ", ";
        }
    }
    util_text_char(faults, ']');
}

// --- loading -------------------------------------------------------------------------------------

// Returns the sets of `overrides` followed by `sets`, or NULL when out of memory.
static const char **join_sets(const struct scenario_overrides *overrides, const char *const *sets,
                              uint32_t n_sets)
{
    const char **joined = calloc((size_t)overrides->n_sets + n_sets + 1, sizeof(*joined));
    for (uint32_t i = 0; joined != NULL && i < overrides->n_sets + n_sets; i++) {
        joined[i] = i < overrides->n_sets ? overrides->sets[i] : sets[i - overrides->n_sets];
    }
    return joined;
}

int scenario_load_with(struct scenario *scenario, const char *path,
                       const struct scenario_overrides *overrides, const char *const *sets,
                       uint32_t n_sets)
{
    struct scenario_overrides all = *overrides;
    const char **joined = join_sets(overrides, sets, n_sets);
    memset(scenario, 0, sizeof(*scenario));
    all.sets = joined;
    all.n_sets += n_sets;
    int status = joined != NULL ? scenario_load(scenario, path, &all) : SCENARIO_ENOMEM;
    free((void *)joined);
    return status;
}

// The scenario is loaded as written first, so that errors in the replaced faults are reported too.
int scenario_parse_with_failure(struct scenario *scenario, const char *file, const char *text,
                                size_t size, const struct scenario_overrides *overrides)
{
    int status = scenario_load_counted(scenario, file, text, size, overrides, 0, NULL);
    if (status != SCENARIO_OK || overrides->failure->type == SCENARIO_FAILURE_SCENARIO) {
        return status;
    }
    struct scenario_overrides all = *overrides;
    bool changes = scenario_failure_changes(scenario, overrides->failure);
    uint32_t n_replaced = scenario->config.n_faults - scenario_count_kept_faults(scenario);
    bool discards_override = scenario_failure_replaces_override(scenario);
    const uint32_t n_sets = scenario_failure_has_plain_starts(scenario) ? 2 : 1;
    struct util_text set = {0};
    util_text_add(&set, "faults=");
    scenario_failure_faults(scenario, overrides->failure, &set);
    scenario_release(scenario);
    const char *const sets[] = {util_text_string(&set), SCENARIO_PLAIN_STARTS};
    const char **joined = join_sets(overrides, sets, n_sets);
    all.sets = joined;
    all.n_sets += n_sets;
    all.n_faults = 0;
    status = joined != NULL ? scenario_load_counted(scenario, file, text, size, &all, 0, NULL)
                            : SCENARIO_ENOMEM;
    if (status == SCENARIO_OK && changes) {
        scenario->failure = types[overrides->failure->type].phrase;
        scenario->n_replaced_faults = n_replaced;
        scenario->discards_override = discards_override;
    }
    free((void *)joined);
    util_text_release(&set);
    return status;
}
