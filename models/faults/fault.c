// SPDX-License-Identifier: GPL-3.0-or-later
//
// When faults strike, and whom; see fault.h. Draws are addressed by fault, target and life, so that
// the same failures strike while other settings are swept.
#include "models/fault.h"

#include <stdlib.h>
#include <string.h>

#include "models/faults/history.h"
#include "models/wide.h"
#include "models/world.h"
#include "recovery/imitation.h"

#include "sim/banned.h"

static const struct model_fault *fault_of(const struct model_world *w, uint32_t fault)
{
    SIM_ASSERT(fault < w->config->n_faults);
    return &w->config->faults[fault];
}

static struct model_fault_state *state_of(struct model_world *w, uint32_t fault)
{
    SIM_ASSERT(fault < w->config->n_faults);
    SIM_ASSERT(w->faults.state != NULL);
    return &w->faults.state[fault];
}

// True for `every` faults on the kind of process.
static bool recurs(const struct model_world *w, uint32_t fault, enum model_fault_process process)
{
    const struct model_fault *f = fault_of(w, fault);

    return f->trigger == MODEL_TRIGGER_EVERY && f->process == process;
}

// The value of a list that comes next. It counts strikes, so an interval that another fault
// interrupts is used again. Workers that fail independently take the values in turn.
static uint64_t next_row(struct model_world *w, uint32_t fault, uint32_t target)
{
    const struct model_fault *f = fault_of(w, fault);
    struct model_fault_state *s = state_of(w, fault);

    if (f->process != MODEL_PROCESS_WORKER || f->target != MODEL_TARGET_EACH) {
        return f->trigger == MODEL_TRIGGER_EVERY ? s->times : 0;
    }
    return f->trigger == MODEL_TRIGGER_EVERY ? s->rows++ : target;
}

static int64_t draw(struct model_world *w, uint32_t fault, uint32_t target, uint64_t n)
{
    int64_t value = world_sample(w, &fault_of(w, fault)->law, MODEL_STREAM_FAULT,
                                 (uint64_t)fault << 32 | target, n, next_row(w, fault, target));

    SIM_ASSERT(value >= 0);
    return value;
}

// From when on the time to a strike is counted: before the first fault, from the start.
static int64_t since(const struct model_world *w)
{
    SIM_ASSERT(w->now_ns >= 0);
    return w->faults.waking ? 0 : w->now_ns;
}

// An event would trigger a sleeping fault now.
static void save_at_trigger(struct model_world *w)
{
    w->faults.is_triggered = true;
    prefix_strike(w, w->now_ns);
}

// A fault precedes the other events of its instant, but a trigger is one of those.
static bool has_passed(const struct model_world *w, int64_t at_ns)
{
    return at_ns < sim_queue_now(&w->queue) || (w->faults.is_triggered && at_ns == w->now_ns);
}

// Schedules a strike; `handle` may be NULL. Asleep, it only takes its number.
static void schedule(struct model_world *w, int64_t at_ns, uint32_t fault, uint32_t target,
                     uint64_t *handle)
{
    int error;

    SIM_ASSERT(fault < w->config->n_faults);
    if (w->faults.waking && has_passed(w, at_ns)) {
        w->error = SIM_ELIMIT;
        return;
    }
    if (w->faults.asleep) {
        if (!w->faults.waking)
            (void)sim_queue_skip(&w->queue);
        prefix_strike(w, at_ns);
        return;
    }
    if (w->faults.waking) {
        error = sim_queue_push_numbered(&w->queue, at_ns > SIM_LAW_MAX ? SIM_LAW_MAX : at_ns,
                                        SIM_CLASS_FAULT, MODEL_EVENT_FAULT, fault, target,
                                        w->faults.number, handle);
        w->faults.number++;
        w->error = error != 0 ? error : w->error;
        return;
    }
    if (handle == NULL)
        world_push(w, at_ns, MODEL_EVENT_FAULT, fault, target);
    else
        *handle = world_push_cancellable(w, at_ns, MODEL_EVENT_FAULT, fault, target);
}

// --- set-up -------------------------------------------------------------------------------------

static void schedule_at(struct model_world *w, uint32_t fault, uint32_t target)
{
    const struct model_fault *f = fault_of(w, fault);
    int64_t at_ns = draw(w, fault, target, 0), makespan_ns = w->options->faultless_makespan_ns;

    SIM_ASSERT(f->trigger == MODEL_TRIGGER_AT || f->trigger == MODEL_TRIGGER_AT_SHARE);
    if (f->trigger == MODEL_TRIGGER_AT_SHARE) {
        if (f->is_spread && w->options->span.duration_ns > 0)
            makespan_ns = w->options->span.duration_ns;
        else if (w->faults.asleep)
            makespan_ns = prefix_expected_ns(w);
        at_ns =
            (int64_t)wide_muldiv((uint64_t)at_ns, (uint64_t)makespan_ns, (uint64_t)SIM_LAW_NANO);
    }
    SIM_ASSERT(at_ns >= 0);
    schedule(w, at_ns, fault, target, NULL);
}

