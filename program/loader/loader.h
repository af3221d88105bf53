// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of the loader share. No other module includes this.
//
// The way of a scenario: read (tree.c: text to nodes) -> normalise and merge `base` and
// `config-file` (merge.c) -> --set and --fault (override.c) -> bind to the option table (bind*.c),
// which types every value, reports every error and records every resolved value -> judge what is
// only wrong together (check.c).
#ifndef RECOUP_LOADER_LOADER_H
#define RECOUP_LOADER_LOADER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "config/config.h"
#include "loader/flink_keys.h"
#include "loader/options.h"
#include "loader/scenario.h"
#include "loader/units.h"
#include "loader/vocabulary.h"
#include "models/config.h"
#include "util/decode.h"
#include "util/input/limits.h"
#include "util/region.h"
#include "util/scale.h"

#define SCENARIO_FILE_BYTES_MAX LIMIT_MIB(LIMIT_SCENARIO_MIB)
#define SCENARIO_TRACE_BYTES_MAX LIMIT_MIB(LIMIT_TRACE_MIB)
#define SCENARIO_DEPTH_MAX ((unsigned)LIMIT_SCENARIO_DEPTH)
#define SCENARIO_MAP_KEYS_MAX 1024u    // duplicates are found by comparing all pairs
#define SCENARIO_NAME_BYTES_MAX 63u
#define SCENARIO_SLIP_LETTERS_MAX 2u // by which a misspelled key or word differs

// --- text and nodes ------------------------------------------------------------------------------

struct scenario_file {
    bool is_config; // a Flink configuration: messages show only values that Recoup uses
    const char *name;        // as shown in messages
    const char *folder;      // relative paths inside start here: "" or ending in '/'
    const char *text;
    size_t size;
    const char *parsed;      // what the parser reads in its place, equally long; NULL: the text
    uint32_t first_line_shift; // by so many columns, the parser's first line is left of the text's
    const uint32_t *lines;   // offset of each line
    uint32_t n_lines;
    uint32_t order;          // messages are sorted by it
    bool is_argument;        // the text of --set or --fault
    bool is_imported;        // generated from a recorded job, so users cannot see its lines
};

struct scenario_place {
    const struct scenario_file *file;  // NULL: no place
    uint32_t line;                     // from 1; 0: the file as a whole
    uint32_t column;                   // from 1, in characters
};

enum scenario_node_kind { SCENARIO_NODE_SCALAR, SCENARIO_NODE_LIST, SCENARIO_NODE_MAP };

struct scenario_note {       // where a default or a preset's value comes from
    const char *detail;
    const char *source;
    bool assumed;
    bool is_from_script;
    bool is_unkeyed; // the value is no part of the scenario's identity
};

struct scenario_node {
    enum scenario_node_kind kind;
    enum scenario_origin origin;
    bool plain;                        // scalar without quotes
    struct scenario_place place;
    struct scenario_place key_place;
    const char *key;                   // in a map, else NULL
    const char *text;                  // of a scalar
    const char *unmasked;              // as in struct config_setting
    const struct scenario_note *note;  // of a default or preset
    const struct config *cluster;      // of `config`: what its config-file describes, else NULL
    const struct scenario_file *named_file; // of `base`
    bool is_set;                            // by --set, a sweep's axis or a fix
    bool from_file;                    // below `config`: it stands in config-file
    uint32_t outer;                    // below `config`: bytes of `key` from the maps around it
    struct scenario_node *first, *last, *next;
    uint32_t count;
};

enum scenario_law_unit {
    SCENARIO_LAW_NS,
    SCENARIO_LAW_BYTES,
    SCENARIO_LAW_SHARE,
    SCENARIO_LAW_TIME // of a failure history; see times.h
};

struct scenario_offset { // of a date in local time
    int64_t time_ns;
    int32_t offset_s;
};

struct scenario_offsets { // of the dates of one list; only a schedule needs them
    const struct scenario_offset *rows;
    struct scenario_offset *room; // the same, while the list is being read
    uint32_t count, capacity;
    uint64_t digest;
    const struct scenario_offsets *next; // of another list
};

