// SPDX-License-Identifier: GPL-3.0-or-later
#include "tools/fuzz/verdict.h"

#include <stdio.h>
#include <string.h>

#include "experiment/run/diagnosis.h"
#include "models/run.h"
#include "sim/error.h"

// A job counts as hung after two days plus this multiple of its fault-free duration.
#define STOP_AT_FACTOR 20
#define STOP_AT_HOURS 48

int fuzz_failure_compare(const struct fuzz_failure *a, const struct fuzz_failure *b)
{
    int order = (int)a->root - (int)b->root;
    order = order != 0 ? order : (int)strlen(a->hazard) - (int)strlen(b->hazard);
    order = order != 0 ? order : strcmp(a->hazard, b->hazard);
    order = order != 0 ? order : strcmp(a->invariant, b->invariant);
    return order != 0 ? order : strcmp(a->site, b->site);
}

void fuzz_failure_describe(const struct fuzz_failure *failure, struct util_text *text)
{
    if (strcmp(failure->invariant, FUZZ_ABORT) == 0 ||
        strcmp(failure->invariant, FUZZ_NO_END) == 0) {
        util_text_format(text, "Unexplained failure: %s.", failure->message);
        return;
    }
    if (failure->hazard[0] != '\0') {
        util_text_add(text, "Violation: ");
    } else {
        util_text_format(text, "Invariant %s is violated: ", failure->invariant);
    }
    run_violation_message(failure->message, text);
    util_text_char(text, '.');
}

int64_t fuzz_stop_at_hours(int64_t duration_ns)
{
    return STOP_AT_HOURS + (duration_ns / NS_PER_HOUR + 1) * STOP_AT_FACTOR;
}

bool fuzz_verdict_is_incomplete(const struct fuzz_verdict *verdict)
{
    return verdict->is_limited || (!verdict->has_result && verdict->n_failures == 0);
}

const struct fuzz_failure *fuzz_verdict_find(const struct fuzz_verdict *verdict,
                                             const struct fuzz_failure *failure)
{
    for (uint32_t i = 0; i < verdict->n_failures; i++) {
        if (fuzz_failure_compare(&verdict->failures[i], failure) == 0) {
            return &verdict->failures[i];
        }
    }
    return NULL;
}

static void add_failure(struct fuzz_verdict *verdict, const char *invariant, const char *hazard,
                        enum model_root_cause root, const char *message)
{
    struct fuzz_failure *failure = &verdict->failures[verdict->n_failures];
    memset(failure, 0, sizeof(*failure));
    failure->root = root;
    (void)snprintf(failure->invariant, sizeof(failure->invariant), "%s", invariant);
    (void)snprintf(failure->hazard, sizeof(failure->hazard), "%s", hazard != NULL ? hazard : "");
    (void)snprintf(failure->message, sizeof(failure->message), "%.*s", (int)strcspn(message, "\n"),
                   message);
    verdict->n_failures += fuzz_verdict_find(verdict, failure) == NULL ? 1 : 0;
}

// A fault that starts an outage struck before it; one that ends an outage struck in it.
static uint8_t phase_at(const struct model_result *result, int64_t at_ns)
{
    for (uint32_t i = 0; i < result->n_failovers; i++) {
        int64_t rest_ns = at_ns - result->failovers[i].at_ns;
        for (uint32_t phase = 0; rest_ns > 0 && phase < MODEL_PHASE_COUNT; phase++) {
            rest_ns -= result->failovers[i].phase_ns[phase];
            if (rest_ns <= 0) {
                return (uint8_t)(phase + 1);
            }
        }
    }
    return 0;
}

static void read_result(const struct model_result *result, struct fuzz_verdict *verdict)
{
    verdict->has_result = true;
    verdict->is_limited = result->limited;
    verdict->state = result->state;
    verdict->outcome = model_result_outcome(result);
    verdict->has_wrong_output = model_has_wrong_output(result);
    verdict->cause = result->diagnosis.root;
    verdict->duration_ns = result->makespan_ns;
    verdict->events = result->events;
    if (result->n_failovers > 0) {
        verdict->failover = result->failovers[0];
    }
    for (uint32_t i = 0; i < result->n_fired; i++) {
        const struct model_fired *fired = &result->fired[i];
        if (fired->fired && fired->fault < FUZZ_FAULTS_MAX) {
            verdict->phases[fired->fault] = phase_at(result, fired->at_ns);
        }
    }
    for (uint32_t i = 0; i < result->n_findings; i++) {
        const struct model_finding *finding = &result->findings[i];
        add_failure(verdict, finding->invariant, finding->hazard, finding->root, finding->message);
    }
    // The limit of a fuzzed run leaves ample time after the last fault.
    if (verdict->cause == MODEL_ROOT_STOP_AT) {
        add_failure(verdict, FUZZ_NO_END, NULL, MODEL_ROOT_UNKNOWN,
                    "the job does not end after the last fault");
    }
}

