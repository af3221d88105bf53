// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/fuzz/fuzz.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "util/allocate.h"
#include "util/memory_limit.h"

#define SMALL_STAGES_MAX 3u
#define SMALL_FAULTS_MAX 3u
#define SAMPLES_MAX 200u

static bool fail(struct fuzz *fuzz, const char *message)
{
    (void)snprintf(fuzz->message, sizeof(fuzz->message), "%s", message);
    return false;
}

void fuzz_overrides(const struct fuzz *fuzz, uint64_t run, struct fuzz_draw *draw,
                    struct hazard_overrides *sets)
{
    struct util_text faults = {0};
    fuzz_draw_faults(fuzz->seed, run, &fuzz->given->config, fuzz->duration_ns, draw, &faults);
    hazard_overrides_add(sets, "faults=%s", util_text_string(&faults));
    hazard_overrides_add(sets, "stop-at=%" PRId64 " h", fuzz_stop_at_hours(fuzz->duration_ns));
    if (fuzz->profile != NULL) {
        hazard_overrides_add(sets, "profile=%s", fuzz->profile);
    }
    if (!fuzz->is_audit_set && model_can_audit(&fuzz->given->config)) {
        hazard_overrides_add(sets, "engine.audit=true");
    }
    util_text_release(&faults);
}

// Draws a run and, unless `scenario` is NULL, loads it. Returns a code of scenario_load.
static int draw_run(const struct fuzz *fuzz, uint64_t run, struct fuzz_draw *draw,
                    struct scenario *scenario)
{
    int status = SCENARIO_ENOMEM;
    if (fuzz->given != NULL) {
        struct hazard_overrides sets = {0};
        fuzz_overrides(fuzz, run, draw, &sets);
        struct scenario_overrides overrides = fuzz->overrides;
        overrides.seed_given = true;
        overrides.seed = draw->seed;
        if (scenario != NULL) {
            status =
                scenario_load_with(scenario, fuzz->given->path, &overrides, sets.sets, sets.n_sets);
        }
        hazard_overrides_release(&sets);
        return status;
    }
    struct util_text text = {0};
    fuzz_draw_scenario(fuzz->seed, run, fuzz->profile != NULL ? fuzz->profile : "flink-1.20", draw,
                       &text);
    if (scenario != NULL) {
        struct scenario_overrides overrides = {.sets = fuzz->overrides.sets,
                                               .n_sets = fuzz->overrides.n_sets};
        status = scenario_parse(scenario, FUZZ_GENERATED_FILE, text.data, text.size, &overrides);
    }
    util_text_release(&text);
    return status;
}

int fuzz_load_sample(const struct fuzz *fuzz, struct scenario *scenario)
{
    struct fuzz_draw draw;
    int status = draw_run(fuzz, 0, &draw, scenario);
    for (uint64_t run = 1; run < SAMPLES_MAX && status == SCENARIO_INVALID; run++) {
        scenario_release(scenario);
        status = draw_run(fuzz, run, &draw, scenario);
    }
    return status;
}

// --- the search ----------------------------------------------------------------------------------

enum { REPLY_INVALID = 0xFF }; // first byte of a reply that is a message; no bool has this value

static void search_work(void *context, void *worker, uint64_t run, struct pool_reply *reply)
{
    struct fuzz *fuzz = context;
    struct scenario scenario = {0};
    struct fuzz_draw draw;
    (void)worker;
    int status = draw_run(fuzz, run, &draw, &scenario);
    if (status == SCENARIO_OK) {
        fuzz_judge(&scenario, &fuzz->arena, &fuzz->verdict);
        fuzz_verdict_send(&fuzz->verdict, reply);
    } else if (status == SCENARIO_INVALID) {
        const unsigned char mark = REPLY_INVALID;
        pool_reply_add(reply, &mark, 1);
        pool_reply_add(reply, scenario.errors[0].text, strlen(scenario.errors[0].text));
    } else {
        reply->failed = true;
    }
    scenario_release(&scenario);
}

