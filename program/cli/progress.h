// SPDX-License-Identifier: GPL-3.0-or-later
//
// The one line of progress of a command. Its runs come in batches, of which only the current one
// is known, so the command supplies an estimate of the later ones.
#ifndef RECOUP_CLI_PROGRESS_H
#define RECOUP_CLI_PROGRESS_H

#include <stdbool.h>
#include <stdint.h>

#include "util/text.h"

struct cli_progress {    // starts zeroed
    const char *counted; // "runs"; NULL if the counts have no unit that a user knows
    int64_t started_ns;  // when the first batch began
    uint64_t done;       // in the batches before the current one
    uint64_t later;      // expected after the current batch; the command sets it
    bool is_estimated;   // the command does not know its total
};

// Takes a batch of this size out of the later ones.
void cli_progress_begin_batch(struct cli_progress *progress, uint64_t size);
// Appends the line for the state of the current batch: "120 of 400 runs, about 12 s left".
void cli_progress_describe(const struct cli_progress *progress, uint64_t ended, uint64_t wanted,
                           int64_t now_ns, struct util_text *text);

#endif
