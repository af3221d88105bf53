// SPDX-License-Identifier: Apache-2.0
//
// What recorder.c writes and replayer.c reads; see recorder.h for the entries.
#ifndef RECOUP_RECOVERY_RECORDER_FORMAT_H
#define RECOUP_RECOVERY_RECORDER_FORMAT_H

#include "recovery/recorder.h"

#define RECOUP__RECORDING_MAGIC "RECOUPTR" // 8 bytes, without the final zero

enum {
    RECOUP__RECORDING_START = 12, // magic and version
    RECOUP__ENTRY_PREFIX = 9,     // kind, two sizes
    RECOUP__ENTRY_CHECK = 4,
};

enum recoup__entry_kind {
    RECOUP__ENTRY_CONFIG = 1,
    RECOUP__ENTRY_EVENT = 2,
    RECOUP__ENTRY_RESULT = 3,
};

// Versions of recordings that can be replayed. Up to 2 the library wrote its log in format version
// 1 from the start, and did not tell RECORDS_LOST. Up to 3 it asked workers only in a replay.
// Up to 4 it released a partition before a recovery point covered all its consumers, counted on
// snapshots that had not arrived, left its file open if the queue overflowed in a compaction, and
// stayed throttled after a failed recovery. Up to 5 it left the claim of a rejected master, kept
// late snapshots indefinitely, did not report those above a limit, put all of a checkpoint into one
// record, cleared only the files that it knew, and gave no error for STOP while logging was off.
// Up to 6 it did not repair missed recovery points, released the inputs of a stage that a successor
// would discard, and released nothing once logging had ended. Version 6 let late snapshots expire.
// Version 7 saved late snapshots only into half of the queue, asked everybody again after a failed
// snapshot, did not persist the log without a recovery point, reported every snapshot that was too
// large, and held all inputs of a stage that a successor would discard. Up to 7, every retry after
// an error wrote the whole state. Up to 8 it had no group commit, and compacted only at stage ends.
// Up to 9 it did not commit a checkpoint in parts. Version 10 also did so after any error.
#define RECOUP__RECORDING_VERSION_FIRST 2u
// Makes a job that has not started yet do as in the library that wrote this version.
void recoup__job_as_before(struct recoup_job *job, uint32_t version);

// The running check after an entry.
uint64_t recoup__entry_chain(uint64_t chain, const uint8_t prefix[RECOUP__ENTRY_PREFIX],
                             const void *head, size_t head_size, const void *data,
                             size_t data_size);

// What a RESULT compares: update, state and deadline of the job.
uint64_t recoup__result_hash(const struct recoup_job *job, const struct recoup_update *update);

#endif
