// SPDX-License-Identifier: GPL-3.0-or-later
//
// Properties of random small worlds, in both profiles and with single policies turned: two runs are
// equal, the ledgers close, under the hardened profile nothing is ever broken and the job comes to
// an end that its faults explain, under Flink's every finding has a hazard; and what follows
// without knowing any result: recovery changes no fault-free result,
// k times all durations is k times all times, and neither a worker that is never used nor a fault
// that never fires changes anything.
//
//     models_test_properties [FILTER] [worlds=N] [from=N]
//
// runs N worlds of each kind from the given one on. The generator of `recoup fuzz` draws them. A
// world that breaks a property or an assertion is printed as a scenario.
#include "models/support_model.h"

#include <signal.h>

#include "tools/fuzz/generate.h"
#include "check.h"
#include "loader/scenario.h"
#include "models/observe.h"
#include "recovery/repair.h"
#include "sim/random.h"

#if defined(__SANITIZE_ADDRESS__)
#define WORLDS 150u
#else
#define WORLDS 500u
#endif
#define REPORTS_MAX 5u
#define SCALE 4                             // M2
#define POLICIES (RECOUP_POLICY_COUNT + 3u) // with those of the workers

static uint32_t worlds = WORLDS, first_world = 1;

// Which policies take the value of the other profile.
enum turn { TURN_NONE, TURN_FEW, TURN_HALF };

struct drawn {
    struct util_text text;
    struct scenario scenario;
    int64_t accept_ns; // replaces engine.accept-timeout, so that it can be scaled
    bool is_hardened;  // every policy is
};

struct failure {
    char property[24]; // "" if none
    char text[400];
};

