// SPDX-License-Identifier: GPL-3.0-or-later
//
// One pass over all jobs. Files are always read again, because a job may depend on any number of
// them. Only successful simulations are cached, by the content of the resolved scenario.
#define _POSIX_C_SOURCE 200809L
#include <sqlite3.h>
#include <stdio.h>
#include <string.h>

#include "commands/advise/fleet/parts.h"
#include "sim/assert.h"
#include "util/allocate.h"

#define ITEM_WALL_NS INT64_C(900000000000) // 15 min

// Rough counts, which only the progress uses.
#define OWN_ADVICE_CELLS 40u    // that advise one job alone
#define SHARED_ADVICE_CELLS 40u // of each job, for the common advice and its table

enum pass_kind { PASS_READ, PASS_DECIDE, PASS_SIMULATE };

// An item is the index of a job.
struct pass {
    enum pass_kind kind;
    struct fleet *fleet;
    const struct fleet_request *request; // of PASS_SIMULATE
};

// The work of an item, for the progress.
static uint64_t count_cells(const struct pass *pass)
{
    return pass->kind == PASS_SIMULATE ? pass->request->n_cells
           : pass->kind == PASS_DECIDE ? OWN_ADVICE_CELLS
                                       : 0;
}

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
                                      : pass->request->cells[0]->jobs[item] == NULL);
}

static void skip(struct fleet_job *job, const char *reason)
{
    job->facts.state = FLEET_OUT;
    (void)snprintf(job->facts.message, sizeof(job->facts.message), "%.*s",
                   (int)FLEET_MESSAGE_SIZE - 1, reason);
}

static void take_facts(struct fleet_job *job, struct pool_reader reader)
{
    const void *facts = pool_reader_bytes(&reader, sizeof(job->facts));

    SIM_ALWAYS(!reader.failed);
    memcpy(&job->facts, facts, sizeof(job->facts));
    if (job->facts.state != FLEET_JOB) {
        return;
    }
    job->scenario = pool_reader_text(&reader);
    if (job->scenario[0] == '\0') {
        free(job->scenario);
        job->scenario = NULL;
    }
    fleet_own_options_read(&reader, &job->own_options);
}

// --- stored results ------------------------------------------------------------------------------

static int64_t decision_id_of(const struct pass *pass, const struct fleet_job *job)
{
    return fleet_store_decision_id(&pass->fleet->store, &pass->fleet->options.input, job);
}

static struct database_runs *read_cell(const struct pass *pass, const struct fleet_job *job,
                                       struct advise_cell cell)
{
    struct fleet *fleet = pass->fleet;
    struct advise_variant variant = *pass->request->variant;
    struct hazard_report plan = {0};
    const int64_t decision_id = fleet_adapt_variant(fleet, job, &variant, &plan);

    cell.key = advise_variant_key(&fleet->advice.job, &variant);
    struct database_runs *runs = database_cell_read(
        &fleet->store.database, fleet_store_cell_id(&fleet->store, job, decision_id, &cell),
        cell.is_sequence ? UINT32_MAX : cell.runs);

    free(cell.key);
    hazard_report_release(&plan);
    if (runs != NULL && !cell.is_sequence && runs->n < cell.runs) {
        free(runs);
        return NULL;
    }
    return runs;
}

// With fixes, a run that is too slow speaks against them, and not against the job. A job that fails
// stays, because the fixes may cure that.
static void check_duration(const struct pass *pass, struct fleet_job *job,
                           const struct database_runs *runs)
{
    for (uint64_t i = 0; pass->request->variant->plan == NULL && i < runs->n; i++) {
        if (!runs->runs[i].has_cost[RUN_COST_FAULTLESS] &&
            runs->runs[i].outcome != MODEL_OUTCOME_FAILED) {
            skip(job, "the job does not finish, even without a failure");
        }
    }
}

// The cells of a job get their runs together or not at all.
static void read_runs(const struct pass *pass, uint64_t item)
{
    const struct fleet_request *request = pass->request;
    struct fleet_job *job = job_of(pass, item);
    bool is_complete = true;

    for (uint32_t i = 0; is_complete && i < request->n_cells; i++) {
        struct database_runs *runs = read_cell(pass, job, *request->cells[i]);

        request->cells[i]->jobs[item] = runs;
        if (runs != NULL) {
            check_duration(pass, job, runs);
        }
        is_complete = runs != NULL && job->facts.state == FLEET_JOB;
    }
    for (uint32_t i = 0; !is_complete && i < request->n_cells; i++) {
        free(request->cells[i]->jobs[item]);
        request->cells[i]->jobs[item] = NULL;
    }
}

// New results take the same way as those of an earlier command: through the database.
static void read_stored(const struct pass *pass, uint64_t item)
{
    struct fleet_job *job = job_of(pass, item);

    if (pass->kind == PASS_DECIDE) {
        job->decision = fleet_store_read_decision(&pass->fleet->store, decision_id_of(pass, job));
    } else {
        read_runs(pass, item);
    }
}

