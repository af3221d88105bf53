// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/store/words.h"

#include <inttypes.h>
#include <stdio.h>
#include <xxhash.h>

#include "recovery/replay.h"

#define ITEMS_MAX 8u // of a list in text; JSON has all of them

const char *store_type_name(uint32_t type)
{
    static const char *const names[] = {"UNKNOWN",     "FINISHED", "RESET",
                                        "INITIALIZED", "INCARNATION", "SNAPSHOT",
                                        "CHECKPOINT_BEGIN", "CHECKPOINT_END", "GAP", "ENDED"};

    return type < sizeof names / sizeof names[0] ? names[type] : names[0];
}

struct damage_words {
    const char *name;
    const char *sentence;
    enum store_answer flink;
    enum store_answer hardened;
};

static const struct damage_words damages[] = {
    [RECOUP__DAMAGE_NONE] = {"none", "nothing is wrong", STORE_SKIP, STORE_CUT},
    [RECOUP__DAMAGE_TORN] = {"torn", "the file ends inside a record or its header", STORE_SKIP,
                             STORE_CUT},
    [RECOUP__DAMAGE_ZEROED] = {"zeroed", "zero bytes instead of a record", STORE_WIPE, STORE_CUT},
    [RECOUP__DAMAGE_CHECKSUM] = {"checksum", "the record does not match its checksum", STORE_WIPE,
                                 STORE_CUT},
    [RECOUP__DAMAGE_LENGTH] = {"length", "the record's length is invalid", STORE_WIPE, STORE_CUT},
    [RECOUP__DAMAGE_TYPE] = {"type", "a record of an unknown type", STORE_WIPE, STORE_REFUSE},
    [RECOUP__DAMAGE_BODY] = {"body", "the record's body is invalid", STORE_WIPE, STORE_CUT},
    [RECOUP__DAMAGE_SEQUENCE] = {"sequence", "the sequence number is out of order", STORE_WIPE,
                                 STORE_CUT},
    [RECOUP__DAMAGE_HEADER] = {"header", "the file header is missing or damaged", STORE_WIPE,
                               STORE_CUT},
    [RECOUP__DAMAGE_VERSION] = {"version", "the file has an unknown format version", STORE_REFUSE,
                                STORE_REFUSE},
    [RECOUP__DAMAGE_FOREIGN] = {"foreign",
                                "the file header names another job, graph, epoch or index",
                                STORE_REFUSE, STORE_REFUSE},
    [RECOUP__DAMAGE_EMPTY] = {"empty", "the file is empty", STORE_SKIP, STORE_CUT},
    [RECOUP__DAMAGE_MISSING] = {"missing", "a file of the sequence is missing", STORE_END,
                                STORE_REFUSE},
    [RECOUP__DAMAGE_SHORT] = {"short", "the file is shorter than when a later master read it",
                              STORE_SKIP, STORE_CUT},
    [RECOUP__DAMAGE_COPY] = {"copy",
                             "one copy of the file's duplicated header or first records is "
                             "damaged",
                             STORE_NOTHING, STORE_NOTHING},
};

const char *store_damage_name(enum recoup__damage_kind kind)
{
    return damages[kind].name;
}

const char *store_damage_sentence(enum recoup__damage_kind kind)
{
    return damages[kind].sentence;
}

enum store_answer store_answer(enum recoup__damage_kind kind, bool hardened)
{
    return hardened ? damages[kind].hardened : damages[kind].flink;
}

const char *store_answer_name(enum store_answer answer)
{
    static const char *const names[] = {"cut", "skip", "end", "refuse", "wipe", "none"};

    return names[answer];
}

const char *store_answer_sentence(enum store_answer answer)
{
    static const char *const sentences[] = {
        "later records are ignored, up to a checkpoint or a master that read exactly this far",
        "the rest of this file is ignored; later files are read",
        "later files are ignored",
        "the recovery fails and the log is unchanged",
        "the recovery fails, the log is removed and the job starts over",
        "nothing is lost, because the other copy is intact"};

    return sentences[answer];
}

void store_put_u64(struct util_json *json, const char *key, uint64_t value)
{
    char text[24];

    if (value <= INT64_MAX) {
        util_json_put_u64(json, key, value);
        return;
    }
    (void)snprintf(text, sizeof text, "0x%016" PRIx64, value);
    util_json_put_string(json, key, text);
}

// --- text ---------------------------------------------------------------------------------------

static void add_number(struct util_text *text, const char *before, uint64_t value)
{
    util_text_add(text, before);
    util_text_u64(text, value);
}

static void add_blob(struct util_text *text, const void *data, uint32_t size)
{
    add_number(text, "", size);
    util_text_add(text, size == 1 ? " byte" : " bytes");
    if (size > 0) {
        util_text_format(text, " (xxh3 %016" PRIx64 ")", (uint64_t)XXH3_64bits(data, size));
    }
}

