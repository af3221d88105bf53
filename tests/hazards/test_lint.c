// SPDX-License-Identifier: GPL-3.0-or-later
//
// Configurations as people keep them, and what a reader of docs/flink-hazards.md finds in
// each: that, and nothing else.
#include "check.h"

#include <jansson.h>

#include "config/releases.h"
#include "hazards/keys.h"
#include "hazards/print.h"

#define KEPT RECOUP_SOURCE_DIR "/tests/hazards/kept/"
#define TODAY "2026-12-18"

// The ids in the order of the report; behind a '*', what a comment accepts.
static const struct {
    const char *file;
    const char *finds;
} rows[] = {
    {"distribution-config.yaml", "NO-HA NO-RESTART"},
    {"session-configmap.yaml", "NO-HA NO-RESTART"},
    {"ha-configmap.yaml", "RECOVERY-OFF"},
    {"operator-basic.yaml", "NO-HA RUNS-AGAIN NO-RESTART"},
    {"operator-volume.yaml", "LOCAL-DISK RECOVERY-OFF NO-RESTART ONE-EXECUTE"},
    {"streaming.yaml", "STREAMING LEADER-LATCH"},
    {"flink-conf-yarn.yaml",
     "YARN-ONCE WORKER-TIMER ZOOKEEPER-BREAK NO-RESTART REPORT-RACE FORWARD-EDGE"},
    {"batch-on-s3.yaml",
     "K8S-RACE REG-TWICE WORKER-TIMER STORE-HANG NO-RESTART REPORT-RACE FORWARD-EDGE"},
    {"batch-on-s3-mended.yaml", "STUCK-WORKER REPORT-RACE RESTART-LIMIT"},
    {"compose.yaml",
     "WORKERS-HA NO-SUCCESSOR REG-TWICE WORKER-TIMER WORKERS-OFF REPORT-RACE LEADER-LATCH "
     "FORWARD-EDGE RESTART-LIMIT"},
    {"compose-workers.yaml", // each process goes by its own keys
     "WORKERS-HA NO-SUCCESSOR WORKER-TIMER STUCK-WORKER NO-RESTART REPORT-RACE LEADER-LATCH "
     "FORWARD-EDGE"},
    {"old-scheduler-config.yaml",
     "WORKER-TIMER SCHEDULER NO-RESTART REPORT-RACE LEADER-LATCH FORWARD-EDGE"},
    {"hybrid-shuffle.yaml", "WORKER-TIMER SHUFFLE REPORT-RACE GC-PAUSE CLIENT-OFF RESTART-LIMIT"},
    {"old-file.yaml", "OLD-FILE CLUSTER-ID RECOVERY-OFF RESTART-LIMIT"},
    {"slips-config.yaml", "BAD-VALUE UNKNOWN-KEY RECOVERY-OFF LEADER-LATCH RESTART-LIMIT"},
    {"short-wait-config.yaml",
     "WORKER-TIMER WAIT-SHORT REPORT-RACE LEADER-LATCH FORWARD-EDGE RESTART-LIMIT"},
    {"answer.json",
     "K8S-RACE REG-TWICE WORKER-TIMER NO-RESTART REPORT-RACE JOB-ID ONE-EXECUTE FORWARD-EDGE"},
    {"chart-values.yaml",
     "REG-TWICE WORKER-TIMER STORE-HANG REPORT-RACE LEADER-LATCH FORWARD-EDGE RESTART-LIMIT"},
    {"submit.sh",
     "REG-TWICE WORKER-TIMER ZOOKEEPER-BREAK NO-RESTART REPORT-RACE ONE-EXECUTE FORWARD-EDGE"},
    {"no-quorum-config.yaml", "ZK-QUORUM RECOVERY-OFF NO-RESTART LEADER-LATCH"},
    {"no-directory-config.yaml",
     "STORAGE-DIR WORKER-TIMER NO-RESTART REPORT-RACE LEADER-LATCH FORWARD-EDGE"},
    {"pods-own-heartbeat.yaml",
     "K8S-RACE CLUSTER-ID STUCK-WORKER REPORT-RACE FORWARD-EDGE GC-PAUSE RESTART-LIMIT"},
    {"silent-workers.yaml",
     "WORKERS-HA NO-SUCCESSOR REG-TWICE WORKER-TIMER WORKERS-OFF REPORT-RACE LEADER-LATCH "
     "FORWARD-EDGE RESTART-LIMIT"},
    {"old-flink.yaml", "UNKNOWN-KEY RECOVERY-OFF NO-RESTART"},
    {"flink-conf-filled.yaml",
     "WORKER-TIMER TEMPLATE REPORT-RACE LEADER-LATCH FORWARD-EDGE RESTART-LIMIT"},
    {"platform.yaml", "STREAMING"},
    {"savepoints.yaml", "STREAMING ONE-EXECUTE"},
    {"crossed-config.yaml", "BAD-VALUE UNKNOWN-KEY RECOVERY-OFF NO-RESTART LEADER-LATCH GC-PAUSE"},
    {"release.yaml", "REG-TWICE WORKER-TIMER NO-RESTART REPORT-RACE FORWARD-EDGE GC-PAUSE"},
    {"accepted-config.yaml",
     "K8S-RACE WORKER-TIMER NO-RESTART REPORT-RACE FORWARD-EDGE *REG-TWICE"},
};

