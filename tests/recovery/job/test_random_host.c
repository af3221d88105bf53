// SPDX-License-Identifier: GPL-3.0-or-later
//
// Seeded hosts drive the whole interface: any policies and limits, every event in any order,
// invalid events, storage errors, damaged files, and a former master that has not noticed its
// successor. A run's fingerprint covers everything that a host can observe.
//
// After an intended change of behaviour, update FINGERPRINT. To find the runs that changed, compare
// the output of `recovery_job_test_random_host --list` before and after.
#include <xxhash.h>

#include "recovery/bytes.h"
#include "recovery/idle.h"
#include "recovery/imitation.h"
#include "recovery/log/format.h"
#include "recovery/padding.h"
#include "recovery/recorder.h"
#include "recovery/recorder_format.h"
#include "tests/check.h"
#include "tests/plain_memory.h"
#include "tests/recovery/support_job.h"

#define FINGERPRINT UINT64_C(0x09a21b1a2ab732b0)
#define MILLISECOND (SECOND / 1000)
#define COUNT(array) ((uint32_t)(sizeof(array) / sizeof((array)[0])))
#define PICK(world, ...)                                                                           \
    ((const int64_t[]){__VA_ARGS__}[draw(world, COUNT(((const int64_t[]){__VA_ARGS__})))])

enum { RUNS = 1200, TURNS = 500, STAGES_MAX = 5, MOVES_MAX = 16, DATA_MAX = 20000 };
enum { RECORDING_MAX = 1 << 25 };

struct life { // of one master
    struct master master;
    struct recoup_recorder recorder;
    bool is_recorded;
    size_t recording_size;
    uint8_t recording[RECORDING_MAX];
};

struct world {
    uint64_t seed, random, fingerprint;
    uint64_t recordings; // their fingerprint
    struct recoup_stage_spec stages[STAGES_MAX];
    struct recoup_edge_spec edges[STAGES_MAX * STAGES_MAX];
    uint32_t outputs[STAGES_MAX * STAGES_MAX];
    struct recoup_coordinator_spec coordinators[STAGES_MAX * 2];
    struct recoup_graph graph;
    struct recoup_options options;
    struct recoup_storage storage;
    struct recoup_limits limits;
    uint32_t workers, padding_bytes, data_max;
    uint32_t error_percent, damage_percent;
    bool imitates;
    uint32_t weights[MOVES_MAX];
    uint32_t outage; // operations that will fail
    struct disk disk;
    uint64_t epoch;
    int64_t now_ns;
    struct life *leader, *former;

    bool records;
    unsigned allocations;        // in steps, of all masters
    unsigned failing_allocation; // UINT32_MAX: none
    bool was_deferred;           // a step met that failure, and succeeded
    uint64_t actions_seen;       // one bit per type
};

// At most one call per expression: compilers evaluate operands in different orders.
static uint32_t draw(struct world *w, uint32_t n)
{
    w->random = w->random * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (uint32_t)((w->random >> 33) % n);
}

static bool chance(struct world *w, uint32_t percent)
{
    return draw(w, 100) < percent;
}

static uint64_t mix(uint64_t hash, const uint64_t *values, uint32_t n)
{
    for (uint32_t i = 0; i < n; i++) {
        hash = (hash ^ values[i]) * UINT64_C(0x9e3779b97f4a7c15);
        hash ^= hash >> 29;
    }
    return hash;
}

#define MIX(hash, ...)                                                                             \
    mix(hash, (const uint64_t[]){__VA_ARGS__}, COUNT(((const uint64_t[]){__VA_ARGS__})))

// --- observations -------------------------------------------------------------------------------

static uint64_t mix_stats(uint64_t hash, const struct recoup_job *job)
{
    struct recoup_stats s;

    recoup_stats(job, &s);
    return MIX(hash, s.protected_now, (uint64_t)s.protection_since_ns, (uint64_t)s.unprotected_ns,
               s.interruptions, s.events_accepted, s.events_durable, s.events_dropped,
               s.bytes_appended, s.bytes_waiting, s.appends, s.flushes, s.syncs, s.files,
               s.snapshots, s.snapshot_bytes, s.recovery_point_event,
               (uint64_t)s.oldest_not_durable_ns, s.events_replayed, s.replay_bytes,
               s.records_damaged, s.finished_recovered, recoup__job_overflows(job));
}

// Includes the stage and the subtasks just past the end.
static uint64_t mix_state(uint64_t hash, const struct recoup_job *job, uint32_t n_stages)
{
    uint8_t state[16];

    recoup_state_hash(job, state);
    hash = XXH3_64bits_withSeed(state, sizeof state, hash);
    for (uint32_t s = 0; s <= n_stages; s++) {
        struct recoup_stage stage;

        recoup_stage(job, s, &stage);
        hash = MIX(hash, stage.parallelism, stage.finished, stage.initialized);
        for (uint32_t i = 0; i <= stage.parallelism; i++) {
            struct recoup_subtask t;

            recoup_subtask(job, s, i, &t);
            hash = MIX(hash, t.finished, t.resetting, t.available, t.attempt, t.worker, t.bytes,
                       XXH3_64bits(t.payload, t.payload_bytes));
        }
    }
    return hash;
}

