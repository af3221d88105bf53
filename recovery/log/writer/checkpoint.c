// SPDX-License-Identifier: Apache-2.0
//
// A checkpoint writes the whole state of the job into a new file, part by part, between the records
// of the day. Its end stands for everything before it. It is taken after an error, to protect the
// job again, and as a compaction, to make the log short.
//
//     NONE -> STREAM (BEGIN is accepted) -> ENDING (END is accepted) -> NONE (END is durable)
//     STREAM, ENDING -> NONE (an error)
#include <string.h>

#include "recovery/log/fence.h"
#include "recovery/log/writer/writer.h"

#define PARTS_PER_RECORD 256u        // a step writes at most 256 KiB of the state
#define COMPACTIONS_PER_RECORD 1024u // a log below 64 KiB is not worth a checkpoint

// The limits of a log within a stage. Like those above, they scale with the limit of a record.
#define LONG_LOGS_PER_RECORD 2u // 32 MiB
#define LONG_LOG_STATES 4u
#define LONG_LOG_FILES 256u
#define LONG_LOG_FILES_MIN 8u

#define BACKLOG_NS INT64_C(60000000000) // see has_backlog()

static uint64_t part_bytes(const struct recoup__store *store)
{
    return store->record_bytes_max / PARTS_PER_RECORD;
}

size_t recoup__checkpoint_reserve(const struct recoup__store *store)
{
    RECOUP_ASSERT(store->n_extents <= RECOUP__FILES_MAX);
    return RECOUP__CONTROL_BYTES + (size_t)store->n_extents * 20;
}

void recoup__incarnation_record(const struct recoup__store *store, struct recoup__record *record)
{
    RECOUP_ASSERT(store->n_extents <= store->extents_capacity);
    memset(record, 0, sizeof *record);
    record->type = RECOUP__RECORD_INCARNATION;
    record->incarnation.epoch = store->epoch;
    record->incarnation.point_epoch = store->writer.point_epoch;
    record->incarnation.point_sequence = store->writer.point_sequence;
    record->incarnation.files = store->extents;
    record->incarnation.n_files = store->n_extents;
}

void recoup__writer_control(struct recoup__store *store, int64_t now_ns,
                            const struct recoup__record *record, uint32_t flags)
{
    size_t body;
    int error = recoup__record_size(record, &body);

    if (RECOUP_CHECK(store->memory, error == 0)) {
        RECOUP_ASSERT(body <= recoup__checkpoint_reserve(store));
        (void)recoup__writer_enqueue(store, now_ns, record, body, flags);
    }
}

// The files of a failed checkpoint cannot be removed, because a successor may be reading them. From
// the second attempt on, the state therefore waits until the storage has persisted this record.
static void write_gap(struct recoup__store *store, int64_t now_ns)
{
    struct recoup__writer *writer = &store->writer;
    struct recoup__record record = {.type = RECOUP__RECORD_GAP};
    bool is_probe = writer->backoff_ns > 2 * RECOUP__BACKOFF_FIRST_NS;

    record.gap.from_ns = writer->lost_ns;
    record.gap.to_ns = now_ns;
    record.gap.error = writer->lost_error;
    recoup__writer_control(store, now_ns, &record, is_probe ? RECOUP__WRITE_DURABLE : 0);
    writer->checkpoint_probe = is_probe ? writer->sequence : 0;
}

