// SPDX-License-Identifier: GPL-3.0-or-later
//
// The runs of jobs in a story: which starts belong together, how each run ended, what failed in it
// and how much slot time it used. Only story.c builds them.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_RUNS_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_RUNS_H

#include "tools/postmortem/logs/story.h"

// Whether the event's state is FINISHED, FAILED or CANCELED.
bool story_is_terminal(const struct story_event *event);
// Whether this event stands in for the start of a job that was running when its log begins.
bool story_is_cut_start(const struct story_event *event);
// Gives such starts the job that their log names later.
void story_name_cut_starts(struct story *story);
// Sets `first_job` of the starts (sorted by time) that repeat an interrupted job under a new ID.
void story_link_restarts(struct story *story, const uint32_t *starts, uint32_t n);

// Adds the run that begins with the event `start` and has the failovers from `first_failover` on.
// The next run with its ID starts at `until_ms`.
void story_add_run(struct story *story, uint32_t start, uint32_t first_failover, int64_t until_ms);
// Adds the jobs that end in the logs without a start, sorts all runs and indexes the incidents.
// Assigns the fatal errors of JobManagers to the runs.
void story_complete_runs(struct story *story);

#endif
