// SPDX-License-Identifier: GPL-3.0-or-later
//
// A new policy at its default leaves no trace in a scenario's key or a recording. The test links
// with --wrap, so that partitions.release-recovered counts as new.
#include "check.h"

#include "loader/scenario.h"
#include "recovery/job.h"
#include "recovery/recorder.h"
#include "tests/plain_memory.h"
#include "util/text.h"

#define POLICY RECOUP_POLICY_RELEASE_RECOVERED
#define KEY "recoup.partitions.release-recovered"

uint32_t __wrap_recoup__policies_always_stored(void);

uint32_t __wrap_recoup__policies_always_stored(void)
{
    return POLICY;
}

static bool is_in_key(const char *profile, const char *config)
{
    struct util_text text = {0};
    struct scenario scenario;
    bool is_listed = false;

    util_text_format(&text,
                     "version: 1\nname: job\nprofile: %s\nconfig: {%s}\n"
                     "job: {stages: [{name: a, parallelism: 1, duration: 1 s}]}\n"
                     "cluster: {workers: 1, slots: 1}\n",
                     profile, config);
    assert_int_equal(scenario_parse(&scenario, "job.yaml", text.data, text.size, NULL), 0);
    for (uint32_t i = 0; i < scenario.n_values; i++) {
        is_listed = is_listed || strcmp(scenario.values[i].path, "config." KEY) == 0;
    }
    assert_true(is_listed);
    assert_non_null(strstr(scenario.canonical, "recoup.partitions.release-after"));
    bool is_found = strstr(scenario.canonical, KEY) != NULL;
    scenario_release(&scenario);
    util_text_release(&text);
    return is_found;
}

static void only_another_value_changes_the_key(void **state)
{
    (void)state;
    assert_false(is_in_key("flink-1.20", ""));
    assert_false(is_in_key("hardened", ""));
    assert_false(is_in_key("hardened", KEY ": true"));
    assert_true(is_in_key("hardened", KEY ": false"));
    assert_true(is_in_key("flink-1.20", KEY ": true"));
}

static int append(void *context, const void *bytes, size_t size)
{
    util_text_bytes(context, bytes, size);
    return 0;
}

// Checks that the value is replayed. Returns the size of the recording.
static size_t record_and_replay(int64_t value)
{
    static const struct recoup_stage_spec stage = {.parallelism = 4};
    static const struct recoup_graph graph = {.n_stages = 1, .stages = &stage};
    struct recoup_options options;
    struct recoup_config config = {.graph = &graph,
                                   .options = &options,
                                   .storage = {.durable_at = RECOUP_DURABLE_AT_FLUSH},
                                   .allocator = plain_memory()};
    struct util_text bytes = {0};
    struct recoup_recorder recorder;
    struct recoup_replayer *replayer;
    struct recoup_replay end;

    recoup_options_init(&options, RECOUP_PROFILE_FLINK_1_20);
    options.policy[POLICY] = value;
    assert_int_equal(recoup_recorder_init(&recorder, &config, append, &bytes), 0);
    size_t size = bytes.size;
    assert_int_equal(recoup_replayer_create(bytes.data, size, &config.allocator, &replayer, &end),
                     0);
    assert_memory_equal(recoup_replayer_job(replayer)->options.policy, options.policy,
                        sizeof(options.policy));
    recoup_replayer_destroy(replayer);
    recoup_recorder_release(&recorder);
    util_text_release(&bytes);
    return size;
}

static void a_recording_may_lack_the_policy(void **state)
{
    (void)state;
    assert_int_equal(record_and_replay(0) + 1, record_and_replay(1));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(only_another_value_changes_the_key),
        cmocka_unit_test(a_recording_may_lack_the_policy),
    };

    return check_main(argc, argv, "new_policy", tests);
}
