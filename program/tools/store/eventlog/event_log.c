// SPDX-License-Identifier: GPL-3.0-or-later
//
// What Flink's event log holds, and what a new JobMaster makes of it: it reads the files from
// events.0 on until a number is missing, skips the rest of a file behind a torn record, keeps for
// each subtask its last finish unless a reset follows, in the order of their first ones, and then
// forgets from the end on what no recovery point covers.
#define _XOPEN_SOURCE 700
#include "tools/store/eventlog/event_log.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "import/job.h"
#include "tools/store/eventlog/event_scan.h"
#include "util/array.h"
#include "util/json.h"

#define DRAIN_BYTES 65536u

struct finish {
    uint32_t stage;
    bool counts; // no reset followed
    bool recovery_point;
};

struct log {
    struct event_scan scan;
    struct util_text *text;
    struct util_json json;
    bool as_json;
    uint64_t records, damages;
    bool wiped;           // the replay fails
    struct finish *finishes; // in their order
    uint32_t n_finishes, finishes_capacity;
    json_t *places; // of subtasks in it
    struct eventlog_flink_stage *stages;
    uint32_t stages_capacity;
    int fd;      // that a dump goes to
    int error;   // errno of writing there; 0
};

static const char *const type_names[] = {"", "FINISHED", "RESET", "INITIALIZED"};

struct damage_words {
    const char *name, *sentence, *answer;
};

static const struct damage_words damages[] = {
    [EVENT_SOUND] = {"", "", ""},
    [EVENT_TORN] = {"torn", "the file ends inside a record",
                    "skip: the rest of this file is ignored; later files are read"},
    [EVENT_BODY_ENDED] = {"torn", "the record ends inside an object",
                          "skip: the rest of this file is ignored; later files are read"},
    [EVENT_BODY] = {"body", "an unexpected Java object",
                    "wipe: the recovery fails, the log is removed and the job starts over"},
    [EVENT_TYPE] = {"type", "not the start of a Flink record",
                    "wipe: the recovery fails, the log is removed and the job starts over"},
    [EVENT_GAP] = {"gap", "a file before it is missing",
                   "end: the file is ignored, and logging stops when Flink needs its name"},
};

// --- what counts ---------------------------------------------------------------------------------

static struct eventlog_flink_stage *stage_at(struct log *log, uint32_t stage)
{
    uint32_t old = log->stages_capacity;

    UTIL_ARRAY_RESERVE(log->stages, log->stages_capacity, (uint64_t)stage + 1);
    memset(log->stages + old, 0, (log->stages_capacity - old) * sizeof *log->stages);
    return &log->stages[stage];
}

static const char *key_of(char key[32], uint32_t stage, uint32_t index)
{
    (void)snprintf(key, 32, "%" PRIu32 ".%" PRIu32, stage, index);
    return key;
}

static void finish(struct log *log, const struct event_record *record)
{
    char key[32];
    const json_t *place = json_object_get(log->places, key_of(key, record->stage, record->index));

    if (place != NULL) {
        log->finishes[json_integer_value(place)].recovery_point = record->recovery_point;
        return;
    }
    UTIL_ARRAY_RESERVE(log->finishes, log->finishes_capacity, log->n_finishes + 1);
    log->finishes[log->n_finishes] = (struct finish){record->stage, true, record->recovery_point};
    (void)json_object_set_new(log->places, key, json_integer(log->n_finishes++));
}

static void apply(struct log *log, const struct event_record *record)
{
    struct eventlog_flink_stage *stage =
        record->type == EVENT_RESET ? NULL : stage_at(log, record->stage);
    char key[32];

    if (record->type == EVENT_FINISHED) {
        finish(log, record);
    } else if (record->type == EVENT_INITIALIZED) {
        stage->parallelism = record->parallelism;
        memcpy(stage->vertex, record->vertex, sizeof stage->vertex);
    }
    for (uint32_t i = 0; i < record->n_resets; i++) {
        const json_t *place = json_object_get(
            log->places, key_of(key, record->resets[i].stage, record->resets[i].index));

        if (place != NULL) {
            log->finishes[json_integer_value(place)].counts = false;
            (void)json_object_del(log->places, key);
        }
    }
}

// Whether a recovery would count a finish of a stage that the log never initialized: then it fails.
static bool lacks_stage(const struct log *log)
{
    bool covered = false;

    for (uint32_t i = log->n_finishes; i > 0; i--) {
        const struct finish *f = &log->finishes[i - 1];

        covered = covered || (f->counts && f->recovery_point);
        if (covered && f->counts && log->stages[f->stage].parallelism == 0) {
            return true;
        }
    }
    return false;
}

