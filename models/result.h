// SPDX-License-Identifier: GPL-3.0-or-later
//
// What one run leaves: integers, ready to be printed or stored.
// Definitions of the metrics stand there. All memory belongs to the result (model_result_release
// frees it).
#ifndef RECOUP_MODELS_RESULT_H
#define RECOUP_MODELS_RESULT_H

#include <stdbool.h>
#include <stdint.h>

#include "models/config.h"
#include "models/diagnosis.h"

enum model_job_state {
    MODEL_JOB_RUNNING,
    MODEL_JOB_FINISHED,
    MODEL_JOB_FAILED,
    MODEL_JOB_SUSPENDED,
    MODEL_JOB_TIMEOUT
};

// Causes of lost work, in the order in which they are judged.
#define MODEL_CAUSES(X)                                                                            \
    X(MODEL_CAUSE_SPECULATION, "speculation")                                                      \
    X(MODEL_CAUSE_TASK_FAILURE, "task-failure")                                                    \
    X(MODEL_CAUSE_WORKER_FAILURE, "worker-failure")                                                \
    X(MODEL_CAUSE_RUNNING_AT_CRASH, "running-at-crash")                                            \
    X(MODEL_CAUSE_RECOVERY_DISABLED, "recovery-disabled")                                          \
    X(MODEL_CAUSE_RECOVERY_FAILED, "recovery-failed")                                              \
    X(MODEL_CAUSE_RECORDING_STOPPED, "recording-stopped")                                          \
    X(MODEL_CAUSE_NOT_RECORDED, "not-recorded")                                                    \
    X(MODEL_CAUSE_LOG_DAMAGED, "log-damaged")                                                      \
    X(MODEL_CAUSE_NOT_SNAPSHOTTED, "not-snapshotted")                                              \
    X(MODEL_CAUSE_COORDINATOR_UNSUPPORTED, "coordinator-unsupported")                              \
    X(MODEL_CAUSE_WORKER_LATE, "worker-late")                                                      \
    X(MODEL_CAUSE_PARTITION_RELEASED, "partition-released")                                        \
    X(MODEL_CAUSE_PARTITION_LOST, "partition-lost")                                                \
    X(MODEL_CAUSE_DOWNSTREAM_OF_RESET, "downstream-of-reset")                                      \
    X(MODEL_CAUSE_JOB_FAILED, "job-failed")

enum model_cause {
#define X(name, text) name,
    MODEL_CAUSES(X)
#undef X
        MODEL_CAUSE_COUNT
};

enum model_phase { // of an outage; they partition it
    MODEL_PHASE_DETECT,
    MODEL_PHASE_ELECT,
    MODEL_PHASE_START,
    MODEL_PHASE_REPLAY,
    MODEL_PHASE_WAIT_WORKERS,
    MODEL_PHASE_RECONCILE,
    MODEL_PHASE_REDEPLOY,
    MODEL_PHASE_COUNT
};

enum model_failover_result {
    MODEL_FAILOVER_RECOVERED,
    MODEL_FAILOVER_RESTARTED,
    MODEL_FAILOVER_FAILED
};

struct model_failover {
    int64_t at_ns;
    int64_t outage_ns;
    int64_t phase_ns[MODEL_PHASE_COUNT];
    enum model_failover_result result;
    // The fingerprint covers neither flag.
    bool is_open;       // the run ended before this failover did
    bool is_superseded; // its master ended before recovering, and left the subtasks to the next one
    uint64_t events_replayed;
    uint64_t finished_recovered;
    uint64_t finished_forgotten;
};

struct model_lost { // lost work of one stage by cause; index: stage * MODEL_CAUSE_COUNT + cause
    int64_t ns;
    uint64_t attempts;
};

// What a master needs the storage for.
enum model_storage_use {
    MODEL_USE_EVENT_LOG,
    MODEL_USE_JOB_LOAD,   // a new master reads the job
    MODEL_USE_JOB_RESULT, // Flink notes that the job has finished
    MODEL_USES
};

// The operations that a storage fault or the capacity failed or delayed.
struct model_storage_hits {
    uint64_t count;
    enum model_storage_op op; // of the first
    int64_t at_ns;
    bool are_retried;   // the fault is an error that the client retries
    uint64_t expired;   // those that the client gave up on
    int64_t expired_ns; // when it first did
};

struct model_fired {
    uint32_t fault; // index in the config
    bool fired;
    bool missed;     // never fired, though its moment came: what it strikes was not alive
    int64_t at_ns;   // when it first struck, or missed
    uint64_t times;  // how often it struck
    uint64_t misses; // how often its target was not alive
    uint32_t worker; // what it first struck, RECOUP_NONE for the master
    struct model_storage_hits hits[MODEL_USES]; // of a storage fault
};

struct model_finding {
    const char *invariant;      // "R2", static
    const char *hazard;         // "H19", static; NULL unless the run shows that mechanism
    enum model_root_cause root; // its rule; several rules can share an H-number
    int64_t at_ns;
    uint64_t event;      // sequence number of the simulation event
    bool without_faults; // event and time are of the run without faults beside this one
    char message[192];
};

// Kept in full; later ones are counted only, but the first of each invariant and hazard is kept.
#define MODEL_FINDINGS_MAX 256u

