// SPDX-License-Identifier: GPL-3.0-or-later
//
// Logs of small failovers, in Flink's own layout: phases, what was kept, and which hazard it was.
#define _XOPEN_SOURCE 700
#include "check.h"

#include <sys/stat.h>
#include <unistd.h>

#include "tests/experiment/support_result.h"
#include "tools/postmortem/postmortem.h"

#define JOB "fedcba9876543210fedcba9876543210"
#define ATTEMPT "0123456789abcdef0123456789abcdef_00000000000000aa00000000000000bb"
#define MASTER "2026-12-18 13:00:%s INFO  org.apache.flink.runtime.jobmaster.JobMaster [] - %s\n"

struct entry {
    const char *at, *message;
};

static const struct entry old_master[] = {
    {"00,000", " Starting StandaloneSessionClusterEntrypoint (Version: 1.20.1, Scala: 2.12)"},
    {"01,000", "Starting execution of job 'etl' (" JOB ") under job master id 1."},
    {"09,000", "Source: a (1/3) (" ATTEMPT "_0_0) switched from RUNNING to FINISHED."},
    {"09,500", "Source: a (2/3) (" ATTEMPT "_1_0) switched from RUNNING to FINISHED."},
    {"10,000", "Source: a (3/3) (" ATTEMPT "_2_0) switched from INITIALIZING to RUNNING."},
    {NULL, NULL}};

static const struct entry new_master[] = {
    {"02,000", " Starting StandaloneSessionClusterEntrypoint (Version: 1.20.1, Scala: 2.12)"},
    {"02,100", "Loading configuration property: high-availability.type, kubernetes"},
    {"02,100", "Loading configuration property: high-availability.storageDir, s3://b/ha"},
    {"02,100", "Loading configuration property: execution.batch.job-recovery.enabled, true"},
    {"30,000", "DefaultDispatcherRunner was granted leadership with leader id 2. Creating new"},
    {"32,000", "Starting execution of job 'etl' (" JOB ") under job master id 2."},
    {"32,500", "Try to recover status from previously failed job master."},
    {"33,000", "Replay all job events successfully."},
    {"33,000", "Source: a (1/3) (" ATTEMPT "_0_0) switched from CREATED to FINISHED."},
    {"33,000", "Source: a (2/3) (" ATTEMPT "_1_0) switched from CREATED to FINISHED."},
    {"34,000", "Partitions to be released: [], missed partitions: [], partitions to be reserved: "
               "[p, q]."},
    {"34,000", "Job etl (" JOB ") switched from state RECONCILING to RUNNING."},
    {"34,250", "Source: a (3/3) (" ATTEMPT "_2_1) switched from SCHEDULED to DEPLOYING."},
    {NULL, NULL}};

// Writes a log of these lines, and of more behind them.
static void save(char path[512], const char *name, const struct entry *entries, const char *more)
{
    FILE *file;

    support_prepare();
    file = fopen(support_path(path, name), "w");
    assert_non_null(file);
    for (const struct entry *e = entries; e->at != NULL; e++) {
        assert_true(fprintf(file, MASTER, e->at, e->message) > 0);
    }
    assert_true(fputs(more, file) >= 0);
    assert_int_equal(fclose(file), 0);
}

static void tell(char **text, const char *const *files, uint32_t n, bool json,
                 enum postmortem wanted)
{
    struct util_text page;
    struct util_text errors;

    util_text_init(&page);
    util_text_init(&errors);
    assert_int_equal(postmortem(files, n, NULL, json, &page, &errors), wanted);
    *text = strdup(util_text_string(wanted == POSTMORTEM_INVALID ? &errors : &page));
    assert_non_null(*text);
    util_text_release(&page);
    util_text_release(&errors);
}

static void assert_told(const char *text, const char *part)
{
    if (strstr(text, part) == NULL) {
        print_error("no \"%s\" in:\n%s\n", part, text);
        fail();
    }
}

// The old master, the new one with `after`, and a worker with `worker`.
static void crash(char **text, const char *before, const char *after, const char *worker)
{
    static const struct entry none[] = {{NULL, NULL}};
    char paths[3][512];
    const char *files[] = {paths[1], paths[0], paths[2]};

    save(paths[0], "postmortem-old.log", old_master, before);
    save(paths[1], "postmortem-new.log", new_master, after);
    save(paths[2], "postmortem-worker.log", none, worker);
    tell(text, files, worker[0] != '\0' ? 3 : 2, false, POSTMORTEM_TOLD);
}