struct scenario_zone {
    bool is_local; // it is written as an offset, and not as Z or UTC
    int32_t offset_s;
};

struct scenario_dates { // how the dates of one list are written; starts zeroed
    unsigned excluded_orders;                         // see scenario_exclude_date_orders
    bool has_date, has_clock, has_offset, lacks_zone; // true if any of those read so far does
    struct scenario_offsets offsets;
};

struct scenario_trace_column {  // a column of a CSV file, read once
    const char *file;
    const char *column;
    const char *unit;
    enum scenario_law_unit law;
    const struct sim_law_point *points;
    uint32_t count;
    uint64_t digest;
    struct scenario_dates dates;
    const struct scenario_place *decrease; // see struct scenario_law
    struct scenario_trace_column *next;
};

struct scenario_trace_use {     // a {trace: ...} node and what it reads
    const struct scenario_node *node;
    const struct scenario_trace_column *column;
    struct scenario_trace_use *next;
};

struct scenario_secret {        // lines of a file that show a secret
    const struct scenario_file *file;
    uint32_t from, to;
    struct scenario_secret *next;
};

struct scenario_text_list {
    const char **items;
    uint32_t count, capacity;
};

// Where the values of the sections ROOT, CLUSTER, MASTER, NETWORK and CONFIG are stored.
struct scenario_draft {
    struct model_config config;
    uint32_t version;
    const char *name, *about, *base, *config_file;
    int preset, profile;
    int sampling;                      // history-sampling, when given
    bool standby;                      // Flink's configuration asks for several JobManagers
    bool has_default_bound;            // no option bounds the adaptive parallelism
    int ha_type;                       // high-availability.type, when given
    const char *storage_dir;
    int64_t grace_ns;    // master.grace, or its default
    uint32_t slot_limit; // 0: none
    uint32_t workers_before_limit; // 0: the slot limit has not changed the cluster
    int restart_kind;
    uint32_t fixed_attempts, rate_failures, exponential_attempts;
    int64_t fixed_delay_ns, rate_interval_ns, rate_delay_ns;
    int64_t exponential_initial_ns, exponential_max_ns, exponential_threshold_ns,
        exponential_multiplier_nano;
};

struct scenario_loader {
    bool is_bound;       // each value is valid by itself, and only their combination may not be
    bool lacked_profile; // before an override
    bool has_set_config; // --config or a sweep has replaced the configuration
    bool is_merged;      // as in struct scenario_overrides
    uint64_t fixed_rules; // a bit for each root cause that a comment has turned off
    const struct config *config_so_far;
    struct scenario_tried_value *tried_values;
    struct scenario_memory memory;
    struct scenario *scenario;
    struct scenario_draft draft;
    struct scenario_node *root;
    const char *preset;
    uint32_t files;                    // number of files so far
    const struct util_held *held;      // may be NULL

    struct scenario_message errors[SCENARIO_ERRORS_MAX];
    uint32_t error_order[SCENARIO_ERRORS_MAX];
    uint32_t n_errors;
    uint64_t errors_total;             // those beyond the limit included
    bool errors_cut;
    struct scenario_message *warnings;
    uint32_t n_warnings, warnings_capacity;
    struct scenario_secret *secrets;

    struct scenario_value *values;
    struct scenario_place *value_places;  // of each value's node
    uint32_t n_values, values_capacity;
    struct scenario_buffer canonical;
    char *seed_digits;                 // of scenario_reseed; NULL before the first
    struct scenario_text_list not_modelled;
    uint32_t other_keys;               // Flink keys without any effect here
    enum scenario_flink_version flink; // of `profile`; 0: all
    const char *flink_version;         // as flink-release or the configuration gives it, or ""
    const struct scenario_node *no_recovery;  // the value that keeps Flink from recording, or NULL
    const char *no_recovery_why;
    bool has_default_scheduler;
    bool starts_over;                  // each new master starts the job from zero
    struct scenario_trace_column *traces;
    struct scenario_trace_use *trace_uses;
    bool has_script_sink, has_script_overwrite; // as in struct scenario
    uint64_t listed_values; // in all {values: [...]} so far
    bool reads_history;     // a recorded fault is being bound
    bool reads_lengths;     // a fault's `for` is being bound
    bool has_offset_date;   // some date has a zone other than UTC
    struct scenario_place zoneless_date; // the first one
    struct scenario_zone schedule_zone;  // of its first start
    const struct scenario_offsets *offsets; // of all lists of the history
};

