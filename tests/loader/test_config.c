// SPDX-License-Identifier: GPL-3.0-or-later
//
// Pasted Flink configuration: its keys, its files, its secrets.
#include "tests/loader/support.h"

#define SECOND INT64_C(1000000000)

static bool mentions(const struct scenario *s, const char *word)
{
    char *errors = support_messages(s->errors, s->n_errors, NULL, "");
    char *warnings = support_messages(s->warnings, s->n_warnings, "warning", "");
    bool found = strstr(errors, word) != NULL || strstr(warnings, word) != NULL;
    for (uint32_t i = 0; i < s->n_values; i++) {
        found = found || strstr(s->values[i].value, word) != NULL;
    }
    free(errors);
    free(warnings);
    return found || (s->canonical != NULL && strstr(s->canonical, word) != NULL);
}

// flink-conf.yaml: lines of `key: value`, comments, deprecated names, units of Flink.
static void LegacyFile(void **state)
{
    struct scenario s;
    (void)state;
    support_load_more(&s, "profile: flink-1.20\nconfig-file: flink-conf.yaml\n"
                          "config: {heartbeat.interval: 7 s}\n");
    const struct model_config *c = &s.config;
    assert_i64(c->timeouts.heartbeat_interval_ns, 7 * SECOND);
    assert_i64(c->timeouts.heartbeat_timeout_ns, 40 * SECOND);
    assert_int_equal(c->ha.kind, MODEL_HA_ZOOKEEPER);
    assert_int_equal(c->storage.kind, MODEL_STORAGE_HDFS);
    assert_true(c->options.recovery_enabled);
    assert_u64(c->options.write_buffer_bytes, 65536);
    assert_int_equal(c->restart.kind, MODEL_RESTART_FIXED_DELAY);
    assert_u64(c->restart.attempts, 3);
    assert_i64(c->restart.delay_ns, SECOND);
    assert_u64(s.n_not_modelled, 1);
    assert_text(s.not_modelled[0], "slot.request.timeout");
    assert_int_equal(support_value(&s, "ha")->origin, SCENARIO_CONFIG);
    assert_text(support_value(&s, "ha")->origin_detail, "high-availability.type");
    assert_int_equal(support_value(&s, "config.heartbeat.timeout")->origin, SCENARIO_CONFIG);
    assert_non_null(
        strstr(support_value(&s, "config.heartbeat.timeout")->origin_detail, "flink-conf.yaml:4"));
    assert_int_equal(support_value(&s, "config.heartbeat.interval")->origin, SCENARIO_GIVEN);
    assert_false(mentions(&s, "no effect here"));
    assert_true(mentions(&s, "this line is not 'key: value'"));
    assert_false(mentions(&s, "hunter2"));
    scenario_release(&s);
}

// config.yaml: YAML, nested, with keys that have no value.
static void NestedFile(void **state)
{
    struct scenario s;
    (void)state;
    support_load_more(&s, "profile: hardened\nconfig-file: config.yaml\n");
    assert_i64(s.config.timeouts.heartbeat_interval_ns, 5 * SECOND);
    assert_i64(s.config.timeouts.heartbeat_timeout_ns, 40 * SECOND);
    assert_int_equal(s.config.ha.kind, MODEL_HA_KUBERNETES);
    assert_int_equal(s.config.storage.kind, MODEL_STORAGE_S3);
    assert_true(mentions(&s, "key 'jobmanager.memory' has no value and is skipped"));
    scenario_release(&s);
}

// A Flink key needs a choice of profile; a policy alone does not.
static void ProfileMustBeChosen(void **state)
{
    struct scenario s;
    (void)state;
    support_refused_more(
        "config: {jobmanager.rpc.address: host}\n",
        "config has the Flink option 'jobmanager.rpc.address', but 'profile' is missing; add "
        "'profile: flink-1.20' to simulate Flink, or 'profile: hardened'");
    support_load_more(&s, "config-file: config.yaml\n");
    assert_string_equal(s.profile, "flink-1.20");
    scenario_release(&s);
    support_load_more(&s, "config: {recoup.recovery.trim: all}\n");
    assert_int_equal(s.config.profile, RECOUP_PROFILE_HARDENED);
    assert_false(s.profile_given);
    scenario_release(&s);
}

