// SPDX-License-Identifier: GPL-3.0-or-later
//
// Storage faults with a duration, and the capacity.
//
// A fault is active from its injection until `until_ns`. An operation has an amount of work, which
// advances at the pace that the active faults allow. Faults only slow it down, so its pending event
// is never late: if that comes before `due_ns`, it is scheduled again.
#include "models/storage/faults.h"

#include "models/storage/requests.h"
#include "models/wide.h"

#include "sim/banned.h"

// How the storage serves an operation until the next fault ends.
struct pace {
    bool is_frozen;
    uint64_t factor_nano;
    int64_t until_ns;
};

static int64_t earlier(int64_t a_ns, int64_t b_ns)
{
    return a_ns < b_ns ? a_ns : b_ns;
}

static bool needs_space(const struct model_world *w, const struct model_storage_operation *o)
{
    return o->stored_bytes > 0 ||
           (!w->storage.object_store && (o->op == MODEL_STORAGE_CREATE ||
                                         (o->op == MODEL_STORAGE_MKDIR && !w->storage.directory)));
}

static bool affects(const struct model_world *w, const struct model_fault *fault,
                    const struct model_storage_operation *o)
{
    if (fault->selects_op) {
        return o->use == MODEL_USE_EVENT_LOG && o->op == fault->op;
    }
    if (fault->kind == MODEL_FAULT_STORE_ERROR && fault->error == RECOUP_ENOSPC) {
        return needs_space(w, o);
    }
    // A client buffers appends, and on an object store everything until the close.
    return o->use != MODEL_USE_EVENT_LOG ||
           storage_reaches_server(&w->config->storage, &o->action, o->op);
}

static bool is_active(const struct model_world *w, uint32_t fault, int64_t at_ns)
{
    return at_ns < w->faults.state[fault].until_ns;
}

static struct pace pace_at(const struct model_world *w, const struct model_storage_operation *o,
                           int64_t at_ns)
{
    struct pace pace = {.factor_nano = (uint64_t)SIM_LAW_NANO, .until_ns = SIM_LAW_MAX};

    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        const struct model_fault *fault = &w->config->faults[i];

        if (!is_active(w, i, at_ns) || fault->kind == MODEL_FAULT_STORE_ERROR ||
            !affects(w, fault, o)) {
            continue;
        }
        pace.until_ns = earlier(pace.until_ns, w->faults.state[i].until_ns);
        if (fault->kind == MODEL_FAULT_FREEZE) {
            pace.is_frozen = true;
        } else {
            pace.factor_nano =
                wide_muldiv(pace.factor_nano, (uint64_t)fault->factor_nano, (uint64_t)SIM_LAW_NANO);
        }
    }
    SIM_ASSERT(pace.factor_nano >= (uint64_t)SIM_LAW_NANO);
    return pace;
}

// Advances the operation until it is complete, but not beyond `limit_ns`.
static void serve(const struct model_world *w, struct model_storage_operation *o, int64_t limit_ns)
{
    while (o->served_ns < limit_ns) {
        struct pace pace = pace_at(w, o, o->served_ns);
        uint64_t span_ns = (uint64_t)(earlier(pace.until_ns, limit_ns) - o->served_ns);
        uint64_t needed_ns =
            wide_muldiv((uint64_t)o->work_ns, pace.factor_nano, (uint64_t)SIM_LAW_NANO);

        if (!pace.is_frozen && needed_ns <= span_ns) {
            o->served_ns += (int64_t)needed_ns;
            o->work_ns = 0;
            return;
        }
        if (!pace.is_frozen) {
            o->work_ns -= (int64_t)wide_muldiv(span_ns, (uint64_t)SIM_LAW_NANO, pace.factor_nano);
        }
        o->served_ns += (int64_t)span_ns;
        SIM_ASSERT(o->work_ns >= 0);
    }
}

static void plan(const struct model_world *w, struct model_storage_operation *o)
{
    struct model_storage_operation rest = *o;

    serve(w, &rest, SIM_LAW_MAX);
    o->due_ns = rest.served_ns > o->due_ns ? rest.served_ns : o->due_ns;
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
    bool is_error = f->kind == MODEL_FAULT_STORE_ERROR;

    // The job has ended before its result is written, so only an error matters then. Neither does
    // anyone wait for the end of the log after the job.
    if (!affects(w, f, o) || (is_error ? o->error != 0 : o->use == MODEL_USE_JOB_RESULT)) {
        return;
    }
    if (is_error) {
        o->error = f->error;
        o->has_timed_error = true;
    }
    if (!w->ended) {
        storage_count_hit(w, &w->faults.state[fault].hits[o->use], o->op);
    }
}

// What the storage holds, without the bytes that are still in a client's buffer.
static uint64_t used_bytes(const struct model_storage_state *s)
{
    uint64_t bytes = s->bytes_appended - s->bytes_lost - s->bytes_removed;

    for (const struct model_file *file = s->open; file != NULL; file = file->next) {
        bytes -= file->bytes.size - file->sent;
    }
    SIM_ASSERT(bytes <= s->bytes_appended);
    return bytes;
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

bool storage_exceeds_capacity(struct model_world *w, const struct model_storage_operation *o)
{
    uint64_t capacity_bytes = w->config->storage.capacity_bytes;

    if (capacity_bytes == 0 || o->stored_bytes == 0 ||
        used_bytes(&w->storage) + o->stored_bytes <= capacity_bytes) {
        return false;
    }
    storage_count_hit(w, &w->storage.over_capacity, o->op);
    return true;
}

// Returns the number of operations that the storage has not completed before this instant.
static uint32_t find_pending(struct model_world *w,
                             struct model_storage_operation *pending[MODEL_ZOMBIES_MAX + 2])
{
    uint32_t n = 0;

    for (uint32_t i = 0; i < (w->zombies.alive > 0 ? MODEL_ZOMBIES_MAX + 2 : 2); i++) {
        struct model_storage_operation *o = i == 0   ? &w->storage.operation
                                            : i == 1 ? &w->storage.load
                                                     : &w->zombies.list[i - 2].operation;

        if (o->busy && o->due_ns >= w->now_ns) {
            pending[n++] = o;
        }
    }
    return n;
}

void storage_fault_begins(struct model_world *w, uint32_t fault, int64_t lasts_ns)
{
    const struct model_fault *f = &w->config->faults[fault];
    struct model_storage_operation *pending[MODEL_ZOMBIES_MAX + 2];
    uint32_t n = find_pending(w, pending);
    int64_t until_ns = w->now_ns + earlier(lasts_ns, SIM_LAW_MAX - w->now_ns);
    bool is_new = !is_active(w, fault, w->now_ns) && until_ns > w->now_ns;

    SIM_ASSERT(f->process == MODEL_PROCESS_STORAGE && f->trigger != MODEL_TRIGGER_ON);
    // The work so far was done at the old pace.
    for (uint32_t i = 0; i < n; i++) {
        serve(w, pending[i], w->now_ns);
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

bool storage_fails_result(struct model_world *w)
{
    struct model_storage_operation write = {
        .use = MODEL_USE_JOB_RESULT, .op = MODEL_STORAGE_CREATE, .stored_bytes = 1};

    storage_faults_apply(w, &write);
    return write.error != 0;
}

int64_t storage_next_fault_end_ns(const struct model_world *w)
{
    int64_t end_ns = w->storage.faults_until_ns;

    SIM_ASSERT(end_ns > w->now_ns);
    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        if (is_active(w, i, w->now_ns)) {
            end_ns = earlier(end_ns, w->faults.state[i].until_ns);
        }
    }
    return end_ns;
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