// --- messages (message.c) ------------------------------------------------------------------------

void scenario_error(struct scenario_loader *loader, struct scenario_place place, const char *format,
                    ...) __attribute__((format(printf, 3, 4)));
void scenario_warning(struct scenario_loader *loader, struct scenario_place place,
                      const char *format, ...) __attribute__((format(printf, 3, 4)));
void scenario_messages_publish(struct scenario_loader *loader);  // sorted, into the scenario
// Takes over an error of another loader: a copy of it, sorted behind the files of this one where
// `foreign`.
void scenario_error_take(struct scenario_loader *loader, const struct scenario_message *message,
                         bool foreign);
void scenario_warning_take(struct scenario_loader *loader, const struct scenario_message *message);
// `text` for a message: at most 60 bytes, no control characters.
const char *scenario_quote(struct scenario_loader *loader, const char *text);
// The same for a key without a value. It is masked if it may be a secret that ends in a colon.
const char *scenario_quote_empty_key(struct scenario_loader *loader, struct scenario_place place,
                                     const char *key);
// Marks lines whose text must reach no message.
void scenario_secret_add(struct scenario_loader *loader, const struct scenario_node *node);
struct scenario_place scenario_no_place(void);
struct scenario_place scenario_file_place(const struct scenario_file *file);  // the file as a whole

// --- names (nearest.c) ---------------------------------------------------------------------------

// What a scenario calls the thing that Flink calls a JobManager, TaskManager or task slot; any
// other text as it is.
const char *scenario_word_of_flink(const char *text);
// "; did you mean 'x'?" or "".
const char *scenario_nearest_text(struct scenario_loader *loader,
                                  const struct scenario_nearest *nearest);
// Reports the key of `child`, which `path` does not know: with the nearest name, or else with all
// that are `known`.
void scenario_unknown_key(struct scenario_loader *loader, const struct scenario_node *child,
                          const struct scenario_nearest *nearest, const char *known,
                          const char *path);

// --- files and nodes (file.c, tree.c) ------------------------------------------------------------

// Reads a file of at most `limit` bytes. Reports errors at `place`, with the path as `written`;
// NULL then.
struct scenario_file *scenario_file_read(struct scenario_loader *loader, const char *path,
                                         const char *written, size_t limit,
                                         struct scenario_place place);
struct scenario_file *scenario_file_text(struct scenario_loader *loader, const char *name,
                                         const char *folder, const char *text, size_t size);
// Reports bytes that no file may hold (bad UTF-8, control characters, tabs). False if there are
// any.
bool scenario_file_check(struct scenario_loader *loader, const struct scenario_file *file);
// `path` seen from the file that names it.
const char *scenario_path_join(struct scenario_loader *loader, const struct scenario_file *file,
                               const char *path);
// The path without detours, "job.yaml" for "sweeps/../job.yaml", where that is the same file:
// behind a symbolic link it need not be.
const char *scenario_path_tidy(struct scenario_loader *loader, const char *path);
const char *scenario_folder_of(struct scenario_loader *loader, const char *path);

enum scenario_tree_kind {
    SCENARIO_TREE_FILE,    // a scenario: a map; nulls are errors
    SCENARIO_TREE_SWEEP,   // a sweep: the same
    SCENARIO_TREE_BASELINE, // a baseline: the same
    SCENARIO_TREE_VALUE,   // any value, of --set and --fault, or of a default
};
// NULL after an error, which is reported.
struct scenario_node *scenario_tree_parse(struct scenario_loader *loader,
                                          const struct scenario_file *file,
                                          enum scenario_origin origin,
                                          enum scenario_tree_kind kind);
struct scenario_node *scenario_node_new(struct scenario_loader *loader,
                                        enum scenario_node_kind kind, enum scenario_origin origin,
                                        struct scenario_place place);