// Keys that are not modelled are silent where they have Flink's own default.
static void NotModelledKeys(void **state)
{
    struct scenario s;
    (void)state;
    support_load_more(&s,
                      "profile: hardened\nconfig:\n  execution.batch.speculative.enabled: false\n"
                      "  slot.idle.timeout: 50000\n  jobmanager.scheduler: default\n"
                      "  task.cancellation.timeout: 60 s\n  cluster.io-pool.size: 8\n");
    assert_u64(s.n_not_modelled, 2);
    assert_text(s.not_modelled[0], "task.cancellation.timeout");
    assert_text(s.not_modelled[1], "cluster.io-pool.size");
    assert_u64(s.n_warnings, 2);
    scenario_release(&s);
}

static void HaTypesAndSchemes(void **state)
{
    static const struct {
        const char *config;
        enum model_ha_kind ha;
        enum model_storage_kind storage;
    } rows[] = {
        {"high-availability.type: ZOOKEEPER", MODEL_HA_ZOOKEEPER, MODEL_STORAGE_S3},
        {"high-availability.type: none", MODEL_HA_NONE, MODEL_STORAGE_S3},
        {"high-availability.type: "
         "org.apache.flink.kubernetes.highavailability.KubernetesHaServicesFactory",
         MODEL_HA_KUBERNETES, MODEL_STORAGE_S3},
        {"high-availability.storageDir: file:///mnt/ha", MODEL_HA_KUBERNETES, MODEL_STORAGE_POSIX},
        {"high-availability.storageDir: /mnt/ha", MODEL_HA_KUBERNETES, MODEL_STORAGE_POSIX},
        {"high-availability.storageDir: gs://bucket/ha", MODEL_HA_KUBERNETES, MODEL_STORAGE_GCS},
        {"high-availability.storageDir: s3a://bucket/ha", MODEL_HA_KUBERNETES, MODEL_STORAGE_S3},
        {"high-availability.storageDir: hdfs://nn:8020/ha", MODEL_HA_KUBERNETES,
         MODEL_STORAGE_HDFS},
    };
    (void)state;
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        struct scenario s;
        char more[256];
        (void)snprintf(more, sizeof(more), "profile: hardened\nconfig:\n  %s\n", rows[i].config);
        support_load_more(&s, more);
        assert_int_equal(s.config.ha.kind, rows[i].ha);
        assert_int_equal(s.config.storage.kind, rows[i].storage);
        scenario_release(&s);
    }
}

static void AssumedSchemesOnlyWarn(void **state)
{
    static const struct {
        const char *scheme, *storage;
        bool warns;
    } rows[] = {
        {"oss", "hdfs", true},   {"wasb", "hdfs", true},  {"wasbs", "gcs", true},
        {"webhdfs", "s3", true}, {"abfs", "s3", true},    {"abfss", "s3", true},
        {"oss", "s3", false},    {"oss", "ideal", false}, {"unknown", "s3", false},
    };
    (void)state;
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        struct scenario s;
        char more[256];
        (void)snprintf(more, sizeof(more),
                       "profile: hardened\nstorage: %s\n"
                       "config: {high-availability.storageDir: %s://b/ha}\n",
                       rows[i].storage, rows[i].scheme);
        support_load_more(&s, more);
        assert_text(support_value(&s, "storage.profile")->value, rows[i].storage);
        assert_int_equal(mentions(&s, "but high-availability.storageDir is on"), rows[i].warns);
        scenario_release(&s);
    }
}

