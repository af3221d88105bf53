// SPDX-License-Identifier: GPL-3.0-or-later
//
// The ways to use librecoup that Flink's master has no need for, but another engine may have
// (struct model_engine): payloads, limits, throttling, repeated events and a lack of memory.
#ifndef RECOUP_MODELS_ENGINE_H
#define RECOUP_MODELS_ENGINE_H

#include "recovery/recoup.h"
#include "sim/arena.h"

struct model_world;

// The entities of MODEL_STREAM_ENGINE.
enum model_engine_draw {
    ENGINE_DRAW_SNAPSHOT_TIME,
    ENGINE_DRAW_SNAPSHOT_FAILURE,
    ENGINE_DRAW_ALLOCATION,
    ENGINE_DRAW_DUPLICATE,
    ENGINE_DRAW_CLEAN_UP,
    ENGINE_DRAW_NO_ANSWER,
    ENGINE_DRAW_LATE_TIMER,
    ENGINE_DRAW_ADOPTION_LOSS,
    ENGINE_DRAWS
};

struct model_engine_state {
    uint64_t draws[ENGINE_DRAWS];
    uint8_t *payload;            // of the last call of engine_payload
    struct recoup_range *failed; // scratch, with room for each subtask
    struct sim_chunks deferred;  // uint32_t: the attempts whose finish waits for the throttle
    bool is_throttled;
    bool may_fail_allocation; // only in the first try of a call, so that the second succeeds
};

// Allocates the state. Out of memory sets w->error.
void engine_init(struct model_world *w);
// Draws whether something with this probability happens. A probability of 0 makes no draw.
bool engine_happens(struct model_world *w, enum model_engine_draw draw, int64_t probability_nano);
// Draws how long the next snapshot takes.
int64_t engine_snapshot_ns(struct model_world *w);

// Draws when the timer for a deadline fires.
int64_t engine_timer_ns(struct model_world *w, int64_t deadline_ns);

// Returns the configuration of a master's job, which points to *graph.
struct recoup_config engine_config(struct model_world *w, uint32_t incarnation,
                                   struct recoup_graph *graph);

// Calls recoup_create() for a master, and returns its code.
[[nodiscard]] int engine_create(struct model_world *w, uint32_t incarnation,
                                struct recoup_job **job);
// Calls recoup_step(), and again if an allocation was made to fail. Returns false, with w->error
// set, if the simulation itself is out of memory.
bool engine_step(struct model_world *w, struct recoup_job *job, const struct recoup_event *event,
                 struct recoup_update *update);
// Sometimes steps the event that the leading master has just handled once more, as after a retried
// message. That invalidates the last update.
void engine_duplicate(struct model_world *w, const struct recoup_event *event);

// The payload of an attempt, which is valid until the next call. NULL if there are no payloads.
const uint8_t *engine_payload(struct model_world *w, uint32_t attempt);

// Handles THROTTLE. When it ends, the deferred finishes are reported again in their order.
void engine_throttle(struct model_world *w, bool on);
// Defers the finish of an attempt until the throttle ends.
void engine_defer_finish(struct model_world *w, uint32_t attempt);

#endif
