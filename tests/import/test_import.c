// SPDX-License-Identifier: GPL-3.0-or-later
//
// Recorded jobs become scenarios: what is read, what is left out, and what is said of bad files.
#include "check.h"

#include <sys/stat.h>
#include <unistd.h>

#include <zlib.h>

#include "import/import.h"
#include "loader/scenario.h"
#include "tests/experiment/support_result.h"

#define FOLDER "import"

// Flink's /jobs/ID, with SQL, a table and a host in it.
static const char flink_job[] =
    "{\"jid\":\"a1\",\"name\":\"insert-into_secret_table\",\"state\":\"FINISHED\","
    "\"start-time\":1000,\"end-time\":91000,\"timestamps\":{\"RESTARTING\":0},\"vertices\":["
    "{\"id\":\"v1\",\"name\":\"Source: secret_orders[1] -> Calc[2]\",\"parallelism\":4,"
    "\"start-time\":1000,\"end-time\":31000,\"metrics\":{\"write-bytes\":4096}},"
    "{\"id\":\"v2\",\"name\":\"HashJoin[4](where=[secret = 7])\",\"parallelism\":2,"
    "\"start-time\":31000,\"end-time\":91000,\"metrics\":{\"write-bytes\":0}},"
    "{\"id\":\"v3\",\"name\":\"Sink: secret_sink\",\"parallelism\":2,"
    "\"start-time\":91000,\"end-time\":91000,\"metrics\":{\"write-bytes\":0}}],"
    "\"plan\":{\"nodes\":[{\"id\":\"v3\",\"inputs\":[{\"id\":\"v2\",\"ship_strategy\":\"FORWARD\","
    "\"exchange\":\"blocking\"}]},{\"id\":\"v2\",\"inputs\":[{\"id\":\"v1\",\"ship_strategy\":"
    "\"HASH\",\"exchange\":\"blocking\"}]},{\"id\":\"v1\"}]}}\n";

// /jobs/ID/vertices/v2: exact times, and a subtask that ran twice.
static const char flink_vertex[] =
    "{\"id\":\"v2\",\"name\":\"HashJoin[4]\",\"parallelism\":2,\"subtasks\":["
    "{\"subtask\":0,\"status\":\"FINISHED\",\"attempt\":0,\"endpoint\":\"secret-host:1\","
    "\"start-time\":31000,\"end-time\":51000,\"metrics\":{\"write-bytes\":10}},"
    "{\"subtask\":1,\"status\":\"FINISHED\",\"attempt\":1,\"endpoint\":\"secret-host:1\","
    "\"start-time\":31000,\"end-time\":91000,\"metrics\":{\"write-bytes\":30}}]}";

