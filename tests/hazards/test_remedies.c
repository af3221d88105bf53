// SPDX-License-Identifier: GPL-3.0-or-later
//
// Runs over the catalogue: provokes each hazard that has a fix, applies the fix, and checks that
// the harm is gone. Each case runs with the default timeouts and with longer ones.
#include "check.h"

#include "hazards/catalogue.h"
#include "hazards/keys.h"
#include "models/run.h"

#define SEEDS 40u
#define SETS_MAX 4u

// Has no hazard that an option fixes. Each case brings one in.
static const char job[] =
    "version: 1\nname: job\nprofile: flink-1.20\npreset: yarn-zookeeper\n"
    "config:\n  " KEY_RECOVERY ": true\n"
    "  cluster.registration.initial-timeout: 10 s\n  taskmanager.registration.timeout: 1 d\n"
    "job:\n  jar: 40 mb\n  stages:\n"
    "    - {name: scan, parallelism: 12, duration: 10 min, output: 16 mb}\n"
    "    - {name: join, parallelism: 12, duration: 10 min, inputs: [{from: scan}]}\n"
    "cluster: {workers: 3, slots: 2}\n"
    "faults: [{at: {uniform: {from: 55%, to: 70%}}, kill: master}]\n";

enum harm { BAD_OUTCOME, WORK_NOT_RECOVERED, FAILOVER };

