// SPDX-License-Identifier: GPL-3.0-or-later
//
// The parts of a job's identity that no command can show: the date, and what the texts omit.
#include "check.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "database/job_identity.h"
#include "database/public_text.h"
#include "util/allocate.h"

#define JOB                                                                                        \
    "version: 1\nname: job\nprofile: flink-1.20\ncluster: {workers: 1, slots: 1}\n"                \
    "job: {stages: [{name: a, parallelism: 1, duration: 1 min}]}\n"                                \
    "# recoup: allow KAFKA-OFFSETS until 2027-03-01, a test\n"

static const char script[] =
    "SET 'my.login' = 'HIDDEN'; SET my.user = HIDDEN too;\n"
    "/* it's HIDDEN */ -- HIDDEN\n"
    "CREATE TABLE t (id INT, PRIMARY KEY (id) NOT ENFORCED) WITH ('password' = 'HID''DEN;',\n"
    "  'url' = 'jdbc:mysql://me:HIDDEN@db/x?pwd=HIDDEN', 'driver' = 'a;password=HIDDEN',\n"
    "  'connector' = 'KEPT1'); TRUNCATE TABLE KEPT2; -- recoup: allow KEPT3\n"
    "INSERT INTO t /*+ OPTIONS('token' = 'HIDDEN', 'mode' = 'KEPT4') */ SELECT KEPT5 FROM u;";

static const char manifest[] = "image: KEPT1 # HIDDEN\n"
                               "env:\n"
                               "- name: A\n"
                               "  value: HIDDEN\n"
                               "  # recoup: allow KEPT2\n"
                               "jar: https://me:HIDDEN@host/KEPT3.jar?sig=HIDDEN\n"
                               "pin: |\n"
                               "  HIDDEN\n"
                               "args: [KEPT4, --password=HIDDEN]\n"
                               "command: KEPT5 -Dmy.login=HIDDEN";

static void identify(const char *today, char identity[DATABASE_KEY_SIZE])
{
    struct scenario_overrides overrides = {0};
    struct scenario scenario;

    (void)snprintf(overrides.today, sizeof(overrides.today), "%s", today);
    assert_i64(scenario_parse(&scenario, "job.yaml", JOB, strlen(JOB), &overrides), SCENARIO_OK);
    database_job_identity(&scenario, identity);
    scenario_release(&scenario);
}

static void the_identity_changes_when_a_comment_expires(void **state)
{
    char first[DATABASE_KEY_SIZE], last[DATABASE_KEY_SIZE], expired[DATABASE_KEY_SIZE];

    (void)state;
    identify("2027-01-01", first);
    identify("2027-03-01", last);
    identify("2027-03-02", expired);
    assert_text(last, first);
    assert_string_not_equal(expired, first);
}

// Appends the public part of the first `size` bytes of a text.
static void add_public(const char *whole, size_t size, struct util_text *out)
{
    char *text = util_strndup(whole, size);
    const struct config_include file = {"file", text, size, NULL};
    const struct config config = {.script.text = whole == script ? text : NULL};

    database_public_config(&config, &file, out);
    free(text);
}

static void secrets_are_omitted_and_the_rest_is_kept(void **state)
{
    static const char *const texts[] = {script, manifest};

    (void)state;
    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        struct util_text out = {0};

        add_public(texts[i], strlen(texts[i]), &out);
        assert_null(strstr(util_text_string(&out), "HID"));
        assert_null(strstr(util_text_string(&out), "DEN"));
        for (char word[] = "KEPT1"; word[4] <= '5'; word[4]++) {
            assert_non_null(strstr(util_text_string(&out), word));
        }
        util_text_release(&out);
    }
}

// A file can end within a literal, a comment or a name.
static void a_text_may_end_anywhere(void **state)
{
    static const char *const texts[] = {script, manifest};

    (void)state;
    for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
        for (size_t size = 1; size < strlen(texts[i]); size++) {
            struct util_text out = {0};

            add_public(texts[i], size, &out);
            assert_i64(util_text_string(&out)[0], texts[i][0]);
            util_text_release(&out);
        }
    }
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_identity_changes_when_a_comment_expires),
        cmocka_unit_test(secrets_are_omitted_and_the_rest_is_kept),
        cmocka_unit_test(a_text_may_end_anywhere),
    };

    return check_main(argc, argv, "job_identity", tests);
}
