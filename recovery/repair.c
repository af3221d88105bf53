// SPDX-License-Identifier: Apache-2.0
#include "recovery/job.h"

#define RETRY_FIRST_NS INT64_C(10000000000)
#define RETRY_DOUBLINGS 3u
#define SAVE_INTERVAL_NS INT64_C(1000000000)

static uint32_t greater(uint32_t a, uint32_t b)
{
    return a > b ? a : b;
}

static uint32_t smaller(uint32_t a, uint32_t b)
{
    return a < b ? a : b;
}

// The first policy allows the log to continue without a snapshot. The others make the place of a
// finish decide what a snapshot covers: for one stage, in the order of the log, and with all
// resets.
bool recoup__repair_applies(const struct recoup_options *options)
{
    return options->policy[RECOUP_POLICY_SNAPSHOT_FAILURE] != 0 &&
           options->policy[RECOUP_POLICY_TRIM] != 0 && options->policy[RECOUP_POLICY_ORDER] != 0 &&
           options->policy[RECOUP_POLICY_RESET_EARLY] != 0;
}

// --- what the log has ----------------------------------------------------------------------------

static bool must_persist(const struct recoup_job *job)
{
    return job->repair.wanted_event > job->repair.persisted_event &&
           job->repair.wanted_event > recoup__store_durable(job->store);
}

// The delay lets the rest of the recovery point arrive, which usually makes this unnecessary.
static void persist_soon(struct recoup_job *job)
{
    if (!must_persist(job)) {
        job->repair.persist_ns = recoup__later(job->now_ns, SAVE_INTERVAL_NS);
    }
    job->repair.wanted_event = recoup__store_accepted(job->store);
}

void recoup__repair_missed(struct recoup_job *job, uint32_t take)
{
    persist_soon(job);
    job->repair.missed_take = greater(job->repair.missed_take, take);
    job->repair.is_save_due |= take > job->repair.point_take;
}

void recoup__repair_completed(struct recoup_job *job, uint32_t take)
{
    recoup__snapshots_completed(&job->snapshots, take);
    if (take > job->repair.completed_take) {
        job->repair.completed_take = take;
        job->repair.retries = 0;
    }
}

void recoup__repair_point(struct recoup_job *job, uint32_t take, uint64_t carrier)
{
    recoup__releases_point(&job->releases, take, carrier);
    job->repair.point_take = greater(job->repair.point_take, take);
}

void recoup__repair_delivered(struct recoup_job *job)
{
    struct recoup__repair *repair = &job->repair;

    repair->is_save_due |= repair->has_oversize || repair->missed_take > repair->point_take;
}

// The greatest take up to which the kept snapshots cover a stage.
static uint32_t kept_take(const struct recoup_job *job, uint32_t stage)
{
    const struct recoup__node *node = &job->graph.nodes[stage];
    uint32_t take = UINT32_MAX;

    for (uint32_t i = 0; i < node->coordinator_count; i++) {
        uint32_t coordinator = job->graph.by_stage[node->coordinator_first + i];

        if (job->graph.coordinators[coordinator].batch_snapshot) {
            take = smaller(take, recoup__snapshots_kept(&job->snapshots, coordinator)->take);
        }
    }
    return take;
}

uint32_t recoup__repair_durable_take(const struct recoup_job *job, uint32_t stage)
{
    const struct recoup__saved *saved = &job->state.stages[stage].saved;
    uint64_t durable = recoup__store_durable(job->store);
    uint32_t take = greater(job->releases.covered, saved->durable_take);

    take = saved->pending_event <= durable ? greater(take, saved->pending_take) : take;
    return saved->event <= durable ? greater(take, saved->take) : take;
}

// The kept snapshots of a stage are in the queue. `replaces`: what was on its way is lost.
static void note_saved(struct recoup_job *job, uint32_t stage, bool replaces)
{
    struct recoup__saved *saved = &job->state.stages[stage].saved;

    saved->durable_take = recoup__repair_durable_take(job, stage);
    if (replaces || saved->pending_event <= recoup__store_durable(job->store)) {
        saved->pending_take = replaces ? 0 : saved->take;
        saved->pending_event = replaces ? 0 : saved->event;
    }
    saved->take = kept_take(job, stage);
    saved->event = recoup__store_accepted(job->store);
}