static struct hazard_report report;
static struct hazard_context context;

static void lint(const struct config *config)
{
    hazard_report_release(&report);
    context = hazard_context_of_config(config);
    context.today = TODAY;
    hazard_lint(&context, &report);
}

static void examine(const char *name, struct config_file *file)
{
    char path[512];
    (void)snprintf(path, sizeof(path), KEPT "%s", name);
    assert_int_equal(config_read(file, path), CONFIG_OK);
    assert_int_equal(file->n_configs, 1);
    lint(&file->configs[0]);
}

static void each_configuration_has_its_findings(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
        struct config_file file;
        char found[512] = "";
        examine(rows[i].file, &file);
        for (uint32_t k = 0; k < report.n_findings; k++) {
            size_t at = strlen(found);
            (void)snprintf(found + at, sizeof(found) - at, "%s%s%s", k == 0 ? "" : " ",
                           report.findings[k].accepted != NULL ? "*" : "",
                           report.findings[k].hazard->name);
        }
        if (strcmp(found, rows[i].finds) != 0) {
            fail_msg("%s: found '%s', expected '%s'", rows[i].file, found, rows[i].finds);
        }
        config_release(&file);
    }
}

// The lines that the findings ask for leave nothing to find.
static void the_lines_mend_it(void **state)
{
    struct config_file file;
    char text[4096] =
        "high-availability.type: kubernetes\nhigh-availability.storageDir: s3://b/ha\n"
        "execution.batch.job-recovery.enabled: true\n";
    (void)state;
    assert_int_equal(config_parse(&file, "config.yaml", text, strlen(text)), CONFIG_OK);
    lint(&file.configs[0]);
    assert_int_equal(report.n_errors, 4);
    for (uint32_t i = 0; i < report.n_findings; i++) {
        for (uint32_t k = 0; k < report.findings[i].fix.n_options; k++) {
            size_t at = strlen(text);
            at +=
                config_line(NULL, report.findings[i].fix.options[k].key,
                            report.findings[i].fix.options[k].value, text + at, sizeof(text) - at);
            (void)snprintf(text + at, sizeof(text) - at, "\n");
        }
    }
    config_release(&file);
    assert_int_equal(config_parse(&file, "config.yaml", text, strlen(text)), CONFIG_OK);
    lint(&file.configs[0]);
    assert_int_equal(report.n_errors, 0);
    assert_int_equal(report.n_findings, 0);
    config_release(&file);
}