// recoup_update_hash() cannot read the data of a padded APPEND.
static uint64_t mix_update(uint64_t hash, const struct recoup_update *update, bool is_padded)
{
    for (uint32_t i = 0; i < update->n_actions; i++) {
        struct recoup_action action = update->actions[i];

        if (is_padded && action.type == RECOUP_ACTION_APPEND) {
            const struct recoup__padded *padded = action.io.data;

            action.io.data = padded->bytes;
            action.io.size = 0;
            for (uint32_t k = 0; k < padded->n_runs; k++) {
                action.io.size += padded->runs[k].bytes;
            }
            hash = MIX(hash, update->actions[i].io.size);
        }
        hash = MIX(hash, recoup_update_hash(&(struct recoup_update){&action, 1, 0}));
    }
    return MIX(hash, update->event);
}

// The simulator does not copy idle memory, so its content must not matter.
static void overwrite_idle_memory(struct world *w, const struct recoup_job *job)
{
    struct recoup__idle idle[RECOUP__IDLE_MAX];
    uint32_t n = recoup__job_idle(job, idle);

    for (uint32_t i = 0; i < n && w->imitates; i++) {
        memset((void *)idle[i].start, 0xee, idle[i].bytes);
    }
}

static int step(struct master *master, const struct recoup_event *event,
                struct recoup_update *update)
{
    struct world *w = master->context;
    struct life *life = (struct life *)master;
    unsigned before = master->allocations;
    bool may_fail = w->failing_allocation != UINT32_MAX && w->failing_allocation >= w->allocations;

    master->allocation_fails =
        may_fail ? before + w->failing_allocation - w->allocations : UINT32_MAX;
    int code = life->is_recorded ? recoup_recorder_step(&life->recorder, master->job,
                                                        master->now_ns, event, update)
                                 : recoup_step(master->job, master->now_ns, event, update);
    w->allocations += master->allocations - before;
    bool has_failed = may_fail && w->allocations > w->failing_allocation;
    master->allocation_fails = has_failed ? master->allocation_fails : UINT32_MAX;
    assert_true(code == 0 || update->n_actions == 0);
    if (code == RECOUP_ENOMEM) {
        assert_true(has_failed);
        return code;
    }
    w->was_deferred = w->was_deferred || has_failed;
    for (uint32_t i = 0; i < update->n_actions; i++) {
        w->actions_seen |= UINT64_C(1) << update->actions[i].type;
    }
    w->fingerprint = mix_update(w->fingerprint, update, master->padded);
    w->fingerprint = MIX(w->fingerprint, (uint64_t)code, (uint64_t)recoup_deadline(master->job),
                         recoup_phase(master->job));
    w->fingerprint = mix_stats(w->fingerprint, master->job);
    if (update->n_actions > 0 &&
        update->actions[update->n_actions - 1].type > RECOUP_ACTION_REMOVE) {
        w->fingerprint = mix_state(w->fingerprint, master->job, w->graph.n_stages);
    }
    overwrite_idle_memory(w, master->job);
    return code;
}

// --- recordings ---------------------------------------------------------------------------------

static int keep_recording(void *context, const void *bytes, size_t size)
{
    struct life *life = context;

    assert_true(size <= RECORDING_MAX - life->recording_size);
    memcpy(life->recording + life->recording_size, bytes, size);
    life->recording_size += size;
    return 0;
}

enum forgery { OTHER_KIND, LONGER_HEAD, SHORTER_HEAD, OTHER_BYTE };

static void forge(uint8_t *entry, enum forgery forgery, uint32_t random)
{
    static const uint8_t bytes[] = {0, 2, 2, 3, 8, 15};
    uint32_t head_size = recoup__get32(entry + 1);

    if (forgery == OTHER_KIND) {
        entry[0] = (uint8_t)((entry[0] + 1 + random % 4) % 5);
    } else if (forgery == OTHER_BYTE) {
        entry[RECOUP__ENTRY_PREFIX + random % head_size] = bytes[(random >> 16) % COUNT(bytes)];
    } else {
        recoup__put32(entry + 1, forgery == LONGER_HEAD ? head_size + 1 : random % head_size);
    }
}

