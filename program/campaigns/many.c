// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "campaigns/many.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "campaigns/pool/pool.h"
#include "models/strata.h"
#include "scenarios/loader/sweep/sweep.h"
#include "sim/assert.h"
#include "sim/error.h"
#include "util/allocate.h"
#include "util/memory_limit.h"

enum { ANSWER_RECORD, ANSWER_FAILURE };

// A work item is one seed of one group: adjacent cases that share their fault-free run. Its number
// is that of the run of the group's first case.
struct execution {
    struct campaign_many *many;
    uint64_t memory_bytes;         // that a run may take; 0: no limit
    uint32_t first;                // case
    uint32_t next_case, next_seed; // to hand out
    uint64_t wanted;               // runs
};

struct worker {
    struct campaign_trunk trunk;
    int64_t *expected_ns; // by case
    struct results_text bytes;
};

void campaign_many_init(struct campaign_many *many, uint32_t n_cases, uint64_t seed,
                        uint32_t n_seeds)
{
    memset(many, 0, sizeof(*many));
    many->cases = util_calloc(n_cases, sizeof(*many->cases));
    many->seeds = util_calloc(n_seeds, sizeof(*many->seeds));
    many->runs = util_calloc((size_t)n_cases * n_seeds, sizeof(*many->runs));
    many->n_cases = n_cases;
    many->n_seeds = n_seeds;
    for (uint32_t r = 0; r < n_seeds; r++) {
        many->seeds[r] = r == 0 ? seed : scenario_seed_common(seed, r);
    }
}

void campaign_many_stratify(struct campaign_many *many, uint64_t seed)
{
    many->is_stratified = true;
    for (uint32_t r = 0; r < many->n_seeds; r++) {
        many->seeds[r] = model_stratified_seed(seed, r);
    }
}

void campaign_many_release(struct campaign_many *many)
{
    for (uint32_t i = 0; many->cases != NULL && i < many->n_cases; i++) {
        scenario_release(&many->cases[i].scenario);
        free(many->cases[i].faults);
    }
    scenario_release(&many->lender);
    for (uint64_t i = 0; many->runs != NULL && i < (uint64_t)many->n_cases * many->n_seeds; i++) {
        results_record_release(&many->runs[i].record);
        free(many->runs[i].failure);
    }
    free(many->cases);
    free(many->seeds);
    free(many->runs);
    memset(many, 0, sizeof(*many));
}

// Returns the case after the group that starts with `first`.
static uint32_t group_end(const struct campaign_many *many, uint32_t first)
{
    uint32_t end = first + 1;

    while (end < many->n_cases && many->cases[end].differs_only_in_failure) {
        end++;
    }
    return end;
}

// --- the worker's side ---------------------------------------------------------------------------

static bool worker_start(void *context, void **out)
{
    const struct execution *e = context;
    struct worker *worker = util_calloc(1, sizeof(*worker));
    const struct campaign_trunk_options options = {
        .invariants = e->many->invariants_on ? MODEL_INVARIANTS_ON : MODEL_INVARIANTS_OFF,
        .omits_fingerprints = e->many->omits_fingerprints,
        .version = e->many->version,
        .memory_bytes = e->memory_bytes,
        .cache = e->many->cache,
        .simulations = e->many->simulations};

    campaign_trunk_init(&worker->trunk, &options);
    worker->expected_ns = util_calloc(e->many->n_cases, sizeof(*worker->expected_ns));
    *out = worker;
    return true;
}

static void worker_end(void *context, void *out)
{
    struct worker *worker = out;

    (void)context;
    campaign_trunk_release(&worker->trunk);
    results_text_release(&worker->bytes);
    free(worker->expected_ns);
    free(worker);
}

