// SPDX-License-Identifier: GPL-3.0-or-later
//
// Operations of the modelled file system: their latency, their effect, their faults, their price.
// An operation takes effect when it completes; until then only its request is counted.
#include "models/storage.h"

#include <string.h>

#include "models/duration.h"
#include "models/master.h"
#include "models/storage_name.h"
#include "models/wide.h"
#include "models/world.h"
#include "recovery/log/padding.h"
#include "sim/time_units.h"

#include "models/storage/client.h"
#include "models/storage/faults.h"
#include "models/storage/power_loss.h"
#include "models/storage/requests.h"
#include "sim/banned.h"

#define FINISH_BYTES 65536u  // read at a time when the surviving bytes are hashed

_Static_assert((int)RECOUP_ACTION_REMOVE - (int)RECOUP_ACTION_MKDIR ==
                   (int)MODEL_STORAGE_REMOVE - (int)MODEL_STORAGE_MKDIR,
               "I/O actions and storage operations have the same order");

static enum model_storage_keep keep_of(const struct model_storage *config)
{
    static const enum model_storage_keep at[][3] = {
        [MODEL_CACHE_NONE] = {MODEL_KEEP_FLUSHED, MODEL_KEEP_SYNCED, MODEL_KEEP_CLOSED},
        [MODEL_CACHE_PAGES] = {MODEL_KEEP_APPENDED, MODEL_KEEP_APPENDED, MODEL_KEEP_CLOSED},
        [MODEL_CACHE_CLIENT] = {MODEL_KEEP_FLUSHED, MODEL_KEEP_FLUSHED, MODEL_KEEP_CLOSED},
    };

    SIM_ASSERT(config->traits.cache <= MODEL_CACHE_CLIENT);
    return at[config->traits.cache][model_durable_at_index(config->durable_at)];
}

int storage_init(struct model_world *w)
{
    const struct model_storage *config = &w->config->storage;
    struct model_storage_state *s = &w->storage;

    SIM_ASSERT(w->arena != NULL);
    *s = (struct model_storage_state){.keep = keep_of(config)};
    s->object_store = config->traits.is_object_store;
    s->has_cache = config->traits.cache != MODEL_CACHE_NONE && s->keep != MODEL_KEEP_CLOSED;
    model_file_pool_init(&s->pool, w->arena);
    SIM_ASSERT(SIM_ERGO(s->object_store, s->keep != MODEL_KEEP_APPENDED));
    return 0;
}

static int64_t transfer_ns(uint64_t bytes, uint64_t bandwidth)
{
    uint64_t ns = bandwidth > 0 ? wide_muldiv(bytes, NS_PER_S, bandwidth) : 0;

    SIM_ASSERT(bytes <= INT64_MAX);
    return ns < (uint64_t)SIM_LAW_MAX ? (int64_t)ns : SIM_LAW_MAX;
}

// Bytes that an operation moves between client and storage.
static uint64_t bytes_moved(struct model_world *w, const struct recoup_action *action,
                            enum model_storage_op op, uint32_t incarnation)
{
    struct model_storage_state *s = &w->storage;
    bool append_moves = s->keep == MODEL_KEEP_APPENDED;
    bool flush_moves = !append_moves && !(s->object_store && s->keep == MODEL_KEEP_CLOSED);
    struct model_file *file;

    SIM_ASSERT(op < MODEL_STORAGE_OPS);
    if (op == MODEL_STORAGE_READ) {
        file = storage_name_find(s, action->io.file, NULL);
        if (file == NULL || action->io.offset >= file->kept) {
            return 0;
        }
        return action->io.size < file->kept - action->io.offset ? action->io.size
                                                                : file->kept - action->io.offset;
    }
    if (op == MODEL_STORAGE_APPEND) {
        return append_moves ? action->io.size : 0;
    }
    if (op == MODEL_STORAGE_CLOSE ||
        (flush_moves && (op == MODEL_STORAGE_FLUSH || op == MODEL_STORAGE_SYNC))) {
        file = storage_name_find_open(s, action->io.file, incarnation);
        SIM_ASSERT(SIM_ERGO(file != NULL, file->sent <= file->bytes.size));
        return file != NULL ? file->bytes.size - file->sent : 0;
    }
    return 0;
}

