// SPDX-License-Identifier: GPL-3.0-or-later
#include "models/storage/backlog.h"

#include "models/storage_name.h"
#include "models/wide.h"
#include "models/world.h"
#include "sim/time_units.h"

#include "sim/banned.h"

// Without a queue, an event waits for the flush under way and for its own. The third is a margin.
#define QUEUED_FLUSHES_MIN 3
// A healthy storage can be this late at the end of a stage, where it closes and creates a file.
#define USUAL_WAIT_MAX_NS (2 * NS_PER_S)
// `lint` rejects a longer flush interval (FLUSH-LONG).
#define ADVISED_INTERVAL_MAX_NS NS_PER_S

// --- the busy period -----------------------------------------------------------------------------

// A frozen master learns of the end of its operation only when it continues.
static bool is_busy(const struct model_world *w)
{
    int64_t since_ns = w->master.thaws_ns >= w->now_ns ? w->master.froze_ns : w->now_ns;

    return w->storage.operation.due_ns >= since_ns;
}

static void count_last_operation(struct model_world *w)
{
    const struct model_storage_operation *o = &w->storage.operation;
    struct model_backlog *b = &w->backlog;
    int64_t usual_ns = b->latency_ns + b->transfer_ns;
    int64_t served_ns = o->due_ns - o->issued_ns - b->cpu_ns;
    int64_t latency_ns = b->latency_ns;

    // A slowdown is slow storage, but a stall is not.
    if (o->meets_metadata_fault || o->meets_other_fault || usual_ns == 0)
        served_ns = usual_ns;
    else if (served_ns > usual_ns)
        latency_ns =
            (int64_t)wide_muldiv((uint64_t)latency_ns, (uint64_t)served_ns, (uint64_t)usual_ns);
    b->period.latency_ns += latency_ns;
    b->period.transfer_ns += served_ns - latency_ns;
    b->period.bytes += o->stored_bytes;
    if (w->now_ns - o->issued_ns > served_ns)
        b->period.other_ns += w->now_ns - o->issued_ns - served_ns;
    if (o->op == MODEL_STORAGE_FLUSH) {
        b->period.flushes++;
        b->period.flush_latency_ns += latency_ns;
    } else if (o->op == MODEL_STORAGE_APPEND) {
        b->period.full_appends += o->action.io.size >= w->config->options.write_buffer_bytes;
    }
}

void backlog_operation(struct model_world *w, int64_t cpu_ns, int64_t latency_ns,
                       int64_t transfer_ns)
{
    struct model_backlog *b = &w->backlog;

    // A replay keeps the storage busy too, but no event waits for it.
    if (is_busy(w) && !w->storage.operation.is_opening && w->lag.first < w->lag.end)
        count_last_operation(w);
    else
        b->period = (struct model_busy_period){.start_ns = w->now_ns};
    b->cpu_ns = cpu_ns;
    b->latency_ns = latency_ns;
    b->transfer_ns = transfer_ns;
}

void backlog_snapshot_arrived(struct model_world *w, int64_t asked_ns)
{
    // A writer that starts only now was held up by that snapshot, and has to catch up.
    if (w->backlog.period.start_ns == w->now_ns)
        w->backlog.period.other_ns = w->now_ns - asked_ns;
}

// --- the verdict ---------------------------------------------------------------------------------

// Whether events wait for the end of their stage, however fast the storage is.
static bool waits_for_close(const struct model_world *w)
{
    const int64_t *policy = w->config->options.policy;

    return (w->storage.keep == MODEL_KEEP_CLOSED && policy[RECOUP_POLICY_ROLL] == 0) ||
           (w->storage.keep == MODEL_KEEP_SYNCED && policy[RECOUP_POLICY_SYNC] == 0);
}

// Finds the waiting events that a fast storage would have stored. Adds their snapshots to the
// period.
static struct model_backlog_verdict find_overdue_events(struct model_world *w)
{
    struct model_backlog_verdict found = {0};

    for (uint32_t i = w->lag.first; i < w->lag.end; i++) {
        const struct model_waiting_event *waiting = &w->lag.events[i];

        if (w->now_ns - waiting->written_ns <= w->config->options.flush_interval_ns)
            break;
        backlog_count_snapshot(&w->backlog.period, waiting->periodic_bytes);
        found.event = waiting->event;
        if (waiting->has_snapshot)
            found.snapshot_event = waiting->event;
    }
    return found;
}