static void store_cell(struct fleet_store *store, const struct fleet_job *job,
                       struct pool_reader *reader)
{
    char *failure = pool_reader_text(reader);
    char *options = pool_reader_text(reader);
    const uint32_t size = pool_reader_u32(reader);
    const void *bytes = pool_reader_bytes(reader, size);

    SIM_ALWAYS(!reader->failed);
    struct database_runs *runs = memcpy(util_malloc(size), bytes, size); // for its alignment

    database_cell_write(&store->database, &(struct database_cell_entry){.job = job->name,
                                                                        .failure = failure,
                                                                        .options = options,
                                                                        .runs = runs});
    free(runs);
    free(options);
    free(failure);
}

static void store_reply(const struct pass *pass, uint64_t item, struct pool_reader reader)
{
    struct fleet_store *store = &pass->fleet->store;
    struct fleet_job *job = job_of(pass, item);
    char *error = pool_reader_text(&reader);

    if (error[0] != '\0') {
        skip(job, error);
    } else {
        const uint32_t size = pool_reader_u32(&reader);

        fleet_store_begin(store);
        if (size > 0) {
            fleet_store_write_decision(store, decision_id_of(pass, job),
                                       pool_reader_bytes(&reader, size), size);
        }
        while (reader.next < reader.size) {
            store_cell(store, job, &reader);
        }
        read_stored(pass, item);
    }
    free(error);
}

// --- callbacks of the pool -----------------------------------------------------------------------

static void work(void *context, void *worker, uint64_t item, struct pool_reply *reply)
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
static bool end_item(void *context, uint64_t item, const struct pool_outcome *outcome)
{
    struct pass *pass = context;
    struct fleet_job *job = job_of(pass, item);
    pass->fleet->cells_done += count_cells(pass);
    if (outcome->end == POOL_ANSWERED) {
        const struct pool_reader reader = {.bytes = outcome->bytes, .size = outcome->size};

        if (pass->kind == PASS_READ) {
            take_facts(job, reader);
        } else {
            store_reply(pass, item, reader);
        }
        return pass->fleet->store.database.code == SQLITE_OK;
    }
    if (outcome->end == POOL_LIMITED) {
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
    fleet_store_commit_if_due(&((struct pass *)context)->fleet->store, now_ns);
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

// Cells that the database has count as neither done nor expected.
static void expect_cells(const struct pass *pass, uint64_t n_missing)
{
    struct fleet *fleet = pass->fleet;
    const uint64_t own = pass->kind == PASS_READ ? OWN_ADVICE_CELLS : 0;

    fleet->shared_cells += pass->kind == PASS_SIMULATE ? count_cells(pass) : 0;
    // Some pass may always follow.
    const uint64_t shared =
        fleet->shared_cells < SHARED_ADVICE_CELLS ? SHARED_ADVICE_CELLS - fleet->shared_cells : 1;

    fleet->cells_expected =
        fleet->cells_done + n_missing * count_cells(pass) + fleet->n_jobs * (own + shared);
}

static void run_pass(struct pass *pass)
{
    struct fleet *fleet = pass->fleet;
    struct advise_job *job = &fleet->advice.job;
    for (uint64_t item = 0; job->status == ADVISE_OK && item < pass->fleet->n_jobs; item++) {
        if (pass->kind != PASS_READ && is_missing(pass, item)) {
            read_stored(pass, item);
        }
    }
    const uint64_t n_missing = job->status == ADVISE_OK ? count_missing(pass) : 0;

    expect_cells(pass, n_missing);
    if (n_missing == 0) {
        return;
    }
    const struct pool_options options = {.workers = fleet->options.workers,
                                         .item_wall_ns = ITEM_WALL_NS};
    const struct pool_tasks tasks = {.context = pass,
                                     .work = work,
                                     .done = end_item,
                                     .tick = commit,
                                     .range = {fleet->n_jobs, is_missing, 0, fleet->options.events,
                                               &fleet->cells_done, &fleet->cells_expected}};
    enum pool_result result =
        pool_execute(&options, &tasks, fleet->message, sizeof(fleet->message));
    fleet_store_commit(&fleet->store);
    if (job->status == ADVISE_OK &&
        (result == POOL_OUTSIDE || fleet->store.database.code != SQLITE_OK)) {
        job->status = ADVISE_ABORTED;
    } else if (job->status == ADVISE_OK && count_missing(pass) > 0) {
        job->status = ADVISE_INTERRUPTED;
    }
}

void fleet_pass_read(struct fleet *fleet)
{
    run_pass(&(struct pass){.kind = PASS_READ, .fleet = fleet});
}

void fleet_pass_decide(struct fleet *fleet)
{
    run_pass(&(struct pass){.kind = PASS_DECIDE, .fleet = fleet});
}

void fleet_pass_simulate(void *context, const struct advise_variant *variant,
                         struct advise_cell *const *cells, uint32_t n)
{
    const struct fleet_request request = {variant, cells, n};

    run_pass(&(struct pass){.kind = PASS_SIMULATE, .fleet = context, .request = &request});
}