// The bytes of all records first, then how they are padded: so there are few calls.
static void feed_padded(struct model_world *w, const struct recoup__padded *padded)
{
    size_t size = 0;

    SIM_ASSERT(padded->n_runs > 0);
    for (uint32_t i = 0; i < padded->n_runs; i++) {
        size += padded->runs[i].bytes;
    }
    sim_fingerprint_bytes(&w->fingerprint, SIM_LAYER_IO, padded->bytes, size);
#if defined(__BYTE_ORDER__) && __BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__
    _Static_assert(sizeof(struct recoup__run) == 8, "two numbers of 4 bytes");
    sim_fingerprint_bytes(&w->fingerprint, SIM_LAYER_IO, padded->runs,
                          padded->n_runs * sizeof(struct recoup__run));
#else
    for (uint32_t i = 0; i < padded->n_runs; i++) {
        sim_fingerprint_u64(&w->fingerprint, SIM_LAYER_IO,
                            padded->runs[i].bytes | (uint64_t)padded->runs[i].zeros << 32);
    }
#endif
}

// Layer F3: operation, path, offset, length, content.
static void feed(struct model_world *w, const struct recoup_action *action,
                 enum model_storage_op op, uint32_t incarnation)
{
    unsigned char head[32 + sizeof(action->io.file)];
    size_t name_bytes = strlen(action->io.file);
    bool appends = op == MODEL_STORAGE_APPEND;

    if (w->fingerprint.stopped) {
        return;
    }
    SIM_ASSERT(name_bytes < sizeof(action->io.file));
    SIM_ASSERT(SIM_ERGO(appends && action->io.size > 0, action->io.data != NULL));
    sim_fingerprint_put(head, (uint64_t)op | (uint64_t)incarnation << 32, 8);
    sim_fingerprint_put(head + 8, name_bytes, 8);
    memcpy(head + 16, action->io.file, name_bytes);
    sim_fingerprint_put(head + 16 + name_bytes, action->io.offset, 8);
    sim_fingerprint_put(head + 24 + name_bytes, action->io.size, 8);
    sim_fingerprint_bytes(&w->fingerprint, SIM_LAYER_IO, head, 32 + name_bytes);
    if (appends && action->io.size > 0 && master_pads(w)) {
        feed_padded(w, action->io.data);
    } else if (appends && action->io.size > 0) {
        sim_fingerprint_bytes(&w->fingerprint, SIM_LAYER_IO, action->io.data, action->io.size);
    }
}

// The operation that a client has under way: the leading master, or one that is cut off.
static struct model_storage_operation *operation_of(struct model_world *w, uint32_t incarnation)
{
    struct model_zombie *zombie = w->zombies.alive > 0 ? zombie_of(w, incarnation) : NULL;

    SIM_ASSERT(incarnation > 0);
    SIM_DEBUG_ASSERT(zombie == NULL || zombie->incarnation == incarnation);
    return zombie != NULL ? &zombie->operation : &w->storage.operation;
}

static const struct recoup_job *job_of(struct model_world *w, uint32_t incarnation)
{
    const struct model_zombie *zombie = zombie_of(w, incarnation);

    return zombie != NULL ? zombie->job : w->master.job;
}

void storage_issue(struct model_world *w, const struct recoup_action *action,
                   uint32_t incarnation)
{
    const struct model_storage *config = &w->config->storage;
    struct model_storage_state *s = &w->storage;
    enum model_storage_op op =
        (enum model_storage_op)((int)action->type - (int)RECOUP_ACTION_MKDIR);
    struct model_storage_operation *operation = operation_of(w, incarnation);
    const struct recoup_job *job = job_of(w, incarnation);
    const enum recoup_phase phase = recoup_phase(job);
    struct model_store_stop stop = {0};
    struct model_op_fault fault;
    int64_t latency_ns;

    SIM_ASSERT(action->type <= RECOUP_ACTION_REMOVE);
    SIM_ASSERT(!operation->busy);
    fault = faults_store_op(w, op);
    latency_ns = world_sample(w, &config->latency[op], MODEL_STREAM_STORAGE, op, s->requests[op],
                              s->requests[op]);
    uint64_t bytes = bytes_moved(w, action, op, incarnation);
    uint64_t parts = storage_parts(w, op, bytes);
    if (storage_continues_stream(w, action)) {
        latency_ns = 0;
    } else if (parts > 1) {
        int64_t mean_ns = sim_law_mean_approximate(&config->latency[op]);
        uint64_t sum_ns = wide_muldiv(
            (uint64_t)duration_average_ns(latency_ns, mean_ns, (uint32_t)parts), parts, 1);

        latency_ns = sum_ns < (uint64_t)SIM_LAW_MAX ? (int64_t)sum_ns : SIM_LAW_MAX;
    }
    if (phase == RECOUP_PHASE_STOPPING && w->config->profile == RECOUP_PROFILE_FLINK_1_20) {
        stop = store_stop_follow(w, job, operation, action, &latency_ns);
    }
    int64_t work_ns = latency_ns + transfer_ns(bytes, config->bandwidth);
    // The master's own work comes first, and a slow storage does not prolong it.
    int64_t sent_ns =
        w->now_ns + cpu_io_ns(w, op, op == MODEL_STORAGE_APPEND ? action->io.size : bytes);
    if (heap_fails_write(w, op, incarnation)) {
        fault.error = RECOUP_EIO;
    }
    if (!stop.is_cancelled) {
        storage_count_requests(w, action, op, bytes);
    }
    if (operation == &s->operation) {
        backlog_operation(w, sent_ns - w->now_ns, latency_ns, work_ns - latency_ns);
    }
    s->serial++;
    *operation =
        (struct model_storage_operation){.busy = true,
                                         .serial = s->serial,
                                         .incarnation = incarnation,
                                         .op = op,
                                         .error = fault.error,
                                         .stored_bytes = op == MODEL_STORAGE_READ ? 0 : bytes,
                                         .issued_ns = w->now_ns,
                                         .served_ns = sent_ns,
                                         .work_ns = work_ns,
                                         .due_ns = sent_ns + work_ns,
                                         .nth = fault.nth,
                                         .is_opening = phase == RECOUP_PHASE_OPENING,
                                         .stop = stop,
                                         .action = *action};
    storage_faults_apply(w, operation);
    feed(w, action, op, incarnation);
    world_push(w, operation->due_ns, MODEL_EVENT_IO_DONE, s->serial, incarnation);
}