// Stage 2 of the second job is stage 0 of the first one once more, and is skipped.
static const char spark_log[] =
    "{\"Event\":\"SparkListenerLogStart\",\"Spark Version\":\"3.5.0\"}\n"
    "{\"Event\":\"SparkListenerJobStart\",\"Stage Infos\":[{\"Stage ID\":0,\"RDD Info\":[{\"RDD "
    "ID\":5}]}]}\n"
    "{\"Event\":\"SparkListenerStageSubmitted\",\"Stage Info\":{\"Stage ID\":0}}\n"
    "{\"Event\":\"SparkListenerTaskEnd\",\"Stage ID\":0,\"Stage Attempt ID\":0,\"Task End "
    "Reason\":{\"Reason\":\"ExecutorLostFailure\"},\"Task Info\":{\"Index\":0,\"Attempt\":0,"
    "\"Launch Time\":1000,\"Executor ID\":\"1\",\"Finish Time\":1500}}\n"
    "{\"Event\":\"SparkListenerTaskEnd\",\"Stage ID\":0,\"Stage Attempt ID\":0,\"Task End "
    "Reason\":{\"Reason\":\"Success\"},\"Task Info\":{\"Index\":0,\"Attempt\":1,\"Launch "
    "Time\":1500,\"Executor ID\":\"2\",\"Finish Time\":3500},\"Task Metrics\":{\"Input "
    "Metrics\":{\"Bytes Read\":9},\"Shuffle Write Metrics\":{\"Shuffle Bytes Written\":70}}}\n"
    "{\"Event\":\"SparkListenerStageCompleted\",\"Stage Info\":{\"Stage ID\":0,\"Stage Attempt "
    "ID\":0,\"Stage Name\":\"secret\",\"Number of Tasks\":1,\"Parent IDs\":[],\"RDD Info\":"
    "[{\"RDD ID\":5}],\"Submission Time\":1000,\"Completion Time\":3500}}\n"
    "{\"Event\":\"SparkListenerSQLExecutionStart\",\"description\":\"select secret\" no JSON\n"
    "{\"Event\":\"SparkListenerJobStart\",\"Stage Infos\":[{\"Stage ID\":2,\"RDD Info\":[{\"RDD "
    "ID\":5}]},{\"Stage ID\":3,\"RDD Info\":[{\"RDD ID\":9}]}]}\n"
    "{\"Event\":\"SparkListenerTaskEnd\",\"Stage ID\":3,\"Stage Attempt ID\":0,\"Task End "
    "Reason\":{\"Reason\":\"Success\"},\"Task Info\":{\"Index\":0,\"Attempt\":0,\"Launch "
    "Time\":4000,\"Executor ID\":\"2\",\"Finish Time\":5000}}\n"
    "{\"Event\":\"SparkListenerStageCompleted\",\"Stage Info\":{\"Stage ID\":3,\"Stage Attempt "
    "ID\":0,\"Number of Tasks\":1,\"Parent IDs\":[2],\"RDD Info\":[{\"RDD ID\":9}],"
    "\"Submission Time\":3900,\"Completion Time\":5000}}\n";

static const char tasks_table[] =
    "stage,index,attempt,executor,launch_ms,finish_ms,shuffle_write_bytes,shuffle_read_bytes,"
    "input_bytes\n"
    "1,0,0,a,0,1000,5,0,7\n"
    "1,1,0,a,0,3000,5,0,7\n"
    "2,0,0,a,3000,4000,0,10,0\n";
static const char stages_table[] = "stage,tasks,parents,submit_ms,complete_ms,name\n"
                                   "1,2,,0,3000,\"secret, \"\"quoted\"\"\"\n"
                                   "2,1,1,3000,4000,collect\n";

static const char workflow[] =
    "{\"schemaVersion\":\"1.5\",\"workflow\":{\"specification\":{\"tasks\":["
    "{\"id\":\"a\",\"parents\":[],\"outputFiles\":[\"f\"]},"
    "{\"id\":\"b\",\"parents\":[\"a\"]},{\"id\":\"c\",\"parents\":[\"a\"]},"
    "{\"id\":\"d\",\"parents\":[\"c\",\"b\"]}],\"files\":[{\"id\":\"f\",\"sizeInBytes\":12}]},"
    "\"execution\":{\"makespanInSeconds\":9,\"tasks\":[{\"id\":\"a\",\"runtimeInSeconds\":1},"
    "{\"id\":\"b\",\"runtimeInSeconds\":2.5},{\"id\":\"c\",\"runtimeInSeconds\":0.5},"
    "{\"id\":\"d\",\"runtimeInSeconds\":1}],\"machines\":[{\"nodeName\":\"secret\",\"cpu\":"
    "{\"coreCount\":2}}]}}}";

struct imported {
    struct util_text page, errors;
    enum import_imported outcome;
    char *scenario; // the file of the first one; NULL: none
};

static void save(char path[512], const char *name, const void *bytes, size_t size)
{
    char folder[512];
    FILE *file;

    support_prepare();
    (void)mkdir(support_path(folder, FOLDER), 0777);
    (void)snprintf(path, 512, "%.400s/%.100s", folder, name);
    file = fopen(path, "wb");
    assert_non_null(file);
    assert_int_equal(fwrite(bytes, 1, size, file), size);
    assert_int_equal(fclose(file), 0);
}

