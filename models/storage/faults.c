// SPDX-License-Identifier: GPL-3.0-or-later
//
// Storage faults with a duration.
//
// A fault is active from its injection until `until_ns`. An operation has an amount of work, which
// advances at the pace that the active faults allow. Faults only slow it down, so its pending event
// is never late: if that comes before `due_ns`, it is scheduled again. An error that the
// client retries stops the work like a freeze, until the fault ends or the client gives up.
#include "models/storage/faults.h"

#include "models/storage/client.h"
#include "models/wide.h"

#include "sim/banned.h"

#define PENDING_MAX (MODEL_ZOMBIES_MAX + 3)

// How the storage serves an operation until the next fault ends.
struct pace {
    bool is_frozen;
    uint64_t factor_nano;
    int64_t until_ns;
    int64_t timeout_ns; // the shortest one of the faults that freeze it
    uint32_t fault;     // that has this timeout
};

static int64_t earlier(int64_t a_ns, int64_t b_ns)
{
    return a_ns < b_ns ? a_ns : b_ns;
}

static bool is_active(const struct model_world *w, uint32_t fault, int64_t at_ns)
{
    return at_ns < w->faults.state[fault].until_ns;
}

static struct pace pace_at(struct model_world *w, const struct model_storage_operation *o,
                           int64_t at_ns)
{
    struct pace pace = {
        .factor_nano = (uint64_t)SIM_LAW_NANO, .until_ns = SIM_LAW_MAX, .timeout_ns = SIM_LAW_MAX};

    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        const struct model_fault *fault = &w->config->faults[i];
        bool applies = is_active(w, i, at_ns) && storage_is_affected(w, fault, o);
        int64_t timeout_ns = applies ? storage_timeout_ns(w, fault, o) : 0;

        if (timeout_ns == 0) {
            continue;
        }
        pace.until_ns = earlier(pace.until_ns, w->faults.state[i].until_ns);
        if (fault->kind != MODEL_FAULT_SLOW) {
            pace.is_frozen = true;
            pace.fault = timeout_ns < pace.timeout_ns ? i : pace.fault;
            pace.timeout_ns = earlier(pace.timeout_ns, timeout_ns);
        } else {
            pace.factor_nano =
                wide_muldiv(pace.factor_nano, (uint64_t)fault->factor_nano, (uint64_t)SIM_LAW_NANO);
        }
    }
    SIM_ASSERT(pace.factor_nano >= (uint64_t)SIM_LAW_NANO);
    return pace;
}

// Advances the operation until it is complete, but not beyond `limit_ns`. Returns the fault on
// which the client gives up before that, or MODEL_NONE.
static uint32_t serve(struct model_world *w, struct model_storage_operation *o, int64_t limit_ns)
{
    while (o->served_ns < limit_ns) {
        struct pace pace = pace_at(w, o, o->served_ns);
        int64_t span_ns = earlier(pace.until_ns, limit_ns) - o->served_ns;
        int64_t left_ns = pace.timeout_ns - earlier(o->waited_ns, pace.timeout_ns);
        uint64_t needed_ns =
            wide_muldiv((uint64_t)o->work_ns, pace.factor_nano, (uint64_t)SIM_LAW_NANO);

        if (pace.is_frozen && span_ns > left_ns) {
            o->served_ns += left_ns;
            return pace.fault;
        }
        if (!pace.is_frozen && needed_ns <= (uint64_t)span_ns) {
            o->served_ns += (int64_t)needed_ns;
            o->work_ns = 0;
            break;
        }
        if (!pace.is_frozen) {
            o->work_ns -=
                (int64_t)wide_muldiv((uint64_t)span_ns, (uint64_t)SIM_LAW_NANO, pace.factor_nano);
        }
        o->waited_ns = pace.is_frozen ? o->waited_ns + span_ns : 0;
        o->served_ns += span_ns;
        SIM_ASSERT(o->work_ns >= 0);
    }
    return MODEL_NONE;
}

