// SPDX-License-Identifier: GPL-3.0-or-later
//
// Workers whose host is slow for a time. Their attempts take longer, but they answer everything in
// time. Of several slowdowns at once, the strongest counts.
#include "models/wide.h"
#include "models/world.h"

#include "sim/banned.h"

// A time in which a worker has one speed.
struct pace {
    int64_t until_ns;
    uint64_t factor_nano;
};

// Every listed slowdown has begun, so a worker only gets faster with time.
static struct pace find_pace(const struct model_worker *worker, int64_t at_ns)
{
    struct pace pace = {INT64_MAX, SIM_LAW_NANO};

    for (const struct model_slowdown *at = worker->slowdowns; at != NULL; at = at->next) {
        if (at->until_ns > at_ns && (uint64_t)at->factor_nano > pace.factor_nano) {
            pace = (struct pace){at->until_ns, (uint64_t)at->factor_nano};
        }
    }
    return pace;
}

static void note_effect(struct model_world *w, const struct model_worker *worker, int64_t from_ns)
{
    for (const struct model_slowdown *at = worker->slowdowns; at != NULL; at = at->next) {
        w->faults.state[at->fault].has_slowed |= at->until_ns > from_ns;
    }
}

int64_t worker_slowed_ns(struct model_world *w, uint32_t index, int64_t from_ns, int64_t work_ns)
{
    const struct model_worker *worker = &w->workers.list[index];
    int64_t at_ns = from_ns;

    SIM_ASSERT(work_ns >= 0);
    note_effect(w, worker, from_ns);
    for (;;) {
        const struct pace pace = find_pace(worker, at_ns);
        const uint64_t span_ns = (uint64_t)(pace.until_ns - at_ns);
        const uint64_t needed_ns = wide_muldiv((uint64_t)work_ns, pace.factor_nano, SIM_LAW_NANO);

        if (needed_ns <= span_ns || pace.until_ns == INT64_MAX) {
            const uint64_t total_ns = (uint64_t)(at_ns - from_ns) + needed_ns;

            return needed_ns < SIM_LAW_MAX && total_ns < SIM_LAW_MAX ? (int64_t)total_ns
                                                                     : SIM_LAW_MAX;
        }
        work_ns -= (int64_t)wide_muldiv(span_ns, SIM_LAW_NANO, pace.factor_nano);
        at_ns = pace.until_ns;
    }
}

// The inverse: the work that the worker does between two times.
static int64_t count_work_ns(const struct model_worker *worker, int64_t from_ns, int64_t to_ns)
{
    uint64_t work_ns = 0;

    while (from_ns < to_ns) {
        const struct pace pace = find_pace(worker, from_ns);
        const int64_t end_ns = pace.until_ns < to_ns ? pace.until_ns : to_ns;

        work_ns += wide_muldiv((uint64_t)(end_ns - from_ns), SIM_LAW_NANO, pace.factor_nano);
        from_ns = end_ns;
    }
    return (int64_t)work_ns;
}

static void drop_ended(const struct model_world *w, struct model_worker *worker)
{
    for (struct model_slowdown **link = &worker->slowdowns; *link != NULL;) {
        if ((*link)->until_ns <= w->now_ns) {
            *link = (*link)->next;
        } else {
            link = &(*link)->next;
        }
    }
}

// The attempt's end only moves back, so its pending event comes early and is repeated.
static void delay_attempt(struct model_world *w, uint32_t index, const struct model_worker *before)
{
    struct model_attempt *attempt = world_attempt(w, index);
    const int64_t waits_ns = inputs_wait_end_ns(w, index);
    const int64_t from_ns =
        before->frozen && before->thaws_ns > waits_ns ? before->thaws_ns : waits_ns;

    SIM_ASSERT(from_ns >= w->now_ns);
    if (attempt->end_ns > from_ns) {
        const int64_t work_ns = count_work_ns(before, from_ns, attempt->end_ns);
        const int64_t end_ns = from_ns + worker_slowed_ns(w, attempt->worker, from_ns, work_ns);

        attempt->end_ns = end_ns > attempt->end_ns ? end_ns : attempt->end_ns;
    }
}

void worker_slow_down(struct model_world *w, uint32_t index, uint32_t fault, int64_t lasts_ns)
{
    struct model_worker *worker = &w->workers.list[index];
    struct model_slowdown *added = world_alloc(w, 1, sizeof(*added));
    const uint32_t slots = w->config->cluster.slots;

    SIM_ASSERT(w->config->faults[fault].factor_nano >= SIM_LAW_NANO && lasts_ns >= 0);
    if (added == NULL) {
        return;
    }
    drop_ended(w, worker);
    const struct model_worker before = *worker;

    *added = (struct model_slowdown){.until_ns = w->now_ns + lasts_ns,
                                     .factor_nano = w->config->faults[fault].factor_nano,
                                     .fault = fault,
                                     .next = worker->slowdowns};
    worker->slowdowns = added;
    if (sim_trace_on(w->options->trace)) {
        const struct sim_trace_record record = {.time_ns = w->now_ns,
                                                .phase = SIM_TRACE_INSTANT,
                                                .track = MODEL_TRACK_WORKER + index,
                                                .args_count = 1,
                                                .name = MODEL_TRACE_SLOW,
                                                .arg_names = {"until_ns"},
                                                .arg_values = {added->until_ns}};

        sim_trace_emit(w->options->trace, &record);
    }
    if (added->until_ns > w->workers.last_slow_ns) {
        w->workers.last_slow_ns = added->until_ns;
    }
    for (uint32_t slot = 0; slot < slots; slot++) {
        const uint32_t attempt = w->workers.slot_attempt[(size_t)index * slots + slot];

        if (attempt != MODEL_NONE && world_attempt(w, attempt)->state == MODEL_ATTEMPT_RUNNING) {
            delay_attempt(w, attempt, &before);
        }
    }
}