static void fail_with(struct failure *f, const char *property, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

static void fail_with(struct failure *f, const char *property, const char *format, ...)
{
    va_list arguments;

    if (f->property[0] != '\0')
        return; // the first counts
    snprintf(f->property, sizeof(f->property), "%s", property);
    va_start(arguments, format);
    vsnprintf(f->text, sizeof(f->text), format, arguments);
    va_end(arguments);
}

// --- drawing ------------------------------------------------------------------------------------

static uint64_t below(uint32_t world, uint64_t n, uint64_t limit)
{
    uint64_t value = 0;

    sim_random_peek(world, 0, 0, n, &value);
    return value % limit;
}

static void turn_policy(struct util_text *text, uint32_t policy, bool to_hardened)
{
    static const char *const of_workers[][3] = {{"retention", "by-notice", "by-job"},
                                                {"retention-timer", "one-shot", "keyed"},
                                                {"recovery-enabled", "false", "false"}};

    if (policy >= RECOUP_POLICY_COUNT) {
        const char *const *row = of_workers[policy - RECOUP_POLICY_COUNT];
        util_text_format(text, "recoup.worker.%s: %s\n", row[0], row[to_hardened ? 2 : 1]);
        return;
    }
    const struct recoup_policy_info *info = recoup_policy_info((enum recoup_policy)policy);
    int64_t value = to_hardened ? info->hardened : info->flink;
    util_text_format(text, "recoup.%s: ", info->key);
    if (info->kind == RECOUP_POLICY_DURATION)
        util_text_format(text, "%lld ms\n", (long long)(value / MILLI));
    else if (info->kind == RECOUP_POLICY_INTEGER)
        util_text_format(text, "%lld\n", (long long)value);
    else if (info->kind == RECOUP_POLICY_BOOLEAN)
        util_text_add(text, value != 0 ? "true\n" : "false\n");
    else
        util_text_format(text, "%s\n", info->choices[value]);
}

static void draw(struct drawn *d, uint32_t world, bool hardened, enum turn turn)
{
    static const int64_t accepts[] = {300 * SECOND, 300 * SECOND, 20 * SECOND, SECOND};
    struct fuzz_draw faults;

    *d = (struct drawn){.accept_ns = accepts[below(world, POLICIES, 4)], .is_hardened = hardened};
    fuzz_draw_scenario(2u * turn + hardened, world, hardened ? "hardened" : "flink-1.20", &faults,
                       &d->text);
    // The loader rejects these two keys without a snapshot timeout.
    bool needs_timeout = strstr(util_text_string(&d->text), "unanswered-snapshots") != NULL &&
                         strstr(util_text_string(&d->text), "obeys-throttle: true") != NULL;
    for (uint32_t i = 0; turn != TURN_NONE && i < POLICIES; i++)
        if (below(world, i, turn == TURN_HALF ? 2 : POLICIES / 2) == 0 &&
            !(needs_timeout && i == RECOUP_POLICY_SNAPSHOT_TIMEOUT)) {
            turn_policy(&d->text, i, !hardened);
            d->is_hardened = false;
        }
    if (scenario_parse(&d->scenario, "world.yaml", d->text.data, d->text.size, NULL) != 0)
        fail_msg("%s\n%s", d->scenario.errors[0].text, util_text_string(&d->text));
}

static void drawn_drop(struct drawn *d)
{
    scenario_release(&d->scenario);
    util_text_release(&d->text);
}

// A copy of the world that a property may change; dropped by world_drop.
static void build(const struct drawn *d, struct model_test *t)
{
    const struct model_config *c = &d->scenario.config;

    world_of(t, 1, 1);
    t->config = *c;
    t->config.stages = memcpy(t->stages, c->stages, c->n_stages * sizeof(*c->stages));
    t->config.faults = memcpy(t->faults, c->faults, c->n_faults * sizeof(*c->faults));
    t->config.engine.accept_ns = d->accept_ns;
}

static void make_constant(struct sim_law *law)
{
    *law = constant(sim_law_mean_approximate(law));
}

// Faults whose effects depend on times that no setting gives become kills.
static void make_fault_constant(struct model_fault *fault)
{
    if (fault->kind == MODEL_FAULT_STORE_ERROR || fault->kind == MODEL_FAULT_UNREACHABLE ||
        fault->kind == MODEL_FAULT_RESTART ||
        (fault->kind == MODEL_FAULT_FREEZE && fault->process == MODEL_PROCESS_MASTER)) {
        fault->kind = MODEL_FAULT_KILL;
        fault->process = MODEL_PROCESS_MASTER;
    }
    make_constant(&fault->law);
    if (fault->trigger == MODEL_TRIGGER_AT_SHARE) {
        fault->trigger = MODEL_TRIGGER_AT;
        fault->is_spread = false;
        fault->law.a *= 100;
    }
}

// The same without what is random or not given by the config: laws, the phases of an election,
// shares of the makespan, back-off, compaction that is retried, and files closed by their age.
static void build_constant(const struct drawn *d, struct model_test *t)
{
    struct model_config *c = &t->config;
    struct sim_law *const laws[] = {
        &c->cluster.exit_notice, &c->cluster.deploy, &c->cluster.restart, &c->cluster.reconnect,
        &c->master.start,        &c->master.restart, &c->master.replace,  &c->network_latency};

    build(d, t);
    for (size_t i = 0; i < sizeof(laws) / sizeof(laws[0]); i++)
        make_constant(laws[i]);
    for (int op = 0; op < MODEL_STORAGE_OPS; op++)
        make_constant(&c->storage.latency[op]);
    for (uint32_t s = 0; s < c->n_stages; s++)
        make_constant(&t->stages[s].duration);
    for (uint32_t i = 0; i < c->n_faults; i++)
        make_fault_constant(&t->faults[i]);
    if (c->ha.kind != MODEL_HA_FIXED && c->ha.kind != MODEL_HA_NONE)
        c->ha = (struct model_ha){.kind = MODEL_HA_FIXED, .detect = constant(15 * SECOND)};
    if (c->storage.durable_at == RECOUP_DURABLE_AT_CLOSE) {
        use_storage(c, MODEL_STORAGE_HDFS);
        c->storage.durable_at = RECOUP_DURABLE_AT_FLUSH;
    }
    c->cluster.reconnect_given = true;
    c->master.boot = constant(0);
    c->master.backoff = false;
    c->jar_bytes = 0;
    make_constant(&c->engine.snapshot_time);
    c->estimates.jobmaster_start = constant(0);
    // Each of these can start librecoup's back-off.
    c->engine.queue_bytes = 0;
    c->engine.record_bytes = 0;
    c->engine.allocation_failures_nano = 0;
    c->engine.distrusts_storage = false;
    if (recoup__repair_applies(&c->options))
        c->options.policy[RECOUP_POLICY_TRIM] = 0;
    if (c->options.policy[RECOUP_POLICY_SNAPSHOT_FAILURE] == 0) {
        c->engine.snapshot_failures_nano = 0;
        for (uint32_t s = 0; s < c->n_stages; s++)
            t->stages[s].coordinator.failures_nano = 0;
    }
    c->storage.capacity_bytes = 0;          // like any error, it starts librecoup's back-off
    c->storage.client.stall_timeout_ns = 0; // so does a timeout
    c->master.cpu_factor_nano = 0;
    c->options.policy[RECOUP_POLICY_COMPACTION] = 0;
    // Behind a gap, a master without fencing can find the name of its next file taken. It would try
    // again after a back-off that is a constant of the library.
    if (c->options.policy[RECOUP_POLICY_FENCING] == 0)
        c->options.policy[RECOUP_POLICY_ON_ERROR] = 0;
}

// --- properties of one result -------------------------------------------------------------------

static void check_ledgers(const struct model_test *t, struct failure *f)
{
    const struct model_result *r = &t->result;
    int64_t lost_by_cause_ns = 0, outage_ns = 0;

    for (int cause = 0; cause < MODEL_CAUSE_COUNT; cause++)
        lost_by_cause_ns += lost_ns(t, (enum model_cause)cause);
    for (uint32_t i = 0; i < r->n_failovers; i++)
        for (int p = 0; p < MODEL_PHASE_COUNT; p++) {
            if (r->failovers[i].phase_ns[p] < 0)
                fail_with(f, "ledgers", "phase %d of outage %u is negative", p, (unsigned)i);
            outage_ns += r->failovers[i].phase_ns[p];
        }
    if (lost_by_cause_ns != r->lost_ns || r->useful_ns + r->lost_ns != r->busy_ns)
        fail_with(f, "ledgers", "busy %lld, useful %lld, lost %lld, by cause %lld ns",
                  (long long)r->busy_ns, (long long)r->useful_ns, (long long)r->lost_ns,
                  (long long)lost_by_cause_ns);
    if (outage_ns != r->outage_ns)
        fail_with(f, "ledgers", "the phases sum up to %lld ns, the outages to %lld",
                  (long long)outage_ns, (long long)r->outage_ns);
    if (r->recording_ns + r->unprotected_ns > r->makespan_ns)
        fail_with(f, "ledgers", "recording and unprotected are more than the makespan");
}

static void check_findings(const struct drawn *d, const struct model_test *t, struct failure *f)
{
    for (uint32_t i = 0; i < t->result.n_findings; i++) {
        const struct model_finding *finding = &t->result.findings[i];
        // No policy removes the hazards of connectors.
        if (finding->hazard == NULL || (d->is_hardened && strcmp(finding->hazard, "H38") != 0 &&
                                        strcmp(finding->hazard, "H39") != 0))
            fail_with(f, finding->invariant, "%s (%s) at %.9f s: %s", finding->invariant,
                      finding->hazard != NULL ? finding->hazard : "unexplained",
                      (double)finding->at_ns * 1e-9, finding->message);
    }
}

// What struck, summed up.
struct struck {
    uint64_t masters, workers, store_errors;
    uint64_t cut_off, paused; // of the masters
};

static struct struck what_struck(const struct model_test *t)
{
    struct struck all = {.store_errors = t->result.over_capacity.count};

    for (uint32_t i = 0; i < t->result.n_fired; i++) {
        const struct model_fault *fault = &t->faults[i];
        uint64_t times = t->result.fired[i].times;
        if (fault->process == MODEL_PROCESS_STORAGE || fault->kind == MODEL_FAULT_STORE_ERROR)
            all.store_errors += times;
        else if (fault->process == MODEL_PROCESS_MASTER)
            all.masters += times;
        else
            all.workers += times;
        all.cut_off += fault->kind == MODEL_FAULT_PARTITION ? times : 0;
        if (fault->kind == MODEL_FAULT_FREEZE && fault->process == MODEL_PROCESS_MASTER)
            all.paused += times;
        all.workers += times * fault->node_workers;
    }
    return all;
}

// True if a recovery waited so long for the storage that it failed.
static bool waited_in_vain(const struct model_test *t)
{
    int64_t limit_ns = t->config.engine.accept_ns;

    for (uint32_t i = 0; i < t->result.n_failovers; i++)
        if (t->result.failovers[i].phase_ns[MODEL_PHASE_RECONCILE] >= limit_ns)
            return true;
    return false;
}

static bool is_explained(const struct model_test *t)
{
    const struct model_config *c = &t->config;
    struct struck all = what_struck(t);
    bool limited = c->restart.kind == MODEL_RESTART_NONE ||
                   c->restart.kind == MODEL_RESTART_FAILURE_RATE || c->restart.attempts == 1;
    // A long pause of the master fails subtasks, as the loss of a worker does.
    bool paused = all.paused > 0 && t->result.diagnosis.root == MODEL_ROOT_GC_PAUSE;

    switch (t->result.state) {
    case MODEL_JOB_FINISHED:
        return true;
    case MODEL_JOB_FAILED: // no leader is elected, or the restart strategy gives up, as it also
                           // does when the log cannot be opened or read
        return (all.masters > 0 && c->ha.kind == MODEL_HA_NONE) ||
               (limited && (all.workers > 0 || all.store_errors > 0 || paused ||
                            waited_in_vain(t) || (all.masters > 0 && c->engine.changes_plan) ||
                            t->result.diagnosis.incident == MODEL_INCIDENT_GLOBAL_FAILURE));
    case MODEL_JOB_TIMEOUT:
        // Flink starts the copies of one check only together, and they can outnumber the slots.
        return (c->ha.needs_latch_node && t->result.diagnosis.root == MODEL_ROOT_LEADER_LATCH) ||
               (c->profile != RECOUP_PROFILE_HARDENED && c->speculation.attempts_max > 2 &&
                t->result.diagnosis.root == MODEL_ROOT_SPECULATION_SLOTS);
    case MODEL_JOB_SUSPENDED: // the faults stop, and lost processes come back
    case MODEL_JOB_RUNNING:
        break;
    }
    return false;
}

static void check_end(const struct drawn *d, const struct model_test *t, struct failure *f)
{
    bool hardened = d->is_hardened;
    bool excused = t->result.n_findings > 0;

    if (t->result.state == MODEL_JOB_RUNNING)
        fail_with(f, "end", "the run ends while its job runs");
    // Under Flink's policies a finding or a failed replay (H11) may come before a bad end.
    if (!is_explained(t) && (hardened || (!excused && t->result.state == MODEL_JOB_TIMEOUT)))
        fail_with(f, "end", "the job ends %s at %.9f s for no reason",
                  model_job_state_name(t->result.state), (double)t->result.makespan_ns * 1e-9);
}

static void check_result(const struct drawn *d, const struct model_test *t, struct failure *f)
{
    check_ledgers(t, f);
    check_findings(d, t, f);
    check_end(d, t, f);
}

// --- comparing results --------------------------------------------------------------------------

static void must_run(int error, struct failure *f)
{
    if (error != 0)
        fail_with(f, "error", "a run ends with error %d", error);
}

static void compare_layers(const struct model_result *a, const struct model_result *b,
                           const char *property, struct failure *f)
{
    for (int layer = 0; layer < 6; layer++)
        if (memcmp(a->layers[layer], b->layers[layer], 16) != 0)
            fail_with(f, property, "layer F%d differs (events %llu and %llu)", layer + 1,
                      (unsigned long long)a->events, (unsigned long long)b->events);
    if (memcmp(a->fingerprint, b->fingerprint, 16) != 0)
        fail_with(f, property, "the fingerprint differs");
}

// All that the work of a job leaves, `scale` times in b, up to a tolerance; without I/O.
static void compare_work(const struct model_result *a, const struct model_result *b, int64_t scale,
                         int64_t tolerance_ns, const char *property, struct failure *f)
{
    const int64_t times[][2] = {{a->makespan_ns, b->makespan_ns}, {a->busy_ns, b->busy_ns},
                                {a->useful_ns, b->useful_ns},     {a->lost_ns, b->lost_ns},
                                {a->orphaned_ns, b->orphaned_ns}, {a->outage_ns, b->outage_ns}};
    static const char *const names[] = {"makespan", "busy", "useful", "lost", "orphaned", "outage"};

    if (a->state != b->state || a->attempts != b->attempts || a->tasks_rerun != b->tasks_rerun ||
        a->finished_forgotten != b->finished_forgotten || a->n_failovers != b->n_failovers)
        fail_with(f, property,
                  "%s with %llu attempts, %llu re-run, %u failovers against %s with "
                  "%llu, %llu, %u",
                  model_job_state_name(a->state), (unsigned long long)a->attempts,
                  (unsigned long long)a->tasks_rerun, (unsigned)a->n_failovers,
                  model_job_state_name(b->state), (unsigned long long)b->attempts,
                  (unsigned long long)b->tasks_rerun, (unsigned)b->n_failovers);
    for (size_t i = 0; i < sizeof(times) / sizeof(times[0]); i++) {
        int64_t off_ns = times[i][1] - times[i][0] * scale;
        if (off_ns > tolerance_ns || off_ns < -tolerance_ns)
            fail_with(f, property, "%s is %.9f s and %.9f s", names[i], (double)times[i][0] * 1e-9,
                      (double)times[i][1] * 1e-9);
    }
}

// --- the same world once more -------------------------------------------------------------------

static void check_again(const struct model_test *t, int64_t faultless_ns,
                        enum model_invariants invariants, const char *property, struct failure *f)
{
    struct model_run_options options = {.invariants = invariants,
                                        .faultless_makespan_ns = faultless_ns};
    struct sim_arena arena;
    struct model_result result = {0};

    sim_arena_init(&arena, 0);
    must_run(model_run(&t->config, &options, &arena, &result), f);
    compare_layers(&t->result, &result, property, f);
    model_result_release(&result);
    sim_arena_release(&arena);
}

// Ties in another order: another history, in which the same must hold.
static void check_ties(const struct drawn *d, int64_t faultless_ns, uint64_t tie_seed,
                       struct failure *f)
{
    struct model_run_options options = {.faultless_makespan_ns = faultless_ns,
                                        .tie_seed = tie_seed};
    struct failure found = {{0}, {0}};
    struct model_test t;

    build(d, &t);
    must_run(model_run(&t.config, &options, &t.arena, &t.result), &found);
    if (found.property[0] == '\0')
        check_result(d, &t, &found);
    if (found.property[0] != '\0')
        fail_with(f, found.property, "with ties permuted by %llu: %.300s",
                  (unsigned long long)tie_seed, found.text);
    world_drop(&t);
}

// --- metamorphic properties ---------------------------------------------------------------------

static void run_twin(struct model_test *t, bool without_faults, int64_t faultless_ns,
                     struct failure *f)
{
    struct model_run_options options = {.without_faults = without_faults,
                                        .faultless_makespan_ns = faultless_ns};

    must_run(model_run(&t->config, &options, &t->arena, &t->result), f);
}

// M1: without faults, recovery only costs I/O; the first master looks for a log before it starts.
static void check_recovery_is_free(const struct drawn *d, struct failure *f)
{
    struct model_test on, off;

    build(d, &on);
    build(d, &off);
    off.config.options.recovery_enabled = false;
    off.config.worker_policy.recovery_enabled = false;
    on.config.master.cpu_factor_nano = 0;
    on.config.engine.obeys_throttle = false;
    on.config.engine.omits_first = false; // it would ask the workers, which draws latencies
    on.config.engine.timer_delay_ns = 0;  // a start without memory continues with the next timer
    on.config.storage.latency[MODEL_STORAGE_MKDIR] = constant(0);
    on.config.storage.latency[MODEL_STORAGE_CREATE] = constant(0); // of the claim
    on.config.storage.latency[MODEL_STORAGE_CLOSE] = constant(0);
    on.config.storage.latency[MODEL_STORAGE_LIST] = constant(0);
    run_twin(&on, true, 0, f);
    run_twin(&off, true, 0, f);
    if (f->property[0] == '\0')
        compare_work(&on.result, &off.result, 1, 0, "M1", f);
    world_drop(&on);
    world_drop(&off);
}

static void scale_law(struct sim_law *law)
{
    assert_int_equal(law->kind, SIM_LAW_CONSTANT);
    law->a *= SCALE;
}

static void scale_config(struct model_test *t)
{
    struct model_config *c = &t->config;
    int64_t *const times[] = {&c->options.snapshot_min_pause_ns,
                              &c->options.worker_recovery_timeout_ns,
                              &c->options.flush_interval_ns,
                              &c->options.worker_detection_ns,
                              &c->options.policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT],
                              &c->timeouts.heartbeat_interval_ns,
                              &c->timeouts.heartbeat_timeout_ns,
                              &c->timeouts.registration_initial_timeout_ns,
                              &c->timeouts.registration_max_timeout_ns,
                              &c->timeouts.registration_error_delay_ns,
                              &c->timeouts.registration_refused_delay_ns,
                              &c->timeouts.worker_registration_timeout_ns,
                              &c->timeouts.slot_timeout_ns,
                              &c->timeouts.ask_timeout_ns,
                              &c->speculation.block_ns,
                              &c->speculation.check_interval_ns,
                              &c->speculation.lower_bound_ns,
                              &c->timeouts.request_backoff_initial_ns,
                              &c->timeouts.request_backoff_max_ns,
                              &c->cluster.refused_ns,
                              &c->timeouts.connect_timeout_ns,
                              &c->timeouts.tcp_timeout_ns,
                              &c->timeouts.store_stop_ns,
                              &c->timeouts.shutdown_ns,
                              &c->timeouts.slot_idle_ns,
                              &c->timeouts.slot_request_ns,
                              &c->restart.delay_ns,
                              &c->restart.interval_ns,
                              &c->restart.delay_max_ns,
                              &c->restart.reset_threshold_ns,
                              &c->engine.accept_ns,
                              &c->master.attempts_interval_ns,
                              &c->stop_at_ns};
    struct sim_law *const laws[] = {
        &c->cluster.exit_notice, &c->cluster.deploy, &c->cluster.restart,
        &c->cluster.reconnect,   &c->master.start,   &c->master.restart,
        &c->ha.detect,           &c->master.replace, &c->network_latency};

    for (size_t i = 0; i < sizeof(times) / sizeof(times[0]); i++)
        *times[i] *= SCALE;
    for (size_t i = 0; i < sizeof(laws) / sizeof(laws[0]); i++)
        scale_law(laws[i]);
    for (int op = 0; op < MODEL_STORAGE_OPS; op++)
        scale_law(&c->storage.latency[op]);
    for (uint32_t s = 0; s < c->n_stages; s++) {
        scale_law(&t->stages[s].duration);
        t->stages[s].reading_ns *= SCALE;
    }
    for (uint32_t i = 0; i < c->n_faults; i++) {
        scale_law(&t->faults[i].law);
        t->faults[i].grace_ns *= SCALE;
        t->faults[i].unaware_ns *= SCALE;
        t->faults[i].lasts_ns *= SCALE;
    }
    scale_law(&c->engine.snapshot_time);
    c->engine.timer_delay_ns *= SCALE;
    c->storage.bandwidth /= SCALE;
}

