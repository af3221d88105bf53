// SPDX-License-Identifier: GPL-3.0-or-later
//
// Baselines: what the runs of one scenario gave when somebody accepted it. One file a scenario,
// read as strictly as a scenario, with the same messages; written by
// commands/check/baseline_text.h.
//
//     version: 9                           # of this format
//     baseline: trim                       # the scenario's name
//     reasons:                             # of every change that was accepted, the oldest first
//       - {why: First., bad-runs: 0%, lost-work: 1.2 slot-h, ..., seeds: 1, model: 1, recoup:
//       0.1.0}
//     scenario: 32 hex digits              # what it meant, whatever its seed
//     passed-as: 32 hex digits             # the job's identity; '' unless it passed its check
//     scenario-file: ../ci/trim.yaml       # relative to this folder; '' if it is no file
//     not-simulated: ['taskmanager.memory.process.size = 8g']
//     file-values: {cluster.slots: '2'}    # `shown` of struct scenario_tried_value; optional
//     recoup: 0.1.0                        # that made the runs
//     model: 1                             # the version of the model in it (models/version.h)
//     source-digest: '16 hex digits'       # of that program; optional
//     runs:                                # one a seed
//       - seed: 1
//         state: FINISHED
//         events: 718
//         fingerprint: 32 hex digits
//         layers: {F1: 32 hex digits, ..., F6: 32 hex digits}
//         spacing: 32                      # events between two points
//         points: [16 hex digits, ...]     # rolling hashes: 8 of F1 and F2, 8 of F3 and F4
//     metrics:                             # one value a run, in integers of the metric's unit
//       makespan: {values: [180406452504], better: lower, tolerance: 0%, gate: true}
//
// A statistical baseline has these keys in place of `runs` and `metrics`:
//
//     tolerances: {failed-runs: 10%, ...}
//     longest-pause: 30 s                  # of the failure type `paused`
//     own-outcome: finished                # of the scenario's own run
//     wrong-output-causes: [SINK-TWICE]    # in any run
//     settings: {config.heartbeat.timeout: 20 s, job: digest, ...}
//     known-issues: [STOP, STOP env.java.opts.jobmanager]
//     failures:                            # every failure type, with the same seeds
//       killed:                            # seed, outcome and the other measures of each run
//         - [4711, finished, 491000000000, 29340000000000, 5127000, 690, 412]
//
// Its reasons have `runs` in place of `seeds`. A file of any earlier version fills the same struct,
// and only baseline.c knows those versions.
#ifndef RECOUP_LOADER_BASELINE_H
#define RECOUP_LOADER_BASELINE_H

#include "loader/failure.h"
#include "loader/metrics.h"

#define SCENARIO_BASELINE_VERSION 9u // that is written; all from 1 on are read
#define SCENARIO_BASELINE_CRASHES_MIN 2u
#define SCENARIO_BASELINE_CRASHES_MAX 5000u // so that the file stays below the loader's limit
#define SCENARIO_BASELINE_RUNS_MAX 64u
#define SCENARIO_BASELINE_POINTS_MAX 32u
#define SCENARIO_BASELINE_WHY_MAX 500u // bytes of one reason
#define SCENARIO_BASELINE_DIGEST 33u

enum scenario_mean {
    SCENARIO_MEAN_BAD_RUNS,
    SCENARIO_MEAN_LOST_WORK,
    SCENARIO_MEAN_DELAY,
    SCENARIO_MEAN_WORKER_LOSS, // the lost work after a TaskManager loss
    SCENARIO_MEAN_BYTES,
    SCENARIO_MEAN_REQUESTS,
    SCENARIO_MEAN_COUNT
};

struct scenario_mean_info {
    const char *key, *suffix; // in a baseline: "delay" and " min"
    const char *title, *unit; // in tables
    const char *field;        // in JSON
    double unit_size;         // in the unit of that field
};

struct scenario_baseline_means {
    uint32_t runs; // of each failure type, or the number of single seeds; 0: there are no means
    bool is_of_seeds;
    uint32_t model;
    bool is_known[SCENARIO_MEAN_COUNT];
    int64_t values_nano[SCENARIO_MEAN_COUNT]; // in 1e-9 of their units
};

struct scenario_baseline_reason {
    const char *recoup;
    const char *why;
    struct scenario_baseline_means means;
};

struct scenario_baseline_point {
    uint64_t events;
    uint32_t order;     // of F1 and F2
    uint32_t behaviour; // of F3 and F4
};

struct scenario_baseline_run {
    uint64_t seed;
    enum model_job_state state;
    uint64_t events;
    char fingerprint[SCENARIO_BASELINE_DIGEST];
    char layers[6][SCENARIO_BASELINE_DIGEST];
    uint64_t spacing;
    const struct scenario_baseline_point *points;
    uint32_t n_points;
};

