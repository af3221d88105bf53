// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one cause of a bad outcome: the event that failed, hung or corrupted the job, and the known
// issue or setting that led to that event. The model records both where they happen.
#ifndef RECOUP_MODELS_DIAGNOSIS_H
#define RECOUP_MODELS_DIAGNOSIS_H

#include <stdbool.h>
#include <stdint.h>

// X(ID, name, is_rule). The name is that of a rule in hazards/, or of a scenario key.
#define MODEL_ROOT_CAUSES(X)                                                                       \
    X(NO_HA, "NO-HA", true)                                                                        \
    X(YARN_ONCE, "YARN-ONCE", true)                                                                \
    X(NO_SUCCESSOR, "NO-SUCCESSOR", true)                                                          \
    X(INPUT_TWICE, "INPUT-TWICE", true)                                                            \
    X(SINK_TWICE, "SINK-TWICE", true)                                                              \
    X(STOP, "STOP", true)                                                                          \
    X(K8S_RACE, "K8S-RACE", true)                                                                  \
    X(REG_TWICE, "REG-TWICE", true)                                                                \
    X(WORKER_TIMER, "WORKER-TIMER", true)                                                          \
    X(WAIT_SHORT, "WAIT-SHORT", true)                                                              \
    X(MASTER_WAKES, "MASTER-WAKES", true)                                                          \
    X(LEADER_FIRST, "LEADER-FIRST", true)                                                          \
    X(GC_PAUSE, "GC-PAUSE", true)                                                                  \
    X(WORKER_LOST, "WORKER-LOST", true)                                                            \
    X(LEFT_OVERS, "LEFT-OVERS", true)                                                              \
    X(STORE_HANG, "STORE-HANG", true)                                                              \
    X(FLUSH_LONG, "FLUSH-LONG", true)                                                              \
    X(FIRST_SECOND, "FIRST-SECOND", true)                                                          \
    X(NOT_FLUSHED, "NOT-FLUSHED", true)                                                            \
    X(WRITE_ERROR, "WRITE-ERROR", true)                                                            \
    X(LOG_DAMAGE, "LOG-DAMAGE", true)                                                              \
    X(RECOVERY_OFF, "RECOVERY-OFF", true)                                                          \
    X(WORKERS_OFF, "WORKERS-OFF", true)                                                            \
    X(SHUFFLE, "SHUFFLE", true)                                                                    \
    X(TWICE, "TWICE", true)                                                                        \
    X(HEAP, "HEAP", true)                                                                          \
    X(FRAME_SIZE, "FRAME-SIZE", true)                                                              \
    X(NO_RESTART, "NO-RESTART", true)                                                              \
    X(STORAGE_DIR, "STORAGE-DIR", true)                                                            \
    X(ZOOKEEPER_BREAK, "ZOOKEEPER-BREAK", true)                                                    \
    X(STORAGE_DOWN, "STORAGE-DOWN", true)                                                          \
    X(LEADER_LATCH, "LEADER-LATCH", true)                                                          \
    X(REPORT_RACE, "REPORT-RACE", true)                                                            \
    X(NEXT_RECOVERY, "NEXT-RECOVERY", true)                                                        \
    X(FORWARD_EDGE, "FORWARD-EDGE", true)                                                          \
    X(OVERWRITE, "OVERWRITE", true)                                                                \
    X(OUTPUT_FORMAT, "OUTPUT-FORMAT", true)                                                        \
    X(PRUNING_LOST, "PRUNING-LOST", true)                                                          \
    X(HYBRID_SOURCE, "HYBRID-SOURCE", true)                                                        \
    X(ICEBERG_EMPTY, "ICEBERG-EMPTY", true)                                                        \
    X(KAFKA_EMPTY, "KAFKA-EMPTY", true)                                                            \
    X(KAFKA_TIMEOUT, "KAFKA-TIMEOUT", true)                                                        \
    X(RESUBMITTED, "RESUBMITTED", true)                                                            \
    X(SPECULATION_HANG, "SPECULATION-HANG", true)                                                  \
    X(SHUFFLE_TIER, "SHUFFLE-TIER", true)                                                          \
    X(SPECULATION_SOURCE, "SPECULATION-SOURCE", true)                                              \
    X(SHARED_OUTPUT, "SHARED-OUTPUT", true)                                                        \
    X(SPECULATION_SLOTS, "SPECULATION-SLOTS", true)                                                \
    X(WORKER_RESTART, "cluster.restart", false)                                                    \
    X(STOP_AT, "stop-at", false)                                                                   \
    X(EVENTS_MAX, "events-max", false)

enum model_root_cause {
    MODEL_ROOT_UNKNOWN, // nothing explains the event, or the checks that would were disabled
#define X(id, name, is_rule) MODEL_ROOT_##id,
    MODEL_ROOT_CAUSES(X)
#undef X
        MODEL_ROOT_COUNT
};

