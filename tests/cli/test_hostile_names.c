// SPDX-License-Identifier: GPL-3.0-or-later
//
// A file may be called anything. Whatever a command says of it, a terminal shows text, and a CI
// runner that reads the log finds no command in it.
#define _XOPEN_SOURCE 700
#include "check.h"

#include <unistd.h>

#include "support_program.h"

#define CALL(...) (&(const struct support_call){.arguments = {__VA_ARGS__}})
#define HOSTILE "a\n::error title=x::y ##[error]z ##vso[task]\033[31m"

static char scenario[512];
static char broken[512];
static char missing[512];
static char configuration[512];

static int prepare(void **state)
{
    char *content = support_content(SUPPORT_SCENARIOS "tiny.yaml");

    (void)state;
    assert_non_null(content);
    support_file(scenario, HOSTILE ".yaml");
    support_file(broken, HOSTILE ".broken.yaml");
    support_file(missing, HOSTILE ".missing.yaml");
    support_write(scenario, content);
    support_write(broken, "version: 1\njob: ##[error]x\n::warning::x\n");
    support_file(configuration, HOSTILE ".flink.yaml");
    support_write(configuration, "execution.batch.job-recovery.enabled: true\n"
                                 "# recoup: allow NO-HA until 2999-01-01, ##[error]x\n"
                                 "high-availability.storageDir: \"::error::x\\n::error::y\"\n");
    free(content);
    return 0;
}

static int clean(void **state)
{
    (void)state;
    return unlink(scenario) != 0 || unlink(broken) != 0 || unlink(configuration) != 0;
}

static void assert_harmless(const char *text)
{
    assert_null(strstr(text, "##["));
    assert_null(strstr(text, "##vso["));
    assert_null(strchr(text, '\033'));
    for (const char *line = text; line != NULL; line = strchr(line, '\n')) {
        line += strspn(line, " \n");
        assert_true(strncmp(line, "::", 2) != 0);
    }
}

// Both streams; and the command did say something.
static void assert_call(const struct support_call *call)
{
    struct support_program p;

    support_program_call(&p, call);
    assert_harmless(p.out);
    assert_harmless(p.err);
    assert_true(strlen(p.out) + strlen(p.err) > 0);
    support_program_release(&p);
}

static void commands_about_one_scenario(void **state)
{
    (void)state;
    assert_call(CALL("run", scenario));
    assert_call(CALL("run", scenario, "--format", "json"));
    assert_call(CALL("run", scenario, "--runs", "2"));
    assert_call(CALL("run", broken));
    assert_call(CALL("run", missing));
    assert_call(CALL("run", scenario, "--trace", scenario));
    assert_call(CALL("run", scenario, "--set", "##[error]x=::y"));
    assert_call(CALL("curve", scenario, "--points", "2"));
    assert_call(CALL("lint", scenario));
    assert_call(CALL("lint", scenario, "--verbose"));
    assert_call(CALL("explain", scenario));
    assert_call(CALL("explain", scenario, "--event", "3"));
    assert_call(CALL("diff", scenario, scenario));
    assert_call(CALL("diff", scenario, missing));
    assert_call(CALL(scenario));
    assert_call(CALL("help", HOSTILE));
    assert_call(CALL(HOSTILE));
    assert_call(CALL("run", "--" HOSTILE));
}

static void commands_about_many(void **state)
{
    (void)state;
    assert_call(CALL("check", scenario, broken));
    assert_call(CALL("check", scenario, broken, "--strict"));
    assert_call(CALL("check", scenario, broken, "--tap"));
    assert_call(CALL("check", scenario, broken, "--format", "json"));
    assert_call(CALL("check", missing));
    assert_call(CALL("bless", scenario, broken, "--dry-run"));
}

static void commands_about_a_configuration(void **state)
{
    (void)state;
    assert_call(CALL("lint", "--config", configuration));
    assert_call(CALL("advise", "--config", configuration));
    assert_call(CALL("run", scenario, "--config", configuration));
}

// GitHub's own commands are made for what fails, and the name is an argument in them.
static void an_annotation_is_one_command(void **state)
{
    struct support_program p;
    const char *at;

    (void)state;
    support_program_call(&p, &(const struct support_call){.arguments = {"check", broken},
                                                          .environment = {"GITHUB_ACTIONS=true"}});
    at = strstr(p.err, "::error file=");
    assert_non_null(at);
    assert_null(strstr(at + 1, "\n::"));
    assert_non_null(strstr(at, "%0A%3A%3Aerror title=x"));
    support_program_release(&p);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(commands_about_one_scenario),
    cmocka_unit_test(commands_about_many),
    cmocka_unit_test(commands_about_a_configuration),
    cmocka_unit_test(an_annotation_is_one_command),
};

int main(int argc, char **argv)
{
    (void)argc;
    (void)argv;
    return cmocka_run_group_tests_name("cli_hostile_names", tests, prepare, clean) == 0 ? 0 : 1;
}
