// SPDX-License-Identifier: GPL-3.0-or-later
//
// Flink's ExecutionTimeBasedSlowTaskDetector, which looks at every attempt in every interval. Here,
// an event makes an attempt a suspect shortly before it can be slow, and only the checks at which
// something can change are simulated.
#include "models/wide.h"
#include "models/world.h"

#include "sim/banned.h"

#define SUSPECTS_SHIFT 8u
// Each finish can lower the baseline a little. The floor lies this fraction below it, so that the
// attempts of a stage need new events only rarely.
#define FLOOR_MARGIN 8

int speculation_init(struct model_world *w)
{
    struct model_speculation_state *s = &w->speculation;

    sim_chunks_init(&s->contenders, w->arena, sizeof(struct model_contender), MODEL_ATTEMPTS_SHIFT);
    sim_chunks_init(&s->suspects, w->arena, sizeof(uint32_t), SUSPECTS_SHIFT);
    s->stages = world_alloc(w, w->config->n_stages, sizeof(*s->stages));
    s->nodes = world_alloc(w, w->config->cluster.workers, sizeof(*s->nodes));
    s->requests = world_alloc(w, w->n_subtasks, sizeof(*s->requests));
    s->due_ns = INT64_MAX;
    for (uint32_t i = 0; s->stages != NULL && i < w->config->n_stages; i++) {
        s->stages[i].scores = world_alloc(w, w->stages[i].capacity / 2 + 1, sizeof(int64_t));
    }
    return w->error != 0 ? w->error : bitset_init(&s->wanted, w->arena, w->n_subtasks);
}

struct model_contender *speculation_contender(const struct model_world *w, uint32_t attempt)
{
    return sim_chunks_at(&w->speculation.contenders, attempt);
}

// --- when to check -------------------------------------------------------------------------------

int64_t speculation_tick_ns(const struct model_world *w, int64_t at_ns)
{
    const int64_t interval_ns = w->config->speculation.check_interval_ns;
    const int64_t late_ns = (at_ns - w->speculation.origin_ns) % interval_ns;

    SIM_ASSERT(at_ns >= w->speculation.origin_ns);
    return late_ns == 0 ? at_ns : at_ns + interval_ns - late_ns;
}

static void arm(struct model_world *w, int64_t at_ns)
{
    struct model_speculation_state *s = &w->speculation;
    const int64_t tick_ns =
        speculation_tick_ns(w, at_ns > s->checked_ns ? at_ns : s->checked_ns + 1);

    if (tick_ns < s->due_ns && tick_ns < SIM_LAW_MAX) {
        s->due_ns = tick_ns;
        world_push(w, tick_ns, MODEL_EVENT_SLOW_CHECK, 0, w->master.incarnation);
    }
}

// When the attempt's time reaches the lower bound, and its score this one.
static int64_t reaches_ns(const struct model_world *w, const struct model_contender *c,
                          int64_t score)
{
    const uint64_t ns = wide_muldiv((uint64_t)score, (uint64_t)c->weight, SIM_LAW_NANO);
    const int64_t time_ns = ns < SIM_LAW_MAX ? (int64_t)ns : SIM_LAW_MAX;
    const int64_t bound_ns = w->config->speculation.lower_bound_ns;

    return c->deployed_ns + (time_ns > bound_ns ? time_ns : bound_ns);
}

static void list_suspect(struct model_world *w, uint32_t attempt)
{
    struct model_contender *c = speculation_contender(w, attempt);
    uint32_t *entry = c->is_suspect ? NULL : sim_chunks_push(&w->speculation.suspects);

    if (entry != NULL) {
        *entry = attempt;
        c->is_suspect = true;
    } else if (!c->is_suspect) {
        w->error = SIM_ENOMEM;
    }
}

void speculation_suspect(struct model_world *w, uint32_t attempt)
{
    const struct model_contender *c = speculation_contender(w, attempt);
    const struct model_stage_watch *watch =
        &w->speculation.stages[world_attempt(w, attempt)->stage];

    if (c->is_live && watch->is_checked) {
        const int64_t slow_ns = reaches_ns(w, c, watch->baseline);

        list_suspect(w, attempt);
        arm(w, slow_ns > w->now_ns ? slow_ns : w->now_ns);
    }
}

static void watch_attempt(struct model_world *w, uint32_t attempt)
{
    const struct model_stage_watch *watch =
        &w->speculation.stages[world_attempt(w, attempt)->stage];
    const int64_t at_ns = reaches_ns(w, speculation_contender(w, attempt), watch->floor);

    if (at_ns <= w->now_ns) {
        list_suspect(w, attempt);
    } else if (at_ns < SIM_LAW_MAX) {
        world_push(w, at_ns, MODEL_EVENT_SUSPECT, attempt, 0);
    }
}

// --- the baseline --------------------------------------------------------------------------------

static bool has_enough(const struct model_world *w, uint32_t stage)
{
    const uint64_t parallelism = w->stages[stage].parallelism;

    return parallelism > 0 && w->speculation.stages[stage].finished * (uint64_t)SIM_LAW_NANO >=
                                  parallelism * (uint64_t)w->config->speculation.ratio_nano;
}