static int arm_at(struct model_world *w, uint32_t fault)
{
    const struct model_fault *f = fault_of(w, fault);

    if (f->trigger == MODEL_TRIGGER_AT_SHARE && !w->faults.asleep &&
        w->options->faultless_makespan_ns <= 0) {
        return SIM_EINVAL;
    }
    if (f->is_spread && w->options->without_spread_faults) {
        return 0;
    }
    if (f->process == MODEL_PROCESS_WORKER && f->target == MODEL_TARGET_EACH) {
        for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
            schedule_at(w, fault, i);
        }
    } else {
        schedule_at(w, fault, f->target == MODEL_TARGET_NUMBER ? f->worker : 0);
    }
    return w->error;
}

// What is left at the job's start of a row that began `before_ns` earlier.
static int64_t find_rest_ns(struct model_world *w, uint32_t fault, uint64_t row, int64_t before_ns)
{
    const struct model_fault *f = fault_of(w, fault);
    const int64_t lasts_ns =
        f->length.kind == SIM_LAW_CONSTANT || !model_fault_lasts_for_length(f)
            ? f->lasts_ns
            : world_sample(w, &f->length, MODEL_STREAM_FAULT_TARGET, (UINT64_C(2) << 32) + fault,
                           row, row);

    return lasts_ns > before_ns ? lasts_ns - before_ns : 0;
}

// Only the next time of a list is scheduled, because a list can have millions. Returns false if
// there is none.
static bool arm_listed(struct model_world *w, uint32_t fault)
{
    const struct model_fault *f = fault_of(w, fault);
    struct model_fault_state *s = state_of(w, fault);
    int64_t at_ns;

    SIM_ASSERT(f->trigger == MODEL_TRIGGER_AT_TIMES && f->law.kind == SIM_LAW_TRACE);
    do {
        if (s->rows == f->law.count && f->is_recorded &&
            model_history_repeats(&w->config->history)) {
            s->rows = 0;
            s->shift_ns += model_history_period_ns(&w->config->history);
        }
        if (s->rows == f->law.count || w->ended) {
            return false;
        }
        at_ns = f->law.points[s->rows].value + s->shift_ns;
        s->rest_ns = at_ns < 0 ? find_rest_ns(w, fault, s->rows, -at_ns) : 0;
        s->rows++;
    } while (at_ns < 0 && s->rest_ns == 0);
    schedule(w, at_ns < 0 ? 0 : at_ns < SIM_LAW_MAX ? at_ns : SIM_LAW_MAX, fault, 0, NULL);
    return true;
}

static void arm_first_listed(struct model_world *w, uint32_t fault)
{
    const struct model_fault *f = fault_of(w, fault);
    struct model_fault_state *s = state_of(w, fault);

    if (f->is_recorded) {
        const struct model_history *history = &w->config->history;
        int64_t start_ns = w->faults.start_ns;

        if (history->sampling == MODEL_SAMPLING_SPARED) {
            return;
        }
        // An outage that is under way began at most this long ago, perhaps in the previous period.
        if (model_history_repeats(history) && start_ns - f->longest_ns < history->first_ns) {
            start_ns += f->longest_ns > 0 ? model_history_period_ns(history) : 0;
        }
        s->rows = model_history_find_row(f, start_ns - f->longest_ns);
        s->shift_ns = -start_ns;
    }
    if (arm_listed(w, fault) || !f->is_recorded ||
        w->config->history.sampling != MODEL_SAMPLING_WEIGHTED) {
        return;
    }
    // The fault-free run has guessed its start, and must have taken the same numbers.
    if (w->faults.waking) {
        w->faults.number++;
    } else {
        (void)sim_queue_skip(&w->queue);
    }
}

// The storage is always there, so the time counts from one injection to the next.
static void arm_storage(struct model_world *w, uint32_t fault)
{
    struct model_fault_state *s = state_of(w, fault);

    schedule(w, since(w) + draw(w, fault, 0, s->draws), fault, 0, NULL);
    s->draws++;
}

static int arm_every(struct model_world *w, uint32_t fault)
{
    const struct model_fault *f = fault_of(w, fault);

    SIM_ASSERT(f->trigger == MODEL_TRIGGER_EVERY);
    if (f->process == MODEL_PROCESS_STORAGE) {
        arm_storage(w, fault);
        return w->error;
    }
    if (f->process == MODEL_PROCESS_WORKER && f->target == MODEL_TARGET_EACH && !w->faults.waking) {
        uint64_t *handles = world_alloc(w, w->config->cluster.workers, sizeof(uint64_t));

        if (handles == NULL) {
            return SIM_ENOMEM;
        }
        for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
            handles[i] = SIM_NO_HANDLE;
        }
        state_of(w, fault)->handles = handles;
    }
    SIM_ASSERT(state_of(w, fault)->handle == SIM_NO_HANDLE);
    return 0;
}

