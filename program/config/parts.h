// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of this room share; nothing else includes it.
//
// The way of a file: decode -> read.c finds out what it is -> a reader of one wrapper (yaml.c,
// lines.c, dynamic.c, manifest.c, pods.c, ...) adds blocks and settings to a cluster -> read.c
// publishes clusters that have any.
#ifndef RECOUP_CONFIG_PARTS_H
#define RECOUP_CONFIG_PARTS_H

#include "config/config.h"

#define CONFIG_DEPTH_MAX ((unsigned)LIMIT_CONFIG_DEPTH) // of nested maps and lists
#define CONFIG_VISITS_FREE ((unsigned)LIMIT_CONFIG_VISITS_FREE)
#define CONFIG_CLUSTERS_MAX ((unsigned)LIMIT_CONFIG_CLUSTERS)
#define CONFIG_NODES_MAX ((unsigned)LIMIT_CONFIG_NODES)
#define CONFIG_DOCUMENT_NODES_MAX ((unsigned)LIMIT_CONFIG_DOCUMENT_NODES)
#define CONFIG_ANCHORS_MAX ((unsigned)LIMIT_CONFIG_ANCHORS)
#define CONFIG_ALIASES_MAX ((unsigned)LIMIT_CONFIG_ALIASES)

// --- text that may stand inside another file -----------------------------------------------------

struct config_text {
    const char *text;
    size_t size;
    uint32_t line;   // of its first line in the file
    uint32_t indent; // bytes to the left of it there
    bool exact;      // false: its lines are no lines of the file; all stand at `line`
};

// --- YAML documents (document.c) -----------------------------------------------------------------

enum config_node_kind { CONFIG_NODE_SCALAR, CONFIG_NODE_LIST, CONFIG_NODE_MAP };

struct config_node {
    enum config_node_kind kind;
    const char *text; // of a scalar; "" else
    const char *unmasked; // as in struct config_setting
    size_t size;
    bool plain;   // without quotes
    bool literal; // after '|'
    bool flow;    // a map in braces
    bool is_reset; // Compose's tag !reset, which removes the value of the file below
    uint32_t line, column;
    uint32_t n;            // a list's items; a map's keys and values, alternately
    const uint32_t *items; // indices of nodes
};

struct config_document {
    struct config_node *nodes; // an alias is the index of its anchor's node
    uint32_t n_nodes;          // 0: an empty document
    uint32_t root;
    uint32_t line;
    bool is_plain; // it is config.yaml itself
    struct config_document *next;
};

// All documents of a text. NULL with *fault set: what is wrong, at *line and *column (of the file).
struct config_document *config_documents(struct scenario_memory *memory,
                                         const struct config_text *text, const char **fault,
                                         uint32_t *line, uint32_t *column);
// The value of `key` in a map; UINT32_MAX if there is none, or if `map` is UINT32_MAX.
uint32_t config_node_value(const struct config_document *document, uint32_t map, const char *key);
// The same for `key` in the map's `section`.
uint32_t config_node_field(const struct config_document *document, uint32_t map,
                           const char *section, const char *key);
// The node of `key` itself; `map` if it is not there.
const struct config_node *config_node_key(const struct config_document *document, uint32_t map,
                                          const char *key);
// The line of `key` itself; `map`'s own if it is not there.
uint32_t config_node_key_line(const struct config_document *document, uint32_t map,
                              const char *key);
// The scalar of `key`; "" if there is none.
const char *config_node_text(const struct config_document *document, uint32_t map, const char *key);
bool config_node_is_null(const struct config_node *node);

// --- clusters under construction (cluster.c) -----------------------------------------------------

struct config_cluster {
    struct config config;
    struct config_block *blocks;
    struct config_setting *settings;
    const char **later_keys, **removed_keys;
    uint32_t blocks_capacity, settings_capacity, later_capacity, removed_capacity;
    bool is_full;
    uint32_t session_jobs; // sent to it, with settings of their own
    const char *namespace_name; // of its ConfigMap; NULL without one
};

#define CONFIG_EVERY_CLUSTER UINT32_MAX

struct config_member { // a container or a service
    enum config_role role;
    struct config_process process;
    uint32_t line;
    uint32_t first_block, n_blocks;
    uint32_t cluster; // or CONFIG_EVERY_CLUSTER if the file does not show which one it joins
};

// The processes are first read as one cluster. If they form several, they are read again for each.
struct config_members {
    struct config_member *list; // in the order of the file
    uint32_t n, capacity;
    uint32_t *first_masters; // of each cluster, as indices into the list
    uint32_t n_clusters;     // 0 during the first reading
    uint32_t next;           // of the list, while the last cluster of the reader is read
};

// The options in a client's configuration file that select the parser of its arguments.
struct config_client {
    const char *target; // execution.target, or NULL
    bool has_yarn_id;   // yarn.application.id is set
};

