// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's restart after a task failure (RestartPipelinedRegionFailoverStrategy, DefaultScheduler).
// A failure cancels its subtasks at once, but resets them only after the restart delay. Until then,
// a finished one keeps its partition, its splits and its place in the event log. A later failure
// takes over those subtasks that it needs too. librecoup is told only of the reset itself.
#ifndef RECOUP_MODELS_MASTER_REGIONS_H
#define RECOUP_MODELS_MASTER_REGIONS_H

#include <stdbool.h>
#include <stdint.h>

#include "recovery/recoup.h"
#include "sim/arena.h"

struct model_world;
struct model_region; // a subtask; in a batch job, each is a region of its own

struct model_regions {
    struct model_region *list;   // by gid; NULL until the first failure
    uint32_t *visited;           // gids, in the order of the present search
    uint32_t n_visited;
    uint8_t *crossed;            // by edge: the directions in which that search has crossed it
    struct recoup_range *ranges; // of the restart that librecoup is told of
    struct sim_chunks restarts;  // of the present master
    uint32_t first_open;         // all restarts before it are over
    uint32_t n_pending;          // subtasks that wait for a restart
    uint32_t confirmations;      // how often the master has heard of cancellations
    int64_t confirmed_ns;        // the last time
    bool is_resetting;           // librecoup's next reset is such a restart
    uint32_t reset;              // its id
};

// Whether the master restarts in this way. With the profile hardened, and with the policies that
// change a reset, librecoup decides instead (failover.c).
bool regions_apply(const struct model_world *w);
// The active attempt of a subtask has failed. `missing` is as in master_attempt_failed.
void regions_fail(struct model_world *w, uint32_t gid, uint64_t missing);
// A global failure restarts all subtasks of the initialized stages.
void regions_fail_all(struct model_world *w);
// The restart delay after a failed recovery is over: resets all initialized stages in one record.
void regions_start_over(struct model_world *w);
// Events: cancellations are confirmed, or a restart delay is over.
void regions_canceled(struct model_world *w);
void regions_delay_over(struct model_world *w);
// Carries out librecoup's RESET_SUBTASKS while `is_resetting` is set.
void regions_reset(struct model_world *w, const struct recoup_action *action);
// The master dies or the job fails, so the restarts never happen.
void regions_abandon(struct model_world *w);
// When the subtask is to be restarted; -1 if it waits for no restart.
int64_t regions_restart_ns(const struct model_world *w, uint32_t gid);

#endif
