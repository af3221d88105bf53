// SPDX-License-Identifier: GPL-3.0-or-later
//
// Who reads which split of a source. Readers of Flink's file and sequence sources ask for the next
// split when they have none left, until the enumerator has none (IteratorSourceReaderBase,
// FileSource), so that the first wave of subtasks reads everything and later ones finish empty.
// Sources that assign by partition give each subtask its share (assignment: fixed).
//
// While many splits remain, one simulated request stands for several real ones. The ranges shrink
// with the pool, and the last splits are requested one by one, so readers finish as close together
// as they do in Flink. A reader then makes a few dozen requests for any number of splits.
#include "models/coordinator.h"

#include "models/duration.h"
#include "models/wide.h"
#include "models/world.h"

#include "sim/banned.h"

// A range is at most this fraction of a reader's even share of the pool. The others can therefore
// make up for a range that takes four times its mean.
#define RANGES_PER_SHARE 4u

static struct model_coordinator_state *coordinator_of(struct model_world *w, uint32_t stage)
{
    SIM_ASSERT(w->stages[stage].coordinator < w->coordinators.count);
    return &w->coordinators.list[w->stages[stage].coordinator];
}

static uint32_t subtask_of(const struct model_world *w, const struct model_attempt *attempt)
{
    return attempt->gid - w->stages[attempt->stage].gid_first;
}

static uint32_t count_splits(const struct model_coordinator_state *c,
                             const struct model_attempt *attempt)
{
    return attempt->splits != MODEL_NONE ? enumerator_change(c, attempt->splits)->read : 0;
}

// The lowest range of the pool, of at most `count` splits, for this attempt.
static struct model_assignment_change next_range(const struct model_world *w,
                                                 const struct model_coordinator_state *c,
                                                 uint32_t index, uint32_t count)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    uint32_t first = bitset_first(&c->pool);

    SIM_ASSERT(count > 0 && first != MODEL_BITSET_END);
    if (count > 1)
        count = bitset_count_run(&c->pool, first,
                                 count < c->splits - first ? count : c->splits - first);
    return (struct model_assignment_change){.first = first,
                                            .count = count,
                                            .subtask = subtask_of(w, attempt),
                                            .attempt = index,
                                            .older_read = attempt->splits,
                                            .read = count_splits(c, attempt) + count};
}

static void give(struct model_world *w, struct model_coordinator_state *c,
                 struct model_attempt *attempt, struct model_assignment_change range)
{
    uint32_t position = enumerator_assign(w, c, range);

    if (position != MODEL_NONE)
        attempt->splits = position;
    if (w->steps != NULL)
        steps_splits(w, &range);
}

// --- assignment: fixed ---------------------------------------------------------------------------

// Whether no other subtask of the stage has yet to start. They start in order, so the search begins
// with the last one.
static bool starts_last(struct model_world *w, uint32_t stage)
{
    for (uint32_t i = w->stages[stage].parallelism; i-- > 0;) {
        const struct model_subtask *subtask = &w->subtasks[w->stages[stage].gid_first + i];
        uint8_t state = subtask->state == MODEL_SUBTASK_ACTIVE
                            ? world_attempt(w, subtask->attempt)->state
                            : MODEL_ATTEMPT_ENDED;

        if (subtask->state != MODEL_SUBTASK_FINISHED && state != MODEL_ATTEMPT_RUNNING &&
            state != MODEL_ATTEMPT_REPORTING)
            return false;
    }
    return true;
}

static void reserve_share(struct model_world *w, struct model_coordinator_state *c, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    uint32_t parallelism = w->stages[c->stage].parallelism;
    uint32_t share = c->splits / parallelism + (subtask_of(w, attempt) < c->splits % parallelism);
    uint64_t run_ns = (uint64_t)(attempt->end_ns - w->now_ns);

    SIM_ASSERT(attempt->splits == MODEL_NONE && attempt->end_ns >= w->now_ns);
    // Readers that request splits leave none. More than a share remains only if a recovery has put
    // back the splits of finished subtasks.
    if (share >= c->pool.count ||
        (attempt->incarnation > 1 && !w->config->stages[c->stage].source.pushes_splits &&
         starts_last(w, c->stage)))
        share = c->pool.count;
    for (uint32_t given = 0; given < share && w->error == 0;) {
        struct model_assignment_change range = next_range(w, c, index, share - given);

        range.from_ns = w->now_ns + (int64_t)wide_muldiv(run_ns, given, share);
        given += range.count;
        range.until_ns = w->now_ns + (int64_t)wide_muldiv(run_ns, given, share);
        give(w, c, attempt, range);
    }
}

