// SPDX-License-Identifier: GPL-3.0-or-later
//
// The reader of result databases for `sweep`, `report` and `recommend`: the points of one sweep (or
// all single runs) of a result database, with their axes, statistics and the few columns of each
// run that paired differences and the crash curve need. Read in one transaction; the database is
// never changed.
#ifndef RECOUP_DATABASE_GRID_GRID_H
#define RECOUP_DATABASE_GRID_GRID_H

#include <stdbool.h>
#include <stdint.h>

#include "database/database.h"
#include "experiment/run/backlog.h"
#include "experiment/run/bounds.h"
#include "experiment/run/cost.h"
#include "experiment/run/fault_counts.h"
#include "experiment/run/rules.h"
#include "experiment/statistics/compare.h"
#include "experiment/statistics/ratio.h"
#include "loader/sweep/sweep.h"
#include "models/result.h"
#include "sim/arena.h"
#include "util/scale.h"

#define GRID_AXES_MAX 64u
#define GRID_GROUPS_MAX 24u // values of an axis that figures tell apart; of more
#define GRID_GROUPS 12u     // so many shares
#define GRID_POINTS_MAX (UINT32_C(1) << 20)
#define GRID_NONE UINT32_MAX

// The metrics of the report. Statistics include failed and hung runs, except that these have no
// makespan and no outage.
enum grid_metric {
    GRID_LOST_WORK,
    GRID_DELAY, // the effective delay
    GRID_MAKESPAN,
    GRID_OUTAGE,
    GRID_LOG_LAG, // only shown; grid_compare and its relatives omit it
    GRID_BYTES,
    GRID_REQUESTS, // of all kinds, summed
    GRID_COST,
    GRID_METRICS
};

enum grid_broken { GRID_PLANNED, GRID_CRASHED, GRID_CUT, GRID_SKIPPED, GRID_DIFFERS, GRID_BROKEN };
// "not run yet", "crashed", "cut at a limit of wall-clock time", ...
const char *grid_broken_name(enum grid_broken broken);

struct grid_metric_fact {
    enum run_cost cost; // that holds it in a run
    enum model_metric_id id;
    enum model_metric_id usual; // in its place if the grid `has_usual_io`
    const char *title;          // "lost work"
    const char *axis;           // with its unit in words: "lost work (slot time)"
    enum model_quantity quantity;
};

const struct grid_metric_fact *grid_metric_fact(enum grid_metric metric);

struct grid_with { // a path that changes together with an axis, and its value
    const char *path, *text;
};

struct grid_setting { // a point's value on an axis, as stored
    const char *text;
    int64_t number;
    const struct hazard *flagged; // the rule that rejects the value, or NULL
    bool is_error;                // `lint` reports that rule as an error
    bool is_current;              // the scenario has it, with the fixes
    bool can_stop_logging;        // it is a snapshot pause below 1 s, under the profile of Flink
    struct grid_with *with;
    uint32_t n_with;
};

struct grid_verdict {          // what an earlier rule has stored about a point
    const char *name;          // NULL if it has stored none
    const char *rule, *reason; // may be ""
    bool is_recommended;
    bool is_common;              // it has the one setting for all conditions
    bool has_front, is_on_front; // whether it has stored the latter
};

