// SPDX-License-Identifier: GPL-3.0-or-later
//
// The executor makes the runs of every command that needs many. It hands them to worker processes,
// each with one trunk, and returns their records. Its caller says which runs are missing, and
// keeps the results: in memory (many.h), or in a database (sweep/).
//
// A cell is one scenario, and an item is one of its replications.
#ifndef RECOUP_CAMPAIGNS_EXECUTOR_H
#define RECOUP_CAMPAIGNS_EXECUTOR_H

#include "campaigns/pool/pool.h"
#include "campaigns/trunk.h"

#define CAMPAIGN_MESSAGE_SIZE 512u

// Flags of an item.
#define CAMPAIGN_REPEAT (UINT64_C(1) << 63)    // it is made a second time, as a check
#define CAMPAIGN_CONTINUED (UINT64_C(1) << 62) // the next item has the same seed and setup

// The item without flags, and its two parts.
static inline uint64_t campaign_item(uint32_t cell, uint32_t replication)
{
    return (uint64_t)cell << 32 | replication;
}

static inline uint32_t campaign_item_cell(uint64_t item)
{
    return (uint32_t)((item & ~(CAMPAIGN_REPEAT | CAMPAIGN_CONTINUED)) >> 32);
}

static inline uint32_t campaign_item_replication(uint64_t item)
{
    return (uint32_t)item;
}

enum campaign_run_error {
    CAMPAIGN_RUN_NO_ERROR,
    CAMPAIGN_RUN_REJECTED, // by the loader or the model
    CAMPAIGN_RUN_LACKS_MEMORY,
    CAMPAIGN_RUN_TOO_LONG,
    CAMPAIGN_RUN_CRASHED
};

struct campaign_many_run { // zeroed, it has not been made
    bool ended;            // with a record
    struct results_record record;
    enum campaign_run_error error;
    char *failure; // the error in words, or NULL
    int signal;    // that killed its process, or 0
    int64_t wall_ns;
    uint64_t process;
    struct campaign_twin twin; // the caller may set it in advance, to spare its simulation
};

// It must be the first member of its caller's state, because that is the context of all callbacks.
struct campaign_executor {
    // If `memory_bytes` is 0, each process gets its share of the machine's memory.
    struct campaign_trunk_options trunk;
    struct campaign_pool_options pool; // without workers, the calling process makes the runs
    uint32_t n_cells;
    int closed_descriptor; // that workers must not keep open, unless it is 0
    // In a worker: completes the request of an item. Returns SCENARIO_OK or SCENARIO_ENOMEM, or
    // SCENARIO_INVALID with a message in `error`.
    int (*prepare)(void *context, uint64_t item, struct campaign_trunk *trunk,
                   struct campaign_request *request, struct results_text *error);
    // In a worker that leaves in order: frees what `prepare` has loaded. May be NULL.
    void (*release)(void *context);
    // Takes the run of an item, which it must release. False stops the executor.
    bool (*keep)(void *context, uint64_t item, struct campaign_many_run *run);
    // As in struct campaign_tasks.
    bool (*next)(void *context, uint64_t *item);
    void (*tick)(void *context, int64_t now_ns);
    void (*said)(void *context, uint64_t process, const char *text);
    bool (*drain)(void *context);
    char message[CAMPAIGN_MESSAGE_SIZE]; // as for campaign_pool_run
};

// Makes runs until `next` has no more.
enum campaign_result campaign_execute(struct campaign_executor *executor);
// Frees a run. Accepts a zeroed one.
void campaign_run_release(struct campaign_many_run *run);

#endif
