// SPDX-License-Identifier: GPL-3.0-or-later
//
// The state of the modelled file system, part of struct model_world. Only storage*.c look inside.
#ifndef RECOUP_MODELS_STORAGE_STATE_H
#define RECOUP_MODELS_STORAGE_STATE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "models/config.h"
#include "models/result.h"
#include "models/storage/store_stop.h"
#include "models/storage_file.h"
#include "recovery/recoup.h"

#define MODEL_FILE_NAME_MAX 32u  // with the final zero, as in struct recoup_action

// From which operation on a byte survives the kill of its writer, and is seen by a new reader.
enum model_storage_keep {
    MODEL_KEEP_APPENDED,  // the page cache: append
    MODEL_KEEP_FLUSHED,   // flush, sync or close
    MODEL_KEEP_SYNCED,    // sync or close
    MODEL_KEEP_CLOSED,    // close alone
};

struct model_file {
    char name[MODEL_FILE_NAME_MAX];
    struct model_file_bytes bytes;  // all that its writer appended, kept or not
    uint64_t kept;                  // of them: what a new client would find
    uint64_t sent;                  // of them: paid for in bandwidth
    uint64_t synced;                // of the kept ones: what survives a power loss
    uint64_t number;                // in the order of creation, from 1
    uint32_t incarnation;           // of its writer
    uint32_t listed;                // last leading master in whose LIST it was
    uint32_t reader;                // last leading master that read it, and up to where
    uint64_t seen;
    int64_t lease_end_ns;           // if it was abandoned; else 0
    bool open;                      // its writer lives and has not closed it
    bool visible;                   // listed; an object appears only once it is closed
    struct model_file *next;        // of the open files, or of the free ones
};

// An append whose last record is not in kept bytes yet.
struct model_storage_mark {
    struct model_file *file;
    uint64_t end;    // file offset after the append
    uint64_t event;  // last event all of whose bytes are in the file then
};

struct model_storage_operation {  // the one under way
    bool busy;
    bool torn;               // a kill of the master strikes in its midst
    bool is_opening;         // its master had not opened the log yet, or had given up on it
    uint32_t serial;
    uint32_t incarnation;
    enum model_storage_op op;
    int error;               // that a fault makes it report; 0: none
    bool has_timed_error;    // that fault has a duration
    bool is_expired;         // its error is that the client gives up on `expired_fault`
    bool meets_metadata_fault, meets_other_fault; // apart from slowdowns
    uint32_t expired_fault;
    int64_t waited_ns; // without progress, until `served_ns`
    enum model_storage_use use;
    uint64_t stored_bytes; // that it adds to the storage
    int64_t issued_ns;
    int64_t served_ns;       // `work_ns` was left at this time
    int64_t work_ns;         // at the storage's usual pace
    int64_t due_ns;          // its end, unless another fault begins
    uint64_t nth;            // of its kind in the run, from 1
    struct model_store_stop stop;
    struct recoup_action action;
};

struct model_storage_state {
    enum model_storage_keep keep;
    bool object_store;              // a name appears with its first kept byte or at close
    bool directory;                 // exists
    bool has_cache;                 // a power loss can take kept bytes
    bool loses_power;               // with the leading master, which is about to die
    uint64_t names_created;
    uint64_t names_synced;          // the names of files up to this number survive a power loss
    uint64_t power_draws;
    struct model_file **files;      // visible ones, in the order in which they appeared
    uint32_t n_files;
    uint32_t files_capacity;
    struct model_file *open;        // open files, newest first
    struct model_file *free_files;
    struct model_file_pool pool;
    struct model_storage_operation operation; // of the leading master
    struct model_storage_operation load;      // of the job by that master, before it starts
    struct model_storage_operation result;    // its last write of the job's result
    int64_t usual_load_end_ns;                // without a fault
    int64_t faults_until_ns;                  // no fault is active from then on
    struct model_storage_hits over_capacity;
    uint32_t view;                  // what storage_file_* show: what this incarnation saw, 0: all
    uint32_t serial;                // of the last operation issued
    uint32_t found;                 // index of the file found last, where the next search begins
    struct model_storage_mark *marks;
    uint32_t n_marks;
    uint32_t marks_capacity;
    uint64_t *durable;              // per incarnation: its last event in kept bytes
    uint32_t durable_capacity;
    struct model_read_buffer *read_buffer; // what READ returns; NULL before the first
    const char **names;             // what LIST returns
    uint32_t names_capacity;
    // Ledgers. Appended bytes are held, lost (with their writer) or removed.
    uint64_t bytes_appended;
    uint64_t bytes_lost;
    uint64_t bytes_removed;
    uint64_t requests[MODEL_STORAGE_OPS];  // issued
    uint64_t done[MODEL_STORAGE_OPS];      // ended without an error
    uint64_t replay_bytes;
    uint64_t server_requests;
    int64_t open_ns, open_counted_ns; // for how long a file was open, up to that instant
    uint64_t cost_nanousd;
};

#endif
