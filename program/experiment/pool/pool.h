// SPDX-License-Identifier: GPL-3.0-or-later
//
// Many runs at once: worker processes that each make many runs, and one parent that hands out the
// work and takes the results. A worker that dies takes one item along, not the pool: the
// parent learns which item, the signal and the last lines of its standard error, and starts
// another worker.
//
// Items are numbers that mean something to the caller. Results are bytes of the caller's own
// encoding. The order in which items end is not defined; nothing that is stored may depend on it.
#ifndef RECOUP_EXPERIMENT_POOL_POOL_H
#define RECOUP_EXPERIMENT_POOL_POOL_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define POOL_WORKERS_MAX 1024u
#define POOL_AHEAD_MAX 256u                // items that one worker may have in hand
#define POOL_REPLY_MAX ((size_t)256 << 20) // bytes of one answer
#define POOL_ERRORS_MAX 2048u              // bytes kept of a worker's standard error

// What a worker answers: bytes, appended. An item ends as POOL_LIMITED if its worker exits for
// lack of memory (util/allocate.h) or its reply has `failed`. That is set beyond
// POOL_REPLY_MAX, or by a worker whose run has reached the memory limit.
struct pool_reply {
    unsigned char *bytes;
    size_t size;
    size_t capacity;
    bool failed;
};

void pool_reply_add(struct pool_reply *reply, const void *bytes, size_t size);
void pool_reply_u32(struct pool_reply *reply, uint32_t value);    // little-endian
void pool_reply_text(struct pool_reply *reply, const char *text); // u32 length, bytes

void pool_reply_release(struct pool_reply *reply); // for replies of one's own

// Reads a reply from its front. A short or broken reply sets `failed` and gives zeros.
struct pool_reader {
    const unsigned char *bytes;
    size_t size;
    size_t next;
    bool failed;
};

uint32_t pool_reader_u32(struct pool_reader *reader);
// The next `size` bytes, borrowed; NULL after a failure.
const unsigned char *pool_reader_bytes(struct pool_reader *reader, size_t size);
// A zero-terminated copy from malloc; NULL after a failure.
char *pool_reader_text(struct pool_reader *reader);

enum pool_end {
    POOL_ANSWERED, // `bytes` is what the worker said
    POOL_CRASHED,  // the worker died: `signal` or `exit_code`, `errors` its last words
    POOL_LIMITED   // the item took longer than `item_wall_ns`, or too much memory
};

struct pool_outcome {
    enum pool_end end;
    const unsigned char *bytes;
    size_t size;
    bool out_of_memory; // of POOL_LIMITED: false if it took too long
    int signal;         // of a crash; 0: it left by itself with `exit_code`
    int exit_code;
    const char *errors; // the last lines of standard error, at most 2 KiB; "" where there are none
    int64_t wall_ns;    // that the item took in the worker
    uint64_t process;   // the worker's
};

// The line of `errors` that reports a failed assertion (sim/assert.h), or NULL.
const char *pool_failed_assertion(const struct pool_outcome *outcome);

struct pool_options {
    uint32_t workers;          // processes, 1 to POOL_WORKERS_MAX
    uint32_t ahead;            // items in one worker's hands; 0: as many as it does in about 20 ms
    int64_t item_wall_ns;      // 0: no limit
    uint64_t memory_bytes;     // address space of a worker; 0: no limit
    uint64_t chain_bit;        // after an item with this bit, the next goes to the same worker
    int (*fork_process)(void); // tests: instead of fork(); NULL: fork()
};

// How a command follows its runs. Each function may be NULL.
struct pool_events {
    void *context;
    bool (*drain)(void *context);                                 // end soon
    void (*tick)(void *context, uint64_t ended, uint64_t wanted); // several times a second
    // For anything that must stay visible, such as a crash.
    void (*remark)(void *context, const char *line);
};

// The items 0 to n - 1, in this order, for a caller that needs no order of its own.
struct pool_range {
    uint64_t n;
    bool (*is_wanted)(void *context, uint64_t item); // NULL: all are
    int64_t until_ns; // on pool_clock_ns, after which only item 0 begins; 0: no limit
    struct pool_events events;
    const uint64_t *ended, *wanted; // the caller's counts, for `events.tick`
};

// What the caller does for the pool. All but `start`, `work` and `end` are called in the parent.
struct pool_tasks {
    void *context;
    // In a new worker, before its first item: makes what it keeps (an arena, say). False, or a
    // death in here, ends the pool as POOL_OUTSIDE; what it wrote to standard error says
    // why. May be NULL.
    bool (*start)(void *context, void **worker);
    // In a worker: does one item.
    void (*work)(void *context, void *worker, uint64_t item, struct pool_reply *reply);
    // In a worker that leaves in order. May be NULL.
    void (*end)(void *context, void *worker);
    // The next item to hand out; false: none at present (asked again after each result).
    bool (*next)(void *context, uint64_t *item);
    struct pool_range range; // is handed out if `next` is NULL; its events apply in any case
    // An item has ended, once each; what `outcome` points to lives until the return. False stops
    // the pool (the disk is full, say).
    bool (*done)(void *context, uint64_t item, const struct pool_outcome *outcome);
    // Asked several times a second with the monotonic clock, for progress. May be NULL.
    void (*tick)(void *context, int64_t now_ns);
    // What a worker that left in order had written to standard output or error. May be NULL.
    void (*said)(void *context, uint64_t process, const char *text);
    // True once no more is to be handed out: what runs is waited for (a first SIGINT). May be NULL.
    bool (*drain)(void *context);
};

enum pool_result {
    POOL_COMPLETE, // next() had no more
    POOL_DRAINED,  // asked to stop; what was in hand has ended
    POOL_STOPPED,  // done() returned false
    POOL_OUTSIDE   // a worker could not be started, or could not start: `message`
};

// Runs until next() has no more and all that was handed out has ended. Items in the hands of a dead
// worker that it had not begun are handed out again, and so are those that it had done but not yet
// answered: work() may see an item twice, done() never. After a stop or a drain such items may
// have had no done() at all. Workers ignore SIGINT and SIGHUP, which a terminal sends to all of a
// group, and are killed when the parent dies. A worker that dies of SIGTERM while the pool
// drains has not crashed, and its items get no done(). Workers ignore SIGTERM if the parent does,
// or if there is no `drain`. While it runs, SIGPIPE is ignored and SIGCHLD at its default.
// `message` has room for `size` bytes: after POOL_OUTSIDE what went wrong and what to do, else
// a warning (fewer workers than asked for) or "".
enum pool_result pool_execute(const struct pool_options *options, const struct pool_tasks *tasks,
                              char *message, size_t size);

// As many workers as the machine has processors for this process, at least 1.
uint32_t pool_default_workers(void);
// The monotonic clock.
int64_t pool_clock_ns(void);

#endif