void recoup__repair_boundary(struct recoup_job *job, bool replaces)
{
    job->repair.boundary_event = recoup__store_accepted(job->store);
    if (!replaces) {
        return;
    }
    job->repair.shuffle_take = recoup__snapshots_kept(&job->snapshots, RECOUP_SHUFFLE)->take;
    job->repair.is_save_due = true;
    for (uint32_t s = 0; s < job->graph.n_stages; s++) {
        note_saved(job, s, true);
    }
}

// --- saving snapshots ----------------------------------------------------------------------------

// The finishes on both sides of a take.
struct division {
    uint32_t stage, subtask;     // of the newest finish up to it
    struct recoup__stamp newest; // of that finish; zero if this master has none
    struct recoup__stamp next;   // of the oldest finish after it; UINT32_MAX if there is none
};

// Finishes that were not logged share their event number.
static bool precedes(struct recoup__stamp a, struct recoup__stamp b)
{
    return a.take != b.take ? a.take < b.take : a.event < b.event;
}

static struct division divide(const struct recoup_job *job, uint32_t s, uint32_t take)
{
    const struct recoup__stage *stage = &job->state.stages[s];
    struct division division = {.stage = s, .next = {UINT32_MAX, UINT32_MAX}};

    for (uint32_t i = 0; i < stage->parallelism; i++) {
        struct recoup__stamp stamp = stage->stamps[i];

        if ((stage->subtasks[i].flags & RECOUP__FINISHED) == 0) {
            continue;
        }
        if (stamp.take > take && precedes(stamp, division.next)) {
            division.next = stamp;
        } else if (stamp.take <= take && precedes(division.newest, stamp)) {
            division.newest = stamp;
            division.subtask = i;
        }
    }
    return division;
}

// The newest finish of this master from after take `after` up to `take`.
static struct division find_newest(const struct recoup_job *job, uint32_t after, uint32_t take)
{
    struct division last = {0};

    for (uint32_t s = 0; s < job->graph.n_stages; s++) {
        if (job->state.stages[s].last_take > after) {
            struct division at = divide(job, s, take);

            last = precedes(last.newest, at.newest) ? at : last;
        }
    }
    return last;
}

// Repeats a finish with the kept snapshots of `n` coordinators. RECOUP_ELIMIT: it must wait for
// the end of a checkpoint.
static int repeat_finish(struct recoup_job *job, const struct division *at,
                         const uint32_t *coordinators, uint32_t n, unsigned flags)
{
    struct recoup__snapshot *snapshots =
        recoup__actions_scratch(&job->actions, n * sizeof *snapshots);
    struct recoup__record record;
    uint64_t sequence;
    uint64_t snapshot_bytes = 0;
    size_t bytes;

    if (snapshots == NULL) {
        return RECOUP_ENOMEM;
    }
    recoup__job_finish_record(job, at->stage, at->subtask, &record);
    record.finished.snapshots = snapshots;
    for (uint32_t i = 0; i < n; i++) {
        const struct recoup__kept *kept = recoup__snapshots_kept(&job->snapshots, coordinators[i]);

        if (kept->present) {
            snapshot_bytes += kept->size;
            snapshots[record.finished.n_snapshots++] = (struct recoup__snapshot){
                .coordinator = coordinators[i], .data = kept->data, .size = kept->size};
        }
    }
    // The checkpoint that resumes logging saves snapshots of any size.
    if (recoup__store_record_size(job->store, &record, &bytes) != 0 ||
        !recoup__store_fits(job->store, snapshot_bytes)) {
        int rc = recoup__store_report_oversize(job->store, &job->actions, job->now_ns);

        return rc != 0 ? rc : RECOUP_ELIMIT;
    }
    if (!recoup__store_can_save(job->store)) {
        return RECOUP_ELIMIT;
    }
    return recoup__job_write(job, &record, flags | RECOUP__WRITE_STATE, &sequence);
}

// The greatest take up to which queued snapshots cover a stage.
static uint32_t queued_take(const struct recoup_job *job, uint32_t stage)
{
    if (job->graph.nodes[stage].supporting == 0) {
        return UINT32_MAX;
    }
    return greater(job->repair.completed_take, job->state.stages[stage].saved.take);
}

