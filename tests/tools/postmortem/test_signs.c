// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every row of the table of Flink's log lines finds the line that it is about, in every layout.
#include "check.h"

#include "tools/postmortem/logs/signs.h"

#define GRAPH "0123456789abcdef0123456789abcdef"
#define VERTEX "00000000000000aa00000000000000bb"
#define JOB "fedcba9876543210fedcba9876543210"

struct example {
    enum sign sign;
    const char *message;
};

static const struct example examples[] = {
    {SIGN_SETTING, "Loading configuration property: heartbeat.timeout, 10 s"},
    {SIGN_PROCESS, " Starting TaskManager (Version: 1.20.1, Scala: 2.12, Rev:1, Date:2025)"},
    {SIGN_SIGTERM, "RECEIVED SIGNAL 15: SIGTERM. Shutting down as requested."},
    {SIGN_LEADS, "DefaultDispatcherRunner was granted leadership with leader id 1-2. Creating"},
    {SIGN_JOB_STARTS, "Starting execution of job 'a' (" JOB ") under job master id 00."},
    {SIGN_STEPS_DOWN, "Stopping the JobMaster for job 'a' (" JOB ")."},
    {SIGN_RECOVERS, "Try to recover status from previously failed job master."},
    {SIGN_REPLAYED, "Replay all job events successfully."},
    {SIGN_REPLAY_FAILED, "Fail to replay log for " JOB ", will start the job as a new one."},
    {SIGN_PARTITIONS, "Partitions to be released: [], missed partitions: [], partitions to be "
                      "reserved: [a]."},
    {SIGN_RECOVERED, "Job " JOB " successfully recovered from JM failover"},
    {SIGN_RECOVERY_FAILED, "Job " JOB " recover failed from JM failover, fail global."},
    {SIGN_JOB_STATE, "Job a (" JOB ") switched from state CREATED to RUNNING."},
    {SIGN_DEPLOYS, "Deploying a (4/9) (attempt #0) with attempt id " GRAPH "_" VERTEX "_3_0 and "
                   "vertex id " VERTEX "_3 to tm @ host"},
    {SIGN_SUBTASK_STATE, "Source: a (4/9) (" GRAPH "_" VERTEX "_3_0) switched from RUNNING to "
                         "FINISHED."},
    {SIGN_LATE_REPORT, "Received late report of partition metrics from tm2. Release the "
                       "partitions."},
    {SIGN_RECORDING_ENDS, "Error happens when flushing event file f. Do not record events any "
                          "more."},
    {SIGN_NO_RESTART, "Recovery is suppressed by NoRestartBackoffTimeStrategy"},
    {SIGN_OUTPUT_GONE, "Caused by: org.apache.flink.PartitionNotFoundException: Partition a#1@b "
                       "not found."},
    {SIGN_CONNECTION_LOST, "Association with remote system [pekko.tcp://flink@h:1] has failed, "
                           "address is now gated"},
    {SIGN_LEADER_MISSED, "The heartbeat of JobManager with id 1 timed out."},
    {SIGN_LEADER_LOST, "JobManager for job " JOB " with leader id 1 lost leadership."},
    {SIGN_NEW_LEADER, "Caused by: java.lang.Exception: Found new job leader for job id " JOB "."},
    {SIGN_KEEPS_OUTPUTS, "Waiting for 300000 mills for job " JOB " to recover. If the job"},
    {SIGN_HYBRID_FAILS, "\tat hybrid.HybridSourceSplitEnumerator.handleSplitRequest(Hybrid.java)"},
    {SIGN_CLASS_MISSING, "Caused by: java.lang.ClassNotFoundException: my.Counter"},
    {SIGN_OUTPUT_CLOSED, "java.lang.IllegalStateException: File writer is already closed."},
    {SIGN_CUT_OFF, "Closing TaskExecutor connection tm-3 because: ResourceManager leader changed "
                   "to new address null"},
    {SIGN_SOURCE_ANEW, "Restart all tasks of jobVertex Source: a because it has not been finished "
                       "and not all of its operator coordinators support batch snapshot."},
    {SIGN_OUT_OF_MEMORY, "java.lang.OutOfMemoryError: Java heap space"},
    {SIGN_FATAL, "Fatal error occurred in the cluster entrypoint."},
    {SIGN_FATAL, "FATAL: Thread 'a' produced an uncaught exception. Stopping the process..."},
    {SIGN_FATAL, "Could not start cluster entrypoint YarnApplicationClusterEntryPoint."},
    {SIGN_FATAL, "Could not create application program."},
    {SIGN_JOB_CREATED, "Initializing job 'a' (" JOB ")."},
    {SIGN_JOB_ENDS, "Job " JOB " reached terminal state FAILED."},
    {SIGN_GRAPH, "Created execution graph " GRAPH " for job " JOB "."},
    {SIGN_PARALLELISM, "Parallelism of JobVertex: a (" VERTEX ") is decided to be 24."},
    {SIGN_CHECKPOINT, "Completed checkpoint 1 for job " JOB " (0 bytes)."},
    {SIGN_GLOBAL_FAILURE, "Trying to recover from a global failure."},
    {SIGN_MESSAGE_DISCARDED, "a.JobMaster has not been started yet. Discarding message RunAsync"},
    {SIGN_NODE_BLOCKED, "Newly added 1 blocked nodes. Total 1 blocked nodes currently."},
    {SIGN_REPORT_TIMEOUT, "Timeout occurred after 30000 ms while fetching partition(s) ([a])."},
    {SIGN_WORKER_REGISTERS, "Registering TaskManager with ResourceID tm-1 (pekko://a) at"},
    {SIGN_WORKER_ENDED, "Worker tm-1 is terminated. Diagnostics: Pod terminated"},
    {SIGN_REVOKED, "Runner for job " JOB " was revoked leadership with leader id 3f. Stopping"},
    {SIGN_PING_MISSED, "Client session timed out, have not heard from server in 34994ms"},
    {SIGN_WORKER_SILENT, "a.TimeoutException: Heartbeat of TaskManager with id tm-1 timed out."},
    {SIGN_WORKER_SILENT, "The heartbeat of TaskManager with id tm-1 timed out."},
    {SIGN_GIVES_UP, "a.RegistrationTimeoutException: Could not register at the ResourceManager"},
    {SIGN_SHUTDOWN_REQUEST, "a.Exception: Received shutdown request from YARN ResourceManager."},
    {SIGN_ZOOKEEPER_SUSPENDED, "State change: SUSPENDED"},
    {SIGN_ZOOKEEPER_SUSPENDED, "Connection to ZooKeeper suspended, waiting for reconnection."},
    {SIGN_ZOOKEEPER_RECONNECTED, "State change: RECONNECTED"},
    {SIGN_ZOOKEEPER_RECONNECTED, "Connection to ZooKeeper was reconnected. Leader election can"},
    {SIGN_ZOOKEEPER_LOST, "State change: LOST"},
    {SIGN_ZOOKEEPER_LOST, "Connection to ZooKeeper lost. None of the contenders participates"},
};

