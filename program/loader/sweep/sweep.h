// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sweep files (docs/sweeps.md): one scenario, some of its paths as axes, and how often each
// combination is run. Loading a sweep expands it: every point is resolved and checked as the
// scenario that it is, so that nothing is left to fail once runs have begun.
#ifndef RECOUP_LOADER_SWEEP_SWEEP_H
#define RECOUP_LOADER_SWEEP_SWEEP_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include "loader/metrics.h"
#include "loader/scenario.h"
#include "loader/sweep/draft.h"

#define SCENARIO_SWEEP_AXES_MAX 16u        // sampled ones included
#define SCENARIO_SWEEP_WITH_MAX 16u        // paths that move with one axis
#define SCENARIO_SWEEP_VALUES_MAX 10000u   // of one axis
#define SCENARIO_SWEEP_PRODUCT_MAX 200000u // combinations, before `where`
#define SCENARIO_SWEEP_POINTS_MAX 20000u   // after it
#define SCENARIO_SWEEP_REPLICATIONS_MAX 1000000u
#define SCENARIO_SWEEP_SETTINGS_MAX 256u // paths under `set`, and under `fixes`
#define SCENARIO_SWEEP_SENSITIVITIES_MAX 16u
#define SCENARIO_SWEEP_NO_POINT UINT32_MAX
#define SCENARIO_SWEEP_FIXES_AXIS "fixes"        // name and path of the axis that `fixes` adds
#define SCENARIO_SWEEP_FAILURE_AXIS "failure"    // the path of an axis of failure types
#define SCENARIO_SWEEP_CONFIG_AXIS "config-file" // the path of an axis of Flink configurations
#define SCENARIO_SWEEP_OWN_CONFIG "as-written"   // the value that `tune` adds to such a setting
#define SCENARIO_SWEEP_KEY_SIZE 33u              // 32 hexadecimal digits and a zero

enum scenario_axis_kind {
    SCENARIO_AXIS_TEXT,  // storage classes, profiles, maps, lists, files: no number
    SCENARIO_AXIS_NS,    // durations
    SCENARIO_AXIS_BYTES, // sizes, and sizes per second
    SCENARIO_AXIS_COUNT, // integers, and nano-USD
    SCENARIO_AXIS_NANO   // decimal numbers and percentages, in 1e-9 (50% is 500,000,000)
};

struct scenario_axis_value {
    const char *text;              // canonical: "30 s", "hdfs", "{exponential: {mean: 10 s}}"
    const char *label;             // `label:` of the file, else the text without blanks: "30s"
    int64_t number;                // by the axis's kind; 0 for TEXT
    uint32_t line;                 // where it stands in the sweep file, from 1
    const char *written;           // as in the sweep file, which `where` accepts too; may be NULL
    const char *const *with_texts; // the canonical value of each of the axis's `with_paths`
};

struct scenario_axis {
    const char *name; // unique in the sweep: `name:`, else the path's last key
    const char *path; // "config.job-event.store.write-buffer.flush-interval"; "scenario" for files
    enum scenario_axis_kind kind;
    const char *unit; // as written behind its numbers: "ns", "b", "b/s", "nano-usd", "%", or ""
    bool sampled;     // an axis of `sobol`
    const struct scenario_axis_value *values;
    uint32_t n_values;
    bool is_condition;             // its values are given, and never chosen; otherwise a setting
    const char *const *with_paths; // the paths of `with`
    uint32_t n_with;
    bool with_needs_fixes; // they are those of `with-fixes`
    bool is_plain;         // it could get `with`: it has none, and lists all its values itself
};

// Whether `name` is the last two or more keys of an axis's path, as tables show them.
bool scenario_path_is_called(const char *path, const char *name);

// One combination of values of the condition axes. Each point can be
// SCENARIO_SWEEP_NO_POINT.
struct scenario_condition {
    uint32_t current_point; // equals the scenario with only the condition's values applied
    uint32_t fixed_point;   // the same with `fixes`
    // By axis: the index of the value that the scenario has with `fixes`; or UINT32_MAX.
    uint32_t own_values[SCENARIO_SWEEP_AXES_MAX];
    const char *const *sets; // give that scenario, as for --set; without the sweep's `failure`
    uint32_t n_sets;
};