// Flink takes the median of the round(R N) lowest scores. Returns how many lie at or below it.
static uint32_t count_kept_scores(const struct model_world *w, uint32_t stage)
{
    const uint64_t product_nano =
        w->stages[stage].parallelism * (uint64_t)w->config->speculation.ratio_nano;
    const uint32_t count = (uint32_t)((product_nano + SIM_LAW_NANO / 2) / SIM_LAW_NANO);

    return count > 0 ? count / 2 + 1 : 0;
}

static void add_score(struct model_stage_watch *watch, uint32_t limit, int64_t score)
{
    int64_t *heap = watch->scores;
    uint32_t at = 0;

    if (watch->n_scores < limit) {
        for (at = watch->n_scores++; at > 0 && heap[(at - 1) / 2] < score; at = (at - 1) / 2) {
            heap[at] = heap[(at - 1) / 2];
        }
    } else if (limit == 0 || score >= heap[0]) {
        return;
    } else {
        for (uint32_t child = 1; child < limit; at = child, child = 2 * at + 1) {
            child += child + 1 < limit && heap[child + 1] > heap[child] ? 1 : 0;
            if (heap[child] <= score) {
                break;
            }
            heap[at] = heap[child];
        }
    }
    heap[at] = score;
}

static int64_t find_baseline(const struct model_world *w, const struct model_stage_watch *watch)
{
    return watch->n_scores == 0
               ? 0
               : (int64_t)wide_muldiv((uint64_t)watch->scores[0],
                                      (uint64_t)w->config->speculation.multiplier_nano,
                                      SIM_LAW_NANO);
}

// Flink gives a recovered subtask the same time for its deployment and its finish.
static int64_t score_of(const struct model_world *w, uint32_t attempt)
{
    const bool is_recovered = world_attempt(w, attempt)->incarnation != w->master.incarnation;

    return is_recovered && w->config->profile == RECOUP_PROFILE_FLINK_1_20
               ? 0
               : speculation_contender(w, attempt)->score;
}

static void acquit(struct model_world *w, uint32_t attempt)
{
    struct model_contender *c = speculation_contender(w, attempt);

    if (c->is_slow) {
        c->is_slow = false;
        blocks_release(w, world_attempt(w, attempt)->worker);
    }
}

// Sets the baseline and its floor, and judges the live attempts of the stage again.
static void watch_stage(struct model_world *w, uint32_t index)
{
    const struct model_world_stage *stage = &w->stages[index];
    struct model_stage_watch *watch = &w->speculation.stages[index];

    watch->is_checked = has_enough(w, index);
    watch->baseline = find_baseline(w, watch);
    watch->floor = watch->baseline - watch->baseline / FLOOR_MARGIN;
    for (uint32_t gid = stage->gid_first; gid < stage->gid_first + stage->parallelism; gid++) {
        uint32_t attempt =
            w->subtasks[gid].state == MODEL_SUBTASK_ACTIVE ? w->subtasks[gid].attempt : MODEL_NONE;

        for (; attempt != MODEL_NONE; attempt = speculation_contender(w, attempt)->next) {
            if (!watch->is_checked ||
                reaches_ns(w, speculation_contender(w, attempt), watch->baseline) > w->now_ns) {
                acquit(w, attempt);
            }
            if (watch->is_checked) {
                watch_attempt(w, attempt);
            }
        }
    }
}

static void recount(struct model_world *w, uint32_t index)
{
    const struct model_world_stage *stage = &w->stages[index];
    struct model_stage_watch *watch = &w->speculation.stages[index];
    const uint32_t limit = count_kept_scores(w, index);

    SIM_ASSERT(limit <= stage->capacity / 2 + 1);
    watch->is_stale = false;
    watch->finished = watch->n_scores = 0;
    for (uint32_t gid = stage->gid_first; gid < stage->gid_first + stage->parallelism; gid++) {
        if (w->subtasks[gid].state == MODEL_SUBTASK_FINISHED) {
            watch->finished++;
            add_score(watch, limit, score_of(w, w->subtasks[gid].attempt));
        }
    }
    watch_stage(w, index);
}

// --- what the master does ------------------------------------------------------------------------

bool speculation_endangers_start(const struct model_config *config)
{
    const struct model_speculation *speculation = &config->speculation;

    return speculation->enabled && speculation->block_ns > 0 && !speculation->is_in_session &&
           config->profile == RECOUP_PROFILE_FLINK_1_20 &&
           sim_law_max(&config->estimates.jobmaster_start) > speculation->check_interval_ns;
}

