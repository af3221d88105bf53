// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/checks/probe.h"

#include <stdlib.h>
#include <string.h>

#include "models/checks/internal.h"
#include "sim/banned.h"

#define READ_BYTES 65536u
#define HUGE_FILE_BYTES (UINT32_C(16) << 20)
#define HUGE_READ_BYTES (UINT32_C(64) << 20)
#define WRITE_BUFFER_BYTES 4096u
#define TIMERS_MAX 1000u

struct probe_host {
    struct probe *probe;
    struct recoup_action operation;
    bool is_busy;
    int64_t now_ns;
    const char **names; // room for all files and the claim
    struct model_read_buffer buffer; // with room for read_bytes
    uint32_t read_bytes;
};

// The run's arena is not used, so that an audit does not count towards its memory.
static void *allocate(void *context, size_t size)
{
    struct model_world *w = context;
    void *block = malloc(size);

    if (block == NULL) {
        w->error = SIM_ENOMEM;
    }
    return block;
}

static void release(void *context, void *block, size_t size)
{
    (void)context;
    (void)size;
    free(block);
}

// The library copies a record that spans reads into a growing buffer. Huge records are therefore
// read at once. They are mostly zeros, which take no memory in fresh pages.
static void allocate_buffer(struct probe_host *host)
{
    struct model_world *w = host->probe->w;
    bool is_huge = false;

    for (uint32_t i = 0; i < storage_file_count(w); i++) {
        is_huge = is_huge || storage_file_size(w, i) >= HUGE_FILE_BYTES;
    }
    host->read_bytes = is_huge ? HUGE_READ_BYTES : READ_BYTES;
    host->buffer.bytes = is_huge ? calloc(1, HUGE_READ_BYTES) : malloc(READ_BYTES);
    host->buffer.size = is_huge ? HUGE_READ_BYTES : 0;
    if (host->buffer.bytes == NULL) {
        w->error = SIM_ENOMEM;
    }
}

static void list_files(struct probe_host *host, struct recoup_event *event)
{
    const struct probe *probe = host->probe;

    for (uint32_t i = 0; i < storage_file_count(probe->w); i++) {
        host->names[event->io.n_names++] = storage_file_name(probe->w, i);
    }
    if (probe->claim[0] != '\0') {
        host->names[event->io.n_names++] = probe->claim;
    }
    event->io.names = host->names;
}

// Returns the number of bytes read.
static uint32_t fill_buffer(struct probe_host *host, uint32_t file)
{
    const struct recoup_action *action = &host->operation;
    struct model_read_buffer *buffer = &host->buffer;
    uint64_t file_bytes = storage_file_size(host->probe->w, file);
    uint64_t left_bytes = file_bytes > action->io.offset ? file_bytes - action->io.offset : 0;
    uint32_t size = (uint32_t)(left_bytes < action->io.size ? left_bytes : action->io.size);

    // Most logs are small, so the buffer is cleared only as far as it is used.
    if (size > buffer->size) {
        memset(buffer->bytes + buffer->size, 0, size - buffer->size);
        buffer->size = size;
    }
    storage_file_read_sparse(host->probe->w, file, action->io.offset, buffer, size);
    return size;
}

static void read_file(struct probe_host *host, struct recoup_event *event)
{
    const struct model_world *w = host->probe->w;
    const struct recoup_action *action = &host->operation;

    SIM_ALWAYS(action->io.size <= host->read_bytes);
    for (uint32_t i = 0; i < storage_file_count(w); i++) {
        if (strcmp(storage_file_name(w, i), action->io.file) == 0) {
            event->io.size = fill_buffer(host, i);
            event->io.data = host->buffer.bytes;
            return;
        }
    }
    event->io.error = RECOUP_ENOENT;
}

static struct recoup_event perform(struct probe_host *host)
{
    struct probe *probe = host->probe;
    const struct recoup_action *action = &host->operation;
    struct recoup_event event = {.type = RECOUP_EVENT_IO, .io.operation = action->io.operation};

