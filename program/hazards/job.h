// SPDX-License-Identifier: GPL-3.0-or-later
//
// The properties of a job that decide which hazards affect it and which values fix them. They are
// derived from the scenario without simulation, so every command arrives at the same remedy.
#ifndef RECOUP_HAZARDS_JOB_H
#define RECOUP_HAZARDS_JOB_H

#include "config/connectors.h"
#include "models/config.h"
#include "models/diagnosis.h"

struct scenario;

#define HAZARD_PAUSES 20u

// What a job can have. Many jobs together have whatever one of them has.
enum hazard_property {
    JOB_ADAPTIVE_JOIN,
    JOB_CACHE,
    JOB_CHANGING_NAME,
    JOB_REPORT_RACE,       // it is large enough for that
    JOB_UNRECORDED_STAGES, // they were not imported
    JOB_INPUT_FORMAT,
    JOB_UNKNOWN_SOURCE, // which may be an InputFormat
    JOB_OTHER_SOURCE,   // it has the Source API, but an unknown connector
    JOB_PRUNED_SCAN,
    JOB_HYBRID_SOURCE,
    JOB_FIXED_FILE_SHARES, // a file source has them, and its durations are not recorded
    JOB_FORWARD_EDGE,      // between stages whose parallelism is `auto`
    JOB_FORWARD_UNION,     // its consumer has a second input that can start later
    JOB_UNKNOWN_EDGES,     // no record shows them, and Flink may choose a parallelism
    JOB_UNKNOWN_SINK,
    JOB_SCRIPT_SINK,      // only a script shows its connector
    JOB_PUBLISHED_SOURCE, // writers that request splits, and whose files the JobManager publishes
    JOB_COMMITTER,
    JOB_COMMIT_BY_JOB_ID, // a sink drops the commit of a later run with the same job ID
    JOB_APPENDING_COMMIT, // committing the same files again duplicates them
    JOB_OUTPUT_FORMAT,
    JOB_OVERWRITE,
    JOB_STATED_OVERWRITE,   // by the scenario, and not by a script
    JOB_UNKNOWN_WRITE_MODE, // a sink may overwrite files
    JOB_PUBLICATION,
    JOB_EQUAL_DURATIONS,     // in every stage, and some stage has several subtasks
    JOB_DIRECT_WRITER,       // a sink without transactions
    JOB_EARLY_COMMITTER,     // it can commit while some writers still run
    JOB_RESUBMITTED_APPEND,  // each new JobManager's job appends to a table again
    JOB_ASSUMED_APPEND,      // no file shows the write mode of a sink that commits once
    JOB_STATED_ICEBERG,      // the scenario says which of Iceberg's sinks it has
    JOB_STATED_SOURCE,       // the scenario names the kind of a source
    JOB_APPENDS_ONCE,        // a sink appends all rows in one commit
    JOB_REPLACING_COMMITTER, // a second commit of it replaces the same keys
    JOB_COLLECTED_WRITER,    // a coordinator commits its files whenever all subtasks have finished
    JOB_FORBIDS_SPECULATION, // a source fails under it
    JOB_SHARED_OUTPUT,       // its consumers may get different parallelisms from Flink
    JOB_UNSCALED_STAGE,      // an `auto` stage has durations that do not depend on its parallelism
    JOB_PARTITIONS,          // it has an exchange, or an unknown sink that may need one
    JOB_PROPERTY_COUNT
};

// The transactional sink with the least time to spare.
struct hazard_transaction {
    int64_t timeout_ns;               // 0: no stage has such a sink
    int64_t min_open_ns, max_open_ns; // estimates from the first writer's start to its commit
};

// Plain data: it may be copied between processes.
struct hazard_job {
    bool is_known;              // false: only a configuration is examined
    int64_t min_duration_ns;    // a low estimate of the fault-free duration
    int64_t max_duration_ns;    // a high estimate
    int64_t fixed_duration_ns;  // a high estimate with auto-parallelism disabled
    uint32_t auto_parallelism;  // the largest that Flink would choose; 0: no stage is `auto`
    uint32_t max_parallelism;   // of any stage
    bool has_fixed_parallelism; // a record or the user shows that only `auto` stages are adaptive
    bool needs_parallelism;     // simulated: a lower parallelism.default slows the job down
    uint32_t fixed_parallelism; // simulated: it is faster than `auto_parallelism`; 0: none is
    uint32_t slots;             // of one TaskManager
    uint64_t properties;        // a bit for each enum hazard_property
    uint64_t sinks;             // a bit for the index of each connector that it writes with
    uint32_t adaptive_stages;   // whose parallelism Flink decides after the job has started
    double losses_per_hour;     // of TaskManagers, from the user's rates; 0: not given
    int64_t needed_restarts;    // simulated: the limit that its own faults need; 0: not known
    bool is_dataset, is_pipelined; // of many jobs: all of them are
    int64_t restart_ns;            // a high estimate of the time until the next JobManager runs
    int64_t jobmaster_start_ns;    // the same of the time that a JobMaster takes to start
    int64_t reconnect_ns;   // a high estimate of the time that a TaskManager needs to register
    int64_t exit_notice_ns; // the same until the platform reports its crash; 0: it does not
    int64_t session_granted_max_ns; // ZooKeeper's maxSessionTimeout; 0: unknown
    uint32_t workers;
    struct hazard_transaction transaction;
    bool incidents[MODEL_INCIDENT_COUNT]; // simulated: those behind its bad outcomes
    int64_t flush_ns;                     // the mean time of an append and its flush
    bool has_backlog;                     // simulated: it lost work to slow storage
    uint64_t report_bytes;                // an estimate of the largest partition report
    uint64_t heap_bytes[HAZARD_PAUSES];   // an estimate of the heap for each of the usual pauses
};

// Whether the job has a property. An unknown job has none.
bool hazard_job_has(const struct hazard_job *job, enum hazard_property property);
// Whether the stage reads files in fixed shares, without recorded durations.
bool hazard_has_fixed_file_shares(const struct model_stage *stage);
// Whether a stage of the job has this sink.
bool hazard_job_has_sink(const struct hazard_job *job, const struct scenario_connector *connector);

// The usual snapshot pauses, in ascending order from 0.
int64_t hazard_pause_ns(uint32_t index);
// A shorter snapshot pause can stop event logging (ZERO-PAUSE).
#define HAZARD_SAFE_PAUSE_MIN_NS NS_PER_S
// The JobManager heap that the job needs with any snapshot pause.
uint64_t hazard_job_heap_bytes(const struct hazard_job *job, int64_t pause_ns);
// Corrects the estimates by a simulation that needed more heap with this pause.
void hazard_job_observe_heap(struct hazard_job *job, int64_t pause_ns, uint64_t bytes);

// Describes the job of a loaded scenario.
struct hazard_job hazard_job_describe(const struct scenario *scenario);

// Widens `all`, which starts zeroed, so that a remedy computed for it also suits `job`.
void hazard_job_merge(struct hazard_job *all, const struct hazard_job *job);

#endif