static void add_more(struct util_text *text, uint32_t n)
{
    if (n > ITEMS_MAX) {
        add_number(text, ", and ", n - ITEMS_MAX);
        util_text_add(text, " more");
    }
}

static void add_snapshots(struct util_text *text, const struct recoup__record *record)
{
    for (uint32_t i = 0; i < record->finished.n_snapshots && i < ITEMS_MAX; i++) {
        const struct recoup__snapshot *snapshot = &record->finished.snapshots[i];

        if (snapshot->coordinator == RECOUP_SHUFFLE) {
            util_text_add(text, ", recovery point with the shuffle master's snapshot of ");
        } else if (snapshot->coordinator == RECOUP__MARK) {
            util_text_add(text, ", mark: not covered by the checkpoint's snapshots, ");
        } else {
            add_number(text, ", snapshot of coordinator ", snapshot->coordinator);
            util_text_add(text, " of ");
        }
        add_blob(text, snapshot->data, snapshot->size);
    }
    add_more(text, record->finished.n_snapshots);
}

static void add_subtask(struct util_text *text, const struct recoup__record *record)
{
    if (record->finished.stage == RECOUP_NONE) {
        util_text_add(text, "boundary of the checkpoint");
        return;
    }
    add_number(text, "stage ", record->finished.stage);
    add_number(text, " subtask ", record->finished.subtask);
    util_text_format(text, " attempt %" PRIu64 ":%" PRIu64, record->finished.attempt >> 32,
                     record->finished.attempt & UINT32_MAX);
}

static void add_finished(struct util_text *text, const struct recoup__record *record)
{
    add_subtask(text, record);
    add_number(text, " worker ", record->finished.worker);
    if (record->finished.has_partition) {
        add_number(text, ", partition of ", record->finished.bytes);
        util_text_add(text, " bytes");
    }
    if (record->finished.payload_bytes > 0) {
        util_text_add(text, ", payload of ");
        add_blob(text, record->finished.payload, record->finished.payload_bytes);
    }
    add_snapshots(text, record);
}

static void add_reset(struct util_text *text, const struct recoup__record *record)
{
    for (uint32_t i = 0; i < record->reset.n_ranges && i < ITEMS_MAX; i++) {
        const struct recoup_range *range = &record->reset.ranges[i];

        add_number(text, i == 0 ? "stage " : ", stage ", range->stage);
        add_number(text, " subtasks ", range->first);
        add_number(text, " to ", (uint64_t)range->first + range->count - 1);
    }
    add_more(text, record->reset.n_ranges);
    if (record->reset.n_ranges == 0) {
        util_text_add(text, "nothing");
    }
}

static void add_incarnation(struct util_text *text, const struct recoup__record *record)
{
    add_number(text, "epoch ", record->incarnation.epoch);
    add_number(text, ", resumes from recovery point ", record->incarnation.point_epoch);
    add_number(text, ":", record->incarnation.point_sequence);
    util_text_add(text, record->incarnation.n_files == 0 ? ", read nothing" : ", read ");
    for (uint32_t i = 0; i < record->incarnation.n_files && i < ITEMS_MAX; i++) {
        const struct recoup__extent *file = &record->incarnation.files[i];

        util_text_format(text, "%s%" PRIu64 " bytes of file %" PRIx64 ".%" PRIu32,
                         i == 0 ? "" : ", ", file->bytes, file->epoch, file->index);
    }
    add_more(text, record->incarnation.n_files);
}

void store_record_text(const struct recoup__record *record, struct util_text *text)
{
    switch (record->type) {
    case RECOUP__RECORD_FINISHED:
        add_finished(text, record);
        break;
    case RECOUP__RECORD_RESET:
        add_reset(text, record);
        break;
    case RECOUP__RECORD_INITIALIZED:
        add_number(text, "stage ", record->initialized.stage);
        add_number(text, " parallelism ", record->initialized.parallelism);
        break;
    case RECOUP__RECORD_INCARNATION:
        add_incarnation(text, record);
        break;
    case RECOUP__RECORD_SNAPSHOT:
        add_subtask(text, record);
        add_snapshots(text, record);
        break;
    case RECOUP__RECORD_CHECKPOINT_BEGIN:
        util_text_add(text, record->checkpoint_begin.replaces ? "replaces the earlier records"
                                                              : "repeats the earlier records");
        break;
    case RECOUP__RECORD_CHECKPOINT_END:
        util_text_add(text, "complete");
        break;
    case RECOUP__RECORD_ENDED:
        util_text_add(text, "the job has ended");
        break;
    case RECOUP__RECORD_GAP:
        util_text_format(text, "logging was off from %" PRId64 " to %" PRId64 " ns: %s",
                         record->gap.from_ns, record->gap.to_ns,
                         recoup_error_name(record->gap.error));
        break;
    }
}