// What does not contradict: a mounted server behind file:, and an ideal storage.
static void CompatibleStorage(void **state)
{
    struct scenario s;
    (void)state;
    support_load_more(
        &s,
        "profile: hardened\nstorage: nfs\nconfig: {high-availability.storageDir: file:///ha}\n");
    assert_int_equal(s.config.storage.kind, MODEL_STORAGE_NFS);
    scenario_release(&s);
    support_load_more(
        &s,
        "profile: hardened\nstorage: ideal\nconfig: {high-availability.storageDir: s3://b/ha}\n");
    assert_int_equal(s.config.storage.kind, MODEL_STORAGE_IDEAL);
    scenario_release(&s);
    support_load_more(
        &s,
        "profile: hardened\nstorage: hdfs\nconfig: {high-availability.storageDir: abfss://c/ha}\n");
    assert_int_equal(s.config.storage.kind, MODEL_STORAGE_HDFS);
    scenario_release(&s);
}

// A secret reaches no message, whatever is wrong near it.
static void SecretsAreNeverShown(void **state)
{
    static const char *const texts[] = {
        "profile: hardened\nconfig: {s3.secret-key: hunter2, heartbeat.interval: x}\n",
        "profile: hardened\nconfig: {heartbeat.interval: x, s3.access-key: hunter2}\n",
        "profile: hardened\nconfig:\n  s3.secret-key: hunter2\n  s3.secret-key: hunter2\n",
        "profile: hardened\nconfig:\n  high-availability.zookeeper.password: hunter2\n",
        "profile: hardened\nconfig:\n  s3:\n    secret-key: &a hunter2\n",
        "profile: hardened\nconfig:\n  s3:\n    secret-key:\n      - hunter2\n      - *b\n",
        "profile: hardened\nconfig:\n  my.token: \"hunter2\n",
        "profile: hardened\nconfig:\n  my.password: |\n    hunter2\n   bad\n",
        "profile: hardened\nconfig:\n  my.password: hunter2: x\n",
        "profile: hardened\nconfig: {my: {SECRET: hunter2\n",
        "profile: hardened\nconfig:\n  my.password:\thunter2\n",
        "profile: hardened\nconfig:\n  my.password:\n    hunter2\xff\n",
    };
    (void)state;
    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        struct scenario s;
        char text[1024];
        (void)snprintf(text, sizeof(text), "%s%s", support_minimal, texts[i]);
        assert_i64(scenario_parse(&s, "a.yaml", text, strlen(text), NULL), SCENARIO_INVALID);
        if (mentions(&s, "hunter")) {
            support_print_errors(&s);
            fail_msg("text %zu shows its secret", i);
        }
        scenario_release(&s);
    }
}

// The same for options of the command line and for a pasted file.
static void SecretsOfOverrides(void **state)
{
    static const char *const sets[] = {"config.s3.secret-key=hunter2",
                                       "config.my.password={a: hunter2"};
    struct scenario s;
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        struct scenario_overrides overrides = {.sets = &sets[i], .n_sets = 1};
        (void)scenario_parse(&s, "a.yaml", support_minimal, strlen(support_minimal), &overrides);
        assert_i64(s.n_errors, 1);
        assert_false(mentions(&s, "hunter"));
        scenario_release(&s);
    }
}

