// SPDX-License-Identifier: GPL-3.0-or-later
//
// `recoup advise`: the lines that it advises do what it says, and it advises nothing else.
#define _XOPEN_SOURCE 700
#include "check.h"

#include <jansson.h>

#include "cli/support_program.h"

#define CALL(...) (&(const struct support_call){.arguments = {__VA_ARGS__}})
#define JOB SUPPORT_SCENARIOS "etl.yaml"
#define LEASE "high-availability.kubernetes.leader-election.lease-duration"
#define REGISTRATION "cluster.registration.initial-timeout"
#define ENABLED "execution.batch.job-recovery.enabled"
#define DEATH "faults=[{at: {uniform: {from: 0%, to: 100%}}, kill: master}]"

static const char manifest[] = "apiVersion: flink.apache.org/v1beta1\n"
                               "kind: FlinkDeployment\n"
                               "metadata:\n"
                               "  name: nightly\n"
                               "spec:\n"
                               "  flinkVersion: v1_20\n"
                               "  flinkConfiguration:\n"
                               "    high-availability.type: kubernetes\n"
                               "    high-availability.storageDir: hdfs:///ha\n"
                               "    execution.batch.job-recovery.enabled: \"%s\"\n";

static const char *write_manifest(char path[512], const char *enabled)
{
    char text[1024];

    (void)snprintf(text, sizeof(text), manifest, enabled);
    support_write(support_file(path, "deployment.yaml"), text);
    return path;
}

static json_t *call_json(const struct support_call *call)
{
    struct support_program p;
    json_error_t error;
    json_t *json;

    support_program_call(&p, call);
    assert_true(p.code == 0 || p.code == 1); // 1: a run that did not end as its scenario expects
    json = json_loads(p.out, JSON_REJECT_DUPLICATES, &error);
    assert_non_null(json);
    support_program_release(&p);
    return json;
}

// The line of that key; NULL when it is not advised.
static json_t *line_of(json_t *answer, const char *key)
{
    json_t *lines = json_object_get(answer, "lines");

    for (size_t i = 0; i < json_array_size(lines); i++) {
        json_t *line = json_array_get(lines, i);

        if (strcmp(json_string_value(json_object_get(line, "key")), key) == 0) {
            return line;
        }
    }
    return NULL;
}

static int64_t of_death(json_t *answer, size_t death, const char *key)
{
    return json_integer_value(
        json_object_get(json_array_get(json_object_get(answer, "deaths"), death), key));
}

// 400 subtasks on 40 slots, for two hours.
static const char night[] =
    "version: 1\nname: night\nprofile: flink-1.20\njob:\n  stages:\n"
    "    - {name: scan, parallelism: 240, duration: {lognormal: {median: 4 min, sigma: 0.4}},\n"
    "       output: 64 mb}\n"
    "    - {name: join, parallelism: 120, duration: {lognormal: {median: 10 min, sigma: 0.4}},\n"
    "       output: 64 mb, inputs: [{from: scan}]}\n"
    "    - {name: sum, parallelism: 40, duration: 10 min, inputs: [{from: join}]}\n"
    "cluster: {workers: 5, slots: 8}\n";

// With the first `n` lines of an answer. A job that fails is submitted again at once, and takes its
// whole time anew.
static double mean_delay(const char *job, const char *config, json_t *lines, size_t n)
{
    struct support_call call = {.arguments = {"run", job, "--format", "json", "--runs", "100",
                                              "--seed", "1000", "--set", DEATH, "--set", config}};
    char sets[12][160];
    double sum = 0;

    assert_in_range(n, 0, sizeof(sets) / sizeof(sets[0]));
    for (size_t i = 0; i < n; i++) {
        json_t *line = json_array_get(lines, i);

        (void)snprintf(sets[i], sizeof(sets[i]), "config.%s=%s",
                       json_string_value(json_object_get(line, "key")),
                       json_string_value(json_object_get(line, "value")));
        call.arguments[12 + 2 * i] = "--set";
        call.arguments[13 + 2 * i] = sets[i];
    }
    json_t *answer = call_json(&call);
    json_t *runs = json_object_get(answer, "runs");
    for (size_t i = 0; i < json_array_size(runs); i++) {
        json_t *run = json_array_get(runs, i);
        const char *state = json_string_value(json_object_get(run, "state"));
        const char *metric = strcmp(state, "FINISHED") == 0 ? "job_delay_ns" : "job_makespan_ns";

        assert_true(strcmp(state, "FINISHED") == 0 || strcmp(state, "FAILED") == 0);
        sum += json_number_value(json_object_get(json_object_get(run, "metrics"), metric));
    }
    json_decref(answer);
    return sum / 100;
}

