// SPDX-License-Identifier: GPL-3.0-or-later
//
// Properties of vertices that Flink does not record directly: the connector of a source, and
// whether the parallelism was decided at run time.
#include <string.h>

#include "importers/flink_setup.h"
#include "importers/read.h"
#include "scenarios/loader/flink_keys.h"

#define DEFAULT_MAX_PARALLELISM_MIN 128
#define DEFAULT_MAX_PARALLELISM_MAX 32768

enum jar { JAR_PAIMON = 1, JAR_LAKE = 2, JAR_HIVE = 4, JAR_INPUT_FORMAT = 8, JAR_OTHER = 16 };

static bool contains(const char *text, const char *part)
{
    return strstr(text, part) != NULL;
}

static unsigned classify_jar(const char *name)
{
    // The first match counts. JDBC left InputFormat behind in 3.4 and 4.1.
    static const struct {
        const char *part;
        unsigned jar;
    } jars[] = {
        {"connector-files", 0},          {"connector-base", 0},
        {"connector-datagen", 0},        {"paimon", JAR_PAIMON},
        {"iceberg", JAR_LAKE},           {"hudi", JAR_LAKE},
        {"delta-flink", JAR_LAKE},       {"connector-hive", JAR_HIVE},
        {"flink-connector-", JAR_OTHER}, {"flink-sql-connector-", JAR_OTHER},
    };
    static const char *const old_jdbc[] = {"-3.0.", "-3.1.", "-3.2.", "-3.3.", "-4.0."};
    for (size_t i = 0; i < sizeof old_jdbc / sizeof old_jdbc[0]; i++) {
        if (contains(name, "connector-jdbc") && contains(name, old_jdbc[i])) {
            return JAR_INPUT_FORMAT;
        }
    }
    for (size_t i = 0; i < sizeof jars / sizeof jars[0]; i++) {
        if (contains(name, jars[i].part)) {
            return jars[i].jar;
        }
    }
    return 0;
}

void import_flink_version(struct import_flink *flink, const char *text)
{
    size_t major = strspn(text, "0123456789");
    size_t minor = text[major] == '.' ? strspn(text + major + 1, "0123456789") : 0;
    size_t size = major + 1 + minor;
    if (major > 0 && minor > 0 && size < sizeof flink->version) {
        memcpy(flink->version, text, size);
        flink->version[size] = '\0';
    }
}

// `name` is flink-dist-2.3.0.jar or flink-dist_2.12-1.14.6.jar.
static void read_version(struct import_flink *flink, const char *name)
{
    const char *dash = strchr(name + strlen("flink-dist"), '-');
    if (dash != NULL) {
        import_flink_version(flink, dash + 1);
    }
}

void import_flink_classpath(struct import_job *job, const json_t *classpath)
{
    for (size_t i = 0; i < json_array_size(classpath); i++) {
        const char *path = json_string_value(json_array_get(classpath, i));
        if (path == NULL) {
            continue;
        }
        const char *slash = strrchr(path, '/');
        const char *name = slash != NULL ? slash + 1 : path;
        job->flink.jars |= classify_jar(name);
        if (strncmp(name, "flink-dist", strlen("flink-dist")) == 0) {
            read_version(&job->flink, name);
        }
    }
}

const char *import_flink_profile(const struct import_flink *flink)
{
    enum scenario_flink_version version = scenario_flink_version_read(flink->version);
    if (version == FLINK_OLDER) {
        bool is_newer =
            flink->version[0] != '\0' && !scenario_flink_recovers_nothing(flink->version);
        version = is_newer ? FLINK_VERSIONS - 1 : FLINK_1_20;
    }
    return scenario_flink_version_text(version);
}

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

