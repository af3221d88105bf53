// SPDX-License-Identifier: GPL-3.0-or-later
//
// When snapshots are taken (N1). A skipped snapshot loses work but leaves the log consistent, so
// the checks of the replay cannot see it.
#include "models/checks/internal.h"
#include "sim/banned.h"

// Checkpoints postpone snapshots. Adoption and skipped snapshots force the next one.
static bool has_fixed_schedule(const struct recoup_options *options)
{
    return options->recovery_enabled && options->policy[RECOUP_POLICY_ON_ERROR] == 0 &&
           options->policy[RECOUP_POLICY_COMPACTION] == 0 &&
           options->policy[RECOUP_POLICY_LATE_REPORT] == 0 &&
           options->policy[RECOUP_POLICY_SNAPSHOT_FAILURE] == 0;
}

void invariants_check_snapshot(struct model_world *w, uint32_t stage,
                               const struct recoup_update *update)
{
    if (!has_fixed_schedule(&w->config->options)) {
        return;
    }
    struct invariant_incarnation *master = invariant_incarnation_of(w, w->master.incarnation);
    struct recoup_stage state;
    bool is_taken = false;

    for (uint32_t i = 0; i < update->n_actions; i++) {
        is_taken = is_taken || update->actions[i].type == RECOUP_ACTION_TAKE_SNAPSHOT;
    }
    recoup_stage(w->master.job, stage, &state);
    bool is_last = state.finished == state.parallelism;
    bool is_due =
        is_last || w->now_ns - master->snapshot_ns >= w->config->options.snapshot_min_pause_ns;

    // The pause before a master's first snapshot depends on the uptime of its host.
    if ((is_last || master->has_snapshot) && is_taken != is_due) {
        invariants_report(w, "N1", NULL, "JobManager %u %s when a subtask of stage %s finishes",
                          w->master.incarnation,
                          is_due ? "skips a snapshot that is due" : "takes a snapshot too early",
                          w->config->stages[stage].name);
    }
    if (is_taken) {
        master->has_snapshot = true;
        master->snapshot_ns = w->now_ns;
    }
}