static void import_release(struct imported *i)
{
    util_text_release(&i->page);
    util_text_release(&i->errors);
    free(i->scenario);
}

// Imports files into a folder of their own; `name` is the scenario's.
static void import_files(struct imported *i, const char *const *files, uint32_t n_files,
                         const char *kind, const char *name)
{
    char folder[512];
    char path[1024];
    struct import_request request = {.files = files, .n_files = n_files, .kind = kind, .unique = 1};

    support_prepare();
    request.folder = support_path(folder, FOLDER "-out");
    (void)snprintf(path, sizeof path, "%s/%s.yaml", folder, name);
    (void)unlink(path);
    util_text_init(&i->page);
    util_text_init(&i->errors);
    i->outcome = import_request_files(&request, &i->page, &i->errors);
    i->scenario = support_read(path);
}

static void import_bytes(struct imported *i, const char *name, const char *bytes)
{
    char path[512];
    const char *files[] = {path};
    char base[64];
    const char *end = strrchr(name, '.');

    save(path, name, bytes, strlen(bytes));
    (void)snprintf(base, sizeof base, "%.*s", (int)(end != NULL ? end - name : 63), name);
    for (char *dot = strchr(base, '.'); dot != NULL; dot = strchr(dot, '.')) {
        *dot = '-';
    }
    import_files(i, files, 1, NULL, base);
}

// No text of the recording is in the scenario, nor in what is printed.
static void assert_secret(struct imported *i)
{
    assert_non_null(i->scenario);
    assert_null(strstr(i->scenario, "secret"));
    assert_null(strstr(util_text_string(&i->page), "secret"));
}

#define assert_has(text, part)                                                                     \
    do {                                                                                           \
        if (strstr((text), (part)) == NULL) {                                                      \
            print_error("no \"%s\" in:\n%s\n", (part), (text));                                    \
            fail();                                                                                \
        }                                                                                          \
    } while (0)

static void a_job_of_flink(void **state)
{
    struct imported i;

    (void)state;
    import_bytes(&i, "job.json", flink_job);
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    assert_secret(&i);
    assert_has(i.scenario, "      recorded-parallelism: 4\n      source:\n");
    assert_has(i.scenario, "      recorded-parallelism: 2\n      inputs:\n"
                           "        - {from: source, exchange: all-to-all}\n"
                           "      duration: 1 min  # assumed as in line ");
    assert_has(i.scenario, "      recorded-parallelism: 2\n      forward: true\n      inputs:\n"
                           "        - {from: hash-join, exchange: pointwise}\n");
    assert_has(i.scenario, "      output: 1024 b\n");
    assert_has(i.scenario, "workers: 4  # assumed: the job filled the cluster");
    assert_has(util_text_string(&i.page), "recorded 1 min 30 s (");
    import_release(&i);
}

// The times of subtasks count where they are known, whatever the order of the files.
static void vertices_beside_their_job(void **state)
{
    char job[512];
    char vertex[512];
    const char *files[] = {vertex, job};
    struct imported i;

    (void)state;
    save(job, "both.json", flink_job, sizeof flink_job - 1);
    save(vertex, "vertex.json", flink_vertex, sizeof flink_vertex - 1);
    import_files(&i, files, 2, "flink", "both");
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    assert_secret(&i);
    assert_has(i.scenario, "{values: [20 s, 1 min]}");
    assert_has(i.scenario, "faults:\n  - {at: 70%, kill: jobmanager}");
    assert_has(util_text_string(&i.page), "1 subtask ran more than once, after a failure");
    import_release(&i);
}

