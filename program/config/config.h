// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's configuration as it is kept. Whatever the wrapper, the result is the same: for each
// cluster that a file describes, its keys with value, file and line, and where new lines would go.
//
//     struct config_file file;
//     if (config_read(&file, "deployment.yaml") == CONFIG_OK) {
//         const struct config *config = &file.configs[0];
//         const struct config_setting *type =
//             config_find(config, CONFIG_MASTER, "high-availability.type");
//         ...
//     }
//     config_release(&file);
//
// Read are: config.yaml, nested or flat; flink-conf.yaml by Flink's own line rules; manifests of
// Kubernetes (FlinkDeployment, FlinkSessionJob, ConfigMap, pods with FLINK_PROPERTIES or -D), Helm
// values, compose files, the answer of /jobmanager/config, lines or a command with -Dkey=value.
// Keys stay as written: old names are the business of whoever looks them up
// (loader/flink_keys.h knows them). Nothing here judges values.
#ifndef RECOUP_CONFIG_CONFIG_H
#define RECOUP_CONFIG_CONFIG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "config/connectors.h"
#include "util/input/limits.h"
#include "util/region.h"

#define CONFIG_SETTINGS_MAX ((unsigned)LIMIT_CONFIG_SETTINGS)
#define CONFIG_DATAPROC_PREFIX "flink:"
#define CONFIG_JOB_ID "$internal.pipeline.job-id"
#define CONFIG_TARGET "execution.target"
#define CONFIG_CHAINING "pipeline.operator-chaining.enabled"
#define CONFIG_CHAINING_OLD "pipeline.operator-chaining"
#define CONFIG_MASKED "******"               // what Flink shows instead of a sensitive value
#define CONFIG_VERSION_ENTRY "flink-version" // of /config; may be the first entry of an answer
#define CONFIG_FILE_BYTES_MAX LIMIT_MIB(LIMIT_CONFIG_MIB)

// What a piece of configuration stands in.
enum config_wrapper {
    CONFIG_WRAPPER_YAML,       // config.yaml
    CONFIG_WRAPPER_LINES,      // flink-conf.yaml
    CONFIG_WRAPPER_DYNAMIC,    // key=value or -Dkey=value
    CONFIG_WRAPPER_DEPLOYMENT, // flinkConfiguration of a FlinkDeployment or FlinkSessionJob
    CONFIG_WRAPPER_CONFIG_MAP, // a file inside a ConfigMap
    CONFIG_WRAPPER_PROPERTIES, // FLINK_PROPERTIES of a container
    CONFIG_WRAPPER_VALUES,     // Helm values, or any other YAML with Flink's keys in it
    CONFIG_WRAPPER_ANSWER,     // the answer of /jobmanager/config
    CONFIG_WRAPPER_SCENARIO,   // `config` of a scenario, and --set
};

// How one key is written there.
enum config_style {
    CONFIG_STYLE_YAML,    // key: value
    CONFIG_STYLE_STRINGS, // key: value, where a number or a boolean needs quotes (manifests)
    CONFIG_STYLE_LINES,   // key: value, taken as it stands, without quotes
    CONFIG_STYLE_EQUALS,  // key=value
    CONFIG_STYLE_DYNAMIC, // -Dkey=value
    CONFIG_STYLE_SPACED,  // -D key=value, as jobmanager.sh needs it
    CONFIG_STYLE_YARN,    // -yD key=value
    CONFIG_STYLE_JSON,    // "key": "value",
    CONFIG_STYLE_PATCH,   // - {op: add, path: /spec/flinkConfiguration/key, value: "value"}
    CONFIG_STYLE_HCL,     // "key" = "value"
    CONFIG_STYLE_SQL,     // SET 'key' = 'value';
};

// Whose configuration it is. Most files have one for all.
enum config_role { CONFIG_ALL, CONFIG_MASTER, CONFIG_WORKERS, CONFIG_CLIENT };

