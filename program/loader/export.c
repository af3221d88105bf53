// SPDX-License-Identifier: GPL-3.0-or-later
#include "loader/export.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "config/config.h"
#include "loader/failure.h"
#include "loader/loader.h"

#define SCENARIO_NAME "scenario.yaml"
#define CONFIG_NAME "config-file.yaml"
#define CONFIG_PREFIX "config."
#define TRACE_NAME_SIZE 48u

static void put_file(struct util_json *json, const char *name, struct util_text *content)
{
    util_json_put_string(json, name, util_text_string(content));
    util_text_release(content);
}

// --- traces --------------------------------------------------------------------------------------

static const char *trace_name(const struct scenario_trace_column *trace, char name[TRACE_NAME_SIZE])
{
    (void)snprintf(name, TRACE_NAME_SIZE, "trace-%016" PRIx64 "-%d.csv", trace->digest,
                   (int)trace->law);
    return name;
}

static const char *column_name(const struct scenario_trace_column *trace)
{
    return trace->law == SCENARIO_LAW_BYTES ? "value_bytes" : "value_ns";
}

// A schedule follows the offsets of such rows.
static void add_local_date(struct scenario_offset row, struct util_text *text)
{
    const int32_t minutes = abs(row.offset_s) / 60;
    char date[UTIL_DATE_TEXT];
    util_date_text(row.time_ns + row.offset_s * NS_PER_S, date);
    util_text_format(text, "%.*s%c%02" PRId32 ":%02" PRId32 "\n", (int)strcspn(date, "Z"), date,
                     row.offset_s < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

static void put_traces(const struct scenario_loader *loader, struct util_json *json)
{
    for (const struct scenario_trace_column *t = loader->traces; t != NULL; t = t->next) {
        struct util_text text = {0};
        char name[TRACE_NAME_SIZE];
        util_text_format(&text, "%s\n", column_name(t));
        for (uint32_t i = 0, next = 0; i < t->count; i++) {
            const struct scenario_offsets *offsets = &t->dates.offsets;
            if (next < offsets->count && offsets->rows[next].time_ns == t->points[i].value) {
                add_local_date(offsets->rows[next++], &text);
            } else {
                util_text_format(&text, "%" PRId64 "\n", t->points[i].value);
            }
        }
        put_file(json, trace_name(t, name), &text);
    }
}

// Returns false unless the node is a trace.
static bool add_trace(const struct scenario_loader *loader, const struct scenario_node *node,
                      struct util_text *text)
{
    char name[TRACE_NAME_SIZE];
    if (node->kind != SCENARIO_NODE_MAP || scenario_node_find(node, "trace") == NULL) {
        return false;
    }
    const struct scenario_trace_column *column = scenario_trace_of(loader, node);
    if (column != NULL) {
        util_text_format(text, "{trace: %s, column: %s}", trace_name(column, name),
                         column_name(column));
    }
    return column != NULL;
}

// --- Flink options -------------------------------------------------------------------------------

// Returns the Flink option of a resolved value, or NULL.
static const char *option_of(const struct scenario_value *value)
{
    size_t size = strlen(CONFIG_PREFIX);
    return strncmp(value->path, CONFIG_PREFIX, size) == 0 ? value->path + size : NULL;
}

// Completes a flow mapping with the options with one of two origins.
static void add_options(const struct scenario *scenario, enum scenario_origin origin,
                        enum scenario_origin other, struct util_text *text)
{
    for (uint32_t i = 0, n = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        if (option_of(value) != NULL && (value->origin == origin || value->origin == other)) {
            util_text_add(text, n++ > 0 ? ",\n    " : "");
            util_json_quote(text, option_of(value));
            util_text_add(text, ": ");
            util_json_quote(text, value->value);
        }
    }
    util_text_add(text, "}\n");
}

static void put_config(const struct scenario *scenario, struct util_json *json)
{
    const struct scenario_loader *loader = scenario->memory;
    struct util_text text = {0};
    util_text_add(&text, "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\n"
                         "metadata: {name: cluster}\nspec:\n");
    if (scenario->cluster->mode == CONFIG_MODE_APPLICATION) {
        util_text_add(&text, "  job: {}\n");
    }
    if (loader->draft.standby) {
        util_text_add(&text, "  jobManager: {replicas: 2}\n");
    }
    util_text_add(&text, "  flinkConfiguration: {");
    // The original may be only part of a configuration, and Flink rejects a whole one without this.
    if (loader->draft.storage_dir == NULL && scenario->config.rejection != MODEL_ROOT_STORAGE_DIR) {
        util_text_add(&text, "high-availability.storageDir: \"${STORAGE_DIR}\",\n    ");
    }
    add_options(scenario, SCENARIO_CONFIG, SCENARIO_CONFIG, &text);
    put_file(json, CONFIG_NAME, &text);
}

// A configuration from an override replaces the scenario's options, so it stays an override.
static void put_overrides(const struct scenario *scenario, struct util_json *json)
{
    util_json_put_array(json, "sets");
    if (scenario->cluster_set) {
        char preset[64];
        (void)snprintf(preset, sizeof(preset), "preset=%s", scenario->preset);
        util_json_string(json, "config-file=" CONFIG_NAME);
        // The exported file is a manifest, which would otherwise select Kubernetes.
        util_json_string(json, preset);
    }
    if (((const struct scenario_loader *)scenario->memory)->draft.standby) {
        util_json_string(json, CONFIG_PREFIX SCENARIO_REPLICAS_KEY "=2");
    }
    for (uint32_t i = 0; i < scenario->n_values; i++) {
        const struct scenario_value *value = &scenario->values[i];
        struct util_text set = {0};
        // The script is not exported, because its options can hold secrets.
        if (value->is_from_script ||
            (option_of(value) != NULL && value->origin == SCENARIO_OVERRIDE)) {
            util_text_format(&set, "%s=", value->path);
            util_json_quote(&set, value->value);
            util_json_string(json, util_text_string(&set));
        }
        util_text_release(&set);
    }
    util_json_end_array(json);
}

// --- the scenario --------------------------------------------------------------------------------

// Writes a node in flow style. The loader has rejected every key in it that it does not use.
// NOLINTNEXTLINE(misc-no-recursion): the loader limits the depth
static void add_node(const struct scenario_loader *loader, const struct scenario_node *node,
                     struct util_text *text)
{
    if (node->kind == SCENARIO_NODE_SCALAR) {
        util_json_quote(text, node->text);
        return;
    }
    if (add_trace(loader, node, text)) {
        return;
    }
    util_text_char(text, node->kind == SCENARIO_NODE_MAP ? '{' : '[');
    for (const struct scenario_node *child = node->first; child != NULL; child = child->next) {
        util_text_add(text, child != node->first ? "," : "");
        if (node->kind == SCENARIO_NODE_MAP) {
            util_json_quote(text, child->key);
            util_text_add(text, ": ");
        }
        add_node(loader, child, text);
    }
    util_text_char(text, node->kind == SCENARIO_NODE_MAP ? '}' : ']');
}

static bool is_copied(const char *key)
{
    return strcmp(key, "base") != 0 && strcmp(key, "tags") != 0 &&
           strncmp(key, "config", strlen("config")) != 0;
}

static void put_scenario(const struct scenario *scenario, struct util_json *json)
{
    const struct scenario_loader *loader = scenario->memory;
    struct util_text text = {0};
    for (const struct scenario_node *node = loader->root->first; node != NULL; node = node->next) {
        if (is_copied(node->key)) {
            util_text_format(&text, "%s: ", node->key);
            add_node(loader, node, &text);
            util_text_char(&text, '\n');
        }
    }
    if (scenario->cluster != NULL && !scenario->cluster_set) {
        util_text_add(&text, "config-file: " CONFIG_NAME "\n");
    }
    util_text_add(&text, "config: {");
    add_options(scenario, SCENARIO_GIVEN, SCENARIO_BASE, &text);
    for (enum model_root_cause cause = 0; cause < MODEL_ROOT_COUNT; cause++) {
        if ((loader->fixed_rules >> cause & 1) != 0) {
            util_text_format(&text, "# recoup: allow %s until 9999-12-31, as in the job's files\n",
                             model_root_cause_name(cause));
        }
    }
    put_file(json, SCENARIO_NAME, &text);
}

void scenario_export_faults(const struct scenario *scenario, const struct scenario_failure *failure,
                            struct util_text *faults)
{
    const struct scenario_loader *loader = scenario->memory;
    const struct scenario_node *list = scenario_node_find(loader->root, "faults");
    const struct model_fault *fault = scenario->config.faults;
    util_text_char(faults, '[');
    scenario_failure_append(scenario, failure, faults);
    for (const struct scenario_node *item = list != NULL ? list->first : NULL; item != NULL;
         item = item->next, fault++) {
        if (!scenario_failure_replaces(fault)) {
            util_text_add(faults, ", ");
            add_node(loader, item, faults);
        }
    }
    util_text_char(faults, ']');
}

void scenario_export(const struct scenario *scenario, struct util_json *json)
{
    util_json_put_string(json, "scenario", SCENARIO_NAME);
    put_overrides(scenario, json);
    util_json_put_object(json, "files");
    put_scenario(scenario, json);
    if (scenario->cluster != NULL) {
        put_config(scenario, json);
    }
    put_traces(scenario->memory, json);
    util_json_end_object(json);
}
