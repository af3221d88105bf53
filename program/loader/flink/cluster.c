// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares the scenario's slots, TaskManagers and standby with those that its files show.
#include <inttypes.h>

#include "loader/flink/facts.h"

static const struct scenario_node *find_stated(const struct scenario_loader *loader,
                                               const char *section, const char *key)
{
    return scenario_node_find(scenario_node_find(loader->root, section), key);
}

// Returns the number in an option's value, or 0 if it has none.
static uint32_t read_count(const struct scenario_node *option)
{
    int64_t count = 0;
    const bool is_number = option != NULL && option->kind == SCENARIO_NODE_SCALAR &&
                           scenario_units_integer(option->text, &count) == SCENARIO_UNITS_OK;

    return is_number && count > 0 && count <= INT32_MAX ? (uint32_t)count : 0;
}

static void merge_slots(struct scenario_loader *loader)
{
    const struct scenario_node *option = find_stated(loader, "config", SCENARIO_SLOTS_KEY);
    const uint32_t slots = read_count(option);
    struct scenario_evidence shown = {0};

    if (slots > 0) {
        const char *text = scenario_print(&loader->memory, "%" PRIu32, slots);

        shown = scenario_option_evidence(loader, option, text);
        shown.value = text;
        shown.agrees = slots == loader->draft.config.cluster.slots;
    }
    (void)scenario_merge_fact(loader, SCENARIO_FACT_SLOTS, find_stated(loader, "cluster", "slots"),
                              &shown);
}

static const char *count_text(struct scenario_loader *loader, uint32_t count, const char *process)
{
    return scenario_print(&loader->memory, "the configuration has %" PRIu32 " %s%s", count, process,
                          count == 1 ? "" : "s");
}

// Without a number, Flink or the user starts as many TaskManagers as the job needs.
static void merge_workers(struct scenario_loader *loader, const struct config *file)
{
    struct scenario_evidence shown = {0};

    if (file != NULL && file->workers > 0 && !file->has_default_workers) {
        shown = (struct scenario_evidence){
            .value = scenario_print(&loader->memory, "%" PRIu32, file->workers),
            .clause = count_text(loader, file->workers, "TaskManager"),
            .place = file->workers_place,
            .agrees = file->workers == loader->draft.config.cluster.workers};
    }
    (void)scenario_merge_fact(loader, SCENARIO_FACT_WORKERS,
                              find_stated(loader, "cluster", "workers"), &shown);
}

static void merge_standby(struct scenario_loader *loader, const struct config *file)
{
    const struct scenario_node *option = find_stated(loader, "config", SCENARIO_REPLICAS_KEY);
    const struct scenario_node *stated = find_stated(loader, "master", "standby");
    const bool has_standby = loader->draft.config.master.standby;
    struct scenario_evidence shown = {0};
    uint32_t masters = 0;

    if (option != NULL && !option->from_file) {
        masters = read_count(option);
        shown = scenario_option_evidence(loader, option, scenario_quote(loader, option->text));
    } else if (file != NULL) {
        masters = file->masters;
        shown.clause = count_text(loader, masters, "JobManager");
        shown.place = file->masters_place;
    }
    shown.value = masters == 0 ? NULL : loader->draft.standby ? "true" : "false";
    shown.agrees = has_standby == loader->draft.standby;
    // A preset can stand for the key.
    const struct scenario_node *preset = scenario_node_find(loader->root, "preset");
    struct scenario_node implied = {.kind = SCENARIO_NODE_SCALAR, .text = "true"};
    if (stated == NULL && preset != NULL && scenario_preset_has_standby(loader->preset)) {
        implied.place = preset->place;
        shown.key = "this preset's master.standby";
        stated = &implied;
    }
    (void)scenario_merge_fact(loader, SCENARIO_FACT_STANDBY, stated, &shown);
}

void scenario_merge_cluster(struct scenario_loader *loader)
{
    const struct config *file = scenario_config_file(loader);

    // After an error, the bound values may be missing.
    if (loader->errors_total == 0) {
        merge_slots(loader);
        merge_workers(loader, file);
        merge_standby(loader, file);
    }
}
