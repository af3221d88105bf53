// SPDX-License-Identifier: GPL-3.0-or-later
//
// One pass over all jobs. Files are always read again, because a job may depend on any number of
// them. Only successful simulations are cached, by the content of the resolved scenario.
#define _POSIX_C_SOURCE 200809L
#include <stdio.h>
#include <string.h>

#include "advisor/fleet/parts.h"
#include "util/allocate.h"

#define ITEM_WALL_NS INT64_C(900000000000) // 15 min

enum pass_kind { PASS_READ, PASS_DECIDE, PASS_SIMULATE };

// An item is the index of a job.
struct pass {
    enum pass_kind kind;
    struct campaign_fleet *fleet;
    struct fleet_store *store;
    const struct fleet_request *request; // of PASS_SIMULATE
    char key[RESULTS_KEY_SIZE];          // of that request in the cache
    uint64_t n_missing, n_ended; // items for the workers
};

static struct fleet_job *job_of(const struct pass *pass, uint64_t item)
{
    return &pass->fleet->jobs[item];
}

static bool is_missing(void *context, uint64_t item)
{
    const struct pass *pass = context;
    const struct fleet_job *job = job_of(pass, item);
    if (pass->kind == PASS_READ) {
        return job->facts.state == FLEET_NEW;
    }
    return job->facts.state == FLEET_JOB &&
           (pass->kind == PASS_DECIDE ? job->decision == NULL
                                      : pass->request->trials[0]->jobs[item] == NULL);
}

// A job's own options follow from its decision, so that key stands for them.
static void find_key(const struct pass *pass, const struct fleet_job *job,
                     char key[RESULTS_KEY_SIZE])
{
    char own[RESULTS_KEY_SIZE] = "";
    const char *const parts[] = {pass->key, own};
    if (pass->kind == PASS_DECIDE ||
        fleet_has_own_options(pass->fleet, job, pass->request->variant)) {
        fleet_store_decision_key(pass->store, &pass->fleet->options.input, job, own);
    }
    results_key(parts, 2, key);
}

static void skip(struct fleet_job *job, const char *reason)
{
    job->facts.state = FLEET_OUT;
    (void)snprintf(job->facts.message, sizeof(job->facts.message), "%.*s",
                   (int)FLEET_MESSAGE_SIZE - 1, reason);
}

// A malformed reply is ignored, so its item stays missing.
static void take_facts(struct fleet_job *job, const char *bytes, size_t size)
{
    struct fleet_facts facts;
    if (size <= sizeof(facts) || bytes[size - 1] != '\0') {
        return;
    }
    memcpy(&facts, bytes, sizeof(facts));
    if (facts.state == FLEET_NEW || facts.state > FLEET_OUT) {
        return;
    }
    facts.message[sizeof(facts.message) - 1] = '\0';
    job->facts = facts;
    if (bytes[sizeof(facts)] == '\0') {
        return;
    }
    job->scenario = util_strdup(bytes + sizeof(facts));
}

// Returns the size of the runs at the start of `bytes`, or 0 if they are malformed.
static size_t size_of_runs(const char *bytes, size_t size)
{
    uint64_t n = UINT64_MAX;
    if (size >= sizeof(n)) {
        memcpy(&n, bytes, sizeof(n));
    }
    return n <= size && advise_runs_size(n) <= size ? advise_runs_size(n) : 0;
}

// Also ignores a malformed reply.
static void take_runs(struct pass *pass, uint64_t item, const char *bytes, size_t size)
{
    const struct fleet_request *request = pass->request;
    size_t at = FLEET_MESSAGE_SIZE;
    for (uint32_t i = 0; i < request->n_trials; i++) {
        size_t part = size > at ? size_of_runs(bytes + at, size - at) : 0;
        if (part == 0) {
            return;
        }
        at += part;
    }
    at = FLEET_MESSAGE_SIZE;
    for (uint32_t i = 0; i < request->n_trials; i++) {
        size_t part = size_of_runs(bytes + at, size - at);
        struct advise_runs *runs = util_malloc(part);
        request->trials[i]->jobs[item] = memcpy(runs, bytes + at, part);
        at += part;
    }
}

static void take_reply(struct pass *pass, uint64_t item, const char *bytes, size_t size)
{
    struct fleet_job *job = job_of(pass, item);
    if (pass->kind == PASS_READ) {
        take_facts(job, bytes, size);
    } else if (size < FLEET_MESSAGE_SIZE) {
        return;
    } else if (bytes[0] != '\0') {
        skip(job, bytes);
    } else if (pass->kind == PASS_DECIDE) {
        job->decision = fleet_decision_read(bytes + FLEET_MESSAGE_SIZE, size - FLEET_MESSAGE_SIZE);
    } else {
        take_runs(pass, item, bytes, size);
    }
}

// --- callbacks of the pool -----------------------------------------------------------------------