// How the master's process and the job belong together.
enum config_mode {
    CONFIG_MODE_UNKNOWN,
    CONFIG_MODE_SESSION,     // jobs are submitted to a master that runs already
    CONFIG_MODE_APPLICATION, // the job is part of the master's start
};

// What adding an option to a place involves.
enum config_layout {
    CONFIG_LAYOUT_LINES,    // a new line
    CONFIG_LAYOUT_FLOW,     // a new item of a YAML map in braces
    CONFIG_LAYOUT_ABSENT,   // a new map, named by the last part of the path
    CONFIG_LAYOUT_VARIABLE, // a new line in an environment variable that is absent or quoted
};

// Whether a service or container with a role is Flink's process, from weak to strong evidence.
enum config_process_kind {
    CONFIG_PROCESS_HELPER, // it only mentions the role, as a sidecar or a proxy does
    CONFIG_PROCESS_NAMED,  // its name has the role, and it has Flink's options or image
    CONFIG_PROCESS_STARTED // its command starts the role
};

// The Compose service or Kubernetes object that alone reads a block.
struct config_process {
    uint32_t number; // from 1; 0: every process of the block's role reads it
    enum config_process_kind kind;
    const char *name;
    const char *namespace_name, *object_kind; // of a Kubernetes object; otherwise ""
    bool has_later_equal;                     // a later process of its role has the same options
};

// A place where keys stand, and where further ones would go.
struct config_block {
    enum config_wrapper wrapper;
    enum config_style style;
    enum config_role role;
    struct config_process process;
    const char *path; // of the place inside the file: "spec.flinkConfiguration"; "" for the file
    uint32_t line;    // where the place begins: a new line goes right below its key, or at the end
    uint32_t indent;  // blanks before a new line
    bool writable;    // false: a REST response, or a place that Flink may not read
    bool of_job;      // set by a job, after the cluster's processes have read their options
    enum config_layout layout;
    const char *file; // the overlay or included file that contains it; NULL: the main file
    bool is_whole;    // one value, such as a text: in an overlay it replaces the place below it
    bool is_prefixed; // its keys are written with CONFIG_DATAPROC_PREFIX
    bool is_unprinted; // no test shows that Flink accepts snippets in its syntax, so it gets none
    bool is_included; // it is in a file that the main file refers to
    const char *position; // where new arguments must go, such as "before the JAR"; may be NULL
};

struct config_setting {
    const char *key;   // dotted, also where it is nested in the file
    const char *value; // a list is joined by ';', as Flink reads it
    uint32_t line;     // of the key, from 1
    uint32_t column;   // in characters, from 1; of the key
    uint32_t block;    // index of its block
    bool overridden;   // a later one of the same key counts for its processes, or repeats it
    uint32_t outer;    // bytes of `key` that maps around its line say: 8 where "cluster:" does
    const char *field; // the manifest field or flag that sets `key`, such as "-p"; usually NULL
    uint64_t field_unit; // the value is the field times this number; 0: they are equal
    // The value as written if an option that seems joined to it was masked; otherwise NULL. It may
    // hold a secret, so no output may show it.
    const char *unmasked;
};

#define CONFIG_LIMITED_RULE "SINK-TWICE" // the only one that a comment can limit

// A comment "recoup: allow RULE until 2027-03-01, reason" (in any wrapper that has comments), or
// the same with "limit".
struct config_allowance {
    const char *rule;   // "K8S-RACE"
    const char *until;  // "2027-03-01"; "" where none is given
    const char *reason; // "" where none is given
    const char *path;
    uint32_t line;
    bool is_limit; // it accepts today's duplicates, but no rise
};

// Whether a comment has a reason, and a date that has not passed. `today` may be NULL or "".
bool config_allowance_holds(const struct config_allowance *comment, const char *today);
// Whether a configuration has such a comment on a rule.
struct config;
bool config_allows(const struct config *config, const char *rule, const char *today);
// Returns such a comment that limits duplicate rows, or NULL. `config` may be NULL.
const struct config_allowance *config_find_limit(const struct config *config, const char *today);

