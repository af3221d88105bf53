// SPDX-License-Identifier: GPL-3.0-or-later
//
// The connectors of a recorded Flink job. An archive does not name them, so they are inferred from
// the class path, the plan, and the names and metrics of the vertices.
#include <string.h>

#include "import/flink_setup.h"
#include "import/read.h"
#include "sim/assert.h"

static bool contains(const char *text, const char *part)
{
    return strstr(text, part) != NULL;
}

// `parts` has the form "a|b".
static bool contains_any(const char *text, const char *parts)
{
    for (const char *at = text; *at != '\0'; at++) {
        for (const char *part = parts; *part != '\0';) {
            size_t size = strcspn(part, "|");
            if (strncmp(at, part, size) == 0) {
                return true;
            }
            part += size + (part[size] == '|' ? 1 : 0);
        }
    }
    return false;
}

void import_flink_add_jar(struct import_flink *flink, const char *name)
{
    SIM_ASSERT(scenario_connectors_count() <= 64);
    flink->has_classpath = true;
    flink->has_kafka_jar = flink->has_kafka_jar || contains(name, "connector-kafka");
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const struct scenario_connector *connector = scenario_connectors_at(i);
        if (connector->jar != NULL && contains(name, connector->jar) &&
            (connector->input_format_versions == NULL ||
             contains_any(name, connector->input_format_versions))) {
            flink->jars |= UINT64_C(1) << i;
            return;
        }
    }
    if (contains_any(name, "flink-connector-|flink-sql-connector-") &&
        !contains_any(name, "connector-files|connector-base|connector-datagen")) {
        flink->has_other_jars = true;
    }
}

// --- sources -------------------------------------------------------------------------------------

static bool scans_external_catalog(const char *description)
{
    static const char scan[] = "Scan(table=[[";
    static const char built_in[] = "default_catalog,";
    for (const char *at = strstr(description, scan); at != NULL; at = strstr(at + 1, scan)) {
        const char *catalog = at + strlen(scan);
        // An anonymous table starts with an asterisk and has no catalog.
        if (catalog[0] != '*' && strncmp(catalog, built_in, strlen(built_in)) != 0) {
            return true;
        }
    }
    return false;
}

bool import_flink_is_dataset_source(const char *name)
{
    name += strncmp(name, "CHAIN ", strlen("CHAIN ")) == 0 ? strlen("CHAIN ") : 0;
    return strncmp(name, "DataSource (", strlen("DataSource (")) == 0;
}

enum source_api { API_UNKNOWN, API_LEGACY, API_SOURCE };

// Flink measures no busy time for an InputFormat or another SourceFunction.
static enum source_api api_of(const json_t *vertex)
{
    const json_t *metrics = json_object_get(vertex, "metrics");
    if (strcmp(import_string(metrics, "accumulated-busy-time"), "NaN") == 0) {
        return API_LEGACY;
    }
    return json_number_value(json_object_get(metrics, "accumulated-busy-time")) > 0 ? API_SOURCE
                                                                                    : API_UNKNOWN;
}

struct candidates {
    const struct scenario_connector *last; // of those with a catalog
    uint32_t n;                            // the same
    bool has_input_format;                 // among those that can have provided the table
    bool has_any;                          // but Hive, which reads files anyway
};

// Lake formats often use Hive's jar for their metadata, so it counts only alone.
static struct candidates find_candidates(const struct import_flink *flink, bool is_external)
{
    const struct scenario_connector *hive = scenario_connectors_find("hive");
    struct candidates found = {.has_any = flink->has_other_jars};
    bool has_hive = false;
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const struct scenario_connector *connector = scenario_connectors_at(i);
        bool is_installed = (flink->jars >> i & 1) != 0;
        has_hive = has_hive || (is_installed && connector == hive);
        if (!is_installed || connector == hive) {
            continue;
        }
        found.has_any = true;
        found.has_input_format =
            found.has_input_format || (connector->source == SCENARIO_SOURCE_INPUT_FORMAT &&
                                       (is_external || !connector->has_catalog));
        if (is_external && connector->has_catalog) {
            found.last = connector;
            found.n++;
        }
    }
    if (is_external && has_hive && found.n == 0) {
        found = (struct candidates){.last = hive, .n = 1};
    }
    return found;
}