// config_parse_layer_into for a layer above a file with these options.
int config_parse_above(struct config_file *file, struct scenario_memory *memory,
                       const struct config_file *layer, struct config_client client);

struct config_reader {
    struct config_client client;
    struct scenario_memory *memory;
    struct config_file *file;
    struct config_cluster *clusters;
    uint32_t n_clusters, clusters_capacity;
    struct config_problem *problems;
    uint32_t problems_capacity;
    struct config_document *inner; // documents kept as texts inside others, not yet read
    bool has_patch;                // told once: the manifest below a patch is not seen
    bool is_layer;                 // other layers are read with this file
    bool is_json;                  // JSON inside another file is being read
    enum config_hint kubernetes_hint; // that the file's name and words give
    bool has_commands;             // it has been read as a shell script, whatever its name
    struct config_unread_sql unread_sql;
    bool is_classified;            // it has Amazon EMR's classification flink-conf
    const char *include;           // the path of the included file that is being read, or NULL
    struct config_process process; // that gets the new blocks; zeroed outside a process
    struct config_members members;
    const uint32_t *line_starts;   // offsets into the file
    uint32_t n_lines;
    uint32_t visits, visits_max;
    uint32_t n_errors;
};

// Returns an array with room for one more item, and its first `count` items.
void *config_grow(struct scenario_memory *memory, void *items, uint32_t count, uint32_t *capacity,
                  size_t size);
// Marks a cluster as incomplete, and warns. The text completes "Recoup cannot see".
void config_unread(struct config_reader *reader, uint32_t cluster, uint32_t line, uint32_t column,
                   const char *format, ...) __attribute__((format(printf, 5, 6)));
// Whether `word` is one of `choices`, which are separated by spaces.
bool config_is_one_of(const char *word, const char *choices);
// Whether a text contains one of `marks`, which are separated by '|'.
bool config_mentions(const char *text, size_t size, const char *marks);
// Whether a field of a manifest or a word of a command has a variable.
bool config_is_template(const char *text);
// The index of a new cluster; pointers to others may move.
uint32_t config_cluster_add(struct config_reader *reader, const char *name, uint32_t line);
uint32_t config_block_add(struct config_reader *reader, uint32_t cluster,
                          const struct config_block *block);
// The last one of a key counts; one of the same block before it is told about.
void config_setting_add(struct config_reader *reader, uint32_t cluster,
                        const struct config_setting *setting);
// Records that an overlay removes `key`.
void config_key_remove(struct config_reader *reader, uint32_t cluster, const char *key);

#define CONFIG_VERSION_ORIGIN "flinkVersion"
#define CONFIG_DOCKERFILE_UNREAD                                                                   \
    "Recoup does not read a Dockerfile; state the image's release with the scenario "              \
    "key " FLINK_RELEASE_KEY ", and its connector with the stage's `sink`"
#define CONFIG_IMAGE_ORIGIN "image"
#define CONFIG_CONTAINER_ORIGIN "the image of " // followed by the name of a container or service
#define CONFIG_MAIN_CONTAINER "flink-main-container"
// Reads the replicas of the JobManagers and TaskManagers from the spec of a FlinkDeployment.
void config_replicas_read(struct config_reader *reader, struct config *config,
                          const struct config_document *document, uint32_t spec);
// The release of a flinkVersion such as "v1_20".
struct config_release config_release_of_version(struct config_reader *reader, const char *version);
// The release of an image such as flink:1.20.1. An image that begins with a colon is only a tag.
struct config_release config_release_of_image(struct config_reader *reader, const char *image,
                                              const char *origin);
// The release of a JAR of the distribution, such as flink-dist-1.20.1.jar, in the value of `key`.
struct config_release config_release_of_jar(struct config_reader *reader, const char *key,
                                            const char *paths);
// The origin of the image at a path of a manifest, of values or of a JSON patch. Returns NULL if no
// process of Flink runs that image.
const char *config_image_origin(struct config_reader *reader, const char *path);
// Adds a release that a line of the reader's file shows.
void config_release_add(struct config_reader *reader, struct config *config,
                        struct config_release release, uint32_t line);
// Sets `version`, `release` and `other_release` from the list.
void config_settle_release(struct config *config);
// The releases of an overlay, without the images of the other clusters in the file of `under`.
const struct config_release *config_releases_for(struct scenario_memory *memory,
                                                 const struct config *under,
                                                 const struct config *over);
// Gives a configuration, whose settings are merged, the releases of its two layers.
void config_merge_releases(struct scenario_memory *memory, struct config *all,
                           const struct config *under, const struct config *over);

// The number of the process with this role and name, or else the next free one.
uint32_t config_process_number(const struct config *config, enum config_role role,
                               const struct config_process *process, bool *is_new);
