// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/bare.h"

#include <string.h>

#include "util/array.h"

// The web UI puts the time of the failure on a line of its own.
static bool is_time_only(const char *line)
{
    return line[strspn(line, "0123456789-/:.,+TZ \t\r")] == '\0';
}

void bare_add(struct bare_reader *reader, struct bare_traces *traces, const char *line,
              uint64_t number, bool is_timed)
{
    if (reader->is_log) {
        return;
    }
    struct log_trace *trace =
        traces->count > reader->first ? &traces->items[traces->count - 1].trace : NULL;
    const char *text = line + strspn(line, " ");
    bool is_header = log_trace_is_header(text) || strstr(text, "Exception in thread \"") == text;

    reader->is_log = is_timed && !is_header && !is_time_only(line) &&
                     (trace == NULL || !log_trace_continues(trace, line));
    // A message may quote another exception, and a copy may begin at a cause.
    if (is_header && (trace == NULL || (!trace->in_message && text[0] != 'C'))) {
        UTIL_ARRAY_RESERVE(traces->items, traces->capacity, traces->count + 1);
        traces->items[traces->count] = (struct bare_trace){.file = reader->file, .line = number};
        trace = &traces->items[traces->count++].trace;
    }
    if (trace != NULL) {
        reader->names_flink = reader->names_flink || strstr(line, "org.apache.flink.") != NULL;
        log_trace_add(trace, line, number);
    }
}

bool bare_finish(const struct bare_reader *reader, struct bare_traces *traces)
{
    bool is_bare = !reader->is_log && reader->names_flink;

    traces->count = is_bare ? traces->count : reader->first;
    return is_bare;
}
