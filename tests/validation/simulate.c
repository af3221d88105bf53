// SPDX-License-Identifier: GPL-3.0-or-later
//
// Worlds with a closed form, simulated under the profile flink-1.20: prints one line per
// observation, "sample value". What each sample is compared with, and how, stands in targets.csv
// and targets.py.
//
//     validation_simulate [group=NAME] [times=K] [share=K] [from=SEED]
//
// The worlds of a group run with the seeds `from` (1) to `from` + n - 1; n is K times or a K-th of
// what stands here.
#include <math.h>

#include "check.h"
#include "models/support_model.h"

#define MINUTE (60 * SECOND)
#define HOUR (3600 * SECOND)

struct campaign {
    const char *group; // NULL: all
    uint64_t times, share, from;
    struct model_test t;
};

static uint64_t runs(const struct campaign *c, uint64_t n)
{
    uint64_t wanted = n * c->times / c->share;

    return wanted < 30 ? 30 : wanted;
}

static double seconds(int64_t ns)
{
    return (double)ns * 1e-9;
}

static void put(const char *sample, double value)
{
    (void)printf("%s %.17g\n", sample, value);
}

// --- work in segments: CK, CH, DALY, PLAT, MF, WB ------------------------------------------------

struct segments {
    const double *work_s; // with the time of the checkpoint, if any
    uint32_t n;
    uint32_t times; // each of them
    double down_s;
    double start_s;
    struct sim_law failures;
    bool from_scratch; // recovery is off
};

// One segment after the other on one slot: a finished one survives, the running one is lost.
static void segments_world(struct model_test *t, const struct segments *s)
{
    world_of(t, 1, 1);
    t->config.options.flush_interval_ns = MILLI / 1000;
    t->config.options.recovery_enabled = !s->from_scratch;
    t->config.options.policy[RECOUP_POLICY_LIVENESS_CHECKS] =
        s->failures.kind == SIM_LAW_WEIBULL ? 1 : 0;
    t->config.ha.detect = constant(llround(s->down_s * 1e9));
    t->config.master.start = constant(llround(s->start_s * 1e9));
    for (uint32_t i = 0; i < s->n; i++) {
        (void)stage(t, "segment", s->times, constant(llround(s->work_s[i] * 1e9)));
    }
    kill_master_every(t, s->failures);
}

// A crash between a stage's initialization and the flush behind it makes Flink hang (H24), which no
// closed form knows of: the worlds below flush every microsecond. Weibull failures of falling rate
// strike even within that, so there the new master looks (`recoup.recovery.liveness-checks`).
static double makespan_s(struct model_test *t, uint64_t seed)
{
    run_seed(t, seed);
    if (t->result.state != MODEL_JOB_FINISHED) {
        (void)fprintf(stderr, "seed %" PRIu64 ": the job ended as %s\n", seed,
                      model_job_state_name(t->result.state));
    }
    assert_int_equal(t->result.state, MODEL_JOB_FINISHED);
    return seconds(t->result.makespan_ns);
}

// makespan * factor of each run, and the attempts that failures struck where `struck` is given.
static void segments_runs(struct campaign *c, uint64_t n, const struct segments *s, double factor,
                          const char *sample, const char *struck)
{
    segments_world(&c->t, s);
    for (uint64_t seed = c->from; seed < c->from + runs(c, n); seed++) {
        put(sample, makespan_s(&c->t, seed) * factor);
        if (struck != NULL) {
            put(struck, (double)lost_attempts(&c->t, MODEL_CAUSE_RUNNING_AT_CRASH));
        }
    }
    world_drop(&c->t);
}

static void CK(struct campaign *c)
{
    const double segment = 3660, whole = 36000;
    struct segments s = {&segment, 1, 1, 60, 120, exponential(14400 * SECOND), false};

    segments_runs(c, 4000, &s, 1, "ck1", "ck1-struck");
    s.times = 10;
    segments_runs(c, 1000, &s, 1, "ck2", NULL);
    s = (struct segments){&whole, 1, 1, 60, 0, exponential(14400 * SECOND), true};
    segments_runs(c, 4000, &s, 1, "ck3", NULL);
}

