// SPDX-License-Identifier: Apache-2.0
//
// The record at the front of the queue, on its way into the write buffer or past it.
#include "recovery/log/writer/writer.h"

enum { FLINK_TYPE_END = 4, FLINK_LENGTH_END = 8 };  // where Flink's first two of three writes end

static bool stops_logging(const struct recoup__store *store, const struct recoup__wait *wait)
{
    return wait->state == RECOUP__WAIT_FAILED &&
           recoup__store_policy(store, RECOUP_POLICY_SNAPSHOT_FAILURE) == 0;
}

bool recoup__front_is_ready(struct recoup__store *store)
{
    const struct recoup__task *task = recoup__queue_front(&store->writer.queue);

    RECOUP_ASSERT(task != NULL);
    const struct recoup__wait *wait =
        (task->flags & RECOUP__TASK_WAITING) != 0 ? recoup__waits_of(store, task->sequence) : NULL;
    return wait == NULL || (wait->state != RECOUP__WAIT_PENDING && !stops_logging(store, wait));
}

// The wait of the front record, NULL if it waits for nothing. *blocked: it must go on waiting, or
// recording has stopped because of it.
struct recoup__wait *recoup__front_wait(struct recoup__store *store, int64_t now_ns, bool *blocked)
{
    struct recoup__task *task = recoup__queue_front(&store->writer.queue);
    struct recoup__wait *wait;

    *blocked = false;
    if ((task->flags & RECOUP__TASK_WAITING) == 0) {
        return NULL;
    }
    wait = recoup__waits_of(store, task->sequence);
    if (!RECOUP_CHECK(store->memory, wait != NULL)) {
        return NULL;
    }
    RECOUP_ASSERT(wait->task == task);
    if (wait->state == RECOUP__WAIT_PENDING) {
        *blocked = true;
    } else if (stops_logging(store, wait)) {
        // Flink cannot serialize the event then, and takes that for a storage error; what the
        // buffer holds is still flushed when the stream is closed.
        recoup__writer_fail(store, now_ns, RECOUP_EIO, true);
        *blocked = true;
    }
    return wait;
}

// Where the chunk that begins at `offset` of a framed record ends.
static size_t chunk_end(const struct recoup__format *format, size_t offset, size_t size)
{
    RECOUP_ASSERT(offset < size);
    if (format->contiguous) {
        return size;
    }
    if (offset < FLINK_TYPE_END) {
        return FLINK_TYPE_END;
    }
    return offset < FLINK_LENGTH_END ? FLINK_LENGTH_END : size;
}

// The close or flush after a record whose bytes have all been taken.
static void after_record(struct recoup__store *store, uint32_t flags, int64_t accepted_ns)
{
    struct recoup__writer *writer = &store->writer;
    bool unit = recoup__store_policy(store, RECOUP_POLICY_BOUNDARY) != 0;
    bool sync = recoup__store_policy(store, RECOUP_POLICY_SYNC) != 0;
    bool roll = recoup__store_policy(store, RECOUP_POLICY_ROLL) != 0
                && store->storage.durable_at == RECOUP_DURABLE_AT_CLOSE;

    RECOUP_ASSERT(writer->file_open);
    if ((flags & (RECOUP__WRITE_DURABLE | RECOUP__TASK_END)) != 0) {
        recoup__commit_request(store, RECOUP__COMMIT_DURABLE);
    }
    if ((flags & RECOUP__WRITE_CUT) != 0 && !unit) {
        recoup__request_close(store, false);
    } else if ((flags & RECOUP__WRITE_CUT) != 0) {
        writer->linger = true;
        writer->linger_close = true;
        writer->linger_ns = accepted_ns;
    } else if ((flags & RECOUP__WRITE_BOUNDARY) != 0 && unit && !writer->linger) {
        writer->linger = true;
        writer->linger_ns = accepted_ns;
    } else if ((flags & RECOUP__TASK_POINT) != 0 && roll) {
        recoup__commit_request(store, RECOUP__COMMIT_CLOSE);
    } else if ((flags & RECOUP__TASK_POINT) != 0 && sync
               && store->storage.durable_at != RECOUP_DURABLE_AT_CLOSE) {
        recoup__commit_request(store, RECOUP__COMMIT_DURABLE);
    }
    RECOUP_ASSERT(RECOUP_ERGO(writer->linger_close, writer->linger));
}

// The front record has been taken completely.
void recoup__front_finish(struct recoup__store *store, struct recoup__wait *wait)
{
    struct recoup__writer *writer = &store->writer;
    struct recoup__task *task = recoup__queue_front(&writer->queue);
    uint32_t flags = task->flags;
    int64_t accepted_ns = task->accepted_ns;

    RECOUP_ASSERT(task->sequence > writer->complete);
    writer->complete = task->sequence;
    if ((flags & RECOUP__WRITE_STATE) != 0) {
        recoup__checkpoint_taken(store, task->size);
        flags |= recoup__checkpoint_is_part_complete(store) ? RECOUP__WRITE_DURABLE : 0;
    }
    if (wait != NULL) {
        flags |= wait->state == RECOUP__WAIT_COMPLETE ? RECOUP__TASK_POINT : 0;
        recoup__waits_written(store, wait);
    }
    recoup__queue_pop(&writer->queue);
    writer->head_offset = 0;
    writer->head_sealed = false;
    after_record(store, flags, accepted_ns);
    RECOUP_ASSERT(writer->appended <= writer->complete);
}