static void work(void *context, void *worker, uint64_t item, struct campaign_reply *reply)
{
    const struct pass *pass = context;
    (void)worker;
    if (pass->kind == PASS_READ) {
        fleet_work_read(pass->fleet, job_of(pass, item), reply);
    } else if (pass->kind == PASS_DECIDE) {
        fleet_work_decide(pass->fleet, job_of(pass, item), reply);
    } else {
        fleet_work_simulate(pass->fleet, (uint32_t)item, pass->request, reply);
    }
}

// The failure of a worker is not cached, because the next command may have more memory.
static bool end_item(void *context, uint64_t item, const struct campaign_outcome *outcome)
{
    struct pass *pass = context;
    struct fleet_job *job = job_of(pass, item);
    pass->n_ended++;
    if (outcome->end == CAMPAIGN_ANSWERED) {
        take_reply(pass, item, (const char *)outcome->bytes, outcome->size);
        if (pass->kind != PASS_READ && job->facts.state == FLEET_JOB) {
            char key[RESULTS_KEY_SIZE];
            find_key(pass, job, key);
            fleet_store_put(pass->store, key, job, outcome->bytes, outcome->size);
        }
        return !pass->store->failed;
    }
    if (outcome->end == CAMPAIGN_LIMITED) {
        pass->fleet->lacks_memory = pass->fleet->lacks_memory || outcome->out_of_memory;
        skip(job, !outcome->out_of_memory            ? "the simulation took longer than 15 min"
                  : pass->fleet->options.workers > 1 ? "out of memory; try fewer processes (-j 1)"
                                                     : "out of memory; provide more memory");
        return true;
    }
    char reason[FLEET_MESSAGE_SIZE];
    (void)snprintf(reason, sizeof(reason), "its process ended with signal %d%s%.300s",
                   outcome->signal, outcome->errors[0] != '\0' ? ": " : "", outcome->errors);
    skip(job, reason);
    return true;
}

// A long simulation must not keep the results of other jobs from the database.
static void commit(void *context, int64_t now_ns)
{
    fleet_store_commit_if_due(((struct pass *)context)->store, now_ns);
}

// --- passes --------------------------------------------------------------------------------------

static uint64_t count_missing(struct pass *pass)
{
    uint64_t n = 0;
    for (uint64_t item = 0; item < pass->fleet->n_jobs; item++) {
        n += is_missing(pass, item);
    }
    return n;
}

static void run_pass(struct pass *pass)
{
    struct campaign_fleet *fleet = pass->fleet;
    struct advise_job *job = &fleet->advice.job;
    for (uint64_t item = 0; job->status == ADVISE_OK && item < pass->fleet->n_jobs; item++) {
        struct results_text reply = {0};
        char key[RESULTS_KEY_SIZE];
        if (pass->kind == PASS_READ || !is_missing(pass, item)) {
            continue;
        }
        find_key(pass, job_of(pass, item), key);
        if (fleet_store_get(pass->store, key, job_of(pass, item), &reply)) {
            take_reply(pass, item, reply.data, reply.size);
        }
        results_text_release(&reply);
    }
    pass->n_missing = job->status == ADVISE_OK ? count_missing(pass) : 0;
    if (pass->n_missing == 0) {
        return;
    }
    const struct campaign_pool_options options = {.workers = fleet->options.workers,
                                                  .item_wall_ns = ITEM_WALL_NS};
    const struct campaign_tasks tasks = {.context = pass,
                                         .work = work,
                                         .done = end_item,
                                         .tick = commit,
                                         .range = {fleet->n_jobs, is_missing, 0,
                                                   fleet->options.events, &pass->n_ended,
                                                   &pass->n_missing}};
    enum campaign_result result =
        campaign_pool_run(&options, &tasks, fleet->message, sizeof(fleet->message));
    fleet_store_commit(pass->store);
    if (job->status == ADVISE_OK && (result == CAMPAIGN_OUTSIDE || pass->store->failed)) {
        job->status = ADVISE_ABORTED;
    } else if (job->status == ADVISE_OK && count_missing(pass) > 0) {
        job->status = ADVISE_INTERRUPTED;
    }
}

void fleet_pass_read(struct campaign_fleet *fleet, struct fleet_store *store)
{
    run_pass(&(struct pass){.kind = PASS_READ, .fleet = fleet, .store = store});
}

void fleet_pass_decide(struct campaign_fleet *fleet, struct fleet_store *store)
{
    run_pass(&(struct pass){.kind = PASS_DECIDE, .fleet = fleet, .store = store});
}

void fleet_pass_simulate(struct campaign_fleet *fleet, struct fleet_store *store,
                         const struct fleet_request *request)
{
    struct pass pass = {.kind = PASS_SIMULATE, .fleet = fleet, .store = store, .request = request};
    unsigned types = 0;
    for (uint32_t i = 0; i < request->n_trials; i++) {
        types |= ADVISE_ONLY(request->trials[i]->type);
    }
    fleet_store_key(store, &fleet->advice.job, request->variant, types, pass.key);
    run_pass(&pass);
}
