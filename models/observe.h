// SPDX-License-Identifier: GPL-3.0-or-later
//
// Watching a run event by event: what `recoup diff` and `recoup explain` are made from. Nobody
// watches a usual run, which then pays one comparison an event and one a draw. Watching never
// changes a fingerprint.
//
// Causes need no field in the queue: an event's sequence says how many events had been scheduled
// before it, so the event that scheduled it is the one during which that count was reached.
#ifndef RECOUP_MODELS_OBSERVE_H
#define RECOUP_MODELS_OBSERVE_H

#include <stdint.h>

#include "models/result.h"
#include "recovery/recoup.h"
#include "sim/event.h"
#include "sim/fingerprint.h"

#define MODEL_STREAMS 29u // streams are numbered from 1 to 28

// The last draw of a stream.
struct model_draw {
    uint64_t count; // draws of the stream so far that were seen
    uint64_t entity;
    uint64_t n;
    int64_t value; // what its law made of it
};

// Whom an event is about. UINT32_MAX where it does not apply.
struct model_subject {
    uint32_t stage;
    uint32_t subtask;
    uint32_t attempt; // n-th of its subtask, from 0
    uint32_t worker;
};

// One event that has been handled.
struct model_step {
    uint64_t number; // from 1; the event number of findings
    struct sim_event event;
    struct model_subject subject;
    uint64_t scheduled_before; // events that had been scheduled when its handling began
    uint64_t scheduled;        // and when it had ended
    const struct sim_fingerprint *fingerprint; // this event included
    const struct model_draw *draws;            // MODEL_STREAMS, by stream
};

// A decision that discarded the work of an attempt, or (`regained`) took that back.
struct model_loss {
    uint64_t number; // of the event during which it was decided
    int64_t time_ns;
    struct model_subject subject;
    enum model_cause cause;
    uint32_t attempt; // its index among all attempts of the run
    int64_t start_ns;
    int64_t ns; // of slot time
    bool regained;
};

// Why a worker no longer has a partition.
enum model_drop_reason {
    MODEL_DROP_ORDERED,    // a master released it
    MODEL_DROP_KILLED,     // the worker's process ended
    MODEL_DROP_DISCONNECT, // the connection to the master ended in a way that keeps nothing
    MODEL_DROP_NEW_LEADER, // the worker found a new master before it missed the old one
    MODEL_DROP_TIMER,      // the registration timeout expired although the worker had reconnected
    MODEL_DROP_EXPIRED,    // it expired while the worker had no master
    MODEL_DROP_REASONS
};

// The deletion of an attempt's partition. The work counts as lost only when a master needs it.
struct model_drop {
    uint64_t number; // of the event during which it was deleted
    int64_t time_ns;
    uint32_t attempt; // as in model_loss
    enum model_drop_reason reason;
    enum model_root_cause root; // unknown if the partition was no longer needed
};

// A fault that struck.
struct model_strike {
    uint64_t number; // of the event during which it struck
    int64_t time_ns;
    uint32_t fault;
    uint32_t worker; // UINT32_MAX: the master, or the store
};

// A failure on which the restart strategy decided.
struct model_restart_decision {
    uint64_t number; // of the event during which it decided
    int64_t time_ns;
    int64_t due_ns; // of the restart
    enum model_incident incident;
    uint32_t attempts; // restarts that the present master has counted against its limit
    bool is_allowed;
};

// Sees each event of the run once, in order.
// A call of recoup_step().
struct model_library_step {
    const struct recoup_job *job;
    bool is_deposed; // the job belongs to a master that has lost its leadership
    int64_t now_ns;
    const struct recoup_event *event;
    const struct recoup_update *update; // NULL before the call
    int code;                           // that the call returned
};

struct model_observer {
    void *context;
    void (*step)(void *context, const struct model_step *step);
    void (*lost)(void *context, const struct model_loss *loss);       // may be NULL
    void (*struck)(void *context, const struct model_strike *strike); // may be NULL
    void (*dropped)(void *context, const struct model_drop *drop);    // may be NULL
    void (*decided)(void *context, const struct model_restart_decision *decision); // may be NULL
    // The partition of a finished attempt is found missing. `lost` follows at its restart. May be
    // NULL.
    void (*missed)(void *context, const struct model_loss *loss);
    // A reader begins to wait for the partitions of a frozen worker. May be NULL.
    void (*stalled)(void *context, const struct model_subject *reader);
    // Called before each step of librecoup, which may never return, and after it. May be NULL.
    void (*library)(void *context, const struct model_library_step *step);
    // The run goes on behind so many events: what was seen of these stands, what was seen of later
    // ones does not. 0: it begins. With this the time before the first fault is simulated once, as
    // for a run that nobody watches (models/prefix.h): the run without faults is watched until its
    // world is saved, and the one with faults from there on. NULL: each run that is watched goes
    // its whole way.
    void (*begin)(void *context, uint64_t events);
};

// What the `entity` of an event of this kind is.
enum model_entity { MODEL_ENTITY_ATTEMPT, MODEL_ENTITY_WORKER, MODEL_ENTITY_OTHER };

// "FINISH_REPORT", "the report of a finish reaches the master"; "UNKNOWN" beyond the known kinds.
const char *model_event_name(uint32_t kind);
const char *model_event_meaning(uint32_t kind);
// The kind of that name; UINT32_MAX if there is none.
uint32_t model_event_kind_named(const char *name);
// "duration", "deploy"; "" for a number that is no stream.
const char *model_stream_name(uint32_t stream);

// --- for models/ alone ---------------------------------------------------------------------------

struct model_world;

// The world's run begins, or goes on from where it was saved.
void observe_begin(const struct model_observer *observer, uint64_t events);
// world_dispatch for an observed run.
void observe_dispatch(struct model_world *w, const struct sim_event *event);
// Calls recoup_step() at the current time and shows the step to the observer, if there is one.
[[nodiscard]] int observe_library_step(struct model_world *w, struct recoup_job *job,
                                       const struct recoup_event *event,
                                       struct recoup_update *update);
void observe_draw(struct model_world *w, uint32_t stream, uint64_t entity, uint64_t n,
                  int64_t value);
void observe_loss(struct model_world *w, uint32_t attempt, enum model_cause cause, bool regained);
void observe_missing(struct model_world *w, uint32_t attempt);
void observe_drop(struct model_world *w, uint32_t attempt, enum model_drop_reason reason,
                  enum model_root_cause root);
void observe_strike(struct model_world *w, uint32_t fault, uint32_t worker);
// Reports an attempt that begins to wait for a frozen worker.
void observe_stall(struct model_world *w, uint32_t attempt);
// Reports the decision of the restart strategy on a failure.
void observe_restart(struct model_world *w, enum model_incident incident, bool is_allowed);

#endif
