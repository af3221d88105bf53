// SPDX-License-Identifier: Apache-2.0
//
// Group commit. A tick of the flush timer, a full buffer, a recovery point and a stage end each ask
// for a flush, sync or close. With one operation for each, a slow storage would fall ever further
// behind. The first request therefore opens a group of all records that are queued, and one commit
// at the end of the group serves every request within it.
#include "recovery/log/writer/writer.h"

#define APPEND_TO_COMMIT_RATIO 8 // see is_too_long()

// See recoup__commit_would_be_slow().
#define SLOW_COMMIT_NS INT64_C(10000000000)
#define SLOW_COMMIT_LATENCIES 4

void recoup__commit_now(struct recoup__store *store)
{
    enum recoup__commit commit = store->writer.group.commit;

    store->writer.group.commit = RECOUP__COMMIT_NONE;
    if (commit == RECOUP__COMMIT_CLOSE) {
        recoup__request_close(store, true);
    } else if (commit == RECOUP__COMMIT_DURABLE) {
        recoup__request_durable(store);
    } else {
        recoup__request_flush(&store->writer);
    }
}

void recoup__commit_request(struct recoup__store *store, enum recoup__commit commit)
{
    struct recoup__group *group = &store->writer.group;

    RECOUP_ASSERT(store->writer.file_open && commit != RECOUP__COMMIT_NONE);
    if (commit == RECOUP__COMMIT_DURABLE && store->storage.durable_at == RECOUP_DURABLE_AT_CLOSE) {
        commit = RECOUP__COMMIT_CLOSE;
    }
    // Later requests do not extend the group, or a busy job could delay its commit indefinitely.
    if (group->commit == RECOUP__COMMIT_NONE) {
        group->last = store->writer.sequence;
        group->opened_ns = store->now_ns;
    }
    group->commit = commit > group->commit ? commit : group->commit;
    if (!group->is_enabled) {
        recoup__commit_now(store);
    }
}

void recoup__commit_full_buffer(struct recoup__store *store)
{
    struct recoup__writer *writer = &store->writer;

    // A group for the rest of a single record would only cost another append.
    if (writer->queue.n == 1 && writer->group.commit == RECOUP__COMMIT_NONE) {
        recoup__request_flush(writer);
        return;
    }
    writer->pending |= RECOUP__PENDING_APPEND;
    recoup__commit_request(store, RECOUP__COMMIT_FLUSH);
}

// Where bandwidth is the limit, a longer group saves little, and delays its first records.
static bool is_too_long(const struct recoup__store *store)
{
    const int64_t *duration_ns = store->writer.duration_ns;
    int64_t commit_ns = duration_ns[RECOUP_ACTION_CREATE] + duration_ns[RECOUP_ACTION_FLUSH] +
                        duration_ns[RECOUP_ACTION_SYNC] + duration_ns[RECOUP_ACTION_CLOSE];

    return (store->now_ns - store->writer.group.opened_ns) / APPEND_TO_COMMIT_RATIO > commit_ns;
}

bool recoup__commit_is_due(struct recoup__store *store)
{
    const struct recoup__writer *writer = &store->writer;

    RECOUP_ASSERT(writer->group.commit != RECOUP__COMMIT_NONE && writer->file_open);
    // A stage end stays together with what belongs to it, and a record stays in the file that it
    // was sealed for.
    if (writer->linger || (writer->head_sealed && writer->group.commit == RECOUP__COMMIT_CLOSE)) {
        return false;
    }
    return writer->complete >= writer->group.last || !recoup__front_is_ready(store) ||
           is_too_long(store);
}

void recoup__commit_note_transfer(struct recoup__writer *writer, int64_t duration_ns)
{
    struct recoup__transfers *transfers = &writer->transfers;

    RECOUP_ASSERT(duration_ns >= 0);
    if (transfers->pending_bytes == 0) {
        return;
    }
    transfers->last_bytes = transfers->pending_bytes;
    transfers->last_ns = duration_ns;
    transfers->pending_bytes = 0;
    if (duration_ns < transfers->shortest_ns) {
        transfers->shortest_ns = duration_ns;
    }
}

// The last transfer gives a lower bound of the bandwidth, because its time includes the latency.
bool recoup__commit_would_be_slow(const struct recoup__writer *writer, uint64_t bytes)
{
    const struct recoup__transfers *transfers = &writer->transfers;
    int64_t limit_ns = SLOW_COMMIT_NS;

    if (transfers->last_bytes == 0) {
        return true;
    }
    if (transfers->last_ns == 0) {
        return false;
    }
    // If even the smallest commit is slow, more commits would only multiply that latency.
    if (transfers->shortest_ns > limit_ns / SLOW_COMMIT_LATENCIES &&
        transfers->shortest_ns < INT64_MAX / SLOW_COMMIT_LATENCIES) {
        limit_ns = transfers->shortest_ns * SLOW_COMMIT_LATENCIES;
    }
    return bytes / transfers->last_bytes >= (uint64_t)(limit_ns / transfers->last_ns);
}
