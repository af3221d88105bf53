// SPDX-License-Identifier: GPL-3.0-or-later
//
// Stack traces without a log around them, as copied from Flink's web UI or client.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_BARE_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_BARE_H

#include "tools/postmortem/logs/trace.h"

struct bare_trace {
    const char *file; // borrowed
    uint64_t line;    // its first
    struct log_trace trace;
};

// Starts zeroed. The owner frees `items`.
struct bare_traces {
    struct bare_trace *items;
    uint32_t count, capacity;
};

// Reads one file. Starts zeroed, except for `file` and `first`.
struct bare_reader {
    const char *file;
    uint32_t first;   // the number of traces before this file
    bool is_log;      // a line has a time and a message
    bool names_flink; // a trace has one of its classes
};

// Takes the next line. `is_timed`: it contains a time.
void bare_add(struct bare_reader *reader, struct bare_traces *traces, const char *line,
              uint64_t number, bool is_timed);
// Returns whether the file consisted of Flink's stack traces. Otherwise it drops them.
bool bare_finish(const struct bare_reader *reader, struct bare_traces *traces);

#endif
