// SPDX-License-Identifier: GPL-3.0-or-later
//
// The upper bound on snapshots (N6). N1 checks Flink's exact schedule. This bound also holds under
// the policies that postpone or repeat a snapshot.
#include "models/checks/internal.h"
#include "sim/banned.h"

void watch_check_budget(struct model_world *w, const struct recoup_event *event,
                        bool takes_snapshot)
{
    struct watch_budget *budget = &w->invariants.own->watch.budget;
    int64_t pause_ns = w->now_ns - budget->taken_ns;

    // A checkpoint can postpone the snapshot of a stage's end to a later finish.
    if (event->type == RECOUP_EVENT_SUBTASK_FINISHED) {
        struct recoup_stage state;

        recoup_stage(w->master.job, event->subtask_finished.stage, &state);
        budget->is_forced = budget->is_forced || state.finished == state.parallelism;
    }
    if (!takes_snapshot) {
        return;
    }
    if (!budget->is_forced && pause_ns < w->config->options.snapshot_min_pause_ns) {
        invariants_report(w, "N6", NULL,
                          "JobManager %u takes a snapshot %lld ns after the previous one, but the "
                          "snapshot pause is %lld ns",
                          w->master.incarnation, (long long)pause_ns,
                          (long long)w->config->options.snapshot_min_pause_ns);
    }
    *budget = (struct watch_budget){.taken_ns = w->now_ns};
}
