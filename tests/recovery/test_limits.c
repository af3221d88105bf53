// SPDX-License-Identifier: GPL-3.0-or-later
//
// Each limit of the interface, with the last value that is accepted and the first that is not.
#include "recovery/job.h"
#include "recovery/log/format.h"
#include "recovery/recorder.h"
#include "tests/check.h"
#include "tests/plain_memory.h"
#include "tests/recovery/support_job.h"

#define ACCEPTED "if creation fails"

struct setup {
    struct recoup_stage_spec stages[2];
    struct recoup_edge_spec edge;
    struct recoup_coordinator_spec coordinator;
    struct recoup_graph graph;
    struct recoup_options options;
    struct recoup_config config;
};

static void set_up(struct setup *s)
{
    *s = (struct setup){.stages = {{1, 0}, {0, 1}},
                        .edge = {0, 1, RECOUP_ALL_TO_ALL},
                        .coordinator = {1, true},
                        .graph = {{1}, 2, s->stages, 1, &s->edge, 1, &s->coordinator}};
    recoup_options_init(&s->options, RECOUP_PROFILE_HARDENED);
    s->options.recovery_enabled = true;
    s->config = (struct recoup_config){
        .graph = &s->graph, .options = &s->options, .allocator = plain_memory()};
    s->config.storage.durable_at = RECOUP_DURABLE_AT_FLUSH;
}

static void assert_judged(const struct recoup_config *config, const char *reason)
{
    struct recoup_job *job = (void *)config;

    if (strstr(recoup_config_refusal(config), reason) == NULL) {
        fail_msg("expected '%s', found '%s'", reason, recoup_config_refusal(config));
    }
    if (strcmp(reason, ACCEPTED) != 0) {
        assert_int_equal(recoup_create(config, &job), RECOUP_EINVAL);
        assert_null(job);
    }
}

#define ASSERT_LIMIT(s, member, good, bad, reason)                                                 \
    (set_up(&(s)), (s).member = (good), assert_judged(&(s).config, ACCEPTED), (s).member = (bad),  \
     assert_judged(&(s).config, reason))

static void limits_of_options(void **state)
{
    struct setup s;

    (void)state;
    ASSERT_LIMIT(s, options.snapshot_min_pause_ns, 0, -1, "snapshot_min_pause_ns");
    ASSERT_LIMIT(s, options.worker_recovery_timeout_ns, 0, -1, "worker_recovery_timeout_ns");
    ASSERT_LIMIT(s, options.worker_detection_ns, 0, -1, "worker_detection_ns");
    ASSERT_LIMIT(s, options.flush_interval_ns, 1, 0, "flush_interval_ns");
    ASSERT_LIMIT(s, options.write_buffer_bytes, 1, 0, "write_buffer_bytes");
    ASSERT_LIMIT(s, options.write_buffer_bytes, SIZE_MAX / 2, SIZE_MAX / 2 + 1, "write_buffer");
    for (unsigned i = 0; i < RECOUP_POLICY_COUNT; i++) {
        enum recoup_policy_kind kind = recoup_policy_info((enum recoup_policy)i)->kind;

        ASSERT_LIMIT(s, options.policy[i], 0, -1, "policy");
        if (kind == RECOUP_POLICY_BOOLEAN || kind == RECOUP_POLICY_CHOICE) {
            ASSERT_LIMIT(s, options.policy[i], 1, 2, "policy");
            ASSERT_LIMIT(s, options.policy[i], 1, 4, "policy");
        }
    }
    ASSERT_LIMIT(s, config.options, &s.options, NULL, "options is NULL");
    ASSERT_LIMIT(s, config.limits.opening_ns, 0, -1, "opening_ns");
    ASSERT_LIMIT(s, config.limits.accept_ns, 0, -1, "accept_ns");
    ASSERT_LIMIT(s, config.allocator.allocate, plain_allocate, NULL, "allocator");
    ASSERT_LIMIT(s, config.allocator.release, plain_release, NULL, "allocator");
    ASSERT_LIMIT(s, config.storage.durable_at, RECOUP_DURABLE_AT_FLUSH, 4, "not a value");
    ASSERT_LIMIT(s, config.storage.durable_at, RECOUP_DURABLE_AT_CLOSE, 0, "unset");
    ASSERT_LIMIT(s, config.storage.durable_at, RECOUP_DURABLE_AT_FLUSH, RECOUP_DURABLE_AT_SYNC,
                 "can_sync");
    assert_judged(NULL, "configuration is NULL");
    assert_int_equal(recoup_create(&s.config, NULL), RECOUP_EINVAL);
}