void speculation_begin(struct model_world *w)
{
    struct model_speculation_state *s = &w->speculation;
    const uint32_t incarnation = w->master.incarnation;

    s->origin_ns = s->checked_ns = w->now_ns;
    s->due_ns = INT64_MAX;
    // The timer's first message reaches a JobMaster that has not started, and is discarded.
    const bool is_exposed =
        incarnation > 1 ? w->config->profile == RECOUP_PROFILE_FLINK_1_20
                        : speculation_endangers_start(w->config) && !w->options->without_faults;
    s->awaits_slots = false;
    s->has_lost_timer =
        is_exposed &&
        world_sample(w, &w->config->estimates.jobmaster_start, MODEL_STREAM_RACE, MODEL_RACE_TIMER,
                     incarnation, incarnation - 1) > w->config->speculation.check_interval_ns;
    if (w->steps != NULL) {
        steps_write(w, "detector-start lost-timer=%d", s->has_lost_timer);
    }
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        s->stages[i].is_checked = false;
        speculation_stage_changed(w, i);
    }
}

void speculation_stage_changed(struct model_world *w, uint32_t stage)
{
    w->speculation.stages[stage].is_stale = true;
    if (w->master.running) {
        arm(w, w->now_ns);
    }
}

void speculation_deployed(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    const struct model_stage *spec = &w->config->stages[a->stage];
    struct model_contender *c = sim_chunks_push_uncleared(&w->speculation.contenders);
    int64_t weight = SIM_LAW_NANO;

    if (c == NULL) {
        w->error = SIM_ENOMEM;
        return;
    }
    if (spec->is_skewed) {
        weight = world_sample(w, &spec->duration, MODEL_STREAM_DURATION, a->gid, 0,
                              a->gid - w->stages[a->stage].gid_first);
    }
    *c = (struct model_contender){.deployed_ns = w->now_ns,
                                  .weight = weight > 0 ? weight : 1,
                                  .next = MODEL_NONE,
                                  .is_live = true};
    if (w->speculation.stages[a->stage].is_checked) {
        watch_attempt(w, attempt);
    }
    if (c->is_suspect) {
        arm(w, w->now_ns);
    }
}

void speculation_forget(struct model_world *w, uint32_t attempt)
{
    acquit(w, attempt);
    speculation_contender(w, attempt)->is_live = false;
}

void speculation_finished(struct model_world *w, uint32_t attempt)
{
    const uint32_t stage = world_attempt(w, attempt)->stage;
    struct model_stage_watch *watch = &w->speculation.stages[stage];
    struct model_contender *c = speculation_contender(w, attempt);

    c->score = (int64_t)wide_muldiv((uint64_t)(w->now_ns - c->deployed_ns), SIM_LAW_NANO,
                                    (uint64_t)c->weight);
    speculation_forget(w, attempt);
    if (watch->is_stale) {
        return;
    }
    watch->finished++;
    add_score(watch, count_kept_scores(w, stage), c->score);
    if (!has_enough(w, stage)) {
        return;
    }
    const int64_t baseline = find_baseline(w, watch);
    const bool has_changed = !watch->is_checked || baseline != watch->baseline;
    watch->baseline = baseline;
    if (!watch->is_checked || baseline < watch->floor) {
        watch_stage(w, stage);
    }
    if (has_changed && sim_chunks_count(&w->speculation.suspects) > 0) {
        arm(w, w->now_ns);
    }
}

// Returns when the suspect will be slow, or INT64_MAX if it needs no further check.
static int64_t judge(struct model_world *w, uint32_t attempt)
{
    const struct model_attempt *a = world_attempt(w, attempt);
    const struct model_stage_watch *watch = &w->speculation.stages[a->stage];
    struct model_contender *c = speculation_contender(w, attempt);

    if (!c->is_live || !watch->is_checked) {
        return INT64_MAX;
    }
    const int64_t slow_ns = reaches_ns(w, c, watch->baseline);
    if (slow_ns > w->now_ns) {
        return slow_ns;
    }
    if (!c->is_slow) {
        c->is_slow = true;
        blocks_hold(w, a->worker);
    }
    copies_want(w, a->gid);
    return INT64_MAX;
}

void speculation_check(struct model_world *w, uint64_t incarnation)
{
    struct model_speculation_state *s = &w->speculation;
    int64_t next_ns = INT64_MAX;
    uint64_t kept = 0;

    if (incarnation != w->master.incarnation || !w->master.running || w->now_ns < s->due_ns) {
        return;
    }
    s->due_ns = INT64_MAX;
    if (w->steps != NULL) {
        steps_write(w, "slow-check");
    }
    for (uint32_t i = 0; i < w->config->n_stages; i++) {
        if (s->stages[i].is_stale) {
            recount(w, i);
        }
    }
    s->checked_ns = w->now_ns; // this check renews no block of an attempt that it has acquitted
    for (uint64_t i = 0; i < sim_chunks_count(&s->suspects); i++) {
        const uint32_t attempt = *(uint32_t *)sim_chunks_at(&s->suspects, i);
        const int64_t slow_ns = judge(w, attempt);

        speculation_contender(w, attempt)->is_suspect = slow_ns != INT64_MAX;
        if (slow_ns != INT64_MAX) {
            *(uint32_t *)sim_chunks_at(&s->suspects, kept++) = attempt;
            next_ns = slow_ns < next_ns ? slow_ns : next_ns;
        }
    }
    sim_chunks_truncate(&s->suspects, kept);
    if (kept > 0) {
        arm(w, next_ns);
    }
    schedule_deploy(w);
}
