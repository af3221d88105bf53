// SPDX-License-Identifier: GPL-3.0-or-later
//
// The timeline that `recoup explain` prints: faults, failovers, deleted partitions, restarts, lost
// work, invariant violations and the end of the job, in the order in which they happened.
#ifndef RECOUP_CAMPAIGNS_EXPLAIN_EXPLAIN_TIMELINE_H
#define RECOUP_CAMPAIGNS_EXPLAIN_EXPLAIN_TIMELINE_H

#include "campaigns/explain/explain.h"
#include "flink/hazards/catalogue.h"

// Entries of the same instant appear in this order, which is that of cause and effect.
enum campaign_entry_kind {
    CAMPAIGN_ENTRY_STARTED, // the attempt that the user asked for
    CAMPAIGN_ENTRY_FINISHED,
    CAMPAIGN_ENTRY_FAULT,
    CAMPAIGN_ENTRY_STORAGE, // the first operation that a fault or the capacity affects
    CAMPAIGN_ENTRY_DROP,
    CAMPAIGN_ENTRY_FINDING,
    CAMPAIGN_ENTRY_FAILOVER,
    CAMPAIGN_ENTRY_RESTART,
    CAMPAIGN_ENTRY_LOSS,
    CAMPAIGN_ENTRY_END
};

// One line. It stands for all like events between two faults and has the time of the first.
struct campaign_entry {
    enum campaign_entry_kind kind;
    int64_t time_ns;
    int64_t last_ns; // of the last loss or restart
    uint32_t index;  // of the strike, effect, drop reason, finding, failover, restart or cause
    uint64_t count;  // of processes, partitions, decisions to restart or attempts
    int64_t lost_ns;
    bool is_chosen;            // it is about the attempt that the user asked for
    const struct hazard *rule; // may be NULL
};

struct campaign_timeline {
    const struct campaign_explain *explain;
    struct hazard_context context;
    struct hazard_report lint;
    struct campaign_entry *entries;
    uint32_t count, capacity;
};

// Builds the timeline of a successful campaign_explain_run. It must be released in any case.
void campaign_timeline_build(struct campaign_timeline *timeline,
                             const struct campaign_explain *explain);
// Frees the entries.
void campaign_timeline_release(struct campaign_timeline *timeline);
// Prints the outcome of the job, the timeline and the fixes of the rules in it.
void campaign_timeline_print(const struct campaign_timeline *timeline, struct results_page *page);

#endif