struct grid_point {
    int64_t id;
    const char *label;        // "min-pause=30 s, storage=s3"; never empty
    const char *stored_label; // as in table `point`; may be empty
    const char *short_name;   // the number: "#12"
    const char *scenario;            // the name
    const uint32_t *values;          // per axis an index into its values; GRID_NONE: none
    struct grid_setting *settings;   // per axis
    uint32_t condition;              // index in the whole grid's `conditions`
    const char *job_arguments;       // as in table `point_origin`; may be ""
    // It has the values that the scenario has under this condition, without and with the fixes.
    bool is_current, is_fixed;
    bool has_own_condition;
    struct grid_verdict earlier;        // if the grid `has_earlier_rule`
    bool is_excluded;                   // by grid_select; it stays only to be compared with
    const struct run_observation *runs; // by seed
    // Of a pooled point: the points that it averages, in the order of their conditions.
    const struct grid_point *const *members;
    uint32_t n_members;
    double faultless_bytes, faultless_requests; // means; NAN if they were not measured
    uint32_t n_runs;
    // It has fewer runs than others of a race. Its means are scaled to those of a similar point.
    bool has_fewer_runs;
    double scaled_faultless_ns; // its mean duration without a fault; 0 if it is not scaled
    uint32_t n_omitted_runs;  // by grid_keep_first_runs; its violations and faults still count them
    uint32_t n_failover;      // runs with a failover
    uint32_t n_findings;      // runs with findings
    uint32_t n_bugs;          // runs with findings that no policy explains
    struct run_outcomes outcomes;
    bool lacks_heap_model;            // in any run; see grid_measures
    struct run_violation *violations; // most frequent first
    uint32_t n_violations;
    struct run_fault_counts faults;
    struct run_bound *bounds; // the statistical ones of its scenario, if it has runs
    uint32_t n_bounds;
    const struct hazard *flagged;  // a rule that rejects one of its settings or its heap, or NULL
    uint64_t heap_needed_bytes;    // the maximum of its runs; 0: not known
    uint64_t heap_estimated_bytes; // by the catalogue, whatever the seed; set with `flagged`
    uint64_t heap_stated_bytes;    // 0: none
    bool pending;                  // not checked yet; see grid_flag_points
    bool unchecked;                // its scenario could not be restored to check the settings
    uint32_t n_broken[GRID_BROKEN]; // planned runs without a result
    const char *command; // that makes its runs, without the seed; "" where it is not known
    struct run_spread all[GRID_METRICS];        // the mean is 0 if no run has the metric
    double causes[MODEL_CAUSE_COUNT];           // mean ns per run
    double finished_phases[MODEL_PHASE_COUNT];  // mean ns per failover of finished runs, or 0
    struct run_backlog backlog;                 // means per run
    // A selection sets the remaining members; see tuning/choice/front.h.
    const char *exclusion; // a rule's name or a few words on why it is not permitted; or NULL
    // It is permitted, and no other such point of its condition dominates it in lost work against
    // this metric.
    bool front[GRID_METRICS];
    bool is_near_front; // of bytes: dominated, but within noise
};

struct grid_id { // of a point
    int64_t id;
    uint32_t index;
};

struct grid_axis {
    int64_t id;
    const char *name;
    const char *path;
    const char *key;     // the Flink option that it varies, or NULL
    const char *unused;  // a sentence if no point's cluster uses that option; otherwise NULL
    bool acts_on_delay;  // that is a timeout
    bool is_log_setting; // it is the snapshot pause, the flush interval or the buffer size
    bool is_condition;   // it describes the circumstances, and is not a setting to choose
    enum scenario_axis_kind kind;
    const char *unit;
    enum model_quantity quantity;
    bool numeric; // every value is a number
    uint32_t n_values;
    const char **texts; // ascending by number, else in the order of the points
    const double *numbers;
    // For figures: the values themselves, or where there are too many numbers to be told apart
    // equal shares of them, "1 s to 2.3 s". No group where there are too many that are no numbers.
    uint32_t n_groups;
    const uint32_t *group_of; // of each value
    const char **group_texts;
    const double *group_numbers; // the middle value
};

// The name of an axis in tables and charts.
const char *grid_axis_title(const struct grid_axis *axis);

struct grid_crash { // the first failover of a run
    uint32_t point;
    double at_ns;
    double delay_ns; // NAN where not computed
    double lost_ns;
};