// Returns the group of a failure, which is inserted if it is new.
static struct fuzz_group *group_of(struct fuzz *fuzz, const struct fuzz_failure *failure)
{
    uint32_t i = 0;
    while (i < fuzz->n_groups && fuzz_failure_compare(&fuzz->groups[i].failure, failure) < 0) {
        i++;
    }
    if (i < fuzz->n_groups && fuzz_failure_compare(&fuzz->groups[i].failure, failure) == 0) {
        return &fuzz->groups[i];
    }
    struct fuzz_group *groups = util_realloc(fuzz->groups, (fuzz->n_groups + 1u) * sizeof(*groups));
    memmove(&groups[i + 1], &groups[i], (fuzz->n_groups - i) * sizeof(*groups));
    groups[i] = (struct fuzz_group){.failure = *failure,
                                    .first_run = UINT64_MAX,
                                    .is_pending = true,
                                    .needs_isolation = strcmp(failure->invariant, FUZZ_ABORT) == 0};
    fuzz->groups = groups;
    fuzz->n_groups++;
    return &groups[i];
}

// Keeps the smallest examples in order. Returns whether this one is now the first.
static bool add_example(struct fuzz_group *group, struct fuzz_example example)
{
    uint32_t at = group->n_examples;
    for (; at > 0; at--) {
        const struct fuzz_example *other = &group->examples[at - 1];
        if (other->size < example.size ||
            (other->size == example.size && other->run < example.run)) {
            break;
        }
        if (at < FUZZ_EXAMPLES_MAX) {
            group->examples[at] = *other;
        }
    }
    if (at < FUZZ_EXAMPLES_MAX) {
        group->examples[at] = example;
    }
    group->n_examples += group->n_examples < FUZZ_EXAMPLES_MAX ? 1 : 0;
    return at == 0;
}

// An override can contradict a drawn value. Any other invalid scenario ends the search.
static bool skip_run(struct fuzz *fuzz, uint64_t run, const char *reason, int reason_bytes)
{
    if (fuzz->given != NULL || fuzz->overrides.n_sets == 0) {
        (void)snprintf(fuzz->message, sizeof(fuzz->message), "cannot load run %" PRIu64 ": %.*s",
                       run + 1, reason_bytes, reason);
        return false;
    }
    if (fuzz->runs_skipped == 0 || run < fuzz->first_skipped_run) {
        fuzz->first_skipped_run = run;
        (void)snprintf(fuzz->skip_reason, sizeof(fuzz->skip_reason), "%.*s", reason_bytes, reason);
    }
    fuzz->runs_skipped++;
    return true;
}

// Runs end in any order, so everything here is a sum or a minimum.
static bool search_done(void *context, uint64_t run, const struct pool_outcome *outcome)
{
    struct fuzz *fuzz = context;
    const struct fuzz_verdict *verdict = &fuzz->verdict;
    struct fuzz_draw draw;
    if (outcome->end == POOL_ANSWERED && outcome->bytes[0] == REPLY_INVALID) {
        return skip_run(fuzz, run, (const char *)outcome->bytes + 1, (int)outcome->size - 1);
    }
    fuzz_verdict_receive(outcome, &fuzz->verdict);
    (void)draw_run(fuzz, run, &draw, NULL);
    fuzz->runs++;
    fuzz->runs_unaudited += verdict->lacks_audit ? 1 : 0;
    fuzz->runs_incomplete += fuzz_verdict_is_incomplete(verdict) ? 1 : 0;
    if (verdict->has_result) {
        run_outcomes_add(&fuzz->outcomes, verdict->outcome, verdict->cause);
    }
    for (uint32_t i = 0; i < draw.n_faults; i++) {
        if (verdict->phases[i] != FUZZ_NOT_FIRED) {
            fuzz->reached[draw.kinds[i]][verdict->phases[i]]++;
        }
    }
    uint32_t size = verdict->n_stages + draw.n_faults;
    for (uint32_t i = 0; i < verdict->n_failures; i++) {
        struct fuzz_group *group = group_of(fuzz, &verdict->failures[i]);
        group->runs++;
        group->first_run = run < group->first_run ? run : group->first_run;
        if (add_example(group, (struct fuzz_example){run, size})) {
            group->failure = verdict->failures[i];
        }
    }
    return true;
}

static bool run_pool(struct fuzz *fuzz, const struct pool_tasks *tasks, uint32_t ahead)
{
    uint64_t items = tasks->range.n;
    struct pool_options options = {
        .workers = items < fuzz->workers ? (uint32_t)items : fuzz->workers, .ahead = ahead};
    char message[sizeof(fuzz->message)];
    enum pool_result result = pool_execute(&options, tasks, message, sizeof(message));
    return result == POOL_OUTSIDE ? fail(fuzz, message) : result != POOL_STOPPED;
}