// Whether the storage has had the time for two periodic snapshots in the period. The durable ones
// do not tell, because a group commit stores many at once.
static bool had_time_for_two_snapshots(const struct model_world *w)
{
    const struct model_busy_period *p = &w->backlog.period;
    int64_t served_ns = w->now_ns - p->start_ns - p->other_ns;

    if (p->periodic_snapshots < 2 || p->bytes == 0 || served_ns <= 0)
        return false;
    uint64_t snapshot_bytes = p->periodic_bytes / p->periodic_snapshots;
    uint64_t busy_ns = (uint64_t)(p->transfer_ns + p->latency_ns);

    return busy_ns > 0 && wide_muldiv(p->bytes, (uint64_t)served_ns, busy_ns) >= 2 * snapshot_bytes;
}

// `waited_ns` is the part of the oldest event's wait that the storage caused.
static enum model_backlog_remedy find_remedy(const struct model_world *w, int64_t waited_ns)
{
    const struct recoup_options *options = &w->config->options;
    const struct model_busy_period *p = &w->backlog.period;

    if (p->transfer_ns >= p->latency_ns) {
        // No pause skips the first snapshot or shortens a transfer. It helps only if the storage
        // has had the time for another, which could have been a newer one.
        bool are_queued =
            had_time_for_two_snapshots(w) && waited_ns > options->snapshot_min_pause_ns;

        return are_queued && p->periodic_bytes >= p->bytes / 2 ? MODEL_BACKLOG_PAUSE
                                                               : MODEL_BACKLOG_STORAGE;
    }
    if (p->full_appends >= QUEUED_FLUSHES_MIN && 2 * p->full_appends >= p->flushes &&
        waited_ns / QUEUED_FLUSHES_MIN > p->latency_ns / (int64_t)p->full_appends)
        return MODEL_BACKLOG_BUFFER;
    if (p->flushes < QUEUED_FLUSHES_MIN || p->flush_latency_ns < p->latency_ns / 2)
        return MODEL_BACKLOG_STORAGE;
    int64_t flush_ns = p->flush_latency_ns / (int64_t)p->flushes;
    if (waited_ns / QUEUED_FLUSHES_MIN <= flush_ns)
        return MODEL_BACKLOG_STORAGE;
    if (options->flush_interval_ns < flush_ns &&
        options->flush_interval_ns < ADVISED_INTERVAL_MAX_NS)
        return MODEL_BACKLOG_INTERVAL;
    return MODEL_BACKLOG_STORAGE;
}

void backlog_judge(struct model_world *w)
{
    struct model_backlog *b = &w->backlog;

    if (log_lag_now_ns(w) == 0 || !is_busy(w) || waits_for_close(w))
        return;
    count_last_operation(w);
    int64_t lag_ns = log_lag_now_ns(w);
    int64_t busy_ns = w->now_ns - b->period.start_ns;
    int64_t waited_ns = (lag_ns < busy_ns ? lag_ns : busy_ns) - b->period.other_ns;
    struct model_backlog_verdict verdict = find_overdue_events(w);
    verdict.remedy = find_remedy(w, waited_ns);
    if (verdict.event == 0 ||
        (verdict.remedy == MODEL_BACKLOG_STORAGE && waited_ns <= USUAL_WAIT_MAX_NS))
        return;
    struct model_backlog_verdict *verdicts =
        storage_grow(w, b->verdicts, b->verdicts_capacity, &b->verdicts_capacity,
                     w->master.incarnation + 1, sizeof(*verdicts));
    if (verdicts == NULL)
        return;
    b->verdicts = verdicts;
    verdicts[w->master.incarnation] = verdict;
}

// Whether a successor keeps the attempt only if a snapshot follows it, however fast the storage is.
static bool needs_snapshot(const struct model_world *w, const struct model_attempt *attempt)
{
    return w->config->options.policy[RECOUP_POLICY_TRIM] == 0 ||
           w->storage.keep > MODEL_KEEP_FLUSHED || attempt->cause == MODEL_CAUSE_NOT_SNAPSHOTTED ||
           w->config->stages[attempt->stage].coordinator.present;
}

void backlog_finish(struct model_world *w, struct model_result *result)
{
    const struct model_backlog *b = &w->backlog;

    for (uint32_t i = 0; b->verdicts != NULL && i < w->n_attempts; i++) {
        const struct model_attempt *a = world_attempt(w, i);
        // A finish that is durable is lost too if the snapshot after it is not.
        bool is_forgotten =
            a->cause == MODEL_CAUSE_NOT_RECORDED || a->cause == MODEL_CAUSE_NOT_SNAPSHOTTED;

        if (!is_forgotten || a->event == 0 || a->incarnation >= b->verdicts_capacity)
            continue;
        const struct model_backlog_verdict *verdict = &b->verdicts[a->incarnation];
        if (a->event <= (needs_snapshot(w, a) ? verdict->snapshot_event : verdict->event))
            result->io.backlog_loss_ns[verdict->remedy] += a->end_ns - a->start_ns;
    }
}