// The user and password of a URL are shown neither as a value nor in a message.
static void UrlsLoseTheirUser(void **state)
{
    char text[] = "s3://key:hun/ter2@bucket/ha, hdfs://nn:8020/ha, 'http://u@h' x@y://z";
    struct scenario s;
    (void)state;
    scenario_mask_urls(text, strlen(text));
    assert_string_equal(text, "s3://************@bucket/ha, hdfs://nn:8020/ha, 'http://*@h' "
                              "x@y://z");
    support_load_more(
        &s, "profile: hardened\nconfig: {high-availability.storageDir: \"s3://k:hunter2@b/ha\"}\n");
    for (uint32_t i = 0; i < s.n_values; i++) {
        assert_null(strstr(s.values[i].value, "hunter"));
    }
    scenario_release(&s);
    const char *const texts[] = {
        "config: {high-availability.storageDir: \"s3://k:hunter2@b/ha\"}\nstorage: hdfs\n",
        "config:\n  high-availability.storageDir: gopher://k:hunter2@b/ha\n",
        "config: {high-availability.storageDir: \"s3://k:hunter2@b\", heartbeat.interval: x}\n",
    };
    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        char file[1024];
        (void)snprintf(file, sizeof(file), "%sprofile: hardened\n%s", support_minimal, texts[i]);
        assert_i64(scenario_parse(&s, "a.yaml", file, strlen(file), NULL), SCENARIO_INVALID);
        assert_false(mentions(&s, "hunter"));
        scenario_release(&s);
    }
}

static void refused(const char *set, const char *message)
{
    const char *const sets[] = {set, "profile=hardened",
                                "config.execution.batch.job-recovery.enabled=true"};
    struct scenario_overrides overrides = {.sets = sets, .n_sets = 3};
    struct scenario s;
    (void)scenario_parse(&s, "a.yaml", support_minimal, strlen(support_minimal), &overrides);
    assert_i64(s.n_errors, 1);
    assert_string_equal(s.errors[0].text, message);
    scenario_release(&s);
}

// Absurd sizes are refused before they take the machine's memory, with what they would need.
static void SizesHaveLimits(void **state)
{
    (void)state;
    refused("job.stages.0.source={splits: 4000000000, split-state: 0 b, batch-snapshot: false}",
            "the job has 4000000000 splits, but the limit is 200000000; a run would need about 18 "
            "gb of memory");
    refused("job.stages=[{name: a, parallelism: 16000000, duration: 1 s}, {name: b, parallelism: "
            "16000000, duration: 1 s}, {name: c, parallelism: 16000000, duration: 1 s}, {name: d, "
            "parallelism: 16000000, duration: 1 s}]",
            "the job has 64000000 subtasks, but the limit is 50000000; a run would need about 13 "
            "gb of memory");
    refused("job.stages.0.source={splits: 400000, split-state: 200 b, batch-snapshot: true}",
            "with the snapshot of stage 'scan', an event would take 76 mb, but librecoup, which "
            "the profile hardened runs, limits a snapshot to 63 mb; check source.splits (--splits "
            "of import) and source.split-state");
}

// Of two names of one key Flink takes the newer, and says nothing; Recoup says which.
static void TheNewerNameCounts(void **state)
{
    struct scenario s;
    (void)state;
    support_load_more(&s, "profile: flink-1.20\nconfig:\n"
                          "  high-availability: kubernetes\n"
                          "  high-availability.type: zookeeper\n"
                          "  recovery.zookeeper.client.session-timeout: 20 s\n"
                          "  taskmanager.maxRegistrationDuration: 2 min\n"
                          "  pekko.ask.timeout: 60 s\n");
    assert_int_equal(s.config.ha.kind, MODEL_HA_ZOOKEEPER);
    assert_true(mentions(&s, "'high-availability' is an older name of 'high-availability.type'"));
    assert_i64(s.config.ha.session_timeout_ns, 20 * SECOND);
    assert_i64(s.config.timeouts.worker_registration_timeout_ns, 120 * SECOND);
    assert_i64(s.config.timeouts.slot_timeout_ns, 60 * SECOND);
    scenario_release(&s);
}