void recoup__checkpoint_start(struct recoup__store *store, int64_t now_ns, bool rearms)
{
    struct recoup__writer *writer = &store->writer;
    struct recoup__record record = {.type = RECOUP__RECORD_CHECKPOINT_BEGIN};

    RECOUP_ASSERT(writer->checkpoint == RECOUP__CHECKPOINT_NONE);
    RECOUP_ASSERT(RECOUP_ERGO(rearms, !writer->protecting && writer->queue.n == 0));
    writer->accepting = true;
    writer->checkpoint = RECOUP__CHECKPOINT_STREAM;
    writer->checkpoint_first = true;
    writer->checkpoint_rearms = rearms;
    writer->checkpoint_retry_ns = RECOUP_NEVER;
    writer->checkpoint_bounded = false;
    writer->checkpoint_points = 0;
    writer->checkpoint_need = 0;
    writer->checkpoint_probe = 0;
    writer->checkpoint_begin_ns = now_ns;
    writer->remove_end = 0;
    writer->log_bytes = 0;
    // Events before it may be lost although the last file was closed well (a failed snapshot stops
    // recording with the buffer kept): nothing behind them is durable until END is.
    writer->hole = writer->hole || rearms;
    record.checkpoint_begin.replaces = rearms;
    recoup__writer_control(store, now_ns, &record, RECOUP__TASK_NEW_FILE);
    if (writer->incarnation) {
        recoup__incarnation_record(store, &record);
        recoup__writer_control(store, now_ns, &record, 0);
    }
    if (rearms) {
        writer->transfers.last_bytes = 0; // the error may have been a timeout of a large commit
        write_gap(store, now_ns);
    }
}

void recoup__checkpoint_fill(struct recoup__store *store, int64_t now_ns)
{
    struct recoup__writer *writer = &store->writer;
    struct recoup__record end = {.type = RECOUP__RECORD_CHECKPOINT_END};
    bool done = false;
    int error = 0;

    RECOUP_ASSERT(writer->checkpoint == RECOUP__CHECKPOINT_STREAM);
    RECOUP_ASSERT(!writer->checkpoint_filling);
    if (!writer->checkpoint_bounded) {
        recoup__waits_give_up(store);  // of those before the boundary only late ones are left
    }
    writer->checkpoint_step = 0;
    if (store->callbacks.on_checkpoint == NULL) {
        done = true;  // there is no state to be written
    } else {
        writer->checkpoint_filling = true;
        error = store->callbacks.on_checkpoint(store->callbacks.context, writer->checkpoint_first,
                                               &done);
        writer->checkpoint_filling = false;
        writer->checkpoint_first = false;
    }
    if (done) {
        recoup__writer_control(store, now_ns, &end, RECOUP__TASK_END);
        writer->checkpoint = RECOUP__CHECKPOINT_ENDING;
        writer->checkpoint_end = writer->sequence;
        writer->checkpoint_retry_ns = RECOUP_NEVER;
    } else if (error == RECOUP_ENOMEM) {
        // Tried again a little later rather than at once.
        writer->checkpoint_retry_ns = recoup__later(now_ns, RECOUP__BACKOFF_FIRST_NS);
    }
}

// How much state may wait in the queue: a share of what else does, so that a checkpoint gets on
// however busy the job is, and is written within a bounded number of bytes of other records.
static uint64_t share(const struct recoup__store *store)
{
    const struct recoup__writer *writer = &store->writer;
    uint64_t bytes = (writer->queue.bytes - writer->state_waiting) / RECOUP__CHECKPOINT_SHARE;

    RECOUP_ASSERT(writer->queue.bytes >= writer->state_waiting);
    return bytes > part_bytes(store) ? bytes : part_bytes(store);
}

// How long late snapshots are waited for before the boundary: as long again as in time ones.
static int64_t late_end(const struct recoup__store *store)
{
    int64_t timeout_ns = recoup__store_policy(store, RECOUP_POLICY_SNAPSHOT_TIMEOUT);

    RECOUP_ASSERT(timeout_ns >= 0);
    return recoup__later(recoup__later(store->writer.checkpoint_begin_ns, timeout_ns), timeout_ns);
}

static int64_t postponement_end(const struct recoup__store *store)
{
    return recoup__later(store->writer.checkpoint_begin_ns, RECOUP__POSTPONE_MAX_NS);
}

// A boundary can make a late snapshot unusable. Unlike the checkpoint after an error, a compaction
// can wait for it, because the records in between count.
static bool is_postponed(const struct recoup__store *store, int64_t now_ns)
{
    const struct recoup__writer *writer = &store->writer;

    return writer->checkpoint == RECOUP__CHECKPOINT_STREAM && !writer->checkpoint_bounded &&
           store->drops_late_waits && recoup__store_protected(store) &&
           now_ns < postponement_end(store) &&
           store->callbacks.awaits_snapshots(store->callbacks.context);
}

