// SPDX-License-Identifier: GPL-3.0-or-later
//
// What comes through a pipe as /dev/fd/N or /dev/stdin, as a shell's <(command) does, is read as
// often as a file: by a run, by many runs, and beside a configuration of its own.
#include "check.h"
#include "cli/support_program.h"

#define TINY SUPPORT_SCENARIOS "tiny.yaml"

static void assert_ends(const char *arguments, int code, const char *out, const char *err)
{
    struct support_program p;
    char command[2048];

    (void)snprintf(command, sizeof(command), "cat '" TINY "' | '" RECOUP_BINARY_DIR "/recoup' %s",
                   arguments);
    support_shell(&p, command);
    assert_code(&p, code);
    assert_has(p.out, out);
    assert_has(p.err, err);
    support_program_release(&p);
}

static void a_pipe_is_read_as_often_as_a_file(void **state)
{
    (void)state;
    assert_ends("run /dev/stdin", 0, "tiny finished ", "");
    assert_ends("run /proc/self/fd/0", 0, "tiny finished ", "");
    assert_ends("run /dev/fd/0 --runs 3", 0, "0 of 3 runs", "");
    assert_ends("diff /dev/stdin '" TINY "'", 0, "equal: ", "");
    assert_ends("advise /dev/stdin", 0, "After one failure", "");
}

// A pipe with a name is read once: by the command, and not by what looks at kinds of files.
static void a_named_pipe_is_left_to_the_command(void **state)
{
    struct support_program p;
    char path[512];
    char command[2048];

    (void)state;
    (void)snprintf(command, sizeof(command),
                   "mkfifo '%s' && (cat '" TINY "' > '%s' &) && timeout 20 '" RECOUP_BINARY_DIR
                   "/recoup' run '%s'",
                   support_file(path, "pipe"), path, path);
    support_shell(&p, command);
    assert_code(&p, 0);
    assert_has(p.out, "tiny finished ");
    support_program_release(&p);
    (void)snprintf(command, sizeof(command),
                   "timeout 20 '" RECOUP_BINARY_DIR "/recoup' run --runs 3 '%s'", path);
    support_shell(&p, command);
    assert_code(&p, 2);
    assert_has(p.err, "pipe can be read only once, but each run reads the scenario");
    support_program_release(&p);
}

static void what_cannot_be_kept_is_told(void **state)
{
    struct support_program p;

    (void)state;
    support_shell(&p, "trap '' XFSZ; ulimit -f 100; "
                      "head -c 3000000 /dev/zero | '" RECOUP_BINARY_DIR "/recoup' run /dev/stdin");
    assert_code(&p, 7);
    assert_has(p.err, "cannot buffer the input from /dev/stdin: File too large; save it as a file");
    support_program_release(&p);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pipe_is_read_as_often_as_a_file),
        cmocka_unit_test(a_named_pipe_is_left_to_the_command),
        cmocka_unit_test(what_cannot_be_kept_is_told),
    };

    return check_main(argc, argv, "cli_pipes", tests);
}