// Ends the recording with a forged entry whose checksum is right. Returns that entry's offset.
static size_t end_with_forgery(struct life *life, enum forgery forgery, uint64_t random)
{
    uint64_t chain = RECOUP_RECORDING_VERSION;
    uint64_t n = random % 4 == 0 ? 0 : random / 4 % (1 + 2 * life->recorder.steps) % 200;

    for (uint8_t *entry = life->recording + RECOUP__RECORDING_START;; n--) {
        if (n == 0) {
            forge(entry, forgery, (uint32_t)(random >> 32));
        }
        uint8_t *head = entry + RECOUP__ENTRY_PREFIX;
        uint32_t head_size = recoup__get32(entry + 1), size = recoup__get32(entry + 5);
        chain = recoup__entry_chain(chain, entry, head, head_size, head + head_size, size);
        uint8_t *end = recoup__put32(head + head_size + size, (uint32_t)chain);
        if (n == 0) {
            life->recording_size = (size_t)(end - life->recording);
            return (size_t)(entry - life->recording);
        }
        entry = end;
    }
}

static void check_forged_recording(struct world *w, struct life *life)
{
    struct recoup_allocator allocator = master_config(&life->master).allocator;
    uint64_t random = MIX(w->seed, life->master.epoch);
    enum forgery forgery = random % 5 < OTHER_BYTE ? (enum forgery)(random % 5) : OTHER_BYTE;
    size_t offset = end_with_forgery(life, forgery, MIX(random, 1));
    struct recoup_replayer *replayer;
    struct recoup_replay replay;
    int code = recoup_replayer_create(life->recording, life->recording_size, &allocator, &replayer,
                                      &replay);

    assert_int_equal(replayer == NULL, code != 0);
    while (code == 0 && recoup_replayer_next(replayer, &replay)) {
        assert_true(replay.offset <= offset);
    }
    if (forgery != OTHER_BYTE) { // which may leave a valid entry
        assert_int_equal(replay.verdict, RECOUP_REPLAY_DAMAGED);
        assert_true(code != 0 ? offset == RECOUP__RECORDING_START : replay.offset == offset);
    }
    w->recordings = MIX(w->recordings, (uint64_t)code, replay.verdict, replay.offset, replay.step);
    assert_false(code == 0 && recoup_replayer_next(replayer, &replay));
    recoup_replayer_destroy(replayer);
}

static void check_recording(struct world *w, struct life *life)
{
    struct recoup_allocator allocator = master_config(&life->master).allocator;
    struct recoup_replayer *replayer;
    struct recoup_replay replay;
    uint64_t steps = 0;

    assert_int_equal(life->recorder.error, 0);
    assert_u64(life->recorder.offset, life->recording_size);
    assert_int_equal(recoup_replayer_create(life->recording, life->recording_size, &allocator,
                                            &replayer, &replay),
                     0);
    while (recoup_replayer_next(replayer, &replay)) {
        assert_int_equal(replay.checked, replay.code != RECOUP_ENOMEM);
        assert_u64(replay.step, ++steps);
        w->recordings = MIX(w->recordings, replay.offset, (uint64_t)replay.now_ns,
                            (uint64_t)replay.code, replay.event->type);
    }
    if (replay.verdict != RECOUP_REPLAY_END) {
        fail_msg("seed %" PRIu64 ", step %" PRIu64 ": %s", w->seed, replay.step, replay.text);
    }
    assert_u64(steps, life->recorder.steps);
    assert_u64(mix_state(0, recoup_replayer_job(replayer), w->graph.n_stages),
               mix_state(0, life->master.job, w->graph.n_stages));
    w->recordings = XXH3_64bits_withSeed(life->recording, life->recording_size, w->recordings);
    recoup_replayer_destroy(replayer);
}

// --- configurations -----------------------------------------------------------------------------

static void draw_graph(struct world *w)
{
    struct recoup_graph *graph = &w->graph;
    uint32_t width_max = (uint32_t)PICK(w, 2, 2, 2, 4, 4, 4, 4, 4, 4, 9, 9, 9, 9, 20, 40, 200);

    *graph = (struct recoup_graph){
        .digest = {7}, .stages = w->stages, .edges = w->edges, .coordinators = w->coordinators};
    graph->n_stages = 1 + draw(w, STAGES_MAX);
    for (uint32_t s = 0; s < graph->n_stages; s++) {
        uint32_t width = 1 + draw(w, width_max);

        w->stages[s] = (struct recoup_stage_spec){chance(w, 30) ? 0 : width, width};
        for (uint32_t p = 0; p < s; p++) {
            if (chance(w, p + 1 == s ? 75 : 35)) {
                w->edges[graph->n_edges++] = (struct recoup_edge_spec){
                    p, s, chance(w, 50) ? RECOUP_POINTWISE : RECOUP_ALL_TO_ALL};
            }
        }
        for (int64_t c = PICK(w, 0, 0, 0, 1, 1, 2); c > 0; c--) {
            w->coordinators[graph->n_coordinators++] =
                (struct recoup_coordinator_spec){s, chance(w, 80)};
        }
    }
}

static void flip_policy(struct world *w, enum recoup_policy policy)
{
    const struct recoup_policy_info *info = recoup_policy_info(policy);
    int64_t *value = &w->options.policy[policy];

    *value = *value == info->flink ? info->hardened : info->flink;
}

