// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one rule for every file that recoup writes: nothing of a user's is overwritten. What exists
// is replaced only if it is empty, no regular file (a device, a pipe), or an earlier output of the
// same kind, known by its content.
#ifndef RECOUP_UTIL_OUTPUT_FILE_H
#define RECOUP_UTIL_OUTPUT_FILE_H

#include "util/text.h"

enum results_output {
    RESULTS_OUTPUT_TRACE, // of run and explain
    RESULTS_OUTPUT_TRAIL,
    RESULTS_OUTPUT_JUNIT,
    RESULTS_OUTPUT_CHECK_SUMMARY,
    RESULTS_OUTPUT_HTML, // of report
    RESULTS_OUTPUT_PLAY,
    RESULTS_OUTPUT_MARKDOWN,
    RESULTS_OUTPUT_SVG,
    RESULTS_OUTPUT_CSV,
    RESULTS_OUTPUT_JSON,
    RESULTS_OUTPUT_DATABASE // written into; whose database it is says results/database
};

// True when an output of this kind may be written to `path`. Else `message` gets one line without a
// line feed: what stands there, and what to do. To be asked before anything runs.
bool results_output_allowed(const char *path, enum results_output kind,
                            struct results_text *message);
// Whether `path` is a regular file with an output of this kind. A pipe is not read.
bool results_output_is(const char *path, enum results_output kind);
// Appends ".html" to the default name of a page of this kind, HTML or PLAY. If a page of the other
// kind has that name, appends "-report.html" or "-play.html" instead.
void results_output_name_page(struct results_text *name, enum results_output kind);

#endif
