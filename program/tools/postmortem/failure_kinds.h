// SPDX-License-Identifier: GPL-3.0-or-later
//
// The name, description and remedy of each kind of failure that a stack trace can show.
#ifndef RECOUP_TOOLS_POSTMORTEM_FAILURE_KINDS_H
#define RECOUP_TOOLS_POSTMORTEM_FAILURE_KINDS_H

#include "tools/postmortem/logs/trace.h"

struct failure_kind {
    const char *name;   // for JSON
    const char *title;  // a clause
    const char *remedy; // sentences; NULL: it depends on the rest of the log
    bool is_transient;  // a restart gets past it
};

// Describes a kind. `in_jobmanager`: the exception arose there, not in a subtask.
struct failure_kind failure_kind_of(enum log_failure kind, bool in_jobmanager);

#endif