// X(ID, name)
#define MODEL_INCIDENTS(X)                                                                         \
    X(JOBMANAGER_LOST, "jobmanager-lost")                                                          \
    X(OUT_OF_HEAP, "out-of-heap")                                                                  \
    X(RECOVERY_FAILED, "recovery-failed")                                                          \
    X(GLOBAL_FAILURE, "global-failure")                                                            \
    X(TASKMANAGER_LOST, "taskmanager-lost")                                                        \
    X(TASKMANAGER_VANISHED, "taskmanager-node-lost")                                               \
    X(TASKMANAGER_PAUSED, "taskmanager-paused")                                                    \
    X(JOBMANAGER_PAUSED, "jobmanager-paused")                                                      \
    X(SPLIT_TIMED_OUT, "split-request-timed-out")                                                  \
    X(START_TIMED_OUT, "start-report-timed-out")                                                   \
    X(DEPLOYMENT_TIMED_OUT, "deployment-timed-out")                                                \
    X(SESSION_EXPIRED, "session-expired")                                                          \
    X(TASKMANAGER_DISCONNECTED, "taskmanager-disconnected")                                        \
    X(TIER_REJECTED_READ, "tier-rejected-read")                                                    \
    X(OUTPUT_REJECTED, "output-rejected")                                                          \
    X(PARTITION_RELEASED, "partition-released")                                                    \
    X(STAGE_NOT_INITIALIZED, "stage-not-initialized")                                              \
    X(COMPLETION_MISSED, "completion-missed")                                                      \
    X(CONSUMER_NOT_SCHEDULED, "consumer-not-scheduled")                                            \
    X(STALLED, "stalled")                                                                          \
    X(NO_TASKMANAGER, "no-taskmanager")                                                            \
    X(LIMIT_REACHED, "limit-reached")                                                              \
    X(COMMITTED_AFTER_REPLAY, "committed-after-replay")                                            \
    X(COMMITTED_AFTER_RESET, "committed-after-reset")                                              \
    X(SPLITS_READ_TWICE, "splits-read-twice")                                                      \
    X(STALE_STATE_RESTORED, "stale-state-restored")                                                \
    X(SUBMISSION_REJECTED, "submission-rejected")                                                  \
    X(LOG_NOT_OPENED, "event-log-not-opened")                                                      \
    X(STORAGE_UNAVAILABLE, "storage-unavailable")                                                  \
    X(NOT_REELECTED, "jobmanager-not-reelected")                                                   \
    X(ROWS_NOT_FORWARDED, "rows-not-forwarded")                                                    \
    X(PUBLISHED_AGAIN, "published-again")                                                          \
    X(FOLDER_EMPTIED, "output-folder-emptied")                                                     \
    X(APPENDED_AGAIN, "appended-again")                                                            \
    X(RESULT_EMPTY, "job-result-empty")                                                            \
    X(WRITTEN_AGAIN, "written-again")                                                              \
    X(PUBLISHED_TWICE, "rows-published-twice")                                                     \
    X(NODES_BLOCKED, "nodes-blocked")                                                              \
    X(NOTHING_COMMITTED, "nothing-committed")                                                      \
    X(TRANSACTION_EXPIRED, "transaction-expired")                                                  \
    X(RESUBMISSION_APPENDED, "resubmission-appended")                                              \
    X(RESTARTED_ENDLESSLY, "restarted-endlessly")                                                  \
    X(SLOTS_REFUSED, "slots-refused")                                                              \
    X(CONSUMER_FINISHED, "finished-consumer-scheduled")                                            \
    X(SIZE_UNKNOWN, "input-size-unknown")                                                          \
    X(START_REPEATED, "stage-start-repeated")                                                      \
    X(RESTART_ABORTED, "restart-aborted")                                                          \
    X(COPIES_STALLED, "copies-stalled")                                                            \
    X(OPERATOR_RESUBMITTED, "operator-resubmitted")

enum model_incident {
    MODEL_INCIDENT_NONE, // the outcome is good
#define X(id, name) MODEL_INCIDENT_##id,
    MODEL_INCIDENTS(X)
#undef X
        MODEL_INCIDENT_COUNT
};

struct model_diagnosis {
    enum model_incident incident;
    enum model_root_cause root;
    int64_t at_ns; // of the incident, which can be long before the end of the job
};

// Returns the name in the table; NULL for MODEL_ROOT_UNKNOWN.
const char *model_root_cause_name(enum model_root_cause root);
// Whether that is the name of a rule, rather than of a scenario key.
bool model_root_cause_is_rule(enum model_root_cause root);
// The inverse of model_root_cause_name. Any other text, and NULL, give MODEL_ROOT_UNKNOWN.
enum model_root_cause model_root_cause_named(const char *name);
// Returns the name in the table; NULL for MODEL_INCIDENT_NONE.
const char *model_incident_name(enum model_incident incident);
// Whether the incident ends a job only if the restart strategy allows no restart.
bool model_incident_is_restartable(enum model_incident incident);

#endif