static void limits_of_the_graph(void **state)
{
    struct recoup_stage_spec *stages = calloc(RECOUP_STAGES_MAX + 1, sizeof *stages);
    struct recoup_coordinator_spec *many = calloc(RECOUP_STAGES_MAX + 1, sizeof *many);
    const uint32_t most = RECOUP_PARALLELISM_MAX;
    struct setup s;

    (void)state;
    ASSERT_LIMIT(s, config.graph, &s.graph, NULL, "graph is NULL");
    ASSERT_LIMIT(s, graph.n_stages, 2, 0, "no stage");
    ASSERT_LIMIT(s, graph.stages, s.stages, NULL, "no stage");
    ASSERT_LIMIT(s, stages[0].parallelism, 1, 0, "needs a parallelism");
    ASSERT_LIMIT(s, stages[0].parallelism, most, most + 1, "RECOUP_PARALLELISM_MAX");
    ASSERT_LIMIT(s, stages[1].parallelism_max, most, most + 1, "RECOUP_PARALLELISM_MAX");
    ASSERT_LIMIT(s, graph.edges, &s.edge, NULL, "edges is NULL");
    ASSERT_LIMIT(s, edge.consumer, 1, 2, "an edge refers");
    ASSERT_LIMIT(s, edge.producer, 0, 1, "topological");
    ASSERT_LIMIT(s, edge.exchange, RECOUP_POINTWISE, 2, "exchange");
    ASSERT_LIMIT(s, graph.coordinators, &s.coordinator, NULL, "coordinators is NULL");
    ASSERT_LIMIT(s, coordinator.stage, 1, 2, "a coordinator refers");
    assert_true(stages != NULL && many != NULL);
    for (uint32_t i = 0; i <= RECOUP_STAGES_MAX; i++) {
        stages[i].parallelism = 1;
    }
    s.graph =
        (struct recoup_graph){{1}, RECOUP_STAGES_MAX, stages, 0, NULL, RECOUP_STAGES_MAX, many};
    assert_judged(&s.config, ACCEPTED);
    s.graph.n_coordinators++;
    assert_judged(&s.config, "more coordinators");
    s.graph.n_stages++;
    assert_judged(&s.config, "more than RECOUP_STAGES_MAX");
    free(stages);
    free(many);
}

static void limits_of_records(void **state)
{
    struct recoup__snapshot snapshot = {RECOUP_SHUFFLE, "", 0};
    struct recoup__record record = {.type = RECOUP__RECORD_FINISHED};
    size_t size;

    (void)state;
    record.finished.snapshots = &snapshot;
    record.finished.n_snapshots = 1;
    assert_int_equal(recoup__record_size(&record, &size), 0);
    snapshot.size = RECOUP_EVENT_SIZE_MAX - (uint32_t)size;
    assert_int_equal(recoup__record_size(&record, &size), 0);
    snapshot.size++;
    assert_int_equal(recoup__record_size(&record, &size), RECOUP_ELIMIT);
    record.finished.n_snapshots = RECOUP__SNAPSHOTS_MAX + 1;
    assert_int_equal(recoup__record_size(&record, &size), RECOUP_ELIMIT);
    record = (struct recoup__record){RECOUP__RECORD_RESET, .reset = {&(struct recoup_range){0}, 1}};
    assert_int_equal(recoup__record_size(&record, &size), RECOUP_EINVAL);
    record.reset.n_ranges = RECOUP__RANGES_MAX + 1;
    assert_int_equal(recoup__record_size(&record, &size), RECOUP_ELIMIT);
    record = (struct recoup__record){RECOUP__RECORD_INCARNATION,
                                     .incarnation = {.n_files = RECOUP__FILES_MAX + 1}};
    assert_int_equal(recoup__record_size(&record, &size), RECOUP_ELIMIT);
}

static void limit_of_a_read(void **state)
{
    struct recoup_allocator allocator = plain_memory();
    struct recoup__memory memory;
    struct recoup__scanner scanner;

    (void)state;
    recoup__memory_init(&memory, &allocator);
    recoup__scanner_init(&scanner, &memory);
    recoup__scanner_begin(&scanner, &(struct recoup__format){0});
    assert_int_equal(recoup__scanner_feed(&scanner, "", UINT32_MAX / 2 + 1), RECOUP_ELIMIT);
    recoup__scanner_release(&scanner);
}