// Ts = 500 h of work in segments of tau min and dumps of 5 min, R = 10 min, from 40 segments.
static void daly_at(struct campaign *c, uint64_t n, double tau_min, double mtbf_min,
                    const char *sample)
{
    const double segment = (tau_min + 5) * 60;
    const struct segments s = {&segment, 1,     40,
                               0,        600,   exponential(llround(mtbf_min * 60e9)),
                               false};

    segments_runs(c, n, &s, 500 / (tau_min / 60) / 40 / 3600, sample, NULL);
}

static void DALY(struct campaign *c)
{
    const double day = 116.6900733, quarter = 9.166502821;

    daly_at(c, 300, day, 1440, "daly-24h-best");
    daly_at(c, 300, 120, 1440, "daly-24h-young");
    daly_at(c, 300, day / 2, 1440, "daly-24h-half");
    daly_at(c, 300, day * 2, 1440, "daly-24h-double");
    daly_at(c, 200, quarter, 15, "daly-15min-best");
    daly_at(c, 200, 12.24744871, 15, "daly-15min-young");
    daly_at(c, 200, quarter / 2, 15, "daly-15min-half");
    daly_at(c, 200, quarter * 2, 15, "daly-15min-double");
}

// The first failure of p processors whose MTBF is 125 years: the least of p draws.
static void platform_mtbf(struct campaign *c, uint64_t n, uint32_t p, const char *sample)
{
    const struct sim_law law = exponential(INT64_C(125) * 365 * 24 * HOUR / 4096);

    for (uint64_t seed = c->from; seed < c->from + runs(c, n); seed++) {
        struct sim_arena arena;
        struct sim_random random;
        int64_t least = INT64_MAX;

        sim_arena_init(&arena, 0);
        assert_int_equal(sim_random_init(&random, &arena, seed), 0);
        for (uint32_t i = 0; i < p; i++) {
            int64_t value;

            sim_law_sample(&law, &random, 1, i, 0, 0, &value);
            least = value < least ? value : least;
        }
        put(sample, seconds(least) * 4096);
        sim_arena_release(&arena);
    }
}

static void platform_job(struct campaign *c, uint64_t n, double work_s, double mtbf_s,
                         const char *sample)
{
    const double segment = work_s + 600;
    const struct segments s = {&segment, 1, 1, 60, 600, exponential(llround(mtbf_s * 1e9)), false};

    segments_runs(c, n, &s, 1 / work_s, sample, NULL);
}

static void PLAT(struct campaign *c)
{
    static const struct {
        double work_s, mtbf_s;
        const char *best, *half, *twice;
    } rows[] = {{9833.162929, 87196.95629, "plat-45208", "plat-45208-half", "plat-45208-double"},
                {1744.265178, 3759.384155, "plat-2^20", "plat-2^20-half", "plat-2^20-double"}};

    platform_mtbf(c, 300, 45208, "plat-45208-mtbf");
    platform_mtbf(c, 30, 1u << 20, "plat-2^20-mtbf");
    for (int i = 0; i < 2; i++) {
        platform_job(c, 4000, rows[i].work_s, rows[i].mtbf_s, rows[i].best);
        platform_job(c, 4000, rows[i].work_s / 2, rows[i].mtbf_s, rows[i].half);
        platform_job(c, 4000, rows[i].work_s * 2, rows[i].mtbf_s, rows[i].twice);
    }
}

// A first segment after whose failures nothing is to be read (R = 0), then the rest with R = 120 s:
// failures have no memory, so the chain is the one job after the other.
static void chain(struct campaign *c, const double *work_s, uint32_t n, const char *sample)
{
    const struct sim_law failures = exponential(14400 * SECOND);
    const struct segments first = {work_s, 1, 1, 60, 0, failures, false};
    const struct segments rest = {work_s + 1, n - 1, 1, 60, 120, failures, false};
    const uint64_t count = runs(c, 2000);
    double *parts = calloc(count, sizeof(*parts));

    assert_non_null(parts);
    segments_world(&c->t, &first);
    for (uint64_t i = 0; i < count; i++) {
        parts[i] = makespan_s(&c->t, c->from + i);
    }
    world_drop(&c->t);
    segments_world(&c->t, &rest);
    for (uint64_t i = 0; i < count; i++) {
        // Other seeds than the first part's: the two are independent.
        put(sample, parts[i] + makespan_s(&c->t, c->from + count + i));
    }
    world_drop(&c->t);
    free(parts);
}