// Values that Flink refuses are errors; those that it takes are none.
static void ValuesAreFlinks(void **state)
{
    struct scenario s;
    (void)state;
    support_refused_more("profile: flink-1.20\nconfig: {restart-strategy.exponential-delay."
                         "attempts-before-reset-backoff: 0}\n",
                         "'0' is not a valid "
                         "restart-strategy.exponential-delay.attempts-before-reset-backoff; "
                         "expected an integer of at least 1, or infinite");
    support_refused_more("profile: flink-1.20\nconfig: {restart-strategy: exponential-delay, "
                         "restart-strategy.exponential-delay.backoff-multiplier: 1}\n",
                         "Flink requires a backoff-multiplier above 1");
    support_refused_more("profile: flink-1.20\nconfig: {restart-strategy: exponential-delay, "
                         "restart-strategy.exponential-delay.initial-backoff: 5 min}\n",
                         "Flink rejects an initial-backoff above max-backoff");
    support_refused_more(
        "profile: flink-1.20\nconfig: {job-event.store.write-buffer.size: 2 gb}\n",
        "Flink records nothing with a write buffer of 2 gb or more");
    support_refused_more(
        "profile: flink-1.20\nconfig: {job-event.store.write-buffer.flush-interval: 10 us}\n",
        "Flink requires a flush-interval of at least 1 ms");
    support_load_more(&s, "profile: flink-1.20\nconfig: {heartbeat.interval: 50 s}\n");
    assert_i64(s.config.timeouts.heartbeat_interval_ns, s.config.timeouts.heartbeat_timeout_ns);
    scenario_release(&s);
}

// In a compose file each process has its own keys, and goes by them.
static void WorkersGoByTheirOwnKeys(void **state)
{
    struct scenario s;
    (void)state;
    support_load_more(&s, "profile: flink-1.20\n"
                          "config-file: ../../hazards/kept/compose-workers.yaml\n");
    assert_i64(s.config.timeouts.registration_initial_timeout_ns, 20 * SECOND);
    assert_i64(s.config.timeouts.worker_registration_timeout_ns, 300 * SECOND); // not the master's
    assert_true(s.config.worker_policy.recovery_enabled);
    scenario_release(&s);
}

// YARN starts a master so often, Kubernetes without end but later each time.
static void AttemptsOfTheMaster(void **state)
{
    struct scenario s;
    (void)state;
    support_load_more(&s, "profile: flink-1.20\npreset: yarn-zookeeper\n");
    assert_u64(s.config.master.attempts, 2);
    assert_i64(s.config.master.attempts_interval_ns, 10 * SECOND);
    assert_false(s.config.master.backoff);
    scenario_release(&s);
    support_load_more(&s, "profile: flink-1.20\npreset: yarn-zookeeper\n"
                          "config: {yarn.application-attempts: 10, "
                          "yarn.application-attempt-failures-validity-interval: 3600000}\n");
    assert_u64(s.config.master.attempts, 10);
    assert_i64(s.config.master.attempts_interval_ns, 3600 * SECOND);
    scenario_release(&s);
    support_load_more(&s, "profile: flink-1.20\npreset: yarn-zookeeper\n"
                          "config: {yarn.application-attempt-failures-validity-interval: -1}\n");
    assert_i64(s.config.master.attempts_interval_ns, 0);
    scenario_release(&s);
    support_load_more(&s, "profile: flink-1.20\npreset: kubernetes\n"
                          "config: {yarn.application-attempts: 1}\n");
    assert_u64(s.config.master.attempts, 0);
    assert_true(s.config.master.backoff);
    assert_true(mentions(&s, "1 other option in config has no effect on the simulation"));
    scenario_release(&s);
}

