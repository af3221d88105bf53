// SPDX-License-Identifier: GPL-3.0-or-later
//
// The properties of a job that decide which hazards affect it and which values fix them. They are
// derived from the scenario without simulation, so every command arrives at the same remedy.
#ifndef RECOUP_FLINK_HAZARDS_JOB_H
#define RECOUP_FLINK_HAZARDS_JOB_H

#include "models/config.h"
#include "models/diagnosis.h"

#define HAZARD_PAUSES 20u

// Plain data: it may be copied between processes.
struct hazard_job {
    bool is_known;             // false: only a configuration is examined
    int64_t min_duration_ns;   // a low estimate of the fault-free duration
    int64_t max_duration_ns;   // a high estimate
    int64_t fixed_duration_ns; // a high estimate with auto-parallelism disabled
    uint32_t auto_parallelism; // the largest that Flink would choose; 0: no stage is `auto`
    uint32_t max_parallelism;  // of any stage
    bool has_fixed_parallelism; // a record or the user shows that only `auto` stages are adaptive
    bool needs_parallelism;    // simulated: a lower parallelism.default slows the job down
    uint32_t slots;            // of one TaskManager
    bool has_adaptive_join;
    uint32_t adaptive_stages; // whose parallelism Flink decides after the job has started
    double losses_per_hour;   // of TaskManagers, from the user's rates; 0: not given
    bool has_committer;
    bool commits_by_job_id; // a sink drops the commit of a later run with the same job ID
    bool has_input_format;
    bool has_unknown_source; // which may be an InputFormat
    bool has_forward_edge;   // between stages whose parallelism is `auto`
    bool may_hide_forward_edge; // no record shows its edges, and Flink may choose a parallelism
    bool overwrites, has_output_format;
    bool has_unknown_sink; // which may do either
    bool may_overwrite;    // it has such a sink, and a publication
    bool appends_again;    // as in struct model_stage
    bool caches_result;
    bool has_pruned_scan, has_hybrid_source;
    bool changes_name;
    bool is_dataset, is_pipelined; // of many jobs: all of them are
    int64_t restart_ns;   // a high estimate of the time until the next JobManager runs
    int64_t reconnect_ns; // a high estimate of the time that a TaskManager needs to register
    int64_t exit_notice_ns;         // the same until the platform reports its crash; 0: it does not
    int64_t session_granted_max_ns; // ZooKeeper's maxSessionTimeout; 0: unknown
    uint32_t workers;
    bool has_report_race;                 // it is large enough for REPORT-RACE
    bool incidents[MODEL_INCIDENT_COUNT]; // simulated: those behind its bad outcomes
    uint64_t report_bytes;              // an estimate of the largest partition report
    uint64_t heap_bytes[HAZARD_PAUSES]; // an estimate of the heap for each of the usual pauses
};

// The usual snapshot pauses, in ascending order from 0.
int64_t hazard_pause_ns(uint32_t index);
// The JobManager heap that the job needs with any snapshot pause.
uint64_t hazard_job_heap_bytes(const struct hazard_job *job, int64_t pause_ns);
// Corrects the estimates by a simulation that needed more heap with this pause.
void hazard_job_observe_heap(struct hazard_job *job, int64_t pause_ns, uint64_t bytes);

// Describes the job of a loaded scenario.
struct hazard_job hazard_job_describe(const struct model_config *config);

// Widens `all`, which starts zeroed, so that a remedy computed for it also suits `job`.
void hazard_job_merge(struct hazard_job *all, const struct hazard_job *job);

#endif