// --- assignment: pull ----------------------------------------------------------------------------

static uint32_t splits_per_request(const struct model_world *w,
                                   const struct model_coordinator_state *c)
{
    uint64_t slots = (uint64_t)w->config->cluster.workers * w->config->cluster.slots;
    uint64_t parallelism = w->stages[c->stage].parallelism;
    uint64_t ranges = RANGES_PER_SHARE * (parallelism < slots ? parallelism : slots);

    // A few splits per subtask cost no more than the subtasks themselves.
    if (c->mean_ns < 0 || c->splits <= RANGES_PER_SHARE * parallelism)
        return 1;
    return c->pool.count > ranges ? (uint32_t)(c->pool.count / ranges) : 1;
}

// A split takes the time of a subtask with an even share, divided by the splits in that share. It
// is drawn by the split's number, so that a new reader takes as long as the last one. The attempt
// begins to read at its `end_ns`.
static int64_t reading_ns(struct model_world *w, const struct model_coordinator_state *c,
                          const struct model_attempt *attempt,
                          const struct model_assignment_change *range)
{
    int64_t share_ns = duration_sample_rows_ns(w, attempt, MODEL_STREAM_SPLIT,
                                               (uint64_t)c->stage << 32 | range->first,
                                               range->first, range->count, c->mean_ns);
    // Rounded per split, so that readers with constant durations stay in step.
    uint64_t split_ns = wide_muldiv((uint64_t)share_ns, w->stages[c->stage].parallelism, c->splits);
    uint64_t ns = wide_muldiv(split_ns, range->count, 1) +
                  wide_muldiv((uint64_t)w->coordinators.round_trip_ns, range->count - 1, 1);
    const int64_t limited_ns = ns < (uint64_t)SIM_LAW_MAX ? (int64_t)ns : SIM_LAW_MAX;
    return w->workers.last_slow_ns > w->now_ns
               ? worker_slowed_ns(w, attempt->worker, attempt->end_ns, limited_ns)
               : limited_ns;
}

// Every attempt of a subtask reads all its splits, whichever of them asked for one. Returns true if
// the attempt has such splits left to read, and adds their time to its end.
static bool catch_up(struct model_world *w, const struct model_coordinator_state *c, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    const struct model_attempt *owner = world_attempt(w, w->subtasks[attempt->gid].attempt);
    uint32_t *read = &speculation_contender(w, index)->splits_read;

    if (*read == count_splits(c, owner))
        return false;
    for (uint32_t at = owner->splits; at != MODEL_NONE && enumerator_change(c, at)->read > *read;
         at = enumerator_change(c, at)->older_read) {
        attempt->end_ns += reading_ns(w, c, attempt, enumerator_change(c, at));
        attempt->end_ns = attempt->end_ns < SIM_LAW_MAX ? attempt->end_ns : SIM_LAW_MAX;
    }
    *read = count_splits(c, owner);
    return true;
}

// Whether the subtask gets no further split. That holds for all its attempts once one was told so.
static bool has_all_splits(struct model_world *w, const struct model_coordinator_state *c,
                           uint32_t index)
{
    const uint32_t owner = w->subtasks[world_attempt(w, index)->gid].attempt;
    struct model_contender *told = speculation_contender(w, owner);

    told->has_all_splits = told->has_all_splits || c->pool.count == 0;
    if (told->has_all_splits)
        world_attempt(w, index)->splits = world_attempt(w, owner)->splits;
    return told->has_all_splits;
}

