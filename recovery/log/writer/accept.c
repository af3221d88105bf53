// SPDX-License-Identifier: Apache-2.0
//
// Records are accepted: numbered, framed, and put into the queue, or in the usual case right into
// the write buffer.
#include "recovery/log/writer/writer.h"

static void set_throttle(struct recoup__store *store, bool on)
{
    RECOUP_ASSERT(store->writer.throttled != on);
    store->writer.throttled = on;
    recoup__actions_push(store->actions, RECOUP_ACTION_THROTTLE)->throttle.on = on;
}

void recoup__writer_throttle(struct recoup__store *store)
{
    uint64_t waiting =
        store->writer.queue.bytes - store->writer.state_waiting + store->writer.waits_bytes;
    uint64_t limit = store->limits.waiting_bytes;

    RECOUP_ASSERT(limit > 0);
    if (!store->writer.throttled && waiting >= limit - limit / 4) {
        set_throttle(store, true);
    } else if (store->writer.throttled && waiting <= limit / 2) {
        set_throttle(store, false);
    }
    RECOUP_ASSERT(RECOUP_ERGO(waiting == 0, !store->writer.throttled));
}

// The next number, for a record that is accepted now.
static uint64_t number(struct recoup__writer *writer, int64_t now_ns)
{
    RECOUP_ASSERT(writer->accepting);
    RECOUP_ASSERT(writer->sequence < UINT64_MAX);
    if (writer->oldest_ns == RECOUP_NEVER) {
        writer->oldest_ns = now_ns;
    }
    return ++writer->sequence;
}

void recoup__writer_frame(struct recoup__store *store, const struct recoup__record *record,
                          uint64_t sequence, uint8_t *bytes, size_t body)
{
    const struct recoup__format *format = &store->writer.format;

    RECOUP_ASSERT(sequence > 0);
    if (format->padded) {
        recoup__frame_begin_padded(format, record->type, sequence, bytes, body,
                                   recoup__writer_zeros(store, record, body));
    } else {
        recoup__frame_begin(format, record->type, sequence, bytes, body);
    }
}

struct recoup__task *recoup__writer_enqueue(struct recoup__store *store, int64_t now_ns,
                                            const struct recoup__record *record, size_t body,
                                            uint32_t flags)
{
    struct recoup__writer *writer = &store->writer;
    struct recoup__task *task;

    recoup__writer_note_ticks(store, now_ns, false);
    task = recoup__queue_push(&writer->queue, body + writer->overhead);
    if (task == NULL) {
        return NULL;
    }
    RECOUP_ASSERT(task->size > writer->prefix || body == 0);
    task->flags = flags;
    writer->state_waiting += (flags & RECOUP__WRITE_STATE) != 0 ? task->size : 0;
    if (writer->tail_tick) {
        task->flags |= RECOUP__TASK_TICK;
        writer->tail_tick = false;
    }
    if (recoup__record_is_recovery_point(record)) {
        task->flags |= RECOUP__TASK_POINT;
    }
    if (record->type == RECOUP__RECORD_INCARNATION || record->type == RECOUP__RECORD_ENDED
        || record->type == RECOUP__RECORD_CHECKPOINT_BEGIN) {
        task->flags |= RECOUP__TASK_PREFACE;
    }
    task->sequence = number(writer, now_ns);
    task->accepted_ns = now_ns;
    recoup__record_encode(record, task->bytes + writer->prefix, body);
    recoup__writer_frame(store, record, task->sequence, task->bytes, body);
    recoup__writer_want_tick(store, now_ns);
    writer->last_task = task;
    return task;
}

void recoup__writer_wait_on_last(struct recoup__store *store, const struct recoup__wait *wait)
{
    struct recoup__wait complete = *wait;

    complete.task = store->writer.last_task;
    RECOUP_ASSERT(complete.task != NULL);
    RECOUP_ASSERT(complete.task->sequence == wait->sequence);
    recoup__waits_add(store, &complete);
}