struct scenario_node *scenario_node_find(const struct scenario_node *map, const char *key);
void scenario_node_append(struct scenario_node *parent, struct scenario_node *child);
// Puts `child` in the place of the child with its key, or at the end.
void scenario_node_put(struct scenario_node *map, struct scenario_node *child);
void scenario_node_remove(struct scenario_node *map, const char *key);
// A deep copy in this loader's memory. Places in `from` become places in `to` (both may be NULL).
struct scenario_node *scenario_node_copy(struct scenario_loader *loader,
                                         const struct scenario_node *node,
                                         const struct scenario_file *from,
                                         const struct scenario_file *to);
// The node as one would write it on one line, in braces and brackets: "{at: 95 s, kill:
// jobmanager}".
const char *scenario_node_text(struct scenario_loader *loader, const struct scenario_node *node);
// A default or a preset's value as a node.
struct scenario_node *scenario_node_default(struct scenario_loader *loader, const char *text,
                                            enum scenario_origin origin,
                                            const struct scenario_note *note);
const char *scenario_node_kind_text(const struct scenario_node *node);  // "a map"

// --- base, config-file, overrides (merge.c, override.c) ------------------------------------------

// Parses `file`, flattens its config, reads its config-file and its base. NULL after an error.
struct scenario_node *scenario_read(struct scenario_loader *loader,
                                    const struct scenario_file *file);
// Whether the node `config-file` is a path, or a list of paths: a file and its overlays.
bool scenario_config_file_is_valid(const struct scenario_node *named);
// Lays the file that the node `config-file` names under the config of `root`.
void scenario_config_file_lay(struct scenario_loader *loader, struct scenario_node *root,
                              const struct scenario_node *named, enum scenario_origin origin);
// Leaves out what an earlier config-file gave: a whole configuration replaces another one.
void scenario_file_keys_drop(struct scenario_node *config);
// The same for a file that the command line or a sweep names: it counts as a whole, and what the
// scenario says itself of Flink, its election and its storage is left aside. Its SQL scripts stay,
// unless one of the new files is a script with a job.
void scenario_config_file_apply(struct scenario_loader *loader, const struct scenario_node *named,
                                enum scenario_origin origin);
// Applies --set, --fault and --seed to loader->root. `file` is the scenario's.
bool scenario_override(struct scenario_loader *loader, const struct scenario_file *file,
                       const struct scenario_overrides *overrides);

// One path set to one value, as --set does, with places of the file that it stands in.
struct scenario_change {
    const char *path;
    struct scenario_place place;  // of the path's first character
    const struct scenario_node *value;
};
// False after an error. The value becomes part of loader->root.
bool scenario_change_apply(struct scenario_loader *loader, const struct scenario_change *change,
                           struct scenario_node *value);
// Whether a path is well-formed and may be set; false after an error.
bool scenario_change_check(struct scenario_loader *loader, const struct scenario_change *change);

// A scenario that has been read, to be changed and bound any number of times.
struct scenario_source {
    const char *path;
    const char *folder;                       // relative paths inside changed values start here
    const struct scenario_node *root;
    const struct util_held *held;
    struct scenario_secret *secrets;          // of the files that were read
    uint32_t files;                           // how many
    const struct scenario_file *changes_file; // where the changes stand
    const struct scenario_change *const *changes;
    uint32_t n_changes;
    const char *failure_set; // "faults=..." of a failure type, after the changes; may be NULL
    bool seed_given;
    uint64_t seed;
};
// Whether the later lines of a value are indented by at least the `offset` of its first line, as if
// "PATH=" were blank. Otherwise their indentation counts from the value's own beginning.
bool scenario_value_counts_path(const char *value, size_t offset);
// Parses the argument of --set into a node whose key is the path. Returns NULL after an error.
const struct scenario_node *scenario_set_parse(struct scenario_loader *loader, const char *folder,
                                               const char *text);
#define SCENARIO_PROFILE_MISSING "'profile' is missing" // in the message of that error
// As scenario_load. `source` and what it points to must outlive `scenario`.
[[nodiscard]] int scenario_load_source(struct scenario *scenario,
                                       const struct scenario_source *source);

// --- laws (laws.c, trace.c) ----------------------------------------------------------------------

