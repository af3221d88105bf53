// SPDX-License-Identifier: GPL-3.0-or-later
//
// One crash, whose logs were compressed, rolled, collected or wrapped: the answer is the same.
#define _XOPEN_SOURCE 700
#include "check.h"

#include <inttypes.h>

#include <zlib.h>

#include "tests/experiment/support_result.h"
#include "tools/postmortem/logs/rolled.h"
#include "tools/postmortem/postmortem.h"

#define JOB "fedcba9876543210fedcba9876543210"
#define STAGE "0123456789abcdef0123456789abcdef_00000000000000aa00000000000000bb"
#define MIDNIGHT_MS INT64_C(1797552000000) // 2026-12-18T00:00:00Z
#define FILES 3u

struct entry {
    uint32_t file; // 0: old master, 1: new master, 2: worker
    int at_ms;     // since 13:00:00
    const char *message;
    const char *thrown; // an exception's name and message; NULL: none
    const char *what;
};

// By time, as a collector has them.
static const struct entry entries[] = {
    {0, 0, " Starting StandaloneSessionClusterEntrypoint (Version: 1.20.1, Scala: 2.12)", NULL, ""},
    {2, 100, " Starting TaskManager (Version: 1.20.1, Scala: 2.12)", NULL, ""},
    {0, 1000, "Starting execution of job 'etl' (" JOB ") under job master id 1.", NULL, ""},
    {0, 2000, "Deploying a (1/2) (attempt #0) with attempt id " STAGE "_0_0 and vertex id x to tm",
     NULL, ""},
    {0, 9000, "a (1/2) (" STAGE "_0_0) switched from RUNNING to FINISHED.", NULL, ""},
    {0, 9500, "a (2/2) (" STAGE "_1_0) switched from RUNNING to FINISHED.", NULL, ""},
    {2, 10000, "Association with remote system [pekko.tcp://flink@h:1] has failed, address is now",
     NULL, ""},
    {1, 19900, "--------------------------------------------------", NULL, ""},
    {1, 20000, " Starting StandaloneSessionClusterEntrypoint (Version: 1.20.1, Scala: 2.12)", NULL,
     ""},
    {1, 20100, "Loading configuration property: high-availability.type, kubernetes", NULL, ""},
    {1, 25000, "DefaultDispatcherRunner was granted leadership with leader id 2. Creating", NULL,
     ""},
    {2, 26000, "Close JobManager connection for job " JOB ".", "java.lang.Exception",
     "Found new job leader for job id " JOB "."},
    {1, 26000, "Starting execution of job 'etl' (" JOB ") under job master id 2.", NULL, ""},
    {1, 27000, "Try to recover status from previously failed job master.", NULL, ""},
    {1, 27500, "Replay all job events successfully.", NULL, ""},
    {1, 28000, "Partitions to be released: [], missed partitions: [], partitions to be reserved: "
               "[p].", NULL, ""},
    {1, 28000, "Job etl (" JOB ") switched from state RECONCILING to RUNNING.", NULL, ""},
    {1, 28500, "Deploying b (1/1) (attempt #0) with attempt id " STAGE "_7_0 and vertex id y to tm",
     NULL, ""},
    {1, 50000, "Job etl (" JOB ") switched from state RUNNING to FAILED.",
     "a.PartitionNotFoundException", "Partition p@" STAGE "_0_0 not found."},
};

#define N_ENTRIES (sizeof entries / sizeof entries[0])

// Writes one entry as a layout has it.
typedef void layout(FILE *file, const struct entry *entry);

static void plain(FILE *file, const struct entry *e)
{
    (void)fprintf(file, "2026-12-18 13:00:%02d,%03d INFO  a.B [] - %s\n", e->at_ms / 1000,
                  e->at_ms % 1000, e->message);
    if (e->thrown != NULL) {
        (void)fprintf(file, "%s: %s\n\tat a.B.c(B.java:1)\n", e->thrown, e->what);
    }
}

