// SPDX-License-Identifier: GPL-3.0-or-later
//
// M/M/1 at a load of 0.8 with exponential draws, on the kernel and on a plain binary heap. Each
// runs with the fingerprint, as in a stored run, and without, as in the trials of the advice. It
// also prints the mean time in the system as a check (5 s in theory), and the time of the draws.
#define _POSIX_C_SOURCE 200809L

#include "bench/bench.h"
#include "sim/fingerprint.h"
#include "sim/law.h"
#include "sim/queue.h"

enum { ARRIVAL, DEPARTURE };
enum candidate { QUEUE, QUEUE_ALONE, HEAP, HEAP_FINGERPRINT, CANDIDATES };
enum { STREAM_BETWEEN = 1, STREAM_SERVICE = 2 };

struct mm1 {
    struct sim_arena arena;
    struct sim_queue queue;
    struct sim_heap heap;
    struct sim_random random;
    struct sim_fingerprint fingerprint;
    struct sim_law between_law;
    struct sim_law service_law;
    int64_t *arrived_ns;
    uint64_t sequence;   // of the heap's events
    uint32_t arrived;
    uint32_t served;
    uint32_t total;
    double sojourn_ns;
};

static inline bool uses_heap(enum candidate by)
{
    return by == HEAP || by == HEAP_FINGERPRINT;
}

// The candidate is constant where this is inlined.
static inline void schedule(struct mm1 *m, enum candidate by, int64_t time_ns, uint32_t kind)
{
    if (uses_heap(by)) {
        struct sim_event event = {time_ns, m->sequence, kind, 0, 0};

        m->sequence += (uint64_t)1 << SIM_ORDER_SEQUENCE_SHIFT;
        bench_require(sim_heap_push(&m->heap, &event) == 0, "push");
    } else {
        bench_require(sim_queue_push(&m->queue, time_ns, SIM_CLASS_HAPPENING, kind, 0, 0) == 0,
                      "push");
    }
}

static inline int64_t sample(struct mm1 *m, uint32_t stream, uint32_t n)
{
    const struct sim_law *law = stream == STREAM_BETWEEN ? &m->between_law : &m->service_law;
    int64_t value_ns;

    sim_law_sample(law, &m->random, stream, 0, n, 0, &value_ns);
    return value_ns;
}

static inline void serve_next(struct mm1 *m, enum candidate by, int64_t now_ns)
{
    schedule(m, by, now_ns + sample(m, STREAM_SERVICE, m->served), DEPARTURE);
}

static inline void handle(struct mm1 *m, enum candidate by, const struct sim_event *event)
{
    int64_t now_ns = event->time_ns;

    if (event->kind == ARRIVAL) {
        m->arrived_ns[m->arrived] = now_ns;
        m->arrived++;
        if (m->arrived - m->served == 1) {
            serve_next(m, by, now_ns);
        }
        if (m->arrived < m->total) {
            schedule(m, by, now_ns + sample(m, STREAM_BETWEEN, m->arrived), ARRIVAL);
        }
    } else {
        m->sojourn_ns += (double)(now_ns - m->arrived_ns[m->served]);
        m->served++;
        if (m->served < m->arrived) {
            serve_next(m, by, now_ns);
        }
    }
}

static inline void loop(struct mm1 *m, enum candidate by)
{
    struct sim_event event;

    schedule(m, by, 0, ARRIVAL);
    while (uses_heap(by) ? sim_heap_pop(&m->heap, &event) : sim_queue_pop(&m->queue, &event)) {
        if (by == QUEUE || by == HEAP_FINGERPRINT) {
            sim_fingerprint_event(&m->fingerprint, &event);
        }
        handle(m, by, &event);
    }
}

