// SPDX-License-Identifier: GPL-3.0-or-later
//
// Logs that were rolled: "jobmanager.log.2.gz" goes on in "jobmanager.log.1", and that in
// "jobmanager.log".
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_ROLLED_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_ROLLED_H

#include "tools/postmortem/logs/story.h"

// Makes one process of the parts of its log, and orders all events by process and part.
void story_join_rolled(struct story *story);
// The size of a path without what rolling has added to it.
size_t story_rolled_stem(const char *path);

#endif