// Flink's zone is 5 hours ahead of the collector's, UTC.
static void stamp(FILE *file, const struct entry *e, const char *runtime)
{
    const char *format = "2026-12-18T08:00:%02d.%03d123456Z %s";

    (void)fprintf(file, format, e->at_ms / 1000, e->at_ms % 1000, runtime);
    (void)fprintf(file, "2026-12-18 13:00:%02d,%03d INFO  a.B [] - %s\n", e->at_ms / 1000,
                  e->at_ms % 1000, e->message);
    if (e->thrown != NULL) {
        (void)fprintf(file, format, e->at_ms / 1000, e->at_ms % 1000, runtime);
        (void)fprintf(file, "%s: %s\n", e->thrown, e->what);
    }
}

static void stamped(FILE *file, const struct entry *e)
{
    stamp(file, e, "");
}

static void container_runtime(FILE *file, const struct entry *e)
{
    stamp(file, e, "stdout F ");
}

static void ecs(FILE *file, const struct entry *e)
{
    (void)fprintf(file, "{\"@timestamp\":\"2026-12-18T13:00:%02d.%03dZ\",\"message\":\"%s\"",
                  e->at_ms / 1000, e->at_ms % 1000, e->message);
    if (e->thrown != NULL) {
        (void)fprintf(file, ",\"error.stack_trace\":\"%s: %s\\n\\tat a.B.c(B.java:1)\"", e->thrown,
                      e->what);
    }
    (void)fputs("}\n", file);
}

static void log4j_json(FILE *file, const struct entry *e)
{
    int64_t ms = MIDNIGHT_MS + 13 * 3600000 + e->at_ms;

    (void)fprintf(file, "{\"instant\":{\"epochSecond\":%" PRId64 ",\"nanoOfSecond\":%" PRId64 "},"
                        "\"level\":\"INFO\",\"message\":\"%s\"",
                  ms / 1000, ms % 1000 * 1000000, e->message);
    if (e->thrown != NULL) {
        (void)fprintf(file, ",\"thrown\":{\"name\":\"a.C\",\"message\":\"c\",\"cause\":{\"name\":"
                            "\"%s\",\"message\":\"%s\"}}", e->thrown, e->what);
    }
    (void)fputs("}\n", file);
}

static void docker_json(FILE *file, const struct entry *e)
{
    (void)fprintf(file, "{\"log\":\"2026-12-18 13:00:%02d,%03d INFO a.B [] - %s\\n\",\"time\":"
                        "\"2026-12-18T08:00:00.1Z\"}\n",
                  e->at_ms / 1000, e->at_ms % 1000, e->message);
    if (e->thrown != NULL) {
        (void)fprintf(file, "{\"log\":\"%s: %s\\n\",\"time\":\"2026-12-18T08:00:00.1Z\"}\n",
                      e->thrown, e->what);
    }
}

static void compose(FILE *file, const struct entry *e)
{
    static const char *const names[FILES] = {"jobmanager-1 ", "jobmanager-2 ", "taskmanager-1"};

    (void)fprintf(file, "%s | ", names[e->file]);
    (void)fprintf(file, "2026-12-18 13:00:%02d,%03d INFO  a.B [] - %s\n", e->at_ms / 1000,
                  e->at_ms % 1000, e->message);
    if (e->thrown != NULL) {
        (void)fprintf(file, "%s | %s: %s\n", names[e->file], e->thrown, e->what);
    }
}

static void pods(FILE *file, const struct entry *e)
{
    (void)fprintf(file, "[pod/flink-%" PRIu32 "/main] ", e->file);
    plain(file, e);
}

static void stern(FILE *file, const struct entry *e)
{
    (void)fprintf(file, "flink-%" PRIu32 " main 2026-12-18 13:00:%02d,%03d INFO a.B [] - %s\n",
                  e->file, e->at_ms / 1000, e->at_ms % 1000, e->message);
    if (e->thrown != NULL) {
        (void)fprintf(file, "flink-%" PRIu32 " main %s: %s\n", e->file, e->thrown, e->what);
    }
}

static void collected_json(FILE *file, const struct entry *e)
{
    (void)fprintf(file, "{\"log\":\"2026-12-18 13:00:%02d,%03d INFO a.B [] - %s", e->at_ms / 1000,
                  e->at_ms % 1000, e->message);
    if (e->thrown != NULL) {
        (void)fprintf(file, "\\n%s: %s", e->thrown, e->what);
    }
    (void)fprintf(file, "\",\"kubernetes\":{\"host\":\"h\",\"pod_name\":\"flink-%" PRIu32 "\"}}\n",
                  e->file);
}

