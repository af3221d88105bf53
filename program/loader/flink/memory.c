// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/flink_memory.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "loader/loader.h"
#include "models/wide.h"

#define MIB (INT64_C(1) << 20)
#define FRAME_MIN_BYTES 32000 // Pekko does not start with less

static const struct {
    const char *key;
    int64_t fallback;
} options[SCENARIO_MEMORY_OPTIONS] = {
    {SCENARIO_MEMORY_PREFIX "heap.size", 0},
    {SCENARIO_MEMORY_PREFIX "flink.size", 0},
    {SCENARIO_MEMORY_PREFIX "process.size", 0},
    {SCENARIO_MEMORY_PREFIX "off-heap.size", 128 * MIB},
    {SCENARIO_MEMORY_PREFIX "jvm-metaspace.size", 256 * MIB},
    {SCENARIO_MEMORY_PREFIX "jvm-overhead.min", 192 * MIB},
    {SCENARIO_MEMORY_PREFIX "jvm-overhead.max", 1024 * MIB},
    {SCENARIO_MEMORY_PREFIX "jvm-overhead.fraction", SIM_LAW_NANO / 10},
};

const char *scenario_memory_key(enum scenario_memory_option option)
{
    return options[option].key;
}

// Flink's start scripts take the old key as the heap, and its own containers as the process size.
// Without a file, the Kubernetes presets can be either, so the smaller heap counts.
enum scenario_memory_option scenario_memory_of_old_key(const struct config *config,
                                                       const char *preset)
{
    bool is_container = config != NULL ? scenario_flink_starts_workers(config) ||
                                             strncmp(preset, "yarn", strlen("yarn")) == 0
                                       : strncmp(preset, "standalone", strlen("standalone")) != 0;
    return is_container ? SCENARIO_MEMORY_PROCESS : SCENARIO_MEMORY_HEAP;
}

static void fill_defaults(const struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS],
                          int64_t of[SCENARIO_MEMORY_OPTIONS])
{
    for (int i = 0; i < SCENARIO_MEMORY_OPTIONS; i++) {
        of[i] = values[i].is_set && !values[i].is_wrong ? values[i].number : options[i].fallback;
    }
}

// JobManagerProcessUtils.processSpecFromConfig
int64_t scenario_memory_heap(const struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS])
{
    int64_t of[SCENARIO_MEMORY_OPTIONS];
    fill_defaults(values, of);
    int64_t flink = of[SCENARIO_MEMORY_FLINK];
    if (of[SCENARIO_MEMORY_HEAP] != 0 || (flink == 0 && of[SCENARIO_MEMORY_PROCESS] == 0)) {
        return of[SCENARIO_MEMORY_HEAP];
    }
    if (flink == 0) {
        int64_t overhead =
            (int64_t)wide_muldiv((uint64_t)of[SCENARIO_MEMORY_PROCESS],
                                 (uint64_t)of[SCENARIO_MEMORY_OVERHEAD_FRACTION], SIM_LAW_NANO);
        if (overhead > of[SCENARIO_MEMORY_OVERHEAD_MAX]) {
            overhead = of[SCENARIO_MEMORY_OVERHEAD_MAX];
        } else if (overhead < of[SCENARIO_MEMORY_OVERHEAD_MIN]) {
            overhead = of[SCENARIO_MEMORY_OVERHEAD_MIN];
        }
        flink = of[SCENARIO_MEMORY_PROCESS] - of[SCENARIO_MEMORY_METASPACE] - overhead;
    }
    return flink > of[SCENARIO_MEMORY_OFF_HEAP] ? flink - of[SCENARIO_MEMORY_OFF_HEAP] : -1;
}

