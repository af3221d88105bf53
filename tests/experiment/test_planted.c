// SPDX-License-Identifier: GPL-3.0-or-later
//
// No known issue takes the blame for a planted leak or hang, under any profile.
#include "check.h"

#include <string.h>

#include "models/world.h"
#include "tools/fuzz/verdict.h"

#define ACTIONS_MAX 64u

enum plant {
    NOTHING,
    LEAK,             // librecoup orders no release
    LOST_WAKEUP,      // the scheduler does not start the consumers of a finished subtask
    NO_LIVENESS_CHECK // librecoup does not ask the engine to initialize stages after a recovery
};

// The linker's wrappers have no context argument.
static enum plant planted;
static struct recoup_action actions[ACTIONS_MAX];

// NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)
int __real_recoup_step(struct recoup_job *job, int64_t now_ns, const struct recoup_event *event,
                       struct recoup_update *update);
int __wrap_recoup_step(struct recoup_job *job, int64_t now_ns, const struct recoup_event *event,
                       struct recoup_update *update);
void __real_schedule_finished(struct model_world *w, uint32_t index, uint32_t gid, bool complete);
void __wrap_schedule_finished(struct model_world *w, uint32_t index, uint32_t gid, bool complete);

int __wrap_recoup_step(struct recoup_job *job, int64_t now_ns, const struct recoup_event *event,
                       struct recoup_update *update)
{
    int error = __real_recoup_step(job, now_ns, event, update);
    uint32_t n = 0;

    assert_true(update->n_actions <= ACTIONS_MAX);
    for (uint32_t i = 0; i < update->n_actions; i++) {
        actions[n] = update->actions[i];
        if (planted == NO_LIVENESS_CHECK && actions[n].type == RECOUP_ACTION_RECOVERED) {
            actions[n].recovered.initialize_possible = false;
        }
        n += planted != LEAK || actions[n].type != RECOUP_ACTION_RELEASE;
    }
    update->actions = actions;
    update->n_actions = n;
    return error;
}

void __wrap_schedule_finished(struct model_world *w, uint32_t index, uint32_t gid, bool complete)
{
    if (planted != LOST_WAKEUP || index != 2) {
        __real_schedule_finished(w, index, gid, complete);
    }
}
// NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp)

static void judge(enum plant plant, const char *profile, const char *faults, const char *last_stage,
                  struct fuzz_verdict *verdict)
{
    struct util_text text = {0};
    struct scenario scenario;
    struct sim_arena arena;

    util_text_format(
        &text,
        "version: 1\nname: planted\nprofile: %s\npreset: standalone-zookeeper\nstorage: hdfs\n"
        "config: {execution.batch.job-recovery.enabled: true, parallelism.default: 2,\n"
        "  taskmanager.registration.timeout: 1 d, cluster.registration.initial-timeout: 10 s}\n"
        "cluster: {workers: 2, slots: 2}\nstop-at: 2 h\nfaults: [%s]\njob:\n  stages:\n"
        "    - {name: a, parallelism: 4, duration: 1 min}\n"
        "    - {name: b, parallelism: 4, duration: 1 min, inputs: [{from: a}]}\n"
        "    - {name: c, parallelism: 4, duration: 1 min, inputs: [{from: b}]}\n"
        "    - {name: d, parallelism: %s, duration: 1 min, inputs: [{from: c}]}\n",
        profile, faults, last_stage);
    assert_int_equal(scenario_parse(&scenario, "a.yaml", text.data, text.size, NULL), SCENARIO_OK);
    sim_arena_init(&arena, 0);
    planted = plant;
    // Without the fault-free run, which would show the plant too.
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_ON};
    struct model_result result = {0};
    int error = model_run(&scenario.config, &options, &arena, &result);
    fuzz_verdict_read(&scenario, error, &result, verdict);
    model_result_release(&result);
    assert_true(verdict->has_result);
    sim_arena_release(&arena);
    scenario_release(&scenario);
    util_text_release(&text);
}

static bool has_unexplained(const struct fuzz_verdict *verdict, char invariant, char number)
{
    for (uint32_t i = 0; i < verdict->n_failures; i++) {
        const struct fuzz_failure *failure = &verdict->failures[i];

        if (failure->invariant[0] == invariant &&
            (number == '\0' || failure->invariant[1] == number) && failure->hazard[0] == '\0') {
            return true;
        }
    }
    return false;
}

static void plants_are_unexplained(void **state)
{
    static const char *const profiles[] = {"flink-1.20", "hardened"};
    static const char *const faults[] = {"", "{at: 90 s, kill: master}"};
    static struct fuzz_verdict verdict;

    (void)state;
    for (uint32_t i = 0; i < 4; i++) {
        judge(NOTHING, profiles[i / 2], faults[i % 2], "4", &verdict);
        assert_int_equal(verdict.outcome, MODEL_OUTCOME_FINISHED);
        assert_int_equal(verdict.n_failures, 0);

        judge(LEAK, profiles[i / 2], faults[i % 2], "4", &verdict);
        assert_int_equal(verdict.failover.at_ns != 0, i % 2);
        assert_int_equal(verdict.n_failures, 1);
        assert_true(has_unexplained(&verdict, 'W', '4'));

        judge(LOST_WAKEUP, profiles[i / 2], faults[i % 2], "4", &verdict);
        assert_int_equal(verdict.outcome, MODEL_OUTCOME_HUNG);
        assert_int_equal(verdict.cause, MODEL_ROOT_UNKNOWN);
        assert_true(has_unexplained(&verdict, 'L', '\0'));
    }
}

// The same hang is a known issue in Flink, and a bug in `hardened`.
static void known_hang_is_explained_only_where_it_is_known(void **state)
{
    static const char fault[] = "{on: store.create, nth: 1, moment: after, kill: master}";
    static struct fuzz_verdict verdict;

    (void)state;
    judge(NOTHING, "flink-1.20", fault, "auto", &verdict);
    assert_int_equal(verdict.cause, MODEL_ROOT_FIRST_SECOND);
    judge(NO_LIVENESS_CHECK, "hardened", "{on: store.flush, nth: 1, moment: after, kill: master}",
          "auto", &verdict);
    assert_int_equal(verdict.outcome, MODEL_OUTCOME_HUNG);
    assert_int_equal(verdict.cause, MODEL_ROOT_UNKNOWN);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(plants_are_unexplained),
        cmocka_unit_test(known_hang_is_explained_only_where_it_is_known)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
