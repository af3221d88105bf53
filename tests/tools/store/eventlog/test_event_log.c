// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's own event log. The one of the examples was written by the classes of Flink 2.0.0: a stage
// of four subtasks, of which 0 and 2 are taken back and 2 finishes once more. Real logs of whole
// jobs come from tests/records, which CMake unpacks.
#define _XOPEN_SOURCE 700
#include "check.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <jansson.h>

#include "tests/experiment/support_result.h"
#include "tools/store/eventlog/event_log.h"
#include "tools/store/eventlog/event_recover.h"

#define LOG RECOUP_SOURCE_DIR "/docs/examples/job-events"
#define REAL RECOUP_BINARY_DIR "/tests/records/event-logs"
#define LOG_BYTES 11952u

static void read_log(char bytes[LOG_BYTES])
{
    FILE *file = fopen(LOG "/events.0", "rb");

    assert_non_null(file);
    assert_int_equal(fread(bytes, 1, LOG_BYTES, file), LOG_BYTES);
    assert_int_equal(fclose(file), 0);
}

// A folder with one file of these bytes.
static void save_log(char folder[512], const char *name, const void *bytes, size_t size)
{
    char path[600];
    FILE *file;

    support_prepare();
    (void)mkdir(support_path(folder, "event-log"), 0777);
    (void)snprintf(path, sizeof path, "%s/%s", folder, name);
    (void)unlink(path); // some file systems write a truncated file to the disk at once
    file = fopen(path, "wb");
    assert_non_null(file);
    assert_int_equal(fwrite(bytes, 1, size, file), size);
    assert_int_equal(fclose(file), 0);
}

static enum eventlog_flink_log dump(const char *folder, bool json, char **text)
{
    struct util_text message;
    enum eventlog_flink_log outcome;
    char path[512];
    int fd;

    support_prepare();
    fd = open(support_path(path, "event-log.txt"), O_WRONLY | O_CREAT | O_TRUNC, 0666);
    assert_true(fd >= 0);
    util_text_init(&message);
    outcome = eventlog_flink_log_dump(folder, json, fd, &message);
    assert_text(util_text_string(&message), "");
    util_text_release(&message);
    assert_int_equal(close(fd), 0);
    *text = support_read(path);
    assert_non_null(*text);
    return outcome;
}

static void every_record_is_shown(void **state)
{
    char *text;

    (void)state;
    assert_true(eventlog_flink_log_is(LOG));
    assert_int_equal(dump(LOG, false, &text), EVENTLOG_FLINK_LOG_INTACT);
    assert_text(text,
                "events.0: written by Flink, 11952 bytes\n"
                "           0      453 INITIALIZED stage 0 parallelism 4, vertex "
                "112233445566778899aabbccddeeff00\n"
                "         453     2145 FINISHED    stage 0 subtask 0 attempt 0, wrote 2 bytes\n"
                "        2598     2145 FINISHED    stage 0 subtask 1 attempt 0, wrote 2 bytes\n"
                "        4743     2225 FINISHED    stage 0 subtask 2 attempt 1, wrote 2 bytes, "
                "recovery point with 82 bytes of coordinators\n"
                "        6968      614 RESET       stage 0 subtasks 0 2\n"
                "        7582     2225 FINISHED    stage 0 subtask 2 attempt 2, wrote 2 bytes, "
                "recovery point with 82 bytes of coordinators\n"
                "        9807     2145 FINISHED    stage 0 subtask 3 attempt 0, wrote 2 bytes\n");
    free(text);
}

static void assert_verdict(const char *folder, enum eventlog_flink_log wanted, const char *part)
{
    struct util_text page;
    struct util_text message;

    util_text_init(&page);
    util_text_init(&message);
    assert_int_equal(eventlog_flink_log_verify(folder, false, &page, &message), wanted);
    if (strstr(util_text_string(&page), part) == NULL) {
        print_error("no \"%s\" in:\n%s\n", part, util_text_string(&page));
        fail();
    }
    util_text_release(&page);
    util_text_release(&message);
}

// 0 was taken back, and 3 finished behind the last recovery point.
static void a_recovery_counts_what_is_covered(void **state)
{
    (void)state;
    assert_verdict(LOG, EVENTLOG_FLINK_LOG_INTACT, "3 finished, 2 recoverable\n");
    assert_verdict(LOG, EVENTLOG_FLINK_LOG_INTACT,
                   "1 file, 11952 bytes, 7 records, intact; a new JobManager recovers 2 of 3 ");
}