// The next JobManager knows no times of what had finished before it, but how long that worked.
static void a_job_whose_master_died(void **state)
{
    static const char job[] =
        "{\"jid\":\"a1\",\"name\":\"x\",\"state\":\"FINISHED\",\"start-time\":70000,"
        "\"end-time\":80000,\"timestamps\":{\"RESTARTING\":0,\"RECONCILING\":71000},"
        "\"vertices\":[{\"id\":\"v1\",\"name\":\"Sort\",\"parallelism\":2,\"start-time\":-1,"
        "\"end-time\":-1}],\"plan\":{\"nodes\":[{\"id\":\"v1\"}]}}";
    static const char vertex[] =
        "{\"id\":\"v1\",\"name\":\"Sort\",\"parallelism\":2,\"subtasks\":["
        "{\"subtask\":0,\"status\":\"FINISHED\",\"attempt\":0,\"taskmanager-id\":\"(unassigned)\","
        "\"start-time\":-1,\"end-time\":72000,\"metrics\":{\"write-bytes\":10,"
        "\"accumulated-busy-time\":4000.0,\"accumulated-idle-time\":900,"
        "\"accumulated-backpressured-time\":100}},"
        "{\"subtask\":1,\"status\":\"FINISHED\",\"attempt\":1,\"taskmanager-id\":\"tm\","
        "\"start-time\":73000,\"end-time\":80000,\"metrics\":{\"write-bytes\":30}}]}";
    char paths[2][512];
    const char *files[] = {paths[0], paths[1]};
    struct imported i;

    (void)state;
    save(paths[0], "died.json", job, sizeof job - 1);
    save(paths[1], "died-vertex.json", vertex, sizeof vertex - 1);
    import_files(&i, files, 2, NULL, "died");
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    assert_has(i.scenario, "  workers: 2  # assumed");
    assert_has(i.scenario, "{values: [5 s, 7 s]}");
    assert_has(util_text_string(&i.page), "the record starts after a JobManager failure, so the "
                                          "duration cannot be\n"
                                          "          compared,");
    assert_has(util_text_string(&i.page), "1 recovered subtask may be too short");
    assert_null(strstr(util_text_string(&i.page), "recorded 10 s"));
    assert_has(util_text_string(&i.page), "at least 1 subtask ran more than once");
    import_release(&i);
    import_files(&i, files, 1, NULL, "died");
    assert_int_equal(i.outcome, IMPORT_INVALID);
    assert_has(util_text_string(&i.errors), "add the responses of /jobs/ID/vertices/VERTEX,");
    import_release(&i);
}

// Two streams, one behind the other, are one file; half a stream is none.
static void compressed_by_gzip(void **state)
{
    char path[512];
    const char *files[] = {path};
    struct imported i;
    char *bytes;
    gzFile file;

    (void)state;
    save(path, "gzip.json.gz", "", 0);
    for (int part = 0; part < 2; part++) {
        size_t half = strlen(flink_job) / 2;

        file = gzopen(path, part == 0 ? "wb" : "ab");
        assert_non_null(file);
        assert_int_equal(gzwrite(file, flink_job + (part == 0 ? 0 : half),
                                 (unsigned)(part == 0 ? half : strlen(flink_job) - half)),
                         part == 0 ? half : strlen(flink_job) - half);
        assert_int_equal(gzclose(file), Z_OK);
    }
    import_files(&i, files, 1, NULL, "gzip");
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    assert_secret(&i);
    import_release(&i);
    bytes = support_read(path);
    assert_non_null(bytes);
    save(path, "cut.gz", bytes, 12);
    free(bytes);
    import_files(&i, files, 1, NULL, "cut");
    assert_int_equal(i.outcome, IMPORT_INVALID);
    assert_has(util_text_string(&i.errors), "the compressed data ends before any text");
    import_release(&i);
}

