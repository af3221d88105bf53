// SPDX-License-Identifier: GPL-3.0-or-later
//
// The records of Flink's event log as its own reader finds them, one after the other.
#ifndef RECOUP_TOOLS_STORE_EVENTLOG_EVENT_SCAN_H
#define RECOUP_TOOLS_STORE_EVENTLOG_EVENT_SCAN_H

#include <jansson.h>

#include "util/text.h"

enum event_type { EVENT_FINISHED = 1, EVENT_RESET = 2, EVENT_INITIALIZED = 3 };

// What is wrong at a place, and with it what a new JobMaster does.
enum event_damage {
    EVENT_SOUND,
    EVENT_TORN,       // the file ends inside a record: its rest is skipped
    EVENT_BODY_ENDED, // a body ends inside an object: the same
    EVENT_BODY,       // no such object: the replay fails, and the log is removed
    EVENT_TYPE,       // no such type, or a length below 0: the same
    EVENT_GAP         // a file is missing before this one, which is never read
};

struct event_subtask {
    uint32_t stage;
    uint32_t index;
};

struct event_record {
    const char *file; // all texts and lists live until the next record
    uint64_t offset;
    uint64_t length; // with its head
    enum event_damage damage;
    uint32_t type; // enum event_type, where it is sound
    uint32_t stage;
    uint32_t index;       // FINISHED: the subtask
    uint32_t attempt;     // its number
    uint32_t parallelism; // INITIALIZED
    char vertex[33];      // INITIALIZED: Flink's id of the stage
    int64_t bytes_out;    // FINISHED: -1 where it is not told
    uint32_t snapshot_bytes; // of coordinators
    bool recovery_point;     // holds the shuffle master's snapshot
    const struct event_subtask *resets;
    uint32_t n_resets;
};

struct event_file {
    char name[32];
    uint64_t number;
    uint64_t size;
    bool read; // a new JobMaster does: no number is missing before it
};

struct event_scan {
    int folder;
    struct event_file *files; // by their numbers
    uint32_t n_files, capacity;
    json_t *stages;        // index by vertex
    struct event_subtask *resets;
    uint32_t resets_capacity;
    uint8_t *body;
    size_t body_capacity;
    uint64_t bytes; // of all files
    struct util_text *message;
};

// Lists the folder. False after a message. To be closed in any case.
bool event_scan_open(struct event_scan *scan, const char *folder, struct util_text *message);
void event_scan_close(struct event_scan *scan);

// Whether a file begins as Flink's do, with the head of a record and a Java object. One that is too
// short for that does not.
bool event_scan_is_java(const struct event_scan *scan, const struct event_file *file);

// Hands each record of a file to `take`, and last what is wrong, if something is. False after a
// message.
bool event_scan_file(struct event_scan *scan, const struct event_file *file,
                     void (*take)(void *context, const struct event_record *record),
                     void *context);

#endif