struct scenario_point {
    const uint32_t *values;  // for each axis the index of its value
    const char *label;       // "min-pause=30s, store=s3"; "all" where there is no axis
    const char *scenario;    // path of its scenario file, usable from the current folder
    const char *const *sets; // what `recoup run SCENARIO --set ...` needs to be this point
    uint32_t n_sets;
    uint32_t n_own_sets;     // the first ones, without those of `failure`
    const char *failure_set; // the last of `sets` if it comes from `failure`; otherwise NULL
    char key[SCENARIO_SWEEP_KEY_SIZE];     // hash of the resolved scenario without its seed; "" for
                                           // an excluded point, which is never resolved
    char content[SCENARIO_SWEEP_KEY_SIZE]; // the same, with traces by what they hold and not by
                                           // their names: equal ones run the same
    uint64_t setup;     // equal for points whose runs can share their beginning; not stored
    uint32_t condition; // the index in the sweep's `conditions`; 0 for an excluded point
};

struct scenario_replications {
    bool until; // without it or `is_raced`, every point has `at_least` runs
    // Every point has `at_least` runs, and those that could win have `at_most`. The caller sets it.
    bool is_raced;
    // With `tune`: the number of runs of a point. Otherwise 0.
    uint32_t tuning;
    // `one-at-a-time`: a point runs only when the search reaches it.
    bool is_stepwise;
    bool is_default; // neither the file nor a flag gives their number
    uint32_t at_least;
    uint32_t at_most;
    uint32_t batch; // `until`: the interval is looked at after at_least runs, then every batch
    const struct model_metric *metric; // `until`; else NULL
    bool relative;                     // half_width is a share of the mean
    int64_t half_width;                // in 1e-9, or in the metric's unit
    int64_t confidence_nano;           // 950,000,000 for 95%
};

struct scenario_sweep {
    const char *path; // of the sweep file, as given
    const char *file_text; // the sweep file that a draft equals; otherwise NULL
    const char *name;
    const char *about;      // may be ""
    const char *scenario;   // path of the scenario file, usable from the current folder; "" where
                            // an axis names the files
    const char *where_text; // "" without one
    const struct scenario_axis *axes;
    uint32_t n_axes;
    const struct scenario_point *points; // the last axis varies fastest, then explicit points
    uint32_t n_points;
    const struct scenario_point *excluded; // combinations for which `where` is false
    uint32_t n_excluded;
    struct scenario_replications replications;
    bool common;             // random numbers: false is `independent`
    bool stratified;         // they are common, and chosen by model_stratified_seed
    uint64_t seed;           // the master seed
    const char *const *sets; // of `set`, `limits` and `failure`, as for --set
    uint32_t n_sets;
    uint32_t n_own_sets;     // the first ones, without that of `failure`
    int64_t pause_ns;        // of `longest-pause`; 0: not given
    bool is_advised;         // by `fixes: advised`; it has no fixes before scenario_sweep_add_plan
    bool accepts_duplicates; // the caller sets it if the user or the job does
    char today[UTIL_DATE_TEXT]; // the caller sets it, as in struct scenario_overrides
    // The caller may set both, by tuning/stored/jobs.h: the identity of all its jobs, and a JSON
    // array of those that a reader can load again.
    const char *identity, *jobs;
    bool adds_current; // by that key or by `tune`: the scenario's own values are among the points
    const char *const *fixes; // of `fixes`, likewise
    uint32_t n_fixes;
    uint32_t n_fixed_rules; // the caller sets it if it has advised those
    struct scenario_sweep *sensitivities; // the sweeps of `sensitivity`
    uint32_t n_sensitivities;
    // Of such a sweep: the name of the file's own sweep, and the values of its first axis that the
    // scenario has without and with the fixes. Otherwise NULL.
    const char *parent, *current_value, *fixed_value;
    // The key of the scenario with `sets` alone, or "" if that is not valid.
    char current_key[SCENARIO_SWEEP_KEY_SIZE];
    uint32_t current_point; // has that key; or SCENARIO_SWEEP_NO_POINT
    uint32_t fixed_point;   // the same with `fixes`
    // The conditions that have points, in the order of their first points. A sweep without
    // condition axes has one.
    const struct scenario_condition *conditions;
    uint32_t n_conditions;
    uint32_t own_condition;     // equals the unchanged scenario; or SCENARIO_SWEEP_NO_POINT
    bool changes_faults;        // the failure of some point differs from the scenario's own faults
    uint32_t n_replaced_faults; // the most that such a failure replaces
    int64_t wall_time_ns;       // limit of one run; 0: none. (Those of virtual time and events are
                                // part of each point: stop-at and events-max.)
    int64_t memory_bytes;       // the same; 0: the machine's share
    const struct scenario_message *warnings;
    uint32_t n_warnings;
    const struct scenario_message *errors; // filled when loading fails
    uint32_t n_errors;
    bool errors_cut;
    void *memory; // owns everything above
};

