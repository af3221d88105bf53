// SPDX-License-Identifier: GPL-3.0-or-later
//
// Signs in the logs that a failover duplicated rows.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_DUPLICATES_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_DUPLICATES_H

#include "tools/postmortem/logs/story.h"
#include "tools/postmortem/logs/subtasks.h"

// The state of one run of a job. Starts zeroed.
struct duplicates {
    struct subtasks committed;  // indices of the committers that have started
    struct subtasks kept_input; // InputFormat subtasks that the current JobManager has recovered
    struct subtasks reread;     // InputFormat vertices of which it has scheduled a subtask
    struct subtasks written;    // writers that have finished
    struct subtasks safe;       // vertices of committers that can repeat their commit
    bool expects_safe;          // the last sink vertex precedes such a committer
};

// Takes the next subtask event of a JobManager. Counts writers that run again in `failover`.
void duplicates_observe(struct duplicates *state, const struct story_event *event,
                        struct story_failover *failover);

// Call after the last event of each JobManager. Counts the input that was read again in `failover`.
void duplicates_conclude(struct duplicates *state, struct story_failover *failover);

// Frees the sets.
void duplicates_release(struct duplicates *state);

#endif
