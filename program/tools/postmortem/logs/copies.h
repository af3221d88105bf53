// SPDX-License-Identifier: GPL-3.0-or-later
//
// One log in two files: collected before and after, or written to the console and to a file.
#ifndef RECOUP_TOOLS_POSTMORTEM_LOGS_COPIES_H
#define RECOUP_TOOLS_POSTMORTEM_LOGS_COPIES_H

#include "tools/postmortem/logs/story.h"

// Keeps of each process that several files tell of what one of them tells, so that it is not taken
// for several. Where a file only begins in the midst of another, its process goes on from that one.
// Before rolled logs are joined.
void story_drop_copies(struct story *story);

#endif
