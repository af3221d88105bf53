// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/copies.h"
#include "util/allocate.h"
#include "util/sort.h"

#include <stdlib.h>
#include <string.h>

// The first event of a process that no other process can have written.
struct first {
    int64_t at_ms;
    const struct story_event *event;
};

static bool is_unique(const struct story_event *event)
{
    return event->sign == SIGN_LEADS || (event->sign == SIGN_JOB_STARTS && event->job != NULL) ||
           ((event->sign == SIGN_SUBTASK_STATE || event->sign == SIGN_DEPLOYS) &&
            event->has_subtask);
}

static bool is_same(const struct story_event *a, const struct story_event *b)
{
    return a->at_ms == b->at_ms && a->sign == b->sign && a->of_worker == b->of_worker &&
           a->vertex[0] == b->vertex[0] && a->vertex[1] == b->vertex[1] &&
           a->subtask == b->subtask && strcmp(a->state, b->state) == 0 &&
           (a->text == NULL || b->text == NULL ? a->text == b->text
                                               : strcmp(a->text, b->text) == 0);
}

static bool first_before(const void *left, const void *right, const void *context)
{
    const struct first *a = left;
    const struct first *b = right;

    (void)context;
    return a->at_ms < b->at_ms;
}

// By their time. Returns their number.
static uint32_t find_firsts(const struct story *story, struct first *firsts, bool *found)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < story->n_events; i++) {
        const struct story_event *event = &story->events[i];

        if (!found[event->process] && is_unique(event)) {
            found[event->process] = true;
            firsts[n++] = (struct first){event->at_ms, event};
        }
    }
    util_sort(firsts, n, sizeof *firsts, first_before, NULL);
    return n;
}

// Whether the log of process `a` ends behind that of `b`. Of equal ones the first does.
static bool goes_further(const struct story *story, uint32_t a, uint32_t b)
{
    int64_t a_ms = story->processes[a].last_ms;
    int64_t b_ms = story->processes[b].last_ms;

    return a_ms > b_ms || (a_ms == b_ms && a < b);
}

// For each process the one whose log holds its beginning and goes furthest; else itself.
static void find_holders(const struct story *story, const struct first *firsts, uint32_t n,
                         uint32_t *holders)
{
    for (uint32_t i = 0; i < story->n_processes; i++) {
        holders[i] = i;
    }
    for (uint32_t i = 0; i < story->n_events; i++) {
        const struct story_event *event = &story->events[i];
        uint32_t low = 0;

        for (uint32_t high = n; low < high;) {
            uint32_t middle = low + (high - low) / 2;

            if (firsts[middle].at_ms < event->at_ms) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        for (; low < n && firsts[low].at_ms == event->at_ms; low++) {
            uint32_t *holder = &holders[firsts[low].event->process];

            if (event->process != firsts[low].event->process && is_same(event, firsts[low].event) &&
                (*holder == firsts[low].event->process ||
                 goes_further(story, event->process, *holder))) {
                *holder = event->process;
            }
        }
    }
}

// Whether `process` only tells what its holder tells.
static bool is_copy(const struct story *story, const uint32_t *holders, uint32_t process)
{
    uint32_t holder = holders[process];

    return holder != process && goes_further(story, holder, process) &&
           story->processes[holder].first_ms <= story->processes[process].first_ms;
}

// Whether the holder has told what happened then. Of its last millisecond it may lack something,
// and nothing is counted twice that is told twice at the same time.
static bool is_told(const struct story *story, const uint32_t *holders, uint32_t process,
                    int64_t at_ms)
{
    const struct story_process *holder = &story->processes[holders[process]];

    return is_copy(story, holders, process) ||
           (holders[process] != process && holder->first_ms < story->processes[process].first_ms &&
            at_ms < holder->last_ms);
}

static void drop_told(struct story *story, const uint32_t *holders)
{
    uint32_t n_events = 0;
    uint32_t n_silences = 0;

    for (uint32_t i = 0; i < story->n_events; i++) {
        struct story_event *event = &story->events[i];

        if (is_told(story, holders, event->process, event->at_ms)) {
            story_event_release(event);
        } else {
            story->events[n_events++] = *event;
        }
    }
    for (uint32_t i = 0; i < story->n_silences; i++) {
        const struct story_silence *silence = &story->silences[i];

        if (!is_told(story, holders, silence->process, silence->to_ms)) {
            story->silences[n_silences++] = *silence;
        }
    }
    story->n_events = n_events;
    story->n_silences = n_silences;
}

// Takes the copies out of the list of processes. `numbers` is for the places of those that stay.
static void drop_processes(struct story *story, const uint32_t *holders, uint32_t *numbers)
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < story->n_processes; i++) {
        numbers[i] = is_copy(story, holders, i) ? UINT32_MAX : n++;
    }
    for (uint32_t i = 0; i < story->n_processes; i++) {
        const struct story_process *holder = &story->processes[holders[i]];

        story->processes[i].goes_on = holder->first_ms < story->processes[i].first_ms &&
                                              numbers[holders[i]] != UINT32_MAX
                                          ? numbers[holders[i]] + 1
                                          : 0;
    }
    for (uint32_t i = 0; i < story->n_processes; i++) {
        if (numbers[i] == UINT32_MAX) {
            util_text_release(&story->processes[i].settings);
        } else {
            story->processes[numbers[i]] = story->processes[i];
        }
    }
    for (uint32_t i = 0; i < story->n_events; i++) {
        story->events[i].process = numbers[story->events[i].process];
        story->events[i].file = story->events[i].process;
    }
    for (uint32_t i = 0; i < story->n_silences; i++) {
        story->silences[i].process = numbers[story->silences[i].process];
    }
    story->n_processes = n;
}

void story_drop_copies(struct story *story)
{
    struct first *firsts = util_calloc((size_t)story->n_processes + 1, sizeof *firsts);
    uint32_t *holders = util_calloc((size_t)story->n_processes + 1, sizeof *holders);
    uint32_t *numbers = util_calloc((size_t)story->n_processes + 1, sizeof *numbers);
    bool *found = util_calloc((size_t)story->n_processes + 1, sizeof *found);

    find_holders(story, firsts, find_firsts(story, firsts, found), holders);
    drop_told(story, holders);
    drop_processes(story, holders, numbers);
    free(firsts);
    free(holders);
    free(numbers);
    free(found);
}
