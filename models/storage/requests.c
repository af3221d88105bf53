// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/storage/requests.h"

#include "sim/banned.h"

bool storage_continues_stream(const struct model_world *w, const struct recoup_action *action)
{
    // The end of a file is charged like a request: it stands for closing the stream.
    return action->type == RECOUP_ACTION_READ && action->io.offset > 0 &&
           action->io.offset % MODEL_READ_BYTES == 0 && w->config->storage.traits.is_streamed &&
           w->config->profile == RECOUP_PROFILE_FLINK_1_20;
}

static uint32_t requests_of(const struct model_storage *storage, const struct recoup_action *action,
                            enum model_storage_op op)
{
    if (op == MODEL_STORAGE_FLUSH || op == MODEL_STORAGE_SYNC) {
        return storage->durable_at == RECOUP_DURABLE_AT_CLOSE ? 0 : 1;
    }
    if (storage->traits.is_streamed &&
        (op == MODEL_STORAGE_APPEND || (op == MODEL_STORAGE_READ && action->io.offset > 0))) {
        return 0;
    }
    return 1u + storage->traits.extra_requests[op];
}

bool storage_reaches_server(const struct model_storage *storage, const struct recoup_action *action,
                            enum model_storage_op op)
{
    // A read that continues a stream is no new request, but needs the server.
    return op == MODEL_STORAGE_READ || requests_of(storage, action, op) > 0;
}

uint64_t storage_parts(const struct model_world *w, enum model_storage_op op, uint64_t bytes)
{
    return op == MODEL_STORAGE_READ && bytes > MODEL_READ_BYTES && master_pads(w)
               ? (bytes + MODEL_READ_BYTES - 1) / MODEL_READ_BYTES
               : 1;
}

// A large object replaces its PUT by one per part, and a request each to begin and to complete.
static uint64_t count_multipart_requests(const struct model_storage *storage, uint64_t bytes)
{
    const uint64_t part_bytes = storage->traits.part_bytes;

    return part_bytes > 0 && bytes > part_bytes ? (bytes + part_bytes - 1) / part_bytes + 1 : 0;
}

static int64_t open_ns(const struct model_world *w)
{
    const struct model_storage_state *state = &w->storage;
    bool is_open = state->open != NULL && w->now_ns > state->open_counted_ns;

    return state->open_ns + (is_open ? w->now_ns - state->open_counted_ns : 0);
}

void storage_count_open_time(struct model_world *w)
{
    w->storage.open_ns = open_ns(w);
    w->storage.open_counted_ns = w->now_ns;
}

uint64_t storage_server_requests(const struct model_world *w)
{
    const int64_t renewal_ns = w->config->storage.traits.lease_renewal_ns;

    return w->storage.server_requests + (renewal_ns > 0 ? (uint64_t)(open_ns(w) / renewal_ns) : 0);
}

void storage_count_requests(struct model_world *w, const struct recoup_action *action,
                            enum model_storage_op op, uint64_t bytes)
{
    const struct model_storage *storage = &w->config->storage;
    struct model_storage_state *state = &w->storage;
    // The last file is closed during the clean-up after the job, which is not counted.
    bool is_cleanup = w->ended && op == MODEL_STORAGE_CLOSE;
    uint32_t requests = is_cleanup ? 0 : requests_of(storage, action, op);
    bool is_list_price = storage->is_list_price[op];
    uint64_t parts = storage_parts(w, op, bytes);

    storage_count_open_time(w);
    if (op == MODEL_STORAGE_CLOSE && !is_cleanup) {
        uint64_t uploads = count_multipart_requests(storage, bytes);

        state->server_requests += uploads;
        state->cost_nanousd += is_list_price ? uploads * storage->price_nanousd[op] : 0;
    }
    if (op == MODEL_STORAGE_MKDIR && state->done[MODEL_STORAGE_CLOSE] == 0) {
        requests += storage->traits.empty_directory_requests;
        state->cost_nanousd += is_list_price ? storage->empty_directory_nanousd : 0;
    }
    if (op == MODEL_STORAGE_MKDIR && state->done[MODEL_STORAGE_MKDIR] == 0) {
        requests += storage->traits.new_directory_requests;
        state->cost_nanousd += is_list_price ? storage->new_directory_nanousd : 0;
    }
    state->requests[op] += parts;
    state->server_requests += parts * requests;
    state->cost_nanousd += requests > 0 || !is_list_price ? parts * storage->price_nanousd[op] : 0;
}