// Loads and expands the sweep file at `path`. Returns SCENARIO_OK, SCENARIO_INVALID (`errors` says
// why: the sweep file's line where a value does not load) or SCENARIO_ENOMEM. `sweep` is always to
// be released. Nothing of it changes afterwards; what the files say later does not matter.
[[nodiscard]] int scenario_sweep_load(struct scenario_sweep *sweep, const char *path);
// The same from text in memory; `file` is the name used in messages and the folder of paths.
[[nodiscard]] int scenario_sweep_parse(struct scenario_sweep *sweep, const char *file,
                                       const char *text, size_t size);
// Converts the file at `path` to a scenario if it is a recorded job. Leaves both texts empty for
// any other file. Returns a warning about the job, or NULL.
typedef const char *scenario_importer(const char *path, struct util_text *scenario,
                                      struct util_text *errors);
// What the command line overrides in a sweep file.
struct scenario_sweep_flags {
    // Its type unless that is SCENARIO_FAILURE_COUNT, and its pause unless that is 0. May be NULL.
    const struct scenario_failure *failure;
    // A Flink configuration and its overlays, relative to the sweep file.
    const char *const *config_paths;
    uint32_t n_config_paths;
    const char *const *sets;      // follow those of `set`
    uint32_t n_sets;
    uint32_t replications; // unless that is 0
    const uint64_t *seed;  // may be NULL
    bool is_advised;
    // Axes of the form PATH=V1,V2, for a sweep that has none. They are only checked, for the errors
    // that no fix could remove, and the sweep gets nothing but its messages and its axes.
    const char *const *varied;
    uint32_t n_varied;
};
struct scenario_sweep_source {                // only `path` is required
    const char *path;                         // of the file; of a draft, its name in messages
    const struct scenario_sweep_draft *draft; // takes the place of the file
    // The advised fixes: a map that can have the keys `set`, `fixes` and `axes`. Each of those axes
    // replaces the values of the sweep's own axis for its option.
    const struct scenario_sweep_draft *plan;
    scenario_importer *importer;
    const struct util_held *held; // as in struct scenario_overrides; must outlive the sweep
    struct scenario_sweep_flags flags;
};
// Loads a sweep from any such source. Returns as scenario_sweep_load does.
[[nodiscard]] int scenario_sweep_import(struct scenario_sweep *sweep,
                                        const struct scenario_sweep_source *source);
// Loads an advised sweep again, from the text that it has read. `source` is that of the first load,
// with a plan.
[[nodiscard]] int scenario_sweep_add_plan(struct scenario_sweep *sweep,
                                          const struct scenario_sweep_source *source);
void scenario_sweep_release(struct scenario_sweep *sweep); // accepts a zeroed sweep

// --- roles ---------------------------------------------------------------------------------------

