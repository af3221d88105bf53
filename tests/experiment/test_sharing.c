// SPDX-License-Identifier: GPL-3.0-or-later
//
// Shared runs equal separate ones, for generated jobs, faults and options.
#include "check.h"

#include <string.h>

#include "experiment/trunk.h"
#include "sim/random.h"
#include "sim/time_units.h"
#include "tools/fuzz/generate.h"

#define SCENARIOS 200u

struct selection {
    struct experiment_cache *cache;
    struct experiment_trunk trunk;
    struct sim_arena arena; // of the separate runs
    uint64_t number, draws; // of the scenario
    int64_t expected_ns;
    uint64_t requests, simulations, continued, recalled;
    bool has_failover;  // the last separate run
    uint32_t effective; // options that have changed a result
    uint32_t shared;    // options across which a whole run was shared
};

static uint64_t below(struct selection *s, uint64_t bound)
{
    uint64_t bits = 0;
    sim_random_peek(s->number, 0, 0, s->draws++, &bits);
    return bits % bound;
}

// The memory of a run depends on what its arena held before.
static void clear_memory_figures(struct util_text *record)
{
    struct run_record_facts facts;
    memcpy(&facts, record->data, sizeof(facts));
    facts.memory_bytes = facts.system_allocations = 0;
    memcpy(record->data, &facts, sizeof(facts));
}

// Both runs go their whole way, without any saved state.
static void run_separately(struct selection *s, const struct scenario *scenario,
                           struct util_text *record)
{
    struct model_run_options options = {.invariants = s->trunk.options.invariants,
                                        .without_faults = true};
    struct run_view run = {.scenario = scenario,
                           .invariants_on = options.invariants == MODEL_INVARIANTS_ON};
    struct model_result result = {0};
    struct scenario_verdict verdict;
    assert_int_equal(model_run(&scenario->config, &options, &s->arena, &result), 0);
    int64_t faultless_ns =
        result.state == MODEL_JOB_FINISHED ? result.makespan_ns : MODEL_MAKESPAN_UNKNOWN;
    options.without_faults = false;
    if (model_differs_from_twin(&scenario->config)) {
        assert_int_equal(model_run_beside(&scenario->config, &options, &s->arena, &result), 0);
    }
    // Every run must have the cause that the checks give it.
    if (!run.invariants_on && result.diagnosis.incident != MODEL_INCIDENT_NONE) {
        struct model_result checked = {0};
        options.invariants = MODEL_INVARIANTS_ON;
        assert_int_equal(
            model_run_pair(&scenario->config, &options, &s->arena, &checked, &(int64_t){0}), 0);
        result.diagnosis = checked.diagnosis;
        model_result_release(&checked);
    }
    s->has_failover = result.n_failovers > 0;
    assert_int_equal(experiment_evaluate(&run, &result, faultless_ns, &verdict), 0);
    run_record_write(&run, record);
    scenario_verdict_release(&verdict);
    model_result_release(&result);
}

// Returns a digest of the record.
static struct model_digest compare(struct selection *s, const struct scenario *scenario)
{
    const struct experiment_request request = {
        .scenario = scenario, .has_successors = below(s, 4) > 0, .expected_ns = &s->expected_ns};
    struct util_text shared = {0};
    struct util_text separate = {0};
    struct model_digest digest = {0, 0};
    assert_int_equal(experiment_trunk_record(&s->trunk, &request, &shared), 0);
    run_separately(s, scenario, &separate);
    clear_memory_figures(&shared);
    clear_memory_figures(&separate);
    if (shared.size != separate.size || memcmp(shared.data, separate.data, shared.size) != 0) {
        fail_msg("scenario %u differs at draw %u", (unsigned)s->number, (unsigned)s->draws);
    }
    model_digest_add(&digest, shared.data, shared.size);
    util_text_release(&shared);
    util_text_release(&separate);
    s->requests++;
    return digest;
}

