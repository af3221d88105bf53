// SPDX-License-Identifier: GPL-3.0-or-later
//
// The timeline that `recoup explain` prints: faults, failovers, deleted partitions, restarts, lost
// work, invariant violations and the end of the job, in the order in which they happened.
#ifndef RECOUP_TOOLS_EXPLAIN_EXPLAIN_TIMELINE_H
#define RECOUP_TOOLS_EXPLAIN_EXPLAIN_TIMELINE_H

#include "hazards/catalogue.h"
#include "tools/explain/explain.h"

// Entries of the same instant appear in this order, which is that of cause and effect.
enum explain_entry_kind {
    EXPLAIN_ENTRY_STARTED, // the attempt that the user asked for
    EXPLAIN_ENTRY_FINISHED,
    EXPLAIN_ENTRY_FAULT,
    EXPLAIN_ENTRY_STORAGE, // the first operation that a fault or the capacity affects
    EXPLAIN_ENTRY_DROP,
    EXPLAIN_ENTRY_FINDING,
    EXPLAIN_ENTRY_FAILOVER,
    EXPLAIN_ENTRY_RESTART,
    EXPLAIN_ENTRY_LOSS,
    EXPLAIN_ENTRY_END
};

// One line. It stands for all like events between two faults and has the time of the first.
struct explain_entry {
    enum explain_entry_kind kind;
    int64_t time_ns;
    int64_t last_ns; // of the last loss or restart
    uint32_t index;  // of the strike, effect, drop reason, finding, failover, restart or cause
    uint64_t count;  // of processes, partitions, decisions to restart or attempts
    int64_t lost_ns;
    bool is_chosen;            // it is about the attempt that the user asked for
    const struct hazard *rule; // may be NULL
};

struct explain_timeline {
    const struct explain *explain;
    struct hazard_context context;
    struct hazard_report lint;
    struct explain_entry *entries;
    uint32_t count, capacity;
};

// Builds the timeline of a successful explain_scenario. It must be released in any case.
void explain_timeline_build(struct explain_timeline *timeline, const struct explain *explain);
// Frees the entries.
void explain_timeline_release(struct explain_timeline *timeline);
// Prints the outcome of the job, the timeline and the fixes of the rules in it.
void explain_timeline_print(const struct explain_timeline *timeline, struct util_page *page);

#endif