// Saves the entries from `begin` to `end` of one process, or of all.
static void save(char path[512], const char *name, layout *write, uint32_t of, const size_t part[2])
{
    FILE *file;

    support_prepare();
    file = fopen(support_path(path, name), "w");
    assert_non_null(file);
    for (size_t i = part[0]; i < part[1]; i++) {
        if (of == FILES || entries[i].file == of) {
            write(file, &entries[i]);
        }
    }
    assert_int_equal(fclose(file), 0);
}

static const char expected[] =
    "\nThe JobManager crashed at 13:00:10.000.\n"
    "Failover  18.5 s, from 13:00:10.000 (the TaskManagers lost their connection)\n"
    "  leader election        15 s  until a new JobManager was the leader\n"
    "  start                   2 s  until the job was loaded\n"
    "  replay               500 ms  until the event log was read\n"
    "  TaskManager wait     500 ms  until the job was RUNNING again\n"
    "  redeploy             500 ms  until the first subtask was deployed\n"
    "Recovered 2 of 2 finished subtasks; then their partitions were deleted, and the "
    "job FAILED\n"
    "Cause     K8S-RACE: ";

static void assert_answer(const char *const *files, uint32_t n, const char *wanted)
{
    struct util_text page;
    struct util_text errors;

    util_text_init(&page);
    util_text_init(&errors);
    assert_int_equal(postmortem(files, n, NULL, false, &page, &errors), POSTMORTEM_TOLD);
    assert_string_equal(util_text_string(&errors), "");
    const char *text = util_text_string(&page);
    assert_ptr_equal(strstr(text, "Job etl FAILED after "), text);
    assert_non_null(strstr(text, ": result partitions were deleted after a JobManager failover."));
    assert_non_null(strstr(text, " 28.5 slot-seconds (all "));
    if (strstr(text, wanted) == NULL) {
        fail_msg("no \"%s\" in:\n%s", wanted, text);
    }
    util_text_release(&page);
    util_text_release(&errors);
}

static const size_t all[2] = {0, N_ENTRIES};

static void a_file_for_each_process(void **state)
{
    static layout *const layouts[] = {plain, stamped,    container_runtime,
                                      ecs,   log4j_json, docker_json};
    char paths[FILES][512];
    const char *files[FILES] = {paths[0], paths[1], paths[2]};

    (void)state;
    for (size_t i = 0; i < sizeof layouts / sizeof layouts[0]; i++) {
        save(paths[0], "layouts-old.log", layouts[i], 0, all);
        save(paths[1], "layouts-new.log", layouts[i], 1, all);
        save(paths[2], "layouts-worker.log", layouts[i], 2, all);
        assert_answer(files, FILES, expected);
    }
}

static void one_file_for_all(void **state)
{
    static layout *const layouts[] = {compose, pods, stern, collected_json};
    char path[512];
    const char *files[] = {path};

    (void)state;
    for (size_t i = 0; i < sizeof layouts / sizeof layouts[0]; i++) {
        save(path, "layouts-one.log", layouts[i], FILES, all);
        assert_answer(files, 1, expected);
    }
}

static void one_behind_the_other(void **state)
{
    char path[512];
    const char *files[] = {path};
    FILE *file;

    (void)state;
    support_prepare();
    file = fopen(support_path(path, "layouts-all.log"), "w");
    assert_non_null(file);
    for (uint32_t of = 0; of < FILES; of++) {
        for (size_t i = 0; i < N_ENTRIES; i++) {
            if (entries[i].file == of) {
                plain(file, &entries[i]);
            }
        }
    }
    assert_int_equal(fclose(file), 0);
    assert_answer(files, 1, expected);
}

static void press(const char *from, const char *to)
{
    char *whole = support_read(from);
    gzFile file = gzopen(to, "wb");

    assert_non_null(whole);
    assert_non_null(file);
    assert_true(gzwrite(file, whole, (unsigned)strlen(whole)) > 0);
    assert_int_equal(gzclose(file), Z_OK);
    free(whole);
}

