// SPDX-License-Identifier: GPL-3.0-or-later
//
// Compares what a replay consumed and reported with the independent reader (S4, S6). S3 compares
// only the resulting state, which hides a lost record that a later one overrides.
// Also compares the library's own counts with its entries (S3).
#include "models/checks/internal.h"
#include "recovery/counts.h"
#include "sim/banned.h"

static void check_tail(struct model_world *w, const struct recoup_stats *stats)
{
    uint32_t reports = w->invariants.own->watch.loss_reports;

    if (reports > 1 || (reports == 0 && w->invariants.reference->ends_torn)) {
        invariants_report(w, "S4", NULL, "JobManager %u reports a damaged end of the log %u times",
                          w->master.incarnation, reports);
    } else if (w->invariants.reference->ends_torn && stats->records_damaged == 0) {
        invariants_report(w, "S4", NULL,
                          "JobManager %u does not count the torn end of the log as damage",
                          w->master.incarnation);
    }
}

// If only the end of the log is torn, RECORDS_LOST names the last record before it.
static void check_loss_position(struct model_world *w)
{
    const struct model_reference *reference = w->invariants.reference;
    const struct invariant_watch *watch = &w->invariants.own->watch;
    const int64_t *policy = w->config->options.policy;

    // Without fencing, the masters number their files together, so a gap can be the first loss.
    if (watch->loss_reports == 1 && reference->ends_torn && reference->damaged == 1 &&
        policy[RECOUP_POLICY_FRAMING] != 0 && policy[RECOUP_POLICY_FENCING] != 0 &&
        (watch->loss_epoch != reference->last_epoch ||
         watch->loss_event != reference->last_event)) {
        invariants_report(w, "S4", NULL,
                          "JobManager %u reports the log as read up to event %llu of epoch %llu, "
                          "instead of event %llu of epoch %llu",
                          w->master.incarnation, (unsigned long long)watch->loss_event,
                          (unsigned long long)watch->loss_epoch,
                          (unsigned long long)reference->last_event,
                          (unsigned long long)reference->last_epoch);
    }
}

static void check_consumed(struct model_world *w, const struct recoup_stats *stats)
{
    const struct model_reference *reference = w->invariants.reference;
    // A reader also reads damaged bytes, and with fencing it reads the head of a file twice.
    bool is_exact =
        reference->damaged == 0 && w->config->options.policy[RECOUP_POLICY_FENCING] == 0;

    if (stats->events_replayed != reference->records || stats->replay_bytes < reference->bytes ||
        (is_exact && stats->replay_bytes != reference->bytes)) {
        invariants_report(w, "S6", NULL,
                          "JobManager %u replays %llu records from %llu bytes, but the log has "
                          "%llu records in %llu bytes",
                          w->master.incarnation, (unsigned long long)stats->events_replayed,
                          (unsigned long long)stats->replay_bytes,
                          (unsigned long long)reference->records,
                          (unsigned long long)reference->bytes);
    }
}

void watch_check_counts(struct model_world *w, const struct recoup_job *job)
{
    const char *count = recoup__job_wrong_count(job);

    if (count != NULL) {
        invariants_report(w, "S3", NULL, "%sJobManager %u has a wrong count of %s",
                          job == w->master.job ? "" : "a successor of ", w->master.incarnation,
                          count);
    }
}

void watch_check_replay_totals(struct model_world *w)
{
    struct recoup_stats stats;

    SIM_ASSERT(w->invariants.reference->read);
    recoup_stats(w->master.job, &stats);
    check_tail(w, &stats);
    check_loss_position(w);
    check_consumed(w, &stats);
    if (w->config->options.policy[RECOUP_POLICY_EMPTY] != 0 && !w->master.todo.nothing_there &&
        !w->invariants.reference->has_record) {
        invariants_report(w, "S3", NULL, "JobManager %u recovers from a log without a record",
                          w->master.incarnation);
    }
}