// Reads an option's node. The loader accepts GiB and the like, with a warning.
static struct scenario_flink_value read_memory(const char *key, const struct scenario_node *node)
{
    if (node->kind != SCENARIO_NODE_SCALAR || node->text[0] == '\0') {
        return (struct scenario_flink_value){.text = "", .is_set = true, .is_wrong = true};
    }
    struct scenario_flink_value value = scenario_flink_value_parse(key, node->text);
    const struct scenario_option *row = scenario_config_find(key);
    if (row->type == SCENARIO_SIZE && scenario_units_flink_refuses(node->text)) {
        value.is_wrong =
            scenario_units_flink_size(node->text, &value.number) != SCENARIO_UNITS_OK ||
            value.number < row->min || value.number > row->max;
    }
    return value;
}

void scenario_flink_bind_memory(struct scenario_loader *loader, const struct scenario_option *row,
                                const struct scenario_node *node)
{
    int64_t value = 0;
    const char *canonical = "";
    if (read_memory(row->key, node).is_wrong) {
        scenario_error(loader, node->place,
                       "Flink rejects this %s; write %s", node->key,
                       row->type == SCENARIO_SIZE ? "a size such as 1600m or 4g"
                                                  : "a number from 0 to 1");
    } else if (scenario_bind_scalar(loader, row, node, &value, &canonical)) {
        scenario_record(loader, scenario_key_path(loader, "config", row->key), canonical, node);
    }
}

// The node that gives an option its value, under its own name or the old one; or NULL.
static const struct scenario_node *find_option(const struct scenario_loader *loader,
                                               enum scenario_memory_option option)
{
    const struct scenario_node *config = scenario_node_find(loader->root, "config");
    const struct scenario_node *node = scenario_node_find(config, options[option].key);
    bool has_old_name = config != NULL && loader->flink < FLINK_2_0 &&
                        scenario_memory_of_old_key(config->cluster, loader->preset) == option;
    return node == NULL && has_old_name ? scenario_node_find(config, SCENARIO_OLD_MEMORY_KEY)
                                        : node;
}

void scenario_flink_bind_old_memory(struct scenario_loader *loader,
                                    const struct scenario_option *row,
                                    const struct scenario_node *node)
{
    (void)row;
    for (enum scenario_memory_option i = 0; i < SCENARIO_MEMORY_OPTIONS; i++) {
        if (find_option(loader, i) == node) {
            scenario_flink_bind_memory(loader, scenario_config_find(options[i].key), node);
        }
    }
}

// The total that has no room for the stated heap, or NULL.
static const char *exceeded_total(const struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS],
                                  int64_t heap)
{
    int64_t of[SCENARIO_MEMORY_OPTIONS];
    fill_defaults(values, of);
    if (of[SCENARIO_MEMORY_FLINK] != 0 && heap > of[SCENARIO_MEMORY_FLINK]) {
        return options[SCENARIO_MEMORY_FLINK].key;
    }
    int64_t flink = of[SCENARIO_MEMORY_FLINK] != 0 ? of[SCENARIO_MEMORY_FLINK]
                                                   : heap + of[SCENARIO_MEMORY_OFF_HEAP];
    bool is_derived = of[SCENARIO_MEMORY_HEAP] == 0 && of[SCENARIO_MEMORY_FLINK] == 0;
    return !is_derived && of[SCENARIO_MEMORY_PROCESS] != 0 &&
                   flink + of[SCENARIO_MEMORY_METASPACE] + of[SCENARIO_MEMORY_OVERHEAD_MIN] >
                       of[SCENARIO_MEMORY_PROCESS]
               ? options[SCENARIO_MEMORY_PROCESS].key
               : NULL;
}

bool scenario_memory_prevents_start(
    const struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS], const char *key,
    char problem[SCENARIO_MEMORY_PROBLEM_SIZE])
{
    int64_t heap = scenario_memory_heap(values);
    const char *total = heap > 0 ? exceeded_total(values, heap) : NULL;
    if (heap < 0) {
        (void)snprintf(problem, SCENARIO_MEMORY_PROBLEM_SIZE,
                       "%s leaves no heap after the off-heap memory, metaspace and JVM overhead, "
                       "so the JobManager does not start; raise it, for example to 1600m",
                       key);
    } else if (total != NULL) {
        (void)snprintf(problem, SCENARIO_MEMORY_PROBLEM_SIZE,
                       "%s does not fit into %s, so the JobManager does not start; lower the "
                       "first or raise the second",
                       key, total);
    }
    return heap < 0 || total != NULL;
}