// --- effects; each returns 0 or the error that the operation reports ----------------------------

static int do_list(struct model_world *w, const struct model_storage_operation *operation,
                   struct recoup_event *event)
{
    struct model_storage_state *s = &w->storage;
    const char **names;

    if (!s->directory && !s->object_store) {
        return RECOUP_ENOENT;
    }
    names = storage_grow(w, s->names, 0, &s->names_capacity, s->n_files + 1, sizeof(char *));
    if (names == NULL) {
        return RECOUP_ENOMEM;
    }
    s->names = names;
    for (uint32_t i = 0; i < s->n_files; i++) {
        SIM_ASSERT(s->files[i]->visible);
        s->names[i] = s->files[i]->name;
        // A later listing only looks for a successor, and the master reads nothing that it finds.
        if (operation->incarnation == w->master.incarnation && operation->is_opening) {
            s->files[i]->listed = operation->incarnation;
        }
    }
    event->io.names = s->names;
    event->io.n_names = s->n_files;
    SIM_ASSERT(s->n_files < s->names_capacity);
    return 0;
}

static int do_create(struct model_world *w, const struct model_storage_operation *operation)
{
    struct model_storage_state *s = &w->storage;
    const char *name = operation->action.io.file;

    SIM_ASSERT(operation->op == MODEL_STORAGE_CREATE);
    if (!s->directory && !s->object_store) {
        return RECOUP_ENOENT;
    }
    if (storage_name_find(s, name, NULL) != NULL ||
        storage_name_find_open(s, name, operation->incarnation) != NULL) {
        invariants_name_taken(w, operation->incarnation, storage_name_find(s, name, NULL));
        return RECOUP_EEXIST;
    }
    if (storage_name_create(w, name, operation->incarnation) == NULL) {
        return RECOUP_ENOMEM;
    }
    return 0;
}

// The first `size` bytes of an append whose records are padded.
static bool append_padded(struct model_world *w, struct model_file *file,
                          const struct recoup__padded *padded, size_t size)
{
    struct model_file_pool *pool = &w->storage.pool;
    const uint8_t *bytes = padded->bytes;

    for (uint32_t i = 0; i < padded->n_runs && size > 0; i++) {
        size_t literal = padded->runs[i].bytes < size ? padded->runs[i].bytes : size;
        size_t left = size - literal;
        size_t zeros = padded->runs[i].zeros < left ? padded->runs[i].zeros : left;

        if (!model_file_append_padded(pool, &file->bytes, bytes, literal, zeros)) {
            return false;
        }
        bytes += literal;
        size = left - zeros;
    }
    SIM_ASSERT(size == 0);
    return true;
}

// The first `size` bytes of an append reach the file.
static int do_append(struct model_world *w, struct model_file *file,
                     const struct model_storage_operation *operation, size_t size)
{
    struct model_storage_state *s = &w->storage;
    const struct recoup_action *action = &operation->action;

    SIM_ASSERT(operation->op == MODEL_STORAGE_APPEND);
    SIM_ASSERT(size <= action->io.size);
    bool there = master_pads(w) ? append_padded(w, file, action->io.data, size)
                                : model_file_append(&s->pool, &file->bytes, action->io.data, size);
    if (!there) {
        w->error = w->error != 0 ? w->error : SIM_ENOMEM;
        return RECOUP_ENOMEM;
    }
    s->bytes_appended += size;
    if (size == action->io.size) {
        storage_name_mark(w, file, action->io.event_last);
        invariants_file_appended(w, file, action->io.event_last);
    }
    if (s->keep == MODEL_KEEP_APPENDED) {
        storage_name_keep(w, file, file->bytes.size);
        file->sent = file->bytes.size;
    }
    return 0;
}

