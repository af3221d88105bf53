// SPDX-License-Identifier: GPL-3.0-or-later
//
// One run: the real recovery code among modelled masters, workers, file systems, networks and
// failures.
#ifndef RECOUP_MODELS_RUN_H
#define RECOUP_MODELS_RUN_H

#include "models/config.h"
#include "models/observe.h"
#include "models/prefix.h"
#include "models/result.h"
#include "models/steps/steps.h"
#include "sim/arena.h"
#include "sim/trace.h"

// Tracks of the trace (sim/trace.h). Lanes: master: the incarnation; store: 0 operations, 1 buffer
// fill (counter); faults: 0; job: stage; worker: the slot.
enum model_track {
    MODEL_TRACK_MASTER = 1,
    MODEL_TRACK_STORE = 2,
    MODEL_TRACK_FAULTS = 3,
    MODEL_TRACK_JOB = 4,
    MODEL_TRACK_WORKER = 1000 /* + worker */
};

// The names of the instants on the track of a worker.
#define MODEL_TRACE_SLOW "slow" // its argument is when the slowdown ends
#define MODEL_TRACE_BLOCKED "blocked"
#define MODEL_TRACE_UNBLOCKED "unblocked"

enum model_invariants { MODEL_INVARIANTS_ON, MODEL_INVARIANTS_OFF };

// What a run with a spread fault takes over from the run that has only the other faults.
struct model_span {
    int64_t duration_ns; // over which that fault is spread; 0: not known
    int64_t sufficient_wait_ns;
    uint32_t used_options;
};

struct model_run_options {
    enum model_invariants invariants;
    const struct sim_trace *trace; // NULL: none. Never changes a fingerprint
    bool without_faults;           // the fault-free twin of the run
    bool omits_fingerprint;        // it is then 0, which saves the time for hashing
    int64_t faultless_makespan_ns; // of that twin, for faults at a share of it; 0: not known
    int64_t horizon_ns;            // of a weighted start (faults/history.h); 0: that makespan
    struct model_span span;        // model_run finds it unless it is known
    bool without_spread_faults;    // the run that finds it
    uint64_t tie_seed; // 0: ties as the contract says; else a seeded permutation of them
    // Asked every few thousand events; true ends the run early (the command line's SIGINT). May be
    // NULL.
    bool (*interrupted)(void *context);
    void *interrupted_context;
    // Given the files of the event store as a new master would find them at the end of the run:
    // each in pieces from offset 0 on, an empty one as one piece of no bytes. May be NULL. Never
    // changes a fingerprint.
    void (*store_piece)(void *context, const char *name, uint64_t offset, const void *bytes,
                        size_t size);
    void *store_context;
    // The time before the first fault, which the run without faults saves, and the run with faults
    // takes up (models/prefix.h). NULL: each goes its whole way. Never changes the fingerprint of
    // the run with faults; the other one has none once it has saved.
    struct model_prefix *prefix;
    // Samples that runs share. May be NULL. Never changes a result.
    struct sim_law_memo *memo;
    // Watches the run event by event. NULL: nobody. Never changes a fingerprint.
    const struct model_observer *observer;
    // Receives the steps of the run. NULL: nobody does. Never changes a fingerprint.
    const struct model_steps_sink *steps;
};

// Runs `config` in `arena`, which is reset first, so that a second run in the same arena allocates
// nothing from the system. Fills `result` (zeroed by the caller or released before). Returns 0,
// SIM_ENOMEM, SIM_EINVAL (a config that the loader should have refused) or SIM_EINTERRUPTED; the
// result is then empty. A fault at a share of the makespan with faultless_makespan_ns = 0 is
// SIM_EINVAL.
[[nodiscard]] int model_run(const struct model_config *config,
                            const struct model_run_options *options, struct sim_arena *arena,
                            struct model_result *result);

// The run with its faults, after its twin, whose result, released by this, is in `result`: the
// twin's makespan is the one that the faults count by, and what its invariants found and no policy
// explains is among the findings of the run. Returns model_run's codes.
[[nodiscard]] int model_run_beside(const struct model_config *config,
                                   const struct model_run_options *options, struct sim_arena *arena,
                                   struct model_result *result);

#define MODEL_MAKESPAN_UNKNOWN (-1)

// The pair of runs that `recoup run` shows: first without faults (for delay, shares of the makespan
// and stop-at), then with them. Where the config has no faults only one run is made.
// `faultless_makespan_ns` may be NULL; it is MODEL_MAKESPAN_UNKNOWN when the run without faults did
// not come to its end (shares of the makespan are then shares of the time it was given). What an
// invariant finds in the run without faults, and no policy explains, is among the findings of
// `result`, too.
[[nodiscard]] int model_run_pair(const struct model_config *config,
                                 const struct model_run_options *options, struct sim_arena *arena,
                                 struct model_result *result, int64_t *faultless_makespan_ns);

// The bytes that a pair of runs needs for its slots alone, including the saved state.
// model_run_pair fails at once if they exceed the arena's limit.
uint64_t model_run_memory_floor(const struct model_config *config,
                                const struct model_run_options *options);

// The options for model_run to make the run again that the pair with these options showed: they had
// a prefix, so that it can be gone on from the first fault. Without that it goes its whole way.
struct model_run_options model_run_again(const struct model_config *config,
                                         const struct model_run_options *options);

// Whether the time of a fault depends on the fault-free makespan, as a share of it or through a
// weighted start.
bool model_needs_makespan(const struct model_config *config);
// Whether a fault is spread over a duration that other faults can lengthen.
bool model_needs_span(const struct model_config *config);
// Makes the run with only those other faults, which nobody watches. Returns model_run's codes.
[[nodiscard]] int model_run_for_span(const struct model_config *config,
                                     const struct model_run_options *options,
                                     struct sim_arena *arena, struct model_result *result);
// The span that the result of such a run gives.
struct model_span model_span_of(const struct model_result *result, int64_t faultless_makespan_ns);
// Whether a run can differ from its twin: it has faults, or its first master can lose a timer.
bool model_differs_from_twin(const struct model_config *config);

#endif