enum config_workload_kind {
    CONFIG_WORKLOAD_NONE,     // the file only has options
    CONFIG_WORKLOAD_OPERATOR, // a FlinkDeployment
    CONFIG_WORKLOAD_PODS,     // a Pod, Deployment, Job or similar object
    CONFIG_WORKLOAD_SERVICE,  // a Compose service
};

// What runs the processes of one role. A text is NULL or "" if the file gives none, or several.
struct config_workload {
    enum config_workload_kind kind;
    const char *name;
    const char *namespace_name;
    const char *labels; // of its pods: "app=flink,component=jobmanager"
    const char *container;
    uint32_t pod_suffixes; // generated parts after `name` in a pod's name: 2 for a Deployment
};

// shareProcessNamespace of the JobManager's pod. Unless it is shared, the JVM is process 1.
enum config_namespace { CONFIG_NAMESPACE_UNSET, CONFIG_NAMESPACE_OWN, CONFIG_NAMESPACE_SHARED };

enum config_restart_kind {
    CONFIG_RESTART_UNKNOWN,
    CONFIG_RESTART_ALWAYS,
    CONFIG_RESTART_SAME_NODE, // a Pod that no controller replaces
    CONFIG_RESTART_NEVER
};

// Whether the platform starts another JobManager after a failure.
struct config_restart {
    enum config_restart_kind kind;
    const char *file; // the overlay that decides it; NULL: the main file
    uint32_t line;
    const char *reason, *remedy; // a clause and a sentence, for the last two kinds
    const char *repeats;         // why it also restarts after a success, as a clause; or NULL
    bool is_default;             // the file does not state it
    uint32_t limit;              // of the restarts; 0: the file states none
    const char *doubt;           // why the file leaves open whether it does, as a clause; or NULL
};

// A kind of source in a SQL script, with the first table or catalog that has it.
struct config_source {
    const struct scenario_connector *connector; // NULL: unknown
    enum scenario_source_kind kind; // as selected by the table's options; UNKNOWN: they select none
    const char *path;
    uint32_t line;
    struct config_source *next;
};

// A line of a file, such as that of a statement in a SQL script.
struct config_place {
    const char *path;
    uint32_t line; // 0: there is none
};

// terminationGracePeriodSeconds of the JobManager's pod.
struct config_grace {
    enum { // from weak to strong
        CONFIG_GRACE_UNSET,
        CONFIG_GRACE_OF_ALL_PODS,
        CONFIG_GRACE_OF_JOBMANAGER
    } scope;
    uint32_t seconds;
    struct config_place place;
};

// A script that a command or a job's argument runs, as an item of a list.
struct config_needed_script {
    const char *name; // of its file, without the folder; NULL: any that submits a job
    uint32_t line;
    const char *path;
    bool is_argument; // in a manifest, so an overlay's arguments replace it
    const struct config_needed_script *next;
};

// SQL that a shell script or a job's arguments give to Flink. Recoup does not read it.
struct config_unread_sql {
    struct config_place place; // of the first statement, or else of what runs it
    bool is_embedded;          // the statements are in the file itself
    bool is_run;               // otherwise they may be for another program, or no SQL at all
    const struct config_needed_script *scripts;
};

#define CONFIG_SQL_UNREAD                                                                          \
    "Recoup does not read SQL inside a shell script or manifest; save the statements in a .sql "   \
    "file, and add it with --overlay"

// A SET statement that is in force, as an item of a list.
struct config_assignment {
    const char *key, *value;
    struct config_place place;
    const struct config_assignment *next;
};