static int do_flush(struct model_world *w, struct model_file *file, enum model_storage_op op)
{
    struct model_storage_state *s = &w->storage;
    enum model_storage_keep needed =
        op == MODEL_STORAGE_FLUSH ? MODEL_KEEP_FLUSHED : MODEL_KEEP_SYNCED;

    SIM_ASSERT(op == MODEL_STORAGE_FLUSH || op == MODEL_STORAGE_SYNC);
    SIM_ASSERT(file->sent <= file->bytes.size);
    if (s->keep <= needed) {
        storage_name_keep(w, file, file->bytes.size);
    }
    if (!(s->object_store && s->keep == MODEL_KEEP_CLOSED)) {
        file->sent = file->bytes.size;
    }
    return 0;
}

static bool reserve_read_buffer(struct model_world *w, size_t size)
{
    struct model_storage_state *s = &w->storage;

    if (s->read_buffer != NULL && s->read_buffer->size >= size) {
        return true;
    }
    // It at least doubles, so all earlier buffers together are smaller.
    size_t doubled = s->read_buffer != NULL ? 2 * (size_t)s->read_buffer->size : 0;
    size = size > doubled ? size : doubled;
    SIM_ASSERT(size <= UINT32_MAX);
    struct model_read_buffer *buffer = world_alloc_uncleared(w, 1, sizeof(*buffer));
    unsigned char *bytes = world_alloc(w, size, 1);
    if (buffer == NULL || bytes == NULL) {
        return false;
    }
    buffer->bytes = bytes;
    buffer->size = (uint32_t)size;
    buffer->n_stretches = 0;
    s->read_buffer = buffer;
    return true;
}

static int do_read(struct model_world *w, const struct model_storage_operation *operation,
                   struct recoup_event *event)
{
    struct model_storage_state *s = &w->storage;
    const struct recoup_action *action = &operation->action;
    struct model_file *file = storage_name_find(s, action->io.file, NULL);
    size_t size = action->io.size;

    if (file == NULL) {
        return RECOUP_ENOENT;
    }
    if (action->io.offset >= file->kept) {
        size = 0;
    } else if (size > file->kept - action->io.offset) {
        size = (size_t)(file->kept - action->io.offset);
    }
    // Also for an empty file: what its writer adds later was not seen.
    if (operation->incarnation == w->master.incarnation) {
        file->seen = file->reader == operation->incarnation && file->seen > action->io.offset + size
                         ? file->seen
                         : action->io.offset + size;
        file->reader = operation->incarnation;
    }
    if (action->io.offset >= file->kept) {
        return 0;
    }
    bool is_padding = master_pads(w) && action->io.size > MODEL_READ_BYTES;
    if (!reserve_read_buffer(w, is_padding ? 1 : size)) {
        return RECOUP_ENOMEM;
    }
    event->io.size =
        is_padding ? size
                   : model_file_read_sparse(&file->bytes, action->io.offset, s->read_buffer, size);
    event->io.data = s->read_buffer->bytes;
    s->replay_bytes += size;
    SIM_ASSERT(event->io.size == size);
    return 0;
}

static void note_wiped(struct model_world *w, const char *name)
{
    for (uint32_t i = 0; i < w->storage.n_files; i++) {
        if (name[0] == '\0' || strcmp(name, w->storage.files[i]->name) == 0) {
            invariants_file_harmed(w, w->storage.files[i], MODEL_FILE_WIPED);
        }
    }
}

static int do_remove(struct model_world *w, const struct model_storage_operation *operation)
{
    struct model_storage_state *s = &w->storage;
    const char *name = operation->action.io.file;
    struct model_file *file;

    SIM_ASSERT(operation->op == MODEL_STORAGE_REMOVE);
    if (operation->is_opening) {
        note_wiped(w, name);
    } else if (w->zombies.newest > 0 && !w->master.settled) {
        w->zombies.removed = true; // a compaction, before the log is read again for comparison
    }
    if (name[0] == '\0') {
        // In the final clean-up, a file that the library has forgotten must remain to be noticed.
        if (w->ended && s->n_files > 0) {
            return RECOUP_EEXIST;
        }
        storage_name_remove_all(w);
        return 0;
    }
    file = storage_name_find(s, name, NULL);
    if (file == NULL) {
        file = storage_name_find_open(s, name, operation->incarnation);
    }
    if (file != NULL) {
        if (!operation->is_opening) {
            // The checkpoint of a deposed master lacks the records of its successor.
            bool is_of_successor = file->incarnation > operation->incarnation;

            invariants_file_harmed(w, file,
                                   is_of_successor ? MODEL_FILE_REPLACED : MODEL_FILE_COMPACTED);
        }
        storage_name_remove(w, file);
    }
    SIM_ASSERT(storage_name_find(s, name, NULL) == NULL);
    return 0;
}