// The new master's log was rolled twice, and its oldest part compressed; the shell sorts the newest
// first.
static void a_log_that_was_rolled(void **state)
{
    static const size_t parts[][2] = {{15, N_ENTRIES}, {12, 15}, {0, 12}};
    char paths[6][512];
    const char *files[] = {paths[0], paths[1], paths[5], paths[2], paths[3]};

    (void)state;
    save(paths[0], "layouts-new.log", plain, 1, parts[0]);
    save(paths[1], "layouts-new.log.1", plain, 1, parts[1]);
    save(paths[4], "layouts-part.log", plain, 1, parts[2]);
    press(paths[4], support_path(paths[5], "layouts-new.log.2.gz"));
    save(paths[2], "layouts-old.log", plain, 0, all);
    save(paths[3], "layouts-worker.log", plain, 2, all);
    assert_answer(files, 5, expected);
}

// Kubernetes keeps the last 10 MB: the job's start is not among them.
static void a_log_whose_beginning_is_gone(void **state)
{
    static const size_t rest[2] = {3, N_ENTRIES};
    char paths[FILES][512];
    const char *files[FILES] = {paths[0], paths[1], paths[2]};

    (void)state;
    save(paths[0], "layouts-old.log", plain, 0, rest);
    save(paths[1], "layouts-new.log", plain, 1, all);
    save(paths[2], "layouts-worker.log", plain, 2, all);

    const char *why = strstr(expected, "Cause ");
    struct util_text noted = {0};
    util_text_bytes(&noted, expected, (size_t)(why - expected));
    util_text_add(&noted, "Note      the old log begins late, after the job started. Subtasks "
                          "that finished before\n          it and were not recovered are not "
                          "counted; add the rotated files\n");
    util_text_add(&noted, why);
    assert_answer(files, FILES, util_text_string(&noted));
    util_text_release(&noted);
}

// Logs were collected in the night, and again in the morning, when the first lines had gone.
static void logs_that_were_collected_twice(void **state)
{
    static const size_t parts[][2] = {{0, 16}, {10, N_ENTRIES}};
    char paths[6][512];
    const char *files[] = {paths[0], paths[1], paths[2], paths[3], paths[4], paths[5]};

    (void)state;
    save(paths[0], "layouts-early-old.log", plain, 0, all);
    save(paths[1], "layouts-early-new.log", plain, 1, parts[0]);
    save(paths[2], "layouts-early-worker.log", plain, 2, parts[0]);
    save(paths[3], "layouts-old.log", plain, 0, all);
    save(paths[4], "layouts-new.log", plain, 1, all);
    save(paths[5], "layouts-worker.log", plain, 2, all);
    assert_answer(files, 6, expected);
    save(paths[4], "layouts-new.log", plain, 1, parts[1]);
    assert_answer(files, 6, expected);
}

static void names_of_rolled_logs(void **state)
{
    static const char *const same[] = {
        "a/jm.log",           "a/jm.log.1",           "a/jm.log.12.gz",
        "a/jm.1.log.zst",     "a/jm-2026-12-18.log",  "a/jm-2026-12-18-3.log.gz",
        "a/jm.log-20261218.gz", "a/jm.log.20261218-130501.gz"};

    (void)state;
    for (size_t i = 0; i < sizeof same / sizeof same[0]; i++) {
        assert_int_equal(story_rolled_stem(same[i]), 4);
    }
    assert_int_equal(story_rolled_stem("jobmanager-2.log"), strlen("jobmanager-2"));
    assert_int_equal(story_rolled_stem("logs/0.log"), strlen("logs/0"));
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_file_for_each_process),  cmocka_unit_test(one_file_for_all),
        cmocka_unit_test(one_behind_the_other),
        cmocka_unit_test(a_log_that_was_rolled),    cmocka_unit_test(a_log_whose_beginning_is_gone),
        cmocka_unit_test(logs_that_were_collected_twice),
        cmocka_unit_test(names_of_rolled_logs),
    };

    return check_main(argc, argv, "postmortem_layouts", tests);
}