static int arm(struct model_world *w, uint32_t fault)
{
    const struct model_fault *f = fault_of(w, fault);

    SIM_ASSERT(w->faults.asleep || !w->options->without_faults);
    if (f->kind == MODEL_FAULT_STORE_ERROR && f->trigger != MODEL_TRIGGER_ON &&
        f->process != MODEL_PROCESS_STORAGE) {
        return SIM_EINVAL;
    }
    if (f->kind == MODEL_FAULT_RESTART && w->config->ha.kind != MODEL_HA_ZOOKEEPER) {
        return SIM_EINVAL;
    }
    if ((f->kind == MODEL_FAULT_PARTITION || f->kind == MODEL_FAULT_UNREACHABLE ||
         f->kind == MODEL_FAULT_RESTART) &&
        f->process != MODEL_PROCESS_MASTER) {
        return SIM_EINVAL;
    }
    if (f->process == MODEL_PROCESS_WORKER && f->target == MODEL_TARGET_NUMBER &&
        f->worker >= w->config->cluster.workers) {
        return SIM_EINVAL;
    }
    switch (f->trigger) {
    case MODEL_TRIGGER_AT:
    case MODEL_TRIGGER_AT_SHARE:
        return arm_at(w, fault);
    case MODEL_TRIGGER_AT_TIMES:
        arm_first_listed(w, fault);
        return w->error;
    case MODEL_TRIGGER_EVERY:
        return arm_every(w, fault);
    case MODEL_TRIGGER_WHEN:
        w->faults.progress_armed = true;
        return 0;
    case MODEL_TRIGGER_DURING:
        w->faults.steps_armed = true;
        return 0;
    case MODEL_TRIGGER_ON:
        SIM_ASSERT(f->op < MODEL_STORAGE_OPS);
        w->faults.op_armed[f->op] = true;
        return 0;
    }
    return SIM_EINVAL;
}

// The fault-free run can only guess the horizon. That decides no more than when it saves its state.
static void draw_start(struct model_world *w)
{
    const struct model_run_options *options = w->options;
    struct model_start start;

    model_history_draw(w->config,
                       options->without_faults   ? prefix_expected_ns(w)
                       : options->horizon_ns > 0 ? options->horizon_ns
                                                 : options->faultless_makespan_ns,
                       &start);
    w->faults.start_ns = start.at_ns;
    w->faults.weight_nano = start.weight_nano;
}

// All faults, as far as they do not wait for a master.
static int arm_all(struct model_world *w)
{
    if (w->config->history.has_start) {
        draw_start(w);
    }
    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        int error = arm(w, i);

        if (error != 0) {
            return error;
        }
    }
    for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
        SIM_ASSERT(w->workers.list[i].alive);
        faults_worker_alive(w, i);
    }
    return w->error;
}

int faults_init(struct model_world *w)
{
    uint32_t n = w->config->n_faults;

    SIM_ASSERT(n <= MODEL_FAULTS_MAX);
    w->faults = (struct model_faults){.asleep = prefix_sleeps(w->options),
                                      .first_number = sim_queue_number(&w->queue)};
    if (n == 0) {
        return 0;
    }
    w->faults.state = world_alloc(w, n, sizeof(struct model_fault_state));
    if (w->faults.state == NULL ||
        (w->faults.asleep && w->options->prefix != NULL && prefix_begin(w) != 0)) {
        return SIM_ENOMEM;
    }
    for (uint32_t i = 0; i < n; i++) {
        w->faults.state[i] =
            (struct model_fault_state){.worker = RECOUP_NONE, .handle = SIM_NO_HANDLE};
    }
    return arm_all(w);
}

// --- strikes ------------------------------------------------------------------------------------

static void record(struct model_world *w, uint32_t fault, uint32_t worker)
{
    struct model_fault_state *s = state_of(w, fault);

    SIM_ASSERT(worker == RECOUP_NONE || worker < w->config->cluster.workers);
    if (!s->fired) {
        s->fired = true;
        s->at_ns = w->now_ns;
        s->worker = worker;
    }
    s->times++;
    if (sim_trace_on(w->options->trace)) {
        sim_trace_instant(w->options->trace, MODEL_TRACK_FAULTS, 0, fault_of(w, fault)->name,
                          w->now_ns);
    }
    if (w->observer != NULL) {
        observe_strike(w, fault, worker);
    }
    SIM_ASSERT(s->times > 0);
}

// The length of the strike that has just been recorded. `constant_ns` is the fault's own.
static int64_t length_ns(struct model_world *w, uint32_t fault, int64_t constant_ns)
{
    const struct model_fault *f = fault_of(w, fault);
    const struct model_fault_state *s = state_of(w, fault);
    const uint64_t n = s->times - 1;
    // A listed time and its length are one record, also after a skipped time.
    const uint64_t row = f->trigger == MODEL_TRIGGER_AT_TIMES ? s->rows - 1 : n;

    if (s->rest_ns > 0) {
        return s->rest_ns;
    }
    return f->length.kind == SIM_LAW_CONSTANT
               ? constant_ns
               : world_sample(w, &f->length, MODEL_STREAM_FAULT_TARGET, (UINT64_C(1) << 32) + fault,
                              n, row);
}

// What it strikes is not alive: no part of the run, but the user wants to know why nothing
// happened.
static void miss(struct model_world *w, uint32_t fault)
{
    struct model_fault_state *s = state_of(w, fault);

    SIM_ASSERT(!w->faults.asleep);
    if (w->ended) {
        return;
    }
    if (!s->fired && s->misses == 0) {
        s->at_ns = w->now_ns;
    }
    s->misses++;
}

// The k-th worker alive, k drawn; MODEL_NONE if none is.
static uint32_t random_worker(struct model_world *w, uint32_t fault)
{
    struct sim_law law = {.kind = SIM_LAW_UNIFORM, .a = 0, .b = (int64_t)w->workers.n_alive - 1};
    struct model_fault_state *s = state_of(w, fault);
    int64_t left;

    if (w->workers.n_alive == 0) {
        return MODEL_NONE;
    }
    left = world_sample(w, &law, MODEL_STREAM_FAULT_TARGET, fault, s->targets, 0);
    s->targets++;
    SIM_ASSERT(left < (int64_t)w->workers.n_alive);
    for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
        if (w->workers.list[i].alive && left-- == 0) {
            return i;
        }
    }
    SIM_ALWAYS(false);
    return MODEL_NONE;
}

