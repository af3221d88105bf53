// SPDX-License-Identifier: GPL-3.0-or-later
//
// The time before the first fault.
//
// A run with faults and its twin without any are one until then,
// so it is simulated once: the twin saves its world where the first fault would strike, goes on to
// its end, and the run with faults takes the world up from there. Its fingerprint is that of a run
// in one go. A saved world is valid in its own process, for its arena and its loaded scenario.
//
// Many runs that differ only in when their faults strike (`branches`) have one trunk: each goes on
// from where the one before it left the trunk, if that was earlier, saves the world at its own
// first fault, and ends on its own branch.
#ifndef RECOUP_MODELS_PREFIX_H
#define RECOUP_MODELS_PREFIX_H

#include <stdbool.h>
#include <stdint.h>

struct model_config;
struct model_run_options;
struct model_world;
struct sim_arena;

struct model_prefix {
    bool branches;
    bool has_woken; // the last branch has reached its first fault
    // What a like run without faults took, to find a share of the makespan before it is known; 0:
    // not known. Kept from pair to pair by whoever makes many.
    int64_t expected_ns;
    struct model_world *world; // saved; NULL: none is
    int64_t at_ns;             // when; before: when it will be, INT64_MAX: no fault is due yet
    int64_t share_ns;          // the makespan that shares are taken of while it is not known
    uint64_t events;           // that had been handled when it was saved
    uint64_t scheduled;        // and that had been scheduled
    uint32_t used_options;     // the tracked ones that had been used
    bool watched;              // an observer saw them
    // Of the pair: how long the run without faults took, or the time that it was given.
    int64_t makespan_ns;
    int64_t horizon_ns; // of the pair, as in struct model_run_options
};

// Saves the world, whose library's job is part of it, in its arena. 0 or SIM_ENOMEM, which leaves
// the run as it was.
[[nodiscard]] int world_save(struct model_world *w);
// The world as it was saved, at its old address, for a run with these options; `config` is that of
// the save, but for its faults and unused options (tracked.h). NULL when none is saved.
struct model_world *world_restore(struct model_world *saved, struct sim_arena *arena,
                                  const struct model_config *config,
                                  const struct model_run_options *options);

// --- for models/ alone ---------------------------------------------------------------------------

// A run begins whose world is to be saved. 0 or SIM_ENOMEM.
[[nodiscard]] int prefix_begin(struct model_world *w);
// Whether the faults of such a run sleep at first.
bool prefix_sleeps(const struct model_run_options *options);
// A sleeping fault would strike at this time: the world is to be saved before it.
void prefix_strike(struct model_world *w, int64_t at_ns);
// That time has come (MODEL_EVENT_SAVE): saves the world, and on a branch wakes the faults.
void prefix_save(struct model_world *w);
// How long the run will take, roughly, for faults at a share of it; 0 when nobody wants to know.
int64_t prefix_expected_ns(const struct model_world *w);
// Takes note of what it took.
void prefix_learn(struct model_prefix *prefix, int64_t makespan_ns);

#endif
