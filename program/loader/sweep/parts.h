// SPDX-License-Identifier: GPL-3.0-or-later
//
// What the files of the sweep loader share; nothing outside scenarios/ includes this.
//
// The way of a sweep: its tree is read and checked against the table of keys (sweep_keys.c,
// sweep_read.c), axes get their values (sweep_axis.c, sweep_generate.c), the condition is compiled
// (sweep_where.c), the combinations are counted out, and each that remains is resolved as the
// scenario that it is (sweep_expand.c). Values stay nodes with places in the sweep file, so an
// error that a scenario finds in one is shown where it stands.
#ifndef RECOUP_LOADER_SWEEP_PARTS_H
#define RECOUP_LOADER_SWEEP_PARTS_H

#include "loader/failure.h"
#include "loader/loader.h"
#include "loader/sweep/sweep.h"

#define SWEEP_PLAN_FILE "<advised fixes>" // the name of the plan in messages

// --- keys ----------------------------------------------------------------------------------------

// The maps of a sweep file, with their paths.
#define SWEEP_SECTIONS(X)                                                                          \
    X(SWEEP_ROOT, "", "The file")                                                                  \
    X(SWEEP_AXIS, "axes[]", "One axis")                                                            \
    X(SWEEP_WITH, "axes[].with[]", "A path that changes with an axis")                             \
    X(SWEEP_RANGE, "range", "Equal steps")                                                         \
    X(SWEEP_LOG, "log", "Equal ratios")                                                            \
    X(SWEEP_VALUE, "values[]", "A value with a label")                                             \
    X(SWEEP_SOBOL, "sobol", "A quasi-random sample")                                               \
    X(SWEEP_SAMPLED, "sobol.axes[]", "One axis of the sample")                                     \
    X(SWEEP_REPLICATIONS, "replications", "Runs per configuration, written as a map")              \
    X(SWEEP_UNTIL, "replications.until", "The precision to reach")                                 \
    X(SWEEP_LIMITS, "limits", "Limits of one run")                                                 \
    X(SWEEP_SENSITIVITY, "sensitivity[]", "A sweep of one setting, with the fixes")

enum sweep_section {
#define X(name, path, title) name,
    SWEEP_SECTIONS(X)
#undef X
        SWEEP_SECTION_COUNT
};

// How a value is written. Simple ones are typed as scenario values are.
enum sweep_key_kind {
    SWEEP_SCALAR,     // by `type`
    SWEEP_MAP,        // of section `child`
    SWEEP_LIST,       // of maps of section `child`
    SWEEP_VALUES,     // a list of any values, or of maps of section SWEEP_VALUE
    SWEEP_POINTS,     // a list of maps, axis to value
    SWEEP_SETTINGS,   // a map, path to value
    SWEEP_FIXES,      // such a map, or "advised"
    SWEEP_ANY,        // any value
    SWEEP_QUANTITY,   // a number with its unit
    SWEEP_CONDITION,  // `where`
    SWEEP_REPEATS,    // a number, or a map of section `child`
    SWEEP_HALF_WIDTH, // a share, or a number with the metric's unit
};

struct sweep_key {
    enum sweep_section section;
    const char *key;
    enum sweep_key_kind kind;
    enum scenario_type type; // SWEEP_SCALAR
    const char *choices;
    int64_t min, max;
    enum sweep_section child;
    bool required;
    const char *fallback; // NULL: none
    const char *doc;
};

uint32_t sweep_keys_count(void);
const struct sweep_key *sweep_keys_at(uint32_t index);
const struct sweep_key *sweep_keys_find(enum sweep_section section, const char *key);
const char *sweep_section_path(enum sweep_section section);
const char *sweep_section_title(enum sweep_section section);

// --- what is being read --------------------------------------------------------------------------

enum sweep_unit {
    SWEEP_UNIT_TEXT,
    SWEEP_UNIT_NS,
    SWEEP_UNIT_BYTES,
    SWEEP_UNIT_RATE,
    SWEEP_UNIT_PRICE,
    SWEEP_UNIT_COUNT,
    SWEEP_UNIT_DECIMAL,
    SWEEP_UNIT_SHARE
};