// Other seeds than the advice had: the lines save what it said, within its interval.
static void the_lines_save_what_it_says(void **state)
{
    char path[512];
    char job[512];
    char config[600];
    double saved;

    (void)state;
    support_write(support_file(job, "night.yaml"), night);
    json_t *answer = call_json(CALL("advise", "--no-tune", "--config", write_manifest(path, "true"),
                                    job, "--format", "json"));
    json_t *lines = json_object_get(answer, "lines");
    assert_in_range(json_array_size(lines), 2, 12);
    assert_non_null(line_of(answer, LEASE));
    assert_non_null(line_of(answer, REGISTRATION));
    assert_text(json_string_value(json_object_get(line_of(answer, LEASE), "sure")), "seen");
    assert_true(of_death(answer, 0, "saved_low_ns") > 0);
    (void)snprintf(config, sizeof(config), "config-file=%s", path);
    saved =
        mean_delay(job, config, lines, 0) - mean_delay(job, config, lines, json_array_size(lines));
    assert_true(saved >= (double)of_death(answer, 0, "saved_low_ns"));
    assert_true(saved <= (double)of_death(answer, 0, "saved_high_ns"));
    // -Xrs also saves work at a graceful shutdown.
    assert_true(json_is_true(
        json_object_get(json_array_get(json_object_get(answer, "deaths"), 1), "clearly_better")));
    json_decref(answer);
}

static void the_page_says_where_to_write(void **state)
{
    struct support_program p;
    char path[512];

    (void)state;
    support_program_call(
        &p, CALL("advise", "--no-tune", "--config", write_manifest(path, "true"), JOB));
    assert_code(&p, 0);
    assert_has(p.out, "deployment.yaml:");
    assert_has(p.out, "\n    " LEASE ": 75 s\n");
    assert_has(p.out, "(STOP)\n");
    support_program_release(&p);
}

// Rules that only apply once recovery is on are asked, too; recovery is never switched off.
static void recovery_is_switched_on_with_all_that_it_needs(void **state)
{
    char path[512];
    json_t *answer = call_json(CALL("advise", "--no-tune", "--config",
                                    write_manifest(path, "false"), JOB, "--format", "json"));
    json_t *line = line_of(answer, ENABLED);

    (void)state;
    assert_non_null(line);
    assert_text(json_string_value(json_object_get(line, "text")), ENABLED ": \"true\"");
    assert_text(json_string_value(json_object_get(line, "sure")), "simulated");
    assert_non_null(line_of(answer, LEASE));
    json_decref(answer);
}

static void lines_come_in_the_wrapper_of_the_configuration(void **state)
{
    char path[512];
    json_t *answer;

    (void)state;
    support_write(support_file(path, "options.txt"),
                  "-Dhigh-availability.type=kubernetes -Dhigh-availability.storageDir=hdfs:///ha "
                  "-D" ENABLED "=true\n");
    answer = call_json(CALL("advise", "--no-tune", JOB, "--config", path, "--format", "json"));
    assert_text(json_string_value(json_object_get(line_of(answer, REGISTRATION), "text")),
                "-D" REGISTRATION "=10s");
    json_decref(answer);
}

// A program that edits the file needs the line to replace, and the key as it stands there.
static void a_line_that_replaces_another_names_it(void **state)
{
    char path[512];
    json_t *answer;
    json_t *line;

    (void)state;
    support_write(support_file(path, "config.yaml"),
                  "high-availability:\n  type: zookeeper\n  storageDir: hdfs:///ha\n"
                  "  zookeeper.quorum: zk:2181\n"
                  "cluster:\n  registration:\n    initial-timeout: 1 s\n" ENABLED ": true\n");
    answer = call_json(CALL("advise", "--no-tune", JOB, "--config", path, "--format", "json"));
    line = line_of(answer, REGISTRATION);
    assert_text(json_string_value(json_object_get(line, "text")), "initial-timeout: 10 s");
    assert_i64(json_integer_value(json_object_get(line, "replaces")), 7);
    line = line_of(answer, "taskmanager.registration.timeout");
    assert_true(json_is_null(json_object_get(line, "replaces")));
    json_decref(answer);
}

// An object store shows the log of a stage once that has ended: of a long stage of short subtasks
// nearly all is lost, and no line of the configuration but the log's place changes that.
static void a_log_that_shows_late_is_named(void **state)
{
    static const char *const places[2] = {"s3://bucket/ha", "hdfs:///ha"};
    char path[512];

    (void)state;
    for (int i = 0; i < 2; i++) {
        struct support_program p;
        char text[512];

        (void)snprintf(text, sizeof(text),
                       "version: 1\nname: long\nprofile: flink-1.20\npreset: yarn-zookeeper\n"
                       "config: {" ENABLED ": true, \"high-availability.storageDir\": \"%s\"}\n"
                       "job:\n  stages:\n    - {name: work, parallelism: 200, duration: 30 s}\n"
                       "cluster: {workers: 2, slots: 4}\n",
                       places[i]);
        support_write(support_file(path, "long.yaml"), text);
        support_program_call(&p, CALL("advise", "--no-tune", "--verbose", path));
        assert_code(&p, 0);
        assert_true((strstr(p.out, "Keep the event log on HDFS") != NULL) == (i == 0));
        support_program_release(&p);
        json_t *answer = call_json(CALL("advise", "--no-tune", path, "--format", "json"));
        json_t *left = json_object_get(answer, "left");
        assert_true(json_is_true(json_object_get(left, "log_closes")) == (i == 0));
        json_decref(answer);
    }
}

