// SPDX-License-Identifier: GPL-3.0-or-later
//
// Sums the time of a run's attempts from the state changes that its JobManagers logged. Each
// attempt counts as one slot, from its deployment.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_SLOT_TIME_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_SLOT_TIME_H

#include "tools/postmortem/logs/story.h"
#include "tools/postmortem/logs/subtasks.h"

// Starts zeroed.
struct slot_time {
    struct subtasks running;  // attempts, with their start
    struct subtasks finished; // subtasks, with the duration of the attempt that finished
};

// Takes the next event of a JobManager, and adds to the sums of `run`.
void slot_time_observe(struct slot_time *time, const struct story_event *event,
                       struct story_run *run);
// Discards the running attempts, because their JobManager failed at `at_ms`.
void slot_time_interrupt(struct slot_time *time, int64_t at_ms, struct story_run *run);
// Counts the attempts that still run at `at_ms`.
void slot_time_finish(struct slot_time *time, int64_t at_ms, struct story_run *run);
// Frees the sets.
void slot_time_release(struct slot_time *time);

#endif