static enum model_worker_end end_of(const struct model_fault *f)
{
    // A new master never sends readers to a worker that has not registered with it, so the workers
    // on the old master's node need not be told from crashed ones.
    return f->kind == MODEL_FAULT_TERMINATE                      ? MODEL_WORKER_STOPS
           : f->loses_node && f->process == MODEL_PROCESS_WORKER ? MODEL_WORKER_VANISHES
                                                                 : MODEL_WORKER_CRASHES;
}

// Ends workers node by node, from the node of `worker` on. MODEL_NONE stands for a random one.
static void end_node_workers(struct model_world *w, uint32_t fault, uint32_t worker)
{
    const struct model_fault *f = fault_of(w, fault);
    const struct model_cluster *cluster = &w->config->cluster;
    uint32_t per_node = cluster->workers_per_node > 0 ? cluster->workers_per_node : 1;

    for (uint32_t left = f->node_workers; left > 0; worker = MODEL_NONE) {
        worker = worker != MODEL_NONE ? worker : random_worker(w, fault);
        if (worker == MODEL_NONE || w->ended) {
            return;
        }
        for (uint32_t i = 0; i < per_node && left > 0; i++) {
            uint32_t victim = worker - worker % per_node + (worker + i) % per_node;

            if (victim < cluster->workers && w->workers.list[victim].alive) {
                worker_kill(w, victim, end_of(f), MODEL_ROOT_WORKER_LOST);
                left--;
            }
        }
        left = f->stays_on_node ? 0 : left;
    }
}

static void lose_node(struct model_world *w, uint32_t fault)
{
    w->election.node_lost = true;
    if (fault_of(w, fault)->loses_power) {
        storage_lose_power(w);
    }
    master_kill(w);
    end_node_workers(w, fault, MODEL_NONE);
}

// Flink's JvmShutdownSafeguard halts the JVM if its shutdown hooks take too long. That happens
// sooner than the job event store gives up, and the TaskManagers are disconnected only after that.
static int64_t shutdown_limit_ns(const struct model_world *w, int64_t grace_ns)
{
    const int64_t safeguard_ns = w->config->timeouts.shutdown_ns;
    const bool has_safeguard = w->config->profile == RECOUP_PROFILE_FLINK_1_20;

    return has_safeguard && safeguard_ns < grace_ns ? safeguard_ns : grace_ns;
}

static void send_sigterm(struct model_world *w, uint32_t fault)
{
    const struct model_master *master = &w->config->master;
    int64_t grace_ns = fault_of(w, fault)->grace_ns;
    bool has_workers = true;

    SIM_ASSERT(fault_of(w, fault)->kind == MODEL_FAULT_TERMINATE);
    w->election.is_evicted = fault_of(w, fault)->drains_node;
    if (world_option(w, MODEL_OPTION_DIES_ON_SIGTERM) == 0) {
        if (fault_of(w, fault)->drains_node &&
            race_stops_workers_first(w, fault_of(w, fault)->node_workers)) {
            end_node_workers(w, fault, MODEL_NONE);
            race_notice_stopped_workers(w);
            has_workers = false;
        }
        w->election.got_sigterm = true;
        w->election.stops_workers = master->stops_workers;
        master_terminate(w, shutdown_limit_ns(w, grace_ns));
    } else if (world_option(w, MODEL_OPTION_IS_PID_1) != 0) {
        world_push(w, w->now_ns + grace_ns, MODEL_EVENT_GRACE_END, MODEL_GRACE_IGNORED,
                   w->master.incarnation);
    } else {
        master_kill(w);
    }
    if (has_workers) {
        end_node_workers(w, fault, MODEL_NONE);
    }
}

// True for a kill of the master in the midst of the operation that it has under way.
static bool tears(const struct model_fault *f, const struct model_storage_operation *operation)
{
    return f->kind == MODEL_FAULT_KILL && f->trigger == MODEL_TRIGGER_ON &&
           f->moment == MODEL_MOMENT_MID && operation->busy && operation->op == f->op &&
           operation->nth == f->nth;
}

// A process without the leadership has no job to stop, so only its end matters.
static void strike_stranded(struct model_world *w, uint32_t fault)
{
    const struct model_fault *f = fault_of(w, fault);

    record(w, fault, RECOUP_NONE);
    w->election.node_lost = f->loses_node;
    election_stranded_ends(w, f->kind == MODEL_FAULT_KILL);
    end_node_workers(w, fault, MODEL_NONE);
}

