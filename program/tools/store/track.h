// SPDX-License-Identifier: GPL-3.0-or-later
//
// What becomes of each finished subtask that a log holds: written, read by the recovery, kept or
// forgotten, and why. 24 bytes a subtask.
#ifndef RECOUP_TOOLS_STORE_TRACK_H
#define RECOUP_TOOLS_STORE_TRACK_H

#include <stdbool.h>
#include <stdint.h>

#include "recovery/log/record.h"

enum store_fate {
    STORE_KEPT,
    STORE_TAKEN_BACK,     // a later record of the log takes the finish back
    STORE_NOT_COUNTED,    // it stands where nothing counts: behind damage, or fenced
    STORE_NOT_COVERED,    // no recovery point covers it
    STORE_NO_COORDINATOR, // its stage's coordinator cannot be restored
    STORE_NO_PARTITION,   // needed output that no worker holds
    STORE_DOWNSTREAM,     // it consumed what is taken back
    STORE_ALL_LOST,       // the recovery failed
    STORE_OTHER,
    STORE_FATES
};

const char *store_fate_name(enum store_fate fate);     // "not-covered"
const char *store_fate_sentence(enum store_fate fate); // why

enum {
    STORE_IN_FILES = 1, // a readable FINISHED record names it
    STORE_IN_LOG = 2,   // and the recovery read it, and no later record takes it back
    STORE_WAS_READ = 4, // the recovery read one
    STORE_REPEATED = 8, // in the checkpoint that is being read
    STORE_HAS_PARTITION = 16,
    STORE_RESET = 32, // the recovery takes it back, for `fate`
};

struct store_subtask {
    uint64_t attempt; // of the last finish that the recovery read
    uint64_t bytes;
    uint32_t worker;
    uint8_t flags;
    uint8_t fate;
};

struct store_stage {
    uint32_t parallelism; // 0: no INITIALIZED record
    struct store_subtask *subtasks;
};

struct store_tracks {
    struct store_stage *stages;
    uint32_t n_stages;
    uint32_t n_coordinators; // greatest index that a snapshot names, + 1
    bool replacing;          // inside a checkpoint that replaces what stands before it
};

void store_tracks_release(struct store_tracks *tracks);

// A record as it stands in the files.
void store_track_file(struct store_tracks *tracks, const struct recoup__record *record);
// A record as the recovery reads it, in its order.
void store_track_read(struct store_tracks *tracks, const struct recoup__record *record);

// NULL if the log names no such subtask.
struct store_subtask *store_track_find(struct store_tracks *tracks, uint32_t stage,
                                       uint32_t subtask);

#endif