// No fault ends early, so a client that will give up gets its error now.
static void plan(struct model_world *w, struct model_storage_operation *o)
{
    struct model_storage_operation rest = *o;
    uint32_t fault = serve(w, &rest, SIM_LAW_MAX);

    o->due_ns = rest.served_ns > o->due_ns ? rest.served_ns : o->due_ns;
    if (fault != MODEL_NONE && o->error == 0) {
        int error = w->config->faults[fault].error;

        o->error = error != 0 ? error : RECOUP_ETIMEDOUT;
        o->has_timed_error = o->is_expired = true;
        o->expired_fault = fault;
    }
}

void storage_count_expiry(struct model_world *w, const struct model_storage_operation *o)
{
    if (o->is_expired && !w->ended) {
        struct model_storage_hits *hits = &w->faults.state[o->expired_fault].hits[o->use];

        hits->expired_ns = hits->expired++ == 0 ? o->due_ns : hits->expired_ns;
    }
}

void storage_count_hit(const struct model_world *w, struct model_storage_hits *hits,
                       enum model_storage_op op)
{
    if (hits->count++ == 0) {
        hits->op = op;
        hits->at_ns = w->now_ns;
    }
}

// The first error of an operation counts.
static void hit(struct model_world *w, uint32_t fault, struct model_storage_operation *o)
{
    const struct model_fault *f = &w->config->faults[fault];
    struct model_storage_hits *hits = &w->faults.state[fault].hits[o->use];
    int64_t timeout_ns = storage_timeout_ns(w, f, o);

    if (!storage_is_affected(w, f, o)) {
        return;
    }
    o->meets_metadata_fault |= f->metadata != MODEL_METADATA_NONE;
    o->meets_other_fault |= f->metadata == MODEL_METADATA_NONE && f->kind != MODEL_FAULT_SLOW;
    // The job has ended before its result is written, so only what can fail matters then. Neither
    // does anyone wait for the end of the log after the job.
    if (timeout_ns == 0 ? o->error != 0
                        : timeout_ns == SIM_LAW_MAX && o->use == MODEL_USE_JOB_RESULT) {
        return;
    }
    if (timeout_ns == 0) {
        o->error = f->error;
        o->has_timed_error = true;
    }
    if (!w->ended) {
        storage_count_hit(w, hits, o->op);
        hits->are_retried = f->kind == MODEL_FAULT_STORE_ERROR && timeout_ns > 0;
    }
}

void storage_faults_apply(struct model_world *w, struct model_storage_operation *o)
{
    if (w->now_ns >= w->storage.faults_until_ns) {
        return;
    }
    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        if (is_active(w, i, w->now_ns)) {
            hit(w, i, o);
        }
    }
    plan(w, o);
}

// Returns the number of operations that the storage has not completed before this instant, and
// that their clients will not give up on anyway.
static uint32_t find_pending(struct model_world *w,
                             struct model_storage_operation *pending[PENDING_MAX])
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < (w->zombies.alive > 0 ? PENDING_MAX : 3); i++) {
        struct model_storage_operation *o = i == 0   ? &w->storage.operation
                                            : i == 1 ? &w->storage.load
                                            : i == 2 ? &w->storage.result
                                                     : &w->zombies.list[i - 3].operation;

        if (o->busy && !o->is_expired && o->due_ns >= w->now_ns) {
            pending[n++] = o;
        }
    }
    return n;
}

void storage_fault_begins(struct model_world *w, uint32_t fault, int64_t lasts_ns)
{
    const struct model_fault *f = &w->config->faults[fault];
    struct model_storage_operation *pending[PENDING_MAX];
    uint32_t n = find_pending(w, pending);
    int64_t until_ns = w->now_ns + earlier(lasts_ns, SIM_LAW_MAX - w->now_ns);
    bool is_new = !is_active(w, fault, w->now_ns) && until_ns > w->now_ns;

    SIM_ASSERT(f->process == MODEL_PROCESS_STORAGE && f->trigger != MODEL_TRIGGER_ON);
    // The work so far was done at the old pace.
    for (uint32_t i = 0; i < n; i++) {
        (void)serve(w, pending[i], w->now_ns);
    }
    // A short strike must not end a longer one that is under way.
    if (until_ns > w->faults.state[fault].until_ns) {
        w->faults.state[fault].until_ns = until_ns;
    }
    if (until_ns > w->storage.faults_until_ns) {
        w->storage.faults_until_ns = until_ns;
    }
    for (uint32_t i = 0; i < n; i++) {
        if (is_new) {
            hit(w, fault, pending[i]);
        }
        plan(w, pending[i]);
    }
}