static void phases_and_what_was_kept(void **state)
{
    char *text;

    (void)state;
    crash(&text, "", "", "2026-12-18 13:00:12,000 WARN  a.B [] - Association with remote system "
                         "[pekko.tcp://flink@h:1] has failed, address is now gated\n");
    assert_told(text, "\nThe JobManager crashed at 13:00:12.000.\n");
    assert_told(text, "Failover  22.3 s, from 13:00:12.000 (the TaskManagers lost their "
                      "connection)\n");
    assert_told(text, "  leader election        18 s  until a new JobManager was the leader\n");
    assert_told(text, "  start                 2.5 s  until");
    assert_told(text, "  replay               500 ms  until");
    assert_told(text, "  TaskManager wait        1 s  until");
    assert_told(text, "  redeploy             250 ms  until");
    assert_told(text, "Recovered 2 of 2 finished subtasks\n");
    assert_null(strstr(text, "Why"));
    free(text);
    crash(&text, "", "", "");
    assert_told(text, "Failover  at most 24.3 s, from 13:00:10.000 (the log ends; the crash may be "
                      "later)\n");
    assert_told(text, "add their logs");
    free(text);
}

#define GONE                                                                                       \
    "2026-12-18 13:00:58,000 INFO  a.B [] - Job etl (" JOB ") switched from state RUNNING to "     \
    "FAILING.\norg.apache.flink.runtime.JobException: Recovery is suppressed by "                  \
    "NoRestartBackoffTimeStrategy\nCaused by: a.PartitionNotFoundException: Partition p not "      \
    "found.\n2026-12-18 13:00:58,100 INFO  a.B [] - Job etl (" JOB ") switched from state "       \
    "FAILING to FAILED.\n"

static void workers_that_met_the_new_leader_first(void **state)
{
    char *text;

    (void)state;
    crash(&text, "", GONE,
          "2026-12-18 13:00:31,000 INFO  a.B [] - Close JobManager connection for job " JOB ".\n"
          "Caused by: java.lang.Exception: Found new job leader for job id " JOB ".\n");
    assert_told(text, "Recovered 2 of 2 finished subtasks; then their partitions were deleted, and "
                      "the job FAILED\n");
    assert_told(text, "Cause     K8S-RACE: ");
    assert_told(text, "postmortem-worker.log:2: Found new job leader");
    assert_told(text, "Cause     NO-RESTART: ");
    assert_told(text, "\nhigh-availability.kubernetes.leader-election.lease-duration: ");
    free(text);
    crash(&text, "", GONE, "");
    assert_told(text, "Cause     K8S-RACE: ");
    assert_told(text, "likely; add the TaskManager logs to confirm this");
    free(text);
}

static void a_report_taken_for_a_late_one(void **state)
{
    char *text;

    (void)state;
    crash(&text, "",
          "2026-12-18 13:00:33,900 INFO  a.B [] - Received late report of partition metrics from "
          "tm2. Release the partitions.\n" GONE,
          "");
    assert_told(text, "Cause     REG-TWICE: ");
    assert_told(text, "cluster.registration.initial-timeout: 10 s\n");
    free(text);
}

#define AGAIN(n)                                                                                   \
    "2026-12-18 13:00:35,000 INFO  a.B [] - Deploying Source: a (" #n "/3) (attempt #1) with "     \
    "attempt id " ATTEMPT "_" #n "_1 and vertex id x to tm1\n"

static void finishes_without_a_recovery_point(void **state)
{
    char *text;

    (void)state;
    crash(&text, "", AGAIN(1), "");
    assert_told(text, "Recovered 1 of 2 finished subtasks; 1 had to run again\n");
    assert_told(text, "Cause     OPEN-FILE: ");
    free(text);
    crash(&text, "2026-12-18 13:00:09,600 WARN  a.B [] - Error happens when flushing event file f. "
                 "Do not record events any more.\n", AGAIN(1), "");
    assert_told(text, "Cause     WRITE-ERROR: ");
    free(text);
}