// Counts the finishes of each stage, and those that a recovery point covers.
static void count(struct log *log, uint64_t *finished, uint64_t *counted)
{
    bool covered = false;

    log->wiped = log->wiped || lacks_stage(log);
    for (uint32_t i = log->n_finishes; i > 0; i--) {
        const struct finish *f = &log->finishes[i - 1];

        if (f->counts) {
            covered = covered || f->recovery_point;
            log->stages[f->stage].finished++;
            log->stages[f->stage].counted += covered && !log->wiped ? 1 : 0;
            *finished += 1;
            *counted += covered && !log->wiped ? 1 : 0;
        }
    }
}

// Whether a new JobMaster finds nothing to run: then it does not look further, and the job waits.
static bool hangs(const struct log *log, uint64_t counted)
{
    uint64_t subtasks = 0;

    for (uint32_t i = 0; i < json_object_size(log->scan.stages); i++) {
        subtasks += log->stages[i].parallelism;
    }
    return !log->wiped && counted == subtasks;
}

// --- dump ----------------------------------------------------------------------------------------

static void dump_text(struct log *log, const struct event_record *r)
{
    struct util_text *text = log->text;

    util_text_format(text, "%12" PRIu64 " %8" PRIu64 " ", r->offset, r->length);
    if (r->damage != EVENT_SOUND) {
        util_text_format(text, "DAMAGED: %s: %s\n", damages[r->damage].name,
                         damages[r->damage].sentence);
        return;
    }
    util_text_format(text, "%-12s", type_names[r->type]);
    if (r->type == EVENT_INITIALIZED) {
        util_text_format(text, "stage %" PRIu32 " parallelism %" PRIu32 ", vertex %s", r->stage,
                         r->parallelism, r->vertex);
    } else if (r->type == EVENT_FINISHED) {
        util_text_format(text, "stage %" PRIu32 " subtask %" PRIu32 " attempt %" PRIu32, r->stage,
                         r->index, r->attempt);
        if (r->bytes_out >= 0) {
            util_text_format(text, ", wrote %" PRId64 " bytes", r->bytes_out);
        }
        if (r->recovery_point) {
            util_text_format(text, ", recovery point with %" PRIu32 " bytes of coordinators",
                             r->snapshot_bytes);
        }
    }
    for (uint32_t i = 0; i < r->n_resets; i++) {
        if (i == 0 || r->resets[i].stage != r->resets[i - 1].stage) {
            util_text_format(text, "%sstage %" PRIu32 " subtasks", i == 0 ? "" : ", ",
                             r->resets[i].stage);
        }
        util_text_format(text, " %" PRIu32, r->resets[i].index);
    }
    util_text_char(text, '\n');
}

static void dump_json(struct log *log, const struct event_record *r)
{
    struct util_json *json = &log->json;

    util_json_begin(json, log->text);
    util_json_put_string(json, "kind", r->damage == EVENT_SOUND ? "record" : "damage");
    util_json_put_string(json, "file", r->file);
    util_json_put_u64(json, "offset", r->offset);
    util_json_put_u64(json, "length", r->length);
    if (r->damage != EVENT_SOUND) {
        util_json_put_string(json, "damage", damages[r->damage].name);
    } else {
        util_json_put_u64(json, "type", r->type);
        util_json_put_string(json, "name", type_names[r->type]);
    }
    if (r->damage == EVENT_SOUND && r->type != EVENT_RESET) {
        util_json_put_u64(json, "stage", r->stage);
    }
    if (r->damage == EVENT_SOUND && r->type == EVENT_INITIALIZED) {
        util_json_put_u64(json, "parallelism", r->parallelism);
        util_json_put_string(json, "vertex", r->vertex);
    } else if (r->damage == EVENT_SOUND && r->type == EVENT_FINISHED) {
        util_json_put_u64(json, "subtask", r->index);
        util_json_put_u64(json, "attempt", r->attempt);
        util_json_put_i64(json, "bytes_out", r->bytes_out);
        util_json_put_u64(json, "snapshot_bytes", r->snapshot_bytes);
        util_json_put_bool(json, "recovery_point", r->recovery_point);
    } else if (r->damage == EVENT_SOUND) {
        util_json_put_array(json, "subtasks");
        for (uint32_t i = 0; i < r->n_resets; i++) {
            util_json_object(json);
            util_json_put_u64(json, "stage", r->resets[i].stage);
            util_json_put_u64(json, "subtask", r->resets[i].index);
            util_json_end_object(json);
        }
        util_json_end_array(json);
    }
    util_json_end(json);
}

static void drain(struct log *log)
{
    log->error = log->error != 0 ? log->error : util_text_write(log->text, log->fd);
    util_text_clear(log->text);
}