#define N_EXAMPLES (sizeof examples / sizeof examples[0])

static bool read_message(struct sign_line *found, const char *head, const char *message)
{
    char line[512];
    int size = snprintf(line, sizeof line, "%s%s\n", head, message);

    assert_true(size > 0 && (size_t)size < sizeof line);
    return sign_read(found, line, (size_t)size);
}

static void every_row_has_its_line(void **state)
{
    bool found[SIGNS] = {false};
    uint32_t rows = 0;

    (void)state;
    for (size_t i = 0; i < N_EXAMPLES; i++) {
        struct sign_line line;

        assert_true(read_message(&line, "2026-12-18 13:05:12,345 INFO  a.B [] - ",
                                 examples[i].message));
        assert_int_equal(line.sign, examples[i].sign);
        found[line.sign] = true;
    }
    while (sign_row_at(rows) != NULL) {
        assert_true(found[sign_row_at(rows)->sign]);
        rows++;
    }
    assert_int_equal(rows, N_EXAMPLES);
    for (int sign = SIGN_NONE + 1; sign < SIGNS; sign++) {
        assert_true(found[sign]);
    }
}

static void times_of_all_layouts(void **state)
{
    static const char *const heads[] = {"2026-12-18 13:05:12,345 INFO  a.B [] - ",
                                        "1797599112345 INFO  B - ",
                                        "2026-12-18T13:05:12.345678Z stdout F INFO a.B - ",
                                        "[2026-12-18 13:05:12.345] ",
                                        "{\"time\":\"2026-12-18T13:05:12.345Z\",\"message\":\"",
                                        "2026-12-18 13:05:12:345 ",
                                        "2026/12/18 13:05:12.345 ",
                                        "26/12/18 13:05:12.345 INFO B: ",
                                        "20261218T130512,345 ",
                                        "20261218130512345 ",
                                        "18 Dec 2026 13:05:12,345 ",
                                        "18.12.2026 13:05:12,345 ",
                                        "Dec 18 14:05:13 host java[12]: 2026-12-18 13:05:12,345 ",
                                        "2026-12-18T14:05:13+0100 h j[1]: 2026-12-18 13:05:12,345 ",
                                        "2026-12-18T14:05:13.1Z\t2026-12-18 13:05:12,345 "};
    struct sign_line line;

    (void)state;
    for (size_t i = 0; i < sizeof heads / sizeof heads[0]; i++) {
        assert_true(read_message(&line, heads[i], "Replay all job events successfully."));
        assert_true(line.timed);
        assert_i64(line.time.at_ms, INT64_C(1797599112345));
        assert_int_equal(line.sign, SIGN_REPLAYED);
    }
    assert_true(read_message(&line, "2024-02-29 23:59:59", " x"));
    assert_i64(line.time.at_ms, INT64_C(1709251199000));
    assert_false(read_message(&line, "\tat java.base/java.lang.Thread.run", "(Thread.java:829)"));
    assert_false(read_message(&line, "2026-13-18 13:05:12 ", "no month"));
    assert_false(read_message(&line, "13:05:12,345 ", "no date"));
    assert_false(read_message(&line, "12/18/2026 13:05:12 ", "which is the month?"));
}

static void details_are_read(void **state)
{
    struct sign_line line;

    (void)state;
    (void)read_message(&line, "", examples[14].message);
    assert_string_equal(line.state, "FINISHED");
    assert_true(line.has_subtask);
    assert_int_equal(line.subtask, 3);
    assert_u64(line.vertex[0], 0xaa);
    assert_u64(line.vertex[1], 0xbb);
    (void)read_message(&line, "", examples[13].message);
    assert_true(line.has_subtask && line.subtask == 3 && line.vertex[1] == 0xbb);
    (void)read_message(&line, "", examples[12].message);
    assert_string_equal(line.state, "RUNNING");
    assert_string_equal(line.job, JOB);
    (void)read_message(&line, "", "Partitions to be released: [], missed partitions: [a#1@b, "
                                  "c[x, y], d], partitions to be reserved: [e, f].");
    assert_int_equal(line.count, 3);
    (void)read_message(&line, "", "Partitions to be released: [], missed partitions: []");
    assert_int_equal(line.count, 0);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {cmocka_unit_test(every_row_has_its_line),
                                              cmocka_unit_test(times_of_all_layouts),
                                              cmocka_unit_test(details_are_read)};

    return check_main(argc, argv, "postmortem_signs", tests);
}
