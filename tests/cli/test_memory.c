// SPDX-License-Identifier: GPL-3.0-or-later
//
// Every command that simulates has a bound on the memory of a run. Without it, one wrong unit in a
// scenario takes the machine.
#define _XOPEN_SOURCE 700 // truncate
#include "check.h"

#include <unistd.h>

#include "support_program.h"

#define SMALL "'" RECOUP_BINARY_DIR "/tests/recoup_small' "
#define TINY "'" SUPPORT_SCENARIOS "tiny.yaml' "

// A job that takes some 50 MiB; the program is told that it may take 8.
static const char large[] = "version: 1\n"
                            "name: large\n"
                            "about: More subtasks than fit.\n"
                            "job:\n"
                            "  stages: [{name: work, parallelism: 200000, duration: 1 s}]\n"
                            "cluster: {workers: 1, slots: 1000}\n";

// As many slots as a scenario may have.
static const char slots[] = "version: 1\n"
                            "name: slots\n"
                            "about: More slots than fit.\n"
                            "job: {stages: [{name: work, parallelism: 1, duration: 1 s}]}\n"
                            "cluster: {workers: 1000000, slots: 1024}\n";
static const char trace[] =
    "version: 1\n"
    "name: trace\n"
    "about: A table that is too long.\n"
    "job:\n"
    "  stages: [{name: work, parallelism: 1, duration: {trace: long.csv, column: x}}]\n"
    "cluster: {workers: 1, slots: 1}\n";

static void expect(const char *command, int code, const char *words)
{
    struct support_program p;

    support_shell(&p, command);
    if (p.code != code || strstr(p.err, words) == NULL) {
        fail_msg("exit code %d of %s\n%s%s", p.code, command, p.out, p.err);
    }
    support_program_release(&p);
}

static void a_cluster_that_is_too_large_is_ended(void **state)
{
    char path[512];
    char command[2048];

    (void)state;
    support_write(support_file(path, "slots.yaml"), slots);
    (void)snprintf(command, sizeof(command), SMALL "run '%s'", path);
    expect(command, 7, "memory");
    (void)unlink(path);
}

// It is refused by its size: there is no memory to read it.
static void a_table_that_is_too_long_is_not_read(void **state)
{
    char path[512];
    char table[512];
    char command[2048];
    const char *bound = "ulimit -v 100000; ";

    (void)state;
#ifdef __SANITIZE_ADDRESS__
    bound = ""; // it reserves terabytes of addresses
#endif
    support_write(support_file(path, "trace.yaml"), trace);
    support_write(support_file(table, "long.csv"), "x\n");
    assert_int_equal(truncate(table, (off_t)1 << 30), 0);
    (void)snprintf(command, sizeof(command), "%s'" RECOUP_BINARY_DIR "/recoup' run '%s'", bound,
                   path);
    expect(command, 2, "exceeds the size limit of 64 MiB");
    (void)unlink(path);
    (void)unlink(table);
}

static void a_run_that_is_too_large_is_ended(void **state)
{
    static const char *const commands[] = {
        "run %s",       "run %s --runs 2",         "run %s --trace trace.json", "curve %s",
        "explain %s",   "check %s",                "bless %s --why x --dry-run",
        "diff %s " TINY, "diff " TINY "%s"};
    char path[512];

    (void)state;
    support_write(support_file(path, "large.yaml"), large);
    for (size_t i = 0; i < sizeof(commands) / sizeof(commands[0]); i++) {
        struct support_program p;
        char command[2048] = SMALL;
        char *at = strstr(commands[i], "%s");

        (void)snprintf(command + strlen(command), sizeof(command) - strlen(command), "%.*s'%s'%s",
                       (int)(at - commands[i]), commands[i], path, at + 2);
        support_shell(&p, command);
        if (p.code != 7 || (strstr(p.out, "memory") == NULL && strstr(p.err, "memory") == NULL)) {
            fail_msg("exit code %d of %s\n%s%s", p.code, command, p.out, p.err);
        }
        support_program_release(&p);
    }
    (void)unlink(path);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(a_run_that_is_too_large_is_ended),
    cmocka_unit_test(a_cluster_that_is_too_large_is_ended),
    cmocka_unit_test(a_table_that_is_too_long_is_not_read),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "memory", tests);
}