void splits_requested(struct model_world *w, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    const struct model_subtask *subtask = &w->subtasks[attempt->gid];

    if (attempt->state == MODEL_ATTEMPT_RUNNING && attempt->end_ns > w->now_ns) {
        world_push(w, attempt->end_ns, MODEL_EVENT_SPLIT_REQUEST, index,
                   0); // its worker delayed it
        return;
    }
    if (attempt->state != MODEL_ATTEMPT_RUNNING || !w->master.running ||
        subtask->state != MODEL_SUBTASK_ACTIVE)
        return; // its master is gone or stopping, or is resetting it: nobody answers
    const bool speculates = w->config->speculation.enabled;
    SIM_ASSERT(subtask->attempt == index || copies_is_live(w, index));
    SIM_ASSERT(attempt->incarnation == w->master.incarnation);
    struct model_coordinator_state *c = coordinator_of(w, attempt->stage);
    attempt->end_ns =
        cpu_coordinator_free_ns(w, attempt->stage) + worker_latency_to_worker(w, attempt->worker);
    if (speculates && catch_up(w, c, index)) {
        world_push(w, attempt->end_ns, MODEL_EVENT_SPLIT_REQUEST, index, 0);
        return;
    }
    if (speculates ? has_all_splits(w, c, index) : c->pool.count == 0) {
        world_push(w, attempt->end_ns, MODEL_EVENT_ATTEMPT_END, index, 0);
        return;
    }
    struct model_assignment_change range =
        next_range(w, c, subtask->attempt, splits_per_request(w, c));
    attempt->end_ns += reading_ns(w, c, attempt, &range);
    attempt->end_ns += worker_latency_to_master(w, attempt->worker);
    range.from_ns = w->now_ns;
    range.until_ns = attempt->end_ns;
    give(w, c, world_attempt(w, subtask->attempt), range);
    if (speculates)
        speculation_contender(w, index)->splits_read = range.read;
    world_push(w, attempt->end_ns, MODEL_EVENT_SPLIT_REQUEST, index, 0);
}

void splits_hand_over(struct model_world *w, uint32_t from, uint32_t to)
{
    struct model_attempt *attempt = world_attempt(w, to);

    attempt->splits = world_attempt(w, from)->splits;
    speculation_contender(w, to)->has_all_splits = speculation_contender(w, from)->has_all_splits;
    for (uint32_t at = attempt->splits; at != MODEL_NONE;) {
        struct model_assignment_change *range =
            enumerator_change(coordinator_of(w, attempt->stage), at);

        range->attempt = to;
        at = range->older_read;
    }
}

void splits_all_read(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);

    for (uint32_t at = attempt->splits; at != MODEL_NONE;) {
        struct model_assignment_change *range =
            enumerator_change(coordinator_of(w, attempt->stage), at);

        range->from_ns = range->from_ns < w->now_ns ? range->from_ns : w->now_ns;
        range->until_ns = range->until_ns < w->now_ns ? range->until_ns : w->now_ns;
        at = range->older_read;
    }
}

bool splits_are_pulled(const struct model_world *w, uint32_t stage)
{
    const struct model_source *source = &w->config->stages[stage].source;

    return source->present && source->splits > 0 && source->assignment == MODEL_ASSIGNMENT_PULL;
}

void splits_attempt_started(struct model_world *w, uint32_t index)
{
    struct model_attempt *attempt = world_attempt(w, index);
    struct model_coordinator_state *c = coordinator_of(w, attempt->stage);

    SIM_ASSERT(attempt->state == MODEL_ATTEMPT_RUNNING);
    if (splits_are_pulled(w, attempt->stage)) {
        attempt->end_ns = w->now_ns + worker_latency_to_master(w, attempt->worker);
        world_push(w, attempt->end_ns, MODEL_EVENT_SPLIT_REQUEST, index, 0);
    } else if (coordinator_has_splits(c) &&
               w->subtasks[attempt->gid].state != MODEL_SUBTASK_CANCELING) {
        // An attempt can start after its reset, and nothing would return its splits then.
        if (world_attempt(w, w->subtasks[attempt->gid].attempt)->splits != MODEL_NONE)
            return; // another attempt of the subtask has received its share
        if (copies_is_live(w, index))
            copies_promote(w, index);
        reserve_share(w, c, index);
    }
}

uint64_t splits_output_bytes(struct model_world *w, const struct model_attempt *attempt,
                             uint64_t drawn)
{
    uint32_t s = attempt->stage;
    const struct model_source *source = &w->config->stages[s].source;
    const struct model_world_stage *stage = &w->stages[s];

    if (!splits_are_pulled(w, s))
        return drawn;
    // A master that has not replayed the stage yet knows only how many subtasks it may have.
    uint64_t parallelism = stage->parallelism != 0 ? stage->parallelism : stage->capacity;
    SIM_ASSERT(parallelism > 0);
    return wide_muldiv(drawn, count_splits(coordinator_of(w, s), attempt) * parallelism,
                       source->splits);
}

