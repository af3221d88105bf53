// SPDX-License-Identifier: GPL-3.0-or-later
//
// The work that a failover loses because the storage had fallen behind, and what would relieve it.
//
// Events also wait for the flush timer, a snapshot, the end of a stall, or the close of an object.
// So a backlog is judged by the writer's busy period: its operations since it was last idle.
#ifndef RECOUP_MODELS_STORAGE_BACKLOG_H
#define RECOUP_MODELS_STORAGE_BACKLOG_H

#include "models/result.h"

struct model_world;

struct model_busy_period {
    int64_t start_ns;
    int64_t latency_ns, transfer_ns; // that the storage needed
    int64_t other_ns;                // that events waited for anything else
    int64_t flush_latency_ns;
    uint64_t flushes;
    uint64_t full_appends; // of at least the write buffer's size
    uint64_t bytes;
    uint64_t periodic_snapshots, periodic_bytes; // see struct model_waiting_event
};

struct model_backlog_verdict {
    uint32_t event; // the last that a fast storage would have stored; 0: there was no backlog
    uint32_t snapshot_event; // the last of those with a snapshot
    enum model_backlog_remedy remedy;
};

struct model_backlog {
    struct model_busy_period period;         // without the leader's last operation
    int64_t cpu_ns, latency_ns, transfer_ns; // of that operation, without faults
    struct model_backlog_verdict *verdicts;  // by incarnation; NULL before the first backlog
    uint32_t verdicts_capacity;
};

// Accounts for the `periodic_bytes` of an event.
static inline void backlog_count_snapshot(struct model_busy_period *period, uint64_t bytes)
{
    if (bytes > 0) {
        period->periodic_snapshots++;
        period->periodic_bytes += bytes;
    }
}

// The leader is about to issue an operation with these parts. w->storage still has the last one.
void backlog_operation(struct model_world *w, int64_t cpu_ns, int64_t latency_ns,
                       int64_t transfer_ns);
// The leader has just been given a snapshot that it asked for at that time.
void backlog_snapshot_arrived(struct model_world *w, int64_t asked_ns);
// The leader fails now. Its waiting events and its operation must still be there.
void backlog_judge(struct model_world *w);
// Fills result->io.backlog_loss_ns, once the ledger is settled.
void backlog_finish(struct model_world *w, struct model_result *result);

#endif