static void affect_master(struct model_world *w, uint32_t fault)
{
    const struct model_fault *f = fault_of(w, fault);

    switch (f->kind) {
    case MODEL_FAULT_KILL:
        if (f->loses_node) {
            lose_node(w, fault);
        } else {
            master_kill(w);
        }
        return;
    case MODEL_FAULT_TERMINATE:
        send_sigterm(w, fault);
        return;
    case MODEL_FAULT_PARTITION:
        master_cut_off(w, length_ns(w, fault, f->unaware_ns));
        return;
    case MODEL_FAULT_FREEZE:
        master_freeze(w, length_ns(w, fault, f->lasts_ns));
        return;
    case MODEL_FAULT_UNREACHABLE:
        election_unreachable(w, state_of(w, fault)->rest_ns > 0 ? state_of(w, fault)->rest_ns
                                                                : f->lasts_ns);
        return;
    case MODEL_FAULT_RESTART:
        election_restarts(w, length_ns(w, fault, f->lasts_ns));
        return;
    case MODEL_FAULT_GLOBAL:
        failover_restart_all(w, MODEL_ROOT_NO_RESTART);
        return;
    case MODEL_FAULT_STORE_ERROR:
    case MODEL_FAULT_SLOW:
        break;
    }
    SIM_ALWAYS(false); // the loader gives no master such a fault
}

static void strike_master(struct model_world *w, uint32_t fault)
{
    const struct model_fault *f = fault_of(w, fault);

    SIM_ASSERT(f->process == MODEL_PROCESS_MASTER);
    if (!w->ended && election_is_stranded(w) &&
        (f->kind == MODEL_FAULT_KILL || f->kind == MODEL_FAULT_TERMINATE)) {
        strike_stranded(w, fault);
        return;
    }
    if (w->ended || (!w->master.alive && f->kind != MODEL_FAULT_RESTART) ||
        (f->kind == MODEL_FAULT_GLOBAL && !failover_can_restart_all(w))) {
        miss(w, fault);
        return;
    }
    record(w, fault, RECOUP_NONE);
    // Not when it is triggered, because another fault of that instant may end the master first.
    w->storage.operation.torn = tears(f, &w->storage.operation);
    affect_master(w, fault);
}

static void strike_worker(struct model_world *w, uint32_t fault, uint32_t worker)
{
    const struct model_fault *f = fault_of(w, fault);

    SIM_ASSERT(f->process == MODEL_PROCESS_WORKER);
    SIM_ASSERT(worker < w->config->cluster.workers);
    // A second pause has no effect. With `every`, it still uses up its interval and its count.
    const bool is_paused = f->kind == MODEL_FAULT_FREEZE && f->trigger != MODEL_TRIGGER_EVERY &&
                           w->workers.list[worker].frozen;
    if (!w->workers.list[worker].alive || is_paused || w->ended) {
        miss(w, fault);
        return;
    }
    record(w, fault, worker);
    switch (f->kind) {
    case MODEL_FAULT_KILL:
    case MODEL_FAULT_TERMINATE:
        if (f->loses_node || f->drains_node) {
            end_node_workers(w, fault, worker);
        } else {
            worker_kill(w, worker, end_of(f), MODEL_ROOT_WORKER_LOST);
        }
        return;
    case MODEL_FAULT_FREEZE:
        worker_freeze(w, worker, length_ns(w, fault, f->lasts_ns));
        return;
    case MODEL_FAULT_SLOW:
        worker_slow_down(w, worker, fault, length_ns(w, fault, f->lasts_ns));
        return;
    case MODEL_FAULT_STORE_ERROR:
    case MODEL_FAULT_PARTITION:
    case MODEL_FAULT_UNREACHABLE:
    case MODEL_FAULT_RESTART:
    case MODEL_FAULT_GLOBAL:
        break;
    }
    SIM_ALWAYS(false); // the loader gives no worker such a fault
}

void faults_thaw(struct model_world *w, uint32_t entity, uint64_t life)
{
    SIM_ASSERT(entity < w->config->cluster.workers);
    const struct model_worker *worker = &w->workers.list[entity];
    SIM_ASSERT(worker->deaths >= life);
    if (worker->alive && worker->frozen && worker->deaths == life) {
        worker_thaw(w, entity);
    }
}

static void strike(struct model_world *w, uint32_t fault, uint32_t target)
{
    const struct model_fault *f = fault_of(w, fault);
    uint32_t worker = target;

    if (f->process == MODEL_PROCESS_STORAGE) {
        record(w, fault, RECOUP_NONE);
        storage_fault_begins(w, fault, length_ns(w, fault, f->lasts_ns));
        return;
    }
    if (f->process == MODEL_PROCESS_MASTER) {
        strike_master(w, fault);
        return;
    }
    if (f->target == MODEL_TARGET_RANDOM) {
        worker = random_worker(w, fault);
    } else if (f->target == MODEL_TARGET_NUMBER) {
        worker = f->worker;
    }
    if (worker != MODEL_NONE) {
        strike_worker(w, fault, worker);
    } else {
        miss(w, fault);
    }
}

// One process over all workers alive; it pauses while there is none.
static void arm_random(struct model_world *w, uint32_t fault)
{
    struct model_fault_state *s = state_of(w, fault);

    SIM_ASSERT(fault_of(w, fault)->target == MODEL_TARGET_RANDOM);
    if (w->workers.n_alive == 0 || w->ended || sim_queue_pending(&w->queue, s->handle) ||
        (w->faults.asleep && s->draws > 0)) {
        return;
    }
    schedule(w, since(w) + draw(w, fault, 0, s->draws), fault, 0, &s->handle);
    s->draws++;
}

// The pending event of an `every` fault on one worker; NULL if the fault has none for that worker.
static uint64_t *handle_of(struct model_world *w, uint32_t fault, uint32_t worker)
{
    const struct model_fault *f = fault_of(w, fault);
    struct model_fault_state *s = state_of(w, fault);

    SIM_ASSERT(worker < w->config->cluster.workers);
    if (f->target == MODEL_TARGET_EACH) {
        SIM_ASSERT(s->handles != NULL);
        return &s->handles[worker];
    }
    return f->target == MODEL_TARGET_NUMBER && f->worker == worker ? &s->handle : NULL;
}