static void an_archive_of_the_history_server(void **state)
{
    struct util_text archive;
    struct imported i;

    (void)state;
    util_text_init(&archive);
    util_text_add(&archive, "{\"archive\":[{\"path\":\"/jobs/overview\",\"json\":\"{\"},"
                            "{\"path\":\"/jobs/a1\",\"json\":\"");
    for (const char *at = flink_job; *at != '\n'; at++) {
        util_text_add(&archive, *at == '"' ? "\\" : "");
        util_text_char(&archive, *at);
    }
    util_text_add(&archive, "\"},{\"path\":\"/jobs/a1/vertices/v2\",\"json\":\"");
    for (const char *at = flink_vertex; *at != '\0'; at++) {
        util_text_add(&archive, *at == '"' ? "\\" : "");
        util_text_char(&archive, *at);
    }
    util_text_add(&archive, "\"}]}");
    import_bytes(&i, "0123456789", util_text_string(&archive));
    import_release(&i);
    import_bytes(&i, "archive", util_text_string(&archive));
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    assert_secret(&i);
    assert_has(i.scenario, "# Written by recoup import from a Flink history server archive.");
    assert_has(i.scenario, "{values: [20 s, 1 min]}");
    import_release(&i);
    util_text_release(&archive);
}

// A skipped stage is the one that ran; the attempt that failed is none of the job's work.
static void an_event_log_of_spark(void **state)
{
    struct imported i;

    (void)state;
    import_bytes(&i, "spark.log", spark_log);
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    assert_secret(&i);
    assert_has(i.scenario, "    - name: stage-0\n      parallelism: 1\n      source:\n");
    assert_has(i.scenario, "      duration: 2 s\n      run-variation: 5%\n      output: 70 b\n"
                           "    - name: stage-3\n      parallelism: 1\n      inputs:\n"
                           "        - {from: stage-0, exchange: all-to-all}\n"
                           "      duration: 1 s\n");
    assert_has(util_text_string(&i.page), "recorded 3.5 s");
    assert_has(util_text_string(&i.page), "idle time in the recorded job: 14.3% (not "
                                          "simulated)");
    assert_has(util_text_string(&i.page), "1 subtask ran more than once, after a failure");
    import_release(&i);
}

static void tables_of_tasks_and_stages(void **state)
{
    char tasks[512];
    char stages[512];
    const char *files[] = {stages, tasks};
    struct imported i;

    (void)state;
    save(tasks, "q1_tasks.csv", tasks_table, sizeof tasks_table - 1);
    save(stages, "q1_stages.csv", stages_table, sizeof stages_table - 1);
    import_files(&i, files, 2, "csv", "q1");
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    assert_secret(&i);
    assert_has(i.scenario, "  workers: 1\n  slots: 2\n");
    assert_has(i.scenario, "        - {from: stage-1, exchange: all-to-all}\n");
    import_release(&i);
    // Without the stages' table the times tell who waited, and that is said.
    import_files(&i, files + 1, 1, NULL, "q1");
    assert_has(i.scenario, "{from: stage-1, exchange: all-to-all}  # assumed: a stage depends on "
                           "all stages that ended before it");
    import_release(&i);
}

static void a_table_that_lacks_stages(void **state)
{
    static const char tasks[] = "stage,index,launch_ms,finish_ms\n"
                                "scan,0,0,1000\nsort,0,1000,2000\nsum,0,1000,2000\n"
                                "dim,0,2000,3000\nwrite,0,3000,4000\n";
    static const char stages[] = "stage,parents\nscan,\nsum,scan\ndim,\n";
    char paths[2][512];
    const char *files[] = {paths[0], paths[1]};
    struct imported i;

    (void)state;
    save(paths[0], "gaps_tasks.csv", tasks, sizeof tasks - 1);
    save(paths[1], "gaps_stages.csv", stages, sizeof stages - 1);
    import_files(&i, files, 2, NULL, "gaps");
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    assert_has(util_text_string(&i.page), "WARNING   the table of stages lacks sort, write\n");
    assert_has(i.scenario, "{from: scan, exchange: all-to-all}\n");
    // sort gets an input although another stage reads it too.
    assert_has(i.scenario, "{from: scan, exchange: all-to-all}  # assumed");
    assert_has(i.scenario, "{from: dim, exchange: all-to-all}  # assumed");
    // dim is listed, but waits for sum only if no unlisted stage reads sum.
    assert_has(i.scenario, "{from: sum, exchange: all-to-all}  # assumed");
    import_release(&i);
}

