// SPDX-License-Identifier: GPL-3.0-or-later
//
// Lines of Flink's logs that tell of a failover, and the reader that finds them in any layout.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_SIGNS_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_SIGNS_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "tools/postmortem/logs/time.h"
#include "util/text.h"

enum sign {
    SIGN_NONE,
    // any process
    SIGN_PROCESS, // it starts, and says its version
    SIGN_SETTING, // of the configuration that it read
    SIGN_SIGTERM,
    SIGN_FATAL, // an error ends it
    SIGN_OUT_OF_MEMORY,
    // JobManager
    SIGN_LEADS,      // this process leads
    SIGN_JOB_STARTS, // under a new JobMaster
    SIGN_STEPS_DOWN,
    SIGN_REVOKED,     // its leadership
    SIGN_PING_MISSED, // its ZooKeeper client has timed out
    SIGN_RECOVERS,    // there is an event log
    SIGN_SOURCE_ANEW, // it cannot snapshot its splits
    SIGN_REPLAYED,
    SIGN_REPLAY_FAILED,
    SIGN_PARTITIONS, // which outputs are missing
    SIGN_RECOVERED,
    SIGN_RECOVERY_FAILED,
    SIGN_JOB_STATE,
    SIGN_DEPLOYS,
    SIGN_SUBTASK_STATE,
    SIGN_LATE_REPORT, // a worker's outputs are deleted
    SIGN_RECORDING_ENDS,
    SIGN_NO_RESTART,
    SIGN_JOB_CREATED, // before it starts, which it may never do
    SIGN_JOB_ENDS,
    SIGN_GRAPH, // the execution graph of a job
    SIGN_PARALLELISM,
    SIGN_CHECKPOINT, // so the job is a streaming job
    SIGN_GLOBAL_FAILURE,
    SIGN_HYBRID_FAILS,      // a HybridSource's enumerator rejects a request
    SIGN_MESSAGE_DISCARDED, // by a JobMaster that has not yet started
    SIGN_NODE_BLOCKED,
    SIGN_REPORT_TIMEOUT,
    SIGN_WORKER_REGISTERS,
    SIGN_WORKER_ENDED,     // as Kubernetes or YARN reports it
    SIGN_WORKER_SILENT,    // its heartbeat timed out
    SIGN_SHUTDOWN_REQUEST, // from YARN
    SIGN_ZOOKEEPER_SUSPENDED,
    SIGN_ZOOKEEPER_RECONNECTED,
    SIGN_ZOOKEEPER_LOST, // the session has expired
    // TaskManager
    SIGN_OUTPUT_GONE,
    SIGN_OUTPUT_CLOSED,   // deleted while it was being written
    SIGN_CONNECTION_LOST, // of the processes, at once
    SIGN_LEADER_MISSED,   // by heartbeats
    SIGN_LEADER_LOST,     // told by the election
    SIGN_NEW_LEADER,      // met while the old one seemed to live
    SIGN_KEEPS_OUTPUTS,
    SIGN_GIVES_UP, // its registration timeout has expired, so it exits
    SIGN_CUT_OFF,  // by a JobManager that had hung, and does not know of the new one
    SIGN_CLASS_MISSING,
    SIGNS
};

struct sign_row {
    enum sign sign;
    const char *text; // that the line holds
    const char *then; // and behind it; NULL: nothing more
    const char *since; // the first Flink that Recoup knows to write it so; it does until 2.3
};

// The table; NULL behind its end.
const struct sign_row *sign_row_at(uint32_t index);

#define SIGN_TEXT_SIZE 400u
#define SIGN_NAME_SIZE 200u

// Operators that the name of a vertex shows.
enum sign_role {
    SIGN_ROLE_WRITER = 1,
    SIGN_ROLE_COMMITTER = 2,
    SIGN_ROLE_INPUT_FORMAT = 4,
    SIGN_ROLE_PRE_COMMIT = 8, // precedes a committer that can repeat its commit
    SIGN_ROLE_SOURCE = 16,
    SIGN_ROLE_PUBLISHED = 32, // a sink whose files the JobManager may publish
    SIGN_ROLE_FORWARD = 64,   // of PARALLELISM: the vertex is in a forward group
    SIGN_ROLE_APPENDER = 128, // a committer whose every attempt adds the rows
    SIGN_ROLE_OUTPUT = 256    // it writes the rows of a sink of any kind
};

// What one line tells.
struct sign_line {
    enum sign sign;
    bool timed;
    struct log_time time;
    bool rule;             // of dashes: a process begins so, before it says that it starts
    uint64_t vertex[2];    // of a subtask
    uint64_t graph;        // which run of a job the subtask's attempt is of
    uint32_t subtask;
    uint32_t attempt;
    unsigned roles; // of the subtask: enum sign_role
    bool has_subtask;
    bool of_worker;        // it tells of the subtask as the TaskManager that runs it does
    uint32_t count;        // PARTITIONS: how many are missing; PARALLELISM: its value
    bool reserves;         // PARTITIONS: others were reported
    char state[16];        // that a job or a subtask switched to
    char job[33];          // where the line names it
    char text[SIGN_TEXT_SIZE]; // from the sign on, cut; of a failed subtask, its TaskManager
    char name[SIGN_NAME_SIZE]; // of a job or a failed subtask, cut; "": not said
};

// Reads a line; false where it has neither a sign nor a time.
bool sign_read(struct sign_line *found, const char *line, size_t size);

#endif
