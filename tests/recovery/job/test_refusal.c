// SPDX-License-Identifier: GPL-3.0-or-later
//
// What an engine's author gets wrong, and what recoup_refusal() says to that. That it refuses just
// what the step refuses is checked at every step of the other tests (support_job.c).
#include "tests/check.h"

#include "tests/plain_memory.h"
#include "tests/recovery/support_job.h"

enum { SOURCE, SINK };

static const struct recoup_stage_spec stages[] = {{.parallelism = 4}, {.parallelism = 4}};
static const struct recoup_edge_spec edges[] = {{SOURCE, SINK, RECOUP_POINTWISE}};
static const struct recoup_coordinator_spec coordinators[] = {{SOURCE, true}};
static const struct recoup_graph graph = {.digest = {1},
                                          .n_stages = 2,
                                          .stages = stages,
                                          .n_edges = 1,
                                          .edges = edges,
                                          .n_coordinators = 1,
                                          .coordinators = coordinators};

static void refused(struct master *master, const struct recoup_event *event, const char *part)
{
    const char *refusal = recoup_refusal(master->job, event);

    assert_true(master_step_once(master, event) != 0);
    if (strstr(refusal, part) == NULL) {
        fail_msg("'%s' should say '%s'", refusal, part);
    }
}

static struct recoup_event finish(uint32_t stage, uint32_t subtask)
{
    struct recoup_event event = {.type = RECOUP_EVENT_SUBTASK_FINISHED};

    event.subtask_finished.stage = stage;
    event.subtask_finished.subtask = subtask;
    event.subtask_finished.attempt = UINT64_C(1) << 32 | 77;
    return event;
}

static void events_in_the_wrong_order(void **state)
{
    struct disk disk;
    struct master master;
    struct recoup_event event = finish(SOURCE, 0);
    struct recoup_event start = {.type = RECOUP_EVENT_START};

    (void)state;
    disk_init(&disk);
    master_init(&master, &disk, &graph, RECOUP_PROFILE_HARDENED);
    assert_int_equal(master_create(&master), 0);
    refused(&master, &event, "START must be the first");
    start.start.epoch = UINT64_MAX;
    refused(&master, &start, "less than UINT64_MAX");
    start.start.epoch = 1;
    master.hold_io = true;
    assert_int_equal(master_step_once(&master, &start), 0);
    refused(&master, &start, "START can be sent only once; each");
    refused(&master, &event, "wait for RECOVERED");
    master.hold_io = false;
    master_settle(&master);
    refused(&master, &event, "STAGE_INITIALIZED first");
    assert_int_equal(master_initialize(&master, SOURCE, 4), 0);
    assert_int_equal(master_step(&master, &event), 0);
    refused(&master, &event, "has already finished; report");
    master.hold_resets = true;
    assert_int_equal(master_fail(&master, SOURCE, 0, 1), 0);
    refused(&master, &event, "drop this event");
    event = (struct recoup_event){.type = RECOUP_EVENT_STOP};
    assert_int_equal(master_step(&master, &event), 0);
    refused(&master, &event, "only be destroyed");
    master_put_away(&master);
}

static void arguments_out_of_range(void **state)
{
    struct disk disk;
    struct master master;
    struct recoup_event event = finish(SOURCE, 4);
    struct recoup_event lost = {.type = RECOUP_EVENT_SUBTASKS_FAILED};

    (void)state;
    disk_init(&disk);
    master_init(&master, &disk, &graph, RECOUP_PROFILE_HARDENED);
    assert_int_equal(master_start(&master, 1), 0);
    assert_int_equal(master_initialize(&master, SOURCE, 4), 0);
    refused(&master, &event, "no such subtask");
    event.subtask_finished.stage = 2;
    refused(&master, &event, "no such stage");
    event = finish(SOURCE, 0);
    event.subtask_finished.payload_bytes = 1;
    refused(&master, &event, "payload is NULL");
    event.subtask_finished.payload_bytes = RECOUP_PAYLOAD_MAX + 1;
    refused(&master, &event, "RECOUP_PAYLOAD_MAX");
    refused(&master, &lost, "n_ranges is 0");
    lost.subtasks_failed.ranges = &(struct recoup_range){SOURCE, 3, 2};
    lost.subtasks_failed.n_ranges = 1;
    refused(&master, &lost, "beyond the last subtask");
    event = (struct recoup_event){.type = RECOUP_EVENT_STAGE_INITIALIZED};
    event.stage_initialized.parallelism = 4;
    refused(&master, &event, "already initialized,");
    event.stage_initialized.parallelism = 5;
    refused(&master, &event, "parallelism");
    event = (struct recoup_event){.type = RECOUP_EVENT_RESETS_DONE};
    refused(&master, &event, "no reset with this ID awaits confirmation; confirm each reset");
    event = (struct recoup_event){.type = RECOUP_EVENT_SNAPSHOT};
    refused(&master, &event, "this snapshot");
    event = (struct recoup_event){.type = RECOUP_EVENT_IO};
    refused(&master, &event, "operation once");
    event = (struct recoup_event){.type = (enum recoup_event_type)99};
    refused(&master, &event, "unknown event type;");
    assert_non_null(strstr(recoup_refusal(NULL, &event), "NULL"));
    master_put_away(&master);
}

