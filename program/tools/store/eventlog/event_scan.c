// SPDX-License-Identifier: GPL-3.0-or-later
//
// A record is its type and the length of its body, four bytes each, big-endian, and the body: for a
// reset and an initialized stage a Java object, for a finished subtask three pieces with a length
// each: the object, a map of the coordinators' snapshots, and the shuffle master's snapshot, whose
// length is 0 where there is none.
#define _XOPEN_SOURCE 700
#include "tools/store/eventlog/event_scan.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tools/store/eventlog/java.h"
#include "util/array.h"
#include "util/sort.h"

#define HEAD_BYTES 8u

static bool complain(struct event_scan *scan, const char *name, const char *what)
{
    util_text_format(scan->message, "%s: %s", name, what);
    return false;
}

// --- the folder ----------------------------------------------------------------------------------

// "events.12": its number; false for every other name.
static bool is_log_file(const char *name, uint64_t *number)
{
    const char *digits = name + 7;
    size_t size = strncmp(name, "events.", 7) == 0 ? strspn(digits, "0123456789") : 0;

    if (size == 0 || size > 10 || digits[size] != '\0' || (digits[0] == '0' && size > 1)) {
        return false;
    }
    *number = strtoull(digits, NULL, 10);
    return true;
}

static bool add_file(struct event_scan *scan, const char *name, uint64_t number)
{
    struct stat status;
    struct event_file *file;

    if (fstatat(scan->folder, name, &status, 0) != 0) {
        return errno == ENOENT || complain(scan, name, strerror(errno)); // it was just removed
    }
    if (!S_ISREG(status.st_mode)) {
        return true; // no file of a log, whatever its name
    }
    UTIL_ARRAY_RESERVE(scan->files, scan->capacity, scan->n_files + 1);
    file = &scan->files[scan->n_files++];
    memset(file, 0, sizeof *file);
    memcpy(file->name, name, strlen(name) + 1);
    file->number = number;
    file->size = (uint64_t)status.st_size;
    scan->bytes += file->size;
    return true;
}

static bool file_before(const void *left, const void *right, const void *context)
{
    const struct event_file *a = left;
    const struct event_file *b = right;

    (void)context;
    return a->number < b->number;
}

static void order_files(struct event_scan *scan)
{
    util_sort(scan->files, scan->n_files, sizeof *scan->files, file_before, NULL);
    for (uint32_t i = 0; i < scan->n_files; i++) {
        scan->files[i].read = scan->files[i].number == i;
    }
}

