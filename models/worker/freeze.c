// SPDX-License-Identifier: GPL-3.0-or-later
//
// Workers that hang. Nothing of a frozen process is lost: its tasks end later, and what was sent to
// it waits. It matters when others go on meanwhile: a master may take it for dead after a heartbeat
// timeout, or wait in vain for what it holds.
#include "models/world.h"

#include "sim/banned.h"

void worker_freeze(struct model_world *w, uint32_t worker, int64_t lasts_ns)
{
    struct model_worker *self = &w->workers.list[worker];
    uint32_t slots = w->config->cluster.slots;

    SIM_ASSERT(lasts_ns >= 0);
    if (!self->alive || self->frozen || w->ended)
        return;
    self->thaws_ns = w->now_ns + lasts_ns;
    for (uint32_t slot = 0; slot < slots; slot++) {
        uint32_t index = w->workers.slot_attempt[(size_t)worker * slots + slot];
        if (index == MODEL_NONE || world_attempt(w, index)->state != MODEL_ATTEMPT_RUNNING)
            continue;
        // Its planned end, or next request, already allows for the wait for other frozen workers.
        int64_t added_ns = self->thaws_ns - inputs_wait_end_ns(w, index);
        world_attempt(w, index)->end_ns += added_ns > 0 ? added_ns : 0;
    }
    self->frozen = true;
    w->workers.freezes++;
    if (self->thaws_ns > w->workers.last_thaw_ns)
        w->workers.last_thaw_ns = self->thaws_ns;
    inputs_worker_froze(w, worker);
    worker_silence_unnoticed(w, worker);
    world_push(w, self->thaws_ns, MODEL_EVENT_THAW, worker, self->deaths);
    SIM_ASSERT(self->thaws_ns >= w->now_ns);
}

// It learns in their order what had happened: that its leader is gone, and who leads now.
void worker_thaw(struct model_world *w, uint32_t worker)
{
    struct model_worker *self = &w->workers.list[worker];
    bool given_up = self->connected && self->leader == w->master.incarnation &&
                    self->registered != w->master.incarnation;

    SIM_ASSERT(self->alive && self->frozen);
    self->frozen = false;
    self->awake_ns = w->now_ns;
    if (self->connected && given_up)
        worker_disconnect(w, worker, w->config->worker_policy.recovery_enabled, self->disruption);
    else if (self->connected && self->told)
        worker_notices_loss(w, worker);
    // Its overdue timer fires before it reads the waiting heartbeats. It then fails its tasks and
    // disconnects, which the master handles like a timeout of its own (DefaultHeartbeatMonitor).
    if (self->timed_out && self->connected)
        world_push(w, w->now_ns, MODEL_EVENT_WORKER_DEAD_NOTICED, worker, self->registrations);
    self->told = false;
    inputs_worker_thawed(w);
    if (w->workers.published != 0 && w->workers.published != self->refused_by &&
        (!self->connected || self->leader != w->workers.published))
        worker_leader_seen(w, worker, w->workers.published);
    self->refused_by = 0;
    SIM_ASSERT(!self->frozen);
}

bool worker_puts_off(struct model_world *w, const struct sim_event *event)
{
    const struct model_worker *self = &w->workers.list[event->entity];
    bool its_own = event->kind == MODEL_EVENT_WORKER_ASKED ||
                   event->kind == MODEL_EVENT_WORKER_NOTICE ||
                   event->kind == MODEL_EVENT_WORKER_RETENTION ||
                   event->kind == MODEL_EVENT_WORKER_REGISTER ||
                   event->kind == MODEL_EVENT_MASTER_GOODBYE;

    SIM_ASSERT(event->entity < w->config->cluster.workers);
    if (!self->frozen || !its_own)
        return false;
    SIM_ASSERT(self->thaws_ns >= w->now_ns);
    // A registration with an earlier leader says nothing about the present one.
    const bool reaches_leader =
        event->kind == MODEL_EVENT_WORKER_REGISTER && (uint32_t)event->arg == w->workers.published;
    int64_t at_ns = reaches_leader ? worker_takes_refusal_ns(w, event->entity) : self->thaws_ns;
    world_push(w, at_ns, (enum model_event_kind)event->kind, event->entity, event->arg);
    return true;
}
