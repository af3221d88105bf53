// SPDX-License-Identifier: GPL-3.0-or-later
//
// An entry of a log in JSON, as loggers, containers' runtimes, collectors and searches write it.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_ENTRY_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_ENTRY_H

#include "util/text.h"

#define LOG_SOURCE_SIZE 96u

// Adds the entry that `line` begins with as the lines that Flink wrote: its time, its message, its
// stack trace. `source` is the container or host that it names, unchanged where it names none.
// False: there is no entry with a message.
bool log_entry_read(struct util_text *text, char source[LOG_SOURCE_SIZE], const char *line,
                    size_t size);

#endif
