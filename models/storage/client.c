// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/storage/client.h"

#include "models/storage/requests.h"
#include "models/storage_name.h"

#include "sim/banned.h"

static uint64_t round_up(uint64_t bytes, uint64_t block_bytes)
{
    return (bytes + block_bytes - 1) / block_bytes * block_bytes;
}

static uint64_t new_block_bytes(struct model_world *w, const struct model_storage_operation *o)
{
    uint64_t block_bytes = w->config->storage.client.block_bytes;

    if (block_bytes == 0 || o->stored_bytes == 0) {
        return 0;
    }
    const struct model_file *file =
        storage_name_find_open(&w->storage, o->action.io.file, o->incarnation);
    uint64_t sent = file != NULL ? file->sent : 0;

    return round_up(sent + o->stored_bytes, block_bytes) - round_up(sent, block_bytes);
}

bool storage_adds_block(struct model_world *w, const struct model_storage_operation *o)
{
    return new_block_bytes(w, o) > 0;
}

static bool needs_space(struct model_world *w, const struct model_storage_operation *o)
{
    if (w->config->storage.client.block_bytes > 0) {
        return storage_adds_block(w, o);
    }
    return o->stored_bytes > 0 ||
           (!w->storage.object_store && (o->op == MODEL_STORAGE_CREATE ||
                                         (o->op == MODEL_STORAGE_MKDIR && !w->storage.directory)));
}

static enum model_metadata_access metadata_access(struct model_world *w,
                                                  const struct model_storage_operation *o)
{
    // A new JobManager makes the folder of the job results without checking whether it exists.
    if (o->use == MODEL_USE_JOB_LOAD || storage_adds_block(w, o)) {
        return MODEL_METADATA_WRITE;
    }
    if (o->op == MODEL_STORAGE_MKDIR && w->storage.directory) {
        return MODEL_METADATA_READ;
    }
    // A reader gets the locations of the blocks when it opens the file.
    if (o->op == MODEL_STORAGE_READ && o->action.io.offset > 0) {
        return MODEL_METADATA_NONE;
    }
    return w->config->storage.client.metadata[o->op];
}

// A client buffers appends, and on an object store everything until the close.
static bool is_request(const struct model_world *w, const struct model_storage_operation *o)
{
    return o->use != MODEL_USE_EVENT_LOG ||
           storage_reaches_server(&w->config->storage, &o->action, o->op);
}

bool storage_is_affected(struct model_world *w, const struct model_fault *fault,
                         const struct model_storage_operation *o)
{
    if (fault->selects_op && (o->use != MODEL_USE_EVENT_LOG || o->op != fault->op)) {
        return false;
    }
    if (fault->metadata != MODEL_METADATA_NONE) {
        return metadata_access(w, o) >= fault->metadata;
    }
    return fault->selects_op ||
           (fault->error == RECOUP_ENOSPC ? needs_space(w, o) : is_request(w, o));
}

int64_t storage_timeout_ns(const struct model_world *w, const struct model_fault *fault,
                           const struct model_storage_operation *o)
{
    const struct model_storage_client *client = &w->config->storage.client;

    if (fault->kind != MODEL_FAULT_STORE_ERROR) {
        bool expires =
            fault->kind == MODEL_FAULT_FREEZE && client->stall_timeout_ns > 0 && is_request(w, o);

        return expires ? client->stall_timeout_ns : SIM_LAW_MAX;
    }
    if (fault->metadata != MODEL_METADATA_NONE || !is_request(w, o)) {
        return 0;
    }
    return fault->error == RECOUP_EIO         ? client->eio_retry_ns
           : fault->error == RECOUP_ETIMEDOUT ? client->etimedout_retry_ns
                                              : 0;
}

// What the storage holds, without the bytes that are still in a client's buffer.
static uint64_t used_bytes(const struct model_storage_state *s)
{
    uint64_t bytes = s->bytes_appended - s->bytes_lost - s->bytes_removed;

    for (const struct model_file *file = s->open; file != NULL; file = file->next) {
        bytes -= file->bytes.size - file->sent;
    }
    SIM_ASSERT(bytes <= s->bytes_appended);
    return bytes;
}

// The last block of a file counts in full until the file is closed, or its writer's lease expires.
static uint64_t reserved_bytes(const struct model_world *w)
{
    const struct model_storage_client *client = &w->config->storage.client;
    uint64_t bytes = 0;

    for (uint32_t i = 0; i < w->storage.n_files; i++) {
        const struct model_file *file = w->storage.files[i];

        if (file->open || w->now_ns < file->lease_end_ns) {
            uint64_t size = file->open ? file->sent : file->kept;

            bytes += round_up(size, client->block_bytes) - size;
        }
    }
    return bytes;
}

bool storage_exceeds_capacity(struct model_world *w, const struct model_storage_operation *o)
{
    const struct model_storage *storage = &w->config->storage;

    if (storage->capacity_bytes == 0 || o->stored_bytes == 0 || !needs_space(w, o)) {
        return false;
    }
    uint64_t used = used_bytes(&w->storage);
    bool fits = storage->client.block_bytes == 0
                    ? used + o->stored_bytes <= storage->capacity_bytes
                    : used + reserved_bytes(w) + new_block_bytes(w, o) <=
                          storage->capacity_bytes / storage->client.replicas;
    if (!fits) {
        storage_count_hit(w, &w->storage.over_capacity, o->op);
    }
    return !fits;
}
