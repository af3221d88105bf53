// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/missing_rows.h"

#include <string.h>

// A JobManager that decides a parallelism logs it. One that runs the vertex without that line has
// taken it from the event log.
static void observe_forward_group(struct missing_rows *state, const struct story *story,
                                  uint32_t index, struct story_failover *failover)
{
    const struct story_event *event = &story->events[index];
    if (failover->recovers_ms == 0 || !subtasks_contains(&state->forward, event->vertex, 0)) {
        return;
    }
    uint32_t decided = (uint32_t)subtasks_slot(&state->forward, event->vertex, 0)->value;
    bool is_own = decided >= failover->after && decided < index;
    if (!is_own &&
        (failover->forward_group == 0 ||
         story->events[decided].count < story->events[failover->forward_group - 1].count)) {
        failover->forward_group = decided + 1;
    }
}

static void observe_source(struct missing_rows *state, const struct story_event *event,
                           bool is_scheduled)
{
    struct subtask_slot *last = subtasks_slot(&state->sources, event->vertex, event->subtask);
    if (is_scheduled) {
        last->value = (int64_t)event->graph;
    }
    // A recovered attempt keeps the graph of the JobManager that ran it.
    (void)subtasks_set(&state->revived, event->vertex, event->subtask,
                       last->value != 0 && last->value != (int64_t)event->graph);
}

void missing_rows_observe(struct missing_rows *state, const struct story *story, uint32_t index,
                          struct story_failover *failover)
{
    const struct story_event *event = &story->events[index];
    if ((event->roles & SIGN_ROLE_FORWARD) != 0) {
        (void)subtasks_set(&state->forward, event->vertex, 0, true);
        subtasks_slot(&state->forward, event->vertex, 0)->value = index;
    }
    bool is_scheduled = story_is_scheduled(event);
    if (!event->has_subtask || event->of_worker ||
        (!is_scheduled && strcmp(event->state, "FINISHED") != 0)) {
        return;
    }
    (void)subtasks_set(&state->active, event->vertex, event->subtask, is_scheduled);
    if (is_scheduled) {
        state->has_scheduled = true;
        observe_forward_group(state, story, index, failover);
    }
    if ((event->roles & SIGN_ROLE_SOURCE) != 0) {
        observe_source(state, event, is_scheduled);
    }
    if ((event->roles & SIGN_ROLE_OUTPUT) != 0) {
        (void)subtasks_set(&state->outputs, event->vertex, event->subtask, !is_scheduled);
        if (is_scheduled) {
            (void)subtasks_set(&state->inherited, event->vertex, event->subtask, false);
        }
    }
    if ((event->roles & SIGN_ROLE_PUBLISHED) != 0) {
        (void)subtasks_set(&state->writers, event->vertex, event->subtask, !is_scheduled);
        if (is_scheduled) {
            (void)subtasks_set(&state->moved, event->vertex, event->subtask, false);
        }
    }
}

static void hand_over_writers(struct missing_rows *state, struct story_failover *failover)
{
    failover->finished_writers = state->n_inherited;
    failover->kept_writers = failover->recovers_ms != 0 ? state->inherited.count : 0;
    for (const struct subtask_slot *slot = state->outputs.slots; slot != NULL;
         slot = slot->hh.next) {
        (void)subtasks_set(&state->inherited, slot->vertex, slot->subtask, slot->in);
    }
    state->n_inherited = state->inherited.count;
}

void missing_rows_conclude(struct missing_rows *state, struct story_failover *failover)
{
    hand_over_writers(state, failover);
    failover->revived = state->revived.count;
    // Flink logs nothing about a publication, which begins when the last subtask has finished.
    if (state->has_scheduled && state->active.count == 0) {
        failover->published_again = failover->recovers_ms != 0 ? state->moved.count : 0;
        subtasks_release(&state->moved);
        state->moved = state->writers;
        state->writers = (struct subtasks){0};
    }
    subtasks_release(&state->active);
    subtasks_release(&state->revived);
    state->has_scheduled = false;
}

void missing_rows_release(struct missing_rows *state)
{
    subtasks_release(&state->forward);
    subtasks_release(&state->sources);
    subtasks_release(&state->outputs);
    subtasks_release(&state->inherited);
    subtasks_release(&state->writers);
    subtasks_release(&state->moved);
    subtasks_release(&state->active);
    subtasks_release(&state->revived);
}
