// SPDX-License-Identifier: GPL-3.0-or-later
//
// The cost of failures for many jobs that share one configuration. Failures hit a job in proportion
// to its running time.
#ifndef RECOUP_COMMANDS_ADVISE_FLEET_ANSWER_H
#define RECOUP_COMMANDS_ADVISE_FLEET_ANSWER_H

#include "commands/advise/fleet/decision.h"
#include "database/database.h"
#include "util/document.h"

#define FLEET_TOP 20u // rows of a list in the text

// The configurations with which each job is simulated.
enum fleet_configuration {
    FLEET_TODAY,
    FLEET_LINES,  // with the whole plan; a job that does not take it has its own options instead
    FLEET_WITHOUT // FLEET_WITHOUT + i: with the plan except its fix i
};

// One job with one configuration. The means are per process crash.
struct fleet_case {
    uint32_t runs;
    uint32_t unfinished; // runs that failed or hung
    uint32_t wrong_output;
    int64_t faultless_ns;
    int64_t delay_ns; // effective delay
    int64_t lost_ns;
    int64_t later_ns; // effective delay minus that of FLEET_LINES, paired by seed
    int64_t later_sd_ns;
    struct advise_monthly month; // zeroed without rates or a history
};

enum fleet_state {
    FLEET_NEW, // not read yet
    FLEET_JOB,
    FLEET_PART,  // of another file's job
    FLEET_OTHER, // not a job
    FLEET_OUT    // a skipped job; `message` has the reason
};

#define FLEET_MESSAGE_SIZE 400u
#define FLEET_RULES_MAX 128u
#define FLEET_NO_TIME INT64_MIN

// What a file contains. Plain data: it is copied between processes.
struct fleet_facts {
    uint32_t state; // enum fleet_state
    uint32_t stages, workers;
    uint64_t subtasks, slots;
    int64_t start_ns, end_ns; // recorded, since 1970; or FLEET_NO_TIME
    int64_t makespan_ns;      // recorded, or else that of advise_job_duration_ns
    bool is_inexact;          // the imported scenario does not reproduce the recorded duration
    bool is_incomplete;       // the record has only a part of the job
    bool has_own_faults;      // it needs the failure type SCENARIO
    bool has_history;         // with random or scheduled starts
    bool accepts_duplicates, limits_duplicates;
    bool keeps_own_options; // as in struct advise_job
    bool has_script;
    bool has_risky_script; // it brings in a rule about the output that `properties` do not show
    bool risks_output;     // a rule or its sink can hold back a fix
    bool recovers;         // as written
    enum config_mode mode; // of its cluster
    bool suppresses[FLEET_RULES_MAX]; // by the index of a rule
    struct hazard_job properties;
    struct advise_replacement replacement;
    char identity[DATABASE_KEY_SIZE]; // by database_job_identity
    char message[FLEET_MESSAGE_SIZE];
    char doubt[FLEET_MESSAGE_SIZE]; // why the figures of a simulated job may be wrong, or ""
};

struct fleet_job {
    char *name; // of the file, relative to the folder
    uint64_t size;
    int64_t modified_ns;
    struct fleet_facts facts;
    char *scenario;           // imported from a recording; NULL: the file is a scenario
    struct fleet_own_options own_options;
    struct fleet_decision *decision; // of its own advice; NULL until that is known
    bool takes_shared;               // the options of the fleet's advice, and not its own
    struct fleet_case *cases; // by configuration; NULL until all are simulated
};

struct fleet_harm {
    uint32_t job;
    uint32_t fix;     // index in the plan
    int64_t later_ns; // mean additional delay per crash
};

struct fleet_exception { // a job that needs other options than the shared ones
    uint32_t job;
    struct fleet_difference *differences;
    uint32_t n_differences;
};

struct fleet_answer {
    const char *folder; // all constant members are borrowed
    const char *database;
    const char *crashes; // the value of --crashes, or NULL
    const struct fleet_job *jobs;
    uint32_t n_jobs;
    int64_t period_ns;      // in which all jobs ran once, as given or as recorded
    uint32_t runs;          // per job and configuration
    bool interrupted;
    enum config_mode mode;       // on a session cluster, the jobs share the options of its startup
    const struct advice *advice; // has no alternatives and no monthly estimate
    struct advise_changes shared_changes; // from the main file that all jobs share to --config
    // fleet_answer_find sets the rest.
    struct fleet_exception *exceptions; // in the order of `order`
    uint32_t n_exceptions;
    uint32_t *order; // the simulated jobs, the most affected first
    uint32_t n_order;
    struct fleet_harm *harms; // the largest first
    uint32_t n_harms;
    struct advise_monthly *total; // by configuration
};

// The period of the recordings: from the first start to the last end, in whole days.
int64_t fleet_recorded_period_ns(const struct fleet_job *jobs, uint32_t n_jobs);
// Adds up and ranks the jobs. The answer must be released.
void fleet_answer_find(struct fleet_answer *answer);
// Frees what fleet_answer_find allocated.
void fleet_answer_release(struct fleet_answer *answer);

// Appends such changes, as in "the Flink release (from 1.20.3), heartbeat.timeout and 2 more
// options", or nothing.
void fleet_describe_changes(const struct advise_changes *changes, struct util_text *text);
// Appends the sentences that name the jobs which need other options or a decision.
void fleet_add_exception_names(const struct fleet_answer *answer, struct document *document);
// Appends those options.
void fleet_add_exceptions(const struct fleet_answer *answer, struct document *document);
// Appends the answer as text.
void fleet_text(const struct fleet_answer *answer, const struct util_style *style,
                struct util_text *text);
// Appends the answer as one JSON object; see docs/results.md.
void fleet_json(const struct fleet_answer *answer, struct util_text *text);

#endif
