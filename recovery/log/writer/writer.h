// SPDX-License-Identifier: Apache-2.0
//
// What the files of the writer share. Not for the rest of the store.
//
//   writer.c      its life, and the pump that does the work in order
//   accept.c      records are accepted
//   front.c       the front record, into the buffer
//   commit.c      one flush, sync or close for a group of records
//   request.c     operations are asked for and issued
//   ended.c       operations have ended
//   timer.c       the flush timer, and the writer's deadline
//   fail.c        recording stops; rearm.c takes it up again
//   checkpoint.c  checkpoints of the whole job
#ifndef RECOUP_RECOVERY_LOG_WRITER_WRITER_H
#define RECOUP_RECOVERY_LOG_WRITER_WRITER_H

#include "recovery/log/store_internal.h"

// Operations that are pending, in the order in which they are issued.
#define RECOUP__PENDING_CREATE (1u << 0)
#define RECOUP__PENDING_APPEND (1u << 1)  // the buffer
#define RECOUP__PENDING_DIRECT                                                                     \
    (1u << 2)  // the chunk of the front record that is too large for the buffer
#define RECOUP__PENDING_FLUSH (1u << 3)
#define RECOUP__PENDING_SYNC (1u << 4)
#define RECOUP__PENDING_CLOSE (1u << 5)

// timer.c
// Ticks up to `now_ns` (`inclusive`, or before it) stand behind everything in the queue.
void recoup__writer_note_ticks(struct recoup__store *store, int64_t now_ns, bool inclusive);
// Something was just put into the queue or the buffer: from now on the next tick matters.
void recoup__writer_want_tick(struct recoup__store *store, int64_t now_ns);

// commit.c
// Asks for a commit of everything written so far. Without group commit, it is pending at once.
void recoup__commit_request(struct recoup__store *store, enum recoup__commit commit);
// Empties the buffer, which has no room for the rest of the front record.
void recoup__commit_full_buffer(struct recoup__store *store);
// Whether the open group ends here.
bool recoup__commit_is_due(struct recoup__store *store);
// Ends the open group, and makes its operations pending.
void recoup__commit_now(struct recoup__store *store);
// A sync or close has succeeded after `duration_ns`.
void recoup__commit_note_transfer(struct recoup__writer *writer, int64_t duration_ns);
// Whether the next sync or close, with `bytes`, would delay other records for too long.
bool recoup__commit_would_be_slow(const struct recoup__writer *writer, uint64_t bytes);

// checkpoint.c
// Whether the checkpoint's records so far must be committed before it continues.
bool recoup__checkpoint_is_part_complete(const struct recoup__store *store);

// request.c
void recoup__request_flush(struct recoup__writer *writer);
void recoup__request_close(struct recoup__store *store, bool durably);
void recoup__request_durable(struct recoup__store *store);  // everything written so far
// What lingers is done now: the close of a stage end, or the flush of what belongs to it.
void recoup__writer_end_linger(struct recoup__store *store);
// The index of files that the next file to be created will have.
uint32_t recoup__writer_next_file(const struct recoup__store *store);
void recoup__writer_issue_pending(struct recoup__store *store);  // the first pending operation
void recoup__writer_issue_remove(struct recoup__store *store);   // the next one of a removal

// front.c
// The wait of the front record, NULL if it waits for nothing. *blocked: it must go on waiting, or
// recording has stopped because of it.
struct recoup__wait *recoup__front_wait(struct recoup__store *store, int64_t now_ns, bool *blocked);
// False if the front record waits for snapshots, or is about to stop logging.
bool recoup__front_is_ready(struct recoup__store *store);
// The bytes to be written for the front record.
struct recoup__front {
    const uint8_t *bytes;
    size_t size;
    size_t whole;  // with the padding behind them
};
struct recoup__front recoup__front_look(struct recoup__store *store, struct recoup__wait *wait);
// What one write takes of them, from head_offset on.
struct recoup__chunk {
    const uint8_t *bytes;
    size_t size;
    size_t zeros;  // of padding, behind them
    bool last;     // of the record
};
struct recoup__chunk recoup__front_chunk(const struct recoup__writer *writer,
                                         const struct recoup__front *front);
// Moves the front record into the buffer, until it is done or an operation has to come first.
void recoup__front_write(struct recoup__store *store, struct recoup__wait *wait);
// The front record has been taken completely.
void recoup__front_finish(struct recoup__store *store, struct recoup__wait *wait);

#endif
