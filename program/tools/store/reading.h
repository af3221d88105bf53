// SPDX-License-Identifier: GPL-3.0-or-later
//
// The library's own reader over a directory: what a new master would make of it. The host answers
// reads from the files and every write from memory, so that nothing in the directory changes.
#ifndef RECOUP_TOOLS_STORE_READING_H
#define RECOUP_TOOLS_STORE_READING_H

#include "recovery/log/store.h"
#include "tools/store/scan.h"

struct store_host {
    const struct store_files *files;
    const struct store_watch *watch;
    const char **names; // of the listing
    uint32_t n_names;
    uint8_t *buffer;
    size_t capacity;
    int fd; // of the file read last, -1: none
    char file[32];
    uint64_t done;
    bool cancelled; // `watch` said so; every read fails from then on
    uint64_t writes_discarded;
    char created[32]; // last; a listing shows it, although nothing is created
};

// To be released.
void store_host_init(struct store_host *host, const struct store_files *files,
                     const struct store_watch *watch);
void store_host_release(struct store_host *host);
// Carries out an I/O action; `event` is the IO event to be stepped. Valid until the next call.
void store_host_answer(struct store_host *host, const struct recoup_action *action,
                       struct recoup_event *event);

// The policies of `profile` with the format that the files have.
void store_reading_options(const struct store_files *files, enum recoup_profile profile,
                           struct recoup_options *options);
// The profile that the files look like: that of the framing of most.
enum recoup_profile store_profile(const struct store_files *files);
// An epoch greater than that of every file.
uint64_t store_epoch(const struct store_files *files);

struct store_reading {
    struct recoup__opened opened;
    uint64_t *limits;  // per file of `files`: bytes that may count; UINT64_MAX: all
    uint64_t *counted; // per file: bytes that did
    uint64_t done;     // bytes that were read
};

// Reads the log under `options`; without callbacks nothing is delivered, and with them on_record is
// called, from whose first call on the limits are known.
// READ: see opened; CANCELLED; ENOMEM. The reading is to be released.
int store_read_log(struct store_reading *reading, const struct store_files *files,
                   const struct recoup_options *options, const struct store_watch *watch,
                   const struct recoup__store_callbacks *callbacks);
void store_reading_release(struct store_reading *reading);

enum { STORE_READ = 0, STORE_READ_CANCELLED = 1, STORE_READ_ENOMEM = 2 };

#endif