// Whether an axis with this path and without `role` is a setting: one Flink option, one policy, or
// the axis of `fixes`. Any other axis is a condition.
bool scenario_path_is_setting(const char *path);

// Whether a point is an extra one without the fixes of its sweep.
bool scenario_point_lacks_fixes(const struct scenario_sweep *sweep, uint32_t point);

// --- runs ----------------------------------------------------------------------------------------

// The scenario of a point, ready to run, with `seed`. One load serves all runs of a point: between
// them scenario_reseed changes the seed. `sweep` must outlive `scenario`, which is always to be
// released. Files that the scenario names by path (a `trace:`) are read again; SCENARIO_INVALID
// with a message when what they say has changed.
[[nodiscard]] int scenario_point_load(const struct scenario_sweep *sweep,
                                      const struct scenario_point *point, uint64_t seed,
                                      struct scenario *scenario);

// Replication r's seed, 0 to 2^63 - 1. Under common random numbers it is the same for every point,
// else it comes from the point's key; never from a position, so that points and values may be
// inserted without changing any other run.
uint64_t scenario_replication_seed(const struct scenario_sweep *sweep,
                                   const struct scenario_point *point, uint32_t replication);
// "common", "independent" or "stratified".
const char *scenario_sweep_random_numbers(const struct scenario_sweep *sweep);
// H(master, r) and H(master, key, r): XXH3-64 of "recoup replication", the master seed, the key
// (32 digits) if there is one, and r, integers as 8 bytes little-endian, masked to 63 bits.
uint64_t scenario_seed_common(uint64_t master, uint32_t replication);
uint64_t scenario_seed_independent(uint64_t master, const char *point_key, uint32_t replication);

// The hash of a resolved scenario (struct scenario's `canonical`), its seed left out.
void scenario_point_key(const char *canonical, char key[SCENARIO_SWEEP_KEY_SIZE]);

// --- filters (`where` and --where) ---------------------------------------------------------------

// An expression over the axes of one sweep, parsed and typed.
struct scenario_where {
    const struct scenario_message *errors;
    uint32_t n_errors;
    void *memory;
};

// Parses `text`; `name` is what messages call it ("--where"). Returns as scenario_sweep_load does.
// `where` is always to be released; `sweep` must outlive it.
[[nodiscard]] int scenario_where_parse(struct scenario_where *where,
                                       const struct scenario_sweep *sweep, const char *name,
                                       const char *text);
// The same for axes from elsewhere, which must outlive `where`. It reads their name, kind and unit,
// and the text, label and number of their values.
[[nodiscard]] int scenario_where_parse_axes(struct scenario_where *where,
                                            const struct scenario_axis *axes, uint32_t n_axes,
                                            const char *name, const char *text);
// Evaluates the expression. It reads only `point->values`.
bool scenario_where_holds(const struct scenario_where *where, const struct scenario_point *point);
void scenario_where_release(struct scenario_where *where); // accepts a zeroed one

// Why the sweep's own `where` excludes a point, as a sentence: "flush-interval <= min-pause: 1 min
// <= 30 s is false". Terminated; returns the length that was wanted, as snprintf does.
size_t scenario_point_excluded_text(const struct scenario_sweep *sweep,
                                    const struct scenario_point *point, char *text, size_t size);

// --- looking before running ----------------------------------------------------------------------

// One line per axis: name, path, number of values, the values.
void scenario_sweep_print_axes(const struct scenario_sweep *sweep, struct util_text *out);
// Appends the command that runs a point, quoted for a shell, without "recoup" and the seed.
void scenario_point_command(const struct scenario_point *point, struct util_text *text);

// Every key of a sweep file: as text, as docs/reference/sweep.md, as the JSON Schema
// scenarios/sweep-schema.json (`recoup list sweep`). 0 or -1.
[[nodiscard]] int scenario_sweep_print_keys(FILE *out);
[[nodiscard]] int scenario_sweep_print_markdown(FILE *out);
[[nodiscard]] int scenario_sweep_print_schema(FILE *out);

#endif