struct grid_condition {     // one combination of values of the axes that are conditions
    const char *label;      // "size=240"; "" without such axes
    const uint32_t *points; // ascending indices in the whole grid
    uint32_t n_points;
    bool is_own; // the scenario has these values
    // These points alone, in the same order, with only their values on the axes. It has no crashes
    // and no conditions, unless it is the only one and so the whole grid.
    struct grid *grid;
};

struct grid {
    struct sim_arena arena; // owns everything below
    struct database database;
    // All queries use this handle, which keeps their first error (database/query.h). The
    // conditions and pools of a grid share it. Functions that return a SQLite code return that.
    struct database *queries;
    const char *where; // SQL over `point`: which ones
    const char *name;  // of the sweep, or of what the single runs have in common
    const char *about;
    const char *key; // of the sweep; "" for single runs
    bool is_sweep;
    bool is_stratified;
    // Bytes, requests and price are those of the fault-free runs. The work that a failure repeats
    // would inflate them, and a hung run would count as a saving.
    bool has_usual_io;
    bool is_borrowed;  // the database's connection belongs to someone else
    bool is_stepwise;  // as in struct scenario_replications
    bool is_selection; // grid_where or grid_pool made it, so no stored decision applies
    const struct grid *source;   // of a pooled grid: the one that has its members; or NULL
    bool is_interrupted;         // the process that made it has not reached its end
    // It has fewer points or runs than its definition, with its sensitivity sweeps.
    bool lacks_runs;
    const char *resume_command; // "" if it is not known
    const char *arguments;      // as in struct database_plan_options; "" or NULL if not known
    uint32_t model;             // the version that simulated a sweep; 0 for single runs
    const char *source_digest;  // of a sweep; "" or NULL if it has none
    bool mixes_sources;         // single runs have several digests
    bool changes_faults;        // as in struct scenario_sweep, like the next
    uint32_t n_replaced_faults;
    bool has_fixes;        // under its key `fixes`
    uint32_t n_fixed_rules; // as in struct scenario_sweep; 0 if it is not known
    bool is_hardened;      // its points have that profile, so no option of Flink follows from them
    bool has_earlier_rule; // than DATABASE_SELECTION_VERSION
    // Only sweep_jobs_compare sets these three, and not in the grids of the conditions.
    bool has_changed_job;
    bool lacks_job; // its files were not found, so they may have changed
    char today[UTIL_DATE_TEXT];
    bool is_advised;       // as in struct scenario_sweep, like the next two
    bool accepts_duplicates;
    bool adds_current;
    uint64_t accepted_causes; // by the job's files; `accepts_duplicates` decides on SINK-TWICE
    uint32_t tuning;  // as in struct scenario_replications
    // The runs of every point, and those of the points that could win a race. The latter is 0
    // unless the sweep is raced.
    uint32_t least_runs, raced_runs;
    // If the points of a tuning sweep can differ in their runs: the same points with only their
    // first `least_runs`. Otherwise NULL.
    struct grid *first;
    bool has_first_runs_only; // as in such a grid
    uint32_t current; // the point with the scenario's own values; or GRID_NONE
    uint32_t fixed;   // the same with the sweep's fixes; `current` if it has none
    // Of a sensitivity sweep: the stored texts of the values on its first axis that the scenario
    // has without and with the fixes, or "".
    bool is_sensitivity;
    const char *current_value, *fixed_value;
    struct grid *sensitivities; // of this sweep; they share its connection
    uint32_t n_sensitivities;
    bool hides_sensitivities; // grid_select has excluded their condition
    uint32_t n_axes;
    struct grid_axis *axes;
    uint32_t n_points;
    struct grid_point *points;
    struct grid_id *ids;   // ascending
    uint32_t n_conditions; // at least 1, in the order of their values
    struct grid_condition *conditions;
    uint64_t n_runs;
    uint64_t n_failover_runs;
    uint64_t n_bugs;
    struct run_outcomes outcomes;
    uint64_t n_broken[GRID_BROKEN];
    bool common_seeds;    // every point has the same seeds
    const char *versions; // "0.1.0"
    const char *builds;   // compilers and libraries
    const char *started;  // first and last start of a run, UTC; ""
    const char *ended;
    // The point with the least lost work among those with the fewest bad runs, or GRID_NONE. It
    // is a reference for the charts, and recommends nothing.
    uint32_t least_lost_work;
    uint32_t worst; // most lost work
    uint32_t n_crashes;
    struct grid_crash *crashes;
    uint32_t causes[MODEL_CAUSE_COUNT]; // those that occurred, most lost work first
    uint32_t n_causes;
};