// Whether two processes have the same namespace, kind and name.
bool config_is_same_process(const struct config_process *a, const struct config_process *b);
// Sets `has_later_equal` in `blocks`, which are those of `config`.
void config_mark_equal_processes(struct scenario_memory *memory, const struct config *config,
                                 struct config_block *blocks);

// Whether two namespaces may be the same. An empty one is chosen when the file is applied.
bool config_namespaces_meet(const char *a, const char *b);
// Finds the cluster of each member, after all have been read into the reader's only cluster.
void config_members_assign(struct config_reader *reader);
// The name of a cluster: its namespace if it is alone there, and otherwise its first JobManager.
const char *config_members_name(const struct config_members *members, uint32_t cluster);
// A copy that can grow without changing the original.
struct config_cluster config_cluster_copy(struct scenario_memory *memory,
                                          const struct config_cluster *cluster);
// False if two blocks belong to different processes of one role.
bool config_blocks_meet(const struct config_block *a, const struct config_block *b);
// Whether a later setting leaves nothing to check in an earlier one of the same key.
bool config_overrides(const struct config_block *block, const struct config_setting *setting,
                      const struct config_block *old_block, const struct config_setting *old);
// `over` laid over `under`.
struct config config_merge(struct scenario_memory *memory, const struct config *under,
                           const struct config *over);
void config_complain(struct config_reader *reader, bool is_error, uint32_t line, uint32_t column,
                     const char *format, ...) __attribute__((format(printf, 5, 6)));
// How a key of a manifest is written in this file: as YAML, or as JSON.
enum config_style config_manifest_style(const struct config_reader *reader);
// The offsets of the lines of a text.
const uint32_t *config_line_starts(struct scenario_memory *memory, const char *text, size_t size,
                                   uint32_t *n_lines);
// A whole number; `fallback` where the text is none.
uint32_t config_count(const char *text, uint32_t fallback);

// Resolves "<<" in all maps, as Kubernetes, Helm and compose do, and Flink's config.yaml does not.
void config_document_merge(struct config_reader *reader, struct config_document *document);

// A field of an object's metadata; "" if there is none.
const char *config_metadata_text(const struct config_document *document, uint32_t object,
                                 const char *key);
// Describes a Kubernetes object that has pods, except for the container.
struct config_workload config_workload_of(struct scenario_memory *memory,
                                          const struct config_document *document, uint32_t object);
// Whether Kubernetes restarts the pod of an object, and whether Docker restarts a Compose service.
struct config_restart config_restart_of_pod(const struct config_document *document,
                                            uint32_t object);
struct config_restart config_restart_of_service(const struct config_document *document,
                                                uint32_t service);
#define CONFIG_GRACE_KEY "terminationGracePeriodSeconds"
// What a value of that key means. Anything but a number, such as a template, leaves it unset.
struct config_grace config_grace_of(const char *text, bool is_for_all_pods,
                                    struct config_place place);
// Lays a grace period over another, as the operator lays jobManager.podTemplate over podTemplate.
void config_grace_merge(struct config_grace *under, struct config_grace over);
#define CONFIG_RESTART_TEMPLATE "The restart policy is a template"
// A policy that the file leaves open. The runs assume that it restarts the process.
struct config_restart config_restart_in_doubt(uint32_t line, const char *doubt);
// The number in Docker's policy on-failure:N, or 0.
uint32_t config_restart_limit(const char *policy);
// What a value of shareProcessNamespace means; `otherwise` for "".
enum config_namespace config_namespace_of(const char *text, enum config_namespace otherwise);
// Records a role's workload. If the role already has a different one, the names become unknown.
void config_workload_add(struct config_workload *known, const struct config_workload *found,
                         bool flink_image);

#define CONFIG_BLANKS " \t\r\n"

// A position in the file's text that only moves forwards.
struct config_position {
    const char *at, *line_start;
    uint32_t line;
};
struct config_position config_position_start(const struct config_reader *reader);
void config_position_advance(struct config_position *position, const char *to);
// Adds a setting that stands at a position.
void config_setting_add_at(struct config_reader *reader, uint32_t cluster, uint32_t block,
                           const struct config_position *position, const char *key,
                           const char *value);

// --- readers of one kind of text -----------------------------------------------------------------

// A map as nested or flat keys, in `block`; `strict`: it is config.yaml, and what Flink refuses in
// one is an error.
void config_map_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                     const struct config_document *document, uint32_t map, bool strict);
// How many of a map's keys are Flink's.
uint32_t config_map_known(struct config_reader *reader, const struct config_document *document,
                          uint32_t map);