static void CH(struct campaign *c)
{
    static const double tasks[] = {600,  1200, 300,  900, 1800, 600,
                                   2400, 300,  1200, 900, 600,  1500};
    static const uint32_t best[] = {2, 4, 5, 6, 7, 9, 11, 12}; // the last has no checkpoint
    double each[12], grouped[8] = {0};
    const struct segments whole = {tasks, 12, 1, 60, 0, exponential(14400 * SECOND), true};
    uint32_t group = 0;

    for (uint32_t i = 0; i < 12; i++) {
        each[i] = tasks[i] + (i < 11 ? 60 : 0);
        grouped[group] += tasks[i];
        if (i + 1 == best[group]) {
            grouped[group++] += i < 11 ? 60 : 0;
        }
    }
    chain(c, each, 12, "ch-each");
    chain(c, grouped, 8, "ch-best");
    segments_runs(c, 2000, &whole, 1, "ch-never", NULL);
}

static void waves(struct campaign *c, uint64_t n, uint32_t k, int64_t d_s, int64_t start_s,
                  bool off, const char *sample)
{
    struct model_test *t = &c->t;

    world_of(t, 1, 2);
    t->config.options.flush_interval_ns = MILLI / 1000;
    t->config.options.recovery_enabled = !off;
    t->config.ha.detect = constant(25 * SECOND);
    t->config.master.start = constant(start_s * SECOND);
    // Flink's retention timer belongs to no disconnect (H36): of two crashes within five minutes
    // the second may find the outputs dropped, which the closed form does not know.
    t->config.timeouts.worker_registration_timeout_ns = 0;
    for (uint32_t i = 0; i < k; i++) {
        uint32_t s = stage(t, "wave", 2, constant(d_s * SECOND));

        if (i > 0) {
            reads(t, s, s - 1, RECOUP_ALL_TO_ALL);
        }
    }
    kill_master_every(t, exponential(HOUR));
    for (uint64_t seed = c->from; seed < c->from + runs(c, n); seed++) {
        put(sample, makespan_s(t, seed));
    }
    world_drop(t);
}

static void MF(struct campaign *c)
{
    waves(c, 1500, 60, 60, 30, false, "mf-60");
    waves(c, 1500, 60, 60, 0, true, "mf-60-off");
    waves(c, 3000, 10, 360, 5, false, "mf-10");
    waves(c, 3000, 10, 360, 0, true, "mf-10-off");
}

static void WB(struct campaign *c)
{
    static const struct {
        int64_t shape_nano;
        double scale_s; // 14400 s / Gamma(1 + 1 / k)
        const char *sample;
    } rows[] = {{500000000, 7200, "wb-0.5"},
                {700000000, 11375.993518127, "wb-0.7"},
                {1000000000, 14400, "wb-1"},
                {1500000000, 15951.343211027, "wb-1.5"}};
    const double work = 3600;

    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        const struct sim_law law = {.kind = SIM_LAW_WEIBULL,
                                    .a = llround(rows[i].scale_s * 1e9),
                                    .b = rows[i].shape_nano};
        const struct segments s = {&work, 1, 1, 60, 120, law, false};

        segments_runs(c, 4000, &s, 1, rows[i].sample, NULL);
    }
}

// --- a Poisson process of finishes: FL, FB, SN, SNF, IO ------------------------------------------

// One slot with exponential durations; the master dies at a random time of a window, or never
// where `from_ns` is 0; the run stops at `to_ns` (and a bit, so that what happens then counts).
// Windows are whole numbers of cycles and of flush intervals: then every phase is equally likely.
static void poisson(struct model_test *t, int64_t mean_ns, int64_t from_ns, int64_t to_ns)
{
    double events = (double)to_ns / (double)mean_ns;

    world_of(t, 1, 1);
    (void)stage(t, "stream", (uint32_t)(events + 8 * sqrt(events) + 100), exponential(mean_ns));
    if (from_ns > 0) {
        struct model_fault *f = kill_master_at(t, 0);

        f->law = uniform(from_ns, to_ns - 1);
    }
    t->config.options.snapshot_min_pause_ns = 0;
    t->config.options.flush_interval_ns = SECOND;
    t->config.stop_at_ns = to_ns + MILLI;
}