struct sweep_quantity {
    enum sweep_unit unit;
    int64_t number;
};

struct sweep_value {
    const struct scenario_node *node;
    const char *label;   // as given; NULL: the text without blanks
    const char *written; // the node as text
    const char *text;    // canonical
    struct sweep_quantity quantity;
    const struct scenario_change *const *changes; // of the axis and of what moves with it
    const char *const *sets;                      // the same as --set wants them
    const char *const *with_texts;                // canonical, for the changes after the first
    uint32_t tree;                                // of an axis of files: which
};

struct sweep_axis {
    const struct scenario_node *map;
    const char *name;
    struct scenario_place name_place;
    const char *path;
    struct scenario_place path_place;
    const struct scenario_node *path_node; // with `path` as its text
    bool has_short_name;                   // the file gives its path by that
    bool files;                            // `path: scenario`
    bool failures;                         // `path: failure`
    bool configs;                          // `path: config-file`
    bool fixes;                            // its first value applies the sweep's `fixes`
    bool sampled;
    bool is_condition;
    enum sweep_unit unit;
    uint32_t n_with;
    bool with_needs_fixes; // the key is `with-fixes`
    struct sweep_value *values;
    uint32_t n_values, capacity;
    uint32_t n_listed;  // those of the axis itself; the others are of single points
    bool has_own_value; // `tune` adds a value that is not listed, in at least one condition
};

// The number of paths that a value of the axis changes.
static inline uint32_t sweep_axis_changes(const struct sweep_axis *axis)
{
    return axis->files || axis->failures || axis->fixes ? 0 : axis->n_with + 1;
}

// Besides the paths of `set`: the two limits that are paths of the scenario, and --config.
#define SWEEP_EXTRA_SETTINGS_MAX 3u

struct sweep_settings { // changes that several points share
    const struct scenario_change *changes[SCENARIO_SWEEP_SETTINGS_MAX + SWEEP_EXTRA_SETTINGS_MAX];
    const char *sets[SCENARIO_SWEEP_SETTINGS_MAX + SWEEP_EXTRA_SETTINGS_MAX]; // as --set wants them
    uint32_t count;
};

struct sweep_tree { // a scenario file that has been read
    const char *path, *folder;
    const struct scenario_node *root;
};

struct sweep_where_program;

struct sweep_explicit { // a map of `points`
    const struct scenario_node *map;
    uint32_t *values;
};

// The scenario of a condition before any setting axis changes it.
struct sweep_start {
    char key[SCENARIO_SWEEP_KEY_SIZE];       // "" if that scenario is not valid
    char point_key[SCENARIO_SWEEP_KEY_SIZE]; // the same with the implied defaults of the axes set
    // Its value on each axis. An axis without one has SWEEP_NO_VALUE; `tune` adds it if possible.
    uint32_t values[SCENARIO_SWEEP_AXES_MAX];
    bool is_loaded;
};

#define SWEEP_NO_VALUE UINT32_MAX

struct sweep_condition {
    uint32_t values[SCENARIO_SWEEP_AXES_MAX]; // only those of the condition axes count
    struct sweep_start current, fixed;        // without and with `fixes`
    uint32_t index; // in the sweep's `conditions`; SCENARIO_SWEEP_NO_POINT while it has no point
    struct sweep_condition *next;
};

struct sweep_conditions { // a hash table, and a list in the order of insertion
    struct sweep_condition **buckets;
    struct sweep_condition *first, *last;
    uint32_t n_buckets, count;
};

// The changes that a load applies after those of `set`.
struct sweep_selection {
    const uint32_t *values; // the index of each axis's value; NULL: no axis applies
    bool only_conditions;   // the setting axes do not apply
    bool with_fixes;
    // For each axis, a change that spells out an implied default, or NULL. May be NULL.
    const struct scenario_change *const *defaults;
};

