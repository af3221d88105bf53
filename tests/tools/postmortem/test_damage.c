// SPDX-License-Identifier: GPL-3.0-or-later
//
// Damaged logs: cut, or with bytes changed, each is told of or refused. What is told holds nothing
// that a terminal would obey.
#include "check.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "tests/experiment/support_result.h"
#include "tools/postmortem/postmortem.h"

#define ROUNDS 300u
#define JOB "fedcba9876543210fedcba9876543210"
#define SUBTASK "0123456789abcdef0123456789abcdef_00000000000000aa00000000000000bb"
#define LINE(at, message)                                                                          \
    "2026-12-18 13:00:" at " INFO  org.apache.flink.runtime.jobmaster.JobMaster [] - " message "\n"

static const char old_master[] =
    LINE("00,000", "Starting StandaloneSessionClusterEntrypoint (Version: 1.20.1, Scala: 2.12)")
    LINE("01,000", "Starting execution of job 'etl' (" JOB ") under job master id 1.")
    LINE("09,000", "Source: a (1/2) (" SUBTASK "_0_0) switched from RUNNING to FINISHED.")
    LINE("10,000", "Source: a (2/2) (" SUBTASK "_1_0) switched from INITIALIZING to RUNNING.");
static const char new_master[] =
    LINE("12,000", "Starting StandaloneSessionClusterEntrypoint (Version: 1.20.1, Scala: 2.12)")
    LINE("12,100", "Loading configuration property: high-availability.type, zookeeper")
    LINE("12,100", "Loading configuration property: execution.batch.job-recovery.enabled, true")
    LINE("30,000", "DefaultDispatcherRunner was granted leadership with leader id 2. Creating new")
    LINE("32,000", "Starting execution of job 'etl' (" JOB ") under job master id 2.")
    LINE("32,500", "Try to recover status from previously failed job master.")
    LINE("33,000", "Replay all job events successfully.")
    LINE("33,000", "Source: a (1/2) (" SUBTASK "_0_0) switched from CREATED to FINISHED.")
    LINE("34,000", "Job etl (" JOB ") switched from state RECONCILING to RUNNING.")
    LINE("34,250", "Source: a (2/2) (" SUBTASK "_1_1) switched from CREATED to SCHEDULED.");

static void save(char path[512], const char *name, const char *text, size_t size)
{
    FILE *file = fopen(support_path(path, name), "wb");

    assert_non_null(file);
    assert_int_equal(fwrite(text, 1, size, file), size);
    assert_int_equal(fclose(file), 0);
}

static void assert_harmless(struct util_text *text)
{
    const char *string = util_text_string(text);

    for (size_t i = 0; i < text->size; i++) {
        assert_true((unsigned char)string[i] >= 0x20 || string[i] == '\n');
    }
}

static enum postmortem tell(const char *const files[2], bool json)
{
    struct util_text page;
    struct util_text errors;
    enum postmortem found;

    util_text_init(&page);
    util_text_init(&errors);
    found = postmortem(files, 2, NULL, json, &page, &errors);
    assert_true(found != POSTMORTEM_INVALID || errors.size > 0);
    assert_true(found != POSTMORTEM_TOLD || page.size > 0);
    assert_harmless(&page);
    assert_harmless(&errors);
    util_text_release(&page);
    util_text_release(&errors);
    return found;
}

// Puts a byte somewhere, cuts the end off, or takes a piece out. Returns the size that is left.
static size_t damage(char *text, size_t size, uint32_t round)
{
    static const char put[] = {'\0', '\033', '9', ' ', ',', '\n', '[', (char)0xff};
    size_t at = (size_t)round * 7919 % size;
    size_t piece = (size_t)round * 31 % 200;

    switch (round / 2 % 3) {
    case 0:
        text[at] = put[round / 6 % sizeof put];
        return size;
    case 1:
        return at;
    default:
        piece = piece < size - at ? piece : size - at;
        memmove(text + at, text + at + piece, size - at - piece);
        return size - piece;
    }
}

static void damaged(void **state)
{
    static const char *const logs[2] = {old_master, new_master};
    static const char *const names[2] = {"old.log", "new.log"};
    static const size_t sizes[2] = {sizeof old_master - 1, sizeof new_master - 1};
    char paths[2][512];
    char changed[sizeof old_master + sizeof new_master];
    uint32_t told = 0;

    (void)state;
    support_prepare();
    save(paths[0], names[0], logs[0], sizes[0]);
    save(paths[1], names[1], logs[1], sizes[1]);
    const char *const files[2] = {paths[0], paths[1]};
    assert_int_equal(tell(files, false), POSTMORTEM_TOLD);
    for (uint32_t round = 0; round < ROUNDS; round++) {
        uint32_t which = round % 2;
        memcpy(changed, logs[which], sizes[which]);
        save(paths[which], names[which], changed, damage(changed, sizes[which], round));
        told += tell(files, round % 4 < 2) == POSTMORTEM_TOLD ? 1 : 0;
        save(paths[which], names[which], logs[which], sizes[which]);
    }
    assert_true(told > 0 && told < ROUNDS);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {cmocka_unit_test(damaged)};

    return check_main(argc, argv, "postmortem_damage", tests);
}