static void draw_options(struct world *w)
{
    struct recoup_options *options = &w->options;
    uint32_t flipped_percent = (uint32_t)PICK(w, 0, 0, 10, 40);

    recoup_options_init(options,
                        chance(w, 65) ? RECOUP_PROFILE_HARDENED : RECOUP_PROFILE_FLINK_1_20);
    for (unsigned i = 0; i < RECOUP_POLICY_COUNT; i++) {
        if (chance(w, flipped_percent)) {
            flip_policy(w, (enum recoup_policy)i);
        }
    }
    if (options->policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT] != 0) {
        options->policy[RECOUP_POLICY_SNAPSHOT_TIMEOUT] = PICK(w, 1, 100, 5000) * MILLISECOND;
    }
    options->recovery_enabled = chance(w, 97);
    options->snapshot_min_pause_ns = PICK(w, 0, 100, 1000, 60000) * MILLISECOND;
    options->worker_recovery_timeout_ns = PICK(w, 0, 100, 1000, 30000) * MILLISECOND;
    options->worker_detection_ns = PICK(w, 0, 1000, 50000) * MILLISECOND;
    options->flush_interval_ns = PICK(w, 1, 100, 1000) * MILLISECOND;
    options->write_buffer_bytes = (uint64_t)PICK(w, 1, 8, 50, 64, 200, 1000, 8000);
    w->storage.durable_at = (enum recoup_durable_at)((draw(w, 3) + 2) % 3 + 1); // flush first
    w->storage.can_sync = chance(w, 70) || w->storage.durable_at == RECOUP_DURABLE_AT_SYNC;
    w->storage.create_exclusive = chance(w, 80);
    w->storage.list_consistent = chance(w, 80);
    w->limits.waiting_bytes = (uint64_t)PICK(w, 0, 0, 0, 400, 1500, 6000);
    w->limits.read_bytes = (uint32_t)PICK(w, 0, 0, 4096, 500, 128, 61);
    w->limits.opening_ns = PICK(w, 0, 0, 1, 700) * MILLISECOND;
    w->limits.accept_ns = PICK(w, 0, 0, 100, 2000) * MILLISECOND;
}

// --- masters ------------------------------------------------------------------------------------

static uint32_t padded_length(void *context, const struct recoup__record *record)
{
    const struct world *w = context;

    return record->type == RECOUP__RECORD_SNAPSHOT ? 0 : w->padding_bytes * (uint32_t)record->type;
}

static void imitate_flink(struct world *w, struct master *master)
{
    if (w->padding_bytes > 0 && w->options.recovery_enabled) {
        master->padded = true;
        assert_int_equal(recoup__job_pad(master->job, &(struct recoup__padding){w, padded_length}),
                         0);
    }
    recoup__job_up_since(master->job, w->now_ns - PICK(w, 0, 100, 60000) * MILLISECOND);
    // Consumers with the same exchange and planned parallelism share an output.
    for (uint32_t e = 0; e < w->graph.n_edges; e++) {
        w->outputs[e] = 2 * w->stages[w->edges[e].consumer].parallelism +
                        (w->edges[e].exchange == RECOUP_POINTWISE ? 1 : 0);
    }
    recoup__job_outputs_apart(master->job, chance(w, 50), w->outputs);
    recoup__job_flushes_again(master->job);
}

static void end_life(struct world *w, struct life *life)
{
    if (life->master.job == NULL) {
        return;
    }
    w->fingerprint = mix_state(w->fingerprint, life->master.job, w->graph.n_stages);
    if (life->is_recorded && !w->was_deferred) { // a replay has the memory, and defers nothing
        check_recording(w, life);
        check_forged_recording(w, life);
    }
    recoup_recorder_release(&life->recorder);
    recoup_destroy(life->master.job);
    life->master.job = NULL;
    assert_i64(life->master.bytes, 0);
}

// The leader becomes the former master, and the workers keep their partitions.
static void elect(struct world *w)
{
    struct life *life = w->former;
    struct master *master = &life->master;
    struct recoup_event start = {.type = RECOUP_EVENT_START};

    end_life(w, life);
    w->former = w->leader;
    w->leader = life;
    master_init(master, &w->disk, &w->graph, RECOUP_PROFILE_HARDENED);
    master->options = w->options;
    master->storage = w->storage;
    master->limits = w->limits;
    master->hold_io = master->hold_snapshots = master->hold_resets = master->hold_adoptions = true;
    master->step = step;
    master->context = w;
    master->now_ns = w->now_ns;
    master->n_held = w->former->master.n_held;
    memcpy(master->held, w->former->master.held, master->n_held * sizeof master->held[0]);
    assert_int_equal(master_create(master), 0);
    life->recording_size = 0;
    life->is_recorded = w->records && !w->imitates;
    if (life->is_recorded) {
        struct recoup_config config = master_config(master);

        config.allocator = plain_memory();
        assert_int_equal(recoup_recorder_init(&life->recorder, &config, keep_recording, life), 0);
    }
    if (w->imitates) {
        imitate_flink(w, master);
    }
    start.start.first = w->epoch == 0 ? chance(w, 60) : chance(w, 3);
    w->epoch += 1 + draw(w, 2);
    start.start.epoch = master->epoch = w->epoch;
    assert_int_equal(master_step(master, &start), 0);
}