// Importing tries the scenario: names that YAML takes for something else stay text, and a stage
// whose name a scenario cannot have gets one of its own.
static void names_of_a_table(void **state)
{
    static const char *const names[][2] = {
        {"null", "'null'"},         {"~", "part-3"},      {"yes", "'yes'"},
        {"1", "stage-1-2"},         {"a: b", "part-4"},   {"\"say \"\"x\"\" #1\"", "part-5"},
        {"\xe6\x97\xa5", "part-6"}, {"join", "join"},     {"Join", "Join"},
        {"stage-1", "stage-1"},     {"part-2", "part-2"}, {"?", "part-7"},
        {"1e3", "'1e3'"},           {"-", "'-'"},         {"part", "part"},
        {"TRUE", "'TRUE'"},         {"0x1f", "'0x1f'"},   {"1_000", "'1_000'"}};
    char paths[2][512];
    const char *files[] = {paths[0], paths[1]};
    struct util_text tasks;
    struct util_text stages;
    struct imported i;

    (void)state;
    util_text_init(&tasks);
    util_text_init(&stages);
    util_text_add(&tasks, "stage,index,launch_ms,finish_ms\n");
    util_text_add(&stages, "stage,parents\n");
    for (int k = 0; k < (int)(sizeof names / sizeof names[0]); k++) {
        util_text_format(&tasks, "%s,0,%d,%d\n", names[k][0], 1000 * k, 1000 * k + 1000);
        util_text_format(&stages, "%s,%s\n", names[k][0], k == 0 ? "" : names[k - 1][0]);
    }
    save(paths[0], "names_tasks.csv", tasks.data, tasks.size);
    save(paths[1], "names_stages.csv", stages.data, stages.size);
    import_files(&i, files, 2, NULL, "names");
    assert_text(util_text_string(&i.errors), "");
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    for (size_t k = 0; k < sizeof names / sizeof names[0]; k++) {
        char wanted[64];

        (void)snprintf(wanted, sizeof wanted, "    - name: %s\n", names[k][1]);
        assert_has(i.scenario, wanted);
        (void)snprintf(wanted, sizeof wanted, "{from: %s, exchange", names[k][1]);
        assert_true(k + 1 == sizeof names / sizeof names[0] || strstr(i.scenario, wanted) != NULL);
    }
    import_release(&i);
    util_text_release(&tasks);
    util_text_release(&stages);
}

// b and c have the same neighbours and are one stage; each keeps its own time.
static void a_workflow(void **state)
{
    char path[512];
    char *table;
    struct imported i;

    (void)state;
    (void)unlink(support_path(path, FOLDER "-out/flow.csv"));
    import_bytes(&i, "flow.json", workflow);
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    assert_secret(&i);
    assert_has(i.scenario, "    - name: tasks-2\n      parallelism: 2\n      inputs:\n"
                           "        - {from: tasks-1, exchange: all-to-all}\n"
                           "      duration: {trace: flow.csv, column: tasks-2_ns}\n");
    table = support_read(path);
    assert_text(table, "tasks-2_ns\n2500000000\n500000000\n");
    free(table);
    assert_has(util_text_string(&i.page), "simulated 4.5");
    import_release(&i);
}

struct bad {
    const char *name, *bytes, *message;
};