static void forgotten(struct campaign *c, uint64_t n, const char *sample)
{
    for (uint64_t seed = c->from; seed < c->from + runs(c, n); seed++) {
        run_seed(&c->t, seed);
        assert_u64(c->t.result.n_failovers, 1);
        put(sample, (double)c->t.result.finished_forgotten);
    }
    world_drop(&c->t);
}

static void requests(struct campaign *c, uint64_t n, const char *sample)
{
    for (uint64_t seed = c->from; seed < c->from + runs(c, n); seed++) {
        run_seed(&c->t, seed);
        put(sample, (double)c->t.result.io.requests[MODEL_STORAGE_FLUSH]);
    }
    world_drop(&c->t);
}

static void FL(struct campaign *c)
{
    static const struct {
        int64_t mean_ns, from_s, to_s, flushes_s;
        uint64_t n;
        const char *lost, *flushes, *late;
    } rows[] = {
        {2 * SECOND, 20, 40, 200, 4000, "fl-0.5", "fl-0.5-flushes", "fl-0.5-late"},
        {100 * MILLI, 20, 40, 100, 2000, "fl-10", "fl-10-flushes", "fl-10-late"},
        {10 * MILLI, 2, 4, 20, 1000, "fl-100", "fl-100-flushes", "fl-100-late"},
    };

    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        int64_t from_ns = rows[i].from_s * SECOND, to_ns = rows[i].to_s * SECOND;

        poisson(&c->t, rows[i].mean_ns, from_ns, to_ns);
        forgotten(c, rows[i].n, rows[i].lost);
        poisson(&c->t, rows[i].mean_ns, from_ns, to_ns);
        c->t.config.storage.latency[MODEL_STORAGE_FLUSH] = constant(100 * MILLI);
        forgotten(c, rows[i].n / 2, rows[i].late);
        poisson(&c->t, rows[i].mean_ns, 0, rows[i].flushes_s * SECOND);
        requests(c, 100, rows[i].flushes);
    }
}

// Rates and intervals besides those of targets.csv: the flush interval of 100 ms at 10/s, which
// validation/statistics.md speaks of. Only when asked for.
static void FL100(struct campaign *c)
{
    poisson(&c->t, 100 * MILLI, 20 * SECOND, 40 * SECOND);
    c->t.config.options.flush_interval_ns = 100 * MILLI;
    forgotten(c, 3000, "fl-100ms");
}

static void FB(struct campaign *c)
{
    enum { EVENT = 49 }; // bytes of a finish here

    poisson(&c->t, 10 * MILLI, 2 * SECOND, 4 * SECOND);
    c->t.config.options.write_buffer_bytes = 104 * EVENT;
    forgotten(c, 800, "fb-104");
    poisson(&c->t, 10 * MILLI, 2 * SECOND, 4 * SECOND);
    c->t.config.options.write_buffer_bytes = 10 * EVENT;
    forgotten(c, 800, "fb-10");
    // Without a timer: 8 cycles of 104 events, late enough for the phase to be forgotten.
    poisson(&c->t, 10 * MILLI, 10 * SECOND, 10 * SECOND + 8 * 1040 * MILLI);
    c->t.config.options.write_buffer_bytes = 104 * EVENT;
    c->t.config.options.flush_interval_ns = HOUR;
    forgotten(c, 500, "fb-size-only");
}

// Snapshots between t0 + u and t0 + u + length, of which u runs evenly over one cycle: as many as
// in the steady state, however regular the cycles are.
static void actions(struct campaign *c, uint64_t n, int64_t mean_ns, int64_t pause_ns,
                    uint32_t cycles, const char *sample)
{
    const int64_t cycle_ns = pause_ns + mean_ns;
    const uint64_t count = runs(c, n);

    poisson(&c->t, mean_ns, 0, (cycles + 3) * cycle_ns);
    c->t.config.options.snapshot_min_pause_ns = pause_ns;
    c->t.config.options.flush_interval_ns = MILLI;
    for (uint64_t i = 0; i < count; i++) {
        int64_t u_ns = llround((double)cycle_ns * ((double)i + 0.5) / (double)count);
        uint64_t before;

        c->t.config.stop_at_ns = cycle_ns + u_ns;
        run_seed(&c->t, c->from + i);
        before = c->t.result.io.snapshots;
        c->t.config.stop_at_ns += cycles * cycle_ns;
        run_seed(&c->t, c->from + i);
        put(sample, (double)(c->t.result.io.snapshots - before) /
                        (seconds(cycles * cycle_ns) / 3600));
    }
    world_drop(&c->t);
}

