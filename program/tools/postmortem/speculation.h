// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recognizes a job whose nodes stayed blocked (SPECULATION-HANG).
#ifndef RECOUP_TOOLS_POSTMORTEM_SPECULATION_H
#define RECOUP_TOOLS_POSTMORTEM_SPECULATION_H

#include "tools/postmortem/logs/story.h"

// Events, or STORY_NONE.
struct speculation_block {
    uint32_t discarded; // the message that would have started the timer that ends blocks
    uint32_t blocked;   // the last block of a node
};

// Returns the evidence if the run's last JobMaster lost that timer and then blocked a node.
// Otherwise `blocked` is STORY_NONE.
struct speculation_block speculation_find_block(const struct story *story,
                                                const struct story_run *run);

#endif
