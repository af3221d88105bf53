// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/speculation.h"

// A JobMaster is created just before its job starts.
static uint32_t find_discarded(const struct story *story, uint32_t start)
{
    for (uint32_t i = start; i-- > 0 && story->events[i].process == story->events[start].process;) {
        const enum sign sign = story->events[i].sign;

        if (sign == SIGN_MESSAGE_DISCARDED) {
            return i;
        }
        if (sign == SIGN_JOB_CREATED || sign == SIGN_JOB_STARTS) {
            break;
        }
    }
    return STORY_NONE;
}

struct speculation_block speculation_find_block(const struct story *story,
                                                const struct story_run *run)
{
    struct speculation_block block = {find_discarded(story, run->last), STORY_NONE};
    const uint32_t process = story->events[run->last].process;

    for (uint32_t i = run->last; block.discarded != STORY_NONE && i < story->n_events &&
                                 story->events[i].process == process;
         i++) {
        if (story->events[i].sign == SIGN_NODE_BLOCKED && story->events[i].at_ms <= run->end_ms) {
            block.blocked = i;
        }
    }
    return block;
}