static void since(struct campaign *c, uint64_t n, int64_t mean_ns, int64_t pause_ns,
                  int64_t flush_ns, int64_t from_ns, int64_t to_ns, const char *sample)
{
    poisson(&c->t, mean_ns, from_ns, to_ns);
    c->t.config.options.snapshot_min_pause_ns = pause_ns;
    c->t.config.options.flush_interval_ns = flush_ns;
    forgotten(c, n, sample);
}

static void SN(struct campaign *c)
{
    since(c, 2000, 100 * SECOND, 180 * SECOND, MILLI, 20 * 280 * SECOND, 40 * 280 * SECOND,
          "sn-0.01");
    since(c, 250, 100 * MILLI, 180 * SECOND, MILLI, 180100 * MILLI, 2 * 180100 * MILLI, "sn-10");
    since(c, 1000, SECOND, 30 * SECOND, MILLI, 10 * 31 * SECOND, 20 * 31 * SECOND, "sn-1");
    actions(c, 300, 100 * SECOND, 180 * SECOND, 20, "sn-0.01-actions");
    actions(c, 40, 100 * MILLI, 180 * SECOND, 2, "sn-10-actions");
    actions(c, 300, SECOND, 30 * SECOND, 5, "sn-1-actions");
}

static void SNF(struct campaign *c)
{
    since(c, 600, SECOND, 180 * SECOND, SECOND, 4 * 181 * SECOND, 8 * 181 * SECOND, "snf-1-180");
    since(c, 1000, SECOND, 30 * SECOND, 5 * SECOND, 2 * 155 * SECOND, 4 * 155 * SECOND,
          "snf-1-30");
    since(c, 1500, 10 * SECOND, 180 * SECOND, 10 * SECOND, 10 * 190 * SECOND, 20 * 190 * SECOND,
          "snf-0.1-180");
}

static void IO(struct campaign *c)
{
    poisson(&c->t, 2 * SECOND, 0, HOUR);
    c->t.config.storage.price_nanousd[MODEL_STORAGE_FLUSH] = 5000;
    for (uint64_t seed = c->from; seed < c->from + runs(c, 120); seed++) {
        run_seed(&c->t, seed);
        put("io-hour", (double)c->t.result.io.cost_nanousd * 1e-9);
    }
    world_drop(&c->t);
    poisson(&c->t, 10 * MILLI, 0, MINUTE);
    c->t.config.storage.price_nanousd[MODEL_STORAGE_FLUSH] = 5000;
    for (uint64_t seed = c->from; seed < c->from + runs(c, 30); seed++) {
        run_seed(&c->t, seed);
        put("io-day", (double)c->t.result.io.cost_nanousd * 1e-9 * 24 * 60);
    }
    world_drop(&c->t);
}

// --- the others: RC, LE, ST ----------------------------------------------------------------------

// N workers come back after Exp(5 s) each; the wait ends with the last one or at its timeout.
static void reconnects(struct campaign *c, uint64_t n, uint32_t workers, int64_t timeout_s,
                       const char *waited, const char *missed)
{
    struct model_test *t = &c->t;

    world_of(t, workers, 1);
    uint32_t map = stage(t, "map", workers, constant(10 * SECOND));
    uint32_t reduce = stage(t, "reduce", workers, constant(100 * SECOND));
    reads(t, reduce, map, RECOUP_ALL_TO_ALL);
    t->config.options.worker_recovery_timeout_ns = timeout_s * SECOND;
    t->config.cluster.reconnect = exponential(5 * SECOND);
    t->config.cluster.reconnect_given = true;
    kill_master_at(t, 20 * SECOND);
    for (uint64_t seed = c->from; seed < c->from + runs(c, n); seed++) {
        run_seed(t, seed);
        assert_u64(t->result.n_failovers, 1);
        put(waited, seconds(t->result.failovers[0].phase_ns[MODEL_PHASE_WAIT_WORKERS]));
        put(missed, (double)lost_attempts(t, MODEL_CAUSE_WORKER_LATE));
    }
    world_drop(t);
}

