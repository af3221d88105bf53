// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/storage/store_stop.h"

#include "models/storage/requests.h"
#include "models/world.h"

#include "sim/banned.h"

static bool has_backlog(const struct recoup_job *job)
{
    struct recoup_stats stats;

    recoup_stats(job, &stats);
    return stats.bytes_waiting > 0;
}

struct model_store_stop store_stop_follow(struct model_world *w, const struct recoup_job *job,
                                          const struct model_storage_operation *previous,
                                          const struct recoup_action *action, int64_t *latency_ns)
{
    const uint64_t capacity_bytes = w->config->options.write_buffer_bytes;
    const uint64_t buffered_bytes = previous->stop.buffered_bytes;

    SIM_ASSERT(recoup_phase(job) == RECOUP_PHASE_STOPPING);
    if (action->type == RECOUP_ACTION_APPEND && action->io.size <= capacity_bytes) {
        return (struct model_store_stop){.buffered_bytes = buffered_bytes + action->io.size};
    }
    if (action->type == RECOUP_ACTION_FLUSH) {
        struct model_store_stop stop = {.buffered_bytes = buffered_bytes % capacity_bytes};

        // With nothing buffered since the stop, the flush had already begun.
        stop.is_cancelled =
            buffered_bytes > 0 && buffered_bytes < capacity_bytes && has_backlog(job);
        stop.saved_ns = stop.is_cancelled ? *latency_ns : 0;
        *latency_ns -= stop.saved_ns;
        return stop;
    }
    // Flink also flushes before a close, and before an event that exceeds the buffer. Only that
    // next operation shows that the flush was not a timed one.
    if (previous->stop.is_cancelled) {
        storage_count_requests(w, &previous->action, MODEL_STORAGE_FLUSH, previous->stored_bytes);
        w->storage.done[MODEL_STORAGE_FLUSH] += previous->error == 0 ? 1 : 0;
        *latency_ns += previous->stop.saved_ns;
    }
    return (struct model_store_stop){0};
}