static bool target_survives(enum model_fault_kind kind)
{
    switch (kind) {
    case MODEL_FAULT_FREEZE:
    case MODEL_FAULT_UNREACHABLE:
    case MODEL_FAULT_RESTART:
    case MODEL_FAULT_GLOBAL:
    case MODEL_FAULT_SLOW:
        return true;
    case MODEL_FAULT_KILL:
    case MODEL_FAULT_TERMINATE:
    case MODEL_FAULT_PARTITION:
    case MODEL_FAULT_STORE_ERROR: // the storage has arm_storage
        break;
    }
    return false;
}

// A repeated fault is armed when its target starts. A target that survives a pause does not start
// again, so the time to its next one counts from the end of the pause.
static void arm_survivor(struct model_world *w, uint32_t fault, uint32_t worker)
{
    const struct model_fault *f = fault_of(w, fault);
    struct model_fault_state *s = state_of(w, fault);
    bool is_master = f->process == MODEL_PROCESS_MASTER;
    uint64_t *handle = is_master ? &s->handle : handle_of(w, fault, worker);

    if (!target_survives(f->kind) || w->ended ||
        !(is_master ? w->master.alive : w->workers.list[worker].alive) ||
        sim_queue_pending(&w->queue, *handle)) {
        return;
    }
    // The lower numbers belong to the starts of the target.
    // A global failure can miss a living master, and must not repeat the same draw then.
    uint64_t n = f->kind == MODEL_FAULT_GLOBAL ? s->draws++ : s->times;
    int64_t after_ns = draw(w, fault, worker, (UINT64_C(1) << 32) + n);
    int64_t end_ns = w->now_ns + length_ns(w, fault, f->lasts_ns);

    if (after_ns <= SIM_LAW_MAX - end_ns) {
        schedule(w, end_ns + after_ns, fault, worker, handle);
    }
}

// A fault by progress or by store operation on each worker strikes them all.
static bool strikes_each(const struct model_fault *f)
{
    SIM_DEBUG_ASSERT(f->trigger <= MODEL_TRIGGER_AT_TIMES);
    return f->process == MODEL_PROCESS_WORKER && f->target == MODEL_TARGET_EACH &&
           model_fault_follows_event(f);
}

void faults_event(struct model_world *w, uint32_t fault, uint64_t arg)
{
    const struct model_fault *f = fault_of(w, fault);

    SIM_ASSERT(!w->options->without_faults);
    SIM_ASSERT(arg < w->config->cluster.workers);
    if (f->trigger == MODEL_TRIGGER_EVERY && f->count > 0 &&
        state_of(w, fault)->times == f->count) {
        return;
    }
    if (strikes_each(f)) {
        for (uint32_t i = 0; i < w->config->cluster.workers; i++) {
            strike(w, fault, i);
        }
        return;
    }
    strike(w, fault, (uint32_t)arg);
    if (f->trigger == MODEL_TRIGGER_AT_TIMES) {
        (void)arm_listed(w, fault);
    } else if (recurs(w, fault, MODEL_PROCESS_WORKER) && f->target == MODEL_TARGET_RANDOM) {
        arm_random(w, fault);
    } else if (recurs(w, fault, MODEL_PROCESS_STORAGE)) {
        arm_storage(w, fault);
    } else if (f->trigger == MODEL_TRIGGER_EVERY) {
        arm_survivor(w, fault, (uint32_t)arg);
    }
}

void faults_grace_end(struct model_world *w, uint32_t entity, uint64_t incarnation)
{
    SIM_ASSERT(entity <= MODEL_GRACE_STORE); // a worker's orderly end takes no time
    SIM_ASSERT(!w->ended);
    if (entity == MODEL_GRACE_SHUTDOWN) {
        master_grace_end(w, (uint32_t)incarnation);
    } else if (entity == MODEL_GRACE_STORE) {
        master_store_times_out(w, (uint32_t)incarnation);
    } else if (incarnation == w->master.incarnation) {
        master_kill(w);
    }
}

// --- processes come and go ----------------------------------------------------------------------

void faults_master_alive(struct model_world *w)
{
    SIM_ASSERT(w->master.alive);
    if (w->master.incarnation == 1 && !w->faults.waking) {
        w->faults.master_number = sim_queue_number(&w->queue);
    }
    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        if (recurs(w, i, MODEL_PROCESS_MASTER)) {
            struct model_fault_state *s = state_of(w, i);

            SIM_ASSERT(!sim_queue_pending(&w->queue, s->handle));
            schedule(w, since(w) + draw(w, i, 0, w->master.incarnation), i, 0, &s->handle);
        }
    }
}

void faults_master_dead(struct model_world *w)
{
    SIM_ASSERT(!w->master.alive);
    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        if (recurs(w, i, MODEL_PROCESS_MASTER)) {
            (void)sim_queue_cancel(&w->queue, state_of(w, i)->handle);
            state_of(w, i)->handle = SIM_NO_HANDLE;
        }
    }
}