    host->is_busy = false;
    if (action->type == RECOUP_ACTION_LIST) {
        list_files(host, &event);
    } else if (action->type == RECOUP_ACTION_READ) {
        read_file(host, &event);
    } else if (action->type == RECOUP_ACTION_CREATE) {
        memcpy(probe->claim, action->io.file, sizeof(probe->claim));
    } else if (action->type == RECOUP_ACTION_REMOVE && probe->claim[0] != '\0' &&
               strcmp(action->io.file, probe->claim) == 0) {
        probe->claim[0] = '\0';
    } else if (action->type == RECOUP_ACTION_REMOVE || action->type == RECOUP_ACTION_APPEND) {
        probe->has_changed_log = true;
    }
    return event;
}

static void step(struct probe_host *host, struct recoup_event event)
{
    struct probe *probe = host->probe;
    struct recoup_update update;
    int error = recoup_step(probe->job, host->now_ns, &event, &update);

    SIM_ALWAYS(error == 0 || probe->w->error != 0);
    for (uint32_t i = 0; i < update.n_actions; i++) {
        const struct recoup_action *action = &update.actions[i];

        if (action->type <= RECOUP_ACTION_REMOVE) {
            host->operation = *action;
            host->is_busy = true;
        } else if (action->type == RECOUP_ACTION_RECOVERY_FAILED) {
            probe->error = action->recovery_failed.error;
        } else if (probe->on_action != NULL) {
            probe->on_action(probe, action);
        }
    }
}

static void replay(struct probe_host *host, uint64_t epoch)
{
    struct probe *probe = host->probe;
    uint32_t timers = 0;

    step(host, (struct recoup_event){.type = RECOUP_EVENT_START, .start.epoch = epoch});
    while (recoup_phase(probe->job) <= RECOUP_PHASE_REPLAYING && probe->w->error == 0) {
        if (host->is_busy) {
            step(host, perform(host));
        } else if (recoup_deadline(probe->job) != RECOUP_NEVER && timers++ < TIMERS_MAX) {
            host->now_ns = recoup_deadline(probe->job);
            step(host, (struct recoup_event){.type = RECOUP_EVENT_TIMER});
        } else {
            probe->is_stalled = true;
            return;
        }
    }
}

void probe_run(struct probe *probe, enum probe_kind kind)
{
    struct model_world *w = probe->w;
    struct recoup_options options = w->config->options;
    struct recoup_graph graph;
    struct recoup_config config = engine_config(w, w->master.incarnation, &graph);
    struct probe_host host = {.probe = probe};

    options.worker_recovery_timeout_ns = world_option(w, MODEL_OPTION_WORKER_WAIT);
    options.worker_detection_ns = world_option(w, MODEL_OPTION_WORKER_DETECTION);
    options.write_buffer_bytes = WRITE_BUFFER_BYTES;
    config.options = &options;
    config.allocator = (struct recoup_allocator){allocate, release, w};
    allocate_buffer(&host);
    config.limits.read_bytes = host.read_bytes;
    if (kind == PROBE_OTHER_JOB) {
        graph.digest[0]++;
    }
    host.names = allocate(w, (storage_file_count(w) + 1) * sizeof(*host.names));
    if (host.names != NULL && host.buffer.bytes != NULL &&
        recoup_create(&config, &probe->job) == 0) {
        replay(&host, kind == PROBE_OLD_EPOCH ? 0 : w->master.incarnation + UINT64_C(1));
        if (probe->on_end != NULL && w->error == 0) {
            probe->on_end(probe);
        }
        watch_check_counts(w, probe->job);
    }
    SIM_ALWAYS(probe->job != NULL || w->error != 0);
    recoup_destroy(probe->job);
    probe->job = NULL;
    free(host.names);
    free(host.buffer.bytes);
}
