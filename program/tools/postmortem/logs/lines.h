// SPDX-License-Identifier: GPL-3.0-or-later
//
// The lines of a log as Flink wrote them, whatever compressed, collected or wrapped them since.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_LINES_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_LINES_H

#include "tools/postmortem/logs/entry.h"
#include "tools/postmortem/logs/export.h"
#include "util/input/input.h"
#include "util/text.h"

struct log_lines {
    struct util_input input;
    bool is_export;
    struct log_export export;
    uint64_t number; // of the line or entry last read
    struct util_text unwrapped;    // of a JSON object: its time, its message, its stack trace
    size_t at;                     // in that, of the next line
    char source[LOG_SOURCE_SIZE]; // whose the line is, where a file holds several; "": not said
    size_t words;        // in front of a line that name that, as stern has them; 0: none
    const char *problem; // why nothing more can be read; NULL: that is not so
    bool foreign;        // since the file is of a kind that no log is
};

// One line, terminated.
struct log_line {
    char *text;
    size_t size;
    uint64_t number; // in the file
};

// Opens `path`. False: `lines->problem` says why. To be closed in both cases.
bool log_lines_open(struct log_lines *lines, const char *path);
void log_lines_close(struct log_lines *lines);
// The next line, until the next call. False at the end, or after a problem.
bool log_lines_next(struct log_lines *lines, struct log_line *line);

#endif