// A table that a statement of a SQL script writes, as an item of a list.
struct config_table {
    const char *catalog, *database, *name;
    struct config_place place;
    const char *precommit_key; // its own option that turns on Paimon's precommit-compact, or NULL
    const struct config_assignment *precommit_sets; // that can override that option
    const struct config_table *next;
};

struct config_named_place {
    const char *name; // NULL: there is none
    struct config_place place;
};

// What the names of JARs show. A version is major * 100 + minor, or 0 if no JAR shows one.
struct config_jars {
    unsigned iceberg_version;         // the oldest
    unsigned iceberg_module;          // the oldest version of Flink for which one is built
    struct config_place early_paimon; // a Paimon before 1.0
    struct config_place cdc;          // a source of Flink CDC
};

// A kind of sink in a SQL script, with the first statement that writes to it.
struct config_sink {
    const struct scenario_connector *connector; // of its table or catalog; NULL: unknown
    bool overwrites, upserts, is_transactional;
    bool keeps_no_rows;     // print or blackhole
    bool has_doubtful_key;  // it upserts, but a retry may give its rows other keys
    bool has_assumed_key;   // it has a primary key, but a hidden UUID() is assumed to fill that
    bool is_bulk;           // it appends to Hudi with a writer that withdraws an earlier attempt
    bool compacts;          // Hive's auto-compaction
    bool is_described;      // the script shows whether the table has a primary key
    bool is_unpartitioned;  // the script defines the table, and without partitions
    bool is_rebalanced;     // sink.parallelism gives several writers their rows by round robin
    bool has_commit_option; // an earlier SET has turned on the connector's `commit_option`
    int64_t transaction_timeout_ns; // 0: it has no transactions, or the value is no number
    const char *template_key;       // an option that decides its kind, but is a template; or NULL
    const char *template_remedy;    // the key of a stage that can stand for that option
    const struct config_table *tables; // all of this kind
    struct config_place place;
    struct config_sink *next;
};

#define CONFIG_TRANSACTION_TIMEOUT_NS INT64_C(3600000000000) // the default of Kafka's sink

// What SQL scripts show besides their options. Zeroed: there is no script.
struct config_script {
    const char *path;         // of the script that has `second_job_line`
    uint32_t second_job_line; // 0: no script submits several jobs
    bool has_branches;        // in that script, so that a template may leave only one job
    struct config_source *sources; // that are read
    struct config_unknown_tables { // that are read from a catalog or with an unknown connector
        const char *names, *path;  // the first few, and where the first is read
        uint32_t line, count;
    } unknown;
    struct config_sink *sinks;
    int64_t transaction_timeout_ns; // the shortest of a transactional sink; 0: there is none
    bool has_unread_timeout;        // such a sink has one that is not a number
    struct config_place deletion;   // of the rows of a table that a later job writes
    bool is_deletion_open;          // a template decides whether that is the same table
    struct config_place creation;   // that fails if the script runs again
    struct config_place offset_commit; // reads Kafka from the offsets that its readers commit
    struct config_place offset_end;    // reads Kafka up to those offsets
    struct config_place open_offsets;  // may do either, depending on a template
    struct config_place open_source;   // reads a table whose kind of source is a template
    struct config_place open_statement; // that a template fills in
    struct config_place
        listed_offsets; // as the first two, but only in partitions that it does not list
    struct config_jars jars;            // of ADD JAR
    struct config_named_place unattributed_source; // as in config_find_unattributed_source
    bool disables_chaining;            // for one of its jobs
    const char *text, *text_path;
    const struct config_script *previous; // that runs before it, as with `sql-client -i`
};

// How much a place in the files says about the release that runs the job.
enum config_release_weight {
    CONFIG_RELEASE_SHOWN,   // all such places must agree
    CONFIG_RELEASE_RUNNING, // a JobManager has reported it, so no other place counts
    CONFIG_RELEASE_GUESS,   // the tag may count something else, so it only completes another
    CONFIG_RELEASE_CLIENT,  // it may differ from the cluster's, so it only fills a gap
};