// An empty file with a name of either scheme, as another configuration may have left it.
static void add_stray_file(struct world *w)
{
    struct disk_file file = {0};
    bool is_fenced = chance(w, 50);
    uint64_t epoch = draw(w, (uint32_t)w->epoch + 1);

    recoup__file_name(is_fenced, epoch, draw(w, 12), file.name);
    for (unsigned i = 0; i < w->disk.n; i++) {
        if (strcmp(w->disk.files[i].name, file.name) == 0) {
            return;
        }
    }
    w->disk.files[w->disk.n++] = file;
}

static void damage_file(struct world *w)
{
    struct disk_file *file = &w->disk.files[draw(w, w->disk.n)];
    size_t at = draw(w, (uint32_t)file->size + 1);
    uint32_t kind = draw(w, 7);

    at = chance(w, 30) ? at % 200 : at; // the header and the first records
    if (kind == 0) {
        disk_remove(&w->disk, file);
        return;
    }
    if (kind == 6 && w->disk.n < DISK_FILES_MAX) {
        add_stray_file(w);
        return;
    }
    if (kind == 1) {
        file->size = chance(w, 25) ? 0 : at;
    } else if (kind == 2 && at < file->size) {
        memset(file->data + at, 0, file->size - at);
    } else if (at < file->size) {
        file->data[at] ^= (uint8_t)(1u << draw(w, 8));
    }
    file->durable = file->size;
}

static void fail_over(struct world *w, struct master *master)
{
    (void)master;
    if (chance(w, 80)) {
        end_life(w, w->leader);
        end_life(w, w->former);
        if (chance(w, 70)) {
            disk_crash(&w->disk);
        }
    }
    for (unsigned i = 0; i < 2 && w->disk.n > 0 && chance(w, w->damage_percent); i++) {
        damage_file(w);
    }
    if (chance(w, w->damage_percent / 10)) {
        flip_policy(w, (enum recoup_policy)draw(w, RECOUP_POLICY_COUNT));
    }
    w->graph.digest[15] ^= chance(w, w->damage_percent / 20) ? 1 : 0;
    elect(w);
}

// --- moves --------------------------------------------------------------------------------------

static void complete_operation(struct world *w, struct master *master)
{
    const char *names[DISK_FILES_MAX];
    struct recoup_event event = {.type = RECOUP_EVENT_IO};

    if (w->outage == 0 && chance(w, w->error_percent)) {
        w->outage = (uint32_t)PICK(w, 1, 1, 1, 2, 3, 12);
    }
    if (w->outage > 0 || w->disk.n == DISK_FILES_MAX) {
        if (w->disk.n < DISK_FILES_MAX && chance(w, 40)) {
            (void)master_take_effect(master, chance(w, 50) ? 100 : 50, &event, names);
        }
        w->outage -= w->outage > 0 ? 1 : 0;
        event = (struct recoup_event){.type = RECOUP_EVENT_IO};
        event.io.error = (int)PICK(w, RECOUP_EIO, RECOUP_EIO, RECOUP_ENOSPC, RECOUP_ETIMEDOUT,
                                   RECOUP_ENOENT, RECOUP_EEXIST);
    } else {
        event.io.error = master_take_effect(master, 100, &event, names);
    }
    if (event.io.n_names > 0 && !w->storage.list_consistent && chance(w, 30)) {
        event.io.n_names--;
        names[draw(w, event.io.n_names + 1)] = names[event.io.n_names];
    }
    event.io.operation = master->io.io.operation;
    master->busy = false;
    (void)master_step(master, &event); // rejected if the job has given up its storage
}

static void use_storage(struct world *w, struct master *master)
{
    for (int64_t n = PICK(w, 1, 1, 2, 5, 30); n > 0 && master->busy; n--) {
        complete_operation(w, master);
    }
}

// Often to the deadline, or to the nanosecond before it.
static void pass_time(struct world *w, struct master *master)
{
    int64_t to_ns = w->now_ns + PICK(w, 0, 1, 100, 100, 1000, 1000, 60000) * MILLISECOND;
    int64_t deadline_ns = recoup_deadline(master->job);

    assert_true(deadline_ns >= master->stepped_ns);
    if (deadline_ns < to_ns && chance(w, 90)) {
        to_ns = deadline_ns - (chance(w, 10) ? 1 : 0);
    }
    master->now_ns = w->now_ns = to_ns > w->now_ns ? to_ns : w->now_ns;
    assert_int_equal(master_timer(master), 0);
}