struct scenario_baseline_metric {
    const struct model_metric *metric;
    const char *better;     // "lower", "higher" or "neither"
    int64_t tolerance_nano; // of the accepted value, in 1e-9
    bool gate;              // a change for the worse beyond the tolerance fails
    const int64_t *values;  // by run
};

// What a statistical baseline records of each run, in the order of its columns.
enum scenario_measure {
    SCENARIO_MEASURE_OUTCOME, // enum model_outcome
    SCENARIO_MEASURE_DELAY,   // effective delay, ns
    SCENARIO_MEASURE_LOST_WORK,
    SCENARIO_MEASURE_BYTES,
    SCENARIO_MEASURE_REQUESTS,
    SCENARIO_MEASURE_RECOVERED, // subtasks; the only measure without a tolerance
    SCENARIO_MEASURE_DURATION,  // without faults, ns; recorded only for SCENARIO_FAILURE_NONE
    SCENARIO_MEASURE_COUNT
};

// A tolerance has the index of its measure. TRADE replaces those of bytes and requests when a
// change reduces lost work.
#define SCENARIO_TOLERANCE_TRADE 5u
#define SCENARIO_TOLERANCE_COUNT 7u

struct scenario_baseline_crash {
    uint64_t seed;
    int64_t values[SCENARIO_MEASURE_COUNT];
};

struct scenario_baseline_setting {
    const char *path;
    const char *value;
};

struct scenario_baseline_list {
    const char *const *items;
    uint32_t count;
};

struct scenario_baseline {
    const char *path;
    bool is_outdated;                          // the file has an earlier format
    bool has_plain_starts;                     // in a history, because its model had no others
    bool has_spared_starts;                    // under its failure types, which lack the history
    const char *scenario_file;                 // "" if it is unknown
    struct scenario_baseline_list unsimulated; // "KEY = VALUE"
    bool lists_unsimulated;                    // otherwise that list is unknown
    const struct scenario_baseline_setting *file_values;
    uint32_t n_file_values;
    bool lists_file_values; // otherwise they are unknown
    const char *name;
    char scenario[SCENARIO_BASELINE_DIGEST];
    const char *passed_as; // the identity of the job; "" unless it is known to have passed
    const char *recoup;
    uint32_t model;
    const char *source_digest; // "" if the file has none
    const struct scenario_baseline_reason *reasons;
    uint32_t n_reasons;
    const struct scenario_baseline_run *runs;
    uint32_t n_runs;
    const struct scenario_baseline_metric *metrics;
    uint32_t n_metrics;
    // The runs of each failure type. 0: the baseline is not statistical, and the members below are
    // unused.
    uint32_t n_crashes;
    uint32_t n_failure_types; // the first ones
    const struct scenario_baseline_crash *crashes[SCENARIO_FAILURE_COUNT];
    int64_t pause_ns;
    struct scenario_baseline_list known_issues;
    bool lists_known_issues; // otherwise that list is unknown
    const struct scenario_baseline_setting *settings;
    uint32_t n_settings;
    int64_t tolerances_nano[SCENARIO_TOLERANCE_COUNT];
    enum model_outcome own_outcome; // MODEL_OUTCOME_COUNT if it is unknown
    struct scenario_baseline_list wrong_output_causes;
    struct scenario holder; // its errors are the messages of a file that is wrong
};

// Loads a file. Returns SCENARIO_OK; SCENARIO_INVALID: `holder.errors` says why (also that it
// cannot be read); SCENARIO_ENOMEM. Always to be released.
[[nodiscard]] int scenario_baseline_load(struct scenario_baseline *baseline, const char *path);
// The same from memory; `file` is the name used in messages.
[[nodiscard]] int scenario_baseline_parse(struct scenario_baseline *baseline, const char *file,
                                          const char *text, size_t size);
void scenario_baseline_release(struct scenario_baseline *baseline); // accepts a zeroed one

// Describes a mean.
const struct scenario_mean_info *scenario_mean_info(enum scenario_mean mean);
// Whether a list has this item.
bool scenario_baseline_lists(const struct scenario_baseline_list *list, const char *item);
// The policy of a metric; NULL if the baseline does not name it.
const struct scenario_baseline_metric *
scenario_baseline_metric(const struct scenario_baseline *baseline, const char *name);
// Whether a metric counts storage requests. Writes to an open file need not be server requests.
bool scenario_baseline_counts_requests(const struct model_metric *metric);
// The index of the run with this seed; n_runs if there is none.
uint32_t scenario_baseline_run(const struct scenario_baseline *baseline, uint64_t seed);
// The number of measures that a statistical baseline records for a failure type.
uint32_t scenario_measure_count(enum scenario_failure_type type);
// The default of a tolerance, in 1e-9 of the baseline's mean.
int64_t scenario_tolerance_default_nano(uint32_t tolerance);
// The key of a tolerance in a statistical baseline, such as "lost-work".
const char *scenario_tolerance_name(uint32_t tolerance);

#endif