// A place that shows Flink's release, as an item of a list.
struct config_release {
    const char *text;   // "1.20" or "1.20.2"; "" for a template, or an image of the user's own
    const char *origin; // "flinkVersion", "image" or an option; an overlay replaces the same one
    struct config_place place;
    enum config_release_weight weight;
    bool is_only_stated;      // it is flinkVersion, which selects no code
    bool is_flink_image;      // so an overlay can give it another tag
    bool is_tag;              // such an overlay, which has found no image below it
    bool is_template;         // a variable selects Flink's image or its tag
    const char *option_value; // of the setting that shows it, if one does
    const struct config_release *next;
};

// What a file shows of Kubernetes apart from its options, from weak to strong.
enum config_hint {
    CONFIG_HINT_NONE,
    CONFIG_HINT_VERSION,  // only the word flinkVersion, which an overlay uses on any platform
    CONFIG_HINT_WORDS,    // a name or words that are typical of a chart's values
    CONFIG_HINT_MANIFEST, // a manifest, a patch of one, or the log of a pod
};

// The configuration of one cluster, or of one job with its cluster.
struct config {
    const char *path; // of its file
    const char *name; // of the manifest; "" where the file names none
    uint32_t line;    // where it begins
    enum config_mode mode;
    const char *version; // the text of `release`; "" where it is not said
    const struct config_release *releases;
    const struct config_release *release;       // the most exact of them, or the worst; or NULL
    const struct config_release *other_release; // one that contradicts it; or NULL
    uint32_t masters, workers;                  // their replicas; 0: not said
    struct config_place masters_place, workers_place, namespace_place;
    enum config_hint kubernetes_hint; // evidence for config_platform(), which decides
    bool is_standalone;  // the operator, and not Flink, starts its TaskManagers
    bool streams;        // its job goes on from savepoints, so that it is no batch job
    bool is_fragment;    // other files may set what it lacks
    const char *unread;  // a source of its options that cannot be read, as a phrase; or NULL
    bool loses_jvm_options; // because of a quote that the start scripts remove
    const char *unmounted;  // why its pods do not read its ConfigMap, with the remedy; or NULL
    struct config_restart restart;
    struct config_restart worker_restart; // of the TaskManagers that are most surely restarted
    struct config_place optional_master; // a service that only a Compose profile starts
    uint32_t certain_masters;            // the replicas that need no profile
    bool is_unnamed;     // `name` is "" or was generated
    bool has_default_masters, has_default_workers; // the number is the platform's default
    enum config_namespace process_namespace;
    struct config_grace grace;
    const struct config_block *blocks;
    const struct config_setting *settings; // in the order in which they count
    uint32_t n_blocks, n_settings;
    const struct config_block *viewed; // set by config_view; NULL: all processes are shown
    const struct config_allowance *allowances;
    uint32_t n_allowances;
    const char *const *later_keys; // whose values are filled in later, and not known here
    uint32_t n_later_keys;
    const char *empty_key; // the first without a value in config.yaml, which Flink refuses; or NULL
    uint32_t empty_line;
    struct config_workload jobmanager, taskmanager;
    // If the file's processes form several clusters: all of them as one, as an overlay is applied.
    const struct config *whole;
    const char *session;             // the cluster that a lone session job names; otherwise NULL
    const char *const *removed_keys; // that it removes when it is an overlay
    const char *const *overlays; // the paths of the files laid over `path`, in order
    uint32_t n_removed_keys, n_overlays;
    struct config_place cdc_pipeline; // line 0: no file is a pipeline of Flink CDC
    struct config_script script;
    struct config_unread_sql unread_sql;
    // All files that it was read from, the last first. Only the loader of scenarios sets it.
    const struct config_include *texts;
};

struct config_problem {
    bool is_error;   // else a warning: the file is read as Flink reads it
    uint32_t line;   // from 1; 0: the file as a whole
    uint32_t column; // in characters, from 1
    const char *text;
    const char *file; // the included file that has it; NULL: the main file
};