struct tape {
    uint8_t bytes[8192];
    size_t size;
};

static int keep(void *context, const void *bytes, size_t size)
{
    struct tape *tape = context;

    assert_true(size <= sizeof tape->bytes - tape->size);
    memcpy(tape->bytes + tape->size, bytes, size);
    tape->size += size;
    return 0;
}

// The replayer rejects a count that the rest of the entry could not hold. Here one list at a time
// fills the entry, with items of the smallest size.
static void recordings_of_dense_graphs_are_read(void **state)
{
    enum { N = 120 };
    struct recoup_stage_spec stages[N];
    struct recoup_edge_spec edges[N * 8];
    struct recoup_coordinator_spec coordinators[N * 8] = {{0}};

    (void)state;
    for (uint32_t i = 0; i < N * 8; i++) {
        stages[i % N] = (struct recoup_stage_spec){1, 0};
        edges[i] = (struct recoup_edge_spec){i % 60, 60 + i / 60, RECOUP_POINTWISE};
    }
    for (unsigned list = 0; list < 3; list++) {
        struct tape tape = {.size = 0};
        struct recoup_recorder recorder;
        struct recoup_replayer *replayer;
        struct recoup_replay replay;
        struct setup s;

        set_up(&s);
        s.graph = (struct recoup_graph){
            {1}, N, stages, list == 1 ? N * 8 : 0, edges, list == 2 ? N * 8 : 0, coordinators};
        assert_int_equal(recoup_recorder_init(&recorder, &s.config, keep, &tape), 0);
        recoup_recorder_release(&recorder);
        assert_int_equal(
            recoup_replayer_create(tape.bytes, tape.size, &s.config.allocator, &replayer, &replay),
            0);
        recoup_replayer_destroy(replayer);
    }
}

// Names that are not fenced parse as epoch 0, which is a valid epoch.
static void other_names_do_not_fence_the_first_epoch(void **state)
{
    struct master *master = *state;
    struct disk disk = {.files = {{.name = "notes.txt"}, {.name = "events.7"}}, .n = 2};
    struct setup s;

    set_up(&s);
    master_init(master, &disk, &s.graph, RECOUP_PROFILE_HARDENED);
    master->options.policy[RECOUP_POLICY_ON_GAP] = 0;
    assert_int_equal(master_start(master, 0), 0);
    assert_true(master->recovered && master->n_lost == 0);
    master_put_away(master);
}

static int discard(void *context, const void *bytes, size_t size)
{
    assert_true(context == NULL && bytes != NULL && size > 0);
    return 0;
}

// A running job with a snapshot and an operation pending.
static void start(struct master *master, struct disk *disk, struct setup *s)
{
    set_up(s);
    disk_init(disk);
    master_init(master, disk, &s->graph, RECOUP_PROFILE_HARDENED);
    assert_int_equal(master_start(master, 1), 0);
    master->hold_io = master->hold_snapshots = true;
    assert_int_equal(master_initialize(master, 0, 1), 0);
    assert_int_equal(master_initialize(master, 1, 1), 0);
    assert_int_equal(master_finish(master, 0, 0), 0);
    assert_true(master->busy && master->n_asked > 0);
}