static uint32_t draw_data(struct world *w, uint8_t data[DATA_MAX])
{
    uint32_t size = chance(w, 30) ? 0 : draw(w, w->data_max);

    memset(data, (int)draw(w, 256), size);
    return size;
}

static void finish(struct world *w, struct master *master, uint32_t stage, uint32_t subtask)
{
    struct recoup_event event = {.type = RECOUP_EVENT_SUBTASK_FINISHED};
    uint8_t payload[DATA_MAX];

    event.subtask_finished.stage = stage;
    event.subtask_finished.subtask = subtask;
    event.subtask_finished.attempt = master->epoch << 32 | master->attempts++;
    event.subtask_finished.worker = draw(w, w->workers);
    event.subtask_finished.bytes = draw(w, 100000);
    event.subtask_finished.payload = payload;
    event.subtask_finished.payload_bytes = draw_data(w, payload);
    for (uint32_t e = 0; e < w->graph.n_edges; e++) {
        event.subtask_finished.has_partition |= w->edges[e].producer == stage;
    }
    recoup_expect_finish(master->job, stage, subtask);
    assert_int_equal(master_step(master, &event), 0);
}

// Initializes a stage or finishes some of its subtasks, mostly in the first stage that has work.
static void run_tasks(struct world *w, struct master *master)
{
    for (uint32_t s = 0; s < w->graph.n_stages && recoup_phase(master->job) == RECOUP_PHASE_RUNNING;
         s++) {
        struct recoup_stage stage;

        recoup_stage(master->job, s, &stage);
        if (!stage.initialized) {
            uint32_t most = w->stages[s].parallelism_max;

            assert_int_equal(
                master_initialize(master, s,
                                  w->stages[s].parallelism > 0 ? most : 1 + draw(w, most)),
                0);
            return;
        }
        uint32_t first = draw(w, stage.parallelism);
        uint32_t left = 1 + draw(w, 1 + stage.parallelism / 2);
        for (uint32_t i = 0; i < stage.parallelism && left > 0; i++) {
            struct recoup_subtask subtask;

            recoup_subtask(master->job, s, (first + i) % stage.parallelism, &subtask);
            if (!subtask.finished && !subtask.resetting) {
                finish(w, master, s, (first + i) % stage.parallelism);
                left--;
            }
        }
        if (stage.finished < stage.parallelism && chance(w, 85)) {
            return;
        }
    }
}

static void answer_snapshots(struct world *w, struct master *master)
{
    for (int64_t n = PICK(w, 1, 3, 20); n > 0 && master->n_asked > 0; n--) {
        uint32_t i = chance(w, 70) ? 0 : draw(w, master->n_asked);
        struct asked asked = master->asked[i];
        uint8_t data[DATA_MAX];
        uint32_t size = draw_data(w, data);

        master->n_asked--;
        memmove(&master->asked[i], &master->asked[i + 1], (master->n_asked - i) * sizeof asked);
        (void)master_snapshot(master, asked.snapshot, asked.coordinator,
                              chance(w, w->error_percent), data, size);
    }
}

static void confirm_reset(struct world *w, struct master *master)
{
    struct recoup_event event = {.type = RECOUP_EVENT_RESETS_DONE};

    if (master->n_resets == 0) {
        return;
    }
    uint32_t i = draw(w, master->n_resets);
    event.resets_done.reset = master->resets[i];
    master->resets[i] = master->resets[--master->n_resets];
    w->fingerprint =
        MIX(w->fingerprint, recoup__job_awaits_reset(master->job, event.resets_done.reset));
    (void)master_step(master, &event);
}

static void answer_adoption(struct world *w, struct master *master)
{
    struct recoup_range agreed[64];
    uint32_t n = 0;

    if (master->adoption == 0) {
        return;
    }
    for (unsigned i = 0; i < master->n_offered && n < COUNT(agreed); i++) {
        agreed[n] = master->offered[i];
        agreed[n].count -= chance(w, 20) ? draw(w, agreed[n].count) : 0;
        n += chance(w, 85) ? 1 : 0;
    }
    (void)master_adopt(master, agreed, n);
}

static void report(struct world *w, struct master *master)
{
    uint32_t first = draw(w, w->workers);

    for (uint32_t n = master->asking ? 1 + draw(w, w->workers) : draw(w, 2); n > 0; n--) {
        (void)master_report(master, (first + n) % w->workers, master->held, master->n_held);
    }
}

// Valid for an initialized stage, unless `excess` lets it reach past the ends.
static struct recoup_range draw_range(struct world *w, const struct master *master, uint32_t excess)
{
    struct recoup_range range = {.stage = draw(w, w->graph.n_stages + excess)};
    struct recoup_stage stage;

