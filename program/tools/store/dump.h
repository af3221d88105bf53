// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup store dump`: every record of an event store, readable.
#ifndef RECOUP_TOOLS_STORE_DUMP_H
#define RECOUP_TOOLS_STORE_DUMP_H

#include "tools/store/scan.h"

enum store_outcome {
    STORE_INTACT,
    STORE_DAMAGED,   // something is wrong with the files
    STORE_CANCELLED, // `watch` said so
    STORE_UNREAD,    // a file could not be read, or out of memory; `message` says more
    STORE_UNWRITTEN  // the output failed; `message` says more
};

// Text that leaves for a file descriptor whenever much of it has gathered.
struct store_output {
    struct util_text text;
    int fd;
    int error; // errno of the first write that failed
};

void store_output_init(struct store_output *output, int fd);
bool store_output_drain(struct store_output *output, bool all);
void store_output_release(struct store_output *output);

// Text: a line per file and an indented one per record. JSON: an object per line with "kind"
// file, record or damage.
enum store_outcome store_dump(const struct store_files *files, bool json,
                              const struct store_watch *watch, struct store_output *output,
                              struct util_text *message);

// The outcome of a scan that ended early, with its message.
enum store_outcome store_scan_outcome(const struct store_scan *scan, enum store_step step,
                                      struct util_text *message);

#endif
