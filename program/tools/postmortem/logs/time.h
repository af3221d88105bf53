// SPDX-License-Identifier: GPL-3.0-or-later
//
// When a line of a log was written, in the layouts that people give it.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_TIME_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_TIME_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct log_time {
    int64_t at_ms;   // since 1970 by the clock of the log, whatever its zone
    int32_t zone_ms; // by which that is ahead of UTC
    bool zoned;      // it names its zone
    bool collected;  // a collector put a time of its own in front of Flink's, which counts
};

// False where the line has no date with a time.
bool log_time_read(struct log_time *time, const char *line, size_t size);

#endif