static int save_stage(struct recoup_job *job, uint32_t stage)
{
    const struct recoup__node *node = &job->graph.nodes[stage];
    uint32_t take = kept_take(job, stage);
    uint32_t queued = queued_take(job, stage);

    // After the last missed take, the records that wait carry the snapshots themselves.
    if (take <= queued || queued >= job->repair.missed_take) {
        return 0;
    }
    struct division at = divide(job, stage, take);
    if (at.newest.take <= queued) {
        return 0;
    }
    // A checkpoint gives all uncovered finishes one place, so a snapshot must cover all of them.
    // Only a new one can, and it need not wait for the pause.
    if (at.next.event <= job->repair.boundary_event) {
        job->snapshots.taken = job->snapshots.taken && take + 1 < job->snapshots.take;
        return 0;
    }
    int rc = repeat_finish(job, &at, job->graph.by_stage + node->coordinator_first,
                           node->coordinator_count, 0);
    if (rc != 0) {
        return rc;
    }
    note_saved(job, stage, false);
    persist_soon(job);
    // The take may never be complete, and this stage must not be asked again for that reason.
    recoup__snapshots_saved(&job->snapshots, stage);
    return 0;
}

// The greatest take that the shuffle master has answered and that covers all stages.
static uint32_t find_point(const struct recoup_job *job)
{
    uint32_t take = recoup__snapshots_kept(&job->snapshots, RECOUP_SHUFFLE)->take;

    for (uint32_t s = 0; s < job->graph.n_stages; s++) {
        uint32_t queued = queued_take(job, s);

        if (queued < smaller(take, job->state.stages[s].last_take)) {
            take = smaller(take, divide(job, s, queued).next.take - 1);
        }
    }
    return take;
}

// The store persists the log after a record, so a finish is repeated for that purpose.
static int persist_with(struct recoup_job *job, const struct division *finish)
{
    int rc = repeat_finish(job, finish, NULL, 0, RECOUP__WRITE_DURABLE);

    if (rc == 0) {
        job->repair.persisted_event = recoup__store_accepted(job->store);
    }
    return rc;
}

// The shuffle master comes last, because its snapshot makes the store persist the log.
static int write_point(struct recoup_job *job, const struct division *last, uint32_t take)
{
    static const uint32_t shuffle = RECOUP_SHUFFLE;

    if (take > job->repair.shuffle_take) {
        int rc = repeat_finish(job, last, &shuffle, 1, 0);

        if (rc == 0) {
            job->recovery_point_event = recoup__store_accepted(job->store);
            job->repair.persisted_event = job->recovery_point_event;
        }
        return rc;
    }
    // A checkpoint has saved that snapshot, perhaps because it is too large for a record.
    bool is_durable = recoup__store_durable(job->store) == recoup__store_accepted(job->store);
    return is_durable ? 0 : persist_with(job, last);
}

static int save_point(struct recoup_job *job)
{
    struct recoup__repair *repair = &job->repair;
    uint32_t take = find_point(job);

    if (take <= repair->point_take || repair->missed_take <= repair->point_take) {
        return 0;
    }
    struct division last = find_newest(job, repair->point_take, take);
    // If all its finishes have been reset, the point needs no record.
    int rc = last.newest.take > repair->point_take ? write_point(job, &last, take) : 0;
    if (rc != 0) {
        return rc;
    }
    recoup__repair_completed(job, take);
    recoup__repair_point(job, take, recoup__store_accepted(job->store));
    return 0;
}

// Saving takes a pass over the subtasks, and a snapshot can arrive after every finish. An interval
// has enough passes for one take, whose timeout and snapshots come in separate steps.
static void count_pass(struct recoup_job *job)
{
    struct recoup__repair *repair = &job->repair;

    if (job->now_ns >= repair->interval_end_ns) {
        repair->interval_end_ns = recoup__later(job->now_ns, SAVE_INTERVAL_NS);
        repair->passes_left = job->graph.n_coordinators + 2;
    }
    RECOUP_ASSERT(repair->passes_left > 0);
    repair->passes_left--;
}

static int save(struct recoup_job *job)
{
    struct recoup__repair *repair = &job->repair;
    int rc = 0;

    if (repair->has_oversize) {
        rc = recoup__store_report_oversize(job->store, &job->actions, job->now_ns);
        repair->has_oversize = rc != 0;
        return rc;
    }
    for (uint32_t s = 0; rc == 0 && s < job->graph.n_stages; s++) {
        rc = save_stage(job, s);
    }
    rc = rc == 0 ? save_point(job) : rc;
    if (rc == 0) {
        repair->is_save_due = false;
        count_pass(job);
    }
    return rc == RECOUP_ELIMIT ? 0 : rc;
}