// Both object stores show a file once it is closed. S3 then replaces an object of that name which
// another master has put there meanwhile; the connector of GCS asks for there being none.
static bool refuses(struct model_world *w, const struct model_file *file)
{
    const struct model_file *other;

    SIM_ASSERT(file->open);
    if (!w->config->storage.traits.refuses_taken_name || file->visible || w->zombies.newest == 0) {
        return false;
    }
    other = storage_name_find(&w->storage, file->name, NULL);
    if (other != NULL) {
        invariants_name_taken(w, file->incarnation, other);
    }
    return other != NULL;
}

// An operation on an open file. One that the client has not open is an error of the library, which
// learns of it as it would from a real file system.
static int do_on_open(struct model_world *w, const struct model_storage_operation *operation)
{
    struct model_file *file = storage_name_find_open(&w->storage, operation->action.io.file,
                                                     operation->incarnation);

    if (file == NULL) {
        return RECOUP_ENOENT;
    }
    SIM_ASSERT(file->open);
    if (operation->op == MODEL_STORAGE_APPEND) {
        return do_append(w, file, operation, operation->action.io.size);
    }
    if (operation->op == MODEL_STORAGE_CLOSE && refuses(w, file)) {
        storage_name_abandon(w, file);
        return RECOUP_EEXIST;
    }
    if (operation->op == MODEL_STORAGE_CLOSE) {
        storage_name_close(w, file);
        file->sent = file->bytes.size;
        return 0;
    }
    return do_flush(w, file, operation->op);
}

// A close first sends the buffered bytes, and only then waits for the metadata server.
static void flush_before_close(struct model_world *w, const struct model_storage_operation *o)
{
    if (o->op == MODEL_STORAGE_CLOSE && o->meets_metadata_fault && !o->meets_other_fault &&
        !storage_adds_block(w, o)) {
        struct model_file *file =
            storage_name_find_open(&w->storage, o->action.io.file, o->incarnation);

        if (file != NULL) {
            (void)do_flush(w, file, MODEL_STORAGE_FLUSH);
        }
    }
}

// A close that fails ends the use of the file all the same, with what the storage has of it.
static void let_go(struct model_world *w, const struct model_storage_operation *operation)
{
    struct model_file *file = storage_name_find_open(&w->storage, operation->action.io.file,
                                                     operation->incarnation);

    SIM_ASSERT(operation->op == MODEL_STORAGE_CLOSE);
    if (file != NULL) {
        flush_before_close(w, operation);
        storage_name_abandon(w, file);
    }
    SIM_ASSERT(operation->error != 0);
}

static int do_operation(struct model_world *w, const struct model_storage_operation *operation,
                        struct recoup_event *event)
{
    if (operation->error != 0) {
        if (operation->op == MODEL_STORAGE_CLOSE) {
            let_go(w, operation);
        }
        return operation->error;
    }
    SIM_ASSERT(operation->op < MODEL_STORAGE_OPS);
    switch (operation->op) {
    case MODEL_STORAGE_MKDIR:
        w->storage.directory = true;
        return 0;
    case MODEL_STORAGE_LIST:
        return do_list(w, operation, event);
    case MODEL_STORAGE_CREATE:
        return do_create(w, operation);
    case MODEL_STORAGE_READ:
        return do_read(w, operation, event);
    case MODEL_STORAGE_REMOVE:
        return do_remove(w, operation);
    case MODEL_STORAGE_APPEND:
    case MODEL_STORAGE_FLUSH:
    case MODEL_STORAGE_SYNC:
    case MODEL_STORAGE_CLOSE:
        return do_on_open(w, operation);
    case MODEL_STORAGE_OPS:
        break;
    }
    SIM_ALWAYS(false);
    return RECOUP_EINTERNAL;
}

struct recoup_event storage_perform(struct model_world *w, const struct recoup_action *action,
                                    uint32_t incarnation, int error)
{
    struct recoup_event event = {.type = RECOUP_EVENT_IO, .io.operation = action->io.operation};
    struct model_storage_operation operation = {
        .incarnation = incarnation,
        .op = (enum model_storage_op)((int)action->type - (int)RECOUP_ACTION_MKDIR),
        .error = error,
        .action = *action};

    SIM_ASSERT(w->ended);
    event.io.error = do_operation(w, &operation, &event);
    return event;
}