// A job that fails has deployed only some of what it had to do again.
static void fails_before_all_are_deployed(void **state)
{
    char *text;

    (void)state;
    crash(&text, "",
          "2026-12-18 13:00:34,900 INFO  a.B [] - Source: a (1/3) (" ATTEMPT
          "_0_1) switched from CREATED to SCHEDULED.\n"
          "2026-12-18 13:00:34,900 INFO  a.B [] - Source: a (2/3) (" ATTEMPT
          "_1_1) switched from CREATED to SCHEDULED.\n" AGAIN(1) GONE,
          "");
    assert_told(text, "Recovered 0 of 2 finished subtasks; 2 had to run again; then their "
                      "partitions were deleted, and the job FAILED\n");
    free(text);
}

static void files_for_other_commands(void **state)
{
    static const char *const files[] = {RECOUP_SOURCE_DIR "/docs/internals",
                                        RECOUP_SOURCE_DIR "/docs/examples/job-events/events.0",
                                        RECOUP_SOURCE_DIR "/docs/examples/nightly-etl.json"};
    char *text;

    (void)state;
    tell(&text, files, 3, false, POSTMORTEM_INVALID);
    assert_told(text, "skipped: no file in this folder is a log");
    assert_told(text, "skipped: it is part of Flink's event log; read its folder with recoup store "
                      "verify");
    assert_told(text, "skipped: it is a job from Flink's REST API; read it with recoup import");
    free(text);
}

// A session's other job had ended in peace.
static void another_job_of_the_session(void **state)
{
    static const char other[] =
        "2026-12-18 13:00:10,100 INFO  a.B [] - Job o (aa) (00000000000000000000000000000001) "
        "switched from state CREATED to RUNNING.\n"
        "2026-12-18 13:00:10,200 INFO  a.B [] - o (3/3) (1123456789abcdef0123456789abcdef_"
        "00000000000000aa00000000000000bb_2_0) switched from RUNNING to FINISHED.\n"
        "2026-12-18 13:00:10,300 INFO  a.B [] - Stopping the JobMaster for job 'o' "
        "(00000000000000000000000000000001).\n";
    char *text;

    (void)state;
    crash(&text, other, "2026-12-18 13:00:35,000 INFO  a.B [] - Job o "
                        "(00000000000000000000000000000001) switched from state RUNNING to "
                        "FAILED.\n",
          "2026-12-18 13:00:12,000 WARN  a.B [] - Association with remote system "
          "[pekko.tcp://flink@h:1] has failed, address is now gated\n");
    assert_told(text, "\nThe JobManager crashed at 13:00:12.000.\n");
    assert_told(text, "Recovered 2 of 2 finished subtasks\n");
    assert_null(strstr(text, "Note"));
    free(text);
}

#define OTHER_STARTS(at, master)                                                                   \
    "2026-12-18 13:00:" at ",000 INFO  a.B [] - Starting execution of job 'o' "                    \
    "(00000000000000000000000000000001) under job master id " master ".\n"

// Flink does not name the job that is recovered; that matters only if there were two.
static void jobs_taken_over_together(void **state)
{
    char *text;

    (void)state;
    crash(&text, OTHER_STARTS("10", "1"), OTHER_STARTS("34", "2"), "");
    assert_told(text, "Note      2 jobs were recovered together. ");
    free(text);
    crash(&text, OTHER_STARTS("10", "1"), "", "");
    assert_null(strstr(text, "Note"));
    free(text);
}

#define NEXT_DAY                                                                                   \
    "2026-12-19 13:00:00,000 INFO  a.B [] -  Starting Master (Version: 1.20.1, Scala: 2.12)\n"     \
    "2026-12-19 13:00:01,000 INFO  a.B [] - Starting execution of job 'etl' (" JOB ") under job "  \
    "master id 3.\n"

// In an application's cluster a job has the same name each night.
static void the_next_run_is_no_failover(void **state)
{
    static const struct entry none[] = {{NULL, NULL}};
    char paths[3][512];
    const char *files[] = {paths[0], paths[1], paths[2]};
    char *text;

    (void)state;
    save(paths[0], "postmortem-old.log", old_master, "2026-12-18 13:00:20,000 INFO  a.B [] - Job "
         "etl (" JOB ") switched from state RUNNING to FINISHED.\n");
    save(paths[1], "postmortem-next.log", none, NEXT_DAY);
    tell(&text, files, 2, false, POSTMORTEM_QUIET);
    assert_told(text, "Job etl FINISHED after 19 s.");
    assert_told(text, "Job etl was RUNNING after 0 s, where its log ends.");
    free(text);
    save(paths[0], "postmortem-old.log", old_master, "");
    save(paths[2], "postmortem-new.log", new_master,
         "2026-12-19 12:00:00,000 INFO  a.B [] - x\n");
    tell(&text, files, 3, false, POSTMORTEM_TOLD);
    assert_told(text, "The JobManager crashed after 13:00:10.000");
    assert_told(text, "The JobManager crashed on 2026-12-19 after 12:00:00.000");
    free(text);
}