// Time has whole nanoseconds. Rounding can break a tie in one world only, and it adds up over the
// requests and attempts of a run. So a byte takes a whole number of nanoseconds, as does a split.
static void use_multiples(struct model_test *t)
{
    uint64_t bandwidth = SECOND;

    while (bandwidth > t->config.storage.bandwidth && bandwidth % (2 * SCALE) == 0)
        bandwidth /= 2;
    t->config.storage.bandwidth = t->config.storage.bandwidth != 0 ? bandwidth : 0;
    for (uint32_t s = 0; s < t->config.n_stages; s++)
        if (t->stages[s].source.splits > 0)
            t->stages[s].duration.a -= t->stages[s].duration.a % t->stages[s].source.splits;
}

// Still rounded are each phase of a heartbeat that an attempt meets, and the pace of fixed splits.
// A slow storage multiplies what is rounded in a request.
static int64_t rounded_ns(const struct model_test *small)
{
    uint64_t each = 1, slowed = 0;

    for (uint32_t i = 0; i < small->config.n_faults; i++)
        slowed += (uint64_t)(small->faults[i].factor_nano / SIM_LAW_NANO);
    for (uint32_t s = 0; s < small->config.n_stages; s++)
        each += small->stages[s].source.splits;
    return SCALE * (int64_t)(100 + slowed + small->result.attempts * each);
}