static void bad_files_are_named(void **state)
{
    static const struct bad files[] = {
        {"empty.json", "", "bad/empty.json: the file is empty"},
        {"jobmanager.log", "2026-12-18 13:00:00,000 INFO  org.apache.flink.runtime.X [] - x\n",
         "bad/jobmanager.log: this looks like a Flink log; analyse it with `recoup postmortem`"},
        {"other.json", "{\"a\":[]}", "bad/other.json: this is not a recorded job"},
        {"overview.json", "{\"jobs\":[]}",
         "this is a list of jobs; request /jobs/ID for one"},
        {"list.json", "{\n  \"jobs\": []\n}\n", "this is a list of jobs"},
        {"config.json", "{\"jid\":\"a\",\"name\":\"n\",\"execution-config\":{}}",
         "this is only part of a job's details; request /jobs/ID"},
        {"plan.json", "{\"plan\":{\"jid\":\"a\",\"nodes\":[]}}", "this is a job's plan"},
        {"exceptions.json", "{\"root-exception\":null}", "these are a job's exceptions"},
        {"cluster.json", "[{\"key\":\"blob.server.port\",\"value\":\"1\"}]",
         "this is a Flink configuration; check it with `recoup lint`"},
        {"error.json", "{\"errors\":[\"org.apache.flink.X: Job a not found\"]}",
         "this is an error response from Flink's REST API; request /jobs/ID again"},
        {"jobs.zip", "PK\x03\x04", "it is a zip archive: unpack it first"},
        {"open.json", "{\"jid\":\"a\",\n\"vertices\":[}", "bad/open.json:2:13: invalid JSON"},
        {"cell_tasks.csv", "stage,index,launch_ms,finish_ms\n1,0,x,5\n",
         "bad/cell_tasks.csv:2:5: launch_ms must be a whole number from"},
        {"back_tasks.csv", "stage,index,launch_ms,finish_ms\n1,0,9,5\n",
         "bad/back_tasks.csv:2:7: finish_ms must be a whole number from 9 to"},
        {"row_tasks.csv", "stage,index,launch_ms,finish_ms\n1,0,9\n",
         "bad/row_tasks.csv:2:1: this row has 3 cells, but the header has 4"},
        {"column_tasks.csv", "stage,launch_ms\n1,0\n",
         "bad/column_tasks.csv:1:1: the table has no column 'index'"},
        {"x_stages.csv", "stage,parents\n1,\n", "needs a table of tasks; specify both files"},
        {"cut.log",
         "{\"Event\":\"SparkListenerLogStart\"}\n{\"Event\":\"SparkListenerTaskEnd\",\"St\n{}",
         "bad/cut.log:2:"},
        {"none.log", "{\"Event\":\"SparkListenerLogStart\"}\n",
         "bad/none.log: no subtask has finished"},
        {"running.json",
         "{\"jid\":\"a\",\"state\":\"RUNNING\",\"vertices\":[{\"id\":\"v\",\"parallelism\":3,"
         "\"start-time\":5,\"end-time\":-1}]}",
         "import a run that finished"},
        {"circle.json",
         "{\"workflow\":{\"specification\":{\"tasks\":[{\"id\":\"a\",\"parents\":[\"b\"]},"
         "{\"id\":\"b\",\"parents\":[\"a\"]}]},\"execution\":{\"tasks\":[{\"id\":\"a\","
         "\"runtimeInSeconds\":1},{\"id\":\"b\",\"runtimeInSeconds\":1}]}}}",
         "its stages have a cyclic dependency"},
    };

    (void)state;
    for (size_t k = 0; k < sizeof files / sizeof files[0]; k++) {
        char path[512];
        char wanted[256];
        const char *paths[] = {path};
        struct imported i;

        save(path, files[k].name, files[k].bytes, strlen(files[k].bytes));
        import_files(&i, paths, 1, NULL, "never");
        (void)snprintf(wanted, sizeof wanted, "%s",
                       strncmp(files[k].message, "bad/", 4) == 0 ? files[k].message + 4
                                                                  : files[k].message);
        assert_has(util_text_string(&i.errors), wanted);
        assert_int_equal(i.outcome, IMPORT_INVALID);
        assert_int_equal(i.page.size, 0);
        import_release(&i);
    }
}

// As Windows' editors save it.
static void a_byte_order_mark_is_no_text(void **state)
{
    static const char job[] =
        "\xef\xbb\xbf{\"jid\":\"a\",\"state\":\"FINISHED\",\"start-time\":5,\"end-time\":2005,"
        "\"vertices\":[{\"id\":\"v\",\"parallelism\":3,\"start-time\":5,\"end-time\":2005}]}";
    struct imported i;

    (void)state;
    import_bytes(&i, "marked.2026-12-18.json", job); // nor is a date an ending
    assert_int_equal(i.outcome, IMPORT_IMPORTED);
    assert_has(util_text_string(&i.page), "marked-2026-12-18.yaml");
    import_release(&i);
}