    recoup_stage(master->job, range.stage, &stage);
    uint32_t width = (stage.initialized ? stage.parallelism : 1) + excess;
    range.first = draw(w, width);
    range.count = 1 + draw(w, chance(w, 70) ? 1 : width - range.first);
    range.count -= draw(w, 1 + excess);
    return range;
}

static void fail_tasks(struct world *w, struct master *master)
{
    struct recoup_event event = {.type = RECOUP_EVENT_SUBTASKS_FAILED};
    struct recoup_range ranges[2];

    ranges[0] = draw_range(w, master, 0);
    ranges[1] = draw_range(w, master, 0);
    event.subtasks_failed.ranges = ranges;
    event.subtasks_failed.n_ranges = 1 + draw(w, 2);
    if (master_step(master, &event) == 0 && w->imitates) {
        assert_int_equal(recoup__job_join_resets(master->job, 1 + draw(w, 4)), 0);
    }
}

static void lose_outputs(struct world *w, struct master *master)
{
    struct recoup_event event = {.type = RECOUP_EVENT_PARTITION_LOST};

    if (master->n_held == 0 || chance(w, 40)) {
        (void)master_lose_worker(master, draw(w, w->workers));
        return;
    }
    uint32_t i = draw(w, master->n_held);
    event.partition_lost = master->held[i];
    master->held[i] = master->held[--master->n_held];
    (void)master_step(master, &event);
}

static void end_job(struct world *w, struct master *master)
{
    struct recoup_event event = {0};

    event.type =
        (enum recoup_event_type)PICK(w, RECOUP_EVENT_STOP, RECOUP_EVENT_STOP,
                                     RECOUP_EVENT_GLOBAL_FAILURE, RECOUP_EVENT_LEADERSHIP_LOST);
    event.stop.clear = chance(w, 50);
    (void)master_step(master, &event);
}

static void damage_now(struct world *w, struct master *master)
{
    (void)master;
    if (w->disk.n > 0 && chance(w, w->damage_percent)) {
        damage_file(w);
    }
}

// Arguments at and just past their limits. master_step() compares the result with recoup_refusal().
static void step_invalid_event(struct world *w, struct master *master)
{
    struct recoup_event event;
    struct recoup_range range = draw_range(w, master, 1);

    memset(&event, 0, sizeof event);
    event.type = (enum recoup_event_type)draw(w, RECOUP_EVENT_ADOPTION + 1);
    if (event.type == RECOUP_EVENT_IO) {
        event.io.operation = master->io.io.operation + draw(w, 2);
        event.io.error = (int)PICK(w, 1, RECOUP_EINTERNAL - 1);
    } else if (event.type == RECOUP_EVENT_STAGE_INITIALIZED) {
        event.stage_initialized.stage = range.stage;
        event.stage_initialized.parallelism = draw(w, 11);
    } else if (event.type == RECOUP_EVENT_SUBTASK_FINISHED) {
        event.subtask_finished.stage = range.stage;
        event.subtask_finished.subtask = range.first;
    } else if (event.type == RECOUP_EVENT_SUBTASKS_FAILED) {
        event.subtasks_failed.ranges = &range;
        event.subtasks_failed.n_ranges = draw(w, 2);
    } else if (event.type == RECOUP_EVENT_ADOPTION) {
        event.adoption.adoption = master->adoption + draw(w, 2);
        event.adoption.ranges = &range;
        event.adoption.n_ranges = 1;
    } else if (event.type == RECOUP_EVENT_SNAPSHOT) {
        event.snapshot.snapshot = draw(w, 5);
        event.snapshot.coordinator = draw(w, w->graph.n_coordinators + 1);
    } else if (event.type == RECOUP_EVENT_PARTITION_LOST) {
        event.partition_lost.stage = range.stage;
        event.partition_lost.subtask = range.first;
    }
    if (strstr(recoup_refusal(master->job, &event), "is valid now") == NULL) {
        uint64_t before = mix_state(mix_stats(0, master->job), master->job, w->graph.n_stages);

        assert_int_not_equal(master_step(master, &event), 0);
        assert_u64(mix_state(mix_stats(0, master->job), master->job, w->graph.n_stages), before);
    }
}

static const struct {
    void (*make)(struct world *w, struct master *master);
    uint32_t weight;
} moves[] = {{use_storage, 60},      {pass_time, 30},       {run_tasks, 30}, {answer_snapshots, 24},
             {confirm_reset, 10},    {answer_adoption, 10}, {report, 12},    {fail_tasks, 3},
             {lose_outputs, 3},      {fail_over, 3},        {end_job, 1},    {damage_now, 1},
             {step_invalid_event, 6}};

