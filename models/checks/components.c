// SPDX-License-Identifier: GPL-3.0-or-later
//
// Follows the requests to each component that takes snapshots, and its answers. The components are
// the coordinators, and after them the shuffle master.
#include "models/checks/internal.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

static uint32_t index_of(const struct model_world *w, uint32_t coordinator)
{
    return coordinator == RECOUP_SHUFFLE ? w->coordinators.count : coordinator;
}

const char *watch_component_name(const struct model_world *w, uint32_t index)
{
    return index < w->coordinators.count ? w->config->stages[w->coordinators.list[index].stage].name
                                         : "the shuffle master";
}

uint32_t watch_component_needed(const struct model_world *w, uint32_t index)
{
    const struct watch_points *points = &w->invariants.own->watch.points;

    if (index == w->coordinators.count) {
        return points->last_needed;
    }
    uint32_t stage = w->coordinators.list[index].stage;
    return w->config->stages[stage].coordinator.batch_snapshot ? points->stages[stage].needed : 0;
}

bool watch_snapshot_fits(const struct model_world *w, uint64_t bytes)
{
    return bytes + (RECOUP_EVENT_SIZE_MAX - RECOUP_SNAPSHOT_MAX) <=
           model_record_bytes_max(w->config);
}

bool watch_component_asked(struct model_world *w, const struct recoup_action *action)
{
    struct watch_points *points = &w->invariants.own->watch.points;
    struct watch_component *component =
        &points->components[index_of(w, action->take_snapshot.coordinator)];
    bool had_failed = component->has_failed;

    component->requested = action->take_snapshot.snapshot;
    component->has_failed = false;
    points->changes++;
    return had_failed;
}

void watch_component_answered(struct model_world *w, const struct recoup_event *event)
{
    struct watch_points *points = &w->invariants.own->watch.points;
    uint32_t index = index_of(w, event->snapshot.coordinator);
    struct watch_component *component = &points->components[index];

    if (event->snapshot.failed) {
        component->has_failed = true;
    } else if (!watch_snapshot_fits(w, event->snapshot.size)) {
        points->n_oversize += component->is_oversize ? 0 : 1;
        component->is_oversize = true;
    } else if (event->snapshot.snapshot > component->delivered) {
        if (points->needed != NULL && watch_component_needed(w, index) > component->delivered) {
            points->new_snapshots++;
        }
        component->delivered = event->snapshot.snapshot;
        points->changes++;
    }
}

bool watch_fills_checkpoint(const struct model_world *w)
{
    return recoup__job_in_checkpoint(w->master.job) &&
           !recoup__job_postpones_checkpoint(w->master.job);
}
