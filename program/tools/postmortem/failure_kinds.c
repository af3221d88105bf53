// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/failure_kinds.h"

#define NO_ANSWER_REMEDY                                                                           \
    "Look in the TaskManager's log for a pause, overload or network problem at that time. If "     \
    "it was only slow, raise pekko.ask.timeout on the JobManager (akka.ask.timeout before Flink "  \
    "1.18)."

static const struct failure_kind in_subtasks[LOG_FAILURES] = {
    [LOG_FAILURE_UNKNOWN] = {"unknown", "the cause is unknown, because the log has no stack trace",
                             "Provide the log with its stack traces, or read the exception history "
                             "in Flink's web UI.",
                             false},
    [LOG_FAILURE_EXCEPTION] = {"exception", "a subtask threw an exception", NULL, false},
    [LOG_FAILURE_DISCONNECTED] = {"jobmanager-lost",
                                  "a TaskManager was disconnected from its JobManager",
                                  "Find out from that JobManager's log why the connection ended.",
                                  true},
    [LOG_FAILURE_PARTITION_LOST] = {"partition-lost", "a result partition was missing",
                                    "Find out from the TaskManager logs why the partition was "
                                    "released.",
                                    true},
    [LOG_FAILURE_NO_SLOTS] = {"no-slots", "the job got no slots",
                              "Check that TaskManagers start and register, and that other jobs "
                              "leave slots free. If TaskManagers only start slowly, raise "
                              "slot.request.timeout.",
                              false},
    [LOG_FAILURE_SUBTASK_GONE] = {"subtask-unreachable",
                                  "the JobManager lost contact with a subtask", NO_ANSWER_REMEDY,
                                  true},
    [LOG_FAILURE_NO_ANSWER] = {"taskmanager-unresponsive",
                               "a TaskManager did not answer the JobManager in time",
                               NO_ANSWER_REMEDY, true},
    [LOG_FAILURE_JOBMANAGER_SLOW] = {"jobmanager-unresponsive",
                                     "the JobManager did not answer a TaskManager in time",
                                     "Look in the JobManager's log for a JobManager pause or "
                                     "overload at that time (GC-PAUSE). If it was only slow, raise "
                                     "pekko.ask.timeout on the TaskManagers (akka.ask.timeout "
                                     "before Flink 1.18).",
                                     true},
    [LOG_FAILURE_LEADER_CHANGED] = {"jobmanager-lost",
                                    "a TaskManager lost its JobManager, which was no longer the "
                                    "leader",
                                    "Find out from that JobManager's log why it lost its "
                                    "leadership. If it did not, check the TaskManager's connection "
                                    "to ZooKeeper or Kubernetes.",
                                    true},
    [LOG_FAILURE_JOBMANAGER_SILENT] = {"jobmanager-lost",
                                       "a TaskManager lost its JobManager, whose heartbeat timed "
                                       "out",
                                       "Look in that JobManager's log for a crash, a JobManager "
                                       "pause or a network problem at that time.",
                                       true},
    [LOG_FAILURE_JOBMANAGER_UNREACHABLE] = {"jobmanager-lost",
                                            "a TaskManager lost its JobManager, which was "
                                            "unreachable",
                                            "Find out from that JobManager's log or its platform "
                                            "why it stopped or became unreachable.",
                                            true},
    [LOG_FAILURE_SHUFFLE_SERVICE] = {"shuffle-service",
                                     "a shuffle service worker failed or was unreachable",
                                     "Find out why from the logs of Celeborn's workers and master.",
                                     true},
    [LOG_FAILURE_SOURCE_EVENT] = {"source-event",
                                  "the job's source does not support speculative execution", NULL,
                                  false},
    [LOG_FAILURE_WORKER_LOST] = {"taskmanager-lost", "a TaskManager was lost",
                                 "Find out from the TaskManager's log or its platform why it "
                                 "stopped or became unreachable.",
                                 true},
    [LOG_FAILURE_RECOVERY] = {"recovery-failed", "the recovery after a failover failed", NULL,
                              true},
    [LOG_FAILURE_NETWORK_BUFFERS] = {"network-buffers", "a TaskManager had too few network buffers",
                                     "Raise taskmanager.memory.network.fraction and its bounds "
                                     "(min and max), or lower the parallelism.",
                                     false},
    [LOG_FAILURE_DISK_FULL] = {"disk-full", "a disk was full",
                               "Provide more disk space. Result partitions and spilled data are in "
                               "the TaskManagers' io.tmp.dirs.",
                               false},
    [LOG_FAILURE_DISK_EVICTION] = {"disk-eviction", "a TaskManager's pod was evicted for disk use",
                                   "Provide more disk space for io.tmp.dirs: raise the pod's "
                                   "ephemeral-storage or the emptyDir's sizeLimit, or mount a "
                                   "larger volume. A restart writes the same data again.",
                                   false},
    [LOG_FAILURE_VIRTUAL_MEMORY] = {"container-memory",
                                    "a TaskManager was killed for exceeding its virtual memory "
                                    "limit",
                                    "In YARN, raise yarn.nodemanager.vmem-pmem-ratio or set "
                                    "yarn.nodemanager.vmem-check-enabled to false.",
                                    false},
    [LOG_FAILURE_CONTAINER_MEMORY] = {"container-memory",
                                      "a TaskManager was killed for exceeding its memory limit",
                                      "Raise taskmanager.memory.jvm-overhead.fraction and its "
                                      "maximum, which leave room for native memory.",
                                      false},
    [LOG_FAILURE_OTHER_MEMORY] = {"out-of-memory", "a subtask ran out of memory",
                                  "The message of the error names the exhausted resource.", false},
    [LOG_FAILURE_DIRECT_MEMORY] = {"direct-memory", "a TaskManager ran out of direct memory",
                                   "Raise taskmanager.memory.task.off-heap.size. If the error "
                                   "arises in Flink's shuffle, raise "
                                   "taskmanager.memory.framework.off-heap.size.",
                                   false},
    [LOG_FAILURE_METASPACE] = {"metaspace", "a TaskManager ran out of metaspace",
                               "Raise taskmanager.memory.jvm-metaspace.size. If the error follows "
                               "many jobs or restarts, look for a class loader leak.",
                               false},
    [LOG_FAILURE_HEAP] = {"heap", "a TaskManager ran out of heap",
                          "Raise taskmanager.memory.process.size (or task.heap.size, if that is "
                          "set), use fewer slots per TaskManager, or keep less data in memory.",
                          false},
};