static void damage_is_told_with_its_answer(void **state)
{
    char bytes[LOG_BYTES];
    char folder[512];

    (void)state;
    read_log(bytes);
    save_log(folder, "events.0", bytes, 7000);
    assert_verdict(folder, EVENTLOG_FLINK_LOG_DAMAGED,
                   "events.0 at 6968: torn: the file ends inside a record\n    skip: ");
    assert_verdict(folder, EVENTLOG_FLINK_LOG_DAMAGED, "recovers 3 of 3 finished subtasks");
    bytes[456] = 7; // the type of the second record
    save_log(folder, "events.0", bytes, LOG_BYTES);
    assert_verdict(folder, EVENTLOG_FLINK_LOG_DAMAGED, "events.0 at 453: type: ");
    assert_verdict(folder, EVENTLOG_FLINK_LOG_DAMAGED, "removes the log and restarts the job");
    read_log(bytes);
    save_log(folder, "events.0", bytes, LOG_BYTES);
    save_log(folder, "events.2", bytes, LOG_BYTES);
    assert_verdict(folder, EVENTLOG_FLINK_LOG_DAMAGED, "events.2 at 0: gap: ");
    assert_verdict(folder, EVENTLOG_FLINK_LOG_DAMAGED, "recovers 2 of 3 finished subtasks");
    (void)snprintf(bytes, sizeof bytes, "%s/events.2", folder);
    assert_int_equal(unlink(bytes), 0);
    save_log(folder, "events.0", "", 0);
    assert_verdict(folder, EVENTLOG_FLINK_LOG_INTACT, "has ended, it would hang");
    assert_false(eventlog_flink_log_is(folder));
}

static void assert_recovery(const char *folder, const struct model_config *config,
                            enum eventlog_flink_recovery wanted, const char *part)
{
    struct util_text page;
    struct util_text message;

    util_text_init(&page);
    util_text_init(&message);
    assert_int_equal(eventlog_flink_log_recover(folder, config, false, &page, &message), wanted);
    util_text_add(&page, util_text_string(&message));
    if (strstr(util_text_string(&page), part) == NULL) {
        print_error("no \"%s\" in:\n%s\n", part, util_text_string(&page));
        fail();
    }
    util_text_release(&page);
    util_text_release(&message);
}

// The scenario names the stages, and says whose splits cannot be snapshot.
static void what_would_run_again(void **state)
{
    struct model_stage stages[2] = {
        {.name = "other", .parallelism = 5},
        {.name = "scan", .parallelism = 4,
         .coordinator = {.present = true, .batch_snapshot = true}}};
    struct model_config config = {.stages = stages, .n_stages = 2};
    char bytes[LOG_BYTES];
    char folder[512];

    (void)state;
    assert_recovery(LOG, NULL, EVENTLOG_FLINK_RECOVERED,
                    "applies 7 records, keeps 2 of 3 finished subtasks and reruns 1\n"
                    "stage 0 112233445566778899aabbccddeeff00: parallelism 4, ");
    assert_recovery(LOG, &config, EVENTLOG_FLINK_RECOVERED,
                    "stage 0 scan: parallelism 4, 3 finished in the log, 2 kept\n");
    stages[1].coordinator.batch_snapshot = false;
    assert_recovery(LOG, &config, EVENTLOG_FLINK_RECOVERED,
                    "keeps 0 of 3 finished subtasks and "
                    "reruns 3");
    assert_recovery(LOG, &config, EVENTLOG_FLINK_RECOVERED,
                    "0 kept; it cannot snapshot its splits");
    config.n_stages = 1;
    assert_recovery(LOG, &config, EVENTLOG_FLINK_OTHER_JOB,
                    "stage 0 of the log (parallelism 4) is not in the scenario");
    // Without the stage's own record a recovery that counts its subtasks fails; cut within the
    // first one there is nothing to run.
    read_log(bytes);
    save_log(folder, "events.0", bytes + 453, LOG_BYTES - 453);
    assert_recovery(folder, NULL, EVENTLOG_FLINK_NOT_RECOVERED,
                    "JobManager rejects the log and "
                    "reruns");
    save_log(folder, "events.0", bytes, 11000);
    assert_recovery(folder, NULL, EVENTLOG_FLINK_DAMAGED, "\nthe log is damaged, so unreadable ");
    save_log(folder, "events.0", bytes, 100);
    assert_true(eventlog_flink_log_is(folder));
    assert_recovery(folder, NULL, EVENTLOG_FLINK_NOT_RECOVERED, "it hangs");
}

