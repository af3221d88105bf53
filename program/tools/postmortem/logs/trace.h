// SPDX-License-Identifier: GPL-3.0-or-later
//
// The Java stack trace below a log line, reduced to the kind of failure and its evidence.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_TRACE_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_TRACE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

// If a trace shows several kinds, the later one in this list counts.
enum log_failure {
    LOG_FAILURE_UNKNOWN, // there is no trace
    LOG_FAILURE_EXCEPTION,
    LOG_FAILURE_DISCONNECTED, // a TaskManager left its JobManager, for a reason not listed below
    LOG_FAILURE_PARTITION_LOST,
    LOG_FAILURE_NO_SLOTS,
    LOG_FAILURE_SUBTASK_GONE,
    LOG_FAILURE_NO_ANSWER,
    LOG_FAILURE_JOBMANAGER_SLOW, // a TaskManager's call timed out
    LOG_FAILURE_LEADER_CHANGED,
    LOG_FAILURE_JOBMANAGER_SILENT,
    LOG_FAILURE_JOBMANAGER_UNREACHABLE,
    LOG_FAILURE_WORKER_LOST,
    LOG_FAILURE_SHUFFLE_SERVICE,
    LOG_FAILURE_SOURCE_EVENT, // an enumerator does not support speculative execution
    LOG_FAILURE_RECOVERY,
    LOG_FAILURE_NETWORK_BUFFERS,
    LOG_FAILURE_DISK_FULL,
    LOG_FAILURE_DISK_EVICTION,
    LOG_FAILURE_VIRTUAL_MEMORY,
    LOG_FAILURE_CONTAINER_MEMORY,
    LOG_FAILURE_OTHER_MEMORY,
    LOG_FAILURE_DIRECT_MEMORY,
    LOG_FAILURE_METASPACE,
    LOG_FAILURE_HEAP,
    LOG_FAILURES
};

// The part that the high-availability storage had in a JobManager's fatal error.
enum log_storage {
    LOG_STORAGE_RESULT_UNWRITTEN,
    LOG_STORAGE_RESULT_DAMAGED,
    LOG_STORAGE_UNAVAILABLE,
    LOG_STORAGE_UNRELATED,
    LOG_STORAGES
};

// Starts zeroed.
struct log_trace {
    enum log_failure kind;
    char exception[320]; // the one that shows the kind; otherwise the root cause
    uint64_t line;       // of `exception`
    char frame[160];     // the innermost frame of code that is neither Flink's nor Java's; or ""
    char strategy[320];  // the restart strategy that allowed no further restart; or ""
    bool has_header;
    bool has_own_frame; // `frame` belongs to the last exception
    bool in_suppressed;
    bool in_message;       // the last exception has had no frame yet
    bool has_diagnostics;  // of YARN, whose lines have times of their own
    bool is_of_jobmanager; // the JobManager's own code created the root cause
    bool is_of_publication; // it arose while the JobManager finalized the job's output
    bool names_jobmanager_memory; // Flink's own explanation of an OutOfMemoryError does
    bool is_of_transport;  // a connection between TaskManagers failed
    bool has_timeout;      // of a TCP connection, or of the attempt to open one
    bool uses_storage;     // it arose in an access to the high-availability storage
    char unsaved_job[33];  // whose result was not written; or ""
};

// Adds the next line of a trace. `number` is its number in the file.
void log_trace_add(struct log_trace *trace, const char *line, uint64_t number);
// Begins the trace with a platform's report on a TaskManager, which may have further lines.
void log_trace_add_report(struct log_trace *trace, const char *line, uint64_t number);
// Whether the line continues YARN's diagnostics, so that a time in it is part of the message.
bool log_trace_continues(const struct log_trace *trace, const char *line);
// Whether the line begins with an exception, so that a time in it is part of the message.
bool log_trace_is_header(const char *line);
// Whether the line is part of a trace behind a time, as in exports with one entry per line.
bool log_trace_is_stamped(const char *line);
// The kind of failure that a message shows; LOG_FAILURE_EXCEPTION if it shows none.
enum log_failure log_failure_of(const char *message);
// Classifies the trace of a fatal error, which may be NULL.
enum log_storage log_storage_of(const struct log_trace *trace);

// Whether a failure of this kind shows that a TaskManager has gone.
bool log_failure_loses_worker(enum log_failure kind);

// Copies a message, without the credentials of URLs and without what follows a word that marks a
// secret. A cut is marked with "...".
void log_copy_message(char *into, size_t capacity, const char *text, size_t size);
// The same for the name of a job or subtask, in which words such as "token" are harmless.
void log_copy_name(char *into, size_t capacity, const char *text, size_t size);

#endif