static void trace(const struct model_world *w, const struct model_storage_operation *operation,
                  int error)
{
    struct sim_trace_record record;

    SIM_ASSERT(operation->issued_ns <= w->now_ns);
    if (!sim_trace_on(w->options->trace)) {
        return;
    }
    record = (struct sim_trace_record){
        .time_ns = operation->issued_ns, .duration_ns = w->now_ns - operation->issued_ns,
        .phase = SIM_TRACE_SPAN, .track = MODEL_TRACK_STORE, .lane = 0, .args_count = 2,
        .name = model_storage_op_name(operation->op), .arg_names = {"bytes", "error"},
        .arg_values = {(int64_t)operation->action.io.size, error}};
    sim_trace_emit(w->options->trace, &record);
}

// Flink fails the job, whatever its restart strategy, if it cannot list the event log's folder
// (DefaultBatchJobRecoveryHandler.initialize). An error at the nth operation is left to librecoup,
// so that it can test that code.
static bool fails_job(const struct model_world *w, const struct model_storage_operation *operation)
{
    return operation->has_timed_error && operation->is_opening &&
           (operation->op == MODEL_STORAGE_MKDIR || operation->op == MODEL_STORAGE_LIST) &&
           w->config->profile == RECOUP_PROFILE_FLINK_1_20 && !w->master.terminating;
}

void storage_complete(struct model_world *w, uint32_t serial, uint32_t incarnation)
{
    struct model_storage_state *s = &w->storage;
    struct model_storage_operation *under_way = operation_of(w, incarnation);
    struct model_storage_operation operation = *under_way;
    struct recoup_event event = {.type = RECOUP_EVENT_IO};

    if (!operation.busy || operation.serial != serial) {
        return;  // its client died meanwhile
    }
    SIM_ASSERT(operation.incarnation == incarnation);
    if (w->now_ns < operation.due_ns && w->now_ns < SIM_LAW_MAX) {
        world_push(w, operation.due_ns, MODEL_EVENT_IO_DONE, serial, incarnation);
        return;
    }
    under_way->busy = false;
    storage_count_expiry(w, &operation);
    if (operation.error == 0 && storage_exceeds_capacity(w, &operation)) {
        operation.error = RECOUP_ENOSPC;
    }
    event.io.operation = operation.action.io.operation;
    event.io.error = do_operation(w, &operation, &event);
    if (event.io.error == 0 && !operation.stop.is_cancelled) {
        s->done[operation.op] += storage_parts(w, operation.op, event.io.size);
    }
    invariants_io_ended(w, &operation, event.io.error);
    if (event.io.error != 0) {
        invariants_io_failed(w, &operation.action, incarnation);
    } else {
        storage_note_durable(w, &operation, event.io.size);
    }
    sim_fingerprint_u64(&w->fingerprint, SIM_LAYER_IO, (uint64_t)(int64_t)event.io.error);
    trace(w, &operation, event.io.error);
    if (operation.error != 0) {
        sim_trace_instant(w->options->trace, MODEL_TRACK_STORE, 0,
                          model_storage_error_name(operation.error), w->now_ns);
    }
    faults_store_op_done(w, operation.op, operation.nth);
    SIM_ASSERT(SIM_ERGO(event.io.error != 0, event.io.data == NULL));
    bool is_of_leader = w->error == 0 && w->master.alive && w->master.incarnation == incarnation;
    if (is_of_leader && fails_job(w, &operation)) {
        world_end_badly(w, MODEL_JOB_FAILED,
                        incident_now(w, MODEL_INCIDENT_LOG_NOT_OPENED, MODEL_ROOT_STORAGE_DOWN));
    } else if (is_of_leader) {
        master_step(w, &event);
    } else if (w->error == 0 && !w->ended && w->zombies.alive > 0 &&
               zombie_of(w, incarnation) != NULL) {
        zombie_io(w, incarnation, &event);
    }
}