// With Flink's own parallelism.default of 1, the line against STORE-HANG alone would run every
// stage in one subtask.
static void one_subtask_is_no_parallelism(void **state)
{
    static const char *const numbers[] = {"1", "64"};
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        struct config_file file;
        char text[512];
        (void)snprintf(text, sizeof(text),
                       "high-availability: {type: zookeeper, storageDir: s3://b/ha}\n"
                       "high-availability.zookeeper.quorum: zk:2181\n"
                       "execution.batch.job-recovery.enabled: true\nparallelism.default: %s\n",
                       numbers[i]);
        assert_int_equal(config_parse(&file, "config.yaml", text, strlen(text)), CONFIG_OK);
        lint(&file.configs[0]);
        const struct hazard_fix *fix = &hazard_report_find(&report, hazard_find("STORE-HANG"))->fix;
        assert_int_equal(fix->n_options, i == 0 ? 2 : 1);
        assert_non_null(strstr(fix->cost, i == 0 ? "get 128 subtasks" : "get 64 subtasks"));
        config_release(&file);
    }
}

// The operator makes it of the job's own number.
static void a_job_of_the_operator_has_a_parallelism(void **state)
{
    static const char text[] =
        "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nspec:\n"
        "  job: {parallelism: 64}\n  flinkConfiguration:\n    high-availability.type: kubernetes\n"
        "    high-availability.storageDir: s3://b/ha\n"
        "    execution.batch.job-recovery.enabled: true\n";
    struct config_file file;
    (void)state;
    assert_int_equal(config_parse(&file, "job.yaml", text, strlen(text)), CONFIG_OK);
    const struct config_setting *number =
        config_find(&file.configs[0], CONFIG_MASTER, "parallelism.default");
    assert_non_null(number);
    assert_string_equal(number->value, "64");
    assert_int_equal(number->line, 4);
    config_release(&file);
}

// Flink takes a few words, and else a class, for which it looks in vain.
static void words_that_flink_does_not_know(void **state)
{
    static const struct {
        const char *line;
        bool fits;
    } cases[] = {
        {"high-availability.type: Zookeper", false},
        {"high-availability.type: ZooKeeper", true},
        {"high-availability.type: kubernets", false},
        {"high-availability.type: com.example.OurServices", true},
        {"restart-strategy.type: exponential", false},
        {"restart-strategy.type: exponentialdelay", true},
        {"restart-strategy: fixed-delay", true},
        {"jobmanager.scheduler: Adaptive-Batch", false},
        {"jobmanager.scheduler: AdaptiveBatch", true},
        {"execution.batch-shuffle-mode: BLOCKING", false},
        {"execution.batch-shuffle-mode: ALL_EXCHANGES_BLOCKING", true},
    };
    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        struct config_file file;
        bool refused = false;
        assert_int_equal(config_parse(&file, "config.yaml", cases[i].line, strlen(cases[i].line)),
                         CONFIG_OK);
        lint(&file.configs[0]);
        for (uint32_t k = 0; k < report.n_findings; k++) {
            refused = refused || strcmp(report.findings[k].hazard->name, "BAD-VALUE") == 0;
        }
        assert_int_equal(refused, !cases[i].fits);
        config_release(&file);
    }
}

// Its jobs come with settings of their own, which its processes never read.
static void a_session_is_told_in_its_own_manifest(void **state)
{
    static const char text[] =
        "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nmetadata: {name: s}\nspec:\n"
        "  flinkConfiguration:\n    high-availability.type: kubernetes\n"
        "    high-availability.storageDir: hdfs:///ha\n---\n"
        "apiVersion: flink.apache.org/v1beta1\nkind: FlinkSessionJob\nspec:\n"
        "  deploymentName: s\n  flinkConfiguration:\n"
        "    execution.batch.job-recovery.enabled: \"true\"\n";
    struct config_file file;
    (void)state;
    assert_int_equal(config_parse(&file, "session.yaml", text, strlen(text)), CONFIG_OK);
    assert_int_equal(file.n_configs, 1);
    lint(&file.configs[0]);
    assert_string_equal(report.findings[0].hazard->name, "RECOVERY-OFF");
    assert_int_equal(report.findings[0].line, 5);
    assert_int_equal(report.findings[0].fix.options[0].block->line, 5);
    config_release(&file);
}