// A pass queues all that is due, so that no stage is preferred. The backlog limits the memory.
static bool can_begin(const struct recoup_job *job)
{
    return recoup__store_can_save(job->store) && !recoup__store_has_state_backlog(job->store);
}

static int64_t save_deadline(const struct recoup_job *job)
{
    const struct recoup__repair *repair = &job->repair;

    if (!repair->is_save_due || !can_begin(job)) {
        return RECOUP_NEVER;
    }
    return repair->passes_left > 0 ? job->now_ns : repair->interval_end_ns;
}

// --- persisting the log --------------------------------------------------------------------------

// This does not wait for the backlog, which large snapshots can refill indefinitely.
static int64_t persist_deadline(const struct recoup_job *job)
{
    return must_persist(job) && recoup__store_can_save(job->store) ? job->repair.persist_ns
                                                                   : RECOUP_NEVER;
}

static int persist(struct recoup_job *job)
{
    struct division last = find_newest(job, 0, UINT32_MAX);

    if (last.newest.take == 0) {
        job->repair.wanted_event = 0; // all finishes of this master have been reset
        return 0;
    }
    return persist_with(job, &last);
}

// --- asking for snapshots ------------------------------------------------------------------------

// From then on the timer asks everybody. Until then, an answer may still be on time.
static int64_t pause_end(const struct recoup_job *job)
{
    int64_t timeout_ns = job->options.policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT];
    int64_t pause_ns = job->options.snapshot_min_pause_ns;

    return job->snapshots.taken ? recoup__later(job->snapshots.last_ns,
                                                pause_ns > timeout_ns ? pause_ns : timeout_ns)
                                : job->snapshots.requested_ns;
}

// The first delay lets a finish take the snapshots instead, which needs no extra record. It doubles
// so that a coordinator that is slow or broken is not flooded.
static int64_t request_deadline(const struct recoup_job *job)
{
    const struct recoup__repair *repair = &job->repair;

    if (repair->needed_take <= repair->completed_take || !recoup__store_protected(job->store)) {
        return RECOUP_NEVER;
    }
    int64_t from_ns = job->snapshots.n_failed > 0 ? job->snapshots.requested_ns : pause_end(job);
    int64_t due_ns = recoup__later(from_ns, RETRY_FIRST_NS << repair->retries);

    // Snapshots that cannot be saved yet would be wasted. The step that changes this follows up.
    return due_ns <= job->now_ns && !can_begin(job) ? RECOUP_NEVER : due_ns;
}

static int request(struct recoup_job *job)
{
    const uint32_t *coordinators;
    bool is_retry = job->now_ns < pause_end(job);
    uint32_t n = is_retry ? recoup__snapshots_list_failed(&job->snapshots, &coordinators)
                          : recoup__snapshots_list(&job->snapshots, RECOUP_NONE, &coordinators);

    if (recoup__actions_reserve(&job->actions, n) != 0) {
        return RECOUP_ENOMEM;
    }
    job->repair.missed_take = recoup__job_take_snapshots(job, coordinators, n, is_retry);
    job->repair.retries = smaller(job->repair.retries + 1, RETRY_DOUBLINGS);
    persist_soon(job);
    return 0;
}

static int64_t earlier(int64_t a_ns, int64_t b_ns)
{
    return a_ns < b_ns ? a_ns : b_ns;
}

int64_t recoup__repair_deadline(const struct recoup_job *job)
{
    RECOUP_ASSERT(job->repair.is_on && job->phase == RECOUP_PHASE_RUNNING);
    return earlier(earlier(save_deadline(job), persist_deadline(job)), request_deadline(job));
}

int recoup__repair_continue(struct recoup_job *job, bool is_timer)
{
    RECOUP_ASSERT(job->repair.is_on && job->phase == RECOUP_PHASE_RUNNING);
    int rc = save_deadline(job) <= job->now_ns ? save(job) : 0;

    rc = rc == 0 && persist_deadline(job) <= job->now_ns ? persist(job) : rc;
    // In any other step, the host may be in the middle of changing a coordinator.
    return rc == 0 && is_timer && request_deadline(job) <= job->now_ns ? request(job) : rc;
}