// Kubernetes keeps the log of the last container, and none of a pod that has gone.
static void the_old_log_is_missing(void **state)
{
    char path[512];
    const char *files[] = {RECOUP_SOURCE_DIR "/docs/internals", path}; // a folder does not hinder
    struct util_text page;
    struct util_text errors;

    (void)state;
    save(path, "postmortem-new.log", new_master, "");
    util_text_init(&page);
    util_text_init(&errors);
    assert_int_equal(postmortem(files, 2, NULL, false, &page, &errors), POSTMORTEM_QUIET);
    assert_told(util_text_string(&page), "analysed without the old JobManager's log.");
    assert_told(util_text_string(&errors),
                "new.log:6:1: job " JOB " ran on an earlier JobManager; add that log (kubectl");
    util_text_release(&page);
    util_text_release(&errors);
}

static void files_that_tell_nothing(void **state)
{
    static const struct entry none[] = {{NULL, NULL}};
    char path[512];
    const char *files[] = {path};
    char *text;

    (void)state;
    save(path, "postmortem-one.log", old_master, "");
    tell(&text, files, 1, false, POSTMORTEM_QUIET);
    assert_told(text, "Its final state is unknown.");
    free(text);
    save(path, "postmortem-empty.log", none, "");
    tell(&text, files, 1, false, POSTMORTEM_INVALID);
    assert_told(text, "skipped: it is empty");
    free(text);
    save(path, "postmortem-none.log", none, "hello\n");
    tell(&text, files, 1, false, POSTMORTEM_INVALID);
    assert_told(text, "no line has a date and time; use a format such as 2026-12-18");
    free(text);
    save(path, "postmortem-clock.log", none,
         "13:00:00,000 INFO  a.B [] -  Starting TaskManager (Version: 1.20.1, Scala: 2.12, "
         "Rev:cb1e7b5, Date:2025-01-28T23:32:02+01:00)\n");
    tell(&text, files, 1, false, POSTMORTEM_INVALID);
    assert_told(text, "no line has a date and time; use a format such as 2026-12-18");
    free(text);
    save(path, "postmortem-old.log.gz", none, "\x1f\x8b\x08 and so on\n");
    tell(&text, files, 1, false, POSTMORTEM_INVALID);
    assert_told(text, "the gzip data is damaged");
    free(text);
    save(path, "postmortem-old.log.xz", none, "\xfd" "7zXZ and so on\n");
    tell(&text, files, 1, false, POSTMORTEM_INVALID);
    assert_told(text, "skipped: it is compressed by xz: unpack it first");
    free(text);
    save(path, "postmortem-newest.log", none,
         "2026-12-18 13:00:02,000 INFO  a.B [] - Starting execution of job 'etl' (" JOB
         ") under job master id 1.\n2026-12-18 13:00:01,000 INFO  a.B [] -  Starting Master "
         "(Version: 1.20.1, Scala: 2.12)\n2026-12-18 13:00:00,000 INFO  a.B [] - x\n");
    tell(&text, files, 1, false, POSTMORTEM_INVALID);
    assert_told(text, "skipped: its newest line comes first; save it oldest first");
    free(text);
    assert_int_equal(unlink(path), 0);
    tell(&text, files, 1, false, POSTMORTEM_INVALID);
    assert_told(text, "No such file");
    free(text);
}

