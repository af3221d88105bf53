// SPDX-License-Identifier: GPL-3.0-or-later
//
// After the crash: what the logs of JobManagers and TaskManagers tell of it.
#ifndef RECOUP_ADVISOR_POSTMORTEM_POSTMORTEM_H
#define RECOUP_ADVISOR_POSTMORTEM_POSTMORTEM_H

#include "util/text.h"

enum results_postmortem {
    RESULTS_POSTMORTEM_TOLD,
    RESULTS_POSTMORTEM_QUIET,   // no JobManager was followed by another one
    RESULTS_POSTMORTEM_INVALID, // a file is no log, or cannot be read; `errors` says which
    RESULTS_POSTMORTEM_NO_MEMORY
};

// Reads the logs, in any order, and appends each failover: the outage by phase, what was kept, why
// the rest was not, and the lines against it; as text, or as one JSON object. `scenario`: a file
// whose prediction is put beside it; NULL: none.
enum results_postmortem results_postmortem(const char *const *files, uint32_t n_files,
                                           const char *scenario, bool json,
                                           struct results_text *page, struct results_text *errors);

#endif