// M2: what is random or fixed in time is taken out of the world first.
static void check_scale(const struct drawn *d, struct failure *f)
{
    struct model_test small, large;

    build_constant(d, &small);
    build_constant(d, &large);
    use_multiples(&small);
    use_multiples(&large);
    scale_config(&large);
    run_twin(&small, false, 0, f);
    run_twin(&large, false, 0, f);
    if (f->property[0] == '\0') {
        compare_work(&small.result, &large.result, SCALE, rounded_ns(&small), "M2", f);
        if (memcmp(small.result.layers[3], large.result.layers[3], 16) != 0)
            fail_with(f, "M2", "the states differ (F4)");
    }
    world_drop(&small);
    world_drop(&large);
}

struct first_use {
    uint32_t worker;
    int64_t at_ns; // of the first event of an attempt on that worker; -1: none
};

static void note_use(void *context, const struct model_step *step)
{
    struct first_use *use = context;

    if (use->at_ns < 0 && step->subject.worker == use->worker &&
        step->subject.attempt != UINT32_MAX)
        use->at_ns = step->event.time_ns;
}

// M4: with as many slots as there can be attempts, the first master never uses the last worker. A
// later one may: each worker has its own heartbeat phase, so the last can be the only one that
// noticed the loss late enough to keep its slots. It is then ready first, and M4 does not apply.
static void check_idle_worker(const struct drawn *d, struct failure *f)
{
    struct first_use use = {.worker = d->scenario.config.cluster.workers, .at_ns = -1};
    struct model_observer observer = {.context = &use, .step = note_use};
    struct model_run_options watched = {.observer = &observer};
    struct model_test few, more;

    build_constant(d, &few);
    build_constant(d, &more);
    few.config.cluster.slots = more.config.cluster.slots = 200;
    more.config.cluster.workers++;
    // A block sends the attempts to the other workers, so the last one would not be idle.
    few.config.speculation.block_ns = more.config.speculation.block_ns = 0;
    // The trigger `during` counts librecoup's steps, and an idle worker's report is one.
    for (uint32_t i = 0; i < few.config.n_faults; i++)
        if (few.faults[i].process == MODEL_PROCESS_WORKER || few.faults[i].node_workers > 0 ||
            few.faults[i].trigger == MODEL_TRIGGER_DURING)
            few.config.n_faults = more.config.n_faults = 0;
    run_twin(&few, false, 0, f);
    must_run(model_run(&more.config, &watched, &more.arena, &more.result), f);
    if (use.at_ns >= 0 &&
        (more.result.n_failovers == 0 || use.at_ns < more.result.failovers[0].at_ns))
        fail_with(f, "M4", "the first master uses the last worker");
    if (f->property[0] == '\0' && use.at_ns < 0) {
        compare_work(&few.result, &more.result, 1, 0, "M4", f);
        for (int layer = 2; layer < 5; layer++)
            if (memcmp(few.result.layers[layer], more.result.layers[layer], 16) != 0)
                fail_with(f, "M4", "layer F%d differs", layer + 1);
    }
    world_drop(&few);
    world_drop(&more);
}