// A file that a configuration refers to, such as the env_file of a Compose service.
struct config_include {
    const char *path, *text;
    size_t size;
    const struct config_include *next;
};

struct config_file {
    const char *path;
    bool is_log;      // its lines begin with times
    bool is_python;   // a program, whose options Recoup does not read
    bool is_foreign;  // none of its keys is Flink's, whether it could be read or not
    bool has_client;  // its meaning depends on the target in the client's own configuration
    const struct config_file *last_overlay; // as config_overlay has read it, with its problems
    const char *text; // decoded, for messages that show the line
    size_t size;
    const struct config *configs; // at least one after CONFIG_OK
    uint32_t n_configs;
    const struct config_problem *problems; // in the order of the file
    uint32_t n_problems;
    const struct config_include *includes; // a list
    void *memory; // owns everything above
};

// Reads a file ("-" is none: callers read standard input and use config_parse). CONFIG_INVALID:
// `problems` says why, also when it cannot be read, or when none of its keys is Flink's. `file` is
// always to be released.
enum { CONFIG_OK = 0, CONFIG_INVALID = -1, CONFIG_ENOMEM = -2 };
int config_read(struct config_file *file, const char *path);
int config_parse(struct config_file *file, const char *path, const char *text, size_t size);
void config_release(struct config_file *file); // accepts a zeroed one

// The same in memory of the caller, which must be set up to be jumped out of (memory.h).
int config_parse_into(struct config_file *file, struct scenario_memory *memory, const char *path,
                      const char *text, size_t size);

// config_parse and config_parse_into for one of several layers. A layer need not have options,
// and a null value removes one. `text` NULL reads `path`.
int config_parse_layer(struct config_file *file, const char *path, const char *text, size_t size);
int config_parse_layer_into(struct config_file *file, struct scenario_memory *memory,
                            const char *path, const char *text, size_t size);

// Lays `overlay`, which must outlive `file`, over the clusters of `file` that it names, or over all
// if it names none. `path` is added to their `overlays`. Returns false if no cluster matches.
// An overlay with `has_client` is read again for these clusters, so report the problems of
// `last_overlay` instead of its own.
// The tables of SQL scripts are found only with the overlay that `is_last`.
bool config_overlay(struct config_file *file, struct scenario_memory *memory,
                    const struct config_file *overlay, const char *path, bool is_last);
// The same for a file that owns its memory. CONFIG_INVALID: no cluster matches.
int config_file_overlay(struct config_file *file, const struct config_file *overlay,
                        const char *path);
#define CONFIG_OVERLAY_UNUSED "none of this overlay's clusters is in the configuration below it"
// Combines a session job with its cluster, in the memory of `file`.
int config_file_join(struct config_file *file, const struct config *session,
                     const struct config *job, const struct config **joined_config);

// The last setting of `key` that a process of `role` reads; NULL if there is none. Old names are
// other keys.
const struct config_setting *config_find(const struct config *config, enum config_role role,
                                         const char *key);

// The file and line of a setting.
static inline struct config_place config_place_of(const struct config *config,
                                                  const struct config_setting *setting)
{
    const char *file = config->n_blocks > 0 ? config->blocks[setting->block].file : NULL;
    return (struct config_place){file != NULL ? file : config->path, setting->line};
}

// A setting whose key is a parent of `key`, as env.java.opts is of env.java.opts.all; or NULL.
const struct config_setting *config_find_above(const struct config *config, const char *key);

// Whether a file with this path and text is a SQL script that submits a job.
bool config_has_sql_job(const char *path, const char *text);
// Whether a layer is a SQL script, which may be a copy of `unread_sql`.
bool config_has_sql_layer(const struct config *config);
// A script that the files run, but that no layer supplies; or NULL.
const struct config_needed_script *config_find_missing_script(const struct config *config);