struct sweep_reader {
    struct scenario_loader loader;
    struct scenario self; // takes the messages
    struct scenario_sweep *sweep;
    struct scenario_file *file;
    const struct scenario_node *root;
    struct sweep_tree *trees;
    uint32_t n_trees;
    struct sweep_axis axes[SCENARIO_SWEEP_AXES_MAX];
    uint32_t n_axes;
    const struct scenario_node *path; // whose values are being read; may be NULL
    struct sweep_explicit *explicits;
    uint32_t n_explicits;
    struct sweep_settings settings; // `set` and `limits`
    struct sweep_settings fixes;
    struct sweep_conditions conditions;
    struct scenario_failure given;   // by flags, as for scenario_sweep_import
    struct scenario_failure failure; // of the flags or the file; type COUNT: neither has one
    bool has_contradiction;          // between it and a path; reported once
    const struct scenario_change *replaced_set; // that the failure of some point replaces; or NULL
    bool states_random_numbers;
    bool has_plain_starts;             // under the last result of sweep_failure_set
    bool keeps_faults;                 // some point has the scenario's own
    struct scenario_sweep_flags flags; // valid only while the sweep is being loaded
    const struct scenario_node *plan;  // has `fixes`: the root, or the advised plan
    bool assumes_flink;                // because the scenario has no profile
    scenario_importer *importer;
    uint32_t n_sensitivities;   // items of `sensitivity`
    uint32_t sensitivity_index; // of the item that is read, from 1; 0: the file's own sweep
    const struct sweep_where_program *where;
};

// --- reading (sweep_read.c) ----------------------------------------------------------------------

// Checks that `map` is a map with the section's keys and none of them is missing. False: no map.
bool sweep_check_keys(struct sweep_reader *reader, enum sweep_section section,
                      const struct scenario_node *map);
// Types a scalar by its row; false after an error, or when the key is not there (`value` stays).
bool sweep_scalar(struct sweep_reader *reader, enum sweep_section section,
                  const struct scenario_node *map, const char *key, int64_t *value);
// A scalar's text; NULL after an error, or when the key is not there.
const char *sweep_text(struct sweep_reader *reader, const struct scenario_node *map,
                       const char *key);
// A list that is not empty; NULL after an error, or when the key is not there.
const struct scenario_node *sweep_list(struct sweep_reader *reader, const struct scenario_node *map,
                                       const char *key);
// Whether the file's own `axes` list this path. It can be asked before they are read.
bool sweep_lists_axis(const struct sweep_reader *reader, const char *path);
void sweep_read(struct sweep_reader *reader);
// Reads the axes of the flags in place of the file's, and checks each of their values.
void sweep_check_varied(struct sweep_reader *reader);
// The place of the character `offset` bytes into a scalar, where it stands on one line.
struct scenario_place sweep_place_inside(const struct scenario_node *node, size_t offset);

// --- axes (sweep_axis.c, sweep_generate.c) -------------------------------------------------------

void sweep_read_axes(struct sweep_reader *reader, const struct scenario_node *list);
void sweep_read_sobol(struct sweep_reader *reader, const struct scenario_node *map);
void sweep_read_points(struct sweep_reader *reader, const struct scenario_node *list);
// Reads a scenario file; its index among the trees, UINT32_MAX after an error.
uint32_t sweep_read_tree(struct sweep_reader *reader, const struct scenario_node *node);
// Types every value and gives each axis its unit.
void sweep_type_axes(struct sweep_reader *reader);
// Fills the sweep's `axes`, once no value is added any more.
void sweep_publish_axes(struct sweep_reader *reader);

// Appends an axis without values; NULL after an error.
struct sweep_axis *sweep_axis_append(struct sweep_reader *reader, struct scenario_place place);
// Makes the node of a value that the sweep adds to an axis.
const struct scenario_node *sweep_value_node(struct sweep_reader *reader,
                                             const struct sweep_axis *axis, const char *text);
// Appends the axis of the failure `all`, after those of the file.
void sweep_add_failure_axis(struct sweep_reader *reader);
// Appends a value without changes.
struct sweep_value *sweep_value_add(struct sweep_reader *reader, struct sweep_axis *axis,
                                    const struct scenario_node *node, const char *label);