// Cut or changed anywhere, logs are told or refused; the sanitizers watch.
static void damaged_logs(void **state)
{
    char paths[2][512];
    const char *files[] = {paths[0], paths[1]};
    char *whole;

    (void)state;
    save(paths[0], "postmortem-whole.log", new_master, GONE AGAIN(1));
    whole = support_read(paths[0]);
    assert_non_null(whole);
    save(paths[1], "postmortem-before.log", old_master, "");
    for (size_t i = 0; i < strlen(whole); i += 5) {
        struct util_text page;
        struct util_text errors;
        FILE *file = fopen(paths[0], "w");
        char kept = whole[i];

        assert_non_null(file);
        whole[i] = "]\0[9'"[i / 5 % 5];
        assert_true(fwrite(whole, 1, i % 2 == 0 ? i + 1 : strlen(whole), file) > 0);
        assert_int_equal(fclose(file), 0);
        whole[i] = kept;
        util_text_init(&page);
        util_text_init(&errors);
        (void)postmortem(files, 2, NULL, i % 3 == 0, &page, &errors);
        assert_true(page.size > 0 || errors.size > 0);
        util_text_release(&page);
        util_text_release(&errors);
    }
    free(whole);
}

// The output that is missing was made by the second attempt, under the new JobManager.
static void a_timer_that_outlived_the_crash(void **state)
{
    char *text;

    (void)state;
    crash(&text, "",
          "2026-12-18 13:00:35,000 INFO  a.B [] - Restart all tasks of jobVertex Source: a because "
          "it has not been finished and not all of its operator coordinators support batch "
          "snapshot.\n"
          "2026-12-18 13:00:36,000 INFO  a.B [] - Deploying Source: a (1/3) (attempt #1) with "
          "attempt id " ATTEMPT "_0_1 and vertex id x to tm1\n"
          "2026-12-18 13:06:00,000 INFO  a.B [] - Job etl (" JOB ") switched from state RUNNING to "
          "FAILED.\nCaused by: a.PartitionNotFoundException: Partition p#0@" ATTEMPT "_0_1 not "
          "found.\n",
          "");
    assert_told(text, "Recovered 1 of 2 finished subtasks; 1 had to run again; then their "
                      "partitions were deleted, and the job FAILED\n");
    assert_told(text, "Cause     WORKER-TIMER: ");
    assert_told(text, "Cause     SOURCE-RESTART: ");
    assert_told(text, "taskmanager.registration.timeout: 1 d");
    free(text);
}

// The old JobManager wrote nothing from 10 s on, and goes on at 45 s as if nothing had happened: it
// disconnects the workers, which by then work for the new one.
static void a_master_that_had_only_hung(void **state)
{
    char *text;

    (void)state;
    crash(&text,
          "2026-12-18 13:00:45,000 INFO  a.B [] - Closing TaskExecutor connection tm1 because: "
          "ResourceManager leader changed to new address null\n"
          "2026-12-18 13:00:45,100 INFO  a.B [] - Stopping the JobMaster for job 'etl' (" JOB
          ").\n",
          "2026-12-18 13:00:46,000 INFO  a.B [] - Source: a (3/3) (" ATTEMPT "_2_1) switched "
          "from RUNNING to FAILED on tm1.\n"
          "2026-12-18 13:00:46,100 INFO  a.B [] - Job etl (" JOB ") switched from state RUNNING to "
          "FAILED.\norg.apache.flink.runtime.JobException: Recovery is suppressed by "
          "NoRestartBackoffTimeStrategy\n",
          "");
    assert_told(text, "\nThe JobManager hung at 13:00:10.000.\n");
    assert_told(text, "Failover  24.3 s, from 13:00:10.000 (the JobManager was unresponsive until "
                      "13:00:45.000)\n");
    assert_told(text, "Recovered 2 of 2 finished subtasks, and the job FAILED\n");
    assert_told(text, "Cause     MASTER-WAKES: ");
    assert_told(text, "Cause     NO-RESTART: ");
    free(text);
}

// What the recovery took back, and what a worker deleted afterwards, are two things.
static void two_reasons_at_once(void **state)
{
    char *text;

    (void)state;
    crash(&text, "",
          "2026-12-18 13:00:33,900 INFO  a.B [] - Received late report of partition metrics from "
          "tm2. Release the partitions.\n" AGAIN(1) GONE,
          "");
    assert_told(text, "Cause     REG-TWICE: ");
    assert_told(text, "Cause     OPEN-FILE: ");
    assert_told(text, "Cause     NO-RESTART: ");
    free(text);
}

