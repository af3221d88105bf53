// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/duplicates.h"

#include <string.h>

// The logs do not show edges, so a writer is matched with a committer by its index alone.
static const uint64_t any_vertex[2] = {0, 0};

// Iceberg's committer has the same name as a FileSink's, but starts after a vertex of its own.
static bool is_unsafe_committer(struct duplicates *state, const struct story_event *event)
{
    state->expects_safe = state->expects_safe || (event->roles & SIGN_ROLE_PRE_COMMIT) != 0;
    if ((event->roles & SIGN_ROLE_COMMITTER) == 0) {
        return false;
    }
    if (state->expects_safe) {
        (void)subtasks_set(&state->safe, event->vertex, 0, true);
        state->expects_safe = false;
    }
    return !subtasks_contains(&state->safe, event->vertex, 0);
}

static void observe_sink(struct duplicates *state, const struct story_event *event,
                         struct story_failover *failover)
{
    bool is_writer = (event->roles & SIGN_ROLE_WRITER) != 0;
    bool has_finished = strcmp(event->state, "FINISHED") == 0;
    // A committer that is chained to its writer commits only at the end.
    if (is_unsafe_committer(state, event) &&
        (has_finished || (!is_writer && event->sign == SIGN_DEPLOYS))) {
        (void)subtasks_set(&state->committed, any_vertex, event->subtask, true);
    }
    if (!is_writer || (!has_finished && !story_is_scheduled(event))) {
        return;
    }
    bool had_finished = subtasks_set(&state->written, event->vertex, event->subtask, has_finished);
    if (had_finished && !has_finished &&
        subtasks_contains(&state->committed, any_vertex, event->subtask)) {
        failover->written_twice++;
    }
}

static void observe_input(struct duplicates *state, const struct story_event *event)
{
    if (story_is_scheduled(event)) {
        (void)subtasks_set(&state->reread, event->vertex, 0, true);
        (void)subtasks_set(&state->kept_input, event->vertex, event->subtask, false);
    } else if (strcmp(event->state, "FINISHED") == 0 &&
               !subtasks_contains(&state->reread, event->vertex, 0)) {
        (void)subtasks_set(&state->kept_input, event->vertex, event->subtask, true);
    }
}

void duplicates_observe(struct duplicates *state, const struct story_event *event,
                        struct story_failover *failover)
{
    observe_sink(state, event, failover);
    if ((event->roles & SIGN_ROLE_APPENDER) != 0 && event->sign == SIGN_DEPLOYS &&
        subtasks_set(&state->committed, event->vertex, event->subtask, true)) {
        failover->appended_twice++;
    }
    if ((event->roles & SIGN_ROLE_INPUT_FORMAT) != 0) {
        observe_input(state, event);
    }
}

void duplicates_conclude(struct duplicates *state, struct story_failover *failover)
{
    for (const struct subtask_slot *slot = state->kept_input.slots; slot != NULL;
         slot = slot->hh.next) {
        if (slot->in && subtasks_contains(&state->reread, slot->vertex, 0)) {
            failover->read_twice++;
        }
    }
    subtasks_release(&state->kept_input);
    subtasks_release(&state->reread);
}

void duplicates_release(struct duplicates *state)
{
    subtasks_release(&state->committed);
    subtasks_release(&state->kept_input);
    subtasks_release(&state->reread);
    subtasks_release(&state->safe);
    subtasks_release(&state->written);
}