// True in the usual case: the writer is idle and `size` bytes fit into the buffer without filling
// it. Then nothing of what the queue is for can happen.
static bool goes_directly(const struct recoup__store *store, const struct recoup__record *record,
                          size_t size, uint32_t flags)
{
    const struct recoup__writer *writer = &store->writer;

    RECOUP_ASSERT(writer->buffer.used <= writer->buffer.capacity);
    return flags == 0 && !store->io.busy && writer->pending == 0 && writer->queue.n == 0
           && !writer->linger && writer->file_open && writer->preface_left == 0
           && !writer->tail_tick && size < writer->buffer.capacity - writer->buffer.used
           && !recoup__record_is_recovery_point(record);
}

// A record of a padded log, likewise.
static void write_padded(struct recoup__store *store, int64_t now_ns,
                         const struct recoup__record *record, size_t body, size_t zeros)
{
    struct recoup__writer *writer = &store->writer;
    uint8_t *bytes = writer->buffer.bytes + writer->buffer.used - writer->buffer.zeros;
    size_t size = body + writer->overhead;

    RECOUP_ASSERT(writer->format.padded);
    recoup__record_encode(record, bytes + writer->prefix, body);
    recoup__frame_begin_padded(&writer->format, record->type, number(writer, now_ns), bytes, body,
                               zeros);
    if (writer->format.contiguous) {
        recoup__frame_seal(&writer->format, bytes, size);
    }
    recoup__buffer_note(&writer->buffer, size, zeros);
}

// Returns false if it is not the usual case.
static bool write_directly(struct recoup__store *store, int64_t now_ns,
                           const struct recoup__record *record, size_t body, uint32_t flags)
{
    struct recoup__writer *writer = &store->writer;
    size_t size = body + writer->overhead;
    size_t zeros = writer->format.padded ? recoup__writer_zeros(store, record, body) : 0;

    if (!goes_directly(store, record, size + zeros, flags)) {
        return false;
    }
    if (writer->format.padded) {
        write_padded(store, now_ns, record, body, zeros);
    } else {
        uint8_t *bytes = writer->buffer.bytes + writer->buffer.used;

        recoup__record_encode(record, bytes + writer->prefix, body);
        recoup__frame_finish(&writer->format, record->type, number(writer, now_ns), bytes, body);
        writer->buffer.used += size;
    }
    writer->complete = writer->sequence;
    recoup__writer_want_tick(store, now_ns);
    RECOUP_ASSERT(writer->buffer.used < writer->buffer.capacity);
    RECOUP_ASSERT(writer->head_offset == 0);
    return true;
}

int recoup__writer_write(struct recoup__store *store, int64_t now_ns,
                         const struct recoup__record *record, uint32_t flags, uint64_t *sequence)
{
    struct recoup__writer *writer = &store->writer;
    uint64_t limit = store->limits.waiting_bytes;
    size_t body;
    int error = recoup__record_size(record, &body);

    *sequence = 0;
    if (error != 0) {
        return error;
    }
    if (!writer->accepting) {
        writer->dropped++;
        return 0;
    }
    if (write_directly(store, now_ns, record, body, flags)) {
        *sequence = writer->sequence;
        return 0;
    }
    error = recoup__writer_reserve(store, 1, body);
    if (error != 0) {
        return error;
    }
    if (writer->queue.n > 0 && (flags & RECOUP__WRITE_STATE) == 0 &&
        writer->queue.bytes - writer->state_waiting + writer->waits_bytes + body > limit) {
        writer->dropped++;
        writer->overflows++;
        recoup__writer_fail(store, now_ns, RECOUP_ELIMIT, false);
        return 0;
    }
    if (recoup__writer_enqueue(store, now_ns, record, body, flags) == NULL) {
        return 0;
    }
    *sequence = writer->sequence;
    RECOUP_ASSERT(*sequence > 0);
    return 0;
}
