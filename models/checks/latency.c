// SPDX-License-Identifier: GPL-3.0-or-later
//
// The bound on an event's latency while the storage is busy (S20). S17 covers an idle storage.
//
// The check follows one event at a time, from when it no longer waits for snapshots until it is
// appended. The commit after that makes it durable, so only earlier commits can add to its latency.
#include "models/checks/internal.h"

#include "sim/banned.h"

// These repeat what the manual promises, so that a change of the library's constants is noticed.
#define EARLIER_COMMITS 3
#define APPEND_TO_COMMIT_RATIO 8

static bool is_commit(enum recoup_action_type type)
{
    return type == RECOUP_ACTION_CREATE || type == RECOUP_ACTION_FLUSH ||
           type == RECOUP_ACTION_SYNC || type == RECOUP_ACTION_CLOSE;
}

// A snapshot times out only in a TIMER step, which the host may deliver late.
static bool awaits_snapshots(const struct model_world *w, const struct watch_latency *latency)
{
    int64_t timeout_ns = w->config->options.policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT];
    bool has_timed_out = timeout_ns > 0 && w->now_ns - latency->event.at_ns >= timeout_ns &&
                         recoup_deadline(w->master.job) > w->now_ns;

    return w->invariants.own->watch.points.incomplete > 0 && !has_timed_out;
}

static void count_commit(struct model_world *w, struct watch_latency *latency)
{
    int64_t duration_ns = w->now_ns - latency->issued_ns;
    int64_t longest_commit_ns = 0;

    latency->commits_ns += duration_ns;
    if (duration_ns > latency->longest_ns[latency->operation]) {
        latency->longest_ns[latency->operation] = duration_ns;
    }
    for (unsigned type = 0; type <= RECOUP_ACTION_REMOVE; type++) {
        longest_commit_ns += latency->longest_ns[type];
    }

    int64_t others_ns = w->now_ns - latency->ready_ns - latency->commits_ns;
    int64_t excess_ns = latency->commits_ns - others_ns / APPEND_TO_COMMIT_RATIO;
    if (excess_ns / EARLIER_COMMITS > longest_commit_ns) {
        latency->has_violation = true;
        invariants_report(
            w, "S20", NULL,
            "JobManager %u lets event %llu wait for over %d commits of earlier events",
            w->master.incarnation, (unsigned long long)latency->event.number, EARLIER_COMMITS);
    }
}

void watch_latency_step(struct model_world *w, const struct recoup_event *event,
                        const struct recoup_stats *stats)
{
    const struct watch_writer *writer = &w->invariants.own->watch.writer;
    struct watch_latency *latency = &w->invariants.own->watch.audit.latency;

    if (latency->has_violation) {
        return;
    }
    if (!stats->protected_now || writer->appended >= latency->event.number) {
        *latency = (struct watch_latency){.event = {stats->events_accepted, w->now_ns}};
    }
    if (latency->is_ready && latency->is_busy && event->type != RECOUP_EVENT_IO) {
        return; // the same operation is still under way
    }
    if (latency->is_ready && latency->is_busy && is_commit(latency->operation)) {
        count_commit(w, latency);
    }
    if (!latency->is_ready && !awaits_snapshots(w, latency)) {
        latency->is_ready = true;
        latency->ready_ns = w->now_ns;
    }
    latency->is_busy = writer->is_busy;
    latency->operation = writer->operation.type;
    latency->issued_ns = w->now_ns;
}