// One way to write a law: `{kind: {parameters}}`.
struct scenario_law_syntax {
    const char *name;
    enum sim_law_kind kind;
    const char *a, *b;       // parameters: a value, and a value or a number
    bool b_is_number;
    const char *doc;
};
#define SCENARIO_LAW_SYNTAXES 6u
const struct scenario_law_syntax *scenario_law_syntax_at(uint32_t index);

struct scenario_law {
    struct sim_law law;
    enum scenario_law_unit unit;
    const char *text;        // canonical
    // The first value of a list that is less than its predecessor, or NULL. Not set in a history.
    const struct scenario_place *decrease;
};
// Reports a law that the simulation cannot draw from, at `node`.
bool scenario_law_check(struct scenario_loader *loader, const struct scenario_node *node,
                        const struct sim_law *law);
// Types `node` as a law of `unit`. With SCENARIO_LAW_SHARE either a share or a duration may stand
// there, and `out->unit` says which. False after an error, which is reported.
bool scenario_law_parse(struct scenario_loader *loader, const struct scenario_node *node,
                        enum scenario_law_unit unit, struct scenario_law *out);
// The column that a parsed {trace: ...} node reads; NULL for any other node.
const struct scenario_trace_column *scenario_trace_of(const struct scenario_loader *loader,
                                                      const struct scenario_node *node);
// Whether the law, or a part of its mixture, is a list of at least `count` values.
bool scenario_law_has_list(const struct sim_law *law, uint32_t count);
// Refuses a list in a law that is sampled only once per run. `node` has been parsed into `law`.
void scenario_law_refuse_list(struct scenario_loader *loader, const struct scenario_node *node,
                              const struct sim_law *law);
// The parsed `node` as the value of an override or of a sweep.
const char *scenario_law_loadable(struct scenario_loader *loader, const struct scenario_node *node);
const char *scenario_law_text(struct scenario_loader *loader, const struct sim_law *law,
                              enum scenario_law_unit unit);
// Types one scalar in `unit`; false after an error.
bool scenario_law_value(struct scenario_loader *loader, const struct scenario_node *node,
                        enum scenario_law_unit unit, int64_t *value);
// The values of a CSV column; NULL after an error, reported at `node`.
const struct scenario_trace_column *scenario_trace_read(struct scenario_loader *loader,
                                                        const struct scenario_node *node,
                                                        const char *path, const char *column,
                                                        const char *unit,
                                                        enum scenario_law_unit law);
enum scenario_date { SCENARIO_NO_DATE, SCENARIO_DATE, SCENARIO_BAD_DATE };
// Reads a text that looks like a date (times.c). A bad one is reported, and so is any date unless
// `unit` is SCENARIO_LAW_TIME.
enum scenario_date scenario_read_date(struct scenario_loader *loader, const char *text,
                                      struct scenario_place place, enum scenario_law_unit unit,
                                      struct scenario_dates *dates, int64_t *time_ns);
// Whether a text begins like a date in any order.
bool scenario_looks_like_date(const char *text);
// Whether it is a date and an hour without separators, such as 2027013114.
bool scenario_looks_like_hour(const char *text);
// Adds to a set, which starts as 0, the orders of day, month and year that a text does not fit.
// The set stays as it is if no order would be left.
unsigned scenario_exclude_date_orders(unsigned excluded, const char *text);
// Returns the zone of a date. Any other text has none that is local.
struct scenario_zone scenario_zone_of(const char *text);
// Notes the zones of the dates at `place`, which scenario_check_history compares.
void scenario_note_zones(struct scenario_loader *loader, const struct scenario_dates *dates,
                         struct scenario_place place);
// Reads a number without a unit if it is a Unix time in s, ms, us or ns.
bool scenario_read_unix_time(const char *number, int64_t *time_ns);
// FNV-1a over the values of a trace, so that a changed value changes the scenario's identity.
#define SCENARIO_DIGEST_START UINT64_C(0xcbf29ce484222325)
uint64_t scenario_digest_add(uint64_t digest, int64_t value);

// --- binding (bind.c and its neighbours) ---------------------------------------------------------

// Checks that `map` is a map with known keys only; false: it is no map.
bool scenario_bind_keys(struct scenario_loader *loader, enum scenario_section section,
                        const struct scenario_node *map, const char *path);