// True if leaving out a fault before it would change the draws of this one.
static bool draws(const struct model_fault *fault)
{
    return fault->law.kind != SIM_LAW_CONSTANT || fault->node_workers > 0 ||
           (fault->process == MODEL_PROCESS_WORKER && fault->target == MODEL_TARGET_RANDOM);
}

// M9: the first fault that did not fire is left out.
static void check_idle_fault(const struct drawn *d, const struct model_test *t,
                             int64_t faultless_ns, struct failure *f)
{
    struct model_run_options options = {.faultless_makespan_ns = faultless_ns};
    struct model_test without;
    uint32_t idle = 0;

    while (idle < t->result.n_fired && t->result.fired[idle].fired)
        idle++;
    if (idle == t->result.n_fired)
        return;
    for (uint32_t i = idle + 1; i < t->config.n_faults; i++)
        if (draws(&t->faults[i]))
            return;
    build(d, &without);
    // The idle fault can fire in the run that gives a spread fault its time, so that time is kept.
    if (model_needs_span(&without.config)) {
        must_run(model_run_for_span(&without.config, &options, &without.arena, &without.result), f);
        options.span = model_span_of(&without.result, faultless_ns);
        model_result_release(&without.result);
    }
    without.config.n_faults--;
    for (uint32_t i = idle; i < without.config.n_faults; i++)
        without.faults[i] = without.faults[i + 1];
    must_run(model_run(&without.config, &options, &without.arena, &without.result), f);
    if (f->property[0] == '\0') {
        compare_work(&t->result, &without.result, 1, 0, "M9", f);
        for (int layer = 2; layer < 6; layer++)
            if (memcmp(t->result.layers[layer], without.result.layers[layer], 16) != 0)
                fail_with(f, "M9", "layer F%d differs without fault %u", layer + 1, (unsigned)idle);
    }
    world_drop(&without);
}

// --- one world ----------------------------------------------------------------------------------

static void check_world(const struct drawn *d, struct failure *f)
{
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_ON};
    struct model_test t;

    memset(f, 0, sizeof(*f));
    build(d, &t);
    must_run(model_run_pair(&t.config, &options, &t.arena, &t.result, &t.faultless_ns), f);
    if (t.faultless_ns == 0)
        t.faultless_ns = 1; // known to be nothing, as model_run_pair has it
    if (f->property[0] == '\0')
        check_result(d, &t, f);
    if (f->property[0] == '\0') {
        check_again(&t, t.faultless_ns, MODEL_INVARIANTS_ON, "again", f);
        check_again(&t, t.faultless_ns, MODEL_INVARIANTS_OFF, "invariants-off", f);
        check_ties(d, t.faultless_ns, t.config.seed, f);
        check_recovery_is_free(d, f);
        check_scale(d, f);
        check_idle_worker(d, f);
        check_idle_fault(d, &t, t.faultless_ns, f);
    }
    world_drop(&t);
}

// --- reporting ----------------------------------------------------------------------------------

