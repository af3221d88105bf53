// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every record of every file of an event store, one after the other, whether or not a recovery
// would count it. Memory is bounded by the longest record, however long the log is.
#ifndef RECOUP_TOOLS_STORE_SCAN_H
#define RECOUP_TOOLS_STORE_SCAN_H

#include "recovery/log/record.h"
#include "tools/store/files.h"

enum store_step {
    STORE_FILE,       // scan->file begins
    STORE_RECORD,     // scan->frame, scan->record
    STORE_UNREADABLE, // scan->frame is well framed, but scan->damage says TYPE or BODY
    STORE_DAMAGE,     // scan->damage at scan->offset; nothing more comes from the file
    STORE_FILE_END,   // scan->offset: where reading ended
    STORE_DONE,
    STORE_INTERRUPTED, // `watch` said so
    STORE_FAILED       // scan->error (errno) at scan->file
};

// Asked before each read; false ends the work.
struct store_watch {
    bool (*go_on)(void *context, uint64_t done, uint64_t total); // bytes; may be NULL
    void *context;
};

struct store_scan {
    const struct store_files *files;
    const struct store_file *file;
    const struct store_watch *watch;
    struct recoup__memory memory;
    struct recoup__scanner scanner;
    struct recoup__decoder decoder;
    struct recoup__frame frame;
    struct recoup__record record;
    enum recoup__damage_kind damage;
    uint64_t offset;
    int error;
    // Private.
    uint32_t next;
    int fd;
    uint8_t *buffer;
    uint64_t done;
    bool begun;
    bool eof;
    bool stop;
};

// To be released. `watch` may be NULL.
void store_scan_init(struct store_scan *scan, const struct store_files *files,
                     const struct store_watch *watch);
void store_scan_release(struct store_scan *scan);

// Goes on with file `file`, between two files. `done`: bytes that others have read since, for the
// watch.
void store_scan_at(struct store_scan *scan, uint32_t file, uint64_t done);

enum store_step store_scan_next(struct store_scan *scan);

#endif