// The index of a value of the axis, which is added if it is new.
uint32_t sweep_value_find(struct sweep_reader *reader, struct sweep_axis *axis,
                          const struct scenario_node *node);

// --- shared settings and the current values (current.c) ------------------------------------------

// A copy of an override "PATH=VALUE" without secrets, for databases and printed commands.
const char *sweep_redact(struct scenario_memory *memory, const char *set);
// Adds the change of one path; `node` is a member of a map.
void sweep_settings_add(struct sweep_reader *reader, struct sweep_settings *settings,
                        const char *path, const struct scenario_node *node);
// A copy of `count` overrides, followed by `last`.
const char *const *sweep_sets_with(struct sweep_reader *reader, const char *const *sets,
                                   uint32_t count, const char *last);
// Reads `set` and `fixes`.
void sweep_read_settings(struct sweep_reader *reader);
// For `tune`: adds the scenario's own values to the condition axes, the own values of each
// condition to the setting axes, and the axis of `fixes`.
void sweep_add_current(struct sweep_reader *reader);
// For `tune`: adds the own values of the conditions that only `points` has.
void sweep_add_current_of_points(struct sweep_reader *reader);
// Sets the current and fixed points of the sweep and of its conditions, once all are resolved.
void sweep_find_current(struct sweep_reader *reader, uint32_t n_conditions);

// Warns of each path of `set` that an axis replaces at every point.
void sweep_warn_of_replaced_sets(struct sweep_reader *reader);

// For a sensitivity sweep: finds the scenario's own values on the first axis.
void sweep_find_own_values(struct sweep_reader *reader);

// --- draft.c -------------------------------------------------------------------------------------

// The nodes of a draft, which messages call `name`. Returns NULL after an error.
struct scenario_node *sweep_draft_read(struct scenario_loader *loader, const char *name,
                                       const struct scenario_sweep_draft *draft);
// Those nodes as a sweep file.
const char *sweep_draft_print(struct scenario_loader *loader, const struct scenario_node *root);

// --- conditions.c --------------------------------------------------------------------------------

// Sets `is_condition` from the key `role`, or from the path.
void sweep_read_role(struct sweep_reader *reader, struct sweep_axis *axis);
// The condition of a combination of values. It is added if it is new.
struct sweep_condition *sweep_condition_of(struct sweep_reader *reader, const uint32_t *values);

// --- config_files.c ------------------------------------------------------------------------------

// A copy of a value of `config-file` whose paths the scenario can resolve. The paths of `node` are
// relative to the sweep file.
const struct scenario_node *sweep_config_node(struct sweep_reader *reader,
                                              const struct scenario_node *node);
// Makes the configuration of the flags the first shared setting, in place of that in `set`.
void sweep_add_given_config(struct sweep_reader *reader);
// The shortest form of a value's file names that no other value of the axis has.
const char *sweep_config_label(struct sweep_reader *reader, const struct sweep_axis *axis,
                               const struct sweep_value *value);

// --- failure.c -----------------------------------------------------------------------------------

// Reads `failure` and `longest-pause`, before the keys whose defaults depend on them.
void sweep_read_failure(struct sweep_reader *reader);
// The canonical word of the failure that a node names; "" after an error.
const char *sweep_failure_word(struct sweep_reader *reader, const struct scenario_node *node);
// Whether the sweep has a failure other than `none`, or an axis of failures.
bool sweep_adds_failure(const struct sweep_reader *reader);
// The override "faults=[...]" for the selected scenario.
// NULL if none is needed or the scenario is invalid. Reports the paths that it would override.
const char *sweep_failure_set(struct sweep_reader *reader, struct sweep_selection selection);
// Warns that no point has a fault, unless that was asked for, and that no point keeps a fault of
// `set`. All points must have been resolved.
void sweep_warn_of_failure(struct sweep_reader *reader, bool has_faults);

// A number with its unit; TEXT when it is none.
struct sweep_quantity sweep_quantity_parse(const char *text);
// Makes a size of a quantity whose text, such as "64m", was taken for minutes.
void sweep_quantity_as_size(const char *text, struct sweep_quantity *quantity);
const char *sweep_quantity_text(struct sweep_reader *reader, struct sweep_quantity quantity);
// The same as a node of the file that stands where `map` does.
const struct scenario_node *sweep_quantity_node(struct sweep_reader *reader,
                                                const struct scenario_node *map,
                                                struct sweep_quantity quantity);