// flink-conf.yaml's lines.
void config_lines_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                       const struct config_text *text);
// How many lines of a text set a key of Flink's, and how many are neither that nor a comment.
void config_lines_known(const struct config_text *text, uint32_t *known, uint32_t *other);
// A shell script or the arguments of a command. Adds one cluster for each submission.
void config_dynamic_read(struct config_reader *reader, const struct config_text *text);
// Whether a file has the name or the first line of a shell script.
bool config_is_shell(const struct config_file *file);
// Warns of the options in a shell script that no reader takes, and returns its SQL.
struct config_unread_sql config_find_unread(struct config_reader *reader);
// The unread SQL of two layers.
struct config_unread_sql config_merge_unread(struct scenario_memory *memory,
                                             const struct config_unread_sql *under,
                                             const struct config_unread_sql *over);
// Notes an argument of a job's program that is SQL, or shows that the program runs a script.
void config_note_sql_argument(struct config_reader *reader, struct config *config, const char *text,
                              uint32_t line);
// The number of Flink's keys that are followed by '='.
uint32_t config_dynamic_known(const struct config_text *text);
// Each reads the whole file and returns whether it has options in that form: key=value lines or
// Terraform's maps, and the FLINK_PROPERTIES of an env file.
bool config_pairs_read(struct config_reader *reader);
bool config_env_read(struct config_reader *reader);
// Adds a block with the value of FLINK_PROPERTIES in a script or an env file.
void config_properties_read(struct config_reader *reader, uint32_t cluster, enum config_role role,
                            const struct config_text *value);
// Reads the FLINK_PROPERTIES of a Compose service's env files. Returns false if one is missing.
bool config_env_files_read(struct config_reader *reader, uint32_t cluster, enum config_role role,
                           const struct config_document *document, uint32_t service);
// Reads the configuration file or folder that `node` mounts. Returns false if it is missing.
bool config_mount_read(struct config_reader *reader, uint32_t cluster, enum config_role role,
                       const struct config_node *node, const char *source, const char *target);
// A whole config.yaml or flink-conf.yaml, according to `name`, into an existing block.
void config_text_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                      const char *name, const struct config_text *text);
// Whether a line of a shell or an .env file sets FLINK_PROPERTIES to a text in quotes.
bool config_dynamic_properties(const struct config_text *text);
// Whether one does so at its very beginning, as no YAML does.
bool config_dynamic_is_env(const struct config_text *text);
// Each reads the whole file and returns whether it has options in that form (sql.c, scripts.c).
bool config_sql_read(struct config_reader *reader);
// Whether a file has the name of a SQL script, or begins with a SQL statement.
bool config_is_sql(const struct config_file *file);
bool config_dataproc_read(struct config_reader *reader);
bool config_inner_json_read(struct config_reader *reader);
// The text of a scalar as a text inside the file.
struct config_text config_inner_text(const struct config_reader *reader,
                                     const struct config_node *node);
// A text that is kept inside another file under `name`: config.yaml, or flink-conf.yaml's lines.
void config_embedded_read(struct config_reader *reader, uint32_t cluster,
                          const struct config_block *block, const char *name,
                          const struct config_node *node);

// --- documents that hold configuration somewhere inside ------------------------------------------

// What documents are, and the readers that they go to.
void config_objects_read(struct config_reader *reader, struct config_document *first);

// Each looks at one document and returns whether it is of its kind.
bool config_deployment_read(struct config_reader *reader, const struct config_document *document,
                            uint32_t map); // FlinkDeployment, FlinkSessionJob
// The fields of an operator's `spec` that override the options in `block`.
void config_fields_read(struct config_reader *reader, uint32_t cluster, uint32_t block,
                        const struct config_document *document, uint32_t spec);
bool config_config_map_read(struct config_reader *reader, const struct config_document *document,
                            uint32_t map);
// Pods of Kubernetes and services of a compose file: FLINK_PROPERTIES, -D, and who is the master.
// They go on top of the only cluster of the file's ConfigMaps, where there is one.
void config_pods_read(struct config_reader *reader, const struct config_document *document,
                      uint32_t map);
// The pod of an object: where its containers stand; UINT32_MAX if it has none.
uint32_t config_pod_of(const struct config_document *document, uint32_t object);
// A list of changes {op, path, value} to a manifest that stands elsewhere.
bool config_patch_read(struct config_reader *reader, const struct config_document *document,
                       uint32_t list);
void config_patch_warn(struct config_reader *reader, const struct config_node *node);
bool config_answer_read(struct config_reader *reader, const struct config_document *document,
                        uint32_t list); // of /jobmanager/config
// Anything else. `name` is that of the object, "" where it has none.
void config_values_read(struct config_reader *reader, const struct config_document *document,
                        uint32_t root, const char *name);

// Whether a document is a pipeline of Flink CDC, whose keys look like Flink's nested "source",
// "sink" and "pipeline" options.
bool config_is_cdc_pipeline(const struct config_document *document);

#endif