bool fuzz_search(struct fuzz *fuzz)
{
    sim_arena_init(&fuzz->arena, util_memory_share(fuzz->workers));
    int64_t started_ns = pool_clock_ns();
    int64_t until_ns = fuzz->time_max_ns > 0 && fuzz->time_max_ns < INT64_MAX - started_ns
                           ? started_ns + fuzz->time_max_ns
                           : 0;
    struct pool_tasks tasks = {
        .context = fuzz,
        .work = search_work,
        .done = search_done,
        .range = {fuzz->runs_max, NULL, until_ns, fuzz->events, &fuzz->runs, &fuzz->runs_max}};
    if (fuzz->given != NULL) {
        if (!fuzz_judge_isolated(fuzz->given, &fuzz->arena, &fuzz->verdict)) {
            return fail(fuzz, "cannot start a process");
        }
        fuzz->duration_ns = fuzz->verdict.duration_ns;
    }
    bool is_done = run_pool(fuzz, &tasks, 0);
    fuzz->search_ns = pool_clock_ns() - started_ns;
    return is_done;
}

// --- shrinking -----------------------------------------------------------------------------------

// The shrinker can get stuck, for example where the time of a fault depends on an earlier stage.
// Another example is then more promising than more edits, unless the job is expensive to simulate.
static bool is_worth_another_example(const struct fuzz_shrunk *shrunk)
{
    return shrunk->is_minimal &&
           (shrunk->n_stages > SMALL_STAGES_MAX || shrunk->n_faults > SMALL_FAULTS_MAX);
}

// The reply is a struct fuzz_shrunk and the body, or empty if the failure was not reproduced.
static void shrink_work(void *context, void *worker, uint64_t item, struct pool_reply *reply)
{
    struct fuzz *fuzz = context;
    const struct fuzz_group *group = &fuzz->groups[item];
    struct util_text best_body = {0};
    struct fuzz_shrunk best;
    bool has_best = false;
    bool is_done = false;
    (void)worker;
    for (uint32_t i = 0; i < group->n_examples && !is_done; i++) {
        struct scenario scenario = {0};
        struct util_text body = {0};
        struct fuzz_shrunk shrunk;
        struct fuzz_draw draw;
        memset(&shrunk, 0, sizeof(shrunk));
        bool is_shrunk = draw_run(fuzz, group->examples[i].run, &draw, &scenario) == SCENARIO_OK &&
                         fuzz_shrink(&scenario, &group->failure, group->needs_isolation,
                                     &fuzz->arena, &shrunk, &body);
        is_done = is_shrunk && !is_worth_another_example(&shrunk);
        if (is_shrunk && (!has_best || (is_done && shrunk.is_minimal) ||
                          shrunk.n_stages + shrunk.n_faults < best.n_stages + best.n_faults)) {
            memcpy(&best, &shrunk, sizeof(best));
            util_text_clear(&best_body);
            util_text_add(&best_body, util_text_string(&body));
            has_best = true;
        }
        util_text_release(&body);
        scenario_release(&scenario);
    }
    if (has_best) {
        pool_reply_add(reply, &best, sizeof(best));
        pool_reply_text(reply, util_text_string(&best_body));
    }
    util_text_release(&best_body);
}

static bool is_pending(void *context, uint64_t item)
{
    return ((const struct fuzz *)context)->groups[item].is_pending;
}

static bool shrink_done(void *context, uint64_t item, const struct pool_outcome *outcome)
{
    struct fuzz *fuzz = context;
    struct fuzz_group *group = &fuzz->groups[item];
    group->is_pending = outcome->end == POOL_CRASHED && !group->needs_isolation;
    group->needs_isolation = true;
    if (outcome->end != POOL_ANSWERED || outcome->size < sizeof(group->shrunk)) {
        return true;
    }
    struct pool_reader reader = {outcome->bytes, outcome->size, sizeof(group->shrunk), false};
    memcpy(&group->shrunk, outcome->bytes, sizeof(group->shrunk));
    group->failure = group->shrunk.failure;
    group->body = pool_reader_text(&reader);
    return group->body != NULL || fail(fuzz, "a child process sent an incomplete result");
}

bool fuzz_shrink_all(struct fuzz *fuzz)
{
    struct pool_tasks tasks = {.context = fuzz,
                               .work = shrink_work,
                               .done = shrink_done,
                               .range = {.n = fuzz->n_groups, .is_wanted = is_pending}};
    // The second round repeats, with isolated candidates, what an abort cut short in the first.
    for (int round = 0; round < 2 && fuzz->n_groups > 0; round++) {
        if (!run_pool(fuzz, &tasks, 1)) {
            return false;
        }
    }
    return true;
}