void faults_worker_alive(struct model_world *w, uint32_t worker)
{
    SIM_ASSERT(w->workers.list[worker].alive);
    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        uint64_t *handle;

        if (!recurs(w, i, MODEL_PROCESS_WORKER)) {
            continue;
        }
        if (fault_of(w, i)->target == MODEL_TARGET_RANDOM) {
            arm_random(w, i);
            continue;
        }
        handle = handle_of(w, i, worker);
        if (handle != NULL) {
            int64_t after_ns = draw(w, i, worker, w->workers.list[worker].deaths);

            SIM_ASSERT(!sim_queue_pending(&w->queue, *handle));
            schedule(w, since(w) + after_ns, i, worker, handle);
        }
    }
}

void faults_worker_dead(struct model_world *w, uint32_t worker)
{
    SIM_ASSERT(!w->workers.list[worker].alive);
    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        uint64_t *handle = recurs(w, i, MODEL_PROCESS_WORKER) ? handle_of(w, i, worker) : NULL;

        if (handle != NULL) {
            (void)sim_queue_cancel(&w->queue, *handle);
            *handle = SIM_NO_HANDLE;
        }
    }
}

// --- triggers by what happens -------------------------------------------------------------------

// The fault strikes as the next event of this instant. Asleep, that is remembered.
static void trigger(struct model_world *w, uint32_t fault)
{
    struct model_fault_state *s = state_of(w, fault);

    SIM_ASSERT(!w->faults.waking);
    if (!w->faults.asleep) {
        world_push(w, w->now_ns, MODEL_EVENT_FAULT, fault, 0);
        return;
    }
    s->owed = true;
    s->number = sim_queue_skip(&w->queue);
    save_at_trigger(w);
}

void faults_progress(struct model_world *w, uint32_t stage, uint32_t finished, uint32_t parallelism)
{
    bool armed = false;

    SIM_ASSERT(finished <= parallelism);
    SIM_ASSERT(w->faults.progress_armed);
    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        const struct model_fault *f = fault_of(w, i);
        struct model_fault_state *s = state_of(w, i);

        if (f->trigger != MODEL_TRIGGER_WHEN || s->spent) {
            continue;
        }
        // finished >= ceil(share * parallelism), in integers.
        if (f->stage == stage &&
            (uint64_t)finished * (uint64_t)SIM_LAW_NANO >= (uint64_t)f->share_nano * parallelism) {
            s->spent = true;
            trigger(w, i);
        } else {
            armed = true;
        }
    }
    w->faults.progress_armed = armed;
}

void faults_library_step(struct model_world *w)
{
    enum recoup_phase phase = recoup_phase(w->master.job);
    const bool is_active[] = {
        [MODEL_ACTIVITY_CHECKPOINT] = recoup__job_in_checkpoint(w->master.job),
        // The first master only finds that there is no log.
        [MODEL_ACTIVITY_REPLAY] = phase == RECOUP_PHASE_REPLAYING && w->master.incarnation > 1,
        [MODEL_ACTIVITY_WAIT_WORKERS] = phase == RECOUP_PHASE_WAITING,
        [MODEL_ACTIVITY_RECONCILE] = phase == RECOUP_PHASE_RECONCILING,
    };

    for (uint32_t i = 0; i < w->config->n_faults && !w->ended; i++) {
        const struct model_fault *f = fault_of(w, i);

        if (f->trigger == MODEL_TRIGGER_DURING && is_active[f->activity] &&
            ++state_of(w, i)->steps == f->nth) {
            trigger(w, i);
        }
    }
}

static bool fails(const struct model_fault *f, uint64_t nth)
{
    SIM_DEBUG_ASSERT(f->kind == MODEL_FAULT_STORE_ERROR);
    SIM_DEBUG_ASSERT(f->error != 0);
    return nth >= f->nth && (f->count == 0 || nth - f->nth < f->count);
}

// Returns the error with which the fault fails the operation that is being issued.
static int fail_operation(struct model_world *w, uint32_t fault)
{
    const struct model_fault *f = fault_of(w, fault);

    record(w, fault, RECOUP_NONE);
    if (!w->ended) {
        storage_count_hit(w, &state_of(w, fault)->hits[MODEL_USE_EVENT_LOG], f->op);
    }
    return f->error;
}

struct model_op_fault faults_store_op(struct model_world *w, enum model_storage_op op)
{
    struct model_op_fault result = {.nth = w->faults.op_count[op] + 1};

    SIM_ASSERT(op < MODEL_STORAGE_OPS);
    w->faults.op_count[op] = result.nth;
    for (uint32_t i = 0; w->faults.op_armed[op] && i < w->config->n_faults; i++) {
        const struct model_fault *f = fault_of(w, i);

        if (f->trigger != MODEL_TRIGGER_ON || f->op != op) {
            continue;
        }
        if (w->faults.asleep && f->nth == result.nth &&
            (f->kind == MODEL_FAULT_STORE_ERROR || f->moment == MODEL_MOMENT_AFTER)) {
            state_of(w, i)->owed = f->kind == MODEL_FAULT_STORE_ERROR;
            save_at_trigger(w);
        } else if (f->kind == MODEL_FAULT_STORE_ERROR) {
            if (!w->faults.asleep && result.error == 0 && fails(f, result.nth)) {
                result.error = fail_operation(w, i);
            }
        } else if (f->nth == result.nth && f->moment != MODEL_MOMENT_AFTER) {
            trigger(w, i);
        }
    }
    SIM_ASSERT(result.nth > 0);
    return result;
}