// Binds every row of `section` whose value is stored by offset: given, or preset, or default. `map`
// may be NULL. `path` is the section's path with names in it ("job.stages.scan").
void scenario_bind_section(struct scenario_loader *loader, enum scenario_section section,
                           const struct scenario_node *map, const char *path, void *base);
// Types one node by its row, stores it in `base`, records it under `path`.
bool scenario_bind_row(struct scenario_loader *loader, const struct scenario_option *row,
                       const struct scenario_node *node, const char *path, void *base);
// Types a scalar only (no law, no text); the canonical text goes to `canonical`.
bool scenario_bind_scalar(struct scenario_loader *loader, const struct scenario_option *row,
                          const struct scenario_node *node, int64_t *value, const char **canonical);
// The canonical text of a value, which scenario_bind_scalar reads back.
const char *scenario_scalar_text(struct scenario_loader *loader, const struct scenario_option *row,
                                 int64_t value);
// The parser of scenario_bind_scalar, without its messages.
bool scenario_scalar_read(const struct scenario_option *row, const char *text, int64_t *value);
void scenario_type_error(struct scenario_loader *loader, const struct scenario_node *node,
                         enum scenario_type type, bool flink, enum scenario_units why);
const char *scenario_choice_text(struct scenario_loader *loader, const char *choices,
                                 int64_t index);
// Adds a resolved value, but not to the canonical text, which keys baselines and stored runs.
void scenario_record_unkeyed(struct scenario_loader *loader, const char *path, const char *value,
                             const struct scenario_node *node);
// Adds a resolved value, also to the canonical text.
void scenario_record(struct scenario_loader *loader, const char *path, const char *value,
                     const struct scenario_node *node);
const char *scenario_key_path(struct scenario_loader *loader, const char *path, const char *key);
// Whether the preset with this name has a standby JobManager.
bool scenario_preset_has_standby(const char *preset);
// The preset's node for `path`; NULL if presets say nothing about it.
struct scenario_node *scenario_preset_node(struct scenario_loader *loader, const char *path);

void scenario_bind_root(struct scenario_loader *loader);
void scenario_bind_config(struct scenario_loader *loader, const struct scenario_node *map);
// Decides whether Flink rejects the job. The options must be bound; `config` may be NULL.
void scenario_bind_submission(struct scenario_loader *loader, const struct scenario_node *config);
// Reduces the bound cluster to the slots that Flink's options allow.
void scenario_limit_slots(struct scenario_loader *loader);
// Names the differences between that cluster and the one of the configuration.
void scenario_merge_cluster(struct scenario_loader *loader);
// Whether a configuration, which may be NULL, has Flink's default for each option that it lacks.
bool scenario_shows_all_options(const struct config *cluster);
void scenario_bind_job(struct scenario_loader *loader, const struct scenario_node *map);
// Divides the work of a bound stage with recorded-parallelism among its actual subtasks.
void scenario_apply_recorded(struct scenario_loader *loader, const struct scenario_node *map,
                             struct model_stage *stage);
// Finds the forward edges and the published stages among the bound `stages`, and whether the job
// overwrites its table.
void scenario_describe_outputs(struct scenario_loader *loader, struct model_stage *stages);
// The `source` of the stage at `map`, whose inputs are bound, or else that of its SQL scripts; or
// NULL.
const struct scenario_node *scenario_find_source(struct scenario_loader *loader,
                                                 const struct scenario_node *map,
                                                 const struct model_stage *stage);
// The `sink` of the stage at `map`, as its SQL scripts complete it; or NULL.
const struct scenario_node *scenario_find_sink(struct scenario_loader *loader,
                                               const struct scenario_node *map,
                                               const struct model_stage *stage);
// The first item of job.stages, which must be a list. The items are not yet checked.
const struct scenario_node *scenario_first_stage(const struct scenario_loader *loader);
// Whether no later item reads the stage at `map`.
bool scenario_is_last_stage(const struct scenario_node *map);
// Whether the scripts show the kind of every source.
bool scenario_shows_all_sources(const struct config *file);
// Whether the scenario itself gives a stage this `sink`.
bool scenario_stage_names_sink(const struct scenario_loader *loader,
                               const struct scenario_connector *sink);
