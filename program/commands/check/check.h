// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup check`: every scenario below some paths is run, each in one of several worker processes,
// and judged by its expectations, the invariants and its baseline.
#ifndef RECOUP_COMMANDS_CHECK_CHECK_H
#define RECOUP_COMMANDS_CHECK_CHECK_H

#include "commands/check/baseline_check.h"
#include "commands/check/drift.h"
#include "commands/check/trend.h"
#include "experiment/scenario_files.h"
#include "experiment/table.h"
#include "loader/baseline.h"
#include "sim/arena.h"
#include "util/text.h"
#include "util/verdict.h"

enum check_status {
    CHECK_OPEN, // not run (yet)
    CHECK_JUDGED,
    CHECK_SKIPPED // not selected
};

// Exit codes of one scenario (docs/reference/cli.md).
enum check_code {
    CHECK_CODE_DONE = 0,
    CHECK_CODE_FAILED = 1,
    CHECK_CODE_BUG = 3,
    CHECK_CODE_INCOMPLETE = 4,
    CHECK_CODE_OUTSIDE = 7
};

// What is said about one scenario, or about a baseline without one. The texts may be empty.
struct check_report {
    const char *path;
    char *name;     // the scenario's, or its path where it cannot be loaded
    bool is_orphan; // it is a baseline without a scenario
    enum check_status status;
    enum util_verdict verdict;   // a pass if it is skipped; while it is open, the check cannot tell
    uint32_t code;               // CHECK_CODE_...: the worst of its runs
    // Reasons why the check cannot tell, unless it fails. `details` has the particulars.
    bool has_untested_bound;     // or fault, or outcome
    bool is_unclear;             // the runs can neither show nor rule out a regression
    bool needs_update;           // the baseline lacks data, or a rule that the scenario has
    bool has_hidden_change;      // of a value of the files for which the scenario has its own
    struct util_text details;    // lines: what is wrong, or worth knowing
    struct util_text json;       // one object
    // Of a statistical baseline: the tables, and the bytes of `details` that show them as text.
    struct document tables;
    size_t tables_from, tables_to;
    struct check_drift *drift; // NULL unless a run differs from a single-seed baseline
    struct check_trend trend;
    struct util_text history; // of the baseline, as the rows of a table
    int64_t wall_ns;
};

struct check_item {
    const struct experiment_file *file;
    char *baseline_path;
    // From check_load to check_unload, so that a check's memory does not grow
    // with what its scenarios hold.
    struct scenario scenario;
    bool loaded; // `scenario` is valid; else its errors say why it is not
    struct scenario_baseline baseline;
    bool has_baseline;
    bool keeps_plain_starts;            // in its history, because the baseline has those
    char *other_owner;                  // check_other_owner, while the item is checked
    bool lacks_baseline;                // the scenario is valid, and there is no such file
    bool is_statistical;                // its baseline is, and has enough runs
    char key[SCENARIO_BASELINE_DIGEST]; // of the resolved scenario
    struct check_report report;
};

struct check_options {
    const char *program; // for commands that are printed
    const char *const *paths;
    uint32_t n_paths;
    // For every scenario. With a text, the only path is the recorded job that the text describes.
    struct scenario_overrides overrides;
    const char *config_words;  // the options behind these overrides, for printed commands
    const char *name;          // glob over the scenario's name or path; NULL: all
    const char *tag;           // NULL: any
    const char *changed_since; // folder of baselines: only what differs from it; NULL: all
    const char *baselines;     // folder of the baselines; NULL: by the rule
    const char *today;         // as in struct hazard_context
    bool strict;
    uint32_t runs; // that every scenario repeats from a statistical baseline; 0: all that it has
    uint32_t extended_runs; // the least to compare with a statistical baseline; see extension.h
};

struct check {
    struct check_options options;
    struct experiment_files files;
    struct check_item *items; // in the order of the paths
    uint32_t count;
    const char **bases; // paths of selected files that only serve others and have no baseline
    uint32_t n_bases;
    char message[512];
};

// Finds and selects; nothing stays loaded. False: `message` (a path that does not exist, no
// memory). To be released in any case.
bool check_prepare(struct check *check, const struct check_options *options);
void check_release(struct check *check);

// Appends "recoup COMMAND PATH", with the options that select the configuration.
void check_describe_command(const struct check_options *options, const char *command,
                            const char *path, struct util_text *text);

// Loads the item's scenario and baseline, which must be unloaded.
void check_load(const struct check *check, struct check_item *item);
void check_unload(struct check_item *item);

// Computes what a baseline stores as `passed-as` for a loaded item: the identity of its job, as
// this release judges it.
void check_identify(const struct check_item *item, char identity[SCENARIO_BASELINE_DIGEST]);

// Loads one selected scenario, runs it with all its seeds and fills in its report.
void check_one(const struct check *check, struct check_item *item, struct sim_arena *arena);

// Does the same for an item that is statistical. Its runs are shared among `workers` processes.
// The item stays open if `events` interrupts them.
void check_statistical(const struct check *check, struct check_item *item, uint32_t workers,
                       const struct pool_events *events);

// Whether the items that are still open can change the text of check_drift_summary.
bool check_awaits_summary(const struct check *check);

// What the caller is told while the check runs.
struct check_events {
    struct pool_events progress; // of the items, then of each statistical item's runs
    void (*ended)(void *context,
                  struct check_item *item); // in the order of ending; gets `progress.context`
};

// Runs all that is selected in `workers` processes. Returns CHECK_CODE_DONE, _INCOMPLETE after a
// drain, or _OUTSIDE with `message`. The reports say the rest.
uint32_t check_execute_all(struct check *check, uint32_t workers,
                           const struct check_events *events);

// --- for commands/check/bless.c
// -----------------------------------------------------------------------

// The seeds to run: those of the baseline, and the scenario's own. Returns how many.
uint32_t check_seeds(const struct check_item *item, uint64_t seeds[SCENARIO_BASELINE_RUNS_MAX + 1]);
// If an item that did not load is a sweep, a Flink configuration or a log, appends a line with the
// command that takes it, and returns true.
bool check_is_misplaced(const struct check_item *item, struct util_text *text);

#endif