static void make_move(struct world *w)
{
    struct life *life = w->former->master.job != NULL && chance(w, 30) ? w->former : w->leader;
    uint32_t total = 0, i = 0;

    if (recoup_phase(life->master.job) == RECOUP_PHASE_STOPPED) {
        if (life == w->leader) {
            fail_over(w, &life->master);
        } else {
            end_life(w, life);
        }
        return;
    }
    for (uint32_t k = 0; k < COUNT(moves); k++) {
        total += w->weights[k];
    }
    for (uint32_t left = draw(w, total); left >= w->weights[i]; i++) {
        left -= w->weights[i];
    }
    life->master.now_ns = w->now_ns;
    moves[i].make(w, &life->master);
}

// On entry `w` holds only what run_seed() sets.
static void run(struct world *w)
{
    w->random = MIX(0, w->seed);
    w->leader->master.n_held = 0;
    draw_graph(w);
    draw_options(w);
    w->workers = w->stages[0].parallelism_max > 40 ? 300 : (uint32_t)PICK(w, 1, 3, 3, 6, 20);
    w->data_max = (uint32_t)PICK(w, 1, 10, 10, 10, 100, 100, 600, DATA_MAX);
    w->data_max = w->workers > 100 ? 10 : w->data_max;
    if (w->data_max == DATA_MAX) { // logs that are long enough to be compacted
        w->limits.read_bytes *= 100;
        w->limits.waiting_bytes *= 100;
    }
    w->error_percent = (uint32_t)PICK(w, 0, 0, 1, 3, 10);
    w->damage_percent = (uint32_t)PICK(w, 0, 0, 20, 60);
    w->imitates = chance(w, 25);
    w->padding_bytes = (uint32_t)PICK(w, 0, 150, 700);
    // Uneven weights reach states that an even mix would leave at once.
    for (uint32_t i = 0; i < COUNT(moves); i++) {
        w->weights[i] = moves[i].weight * (uint32_t)PICK(w, 1, 4, 4, 4, 12);
    }
    elect(w);
    for (unsigned turn = 0; turn < TURNS; turn++) {
        make_move(w);
    }
    end_life(w, w->leader);
    end_life(w, w->former);
    disk_release(&w->disk);
}

// --- tests --------------------------------------------------------------------------------------

static struct world run_seed(struct life lives[2], uint64_t seed, bool records,
                             unsigned failing_allocation)
{
    struct world w = {.seed = seed,
                      .leader = &lives[0],
                      .former = &lives[1],
                      .records = records,
                      .failing_allocation = failing_allocation};

    run(&w);
    return w;
}

static int allocate_lives(void **state)
{
    *state = calloc(2, sizeof(struct life));
    return *state == NULL;
}

static int release_lives(void **state)
{
    free(*state);
    return 0;
}

static void recordings_replay_and_behaviour_is_unchanged(void **state)
{
    uint64_t fingerprint = 0, actions_seen = 0;

    for (uint64_t seed = 1; seed <= RUNS; seed++) {
        struct world w = run_seed(*state, seed, seed % 4 == 0, UINT32_MAX);

        fingerprint = MIX(fingerprint, w.fingerprint, w.recordings);
        actions_seen |= w.actions_seen;
    }
    assert_u64(actions_seen, (UINT64_C(2) << RECOUP_ACTION_RECORDS_LOST) - 1);
    assert_u64(fingerprint, FINGERPRINT);
}

// A step that succeeds despite the failure defers some work, which changes the rest of its run.
static void a_step_without_memory_changes_nothing(void **state)
{
    unsigned compared = 0;

    for (uint64_t seed = 1; seed <= RUNS / 10; seed++) {
        struct world plain = run_seed(*state, seed, false, UINT32_MAX);

        for (unsigned i = 0; i < 8; i++) {
            unsigned failing = (unsigned)(MIX(seed, i) % plain.allocations);
            struct world w = run_seed(*state, seed, i == 0, failing);

            if (!w.was_deferred && w.fingerprint != plain.fingerprint) {
                fail_msg("seed %" PRIu64 ": allocation %u changes the run", seed, failing);
            }
            compared += w.was_deferred ? 0 : 1;
        }
    }
    assert_true(compared > RUNS / 5);
}

static void list_fingerprints(void **state)
{
    for (uint64_t seed = 1; seed <= RUNS; seed++) {
        struct world w = run_seed(*state, seed, seed % 4 == 0, UINT32_MAX);

        printf("%" PRIu64 " %016" PRIx64 " %016" PRIx64 "\n", seed, w.fingerprint, w.recordings);
    }
}

int main(int argc, char **argv)
{
    static const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(recordings_replay_and_behaviour_is_unchanged,
                                        allocate_lives, release_lives),
        cmocka_unit_test_setup_teardown(a_step_without_memory_changes_nothing, allocate_lives,
                                        release_lives),
    };
    static const struct CMUnitTest list[] = {
        cmocka_unit_test_setup_teardown(list_fingerprints, allocate_lives, release_lives)};

    if (argc == 2 && strcmp(argv[1], "--list") == 0) {
        return check_main(1, argv, "random host", list);
    }
    return check_main(argc, argv, "random host", tests);
}