// What a failed assertion of models/ (abort) and of recovery/ (trap) raise.
static const int signals[] = {SIGABRT, SIGILL, SIGTRAP};
#define SIGNALS (sizeof(signals) / sizeof(signals[0]))

static struct drawn at_work;

static void print_world(void)
{
    fprintf(stderr, "%s# accept_ns: %lld\n", util_text_string(&at_work.text),
            (long long)at_work.accept_ns);
}

static void aborted(int number)
{
    signal(number, SIG_DFL);
    print_world();
    raise(number);
}

static void many(bool hardened, enum turn turn)
{
    uint32_t bad = 0;

    for (size_t i = 0; i < SIGNALS; i++)
        signal(signals[i], aborted);
    for (uint32_t world = first_world; world - first_world < worlds && bad < REPORTS_MAX; world++) {
        struct failure f;
        draw(&at_work, world, hardened, turn);
        check_world(&at_work, &f);
        if (f.property[0] != '\0') {
            print_error("world %u: %s: %s\n", (unsigned)world, f.property, f.text);
            print_world();
            bad++;
        }
        drawn_drop(&at_work);
    }
    for (size_t i = 0; i < SIGNALS; i++)
        signal(signals[i], SIG_DFL);
    assert_u64(bad, 0);
}

static void HardenedWorldsBreakNothing(void **state)
{
    (void)state;
    many(true, TURN_NONE);
}

static void FindingsUnderFlinkHaveHazards(void **state)
{
    (void)state;
    many(false, TURN_NONE);
}

static void HardenedWorldsWithPoliciesTurnedOff(void **state)
{
    (void)state;
    many(true, TURN_FEW);
}

static void FlinkWorldsWithPoliciesTurnedOn(void **state)
{
    (void)state;
    many(false, TURN_FEW);
}

// A user may take any policy from either profile.
static void AnyMixOfPolicies(void **state)
{
    (void)state;
    many(true, TURN_HALF);
}

// The generator reaches what it is there for; else the tests above would mean little.
static void TheWorldsAreOfAllKinds(void **state)
{
    struct struck all = {0};
    uint32_t states[MODEL_JOB_TIMEOUT + 1] = {0}, failovers = 0, again = 0;

    (void)state;
    for (uint32_t seed = 1; seed <= 500; seed++) {
        struct drawn d;
        struct model_test t;
        draw(&d, seed, true, TURN_NONE);
        build(&d, &t);
        run(&t);
        struct struck here = what_struck(&t);
        all.masters += here.masters;
        all.workers += here.workers;
        all.store_errors += here.store_errors;
        all.cut_off += here.cut_off;
        states[t.result.state]++;
        failovers += t.result.n_failovers;
        again += t.result.tasks_rerun > 0 ? 1u : 0u;
        world_drop(&t);
        drawn_drop(&d);
    }
    assert_true(all.cut_off > 10);
    assert_true(all.masters > 30 && all.workers > 30 && all.store_errors > 10);
    assert_true(states[MODEL_JOB_FINISHED] > 30 && states[MODEL_JOB_FAILED] > 0);
    assert_true(failovers > 30 && again > 10);
}

// --- worlds that once broke a property ----------------------------------------------------------

static void AShareOfNoTimeAtAllIsTheStart(void **state)
{
    struct model_test t;

    (void)state;
    world_of(&t, 1, 1);
    stage(&t, "only", 1, constant(0));
    kill_master_at(&t, 500000000)->trigger = MODEL_TRIGGER_AT_SHARE;
    run(&t);
    assert_int_equal(t.result.state, MODEL_JOB_FINISHED);
    assert_time_ns(t.faultless_ns, 0);
    assert_true(t.result.fired[0].fired);
    assert_time_ns(t.result.fired[0].at_ns, 0);
    no_findings(&t);
    world_drop(&t);
}

// The map's finish is written without a snapshot, since the master stops. Master 2 has marked it as
// finished and dies while it waits for the worker; master 3 does so again.
static void ARecoveryThatIsNotConcludedLeavesNoMarks(void **state)
{
    struct model_test t;
    struct model_fault *stop;
    uint32_t map, reduce;

    (void)state;
    world_of(&t, 1, 1);
    recoup_options_init(&t.config.options, RECOUP_PROFILE_HARDENED);
    t.config.options.snapshot_min_pause_ns = INT64_C(180000000000);
    t.config.options.recovery_enabled = true;
    t.config.worker_policy.retention_by_job = true;
    t.config.cluster.reconnect = constant(3 * SECOND);
    t.config.cluster.reconnect_given = true;
    map = stage(&t, "map", 1, constant(SECOND));
    reduce = stage(&t, "reduce", 1, constant(SECOND));
    reads(&t, reduce, map, RECOUP_POINTWISE);
    stop = kill_master_at(&t, 0);
    stop->kind = MODEL_FAULT_TERMINATE;
    stop->trigger = MODEL_TRIGGER_WHEN;
    stop->share_nano = SIM_LAW_NANO;
    stop->grace_ns = SECOND;
    kill_master_at(&t, 2 * SECOND);
    run(&t);
    assert_int_equal(t.result.failovers[0].result, MODEL_FAILOVER_FAILED);
    assert_u64(t.result.failovers[1].finished_recovered, 1);
    assert_time_ns(t.result.makespan_ns, 6 * SECOND); // the worker is back at 2 s + 3 s
    no_findings(&t);
    world_drop(&t);
}

// A master that has lost the leadership without knowing it wants its next file, which cannot be
// created: that is not the file which it had while it led.
static void AFileThatAZombieCannotCreateIsNotTheLeaders(void **state)
{
    struct model_test t;
    struct model_fault *f;

    (void)state;
    world_of(&t, 1, 1);
    t.config.storage.latency[MODEL_STORAGE_CLOSE] = constant(SECOND);
    t.config.ha.detect = constant(5 * SECOND);
    stage(&t, "map", 1, constant(SECOND));
    reads(&t, stage(&t, "reduce", 0, constant(SECOND)), 0, RECOUP_ALL_TO_ALL);
    f = kill_master_at(&t, 1500 * MILLI);
    f->kind = MODEL_FAULT_PARTITION;
    f->unaware_ns = 30 * SECOND;
    f = kill_master_at(&t, 0);
    f->kind = MODEL_FAULT_STORE_ERROR;
    f->trigger = MODEL_TRIGGER_ON;
    f->op = MODEL_STORAGE_CREATE;
    f->nth = 2;
    f->error = RECOUP_EIO;
    f->count = 1;
    t.config.stop_at_ns = 100 * SECOND;
    run(&t);
    assert_true(t.result.fired[1].fired);
    assert_time_ns(t.result.fired[1].at_ns, 2 * SECOND); // before a successor leads
    for (uint32_t i = 0; i < t.result.n_findings; i++)
        assert_non_null(t.result.findings[i].hazard);
    world_drop(&t);
}