static void take_to_dump(void *context, const struct event_record *record)
{
    struct log *log = context;

    if (log->text->size >= DRAIN_BYTES) {
        drain(log);
    }
    log->damages += record->damage != EVENT_SOUND ? 1 : 0;
    if (log->as_json) {
        dump_json(log, record);
    } else {
        dump_text(log, record);
    }
}

static void put_file(struct log *log, const struct event_file *file)
{
    if (!log->as_json) {
        util_text_format(log->text, "%s: written by Flink, %" PRIu64 " bytes\n", file->name,
                         file->size);
        return;
    }
    util_json_begin(&log->json, log->text);
    util_json_put_string(&log->json, "kind", "file");
    util_json_put_string(&log->json, "file", file->name);
    util_json_put_u64(&log->json, "bytes", file->size);
    util_json_put_string(&log->json, "framing", "java");
    util_json_end(&log->json);
}

static void log_release(struct log *log)
{
    event_scan_close(&log->scan);
    json_decref(log->places);
    free(log->finishes);
    free(log->stages);
}

enum eventlog_flink_log eventlog_flink_log_dump(const char *folder, bool json, int fd,
                                                struct util_text *message)
{
    struct util_text text;
    struct log log = {.text = &text, .as_json = json, .fd = fd};
    bool good = event_scan_open(&log.scan, folder, message);

    util_text_init(&text);
    for (uint32_t i = 0; good && log.error == 0 && i < log.scan.n_files; i++) {
        put_file(&log, &log.scan.files[i]);
        good = event_scan_file(&log.scan, &log.scan.files[i], take_to_dump, &log);
        drain(&log);
    }
    if (log.error != 0) {
        util_text_format(message, "cannot write to standard output: %s", strerror(log.error));
    }
    util_text_release(&text);
    log_release(&log);
    return !good || log.error != 0 ? EVENTLOG_FLINK_LOG_UNREAD
           : log.damages > 0       ? EVENTLOG_FLINK_LOG_DAMAGED
                                   : EVENTLOG_FLINK_LOG_INTACT;
}

// --- verify --------------------------------------------------------------------------------------

static void take_to_verify(void *context, const struct event_record *record)
{
    struct log *log = context;
    const struct damage_words *words = &damages[record->damage];

    if (record->damage == EVENT_SOUND) {
        log->records++;
        apply(log, record);
        return;
    }
    log->damages++;
    log->wiped = log->wiped || record->damage == EVENT_BODY || record->damage == EVENT_TYPE;
    if (log->as_json) {
        util_json_object(&log->json);
        util_json_put_string(&log->json, "file", record->file);
        util_json_put_u64(&log->json, "offset", record->offset);
        util_json_put_string(&log->json, "damage", words->name);
        util_json_put_string(&log->json, "answer", words->answer);
        util_json_end_object(&log->json);
    } else {
        util_text_format(log->text, "%s at %" PRIu64 ": %s: %s\n    %s\n", record->file,
                         record->offset, words->name, words->sentence, words->answer);
    }
}

// Behind a gap nothing is read, so that nothing counts; the gap itself is told.
static bool verify_files(struct log *log)
{
    for (uint32_t i = 0; i < log->scan.n_files; i++) {
        const struct event_file *file = &log->scan.files[i];

        if (!file->read) {
            take_to_verify(log, &(struct event_record){.file = file->name, .damage = EVENT_GAP});
        } else if (!event_scan_file(&log->scan, file, take_to_verify, log)) {
            return false;
        }
    }
    return true;
}

static void verdict_text(struct log *log, uint64_t finished, uint64_t counted)
{
    uint32_t n_stages = (uint32_t)json_object_size(log->scan.stages);

    for (uint32_t i = 0; i < n_stages; i++) {
        const struct eventlog_flink_stage *stage = &log->stages[i];

        if (stage->parallelism == 0) {
            util_text_format(log->text,
                             "stage %" PRIu32 ": never initialized, but %" PRIu64 " finished, "
                             "which fails a recovery\n",
                             i, stage->finished);
            continue;
        }
        util_text_format(log->text,
                         "stage %" PRIu32 " %s: parallelism %" PRIu32 ", %" PRIu64 " finished, "
                         "%" PRIu64 " recoverable\n",
                         i, stage->vertex, stage->parallelism, stage->finished, stage->counted);
    }
    util_text_format(log->text, "%" PRIu32 " file%s, %" PRIu64 " bytes, %" PRIu64 " records, ",
                     log->scan.n_files, log->scan.n_files == 1 ? "" : "s", log->scan.bytes,
                     log->records);
    if (log->damages == 0) {
        util_text_add(log->text, "intact");
    } else {
        util_text_format(log->text, "%" PRIu64 " damaged place%s", log->damages,
                         log->damages == 1 ? "" : "s");
    }
    if (log->wiped) {
        util_text_add(log->text, "; a new JobManager removes the log and restarts the job\n");
        return;
    }
    util_text_format(log->text,
                     "; a new JobManager recovers %" PRIu64 " of %" PRIu64 " finished "
                     "subtasks\n",
                     counted, finished);
    util_text_add(log->text,
                  hangs(log, counted)
                      ? "These stages have nothing left to run, and a recovery starts no other "
                        "stage.\n"
                        "Unless the job has ended, it would hang and must be resubmitted\n"
                        "(recoup help FIRST-SECOND).\n"
                      : "This assumes that the TaskManagers still have their partitions. An "
                        "unfinished\n"
                        "source without snapshots restarts completely.\n");
}