static void an_old_flink_gets_the_old_name(void **state)
{
    static const char text[] = "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\n"
                               "spec: {flinkVersion: v1_16, flinkConfiguration: {rest.port: 80}}\n";
    struct config_file file;
    (void)state;
    assert_int_equal(config_parse(&file, "old.yaml", text, strlen(text)), CONFIG_OK);
    lint(&file.configs[0]);
    assert_string_equal(report.findings[0].hazard->name, "NO-HA");
    assert_string_equal(report.findings[0].fix.options[0].key, "high-availability");
    assert_string_equal(report.findings[0].fix.options[1].key, "high-availability.storageDir");
    config_release(&file);
}

static void people_read_where_what_and_the_line(void **state)
{
    struct config_file file;
    struct util_text text;
    (void)state;
    examine("batch-on-s3.yaml", &file);
    struct hazard_case one = {context, report, false, UTIL_PASS};
    struct util_page page;
    util_text_init(&text);
    util_page_init(&page, &text, &(struct util_style){.width = 80});
    hazard_print_case(&one, &page);
    const char *screen = util_text_string(&text);
    assert_non_null(
        strstr(screen, "s3.yaml:6: error K8S-RACE: a JobManager crash can fail the job\n"));
    assert_non_null(strstr(screen,
                           "  Fix, for the JobManager:\n"
                           "    high-availability.kubernetes.leader-election.lease-duration: 75 s\n"
                           "  Each failover takes about 1 min longer.\n"));
    assert_non_null(strstr(screen, "s3.yaml: 4 errors, 2 warnings, "));
    util_text_release(&text);
    config_release(&file);
}

// Whoever puts a line where the old one stands changes that key, and no other.
static void a_nested_line_is_written_as_it_is_nested(void **state)
{
    static const struct {
        const char *text;
        const char *line;
        uint32_t old;
    } cases[] = {
        {"cluster:\n  registration:\n    initial-timeout: 1 s\n", "initial-timeout: 10 s", 3},
        {"cluster:\n  registration.initial-timeout: 1 s\n", "registration.initial-timeout: 10 s",
         2},
        {"cluster.registration.initial-timeout: 1 s\n",
         "cluster.registration.initial-timeout: 10 s", 1},
        {"cluster:\n  id: a\n", "cluster.registration.initial-timeout: 10 s", 0},
    };
    char text[512];
    (void)state;
    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        struct config_file file;
        (void)snprintf(text, sizeof(text),
                       "%shigh-availability.type: zookeeper\n"
                       "high-availability.zookeeper.quorum: zk:2181\n"
                       "high-availability.storageDir: hdfs:///ha\n"
                       "execution.batch.job-recovery.enabled: true\n",
                       cases[i].text);
        assert_int_equal(config_parse(&file, "config.yaml", text, strlen(text)), CONFIG_OK);
        lint(&file.configs[0]);
        assert_string_equal(report.findings[0].hazard->name, "REG-TWICE");
        assert_int_equal(hazard_option_text(&report.findings[0].fix.options[0], text),
                         cases[i].old);
        assert_string_equal(text, cases[i].line);
        config_release(&file);
    }
}

