// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/postmortem/logs/slot_time.h"

#include <string.h>

// Sums stay below this, so that wrong dates cannot overflow them, even as nanoseconds.
#define SUM_MAX_MS (INT64_MAX / 4000000)

static void add(int64_t *sum_ms, int64_t ms)
{
    ms = ms < 0 ? 0 : ms;
    *sum_ms = ms < SUM_MAX_MS - *sum_ms ? *sum_ms + ms : SUM_MAX_MS;
}

static bool is_state(const struct story_event *event, const char *state)
{
    return strcmp(event->state, state) == 0;
}

static bool occupies_slot(const struct story_event *event)
{
    return event->sign == SIGN_DEPLOYS || is_state(event, "DEPLOYING") ||
           is_state(event, "INITIALIZING") || is_state(event, "RUNNING");
}

static void end_attempt(const struct story_event *event, struct subtask_slot *attempt,
                        struct subtask_slot *result, struct story_run *run)
{
    int64_t ms = attempt->in ? event->at_ms - attempt->value : 0;

    add(&run->slot_ms, ms);
    if (!is_state(event, "FINISHED")) {
        add(&run->discarded_ms, ms);
        run->n_untimed += !attempt->in && event->text != NULL ? 1 : 0; // it failed on a TaskManager
    } else if (!result->in) { // otherwise a new JobManager has recovered it
        run->n_untimed += attempt->in ? 0 : 1;
        result->in = true;
        result->value = ms;
    }
    attempt->in = false;
}

void slot_time_observe(struct slot_time *time, const struct story_event *event,
                       struct story_run *run)
{
    if (!event->has_subtask || event->of_worker ||
        (event->sign != SIGN_SUBTASK_STATE && event->sign != SIGN_DEPLOYS)) {
        return;
    }
    // With speculative execution, a subtask has several attempts at once.
    const uint64_t key[2] = {event->vertex[0], event->vertex[1] ^ (uint64_t)event->attempt << 32};
    struct subtask_slot *attempt = subtasks_slot(&time->running, key, event->subtask);
    struct subtask_slot *result = subtasks_slot(&time->finished, event->vertex, event->subtask);

    run->has_attempts = true;
    if (result->in && !attempt->in && (occupies_slot(event) || is_state(event, "SCHEDULED"))) {
        add(&run->discarded_ms, result->value);
        result->in = false;
    }
    if (occupies_slot(event) && !attempt->in) {
        attempt->in = true;
        attempt->value = event->at_ms;
    } else if (is_state(event, "FINISHED") || is_state(event, "FAILED") ||
               is_state(event, "CANCELED")) {
        end_attempt(event, attempt, result, run);
    }
}

// Returns the number of running attempts.
static uint32_t close_running(struct slot_time *time, int64_t at_ms, int64_t *sum_ms,
                              struct story_run *run)
{
    uint32_t n = 0;

    for (const struct subtask_slot *attempt = time->running.slots; attempt != NULL;
         attempt = attempt->hh.next) {
        if (attempt->in) {
            add(sum_ms, at_ms - attempt->value);
            add(&run->slot_ms, at_ms - attempt->value);
            n++;
        }
    }
    subtasks_release(&time->running);
    return n;
}

void slot_time_interrupt(struct slot_time *time, int64_t at_ms, struct story_run *run)
{
    (void)close_running(time, at_ms, &run->discarded_ms, run);
}

void slot_time_finish(struct slot_time *time, int64_t at_ms, struct story_run *run)
{
    run->n_running = close_running(time, at_ms, &run->running_ms, run);
}

void slot_time_release(struct slot_time *time)
{
    subtasks_release(&time->running);
    subtasks_release(&time->finished);
}