// A worker whose log ends before the new master led had died; one that goes on may have been late.
static void outputs_that_no_worker_has(void **state)
{
    static const struct entry workers[][4] = {
        {{"00,100", " Starting TaskManager (Version: 1.20.1, Scala: 2.12)"}, {"35,000", "y"}},
        {{"00,100", " Starting TaskManager (Version: 1.20.1, Scala: 2.12)"}, {"09,000", "x"}}};
    char paths[4][512];
    const char *files[] = {paths[0], paths[1], paths[2], paths[3]};
    char *text;

    (void)state;
    save(paths[0], "postmortem-old.log", old_master, "");
    save(paths[1], "postmortem-new.log", new_master,
         "2026-12-18 13:00:34,000 INFO  a.B [] - Partitions to be released: [], missed "
         "partitions: [a], partitions to be reserved: [b].\n" AGAIN(0));
    save(paths[2], "postmortem-worker.log", workers[0], "");
    save(paths[3], "postmortem-dead.log", workers[1], "");
    tell(&text, files, 4, false, POSTMORTEM_TOLD);
    assert_told(text, "Cause     WORKER-LOST: ");
    assert_null(strstr(text, "or it reported too late;"));
    free(text);
    tell(&text, files, 3, false, POSTMORTEM_TOLD);
    assert_told(text, "or it reported too late; the given TaskManager logs do not show which");
    free(text);
}

// The scenario's job is slower or faster than the one of the logs: the crash strikes when as many
// subtasks have finished.
static void a_prediction_of_the_same_progress(void **state)
{
    static const char *const durations[][2] = {{"30 s", "1 min"}, {"2 s", "1 s"}, {"5 s", "1 min"}};
    char paths[3][512];
    const char *files[] = {paths[0], paths[1]};

    (void)state;
    save(paths[0], "postmortem-old.log", old_master, "");
    save(paths[1], "postmortem-new.log", new_master, "");
    for (size_t i = 0; i < sizeof durations / sizeof durations[0]; i++) {
        struct util_text page;
        struct util_text errors;
        char job[512];

        (void)snprintf(job, sizeof job,
                       "version: 1\nname: job\nprofile: flink-1.20\ncluster: {workers: 1, slots: "
                       "2}\njob: {stages: [{name: a, parallelism: 2, duration: %s}, {name: b, "
                       "parallelism: 1, duration: %s, inputs: [{from: a}]}]}\n",
                       durations[i][0], durations[i][1]);
        save(paths[2], "postmortem-job.yaml", (const struct entry[]){{NULL, NULL}}, job);
        util_text_init(&page);
        util_text_init(&errors);
        assert_int_equal(postmortem(files, 2, paths[2], false, &page, &errors), POSTMORTEM_TOLD);
        assert_text(util_text_string(&errors), "");
        assert_told(util_text_string(&page), " of 2 finished subtasks recovered\n");
        util_text_release(&page);
        util_text_release(&errors);
    }
}

// What the JobManager had read counts as a whole: a line that only the scenario has was not there.
static void a_prediction_with_the_logged_configuration(void **state)
{
    static const char *const configs[] = {
        "", "config: {high-availability.kubernetes.leader-election.lease-duration: 5 min}\n"};
    char paths[3][512];
    const char *files[] = {paths[0], paths[1]};
    struct util_text pages[2];
    struct util_text errors;

    (void)state;
    save(paths[0], "postmortem-old.log", old_master, "");
    save(paths[1], "postmortem-new.log", new_master, "");
    util_text_init(&errors);
    for (size_t i = 0; i < 2; i++) {
        char job[512];

        (void)snprintf(job, sizeof job,
                       "version: 1\nname: job\nprofile: flink-1.20\npreset: kubernetes\n%scluster: "
                       "{workers: 1, slots: 2}\njob: {stages: [{name: a, parallelism: 2, "
                       "duration: 30 s}]}\n", configs[i]);
        save(paths[2], "postmortem-job.yaml", (const struct entry[]){{NULL, NULL}}, job);
        util_text_init(&pages[i]);
        assert_int_equal(postmortem(files, 2, paths[2], false, &pages[i], &errors),
                         POSTMORTEM_TOLD);
    }
    assert_text(util_text_string(&errors), "");
    assert_told(util_text_string(&pages[0]), ", predicted ");
    assert_text(util_text_string(&pages[1]), util_text_string(&pages[0]));
    util_text_release(&errors);
    util_text_release(&pages[0]);
    util_text_release(&pages[1]);
}