static const struct simulated {
    const char *name;
    enum harm harm;
    bool is_named; // an invariant violation of the harmed runs names the hazard
    const char *sets[SETS_MAX];
} simulated[] = {
    {"NO-HA", BAD_OUTCOME, false, {"ha=none"}},
    {"YARN-ONCE", BAD_OUTCOME, false, {"config.yarn.application-attempts=1"}},
    {"K8S-RACE", BAD_OUTCOME, true, {"preset=kubernetes"}},
    {"REG-TWICE",
     BAD_OUTCOME,
     true,
     {"config.cluster.registration.initial-timeout=100ms", "cluster.reconnect=250ms"}},
    {"WORKER-TIMER",
     BAD_OUTCOME,
     true,
     {"config.taskmanager.registration.timeout=15min", "faults.0.at=1%"}},
    {"WORKER-TIMER", BAD_OUTCOME, true, {"job.stages.scan.duration=20h", "faults.0.at=1%"}},
    {"REPORT-RACE", BAD_OUTCOME, true, {"estimates.report-race=100%"}},
    {"WAIT-SHORT",
     WORK_NOT_RECOVERED,
     false,
     {"config." KEY_WORKER_WAIT "=1s", "cluster.reconnect=4s"}},
    {"GC-PAUSE", BAD_OUTCOME, false, {"faults=[{at: 60%, freeze: worker, for: 110 s}]"}},
    {"ZOOKEEPER-BREAK", FAILOVER, false, {"faults=[{at: 60%, restart: zookeeper, for: 2 s}]"}},
    {"SILENT-HOST",
     BAD_OUTCOME,
     false,
     {"faults=[{at: 11 min, node-loss: worker}]", "config." KEY_CONNECT_TIMEOUT "=1000000",
      "config.restart-strategy.type=exponential-delay", "stop-at=5 h"}},
    {"STORE-HANG",
     BAD_OUTCOME,
     true,
     {"storage=s3", "job.stages.join.parallelism=auto", "config.parallelism.default=-1"}},
    {"FORWARD-EDGE",
     BAD_OUTCOME,
     true,
     {"job.stages=[{name: a, parallelism: auto, recorded-parallelism: 4, duration: 10 min}, "
      "{name: b, parallelism: auto, recorded-parallelism: 4, forward: true, duration: 1 s, "
      "inputs: [{from: a, exchange: pointwise}]}]"}},
    {"SHARED-OUTPUT",
     BAD_OUTCOME,
     true,
     {"flink-release=1.20.6",
      "job.stages=[{name: a, parallelism: 4, duration: 5 min}, "
      "{name: b, parallelism: auto, recorded-parallelism: 2, duration: 20 min, inputs: [a]}, "
      "{name: c, parallelism: auto, recorded-parallelism: 4, duration: 20 min, inputs: [a]}]"}},
    {"OVERWRITE",
     BAD_OUTCOME,
     true,
     {"job.overwrite=true", "job.publish=5min", "faults.0.at=42min"}},
    {"OUTPUT-FORMAT", BAD_OUTCOME, true, {"job.stages.join.sink=output-format", "faults.0.at=90%"}},
    {"FLUSH-LONG",
     BAD_OUTCOME,
     true,
     {"config." KEY_FLUSH_INTERVAL "=2min", "faults.0.at={uniform: {from: 0 s, to: 2 min}}"}},
    {"FIRST-SECOND", BAD_OUTCOME, true, {"faults.0.at={uniform: {from: 0 s, to: 2 s}}"}},
    {"NOT-FLUSHED",
     WORK_NOT_RECOVERED,
     false,
     {"config." KEY_FLUSH_INTERVAL "=7min", "config." KEY_MIN_PAUSE "=0s", "faults.0.at=12min"}},
    {"RECOVERY-OFF", WORK_NOT_RECOVERED, false, {"config." KEY_RECOVERY "=false"}},
    {"WORKERS-OFF", WORK_NOT_RECOVERED, false, {"config." KEY_WORKER_RECOVERY "=false"}},
    {"SCHEDULER", WORK_NOT_RECOVERED, false, {"config.jobmanager.scheduler=Default"}},
    {"SHUFFLE",
     WORK_NOT_RECOVERED,
     false,
     {"config.execution.batch-shuffle-mode=ALL_EXCHANGES_PIPELINED"}},
    {"SHUFFLE",
     BAD_OUTCOME,
     true,
     {"config.execution.batch-shuffle-mode=all_exchanges_hybrid_full"}},
    {"STOP", WORK_NOT_RECOVERED, false, {"faults=[{at: 60%, terminate: master}]"}},
    {"INPUT-TWICE",
     BAD_OUTCOME,
     true,
     {"job.stages.scan.source={connector: jdbc}", "faults.0.at=30%"}},
    {"SINK-TWICE",
     BAD_OUTCOME,
     true,
     {"job.stages=[{name: write, parallelism: 6, duration: {uniform: {from: 10 s, to: 2 min}}}, "
      "{name: commit, parallelism: 6, duration: 1 s, commits: true, inputs: [{from: write, "
      "exchange: pointwise}]}]"}},
    {"HEAP",
     BAD_OUTCOME,
     true,
     {"job.stages.scan.source={connector: hive, splits: 9000, assignment: fixed}",
      "config." KEY_MIN_PAUSE "=0s", "config.jobmanager.memory.heap.size=480m"}},
    {"FRAME-SIZE",
     WORK_NOT_RECOVERED,
     true,
     {"config.pekko.framesize=32k", "job.stages.join.parallelism=auto",
      "config.parallelism.default=2000", "faults.0.at=25min"}},
    {"NO-RESTART", BAD_OUTCOME, false, {"faults=[{at: 60%, kill: worker}]"}},
    {"NO-RESTART",
     BAD_OUTCOME,
     false,
     {"faults=[{at: 60%, kill: worker}]", "config.restart-strategy.type=fixed-delay"}},
};

static const char *const timeouts[][SETS_MAX] = {
    {NULL},
    {"config.heartbeat.timeout=180s", "config." KEY_LEASE_RETRY "=2s"},
    {"config.heartbeat.timeout=10min", "config.heartbeat.interval=1min",
     "config." KEY_LEASE "=1min", "config." KEY_LEASE_RETRY "=30s"},
};

#define SERVICE(name, properties)                                                                  \
    "  " name ": {image: 'flink:2.1', environment: {FLINK_PROPERTIES: '" properties "'}}\n"

