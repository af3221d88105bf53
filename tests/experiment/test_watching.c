// SPDX-License-Identifier: GPL-3.0-or-later
//
// The time before the first fault is simulated once for a run that is watched, too: its observer
// sees exactly what one sees that watches the run with faults from its first event on. For all
// scenarios, also where the saved world is of no use.
#include "check.h"

#include "experiment/scenario_files.h"
#include "loader/scenario.h"
#include "models/run.h"

// All that an observer is told, by number of the event; order among steps and the rest is free.
struct seen {
    uint64_t steps, losses, strikes;
    uint64_t hash, loss_hash, strike_hash;
    uint32_t joined, restarted; // how often it went on behind a saved world, or began anew
};

static void mix(uint64_t *hash, uint64_t value)
{
    *hash = (*hash ^ value) * UINT64_C(0x9e3779b97f4a7c15);
    *hash ^= *hash >> 29;
}

static void mix_subject(uint64_t *hash, const struct model_subject *subject)
{
    mix(hash, (uint64_t)subject->stage << 32 | subject->subtask);
    mix(hash, (uint64_t)subject->attempt << 32 | subject->worker);
}

static void on_begin(void *context, uint64_t events)
{
    struct seen *s = context;

    if (events != 0) {
        assert_u64(events, s->steps); // nothing is missing, and nothing comes twice
        s->joined++;
        return;
    }
    *s = (struct seen){.restarted = s->restarted + (s->steps > 0), .joined = s->joined};
}

static void on_step(void *context, const struct model_step *step)
{
    struct seen *s = context;
    uint8_t layers[SIM_LAYER_COUNT][SIM_FINGERPRINT_BYTES];
    uint8_t all[SIM_FINGERPRINT_BYTES];

    assert_u64(step->number, ++s->steps);
    mix(&s->hash, (uint64_t)step->event.time_ns);
    mix(&s->hash, step->event.order);
    mix(&s->hash, (uint64_t)step->event.kind << 32 | step->event.entity);
    mix(&s->hash, step->event.arg);
    mix_subject(&s->hash, &step->subject);
    mix(&s->hash, step->scheduled_before);
    mix(&s->hash, step->scheduled);
    sim_fingerprint_finish(step->fingerprint, layers, all);
    for (size_t i = 0; i < sizeof(all); i++) {
        mix(&s->hash, all[i]);
    }
    for (uint32_t i = 0; i < MODEL_STREAMS; i++) {
        mix(&s->hash, step->draws[i].count);
        mix(&s->hash, step->draws[i].entity);
        mix(&s->hash, step->draws[i].n);
        mix(&s->hash, (uint64_t)step->draws[i].value);
    }
}

static void on_lost(void *context, const struct model_loss *loss)
{
    struct seen *s = context;

    s->losses++;
    mix(&s->loss_hash, loss->number);
    mix(&s->loss_hash, (uint64_t)loss->time_ns);
    mix_subject(&s->loss_hash, &loss->subject);
    mix(&s->loss_hash, (uint64_t)loss->ns);
    mix(&s->loss_hash, (uint64_t)loss->cause << 1 | loss->regained);
}

static void on_struck(void *context, const struct model_strike *strike)
{
    struct seen *s = context;

    s->strikes++;
    mix(&s->strike_hash, strike->number);
    mix(&s->strike_hash, (uint64_t)strike->time_ns);
    mix(&s->strike_hash, (uint64_t)strike->fault << 32 | strike->worker);
}

static void watch(const struct scenario *scenario, struct seen *seen, bool shared,
                  int64_t expected_ns, int64_t *faultless_ns)
{
    struct model_prefix prefix = {.expected_ns = expected_ns};
    struct model_observer observer = {
        .context = seen, .step = on_step, .lost = on_lost, .struck = on_struck};
    struct model_run_options options = {.observer = &observer, .prefix = &prefix};
    struct model_result result = {0};
    struct sim_arena arena;

    observer.begin = shared ? on_begin : NULL;
    sim_arena_init(&arena, 0);
    assert_i64(model_run_pair(&scenario->config, &options, &arena, &result, faultless_ns), 0);
    assert_u64(seen->steps, result.events);
    model_result_release(&result);
    sim_arena_release(&arena);
}

static void same(const struct seen *a, const struct seen *b)
{
    assert_u64(a->steps, b->steps);
    assert_u64(a->losses, b->losses);
    assert_u64(a->strikes, b->strikes);
    assert_u64(a->hash, b->hash);
    assert_u64(a->loss_hash, b->loss_hash);
    assert_u64(a->strike_hash, b->strike_hash);
}

static void a_pair_is_seen_as_one_run(void **state)
{
    static const char *const folder[] = {RECOUP_SOURCE_DIR "/scenarios"};
    const struct scenario_overrides none = {0};
    struct experiment_files files;
    uint32_t joined = 0;
    uint32_t restarted = 0;

    (void)state;
    assert_true(experiment_files_find(&files, folder, 1));
    assert_true(files.count > 30);
    for (uint32_t i = 0; i < files.count; i++) {
        struct seen whole = {0};
        struct seen pair = {0};
        struct seen late = {0};
        struct scenario scenario;
        int64_t faultless_ns;

        assert_i64(scenario_load(&scenario, files.list[i].path, &none), SCENARIO_OK);
        watch(&scenario, &whole, false, 0, &faultless_ns);
        watch(&scenario, &pair, true, 0, &faultless_ns);
        // Who expects a longer job saves the world behind a fault at a share of the makespan.
        faultless_ns = faultless_ns > 0 ? faultless_ns : 0; // unknown where the run was cut short
        watch(&scenario, &late, true, faultless_ns + faultless_ns / 2, &faultless_ns);
        same(&pair, &whole);
        same(&late, &whole);
        joined += pair.joined;
        restarted += late.restarted;
        scenario_release(&scenario);
    }
    assert_true(joined > files.count / 2);
    assert_true(restarted > 3);
    experiment_files_release(&files);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(a_pair_is_seen_as_one_run),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "watching", tests);
}
