// SPDX-License-Identifier: GPL-3.0-or-later
//
// Checks that only watch the steps of the leading master and keep their own state: what a replay
// consumed (replay_totals.c), removals (removals.c), the life of snapshots (restores.c and
// snapshot_budget.c), and the reach of resets (closure.c).
#ifndef RECOUP_MODELS_CHECKS_WATCH_H
#define RECOUP_MODELS_CHECKS_WATCH_H

#include "models/world.h"

// A snapshot of one coordinator that a master asked for.
struct watch_snapshot {
    uint64_t digest; // of its content; 0: not delivered
    uint32_t incarnation;
    uint32_t id; // the library's
    uint32_t coordinator;
    uint32_t attempt; // whose finish it belongs to
    uint32_t event;   // of that finish
};

struct watch_restores {
    struct sim_chunks snapshots; // struct watch_snapshot
    uint64_t *restored;          // by coordinator: the digest that this master restored; 0: none
    uint32_t failed_event;       // this master's last event with a failed snapshot; 0: none
};

struct watch_budget {
    int64_t taken_ns; // this master's last snapshot
    bool is_forced;   // the next snapshot need not wait for the pause
};

struct watch_closure {
    uint64_t takings_seen;
    uint64_t *edge_seen; // by edge: takings_seen after the last check of all its consumers
};

struct invariant_watch {
    uint32_t loss_reports; // RECORDS_LOST actions of this master
    struct watch_restores restores;
    struct watch_budget budget;
    struct watch_closure closure;
};

// --- watch.c: the hooks --------------------------------------------------------------------------

// Allocates the state. Out of memory sets w->error.
void watch_init(struct model_world *w);
// After each step, before its actions are carried out.
void watch_step(struct model_world *w, const struct recoup_event *event,
                const struct recoup_update *update);
// At RECOVERED. `is_comparable`: the independent reader has read what this master replayed.
void watch_recovered(struct model_world *w, bool is_comparable);

// --- the checks ----------------------------------------------------------------------------------

// S4 and S6, at RECOVERED.
void watch_check_replay_totals(struct model_world *w);
// S14, for a REMOVE action.
void watch_check_removal(struct model_world *w, const struct recoup_action *action);
// Records a TAKE_SNAPSHOT action that the finish `event` caused.
void watch_snapshot_requested(struct model_world *w, const struct recoup_event *event,
                              const struct recoup_update *update,
                              const struct recoup_action *action);
// Records a SNAPSHOT event.
void watch_snapshot_delivered(struct model_world *w, const struct recoup_event *event);
// Records a RESTORE_COORDINATOR action.
void watch_snapshot_restored(struct model_world *w, const struct recoup_action *action);
// N5, after each step.
void watch_check_failed_snapshot(struct model_world *w);
// N2, at RECOVERED.
void watch_check_restored_snapshots(struct model_world *w);
// N3, at RECOVERED.
void watch_check_restored_splits(struct model_world *w);
// N6, after a step that reported a finish of `stage`.
void watch_check_budget(struct model_world *w, uint32_t stage, bool takes_snapshot);
// T2, for the resets that were carried out since the last call.
void watch_check_closure(struct model_world *w);

#endif