// The worker reports in time, but the recovery then waits too long for the storage.
static void AFailedRecoveryLeavesPartitionsUnlessWorkersAreAsked(void **state)
{
    (void)state;
    for (int64_t asks = 0; asks <= 1; asks++) {
        struct model_test t;
        world_of(&t, 1, 1);
        recoup_options_init(&t.config.options, RECOUP_PROFILE_HARDENED);
        t.config.options.snapshot_min_pause_ns = INT64_C(180000000000);
        t.config.options.recovery_enabled = true;
        t.config.options.policy[RECOUP_POLICY_LATE_WORKER] = asks;
        t.config.worker_policy.retention_by_job = true;
        t.config.release_partitions = true;
        t.config.restart = (struct model_restart){.kind = MODEL_RESTART_FIXED_DELAY, .attempts = 1};
        t.config.engine.accept_ns = SECOND;
        t.config.storage.latency[MODEL_STORAGE_APPEND] = constant(2 * SECOND);
        stage(&t, "map", 1, constant(SECOND));
        reads(&t, stage(&t, "reduce", 1, constant(60 * SECOND)), 0, RECOUP_ALL_TO_ALL);
        kill_master_at(&t, 30 * SECOND);
        run(&t);
        assert_int_equal(t.result.state, MODEL_JOB_FINISHED);
        assert_u64(t.result.tasks_rerun, 1);
        assert_u64(t.result.n_findings, asks ? 0 : 1);
        if (!asks)
            assert_text(t.result.findings[0].hazard, "H31");
        world_drop(&t);
    }
}

// Two kills wait for one append. The second finds no master, so it must not tear the record.
static void AKillThatMissesTearsNothing(void **state)
{
    uint64_t replayed[3];

    (void)state;
    for (int variant = 0; variant < 3; variant++) { // before; before and mid; mid
        struct model_test t;
        world_of(&t, 1, 1);
        t.config.options.flush_interval_ns = SECOND;
        stage(&t, "map", 4, constant(3 * SECOND));
        for (int i = variant == 2 ? 1 : 0; i < (variant == 0 ? 1 : 2); i++) {
            struct model_fault *f = kill_master_at(&t, 0);
            f->trigger = MODEL_TRIGGER_ON;
            f->op = MODEL_STORAGE_APPEND;
            f->nth = 2;
            f->moment = i == 0 ? MODEL_MOMENT_BEFORE : MODEL_MOMENT_MID;
        }
        run(&t);
        assert_u64(t.result.n_failovers, 1);
        replayed[variant] = t.result.io.replay_bytes;
        world_drop(&t);
    }
    assert_u64(replayed[1], replayed[0]);
    assert_true(replayed[2] > replayed[0]);
}

// Hardened, with coordinators whose snapshots soon make the log long enough for a compaction.
static void waves_with_state(struct model_test *t, uint32_t waves)
{
    world_of(t, 2, 2);
    recoup_options_init(&t->config.options, RECOUP_PROFILE_HARDENED);
    t->config.options.snapshot_min_pause_ns = INT64_C(180000000000);
    t->config.options.recovery_enabled = true;
    t->config.worker_policy.retention_by_job = true;
    t->config.worker_policy.retention_timer_keyed = true;
    t->config.storage.latency[MODEL_STORAGE_REMOVE] = constant(SECOND / 2);
    t->config.stop_at_ns = 1000 * SECOND;
    for (uint32_t i = 0; i < waves; i++) {
        uint32_t s = stage(t, "wave", 4, constant(SECOND));
        if (i > 0)
            reads(t, s, s - 1, RECOUP_ALL_TO_ALL);
        t->stages[s].coordinator = (struct model_coordinator){true, true, 100000, 0};
    }
}

// The master is told to stop while it removes a file that a checkpoint has replaced.
static void AStopDuringARemovalEndsIt(void **state)
{
    struct model_test t;
    struct model_fault *stop;

    (void)state;
    waves_with_state(&t, 4);
    stop = kill_master_at(&t, 0);
    stop->kind = MODEL_FAULT_TERMINATE;
    stop->trigger = MODEL_TRIGGER_ON;
    stop->op = MODEL_STORAGE_REMOVE;
    stop->nth = 1;
    stop->grace_ns = SECOND;
    run(&t);
    assert_true(t.result.fired[0].fired);
    assert_int_equal(t.result.state, MODEL_JOB_FINISHED);
    no_findings(&t);
    world_drop(&t);
}

// One master dies within the checkpoint of a compaction, a later one while it removes the files
// that its own has replaced: the log may then begin with the checkpoint that was never completed.
static void ALogMayBeginWithADeadCheckpoint(void **state)
{
    uint32_t removals = 0;

    (void)state;
    for (uint64_t append = 4; append <= 24; append++) {
        for (uint64_t removal = 1; removal <= 3; removal++) {
            struct model_test t;
            struct model_fault *f;
            waves_with_state(&t, 6);
            f = kill_master_at(&t, 0);
            f->trigger = MODEL_TRIGGER_ON;
            f->op = MODEL_STORAGE_APPEND;
            f->nth = append;
            f = kill_master_at(&t, 0);
            f->trigger = MODEL_TRIGGER_ON;
            f->op = MODEL_STORAGE_REMOVE;
            f->nth = removal;
            f->moment = MODEL_MOMENT_AFTER;
            run_seed(&t, 1);
            removals += t.result.fired[1].fired ? 1u : 0u;
            assert_int_equal(t.result.state, MODEL_JOB_FINISHED);
            no_findings(&t);
            world_drop(&t);
        }
    }
    assert_true(removals > 20);
}

