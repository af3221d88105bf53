// SPDX-License-Identifier: GPL-3.0-or-later
//
// Explains how jobs ended, from the logs of their JobManagers and TaskManagers.
#ifndef RECOUP_ADVISOR_POSTMORTEM_POSTMORTEM_H
#define RECOUP_ADVISOR_POSTMORTEM_POSTMORTEM_H

#include "util/input/held.h"
#include "util/text.h"

enum results_postmortem {
    RESULTS_POSTMORTEM_TOLD,
    RESULTS_POSTMORTEM_QUIET,   // reported as well, but the logs show no failover
    RESULTS_POSTMORTEM_INVALID, // a file is no log, or cannot be read; `errors` says which
};

// Reads logs and folders of logs, in any order. Appends each job's final state, lost work, causes,
// failovers and remedies, as text or as one JSON object. `scenario`: a scenario or a recorded job
// whose prediction is added to the failovers; NULL: none.
enum results_postmortem results_postmortem(const char *const *files, uint32_t n_files,
                                           const char *scenario, bool json,
                                           struct results_text *page, struct results_text *errors);
// The same for a `scenario` that may be one of the fetched inputs in `held`.
enum results_postmortem results_postmortem_held(const char *const *files, uint32_t n_files,
                                                const char *scenario, const struct util_held *held,
                                                bool json, struct results_text *page,
                                                struct results_text *errors);

#endif