// One run; ns per event, of which there are two per customer.
static double run(struct mm1 *m, enum candidate by, uint32_t customers)
{
    int64_t start_ns;

    sim_arena_reset(&m->arena);
    bench_require(sim_queue_init(&m->queue, &m->arena, 0) == 0, "memory");
    bench_require(sim_heap_init(&m->heap, &m->arena, 0) == 0, "memory");
    bench_require(sim_random_init(&m->random, &m->arena, 1) == 0, "memory");
    bench_require(sim_fingerprint_init(&m->fingerprint, &m->arena) == 0, "memory");
    m->arrived_ns = SIM_ARENA_NEW(&m->arena, int64_t, customers);
    bench_require(m->arrived_ns != NULL, "memory");
    m->total = customers;
    m->arrived = 0;
    m->served = 0;
    m->sequence = 0;
    m->sojourn_ns = 0.0;
    start_ns = bench_cpu_ns();
    if (by == QUEUE) {
        loop(m, QUEUE);
    } else if (by == QUEUE_ALONE) {
        loop(m, QUEUE_ALONE);
    } else if (by == HEAP) {
        loop(m, HEAP);
    } else {
        loop(m, HEAP_FINGERPRINT);
    }
    bench_require(m->served == customers, "every customer is served");
    return (double)(bench_cpu_ns() - start_ns) / (2.0 * customers);
}

// The draws of a run alone; ns per draw. The sum is kept so that none can be left out.
static double draws(struct mm1 *m, uint32_t customers)
{
    int64_t start_ns = bench_cpu_ns();

    for (uint32_t i = 0; i < customers; i++) {
        m->sojourn_ns += (double)sample(m, STREAM_BETWEEN, i);
        m->sojourn_ns += (double)sample(m, STREAM_SERVICE, i);
    }
    bench_require(m->sojourn_ns > 0.0, "draws");
    return (double)(bench_cpu_ns() - start_ns) / (2.0 * customers);
}

static void print(double ns[CANDIDATES][BENCH_ROUNDS_MAX],
                  double ratios[CANDIDATES][BENCH_ROUNDS_MAX], double *draw_ns, uint32_t rounds)
{
    printf(" \"mevents_per_s\": %.2f, \"times_heap\": %.2f,\n",
           1e3 / bench_median(ns[QUEUE], rounds), bench_median(ratios[HEAP_FINGERPRINT], rounds));
    printf(" \"without_fingerprint\": {\"mevents_per_s\": %.2f, \"times_heap\": %.2f},\n",
           1e3 / bench_median(ns[QUEUE_ALONE], rounds), bench_median(ratios[HEAP], rounds));
    printf(" \"ns_per_event\": %.1f, \"ns_per_draw_alone\": %.1f,", bench_median(ns[QUEUE], rounds),
           bench_median(draw_ns, rounds));
}

int main(int argc, char **argv)
{
    bool quick = bench_quick(argc, argv);
    uint32_t customers = quick ? 10000 : 1000000;
    uint32_t rounds = quick ? 3 : 9;
    double ns[CANDIDATES][BENCH_ROUNDS_MAX];
    double ratios[CANDIDATES][BENCH_ROUNDS_MAX];
    double draw_ns[BENCH_ROUNDS_MAX];
    struct mm1 *m = calloc(1, sizeof(*m));
    double sojourn_ns[CANDIDATES] = {0.0};

    bench_require(m != NULL, "memory");
    sim_arena_init(&m->arena, 0);
    m->between_law = (struct sim_law){.kind = SIM_LAW_EXPONENTIAL, .a = 1250000000};
    m->service_law = (struct sim_law){.kind = SIM_LAW_EXPONENTIAL, .a = 1000000000};
    run(m, QUEUE, customers);
    for (uint32_t i = 0; i < rounds; i++) {
        for (int by = 0; by < CANDIDATES; by++) {
            ns[by][i] = run(m, (enum candidate)by, customers);
            ratios[by][i] = ns[by][i] / ns[by == HEAP ? QUEUE_ALONE : QUEUE][i];
            sojourn_ns[by] = m->sojourn_ns;
            // The same draws and the same order give the same sum, to the last bit.
            bench_require(memcmp(&sojourn_ns[by], &sojourn_ns[QUEUE], sizeof(double)) == 0,
                          "equal results");
        }
        draw_ns[i] = draws(m, customers);
    }
    printf("{\"benchmark\": \"mm1\", \"rounds\": %u, \"customers\": %u,\n", rounds, customers);
    print(ns, ratios, draw_ns, rounds);
    printf(" \"mean_time_inside_s\": %.3f}\n", sojourn_ns[QUEUE] / customers * 1e-9);
    sim_arena_release(&m->arena);
    free(m);
    return 0;
}
