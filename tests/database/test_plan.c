// SPDX-License-Identifier: GPL-3.0-or-later
//
// Why a database rejects a sweep, as a message and as a reason that other messages can quote.
#include "check.h"

#include "database/parts.h"
#include "database/plan.h"

#define SWEEP_FILE RECOUP_SOURCE_DIR "/tests/loader/sweeps/text.yaml"
#define OTHER_MODEL                                                                                \
    " by Recoup 7.8.9 with model version 1, but this program has model version 2, "                \
    "which gives different results"

static bool write_plan(struct database *database, uint32_t seed, uint32_t model)
{
    const struct database_plan_options options = {.model = model, .shard = 1, .shards = 1};
    struct scenario_sweep sweep;
    struct database_plan plan;
    char text[128];
    int size = snprintf(text, sizeof(text), "version: 1\nname: s\nscenario: job.yaml\nseed: %u\n",
                        (unsigned)seed);

    assert_i64(scenario_sweep_parse(&sweep, SWEEP_FILE, text, (size_t)size), SCENARIO_OK);
    bool is_written = database_plan_write(&plan, database, &sweep, &options);

    database_plan_release(&plan);
    scenario_sweep_release(&sweep);
    return is_written;
}

static void each_refusal_has_its_reason(void **state)
{
    struct database database;

    (void)state;
    assert_true(database_open(&database, ":memory:", 0));
    assert_true(write_plan(&database, 1, 1));
    assert_i64(database_execute(&database, "UPDATE info SET recoup = '7.8.9'"), 0);
    assert_false(write_plan(&database, 2, 1));
    assert_text(
        util_text_string(&database.reason),
        "the database has a sweep 's' with 1 configuration that this file no longer has: its seed "
        "changed from 1 to 2");
    assert_false(write_plan(&database, 1, 2));
    assert_text(util_text_string(&database.reason), "the sweep 's' was started" OTHER_MODEL);
    assert_non_null(strstr(util_text_string(&database.message), "Finish it with"));
    assert_i64(database_execute(&database, "UPDATE plan SET state = 'done'"), 0);
    assert_false(write_plan(&database, 1, 2));
    assert_text(util_text_string(&database.message),
                ":memory:: the sweep 's' was run" OTHER_MODEL
                ". Run it again with another database or sweep name");
    assert_true(write_plan(&database, 1, 1));
    assert_text(util_text_string(&database.reason), "");
    database_close(&database);
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {cmocka_unit_test(each_refusal_has_its_reason)};

    return check_main(argc, argv, "plan", tests);
}