bool recoup__checkpoint_settled(const struct recoup__store *store, int64_t now_ns)
{
    const struct recoup__writer *writer = &store->writer;

    RECOUP_ASSERT(writer->checkpoint == RECOUP__CHECKPOINT_STREAM);
    if (writer->checkpoint_probe != 0 || is_postponed(store, now_ns)) {
        return false;
    }
    return writer->checkpoint_bounded || writer->waits_begin == writer->waits_end
           || (now_ns >= late_end(store) && recoup__waits_only_late(store));
}

int64_t recoup__checkpoint_deadline(const struct recoup__store *store)
{
    const struct recoup__writer *writer = &store->writer;
    int64_t deadline = writer->checkpoint_retry_ns;

    if (!store->io.busy && recoup__checkpoint_may_fill(store, store->now_ns)) {
        return store->now_ns;
    }
    if (writer->checkpoint == RECOUP__CHECKPOINT_STREAM && !writer->checkpoint_bounded
        && writer->waits_begin < writer->waits_end && late_end(store) > store->now_ns) {
        deadline = late_end(store) < deadline ? late_end(store) : deadline;
    }
    if (is_postponed(store, store->now_ns) && postponement_end(store) < deadline) {
        deadline = postponement_end(store);
    }
    RECOUP_ASSERT(deadline >= 0);
    return deadline;
}

bool recoup__store_in_checkpoint(const struct recoup__store *store)
{
    return store->writer.checkpoint != RECOUP__CHECKPOINT_NONE;
}

bool recoup__store_postpones_checkpoint(const struct recoup__store *store)
{
    return is_postponed(store, store->now_ns);
}

bool recoup__store_holds_points(const struct recoup__store *store)
{
    const struct recoup__writer *writer = &store->writer;

    RECOUP_ASSERT(writer->checkpoint <= RECOUP__CHECKPOINT_ENDING);
    return writer->checkpoint == RECOUP__CHECKPOINT_STREAM && !writer->checkpoint_bounded &&
           writer->checkpoint_points >= RECOUP__CHECKPOINT_POINTS &&
           !is_postponed(store, store->now_ns);
}

// Makes room for `n` records of the state, whose bodies have `bytes` in total.
static int reserve_state(struct recoup__store *store, uint32_t n, size_t bytes)
{
    return recoup__writer_reserve(store, n, bytes) != 0 ? RECOUP_ENOMEM : 0;
}

// The same, but returns RECOUP_ELIMIT if they must wait for the next part.
static int admit(struct recoup__store *store, uint32_t n, size_t bytes)
{
    struct recoup__writer *writer = &store->writer;

    RECOUP_ASSERT(writer->checkpoint == RECOUP__CHECKPOINT_STREAM);
    RECOUP_ASSERT(writer->checkpoint_filling);
    // What is itself larger than a part or the share goes alone.
    if (writer->state_waiting > 0 && writer->state_waiting + bytes > share(store)) {
        writer->checkpoint_need = bytes;
        return RECOUP_ELIMIT;
    }
    if (writer->checkpoint_step > 0 && writer->checkpoint_step + bytes > part_bytes(store)) {
        return RECOUP_ELIMIT;
    }
    return reserve_state(store, n, bytes);
}

static int enqueue_state(struct recoup__store *store, int64_t now_ns,
                         const struct recoup__record *record, size_t body)
{
    const struct recoup__task *task =
        recoup__writer_enqueue(store, now_ns, record, body, RECOUP__WRITE_STATE);

    if (task == NULL) {
        return RECOUP_EINTERNAL;
    }
    store->writer.checkpoint_step += task->size;
    return 0;
}

// Fills `piece` with snapshots of the boundary from `first` on: all, or else one. Returns the size
// of its body, or 0 if there is no such record.
static size_t cut_boundary(const struct recoup__store *store, const struct recoup__record *boundary,
                           uint32_t first, struct recoup__record *piece)
{
    size_t body;

    *piece = *boundary;
    if (first == 0 && recoup__store_record_size(store, piece, &body) == 0) {
        return body;
    }
    piece->finished.snapshots += first;
    piece->finished.n_snapshots = 1;
    return recoup__store_record_size(store, piece, &body) == 0 ? body : 0;
}