static void the_kind_is_held_to(void **state)
{
    char path[512];
    const char *files[] = {path};
    struct imported i;

    (void)state;
    save(path, "kind.json", flink_job, sizeof flink_job - 1);
    import_files(&i, files, 1, "spark", "kind");
    assert_int_equal(i.outcome, IMPORT_INVALID);
    assert_has(util_text_string(&i.errors), "its kind is flink");
    assert_null(i.scenario);
    import_release(&i);
    assert_text(import_what(path), "a job from Flink's REST API");
    save(path, "kind.yaml", "version: 1\n", 11);
    assert_null(import_what(path));
}

// The same again is no mistake, but what somebody has written into the file stays.
static void nothing_is_overwritten(void **state)
{
    char path[512];
    char folder[512];
    char written[600];
    char *kept;
    FILE *file;
    const char *files[] = {path};
    struct import_request request = {.files = files, .n_files = 1, .unique = 1};
    struct imported i = {.scenario = NULL};

    (void)state;
    save(path, "again.json", flink_job, sizeof flink_job - 1);
    request.folder = support_path(folder, FOLDER "-again");
    (void)snprintf(written, sizeof written, "%s/again.yaml", folder);
    (void)unlink(written);
    assert_int_equal(import_request_files(&request, &i.page, &i.errors), IMPORT_IMPORTED);
    assert_int_equal(import_request_files(&request, &i.page, &i.errors), IMPORT_IMPORTED);
    file = fopen(written, "a");
    assert_non_null(file);
    assert_true(fputs("# mine\n", file) >= 0);
    assert_int_equal(fclose(file), 0);
    assert_int_equal(import_request_files(&request, &i.page, &i.errors), IMPORT_INVALID);
    assert_has(util_text_string(&i.errors), "already exists");
    kept = support_read(written);
    assert_has(kept, "# mine\n");
    free(kept);
    import_release(&i);
}

static void folders_that_are_one_job(void **state)
{
    static const char *const names[] = {"import/one", "import/one/jobs", "import/rolled"};
    char folders[3][512];
    char path[512];

    (void)state;
    save(path, "plain.log", spark_log, sizeof spark_log - 1);
    for (size_t i = 0; i < 3; i++) {
        (void)mkdir(support_path(folders[i], names[i]), 0777);
    }
    save(path, "one/jobs/0123456789abcdef0123456789abcdef", flink_job, sizeof flink_job - 1);
    save(path, "rolled/events_1_app", spark_log, sizeof spark_log - 1);
    for (size_t i = 0; i < 3; i++) {
        struct util_text scenario = {0};
        struct util_text errors = {0};

        assert_true(import_is_job_folder(folders[i]));
        import_scenario(folders[i], &scenario, &errors);
        assert_has(util_text_string(&scenario), "stages:");
        assert_int_equal(errors.size, 0);
        util_text_release(&scenario);
        util_text_release(&errors);
    }
    assert_false(import_is_job_folder(support_path(path, "import")));
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_job_of_flink),
        cmocka_unit_test(vertices_beside_their_job),
        cmocka_unit_test(a_job_whose_master_died),
        cmocka_unit_test(compressed_by_gzip),
        cmocka_unit_test(an_archive_of_the_history_server),
        cmocka_unit_test(an_event_log_of_spark),
        cmocka_unit_test(tables_of_tasks_and_stages),
        cmocka_unit_test(a_table_that_lacks_stages),
        cmocka_unit_test(names_of_a_table),
        cmocka_unit_test(a_workflow),
        cmocka_unit_test(folders_that_are_one_job),
        cmocka_unit_test(bad_files_are_named),
        cmocka_unit_test(a_byte_order_mark_is_no_text),
        cmocka_unit_test(the_kind_is_held_to),
        cmocka_unit_test(nothing_is_overwritten),
    };

    return check_main(argc, argv, "import", tests);
}
