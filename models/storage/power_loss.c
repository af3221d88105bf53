// SPDX-License-Identifier: GPL-3.0-or-later
//
// recovery/testing/crash.h decides what survives. A log can have gigabytes, so that code is given a
// mask instead of a file's content: one KEPT byte for each byte at the end of the file. The bytes
// before the mask share the fate of its first byte.
#include "models/storage/power_loss.h"

#include <string.h>

#include "models/storage_name.h"
#include "models/world.h"
#include "recovery/testing/crash.h"

#include "sim/banned.h"

#define SECTOR_BYTES 512u
#define MASK_BYTES 16384u // plus the part of a sector that aligns its start
#define WINDOW 8u         // the newest sectors, which survive or not one by one
#define KEPT 0xFFu
#define WORST_ONE_IN 4 // so rarely nothing survives that is not durable

struct survivor {
    bool exists;
    uint64_t mask_at; // the offset in the file of mask[0]
    uint64_t mask_bytes;
    const uint8_t *mask;
};

void storage_note_durable(struct model_world *w, const struct model_storage_operation *operation,
                          size_t bytes_read)
{
    struct model_storage_state *s = &w->storage;
    const struct model_storage *config = &w->config->storage;
    enum model_storage_op op = operation->op;
    bool flushes = op == MODEL_STORAGE_FLUSH || op == MODEL_STORAGE_CLOSE;
    // A host syncs what it lists and what it reads to the end (duty D4 of recoup.h).
    bool syncs = op == MODEL_STORAGE_SYNC ||
                 (flushes && config->durable_at == RECOUP_DURABLE_AT_FLUSH) ||
                 (op == MODEL_STORAGE_READ && bytes_read < operation->action.io.size);

    if (!s->has_cache || (!syncs && op != MODEL_STORAGE_LIST)) {
        return;
    }
    s->names_synced = s->names_created;
    struct model_file *file = syncs ? storage_name_find(s, operation->action.io.file, NULL) : NULL;
    if (file != NULL) {
        file->synced = file->kept;
    }
}

static int64_t draw_below(struct model_world *w, uint64_t limit)
{
    const struct sim_law law = {.kind = SIM_LAW_UNIFORM, .a = 0, .b = (int64_t)limit - 1};

    return world_sample(w, &law, MODEL_STREAM_STORAGE, MODEL_STORAGE_OPS, w->storage.power_draws++,
                        0);
}

static void choose_device(const struct model_config *config, struct recoup_testing_device *device)
{
    if (config->storage.traits.cache == MODEL_CACHE_CLIENT) {
        recoup_testing_device_init(device, RECOUP_TESTING_SERVERS);
    } else if (config->options.policy[RECOUP_POLICY_CHECKSUM] != 0) {
        recoup_testing_device_init(device, RECOUP_TESTING_DISK);
        device->length_first = true;
    } else {
        // Without checksums, the effect of a zeroed sector depends on Java's deserializer, which is
        // not simulated. Such a log only loses the ends of its files.
        recoup_testing_device_init(device, RECOUP_TESTING_DISK_BYTES);
        device->ordered = true;
    }
}

static bool perform(struct recoup_testing_host *host, enum recoup_action_type type,
                    const uint8_t *data, size_t size)
{
    struct recoup_action action = {.type = type, .io = {.file = "f", .data = data, .size = size}};
    struct recoup_event event;

    return recoup_testing_perform(host, &action, &event) == 0 && event.io.error == 0;
}

static void crash(struct model_world *w, struct recoup_testing_host *host)
{
    struct recoup_testing_crashes crashes;

    if (draw_below(w, WORST_ONE_IN) == 0) {
        recoup_testing_crash_worst(host, RECOUP_TESTING_POWER_LOSS);
        return;
    }
    recoup_testing_crashes_begin(&crashes, host, RECOUP_TESTING_POWER_LOSS, WINDOW);
    for (int64_t n = draw_below(w, recoup_testing_crashes_count(&crashes)); n >= 0; n--) {
        bool has_next = recoup_testing_crashes_next(&crashes);
        SIM_ALWAYS(has_next);
    }
    int error = recoup_testing_crash(host, &crashes.choice);
    SIM_ALWAYS(error == 0);
}

