// SPDX-License-Identifier: GPL-3.0-or-later
//
// The event log that Flink itself writes: files events.0, events.1, ... in the folder job-events of
// a job, of records whose bodies are Java objects. Everything is read, nothing is ever written.
#ifndef RECOUP_TOOLS_STORE_EVENTLOG_EVENT_LOG_H
#define RECOUP_TOOLS_STORE_EVENTLOG_EVENT_LOG_H

#include "util/text.h"

enum eventlog_flink_log {
    EVENTLOG_FLINK_LOG_INTACT,
    EVENTLOG_FLINK_LOG_DAMAGED,
    EVENTLOG_FLINK_LOG_UNREAD // a file cannot be read, or the result not be written
};

// Whether a folder holds such a log, by the first bytes of its files. Their names alone do not
// tell: a simulated store has the same.
bool eventlog_flink_log_is(const char *folder);

// Writes every record to the file descriptor, a line each, or a JSON object a line.
enum eventlog_flink_log eventlog_flink_log_dump(const char *folder, bool json, int fd,
                                                struct util_text *message);
// Appends what is wrong, what a new JobMaster does about it, and which finished subtasks it counts.
enum eventlog_flink_log eventlog_flink_log_verify(const char *folder, bool json,
                                                  struct util_text *page,
                                                  struct util_text *message);

// What a new JobMaster finds of a stage.
struct eventlog_flink_stage {
    char vertex[33];         // Flink's id of it
    uint32_t parallelism;    // 0: not initialized
    uint64_t finished;       // subtasks, and not taken back since
    uint64_t counted;        // of these by a recovery
};

struct eventlog_flink_counts {
    struct eventlog_flink_stage *stages; // in the order in which they were initialized; free() it
    uint32_t n_stages;
    uint64_t records, finished, counted;
    uint64_t damages; // places
    bool wiped; // the replay fails: nothing counts, and the log is removed
    bool hangs; // nothing is left to run, and the job waits for ever
};

// False after a message.
bool eventlog_flink_log_count(const char *folder, struct eventlog_flink_counts *counts,
                              struct util_text *message);

#endif