static void verdict_json(struct log *log, uint64_t finished, uint64_t counted)
{
    struct util_json *json = &log->json;

    util_json_end_array(json);
    util_json_put_u64(json, "files", log->scan.n_files);
    util_json_put_u64(json, "bytes", log->scan.bytes);
    util_json_put_u64(json, "records", log->records);
    util_json_put_u64(json, "damages", log->damages);
    util_json_put_u64(json, "finished", finished);
    util_json_put_u64(json, "counted", counted);
    util_json_put_bool(json, "wiped", log->wiped);
    util_json_put_bool(json, "hangs", hangs(log, counted));
    util_json_put_array(json, "stages");
    for (uint32_t i = 0; i < json_object_size(log->scan.stages); i++) {
        util_json_object(json);
        util_json_put_string(json, "vertex", log->stages[i].vertex);
        util_json_put_u64(json, "parallelism", log->stages[i].parallelism);
        util_json_put_u64(json, "finished", log->stages[i].finished);
        util_json_put_u64(json, "counted", log->stages[i].counted);
        util_json_end_object(json);
    }
    util_json_end_array(json);
    util_json_end_object(json);
    util_text_char(log->text, '\n');
}

// Reads the whole log. False after a message.
static bool weigh(struct log *log, uint64_t *finished, uint64_t *counted)
{
    bool good = verify_files(log);

    // A stage may be known by a reset alone.
    (void)stage_at(log, (uint32_t)json_object_size(log->scan.stages));
    if (good) {
        count(log, finished, counted);
    }
    return good;
}

enum eventlog_flink_log eventlog_flink_log_verify(const char *folder, bool json,
                                                  struct util_text *page, struct util_text *message)
{
    struct log log = {.text = page, .as_json = json, .places = json_object()};
    bool good = event_scan_open(&log.scan, folder, message);
    uint64_t finished = 0;
    uint64_t counted = 0;

    if (json) {
        util_json_begin(&log.json, page);
        util_json_put_array(&log.json, "findings");
    }
    good = good && weigh(&log, &finished, &counted);
    if (good) {
        (json ? verdict_json : verdict_text)(&log, finished, counted);
    }
    log_release(&log);
    return !good             ? EVENTLOG_FLINK_LOG_UNREAD
           : log.damages > 0 ? EVENTLOG_FLINK_LOG_DAMAGED
                             : EVENTLOG_FLINK_LOG_INTACT;
}

bool eventlog_flink_log_count(const char *folder, struct eventlog_flink_counts *counts,
                              struct util_text *message)
{
    struct util_text page;
    struct log log = {.text = &page, .places = json_object()};
    bool good;

    memset(counts, 0, sizeof *counts);
    util_text_init(&page);
    good = event_scan_open(&log.scan, folder, message) &&
           weigh(&log, &counts->finished, &counts->counted);
    if (good) {
        counts->stages = log.stages;
        counts->n_stages = (uint32_t)json_object_size(log.scan.stages);
        counts->records = log.records;
        counts->damages = log.damages;
        counts->wiped = log.wiped;
        counts->hangs = hangs(&log, counts->counted);
        log.stages = NULL;
    }
    log_release(&log);
    util_text_release(&page);
    return good;
}

// --- which log it is -----------------------------------------------------------------------------

bool eventlog_flink_log_is(const char *folder)
{
    struct util_text message;
    struct event_scan scan;
    bool found = false;

    util_text_init(&message);
    if (event_scan_open(&scan, folder, &message)) {
        for (uint32_t i = 0; i < scan.n_files && !found; i++) {
            found = event_scan_is_java(&scan, &scan.files[i]);
        }
    }
    event_scan_close(&scan);
    util_text_release(&message);
    return found;
}