// Appends the number of the case, the kind of its answer, and its record or error message.
static void answer_case(struct worker *worker, uint32_t number,
                        const struct campaign_request *request, struct campaign_reply *reply)
{
    int error = campaign_trunk_record(&worker->trunk, request, &worker->bytes);

    campaign_reply_u32(reply, number);
    if (error == 0) {
        campaign_reply_u32(reply, ANSWER_RECORD);
        campaign_reply_u32(reply, (uint32_t)worker->bytes.size);
        campaign_reply_add(reply, worker->bytes.data, worker->bytes.size);
    } else if (error == SIM_ENOMEM) {
        reply->failed = true;
    } else {
        campaign_reply_u32(reply, ANSWER_FAILURE);
        campaign_reply_text(reply, sim_strerror(error));
    }
}

static void worker_work(void *context, void *out, uint64_t number, struct campaign_reply *reply)
{
    const struct execution *e = context;
    struct campaign_many *many = e->many;
    struct worker *worker = out;
    uint32_t first = (uint32_t)(number / many->n_seeds);
    uint32_t end = group_end(many, first);
    uint32_t last_with_faults = first;
    struct campaign_request request = {
        .twin = many->runs[number].twin,
        // Cases of one scenario share what is known about its duration.
        .expected_ns = &worker->expected_ns[many->cases[first].faults != NULL ? 0 : first]};

    for (uint32_t i = first; i < end && !reply->failed; i++) {
        const struct model_config *config = &many->cases[i].scenario.config;

        if (config->n_faults > 0) {
            request.with_faults = request.with_faults != NULL ? request.with_faults : config;
            last_with_faults = i;
        }
        reply->failed = many->cases[i].faults == NULL &&
                        scenario_reseed(&many->cases[i].scenario,
                                        many->seeds[number % many->n_seeds]) != SCENARIO_OK;
    }
    // A case without faults goes first: it is the fault-free run of the others.
    for (int with_faults = 0; with_faults <= 1; with_faults++) {
        for (uint32_t i = first; i < end && !reply->failed; i++) {
            if ((many->cases[i].scenario.config.n_faults > 0) == with_faults) {
                request.scenario = &many->cases[i].scenario;
                request.has_successors = many->branches || i < last_with_faults;
                request.waives_fingerprint = many->cases[i].is_usual_run && many->cache != NULL;
                answer_case(worker, i, &request, reply);
            }
        }
    }
}

// --- the parent's side ---------------------------------------------------------------------------

// Seed by seed, so that an interrupted campaign says something about every case.
static bool parent_next(void *context, uint64_t *number)
{
    struct execution *e = context;

    if (e->wanted == 0 || e->next_seed == e->many->n_seeds) {
        return false;
    }
    *number = (uint64_t)e->next_case * e->many->n_seeds + e->next_seed;
    e->next_case = group_end(e->many, e->next_case);
    if (e->next_case == e->many->n_cases) {
        e->next_case = e->first;
        e->next_seed++;
    }
    return true;
}

static char *failure_text(const struct campaign_outcome *outcome)
{
    char text[512];

    if (outcome->end == CAMPAIGN_LIMITED) {
        (void)snprintf(text, sizeof(text),
                       "the run exceeded the memory limit of one process; use fewer processes (-j "
                       "1)");
    } else if (outcome->signal != 0) {
        (void)snprintf(text, sizeof(text), "its process was killed by signal %d%s%.400s",
                       outcome->signal, outcome->errors[0] != '\0' ? ": " : "", outcome->errors);
    } else {
        (void)snprintf(text, sizeof(text), "its process exited with code %d%s%.400s",
                       outcome->exit_code, outcome->errors[0] != '\0' ? ": " : "", outcome->errors);
    }
    return util_strdup(text);
}