// A kill in the midst of the operation under way: what of it reached the storage.
static void tear(struct model_world *w, const struct model_storage_operation *operation)
{
    struct model_storage_state *s = &w->storage;
    struct model_file *file = storage_name_find_open(s, operation->action.io.file,
                                                     operation->incarnation);

    SIM_ASSERT(operation->torn);
    if (operation->error != 0 || s->keep == MODEL_KEEP_CLOSED) {
        // A file that counts only once it is closed has nothing to tear but its name.
        if (operation->error == 0 && operation->op == MODEL_STORAGE_CREATE && !s->object_store) {
            (void)do_create(w, operation);
        }
        return;
    }
    if (operation->op == MODEL_STORAGE_CREATE && !s->object_store) {
        (void)do_create(w, operation);
    } else if (operation->op == MODEL_STORAGE_APPEND && file != NULL) {
        (void)do_append(w, file, operation, operation->action.io.size / 2);
        storage_name_keep(w, file, file->bytes.size);
    } else if (file != NULL && ((operation->op == MODEL_STORAGE_FLUSH &&
                                 s->keep <= MODEL_KEEP_FLUSHED) ||
                                (operation->op == MODEL_STORAGE_SYNC))) {
        SIM_ASSERT(file->kept <= file->bytes.size);
        storage_name_keep(w, file, file->kept + (file->bytes.size - file->kept) / 2);
    }
}

void storage_lose_power(struct model_world *w)
{
    SIM_ASSERT(w->master.alive);
    w->storage.loses_power = true;
}

void storage_client_died(struct model_world *w, uint32_t incarnation)
{
    struct model_storage_state *s = &w->storage;
    struct model_storage_operation *operation = operation_of(w, incarnation);
    struct model_file *file;

    if (operation->busy && operation->incarnation == incarnation) {
        if (operation->torn) {
            tear(w, operation);
        } else if (w->now_ns > operation->issued_ns) {
            flush_before_close(w, operation);
        }
        trace(w, operation, RECOUP_EIO);
        operation->busy = false;
    }
    s->load.busy = s->load.busy && incarnation != w->master.incarnation;
    if (s->loses_power && incarnation == w->master.incarnation) {
        s->loses_power = false;
        storage_lose_cache(w, incarnation);
    }
    storage_count_open_time(w);
    file = s->open;
    while (file != NULL) {
        struct model_file *next = file->next;

        if (file->incarnation == incarnation) {
            storage_name_abandon(w, file);
            SIM_ASSERT(!file->open);
        }
        file = next;
    }
    SIM_ASSERT(SIM_ERGO(operation->busy, operation->incarnation != incarnation));
}

// --- what others see ----------------------------------------------------------------------------

uint64_t storage_durable_event(const struct model_world *w, uint32_t incarnation)
{
    const struct model_storage_state *s = &w->storage;

    SIM_ASSERT(SIM_ERGO(s->durable_capacity > 0, s->durable != NULL));
    return incarnation < s->durable_capacity ? s->durable[incarnation] : 0;
}

uint32_t storage_file_count(const struct model_world *w)
{
    SIM_ASSERT(w->storage.n_files <= w->storage.files_capacity);
    return w->storage.n_files;
}

const char *storage_file_name(const struct model_world *w, uint32_t file)
{
    SIM_ASSERT(file < w->storage.n_files);
    return w->storage.files[file]->name;
}

// Bytes of a file that are there, or that the incarnation of the view found there.
static uint64_t shown(const struct model_world *w, const struct model_file *file)
{
    bool clamped = w->storage.view != 0 && file->incarnation <= w->zombies.newest &&
                   file->reader == w->storage.view && file->seen < file->kept;

    SIM_ASSERT(file->kept <= file->bytes.size);
    return clamped ? file->seen : file->kept;
}

bool storage_file_hidden(const struct model_world *w, uint32_t file)
{
    const struct model_file *found = w->storage.files[file];

    SIM_ASSERT(file < w->storage.n_files);
    return w->storage.view != 0 && (found->incarnation == w->storage.view ||
                                    (found->incarnation <= w->zombies.newest &&
                                     found->listed != w->storage.view));
}

uint32_t storage_file_writer(const struct model_world *w, uint32_t file)
{
    SIM_ASSERT(file < w->storage.n_files);
    return w->storage.files[file]->incarnation;
}

void storage_view(struct model_world *w, uint32_t incarnation)
{
    SIM_ASSERT(incarnation <= w->master.incarnation);
    SIM_ASSERT(incarnation == 0 || w->storage.view == 0);
    w->storage.view = incarnation;
}

uint64_t storage_file_size(const struct model_world *w, uint32_t file)
{
    SIM_ASSERT(file < w->storage.n_files);
    SIM_ASSERT(w->storage.files[file]->kept <= w->storage.files[file]->bytes.size);
    return shown(w, w->storage.files[file]);
}

size_t storage_file_read(const struct model_world *w, uint32_t file, uint64_t offset, void *buffer,
                         size_t size)
{
    struct model_file *found;

    SIM_ASSERT(file < w->storage.n_files);
    SIM_ASSERT(SIM_ERGO(size > 0, buffer != NULL));
    found = w->storage.files[file];
    if (offset >= shown(w, found)) {
        return 0;
    }
    if (size > shown(w, found) - offset) {
        size = (size_t)(shown(w, found) - offset);
    }
    return model_file_read(&found->bytes, offset, buffer, size);
}