static int64_t draw_other_value(struct selection *s, enum model_option option, int64_t value)
{
    if (option == MODEL_OPTION_TOLERATES_SUSPENDED || option >= MODEL_OPTION_DIES_ON_SIGTERM) {
        return value == 0;
    }
    if (option == MODEL_OPTION_RESTART_KIND) {
        return (value + 1 + (int64_t)below(s, 3)) % (MODEL_RESTART_EXPONENTIAL_DELAY + 1);
    }
    if (option == MODEL_OPTION_RESTART_ATTEMPTS || option == MODEL_OPTION_MASTER_ATTEMPTS ||
        option == MODEL_OPTION_HEARTBEAT_FAILURES) {
        return value == 1 ? 2 : 1;
    }
    if (option == MODEL_OPTION_MASTER_HEARTBEAT_TIMEOUT) { // 0 stands for that of the TaskManagers
        return value + 600 * NS_PER_S;
    }
    // Flink requires an order among these.
    bool must_grow =
        option == MODEL_OPTION_HEARTBEAT_TIMEOUT || option == MODEL_OPTION_LEASE_DURATION ||
        option == MODEL_OPTION_RENEW_DEADLINE || option == MODEL_OPTION_RESTART_MULTIPLIER;
    bool must_shrink = option == MODEL_OPTION_HEARTBEAT_INTERVAL;
    return must_grow || (!must_shrink && below(s, 2) == 0) ? 4 * value : value / 64;
}

// `variants` stay alive, because the saved state points into them.
static void vary_options(struct selection *s, const struct scenario *base,
                         struct scenario *variants)
{
    const struct model_digest own = compare(s, base);
    for (enum model_option option = 0; option < MODEL_OPTIONS; option++) {
        const uint64_t before = s->trunk.n_simulations;
        struct model_tracked tracked;
        memcpy(&variants[option], base, sizeof(*base));
        model_tracked_read(&tracked, &base->config);
        tracked.values[option] = draw_other_value(s, option, tracked.values[option]);
        model_tracked_write(&tracked, &variants[option].config);
        if (!model_digest_equals(own, compare(s, &variants[option]))) {
            s->effective |= MODEL_OPTION_BIT(option);
        }
        s->shared |= s->trunk.n_simulations == before ? MODEL_OPTION_BIT(option) : 0;
    }
}

// The first fault strikes at another time, or kills another process, or all faults are dropped.
static void vary_faults(struct selection *s, const struct scenario *base)
{
    enum { EARLIER, LATER, AT_START, MASTER, WORKER, NONE, VARIANTS };
    struct scenario variants[VARIANTS];
    struct model_fault faults[VARIANTS][FUZZ_FAULTS_MAX];
    for (int i = 0; base->config.n_faults > 0 && i < VARIANTS; i++) {
        struct model_fault *first = faults[i];
        memcpy(&variants[i], base, sizeof(*base));
        memcpy(faults[i], base->config.faults, base->config.n_faults * sizeof(*first));
        variants[i].config.faults = faults[i];
        variants[i].config.n_faults = i == NONE ? 0 : base->config.n_faults;
        bool is_timed =
            first->trigger == MODEL_TRIGGER_AT || first->trigger == MODEL_TRIGGER_AT_SHARE;
        if (is_timed && i <= AT_START) {
            int64_t mean = sim_law_mean_approximate(&first->law);
            sim_law_constant(&first->law, i == EARLIER ? mean / 2 : i == LATER ? mean / 4 * 5 : 0);
        } else if (is_timed) {
            *first = (struct model_fault){.process = i == MASTER ? MODEL_PROCESS_MASTER
                                                                 : MODEL_PROCESS_WORKER,
                                          .trigger = first->trigger,
                                          .law = first->law};
        }
        (void)compare(s, &variants[i]);
    }
    experiment_trunk_forget(&s->trunk);
}

static void load(struct selection *s, struct scenario *scenario)
{
    struct util_text text = {0};
    struct fuzz_draw draw;
    fuzz_draw_scenario(1, s->number, s->number % 4 == 0 ? "hardened" : "flink-1.20", &draw, &text);
    assert_int_equal(scenario_parse(scenario, "generated.yaml", text.data, text.size,
                                    &(struct scenario_overrides){0}),
                     SCENARIO_OK);
    util_text_release(&text);
    struct model_config *config = &scenario->config;
    // The generator has few values of these.
    config->restart = (struct model_restart){.kind = MODEL_RESTART_FIXED_DELAY + s->number % 3,
                                             .attempts = 3,
                                             .delay_ns = NS_PER_S,
                                             .interval_ns = 20 * NS_PER_S,
                                             .delay_max_ns = 10 * NS_PER_S,
                                             .backoff_multiplier_nano = 2 * SIM_LAW_NANO,
                                             .reset_threshold_ns = 60 * NS_PER_S};
    config->master.dies_on_sigterm = s->number % 5 == 0;
    config->estimates.has_report_race = s->number % 7 == 0;
    config->estimates.report_race_nano = SIM_LAW_NANO;
    config->stop_at_ns = s->number % 2 == 0 ? 0 : config->stop_at_ns;
}