bool event_scan_open(struct event_scan *scan, const char *folder, struct util_text *message)
{
    const struct dirent *entry;
    DIR *entries;
    uint64_t number;
    bool good = true;

    memset(scan, 0, sizeof *scan);
    scan->message = message;
    scan->stages = json_object();
    scan->folder = open(folder, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const int copy = scan->folder < 0 ? -1 : dup(scan->folder);

    entries = copy < 0 ? NULL : fdopendir(copy);
    if (entries == NULL) {
        good = complain(scan, folder, strerror(errno));
    }
    while (good && (entry = readdir(entries)) != NULL) {
        if (is_log_file(entry->d_name, &number)) {
            good = add_file(scan, entry->d_name, number);
        }
    }
    if (entries != NULL) {
        (void)closedir(entries);
    }
    order_files(scan);
    return good;
}

void event_scan_close(struct event_scan *scan)
{
    if (scan->folder >= 0) {
        (void)close(scan->folder);
    }
    free(scan->files);
    free(scan->resets);
    free(scan->body);
    json_decref(scan->stages);
    memset(scan, 0, sizeof *scan);
    scan->folder = -1;
}

// --- bodies --------------------------------------------------------------------------------------

static uint32_t big_endian(const uint8_t *bytes)
{
    return (uint32_t)bytes[0] << 24 | (uint32_t)bytes[1] << 16 | (uint32_t)bytes[2] << 8 | bytes[3];
}

// Flink's id of a stage, as its logs and pages show it. False for anything else.
static bool vertex_of(const struct java_stream *java, uint32_t object, char vertex[33])
{
    int64_t lower;
    int64_t upper;

    if (!java_number(java, object, "lowerPart", &lower) ||
        !java_number(java, object, "upperPart", &upper)) {
        return false;
    }
    (void)snprintf(vertex, 33, "%016" PRIx64 "%016" PRIx64, (uint64_t)lower, (uint64_t)upper);
    return true;
}

static uint32_t stage_of(struct event_scan *scan, const char *vertex)
{
    const json_t *known = json_object_get(scan->stages, vertex);
    uint32_t next = (uint32_t)json_object_size(scan->stages);

    if (known != NULL) {
        return (uint32_t)json_integer_value(known);
    }
    (void)json_object_set_new(scan->stages, vertex, json_integer(next));
    return next;
}

// An ExecutionVertexID: a stage and the number of a subtask.
static bool read_subtask(struct event_scan *scan, const struct java_stream *java, uint32_t object,
                         struct event_subtask *subtask)
{
    char vertex[33];
    int64_t index;

    if (!vertex_of(java, java_object(java, object, "jobVertexId"), vertex) ||
        !java_number(java, object, "subtaskIndex", &index) || index < 0) {
        return false;
    }
    subtask->stage = stage_of(scan, vertex);
    subtask->index = (uint32_t)index;
    return true;
}

static bool read_initialized(struct event_scan *scan, const struct java_stream *java,
                             struct event_record *record)
{
    int64_t parallelism;

    if (!java_is(java, java->root, "ExecutionJobVertexInitializedEvent") ||
        !vertex_of(java, java_object(java, java->root, "jobVertexId"), record->vertex) ||
        !java_number(java, java->root, "parallelism", &parallelism) || parallelism <= 0) {
        return false;
    }
    record->stage = stage_of(scan, record->vertex);
    record->parallelism = (uint32_t)parallelism;
    return true;
}

static bool read_finished(struct event_scan *scan, const struct java_stream *java,
                          struct event_record *record)
{
    uint32_t id = java_object(java, java->root, "executionAttemptId");
    struct event_subtask subtask;
    int64_t attempt;

    if (!java_is(java, java->root, "ExecutionVertexFinishedEvent") ||
        !java_number(java, id, "attemptNumber", &attempt) ||
        !read_subtask(scan, java, java_object(java, id, "executionVertexId"), &subtask)) {
        return false;
    }
    record->stage = subtask.stage;
    record->index = subtask.index;
    record->attempt = (uint32_t)attempt;
    record->bytes_out = -1;
    (void)java_number(java, java_object(java, java->root, "ioMetrics"), "numBytesOut",
                      &record->bytes_out);
    return true;
}

static bool read_resets(struct event_scan *scan, const struct java_stream *java,
                        struct event_record *record)
{
    uint32_t at = 0;
    uint32_t id;

    if (!java_is(java, java->root, "ExecutionVertexResetEvent")) {
        return false;
    }
    while (java_next(java, "ExecutionVertexID", &at, &id)) {
        UTIL_ARRAY_RESERVE(scan->resets, scan->resets_capacity, record->n_resets + 1);
        if (!read_subtask(scan, java, id, &scan->resets[record->n_resets++])) {
            return false;
        }
    }
    record->resets = scan->resets;
    return true;
}

// Cuts the body of a finished subtask into its pieces, and keeps the first one in `size`.
static bool split_finished(const uint8_t *body, uint64_t *size, struct event_record *record)
{
    uint64_t at = 0;
    uint32_t lengths[3] = {0, 0, 0};

    for (int i = 0; i < 3; i++) {
        if (*size - at < 4) {
            return false;
        }
        lengths[i] = big_endian(body + at);
        at += 4;
        if (*size - at < lengths[i]) {
            return false;
        }
        at += lengths[i];
    }
    *size = lengths[0];
    record->snapshot_bytes = lengths[1];
    record->recovery_point = lengths[2] > 0;
    return true;
}

static enum event_damage read_body(struct event_scan *scan, const uint8_t *body, uint64_t size,
                                   struct event_record *record)
{
    bool finished = record->type == EVENT_FINISHED;
    struct java_stream java;
    enum java_problem problem;
    bool good;

    if (finished && !split_finished(body, &size, record)) {
        return EVENT_BODY;
    }
    problem = java_read(&java, finished ? body + 4 : body, size);
    if (problem != JAVA_OK) {
        good = false;
    } else if (finished) {
        good = read_finished(scan, &java, record);
    } else if (record->type == EVENT_RESET) {
        good = read_resets(scan, &java, record);
    } else {
        good = read_initialized(scan, &java, record);
    }
    java_release(&java);
    if (problem == JAVA_ENDED && !finished) {
        return EVENT_BODY_ENDED;
    }
    return good ? EVENT_SOUND : EVENT_BODY;
}

// --- files ---------------------------------------------------------------------------------------

// Reads exactly `size` bytes. False after a message.
static bool read_bytes(struct event_scan *scan, int fd, const char *name, uint64_t offset,
                       void *into, uint64_t size)
{
    uint64_t done = 0;

    while (done < size) {
        ssize_t got = pread(fd, (uint8_t *)into + done, size - done, (off_t)(offset + done));

        if (got == 0 || (got < 0 && errno != EINTR)) {
            return complain(scan, name, got == 0 ? "became shorter while it was read"
                                                 : strerror(errno));
        }
        done += got > 0 ? (uint64_t)got : 0;
    }
    return true;
}

// The record at its offset. False after a message.
static bool read_record(struct event_scan *scan, int fd, const struct event_file *file,
                        struct event_record *record)
{
    uint64_t left = file->size - record->offset;
    uint8_t head[HEAD_BYTES];
    uint32_t size;

    record->length = left;
    record->damage = EVENT_TORN;
    if (left < HEAD_BYTES) {
        return true;
    }
    if (!read_bytes(scan, fd, file->name, record->offset, head, HEAD_BYTES)) {
        return false;
    }
    record->type = big_endian(head);
    size = big_endian(head + 4);
    if (record->type < EVENT_FINISHED || record->type > EVENT_INITIALIZED || size > INT32_MAX) {
        record->damage = EVENT_TYPE;
        return true;
    }
    if (left - HEAD_BYTES < size) {
        return true;
    }
    record->length = HEAD_BYTES + (uint64_t)size;
    UTIL_ARRAY_RESERVE(scan->body, scan->body_capacity, (uint64_t)size + 1);
    if (!read_bytes(scan, fd, file->name, record->offset + HEAD_BYTES, scan->body, size)) {
        return false;
    }
    record->damage = read_body(scan, scan->body, size, record);
    return true;
}

bool event_scan_is_java(const struct event_scan *scan, const struct event_file *file)
{
    int fd = openat(scan->folder, file->name, O_RDONLY | O_CLOEXEC);
    uint8_t head[HEAD_BYTES + 8];
    bool whole = fd >= 0 && pread(fd, head, sizeof head, 0) == (ssize_t)sizeof head;
    // In front of the object of a finished subtask stands its length.
    size_t object = whole && big_endian(head) == EVENT_FINISHED ? HEAD_BYTES + 4 : HEAD_BYTES;

    if (fd >= 0) {
        (void)close(fd);
    }
    return whole && big_endian(head + object) == JAVA_MAGIC;
}

bool event_scan_file(struct event_scan *scan, const struct event_file *file,
                     void (*take)(void *context, const struct event_record *record), void *context)
{
    int fd = openat(scan->folder, file->name, O_RDONLY | O_CLOEXEC);
    uint64_t offset = 0;
    bool good = fd >= 0 || complain(scan, file->name, strerror(errno));

    if (good && !file->read) {
        take(context, &(struct event_record){.file = file->name, .damage = EVENT_GAP});
    }
    while (good && offset < file->size) {
        struct event_record record = {.file = file->name, .offset = offset};

        good = read_record(scan, fd, file, &record);
        if (good) {
            take(context, &record);
        }
        offset = record.damage == EVENT_SOUND ? offset + record.length : file->size;
    }
    if (fd >= 0) {
        (void)close(fd);
    }
    return good;
}