// A boundary that is too large for one record becomes one for each snapshot. They are queued
// together, because the later ones would claim to cover a finish in between.
static int write_boundary(struct recoup__store *store, int64_t now_ns,
                          const struct recoup__record *boundary)
{
    uint32_t n_snapshots = boundary->finished.n_snapshots;
    uint32_t n_records = 0;
    size_t bytes = 0;
    struct recoup__record piece;

    for (uint32_t i = 0; i < n_snapshots; i += piece.finished.n_snapshots) {
        size_t body = cut_boundary(store, boundary, i, &piece);

        if (body == 0) {
            return RECOUP_EINVAL;
        }
        bytes += body;
        n_records++;
    }

    int error = admit(store, n_records, bytes);
    for (uint32_t i = 0; error == 0 && i < n_snapshots; i += piece.finished.n_snapshots) {
        size_t body = cut_boundary(store, boundary, i, &piece);

        error = enqueue_state(store, now_ns, &piece, body);
    }
    store->writer.checkpoint_bounded = error == 0;
    return error;
}

int recoup__store_checkpoint_write(struct recoup__store *store, int64_t now_ns,
                                   const struct recoup__record *record)
{
    size_t body;

    if (record->type == RECOUP__RECORD_SNAPSHOT && record->finished.stage == RECOUP_NONE) {
        return write_boundary(store, now_ns, record);
    }
    if (recoup__record_size(record, &body) != 0) {
        return RECOUP_EINVAL;
    }

    // A mark joins its finish even in a full part. Otherwise a finish that fills a part by itself
    // would be repeated without end.
    bool is_mark = record->type == RECOUP__RECORD_SNAPSHOT;
    int error = is_mark ? reserve_state(store, 1, body) : admit(store, 1, body);
    return error != 0 ? error : enqueue_state(store, now_ns, record, body);
}

void recoup__checkpoint_taken(struct recoup__store *store, uint64_t bytes)
{
    struct recoup__writer *writer = &store->writer;
    uint64_t waiting;

    RECOUP_ASSERT(writer->state_waiting >= bytes);
    writer->state_waiting -= bytes;
    waiting = writer->state_waiting;
    // Not for each record anew, since each attempt may look at all subtasks.
    if (waiting == 0
        || (waiting <= share(store) / 2 && waiting + writer->checkpoint_need <= share(store))) {
        writer->checkpoint_need = 0;
    }
}

// An object store can accept appends at once, and transfer all bytes in the close. A whole
// checkpoint would then precede the next event, and could outlast the host's timeout. Each part
// costs requests, so a fast storage gets few. Where a flush is durable, each full buffer is a part.
bool recoup__checkpoint_is_part_complete(const struct recoup__store *store)
{
    const struct recoup__writer *writer = &store->writer;
    uint64_t bytes = writer->transfers.pending_bytes + writer->buffer.used;

    // After an error, no event becomes durable between the parts. Each part is another chance to
    // fail, and those of a failed attempt keep their space. Only a timeout outweighs that.
    if (writer->checkpoint_rearms && !writer->has_timed_out) {
        return false;
    }
    return writer->checkpoint == RECOUP__CHECKPOINT_STREAM && bytes >= part_bytes(store) &&
           store->storage.durable_at != RECOUP_DURABLE_AT_FLUSH &&
           recoup__commit_would_be_slow(writer, bytes);
}

// Where a listing may not show a successor's claim, nothing is removed before the job ends.
static bool can_remove(const struct recoup__store *store)
{
    return !recoup__fences(store) || store->storage.list_consistent;
}