void scenario_memory_bind_heap(struct scenario_loader *loader)
{
    struct scenario_flink_value values[SCENARIO_MEMORY_OPTIONS] = {{0}};
    const struct scenario_node *total = NULL;
    for (enum scenario_memory_option i = 0; i < SCENARIO_MEMORY_OPTIONS; i++) {
        const struct scenario_node *node = find_option(loader, i);
        if (node == NULL) {
            continue;
        }
        values[i] = read_memory(options[i].key, node);
        if (values[i].is_wrong) {
            return; // it has been refused
        }
        total = total == NULL ? node : total;
    }
    int64_t heap = scenario_memory_heap(values);
    char problem[SCENARIO_MEMORY_PROBLEM_SIZE];
    if (total != NULL && scenario_memory_prevents_start(values, total->key, problem)) {
        const struct config *file = scenario_config_file(loader);
        // The rest of an incomplete configuration may shrink the other parts of the memory.
        (file != NULL && config_missing(file) != NULL ? scenario_warning : scenario_error)(
            loader, total->place, "%s", problem);
    }
    loader->draft.config.master.heap_bytes = heap > 0 ? (uint64_t)heap : 0;
}

// Flink passes the text on to the Typesafe Config library, whose units differ from its own.
bool scenario_frame_size_read(const char *text, int64_t *bytes)
{
    static const struct {
        const char *names;
        int64_t bytes;
    } units[] = {{"b|B|byte|bytes", 1},
                 {"k|K|Ki|KiB|kibibyte|kibibytes", 1024},
                 {"m|M|Mi|MiB|mebibyte|mebibytes", MIB},
                 {"g|G|Gi|GiB|gibibyte|gibibytes", 1024 * MIB},
                 {"kB|kilobyte|kilobytes", 1000},
                 {"MB|megabyte|megabytes", 1000000},
                 {"GB|gigabyte|gigabytes", 1000000000}};
    char number[SCENARIO_UNITS_TEXT] = "";
    size_t length = strspn(text, "0123456789.");
    const char *unit = text + length + strspn(text + length, " ");
    int64_t nano = 0;
    memcpy(number, text, length < sizeof(number) ? length : 0);
    if (scenario_units_decimal(number, &nano) != SCENARIO_UNITS_OK) {
        return false;
    }
    for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++) {
        if (unit[0] == '\0' || scenario_choice_index(units[i].names, unit, false) >= 0) {
            bool is_small = nano / SIM_LAW_NANO <= INT32_MAX / units[i].bytes;
            *bytes = is_small ? (int64_t)wide_muldiv((uint64_t)nano, (uint64_t)units[i].bytes,
                                                     SIM_LAW_NANO)
                              : 0;
            return *bytes >= FRAME_MIN_BYTES && *bytes <= INT32_MAX;
        }
    }
    return false;
}

void scenario_flink_bind_frame_size(struct scenario_loader *loader,
                                    const struct scenario_option *row,
                                    const struct scenario_node *node)
{
    int64_t bytes = 0;
    if (node->kind != SCENARIO_NODE_SCALAR || !scenario_frame_size_read(node->text, &bytes)) {
        scenario_error(loader, node->place,
                       "Flink rejects this %s; write a size from "
                       "32k to 2047m, such as 20m or 20971520b",
                       row->key);
        return;
    }
    loader->draft.config.cluster.frame_bytes = (uint64_t)bytes;
    scenario_record(loader, scenario_key_path(loader, "config", row->key),
                    scenario_print(&loader->memory, "%" PRId64 "b", bytes), node);
}