static void find_source(const struct import_flink *flink, const json_t *vertex,
                        const char *description, struct import_stage *stage)
{
    const char *name = import_string(vertex, "name");
    const enum source_api api = api_of(vertex);
    const bool is_external = scans_external_catalog(description);
    const struct candidates found = find_candidates(flink, is_external);
    const struct scenario_connector *only = found.n == 1 ? found.last : NULL;
    bool is_named = contains_any(name, "InputFormat|Source: Custom Source") ||
                    import_flink_is_dataset_source(name);
    // A recovery keeps a single subtask only if it has finished, so it reads nothing twice.
    bool is_legacy = api == API_LEGACY && stage->parallelism > 1;
    bool is_suspect = api == API_UNKNOWN && found.has_input_format &&
                      contains(description, "TableSourceScan") &&
                      (only == NULL || only->source == SCENARIO_SOURCE_INPUT_FORMAT);
    if (is_named || is_legacy || is_suspect) {
        stage->source = scenario_connectors_find(SCENARIO_INPUT_FORMAT);
    } else if (only != NULL && only->source == SCENARIO_SOURCE_SNAPSHOTS) {
        stage->source = stage->is_pruned ? scenario_connectors_find("hive-pruned") : only;
    } else if (only != NULL && only->source == SCENARIO_SOURCE_RESTARTS) {
        stage->source = only;
    } else if (is_external || found.has_any) {
        stage->source =
            api == API_SOURCE ? scenario_connectors_find(SCENARIO_OTHER_CONNECTOR) : NULL;
        stage->is_source_unknown = true;
    } else {
        stage->source = scenario_connectors_find(SCENARIO_FILESYSTEM);
        stage->is_source_unknown = !flink->has_classpath && api != API_SOURCE;
    }
}

// --- sinks ---------------------------------------------------------------------------------------

static const struct scenario_connector *find_sink_before(const json_t *vertices, const json_t *node)
{
    const json_t *input = json_array_get(json_object_get(node, "inputs"), 0);
    for (size_t i = 0; input != NULL && i < json_array_size(vertices); i++) {
        const json_t *vertex = json_array_get(vertices, i);
        if (strcmp(import_string(vertex, "id"), import_string(input, "id")) == 0) {
            return scenario_connectors_find_committer(import_string(vertex, "name"));
        }
    }
    return NULL;
}

// Whether JDBC is the only connector on the class path whose tables have no catalog of their own.
static bool has_only_jdbc(const struct import_flink *flink)
{
    for (uint32_t i = 0; i < scenario_connectors_count(); i++) {
        const struct scenario_connector *connector = scenario_connectors_at(i);
        bool is_installed = (flink->jars >> i & 1) != 0;
        if (!connector->has_catalog && is_installed != (strcmp(connector->name, "jdbc") == 0)) {
            return false;
        }
    }
    return !flink->has_other_jars;
}

// SQL names a SinkFunction after its table. The filesystem connector names its own operator.
static bool has_sink_function(const char *name, const char *description)
{
    return contains(name, "Sink: ") && contains(description, ":Sink(table=[default_catalog.");
}

// Each writer sends its committer one summary, and one more record for each file or transaction.
static bool commits_nothing(const json_t *vertex, const struct import_stage *stage)
{
    return import_integer(json_object_get(vertex, "metrics"), "read-records", 0) ==
           (int64_t)stage->parallelism;
}

// Recognizes the sinks without transactions. Kafka with transactions looks like a FileSink.
static void find_direct_sink(const struct import_flink *flink, const json_t *vertex,
                             const char *description, struct import_stage *stage)
{
    if (stage->commits && flink->has_kafka_jar && commits_nothing(vertex, stage)) {
        stage->sink = scenario_connectors_find("kafka");
        stage->is_sink_unknown = false;
    } else if (!stage->commits && stage->sink == NULL && has_only_jdbc(flink) &&
               has_sink_function(import_string(vertex, "name"), description)) {
        stage->sink = scenario_connectors_find("jdbc");
    }
}

// Every sink of the Sink API calls its last operator "Committer", so a FileSink is what remains.
static void find_sink(const struct import_flink *flink, const json_t *vertices, const json_t *node,
                      const char *name, struct import_stage *stage)
{
    if (!contains(name, "Committer")) {
        return;
    }
    stage->sink = scenario_connectors_find_committer(name);
    stage->sink = stage->sink != NULL ? stage->sink : find_sink_before(vertices, node);
    stage->commits = stage->sink == NULL && contains(name, ": Committer");
    stage->is_sink_unknown = stage->commits && find_candidates(flink, false).has_any;
}

void import_flink_find_connectors(const struct import_flink *flink, const json_t *vertices,
                                  const json_t *vertex, const json_t *node,
                                  struct import_stage *stage)
{
    find_source(flink, vertex, import_string(node, "description"), stage);
    find_sink(flink, vertices, node, import_string(vertex, "name"), stage);
    find_direct_sink(flink, vertex, import_string(node, "description"), stage);
}