static void test_scenario(struct selection *s)
{
    struct experiment_trunk_options options = {
        .invariants = below(s, 2) == 0 ? MODEL_INVARIANTS_ON : MODEL_INVARIANTS_OFF,
        .cache = s->cache};
    struct scenario base;
    struct scenario again;
    struct scenario variants[MODEL_OPTIONS];
    load(s, &base);
    experiment_trunk_init(&s->trunk, &options);
    vary_options(s, &base, variants);
    vary_faults(s, &base);
    s->simulations += s->trunk.n_simulations;
    s->continued += s->trunk.n_continued;
    experiment_trunk_release(&s->trunk);
    // A later campaign has no checks, and has loaded the same configuration to other addresses.
    options.invariants = MODEL_INVARIANTS_OFF;
    experiment_trunk_init(&s->trunk, &options);
    load(s, &again);
    (void)compare(s, &again);
    s->recalled += s->trunk.n_simulations == 0 ? 1 : 0;
    experiment_trunk_release(&s->trunk);
    scenario_release(&base);
    scenario_release(&again);
}

static void shared_runs_equal_separate_runs(void **state)
{
    // It fills up on the way, after which each trunk relies on its own.
    struct selection s = {.cache = experiment_cache_create(UINT32_C(1) << 22)};
    (void)state;
    assert_non_null(s.cache);
    sim_arena_init(&s.arena, 0);
    for (; s.number < SCENARIOS; s.number++) {
        s.draws = 0;
        s.expected_ns = 0;
        test_scenario(&s);
    }
    // Every option has mattered, so the comparison would fail if its use were not recorded.
    assert_int_equal(s.effective, MODEL_ALL_OPTIONS);
    assert_int_equal(s.shared, MODEL_ALL_OPTIONS);
    // Separately, a request takes two simulations from the start.
    assert_in_range(s.simulations, 1, s.requests * 3 / 4);
    assert_in_range(s.continued, s.simulations / 2, s.simulations);
    assert_in_range(s.recalled, SCENARIOS / 4, SCENARIOS);
    sim_arena_release(&s.arena);
    experiment_cache_destroy(s.cache);
}

// The generated faults include pauses, which leave a zombie, and every fourth profile is hardened.
static void a_short_wait_serves_longer_timeouts(void **state)
{
    static const int64_t timeouts_ms[] = {30000, 120000, 3000, 10000, 300, 1000, 3600000};
    enum { TIMEOUTS = sizeof(timeouts_ms) / sizeof(timeouts_ms[0]) };
    struct selection s = {0};
    uint64_t shared = 0;
    (void)state;
    sim_arena_init(&s.arena, 0);
    for (; s.number < 2 * SCENARIOS; s.number++) {
        struct scenario base;
        struct scenario variants[TIMEOUTS];
        load(&s, &base);
        // A second failover would rule out sharing.
        if (base.config.n_faults > 1 && s.number % 3 > 0) {
            base.config.n_faults = 1;
        }
        experiment_trunk_init(
            &s.trunk, &(struct experiment_trunk_options){.invariants = MODEL_INVARIANTS_ON});
        for (size_t i = 0; i < TIMEOUTS; i++) {
            const uint64_t before = s.trunk.n_simulations;
            memcpy(&variants[i], &base, sizeof(base));
            variants[i].config.options.worker_recovery_timeout_ns = timeouts_ms[i] * NS_PER_MS;
            (void)compare(&s, &variants[i]);
            shared += s.trunk.n_simulations == before && s.has_failover ? 1 : 0;
        }
        experiment_trunk_release(&s.trunk);
        scenario_release(&base);
    }
    assert_in_range(shared, SCENARIOS / 4, UINT32_MAX);
    sim_arena_release(&s.arena);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(shared_runs_equal_separate_runs),
                                       cmocka_unit_test(a_short_wait_serves_longer_timeouts)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