void recoup__checkpoint_durable(struct recoup__store *store, int64_t now_ns)
{
    struct recoup__writer *writer = &store->writer;

    RECOUP_ASSERT(writer->checkpoint == RECOUP__CHECKPOINT_ENDING);
    RECOUP_ASSERT(writer->durable >= writer->checkpoint_end);
    writer->checkpoint = RECOUP__CHECKPOINT_NONE;
    writer->checkpoint_size = writer->log_bytes;
    writer->log_bytes = 0;
    writer->backoff_ns = RECOUP__BACKOFF_FIRST_NS;
    if (writer->checkpoint_rearms) {
        RECOUP_ASSERT(!writer->protecting);
        writer->protecting = true;
        writer->has_timed_out = false;
        writer->unprotected_ns += now_ns - writer->lost_ns;
        writer->protection_ns = now_ns;
        (void)recoup__actions_push(store->actions, RECOUP_ACTION_PROTECTION_RESTORED);
    }
    if (recoup__store_policy(store, RECOUP_POLICY_COMPACTION) != 0) {
        writer->remove_end = can_remove(store) ? writer->checkpoint_file : 0;
        writer->remove_looked = false;
    }
}

static uint64_t compaction_bytes_min(const struct recoup__store *store)
{
    return store->record_bytes_max / COMPACTIONS_PER_RECORD;
}

// A replay pays the storage's latency for each file. Small files would take far too long to double
// the log, so each pays for 64 KiB of a checkpoint.
static bool has_many_files(const struct recoup__store *store)
{
    const struct recoup__writer *writer = &store->writer;
    uint64_t n_files =
        store->n_files > writer->checkpoint_file ? store->n_files - writer->checkpoint_file : 0;

    return n_files > LONG_LOG_FILES_MIN &&
           n_files > (uint64_t)LONG_LOG_FILES * store->record_bytes_max / RECOUP_EVENT_SIZE_MAX &&
           n_files * compaction_bytes_min(store) >= writer->checkpoint_size;
}

// Until its first checkpoint, a master also has the log of its predecessors.
static bool has_many_bytes(const struct recoup__store *store)
{
    const struct recoup__writer *writer = &store->writer;
    uint64_t bytes =
        writer->log_bytes + (writer->checkpoint_size == 0 ? store->reader.opened.bytes : 0);

    if (bytes < store->record_bytes_max / LONG_LOGS_PER_RECORD || bytes < writer->checkpoint_size) {
        return false;
    }
    // A log that consists mostly of current finishes would not become shorter.
    return store->callbacks.state_bytes != NULL &&
           bytes / LONG_LOG_STATES >= store->callbacks.state_bytes(store->callbacks.context);
}

// A checkpoint holds back new recovery points until the queued ones are written. Behind a long
// queue, that would cost more work than a long log does.
static bool has_backlog(const struct recoup__store *store)
{
    const struct recoup__task *front = recoup__queue_front(&store->writer.queue);

    return front != NULL && store->now_ns - front->accepted_ns > BACKLOG_NS;
}

// A new checkpoint would end the removals of the last one, so it waits for them.
bool recoup__checkpoint_is_log_long(const struct recoup__store *store)
{
    return recoup__store_policy(store, RECOUP_POLICY_COMPACTION) != 0 &&
           (has_many_files(store) || has_many_bytes(store)) && can_remove(store) &&
           store->writer.checkpoint == RECOUP__CHECKPOINT_NONE && store->writer.remove_end == 0 &&
           !has_backlog(store);
}

bool recoup__store_wants_compaction(const struct recoup__store *store)
{
    return store->writer.is_log_long;
}

void recoup__checkpoint_consider(struct recoup__store *store, int64_t now_ns, uint32_t flags)
{
    struct recoup__writer *writer = &store->writer;
    uint64_t bytes = writer->log_bytes + writer->buffer.used + writer->queue.bytes;
    bool has_doubled = bytes >= compaction_bytes_min(store) && bytes >= writer->checkpoint_size;

    RECOUP_ASSERT(store->state == RECOUP__STORE_OPEN);
    if (recoup__store_policy(store, RECOUP_POLICY_COMPACTION) == 0 || !writer->accepting ||
        writer->checkpoint != RECOUP__CHECKPOINT_NONE ||
        (!has_doubled && (flags & RECOUP__WRITE_COMPACT) == 0)) {
        return;
    }
    RECOUP_ASSERT(writer->protecting);
    recoup__checkpoint_start(store, now_ns, false);
}
