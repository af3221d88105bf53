// SPDX-License-Identifier: GPL-3.0-or-later
//
// The option table: every key of a scenario file, once. The parser, the defaults, the bounds,
// `recoup list options`, docs/reference/scenario.md and scenarios/schema.json all come from it.
#ifndef RECOUP_LOADER_OPTIONS_H
#define RECOUP_LOADER_OPTIONS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

// A section is a map of a scenario file. Its rows are the keys that may stand in it.
#define SCENARIO_SECTIONS(X)                                                                       \
    X(SCENARIO_SECTION_ROOT, "", "The file")                                                       \
    X(SCENARIO_SECTION_JOB, "job", "The job")                                                      \
    X(SCENARIO_SECTION_STAGE, "job.stages[]", "One stage of the job")                              \
    X(SCENARIO_SECTION_INPUT, "job.stages[].inputs[]", "One input of a stage")                     \
    X(SCENARIO_SECTION_SOURCE, "job.stages[].source", "The source that a stage reads")             \
    X(SCENARIO_SECTION_COORDINATOR, "job.stages[].coordinator", "The coordinator of a stage")      \
    X(SCENARIO_SECTION_CLUSTER, "cluster", "The TaskManagers")                                     \
    X(SCENARIO_SECTION_MASTER, "master", "The JobManagers")                                        \
    X(SCENARIO_SECTION_HA, "ha", "Leader election, when written as a map")                         \
    X(SCENARIO_SECTION_STORAGE, "storage", "Storage of the event log, written as a map")           \
    X(SCENARIO_SECTION_PRICE, "storage.price", "The price of one request")                         \
    X(SCENARIO_SECTION_NETWORK, "network", "The network")                                          \
    X(SCENARIO_SECTION_ENGINE, "engine", "How the JobManager uses librecoup")                      \
    X(SCENARIO_SECTION_ESTIMATES, "estimates", "Values that are estimated from few real runs")     \
    X(SCENARIO_SECTION_FAULT, "faults[]", "One fault")                                             \
    X(SCENARIO_SECTION_WHEN, "faults[].when", "A state of the job that triggers a fault")          \
    X(SCENARIO_SECTION_EXPECT, "expect", "The expected result")                                    \
    X(SCENARIO_SECTION_BOUND, "expect.METRIC", "The bound of one metric")                          \
    X(SCENARIO_SECTION_CONFIG, "config", "Flink's own option keys")

enum scenario_section {
#define X(name, path, title) name,
    SCENARIO_SECTIONS(X)
#undef X
    SCENARIO_SECTION_COUNT
};

// How a value is written, and the C type that it is stored in.
#define SCENARIO_TYPES(X)                                                                          \
    X(SCENARIO_BOOLEAN, "true or false")                   /* bool */                              \
    X(SCENARIO_COUNT32, "integer")                         /* uint32_t */                          \
    X(SCENARIO_COUNT32_OR_AUTO, "integer or auto")         /* uint32_t, 0 is auto */               \
    X(SCENARIO_COUNT64, "integer")                         /* uint64_t */                          \
    X(SCENARIO_SIGNED32, "integer")                        /* int32_t */                           \
    X(SCENARIO_DURATION, "duration")                       /* int64_t, ns */                       \
    X(SCENARIO_SIZE, "size")                               /* uint64_t, bytes */                   \
    X(SCENARIO_RATE, "size per second or unlimited")       /* uint64_t, bytes a second, 0 none */  \
    X(SCENARIO_PRICE, "price")                             /* uint64_t, nano-USD */                \
    X(SCENARIO_DECIMAL, "decimal number")                  /* int64_t, 1e-9 */                     \
    X(SCENARIO_SHARE, "percentage")                        /* int64_t, 1e-9 */                     \
    X(SCENARIO_CHOICE, "one of")                           /* int, index of the choice */          \
    X(SCENARIO_LAW, "duration distribution") /* struct sim_law */                                  \
    X(SCENARIO_LAW_OR_NEVER, "duration distribution or never") /* struct sim_law, and a bool */    \
    X(SCENARIO_LAW_SIZE, "size distribution") /* struct sim_law */                                 \
    X(SCENARIO_TEXT, "text")                               /* const char * */                      \
    X(SCENARIO_NAME, "name")                               /* const char * */                      \
    X(SCENARIO_MAP, "map")                                                                         \
    X(SCENARIO_LIST, "list")                                                                       \
    X(SCENARIO_SPECIAL, "")                                /* `choices` says how it is written */