static const struct failure_kind in_jobmanagers[LOG_FAILURES] = {
    [LOG_FAILURE_EXCEPTION] = {"exception", "an exception occurred in the JobManager", NULL, false},
    [LOG_FAILURE_DISK_FULL] = {"disk-full", "a disk was full", "Provide more disk space.", false},
    [LOG_FAILURE_OTHER_MEMORY] = {"out-of-memory", "the JobManager ran out of memory",
                                  "The message of the error names the exhausted resource.", false},
    [LOG_FAILURE_DIRECT_MEMORY] = {"direct-memory", "the JobManager ran out of direct memory",
                                   "Raise jobmanager.memory.off-heap.size.", false},
    [LOG_FAILURE_METASPACE] = {"metaspace", "the JobManager ran out of metaspace",
                               "Raise jobmanager.memory.jvm-metaspace.size.", false},
    [LOG_FAILURE_HEAP] = {"heap", "the JobManager ran out of heap",
                          "Raise jobmanager.memory.process.size (or heap.size, if that is set).",
                          false},
};

struct failure_kind failure_kind_of(enum log_failure kind, bool in_jobmanager)
{
    return in_jobmanager && in_jobmanagers[kind].name != NULL ? in_jobmanagers[kind]
                                                              : in_subtasks[kind];
}
