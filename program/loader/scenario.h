// SPDX-License-Identifier: GPL-3.0-or-later
//
// Scenario files: YAML in, a resolved `struct model_config` out, or up to 20 errors that say where
// and what.
#ifndef RECOUP_LOADER_SCENARIO_H
#define RECOUP_LOADER_SCENARIO_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "models/outcome.h"
#include "models/result.h"
#include "util/allocate.h"
#include "util/date.h"
#include "util/input/held.h"
#include "util/secrets.h"
#include "util/text.h"

#define SCENARIO_ERRORS_MAX 20u
#define SCENARIO_IMPORT_MARK "# Written by recoup import from " // begins such a file
#define SCENARIO_SESSION_GRANTED_S 40 // the default of ha.session-granted-max

// One message about the input. `file` is the path as given ("--set" and "--fault" for overrides).
struct scenario_message {
    const char *file;
    uint32_t line;         // from 1; 0 where there is no place
    uint32_t column;       // from 1, in bytes
    const char *text;      // what was expected, what was found, what to do; nearest known name
    const char *source;    // the source line, NULL if there is none
};

enum scenario_origin {
    SCENARIO_GIVEN,
    SCENARIO_OVERRIDE,
    SCENARIO_CONFIG,
    SCENARIO_BASE,
    SCENARIO_PRESET,
    SCENARIO_DEFAULT
};

// One resolved value, as `recoup lint` prints it.
struct scenario_value {
    const char
        *path; // "cluster.deploy", "job.stages.scan.parallelism", "config.heartbeat.interval"
    const char *value; // canonical text: "200 ms", "{lognormal: {median: 12 s, sigma: 0.4}}";
                       // secrets: "***"
    enum scenario_origin origin;
    const char *origin_detail;  // "q72.yaml:12", "preset kubernetes", "--set"; NULL for a default
    const char *
        source; // where a default or preset value comes from ("Flink 1.20 HeartbeatManagerOptions")
    bool assumed; // not given by the user and no fact of Flink: belongs to the result's "assumed"
    bool is_from_script;  // a SQL script supplies it
    bool is_unkeyed;      // a default that is no part of the identity
    const char *loadable; // of a fault whose `value` has only the digest of a list; else NULL
};

enum scenario_bound { SCENARIO_AT_LEAST, SCENARIO_AT_MOST, SCENARIO_EQUALS, SCENARIO_BETWEEN };

enum scenario_statistic_kind { SCENARIO_MEAN, SCENARIO_QUANTILE, SCENARIO_MAX };

struct scenario_statistic { // how the values of many runs become one
    enum scenario_statistic_kind kind;
    double share; // QUANTILE: 0.95 for p95
};

struct scenario_expectation {
    const char *metric;    // "lost-work", "state", "lost-work.not-recorded"
    enum scenario_bound bound;
    int64_t a; // the bound in the metric's unit (ns, bytes, count, nano-USD); BETWEEN: from
    int64_t b;             // BETWEEN: to
    const char *text;      // the bound as written: "5 min"
    bool is_share;         // a and b are in 1e-9 of the metric's whole
    const char *statistic_name;          // "p95"; NULL in a bound on each run
    struct scenario_statistic statistic; // with that name
};

// A key with which the scenario may try another value than its cluster has: cluster.slots,
// cluster.workers, master.standby or profile.
struct scenario_tried_value {
    const char *key;
    const char *stated; // by the scenario; "" if it has none
    const char *shown;  // by its other files; "" if they show none
    const char *path;   // where they do
    uint32_t line;
    bool differs;
};

// Whether the files have changed such a value from `before`, and the scenario's key hides that from
// the runs.
bool scenario_hides_change(const struct scenario_tried_value *value, const char *before);

struct config;
struct config_sink;

#define SCENARIO_DEFAULT_GRACE_NS INT64_C(30000000000) // as on Kubernetes