// Whether a stage can be the committer of a sink that has only one.
bool scenario_is_single_committer(const struct scenario_node *map, const struct model_stage *stage);
// The index of the stage that `node` names; MODEL_NO_STAGE after an error.
uint32_t scenario_stage_find(struct scenario_loader *loader, const struct scenario_node *node);
// Binds `reading`, whose default depends on the producers, so they must be bound (reading.c).
void scenario_bind_reading(struct scenario_loader *loader, const struct scenario_node *map,
                           const char *path, struct model_stage *stage);
void scenario_bind_environment(struct scenario_loader *loader);  // ha, storage
void scenario_bind_faults(struct scenario_loader *loader, const struct scenario_node *list);
// If `law` has a list, gives the value that was recorded last its loadable text (faults/lists.c).
void scenario_keep_fault_list(struct scenario_loader *loader, const struct scenario_node *node,
                              const struct sim_law *law);
// Checks a list in the `at` of the map `fault`. Returns whether the fault occurs at each time.
bool scenario_check_fault_times(struct scenario_loader *loader, const struct scenario_node *fault,
                                const struct scenario_law *times);
// Whether the map `fault` has 'target: each'.
bool scenario_fault_targets_each(const struct scenario_node *fault);
// Binds `history-start`, which must precede the faults (faults/history.c).
void scenario_bind_history_start(struct scenario_loader *loader);
// Binds `history-period`, after `history-start` and before the faults.
void scenario_bind_history_period(struct scenario_loader *loader);
// Drops those of a recorded fault's sorted rows that are outside the period.
void scenario_limit_rows(struct scenario_loader *loader, const struct scenario_node *map,
                         struct model_fault *fault);
// Sets the scenario's `history_doubt` if it states no period, and the rows do not show one.
void scenario_doubt_period(struct scenario_loader *loader, struct scenario_place place);
// Sets the starts of the schedule `node`. `lists` identifies the history in the command's memo.
void scenario_plan_starts(struct scenario_loader *loader, const struct scenario_node *node,
                          const char *lists);
// Whether a failure type must override the starts of the scenario with this root. Its runs must
// not all meet the history too.
bool scenario_needs_plain_starts(const struct scenario_node *root);
// Makes the fault at `map`, whose `at` lists `times`, a part of the history.
void scenario_bind_recorded_times(struct scenario_loader *loader, const struct scenario_node *map,
                                  struct model_fault *fault);
// Sorts the times of such a fault, each with its length. The fault must have no errors.
void scenario_order_recorded_rows(struct scenario_loader *loader, const struct scenario_node *map,
                                  struct model_fault *fault);
// Measures the history, and checks it against its start and the job. There must be no errors.
void scenario_check_history(struct scenario_loader *loader);
// Warns if the `every` at `node` seems to list times.
void scenario_check_fault_intervals(struct scenario_loader *loader,
                                    const struct scenario_node *node, const struct sim_law *law);
// Gives the metrics in `expect` their full names, so that a base and --set meet the same keys.
void scenario_expect_normalise(struct scenario_loader *loader, struct scenario_node *map);
void scenario_bind_expect(struct scenario_loader *loader, const struct scenario_node *map);
void scenario_check(struct scenario_loader *loader);
// Refuses what the runs would have to replace by another value, and finds the damage that they
// cannot show (unsimulated.c).
void scenario_check_unsimulated(struct scenario_loader *loader);

// The keys and rules of Flink's configuration (config_keys.c).
bool scenario_config_key_is_modelled_prefix(const char *key);
// Whether an unknown key is a misspelling of the nearest option, and not another option.
bool scenario_config_key_is_slip(const struct scenario_nearest *nearest);
const struct scenario_option *scenario_config_find(const char *key);  // older names, too
// The node of `key` in a flat `config`, by the name that counts for Flink; NULL if there is none.
const struct scenario_node *scenario_config_node(const struct scenario_node *config,
                                                 const char *key);