// Any byte may be another one: the log is read or refused, and the sanitizers watch.
static void changed_bytes_are_survived(void **state)
{
    char bytes[LOG_BYTES];
    char folder[512];
    uint32_t damaged = 0;

    (void)state;
    for (size_t i = 0; i < LOG_BYTES; i += i < 2700 ? 1 : 37) {
        struct util_text page;
        struct util_text message;

        read_log(bytes);
        bytes[i] = (char)(bytes[i] + (i % 2 == 0 ? 1 : 0x70));
        save_log(folder, "events.0", bytes, LOG_BYTES);
        util_text_init(&page);
        util_text_init(&message);
        damaged += eventlog_flink_log_verify(folder, i % 3 == 0, &page, &message) ==
                           EVENTLOG_FLINK_LOG_DAMAGED
                       ? 1
                       : 0;
        assert_true(page.size > 0 || message.size > 0);
        util_text_release(&page);
        util_text_release(&message);
    }
    assert_true(damaged > 100);
}

// "finished 5256 = 12 + 3155 + 2009 + 80": a record as the run's own reader saw it.
static void compare_record(const json_t *dumped, const char *wanted)
{
    unsigned size = 0;
    unsigned event = 0;
    unsigned coordinators = 0;
    unsigned shuffle = 0;
    // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): the numbers are compared
    bool finished = sscanf(wanted, "finished %u = 12 + %u + %u + %u", &size, &event, &coordinators,
                           &shuffle) == 4;

    if (finished) {
        assert_string_equal(json_string_value(json_object_get(dumped, "name")), "FINISHED");
        assert_int_equal(json_integer_value(json_object_get(dumped, "snapshot_bytes")),
                         coordinators);
        assert_int_equal(json_is_true(json_object_get(dumped, "recovery_point")), shuffle > 0);
    } else {
        // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): as above
        assert_int_equal(sscanf(wanted, "initialized %u", &size), 1);
        assert_string_equal(json_string_value(json_object_get(dumped, "name")), "INITIALIZED");
    }
    assert_int_equal(json_integer_value(json_object_get(dumped, "length")), size + 8);
}

// Compares a run's records with what was dumped; returns their number.
static size_t compare_run(const json_t *run, char *dumped)
{
    const json_t *file;
    const json_t *record;
    char *rest = dumped;
    size_t n = 0;
    size_t i;
    size_t k;

    json_array_foreach(json_object_get(run, "event_files"), i, file) {
        json_array_foreach(json_object_get(file, "records"), k, record) {
            json_t *line = NULL;

            do {
                char *text = strtok_r(rest, "\n", &rest);

                json_decref(line);
                assert_non_null(text);
                line = json_loads(text, 0, NULL);
                assert_non_null(line);
            } while (strcmp(json_string_value(json_object_get(line, "kind")), "record") != 0);
            compare_record(line, json_string_value(record));
            json_decref(line);
            n++;
        }
    }
    return n;
}

static void logs_of_real_jobs(void **state)
{
    DIR *runs = opendir(REAL);
    const struct dirent *entry;
    size_t records = 0;

    (void)state;
    assert_non_null(runs);
    while ((entry = readdir(runs)) != NULL) {
        char path[600];
        char *dumped;
        json_t *run;

        (void)snprintf(path, sizeof path, REAL "/%s.json", entry->d_name);
        run = entry->d_name[0] == '.' ? NULL : json_load_file(path, 0, NULL);
        if (run != NULL) {
            (void)snprintf(path, sizeof path, REAL "/%s", entry->d_name);
            (void)dump(path, true, &dumped);
            records += compare_run(run, dumped);
            free(dumped);
            json_decref(run);
        }
    }
    assert_int_equal(closedir(runs), 0);
    assert_true(records > 100);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_record_is_shown),
        cmocka_unit_test(a_recovery_counts_what_is_covered),
        cmocka_unit_test(damage_is_told_with_its_answer),
        cmocka_unit_test(what_would_run_again),
        cmocka_unit_test(changed_bytes_are_survived),
        cmocka_unit_test(logs_of_real_jobs),
    };

    return check_main(argc, argv, "import_event_log", tests);
}
