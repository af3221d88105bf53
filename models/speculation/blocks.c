// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's blocklist. Every check blocks the node of each slow attempt again, so a block ends one
// block duration after the last check that saw such an attempt. Running attempts continue there.
#include <string.h>

#include "models/world.h"

#include "sim/banned.h"

static uint32_t workers_per_node(const struct model_world *w)
{
    return w->config->cluster.workers_per_node > 0 ? w->config->cluster.workers_per_node : 1;
}

bool blocks_has_worker(const struct model_world *w, uint32_t worker)
{
    return w->speculation.nodes[worker / workers_per_node(w)].is_blocked;
}

static void set_blocked(struct model_world *w, uint32_t node, bool is_blocked)
{
    const uint32_t first = node * workers_per_node(w);

    SIM_ASSERT(w->speculation.nodes[node].is_blocked != is_blocked);
    w->speculation.nodes[node].is_blocked = is_blocked;
    if (w->steps != NULL) {
        steps_write(w, "block node=%" PRIu32 " is-blocked=%d", node, is_blocked);
    }
    for (uint32_t i = first; i - first < workers_per_node(w) && i < w->config->cluster.workers;
         i++) {
        const struct model_worker *worker = &w->workers.list[i];

        sim_trace_instant(w->options->trace, MODEL_TRACK_WORKER + i, 0,
                          is_blocked ? MODEL_TRACE_BLOCKED : MODEL_TRACE_UNBLOCKED, w->now_ns);
        if (is_blocked) {
            schedule_worker_gone(w, i);
        } else if (worker->usable && worker->registered == w->master.incarnation) {
            schedule_worker_usable(w, i);
        }
    }
}

void blocks_hold(struct model_world *w, uint32_t worker)
{
    const uint32_t node = worker / workers_per_node(w);
    struct model_node_block *block = &w->speculation.nodes[node];

    block->n_slow++;
    if (w->config->speculation.block_ns > 0 && !block->is_blocked) {
        w->speculation.blocked_ns = w->now_ns;
        set_blocked(w, node, true);
    }
}

void blocks_release(struct model_world *w, uint32_t worker)
{
    const struct model_speculation *config = &w->config->speculation;
    const uint32_t node = worker / workers_per_node(w);
    struct model_node_block *block = &w->speculation.nodes[node];

    SIM_ASSERT(block->n_slow > 0);
    if (--block->n_slow > 0 || !block->is_blocked || w->speculation.has_lost_timer ||
        !w->master.running) {
        return;
    }
    // The timer that ends blocks has the interval of the checks, and starts just before them.
    const int64_t after_ns = w->speculation.checked_ns == w->now_ns ? w->now_ns + 1 : w->now_ns;
    const int64_t seen_ns = speculation_tick_ns(w, after_ns) - config->check_interval_ns;
    const int64_t until_ns = seen_ns + config->block_ns;
    block->until_ns = speculation_tick_ns(w, until_ns > w->now_ns ? until_ns : w->now_ns);
    if (block->until_ns < SIM_LAW_MAX) {
        world_push(w, block->until_ns, MODEL_EVENT_BLOCK_END, node, w->master.incarnation);
    }
}

void blocks_expire(struct model_world *w, uint32_t node, uint64_t incarnation)
{
    const struct model_node_block *block = &w->speculation.nodes[node];

    if (incarnation == w->master.incarnation && w->master.running && block->is_blocked &&
        block->n_slow == 0 && block->until_ns <= w->now_ns) {
        set_blocked(w, node, false);
    }
}

void blocks_clear(struct model_world *w)
{
    memset(w->speculation.nodes, 0, w->config->cluster.workers * sizeof(*w->speculation.nodes));
}

bool blocks_stall_job(const struct model_world *w)
{
    if (!w->speculation.has_lost_timer || !w->master.running ||
        (w->schedule.ready.count == 0 && !copies_have_heir(w))) {
        return false;
    }
    for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
        const bool is_gone = !w->workers.list[i].alive && w->config->cluster.restart_never;

        if (!blocks_has_worker(w, i) && !is_gone) {
            return false;
        }
    }
    return w->workers.n_alive > 0 || !w->config->cluster.restart_never;
}

// A batch job's slot request waits without a limit while the job has any slot at all.
static bool has_busy_slot(const struct model_world *w)
{
    const size_t slots = (size_t)w->config->cluster.workers * w->config->cluster.slots;

    for (size_t i = 0; i < slots; i++) {
        if (w->workers.slot_attempt[i] != MODEL_NONE) {
            return true;
        }
    }
    return false;
}

// With restarts, the job requests its slots again and again, and so hangs.
void blocks_await_slots(struct model_world *w)
{
    if (!w->speculation.awaits_slots && blocks_stall_job(w) && !has_busy_slot(w) &&
        world_option(w, MODEL_OPTION_RESTART_KIND) == MODEL_RESTART_NONE) {
        w->speculation.awaits_slots = true;
        world_push(w, w->now_ns + w->config->timeouts.slot_request_ns, MODEL_EVENT_SLOT_TIMEOUT, 0,
                   w->master.incarnation);
    }
}

void blocks_fail_job(struct model_world *w, uint64_t incarnation)
{
    if (incarnation == w->master.incarnation && blocks_stall_job(w)) {
        world_end_badly(w, MODEL_JOB_FAILED,
                        incident_now(w, MODEL_INCIDENT_SLOTS_REFUSED, MODEL_ROOT_SPECULATION_HANG));
    }
}