const char *sweep_unit_text(enum sweep_unit unit); // "a duration"
// The nodes of `range` or `log`; how many, 0 after an error.
uint32_t sweep_generate_range(struct sweep_reader *reader, const struct scenario_node *map,
                              const struct scenario_node ***nodes);
uint32_t sweep_generate_log(struct sweep_reader *reader, const struct scenario_node *map,
                            const struct scenario_node ***nodes);
// `from` and `to` of a map, of one unit and from < to; false after an error.
bool sweep_bounds(struct sweep_reader *reader, const struct scenario_node *map, bool log,
                  struct sweep_quantity *from, struct sweep_quantity *to);
// Row i, column d of the Sobol sequence are at samples[i * dimensions + d], in 2^-30.
const uint32_t *sweep_sobol(struct sweep_reader *reader, uint32_t rows, uint32_t dimensions);
// The value at share x (in 2^-30) between two quantities.
int64_t sweep_between(int64_t from, int64_t to, uint32_t x, bool log);
// Rounds a sample between two quantities as people write numbers, as far as no two of its values
// become the same.
void sweep_round(struct sweep_reader *reader, struct sweep_quantity from, int64_t to,
                 int64_t *values, uint32_t count);

// --- expansion (sweep_expand.c) ------------------------------------------------------------------

void sweep_expand(struct sweep_reader *reader);
// Whether the listed values have few enough combinations. Reports it if not.
bool sweep_product_fits(struct sweep_reader *reader);
// Advances `values`, which starts with zeros, to the next combination of listed values. The last
// axis varies fastest. The index `n_listed` stands for an own value. False after the last one.
bool sweep_product_next(const struct sweep_reader *reader, uint32_t *values);
// The selection of the point with these values.
struct sweep_selection sweep_select_point(const struct sweep_reader *reader,
                                          const uint32_t *values);
// Whether a selection applies this axis.
bool sweep_selects(const struct sweep_reader *reader, struct sweep_selection selection,
                   uint32_t axis);
// The overrides that give the selected scenario, as for --set.
const char *const *sweep_list_sets(struct sweep_reader *reader, struct sweep_selection selection,
                                   uint32_t *count);
// Loads the selected scenario. `failure_set` is a result of sweep_failure_set, or NULL. `seed` may
// be NULL.
[[nodiscard]] int sweep_load(const struct sweep_reader *reader, struct sweep_selection selection,
                             const char *failure_set, const uint64_t *seed,
                             struct scenario *scenario);
// scenario_release, for memory's cleanup.
void sweep_release_scenario(void *scenario);
// A scenario in which one change has been made.
[[nodiscard]] int sweep_load_change(const struct sweep_reader *reader, uint32_t tree,
                                    const struct scenario_change *change,
                                    struct scenario *scenario);

// Loads with a test's wish: the allocation `fail_at` (from 1) fails; 0: none. `allocations` (may be
// NULL) receives how many there were. `text` NULL: read the file.
[[nodiscard]] int sweep_load_counted(struct scenario_sweep *sweep, const char *path,
                                     const char *text, size_t size, uint64_t fail_at,
                                     uint64_t *allocations);

// --- where.c -------------------------------------------------------------------------------------

// Compiles an expression over `axes`, which must outlive it; NULL after an error. `node` is where
// it stands, for messages.
const struct sweep_where_program *sweep_where_compile(struct scenario_loader *loader,
                                                      const struct scenario_axis *axes,
                                                      uint32_t n_axes,
                                                      const struct scenario_node *node);
// Evaluates it for the values with these indices.
bool sweep_where_holds(const struct sweep_where_program *program, const uint32_t *values);
// Writes the result of each comparison. Returns the length that was wanted, as snprintf does.
size_t sweep_where_explain(const struct sweep_where_program *program, const uint32_t *values,
                           char *text, size_t size);

#endif