// Replays the file's writes on `host` and crashes it. Returns false when out of memory.
static bool draw_survivor(struct model_world *w, struct recoup_testing_host *host,
                          const struct model_file *file, uint8_t *buffer, struct survivor *survivor)
{
    uint64_t start =
        file->kept - file->synced > MASK_BYTES ? file->kept - MASK_BYTES : file->synced;
    uint64_t mask_at = start / SECTOR_BYTES * SECTOR_BYTES;
    size_t synced = (size_t)(file->synced > mask_at ? file->synced - mask_at : 0);

    memset(buffer, KEPT, MASK_BYTES + SECTOR_BYTES);
    if (!perform(host, RECOUP_ACTION_MKDIR, NULL, 0) ||
        !perform(host, RECOUP_ACTION_CREATE, NULL, 0) ||
        !perform(host, RECOUP_ACTION_APPEND, buffer, synced) ||
        (file->number <= w->storage.names_synced && !perform(host, RECOUP_ACTION_SYNC, NULL, 0)) ||
        !perform(host, RECOUP_ACTION_APPEND, buffer, (size_t)(file->kept - mask_at) - synced)) {
        return false;
    }
    crash(w, host);
    *survivor =
        (struct survivor){.exists = recoup_testing_file_count(host) > 0, .mask_at = mask_at};
    if (survivor->exists) {
        survivor->mask = recoup_testing_file_bytes(host, 0, &survivor->mask_bytes);
    }
    return true;
}

// Replaces the file's content with what has survived. Returns false when out of memory.
static bool apply(struct model_world *w, struct model_file *file, const struct survivor *survivor,
                  uint8_t *buffer)
{
    struct model_storage_state *s = &w->storage;
    struct model_file_bytes bytes = {0};
    uint64_t size =
        survivor->mask_bytes > 0 ? survivor->mask_at + survivor->mask_bytes : file->synced;

    SIM_ASSERT(file->synced <= size && size <= file->kept);
    SIM_ASSERT(survivor->exists || size == 0);
    bool is_damaged = !survivor->exists || size < file->kept;
    // The first byte of the mask decides for everything before it that was not synced.
    bool is_zeroed = survivor->mask_bytes > 0 && survivor->mask[0] != KEPT;
    uint64_t masked = survivor->mask_bytes > 0 ? survivor->mask_at : size;
    if (!model_file_copy(&s->pool, &bytes, &file->bytes,
                         is_zeroed && file->synced < masked ? file->synced : masked)) {
        return false;
    }
    while (bytes.size < masked) {
        is_damaged = true;
        if (!model_file_append_padded(
                &s->pool, &bytes, NULL, 0,
                (size_t)(masked - bytes.size < INT32_MAX ? masked - bytes.size : INT32_MAX))) {
            return false;
        }
    }
    while (bytes.size < size) {
        uint64_t at = bytes.size;
        size_t n = (size_t)(size - at < MASK_BYTES ? size - at : MASK_BYTES);

        (void)model_file_read(&file->bytes, at, buffer, n);
        for (size_t i = 0; i < n; i++) {
            if (at + i >= file->synced && survivor->mask[at + i - masked] != KEPT) {
                buffer[i] = 0;
                is_damaged = true;
            }
        }
        if (!model_file_append(&s->pool, &bytes, buffer, n)) {
            return false;
        }
    }
    if (is_damaged) {
        invariants_file_harmed(w, file, MODEL_FILE_LOST_POWER);
    }
    model_file_clear(&s->pool, &file->bytes);
    s->bytes_lost += file->kept - size;
    file->bytes = bytes;
    file->kept = file->synced = size;
    if (!survivor->exists) {
        invariants_file_vanished(w, file);
        storage_name_remove(w, file);
    }
    return true;
}

static void lose_file(struct model_world *w, struct model_file *file)
{
    struct recoup_allocator allocator = memory_allocator(&w->master.memory);
    struct recoup_testing_device device;
    struct recoup_testing_host *host = NULL;
    struct survivor survivor;
    uint8_t *buffer = memory_allocate(&w->master.memory, MASK_BYTES + SECTOR_BYTES);

    choose_device(w->config, &device);
    if (buffer == NULL || recoup_testing_host_create(&device, &allocator, &host) != 0 ||
        !draw_survivor(w, host, file, buffer, &survivor) || !apply(w, file, &survivor, buffer)) {
        w->error = SIM_ENOMEM;
    }
    recoup_testing_host_destroy(host);
    memory_release(&w->master.memory, buffer, MASK_BYTES + SECTOR_BYTES);
}

// An NFS client writes a file back when it is closed. A master that is cut off has another host.
static bool is_cached(struct model_world *w, const struct model_file *file, uint32_t incarnation)
{
    if (w->config->storage.traits.cache == MODEL_CACHE_CLIENT) {
        return file->open && file->incarnation == incarnation;
    }
    return w->zombies.alive == 0 || zombie_of(w, file->incarnation) == NULL;
}

void storage_lose_cache(struct model_world *w, uint32_t incarnation)
{
    struct model_storage_state *s = &w->storage;

    // Backwards, because a file may disappear.
    for (uint32_t i = s->has_cache ? s->n_files : 0; i > 0 && w->error == 0; i--) {
        struct model_file *file = s->files[i - 1];

        if (!is_cached(w, file, incarnation) ||
            (file->synced == file->kept && file->number <= s->names_synced)) {
            continue;
        }
        if (file->open) {
            storage_name_abandon(w, file);
        }
        lose_file(w, file);
    }
    s->names_synced = s->names_created;
}