// A contiguous record is sealed for the file that it goes to.
struct recoup__front recoup__front_look(struct recoup__store *store, struct recoup__wait *wait)
{
    struct recoup__writer *writer = &store->writer;
    struct recoup__task *task = recoup__queue_front(&writer->queue);
    bool replaced = wait != NULL && wait->state == RECOUP__WAIT_COMPLETE;
    uint8_t *bytes = replaced ? wait->bytes : task->bytes;
    struct recoup__front front = {.bytes = bytes, .size = replaced ? wait->size : task->size};

    RECOUP_ASSERT(bytes != NULL);
    if (!writer->head_sealed && writer->format.contiguous) {
        recoup__frame_seal(&writer->format, bytes, front.size);
    }
    writer->head_sealed = true;
    front.whole = front.size;
    if (writer->format.padded) {
        front.whole += recoup__frame_zeros(&writer->format, bytes, front.size);
    }
    RECOUP_ASSERT(writer->head_offset < front.whole);
    return front;
}

struct recoup__chunk recoup__front_chunk(const struct recoup__writer *writer,
                                         const struct recoup__front *front)
{
    size_t offset = writer->head_offset;
    size_t end = chunk_end(&writer->format, offset, front->whole);
    size_t bytes_end = end < front->size ? end : front->size;
    struct recoup__chunk chunk = {.bytes = front->bytes, .last = end == front->whole};

    if (offset < bytes_end) {
        chunk.bytes += offset;
        chunk.size = bytes_end - offset;
    }
    chunk.zeros = end - offset - chunk.size;
    RECOUP_ASSERT(chunk.size + chunk.zeros > 0);
    return chunk;
}

// What stands before the records of a file: its header, and from format version 2 on a copy of the
// records that the whole file rests on. They come first, and follow as any others do, so that they
// stand twice. Memory has been reserved.
static void build_preface(struct recoup__store *store)
{
    struct recoup__writer *writer = &store->writer;
    struct recoup__task *tasks[2] = {recoup__queue_front(&writer->queue),
                                     recoup__queue_second(&writer->queue)};
    struct recoup__header header = {.epoch = store->epoch,
                                    .index = store->files[writer->file].index,
                                    .version = store->version};
    unsigned n = 0;

    RECOUP_ASSERT(tasks[0] != NULL && writer->format.contiguous);
    while (header.version > 1 && n < 2 && tasks[n] != NULL
           && (tasks[n]->flags & (RECOUP__TASK_PREFACE | RECOUP__TASK_NEW_FILE))
                  == RECOUP__TASK_PREFACE) {
        header.twice += tasks[n++]->size;
    }
    memcpy(header.digest, store->digest, sizeof header.digest);
    writer->preface_size = recoup__header_size(header.version);
    RECOUP_ASSERT(writer->preface_size + header.twice <= writer->preface_capacity);
    recoup__header_encode(&header, &writer->format, writer->preface);
    for (unsigned i = 0; i < n; i++) {
        uint8_t *copy = writer->preface + writer->preface_size;

        memcpy(copy, tasks[i]->bytes, tasks[i]->size);
        recoup__frame_seal(&writer->format, copy, tasks[i]->size);
        writer->preface_size += tasks[i]->size;
    }
    writer->preface_left = writer->preface_size;
}

// Moves the file's head into the buffer. Returns false when an operation has to come first.
static bool write_preface(struct recoup__store *store)
{
    struct recoup__writer *writer = &store->writer;
    size_t taken;
    enum recoup__buffer_next next;

    if (writer->preface_left == RECOUP__PREFACE_DUE) {
        build_preface(store);
    }
    RECOUP_ASSERT(writer->preface_left > 0 && writer->preface_left <= writer->preface_size);
    next = recoup__buffer_write(&writer->buffer,
                                writer->preface + writer->preface_size - writer->preface_left,
                                writer->preface_left, 0, &taken);
    writer->preface_left -= taken;
    if (next == RECOUP__BUFFER_PASS) {
        writer->pending |= RECOUP__PENDING_DIRECT;
    } else if (next == RECOUP__BUFFER_FLUSH) {
        recoup__request_flush(writer);
    }
    RECOUP_ASSERT(RECOUP_ERGO(next == RECOUP__BUFFER_TAKEN, writer->preface_left == 0));
    return next == RECOUP__BUFFER_TAKEN;
}

// Moves the front record into the buffer, until it is done or an operation has to come first.
void recoup__front_write(struct recoup__store *store, struct recoup__wait *wait)
{
    struct recoup__writer *writer = &store->writer;
    enum recoup__buffer_next next = RECOUP__BUFFER_TAKEN;
    struct recoup__front front;

    if (writer->preface_left > 0 && !write_preface(store)) {
        return;
    }
    front = recoup__front_look(store, wait);
    while (next == RECOUP__BUFFER_TAKEN && writer->head_offset < front.whole) {
        struct recoup__chunk chunk = recoup__front_chunk(writer, &front);
        size_t taken;

        next = recoup__buffer_write(&writer->buffer, chunk.bytes, chunk.size, chunk.zeros, &taken);
        writer->head_offset += taken;
    }
    RECOUP_ASSERT(writer->head_offset <= front.whole);
    if (next == RECOUP__BUFFER_PASS) {
        writer->pending |= RECOUP__PENDING_DIRECT;
        return;
    }
    if (next == RECOUP__BUFFER_FLUSH) {
        recoup__commit_full_buffer(store);
    }
    if (writer->head_offset == front.whole) {
        recoup__front_finish(store, wait);
    }
    RECOUP_ASSERT(writer->pending != 0 || writer->head_offset == 0);
}
