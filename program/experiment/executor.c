// SPDX-License-Identifier: GPL-3.0-or-later
#define _POSIX_C_SOURCE 200809L
#include "experiment/executor.h"

#include <inttypes.h>
#include <unistd.h>

#include "sim/error.h"
#include "util/allocate.h"
#include "util/memory_limit.h"
#include "util/units.h"

// A worker replies with an enum experiment_run_error, and then the record or the error message.
struct worker {
    struct experiment_trunk trunk;
    int64_t *expected_ns; // by cell
    struct util_text bytes;
};

void experiment_run_release(struct experiment_run *run)
{
    run_record_release(&run->record);
    free(run->failure);
    run->failure = NULL;
}

// --- the worker's side ---------------------------------------------------------------------------

static bool start_worker(void *context, void **out)
{
    const struct experiment_executor *executor = context;
    struct worker *worker = util_calloc(1, sizeof(*worker));
    struct experiment_trunk_options options = executor->trunk;

    if (options.memory_bytes == 0) {
        options.memory_bytes = util_memory_share(executor->pool.workers);
    }
    if (executor->closed_descriptor > 0) {
        (void)close(executor->closed_descriptor);
    }
    experiment_trunk_init(&worker->trunk, &options);
    worker->expected_ns = util_calloc((size_t)executor->n_cells + 1, sizeof(*worker->expected_ns));
    *out = worker;
    return true;
}

static void end_worker(void *context, void *out)
{
    struct experiment_executor *executor = context;
    struct worker *worker = out;

    if (executor->release != NULL) {
        executor->release(executor);
    }
    experiment_trunk_release(&worker->trunk);
    util_text_release(&worker->bytes);
    free(worker->expected_ns);
    free(worker);
}

static void describe_memory(const struct experiment_executor *executor, uint64_t limit_bytes,
                            struct util_text *text)
{
    char size[UTIL_UNITS_SIZE];

    util_text_add(text, "out of memory");
    if (executor->trunk.memory_bytes > 0) {
        util_text_format(text, ": the run exceeded its limit of %s", util_size(size, limit_bytes));
    } else if (limit_bytes > 0) {
        util_text_format(text,
                         ": the run exceeded %s, the share of each of %" PRIu32 " processes; "
                         "use fewer processes (-j 1)",
                         util_size(size, limit_bytes), executor->pool.workers);
    }
}

static enum experiment_run_error make_run(struct experiment_executor *executor,
                                          struct worker *worker, uint64_t item)
{
    struct experiment_request request = {.has_successors = (item & EXPERIMENT_CONTINUED) != 0,
                                         .is_repetition = (item & EXPERIMENT_REPEAT) != 0,
                                         .expected_ns =
                                             &worker->expected_ns[experiment_item_cell(item)]};

    util_text_clear(&worker->bytes);
    const int status = executor->prepare(executor, item, &worker->trunk, &request, &worker->bytes);

    if (status == SCENARIO_INVALID) {
        return EXPERIMENT_RUN_REJECTED;
    }
    const int error = status == SCENARIO_OK
                          ? experiment_trunk_record(&worker->trunk, &request, &worker->bytes)
                          : SIM_ENOMEM;

    if (error == SIM_ENOMEM) {
        describe_memory(executor, worker->trunk.options.memory_bytes, &worker->bytes);
        return EXPERIMENT_RUN_LACKS_MEMORY;
    }
    if (error != 0) {
        util_text_add(&worker->bytes, sim_strerror(error));
        return EXPERIMENT_RUN_REJECTED;
    }
    return EXPERIMENT_RUN_NO_ERROR;
}

static void work(void *context, void *out, uint64_t item, struct pool_reply *reply)
{
    struct worker *worker = out;

    pool_reply_u32(reply, make_run(context, worker, item));
    pool_reply_add(reply, worker->bytes.data, worker->bytes.size);
}

// --- the parent's side ---------------------------------------------------------------------------

static void read_reply(const struct pool_outcome *outcome, struct experiment_run *run)
{
    struct pool_reader reader = {outcome->bytes, outcome->size, 0, false};

    run->error = (enum experiment_run_error)pool_reader_u32(&reader);
    const char *bytes = (const char *)outcome->bytes + reader.next;
    const size_t size = outcome->size - reader.next;

    if (run->error != EXPERIMENT_RUN_NO_ERROR) {
        run->failure = util_strndup(bytes, size);
    } else if (!run_record_read(&run->record, bytes, size)) {
        run->error = EXPERIMENT_RUN_CRASHED;
        run->failure = util_strdup("its process sent an incomplete result");
    }
    run->ended = run->error == EXPERIMENT_RUN_NO_ERROR;
}

static bool keep(void *context, uint64_t item, const struct pool_outcome *outcome)
{
    struct experiment_executor *executor = context;
    struct experiment_run run = {.wall_ns = outcome->wall_ns, .process = outcome->process};

    if (outcome->end == POOL_ANSWERED) {
        read_reply(outcome, &run);
    } else if (outcome->end == POOL_CRASHED) {
        run.error = EXPERIMENT_RUN_CRASHED;
        run.signal = outcome->signal;
        run.failure = util_format("its process %s %d%s%s",
                                  run.signal != 0 ? "was killed by signal" : "exited with code",
                                  run.signal != 0 ? run.signal : outcome->exit_code,
                                  outcome->errors[0] != '\0' ? ": " : "", outcome->errors);
    } else if (outcome->out_of_memory) {
        run.error = EXPERIMENT_RUN_LACKS_MEMORY;
        run.failure = util_strdup("out of memory");
    } else {
        run.error = EXPERIMENT_RUN_TOO_LONG;
        run.failure = util_format("it exceeded the time limit of %.3f s",
                                  (double)executor->pool.item_wall_ns / 1e9);
    }
    return executor->keep(executor, item, &run);
}

static enum pool_result execute_here(struct experiment_executor *executor)
{
    void *worker = NULL;
    uint64_t item;
    bool goes_on = start_worker(executor, &worker);

    while (goes_on && executor->next(executor, &item)) {
        struct pool_reply reply = {0};

        work(executor, worker, item, &reply);
        goes_on = keep(
            executor, item,
            &(struct pool_outcome){.end = POOL_ANSWERED, .bytes = reply.bytes, .size = reply.size});
        pool_reply_release(&reply);
    }
    end_worker(executor, worker);
    return goes_on ? POOL_COMPLETE : POOL_STOPPED;
}

enum pool_result experiment_execute(struct experiment_executor *executor)
{
    const struct pool_tasks tasks = {.context = executor,
                                     .start = start_worker,
                                     .work = work,
                                     .end = end_worker,
                                     .done = keep,
                                     .next = executor->next,
                                     .tick = executor->tick,
                                     .said = executor->said,
                                     .drain = executor->drain};

    executor->pool.chain_bit = EXPERIMENT_CONTINUED;
    return executor->pool.workers == 0 ? execute_here(executor)
                                       : pool_execute(&executor->pool, &tasks, executor->message,
                                                      sizeof(executor->message));
}