// Hazards that the simulation does not contain. Their condition must cease to hold.
static const char *const configured[][2] = {
    {"STORAGE-DIR", KEY_HA_TYPE ": kubernetes"},
    {"ZK-QUORUM", KEY_HA_TYPE ": zookeeper"},
    {"CLUSTER-ID", "services:\n" SERVICE("jobmanager", KEY_HA_TYPE ": kubernetes")},
    {"WORKERS-HA",
     "services:\n" SERVICE("jobmanager", KEY_HA_TYPE ": zookeeper") SERVICE("taskmanager", "")},
    {"CLIENT-OFF",
     "services:\n" SERVICE("jobmanager", KEY_RECOVERY ": true") SERVICE("sql-client", "")},
    {"STUCK-WORKER", "taskmanager.registration.timeout: 1 d"},
    {"NO-PARALLELISM", KEY_AUTO_PARALLELISM ": false"},
    {"RESTART-LIMIT", "restart-strategy.type: exponential-delay"},
    {"SPECULATION-HANG", KEY_HA_TYPE ": zookeeper\n" KEY_RECOVERY ": true\n"
                                     "execution.batch.speculative.enabled: true"},
    {"SPECULATION-SLOTS", "execution.batch.speculative.enabled: true\n"
                          "execution.batch.speculative.max-concurrent-executions: 3"},
    {"SPECULATION-SOURCE", "execution.batch.speculative.enabled: true\n"
                           "pipeline.jars: file:///flink-sql-connector-mysql-cdc-3.2.0.jar"},
};

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

static void load(const struct simulated *row, const char *const *more,
                 const struct hazard_context *context, const struct hazard_fix *fix,
                 struct scenario *scenario)
{
    struct hazard_overrides list = {0};
    for (size_t i = 0; i < 2 * SETS_MAX; i++) {
        const char *set = i < SETS_MAX ? row->sets[i] : more[i - SETS_MAX];
        if (set != NULL) {
            hazard_overrides_add(&list, "%s", set);
        }
    }
    if (fix != NULL) {
        hazard_overrides_add_fix(&list, context, fix);
    }
    struct scenario_overrides overrides = {.sets = list.sets, .n_sets = list.n_sets};
    if (scenario_parse(scenario, "job.yaml", job, strlen(job), &overrides) != SCENARIO_OK) {
        fail_msg("%s: %s", row->name, scenario->errors[0].text);
    }
    hazard_overrides_release(&list);
}

struct tally {
    uint32_t harmed, named;
};

static struct tally simulate(const struct simulated *row, struct scenario *scenario)
{
    const struct model_run_options options = {.invariants = MODEL_INVARIANTS_ON};
    struct tally tally = {0};
    struct sim_arena arena;
    sim_arena_init(&arena, UINT64_C(1) << 30);
    for (uint32_t seed = 1; seed <= SEEDS; seed++) {
        struct model_result result;
        int64_t faultless_ns;
        assert_int_equal(scenario_reseed(scenario, seed), SCENARIO_OK);
        assert_int_equal(
            model_run_pair(&scenario->config, &options, &arena, &result, &faultless_ns), 0);
        tally.harmed += result.state != MODEL_JOB_FINISHED || result.tasks_duplicated > 0 ||
                        result.splits_missing > 0 ||
                        (row->harm == WORK_NOT_RECOVERED && result.finished_forgotten > 0) ||
                        (row->harm == FAILOVER && result.n_failovers > 0);
        for (uint32_t i = 0; i < result.n_findings; i++) {
            tally.named += hazard_of_root(result.findings[i].root) == hazard_find(row->name);
        }
        model_result_release(&result);
    }
    sim_arena_release(&arena);
    return tally;
}

static bool is_reported(const struct hazard_context *context, const char *name)
{
    struct hazard_report report;
    hazard_lint(context, &report);
    bool found = hazard_report_find(&report, hazard_find(name)) != NULL;
    hazard_report_release(&report);
    return found;
}