// The kind of a script's source, as its table and the options select it.
enum scenario_source_kind config_source_kind(const struct config *config,
                                             const struct config_source *source);
// The source of the scripts that is most surely an InputFormat, or NULL.
const struct config_source *config_find_input_format(const struct config *config);

// The sink that most surely overwrites a filesystem or Hive table, or NULL.
const struct config_sink *config_find_overwrite(const struct config_script *script);
// What a scenario's `sink` would name for a sink with these options; NULL if that is unknown.
const struct scenario_connector *config_sink_connector(const struct config *config,
                                                       const struct config_sink *sink);
// The same for an Iceberg table without Sink V2.
const struct scenario_connector *config_default_iceberg_sink(const struct config_sink *sink);
// An option that decides what happens to a sink's rows, but has no known value; or NULL.
const char *config_sink_template(const struct config *config, const struct config_sink *sink);
// The key of a stage that can stand for that option.
const char *config_template_remedy(const struct config *config, const struct config_sink *sink);
// Whether the value of the option with exactly this name is filled in later.
bool config_is_later(const struct config *config, const char *key);

// Whether a sink is Iceberg's, and the options ask for its Sink V2.
bool config_requests_iceberg_v2(const struct config *config, const struct config_sink *sink);

#define CONFIG_ICEBERG_V2_VERSION 108u // older versions ignore table.exec.iceberg.use-v2-sink

// The first version in a text such as "1.20.1" or "flink-2.3", as major * 100 + minor; 0: none.
unsigned config_version_number(const char *text);
// The oldest version of Iceberg among the JARs that the options and scripts name, as
// major * 100 + minor. 0 if they name none.
unsigned config_iceberg_version(const struct config *config);
// Returns the name of a source whose enumerator cannot attribute its readers' events to an attempt,
// and sets `place`; or NULL. `reads_paimon` says that a stage has that source.
const char *config_find_unattributed_source(const struct config *config, bool reads_paimon,
                                            struct config_place *place);
// An image whose template leaves the patch release open, or NULL.
const struct config_release *config_find_release_template(const struct config *config);
// Whether the job is submitted to a JobManager that is already running.
bool config_is_session(const struct config *config);
// Whether the files name a connector's JAR that works around this defect of Flink.
bool config_avoids_defect(const struct config *config, const struct flink_defect *defect);
// Whether the files show a Flink before 1.19, for which no version of Iceberg has that option.
bool config_predates_iceberg_v2(const struct config *config);
// Whether the files show a version of Flink or of Iceberg with which that option has no effect.
bool config_ignores_iceberg_v2(const struct config *config);

// What turns on an option of a table.
struct config_cause {
    const struct config_setting *setting; // NULL: it is the statement at `place`
    struct config_place place;
};

// Whether a table is written with Paimon's precommit-compact, and if so why. NULL is any table.
bool config_compacts_before_commit(const struct config *config, const struct config_table *table,
                                   struct config_cause *cause);

// Whether the file has a place for one role alone, as a compose file has for each service.
bool config_has_role(const struct config *config, enum config_role role);

// Iterates over the processes of a role that has several, each as one of its blocks. `previous`
// starts as NULL. Returns NULL after the last, and at once for one process or a view of the role.
const struct config_block *config_next_process(const struct config *config, enum config_role role,
                                               const struct config_block *previous);
// The same, but of the processes with equal options it returns only the last.
const struct config_block *config_next_variant(const struct config *config, enum config_role role,
                                               const struct config_block *previous);
// The configuration without the other processes of this one's role, for config_find and
// config_target. It shares the arrays of `config`. A NULL process hides nothing more.
struct config config_view(const struct config *config, const struct config_block *process);
// Whether a view includes a block.
bool config_shows(const struct config *config, const struct config_block *block);