struct grid_setup { // what a point was simulated with
    // The type that the sweep selected. Otherwise that of the JobManager's fault or the first one,
    // or SCENARIO if a fault is repeated or several strike the JobManager.
    enum scenario_failure_type failure;
    uint32_t n_faults;
    bool adds_failure; // `failure` is the first fault, and has a random time
    // A phrase such as "at 12 min" if all runs fail at the same moment; otherwise "".
    char moment[48];
};

enum grid_status {
    GRID_OK,
    GRID_USAGE,  // no such sweep, or several: exit code 2
    GRID_OUTSIDE // the file: exit code 7
};

// Reads the database at `path`. `sweep` is a name or the beginning of a key; NULL: the only sweep,
// or all single runs when there is none. Returns GRID_OK; else `grid->database.message` says
// why. To be released in both cases.
enum grid_status grid_read(struct grid *grid, const char *path, const char *sweep);
// The same, but single runs must belong to one scenario.
enum grid_status grid_read_one(struct grid *grid, const char *path, const char *sweep);
// Reads the sweep with this row id from an open database, which must outlive the grid. It may
// have no runs. Returns a SQLite code. To be released in all cases.
int grid_read_open(struct grid *grid, const struct database *database, int64_t sweep_id);
// The same without its sensitivity sweeps, which take most of the time.
int grid_read_alone(struct grid *grid, const struct database *database, int64_t sweep_id);
// The index of the point with this row id, or GRID_NONE.
uint32_t grid_point_index(const struct grid *grid, int64_t id);
// Reads any metric for the runs of a point, in their order. Returns a SQLite code.
int grid_read_metric(const struct grid *grid, const struct grid_point *point,
                     const struct model_metric *metric, struct run_weighted *values);
// Appends the resolved scenario of a point. Returns a SQLite code.
int grid_read_scenario(const struct grid *grid, const struct grid_point *point,
                       struct util_text *canonical);
// Gets what a point's runs were simulated with. Returns a SQLite code.
int grid_read_setup(const struct grid *grid, const struct grid_point *point,
                    struct grid_setup *setup);
// Reduces the grid to the points that a `where` expression selects, and to the current points of
// their conditions. `where` must be zeroed, receives the errors of `text`, and is to be released.
// Any other error is in `grid->database.message`.
enum grid_status grid_where(struct grid *grid, const char *text, struct scenario_where *where);
// Replaces the points by those of `first`, if there is such a grid, so that all have the same
// seeds.
void grid_keep_first_runs(struct grid *grid);
// The number of replications that a point has ended, with or without a result.
uint32_t grid_count_ended(const struct grid_point *point);
// Makes a grid whose points are the means over all values of some conditions. `is_pooled` marks
// their axes. A setting that lacks runs under one of those values is left out, so the result may
// have no points. It borrows from `source`, and is to be released.
void grid_pool(struct grid *pooled, const struct grid *source, const bool *is_pooled);
// The same for the axes that a list such as "scenario,storage" names. `source->database.message`
// has any error.
enum grid_status grid_pool_named(struct grid *pooled, struct grid *source, const char *names);
// The source of a pooled grid, and any other one itself.
const struct grid *grid_unpooled(const struct grid *grid);
// Whether all runs of a point measure a metric. If not, the database has NULL or 0 for it.
bool grid_measures(const struct grid_point *point, const struct model_metric *metric);
// Whether the runs of a point have the faults of its scenario, and no failure type.
bool grid_has_own_faults(const struct grid *grid, const struct grid_point *point);
// Sets `is_interrupted` in a grid and its conditions.
void grid_set_interrupted(struct grid *grid, bool is_interrupted);
void grid_release(struct grid *grid); // accepts a zeroed one