void storage_load_job(struct model_world *w, int64_t jar_ns)
{
    const struct sim_law *latency = w->config->storage.latency;
    // Flink lists the results of finished jobs and reads the job graph. The time for that is part
    // of master.start, so only a fault's delay is added.
    const int64_t parts_ns[] = {sim_law_mean_approximate(&latency[MODEL_STORAGE_LIST]),
                                sim_law_mean_approximate(&latency[MODEL_STORAGE_READ]), jar_ns};
    int64_t work_ns = 0;

    for (size_t i = 0; i < sizeof(parts_ns) / sizeof(parts_ns[0]); i++) {
        work_ns += earlier(parts_ns[i], SIM_LAW_MAX - w->now_ns - work_ns);
    }
    w->storage.load = (struct model_storage_operation){.busy = true,
                                                       .use = MODEL_USE_JOB_LOAD,
                                                       .op = MODEL_STORAGE_READ,
                                                       .served_ns = w->now_ns,
                                                       .work_ns = work_ns,
                                                       .due_ns = w->now_ns + work_ns};
    w->storage.usual_load_end_ns = w->now_ns + work_ns;
    storage_faults_apply(w, &w->storage.load);
}

int64_t storage_load_delay_ns(const struct model_world *w)
{
    SIM_ASSERT(w->storage.load.due_ns >= w->storage.usual_load_end_ns);
    return w->storage.load.due_ns - w->storage.usual_load_end_ns;
}

void storage_begin_result(struct model_world *w)
{
    const struct model_storage_client *client = &w->config->storage.client;
    struct model_storage_operation *o = &w->storage.result;

    // Where only blocks need space, the file is created before a quota can reject its content.
    *o = (struct model_storage_operation){.busy = true,
                                          .use = MODEL_USE_JOB_RESULT,
                                          .op = MODEL_STORAGE_CREATE,
                                          .stored_bytes = client->block_bytes > 0 ? 0 : 1,
                                          .issued_ns = w->now_ns,
                                          .served_ns = w->now_ns,
                                          .due_ns = w->now_ns};
    storage_faults_apply(w, o);
    // The job has ended, so a wait is only simulated if the client can give up.
    if (client->stall_timeout_ns == 0 || (o->error != 0 && !o->is_expired)) {
        o->due_ns = w->now_ns;
    }
}

enum model_result_write storage_end_result(struct model_world *w)
{
    struct model_storage_operation *o = &w->storage.result;

    SIM_ASSERT(o->busy && o->due_ns <= w->now_ns);
    o->busy = false;
    storage_count_expiry(w, o);
    if (o->error != 0) {
        return MODEL_RESULT_MISSING;
    }
    if (o->stored_bytes == 0) {
        o->stored_bytes = 1;
        storage_faults_apply(w, o);
    }
    return o->error == RECOUP_ENOSPC ? MODEL_RESULT_EMPTY : MODEL_RESULT_WRITTEN;
}

int64_t storage_next_fault_end_ns(const struct model_world *w)
{
    int64_t end_ns = w->storage.faults_until_ns;

    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        if (is_active(w, i, w->now_ns)) {
            end_ns = earlier(end_ns, w->faults.state[i].until_ns);
        }
    }
    return end_ns > w->now_ns ? end_ns : w->now_ns;
}

bool storage_blocks_job(const struct model_world *w)
{
    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        const struct model_storage_hits *hits = w->faults.state[i].hits;

        if (is_active(w, i, w->now_ns) &&
            hits[MODEL_USE_JOB_LOAD].count + hits[MODEL_USE_JOB_RESULT].count > 0) {
            return true;
        }
    }
    return false;
}