static void check_creation(struct recoup_config *config, const char *part)
{
    struct recoup_job *job;
    const char *refusal = recoup_config_refusal(config);

    assert_int_equal(recoup_create(config, &job), RECOUP_EINVAL);
    if (strstr(refusal, part) == NULL) {
        fail_msg("'%s' should say '%s'", refusal, part);
    }
}

static void configurations(void **state)
{
    static const struct recoup_edge_spec backward[] = {{1, 0, RECOUP_POINTWISE}};
    static const struct recoup_edge_spec twice[] = {{0, 1, RECOUP_POINTWISE},
                                                    {0, 1, RECOUP_ALL_TO_ALL}};
    static const struct recoup_stage_spec empty[] = {{4, 0}, {0, 0}};
    struct recoup_graph wrong = graph;
    struct recoup_options options = {.recovery_enabled = true};
    struct recoup_config config = {.graph = &wrong, .options = &options};

    (void)state;
    check_creation(NULL, "NULL");
    check_creation(&config, "allocator");
    config.allocator = plain_memory();
    check_creation(&config, "recoup_options_init()");
    recoup_options_init(&options, RECOUP_PROFILE_HARDENED);
    options.recovery_enabled = true;
    config.storage.durable_at = RECOUP_DURABLE_AT_SYNC;
    check_creation(&config, "can_sync");
    config.storage.durable_at = RECOUP_DURABLE_AT_FLUSH;
    options.policy[RECOUP_POLICY_FENCING] = 2;
    check_creation(&config, "policy");
    options.policy[RECOUP_POLICY_FENCING] = 1;
    wrong.edges = backward;
    check_creation(&config, "topological order");
    wrong.edges = twice;
    wrong.n_edges = 2;
    check_creation(&config, "two edges");
    wrong.stages = empty;
    check_creation(&config, "parallelism_max");
}

// Why D10 has a commit replace an earlier one: both finishes are durable, but no recovery point
// covers the source's, so the next master runs the sink's subtask again.
static void what_is_durable_may_run_again(void **state)
{
    struct disk disk;
    struct master master;
    struct recoup_subtask sink;

    (void)state;
    disk_init(&disk);
    master_init(&master, &disk, &graph, RECOUP_PROFILE_HARDENED);
    master.options.snapshot_min_pause_ns = 1000 * SECOND;
    assert_int_equal(master_start(&master, 1), 0);
    assert_int_equal(master_initialize(&master, SOURCE, 4), 0);
    assert_int_equal(master_initialize(&master, SINK, 4), 0);
    master_finish_range(&master, SOURCE, 0, 2);
    assert_int_equal(master_finish(&master, SINK, 1), 0);
    master_advance(&master, master.now_ns + 5 * SECOND);
    assert_u64(master.durable, master.event);
    master_restart(&master, 2);
    master_report_held(&master);
    master_advance(&master, master.now_ns + 1000 * SECOND);
    assert_true(master.recovered);
    recoup_subtask(master.job, SINK, 1, &sink);
    assert_false(sink.finished);
    master_put_away(&master);
}

static const struct CMUnitTest tests[] = {
    cmocka_unit_test(events_in_the_wrong_order),
    cmocka_unit_test(arguments_out_of_range),
    cmocka_unit_test(configurations),
    cmocka_unit_test(what_is_durable_may_run_again),
};

int main(int argc, char **argv)
{
    return check_main(argc, argv, "recovery_refusal", tests);
}