void faults_store_op_done(struct model_world *w, enum model_storage_op op, uint64_t nth)
{
    SIM_ASSERT(op < MODEL_STORAGE_OPS);
    SIM_ASSERT(nth > 0 && nth <= w->faults.op_count[op]);
    for (uint32_t i = 0; w->faults.op_armed[op] && i < w->config->n_faults; i++) {
        const struct model_fault *f = fault_of(w, i);

        if (f->trigger == MODEL_TRIGGER_ON && f->op == op && f->nth == nth &&
            f->kind != MODEL_FAULT_STORE_ERROR && f->moment == MODEL_MOMENT_AFTER &&
            !w->faults.asleep) {
            faults_event(w, i, 0);
        }
    }
}

// --- waking ------------------------------------------------------------------------------------

// What the last event triggered strikes now; an operation that it issued learns of it.
static void strike_owed(struct model_world *w, uint32_t fault)
{
    const struct model_fault *f = fault_of(w, fault);
    struct model_fault_state *s = state_of(w, fault);

    SIM_ASSERT(s->owed);
    s->owed = false;
    if (model_fault_fails_nth(f)) {
        if (w->storage.operation.error == 0) {
            w->storage.operation.error = fail_operation(w, fault);
        }
        return;
    }
    w->faults.number = s->number;
    schedule(w, w->now_ns, fault, 0, NULL);
}

// The fault that was triggered first of those that are owed, or MODEL_NONE. One event can trigger
// several, and the queue takes those of one instant only in the order of their numbers.
static uint32_t first_owed(struct model_world *w)
{
    uint32_t first = MODEL_NONE;

    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        if (state_of(w, i)->owed &&
            (first == MODEL_NONE || state_of(w, i)->number < state_of(w, first)->number)) {
            first = i;
        }
    }
    return first;
}

// Arms all faults once more, as they were at the start, under the numbers taken then. The draws
// were made before, too.
static int arm_again(struct model_world *w)
{
    uint64_t drawn = w->draws.counts[MODEL_STREAM_FAULT];
    struct model_draw *last_draws = w->last_draws;
    int error;

    SIM_ASSERT(w->master.incarnation == 1 && w->master.alive);
    w->faults.waking = true;
    w->last_draws = NULL;
    w->faults.number = w->faults.first_number;
    for (uint32_t i = 0; i < w->config->n_faults; i++) {
        state_of(w, i)->draws = 0;
        state_of(w, i)->rows = 0;
    }
    error = arm_all(w);
    w->faults.number = w->faults.master_number;
    if (error == 0) {
        faults_master_alive(w);
    }
    w->draws.counts[MODEL_STREAM_FAULT] = drawn;
    w->last_draws = last_draws;
    w->faults.waking = false;
    return error != 0 ? error : w->error;
}

int faults_wake(struct model_world *w)
{
    int error;

    SIM_ASSERT(w->faults.asleep && !w->options->without_faults);
    w->faults.asleep = false;
    error = arm_again(w);
    w->faults.is_triggered = false; // the triggered faults themselves are due now
    w->faults.waking = true;
    for (uint32_t i = first_owed(w); i != MODEL_NONE && error == 0; i = first_owed(w)) {
        strike_owed(w, i);
        error = w->error;
    }
    w->faults.waking = false;
    return error;
}

int faults_plan(struct model_world *w)
{
    int error = prefix_begin(w);

    SIM_ASSERT(w->faults.asleep && !w->options->without_faults);
    // The trigger will not come again, so the branch must begin here.
    if (error == 0 && w->faults.is_triggered) {
        prefix_strike(w, w->now_ns);
    }
    return error != 0 ? error : arm_again(w);
}

void faults_finish(struct model_world *w, struct model_result *result)
{
    uint32_t n = w->config->n_faults;

    SIM_ASSERT(result->fired == NULL);
    if (n == 0) {
        return;
    }
    result->fired = calloc(n, sizeof(*result->fired));
    if (result->fired == NULL) {
        w->error = SIM_ENOMEM;
        return;
    }
    result->n_fired = n;
    if (w->config->history.has_start && !w->options->without_faults) {
        result->history.has_start = true;
        result->history.start_ns = w->faults.start_ns;
        result->history.is_weighted = w->config->history.sampling == MODEL_SAMPLING_WEIGHTED;
        result->history.weight_nano = w->faults.weight_nano;
    }
    for (uint32_t i = 0; i < n; i++) {
        const struct model_fault_state *s = state_of(w, i);

        SIM_ASSERT(s->fired == (s->times > 0));
        // A slowdown that meets no attempt tests nothing.
        const bool slows_worker = fault_of(w, i)->kind == MODEL_FAULT_SLOW &&
                                  fault_of(w, i)->process == MODEL_PROCESS_WORKER;
        const uint64_t idle = slows_worker && !s->has_slowed ? s->times : 0;
        result->fired[i] = (struct model_fired){.fault = i,
                                                .fired = s->times > idle,
                                                .missed = s->misses + idle > 0 && s->times == idle,
                                                .at_ns = s->at_ns,
                                                .times = s->times - idle,
                                                .misses = s->misses + idle,
                                                .worker = s->worker};
        memcpy(result->fired[i].hits, s->hits, sizeof(s->hits));
        result->history.failures += fault_of(w, i)->is_recorded ? s->times : 0;
    }
}
