// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/storage/log_lag.h"

#include <string.h>

#include "models/storage_name.h"
#include "models/world.h"

#include "sim/banned.h"

// Moves the waiting events to the front of an array with room for as many again.
static bool make_room(struct model_world *w)
{
    struct model_log_lag *lag = &w->lag;
    uint32_t n = lag->end - lag->first;
    struct model_waiting_event *events =
        storage_grow(w, lag->events, 0, &lag->capacity, n > 0 ? 2 * n : 1, sizeof(*events));

    if (events == NULL)
        return false;
    if (n > 0)
        memmove(events, lag->events + lag->first, n * sizeof(*events));
    lag->events = events;
    lag->first = 0;
    lag->end = n;
    return true;
}

void log_lag_written(struct model_world *w, uint32_t event)
{
    struct model_log_lag *lag = &w->lag;

    if (w->outage.recording_since_ns < 0 || (lag->end == lag->capacity && !make_room(w)))
        return;
    lag->events[lag->end++] = (struct model_waiting_event){.written_ns = w->now_ns, .event = event};
}

void log_lag_snapshot(struct model_world *w, uint32_t coordinator, uint64_t bytes)
{
    struct model_log_lag *lag = &w->lag;
    struct recoup_stage stage;

    if (lag->first == lag->end || lag->events[lag->end - 1].event != w->master.step_event)
        return;
    lag->events[lag->end - 1].has_snapshot = true;
    if (coordinator == RECOUP_SHUFFLE)
        return;
    recoup_stage(w->master.job, w->coordinators.list[coordinator].stage, &stage);
    if (stage.finished < stage.parallelism)
        lag->events[lag->end - 1].periodic_bytes += bytes;
}

int64_t log_lag_now_ns(const struct model_world *w)
{
    const struct model_log_lag *lag = &w->lag;

    return lag->first < lag->end ? w->now_ns - lag->events[lag->first].written_ns : 0;
}

static void note_oldest(struct model_world *w)
{
    int64_t waited_ns = log_lag_now_ns(w);

    if (waited_ns > w->lag.longest_ns)
        w->lag.longest_ns = waited_ns;
}

void log_lag_durable(struct model_world *w, uint64_t event)
{
    struct model_log_lag *lag = &w->lag;
    uint32_t first = lag->first;

    note_oldest(w);
    for (; first < lag->end && lag->events[first].event <= event; first++)
        backlog_count_snapshot(&w->backlog.period, lag->events[first].periodic_bytes);
    lag->first = first;
}

void log_lag_abandon(struct model_world *w)
{
    note_oldest(w);
    w->lag.first = w->lag.end = 0;
}