// --- JSON ---------------------------------------------------------------------------------------

static void put_blob(struct util_json *json, const void *data, uint32_t size)
{
    char hash[20];

    (void)snprintf(hash, sizeof hash, "%016" PRIx64,
                   (uint64_t)(size == 0 ? XXH3_64bits("", 0) : XXH3_64bits(data, size)));
    util_json_put_u64(json, "bytes", size);
    util_json_put_string(json, "xxh3", hash);
}

static void put_snapshots(struct util_json *json, const struct recoup__record *record)
{
    util_json_put_array(json, "snapshots");
    for (uint32_t i = 0; i < record->finished.n_snapshots; i++) {
        const struct recoup__snapshot *snapshot = &record->finished.snapshots[i];

        util_json_object(json);
        if (snapshot->coordinator == RECOUP_SHUFFLE) {
            util_json_put_string(json, "coordinator", "shuffle");
        } else if (snapshot->coordinator == RECOUP__MARK) {
            util_json_put_string(json, "coordinator", "mark");
        } else {
            util_json_put_u64(json, "coordinator", snapshot->coordinator);
        }
        put_blob(json, snapshot->data, snapshot->size);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void put_subtask(struct util_json *json, const struct recoup__record *record)
{
    bool boundary = record->finished.stage == RECOUP_NONE;

    util_json_put_optional(json, "stage", !boundary, record->finished.stage);
    util_json_put_u64(json, "subtask", record->finished.subtask);
    store_put_u64(json, "attempt", record->finished.attempt);
}

static void put_finished(struct util_json *json, const struct recoup__record *record)
{
    put_subtask(json, record);
    util_json_put_u64(json, "worker", record->finished.worker);
    util_json_put_bool(json, "partition", record->finished.has_partition);
    store_put_u64(json, "partition_bytes", record->finished.bytes);
    util_json_key(json, "payload");
    if (record->finished.payload_bytes > 0) {
        util_json_object(json);
        put_blob(json, record->finished.payload, record->finished.payload_bytes);
        util_json_end_object(json);
    } else {
        util_json_null(json);
    }
    put_snapshots(json, record);
}

static void put_ranges(struct util_json *json, const struct recoup__record *record)
{
    util_json_put_array(json, "ranges");
    for (uint32_t i = 0; i < record->reset.n_ranges; i++) {
        util_json_object(json);
        util_json_put_u64(json, "stage", record->reset.ranges[i].stage);
        util_json_put_u64(json, "first", record->reset.ranges[i].first);
        util_json_put_u64(json, "count", record->reset.ranges[i].count);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

static void put_incarnation(struct util_json *json, const struct recoup__record *record)
{
    store_put_u64(json, "epoch", record->incarnation.epoch);
    store_put_u64(json, "point_epoch", record->incarnation.point_epoch);
    store_put_u64(json, "point_sequence", record->incarnation.point_sequence);
    util_json_put_array(json, "files");
    for (uint32_t i = 0; i < record->incarnation.n_files; i++) {
        util_json_object(json);
        store_put_u64(json, "epoch", record->incarnation.files[i].epoch);
        util_json_put_u64(json, "index", record->incarnation.files[i].index);
        store_put_u64(json, "bytes", record->incarnation.files[i].bytes);
        util_json_end_object(json);
    }
    util_json_end_array(json);
}

void store_record_json(const struct recoup__record *record, struct util_json *json)
{
    switch (record->type) {
    case RECOUP__RECORD_FINISHED:
        put_finished(json, record);
        break;
    case RECOUP__RECORD_RESET:
        put_ranges(json, record);
        break;
    case RECOUP__RECORD_INITIALIZED:
        util_json_put_u64(json, "stage", record->initialized.stage);
        util_json_put_u64(json, "parallelism", record->initialized.parallelism);
        break;
    case RECOUP__RECORD_INCARNATION:
        put_incarnation(json, record);
        break;
    case RECOUP__RECORD_SNAPSHOT:
        put_subtask(json, record);
        put_snapshots(json, record);
        break;
    case RECOUP__RECORD_CHECKPOINT_BEGIN:
        util_json_put_bool(json, "replaces", record->checkpoint_begin.replaces);
        break;
    case RECOUP__RECORD_CHECKPOINT_END:
    case RECOUP__RECORD_ENDED:
        break;
    case RECOUP__RECORD_GAP:
        util_json_put_i64(json, "from_ns", record->gap.from_ns);
        util_json_put_i64(json, "to_ns", record->gap.to_ns);
        util_json_put_i64(json, "error", record->gap.error);
        break;
    }
}