// What each format says of the same finding.
static void programs_read_the_same(void **state)
{
    struct config_file file;
    struct util_text text;
    (void)state;
    examine("accepted-config.yaml", &file);
    struct hazard_case one = {context, report, false, UTIL_PASS};

    util_text_init(&text);
    hazard_cases_json(&one, 1, false, &text);
    json_t *root = json_loads(util_text_string(&text), 0, NULL);
    json_t *findings =
        json_object_get(json_array_get(json_object_get(root, "configurations"), 0), "findings");
    assert_int_equal(json_array_size(findings), 6);
    json_t *line = json_array_get(json_object_get(json_array_get(findings, 0), "lines"), 0);
    assert_string_equal(json_string_value(json_object_get(line, "value")), "75 s");
    json_decref(root);

    util_text_clear(&text);
    hazard_cases_sarif(&one, 1, &text);
    root = json_loads(util_text_string(&text), 0, NULL);
    json_t *run = json_array_get(json_object_get(root, "runs"), 0);
    json_t *results = json_object_get(run, "results");
    assert_int_equal(json_array_size(results), 6);
    assert_string_equal(json_string_value(json_object_get(json_array_get(results, 0), "ruleId")),
                        "K8S-RACE");
    assert_null(json_object_get(json_array_get(results, 0), "suppressions"));
    assert_non_null(json_object_get(json_array_get(results, 5), "suppressions"));
    json_decref(root);

    util_text_clear(&text);
    one.context.config_path = "a,b:c.yaml";
    hazard_cases_github(&one, 1, &text);
    assert_non_null(strstr(util_text_string(&text),
                           "::error file=a%2Cb%3Ac.yaml,line=4,title=K8S-RACE::a JobManager"));
    assert_null(strstr(util_text_string(&text), "REG-TWICE"));
    util_text_release(&text);
    config_release(&file);
}

// An unexplained violation has no hazard number, and explain asks about it all the same.
static void an_unexplained_violation_matches_no_rule(void **state)
{
    (void)state;
    assert_true(hazard_numbers_include("H7 H18", "h18"));
    assert_false(hazard_numbers_include("H7 H18", NULL));
}

static const char *rejecting(struct hazard_change change)
{
    const struct hazard *rule = hazard_rejecting(&change, NULL);

    return rule != NULL ? rule->name : "";
}

static void three_rules_judge_a_change(void **state)
{
    struct hazard_change timeout = {.key = KEY_SESSION_TIMEOUT, .before = 60, .after = 30};
    struct hazard_change flush = {.key = KEY_FLUSH_INTERVAL, .before = 1, .after = 5, .unfixed = 1};
    struct hazard_change heap = {
        .heap_before_bytes = 400, .heap_after_bytes = 500, .heap_stated_bytes = 1000};

    (void)state;
    assert_string_equal(rejecting(timeout), "");
    timeout.is_from_advice = true;
    assert_string_equal(rejecting(timeout), "TIMEOUTS");
    timeout.after = 90;
    assert_string_equal(rejecting(timeout), "");
    assert_string_equal(rejecting(flush), "");
    flush.unfixed = 10;
    assert_string_equal(rejecting(flush), "FIRST-SECOND");
    assert_string_equal(rejecting(heap), "");
    heap.heap_after_bytes++;
    assert_string_equal(rejecting(heap), "HEAP");
    heap.heap_before_bytes = 490;
    assert_string_equal(rejecting(heap), "");
}

static unsigned weight_of(const char *release)
{
    return flink_weigh_defects(flink_release_read(release));
}

static void lost_rows_weigh_more_than_a_rejected_output(void **state)
{
    (void)state;
    assert_true(weight_of("2.3.1") > weight_of("2.3.0"));
    assert_true(weight_of("1.20.5") > weight_of("1.20.6"));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_configuration_has_its_findings),
        cmocka_unit_test(the_lines_mend_it),
        cmocka_unit_test(one_subtask_is_no_parallelism),
        cmocka_unit_test(a_job_of_the_operator_has_a_parallelism),
        cmocka_unit_test(words_that_flink_does_not_know),
        cmocka_unit_test(a_session_is_told_in_its_own_manifest),
        cmocka_unit_test(an_old_flink_gets_the_old_name),
        cmocka_unit_test(people_read_where_what_and_the_line),
        cmocka_unit_test(a_nested_line_is_written_as_it_is_nested),
        cmocka_unit_test(programs_read_the_same),
        cmocka_unit_test(an_unexplained_violation_matches_no_rule),
        cmocka_unit_test(three_rules_judge_a_change),
        cmocka_unit_test(lost_rows_weigh_more_than_a_rejected_output),
    };
    return check_main(argc, argv, "hazards_lint", tests);
}