static void read_answer(struct campaign_many *many, uint32_t seed, struct campaign_reader *reader)
{
    uint32_t number = campaign_reader_u32(reader);
    struct campaign_many_run *run = &many->runs[(uint64_t)number * many->n_seeds + seed];

    SIM_ASSERT(number < many->n_cases);
    if (campaign_reader_u32(reader) != ANSWER_RECORD) {
        run->failure = campaign_reader_text(reader);
        return;
    }
    uint32_t size = campaign_reader_u32(reader);
    const unsigned char *bytes = campaign_reader_bytes(reader, size);
    run->ended = bytes != NULL && results_record_read(&run->record, bytes, size);
    if (many->is_stratified && !many->cases[number].scenario.config.history.has_start) {
        run->record.position = model_crash_position(many->seeds[seed]);
    }
}

static bool parent_done(void *context, uint64_t number, const struct campaign_outcome *outcome)
{
    struct campaign_many *many = ((struct execution *)context)->many;
    struct campaign_reader reader = {outcome->bytes, outcome->size, 0, false};
    uint32_t first = (uint32_t)(number / many->n_seeds);
    uint32_t n = group_end(many, first) - first;
    bool answered = outcome->end == CAMPAIGN_ANSWERED;

    for (uint32_t i = 0; answered && i < n && !reader.failed; i++) {
        read_answer(many, (uint32_t)(number % many->n_seeds), &reader);
    }
    for (uint32_t i = 0; i < n; i++) {
        struct campaign_many_run *run = &many->runs[number + (uint64_t)i * many->n_seeds];

        run->wall_ns = outcome->wall_ns / n;
        run->process = outcome->process;
        many->ended++;
        if (!run->ended && run->failure == NULL) {
            run->outside = true;
            run->failure = answered ? util_strdup("out of memory") : failure_text(outcome);
        }
    }
    return true;
}

static struct execution begin_execution(struct campaign_many *many, uint32_t first)
{
    many->ended = 0;
    return (struct execution){.many = many,
                              .first = first,
                              .next_case = first,
                              .wanted = (uint64_t)(many->n_cases - first) * many->n_seeds};
}

enum campaign_many_result campaign_many_execute(struct campaign_many *many, uint32_t first,
                                                uint32_t workers,
                                                const struct campaign_many_events *events)
{
    struct execution e = begin_execution(many, first);
    struct campaign_pool_options options = {.workers = workers};
    struct campaign_tasks tasks = {
        .context = &e,
        .start = worker_start,
        .work = worker_work,
        .end = worker_end,
        .next = parent_next,
        .range = {.events = *events, .ended = &many->ended, .wanted = &e.wanted},
        .done = parent_done};
    uint64_t items = 0;

    for (uint32_t i = first; i < many->n_cases; i = group_end(many, i)) {
        items += many->n_seeds;
    }
    if (items < workers) {
        options.workers = items > 0 ? (uint32_t)items : 1;
    }
    e.memory_bytes = results_memory_share(options.workers);
    switch (campaign_pool_run(&options, &tasks, many->message, sizeof(many->message))) {
    case CAMPAIGN_COMPLETE:
        return CAMPAIGN_MANY_COMPLETE;
    case CAMPAIGN_DRAINED:
        return many->ended == e.wanted ? CAMPAIGN_MANY_COMPLETE : CAMPAIGN_MANY_DRAINED;
    case CAMPAIGN_STOPPED:
    case CAMPAIGN_OUTSIDE:
        break;
    }
    return CAMPAIGN_MANY_OUTSIDE;
}

bool campaign_many_execute_here(struct campaign_many *many, uint64_t memory_bytes)
{
    struct execution e = begin_execution(many, 0);
    void *worker = NULL;
    uint64_t number;

    e.memory_bytes = memory_bytes;
    bool ok = worker_start(&e, &worker);
    while (ok && parent_next(&e, &number)) {
        struct campaign_reply reply = {0};

        worker_work(&e, worker, number, &reply);
        const struct campaign_outcome outcome = {
            .end = CAMPAIGN_ANSWERED, .bytes = reply.bytes, .size = reply.size};
        ok = !reply.failed && parent_done(&e, number, &outcome);
        campaign_reply_release(&reply);
    }
    worker_end(&e, worker);
    return ok;
}
