// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one rule for every file that recoup writes: nothing of a user's is overwritten. What exists
// is replaced only if it is empty, no regular file (a device, a pipe), or an earlier output of the
// same kind, known by its content.
#ifndef RECOUP_UTIL_OUTPUT_FILE_H
#define RECOUP_UTIL_OUTPUT_FILE_H

#include "util/text.h"

enum util_output {
    UTIL_OUTPUT_TRACE, // of run and explain
    UTIL_OUTPUT_TRAIL,
    UTIL_OUTPUT_STEPS,
    UTIL_OUTPUT_JUNIT,
    UTIL_OUTPUT_CHECK_SUMMARY,
    UTIL_OUTPUT_HTML, // of report
    UTIL_OUTPUT_PLAY,
    UTIL_OUTPUT_MARKDOWN,
    UTIL_OUTPUT_SVG,
    UTIL_OUTPUT_CSV,
    UTIL_OUTPUT_JSON,
    UTIL_OUTPUT_DATABASE // written into; whose database it is says results/database
};

// True when an output of this kind may be written to `path`. Else `message` gets one line without a
// line feed: what stands there, and what to do. To be asked before anything runs.
bool util_output_allowed(const char *path, enum util_output kind, struct util_text *message);
// Whether `path` is a regular file with an output of this kind. A pipe is not read.
bool util_output_is(const char *path, enum util_output kind);
// Appends ".html" to the default name of a page of this kind, HTML or PLAY. If a page of the other
// kind has that name, appends "-report.html" or "-play.html" instead.
void util_output_name_page(struct util_text *name, enum util_output kind);

#endif