static enum import_connector guess_connector(unsigned jars, const char *name,
                                             const char *description)
{
    bool is_external = scans_external_catalog(description);
    if (contains(name, "InputFormat") || contains(name, "Source: Custom Source") ||
        import_flink_is_dataset_source(name)) {
        return IMPORT_CONNECTOR_INPUT_FORMAT;
    }
    if (is_external && (jars & (JAR_PAIMON | JAR_LAKE)) != 0) {
        return (jars & JAR_LAKE) == 0 ? IMPORT_CONNECTOR_PAIMON : IMPORT_CONNECTOR_OTHER;
    }
    if (is_external && (jars & JAR_HIVE) != 0) {
        return contains(description, "DynamicFiltering") ? IMPORT_CONNECTOR_OTHER
                                                         : IMPORT_CONNECTOR_HIVE;
    }
    if ((jars & JAR_INPUT_FORMAT) != 0 && contains(description, "TableSourceScan")) {
        return IMPORT_CONNECTOR_INPUT_FORMAT;
    }
    return is_external || (jars & ~(unsigned)JAR_HIVE) != 0 ? IMPORT_CONNECTOR_OTHER
                                                            : IMPORT_CONNECTOR_FILESYSTEM;
}

// KeyGroupRangeAssignment.computeDefaultMaxParallelism
static int64_t default_max_parallelism(uint32_t parallelism)
{
    int64_t max = DEFAULT_MAX_PARALLELISM_MIN;
    while (max < parallelism + parallelism / 2 && max < DEFAULT_MAX_PARALLELISM_MAX) {
        max *= 2;
    }
    return max;
}

// The cluster's max-parallelism if a vertex has it. Otherwise 0: the job may have set its own.
static int64_t confirmed_max_parallelism(const struct import_job *job, const json_t *vertices)
{
    for (size_t i = 0; i < json_array_size(vertices); i++) {
        if (import_integer(json_array_get(vertices, i), "maxParallelism", 0) ==
            job->flink.max_parallelism) {
            return job->flink.max_parallelism;
        }
    }
    return 0;
}

// Flink gives an undecided vertex the configured maximum, and derives the maximum of any other
// vertex from its parallelism. In doubt the vertex is undecided, which is Flink's default.
static bool has_own_parallelism(const json_t *vertex, uint32_t parallelism, int64_t auto_max)
{
    int64_t max = import_integer(vertex, "maxParallelism", 0);
    return max != auto_max &&
           (max == 1 || (auto_max != 0 && max == default_max_parallelism(parallelism)));
}

// Flink creates the subtasks of an undecided vertex only after all its producers have finished.
// After a restart, a producer's times may be those of a later attempt.
static bool was_created_early(const struct import_job *job, const struct import_stage *stage,
                              const json_t *inputs)
{
    if (stage->created_ns == 0 || job->restarted || job->taken_over) {
        return false;
    }
    for (size_t i = 0; i < json_array_size(inputs); i++) {
        uint32_t from = import_job_find_stage(job, import_string(json_array_get(inputs, i), "id"));
        if (from != UINT32_MAX && stage->created_ns <= job->stages[from].start_ns) {
            return true;
        }
    }
    return false;
}

static const json_t *find_node(const json_t *document, const char *id)
{
    const json_t *nodes = json_object_get(json_object_get(document, "plan"), "nodes");
    for (size_t i = 0; i < json_array_size(nodes); i++) {
        if (strcmp(import_string(json_array_get(nodes, i), "id"), id) == 0) {
            return json_array_get(nodes, i);
        }
    }
    return NULL;
}

// Vertices that are connected by forward edges share one decision.
static void follow_forward_input(const struct import_job *job, struct import_stage *stage,
                                 const json_t *inputs)
{
    for (size_t i = 0; i < json_array_size(inputs); i++) {
        const json_t *input = json_array_get(inputs, i);
        uint32_t from = import_job_find_stage(job, import_string(input, "id"));
        if (from != UINT32_MAX && strcmp(import_string(input, "ship_strategy"), "FORWARD") == 0 &&
            job->stages[from].parallelism == stage->parallelism) {
            stage->is_auto = job->stages[from].is_auto;
            stage->is_forward = stage->is_auto;
        }
    }
}

