// SPDX-License-Identifier: GPL-3.0-or-later
//
// Signs in the logs that a recovery lost rows.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_MISSING_ROWS_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_MISSING_ROWS_H

#include "tools/postmortem/logs/story.h"
#include "tools/postmortem/logs/subtasks.h"

// The state of one run of a job. Starts zeroed.
struct missing_rows {
    struct subtasks forward; // vertices in a forward group, with the event that decided them
    struct subtasks sources; // source subtasks, with the graph that last scheduled them
    struct subtasks writers; // finished subtasks of a published sink
    struct subtasks moved;   // those whose files a JobManager had begun to publish
    // Of the current JobManager:
    struct subtasks active;  // subtasks that it has scheduled, and that have not finished
    struct subtasks revived; // source subtasks of which it has recovered a superseded attempt
    struct subtasks outputs; // the finished writers of any sink
    struct subtasks inherited; // those of earlier JobManagers that have not run again
    uint32_t n_inherited;      // at this JobManager's start
    bool has_scheduled;
};

// Takes the next event of a JobManager, by its index.
void missing_rows_observe(struct missing_rows *state, const struct story *story, uint32_t index,
                          struct story_failover *failover);

// Call after the last event of each JobManager. Completes the signs in `failover`.
void missing_rows_conclude(struct missing_rows *state, struct story_failover *failover);

// Frees the sets.
void missing_rows_release(struct missing_rows *state);

#endif