struct scenario {
    struct model_config config;
    const char *path;      // as given
    const char *name;
    const char *about;     // may be ""
    const char *const *tags;
    uint32_t n_tags;
    const char *preset;
    bool is_imported;       // `import` has written its stages
    bool is_preset_assumed; // neither the scenario nor its configuration shows the platform
    const char *profile;   // as given: "flink-2.1" has the policies of flink-1.20
    bool profile_given;
    bool lacks_profile;    // its files have none, although an override may give one
    bool cluster_set;      // an override names `cluster`, so that it counts as a whole
    // "a node loss", if the failure of the overrides has changed the faults; otherwise NULL.
    const char *failure;
    uint32_t n_replaced_faults; // with `failure`
    bool discards_override;     // one of them came from the overrides
    char today[UTIL_DATE_TEXT]; // as in struct scenario_overrides
    bool expects;          // `expect` is given
    bool expects_state;    // `expect.state` given: else the job must finish
    enum model_job_state expected_state;
    uint32_t allowed_states;  // `expect.allow`: bit 1 << state for each further state that passes
    uint32_t allowed_outcomes; // the same for outcomes
    uint64_t allowed_roots;    // the same for the known issues whose findings pass
    bool expects_outcome;      // `expect` has `outcome`, or allows one
    bool names_outcome;        // it has `outcome`
    enum model_outcome expected_outcome;
    const struct scenario_expectation *expectations;
    uint32_t n_expectations;
    const struct scenario_expectation *statistical_bounds; // on many runs; no single run tests them
    uint32_t n_statistical_bounds;
    const char *const *expected_findings;  // invariant ids
    uint32_t n_expected_findings;
    const struct config *cluster; // what `config-file` describes; NULL without one
    const char *missing;          // what that file does not show, as a phrase; NULL: nothing
    bool has_script_sink, has_script_overwrite; // a SQL script supplies `sink`, or job.overwrite
    const struct config_sink *open_table; // a script's table whose template no key settles; or NULL
    const struct scenario_tried_value *tried_values;
    uint32_t n_tried_values;
    int64_t grace_ns;             // of a shutdown or drain that states none
    bool has_election_parameters; // `ha` has further keys than `type` or `detect`
    const char *no_recovery;      // why Flink cannot recover this job, as a clause; or NULL
    const char *const *config_paths; // its file and overlays, in order, as they were opened
    uint32_t n_config_paths;
    // `cluster` with the scenario's own options as a last block. Their line is 0 unless they are
    // in the scenario file itself.
    const struct config *flink;
    const struct scenario_value *values;
    uint32_t n_values;
    const char *const *not_modelled;       // Flink keys that change recovery but are not modelled
    uint32_t n_not_modelled;
    const char *unsimulated_damage; // why runs may not show wrong output, as a clause; or NULL
    bool has_unknown_sink;          // one such reason: a retry may write its rows twice
    bool hides_overwrite;           // another: no stage publishes a table that a script overwrites
    const char *history_doubt;      // why its history may miss failures, as a clause; or NULL
    const struct scenario_message *warnings;
    uint32_t n_warnings;
    const struct scenario_message *errors; // filled by scenario_load when it fails
    uint32_t n_errors;
    bool errors_cut;       // there were more than SCENARIO_ERRORS_MAX
    char *canonical; // the resolved scenario as canonical text (content identity; secrets left out)
    void *memory;          // owns everything above
};

struct scenario_failure;

struct scenario_overrides {
    const char *const *sets;    // "PATH=VALUE"
    uint32_t n_sets;
    const char *const *faults; // "{at: 95 s, kill: jobmanager}"
    uint32_t n_faults;
    bool seed_given;
    uint64_t seed;
    const struct util_text *text;           // replaces the content of the file; may be NULL
    const struct scenario_failure *failure; // replaces the JobManager faults; may be NULL
    bool is_merged; // scenario_export has written it, so its keys have the merged values
    const struct util_held *held;           // read instead of files of these names; may be NULL
    char today[UTIL_DATE_TEXT]; // "2027-01-31"; "": comments that accept a risk do not expire
};

// Loads the scenario file at `path`. Returns 0; SCENARIO_INVALID: `scenario->errors` says why (exit
// code 2); SCENARIO_ENOMEM. `scenario` is always to be released. A file that cannot be read is
// SCENARIO_INVALID, too.
enum { SCENARIO_OK = 0, SCENARIO_INVALID = -1, SCENARIO_ENOMEM = -2 };
[[nodiscard]] int scenario_load(struct scenario *scenario, const char *path,
                                const struct scenario_overrides *overrides);

// The same from text in memory (tests, fuzzing); `file` is the name used in messages.
[[nodiscard]] int scenario_parse(struct scenario *scenario, const char *file, const char *text,
                                 size_t size, const struct scenario_overrides *overrides);

// Whether a pruned scan lacks the share that its filter keeps. Screens then add the sentence below.
bool scenario_has_lower_bounds(const struct model_config *config);
#define SCENARIO_LOWER_BOUNDS                                                                      \
    "The costs with job recovery are lower bounds: a pruned scan reads its whole table after a "   \
    "recovery (PRUNING-LOST). Set source.filter-keeps to simulate that."

// For the tools, which exit when memory runs out. Returns any other status of the loader unchanged.
static inline int scenario_or_exit(int status)
{
    if (status == SCENARIO_ENOMEM) {
        util_out_of_memory();
    }
    return status;
}

// Gives a loaded scenario another seed (0 to 2^63 - 1), as if it had been loaded with it: in the
// config, in the resolved values and in the canonical text. Returns SCENARIO_OK or SCENARIO_ENOMEM.
[[nodiscard]] int scenario_reseed(struct scenario *scenario, uint64_t seed);

// The resolved value with this path, or NULL.
const struct scenario_value *scenario_find_value(const struct scenario *scenario, const char *path);
// The same for a key of a stage, such as "source.splits".
const struct scenario_value *scenario_find_stage_value(const struct scenario *scenario,
                                                       const struct model_stage *stage,
                                                       const char *key);

void scenario_release(struct scenario *scenario);  // accepts a zeroed scenario

#define SCENARIO_VALUE_TEXT 48u // room for any number with its unit

// "file:line:column: message", with "severity: " before the message unless it is NULL (errors have
// none), the source line and a caret, ready to print, into `buffer` (always terminated; returns the
// length that was wanted, as snprintf does).
size_t scenario_message_format(const struct scenario_message *message, const char *severity,
                               char *buffer, size_t size);

// Appends a message about the input as scenario_message_format writes it, ready to be printed.
void run_print_message(struct util_text *text, const struct scenario_message *message,
                       const char *severity);

#endif