// A keyed DataStream operator sorts its inputs first.
static bool sorts_inputs(const json_t *node)
{
    const json_t *inputs = json_object_get(node, "inputs");
    const char *description = import_string(node, "description");
    bool is_sql = description[0] == '[' || contains(description, "=[");
    for (size_t i = 0; !is_sql && i < json_array_size(inputs); i++) {
        if (strcmp(import_string(json_array_get(inputs, i), "ship_strategy"), "HASH") == 0) {
            return true;
        }
    }
    return false;
}

// Consumers share an output only if one operator writes it, with the same partitioning. A vertex
// whose chain branches has a name such as "Source -> (Calc, Calc)".
static bool has_separate_outputs(const json_t *document, const char *id, const char *name)
{
    const json_t *nodes = json_object_get(json_object_get(document, "plan"), "nodes");
    const char *first = NULL;
    for (size_t i = 0; i < json_array_size(nodes); i++) {
        const json_t *inputs = json_object_get(json_array_get(nodes, i), "inputs");
        for (size_t k = 0; k < json_array_size(inputs); k++) {
            const json_t *input = json_array_get(inputs, k);
            const char *strategy = import_string(input, "ship_strategy");
            if (strcmp(import_string(input, "id"), id) != 0) {
                continue;
            }
            if (first != NULL && (strcmp(first, strategy) != 0 || contains(name, "-> ("))) {
                return true;
            }
            first = strategy;
        }
    }
    return false;
}

// A time of day, a long number or the start of a UUID. A date alone is usually an argument.
static bool is_volatile_name(const char *name)
{
    static const char digits[] = "0123456789";
    static const char hex[] = "0123456789abcdef";
    for (const char *at = name; *at != '\0'; at++) {
        size_t n = strspn(at, digits);
        size_t next = n > 0 && at[n] != '\0' ? strspn(at + n + 1, digits) : 0;
        if (n >= 10 || (n == 2 && at[n] == ':' && next == 2) || (n == 8 && next == 6) ||
            (strspn(at, hex) == 8 && at[8] == '-' && strspn(at + 9, hex) == 4 && at[13] == '-')) {
            return true;
        }
    }
    return false;
}

void import_flink_classify(struct import_job *job, const json_t *document)
{
    const json_t *vertices = json_object_get(document, "vertices"); // in topological order
    int64_t auto_max = confirmed_max_parallelism(job, vertices);
    if (vertices != NULL) {
        job->flink.has_volatile_name = is_volatile_name(import_string(document, "name"));
    }
    for (size_t i = 0; i < json_array_size(vertices); i++) {
        const json_t *vertex = json_array_get(vertices, i);
        const char *id = import_string(vertex, "id");
        const char *name = import_string(vertex, "name");
        const json_t *node = find_node(document, id);
        struct import_stage *stage = &job->stages[import_job_find_stage(job, id)];
        stage->reads_files = contains(name, "[Source: ") || strstr(name, "Source: ") == name ||
                             import_flink_is_dataset_source(name);
        stage->separate_outputs = has_separate_outputs(document, id, name);
        stage->sorts_inputs = sorts_inputs(node);
        stage->is_sql_sort = strstr(name, "Sort[") == name || strstr(name, "Sort(") == name ||
                             strstr(name, "SortMergeJoin") == name;
        stage->commits = contains(name, ": Committer");
        stage->connector =
            guess_connector(job->flink.jars, name, import_string(node, "description"));
        stage->is_auto = !job->flink.has_fixed_parallelism && !job->pipelined && !job->is_dataset &&
                         !was_created_early(job, stage, json_object_get(node, "inputs")) &&
                         !has_own_parallelism(vertex, stage->parallelism, auto_max);
        follow_forward_input(job, stage, json_object_get(node, "inputs"));
    }
}
