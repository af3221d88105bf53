// SPDX-License-Identifier: GPL-3.0-or-later
//
// Whose a subtask is, where a session runs several jobs: Flink names it by the graph of its job.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_GRAPHS_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_GRAPHS_H

#include "tools/postmortem/logs/story.h"

// Finds the job of each graph, once the events lie by process.
void story_find_graphs(struct story *story);
// Then sets `end` of each start, so that a job without a final state is not followed through all
// later jobs.
void story_find_last_events(struct story *story);
// Whether an event is known to be of another job than `job`, which may be NULL.
bool story_is_foreign(const struct story *story, const struct story_event *event, const char *job);

#endif