// Flink recovers no batch job with the scheduler Default, and says nothing; Adaptive changes
// nothing for one.
static void SomeSettingsRecoverNothing(void **state)
{
    static const char *const off[] = {"jobmanager.scheduler: Default", "jobmanager.scheduler: ng",
                                      "execution.batch-shuffle-mode: ALL_EXCHANGES_PIPELINED"};
    static const char *const on[] = {"jobmanager.scheduler: Adaptive",
                                     "jobmanager.scheduler: AdaptiveBatch",
                                     "execution.batch-shuffle-mode: ALL_EXCHANGES_BLOCKING"};
    struct scenario s;
    char more[256];
    (void)state;
    for (size_t i = 0; i < 6; i++) {
        (void)snprintf(more, sizeof(more),
                       "profile: flink-1.20\nconfig:\n  execution.batch.job-recovery.enabled: true"
                       "\n  %s\n",
                       i < 3 ? off[i] : on[i - 3]);
        support_load_more(&s, more);
        assert_int_equal(s.config.options.recovery_enabled, i >= 3);
        assert_int_equal(mentions(&s, "disables job recovery:"), i < 3);
        assert_u64(s.n_not_modelled, 0);
        scenario_release(&s);
    }
}

// A whole file without an election has none, whatever the preset; keys inline say nothing of it.
static void AWholeFileHasFlinksDefaults(void **state)
{
    struct scenario s;
    (void)state;
    support_load_more(&s,
                      "profile: flink-1.20\nconfig-file: ../../config/kept/team-settings.yaml\n");
    assert_int_equal(s.config.ha.kind, MODEL_HA_ZOOKEEPER);
    scenario_release(&s);
    support_load_more(&s, "profile: flink-1.20\n"
                          "config-file: ../../config/kept/two-deployments.yaml#hourly\n"
                          "config: {execution.batch.job-recovery.enabled: true}\n");
    assert_int_equal(s.config.ha.kind, MODEL_HA_FIXED);
    assert_false(s.config.options.recovery_enabled);
    assert_true(mentions(&s, "is not set, so the application restarts from the beginning after "
                             "each JobManager failure"));
    scenario_release(&s);
    support_refused_more(
        "profile: flink-1.20\n"
        "config-file: ../../config/kept/two-deployments.yaml\n",
        "the file has 2 configurations: hourly (line 2), nightly (line 11); "
        "select one with '#', as in '../../config/kept/two-deployments.yaml#hourly'");
    support_load_more(&s, "profile: flink-1.20\nconfig: {heartbeat.timeout: 20 s}\n");
    assert_int_equal(s.config.ha.kind, MODEL_HA_KUBERNETES);
    scenario_release(&s);
}

// A file may give as many keys as it likes below no prefix of ours; ours must be known.
static void PrefixesMustBeKnown(void **state)
{
    static const char *const keys[] = {"execution.batch.foo",
                                       "job-event.store.foo",
                                       "heartbeat.foo",
                                       "high-availability.foo",
                                       "cluster.registration.foo",
                                       "restart-strategy.foo",
                                       "taskmanager.registration.foo",
                                       "recoup.foo"};
    struct scenario s;
    (void)state;
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        char text[1024];
        (void)snprintf(text, sizeof(text), "%sprofile: hardened\nconfig: {%s: 1}\n",
                       support_minimal, keys[i]);
        assert_i64(scenario_parse(&s, "a.yaml", text, strlen(text), NULL), SCENARIO_INVALID);
        assert_int_equal(strncmp(s.errors[0].text, "unknown key '", 13), 0);
        scenario_release(&s);
    }
    support_load_more(&s, "profile: hardened\n"
                          "config: {rest.port: 1, web.submit.enable: false, my.own.key: [a]}\n");
    assert_true(mentions(&s, "3 other options"));
    scenario_release(&s);
}