// A key goes to the process that reads it.
static void workers_have_a_configuration_of_their_own(void **state)
{
    struct support_program p;
    char path[512];

    (void)state;
    support_write(support_file(path, "compose.yaml"), "services:\n"
                                                      "  jobmanager:\n"
                                                      "    image: flink:1.20\n"
                                                      "    command: jobmanager\n"
                                                      "    environment:\n"
                                                      "      FLINK_PROPERTIES: |\n"
                                                      "        high-availability.type: zookeeper\n"
                                                      "        " ENABLED ": true\n"
                                                      "        " REGISTRATION ": 10 s\n"
                                                      "  taskmanager:\n"
                                                      "    image: flink:1.20\n"
                                                      "    command: taskmanager\n"
                                                      "    environment:\n"
                                                      "      FLINK_PROPERTIES: |\n"
                                                      "        taskmanager.numberOfTaskSlots: 4\n");
    support_program_call(&p, CALL("advise", "--no-tune", "--config", path, JOB));
    assert_code(&p, 0);
    assert_has(p.out, "high-availability.storageDir: ");
    const char *workers = strstr(p.out, "Add to services.taskmanager.");
    assert_non_null(workers);
    assert_has(workers, "\n        " REGISTRATION ": 10 s\n");
    assert_has(workers, "\n        " ENABLED ": true\n");
    support_program_release(&p);
}

// The configuration says on which platform it runs, and for which Flink.
static void yarn_and_newer_versions_are_simulated_as_such(void **state)
{
    struct support_program p;
    char path[512];

    (void)state;
    support_write(support_file(path, "flink-conf.yaml"),
                  "yarn.application-attempts: 1\nhigh-availability.type: zookeeper\n"
                  "high-availability.storageDir: hdfs:///ha\n" ENABLED ": true\n");
    support_program_call(&p, CALL("advise", "--no-tune", "--config", path, JOB));
    assert_code(&p, 0);
    assert_has(p.out, "(YARN-ONCE)");
    assert_has(p.out, "flink-conf.yaml:1 with:\n");
    assert_has(p.out, "\nyarn.application-attempts: 10\n");
    support_program_release(&p);
    support_write(support_file(path, "deployment.yaml"),
                  "apiVersion: flink.apache.org/v1beta1\nkind: FlinkDeployment\nspec:\n"
                  "  flinkVersion: v2_1\n  flinkConfiguration:\n"
                  "    high-availability.type: zookeeper\n"
                  "    high-availability.storageDir: hdfs:///ha\n"
                  "    " ENABLED ": true\n"
                  "    execution.batch-shuffle-mode: ALL_EXCHANGES_HYBRID_FULL\n");
    support_program_call(&p, CALL("advise", "--no-tune", "--config", path, JOB));
    assert_code(&p, 0);
    assert_has(p.out, "execution.batch-shuffle-mode: ALL_EXCHANGES_BLOCKING");
    support_program_release(&p);
}

static void without_a_job_there_are_findings_and_no_minutes(void **state)
{
    struct support_program p;
    char path[512];
    json_t *answer;

    (void)state;
    support_program_call(&p, CALL("advise", "--config", write_manifest(path, "true")));
    assert_code(&p, 0);
    assert_has(p.out, "K8S-RACE");
    assert_has(p.out, "--config FILE");
    assert_null(strstr(p.out, "mean delay"));
    support_program_release(&p);
    answer = call_json(CALL("advise", "--config", path, "--format", "json"));
    assert_true(json_is_null(json_object_get(answer, "job")));
    assert_u64(json_array_size(json_object_get(answer, "deaths")), 0);
    assert_non_null(line_of(answer, LEASE));
    json_decref(answer);
}

// Rules that only apply once others are followed are told at once, not at the next call.
static void without_a_job_all_lines_are_told(void **state)
{
    struct support_program p;
    char path[512];
    const char *then;

    (void)state;
    support_write(support_file(path, "config.yaml"), "parallelism.default: 4\n");
    support_program_call(&p, CALL("advise", "--config", path));
    assert_code(&p, 0);
    then = strstr(p.out, "\nAdd to");
    assert_non_null(then);
    assert_has(then, "\n" ENABLED ": true\n");
    assert_has(then, "\n" REGISTRATION ": 10 s\n");
    support_program_release(&p);
}

