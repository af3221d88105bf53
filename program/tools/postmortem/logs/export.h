// SPDX-License-Identifier: GPL-3.0-or-later
//
// Splits a JSON export of a log service into its entries, without holding the whole file. Entries
// are the objects of a top-level list, of a list such as CloudWatch's "events", or of a sequence.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_EXPORT_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_EXPORT_H

#include "util/input/input.h"
#include "util/text.h"

struct log_export {            // zero it before use
    struct util_text entry;    // the last one, without blanks between its tokens
    uint64_t line;             // on which it begins
    const char *problem;       // NULL without an error

    char block[4096];
    size_t at, size;
    uint64_t line_feeds;
    uint64_t depth, list_depth; // the latter is 0 outside a list of entries
    bool in_entry, in_string, is_escaped;
};

// Whether a file that begins so is JSON in which a line is not an entry.
bool log_export_matches(const char *head, size_t size);
// Reads the next entry. Returns false at the end and after an error.
bool log_export_next(struct log_export *export, struct util_input *input);

#endif
