// SPDX-License-Identifier: GPL-3.0-or-later
#define _XOPEN_SOURCE 700
#include "experiment/run/trace_file.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "experiment/run/trace_names.h"
#include "models/result.h"
#include "util/allocate.h"
#include "util/hash_table.h"
#include "util/json.h"

#define TRACE_FLUSH_BYTES ((size_t)1 << 16)

static void trace_flush(struct run_trace_file *file)
{
    if (file->error == 0) {
        file->error = util_text_write(&file->text, file->staged.fd);
    }
    util_text_clear(&file->text);
}

// A time in microseconds, exactly.
static void trace_time(struct util_text *text, const char *key, int64_t ns)
{
    util_text_format(text, ",\"%s\":%" PRId64 ".%03" PRId64, key, ns / 1000, ns % 1000);
}

static void trace_begin(struct run_trace_file *file, const char *phase, uint32_t track,
                        uint32_t lane)
{
    if (!file->first) {
        util_text_add(&file->text, ",\n");
    }
    file->first = false;
    file->events++;
    util_text_format(&file->text, "{\"ph\":\"%s\",\"pid\":%" PRIu32 ",\"tid\":%" PRIu32, phase,
                     track, lane);
}

static void trace_metadata(struct run_trace_file *file, uint32_t track, uint32_t lane,
                           const char *what, const char *name)
{
    trace_begin(file, "M", track, lane);
    util_text_format(&file->text, ",\"name\":\"%s\",\"args\":{\"name\":", what);
    util_json_quote(&file->text, name);
    util_text_add(&file->text, "}}");
}

static void trace_sort_index(struct run_trace_file *file, uint32_t track, uint32_t lane,
                             const char *what, uint32_t index)
{
    trace_begin(file, "M", track, lane);
    util_text_format(&file->text, ",\"name\":\"%s\",\"args\":{\"sort_index\":%" PRIu32 "}}", what,
                     index);
}

struct run_trace_seen {
    uint64_t key; // track * 2^32 + lane + 1
    UT_hash_handle hh;
};

// True when the key is new; it is known from then on.
static bool seen_add(struct run_trace_file *file, uint64_t key)
{
    struct run_trace_seen *seen = NULL;

    HASH_FIND(hh, file->seen, &key, sizeof(key), seen);
    if (seen != NULL || HASH_COUNT(file->seen) >= RUN_TRACE_LANES_MAX) {
        return false;
    }
    seen = util_calloc(1, sizeof(*seen));
    seen->key = key;
    HASH_ADD(hh, file->seen, key, sizeof(key), seen);
    return true;
}

static void seen_release(struct run_trace_file *file)
{
    struct run_trace_seen *seen = file->seen;

    HASH_CLEAR(hh, file->seen);
    while (seen != NULL) {
        struct run_trace_seen *next = seen->hh.next;

        free(seen);
        seen = next;
    }
}

// Names the process and the thread where they appear first.
static void trace_introduce(struct run_trace_file *file, uint32_t track, uint32_t lane)
{
    char name[RUN_TRACE_NAME_SIZE];

    if (seen_add(file, ((uint64_t)track << 32) + UINT32_MAX)) {
        run_trace_track_name(file->config, track, name);
        trace_metadata(file, track, 0, "process_name", name);
        trace_sort_index(file, track, 0, "process_sort_index", track);
    }
    if (seen_add(file, ((uint64_t)track << 32) + lane + 1)) {
        run_trace_lane_name(file->config, track, lane, name);
        trace_metadata(file, track, lane, "thread_name", name);
        trace_sort_index(file, track, lane, "thread_sort_index", lane);
    }
}

// The cause for which an attempt is lost (models/run.c emits 1 plus its position); NULL: it is
// kept, or something else.
static const char *trace_cause(const struct sim_trace_record *record)
{
    for (uint32_t i = 0; i < record->args_count; i++) {
        int64_t value = record->arg_values[i];

        if (strcmp(record->arg_names[i], "lost") == 0 && value > 0 && value <= MODEL_CAUSE_COUNT) {
            return model_cause_name((enum model_cause)(value - 1));
        }
    }
    return NULL;
}

// What is lost has a name of its own, by which Perfetto chooses the colour; chrome://tracing takes
// the one given.
static void trace_name(struct util_text *text, const struct sim_trace_record *record)
{
    const char *cause = trace_cause(record);
    struct util_text name;

    if (cause == NULL) {
        util_json_quote(text, record->name);
        return;
    }
    util_text_init(&name);
    util_text_format(&name, "LOST %s: %s", record->name, cause);
    util_json_quote(text, util_text_string(&name));
    util_text_add(text, ",\"cname\":\"terrible\"");
    util_text_release(&name);
}

static void trace_args(struct util_text *text, const struct sim_trace_record *record)
{
    const char *cause = trace_cause(record);

    util_text_add(text, ",\"args\":{");
    for (uint32_t i = 0; i < record->args_count; i++) {
        if (i > 0) {
            util_text_char(text, ',');
        }
        util_json_quote(text, record->arg_names[i]);
        util_text_char(text, ':');
        util_text_i64(text, record->arg_values[i]);
    }
    if (cause != NULL) {
        // The name tells more than the stage.
        util_text_add(text, ",\"stage\":");
        util_json_quote(text, record->name);
        util_text_format(text, ",\"cause\":\"%s\"", cause);
    }
    util_text_char(text, '}');
}

static void trace_emit(void *context, const struct sim_trace_record *record)
{
    static const char *const phases[] = {
        [SIM_TRACE_SPAN] = "X", [SIM_TRACE_INSTANT] = "i", [SIM_TRACE_COUNTER] = "C"};
    struct run_trace_file *file = context;

    if (file->error != 0) {
        return;
    }
    trace_introduce(file, record->track, record->lane);
    trace_begin(file, phases[record->phase], record->track, record->lane);
    trace_time(&file->text, "ts", record->time_ns);
    if (record->phase == SIM_TRACE_SPAN) {
        trace_time(&file->text, "dur", record->duration_ns);
    } else if (record->phase == SIM_TRACE_INSTANT) {
        util_text_add(&file->text, ",\"s\":\"p\"");
    }
    util_text_add(&file->text, ",\"name\":");
    trace_name(&file->text, record);
    if (record->args_count > 0) {
        trace_args(&file->text, record);
    }
    util_text_char(&file->text, '}');
    if (file->text.size >= TRACE_FLUSH_BYTES) {
        trace_flush(file);
    }
}

void run_trace_file_abandon(struct run_trace_file *file)
{
    util_text_release(&file->text);
    util_staged_release(&file->staged);
    seen_release(file);
    memset(file, 0, sizeof(*file));
}

int run_trace_file_open(struct run_trace_file *file, const char *path,
                        const struct model_config *config, uint64_t unique)
{
    memset(file, 0, sizeof(*file));
    file->config = config;
    file->first = true;
    int error = util_staged_open(&file->staged, path, unique);
    if (error != 0) {
        run_trace_file_abandon(file);
        return error;
    }
    file->observer.emit = trace_emit;
    file->observer.context = file;
    util_text_add(&file->text, "{\"displayTimeUnit\":\"ms\",\"traceEvents\":[\n");
    return 0;
}

int run_trace_file_finish(struct run_trace_file *file)
{
    int error;

    util_text_add(&file->text, "\n]}\n");
    trace_flush(file);
    error = file->error;
    error = error == 0 ? util_staged_commit(&file->staged) : error;
    run_trace_file_abandon(file);
    return error;
}
