// SPDX-License-Identifier: GPL-3.0-or-later
//
// How long the leader's events wait to become durable, which here means that they would survive
// the kill of its process. A wait also ends when logging stops, the leader fails or the run ends.
#ifndef RECOUP_MODELS_STORAGE_LOG_LAG_H
#define RECOUP_MODELS_STORAGE_LOG_LAG_H

#include <stdbool.h>
#include <stdint.h>

struct model_world;

struct model_waiting_event {
    int64_t written_ns;
    uint32_t event;
    bool has_snapshot;
    uint64_t periodic_bytes; // of its snapshots of unfinished stages, which a longer pause can skip
};

struct model_log_lag {
    struct model_waiting_event *events; // those from `first` up to `end` wait, the oldest first
    uint32_t first, end, capacity;
    int64_t longest_ns; // of the waits that have ended
};

// The log has accepted an event of the leader under this number.
void log_lag_written(struct model_world *w, uint32_t event);
// The leader's present step takes a snapshot of this size.
void log_lag_snapshot(struct model_world *w, uint32_t coordinator, uint64_t bytes);
// The leader's events up to this one have become durable.
void log_lag_durable(struct model_world *w, uint64_t event);
// Ends the wait of all events.
void log_lag_abandon(struct model_world *w);
// How long the oldest event has waited so far; 0 if none waits.
int64_t log_lag_now_ns(const struct model_world *w);

#endif