static void RC(struct campaign *c)
{
    reconnects(c, 2000, 100, 30, "rc-100-30-wait", "rc-100-30-missing");
    reconnects(c, 240, 1000, 30, "rc-1000-30-wait", "rc-1000-30-missing");
    reconnects(c, 1000, 100, 10, "rc-100-10-wait", "rc-100-10-missing");
}

static void lease(struct campaign *c, int64_t deadline_s, int64_t retry_s, const char *sample)
{
    struct model_test *t = &c->t;
    struct model_fault *f;

    world_of(t, 1, 1);
    (void)stage(t, "work", 1, constant(400 * SECOND));
    t->config.ha = (struct model_ha){.kind = MODEL_HA_KUBERNETES,
                                     .lease_duration_ns = 15 * SECOND,
                                     .renew_deadline_ns = deadline_s * SECOND,
                                     .retry_period_ns = retry_s * SECOND};
    f = kill_master_at(t, 0);
    f->law = uniform(100 * SECOND, 200 * SECOND - 1);
    for (uint64_t seed = c->from; seed < c->from + runs(c, 2000); seed++) {
        run_seed(t, seed);
        assert_u64(t->result.n_failovers, 1);
        put(sample, seconds(t->result.failovers[0].phase_ns[MODEL_PHASE_DETECT] +
                            t->result.failovers[0].phase_ns[MODEL_PHASE_ELECT]));
    }
    world_drop(t);
}

static void LE(struct campaign *c)
{
    lease(c, 15, 5, "le-flink");
    lease(c, 10, 2, "le-client-go");
}

static void greedy(struct campaign *c, uint64_t n, uint32_t slots, struct sim_law duration,
                   uint32_t tasks, const char *sample)
{
    world_of(&c->t, slots, 1);
    (void)stage(&c->t, "tasks", tasks, duration);
    for (uint64_t seed = c->from; seed < c->from + runs(c, n); seed++) {
        put(sample, makespan_s(&c->t, seed));
    }
    world_drop(&c->t);
}

static void ST(struct campaign *c)
{
    greedy(c, 400, 100, exponential(10 * SECOND), 1000, "st-1000");
    greedy(c, 2000, 100, exponential(10 * SECOND), 100, "st-100");
    greedy(c, 30, 96, constant(10 * SECOND), 1000, "st-deterministic");
}

// --- the program ---------------------------------------------------------------------------------

static const struct {
    const char *name;
    void (*simulate)(struct campaign *c);
    bool on_demand;
} groups[] = {
    {"CK", CK, false},   {"DALY", DALY, false}, {"PLAT", PLAT, false}, {"CH", CH, false},
    {"MF", MF, false},   {"WB", WB, false},     {"FL", FL, false},     {"FL100", FL100, true},
    {"FB", FB, false},   {"SN", SN, false},     {"SNF", SNF, false},   {"IO", IO, false},
    {"RC", RC, false},   {"LE", LE, false},     {"ST", ST, false},
};

static bool read_argument(struct campaign *c, const char *argument)
{
    const char *equals = strchr(argument, '=');
    uint64_t number = equals == NULL ? 0 : strtoull(equals + 1, NULL, 10);

    if (strncmp(argument, "group=", 6) == 0) {
        c->group = equals + 1;
    } else if (strncmp(argument, "times=", 6) == 0 && number > 0) {
        c->times = number;
    } else if (strncmp(argument, "share=", 6) == 0 && number > 0) {
        c->share = number;
    } else if (strncmp(argument, "from=", 5) == 0 && number > 0) {
        c->from = number;
    } else {
        (void)fprintf(stderr, "%s: group=NAME, times=K, share=K or from=SEED\n", argument);
        return false;
    }
    return true;
}

int main(int argc, char **argv)
{
    static struct campaign c = {NULL, 1, 1, 1, {.n_inputs = 0}};
    bool any = false;

    for (int i = 1; i < argc; i++) {
        if (!read_argument(&c, argv[i])) {
            return 2;
        }
    }
    for (size_t i = 0; i < sizeof(groups) / sizeof(groups[0]); i++) {
        if (c.group == NULL ? !groups[i].on_demand : strcmp(c.group, groups[i].name) == 0) {
            groups[i].simulate(&c);
            any = true;
        }
    }
    return any && fflush(stdout) == 0 ? 0 : 2;
}