static void clear(struct fuzz_verdict *verdict)
{
    memset(verdict, 0, offsetof(struct fuzz_verdict, failures));
    memset(verdict->phases, FUZZ_NOT_FIRED, sizeof(verdict->phases));
}

void fuzz_verdict_read(const struct scenario *scenario, int error,
                       const struct model_result *result, struct fuzz_verdict *verdict)
{
    clear(verdict);
    verdict->n_stages = scenario->config.n_stages;
    verdict->lacks_audit =
        !scenario->config.engine.is_audited || !model_can_audit(&scenario->config);
    if (error == 0) {
        read_result(result, verdict);
    } else if (error != SIM_ENOMEM) {
        add_failure(verdict, FUZZ_ABORT, NULL, MODEL_ROOT_UNKNOWN, sim_strerror(error));
    }
}

void fuzz_judge(const struct scenario *scenario, struct sim_arena *arena,
                struct fuzz_verdict *verdict)
{
    struct model_run_options options = {.invariants = MODEL_INVARIANTS_ON,
                                        .omits_fingerprint = true};
    struct model_result result = {0};
    int error = model_run_pair(&scenario->config, &options, arena, &result, NULL);
    fuzz_verdict_read(scenario, error, &result, verdict);
    model_result_release(&result);
}

void fuzz_verdict_send(const struct fuzz_verdict *verdict, struct pool_reply *reply)
{
    pool_reply_add(reply, verdict,
                   offsetof(struct fuzz_verdict, failures) +
                       verdict->n_failures * sizeof(verdict->failures[0]));
}

// Copies the first "name.c:123" of an assertion's or a sanitizer's message.
static void find_site(const char *errors, struct fuzz_failure *failure)
{
    const char *end = strstr(errors, ".c:");
    end = end != NULL ? end : strstr(errors, ".h:");
    if (end == NULL) {
        return;
    }
    const char *start = end;
    while (start > errors && strchr("/ \n(", start[-1]) == NULL) {
        start--;
    }
    end += strlen(".c:");
    end += strspn(end, "0123456789");
    (void)snprintf(failure->site, sizeof(failure->site), "%.*s", (int)(end - start), start);
}

void fuzz_verdict_receive(const struct pool_outcome *outcome, struct fuzz_verdict *verdict)
{
    const char *assertion = pool_failed_assertion(outcome);

    clear(verdict);
    if (outcome->end == POOL_ANSWERED && outcome->size <= sizeof(*verdict)) {
        memcpy(verdict, outcome->bytes, outcome->size);
    } else if (assertion != NULL) {
        add_failure(verdict, FUZZ_ABORT, NULL, MODEL_ROOT_UNKNOWN, assertion);
        find_site(assertion, &verdict->failures[0]);
    } else if (outcome->end == POOL_CRASHED) {
        struct fuzz_failure *failure = &verdict->failures[0];
        add_failure(verdict, FUZZ_ABORT, NULL, MODEL_ROOT_UNKNOWN, "");
        find_site(outcome->errors, failure);
        (void)snprintf(failure->message, sizeof(failure->message), "the simulator %s %d%s%s",
                       outcome->signal != 0 ? "is killed by signal" : "exits with code",
                       outcome->signal != 0 ? outcome->signal : outcome->exit_code,
                       failure->site[0] != '\0' ? " at " : "", failure->site);
    }
}

struct isolated {
    const struct scenario *scenario;
    struct sim_arena *arena;
    struct fuzz_verdict *verdict;
};

static void isolated_work(void *context, void *worker, uint64_t item, struct pool_reply *reply)
{
    const struct isolated *run = context;
    (void)worker;
    (void)item;
    fuzz_judge(run->scenario, run->arena, run->verdict);
    fuzz_verdict_send(run->verdict, reply);
    sim_arena_release(run->arena);
}

static bool isolated_done(void *context, uint64_t item, const struct pool_outcome *outcome)
{
    (void)item;
    fuzz_verdict_receive(outcome, ((struct isolated *)context)->verdict);
    return true;
}

bool fuzz_judge_isolated(const struct scenario *scenario, struct sim_arena *arena,
                         struct fuzz_verdict *verdict)
{
    struct isolated run = {scenario, arena, verdict};
    struct pool_options options = {.workers = 1};
    struct pool_tasks tasks = {
        .context = &run, .work = isolated_work, .done = isolated_done, .range.n = 1};
    char message[256];
    return pool_execute(&options, &tasks, message, sizeof(message)) == POOL_COMPLETE;
}
