// SPDX-License-Identifier: GPL-3.0-or-later
//
// Explains how jobs ended, from the logs of their JobManagers and TaskManagers.
#ifndef RECOUP_TOOLS_POSTMORTEM_POSTMORTEM_H
#define RECOUP_TOOLS_POSTMORTEM_POSTMORTEM_H

#include "util/input/held.h"
#include "util/text.h"

enum postmortem {
    POSTMORTEM_TOLD,
    POSTMORTEM_QUIET,   // reported as well, but the logs show no failover
    POSTMORTEM_INVALID, // a file is no log, or cannot be read; `errors` says which
};

// Reads logs and folders of logs, in any order. Appends each job's final state, lost work, causes,
// failovers and remedies, as text or as one JSON object. `scenario`: a scenario or a recorded job
// whose prediction is added to the failovers; NULL: none.
enum postmortem postmortem(const char *const *files, uint32_t n_files, const char *scenario,
                           bool json, struct util_text *page, struct util_text *errors);
// The same for a `scenario` that may be one of the fetched inputs in `held`.
enum postmortem postmortem_held(const char *const *files, uint32_t n_files, const char *scenario,
                                const struct util_held *held, bool json, struct util_text *page,
                                struct util_text *errors);

#endif