// What an incomplete configuration does not show, as a phrase. NULL if it is complete.
const char *config_missing(const struct config *config);
// Adds the comments of another text that suppress rules. The text must end with a zero byte.
struct scenario_memory;
void config_add_allowances(struct config *config, struct scenario_memory *memory, const char *path,
                           const char *text, size_t size);

// The configuration with this name or number, or the only one if `name` is NULL; otherwise NULL.
const struct config *config_named(const struct config_file *file, const char *name);

// The block that a new line for `role` belongs into; NULL if the file has none that can be written.
const struct config_block *config_target(const struct config *config, enum config_role role);
// The block for an option of a job that is submitted to a session; NULL if the file has none.
const struct config_block *config_job_target(const struct config *config);

// The line that sets `key` in `block`'s wrapper, without indentation, zero-terminated:
// "heartbeat.timeout: 10 s", "-Dheartbeat.timeout=10s". Returns the length that was wanted, as
// snprintf does. A block that is NULL or unprinted gets the syntax of config.yaml.
size_t config_line(const struct config_block *block, const char *key, const char *value, char *line,
                   size_t size);

// The same for people, who put it where `old` stands (NULL: nowhere yet): a key that is nested
// there lacks what the maps around it say, since with its whole name it would be another key.
// Returns the line of the old one; 0 where the new one stands alone.
uint32_t config_line_in_place(const struct config_block *block, const struct config_setting *old,
                              const char *key, const char *value, char *line, size_t size);

// Whether the options of `block` are arguments of a command.
bool config_block_is_command(const struct config_block *block);
// Whether `block` (NULL: config.yaml) can have a comment that suppresses a rule.
bool config_block_has_comments(const struct config_block *block);
// Whether a new value in this block can contain significant spaces.
bool config_keeps_spaces(const struct config_block *block);
// Whether Flink ignores `key` in this block, because it is a JVM option among the arguments of a
// start script.
bool config_ignores_jvm_option(const struct config_block *block, const char *key);

// Whether Flink, in any version that Recoup knows, has this key.
bool config_key_is_flink(const char *key);
// Where an option acts. From CONFIG_FOR_JOBMANAGER on, a job cannot set it on a running cluster.
enum config_scope {
    CONFIG_FOR_ANY,        // accepted from a job, but advised for the cluster
    CONFIG_FOR_PLAN,       // the client plans each job with it
    CONFIG_FOR_JOB,        // the JobManager reads it for each job
    CONFIG_FOR_JOBMANAGER, // read when the JobManager starts
    CONFIG_FOR_CLUSTER,    // read when any process starts
};
enum config_scope config_key_scope(const char *key);

enum config_platform {
    CONFIG_PLATFORM_UNKNOWN,
    CONFIG_PLATFORM_COMPOSE,
    CONFIG_PLATFORM_YARN,
    CONFIG_PLATFORM_KUBERNETES,
    CONFIG_PLATFORMS
};
// The platform with the strongest evidence: execution.target, then a manifest or an option that
// Flink sets when it deploys, then any other option of the platform, then the words of a chart.
// UNKNOWN without evidence. With equal evidence, the later platform of the enum wins in a file,
// and settings without a block, such as those of a recorded job, are UNKNOWN.
enum config_platform config_platform(const struct config *config);
// Whether that evidence is execution.target, a manifest or an option that Flink sets. `place`
// receives it. Any other evidence may be left over from another platform.
bool config_shows_platform(const struct config *config, struct config_place *place);
// Whether every JobManager of an application gives its job the same ID without high availability.
bool config_fixes_job_id(const struct config *config);
// Whether it is written for YARN, which starts and limits masters in its own way.
bool config_is_for_yarn(const struct config *config);
// Whether it runs on Kubernetes, whoever creates its pods.
bool config_is_for_kubernetes(const struct config *config);
// Whether Flink's own client deploys it to Kubernetes, as its execution.target says.
bool config_is_native_kubernetes(const struct config *config);

#endif