void storage_file_read_sparse(const struct model_world *w, uint32_t file, uint64_t offset,
                              struct model_read_buffer *buffer, size_t size)
{
    SIM_ASSERT(SIM_ERGO(size > 0, offset + size <= storage_file_size(w, file)));
    (void)model_file_read_sparse(&w->storage.files[file]->bytes, offset, buffer, size);
}

uint64_t storage_bytes_appended(const struct model_world *w)
{
    SIM_ASSERT(w->storage.bytes_lost + w->storage.bytes_removed <= w->storage.bytes_appended);
    return w->storage.bytes_appended;
}

uint64_t storage_bytes_held(const struct model_world *w)
{
    const struct model_storage_state *s = &w->storage;
    uint64_t held = 0;

    for (uint32_t i = 0; i < s->n_files; i++) {
        held += s->files[i]->open ? s->files[i]->bytes.size : s->files[i]->kept;
    }
    for (const struct model_file *file = s->open; file != NULL; file = file->next) {
        held += file->visible ? 0 : file->bytes.size;
    }
    SIM_ASSERT(held <= s->bytes_appended);
    return held;
}

uint64_t storage_bytes_lost(const struct model_world *w)
{
    SIM_ASSERT(w->storage.bytes_lost <= w->storage.bytes_appended);
    return w->storage.bytes_lost;
}

uint64_t storage_bytes_removed(const struct model_world *w)
{
    SIM_ASSERT(w->storage.bytes_removed <= w->storage.bytes_appended);
    return w->storage.bytes_removed;
}

static void feed_store(struct model_world *w)
{
    SIM_ASSERT(w->storage.view == 0);
    if (w->fingerprint.stopped) {
        return;
    }
    sim_fingerprint_u64(&w->fingerprint, SIM_LAYER_STORE, storage_file_count(w));
    for (uint32_t i = 0; i < storage_file_count(w); i++) {
        const char *name = storage_file_name(w, i);
        uint64_t size = storage_file_size(w, i);

        SIM_ASSERT(name[0] != '\0');
        sim_fingerprint_u64(&w->fingerprint, SIM_LAYER_STORE, strlen(name));
        sim_fingerprint_bytes(&w->fingerprint, SIM_LAYER_STORE, name, strlen(name));
        sim_fingerprint_u64(&w->fingerprint, SIM_LAYER_STORE, size);
        model_file_feed(&w->storage.files[i]->bytes, size, &w->fingerprint, SIM_LAYER_STORE);
    }
}

// Shows the surviving files to whoever asked for them.
static void export_store(struct model_world *w)
{
    const struct model_run_options *options = w->options;
    unsigned char *buffer;

    SIM_ASSERT(options != NULL);
    if (options->store_piece == NULL) {
        return;
    }
    buffer = world_alloc_uncleared(w, FINISH_BYTES, 1);
    for (uint32_t i = 0; buffer != NULL && i < storage_file_count(w); i++) {
        uint64_t at = 0;

        SIM_ASSERT(storage_file_name(w, i)[0] != '\0');
        do {
            size_t n = storage_file_read(w, i, at, buffer, FINISH_BYTES);

            options->store_piece(options->store_context, storage_file_name(w, i), at, buffer, n);
            at += n;
        } while (at < storage_file_size(w, i));
    }
}

void storage_finish(struct model_world *w, struct model_result *result)
{
    const struct model_storage_state *s = &w->storage;

    SIM_ASSERT(s->bytes_appended == storage_bytes_held(w) + s->bytes_lost + s->bytes_removed);
    result->io.bytes = s->bytes_appended;
    result->io.appends = s->done[MODEL_STORAGE_APPEND];
    result->io.flushes = s->done[MODEL_STORAGE_FLUSH];
    result->io.syncs = s->done[MODEL_STORAGE_SYNC];
    result->io.files = s->done[MODEL_STORAGE_CREATE];
    result->io.replay_bytes = s->replay_bytes;
    result->io.replay_reads = s->done[MODEL_STORAGE_READ];
    memcpy(result->io.requests, s->requests, sizeof(result->io.requests));
    result->io.server_requests = storage_server_requests(w);
    result->io.cost_nanousd = s->cost_nanousd;
    result->over_capacity = s->over_capacity;
    SIM_ASSERT(s->done[MODEL_STORAGE_CREATE] <= s->requests[MODEL_STORAGE_CREATE]);
    feed_store(w);
    export_store(w);
}