// A value of an axis in words: as it is written, or in three digits where a sample has so many that
// nobody compares them one by one.
const char *grid_value(const struct grid_axis *axis, uint32_t value, char buffer[UTIL_UNITS_SIZE]);

// The same value as it is stored, which may differ from its label.
const char *grid_stored_value(const struct grid *grid, uint32_t axis, uint32_t value);

// Whether a run of the point needs more than the stated heap, or else than the assumed one.
bool grid_exceeds_heap(const struct grid_point *point);
// The larger of the need of its runs and the estimate.
uint64_t grid_heap_need_bytes(const struct grid_point *point);
// Whether the runs of a point miss a statistical bound.
bool grid_misses_bound(const struct grid_point *point);

// Appends a point's bad outcomes and mean costs, as run_summary_describe does.
void grid_describe(const struct grid_point *point, const struct util_style *style,
                   struct util_text *text);
// If all runs are weighted, appends "the history, per run" with the share and the delay of its
// hits. Otherwise returns false.
bool grid_describe_history(const struct grid *grid, struct util_text *text);
// Describes a metric in the runs that `filter` selects (enum run_filter).
struct run_spread grid_summarize(const struct grid_point *point, enum grid_metric metric,
                                 unsigned filter);

// Describes the duration that the finished runs of a point would have had without their faults.
struct run_spread grid_summarize_faultless(const struct grid_point *point);

// Whether runs are missing at random, as in a shard, so that the points have different seeds.
bool grid_has_gaps(const struct grid *grid);

// A copy in the grid's memory.
const char *grid_copy(struct grid *grid, const char *string);

// Where the interval begins, as it is shown: a mean of values of which none is below 0 is not below
// it, either.
double grid_shown_low(const struct run_spread *estimate);
// The number of axes in which two points differ.
uint32_t grid_distance(const struct grid *grid, const struct grid_point *a,
                       const struct grid_point *b);
// The same from the grid's `fixed` point; 0 if it has none.
uint32_t grid_count_changes(const struct grid *grid, const struct grid_point *point);
// Describes the differences a - b in the pairs of which `filter` selects both runs.
struct run_spread grid_difference(const struct grid_point *a, const struct grid_point *b,
                                  enum grid_metric metric, unsigned filter);
// Compares one metric of two points, in the runs with common seeds.
struct stats_difference grid_compare_metric(const struct grid_point *baseline,
                                            const struct grid_point *candidate,
                                            enum grid_metric metric);
// The share by which the candidate prolongs the run without a failure.
double grid_slowdown(const struct grid_point *baseline, const struct grid_point *candidate);
// Returns whether point a has clearly less of the metric than point b (stats_is_clear).
bool grid_clearly_less(const struct grid *grid, uint32_t a, uint32_t b, enum grid_metric metric);
// The points that are averaged: `points` are n indices. Over the seeds that all have when they
// share them, else as independent means.
void grid_average(const struct grid *grid, const uint32_t *points, uint32_t n,
                  enum grid_metric metric, struct run_spread *estimate);

struct grid_totals {
    uint64_t runs, failover_runs;
};

// Counts the runs of a sweep together with those of its sensitivity sweeps.
struct grid_totals grid_count_runs(const struct grid *grid);

// Loads a scenario that has only the `expect` of a point. It must be released in any case.
void grid_read_expectations(const struct grid *grid, const struct grid_point *point,
                            struct scenario *scenario);

// The axis with this name, or the only one with this title or path; otherwise GRID_NONE.
uint32_t grid_find_axis(const struct grid *grid, const char *name);

#endif
