// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/storage/requests.h"

#include "sim/banned.h"

// flink-s3-fs-hadoop 1.20.1, from the audit log of an S3 server.
static const uint8_t s3_requests[MODEL_STORAGE_OPS] = {
    [MODEL_STORAGE_MKDIR] = 5,  // 2 HEAD and 3 LIST, if the directory exists
    [MODEL_STORAGE_LIST] = 1,   // LIST
    [MODEL_STORAGE_CREATE] = 2, // HEAD and LIST
    [MODEL_STORAGE_CLOSE] = 2,  // PUT, and DELETE of directory markers
    [MODEL_STORAGE_READ] = 2,   // HEAD and GET
    [MODEL_STORAGE_REMOVE] = 1, // assumed
};
#define S3_NEW_DIRECTORY_REQUESTS 6u   // 2 HEAD, 2 LIST, PUT and DELETE
#define S3_EMPTY_DIRECTORY_REQUESTS 4u // 2 HEAD and 2 LIST

static uint32_t requests_of(const struct model_storage *storage, const struct recoup_action *action,
                            enum model_storage_op op)
{
    bool is_streamed = storage->kind == MODEL_STORAGE_S3 || storage->kind == MODEL_STORAGE_GCS ||
                       storage->kind == MODEL_STORAGE_HDFS;

    if (op == MODEL_STORAGE_FLUSH || op == MODEL_STORAGE_SYNC) {
        return storage->durable_at == RECOUP_DURABLE_AT_CLOSE ? 0 : 1;
    }
    // These clients buffer appends and read a file as one stream.
    if (is_streamed &&
        (op == MODEL_STORAGE_APPEND || (op == MODEL_STORAGE_READ && action->io.offset > 0))) {
        return 0;
    }
    return storage->kind == MODEL_STORAGE_S3 ? s3_requests[op] : 1;
}

void storage_count_requests(struct model_world *w, const struct recoup_action *action,
                            enum model_storage_op op)
{
    const struct model_storage *storage = &w->config->storage;
    struct model_storage_state *state = &w->storage;
    // The last file is closed during the clean-up after the job, which is not counted.
    bool is_cleanup = w->ended && op == MODEL_STORAGE_CLOSE;
    uint32_t requests = is_cleanup ? 0 : requests_of(storage, action, op);
    bool is_s3_start = op == MODEL_STORAGE_MKDIR && storage->kind == MODEL_STORAGE_S3;
    bool is_list_price = storage->is_list_price[op];

    if (is_s3_start && state->done[MODEL_STORAGE_CLOSE] == 0) {
        requests += S3_EMPTY_DIRECTORY_REQUESTS;
        state->cost_nanousd += is_list_price ? storage->empty_directory_nanousd : 0;
    }
    if (is_s3_start && state->done[MODEL_STORAGE_MKDIR] == 0) {
        requests += S3_NEW_DIRECTORY_REQUESTS;
        state->cost_nanousd += is_list_price ? storage->new_directory_nanousd : 0;
    }
    state->requests[op]++;
    state->server_requests += requests;
    state->cost_nanousd += requests > 0 || !is_list_price ? storage->price_nanousd[op] : 0;
}