// Lists a key that changes recovery but is not modelled, and warns.
void scenario_not_modelled(struct scenario_loader *loader, const struct scenario_node *node);
// The policies behind the n-th choice of `profile`: every version of Flink has the same.
enum recoup_profile scenario_profile_policies(int profile);
// Selects the profile and the preset for the version and platform of the config-file.
void scenario_follow_platform(struct scenario_loader *loader);
// Gives a top-level key a value that follows from `origin`, which is another key.
void scenario_select_value(struct scenario_loader *loader, const char *key, const char *text,
                           const char *origin);
// Decides between flink-release and the configuration's version, and selects their profile.
void scenario_follow_release(struct scenario_loader *loader);
// Merges `ha` with high-availability.type, and follows a configuration without an election.
void scenario_merge_election(struct scenario_loader *loader, const struct scenario_node *config);
// Removes what `ha` says of the kind of election, but not its parameters. Returns whether it did.
bool scenario_drop_election(struct scenario_node *root);
// Whether the simulated release has a defect.
enum flink_exposure scenario_exposure_to(const struct scenario_loader *loader,
                                         const struct flink_defect *defect);
// Records the release, if it is known. It is a part of the identity only if it changes the runs.
void scenario_record_release(struct scenario_loader *loader, bool changes_runs);
// Binds what decides whether the commit of a stage's sink keeps, loses or repeats its rows.
void scenario_bind_commit(struct scenario_loader *loader, const struct scenario_node *map,
                          const char *path, struct model_stage *stage);
// Sets `is_writer` and `collector`, once it is known how each stage writes.
void scenario_find_writers(struct model_stage *stages, uint32_t n_stages);
// Binds job.resubmission, after all stages.
void scenario_bind_resubmission(struct scenario_loader *loader, struct model_stage *stages);
// Adds a top-level key, or a member of a section that lacks it, as following from the
// configuration. `detail` and `source` are those of its note.
struct scenario_node *scenario_follow(struct scenario_loader *loader, const char *key,
                                      const char *text, const char *detail, const char *source);
void scenario_follow_member(struct scenario_loader *loader, struct scenario_node *section,
                            const char *key, const char *text, const char *detail);
// What follows from `config` where it came from a whole file (follow.c).
void scenario_follow_config(struct scenario_loader *loader, const struct scenario_node *config);
// Applies an option that says how JobManagers are started. Returns whether it has an effect.
bool scenario_follow_jobmanager(struct scenario_loader *loader, const struct scenario_node *node);

// A policy of librecoup as a row of the option table, so that it is parsed and printed like one.
struct scenario_option scenario_policy_row(struct scenario_loader *loader,
                                           const struct recoup_policy_info *info);

// --- tables --------------------------------------------------------------------------------------

struct scenario_preset_row {
    const char *preset;
    const char *path;
    const char *text;
    const char *source;
    bool assumed;
};
uint32_t scenario_preset_rows_count(void);
const struct scenario_preset_row *scenario_preset_rows_at(uint32_t index);

// Loads with a test's wish: the allocation `fail_at` (from 1) fails; 0: none. `allocations` (may be
// NULL) receives how many there were. `text` NULL: read the file.
[[nodiscard]] int scenario_load_counted(struct scenario *scenario, const char *path,
                                        const char *text, size_t size,
                                        const struct scenario_overrides *overrides,
                                        uint64_t fail_at, uint64_t *allocations);
// scenario_parse for overrides that have a failure. `text` NULL: read the file.
[[nodiscard]] int scenario_parse_with_failure(struct scenario *scenario, const char *file,
                                              const char *text, size_t size,
                                              const struct scenario_overrides *overrides);

// Refuses an option that differs between the processes of a role, unless one value is known to be
// the worse. That one is simulated, with a warning.
void scenario_check_differences(struct scenario_loader *loader);

// What config-file describes; NULL without one.
const struct config *scenario_config_file(const struct scenario_loader *loader);
// That file with the scenario's own options, comments and release, for use while the job is bound.
const struct config *scenario_config_so_far(struct scenario_loader *loader);
// The value of scenario.flink for the node `config`, which may be NULL. The job must be bound.
const struct config *scenario_config_combine(struct scenario_loader *loader,
                                             const struct scenario_node *config);

#endif
