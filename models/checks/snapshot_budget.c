// SPDX-License-Identifier: GPL-3.0-or-later
//
// The upper bound on snapshots (N6). N1 checks Flink's exact schedule. This bound also holds under
// the policies that postpone or repeat a snapshot.
#include "models/checks/internal.h"
#include "sim/time_units.h"

#include "sim/banned.h"

// These repeat what the manual promises, so that a change of the library's constants is noticed.
#define RETRY_FIRST_NS (10 * NS_PER_S)
#define RETRY_DOUBLINGS 3u

// Under these policies a timer asks again after a failure. Otherwise the next finish does.
static bool has_timer(const struct recoup_options *options)
{
    return options->policy[RECOUP_POLICY_SNAPSHOT_FAILURE] != 0 &&
           options->policy[RECOUP_POLICY_TRIM] != 0 && options->policy[RECOUP_POLICY_ORDER] != 0 &&
           options->policy[RECOUP_POLICY_RESET_EARLY] != 0;
}

void watch_budget_answer(struct model_world *w, const struct recoup_event *event)
{
    struct watch_budget *budget = &w->invariants.own->watch.budget;

    if (event->snapshot.failed) {
        budget->is_forced = budget->is_forced || !has_timer(&w->config->options);
    } else {
        budget->retries = 0;
    }
}

// A snapshot that has arrived may be saved only after the next request, which resets the delay. The
// delay is therefore checked one doubling behind.
static void check_delay(struct model_world *w)
{
    struct watch_budget *budget = &w->invariants.own->watch.budget;
    int64_t delay_ns = RETRY_FIRST_NS << (budget->retries > 0 ? budget->retries - 1 : 0);

    if (budget->has_request && w->now_ns - budget->requested_ns < delay_ns) {
        invariants_report(w, "N6", NULL,
                          "JobManager %u asks again for a snapshot after %lld ns, but the delay is "
                          "%lld ns",
                          w->master.incarnation, (long long)(w->now_ns - budget->requested_ns),
                          (long long)delay_ns);
    }
    budget->retries += budget->retries <= RETRY_DOUBLINGS ? 1 : 0;
}

void watch_check_budget(struct model_world *w, const struct recoup_event *event,
                        enum watch_request request)
{
    struct watch_budget *budget = &w->invariants.own->watch.budget;
    int64_t pause_ns = w->now_ns - budget->taken_ns;

    // A checkpoint can postpone the snapshot of a stage's end to a later finish.
    if (event->type == RECOUP_EVENT_SUBTASK_FINISHED) {
        struct recoup_stage state;

        recoup_stage(w->master.job, event->subtask_finished.stage, &state);
        budget->is_forced = budget->is_forced || state.finished == state.parallelism;
    }
    if (request == WATCH_REQUEST_NONE) {
        return;
    }
    if (event->type == RECOUP_EVENT_TIMER) {
        check_delay(w);
    }
    budget->requested_ns = w->now_ns;
    budget->has_request = true;
    if (request == WATCH_REQUEST_RETRY) {
        return;
    }
    if (!budget->is_forced && pause_ns < w->config->options.snapshot_min_pause_ns) {
        invariants_report(w, "N6", NULL,
                          "JobManager %u takes a snapshot %lld ns after the previous one, but the "
                          "snapshot pause is %lld ns",
                          w->master.incarnation, (long long)pause_ns,
                          (long long)w->config->options.snapshot_min_pause_ns);
    }
    budget->taken_ns = w->now_ns;
    budget->is_forced = false;
}