// A version takes the keys that it has, and the older names that it still reads.
static void VersionsHaveTheirKeys(void **state)
{
    static const struct {
        const char *key, *profile, *warning; // NULL: none
    } rows[] = {
        {"high-availability.zookeeper.path.applications", "flink-1.20", "only since Flink 2.3"},
        {"high-availability.zookeeper.path.applications", "flink-2.2", "only since Flink 2.3"},
        {"high-availability.zookeeper.path.applications", "flink-2.3", NULL},
        {"high-availability.zookeeper.path.applications", "hardened", NULL},
        {"high-availability.job.delay", "flink-1.20", NULL},
        {"high-availability.job.delay", "flink-2.0", "only before Flink 2.0; 2.0 ignores it"},
        {"high-availability.job.delay", "flink-2.1", "only before Flink 2.0; 2.1 ignores it"},
        {"high-availability.zookeeper.path.jobgraphs", "flink-2.1", NULL}, // now execution-plans
    };
    (void)state;
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        struct scenario s;
        char more[256];
        (void)snprintf(more, sizeof(more), "profile: %s\nconfig: {%s: 1}\n", rows[i].profile,
                       rows[i].key);
        support_load_more(&s, more);
        if (mentions(&s, "ignores it") != (rows[i].warning != NULL) ||
            (rows[i].warning != NULL && !mentions(&s, rows[i].warning))) {
            fail_msg("%s: another warning than expected", more);
        }
        scenario_release(&s);
    }
}

// What a hybrid shuffle leaves of recovery is what tells the versions apart besides their keys.
static void HybridShufflesRecoverIn120Alone(void **state)
{
    static const char *const profiles[] = {"flink-1.20", "flink-2.0", "flink-2.3"};
    (void)state;
    for (size_t i = 0; i < sizeof(profiles) / sizeof(profiles[0]); i++) {
        struct scenario s;
        char more[256];
        (void)snprintf(more, sizeof(more),
                       "profile: %s\nconfig: {execution.batch.job-recovery.enabled: true, "
                       "execution.batch-shuffle-mode: ALL_EXCHANGES_HYBRID_FULL}\n",
                       profiles[i]);
        support_load_more(&s, more);
        assert_int_equal(s.config.options.recovery_enabled, i == 0);
        assert_string_equal(s.profile, profiles[i]);
        scenario_release(&s);
    }
}

static void RestartStrategies(void **state)
{
    struct scenario s;
    (void)state;
    support_load_more(&s, "profile: hardened\nconfig: {restart-strategy.type: failurerate, "
                          "restart-strategy.failure-rate.max-failures-per-interval: 4, "
                          "restart-strategy.failure-rate.failure-rate-interval: 10 min}\n");
    assert_int_equal(s.config.restart.kind, MODEL_RESTART_FAILURE_RATE);
    assert_u64(s.config.restart.attempts, 4);
    assert_i64(s.config.restart.interval_ns, 600 * SECOND);
    scenario_release(&s);
    support_load_more(&s,
                      "profile: hardened\nconfig: {restart-strategy.type: exponential-delay}\n");
    assert_u64(s.config.restart.attempts, 0);
    assert_i64(s.config.restart.delay_max_ns, 60 * SECOND);
    scenario_release(&s);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(LegacyFile),
        cmocka_unit_test(NestedFile),
        cmocka_unit_test(ProfileMustBeChosen),
        cmocka_unit_test(NotModelledKeys),
        cmocka_unit_test(HaTypesAndSchemes),
        cmocka_unit_test(CompatibleStorage),
        cmocka_unit_test(AssumedSchemesOnlyWarn),
        cmocka_unit_test(SecretsAreNeverShown),
        cmocka_unit_test(SecretsOfOverrides),
        cmocka_unit_test(UrlsLoseTheirUser),
        cmocka_unit_test(SizesHaveLimits),
        cmocka_unit_test(PrefixesMustBeKnown),
        cmocka_unit_test(TheNewerNameCounts),
        cmocka_unit_test(ValuesAreFlinks),
        cmocka_unit_test(AttemptsOfTheMaster),
        cmocka_unit_test(WorkersGoByTheirOwnKeys),
        cmocka_unit_test(SomeSettingsRecoverNothing),
        cmocka_unit_test(AWholeFileHasFlinksDefaults),
        cmocka_unit_test(VersionsHaveTheirKeys),
        cmocka_unit_test(HybridShufflesRecoverIn120Alone),
        cmocka_unit_test(RestartStrategies),
    };
    return check_main(argc, argv, "scenarios_config", tests);
}