// --- a paused master -----------------------------------------------------------------------------

// A split request is an RPC that the reader expects to be acknowledged
// (RpcTaskOperatorEventGateway).
static void await_answer(struct model_world *w, uint32_t index, int64_t asked_ns)
{
    if (!w->config->stages[world_attempt(w, index)->stage].source.pushes_splits)
        master_call_waits(w, index, asked_ns, MODEL_INCIDENT_SPLIT_TIMED_OUT);
}

void splits_master_frozen(struct model_world *w, int64_t lasts_ns)
{
    int64_t thaws_ns = w->master.thaws_ns, from_ns = thaws_ns - lasts_ns;

    for (uint32_t i = 0; i < w->n_attempts; i++) {
        struct model_attempt *attempt = world_attempt(w, i);

        if (attempt->state != MODEL_ATTEMPT_RUNNING || attempt->splits == MODEL_NONE ||
            w->config->stages[attempt->stage].source.pushes_splits)
            continue;
        const struct model_assignment_change *range =
            enumerator_change(coordinator_of(w, attempt->stage), attempt->splits);
        int64_t split_ns = (range->until_ns - range->from_ns) / range->count;
        int64_t left_ns = attempt->end_ns - from_ns;
        // The request after the last split of a pulled range is an event, which is delayed itself.
        if (split_ns == 0 || left_ns < 0 ||
            (splits_are_pulled(w, attempt->stage) && (range->count == 1 || left_ns <= split_ns)))
            continue;
        int64_t asks_ns = from_ns + left_ns % split_ns;
        attempt->end_ns += thaws_ns > asks_ns ? thaws_ns - asks_ns : 0;
        await_answer(w, i, asks_ns);
    }
}

void splits_request_delayed(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);

    // Otherwise the event is early, because a pause has postponed the request.
    if (attempt->state == MODEL_ATTEMPT_RUNNING && attempt->end_ns <= w->now_ns)
        await_answer(w, index, attempt->end_ns);
}

// --- back to the pool ----------------------------------------------------------------------------

void splits_subtasks_reset(struct model_world *w, uint32_t stage, uint32_t first, uint32_t count)
{
    uint32_t index = w->stages[stage].coordinator;

    SIM_ASSERT(first + count <= w->stages[stage].capacity);
    if (index == MODEL_NONE || !coordinator_has_splits(&w->coordinators.list[index]))
        return;
    for (uint32_t i = first; i < first + count; i++)
        enumerator_release(w, &w->coordinators.list[index], i);
}

// --- adoption of late results --------------------------------------------------------------------

// How many splits of `range` the subtask holds.
static uint32_t count_held(const struct model_coordinator_state *c,
                           const struct model_assignment_change *range)
{
    uint32_t count = 0;

    for (uint32_t at = c->held[range->subtask]; at != MODEL_NONE;) {
        const struct model_assignment_change *held = enumerator_change(c, at);
        uint32_t first = held->first > range->first ? held->first : range->first;
        uint32_t end = held->first + held->count, range_end = range->first + range->count;

        end = end < range_end ? end : range_end;
        count += end > first ? end - first : 0;
        at = held->older_held;
    }
    return count;
}

bool splits_may_retake(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);

    for (uint32_t at = attempt->splits; at != MODEL_NONE;) {
        const struct model_coordinator_state *c = coordinator_of(w, attempt->stage);
        const struct model_assignment_change *range = enumerator_change(c, at);
        uint32_t pooled = bitset_count_range(&c->pool, range->first, range->count);

        if (pooled < range->count && pooled + count_held(c, range) < range->count)
            return false;
        at = range->older_read;
    }
    return true;
}