// The recorder must not follow the pointers either.
static void a_missing_array_is_rejected_also_while_recording(void **state)
{
    struct master *master = *state;
    struct recoup_recorder recorder;
    struct recoup_update update;
    struct disk disk;
    struct setup s;

    start(master, &disk, &s);
    const char *const no_name[] = {NULL};
    const struct recoup_event events[] = {
        {RECOUP_EVENT_IO, .io = {.operation = master->io.io.operation, .n_names = 1}},
        {RECOUP_EVENT_IO, .io = {master->io.io.operation, .names = no_name, .n_names = 1}},
        {RECOUP_EVENT_SUBTASK_FINISHED, .subtask_finished = {.stage = 1, .payload_bytes = 1}},
        {RECOUP_EVENT_SUBTASKS_FAILED, .subtasks_failed = {NULL, 1}},
        {RECOUP_EVENT_SNAPSHOT,
         .snapshot = {master->asked[0].snapshot, master->asked[0].coordinator, .size = 1}},
        {RECOUP_EVENT_WORKER_REPORT, .worker_report = {0, NULL, 1}},
        {RECOUP_EVENT_ADOPTION, .adoption = {1, NULL, 1}},
    };
    assert_int_equal(recoup_recorder_init(&recorder, &s.config, discard, NULL), 0);
    for (size_t i = 0; i < sizeof events / sizeof events[0]; i++) {
        assert_int_equal(master_step(master, &events[i]), RECOUP_EINVAL);
        assert_int_equal(recoup_recorder_step(&recorder, master->job, 0, &events[i], &update),
                         RECOUP_EINVAL);
    }
    assert_int_equal(recoup_recorder_step(&recorder, NULL, 0, events, &update), RECOUP_EINVAL);
    assert_int_equal(recoup_recorder_step(&recorder, master->job, 0, NULL, &update), RECOUP_EINVAL);
    assert_int_equal(recoup_recorder_step(&recorder, master->job, 0, events, NULL), RECOUP_EINVAL);
    assert_true(recorder.steps == 0 && recorder.error == 0);
    recoup_recorder_release(&recorder);
    assert_int_equal(recorder.error, RECOUP_EMISUSE);
    assert_int_equal(recoup_recorder_init(&recorder, NULL, discard, NULL), RECOUP_EINVAL);
    assert_int_equal(recoup_recorder_init(&recorder, &s.config, NULL, NULL), RECOUP_EINVAL);
    assert_int_equal(recorder.error, RECOUP_EINVAL);
    master_put_away(master);
}

static void the_payload_has_a_limit(void **state)
{
    struct master *master = *state;
    void *payload = calloc(RECOUP_PAYLOAD_MAX + 1, 1);
    struct recoup_event event = {RECOUP_EVENT_SUBTASK_FINISHED,
                                 .subtask_finished = {.stage = 1, .payload = payload}};
    struct disk disk;
    struct setup s;

    start(master, &disk, &s);
    event.subtask_finished.payload_bytes = RECOUP_PAYLOAD_MAX + 1;
    assert_int_equal(master_step(master, &event), RECOUP_EINVAL);
    event.subtask_finished.payload_bytes = RECOUP_PAYLOAD_MAX;
    assert_int_equal(master_step(master, &event), 0);
    master_put_away(master);
    free(payload);
}

// Only builds without assertions get this far by themselves.
static void a_failed_internal_check_is_reported_once(void **state)
{
    static const char *const traces[] = {
        "protection lost RECOUP_EINTERNAL\n",
        "recovery failed RECOUP_EINTERNAL\nprotection lost RECOUP_EINTERNAL\n"};
    struct master *master = *state;

    for (unsigned recovers = 0; recovers < 2; recovers++) {
        struct recoup_stats stats;
        struct disk disk;
        struct setup s;

        start(master, &disk, &s);
        if (recovers == 1) {
            master_restart(master, 2);
        }
        master_clear_trace(master);
        assert_false(recoup__memory_broken(&master->job->memory));
        for (master->now_ns = 1; master->now_ns < 4; master->now_ns++) {
            assert_int_equal(master_timer(master), 0);
        }
        assert_text(master->trace, traces[recovers]);
        assert_int_equal(recoup_phase(master->job), RECOUP_PHASE_RUNNING);
        recoup_stats(master->job, &stats);
        assert_true(!stats.protected_now && stats.interruptions == 1 && stats.unprotected_ns == 2);
        master_put_away(master);
    }
}

static void every_phase_has_a_name(void **state)
{
    (void)state;
    assert_text(recoup_phase_name(RECOUP_PHASE_CREATED), "created");
    assert_text(recoup_phase_name(RECOUP_PHASE_STOPPED), "stopped");
    assert_text(recoup_phase_name(RECOUP_PHASE_STOPPED + 1), "unknown");
}

int main(int argc, char **argv)
{
    static struct master master; // too large for the stack
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(limits_of_options),
        cmocka_unit_test(limits_of_the_graph),
        cmocka_unit_test(limits_of_records),
        cmocka_unit_test(limit_of_a_read),
        cmocka_unit_test(recordings_of_dense_graphs_are_read),
        cmocka_unit_test_prestate(other_names_do_not_fence_the_first_epoch, &master),
        cmocka_unit_test_prestate(a_missing_array_is_rejected_also_while_recording, &master),
        cmocka_unit_test_prestate(the_payload_has_a_limit, &master),
        cmocka_unit_test_prestate(a_failed_internal_check_is_reported_once, &master),
        cmocka_unit_test(every_phase_has_a_name),
    };

    return check_main(argc, argv, "limits", tests);
}