// Syncs fail, so the master begins again and again with a checkpoint; what a killed one leaves of
// it is not a log with a hole.
static void AnIncompleteCheckpointIsNoHole(void **state)
{
    (void)state;
    for (int64_t at_ns = 30 * SECOND; at_ns < 60 * SECOND; at_ns += SECOND / 4) {
        struct model_test t;
        struct model_fault *f;
        waves_with_state(&t, 0);
        t.config.cluster.workers = 4;
        t.config.cluster.slots = 1;
        t.config.cluster.deploy = constant(3 * SECOND);
        t.config.options.snapshot_min_pause_ns = 0;
        t.config.options.write_buffer_bytes = 300;
        t.config.engine.accept_ns = 1000 * SECOND; // a recovery outlasts the errors
        use_storage(&t.config, MODEL_STORAGE_POSIX);
        t.config.storage.durable_at = RECOUP_DURABLE_AT_SYNC;
        for (int op = 0; op < MODEL_STORAGE_OPS; op++)
            t.config.storage.latency[op] = constant(2 * SECOND);
        stage(&t, "first", 8, uniform(0, 5 * SECOND));
        stage(&t, "second", 9, constant(SECOND));
        stage(&t, "third", 2, constant(10 * SECOND));
        f = kill_master_at(&t, 0);
        f->kind = MODEL_FAULT_STORE_ERROR;
        f->trigger = MODEL_TRIGGER_ON;
        f->op = MODEL_STORAGE_SYNC;
        f->nth = 3;
        f->error = RECOUP_EIO;
        f->count = 20;
        kill_master_at(&t, at_ns);
        run_seed(&t, 1);
        assert_int_equal(t.result.state, MODEL_JOB_FINISHED);
        no_findings(&t);
        world_drop(&t);
    }
}

// The next stage ends, and with it the next checkpoint begins, while a file that the last one has
// replaced is still being removed.
static void ACheckpointMayBeginDuringARemoval(void **state)
{
    (void)state;
    for (int64_t slow = 1; slow <= 5; slow++) {
        struct model_test t;
        world_of(&t, 2, 2);
        recoup_options_init(&t.config.options, RECOUP_PROFILE_HARDENED);
        t.config.options.recovery_enabled = true;
        t.config.options.snapshot_min_pause_ns = 0; // so that a stage's log outgrows a checkpoint
        t.config.worker_policy.retention_by_job = true;
        t.config.storage.latency[MODEL_STORAGE_REMOVE] = constant(slow * SECOND / 2);
        for (uint32_t i = 0; i < 8; i++) {
            uint32_t s = stage(&t, "wave", 16, constant(SECOND / 4));
            if (i > 0)
                reads(&t, s, s - 1, RECOUP_ALL_TO_ALL);
            t.stages[s].coordinator = (struct model_coordinator){true, true, 100000, 0};
        }
        run(&t);
        assert_int_equal(t.result.state, MODEL_JOB_FINISHED);
        assert_true(t.result.io.requests[MODEL_STORAGE_REMOVE] > 0);
        no_findings(&t);
        world_drop(&t);
    }
}

// A subtask finishes while the checkpoint of a compaction waits for room to write its boundary, a
// snapshot of 250 kB: its record then stands before a boundary that does not cover it, which only
// the mark behind it says. The master dies soon after.
static void AMarkTakesAFinishOutOfTheBoundary(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 24; seed++) {
        for (uint64_t append = 6; append <= 11; append++) {
            struct model_test t;
            struct model_fault *f;
            uint32_t many_splits;
            waves_with_state(&t, 0);
            t.config.cluster.slots = 3;
            t.config.options.flush_interval_ns = 3 * SECOND;
            t.config.options.snapshot_min_pause_ns = 180 * SECOND;
            use_storage(&t.config, MODEL_STORAGE_NFS);
            t.config.storage.durable_at = RECOUP_DURABLE_AT_SYNC;
            for (int op = 0; op < MODEL_STORAGE_OPS; op++)
                t.config.storage.latency[op] = constant(SECOND / 2);
            many_splits = stage(&t, "scan", 8, exponential(6 * SECOND));
            source(&t, many_splits, 2486, true);
            source(&t, stage(&t, "small", 1, constant(0)), 500, true);
            f = kill_master_at(&t, 0);
            f->trigger = MODEL_TRIGGER_ON;
            f->op = MODEL_STORAGE_APPEND;
            f->nth = append;
            run_seed(&t, seed);
            assert_int_equal(t.result.state, MODEL_JOB_FINISHED);
            no_findings(&t);
            world_drop(&t);
        }
    }
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(AFileThatAZombieCannotCreateIsNotTheLeaders),
        cmocka_unit_test(AShareOfNoTimeAtAllIsTheStart),
        cmocka_unit_test(ARecoveryThatIsNotConcludedLeavesNoMarks),
        cmocka_unit_test(AFailedRecoveryLeavesPartitionsUnlessWorkersAreAsked),
        cmocka_unit_test(AKillThatMissesTearsNothing),
        cmocka_unit_test(AStopDuringARemovalEndsIt),
        cmocka_unit_test(ACheckpointMayBeginDuringARemoval),
        cmocka_unit_test(ALogMayBeginWithADeadCheckpoint),
        cmocka_unit_test(AnIncompleteCheckpointIsNoHole),
        cmocka_unit_test(AMarkTakesAFinishOutOfTheBoundary),
        cmocka_unit_test(TheWorldsAreOfAllKinds),
        cmocka_unit_test(HardenedWorldsBreakNothing),
        cmocka_unit_test(FindingsUnderFlinkHaveHazards),
        cmocka_unit_test(HardenedWorldsWithPoliciesTurnedOff),
        cmocka_unit_test(FlinkWorldsWithPoliciesTurnedOn),
        cmocka_unit_test(AnyMixOfPolicies),
    };
    int plain = 1;

    for (int i = 1; i < argc; i++) {
        if (strncmp(argv[i], "worlds=", 7) == 0)
            worlds = (uint32_t)strtoul(argv[i] + 7, NULL, 10);
        else if (strncmp(argv[i], "from=", 5) == 0)
            first_world = (uint32_t)strtoul(argv[i] + 5, NULL, 10);
        else
            argv[plain++] = argv[i];
    }
    return check_main(plain, argv, "models_properties", tests);
}