// The second master died while it waited for outputs that workers had dropped when the first one
// stopped in order: the third one misses them for the same reason.
static void a_crash_within_a_recovery(void **state)
{
    static const struct entry second[] = {
        {"11,000", " Starting StandaloneSessionClusterEntrypoint (Version: 1.20.1, Scala: 2.12)"},
        {"12,000", "Starting execution of job 'etl' (" JOB ") under job master id 2."},
        {"12,500", "Try to recover status from previously failed job master."},
        {"13,000", "Replay all job events successfully."},
        {NULL, NULL}};
    char paths[3][512];
    const char *files[] = {paths[0], paths[1], paths[2]};
    char *text;

    (void)state;
    save(paths[0], "postmortem-first.log", old_master,
         "2026-12-18 13:00:10,500 INFO  a.B [] - RECEIVED SIGNAL 15: SIGTERM. Shutting down as "
         "requested.\n");
    save(paths[1], "postmortem-second.log", second, "");
    save(paths[2], "postmortem-third.log", new_master,
         "2026-12-18 13:00:34,000 INFO  a.B [] - Partitions to be released: [], missed "
         "partitions: [a, b], partitions to be reserved: [].\n" AGAIN(0) AGAIN(1));
    tell(&text, files, 3, false, POSTMORTEM_TOLD);
    assert_told(text, "Recovered unknown, of 2 finished subtasks: the new JobManager failed, or "
                      "its log\n"
                      "          ends, before the job was RUNNING again\n");
    assert_told(text, "Recovered 0 of 2 finished subtasks; 2 had to run again\n"
                      "Cause     STOP: ");
    free(text);
}

#define OLD(at, message) "2026-12-18 13:00:" at " INFO  a.B [] - " message "\n"
#define RESIGNS                                                                                    \
    OLD("11,100", "Runner for job " JOB " was revoked leadership with leader id 3f.")              \
    OLD("11,200", "Stopping the JobMaster for job 'etl' (" JOB ").")

static void a_lost_leadership_is_no_shutdown(void **state)
{
    static const struct {
        const char *log, *end, *cause;
    } cases[] = {
        {OLD("11,000", "Client session timed out, have not heard from server in 34994ms") RESIGNS,
         "The JobManager lost its leadership at 13:00:11.200", "Cause     LEADER-FIRST: "},
        {RESIGNS, "The JobManager lost its leadership at 13:00:11.200", "Cause     WORKER-LOST: "},
        {OLD("11,000", "RECEIVED SIGNAL 15: SIGTERM") RESIGNS,
         "The JobManager shut down at 13:00:11.000", "Cause     STOP: "}};
    char *text;

    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        crash(&text, cases[i].log,
              "2026-12-18 13:00:34,000 INFO  a.B [] - Partitions to be released: [], missed "
              "partitions: [a, b], partitions to be reserved: [].\n" AGAIN(0) AGAIN(1),
              "");
        assert_told(text, cases[i].end);
        assert_told(text, cases[i].cause);
        free(text);
        // The partitions can also be missed only after the recovery.
        crash(&text, cases[i].log, GONE, "");
        assert_int_equal(strstr(text, "Cause     LEADER-FIRST: ") != NULL, i == 0);
        free(text);
    }
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(phases_and_what_was_kept),
        cmocka_unit_test(a_timer_that_outlived_the_crash),
        cmocka_unit_test(workers_that_met_the_new_leader_first),
        cmocka_unit_test(a_report_taken_for_a_late_one),
        cmocka_unit_test(finishes_without_a_recovery_point),
        cmocka_unit_test(a_master_that_had_only_hung),
        cmocka_unit_test(a_lost_leadership_is_no_shutdown),
        cmocka_unit_test(two_reasons_at_once),
        cmocka_unit_test(a_crash_within_a_recovery),
        cmocka_unit_test(outputs_that_no_worker_has),
        cmocka_unit_test(a_prediction_of_the_same_progress),
        cmocka_unit_test(a_prediction_with_the_logged_configuration),
        cmocka_unit_test(another_job_of_the_session),
        cmocka_unit_test(jobs_taken_over_together),
        cmocka_unit_test(the_next_run_is_no_failover),
        cmocka_unit_test(the_old_log_is_missing),
        cmocka_unit_test(files_that_tell_nothing),
        cmocka_unit_test(fails_before_all_are_deployed),
        cmocka_unit_test(files_for_other_commands),
        cmocka_unit_test(damaged_logs),
    };

    return check_main(argc, argv, "postmortem", tests);
}