enum scenario_type {
#define X(name, text) name,
    SCENARIO_TYPES(X)
#undef X
    SCENARIO_TYPE_COUNT
};

enum scenario_flags {
    SCENARIO_REQUIRED = 1,     // leaving it out is an error
    SCENARIO_PRESET_ROW = 2,   // the default is the preset's
    SCENARIO_ASSUMED = 4,      // the default is an assumption of ours, no fact of Flink
    SCENARIO_NOT_MODELLED = 8, // a Flink key that changes recovery, but that Recoup does not model
    SCENARIO_NO_EFFECT = 16,   // a Flink key below a modelled prefix that changes nothing here
    SCENARIO_FLAG = 32,        // `offset_flag` is a bool that says: given (or, LAW_OR_NEVER: never)
    SCENARIO_UNKEYED = 64,     // the default is no part of the identity, so older ones stay valid
};

struct scenario_option {
    enum scenario_section section;
    const char *key;
    enum scenario_type type;
    const char *choices; // CHOICE: "a|b|c" in the order of the enum; SPECIAL: the syntax; else NULL
    int64_t min, max;      // of counts, ns, bytes, nano-USD or 1e-9; 0, 0: the type's own bounds
    const char *fallback;  // the default as one would write it; NULL: none
    uint32_t flags;
    size_t offset;         // of the value in the C struct of the section; SIZE_MAX: bound by hand
    size_t offset_flag;
    const char *doc;       // one sentence
    const char *source;    // where the default comes from; NULL: the contract
};

uint32_t scenario_options_count(void);
const struct scenario_option *scenario_options_at(uint32_t index);  // index < count
// The row of `key` in `section`; NULL if there is none.
const struct scenario_option *scenario_options_find(enum scenario_section section, const char *key);

struct scenario_option_range {
    uint32_t first, end; // for scenario_options_at; `end` is exclusive
};
// Returns the rows of a section. The table is in the order of enum scenario_section.
struct scenario_option_range scenario_options_of(enum scenario_section section);

const char *scenario_section_path(enum scenario_section section);   // "job.stages[]"
const char *scenario_section_title(enum scenario_section section);  // "One stage of the job"
const char *scenario_type_text(enum scenario_type type);            // "duration"

// The whole table: keys, types, bounds, defaults, presets' values, policies, sources. `markdown` is
// docs/reference/scenario.md, `schema` is scenarios/schema.json, both complete. All printing
// functions return 0, or -1 when writing to `out` failed.
[[nodiscard]] int scenario_options_print_text(FILE *out);
[[nodiscard]] int scenario_options_print_markdown(FILE *out);
[[nodiscard]] int scenario_options_print_json(FILE *out);
[[nodiscard]] int scenario_options_print_schema(FILE *out);

enum scenario_format { SCENARIO_FORMAT_TEXT, SCENARIO_FORMAT_JSON };

// `recoup list storage|presets|connectors|profiles|faults|metrics`.
[[nodiscard]] int scenario_list_storage(FILE *out, enum scenario_format format);
[[nodiscard]] int scenario_list_presets(FILE *out, enum scenario_format format);
[[nodiscard]] int scenario_list_connectors(FILE *out, enum scenario_format format);
[[nodiscard]] int scenario_list_profiles(FILE *out, enum scenario_format format);
[[nodiscard]] int scenario_list_faults(FILE *out, enum scenario_format format);
[[nodiscard]] int scenario_list_metrics(FILE *out, enum scenario_format format);

// The two first are enum recoup_profile; a version of Flink differs from 1.20 by its keys alone.
#define SCENARIO_PROFILES "flink-1.20|hardened|flink-2.0|flink-2.1|flink-2.2|flink-2.3|flink-2.4"
#define SCENARIO_SAMPLINGS "plain|weighted|spared" // enum model_sampling
#define SCENARIO_PRESETS "kubernetes|kubernetes-standby|yarn-zookeeper|standalone-zookeeper"
#define SCENARIO_REPLICAS_KEY "kubernetes.jobmanager.replicas"

// The position of `text` among choices that are separated by '|', or -1.
int scenario_choice_index(const char *choices, const char *text, bool fold_case);

// The worker model's policies (H35 to H37), for lists.
struct scenario_worker_policy_text {
    const char *key, *values, *flink, *hardened, *hazards, *doc;
};
uint32_t scenario_worker_policies_count(void);
struct scenario_worker_policy_text scenario_worker_policy_text(uint32_t index);

#endif