// Brings c->last_reader and c->last_read up to date. False when out of memory.
static bool find_last_readers(struct model_world *w, struct model_coordinator_state *c)
{
    if (c->last_reader == NULL) {
        c->last_reader = world_alloc(w, c->splits, sizeof(*c->last_reader));
        c->last_read = world_alloc(w, w->stages[c->stage].capacity, sizeof(*c->last_read));
    }
    if (c->last_reader == NULL || c->last_read == NULL)
        return false;
    for (; c->changes_seen < sim_chunks_count(&c->history); c->changes_seen++) {
        const struct model_assignment_change *range = enumerator_change(c, c->changes_seen);

        if (range->attempt == MODEL_NONE)
            continue;
        for (uint32_t split = range->first; split < range->first + range->count; split++) {
            if (c->last_reader[split] != 0)
                c->last_read[c->last_reader[split] - 1]--;
            c->last_reader[split] = 1 + range->subtask;
        }
        c->last_read[range->subtask] += range->count;
    }
    return true;
}

bool splits_would_strand(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);
    uint32_t subtask = subtask_of(w, attempt), own = 0;

    if (!splits_are_pulled(w, attempt->stage))
        return false;
    struct model_coordinator_state *c = coordinator_of(w, attempt->stage);
    if (!find_last_readers(w, c))
        return false;
    for (uint32_t at = attempt->splits; at != MODEL_NONE;) {
        const struct model_assignment_change *range = enumerator_change(c, at);

        for (uint32_t split = range->first; split < range->first + range->count; split++)
            own += c->last_reader[split] == 1 + subtask ? 1 : 0;
        at = range->older_read;
    }
    SIM_ASSERT(own <= c->last_read[subtask]);
    return own < c->last_read[subtask];
}

void splits_retake(struct model_world *w, uint32_t index)
{
    const struct model_attempt *attempt = world_attempt(w, index);

    SIM_ASSERT(splits_may_retake(w, index));
    for (uint32_t at = attempt->splits; at != MODEL_NONE;) {
        struct model_coordinator_state *c = coordinator_of(w, attempt->stage);
        const struct model_assignment_change *range = enumerator_change(c, at);

        (void)enumerator_assign(w, c,
                                (struct model_assignment_change){.first = range->first,
                                                                 .count = range->count,
                                                                 .subtask = range->subtask,
                                                                 .attempt = MODEL_NONE});
        at = range->older_read;
    }
}

// --- the job's result ----------------------------------------------------------------------------

// Adds the splits of a range that were read before to `repeated`. True if there are any.
static bool mark_repeated(const struct model_bitset *unread, struct model_bitset *repeated,
                          const struct model_assignment_change *range)
{
    if (bitset_count_run(unread, range->first, range->count) == range->count)
        return false;
    for (uint32_t split = range->first; split < range->first + range->count; split++)
        if (!bitset_has(unread, split))
            bitset_add(repeated, split);
    return true;
}

struct model_split_census splits_census(struct model_world *w, uint32_t s,
                                        uint32_t (*attempt_of)(const struct model_world *w,
                                                               uint32_t gid))
{
    const struct model_world_stage *stage = &w->stages[s];
    const struct model_coordinator_state *c =
        stage->coordinator != MODEL_NONE ? coordinator_of(w, s) : NULL;
    struct model_split_census census = {0};
    struct model_bitset unread, repeated, repeating;

    if (c == NULL || !coordinator_has_splits(c))
        return census;
    uint32_t *attempts = world_alloc_uncleared(w, stage->capacity, sizeof(*attempts));
    if (attempts == NULL || bitset_init(&unread, w->arena, c->splits) != 0 ||
        bitset_init(&repeated, w->arena, c->splits) != 0 ||
        bitset_init(&repeating, w->arena, stage->capacity) != 0) {
        w->error = SIM_ENOMEM;
        return census;
    }
    for (uint32_t i = 0; i < stage->capacity; i++)
        attempts[i] = i < stage->parallelism ? attempt_of(w, stage->gid_first + i) : MODEL_NONE;
    bitset_add_range(&unread, 0, c->splits);
    for (uint32_t at = 0; at < sim_chunks_count(&c->history); at++) {
        const struct model_assignment_change *range = enumerator_change(c, at);

        if (range->attempt == MODEL_NONE || range->attempt != attempts[range->subtask])
            continue;
        if (mark_repeated(&unread, &repeated, range))
            bitset_add(&repeating, range->subtask);
        bitset_remove_range(&unread, range->first, range->count);
    }
    census.repeating = repeating.count;
    census.missing = unread.count;
    census.repeated = repeated.count;
    census.first_missing = bitset_first(&unread);
    census.first_repeated = bitset_first(&repeated);
    return census;
}