// Appends `finding` to a list of at most MODEL_FINDINGS_MAX. In a full one it takes the place of
// the last that is not the first of its invariant and hazard, if it is such a first itself; else
// the list stays as it is. Both names of a finding are compared as addresses: they are static.
void model_findings_keep(struct model_finding *list, uint32_t *n,
                         const struct model_finding *finding);

// What relieves a storage that has fallen behind (backlog.h).
enum model_backlog_remedy {
    MODEL_BACKLOG_PAUSE,    // a longer snapshot pause
    MODEL_BACKLOG_INTERVAL, // a longer flush interval
    MODEL_BACKLOG_BUFFER,   // a larger write buffer
    MODEL_BACKLOG_STORAGE,  // no setting stands out
    MODEL_BACKLOG_REMEDIES
};

// The I/O of the fault-free run beside a run, which is what the job usually costs.
struct model_usual_io {
    bool is_known;
    uint64_t bytes, server_requests, cost_nanousd;
    uint64_t heap_needed_bytes; // for a replay of those bytes
};

struct model_result {
    enum model_job_state state;
    struct model_diagnosis diagnosis; // of a bad outcome; no part of the fingerprint
    int64_t makespan_ns;
    bool limited;    // ended by events_max
    uint64_t events; // simulation events dispatched
    uint8_t layers[6][16];
    uint8_t fingerprint[16];

    uint64_t tasks;    // subtasks of the initialized stages at the end
    uint64_t attempts; // attempts that were sent to a worker
    uint64_t tasks_rerun;
    uint64_t tasks_duplicated; // whose rows are in the output of the finished job twice
    uint64_t splits_missing;   // splits or subtasks whose rows the finished job's output lacks
    // Writer subtasks whose rows a failed or hung job leaves in the output, so that its
    // resubmission repeats them. 0 for a finished job. No part of the fingerprint.
    uint64_t leftover_writers;
    bool leaves_rows; // there is such a writer
    uint64_t finished_forgotten;
    int64_t outage_ns;
    int64_t busy_ns;
    int64_t useful_ns;
    int64_t lost_ns;
    int64_t orphaned_ns;
    struct model_lost *lost; // n_stages * MODEL_CAUSE_COUNT
    // The known issue behind a cause that several can have, or unknown. No part of the fingerprint.
    enum model_root_cause loss_roots[MODEL_CAUSE_COUNT];
    uint32_t n_stages;
    uint32_t *stage_parallelism; // as run

    struct model_failover *failovers;
    uint32_t n_failovers;

    struct {
        uint64_t events, bytes, appends, flushes, syncs, files, snapshots, snapshot_bytes;
        uint64_t replay_bytes, replay_reads;
        uint64_t overflows; // events and snapshots that exceeded a limit of librecoup
        uint64_t requests[MODEL_STORAGE_OPS];
        uint64_t server_requests;
        uint64_t cost_nanousd;
        int64_t lag_ns; // see log_lag.h; no part of the fingerprint, like the next
        int64_t backlog_loss_ns[MODEL_BACKLOG_REMEDIES];
    } io;
    struct model_storage_hits over_capacity;
    struct model_usual_io faultless_io; // no part of the fingerprint
    struct {                          // no part of the fingerprint; all 0 unless model_heap_applies
        uint64_t heap_peak_bytes;     // the most that this run held, or tried to
        uint64_t heap_needed_bytes;   // the same after a crash at the worst time
        uint64_t heap_replayed_bytes; // in use after the last replay; 0: there was none
        uint64_t heap_limit_bytes;    // 0: not stated
        uint64_t partition_report_bytes; // the largest of one worker
    } jobmanager;
    uint64_t shuffle_peak_bytes; // the most that one worker held; no part of the fingerprint
    int64_t recording_ns;
    int64_t unprotected_ns;

    struct model_fired *fired;
    uint32_t n_fired;
    struct { // no part of the fingerprint
        bool has_start;
        int64_t start_ns;
        uint64_t failures; // injections of the recorded faults
        bool is_weighted;  // see faults/history.h
        int64_t weight_nano;
        // The metrics of the spared run by their id, with 0 for unknown ones. Only a weighted run
        // that model_run_beside has made has them.
        int64_t *spared;
        uint32_t n_spared;
        enum model_job_state spared_state;
    } history;
    struct model_finding *findings;
    uint32_t n_findings; // kept
    uint64_t findings_total;

    uint32_t used_options; // the tracked ones (tracked.h); no part of the fingerprint
    // Every recovery timeout above this gives the same run. INT64_MAX if that is not known.
    int64_t sufficient_wait_ns;
    uint64_t memory_bytes;       // of the run's arena
    uint64_t system_allocations; // made while the run was under way, after set-up
};

const char *model_cause_name(enum model_cause cause);
const char *model_phase_name(enum model_phase phase);                 // "wait_workers"
const char *model_job_state_name(enum model_job_state state);         // "FINISHED"
const char *model_failover_result_name(enum model_failover_result r); // "recovered"
const char *model_storage_op_name(enum model_storage_op op);          // "append"
const char *model_storage_error_name(int error);                      // "ENOSPC"

void model_result_release(struct model_result *result); // accepts a zeroed result

#endif