static void check_case(const struct simulated *row, size_t variant)
{
    const struct hazard *hazard = hazard_find(row->name);
    struct hazard_finding finding;
    struct scenario provoked;
    load(row, timeouts[variant], NULL, NULL, &provoked);
    const struct hazard_context context = hazard_context_of_scenario(&provoked);
    const struct tally before = simulate(row, &provoked);
    hazard_remedy(&context, hazard, &finding);
    // A configuration does not show how long the pauses are.
    assert_int_equal(is_reported(&context, row->name), hazard->applies != NULL &&
                                                           !hazard->is_advice_only &&
                                                           hazard != hazard_find("GC-PAUSE"));
    for (int i = 0; i < (finding.alternative.n_options > 0 ? 2 : 1); i++) {
        struct scenario fixed;
        load(row, timeouts[variant], &context, i == 0 ? &finding.fix : &finding.alternative,
             &fixed);
        const struct hazard_context fixed_context = hazard_context_of_scenario(&fixed);
        const struct tally after = simulate(row, &fixed);
        bool helps =
            hazard->is_partial ? after.harmed * 3 < before.harmed : after.harmed + after.named == 0;
        if (before.harmed == 0 || (row->is_named && before.named == 0) || !helps) {
            fail_msg("%s, timeouts %zu, fix %d: %u runs harmed (%u violations), then %u (%u)",
                     row->name, variant, i, before.harmed, before.named, after.harmed, after.named);
        }
        assert_true(hazard->is_partial || !is_reported(&fixed_context, row->name));
        scenario_release(&fixed);
    }
    scenario_release(&provoked);
}

static void fixes_remove_the_harm(void **state)
{
    (void)state;
    for (size_t i = 0; i < COUNT(simulated) * COUNT(timeouts); i++) {
        const struct simulated *row = &simulated[i / COUNT(timeouts)];

        // The longer timeouts outlast every pause that counts as a GC pause.
        if (i % COUNT(timeouts) == 0 || strcmp(row->name, "GC-PAUSE") != 0) {
            check_case(row, i % COUNT(timeouts));
        }
    }
}

static void fixes_remove_the_condition(void **state)
{
    (void)state;
    for (size_t i = 0; i < COUNT(configured); i++) {
        struct config_file file;
        struct hazard_finding finding;
        const struct hazard_report applied = {.findings = &finding, .n_findings = 1};
        assert_int_equal(config_parse(&file, "a.yaml", configured[i][1], strlen(configured[i][1])),
                         CONFIG_OK);
        struct hazard_context context = hazard_context_of_config(&file.configs[0]);
        assert_true(is_reported(&context, configured[i][0]));
        hazard_remedy(&context, hazard_find(configured[i][0]), &finding);
        context.applied = &applied;
        assert_false(is_reported(&context, configured[i][0]));
        config_release(&file);
    }
}

static void every_fix_has_a_case(void **state)
{
    (void)state;
    for (uint32_t h = 0; h < hazard_count(); h++) {
        const struct hazard *hazard = hazard_at(h);
        // The tests of the advice cover a fix that only saves time, one that needs a manifest with
        // a script, and those that disable recovery.
        bool covered = hazard->fix == NULL || hazard == hazard_find("RESTART-DELAY") ||
                       hazard == hazard_find("RESUBMITTED") || hazard->rules_out_recovery;
        for (size_t i = 0; i < COUNT(simulated); i++) {
            covered = covered || strcmp(simulated[i].name, hazard->name) == 0;
        }
        for (size_t i = 0; i < COUNT(configured); i++) {
            covered = covered || strcmp(configured[i][0], hazard->name) == 0;
        }
        if (!covered) {
            fail_msg("%s has a fix, but no case in this test", hazard->name);
        }
    }
}

static void every_fix_states_its_effects_and_preconditions(void **state)
{
    (void)state;
    for (uint32_t h = 0; h < hazard_count(); h++) {
        const struct hazard *hazard = hazard_at(h);
        if ((hazard->fix != NULL || hazard->benefit != NULL) && hazard->side_effects == NULL) {
            fail_msg("%s has a fix, but no side_effects", hazard->name);
        }
        for (size_t i = 0; i < HAZARD_PRECONDITIONS_MAX && hazard->preconditions[i] != NULL; i++) {
            const struct hazard *issue = hazard_find(hazard->preconditions[i]);
            assert_non_null(issue);
            assert_true(issue->doubt != NULL);
            assert_null(issue->preconditions[0]); // their evaluation must not recurse
        }
    }
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(fixes_remove_the_harm),
        cmocka_unit_test(fixes_remove_the_condition),
        cmocka_unit_test(every_fix_has_a_case),
        cmocka_unit_test(every_fix_states_its_effects_and_preconditions),
    };
    return check_main(argc, argv, "hazards_remedies", tests);
}