// The scenario's own configuration counts where there is no file.
static void a_scenario_is_enough(void **state)
{
    struct support_program p;

    (void)state;
    support_program_call(&p, CALL("advise", "--no-tune", JOB));
    assert_code(&p, 0);
    assert_has(p.out, "Add to config (");
    assert_has(p.out, LEASE ": 75 s\n");
    support_program_release(&p);
}

// The job's file speaks of another storage and another election than the cluster has.
static void the_configuration_decides_on_its_surroundings(void **state)
{
    struct support_program p;
    char path[512];

    (void)state;
    support_program_call(&p, CALL("advise", "--no-tune", SUPPORT_SCENARIOS "tiny.yaml", "--config",
                                  write_manifest(path, "true")));
    assert_code(&p, 0);
    assert_has(p.out, "specifies ideal.");
    assert_has(p.out, LEASE);
    support_program_release(&p);
}

// What only goes wrong in a recovery is no concern of a job that has none and needs none.
static void nothing_guards_a_recovery_that_is_off(void **state)
{
    char path[512];
    char job[512];

    (void)state;
    support_write(support_file(path, "flink-conf.yaml"),
                  "high-availability: zookeeper\nhigh-availability.storageDir: hdfs:///ha\n"
                  "high-availability.zookeeper.quorum: zk:2181\n"
                  "restart-strategy.type: exponential-delay\n");
    support_write(support_file(job, "short.yaml"),
                  "version: 1\nname: short\nprofile: flink-1.20\n"
                  "job: {stages: [{name: only, parallelism: 1, duration: 20 s}]}\n"
                  "cluster: {workers: 1, slots: 1}\n");
    json_t *answer =
        call_json(CALL("advise", "--no-tune", "--config", path, job, "--format", "json"));
    assert_null(line_of(answer, REGISTRATION));
    assert_null(line_of(answer, ENABLED));
    json_decref(answer);
}

// An election without a directory would keep every job from starting.
static void an_election_comes_with_what_it_needs(void **state)
{
    char path[512];
    char job[512];

    (void)state;
    support_write(support_file(path, "config.yaml"),
                  "state.checkpoints.dir: gs://lake/checkpoints\nkubernetes.cluster-id: night\n");
    support_write(support_file(job, "night.yaml"), night);
    json_t *answer =
        call_json(CALL("advise", "--no-tune", "--config", path, job, "--format", "json"));
    assert_text(
        json_string_value(json_object_get(line_of(answer, "high-availability.type"), "value")),
        "kubernetes");
    assert_text(json_string_value(
                    json_object_get(line_of(answer, "high-availability.storageDir"), "value")),
                "gs://lake/flink-ha");
    assert_non_null(line_of(answer, ENABLED));
    json_decref(answer);
}

static void what_cannot_be_advised_on(void **state)
{
    char path[512];

    (void)state;
    assert_usage(CALL("advise"), "specify a job, a configuration or both");
    assert_usage(CALL("advise", "--no-tune", JOB, JOB), "unexpected argument");
    assert_usage(CALL("advise", "."), "is a folder; to rank the jobs in it, use --jobs .");
    assert_usage(CALL("advise", SUPPORT_SCENARIOS "broken.yaml"), "unknown key 'paralelism'");
    assert_usage(CALL("advise", "--config", "no-such.yaml"), "no-such.yaml");
    support_write(support_file(path, "other.yaml"), "services: {web: {image: nginx}}\n");
    assert_usage(CALL("advise", "--config", path), "other.yaml");
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(the_lines_save_what_it_says),
    cmocka_unit_test(the_page_says_where_to_write),
    cmocka_unit_test(recovery_is_switched_on_with_all_that_it_needs),
    cmocka_unit_test(lines_come_in_the_wrapper_of_the_configuration),
    cmocka_unit_test(a_line_that_replaces_another_names_it),
    cmocka_unit_test(a_log_that_shows_late_is_named),
    cmocka_unit_test(workers_have_a_configuration_of_their_own),
    cmocka_unit_test(yarn_and_newer_versions_are_simulated_as_such),
    cmocka_unit_test(without_a_job_there_are_findings_and_no_minutes),
    cmocka_unit_test(without_a_job_all_lines_are_told),
    cmocka_unit_test(a_scenario_is_enough),
    cmocka_unit_test(the_configuration_decides_on_its_surroundings),
    cmocka_unit_test(nothing_guards_a_recovery_that_is_off),
    cmocka_unit_test(an_election_comes_with_what_it_needs),
    cmocka_unit_test(what_cannot_be_advised_on),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "cli_advise", tests);
}
